<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <!-- Only downloads jars: every kafka-clients version that the matrix runs, and their shared libraries. No parent, whose dependencyManagement would
       select other versions. The version list is also in the runner's ClientCatalog. -->
  <groupId>io.odradek.thirdparty</groupId>
  <artifactId>odradek-client-matrix-java</artifactId>
  <version>0.6.0-SNAPSHOT</version>
  <packaging>pom</packaging>
  <build>
    <plugins>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <version>3.11.0</version>
        <configuration>
          <outputDirectory>${project.basedir}/../../target/java/jars</outputDirectory>
          <artifactItems>
            <artifactItem><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><version>0.8.2.2</version></artifactItem>
            <artifactItem><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><version>0.9.0.1</version></artifactItem>
            <artifactItem><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><version>0.10.2.2</version></artifactItem>
            <artifactItem><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><version>0.11.0.3</version></artifactItem>
            <artifactItem><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><version>1.1.1</version></artifactItem>
            <artifactItem><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><version>2.0.1</version></artifactItem>
            <artifactItem><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><version>2.8.2</version></artifactItem>
            <artifactItem><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><version>3.9.1</version></artifactItem>
            <artifactItem><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><version>4.4.0</version></artifactItem>
            <!-- The version that the old clients were built with: 0.9 calls a method of lz4 1.2 that 1.3 lacks. -->
            <artifactItem><groupId>net.jpountz.lz4</groupId><artifactId>lz4</artifactId><version>1.2.0</version><outputDirectory>${project.basedir}/../../target/java/oldest</outputDirectory></artifactItem>
            <artifactItem><groupId>net.jpountz.lz4</groupId><artifactId>lz4</artifactId><version>1.3.0</version><outputDirectory>${project.basedir}/../../target/java/old</outputDirectory></artifactItem>
            <!-- 0.11 encodes SCRAM messages with it; Java 11 removed it from the JDK. -->
            <artifactItem><groupId>javax.xml.bind</groupId><artifactId>jaxb-api</artifactId><version>2.3.1</version><outputDirectory>${project.basedir}/../../target/java/old</outputDirectory></artifactItem>
            <artifactItem><groupId>at.yawk.lz4</groupId><artifactId>lz4-java</artifactId><version>1.10.2</version><outputDirectory>${project.basedir}/../../target/java/new</outputDirectory></artifactItem>
            <artifactItem><groupId>com.github.luben</groupId><artifactId>zstd-jni</artifactId><version>1.5.7-6</version><outputDirectory>${project.basedir}/../../target/java/new</outputDirectory></artifactItem>
            <artifactItem><groupId>org.xerial.snappy</groupId><artifactId>snappy-java</artifactId><version>1.1.10.8</version></artifactItem>
            <artifactItem><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId><version>1.7.36</version></artifactItem>
            <artifactItem><groupId>org.slf4j</groupId><artifactId>slf4j-simple</artifactId><version>1.7.36</version></artifactItem>
          </artifactItems>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
