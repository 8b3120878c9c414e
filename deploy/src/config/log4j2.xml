<?xml version="1.0" encoding="UTF-8"?>
<!-- The node's own log: to the console and to LOG_DIR/server.log, a new file every day or 100 MB, ten kept. -->
<Configuration status="warn">
  <Properties>
    <Property name="pattern">[%d] %p %m (%c)%n</Property>
    <Property name="logs">${sys:kafka.logs.dir:-logs}</Property>
  </Properties>
  <Appenders>
    <Console name="console" target="SYSTEM_OUT"><PatternLayout pattern="${pattern}"/></Console>
    <RollingFile name="file" fileName="${logs}/server.log" filePattern="${logs}/server.log.%d{yyyy-MM-dd}-%i">
      <PatternLayout pattern="${pattern}"/>
      <Policies><TimeBasedTriggeringPolicy/><SizeBasedTriggeringPolicy size="100 MB"/></Policies>
      <!-- max limits the files of one day; Delete limits the total. -->
      <DefaultRolloverStrategy max="10">
        <Delete basePath="${logs}">
          <IfFileName glob="server.log.*"><IfAccumulatedFileCount exceeds="10"/></IfFileName>
        </Delete>
      </DefaultRolloverStrategy>
    </RollingFile>
    <Async name="later" blocking="false" bufferSize="8192" shutdownTimeout="1000"><AppenderRef ref="file"/></Async>
  </Appenders>
  <Loggers>
    <Root level="info"><AppenderRef ref="console"/><AppenderRef ref="later"/></Root>
    <Logger name="io.grpc" level="warn"/>
    <Logger name="io.netty" level="warn"/>
    <!-- Apache's client library. The other loggers below org.apache.kafka carry this node's state changes. -->
    <Logger name="org.apache.kafka.clients" level="warn"/>
    <Logger name="org.apache.kafka.common" level="warn"/>
  </Loggers>
</Configuration>
