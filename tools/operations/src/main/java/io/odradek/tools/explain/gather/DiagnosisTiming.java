package io.odradek.tools.explain.gather;

import java.time.Duration;

/**
 * The timeouts and sampling intervals of one diagnosis.
 *
 * @param timeout how long each step waits for responses
 * @param window the interval between the two samples
 * @param groupWindow that interval if a group may be stuck
 */
public record DiagnosisTiming(Duration timeout, Duration window, Duration groupWindow) {
    /** Consumers commit every 5 s by default, so a group is sampled over a longer interval. */
    public static final DiagnosisTiming DEFAULT =
            new DiagnosisTiming(Duration.ofSeconds(3), Duration.ofSeconds(2), Duration.ofSeconds(7));
}
