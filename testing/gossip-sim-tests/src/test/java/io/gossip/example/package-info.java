/** The examples to which docs/messages.md links, as classes that tests run in virtual time. */
package io.gossip.example;
