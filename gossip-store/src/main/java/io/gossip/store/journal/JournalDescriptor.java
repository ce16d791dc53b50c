package io.gossip.store.journal;

import java.nio.ByteOrder;

/**
 * Layout of the files of a journal. Both are a header and records behind each other; numbers are little
 * endian, those inside of entries in the order of the machine.
 *
 * <pre>
 *   header
 *    0        8         12        16       24     26     28
 *   +--------+---------+---------+--------+------+------+---------+------------+--------+
 *   | magic  | version | length  | salt   | idL  | clL  | node id | cluster id | CRC32C |
 *   +--------+---------+---------+--------+------+------+---------+------------+--------+
 *
 *   record, at position p of the file
 *    0        4          8            12
 *   +--------+----------+------------+------------------------------------------------+
 *   | length | body CRC | header CRC | body: entries                                  |
 *   +--------+----------+------------+------------------------------------------------+
 *   header CRC = CRC32C(salt, p, length, body CRC): bytes of another file, or at another place, are no record
 *
 *   entry
 *    0      1        5
 *   +------+--------+------------------------------------------------------------+
 *   | kind | length | COUNTER: counter i64                                       |
 *   |      |        | VALUE:   key length u8, key, value                         |
 *   |      |        | REMOVED: key                                               |
 *   |      |        | PEERS:   any number of: host length u8, host, port u16     |
 *   |      |        | TIME:    nanoseconds left i64, key                         |
 *   |      |        | REWRITE: 1 if the next record continues it, else 0, u8     |
 *   |      |        | PEER_IDS: for each of the PEERS: id length u8, node id     |
 *   |      |        | PEERS_LEFT: empty                                          |
 *   |      |        | NUMBER_BLOCK: empty                                        |
 *   +------+--------+------------------------------------------------------------+
 * </pre>
 *
 * A record counts as a whole or not at all. Versions that do not know a kind pass over it from {@link #FIRST_OPTIONAL_KIND} on, and refuse a
 * file with another one. A TIME is of the key's value before it.
 *
 * <p>A file begins with a <i>rewrite</i>: one or more records that hold a whole state. They are forced before the file gets its name, so a crash
 * cannot tear them, and any fault in them is damage. In the state file each of them has a REWRITE entry. In a file without such entries, only
 * the first record is known to belong to the rewrite.
 *
 * <p>An appended record is one write and one force, for which the next one waits. So behind a torn record there is never a whole one, which tells a
 * torn tail from damage. The salt and the position in the header's sum keep old blocks of a disk, and values that look like records, from
 * being taken for one. A clean stop appends a record that only repeats the counter, so that no value is in the last record.
 *
 * <p>All live values go to a new file that replaces the old one when the file is larger than 64 KiB and four times what it was the last time,
 * after a new generation, after a failed write, and when tombstones may have been purged unseen.
 */
final class JournalDescriptor {
    /** The newest counter alone: replaced as a whole, never appended to. */
    static final String COUNTER_FILE = "gossip.counter";
    /** As long as that one, and takes its place with the next counter; what is in it counts for nothing. */
    static final String SPARE_FILE = "gossip.spare";
    /** Counter, values and peers: appended to, and rewritten now and then. */
    static final String STATE_FILE = "gossip.journal";
    /** The last state file without REWRITE entries whose end was unreadable. It is kept for the operator, and never read. */
    static final String DAMAGED_FILE = "gossip.journal.damaged";
    /** Locked while the directory is in use; empty. */
    static final String LOCK_FILE = "gossip.lock";
    /** Behind the name of a file that is not whole yet. */
    static final String UNFINISHED = ".new";

    /** The bytes "gossipJ1". */
    static final long MAGIC = 0x314A_7069_7373_6F67L;

    /** Entries have numbers in the order of the machine: a file from one of the other order is of another format. */
    static final int FORMAT_VERSION = ByteOrder.nativeOrder() == ByteOrder.LITTLE_ENDIAN ? 1 : 0x101;

    static final int HEADER_VERSION_OFFSET = 8;
    static final int HEADER_LENGTH_OFFSET = 12;
    static final int HEADER_SALT_OFFSET = 16;
    static final int HEADER_ID_LENGTH_OFFSET = 24;
    static final int HEADER_CLUSTER_LENGTH_OFFSET = 26;
    static final int HEADER_NAMES_OFFSET = 28;
    static final int MAX_HEADER_LENGTH = 1 << 10;

    static final int RECORD_BODY_CRC_OFFSET = 4;
    static final int RECORD_HEADER_CRC_OFFSET = 8;
    static final int RECORD_HEADER_LENGTH = 12;

    /** Two of the largest values, and more: a longer one is none of ours. */
    static final int MAX_BODY_LENGTH = 64 << 20;

    static final int ENTRY_HEADER_LENGTH = 5;

    static final int COUNTER = 1;
    static final int VALUE = 2;
    static final int REMOVED = 3;
    static final int PEERS = 4;
    /** Of the key's value before it. Without one, also in files from before there was this kind, a value stays. */
    static final int TIME = 5;

    static final int FIRST_OPTIONAL_KIND = 128;

    static final int REWRITE = 128;
    /** Follows a PEERS entry. An id of length 0 is unknown. */
    static final int PEER_IDS = 129;
    /** All members of the preceding PEERS entry have left. */
    static final int PEERS_LEFT = 130;

    /**
     * The next COUNTER is no generation, but the highest reserved block of the messenger's sequence numbers. A release that skips this entry
     * begins its generation above that block, and so does not reuse the numbers either.
     */
    static final int NUMBER_BLOCK = 131;

    private JournalDescriptor() {}
}
