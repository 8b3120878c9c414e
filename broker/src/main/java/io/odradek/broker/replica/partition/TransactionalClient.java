package io.odradek.broker.replica.partition;

/**
 * On whose behalf a request writes in a transaction.
 *
 * @param addsPartition whether writing makes a partition part of the transaction (KIP-890); else the client
 *     has told the coordinator before
 */
public record TransactionalClient(String transactionalId, boolean addsPartition) {}
