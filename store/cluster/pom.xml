<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>kvstore</groupId>
    <artifactId>kvstore</artifactId>
    <version>0.9.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>cluster</artifactId>
  <name>Store: replicated, sharded cluster</name>

  <properties>
    <!-- One JVM, so that the quick integration tests share one cluster. -->
    <node-tests.forks>1</node-tests.forks>
    <!-- Other modules need the test jar. -->
    <tests.unselected.property>skipTests</tests.unselected.property>
  </properties>

  <dependencies>
    <dependency>
      <groupId>kvstore</groupId>
      <artifactId>common</artifactId>
    </dependency>
    <dependency>
      <groupId>kvstore</groupId>
      <artifactId>leveled</artifactId>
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
      <artifactId>redis</artifactId>
    </dependency>
    <dependency>
      <groupId>kvstore</groupId>
      <artifactId>sharded</artifactId>
    </dependency>
    <dependency>
      <groupId>org.apache.ratis</groupId>
      <artifactId>ratis-server</artifactId>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
    </dependency>
    <dependency>
      <groupId>kvstore</groupId>
      <artifactId>standby</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- The course's Raft is test-only, so that no real node can select it. -->
    <dependency>
      <groupId>kvstore</groupId>
      <artifactId>week7-raft</artifactId>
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
      <!-- A test jar for other modules that test with cluster nodes. -->
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <id>nodes-of-tests</id>
            <goals>
              <goal>test-jar</goal>
            </goals>
            <configuration>
              <includes>
                <include>kvstore/cluster/node/FailingDisk.class</include>
                <include>kvstore/cluster/node/TestCluster.class</include>
                <include>kvstore/cluster/ratis/FollowerDisks*.class</include>
              </includes>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- Tests that start real nodes are named *IT. Those marked @Execution(CONCURRENT) run in parallel: each has its own cluster and
           mostly waits for elections. -->
      <plugin>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <failIfNoSpecifiedTests>false</failIfNoSpecifiedTests>
          <forkCount>${node-tests.forks}</forkCount>
          <reuseForks>true</reuseForks>
          <properties>
            <configurationParameters>junit.jupiter.execution.parallel.enabled = true
              junit.jupiter.execution.parallel.config.strategy = fixed
              junit.jupiter.execution.parallel.config.fixed.parallelism = 3
              junit.jupiter.execution.parallel.config.fixed.max-pool-size = 3</configurationParameters>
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
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>test-class-path</id>
            <phase>generate-test-resources</phase>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>io.github.ascopes</groupId>
        <artifactId>protobuf-maven-plugin</artifactId>
        <configuration>
          <importPaths>
            <importPath>${project.basedir}/../../common/protocol/src/main/proto</importPath>
          </importPaths>
        </configuration>
        <executions>
          <execution>
            <id>protocol</id>
            <goals>
              <goal>generate</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-source-plugin</artifactId>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>laboratory</id>
      <properties>
        <!-- The long tests wait for elections more than for a processor. -->
        <node-tests.forks>3</node-tests.forks>
      </properties>
    </profile>
  </profiles>
</project>
