<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>kvstore</groupId>
    <artifactId>kvstore</artifactId>
    <version>0.7.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>crash-lab</artifactId>
  <name>Crash laboratory: fault injection and planted bugs</name>

  <properties>
    <!-- Another module builds in parallel and uses the other processor. -->
    <tests.forks>1</tests.forks>
    <test.jvm.extra>${test.jvm.sustained}</test.jvm.extra>
  </properties>

  <dependencies>
    <dependency>
      <groupId>kvstore</groupId>
      <artifactId>common</artifactId>
    </dependency>
    <dependency>
      <groupId>kvstore</groupId>
      <artifactId>week1-wal</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>kvstore</groupId>
      <artifactId>week2-lsm</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>kvstore</groupId>
      <artifactId>week3-compaction</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>kvstore</groupId>
      <artifactId>week6-replication</artifactId>
    </dependency>
    <dependency>
      <groupId>kvstore</groupId>
      <artifactId>week7-raft</artifactId>
    </dependency>
    <dependency>
      <groupId>kvstore</groupId>
      <artifactId>week11-transactions</artifactId>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-nop</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>kvstore</groupId>
      <artifactId>test-support</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
