package io.odradek.sim;

import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** A condition of production that only some seeds have. Each has a random stream of its own. */
enum Stress {
    /** See {@link io.odradek.sim.client.RecordSizes}. */
    LARGE_RECORDS(5),

    /** An {@link ImportedTopic} has a log that starts just below 2^31 or 2^32. */
    HIGH_OFFSETS(5),

    /** An {@link ImportedTopic} has a log with gaps of up to billions of offsets. */
    SPARSE_LOG(5),

    /** See {@link FullDiskRestart}. */
    FILLED_DISK(5),

    /** See {@link RandomIoPauses}. */
    IO_PAUSES(2),

    /** See {@link BitRot}. Only in runs with a {@link FaultyDiskInjector}. */
    BIT_ROT(1),

    /** Each broker has its own number of event loops, up to 6. */
    MANY_LOOPS(4),

    /** Connections carry 20 MB/s, so that large records queue on them. */
    SLOW_LINKS(3),

    /** See {@link io.odradek.sim.client.ProducerCrowd}. */
    LEAKED_PRODUCERS(6),

    /** A cluster of several brokers gets a {@link ZoneLayout} of up to 12 instead, and {@link ZoneFault}s. */
    ZONES(8),
    /** An untiered cluster of several brokers runs a {@link DeletionWorkload}, and {@link Blackouts} replace half of its other faults. */
    BLACKOUTS(4);

    private final int oneIn;

    Stress(int oneIn) {
        this.oneIn = oneIn;
    }

    static List<Stress> of(long seed) {
        return Stream.of(values())
                .filter(stress -> stress.random(seed).split().nextInt(stress.oneIn) == 0)
                .toList();
    }

    SplittableRandom random(long seed) {
        return new SplittableRandom(seed ^ ((long) name().hashCode() << Integer.SIZE));
    }
}
