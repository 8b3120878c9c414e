package io.odradek.tools.partitions;

import java.util.Collection;
import java.util.Set;

/** Whether these nodes may stop now: the rule of both {@code kafka-explain.sh} and {@code kafka-rolling-restart.sh}. Pure. */
public record StopSafety(Set<Integer> nodes) {
    /** Voters are heard from seven times in an election timeout, which is a second unless it is set. */
    public static final long VOTER_BEHIND_MS_MAX = 2_000;

    public enum Verdict {
        /** Enough are left, or nothing gets worse. */
        SAFE,
        /** Clients would notice, however long one waits. */
        NO_REDUNDANCY,
        /** Others must come back first, or fewer must stop. */
        UNSAFE
    }

    /** @param inSync the ISR, without brokers that are fenced */
    public Verdict ofPartition(Collection<Integer> replicas, Collection<Integer> inSync, long minInSync) {
        Verdict verdict = of(replicas.size(), inSync, Math.min(minInSync, replicas.size()));
        // Where writes need every replica, reads still need only one.
        return verdict == Verdict.NO_REDUNDANCY && replicas.size() > 1 && survivors(inSync) == 0 ? Verdict.UNSAFE : verdict;
    }

    /** @param present the voters that are behind by {@link #VOTER_BEHIND_MS_MAX} at most */
    public Verdict ofQuorum(int voters, Collection<Integer> present) {
        return of(voters, present, voters / 2 + 1L);
    }

    /** How many of them would go on. */
    public long survivors(Collection<Integer> working) {
        return working.stream().filter(id -> !nodes.contains(id)).count();
    }

    private Verdict of(int members, Collection<Integer> working, long needed) {
        long remaining = survivors(working);
        if (remaining >= needed || remaining == working.size()) {
            return Verdict.SAFE;
        }
        return needed == members && working.size() == members ? Verdict.NO_REDUNDANCY : Verdict.UNSAFE;
    }
}
