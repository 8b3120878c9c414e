package io.odradek.broker.coordinator.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.testing.Seeds;
import io.odradek.testing.VirtualTime;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.message.StreamsGroupDescribeResponse.DescribedGroup;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Members of a streams group join, leave, crash and lose responses while coordinators fail over. */
@VirtualTime
final class StreamsChurnTest {
    private static final int PARTITIONS = 7;

    private final TestCoordinator coordinator = new TestCoordinator();
    private final SortedMap<String, StreamsClient> clients = new TreeMap<>();

    static LongStream seeds() {
        return Seeds.stream(40);
    }

    @ParameterizedTest(name = "./test broker StreamsChurnTest -Dodradek.seed={0}")
    @MethodSource("seeds")
    void noTaskIsEverRunTwiceAndInTheEndEachIsRun(long seed) {
        Random random = new Random(seed);
        for (int step = 0; step < 1_000; step++) {
            if (step % 250 == 0) {
                coordinator.metadata(
                        StreamsClient.topics(PARTITIONS, "streams.num.standby.replicas", "" + random.nextInt(3)));
            }
            injectFault(random);
            assertExclusiveOwnership();
        }
        for (int round = 0; round < 100; round++) {
            coordinator.advanceMs(1_000);
            for (StreamsClient client : clients.values()) {
                client.lag = 0;
                assertEquals(ErrorCode.NONE, client.error());
                assertExclusiveOwnership();
            }
        }
        assertEquals("Stable", StreamsClient.describe(coordinator).groupState());
        var loads = clients.values().stream().mapToInt(it -> it.active().size()).summaryStatistics();
        assertEquals(2L * PARTITIONS, loads.getSum());
        assertTrue(loads.getMax() - loads.getMin() <= 1, loads::toString);
    }

    private void injectFault(Random random) {
        String id = "abc".charAt(random.nextInt(3)) + "" + random.nextInt(2);
        StreamsClient client = clients.computeIfAbsent(id, _ -> new StreamsClient(coordinator, id));
        coordinator.advanceMs(random.nextInt(100));
        switch (random.nextInt(40)) {
            case 0 -> client.leave(-1);
            case 1 -> client.reset();
            case 2 -> failOver();
            case 3, 4, 5 -> client.lag = List.of(-1L, 0L, 500_000L).get(random.nextInt(3));
            case 6, 7 -> {
                var _ = client.send();
                var _ = client.heartbeat();
            }
            default -> {
                var _ = client.heartbeat();
            }
        }
    }

    private void failOver() {
        DescribedGroup before = recorded();
        coordinator.failOver();
        assertEquals(before, recorded());
    }

    private DescribedGroup recorded() {
        DescribedGroup group = StreamsClient.describe(coordinator);
        return group.toBuilder()
                .members(group.members().stream()
                        .map(it -> it.toBuilder()
                                .taskOffsets(List.of())
                                .taskEndOffsets(List.of())
                                .build())
                        .toList())
                .build();
    }

    private void assertExclusiveOwnership() {
        Set<String> running = new HashSet<>();
        Set<String> open = new HashSet<>();
        for (StreamsClient client : clients.values()) {
            client.active().forEach(task -> assertTrue(running.add(task), () -> task + " runs twice"));
            Stream.of(client.active(), client.standby(), client.warmup())
                    .flatMap(List::stream)
                    .map(task -> task + " in " + client.process())
                    .forEach(task -> assertTrue(open.add(task), () -> task + " is open twice"));
        }
    }
}
