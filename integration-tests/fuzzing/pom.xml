<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.odradek</groupId><artifactId>odradek</artifactId><version>0.6.0-SNAPSHOT</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>odradek-fuzzing</artifactId>
  <name>Odradek :: integration-tests :: fuzzing</name>
  <dependencies>
    <dependency><groupId>io.odradek</groupId><artifactId>odradek-log-storage</artifactId></dependency>
    <dependency><groupId>io.odradek</groupId><artifactId>odradek-wire</artifactId></dependency>
    <dependency><groupId>io.odradek</groupId><artifactId>odradek-raft</artifactId></dependency>
    <dependency><groupId>io.odradek</groupId><artifactId>odradek-controller</artifactId></dependency>
    <dependency><groupId>io.odradek</groupId><artifactId>odradek-broker</artifactId></dependency>
    <!-- The parsed files are on SimDisk. -->
    <dependency><groupId>io.odradek</groupId><artifactId>odradek-log-storage</artifactId><version>${project.version}</version><type>test-jar</type><scope>compile</scope></dependency>
    <!-- Coverage-guided fuzzing: mutates the inputs that reach new branches. Run by the command, not by JUnit. -->
    <dependency><groupId>com.code-intelligence</groupId><artifactId>jazzer</artifactId><scope>runtime</scope></dependency>
    <!-- The command's flags and help. -->
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <dependency><groupId>io.odradek</groupId><artifactId>odradek-testing</artifactId></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <!-- The class path of integration-tests/fuzz. -->
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <phase>process-classes</phase>
            <goals><goal>build-classpath</goal></goals>
            <configuration>
              <outputFile>${project.build.directory}/class-path</outputFile>
              <includeScope>runtime</includeScope>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
