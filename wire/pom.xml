<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.odradek</groupId><artifactId>odradek</artifactId><version>0.6.0-SNAPSHOT</version></parent>
  <artifactId>odradek-wire</artifactId>
  <name>Odradek :: wire</name>
  <description>The messages of Apache Kafka's protocol, and of Odradek's controllers.</description>
  <properties><unpublished>false</unpublished></properties>
  <dependencies>
    <dependency><groupId>io.odradek</groupId><artifactId>odradek-common</artifactId></dependency>
    <dependency><groupId>io.grpc</groupId><artifactId>grpc-protobuf</artifactId></dependency>
    <dependency><groupId>io.grpc</groupId><artifactId>grpc-stub</artifactId></dependency>
    <dependency><groupId>com.google.protobuf</groupId><artifactId>protobuf-java</artifactId></dependency>
    <!-- Writes the Kafka messages' sources during the build; provided, so that it is never shipped. -->
    <dependency><groupId>io.odradek</groupId><artifactId>odradek-wire-generator</artifactId><scope>provided</scope></dependency>
    <!-- Apache's own codec, to compare ours with. -->
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.odradek</groupId><artifactId>odradek-testing</artifactId></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <!-- protoc generates switches that fall through. Error Prone checks the hand-written ones. -->
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration><compilerArgs combine.children="append"><arg>-Xlint:-fallthrough</arg></compilerArgs></configuration>
      </plugin>
      <plugin>
        <!-- RawKafkaClient is a test fixture of other modules. -->
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <phase>${phase.test-jar}</phase>
            <goals><goal>test-jar</goal></goals>
            <configuration><includes><include>**/RawKafkaClient*</include></includes></configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>io.github.ascopes</groupId>
        <artifactId>protobuf-maven-plugin</artifactId>
        <configuration>
          <protoc>${protobuf.version}</protoc>
          <sourceDirectories><sourceDirectory>src/main/proto</sourceDirectory></sourceDirectories>
          <plugins>
            <plugin kind="binary-maven">
              <groupId>io.grpc</groupId>
              <artifactId>protoc-gen-grpc-java</artifactId>
              <version>${grpc.version}</version>
              <options>@generated=omit</options>
            </plugin>
          </plugins>
        </configuration>
        <executions><execution><goals><goal>generate</goal></goals></execution></executions>
      </plugin>
      <plugin>
        <!-- The message specifications are resources in Apache's client jars: the current one, and the last one that has the old API versions. -->
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>fetch-specs</id>
            <phase>initialize</phase>
            <goals><goal>copy</goal></goals>
            <configuration>
              <artifactItems>
                <artifactItem><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><version>${kafka.version}</version><destFileName>today.jar</destFileName></artifactItem>
                <artifactItem><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><version>${kafka.legacy.version}</version><destFileName>yesterday.jar</destFileName></artifactItem>
                <artifactItem><groupId>org.apache.kafka</groupId><artifactId>kafka-group-coordinator</artifactId><version>${kafka.version}</version><destFileName>groups.jar</destFileName></artifactItem>
                <artifactItem><groupId>org.apache.kafka</groupId><artifactId>kafka-transaction-coordinator</artifactId><version>${kafka.version}</version><destFileName>transactions.jar</destFileName></artifactItem>
                <artifactItem><groupId>org.apache.kafka</groupId><artifactId>kafka-share-coordinator</artifactId><version>${kafka.version}</version><destFileName>shares.jar</destFileName></artifactItem>
                <artifactItem><groupId>org.apache.kafka</groupId><artifactId>kafka-metadata</artifactId><version>${kafka.version}</version><destFileName>metadata.jar</destFileName></artifactItem>
              </artifactItems>
              <outputDirectory>${project.build.directory}/specs</outputDirectory>
              <useBaseVersion>true</useBaseVersion>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- In a JVM of its own: Maven's may be older than the generator's Java. -->
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>generate-messages</id>
            <phase>generate-sources</phase>
            <goals><goal>exec</goal></goals>
            <configuration>
              <executable>${java.home}/bin/java</executable>
              <classpathScope>compile</classpathScope>
              <arguments>
                <argument>-cp</argument>
                <classpath/>
                <argument>io.odradek.wire.generator.Main</argument>
                <argument>${project.build.directory}/specs/today.jar</argument>
                <argument>${project.build.directory}/specs/yesterday.jar</argument>
                <argument>${project.build.directory}/specs/groups.jar</argument>
                <argument>${project.build.directory}/specs/transactions.jar</argument>
                <argument>${project.build.directory}/specs/shares.jar</argument>
                <argument>${project.build.directory}/specs/metadata.jar</argument>
                <argument>${project.build.directory}/generated-sources/messages</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>build-helper-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>add-messages</id>
            <phase>generate-sources</phase>
            <goals><goal>add-source</goal></goals>
            <configuration><sources><source>${project.build.directory}/generated-sources/messages</source></sources></configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
