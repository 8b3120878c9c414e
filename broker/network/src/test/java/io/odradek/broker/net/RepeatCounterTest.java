package io.odradek.broker.net;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.wire.message.FindCoordinatorRequest;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class RepeatCounterTest {
    private final RepeatCounter counter = new RepeatCounter();

    private int lookUp(String group, int second) {
        return counter.count(FindCoordinatorRequest.builder().key(group).build(), TimeUnit.SECONDS.toNanos(second));
    }

    @Test
    void anotherRequestOrALongPauseEndsTheRow() {
        assertEquals(
                List.of(0, 1, 2, 0, 1, 0),
                List.of(
                        lookUp("a", 0),
                        lookUp("a", 50),
                        lookUp("a", 100),
                        lookUp("b", 101),
                        lookUp("b", 102),
                        lookUp("b", 700)));
    }
}
