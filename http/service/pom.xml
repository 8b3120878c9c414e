<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.odradek</groupId><artifactId>odradek</artifactId><version>0.6.0-SNAPSHOT</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>odradek-http-service</artifactId>
  <name>Odradek :: http :: service</name>
  <properties>
    <!-- The node's class path has these, and shares them with libs/schemas. -->
    <node.libraries>odradek-common,odradek-log-storage,odradek-wire,caffeine,commons-io,commons-text,slf4j-api,jspecify,protobuf-java,zstd-jni,lz4-java,snappy-java,aircompressor</node.libraries>
  </properties>
  <dependencies>
    <dependency><groupId>io.odradek</groupId><artifactId>odradek-common</artifactId></dependency>
    <dependency><groupId>io.odradek</groupId><artifactId>odradek-schemas-formats</artifactId></dependency>
    <dependency><groupId>io.odradek</groupId><artifactId>odradek-schemas-registry</artifactId></dependency>
    <dependency><groupId>io.odradek</groupId><artifactId>odradek-http-server</artifactId></dependency>
    <dependency><groupId>io.odradek</groupId><artifactId>odradek-http-proxy</artifactId></dependency>
    <!-- For the web console and the console tools, which load it from libs/schemas too. -->
    <dependency><groupId>io.odradek</groupId><artifactId>odradek-schemas-client</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-simple</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.odradek</groupId><artifactId>odradek-testing</artifactId></dependency>
  </dependencies>
  <build>
    <!-- target/libs becomes the distribution's libs/schemas, and is nested in the test kit, which finds this jar by its name. -->
    <finalName>odradek-http-service</finalName>
    <plugins>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration><outputDirectory>${project.basedir}/target/libs</outputDirectory></configuration>
      </plugin>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>collect-jars</id>
            <phase>package</phase>
            <goals><goal>copy-dependencies</goal></goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <excludeArtifactIds>${node.libraries}</excludeArtifactIds>
              <outputDirectory>${project.basedir}/target/libs</outputDirectory>
            </configuration>
          </execution>
          <execution>
            <id>list-jars</id>
            <phase>package</phase>
            <goals><goal>build-classpath</goal></goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <excludeArtifactIds>${node.libraries}</excludeArtifactIds>
              <outputFile>${project.basedir}/target/libs/libraries.txt</outputFile>
              <!-- As ./NAME.jar: the goal cannot write bare names. -->
              <prefix>.</prefix>
              <fileSeparator>/</fileSeparator>
              <pathSeparator>:</pathSeparator>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.cyclonedx</groupId>
        <artifactId>cyclonedx-maven-plugin</artifactId>
        <version>2.9.3</version>
        <executions>
          <execution>
            <id>sbom</id>
            <phase>${phase.archive}</phase>
            <goals><goal>makeBom</goal></goals>
            <configuration>
              <outputDirectory>${project.basedir}/target/libs</outputDirectory>
              <outputFormat>json</outputFormat>
              <outputName>sbom</outputName>
              <includeProvidedScope>false</includeProvidedScope>
              <includeTestScope>false</includeTestScope>
              <!-- It would differ in every build. -->
              <includeBomSerialNumber>false</includeBomSerialNumber>
              <skipNotDeployed>false</skipNotDeployed>
              <skipAttach>true</skipAttach>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
