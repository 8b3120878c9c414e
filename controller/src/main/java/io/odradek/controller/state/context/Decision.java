package io.odradek.controller.state.context;

import io.odradek.controller.image.event.BatchCauses;
import io.odradek.controller.image.event.Cause;
import io.odradek.controller.image.event.CauseCode;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The result of a controller command: {@code records} to commit as one batch, and the {@code reply} to send after the
 * commit. Creating it has no side effects.
 *
 * <p>A change that is too large for one batch is split into several, each consistent on its own. {@code continuation}
 * then runs as soon as Raft has accepted this batch, and only the last reply is sent. If Raft does not accept them all,
 * the accepted ones stay in effect.
 *
 * @param onAccepted updates the broker sessions once the batch is in the log
 * @param causes stored with the batch, for the server log and the history
 */
public record Decision<R>(
        List<MetadataRecord> records,
        R reply,
        Consumer<BrokerSessionTracker> onAccepted,
        @Nullable Continuation<R> continuation,
        BatchCauses causes) {

    /** Computes the next batch of a multi-batch command. */
    @FunctionalInterface
    public interface Continuation<R> {
        Decision<R> decide(CommandContext context);
    }

    public Decision {
        records = List.copyOf(records);
    }

    public static <R> Decision<R> of(List<MetadataRecord> records, R reply) {
        return new Decision<>(records, reply, _ -> {}, null, BatchCauses.UNKNOWN);
    }

    public static <R> Decision<R> reply(R reply) {
        return of(List.of(), reply);
    }

    /**
     * A batch that is followed by others.
     *
     * @param reply never sent; that of {@code continuation} is
     */
    public static <R> Decision<R> partial(List<MetadataRecord> records, R reply, Continuation<R> continuation) {
        return new Decision<>(records, reply, _ -> {}, continuation, BatchCauses.UNKNOWN);
    }

    public Decision<R> with(List<MetadataRecord> last) {
        return new Decision<>(
                Stream.concat(records.stream(), last.stream()).toList(), reply, onAccepted, continuation, causes);
    }

    public Decision<R> andThen(Consumer<BrokerSessionTracker> action) {
        return new Decision<>(records, reply, onAccepted.andThen(action), continuation, causes);
    }

    /** States the cause of this batch and of its continuations. A batch that already has a cause keeps it. */
    public Decision<R> because(Cause cause) {
        return mapCauses(own -> own.general().is(CauseCode.UNKNOWN) ? own.withGeneral(cause) : own);
    }

    /** States that one broker leaves for {@code cause}, which is also the cause of the batches. */
    public Decision<R> becauseOf(int brokerId, Cause cause) {
        return because(cause).becauseOfBrokers(Map.of(brokerId, cause));
    }

    /** States why each of these brokers leaves, in this batch and in its continuations. */
    public Decision<R> becauseOfBrokers(Map<Integer, Cause> byBroker) {
        return mapCauses(own -> own.withBrokers(byBroker));
    }

    /** States the causes of single records of this batch, by position. */
    public Decision<R> becauseOfRecords(Map<Integer, Cause> byRecord) {
        return new Decision<>(
                records,
                reply,
                onAccepted,
                continuation,
                new BatchCauses(causes.general(), causes.byBroker(), byRecord));
    }

    /** Adds the request's principal and detail to all batches. Its code applies to those without a cause. */
    public Decision<R> requestedBy(Cause request) {
        return mapCauses(own -> own.withGeneral(
                own.general().is(CauseCode.UNKNOWN)
                        ? request
                        : own.general().and(request.detail()).by(request.principal())));
    }

    private Decision<R> mapCauses(UnaryOperator<BatchCauses> change) {
        @Nullable Continuation<R> rest = continuation;
        return new Decision<>(
                records,
                reply,
                onAccepted,
                rest == null ? null : context -> rest.decide(context).mapCauses(change),
                change.apply(causes));
    }
}
