package io.odradek.log.dir;

import java.util.UUID;
import java.util.random.RandomGenerator;

/** Forwards to {@link io.odradek.common.id.KafkaUuid} until its last caller imports that class. */
public final class KafkaUuid {

    private KafkaUuid() {}

    public static UUID random(RandomGenerator random) {
        return io.odradek.common.id.KafkaUuid.random(random);
    }
}
