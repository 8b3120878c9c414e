/**
 * Executes a balancing plan and survives a crash: every change is first written to a journal topic in the cluster. The
 * cluster, the journal's log and the clock are interfaces, so that tests can kill a run at every step. Read
 * {@link Balancer}, then {@link BalanceJournal} and {@link ReassignmentExecutor}.
 */
@NullMarked
package io.odradek.tools.balance.run;

import org.jspecify.annotations.NullMarked;
