<?xml version="1.0" encoding="UTF-8"?>
<!-- Like log4j2.xml, with one JSON object per line. ODRADEK_LOG_FORMAT=json selects it. -->
<Configuration status="warn">
  <Properties>
    <Property name="logs">${sys:kafka.logs.dir:-logs}</Property>
  </Properties>
  <Appenders>
    <Console name="console" target="SYSTEM_OUT"><JsonTemplateLayout eventTemplateUri="classpath:io/odradek/broker/logging/json-layout.json"/></Console>
    <RollingFile name="file" fileName="${logs}/server.log" filePattern="${logs}/server.log.%d{yyyy-MM-dd}-%i">
      <JsonTemplateLayout eventTemplateUri="classpath:io/odradek/broker/logging/json-layout.json"/>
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
