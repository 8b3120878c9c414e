<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.odradek</groupId><artifactId>odradek</artifactId><version>0.6.0-SNAPSHOT</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>odradek-http-console</artifactId>
  <name>Odradek :: http :: console</name>
  <dependencies>
    <dependency><groupId>io.odradek</groupId><artifactId>odradek-tools-operations</artifactId></dependency>
    <!-- A node loads it from libs/schemas. -->
    <dependency><groupId>io.odradek</groupId><artifactId>odradek-http-server</artifactId><scope>provided</scope>
      <exclusions>
        <exclusion><groupId>io.odradek</groupId><artifactId>odradek-schemas-formats</artifactId></exclusion>
        <exclusion><groupId>io.odradek</groupId><artifactId>odradek-schemas-registry</artifactId></exclusion>
      </exclusions>
    </dependency>
    <!-- The messages of OIDC sign-in and the validation of its ID tokens, in libs/console. -->
    <dependency><groupId>com.nimbusds</groupId><artifactId>oauth2-oidc-sdk</artifactId></dependency>
    <!-- The web console's browser libraries, in libs/console: rendering, templates without a build step, controls and plots. -->
    <dependency><groupId>org.webjars.npm</groupId><artifactId>preact</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>org.mvnpm</groupId><artifactId>htm</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>org.webjars.npm</groupId><artifactId>bootstrap</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>org.webjars.npm</groupId><artifactId>uplot</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>io.odradek</groupId><artifactId>odradek-testing</artifactId></dependency>
  </dependencies>
</project>
