package io.gossip.cli.query;

import io.gossip.QuorumStatus;
import io.gossip.cli.control.FieldReader;
import io.gossip.cli.control.FieldWriter;
import io.gossip.core.monitoring.export.Json;

/**
 * The result of forgetting a node, with the quorum afterwards.
 *
 * @param wasKnown whether the node was known; if not, nothing has changed
 * @param inQuorum whether the quorum holds
 * @param members the number of members that count for the quorum
 * @param needed the number that must be up
 * @param up the number that are up
 */
public record ForgetRow(boolean wasKnown, boolean inQuorum, int members, int needed, int up) {
    /** Creates the row from the current quorum status. */
    public static ForgetRow of(final boolean wasKnown, final QuorumStatus quorum) {
        return new ForgetRow(wasKnown, quorum.inQuorum(), quorum.members(), quorum.needed(), quorum.up());
    }

    /** Encodes the row. */
    public FieldWriter toFields() {
        return new FieldWriter()
                .flag(wasKnown)
                .flag(inQuorum)
                .int64(members)
                .int64(needed)
                .int64(up);
    }

    /** Decodes the result of {@link #toFields}. */
    public static ForgetRow fromFields(final FieldReader fields) {
        return new ForgetRow(fields.flag(), fields.flag(), fields.count(), fields.count(), fields.count());
    }

    /** Returns the quorum in the JSON form that all commands use. */
    public Json quorum() {
        return Json.object()
                .put("inQuorum", inQuorum)
                .put("members", members)
                .put("needed", needed)
                .put("up", up);
    }
}
