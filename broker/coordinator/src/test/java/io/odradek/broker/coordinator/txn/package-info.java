/** Tests of transactions, without brokers. */
@NullMarked
package io.odradek.broker.coordinator.txn;

import org.jspecify.annotations.NullMarked;
