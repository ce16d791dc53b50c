package io.gossip.it;

import java.util.ArrayList;
import java.util.List;

/** One way in which an application ends its node around a JVM shutdown. */
record ShutdownCase(Call call, Caller caller, Leave leave) {
    enum Call {
        CLOSE,
        STOP,
        STOP_WITHOUT_TIMEOUT
    }

    /** The thread and the moment of the call. Except for the first two, the library's hook has begun its leave by then. */
    enum Caller {
        BEFORE_SIGNAL,
        RACING_HOOK,
        LATE_HOOK,
        HOOK_THAT_WRITES_TOO_LATE,
        INTERRUPTED_THREAD,
        INVOKER_BETWEEN_CYCLES,
        LISTENER_EXECUTOR,
        LISTENER,
        PROTOCOL_THREAD,
        INVOKER_IN_CYCLE,
        LEAVE_TASK,
        LEADERSHIP_LISTENER;

        /** Returns whether the leave can depend on this thread, so that its call must not wait. */
        boolean isCallback() {
            return compareTo(LISTENER) >= 0;
        }
    }

    enum Leave {
        AT_SHUTDOWN,
        AT_CLOSE,
        BOTH,
        NEVER
    }

    /** What the node has to give up when it leaves. */
    enum Load {
        NOTHING,
        LOCK,
        SERVICE
    }

    static List<ShutdownCase> all(final Load load) {
        final List<ShutdownCase> all = new ArrayList<>();
        for (final Call call : Call.values()) {
            for (final Caller caller : Caller.values()) {
                for (final Leave leave : Leave.values()) {
                    all.add(new ShutdownCase(call, caller, leave));
                }
            }
        }
        all.removeIf(row -> !row.leavesAtShutdown() && row.caller != Caller.RACING_HOOK);
        all.removeIf(row -> load != Load.LOCK && row.caller == Caller.LEADERSHIP_LISTENER);
        return all;
    }

    static ShutdownCase parse(final String id) {
        final String[] parts = id.split("-", -1);
        return new ShutdownCase(Call.valueOf(parts[0]), Caller.valueOf(parts[1]), Leave.valueOf(parts[2]));
    }

    String id() {
        return call + "-" + caller + "-" + leave;
    }

    boolean leavesAtShutdown() {
        return leave == Leave.AT_SHUTDOWN || leave == Leave.BOTH;
    }

    boolean leavesAtClose() {
        return leave == Leave.AT_CLOSE || leave == Leave.BOTH;
    }

    /** Returns whether the peer must see a leave instead of a failure. */
    boolean isGraceful() {
        return (leavesAtShutdown() && caller != Caller.BEFORE_SIGNAL)
                || call == Call.STOP
                || (call == Call.CLOSE && leavesAtClose());
    }
}
