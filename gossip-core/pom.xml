<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.gossip</groupId>
    <artifactId>gossip-parent</artifactId>
    <version>0.1.0</version>
  </parent>

  <artifactId>gossip-core</artifactId>

  <name>gossip core</name>
  <description>The gossip protocol as a state machine without I/O, its wire codecs, and the node that drives it</description>

  <properties>
    <coverage.packages>io.gossip.core.*</coverage.packages>
    <test.jvms>2</test.jvms>
    <tries.few>true</tries.few>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.gossip</groupId>
      <artifactId>gossip-api</artifactId>
    </dependency>
    <dependency>
      <groupId>io.gossip</groupId>
      <artifactId>gossip-store</artifactId>
    </dependency>
    <!-- Only tests use it. It is not in their scope, because builds of applications may rely on getting it from here. -->
    <dependency>
      <groupId>org.hdrhistogram</groupId>
      <artifactId>HdrHistogram</artifactId>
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
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>sbe</id>
            <phase>generate-sources</phase>
            <goals>
              <goal>java</goal>
            </goals>
            <configuration>
              <systemProperties>
                <systemProperty>
                  <key>sbe.output.dir</key>
                  <value>${project.build.directory}/sbe</value>
                </systemProperty>
                <systemProperty>
                  <key>sbe.target.language</key>
                  <value>Java</value>
                </systemProperty>
                <systemProperty>
                  <key>sbe.validation.stop.on.error</key>
                  <value>true</value>
                </systemProperty>
              </systemProperties>
              <arguments>
                <argument>${project.basedir}/src/main/sbe/gossip.xml</argument>
              </arguments>
              <sourceRoot>${project.build.directory}/generated-sources/sbe</sourceRoot>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- Only files whose text changed are replaced: otherwise every build would compile this module and all behind it again. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-resources-plugin</artifactId>
        <executions>
          <execution>
            <id>sbe</id>
            <phase>generate-sources</phase>
            <goals>
              <goal>copy-resources</goal>
            </goals>
            <configuration>
              <changeDetection>content</changeDetection>
              <outputDirectory>${project.build.directory}/generated-sources/sbe</outputDirectory>
              <resources>
                <resource>
                  <directory>${project.build.directory}/sbe</directory>
                </resource>
              </resources>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
