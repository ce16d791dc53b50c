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

  <artifactId>gossip-testkit</artifactId>

  <name>gossip testkit</name>
  <description>Generators, laws, contract tests and the virtual network for tests with JUnit and jqwik</description>

  <properties>
    <coverage.packages>io.gossip.testkit.*</coverage.packages>
    <!-- Clusters in virtual time share nothing, and one JVM compiles their code once. -->
    <tests.parallel>true</tests.parallel>
    <test.jvms>1</test.jvms>
    <!-- A minute pays for the second compiler where code is hottest, as in ciphers, which the first has no fast ones of. -->
    <long.compiler>${hottest.code}</long.compiler>
    <!-- Laws are many, and each try runs several stores. -->
    <tries>200</tries>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.gossip</groupId>
      <artifactId>gossip-sim</artifactId>
    </dependency>
    <dependency>
      <groupId>net.jqwik</groupId>
      <artifactId>jqwik-api</artifactId>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter-api</artifactId>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter-params</artifactId>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.platform</groupId>
      <artifactId>junit-platform-launcher</artifactId>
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

  <profiles>
    <!-- The parent's profile of this name skips all tests. This module runs its merge properties. -->
    <profile>
      <id>merge</id>
      <properties>
        <maven.test.skip>false</maven.test.skip>
        <test>OwnStoreProperties</test>
      </properties>
    </profile>
  </profiles>
</project>
