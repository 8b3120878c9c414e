package io.odradek.controller.server;

import io.grpc.ChannelCredentials;
import io.grpc.InsecureChannelCredentials;
import io.grpc.InsecureServerCredentials;
import io.grpc.ServerCredentials;
import io.odradek.controller.image.AccessImage.ScramCredential;
import io.odradek.controller.image.AccessImage.ScramUser;
import io.odradek.controller.image.ClusterImage;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/**
 * How nodes and controllers reach each other. Credentials that authenticate peers give each connection a {@link
 * io.odradek.wire.runtime.ControlPeer}.
 *
 * @param serverCredentials at a controller's listener; called once, when the metadata log is open
 * @param channelCredentials for the next connection to a controller
 */
public record ControlAccess(Function<ListenerContext, ServerCredentials> serverCredentials, Supplier<ChannelCredentials> channelCredentials) {

    /** Nothing is encrypted, and everybody believed. */
    public static final ControlAccess OPEN =
            new ControlAccess(_ -> InsecureServerCredentials.create(), InsecureChannelCredentials::create);

    /**
     * What the listener needs to know from its controller, on any thread.
     *
     * @param committed what this node knows to be committed
     * @param leaderId the node that leads the quorum, -1 while none is known
     * @param securityLegacy whether the cluster is known to be at {@code security.version} 0
     * @param initialUsers those of {@code kafka-storage.sh format --add-scram}
     */
    public record ListenerContext(
            Supplier<ClusterImage> committed,
            IntSupplier leaderId,
            BooleanSupplier securityLegacy,
            Map<ScramUser, ScramCredential> initialUsers) {}
}
