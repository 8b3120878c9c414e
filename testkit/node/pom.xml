<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.odradek</groupId><artifactId>odradek</artifactId><version>0.6.0-SNAPSHOT</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>odradek-testkit-node</artifactId>
  <name>Odradek :: testkit :: node</name>
  <properties>
    <!-- Compile-time annotations, and an empty jar. -->
    <unused.libraries>jsr305,listenablefuture,j2objc-annotations,animal-sniffer-annotations,error_prone_annotations,annotations</unused.libraries>
  </properties>
  <profiles>
    <!-- See the root pom.xml. -->
    <profile><id>quick</id></profile>
    <profile>
      <!-- Off in a quick build, which makes no test jars: copy-dependencies would try to resolve this one. -->
      <id>with-tests</id>
      <activation><activeByDefault>true</activeByDefault></activation>
      <dependencies>
        <dependency><groupId>io.odradek</groupId><artifactId>odradek-wire</artifactId><type>test-jar</type><scope>test</scope></dependency>
      </dependencies>
    </profile>
  </profiles>
  <dependencies>
    <dependency>
      <groupId>io.odradek</groupId><artifactId>odradek-broker</artifactId>
      <exclusions>
        <!-- Each cluster's log goes to its ClusterHost. -->
        <exclusion><groupId>org.apache.logging.log4j</groupId><artifactId>*</artifactId></exclusion>
        <!-- Test clusters use the JDK's sockets and TLS. -->
        <exclusion><groupId>io.netty</groupId><artifactId>netty-transport-native-epoll</artifactId></exclusion>
        <exclusion><groupId>io.netty</groupId><artifactId>netty-tcnative-boringssl-static</artifactId></exclusion>
        <!-- Large, and unused: Google's API messages, and Prometheus's protobuf format. -->
        <exclusion><groupId>com.google.api.grpc</groupId><artifactId>proto-google-common-protos</artifactId></exclusion>
        <exclusion><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-exposition-formats</artifactId></exclusion>
      </exclusions>
    </dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.odradek</groupId><artifactId>odradek-testing</artifactId></dependency>
  </dependencies>
  <build>
    <!-- testkit/api nests target/libs in its jar. -->
    <finalName>odradek-testkit-node</finalName>
    <plugins>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration><outputDirectory>${project.build.directory}/libs</outputDirectory></configuration>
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
              <excludeArtifactIds>${unused.libraries}</excludeArtifactIds>
              <outputDirectory>${project.build.directory}/libs</outputDirectory>
            </configuration>
          </execution>
          <execution>
            <id>list-jars</id>
            <phase>package</phase>
            <goals><goal>build-classpath</goal></goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <excludeArtifactIds>${unused.libraries}</excludeArtifactIds>
              <outputFile>${project.build.directory}/libs/libraries.txt</outputFile>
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
              <outputDirectory>${project.build.directory}/libs</outputDirectory>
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
