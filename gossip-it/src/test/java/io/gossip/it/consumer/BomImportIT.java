package io.gossip.it.consumer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.it.process.FinishedProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Adds the import that docs/installation.md recommends to an application on Spring Boot 3.5, which uses JUnit 5. */
@Tag("long")
class BomImportIT {
    @SuppressWarnings("InlineFormatString") // a whole file
    private static final String POM = """
            <project>
              <modelVersion>4.0.0</modelVersion>
              <parent>
                <groupId>org.springframework.boot</groupId>
                <artifactId>spring-boot-starter-parent</artifactId>
                <version>%s</version>
                <relativePath/>
              </parent>
              <artifactId>shop</artifactId>
              %s
              <dependencies>
                <dependency><groupId>io.gossip</groupId><artifactId>gossip-api</artifactId></dependency>
                <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter-api</artifactId></dependency>
              </dependencies>
            </project>
            """;

    @Test
    void shouldLeaveTheApplicationsJunitAlone(@TempDir final Path folder) throws IOException {
        final String build = Files.readString(ConsumerBuild.ROOT.resolve("pom.xml"));
        final String page = Files.readString(ConsumerBuild.ROOT.resolve("docs/installation.md"));
        Files.writeString(
                folder.resolve("pom.xml"),
                POM.formatted(find("<spring-boot-3.version>(.*?)<", build), find("```xml\n(.*?)```", page)));

        final FinishedProcess tree = new OutsideProject(folder)
                .maven("org.apache.maven.plugins:maven-dependency-plugin:"
                        + find("<dependency-plugin.version>(.*?)<", build) + ":tree");
        assertEquals(0, tree.exitCode(), tree::output);
        assertTrue(tree.output().contains("io.gossip:gossip-api:jar:"), tree::output);
        assertTrue(tree.output().contains("junit-jupiter-api:jar:5."), tree::output);
    }

    private static String find(final String regex, final String text) {
        final Matcher found = Pattern.compile(regex, Pattern.DOTALL).matcher(text);
        assertTrue(found.find(), regex);
        return found.group(1);
    }
}
