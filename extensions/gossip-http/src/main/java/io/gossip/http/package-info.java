/**
 * What a node tells over HTTP, to whoever may reach it: nothing here changes anything. {@link io.gossip.GossiperBuilder#http} switches it
 * on.
 */
package io.gossip.http;
