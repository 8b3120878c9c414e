package io.odradek.it.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.LogTails;
import io.odradek.it.SideBySide;
import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.Command;
import io.odradek.it.cluster.Distribution;
import io.odradek.it.cluster.NodeProcess;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.queue.Workers;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.TransactionListing;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that data stored by an earlier release opens in place: nothing is missing or changed, it accepts new writes,
 * and it is still complete after a restart. With {@code -Dreleased.record=COMMIT}, the distribution under test first
 * records its own data.
 */
@ExtendWith(LogTails.class)
@SideBySide
final class StoredDataIT {
    private static final Duration SOON = Duration.ofSeconds(60);

    /** The inventory lines that a restore on other nodes must reproduce. */
    private static final Pattern BACKED_UP =
            Pattern.compile("(tiered-|registry |acl |user |quota |token |setting of (topic|all) ).*");

    @BeforeAll
    static void recordIfAsked() throws Exception {
        var release = Releases.recorded();
        if (release.isPresent()) {
            new StoredData(Releases.HOME.resolve(release.get())).write(Distribution.underTest());
        }
    }

    static List<StoredData> releases() throws IOException {
        return StoredData.all();
    }

    static List<StoredData> releasesWithABackup() throws IOException {
        return StoredData.all().stream()
                .filter(data -> !data.isBeforeRelease3())
                .toList();
    }

    @ParameterizedTest
    @MethodSource("releases")
    void dataOfAReleaseOpensWholeAndIsWrittenOn(StoredData data) throws Exception {
        try (var cluster = data.unpacked("opened-" + data, Distribution.underTest())) {
            startAll(cluster);
            Inventory.assertSame(data.contents(), Inventory.of(cluster));
            Repeat.isNoticed(cluster);

            Await.until(
                    "the open transaction is aborted",
                    SOON,
                    () -> cluster.admin().listTransactions().all().get().stream()
                            .map(TransactionListing::state)
                            .allMatch(state -> state == TransactionState.COMPLETE_ABORT
                                    || state == TransactionState.COMPLETE_COMMIT));
            List<String> whole = new ArrayList<>(data.contents());
            whole.addAll(writeOn(cluster));
            Inventory.assertSame(whole, Inventory.of(cluster));
            cluster.node(1).kill();
            cluster.node(2).stop(SOON);
            cluster.node(3).stop(SOON);
            startAll(cluster);
            Inventory.assertSame(whole, Inventory.of(cluster));
            Repeat.isNoticed(cluster);
            if (!data.isRelease1()) {
                onlyUnfinishedTasksAreDelivered(cluster);
            }
            if (!data.isBeforeRelease3()) {
                RetainedData.assertOldRecordsAreOnlyInTheBucket(cluster);
                var lost = new ArrayList<>(data.history());
                lost.removeAll(RetainedData.history(cluster));
                assertEquals(List.of(), lost, "these events are missing from the history");
                RetainedData.assertDeletedTopicIsRestored(cluster);
                StoredSchemas.assertEnforced(cluster);
            }
            if (!data.isBeforeRelease4()) {
                try (var source = data.mirrorSource(cluster)) {
                    StoredMirrors.assertUsable(cluster, source);
                }
            }
            if (!data.isBeforeRelease5()) {
                StoredTables.assertContinued(cluster);
            }
        }
    }

    @ParameterizedTest
    @MethodSource("releasesWithABackup")
    void aBackupOfAReleaseIsRestored(StoredData data) throws Exception {
        try (var cluster = data.withBucketOnly("restored-" + data, Distribution.underTest())) {
            NodeProcess node = cluster.node(1);
            String config = node.config().file().toString();
            Command.script(
                            cluster.distribution(),
                            "kafka-storage.sh",
                            "restore",
                            "-c",
                            config,
                            "-t",
                            "restored",
                            "--without-state")
                    .run()
                    .ok();
            node.start();
            cluster.awaitWhole();
            Inventory.assertSame(backedUp(data.contents()), backedUp(Inventory.of(cluster)));
        }
    }

    private static List<String> backedUp(List<String> inventory) {
        return inventory.stream().filter(BACKED_UP.asMatchPredicate()).toList();
    }

    private static void onlyUnfinishedTasksAreDelivered(ProcessCluster cluster) {
        var settings = cluster.client(Map.of("group.id", CoordinatorData.SHARE_GROUP));
        try (var workers = new Workers(1, settings, CoordinatorData.QUEUE, _ -> AcknowledgeType.ACCEPT)) {
            Await.until(
                    "the newest record is delivered",
                    SOON,
                    () -> workers.deliveries().stream()
                            .anyMatch(one -> one.value().equals("new")));
            var stored = workers.deliveries().stream()
                    .filter(one -> !one.value().equals("new"))
                    .toList();
            assertEquals(
                    CoordinatorData.RELEASED,
                    stored.stream().map(Workers.Delivery::offset).collect(Collectors.toSet()));
            assertTrue(stored.stream().allMatch(one -> one.count() > 1), () -> "delivery counts were lost: " + stored);
        }
    }

    static void startAll(ProcessCluster cluster) throws Exception {
        cluster.nodes().forEach(NodeProcess::start);
        cluster.awaitWhole();
        var topics = cluster.admin()
                .listTopics(new ListTopicsOptions().listInternal(true))
                .names()
                .get();
        for (String topic : topics) {
            cluster.awaitInSync(topic, 3, SOON);
        }
        // A listing of groups or transactions asks each broker in turn, so it can miss a coordinator that is moving.
        Await.until("the preferred replicas lead", SOON, () -> {
            cluster.admin()
                    .electLeaders(ElectionType.PREFERRED, null)
                    .partitions()
                    .get();
            return topics.stream()
                    .flatMap(topic -> cluster.partitions(topic).stream())
                    .allMatch(partition -> partition.replicas().getFirst().equals(partition.leader()));
        });
    }

    /** Appends one record to every topic that takes any record, and returns the inventory lines that they should add. */
    private static List<String> writeOn(ProcessCluster cluster) throws Exception {
        var lines = new ArrayList<String>();
        var strings = new StringSerializer();
        try (var producer = new KafkaProducer<>(cluster.client(Map.of()), strings, strings)) {
            for (String topic : cluster.admin().listTopics().names().get()) {
                if (StoredSchemas.TOPICS.contains(topic) || topic.equals(StoredMirrors.RUNNING)) {
                    continue;
                }
                var record = new ProducerRecord<>(topic, 0, 0L, "later", "new");
                long offset = producer.send(record).get().offset();
                if (topic.equals(CoordinatorData.TRANSACTED)) {
                    lines.add(topic + "-0 committed @" + offset);
                }
                lines.add(
                        topic.endsWith("compacted")
                                ? topic + "-0 latest later=new"
                                : topic + "-0 @" + offset + " t=0 later=new");
            }
        }
        return lines;
    }
}
