package io.odradek.broker.mirror.fetch;

import io.odradek.broker.mirror.host.MirrorHost;
import io.odradek.broker.mirror.host.MirrorSettings;
import io.odradek.broker.replica.partition.HostedPartition;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.TopicImage;
import io.odradek.controller.image.mirror.MirrorTopic;
import io.odradek.log.shard.Shard;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.control.mirror.MirrorCommand;
import io.odradek.wire.control.mirror.PartitionReport;
import io.odradek.wire.control.mirror.PartitionReports;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The mirror partitions that this broker leads on one event loop. Confined to that loop. */
public final class ShardMirrors {
    private static final int REPORTS_MAX = 1_000;

    private final MirrorHost host;
    private final int index;
    private final Function<String, FetchThrottle> throttles;
    private final Map<String, MirrorFetcher> fetchers = new TreeMap<>();
    private final Map<UUID, Map<Integer, MirroredPartition>> partitions = new LinkedHashMap<>();
    private final Map<String, List<Report>> reports = new TreeMap<>();
    private ClusterImage image = ClusterImage.EMPTY;
    private boolean reporting;

    private record Report(PartitionReport report, CompletableFuture<Boolean> done) {}

    /** @param throttles by mirror; shared by all event loops */
    public ShardMirrors(MirrorHost host, int index, Function<String, FetchThrottle> throttles) {
        this.host = host;
        this.index = index;
        this.throttles = throttles;
    }

    MirrorHost host() {
        return host;
    }

    public Shard loop() {
        return host.replicas().shards().shard(index);
    }

    /** The image that this event loop's replicas have applied too. */
    ClusterImage image() {
        return image;
    }

    /** Null unless the replica's log is open, and it leads in that epoch. */
    @Nullable
    HostedPartition leader(PartitionKey key, int leaderEpoch) {
        @Nullable HostedPartition hosted = host.replicas().replicas(index).hosted(key);
        return hosted != null && hosted.replica().checkLeader(leaderEpoch) == ErrorCode.NONE ? hosted : null;
    }

    /** @param changed the topics whose partitions or mirror state may have changed */
    public void apply(ClusterImage newImage, Collection<UUID> changed) {
        image = newImage;
        List<MirroredPartition> current = new ArrayList<>();
        changed.forEach(id -> current.addAll(reconcile(id)));
        fetchers.values().removeIf(MirrorFetcher::closeIfUnused);
        fetchers.values().forEach(fetcher -> fetcher.reconfigure(newImage));
        current.forEach(MirroredPartition::step);
    }

    private Collection<MirroredPartition> reconcile(UUID id) {
        Map<Integer, MirroredPartition> old = Objects.requireNonNullElseGet(partitions.remove(id), HashMap::new);
        Map<Integer, MirroredPartition> led = new TreeMap<>();
        @Nullable MirrorTopic mirrored = image.mirrors().readOnly(id);
        @Nullable TopicImage topic = image.topics().get(id);
        if (mirrored != null && topic != null) {
            for (PartitionImage partition : topic.partitions()) {
                int number = partition.partition();
                if (partition.leader() == host.brokerId()
                        && host.replicas().shards().indexOf(id, number) == index) {
                    @Nullable MirroredPartition known = old.get(number);
                    if (known != null && known.isCurrent(mirrored.ref(), partition.leaderEpoch())) {
                        old.remove(number);
                        led.put(number, known);
                    } else {
                        led.put(
                                number,
                                new MirroredPartition(
                                        fetcher(mirrored.mirror()), topic.name(), mirrored.ref(), partition, known));
                    }
                }
            }
        }
        old.values().forEach(MirroredPartition::close);
        if (!led.isEmpty()) {
            partitions.put(id, led);
        }
        return led.values();
    }

    private MirrorFetcher fetcher(String mirror) {
        return fetchers.computeIfAbsent(
                mirror, name -> new MirrorFetcher(this, MirrorSettings.of(image, name), throttles.apply(name)));
    }

    /** Sends the report together with others. */
    CompletableFuture<Boolean> report(String mirror, PartitionReport report) {
        var queued = new Report(report, new CompletableFuture<>());
        reports.computeIfAbsent(mirror, _ -> new ArrayList<>()).add(queued);
        if (!reporting) {
            reporting = true;
            loop().execute(this::sendReports);
        }
        return queued.done;
    }

    private void sendReports() {
        reports.values().removeIf(List::isEmpty);
        reporting = !reports.isEmpty();
        if (!reporting) {
            return;
        }
        Map.Entry<String, List<Report>> next = reports.entrySet().iterator().next();
        List<Report> first =
                next.getValue().subList(0, Math.min(REPORTS_MAX, next.getValue().size()));
        List<Report> sent = List.copyOf(first);
        first.clear();
        var command = MirrorCommand.newBuilder()
                .setReports(PartitionReports.newBuilder()
                        .addAllReports(sent.stream().map(Report::report).toList()));
        var _ = host.submit(next.getKey(), command, loop()).whenComplete((_, failure) -> {
            for (Report report : sent) {
                var _ = failure == null ? report.done.complete(true) : report.done.completeExceptionally(failure);
            }
            sendReports();
        });
    }

    public List<PartitionProgress> progress() {
        return partitions.values().stream()
                .flatMap(led -> led.values().stream())
                .map(MirroredPartition::progress)
                .toList();
    }

    public void close() {
        apply(ClusterImage.EMPTY, List.copyOf(partitions.keySet()));
    }
}
