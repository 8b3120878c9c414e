package io.odradek.broker.coordinator.group;

import io.odradek.broker.coordinator.group.shared.GroupMemory;
import io.odradek.broker.coordinator.group.shared.GroupSettings;
import io.odradek.broker.coordinator.group.shared.RequestOrigin;
import io.odradek.broker.coordinator.group.shared.TopicVisibility;
import io.odradek.broker.coordinator.runtime.CoordinatorEffects;
import io.odradek.broker.coordinator.runtime.StepTime;
import io.odradek.broker.coordinator.runtime.ReplyTo;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ImageDelta;
import io.odradek.wire.coordinator.CoordinatorKey;
import io.odradek.wire.coordinator.CoordinatorRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A coordinator in virtual time, over a log in memory that holds bytes as a real one does. Commits
 * at once unless told to wait.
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

    /** Of whichever client sends the next requests. */
    TopicVisibility visibility = TopicVisibility.ALL;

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

    /** What a request does, given the coordinator, the time and where effects go. */
    interface Request<R> {
        void run(GroupRequests to, RequestOrigin from, ReplyTo<R> reply, StepTime now, CoordinatorEffects out);
    }

    <R> CapturedResponse<R> submit(int version, Request<R> request) {
        return submit(version, "client", request);
    }

    <R> CapturedResponse<R> submit(int version, String clientId, Request<R> request) {
        CapturedResponse<R> response = new CapturedResponse<>(version);
        request.run(
                coordinator,
                new RequestOrigin((short) version, clientId, "/10.0.0.1", visibility),
                response,
                now(),
                effects);
        commitAndReply();
        return response;
    }

    StepTime now() {
        return new StepTime(nowMs, WALL_MS + nowMs);
    }

    /** Lets time pass, from deadline to deadline. */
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

    /** From now on nothing is committed and nobody answered. */
    void holdCommits() {
        commits = false;
    }

    /** Commits what waited and goes on committing. */
    void releaseCommits() {
        commits = true;
        commitAndReply();
    }

    /** Another broker takes over, with what was committed. */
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

    /** Puts a record into the log that another version of a coordinator wrote. */
    void write(CoordinatorRecord record) {
        log.add(roundTrip(record));
        commitAndReply();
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

    /** A record as a reader of the log finds it. */
    static CoordinatorRecord roundTrip(CoordinatorRecord record) {
        return CoordinatorRecord.readGroup(record.keyBytes(), record.valueBytes())
                .orElseThrow();
    }
}
