package io.odradek.controller.state.topic;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.common.undelete.DeletedTopicAddress;
import io.odradek.common.undelete.UndeleteProtocol;
import io.odradek.controller.image.AclFilter;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ConfigResource;
import io.odradek.controller.image.DeletedTopic;
import io.odradek.controller.image.DeletedTopicRecords;
import io.odradek.controller.image.DeletedTopics;
import io.odradek.controller.image.ImageRecords;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.Uuids;
import io.odradek.controller.image.event.CauseCode;
import io.odradek.controller.state.ControllerHarness;
import io.odradek.controller.state.ControllerState;
import io.odradek.controller.state.context.ApiError;
import io.odradek.controller.state.context.ControllerSettings;
import io.odradek.controller.state.context.Decision;
import io.odradek.controller.state.replica.DeletedTopicReports;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.control.metadata.AclRecord;
import io.odradek.wire.control.metadata.DeferredMarker;
import io.odradek.wire.control.metadata.DeletedTopicReport;
import io.odradek.wire.control.metadata.RetainedReplicasRecord;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The controller's rules for retaining, restoring and purging deleted topics. */
final class DeletedTopicsTest {
    private static final long RETENTION_MS = 60_000;
    private static final String RETENTION = "deleted.topic.retention.ms";

    private ControllerHarness harness = cluster(Map.of(RETENTION, Long.toString(RETENTION_MS)));

    private static ControllerHarness cluster(Map<String, String> configs) {
        ControllerHarness cluster = new ControllerHarness(configs, new SplittableRandom(1), 300);
        for (int id = 1; id <= 3; id++) {
            cluster.join(id, "");
        }
        return cluster;
    }

    private List<ErrorCode> delete(String... names) {
        var targets = Stream.of(names)
                .map(name -> new DeleteTopics.Target(name, Uuids.ZERO))
                .toList();
        return harness.run(ControllerState.deleteTopics(new DeleteTopics(targets, 1_000))).stream()
                .map(result -> result.error().code())
                .toList();
    }

    private DeletedTopicAddress createAndDelete(String name) {
        harness.createWith(name, Map.of("retention.ms", "5", "unclean.leader.election.enable", "true"), 1, 2, 3);
        var address = new DeletedTopicAddress(name, harness.topic(name).id());
        assertEquals(List.of(ErrorCode.NONE), delete(name));
        return address;
    }

    private ErrorCode restore(DeletedTopicAddress topic, String name, Map<String, String> more) {
        return tryRestore(topic, name, more).code();
    }

    private ApiError tryRestore(DeletedTopicAddress topic, String name, Map<String, String> more) {
        Map<String, @Nullable String> configs = new HashMap<>(more);
        configs.put(UndeleteProtocol.RESTORE_FROM, topic.toString());
        var request =
                new CreateTopics(List.of(new CreateTopics.NewTopic(name, -1, -1, List.of(), configs)), false, 2_000);
        return harness.run(ControllerState.createTopics(request)).getFirst().error();
    }

    private List<String> retained() {
        ClusterImage image = harness.image();
        assertEquals(image, ClusterImage.EMPTY.apply(image.offset(), image.epoch(), ImageRecords.snapshot(image)));
        return image.deletedTopics().allRetained().stream()
                .map(DeletedTopic::name)
                .toList();
    }

    private DeletedTopicReport.Builder report(DeletedTopicAddress topic) {
        return DeletedTopicReport.newBuilder()
                .setTopicId(Uuids.toProto(topic.id()))
                .setDeletionOffset(harness.image()
                        .deletedTopics()
                        .retained(topic)
                        .orElseThrow()
                        .deletionOffset());
    }

    private void reportPurged(DeletedTopicAddress topic, int broker) {
        var report = report(topic)
                .setBrokerId(broker)
                .setBrokerEpoch(harness.broker(broker).epoch())
                .setReplicas(RetainedReplicasRecord.newBuilder().addMissingPartitions(0));
        assertEquals(
                ApiError.NONE,
                harness.run(
                        ControllerState.Command.of(context -> DeletedTopicReports.decide(context, report.build()))));
    }

    @Test
    void aNewClusterRetainsDeletedTopicsForADay() {
        harness = cluster(Map.of());
        assertEquals(86_400_000, DeletedTopics.retentionMs(harness.image()));
        assertEquals(ErrorCode.NONE, restore(createAndDelete("t"), "t", Map.of()));
    }

    @Test
    void aDeletionIsFinalWithoutARetention() {
        harness = cluster(Map.of(RETENTION, "0"));
        DeletedTopicAddress topic = createAndDelete("t");
        assertEquals(List.of(), retained());
        assertEquals(ErrorCode.UNKNOWN_TOPIC_ID, restore(topic, "t", Map.of()));
    }

    @Test
    void theInitialRetentionAppliesOnlyToTheClusterThatWasCreatedWithIt() {
        Map<String, String> shipped = Map.of("deleted.topic.initial.retention.ms", "7");
        assertEquals(7, DeletedTopics.retentionMs(cluster(shipped).image()));
        assertEquals(0, DeletedTopics.retentionMs(cluster(shipped).image(), OptionalLong.of(0)));

        ClusterImage existing =
                cluster(Map.of("deleted.topic.initial.retention.ms", "0")).image();
        var upgraded = new ControllerState(
                existing, ControllerSettings.of(ControllerHarness.CLUSTER_ID, shipped), new SplittableRandom(1), 0);
        assertEquals(
                List.of(),
                ControllerState.bootstrap()
                        .decide(upgraded, 0, existing.offset() + 1)
                        .records());
    }

    @Test
    void aRestoreKeepsTheIdAndConfigsAndOutranksTheEpochsOfItsNamesakes() {
        DeletedTopicAddress first = createAndDelete("t");
        harness.create("t", 1, 2, 3);
        assertEquals(1, harness.partition("t").leaderEpoch());
        assertEquals(Map.of(), harness.image().configsOf(ConfigResource.topic("t")));
        assertEquals(ErrorCode.TOPIC_ALREADY_EXISTS, restore(first, "t", Map.of()));
        delete("t");
        assertEquals(List.of("t", "t"), retained());

        assertEquals(ErrorCode.UNKNOWN_TOPIC_ID, restore(new DeletedTopicAddress("other", first.id()), "t", Map.of()));
        assertEquals(ErrorCode.NONE, restore(first, "t", Map.of("retention.ms", "-1")));
        assertEquals(first.id(), harness.topic("t").id());
        assertEquals(2, harness.partition("t").leaderEpoch());
        assertEquals(
                Map.of("retention.ms", "-1", "unclean.leader.election.enable", "true"),
                harness.image().configsOf(ConfigResource.topic("t")));
        assertEquals(List.of("t"), retained());
        assertEquals(
                List.of(ErrorCode.UNKNOWN_TOPIC_ID), delete(first.toString()), "a purge must spare a restored topic");
    }

    @Test
    void aRestoreEndsTheAuthorizationOfFetchSessions() {
        DeletedTopicAddress topic = createAndDelete("t");
        Object authorized = harness.image().access().acls();
        restore(topic, "other", Map.of());
        assertNotSame(authorized, harness.image().access().acls());
    }

    @Test
    void purgedReplicasAreNotEligibleAndARestoreWithoutAnyIsRefused() {
        DeletedTopicAddress some = createAndDelete("some");
        DeletedTopicAddress none = createAndDelete("none");
        Stream.of(1, 2).forEach(broker -> reportPurged(some, broker));
        Stream.of(1, 2, 3).forEach(broker -> reportPurged(none, broker));
        harness.die(3);

        assertEquals(ErrorCode.NONE, restore(some, "some", Map.of()));
        harness.run(ControllerState.electMissingLeaders());
        assertEquals(List.of(3), harness.partition("some").eligibleLeaderReplicas());
        assertEquals(PartitionImage.NO_LEADER, harness.partition("some").leader(), "not even by an unclean election");

        assertEquals(ErrorCode.ELIGIBLE_LEADERS_NOT_AVAILABLE, restore(none, "none", Map.of()));
        assertEquals(ErrorCode.NONE, restore(none, "none", Map.of(UndeleteProtocol.ACCEPT_DATA_LOSS, "true")));
    }

    /** The steps: Delete, Restore, an older Copy replaces the disk of broker 1, the Original disk returns. */
    @ParameterizedTest
    @ValueSource(strings = {"DCR", "CDR", "DCOR", "CDOR", "DCRO", "CDRO", "DCOCOR", "DCRDOR"})
    void aReplicaIsEligibleOnlyWhileItsOriginalDiskIsInPlace(String steps) {
        UUID disk = new UUID(7, 7);
        harness.die(1);
        harness.join(1, List.of(disk), Map.of(disk, 0L));
        harness.createWith("t", Map.of("min.insync.replicas", "3"), 1, 2, 3);
        var topic = new DeletedTopicAddress("t", harness.topic("t").id());
        long original = 0;
        for (int step : steps.chars().toArray()) {
            switch (step) {
                case 'D' -> delete("t");
                case 'R' -> assertEquals(ErrorCode.NONE, restore(topic, "t", Map.of()));
                default -> {
                    original = step == 'C' ? harness.broker(1).servedOffsets().getOrDefault(disk, -1L) : original;
                    harness.die(1);
                    harness.join(1, List.of(disk), Map.of(disk, step == 'C' ? 1L : original));
                }
            }
            var _ = retained();
        }
        PartitionImage partition = harness.partition("t");
        assertTrue(
                partition.eligibleLeaderReplicas().contains(1)
                        || partition.isr().contains(1),
                partition::toString);
        assertEquals(
                steps.lastIndexOf('O') > steps.lastIndexOf('C'),
                harness.broker(1).hasOnline(partition.directory(1)));
    }

    @Test
    void aRestoreFromAnOlderCopyAloneMustAcceptDataLoss() {
        UUID disk = new UUID(7, 7);
        harness.die(1);
        harness.join(1, List.of(disk), Map.of(disk, 0L));
        harness.create("t", 1);
        var topic = new DeletedTopicAddress("t", harness.topic("t").id());
        delete("t");
        harness.die(1);
        harness.join(1, List.of(disk), Map.of(disk, 1L));

        assertEquals(ErrorCode.ELIGIBLE_LEADERS_NOT_AVAILABLE, restore(topic, "t", Map.of()));
        assertEquals(ErrorCode.NONE, restore(topic, "t", Map.of(UndeleteProtocol.ACCEPT_DATA_LOSS, "true")));
        assertEquals(disk, harness.partition("t").directory(1));
    }

    @Test
    void aReassignmentSurvivesAndItsNewReplicaIsNotEligible() {
        harness.create("t", 1, 2);
        harness.reassign("t", 2, 3);
        var topic = new DeletedTopicAddress("t", harness.topic("t").id());
        delete("t");
        restore(topic, "t", Map.of());
        assertEquals(List.of(3), harness.partition("t").addingReplicas());
        assertEquals(Set.of(1, 2), Set.copyOf(harness.partition("t").eligibleLeaderReplicas()));
    }

    @Test
    void thePartitionLimitAppliesToTheRestoreAndNotToTheDeletedTopic() {
        harness = cluster(Map.of(RETENTION, "1000", "max.broker.partitions", "1"));
        DeletedTopicAddress topic = createAndDelete("t");
        harness.create("other", 1);
        assertEquals(ErrorCode.POLICY_VIOLATION, restore(topic, "t", Map.of()));
    }

    @Test
    void topicsArePurgedByCommandByAgeAndAboveTheLimit() {
        harness = cluster(Map.of(RETENTION, Long.toString(RETENTION_MS), "deleted.topic.max.partitions", "2"));
        DeletedTopicAddress purged = createAndDelete("a");
        Stream.of("b", "c", "d").forEach(name -> harness.create(name, 1, 2, 3));
        assertEquals(
                List.of(ErrorCode.NONE, ErrorCode.NONE, ErrorCode.NONE, ErrorCode.NONE),
                delete("b", "c", "d", purged.toString()));
        assertTrue(harness.batches > 1);

        harness.run(ControllerState.Command.of(context -> DeletedTopicRetention.purgeExpired(context, RETENTION_MS)));
        assertEquals(2, retained().size());
        assertFalse(retained().contains("a"));
        harness.run(ControllerState.Command.of(
                context -> DeletedTopicRetention.purgeExpired(context, 1_000 + RETENTION_MS)));
        assertEquals(List.of(), retained());
    }

    @Test
    void theLatestPurgesAreRemembered() {
        DeletedTopicAddress topic = createAndDelete("a");
        assertFalse(DeletedTopics.isPurged(harness.image(), topic.id()));
        assertEquals(List.of(ErrorCode.NONE), delete(topic.toString()));
        assertTrue(DeletedTopics.isPurged(harness.image(), topic.id()));

        var later = IntStream.rangeClosed(1, DeletedTopicRetention.PURGES_MAX)
                .mapToObj(i -> DeletedTopicRecords.purged(new UUID(7, i), 2_000))
                .toList();
        harness.run(
                ControllerState.Command.of(_ -> Decision.of(later, true).because(CauseCode.EXPIRED.because("a test"))));
        assertTrue(DeletedTopicRetention.needsExpiry(harness.image().deletedTopics()));
        harness.run(ControllerState.Command.of(context -> DeletedTopicRetention.purgeExpired(context, 3_000)));
        assertFalse(DeletedTopics.isPurged(harness.image(), topic.id()));
        assertEquals(later.size(), harness.image().deletedTopics().purgedMs().size());
    }

    @Test
    void internalTopicsAreNotRetained() {
        createAndDelete("t");
        createAndDelete("__consumer_offsets");
        assertEquals(List.of("t"), retained());
    }

    @Test
    void onlyAProducersFirstOutcomeAfterTheDeletionIsStored() {
        DeletedTopicAddress topic = createAndDelete("t");
        var marker = DeferredMarker.newBuilder().addPartitions(0).setCommit(true);
        var first = report(topic).setProducerId(9).setMarker(marker).build();
        var commit = ControllerState.Command.of(context -> DeletedTopicReports.decide(context, first));
        assertEquals(ErrorCode.REQUEST_TIMED_OUT, harness.run(commit).code(), "the brokers have not seen the deletion");
        Stream.of(1, 2, 3).forEach(harness::heartbeat);
        assertEquals(ApiError.NONE, harness.run(commit));
        harness.run(ControllerState.Command.of(context -> DeletedTopicReports.decide(
                context,
                report(topic)
                        .setProducerId(9)
                        .setMarker(marker.setCommit(false))
                        .build())));

        assertEquals(
                Map.of(9L, List.of(marker.setCommit(true).addLeaderEpochs(0).build())),
                harness.image().deletedTopics().retained(topic).orElseThrow().markers());
        assertEquals(List.of("t"), retained());
        restore(topic, "t", Map.of());
        assertEquals(ErrorCode.UNKNOWN_TOPIC_ID, harness.run(commit).code(), "the leader must get the marker now");
    }

    /** An ACL for Read, as "+" (allow) or "-" (deny), a user, and a topic that may end in "*" for a prefix. */
    private void addAcls(String... acls) {
        List<MetadataRecord> records = new ArrayList<>();
        for (String acl : acls) {
            String[] parts = acl.split(" ");
            records.add(MetadataRecord.newBuilder()
                    .setAcl(AclRecord.newBuilder()
                            .setId(Uuids.toProto(new UUID(harness.offset, records.size())))
                            .setResourceType(2)
                            .setResourceName(parts[2].replace("*", ""))
                            .setPatternType(parts[2].endsWith("*") ? AclFilter.PREFIXED : AclFilter.LITERAL)
                            .setPrincipal("User:" + parts[1])
                            .setHost("*")
                            .setOperation(3)
                            .setPermission(parts[0].equals("+") ? 3 : 2))
                    .build());
        }
        harness.run((_, _, _) -> Decision.of(records, true));
    }

    private boolean grows(boolean openWithoutAcls, String... acls) {
        harness = cluster(Map.of("allow.everyone.if.no.acl.found", Boolean.toString(openWithoutAcls)));
        addAcls(acls);
        return restore(createAndDelete("t-old"), "t-new", Map.of()) == ErrorCode.POLICY_VIOLATION;
    }

    /** Too many readers to record are compared as a whole. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2_000})
    void aRestoreDoesNotShowTheRecordsToWhoeverGotTheNameAfterTheDeletion(int readers) {
        addAcls(IntStream.range(0, readers)
                .mapToObj(i -> "+ reader" + i + " t*")
                .toArray(String[]::new));
        DeletedTopicAddress topic = createAndDelete("t");
        assertTrue(harness.last.stream().allMatch(record -> record.getSerializedSize() < 2_000));
        addAcls("+ anna t");
        assertEquals(List.of("t"), retained());

        assertEquals(ErrorCode.POLICY_VIOLATION, restore(topic, "t", Map.of()));
        addAcls("+ anna t-anna");
        assertEquals(ErrorCode.POLICY_VIOLATION, restore(topic, "t-anna", Map.of()));
        assertEquals(ErrorCode.NONE, restore(topic, "t-restored", Map.of()));
    }

    @Test
    void aBrokerThatAdmitsEveryoneWithoutAclsCountsAlthoughTheControllerDoesNot() {
        harness.state.sessions().reportOpenWithoutAcls(1, false);
        harness.state.sessions().reportOpenWithoutAcls(2, true);
        addAcls("+ anna t");
        assertEquals(ErrorCode.POLICY_VIOLATION, restore(createAndDelete("t"), "t-restored", Map.of()));
    }

    @Test
    void aTopicWhoseReadersWereNotRecordedIsShownToNobodyNew() {
        DeletedTopicAddress topic = createAndDelete("t");
        harness.run((_, _, _) -> Decision.of(List.of(withoutReaders(topic)), true));
        addAcls("+ anna t");
        assertTrue(tryRestore(topic, "t", Map.of()).message().startsWith("The ACLs let User:anna read"));
        assertEquals(ErrorCode.NONE, restore(topic, "t-restored", Map.of()));
    }

    @Test
    void unrecordedReadersDoNotMatterWithoutAcls() {
        harness = cluster(Map.of("allow.everyone.if.no.acl.found", "true"));
        DeletedTopicAddress topic = createAndDelete("t");
        harness.run((_, _, _) -> Decision.of(List.of(withoutReaders(topic)), true));
        assertEquals(ErrorCode.NONE, restore(topic, "t", Map.of()));
    }

    /** The record of a deleted topic as 0.5.0 wrote it. */
    private MetadataRecord withoutReaders(DeletedTopicAddress address) {
        DeletedTopic topic = harness.image().deletedTopics().retained(address).orElseThrow();
        return DeletedTopicRecords.topic(new DeletedTopic(
                topic.id(),
                topic.name(),
                topic.deletedMs(),
                topic.expiresMs(),
                topic.deletionOffset(),
                topic.partitions(),
                topic.configs(),
                topic.formerNames(),
                null,
                topic.restoredMs(),
                topic.replicas(),
                topic.markers()));
    }

    @Test
    void anotherNameMustNotHaveMoreReaders() {
        assertFalse(grows(false));
        assertFalse(grows(true));
        assertFalse(grows(false, "+ anna t-*"));
        assertFalse(grows(false, "+ * t-old", "+ otto t-new"));
        assertFalse(grows(true, "+ otto t-new"));
        assertFalse(grows(false, "+ * t-*", "- otto t-*"));
        assertTrue(grows(false, "+ anna t-old", "+ otto t-n*"));
        assertTrue(grows(true, "+ anna t-old"));
        assertTrue(grows(false, "+ * t-*", "- otto t-old"));
        assertTrue(grows(false, "+ anna t-old", "+ * t-new"));
    }

    @Test
    void aTopicWithTooManyOpenTransactionsIsPurgedSoThatTheyCanEnd() {
        DeletedTopicAddress topic = createAndDelete("t");
        Stream.of(1, 2, 3).forEach(harness::heartbeat);
        var marker =
                DeferredMarker.newBuilder().addPartitions(0).addLeaderEpochs(0).build();
        UUID id = harness.image().deletedTopics().retained(topic).orElseThrow().id();
        var markers = LongStream.range(0, 20_000)
                .mapToObj(producer -> DeletedTopicRecords.markers(id, producer, List.of(marker)))
                .toList();
        harness.run((_, _, _) -> Decision.of(markers, true));
        var oneMore = report(topic).setProducerId(20_000).setMarker(marker).build();
        assertEquals(
                ApiError.NONE,
                harness.run(ControllerState.Command.of(context -> DeletedTopicReports.decide(context, oneMore))));
        assertEquals(List.of(), retained());
    }
}
