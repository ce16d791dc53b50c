/** Applications without a web server; those with one run in gossip-it, on both versions of Spring Boot. */
package io.gossip.spring;
