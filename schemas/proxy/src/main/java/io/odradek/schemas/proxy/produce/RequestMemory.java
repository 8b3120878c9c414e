package io.odradek.schemas.proxy.produce;

import io.odradek.schemas.http.server.HttpError;
import io.odradek.schemas.proxy.client.FairBudget;
import io.odradek.schemas.proxy.client.KafkaErrors;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;

/** The heap that one produce request has reserved. Confined to its request. */
final class RequestMemory implements AutoCloseable {
    /** A parser holds a long string as characters, in a builder and as a string, before it is decoded. */
    static final int PARSING_BYTES_PER_BYTE = 6;

    private static final int GRANULE_BYTES = 64 << 10;
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    private final FairBudget budget;
    private final String topic;
    private long reservedBytes;
    private long keptBytes;
    private long parsingBytes;

    RequestMemory(FairBudget budget, String topic) {
        this.budget = budget;
        this.topic = topic;
    }

    /** Charges what is read from the stream, until {@link #keep} replaces that by the size of the result. */
    InputStream charging(InputStream body) {
        return new FilterInputStream(body) {
            @Override
            public int read(byte[] buffer, int offset, int length) throws IOException {
                int n = super.read(buffer, offset, length);
                parsingBytes += (long) PARSING_BYTES_PER_BYTE * Math.max(n, 0);
                need(0);
                return n;
            }
        };
    }

    /** Adds bytes that stay in use, or removes them if the number is negative. */
    void keep(long bytes) {
        parsingBytes = 0;
        need(bytes);
        keptBytes += bytes;
    }

    /** Makes sure that this many bytes are reserved besides those in use. */
    void need(long bytes) {
        long needed = keptBytes + parsingBytes + bytes;
        if (needed <= reservedBytes) {
            return;
        }
        long rounded = Math.ceilDiv(needed, GRANULE_BYTES) * GRANULE_BYTES;
        if (rounded > budget.shareMax()) {
            throw new HttpError(
                    413,
                    "The request needs more than the " + budget.shareMax()
                            + " bytes of memory that this node has for it; send fewer or smaller records.");
        }
        try {
            if (!budget.acquire(topic, rounded - reservedBytes, TIMEOUT)) {
                throw KafkaErrors.busy("memory for requests to this topic");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new HttpError(503, "The server is shutting down.");
        }
        reservedBytes = rounded;
    }

    long keptBytes() {
        return keptBytes;
    }

    /** Returns everything to the budget. The object can be used again. */
    @Override
    public void close() {
        budget.release(topic, reservedBytes);
        reservedBytes = 0;
        keptBytes = 0;
        parsingBytes = 0;
    }
}
