<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>kvstore</groupId>
    <artifactId>kvstore</artifactId>
    <version>0.7.0</version>
  </parent>
  <artifactId>course</artifactId>
  <name>Course: exercises, quizzes and simulators</name>

  <dependencies>
    <dependency>
      <groupId>kvstore</groupId>
      <artifactId>common</artifactId>
    </dependency>
    <dependency>
      <groupId>kvstore</groupId>
      <artifactId>week1-wal</artifactId>
    </dependency>
    <dependency>
      <groupId>kvstore</groupId>
      <artifactId>week2-lsm</artifactId>
    </dependency>
    <dependency>
      <groupId>kvstore</groupId>
      <artifactId>week3-compaction</artifactId>
    </dependency>
    <dependency>
      <groupId>kvstore</groupId>
      <artifactId>week4-network</artifactId>
    </dependency>
    <dependency>
      <groupId>kvstore</groupId>
      <artifactId>week5-hashing</artifactId>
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
      <groupId>kvstore</groupId>
      <artifactId>week9-cluster</artifactId>
    </dependency>
    <dependency>
      <groupId>kvstore</groupId>
      <artifactId>week10-production</artifactId>
    </dependency>
    <dependency>
      <groupId>kvstore</groupId>
      <artifactId>cli</artifactId>
    </dependency>
    <dependency>
      <groupId>kvstore</groupId>
      <artifactId>benchmarks</artifactId>
    </dependency>
    <dependency>
      <groupId>kvstore</groupId>
      <artifactId>crash-lab</artifactId>
    </dependency>
    <dependency>
      <groupId>kvstore</groupId>
      <artifactId>site</artifactId>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <dependency>
      <groupId>org.jline</groupId>
      <artifactId>jline-reader</artifactId>
    </dependency>
    <dependency>
      <groupId>org.jline</groupId>
      <artifactId>jline-terminal</artifactId>
    </dependency>
    <dependency>
      <groupId>org.eclipse.jgit</groupId>
      <artifactId>org.eclipse.jgit</artifactId>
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
      <!-- Builds the jar that adds the course commands when it is next to kv.jar. Shared libraries are only in kv.jar. -->
      <plugin>
        <artifactId>maven-shade-plugin</artifactId>
        <executions>
          <execution>
            <id>kv</id>
            <phase>package</phase>
            <configuration>
              <outputFile>${project.basedir}/../cli/target/kv-course.jar</outputFile>
              <createDependencyReducedPom>false</createDependencyReducedPom>
              <artifactSet>
                <includes>
                  <include>kvstore:benchmarks</include>
                  <include>kvstore:course</include>
                  <include>kvstore:crash-lab</include>
                  <include>kvstore:site</include>
                  <include>kvstore:week7-raft</include>
                  <include>kvstore:week11-transactions</include>
                  <include>org.apache.commons:*</include>
                  <include>org.commonmark:*</include>
                  <include>org.eclipse.jgit:*</include>
                </includes>
              </artifactSet>
              <!-- These packages are in kv.jar. -->
              <filters combine.children="append">
                <filter>
                  <artifact>kvstore:week7-raft</artifact>
                  <excludes>
                    <exclude>kvstore/linearizable/**</exclude>
                  </excludes>
                </filter>
                <filter>
                  <artifact>kvstore:week11-transactions</artifact>
                  <excludes>
                    <exclude>kvstore/view/**</exclude>
                  </excludes>
                </filter>
                <!-- Of JGit, only the merge algorithm and the licence (about.html) are included. -->
                <filter>
                  <artifact>org.eclipse.jgit:*</artifact>
                  <includes>
                    <include>about.html</include>
                    <include>org/eclipse/jgit/diff/*</include>
                    <include>org/eclipse/jgit/errors/DiffInterruptedException*</include>
                    <include>org/eclipse/jgit/merge/ContentMergeStrategy*</include>
                    <include>org/eclipse/jgit/merge/MergeAlgorithm*</include>
                    <include>org/eclipse/jgit/merge/MergeChunk*</include>
                    <include>org/eclipse/jgit/merge/MergeResult*</include>
                    <include>org/eclipse/jgit/util/IntList*</include>
                    <include>org/eclipse/jgit/util/LongList*</include>
                  </includes>
                </filter>
              </filters>
              <transformers>
                <transformer implementation="org.apache.maven.plugins.shade.resource.AppendingTransformer">
                  <resource>META-INF/LICENSE</resource>
                </transformer>
                <transformer implementation="org.apache.maven.plugins.shade.resource.AppendingTransformer">
                  <resource>META-INF/LICENSE.txt</resource>
                </transformer>
                <transformer implementation="org.apache.maven.plugins.shade.resource.AppendingTransformer">
                  <resource>META-INF/NOTICE</resource>
                </transformer>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ManifestResourceTransformer" />
                <transformer implementation="org.apache.maven.plugins.shade.resource.ServicesResourceTransformer" />
              </transformers>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- Records the inputs of the finished jars, so that ./kv uses them without another build. It must follow the shade plugin. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <?m2e ignore?>
            <id>build-record</id>
            <goals>
              <goal>java</goal>
            </goals>
            <phase>package</phase>
            <configuration>
              <skip>${kv.patch}</skip>
              <mainClass>kvstore.cli.launch.BuildRecord</mainClass>
              <arguments>
                <argument>${project.basedir}/..</argument>
                <!-- The sign makes Maven pass the number as a string. -->
                <argument>+${session.request.startTime.time}</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- Surefire downloads its JUnit provider only to run tests. With this, the first ./kv suffices for testing a week offline. -->
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <?m2e ignore?>
            <id>test-provider</id>
            <goals>
              <goal>get</goal>
            </goals>
            <phase>prepare-package</phase>
            <configuration>
              <artifact>org.apache.maven.surefire:surefire-junit-platform:${surefire.version}</artifact>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- Runs tests marked @Execution(CONCURRENT) in parallel. -->
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <properties>
            <configurationParameters>junit.jupiter.execution.parallel.enabled = true
              junit.jupiter.execution.parallel.config.strategy = fixed
              junit.jupiter.execution.parallel.config.fixed.parallelism = 3
              junit.jupiter.execution.parallel.config.fixed.max-pool-size = 3</configurationParameters>
          </properties>
        </configuration>
      </plugin>
      <!-- Tests that start real nodes are named *IT. All of them are long tests. -->
      <plugin>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <skip>${tests.skip.long}</skip>
          <failIfNoSpecifiedTests>false</failIfNoSpecifiedTests>
          <reuseForks>true</reuseForks>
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
          <artifactId>cli</artifactId>
          <version>${project.version}</version>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
