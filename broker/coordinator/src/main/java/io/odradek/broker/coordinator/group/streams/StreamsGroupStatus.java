package io.odradek.broker.coordinator.group.streams;

import io.odradek.wire.message.StreamsGroupHeartbeatResponse;
import java.util.Collection;
import java.util.stream.Collectors;

/** The status codes in a StreamsGroupHeartbeat response. */
public enum StreamsGroupStatus {
    MISSING_SOURCE_TOPICS(1),
    INCORRECTLY_PARTITIONED_TOPICS(2),
    MISSING_INTERNAL_TOPICS(3),
    SHUTDOWN_APPLICATION(4),
    ASSIGNMENT_DELAYED(5),
    MISSING_CLIENT_TAGS(6);

    private static final int NAMES_SHOWN = 10;

    private final byte code;

    StreamsGroupStatus(int code) {
        this.code = (byte) code;
    }

    public StreamsGroupHeartbeatResponse.Status withDetail(String detail) {
        return new StreamsGroupHeartbeatResponse.Status(code, detail);
    }

    public boolean is(StreamsGroupHeartbeatResponse.Status status) {
        return status.statusCode() == code;
    }

    /** Joins the names, shortened to fit into a log line. */
    public static String abbreviate(Collection<String> names) {
        String shown = names.stream().limit(NAMES_SHOWN).collect(Collectors.joining(", "));
        return names.size() > NAMES_SHOWN ? shown + " and " + (names.size() - NAMES_SHOWN) + " more" : shown;
    }
}
