<?xml version="1.0" encoding="UTF-8"?>
<!-- Like log4j2-console.xml, with one JSON object per line. ODRADEK_LOG_FORMAT=json selects it. -->
<Configuration status="warn">
  <Appenders>
    <Console name="console" target="SYSTEM_OUT"><JsonTemplateLayout eventTemplateUri="classpath:io/odradek/broker/logging/json-layout.json"/></Console>
  </Appenders>
  <Loggers>
    <Root level="${env:KAFKA_LOG4J_ROOT_LOGLEVEL:-info}"><AppenderRef ref="console"/></Root>
    <Logger name="io.grpc" level="warn"/>
    <Logger name="io.netty" level="warn"/>
    <!-- Apache's client library. The other loggers below org.apache.kafka carry this node's state changes. -->
    <Logger name="org.apache.kafka.clients" level="warn"/>
    <Logger name="org.apache.kafka.common" level="warn"/>
  </Loggers>
</Configuration>
