/** Reads the settings and the text files that users write, and shields file operations from interrupts. */
package io.gossip.spi.file;
