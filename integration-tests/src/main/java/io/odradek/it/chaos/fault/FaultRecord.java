package io.odradek.it.chaos.fault;

/**
 * The record of an injected fault.
 *
 * @param endedNanos when it was repaired
 * @param nextFaultNanos when the next fault could begin
 * @param recovered whether the cluster was seen healthy again before that
 * @param exclusive whether the cluster was healthy when it began and no other fault overlapped it
 * @param error what did not go as planned, or an empty string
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
