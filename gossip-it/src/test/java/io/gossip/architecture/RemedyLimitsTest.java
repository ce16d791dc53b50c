package io.gossip.architecture;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.GossipIntervals;
import io.gossip.Gossiper;
import io.gossip.GossiperBuilder;
import io.gossip.MessageLimits;
import io.gossip.Retention;
import io.gossip.StoreLimits;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** An operator can set every numeric limit that a problem names, without changing the application. */
class RemedyLimitsTest {
    private static final Pattern WRITES_REMEDIES =
            Pattern.compile("new (Finding|(NodeHealth\\.)?Problem)\\(|enum (FindingCode|ExceededLimit)");
    private static final Pattern LITERAL = Pattern.compile("\"[^\"\n]*\"");
    private static final Pattern WORD = Pattern.compile("\\w+");

    /** A value of each numeric type that is valid for the limits of that type. */
    private static final Map<Class<?>, String> SAMPLES =
            Map.of(int.class, "200", long.class, "2000000", Duration.class, "10s");

    @Test
    void shouldAcceptEachNamedLimitAsAnExternalSetting() throws IOException {
        final Map<String, String> named = numericSettings();
        named.keySet().retainAll(wordsOfProblems());
        assertTrue(
                named.keySet().containsAll(List.of("maxByteBudget", "eventSlots", "maxMemory", "toleratedPause")),
                named::toString);
        named.forEach((name, sample) -> {
            final String property = "gossip." + name.replaceAll("[A-Z]", "-$0").toLowerCase(Locale.ROOT);
            final String value = name.endsWith("Bytes") ? "1MiB" : sample;
            assertDoesNotThrow(() -> Gossiper.builder().nodeId("a").configured(Map.of(), Map.of(property, value)));
        });
    }

    /** Returns a sample value for each numeric setting that code can change. */
    private static Map<String, String> numericSettings() {
        final Map<String, String> settings = new TreeMap<>();
        for (final Method setter : GossiperBuilder.class.getMethods()) {
            if (setter.getReturnType() == GossiperBuilder.class
                    && setter.getParameterCount() == 1
                    && SAMPLES.containsKey(setter.getParameterTypes()[0])) {
                settings.put(setter.getName(), SAMPLES.get(setter.getParameterTypes()[0]));
            }
        }
        for (final Class<?> group :
                List.of(StoreLimits.class, MessageLimits.class, Retention.class, GossipIntervals.class)) {
            for (final Method getter : group.getMethods()) {
                if (SAMPLES.containsKey(getter.getReturnType())) {
                    settings.put(getter.getName(), SAMPLES.get(getter.getReturnType()));
                }
            }
        }
        return settings;
    }

    /** Reads the sources, because many remedies are composed only when their problem occurs. */
    private static Set<String> wordsOfProblems() throws IOException {
        final Set<String> words = new TreeSet<>();
        for (final Path file : SourceFiles.in("src/main/java").values()) {
            final String source = Files.readString(file);
            if (WRITES_REMEDIES.matcher(source).find()) {
                LITERAL.matcher(source)
                        .results()
                        .flatMap(literal -> WORD.matcher(literal.group()).results())
                        .forEach(word -> words.add(word.group()));
            }
        }
        return words;
    }
}
