package io.odradek.log.partition;

import static io.odradek.log.partition.ReplicaFact.CONDITION;
import static io.odradek.log.partition.ReplicaFact.MISSING_OFFSETS;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * A log's {@link LogCondition}, and the findings behind it. Recovery destroys most evidence, so the condition is stored
 * until {@link #confirm}. Confined to its log.
 */
public final class LogIntegrity {
    private static final int FINDINGS_MAX = 20;

    private final LogState parts;

    // Immutable, so that an intact log needs no lists of its own.
    private List<String> findings = List.of();

    /** Immutable while it is empty. Unlike the others, it can grow long. */
    private List<Hole> holes = List.of();

    private LogCondition condition = LogCondition.COMPLETE;
    private long missingOffsets;
    private long offsetJump;
    private long epochsConfirmedTo = Long.MAX_VALUE;

    private record Hole(long from, long to) {}

    LogIntegrity(LogState parts) {
        this.parts = parts;
    }

    public LogCondition condition() {
        return condition;
    }

    /** What is wrong, with the affected offsets; for the operator. */
    public List<String> findings() {
        return findings.isEmpty() && parts.state.has(CONDITION)
                ? List.of("see the server log of an earlier startup")
                : findings;
    }

    /** How many offsets below the log end are in holes. */
    public long missingOffsets() {
        return Math.max(missingOffsets, parts.state.get(MISSING_OFFSETS));
    }

    /** Like {@link #missingOffsets}, without those that are known to be below {@code offset}. */
    public long missingOffsetsFrom(long offset) {
        return missingOffsets()
                - holes.stream()
                        .mapToLong(hole -> Math.max(0, Math.min(hole.to, offset) - hole.from))
                        .sum();
    }

    /** Where the last hole below {@code offset} ends, at most at that offset; 0 if there is none. */
    public long endOfHolesBelow(long offset) {
        return holes.stream()
                .filter(hole -> hole.from < offset)
                .mapToLong(hole -> Math.min(hole.to, offset))
                .max()
                .orElse(0);
    }

    /** The log end offset, corrected for a last batch whose base offset looks corrupt. */
    public long plausibleEndOffset() {
        return parts.segments.end() - offsetJump;
    }

    /** From this offset on, only the batches' own headers vouch for their leader epochs. */
    public long epochsConfirmedTo() {
        return epochsConfirmedTo;
    }

    /** The log is new, but an earlier process may have had it. */
    public void unverified() {
        worsen(LogCondition.UNVERIFIED);
    }

    /** Corruption was found while the log is in use. A restart forgets it until it is found again. */
    public void corrupt(String finding) {
        note(LogCondition.CORRUPT, finding);
    }

    /** The log should start at {@code offset}, but starts later. A restart forgets it until it is found again. */
    public void missingFrom(long offset, String cause) {
        hole(offset, parts.offsets.logStart(), cause);
    }

    /** The replica is in the ISR: whatever this log holds is the partition's content. Durable with the next flush. */
    public void confirm() throws LogException {
        condition = LogCondition.COMPLETE;
        missingOffsets = 0;
        offsetJump = 0;
        findings = List.of();
        holes = List.of();
        try {
            parts.store(MISSING_OFFSETS, 0);
            parts.store(CONDITION, 0);
        } catch (IOException e) {
            throw parts.health.failedMidway(e, "confirm");
        }
    }

    void worsen(LogCondition found) {
        if (found.isAtLeast(condition)) {
            condition = found;
        }
    }

    void note(LogCondition found, String finding) {
        worsen(found);
        if (findings.size() < FINDINGS_MAX) {
            findings = Stream.concat(findings.stream(), Stream.of(finding)).toList();
        }
    }

    /** Records that the offsets from {@code from} up to {@code to} are missing, while later ones exist. */
    void hole(long from, long to, String cause) {
        if (from < to) {
            missingOffsets += to - from;
            if (holes.isEmpty()) {
                holes = new ArrayList<>();
            }
            holes.add(new Hole(from, to));
            corrupt("offsets %d to %d are missing: %s".formatted(from, to - 1, cause));
        }
    }

    void offsetJump(long expected, long found) {
        offsetJump = found - expected;
        corrupt("the last batch has base offset %d instead of %d".formatted(found, expected));
    }

    void unconfirmedEpoch(long offset) {
        epochsConfirmedTo = Math.min(epochsConfirmedTo, offset);
        worsen(LogCondition.TORN);
    }

    /** Makes the condition durable if it is {@code threshold} or worse. Blocks. */
    void persistFrom(LogCondition threshold) throws IOException {
        if (!condition.isAtLeast(threshold)) {
            return;
        }
        parts.state.set(CONDITION, condition.code());
        parts.state.set(MISSING_OFFSETS, missingOffsets());
        parts.writes.submit(() -> {
            if (parts.state.isUnsynced()) {
                parts.disk.syncDirectory(parts.directory);
            }
        });
    }
}
