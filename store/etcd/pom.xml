<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>kvstore</groupId>
    <artifactId>kvstore</artifactId>
    <version>0.9.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>etcd</artifactId>
  <name>Store: etcd's API</name>

  <properties>
    <test.jvm.extra>${test.jvm.sustained}</test.jvm.extra>
  </properties>

  <dependencies>
    <dependency>
      <groupId>kvstore</groupId>
      <artifactId>common</artifactId>
    </dependency>
    <dependency>
      <groupId>kvstore</groupId>
      <artifactId>client</artifactId>
    </dependency>
    <dependency>
      <groupId>kvstore</groupId>
      <artifactId>server</artifactId>
    </dependency>
    <dependency>
      <groupId>kvstore</groupId>
      <artifactId>cluster</artifactId>
    </dependency>
    <dependency>
      <groupId>kvstore</groupId>
      <artifactId>operations</artifactId>
    </dependency>
    <dependency>
      <groupId>kvstore</groupId>
      <artifactId>etcd-protocol</artifactId>
    </dependency>
    <!-- The JSON mapping of the gateway. -->
    <dependency>
      <groupId>com.google.protobuf</groupId>
      <artifactId>protobuf-java-util</artifactId>
    </dependency>
    <dependency>
      <groupId>com.google.code.gson</groupId>
      <artifactId>gson</artifactId>
    </dependency>
    <dependency>
      <groupId>kvstore</groupId>
      <artifactId>test-support</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>test-class-path</id>
            <phase>generate-test-resources</phase>
          </execution>
        </executions>
      </plugin>
      <!-- Tests that start real nodes are named *IT. Those marked @Execution(CONCURRENT) run in parallel. -->
      <plugin>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <failIfNoSpecifiedTests>false</failIfNoSpecifiedTests>
          <forkCount>${tests.forks}</forkCount>
          <reuseForks>true</reuseForks>
          <properties>
            <configurationParameters>junit.jupiter.execution.parallel.enabled = true
              junit.jupiter.execution.parallel.config.strategy = fixed
              junit.jupiter.execution.parallel.config.fixed.parallelism = 2</configurationParameters>
          </properties>
        </configuration>
        <executions>
          <execution>
            <id>real-nodes</id>
            <goals>
              <goal>integration-test</goal>
              <goal>verify</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- Test dependencies are in a profile because a build without tests does not produce them. -->
    <profile>
      <id>tests</id>
      <activation>
        <property>
          <name>!maven.test.skip</name>
        </property>
      </activation>
      <dependencies>
        <dependency>
          <groupId>kvstore</groupId>
          <artifactId>cluster</artifactId>
          <version>${project.version}</version>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
