package io.gossip.core.seal;

import io.gossip.NodeAddress;
import io.gossip.core.fixture.RecordingTransport.Sent;
import io.gossip.core.seal.Wire.End;
import io.gossip.spi.Lane;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * One random run: nodes talk, restart and change their keys, packets get lost, and somebody without a key has recorded all that was ever
 * sent, and sends it again: at any time, to any node, from any address. Everything follows from the seed.
 */
final class RecordedRun {
    private static final int STEPS = 1_500;
    private static final int NODES = 4;
    private static final int COPIES = 5;
    private static final long FRESH_NS = 60 * Wire.SECOND_NS;
    /** Two proofs, each good for twice that time. */
    private static final long OLDEST_NS = 4 * FRESH_NS;

    private static final NodeAddress ELSEWHERE = new NodeAddress("10.9.9.9", 9);

    private final SplittableRandom random;
    private final Wire wire;
    private final List<End> ends = new ArrayList<>();
    private final List<Word> words = new ArrayList<>();
    private final Map<String, Word> byText = new HashMap<>();
    /** All that there were, by their ids. */
    private final Map<Integer, KeyCipher> ciphers = new HashMap<>();

    private int keys;
    private String mistake;

    /** What was sent, and by whom it was heard. */
    private static final class Word {
        private final String text;
        private final Sent packet;
        private final End to;
        private final Envelope envelope;
        private final long sentNs;
        private boolean isHeard;

        Word(final String text, final Sent packet, final End to, final Envelope envelope, final long sentNs) {
            this.text = text;
            this.packet = packet;
            this.to = to;
            this.envelope = envelope;
            this.sentNs = sentNs;
        }
    }

    private RecordedRun(final long seed, final SealMutation mutation) {
        random = new SplittableRandom(seed);
        wire = new Wire(new SealSettings(FRESH_NS, Long.MAX_VALUE / 4, 100, 1 << 20), seed, mutation.rules);
        addKey();
        for (int i = 0; i < NODES; i++) {
            ends.add(wire.end("10.0.0." + i, "" + keys));
        }
    }

    private void addKey() {
        final SealKey key = KeyListTest.key(++keys);
        ciphers.put(key.id(), new KeyCipher(key));
    }

    /** @return null, or the first mistake */
    static String run(final long seed, final SealMutation mutation) {
        final RecordedRun run = new RecordedRun(seed, mutation);
        for (int step = 0; step < STEPS && run.mistake == null; step++) {
            run.step();
        }
        run.calm();
        return run.mistake;
    }

    private End any() {
        return any(ends);
    }

    private <T> T any(final List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    private void step() {
        final int what = random.nextInt(1_000);
        if (what < 600) {
            final Word word = say(any(), any());
            if (word != null && random.nextInt(5) > 0) {
                wire.carry(word.packet);
            }
        } else if (what < 940) {
            for (int i = 0; i < COPIES && !words.isEmpty(); i++) {
                repeat(any(words), any());
            }
        } else if (what < 960) {
            // So much that all before is over.
            final End from = any();
            final End to = any();
            for (int i = 0; i < ReplayWindow.SPAN / 2; i++) {
                say(from, to);
            }
        } else if (what < 993) {
            wire.pass(random.nextLong(2 * FRESH_NS));
        } else if (what < 996) {
            final int restarted = random.nextInt(NODES);
            ends.set(restarted, wire.end("10.0.0." + restarted, "" + keys));
        } else {
            addKey();
            final String next = keys + " -" + (keys - 1);
            ends.forEach(end -> end.nextKeys = Wire.keys(next));
        }
        wire.pass(random.nextLong(Wire.SECOND_NS / 10));
        settle();
    }

    private void repeat(final Word word, final End to) {
        final NodeAddress source = random.nextInt(3) == 0 ? ELSEWHERE : any().address;
        Wire.repeat(word.packet, source, to);
    }

    /** @return what left, not carried yet; null when nothing did */
    private Word say(final End from, final End to) {
        if (from == to) {
            return null;
        }
        final String text = "word " + words.size();
        from.send(random.nextInt(30) == 0 ? Lane.RELIABLE : Lane.BEST_EFFORT, to, text);
        Word said = null;
        for (final Sent packet : from.below.take()) {
            final Envelope envelope = Wire.opened(packet, ciphers.get(Wire.keyOf(packet)));
            if (packet.bytes().length < Envelope.EXTRAS_OFFSET + envelope.extrasLength() + text.length()) {
                wire.carry(packet);
            } else {
                said = new Word(text, packet, to, envelope, wire.nowNs);
            }
        }
        if (said != null) {
            words.add(said);
            byText.put(text, said);
        }
        return said;
    }

    private void settle() {
        wire.settle();
        for (final End end : ends) {
            end.take().forEach(text -> onReceived(end, byText.get(text)));
        }
    }

    private void onReceived(final End by, final Word word) {
        if (word.isHeard && word.envelope.hasResponse()) {
            fail(word, "was heard again");
        } else if (word.to != by && word.envelope.hasResponse()) {
            fail(word, "was heard by another node");
        } else if (wire.nowNs - word.sentNs > OLDEST_NS && isLongPassed(word)) {
            fail(word, "was heard after " + (wire.nowNs - word.sentNs) / Wire.SECOND_NS + " s");
        } else if (by.ring.findOrNull(Wire.keyOf(word.packet)) == null) {
            fail(word, "was heard after the end of its key");
        }
        word.isHeard = true;
    }

    /** Whether its sender had sent much more by the time that nodes look back to. */
    private boolean isLongPassed(final Word word) {
        long highest = 0;
        for (final Word other : words) {
            if (other.envelope.sessionId == word.envelope.sessionId && wire.nowNs - other.sentNs > OLDEST_NS) {
                highest = Math.max(highest, other.envelope.number);
            }
        }
        return highest - word.envelope.number >= ReplayWindow.SPAN;
    }

    private void fail(final Word word, final String what) {
        mistake = mistake == null ? word.text + ' ' + what : mistake;
    }

    /** All know each other. A packet that did not arrive comes from the address of a third, which is heard all the same. */
    private void calm() {
        for (int i = 0; i < 2; i++) {
            wire.meet(ends.toArray(End[]::new));
        }
        for (int i = 0; i < NODES && mistake == null; i++) {
            final End from = ends.get(i);
            final End to = ends.get((i + 1) % NODES);
            final End third = ends.get((i + 2) % NODES);
            Wire.repeat(say(from, to).packet, third.address, to);
            settle();
            final Word word = say(to, third);
            wire.carry(word.packet);
            settle();
            if (!word.isHeard) {
                fail(word, "was not heard");
            }
        }
    }
}
