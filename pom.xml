<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd"
         child.project.url.inherit.append.path="false">
  <modelVersion>4.0.0</modelVersion>

  <groupId>io.odradek</groupId>
  <artifactId>odradek</artifactId>
  <version>0.6.0-SNAPSHOT</version>
  <packaging>pom</packaging>
  <name>Odradek</name>
  <description>Apache Kafka, reimplemented in Java 25.</description>
  <!-- deploy/release sets the address. -->
  <url>${repository.url}</url>
  <scm child.scm.url.inherit.append.path="false" child.scm.connection.inherit.append.path="false">
    <url>${repository.url}</url>
    <connection>scm:git:${repository.url}.git</connection>
  </scm>
  <developers>
    <developer><name>The Odradek authors</name><url>${repository.url}</url></developer>
  </developers>
  <licenses>
    <license>
      <name>Apache License, Version 2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
    </license>
  </licenses>

  <modules>
    <module>common/testing</module>
    <module>common</module>
    <module>log-storage</module>
    <module>log-storage/s3</module>
    <module>log-storage/azure</module>
    <module>wire/generator</module>
    <module>wire</module>
    <module>raft</module>
    <module>config</module>
    <module>controller/metadata</module>
    <module>controller</module>
    <module>broker/network</module>
    <module>broker/replication</module>
    <module>broker/tiering</module>
    <module>broker/mirror</module>
    <module>broker/coordinator</module>
    <module>broker/server</module>
    <module>broker/plugins</module>
    <module>client</module>
    <module>schemas/formats</module>
    <module>schemas/registry</module>
    <module>schemas/client</module>
    <module>tools/cli</module>
    <module>tools/operations</module>
    <module>tools/migration</module>
    <module>tools/storage</module>
    <module>http/server</module>
    <module>http/proxy</module>
    <module>http/service</module>
    <module>http/console</module>
    <module>iceberg</module>
    <module>deploy/connect</module>
    <module>deploy/mirror-3.9</module>
    <module>deploy</module>
    <module>testkit/node</module>
    <module>testkit/api</module>
    <module>integration-tests/simulation</module>
    <module>integration-tests/fuzzing</module>
    <module>integration-tests/kafka-tools</module>
    <module>integration-tests/kafka-streams</module>
    <module>integration-tests/strimzi-oauth</module>
    <module>integration-tests/old-clients</module>
    <module>integration-tests</module>
  </modules>

  <properties>
    <java.release>25</java.release>
    <!-- False in the modules that a release puts into its Maven repository. -->
    <unpublished>true</unpublished>
    <maven.deploy.skip>${unpublished}</maven.deploy.skip>
    <!-- The java that build steps run. -->
    <java.executable>${java.home}/bin/java</java.executable>
    <!-- The archive profile turns these on. -->
    <phase.archive>none</phase.archive>
    <aot.skip>true</aot.skip>
    <!-- Phases of the steps that only tests need. The quick profile sets them to none. -->
    <phase.test-tools>generate-test-resources</phase.test-tools>
    <phase.test-jar>package</phase.test-jar>
    <!-- With -am and -Dtest=X, upstream modules have no test X. -->
    <surefire.failIfNoSpecifiedTests>false</surefire.failIfNoSpecifiedTests>
    <failsafe.failIfNoSpecifiedTests>false</failsafe.failIfNoSpecifiedTests>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2026-11-21T00:00:00Z</project.build.outputTimestamp>

    <!-- run time -->
    <grpc.version>1.86.0</grpc.version>
    <protobuf.version>4.37.1</protobuf.version>
    <netty.version>4.2.22.Final</netty.version>
    <aws.version>2.61.10</aws.version>
    <micrometer.version>1.18.1</micrometer.version>
    <slf4j.version>2.0.20</slf4j.version>
    <log4j.version>2.26.1</log4j.version>
    <pcollections.version>5.0.0</pcollections.version>
    <re2j.version>1.9</re2j.version>
    <gson.version>2.15.0</gson.version>
    <hdrhistogram.version>2.2.2</hdrhistogram.version>
    <nimbus.version>10.11.2</nimbus.version>
    <zstd.version>1.6.0-3</zstd.version>
    <lz4.version>1.17.1</lz4.version>
    <snappy.version>1.1.10.13</snappy.version>
    <aircompressor.version>2.0.3</aircompressor.version>
    <picocli.version>4.7.7</picocli.version>
    <jspecify.version>1.0.1</jspecify.version>
    <kafka.version>4.4.0</kafka.version>
    <kafka.legacy.version>3.9.1</kafka.legacy.version>

    <!-- the console, in the browser -->
    <preact.version>10.28.0</preact.version>
    <htm.version>3.1.1</htm.version>
    <bootstrap.version>5.3.9</bootstrap.version>
    <uplot.version>1.6.30</uplot.version>

    <!-- tests and gates -->
    <junit.version>6.1.3</junit.version>
    <archunit.version>1.5.1</archunit.version>
    <testcontainers.version>2.0.5</testcontainers.version>
    <jazzer.version>0.30.0</jazzer.version>
    <playwright.version>1.66.1</playwright.version>
    <errorprone.version>2.54.0</errorprone.version>
    <nullaway.version>0.14.4</nullaway.version>
    <palantir-java-format.version>2.103.0</palantir-java-format.version>
    <jackson.version>2.23.1</jackson.version>

    <!-- The options of a module's test JVMs, under Surefire, Failsafe and ./test. -->
    <test.jvm.options>-Xmx1g -XX:+UseSerialGC --enable-native-access=ALL-UNNAMED ${test.jvm.more}</test.jvm.options>
    <test.jvm.more/>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency><groupId>io.odradek</groupId><artifactId>odradek-testing</artifactId><version>${project.version}</version><scope>test</scope></dependency>
      <dependency><groupId>io.odradek</groupId><artifactId>odradek-log-storage</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.odradek</groupId><artifactId>odradek-log-storage</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>io.odradek</groupId><artifactId>odradek-wire-generator</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.odradek</groupId><artifactId>odradek-wire</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.odradek</groupId><artifactId>odradek-wire</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>io.odradek</groupId><artifactId>odradek-raft</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.odradek</groupId><artifactId>odradek-raft</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>io.odradek</groupId><artifactId>odradek-controller</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.odradek</groupId><artifactId>odradek-common</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.odradek</groupId><artifactId>odradek-config</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.odradek</groupId><artifactId>odradek-client</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.odradek</groupId><artifactId>odradek-controller-metadata</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.odradek</groupId><artifactId>odradek-broker-network</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.odradek</groupId><artifactId>odradek-broker-network</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>io.odradek</groupId><artifactId>odradek-broker-replication</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.odradek</groupId><artifactId>odradek-broker-replication</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>io.odradek</groupId><artifactId>odradek-broker-tiering</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.odradek</groupId><artifactId>odradek-broker-mirror</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.odradek</groupId><artifactId>odradek-broker-coordinator</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.odradek</groupId><artifactId>odradek-broker-coordinator</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>io.odradek</groupId><artifactId>odradek-broker</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.odradek</groupId><artifactId>odradek-schemas-formats</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.odradek</groupId><artifactId>odradek-schemas-registry</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.odradek</groupId><artifactId>odradek-schemas-registry</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>io.odradek</groupId><artifactId>odradek-http-server</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.odradek</groupId><artifactId>odradek-http-proxy</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.odradek</groupId><artifactId>odradek-http-service</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.odradek</groupId><artifactId>odradek-schemas-client</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.odradek</groupId><artifactId>odradek-tools</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.odradek</groupId><artifactId>odradek-tools</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>io.odradek</groupId><artifactId>odradek-tools-operations</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.odradek</groupId><artifactId>odradek-tools-migration</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.odradek</groupId><artifactId>odradek-tools-storage</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.odradek</groupId><artifactId>odradek-http-console</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.odradek</groupId><artifactId>odradek-broker-plugins</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.odradek</groupId><artifactId>odradek-integration-tests</artifactId><version>${project.version}</version></dependency>

      <dependency><groupId>io.grpc</groupId><artifactId>grpc-netty-shaded</artifactId><version>${grpc.version}</version></dependency>
      <dependency><groupId>io.grpc</groupId><artifactId>grpc-protobuf</artifactId><version>${grpc.version}</version></dependency>
      <dependency><groupId>io.grpc</groupId><artifactId>grpc-stub</artifactId><version>${grpc.version}</version></dependency>
      <dependency><groupId>com.google.protobuf</groupId><artifactId>protobuf-java</artifactId><version>${protobuf.version}</version></dependency>
      <dependency><groupId>io.netty</groupId><artifactId>netty-bom</artifactId><version>${netty.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-core</artifactId><version>${micrometer.version}</version></dependency>
      <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-registry-prometheus</artifactId><version>${micrometer.version}</version></dependency>
      <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId><version>${slf4j.version}</version></dependency>
      <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-simple</artifactId><version>${slf4j.version}</version></dependency>
      <dependency><groupId>org.apache.logging.log4j</groupId><artifactId>log4j-core</artifactId><version>${log4j.version}</version></dependency>
      <dependency><groupId>org.apache.logging.log4j</groupId><artifactId>log4j-layout-template-json</artifactId><version>${log4j.version}</version></dependency>
      <dependency><groupId>org.apache.logging.log4j</groupId><artifactId>log4j-slf4j2-impl</artifactId><version>${log4j.version}</version></dependency>
      <dependency><groupId>org.pcollections</groupId><artifactId>pcollections</artifactId><version>${pcollections.version}</version></dependency>
      <dependency><groupId>com.google.re2j</groupId><artifactId>re2j</artifactId><version>${re2j.version}</version></dependency>
      <dependency><groupId>com.google.code.gson</groupId><artifactId>gson</artifactId><version>${gson.version}</version></dependency>
      <dependency><groupId>org.hdrhistogram</groupId><artifactId>HdrHistogram</artifactId><version>${hdrhistogram.version}</version></dependency>
      <dependency><groupId>com.nimbusds</groupId><artifactId>nimbus-jose-jwt</artifactId><version>${nimbus.version}</version></dependency>
      <dependency><groupId>com.github.luben</groupId><artifactId>zstd-jni</artifactId><version>${zstd.version}</version></dependency>
      <dependency><groupId>at.yawk.lz4</groupId><artifactId>lz4-java</artifactId><version>${lz4.version}</version></dependency>
      <dependency><groupId>org.xerial.snappy</groupId><artifactId>snappy-java</artifactId><version>${snappy.version}</version></dependency>
      <dependency><groupId>io.airlift</groupId><artifactId>aircompressor</artifactId><version>${aircompressor.version}</version></dependency>
      <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId><version>${picocli.version}</version></dependency>
      <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><version>${jspecify.version}</version></dependency>
      <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><version>${kafka.version}</version></dependency>
      <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-annotations</artifactId><version>2.23</version></dependency>
      <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-core</artifactId><version>${jackson.version}</version></dependency>
      <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId><version>${jackson.version}</version></dependency>
      <dependency><groupId>org.webjars.npm</groupId><artifactId>preact</artifactId><version>${preact.version}</version></dependency>
      <dependency><groupId>org.mvnpm</groupId><artifactId>htm</artifactId><version>${htm.version}</version></dependency>
      <dependency><groupId>org.webjars.npm</groupId><artifactId>bootstrap</artifactId><version>${bootstrap.version}</version></dependency>
      <dependency><groupId>org.webjars.npm</groupId><artifactId>uplot</artifactId><version>${uplot.version}</version></dependency>

      <dependency><groupId>org.junit</groupId><artifactId>junit-bom</artifactId><version>${junit.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit-junit6</artifactId><version>${archunit.version}</version></dependency>
      <dependency><groupId>org.testcontainers</groupId><artifactId>testcontainers</artifactId><version>${testcontainers.version}</version></dependency>
      <dependency><groupId>com.code-intelligence</groupId><artifactId>jazzer</artifactId><version>${jazzer.version}</version></dependency>
      <dependency><groupId>com.microsoft.playwright</groupId><artifactId>playwright</artifactId><version>${playwright.version}</version></dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
  </dependencies>

  <profiles>
    <profile>
      <!-- mvn -Pbenchmarks: the comparison with Apache Kafka, which it fetches; see benchmarks/README.md. -->
      <id>benchmarks</id>
      <modules>
        <module>benchmarks/apache-kafka</module>
        <module>benchmarks</module>
        <module>benchmarks/embedded-kafka</module>
      </modules>
    </profile>
    <profile>
      <!-- ./test with its lint or format option: Error Prone, NullAway and the formatter. -->
      <id>lint</id>
      <modules>
        <module>integration-tests/lint</module>
        <!-- Only a soak test runs it. -->
        <module>integration-tests/flink</module>
      </modules>
    </profile>
    <profile>
      <!-- mvn -DskipTests package, or -Parchive: also the SBOMs, the .tar.gz and the AOT caches, which no test needs. -->
      <id>archive</id>
      <activation><property><name>skipTests</name></property></activation>
      <properties>
        <phase.archive>package</phase.archive>
        <aot.skip>false</aot.skip>
      </properties>
    </profile>
    <profile>
      <!-- deploy/release: what Maven Central requires of the published modules. Their POMs are flattened, and need no parent. -->
      <id>release</id>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-source-plugin</artifactId>
            <version>3.5.0</version>
            <configuration><skipSource>${unpublished}</skipSource></configuration>
            <executions><execution><goals><goal>jar-no-fork</goal></goals></execution></executions>
          </plugin>
          <plugin>
            <artifactId>maven-javadoc-plugin</artifactId>
            <version>3.12.0</version>
            <configuration>
              <skip>${unpublished}</skip>
              <release>${java.release}</release>
              <doclint>none</doclint>
              <!-- Uses the class path: the module path rejects dependencies of type pom. -->
              <legacyMode>true</legacyMode>
              <notimestamp>true</notimestamp>
              <detectOfflineLinks>false</detectOfflineLinks>
            </configuration>
            <executions><execution><goals><goal>jar</goal></goals></execution></executions>
          </plugin>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>flatten-maven-plugin</artifactId>
            <version>1.10.2</version>
            <configuration>
              <flattenMode>ossrh</flattenMode>
              <skipFlatten>${unpublished}</skipFlatten>
              <outputDirectory>${project.build.directory}</outputDirectory>
            </configuration>
            <executions><execution><phase>package</phase><goals><goal>flatten</goal></goals></execution></executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- deploy/build: compiles no tests. -->
      <id>quick</id>
      <properties>
        <phase.test-tools>none</phase.test-tools>
        <phase.test-jar>none</phase.test-jar>
      </properties>
      <build>
        <pluginManagement>
          <plugins>
            <plugin>
              <artifactId>maven-compiler-plugin</artifactId>
              <executions><execution><id>default-testCompile</id><phase>none</phase></execution></executions>
            </plugin>
            <plugin>
              <artifactId>maven-resources-plugin</artifactId>
              <executions><execution><id>default-testResources</id><phase>none</phase></execution></executions>
            </plugin>
            <plugin>
              <artifactId>maven-surefire-plugin</artifactId>
              <executions><execution><id>default-test</id><phase>none</phase></execution></executions>
            </plugin>
          </plugins>
        </pluginManagement>
      </build>
    </profile>
    <profile>
      <!-- Our scripts run Maven on JDK 25, so that one warm compiler serves all modules. On another Java, Maven finds a JDK 25 and starts
           its javac for each module, which is slower. -->
      <id>other-java</id>
      <activation><jdk>!25</jdk></activation>
      <properties><java.executable>java</java.executable></properties>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-toolchains-plugin</artifactId>
            <version>3.3.0</version>
            <executions>
              <execution>
                <goals><goal>select-jdk-toolchain</goal></goals>
                <configuration><version>[25,26)</version><useJdk>Never</useJdk></configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <compilerArgs combine.children="append"><arg>-J-XX:TieredStopAtLevel=1</arg><arg>-J-XX:+UseSerialGC</arg></compilerArgs>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- Writes the class path and the options of the module's test JVMs to target, for ./test and the static analysis. -->
      <id>java-module</id>
      <activation><file><exists>${basedir}/src/main/java</exists></file></activation>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-dependency-plugin</artifactId>
            <executions>
              <execution>
                <id>test-class-path</id>
                <phase>${phase.test-tools}</phase>
                <goals><goal>build-classpath</goal></goals>
                <configuration><outputFile>${project.build.directory}/test-class-path</outputFile></configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-resources-plugin</artifactId>
            <executions>
              <execution>
                <id>test-jvm-options</id>
                <phase>${phase.test-tools}</phase>
                <goals><goal>copy-resources</goal></goals>
                <configuration>
                  <outputDirectory>${project.build.directory}</outputDirectory>
                  <resources>
                    <resource>
                      <directory>${maven.multiModuleProjectDirectory}/.mvn</directory>
                      <includes><include>test-jvm-options</include></includes>
                      <filtering>true</filtering>
                    </resource>
                  </resources>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>

  <build>
    <pluginManagement>
      <plugins>
        <plugin><artifactId>maven-clean-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><artifactId>maven-install-plugin</artifactId><version>3.2.0</version></plugin>
        <plugin><artifactId>maven-deploy-plugin</artifactId><version>3.2.0</version></plugin>
        <plugin><artifactId>maven-resources-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><artifactId>maven-jar-plugin</artifactId><version>3.5.1</version></plugin>
        <plugin><artifactId>maven-dependency-plugin</artifactId><version>3.11.0</version></plugin>
        <plugin><artifactId>maven-assembly-plugin</artifactId><version>3.8.0</version></plugin>
        <plugin><groupId>org.codehaus.mojo</groupId><artifactId>exec-maven-plugin</artifactId><version>3.8.1</version></plugin>
        <plugin><groupId>org.codehaus.mojo</groupId><artifactId>build-helper-maven-plugin</artifactId><version>3.9.1</version></plugin>
        <plugin><groupId>io.github.ascopes</groupId><artifactId>protobuf-maven-plugin</artifactId><version>5.1.14</version></plugin>
        <plugin>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>3.16.0</version>
          <configuration>
            <release>${java.release}</release>
            <parameters>true</parameters>
            <showWarnings>true</showWarnings>
            <compilerArgs>
              <arg>-Xlint:all</arg>
              <!-- 'processing': annotations of test libraries that no processor claims. 'classfile', 'options':
                   complaints about other people's jars. 'serial': we do not use Java serialization. -->
              <arg>-Xlint:-processing,-classfile,-serial,-options</arg>
              <arg>-Werror</arg>
            </compilerArgs>
          </configuration>
        </plugin>
        <plugin>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>3.7.0</version>
          <configuration>
            <argLine>${test.jvm.options}</argLine>
            <trimStackTrace>false</trimStackTrace>
          </configuration>
        </plugin>
        <plugin>
          <artifactId>maven-failsafe-plugin</artifactId>
          <version>3.7.0</version>
          <configuration><argLine>${test.jvm.options}</argLine></configuration>
          <executions>
            <execution><goals><goal>integration-test</goal><goal>verify</goal></goals></execution>
          </executions>
        </plugin>
      </plugins>
    </pluginManagement>

    <plugins>
      <plugin>
        <!-- The newest version that runs on Maven 3.8, which Debian 12 has. -->
        <artifactId>maven-enforcer-plugin</artifactId>
        <version>3.7.0</version>
        <inherited>false</inherited>
        <executions>
          <execution>
            <goals><goal>enforce</goal></goals>
            <configuration>
              <rules>
                <requireMavenVersion>
                  <version>3.10</version>
                  <message>Odradek needs Maven 3.10 or newer, and this is ${maven.version}. See https://maven.apache.org/install.html</message>
                </requireMavenVersion>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- Jars that were built before the version changed would otherwise stay on the class paths. -->
        <artifactId>maven-clean-plugin</artifactId>
        <executions>
          <execution>
            <id>other-versions</id>
            <phase>initialize</phase>
            <goals><goal>clean</goal></goals>
            <configuration>
              <excludeDefaultDirectories>true</excludeDefaultDirectories>
              <filesets>
                <fileset>
                  <directory>${project.build.directory}</directory>
                  <includes>
                    <include>odradek-*.*.jar</include>
                    <include>libs/odradek-*.*.jar</include>
                    <include>odradek/libs/**/odradek-*.*.jar</include>
                    <include>classes/META-INF/**/odradek-*.*.jar</include>
                  </includes>
                  <excludes><exclude>**/*-${project.version}.jar</exclude><exclude>**/*-${project.version}-tests.jar</exclude></excludes>
                </fileset>
              </filesets>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
