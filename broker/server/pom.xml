<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.odradek</groupId><artifactId>odradek</artifactId><version>0.6.0-SNAPSHOT</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>odradek-broker</artifactId>
  <name>Odradek :: broker :: server</name>
  <!-- Many of these tests wait for real threads and sockets. -->
  <properties><forkCount>2</forkCount></properties>
  <dependencies>
    <dependency><groupId>io.odradek</groupId><artifactId>odradek-broker-tiering</artifactId></dependency>
    <dependency><groupId>io.odradek</groupId><artifactId>odradek-broker-mirror</artifactId></dependency>
    <dependency><groupId>io.odradek</groupId><artifactId>odradek-broker-coordinator</artifactId></dependency>
    <dependency><groupId>io.odradek</groupId><artifactId>odradek-controller</artifactId></dependency>
    <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-registry-prometheus</artifactId></dependency>
    <dependency><groupId>org.apache.logging.log4j</groupId><artifactId>log4j-core</artifactId></dependency>
    <dependency><groupId>org.apache.logging.log4j</groupId><artifactId>log4j-slf4j2-impl</artifactId></dependency>
    <!-- Writes the server log as JSON, with correct escaping and without a JSON library. -->
    <dependency><groupId>org.apache.logging.log4j</groupId><artifactId>log4j-layout-template-json</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>io.odradek</groupId><artifactId>odradek-log-storage</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.odradek</groupId><artifactId>odradek-broker-network</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.odradek</groupId><artifactId>odradek-broker-replication</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.odradek</groupId><artifactId>odradek-broker-coordinator</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.odradek</groupId><artifactId>odradek-wire</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.odradek</groupId><artifactId>odradek-testing</artifactId></dependency>
  </dependencies>
</project>
