package io.odradek.tools.explain;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.tools.explain.facts.BrokerReports;
import io.odradek.tools.explain.facts.ClusterSample;
import io.odradek.tools.explain.facts.ConsumerActivity;
import io.odradek.tools.explain.facts.GroupFacts;
import io.odradek.tools.explain.facts.LogFacts;
import io.odradek.tools.explain.facts.MissingFact;
import io.odradek.tools.explain.facts.TableFacts;
import io.odradek.wire.message.DescribeTablesResponse.DescribedTable;
import io.odradek.wire.message.DescribeTablesResponse.TableConfig;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class TableRulesTest {
    private final FactsFixture fixture = new FactsFixture();
    private final TopicPartition partition = fixture.partition("t", 1, List.of(1), 1);

    private static DescribedTable.Builder table(String state) {
        return DescribedTable.builder()
                .name("kafka.t")
                .topic("t")
                .state(state)
                .active(true)
                .partitions(1)
                .group(state.equals("PENDING") ? "" : "g");
    }

    /** The group stays at offset 10, and the log has the offsets from {@code start} to 50, all over a minute old. */
    private void group(boolean hasMember, long start, long commitAgeMs) {
        var member = new GroupFacts.Member("m", "worker", "host", Set.of(partition), false);
        var group = new GroupFacts("g", false, hasMember ? List.of(member) : List.of(), Map.of(partition, 10L));
        var commits = Map.of(new ConsumerActivity.GroupPartition("g", partition), commitAgeMs);
        var reports =
                new BrokerReports(Map.of(), Set.of(), new ConsumerActivity(Set.of(), Map.of(), commits, Map.of()));
        Map<TopicPartition, Long> ends = Map.of(partition, 50L);
        fixture.before = new ClusterSample(0, Map.of(), ends, ends, Map.of("g", group), Map.of(), reports);
        fixture.after = fixture.before;
        fixture.logs = new LogFacts(Map.of(partition, start), ends, List.of());
    }

    private void tables(DescribedTable.Builder table, long firstRecent) {
        fixture.tables = new TableFacts(List.of(table.build()), Map.of(partition, firstRecent));
    }

    private void assertAlarms(String expected) {
        assertEquals(expected, FactsFixture.alarms(fixture.rules().cluster()), "cluster");
        assertEquals(expected, FactsFixture.alarms(fixture.rules().topic("topic t")), "topic");
    }

    private String groupAlarms() {
        return FactsFixture.alarms(fixture.rules().group("g"));
    }

    @ParameterizedTest
    @CsvSource({
        "ACTIVE, '', true, ''",
        "ACTIVE, '', false, table-no-worker!",
        "FAILING, down, true, table-failing!",
        "FAILING, down, false, table-no-worker! table-failing!",
        "STOPPED, gap, false, table-stopped!",
        "RETAINED, '', false, ''",
        "DELETING, '', true, ''",
        "DELETING, '', false, table-deletion-stuck",
        "DELETING, denied, true, table-deletion-stuck",
        "OF_A_LATER_RELEASE, '', false, ''"
    })
    void theStateAndTheWorkersDecideTheCause(String state, String problem, boolean hasMember, String alarms) {
        group(hasMember, 0, 59_000);
        tables(table(state).problem(problem), 0);
        assertAlarms(alarms);
        assertEquals(alarms, groupAlarms());
    }

    @Test
    void aPendingTableHasNoGroupToBlame() {
        tables(table("PENDING"), 0);
        assertAlarms("table-pending");
        assertEquals(List.of(), fixture.tables.ofGroup("").tables());
    }

    @Test
    void aGroupThatCouldNotBeDescribedIsNotCalledEmpty() {
        tables(table("ACTIVE"), 0);
        assertAlarms("table-no-worker!");
        fixture.gaps.add(new MissingFact("consumer groups", "this user is not authorized", true));
        assertAlarms("not-authorized");
    }

    @ParameterizedTest
    @CsvSource({
        "60000, 360001, 11, table-behind",
        "60000, 360000, 11, ''",
        "60000, 9000000, 10, ''",
        "3600000, 360001, 11, ''"
    })
    void aTableIsBehindIfItsRecordsAndItsLastCommitAreOld(
            String targetLagMs, long commitAgeMs, long firstRecent, String alarms) {
        group(true, 0, commitAgeMs);
        tables(table("ACTIVE").configs(List.of(new TableConfig("iceberg.target.lag.ms", targetLagMs))), firstRecent);
        assertAlarms(alarms);
    }

    @Test
    void workersAreNotToldToResetTheirOffsets() {
        group(true, 30, 0);
        assertEquals("offset-out-of-range!", groupAlarms());
        tables(table("STOPPED").problem("Offsets 10 to 29 were deleted"), 0);
        assertEquals("table-stopped!", groupAlarms());
        Finding stopped = fixture.rules().cluster().getFirst();
        assertEquals(
                "Iceberg table kafka.t of topic t is stopped until you decide how it continues: Offsets 10 to 29 were deleted.",
                stopped.text());
        assertEquals(
                "bin/kafka-iceberg.sh --bootstrap-server b1:9092 --describe --table kafka.t",
                stopped.next().getLast());
    }

    @Test
    void aQuestionAboutTheTopicShowsTheLag() {
        group(true, 0, 0);
        tables(table("ACTIVE"), 0);
        assertEquals(
                List.of(
                        "Iceberg table kafka.t of topic t has a lag of 40 records on t-0. Workers collect records for 60 s before they commit."),
                fixture.rules().topic("topic t").stream()
                        .filter(one -> one.cause().equals("table-state"))
                        .map(Finding::text)
                        .toList());
    }
}
