<?xml version="1.0" encoding="UTF-8"?>
<!-- A Connect worker's log: on the console, and in connect.log, a new file every day. -->
<Configuration status="warn">
  <Appenders>
    <Console name="console" target="SYSTEM_OUT"><PatternLayout pattern="[%d] %p %X{connector.context}%m (%c:%L)%n"/></Console>
    <RollingFile name="file" fileName="${sys:kafka.logs.dir}/connect.log" filePattern="${sys:kafka.logs.dir}/connect.log.%d{yyyy-MM-dd}">
      <PatternLayout pattern="[%d] %p %X{connector.context}%m (%c:%L)%n"/>
      <TimeBasedTriggeringPolicy/>
      <DefaultRolloverStrategy max="30"/>
    </RollingFile>
  </Appenders>
  <Loggers>
    <Root level="info"><AppenderRef ref="console"/><AppenderRef ref="file"/></Root>
    <Logger name="org.reflections" level="error"/>
    <!-- The start script already reports this in one line. -->
    <Logger name="org.apache.kafka.connect.runtime.isolation.PluginUtils">
      <RegexFilter regex="Could not get listing for plugin path.*" onMatch="DENY" onMismatch="NEUTRAL"/>
    </Logger>
  </Loggers>
</Configuration>
