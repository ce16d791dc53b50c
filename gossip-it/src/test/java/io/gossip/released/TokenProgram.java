package io.gossip.released;

import io.gossip.Gossiper;
import io.gossip.GossiperBuilder;
import io.gossip.duties.Duties;
import io.gossip.duties.DutyLock;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/** Runs a single voter, and prints the fencing token of one lock. Uses only released API. The argument, if any, is a durable directory. */
public final class TokenProgram {
    private TokenProgram() {}

    public static void main(final String[] arguments) {
        final GossiperBuilder builder =
                Gossiper.node("a").transport("udp").bind("127.0.0.1:0").dutyTime(Duration.ofSeconds(1));
        if (arguments.length > 0) {
            builder.durableDirectory(Path.of(arguments[0]));
        }
        try (Gossiper node = builder.build();
                Duties duties = Duties.of(node, "a")) {
            node.start();
            Optional<DutyLock> taken = Optional.empty();
            while (taken.isEmpty()) {
                taken = duties.tryTake("job", Duration.ofMinutes(1));
            }
            try (DutyLock lock = taken.get()) {
                System.out.println(lock.number());
            }
        }
    }
}
