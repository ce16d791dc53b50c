package io.gossip.gossiper;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.ClusterDomainState;
import io.gossip.ClusterView;
import io.gossip.Gossiper;
import io.gossip.GossiperBuilder;
import io.gossip.InvalidValueException;
import io.gossip.NodeId;
import io.gossip.NodeStatus;
import io.gossip.QuorumProvider;
import io.gossip.spi.file.SettingLog;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The setting that declares the failure domains of members that cannot report them. */
class MemberDomainsTest {
    private static final String PAIRS = "main1=main, standby[1-3] = standby";

    private static GossiperBuilder node() {
        return Gossiper.node("main1")
                .transport("udp")
                .bind("127.0.0.1:0")
                .members("main1", "standby[1-3]")
                .quorumProvider(QuorumProvider.failureDomains());
    }

    private static NodeStatus statusAfterStart(final GossiperBuilder builder) {
        try (Gossiper node = builder.build()) {
            node.updateClusterDomainsActiveMap(Map.of("main", ClusterDomainState.ACTIVE));
            node.start();
            return node.selfStatus();
        }
    }

    @Test
    void shouldNotCountStandbyMembersWhenAVariableDeclaresThem() {
        assertEquals(NodeStatus.NOT_IN_QUORUM, statusAfterStart(node().clusterDomain("main")));
        assertEquals(
                NodeStatus.UP, statusAfterStart(node().configured(Map.of("GOSSIP_MEMBER_DOMAINS", PAIRS), Map.of())));
    }

    @Test
    void shouldReadTheSystemPropertyWhenTheProgramReadsNoOtherSettings() {
        System.setProperty("gossip.member-domains", PAIRS);
        try {
            assertEquals(NodeStatus.UP, statusAfterStart(node().clusterDomain("main")));
        } finally {
            System.clearProperty("gossip.member-domains");
        }
    }

    @Test
    void shouldPreferTheDomainThatTheProgramDeclares() {
        try (Gossiper node = node().memberDomains(PAIRS).build()) {
            node.addNode(NodeId.of("standby1"), NodeStatus.DOWN, true, "third");

            assertEquals(
                    List.of("main", "third", "standby", "standby"),
                    node.view().members().values().stream()
                            .map(ClusterView.Member::clusterDomain)
                            .toList());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"standby1", "=west", "standby1=", "standby[1-2]=west,standby2=east", "main1=west"})
    void shouldRefuseMalformedOrConflictingPairs(final String pairs) {
        final String message = assertThrows(
                        InvalidValueException.class,
                        () -> node().clusterDomain("main").memberDomains(pairs).build())
                .getMessage();

        assertTrue(message.contains("memberDomains='"), message);
    }

    @Test
    void shouldWarnWhenAnIdIsNoMember() {
        final List<String> warnings = new ArrayList<>();
        SettingLog.redirect(
                        warnings::add,
                        () -> node().memberDomains("west=standby1").build())
                .close();

        assertTrue(warnings.toString().contains("'west': this id is not among the members"), warnings::toString);
    }
}
