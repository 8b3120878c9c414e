/**
 * Computes the replica moves and leader changes that balance a cluster. Pure: the same snapshot always gives the same
 * plan. {@link BalancePlanner} runs the steps on an {@link AssignmentDraft}.
 */
@NullMarked
package io.odradek.tools.balance.plan;

import org.jspecify.annotations.NullMarked;
