package io.gossip.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gossip.Gossiper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.NestedExceptionUtils;

/** Starts applications with no more properties than spring-boot.md shows. They use the default port, in a network namespace of their own. */
@Tag("long")
@EnabledOnOs(OS.LINUX)
@Timeout(300)
class FirstStartTest {
    private static final String NETWORK =
            "ip link set lo up && ip link add v0 type veth peer name v1 && ip addr add 10.77.0.5/24 dev v0"
                    + " && ip link set v0 up && ip link set v1 up && exec \"$@\"";
    private static final String RESULT = "result: ";

    private static Process inNamespace(final String... program) throws IOException {
        final List<String> command =
                new ArrayList<>(List.of("env", "HOSTNAME=shop-0", "unshare", "-rn", "sh", "-c", NETWORK, "sh"));
        command.addAll(List.of(program));
        return new ProcessBuilder(command).redirectErrorStream(true).start();
    }

    @Test
    void shouldStartWithoutPropertiesAndWithThoseOfTheGuideButNotWithEmptySeeds(@TempDir final Path folder)
            throws Exception {
        assumeTrue(inNamespace("true").waitFor() == 0, "no network namespaces");
        final String page = Files.readString(Path.of("../../docs/spring-boot.md"));
        final Path yaml = Files.writeString(folder.resolve("application.yaml"), page.split("```(yaml)?", -1)[1]);
        final Process process = inNamespace(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                Application.class.getName(),
                "--spring.application.name=shop",
                "--spring.config.location=" + yaml,
                "--gossip.seeds=",
                "--gossip.seeds[0]=${MISSING:}");
        final String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        final String error = "bound to all addresses, so an advertise address is needed, bind=0.0.0.0:7946";
        assertEquals(
                List.of("10.77.0.5:7946 members=1", "10.77.0.5:7946 members=3", error, error),
                output.lines()
                        .filter(line -> line.startsWith(RESULT))
                        .map(line -> line.substring(RESULT.length()))
                        .toList(),
                output);
    }

    /** Runs once for each argument. */
    static final class Application {
        private Application() {}

        public static void main(final String[] arguments) {
            for (final String argument : arguments) {
                try (ConfigurableApplicationContext context = new SpringApplicationBuilder(
                                GossipAutoConfiguration.class, ClusterLog.class)
                        .web(WebApplicationType.NONE)
                        .run(argument)) {
                    final Gossiper node = context.getBean(Gossiper.class);
                    System.out.println(RESULT + node.address() + " members="
                            + node.view().members().size());
                } catch (final RuntimeException e) {
                    System.out.println(RESULT
                            + NestedExceptionUtils.getMostSpecificCause(e).getMessage());
                }
            }
        }
    }
}
