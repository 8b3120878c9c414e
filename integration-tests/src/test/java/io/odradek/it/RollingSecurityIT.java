package io.odradek.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.grpc.ChannelCredentials;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.TlsChannelCredentials;
import io.grpc.stub.StreamObserver;
import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.NodeProcess;
import io.odradek.it.cluster.Ports;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.cluster.RawConnection;
import io.odradek.it.oracle.SteadyProducer;
import io.odradek.it.oracle.TopicReader;
import io.odradek.it.oracle.Verdict;
import io.odradek.wire.control.AllocateProducerIdsRequest;
import io.odradek.wire.control.ControlServiceGrpc;
import io.odradek.wire.control.MetadataRequest;
import io.odradek.wire.control.Register;
import io.odradek.wire.control.SessionRequest;
import io.odradek.wire.control.raft.RaftEnvelope;
import io.odradek.wire.control.raft.RaftServiceGrpc;
import io.odradek.wire.control.raft.VoteRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Enables certificate authentication between nodes by rolling restarts, as the manual describes, while a client writes.
 * Afterwards no client or node can impersonate another node.
 */
@ExtendWith(LogTails.class)
@SideBySide
final class RollingSecurityIT {
    private static final String TOPIC = "load";
    private static final int PARTITIONS = 3;
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final int tlsPortPrefix = Ports.freeTen();
    private final Certificates certificates;
    private final Map<Integer, Path> keystores = new HashMap<>();

    RollingSecurityIT(@TempDir Path directory) throws Exception {
        certificates = Certificates.in(directory);
        for (int id = 1; id <= 3; id++) {
            keystores.put(
                    id, certificates.pem(certificates.sign("node-" + id, "CN=node-" + id + ",O=Odradek", "-1d", 30)));
        }
    }

    @Test
    void securityIsTurnedOnWhileClientsWrite() throws Exception {
        try (var cluster = ProcessCluster.start(ClusterSpec.combined("securing", 3))) {
            cluster.createTopic(TOPIC, PARTITIONS, 3, Map.of("min.insync.replicas", "2"));
            Map<String, Object> client = cluster.client(Map.of());
            try (var producer = new SteadyProducer(client, TOPIC, PARTITIONS, 50, 200)) {
                for (Map<String, String> step : List.of(acceptTls(), useTls(), requireTls())) {
                    for (NodeProcess node : cluster.nodes()) {
                        restart(cluster, node, step);
                        long before = producer.acknowledged();
                        Await.until("records", TIMEOUT, () -> producer.acknowledged() > before + 100);
                    }
                }
                Verdict verdict = Verdict.of(producer.finish(), TopicReader.readAll(client, TOPIC, PARTITIONS));
                assertTrue(verdict.clean(), verdict::toString);
            }
            int controller = cluster.activeController().config().controllerPort();
            assertCertificateIsRequired(controller);
            assertClientCannotImpersonateANode(controller);
            assertNodeCannotImpersonateAnother(cluster.clusterId(), controller);
            assertClientCannotFetchAsAFollower(cluster);
        }
    }

    /** Step 1: configure keystores, so that nodes accept both TLS and plaintext. */
    private Map<String, String> acceptTls() {
        return Map.of(
                "listeners",
                "PLAINTEXT://127.0.0.1:{port},CONTROLLER://127.0.0.1:{controller},NODES://127.0.0.1:%d{node}"
                        .formatted(tlsPortPrefix),
                "advertised.listeners",
                "PLAINTEXT://127.0.0.1:{port},NODES://127.0.0.1:%d{node}".formatted(tlsPortPrefix),
                "listener.security.protocol.map",
                "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,NODES:SSL",
                "listener.name.nodes.ssl.client.auth",
                "required",
                "listener.name.controller.ssl.keystore.location",
                "{keys}",
                "ssl.keystore.location",
                "{keys}",
                "ssl.keystore.type",
                "PEM",
                "ssl.truststore.location",
                certificates.caCertificate().toString(),
                "ssl.truststore.type",
                "PEM",
                "ssl.principal.mapping.rules",
                "RULE:CN=([^,]+),O=Odradek/$1/");
    }

    private static Map<String, String> useTls() {
        return Map.of(
                "inter.broker.listener.name",
                "NODES",
                "listener.security.protocol.map",
                "PLAINTEXT:PLAINTEXT,CONTROLLER:SSL,NODES:SSL",
                "controller.listener.allow.plaintext",
                "true");
    }

    private static Map<String, String> requireTls() {
        return Map.of("controller.listener.allow.plaintext", "false", "node.principal", "User:node-{id}");
    }

    private void restart(ProcessCluster cluster, NodeProcess node, Map<String, String> settings) throws IOException {
        Path file = node.config().file();
        var all = new Properties();
        try (var reader = Files.newBufferedReader(file)) {
            all.load(reader);
        }
        settings.forEach((key, value) -> all.put(
                key,
                value.replace("{node}", Integer.toString(node.id()))
                        .replace("{port}", Integer.toString(node.config().kafkaPort()))
                        .replace("{controller}", Integer.toString(node.config().controllerPort()))
                        .replace("{keys}", String.valueOf(keystores.get(node.id())))));
        try (var writer = Files.newBufferedWriter(file)) {
            all.store(writer, null);
        }
        node.stop(TIMEOUT);
        node.start();
        cluster.awaitWhole();
        cluster.awaitInSync(TOPIC, 3, TIMEOUT);
    }

    private ChannelCredentials credentials(Path pem) throws IOException {
        return TlsChannelCredentials.newBuilder()
                .keyManager(pem.toFile(), pem.toFile())
                .trustManager(certificates.caCertificate().toFile())
                .build();
    }

    private static void assertCertificateIsRequired(int port) {
        assertEquals(
                Status.Code.UNAVAILABLE,
                callStatus(InsecureChannelCredentials.create(), port, RollingSecurityIT::allocateIds)
                        .getCode());
    }

    private void assertClientCannotImpersonateANode(int port) throws Exception {
        Path anna = certificates.pem(certificates.sign("anna", "CN=anna,O=Odradek", "-1d", 30));
        assertRejected(
                "'anna' is not a node identity", callStatus(credentials(anna), port, RollingSecurityIT::allocateIds));
    }

    private void assertNodeCannotImpersonateAnother(String clusterId, int port) throws Exception {
        ChannelCredentials third = credentials(Objects.requireNonNull(keystores.get(3)));
        String expectedError = "'node-3' is not that of node 2";
        assertRejected(expectedError, callStatus(third, port, RollingSecurityIT::allocateIds));
        assertRejected(
                expectedError,
                callStatus(
                        third,
                        port,
                        call -> ControlServiceGrpc.newStub(call.channel)
                                .metadata(
                                        MetadataRequest.newBuilder()
                                                .setClusterId(clusterId)
                                                .setNodeId(2)
                                                .build(),
                                        call.observer())));
        assertRejected(
                expectedError,
                callStatus(
                        third,
                        port,
                        call -> ControlServiceGrpc.newStub(call.channel)
                                .session(call.observer())
                                .onNext(SessionRequest.newBuilder()
                                        .setRegister(Register.newBuilder()
                                                .setClusterId(clusterId)
                                                .setBrokerId(2))
                                        .build())));
        assertRejected(
                expectedError,
                callStatus(
                        third,
                        port,
                        call -> RaftServiceGrpc.newStub(call.channel)
                                .deliver(call.observer())
                                .onNext(RaftEnvelope.newBuilder()
                                        .setClusterId(clusterId)
                                        .setFrom(2)
                                        .setTo(-1)
                                        .setTerm(1_000)
                                        .setVoteRequest(VoteRequest.getDefaultInstance())
                                        .build())));
    }

    private static void allocateIds(Call call) {
        ControlServiceGrpc.newStub(call.channel)
                .allocateProducerIds(
                        AllocateProducerIdsRequest.newBuilder().setBrokerId(2).build(), call.observer());
    }

    private static void assertRejected(String expectedError, Status status) {
        assertEquals(Status.Code.FAILED_PRECONDITION, status.getCode(), status::toString);
        assertTrue(String.valueOf(status.getDescription()).contains(expectedError), status::toString);
    }

    private record Call(ManagedChannel channel, CompletableFuture<Status> end) {
        <T> StreamObserver<T> observer() {
            return new StreamObserver<>() {
                @Override
                public void onNext(T response) {
                    end.complete(Status.OK.withDescription(String.valueOf(response)));
                }

                @Override
                public void onError(Throwable failure) {
                    end.complete(Status.fromThrowable(failure));
                }

                @Override
                public void onCompleted() {
                    end.complete(Status.OK);
                }
            };
        }
    }

    /** Returns the status with which a controller ends the call; any response counts as OK. */
    private static Status callStatus(ChannelCredentials credentials, int port, Consumer<Call> request) {
        ManagedChannel channel =
                Grpc.newChannelBuilderForAddress("127.0.0.1", port, credentials).build();
        try {
            var call = new Call(channel, new CompletableFuture<>());
            request.accept(call);
            return call.end.orTimeout(10, TimeUnit.SECONDS).join();
        } finally {
            channel.shutdownNow();
        }
    }

    /** A forged follower fetch would make records count as replicated that no follower has. */
    private static void assertClientCannotFetchAsAFollower(ProcessCluster cluster) throws Exception {
        NodeProcess leader = cluster.leader(new TopicPartition(TOPIC, 0));
        int other = leader.id() % 3 + 1;
        var request = new FetchRequestData()
                .setReplicaId(other)
                .setTopics(List.of(new FetchTopic()
                        .setTopic(TOPIC)
                        .setPartitions(List.of(new FetchPartition()
                                .setPartition(0)
                                .setFetchOffset(0)
                                .setPartitionMaxBytes(1_000)))));
        try (var connection = new RawConnection(leader.config().kafkaPort())) {
            var response = connection.call((short) 12, request, new FetchResponseData());
            assertEquals(
                    Errors.TOPIC_AUTHORIZATION_FAILED.code(),
                    response.responses().getFirst().partitions().getFirst().errorCode());
        }
    }
}
