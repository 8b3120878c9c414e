package io.odradek.broker.replica.producer;

/**
 * The transactional id under which a request writes.
 *
 * @param addsPartition whether the write implicitly adds the partition to the transaction (KIP-890); otherwise
 *     the client has already sent AddPartitionsToTxn
 */
public record TransactionalClient(String transactionalId, boolean addsPartition) {}
