package io.gossip.it;

/** The switch {@code -Dlong}, for tests that run in every build and repeat more with it. Others have the tag "long". */
public final class LongTests {
    private LongTests() {}

    /** {@return whether this build has the switch} */
    public static boolean areOn() {
        return Boolean.getBoolean("long");
    }

    /** {@return whether this build also has {@code -Dfull}, which adds further seeds, sizes and releases} */
    public static boolean areFull() {
        return Boolean.getBoolean("full");
    }
}
