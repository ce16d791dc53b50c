/**
 * Publishes events and delivers them to subscriptions.
 *
 * <p>Event <i>n</i> is an entry in slot <i>n</i> modulo {@code eventSlots} of the publisher's record. Every replica therefore holds the
 * latest events of its owner, and anti-entropy repairs them like any other write. A node reads each event once for all its listeners,
 * and keeps a read position for each owner. A publisher frees slots when all members have confirmed that they hold the events.
 * A node that joins asks each publisher which of its retained events preceded the join, and delivers only the others.
 *
 * <p>The journal does not store events, because each would cost a disk write, so a new process starts at number 1. Nodes of the first
 * release forward events without interpreting them.
 */
package io.gossip.core.messenger.event;
