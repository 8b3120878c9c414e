/**
 * {@code kafka-transactions}: describes transactions and producers, and finds and aborts hanging transactions. Begin
 * with {@link TransactionsCommand}.
 */
@NullMarked
package io.odradek.tools.transactions;

import org.jspecify.annotations.NullMarked;
