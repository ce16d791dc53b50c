package io.gossip.cli.command;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;

/** Detects failed writes to standard output, which {@link System#out} does not report by exceptions. */
final class StandardOutput {
    private StandardOutput() {}

    /** Returns whether a write to a file or device has failed. A caller that closes its pipe or the descriptor wants no output. */
    static boolean isLost() {
        return System.out.checkError() && !mayBeUnwanted();
    }

    /** Pipes and sockets cannot seek. On Windows, the result of trying it is undefined. */
    private static boolean mayBeUnwanted() {
        try {
            // The channel stays open, because closing it would close standard output.
            final FileChannel output = new FileOutputStream(FileDescriptor.out).getChannel();
            // In append mode, reading the position does not seek.
            output.position(output.position());
            // The JVM reuses a closed descriptor for a file that it only reads, and an exclusive lock needs write
            // access.
            final FileLock lock = output.tryLock();
            if (lock != null) {
                lock.release();
            }
            return System.getProperty("os.name").startsWith("Windows");
        } catch (final IOException e) {
            return true;
        }
    }
}
