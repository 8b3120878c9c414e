package io.odradek.tools.logging;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class RepeatFilterTest {
    private static final String CLIENT = "[AdminClient clientId=adminclient-1] ";

    private final RepeatFilter filter = new RepeatFilter();

    private String filtered(String message) {
        return filter.filter(CLIENT + message, 0).orElse("");
    }

    @Test
    void anUnreachableBrokerIsReportedOncePerAddress() {
        String end = " could not be established. Node may not be available.";
        assertEquals(
                "Cannot connect to a broker at localhost:9092; retrying.",
                filtered("Connection to node -1 (localhost/127.0.0.1:9092)" + end));
        assertEquals("", filtered("Bootstrap broker localhost:9092 (id: -1 rack: null) disconnected"));
        assertEquals("", filtered("Connection to node -1 (localhost/0:0:0:0:0:0:0:1:9092)" + end));
        assertEquals(
                "Cannot connect to a broker at 10.1.2.3:29092; retrying.",
                filtered("Connection to node -2 (/10.1.2.3:29092)" + end));
    }

    @Test
    void aRetryIsSuppressedButADifferentErrorIsNot() {
        String fault = "Error while fetching metadata with correlation id %d : {%s=%s}";
        String first = fault.formatted(2, "orders", "LEADER_NOT_AVAILABLE");
        assertEquals(CLIENT + first, filtered(first));
        assertEquals("", filtered(fault.formatted(3, "orders", "LEADER_NOT_AVAILABLE")));
        String other = fault.formatted(4, "orders", "INVALID_TOPIC_EXCEPTION");
        assertEquals(CLIENT + other, filtered(other));
        assertEquals(Optional.of(CLIENT + other), filter.filter(CLIENT + other, TimeUnit.MINUTES.toNanos(11)));
    }
}
