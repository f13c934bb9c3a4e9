<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>kvstore</groupId>
    <artifactId>library</artifactId>
    <version>0.9.0</version>
    <relativePath>../../packages/library/pom.xml</relativePath>
  </parent>
  <artifactId>kvstore-api</artifactId>
  <name>The API that the embedded library and the client share</name>

  <dependencies>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>build-helper-maven-plugin</artifactId>
        <configuration>
          <sources>
            <source>${root}/common/src/main/java</source>
            <source>${root}/store/base/src/main/java</source>
            <source>${root}/store/view/src/main/java</source>
          </sources>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- Gives Javadoc the classes that it does not document. A profile keeps this dependency out of the installed POM. -->
    <profile>
      <id>bundled-modules</id>
      <activation>
        <file>
          <exists>${basedir}/src/main</exists>
        </file>
      </activation>
      <dependencies>
        <dependency>
          <groupId>kvstore</groupId>
          <artifactId>view</artifactId>
          <scope>provided</scope>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
