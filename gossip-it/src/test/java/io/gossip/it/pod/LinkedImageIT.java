package io.gossip.it.pod;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gossip.it.process.FinishedProcess;
import io.gossip.it.process.JavaInstallation;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The script of the installation page links a modular application into an image that runs a cluster. */
@Tag("long")
@Tag("full")
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "the script needs Bash")
@Tag("platform")
class LinkedImageIT {
    private static final String LIBRARIES = ".*/(gossip-(api|store|core|transport-udp)/target/classes"
            + "|(gossip-(api|store|core|transport-udp)|agrona|HdrHistogram|chronicle-(bytes|core)|slf4j-api)-[0-9.]+jar)";
    private static final String PROGRAM = """
            package shop;
            import io.gossip.*;
            import io.gossip.store.MarshallableCodec;
            import net.openhft.chronicle.bytes.*;
            public class Main {
                public static class Stock implements BytesMarshallable {
                    int count;
                    public void writeMarshallable(BytesOut<?> out) { out.writeInt(count); }
                    public void readMarshallable(BytesIn<?> in) { count = in.readInt(); }
                }
                public static void main(String[] args) {
                    StoreKey<Stock> key = StoreKey.of("stock", MarshallableCodec.of(Stock::new));
                    try (Gossiper a = Gossiper.node("a").bind("127.0.0.1:0").build();
                            Gossiper b = Gossiper.node("b").bind("127.0.0.1:0").build()) {
                        a.start();
                        b.start(a.address());
                        Stock stock = new Stock();
                        stock.count = 7;
                        a.updateSelf(key, stock);
                        b.await(store -> store.value(a.nodeId(), key).isPresent(), java.time.Duration.ofMinutes(1));
                        System.out.println(b.value(a.nodeId(), key).orElseThrow().count);
                    }
                }
            }
            """;

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"udp", "tcp"})
    void shouldReplicateInALinkedImage(final String transport) throws IOException {
        final String obstacle = Image.obstacleOrNull();
        assumeTrue(obstacle == null, obstacle);
        final Path jars = copyLibraries(transport);
        final Path classes = folder.resolve("classes");
        final Path descriptor =
                Files.writeString(folder.resolve("module-info.java"), "module shop { requires io.gossip.store; }");
        final Path main = Files.writeString(folder.resolve("Main.java"), PROGRAM);
        assertEquals(
                0,
                ToolProvider.getSystemJavaCompiler()
                        .run(
                                null,
                                null,
                                null,
                                "-p",
                                jars.toString(),
                                "-d",
                                classes.toString(),
                                descriptor.toString(),
                                main.toString()));
        Image.pack(classes, jars.resolve("shop.jar"));

        final Path image = folder.resolve("image");
        final FinishedProcess linked = FinishedProcess.run(
                new ProcessBuilder(
                        "env",
                        "JAVA_HOME=" + JavaInstallation.current().home(),
                        "../docs/link-image.sh",
                        jars.toString(),
                        "shop",
                        image.toString()),
                Duration.ofMinutes(5));
        assertEquals(0, linked.exitCode(), linked::toString);
        assertEquals(
                "7",
                Image.run(List.of(image.resolve("bin/java").toString(), "-m", "shop/shop.Main"))
                        .strip());
    }

    private Path copyLibraries(final String transport) throws IOException {
        final Path jars = Files.createDirectory(folder.resolve("jars"));
        for (final String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            if (!entry.matches(LIBRARIES.replace("udp", transport))) {
                continue;
            }
            final Path path = Path.of(entry);
            if (Files.isDirectory(path)) {
                Image.pack(path, jars.resolve(path.getParent().getParent().getFileName() + ".jar"));
            } else {
                Files.copy(path, jars.resolve(path.getFileName()));
            }
        }
        return jars;
    }
}
