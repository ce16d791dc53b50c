package io.gossip.store;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Generates the history of one owner, and the chunks that honest senders encode from any version of it. */
final class GeneratedOwner {
    static final int UNLIMITED = Integer.MAX_VALUE;

    private static final int UNKNOWN_KIND = 77;

    private final Dice dice;
    private final MergeScenario scenario;
    private final List<ModelRecord> history = new ArrayList<>();

    GeneratedOwner(final Dice dice, final MergeScenario scenario) {
        this.dice = dice;
        this.scenario = scenario;
        start(new ModelGeneration(dice.pick(0, 1, 1), 1));
    }

    private ModelRecord latest() {
        return history.get(history.size() - 1);
    }

    /** Makes the next writes, sometimes after a restart. */
    void advance() {
        if (dice.chance(scenario.delayRate / 5)) {
            final ModelGeneration last = latest().generation();
            final long step = (dice.chance(30) ? MergeModel.MAX_COUNTER_STEP : 0) + dice.pick(0, 1);
            start(new ModelGeneration(last.counter() + step, last.nonce() + 1));
        }
        for (int i = dice.pick(0, 1, 1, 1, 1, scenario.truncationRate / 10); i > 0; i--) {
            write();
        }
    }

    private void start(final ModelGeneration generation) {
        history.add(ModelRecord.empty(generation));
        if (dice.chance(80)) {
            final int count = dice.chance(20) ? 1 : scenario.keys.size() - dice.pick(0, 1);
            writeKeys(scenario.keys.subList(0, Math.min(count, scenario.limits.maxKeysPerOwner())));
        }
    }

    private void write() {
        final ModelRecord record = latest();
        if (dice.chance(scenario.deletionRate / 2) && record.version() > record.purgeFloor()) {
            final long floor = Math.max(record.purgeFloor() + 1, record.version() - dice.pick(0, 1, 3));
            publish(List.of(ModelEntry.purge(record.version() + 1, floor)));
        } else if (dice.chance(scenario.rewriteRate)) {
            rewriteAll();
        } else {
            writeKeys(Stream.generate(() -> scenario.anyKey(dice))
                    .limit(dice.pick(1, 1, 1, 2, 3, 18))
                    .distinct()
                    .toList());
        }
    }

    /** Keeps the order, the kinds and mostly the lengths of the entries, as the fastest path requires. */
    private void rewriteAll() {
        final List<ModelEntry> writes = new ArrayList<>();
        for (final ModelEntry old : latest().entries()) {
            if (old.kind() != EntryKind.PURGE) {
                add(writes, old.kind(), old.key(), length(old.value().length(), scenario.resizeRate / 5));
            }
        }
        publish(writes);
    }

    /** Keys beyond the limit mostly get entries of an unknown kind, whose bytes are limited too. */
    private void writeKeys(final List<String> keys) {
        final List<ModelEntry> writes = new ArrayList<>();
        for (final String key : keys) {
            final boolean isExcess = scenario.keys.indexOf(key) >= scenario.limits.maxKeysPerOwner()
                    && !dice.chance(scenario.forgeryRate / 4);
            final boolean isFirst = latest().version() == 0 && writes.isEmpty();
            final boolean isEmpty = (scenario.hasOneLongValue && !isFirst) || (isExcess && dice.chance(50));
            final int kind = isExcess ? UNKNOWN_KIND : EntryKind.SET;
            add(
                    writes,
                    dice.chance(scenario.deletionRate) ? EntryKind.TOMBSTONE : kind,
                    key,
                    length(isEmpty ? 0 : scenario.usualValueLength, scenario.resizeRate));
        }
        publish(writes);
    }

    private int length(final int usual, final int resizeRate) {
        final int max = scenario.limits.maxValueLength();
        return dice.chance(resizeRate) ? dice.pick(max, dice.below(max + 1), dice.below(max + 1)) : usual;
    }

    private void add(final List<ModelEntry> writes, final int kind, final String key, final int length) {
        final byte[] value = new byte[kind == EntryKind.TOMBSTONE ? 0 : length];
        dice.random().nextBytes(value);
        writes.add(new ModelEntry(latest().version() + writes.size() + 1, kind, key, ModelEntry.text(value)));
    }

    private void publish(final List<ModelEntry> writes) {
        history.add(latest().advanceTo(latest().version() + writes.size(), writes));
    }

    /** Returns the latest version, or an earlier one as a lagging relay has it. */
    ModelRecord anyVersion() {
        final int lag = dice.chance(scenario.delayRate) ? dice.below(dice.pick(4, 40)) : 0;
        return history.get(Math.max(0, history.size() - 1 - lag));
    }

    /** Returns a rumor, the answer to the receiver's digest, or the delayed answer to another digest. */
    Optional<ModelChunk> nextChunk(final long visibleVersion, final OwnerDigest digest) {
        final ModelRecord record = anyVersion();
        if (!dice.chance(scenario.truncationRate) && dice.chance(30)) {
            final long from = Math.min(visibleVersion, record.version()) - dice.pick(0, 0, 1, 3, -1);
            return record.rumor(Math.max(0, Math.min(from, record.version() - 1)), UNLIMITED);
        }
        final int room =
                dice.chance(scenario.truncationRate) ? dice.pick(1, 2, 1 + scenario.keys.size() / 3) : UNLIMITED;
        return record.answer(dice.chance(scenario.delayRate) ? anyDigest(digest.ownerHash(), record) : digest, room);
    }

    /** Returns a digest at any position in a record, or just outside it. */
    OwnerDigest anyDigest(final long ownerHash, final ModelRecord record) {
        final long frontier = dice.random().nextLong(-1, Math.min(record.version(), Long.MAX_VALUE - 2) + 2);
        final long floor = dice.chance(50) ? frontier : record.purgeFloor() + dice.pick(-1, 0, 1);
        final long nonce = record.generation().nonce() + (dice.chance(10) ? dice.plusOrMinusOne() : 0);
        return new OwnerDigest()
                .set(ownerHash, record.generation().counter(), nonce, frontier, floor, dice.chance(10), false);
    }
}
