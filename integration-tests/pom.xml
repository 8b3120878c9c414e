<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.odradek</groupId><artifactId>odradek</artifactId><version>0.6.0-SNAPSHOT</version></parent>
  <artifactId>odradek-integration-tests</artifactId>
  <name>Odradek :: integration-tests</name>
  <properties>
    <!-- Which cluster tests run, as a JUnit tag expression. See "Tests" in CONTRIBUTING.md. -->
    <it.tags>smoke</it.tags>
    <it.forks>2</it.forks>
    <test.jvm.more>
      -XX:TieredStopAtLevel=1 -Dit.networkThreads=2
      --add-opens=java.base/sun.security.tools.keytool=ALL-UNNAMED
      "-Dit.kafkaTools=${project.basedir}/kafka-tools/target/libs"
      "-Dit.kafkaStreams=${project.basedir}/kafka-streams/target/libs"
      "-Dit.oldClients=${project.basedir}/old-clients/target/libs"
      "-Dit.reusableJvm=${project.build.testOutputDirectory}:${project.build.outputDirectory}"
      "-Dit.work=${project.build.directory}/clusters"
    </test.jvm.more>
  </properties>
  <profiles>
    <profile>
      <!-- An explicitly named test runs regardless of its tier. -->
      <id>named-tests</id>
      <activation><property><name>it.test</name></property></activation>
      <properties><it.tags>smoke | !smoke</it.tags></properties>
    </profile>
  </profiles>
  <dependencies>
    <!-- The harness (src/main) uses Apache's clients to access clusters. -->
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId></dependency>
    <!-- Option parsing for this module's commands. -->
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>

    <!-- SimDisk, which loses data that was not fsynced, replaces the real disk. -->
    <dependency><groupId>io.odradek</groupId><artifactId>odradek-log-storage</artifactId></dependency>

    <!-- All modules on one class path, for the rules of ArchitectureTest. -->
    <dependency><groupId>io.odradek</groupId><artifactId>odradek-wire</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.odradek</groupId><artifactId>odradek-raft</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.odradek</groupId><artifactId>odradek-controller</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.odradek</groupId><artifactId>odradek-broker</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.odradek</groupId><artifactId>odradek-tools</artifactId><scope>test</scope>
      <!-- The tests log through the node's logger. -->
      <exclusions><exclusion><groupId>org.slf4j</groupId><artifactId>slf4j-simple</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>io.odradek</groupId><artifactId>odradek-tools-operations</artifactId><scope>test</scope>
      <!-- The tests log through the node's logger. -->
      <exclusions><exclusion><groupId>org.slf4j</groupId><artifactId>slf4j-simple</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>io.odradek</groupId><artifactId>odradek-tools-storage</artifactId><scope>test</scope>
      <!-- The tests log through the node's logger. -->
      <exclusions><exclusion><groupId>org.slf4j</groupId><artifactId>slf4j-simple</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>io.odradek</groupId><artifactId>odradek-http-console</artifactId><scope>test</scope>
      <!-- The tests log through the node's logger. -->
      <exclusions><exclusion><groupId>org.slf4j</groupId><artifactId>slf4j-simple</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>io.odradek</groupId><artifactId>odradek-http-server</artifactId><scope>test</scope>
      <exclusions><exclusion><groupId>io.odradek</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>io.odradek</groupId><artifactId>odradek-broker-plugins</artifactId><scope>test</scope>
      <!-- The tests log through the node's logger. -->
      <exclusions><exclusion><groupId>org.slf4j</groupId><artifactId>slf4j-simple</artifactId></exclusion></exclusions>
    </dependency>
    <!-- These only order the build: the distribution, Apache's tools and Streams are used as files. -->
    <dependency>
      <groupId>io.odradek</groupId><artifactId>odradek-deploy</artifactId><version>${project.version}</version><type>pom</type><scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <groupId>io.odradek.thirdparty</groupId><artifactId>odradek-old-clients</artifactId><version>${project.version}</version><type>pom</type><scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.odradek.thirdparty</groupId><artifactId>odradek-kafka-tools</artifactId><version>${project.version}</version><type>pom</type><scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <groupId>io.odradek.thirdparty</groupId><artifactId>odradek-kafka-streams</artifactId><version>${project.version}</version><type>pom</type><scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <groupId>io.odradek.thirdparty</groupId><artifactId>odradek-strimzi-oauth</artifactId><version>${project.version}</version><type>pom</type><scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <!-- Checks the dependencies between the compiled modules. -->
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit-junit6</artifactId><scope>test</scope></dependency>
    <!-- Starts containers and injects faults into them from a test. -->
    <dependency><groupId>org.testcontainers</groupId><artifactId>testcontainers</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.testcontainers</groupId><artifactId>testcontainers-kafka</artifactId><version>${testcontainers.version}</version><scope>test</scope></dependency>
    <!-- Drives the web console in the system's Chromium. -->
    <dependency><groupId>com.microsoft.playwright</groupId><artifactId>playwright</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.odradek</groupId><artifactId>odradek-wire</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.odradek</groupId><artifactId>odradek-testing</artifactId></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <!-- Nodes load the exporter as an agent. It contains its own Prometheus client, so it stays off the test class path. -->
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>fetch-jmx-exporter</id>
            <phase>${phase.test-tools}</phase>
            <goals><goal>copy</goal></goals>
            <configuration>
              <outputDirectory>${project.build.directory}/agents</outputDirectory>
              <stripVersion>true</stripVersion>
              <artifactItems>
                <artifactItem><groupId>io.prometheus.jmx</groupId><artifactId>jmx_prometheus_javaagent</artifactId><version>1.0.1</version></artifactItem>
              </artifactItems>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <forkCount>2</forkCount>
          <!-- In the POSIX locale a JVM cannot pass non-ASCII arguments to the scripts under test. -->
          <environmentVariables><LC_ALL>C.UTF-8</LC_ALL></environmentVariables>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <environmentVariables>
            <!-- As in ./test. -->
            <KAFKA_OPTS>-Dio.netty.leakDetection.level=simple -XX:TieredStopAtLevel=1</KAFKA_OPTS>
          </environmentVariables>
          <trimStackTrace>false</trimStackTrace>
        </configuration>
        <executions>
          <execution>
            <id>default</id>
            <configuration><groups>(${it.tags}) &amp; !side-by-side</groups></configuration>
          </execution>
          <execution>
            <!-- A cluster test spends about half of its time waiting. -->
            <id>side-by-side</id>
            <goals><goal>integration-test</goal></goals>
            <configuration>
              <groups>(${it.tags}) &amp; side-by-side</groups>
              <forkCount>${it.forks}</forkCount>
              <!-- Without the leading 0, Maven evaluates the placeholder itself, to nothing. -->
              <environmentVariables><ODRADEK_TEST_LANE>0${surefire.forkNumber}/${it.forks}</ODRADEK_TEST_LANE></environmentVariables>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
