package io.odradek.http.console.pages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.odradek.http.server.HttpError;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

final class PlanTextTest {
    @Test
    void replicaPlansAreParsedAsPeopleTypeThem() {
        var plan = ReplicaPlan.parse(" 2 : 3 1\r\n\r\n0=[1,2 ]\n1:\t2,\n");
        assertEquals(Map.of(0, List.of(1, 2), 1, List.of(2), 2, List.of(3, 1)), plan);
        assertEquals("0: 1, 2\n1: 2\n2: 3, 1", ReplicaPlan.format(plan));
    }

    @Test
    void invalidReplicaPlansAreRejected() {
        for (String text : List.of(
                "0", "0:", "0: a", "-1: 1", "0: 1, 1", "0: 1\n0: 2", "0: 99999999999", "0: " + "1 ".repeat(200_000))) {
            assertEquals(
                    400,
                    assertThrows(HttpError.class, () -> ReplicaPlan.parse(text)).status());
        }
        String tooMany = "0: 1\n".repeat(ReplicaPlan.MAX_PARTITIONS + 1);
        assertEquals(
                413,
                assertThrows(HttpError.class, () -> ReplicaPlan.parse(tooMany)).status());
    }

    @Test
    void offsetPlansKeepAll64Bits() {
        var plan = Map.of(new TopicPartition("a.b-c_d", 3), Long.MAX_VALUE, new TopicPartition("e", 0), 0L);
        assertEquals(plan, OffsetPlan.parse(OffsetPlan.format(plan)));
        for (String text : List.of("", "a:0", "a:0:-1", "a:0:9223372036854775808")) {
            assertThrows(HttpError.class, () -> OffsetPlan.parse(text), text);
        }
    }

    @Test
    void anOffsetPlanThatCannotBeSentBackIsRefusedAtThePreview() {
        var plan =
                IntStream.range(0, 100_000).boxed().collect(Collectors.toMap(p -> new TopicPartition("t", p), _ -> 0L));
        assertEquals(
                413,
                assertThrows(HttpError.class, () -> OffsetPlan.format(plan)).status());
    }
}
