package io.odradek.controller.state.context;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ConfigResource;
import io.odradek.controller.image.ImageBuilder;
import io.odradek.controller.image.ImageDelta;
import io.odradek.controller.image.ImageRecords;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.TopicImage;
import io.odradek.controller.image.event.Cause;
import io.odradek.controller.state.AlterConfigs.Kind;
import io.odradek.controller.state.ControllerHarness;
import io.odradek.controller.state.ControllerState;
import io.odradek.controller.state.LogModel;
import io.odradek.controller.state.SimulatedLogDirs;
import io.odradek.controller.state.replica.AlterPartitions;
import io.odradek.controller.state.replica.AlterReassignments;
import io.odradek.controller.state.replica.AssignReplicasToDirs;
import io.odradek.controller.state.replica.BrokerRegistration;
import io.odradek.controller.state.replica.CorrelatedFailures;
import io.odradek.controller.state.replica.ElectLeaders;
import io.odradek.controller.state.replica.UnregisterBroker;
import io.odradek.controller.state.topic.CreatePartitions;
import io.odradek.controller.state.topic.CreateTopics;
import io.odradek.controller.state.topic.DeleteTopics;
import io.odradek.controller.state.topic.Reassignments;
import io.odradek.testing.Seeds;
import io.odradek.testing.VirtualTime;
import io.odradek.wire.api.ErrorCode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/**
 * Runs random command sequences against the controller state. After every command the invariants hold (accepting checks
 * them), a snapshot rebuilds the image, the delta matches the difference, and the indexes equal freshly built ones.
 *
 * <p>One seed: {@code ./test controller RandomCommandsTest -Dodradek.seed=SEED}.
 */
@VirtualTime
final class RandomCommandsTest {
    private static final int COMMANDS = 150;

    @Test
    void randomCommandsKeepTheStateConsistent() {
        long[] seeds = Seeds.stream(150).toArray();
        int records = 0;
        for (long seed : seeds) {
            try {
                records += new RandomRun(seed).run();
            } catch (RuntimeException | AssertionError e) {
                throw new AssertionError("replay with ./test controller RandomCommandsTest -Dodradek.seed=" + seed, e);
            }
        }
        assertTrue(records > seeds.length * 10, "too few records were written: " + records);
    }

    private static final class RandomRun {
        private final SplittableRandom random;
        private final ControllerHarness harness;
        private final int brokers;
        private int nextTopic;
        private int records;
        private final SimulatedLogDirs disks;
        private final LogModel logs;

        /** An operator has just requested unclean elections. */
        private boolean uncleanRequested;

        RandomRun(long seed) {
            this.random = new SplittableRandom(seed);
            this.brokers = random.nextInt(1, 7);
            this.disks = new SimulatedLogDirs(random.split(), random.nextInt(1, 4));
            this.logs = new LogModel(disks);
            this.harness = new ControllerHarness(
                    Map.of(
                            "min.insync.replicas",
                            Integer.toString(random.nextInt(1, 4)),
                            "broker.fencing.batch.partitions",
                            seed % 2 == 0 ? "1" : "1000"),
                    random.split(),
                    random.nextBoolean() ? 1 << 20 : 100);
        }

        int run() {
            for (int i = 0; i < COMMANDS; i++) {
                boolean wasDraining = harness.state.sessions().anyDraining();
                runAndCheck(this::step);
                // What the controller's next tick does after a gradual fencing was interrupted.
                if (wasDraining && harness.state.electionsDue()) {
                    runAndCheck(() -> harness.run(ControllerState.electMissingLeaders()));
                }
                // Brokers report as soon as they see a partition without a leader, whichever command has left it so.
                harness.last.clear();
                runAndCheck(harness::reportLeaderless);
                assertEligibleReplicasAreElected(harness.image());
            }
            expireAllSessions();
            restartAllBrokers();
            return records;
        }

        private void runAndCheck(Runnable commands) {
            ClusterImage before = harness.image();
            logs.write(before, configs(before));
            uncleanRequested = false;
            commands.run();
            if (harness.image().offset() != before.offset()) {
                records += harness.last.size();
                check(before);
                logs.follow(before, harness.image(), configs(harness.image()), uncleanRequested);
            }
        }

        private EffectiveConfigs configs(ClusterImage image) {
            return new EffectiveConfigs(image, harness.settings);
        }

        private void step() {
            int id = random.nextInt(brokers);
            boolean known = harness.image().brokers().containsKey(id);
            if (harness.state.sessions().anyDraining() && random.nextInt(3) == 0) {
                harness.nowMs += random.nextInt(500);
                harness.run(ControllerState.fenceExpiredGradually());
                return;
            }
            switch (random.nextInt(20)) {
                case 0, 1 -> register(id);
                case 2, 3 -> {
                    if (known) {
                        if (random.nextInt(3) == 0) {
                            harness.heartbeat(id, true, random.nextInt(3) == 0);
                        } else {
                            reportServedOffset(id);
                        }
                    }
                }
                case 4 -> {
                    if (known && harness.state.sessions().attached(id)) {
                        endStreams(id);
                    }
                }
                case 5, 6 -> create();
                case 7 -> topic().ifPresent(this::deleteSome);
                case 8, 9, 10 -> topic().ifPresent(this::alterIsr);
                case 11 -> topic().ifPresent(this::configure);
                case 12 -> elect();
                case 13 -> clusterEvent();
                case 14, 15, 16 -> reassign();
                case 17, 18 -> {
                    if (known) {
                        assign(id);
                    }
                }
                case 19 -> {
                    if (known) {
                        failDirectory(id);
                    }
                }
                default -> throw new AssertionError();
            }
        }

        /** The process dies, or closes its newest stream. */
        private void endStreams(int id) {
            if (random.nextInt(4) > 0) {
                harness.die(id);
            } else if (harness.killStream(id, harness.stream(id))) {
                harness.run(ControllerState.fenceExpiredGradually());
            }
        }

        /** Ends every session, which must fence every broker. */
        private void expireAllSessions() {
            ClusterImage before = harness.image();
            before.brokers().keySet().forEach(id -> harness.state.sessions().markLost(id, Cause.UNKNOWN));
            harness.run(ControllerState.fenceExpired());
            for (BrokerImage broker : harness.image().brokers().values()) {
                assertTrue(
                        broker.fenced(), () -> "no session monitors broker " + broker.id() + " of " + before.brokers());
            }
        }

        private void failDirectory(int id) {
            List<UUID> online = harness.broker(id).logDirs();
            if (online.size() > 1) {
                harness.heartbeat(id, List.of(online.get(random.nextInt(online.size()))));
            }
        }

        /** The broker reports the directories of the replicas whose assignment is wrong. */
        private void assign(int id) {
            List<AssignReplicasToDirs.Item> items = new ArrayList<>();
            for (TopicImage topic : harness.image().topics().values()) {
                for (PartitionImage p : topic.partitions()) {
                    UUID assigned = p.directory(id);
                    UUID actual = disks.directoryOf(id, new TopicPartition(topic.id(), p.partition()), assigned);
                    if (p.isReplica(id) && !actual.equals(assigned)) {
                        items.add(new AssignReplicasToDirs.Item(topic.id(), p.partition(), actual));
                    }
                }
            }
            for (ApiError error : harness.assign(id, items)) {
                assertTrue(!error.isError() || error.code() == ErrorCode.KAFKA_STORAGE_ERROR, error::message);
            }
        }

        private void register(int id) {
            BrokerImage known = harness.image().brokers().get(id);
            UUID incarnation = new UUID(id, random.nextInt(3));
            boolean sameIncarnation = known != null && known.incarnationId().equals(incarnation);
            if (!sameIncarnation && (known == null || !harness.state.sessions().attached(id))) {
                // A deferred registration leaves the previous incarnation in service, and the model writes to its
                // disks.
                if (!registrationIsDeferred(id)) {
                    disks.tamperWith(id);
                }
                boolean unclean = random.nextInt(5) == 0;
                if (sendRegistration(id, incarnation, -1, unclean) && unclean) {
                    disks.loseTails(id);
                }
            } else {
                sendRegistration(id, incarnation, random.nextInt(3) == 0 ? random.nextInt(50) : -1, false);
            }
        }

        private boolean registrationIsDeferred(int id) {
            var context = new CommandContext(
                    harness.image(),
                    harness.state.index(),
                    harness.state.sessions(),
                    harness.settings,
                    random,
                    harness.nowMs,
                    harness.offset + 1,
                    Map::of);
            return !CorrelatedFailures.possiblyFailedSuccessors(context, Set.of(id))
                    .isEmpty();
        }

        private boolean sendRegistration(int id, UUID incarnation, long previousEpoch, boolean unclean) {
            BrokerRegistration r = harness.registration(id, "rack" + id % 2, incarnation, previousEpoch);
            BrokerRegistration.Reply reply = harness.register(new BrokerRegistration(
                    r.clusterId(),
                    id,
                    incarnation,
                    r.endpoints(),
                    r.rack(),
                    disks.ids(id),
                    r.sessionTimeouts(),
                    r.previousBrokerEpoch(),
                    unclean,
                    List.of(),
                    disks.served(id),
                    r.features(),
                    r.stream()));
            return !reply.error().isError();
        }

        /** The broker persists its served offset and then reports it, which unfences it. */
        private void reportServedOffset(int id) {
            long offset = harness.offset;
            disks.persistServedOffset(id, offset);
            harness.reportServedOffset(id, offset);
        }

        private void create() {
            Map<String, String> configs =
                    random.nextInt(4) == 0 ? Map.of("unclean.leader.election.enable", "true") : Map.of();
            CreateTopics.NewTopic topic = new CreateTopics.NewTopic(
                    "t" + nextTopic++, random.nextInt(1, 5), random.nextInt(1, 4), List.of(), new HashMap<>(configs));
            harness.run(ControllerState.createTopics(new CreateTopics(List.of(topic), random.nextInt(9) == 0)));
        }

        private Optional<TopicImage> topic() {
            List<TopicImage> topics = new ArrayList<>(harness.image().topics().values());
            return topics.isEmpty() ? Optional.empty() : Optional.of(topics.get(random.nextInt(topics.size())));
        }

        private void deleteSome(TopicImage topic) {
            if (random.nextInt(3) == 0) {
                harness.run(ControllerState.deleteTopics(
                        new DeleteTopics(List.of(new DeleteTopics.Target(null, topic.id())), 0)));
            } else {
                harness.run(ControllerState.createPartitions(new CreatePartitions(
                        List.of(new CreatePartitions.Item(
                                topic.name(), topic.partitions().size() + 1, List.of())),
                        false)));
            }
        }

        private void alterIsr(TopicImage topic) {
            PartitionImage p =
                    topic.partitions().get(random.nextInt(topic.partitions().size()));
            if (p.leader() < 0) {
                return;
            }
            Set<Integer> isr = new TreeSet<>(List.of(p.leader()));
            p.replicas().stream().filter(_ -> random.nextBoolean()).forEach(isr::add);
            AlterPartitions.Reply reply = harness.run(ControllerState.alterPartitions(new AlterPartitions(
                    p.leader(),
                    harness.broker(p.leader()).epoch(),
                    List.of(new AlterPartitions.Item(
                            topic.id(),
                            p.partition(),
                            p.leaderEpoch(),
                            p.partitionEpoch(),
                            isr.stream()
                                    .map(i -> new AlterPartitions.Member(i, -1))
                                    .toList(),
                            p.recovering() && random.nextBoolean())))));
            ErrorCode error = reply.partitions().getFirst().error().code();
            if (error == ErrorCode.NONE || error == ErrorCode.NEW_LEADER_ELECTED) {
                logs.caughtUp(new TopicPartition(topic.id(), p.partition()), p, isr);
            }
        }

        /** Reassigns several partitions at once, including cancellations and invalid requests. */
        private void reassign() {
            List<AlterReassignments.Item> items = new ArrayList<>();
            for (int i = random.nextInt(1, 4); i > 0; i--) {
                topic().ifPresent(topic -> items.add(reassign(topic)));
            }
            harness.run(ControllerState.alterReassignments(new AlterReassignments(random.nextInt(4) != 0, items)));
        }

        private AlterReassignments.Item reassign(TopicImage topic) {
            int partition = random.nextInt(topic.partitions().size());
            List<Integer> to = new ArrayList<>();
            for (int i = random.nextInt(1, 4); i > 0; i--) {
                int id = random.nextInt(brokers);
                if (!to.contains(id) || random.nextInt(20) == 0) {
                    to.add(id);
                }
            }
            return new AlterReassignments.Item(topic.name(), partition, random.nextInt(3) == 0 ? null : to);
        }

        private void configure(TopicImage topic) {
            String value = Integer.toString(random.nextInt(1, 4));
            switch (random.nextInt(3)) {
                case 0 -> harness.alterConfig(ConfigResource.brokerDefault(), "min.insync.replicas", Kind.SET, value);
                case 1 ->
                    harness.alterConfig(ConfigResource.topic(topic.name()), "min.insync.replicas", Kind.SET, value);
                case 2 ->
                    harness.alterConfig(
                            ConfigResource.topic(topic.name()),
                            "unclean.leader.election.enable",
                            Kind.SET,
                            Boolean.toString(random.nextBoolean()));
                default -> throw new AssertionError();
            }
        }

        private void elect() {
            if (random.nextBoolean()) {
                harness.nowMs += random.nextInt(5_000);
                boolean due = harness.state.preferredElectionDue(harness.nowMs);
                int moved = harness.run(ControllerState.rebalanceLeaders(10));
                assertEquals(due, moved > 0);
            } else {
                uncleanRequested = random.nextInt(5) == 0;
                harness.run(ControllerState.electLeaders(new ElectLeaders(uncleanRequested, true, List.of())));
            }
        }

        private void clusterEvent() {
            switch (random.nextInt(3)) {
                case 0 -> harness.takeover();
                case 1 -> {
                    harness.nowMs += random.nextInt(10_000);
                    harness.run(ControllerState.fenceExpiredGradually());
                }
                case 2 -> {
                    int id = random.nextInt(brokers);
                    disks.dropBackups(id);
                    harness.run(ControllerState.unregisterBroker(new UnregisterBroker(id)));
                }
                default -> throw new AssertionError();
            }
        }

        private void check(ClusterImage before) {
            ClusterImage now = harness.image();
            assertEquals(now, ClusterImage.EMPTY.apply(now.offset(), now.epoch(), ImageRecords.snapshot(now)));
            ImageBuilder builder = new ImageBuilder(before).replay(harness.last);
            ImageDelta delta = builder.delta(builder.build(now.offset(), now.epoch()));
            ImageDelta difference = ImageDelta.between(before, now);
            assertTrue(delta.topics().keySet().containsAll(difference.topics().keySet()));
            difference.topics().forEach((id, topic) -> {
                ImageDelta.TopicDelta own = delta.topics().get(id);
                assertTrue(own != null && own.kind() == topic.kind());
                assertTrue(own.partitions().containsAll(topic.partitions()));
            });
            assertTrue(delta.brokers().containsAll(difference.brokers()));
            assertTrue(delta.configs().containsAll(difference.configs()));
            checkIndex(PartitionIndex.of(now), harness.state.index());

            assertCompletedReassignmentsEnded(now);
        }

        private void checkIndex(PartitionIndex fresh, PartitionIndex kept) {
            for (int id = 0; id < brokers; id++) {
                assertEquals(fresh.of(id), kept.of(id));
                assertEquals(fresh.inIsr(id), kept.inIsr(id));
            }
            assertEquals(fresh.isrs(), kept.isrs());
            assertEquals(fresh.leaderless(), kept.leaderless());
            assertEquals(fresh.notPreferred(), kept.notPreferred());
            assertEquals(fresh.withElr(), kept.withElr());
            assertEquals(fresh.preferredElectable(), kept.preferredElectable());
            for (int id = 0; id < brokers; id++) {
                assertEquals(fresh.preferredElectable(id), kept.preferredElectable(id));
                assertEquals(fresh.preferredCount(id), kept.preferredCount(id));
                assertEquals(fresh.successors(id), kept.successors(id));
                assertEquals(fresh.ledByOthers(id), kept.ledByOthers(id));
            }
        }

        /** A reassignment must complete in the batch that puts all target replicas in the ISR. */
        private static void assertCompletedReassignmentsEnded(ClusterImage image) {
            for (TopicImage topic : image.topics().values()) {
                for (PartitionImage p : topic.partitions()) {
                    assertTrue(
                            !Reassignments.isReassigning(p) || !p.isr().containsAll(Reassignments.target(p)),
                            () -> topic.name() + " has all target replicas in sync but is still being reassigned: "
                                    + p);
                }
            }
        }

        /** No partition is leaderless while an eligible replica is active. */
        private void assertEligibleReplicasAreElected(ClusterImage image) {
            for (TopicImage topic : image.topics().values()) {
                for (PartitionImage p : topic.partitions()) {
                    assertTrue(
                            p.leader() >= 0
                                    || p.eligibleLeaderReplicas().stream()
                                            .filter(id ->
                                                    !harness.state.sessions().isDraining(id))
                                            .noneMatch(id -> CommandContext.isActive(image, id, p.directory(id))),
                            () -> topic.name() + " has no leader: " + p);
                }
            }
        }

        /**
         * Brings back all brokers and surviving disks; after unclean elections for the rest, every partition must have
         * a leader.
         */
        private void restartAllBrokers() {
            for (int id = 0; id < brokers; id++) {
                if (harness.state.sessions().attached(id)) {
                    harness.die(id);
                }
                disks.reinstallAll(id);
                harness.join(id, disks.ids(id), disks.served(id));
                assign(id);
            }
            for (BrokerImage broker : harness.image().brokers().values()) {
                assertTrue(CommandContext.isActive(harness.image(), broker.id()));
            }
            harness.run(ControllerState.electLeaders(new ElectLeaders(true, true, List.of())));
            for (TopicImage topic : harness.image().topics().values()) {
                for (PartitionImage p : topic.partitions()) {
                    assertTrue(p.leader() >= 0, () -> topic.name() + " stays leaderless: " + p);
                }
            }
        }
    }
}
