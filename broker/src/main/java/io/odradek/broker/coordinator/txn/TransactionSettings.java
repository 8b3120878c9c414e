package io.odradek.broker.coordinator.txn;

/**
 * What {@code server.properties} says about transactions.
 *
 * @param timeoutMaxMs {@code transaction.max.timeout.ms}
 * @param idExpirationMs {@code transactional.id.expiration.ms}
 * @param expiryIntervalMs {@code transaction.remove.expired.transaction.cleanup.interval.ms}
 * @param completionWaitMs how long a request waits until the transaction before it has ended, before its
 *     client is told to come again
 */
public record TransactionSettings(int timeoutMaxMs, long idExpirationMs, long expiryIntervalMs, long completionWaitMs) {}
