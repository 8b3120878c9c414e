package io.odradek.benchmarks.report;

/** A trial that failed, or whose load was not the intended one. */
public record Failure(String workload, String contender, int round, String reason) {}
