package io.odradek.broker.metadata;

import io.odradek.wire.control.AllocateProducerIdsRequest;
import io.odradek.wire.control.ForwardRequest;
import io.odradek.wire.control.metadata.Uuid;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Generates unique ids for this process's requests to the active controller, so that the controller recognizes the
 * retry of a request whose response was lost and does not execute it twice. Thread-safe.
 */
public final class RequestIdGenerator {
    private final UUID incarnation;
    private final AtomicLong sequence = new AtomicLong();

    /**
     * @param incarnation random for each start, so that no other process generates the same ids
     */
    public RequestIdGenerator(UUID incarnation) {
        this.incarnation = incarnation;
    }

    public Uuid next() {
        return Uuid.newBuilder()
                .setMost(incarnation.getMostSignificantBits())
                .setLeast(incarnation.getLeastSignificantBits() + sequence.incrementAndGet())
                .build();
    }

    /** Marks {@code request} as the retry of an attempt with unknown outcome. */
    public static ForwardRequest asRetry(ForwardRequest request) {
        return request.getAgain() ? request : request.toBuilder().setAgain(true).build();
    }

    /** Marks {@code request} as the retry of an attempt with unknown outcome. */
    public static AllocateProducerIdsRequest asRetry(AllocateProducerIdsRequest request) {
        return request.getAgain() ? request : request.toBuilder().setAgain(true).build();
    }
}
