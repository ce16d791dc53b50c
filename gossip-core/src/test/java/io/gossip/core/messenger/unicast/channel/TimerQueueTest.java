package io.gossip.core.messenger.unicast.channel;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.management.ThreadMXBean;
import io.gossip.core.task.TimedTask;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TimerQueueTest {
    private final TimerQueue timers = new TimerQueue();

    private final class Alarm extends TimerQueue.Entry {
        long dueNs = TimedTask.NEVER;

        @Override
        protected void onTimer(final long nowNs) {
            assertEquals(dueNs, nowNs);
            dueNs = TimedTask.NEVER;
            timers.cancel(this);
        }
    }

    @Test
    void shouldAllocateNothingWhenATimerIsMoved() {
        final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        final Alarm alarm = new Alarm();
        // The first round adds the timer, and the compiler may allocate in any round.
        long least = Long.MAX_VALUE;
        for (int round = 0; round < 10; round++) {
            final long before = threads.getCurrentThreadAllocatedBytes();
            timers.schedule(alarm, round);
            least = Math.min(least, threads.getCurrentThreadAllocatedBytes() - before);
        }
        assertEquals(0, least);
    }

    @Test
    void shouldRunEachTimerAtItsLatestDeadline() {
        final SplittableRandom random = new SplittableRandom(1);
        final List<Alarm> alarms = Stream.generate(Alarm::new).limit(50).toList();
        for (long nowNs = -5_000; nowNs < 5_000; nowNs++) {
            final Alarm alarm = alarms.get(random.nextInt(alarms.size()));
            if (random.nextInt(4) == 0) {
                alarm.dueNs = TimedTask.NEVER;
                timers.cancel(alarm);
            } else {
                alarm.dueNs = nowNs + random.nextInt(100);
                timers.schedule(alarm, alarm.dueNs);
            }
            timers.run(nowNs);
            assertEquals(alarms.stream().mapToLong(each -> each.dueNs).min().orElseThrow(), timers.deadlineNs());
        }
    }
}
