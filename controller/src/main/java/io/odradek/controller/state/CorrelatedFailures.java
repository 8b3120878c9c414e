package io.odradek.controller.state;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Fences brokers that failed together in one batch. Fenced one by one, all but the last would leave an ISR that still counts
 * as able to commit, and so lose their eligibility; if the last one never returned, the partition would stay offline.
 */
final class CorrelatedFailures {
    private CorrelatedFailures() {}

    /** The brokers to fence now. None while the rest of one of their ISRs may have failed too, which the suspect timeout settles. */
    static SortedSet<Integer> toFence(View view) {
        SortedSet<Integer> failed = view.sessions().expired(view.nowMs());
        while (true) {
            Set<Integer> doubtful = doubtfulSuccessors(view, failed);
            if (doubtful.isEmpty()) {
                return failed;
            }
            if (!doubtful.stream().allMatch(id -> view.sessions().isOverdue(id, view.nowMs()))) {
                return new TreeSet<>();
            }
            failed.addAll(doubtful);
        }
    }

    /** The members of every ISR in which {@code leaving} would leave no broker that is known to be alive. */
    static Set<Integer> doubtfulSuccessors(View view, Set<Integer> leaving) {
        Set<Integer> successors = new HashSet<>();
        if (leaving.isEmpty()) {
            return successors;
        }
        Set<Integer> unheard = view.sessions().unheard(view.nowMs());
        if (leaving.containsAll(unheard)) {
            return successors;
        }
        unheard.addAll(leaving);
        for (int id : leaving) {
            for (TopicPartition tp : view.index().of(id)) {
                List<Integer> isr = BrokerLife.partition(view, tp).isr();
                if (isr.contains(id) && unheard.containsAll(isr)) {
                    successors.addAll(isr);
                }
            }
        }
        successors.removeAll(leaving);
        return successors;
    }
}
