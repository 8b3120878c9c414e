package io.odradek.broker.mirror.host;

import io.odradek.broker.metadata.MetadataView;
import io.odradek.broker.net.handler.RequestContext;
import io.odradek.broker.net.peer.PeerTransport;
import io.odradek.broker.replica.ReplicaManager;
import io.odradek.broker.sasl.config.ClientLogins;
import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.config.TopicConfigs;
import io.odradek.log.io.Disk;
import io.odradek.log.shard.Shard;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.control.mirror.MirrorCommand;
import io.odradek.wire.control.mirror.MirrorResult;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The broker in which mirrors run. Thread-safe.
 *
 * @param listener the inter-broker listener
 * @param io runs blocking I/O
 * @param random thread-safe
 */
public record MirrorHost(
        String listener,
        MetadataView view,
        TopicConfigs configs,
        ReplicaManager replicas,
        PeerTransport peers,
        Disk disk,
        Executor io,
        RandomGenerator random,
        ClientLogins logins,
        MirrorController controller,
        MirrorCoordinators coordinators) {
    public int brokerId() {
        return replicas.brokerId();
    }

    public ClusterImage image() {
        return view.current();
    }

    /** The event loop for everything but the copying of records. It is not the control loop, which sends the heartbeats. */
    public Shard loop() {
        return replicas.shards().shards().getLast();
    }

    /**
     * Runs a command of the broker itself. Completes on {@code loop}, as a rule once the broker's metadata has the change.
     * Fails with a {@link MirrorException} if the command is rejected.
     */
    public CompletableFuture<MirrorResult> submit(String mirror, MirrorCommand.Builder command, Shard loop) {
        return submit(null, mirror, command, loop);
    }

    /** @param client the administrator on whose behalf it runs */
    public CompletableFuture<MirrorResult> submit(
            @Nullable RequestContext client, String mirror, MirrorCommand.Builder command, Shard loop) {
        return Async.on(
                        loop,
                        controller.submit(
                                client,
                                command.setMirror(mirror)
                                        .setBrokerId(brokerId())
                                        .build()))
                .thenApply(result -> {
                    if (result.getErrorCode() != 0) {
                        throw new MirrorException(ErrorCode.forCode(result.getErrorCode()), result.getErrorMessage());
                    }
                    return result;
                });
    }

    /** The brokers that are not fenced, in the order of their ids. */
    public static List<Integer> liveBrokers(ClusterImage image) {
        return image.brokers().values().stream()
                .filter(broker -> !broker.fenced())
                .map(BrokerImage::id)
                .sorted()
                .toList();
    }
}
