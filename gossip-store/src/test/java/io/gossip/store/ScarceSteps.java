package io.gossip.store;

import static io.gossip.store.ScarceStore.NEW;
import static io.gossip.store.ScarceStore.OWNER;

import io.gossip.Generation;
import io.gossip.StoreKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Lets each kind of change run out of memory at each place where it takes any, and prints what is wrong after that. Ends with
 * the number of errors there were.
 */
final class ScarceSteps {
    /** Memory that was refused is not asked for at once. */
    private static final int TRIES = 3;

    private static final long FAR = 1L << 48;
    private static final StoreKey<byte[]> KEY = StoreKey.bytes("k");
    private static final StoreKey<byte[]> OTHER = StoreKey.bytes("l");
    private static final byte[] VALUE = new byte[20];
    private static final Duration TTL = Duration.ofSeconds(5);

    private final List<Step> steps = new ArrayList<>();
    private int errors;

    /** One change of a store, and what comes before it. */
    private record Step(String name, Consumer<ScarceStore> before, Consumer<ScarceStore> change) {}

    private ScarceSteps() {
        addMerges();
        addOwners();
        addWrites();
    }

    public static void main(final String[] arguments) {
        final ScarceSteps all = new ScarceSteps();
        all.steps.forEach(ScarceSteps::runWithEnough); // loads what is needed
        all.steps.forEach(all::runWithLittle);
        System.out.println("errors=" + all.errors);
    }

    private void add(final String name, final Consumer<ScarceStore> before, final Consumer<ScarceStore> change) {
        steps.add(new Step(name, before, change));
    }

    private static ChunkBuffer chunk(final long counter, final long from, final long to, final long target) {
        final ChunkBuffer chunk =
                ChunkBuffer.unlimited().begin(ScarceStore.HASH.of(OWNER), counter, 1, from, target, 0, 0);
        for (long version = from + 1; version <= to; version++) {
            chunk.set(version, "k" + version, VALUE);
        }
        chunk.end(to);
        return chunk;
    }

    private void addMerges() {
        final ChunkBuffer first = chunk(5, 0, 3, 3);
        final ChunkBuffer nextLife = chunk(6, 0, 3, 3);
        final ChunkBuffer part = chunk(5, 0, 3, 9);
        final ChunkBuffer rest = chunk(5, 3, 9, 9);
        final ChunkBuffer far = chunk(FAR + 3, 0, 1, 1);
        final ChunkBuffer farther = chunk(FAR + 5, 0, 1, 1);
        add("first chunk", store -> {}, store -> store.replica().merge(first));
        add(
                "next life",
                store -> hear(store, first, 5),
                store -> store.replica().merge(nextLife));
        add("part", store -> {}, store -> store.replica().merge(part));
        add(
                "last part",
                store -> store.replica().merge(part),
                store -> store.replica().merge(rest));
        add("word", store -> hear(store, first, 5), store -> store.replica().heard(OWNER, 7, 1, 3));
        add(
                "far life",
                store -> hearFar(store, far, 0),
                store -> store.replica().merge(farther));
        add(
                "forgetting",
                store -> hearFar(store, far, MergeRules.MAX_ROUNDS),
                store -> store.replica().onRound());
    }

    private static void hear(final ScarceStore store, final ChunkBuffer chunk, final long counter) {
        store.replica().merge(chunk);
        store.replica().heard(OWNER, counter, 1, 3);
    }

    /** The owner says that it lives far below what is visible of it. */
    private static void hearFar(final ScarceStore store, final ChunkBuffer chunk, final int rounds) {
        store.replica().heard(OWNER, 3, 1, 3);
        hear(store, chunk, 2);
        for (int i = 0; i < rounds; i++) {
            store.replica().onRound();
        }
    }

    private void addOwners() {
        final ChunkBuffer first = chunk(5, 0, 3, 3);
        add("release", store -> hear(store, first, 5), store -> store.replica().release(OWNER));
        // With so many one of the tables has to grow.
        for (final int others : new int[] {8, 14, 30}) {
            add(
                    "hold beside " + others,
                    store -> store.holdOthers(others),
                    store -> store.replica().hold(NEW));
        }
        add("hold aside", store -> {}, store -> store.replica().holdAside(NEW));
        add(
                "hold what is aside",
                store -> store.replica().holdAside(NEW),
                store -> store.replica().hold(NEW));
    }

    private void addWrites() {
        final Generation next = new Generation(2, 2);
        add("put", store -> {}, store -> store.self().put(KEY, VALUE));
        add("put for a time", store -> {}, store -> store.self().put(KEY, VALUE, TTL));
        add(
                "put for another time",
                store -> store.self().put(KEY, VALUE, TTL.dividedBy(2)),
                store -> store.self().put(KEY, VALUE, TTL));
        add(
                "batch",
                ScarceSteps::putMany,
                store -> store.self().batch(batch -> batch.put(KEY, VALUE, TTL).put(OTHER, VALUE, TTL)));
        add(
                "remove",
                store -> store.self().put(KEY, VALUE, TTL),
                store -> store.self().remove(KEY));
        add("expire", ScarceSteps::putAndLook, store -> store.self().expire(TTL.toNanos()));
        add(
                "limit time",
                store -> store.self().put(KEY, VALUE),
                store -> store.self().limitTime(KEY, 500));
        add("purge", ScarceSteps::putAndRemove, store -> store.self().tryPurge(2));
        add(
                "relive",
                store -> store.self().put(KEY, VALUE),
                store -> store.self().relive(next));
    }

    private static void putMany(final ScarceStore store) {
        for (int i = 0; i < 11; i++) {
            store.self().put(StoreKey.bytes("many" + i), VALUE, TTL);
        }
    }

    private static void putAndLook(final ScarceStore store) {
        store.self().put(KEY, VALUE, TTL);
        store.self().expire(0);
    }

    private static void putAndRemove(final ScarceStore store) {
        store.self().put(KEY, VALUE);
        store.self().remove(KEY);
    }

    /** @return the state after it */
    private static String runWithEnough(final Step step) {
        final ScarceStore store = new ScarceStore();
        step.before().accept(store);
        step.change().accept(store);
        final String state = store.state();
        store.faults().forEach(fault -> System.out.println(step.name() + ": " + fault + ", with enough memory"));
        return state;
    }

    private void runWithLittle(final Step step) {
        final String after = runWithEnough(step);
        boolean isDone = false;
        for (int objects = 0; !isDone; objects += 1 + objects / 6) {
            final ScarceStore store = new ScarceStore();
            step.before().accept(store);
            final String before = store.state();
            isDone = ScarceHeap.run(objects, () -> step.change().accept(store));
            errors += isDone ? 0 : 1;
            final String state = store.state();
            final List<String> faults = new ArrayList<>();
            if (!state.equals(before) && !state.equals(after)) {
                faults.add("neither the state before nor that after, state=" + state);
            }
            for (int i = 0; i < TRIES && store.state().equals(before); i++) {
                step.change().accept(store);
            }
            if (!store.state().equals(after)) {
                faults.add("does something else the next time, state=" + store.state());
            }
            faults.addAll(store.faults());
            for (final String fault : faults) {
                System.out.println(step.name() + ": " + fault + ", objects=" + objects);
            }
        }
    }
}
