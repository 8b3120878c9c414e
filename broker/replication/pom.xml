<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.odradek</groupId><artifactId>odradek</artifactId><version>0.6.0-SNAPSHOT</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>odradek-broker-replication</artifactId>
  <name>Odradek :: broker :: replication</name>
  <!-- Many of these tests wait for real threads and sockets. -->
  <properties><forkCount>2</forkCount></properties>
  <dependencies>
    <dependency><groupId>io.odradek</groupId><artifactId>odradek-broker-network</artifactId></dependency>
    <!-- Regular-expression subscriptions: RE2 matches any client-supplied pattern in linear time, and is the syntax that KIP-848 specifies. -->
    <dependency><groupId>com.google.re2j</groupId><artifactId>re2j</artifactId></dependency>
    <dependency><groupId>io.odradek</groupId><artifactId>odradek-log-storage</artifactId></dependency>
    <dependency><groupId>io.odradek</groupId><artifactId>odradek-log-storage</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.odradek</groupId><artifactId>odradek-broker-network</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>org.apache.logging.log4j</groupId><artifactId>log4j-slf4j2-impl</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.odradek</groupId><artifactId>odradek-wire</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.odradek</groupId><artifactId>odradek-testing</artifactId></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <!-- The fake transport and disks are test fixtures of the server too. -->
        <artifactId>maven-jar-plugin</artifactId>
        <executions><execution><phase>${phase.test-jar}</phase><goals><goal>test-jar</goal></goals></execution></executions>
      </plugin>
    </plugins>
  </build>
</project>
