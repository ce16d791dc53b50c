<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.gossip</groupId>
    <artifactId>gossip-parent</artifactId>
    <version>0.1.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>gossip-http</artifactId>

  <name>gossip over HTTP</name>
  <description>Probes, metrics and a live page of the cluster on the JDK's own server</description>

  <properties>
    <coverage.packages>io.gossip.http</coverage.packages>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.gossip</groupId>
      <artifactId>gossip-core</artifactId>
    </dependency>
    <dependency>
      <groupId>io.gossip</groupId>
      <artifactId>gossip-transport-udp</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- A parser that is not ours, to hold what the page reads to. -->
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
