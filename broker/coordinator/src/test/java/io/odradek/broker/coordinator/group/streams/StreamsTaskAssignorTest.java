package io.odradek.broker.coordinator.group.streams;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.testing.Seeds;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests the streams task assignor. A member's id is its process's letter and a number. */
final class StreamsTaskAssignorTest {
    private final SortedMap<String, TaskAssignment> targets = new TreeMap<>();
    private TaskAssignmentConfig config = new TaskAssignmentConfig(0, 2, 0, List.of());
    private List<Task> stateful = tasks("s", 6);
    private List<Task> stateless = List.of();
    private Map<String, String> zones = Map.of();

    @Test
    void tasksWithStateMoveOnlyAfterAWarmUpAndFewAtATime() {
        join("a1");
        join("b1");
        assertEquals(List.of(0, 2), List.of(count("b1", TaskRole.ACTIVE), count("b1", TaskRole.WARMUP)));
        assign(true);
        assertEquals(List.of(2, 1), List.of(count("b1", TaskRole.ACTIVE), count("b1", TaskRole.WARMUP)));
        assign(true);
        assertEquals(List.of(3, 0), List.of(count("b1", TaskRole.ACTIVE), count("b1", TaskRole.WARMUP)));
    }

    @Test
    void withinAProcessTasksMoveAtOnce() {
        join("a1");
        join("a2");
        assertEquals(3, count("a2", TaskRole.ACTIVE));
    }

    @Test
    void fewTasksAreSharedByProcessesAndNotOnlyByMembers() {
        stateful = List.of();
        stateless = tasks("p", 2);
        join("a1", "a2");
        join("b1", "b2");
        assertEquals(1, count("b1", TaskRole.ACTIVE) + count("b2", TaskRole.ACTIVE));
    }

    @Test
    void theStandbyTakesOverWhenTheOwnerIsGone() {
        config = new TaskAssignmentConfig(1, 2, 0, List.of());
        join("a1", "b1", "c1");
        Map<String, TaskAssignment> before = Map.copyOf(targets);
        targets.remove("a1");
        assign(false);
        before.forEach((id, had) -> assertTrue(of(id).in(TaskRole.ACTIVE).allMatch(had::has), id));
        assertEquals(6, count("b1", TaskRole.ACTIVE) + count("c1", TaskRole.ACTIVE));
    }

    @Test
    void aStandbyIsInAnotherZone() {
        config = new TaskAssignmentConfig(1, 0, 0, List.of("zone"));
        zones = Map.of("a1", "east", "b1", "east", "c1", "east", "d1", "west");
        join("a1", "b1", "c1");
        join("d1");
        for (Task task : stateful) {
            List<String> holders = holders(task);
            assertNotEquals(zones.get(holders.getFirst()), zones.get(holders.getLast()), task::toString);
        }
    }

    @Test
    void randomMembershipChangesConvergeToAStableBalancedAssignment() {
        for (long seed : Seeds.stream(300).toArray()) {
            String replay = "./test broker StreamsTaskAssignorTest -Dodradek.seed=" + seed;
            Random random = new Random(seed);
            targets.clear();
            config = new TaskAssignmentConfig(random.nextInt(3), random.nextInt(4), 0, List.of());
            stateful = tasks("s", random.nextInt(25));
            stateless = tasks("p", random.nextInt(10));
            for (int change = 0; change < 15; change++) {
                String id = "abcde".charAt(random.nextInt(5)) + "" + random.nextInt(3);
                if (targets.size() < 2 || targets.remove(id) == null) {
                    targets.putIfAbsent(id, TaskAssignment.NONE);
                }
                assign(false);
                assertValid(replay);
                if (random.nextBoolean()) {
                    assertSettles(replay);
                }
            }
        }
    }

    private void assertSettles(String run) {
        for (int round = 0; targets.keySet().stream().anyMatch(id -> count(id, TaskRole.WARMUP) > 0); round++) {
            assertTrue(round <= stateful.size(), run);
            assign(true);
            assertValid(run);
        }
        var loads = targets.keySet().stream()
                .mapToInt(id -> count(id, TaskRole.ACTIVE))
                .summaryStatistics();
        assertTrue(loads.getMax() - loads.getMin() <= 1, run);
        Map<String, List<Task>> before = active();
        assign(false);
        assertEquals(before, active(), run);
    }

    private void assertValid(String run) {
        long processes = targets.keySet().stream()
                .map(StreamsTaskAssignorTest::process)
                .distinct()
                .count();
        for (Task task : Stream.concat(stateful.stream(), stateless.stream()).toList()) {
            List<String> holders = holders(task);
            long warming = holders.stream()
                    .filter(id -> of(id).roles().get(task) == TaskRole.WARMUP)
                    .count();
            assertEquals(1, holders.stream().filter(id -> of(id).runs(task)).count(), run);
            assertEquals(
                    holders.size(),
                    holders.stream()
                            .map(StreamsTaskAssignorTest::process)
                            .distinct()
                            .count(),
                    run);
            long copies = stateful.contains(task) ? Math.min(processes, 1 + warming + config.standbys()) : 1;
            assertEquals(copies, holders.size(), run);
        }
        assertTrue(
                targets.keySet().stream()
                                .mapToInt(id -> count(id, TaskRole.WARMUP))
                                .sum()
                        <= config.warmups(),
                run);
    }

    private void join(String... ids) {
        Stream.of(ids).forEach(id -> targets.put(id, TaskAssignment.NONE));
        assign(false);
    }

    private void assign(boolean copiesAreWarm) {
        List<StreamsMemberSpec> members = targets.keySet().stream()
                .map(id -> new StreamsMemberSpec(
                        id,
                        process(id),
                        Map.of("zone", zones.getOrDefault(id, "")),
                        of(id),
                        Set.of(),
                        task -> copiesAreWarm && of(id).has(task)))
                .toList();
        TaskAssignmentDraft draft = StreamsTaskAssignor.assign(members, stateful, stateless, config);
        targets.replaceAll((id, _) -> draft.of(id));
    }

    private Map<String, List<Task>> active() {
        return targets.keySet().stream()
                .collect(Collectors.toMap(
                        id -> id, id -> of(id).in(TaskRole.ACTIVE).toList()));
    }

    private List<String> holders(Task task) {
        return targets.keySet().stream().filter(id -> of(id).has(task)).toList();
    }

    private TaskAssignment of(String id) {
        return targets.getOrDefault(id, TaskAssignment.NONE);
    }

    private int count(String id, TaskRole role) {
        return (int) of(id).in(role).count();
    }

    private static String process(String id) {
        return id.substring(0, 1);
    }

    private static List<Task> tasks(String subtopology, int count) {
        return IntStream.range(0, count).mapToObj(p -> new Task(subtopology, p)).toList();
    }
}
