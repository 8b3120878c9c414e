package io.odradek.benchmarks.delay;

import io.odradek.benchmarks.load.NativeBuild;
import io.odradek.it.cluster.ClusterSpec;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** Makes every fsync and every synchronous write of a cluster's nodes take a minimum time ({@code slow-fsync.c}). */
public final class SlowFsync {
    private SlowFsync() {}

    public static ClusterSpec apply(ClusterSpec spec, Duration fsync) throws IOException {
        String library =
                NativeBuild.compile("slow-fsync", "-shared", "-fPIC", "-ldl").toString();
        if (library.contains(" ") || library.contains(":")) {
            throw new IOException("LD_PRELOAD cannot name a path with a space or a colon: " + library);
        }
        // The library cannot delay a write through io_uring, which a slow disk's overlapping writes would not use
        // either.
        return spec.withEnvironment(
                        "KAFKA_OPTS", System.getenv().getOrDefault("KAFKA_OPTS", "") + " -Dodradek.io_uring=false")
                .withEnvironment("LD_PRELOAD", library)
                .withEnvironment("SLOW_FSYNC_MICROS", Long.toString(TimeUnit.MICROSECONDS.convert(fsync)));
    }
}
