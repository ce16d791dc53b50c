package io.gossip.stress;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.openjdk.jcstress.Options;
import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.infra.Status;
import org.openjdk.jcstress.infra.TestInfo;
import org.openjdk.jcstress.infra.collectors.TestResult;
import org.openjdk.jcstress.infra.runners.ForkedTestConfig;
import org.openjdk.jcstress.infra.runners.Runner;
import org.openjdk.jcstress.infra.runners.SpinLoopStyle;
import org.openjdk.jcstress.infra.runners.TestConfig;
import org.openjdk.jcstress.infra.runners.TestList;
import org.openjdk.jcstress.os.AffinityMode;
import org.openjdk.jcstress.os.NodeType;
import org.openjdk.jcstress.os.SchedulingClass;
import org.openjdk.jcstress.vm.CompileMode;

/** Runs every race for a moment, and sees that it comes out as it may. In this JVM: jcstress itself first starts dozens to probe the machine. */
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("long")
class SanityTest {
    /** Short iterations, small strides: most samples meet even on a busy machine. The first iteration loads classes, too. */
    private static final class Moment extends Options {
        Moment() {
            super(new String[0]);
        }

        @Override
        public int getIterations() {
            return 2;
        }

        @Override
        public int getTime() {
            return 100;
        }

        @Override
        public int getStrideSize() {
            return 50;
        }

        @Override
        public int getStrideCount() {
            return 4;
        }

        @Override
        public int getMaxFootprintMb() {
            return 64;
        }

        @Override
        public SpinLoopStyle getSpinStyle() {
            return SpinLoopStyle.THREAD_YIELD;
        }
    }

    @ParameterizedTest
    @MethodSource("races")
    void shouldComeOutAsItMayWhenThreadsRace(final Class<?> race) throws ReflectiveOperationException {
        final TestInfo info = TestList.getInfo(race.getCanonicalName());
        final SchedulingClass anywhere = new SchedulingClass(AffinityMode.NONE, info.threads(), NodeType.PACKAGE);
        final TestConfig config = new TestConfig(new Moment(), info, 1, List.of(), CompileMode.UNIFIED, anywhere);
        final Runner<?> runner = (Runner<?>) Class.forName(info.generatedRunner())
                .getConstructor(ForkedTestConfig.class)
                .newInstance(new ForkedTestConfig(config));
        final TestResult result = runner.run();
        result.setConfig(config);
        assertEquals(Status.NORMAL, result.status(), () -> String.join("\n", result.getMessages()));
        assertTrue(result.grading().isPassed, () -> String.join("\n", result.grading().failureMessages));
        assertTrue(result.getTotalCount() > 0);
    }

    /** Those that there are cores for, from the class files. */
    static List<Class<?>> races() throws IOException, URISyntaxException {
        final int cores = Runtime.getRuntime().availableProcessors();
        final Path classes = Path.of(
                Rounds.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        try (Stream<Path> files = Files.list(classes.resolve("io/gossip/stress"))) {
            final List<Class<?>> races = files.map(file -> file.getFileName().toString())
                    .filter(name -> name.contains("Stress") && name.endsWith(".class") && !name.contains("_jcstress"))
                    .<Class<?>>map(name -> typeOf(name.substring(0, name.lastIndexOf('.'))))
                    .filter(type -> type.isAnnotationPresent(JCStressTest.class) && actors(type) <= cores)
                    .toList();
            assertTrue(races.contains(WholeViewStress.class), races::toString);
            return races;
        }
    }

    private static Class<?> typeOf(final String name) {
        try {
            return Class.forName("io.gossip.stress." + name);
        } catch (final ClassNotFoundException e) {
            throw new AssertionError(e);
        }
    }

    private static long actors(final Class<?> test) {
        return Stream.of(test.getMethods())
                .filter(method -> method.isAnnotationPresent(Actor.class))
                .count();
    }
}
