package io.gossip.bench.links;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gossip.bench.peers.ChildProcess;
import io.gossip.bench.peers.Comparison;
import io.gossip.bench.peers.Network;
import io.gossip.bench.peers.PeerJars;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** Measures each variant once on each link, in a new namespace, and writes a report. */
@Command(
        name = "links",
        description = "Measures the seconds in which a write of 10 MB reaches two regions of two nodes, beside a plain"
                + " TCP copy. Needs Linux with network namespaces, /dev/net/tun and python3.",
        sortOptions = false,
        footer = {"", "Exit codes: 0 done, 1 a measurement failed or cannot run, 2 wrong usage."})
public final class LinksCommand implements Callable<Integer> {
    private static final List<String> FLAGS =
            List.of("-Xms1g", "-Xmx1g", "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED");
    private static final int LENGTH = 10_000_000;
    private static final int MIN_TERM_LENGTH = 64 << 10;
    private static final int MAX_TERM_LENGTH = 4 << 20;
    private static final long TIMEOUT_MS = 600_000;

    private enum Variant {
        TCP("Plain TCP", "tcp"),
        UDP("UDP transport", "udp"),
        AERON("Aeron", "aeron"),
        AERON_TUNED("Aeron, `termLength` for the link", "aeron");

        final String title;
        final String transport;

        Variant(final String title, final String transport) {
            this.title = title;
            this.transport = transport;
        }
    }

    @Option(
            names = "--only",
            split = ",",
            paramLabel = "VARIANT",
            description = "What to measure (default: ${COMPLETION-CANDIDATES}).")
    private Set<Variant> variants = EnumSet.allOf(Variant.class);

    @Option(
            names = "--links",
            split = ",",
            paramLabel = "MS/MBIT/MS",
            defaultValue = "40/100/100,150/100/100,80/10/100",
            description = "The round trip, rate and queue of each link (default: ${DEFAULT-VALUE}).")
    private List<String> links;

    @Mixin
    private Comparison comparison;

    /** Creates a command whose options the parser sets. */
    public LinksCommand() {}

    @Override
    public Integer call() {
        for (final String link : links) {
            if (!link.matches("[1-9]\\d{0,3}(/[1-9]\\d{0,3}){2}")) {
                throw comparison.usageError(
                        "invalid link, link='" + link + "'; write three numbers from 1 to 9999, as in 80/10/100");
            }
        }
        try {
            comparison.begin(FLAGS, "seconds for 10 MB");
            return comparison.finish(measureAll());
        } catch (final IOException | ParameterException e) {
            comparison.fail("the measurement failed, cause='" + e + "'");
            return ExitCode.SOFTWARE;
        }
    }

    private List<String> measureAll() throws IOException {
        final List<String> lines = new ArrayList<>();
        lines.add("");
        lines.add(variants.stream()
                .map(variant -> variant.title)
                .collect(Collectors.joining(" | ", "| Round trip in ms | Mbit/s | Queue in ms | ", " |")));
        lines.add("|" + "---:|".repeat(3 + variants.size()));
        lines.forEach(comparison::progress);
        final List<String> copies = new ArrayList<>(List.of("", "Copies of the data that entered the link:"));
        copies.addAll(lines);
        for (final String link : links) {
            final StringBuilder row = new StringBuilder("| " + link.replace("/", " | ") + " |");
            final StringBuilder copiesRow = new StringBuilder(row);
            for (final Variant variant : variants) {
                final Result result = measure(link, variant);
                row.append(String.format(Locale.ROOT, " %.1f |", result.ns() / 1e9));
                copiesRow.append(String.format(Locale.ROOT, " %.2f |", (double) result.linkBytes() / LENGTH));
            }
            lines.add(row.toString());
            copies.add(copiesRow.toString());
            comparison.progress(row.toString());
        }
        copies.forEach(comparison::progress);
        lines.addAll(copies);
        return lines;
    }

    private record Result(long ns, long linkBytes) {}

    private Result measure(final String link, final Variant variant) throws IOException {
        final List<String> java = new ArrayList<>(PeerJars.javaCommand(FLAGS, Optional.empty()));
        java.add(LinkHost.class.getName());
        java.add(variant.transport);
        if (variant == Variant.AERON_TUNED) {
            java.addAll(List.of("termLength", Long.toString(termLength(link))));
        }
        final Path emulatorLog = comparison.out().resolve("links-emulator.log");
        final Path hostLog = comparison.out().resolve("links-" + variant + ".log");
        try (Network network = Network.open()) {
            if (!network.isIsolated()) {
                throw new IOException(Network.NO_NAMESPACE);
            }
            try (ChildProcess emulator = new ChildProcess(network.enter(emulatorCommand(link)), emulatorLog)) {
                ask(emulator, "ready", "the link needs python3 and /dev/net/tun; see " + emulatorLog);
                try (ChildProcess host = new ChildProcess(network.enter(java), hostLog)) {
                    final String[] numbers = ask(
                                    host, Integer.toString(LENGTH), "the transfer did not finish; see " + hostLog)
                            .split(" ", -1);
                    return new Result(Long.parseLong(numbers[0]), Long.parseLong(numbers[1]));
                }
            }
        }
    }

    /** Returns twice the bandwidth-delay product, rounded up to a power of two. */
    private static long termLength(final String link) {
        final String[] numbers = link.split("/", -1);
        final long bytesInFlight = Long.parseLong(numbers[0]) * Long.parseLong(numbers[1]) * 1_000 / Byte.SIZE;
        return Math.max(MIN_TERM_LENGTH, Math.min(MAX_TERM_LENGTH, Long.highestOneBit(4 * bytesInFlight - 1)));
    }

    private static String ask(final ChildProcess process, final String line, final String failure) throws IOException {
        try {
            return process.ask(line, TIMEOUT_MS);
        } catch (final IOException e) {
            throw new IOException(failure, e);
        }
    }

    private static List<String> emulatorCommand(final String link) throws IOException {
        try (InputStream script = LinksCommand.class.getResourceAsStream("link.py")) {
            final List<String> command =
                    new ArrayList<>(List.of("python3", "-I", "-c", new String(script.readAllBytes(), UTF_8)));
            command.addAll(LinkHost.REGIONS);
            command.addAll(List.of(link.split("/")));
            return command;
        }
    }
}
