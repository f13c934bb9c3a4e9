<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>kvstore</groupId>
    <artifactId>kvstore</artifactId>
    <version>0.9.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>admin</artifactId>
  <name>Store: commands for servers and clusters</name>

  <properties>
    <program.directory>${project.basedir}/../../cli/target</program.directory>
  </properties>

  <dependencies>
    <dependency>
      <groupId>kvstore</groupId>
      <artifactId>cli</artifactId>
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
      <groupId>kvstore</groupId>
      <artifactId>standby</artifactId>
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
      <artifactId>etcd</artifactId>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <dependency>
      <groupId>com.google.code.gson</groupId>
      <artifactId>gson</artifactId>
    </dependency>
    <!-- gRPC's releases trail Netty's security fixes. So in kv.jar these replace the Netty inside grpc-netty-shaded, under its package
         names. They must be of the same minor version as that one. -->
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-codec-http2</artifactId>
      <scope>runtime</scope>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-handler-proxy</artifactId>
      <scope>runtime</scope>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>kvstore</groupId>
      <artifactId>test-support</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- Lists the dependencies in kv.jar for the next plugin. The exclusions match those of the shade plugin. -->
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
              <excludeGroupIds>kvstore,com.google.android,com.google.api.grpc,
                com.google.code.findbugs,com.google.j2objc,org.codehaus.mojo</excludeGroupIds>
              <outputScope>false</outputScope>
              <outputAbsoluteArtifactFilename>true</outputAbsoluteArtifactFilename>
              <outputEncoding>UTF-8</outputEncoding>
              <outputFile>${program.directory}/dependencies.txt</outputFile>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- Generates THIRD-PARTY-NOTICES.txt for kv.jar, and libraries.txt for the SBOM of the packages. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>notices</id>
            <goals>
              <goal>java</goal>
            </goals>
            <phase>prepare-package</phase>
            <configuration>
              <skip>${kv.patch}</skip>
              <mainClass>kvstore.cli.notices.ThirdPartyNotices</mainClass>
              <arguments>
                <argument>${program.directory}/dependencies.txt</argument>
                <argument>${project.basedir}/src/main/shade/licenses</argument>
                <argument>${program.directory}</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-shade-plugin</artifactId>
        <executions>
          <execution>
            <id>kv</id>
            <goals>
              <goal>shade</goal>
            </goals>
            <phase>package</phase>
            <configuration>
              <!-- Written next to the module's own jar, which other modules depend on. -->
              <outputFile>${program.directory}/kv.jar</outputFile>
              <createDependencyReducedPom>false</createDependencyReducedPom>
              <artifactSet>
                <excludes>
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
                  <artifact>kvstore:cli</artifact>
                  <excludes>
                    <exclude>kvstore/cli/notices/**</exclude>
                  </excludes>
                </filter>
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
                  <artifact>io.grpc:grpc-netty-shaded</artifact>
                  <excludes>
                    <exclude>io/grpc/netty/shaded/io/netty/**</exclude>
                    <exclude>META-INF/*.versions.properties</exclude>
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
                <transformer implementation="org.apache.maven.plugins.shade.resource.AppendingTransformer">
                  <resource>META-INF/kvjar/io.netty.versions.properties</resource>
                </transformer>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ServicesResourceTransformer" />
                <transformer implementation="org.apache.maven.plugins.shade.resource.ManifestResourceTransformer">
                  <mainClass>kvstore.cli.Main</mainClass>
                  <manifestEntries>
                    <Implementation-Version>${project.version}</Implementation-Version>
                    <!-- JLine uses native code to access the terminal; Java would warn. -->
                    <Enable-Native-Access>ALL-UNNAMED</Enable-Native-Access>
                    <Multi-Release>true</Multi-Release>
                    <!-- Adds the course commands if that jar is next to this one. -->
                    <Class-Path>kv-course.jar</Class-Path>
                  </manifestEntries>
                </transformer>
              </transformers>
            </configuration>
          </execution>
        </executions>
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
