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

  <artifactId>gossip-transport-aeron</artifactId>

  <name>gossip transport Aeron</name>
  <description>The transport over Aeron, with a media driver of its own or another one; brings the core along</description>

  <properties>
    <coverage.packages>io.gossip.transport.aeron.*</coverage.packages>
    <test.jvms>2</test.jvms>
    <one.compiler>${hottest.code}</one.compiler>
    <!-- For the tests that say so themselves: they mostly wait for drivers that are gone. -->
    <tests.parallel>true</tests.parallel>
    <tests.per.core>6</tests.per.core>
    <!-- What Agrona's buffers need of the JVM, here as in any program that uses this transport. -->
    <aeron.flags>--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED</aeron.flags>
    <!--
      Aeron's socket pollers allocate an iterator in each duty cycle until C2 has compiled them with the iterator inlined. They are compiled
      early, and without inlining their callees, whose rare branches would deoptimize them. PollerWarmUp waits for the result. Do not
      compile them in the foreground: the driver would stop until C2 is free, which can take longer than the timeout of its images.
    -->
    <poller.flags>
      -XX:CompileCommand=quiet
      -XX:CompileCommand=CompileThresholdScaling,*Poller::pollTransports,0.002
      -XX:CompileCommand=dontinline,*TransportPoller::poll
      -XX:CompileCommand=dontinline,*SelectorImpl::selectNow
      -XX:CompileCommand=inline,java.util.ArrayList*::next
    </poller.flags>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.gossip</groupId>
      <artifactId>gossip-api</artifactId>
    </dependency>
    <dependency>
      <groupId>io.aeron</groupId>
      <artifactId>aeron-client</artifactId>
    </dependency>
    <dependency>
      <groupId>io.aeron</groupId>
      <artifactId>aeron-driver</artifactId>
    </dependency>
    <dependency>
      <groupId>io.gossip</groupId>
      <artifactId>gossip-core</artifactId>
    </dependency>
    <dependency>
      <groupId>io.gossip</groupId>
      <artifactId>gossip-jqwik</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.gossip</groupId>
      <artifactId>gossip-testkit</artifactId>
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
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <argLine>@{argLine} ${test.flags} ${test.extra.flags} ${aeron.flags} ${poller.flags}</argLine>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- Each older supported minor version of Aeron with its Agrona, for the long tests. OlderAeron lists the same versions. -->
    <profile>
      <id>older-aeron</id>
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
            <artifactId>maven-dependency-plugin</artifactId>
            <executions>
              <execution>
                <id>older-aeron</id>
                <phase>generate-test-resources</phase>
                <goals>
                  <goal>copy</goal>
                </goals>
                <configuration>
                  <outputDirectory>${project.build.directory}/older-aeron</outputDirectory>
                  <artifactItems>
                    <artifactItem><groupId>io.aeron</groupId><artifactId>aeron-client</artifactId><version>1.44.1</version></artifactItem>
                    <artifactItem><groupId>io.aeron</groupId><artifactId>aeron-driver</artifactId><version>1.44.1</version></artifactItem>
                    <artifactItem><groupId>org.agrona</groupId><artifactId>agrona</artifactId><version>1.21.2</version></artifactItem>
                    <artifactItem><groupId>io.aeron</groupId><artifactId>aeron-client</artifactId><version>1.45.1</version></artifactItem>
                    <artifactItem><groupId>io.aeron</groupId><artifactId>aeron-driver</artifactId><version>1.45.1</version></artifactItem>
                    <artifactItem><groupId>org.agrona</groupId><artifactId>agrona</artifactId><version>1.22.0</version></artifactItem>
                    <artifactItem><groupId>io.aeron</groupId><artifactId>aeron-client</artifactId><version>1.46.7</version></artifactItem>
                    <artifactItem><groupId>io.aeron</groupId><artifactId>aeron-driver</artifactId><version>1.46.7</version></artifactItem>
                    <artifactItem><groupId>org.agrona</groupId><artifactId>agrona</artifactId><version>1.23.1</version></artifactItem>
                    <artifactItem><groupId>io.aeron</groupId><artifactId>aeron-client</artifactId><version>1.47.4</version></artifactItem>
                    <artifactItem><groupId>io.aeron</groupId><artifactId>aeron-driver</artifactId><version>1.47.4</version></artifactItem>
                    <artifactItem><groupId>org.agrona</groupId><artifactId>agrona</artifactId><version>2.0.1</version></artifactItem>
                    <artifactItem><groupId>io.aeron</groupId><artifactId>aeron-client</artifactId><version>1.48.11</version></artifactItem>
                    <artifactItem><groupId>io.aeron</groupId><artifactId>aeron-driver</artifactId><version>1.48.11</version></artifactItem>
                    <artifactItem><groupId>org.agrona</groupId><artifactId>agrona</artifactId><version>2.2.4</version></artifactItem>
                    <artifactItem><groupId>io.aeron</groupId><artifactId>aeron-client</artifactId><version>1.49.3</version></artifactItem>
                    <artifactItem><groupId>io.aeron</groupId><artifactId>aeron-driver</artifactId><version>1.49.3</version></artifactItem>
                    <artifactItem><groupId>org.agrona</groupId><artifactId>agrona</artifactId><version>2.3.2</version></artifactItem>
                    <artifactItem><groupId>io.aeron</groupId><artifactId>aeron-client</artifactId><version>1.50.0</version></artifactItem>
                    <artifactItem><groupId>io.aeron</groupId><artifactId>aeron-driver</artifactId><version>1.50.0</version></artifactItem>
                    <artifactItem><groupId>org.agrona</groupId><artifactId>agrona</artifactId><version>2.4.0</version></artifactItem>
                    <artifactItem><groupId>io.aeron</groupId><artifactId>aeron-client</artifactId><version>1.51.0</version></artifactItem>
                    <artifactItem><groupId>io.aeron</groupId><artifactId>aeron-driver</artifactId><version>1.51.0</version></artifactItem>
                    <artifactItem><groupId>org.agrona</groupId><artifactId>agrona</artifactId><version>2.4.1</version></artifactItem>
                  </artifactItems>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
