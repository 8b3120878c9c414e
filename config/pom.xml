<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.odradek</groupId><artifactId>odradek</artifactId><version>0.6.0-SNAPSHOT</version></parent>
  <artifactId>odradek-config</artifactId>
  <name>Odradek :: config</name>
  <dependencies>
    <dependency><groupId>io.odradek</groupId><artifactId>odradek-common</artifactId></dependency>
    <dependency><groupId>io.odradek</groupId><artifactId>odradek-wire</artifactId></dependency>
    <!-- A node's command line. Picocli is not on its class path. -->
    <dependency><groupId>commons-cli</groupId><artifactId>commons-cli</artifactId></dependency>
    <dependency><groupId>io.odradek</groupId><artifactId>odradek-testing</artifactId></dependency>
  </dependencies>
</project>
