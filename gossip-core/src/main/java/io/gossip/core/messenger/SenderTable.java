package io.gossip.core.messenger;

import java.util.LinkedHashSet;
import java.util.Set;
import org.agrona.collections.Long2ObjectHashMap;

/** Who has asked this process what, and in which of its lives it may be asked. Outlives runs. Protocol thread only. */
final class SenderTable {
    private static final int MAX_GENERATIONS = 64;

    final Long2ObjectHashMap<Asker> byHash = new Long2ObjectHashMap<>();
    private final Set<Integer> generationTags = new LinkedHashSet<>();

    Asker of(final long hash) {
        return byHash.computeIfAbsent(hash, unknown -> new Asker());
    }

    /** The member is forgotten: it will come back as somebody new, if at all. */
    void forget(final long hash) {
        byHash.remove(hash);
    }

    /** @param generationTag short hash of the present life of this node */
    void onGeneration(final int generationTag) {
        if (generationTags.add(generationTag) && generationTags.size() > MAX_GENERATIONS) {
            generationTags.remove(generationTags.iterator().next());
        }
    }

    /** @return whether it is one of this process */
    boolean isOwnGeneration(final int generationTag) {
        return generationTags.contains(generationTag);
    }
}
