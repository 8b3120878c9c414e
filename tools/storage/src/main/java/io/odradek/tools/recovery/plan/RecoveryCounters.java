package io.odradek.tools.recovery.plan;

import io.odradek.tools.cli.CommandException;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import io.odradek.wire.control.recovery.MetadataSource;
import io.odradek.wire.offline.RecoveryGeneration;
import java.util.List;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;

/**
 * Where the counters of a recovered or restored cluster start. The old quorum may have issued values that no disk recorded, but that
 * clients remember. Each counter therefore leaves a wide margin above what was found, and also starts in a range of its
 * own generation, in case nothing was found.
 */
public record RecoveryCounters(int generation, int term, int leaderEpoch, long nextProducerId) {
    private static final long EPOCH_MARGIN = 1_000_000;

    /** Where an import from ZooKeeper starts. */
    private static final long FIRST_PRODUCER_ID = 1L << 48;

    private static final long PRODUCER_ID_MARGIN = 1L << 40;
    private static final long PRODUCER_IDS_PER_GENERATION = 1L << 44;

    static RecoveryCounters of(SurveyedCluster cluster, BaseMetadata base) {
        List<MetadataSource> sources = cluster.nodes().stream()
                .flatMap(node -> node.getSourcesList().stream())
                .toList();
        int generation = 1
                + IntStream.concat(
                                sources.stream().mapToInt(source -> RecoveryGeneration.ofOffset(source.getOffset())),
                                cluster.directories()
                                        .mapToInt(directory -> Math.max(
                                                RecoveryGeneration.ofHistory(directory.getHistoryId()),
                                                RecoveryGeneration.ofOffset(directory.getServedOffset()))))
                        .max()
                        .orElse(0);
        long term = sources.stream().mapToLong(MetadataSource::getTerm).max().orElse(0);
        long leaderEpoch = Math.max(
                highest(base.records(), record -> record.getPartition().getLeaderEpoch()),
                cluster.replicas().stream()
                        .mapToLong(FoundReplica::lastEpoch)
                        .max()
                        .orElse(0));
        return new RecoveryCounters(
                generation,
                epochAbove(term, generation),
                epochAbove(leaderEpoch, generation),
                producerIdAbove(base.records(), 1, generation));
    }

    /**
     * For a restore, which may skip generations that other restores of the same backup have used.
     *
     * @param surviving the generation of {@code records}
     */
    public static RecoveryCounters above(List<MetadataRecord> records, int surviving, int generation) {
        int steps = generation - surviving;
        long leaderEpoch = highest(records, record -> record.getPartition().getLeaderEpoch());
        return new RecoveryCounters(
                generation,
                1,
                epochAbove(leaderEpoch + (steps - 1) * EPOCH_MARGIN, generation),
                producerIdAbove(records, steps, generation));
    }

    private static long producerIdAbove(List<MetadataRecord> records, int margins, int generation) {
        long found = highest(records, record -> record.getProducerIds().getNextProducerId());
        return Math.max(
                found + margins * PRODUCER_ID_MARGIN, FIRST_PRODUCER_ID + generation * PRODUCER_IDS_PER_GENERATION);
    }

    long offset() {
        return RecoveryGeneration.firstOffset(generation);
    }

    private static long highest(List<MetadataRecord> records, ToLongFunction<MetadataRecord> value) {
        return records.stream().mapToLong(value).max().orElse(0);
    }

    private static int epochAbove(long found, int generation) {
        long epoch = Math.max(found + EPOCH_MARGIN, RecoveryGeneration.firstEpoch(generation));
        if (generation > RecoveryGeneration.MAX || epoch > Integer.MAX_VALUE - EPOCH_MARGIN) {
            throw new CommandException(
                    "The epochs are exhausted (epoch %d, recovery %d): look for a corrupt leader-epoch-checkpoint or .served-offset file, and move it away."
                            .formatted(found, generation));
        }
        return (int) epoch;
    }
}
