package io.odradek.benchmarks.micro;

import io.odradek.broker.net.Shards;
import io.odradek.log.shard.Shard;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;

/**
 * Measures a message round trip between two event loops: the overhead of a request whose partition belongs to another
 * loop than its connection.
 */
@State(Scope.Benchmark)
public class ShardBenchmark {
    private static final int TRIPS = 1_000;

    private @Nullable Shards shards;

    @Setup
    public void start() {
        shards = new Shards(2);
    }

    @TearDown
    public void stop() {
        if (shards != null) {
            shards.close();
        }
    }

    @Benchmark
    @OperationsPerInvocation(TRIPS)
    public void thereAndBack() throws InterruptedException {
        if (shards == null) {
            throw new IllegalStateException("The event loops are not started");
        }
        var done = new CountDownLatch(1);
        bounce(shards.shard(0), shards.shard(1), 2 * TRIPS, done);
        done.await();
    }

    private static void bounce(Shard to, Shard from, int left, CountDownLatch done) {
        if (left == 0) {
            done.countDown();
        } else {
            to.execute(() -> bounce(from, to, left - 1, done));
        }
    }
}
