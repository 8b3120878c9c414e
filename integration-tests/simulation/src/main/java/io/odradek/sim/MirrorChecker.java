package io.odradek.sim;

import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.CoordinatorTopics;
import io.odradek.controller.image.owner.ProducerIdRanges;
import io.odradek.log.batch.LogRecord;
import io.odradek.sim.check.ClusterChecker;
import io.odradek.sim.check.ReplicaInspector;
import io.odradek.sim.client.RecordId;
import io.odradek.sim.client.SimPartition;
import io.odradek.sim.client.TransactionAttempt;
import io.odradek.sim.client.TransactionalProducer;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.message.DescribeMirrorsResponse;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The properties of a mirror, checked through the clients' APIs while no client writes. */
final class MirrorChecker {
    private MirrorChecker() {}

    @SuppressWarnings("AnnotateFormatMethod") // Every caller is in this file.
    private static void require(boolean holds, String format, Object... details) {
        if (!holds) {
            throw new ClusterChecker.Violation(MirrorChecker.class, String.format(Locale.ROOT, format, details));
        }
    }

    private static void forEachPartition(MirrorSite site, BiConsumer<String, Integer> check) {
        MirrorWorkload.TOPICS.forEach(topic ->
                IntStream.range(0, site.partitions(topic)).forEach(partition -> check.accept(topic, partition)));
    }

    /**
     * Below the offset at which it was stopped, the copy has the source's batches. No data record follows.
     *
     * @param complete whether it must have all of them
     */
    static void stoppedCopyMatches(MirrorSite copy, MirrorSite source, boolean complete) {
        forEachPartition(copy, (topic, partition) -> {
            var described = copy.describe(topic).partitions().get(partition);
            long end = described.offset();
            List<MirrorSite.Batch> original = source.read(topic, partition);
            List<MirrorSite.Batch> copied = copy.read(topic, partition);
            require(
                    topic.equals(MovingClients.PARTITION.topic())
                            || copied.stream()
                                    .allMatch(batch -> batch.baseOffset() < end
                                            || batch.control()
                                            || batch.records().isEmpty()),
                    "%s-%d has records after its end %d",
                    topic,
                    partition,
                    end);
            require(
                    !complete || end == source.offset(topic, partition, -1),
                    "%s-%d ends at %d, but the source at %d",
                    topic,
                    partition,
                    end,
                    source.offset(topic, partition, -1));
            if (topic.equals(MirrorWorkload.COMPACTED)) {
                require(
                        !complete || lastValues(original).equals(lastValues(copied)),
                        "%s has %s, but the source %s",
                        topic,
                        lastValues(copied),
                        lastValues(original));
                return;
            }
            // A failback does not copy again what the old primary has deleted of the shared records.
            long deletedHere = Math.min(
                    copy.deletedBefore.getOrDefault(new SimPartition(topic, partition), 0L),
                    described.discardedTo() > 0 ? described.discardedFrom() : Long.MAX_VALUE);
            long start = Math.max(deletedHere, source.offset(topic, partition, -2));
            require(
                    copy.offset(topic, partition, -2) <= start,
                    "%s-%d starts after the source's %d",
                    topic,
                    partition,
                    start);
            List<String> expected = identities(original, start, end);
            List<String> actual = identities(copied, start, end);
            require(
                    expected.equals(actual),
                    "%s-%d differs below %d: %s, but the source has %s",
                    topic,
                    partition,
                    end,
                    actual,
                    expected);
        });
    }

    /** Without what only covers a gap: a consumer is not sent every empty batch, and only a copy has producer resets. */
    private static List<String> identities(List<MirrorSite.Batch> batches, long start, long end) {
        return batches.stream()
                .filter(batch -> !batch.records().isEmpty() && !(batch.control() && batch.producerId() < 0))
                .filter(batch -> batch.lastOffset() >= start && batch.baseOffset() < end)
                .map(MirrorSite.Batch::identity)
                .toList();
    }

    private static Map<String, String> lastValues(List<MirrorSite.Batch> batches) {
        Map<String, String> values = new TreeMap<>();
        visible(batches)
                .forEach(record -> values.compute(
                        text(Objects.requireNonNull(record.key())),
                        (_, _) -> record.value() == null ? null : record.offset() + "=" + text(record.value())));
        return values;
    }

    private static String text(ByteBuffer bytes) {
        return StandardCharsets.UTF_8.decode(bytes.duplicate()).toString();
    }

    private static Stream<LogRecord> visible(List<MirrorSite.Batch> batches) {
        return batches.stream()
                .filter(batch -> !batch.control() && !batch.aborted())
                .flatMap(batch -> batch.records().stream());
    }

    private static Set<RecordId> committedRecords(MirrorSite site) {
        return committedRecords(site, List.of(MirrorWorkload.INPUT, MirrorWorkload.TRANSACTIONAL));
    }

    private static Set<RecordId> committedRecords(MirrorSite site, List<String> topics) {
        Set<RecordId> records = new HashSet<>();
        for (String topic : topics) {
            for (int partition = 0; partition < site.partitions(topic); partition++) {
                visible(site.read(topic, partition))
                        .flatMap(record -> Stream.ofNullable(record.value()))
                        .filter(value -> value.remaining() > PROBE.length())
                        .forEach(value -> records.add(RecordId.read(value)));
            }
        }
        return records;
    }

    /**
     * The copy shows nothing that the source has aborted. If it reports whole transactions, each application's committed
     * transactions are there entirely up to some point and not at all after it, and its offset is that of this point.
     */
    static void transactionsAreWhole(MirrorSite copy, MirrorSite source, MirrorWorkload workload, boolean whole) {
        Set<RecordId> original = committedRecords(source);
        Set<RecordId> copied = committedRecords(copy);
        require(original.containsAll(copied), "the copy shows records that the source has aborted");
        for (TransactionalProducer producer : whole ? workload.transactions : List.<TransactionalProducer>of()) {
            long offset = -1;
            boolean cut = false;
            for (TransactionAttempt attempt : producer.attempts()) {
                Set<RecordId> records = attempt.records().keySet();
                if (records.isEmpty() || !original.containsAll(records)) {
                    continue;
                }
                boolean present = copied.containsAll(records);
                require(
                        present || Collections.disjoint(copied, records),
                        "%s of %s is partly visible",
                        attempt,
                        producer.group());
                require(!present || !cut, "%s of %s is visible, but an earlier one is not", attempt, producer.group());
                cut |= !present;
                offset = present && attempt.commitsOffset() ? attempt.number() : offset;
            }
            long committed = copy.committed(producer.group(), MirrorWorkload.INPUT, 0);
            require(
                    committed == offset,
                    "%s has the offset %d, but its visible transactions end with %d",
                    producer.group(),
                    committed,
                    offset);
        }
    }

    /** No transaction that wrote to the scratch topic is partly visible. */
    static void scratchTransactionsAreWhole(MirrorSite copy, TransactionalProducer application) {
        Set<RecordId> copied = committedRecords(copy, List.of(TopicFault.TOPIC, MirrorWorkload.TRANSACTIONAL));
        for (TransactionAttempt attempt : application.attempts()) {
            Set<RecordId> records = attempt.records().keySet();
            require(
                    copied.containsAll(records) || Collections.disjoint(copied, records),
                    "%s of the scratch application is partly visible",
                    attempt);
        }
    }

    /** A failover has kept what was committed long before it, whatever happened to a topic of another application. */
    static void healthyTopicsKept(MirrorSite copy, Set<RecordId> due) {
        Set<RecordId> missing = new HashSet<>(due);
        missing.removeAll(committedRecords(copy));
        require(missing.isEmpty(), "a healthy topic has lost %d of %d records", missing.size(), due.size());
    }

    /**
     * Whether the mirror reports that it holds topics back, and has a reason: a coordinator of the source has loaded a compacted
     * log since {@code before}, which no longer says which topics have shared transactions.
     */
    static boolean isHeldForLackOfHistory(MirrorSite copy, MirrorSite source, ClusterImage before) {
        boolean[] reloaded = {false};
        ReplicaInspector.each(
                source.hosts,
                (_, replica) -> reloaded[0] |= CoordinatorTopics.contains(replica.topic())
                        && replica.log().cleanedTo() > 0
                        && before.partition(
                                        replica.key().topicId(), replica.key().partition())
                                .filter(then ->
                                        then.leaderEpoch() < replica.replica().leaderEpoch())
                                .isPresent());
        return reloaded[0] && copy.describe().problems().toString().contains("may share transactions");
    }

    static void acknowledgedIsKept(MirrorSite site, MirrorWorkload workload) {
        workload.acknowledged.forEach((at, records) -> {
            Map<RecordId, Long> found = new HashMap<>();
            visible(site.read(at.topic(), at.partition()))
                    .flatMap(record -> Stream.ofNullable(record.value())
                            .filter(value -> value.remaining() > PROBE.length())
                            .map(value -> Map.entry(RecordId.read(value), record.offset())))
                    .forEach(record -> require(
                            found.put(record.getKey(), record.getValue()) == null,
                            "%s is twice in %s",
                            record.getKey(),
                            at));
            records.forEach((record, offset) -> require(
                    offset.equals(found.get(record)),
                    "%s was acknowledged at %d of %s, but is at %s in %s",
                    record,
                    offset,
                    at,
                    String.valueOf(found.get(record)),
                    site.name));
        });
    }

    private static final String PROBE = "new";

    /**
     * A producer of this cluster may have one of the ids in the mirrored records, if it is older than the mirror. Its records
     * are not taken for duplicates, and a new producer gets another id.
     */
    static void noProducerIdCollides(MirrorSite site) {
        for (SimPartition at :
                List.of(new SimPartition(MirrorWorkload.PLAIN, 0), new SimPartition(MirrorWorkload.TRANSACTIONAL, 0))) {
            List<MirrorSite.Batch> batches = site.read(at.topic(), at.partition());
            long end = site.offset(at.topic(), at.partition(), -1);
            List<Long> ids = batches.stream()
                    .map(MirrorSite.Batch::producerId)
                    .filter(id -> id >= 0)
                    .distinct()
                    .sorted()
                    .toList();
            if (!ids.isEmpty()) {
                long highest = ids.getLast();
                require(
                        ProducerIdRanges.isOutsideOwn(site.image(), highest),
                        "the next producer id may be %d",
                        highest);
            }
            // An id from a cluster's range has only one producer. Any other may have been assigned here before.
            ids.stream().filter(ProducerIdRanges::isUntagged).max(Long::compare).ifPresent(id -> {
                var result = site.produce(
                        at.topic(),
                        at.partition(),
                        site.batch(1, null, PROBE).producer(id, (short) 0, 0),
                        ErrorCode.INVALID_PRODUCER_EPOCH,
                        ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER);
                require(
                        result.errorCode() != 0 || result.baseOffset() >= end,
                        "a new producer with the id %d got %s in %s, which ended at %d",
                        id,
                        result,
                        at,
                        end);
            });
        }
    }

    static void leaderEpochsRose(MirrorSite from, MirrorSite to) {
        forEachPartition(to, (topic, partition) -> {
            List<Integer> epochs = Stream.of(from, to)
                    .map(site -> site.image()
                            .topic(topic)
                            .orElseThrow()
                            .partitions()
                            .get(partition)
                            .leaderEpoch())
                    .toList();
            require(
                    epochs.getFirst() < epochs.getLast(),
                    "the leader epochs of %s-%d went %s",
                    topic,
                    partition,
                    epochs);
        });
    }

    /** The former owner learns of the move without an operator, and then refuses a write. */
    static void formerOwnerIsFenced(MirrorSite former) {
        former.await(() -> former.isFenced(MirrorWorkload.PURGED) ? "" : "the former owner is not fenced");
        long offset = former.image().offset();
        former.await(() -> former.hosts.stream()
                        .flatMap(host -> Stream.ofNullable(host.broker()))
                        .allMatch(broker -> broker.view().current().offset() >= offset)
                ? ""
                : "a broker is behind");
        former.run(100);
        var result = former.produce(
                MirrorWorkload.PURGED,
                0,
                former.batch(1, null, PROBE),
                ErrorCode.POLICY_VIOLATION,
                ErrorCode.NOT_LEADER_OR_FOLLOWER);
        require(result.errorCode() != 0, "the former owner has accepted a write: %s", result);
    }

    /** No offset points beyond the copied records, where a consumer would skip new ones. */
    static void offsetsMatch(MirrorSite copy, MirrorSite source, boolean exactly) {
        long original = source.committed(MirrorWorkload.GROUP, MirrorWorkload.PLAIN, 0);
        long copied = copy.committed(MirrorWorkload.GROUP, MirrorWorkload.PLAIN, 0);
        long end = copy.describe(MirrorWorkload.PLAIN).partitions().getFirst().offset();
        require(
                copied <= end && (!exactly || original < 0 || copied == original),
                "the group is at %d of %d, and at %d in the source",
                copied,
                end,
                original);
    }

    /** A group that has read the copy before a failover keeps its offsets, unless the log now ends below them. */
    static void standbyGroupSkipsNothing(MirrorSite copy, Map<SimPartition, Long> before) {
        before.forEach((at, offset) -> {
            long end =
                    copy.describe(at.topic()).partitions().get(at.partition()).offset();
            long committed = copy.committed(MirrorWorkload.STANDBY_GROUP, at.topic(), at.partition());
            require(
                    committed == Math.min(offset, end),
                    "the standby's group went from %d to %d in %s, which ends at %d",
                    offset,
                    committed,
                    at,
                    end);
        });
    }

    /**
     * Returns the number of partitions that were rewound.
     *
     * @param losesDisks whether the files may be gone with their disk
     */
    static long discardedIsQuarantined(MirrorSite site, boolean losesDisks) {
        long rewound = 0;
        for (DescribeMirrorsResponse.DescribedTopic topic : site.describe().topics()) {
            for (DescribeMirrorsResponse.DescribedPartition partition : topic.partitions()) {
                if (partition.discardedTo() > partition.discardedFrom()
                        && !topic.name().equals(MirrorWorkload.PURGED)) {
                    String pattern =
                            ".*/[.]quarantine/[0-9]+/%s-%d/.*[.]log".formatted(topic.name(), partition.partition());
                    require(
                            losesDisks
                                    || site.hosts.stream()
                                            .flatMap(host -> host.disk().files().stream())
                                            .anyMatch(file -> file.toString().matches(pattern)),
                            "%s-%d has nothing in quarantine",
                            topic.name(),
                            partition.partition());
                    rewound++;
                }
            }
        }
        return rewound;
    }
}
