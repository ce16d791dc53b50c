/** Reads the text files that users write, such as settings and keys, and shields file operations from interrupts. */
package io.gossip.spi.file;
