package io.odradek.broker.metadata;

import io.odradek.wire.control.AllocateProducerIdsRequest;
import io.odradek.wire.control.ForwardRequest;
import io.odradek.wire.control.metadata.Uuid;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Names what this process asks of the active controller, so that a request whose answer got lost is
 * known when it is asked again, and not carried out twice. Thread-safe.
 */
public final class RequestIdGenerator {
    private final UUID incarnation;
    private final AtomicLong sequence = new AtomicLong();

    /**
     * @param incarnation drawn anew at every start: no other process counts from there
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

    /** {@code request} as it is asked once nobody knows what became of it. */
    public static ForwardRequest asRetry(ForwardRequest request) {
        return request.getAgain() ? request : request.toBuilder().setAgain(true).build();
    }

    /** {@code request} as it is asked once nobody knows what became of it. */
    public static AllocateProducerIdsRequest asRetry(AllocateProducerIdsRequest request) {
        return request.getAgain() ? request : request.toBuilder().setAgain(true).build();
    }
}
