package io.gossip.store;

import io.gossip.Generation;
import io.gossip.NodeId;
import io.gossip.StoreLimits;

/** Opens stores with the usual rules, and counts their edits in place. It is in this package to reach the rules. */
public final class EditCounter {
    private int count;

    public OwnerStore open(
            final NodeId self, final Generation generation, final KeyedHash hash, final StoreLimits limits) {
        final MergeRules counting = new MergeRules() {
            @Override
            void beforeEndOfEdit() {
                count++;
            }
        };
        return OwnRecordStore.open(
                self,
                OwnRecordStore.emptyImage(generation),
                hash,
                limits,
                new OwnRecordStore.Rules(counting, new CutRules(), new SelfRules()));
    }

    public int count() {
        return count;
    }
}
