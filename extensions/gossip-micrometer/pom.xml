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

  <artifactId>gossip-micrometer</artifactId>

  <name>gossip micrometer</name>
  <description>Metrics of a node for Micrometer, in whatever version the application has</description>

  <properties>
    <coverage.packages>io.gossip.micrometer.*</coverage.packages>
    <!-- Two classes of a few seconds, which share most of what they load. -->
    <test.jvms>1</test.jvms>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.gossip</groupId>
      <artifactId>gossip-api</artifactId>
    </dependency>
    <dependency>
      <groupId>io.gossip</groupId>
      <artifactId>gossip-core</artifactId>
    </dependency>
    <!-- Whoever measures has it already, in a version of his own. -->
    <dependency>
      <groupId>io.micrometer</groupId>
      <artifactId>micrometer-core</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>io.micrometer</groupId>
      <artifactId>micrometer-registry-prometheus</artifactId>
      <version>${micrometer.version}</version>
      <scope>test</scope>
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
    <!-- Reads the dashboard. -->
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
