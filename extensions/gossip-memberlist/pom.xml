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

  <artifactId>gossip-memberlist</artifactId>

  <name>gossip memberlist</name>
  <description>A member of clusters that speak the protocol of hashicorp/memberlist: serf's, those of the Go library, and others</description>

  <properties>
    <coverage.packages>io.gossip.memberlist.*</coverage.packages>
    <!-- Each try runs several decoders. -->
    <tries>200</tries>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.gossip</groupId>
      <artifactId>gossip-api</artifactId>
    </dependency>
    <!-- Brings the core, whose store nodes of the Go library's cluster need at run time; all others do without. -->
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
    <dependency>
      <groupId>net.jqwik</groupId>
      <artifactId>jqwik</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.gossip</groupId>
      <artifactId>gossip-jqwik</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
