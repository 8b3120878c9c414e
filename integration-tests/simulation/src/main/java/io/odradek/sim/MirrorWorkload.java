package io.odradek.sim;

import io.odradek.log.batch.Compression;
import io.odradek.sim.check.ClusterChecker;
import io.odradek.sim.client.ClientHistory;
import io.odradek.sim.client.IdempotentProducer;
import io.odradek.sim.client.RecordId;
import io.odradek.sim.client.SimPartition;
import io.odradek.sim.client.TransactionAttempt;
import io.odradek.sim.client.TransactionalProducer;
import io.odradek.wire.api.ErrorCode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The applications that write to one cluster while it is the primary. */
final class MirrorWorkload {
    static final String PLAIN = "plain";
    static final String TRANSACTIONAL = "transactional";

    /** The transactions commit offsets for it, so it begins with enough records. */
    static final String INPUT = "input";

    static final String COMPACTED = "compacted";

    /** Its records are deleted all the time, and a mirror may skip them. */
    static final String PURGED = "purged-repartition";

    static final List<String> TOPICS =
            List.of(PLAIN, TRANSACTIONAL, INPUT, COMPACTED, PURGED, MovingClients.PARTITION.topic());
    static final String GROUP = "readers";

    static final String STANDBY_GROUP = "standby";

    private static final long MS = 1_000_000;

    final List<TransactionalProducer> transactions = new ArrayList<>();

    /** The offsets of the idempotent producer's acknowledged records, by partition. */
    final Map<SimPartition, Map<RecordId, Long>> acknowledged = new HashMap<>();

    @Nullable
    TransactionalProducer scratch;

    private final MirrorSite site;
    private final SplittableRandom random;
    private final IdempotentProducer producer;
    private long purgedEnd;
    private boolean mayBeFenced;

    /** @param era distinguishes its groups and transactional ids from those of the other workloads */
    MirrorWorkload(MirrorSite site, SplittableRandom random, int era) {
        this.site = site;
        this.random = random;
        ClientHistory history = new ClientHistory() {
            @Override
            public void acknowledged(SimPartition at, RecordId first, int count, long offset) {
                for (int i = 0; i < count && offset >= 0; i++) {
                    acknowledged
                            .computeIfAbsent(at, _ -> new HashMap<>())
                            .put(new RecordId(first.writer(), first.number() + i), offset + i);
                }
            }

            @Override
            public void unexpected(String client, String message) {
                if (!mayBeFenced || !message.startsWith(ErrorCode.POLICY_VIOLATION.name())) {
                    throw new ClusterChecker.Violation(MirrorWorkload.class, client + ": " + message);
                }
            }
        };
        this.producer = new IdempotentProducer(
                site.client(),
                history,
                List.of(new SimPartition(PLAIN, 0), new SimPartition(PLAIN, 1)),
                2,
                200 * MS,
                1_500);
        var partitions = List.of(
                new SimPartition(INPUT, 0),
                new SimPartition(TRANSACTIONAL, 0),
                new SimPartition(TRANSACTIONAL, 1),
                new SimPartition(TRANSACTIONAL, 2));
        for (int i = 0; i < 2; i++) {
            transactions.add(new TransactionalProducer("app-" + era + "-" + i, partitions, history, site::client));
            transactions.getLast().begin();
        }
        producer.begin();
    }

    /** Adds an application whose transactions write to the scratch topic, and perhaps to the other applications' output. */
    void addScratchApplication(boolean sharesTransactions) {
        List<SimPartition> partitions = new ArrayList<>(List.of(new SimPartition(TopicFault.TOPIC, 0)));
        if (sharesTransactions) {
            partitions.add(new SimPartition(TRANSACTIONAL, 0));
        }
        scratch = new TransactionalProducer("scratch-app", partitions, new ClientHistory() {}, site::client);
        scratch.begin();
    }

    /** The records of the applications' transactions that are known to be committed. */
    Set<RecordId> committedSoFar() {
        return transactions.stream()
                .flatMap(application -> application.attempts().stream())
                .filter(attempt -> attempt.outcome() == TransactionAttempt.Outcome.COMMITTED)
                .flatMap(attempt -> attempt.records().keySet().stream())
                .collect(Collectors.toSet());
    }

    static void createTopics(MirrorSite site) {
        site.createTopic(PLAIN, 2, Map.of("segment.ms", "2000"));
        site.createTopic(TRANSACTIONAL, 3, Map.of("segment.ms", "2000"));
        site.createTopic(INPUT, 1, Map.of());
        site.createTopic(
                COMPACTED,
                1,
                Map.of("cleanup.policy", "compact", "segment.ms", "500", "min.cleanable.dirty.ratio", "0.01"));
        site.createTopic(PURGED, 1, Map.of());
        site.createTopic(MovingClients.PARTITION.topic(), 1, Map.of());
        fillInput(site);
    }

    /** Also due after a failover, which may have lost these records. */
    static void fillInput(MirrorSite site) {
        var _ = site.produce(INPUT, 0, site.batch(2_000, null, null).compression(Compression.GZIP));
    }

    /** A group of the copy reads all that has arrived of the transactions. Returns the offsets that it has committed. */
    static Map<SimPartition, Long> readOnStandby(MirrorSite copy) {
        Map<SimPartition, Long> committed = new LinkedHashMap<>();
        for (int partition = 0; partition < copy.partitions(TRANSACTIONAL); partition++) {
            long end = copy.offset(TRANSACTIONAL, partition, -1);
            copy.commit(STANDBY_GROUP, TRANSACTIONAL, partition, end);
            committed.put(new SimPartition(TRANSACTIONAL, partition), end);
        }
        return committed;
    }

    /** Runs for about {@code ms}, with an operator's writes, deletions and commits in between. */
    void run(long ms, LongSupplier nowMs) {
        for (long end = nowMs.getAsLong() + ms; nowMs.getAsLong() < end; site.run(random.nextInt(200))) {
            switch (random.nextInt(5)) {
                case 0, 1 -> {
                    var _ = site.produce(
                            COMPACTED,
                            0,
                            site.batch(
                                    1 + random.nextInt(2),
                                    "key" + random.nextInt(6),
                                    random.nextInt(5) == 0 ? null : "value" + random.nextInt()));
                }
                case 2 -> {
                    int count = 1 + random.nextInt(4);
                    long offset = site.produce(PURGED, 0, site.batch(count, null, "value"))
                            .baseOffset();
                    if (offset < purgedEnd) {
                        throw new ClusterChecker.Violation(
                                MirrorWorkload.class, "offset " + offset + " was assigned twice");
                    }
                    purgedEnd = offset + count;
                }
                case 3 -> {
                    long start = Math.max(0, site.offset(PURGED, 0, -1) - random.nextInt(3));
                    var _ = site.deleteRecords(PURGED, 0, start);
                }
                default -> site.commit(GROUP, PLAIN, 0, site.offset(PLAIN, 0, -1));
            }
        }
    }

    /** From now on the cluster may refuse its writes for good. */
    void expectFence() {
        mayBeFenced = true;
    }

    void kill() {
        producer.kill();
        Stream.concat(transactions.stream(), Stream.ofNullable(scratch)).forEach(TransactionalProducer::kill);
    }

    /** Returns once its clients are done, and every transaction has ended. */
    void end() {
        producer.end();
        transactions.forEach(TransactionalProducer::settle);
        site.await(() -> producer.isDone() && transactions.stream().allMatch(TransactionalProducer::isDone)
                ? ""
                : "clients are still writing: " + producer.pending() + transactions);
    }
}
