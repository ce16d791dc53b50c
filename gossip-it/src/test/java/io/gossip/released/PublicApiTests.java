package io.gossip.released;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.io.IOException;
import java.lang.module.ModuleDescriptor;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.platform.commons.annotation.Testable;

/** Finds the tests of a compiled release that, with their helpers, use only the public classes of exported packages. */
final class PublicApiTests {
    private static final Pattern TEST_CLASS = Pattern.compile("[^$]*(Test|Properties|Simulation)");

    /** Tests of the implementation, of the project's tools, and of the release's own documentation. */
    private static final Pattern OUT_OF_SCOPE = Pattern.compile(
            "io\\.gossip\\.(architecture|bench|cli|core(?!\\.(counters|finding|node|probation|shell))|docs|fuzz|hostile"
                    + "|jqwik|released|stress)\\..*|.*Doc(s|ument)?Test");

    /** Simulations that use neither package pin the traces and traffic of the protocol, which may change. */
    private static final Set<String> SIMULATED_APIS = Set.of("io.gossip.duties", "io.gossip.services");

    /** The starter has no module descriptor. */
    private final Set<String> exported = new HashSet<>(Set.of("io.gossip.spring"));

    private final Set<String> classes = new TreeSet<>();
    private final Set<String> internalMethods = new TreeSet<>();

    /** Analyses the build folders of the release's modules. */
    PublicApiTests(final List<Path> targets) throws IOException {
        final List<Path> folders = new ArrayList<>();
        for (final Path target : targets) {
            folders.addAll(List.of(target.resolve("classes"), target.resolve("test-classes")));
            final Path descriptor = target.resolve("classes/module-info.class");
            if (Files.exists(descriptor)) {
                ModuleDescriptor.read(ByteBuffer.wrap(Files.readAllBytes(descriptor))).exports().stream()
                        .filter(exports -> !exports.isQualified())
                        .forEach(exports -> exported.add(exports.source()));
            }
        }
        for (final JavaClass type : new ClassFileImporter().importPaths(folders)) {
            if (isTestCode(type)
                    && TEST_CLASS.matcher(type.getName()).matches()
                    && !OUT_OF_SCOPE.matcher(type.getName()).matches()) {
                analyse(type);
            }
        }
    }

    /** Returns the names of the test classes to run. */
    Set<String> classes() {
        return classes;
    }

    /** Returns the test methods of those classes that use internal code, as {@code class#method}. */
    Set<String> internalMethods() {
        return internalMethods;
    }

    private void analyse(final JavaClass test) {
        final Set<String> internal = new HashSet<>();
        final Set<JavaClass> used = new HashSet<>();
        for (final Dependency dependency : test.getDirectDependenciesFromSelf()) {
            final Set<JavaClass> reached = reachable(dependency.getTargetClass(), test);
            used.addAll(reached);
            if (reached.stream().anyMatch(this::isInternal)) {
                final Optional<JavaCodeUnit> method = dependency.convertTo(JavaAccess.class).stream()
                        .map(access -> access.getOrigin())
                        .filter(origin -> origin.isMetaAnnotatedWith(Testable.class))
                        .findAny();
                if (method.isEmpty()) {
                    return;
                }
                internal.add(test.getName() + '#' + method.get().getName());
            }
        }
        final long methods = test.getAllMethods().stream()
                .filter(method -> method.isMetaAnnotatedWith(Testable.class))
                .count();
        if (2L * internal.size() >= methods) {
            // The subject of the class is internal, so the class may not even load.
            return;
        }
        if (!test.getName().endsWith("Simulation")
                || used.stream().anyMatch(type -> SIMULATED_APIS.contains(type.getPackageName()))) {
            classes.add(test.getName());
            internalMethods.addAll(internal);
        }
    }

    /** Returns a class and, if it is a test helper, all classes that it uses directly or through other helpers. */
    private static Set<JavaClass> reachable(final JavaClass start, final JavaClass test) {
        final Set<JavaClass> reached = new HashSet<>(Set.of(test));
        final Deque<JavaClass> pending = new ArrayDeque<>(List.of(start));
        while (!pending.isEmpty()) {
            final JavaClass type = pending.remove().getBaseComponentType();
            if (reached.add(type) && isTestCode(type)) {
                type.getDirectDependenciesFromSelf().forEach(dependency -> pending.add(dependency.getTargetClass()));
            }
        }
        return reached;
    }

    private boolean isInternal(final JavaClass type) {
        return type.getName().startsWith("io.gossip.")
                && !isTestCode(type)
                && !(exported.contains(type.getPackageName())
                        && type.getModifiers().contains(JavaModifier.PUBLIC));
    }

    private static boolean isTestCode(final JavaClass type) {
        return type.getSource()
                .filter(source -> source.getUri().toString().contains("/test-classes/"))
                .isPresent();
    }
}
