package io.odradek.tools.mirror.read;

import io.odradek.tools.mirror.compare.FindingKind;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Set;
import org.apache.kafka.common.IsolationLevel;
import org.jspecify.annotations.Nullable;

/**
 * What a mirror comparison covers, and how it runs.
 *
 * @param topics comma-separated regular expressions; null for all topics
 * @param groups likewise for groups
 * @param prefix the prefix of each topic's name on the target
 * @param timeout how long to wait for the mirror to catch up and for transactions to complete
 */
public record ComparisonScope(
        @Nullable String topics,
        @Nullable String groups,
        String prefix,
        Set<Part> skipped,
        Set<String> ignoredSettings,
        Set<FindingKind> allowed,
        IsolationLevel isolation,
        Duration timeout,
        Depth depth,
        int threads,
        Path workDir) {

    public enum Part {
        GROUPS,
        SETTINGS,
        ACLS;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public enum Depth {
        /** Like OFFSETS, and the batches must have the same bytes. */
        BATCHES,
        /** Whole logs, whose records must be at the same offsets. */
        OFFSETS,
        WHOLE,
        /**
         * Log suffixes: from before the slowest group's offset, going back as far as needed for an unambiguous
         * alignment.
         */
        ENDS
    }

    public boolean sameOffsets() {
        return depth == Depth.OFFSETS || depth == Depth.BATCHES;
    }
}
