/**
 * A service whose processes are restarted, killed and frozen while requests come without a pause: behind gRPC here, behind Spring
 * Cloud's load balancer wherever Spring is.
 */
package io.gossip.it.service;
