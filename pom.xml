<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>kvstore</groupId>
    <artifactId>versions</artifactId>
    <version>0.9.0</version>
    <relativePath>versions.xml</relativePath>
  </parent>
  <artifactId>kvstore</artifactId>
  <packaging>pom</packaging>
  <name>Distributed key-value store</name>
  <description>A key-value store in Java, built week by week: each milestone is a module of its own.</description>

  <!-- In reading order: each module may use those above it, never those below. The main code in store/ uses no week. -->
  <modules>
    <module>integration-tests/test-support</module>
    <module>common</module>
    <module>common/protocol</module>
    <module>week1-wal</module>
    <module>week2-lsm</module>
    <module>week3-compaction</module>
    <module>week4-network</module>
    <module>week5-hashing</module>
    <module>week6-replication</module>
    <module>week7-raft</module>
    <module>week9-cluster</module>
    <module>week10-production</module>
    <module>week11-transactions</module>
    <module>week12-etcd</module>
    <module>store/base</module>
    <module>store/wal</module>
    <module>store/lsm</module>
    <module>store/leveled</module>
    <module>store/view</module>
    <module>store/client</module>
    <module>store/server</module>
    <module>store/redis</module>
    <module>store/sharded</module>
    <module>store/standby</module>
    <module>store/cluster</module>
    <module>store/operations</module>
    <module>store/etcd-protocol</module>
    <module>store/etcd</module>
    <module>store/api</module>
    <module>embedded</module>
    <module>client</module>
    <module>kafka-streams</module>
    <module>cli</module>
    <module>cli/admin</module>
    <module>benchmarks</module>
    <module>course/crash-lab</module>
    <module>course/site</module>
    <module>course</module>
    <module>packages/patches</module>
    <module>packages/program</module>
    <module>integration-tests</module>
  </modules>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2026-01-01T00:00:00Z</project.build.outputTimestamp>
    <!-- Test JVM options. A small heap exposes leaks. Using only the C1 compiler halves the time, because most tests finish before C2 would
         pay off, and skipping bytecode verification shortens the start of each JVM. -->
    <test.jvm.speed>-XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote</test.jvm.speed>
    <!-- Java would warn about the native code of LZ4 and Netty, and about protobuf's use of Unsafe. -->
    <test.jvm.base>--enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow</test.jvm.base>
    <test.jvm.args>-Xms256m -Xmx768m ${test.jvm.base} ${test.jvm.speed} ${test.jvm.extra}</test.jvm.args>
    <!-- Modules whose large samples compute for minutes set the first property to the second, with which the laboratory enables C2. -->
    <test.jvm.extra />
    <test.jvm.sustained />
    <!-- Marks the processes that a test JVM starts; see kvstore.suite.OrphanReaper. -->
    <test.jvm.mark>${project.basedir} ${maven.build.timestamp} ${surefire.forkNumber}</test.jvm.mark>
    <!-- For race tests, which need the reorderings of the C2 compiler. -->
    <races.jvm.args>-Xmx768m ${test.jvm.base}</races.jvm.args>

    <!-- Whether only failing tests show their output; see kvstore.suite.QuietOutput. -->
    <kvstore.quiet>true</kvstore.quiet>

    <!-- How many JVMs run the unit tests of a module: most tests keep one processor busy. -->
    <tests.forks>2</tests.forks>

    <!-- Whether integration tests reuse JVMs. The laboratory profile gives each class its own JVM, so that leftovers such as hundreds of
         loaded engines do not slow down other classes. -->
    <tests.share.jvm>true</tests.share.jvm>

    <!-- Leaves out the tests marked @LongTest. The profiles "laboratory", "suite", "named-test" and "named-integration-test" include them. -->
    <excludedGroups>long</excludedGroups>
    <tests.skip.long>true</tests.skip.long>
    <!-- Long tests start nodes from the jar, so their profiles make ./kv include a server's classes in its first archive. -->
    <tests.record>command</tests.record>

    <!-- Matches "make-upstream [week2-lsm, cli]", Maven's description of a build, if -pl selects only other modules than this one. -->
    <tests.unselected>^make-upstream (?!\[\])(?!.*(?&lt;![\w-])(kvstore-)?${project.basedir.name}(?![\w-])).*</tests.unselected>
    <!-- The property that is then set. A module with a test jar names skipTests instead, so that its tests are still compiled. -->
    <tests.unselected.property>maven.test.skip</tests.unselected.property>
  </properties>

  <!-- Every module has these: null annotations to compile, and JUnit and AssertJ to test. -->
  <dependencies>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <artifactId>maven-clean-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-resources-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-compiler-plugin</artifactId>
          <!-- This version also recompiles a module whose dependency changed in an earlier build. ./kv relies on that. -->
          <version>3.16.0</version>
          <configuration>
            <showWarnings>true</showWarnings>
            <failOnWarning>true</failOnWarning>
            <compilerArgs>
              <arg>-Xlint:all,-processing,-serial</arg>
              <!-- Concatenates with StringBuilder instead of invokedynamic, whose bootstrap costs a short-lived process more than it
                   saves. -->
              <arg>-XDstringConcat=inline</arg>
            </compilerArgs>
          </configuration>
        </plugin>
        <plugin>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>${surefire.version}</version>
          <configuration>
            <argLine>${test.jvm.args}</argLine>
            <environmentVariables>
              <KVSTORE_TEST_JVM>${test.jvm.mark}</KVSTORE_TEST_JVM>
            </environmentVariables>
            <systemPropertyVariables>
              <kvstore.quiet>${kvstore.quiet}</kvstore.quiet>
            </systemPropertyVariables>
            <trimStackTrace>false</trimStackTrace>
            <forkCount>${tests.forks}</forkCount>
            <!-- File system order might run one of the slowest classes last. -->
            <runOrder>alphabetical</runOrder>
            <!-- Fails hung tests. The limit covers all classes in one JVM, on a slow machine. -->
            <forkedProcessTimeoutInSeconds>3600</forkedProcessTimeoutInSeconds>
          </configuration>
        </plugin>
        <plugin>
          <artifactId>maven-failsafe-plugin</artifactId>
          <version>${surefire.version}</version>
          <configuration>
            <argLine>${test.jvm.args}</argLine>
            <environmentVariables>
              <KVSTORE_TEST_JVM>${test.jvm.mark}</KVSTORE_TEST_JVM>
              <KVSTORE_RECORD>${tests.record}</KVSTORE_RECORD>
            </environmentVariables>
            <systemPropertyVariables>
              <kvstore.quiet>${kvstore.quiet}</kvstore.quiet>
            </systemPropertyVariables>
            <trimStackTrace>false</trimStackTrace>
            <!-- Some of these tests keep one processor busy, and others wait for a disk, an election or a browser. -->
            <forkCount>3</forkCount>
            <reuseForks>${tests.share.jvm}</reuseForks>
            <!-- File system order might run one of the slowest classes last, leaving a processor idle. -->
            <runOrder>alphabetical</runOrder>
            <forkedProcessTimeoutInSeconds>3600</forkedProcessTimeoutInSeconds>
          </configuration>
        </plugin>
        <plugin>
          <artifactId>maven-jar-plugin</artifactId>
          <version>3.5.1</version>
        </plugin>
        <plugin>
          <artifactId>maven-source-plugin</artifactId>
          <version>3.5.0</version>
          <executions>
            <execution>
              <id>sources</id>
              <goals>
                <goal>jar-no-fork</goal>
              </goals>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <artifactId>maven-javadoc-plugin</artifactId>
          <version>3.12.0</version>
          <configuration>
            <doclint>all,-missing</doclint>
            <failOnWarnings>true</failOnWarnings>
            <quiet>true</quiet>
            <notimestamp>true</notimestamp>
            <!-- The process exits before the C2 compiler would pay off. -->
            <additionalJOptions>
              <additionalJOption>-J-XX:TieredStopAtLevel=1</additionalJOption>
              <additionalJOption>-J-XX:+UseSerialGC</additionalJOption>
            </additionalJOptions>
            <!-- Links to Java's own documentation would need the network. -->
            <detectJavaApiLink>false</detectJavaApiLink>
            <detectOfflineLinks>false</detectOfflineLinks>
          </configuration>
          <executions>
            <execution>
              <id>javadoc</id>
              <goals>
                <goal>jar</goal>
              </goals>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>flatten-maven-plugin</artifactId>
          <version>1.10.2</version>
        </plugin>
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>exec-maven-plugin</artifactId>
          <version>3.8.1</version>
        </plugin>
        <plugin>
          <artifactId>maven-dependency-plugin</artifactId>
          <version>3.11.0</version>
          <executions>
            <!-- Records the test class path, with which "kv learn" runs a week's tests without Maven. -->
            <execution>
              <id>test-class-path</id>
              <goals>
                <goal>build-classpath</goal>
              </goals>
              <phase>none</phase>
              <configuration>
                <includeScope>test</includeScope>
                <outputFile>${project.build.directory}/test.classpath</outputFile>
              </configuration>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>io.github.ascopes</groupId>
          <artifactId>protobuf-maven-plugin</artifactId>
          <version>5.1.14</version>
          <configuration>
            <protoc>${protoc.version}</protoc>
            <embedSourcesInClassOutputs>false</embedSourcesInClassOutputs>
            <plugins>
              <plugin kind="binary-maven">
                <groupId>io.grpc</groupId>
                <artifactId>protoc-gen-grpc-java</artifactId>
                <version>${grpc.version}</version>
                <options>@generated=omit</options>
              </plugin>
            </plugins>
          </configuration>
        </plugin>
        <plugin>
          <artifactId>maven-shade-plugin</artifactId>
          <version>3.6.2</version>
        </plugin>
        <plugin>
          <artifactId>maven-install-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-deploy-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-site-plugin</artifactId>
          <version>3.22.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-enforcer-plugin</artifactId>
          <version>3.8.0</version>
        </plugin>
        <plugin>
          <groupId>com.diffplug.spotless</groupId>
          <artifactId>spotless-maven-plugin</artifactId>
          <version>3.12.0</version>
          <configuration>
            <java>
              <includes>
                <include>src/*/java/**/*.java</include>
              </includes>
              <palantirJavaFormat>
                <version>${palantir-java-format.version}</version>
              </palantirJavaFormat>
              <removeUnusedImports />
              <endWithNewline />
            </java>
            <pom>
              <sortPom>
                <expandEmptyElements>false</expandEmptyElements>
                <spaceBeforeCloseEmptyElement>true</spaceBeforeCloseEmptyElement>
                <lineSeparator>\n</lineSeparator>
              </sortPom>
            </pom>
          </configuration>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <!-- Makes "mvn test -pl week2-lsm" run that module's tests only. .mvn/maven.config adds also-make, so that the command works in a
           fresh clone. The modules that are built only as dependencies neither compile nor run their tests. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>build-helper-maven-plugin</artifactId>
        <version>3.9.1</version>
        <executions>
          <execution>
            <id>select-tests</id>
            <goals>
              <goal>regex-properties</goal>
            </goals>
            <phase>generate-test-sources</phase>
            <configuration>
              <!-- A value that does not match is kept, and counts as false. -->
              <regexPropertySettings>
                <regexPropertySetting>
                  <name>skipTests</name>
                  <value>${session.request.makeBehavior} ${session.request.selectedProjects}</value>
                  <regex>${tests.unselected}</regex>
                  <replacement>true</replacement>
                  <failIfNoMatch>false</failIfNoMatch>
                </regexPropertySetting>
                <regexPropertySetting>
                  <name>${tests.unselected.property}</name>
                  <value>${session.request.makeBehavior} ${session.request.selectedProjects}</value>
                  <regex>${tests.unselected}</regex>
                  <replacement>true</replacement>
                  <failIfNoMatch>false</failIfNoMatch>
                </regexPropertySetting>
                <!-- Without -pl, most modules lack the test that -Dtest names. kvstore.suite.NamedTestExists then rejects a mistyped name. -->
                <regexPropertySetting>
                  <name>surefire.failIfNoSpecifiedTests</name>
                  <value>selected ${session.request.selectedProjects}</value>
                  <regex>^selected (?!\[\]).*</regex>
                  <replacement>true</replacement>
                  <failIfNoMatch>false</failIfNoMatch>
                </regexPropertySetting>
              </regexPropertySettings>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-enforcer-plugin</artifactId>
        <executions>
          <execution>
            <id>tools</id>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <requireJavaVersion>
                  <version>[25,)</version>
                </requireJavaVersion>
                <requireMavenVersion>
                  <!-- Prereleases of Maven 4 sort below "4". .mvn/run and kv.cmd check the same range. -->
                  <version>[3.10.0,3.999)</version>
                </requireMavenVersion>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- Installed modules need their whole chain of parents. -->
      <plugin>
        <artifactId>maven-install-plugin</artifactId>
        <executions>
          <execution>
            <id>versions</id>
            <goals>
              <goal>install-file</goal>
            </goals>
            <phase>install</phase>
            <inherited>false</inherited>
            <configuration>
              <file>${project.basedir}/versions.xml</file>
              <pomFile>${project.basedir}/versions.xml</pomFile>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- Compiles a week's simulator, checker or adapter from src/support, so that src/main has only what a learner should read. A module
         of their own is not possible: they use the week's classes, and the week's tests use them. -->
    <profile>
      <id>support-sources</id>
      <activation>
        <file>
          <exists>${basedir}/src/support</exists>
        </file>
      </activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>build-helper-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>support-sources</id>
                <goals>
                  <goal>add-source</goal>
                </goals>
                <configuration>
                  <sources>
                    <source>src/support/java</source>
                  </sources>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- Creates an empty class directory in a module that has only tests. The compiler and jar plugins warn about a missing one. -->
    <profile>
      <id>no-sources</id>
      <activation>
        <file>
          <missing>${basedir}/src/main</missing>
        </file>
      </activation>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-resources-plugin</artifactId>
            <executions>
              <execution>
                <id>class-directory</id>
                <goals>
                  <goal>copy-resources</goal>
                </goals>
                <phase>process-resources</phase>
                <configuration>
                  <outputDirectory>${project.build.outputDirectory}</outputDirectory>
                  <resources>
                    <resource>
                      <directory>src</directory>
                      <excludes>
                        <exclude>**</exclude>
                      </excludes>
                    </resource>
                  </resources>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- Modules that only benchmarks/run needs, so that normal builds do not download third-party stores. -->
    <profile>
      <id>benchmarks</id>
      <modules>
        <module>benchmarks/clusters</module>
        <module>benchmarks/parts</module>
        <module>benchmarks/peers</module>
      </modules>
    </profile>
    <!-- The controlled thread schedules, which need Fray. See docs/labs/schedules.md. -->
    <profile>
      <id>schedules</id>
      <modules>
        <module>integration-tests/schedules</module>
      </modules>
    </profile>
    <!-- Runs soak experiments instead of the tests, for -Dsoak.minutes. See docs/labs/soak.md. -->
    <profile>
      <id>soak</id>
      <properties>
        <kvstore.quiet>false</kvstore.quiet>
        <tests.record>server</tests.record>
      </properties>
      <build>
        <pluginManagement>
          <plugins>
            <plugin>
              <artifactId>maven-surefire-plugin</artifactId>
              <configuration>
                <skipTests>true</skipTests>
              </configuration>
            </plugin>
            <plugin>
              <artifactId>maven-failsafe-plugin</artifactId>
              <configuration>
                <includes>
                  <include>kvstore/soak/Soak.java</include>
                </includes>
                <forkedProcessTimeoutInSeconds>0</forkedProcessTimeoutInSeconds>
              </configuration>
            </plugin>
          </plugins>
        </pluginManagement>
      </build>
    </profile>
    <!-- A test that is selected by name runs whatever its tier, and shows its output. -->
    <profile>
      <id>named-test</id>
      <activation>
        <property>
          <name>test</name>
        </property>
      </activation>
      <properties>
        <kvstore.quiet>false</kvstore.quiet>
        <excludedGroups>nothing</excludedGroups>
        <tests.skip.long>false</tests.skip.long>
        <tests.record>server</tests.record>
      </properties>
    </profile>
    <profile>
      <id>named-integration-test</id>
      <activation>
        <property>
          <name>it.test</name>
        </property>
      </activation>
      <properties>
        <kvstore.quiet>false</kvstore.quiet>
        <excludedGroups>nothing</excludedGroups>
        <tests.skip.long>false</tests.skip.long>
        <tests.record>server</tests.record>
      </properties>
    </profile>
    <!-- With -Dkvstore.suite, .ci/suites selects the tests; see kvstore.suite.SuiteFilter. -->
    <profile>
      <id>suite</id>
      <activation>
        <property>
          <name>kvstore.suite</name>
        </property>
      </activation>
      <properties>
        <excludedGroups>nothing</excludedGroups>
        <tests.skip.long>false</tests.skip.long>
        <tests.record>server</tests.record>
      </properties>
    </profile>
    <!-- Runs all three tiers, with large samples; see kvstore.repeat.LongTest and kvstore.repeat.Sample. -->
    <profile>
      <id>laboratory</id>
      <properties>
        <kvstore.quiet>false</kvstore.quiet>
        <excludedGroups>nothing</excludedGroups>
        <tests.skip.long>false</tests.skip.long>
        <tests.record>server</tests.record>
        <tests.share.jvm>false</tests.share.jvm>
        <!-- C2 inlines little, which shortens its own work. -->
        <test.jvm.sustained>-XX:TieredStopAtLevel=4 -XX:MaxInlineLevel=4 -XX:FreqInlineSize=80 -XX:InlineSmallCode=600</test.jvm.sustained>
      </properties>
      <build>
        <pluginManagement>
          <plugins>
            <plugin>
              <artifactId>maven-surefire-plugin</artifactId>
              <configuration>
                <systemPropertyVariables>
                  <kvstore.laboratory>true</kvstore.laboratory>
                </systemPropertyVariables>
              </configuration>
            </plugin>
            <plugin>
              <artifactId>maven-failsafe-plugin</artifactId>
              <configuration>
                <systemPropertyVariables>
                  <kvstore.laboratory>true</kvstore.laboratory>
                </systemPropertyVariables>
              </configuration>
            </plugin>
          </plugins>
        </pluginManagement>
      </build>
    </profile>
    <!-- Static analysis, run by ".ci/analyze". It uses javac internals, so a newer JDK may need newer analyzers. "mvn spotless:apply"
         fixes the formatting. Without that script, each compilation reloads the analyzers and ends before C2 would pay off, so
         .mvn/jvm.config disables C2, which halves the time, and skips bytecode verification of the tools, which saves another sixth. -->
    <profile>
      <id>static-analysis</id>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-enforcer-plugin</artifactId>
            <executions>
              <execution>
                <id>dependencies</id>
                <goals>
                  <goal>enforce</goal>
                </goals>
                <configuration>
                  <rules>
                    <dependencyConvergence />
                  </rules>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>com.diffplug.spotless</groupId>
            <artifactId>spotless-maven-plugin</artifactId>
            <executions>
              <execution>
                <goals>
                  <goal>check</goal>
                </goals>
                <phase>validate</phase>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <annotationProcessorPaths>
                <path>
                  <groupId>com.google.errorprone</groupId>
                  <artifactId>error_prone_core</artifactId>
                  <version>${errorprone.version}</version>
                </path>
                <path>
                  <groupId>com.uber.nullaway</groupId>
                  <artifactId>nullaway</artifactId>
                  <version>${nullaway.version}</version>
                </path>
              </annotationProcessorPaths>
              <compilerArgs combine.children="append">
                <arg>-XDcompilePolicy=simple</arg>
                <arg>--should-stop=ifError=FLOW</arg>
                <arg>-Xplugin:ErrorProne -XepExcludedPaths:.*/generated-sources/.* -Xep:NullAway:ERROR -XepOpt:NullAway:OnlyNullMarked=true</arg>
              </compilerArgs>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
