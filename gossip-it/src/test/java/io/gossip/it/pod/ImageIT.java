package io.gossip.it.pod;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.abort;

import io.gossip.it.process.FinishedProcess;
import io.gossip.it.process.PrintingProcess;
import io.gossip.it.process.UserClassPath;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The image of the documentation has all that a node needs, with duties and services, and all that other pages advise to do in it. */
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("long")
@Tag("full")
class ImageIT {
    private static final Map<String, String> SETTINGS = Map.of(
            "GOSSIP_NODE_ID", "shop-0",
            "GOSSIP_MEMBERS", "shop-0",
            "GOSSIP_BIND", "127.0.0.1:0",
            "GOSSIP_HTTP", "0",
            "GOSSIP_VOTERS", "shop-0",
            "GOSSIP_DUTY_TIME", "1s");

    private static final Pattern ARCHIVE_FLAG = Pattern.compile("-XX:\\w+=app\\.jsa");
    private static final Pattern EXEC = Pattern.compile("kubectl exec shop-0 -- ([^`]+) 1`");

    @TempDir
    private Path folder;

    private final List<PrintingProcess> started = new ArrayList<>();

    private PrintingProcess start(final Image image, final String... flags) throws IOException {
        final ProcessBuilder command = FinishedProcess.withoutJvmOptions(
                        new ProcessBuilder(image.entrypoint(ImageProgram.class, List.of(flags))))
                .directory(folder.toFile())
                .redirectErrorStream(true);
        command.environment().putAll(SETTINGS);
        final PrintingProcess process = new PrintingProcess("shop-0", command.start(), line -> {}, () -> {});
        started.add(process);
        process.begin();
        process.await(ImageProgram.HTTP);
        return process;
    }

    @AfterEach
    void killAll() {
        started.forEach(PrintingProcess::kill);
    }

    private static int status(final PrintingProcess process, final String path) throws IOException {
        final String port = process.printed(ImageProgram.HTTP).get(0).substring(ImageProgram.HTTP.length());
        return ((HttpURLConnection)
                        URI.create("http://127.0.0.1:" + port + path).toURL().openConnection())
                .getResponseCode();
    }

    @Test
    void shouldStartFromItsArchiveAnswerAndShowItsThreads() throws IOException {
        final String obstacle = Image.obstacleOrNull();
        if (obstacle != null) {
            System.out.println("SKIPPED, no image here: " + obstacle);
            abort(obstacle);
        }
        final Image image = Image.make(folder, UserClassPath.image());
        final List<String> flags = ARCHIVE_FLAG
                .matcher(Manifest.text("operations.md"))
                .results()
                .map(MatchResult::group)
                .toList();
        assertEquals(2, flags.size(), "one to make the archive, and one to use it");
        start(image, flags.get(0)).terminate();

        final PrintingProcess program = start(image, flags.get(1), "-Xlog:class+load");
        assertFalse(
                program.printed("io.gossip.Gossiper source: shared objects file")
                        .isEmpty(),
                "not from the archive");
        program.await(ImageProgram.SERVICE);
        program.await(ImageProgram.DUTY);
        for (final String path : List.of("/", "/live", "/ready", "/metrics")) {
            assertEquals(200, status(program, path), path);
        }
        final String dump = EXEC.matcher(Manifest.text("kubernetes.md"))
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
        final String threads = Image.run(image.here(dump + " " + program.pid()));
        assertTrue(threads.contains("\"gossip-shop-0\""), threads);
    }
}
