<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>kvstore</groupId>
    <artifactId>kvstore</artifactId>
    <version>0.9.0</version>
  </parent>
  <artifactId>benchmarks</artifactId>
  <name>Benchmarks: workloads, runs, reports</name>

  <properties>
    <!-- Another module builds in parallel and uses the other processor. -->
    <tests.forks>1</tests.forks>
  </properties>

  <dependencies>
    <dependency>
      <groupId>kvstore</groupId>
      <artifactId>common</artifactId>
    </dependency>
    <dependency>
      <groupId>kvstore</groupId>
      <artifactId>base</artifactId>
    </dependency>
    <dependency>
      <groupId>kvstore</groupId>
      <artifactId>wal</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>kvstore</groupId>
      <artifactId>lsm</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>kvstore</groupId>
      <artifactId>leveled</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <dependency>
      <groupId>com.google.code.gson</groupId>
      <artifactId>gson</artifactId>
    </dependency>
    <dependency>
      <groupId>org.apache.commons</groupId>
      <artifactId>commons-rng-sampling</artifactId>
    </dependency>
    <dependency>
      <groupId>org.hdrhistogram</groupId>
      <artifactId>HdrHistogram</artifactId>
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
