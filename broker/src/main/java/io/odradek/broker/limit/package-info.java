/**
 * Heap budgets for the long-lived state that clients create. They refuse requests only: state that is loaded or
 * replicated is always accepted. Sizes are estimated, never measured, so that a simulation is deterministic.
 */
@NullMarked
package io.odradek.broker.limit;

import org.jspecify.annotations.NullMarked;
