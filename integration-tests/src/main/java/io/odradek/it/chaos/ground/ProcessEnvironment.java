package io.odradek.it.chaos.ground;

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
 * Nodes as processes of this computer: with root, each on its own network and its own disk; without
 * root, on loopback and in a folder, and only processes are broken.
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
     * @param directory for disks; the cluster's own files are where {@code it.work} says
     * @param dropUnsynced nodes lose what they did not sync when they are killed
     */
    public ProcessEnvironment(ClusterSpec spec, Distribution dist, Path directory, boolean dropUnsynced) {
        this.directory = directory;
        this.dropUnsynced = dropUnsynced && dist.isOdradek();
        if (dropUnsynced && !dist.isOdradek()) {
            limitations.add("not Odradek: what a killed node did not sync is kept");
        }
        int nodes = spec.brokers();
        boolean root = Shell.isRoot();
        if (!root) {
            limitations.add("not root: no cut links, no full, slow or stuck disks");
        } else {
            Leftovers.sweep().forEach(n -> System.out.println("Removed " + n + ", left behind."));
        }
        Shell.run("rm -rf --one-file-system %1$s && mkdir -p %1$s".formatted(directory));
        network = root && has(Namespaces.PROGRAMS, "no cut links") ? network(nodes) : null;
        disks = root && has(LoopDisks.PROGRAMS, "no broken disks") ? disks(directory, nodes) : null;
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

    private @Nullable Namespaces network(int nodes) {
        try {
            return Namespaces.create(nodes);
        } catch (AssertionError denied) {
            limitations.add("network namespaces are refused here: no cut links");
            return null;
        }
    }

    private @Nullable LoopDisks disks(Path directory, int nodes) {
        try {
            return new LoopDisks(directory, nodes);
        } catch (AssertionError noLoopDevices) {
            limitations.add("no loop devices: no broken disks");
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

    /** Puts {@link PowerLossDisk} under a node, beside what all nodes here are given. */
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

    /** What a power cut leaves of a node's disk. */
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
                        dropUnsynced ? "; what a node did not sync is lost when it is killed" : "");
    }

    private Namespaces network() {
        if (network == null) {
            throw new IllegalStateException("this ground has no links to cut");
        }
        return network;
    }

    private LoopDisks disks() {
        if (disks == null) {
            throw new IllegalStateException("this ground has no disks to break");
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
        // The next start makes the log directory anew from there.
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
            // A process that waits for a stuck disk does not even die of kill -9.
            machines.forEach(m -> disks.unblock(m.id()));
        }
        cluster.end(); // What nodes logged of blocked loops is in the report.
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
