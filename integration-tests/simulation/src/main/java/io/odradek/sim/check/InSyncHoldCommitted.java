package io.odradek.sim.check;

import io.odradek.broker.app.BrokerCore;
import io.odradek.broker.replica.partition.PartitionAccess;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.common.schemas.validation.Violation;
import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.PartitionImage;
import io.odradek.log.partition.LogCondition;
import io.odradek.log.partition.PartitionLog;
import io.odradek.sim.node.SimHost;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Checks that every ISR member and eligible leader replica has every committed record, meaning everything that was ever
 * below a leader's high watermark. An eligible replica whose files were damaged may lack some, as long as it does not
 * claim to be complete. With {@code log.flush.policy=sync}, only flushed records count.
 */
public final class InSyncHoldCommitted implements ClusterChecker {
    private record Copy(int host, PartitionKey partition) {}

    private final Map<PartitionKey, Long> committed = new HashMap<>();

    /**
     * The highest partition epoch that any leader has seen. The controller that sent it may have crashed before the
     * next check, and older metadata proves nothing.
     */
    private final Map<PartitionKey, Integer> known = new HashMap<>();

    private final Predicate<String> mayLose;
    private @Nullable ClusterImage metadata;

    /** @param mayLose the topics that allow unclean elections */
    public InSyncHoldCommitted(Predicate<String> mayLose) {
        this.mayLose = mayLose;
    }

    @Override
    public void poll(List<SimHost> hosts) {
        Map<Copy, PartitionAccess> copies = new HashMap<>();
        ReplicaInspector.each(hosts, (host, replica) -> {
            copies.put(new Copy(host.id(), replica.key()), replica);
            if (replica.replica().isLeader() && !mayLose.test(replica.topic())) {
                committed.merge(replica.key(), replica.replica().highWatermark(), Long::max);
                known.merge(replica.key(), replica.replica().partitionEpoch(), Integer::max);
            }
        });
        Optional<ClusterImage> latest = ReplicaInspector.committed(hosts);
        ClusterImage image = metadata;
        if (latest.isPresent() && (image == null || latest.get().offset() > image.offset())) {
            image = latest.get();
            metadata = image;
        }
        if (image != null) {
            check(image, hosts, copies);
        }
    }

    private void check(ClusterImage image, List<SimHost> hosts, Map<Copy, PartitionAccess> copies) {
        for (SimHost host : hosts) {
            BrokerCore broker = host.broker();
            BrokerImage registered = image.brokers().get(host.id());
            // The metadata does not describe an incarnation that has not registered yet.
            if (broker == null
                    || registered == null
                    || !registered.incarnationId().equals(broker.incarnationId())) {
                continue;
            }
            committed.forEach((key, offset) -> {
                PartitionAccess copy = copies.get(new Copy(host.id(), key));
                PartitionImage partition =
                        image.partition(key.topicId(), key.partition()).orElse(null);
                if (copy != null
                        && partition != null
                        && (partition.isr().contains(host.id())
                                || (partition.eligibleLeaderReplicas().contains(host.id())
                                        && (!host.hasLostFiles()
                                                || copy.log().integrity().condition() == LogCondition.COMPLETE)))
                        && isInAssignedDirectory(host, copy, partition)
                        && durableEnd(host, copy.log()) < offset
                        && partition.partitionEpoch() >= known.getOrDefault(key, 0)) {
                    throw new Violation(
                            InSyncHoldCommitted.class,
                            ("node %d is in the ISR or ELR of %s-%d (isr %s, elr %s) but its log is durable to"
                                            + " %d, below the committed offset %d; %s; %s")
                                    .formatted(
                                            host.id(),
                                            copy.topic(),
                                            key.partition(),
                                            partition.isr(),
                                            partition.eligibleLeaderReplicas(),
                                            durableEnd(host, copy.log()),
                                            offset,
                                            partition,
                                            describe(key, copies)));
                }
            });
        }
    }

    /** A log that was emptied to restart at a later offset has nothing to flush below it. */
    private static long durableEnd(SimHost host, PartitionLog log) {
        return "page-cache".equals(host.plan().properties().get("log.flush.policy"))
                ? log.logEndOffset()
                : Math.max(log.flushedOffset(), log.logStartOffset());
    }

    /** Whether the metadata refers to this copy, and not to one in a directory that was removed. */
    public static boolean isInAssignedDirectory(SimHost host, PartitionAccess copy, PartitionImage partition) {
        UUID assigned = partition.directory(host.id());
        return assigned.equals(PartitionImage.UNASSIGNED)
                || host.drives()
                        .idOf(copy.log().directory())
                        .filter(assigned::equals)
                        .isPresent();
    }

    private static String describe(PartitionKey key, Map<Copy, PartitionAccess> copies) {
        return copies.entrySet().stream()
                .filter(copy -> copy.getKey().partition().equals(key))
                .sorted(Comparator.comparingInt(copy -> copy.getKey().host()))
                .map(copy -> "node %d: %s, epoch %d, watermark %d, end %d, %s, isr %s"
                        .formatted(
                                copy.getKey().host(),
                                copy.getValue().replica().isLeader() ? "leads" : "follows",
                                copy.getValue().replica().leaderEpoch(),
                                copy.getValue().replica().highWatermark(),
                                copy.getValue().log().logEndOffset(),
                                copy.getValue().log().integrity().condition(),
                                copy.getValue().replica().isr()))
                .collect(Collectors.joining("; "));
    }
}
