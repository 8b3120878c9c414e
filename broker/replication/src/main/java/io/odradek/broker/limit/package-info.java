/**
 * Heap budgets for the long-lived state that clients create. They only reject requests: state that is loaded or
 * replicated is always accepted. Sizes are estimated, never measured, so that simulations are deterministic. Begin with
 * {@link HeapBudget}.
 */
@NullMarked
package io.odradek.broker.limit;

import org.jspecify.annotations.NullMarked;
