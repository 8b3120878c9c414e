/**
 * Carries a plan out, and survives its own death: whatever is about to be changed is first written to a journal in
 * the cluster. The cluster, the journal's log and time are interfaces, so that tests can kill a run at every step.
 */
@NullMarked
package io.odradek.tools.balance.run;

import org.jspecify.annotations.NullMarked;
