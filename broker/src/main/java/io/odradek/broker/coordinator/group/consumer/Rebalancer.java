package io.odradek.broker.coordinator.group.consumer;

import io.odradek.broker.coordinator.group.consumer.assignor.PartitionSet;
import io.odradek.broker.coordinator.group.shared.AssignmentInterval;
import io.odradek.broker.coordinator.group.shared.GroupException;
import io.odradek.broker.coordinator.group.shared.MetadataHash;
import io.odradek.broker.coordinator.runtime.Effects;
import io.odradek.broker.coordinator.runtime.Now;
import io.odradek.controller.image.ClusterImage;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Takes a group and one of its members a step on: group epoch, target assignment, the member's own
 * assignment, whichever is behind. Changes of metadata wait for the next heartbeat of any member,
 * for nobody could learn of them earlier; so a burst of them makes one rebalance.
 */
final class Rebalancer {
    private final Targets targets;
    private final Regexes regexes;
    private final MemberTimers timers;
    private final AssignmentInterval interval;

    Rebalancer(Targets targets, Regexes regexes, MemberTimers timers, AssignmentInterval interval) {
        this.interval = interval;
        this.targets = targets;
        this.regexes = regexes;
        this.timers = timers;
    }

    /**
     * @param regex a member's expression for topics, if it has one
     * @throws GroupException when it cannot be used
     */
    void checkExpression(@Nullable String regex) {
        if (regex != null && !regex.isEmpty()) {
            regexes.check(regex);
        }
    }

    /**
     * @param regroup whether members or their subscriptions have just changed
     * @return whether the member's partitions changed
     */
    boolean advance(
            ConsumerGroup group,
            Member member,
            boolean regroup,
            Owned owned,
            ClusterImage image,
            Now now,
            Effects out) {
        String later = regroup ? expressionToResolveLater(group, member) : "";
        refresh(group, regroup, later, image, now, out);
        // A classic member has no later heartbeat to get its partitions with.
        if (member.isClassic() || group.mayBeAssigned(interval, image, now.wallMs())) {
            targets.update(group, image, now, out);
        }
        PartitionSet before = member.current().assigned();
        Current next = Reconciliation.next(member, group.assignmentEpoch(), owned, group.owners());
        if (!next.equals(member.current())) {
            out.append(Records.current(group.groupId(), member.id(), next));
            timers.stepped(group, member, now);
        }
        return !before.equals(member.current().assigned());
    }

    /**
     * The expression of a member that names topics, too: those it gets at once, and what a new
     * expression adds with the group's next heartbeat, as from Apache Kafka. Empty if there is
     * nothing to leave for later.
     */
    private static String expressionToResolveLater(ConsumerGroup group, Member member) {
        boolean later = !member.topics().isEmpty()
                && !member.regex().isEmpty()
                && group.subscriptions().topicsOf(member.regex()) == null;
        return later ? member.regex() : "";
    }

    /** The assignor that most members prefer. A change of it needs a new assignment. */
    String assignor(ConsumerGroup group) {
        return targets.preferred(group).name();
    }

    /** Brings the group's epoch up to date, where neither members nor subscriptions changed. */
    void refresh(ConsumerGroup group, ClusterImage image, Now now, Effects out) {
        refresh(group, false, "", image, now, out);
    }

    private void refresh(ConsumerGroup group, boolean regroup, String later, ClusterImage image, Now now, Effects out) {
        if (regroup || group.isMetadataDue(now.monotonicMs(), regexes.refreshIntervalMs())) {
            resolve(group, later, image, now, out);
            long hash = MetadataHash.of(group.subscriptions().topics(), image);
            if (regroup || hash != group.metadataHash()) {
                bump(group, hash, out);
            }
            group.metadataChecked(now.monotonicMs());
            if (!later.isEmpty()) {
                group.metadataChanged();
            }
        }
    }

    /** Members have gone: who remains learns of it by and by, a group of nobody is settled now. */
    void shrunk(ConsumerGroup group, ClusterImage image, Now now, Effects out) {
        dropUnused(group, out);
        bump(group, MetadataHash.of(group.subscriptions().topics(), image), out);
        if (group.isEmpty()) {
            out.append(Records.assignmentEpoch(group.groupId(), group.epoch(), now.wallMs()));
        }
    }

    private static void bump(ConsumerGroup group, long hash, Effects out) {
        if (group.hasPartitionMetadata()) {
            out.append(Records.partitionMetadataGone(group.groupId()));
        }
        out.append(Records.epoch(group.groupId(), group.epoch() + 1, hash));
    }

    private void resolve(ConsumerGroup group, String later, ClusterImage image, Now now, Effects out) {
        dropUnused(group, out);
        for (String regex : group.subscriptions().expressions()) {
            if (regex.equals(later)) {
                continue;
            }
            // While the subscribers' rights are unknown, the resolution in the log stays.
            @Nullable
            List<String> topics = group.subscriptions()
                    .regexSubscribers()
                    .visible(regex, regexes.topics(regex, image, now.monotonicMs()));
            if (topics != null && !topics.equals(group.subscriptions().topicsOf(regex))) {
                out.append(Records.regex(group.groupId(), regex, topics, image.offset(), now.wallMs()));
            }
        }
    }

    private static void dropUnused(ConsumerGroup group, Effects out) {
        Set<String> unused = new TreeSet<>(group.subscriptions().resolvedExpressions());
        unused.removeAll(group.subscriptions().expressions());
        unused.forEach(regex -> out.append(Records.regexGone(group.groupId(), regex)));
    }
}
