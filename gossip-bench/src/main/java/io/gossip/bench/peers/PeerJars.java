package io.gossip.bench.peers;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/** A mixin that locates the jars of the other libraries, which are not part of {@code benchmarks.jar}. */
public final class PeerJars {
    @Option(
            names = "--jars",
            paramLabel = "DIRECTORY",
            description = "The jars of the other libraries (default: the folder 'peers' beside benchmarks.jar).")
    private Path folder = defaultFolder();

    /** Creates a mixin whose option the parser sets. */
    public PeerJars() {}

    /** {@return the folder of the jars, which may not exist} */
    public Path folder() {
        return folder;
    }

    /** {@return the folder beside {@code benchmarks.jar} to which the build copies them} */
    public static Path defaultFolder() {
        return Path.of(System.getProperty("java.class.path").split(File.pathSeparator, -1)[0])
                .resolveSibling("peers");
    }

    /**
     * Builds the command of a child JVM with this JVM's class path.
     *
     * @param flags the JVM's flags
     * @param jars a folder whose jars are added to the class path
     * @return a modifiable command without a main class
     * @throws IOException if the folder is missing
     */
    public static List<String> javaCommand(final List<String> flags, final Optional<Path> jars) throws IOException {
        String classPath = System.getProperty("java.class.path");
        if (jars.isPresent()) {
            if (!Files.isDirectory(jars.get())) {
                throw new IOException("the other libraries' jars are missing, jars='" + jars.get()
                        + "'; copy the folder gossip-bench/target/peers of a build there, or give --jars");
            }
            classPath += File.pathSeparator + jars.get() + File.separator + "*";
        }
        final List<String> command = new ArrayList<>(flags);
        command.add(0, Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of("-cp", classPath));
        return command;
    }
}
