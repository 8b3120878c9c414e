<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.odradek</groupId><artifactId>odradek</artifactId><version>0.6.0-SNAPSHOT</version><relativePath>../../pom.xml</relativePath></parent>
  <artifactId>odradek-simulation</artifactId>
  <name>Odradek :: integration-tests :: simulation</name>
  <properties>
    <!-- Identity hashes decide the order of some maps; here they must not differ from run to run. -->
    <!-- Fiber needs java.lang to be open. -->
    <!-- The profile is flat, so by default the optimizing compiler takes more CPU time than the first 20 seeds. The last two lines restrain it. -->
    <test.jvm.more>
      -Xmx2g -Xmn1500m -XX:+UnlockExperimentalVMOptions -XX:hashCode=2 --add-opens=java.base/java.lang=ALL-UNNAMED
      -XX:MaxInlineLevel=9 -XX:FreqInlineSize=120 -XX:InlineSmallCode=1000
      -XX:Tier4InvocationThreshold=15000 -XX:Tier4MinInvocationThreshold=2000 -XX:Tier4CompileThreshold=40000
    </test.jvm.more>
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
    <dependency><groupId>io.odradek</groupId><artifactId>odradek-testing</artifactId></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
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
