<?xml version="1.0" encoding="UTF-8"?>
<!-- A Connect worker's log: on the console, and in connect.log, a new file every day or 100 MB, ten kept. -->
<Configuration status="warn">
  <Appenders>
    <Console name="console" target="SYSTEM_OUT"><PatternLayout pattern="[%d] %p %X{connector.context}%m (%c:%L)%n"/></Console>
    <RollingFile name="file" fileName="${sys:kafka.logs.dir}/connect.log" filePattern="${sys:kafka.logs.dir}/connect.log.%d{yyyy-MM-dd}-%i">
      <PatternLayout pattern="[%d] %p %X{connector.context}%m (%c:%L)%n"/>
      <Policies><TimeBasedTriggeringPolicy/><SizeBasedTriggeringPolicy size="100 MB"/></Policies>
      <!-- max limits the files of one day; Delete limits the total. -->
      <DefaultRolloverStrategy max="10">
        <Delete basePath="${sys:kafka.logs.dir}">
          <IfFileName glob="connect.log.*"><IfAccumulatedFileCount exceeds="10"/></IfFileName>
        </Delete>
      </DefaultRolloverStrategy>
    </RollingFile>
  </Appenders>
  <Loggers>
    <Root level="info"><AppenderRef ref="console" level="${sys:odradek.console.level:-all}"/><AppenderRef ref="file"/></Root>
    <Logger name="org.reflections" level="error"/>
    <!-- The start script already reports this in one line. -->
    <Logger name="org.apache.kafka.connect.runtime.isolation.PluginUtils">
      <RegexFilter regex="Could not get listing for plugin path.*" onMatch="DENY" onMismatch="NEUTRAL"/>
    </Logger>
  </Loggers>
</Configuration>
