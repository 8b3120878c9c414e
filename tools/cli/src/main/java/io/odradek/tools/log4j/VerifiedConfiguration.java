package io.odradek.tools.log4j;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.logging.log4j.Level;
import org.apache.logging.log4j.core.config.Configuration;
import org.apache.logging.log4j.core.config.DefaultConfiguration;
import org.apache.logging.log4j.core.config.LoggerConfig;
import org.apache.logging.log4j.status.StatusData;
import org.apache.logging.log4j.status.StatusListener;
import org.apache.logging.log4j.status.StatusLogger;
import org.jspecify.annotations.Nullable;

/**
 * A log configuration that was initialized and found to produce output.
 *
 * @param error the first error that Log4j reported for a part of it
 */
record VerifiedConfiguration(Configuration configuration, Optional<String> error) {

    /** The line number in the errors of the YAML and JSON parsers. */
    private static final Pattern LINE = Pattern.compile("line:? (\\d+)");

    /** Parses a configuration file. */
    interface Reader {
        @Nullable
        Configuration read() throws IOException;
    }

    /**
     * Log4j does not throw on a bad configuration: it reports a status error and continues without output.
     *
     * @throws IOException with the reason
     */
    static VerifiedConfiguration of(Reader reader) throws IOException {
        StatusErrors errors = new StatusErrors();
        StatusLogger.getLogger().registerListener(errors);
        try {
            Configuration configuration = reader.read();
            if (configuration == null) {
                throw new IOException("the library that parses its format is missing");
            }
            configuration.initialize();
            if (!hasOutput(configuration.getRootLogger())) {
                throw new IOException(errors.first().orElse("its root logger has no appender"));
            }
            return new VerifiedConfiguration(configuration, errors.first());
        } catch (RuntimeException e) {
            throw new IOException(errors.first().orElseGet(() -> describe(e)), e);
        } finally {
            StatusLogger.getLogger().removeListener(errors);
        }
    }

    /** Whether the root logger has a real appender, or is explicitly turned off. */
    private static boolean hasOutput(LoggerConfig root) {
        return root.getLevel().equals(Level.OFF)
                || root.getAppenders().keySet().stream()
                        .anyMatch(name -> !name.startsWith(DefaultConfiguration.DEFAULT_NAME));
    }

    private static final class StatusErrors implements StatusListener {
        private final List<StatusData> events = Collections.synchronizedList(new ArrayList<>());

        @Override
        public void log(StatusData status) {
            events.add(status);
        }

        @Override
        public Level getStatusLevel() {
            return Level.ERROR;
        }

        @Override
        public void close() {}

        Optional<String> first() {
            return events.stream().findFirst().map(StatusErrors::text);
        }

        /** For a syntax error Log4j's message is generic; the parser's exception has the position. */
        private static String text(StatusData status) {
            String message = status.getMessage().getFormattedMessage();
            return status.getThrowable() != null && message.startsWith("Error parsing")
                    ? describe(status.getThrowable())
                    : message;
        }
    }

    /** The root cause on one line, with its line number in the file. */
    static String describe(Throwable e) {
        Throwable cause = e;
        while (cause.getCause() != null) {
            cause = cause.getCause();
        }
        String message = String.valueOf(cause.getMessage());
        // The parsers quote the surrounding text on indented lines.
        String first = message.lines()
                .filter(line -> !line.startsWith(" "))
                .reduce((_, last) -> last)
                .orElse(message);
        Matcher line = LINE.matcher(message);
        String number = "";
        while (line.find()) {
            number = "line " + line.group(1) + ": ";
        }
        return number + first;
    }
}
