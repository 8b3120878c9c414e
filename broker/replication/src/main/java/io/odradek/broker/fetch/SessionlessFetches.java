package io.odradek.broker.fetch;

import io.odradek.broker.net.handler.DelegatingResponder;
import io.odradek.broker.net.handler.Responder;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.message.FetchRequest;
import io.odradek.wire.message.FetchResponse;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Limits the partitions of consumers' fetches without a session, which take as much heap as a session's until they are answered. Beyond
 * the limit, clients poll: their next request waits in its socket. Thread-safe.
 */
final class SessionlessFetches {
    /** The default of {@code fetch.max.wait.ms}, so that polling costs no more requests than waiting usually does. */
    private static final int POLL_MS_MAX = 500;

    private static final int THROTTLE_MS = 100;

    private final long partitionsMax;
    private final AtomicLong waiting = new AtomicLong();
    private final AtomicLong polling = new AtomicLong();

    SessionlessFetches(long partitionsMax) {
        this.partitionsMax = partitionsMax;
    }

    /**
     * Has the fetch served, with or without waiting, or else answers it.
     *
     * @param partitions how many it lists
     * @param serve must reply
     */
    void admit(FetchRequest request, int partitions, Responder responder, BiConsumer<FetchRequest, Responder> serve) {
        if (partitions > partitionsMax) {
            responder.close(
                    "a fetch lists %d partitions, and the heap allows %d: raise -Xmx, or divide them among more consumers"
                            .formatted(partitions, partitionsMax));
        } else if (tryCharge(
                waiting, partitions, partitionsMax - partitions)) { // Wide fetches leave room for narrow ones.
            serveCharged(waiting, partitions, responder, charged -> serve.accept(request, charged));
        } else if (tryCharge(polling, partitions, Math.max(partitions, partitionsMax / 2))) {
            int pauseMs = request.minBytes() > 0 ? Math.min(request.maxWaitMs(), POLL_MS_MAX) : 0;
            Responder pausing = DelegatingResponder.mapping(responder, response -> {
                if (pauseMs > 0 && !FetchResponses.hasRecords((FetchResponse) response)) {
                    responder.pause(pauseMs);
                }
                return response;
            });
            FetchRequest poll = request.toBuilder().maxWaitMs(0).build();
            serveCharged(polling, partitions, pausing, charged -> serve.accept(poll, charged));
        } else {
            // This is how Apache Kafka throttles a fetch, so every client repeats it.
            responder.pause(THROTTLE_MS);
            responder.reply(new FetchResponse(THROTTLE_MS, ErrorCode.NONE.code(), 0, List.of(), List.of()));
        }
    }

    /** Ends the charge at the reply, or if {@code serve} throws. */
    private static void serveCharged(AtomicLong used, int partitions, Responder responder, Consumer<Responder> serve) {
        var charge = new AtomicInteger(partitions);
        Runnable release = () -> used.addAndGet(-charge.getAndSet(0));
        try {
            serve.accept(DelegatingResponder.mapping(responder, response -> {
                release.run();
                return response;
            }));
        } catch (RuntimeException e) {
            release.run();
            throw e;
        }
    }

    private static boolean tryCharge(AtomicLong used, int partitions, long limit) {
        return used.getAndUpdate(before -> before + partitions <= limit ? before + partitions : before) + partitions
                <= limit;
    }
}
