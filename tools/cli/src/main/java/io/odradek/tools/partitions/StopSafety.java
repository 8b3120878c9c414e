package io.odradek.tools.partitions;

import io.odradek.common.rack.IsrRequirement;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;

/**
 * Decides whether a set of nodes can stop now without losing a partition's or the quorum's availability. Shared by
 * {@code kafka-explain.sh} and {@code kafka-rolling-restart.sh}. Pure.
 */
public record StopSafety(Set<Integer> nodes) {
    /** The largest lag of a healthy voter. Voters respond seven times per election timeout, which is 1 s by default. */
    public static final long VOTER_BEHIND_MS_MAX = 2_000;

    public enum Verdict {
        /** Enough replicas remain, or the stop changes nothing. */
        SAFE,
        /** Every replica is needed, so clients would notice however long the stop is postponed. */
        NO_REDUNDANCY,
        /** Other nodes must return first, or fewer must stop. */
        UNSAFE
    }

    /**
     * @param inSync the ISR, without fenced brokers
     */
    public Verdict ofPartition(
            Collection<Integer> replicas,
            Collection<Integer> inSync,
            IsrRequirement required,
            IntFunction<String> rackOf) {
        Verdict verdict = of(replicas.size(), inSync, Math.min(required.minReplicas(), replicas.size()));
        List<Integer> remaining =
                inSync.stream().filter(id -> !nodes.contains(id)).toList();
        if (verdict == Verdict.SAFE
                && remaining.size() < inSync.size()
                && !required.hasRacks(remaining, replicas.size(), rackOf)) {
            return remaining.size() == replicas.size() - 1 ? Verdict.NO_REDUNDANCY : Verdict.UNSAFE;
        }
        // Even if writes need every replica, reads need only one.
        return verdict == Verdict.NO_REDUNDANCY && replicas.size() > 1 && survivors(inSync) == 0
                ? Verdict.UNSAFE
                : verdict;
    }

    /**
     * @param present the voters that lag by at most {@link #VOTER_BEHIND_MS_MAX}
     */
    public Verdict ofQuorum(int voters, Collection<Integer> present) {
        return of(voters, present, voters / 2 + 1L);
    }

    /** How many of {@code working} keep running. */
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
