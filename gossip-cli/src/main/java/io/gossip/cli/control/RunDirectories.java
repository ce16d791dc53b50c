package io.gossip.cli.control;

import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Locates the directories that hold a user's agent sockets. An agent's directory depends on its environment, which differs between
 * services, logins and scheduled jobs. Each agent therefore links its directory from a common one that depends only on the user, and
 * commands follow those links.
 *
 * <p>A custom {@code XDG_RUNTIME_DIR} isolates agents: once an agent has started there, commands with the same value see no others.
 * This does not apply to the session directories under {@code /run/user}. Immutable.
 */
public final class RunDirectories {
    private static final Path SESSIONS = Path.of("/run/user");
    private static final Pattern PLAIN_USER = Pattern.compile("[A-Za-z0-9_][A-Za-z0-9._@+ \\\\-]*");
    private static final String LINK_PREFIX = "elsewhere-";

    /** The directory under {@code XDG_RUNTIME_DIR}, or empty if that is unset or does not exist. */
    private final Optional<Path> named;

    private final Path fallback;
    private final Path common;

    /**
     * Creates a locator.
     *
     * @param temporary the JVM's temporary directory
     * @param shared the system's temporary directory, regardless of JVM options
     * @param user a user name that is the same in every environment
     */
    RunDirectories(final Map<String, String> environment, final Path temporary, final Path shared, final String user) {
        this.named = named(environment.getOrDefault("XDG_RUNTIME_DIR", ""));
        this.fallback = temporary.toAbsolutePath().resolve("gossip-" + user);
        this.common = Files.isDirectory(shared) ? shared.resolve("gossip-" + user) : fallback;
    }

    /**
     * Returns the locator for the user of this process, without creating any directory.
     *
     * @throws ControlException if {@code XDG_RUNTIME_DIR} is not a valid path
     */
    public static RunDirectories ofUser(final Map<String, String> environment) {
        return new RunDirectories(environment, Path.of(System.getProperty("java.io.tmpdir")), Path.of("/tmp"), user());
    }

    private static Optional<Path> named(final String folder) {
        try {
            return Optional.of(folder)
                    .filter(name -> !name.isEmpty())
                    .map(Path::of)
                    .filter(Files::isDirectory)
                    .map(path -> path.toAbsolutePath().resolve("gossip"));
        } catch (final InvalidPathException e) {
            throw new ControlException(
                    "the path is invalid in this locale, set LC_ALL=C.UTF-8 or another XDG_RUNTIME_DIR, XDG_RUNTIME_DIR='"
                            + folder + "'",
                    e);
        }
    }

    /** Returns the user name, or the numeric id if the name is missing or could depend on the locale. */
    private static String user() {
        final String name = System.getProperty("user.name");
        return PLAIN_USER.matcher(name).matches() ? name : number().orElse(name);
    }

    private static Optional<String> number() {
        try {
            final Path own = Files.createTempFile("gossip", "");
            try {
                return Optional.of(Files.getAttribute(own, "unix:uid").toString());
            } finally {
                Files.delete(own);
            }
        } catch (final IOException | UnsupportedOperationException e) {
            return Optional.empty();
        }
    }

    /**
     * Returns the directory for an agent's socket, creating it if necessary. It is {@code gossip} in {@code XDG_RUNTIME_DIR}, or
     * else {@code gossip-USER} in the temporary directory.
     *
     * @throws ControlException if it cannot be created, or other users can access it
     */
    public RunDirectory forAgent() {
        final Optional<RunDirectory> linkDirectory = commonIfUsable();
        final RunDirectory own =
                RunDirectory.open(named.filter(path -> !belongsToAnotherUser(path.getParent(), linkDirectory))
                        .orElse(fallback));
        if (!own.path().equals(common)) {
            linkDirectory.ifPresent(directory -> link(directory, own.path()));
        }
        return own;
    }

    private Optional<RunDirectory> commonIfUsable() {
        try {
            return Optional.of(RunDirectory.open(common));
        } catch (final ControlException e) {
            // Another user may own the path. That is reported only if the directory is needed for the socket.
            return Optional.empty();
        }
    }

    /** Detects another user's private directory, which root can inherit through {@code su}. Files of root would lock that user out. */
    private static boolean belongsToAnotherUser(final Path folder, final Optional<RunDirectory> own) {
        try {
            return own.isPresent()
                    && Files.getPosixFilePermissions(folder).equals(PosixFilePermissions.fromString("rwx------"))
                    && !Files.getOwner(folder).equals(Files.getOwner(own.get().path()));
        } catch (final IOException | UnsupportedOperationException e) {
            return false;
        }
    }

    private static void link(final RunDirectory linkDirectory, final Path target) {
        final Path link = linkDirectory.path().resolve(LINK_PREFIX + SocketName.hash(target.toString()));
        try {
            if (!Files.isSymbolicLink(link)) {
                Files.createSymbolicLink(link, target);
            }
        } catch (final IOException | UnsupportedOperationException e) {
            // Commands with the same environment still find the agent.
            return;
        }
    }

    /**
     * Returns the directories that a command searches, starting with its own. They need not exist, and are not created.
     *
     * @throws ControlException if one is unsafe and no other exists
     */
    public List<RunDirectory> forCommand() {
        final Set<Path> paths = new LinkedHashSet<>(List.of(named.orElse(fallback)));
        final boolean isIsolated = named.isPresent() && !named.get().startsWith(SESSIONS);
        if (!isIsolated || !Files.exists(named.get())) {
            paths.add(fallback);
            paths.add(common);
        }
        if (!isIsolated) {
            paths.addAll(linked());
        }
        return usable(paths);
    }

    private List<Path> linked() {
        final List<Path> targets = new ArrayList<>();
        try (DirectoryStream<Path> links = Files.newDirectoryStream(common, LINK_PREFIX + "*")) {
            for (final Path link : links) {
                final Path target = Files.readSymbolicLink(link);
                if (Files.isDirectory(target)) {
                    targets.add(target);
                } else if (!target.startsWith(SESSIONS)) {
                    // Links to session directories stay: the next login recreates the directory, and a surviving agent
                    // its socket.
                    Files.deleteIfExists(link);
                }
            }
        } catch (final IOException | DirectoryIteratorException e) {
            // The directory is missing, belongs to another user, or is being cleaned up by another command.
            return targets;
        }
        return targets;
    }

    /** Skips unsafe directories, provided that a safe one exists. */
    private static List<RunDirectory> usable(final Set<Path> paths) {
        final List<RunDirectory> usable = new ArrayList<>();
        ControlException refusal = null;
        boolean anyExists = false;
        for (final Path path : paths) {
            try {
                usable.add(RunDirectory.at(path));
                anyExists |= Files.exists(path);
            } catch (final ControlException e) {
                refusal = refusal == null ? e : refusal;
            }
        }
        if (refusal != null && !anyExists) {
            throw refusal;
        }
        return usable;
    }
}
