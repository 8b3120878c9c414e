<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.odradek</groupId><artifactId>odradek</artifactId><version>0.4.0-SNAPSHOT</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>odradek-simulation</artifactId>
  <name>Odradek :: integration-tests :: simulation</name>
  <properties>
    <!-- .ci/run excludes the tag many-seeds, and runs those tests with .ci/simulator beside the cluster tests. -->
    <sim.excludedTags/>
  </properties>
  <dependencies>
    <dependency><groupId>io.odradek</groupId><artifactId>odradek-log-storage</artifactId></dependency>
    <dependency><groupId>io.odradek</groupId><artifactId>odradek-wire</artifactId></dependency>
    <dependency><groupId>io.odradek</groupId><artifactId>odradek-raft</artifactId></dependency>
    <dependency><groupId>io.odradek</groupId><artifactId>odradek-controller</artifactId></dependency>
    <dependency><groupId>io.odradek</groupId><artifactId>odradek-broker</artifactId></dependency>
    <!-- Reuses the modules' test fixtures: SimDisk, the scheduler, processes, and raft's network and checkers. -->
    <dependency><groupId>io.odradek</groupId><artifactId>odradek-log-storage</artifactId><version>${project.version}</version><type>test-jar</type><scope>compile</scope></dependency>
    <dependency><groupId>io.odradek</groupId><artifactId>odradek-raft</artifactId><version>${project.version}</version><type>test-jar</type><scope>compile</scope></dependency>
    <!-- The command's flags and help. -->
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <!-- Identity hashes decide the order of some maps; here they must not differ from run to run. .ci/simulator repeats these options. -->
          <argLine>-Xmx2g -Xmn1500m -XX:+UseSerialGC -XX:+UnlockExperimentalVMOptions -XX:hashCode=2</argLine>
          <excludedGroups>${sim.excludedTags}</excludedGroups>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <!-- The test launcher of .ci/simulator. -->
            <id>fetch-junit-console</id>
            <phase>${phase.test-tools}</phase>
            <goals><goal>copy</goal></goals>
            <configuration>
              <outputDirectory>${project.build.directory}/junit</outputDirectory>
              <stripVersion>true</stripVersion>
              <artifactItems>
                <artifactItem><groupId>org.junit.platform</groupId><artifactId>junit-platform-console-standalone</artifactId><version>${junit.version}</version></artifactItem>
              </artifactItems>
            </configuration>
          </execution>
          <execution>
            <!-- The class path of integration-tests/simulate. -->
            <phase>process-classes</phase>
            <goals><goal>build-classpath</goal></goals>
            <configuration>
              <outputFile>${project.build.directory}/class-path</outputFile>
              <includeScope>runtime</includeScope>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
