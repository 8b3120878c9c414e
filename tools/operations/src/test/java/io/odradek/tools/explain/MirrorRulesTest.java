package io.odradek.tools.explain;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.wire.api.MirrorState;
import io.odradek.wire.message.DescribeMirrorsResponse;
import io.odradek.wire.message.DescribeMirrorsResponse.DescribedMirror;
import io.odradek.wire.message.DescribeMirrorsResponse.DescribedPartition;
import io.odradek.wire.message.DescribeMirrorsResponse.DescribedTopic;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class MirrorRulesTest {
    private static DescribedPartition partition(int index, MirrorState state, long lagMs, String message) {
        return DescribedPartition.builder()
                .partition(index)
                .state(state.name())
                .lagMs(lagMs)
                .message(message)
                .build();
    }

    private static MirrorRules rules(List<String> problems, DescribedPartition... partitions) {
        var orders = DescribedTopic.builder().name("orders").partitions(List.of(partitions));
        var mirror = DescribedMirror.builder().name("old").problems(problems).topics(List.of(orders.build()));
        return rules(DescribeMirrorsResponse.builder().mirrors(List.of(mirror.build())));
    }

    private static MirrorRules rules(DescribeMirrorsResponse.Builder described) {
        return new MirrorRules(described.build(), new SuggestedCommands("bin", "a:1", null));
    }

    private static String causes(List<Finding> findings) {
        return String.join(" ", findings.stream().map(Finding::cause).toList());
    }

    @ParameterizedTest
    @CsvSource({
        "MIRRORING, 60000, '', mirror-read-only",
        "MIRRORING, 60001, mirror-behind, mirror-behind mirror-read-only",
        "STOPPING, 60001, mirror-behind, mirror-behind mirror-read-only",
        "PAUSED, 60001, mirror-paused, mirror-paused mirror-read-only",
        "FAILED, 60001, mirror-failed, mirror-failed mirror-read-only",
        "STOPPED, -1, '', ''"
    })
    void eachStateHasOneCause(MirrorState state, long lagMs, String ofCluster, String ofTopic) {
        MirrorRules rules = rules(List.of(), partition(0, state, lagMs, ""));
        assertEquals(ofCluster, causes(rules.addToCluster(List.of())));
        assertEquals(ofTopic, causes(rules.addToTopic(List.of(), "orders", _ -> true)));
    }

    @ParameterizedTest
    @CsvSource({"1000, 61000, ''", "1000, 61001, mirror-cut-behind", "70000, 71000, mirror-behind", "0, -1, ''"})
    void aCutThatLagsBehindTheCopyIsACauseOfItsOwn(long lagMs, long recoveryMs, String cause) {
        DescribedPartition copy = partition(0, MirrorState.MIRRORING, lagMs, "").toBuilder()
                .recoveryMs(recoveryMs)
                .build();
        assertEquals(cause, causes(rules(List.of(), copy).addToCluster(List.of())));
    }

    @Test
    void aFencedTopicExplainsWhyItRefusesWrites() {
        MirrorRules rules = rules(DescribeMirrorsResponse.builder()
                .fencedTopics(List.of(new DescribeMirrorsResponse.FencedTopic("orders", "other"))));
        assertEquals("topic-fenced", causes(rules.addToTopic(List.of(), "orders", _ -> true)));
        assertEquals("", causes(rules.addToTopic(List.of(), "payments", _ -> true)));
    }

    @Test
    void aQuestionCoversOnlyItsPartitions() {
        MirrorRules rules = rules(
                List.of("Group offsets do not follow"),
                partition(0, MirrorState.FAILED, 0, "The source was truncated"),
                partition(1, MirrorState.MIRRORING, 90_000, "The source is unreachable."),
                partition(2, MirrorState.MIRRORING, 70_000, ""));
        assertEquals(
                List.of(
                        "Mirror old cannot copy orders-0. orders-0: The source was truncated.",
                        "Mirror old is up to 90 s behind its source in 2 partitions (orders-1, orders-2), which a failover would lose. orders-1: The source is unreachable.",
                        "Mirror old: Group offsets do not follow."),
                rules.addToCluster(List.of()).stream().map(Finding::text).toList());
        assertEquals(
                "mirror-behind mirror-incomplete mirror-read-only",
                causes(rules.addToTopic(List.of(), "orders", index -> index == 2)));
        assertEquals("", causes(rules.addToTopic(List.of(), "other", _ -> true)));
    }
}
