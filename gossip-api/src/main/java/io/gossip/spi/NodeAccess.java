package io.gossip.spi;

import io.gossip.InvalidValueException;
import io.gossip.JoinerCheck;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** The access control settings of a node: keys, allowed networks and the join check. Immutable; its string form contains no key. */
public final class NodeAccess {
    private static final NodeAccess ANYBODY = new NodeAccess(List.of(), Optional.empty(), List.of(), Optional.empty());

    private final List<String> keys;
    private final Optional<Path> keyFile;
    private final List<String> networks;
    private final Optional<JoinerCheck> joinerCheck;

    private NodeAccess(
            final List<String> keys,
            final Optional<Path> keyFile,
            final List<String> networks,
            final Optional<JoinerCheck> joinerCheck) {
        this.keys = keys;
        this.keyFile = keyFile;
        this.networks = networks;
        this.joinerCheck = joinerCheck;
    }

    /** {@return settings without encryption or restrictions} */
    public static NodeAccess anybody() {
        return ANYBODY;
    }

    /** {@return the {@linkplain io.gossip.GossipKeys key lines}; empty if there are no keys or they come from a file} */
    public List<String> keys() {
        return keys;
    }

    /**
     * {@return a copy with these keys}
     *
     * @param value replaces earlier keys and the key file
     * @throws InvalidValueException if it or an element is null
     */
    public NodeAccess withKeys(final List<String> value) {
        return new NodeAccess(Arguments.copyOf(value, "keys"), Optional.empty(), networks, joinerCheck);
    }

    /** {@return the key file, if there is one} */
    public Optional<Path> keyFile() {
        return keyFile;
    }

    /**
     * {@return a copy with this key file}
     *
     * @param value replaces an earlier file and earlier keys
     * @throws InvalidValueException if it is null
     */
    public NodeAccess withKeyFile(final Path value) {
        return new NodeAccess(List.of(), Optional.of(Arguments.notNull(value, "keyFile")), networks, joinerCheck);
    }

    /** {@return whether packets are encrypted and authenticated} */
    public boolean hasKeys() {
        return !keys.isEmpty() || keyFile.isPresent();
    }

    /** {@return the networks whose packets are accepted, such as {@code 10.0.0.0/8}; empty to accept all} */
    public List<String> networks() {
        return networks;
    }

    /**
     * {@return a copy with these networks}
     *
     * @param value replaces the earlier networks
     * @throws InvalidValueException if it or an element is null
     */
    public NodeAccess withNetworks(final List<String> value) {
        return new NodeAccess(keys, keyFile, Arguments.copyOf(value, "networks"), joinerCheck);
    }

    /** {@return the check that admits new members, if there is one} */
    public Optional<JoinerCheck> joinerCheck() {
        return joinerCheck;
    }

    /**
     * {@return a copy with this check}
     *
     * @throws InvalidValueException if it is null
     */
    public NodeAccess withJoinerCheck(final JoinerCheck value) {
        return new NodeAccess(keys, keyFile, networks, Optional.of(Arguments.notNull(value, "joinerCheck")));
    }

    @Override
    public boolean equals(final Object other) {
        return other instanceof final NodeAccess that
                && keys.equals(that.keys)
                && keyFile.equals(that.keyFile)
                && networks.equals(that.networks)
                && joinerCheck.equals(that.joinerCheck);
    }

    @Override
    public int hashCode() {
        return Objects.hash(keys, keyFile, networks, joinerCheck);
    }

    @Override
    public String toString() {
        return "keys=" + keys.size() + " keyFile=" + keyFile + " networks=" + networks + " joinerCheck="
                + joinerCheck.isPresent();
    }
}
