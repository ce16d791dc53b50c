package io.gossip.cli.control;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.AclEntry;
import java.nio.file.attribute.AclEntryFlag;
import java.nio.file.attribute.AclEntryPermission;
import java.nio.file.attribute.AclEntryType;
import java.nio.file.attribute.AclFileAttributeView;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * Creates files and directories that only their owner can access. It uses POSIX permissions where the file system has them,
 * and an access control list (ACL) elsewhere, as on Windows.
 */
public final class OwnerOnly {
    private static final Set<PosixFilePermission> DIRECTORY = PosixFilePermissions.fromString("rwx------");
    private static final Set<PosixFilePermission> FILE = PosixFilePermissions.fromString("rw-------");

    private OwnerOnly() {}

    /**
     * Creates an empty file.
     *
     * @throws FileAlreadyExistsException if it exists
     * @throws IOException if it cannot be created, or the file system has neither permissions nor ACLs
     */
    public static void createFile(final Path file) throws IOException {
        if (isPosix(file)) {
            Files.createFile(file, PosixFilePermissions.asFileAttribute(FILE));
        } else {
            restrictOrDelete(Files.createFile(file), Set.of());
        }
    }

    /** Creates a directory, and fails as {@link #createFile} does. Files that are created in it inherit its ACL. */
    static void createDirectory(final Path directory) throws IOException {
        if (isPosix(directory)) {
            Files.createDirectory(directory, PosixFilePermissions.asFileAttribute(DIRECTORY));
        } else {
            restrictOrDelete(
                    Files.createDirectory(directory),
                    EnumSet.of(AclEntryFlag.FILE_INHERIT, AclEntryFlag.DIRECTORY_INHERIT));
        }
    }

    /** Restricts a socket in a directory of {@link #createDirectory}. Under ACLs it has inherited the restriction already. */
    static void restrictSocket(final Path socket) throws IOException {
        if (isPosix(socket)) {
            Files.setPosixFilePermissions(socket, FILE);
        }
    }

    /** {@return whether only the owner can enter the directory} */
    static boolean isPrivate(final Path directory) throws IOException {
        if (isPosix(directory)) {
            return Files.getPosixFilePermissions(directory).equals(DIRECTORY);
        }
        final AclFileAttributeView view = aclOf(directory);
        final UserPrincipal owner = view.getOwner();
        final List<AclEntry> allowed = view.getAcl().stream()
                .filter(entry -> entry.type() == AclEntryType.ALLOW)
                .toList();
        // Windows reports a directory without an ACL, which is open to all users, as an empty list.
        return !allowed.isEmpty()
                && allowed.stream().allMatch(entry -> entry.principal().equals(owner));
    }

    private static void restrictOrDelete(final Path created, final Set<AclEntryFlag> flags) throws IOException {
        try {
            final AclFileAttributeView view = aclOf(created);
            view.setAcl(List.of(AclEntry.newBuilder()
                    .setType(AclEntryType.ALLOW)
                    .setPrincipal(view.getOwner())
                    .setPermissions(EnumSet.allOf(AclEntryPermission.class))
                    .setFlags(flags)
                    .build()));
        } catch (final IOException e) {
            Files.deleteIfExists(created);
            throw e;
        }
    }

    private static AclFileAttributeView aclOf(final Path path) throws IOException {
        final AclFileAttributeView view = Files.getFileAttributeView(path, AclFileAttributeView.class);
        if (view == null) {
            throw new IOException("the file system has neither POSIX permissions nor ACLs, path='" + path + "'");
        }
        return view;
    }

    private static boolean isPosix(final Path path) {
        return path.getFileSystem().supportedFileAttributeViews().contains("posix");
    }

    /** {@return the permissions of a file or the principals that its ACL admits, for an error message} */
    static String describeAccess(final Path path) throws IOException {
        if (isPosix(path)) {
            return "permissions="
                    + PosixFilePermissions.toString(Files.getPosixFilePermissions(path, LinkOption.NOFOLLOW_LINKS));
        }
        return "acl="
                + aclOf(path).getAcl().stream()
                        .filter(entry -> entry.type() == AclEntryType.ALLOW)
                        .map(entry -> entry.principal().getName())
                        .toList();
    }
}
