package io.gossip;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Jackson as it comes: no module, no setting. */
class PlainDataTest {
    private static final ObjectMapper JACKSON = new ObjectMapper();
    private static final Generation LIFE = new Generation(1, 2);

    /** One of each public record. */
    private static List<Object> records() {
        final ClusterView.Member member = Samples.member(Samples.B, NodeStatus.UP);
        final QuorumStatus quorum = new QuorumStatus(false, 3, 2, 1, Map.of(Samples.C, Samples.NOW));
        final NodeHealth.Problem problem = new NodeHealth.Problem("no-quorum", "1 of 3 is up", "start the others");
        final List<Object> records = new ArrayList<>(List.of(
                LIFE,
                new Incarnation(LIFE, 3),
                Samples.ADDRESS,
                member,
                new ClusterView(7, Samples.B, NodeStatus.UP, Map.of(Samples.B, member), quorum),
                quorum,
                new PeerLink(
                        PeerLink.State.DATAGRAMS,
                        Optional.of(Duration.ofNanos(250_000)),
                        Optional.of(Duration.ofMillis(100))),
                Samples.info(
                        3,
                        1,
                        Map.of("k", NodeInfo.Entry.of(3, new byte[] {1, 2}), "gone", NodeInfo.Entry.tombstone(2))),
                new NodeMetaInfo("shop", "v1", Samples.A, LIFE, Samples.NOW),
                new NodeValue<>(Samples.A, LIFE, 3, Samples.NOW, NodeStatus.UP, Optional.of(0.5), Optional.empty()),
                new NodeHealth(true, false, "Not ready.", List.of(problem)),
                problem,
                new JoinResult(Set.of(Samples.ADDRESS), Map.of(), Set.of()),
                new KeyUse(
                        "0a1b2c3d", Optional.empty(), Optional.of(Duration.ofSeconds(5)), Set.of(Samples.A), Set.of()),
                new Message<>(Samples.A, Topic.utf8("orders"), "paid", 4, false),
                new QuorumMembership(Samples.A, "", 1, List.of(), Map.of("zone-1", ClusterDomainState.ACTIVE)),
                NodeUpdate.member(Samples.ADDRESS),
                GossipNodeConfiguration.at(Samples.ADDRESS),
                GossipStartConfiguration.seeds(Samples.ADDRESS),
                GossipIntervals.lan(),
                StoreLimits.defaults(),
                Retention.defaults(),
                Samples.gossiper().node(),
                Samples.gossiper()));
        records.addAll(GossipEventTest.oneOfEach(Samples.A));
        return records;
    }

    private static String line(final Object data) throws IOException {
        final Class<?> type = data.getClass();
        final String outer =
                type.getEnclosingClass() == null ? "" : type.getEnclosingClass().getSimpleName() + ".";
        return outer + type.getSimpleName() + " " + JACKSON.writeValueAsString(data);
    }

    /** Programs read it: what is here may get more, and stays as it is. */
    @Test
    void shouldBeWrittenInAFormThatStays() throws IOException {
        final List<String> written = new ArrayList<>();
        for (final Object data : records()) {
            written.add(line(data));
        }
        Files.write(Files.createDirectories(Path.of("target")).resolve("records.txt"), written);
        try (BufferedReader expected = new BufferedReader(new InputStreamReader(
                PlainDataTest.class.getResourceAsStream("records.txt"), StandardCharsets.UTF_8))) {
            assertEquals(expected.lines().collect(Collectors.joining("\n")), String.join("\n", written));
        }
    }

    @Test
    void shouldHoldForEveryPublicRecord() throws IOException, URISyntaxException {
        final Set<Class<?>> written = records().stream().map(Object::getClass).collect(Collectors.toSet());
        final List<String> missing = BadInputTest.publicTypes().stream()
                .filter(type -> type.isRecord() && type.getPackage() == NodeId.class.getPackage())
                .filter(type -> !written.contains(type))
                .map(Class::getName)
                .toList();
        assertEquals(List.of(), missing);
    }

    @Test
    void shouldTellWhyAValueDidNotDecode() throws IOException {
        final NodeValue<Long> value = new NodeValue<>(
                Samples.A,
                LIFE,
                3,
                Samples.NOW,
                NodeStatus.UP,
                Optional.empty(),
                Optional.of(new CodecException("too short")));
        final JsonNode json = JACKSON.readTree(JACKSON.writeValueAsString(Map.of(Samples.A, value)))
                .get("a");
        assertEquals("too short", json.get("decodeError").textValue());
        assertTrue(json.get("value").isNull());
    }

    /** A value in a record is the user's: Jackson writes it as the user's types say. */
    @Test
    void shouldLeaveValuesOfTheUsersTypesToJackson() throws IOException {
        final Message<ValueCodecTest.Job> message = new Message<>(
                Samples.A,
                Topic.of("jobs", ValueCodec.text(Object::toString, text -> null)),
                new ValueCodecTest.Job("x", 1, List.of()),
                1,
                true);
        assertEquals(
                "{\"name\":\"x\",\"priority\":1,\"steps\":[]}",
                JACKSON.readTree(JACKSON.writeValueAsString(message))
                        .get("value")
                        .toString());
    }

    @Test
    void shouldReadBackWhatJacksonCouldReadBefore() throws IOException {
        for (final Object data : List.of(Samples.ADDRESS, LIFE, new Incarnation(LIFE, 3), StoreLimits.defaults())) {
            assertEquals(data, JACKSON.readValue(JACKSON.writeValueAsString(data), data.getClass()));
        }
    }

    @Test
    void shouldSayWhatToDoWhenAClassOfTheUsersIsNoRecord() {
        final PlainData data = new PlainData() {};
        final GossipException error = assertThrows(GossipException.class, data::toMap);
        assertTrue(error.getMessage().endsWith("override toMap()"), error.getMessage());
    }
}
