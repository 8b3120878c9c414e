package io.odradek.it.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.odradek.it.LogTails;
import io.odradek.it.SideBySide;
import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.Distribution;
import io.odradek.it.cluster.NodeProcess;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.wire.control.ControlServiceGrpc;
import io.odradek.wire.control.MetadataRequest;
import io.odradek.wire.control.MetadataUpdate;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A cluster of an earlier release is upgraded with {@code ssl.client.auth=requested} on its controller listener. */
@ExtendWith(LogTails.class)
@SideBySide
final class LegacyControllerListenerIT {
    private static final Path KEYS =
            Path.of("../broker/network/src/test/resources/tls").toAbsolutePath();
    private static final Duration SOON = Duration.ofSeconds(60);

    private final List<ManagedChannel> channels = new ArrayList<>();

    @AfterEach
    void closeChannels() {
        channels.forEach(ManagedChannel::shutdownNow);
    }

    @Test
    void plaintextPeersAreAdmittedUntilTheLevelIsRaised() throws Exception {
        var spec = ClusterSpec.combined("legacy-controller-listener", 2)
                .with("listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,CONTROLLER:SSL")
                .with("listener.name.controller.ssl.client.auth", "requested")
                .with("ssl.keystore.type", "PEM")
                .with("ssl.keystore.location", KEYS.resolve("host-1.pem").toString())
                .with("ssl.truststore.type", "PEM")
                .with("ssl.truststore.location", KEYS.resolve("ca.pem").toString());
        try (var cluster = ProcessCluster.start(spec, Releases.distribution("47ddcc4"))) {
            for (NodeProcess node : cluster.nodes()) {
                node.kill();
                node.install(Distribution.underTest());
                node.start();
                cluster.awaitWhole();
                node.awaitLog("gives full permissions to plaintext peers, because its ssl.client.auth is requested");
            }
            NodeProcess active = cluster.activeController();
            Iterator<MetadataUpdate> open = followInPlaintext(cluster, active);
            assertTrue(open.hasNext());

            cluster.admin()
                    .updateFeatures(
                            Map.of("security.version", new FeatureUpdate((short) 1, FeatureUpdate.UpgradeType.UPGRADE)),
                            new UpdateFeaturesOptions())
                    .all()
                    .get();
            assertClosed(open);
            assertClosed(followInPlaintext(cluster, active));
            cluster.createTopic("after", 1, 2, Map.of());
        }
    }

    private Iterator<MetadataUpdate> followInPlaintext(ProcessCluster cluster, NodeProcess controller) {
        ManagedChannel channel = Grpc.newChannelBuilderForAddress(
                        "127.0.0.1", controller.config().controllerPort(), InsecureChannelCredentials.create())
                .build();
        channels.add(channel);
        return ControlServiceGrpc.newBlockingStub(channel)
                .withDeadlineAfter(SOON.toSeconds(), TimeUnit.SECONDS)
                .metadata(MetadataRequest.newBuilder()
                        .setClusterId(cluster.clusterId())
                        .setNodeId(9)
                        .setAfterOffset(-1)
                        .build());
    }

    private static void assertClosed(Iterator<MetadataUpdate> stream) {
        var end = assertThrows(StatusRuntimeException.class, () -> stream.forEachRemaining(_ -> {}));
        assertEquals(Status.Code.UNAVAILABLE, end.getStatus().getCode(), end::toString);
    }
}
