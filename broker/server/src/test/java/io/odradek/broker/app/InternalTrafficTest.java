package io.odradek.broker.app;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class InternalTrafficTest {
    @Test
    void internalTopicsAndDeadLettersAreNotChargedToDefaultQuotas(@TempDir Path directory) throws Exception {
        try (var node = new RunningNode(directory, "errors.deadletterqueue.auto.create.topics.enable=true")) {
            node.createTopic("t", 3);
            var everyClient = new ClientQuotaEntity(Collections.singletonMap(ClientQuotaEntity.CLIENT_ID, null));
            var quotas = List.of(
                    new ClientQuotaAlteration.Op("producer_byte_rate", 1.0),
                    new ClientQuotaAlteration.Op("controller_mutation_rate", 0.001));
            node.admin
                    .alterClientQuotas(List.of(new ClientQuotaAlteration(everyClient, quotas)))
                    .all()
                    .get();

            node.rejectAll("t", "dlq.t");

            assertEquals(
                    List.of(),
                    node.metrics()
                            .lines()
                            .filter(line -> line.contains("throttle") && line.contains("broker-"))
                            .toList());
        }
    }
}
