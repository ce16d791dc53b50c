package io.gossip.it.namespace;

import io.gossip.it.process.FinishedProcess;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/**
 * Network namespaces of one scenario, each a host of its own, without any wire at first. Linux with iproute2, and root.
 *
 * <p>Names carry the id of this process and the number of the instance in it: what an earlier run left behind when it
 * was killed is removed by the next, and instances side by side leave each other alone. An instance is not thread-safe.
 */
public final class Namespaces implements AutoCloseable {
    private static final String PREFIX = "gossip-it-";

    private static final AtomicInteger CREATED = new AtomicInteger();

    private final String prefix = PREFIX + ProcessHandle.current().pid() + "-" + CREATED.incrementAndGet() + "-";
    private final Thread lastResort = new Thread(this::remove);

    /** @throws IllegalStateException when there can be none here */
    public Namespaces() {
        removeAbandoned();
        Runtime.getRuntime().addShutdownHook(lastResort);
    }

    /**
     * Makes a host, whose loopback interface is up.
     *
     * @param host its name among these
     * @throws IllegalStateException when that is not possible
     */
    public void add(final String host) {
        run("ip netns add " + fullName(host));
        ip(host, "link set lo up");
    }

    /** Joins two hosts by a pair of virtual interfaces, which are down at first. */
    public void join(final String host, final String device, final String other, final String otherDevice) {
        run("ip link add " + device + " netns " + fullName(host) + " type veth peer name " + otherDevice + " netns "
                + fullName(other));
    }

    /**
     * Runs the {@code ip} command on a host.
     *
     * @return what it printed
     * @throws IllegalStateException when it fails
     */
    public String ip(final String host, final String words) {
        return run("ip -n " + fullName(host) + " " + words);
    }

    /**
     * Runs any command on a host.
     *
     * @return what it printed
     * @throws IllegalStateException when it fails
     */
    public String run(final String host, final String... command) {
        return run(
                Stream.concat(commandPrefix(host).stream(), Stream.of(command)).toList());
    }

    /** @return words that run the command behind them on a host, with mounts of its own */
    public List<String> commandPrefix(final String host) {
        return List.of("ip", "netns", "exec", fullName(host));
    }

    /** Removes a host; processes in it must have ended. */
    public void remove(final String host) {
        removeIfThere(fullName(host));
    }

    /** Removes all hosts; processes in them must have ended. */
    @Override
    public void close() {
        Runtime.getRuntime().removeShutdownHook(lastResort);
        remove();
    }

    private void remove() {
        existing().filter(name -> name.startsWith(prefix)).forEach(Namespaces::removeIfThere);
    }

    private String fullName(final String host) {
        return prefix + host;
    }

    private static void removeAbandoned() {
        existing()
                .filter(name -> name.matches(PREFIX + "\\d+-.*"))
                .filter(name ->
                        ProcessHandle.of(Long.parseLong(name.split("-", -1)[2])).isEmpty())
                .forEach(Namespaces::removeIfThere);
    }

    /** Does not mind when another run was faster. */
    private static void removeIfThere(final String name) {
        try {
            run("ip netns del " + name);
        } catch (final IllegalStateException e) {
            if (existing().anyMatch(name::equals)) {
                throw e;
            }
        }
    }

    /** Each line is a name, followed by an id in brackets when it has one. */
    private static Stream<String> existing() {
        return run("ip netns list").lines().map(line -> line.split(" ", -1)[0]);
    }

    /**
     * @return what the command printed
     * @throws IllegalStateException when it cannot be run or fails
     */
    private static String run(final String command) {
        return run(List.of(command.split(" ")));
    }

    private static String run(final List<String> command) {
        final FinishedProcess finished;
        try {
            finished = FinishedProcess.run(new ProcessBuilder(command));
        } catch (final UncheckedIOException e) {
            throw new IllegalStateException(
                    "cannot be run, command='" + String.join(" ", command) + "' cause='" + e.getMessage() + "'", e);
        }
        if (finished.exitCode() != 0) {
            throw new IllegalStateException("failed, command='" + String.join(" ", command) + "' errors='"
                    + finished.errors().strip() + "'");
        }
        return finished.output();
    }
}
