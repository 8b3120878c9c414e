package io.odradek.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.common.undelete.DeletedTopicAddress;
import io.odradek.sim.client.SimPartition;
import io.odradek.sim.client.TierSwitch;
import io.odradek.sim.mixed.MixedWorkload;
import io.odradek.sim.mixed.client.MixedClient;
import io.odradek.sim.mixed.client.MixedPlan;
import io.odradek.sim.mixed.model.ClusterModel;
import io.odradek.sim.mixed.model.Feature;
import io.odradek.sim.mixed.model.GroupOffsetChecker;
import io.odradek.sim.node.BugHooks;
import io.odradek.testing.Seeds;
import io.odradek.testing.VirtualTime;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Makes every two features meet under the mixed workload's clients and checkers, with any seed. Configs keep most features at work on one
 * partition. When all of those have just had an effect, the others follow at once.
 */
@VirtualTime
final class FeatureCoverageTest {
    private static final int SEEDS = 3;
    private static final SimPartition ADDED = new SimPartition(ClusterModel.TOPIC_PREFIX + 1, 1);
    private static final MixedPlan PLAN = new MixedPlan(EnumSet.allOf(Feature.class), List.of(TierSwitch.ON));
    private static final Set<Feature> CONTINUOUS = EnumSet.of(
            Feature.TRANSACTIONS,
            Feature.CONSUMER_GROUPS,
            Feature.SHARE_GROUPS,
            Feature.FETCH_SESSIONS,
            Feature.COMPACTION,
            Feature.RETENTION,
            Feature.ADDED_PARTITIONS,
            Feature.DELAY,
            Feature.QUOTAS,
            Feature.ACLS,
            Feature.UPLOAD,
            Feature.REMOTE_READ);

    /** Leaves 0.5 s of the 3 s within which features meet. */
    private static final long RECENT_MS = 2_500;

    @Test
    void everyTwoFeaturesMeet() {
        Seeds.stream(SEEDS)
                .forEach(seed -> CheckedCluster.run(seed, BugHooks.NONE, PLAN, cluster -> {
                    MixedWorkload mixed = cluster.world.mixed;
                    var admin = new ScriptedAdmin(cluster, ADDED);
                    startContinuousFeatures(cluster, admin);
                    useOtherFeatures(cluster, admin);
                    deleteWithPendingWork(cluster, admin);
                    mixed.stop();
                    cluster.world.await("the producers have stopped", mixed::isStopped);
                    // Replicas are compared at rest, when all know that the last markers are committed.
                    cluster.recover();
                    cluster.world.run(2_000);
                    assertEquals(List.of(), mixed.coverage().missing(), "never met with -Dodradek.seed=" + seed);
                }));
    }

    private static void startContinuousFeatures(CheckedCluster cluster, ScriptedAdmin admin) {
        MixedWorkload mixed = cluster.world.mixed;
        mixed.properties().forEach(cluster::with);
        for (String topic : List.of("offsets.topic", "transaction.state.log", "share.coordinator.state.topic")) {
            cluster.with(topic + ".num.partitions", 1);
        }
        for (String group : List.of("group.consumer.", "group.share.")) {
            cluster.with(group + "heartbeat.interval.ms", 300).with(group + "min.heartbeat.interval.ms", 300);
        }
        cluster.with("log.cleaner.backoff.ms", 100).withTiering().start(1);
        cluster.createTopic(
                ADDED.topic(),
                Map.of(
                        "cleanup.policy", "compact,delete",
                        "min.cleanable.dirty.ratio", "0.01",
                        "max.compaction.lag.ms", "300",
                        "segment.ms", "300",
                        "retention.ms", "5000",
                        "delivery.delay.ms", "100"),
                1,
                3);
        admin.addPartition(2, 1);
        List<String> ids = mixed.addClients(CheckedCluster.BROKERS, () -> new MixedClient(cluster.client(), _ -> {}));
        // The idempotent producer, and one of the two transactional ones.
        ids.subList(0, 2).forEach(id -> admin.throttleWrites(id, 100));
        mixed.start();
        cluster.world.run(3_000);
        // The read_committed consumer, which by now has its assignment.
        admin.denyReads(ids.get(4));
    }

    private static void useOtherFeatures(CheckedCluster cluster, ScriptedAdmin admin) {
        awaitEffects(cluster, admin, CONTINUOUS);
        admin.deleteOldestRecord();
        admin.reassign(2, 1, 3);
        awaitEffects(cluster, admin, Set.of(Feature.DELETE_RECORDS, Feature.REASSIGNMENT));
        admin.configure("remote.storage.enable", false);
        awaitEffects(cluster, admin, Set.of(Feature.RECALL));
        cluster.kill(2);
        DeletedTopicAddress original = admin.deleteTopic();
        cluster.createTopic(ADDED.topic(), Map.of(), 1);
        admin.purge(admin.deleteTopic());
        admin.restore(original);
    }

    /** Broker 2 is down, so a reassignment to it lasts. */
    private static void deleteWithPendingWork(CheckedCluster cluster, ScriptedAdmin admin) {
        admin.reassign(1, 3);
        cluster.world.await(
                "broker 2 is removed", () -> !cluster.partition(ADDED).isReplica(2));
        admin.reassign(1, 3, 2);
        GroupOffsetChecker offsets = cluster.world.mixed.checkers().offsets();
        // The transaction may end while the request is in flight.
        for (boolean stillPending = false; !stillPending; ) {
            cluster.world.await("a transaction has pending offsets", offsets::hasPendingOffsets);
            DeletedTopicAddress deleted = admin.deleteTopic();
            stillPending = offsets.hasPendingOffsets();
            admin.restore(deleted);
        }
    }

    private static void awaitEffects(CheckedCluster cluster, ScriptedAdmin admin, Set<Feature> features) {
        ClusterModel model = cluster.world.mixed.checkers().model();
        PartitionKey key = admin.key();
        cluster.world.await(
                features + " have an effect",
                () -> features.stream()
                        .allMatch(feature -> model.hadEffectSince(key, feature, cluster.world.nowMs() - RECENT_MS)));
    }
}
