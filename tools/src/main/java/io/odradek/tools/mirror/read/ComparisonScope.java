package io.odradek.tools.mirror.read;

import io.odradek.tools.mirror.compare.FindingKind;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Set;
import org.apache.kafka.common.IsolationLevel;
import org.jspecify.annotations.Nullable;

/**
 * What is compared, and how.
 *
 * @param topics regular expressions, separated by commas; null: all
 * @param groups the same
 * @param prefix what the target has before the name of each topic
 * @param timeout how long the mirror may take to copy, and transactions to end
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
        /** Whole logs, whose records must be at the same offsets. */
        OFFSETS,
        WHOLE,
        /** From before the slowest group on, as far as that pairs the records beyond doubt. */
        ENDS
    }
}
