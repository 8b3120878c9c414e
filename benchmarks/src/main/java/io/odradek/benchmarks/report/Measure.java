package io.odradek.benchmarks.report;

/**
 * Identifies one row of the results table.
 *
 * @param workload the section that contains the row
 */
public record Measure(String workload, String label, Unit unit) {}
