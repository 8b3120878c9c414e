package io.odradek.broker.fetch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Sends endless backlogs over connections that share one link, with a bandwidth, a round trip and an unlimited queue. */
final class TransitWindowTest {
    private static final long MS = 1_000_000;
    private static final long SECOND = 1_000 * MS;
    private static final long MB = 1_000_000;
    private static final List<Link> LINKS = List.of(
            new Link(MB, 1),
            new Link(5 * MB, 2),
            new Link(25 * MB, 40),
            new Link(50 * MB, 40),
            new Link(100 * MB, 2),
            new Link(100 * MB, 62),
            new Link(100 * MB, 200),
            new Link(1_000 * MB, 1));

    private final ArrayDeque<Receipt> receipts = new ArrayDeque<>();
    private long nowNanos;
    private long linkFreeNanos;
    private long lastReceiptNanos;

    record Link(long bytesPerSecond, long roundTripMs) {
        long nanosFor(long bytes) {
            return bytes * SECOND / bytesPerSecond;
        }
    }

    /** @param smallResponses whether a partition without a backlog has a record before each response */
    record Case(Link earlier, Link link, int connections, int batchBytes, boolean smallResponses) {}

    private record Receipt(Connection connection, long nanos) {}

    /** @param utilization the share of the bandwidth that was used */
    private record Outcome(double utilization, long maxQueueNanos) {}

    private final class Connection {
        final TransitWindow window = new TransitWindow();
        long received;

        /** The first response of a session lists the offsets. */
        Connection(Link link) {
            window.onReceived(0, nowNanos);
            send(0, link);
        }

        void send(int bytes, Link link) {
            linkFreeNanos = Math.max(linkFreeNanos, nowNanos) + link.nanosFor(bytes);
            lastReceiptNanos = Math.max(lastReceiptNanos, linkFreeNanos + link.roundTripMs * MS);
            receipts.add(new Receipt(this, lastReceiptNanos));
            assertTrue(window.onSent(bytes, true, nowNanos));
        }
    }

    private Connection receive() {
        Receipt receipt = receipts.remove();
        nowNanos = Math.max(nowNanos, receipt.nanos);
        receipt.connection.window.onReceived(++receipt.connection.received, nowNanos);
        return receipt.connection;
    }

    private Outcome run(long nanos, Link link, Case load) {
        long startNanos = nowNanos;
        long bytes = 0;
        long maxQueueNanos = 0;
        while (nowNanos - startNanos < nanos) {
            Connection connection = receive();
            while (!connection.window.isFull()) {
                if (load.smallResponses) {
                    connection.send(100, link);
                }
                int batches = Math.min(connection.window.responseBytes(), 10 << 20) / load.batchBytes;
                int size = Math.max(1, batches) * load.batchBytes;
                connection.send(size, link);
                bytes += size;
            }
            maxQueueNanos = Math.max(maxQueueNanos, linkFreeNanos - nowNanos);
        }
        return new Outcome((double) link.nanosFor(bytes / 1_000) * 1_000 / (nowNanos - startNanos), maxQueueNanos);
    }

    private static List<Case> cases() {
        List<Case> all = new ArrayList<>();
        for (Link link : LINKS) {
            for (Link earlier :
                    Stream.of(link, LINKS.get(0), LINKS.get(4)).distinct().toList()) {
                for (int batchBytes : new int[] {16_000, 250_000, 1_000_000}) {
                    all.add(new Case(earlier, link, 1, batchBytes, false));
                    all.add(new Case(earlier, link, 1, batchBytes, true));
                    all.add(new Case(earlier, link, 4, batchBytes, true));
                }
            }
        }
        return all;
    }

    /** The connections open one after another, on a link that then changes. */
    @Test
    void theLinkIsUsedFullyAndItsQueueStaysShort() {
        List<String> failures = new ArrayList<>();
        for (Case load : cases()) {
            Outcome outcome = new TransitWindowTest().measure(load);
            long minimumBytes = load.connections * Math.max(load.batchBytes, TransitWindow.MIN_BYTES / 2L);
            long allowedNanos = 4 * TransitWindow.QUEUE_NANOS
                    + 2 * load.link.roundTripMs * MS
                    + 2 * load.link.nanosFor(TransitWindow.MIN_RESPONSES * minimumBytes);
            if (outcome.utilization < 0.85 || outcome.maxQueueNanos > allowedNanos) {
                failures.add(load + ": " + outcome + "\n");
            }
        }
        assertEquals(List.of(), failures);
    }

    private Outcome measure(Case load) {
        for (int i = 0; i < load.connections; i++) {
            var _ = new Connection(load.earlier);
            run(3 * SECOND, load.earlier, load);
        }
        run(40 * SECOND, load.link, load);
        return run(40 * SECOND, load.link, load);
    }

    @Test
    void aPauseDoesNotShrinkTheWindow() {
        Link link = LINKS.get(4);
        TransitWindow window = new Connection(link).window;
        run(SECOND, link, new Case(link, link, 1, 16_000, false));
        int before = window.responseBytes();
        nowNanos += SECOND;
        while (!receipts.isEmpty()) {
            receive();
        }
        assertTrue(window.responseBytes() >= before / 2, () -> window.responseBytes() + " after " + before);
    }

    @Test
    void responsesWithoutABacklogNeedNoReceipt() {
        var window = new TransitWindow();
        window.onReceived(0, 0);
        for (int i = 0; i < 10; i++) {
            assertFalse(window.onSent(TransitWindow.MIN_BYTES, false, 0));
        }
        assertFalse(window.isFull());
    }
}
