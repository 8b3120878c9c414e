package io.odradek.tools.explain.gather;

import java.time.Duration;

/**
 * How long a question may take.
 *
 * @param timeout the wait for each step's answers
 * @param window between the two samples
 * @param groupWindow the same where a group may be stuck
 */
public record DiagnosisTiming(Duration timeout, Duration window, Duration groupWindow) {
    /** Consumers commit every 5 s by default, so a group is watched for longer than that. */
    public static final DiagnosisTiming DEFAULT =
            new DiagnosisTiming(Duration.ofSeconds(3), Duration.ofSeconds(2), Duration.ofSeconds(7));
}
