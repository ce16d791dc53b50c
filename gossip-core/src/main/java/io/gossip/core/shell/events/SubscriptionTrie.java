package io.gossip.core.shell.events;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;

/**
 * A radix trie that finds the subscriptions of a key in time proportional to the key's length and their number. Lookups allocate
 * nothing, and a change that fails for lack of memory leaves the trie usable. Not thread-safe.
 *
 * @param <S> the type of the subscriptions
 */
final class SubscriptionTrie<S> {
    private final Node<S> root = new Node<>(new byte[0]);

    private static final class Node<S> {
        /** The whole name up to this node, so that inserting or removing a node above it does not change it. */
        final byte[] name;

        final List<Node<S>> children = new ArrayList<>(0);
        final List<S> ofPrefix = new ArrayList<>(0);
        final List<S> ofKey = new ArrayList<>(0);

        /** The byte that follows this node's name in the name of each child. Unused slots may follow. */
        byte[] branches = {};

        Node(final byte[] name) {
            this.name = name;
        }

        int indexOf(final byte branch) {
            for (int i = 0; i < children.size(); i++) {
                if (branches[i] == branch) {
                    return i;
                }
            }
            return -1;
        }

        void addChild(final Node<S> child) {
            branches = Arrays.copyOf(branches, children.size() + 1);
            branches[children.size()] = child.name[name.length];
            children.add(child);
        }

        void removeChild(final int index) {
            children.remove(index);
            System.arraycopy(branches, index + 1, branches, index, children.size() - index);
        }

        List<S> subscriptions(final boolean isPrefix) {
            return isPrefix ? ofPrefix : ofKey;
        }

        boolean hasSubscriptions() {
            return !ofPrefix.isEmpty() || !ofKey.isEmpty();
        }
    }

    /** Adds a subscription of one name in UTF-8, or of all names that start with it. The trie keeps the array. */
    void add(final byte[] name, final boolean isPrefix, final S subscription) {
        Node<S> node = root;
        while (node.name.length < name.length) {
            node = descendOrInsert(node, name);
        }
        node.subscriptions(isPrefix).add(subscription);
    }

    private Node<S> descendOrInsert(final Node<S> parent, final byte[] name) {
        final int index = parent.indexOf(name[parent.name.length]);
        if (index < 0) {
            final Node<S> leaf = new Node<>(name);
            parent.addChild(leaf);
            return leaf;
        }
        final Node<S> child = parent.children.get(index);
        final int common = Arrays.mismatch(child.name, name);
        if (common < 0 || common == child.name.length) {
            return child;
        }
        final Node<S> fork = new Node<>(Arrays.copyOf(name, common));
        fork.addChild(child);
        parent.children.set(index, fork);
        return fork;
    }

    /** Removes a subscription if it is present, and the nodes that only it needed. */
    void remove(final byte[] name, final boolean isPrefix, final S subscription) {
        remove(root, name, isPrefix, subscription);
    }

    private void remove(final Node<S> node, final byte[] name, final boolean isPrefix, final S subscription) {
        if (node.name.length >= name.length) {
            node.subscriptions(isPrefix).remove(subscription);
            return;
        }
        final int index = node.indexOf(name[node.name.length]);
        if (index < 0) {
            return;
        }
        final Node<S> child = node.children.get(index);
        remove(child, name, isPrefix, subscription);
        if (!child.hasSubscriptions() && child.children.isEmpty()) {
            node.removeChild(index);
        } else if (!child.hasSubscriptions() && child.children.size() == 1) {
            node.children.set(index, child.children.get(0));
        }
    }

    boolean isEmpty() {
        return root.children.isEmpty() && !root.hasSubscriptions();
    }

    /** Returns whether a key has a subscription. */
    boolean matches(final DirectBuffer key, final int offset, final int length) {
        for (Node<S> node = root; node != null; node = childOrNull(node, key, offset, length)) {
            if (!node.ofPrefix.isEmpty() || (node.name.length == length && !node.ofKey.isEmpty())) {
                return true;
            }
        }
        return false;
    }

    /** Visits the subscriptions of a key: shorter prefixes first, and otherwise in the order in which they were added. */
    void forEachMatch(final DirectBuffer key, final int offset, final int length, final Consumer<? super S> visitor) {
        for (Node<S> node = root; node != null; node = childOrNull(node, key, offset, length)) {
            visit(node.ofPrefix, visitor);
            if (node.name.length == length) {
                visit(node.ofKey, visitor);
            }
        }
    }

    private Node<S> childOrNull(final Node<S> parent, final DirectBuffer key, final int offset, final int length) {
        final int depth = parent.name.length;
        final int index = depth == length ? -1 : parent.indexOf(key.getByte(offset + depth));
        if (index < 0) {
            return null;
        }
        final Node<S> child = parent.children.get(index);
        if (child.name.length > length) {
            return null;
        }
        for (int i = depth + 1; i < child.name.length; i++) {
            if (child.name[i] != key.getByte(offset + i)) {
                return null;
            }
        }
        return child;
    }

    /** Visits all subscriptions. */
    void forEach(final Consumer<? super S> visitor) {
        forEach(root, visitor);
    }

    private void forEach(final Node<S> node, final Consumer<? super S> visitor) {
        visit(node.ofPrefix, visitor);
        visit(node.ofKey, visitor);
        for (int i = 0; i < node.children.size(); i++) {
            forEach(node.children.get(i), visitor);
        }
    }

    private void visit(final List<S> subscriptions, final Consumer<? super S> visitor) {
        for (int i = 0; i < subscriptions.size(); i++) {
            visitor.accept(subscriptions.get(i));
        }
    }
}
