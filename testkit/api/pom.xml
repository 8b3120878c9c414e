<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.odradek</groupId><artifactId>odradek</artifactId><version>0.6.0-SNAPSHOT</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>odradek-testkit</artifactId>
  <name>Odradek :: testkit</name>
  <description>A real Kafka-compatible cluster with faults on demand, for the tests of applications.</description>
  <properties>
    <unpublished>false</unpublished>
    <spring.version>7.1.1</spring.version>
    <spring-kafka.version>4.2.1</spring-kafka.version>
    <nested.jars>${project.build.outputDirectory}/META-INF/odradek-testkit</nested.jars>
  </properties>
  <!-- None of these may reach the kit's users: each is provided or test. -->
  <dependencies>
    <!-- These two only order the build: their jars are used as files. -->
    <dependency>
      <groupId>io.odradek</groupId><artifactId>odradek-testkit-node</artifactId><version>${project.version}</version><type>pom</type><scope>provided</scope><optional>true</optional>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <groupId>io.odradek</groupId><artifactId>odradek-http-service</artifactId><version>${project.version}</version><type>pom</type><scope>provided</scope><optional>true</optional>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><scope>provided</scope><optional>true</optional></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter-api</artifactId><scope>provided</scope><optional>true</optional></dependency>
    <!-- For the package spring only. -->
    <dependency><groupId>org.springframework</groupId><artifactId>spring-test</artifactId><version>${spring.version}</version><scope>provided</scope><optional>true</optional></dependency>
    <dependency><groupId>org.springframework</groupId><artifactId>spring-context</artifactId><version>${spring.version}</version><scope>provided</scope><optional>true</optional></dependency>
    <dependency>
      <groupId>org.springframework.kafka</groupId><artifactId>spring-kafka-test</artifactId><version>${spring-kafka.version}</version><scope>provided</scope><optional>true</optional>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><scope>provided</scope><optional>true</optional></dependency>
    <dependency><groupId>io.odradek</groupId><artifactId>odradek-testing</artifactId></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <!-- The node's jars, whole: see NodeClassLoader. -->
        <artifactId>maven-resources-plugin</artifactId>
        <executions>
          <execution>
            <id>nest-jars</id>
            <phase>prepare-package</phase>
            <goals><goal>copy-resources</goal></goals>
            <configuration>
              <outputDirectory>${nested.jars}</outputDirectory>
              <changeDetection>always</changeDetection>
              <resources>
                <resource><directory>${project.basedir}/../node/target/libs</directory></resource>
                <resource>
                  <directory>${project.basedir}/../../http/service/target/libs</directory>
                  <targetPath>${nested.jars}/schemas</targetPath>
                </resource>
                <resource>
                  <directory>${project.basedir}/../..</directory>
                  <includes><include>LICENSE</include><include>NOTICE</include></includes>
                  <targetPath>${project.build.outputDirectory}/META-INF</targetPath>
                </resource>
                <resource>
                  <directory>${project.basedir}/../../deploy/src/licenses</directory>
                  <targetPath>${project.build.outputDirectory}/META-INF/licenses</targetPath>
                </resource>
              </resources>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive>
            <recompressAddedZips>false</recompressAddedZips>
            <manifestEntries><Automatic-Module-Name>io.odradek.testkit</Automatic-Module-Name></manifestEntries>
          </archive>
        </configuration>
      </plugin>
      <!-- Tests that start a cluster need the packaged jar. -->
      <plugin><artifactId>maven-failsafe-plugin</artifactId></plugin>
    </plugins>
  </build>
</project>
