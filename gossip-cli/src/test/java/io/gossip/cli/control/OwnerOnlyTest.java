package io.gossip.cli.control;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.jimfs.Configuration;
import com.google.common.jimfs.Jimfs;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.AclEntry;
import java.nio.file.attribute.AclEntryFlag;
import java.nio.file.attribute.AclEntryPermission;
import java.nio.file.attribute.AclEntryType;
import java.nio.file.attribute.AclFileAttributeView;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Runs on an in-memory file system that has ACLs and no POSIX permissions, like that of Windows. */
class OwnerOnlyTest {
    private static FileSystem windows(final String view) {
        return Jimfs.newFileSystem(Configuration.windows().toBuilder()
                .setAttributeViews("basic", "owner", view)
                .build());
    }

    private static AclFileAttributeView aclOf(final Path path) {
        return Files.getFileAttributeView(path, AclFileAttributeView.class);
    }

    private static AclEntry onlyEntryOfTheOwner(final Path path) throws IOException {
        final List<AclEntry> acl = aclOf(path).getAcl();
        assertEquals(1, acl.size());
        assertEquals(AclEntryType.ALLOW, acl.get(0).type());
        assertEquals(Files.getOwner(path), acl.get(0).principal());
        return acl.get(0);
    }

    @Test
    void shouldGiveTheRunDirectoryAnAclThatItsSocketsInherit() throws IOException {
        try (FileSystem files = windows("acl")) {
            final Path path = files.getPath("C:\\gossip");
            RunDirectory.open(path);
            assertTrue(onlyEntryOfTheOwner(path).flags().contains(AclEntryFlag.FILE_INHERIT));
            assertEquals(path, RunDirectory.open(path).path(), "a second agent accepts it");
            assertEquals("locked", DirectoryLock.holding(path, () -> "locked"));
        }
    }

    @Test
    void shouldRefuseARunDirectoryThatAnotherUserMayRead() throws IOException {
        try (FileSystem files = windows("acl")) {
            final Path path = RunDirectory.open(files.getPath("C:\\gossip")).path();
            final List<AclEntry> acl = new ArrayList<>(aclOf(path).getAcl());
            acl.add(AclEntry.newBuilder()
                    .setType(AclEntryType.ALLOW)
                    .setPrincipal(files.getUserPrincipalLookupService().lookupPrincipalByName("guest"))
                    .setPermissions(AclEntryPermission.READ_DATA)
                    .build());
            aclOf(path).setAcl(acl);
            assertTrue(assertThrows(ControlException.class, () -> RunDirectory.open(path))
                    .getMessage()
                    .contains("guest"));

            aclOf(path).setAcl(List.of());
            assertThrows(ControlException.class, () -> RunDirectory.open(path));
        }
    }

    @Test
    void shouldCreateAPrivateFileOnlyOnce() throws IOException {
        try (FileSystem files = windows("acl")) {
            final Path file = files.getPath("C:\\keys");
            OwnerOnly.createFile(file);
            assertThrows(FileAlreadyExistsException.class, () -> OwnerOnly.createFile(file));
            assertTrue(onlyEntryOfTheOwner(file).permissions().contains(AclEntryPermission.WRITE_DATA));
        }
    }

    @Test
    void shouldLeaveNothingBehindWhenAccessCannotBeRestricted() throws IOException {
        try (FileSystem files = windows("dos")) {
            final Path path = files.getPath("C:\\gossip");
            final ControlException error = assertThrows(ControlException.class, () -> RunDirectory.open(path));
            assertTrue(error.getMessage().contains("neither POSIX permissions nor ACLs"), error::getMessage);
            assertFalse(Files.exists(path));
        }
    }
}
