package io.odradek.tools.web.pages;

import static io.odradek.tools.cli.Json.object;

import io.odradek.tools.web.client.ClusterLayout;
import io.odradek.tools.web.client.LoadSample;
import io.odradek.tools.web.client.UserContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.utils.Utils;

/** The web console's handlers for the cluster overview, the brokers and the controller quorum. */
public final class ClusterPages {
    private static final int BUSIEST = 6;

    private ClusterPages() {}

    public static Object overview(UserContext context) {
        ClusterLayout layout = context.clusterView().layout();
        LoadSample sample = context.clusterView().sample();
        var partitions = layout.partitions().toList();
        return object(
                "clusterId",
                layout.clusterId(),
                "sampledAt",
                sample.atMs(),
                "topics",
                layout.topics().values().stream().filter(t -> !t.internal()).count(),
                "partitions",
                partitions.size(),
                "offline",
                partitions.stream().filter(ClusterLayout.Partition::isOffline).count(),
                "underReplicated",
                partitions.stream()
                        .filter(ClusterLayout.Partition::isUnderReplicated)
                        .count(),
                "load",
                sample.of(partitions).json(),
                "brokers",
                brokers(layout, partitions, sample),
                "busiest",
                layout.topics().values().stream()
                        .filter(t -> !t.internal())
                        .map(t -> new TopicRow(t, sample))
                        .sorted(TopicRow.Order.RATE.comparator())
                        .limit(BUSIEST)
                        .map(TopicRow::json)
                        .toList());
    }

    private static final class BrokerTotals {
        final List<ClusterLayout.Partition> led = new ArrayList<>();
        int replicas;
        int outOfSync;
    }

    /** Lists live brokers, and offline brokers that have replicas. */
    private static List<Object> brokers(
            ClusterLayout layout, List<ClusterLayout.Partition> partitions, LoadSample sample) {
        Map<Integer, BrokerTotals> totalsByBroker = new TreeMap<>();
        layout.brokers().keySet().forEach(id -> totalsByBroker.put(id, new BrokerTotals()));
        for (var partition : partitions) {
            for (int id : partition.replicas()) {
                BrokerTotals totals = totalsByBroker.computeIfAbsent(id, _ -> new BrokerTotals());
                totals.replicas++;
                totals.outOfSync += partition.isr().contains(id) ? 0 : 1;
                if (!partition.isOffline() && partition.requireLeader().id() == id) {
                    totals.led.add(partition);
                }
            }
        }
        List<Object> rows = new ArrayList<>();
        totalsByBroker.forEach((id, share) -> {
            Node node = layout.brokers().get(id);
            rows.add(object(
                    "id",
                    id,
                    "address",
                    node == null ? null : Utils.formatAddress(node.host(), node.port()),
                    "rack",
                    node == null ? null : node.rack(),
                    "leaders",
                    share.led.size(),
                    "replicas",
                    share.replicas,
                    "outOfSync",
                    share.outOfSync,
                    "load",
                    sample.of(share.led).json(),
                    "directories",
                    sample.directories().getOrDefault(id, List.of()).stream()
                            .map(ClusterPages::directory)
                            .toList()));
        });
        return rows;
    }

    private static Object directory(LoadSample.Directory d) {
        return object(
                "path",
                d.path(),
                "online",
                d.online(),
                "size",
                d.logBytes(),
                "total",
                d.totalBytes(),
                "usable",
                d.usableBytes());
    }

    public static Object quorum(UserContext context) throws ExecutionException, InterruptedException {
        QuorumInfo quorum =
                context.admin().describeMetadataQuorum().quorumInfo().get();
        var voters = quorum.voters().stream()
                .map(r -> replica(quorum, r, r.replicaId() == quorum.leaderId() ? "Leader" : "Follower"));
        var observers = quorum.observers().stream().map(r -> replica(quorum, r, "Observer"));
        return object(
                "leader",
                quorum.leaderId(),
                "epoch",
                quorum.leaderEpoch(),
                "highWatermark",
                quorum.highWatermark(),
                "voters",
                quorum.voters().size(),
                "rows",
                Stream.concat(voters, observers).toList());
    }

    private static Object replica(QuorumInfo quorum, QuorumInfo.ReplicaState replica, String role) {
        var node = quorum.nodes().get(replica.replicaId());
        long end = replica.logEndOffset();
        long lastFetchMs = replica.lastFetchTimestamp().orElse(-1);
        return object(
                "id",
                replica.replicaId(),
                "role",
                role,
                "directory",
                replica.replicaDirectoryId(),
                "endpoints",
                node == null
                        ? List.of()
                        : node.endpoints().stream()
                                .map(e -> Utils.formatAddress(e.host(), e.port()))
                                .toList(),
                "end",
                end < 0 ? null : end,
                "lag",
                end < 0 ? null : Math.max(0, quorum.highWatermark() - end),
                "silentMs",
                lastFetchMs < 0 ? null : Math.max(0, System.currentTimeMillis() - lastFetchMs));
    }
}
