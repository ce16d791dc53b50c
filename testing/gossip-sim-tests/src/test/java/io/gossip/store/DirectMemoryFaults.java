package io.gossip.store;

import io.gossip.core.node.NodeMemory;
import io.gossip.sim.VirtualNode;
import java.lang.reflect.Field;
import java.util.function.BooleanSupplier;

/** Refuses direct memory to the store of a simulated node, as a JVM at its limit does. */
public final class DirectMemoryFaults {
    private DirectMemoryFaults() {}

    /** Makes each allocation for the node's own record, its replicas and its snapshots fail while the condition holds. */
    public static void inject(final VirtualNode node, final BooleanSupplier isShort) {
        final OwnerTable owners = field(field(node, NodeMemory.class).reader(), OwnerTable.class);
        owners.memory().refuseWhile(isShort);
        owners.byId(node.id()).memory().refuseWhile(isShort);
    }

    private static <T> T field(final Object holder, final Class<T> type) {
        for (final Field field : holder.getClass().getDeclaredFields()) {
            if (field.getType() == type) {
                field.setAccessible(true);
                try {
                    return type.cast(field.get(holder));
                } catch (final IllegalAccessException e) {
                    throw new LinkageError(e.getMessage(), e);
                }
            }
        }
        throw new AssertionError(holder.getClass() + " has no field of " + type);
    }
}
