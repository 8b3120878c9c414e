package io.odradek.sim;

import static io.odradek.sim.MirroredPair.ORDERS;
import static io.odradek.sim.MirroredPair.beginTransaction;
import static io.odradek.sim.MirroredPair.commit;
import static io.odradek.sim.MirroredPair.committedRecords;
import static io.odradek.sim.MirroredPair.transact;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.controller.image.CoordinatorTopics;
import io.odradek.sim.node.SimHost;
import io.odradek.testing.VirtualTime;
import io.odradek.wire.api.MirrorAction;
import io.odradek.wire.message.InitProducerIdResponse;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A fault holds back the cut of its own topic, and of those that share transactions with it. */
@VirtualTime
final class MirrorCutTest {
    private static final String SCRATCH = TopicFault.TOPIC;

    private final MirroredPair pair = new MirroredPair(Map.of());
    private final MirrorSite source = pair.source;
    private final MirrorSite copy = pair.copy;

    private void start(TopicFault fault) {
        fault.createTopic(source);
        transact(source, "shop", ORDERS);
        transact(source, "other", SCRATCH);
        pair.start();
        copy.await(() -> copy.describe().hasCut() ? "" : "there is no cut");
        copy.run(6_000);
    }

    private void failOver(boolean keepsAll) {
        copy.awaitCopy(source, ORDERS);
        copy.run(3_000);
        pair.faults.separate(true);
        pair.stop(options -> options.force(true).keepAllRecords(keepsAll));
    }

    @ParameterizedTest
    @EnumSource
    void anotherApplicationsFaultCostsAHealthyTopicNothing(TopicFault fault) {
        start(fault);
        var _ = fault.inject(source, copy);
        for (int i = 0; i < 5; i++) {
            transact(source, "shop", ORDERS);
        }
        failOver(false);
        assertEquals(6, committedRecords(copy, ORDERS));
        assertTrue(copy.describe(ORDERS).endedAtCut());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSharedTransactionHoldsATopicBackAndTheRecoveryPointShowsIt(boolean keepsAll) {
        start(TopicFault.PAUSED);
        copy.alter(MirrorAction.PAUSE, SCRATCH, false);
        transact(source, "shop", ORDERS, SCRATCH);
        transact(source, "shop", ORDERS);
        copy.run(20_000);
        pair.awaitProblem("'orders' with 'scratch'");
        var held = copy.describe(ORDERS).partitions().getFirst();
        assertEquals(List.of(6L, 0L, 2L), List.of(held.offset(), held.lagMs(), held.recoveryOffset()));
        assertTrue(held.recoveryMs() >= 20_000 && held.recoveryMs() < 23_000, held::toString);
        failOver(keepsAll);
        assertEquals(keepsAll ? 3 : 1, committedRecords(copy, ORDERS));
        assertEquals(!keepsAll, copy.describe(ORDERS).endedAtCut());
    }

    @Test
    void aSourceThatHasForgottenItsTransactionsHoldsAllTopicsBackAndSaysSo() {
        start(TopicFault.PAUSED);
        copy.alter(MirrorAction.PAUSE, SCRATCH, false);
        var _ = source.produce(SCRATCH, 0, source.batch(1, null, "new"));
        source.configure(CoordinatorTopics.TRANSACTIONS, "segment.ms", "100");
        source.configure(CoordinatorTopics.TRANSACTIONS, "min.cleanable.dirty.ratio", "0.01");
        for (int i = 0; i < 2; i++) {
            transact(source, "shop", ORDERS);
            source.run(500);
        }
        source.hosts.forEach(SimHost::kill);
        source.hosts.forEach(SimHost::start);
        transact(source, "shop", ORDERS);
        pair.awaitProblem("'orders' with 'scratch'");
        failOver(true);
        assertEquals(4, committedRecords(copy, ORDERS));
    }

    @Test
    void aTransactionThatWaitsForAnOfflinePartitionHoldsBackOnlyItsOwnTopics() {
        source.createTopic("audit", 1, Map.of());
        start(TopicFault.OFFLINE);
        InitProducerIdResponse stuck = beginTransaction(source, "other", SCRATCH, "audit");
        copy.run(2_000);
        var _ = TopicFault.OFFLINE.inject(source, copy);
        commit(source, "other", stuck);
        transact(source, "shop", ORDERS);
        failOver(false);
        assertEquals(
                List.of(2L, 1L, 0L),
                Stream.of(ORDERS, SCRATCH, "audit")
                        .map(topic -> committedRecords(copy, topic))
                        .toList());
    }

    @Test
    void topicsThatWaitTooLongGiveUpTheirCutAndTheOthersKeepTheirs() {
        source.createTopic("audit", 1, Map.of());
        copy.configureMirror(MirrorAction.ALTER, Map.of("cuts.timeout.ms", "10000"));
        start(TopicFault.PAUSED);
        copy.alter(MirrorAction.PAUSE, SCRATCH, false);
        transact(source, "other", SCRATCH, "audit");
        copy.run(15_000);
        assertEquals(
                List.of(true, false, false),
                Stream.of(ORDERS, SCRATCH, "audit")
                        .map(topic -> copy.describe(topic).hasCut())
                        .toList());
        copy.alter(MirrorAction.RESUME, SCRATCH, false);
        copy.await(() -> copy.describe().hasCut() ? "" : "the cut is not complete again");
    }
}
