<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.odradek</groupId><artifactId>odradek</artifactId><version>0.6.0-SNAPSHOT</version></parent>
  <artifactId>odradek-benchmarks</artifactId>
  <name>Odradek :: benchmarks</name>
  <properties>
    <jmh.version>1.37</jmh.version>
    <xchart.version>4.0.4</xchart.version>
  </properties>
  <dependencies>
    <!-- The harness that starts clusters, injects faults and queries them. -->
    <dependency><groupId>io.odradek</groupId><artifactId>odradek-integration-tests</artifactId></dependency>
    <!-- Measured in-process: the cost of many partitions, and the inner loops. -->
    <dependency><groupId>io.odradek</groupId><artifactId>odradek-controller</artifactId></dependency>
    <dependency><groupId>io.odradek</groupId><artifactId>odradek-broker</artifactId></dependency>
    <!-- Payload validation, and the libraries whose decoders it is compared with. -->
    <dependency><groupId>io.odradek</groupId><artifactId>odradek-http-service</artifactId></dependency>
    <dependency><groupId>io.odradek</groupId><artifactId>odradek-schemas-registry</artifactId><type>test-jar</type></dependency>
    <!-- Simulates more brokers than one machine could run, and a broker without network and disk. -->
    <dependency><groupId>io.odradek</groupId><artifactId>odradek-simulation</artifactId><version>${project.version}</version></dependency>
    <!-- Load generators run in their own JVMs, and exchange commands and reports as JSON. -->
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <!-- Latency percentiles of millions of responses in little memory. -->
    <dependency><groupId>org.hdrhistogram</groupId><artifactId>HdrHistogram</artifactId></dependency>
    <!-- JMH, for microbenchmarks with warm-up and forked JVMs. -->
    <dependency><groupId>org.openjdk.jmh</groupId><artifactId>jmh-core</artifactId><version>${jmh.version}</version></dependency>
    <!-- Draws the charts. -->
    <dependency><groupId>org.knowm.xchart</groupId><artifactId>xchart</artifactId><version>${xchart.version}</version></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-nop</artifactId><version>${slf4j.version}</version><scope>runtime</scope></dependency>
    <!-- Only orders the build: Apache's broker is used as files. -->
    <dependency>
      <groupId>io.odradek.thirdparty</groupId><artifactId>odradek-apache-kafka</artifactId><version>${project.version}</version><type>pom</type>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <annotationProcessorPaths>
            <path><groupId>org.openjdk.jmh</groupId><artifactId>jmh-generator-annprocess</artifactId><version>${jmh.version}</version></path>
          </annotationProcessorPaths>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>collect-jars</id>
            <phase>package</phase>
            <goals><goal>copy-dependencies</goal></goals>
            <configuration>
              <outputDirectory>${project.build.directory}/libs</outputDirectory>
              <includeScope>runtime</includeScope>
              <!-- The simulator depends on the test jars of other modules. -->
              <includeTypes>jar,test-jar</includeTypes>
              <!-- The broker's SLF4J binding: with two bindings, SLF4J warns in every process. -->
              <excludeArtifactIds>log4j-slf4j2-impl</excludeArtifactIds>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
