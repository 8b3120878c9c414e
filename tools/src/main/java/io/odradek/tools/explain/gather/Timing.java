package io.odradek.tools.explain.gather;

import java.time.Duration;

/**
 * How long a question may take.
 *
 * @param patience the wait for each step's answers
 * @param window between the two samples
 * @param groupWindow the same where a group may be stuck
 */
public record Timing(Duration patience, Duration window, Duration groupWindow) {
    /** Consumers commit every 5 s by default, so a group is watched for longer than that. */
    public static final Timing DEFAULT =
            new Timing(Duration.ofSeconds(3), Duration.ofSeconds(2), Duration.ofSeconds(7));
}
