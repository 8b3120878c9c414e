package io.odradek.it.chaos.environment;

import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.Distribution;
import io.odradek.it.cluster.NodeProcess;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.cluster.Site;
import io.odradek.it.disk.PowerLossDisk;
import java.net.URL;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Runs the nodes as local processes. With root, each has its own network namespace and file system. Without root they
 * use loopback and a plain directory, and only process faults are possible.
 */
public final class ProcessEnvironment implements ChaosEnvironment {
    private final ProcessCluster cluster;
    private final @Nullable Namespaces network;
    private final @Nullable LoopDisks disks;
    private final List<String> limitations = new ArrayList<>();
    private final List<ChaosNode> machines;
    private final Path directory;
    private final boolean dropUnsynced;
    private boolean preserved;

    /**
     * @param directory holds the disks; the cluster's other files are in the directory named by {@code it.work}
     * @param dropUnsynced whether a killed node loses the data that it did not fsync
     */
    public ProcessEnvironment(ClusterSpec spec, Distribution dist, Path directory, boolean dropUnsynced) {
        this.directory = directory;
        this.dropUnsynced = dropUnsynced && dist.isOdradek();
        if (dropUnsynced && !dist.isOdradek()) {
            limitations.add("not Odradek: data that a killed node did not fsync survives");
        }
        List<Integer> nodes = spec.nodeIds();
        boolean root = Shell.isRoot();
        if (!root) {
            limitations.add("not root: no network faults and no full, slow or hung disks");
        } else {
            Leftovers.sweep().forEach(n -> System.out.println("Removed " + n + ", left over from an earlier run."));
        }
        Shell.run("rm -rf --one-file-system %1$s && mkdir -p %1$s".formatted(directory));
        network = root && has(Namespaces.PROGRAMS, "no network faults") ? network(nodes) : null;
        disks = root && has(LoopDisks.PROGRAMS, "no disk faults") ? disks(directory, nodes) : null;
        try {
            cluster = ProcessCluster.laidOut(spec.at(this::site), dist);
            cluster.format();
            cluster.nodes().forEach(NodeProcess::start);
            cluster.awaitWhole();
        } catch (RuntimeException | Error e) {
            closeDisksAndNetwork();
            throw e;
        }
        machines = cluster.nodes().stream()
                .map(n -> (ChaosNode) new ProcessNode(n))
                .toList();
    }

    private boolean has(String[] programs, String without) {
        List<String> missing = Shell.missing(programs);
        if (!missing.isEmpty()) {
            limitations.add("%s not installed: %s".formatted(String.join(", ", missing), without));
        }
        return missing.isEmpty();
    }

    private @Nullable Namespaces network(List<Integer> nodes) {
        try {
            return Namespaces.create(nodes);
        } catch (AssertionError denied) {
            limitations.add("network namespaces are not permitted here: no network faults");
            return null;
        }
    }

    private @Nullable LoopDisks disks(Path directory, List<Integer> nodes) {
        try {
            return new LoopDisks(directory, nodes);
        } catch (AssertionError noLoopDevices) {
            limitations.add("no loop devices: no disk faults");
            return null;
        }
    }

    private Site site(int node, Path home) {
        Site local = Site.HERE.of(node, home);
        Path data = disks == null ? local.data() : disks.data(node);
        return new Site(
                network == null ? local.host() : network.address(node),
                network == null ? local.launcher() : network.launcher(node),
                dropUnsynced ? powerLossEnvironment(node, data) : local.environment(),
                data);
    }

    /**
     * Returns environment variables that run a node on {@link PowerLossDisk}, in addition to the inherited KAFKA_OPTS.
     */
    private Map<String, String> powerLossEnvironment(int node, Path data) {
        String options = "%s -Dodradek.disk=%s -D%s=%s -D%s=%s"
                .formatted(
                        System.getenv().getOrDefault("KAFKA_OPTS", ""),
                        PowerLossDisk.class.getName(),
                        PowerLossDisk.LIVE,
                        data,
                        PowerLossDisk.STORE,
                        synced(node));
        URL classes = PowerLossDisk.class.getProtectionDomain().getCodeSource().getLocation();
        return Map.of("KAFKA_OPTS", options, "CLASSPATH", classes.getPath());
    }

    /** The directory with a node's fsynced data, which is what survives a power failure. */
    private Path synced(int node) {
        return directory.resolve("synced-" + node);
    }

    @Override
    public List<ChaosNode> nodes() {
        return machines;
    }

    @Override
    public Set<FaultCapability> capabilities() {
        var capabilities = EnumSet.of(FaultCapability.PROCESS);
        if (network != null) {
            capabilities.add(FaultCapability.ISOLATION);
            capabilities.add(FaultCapability.LINKS);
        }
        if (disks != null) {
            capabilities.add(FaultCapability.DISK);
        }
        if (network != null && machines.stream().noneMatch(node -> node.rack().isEmpty())) {
            capabilities.add(FaultCapability.RACKS);
        }
        if (dropUnsynced) {
            capabilities.add(FaultCapability.EXCHANGE);
        }
        return capabilities;
    }

    @Override
    public List<String> limitations() {
        return limitations;
    }

    @Override
    public Map<String, Object> client(Map<String, ?> more) {
        return cluster.client(more);
    }

    @Override
    public String description() {
        return "%d nodes as processes of %s%s%s%s"
                .formatted(
                        machines.size(),
                        cluster.distribution().home(),
                        network == null ? "" : ", each on its own network",
                        disks == null ? "" : ", each on its own disk",
                        dropUnsynced ? "; a killed node loses the data that it did not fsync" : "");
    }

    private Namespaces network() {
        if (network == null) {
            throw new IllegalStateException("this environment does not support network faults");
        }
        return network;
    }

    private LoopDisks disks() {
        if (disks == null) {
            throw new IllegalStateException("this environment does not support disk faults");
        }
        return disks;
    }

    @Override
    public void isolate(int node) {
        for (ChaosNode other : machines) {
            if (other.id() != node) {
                dropTraffic(node, other.id());
                dropTraffic(other.id(), node);
            }
        }
    }

    @Override
    public void rejoin(int node) {
        for (ChaosNode other : machines) {
            if (other.id() != node) {
                restoreTraffic(node, other.id());
                restoreTraffic(other.id(), node);
            }
        }
    }

    @Override
    public void dropTraffic(int node, int from) {
        network().dropTraffic(node, from);
    }

    @Override
    public void restoreTraffic(int node, int from) {
        network().restoreTraffic(node, from);
    }

    @Override
    public void fillDisk(int node) {
        disks().fill(node);
    }

    @Override
    public void freeDisk(int node) {
        disks().free(node);
    }

    @Override
    public void hangDisk(int node) {
        disks().hang(node);
    }

    @Override
    public void slowDisk(int node) {
        disks().slow(node);
    }

    @Override
    public void unblockDisk(int node) {
        disks().unblock(node);
    }

    @Override
    public void replaceDisk(int node) {
        ProcessCluster.wipe(cluster.node(node));
        Shell.run("rm -rf " + synced(node));
        cluster.node(node).format(cluster.clusterId());
    }

    @Override
    public void backUpDisk(int node) {
        Shell.run("rm -rf %1$s-copy && cp -r %1$s %1$s-copy".formatted(synced(node)));
    }

    @Override
    public void restoreDisk(int node) {
        // The next start rebuilds the log directory from this copy.
        Shell.run("rm -rf %1$s && mv %1$s-copy %1$s".formatted(synced(node)));
    }

    @Override
    public Path editDisk(int node) {
        // Without a store, the next start takes the log directory as it is.
        Shell.run("rm -rf " + synced(node));
        return cluster.node(node).config().site().data();
    }

    @Override
    public void blockKafkaPort(int node, boolean blocked) {
        network().blockPort(node, cluster.node(node).config().kafkaPort(), blocked);
    }

    @Override
    public void preserve() {
        preserved = true;
        if (disks != null) {
            for (ChaosNode node : machines) {
                Shell.run("cp -r %s %s || echo some files went away"
                        .formatted(disks.data(node.id()), directory.resolve("node-" + node.id())));
            }
        }
    }

    @Override
    public void close() {
        if (disks != null) {
            // A process blocked on a hung disk does not exit even after kill -9.
            machines.forEach(m -> disks.unblock(m.id()));
        }
        cluster.end(); // Logged reports of blocked event loops are already part of the chaos report.
        closeDisksAndNetwork();
        if (!preserved) {
            Shell.run("rm -rf --one-file-system " + directory);
        }
    }

    private void closeDisksAndNetwork() {
        if (disks != null) {
            disks.close();
        }
        if (network != null) {
            network.close();
        }
    }
}
