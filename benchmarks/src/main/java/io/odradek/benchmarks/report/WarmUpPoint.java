package io.odradek.benchmarks.report;

/**
 * One cycle of a cluster's warm-up.
 *
 * @param seconds since that warm-up began
 * @param compilerShare the share of the nodes' CPU time that their JIT compilers took
 */
public record WarmUpPoint(String cluster, long seconds, double cpuSecondsPerMillion, double compilerShare) {}
