package io.gossip.core.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A domain from the network becomes part of the view, so the decoder must refuse what the view would. */
class DeclarationMessageTest {
    static List<DeclarationMessage> malformed() {
        return List.of(
                new DeclarationMessage(true, Samples.LIFE, "zone\na", MemberSetSummary.EMPTY),
                new DeclarationMessage(true, Samples.LIFE, "zone\u0085", MemberSetSummary.EMPTY),
                new DeclarationMessage(true, Samples.LIFE, "zone", new MemberSetSummary(-2, 0, 0, 0)));
    }

    @ParameterizedTest
    @MethodSource("malformed")
    void shouldDropTheMessageWhenItIsMalformed(final DeclarationMessage message) {
        final Reception reception = Reception.of(Samples.packet(new Message.Declaration(message)));

        assertEquals(PacketVerdict.MALFORMED, reception.verdict());
        assertEquals(List.of(), reception.messages());
    }
}
