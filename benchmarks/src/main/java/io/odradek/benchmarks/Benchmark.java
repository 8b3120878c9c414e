package io.odradek.benchmarks;

/** One benchmark. It starts clusters of the given contender, applies a load and records the measurements. */
interface Benchmark {
    void run(Trial trial) throws Exception;
}
