/**
 * Handlers of the transaction coordinator APIs, one class per API, for producers, partition leaders and admin clients.
 * The state machine is in the coordinator. {@link TransactionApis} lists them.
 */
@NullMarked
package io.odradek.broker.api.txn;

import org.jspecify.annotations.NullMarked;
