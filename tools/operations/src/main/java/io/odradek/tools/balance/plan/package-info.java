/**
 * Computes the replica moves and leader changes that balance a cluster. Pure: the same snapshot always gives the same
 * plan.
 */
@NullMarked
package io.odradek.tools.balance.plan;

import org.jspecify.annotations.NullMarked;
