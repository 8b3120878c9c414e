package io.odradek.broker.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.testing.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Tests that waiters are admitted in FIFO order by the thread that releases memory. */
final class MemoryBudgetTest {
    private final List<String> served = new ArrayList<>();

    private void reserve(MemoryBudget budget, String name, int bytes) {
        if (budget.reserve(bytes, () -> served.add(name))) {
            served.add(name + " at once");
        }
    }

    @Test
    void aLargeRequestIsNotOvertakenBySmallOnes() {
        MemoryBudget budget = new MemoryBudget(100);
        reserve(budget, "first", 60);
        reserve(budget, "large", 70);
        reserve(budget, "small", 10);
        assertFalse(budget.tryReserve(1));
        assertEquals(List.of("first at once"), served);
        budget.release(60);
        assertEquals(List.of("first at once", "large", "small"), served);
        budget.release(70);
        budget.release(10);
        assertEquals(0, budget.used());
    }

    @Test
    void requestLargerThanTheBudgetIsAdmittedAndLeavesSpaceForOthers() {
        MemoryBudget budget = new MemoryBudget(100);
        reserve(budget, "one", 30);
        reserve(budget, "huge", 5_000);
        reserve(budget, "another huge", 5_000);
        budget.release(30);
        assertEquals(List.of("one at once", "huge"), served);
        budget.release(5_000);
        reserve(budget, "beside it", 25);
        assertEquals(List.of("one at once", "huge", "another huge", "beside it at once"), served);
    }

    @Test
    void cancelledWaiterDoesNotBlockOthers() {
        MemoryBudget budget = new MemoryBudget(100);
        reserve(budget, "first", 60);
        Runnable impatient = () -> served.add("impatient");
        assertFalse(budget.reserve(70, impatient));
        reserve(budget, "small", 10);
        assertTrue(budget.cancel(impatient));
        assertEquals(List.of("first at once", "small"), served);
        assertFalse(budget.cancel(impatient));
        assertThrows(IllegalStateException.class, () -> budget.release(75));
    }

    /** A waiter that enqueues during a release must not miss it, or it would wait forever. */
    @Test
    void allWaitersAreServedUnderConcurrency() throws InterruptedException {
        int threads = 4;
        int rounds = 20_000;
        long limit = 1000;
        MemoryBudget budget = new MemoryBudget(limit);
        CountDownLatch all = new CountDownLatch(threads * rounds);
        for (int t = 0; t < threads; t++) {
            var random = new Random(Seeds.first() + t);
            Thread.ofPlatform().daemon(true).start(() -> {
                for (int i = 0; i < rounds; i++) {
                    int bytes = random.nextInt(1, 900);
                    CountDownLatch mine = new CountDownLatch(1);
                    if (!budget.reserve(bytes, mine::countDown)) {
                        try {
                            mine.await();
                        } catch (InterruptedException e) {
                            return;
                        }
                    }
                    if (budget.used() > limit) {
                        return;
                    }
                    budget.release(bytes);
                    all.countDown();
                }
            });
        }
        assertTrue(all.await(60, TimeUnit.SECONDS), all.getCount() + " were not served");
        assertEquals(0, budget.used());
    }
}
