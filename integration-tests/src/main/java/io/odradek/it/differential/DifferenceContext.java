package io.odradek.it.differential;

import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/**
 * A difference and the requests that led to it, with the conditions that {@link AcceptedDifferences} evaluates on them.
 *
 * @param history Apache Kafka's exchanges so far; the last one has the difference
 */
record DifferenceContext(Difference difference, List<Exchange> history) {
    Struct request() {
        return history.getLast().request();
    }

    /** Apache's whole response. */
    Struct response() {
        return history.getLast().response();
    }

    Struct apache() {
        return difference.inApache();
    }

    Struct odradek() {
        return difference.inOdradek();
    }

    /** The earlier exchanges of these APIs, the latest first. */
    Stream<Exchange> earlier(ApiKeys... apis) {
        return history.reversed().stream().skip(1).filter(it -> List.of(apis).contains(it.api()));
    }

    boolean follows(ApiKeys... apis) {
        return earlier(apis).anyMatch(Exchange::succeeded);
    }

    /** A field of the batches in a Produce request. */
    List<Object> produced(String field) {
        return request().values("topicData.partitionData.records." + field);
    }

    boolean producesSeveralBatches() {
        return hasSeveralBatches(request());
    }

    /** No response shows that only one server has appended them, if the request closed both connections. */
    boolean followsSeveralBatchesWithoutAcks() {
        return earlier(ApiKeys.PRODUCE)
                .map(Exchange::request)
                .anyMatch(it -> it.number("acks") == 0 && hasSeveralBatches(it));
    }

    private static boolean hasSeveralBatches(Struct produce) {
        return produce.all("topicData.partitionData").stream()
                .anyMatch(it -> it.all("records").size() > 1);
    }

    /** Whether Apache Kafka's consumer cannot read a produced batch, or the fault is one that it overlooks. */
    boolean producesFaultyContents() {
        return produced("records").contains(Batches.UNREADABLE)
                || odradek()
                        .text("errorMessage")
                        .matches(
                                ".*(offset delta|bytes follow the (LZ4|gzip)|snappy cannot be decompressed: .*(EOF|PARSING)).*");
    }

    /** Whether a share fetch with a limit of 0 was sent, and the partitions that only one server lists have no records. */
    boolean listsOnlyEmptySharePartitions() {
        Object listed = Difference.ABSENT.equals(difference.apache()) ? difference.odradek() : difference.apache();
        return listed instanceof Struct entry
                && partitionsOf(entry).allMatch(it -> it.all("acquiredRecords").isEmpty())
                && history.stream()
                        .filter(it -> it.api() == ApiKeys.SHARE_FETCH)
                        .anyMatch(it -> it.request().number("maxBytes") == 0
                                || it.request().number("maxRecords") == 0);
    }

    /** The last successful heartbeat of the static member that sent this one. */
    private Optional<Exchange> lastHeartbeatOfInstance() {
        return earlier(history.getLast().api())
                .filter(it -> it.succeeded()
                        && it.request().text("instanceId").equals(request().text("instanceId")))
                .findFirst();
    }

    boolean rejoinsWithOwnMemberId() {
        return lastHeartbeatOfInstance()
                .filter(it -> it.request().text("memberId").equals(request().text("memberId")))
                .isPresent();
    }

    /** Whether a heartbeat reports less than the member was last assigned. */
    boolean hasAssignmentInFlight() {
        return request().number("memberEpoch") > 0
                && request().get("topicPartitions") != null
                && earlier(ApiKeys.CONSUMER_GROUP_HEARTBEAT)
                        .map(Exchange::response)
                        .filter(it -> it.get("assignment") != null
                                && it.text("memberId").equals(request().text("memberId")))
                        .limit(1)
                        .anyMatch(it -> !it.all("assignment.topicPartitions")
                                .equals(request().all("topicPartitions")));
    }

    /** Whether a classic member joins with other values in a field than it last did. */
    boolean rejoinsWithOther(String path) {
        return earlier(ApiKeys.JOIN_GROUP)
                .filter(it -> it.succeeded()
                        && it.request().text("groupInstanceId").equals(request().text("groupInstanceId")))
                .limit(1)
                .anyMatch(it -> !it.request().values(path).equals(request().values(path)));
    }

    boolean restartsWithOtherTopics() {
        return request().text("memberId").isEmpty()
                && request().get("groupInstanceId") != null
                && rejoinsWithOther("protocols.metadata.topics");
    }

    /** Whether a classic join was rejected, and no member has joined since. */
    boolean followsRejectedJoin() {
        return earlier(ApiKeys.JOIN_GROUP, ApiKeys.CONSUMER_GROUP_HEARTBEAT)
                .takeWhile(it -> !it.succeeded())
                .anyMatch(it -> it.response().hasError(Errors.INCONSISTENT_GROUP_PROTOCOL));
    }

    boolean followsLeaveOfStreamsMember() {
        return earlier(ApiKeys.STREAMS_GROUP_HEARTBEAT)
                .filter(Exchange::succeeded)
                .map(it -> it.request().number("memberEpoch"))
                .takeWhile(epoch -> epoch < 0)
                .anyMatch(epoch -> epoch == -1);
    }

    /** Whether the offset that Odradek returns was committed after a transactional commit. */
    boolean supersedesPendingOffset() {
        return earlier(ApiKeys.OFFSET_COMMIT, ApiKeys.TXN_OFFSET_COMMIT)
                .dropWhile(it -> !it.request()
                        .values("topics.partitions.committedOffset")
                        .contains(odradek().number("committedOffset")))
                .skip(1)
                .anyMatch(it -> it.api() == ApiKeys.TXN_OFFSET_COMMIT);
    }

    /** Whether a producer claims another epoch than the one that it was last given. */
    boolean claimsWrongEpoch() {
        return earlier(ApiKeys.INIT_PRODUCER_ID, ApiKeys.END_TXN)
                .map(Exchange::response)
                .filter(it -> it.text("producerId").equals(request().text("producerId")))
                .limit(1)
                .anyMatch(it -> it.number("producerEpoch") != request().number("producerEpoch"));
    }

    /** Whether an earlier batch of this producer with a lower sequence failed verification or was a duplicate. */
    boolean followsUnverifiedBatch() {
        Struct batch = request().first("topicData.partitionData.records");
        return earlier(ApiKeys.PRODUCE)
                .filter(it -> it.response()
                                .first("responses.partitionResponses")
                                .text("errorCode")
                                .matches("INVALID_TXN_STATE|TRANSACTION_ABORTABLE|INVALID_PRODUCER_EPOCH")
                        || it.response().first("responses.partitionResponses").number("logAppendTimeMs") > 0)
                .map(it -> it.request().first("topicData.partitionData.records"))
                .anyMatch(it -> it.text("producerId").equals(batch.text("producerId"))
                        && it.number("sequence") < batch.number("sequence"));
    }

    /** Whether {@code api} has succeeded since {@code other} last did. */
    boolean isLater(ApiKeys api, ApiKeys other) {
        return earlier(api, other).filter(Exchange::succeeded).limit(1).anyMatch(it -> it.api() == api);
    }

    /** Whether a fetch of several partitions, or its session, has a size limit below one batch. */
    boolean competesForOversizedBatch() {

        return response().all("responses.partitions").size() > (Difference.ABSENT.equals(difference.apache()) ? 0 : 1)
                && fetchesOfSession()
                        .map(Exchange::request)
                        .anyMatch(it -> it.number("maxBytes") <= 1
                                || it.all("topics.partitions").stream()
                                        .anyMatch(partition -> partition.number("partitionMaxBytes") <= 1));
    }

    boolean fetchesFromFutureEpoch() {
        return request().all("topics.partitions").stream()
                .anyMatch(it -> it.number("partition") == apache().number("partitionIndex")
                        && it.number("lastFetchedEpoch") > 0);
    }

    /** Whether a read_committed fetch, or its session, has a position inside or behind an open transaction. */
    boolean fetchesAboveStableOffset() {
        return request().number("isolationLevel") == 1
                && fetchesOfSession()
                        .anyMatch(fetch -> fetch.response().all("responses.partitions").stream()
                                .anyMatch(log -> log.number("lastStableOffset") < log.number("highWatermark")
                                        && fetch.request().all("topics.partitions").stream()
                                                .anyMatch(it ->
                                                        it.number("fetchOffset") > log.number("lastStableOffset"))));
    }

    private Stream<Exchange> fetchesOfSession() {
        return Stream.concat(
                Stream.of(history.getLast()),
                request().number("sessionEpoch") > 0 ? earlier(ApiKeys.FETCH) : Stream.empty());
    }

    /** Whether a share group's start offsets were reset or deleted after it had fetched. */
    boolean followsResetOfShareGroup() {
        return earlier(
                        ApiKeys.SHARE_FETCH,
                        ApiKeys.DELETE_GROUPS,
                        ApiKeys.DELETE_SHARE_GROUP_OFFSETS,
                        ApiKeys.ALTER_SHARE_GROUP_OFFSETS)
                .dropWhile(it -> it.api() == ApiKeys.SHARE_FETCH
                        || !(it.response().succeeded()
                                || it.response().values("results.errorCode").contains(Errors.NONE)))
                .anyMatch(it -> it.api() == ApiKeys.SHARE_FETCH);
    }

    /** Whether a consumer member joined a classic group that had no assignment for its generation yet. */
    boolean convertedDuringRebalance() {
        return membershipEvents().matches("(.*J|.*j.*L)[^S]*C.*");
    }

    /** Whether a consumer member joins a group that has just become a classic group again. */
    boolean convertsBackBeforeRebalance() {
        return membershipEvents().matches(".*S.*C.*L[^JjS]*C");
    }

    /** Whether members left or topics changed since a mixed group was last assigned. */
    boolean awaitsAssignment() {
        return membershipEvents().matches(".*C.*[LlT][^JjCH]*");
    }

    /**
     * A letter for each successful request. Classic members: J joins a classic group, j a consumer group, S syncs, l leaves.
     * Consumer members: C joins, H stays, L leaves. T may change topics.
     */
    private String membershipEvents() {
        return history.stream()
                .filter(Exchange::succeeded)
                .map(it -> switch (it.api()) {
                    case JOIN_GROUP -> it.response().text("leader").isEmpty() ? "j" : "J";
                    case SYNC_GROUP -> "S";
                    case LEAVE_GROUP -> "l";
                    case CONSUMER_GROUP_HEARTBEAT ->
                        List.of("L", "C", "H").get(1 + Long.signum(it.request().number("memberEpoch")));
                    case CREATE_TOPICS, CREATE_PARTITIONS, DELETE_TOPICS, METADATA -> "T";
                    default -> "";
                })
                .collect(Collectors.joining());
    }

    boolean repeatsAcknowledgement() {
        String offsets = "topics.partitions.acknowledgementBatches.firstOffset";
        return earlier(ApiKeys.SHARE_ACKNOWLEDGE)
                .anyMatch(it -> it.succeeded()
                        && !Collections.disjoint(
                                it.request().values(offsets), request().values(offsets)));
    }

    /** Whether a request has named this config. */
    boolean hasConfig(String name) {
        return earlier(ApiKeys.CREATE_TOPICS, ApiKeys.ALTER_CONFIGS, ApiKeys.INCREMENTAL_ALTER_CONFIGS)
                .map(Exchange::request)
                .anyMatch(it -> it.values("topics.configs.name").contains(name)
                        || it.values("resources.configs.name").contains(name));
    }

    boolean followsDeletionOfRecords() {
        return deletions().anyMatch(it -> it.number("lowWatermark") > 0);
    }

    /** Whether Odradek lists the log start as the last stable offset, and Apache Kafka a lower one. */
    boolean listsStableOffsetBelowLogStart() {
        return request().number("isolationLevel") == 1
                && apache().number("offset") < odradek().number("offset")
                && deletions()
                        .anyMatch(it -> it.number("lowWatermark") == odradek().number("offset"));
    }

    private Stream<Struct> deletions() {
        return earlier(ApiKeys.DELETE_RECORDS).flatMap(it -> it.response().all("topics.partitions").stream());
    }

    /** Whether the extra partitions in Odradek's incremental fetch response have neither records nor errors. */
    boolean repeatsOnlyOffsets() {
        return request().number("sessionEpoch") > 0
                && difference.odradek() instanceof Struct extra
                && partitionsOf(extra)
                        .allMatch(it -> it.succeeded() && it.all("records").isEmpty());
    }

    private static Stream<Struct> partitionsOf(Struct topicOrPartition) {
        return topicOrPartition.get("partitions") == null
                ? Stream.of(topicOrPartition)
                : topicOrPartition.all("partitions").stream();
    }

    /** The earlier successful heartbeats of a member, the latest first. */
    private Stream<Exchange> heartbeatsOf(Struct member) {
        return earlier(ApiKeys.CONSUMER_GROUP_HEARTBEAT, ApiKeys.STREAMS_GROUP_HEARTBEAT)
                .filter(it -> it.succeeded() && it.request().text("memberId").equals(member.text("memberId")));
    }

    boolean claimsPreviousMemberEpoch() {
        return heartbeatsOf(request())
                .map(it -> it.response().number("memberEpoch"))
                .distinct()
                .skip(1)
                .limit(1)
                .anyMatch(epoch -> epoch == request().number("memberEpoch"));
    }

    boolean rejoinedWithoutRack() {
        return heartbeatsOf(apache())
                .map(Exchange::request)
                .takeWhile(it -> it.get("rackId") == null)
                .anyMatch(it -> it.number("memberEpoch") == 0);
    }

    boolean changesTopicsWithinEpoch() {
        return request().get("subscribedTopicNames") != null
                && request().number("memberEpoch") == response().number("memberEpoch")
                && heartbeatsOf(request())
                        .map(it -> it.request().get("subscribedTopicNames"))
                        .filter(Objects::nonNull)
                        .limit(1)
                        .noneMatch(request().values("subscribedTopicNames")::equals);
    }

    boolean knowsAbortableError() {
        return history.getLast().version() >= (history.getLast().api() == ApiKeys.PRODUCE ? 11 : 4);
    }
}
