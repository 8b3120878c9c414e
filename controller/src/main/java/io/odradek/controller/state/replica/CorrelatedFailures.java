package io.odradek.controller.state.replica;

import io.odradek.controller.state.context.CommandContext;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Fences brokers that failed together in one batch. Fenced one by one, all but the last would leave an ISR that still counts
 * as able to commit, and so lose their eligibility; if the last one never returned, the partition would stay offline.
 */
public final class CorrelatedFailures {
    private CorrelatedFailures() {}

    /**
     * The brokers to fence now. Empty while the rest of one of their ISRs may have failed too; the suspect timeout
     * decides that.
     */
    public static SortedSet<Integer> toFence(CommandContext context) {
        SortedSet<Integer> failed = context.sessions().expired(context.image(), context.nowMs());
        while (true) {
            Set<Integer> possiblyFailed = possiblyFailedSuccessors(context, failed);
            if (possiblyFailed.isEmpty()) {
                return failed;
            }
            if (!possiblyFailed.stream().allMatch(id -> context.sessions().isOverdue(id, context.nowMs()))) {
                return new TreeSet<>();
            }
            failed.addAll(possiblyFailed);
        }
    }

    /** The members of every ISR in which {@code leaving} would leave no broker that is known to be alive. */
    public static Set<Integer> possiblyFailedSuccessors(CommandContext context, Set<Integer> leaving) {
        Set<Integer> successors = new HashSet<>();
        if (leaving.isEmpty()) {
            return successors;
        }
        Set<Integer> unresponsive = context.sessions().unresponsive(context.nowMs());
        unresponsive.removeIf(context.sessions().witnesses()::vouchFor);
        if (leaving.containsAll(unresponsive)) {
            return successors;
        }
        unresponsive.addAll(leaving);
        for (List<Integer> isr : context.index().isrs()) {
            if (unresponsive.containsAll(isr) && !Collections.disjoint(leaving, isr)) {
                successors.addAll(isr);
            }
        }
        successors.removeAll(leaving);
        return successors;
    }
}
