package io.odradek.tools.explain.facts;

/**
 * Records of one partition whose timestamps lie in the future.
 *
 * @param firstOffset the first such record
 * @param aheadMs how far the largest timestamp lies ahead of this machine's clock
 */
public record FutureTimestamp(long firstOffset, long aheadMs) {}
