package io.odradek.it.chaos.fault;

/**
 * A fault as it happened.
 *
 * @param endedNanos when it was mended
 * @param nextFaultNanos when the next fault could begin
 * @param recovered whether the cluster was seen whole again before that
 * @param exclusive whether the cluster was whole when it began, and nothing else was broken until then
 * @param error what did not go as planned, or nothing
 */
public record FaultRecord(
        FaultKind kind,
        String target,
        long beganNanos,
        long endedNanos,
        long nextFaultNanos,
        boolean recovered,
        boolean exclusive,
        String error) {}
