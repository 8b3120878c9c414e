package io.odradek.broker.coordinator.share;

import static io.odradek.broker.coordinator.share.ShareCoordinator.NO_MARK;
import static io.odradek.broker.coordinator.share.ShareCoordinator.ONLOOKER;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.broker.coordinator.group.consumer.Topics;
import io.odradek.broker.coordinator.runtime.Effects;
import io.odradek.broker.coordinator.runtime.Now;
import io.odradek.broker.coordinator.runtime.ReplyTo;
import io.odradek.broker.coordinator.share.Delivery.State;
import io.odradek.broker.limit.CoordinatorBudget;
import io.odradek.broker.limit.HeapBudget;
import io.odradek.controller.image.ClusterImage;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.coordinator.CoordinatorRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class ShareCoordinatorTest {
    private static final Now NOW = new Now(0, 0);
    private static final ClusterImage IMAGE = Topics.image(Map.of("jobs", 1));
    private static final ShareKey KEY = new ShareKey("workers", Topics.id("jobs"), 0);

    private final List<CoordinatorRecord> log = new ArrayList<>();
    private final Effects out = new Effects() {
        @Override
        public void append(CoordinatorRecord record) {
            log.add(record);
        }

        @Override
        public <R> void reply(ReplyTo<R> to, R answer) {
            throw new AssertionError("nobody waits for " + answer);
        }
    };
    private final ShareCoordinator coordinator = load(IMAGE);
    private final int stateEpoch =
            coordinator.read(KEY, 1, NO_MARK, NOW, out).state().stateEpoch();

    @Test
    void onlyNewSharePartitionsAreRefusedUntilOthersAreDeleted() {
        var limited = new ShareCoordinator(new CoordinatorBudget(new HeapBudget("limit", 1_000), "").newAccount());
        log.forEach(limited::replay);
        limited.loaded(IMAGE, NOW, out);
        var other = new ShareKey("others", KEY.topicId(), 0);
        assertEquals(
                ErrorCode.POLICY_VIOLATION,
                limited.read(other, 1, NO_MARK, NOW, out).error());
        assertEquals(
                ErrorCode.POLICY_VIOLATION,
                limited.initialize(other, -1, 0, NOW, out).error());
        assertEquals(ErrorCode.NONE, limited.read(KEY, 2, NO_MARK, NOW, out).error());
        limited.delete(KEY, out);
        assertEquals(ErrorCode.NONE, limited.read(other, 1, NO_MARK, NOW, out).error());
    }

    @Test
    void aLeaderThatReadsFencesThoseBeforeItAlsoAfterAFailover() {
        assertEquals(ErrorCode.NONE, coordinator.read(KEY, 2, NO_MARK, NOW, out).error());
        assertEquals(ErrorCode.FENCED_LEADER_EPOCH, write(5, List.of()));
        assertEquals(
                ErrorCode.FENCED_LEADER_EPOCH,
                load(IMAGE).read(KEY, 1, NO_MARK, NOW, out).error());
    }

    @Test
    void anOperatorsNewStartFencesTheLeader() {
        assertEquals(ErrorCode.NONE, write(5, List.of()));
        assertEquals(
                ErrorCode.NONE, coordinator.initialize(KEY, -1, 2, NOW, out).error());
        assertEquals(ErrorCode.FENCED_STATE_EPOCH, write(6, List.of()));
        assertEquals(2, coordinator.summary(KEY).state().startOffset());
    }

    @Test
    void anOvertakenWriteTakesNothingBack() {
        List<Span<Delivery>> later = List.of(released(3, 4, 2), new Span<>(5, 6, Delivery.DONE));
        assertEquals(ErrorCode.NONE, write(3, later));
        assertEquals(ErrorCode.NONE, write(0, List.of(released(0, 6, 1))));
        assertEquals(
                new ShareState(stateEpoch, 1, 3, later),
                coordinator.summary(KEY).state());
    }

    @Test
    void whatIsRestatedNeedsNothingOfTheLogBeforeIt() {
        for (int i = 0; i < 6_000; i++) {
            assertEquals(ErrorCode.NONE, write(i, List.of(released(i + 2, i + 2, 1 + i % 3))));
        }
        assertTrue(coordinator.wantsToRestate());
        assertEquals(coordinator.summary(KEY), load(IMAGE).summary(KEY));
        log.subList(0, log.size() - 1).clear();
        coordinator.restate(NOW, out);
        assertFalse(coordinator.wantsToRestate());
        assertEquals(coordinator.summary(KEY), load(IMAGE).summary(KEY));
    }

    @Test
    void whoKnowsAMarkIsToldWhatHasChangedSinceByAnyCoordinator() {
        write(0, List.of(released(1, 1, 1), released(3, 3, 1), released(5, 5, 1)));
        long mark = look(coordinator, NO_MARK).mark();
        write(0, List.of(released(3, 3, 2)));
        write(0, List.of(new Span<>(3, 4, Delivery.DONE)));
        var changed = List.of(new Span<>(3, 4, Delivery.DONE));
        assertEquals(changed, look(coordinator, mark).state().records());
        assertEquals(changed, look(load(IMAGE), mark).state().records());

        log.clear();
        coordinator.restate(NOW, out);
        assertEquals(changed, look(coordinator, mark).state().records());
        assertEquals(coordinator.summary(KEY), look(load(IMAGE), mark), "its log does not go back so far");
    }

    @Test
    void aMarkThatIsTooOldBringsTheWholeState() {
        write(0, List.of(released(1, 1, 1), released(3, 3, 1)));
        long mark = look(coordinator, NO_MARK).mark();
        write(0, List.of(released(1, 1, 2)));
        for (int count = 2; count < 5; count++) {
            write(0, List.of(released(3, 3, count)));
        }
        assertEquals(coordinator.summary(KEY), look(coordinator, mark));
    }

    @Test
    void anOnlookerBeginsNothing() {
        coordinator.delete(KEY, out);
        int records = log.size();
        assertEquals(ShareState.NONE, look(coordinator, NO_MARK).state());
        assertEquals(records, log.size());
    }

    private ShareCoordinator.Outcome look(ShareCoordinator at, long known) {
        return at.read(KEY, ONLOOKER, known, NOW, out);
    }

    @Test
    void aTopicThatWasDeletedMeanwhileIsDroppedAtLoading() {
        assertEquals(
                ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
                load(ClusterImage.EMPTY).summary(KEY).error());
        assertEquals(ShareState.NONE, load(IMAGE).summary(KEY).state());
    }

    private ShareCoordinator load(ClusterImage image) {
        ShareCoordinator loaded = new ShareCoordinator();
        log.forEach(loaded::replay);
        loaded.loaded(image, NOW, out);
        return loaded;
    }

    private ErrorCode write(long start, List<Span<Delivery>> records) {
        return coordinator
                .write(KEY, new ShareState(stateEpoch, 1, start, records), out)
                .error();
    }

    private static Span<Delivery> released(long first, long last, int count) {
        return new Span<>(first, last, new Delivery(State.AVAILABLE, count));
    }
}
