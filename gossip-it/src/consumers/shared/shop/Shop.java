package shop;

import io.gossip.GossipEvent;
import io.gossip.Gossiper;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.EventListener;

/** A web application that prints what it hears of its node, so that the one who started it can tell whether it worked. */
@SpringBootApplication(proxyBeanMethods = false)
public class Shop implements SmartLifecycle {
    private final Gossiper node;
    private volatile boolean isRunning;

    Shop(final Gossiper node) {
        this.node = node;
    }

    public static void main(final String... arguments) {
        SpringApplication.run(Shop.class, arguments);
    }

    @EventListener
    void on(final ApplicationReadyEvent ready) {
        System.out.println(
                "webPort=" + ready.getApplicationContext().getEnvironment().getProperty("local.server.port") + ".");
    }

    @EventListener
    void on(final GossipEvent.MemberJoined joined) {
        System.out.println("joined " + joined.node());
    }

    @EventListener
    void on(final GossipEvent.MemberLeft left) {
        System.out.println("ended " + left.node() + " by a leave");
    }

    @EventListener
    void on(final GossipEvent.MemberFailed failed) {
        System.out.println("ended " + failed.node() + " by a failure");
    }

    @EventListener
    void on(final GossipEvent.SelfStatusChanged changed) {
        System.out.println("now " + changed.after() + ".");
    }

    @Override
    public void start() {
        isRunning = true;
    }

    /** As the last request does that is still served when the application is told to end. */
    @Override
    public void stop() {
        try {
            Thread.sleep(300);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        System.out.println("served as " + node.selfStatus());
        isRunning = false;
    }

    @Override
    public boolean isRunning() {
        return isRunning;
    }
}
