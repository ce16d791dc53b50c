<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <!-- Supplies the versions of the modules. -->
  <parent>
    <groupId>io.gossip</groupId>
    <artifactId>gossip-modules-bom</artifactId>
    <version>0.1.0</version>
    <relativePath>../gossip-modules-bom/pom.xml</relativePath>
  </parent>

  <artifactId>gossip-bom</artifactId>
  <packaging>pom</packaging>

  <name>gossip BOM</name>
  <description>Versions of the gossip modules that belong together, and of what users of gossip-testkit need</description>

  <properties>
    <!-- Stay on 1.9.3: later versions carry a usage clause of their own. -->
    <jqwik.version>1.9.3</jqwik.version>
    <junit.version>6.1.3</junit.version>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>net.jqwik</groupId>
        <artifactId>jqwik</artifactId>
        <version>${jqwik.version}</version>
      </dependency>
      <dependency>
        <groupId>net.jqwik</groupId>
        <artifactId>jqwik-api</artifactId>
        <version>${jqwik.version}</version>
      </dependency>
      <dependency>
        <groupId>net.jqwik</groupId>
        <artifactId>jqwik-engine</artifactId>
        <version>${jqwik.version}</version>
      </dependency>
      <dependency>
        <groupId>org.junit</groupId>
        <artifactId>junit-bom</artifactId>
        <version>${junit.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
    </dependencies>
  </dependencyManagement>
</project>
