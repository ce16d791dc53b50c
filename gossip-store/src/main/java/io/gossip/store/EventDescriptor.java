package io.gossip.store;

import java.nio.ByteOrder;

/**
 * Layout of an event in its owner's record, little endian: an entry of kind {@link EntryKind#EVENT} whose key is a zero byte and the
 * slot. No application key starts with a zero byte. After a clean-up, the last event keeps only its run and number, and earlier events
 * have an empty value.
 */
public final class EventDescriptor {
    public static final ByteOrder BYTE_ORDER = ByteOrder.LITTLE_ENDIAN;

    /** Bytes of the key: 0, and the slot as u16. */
    public static final int KEY_LENGTH = 3;

    /** In the value: u64, a random identifier of the publishing process. */
    public static final int RUN_OFFSET = 0;

    /** In the value: u63, the sequence number of the event in that run, from 1. */
    public static final int NUMBER_OFFSET = 8;

    /** In the value: u8 length of the topic, the topic in UTF-8, and the payload. */
    public static final int TOPIC_OFFSET = 16;

    private EventDescriptor() {}
}
