package io.odradek.broker.remote.cache;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.common.objectstore.ObjectStoreException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class OperationGateTest {

    @Test
    void operationsBeyondTheQueueAreRefusedAndTheOthersRunInOrder() {
        var gate = new OperationGate(Runnable::run);
        gate.setPermits(1);
        var admitted = Stream.generate(gate::enter).limit(1 + 16_384).toList();
        assertEquals(
                ObjectStoreException.Kind.UNAVAILABLE,
                ObjectStoreException.of(gate.enter().exceptionNow()).kind());
        for (var permit : admitted) {
            assertTrue(permit.resultNow());
            gate.leave();
        }
        assertTrue(gate.enter().resultNow());
    }
}
