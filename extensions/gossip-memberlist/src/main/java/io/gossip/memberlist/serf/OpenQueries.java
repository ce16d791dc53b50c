package io.gossip.memberlist.serf;

import io.gossip.memberlist.serf.SerfMessage.Response;
import io.gossip.memberlist.wire.Bytes;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;

/** Collects the responses to this member's queries until they time out. */
final class OpenQueries {
    /** Maximum number of responses to one query. */
    private static final int MAX_ANSWERS = 1 << 16;

    private record Open(long time, long deadlineNs, Map<String, Bytes> answers, Consumer<Map<String, Bytes>> onEnd) {}

    private final Map<Long, Open> byId = new LinkedHashMap<>();

    void add(final long id, final long time, final long deadlineNs, final Consumer<Map<String, Bytes>> onEnd) {
        byId.put(id, new Open(time, deadlineNs, new LinkedHashMap<>(), onEnd));
    }

    boolean isOpen(final long id) {
        return byId.containsKey(id);
    }

    void onResponse(final Response response) {
        final Open open = byId.get(response.id());
        if (open != null && open.time == response.time() && !response.ack() && open.answers.size() < MAX_ANSWERS) {
            open.answers.putIfAbsent(response.from(), response.payload());
        }
    }

    long deadlineNs() {
        return byId.values().stream().mapToLong(Open::deadlineNs).min().orElse(Long.MAX_VALUE);
    }

    void run(final long nowNs) {
        for (final Iterator<Open> all = byId.values().iterator(); all.hasNext(); ) {
            final Open open = all.next();
            if (open.deadlineNs <= nowNs) {
                all.remove();
                open.onEnd.accept(open.answers);
            }
        }
    }
}
