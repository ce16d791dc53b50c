package io.gossip.core.shell.seeds;

import io.gossip.InvalidValueException;
import io.gossip.NodeAddress;
import io.gossip.SeedSource;
import io.gossip.core.shell.address.Names;
import io.gossip.spi.SeedSourceProvider;
import io.gossip.spi.file.TextFile;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Provides the seed source {@code file:/path}. The file has one {@code host:port} per line and {@code #} comments, and is read for
 * each lookup.
 */
public final class FileSeeds implements SeedSourceProvider {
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
     * @throws IOException if a line is invalid, in which case the previous seeds stay in use
     */
    static List<NodeAddress> parse(final String text, final Path file) throws IOException {
        final List<NodeAddress> names = new ArrayList<>();
        final String[] lines = text.split("\r\n|\r|\n", -1);
        for (int i = 0; i < lines.length; i++) {
            final int comment = lines[i].indexOf('#');
            final String line = TextFile.strip(lines[i].substring(0, comment < 0 ? lines[i].length() : comment));
            if (!line.isEmpty()) {
                names.add(parse(line, file, i + 1));
            }
        }
        return names;
    }

    private static NodeAddress parse(final String line, final Path file, final int number) throws IOException {
        if (!TextFile.isText(line)) {
            throw new IOException("not in UTF-8, save the file as UTF-8, file=" + file + " line=" + number);
        }
        try {
            return NameSeeds.parse(line);
        } catch (final InvalidValueException e) {
            throw new IOException(e.getMessage() + " file=" + file + " line=" + number, e);
        }
    }

    private record Source(Path file) implements SeedSource {
        @Override
        public Set<NodeAddress> seeds() throws IOException {
            return Names.lookUp(parse(TextFile.read(file), file));
        }

        @Override
        public String toString() {
            return "file:" + file;
        }
    }
}
