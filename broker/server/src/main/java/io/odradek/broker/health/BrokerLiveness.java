package io.odradek.broker.health;

import io.odradek.broker.metadata.BrokerSession;
import io.odradek.broker.metadata.MetadataView;
import io.odradek.broker.net.handler.RequestContext;
import io.odradek.broker.net.peer.InterBrokerRequestSender;
import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.MetadataHistory;
import io.odradek.log.shard.Shard;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.frame.BrokerTokens;
import io.odradek.wire.message.ProbeBrokerRequest;
import io.odradek.wire.message.ProbeBrokerResponse;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A broker's part in deciding who is alive: it is a witness for the controller, asks its peers when it has no controller, and answers
 * their probes. Confined to the control event loop, except where noted.
 */
public final class BrokerLiveness {
    private final Shard control;
    private final MetadataView view;
    private final WitnessProbes witness;
    private final PeerMetadataCheck peerCheck;
    private volatile @Nullable BrokerSession session;
    private volatile Runnable onOutdated = () -> {};

    /** @param newSender creates a sender with connections of its own */
    public BrokerLiveness(
            int brokerId, Shard control, MetadataView view, Supplier<InterBrokerRequestSender> newSender) {
        this.control = control;
        this.view = view;
        this.witness = new WitnessProbes(control, new BrokerProbeSender(newSender.get()), this::reportSoon);
        this.peerCheck = new PeerMetadataCheck(
                brokerId,
                control,
                view,
                new BrokerProbeSender(newSender.get()),
                () -> {
                    @Nullable BrokerSession current = session;
                    return current != null && current.hasController();
                },
                () -> onOutdated.run());
    }

    /** Call it before the session starts, from any thread. */
    public void start(BrokerSession newSession) {
        session = newSession;
        newSession.testify(witness);
        var _ = newSession.unfenced().thenRun(() -> control.execute(peerCheck::runRound));
    }

    /** Thread-safe. */
    public void stop() {
        control.execute(() -> {
            peerCheck.stop();
            witness.probe(List.of());
        });
    }

    /** Sets what closes the clients' connections when this broker becomes {@link BrokerStanding#OUTDATED}. Thread-safe. */
    public void onOutdated(Runnable closeConnections) {
        onOutdated = closeConnections;
    }

    /** Thread-safe. */
    public BrokerStanding standing() {
        return peerCheck.standing();
    }

    /** The brokers that this one has failed to reach for the controller. */
    List<Integer> unreachedBrokers() {
        return witness.results().entrySet().stream()
                .filter(result -> !result.getValue())
                .map(Map.Entry::getKey)
                .toList();
    }

    private void reportSoon() {
        @Nullable BrokerSession current = session;
        if (current != null) {
            current.onAckRequested();
        }
    }

    /** Serves ProbeBroker on the control event loop, so that a response shows that this loop works. Thread-safe. */
    public CompletableFuture<ProbeBrokerResponse> answer(RequestContext context, ProbeBrokerRequest request) {
        return CompletableFuture.supplyAsync(
                () -> {
                    @Nullable BrokerSession current = session;
                    boolean hasLease = current != null && current.hasLease(control.nanoTime());
                    ErrorCode error =
                            standing() == BrokerStanding.OUTDATED ? ErrorCode.BROKER_NOT_AVAILABLE : ErrorCode.NONE;
                    ClusterImage image = view.current();
                    return new ProbeBrokerResponse(
                            error.code(),
                            hasLease,
                            hasLease && hasMissedChange(image, context, request) ? image.offset() : -1);
                },
                control::execute);
    }

    private static boolean hasMissedChange(ClusterImage image, RequestContext context, ProbeBrokerRequest caller) {
        if (caller.brokerId() < 0
                || caller.metadataOffset() >= image.offset()
                || !caller.historyId().equals(MetadataHistory.of(image))) {
            return false;
        }
        @Nullable BrokerImage broker = image.brokers().get(caller.brokerId());
        // Only the registered incarnation can make this broker compute a digest.
        return broker == null
                || !BrokerTokens.of(broker.incarnationId()).equals(context.brokerToken())
                || RoleDigest.of(image, broker.id()) != caller.roleDigest();
    }
}
