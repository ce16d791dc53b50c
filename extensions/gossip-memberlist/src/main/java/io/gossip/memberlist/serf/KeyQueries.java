package io.gossip.memberlist.serf;

import io.gossip.memberlist.swim.SwimNode;
import io.gossip.memberlist.wire.Bytes;
import io.gossip.memberlist.wire.MsgPackReader;
import io.gossip.memberlist.wire.MsgPackWriter;
import io.gossip.memberlist.wire.SwimKeyRing;
import java.util.Base64;
import java.util.List;

/** Handles the queries of {@code serf keys}, which install, use, remove and list encryption keys. */
final class KeyQueries {
    private static final int REQUEST = 7;
    private static final int RESPONSE = 8;
    private static final String DONE = "";
    private static final String NOT_ENCRYPTED = "not encrypted";

    private KeyQueries() {}

    /** Returns the response, or null if this is not a key query. */
    static Bytes answerOrNull(final String name, final Bytes payload, final SwimNode node) {
        final SwimKeyRing ring = node.keys();
        final Bytes key = key(payload);
        return switch (name) {
            case "_serf_install-key" ->
                answer(use(
                        node,
                        ring.with(key),
                        SwimKeyRing.isKeyLength(key.length()),
                        "a key must have 16, 24 or 32 bytes"));
            case "_serf_use-key" ->
                answer(use(node, ring.encryptingWith(key), ring.keys().contains(key), "not installed"));
            case "_serf_remove-key" ->
                answer(use(node, ring.without(key), !isFirst(ring, key), "the primary key cannot be removed"));
            case "_serf_list-keys" -> encode(!ring.isEmpty(), ring.isEmpty() ? NOT_ENCRYPTED : DONE, ring.keys());
            default -> null;
        };
    }

    private static boolean isFirst(final SwimKeyRing ring, final Bytes key) {
        return !ring.isEmpty() && ring.keys().get(0).equals(key);
    }

    /** Applies the new keys if that is allowed. Returns the error message, or an empty string on success. */
    private static String use(
            final SwimNode node, final SwimKeyRing next, final boolean isAllowed, final String refusal) {
        if (node.keys().isEmpty()) {
            return NOT_ENCRYPTED;
        }
        if (!isAllowed) {
            return refusal;
        }
        node.useKeys(next);
        return DONE;
    }

    private static Bytes key(final Bytes payload) {
        if (payload.isEmpty() || payload.byteAt(0) != REQUEST) {
            return Bytes.EMPTY;
        }
        final MsgPackReader in = new MsgPackReader(payload, 1);
        Bytes key = Bytes.EMPTY;
        for (long left = in.readMap(); left > 0 && in.isValid(); left--) {
            if (in.readText().equals("Key")) {
                key = in.readBytes();
            } else {
                in.skip();
            }
        }
        return in.isValid() ? key : Bytes.EMPTY;
    }

    private static Bytes answer(final String problem) {
        return encode(problem.isEmpty(), problem, List.of());
    }

    private static Bytes encode(final boolean done, final String problem, final List<Bytes> keys) {
        final MsgPackWriter out =
                new MsgPackWriter().type(RESPONSE).map(4).text("Keys").list(keys.size());
        keys.forEach(key -> out.text(Base64.getEncoder().encodeToString(key.toArray())));
        out.text("Message").text(problem);
        out.text("PrimaryKey")
                .text(
                        keys.isEmpty()
                                ? ""
                                : Base64.getEncoder().encodeToString(keys.get(0).toArray()));
        return out.text("Result").bool(done).toBytes();
    }
}
