package io.odradek.controller.image;

import io.odradek.wire.control.metadata.Uuid;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** Converts ids between {@link UUID} and protobuf. For the text form, see {@link io.odradek.common.id.KafkaUuid}. */
public final class Uuids {
    /** Kafka's zero Uuid, which means "none". */
    public static final UUID ZERO = new UUID(0, 0);

    private Uuids() {}

    public static Uuid toProto(UUID id) {
        return Uuid.newBuilder()
                .setMost(id.getMostSignificantBits())
                .setLeast(id.getLeastSignificantBits())
                .build();
    }

    public static UUID fromProto(Uuid id) {
        return new UUID(id.getMost(), id.getLeast());
    }

    public static List<UUID> fromProto(List<Uuid> ids) {
        List<UUID> result = new ArrayList<>(ids.size());
        for (Uuid id : ids) {
            result.add(fromProto(id));
        }
        return List.copyOf(result);
    }

    public static List<Uuid> toProto(List<UUID> ids) {
        List<Uuid> result = new ArrayList<>(ids.size());
        for (UUID id : ids) {
            result.add(toProto(id));
        }
        return result;
    }
}
