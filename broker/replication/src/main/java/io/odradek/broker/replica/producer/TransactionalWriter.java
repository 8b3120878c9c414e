package io.odradek.broker.replica.producer;

import org.jspecify.annotations.Nullable;

/**
 * A producer that writes in a transaction.
 *
 * @param client null if the request names no transactional id
 */
public record TransactionalWriter(@Nullable TransactionalClient client, long producerId, short producerEpoch) {}
