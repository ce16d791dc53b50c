package io.gossip.core.seal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.gossip.InvalidValueException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Key files as editors, shells and people leave them. */
class KeyFileTest {
    private static final String MARK = "\uFEFF";
    private static final String NEW = KeyListTest.key(1).text();
    private static final String OLD = KeyListTest.key(2).text();

    @TempDir
    private Path directory;

    private KeyFile file(final byte[]... parts) throws IOException {
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        for (final byte[] part : parts) {
            bytes.write(part);
        }
        return new KeyFile(Files.write(directory.resolve("keys"), bytes.toByteArray()));
    }

    private static byte[] utf8(final String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    @ParameterizedTest
    @CsvSource({
        "UTF-8, false",
        "UTF-8, true",
        "UTF-16LE, false",
        "UTF-16LE, true",
        "UTF-16BE, false",
        "UTF-16BE, true",
    })
    void shouldReadTheSameKeysHoweverTheFileWasSaved(final Charset charset, final boolean hasMark) throws IOException {
        final KeyList plain = file(utf8(NEW + "\n" + OLD + "\nplain\n")).read();
        for (final String end : new String[] {"\n", "\r\n"}) {
            final String text =
                    String.join(end, "", "  " + NEW + " ", " \t", "", "\t" + OLD + "  # März", "plain ", "", " ");
            assertEquals(
                    plain,
                    file(((hasMark ? MARK : "") + text).getBytes(charset)).read());
        }
    }

    /** As {@code copy new+old keys} does on Windows. */
    @Test
    void shouldReadFilesWithMarksThatWereJoined() throws IOException {
        final KeyList plain = file(utf8(NEW + "\n" + OLD)).read();
        assertEquals(
                plain,
                file(utf8(MARK + NEW + "\r\n"), utf8(MARK + OLD + "\r\n")).read());
    }

    /** As {@code >>} of an older PowerShell does. */
    @Test
    void shouldNameTheCauseWhenOnlyAPartIsInUtf8() throws IOException {
        final KeyFile mixed = file(utf8(NEW + "\r\n"), (OLD + "\r\n").getBytes(StandardCharsets.UTF_16LE));
        final String message =
                assertThrows(InvalidValueException.class, mixed::read).getMessage();
        assertEquals("not in UTF-8: save the file as UTF-8, line=2, keyFile=" + mixed, message);
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void shouldSayHowItCanBeReadWhenThisProcessMayNot() throws IOException {
        final KeyFile closed = file(utf8(NEW));
        Files.setPosixFilePermissions(closed.path(), Set.of());
        assumeFalse(Files.isReadable(closed.path()), "root reads all files");
        final String message =
                assertThrows(InvalidValueException.class, closed::read).getMessage();
        assertEquals("this process may not read the file: chmod 600 " + closed + ", keyFile=" + closed, message);
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void shouldAdviseChmodForItsOwnFileWhenThereIsNoProcFileSystem() throws IOException {
        assumeFalse(System.getProperty("user.name").equals("?"), "the user has no name");
        final KeyFile own = file(utf8(NEW));
        final String remedy = own.remedy(own.path().resolveSibling("missing"));
        assertTrue(remedy.startsWith("chmod 600 "), remedy);
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "a path cannot contain a line break")
    void shouldStayOnALineAndOneWordInCommandsWhateverItsPath() throws IOException {
        final KeyFile missing = new KeyFile(Path.of("gossip\new keys"));
        final String message =
                assertThrows(InvalidValueException.class, missing::read).getMessage();
        assertEquals(1, message.lines().count(), message);
        final KeyFile own = file(utf8(NEW));
        final Path spaced = Files.move(own.path(), own.path().resolveSibling("it's mine"));
        assertTrue(new KeyFile(spaced).remedy().endsWith("it'\\''s mine'"), new KeyFile(spaced)::remedy);
    }
}
