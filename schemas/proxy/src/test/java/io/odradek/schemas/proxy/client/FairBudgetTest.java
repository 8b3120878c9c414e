package io.odradek.schemas.proxy.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import org.junit.jupiter.api.Test;

final class FairBudgetTest {
    private final FairBudget budget = new FairBudget(64);

    @Test
    void eachStalledTopicTakesHalfOfWhatIsLeft() throws InterruptedException {
        assertEquals(32, takeAll("a"));
        assertEquals(16, takeAll("b"));
        assertEquals(8, takeAll("c"));
        budget.release("a", 32);
        budget.release("b", 16);
        assertEquals(24, takeAll("c"));
    }

    private int takeAll(String topic) throws InterruptedException {
        int taken = 0;
        while (budget.acquire(topic, 1, Duration.ZERO)) {
            taken++;
        }
        return taken;
    }
}
