package io.odradek.broker.coordinator.group;

import io.odradek.broker.coordinator.group.classic.ClassicGroup;
import io.odradek.broker.coordinator.group.classic.ClassicLeaveHandler;
import io.odradek.broker.coordinator.group.classic.ClassicProtocol;
import io.odradek.broker.coordinator.group.common.Group;
import io.odradek.broker.coordinator.group.common.GroupEvents;
import io.odradek.broker.coordinator.group.common.GroupException;
import io.odradek.broker.coordinator.group.common.GroupMemory;
import io.odradek.broker.coordinator.group.common.GroupSettings;
import io.odradek.broker.coordinator.group.common.GroupTable;
import io.odradek.broker.coordinator.group.common.GroupType;
import io.odradek.broker.coordinator.group.common.RequestOrigin;
import io.odradek.broker.coordinator.group.consumer.ConsumerGroup;
import io.odradek.broker.coordinator.group.consumer.ConsumerProtocol;
import io.odradek.broker.coordinator.group.offsets.CommittedOffset;
import io.odradek.broker.coordinator.group.offsets.DeletedTopicOffsetCleaner;
import io.odradek.broker.coordinator.group.offsets.MirroredOffsets;
import io.odradek.broker.coordinator.group.offsets.OffsetCommits;
import io.odradek.broker.coordinator.group.offsets.OffsetDeletions;
import io.odradek.broker.coordinator.group.offsets.OffsetEvents;
import io.odradek.broker.coordinator.group.offsets.OffsetExpiry;
import io.odradek.broker.coordinator.group.offsets.OffsetFetches;
import io.odradek.broker.coordinator.group.offsets.OffsetTable;
import io.odradek.broker.coordinator.group.offsets.RetainedOffsets;
import io.odradek.broker.coordinator.group.share.ShareProtocol;
import io.odradek.broker.coordinator.group.streams.StreamsGroup;
import io.odradek.broker.coordinator.group.streams.StreamsProtocol;
import io.odradek.broker.coordinator.runtime.CoordinatorEffects;
import io.odradek.broker.coordinator.runtime.CoordinatorStateMachine;
import io.odradek.broker.coordinator.runtime.CoordinatorStep;
import io.odradek.broker.coordinator.runtime.CoordinatorTimers;
import io.odradek.broker.coordinator.runtime.ReplyTo;
import io.odradek.broker.coordinator.runtime.StepTime;
import io.odradek.broker.coordinator.runtime.TransactionTopics;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ImageDelta;
import io.odradek.controller.image.event.CauseCode;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.coordinator.ConsumerGroupMetadataValue;
import io.odradek.wire.coordinator.CoordinatorRecord;
import io.odradek.wire.coordinator.GroupMetadataKey;
import io.odradek.wire.coordinator.GroupMetadataValue;
import io.odradek.wire.message.ConsumerGroupDescribeResponse;
import io.odradek.wire.message.ConsumerGroupHeartbeatRequest;
import io.odradek.wire.message.ConsumerGroupHeartbeatResponse;
import io.odradek.wire.message.DescribeGroupsResponse;
import io.odradek.wire.message.HeartbeatRequest;
import io.odradek.wire.message.HeartbeatResponse;
import io.odradek.wire.message.JoinGroupRequest;
import io.odradek.wire.message.JoinGroupResponse;
import io.odradek.wire.message.LeaveGroupRequest;
import io.odradek.wire.message.LeaveGroupResponse;
import io.odradek.wire.message.ListGroupsRequest;
import io.odradek.wire.message.ListGroupsResponse;
import io.odradek.wire.message.OffsetCommitRequest;
import io.odradek.wire.message.OffsetCommitResponse;
import io.odradek.wire.message.OffsetDeleteRequest;
import io.odradek.wire.message.OffsetDeleteResponse;
import io.odradek.wire.message.OffsetFetchRequest;
import io.odradek.wire.message.OffsetFetchResponse;
import io.odradek.wire.message.SyncGroupRequest;
import io.odradek.wire.message.SyncGroupResponse;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The state machine for the groups of one partition of {@code __consumer_offsets}. Confined to its event loop.
 *
 * <p>Dispatches each request to its group's protocol and turns a {@link GroupException} into an error response. Offsets
 * and consumer groups change only by replaying records. A classic group also changes in memory between two of its
 * records, as its protocol requires.
 */
public final class GroupCoordinator implements CoordinatorStateMachine, GroupRequests {
    /** The first OffsetCommit version that returns GROUP_ID_NOT_FOUND for a missing group. */
    private static final int COMMIT_GROUP_NOT_FOUND_VERSION = 9;

    /** The first OffsetCommit version that can carry a member epoch of the consumer protocol. */
    private static final short COMMIT_MEMBER_EPOCH_VERSION = 9;

    /** The first TxnOffsetCommit with GROUP_ID_NOT_FOUND and STALE_MEMBER_EPOCH. */
    private static final int TXN_COMMIT_EXACT_ERRORS_VERSION = 6;

    private final GroupMemory memory;
    private final RecordMemoryAccounting charges;
    private final GroupTable groups;
    private final CoordinatorTimers timers = new CoordinatorTimers();
    private final OffsetTable offsets;
    private final ClassicProtocol classic;
    private final ConsumerProtocol consumer;
    private final ShareProtocol share;
    private final StreamsProtocol streams;
    private final OffsetCommits commits;
    private final OffsetFetches fetches;
    private final OffsetDeletions deletions;
    private final OffsetExpiry expiry;
    private final DeletedTopicOffsetCleaner deletedTopics;
    private final RetainedOffsets retainedOffsets;
    private final GroupAdministration administration;
    private final Consumer<GroupEvent> events;

    public GroupCoordinator(
            GroupSettings settings, RandomGenerator random, Consumer<GroupEvent> events, GroupMemory memory) {
        this.memory = memory;
        this.charges = new RecordMemoryAccounting(memory);
        this.groups = new GroupTable(memory);
        this.offsets = new OffsetTable(memory.state()::charge);
        this.events = events;
        this.classic = new ClassicProtocol(
                settings.classic(), groups, timers, random, () -> events.accept(GroupEvent.CLASSIC_REBALANCE));
        this.consumer = new ConsumerProtocol(settings, groups, timers, random, classic);
        this.share = new ShareProtocol(settings.share(), groups, timers);
        this.administration = new GroupAdministration(groups, offsets, classic);
        this.streams = new StreamsProtocol(settings.streams(), groups, timers, administration::remove);
        this.commits = new OffsetCommits(settings.offsets(), () -> events.accept(GroupEvent.OFFSET_COMMITTED));
        this.retainedOffsets = new RetainedOffsets(offsets, timers);
        this.fetches = new OffsetFetches(offsets, retainedOffsets);
        this.deletions = new OffsetDeletions(offsets);
        this.deletedTopics = new DeletedTopicOffsetCleaner(offsets, timers);
        this.expiry = new OffsetExpiry(settings.offsets(), groups, offsets, timers, administration::remove);
    }

    @Override
    public void replay(CoordinatorRecord record) {
        if (record.key() instanceof GroupMetadataKey key) {
            classic.replay(key, record.value() instanceof GroupMetadataValue value ? value : null);
        } else {
            replayRecordDriven(record);
        }
    }

    /** Replays a record of the state that changes only through records, which is everything except classic groups. */
    private void replayRecordDriven(CoordinatorRecord record) {
        if (ConsumerProtocol.handles(record.key())) {
            consumer.replay(record);
        } else if (StreamsProtocol.handles(record.key())) {
            streams.replay(record);
        } else if (!share.replay(record)) {
            offsets.replay(record);
            return;
        }
        charges.replay(record);
    }

    @Override
    public void replayTransactional(long producerId, CoordinatorRecord record) {
        offsets.addPending(producerId, record);
    }

    @Override
    public void onTransactionEnd(long producerId, boolean commit) {
        offsets.completeTransaction(producerId, commit);
    }

    @Override
    public void onCompactedUntil(long timestampMs) {
        offsets.transactions().onMissingUntil(timestampMs);
    }

    /** The topics for which transactions have committed offsets. */
    public TransactionTopics.History transactionHistory(StepTime now) {
        return offsets.transactions().history(TransactionTopics.HORIZON_MS, now.wallMs());
    }

    private CoordinatorEffects replaying(CoordinatorEffects out) {
        return new ReplayingEffects(out, this::onAppended);
    }

    private void onAppended(CoordinatorRecord record) {
        if (record.value() instanceof ConsumerGroupMetadataValue) {
            events.accept(GroupEvent.CONSUMER_REBALANCE);
        }
        replayRecordDriven(record);
    }

    @Override
    public void loaded(ClusterImage image, StepTime now, CoordinatorEffects out) {
        memory.activate(image);
        CoordinatorEffects replaying = replaying(out);
        for (String groupId : offsets.groupIds()) {
            if (groups.find(groupId) == null) {
                classic.create(groupId, now);
            }
        }
        classic.loaded(now, replaying);
        consumer.loaded(image, now);
        share.loaded(image, now);
        streams.loaded(image, now, replaying);
        retainedOffsets.loaded(image, now, replaying);
        expiry.start(now);
    }

    @Override
    public void unloaded() {
        memory.close();
    }

    @Override
    public void onMetadata(ClusterImage image, ImageDelta delta, StepTime now, CoordinatorEffects out) {
        consumer.onMetadata(image, delta);
        share.onMetadata(image, delta, out);
        streams.onMetadata(image);
        deletedTopics.onMetadata(delta, now, replaying(out));
        retainedOffsets.onMetadata(delta, now, replaying(out));
    }

    @Override
    public OptionalLong nextDeadlineMs() {
        return timers.nextMs();
    }

    @Override
    public void onTime(StepTime now, CoordinatorEffects out) {
        timers.fire(now, replaying(out));
    }

    @Override
    public void joinGroup(
            RequestOrigin from,
            JoinGroupRequest request,
            ReplyTo<JoinGroupResponse> to,
            StepTime now,
            CoordinatorEffects out) {
        step(from, to, out, error -> ClassicProtocol.joinErrorResponse(from, request, error), effects -> {
            checkGroupId(request.groupId());
            classic.checkSession(request);
            groups.checkJoin(
                    request.groupId(), request.memberId(), request.groupInstanceId(), request.size(from.apiVersion()));
            Group group = groups.find(request.groupId());
            switch (group) {
                case null -> classic.joinGroup(null, from, request, to, now, effects);
                case ClassicGroup it -> classic.joinGroup(it, from, request, to, now, effects);
                case ConsumerGroup it when it.isEmpty() -> replaceEmptyGroup(it, from, request, to, now, effects);
                case ConsumerGroup it -> consumer.joinGroup(it, from, request, to, now, effects);
                case StreamsGroup it when it.isEmpty() -> replaceEmptyGroup(it, from, request, to, now, effects);
                default -> throw wrongGroupType(group, ErrorCode.INCONSISTENT_GROUP_PROTOCOL);
            }
        });
    }

    /** An empty group takes the protocol of the next member that joins; its offsets are retained. */
    private void replaceEmptyGroup(
            Group group,
            RequestOrigin from,
            JoinGroupRequest request,
            ReplyTo<JoinGroupResponse> to,
            StepTime now,
            CoordinatorEffects effects) {
        group.tombstones().forEach(effects::append);
        ClassicGroup successor = classic.create(group.groupId(), now);
        new GroupEvents(group.groupId(), effects)
                .converted(group.type(), GroupType.CLASSIC, CauseCode.MEMBER_JOINED.because(""));
        classic.joinGroup(successor, from, request, to, now, effects);
    }

    @Override
    public void syncGroup(
            RequestOrigin from,
            SyncGroupRequest request,
            ReplyTo<SyncGroupResponse> to,
            StepTime now,
            CoordinatorEffects out) {
        step(from, to, out, ClassicProtocol::syncErrorResponse, effects -> {
            if (!request.assignments().isEmpty()) {
                memory.checkUpdate(request.groupId(), request.size(from.apiVersion()));
            }
            switch (requireGroup(request.groupId())) {
                case ClassicGroup it -> classic.syncGroup(it, from, request, to, now, effects);
                case ConsumerGroup it -> consumer.syncGroup(it, request, to, now, effects);
                case Group it -> throw wrongGroupType(it, ErrorCode.UNKNOWN_MEMBER_ID);
            }
        });
    }

    @Override
    public void heartbeat(
            RequestOrigin from,
            HeartbeatRequest request,
            ReplyTo<HeartbeatResponse> to,
            StepTime now,
            CoordinatorEffects out) {
        step(
                from,
                to,
                out,
                error -> HeartbeatResponse.builder().errorCode(error.code()).build(),
                effects -> {
                    switch (requireGroup(request.groupId())) {
                        case ClassicGroup it -> classic.heartbeat(it, request, to, now, effects);
                        case ConsumerGroup it -> consumer.heartbeat(it, request, to, now, effects);
                        case Group it -> throw wrongGroupType(it, ErrorCode.UNKNOWN_MEMBER_ID);
                    }
                });
    }

    @Override
    public void leaveGroup(
            RequestOrigin from,
            LeaveGroupRequest request,
            ReplyTo<LeaveGroupResponse> to,
            StepTime now,
            CoordinatorEffects out) {
        step(from, to, out, error -> ClassicLeaveHandler.response(from, request, _ -> error), effects -> {
            switch (requireGroup(request.groupId())) {
                case ClassicGroup it -> classic.leaveGroup(it, from, request, to, now, effects);
                case ConsumerGroup it -> consumer.leaveGroup(it, from, request, to, now, effects);
                case Group it -> throw wrongGroupType(it, ErrorCode.UNKNOWN_MEMBER_ID);
            }
        });
    }

    @Override
    public void consumerGroupHeartbeat(
            RequestOrigin from,
            ConsumerGroupHeartbeatRequest request,
            ReplyTo<ConsumerGroupHeartbeatResponse> to,
            StepTime now,
            CoordinatorEffects out) {
        consumer.heartbeat(from, request, to, now, replaying(out).onBehalfOf(from.principal()));
    }

    @Override
    public <R> void share(CoordinatorStep<ShareProtocol, R> step, ReplyTo<R> to, StepTime now, CoordinatorEffects out) {
        step.run(share, to, now, replaying(out));
    }

    @Override
    public <R> void streams(
            CoordinatorStep<StreamsProtocol, R> step, ReplyTo<R> to, StepTime now, CoordinatorEffects out) {
        step.run(streams, to, now, replaying(out));
    }

    @Override
    public void offsetCommit(
            RequestOrigin from,
            OffsetCommitRequest request,
            ReplyTo<OffsetCommitResponse> to,
            StepTime now,
            CoordinatorEffects out) {
        step(from, to, out, error -> OffsetCommits.errorResponse(request, error), effects -> {
            Group group = groupForCommit(from.apiVersion() >= COMMIT_GROUP_NOT_FOUND_VERSION, request, now);
            group.checkOffsetCommit(request, from.apiVersion());
            if (group instanceof ClassicGroup it) {
                classic.renewSession(it, request.memberId(), now);
            }
            if (request.generationIdOrMemberEpoch() < 0) {
                OffsetEvents.reportReset(offsets, group, request, from.clientId(), commits::accepts, effects);
            }
            effects.reply(to, commits.commit(request, now, effects));
        });
    }

    @Override
    public void transactionalCommit(
            RequestOrigin from,
            OffsetCommitRequest request,
            ReplyTo<OffsetCommitResponse> to,
            StepTime now,
            CoordinatorEffects out) {
        try {
            boolean exactErrors = from.apiVersion() >= TXN_COMMIT_EXACT_ERRORS_VERSION;
            Group group = groupForCommit(exactErrors, request, now);
            boolean claimsMembership = request.generationIdOrMemberEpoch() >= 0
                    || !request.memberId().isEmpty()
                    || request.groupInstanceId() != null;
            if (claimsMembership || group.type() == GroupType.SHARE) {
                checkTransactionalCommit(group, request, exactErrors);
            }
            // Not replayed: the offsets take effect only if the transaction commits.
            out.reply(to, commits.commit(request, now, out));
        } catch (GroupException e) {
            out.reply(to, OffsetCommits.errorResponse(request, e.error()));
        }
    }

    /** Stores a cluster mirror's offsets. Replies with why some were not stored, or with an empty string. */
    public void commitMirrored(
            String groupId,
            List<MirroredOffsets.Offset> mirrored,
            MirroredOffsets rules,
            ReplyTo<String> to,
            StepTime now,
            CoordinatorEffects out) {
        List<MirroredOffsets.Offset> due = rules.due(offsets, groupId, mirrored, now);
        String problem = obstacleToMirroring(groupId, due);
        if (problem.isEmpty() && !due.isEmpty() && !rules.dryRun()) {
            try {
                var _ = groupForCommit(true, MirroredOffsets.asRequest(groupId, due), now);
                rules.write(groupId, due, now, replaying(out));
            } catch (GroupException e) {
                problem = String.valueOf(e.getMessage());
            }
        }
        boolean inUse = problem.isEmpty() && rules.isInUse(offsets, groupId, mirrored);
        out.reply(to, inUse ? "it has committed offsets of its own in this cluster" : problem);
    }

    private String obstacleToMirroring(String groupId, List<MirroredOffsets.Offset> due) {
        @Nullable Group existing = groups.find(groupId);
        if (existing != null && existing.type() == GroupType.SHARE) {
            return "it is a share group in this cluster";
        }
        if (existing != null
                && !existing.isEmpty()
                && due.stream()
                        .anyMatch(
                                offset -> existing.isSubscribedTo(offset.topic().name()))) {
            return "it has members in this cluster";
        }
        boolean fits = MirroredOffsets.asRequest(groupId, due).topics().stream()
                .flatMap(topic -> topic.partitions().stream())
                .allMatch(commits::accepts);
        return fits ? "" : "its offsets' metadata exceeds offset.metadata.max.bytes";
    }

    /** See {@link MirroredOffsets#lower}. */
    public void lowerMirrored(
            MirroredOffsets.Topic topic,
            List<Long> replacedFrom,
            Map<Integer, Long> rewoundEnds,
            BiPredicate<String, Integer> kept,
            MirroredOffsets rules,
            StepTime now,
            CoordinatorEffects out) {
        rules.lower(offsets, topic, replacedFrom, rewoundEnds, kept, now, replaying(out));
    }

    /** Passes on the committed offsets for these topics, by group. */
    public void forEachOffsets(Set<String> topics, OffsetsVisitor visitor) {
        for (String group : offsets.groupIds()) {
            offsets.of(group).forEach((topic, partitions) -> {
                if (topics.contains(topic)) {
                    visitor.visit(group, topic, partitions);
                }
            });
        }
    }

    /** Receives a group's offsets for one topic. It must not retain the map. */
    public interface OffsetsVisitor {
        void visit(String group, String topic, Map<Integer, CommittedOffset> partitions);
    }

    /** Validates the member, and maps the errors to those that producers understand. */
    private static void checkTransactionalCommit(Group group, OffsetCommitRequest request, boolean exactErrors) {
        try {
            group.checkOffsetCommit(request, COMMIT_MEMBER_EPOCH_VERSION);
        } catch (GroupException e) {
            if (e.error() == ErrorCode.STALE_MEMBER_EPOCH && !exactErrors) {
                throw new GroupException(ErrorCode.ILLEGAL_GENERATION, String.valueOf(e.getMessage()));
            }
            // The member has the current generation and only lacks its assignment, so it may finish its transaction.
            if (e.error() != ErrorCode.REBALANCE_IN_PROGRESS) {
                throw e;
            }
        }
    }

    /** Finds the group of an offset commit. A commit from a non-member creates the group if it is missing. */
    private Group groupForCommit(boolean reportsMissingGroup, OffsetCommitRequest request, StepTime now) {
        commits.checkSize(request);
        retainedOffsets.checkCommit(request, now);
        Group group = groups.find(request.groupId());
        if (group != null) {
            memory.checkCommit(request.groupId(), false, commits.growthBytes(request, offsets));
            return group;
        }
        if (request.generationIdOrMemberEpoch() < 0) {
            memory.checkCommit(request.groupId(), true, commits.growthBytes(request, offsets));
            return classic.create(request.groupId(), now);
        }
        throw new GroupException(
                reportsMissingGroup ? ErrorCode.GROUP_ID_NOT_FOUND : ErrorCode.ILLEGAL_GENERATION,
                "Group " + request.groupId() + " does not exist: the member must rejoin.");
    }

    @Override
    public void offsetFetch(
            RequestOrigin from,
            OffsetFetchRequest.OffsetFetchRequestGroup request,
            boolean requireStable,
            ReplyTo<OffsetFetchResponse.OffsetFetchResponseGroup> to,
            StepTime now,
            CoordinatorEffects out) {
        step(from, to, out, error -> OffsetFetches.errorResponse(request.groupId(), error), effects -> {
            Group group = groups.find(request.groupId());
            if (group != null) {
                group.checkOffsetFetch(request.memberId(), request.memberEpoch());
            }
            retainedOffsets.checkFetch(request, now);
            effects.reply(to, fetches.fetch(request, requireStable));
        });
    }

    @Override
    public void offsetDelete(
            RequestOrigin from,
            OffsetDeleteRequest request,
            ReplyTo<OffsetDeleteResponse> to,
            StepTime now,
            CoordinatorEffects out) {
        step(
                from,
                to,
                out,
                error -> OffsetDeleteResponse.builder().errorCode(error.code()).build(),
                effects -> {
                    Group group = groups.find(request.groupId());
                    if (group == null) {
                        throw groupNotFound(request.groupId());
                    }
                    effects.reply(to, deletions.delete(group, request, effects));
                });
    }

    /** The records that a backup needs: the committed offsets and the share groups, without members. */
    public List<CoordinatorRecord> snapshot() {
        return Stream.concat(share.snapshot().stream(), offsets.snapshot().stream())
                .toList();
    }

    public GroupCounts counts() {
        return new GroupCounts(
                groups.all().stream()
                        .collect(Collectors.groupingBy(
                                group -> new GroupCounts.TypeAndState(group.type(), group.stateName()),
                                Collectors.counting())),
                offsets.size());
    }

    /** The commit times of the groups that have members; at most {@code limit}. */
    public List<CommitTime> commitTimes(int limit) {
        return groups.all().stream()
                .filter(group -> group.size() > 0)
                .flatMap(group -> offsets.of(group.groupId()).entrySet().stream()
                        .flatMap(topic -> topic.getValue().entrySet().stream()
                                .filter(one -> !one.getValue().isHiddenUnder(topic.getKey()))
                                .map(one -> new CommitTime(
                                        group.groupId(),
                                        topic.getKey(),
                                        one.getKey(),
                                        one.getValue().commitTimestampMs()))))
                .limit(limit)
                .toList();
    }

    /** The member count and committed offsets of each group. */
    public List<GroupProgress> progress() {
        return groups.all().stream()
                .map(group -> new GroupProgress(group.groupId(), group.size(), offsets.positions(group.groupId())))
                .toList();
    }

    @Override
    public void listGroups(
            RequestOrigin from,
            ListGroupsRequest request,
            ReplyTo<List<ListGroupsResponse.ListedGroup>> to,
            StepTime now,
            CoordinatorEffects out) {
        out.reply(to, administration.list(request));
    }

    @Override
    public void describeGroup(
            RequestOrigin from,
            String groupId,
            ReplyTo<DescribeGroupsResponse.DescribedGroup> to,
            StepTime now,
            CoordinatorEffects out) {
        out.reply(to, administration.describe(from, groupId));
    }

    @Override
    public void describeConsumerGroup(
            RequestOrigin from,
            String groupId,
            ReplyTo<ConsumerGroupDescribeResponse.DescribedGroup> to,
            StepTime now,
            CoordinatorEffects out) {
        out.reply(to, consumer.describe(groupId, from.apiVersion()));
    }

    @Override
    public void deleteGroup(
            RequestOrigin from, String groupId, ReplyTo<ErrorCode> to, StepTime now, CoordinatorEffects out) {
        CoordinatorEffects effects = replaying(out).onBehalfOf(from.principal());
        effects.reply(to, administration.delete(groupId, effects));
    }

    private <R> void step(
            RequestOrigin from,
            ReplyTo<R> to,
            CoordinatorEffects out,
            Function<ErrorCode, R> errorResponse,
            Consumer<CoordinatorEffects> decision) {
        CoordinatorEffects effects = replaying(out).onBehalfOf(from.principal());
        try {
            decision.accept(effects);
        } catch (GroupException e) {
            effects.reply(to, errorResponse.apply(e.error()));
        }
    }

    /** Finds the group that a member's request names, or throws. */
    private Group requireGroup(String groupId) {
        checkGroupId(groupId);
        Group group = groups.find(groupId);
        if (group == null) {
            throw ClassicProtocol.unknownGroup(groupId);
        }
        return group;
    }

    private static void checkGroupId(String groupId) {
        if (groupId.isEmpty()) {
            throw new GroupException(ErrorCode.INVALID_GROUP_ID, "The group.id must not be empty.");
        }
    }

    private static GroupException wrongGroupType(Group group, ErrorCode error) {
        return new GroupException(
                error,
                "Group %s is of type %s: use another group.id."
                        .formatted(group.groupId(), group.type().displayName()));
    }

    private static GroupException groupNotFound(String groupId) {
        return new GroupException(ErrorCode.GROUP_ID_NOT_FOUND, "Group " + groupId + " does not exist.");
    }
}
