/** File locks that reserve a directory for one process. The journal and the Aeron transport use them. */
package io.gossip.store.file;
