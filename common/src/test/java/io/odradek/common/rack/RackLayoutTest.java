package io.odradek.common.rack;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RackLayoutTest {
    /** Each letter is one broker's rack, and a dash is none. The first {@code factor} brokers have the replicas. */
    @ParameterizedTest
    @CsvSource({
        "abc, 3, 2, ''",
        "abbc, 3, 2, b WRITES",
        "abbc, 3, 1, ''",
        "abbc, 3, 3, ''",
        "aab, 2, 1, a RECORDS",
        "aab, 2, 2, a RECORDS",
        "ab, 1, 1, ''",
        "aabb, 4, 2, ''",
        "bbaa, 4, 3, a WRITES",
        "aaa-, 3, 2, ''",
        "--ab, 3, 2, ''",
        "--ab, 2, 1, ''"
    })
    void aPartitionDependsOnARackWhoseLossIsWorseThanOneBrokers(String racks, int factor, int minIsr, String expected) {
        var layout = new RackLayout(IntStream.range(0, racks.length())
                .boxed()
                .collect(Collectors.toMap(
                        id -> id, id -> racks.substring(id, id + 1).replace("-", ""))));
        assertEquals(
                expected,
                layout.dependence(IntStream.range(0, factor).boxed().toList(), List.of(), minIsr)
                        .map(found -> found.rack() + " " + found.loss())
                        .orElse(""));
    }

    @Test
    void aReplicaThatIsBeingAddedDoesNotCount() {
        var layout = new RackLayout(Map.of(1, "a", 2, "a", 3, "b"));
        assertEquals(
                Optional.of(new RackLayout.Dependence("a", RackLayout.Loss.RECORDS)),
                layout.dependence(List.of(1, 2, 3), List.of(3), 1));
    }
}
