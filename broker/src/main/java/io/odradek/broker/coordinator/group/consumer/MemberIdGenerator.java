package io.odradek.broker.coordinator.group.consumer;

import io.odradek.controller.image.Uuids;
import java.util.UUID;
import java.util.random.RandomGenerator;

/** Makes ids for members that join without one. */
final class MemberIdGenerator {
    private final RandomGenerator random;

    MemberIdGenerator(RandomGenerator random) {
        this.random = random;
    }

    /** A uuid as Kafka prints it. A dash first would look like an option on a command line. */
    String generate() {
        String id;
        do {
            id = Uuids.toString(new UUID(random.nextLong(), random.nextLong()));
        } while (id.startsWith("-"));
        return id;
    }

    String generateFor(String clientId) {
        return clientId + "-" + generate();
    }
}
