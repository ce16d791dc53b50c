<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>com.example</groupId>
  <artifactId>pipe-transport</artifactId>
  <version>1</version>

  <properties>
    <gossip.version>0.1.0</gossip.version>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
  </properties>

  <dependencyManagement>
    <dependencies>
      <!-- Also sets the version of JUnit that the test kit is built with. -->
      <dependency>
        <groupId>io.gossip</groupId>
        <artifactId>gossip-bom</artifactId>
        <version>${gossip.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
    </dependencies>
  </dependencyManagement>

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
    <dependency>
      <groupId>io.gossip</groupId>
      <artifactId>gossip-testkit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-resources-plugin</artifactId>
        <version>3.5.0</version>
      </plugin>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.16.0</version>
      </plugin>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <version>3.5.1</version>
      </plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <version>3.7.0</version>
        <configuration>
          <!-- The contract's tests are in another module, which JUnit must be able to look into. -->
          <useModulePath>false</useModulePath>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
