package io.odradek.wire.offline;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Counts the quorum recoveries that a cluster has been through. The generation is part of the metadata history id, and
 * determines the first offset of the recovered metadata log, so a node can tell which of two histories replaced the
 * other. Stateless.
 */
public final class RecoveryGeneration {
    public static final int MAX = 999;

    private static final long OFFSETS_PER_GENERATION = 1_000_000_000_000L;

    /** For the records of each partition. One that takes 1,000,000 records a second needs 115 days for so many. */
    public static final long RECORD_OFFSETS_PER_GENERATION = 10_000_000_000_000L;

    private static final int EPOCHS_PER_GENERATION = 2_000_000;
    private static final Pattern HISTORY_ID = Pattern.compile("recovery-([1-9]\\d{0,2})-.+");

    private RecoveryGeneration() {}

    public static String historyId(int generation, String fingerprint) {
        return "recovery-" + generation + "-" + fingerprint;
    }

    /** 0 for a history that no recovery created. */
    public static int ofHistory(String historyId) {
        Matcher matcher = HISTORY_ID.matcher(historyId);
        return matcher.matches() ? Integer.parseInt(matcher.group(1)) : 0;
    }

    public static long firstOffset(int generation) {
        return generation * OFFSETS_PER_GENERATION;
    }

    /** The lowest leader epoch of a generation's partitions. Clients may remember those of the generations before. */
    public static int firstEpoch(int generation) {
        return generation * EPOCHS_PER_GENERATION;
    }

    /** The generation that a metadata offset belongs to; 0 for a value that no log can have. */
    public static int ofOffset(long offset) {
        long generation = offset / OFFSETS_PER_GENERATION;
        return generation < 0 || generation > MAX ? 0 : (int) generation;
    }
}
