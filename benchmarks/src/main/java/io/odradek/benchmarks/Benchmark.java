package io.odradek.benchmarks;

/** Starts clusters of whoever's turn it is, loads them and hands in what it measured. */
interface Benchmark {
    void run(Trial trial) throws Exception;
}
