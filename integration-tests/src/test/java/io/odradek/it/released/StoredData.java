package io.odradek.it.released;

import static java.util.Objects.requireNonNull;

import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.Command;
import io.odradek.it.cluster.Distribution;
import io.odradek.it.cluster.NodeProcess;
import io.odradek.it.cluster.ProcessCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The archived log directories of a release's three nodes, two per node, their bucket and their mirrors' source.
 * {@code contents.txt} has their expected content, and {@code history.txt} their events.
 *
 * @param folder the directory named after the release's commit
 */
record StoredData(Path folder) {
    private static final String ARCHIVE = "data.tar.xz";
    private static final String CONTENTS = "contents.txt";
    private static final String HISTORY = "history.txt";

    private static final Map<String, String> SETTINGS = Map.of(
            "log.dirs",
            "{dir}/data,{dir}/more",
            "authorizer.class.name",
            "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
            "super.users",
            "User:ANONYMOUS",
            "offsets.topic.num.partitions",
            "3",
            // Keep the offsets of idle groups for years.
            "offsets.retention.minutes",
            Integer.toString(Integer.MAX_VALUE),
            "log.cleaner.backoff.ms",
            "200",
            "group.initial.rebalance.delay.ms",
            "0",
            // Makes the metadata consist of both a snapshot and a log.
            "metadata.log.max.record.bytes.between.snapshots",
            "4000");

    /** The stored data of every recorded release. */
    static List<StoredData> all() throws IOException {
        try (Stream<Path> folders = Files.list(Releases.HOME)) {
            return folders.filter(Files::isDirectory)
                    .sorted()
                    .map(StoredData::new)
                    .toList();
        }
    }

    /** The stored data of the previous release. */
    static StoredData previous() {
        return new StoredData(Releases.HOME.resolve(Releases.previous()));
    }

    private ClusterSpec spec(String name, int nodes) {
        var spec = ClusterSpec.combined(name, nodes);
        for (var setting : SETTINGS.entrySet()) {
            spec = spec.with(setting.getKey(), setting.getValue());
        }
        if (!isRelease1()) {
            spec = StoredTokens.enable(spec)
                    .with("transaction.state.log.num.partitions", "3")
                    .with("share.coordinator.state.topic.num.partitions", "3");
        }
        return isBeforeRelease3() ? spec : StoredSchemas.enable(RetainedData.enable(spec));
    }

    private ProcessCluster laidOut(ClusterSpec spec, Distribution dist) {
        if (isBeforeRelease5()) {
            return ProcessCluster.laidOut(spec, dist);
        }
        var cluster = ProcessCluster.laidOut(StoredTables.enable(spec).with("broker.rack", "{rack}"), dist);
        StoredTables.linkBucket(cluster);
        return cluster;
    }

    /** Release 1 has no transactions, share groups, streams groups or tokens. */
    boolean isRelease1() {
        return folder.endsWith("492c327");
    }

    /** Release 3 added tiered storage, backups, deleted topics, schemas, the history and stricter security. */
    boolean isBeforeRelease3() {
        return isRelease1() || folder.endsWith("47ddcc4");
    }

    /** Release 4 added mirrors, and a rollback to it needs no offline step. */
    boolean isBeforeRelease4() {
        return isBeforeRelease3() || folder.endsWith("64ee847");
    }

    /** Release 5 added tables and rack rules. */
    boolean isBeforeRelease5() {
        return isBeforeRelease4() || folder.endsWith("3551c4f");
    }

    /**
     * Writes the data with the given distribution. Node 3 is shut down cleanly, and the others are killed with kill -9,
     * so that their journals have the only copies of an acknowledged record.
     */
    void write(Distribution dist) throws Exception {
        List<String> contents;
        List<String> history;
        try (var cluster = laidOut(RetainedData.withShortIntervals(spec("stored", 3)), dist)) {
            cluster.format();
            cluster.nodes().forEach(NodeProcess::start);
            cluster.awaitWhole();
            OneOfEverything.write(cluster);
            history = RetainedData.history(cluster);
            contents = new ArrayList<>(Inventory.of(cluster));
            contents.addAll(JournaledRecords.writeAndKill(cluster));
            JournaledRecords.assertLastIsInNoSegment(cluster);
            pack(cluster);
        }
        var lines = new ArrayList<String>();
        lines.add("# What clients find in data.tar.xz. Of a compacted topic: the latest value of each key.");
        lines.addAll(contents);
        Files.write(folder.resolve(CONTENTS), lines);
        Files.write(folder.resolve(HISTORY), history);
    }

    private void pack(ProcessCluster cluster) throws IOException {
        Files.createDirectories(folder);
        var args = new ArrayList<String>();
        args.addAll(List.of("--create", "--xz", "--sparse", "--sort=name", "--numeric-owner"));
        args.addAll(List.of("--owner=0", "--group=0"));
        args.addAll(List.of("--file", folder.resolve(ARCHIVE).toAbsolutePath().toString()));
        args.addAll(List.of("--directory", home(cluster).toString()));
        for (var node : cluster.nodes()) {
            args.add("node-" + node.id() + "/data");
            args.add("node-" + node.id() + "/more");
        }
        args.addAll(List.of(RetainedData.BUCKET, StoredMirrors.SOURCE + "/node-1/data"));
        Command.of("tar", args.toArray(String[]::new))
                .environment(Map.of("XZ_OPT", "-9e"))
                .run()
                .ok();
    }

    /** Creates three nodes with this data on their disks, without starting them. */
    ProcessCluster unpacked(String name, Distribution dist) {
        return unpacked(name, dist, UnaryOperator.identity());
    }

    ProcessCluster unpacked(String name, Distribution dist, UnaryOperator<ClusterSpec> change) {
        return unpack(laidOut(change.apply(spec(name, 3)), dist));
    }

    /** Creates one node with the stored bucket and empty disks, without starting it. */
    ProcessCluster withBucketOnly(String name, Distribution dist) {
        // The backups of earlier releases do not record the brokers' defaults.
        var spec = spec(name, 1).with("log.retention.hours", "168").with("log.cleanup.policy", "delete");
        return unpack(ProcessCluster.laidOut(spec, dist), RetainedData.BUCKET);
    }

    /** Creates the source of an {@link #unpacked} cluster's mirrors, without starting it. */
    ProcessCluster mirrorSource(ProcessCluster cluster) {
        var source = ProcessCluster.laidOut(StoredMirrors.sourceSpec(cluster), cluster.distribution());
        unpack(cluster, StoredMirrors.SOURCE);
        return source;
    }

    private ProcessCluster unpack(ProcessCluster cluster, String... members) {
        var args = new ArrayList<>(
                List.of("--extract", "--directory", home(cluster).toString()));
        args.addAll(List.of("--file", folder.resolve(ARCHIVE).toAbsolutePath().toString()));
        args.addAll(List.of(members));
        Command.of("tar", args.toArray(String[]::new)).run().ok();
        return cluster;
    }

    static Path home(ProcessCluster cluster) {
        return requireNonNull(cluster.node(1).config().dir().getParent());
    }

    List<String> contents() throws IOException {
        return Files.readAllLines(folder.resolve(CONTENTS)).stream()
                .filter(line -> !line.startsWith("#"))
                .toList();
    }

    List<String> history() throws IOException {
        return Files.readAllLines(folder.resolve(HISTORY));
    }

    @Override
    public String toString() {
        return folder.getFileName().toString();
    }
}
