package io.gossip.core.shell.events;

import io.gossip.core.callback.DeliveryDelay;
import io.gossip.core.callback.ListenerScheduler;
import io.gossip.core.finding.Finding;
import io.gossip.core.finding.FindingCode;
import java.util.function.Supplier;

/**
 * Supplies a finding while listeners are delayed, and null otherwise. The protocol thread polls it twice a second.
 *
 * @param scheduler runs the node's listeners
 */
public record ListenerCheck(ListenerScheduler scheduler) implements Supplier<Finding> {
    @Override
    public Finding get() {
        final DeliveryDelay delay = scheduler.check();
        return delay == null ? null : new Finding(FindingCode.LISTENERS_DELAYED, "", delay.fact(), delay.remedy());
    }
}
