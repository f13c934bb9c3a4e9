<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>kvstore</groupId>
    <artifactId>kvstore</artifactId>
    <version>0.7.0</version>
  </parent>
  <artifactId>integration-tests</artifactId>
  <name>Integration tests</name>

  <properties>
    <!-- Starts with the CLI tests, which wait for the launcher to create its CDS archive. -->
    <others.order>alphabetical</others.order>
  </properties>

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
      <artifactId>week12-etcd</artifactId>
    </dependency>
    <dependency>
      <groupId>kvstore</groupId>
      <artifactId>crash-lab</artifactId>
    </dependency>
    <dependency>
      <groupId>kvstore</groupId>
      <artifactId>course</artifactId>
      <exclusions>
        <!-- Avoids a second logger binding, and keeps the output of fault injection tests readable. -->
        <exclusion>
          <groupId>org.slf4j</groupId>
          <artifactId>slf4j-jdk14</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>com.code-intelligence</groupId>
      <artifactId>jazzer-junit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit-junit5</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.platform</groupId>
      <artifactId>junit-platform-launcher</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.ow2.asm</groupId>
      <artifactId>asm</artifactId>
      <scope>test</scope>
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

  <build>
    <plugins>
      <!-- A small heap makes the fuzz tests fail if a length from a file is used unchecked; see docs/labs/damage.md. -->
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <argLine>-Xmx192m ${test.jvm.base} ${test.jvm.speed}</argLine>
          <!-- The fuzzer loads every class on the class path into that heap. No unit test needs these. -->
          <classpathDependencyExcludes>
            <classpathDependencyExclude>com.google.guava:guava</classpathDependencyExclude>
            <classpathDependencyExclude>io.grpc:*</classpathDependencyExclude>
            <classpathDependencyExclude>io.netty:*</classpathDependencyExclude>
            <classpathDependencyExclude>org.apache.ratis:*</classpathDependencyExclude>
          </classpathDependencyExcludes>
        </configuration>
      </plugin>
      <!-- The executions below accumulate their failures in one file, which must not carry over from an earlier build. -->
      <plugin>
        <artifactId>maven-clean-plugin</artifactId>
        <executions>
          <execution>
            <id>earlier-failures</id>
            <goals>
              <goal>clean</goal>
            </goals>
            <phase>pre-integration-test</phase>
            <configuration>
              <excludeDefaultDirectories>true</excludeDefaultDirectories>
              <filesets>
                <fileset>
                  <directory>${project.build.directory}/failsafe-reports</directory>
                  <includes>
                    <include>failsafe-summary.xml</include>
                  </includes>
                </fileset>
              </filesets>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- The tests named *IT run after packaging. Those with a tag that has its own execution are all long tests. Those executions
           verify their results at once, so that the output ends with a failure instead of hiding it above the later tests. -->
      <plugin>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <!-- A test selected by name matches only one of the executions; NamedTestsRan checks that it matched one. -->
          <failIfNoSpecifiedTests>false</failIfNoSpecifiedTests>
        </configuration>
        <executions>
          <execution>
            <id>races</id>
            <goals>
              <goal>integration-test</goal>
              <goal>verify</goal>
            </goals>
            <phase>integration-test</phase>
            <configuration>
              <skip>${tests.skip.long}</skip>
              <groups>races</groups>
              <argLine>${races.jvm.args}</argLine>
            </configuration>
          </execution>
          <execution>
            <id>alone</id>
            <goals>
              <goal>integration-test</goal>
              <goal>verify</goal>
            </goals>
            <phase>integration-test</phase>
            <configuration>
              <skip>${tests.skip.long}</skip>
              <groups>alone</groups>
              <forkCount>1</forkCount>
            </configuration>
          </execution>
          <!-- Wine occupies one JVM and leaves half a processor idle. The simulations run in the other, and share its compiled code. -->
          <execution>
            <id>wine-and-simulations</id>
            <goals>
              <goal>integration-test</goal>
              <goal>verify</goal>
            </goals>
            <phase>integration-test</phase>
            <configuration>
              <skip>${tests.skip.long}</skip>
              <groups>wine | simulation</groups>
              <argLine>${test.jvm.args} ${test.jvm.sustained}</argLine>
              <forkCount>2</forkCount>
              <reuseForks>true</reuseForks>
              <runOrder>reversealphabetical</runOrder>
            </configuration>
          </execution>
          <execution>
            <id>others</id>
            <goals>
              <goal>integration-test</goal>
              <goal>verify</goal>
            </goals>
            <configuration>
              <excludedGroups>races | alone | wine | simulation | ${excludedGroups}</excludedGroups>
              <runOrder>${others.order}</runOrder>
            </configuration>
          </execution>
          <!-- Runs after the tests of all modules; see the class. -->
          <execution>
            <id>named-tests-ran</id>
            <goals>
              <goal>integration-test</goal>
            </goals>
            <phase>post-integration-test</phase>
            <configuration>
              <test>NamedTestsRan</test>
              <systemPropertyVariables>
                <kvstore.quiet>false</kvstore.quiet>
                <kvstore.build.began>${maven.build.timestamp}</kvstore.build.began>
                <kvstore.build.modules>selected ${session.request.selectedProjects}</kvstore.build.modules>
              </systemPropertyVariables>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>laboratory</id>
      <properties>
        <!-- Runs the operator tests after the outage tests instead of beside them. A cluster under load uses the processor for as long
             as it runs, so clusters that slow each other down need more processor time in total. -->
        <others.order>reversealphabetical</others.order>
      </properties>
    </profile>
  </profiles>
</project>
