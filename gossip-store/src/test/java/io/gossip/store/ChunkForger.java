package io.gossip.store;

import java.util.ArrayList;
import java.util.List;

/** Changes one field of an honest chunk, mostly to a value next to a bound. The result may still be valid. */
record ChunkForger(Dice dice, MergeScenario scenario) {
    ModelChunk forge(final ModelChunk chunk) {
        return chunk.entries().isEmpty() || dice.chance(45) ? forgeHeader(chunk) : forgeEntry(chunk);
    }

    /** Returns a neighbour of a number, or an extreme one. */
    long forge(final long number) {
        return dice.chance(70) ? number + dice.plusOrMinusOne() : dice.pickLong(-1, 0, Long.MIN_VALUE, Long.MAX_VALUE);
    }

    ModelGeneration forge(final ModelGeneration generation) {
        return switch (dice.below(4)) {
            case 0 -> new ModelGeneration(forge(generation.counter()), generation.nonce());
            case 1 -> new ModelGeneration(generation.counter(), forge(generation.nonce()));
            case 2 -> new ModelGeneration(generation.counter() + MergeModel.MAX_COUNTER_STEP + dice.pick(0, 1), 1);
            default -> ModelGeneration.NONE;
        };
    }

    private ModelChunk forgeHeader(final ModelChunk chunk) {
        ModelGeneration generation = chunk.generation();
        long from = chunk.from();
        long to = chunk.to();
        long target = chunk.target();
        long floor = chunk.purgeFloor();
        int flags = chunk.flags();
        List<ModelEntry> entries = chunk.entries();
        switch (dice.below(9)) {
            case 0 -> generation = forge(generation);
            case 1 -> from = forge(from);
            case 2 -> to = forge(to);
            case 3 -> target = forge(target);
            case 4 -> floor = dice.pickLong(forge(floor), from, from + 1, target, target + 1);
            case 5 -> flags ^= dice.pick(ChunkFlags.RESET, ChunkFlags.RUMOR, ChunkFlags.RESET | ChunkFlags.RUMOR);
            case 6 -> {
                target = forge(target);
                to = target;
            }
            case 7 -> target = from + scenario.limits.maxVersionJump() + dice.pick(0, 1);
            default -> {
                // Without entries, only the check of the header can refuse the range.
                entries = List.of();
                from = to + dice.pick(-1, 0, 1);
                target += dice.pick(0, 1);
            }
        }
        return new ModelChunk(generation, from, to, target, floor, flags, entries, false);
    }

    private ModelChunk forgeEntry(final ModelChunk chunk) {
        final List<ModelEntry> entries = new ArrayList<>(chunk.entries());
        final int index = dice.pick(0, entries.size() - 1, dice.below(entries.size()));
        final ModelEntry entry = entries.remove(index);
        long version = entry.version();
        int kind = entry.kind();
        String key = entry.key();
        String value = entry.value();
        long floor = chunk.purgeFloor();
        switch (dice.below(9)) {
            case 0 -> version = forge(version);
            case 1 -> kind = dice.pick(-1, 0, EntryKind.SET, EntryKind.TOMBSTONE, EntryKind.PURGE, 255, 256);
            case 2 -> key = dice.chance(50) ? dice.oneOf(chunk.entries()).key() : scenario.anyKey(dice);
            case 3 -> key = dice.chance(20) ? "" : resize(key);
            case 4 -> key = overwriteCharacter(key);
            case 5 -> value = resize(value);
            case 6 -> value = "v".repeat(scenario.limits.maxValueLength() + dice.pick(0, 1));
            case 7 -> {
                floor = dice.pickLong(0, 1, chunk.from(), version - 1, version);
                kind = EntryKind.PURGE;
                key = dice.chance(15) ? "k" : "";
                value = ModelEntry.purge(version, dice.chance(20) ? forge(floor) : floor)
                        .value();
                value = dice.chance(15) ? resize(value) : value;
            }
            default -> {
                return chunk.withEntries(floor, entries);
            }
        }
        entries.add(index, new ModelEntry(version, kind, key, value));
        return chunk.withEntries(floor, entries);
    }

    private String resize(final String bytes) {
        return bytes.isEmpty() || dice.chance(50) ? bytes + "k" : bytes.substring(1);
    }

    private String overwriteCharacter(final String key) {
        final String character =
                dice.oneOf(dice.chance(25) ? MergeScenario.VALID_CHARACTERS : MergeScenario.INVALID_CHARACTERS);
        final int start = dice.below(Math.max(0, key.length() - character.length()) + 1);
        return key.substring(0, start) + character + key.substring(Math.min(key.length(), start + character.length()));
    }
}
