package io.gossip.cli.hook;

import io.gossip.NodeId;
import java.util.Map;

/**
 * The event, gap or query for which a hook command runs.
 *
 * @param from the sender
 * @param topic the topic, or empty for a gap
 * @param number the event's sequence number, or empty for a query or a gap
 * @param missed for a gap, the maximum number of missed events, or 0 if that is unknown; otherwise empty
 */
public record HookTrigger(NodeId from, String topic, String number, String missed) {
    /** Returns all environment variables, including empty ones, so that none is inherited. Their prefix differs from that of settings. */
    Map<String, String> variables() {
        return Map.of(
                "MESSAGE_FROM",
                from.value(),
                "MESSAGE_TOPIC",
                topic,
                "MESSAGE_NUMBER",
                number,
                "MESSAGE_MISSED",
                missed);
    }
}
