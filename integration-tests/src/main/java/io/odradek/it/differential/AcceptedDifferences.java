package io.odradek.it.differential;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/**
 * The deliberate differences from Apache Kafka's responses. Each rule's name is a row of docs/reference/compatibility.md, which
 * gives the reason.
 */
final class AcceptedDifferences {
    /**
     * @param signatures matches {@link Difference#signature}: the path, Apache's value and Odradek's
     * @param diverges whether the servers' states differ afterwards, which ends the sequence
     */
    record Rule(String name, Pattern signatures, Predicate<DifferenceContext> condition, boolean diverges) {
        private Rule when(Predicate<DifferenceContext> narrower) {
            return new Rule(name, signatures, condition.and(narrower), diverges);
        }

        private Rule diverging() {
            return new Rule(name, signatures, condition, true);
        }
    }

    private static final String LOG_CONTENTS =
            "(Produce|Fetch|ShareFetch|ListOffsets|OffsetForLeaderEpoch|DeleteRecords)\\..*";
    private static final int DEFAULT_SOURCE = 5;
    private static final int SHUTDOWN_APPLICATION = 4;

    static final List<Rule> RULES = Stream.of(
                    logs(), transactions(), groups(), streamsGroups(), shareGroups(), general())
            .flatMap(List::stream)
            .toList();

    private AcceptedDifferences() {}

    static Optional<Rule> find(DifferenceContext context) {
        String signature = context.difference().signature();
        return RULES.stream()
                .filter(rule -> rule.signatures().matcher(signature).matches()
                        && rule.condition().test(context))
                .findFirst();
    }

    private static Rule rule(String name, String... signatures) {
        return new Rule(name, Pattern.compile(String.join("|", signatures), Pattern.DOTALL), _ -> true, false);
    }

    private static List<Rule> general() {
        return List.of(
                rule("Error messages", ".*([eE]rrorMessage|statusDetail): .*"),
                rule(
                                "Unused fields",
                                "Fetch.*(highWatermark|lastStableOffset|logStartOffset): -1 / n",
                                "Produce.*logStartOffset: n / -1",
                                "JoinGroup.memberId: empty / id",
                                "DeleteShareGroupOffsets.*topicId: no id / id",
                                "Share.*acquisitionLockTimeoutMs: n / n")
                        .when(it -> !it.apache().succeeded()),
                rule("Unused fields", "Fetch.*abortedTransactions: .*")
                        .when(it -> it.apache()
                                .all("abortedTransactions")
                                .equals(it.odradek().all("abortedTransactions"))),
                rule("Unused fields", "Share.*currentLeader.*: n / -1")
                        .when(it -> it.apache().number("leaderId") == 0),
                rule("Unused fields", "CreateTopics.topics.topicId: unknown id / no id")
                        .when(it -> it.request().values("validateOnly").contains(true)),
                rule("Unused fields", "Fetch.*timestampType: LogAppendTime / CreateTime")
                        .when(it -> it.apache().values("control").contains(true)),
                rule(
                        "Several faults in one request",
                        ".*AlterConfigs.*: INVALID_CONFIG / UNKNOWN_TOPIC_OR_PARTITION",
                        "Produce.*: (INVALID_RECORD|UNSUPPORTED_COMPRESSION_TYPE) / INVALID_REQUIRED_ACKS",
                        "StreamsGroupHeartbeat.*: (UNRELEASED_INSTANCE_ID|STREAMS_INVALID_TOPOLOGY) / INVALID_REQUEST",
                        "CreateTopics.*: INVALID_REPLICATION_FACTOR / INVALID_PARTITIONS",
                        ".*OffsetCommit.*: OFFSET_METADATA_TOO_LARGE / (STALE_MEMBER_EPOCH|ILLEGAL_GENERATION)",
                        "Produce.*: INVALID_RECORD / UNSUPPORTED_COMPRESSION_TYPE",
                        "Produce.*: (INVALID_(PRODUCER_EPOCH|TXN_STATE|TIMESTAMP)|TRANSACTION_ABORTABLE) / INVALID_(RECORD|TIMESTAMP)",
                        "ConsumerGroupHeartbeat.*: (UNRELEASED_INSTANCE_ID|GROUP_ID_NOT_FOUND) / INVALID_REGULAR_EXPRESSION"),
                rule("Several faults in one request", ".*AlterConfigs.*: INVALID_CONFIG / INVALID_REQUEST")
                        .when(it -> it.apache().text("resourceName").isEmpty()),
                rule("Several faults in one request", "Produce.*errorCode: (?!NONE).* / INVALID_TXN_STATE")
                        .when(it -> it.produced("transactional").contains(false)),
                rule("Several faults in one request", "ConsumerGroupHeartbeat.errorCode: (?!NONE).* / INVALID_REQUEST")
                        .when(it -> it.request().text("memberId").isEmpty()),
                rule("Internal errors", "END_TRANSACTION: timed out waiting for transaction markers / done")
                        .diverging(),
                rule("Internal errors", "Describe(TopicPartitions|ShareGroupOffsets).*")
                        .when(it -> it.response().values("topics.errorCode").contains(Errors.UNKNOWN_SERVER_ERROR)
                                || it.apache().hasError(Errors.UNKNOWN_SERVER_ERROR)),
                rule(
                                "Internal errors",
                                ".*Share.*errorCode: UNKNOWN_SERVER_ERROR / .*",
                                "\\w+: DescribeShareGroupOffsets timed out / \\w+")
                        .diverging(),
                rule("Timeout of 0 or 1 ms", "(CreateTopics|CreatePartitions|DeleteTopics)\\..*")
                        .when(it -> it.request().number("timeoutMs") <= 1
                                && it.response().toString().contains(Errors.REQUEST_TIMED_OUT.name()))
                        .diverging(),
                rule("Automatic topic creation", "Metadata.topics.errorCode: UNKNOWN_TOPIC_OR_PARTITION / NONE")
                        .when(it ->
                                it.request().values("allowAutoTopicCreation").contains(true)),
                rule("Described configs", "DescribeConfigs.*synonyms.*")
                        .when(it -> it.apache().text("name").equals("streams.assignor.name")),
                rule("Described configs", "DescribeConfigs.*synonyms: present / absent")
                        .when(it -> it.request().first("resources").number("resourceType") == ConfigCalls.GROUP
                                && it.difference().apache() instanceof Struct synonym
                                && synonym.number("source") == DEFAULT_SOURCE
                                && synonym.text("name").equals(it.apache().text("name"))),
                rule("Described configs", "DescribeConfigs.results.configs\\..*")
                        .when(
                                it -> it.apache()
                                        .text("name")
                                        .matches(
                                                "(local\\.retention|remote\\.copy\\.lag)\\..*|.*\\.assignor\\.offload\\.enable|.*\\.assignment\\.interval\\.ms")),
                rule("Described configs", "DescribeConfigs.results.configs: absent / present")
                        .when(
                                it -> it.difference().odradek() instanceof Struct config
                                        && config.text("name")
                                                .matches(
                                                        "streams.(acceptable.recovery.lag|task.offset.interval.ms|num.warmup.replicas)")));
    }

    private static List<Rule> logs() {
        return List.of(
                rule(
                                "Several batches for a partition",
                                "Produce.*errorCode: INVALID_RECORD / .*",
                                "Produce.closed: true / false",
                                "Produce.*recordErrors: absent / present")
                        .when(DifferenceContext::producesSeveralBatches)
                        .diverging(),
                rule("Size of a recompressed batch", "Produce.*errorCode: MESSAGE_TOO_LARGE / .*")
                        .when(it -> it.hasConfig("compression.type"))
                        .diverging(),
                rule(
                                "Malformed contents",
                                "Produce.*errorCode: (UNKNOWN_SERVER_ERROR|CORRUPT_MESSAGE) / INVALID_RECORD")
                        .when(it -> it.odradek()
                                .text("errorMessage")
                                .matches("The record batch (was rejected|is inconsistent).*")),
                rule("Malformed contents", "Produce.*errorCode: .* / INVALID_RECORD")
                        .when(it -> it.odradek()
                                        .text("errorMessage")
                                        .matches("The record batch (was rejected|is inconsistent).*")
                                && it.producesFaultyContents())
                        .diverging(),
                rule("Several batches for a partition", LOG_CONTENTS)
                        .when(DifferenceContext::followsSeveralBatchesWithoutAcks)
                        .diverging(),
                rule("Failure with acks=0", LOG_CONTENTS)
                        .when(it -> it.earlier(ApiKeys.PRODUCE)

                                // The repeats can append only to partitions other than the one that failed.
                                .filter(sent -> sent.request()
                                                .all("topicData.partitionData")
                                                .size()
                                        > 1)
                                .map(Exchange::response)
                                .anyMatch(sent -> sent.number("pipelined") > 1
                                        && sent.values("closed").contains(true)))
                        .diverging(),
                rule("Size of a recompressed batch", "Fetch.waited: .*")
                        .when(it -> it.hasConfig("compression.type")
                                && it.request().number("minBytes") > 1
                                && !it.response()
                                        .all("responses.partitions.records")
                                        .isEmpty()),
                rule(
                                "Size of a recompressed batch",
                                "Fetch.responses.partitions.records: (absent / present|present / absent)")
                        .when(it -> it.hasConfig("compression.type")
                                // The byte limit holds a few batches, so that one more or less may fit.
                                && Stream.concat(
                                                it.request().values("maxBytes").stream(),
                                                it.request().values("topics.partitions.partitionMaxBytes").stream())
                                        .anyMatch(limit -> (int) limit > 1 && (int) limit < 1_000)),
                rule("Deletion inside an open transaction", "Fetch.*lastStableOffset: n / n")
                        .when(it -> it.apache().number("lastStableOffset")
                                        < it.apache().number("logStartOffset")
                                && it.odradek().number("lastStableOffset")
                                        == it.apache().number("logStartOffset")),
                rule("Deletion inside an open transaction", "ListOffsets.*offset: n / n")
                        .when(DifferenceContext::listsStableOffsetBelowLogStart),
                rule("Fetch sessions", "Fetch.responses(.partitions)?: absent / present")
                        .when(it -> it.request().number("sessionEpoch") > 0
                                && it.follows(ApiKeys.DELETE_TOPICS)
                                && String.valueOf(it.difference().odradek())
                                        .contains(Errors.NOT_LEADER_OR_FOLLOWER.name()))
                        .diverging(),
                rule("Fetch above the last stable offset", "Fetch.waited: false / true")
                        .when(DifferenceContext::fetchesAboveStableOffset),
                rule("Unknown producer", "Produce.*errorCode: .* / NOT_LEADER_OR_FOLLOWER")
                        .when(it -> it.produced("sequence").stream().anyMatch(sequence -> (int) sequence > 0))
                        .diverging(),
                rule("Duplicate batch", "Produce.*: NONE / INVALID_TXN_STATE")
                        .when(it -> it.produced("transactional").contains(false)
                                && it.apache().number("logAppendTimeMs") > 0)
                        .diverging(),
                rule("Duplicate batch", "Produce.*: OUT_OF_ORDER_SEQUENCE_NUMBER / NONE")
                        .when(it -> it.odradek().number("baseOffset") == -1)
                        .diverging(),
                rule("Duplicate batch", "Produce.*logAppendTimeMs: n / -1"),
                rule("Producer's last timestamp", "DescribeProducers.*lastTimestamp: n / server time"),
                rule("zstd for old consumers", "Fetch.*errorCode: .* / UNSUPPORTED_COMPRESSION_TYPE")
                        .when(it -> it.history().getLast().version() < 10)
                        .diverging(),
                rule("Fetch from a future epoch", "Fetch.*: OFFSET_OUT_OF_RANGE / NONE")
                        .when(it -> it.request().number("sessionEpoch") >= 0
                                && (it.fetchesFromFutureEpoch()
                                        || it.earlier(ApiKeys.FETCH)
                                                .anyMatch(fetch -> fetch.request()
                                                        .values("topics.partitions.lastFetchedEpoch")
                                                        .contains(1))))
                        .diverging(),
                rule("Fetch from a future epoch", "Fetch.*: OFFSET_OUT_OF_RANGE / NONE")
                        .when(DifferenceContext::fetchesFromFutureEpoch),
                rule(
                                "Oversized batch",
                                "Fetch.responses(.partitions(.records|.abortedTransactions)?)?: (present / absent|absent / present)")
                        .when(DifferenceContext::competesForOversizedBatch),
                rule(
                                "Fetch from a future epoch",
                                "Fetch.waited: false / true",
                                "Fetch.responses(.partitions)?: present / absent")
                        .when(it -> it.request()
                                        .values("topics.partitions.lastFetchedEpoch")
                                        .contains(1)
                                && it.response()
                                        .values("responses.partitions.errorCode")
                                        .contains(Errors.OFFSET_OUT_OF_RANGE))
                        .diverging(),
                rule("Fetch sessions", "Fetch.sessionId: none / assigned")
                        .when(it -> !it.request().all("forgottenTopicsData").isEmpty())
                        .diverging(),
                rule(
                                "Fetch sessions",
                                "Fetch.*: (UNKNOWN_TOPIC_OR_PARTITION|INCONSISTENT_TOPIC_ID|OFFSET_OUT_OF_RANGE|NONE) / (NOT_LEADER_OR_FOLLOWER|UNKNOWN_TOPIC_ID)")
                        .when(it -> it.request().number("sessionEpoch") > 0 && it.follows(ApiKeys.DELETE_TOPICS)),
                rule("Incremental fetch", "Fetch.*(highWatermark|lastStableOffset): n / n")
                        .when(it -> it.request().number("sessionEpoch") > 0
                                && !it.odradek().all("records").isEmpty()
                                && it.odradek().number("highWatermark")
                                        < it.apache().number("highWatermark"))
                        .diverging(),
                rule("Incremental fetch", "Fetch.responses(.partitions)?: absent / present")
                        .when(DifferenceContext::repeatsOnlyOffsets),
                rule("Largest timestamp", "ListOffsets.*(offset|timestamp|leaderEpoch): .*")
                        .when(it -> it.request()
                                        .values("topics.partitions.timestamp")
                                        .contains(-3L)
                                && it.earlier(ApiKeys.DELETE_RECORDS)
                                        .flatMap(deletion -> deletion.response().all("topics.partitions").stream())
                                        .anyMatch(log -> log.number("lowWatermark")
                                                > Math.max(0, it.apache().number("offset")))));
    }

    private static List<Rule> transactions() {
        return List.of(
                rule("InitProducerId with a wrong epoch", "InitProducerId.abortsThoughRefused: true / false")
                        .diverging(),
                rule(
                                "InitProducerId with a wrong epoch",
                                "InitProducerId.errorCode: NONE / (PRODUCER_FENCED|INVALID_PRODUCER_EPOCH)")
                        .when(DifferenceContext::claimsWrongEpoch)
                        .diverging(),
                rule("Batch after a refused one", "Produce.*: OUT_OF_ORDER_SEQUENCE_NUMBER / NONE")
                        .when(DifferenceContext::followsUnverifiedBatch)
                        .diverging(),
                rule("Abortable error", "(Produce|TxnOffsetCommit).*: TRANSACTION_ABORTABLE / INVALID_TXN_STATE")
                        .when(it -> !it.knowsAbortableError()),
                rule("Abortable error", "(Produce|TxnOffsetCommit).*: INVALID_TXN_STATE / TRANSACTION_ABORTABLE")
                        .when(DifferenceContext::knowsAbortableError),
                rule("Aborted transactions in a fetch", "Fetch.*abortedTransactions: present / absent")
                        .when(it -> it.difference().apache() instanceof Struct aborted
                                && it.odradek().all("records").stream()
                                        .allMatch(batch -> batch.number("lastOffset") < aborted.number("firstOffset"))),
                rule("Transactional offsets of a share group", "TxnOffsetCommit.*: NONE / GROUP_ID_NOT_FOUND")
                        .when(it -> it.follows(ApiKeys.ALTER_SHARE_GROUP_OFFSETS, ApiKeys.SHARE_GROUP_HEARTBEAT))
                        .diverging(),
                rule("Completed transaction", "DescribeTransactions.*transactionStartTimeMs: server time / -1")
                        .when(it -> it.apache().text("transactionState").startsWith("Complete")),
                rule("Superseded transactional offset", "OffsetFetch.*: UNSTABLE_OFFSET_COMMIT / NONE")
                        .when(DifferenceContext::supersedesPendingOffset));
    }

    private static List<Rule> groups() {
        return List.of(
                rule(
                                "Heartbeat to a missing group",
                                ".*GroupHeartbeat.errorCode: GROUP_ID_NOT_FOUND / UNKNOWN_MEMBER_ID")
                        .when(it -> it.request().number("memberEpoch") != 0),
                rule("Repeated static join", ".*GroupHeartbeat.errorCode: UNRELEASED_INSTANCE_ID / NONE")
                        .when(DifferenceContext::rejoinsWithOwnMemberId)
                        .diverging(),
                rule("Lost heartbeat response", "ConsumerGroupHeartbeat.assignment: null / present")
                        .when(it ->
                                it.request().number("memberEpoch") < it.apache().number("memberEpoch")),
                rule("Lost heartbeat response", ".*GroupHeartbeat.errorCode: FENCED_MEMBER_EPOCH / NONE")
                        .when(DifferenceContext::claimsPreviousMemberEpoch)
                        .diverging(),
                rule("Rejoin without a rack", "ConsumerGroupDescribe.*rackId: rack / null")
                        .when(DifferenceContext::rejoinedWithoutRack),
                rule(
                                "Unsubscribing during a revocation",
                                "ConsumerGroupHeartbeat.assignment(: present / null|.topicPartitions: absent / present)")
                        .when(DifferenceContext::changesTopicsWithinEpoch)
                        .diverging(),
                rule("Assignment in flight", "ConsumerGroupHeartbeat.memberEpoch: n / n")
                        .when(DifferenceContext::hasAssignmentInFlight)
                        .diverging(),
                rule("Join without topics", "ConsumerGroupHeartbeat.memberEpoch: n / n")
                        .when(it -> it.request().number("memberEpoch") == 0
                                && it.request().values("subscribedTopicNames").isEmpty())
                        .diverging(),
                rule("Interrupted rebalance", "DescribeGroups.*memberAssignment: empty / present")
                        .when(it -> !it.response().values("groups.groupState").contains("Stable")),
                rule(
                                "Interrupted rebalance",
                                "ConsumerGroupHeartbeat.errorCode: NONE / GROUP_ID_NOT_FOUND",
                                "ConsumerGroupHeartbeat.assignment.topicPartitions.*",
                                "SyncGroup.assignment.partitions.*",
                                "ConsumerGroupDescribe.groups.members.assignment.*")
                        .when(DifferenceContext::convertedDuringRebalance)
                        .diverging(),
                rule(
                                "Conversion to a classic group",
                                "JoinGroup.leader: id / id",
                                "DescribeGroups.*memberAssignment.partitions: .*")
                        .when(it -> it.follows(ApiKeys.CONSUMER_GROUP_HEARTBEAT))
                        .diverging(),
                rule(
                                "Conversion to a classic group",
                                "ConsumerGroupHeartbeat.assignment.topicPartitions: absent / present")
                        .when(DifferenceContext::convertsBackBeforeRebalance)
                        .diverging(),
                rule(
                                "Interrupted rebalance",
                                "ConsumerGroupHeartbeat.assignment.topicPartitions.partitions: n / absent")
                        .when(DifferenceContext::convertsBackBeforeRebalance)
                        .diverging(),
                rule("Offsets of a departed member", "OffsetDelete.*: GROUP_SUBSCRIBED_TO_TOPIC / NONE")
                        .when(it -> it.isLater(ApiKeys.LEAVE_GROUP, ApiKeys.JOIN_GROUP))
                        .diverging(),
                rule(
                                "Refused first commit",
                                "ListGroups.groups: absent / present",
                                "DescribeGroups.*: (Dead / Empty|GROUP_ID_NOT_FOUND / NONE)")
                        .when(it -> it.earlier(ApiKeys.OFFSET_COMMIT, ApiKeys.TXN_OFFSET_COMMIT)
                                .anyMatch(commit -> commit.response()
                                        .values("topics.partitions.errorCode")
                                        .contains(Errors.OFFSET_METADATA_TOO_LARGE))),
                rule(
                                "Refused first join",
                                "DescribeGroups.*: Empty / Dead",
                                "ListGroups.groups: present / absent",
                                ".*errorCode: (NONE|UNKNOWN_MEMBER_ID) / (GROUP_ID_NOT_FOUND|ILLEGAL_GENERATION)",
                                ".*Share.*: GROUP_ID_NOT_FOUND / NONE")
                        .when(DifferenceContext::followsRejectedJoin)
                        .diverging(),
                rule(
                                "Member changes its assignor",
                                "JoinGroup.errorCode: INCONSISTENT_GROUP_PROTOCOL / NONE",
                                "CLASSIC_JOIN: JoinGroup / Heartbeat")
                        .when(it -> it.response().hasError(Errors.INCONSISTENT_GROUP_PROTOCOL)
                                && it.rejoinsWithOther("protocols.name"))
                        .diverging(),
                rule(
                                "Static member changes its topics",
                                "JoinGroup.generationId: n / n",
                                "CLASSIC_JOIN: JoinGroup / Heartbeat")
                        .when(DifferenceContext::restartsWithOtherTopics)
                        .diverging(),
                rule("Change in a mixed group", "Heartbeat.errorCode: NONE / REBALANCE_IN_PROGRESS")
                        .when(DifferenceContext::awaitsAssignment)
                        .diverging());
    }

    private static List<Rule> streamsGroups() {
        return List.of(
                rule("Reuse of an empty group", "ConsumerGroupHeartbeat.errorCode: GROUP_ID_NOT_FOUND / NONE")
                        .when(DifferenceContext::followsLeaveOfStreamsMember)
                        .diverging(),
                rule("Reuse of an empty group", "StreamsGroupHeartbeat.errorCode: INVALID_REQUEST / NONE")
                        .when(it -> it.followsLeaveOfStreamsMember()
                                && it.apache().text("errorMessage").startsWith("Topology updates"))
                        .diverging(),
                rule("Reuse of an empty group", "StreamsGroupHeartbeat.errorCode: GROUP_ID_NOT_FOUND / NONE")
                        .when(it -> it.earlier(ApiKeys.CONSUMER_GROUP_HEARTBEAT)
                                .filter(Exchange::succeeded)
                                .limit(1)
                                .anyMatch(last -> last.request().number("memberEpoch") == -1))
                        .diverging(),
                rule("Streams assignment", "StreamsGroup.*activeTasks.partitions: .*")
                        .when(it -> it.apache().values("partitions").size()
                                == it.odradek().values("partitions").size()),
                rule("Streams assignment", "StreamsGroupDescribe.groups.assignmentEpoch: n / n")
                        .when(it -> it.apache().text("groupState").equals("Empty")),
                rule("Streams assignment", "StreamsGroupHeartbeat.activeTasks(.partitions)?: .*")
                        .when(it -> it.follows(ApiKeys.CREATE_PARTITIONS)
                                && it.earlier(ApiKeys.STREAMS_GROUP_HEARTBEAT)
                                        .anyMatch(other -> other.succeeded()
                                                && !other.request()
                                                        .text("memberId")
                                                        .equals(it.request().text("memberId"))))
                        .diverging(),
                rule("Regained task", "StreamsGroupHeartbeat.activeTasks(: null / present|.partitions: absent / n)")
                        .when(it -> it.request().get("activeTasks") != null
                                && it.request().number("memberEpoch")
                                        < it.apache().number("memberEpoch"))
                        .diverging(),
                rule("Regained task", "StreamsGroupHeartbeat.activeTasks.partitions: absent / n")
                        .when(it -> it.request().number("memberEpoch") == 0
                                && it.earlier(ApiKeys.STREAMS_GROUP_HEARTBEAT)
                                        .limit(1)
                                        .anyMatch(last -> last.response().hasError(Errors.FENCED_MEMBER_EPOCH)))
                        .diverging(),
                rule("Described internal topics", "StreamsGroupDescribe.*stateChangelogTopics.partitions: n / n"),
                rule("Shutdown request", "StreamsGroupHeartbeat.status: absent / present")
                        .when(it -> it.difference().odradek() instanceof Struct status
                                && status.number("statusCode") == SHUTDOWN_APPLICATION
                                && it.earlier(ApiKeys.STREAMS_GROUP_HEARTBEAT)
                                        .map(Exchange::request)
                                        .anyMatch(join -> join.number("memberEpoch") == 0
                                                && join.values("shutdownApplication")
                                                        .contains(true))),
                rule("Streams heartbeat interval", "StreamsGroupHeartbeat.heartbeatIntervalMs: n / n")
                        .when(it -> it.odradek().number("heartbeatIntervalMs") == 400),
                rule(
                        "Streams endpoints",
                        "StreamsGroupHeartbeat.(endpointInformationEpoch: n / n|partitionsByUserEndpoint: null / present)"),
                rule("Topology description", "StreamsGroupHeartbeat.topologyDescriptionRequired: false / true"));
    }

    private static List<Rule> shareGroups() {
        return List.of(
                rule(
                        "Share assignment",
                        "ShareGroup(Heartbeat|Describe.groups(.members)?).(\\w+Epoch: n / n|assignment[.:].*)"),
                rule("Share start offset", "DescribeShareGroupOffsets.*(lag|startOffset): -1 / n")
                        .when(it -> it.follows(ApiKeys.SHARE_FETCH)),
                rule("Share start offset", "DescribeShareGroupOffsets.*partitions: absent / present")
                        .when(it -> it.follows(ApiKeys.CREATE_PARTITIONS, ApiKeys.ALTER_SHARE_GROUP_OFFSETS)),
                rule("Share start offset", "DescribeShareGroupOffsets.*startOffset: n / n")
                        .when(it -> it.follows(ApiKeys.SHARE_FETCH)
                                && it.apache().number("startOffset")
                                        < it.odradek().number("startOffset")
                                && it.apache().number("lag") == it.odradek().number("lag")),
                rule("Repeated acknowledgement", "Share(Fetch|Acknowledge).*rrorCode: NONE / INVALID_RECORD_STATE")
                        .when(DifferenceContext::repeatsAcknowledgement)
                        .diverging(),
                rule("Reset during a share session", "Share(Fetch|Acknowledge).responses.*")
                        .when(DifferenceContext::followsResetOfShareGroup)
                        .diverging(),
                rule(
                                "Partial reset",
                                "ShareFetch.*acquiredRecords: present / absent",
                                "DescribeShareGroupOffsets.*startOffset: n / -1")
                        .when(it -> it.follows(ApiKeys.ALTER_SHARE_GROUP_OFFSETS))
                        .diverging(),
                rule(
                                "Share fetch after DeleteRecords",
                                "ShareFetch.responses(.partitions.acquiredRecords)?: absent / present")
                        .when(DifferenceContext::followsDeletionOfRecords)
                        .diverging(),
                rule("Share fetch of nothing", "ShareFetch.responses(.partitions)?: .*")
                        .when(DifferenceContext::listsOnlyEmptySharePartitions)
                        .diverging(),
                rule("Redelivery and MaxRecords", "ShareFetch.*acquiredRecords: present / absent")
                        .when(it -> it.odradek().all("acquiredRecords").size()
                                        >= it.request().number("maxRecords")
                                && it.apache().first("acquiredRecords").number("deliveryCount") > 1)
                        .diverging(),
                rule("Aborted records and MaxRecords", "ShareFetch.*(acquiredRecords|records): absent / present")
                        .when(it -> it.odradek().values("records.transactional").contains(true)
                                && it.apache().all("acquiredRecords").size()
                                        < it.request().number("maxRecords")
                                && it.earlier(ApiKeys.INCREMENTAL_ALTER_CONFIGS)
                                        .anyMatch(alter -> alter.request()
                                                .values("resources.configs.value")
                                                .contains("read_committed")))
                        .diverging(),
                rule("Transaction markers in share groups", "ShareFetch.responses.*")
                        .when(it -> it.response()
                                .values("responses.partitions.records.control")
                                .contains(true))
                        .diverging());
    }
}
