package io.odradek.broker.coordinator.group;

import io.odradek.broker.coordinator.group.common.GroupMemory;
import io.odradek.broker.coordinator.group.common.GroupSettings;
import io.odradek.broker.coordinator.group.common.RequestOrigin;
import io.odradek.broker.coordinator.group.common.TopicVisibility;
import io.odradek.broker.coordinator.runtime.CoordinatorEffects;
import io.odradek.broker.coordinator.runtime.CoordinatorEvent;
import io.odradek.broker.coordinator.runtime.ReplyTo;
import io.odradek.broker.coordinator.runtime.StepTime;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ImageDelta;
import io.odradek.wire.coordinator.CoordinatorKey;
import io.odradek.wire.coordinator.CoordinatorRecord;
import io.odradek.wire.message.ShareGroupHeartbeatRequest;
import io.odradek.wire.message.ShareGroupHeartbeatResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A group coordinator in virtual time over an in-memory log that serializes its records like a real one. Commits
 * immediately unless {@link #holdCommits} was called.
 */
final class TestCoordinator {
    static final long WALL_MS = 1_700_000_000_000L;

    private record PendingReply<R>(ReplyTo<R> to, R response) {
        void send() {
            to.send(response);
        }
    }

    private final GroupSettings settings;
    private final Supplier<GroupMemory> memory;
    private final List<CoordinatorRecord> log = new ArrayList<>();
    private final List<PendingReply<?>> waiting = new ArrayList<>();
    private int committed;
    private boolean commits = true;
    private ClusterImage image = ClusterImage.EMPTY;
    private long nowMs;

    /** The topic visibility of the client that sends the next requests. */
    TopicVisibility visibility = TopicVisibility.ALL;

    final List<CoordinatorEvent> events = new ArrayList<>();

    private GroupCoordinator coordinator;

    private final CoordinatorEffects effects = new CoordinatorEffects() {
        @Override
        public void append(CoordinatorRecord record) {
            log.add(roundTrip(record));
        }

        @Override
        public <R> void reply(ReplyTo<R> to, R response) {
            waiting.add(new PendingReply<>(to, response));
        }

        @Override
        public void report(CoordinatorEvent event) {
            events.add(event);
        }
    };

    TestCoordinator() {
        this(new GroupSettings(
                GroupSettings.Classic.DEFAULTS, GroupSettings.Consumer.DEFAULTS, GroupSettings.Offsets.DEFAULTS));
    }

    TestCoordinator(GroupSettings settings) {
        this(settings, GroupMemory::unlimited);
    }

    TestCoordinator(GroupSettings settings, Supplier<GroupMemory> memory) {
        this.memory = memory;
        this.settings = settings;
        this.coordinator = new GroupCoordinator(settings, new Random(1), _ -> {}, memory.get());
        coordinator.loaded(image, now(), effects);
        commitAndReply();
    }

    /** Applies one request to the coordinator. */
    interface Request<R> {
        void run(GroupRequests to, RequestOrigin from, ReplyTo<R> reply, StepTime now, CoordinatorEffects out);
    }

    CapturedResponse<ShareGroupHeartbeatResponse> shareHeartbeat(ShareGroupHeartbeatRequest request) {
        return submit(
                1,
                (groups, from, reply, now, out) -> groups.share(
                        (share, to, at, effects) -> effects.reply(to, share.heartbeat(from, request, at, effects)),
                        reply,
                        now,
                        out));
    }

    <R> CapturedResponse<R> submit(int version, Request<R> request) {
        return submit(version, "client", request);
    }

    <R> CapturedResponse<R> submit(int version, String clientId, Request<R> request) {
        CapturedResponse<R> response = new CapturedResponse<>(version);
        request.run(
                coordinator,
                new RequestOrigin((short) version, clientId, "/10.0.0.1", visibility, "User:anna"),
                response,
                now(),
                effects);
        commitAndReply();
        return response;
    }

    StepTime now() {
        return new StepTime(nowMs, WALL_MS + nowMs);
    }

    /** Advances the time, firing each deadline in order. */
    void advanceMs(long ms) {
        long until = nowMs + ms;
        while (true) {
            long next = coordinator.nextDeadlineMs().orElse(Long.MAX_VALUE);
            if (next > until) {
                break;
            }
            nowMs = Math.max(nowMs, next);
            coordinator.onTime(now(), effects);
            commitAndReply();
        }
        nowMs = until;
    }

    void metadata(ClusterImage next) {
        ImageDelta delta = ImageDelta.between(image, next);
        image = next;
        coordinator.onMetadata(next, delta, now(), effects);
        commitAndReply();
    }

    /** Stops committing records and sending responses. */
    void holdCommits() {
        commits = false;
    }

    /** Commits the pending records and resumes committing. */
    void releaseCommits() {
        commits = true;
        commitAndReply();
    }

    /** Fails over to another broker, which loads only the committed records. */
    void failOver() {
        log.subList(committed, log.size()).clear();
        waiting.clear();
        commits = true;
        coordinator.unloaded();
        coordinator = new GroupCoordinator(settings, new Random(nowMs), _ -> {}, memory.get());
        log.forEach(coordinator::replay);
        coordinator.loaded(image, now(), effects);
        commitAndReply();
    }

    private void commitAndReply() {
        if (commits) {
            committed = log.size();
            List<PendingReply<?>> ready = List.copyOf(waiting);
            waiting.clear();
            ready.forEach(PendingReply::send);
        }
    }

    /** Appends a record as another coordinator version would have written it. */
    void write(CoordinatorRecord record) {
        log.add(roundTrip(record));
        commitAndReply();
    }

    /** Adds an offset that an open transaction has committed. It does not outlast a failover. */
    void addPending(long producerId, CoordinatorRecord record) {
        coordinator.replayTransactional(producerId, record);
    }

    void commitTransaction(long producerId) {
        coordinator.onTransactionEnd(producerId, true);
    }

    List<CoordinatorRecord> log() {
        return log;
    }

    /** The last record of the key, which may be a tombstone; null if there is none. */
    @Nullable
    CoordinatorRecord last(CoordinatorKey key) {
        return log.reversed().stream()
                .filter(r -> r.key().equals(key))
                .findFirst()
                .orElse(null);
    }

    /** Serializes and parses a record, as a reader of the log would see it. */
    static CoordinatorRecord roundTrip(CoordinatorRecord record) {
        return CoordinatorRecord.readGroup(record.keyBytes(), record.valueBytes())
                .orElseThrow();
    }
}
