package io.gossip.cli.command;

import io.gossip.GossipException;
import io.gossip.GossipKeys;
import io.gossip.InvalidValueException;
import io.gossip.cli.control.OwnerOnly;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Generates an encryption key. */
@Command(
        name = "keygen",
        description = "Generate a key for agent --keys. Print it, or write it to a new file that only you can read.")
final class KeygenCommand implements Callable<Integer> {
    @CommandLine.Spec
    private CommandLine.Model.CommandSpec spec;

    @Parameters(arity = "0..1", paramLabel = "FILE", description = "The file to create; it must not exist.")
    private Optional<Path> file;

    @Override
    public Integer call() {
        final String key = GossipKeys.newKey();
        if (file.isPresent()) {
            write(file.get(), key);
        } else {
            final PrintWriter out = spec.commandLine().getOut();
            out.println(key);
            out.flush();
        }
        return 0;
    }

    private static void write(final Path file, final String key) {
        final Path folder = file.toAbsolutePath().getParent();
        if (folder != null && !Files.isDirectory(folder)) {
            throw new InvalidValueException("no such folder, create it first, folder='" + folder + "'");
        }
        try {
            OwnerOnly.createFile(file);
            Files.writeString(file, "# newest first\n" + key + "\n");
        } catch (final FileAlreadyExistsException e) {
            throw new InvalidValueException(
                    "the file already exists and its keys may be in use: choose another name, file='" + file + "'", e);
        } catch (final IOException e) {
            throw new GossipException(
                    "cannot be written: " + e.getClass().getSimpleName() + ", file='" + file + "'", e);
        }
    }
}
