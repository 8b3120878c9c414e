package io.odradek.controller.state;

import static io.odradek.controller.image.PartitionImage.NO_LEADER;

import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ImageDelta;
import io.odradek.controller.image.ImageDelta.PartitionDelta;
import io.odradek.controller.image.ImageDelta.TopicDelta;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.TopicImage;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * What must be true of every image and of every step. Always on: before a batch is proposed, and
 * again when it is replayed. Costs in proportion to the step.
 */
public final class MetadataInvariants {
    private MetadataInvariants() {}

    /** A step broke a law; nothing that follows from it may be trusted. */
    public static final class Violation extends IllegalStateException {
        Violation(String message) {
            super(message);
        }
    }

    public static void check(ImageDelta delta) {
        ClusterImage before = delta.before();
        ClusterImage after = delta.after();
        require(after.offset() >= before.offset(), "offset went back to %d", after.offset());
        require(
                after.nextProducerId() >= before.nextProducerId(),
                "next producer id went back to %d",
                after.nextProducerId());
        for (int id : delta.brokers()) {
            checkBroker(before.brokers().get(id), after.brokers().get(id));
        }
        for (TopicDelta topic : delta.topics().values()) {
            checkTopic(after, topic);
        }
    }

    private static void checkBroker(@Nullable BrokerImage before, @Nullable BrokerImage after) {
        if (before == null || after == null) {
            return;
        }
        require(after.epoch() >= before.epoch(), "epoch of broker %d went back", after.id());
        require(
                after.epoch() > before.epoch() || after.incarnationId().equals(before.incarnationId()),
                "broker %d has a new incarnation in an old epoch",
                after.id());
    }

    private static void checkTopic(ClusterImage after, TopicDelta delta) {
        @Nullable TopicImage current = after.topics().get(delta.id());
        @Nullable UUID id = after.topicIds().get(delta.name());
        if (current == null) {
            require(!delta.id().equals(id), "deleted topic %s still has its name", delta.name());
            return;
        }
        require(delta.id().equals(id), "topic %s has lost its name", delta.name());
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

    /** Allocates nothing where all is well: a failover has every partition of a broker checked while producers wait. */
    private static @Nullable String checkPartition(PartitionImage p, ClusterImage image) {
        List<Integer> replicas = p.replicas();
        List<Integer> isr = p.isr();
        if (replicas.isEmpty() || !isSubset(replicas, replicas)) {
            return "its replicas are none, or not distinct";
        }
        if (!isSubset(isr, replicas)) {
            return "its ISR is no part of its replicas";
        }
        if (!isSubset(p.eligibleLeaderReplicas(), replicas)) {
            return "its ELR is no part of its replicas";
        }
        if (overlap(p.eligibleLeaderReplicas(), isr)) {
            return "its ELR and ISR overlap";
        }
        if (p.leader() == NO_LEADER ? !isr.isEmpty() : !isr.contains(p.leader())) {
            return "its leader and ISR do not fit";
        }
        if (!isSubset(p.addingReplicas(), replicas)
                || !isSubset(p.removingReplicas(), replicas)
                || p.removingReplicas().size() == replicas.size()
                || overlap(p.addingReplicas(), p.removingReplicas())) {
            return "it cannot be adding and removing these replicas";
        }
        if (!p.directories().isEmpty() && p.directories().size() != replicas.size()) {
            return "its directories are not those of its replicas";
        }
        for (int i = 0; i < isr.size(); i++) {
            int member = isr.get(i);
            if (!CommandContext.isActive(image, member, p.directory(member))) {
                return "broker " + member + " in its ISR is fenced or stopping, or its directory failed";
            }
        }
        return null;
    }

    private static @Nullable String checkTransition(PartitionImage old, PartitionImage current) {
        if (current.partitionEpoch() <= old.partitionEpoch()) {
            return "its partition epoch did not rise";
        }
        if (current.leaderEpoch() < old.leaderEpoch()
                || (current.leaderEpoch() == old.leaderEpoch() && current.leader() != old.leader())) {
            return "its leader epoch did not rise";
        }
        return null;
    }

    /** Brokers that stopped being active must have left every ISR. */
    static void checkLeftIsrs(ImageDelta delta, PartitionIndex index) {
        for (int id : delta.brokers()) {
            if (!CommandContext.isActive(delta.after(), id) || lostDirectories(delta, id)) {
                for (TopicPartition tp : index.of(id)) {
                    @Nullable
                    PartitionImage p = delta.after()
                            .partition(tp.topicId(), tp.partition())
                            .orElse(null);
                    if (p != null && p.isr().contains(id) && !CommandContext.isActive(delta.after(), id, p.directory(id))) {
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

    /** Whether each of {@code subset} is among {@code all}, and named once. */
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
        return new Violation("Metadata invariant broken: " + description + ".");
    }
}
