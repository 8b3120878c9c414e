package io.odradek.log.partition;

/** A leader epoch and the offset from which it applies. */
public record EpochStart(int epoch, long startOffset) {}
