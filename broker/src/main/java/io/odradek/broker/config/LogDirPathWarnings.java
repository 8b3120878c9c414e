package io.odradek.broker.config;

import io.odradek.controller.image.config.LogKeys;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What a shell would take out of a path, and a configuration file does not. Pure. */
final class LogDirPathWarnings {
    private LogDirPathWarnings() {}

    /** A sentence for each log directory whose name says something else than it seems to. */
    static List<String> warnings(BrokerConfig config) {
        return Stream.concat(
                        config.find(LogKeys.LOG_DIRS).stream().flatMap(List::stream),
                        config.find(LogKeys.LOG_DIR).stream())
                .flatMap(path -> of(path).stream())
                .toList();
    }

    private static Optional<String> of(String path) {
        String hint;
        if (path.startsWith("~")) {
            hint = "~ stands for no home directory; write the whole path";
        } else if (path.startsWith("\"") || path.startsWith("'") || path.endsWith("\"")) {
            hint = "its quotes are a part of the name; leave them out";
        } else if (path.contains("\\")) {
            hint = "a backslash parts no folders here; write /";
        } else {
            return Optional.empty();
        }
        return Optional.of("The log directory %s is taken as it is written: %s.".formatted(path, hint));
    }
}
