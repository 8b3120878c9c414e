<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.odradek</groupId><artifactId>odradek</artifactId><version>0.6.0-SNAPSHOT</version></parent>
  <artifactId>odradek-iceberg</artifactId>
  <name>Odradek :: iceberg</name>
  <properties>
    <iceberg.version>1.12.0</iceberg.version>
    <hadoop.version>3.5.0</hadoop.version>
    <!-- As in kafka-iceberg.sh. -->
    <test.jvm.more>-Diceberg.worker.num-threads=16</test.jvm.more>
    <shared.libraries>jackson-annotations,jackson-core,jackson-databind,avro,slf4j-api,jspecify,zstd-jni,snappy-java,aircompressor,error_prone_annotations,httpclient5,httpcore5,httpcore5-h2,caffeine,commons-codec,commons-compress,commons-io,commons-lang3</shared.libraries>
  </properties>
  <dependencies>
    <!-- The distribution has these in libs and libs/schemas. -->
    <dependency><groupId>io.odradek</groupId><artifactId>odradek-config</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>io.odradek</groupId><artifactId>odradek-schemas-client</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>io.odradek</groupId><artifactId>odradek-tools</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-registry-prometheus</artifactId><scope>provided</scope></dependency>
    <!-- The table format: metadata, schema evolution, and commits that retry on conflicts. -->
    <dependency><groupId>org.apache.iceberg</groupId><artifactId>iceberg-api</artifactId><version>${iceberg.version}</version></dependency>
    <dependency><groupId>org.apache.iceberg</groupId><artifactId>iceberg-core</artifactId><version>${iceberg.version}</version></dependency>
    <!-- Writes and reads rows as Parquet. -->
    <dependency>
      <groupId>org.apache.iceberg</groupId><artifactId>iceberg-data</artifactId><version>${iceberg.version}</version>
      <exclusions><exclusion><groupId>org.apache.orc</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>org.apache.iceberg</groupId><artifactId>iceberg-parquet</artifactId><version>${iceberg.version}</version></dependency>
    <!-- The version that Iceberg brings. Its own classes copy row groups from file to file, which saves decoding them. -->
    <dependency><groupId>org.apache.parquet</groupId><artifactId>parquet-hadoop</artifactId><version>1.17.1</version></dependency>
    <!-- Parquet's library needs Hadoop's configuration and codec classes, and these three for them, but nothing else of Hadoop. -->
    <dependency>
      <groupId>org.apache.hadoop</groupId><artifactId>hadoop-common</artifactId><version>${hadoop.version}</version>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <groupId>org.apache.hadoop</groupId><artifactId>hadoop-mapreduce-client-core</artifactId><version>${hadoop.version}</version><scope>runtime</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>org.apache.hadoop.thirdparty</groupId><artifactId>hadoop-shaded-guava</artifactId><version>1.6.0</version><scope>runtime</scope></dependency>
    <dependency><groupId>com.fasterxml.woodstox</groupId><artifactId>woodstox-core</artifactId><version>7.4.0</version><scope>runtime</scope></dependency>
    <dependency><groupId>org.apache.commons</groupId><artifactId>commons-collections4</artifactId><version>4.6.0</version><scope>runtime</scope></dependency>
    <!-- The files of an external catalog's tables, with the credentials that it hands out. The rest of the SDK is in libs/s3. -->
    <dependency><groupId>org.apache.iceberg</groupId><artifactId>iceberg-aws</artifactId><version>${iceberg.version}</version><scope>runtime</scope></dependency>
    <dependency>
      <groupId>software.amazon.awssdk</groupId><artifactId>url-connection-client</artifactId><version>${aws.version}</version><scope>runtime</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <!-- Iceberg's own server side of the REST catalog API. -->
    <dependency><groupId>org.apache.iceberg</groupId><artifactId>iceberg-core</artifactId><version>${iceberg.version}</version><classifier>tests</classifier><scope>test</scope></dependency>
    <dependency><groupId>com.github.ben-manes.caffeine</groupId><artifactId>caffeine</artifactId></dependency>
    <dependency><groupId>io.odradek</groupId><artifactId>odradek-testing</artifactId></dependency>
  </dependencies>
  <build>
    <!-- target/libs and target/sbom.json become the distribution's libs/iceberg. -->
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
              <outputDirectory>${project.basedir}/target/libs</outputDirectory>
              <includeScope>runtime</includeScope>
              <excludeArtifactIds>${shared.libraries}</excludeArtifactIds>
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
