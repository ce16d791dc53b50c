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

/** {@code file:/path}: one {@code host:port} a line, read anew each time; {@code #} begins a comment. */
public final class FileSeeds implements SeedSourceProvider {
    /** For ServiceLoader. */
    public FileSeeds() {}

    @Override
    public String scheme() {
        return "file";
    }

    /** The file may be written later. */
    @Override
    public SeedSource open(final String specification) {
        if (specification.isBlank()) {
            throw new InvalidValueException("names no file, as file:/path does, seed='file:'");
        }
        try {
            return new Source(Path.of(specification));
        } catch (final InvalidPathException e) {
            throw new InvalidValueException("not a path, seed='file:" + specification + "'", e);
        }
    }

    /**
     * @param text of the file
     * @return what it lists, not looked up
     * @throws IOException when a line is not understood: that is a mistake, and what was read before serves until it is mended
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
