package io.odradek.tools.transactions;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.tools.cli.TablePrinter;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import org.apache.kafka.clients.admin.ProducerState;
import org.apache.kafka.clients.admin.TransactionDescription;
import org.apache.kafka.clients.admin.TransactionListing;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

/** The tables of {@code kafka-transactions}, as Apache's command 4.4.0 printed them; rows are sorted in ours. */
final class TransactionTextTest {

    private static List<String> printed(List<String> headers, List<List<String>> rows) {
        StringWriter text = new StringWriter();
        TablePrinter.print(new PrintWriter(text), headers, rows);
        return text.toString().lines().toList();
    }

    @Test
    void transactionsAreListedByTheirIds() {
        assertEquals(
                List.of(
                        "TransactionalId\tCoordinator\tProducerId\tTransactionState\t",
                        "done           \t2          \t0         \tCompleteCommit  \t",
                        "idle           \t1          \t2         \tEmpty           \t",
                        "open-one       \t1          \t3         \tOngoing         \t"),
                printed(
                        TransactionText.LISTING,
                        TransactionText.listing(Map.of(
                                1,
                                List.of(
                                        new TransactionListing("open-one", 3, TransactionState.ONGOING),
                                        new TransactionListing("idle", 2, TransactionState.EMPTY)),
                                2,
                                List.of(new TransactionListing("done", 0, TransactionState.COMPLETE_COMMIT))))));
    }

    @Test
    void aTransactionIsDescribedWithItsPartitionsInOrder() {
        var ongoing = new TransactionDescription(
                1,
                TransactionState.ONGOING,
                3,
                0,
                3_600_000,
                OptionalLong.of(1_798_058_692_243L),
                Set.of(new TopicPartition("wool", 10), new TopicPartition("wool", 2), new TopicPartition("silk", 1)));
        assertEquals(
                List.of(
                        "CoordinatorId\tTransactionalId\tProducerId\tProducerEpoch\tTransactionState\tTransactionTimeoutMs\tCurrentTransactionStartTimeMs\tTransactionDurationMs\tTopicPartitions      \t",
                        "1            \topen-one       \t3         \t0            \tOngoing         \t3600000             \t1798058692243                \t13370                \tsilk-1,wool-2,wool-10\t"),
                printed(
                        TransactionText.DESCRIPTION,
                        List.of(TransactionText.description("open-one", ongoing, 1_798_058_705_613L))));
    }

    @Test
    void anIdWithoutATransactionHasNoTimes() {
        var idle = new TransactionDescription(1, TransactionState.EMPTY, 2, 0, 60_000, OptionalLong.empty(), Set.of());
        assertEquals(
                List.of("1", "idle", "2", "0", "Empty", "60000", "None", "None", ""),
                TransactionText.description("idle", idle, 1_798_058_705_613L));
    }

    @Test
    void producersShowWhetherTheyHaveATransactionOpen() {
        assertEquals(
                List.of(
                        "ProducerId\tProducerEpoch\tLatestCoordinatorEpoch\tLastSequence\tLastTimestamp\tCurrentTransactionStartOffset\t",
                        "0         \t1            \t0                     \t-1          \t1798058691795\tNone                         \t",
                        "3         \t0            \t-1                    \t0           \t1798058690646\t4                            \t"),
                printed(
                        TransactionText.PRODUCERS,
                        TransactionText.producers(List.of(
                                new ProducerState(3, 0, 0, 1_798_058_690_646L, OptionalInt.empty(), OptionalLong.of(4)),
                                new ProducerState(
                                        0, 1, -1, 1_798_058_691_795L, OptionalInt.of(0), OptionalLong.empty())))));
    }

    @Test
    void aHangingTransactionIsShownWithTheFieldsToAbortIt() {
        var producer = new ProducerState(777_777, 3, 0, 1_798_047_890_646L, OptionalInt.empty(), OptionalLong.of(1));
        var open = new OpenTransaction(new TopicPartition("wool", 1), producer, 1);
        assertEquals(
                List.of(
                        "Topic\tPartition\tProducerId\tProducerEpoch\tCoordinatorEpoch\tStartOffset\tLastTimestamp\tDuration(min)\t",
                        "wool \t1        \t777777    \t3            \t-1              \t1          \t1798047890646\t180          \t"),
                printed(
                        TransactionText.HANGING,
                        List.of(TransactionText.hanging(open, 1_798_047_890_646L + 180 * 60_000 + 59_999))));
    }
}
