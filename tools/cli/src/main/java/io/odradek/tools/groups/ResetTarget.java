package io.odradek.tools.groups;

import io.odradek.tools.cli.TextArgument;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The command-line options that select a {@link ResetStrategy}. */
@SuppressWarnings("UnusedVariable") // Some options are only checked for presence.
final class ResetTarget {

    @Option(names = "--to-earliest", description = "Reset to the earliest offset.")
    private boolean toEarliest;

    @Option(names = "--to-latest", description = "Reset to the latest offset.")
    private boolean toLatest;

    @Option(names = "--to-offset", paramLabel = "<offset>", description = "Reset to this offset.")
    private @Nullable Long toOffset;

    @Option(
            names = "--shift-by",
            paramLabel = "<n>",
            description = "Shift the current offsets by n, which may be negative.")
    private @Nullable Long shiftBy;

    @Option(
            names = "--to-datetime",
            paramLabel = "<YYYY-MM-DDThh:mm:ss.sss>",
            description = "Reset to the first record at or after this time.")
    private @Nullable String toDatetime;

    @Option(
            names = "--by-duration",
            paramLabel = "<PnDTnHnMnS>",
            description = "Reset to the first record that is at most this old.")
    private @Nullable String byDuration;

    @Option(
            names = "--from-file",
            paramLabel = "<file>",
            description = "Reset to the offsets in a CSV file, as kafka-consumer-groups.sh --export writes it.")
    private @Nullable Path fromFile;

    /**
     * The strategy of each group; empty if no option was given.
     *
     * @param defaultGroup the group of CSV lines that name none; empty for no default
     */
    Optional<Function<String, ResetStrategy>> strategy(String defaultGroup) {
        if (fromFile != null) {
            var plans = OffsetCsv.parse(TextArgument.read(fromFile), defaultGroup);
            return Optional.of(group -> new ResetStrategy.FromFile(plans.getOrDefault(group, Map.of())));
        }
        return Optional.ofNullable(uniform()).map(strategy -> _ -> strategy);
    }

    private @Nullable ResetStrategy uniform() {
        if (toOffset != null) {
            return new ResetStrategy.ToOffset(toOffset);
        }
        if (shiftBy != null) {
            return new ResetStrategy.ShiftBy(shiftBy);
        }
        if (toDatetime != null) {
            return new ResetStrategy.ToTime(ResetTimes.dateTime(toDatetime));
        }
        if (byDuration != null) {
            return new ResetStrategy.ToTime(ResetTimes.before(byDuration, System.currentTimeMillis()));
        }
        if (toEarliest) {
            return new ResetStrategy.ToEarliest();
        }
        return toLatest ? new ResetStrategy.ToLatest() : null;
    }
}
