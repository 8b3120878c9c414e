package io.odradek.it.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.odradek.it.SideBySide;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

@SideBySide
final class SharedClusterIT {
    @Test
    void aClusterIsEmptiedAndReusedUntilItLogsALeak() throws Exception {
        String id;
        try (var first = ProcessCluster.shared(1)) {
            id = first.clusterId();
            first.createTopic("left-over", 1, 1, Map.of());
            var offsets = Map.of(new TopicPartition("left-over", 0), new OffsetAndMetadata(0));
            first.admin().alterConsumerGroupOffsets("left-over", offsets).all().get();
        }

        var second = ProcessCluster.shared(1);
        assertEquals(id, second.clusterId());
        assertEquals(Set.of(), second.admin().listTopics().names().get());
        assertEquals(List.of(), List.copyOf(second.admin().listGroups().all().get()));
        Files.writeString(second.node(1).logFile(), "[now] ERROR LEAK: planted\n", StandardOpenOption.APPEND);
        assertThrows(AssertionError.class, second::close);

        try (var third = ProcessCluster.shared(1)) {
            assertNotEquals(id, third.clusterId());
        }
    }
}
