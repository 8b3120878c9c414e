package io.odradek.broker.health;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.common.rack.IsrRequirement;
import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ImageRecords;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.TopicImage;
import io.odradek.controller.image.Uuids;
import io.odradek.wire.message.DescribeQuorumResponse.ReplicaState;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.pcollections.TreePVector;

final class HealthTest {
    private static List<Integer> ids(String digits) {
        return digits.chars().mapToObj(digit -> digit - '0').toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # Of broker 1, with min.insync.replicas=2.
            # leader | replicas | ISR | adding | caught up | why it may not stop
             1 | 123  | 123 | '' | true  | ''
             2 | 123  | 12  | '' | true  | min.insync.replicas: 1, such as spool-0
             1 | 123  | 1   | '' | true  | no leader: 1, such as spool-0
             1 | 1234 | 123 | '' | true  | ''
             2 | 123  | 23  | '' | false | ''
             2 | 231  | 23  | 1  | true  | ''
            -1 | 123  | ''  | '' | true  | ''
             1 | 1    | 1   | '' | true  | ''
             1 | 12   | 12  | '' | true  | ''
             2 | 23   | 2   | '' | true  | ''
            """)
    void brokerChecksFailOnlyForProblemsThatWaitingResolves(
            int leader, String replicas, String isr, String adding, boolean caughtUp, String reason) {
        var partition = new PartitionImage(
                0, ids(replicas), ids(isr), List.of(), List.of(), ids(adding), List.of(), leader, 1, 1, false);
        var topic = new TopicImage(new UUID(0, 9), "spool", TreePVector.singleton(partition));
        var health = new ReplicaHealth(ClusterImage.EMPTY.apply(1, 1, ImageRecords.topic(topic)), 1);
        assertEquals(caughtUp, health.catchUpProblems().isEmpty());
        List<String> problems = health.stopProblems(_ -> IsrRequirement.ofReplicas(2));
        assertEquals(reason.isEmpty() ? 0 : 1, problems.size(), problems::toString);
        assertTrue(problems.toString().contains(reason), problems::toString);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # Of controller 1.
            # voters | behind | caught up | may stop
            123   | '' | true  | true
            123   | 3  | true  | false
            123   | 1  | false | true
            1234  | 4  | true  | false
            12345 | 5  | true  | true
            12345 | 45 | true  | false
            234   | 4  | true  | true
            1     | '' | true  | true
            """)
    void controllerIsNotSafeToStopWhileTheMajorityNeedsIt(
            String voters, String behind, boolean caughtUp, boolean mayStop) {
        var health = new QuorumHealth(
                ids(voters).stream()
                        .map(id -> new ReplicaState(
                                id, Uuids.ZERO, 7, 60_000, ids(behind).contains(id) ? 50_000 : 60_000 - id))
                        .toList(),
                1);
        assertEquals(caughtUp, health.catchUpProblems().isEmpty());
        assertEquals(mayStop, health.stopProblems().isEmpty());
    }

    /** Broker 1 is in rack r1 and broker 2 in rack r2. Controller 3 is a tie-breaker. */
    @ParameterizedTest
    @CsvSource({"12, false, 3, true", "1, false, 3, false", "1, false, 2, true", "1, true, 3, true"})
    void controllerIsNotSafeToStopWhileARunningRackIsOutOfSync(
            String isr, boolean fenced, int controller, boolean mayStop) {
        var partition =
                new PartitionImage(0, ids("12"), ids(isr), List.of(), List.of(), List.of(), List.of(), 1, 1, 1, false);
        var records = new ArrayList<>(
                ImageRecords.topic(new TopicImage(new UUID(0, 9), "spool", TreePVector.singleton(partition))));
        for (int id : ids("12")) {
            records.add(ImageRecords.broker(
                    new BrokerImage(id, 1, new UUID(1, id), List.of(), "r" + id, fenced && id == 2, false, List.of())));
        }
        var health = new QuorumHealth(
                ids("123").stream()
                        .map(id -> new ReplicaState(id, Uuids.ZERO, 7, 60_000, 60_000))
                        .toList(),
                controller);
        assertEquals(
                mayStop,
                health.splitProblems(ClusterImage.EMPTY.apply(1, 1, records)).isEmpty());
    }
}
