package io.gossip.core.seal;

import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.gossip.NodeAddress;
import io.gossip.core.fixture.RecordingTransport;
import org.junit.jupiter.api.Test;

/** Who is found at an address: whoever was heard there last. */
class SessionTableTest {
    private static final NodeAddress HERE = new NodeAddress("10.0.0.1", 1);
    private static final NodeAddress ELSEWHERE = new NodeAddress("10.0.0.2", 1);

    private final SessionTable peers = new SessionTable(8, new RecordingTransport(new NodeAddress("10.0.0.9", 1)));
    private final PeerSession one = peers.add(1);
    private final PeerSession other = peers.add(2);

    @Test
    void shouldFindWhoeverWasHeardLast() {
        peers.onSource(one, HERE, true);
        peers.onSource(other, HERE, true);
        assertSame(other, peers.atOrNull(HERE));
        peers.onSource(one, HERE, true);
        assertSame(one, peers.atOrNull(HERE));
        peers.onAdvertised(other, HERE);
        assertSame(other, peers.atOrNull(HERE));
        peers.onSource(one, HERE, true);
        assertSame(one, peers.atOrNull(HERE));
    }

    @Test
    void shouldStillFindASenderWhereItsPacketsComeFromWhenItSaysItIsElsewhere() {
        peers.onSource(one, HERE, true);
        peers.onAdvertised(one, HERE);
        peers.onAdvertised(one, ELSEWHERE);
        peers.onSource(one, HERE, true);
        assertSame(one, peers.atOrNull(HERE));
        assertSame(one, peers.atOrNull(ELSEWHERE));
    }

    @Test
    void shouldFindNobodyWhereNobodyAnswersUntilItIsHeardAgain() {
        peers.onSource(one, HERE, true);
        peers.onSilence(HERE);
        assertNull(peers.atOrNull(HERE));
        peers.onSource(one, HERE, true);
        assertSame(one, peers.atOrNull(HERE));
    }

    /** Whoever copies a packet can send it from any address. */
    @Test
    void shouldStayWhereItIsUntilItAnswersFromElsewhere() {
        peers.onSource(one, HERE, true);
        peers.onSource(one, ELSEWHERE, false);
        assertSame(one, peers.atOrNull(HERE));
        assertNull(peers.atOrNull(ELSEWHERE));
        peers.onSource(one, ELSEWHERE, true);
        assertNull(peers.atOrNull(HERE));
        assertSame(one, peers.atOrNull(ELSEWHERE));
    }

    @Test
    void shouldStillFindASenderWhereItSaysItIsWhenItsPacketsComeFromElsewhere() {
        peers.onAdvertised(one, HERE);
        peers.onSource(one, HERE, true);
        peers.onSource(one, ELSEWHERE, true);
        assertSame(one, peers.atOrNull(HERE));
        assertSame(one, peers.atOrNull(ELSEWHERE));
    }
}
