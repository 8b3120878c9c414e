package io.odradek.broker.diagnostics;

import io.odradek.broker.coordinator.group.CommitTime;
import io.odradek.broker.coordinator.group.GroupCoordinator;
import io.odradek.broker.coordinator.runtime.CoordinatorStatus;
import io.odradek.broker.coordinator.runtime.HostedCoordinators;
import io.odradek.broker.coordinator.txn.TransactionCoordinator;
import io.odradek.broker.fetch.FetchSessionCache;
import io.odradek.broker.fetch.FetchTrace;
import io.odradek.broker.metadata.MetadataView;
import io.odradek.broker.share.SharePartitionManager;
import io.odradek.broker.share.SharePartitionStatus;
import io.odradek.controller.image.ClusterImage;
import io.odradek.log.shard.Shard;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Reports what a broker's clients do: their fetches, commit times, share partitions and open transactions. The
 * first report starts the {@link FetchTrace}, so only a later one contains fetches. Thread-safe.
 *
 * @param encoder builds the report, which may be too large for an event loop
 */
public record ActivityReporter(
        Shard control,
        Executor encoder,
        MetadataView metadata,
        List<FetchSessionCache> fetchSessions,
        HostedCoordinators<GroupCoordinator> groups,
        HostedCoordinators<TransactionCoordinator> transactions,
        SharePartitionManager sharePartitions)
        implements ReportSource {
    private static final int MAX_COMMITS_PER_COORDINATOR = 2_000;

    @Override
    public CompletableFuture<Report> collect() {
        var traces = ReportSource.all(
                fetchSessions.stream().map(FetchSessionCache::renewTrace).toList());
        var shares = ReportSource.all(sharePartitions.status());
        var commits = ReportSource.all(groups.status(group -> group.commitTimes(MAX_COMMITS_PER_COORDINATOR)));
        var producers = ReportSource.all(transactions.status(TransactionCoordinator::unfinishedProducerIds));
        return CompletableFuture.allOf(traces, shares, commits, producers)
                .thenApplyAsync(
                        _ -> {
                            Report report = new Report();
                            ClusterImage image = metadata.current();
                            report.add(
                                    "trace",
                                    "activeMs",
                                    traces.join().stream()
                                            .mapToLong(FetchTrace.Snapshot::activeMs)
                                            .min()
                                            .orElse(0));
                            producers.join().stream()
                                    .flatMap(List::stream)
                                    .forEach(one -> addTransactions(report, one));
                            shares.join().stream().flatMap(List::stream).forEach(one -> add(report, image, one));
                            traces.join().forEach(trace -> add(report, image, trace));
                            commits.join().stream().flatMap(List::stream).forEach(one -> add(report, one));
                            return report;
                        },
                        encoder);
    }

    /** Without transactional ids, which ACLs may hide: this only proves that a transaction is not hanging. */
    private static void addTransactions(Report report, CoordinatorStatus<List<Long>> coordinator) {
        @Nullable List<Long> producerIds = coordinator.value();
        if (producerIds != null) {
            report.add("transaction-coordinator");
            producerIds.forEach(id -> report.add("transaction", "producerId", id));
        }
    }

    private static void add(Report report, ClusterImage image, SharePartitionStatus share) {
        image.topic(share.partition().topicId())
                .ifPresent(topic -> report.add(
                        "share",
                        "group",
                        share.group(),
                        "topic",
                        topic.name(),
                        "partition",
                        share.partition().partition(),
                        "acknowledged",
                        share.acknowledged(),
                        "locked",
                        share.locked(),
                        "maxLocks",
                        share.maxLocks(),
                        "delayed",
                        share.delayed(),
                        "delayedLimitReached",
                        share.delayedLimitReached(),
                        "pendingDeadLetters",
                        share.pendingDeadLetters(),
                        "deadLetterTopic",
                        share.deadLetterTopic(),
                        "deadLetterFailure",
                        share.deadLetterFailure()));
    }

    private static void add(Report report, ClusterImage image, FetchTrace.Snapshot trace) {
        if (!trace.complete()) {
            report.markTruncated();
        }
        for (FetchTrace.Fetches one : trace.fetches()) {
            image.topic(one.topicId())
                    .ifPresent(topic -> report.add(
                            "fetch",
                            "client",
                            one.clientId(),
                            "host",
                            one.host(),
                            "topic",
                            topic.name(),
                            "partition",
                            one.partition(),
                            "position",
                            one.position(),
                            "idleMs",
                            one.idleMs(),
                            "rereadOffset",
                            one.rereadOffset(),
                            "rereads",
                            one.rereads()));
        }
    }

    private void add(Report report, CoordinatorStatus<List<CommitTime>> coordinator) {
        long nowMs = control.wallClockMs();
        for (CommitTime one : Objects.requireNonNullElse(coordinator.value(), List.<CommitTime>of())) {
            report.add(
                    "commit",
                    "group",
                    one.groupId(),
                    "topic",
                    one.topic(),
                    "partition",
                    one.partition(),
                    "ageMs",
                    nowMs - one.atMs());
        }
    }
}
