<?xml version="1.0" encoding="UTF-8"?>
<!-- Test clients warn about every connection to a killed node, so only errors are logged. -->
<Configuration status="WARN">
  <Appenders>
    <Console name="console" target="SYSTEM_ERR"><PatternLayout pattern="%d{HH:mm:ss.SSS} %p %c{1} %m%n"/></Console>
  </Appenders>
  <Loggers>
    <Root level="ERROR"><AppenderRef ref="console"/></Root>
  </Loggers>
</Configuration>
