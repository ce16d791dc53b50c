package io.gossip.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.NodeAddress;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PageLinkTest {
    /** The last two: what a browser on the machine of 10.0.0.1 opens, and one elsewhere. */
    @ParameterizedTest
    @CsvSource({
        "10.0.0.2:80, 10.0.0.2, http://10.0.0.2:80/, http://10.0.0.2:80/",
        "0.0.0.0:80, 10.0.0.2, http://10.0.0.2:80/, http://10.0.0.2:80/",
        "[::]:80, fd00::2, http://[fd00::2]:80/, http://[fd00::2]:80/",
        "shop-2.example:80, 10.0.0.2, http://shop-2.example:80/, http://shop-2.example:80/",
        "127.0.0.1:80, 10.0.0.1, http://127.0.0.1:80/,",
        "localhost:80, 127.0.0.1, http://localhost:80/,",
        "0.0.0.0:80, 127.0.0.1, http://127.0.0.1:80/,",
        // Of another machine.
        "127.0.0.1:80, 10.0.0.2,,",
        "[::1]:80, 10.0.0.2,,",
        "0.0.0.0:80,,,",
        // What a browser takes for something else.
        "[fe80::1%eth0]:80, 10.0.0.2,,",
        "user@host:80, 10.0.0.2,,",
        "<b>:80, 10.0.0.2,,",
        "a?b#c:80, 10.0.0.2,,",
    })
    void shouldLeadToThePageOfThatMemberOrNowhere(
            final String page, final String member, final String here, final String elsewhere) {
        final Optional<NodeAddress> gossips = Optional.ofNullable(member).map(host -> new NodeAddress(host, 7946));
        final NodeAddress own = NodeAddress.parse("10.0.0.1:7946");
        assertEquals(Optional.ofNullable(here), PageLink.of(NodeAddress.parse(page), gossips, own, true));
        assertEquals(Optional.ofNullable(elsewhere), PageLink.of(NodeAddress.parse(page), gossips, own, false));
    }
}
