package io.odradek.broker.coordinator.group.consumer;

import io.odradek.broker.coordinator.group.consumer.assignor.PartitionSet;
import io.odradek.broker.coordinator.group.shared.AssignmentInterval;
import io.odradek.broker.coordinator.group.shared.GroupException;
import io.odradek.broker.coordinator.group.shared.MetadataHash;
import io.odradek.broker.coordinator.runtime.CoordinatorEffects;
import io.odradek.broker.coordinator.runtime.StepTime;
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
final class ConsumerRebalancer {
    private final ConsumerTargetAssigner targetAssigner;
    private final RegexResolver regexes;
    private final ConsumerMemberTimers timers;
    private final AssignmentInterval interval;

    ConsumerRebalancer(ConsumerTargetAssigner targetAssigner, RegexResolver regexes, ConsumerMemberTimers timers, AssignmentInterval interval) {
        this.interval = interval;
        this.targetAssigner = targetAssigner;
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
     * @param bumpEpoch whether members or their subscriptions have just changed
     * @return whether the member's partitions changed
     */
    boolean advance(
            ConsumerGroup group,
            ConsumerGroupMember member,
            boolean bumpEpoch,
            OwnedPartitions owned,
            ClusterImage image,
            StepTime now,
            CoordinatorEffects out) {
        String deferredRegex = bumpEpoch ? expressionToResolveLater(group, member) : "";
        refresh(group, bumpEpoch, deferredRegex, image, now, out);
        // A classic member has no later heartbeat to get its partitions with.
        if (member.isClassic() || group.mayBeAssigned(interval, image, now.wallMs())) {
            targetAssigner.update(group, image, now, out);
        }
        PartitionSet before = member.current().assigned();
        ConsumerCurrentAssignment next = ConsumerReconciler.next(member, group.assignmentEpoch(), owned, group.owners());
        if (!next.equals(member.current())) {
            out.append(ConsumerGroupRecords.current(group.groupId(), member.id(), next));
            timers.updateRevocationTimer(group, member, now);
        }
        return !before.equals(member.current().assigned());
    }

    /**
     * The expression of a member that names topics, too: those it gets at once, and what a new
     * expression adds with the group's next heartbeat, as from Apache Kafka. Empty if there is
     * nothing to leave for later.
     */
    private static String expressionToResolveLater(ConsumerGroup group, ConsumerGroupMember member) {
        boolean defer = !member.topics().isEmpty()
                && !member.regex().isEmpty()
                && group.subscriptions().topicsOf(member.regex()) == null;
        return defer ? member.regex() : "";
    }

    /** The assignor that most members prefer. A change of it needs a new assignment. */
    String assignor(ConsumerGroup group) {
        return targetAssigner.preferred(group).name();
    }

    /** Brings the group's epoch up to date, where neither members nor subscriptions changed. */
    void refresh(ConsumerGroup group, ClusterImage image, StepTime now, CoordinatorEffects out) {
        refresh(group, false, "", image, now, out);
    }

    private void refresh(ConsumerGroup group, boolean bumpEpoch, String deferredRegex, ClusterImage image, StepTime now, CoordinatorEffects out) {
        if (bumpEpoch || group.isMetadataDue(now.monotonicMs(), regexes.refreshIntervalMs())) {
            resolve(group, deferredRegex, image, now, out);
            long hash = MetadataHash.of(group.subscriptions().topics(), image);
            if (bumpEpoch || hash != group.metadataHash()) {
                bump(group, hash, out);
            }
            group.metadataChecked(now.monotonicMs());
            if (!deferredRegex.isEmpty()) {
                group.metadataChanged();
            }
        }
    }

    /** Members have gone: who remains learns of it by and by, a group of nobody is settled now. */
    void onMembersRemoved(ConsumerGroup group, ClusterImage image, StepTime now, CoordinatorEffects out) {
        dropUnused(group, out);
        bump(group, MetadataHash.of(group.subscriptions().topics(), image), out);
        if (group.isEmpty()) {
            out.append(ConsumerGroupRecords.assignmentEpoch(group.groupId(), group.epoch(), now.wallMs()));
        }
    }

    private static void bump(ConsumerGroup group, long hash, CoordinatorEffects out) {
        if (group.hasPartitionMetadata()) {
            out.append(ConsumerGroupRecords.partitionMetadataTombstone(group.groupId()));
        }
        out.append(ConsumerGroupRecords.epoch(group.groupId(), group.epoch() + 1, hash));
    }

    private void resolve(ConsumerGroup group, String deferredRegex, ClusterImage image, StepTime now, CoordinatorEffects out) {
        dropUnused(group, out);
        for (String regex : group.subscriptions().expressions()) {
            if (regex.equals(deferredRegex)) {
                continue;
            }
            // While the subscribers' rights are unknown, the resolution in the log stays.
            @Nullable
            List<String> topics = group.subscriptions()
                    .regexSubscribers()
                    .visible(regex, regexes.topics(regex, image, now.monotonicMs()));
            if (topics != null && !topics.equals(group.subscriptions().topicsOf(regex))) {
                out.append(ConsumerGroupRecords.regex(group.groupId(), regex, topics, image.offset(), now.wallMs()));
            }
        }
    }

    private static void dropUnused(ConsumerGroup group, CoordinatorEffects out) {
        Set<String> unused = new TreeSet<>(group.subscriptions().resolvedExpressions());
        unused.removeAll(group.subscriptions().expressions());
        unused.forEach(regex -> out.append(ConsumerGroupRecords.regexTombstone(group.groupId(), regex)));
    }
}
