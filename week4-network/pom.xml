<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>kvstore</groupId>
    <artifactId>kvstore</artifactId>
    <version>0.9.0</version>
  </parent>
  <artifactId>week4-network</artifactId>
  <name>Week 4: Redis and gRPC server</name>

  <properties>
    <!-- The tests are shorter than the start of a second JVM. -->
    <tests.forks>1</tests.forks>
  </properties>

  <dependencies>
    <dependency>
      <groupId>kvstore</groupId>
      <artifactId>common</artifactId>
    </dependency>
    <dependency>
      <groupId>kvstore</groupId>
      <artifactId>protocol</artifactId>
    </dependency>
    <dependency>
      <groupId>kvstore</groupId>
      <artifactId>week1-wal</artifactId>
    </dependency>
    <dependency>
      <groupId>kvstore</groupId>
      <artifactId>week3-compaction</artifactId>
    </dependency>
    <dependency>
      <groupId>io.grpc</groupId>
      <artifactId>grpc-netty-shaded</artifactId>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-nop</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>kvstore</groupId>
      <artifactId>week1-wal</artifactId>
      <version>${project.version}</version>
      <classifier>checks</classifier>
      <scope>test</scope>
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
    </plugins>
  </build>
</project>
