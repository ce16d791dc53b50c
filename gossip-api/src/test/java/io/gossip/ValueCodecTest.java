package io.gossip;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.gossip.spi.NioBuffer;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ValueCodecTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    /** As a user has them. */
    record Job(String name, int priority, List<String> steps) {}

    private static <T> byte[] encoded(final ValueCodec<T> codec, final T value) {
        final NioBuffer buffer = NioBuffer.allocate(codec.encodedLength(value));
        codec.encode(value, buffer, 0);
        return buffer.byteArray();
    }

    private static <T> T decoded(final ValueCodec<T> codec, final byte... bytes) {
        return codec.decode(NioBuffer.wrapping(bytes), 0, bytes.length);
    }

    private static <T> T thereAndBack(final ValueCodec<T> codec, final T value) {
        return decoded(codec, encoded(codec, value));
    }

    private static byte[] utf8(final String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    @ParameterizedTest
    @ValueSource(doubles = {0.75, -0.0, Double.MIN_VALUE, Double.NEGATIVE_INFINITY, Double.NaN})
    void shouldGiveEachNumberBackAsItWas(final double value) {
        assertEquals(
                Double.doubleToRawLongBits(value),
                Double.doubleToRawLongBits(thereAndBack(ValueCodec.float64(), value)));
    }

    @Test
    void shouldReadBooleansFromOneByteThatIsZeroOrOne() {
        assertEquals(true, thereAndBack(ValueCodec.bool(), true));
        assertEquals(false, thereAndBack(ValueCodec.bool(), false));
        assertThrows(CodecException.class, () -> decoded(ValueCodec.bool(), (byte) 2));
        assertThrows(CodecException.class, () -> decoded(ValueCodec.bool()));
        assertThrows(CodecException.class, () -> decoded(ValueCodec.bool(), (byte) 1, (byte) 1));
    }

    @Test
    void shouldWriteTimesAsTextThatOthersRead() {
        final Instant time = Instant.parse("2030-01-31T12:00:00.000000001Z");
        assertEquals(time, thereAndBack(ValueCodec.instant(), time));
        assertEquals("2030-01-31T12:00:00.000000001Z", decoded(ValueCodec.utf8(), encoded(ValueCodec.instant(), time)));
        assertEquals(Instant.MIN, thereAndBack(ValueCodec.instant(), Instant.MIN));
        assertThrows(CodecException.class, () -> decoded(ValueCodec.instant(), utf8("noon")));
    }

    @Test
    void shouldNameTheConstantThatThisNodeDoesNotHave() {
        final ValueCodec<AgentMode> codec = ValueCodec.ofEnum(AgentMode.class);
        assertEquals(AgentMode.INVOKER, thereAndBack(codec, AgentMode.INVOKER));
        final CodecException error = assertThrows(CodecException.class, () -> decoded(codec, utf8("SHARED")));
        assertTrue(error.getMessage().contains("'SHARED'"), error.getMessage());
    }

    @Test
    void shouldWriteObjectsAsJsonByTheUsersLibrary() {
        final StoreKey<Job> key =
                StoreKey.of("job", ValueCodec.text(JSON::writeValueAsString, json -> JSON.readValue(json, Job.class)));
        final Job job = new Job("report", 3, List.of("load", "print"));
        assertEquals(job, thereAndBack(key.codec(), job));
        assertEquals(
                "{\"name\":\"report\",\"priority\":3,\"steps\":[\"load\",\"print\"]}",
                decoded(ValueCodec.utf8(), encoded(key.codec(), job)));
        assertThrows(CodecException.class, () -> decoded(key.codec(), utf8("{\"name\":")));
        assertThrows(CodecException.class, () -> decoded(key.codec(), utf8("null")), "JSON, and no job");
    }

    @Test
    void shouldServeTopicsAsWellAsKeys() {
        final ValueCodec<UUID> codec = ValueCodec.text(UUID::toString, UUID::fromString);
        final UUID id = new UUID(1, 2);
        assertEquals(id, thereAndBack(Topic.of("done", codec).codec(), id));
        assertEquals(id, thereAndBack(StoreKey.of("done", codec).codec(), id));
    }

    @Test
    void shouldReportAFailedBinaryConversionAsAnErrorOfTheValue() {
        final ValueCodec<Integer> failing = ValueCodec.binary(length -> new byte[length], bytes -> (int) bytes[0]);
        final ValueCodec<Integer> silent = ValueCodec.binary(value -> null, bytes -> null);
        for (final ValueCodec<Integer> codec : List.of(failing, silent)) {
            final String message = assertThrows(InvalidValueException.class, () -> codec.encodedLength(-1))
                    .getMessage();
            assertTrue(message.contains("type=java.lang.Integer"), message);
            assertThrows(CodecException.class, () -> decoded(codec, utf8("")));
        }
    }

    @Test
    void shouldSayWhichTypeHasNoTextWhenWriting() {
        final ValueCodec<BigDecimal> broken = ValueCodec.text(
                value -> {
                    throw new IllegalStateException("no text");
                },
                BigDecimal::new);
        final ValueCodec<BigDecimal> silent = ValueCodec.text(value -> null, BigDecimal::new);
        for (final ValueCodec<BigDecimal> codec : List.of(broken, silent)) {
            final InvalidValueException error =
                    assertThrows(InvalidValueException.class, () -> codec.encodedLength(BigDecimal.ONE));
            assertTrue(error.getMessage().contains("type=java.math.BigDecimal"), error.getMessage());
        }
    }

    /** Text of a peer that is nested deeper than any stack. */
    @Test
    void shouldOutliveAReaderThatRunsOutOfStack() {
        final ValueCodec<Integer> codec = ValueCodec.text(Object::toString, text -> depth(text, 0));
        assertEquals(2, decoded(codec, utf8("[[")));
        assertThrows(CodecException.class, () -> decoded(codec, utf8("[".repeat(10_000_000))));
    }

    private static int depth(final String text, final int from) {
        return from < text.length() && text.charAt(from) == '[' ? 1 + depth(text, from + 1) : 0;
    }
}
