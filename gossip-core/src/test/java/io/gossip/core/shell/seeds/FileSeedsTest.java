package io.gossip.core.shell.seeds;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.NodeAddress;
import io.gossip.SeedSource;
import io.gossip.spi.file.SettingLog;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FileSeedsTest {
    private static final String TEXT = """
            # Knoten im Süden
            10.0.0.5:7946

            [fd00::1]:7946   # der zweite
            10.0.0.5:7946
            """;
    private static final Set<NodeAddress> SEEDS =
            Set.of(NodeAddress.parse("10.0.0.5:7946"), NodeAddress.parse("[fd00::1]:7946"));

    @TempDir
    private Path directory;

    private Set<NodeAddress> read(final byte[] bytes) throws IOException {
        return source(bytes).seeds();
    }

    private SeedSource source(final byte[] bytes) throws IOException {
        return new FileSeeds()
                .open(Files.write(directory.resolve("seeds"), bytes).toString());
    }

    @ParameterizedTest
    @CsvSource({"UTF-8, ''", "UTF-8, \uFEFF", "UTF-16LE, \uFEFF", "UTF-16BE, \uFEFF", "UTF-16LE, ''"})
    void shouldReadItHoweverItWasSaved(final Charset charset, final String mark) throws IOException {
        for (final String lineEnd : List.of("\n", "\r\n", "\r", " \t\r\n", "\u00A0\n")) {
            assertEquals(SEEDS, read((mark + TEXT.replace("\n", lineEnd)).getBytes(charset)));
        }
    }

    @Test
    void shouldNotCareHowACommentIsSpelled() throws IOException {
        assertEquals(SEEDS, read(TEXT.getBytes(StandardCharsets.ISO_8859_1)));
    }

    @Test
    void shouldReadItAnewEachTime() throws IOException {
        final Path file = directory.resolve("later");
        final SeedSource source = new FileSeeds().open(file.toString());
        assertThrows(IOException.class, source::seeds);
        Files.writeString(file, "");
        assertEquals(Set.of(), source.seeds());
        Files.writeString(file, "10.0.0.5:7946\n[fd00::1]:7946");
        assertEquals(SEEDS, source.seeds());
    }

    @Test
    void shouldAcceptTheFormsOfOtherSeeds() throws IOException {
        assertEquals(SEEDS, read("10.0.0.5\nfd00::1\n[10.0.0.5]:7946\n10.0.0.[5-5]".getBytes(StandardCharsets.UTF_8)));
    }

    @Test
    void shouldWarnOnceWhenALineLooksLikeAnIpv6AddressWithAPort() throws IOException {
        final SeedSource source = source("10.0.0.5\nfd00::1:7946\n".getBytes(StandardCharsets.UTF_8));
        final List<String> warnings = new ArrayList<>();
        for (int read = 0; read < 2; read++) {
            assertEquals(
                    2,
                    SettingLog.redirect(warnings::add, () -> assertDoesNotThrow(source::seeds))
                            .size());
        }
        assertEquals(1, warnings.size(), warnings::toString);
        assertTrue(warnings.get(0).contains("line 2': an IPv6 address without brackets"), warnings::toString);
    }

    @Test
    void shouldRefuseRangesThatExpandBeyondTheSizeOfAFile() {
        final IOException error = assertThrows(
                IOException.class, () -> FileSeeds.parse("h[0-999]:1\n".repeat(300), directory, new ArrayList<>()));
        assertTrue(error.getMessage().startsWith("more than 262144 seeds"), error.getMessage());
    }

    @Test
    void shouldNameTheLineThatIsMalformed() throws IOException {
        final SeedSource source = source("10.0.0.5:7946\n\n10.0.0.6:\n".getBytes(StandardCharsets.UTF_8));
        final IOException error = assertThrows(IOException.class, source::seeds);
        assertTrue(error.getMessage().contains("address='10.0.0.6:'"), error.getMessage());
        assertTrue(error.getMessage().endsWith("line=3"), error.getMessage());
    }
}
