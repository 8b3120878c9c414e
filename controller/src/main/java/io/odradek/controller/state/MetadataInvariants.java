package io.odradek.controller.state;

import static io.odradek.controller.image.PartitionImage.NO_LEADER;

import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ImageDelta;
import io.odradek.controller.image.ImageDelta.PartitionDelta;
import io.odradek.controller.image.ImageDelta.TopicDelta;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.TopicImage;
import io.odradek.controller.state.context.CommandContext;
import io.odradek.controller.state.context.PartitionIndex;
import io.odradek.controller.state.context.TopicPartition;
import io.odradek.controller.state.tiering.TieringInvariants;
import io.odradek.log.io.Invariants;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Checks the invariants of every metadata image and change. Always on: before a batch is proposed, and again when it is
 * replayed. The cost is proportional to the change.
 */
public final class MetadataInvariants {
    private MetadataInvariants() {}

    /** A change violated a metadata invariant; no state derived from it can be trusted. */
    public static final class Violation extends IllegalStateException {
        Violation(String message) {
            super(message);
        }
    }

    public static void check(ImageDelta delta) {
        ClusterImage before = delta.before();
        ClusterImage after = delta.after();
        require(after.offset() >= before.offset(), "the offset decreased to %d", after.offset());
        require(
                after.nextProducerId() >= before.nextProducerId(),
                "the next producer id decreased to %d",
                after.nextProducerId());
        for (int id : delta.brokers()) {
            checkBroker(before.brokers().get(id), after.brokers().get(id));
        }
        for (TopicDelta topic : delta.topics().values()) {
            checkTopic(after, topic);
        }
        @Nullable String tiering = TieringInvariants.check(delta);
        if (tiering != null) {
            throw violation(tiering);
        }
    }

    private static void checkBroker(@Nullable BrokerImage before, @Nullable BrokerImage after) {
        if (before == null || after == null) {
            return;
        }
        require(after.epoch() >= before.epoch(), "the epoch of broker %d decreased", after.id());
        require(
                after.epoch() > before.epoch() || after.incarnationId().equals(before.incarnationId()),
                "broker %d has a new incarnation without a new epoch",
                after.id());
    }

    private static void checkTopic(ClusterImage after, TopicDelta delta) {
        @Nullable TopicImage current = after.topics().get(delta.id());
        @Nullable UUID id = after.topicIds().get(delta.name());
        if (current == null) {
            require(!delta.id().equals(id), "deleted topic %s is still in the name index", delta.name());
            return;
        }
        require(delta.id().equals(id), "topic %s is missing from the name index", delta.name());
        require(!current.partitions().isEmpty(), "topic %s has no partition", delta.name());
        for (PartitionDelta partition : delta.partitions()) {
            PartitionImage p = Objects.requireNonNull(partition.after());
            @Nullable String violation = checkPartition(p, after);
            if (violation == null && partition.before() != null) {
                violation = checkTransition(partition.before(), p);
            }
            if (violation != null) {
                throw violation("%s-%d: %s, in %s".formatted(delta.name(), p.partition(), violation, p));
            }
        }
    }

    /** Allocates nothing for a valid partition: a failover checks every partition of a broker while producers wait. */
    private static @Nullable String checkPartition(PartitionImage p, ClusterImage image) {
        List<Integer> replicas = p.replicas();
        List<Integer> isr = p.isr();
        if (replicas.isEmpty() || !isSubset(replicas, replicas)) {
            return "its replica list is empty or has duplicates";
        }
        if (!isSubset(isr, replicas)) {
            return "its ISR is not a subset of its replicas";
        }
        if (!isSubset(p.eligibleLeaderReplicas(), replicas)) {
            return "its ELR is not a subset of its replicas";
        }
        if (overlap(p.eligibleLeaderReplicas(), isr)) {
            return "its ELR and ISR overlap";
        }
        if (p.leader() == NO_LEADER ? !isr.isEmpty() : !isr.contains(p.leader())) {
            return "its leader is not in its ISR, or it has an ISR without a leader";
        }
        if (!isSubset(p.addingReplicas(), replicas)
                || !isSubset(p.removingReplicas(), replicas)
                || p.removingReplicas().size() == replicas.size()
                || overlap(p.addingReplicas(), p.removingReplicas())) {
            return "its adding and removing replicas are inconsistent with its replicas";
        }
        if (!p.directories().isEmpty() && p.directories().size() != replicas.size()) {
            return "its directory list does not match its replicas";
        }
        for (int i = 0; i < isr.size(); i++) {
            int member = isr.get(i);
            if (!CommandContext.isActive(image, member, p.directory(member))) {
                return "broker " + member + " in its ISR is fenced or shutting down, or its log directory is offline";
            }
        }
        return null;
    }

    private static @Nullable String checkTransition(PartitionImage old, PartitionImage current) {
        if (current.partitionEpoch() <= old.partitionEpoch()) {
            return "its partition epoch did not increase";
        }
        if (current.leaderEpoch() < old.leaderEpoch()
                || (current.leaderEpoch() == old.leaderEpoch() && current.leader() != old.leader())) {
            return "its leader epoch did not increase";
        }
        return null;
    }

    /** Brokers that stopped being active must have left every ISR. */
    static void checkLeftIsrs(ImageDelta delta, PartitionIndex index) {
        for (int id : delta.brokers()) {
            if (!CommandContext.isActive(delta.after(), id) || lostDirectories(delta, id)) {
                for (TopicPartition tp : index.inIsr(id)) {
                    @Nullable
                    PartitionImage p = delta.after()
                            .partition(tp.topicId(), tp.partition())
                            .orElse(null);
                    if (p != null
                            && p.isr().contains(id)
                            && !CommandContext.isActive(delta.after(), id, p.directory(id))) {
                        throw violation("broker %d is not active but in the ISR of %s".formatted(id, tp));
                    }
                }
            }
        }
    }

    private static boolean lostDirectories(ImageDelta delta, int id) {
        @Nullable BrokerImage before = delta.before().brokers().get(id);
        @Nullable BrokerImage after = delta.after().brokers().get(id);
        return before != null && after != null && !after.logDirs().containsAll(before.logDirs());
    }

    /** Whether every element of {@code subset} is in {@code all} and occurs only once. */
    private static boolean isSubset(List<Integer> subset, List<Integer> all) {
        for (int i = 0; i < subset.size(); i++) {
            if (subset.indexOf(subset.get(i)) != i || !all.contains(subset.get(i))) {
                return false;
            }
        }
        return true;
    }

    private static boolean overlap(List<Integer> subset, List<Integer> others) {
        return !subset.isEmpty() && !Collections.disjoint(subset, others);
    }

    @SuppressWarnings("AnnotateFormatMethod") // Every caller is in this file.
    private static void require(boolean holds, String description, Object... details) {
        if (!holds) {
            throw violation(description.formatted(details));
        }
    }

    private static Violation violation(String description) {
        return Invariants.violated(new Violation("Metadata invariant violated: " + description + "."));
    }
}
