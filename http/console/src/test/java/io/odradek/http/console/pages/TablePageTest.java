package io.odradek.http.console.pages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.odradek.http.console.pages.GroupReader.Position;
import io.odradek.http.console.pages.TablePage.Row;
import io.odradek.http.console.pages.TablePage.Workers;
import io.odradek.wire.message.DescribeTablesResponse.DescribedTable;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

final class TablePageTest {
    private static final TopicPartition FIRST = new TopicPartition("t", 0);
    private static final TopicPartition SECOND = new TopicPartition("t", 1);
    private static final Map<TopicPartition, Long> ENDS = Map.of(FIRST, 50L, SECOND, 0L);
    private static final Map<String, Workers> GROUPS = Map.of(
            "running",
            new Workers(2, Map.of(FIRST, new Position(10, null), new TopicPartition("u", 0), new Position(1, null))),
            "empty",
            new Workers(0, Map.of()));

    private static DescribedTable.Builder table(String name, String state, String group) {
        return DescribedTable.builder()
                .name(name)
                .topic("t")
                .state(state)
                .active(true)
                .partitions(2)
                .group(group);
    }

    @Test
    void theLagIsThatOfTheGroupInAllPartitionsOfTheTopic() {
        DescribedTable table = table("a", "ACTIVE", "running").committedMs(7).build();
        assertEquals(new Row("a", "t", "ACTIVE", "", "running", 40L, 2, 7L), TablePage.row(table, GROUPS, ENDS));
        assertNull(TablePage.row(table, GROUPS, Map.of(FIRST, 50L)).lag(), "without an end offset");
        assertNull(TablePage.row(table, GROUPS, Map.of(FIRST, 50L, SECOND, 3L)).lag(), "without a position");
    }

    @Test
    void onlyAGroupThatIsKnownToBeEmptyIsAProblem() {
        assertEquals(
                new Row("a", "t", "ACTIVE", "No worker is running.", "empty", null, 0, null),
                TablePage.row(table("a", "ACTIVE", "empty").build(), GROUPS, ENDS));
        assertEquals(
                new Row("a", "t", "ACTIVE", "", "hidden", null, null, null),
                TablePage.row(table("a", "ACTIVE", "hidden").build(), GROUPS, ENDS));
        assertEquals(
                new Row("a", "t", "RETAINED", "", "empty", null, null, null),
                TablePage.row(table("a", "RETAINED", "empty").active(false).build(), GROUPS, ENDS));
    }

    @Test
    void problemsComeFirst() {
        List<DescribedTable> tables = List.of(
                table("a", "ACTIVE", "running").build(),
                table("b", "FAILING", "running").problem("down").build(),
                table("c", "ACTIVE", "empty").build(),
                table("d", "PENDING", "").build(),
                table("e", "STOPPED", "running").problem("gap").build());
        assertEquals(
                List.of("e", "b", "c", "d", "a"),
                TablePage.problemsFirst(tables, GROUPS)
                        .map(DescribedTable::name)
                        .toList());
    }
}
