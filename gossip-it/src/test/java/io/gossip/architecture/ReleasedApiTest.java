package io.gossip.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.cli.command.RootCommand;
import io.gossip.spi.annotation.Internal;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What was written against the last release goes on working, unchanged and without being compiled anew: {@code released-api.txt} lists all
 * public classes with their members, and the commands with their options. Tools that compare jars would need the released ones,
 * which no registry has.
 */
class ReleasedApiTest {
    private static final String LIST = "released-api.txt";
    private static final String ADDITIONS = "api-additions.txt";
    private static final Pattern INTERNAL = Pattern.compile("(?m)^[\\w @]*@Internal\\b");
    private static final Pattern HIDDEN_INTERNAL = Pattern.compile("@hidden\\b[^/]*\\*/[^;/]*?@Internal\\b");
    private static final List<ApiPart> PRESENT = present();

    @Test
    void shouldKeepWhatWasReleased() throws IOException {
        final Path now = Files.createDirectories(Path.of("target")).resolve(LIST);
        Files.write(now, ReleasedApi.linesOf(PRESENT));
        final List<String> faults = released().faults(PRESENT);
        assertEquals(
                0,
                faults.size(),
                () -> "Programs or scripts that use the last release would break:\n\n" + String.join("\n", faults)
                        + "\n\nKeep the old beside the new. (Only a release takes what is public now into its promise: "
                        + now
                        + " becomes the list then.)\n");
    }

    @Test
    void shouldAddOnlyWhatIsListed() throws IOException {
        final List<String> added = released().additions(PRESENT);
        final List<String> listed = read(ADDITIONS).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .toList();
        final String unlisted = difference(added, listed);
        assertTrue(
                unlisted.isEmpty(),
                "The public API has grown. Mark these @Internal, or add the lines to " + ADDITIONS + ":\n" + unlisted);
        final String stale = difference(listed, added);
        assertTrue(stale.isEmpty(), "These are not additions. Remove the lines from " + ADDITIONS + ":\n" + stale);
    }

    private static String difference(final List<String> lines, final List<String> others) {
        return lines.stream().filter(line -> !others.contains(line)).collect(Collectors.joining("\n"));
    }

    @Test
    void shouldHideWhatIsInternalFromTheJavadoc() throws IOException {
        for (final Path file : SourceFiles.in("src/main/java").values()) {
            assertTrue(
                    hidesInternals(Files.readString(file)),
                    "each @Internal needs the Javadoc tag @hidden, file=" + file);
        }
        assertTrue(hidesInternals("/** @hidden */\n@Override\n@Internal\nvoid a() {}"));
        assertFalse(hidesInternals("/** Visible. */\n@Internal\nvoid a() {}"));
        assertFalse(hidesInternals("/** @hidden */\n@Internal\nvoid a() {}\n@Internal\nvoid b() {}"));
    }

    private static boolean hidesInternals(final String source) {
        return INTERNAL.matcher(source).results().count()
                == HIDDEN_INTERNAL.matcher(source).results().count();
    }

    public interface Sample {
        default void open() {}

        @Internal
        default void marked() {}
    }

    @Internal
    public interface Marked {
        interface Nested {}
    }

    @Test
    void shouldPromiseOnlyWhatIsNotInternal() {
        final List<ApiPart> present = List.of(
                new PublicType(Sample.class), new PublicType(Marked.class), new PublicType(Marked.Nested.class));
        final String name = ApiText.of(Sample.class);
        final String head = "interface " + name;
        assertEquals(List.of(head, "  void open()"), ReleasedApi.linesOf(present));
        assertEquals(List.of(head, name + ": void open()"), new ReleasedApi(Stream.of()).additions(present));
        assertEquals(List.of(name + ": void open()"), new ReleasedApi(Stream.of(head)).additions(present));
    }

    @Test
    void shouldRefuseTheMarkWhenATypeOrMemberIsReleased() {
        final List<String> faults = new ReleasedApi(Stream.of(
                        "interface " + ApiText.of(Marked.class),
                        "interface " + ApiText.of(Sample.class),
                        "  void marked()"))
                .faults(List.of(new PublicType(Sample.class), new PublicType(Marked.class)));
        assertEquals(2, faults.size(), faults::toString);
        assertTrue(faults.stream().allMatch(fault -> fault.endsWith("@Internal")), faults::toString);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "final class NodeId; static NodeId of(String)",
                "final class NodeId; final static int MAX_LENGTH = 255",
                "enum NodeCounter; final static NodeCounter PROBES = \"probes\"",
                "enum core.finding.FindingCode; final static core.finding.FindingCode HIDDEN = \"hidden\"",
                "class CodecException; protected new(String)",
                "abstract final class GossipException",
                "interface QuorumProvider; abstract QuorumStatus evaluate(QuorumMembership); abstract boolean goesByDomains()",
                "command gossip stat; required --agent values=1",
                "command gossip get; required parameter 0 values=1",
            })
    void shouldTakeMoreThanWasReleased(final String promise) {
        assertEquals(List.of(), faultsOf(promise));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
                    interface Nowhere                                           | is gone
                    interface NodeId                                            | is now: final class NodeId
                    class NodeId                                                | programs that create or extend it fail
                    final class NodeId; static NodeId of(int)                   | is gone
                    final class NodeId; final static int MAX_LENGTH = 254       | is gone
                    final class NodeId; static int MAX_LENGTH = 255             | is gone
                    final class NodeId; is a Runnable                           | is gone
                    enum NodeCounter; final static NodeCounter PROBES = "pings" | is gone
                    enum AgentMode: OWN_THREAD                                  | a switch
                    sealed GossipEvent: GossipEvent.Snapshot                    | a switch
                    record NodeAddress(String host)                             | patterns
                    interface GossipListener; void onEvent(GossipEvent)         | is gone
                    interface GossipListener                                    | is new
                    command gossip set                                          | is new
                    command gossip stat; --nobody                               | is gone
                    """)
    void shouldSayWhatBreaks(final String promise, final String said) {
        final List<String> faults = faultsOf(promise);
        assertEquals(1, faults.size(), faults::toString);
        assertTrue(faults.get(0).contains(said), faults::toString);
    }

    private static List<String> faultsOf(final String promise) {
        return new ReleasedApi(Stream.of(promise.replace("; ", "\n  ").split("\n"))).faults(PRESENT);
    }

    private static ReleasedApi released() throws IOException {
        return new ReleasedApi(read(LIST).stream());
    }

    private static List<String> read(final String resource) throws IOException {
        try (BufferedReader lines = new BufferedReader(
                new InputStreamReader(ReleasedApiTest.class.getResourceAsStream(resource), StandardCharsets.UTF_8))) {
            return lines.lines().toList();
        }
    }

    private static List<ApiPart> present() {
        final List<ApiPart> present = new ArrayList<>();
        ClassPath.publicTypes().stream().map(PublicType::new).forEach(present::add);
        PublicCommand.of(RootCommand.commandLine(Map.of())).forEach(present::add);
        return present;
    }
}
