package io.odradek.broker.metadata;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.grpc.InsecureChannelCredentials;
import io.grpc.Server;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import io.odradek.broker.net.Shards;
import io.odradek.config.HostPort;
import io.odradek.config.TopicKeys;
import io.odradek.config.key.ResourceKey;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.codec.WireWriter;
import io.odradek.wire.control.AlterPartitionRequest;
import io.odradek.wire.control.AlterPartitionResponse;
import io.odradek.wire.control.ControlServiceGrpc;
import io.odradek.wire.control.ForwardRequest;
import io.odradek.wire.control.ForwardResponse;
import io.odradek.wire.message.CreateTopicsResponse;
import io.odradek.wire.message.CreateTopicsResponse.CreatableTopicConfigs;
import io.odradek.wire.message.CreateTopicsResponse.CreatableTopicResult;
import io.odradek.wire.runtime.ControlTarget;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests the transport against a stub controller with a fixed response. */
@Timeout(60)
final class GrpcControlTransportTest {
    /** The most topics that one request may create. */
    private static final int TOPICS = 10_000;

    private static final ForwardRequest REQUEST =
            ForwardRequest.newBuilder().setApiKey(ApiKey.CREATE_TOPICS.id()).build();

    private static ByteString responseWithManyTopics() {
        List<CreatableTopicConfigs> configs = new ArrayList<>();
        for (ResourceKey<?> key : TopicKeys.all().values()) {
            @Nullable String value = key.key().defaultText();
            configs.add(new CreatableTopicConfigs(key.name(), value, false, (byte) 5, false));
        }
        CreatableTopicResult topic = CreatableTopicResult.builder()
                .name("x".repeat(249))
                .configs(configs)
                .build();
        CreateTopicsResponse response = CreateTopicsResponse.builder()
                .topics(Collections.nCopies(TOPICS, topic))
                .build();
        ByteBuffer body = ByteBuffer.allocate(response.size((short) 7));
        response.write(new WireWriter(body), (short) 7);
        return ByteString.copyFrom(body.flip());
    }

    @Test
    void largestResponseIsAccepted() throws Exception {
        ForwardResponse response =
                ForwardResponse.newBuilder().setBody(responseWithManyTopics()).build();
        assertTrue(response.getBody().size() < ControlTarget.ANSWER_BYTES_MAX * 2L / 3);
        var controller = new ControlServiceGrpc.ControlServiceImplBase() {
            @Override
            public void forward(ForwardRequest request, StreamObserver<ForwardResponse> respond) {
                respond.onNext(response);
                respond.onCompleted();
            }
        };

        ForwardResponse received = call(controller, transport -> transport.forward(REQUEST, 15_000));

        assertEquals(response.getBody().size(), received.getBody().size());
    }

    @Test
    void anIsrChangeDoesNotWaitForForwardedRequests() throws Exception {
        var controller = new ControlServiceGrpc.ControlServiceImplBase() {
            @Override
            public void forward(ForwardRequest request, StreamObserver<ForwardResponse> never) {}

            @Override
            public void alterPartition(AlterPartitionRequest request, StreamObserver<AlterPartitionResponse> respond) {
                respond.onNext(AlterPartitionResponse.getDefaultInstance());
                respond.onCompleted();
            }
        };

        AlterPartitionResponse received = call(controller, transport -> {
            for (int i = 0; i < 10_000; i++) {
                var _ = transport.forward(REQUEST, 60_000);
            }
            return transport.alterPartition(AlterPartitionRequest.getDefaultInstance());
        });

        assertEquals(AlterPartitionResponse.getDefaultInstance(), received);
    }

    private static <R> R call(
            ControlServiceGrpc.ControlServiceImplBase service,
            Function<GrpcControlTransport, CompletableFuture<R>> request)
            throws Exception {
        Server controller = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0))
                .maxConcurrentCallsPerConnection(ControlTarget.CALLS_PER_CONNECTION_MAX)
                .addService(service)
                .build()
                .start();
        Shards shards = new Shards(1);
        try (GrpcControlTransport transport = new GrpcControlTransport(
                shards.control(),
                List.of(new HostPort("127.0.0.1", controller.getPort())),
                0,
                60_000,
                20,
                InsecureChannelCredentials::create)) {
            return request.apply(transport).get(30, TimeUnit.SECONDS);
        } finally {
            controller.shutdownNow();
            shards.close();
        }
    }
}
