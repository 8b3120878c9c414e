package io.odradek.broker.sasl;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class BlockingAuthExecutorTest {

    @Test
    void loginsBeyondTheQueueFailAtOnceAndLaterOnesSucceed() {
        var gate = new CompletableFuture<String>();
        try (var pool = new ThreadPoolExecutor(1, 1, 1, TimeUnit.MINUTES, new LinkedBlockingQueue<>(1))) {
            var executor = new BlockingAuthExecutor(pool, 60_000);
            var logins = IntStream.range(0, 20)
                    .mapToObj(_ -> executor.run(() -> gate.get(1, TimeUnit.MINUTES)))
                    .toList();
            gate.complete("anna");
            logins.subList(2, 20)
                    .forEach(login -> assertInstanceOf(RejectedExecutionException.class, login.exceptionNow()));
            logins.subList(0, 2).forEach(login -> assertEquals("anna", login.join()));
            assertEquals("paul", executor.run(() -> "paul").join());
        }
    }
}
