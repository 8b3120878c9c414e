package io.odradek.controller.image;

import io.odradek.wire.control.metadata.ServedDirectory;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/** Converts served offsets (the metadata offset at which each log directory last served) to and from protobuf. */
public final class ServedOffsetCodec {
    private ServedOffsetCodec() {}

    public static Map<UUID, Long> fromProto(List<ServedDirectory> reported) {
        Map<UUID, Long> served = new HashMap<>();
        for (ServedDirectory entry : reported) {
            served.put(Uuids.fromProto(entry.getDirectory()), entry.getOffset());
        }
        return served;
    }

    /** Sorted by directory id, so that the encoding is deterministic. */
    public static List<ServedDirectory> toProto(Map<UUID, Long> served) {
        return new TreeMap<>(served)
                .entrySet().stream()
                        .map(entry -> ServedDirectory.newBuilder()
                                .setDirectory(Uuids.toProto(entry.getKey()))
                                .setOffset(entry.getValue())
                                .build())
                        .toList();
    }

    /** Sets the served offset of {@code directories} to {@code offset}; other entries are unchanged. */
    static Map<UUID, Long> advance(Map<UUID, Long> served, List<UUID> directories, long offset) {
        Map<UUID, Long> updated = new HashMap<>(served);
        directories.forEach(directory -> updated.put(directory, offset));
        return updated;
    }
}
