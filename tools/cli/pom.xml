<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.odradek</groupId><artifactId>odradek</artifactId><version>0.6.0-SNAPSHOT</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>odradek-tools</artifactId>
  <name>Odradek :: tools :: cli</name>
  <dependencies>
    <dependency><groupId>io.odradek</groupId><artifactId>odradek-log-storage</artifactId></dependency>
    <dependency><groupId>io.odradek</groupId><artifactId>odradek-client</artifactId></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <!-- Validates regular expressions with the parser that brokers use for subscriptions. -->
    <dependency><groupId>com.google.re2j</groupId><artifactId>re2j</artifactId></dependency>
    <!-- JSON input and output. -->
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <!-- The latency percentiles of the performance tests. -->
    <dependency><groupId>org.hdrhistogram</groupId><artifactId>HdrHistogram</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <!-- Prints the client's warnings to stderr, without the 200 ms or more that Log4j takes to start. -->
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-simple</artifactId></dependency>
    <!-- For user-supplied log configurations. Provided: the distribution has these for the nodes and for Connect, and puts them on the class
         path only when there is such a configuration. -->
    <dependency><groupId>org.apache.logging.log4j</groupId><artifactId>log4j-core</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.apache.logging.log4j</groupId><artifactId>log4j-1.2-api</artifactId><version>${log4j.version}</version><scope>provided</scope></dependency>
    <dependency><groupId>com.fasterxml.jackson.dataformat</groupId><artifactId>jackson-dataformat-yaml</artifactId><version>2.21.7</version><scope>test</scope></dependency>
    <!-- For the class Pem. -->
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId><scope>provided</scope></dependency>
    <!-- The files of offsets to reset, and the console's export. -->
    <dependency><groupId>org.apache.commons</groupId><artifactId>commons-csv</artifactId></dependency>
    <dependency><groupId>io.odradek</groupId><artifactId>odradek-testing</artifactId></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <!-- The runner of commands is a test fixture of the other tools too. -->
        <artifactId>maven-jar-plugin</artifactId>
        <executions><execution><phase>${phase.test-jar}</phase><goals><goal>test-jar</goal></goals></execution></executions>
      </plugin>
    </plugins>
  </build>
</project>
