package io.gossip.core.join;

import io.gossip.core.flow.TokenBucket;
import io.gossip.core.membership.Member;
import io.gossip.core.probe.OwnWord;
import io.gossip.core.probe.PingKind;
import io.gossip.core.send.ProtocolContext;
import io.gossip.core.wire.Letter;
import io.gossip.core.wire.LetterKind;
import io.gossip.core.wire.PacketEncoder;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;

/**
 * Sends and relays the letters with which a joining or leaving node queries single members. Unlike the application's letters, they are
 * also exchanged with members that have left, and they have their own token buckets. Protocol thread only.
 */
public final class Handshakes {
    /** The first schema version that has these letters. */
    public static final int SCHEMA_VERSION = 3;

    /** The delay before another attempt when the token bucket is empty. */
    public static final long RETRY_NS = 2_000_000;

    private static final long BYTES_PER_SECOND = 1_000_000;

    /** About 200 letters, whose replies fit a socket buffer. */
    private static final long BURST_LENGTH = 32_000;

    private static final long MIN_TIMEOUT_NS = 5_000_000;
    private static final long UNMEASURED_TIMEOUT_NS = 20_000_000;
    private static final int FIRST_RELAYED_ATTEMPT = 2;
    private static final int MAX_DOUBLINGS = 10;
    private static final byte[] NO_TOPIC = new byte[0];

    private final ProtocolContext parts;
    private final OwnWord ownWord;
    private final long ceilingNs;
    private final TokenBucket requests = new TokenBucket(BYTES_PER_SECOND, BURST_LENGTH);
    private final TokenBucket replies = new TokenBucket(BYTES_PER_SECOND, BURST_LENGTH);

    /** Creates a sender that assumes no round trip to be longer than {@code ceilingNs}. */
    public Handshakes(final ProtocolContext parts, final OwnWord ownWord, final long ceilingNs) {
        this.parts = parts;
        this.ownWord = ownWord;
        this.ceilingNs = ceilingNs;
    }

    /** Returns the value of a letter that consists of these numbers. */
    public static byte[] encode(final long... numbers) {
        final ByteBuffer buffer = ByteBuffer.allocate(numbers.length * Long.BYTES);
        buffer.order(ByteOrder.LITTLE_ENDIAN).asLongBuffer().put(numbers);
        return buffer.array();
    }

    /** Returns the first numbers of a letter's value, or null if it has fewer. Later releases may append more. */
    public static long[] decodeOrNull(final Letter letter, final int count) {
        if (letter.value().length < count * Long.BYTES) {
            return null;
        }
        final long[] numbers = new long[count];
        ByteBuffer.wrap(letter.value())
                .order(ByteOrder.LITTLE_ENDIAN)
                .asLongBuffer()
                .get(numbers);
        return numbers;
    }

    /** Returns how long to wait for the reply to an attempt, counted from 0. The time doubles with each attempt. */
    public long timeoutNs(final Member member, final int attempt) {
        final long firstNs = member.link().isRoundTripKnown()
                ? member.link().timeoutNs(MIN_TIMEOUT_NS, Math.max(MIN_TIMEOUT_NS, ceilingNs))
                : UNMEASURED_TIMEOUT_NS;
        return firstNs << Math.min(attempt, MAX_DOUBLINGS);
    }

    /**
     * Sends a request together with this node's own membership update, because the member may not know of the join or leave yet.
     * Later attempts also go through another member, in case the direct link has failed.
     *
     * @param attempt the number of earlier attempts
     * @return false if the token bucket is empty, and nothing was sent
     */
    public boolean tryRequest(
            final Member member, final LetterKind kind, final long number, final byte[] value, final int attempt) {
        if (!hasRoom(requests)) {
            return false;
        }
        final Letter.Way way = new Letter.Way(number, parts.self().hash(), member.hash(), 0);
        final Letter letter = Letter.asking(kind, way, 0, 0, NO_TOPIC, value);
        final PacketEncoder packet = parts.outbox().packet();
        packet.tryMember(parts.self().toClaim());
        if (!member.isSchemaKnown()) {
            // An older member ignores the letter, and the ack tells this node so.
            ownWord.tryPing(packet, PingKind.ARRIVAL.number(0), member.hash());
        }
        final boolean fits = packet.tryLetter(letter);
        send(member, requests);
        if (!fits) {
            send(letter, member, requests);
        }
        if (attempt >= FIRST_RELAYED_ATTEMPT) {
            final List<Member> relays = parts.sampler().draw(1, member.hash());
            if (!relays.isEmpty()) {
                send(letter, relays.get(0), requests);
            }
        }
        return true;
    }

    /** Sends only this node's own membership update, and returns false if the token bucket is empty. */
    public boolean tryAnnounce(final Member member) {
        final boolean hasRoom = hasRoom(requests);
        if (hasRoom) {
            parts.outbox().packet().tryMember(parts.self().toClaim());
            send(member, requests);
        }
        return hasRoom;
    }

    /** Sends a reply to the member whose packet carried the request, which is its source or a relay. */
    public void reply(final Letter request, final Member neighbor, final LetterKind kind, final byte[] value) {
        if (hasRoom(replies)) {
            final Letter reply = request.reply(kind, 0, value);
            send(reply, neighbor, replies);
        }
    }

    /** Relays a letter between two other members. */
    public void forward(final Letter letter) {
        final Member target = parts.table().find(letter.way().target());
        if (target != null && hasRoom(replies)) {
            send(letter, target, replies);
        }
    }

    private boolean hasRoom(final TokenBucket bucket) {
        bucket.refill(parts.outbox().nowNs());
        return bucket.tokens() > 0;
    }

    private void send(final Letter letter, final Member member, final TokenBucket bucket) {
        if (parts.outbox().packet().tryLetter(letter)) {
            send(member, bucket);
        }
    }

    private void send(final Member member, final TokenBucket bucket) {
        final PacketEncoder packet = parts.outbox().current();
        final int length = packet.end();
        if (length > 0) {
            bucket.charge(parts.outbox().sendUncharged(member.lane(), member.address(), packet.buffer(), length));
        }
    }
}
