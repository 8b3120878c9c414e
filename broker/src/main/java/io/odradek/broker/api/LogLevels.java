package io.odradek.broker.api;

import java.util.Map;
import java.util.Optional;

/**
 * What this process's loggers write, as an administrator sees and changes it (KIP-412).
 * Thread-safe.
 */
public interface LogLevels {

    /** The level of each logger by its name; that of all others is called {@code root}. */
    Map<String, String> all();

    /** Why {@link #set} would refuse that: a sentence. */
    Optional<String> validate(String logger, String level);

    /**
     * Until the process ends.
     *
     * @param level empty for that of the logger above it
     */
    void set(String logger, String level);
}
