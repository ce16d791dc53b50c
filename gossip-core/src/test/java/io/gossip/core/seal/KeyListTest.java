package io.gossip.core.seal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.InvalidValueException;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KeyListTest {
    private static final SealKey NEW = key(1);
    private static final SealKey OLD = key(2);
    /** Two numbers whose keys have the same id. */
    static final int[] ONE_ID = {57_307, 94_353};

    static SealKey key(final int number) {
        final byte[] secret = new byte[SealKey.SECRET_LENGTH];
        secret[0] = (byte) number;
        secret[1] = (byte) (number >> 8);
        secret[2] = (byte) (number >> 16);
        return new SealKey(secret);
    }

    /** NEW and OLD stand for the keys, ID for the id of the old one, | for the end of a line. */
    private static String text(final String pattern) {
        return pattern.replace("NEW", NEW.text())
                .replace("OLD", OLD.text())
                .replace("ID", OLD.toString())
                .replace('|', '\n');
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "NEW|OLD|plain",
                "NEW\r\nOLD\r\nplain\r\n",
                "NEW\rOLD\rplain",
                "# Newest FIRST|||  NEW  # of DECEMBER|\tOLD|PLAIN|# ä",
                "\u00a0NEW\u00a0|OLD|Plain # until all have it|",
                "revoked 12345678|NEW|OLD|plain"
            })
    void shouldReadAListHoweverItWasSaved(final String pattern) {
        final KeyList list = KeyList.parse(text(pattern));
        assertEquals(List.of(NEW, OLD), list.keys());
        assertTrue(list.isPlain());
    }

    @Test
    void shouldReadWhichKeysAreRevoked() {
        final KeyList list = KeyList.parse(text("NEW|revoked ID"));
        assertEquals(Set.of(OLD.id()), list.revoked());
        assertFalse(list.isPlain());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "=no key is listed: generate one",
                "# NEW=no key is listed: generate one",
                "revoked ID=no key is listed: generate one",
                "NEW|plain|OLD=plain must follow all keys: move plain to the end, line=3",
                "NEW|OLD|NEW=the key is listed twice: remove one of the lines, line=3",
                "NEW|plain|plain=the key is listed twice: remove one of the lines, line=3",
                "NEW|OLD|revoked ID=the key is both listed and revoked: remove one of the lines, key=ID, line=3",
                "NEW|plain|revoked plain=the key is both listed and revoked: remove one of the lines, key=plain, line=3",
                "revoked plain|NEW|plain=the key is both listed and revoked: remove one of the lines, key=plain, line=3",
                "revoked ID|NEW|OLD=the key is both listed and revoked: remove one of the lines, key=ID, line=3",
                "NEW OLD=unexpected text: write one key per line, and start comments with #, line=1",
                "NEW, OLD=unexpected text: write one key per line, and start comments with #, line=1",
                "revoked OLD=invalid key id: expected 8 hexadecimal digits, line=1",
                "|NEW\uFFFD=not in UTF-8: save the file as UTF-8, line=2",
                "\"NEW\"=not a gossip key, it does not begin with gossip1:, line=1"
            })
    void shouldSayWhatIsWrongAndShowNothingOfItS11(final String pattern) {
        final String[] parts = pattern.split("=", 2);
        final String message = assertThrows(InvalidValueException.class, () -> KeyList.parse(text(parts[0])))
                .getMessage();
        assertTrue(message.startsWith(text(parts[1])), message);
        SealKeyTest.assertShowsNothing(message, NEW.text());
        SealKeyTest.assertShowsNothing(message, OLD.text());
    }

    @Test
    void shouldRefuseTwoKeysOfOneId() {
        final String keys = key(ONE_ID[0]).text() + '\n' + key(ONE_ID[1]).text();
        final String message = assertThrows(InvalidValueException.class, () -> KeyList.parse(keys))
                .getMessage();
        assertEquals("another key has the same id: generate a new key, key=861aa27b, line=2", message);
    }

    @Test
    void shouldRefuseMoreKeysThanOthersCanBeToldOf() {
        final StringBuilder four = new StringBuilder();
        for (int i = 1; i <= KeyList.MAX_KEYS; i++) {
            four.append(key(i).text()).append('\n');
        }
        assertEquals(KeyList.MAX_KEYS, KeyList.parse(four.toString()).keys().size());
        for (final String fifth : List.of(key(9).text(), "plain")) {
            final String message = assertThrows(InvalidValueException.class, () -> KeyList.parse(four + fifth))
                    .getMessage();
            assertEquals("more than 4 keys: remove the oldest, line=5", message);
        }
    }

    @Test
    void shouldShowNoKeyWhenPrintedS11() {
        final String printed = KeyList.parse(text("NEW|OLD|plain")).toString();
        assertTrue(printed.contains(NEW.toString()), printed);
        SealKeyTest.assertShowsNothing(printed, NEW.text());
    }
}
