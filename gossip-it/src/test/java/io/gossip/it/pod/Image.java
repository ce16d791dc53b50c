package io.gossip.it.pod;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.it.process.FinishedProcess;
import io.gossip.it.process.JavaInstallation;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * What the recipe in the documentation makes, in a folder of this machine and by the JDK that runs this.
 *
 * @param root stands for that of a container
 */
record Image(Path root) {
    private static final Path JDK = JavaInstallation.current().home();
    private static final String JLINK = "jlink";
    private static final Pattern RUN = Pattern.compile("^RUN (.+)", Pattern.MULTILINE);
    private static final Pattern ENTRYPOINT = Pattern.compile("^ENTRYPOINT \\[(.+), \"[\\w.]+\"]", Pattern.MULTILINE);

    /** @return why none can be made here, or null */
    static String obstacleOrNull() {
        final Path jlink = JDK.resolve("bin").resolve(JLINK);
        if (!Files.isExecutable(jlink)) {
            return "this Java has no jlink, home=" + JDK;
        }
        // A JDK without these files may link what it runs on itself, and says so.
        final boolean hasModules = Files.isDirectory(JDK.resolve("jmods"))
                || run(List.of(jlink.toString(), "--help")).contains("run-time image enabled");
        return hasModules ? null : "this JDK has no modules to link, home=" + JDK;
    }

    /**
     * @param classPath of a program; each folder in it becomes a jar, too
     * @return the image of that
     */
    static Image make(final Path root, final String classPath) throws IOException {
        final Image image = new Image(root);
        RUN.matcher(recipe()).results().forEach(step -> run(image.here(step.group(1))));
        final Path app = Files.createDirectory(root.resolve("app"));
        int number = 0;
        for (final String entry : List.of(classPath.split(File.pathSeparator))) {
            final Path target = app.resolve(number++ + ".jar");
            if (Files.isDirectory(Path.of(entry))) {
                pack(Path.of(entry), target);
            } else if (Files.exists(Path.of(entry))) {
                Files.copy(Path.of(entry), target);
            }
        }
        return image;
    }

    private static String recipe() {
        return Manifest.text("Dockerfile").replace("\\\n", " ");
    }

    static void pack(final Path folder, final Path target) throws IOException {
        try (ZipOutputStream jar = new ZipOutputStream(Files.newOutputStream(target));
                Stream<Path> files = Files.walk(folder)) {
            for (final Path file : files.filter(Files::isRegularFile).toList()) {
                jar.putNextEntry(new ZipEntry(folder.relativize(file).toString().replace(File.separatorChar, '/')));
                Files.copy(file, jar);
            }
        }
    }

    /** @return what is printed by a command that ends */
    static String run(final List<String> command) {
        final FinishedProcess finished = FinishedProcess.run(new ProcessBuilder(command));
        assertEquals(0, finished.exitCode(), finished::toString);
        return finished.output();
    }

    /** @return the words of a command, as they are written for the image, for where it lies here */
    List<String> here(final String command) {
        return Stream.of(command.strip().split("\\s+"))
                .map(word ->
                        word.equals(JLINK) ? JDK.resolve("bin").resolve(JLINK).toString() : word)
                .map(word -> word.startsWith("/") && !word.startsWith(JDK.toString()) ? root + word : word)
                .toList();
    }

    /**
     * @param main class of the program
     * @param flags for its JVM
     * @return what a container runs
     */
    List<String> entrypoint(final Class<?> main, final List<String> flags) {
        final Matcher found = ENTRYPOINT.matcher(recipe());
        if (!found.find()) {
            throw new IllegalStateException("no entry point in the recipe");
        }
        final List<String> command =
                new ArrayList<>(here(found.group(1).replace("\"", "").replace(",", "")));
        command.addAll(1, flags);
        command.add(main.getName());
        return command;
    }
}
