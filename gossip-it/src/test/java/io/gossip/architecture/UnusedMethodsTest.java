package io.gossip.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaMethod;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Each method has a caller: the product itself, users, a library, or a test that looks at what nobody else needs. */
@Tag("long")
class UnusedMethodsTest {
    private static final int LEAST_METHODS = 5_000;

    /** {@link ArchitectureTest} calls this, so that only one JVM imports the product. */
    static void assertAllCalled(final JavaClasses product) throws IOException {
        final Set<String> sources = SourceFiles.in("src/main/java").keySet();
        final List<JavaMethod> written = product.stream()
                .filter(type -> sources.contains(type.getName().replaceFirst("\\$.*", "")))
                .flatMap(UnusedMethodsTest::writtenMethods)
                .toList();
        assertTrue(written.size() > LEAST_METHODS, () -> "some are missing, methods=" + written.size());
        final Callers callers = new Callers();
        final Map<String, Path> tests = SourceFiles.in("src/test/java");
        final Set<String> unused = new TreeSet<>();
        for (final JavaMethod method : written) {
            if (!callers.hasAny(method) && !isCalledByTest(method, tests)) {
                unused.add(method.getFullName());
            }
        }
        assertEquals(Set.of(), unused, "without a caller: take them out");
    }

    /** Without what compilers add. */
    private static Stream<JavaMethod> writtenMethods(final JavaClass type) {
        return type.getMethods().stream()
                .filter(method -> !method.getModifiers().contains(JavaModifier.SYNTHETIC))
                .filter(method -> !type.isEnum() || !Set.of("values", "valueOf").contains(method.getName()))
                .filter(method ->
                        !type.isRecord() || type.tryGetField(method.getName()).isEmpty())
                .filter(method -> !method.getName().equals("main"));
    }

    /** By the text, so that this build need not read the classes of all tests. */
    private static boolean isCalledByTest(final JavaMethod method, final Map<String, Path> tests) throws IOException {
        final String packageName = method.getOwner().getPackageName();
        final Pattern call = Pattern.compile("(\\.|::)" + method.getName() + "\\b");
        for (final Map.Entry<String, Path> test : tests.entrySet()) {
            final boolean isNear = test.getKey().startsWith(packageName + ".");
            if (isNear || method.getModifiers().contains(JavaModifier.PUBLIC)) {
                final String source = Files.readString(test.getValue());
                if (source.contains(method.getName()) && call.matcher(source).find()) {
                    return true;
                }
            }
        }
        return false;
    }

    @Test
    void shouldFindWhatNobodyCalls() {
        final Callers callers = new Callers();
        final Set<String> found = new ClassFileImporter()
                .importClasses(Caller.class, Wide.class, Narrow.class, Heir.class, Want.class).stream()
                        .flatMap(UnusedMethodsTest::writtenMethods)
                        .filter(method -> !callers.hasAny(method))
                        .map(method -> method.getOwner().getSimpleName() + "." + method.getName())
                        .collect(Collectors.toCollection(TreeSet::new));
        assertEquals(Set.of("Caller.call", "Narrow.repeat", "Narrow.forget", "Wide.forget"), found);
    }

    /** Somebody has to begin. */
    static final class Caller {
        private Caller() {}

        static void call(final Wide<String> wide, final Want want) {
            wide.take("");
            want.have();
        }
    }

    interface Wide<T> {
        void take(T value);

        void forget(T value);
    }

    static class Narrow implements Wide<String> {
        @Override
        public void take(final String value) {}

        @Override
        public void forget(final String value) {}

        /** What an interface wants that only the heir has. */
        public void have() {}

        int repeat(final int times) {
            return times == 0 ? 0 : repeat(times - 1);
        }

        @Override
        public String toString() {
            return "";
        }
    }

    static final class Heir extends Narrow implements Want {}

    interface Want {
        void have();
    }
}
