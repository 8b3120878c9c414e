package io.odradek.benchmarks.micro;

import io.odradek.log.batch.BatchBuilder;
import java.nio.ByteBuffer;
import java.util.SplittableRandom;

/** Record batches as producers send them. */
final class Batches {
    private static final long TIMESTAMP_MS = 1_750_000_000_000L;

    private Batches() {}

    /** Returns a batch of {@code count} records with {@code bytes} random bytes each, at position 0. */
    static ByteBuffer of(int count, int bytes) {
        var random = new SplittableRandom(count);
        var batch = new BatchBuilder();
        for (int i = 0; i < count; i++) {
            byte[] value = new byte[bytes];
            random.nextBytes(value);
            batch.add(TIMESTAMP_MS, null, ByteBuffer.wrap(value));
        }
        return batch.build();
    }
}
