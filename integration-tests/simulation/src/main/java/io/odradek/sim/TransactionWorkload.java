package io.odradek.sim;

import io.odradek.sim.check.ClusterChecker;
import io.odradek.sim.client.ClientHistory;
import io.odradek.sim.client.CommittedReader;
import io.odradek.sim.client.GroupAuditor;
import io.odradek.sim.client.RecordId;
import io.odradek.sim.client.SimClient;
import io.odradek.sim.client.SimPartition;
import io.odradek.sim.client.TransactionAttempt;
import io.odradek.sim.client.TransactionalProducer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Runs and checks the transactions of a run. Each must be visible entirely or not at all, to concurrent and to later
 * readers, and must match the outcome that its producer received. None may hang.
 */
final class TransactionWorkload {
    static final String TOPIC = "tx";
    static final int PARTITIONS = 3;

    private final ClientHistory history;
    private final Supplier<SimClient> clients;
    private final List<TransactionalProducer> transactionalProducers = new ArrayList<>();
    private final Map<TransactionalProducer, GroupAuditor> groups = new HashMap<>();
    private final List<CommittedReader> readers = new ArrayList<>();
    private final List<SimPartition> partitions = new ArrayList<>();

    /**
     * @param ids the number of transactional ids, 0 for no transactions
     */
    TransactionWorkload(int ids, ClientHistory history, Supplier<SimClient> clients) {
        this.history = history;
        this.clients = clients;
        for (int i = 0; i < PARTITIONS && ids > 0; i++) {
            partitions.add(new SimPartition(TOPIC, i));
        }
        for (int i = 0; i < ids; i++) {
            TransactionalProducer transactionalProducer =
                    new TransactionalProducer("x" + i, partitions, history, clients);
            transactionalProducers.add(transactionalProducer);
            groups.put(
                    transactionalProducer,
                    new GroupAuditor(
                            clients.get(),
                            transactionalProducer.group(),
                            List.of(partitions.getFirst()),
                            new ClientHistory() {}));
        }
    }

    /** The number of transactional ids for a seed; 0 in half of the runs. */
    static int idsOf(long seed) {
        SplittableRandom random = new SplittableRandom(seed ^ 0x5851f42d4c957f2dL);
        return random.nextBoolean() ? 0 : 1 + random.nextInt(3);
    }

    /** The partitions that transactions write to; empty if the run has none. */
    List<SimPartition> partitions() {
        return partitions;
    }

    List<TransactionalProducer> producers() {
        return transactionalProducers;
    }

    void begin() {
        transactionalProducers.forEach(TransactionalProducer::begin);
        addReaders();
    }

    void settle() {
        transactionalProducers.forEach(TransactionalProducer::settle);
    }

    /** Adds a read_committed reader of each partition, starting at offset 0. */
    void addReaders() {
        for (SimPartition at : partitions) {
            CommittedReader reader = new CommittedReader(clients.get(), history, at);
            readers.add(reader);
            reader.begin();
        }
    }

    void auditGroups() {
        groups.values().forEach(GroupAuditor::begin);
    }

    /** Describes the producers and readers that have not finished; empty if all have. */
    String describePending() {
        StringBuilder text = new StringBuilder();
        transactionalProducers.stream()
                .filter(t -> !t.isDone())
                .forEach(t -> text.append(t).append("; "));
        readers.stream()
                .filter(r -> !r.isAtEnd())
                .forEach(r -> text.append(r.at()).append(" has not been read to its end with read_committed; "));
        return text.toString();
    }

    /** Counts the transactions by outcome. */
    Map<String, Long> counts() {
        Map<String, Long> done = new TreeMap<>();
        for (TransactionalProducer transactionalProducer : transactionalProducers) {
            for (TransactionAttempt attempt : transactionalProducer.attempts()) {
                done.merge("transaction " + attempt.outcome().name().toLowerCase(Locale.ROOT), 1L, Long::sum);
            }
        }
        return done;
    }

    /**
     * Compares what was read with the outcomes that the producers received. Call it after all clients have finished.
     */
    void check() {
        Map<SimPartition, List<RecordId>> read = new HashMap<>();
        for (CommittedReader reader : readers) {
            List<RecordId> before = read.putIfAbsent(reader.at(), reader.seen());
            if (before != null && !before.equals(reader.seen())) {
                throw violation("two readers of %s saw %s and %s".formatted(reader.at(), before, reader.seen()));
            }
        }
        read.forEach((at, records) -> {
            Set<RecordId> once = new HashSet<>(records);
            if (once.size() != records.size()) {
                throw violation("a record is in %s twice: %s".formatted(at, records));
            }
        });
        for (TransactionalProducer transactionalProducer : transactionalProducers) {
            int committed = -1;
            for (TransactionAttempt attempt : transactionalProducer.attempts()) {
                if (check(attempt, read) && attempt.commitsOffset()) {
                    committed = attempt.number();
                }
            }
            long offset = Objects.requireNonNull(groups.get(transactionalProducer))
                    .latest()
                    .getOrDefault(partitions.getFirst(), -1L);
            if (offset != committed) {
                throw violation(
                        "%s: the group's committed offset is %d, but the last committed transaction set it to %d"
                                .formatted(transactionalProducer, offset, committed));
            }
        }
    }

    /** Compares what other read_committed readers saw of the partitions' beginnings with the final reads. */
    void checkPrefixes(Map<SimPartition, List<RecordId>> prefixes) {
        for (CommittedReader reader : readers) {
            List<RecordId> prefix = prefixes.getOrDefault(reader.at(), List.of());
            List<RecordId> all = reader.seen();
            if (!prefix.equals(all.subList(0, Math.min(prefix.size(), all.size())))) {
                throw violation("two readers of %s saw %s and %s".formatted(reader.at(), prefix, all));
            }
        }
    }

    /** Returns whether the transaction was committed. */
    static boolean check(TransactionAttempt attempt, Map<SimPartition, List<RecordId>> read) {
        long visible = attempt.records().entrySet().stream()
                .filter(record ->
                        read.getOrDefault(record.getValue(), List.of()).contains(record.getKey()))
                .count();
        boolean complete = visible == attempt.records().size();
        boolean valid = switch (attempt.outcome()) {
            case COMMITTED -> complete;
            case ABORTED -> visible == 0;
            case UNKNOWN -> complete || visible == 0;
        };
        if (!valid) {
            throw violation("atomicity violated: %d records are visible of %s".formatted(visible, attempt));
        }
        return visible > 0;
    }

    private static ClusterChecker.Violation violation(String what) {
        return new ClusterChecker.Violation(TransactionWorkload.class, what);
    }
}
