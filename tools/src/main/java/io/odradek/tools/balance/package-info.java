/**
 * {@code kafka-balance}, and the same inside a node. Here is what speaks to the cluster and to people; {@code plan}
 * decides what moves, and {@code run} moves it.
 */
@NullMarked
package io.odradek.tools.balance;

import org.jspecify.annotations.NullMarked;
