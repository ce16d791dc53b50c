package io.gossip.core.shell.events;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.spi.NioBuffer;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Test;

class SubscriptionTrieTest {
    private final SubscriptionTrie<Name> trie = new SubscriptionTrie<>();
    private int bytesRead;

    private record Name(int id, String text, boolean isPrefix) {
        boolean matches(final String key) {
            return isPrefix ? key.startsWith(text) : key.equals(text);
        }
    }

    private static byte[] utf8(final String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static String draw(final Random random) {
        return random.ints(random.nextInt(6), 0, 3)
                .mapToObj(letter -> "aäö".substring(letter, letter + 1))
                .collect(Collectors.joining());
    }

    @Test
    void shouldMatchLikeAListWhileNamesComeAndGo() {
        final Random random = new Random(1);
        final List<Name> names = new ArrayList<>();
        final NioBuffer buffer = NioBuffer.allocate(32);
        for (int step = 0; step < 10_000; step++) {
            if (names.size() <= random.nextInt(30)) {
                final Name added = new Name(step, draw(random), random.nextInt(4) == 0);
                names.add(added);
                trie.add(utf8(added.text()), added.isPrefix(), added);
            } else {
                final Name removed = names.remove(random.nextInt(names.size()));
                trie.remove(utf8(removed.text()), removed.isPrefix(), removed);
                trie.remove(utf8(removed.text()), removed.isPrefix(), removed);
            }
            final String key = draw(random);
            buffer.putBytes(3, utf8(key));
            final List<Name> found = new ArrayList<>();
            trie.forEachMatch(buffer, 3, utf8(key).length, found::add);
            final Set<Name> expected =
                    names.stream().filter(name -> name.matches(key)).collect(Collectors.toSet());
            assertEquals(expected, new HashSet<>(found));
            assertEquals(expected.size(), found.size());
            assertEquals(!expected.isEmpty(), trie.matches(buffer, 3, utf8(key).length));
        }
        final Set<Name> all = new HashSet<>();
        trie.forEach(all::add);
        assertEquals(new HashSet<>(names), all);
        names.forEach(name -> trie.remove(utf8(name.text()), name.isPrefix(), name));
        assertTrue(trie.isEmpty());
    }

    @Test
    void shouldReadEachByteOfAKeyAtMostOnceAmongTenThousandPrefixes() {
        for (int i = 0; i < 10_000; i++) {
            final Name name = new Name(i, "instrument/" + i + "/", true);
            trie.add(utf8(name.text()), true, name);
        }
        final byte[] key = utf8("instrument/4711/bid");
        final DirectBuffer counting = (DirectBuffer) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {DirectBuffer.class}, (proxy, method, arguments) -> {
                    bytesRead++;
                    return key[(Integer) arguments[0]];
                });
        final List<Integer> found = new ArrayList<>();
        trie.forEachMatch(counting, 0, key.length, name -> found.add(name.id()));
        assertEquals(List.of(4_711), found);
        assertTrue(bytesRead <= key.length, bytesRead + " bytes");
    }
}
