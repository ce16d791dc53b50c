/** The examples of docs/messages.md, as classes that tests run in virtual time. */
package io.gossip.example;
