package io.gossip.experiment;

import io.gossip.sim.network.Bandwidth;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;

/**
 * Members in three regions, in virtual time. Arguments, all optional: what is measured ({@code join}, {@code jam}, {@code writes}, {@code rest},
 * {@code holes}, {@code failures}, {@code load} or {@code all}), nodes (30), round trip in ms (80), loss in percent (0), kbit a second of one
 * region's link (512), seeds (3), the first seed (0), writes a second under {@code load} (20).
 */
public final class FarApart {
    private static final int MINUTE = 60;

    private final int nodes;
    private final int roundTripMs;
    private final double loss;
    private final int kilobits;
    private final int writesPerSecond;
    private final long seed;

    private FarApart(final int[] numbers, final long seed) {
        this.nodes = numbers[0];
        this.roundTripMs = numbers[1];
        this.loss = numbers[2] / 100.0;
        this.kilobits = numbers[3];
        this.writesPerSecond = numbers[6];
        this.seed = seed;
    }

    /** Prints a line for each seed. */
    public static void main(final String[] arguments) {
        final int[] numbers = {30, 80, 0, 512, 3, 0, 20};
        for (int i = 1; i < arguments.length; i++) {
            numbers[i - 1] = Integer.parseInt(arguments[i]);
        }
        final String wanted = arguments.length == 0 ? "all" : arguments[0];
        final List<String> all = List.of("join", "jam", "writes", "rest", "holes", "failures", "load");
        for (final String what : wanted.equals("all") ? all : Arrays.asList(wanted.split(","))) {
            for (int i = 0; i < numbers[4]; i++) {
                final FarApart measured = new FarApart(numbers, numbers[5] + i);
                System.out.println(what + ", seed " + measured.seed + ": " + measured.measure(what));
            }
        }
    }

    private FarCluster start(final Bandwidth bandwidth) {
        return new FarCluster(nodes, FarCluster.layout(roundTripMs, bandwidth), loss, seed);
    }

    private String measure(final String what) {
        return switch (what) {
            case "join" -> join();
            case "jam" -> jam();
            case "writes" -> writes();
            case "rest" -> rest();
            case "holes" -> holes();
            case "failures" -> failures();
            case "load" -> load();
            default -> throw new IllegalArgumentException("no such measurement: " + what);
        };
    }

    private static String format(final String text, final Object... values) {
        return String.format(Locale.ROOT, text, values);
    }

    private static String alarms(final FarCluster far) {
        final String alarms = far.suspicions() + " suspicions, " + far.deaths() + " deaths";
        far.forgetAlarms();
        return alarms;
    }

    /** All start at once, and the link is narrow from the beginning. */
    private String join() {
        final FarCluster far =
                FarCluster.unsettled(nodes, FarCluster.layout(roundTripMs, Bandwidth.ofKilobits(kilobits)), loss, seed);
        final StringBuilder out = new StringBuilder();
        for (int i = 0; i < 8; i++) {
            out.append(format("%.1f (%s); ", kilobytes(far, 10), alarms(far)));
        }
        return out.toString();
    }

    /** Somebody else fills one region's link for 10 s. */
    private String jam() {
        final FarCluster far = start(Bandwidth.ofKilobits(kilobits));
        final StringBuilder out = new StringBuilder(format("%.1f kB/s at rest", kilobytes(far, 30)));
        final long before = far.regions.bytes();
        far.jam(Duration.ofSeconds(10));
        out.append(format("; full: %.1f (%s)", (far.regions.bytes() - before) / 10e3, alarms(far)));
        for (int i = 0; i < 6; i++) {
            out.append(format("; %.1f (%s)", kilobytes(far, 10), alarms(far)));
        }
        return out.toString();
    }

    private static double kilobytes(final FarCluster far, final int seconds) {
        return far.rateAcross(Duration.ofSeconds(seconds)) / 1e3;
    }

    private String writes() {
        final FarCluster far = start(Bandwidth.UNLIMITED);
        final FarCluster.Writes writes = far.spreadInTurn(40, Duration.ofSeconds(2));
        return format(
                "everywhere after %.0f / %.0f ms; across regions %.1f packets, %.0f B",
                FarCluster.median(writes.times()),
                FarCluster.longest(writes.times()),
                writes.packets(),
                writes.bytes());
    }

    private String rest() {
        final FarCluster far = start(Bandwidth.UNLIMITED);
        return format("%.1f kB/s across regions in an hour; ", kilobytes(far, MINUTE * MINUTE)) + alarms(far);
    }

    /** One of each region was just killed. */
    private String holes() {
        final FarCluster far = start(Bandwidth.UNLIMITED);
        final List<Duration> times = new ArrayList<>();
        for (int round = 0; round < 10; round++) {
            times.add(far.spreadPastTheDead(round));
        }
        Collections.sort(times);
        return format("first write after %.0f / %.0f ms", FarCluster.median(times), FarCluster.longest(times));
    }

    private String failures() {
        final FarCluster far = start(Bandwidth.UNLIMITED);
        final StringBuilder out = new StringBuilder();
        for (final boolean isKilled : new boolean[] {true, false}) {
            final List<Duration> times = new ArrayList<>();
            for (int i = 0; i < 4; i++) {
                times.addAll(far.detect(far.ids.get((11 * i + 5) % nodes), isKilled));
            }
            Collections.sort(times);
            out.append(format(
                    "%s %.0f / %.0f ms; ",
                    isKilled ? "killed" : "frozen", FarCluster.median(times), FarCluster.longest(times)));
        }
        return out + alarms(far);
    }

    /** Everybody writes, over a narrow link. */
    private String load() {
        final FarCluster far = start(Bandwidth.ofKilobits(kilobits));
        final long before = far.regions.bytes();
        final List<Duration> times = far.writeInTurn(writesPerSecond, Duration.ofSeconds(MINUTE));
        final String busy = format("%.1f kB/s across regions, ", (far.regions.bytes() - before) / (1e3 * MINUTE));
        return busy
                + alarms(far)
                + format("; everywhere after %.0f / %.0f ms", FarCluster.median(times), FarCluster.longest(times))
                + format("; then %.1f kB/s", kilobytes(far, 10));
    }
}
