package io.gossip.it.consumer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.tngtech.archunit.core.domain.AccessTarget;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.Location;
import io.gossip.it.process.FinishedProcess;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The compiler checks the starter against Spring Cloud 4. This checks it against Spring Cloud 5, as an application of Spring Boot 4 has it. */
@Timeout(value = 1_200, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("long")
class SpringCloudLinkageIT {
    private static final String CLOUD = "org.springframework.cloud.";

    @TempDir
    private Path folder;

    @Test
    void shouldUseOnlyWhatSpringCloud5Has() throws IOException {
        final FinishedProcess build = ConsumerBuild.run();
        assertEquals(0, build.exitCode(), () -> build.output() + build.errors());
        final JavaClasses classes = new ClassFileImporter().importLocations(libraries());
        final List<JavaClass> starter = classes.stream()
                .filter(type -> type.getPackageName().equals("io.gossip.spring"))
                .toList();
        final List<AccessTarget> members = starter.stream()
                .flatMap(type -> type.getAccessesFromSelf().stream())
                .<AccessTarget>map(JavaAccess::getTarget)
                .filter(target -> target.getOwner().getName().startsWith(CLOUD))
                .toList();
        assertFalse(members.isEmpty());

        assertEquals(
                List.of(),
                members.stream()
                        .filter(target -> target.resolveMember().isEmpty())
                        .map(AccessTarget::getFullName)
                        .toList());
        assertEquals(
                List.of(),
                starter.stream()
                        .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
                        .map(dependency -> dependency.getTargetClass().getName())
                        .filter(name -> name.startsWith(CLOUD) && !classes.contain(name))
                        .toList());
    }

    /** Unpacks the starter and Spring Cloud's API from the application's jar. */
    private List<Location> libraries() throws IOException {
        final List<Location> libraries = new ArrayList<>();
        final Path application = ConsumerBuild.DIRECTORY.resolve("spring-boot-4/target/consumer.jar");
        try (JarFile jar = new JarFile(application.toFile())) {
            for (final JarEntry entry : jar.stream().toList()) {
                if (entry.getName().matches("BOOT-INF/lib/(spring-cloud-commons-5|gossip-spring-boot-starter).*")) {
                    final Path copy = folder.resolve(libraries.size() + ".jar");
                    Files.copy(jar.getInputStream(entry), copy);
                    libraries.add(Location.of(URI.create("jar:" + copy.toUri() + "!/")));
                }
            }
        }
        assertEquals(2, libraries.size());
        return libraries;
    }
}
