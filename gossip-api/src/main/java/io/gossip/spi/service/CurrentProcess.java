package io.gossip.spi.service;

import java.security.SecureRandom;

/** Identifies this JVM in the records of services and places, which a journal keeps beyond its end. */
public final class CurrentProcess {
    /** A random id. */
    public static final String ID = Long.toString(new SecureRandom().nextLong() >>> 1, Character.MAX_RADIX);

    private CurrentProcess() {}
}
