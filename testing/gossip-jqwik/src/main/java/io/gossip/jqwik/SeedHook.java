package io.gossip.jqwik;

import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import net.jqwik.api.lifecycle.AroundPropertyHook;
import net.jqwik.api.lifecycle.PropagationMode;
import net.jqwik.api.lifecycle.PropertyAttributes;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.PropertyExecutor;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;

/**
 * Gives every jqwik property a fixed seed, unless it sets its own, so that builds are reproducible. jqwik finds this hook on the
 * class path.
 *
 * <p>The system property {@code seed} selects another seed. With {@code seconds}, each property is repeated with new seeds for that
 * long, or until it fails.
 *
 * <p>A module whose properties are expensive sets {@code tries.few}. They then run a quarter of their tries, unless one of {@code full},
 * {@code tries}, {@code seed} and {@code seconds} is given.
 */
public final class SeedHook implements AroundPropertyHook {
    private static long given(final String name, final long otherwise) {
        final String text = System.getProperty(name, "");
        return text.isEmpty() ? otherwise : Long.parseLong(text);
    }

    @Override
    public PropagationMode propagateTo() {
        return PropagationMode.ALL_DESCENDANTS;
    }

    @Override
    public int aroundPropertyProximity() {
        // Run inside jqwik's statistics hook (-50), which can start only once, and outside the before and after
        // methods (-10).
        return -20;
    }

    @Override
    public PropertyExecutionResult aroundProperty(
            final PropertyLifecycleContext context, final PropertyExecutor property) {
        final PropertyAttributes attributes = context.attributes();
        if (attributes.seed().isPresent() || context.targetMethod().getParameterCount() == 0) {
            return property.execute();
        }
        if (Boolean.getBoolean("tries.few")
                && Stream.of("full", "tries", "seed", "seconds").allMatch(name -> System.getProperty(name) == null)) {
            attributes.setTries((attributes.tries().orElse(Integer.getInteger("tries.default", 1_000)) + 3) / 4);
        }
        final long longestNs = TimeUnit.SECONDS.toNanos(given("seconds", 0));
        final long firstSeed =
                given("seed", longestNs == 0 ? 1 : ThreadLocalRandom.current().nextLong());
        final long startNs = System.nanoTime();
        long rounds = 0;
        PropertyExecutionResult result;
        do {
            attributes.setSeed(String.valueOf(firstSeed + rounds));
            result = property.execute();
            rounds++;
        } while (result.status() == PropertyExecutionResult.Status.SUCCESSFUL
                && System.nanoTime() - startNs < longestNs);
        if (longestNs > 0) {
            context.reporter().publishValue("rounds of " + context.extendedLabel(), String.valueOf(rounds));
        }
        return result;
    }
}
