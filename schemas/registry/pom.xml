<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.odradek</groupId><artifactId>odradek</artifactId><version>0.6.0-SNAPSHOT</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>odradek-schemas-registry</artifactId>
  <name>Odradek :: schemas :: registry</name>
  <dependencies>
    <dependency><groupId>io.odradek</groupId><artifactId>odradek-common</artifactId></dependency>
    <dependency><groupId>io.odradek</groupId><artifactId>odradek-schemas-formats</artifactId></dependency>
    <!-- Reads and writes the records of _schemas, which are JSON. -->
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>io.odradek</groupId><artifactId>odradek-testing</artifactId></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <!-- The log in memory is a fixture of the HTTP modules too. -->
        <artifactId>maven-jar-plugin</artifactId>
        <executions><execution><phase>${phase.test-jar}</phase><goals><goal>test-jar</goal></goals></execution></executions>
      </plugin>
    </plugins>
  </build>
</project>
