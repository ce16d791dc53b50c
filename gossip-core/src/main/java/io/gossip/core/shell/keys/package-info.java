/** Loads and rotates the encryption keys. */
package io.gossip.core.shell.keys;
