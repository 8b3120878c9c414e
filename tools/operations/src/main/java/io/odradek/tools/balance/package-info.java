/**
 * {@code kafka-balance.sh}, and continuous balancing inside a node. This package holds the admin client code and the
 * user interface; {@code plan} decides what moves, and {@code run} executes the moves. Begin with
 * {@link BalanceCommand}.
 */
@NullMarked
package io.odradek.tools.balance;

import org.jspecify.annotations.NullMarked;
