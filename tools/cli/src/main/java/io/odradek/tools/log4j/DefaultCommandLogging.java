package io.odradek.tools.log4j;

import org.apache.logging.log4j.Level;
import org.apache.logging.log4j.core.appender.ConsoleAppender;
import org.apache.logging.log4j.core.config.Configuration;
import org.apache.logging.log4j.core.config.ConfigurationFactory;

/** The commands' default log configuration: warnings and errors, to standard error. */
final class DefaultCommandLogging {
    private static final String CONSOLE = "console";

    private DefaultCommandLogging() {}

    static Configuration configuration() {
        var builder = ConfigurationFactory.newConfigurationBuilder();
        return builder.add(builder.newAppender(CONSOLE, "Console")
                        .addAttribute("target", ConsoleAppender.Target.SYSTEM_ERR)
                        .add(builder.newLayout("PatternLayout").addAttribute("pattern", "[%t] %p %c - %m%n")))
                .add(builder.newRootLogger(Level.WARN).add(builder.newAppenderRef(CONSOLE)))
                .build(false);
    }
}
