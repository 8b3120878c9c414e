package io.odradek.controller.server;

import io.grpc.ChannelCredentials;
import io.grpc.InsecureChannelCredentials;
import io.grpc.InsecureServerCredentials;
import io.grpc.ServerCredentials;
import io.odradek.controller.image.AccessImage.ScramCredential;
import io.odradek.controller.image.AccessImage.ScramUser;
import io.odradek.controller.image.ClusterImage;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/**
 * The gRPC credentials for both sides of the controller listener. Credentials that authenticate peers attach a
 * {@link io.odradek.wire.runtime.ControlPeer} to each connection.
 *
 * @param serverCredentials for a controller's listener; called once, after the metadata log is opened
 * @param channelCredentials for each new connection to a controller
 */
public record ControlAccess(
        BiFunction<ListenerContext, LocalController, ServerCredentials> serverCredentials,
        Supplier<ChannelCredentials> channelCredentials) {

    /** No encryption and no authentication. */
    public static final ControlAccess OPEN =
            new ControlAccess((_, _) -> InsecureServerCredentials.create(), InsecureChannelCredentials::create);

    /**
     * The controller state that the listener needs for authentication. Thread-safe.
     *
     * @param committed the latest committed metadata on this node
     * @param leaderId the quorum leader, or -1 if unknown
     * @param initialUsers the users from {@code kafka-storage.sh format --add-scram}
     * @param hadNarrowAdmission see {@link io.odradek.wire.upgrade.CertificateAdmission}
     */
    public record ListenerContext(
            Supplier<ClusterImage> committed,
            IntSupplier leaderId,
            Map<ScramUser, ScramCredential> initialUsers,
            boolean hadNarrowAdmission) {}
}
