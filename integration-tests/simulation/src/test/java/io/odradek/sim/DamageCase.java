package io.odradek.sim;

import io.odradek.log.io.SimDisk;
import io.odradek.log.io.WholeFile;
import io.odradek.sim.client.SimPartition;
import io.odradek.sim.node.BugHooks;
import io.odradek.sim.node.Drives;
import io.odradek.sim.node.FileFault;
import io.odradek.sim.node.SimHost;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * All nodes go down, one kind of file is damaged on one or two replicas, and the damaged nodes start first. Nothing acknowledged
 * may be lost, nothing aborted shown, and the replicas must end up equal.
 *
 * @param leader whether the leader is among the damaged replicas
 */
record DamageCase(Target target, FileFault harm, ScriptedCluster.Shutdown shutdown, boolean leader, int replicas) {
    static final Path LOG_DIR = Path.of("/data/logs");
    private static final SimPartition PLAIN = new SimPartition("t", 0);
    private static final SimPartition TRANSACTED = new SimPartition(TransactionWorkload.TOPIC, 0);

    /** Which of the files with a given suffix to damage. */
    enum Selector {
        FIRST,
        MIDDLE,
        LAST,
        LOG_DIRECTORY
    }

    enum Target {
        PARTITION_DIRECTORY("", Selector.FIRST),
        OLDEST_SEGMENT(".log", Selector.FIRST),
        MIDDLE_SEGMENT(".log", Selector.MIDDLE),
        ACTIVE_SEGMENT(".log", Selector.LAST),
        OLDEST_INDEX(".index", Selector.FIRST),
        LAST_INDEX(".index", Selector.LAST),
        OLDEST_TIME_INDEX(".timeindex", Selector.FIRST),
        LAST_TIME_INDEX(".timeindex", Selector.LAST),
        OLDEST_TRANSACTION_INDEX(".txnindex", Selector.FIRST),
        LAST_TRANSACTION_INDEX(".txnindex", Selector.LAST),
        SNAPSHOT(".snapshot", Selector.LAST),
        CHECKSUMS(".checksums", Selector.MIDDLE),
        REPLICA_STATE("replica.state", Selector.LAST),
        JOURNAL_TICKET(".journal-ticket", Selector.LAST),
        RECOVERY_MARKS(".marks.tmp", Selector.LAST),
        EPOCHS("leader-epoch-checkpoint", Selector.LAST),
        TOPIC_ID("partition.metadata", Selector.LAST),
        JOURNAL("journal", Selector.LOG_DIRECTORY),
        WATERMARKS("replication-offset-checkpoint", Selector.LOG_DIRECTORY),
        RECOVERY_POINTS("recovery-point-offset-checkpoint", Selector.LOG_DIRECTORY),
        LOG_STARTS("log-start-offset-checkpoint", Selector.LOG_DIRECTORY),
        CLEANER_OFFSETS("cleaner-offset-checkpoint", Selector.LOG_DIRECTORY),
        SERVED_OFFSET(".served-offset", Selector.LOG_DIRECTORY),
        VISIBLE_SERVED_OFFSET("served-offset", Selector.LOG_DIRECTORY),
        DATA_FORMAT("data-format", Selector.LOG_DIRECTORY),
        CLEAN_SHUTDOWN(".kafka_cleanshutdown", Selector.LOG_DIRECTORY),
        METADATA_HISTORY(".metadata-history", Selector.LOG_DIRECTORY),
        OLDEST_METADATA_SEGMENT(".raftlog", Selector.FIRST),
        LAST_METADATA_SEGMENT(".raftlog", Selector.LAST),
        METADATA_SNAPSHOT("-\\d{10}", Selector.LAST),
        METADATA_SNAPSHOT_VOTERS(".voters", Selector.LAST),
        METADATA_LOG_END("log-end", Selector.LAST),
        VOTE("quorum-state", Selector.LAST),
        VOTER_DIRECTORY_ID("directory-id", Selector.LAST);

        private final String suffix;
        private final Selector selector;

        Target(String suffix, Selector selector) {
            this.suffix = suffix;
            this.selector = selector;
        }

        boolean isOfController() {
            return compareTo(OLDEST_METADATA_SEGMENT) >= 0;
        }

        Optional<Path> find(SimDisk disk, SimPartition at) {
            Path directory = isOfController() ? Drives.METADATA : LOG_DIR.resolve(at.topic() + "-" + at.partition());
            if (this == PARTITION_DIRECTORY) {
                return Optional.of(directory);
            }
            List<Path> files = disk.files().stream()
                    .filter(file ->
                            file.startsWith(directory) && file.toString().matches(".*" + suffix.replace(".", "\\.")))
                    .sorted()
                    .toList();
            return switch (selector) {
                case LOG_DIRECTORY -> Optional.of(LOG_DIR.resolve(suffix));
                case FIRST -> files.stream().findFirst();
                case MIDDLE -> files.stream().skip(files.size() / 2).findFirst();
                case LAST -> files.reversed().stream().findFirst();
            };
        }
    }

    static List<DamageCase> all() {
        List<DamageCase> all = new ArrayList<>();
        for (Target target : Target.values()) {
            for (FileFault harm : FileFault.values()) {
                for (ScriptedCluster.Shutdown shutdown : ScriptedCluster.Shutdown.values()) {
                    for (int replicas = 1; replicas <= 2; replicas++) {
                        all.add(new DamageCase(target, harm, shutdown, true, replicas));
                        all.add(new DamageCase(target, harm, shutdown, false, replicas));
                    }
                }
            }
        }
        return all;
    }

    void run(long seed, BugHooks bugs) {
        var cluster = new ScriptedCluster(
                seed,
                Map.of(
                        "log.scrub.interval.ms",
                        "4000",
                        "log.index.interval.bytes",
                        "300",
                        "log.recovery.max.bytes",
                        target == Target.RECOVERY_MARKS || seed % 2 == 0 ? "8192" : "268435456",
                        "log.roll.ms",
                        "900",
                        "metadata.log.max.record.bytes.between.snapshots",
                        "4096",
                        "metadata.log.segment.bytes",
                        "1024"),
                bugs);
        cluster.createTopic(PLAIN.topic(), 1, 3, Map.of());
        cluster.createTopic(TRANSACTED.topic(), TransactionWorkload.PARTITIONS, 3, Map.of());
        var transactions = new TransactionWorkload(2, cluster.history, cluster::client);
        transactions.begin();
        cluster.produce(PLAIN, 4_000);

        // Leaves a second leader epoch, a recovery point in the middle of each log, and the older copies.
        cluster.shutDown(ScriptedCluster.Shutdown.CLEAN_STOP);
        List<SimDisk> older = cluster.hosts.stream()
                .map(host -> host.disk().copy(cluster.random.split()))
                .toList();
        cluster.hosts.forEach(SimHost::start);
        cluster.awaitInSync();
        transactions.settle();
        cluster.await(
                "every transaction is decided",
                60_000,
                () -> transactions.describePending().isEmpty());
        cluster.produce(PLAIN, 1_500);

        boolean ofTransactions = target.suffix.equals(".txnindex");
        List<SimHost> victims = victims(cluster, ofTransactions ? TRANSACTED : PLAIN);
        // Records beyond the last checkpoint.
        cluster.produce(PLAIN, 500);
        cluster.shutDown(shutdown);
        boolean metadataLost = target.isOfController() && onlyHolders(cluster, victims);
        for (SimHost victim : victims) {
            Stream.of(PLAIN, TRANSACTED)
                    .flatMap(at -> target.find(victim.disk(), at).stream())
                    .distinct()
                    .toList()
                    .forEach(path -> harm.apply(victim, path, older.get(victim.id() - 1), cluster.random));
            victim.start();
        }
        cluster.run(3_000);
        cluster.hosts.forEach(SimHost::start);
        if (metadataLost) {
            giveUpMetadata(cluster, victims);
        }
        cluster.produce(PLAIN, 200);

        // Until the scrubber has read every replica, and the preferred leaders are back.
        cluster.run(10_000);
        cluster.awaitInSync();
        transactions.addReaders();
        transactions.auditGroups();
        cluster.verify(PLAIN);
        cluster.run(1_500);
        cluster.await(
                "read_committed reaches the end",
                30_000,
                () -> transactions.describePending().isEmpty());
        transactions.check();
    }

    /** Whether a majority committed metadata that no other controller has, as when that one stopped first. */
    private static boolean onlyHolders(ScriptedCluster cluster, List<SimHost> victims) {
        return victims.size() == 2
                && cluster.hosts.stream()
                        .filter(host -> !victims.contains(host))
                        .allMatch(intact -> victims.stream().anyMatch(victim -> lastEntry(victim) > lastEntry(intact)));
    }

    private static long lastEntry(SimHost host) {
        try {
            return WholeFile.read(host.disk(), Drives.METADATA.resolve("log-end"), 100)
                    .orElseThrow()
                    .getLong(Integer.BYTES);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The steps of "A damaged metadata log" in docs/operate/repair.md, if no controller is elected. */
    private static void giveUpMetadata(ScriptedCluster cluster, List<SimHost> victims) {
        cluster.run(5_000);
        if (cluster.hosts.stream().map(SimHost::controller).noneMatch(it -> it != null && it.active())) {
            victims.forEach(SimHost::kill);
            for (SimHost victim : victims) {
                victim.drives().replace(List.of(Drives.METADATA), cluster.random);
                victim.start();
                cluster.run(3_000);
            }
        }
    }

    private List<SimHost> victims(ScriptedCluster cluster, SimPartition at) {
        cluster.await(
                "the preferred replica leads",
                30_000,
                () -> cluster.partition(at).leader()
                        == cluster.partition(at).replicas().getFirst());
        return cluster.replicas(at).stream()
                .skip(leader ? 0 : 1)
                .limit(replicas)
                .toList();
    }
}
