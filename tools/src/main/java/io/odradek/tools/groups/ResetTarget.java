package io.odradek.tools.groups;

import io.odradek.tools.cli.TextArgument;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that say where a group's offsets are moved to. */
@SuppressWarnings("UnusedVariable") // Options that are only asked whether they were given.
final class ResetTarget {

    @Option(names = "--to-earliest", description = "Reset to the oldest record.")
    private boolean toEarliest;

    @Option(names = "--to-latest", description = "Reset to the end.")
    private boolean toLatest;

    @Option(names = "--to-offset", paramLabel = "<offset>", description = "Reset to this offset.")
    private @Nullable Long toOffset;

    @Option(
            names = "--shift-by",
            paramLabel = "<n>",
            description = "Reset by so many offsets, forward or, if negative, back.")
    private @Nullable Long shiftBy;

    @Option(
            names = "--to-datetime",
            paramLabel = "<YYYY-MM-DDThh:mm:ss.sss>",
            description = "Reset to the first record of that time or later.")
    private @Nullable String toDatetime;

    @Option(
            names = "--by-duration",
            paramLabel = "<PnDTnHnMnS>",
            description = "Reset to the first record that is not older.")
    private @Nullable String byDuration;

    @Option(
            names = "--from-file",
            paramLabel = "<file>",
            description = "Reset to what a CSV file says, as kafka-consumer-groups.sh --export writes it.")
    private @Nullable Path fromFile;

    /**
     * What is asked for, by group; nothing where no option was given.
     *
     * @param defaultGroup the group that lines of a file without one mean; empty for none
     */
    Optional<Function<String, ResetStrategy>> strategy(String defaultGroup) {
        if (fromFile != null) {
            var plans = OffsetCsv.parse(TextArgument.read(fromFile).lines().toList(), defaultGroup);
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
