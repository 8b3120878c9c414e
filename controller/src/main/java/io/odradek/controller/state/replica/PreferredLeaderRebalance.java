package io.odradek.controller.state.replica;

import io.odradek.controller.image.Demotions;
import io.odradek.controller.state.context.BrokerSessionTracker;
import io.odradek.controller.state.context.CommandContext;
import io.odradek.controller.state.context.ControllerSettings;
import io.odradek.controller.state.context.Decision;
import io.odradek.controller.state.context.PartitionIndex;
import io.odradek.controller.state.context.TopicPartition;
import io.odradek.controller.state.replica.PartitionEdit.Election;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Automatic preferred leader election ({@code auto.leader.rebalance.enable}). A broker qualifies once it has been
 * unfenced long enough not to be flapping, all other brokers have reached it, and other brokers lead more than
 * {@code leader.imbalance.per.broker.percentage} of its preferred partitions. It then regains, in small batches, all of
 * them for which it is in the ISR. Not replicated; confined to its owner.
 */
public final class PreferredLeaderRebalance {
    private final Set<Integer> brokersToRestore = new HashSet<>();

    /**
     * Re-evaluates which brokers qualify. The cost is proportional to the number of brokers that could regain a
     * leadership, plus those partitions of partly demoted brokers.
     */
    public boolean isDue(CommandContext context) {
        PartitionIndex index = context.index();
        ControllerSettings settings = context.settings();
        Set<Integer> candidates = index.preferredElectable();
        brokersToRestore.retainAll(candidates);
        for (int id : candidates) {
            boolean imbalanced =
                    index.ledByOthers(id) * 100L > (long) index.preferredCount(id) * settings.leaderImbalancePercent();
            if (!isStable(context, id) || !hasHealthyCandidate(context, id)) {
                brokersToRestore.remove(id);
            } else if (imbalanced) {
                brokersToRestore.add(id);
            }
        }
        return !brokersToRestore.isEmpty();
    }

    /** Whether a broker may get leaderships that need not move. */
    static boolean isStable(CommandContext context, int id) {
        BrokerSessionTracker sessions = context.sessions();
        return sessions.unfencedMs(id, context.nowMs()) >= context.settings().preferredElectionDelayMs()
                && !sessions.witnesses().isInDoubt(id);
    }

    private static boolean hasHealthyCandidate(CommandContext context, int id) {
        Demotions demotions = context.sessions().health().demotions();
        return demotions.isPartlyDemoted(id)
                ? context.index().preferredElectable(id).stream()
                        .anyMatch(tp -> !demotions.ofReplica(BrokerStateChanges.partition(context, tp), id))
                : !context.sessions().health().isDemoted(id);
    }

    /** Elects at most {@code maxElections} preferred leaders, and replies with their number. */
    public static Decision<Integer> decide(CommandContext context, Set<Integer> brokersToRestore, int maxElections) {
        List<MetadataRecord> records = new ArrayList<>();
        PartitionEditFactory partitionEditFactory = new PartitionEditFactory(context, context::isActive);
        for (int id : brokersToRestore) {
            for (TopicPartition tp : context.index().preferredElectable(id)) {
                if (records.size() == maxElections) {
                    break;
                }
                partitionEditFactory
                        .of(tp)
                        .election(Election.PREFERRED)
                        .record()
                        .ifPresent(records::add);
            }
        }
        return Decision.of(records, records.size());
    }

    public Set<Integer> brokersToRestore() {
        return Collections.unmodifiableSet(brokersToRestore);
    }
}
