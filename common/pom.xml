<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.odradek</groupId><artifactId>odradek</artifactId><version>0.6.0-SNAPSHOT</version></parent>
  <artifactId>odradek-common</artifactId>
  <name>Odradek :: common</name>
  <description>The file system, time and configuration types that the libraries of Odradek share.</description>
  <properties><unpublished>false</unpublished></properties>
  <dependencies>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <!-- Bounded caches. -->
    <dependency><groupId>com.github.ben-manes.caffeine</groupId><artifactId>caffeine</artifactId></dependency>
    <!-- Skips byte-order marks. -->
    <dependency><groupId>commons-io</groupId><artifactId>commons-io</artifactId></dependency>
    <!-- The edit distance of misspelt names, which needs no other library. -->
    <dependency>
      <groupId>org.apache.commons</groupId><artifactId>commons-text</artifactId>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <!-- Reads PEM keys in all their formats. It is large, so the modules that use the class Pem declare it themselves. -->
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId><optional>true</optional></dependency>
    <dependency><groupId>io.odradek</groupId><artifactId>odradek-testing</artifactId></dependency>
  </dependencies>
  <build>
    <resources>
      <resource><directory>src/main/resources</directory><filtering>true</filtering></resource>
    </resources>
  </build>
  <profiles>
    <profile>
      <!-- The distribution's libs/commit.txt, for BuildInfo. In a jar, each commit would cause all modules to be recompiled. -->
      <id>git-clone</id>
      <activation><file><exists>${basedir}/../.git</exists></file></activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>head-commit</id>
                <phase>generate-resources</phase>
                <goals><goal>exec</goal></goals>
                <configuration>
                  <executable>git</executable>
                  <commandlineArgs>rev-parse HEAD</commandlineArgs>
                  <outputFile>${project.basedir}/target/git/commit.txt</outputFile>
                  <!-- 128: Git refuses the clone, for example that of another user. The commit is then unknown. -->
                  <successCodes><successCode>0</successCode><successCode>128</successCode></successCodes>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
