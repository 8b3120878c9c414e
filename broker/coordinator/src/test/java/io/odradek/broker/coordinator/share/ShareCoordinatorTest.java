package io.odradek.broker.coordinator.share;

import static io.odradek.broker.coordinator.share.ShareCoordinator.NO_VERSION;
import static io.odradek.broker.coordinator.share.ShareCoordinator.READ_ONLY_EPOCH;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.broker.coordinator.group.consumer.Topics;
import io.odradek.broker.coordinator.runtime.CoordinatorEffects;
import io.odradek.broker.coordinator.runtime.ReplyTo;
import io.odradek.broker.coordinator.runtime.StepTime;
import io.odradek.broker.coordinator.share.DeliveryStatus.State;
import io.odradek.broker.limit.CoordinatorBudget;
import io.odradek.broker.limit.HeapBudget;
import io.odradek.controller.image.ClusterImage;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.coordinator.CoordinatorRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class ShareCoordinatorTest {
    private static final StepTime NOW = new StepTime(0, 0);
    private static final ClusterImage IMAGE = Topics.image(Map.of("jobs", 1));
    private static final SharePartitionKey KEY = new SharePartitionKey("workers", Topics.id("jobs"), 0);

    private final List<CoordinatorRecord> log = new ArrayList<>();
    private final CoordinatorEffects out = new CoordinatorEffects() {
        @Override
        public void append(CoordinatorRecord record) {
            log.add(record);
        }

        @Override
        public <R> void reply(ReplyTo<R> to, R response) {
            throw new AssertionError("unexpected response: " + response);
        }
    };
    private final ShareCoordinator coordinator = load(IMAGE);
    private final int stateEpoch =
            coordinator.read(KEY, 1, NO_VERSION, NOW, out).state().stateEpoch();

    @Test
    void onlyNewSharePartitionsAreRefusedUntilOthersAreDeleted() {
        var limited = new ShareCoordinator(new CoordinatorBudget(new HeapBudget("limit", 1_000), "").newAccount());
        log.forEach(limited::replay);
        limited.loaded(IMAGE, NOW, out);
        var other = new SharePartitionKey("others", KEY.topicId(), 0);
        assertEquals(
                ErrorCode.POLICY_VIOLATION,
                limited.read(other, 1, NO_VERSION, NOW, out).error());
        assertEquals(
                ErrorCode.POLICY_VIOLATION,
                limited.initialize(other, -1, 0, NOW, out).error());
        assertEquals(ErrorCode.NONE, limited.read(KEY, 2, NO_VERSION, NOW, out).error());
        limited.delete(KEY, out);
        assertEquals(
                ErrorCode.NONE, limited.read(other, 1, NO_VERSION, NOW, out).error());
    }

    @Test
    void aLeadersReadFencesEarlierLeadersAlsoAfterAFailover() {
        assertEquals(
                ErrorCode.NONE, coordinator.read(KEY, 2, NO_VERSION, NOW, out).error());
        assertEquals(ErrorCode.FENCED_LEADER_EPOCH, write(5, List.of()));
        assertEquals(
                ErrorCode.FENCED_LEADER_EPOCH,
                load(IMAGE).read(KEY, 1, NO_VERSION, NOW, out).error());
    }

    @Test
    void anOffsetResetFencesTheLeader() {
        assertEquals(ErrorCode.NONE, write(5, List.of()));
        assertEquals(
                ErrorCode.NONE, coordinator.initialize(KEY, -1, 2, NOW, out).error());
        assertEquals(ErrorCode.FENCED_STATE_EPOCH, write(6, List.of()));
        assertEquals(2, coordinator.summary(KEY).state().startOffset());
    }

    @Test
    void aReorderedWriteDoesNotRegressTheState() {
        List<OffsetSpan<DeliveryStatus>> later =
                List.of(released(3, 4, 2), new OffsetSpan<>(5, 6, DeliveryStatus.DONE));
        assertEquals(ErrorCode.NONE, write(3, later));
        assertEquals(ErrorCode.NONE, write(0, List.of(released(0, 6, 1))));
        assertEquals(
                new ShareState(stateEpoch, 1, 3, later),
                coordinator.summary(KEY).state());
    }

    @Test
    void aSnapshotNeedsNoEarlierRecords() {
        for (int i = 0; i < 6_000; i++) {
            assertEquals(ErrorCode.NONE, write(i, List.of(released(i + 2, i + 2, 1 + i % 3))));
        }
        assertTrue(coordinator.needsSnapshot());
        assertEquals(coordinator.summary(KEY), load(IMAGE).summary(KEY));
        log.subList(0, log.size() - 1).clear();
        coordinator.writeSnapshot(NOW, out);
        assertFalse(coordinator.needsSnapshot());
        assertEquals(coordinator.summary(KEY), load(IMAGE).summary(KEY));
    }

    @Test
    void anyCoordinatorReturnsTheChangesSinceAVersion() {
        write(0, List.of(released(1, 1, 1), released(3, 3, 1), released(5, 5, 1)));
        long version = readOnly(coordinator, NO_VERSION).version();
        write(0, List.of(released(3, 3, 2)));
        write(0, List.of(new OffsetSpan<>(3, 4, DeliveryStatus.DONE)));
        var changed = List.of(new OffsetSpan<>(3, 4, DeliveryStatus.DONE));
        assertEquals(changed, readOnly(coordinator, version).state().records());
        assertEquals(changed, readOnly(load(IMAGE), version).state().records());

        log.clear();
        coordinator.writeSnapshot(NOW, out);
        assertEquals(changed, readOnly(coordinator, version).state().records());
        assertEquals(coordinator.summary(KEY), readOnly(load(IMAGE), version), "its log does not reach back that far");
    }

    @Test
    void aVersionThatIsTooOldGetsTheWholeState() {
        write(0, List.of(released(1, 1, 1), released(3, 3, 1)));
        long version = readOnly(coordinator, NO_VERSION).version();
        write(0, List.of(released(1, 1, 2)));
        for (int count = 2; count < 5; count++) {
            write(0, List.of(released(3, 3, count)));
        }
        assertEquals(coordinator.summary(KEY), readOnly(coordinator, version));
    }

    @Test
    void aReadOnlyReadCreatesNoState() {
        coordinator.delete(KEY, out);
        int records = log.size();
        assertEquals(ShareState.NONE, readOnly(coordinator, NO_VERSION).state());
        assertEquals(records, log.size());
    }

    private ShareCoordinator.Outcome readOnly(ShareCoordinator at, long known) {
        return at.read(KEY, READ_ONLY_EPOCH, known, NOW, out);
    }

    @Test
    void aTopicThatWasDeletedMeanwhileIsDroppedAtLoading() {
        assertEquals(
                ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
                load(ClusterImage.EMPTY).summary(KEY).error());
        assertEquals(ShareState.NONE, load(IMAGE).summary(KEY).state());
    }

    @Test
    void spansBeyondTheChargedOnesAreStoredAndLeaveRoomForOtherGroups() {
        var spans = LongStream.range(0, 40_000)
                .mapToObj(i -> released(2 * i, 2 * i, 1))
                .toList();
        assertEquals(ErrorCode.NONE, write(0, spans));
        var limited = new ShareCoordinator(new CoordinatorBudget(new HeapBudget("limit", 500_000), "").newAccount());
        log.forEach(limited::replay);
        limited.loaded(IMAGE, NOW, out);

        assertEquals(spans, limited.summary(KEY).state().records());
        var other = new SharePartitionKey("others", KEY.topicId(), 0);
        assertEquals(
                ErrorCode.NONE, limited.read(other, 1, NO_VERSION, NOW, out).error());
    }

    private ShareCoordinator load(ClusterImage image) {
        ShareCoordinator loaded = new ShareCoordinator(CoordinatorBudget.unlimited());
        log.forEach(loaded::replay);
        loaded.loaded(image, NOW, out);
        return loaded;
    }

    private ErrorCode write(long start, List<OffsetSpan<DeliveryStatus>> records) {
        return coordinator
                .write(KEY, new ShareState(stateEpoch, 1, start, records), out)
                .error();
    }

    private static OffsetSpan<DeliveryStatus> released(long first, long last, int count) {
        return new OffsetSpan<>(first, last, new DeliveryStatus(State.AVAILABLE, count));
    }
}
