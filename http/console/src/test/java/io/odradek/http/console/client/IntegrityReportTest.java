package io.odradek.http.console.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.tools.explain.facts.DamagedReplica;
import io.odradek.tools.explain.gather.DataIntegrity;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

final class IntegrityReportTest {
    /** Broker 2 has a corrupt follower replica, broker 3 did not respond, and broker 4 is down. */
    private final IntegrityReport report = new IntegrityReport(
            Set.of(1, 2, 3),
            new DataIntegrity(
                    List.of(new DamagedReplica(2, new TopicPartition("a", 0), DamagedReplica.State.REPAIRING, 5, "")),
                    Map.of(3, "no response"),
                    Map.of()));

    private static ClusterLayout.Topic topic(String name, Integer... replicas) {
        var partition =
                new ClusterLayout.Partition(new TopicPartition(name, 0), null, List.of(replicas), List.of(replicas));
        return new ClusterLayout.Topic(name, Uuid.ONE_UUID, false, List.of(partition));
    }

    @Test
    void damageCountsForItsTopicAndItsBrokerOnly() {
        assertEquals(
                new IntegrityReport.Counts(1, 0, 0, 0),
                report.ofTopic(topic("a", 1, 2)).counts());
        assertEquals(
                new IntegrityReport.Counts(0, 0, 0, 0),
                report.ofTopic(topic("b", 1, 2)).counts());
        assertEquals(1, report.ofBrokers(List.of(2)).damaged().size());
        assertEquals(0, report.ofBrokers(List.of(1)).damaged().size());
    }

    @Test
    void aBrokerWithoutAReportLeavesItsTopicsUnchecked() {
        assertEquals(Map.of(3, "no response"), report.ofTopic(topic("b", 1, 3)).unchecked());
        assertEquals(Map.of(4, "not running"), report.ofTopic(topic("b", 1, 4)).unchecked());
    }
}
