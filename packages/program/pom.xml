<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>kvstore</groupId>
    <artifactId>kvstore</artifactId>
    <version>0.9.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <!-- Assembles cli/target/kv.jar. Its own classes are build tools, and are in no product. See docs/internals/build.md. -->
  <artifactId>program</artifactId>
  <name>Packaging: kv.jar</name>

  <properties>
    <program.directory>${project.basedir}/../../cli/target</program.directory>
    <!-- The tests are shorter than the start of a second JVM. -->
    <tests.forks>1</tests.forks>
  </properties>

  <dependencies>
    <!-- First, so that its classes take precedence. -->
    <dependency>
      <groupId>kvstore</groupId>
      <artifactId>patches</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>kvstore</groupId>
      <artifactId>course</artifactId>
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
    <finalName>kv-tools</finalName>
    <plugins>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <outputDirectory>${program.directory}</outputDirectory>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <!-- Lists the jars that ./kv merges. The excluded ones are in packages/patches, or unused. -->
          <execution>
            <?m2e ignore?>
            <id>program-class-path</id>
            <goals>
              <goal>build-classpath</goal>
            </goals>
            <phase>prepare-package</phase>
            <configuration>
              <includeScope>runtime</includeScope>
              <excludeGroupIds>io.netty,com.google.api.grpc</excludeGroupIds>
              <excludeArtifactIds>grpc-netty-shaded</excludeArtifactIds>
              <outputEncoding>UTF-8</outputEncoding>
              <outputFile>${project.build.directory}/program.classpath</outputFile>
            </configuration>
          </execution>
          <!-- Surefire downloads its JUnit provider only to run tests. With this, the first ./kv suffices for testing a week offline. -->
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
    </plugins>
  </build>

  <profiles>
    <!-- Builds the self-contained kv.jar, and kv-course.jar. The launchers skip this, because it takes as long as all the compiling. -->
    <profile>
      <id>relocated</id>
      <activation>
        <property>
          <name>!kv.quick</name>
        </property>
      </activation>
      <build>
        <plugins>
          <!-- Lists the libraries in kv.jar for the notices. The exclusions are the unused libraries and those of the course. -->
          <plugin>
            <artifactId>maven-dependency-plugin</artifactId>
            <executions>
              <execution>
                <id>libraries</id>
                <goals>
                  <goal>list</goal>
                </goals>
                <phase>prepare-package</phase>
                <configuration>
                  <includeScope>runtime</includeScope>
                  <excludeGroupIds>kvstore,com.google.android,com.google.api.grpc,com.google.code.findbugs,com.google.j2objc,
                    org.codehaus.mojo,org.apache.commons,org.commonmark,org.eclipse.jgit</excludeGroupIds>
                  <outputScope>false</outputScope>
                  <outputAbsoluteArtifactFilename>true</outputAbsoluteArtifactFilename>
                  <outputEncoding>UTF-8</outputEncoding>
                  <outputFile>${project.build.directory}/dependencies.txt</outputFile>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-shade-plugin</artifactId>
            <configuration>
              <createDependencyReducedPom>false</createDependencyReducedPom>
              <!-- Libraries are relocated to avoid clashes with those of an application that has this jar on its class path. The
                   exceptions have native code bound to class names: LZ4, Zstandard and part of JLine. The first matching rule
                   applies. Avoid "excludes" and "rawString" here: they are evaluated for every name, which doubles the time. -->
              <relocations>
                <relocation>
                  <pattern>com.github.benmanes</pattern>
                  <shadedPattern>kvjar.com.github.benmanes</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>com.google</pattern>
                  <shadedPattern>kvjar.com.google</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>de.siegmar</pattern>
                  <shadedPattern>kvjar.de.siegmar</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>io.grpc</pattern>
                  <shadedPattern>kvjar.io.grpc</shadedPattern>
                </relocation>
                <relocation>
                  <!-- Matches io.netty.versions.properties; a pattern cannot contain a literal dot. -->
                  <pattern>META-INF/io</pattern>
                  <shadedPattern>META-INF/kvjar/io</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>io.perfmark</pattern>
                  <shadedPattern>kvjar.io.perfmark</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>io.prometheus</pattern>
                  <shadedPattern>kvjar.io.prometheus</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>me.tongfei</pattern>
                  <shadedPattern>kvjar.me.tongfei</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>org.HdrHistogram</pattern>
                  <shadedPattern>kvjar.org.HdrHistogram</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>org.apache.commons.io</pattern>
                  <shadedPattern>kvjar.org.apache.commons.io</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>org.apache.commons.rng</pattern>
                  <shadedPattern>kvjar.org.apache.commons.rng</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>org.apache.ratis</pattern>
                  <shadedPattern>kvjar.org.apache.ratis</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>org.bouncycastle</pattern>
                  <shadedPattern>kvjar.org.bouncycastle</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>org.commonmark</pattern>
                  <shadedPattern>kvjar.org.commonmark</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>org.eclipse.jgit</pattern>
                  <shadedPattern>kvjar.org.eclipse.jgit</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>org.jline.nativ</pattern>
                  <shadedPattern>org.jline.nativ</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>org.jline</pattern>
                  <shadedPattern>kvjar.org.jline</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>org.reactivestreams</pattern>
                  <shadedPattern>kvjar.org.reactivestreams</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>org.slf4j</pattern>
                  <shadedPattern>kvjar.org.slf4j</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>software.amazon</pattern>
                  <shadedPattern>kvjar.software.amazon</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>META-INF.jline</pattern>
                  <shadedPattern>META-INF.kvjar.jline</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>picocli</pattern>
                  <shadedPattern>kvjar.picocli</shadedPattern>
                </relocation>
              </relocations>
              <filters>
                <filter>
                  <artifact>org.apache.ratis:ratis-common</artifact>
                  <excludes>
                    <!-- Replaced by packages/patches. -->
                    <exclude>org/apache/ratis/util/JmxRegister.class</exclude>
                  </excludes>
                </filter>
                <filter>
                  <!-- Used only to encode certificates. Keys and signatures use the JDK's providers. -->
                  <artifact>org.bouncycastle:bcprov-jdk18on</artifact>
                  <includes>
                    <include>org/bouncycastle/asn1/*</include>
                    <include>org/bouncycastle/asn1/x500/**</include>
                    <include>org/bouncycastle/asn1/x509/*</include>
                    <include>org/bouncycastle/**/*ObjectIdentifiers.class</include>
                    <include>org/bouncycastle/crypto/Digest.class</include>
                    <include>org/bouncycastle/util/**</include>
                  </includes>
                </filter>
                <filter>
                  <artifact>*:*</artifact>
                  <excludes>
                    <exclude>META-INF/*.SF</exclude>
                    <exclude>META-INF/*.DSA</exclude>
                    <exclude>META-INF/*.RSA</exclude>
                    <exclude>META-INF/**/MANIFEST.MF</exclude>
                    <exclude>META-INF/jline/**</exclude>
                    <exclude>META-INF/maven/**</exclude>
                    <exclude>META-INF/native-image/**</exclude>
                    <!-- Netty's native code, which is bound to class names. JDK sockets are used instead. -->
                    <exclude>META-INF/native/**</exclude>
                    <exclude>META-INF/proguard/**</exclude>
                    <exclude>META-INF/services/org.jline.*</exclude>
                    <exclude>META-INF/services/reactor.*</exclude>
                    <exclude>META-INF/versions/*/module-info.class</exclude>
                    <exclude>*.proto</exclude>
                    <!-- Ratis' bundled gRPC is unused, because its messages use another transport. -->
                    <exclude>org/apache/ratis/thirdparty/com/google/gson/**</exclude>
                    <exclude>org/apache/ratis/thirdparty/io/grpc/**</exclude>
                    <exclude>org/apache/ratis/thirdparty/io/netty/bootstrap/**</exclude>
                    <exclude>org/apache/ratis/thirdparty/io/netty/channel/**</exclude>
                    <exclude>org/apache/ratis/thirdparty/io/netty/handler/**</exclude>
                    <exclude>org/apache/ratis/thirdparty/io/netty/resolver/**</exclude>
                    <exclude>android/**</exclude>
                    <exclude>google/**/*.proto</exclude>
                    <exclude>grpc/**/*.proto</exclude>
                    <exclude>module-info.class</exclude>
                    <exclude>ratis-version.properties</exclude>
                  </excludes>
                </filter>
              </filters>
            </configuration>
            <executions>
              <execution>
                <id>kv</id>
                <goals>
                  <goal>shade</goal>
                </goals>
                <configuration>
                  <outputFile>${program.directory}/kv.jar</outputFile>
                  <artifactSet>
                    <excludes>
                      <exclude>kvstore:program</exclude>
                      <!-- In kv-course.jar. -->
                      <exclude>kvstore:benchmarks</exclude>
                      <exclude>kvstore:course</exclude>
                      <exclude>kvstore:crash-lab</exclude>
                      <exclude>kvstore:site</exclude>
                      <exclude>kvstore:week4-*</exclude>
                      <exclude>kvstore:week5-*</exclude>
                      <exclude>kvstore:week6-*</exclude>
                      <exclude>kvstore:week7-*</exclude>
                      <exclude>kvstore:week9-*</exclude>
                      <exclude>kvstore:week1?-*</exclude>
                      <exclude>org.apache.commons:*</exclude>
                      <exclude>org.commonmark:*</exclude>
                      <exclude>org.eclipse.jgit:*</exclude>
                      <!-- In packages/patches. -->
                      <exclude>io.grpc:grpc-netty-shaded</exclude>
                      <exclude>io.netty:*</exclude>
                      <!-- Compile-time annotations, and messages of unused services. -->
                      <exclude>com.google.android:annotations</exclude>
                      <exclude>com.google.api.grpc:proto-google-common-protos</exclude>
                      <exclude>com.google.code.findbugs:jsr305</exclude>
                      <exclude>com.google.j2objc:j2objc-annotations</exclude>
                      <exclude>org.codehaus.mojo:animal-sniffer-annotations</exclude>
                    </excludes>
                  </artifactSet>
                  <filters combine.children="append">
                    <filter>
                      <artifact>software.amazon.awssdk:*</artifact>
                      <excludes>
                        <!-- The endpoints of all AWS services, and the sources and test data of the SDK's own build. -->
                        <exclude>software/amazon/awssdk/regions/internal/region/endpoints.json</exclude>
                        <exclude>software/amazon/awssdk/regions/servicemetadata/**</exclude>
                        <exclude>software/amazon/awssdk/services/s3/bucketaddressingsep/**</exclude>
                        <exclude>**/VersionInfo.java*</exclude>
                        <exclude>mime.types</exclude>
                      </excludes>
                    </filter>
                    <filter>
                      <artifact>org.apache.ratis:ratis-thirdparty-misc</artifact>
                      <excludes>
                        <!-- It would be mistaken for the version of the Netty that serves the ports. -->
                        <exclude>META-INF/*.versions.properties</exclude>
                        <!-- Duplicates of files in grpc-netty-shaded and jspecify. -->
                        <exclude>META-INF/license/**</exclude>
                        <exclude>org/jspecify/**</exclude>
                      </excludes>
                    </filter>
                    <filter>
                      <!-- Files of the same name would hide each other, and the survivor would look like the license of kvstore. -->
                      <artifact>*:*</artifact>
                      <excludes>
                        <exclude>META-INF/DEPENDENCIES</exclude>
                        <exclude>META-INF/INDEX.LIST</exclude>
                        <exclude>META-INF/*LICENSE*</exclude>
                        <exclude>META-INF/NOTICE*</exclude>
                      </excludes>
                    </filter>
                  </filters>
                  <transformers>
                    <transformer implementation="org.apache.maven.plugins.shade.resource.IncludeResourceTransformer">
                      <resource>META-INF/THIRD-PARTY-NOTICES.txt</resource>
                      <file>${program.directory}/THIRD-PARTY-NOTICES.txt</file>
                    </transformer>
                    <transformer implementation="org.apache.maven.plugins.shade.resource.IncludeResourceTransformer">
                      <resource>META-INF/kvjar/jline/providers/dumb</resource>
                      <file>${project.basedir}/src/main/shade/jline-providers/dumb</file>
                    </transformer>
                    <transformer implementation="org.apache.maven.plugins.shade.resource.IncludeResourceTransformer">
                      <resource>META-INF/kvjar/jline/providers/exec</resource>
                      <file>${project.basedir}/src/main/shade/jline-providers/exec</file>
                    </transformer>
                    <transformer implementation="org.apache.maven.plugins.shade.resource.IncludeResourceTransformer">
                      <resource>META-INF/kvjar/jline/providers/jni</resource>
                      <file>${project.basedir}/src/main/shade/jline-providers/jni</file>
                    </transformer>
                    <transformer implementation="org.apache.maven.plugins.shade.resource.ServicesResourceTransformer" />
                    <transformer implementation="org.apache.maven.plugins.shade.resource.ManifestResourceTransformer">
                      <mainClass>kvstore.cli.Main</mainClass>
                      <manifestEntries>
                        <Implementation-Version>${project.version}</Implementation-Version>
                        <!-- JLine uses native code to access the terminal; Java would warn. -->
                        <Enable-Native-Access>ALL-UNNAMED</Enable-Native-Access>
                        <Enable-Final-Field-Mutation>ALL-UNNAMED</Enable-Final-Field-Mutation>
                        <Multi-Release>true</Multi-Release>
                        <!-- Adds the course commands if that jar is next to this one. -->
                        <Class-Path>kv-course.jar</Class-Path>
                      </manifestEntries>
                    </transformer>
                  </transformers>
                </configuration>
              </execution>
              <!-- Adds the course commands when it is next to kv.jar. Shared libraries are only in kv.jar. -->
              <execution>
                <id>kv-course</id>
                <goals>
                  <goal>shade</goal>
                </goals>
                <configuration>
                  <outputFile>${program.directory}/kv-course.jar</outputFile>
                  <artifactSet>
                    <includes>
                      <include>kvstore:benchmarks</include>
                      <include>kvstore:course</include>
                      <include>kvstore:crash-lab</include>
                      <include>kvstore:site</include>
                      <include>kvstore:week4-*</include>
                      <include>kvstore:week5-*</include>
                      <include>kvstore:week6-*</include>
                      <include>kvstore:week7-*</include>
                      <include>kvstore:week9-*</include>
                      <include>kvstore:week1?-*</include>
                      <include>org.apache.commons:*</include>
                      <include>org.commonmark:*</include>
                      <include>org.eclipse.jgit:*</include>
                    </includes>
                    <excludes>
                      <exclude>kvstore:program</exclude>
                    </excludes>
                  </artifactSet>
                  <filters combine.children="append">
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
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <!-- Generates THIRD-PARTY-NOTICES.txt for kv.jar, and libraries.txt for the SBOM of the packages. -->
              <execution>
                <?m2e ignore?>
                <id>notices</id>
                <goals>
                  <goal>java</goal>
                </goals>
                <phase>prepare-package</phase>
                <configuration>
                  <mainClass>kvstore.build.notices.ThirdPartyNotices</mainClass>
                  <arguments>
                    <argument>${project.build.directory}/dependencies.txt</argument>
                    <argument>${project.basedir}/src/main/shade/licenses</argument>
                    <argument>${program.directory}</argument>
                  </arguments>
                </configuration>
              </execution>
              <!-- Records the inputs of the finished jars, so that ./kv uses them without another build. It must follow the shade plugin. -->
              <execution>
                <?m2e ignore?>
                <id>build-record</id>
                <goals>
                  <goal>java</goal>
                </goals>
                <phase>package</phase>
                <configuration>
                  <mainClass>kvstore.build.launch.BuildRecord</mainClass>
                  <arguments>
                    <argument>${project.basedir}/../..</argument>
                    <!-- The sign makes Maven pass the number as a string. -->
                    <argument>+${session.request.startTime.time}</argument>
                  </arguments>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
