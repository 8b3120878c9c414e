package io.odradek.broker.coordinator.runtime;

/**
 * The time of a coordinator step.
 *
 * @param monotonicMs for deadlines; only differences are meaningful
 * @param wallMs epoch milliseconds, for persisted and displayed times
 */
public record StepTime(long monotonicMs, long wallMs) {}
