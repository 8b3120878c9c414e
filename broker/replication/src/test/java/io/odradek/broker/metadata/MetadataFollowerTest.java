package io.odradek.broker.metadata;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.broker.support.ManualShard;
import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ImageRecords;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.TopicImage;
import io.odradek.wire.control.Change;
import io.odradek.wire.control.MetadataUpdate;
import io.odradek.wire.control.SnapshotPart;
import io.odradek.wire.control.metadata.PartitionChangeRecord;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import io.odradek.wire.upgrade.ReleaseLevels;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.pcollections.TreePVector;

final class MetadataFollowerTest {
    private static final long RETRY_MS = 20;

    private final ManualShard shard = new ManualShard();
    private final FakeTransport transport = new FakeTransport();
    private final MetadataView view = new MetadataView();
    private final List<Throwable> fatal = new ArrayList<>();
    private final MetadataFollower follower =
            new MetadataFollower(shard, transport, view, "cluster", 1, RETRY_MS, fatal::add);

    private static TopicImage topic(String name, long id) {
        return new TopicImage(
                new UUID(9, id),
                name,
                TreePVector.singleton(new PartitionImage(
                        0, List.of(1), List.of(1), List.of(), List.of(), List.of(), List.of(), 1, 0, 0, false)));
    }

    private void start() {
        follower.start();
        shard.run();
    }

    private void receive(MetadataUpdate.Builder update) {
        transport.metadata.getLast().listener.onMessage(update.build());
        shard.run();
    }

    private void snapshot(long offset, boolean first, boolean last, List<MetadataRecord> records) {
        receive(MetadataUpdate.newBuilder()
                .setSnapshot(SnapshotPart.newBuilder()
                        .setOffset(offset)
                        .setTerm(1)
                        .setFirst(first)
                        .setLast(last)
                        .addAllRecords(records)));
    }

    private void change(long offset, List<MetadataRecord> records) {
        receive(MetadataUpdate.newBuilder()
                .setChange(Change.newBuilder().setOffset(offset).setTerm(1).addAllRecords(records)));
    }

    @Test
    void anUnknownRecordStopsTheBrokerBeforeItActsOnPartialMetadata() {
        start();
        snapshot(5, true, true, List.of(MetadataRecord.getDefaultInstance()));
        assertEquals(-1, view.current().offset());
        assertEquals(1, fatal.size());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aBrokerJoinsNoneOfAnOlderReleaseUnlessTheControllerKeepsThemOut(boolean currentController) {
        start();
        var older = new BrokerImage(2, 1, new UUID(1, 2), List.of(), "", false, false, List.of());
        receive(MetadataUpdate.newBuilder()
                .setSnapshot(SnapshotPart.newBuilder()
                        .setOffset(5)
                        .setFirst(true)
                        .setLast(true)
                        .setRelease(currentController ? ReleaseLevels.OF_CONTROLLER : 0)
                        .addRecords(ImageRecords.broker(older))));
        assertEquals(currentController ? 5 : -1, view.current().offset());
        assertEquals(!currentController, fatal.toString().contains("brokers [2] run 0.4.0 or earlier"));
    }

    @Test
    void snapshotIsPublishedOnlyWhenComplete() {
        start();
        snapshot(5, true, false, ImageRecords.topic(topic("a", 1)));
        assertEquals(-1, view.current().offset());
        snapshot(5, false, true, ImageRecords.topic(topic("b", 2)));
        assertEquals(5, view.current().offset());
        assertEquals(2, view.current().topics().size());
    }

    @Test
    void changesApplyInOrderAndOldOnesAreSkipped() {
        List<Long> seen = new ArrayList<>();
        view.addListener((image, delta) -> seen.add(image.offset()));
        start();
        change(1, ImageRecords.topic(topic("a", 1)));
        change(1, ImageRecords.topic(topic("a", 1)));
        change(4, ImageRecords.topic(topic("b", 2)));
        assertEquals(List.of(1L, 4L), seen);
        assertTrue(view.current().topic("b").isPresent());
    }

    @Test
    void aBrokenStreamIsReopenedWhereItEnded() {
        start();
        assertEquals(-1, transport.metadata.getLast().last().getAfterOffset());
        change(7, ImageRecords.topic(topic("a", 1)));
        transport.metadata.getLast().listener.onEnded("reset");
        shard.advanceMs(RETRY_MS);
        assertEquals(2, transport.metadata.size());
        assertEquals(7, transport.metadata.getLast().last().getAfterOffset());
    }

    @Test
    void stalledStreamIsReopened() {
        start();
        change(7, ImageRecords.topic(topic("a", 1)));
        follower.onCommittedOffset(7);
        shard.advanceMs(MetadataFollower.STALL_TIMEOUT_MS);
        assertEquals(1, transport.metadata.size(), "it is caught up");
        follower.onCommittedOffset(8);
        change(8, ImageRecords.topic(topic("b", 2)));
        shard.advanceMs(MetadataFollower.STALL_TIMEOUT_MS);
        assertEquals(1, transport.metadata.size(), "the metadata arrived");
        follower.onCommittedOffset(9);
        shard.advanceMs(MetadataFollower.STALL_TIMEOUT_MS);
        assertTrue(transport.metadata.getFirst().cancelled);
        assertEquals(2, transport.metadata.size());
        assertEquals(8, transport.metadata.getLast().last().getAfterOffset());
    }

    @Test
    void interruptedSnapshotIsDiscarded() {
        start();
        snapshot(5, true, false, ImageRecords.topic(topic("a", 1)));
        transport.metadata.getLast().listener.onEnded("reset");
        shard.advanceMs(RETRY_MS);
        snapshot(6, true, true, ImageRecords.topic(topic("b", 2)));
        assertEquals(1, view.current().topics().size());
        assertEquals(ClusterImage.EMPTY.configs(), view.current().configs());
    }

    @Test
    void inconsistentMetadataIsFatal() {
        start();
        change(
                1,
                List.of(MetadataRecord.newBuilder()
                        .setPartitionChange(PartitionChangeRecord.getDefaultInstance())
                        .build()));
        assertEquals(1, fatal.size());
        assertEquals(-1, view.current().offset());
    }
}
