package io.gossip.duties;

/** The time for which one member has one part of a duty, or a lock. Any thread. */
public interface Term {
    /** {@return name of the duty, as it was offered} */
    String duty();

    /** {@return which part, from 0} */
    int part();

    /**
     * {@return rises with each holder. Write it beside what the duty writes, and let the database refuse a lower one: the process may
     * stand still between {@link #holds} and the write}
     */
    long number();

    /**
     * {@return whether this member still has it now, by the clock; costs a glance at it. A virtual machine that its host had paused may be
     * wrong until it hears the voters}
     */
    boolean holds();
}
