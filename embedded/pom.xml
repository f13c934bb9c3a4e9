<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>kvstore</groupId>
    <artifactId>kvstore</artifactId>
    <version>0.8.0</version>
  </parent>
  <artifactId>kvstore-embedded</artifactId>
  <name>Embedded library: the API and all engines</name>

  <properties>
    <!-- The unit tests are shorter than the start of a second JVM. -->
    <tests.forks>1</tests.forks>
  </properties>

  <dependencies>
    <dependency>
      <groupId>kvstore</groupId>
      <artifactId>common</artifactId>
    </dependency>
    <dependency>
      <groupId>kvstore</groupId>
      <artifactId>wal</artifactId>
    </dependency>
    <dependency>
      <groupId>kvstore</groupId>
      <artifactId>lsm</artifactId>
    </dependency>
    <dependency>
      <groupId>kvstore</groupId>
      <artifactId>leveled</artifactId>
    </dependency>
    <dependency>
      <groupId>kvstore</groupId>
      <artifactId>view</artifactId>
    </dependency>
    <dependency>
      <groupId>kvstore</groupId>
      <artifactId>test-support</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-nop</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- Deletes the previous build's sources jar, from which stale sources would be picked up. -->
      <plugin>
        <artifactId>maven-clean-plugin</artifactId>
        <executions>
          <execution>
            <id>earlier-sources</id>
            <goals>
              <goal>clean</goal>
            </goals>
            <phase>prepare-package</phase>
            <configuration>
              <excludeDefaultDirectories>true</excludeDefaultDirectories>
              <filesets>
                <fileset>
                  <directory>${project.build.directory}</directory>
                  <includes>
                    <include>*-sources.jar</include>
                  </includes>
                </fileset>
              </filesets>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- Rebuilds the jar; otherwise shading would start from the previous shaded jar and keep its classes. -->
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <forceCreation>true</forceCreation>
          <archive>
            <addMavenDescriptor>false</addMavenDescriptor>
          </archive>
        </configuration>
      </plugin>
      <!-- The classes of our modules, with the engines' service files merged. Libraries stay dependencies. -->
      <plugin>
        <artifactId>maven-shade-plugin</artifactId>
        <executions>
          <execution>
            <id>embedded</id>
            <goals>
              <goal>shade</goal>
            </goals>
            <phase>package</phase>
            <configuration>
              <artifactSet>
                <includes>
                  <include>kvstore:*</include>
                </includes>
              </artifactSet>
              <relocations combine.self="override" />
              <createSourcesJar>true</createSourcesJar>
              <dependencyReducedPomLocation>${project.build.directory}/dependency-reduced-pom.xml</dependencyReducedPomLocation>
              <promoteTransitiveDependencies>true</promoteTransitiveDependencies>
              <filters>
                <filter>
                  <!-- A wider pattern would make the plugin download the sources of every library. -->
                  <artifact>kvstore:*</artifact>
                  <excludes>
                    <exclude>META-INF/MANIFEST.MF</exclude>
                    <exclude>META-INF/maven/**</exclude>
                  </excludes>
                </filter>
              </filters>
              <transformers>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ServicesResourceTransformer" />
                <transformer implementation="org.apache.maven.plugins.shade.resource.ManifestResourceTransformer">
                  <manifestEntries>
                    <Automatic-Module-Name>kvstore</Automatic-Module-Name>
                    <Implementation-Version>${project.version}</Implementation-Version>
                  </manifestEntries>
                </transformer>
              </transformers>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-javadoc-plugin</artifactId>
        <executions>
          <execution>
            <id>javadoc</id>
            <goals>
              <goal>jar</goal>
            </goals>
            <configuration>
              <!-- The packages of the types that appear in the API. -->
              <sourcepath>${project.basedir}/../common/src/main/java;${project.basedir}/../view/src/main/java</sourcepath>
              <excludePackageNames>kvstore.codec:kvstore.directory:kvstore.fields:kvstore.txn:kvstore.optimistic:kvstore.twophase:kvstore.serializable:kvstore.io.sim</excludePackageNames>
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
          </execution>
        </executions>
      </plugin>
      <!-- The installed POM references no parent and none of our modules, so it is self-contained. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>flatten-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>pom</id>
            <goals>
              <goal>flatten</goal>
            </goals>
            <phase>package</phase>
            <configuration>
              <flattenMode>oss</flattenMode>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <failIfNoSpecifiedTests>false</failIfNoSpecifiedTests>
          <!-- The flattened POM changes the base directory to "target". -->
          <workingDirectory>${maven.multiModuleProjectDirectory}/embedded</workingDirectory>
          <systemPropertyVariables>
            <embedded.jar>${project.build.directory}/${project.build.finalName}.jar</embedded.jar>
            <maven.home>${maven.home}</maven.home>
          </systemPropertyVariables>
        </configuration>
        <executions>
          <execution>
            <id>jar</id>
            <goals>
              <goal>integration-test</goal>
              <goal>verify</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
      <!-- Installed even if -Dmaven.install.skip says that the other modules are not. -->
      <plugin>
        <artifactId>maven-install-plugin</artifactId>
        <configuration>
          <skip>false</skip>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
