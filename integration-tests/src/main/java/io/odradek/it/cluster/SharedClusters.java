package io.odradek.it.cluster;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSource;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaFilter;

/**
 * The clusters that this JVM's test classes use in turn, one of each size. Between two classes a
 * cluster's topics, groups and quotas are deleted, so their names cannot collide; one that has lost a
 * node or has another broker configuration is replaced. The {@link Reaper} ends the clusters
 * with the JVM. Thread-safe, by the class's monitor.
 */
final class SharedClusters {
    /** Three idle nodes use 4 % of a core, so after some minutes they have cost more than a new start. */
    private static final Duration IDLE_LIMIT = Duration.ofMinutes(2);

    private static final Duration RESET_DEADLINE = Duration.ofSeconds(30);
    private static final Map<Integer, ProcessCluster> clusters = new HashMap<>();

    /** By cluster id. A new cluster already has a dynamic min.insync.replicas. */
    private static final Map<String, Set<ConfigEntry>> initialConfigs = new HashMap<>();

    /** How often the cluster of each size was leased. */
    private static final Map<Integer, Integer> leases = new HashMap<>();

    private SharedClusters() {}

    static synchronized ProcessCluster lease(int nodes) {
        leases.merge(nodes, 1, Integer::sum);
        ProcessCluster cluster = clusters.get(nodes);
        // One that is still open belonged to a class whose setup failed.
        if (cluster != null && (ProcessCluster.allOpen().contains(cluster) || !allAlive(cluster))) {
            cluster.end();
            cluster = null;
        }
        if (cluster == null) {
            cluster = ProcessCluster.start(ClusterSpec.combined("shared-%d-lane-%d".formatted(nodes, Fork.INDEX), nodes)
                    .withFastCoordinators());
            clusters.put(nodes, cluster);
            initialConfigs.put(cluster.clusterId(), dynamicConfig(cluster));
        }
        return cluster;
    }

    /** Prepares a cluster for the next class. Returns false if it is not shared, or must be replaced. */
    static synchronized boolean reset(ProcessCluster cluster) {
        if (!clusters.containsValue(cluster) || !allAlive(cluster)) {
            return false;
        }
        try {
            cluster.awaitWhole();
            deleteContents(cluster.admin());
            endWhenIdle(cluster);
            return dynamicConfig(cluster).equals(initialConfigs.get(cluster.clusterId()));
        } catch (ExecutionException | AssertionError e) {
            System.out.println("Failed to reset the shared cluster; replacing it: " + e);
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private static void endWhenIdle(ProcessCluster cluster) {
        int nodes = cluster.nodes().size();
        Integer lastLease = leases.get(nodes);
        CompletableFuture.delayedExecutor(IDLE_LIMIT.toMillis(), TimeUnit.MILLISECONDS)
                .execute(() -> {
                    synchronized (SharedClusters.class) {
                        if (Objects.equals(lastLease, leases.get(nodes))) {
                            cluster.end();
                        }
                    }
                });
    }

    private static boolean allAlive(ProcessCluster cluster) {
        return cluster.nodes().stream().allMatch(NodeProcess::alive);
    }

    private static void deleteContents(Admin admin) throws ExecutionException, InterruptedException {
        var groups = admin.listGroups().all().get().stream().map(GroupListing::groupId);
        admin.deleteConsumerGroups(groups.toList()).all().get();
        var quotas =
                admin.describeClientQuotas(ClientQuotaFilter.all()).entities().get();
        for (var quota : quotas.entrySet()) {
            var removals = quota.getValue().keySet().stream()
                    .map(key -> new ClientQuotaAlteration.Op(key, null))
                    .toList();
            admin.alterClientQuotas(List.of(new ClientQuotaAlteration(quota.getKey(), removals)))
                    .all()
                    .get();
        }
        admin.deleteTopics(admin.listTopics().names().get()).all().get();
        Await.until(
                "all topics are deleted",
                RESET_DEADLINE,
                () -> admin.listTopics().names().get().isEmpty());
    }

    private static Set<ConfigEntry> dynamicConfig(ProcessCluster cluster) {
        var brokers = cluster.brokers().stream()
                .map(node -> new ConfigResource(ConfigResource.Type.BROKER, String.valueOf(node.id())))
                .toList();
        var configs = Await.value(
                "the brokers' configuration",
                RESET_DEADLINE,
                () -> Optional.of(cluster.admin().describeConfigs(brokers).all().get()));
        return configs.values().stream()
                .flatMap(config -> config.entries().stream())
                .filter(entry -> entry.source() == ConfigSource.DYNAMIC_BROKER_CONFIG
                        || entry.source() == ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG)
                .collect(Collectors.toSet());
    }
}
