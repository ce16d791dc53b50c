package io.gossip.store;

import io.gossip.StoreLimits;
import io.gossip.spi.NioBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;

/**
 * The keys, limits and rates of one run of {@link MergeModelProperties}. Records are at their limits, and keys differ in one byte or have
 * equal hashes. Each run draws its own rates, so that every rare path is common in some runs.
 */
final class MergeScenario {
    static final long INDEX_SEED = 7;

    /** The characters just inside each bound of the valid keys, in UTF-8. */
    static final List<String> VALID_CHARACTERS = parse("20 7e c2a0 dfbf e0a080 ed9fbf ee8080 f0908080 f48fbfbf");

    /** The byte sequences just outside those bounds. */
    static final List<String> INVALID_CHARACTERS =
            parse("1f 7f 80 bf c1bf c29f c2 c2c0 e09fbf eda080 edbfbf f08fbfbf f4908080 f8908080");

    /** Pairs that differ in each of the words by which keys are compared. */
    private static final List<List<String>> COLLISIONS = List.of(
            collision(6, 0), collision(14, 0), collision(14, 8), collision(30, 1), collision(30, 9), collision(30, 24));

    final List<String> keys = new ArrayList<>();
    final StoreLimits limits;
    final int usualValueLength;
    /** Whether only the first value is long. The free space of its block then holds more short entries than the index does. */
    final boolean hasOneLongValue;

    // Probabilities in percent.
    final int rewriteRate;
    final int deletionRate;
    final int resizeRate;
    final int truncationRate;
    final int delayRate;
    final int forgeryRate;
    final int roundRate;
    final int shortageRate;

    MergeScenario(final Dice dice) {
        final int keyLength = 1 + dice.below(dice.pick(8, 40));
        final int position = dice.below(keyLength);
        final String suffix = dice.chance(30) ? dice.oneOf(VALID_CHARACTERS) : "";
        for (int i = dice.pick(1, 2, 3, 5, 5, 17, 20, 70) - 1; i >= 0; i--) {
            keys.add("k".repeat(position) + (char) (' ' + i) + "k".repeat(keyLength - position - 1) + suffix);
        }
        if (dice.chance(40)) {
            keys.addAll(dice.oneOf(COLLISIONS));
        }
        usualValueLength = dice.pick(0, 8, 8, 8, 30, 30, 120, 120, 2_500);
        hasOneLongValue = usualValueLength > Edit.MAX_LENGTH;
        final int count = keys.size();
        limits = StoreLimits.defaults()
                .withMaxKeysPerOwner(Math.max(1, dice.pick(count / 4, count - 1, count, count, 1_000)))
                .withMaxKeyLength(keys.stream().mapToInt(String::length).max().orElseThrow())
                .withMaxValueLength(usualValueLength + dice.pick(0, 1, 200))
                .withMaxVersionJump(dice.pick(count + 2, 1_000_000, 1_000_000));
        rewriteRate = dice.pick(0, 5, 90);
        deletionRate = dice.pick(0, 0, 5, 40);
        resizeRate = dice.pick(0, 0, 10, 60);
        truncationRate = dice.pick(0, 0, 20, 90);
        delayRate = dice.pick(0, 10, 40);
        forgeryRate = dice.pick(0, 10, 60);
        roundRate = dice.pick(0, 10, 100);
        shortageRate = dice.pick(0, 0, 10);
    }

    /** Prefers the last two keys, which may have equal hashes. */
    String anyKey(final Dice dice) {
        return dice.chance(30) ? keys.get(Math.max(0, keys.size() - dice.pick(1, 2))) : dice.oneOf(keys);
    }

    private static List<String> parse(final String hex) {
        return Stream.of(hex.split(" ", -1))
                .map(bytes -> ModelEntry.text(HexFormat.of().parseHex(bytes)))
                .toList();
    }

    /** Returns two keys with the same hash, which differ only in the six bytes at a position. */
    private static List<String> collision(final int length, final int position) {
        final SlotHash hash = new SlotHash(INDEX_SEED);
        final Map<Integer, String> seen = new HashMap<>();
        final Random random = new Random(1);
        final byte[] bytes = ModelEntry.bytes("c".repeat(length));
        final NioBuffer buffer = NioBuffer.wrapping(bytes);
        while (true) {
            for (int i = position; i < position + 6; i++) {
                bytes[i] = (byte) random.nextInt('!', '~');
            }
            final String key = ModelEntry.text(bytes);
            final String other = seen.put(hash.of(buffer, 0, length), key);
            if (other != null && !other.equals(key)) {
                return List.of(key, other);
            }
        }
    }
}
