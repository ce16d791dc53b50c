/**
 * The store as the application reads and writes it. {@link io.gossip.core.store.LocalStore} combines the records of {@code
 * io.gossip.store} with the statuses of {@code view}.
 */
package io.gossip.core.store;
