/** A node as part of a Spring Boot application; docs/spring-boot.md tells how. */
package io.gossip.spring;
