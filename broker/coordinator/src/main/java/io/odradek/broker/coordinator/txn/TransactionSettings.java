package io.odradek.broker.coordinator.txn;

/**
 * The transaction coordinator's settings.
 *
 * @param timeoutMaxMs {@code transaction.max.timeout.ms}
 * @param idExpirationMs {@code transactional.id.expiration.ms}
 * @param expiryIntervalMs {@code transaction.remove.expired.transaction.cleanup.interval.ms}
 * @param completionWaitMs how long a request waits for the previous transaction to complete before it gets
 *     CONCURRENT_TRANSACTIONS
 */
public record TransactionSettings(
        int timeoutMaxMs, long idExpirationMs, long expiryIntervalMs, long completionWaitMs) {}
