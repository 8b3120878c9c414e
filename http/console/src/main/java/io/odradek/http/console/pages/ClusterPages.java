package io.odradek.http.console.pages;

import static io.odradek.tools.cli.Json.merge;
import static io.odradek.tools.cli.Json.object;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.odradek.client.ClientLibrary;
import io.odradek.http.console.client.ClusterLayout;
import io.odradek.http.console.client.IntegrityReport;
import io.odradek.http.console.client.LoadSample;
import io.odradek.http.console.client.PartitionLoad;
import io.odradek.http.console.client.TieringReport;
import io.odradek.http.console.client.UserContext;
import io.odradek.http.console.http.RequestParams;
import io.odradek.http.server.HttpError;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/** The web console's handlers for the cluster overview, the brokers and the controller quorum. */
public final class ClusterPages {
    private static final int BUSIEST = 6;

    private ClusterPages() {}

    public static Overview overview(UserContext context) {
        ClusterLayout layout = context.clusterView().layout();
        LoadSample sample = context.clusterView().sample();
        var partitions = layout.partitions().toList();
        IntegrityReport integrity = context.integrity().report(layout.brokers());
        var brokers = brokers(layout, partitions, sample, integrity);
        return new Overview(
                layout.clusterId(),
                sample.atMs(),
                layout.topics().values().stream().filter(t -> !t.internal()).count(),
                partitions.size(),
                partitions.stream().filter(ClusterLayout.Partition::isOffline).count(),
                partitions.stream()
                        .filter(ClusterLayout.Partition::isUnderReplicated)
                        .count(),
                sample.of(partitions),
                List.copyOf(brokers.values()),
                integrity.ofBrokers(brokers.keySet()).json(),
                integrity.tiering().json(),
                layout.topics().values().stream()
                        .filter(t -> !t.internal())
                        .map(t -> new TopicRow(t, sample))
                        .sorted(TopicRow.Order.RATE.comparator())
                        .limit(BUSIEST)
                        .map(row -> row.json(integrity))
                        .toList());
    }

    /** The counts for the health indicator that every page shows. */
    public static Object health(UserContext context) {
        ClusterLayout layout = context.clusterView().freshLayout();
        Set<Integer> brokers = new HashSet<>(layout.brokers().keySet());
        layout.partitions().forEach(partition -> brokers.addAll(partition.replicas()));
        return merge(
                object(
                        "offline",
                        layout.partitions()
                                .filter(ClusterLayout.Partition::isOffline)
                                .count(),
                        "underReplicated",
                        layout.partitions()
                                .filter(ClusterLayout.Partition::isUnderReplicated)
                                .count(),
                        "down",
                        brokers.size() - layout.brokers().size()),
                context.integrity().report(layout.brokers()).ofBrokers(brokers).counts());
    }

    public static Object broker(UserContext context, RequestParams params) {
        int id = params.index("broker");
        ClusterLayout layout = context.clusterView().layout();
        IntegrityReport integrity = context.integrity().report(layout.brokers());
        var json = brokers(
                        layout,
                        layout.partitions().toList(),
                        context.clusterView().sample(),
                        integrity)
                .get(id);
        if (json == null) {
            throw new HttpError(
                    404, "Node %d is not a running broker and has no replicas: see its history.".formatted(id));
        }
        return merge(json, object("integrity", integrity.ofBrokers(List.of(id)).json()));
    }

    private static final class BrokerTotals {
        final List<ClusterLayout.Partition> led = new ArrayList<>();
        int replicas;
        int outOfSync;
    }

    /** Lists live brokers, and offline brokers that have replicas. */
    private static Map<Integer, Broker> brokers(
            ClusterLayout layout,
            List<ClusterLayout.Partition> partitions,
            LoadSample sample,
            IntegrityReport integrity) {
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
        Map<Integer, Broker> rows = new TreeMap<>();
        totalsByBroker.forEach((id, share) -> {
            Node node = layout.brokers().get(id);
            rows.put(
                    id,
                    new Broker(
                            id,
                            node == null ? null : ClientLibrary.address(node.host(), node.port()),
                            node == null ? null : node.rack(),
                            share.led.size(),
                            share.replicas,
                            share.outOfSync,
                            sample.of(share.led),
                            sample.directories().getOrDefault(id, List.of()).stream()
                                    .map(ClusterPages::directory)
                                    .toList(),
                            integrity.ofBrokers(List.of(id)).counts()));
        });
        return rows;
    }

    private static Directory directory(LoadSample.Directory d) {
        return new Directory(d.path(), d.online(), d.logBytes(), d.totalBytes(), d.usableBytes());
    }

    public static Quorum quorum(UserContext context) throws ExecutionException, InterruptedException {
        QuorumInfo quorum =
                context.admin().describeMetadataQuorum().quorumInfo().get();
        var voters = quorum.voters().stream()
                .map(r -> replica(quorum, r, r.replicaId() == quorum.leaderId() ? "Leader" : "Follower"));
        var observers = quorum.observers().stream().map(r -> replica(quorum, r, "Observer"));
        return new Quorum(
                quorum.leaderId(),
                quorum.leaderEpoch(),
                quorum.highWatermark(),
                quorum.voters().size(),
                Stream.concat(voters, observers).toList());
    }

    private static Replica replica(QuorumInfo quorum, QuorumInfo.ReplicaState replica, String role) {
        var node = quorum.nodes().get(replica.replicaId());
        long end = replica.logEndOffset();
        long lastFetchMs = replica.lastFetchTimestamp().orElse(-1);
        return new Replica(
                replica.replicaId(),
                role,
                replica.replicaDirectoryId(),
                node == null
                        ? List.<String>of()
                        : node.endpoints().stream()
                                .map(e -> ClientLibrary.address(e.host(), e.port()))
                                .toList(),
                end < 0 ? null : end,
                end < 0 ? null : Math.max(0, quorum.highWatermark() - end),
                lastFetchMs < 0 ? null : Math.max(0, System.currentTimeMillis() - lastFetchMs));
    }

    record Directory(String path, boolean online, long size, long total, long usable) {}

    record Broker(
            int id,
            @Nullable String address,
            @Nullable String rack,
            int leaders,
            int replicas,
            int outOfSync,
            PartitionLoad load,
            List<Directory> directories,
            @JsonUnwrapped IntegrityReport.Counts counts) {}

    record Replica(
            int id,
            String role,
            Uuid directory,
            List<String> endpoints,
            @Nullable Long end,
            @Nullable Long lag,
            @Nullable Long silentMs) {}

    public record Quorum(int leader, long epoch, long highWatermark, int voters, List<Replica> rows) {}

    public record Overview(
            String clusterId,
            long sampledAt,
            long topics,
            int partitions,
            long offline,
            long underReplicated,
            PartitionLoad load,
            List<Broker> brokers,
            IntegrityReport.Details integrity,
            TieringReport.@Nullable Store store,
            List<TopicRow.Summary> busiest) {}
}
