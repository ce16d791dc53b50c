package io.gossip.transport.aeron.driver;

import io.aeron.driver.MediaDriver;
import java.lang.reflect.Method;
import java.util.List;
import org.agrona.concurrent.OneToOneConcurrentArrayQueue;

/**
 * Enlarges the queues from a driver's conductor to its other agents. Aeron 1.54 uses them even if all agents share a thread, which spins
 * forever on a full one. One run of the timer can add a command for every image and publication, and the default is 1,024.
 */
public final class CommandQueues {
    /** The values of a driver's counters take this many bytes each. Every image and publication has several counters. */
    private static final int COUNTER_LENGTH = 128;

    private CommandQueues() {}

    /**
     * Gives each queue one slot per counter.
     *
     * @param context the configuration of a driver, with its final length of the buffer for counters
     */
    public static void enlarge(final MediaDriver.Context context) {
        final int capacity = context.counterValuesBufferLength() / COUNTER_LENGTH;
        try {
            for (final String name :
                    List.of("nativeResourceAgentCommandQueue", "receiverCommandQueue", "senderCommandQueue")) {
                // The setters are not public. Aeron's jars are automatic modules, which are open.
                final Method setter =
                        MediaDriver.Context.class.getDeclaredMethod(name, OneToOneConcurrentArrayQueue.class);
                setter.setAccessible(true);
                setter.invoke(context, new OneToOneConcurrentArrayQueue<Runnable>(capacity));
            }
        } catch (final NoSuchMethodException e) {
            // Versions without the first queue call the agents of a shared thread directly.
        } catch (final ReflectiveOperationException e) {
            throw new IllegalStateException("Aeron rejected a command queue, capacity=" + capacity, e);
        }
    }
}
