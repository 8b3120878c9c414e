package io.odradek.broker.coordinator.group.consumer;

import io.odradek.common.id.KafkaUuid;
import java.util.UUID;
import java.util.random.RandomGenerator;

/** Generates ids for members that join without one. */
record MemberIdGenerator(RandomGenerator random) {

    /** A UUID in Kafka's base64 form. It never starts with a dash, which would look like a command-line option. */
    String generate() {
        String id;
        do {
            id = KafkaUuid.print(new UUID(random.nextLong(), random.nextLong()));
        } while (id.startsWith("-"));
        return id;
    }

    String generateFor(String clientId) {
        return clientId + "-" + generate();
    }
}
