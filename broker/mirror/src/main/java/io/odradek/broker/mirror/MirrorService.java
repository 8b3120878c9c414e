package io.odradek.broker.mirror;

import io.odradek.broker.metadata.MetadataListener;
import io.odradek.broker.mirror.cluster.CutTaker;
import io.odradek.broker.mirror.cluster.MirrorDescriber;
import io.odradek.broker.mirror.cluster.OwnCluster;
import io.odradek.broker.mirror.cluster.OwnersHandler;
import io.odradek.broker.mirror.cluster.SyncRequestHandler;
import io.odradek.broker.mirror.fetch.FetchThrottle;
import io.odradek.broker.mirror.fetch.PartitionProgress;
import io.odradek.broker.mirror.fetch.ShardMirrors;
import io.odradek.broker.mirror.host.Async;
import io.odradek.broker.mirror.host.MirrorException;
import io.odradek.broker.mirror.host.MirrorHost;
import io.odradek.broker.mirror.host.MirrorSettings;
import io.odradek.broker.mirror.sync.MirrorSync;
import io.odradek.broker.net.handler.RequestContext;
import io.odradek.broker.replica.ReplicaManager;
import io.odradek.common.runtime.Futures;
import io.odradek.controller.image.AccessRecords;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ImageDelta;
import io.odradek.wire.control.mirror.ExportedAccess;
import io.odradek.wire.message.AlterMirrorsRequest;
import io.odradek.wire.message.AlterMirrorsResponse;
import io.odradek.wire.message.DescribeMirrorsRequest;
import io.odradek.wire.message.DescribeMirrorsResponse;
import io.odradek.wire.message.ExportUsersResponse;
import io.odradek.wire.message.SyncMirrorsRequest;
import io.odradek.wire.message.SyncMirrorsResponse;
import io.odradek.wire.message.TakeCutRequest;
import io.odradek.wire.message.TakeCutResponse;
import io.odradek.wire.message.TopicOwnersRequest;
import io.odradek.wire.message.TopicOwnersResponse;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * Runs this broker's share of the cluster's mirrors, and serves their APIs, whose futures fail with a {@link MirrorException}.
 * Without a mirror it does nothing. Thread-safe.
 */
public final class MirrorService implements MetadataListener {
    private final MirrorHost host;
    private final UUID incarnationId;
    private final List<ShardMirrors> shards = new ArrayList<>();
    private final Map<String, FetchThrottle> throttles = new ConcurrentHashMap<>();

    /** These four are confined to {@link MirrorHost#loop}. */
    private final Map<String, MirrorSync> syncs = new TreeMap<>();

    private final OwnCluster cluster;
    private final CutTaker cuts;
    private final MirrorAdmin admin;

    /** Confined to the control event loop. */
    private boolean registered;

    private volatile boolean closed;

    public MirrorService(MirrorHost host, UUID incarnationId) {
        this.host = host;
        this.incarnationId = incarnationId;
        this.cluster = new OwnCluster(host);
        this.cuts = new CutTaker(host);
        this.admin = new MirrorAdmin(host, cluster);
        for (int i = 0; i < host.replicas().shards().count(); i++) {
            shards.add(new ShardMirrors(host, i, name -> throttles.computeIfAbsent(name, _ -> new FetchThrottle())));
        }
    }

    /** Must come after the {@link ReplicaManager}, so that each event loop's replicas have the image first. */
    @Override
    public void onMetadata(ClusterImage image, ImageDelta delta) {
        Set<UUID> changed = new TreeSet<>(delta.mirrorTopics());
        if (!registered) {
            registered = Optional.ofNullable(image.brokers().get(host.brokerId()))
                    .filter(self -> self.incarnationId().equals(incarnationId))
                    .isPresent();
            changed.addAll(image.mirrors().topics().keySet());
        }
        if (!registered || (image.mirrors().mirrors().isEmpty() && !delta.mirrorsChanged())) {
            return;
        }
        delta.topics().keySet().stream()
                .filter(id -> image.mirrors().topic(id) != null)
                .forEach(changed::add);
        throttles.keySet().retainAll(image.mirrors().mirrors().keySet());
        shards.forEach(shard -> shard.loop().execute(() -> {
            if (!closed) {
                shard.apply(image, changed);
            }
        }));
        if (delta.mirrorsChanged() || !delta.brokers().isEmpty() || hasRecovered(delta)) {
            host.loop().execute(this::reconcileSyncs);
        }
    }

    /** A topic that a failback replaces waits for the end of its rewinds. */
    private static boolean hasRecovered(ImageDelta delta) {
        return delta.topics().values().stream()
                .filter(topic -> delta.after().mirrors().readOnly(topic.id()) != null)
                .flatMap(topic -> topic.partitions().stream())
                .anyMatch(partition ->
                        partition.before() != null && partition.before().recovering());
    }

    private void reconcileSyncs() {
        ClusterImage image = closed ? ClusterImage.EMPTY : host.image();
        Set<String> owned = image.mirrors().mirrors().keySet().stream()
                .filter(name -> MirrorSync.ownerOf(image, name) == host.brokerId())
                .collect(Collectors.toCollection(TreeSet::new));
        syncs.forEach((name, sync) -> {
            if (!owned.contains(name)) {
                sync.close();
            }
        });
        syncs.keySet().retainAll(owned);
        owned.forEach(name -> syncs.computeIfAbsent(
                        name, _ -> new MirrorSync(host, cluster, MirrorSettings.of(image, name)))
                .apply(image));
    }

    /** The mirror partitions that this broker leads. */
    public CompletableFuture<List<PartitionProgress>> progress() {
        if (host.image().mirrors().topics().isEmpty()) {
            return CompletableFuture.completedFuture(List.of());
        }
        return Futures.all(shards.stream()
                        .map(shard -> CompletableFuture.supplyAsync(shard::progress, shard.loop()::execute))
                        .toList())
                .thenApply(parts -> parts.stream().flatMap(List::stream).toList());
    }

    /** For each mirror that this broker is responsible for, what does not follow its source. */
    public CompletableFuture<Map<String, List<String>>> problems() {
        return CompletableFuture.supplyAsync(
                () -> {
                    Map<String, List<String>> problems = new TreeMap<>();
                    syncs.forEach((name, sync) -> problems.put(name, sync.problems()));
                    return problems;
                },
                host.loop()::execute);
    }

    public CompletableFuture<AlterMirrorsResponse> alter(RequestContext client, AlterMirrorsRequest request) {
        return Async.start(host.loop(), () -> admin.alter(client, request));
    }

    public CompletableFuture<DescribeMirrorsResponse> describe(DescribeMirrorsRequest request) {
        var describer = new MirrorDescriber(host.image(), request);
        return Async.start(
                host.loop(),
                () -> request.local()
                        ? progress().thenCombine(problems(), describer::local)
                        : describer.describe(cluster));
    }

    public CompletableFuture<TakeCutResponse> takeCut(TakeCutRequest request) {
        return Async.start(host.loop(), () -> cuts.take(request.topics(), request.historyMs()))
                .thenApply(cut -> TakeCutResponse.builder()
                        .cut(ByteBuffer.wrap(cut.toByteArray()))
                        .build());
    }

    public CompletableFuture<TopicOwnersResponse> topicOwners(TopicOwnersRequest request) {
        return Async.start(host.loop(), () -> new OwnersHandler(host).serve(request));
    }

    /** A broker that is behind would make the mirror remove users. */
    public CompletableFuture<ExportUsersResponse> exportUsers() {
        return Async.on(host.loop(), host.controller().latestImage()).thenApply(image -> {
            ExportedAccess.Builder users = ExportedAccess.newBuilder();
            image.mirrors()
                    .mirrors()
                    .values()
                    .forEach(mirror -> users.addMirrorsBuilder()
                            .setSourceClusterId(mirror.getSourceClusterId())
                            .addAllFollowedUsers(mirror.getFollowedUsersList())
                            .addAllFollowedQuotas(mirror.getFollowedQuotasList()));
            image.access()
                    .credentials()
                    .forEach((user, credential) -> users.addCredentials(
                            AccessRecords.scram(user, credential).getScram()));
            return ExportUsersResponse.builder()
                    .credentials(ByteBuffer.wrap(users.build().toByteArray()))
                    .build();
        });
    }

    public CompletableFuture<SyncMirrorsResponse> sync(SyncMirrorsRequest request) {
        return new SyncRequestHandler(host).serve(request);
    }

    public void close() {
        closed = true;
        shards.forEach(shard -> shard.loop().execute(shard::close));
        host.loop().execute(() -> {
            reconcileSyncs();
            cuts.close();
            cluster.close();
        });
    }
}
