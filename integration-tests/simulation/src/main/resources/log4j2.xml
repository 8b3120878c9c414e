<?xml version="1.0" encoding="UTF-8"?>
<!-- Logging is off because a run simulates thousands of clusters; -Dsim.log=info enables it for a replay. -->
<Configuration status="WARN" shutdownHook="disable">
  <Appenders>
    <Console name="out" target="SYSTEM_OUT"><PatternLayout pattern="        %level %logger{1}: %m%n"/></Console>
  </Appenders>
  <Loggers><Root level="${sys:sim.log:-off}"><AppenderRef ref="out"/></Root></Loggers>
</Configuration>
