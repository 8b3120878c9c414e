package io.odradek.wire.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class NamesTest {
    private static final InetAddress A = InetAddress.ofLiteral("127.0.0.1");
    private static final InetAddress B = InetAddress.ofLiteral("127.0.0.2");
    private static final InetAddress C = InetAddress.ofLiteral("::1");

    /** A resolver that responds when the test supplies a result. */
    private static final class Server implements Names.Resolver {
        final BlockingQueue<InetAddress[]> answers = new LinkedBlockingQueue<>();
        final AtomicInteger lookups = new AtomicInteger();

        @Override
        public InetAddress[] addresses(String name) throws UnknownHostException {
            lookups.incrementAndGet();
            try {
                InetAddress[] answer = answers.poll(20, TimeUnit.SECONDS);
                if (answer == null || answer.length == 0) {
                    throw new UnknownHostException(name + " is unheard of");
                }
                return answer;
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
        }
    }

    private final Server server = new Server();
    private final Names names = new Names(server);

    private List<InetAddress> find(InetAddress... answer) {
        server.answers.add(answer);
        return wait(names.find("kafka_1").sure());
    }

    private static <T> T wait(CompletableFuture<T> future) {
        return future.orTimeout(10, TimeUnit.SECONDS).join();
    }

    @Test
    void concurrentCallersShareOneLookupAndDoNotBlock() {
        var first = names.find("kafka_1");
        var second = names.find("kafka_1");
        assertFalse(first.sure().isDone());
        assertSame(first.sure(), second.sure());
        server.answers.add(new InetAddress[] {A});
        assertEquals(List.of(A), wait(second.sure()));
        assertEquals(1, server.lookups.get());
        assertEquals(List.of(B), find(B));
        assertEquals(2, server.lookups.get(), "results are not cached");
    }

    @Test
    void aSlowLookupFallsBackToThePreviousAddresses() {
        find(A);
        var slow = names.find("kafka_1");
        assertEquals(List.of(A), wait(slow.soon()));
        assertFalse(slow.sure().isDone());
        server.answers.add(new InetAddress[] {B});
        assertEquals(List.of(B), wait(slow.sure()));
    }

    @Test
    void resultsStartWithTheReachedAddressOrElseRotate() {
        assertEquals(List.of(A, B, C), find(A, B, C));
        assertEquals(List.of(B, C, A), find(A, B, C));
        assertEquals(List.of(C, A, B), find(A, B, C));
        names.reached("kafka_1", B);
        assertEquals(List.of(B, C, A), find(C, A, B));
    }

    @Test
    void addressesNeedNoLookUp() {
        for (String text : List.of("127.0.0.1", "::1", "[::1]", "0:0:0:0:0:0:0:1")) {
            var answer = names.find(text).sure();
            assertTrue(answer.isDone(), text);
            assertEquals(List.of(text.startsWith("127") ? A : C), answer.join(), text);
        }
        assertEquals(0, server.lookups.get());
    }

    @Test
    void invalidHostsFailWithAClauseForTheLog() {
        for (String text : List.of("", " ", "[]")) {
            assertEquals("its address names no host", problem(text));
        }
        server.answers.add(new InetAddress[0]);
        assertEquals("its name cannot be looked up: kafka 1 is unheard of", problem("kafka 1"));
        assertEquals(Optional.of("its port 70000 is not from 1 to 65535"), Names.flaw("kafka_1", 70_000));
        assertTrue(Names.flaw("kafka_1", 0).isPresent());
        assertTrue(Names.flaw("", 9092).isPresent());
        assertEquals(Optional.empty(), Names.flaw("kafka_1", 65_535));
    }

    private String problem(String host) {
        var failure = assertThrows(
                CompletionException.class, () -> wait(names.find(host).sure()));
        return Names.why(failure);
    }

    @Test
    void pendingLookupsAreBoundedAndRejectedOnesSucceedLater() {
        List<CompletableFuture<?>> lookups = new ArrayList<>();
        for (int i = 0; i < 5_000; i++) {
            lookups.add(names.find("slow-" + i).sure());
        }
        assertEquals("too many other names are being looked up", problem("one-more"));
        for (int i = 0; i < 5_000; i++) {
            server.answers.add(new InetAddress[] {A});
        }
        wait(CompletableFuture.allOf(lookups.toArray(CompletableFuture[]::new)).handle((_, _) -> 0));
        assertEquals(List.of(A), wait(names.find("one-more").sure()));
    }

    @Test
    void aNameThatTooManyOthersHaveDisplacedWaitsForItsLookup() {
        find(A);
        for (int i = 0; i < 1_024; i++) {
            server.answers.add(new InetAddress[] {A});
            wait(names.find("other-" + i).sure());
        }
        var forgotten = names.find("kafka_1");
        assertSame(forgotten.sure(), forgotten.soon());
        server.answers.add(new InetAddress[] {B});
        assertEquals(List.of(B), wait(forgotten.soon()));
    }
}
