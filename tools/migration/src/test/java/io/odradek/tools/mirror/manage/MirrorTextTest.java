package io.odradek.tools.mirror.manage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.tools.cli.Json;
import io.odradek.wire.message.DescribeMirrorsResponse.DescribedConfig;
import io.odradek.wire.message.DescribeMirrorsResponse.DescribedEnd;
import io.odradek.wire.message.DescribeMirrorsResponse.DescribedMirror;
import io.odradek.wire.message.DescribeMirrorsResponse.DescribedPartition;
import io.odradek.wire.message.DescribeMirrorsResponse.DescribedTopic;
import io.odradek.wire.message.DescribeMirrorsResponse.DescribedTransaction;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

final class MirrorTextTest {
    private static String print(Consumer<MirrorText> action) {
        var written = new StringWriter();
        action.accept(new MirrorText(new PrintWriter(written)));
        return written.toString().replaceAll(" *\t", "|");
    }

    private static DescribedPartition ended(int index, long sourceOffset, long seenMs, boolean beyondCut) {
        return DescribedPartition.builder()
                .partition(index)
                .state("STOPPED")
                .offset(10)
                .sourceOffset(sourceOffset)
                .end(new DescribedEnd(seenMs, 10, 10, beyondCut, 0, List.of()))
                .build();
    }

    private static DescribedTopic failedOver(boolean atCut, DescribedPartition... partitions) {
        return DescribedTopic.builder()
                .name("t")
                .state("STOPPED")
                .forced(true)
                .endedAtCut(atCut)
                .partitions(List.of(partitions))
                .build();
    }

    @Test
    void aFailoverReportsWhatMayBeMissing() {
        DescribedPartition behind = ended(0, 15, 0, false).toBuilder()
                .discardedFrom(10)
                .discardedTo(12)
                .end(new DescribedEnd(0, 10, 7, false, 3, List.of(new DescribedTransaction(42, 1, 7))))
                .build();
        DescribedTopic topic = failedOver(true, behind, ended(1, 10, 1_000, false), ended(2, -1, -1, false)).toBuilder()
                .skippedGroups(List.of("shop: it has members"))
                .build();
        assertEquals("""

                Topic t is writable after a failover. Transactions are whole.
                  t-0: the first offset not copied is 10; the source ended at 15 on 1970-01-01T00:00:00Z, so offsets 10 to 14 are missing; later records are unknown
                  t-0: offsets 10 to 11 were moved to quarantine; kafka-dump-log.sh prints the files in the leader's .quarantine directory
                  t-0: aborted the transaction of producer 42 (epoch 1) that began at offset 7
                  t-0: aborted 2 more transactions
                  t-1: the first offset not copied is 10; the source ended at 10 on 1970-01-01T00:00:01Z, so nothing was missing then; later records are unknown
                  t-2: the first offset not copied is 10; the source's end is unknown, so any later record may be missing
                  Group offsets not stored: shop: it has members
                """, print(text -> text.report(topic)));
    }

    @Test
    void transactionsAreWholeOnlyIfEveryPartitionEndedAtTheCut() {
        for (DescribedTopic topic : List.of(
                failedOver(false, ended(0, 10, 0, false)),
                failedOver(true, ended(0, 10, 0, false), ended(1, 10, 0, true)))) {
            assertTrue(print(text -> text.report(topic)).contains("Transactions may be cut."), topic::toString);
        }
    }

    @Test
    void secretsAreHiddenAndTheSourceCannotForgeALine() {
        String forged = "a\nb" + (char) 0x1b + (char) 0x9b;
        DescribedPartition partition = DescribedPartition.builder()
                .state("FAILED")
                .sourceOffset(9)
                .offset(4)
                .message(forged)
                .build();
        DescribedMirror mirror = DescribedMirror.builder()
                .name("m")
                .sourceClusterId("c")
                .configs(List.of(new DescribedConfig("sasl.jaas.config", null)))
                .problems(List.of(forged))
                .topics(List.of(DescribedTopic.builder()
                        .name("t")
                        .state("MIRRORING")
                        .partitions(List.of(partition))
                        .build()))
                .build();
        assertEquals("""
                Mirror m of cluster c
                  sasl.jaas.config=[hidden]
                  A failover may cut transactions.
                  Problem: a?b??

                TOPIC|PARTITION|STATE|SOURCE-OFFSET|OFFSET|LAG|LAG-MS|MESSAGE|
                t|0|FAILED|9|4|5|-|a?b??|

                PARTITION|TRANSACTIONS|RECOVERY-OFFSET|RECOVERY-MS|
                t-0|may be cut|-|-|
                """, print(text -> text.describe(mirror)));
        String json = MirrorText.json(List.of(mirror), List.of());
        assertFalse(json.chars().anyMatch(Character::isISOControl), json);
        assertTrue(String.valueOf(Json.parse(json)).contains("problems=[" + forged + "]"), json);
    }
}
