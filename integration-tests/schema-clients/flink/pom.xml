<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <!-- Only downloads jars: Flink's Confluent Avro format, which contains Confluent's Java client, and the Flink APIs that it implements. -->
  <groupId>io.odradek.thirdparty</groupId>
  <artifactId>odradek-schema-clients-flink</artifactId>
  <version>0.6.0-SNAPSHOT</version>
  <packaging>pom</packaging>
  <properties>
    <flink.version>2.3.0</flink.version>
  </properties>
  <build>
    <plugins>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <version>3.11.0</version>
        <configuration>
          <artifactItems>
            <artifactItem><groupId>org.apache.flink</groupId><artifactId>flink-sql-avro-confluent-registry</artifactId><version>${flink.version}</version></artifactItem>
            <artifactItem><groupId>org.apache.flink</groupId><artifactId>flink-core</artifactId><version>${flink.version}</version></artifactItem>
            <artifactItem><groupId>org.apache.flink</groupId><artifactId>flink-core-api</artifactId><version>${flink.version}</version></artifactItem>
            <artifactItem><groupId>org.apache.flink</groupId><artifactId>flink-table-common</artifactId><version>${flink.version}</version></artifactItem>
          </artifactItems>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
