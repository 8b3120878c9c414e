package io.odradek.broker.fetch;

import io.odradek.broker.net.handler.RequestContext;
import io.odradek.broker.replica.request.FetchWatch;
import io.odradek.broker.replica.request.PartitionReadResult;
import io.odradek.wire.message.FetchRequest;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A consumer's position is the fetch offset that it last sent, so it is sent a record until it fetches a later offset. */
final class ConsumerFetchSession extends FetchSession {
    private static final long TRACE_INTERVAL_NANOS = 200_000_000;

    private long nextTraceNanos = lastUsedNanos();

    ConsumerFetchSession(int id, FetchSessionCache sessions, PendingFetch first) {
        super(id, sessions, first);
    }

    /** Nor may it inherit partitions that were authorized under other ACLs. */
    @Override
    @SuppressWarnings("ReferenceEquality") // See RequestContext.
    boolean isCreator(RequestContext context) {
        return super.isCreator(context) && context.withAuthorization() == creator.withAuthorization();
    }

    /** A newer request may change what the others should receive. */
    @Override
    int mayStayParked(PendingFetch call) {
        return 0;
    }

    @Override
    void update(PendingFetch call) {
        for (FetchRequest.FetchTopic topic : call.request().topics()) {
            for (FetchRequest.FetchPartition fetched : topic.partitions()) {
                start(FetchWatch.ReadRequest.Kind.CONSUMER, topic, fetched);
            }
        }
        // The trace visits every partition of the session, so it does not follow each request of a busy consumer.
        if (sessions.trace().isActive()
                && lastUsedNanos() - nextTraceNanos >= 0
                && !call.request().probe()) {
            nextTraceNanos = lastUsedNanos() + TRACE_INTERVAL_NANOS;
            sessions.trace().onRequest(call.context(), partitions.all());
        }
    }

    @Override
    long maxWaitNanos(long requestedNanos) {
        return requestedNanos;
    }

    /** A fetch of no partitions does not wait. If the ACLs changed while the request was waiting, the next one is authorized again. */
    @Override
    @SuppressWarnings("ReferenceEquality") // See RequestContext.
    boolean prepare(PendingFetch head) {
        @Nullable Object acls = head.context().withAuthorization();
        return partitions.size() > 0
                && (acls == null || acls == sessions.image().access().acls());
    }

    @Override
    boolean hasOtherReads() {
        return false;
    }

    /** Reads are saved only if the request can wait: the notification of a record that is already committed may be on its way. */
    @Override
    List<FetchSessionPartition> takeRound(PendingFetch head) {
        List<FetchSessionPartition> round = ready.takeAll();
        if (head.bytesMin() == 1 && !head.expired) {
            round.removeIf(FetchSessionPartition::tryWaitAtEnd);
        }
        return round;
    }

    @Override
    int loopBytesMax(int loops) {
        return Integer.MAX_VALUE;
    }

    @Override
    void beforeReply(FetchResponseBuilder response) {}

    @Override
    void onRead(FetchSessionPartition partition, PartitionReadResult read) {
        partition.setLastStableOffset(read.forConsumer().lastStableOffset());
    }

    @Override
    void onSent(FetchSessionPartition partition, PartitionReadResult read) {
        read.countAsSent();
        ready.add(partition);
        if (read.requiresImmediateResponse()) {
            partitions.markForResolve(partition);
        }
    }
}
