package io.odradek.it.matrix;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.matrix.ClientResult.Column;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClientResultTest {
    private final ClientResult result = new ClientResult(ClientCatalog.clients().getFirst());

    @Test
    void incompleteStepAllowsOneRetry() {
        result.tried(Column.PRODUCE);
        result.stepIncomplete(Column.FAILOVER, "failover: it ended");
        assertTrue(result.startRetry());
        assertTrue(result.allPassed());
        assertEquals(2, result.attempt());
        assertEquals(List.of("failover: it ended"), result.incompleteSteps());
        result.stepIncomplete(Column.FAILOVER, "failover: it ended");
        assertFalse(result.startRetry(), "a third attempt");
        assertFalse(result.allPassed());
    }

    @Test
    void violatedGuaranteeIsNotRetried() {
        result.fault(Column.CONSUME, "record 7 was lost");
        assertFalse(result.startRetry());
        result.stepIncomplete(Column.FAILOVER, "failover: it ended");
        assertFalse(result.startRetry());
        assertFalse(result.passed(Column.CONSUME));
    }

    @Test
    void clientThatCompletedAllStepsIsNotRetried() {
        result.tried(Column.PRODUCE);
        assertFalse(result.startRetry());
        assertEquals(1, result.attempt());
    }
}
