package io.gossip.core.shell.seeds;

import io.gossip.InvalidValueException;
import io.gossip.NodeAddress;
import io.gossip.SeedSource;
import io.gossip.spi.SeedSourceProvider;
import io.gossip.spi.address.AddressText;
import io.gossip.spi.address.SeedText;
import io.gossip.spi.file.SettingLog;
import io.gossip.spi.file.TextFile;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Provides the seed source {@code file:/path}. The file has one {@linkplain SeedText#addresses address} per line and {@code #} comments, and is read for
 * each lookup.
 */
public final class FileSeeds implements SeedSourceProvider {
    /** As many as the longest file can list as {@code host:port}. Ranges must not multiply that. */
    private static final int MAX_SEEDS = TextFile.MAX_LENGTH / "h:1\n".length();

    /** For ServiceLoader. */
    public FileSeeds() {}

    @Override
    public String scheme() {
        return "file";
    }

    /** The file need not exist yet. */
    @Override
    public SeedSource open(final String specification) {
        if (specification.isBlank()) {
            throw new InvalidValueException("the path is missing: write file:/path, seed='file:'");
        }
        try {
            return new Source(Path.of(specification));
        } catch (final InvalidPathException e) {
            throw new InvalidValueException("not a path, seed='file:" + specification + "'", e);
        }
    }

    /**
     * Returns the unresolved addresses in the text of a file.
     *
     * @param warnings receives a warning for each line that is probably a mistake
     * @throws IOException if a line is invalid, in which case the previous seeds stay in use
     */
    static List<NodeAddress> parse(final String text, final Path file, final List<String> warnings) throws IOException {
        final List<NodeAddress> names = new ArrayList<>();
        final String[] lines = text.split("\r\n|\r|\n", -1);
        for (int i = 0; i < lines.length; i++) {
            final int comment = lines[i].indexOf('#');
            final String line = TextFile.strip(lines[i].substring(0, comment < 0 ? lines[i].length() : comment));
            if (!line.isEmpty()) {
                names.addAll(parse(line, file, i + 1));
                if (names.size() > MAX_SEEDS) {
                    throw new IOException("more than " + MAX_SEEDS + " seeds, file=" + file + " line=" + (i + 1));
                }
                final String reason = AddressText.warningOrNull(line);
                if (reason != null) {
                    warnings.add(SettingLog.warning(
                            SettingLog.shown("seed", line, "file " + file + " line " + (i + 1)), reason));
                }
            }
        }
        return names;
    }

    private static List<NodeAddress> parse(final String line, final Path file, final int number) throws IOException {
        if (!TextFile.isText(line)) {
            throw new IOException("not in UTF-8, save the file as UTF-8, file=" + file + " line=" + number);
        }
        try {
            return SeedText.addresses(line);
        } catch (final InvalidValueException e) {
            throw new IOException(e.getMessage() + " file=" + file + " line=" + number, e);
        }
    }

    private static final class Source implements HostListSource {
        private final Path file;
        /** The file is read every few seconds, so a warning is logged only when it is new. */
        private volatile String lastWarning = "";

        Source(final Path file) {
            this.file = file;
        }

        @Override
        public List<NodeAddress> names() throws IOException {
            final List<String> warnings = new ArrayList<>();
            final List<NodeAddress> names = parse(TextFile.read(file), file, warnings);
            final String warning = warnings.isEmpty() ? "" : warnings.get(0);
            if (!warning.isEmpty() && !warning.equals(lastWarning)) {
                SettingLog.log(warning);
            }
            lastWarning = warning;
            return names;
        }

        @Override
        public String toString() {
            return "file:" + file;
        }
    }
}
