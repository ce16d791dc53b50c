package io.gossip.cli.query;

import io.gossip.QuorumStatus;
import io.gossip.cli.control.FieldReader;
import io.gossip.cli.control.FieldWriter;
import io.gossip.core.monitoring.export.Json;

/**
 * What came of forgetting a node: how the quorum stands without it.
 *
 * @param wasKnown whether there was such a node; if not, nothing has happened
 * @param inQuorum whether the quorum holds
 * @param members how many nodes count
 * @param needed how many of them must be up
 * @param up how many are
 */
public record ForgetRow(boolean wasKnown, boolean inQuorum, int members, int needed, int up) {
    /** @return the row as an agent sees it now */
    public static ForgetRow of(final boolean wasKnown, final QuorumStatus quorum) {
        return new ForgetRow(wasKnown, quorum.inQuorum(), quorum.members(), quorum.needed(), quorum.up());
    }

    /** @return the row as fields */
    public FieldWriter toFields() {
        return new FieldWriter()
                .flag(wasKnown)
                .flag(inQuorum)
                .int64(members)
                .int64(needed)
                .int64(up);
    }

    /** @return the inverse of {@link #toFields} */
    public static ForgetRow fromFields(final FieldReader fields) {
        return new ForgetRow(fields.flag(), fields.flag(), fields.count(), fields.count(), fields.count());
    }

    /** @return the quorum, as other commands print it */
    public Json quorum() {
        return Json.object()
                .put("inQuorum", inQuorum)
                .put("members", members)
                .put("needed", needed)
                .put("up", up);
    }
}
