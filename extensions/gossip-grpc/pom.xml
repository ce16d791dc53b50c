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

  <artifactId>gossip-grpc</artifactId>

  <name>gossip gRPC</name>
  <description>Services of a cluster as targets of gRPC channels, in whatever version the application has</description>

  <properties>
    <coverage.packages>io.gossip.grpc.*</coverage.packages>
    <!-- The oldest supported version. docs/services.md and GossipTargets state it. -->
    <grpc-oldest.version>1.63.0</grpc-oldest.version>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.gossip</groupId>
      <artifactId>gossip-services</artifactId>
    </dependency>
    <!-- The application has it already, in a version of its own. -->
    <dependency>
      <groupId>io.grpc</groupId>
      <artifactId>grpc-api</artifactId>
      <version>${grpc.version}</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>io.gossip</groupId>
      <artifactId>gossip-transport-udp</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.grpc</groupId>
      <artifactId>grpc-netty-shaded</artifactId>
      <version>${grpc.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.grpc</groupId>
      <artifactId>grpc-stub</artifactId>
      <version>${grpc.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
      <scope>provided</scope>
      <optional>true</optional>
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
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <compilerArgs combine.children="append">
            <!-- Classes of gRPC have annotations that are not there. -->
            <arg>-Xlint:-classfile</arg>
            <arg>-Xlint:-exports</arg>
          </compilerArgs>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- Runs the tests a second time, with the same classes and the oldest supported grpc-java. -->
    <profile>
      <id>long</id>
      <activation>
        <property>
          <name>long</name>
          <value>true</value>
        </property>
      </activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-surefire-plugin</artifactId>
            <executions>
              <execution>
                <id>oldest-grpc</id>
                <goals>
                  <goal>test</goal>
                </goals>
                <configuration>
                  <reportNameSuffix>oldest-grpc</reportNameSuffix>
                  <classpathDependencyExcludes>
                    <classpathDependencyExclude>io.grpc:*</classpathDependencyExclude>
                  </classpathDependencyExcludes>
                  <additionalClasspathDependencies>
                    <additionalClasspathDependency>
                      <groupId>io.grpc</groupId>
                      <artifactId>grpc-netty-shaded</artifactId>
                      <version>${grpc-oldest.version}</version>
                    </additionalClasspathDependency>
                    <additionalClasspathDependency>
                      <groupId>io.grpc</groupId>
                      <artifactId>grpc-stub</artifactId>
                      <version>${grpc-oldest.version}</version>
                    </additionalClasspathDependency>
                  </additionalClasspathDependencies>
                  <systemPropertyVariables>
                    <grpc.expected>${grpc-oldest.version}</grpc.expected>
                  </systemPropertyVariables>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
