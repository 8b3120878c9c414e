package io.odradek.benchmarks.report;

/**
 * A row of the table.
 *
 * @param workload the section it stands in
 */
public record Measure(String workload, String label, Unit unit) {}
