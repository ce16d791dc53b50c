package io.gossip.memberlist.swim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

class BroadcastQueueTest {
    private final BroadcastQueue queue = new BroadcastQueue();

    private List<Integer> take(final int room, final int sendLimit) {
        return queue.take(room, 255, sendLimit).stream()
                .map(message -> (int) message[0])
                .toList();
    }

    @Test
    void shouldSendWhatWasSentLeastFirst() {
        queue.add("a", new byte[] {1});
        assertEquals(List.of(1), take(3, 3));
        queue.add("b", new byte[] {2});
        assertEquals(List.of(2), take(3, 3));
        assertEquals(List.of(2, 1), take(6, 3));
        assertEquals(List.of(2, 1), take(6, 3));
        assertTrue(queue.isEmpty());
    }

    @Test
    void shouldSendTheNewerOnlyWhenBothAreAboutTheSame() {
        queue.add("a", new byte[] {1});
        queue.add("", new byte[] {2});
        queue.add("", new byte[] {3});
        queue.add("a", new byte[] {4});
        assertEquals(List.of(4, 3, 2), take(100, 1));
    }

    @Test
    void shouldPassOverWhatDoesNotFit() {
        queue.add("", new byte[] {1});
        queue.add("", new byte[] {2, 0, 0});
        assertEquals(List.of(1), take(4, 1));
        assertEquals(List.of(2), take(5, 1));
    }

    @Test
    void shouldStayWithinItsSizeWhateverComes() {
        for (int i = 0; i < 10_000; i++) {
            queue.add("topic" + i, new byte[] {1});
        }
        assertEquals(4_096, queue.take(Integer.MAX_VALUE, Integer.MAX_VALUE, 1).size());
    }
}
