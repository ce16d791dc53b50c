<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>consumer</groupId>
    <artifactId>consumers</artifactId>
    <version>1</version>
  </parent>

  <!-- The build adds the main sources of write-a-transport, and runs the example of the README over them. -->
  <artifactId>own-transport</artifactId>

  <dependencies>
    <!-- All that a transport is compiled against. -->
    <dependency>
      <groupId>io.gossip</groupId>
      <artifactId>gossip-api</artifactId>
    </dependency>
    <!-- So that users of the transport need not name it. -->
    <dependency>
      <groupId>io.gossip</groupId>
      <artifactId>gossip-core</artifactId>
      <scope>runtime</scope>
    </dependency>
  </dependencies>
</project>
