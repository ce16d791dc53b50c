/** Where the values of this build's properties come from. */
package io.gossip.jqwik;
