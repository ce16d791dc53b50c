package io.gossip.core.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.NodeStatus;
import io.gossip.core.wire.sbe.MessageHeaderDecoder;
import io.gossip.store.ChunkFlags;
import io.gossip.store.EntryKind;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToIntFunction;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Every number on the wire is entered in docs/wire.md: nobody may take one that means something else to other nodes. */
class NumberRegisterTest {
    private final String doc = WireDocTest.read();

    @Test
    void shouldHaveEveryNumberThatIsInUse() throws IllegalAccessException {
        final Map<String, String> expected = new TreeMap<>();
        expected.put("packet version", "" + PacketDescriptor.WIRE_VERSION);
        expected.put("header flag, bit", "0 sealed, 1 reliable lane");
        expected.put("envelope flag, bit", "0 challenge, 1 response, 2 keys, 3 address");
        expected.put(
                "schema version",
                IntStream.rangeClosed(0, MessageHeaderDecoder.SCHEMA_VERSION)
                        .mapToObj(Integer::toString)
                        .collect(Collectors.joining(", ")));
        expected.put("template", "the [messages](#messages)");
        expected.put(
                "status in a ping or ack",
                codes(NodeStatus.values(), NodeStatus::code) + ", " + ReportedStatus.ONLOOKER + " onlooker");
        expected.put("member state", codes(MemberState.values(), MemberState::code));
        expected.put("member flag, bit", bits(MessageFlags.class, "MEMBER_"));
        expected.put("join verdict", codes(JoinVerdict.values(), JoinVerdict::code));
        expected.put("sync flag, bit", bits(MessageFlags.class, "SYNC_"));
        expected.put("declaration flag, bit", bits(MessageFlags.class, "DECLARATION_"));
        expected.put("digest kind", codes(DigestKind.values(), DigestKind::code));
        expected.put("digest entry flag, bit", bits(MessageFlags.class, "DIGEST_"));
        expected.put("chunk flag, bit", bits(ChunkFlags.class, ""));
        expected.put("letter kind", codes(LetterKind.values(), kind -> kind.code));
        expected.put("letter reason", codes(Refusal.values(), Refusal::code));
        expected.put("entry kind", constants(EntryKind.class, "", value -> value));

        final Map<String, String> told = new TreeMap<>();
        rows().forEach(row -> told.put(row.group(1), row.group(2)));

        assertEquals(expected, told);
    }

    @Test
    void shouldReserveOnlyWhatIsNotInUse() {
        final List<String> reserving = new ArrayList<>();
        for (final MatchResult row : rows()) {
            final Set<String> numbers = new HashSet<>();
            Pattern.compile("(?:^|, )(\\d+)")
                    .matcher(row.group(2) + ", " + row.group(3))
                    .results()
                    .forEach(number -> assertTrue(numbers.add(number.group(1)), row.group()));
            if (!row.group(3).isEmpty()) {
                reserving.add(row.group(1));
            }
        }
        assertEquals(List.of("entry kind"), reserving);
    }

    /** @return what is numbered, the numbers in use, and those reserved */
    private List<MatchResult> rows() {
        final int begin = doc.indexOf("\n## Assigned numbers\n");
        return Pattern.compile("^\\| ([a-z, ]+) \\| ?([^|]*?) ?\\| ?([^|]*?) ?\\| [^|]+ \\|$", Pattern.MULTILINE)
                .matcher(doc.substring(begin, doc.indexOf("\n##", begin + 1)))
                .results()
                .toList();
    }

    private static <E extends Enum<E>> String codes(final E[] values, final ToIntFunction<E> code) {
        return Stream.of(values)
                .map(value -> code.applyAsInt(value) + " " + words(value.name()))
                .collect(Collectors.joining(", "));
    }

    private static String bits(final Class<?> flags, final String prefix) throws IllegalAccessException {
        return constants(flags, prefix, Integer::numberOfTrailingZeros);
    }

    private static String constants(final Class<?> holder, final String prefix, final ToIntFunction<Integer> number)
            throws IllegalAccessException {
        final Map<Integer, String> names = new TreeMap<>();
        for (final Field field : holder.getFields()) {
            if (field.getName().startsWith(prefix)) {
                names.put(
                        number.applyAsInt(field.getInt(null)),
                        words(field.getName().substring(prefix.length())));
            }
        }
        return names.entrySet().stream()
                .map(name -> name.getKey() + " " + name.getValue())
                .collect(Collectors.joining(", "));
    }

    private static String words(final String constant) {
        return constant.toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
