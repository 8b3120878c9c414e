package io.odradek.it.chaos.ground;

import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.Distribution;
import io.odradek.it.cluster.NodeProcess;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.cluster.Site;
import io.odradek.it.disk.ForgetfulDisk;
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
public final class ProcessGround implements Ground {
    private final ProcessCluster cluster;
    private final @Nullable Namespaces network;
    private final @Nullable LoopDisks disks;
    private final List<String> lacking = new ArrayList<>();
    private final List<Machine> machines;
    private final Path folder;
    private final boolean forgetful;
    private boolean preserved;

    /**
     * @param folder for disks; the cluster's own files are where {@code it.work} says
     * @param forgetful nodes lose what they did not sync when they are killed
     */
    public ProcessGround(ClusterSpec spec, Distribution dist, Path folder, boolean forgetful) {
        this.folder = folder;
        this.forgetful = forgetful && dist.isOdradek();
        if (forgetful && !dist.isOdradek()) {
            lacking.add("not Odradek: what a killed node did not sync is kept");
        }
        int nodes = spec.brokers();
        boolean root = Shell.isRoot();
        if (!root) {
            lacking.add("not root: no cut links, no full, slow or stuck disks");
        } else {
            Leftovers.sweep().forEach(n -> System.out.println("Removed " + n + ", left behind."));
        }
        Shell.run("rm -rf --one-file-system %1$s && mkdir -p %1$s".formatted(folder));
        network = root && has(Namespaces.PROGRAMS, "no cut links") ? network(nodes) : null;
        disks = root && has(LoopDisks.PROGRAMS, "no broken disks") ? disks(folder, nodes) : null;
        try {
            cluster = ProcessCluster.laidOut(spec.at(this::site), dist);
            cluster.format();
            cluster.nodes().forEach(NodeProcess::start);
            cluster.awaitWhole();
        } catch (RuntimeException | Error e) {
            closeBelow();
            throw e;
        }
        machines = cluster.nodes().stream()
                .map(n -> (Machine) new ProcessMachine(n))
                .toList();
    }

    private boolean has(String[] programs, String without) {
        List<String> missing = Shell.missing(programs);
        if (!missing.isEmpty()) {
            lacking.add("%s not installed: %s".formatted(String.join(", ", missing), without));
        }
        return missing.isEmpty();
    }

    private @Nullable Namespaces network(int nodes) {
        try {
            return Namespaces.make(nodes);
        } catch (AssertionError refused) {
            lacking.add("network namespaces are refused here: no cut links");
            return null;
        }
    }

    private @Nullable LoopDisks disks(Path folder, int nodes) {
        try {
            return new LoopDisks(folder, nodes);
        } catch (AssertionError noLoopDevices) {
            lacking.add("no loop devices: no broken disks");
            return null;
        }
    }

    private Site site(int node, Path home) {
        Site here = Site.HERE.of(node, home);
        Path data = disks == null ? here.data() : disks.data(node);
        return new Site(
                network == null ? here.host() : network.address(node),
                network == null ? here.launcher() : network.launcher(node),
                forgetful ? forgetting(node, data) : here.environment(),
                data);
    }

    /** Puts {@link ForgetfulDisk} under a node, beside what all nodes here are given. */
    private Map<String, String> forgetting(int node, Path data) {
        String options = "%s -Dodradek.disk=%s -D%s=%s -D%s=%s"
                .formatted(
                        System.getenv().getOrDefault("KAFKA_OPTS", ""),
                        ForgetfulDisk.class.getName(),
                        ForgetfulDisk.LIVE,
                        data,
                        ForgetfulDisk.STORE,
                        synced(node));
        URL classes = ForgetfulDisk.class.getProtectionDomain().getCodeSource().getLocation();
        return Map.of("KAFKA_OPTS", options, "CLASSPATH", classes.getPath());
    }

    /** What a power cut leaves of a node's disk. */
    private Path synced(int node) {
        return folder.resolve("synced-" + node);
    }

    @Override
    public List<Machine> machines() {
        return machines;
    }

    @Override
    public Set<Means> means() {
        var means = EnumSet.of(Means.PROCESS);
        if (network != null) {
            means.add(Means.ISOLATION);
            means.add(Means.LINKS);
        }
        if (disks != null) {
            means.add(Means.DISK);
        }
        if (forgetful) {
            means.add(Means.EXCHANGE);
        }
        return means;
    }

    @Override
    public List<String> lacking() {
        return lacking;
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
                        forgetful ? "; what a node did not sync is lost when it is killed" : "");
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
        for (Machine other : machines) {
            if (other.id() != node) {
                deafen(node, other.id());
                deafen(other.id(), node);
            }
        }
    }

    @Override
    public void rejoin(int node) {
        for (Machine other : machines) {
            if (other.id() != node) {
                undeafen(node, other.id());
                undeafen(other.id(), node);
            }
        }
    }

    @Override
    public void deafen(int node, int from) {
        network().deafen(node, from);
    }

    @Override
    public void undeafen(int node, int from) {
        network().undeafen(node, from);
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
    public void stickDisk(int node) {
        disks().stick(node);
    }

    @Override
    public void slowDisk(int node) {
        disks().slow(node);
    }

    @Override
    public void smoothDisk(int node) {
        disks().smooth(node);
    }

    @Override
    public void exchangeDisk(int node) {
        ProcessCluster.wipe(cluster.node(node));
        Shell.run("rm -rf " + synced(node));
        cluster.node(node).format(cluster.clusterId());
    }

    @Override
    public void copyDisk(int node) {
        Shell.run("rm -rf %1$s-copy && cp -r %1$s %1$s-copy".formatted(synced(node)));
    }

    @Override
    public void setBackDisk(int node) {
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
            for (Machine machine : machines) {
                Shell.run("cp -r %s %s || echo some files went away"
                        .formatted(disks.data(machine.id()), folder.resolve("node-" + machine.id())));
            }
        }
    }

    @Override
    public void close() {
        if (disks != null) {
            // A process that waits for a stuck disk does not even die of kill -9.
            machines.forEach(m -> disks.smooth(m.id()));
        }
        cluster.end(); // What nodes logged of blocked loops is in the report.
        closeBelow();
        if (!preserved) {
            Shell.run("rm -rf --one-file-system " + folder);
        }
    }

    private void closeBelow() {
        if (disks != null) {
            disks.close();
        }
        if (network != null) {
            network.close();
        }
    }
}
