package io.odradek.log.partition;

import static io.odradek.log.partition.ReplicaFact.CLEANER_OFFSET_STALE;
import static io.odradek.log.partition.ReplicaFact.COMPACTED_BY_ALL;
import static io.odradek.log.partition.ReplicaFact.CONDITION;
import static io.odradek.log.partition.ReplicaFact.GAPS_BELOW;
import static io.odradek.log.partition.ReplicaFact.IMPORTED_TO;
import static io.odradek.log.partition.ReplicaFact.LOG_START;
import static io.odradek.log.partition.ReplicaFact.MISSING_OFFSETS;
import static io.odradek.log.partition.ReplicaFact.TIERED;
import static io.odradek.log.partition.ReplicaFact.TRUNCATION_UNSYNCED;

import io.odradek.log.dir.RetainedReplicaFiles;
import io.odradek.log.dir.ServedOffset;
import io.odradek.log.io.Disk;
import io.odradek.log.segment.SegmentFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Converts log directories from the formats of releases 1 to 3, which keep a log's facts in the names of empty marker files,
 * to data format 4, where it has a {@link ReplicaState}. Every step can be repeated after a crash. All methods
 * block and are thread-safe.
 */
public final class FormatMigration {
    /** Exists in a log directory once all its logs have a state file. */
    public static final String FORMAT_FILE = "data-format";

    /** Only release 3 writes it. */
    private static final String HIDDEN_COPY = ".served-offset.copy";

    private static final Map<ReplicaFact, String> OFFSET_SUFFIXES = new EnumMap<>(Map.of(
            LOG_START, ".log-start", IMPORTED_TO, ".imported", GAPS_BELOW, ".gaps", COMPACTED_BY_ALL, ".compacted"));
    private static final Map<ReplicaFact, String> FLAG_NAMES = new EnumMap<>(Map.of(
            TIERED, "00000000000000000000.tiered",
            CLEANER_OFFSET_STALE, "cleaner-offset-doubt",
            TRUNCATION_UNSYNCED, "truncation-not-synced"));
    private static final Pattern CONDITION_NAME = Pattern.compile("([a-z]+)-(\\d{1,18})\\.condition");

    private final Disk disk;
    private final Path directory;
    private final boolean converted;
    // An earlier release that runs on a converted directory changes its logs, but not their state files.
    private final boolean usedByRelease3;
    private final boolean usedByRelease1Or2;

    /** Some log has no state file yet, and gets it when it is opened. */
    private volatile boolean incomplete;

    /** Starts the upgrade of a log directory: {@link #convert} each log, then {@link #finish}, and only then open any. */
    public FormatMigration(Disk disk, Path directory) throws IOException {
        this.disk = disk;
        this.directory = directory;
        this.converted = isConverted(disk, directory);
        this.usedByRelease3 = disk.exists(directory.resolve(HIDDEN_COPY));
        // Checks two files, so that corruption of one does not switch the checks off.
        this.usedByRelease1Or2 =
                lacksChecksum(CheckpointFile.HIGH_WATERMARKS) && lacksChecksum(CheckpointFile.RECOVERY_POINTS);
    }

    private static boolean isConverted(Disk disk, Path directory) throws IOException {
        Path file = directory.resolve(FORMAT_FILE);
        long format = DataFormat.read(disk, directory);
        if (format > DataFormat.LATEST) {
            throw new IOException(("%s has data format %d, but this release supports only formats up to %d; start the"
                            + " release that wrote it")
                    .formatted(directory, format, DataFormat.LATEST));
        }
        return disk.exists(file);
    }

    /** Whether a missing state file was lost, rather than never written. */
    static boolean mustHaveState(Disk disk, Path log) throws IOException {
        return disk.exists(log.resolveSibling(FORMAT_FILE));
    }

    private boolean lacksChecksum(String checkpoint) throws IOException {
        try {
            return new CheckpointFile(disk, directory, checkpoint).lacksChecksum();
        } catch (IOException e) {
            return switch (LogException.categoryOf(e)) {
                case CORRUPT, BLOCKED -> false; // Reported where the file is read.
                case FULL, RETRIABLE, CLOSED, FAILED -> throw e;
            };
        }
    }

    private boolean isNeeded() {
        return !converted || usedByRelease3 || usedByRelease1Or2;
    }

    /** Gives a log its state file. Its markers stay until it is opened, so that this can be repeated. */
    public void convert(Path log) throws IOException {
        try {
            if (isNeeded()) {
                convertNow(log);
            }
        } catch (IOException e) {
            // One unusable log must not take the directory offline.
            if (LogException.categoryOf(e) != LogException.Category.BLOCKED) {
                throw e;
            }
            if (disk.isDirectory(log)) {
                incomplete = true;
            }
        }
    }

    private void convertNow(Path log) throws IOException {
        if (usedByRelease1Or2) {
            // They compact, truncate and delete segments without updating these, which would report intact logs as
            // corrupt.
            for (Path file : disk.list(log)) {
                if (file.toString().endsWith(SegmentFiles.CHECKSUMS)
                        || factsIn(file).containsKey(LOG_START)) {
                    disk.delete(file);
                }
            }
            disk.syncDirectory(log);
        }
        List<Path> files = disk.list(log);
        Optional<ReplicaState> stored = ReplicaState.read(disk, log);
        if (stored.isPresent() && (usedByRelease3 || usedByRelease1Or2)) {
            ReplicaState kept = stored.get().with(LOG_START, LOG_START.initial);
            withMarkers(usedByRelease3 ? kept.with(TIERED, 0) : kept, files).replace(disk, log);
        } else if (!files.contains(log.resolve(ReplicaState.FILE)) && PartitionMetadata.hasLog(disk, log)) {
            if (!OptionalWrites.tryWrite(() -> createState(disk, log, files))) {
                incomplete = true;
            }
        }
    }

    /** Also converts the replicas of deleted topics. */
    public void finish() throws IOException {
        if (!isNeeded()) {
            return;
        }
        for (RetainedReplicaFiles.Found retained : RetainedReplicaFiles.list(disk, directory)) {
            convert(retained.path());
        }
        if (!incomplete) {
            OptionalWrites.unlessFull(() -> DataFormat.write(disk, directory, DataFormat.read(disk, directory)));
        }
        if (usedByRelease3) {
            disk.rename(directory.resolve(HIDDEN_COPY), directory.resolve(ServedOffset.COPY));
            disk.syncDirectory(directory);
        }
    }

    /** @param files the listing of {@code log} */
    static ReplicaState createState(Disk disk, Path log, List<Path> files) throws IOException {
        ReplicaState state = withMarkers(ReplicaState.INITIAL, files);
        state.replace(disk, log);
        return state;
    }

    /** Returns {@code state} with the facts of the markers among {@code files}, which are durably replaced by it. */
    static ReplicaState absorbMarkers(Disk disk, Path log, List<Path> files, ReplicaState state) throws IOException {
        List<Path> markers = files.stream()
                .filter(file ->
                        !isSegmentFile(file.toString()) && !factsIn(file).isEmpty())
                .toList();
        if (markers.isEmpty()) {
            return state;
        }
        ReplicaState merged = withMarkers(state, markers);
        merged.replace(disk, log);
        for (Path marker : markers) {
            disk.delete(marker);
        }
        disk.syncDirectory(log);
        return merged;
    }

    /** A quick test for most files of a long log. */
    private static boolean isSegmentFile(String name) {
        return name.endsWith(SegmentFiles.LOG) || name.endsWith("index") || name.endsWith(SegmentFiles.CHECKSUMS);
    }

    private static ReplicaState withMarkers(ReplicaState state, List<Path> files) {
        ReplicaState merged = state;
        for (Path file : files) {
            for (var fact : factsIn(file).entrySet()) {
                merged = merged.with(fact.getKey(), Math.max(fact.getValue(), merged.get(fact.getKey())));
            }
        }
        return merged;
    }

    /** Empty unless the file is a marker. */
    private static Map<ReplicaFact, Long> factsIn(Path file) {
        for (var kind : OFFSET_SUFFIXES.entrySet()) {
            long offset = SegmentFiles.offset(file, kind.getValue()).orElse(-1);
            if (offset >= 0) {
                return Map.of(kind.getKey(), offset);
            }
        }
        String name = String.valueOf(file.getFileName());
        for (var kind : FLAG_NAMES.entrySet()) {
            if (name.equals(kind.getValue())) {
                return Map.of(kind.getKey(), 1L);
            }
        }
        Matcher parts = CONDITION_NAME.matcher(name);
        if (parts.matches()) {
            for (LogCondition condition : LogCondition.values()) {
                if (condition.name().equalsIgnoreCase(parts.group(1))) {
                    return Map.of(CONDITION, (long) condition.code(), MISSING_OFFSETS, Long.parseLong(parts.group(2)));
                }
            }
        }
        return Map.of();
    }
}
