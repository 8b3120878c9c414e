package io.odradek.broker.diagnostics;

import io.odradek.broker.api.OwnApi;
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
import io.odradek.common.runtime.Futures;
import io.odradek.controller.image.ClusterImage;
import io.odradek.log.shard.Shard;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.message.DescribeClientActivityRequest;
import io.odradek.wire.message.DescribeClientActivityResponse;
import io.odradek.wire.message.DescribeClientActivityResponse.Commit;
import io.odradek.wire.message.DescribeClientActivityResponse.Fetch;
import io.odradek.wire.message.DescribeClientActivityResponse.Share;
import io.odradek.wire.message.DescribeClientActivityResponse.Trace;
import io.odradek.wire.message.DescribeClientActivityResponse.Transaction;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.Stream;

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
        SharePartitionManager sharePartitions) {
    private static final int MAX_COMMITS_PER_COORDINATOR = 2_000;

    public OwnApi<DescribeClientActivityRequest> api() {
        return new OwnApi<>(
                ApiKey.DESCRIBE_CLIENT_ACTIVITY,
                (_, _) -> collect(),
                (code, message) -> DescribeClientActivityResponse.builder()
                        .errorCode(code)
                        .errorMessage(message)
                        .build());
    }

    private CompletableFuture<DescribeClientActivityResponse> collect() {
        var traces = Futures.all(
                fetchSessions.stream().map(FetchSessionCache::renewTrace).toList());
        var shares = Futures.all(sharePartitions.status());
        var commits = Futures.all(groups.status(group -> group.commitTimes(MAX_COMMITS_PER_COORDINATOR)));
        var producers = Futures.all(transactions.status(TransactionCoordinator::unfinishedProducerIds));
        return CompletableFuture.allOf(traces, shares, commits, producers)
                .thenApplyAsync(
                        _ -> report(traces.join(), shares.join(), loaded(commits.join()), loaded(producers.join())),
                        encoder);
    }

    private static <T> List<T> loaded(List<List<CoordinatorStatus<T>>> byLoop) {
        return byLoop.stream()
                .flatMap(List::stream)
                .flatMap(one -> Stream.ofNullable(one.value()))
                .toList();
    }

    private DescribeClientActivityResponse report(
            List<FetchTrace.Snapshot> traces,
            List<List<SharePartitionStatus>> shares,
            List<List<CommitTime>> commits,
            List<List<Long>> producerIds) {
        var limit = new ReportLimit();
        ClusterImage image = metadata.current();
        long nowMs = control.wallClockMs();
        return DescribeClientActivityResponse.builder()
                .trace(new Trace(traces.stream()
                        .mapToLong(FetchTrace.Snapshot::activeMs)
                        .min()
                        .orElse(0)))
                .transactionCoordinators(producerIds.stream()
                        .map(ids -> new DescribeClientActivityResponse.TransactionCoordinator(ids.size()))
                        .toList())
                .transactions(
                        limit.take(producerIds.stream().flatMap(List::stream).map(Transaction::new)))
                .shares(limit.take(shares.stream().flatMap(List::stream).flatMap(one -> entry(image, one).stream())))
                .fetches(limit.take(traces.stream()
                        .flatMap(trace -> trace.fetches().stream())
                        .flatMap(one -> entry(image, one).stream())))
                .commits(limit.take(commits.stream()
                        .flatMap(List::stream)
                        .map(one -> new Commit(one.groupId(), one.topic(), one.partition(), nowMs - one.atMs()))))
                .truncated(limit.isTruncated() || !traces.stream().allMatch(FetchTrace.Snapshot::complete))
                .build();
    }

    private static Optional<Share> entry(ClusterImage image, SharePartitionStatus share) {
        return image.topic(share.partition().topicId())
                .map(topic -> new Share(
                        share.group(),
                        topic.name(),
                        share.partition().partition(),
                        share.acknowledged(),
                        share.locked(),
                        share.maxLocks(),
                        share.delayed(),
                        share.delayedLimitReached(),
                        share.pendingDeadLetters(),
                        share.deadLetterTopic(),
                        share.deadLetterFailure()));
    }

    private static Optional<Fetch> entry(ClusterImage image, FetchTrace.Fetches one) {
        return image.topic(one.topicId())
                .map(topic -> new Fetch(
                        one.clientId(),
                        one.host(),
                        topic.name(),
                        one.partition(),
                        one.position(),
                        one.idleMs(),
                        one.rereadOffset(),
                        one.rereads()));
    }
}
