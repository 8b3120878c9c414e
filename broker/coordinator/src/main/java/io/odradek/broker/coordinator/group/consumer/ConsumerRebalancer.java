package io.odradek.broker.coordinator.group.consumer;

import io.odradek.broker.coordinator.group.common.AssignmentInterval;
import io.odradek.broker.coordinator.group.common.GroupEvents;
import io.odradek.broker.coordinator.group.common.GroupException;
import io.odradek.broker.coordinator.group.common.MetadataHash;
import io.odradek.broker.coordinator.group.common.PartitionRacks;
import io.odradek.broker.coordinator.group.consumer.assignor.PartitionSet;
import io.odradek.broker.coordinator.runtime.CoordinatorEffects;
import io.odradek.broker.coordinator.runtime.StepTime;
import io.odradek.controller.image.ClusterImage;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Advances a consumer group and one of its members: the group epoch, the target assignment and the member's current
 * assignment, whichever is out of date. Metadata changes take effect at the next heartbeat of any member, because no
 * member could learn of them earlier; a burst of changes therefore causes one rebalance.
 */
record ConsumerRebalancer(
        ConsumerTargetAssigner targetAssigner,
        RegexResolver regexes,
        ConsumerMemberTimers timers,
        AssignmentInterval interval) {

    /**
     * @param regex the member's subscribed regular expression, if any
     * @throws GroupException if it is invalid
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
        ConsumerCurrentAssignment next =
                ConsumerReconciler.next(member, group.assignmentEpoch(), owned, group.owners());
        if (!next.equals(member.current())) {
            boolean wasReconciled = member.current().isReconciledTo(group.assignmentEpoch());
            out.append(ConsumerGroupRecords.current(group.groupId(), member.id(), next));
            timers.updateRevocationTimer(group, member, now);
            if (!wasReconciled && group.stateName().equals("Stable")) {
                new GroupEvents(group.groupId(), out).rebalanceCompleted(group, group.epoch());
            }
        }
        return !before.equals(member.current().assigned());
    }

    /**
     * The new regular expression of a member that also subscribes by name. As in Apache Kafka, the named topics are
     * assigned immediately and the expression is resolved at the group's next heartbeat. Empty if nothing is deferred.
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

    /**
     * Bumps the group epoch if the metadata has changed; for calls in which neither members nor subscriptions changed.
     */
    void refresh(ConsumerGroup group, ClusterImage image, StepTime now, CoordinatorEffects out) {
        refresh(group, false, "", image, now, out);
    }

    private void refresh(
            ConsumerGroup group,
            boolean bumpEpoch,
            String deferredRegex,
            ClusterImage image,
            StepTime now,
            CoordinatorEffects out) {
        if (bumpEpoch || group.isMetadataDue(now.monotonicMs(), regexes.refreshIntervalMs())) {
            resolve(group, deferredRegex, image, now, out);
            long hash = metadataHash(group, image);
            if (bumpEpoch || hash != group.metadataHash()) {
                bump(group, hash, out);
            }
            group.metadataChecked(now.monotonicMs());
            if (!deferredRegex.isEmpty()) {
                group.metadataChanged();
            }
        }
    }

    private static long metadataHash(ConsumerGroup group, ClusterImage image) {
        SortedSet<String> topics = group.subscriptions().topics();
        boolean hasRacks =
                group.members().stream().anyMatch(member -> member.metadata().rackId() != null);
        return MetadataHash.of(topics, image) + (hasRacks ? new PartitionRacks(image, false).hash(topics) : 0);
    }

    /**
     * Bumps the epoch after members were removed. The remaining members reconcile at their next heartbeats; an empty
     * group gets its assignment epoch now.
     */
    void onMembersRemoved(ConsumerGroup group, ClusterImage image, StepTime now, CoordinatorEffects out) {
        dropUnused(group, out);
        bump(group, metadataHash(group, image), out);
        if (group.isEmpty()) {
            out.append(ConsumerGroupRecords.assignmentEpoch(group.groupId(), group.epoch(), now.wallMs()));
        }
    }

    private static void bump(ConsumerGroup group, long hash, CoordinatorEffects out) {
        new GroupEvents(group.groupId(), out).rebalanceStarted(group, group.epoch(), GroupEvents.MEMBERS_OR_METADATA);
        if (group.hasPartitionMetadata()) {
            out.append(ConsumerGroupRecords.partitionMetadataTombstone(group.groupId()));
        }
        out.append(ConsumerGroupRecords.epoch(group.groupId(), group.epoch() + 1, hash));
    }

    private void resolve(
            ConsumerGroup group, String deferredRegex, ClusterImage image, StepTime now, CoordinatorEffects out) {
        dropUnused(group, out);
        for (String regex : group.subscriptions().expressions()) {
            if (regex.equals(deferredRegex)) {
                continue;
            }
            // While the subscribers' permissions are unknown, the persisted resolution stays in effect.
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
