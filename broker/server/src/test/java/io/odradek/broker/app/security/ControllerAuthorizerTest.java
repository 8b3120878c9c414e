package io.odradek.broker.app.security;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import io.odradek.broker.api.ControllerForwarder;
import io.odradek.broker.authorizer.Authorizer;
import io.odradek.broker.authorizer.PluginAuthorizer;
import io.odradek.broker.support.ManualShard;
import io.odradek.controller.image.AccessImage.Acl;
import io.odradek.controller.image.AccessRecords;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.CoordinatorTopics;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.Request;
import io.odradek.wire.codec.Response;
import io.odradek.wire.codec.WireReader;
import io.odradek.wire.codec.WireWriter;
import io.odradek.wire.control.ForwardRequest;
import io.odradek.wire.control.ForwardResponse;
import io.odradek.wire.control.metadata.Uuid;
import io.odradek.wire.message.AddRaftVoterRequest;
import io.odradek.wire.message.AlterClientQuotasRequest;
import io.odradek.wire.message.AlterConfigsRequest;
import io.odradek.wire.message.AlterPartitionReassignmentsRequest;
import io.odradek.wire.message.AlterUserScramCredentialsRequest;
import io.odradek.wire.message.AssignReplicasToDirsRequest;
import io.odradek.wire.message.CreateAclsRequest;
import io.odradek.wire.message.CreateDelegationTokenRequest;
import io.odradek.wire.message.CreatePartitionsRequest;
import io.odradek.wire.message.CreateTopicsRequest;
import io.odradek.wire.message.CreateTopicsRequest.CreatableTopic;
import io.odradek.wire.message.CreateTopicsResponse;
import io.odradek.wire.message.CreateTopicsResponse.CreatableTopicResult;
import io.odradek.wire.message.DeleteAclsRequest;
import io.odradek.wire.message.DeleteTopicsRequest;
import io.odradek.wire.message.DescribeQuorumRequest;
import io.odradek.wire.message.ElectLeadersRequest;
import io.odradek.wire.message.IncrementalAlterConfigsRequest;
import io.odradek.wire.message.ListPartitionReassignmentsRequest;
import io.odradek.wire.message.RemoveRaftVoterRequest;
import io.odradek.wire.message.UnregisterBrokerRequest;
import io.odradek.wire.message.UnregisterBrokerResponse;
import io.odradek.wire.message.UnregisterControllerRequest;
import io.odradek.wire.message.UpdateFeaturesRequest;
import io.odradek.wire.plugin.AuthorizerPlugin;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class ControllerAuthorizerTest {
    private static final short VERSION = 7;

    private ClusterImage image = ClusterImage.EMPTY;
    private final List<ForwardRequest> executed = new ArrayList<>();
    private final ControllerAuthorizer authorizer = new ControllerAuthorizer(
            new ManualShard(),
            "CONTROLLER",
            new Authorizer(
                    new Authorizer.Policy(Set.of("User:admin"), false, _ -> false, ""),
                    Authorizer.Mode.ENFORCE,
                    () -> image,
                    null));

    private static ForwardRequest.Builder byAnna(Request request, short version) {
        return ControllerForwarder.envelope(request, version)
                .setPrincipal("User:anna")
                .setClientHost("10.0.0.1");
    }

    private ForwardResponse forward(ForwardRequest.Builder request, ForwardResponse result) {
        List<ForwardResponse> responses = new ArrayList<>();
        authorizer.authorize(
                request.build(),
                (allowed, respond) -> {
                    executed.add(allowed);
                    respond.accept(result);
                },
                responses::add);
        assertEquals(1, responses.size());
        return responses.getFirst();
    }

    private ForwardResponse forward(ForwardRequest.Builder request) {
        return forward(
                request,
                ForwardResponse.newBuilder()
                        .setErrorCode(ErrorCode.NOT_CONTROLLER.code())
                        .build());
    }

    private static CreateTopicsRequest create(String... topics) {
        return CreateTopicsRequest.builder()
                .topics(Stream.of(topics)
                        .map(name -> CreatableTopic.builder().name(name).build())
                        .toList())
                .build();
    }

    @Test
    void everyVersionOfEveryForwardedApiIsDeniedInItsOwnResponse() {
        List<Request> requests = List.of(
                create("t"),
                CreatePartitionsRequest.builder()
                        .topics(List.of(CreatePartitionsRequest.CreatePartitionsTopic.builder()
                                .name("t")
                                .build()))
                        .build(),
                AlterConfigsRequest.builder()
                        .resources(List.of(AlterConfigsRequest.AlterConfigsResource.builder()
                                .build()))
                        .build(),
                IncrementalAlterConfigsRequest.builder()
                        .resources(List.of(IncrementalAlterConfigsRequest.AlterConfigsResource.builder()
                                .build()))
                        .build(),
                AlterPartitionReassignmentsRequest.builder().build(),
                ListPartitionReassignmentsRequest.builder().build(),
                ElectLeadersRequest.builder().build(),
                UpdateFeaturesRequest.builder().build(),
                DescribeQuorumRequest.builder().build(),
                AddRaftVoterRequest.builder().build(),
                RemoveRaftVoterRequest.builder().build(),
                UnregisterBrokerRequest.builder().build(),
                UnregisterControllerRequest.builder().build(),
                AlterClientQuotasRequest.builder().build(),
                AlterUserScramCredentialsRequest.builder().build(),
                CreateAclsRequest.builder()
                        .creations(List.of(CreateAclsRequest.AclCreation.builder()
                                .resourcePatternType((byte) 3)
                                .build()))
                        .build(),
                DeleteAclsRequest.builder().build());
        for (Request request : requests) {
            for (short version = request.apiKey().minVersion();
                    version <= request.apiKey().maxVersion();
                    version++) {
                assertDenied(request, version);
            }
        }
        for (short version = 0; version <= 5; version++) {
            assertDenied(DeleteTopicsRequest.builder().topicNames(List.of("t")).build(), version);
        }
        assertDenied(
                CreateDelegationTokenRequest.builder()
                        .ownerPrincipalType("User")
                        .ownerPrincipalName("otto")
                        .build(),
                (short) 3);
    }

    private void assertDenied(Request request, short version) {
        ForwardResponse response = forward(byAnna(request, version));
        assertEquals(List.of(), executed, request.apiKey() + " " + version);
        assertEquals(0, response.getErrorCode(), request.apiKey() + " " + version + " " + response.getErrorMessage());
    }

    @Test
    void onlyTheAllowedPartIsExecutedAndTheAddressCounts() {
        image = image.apply(
                1,
                1,
                List.of(AccessRecords.acl(new UUID(1, 1), new Acl(2, "mine", 3, "User:anna", "10.0.0.0/8", 2, 3))));
        Response created = CreateTopicsResponse.builder()
                .topics(List.of(CreatableTopicResult.builder().name("mine").build()))
                .build();
        ByteBuffer body = ByteBuffer.allocate(created.size(VERSION));
        created.write(new WireWriter(body), VERSION);
        var result = ForwardResponse.newBuilder()
                .setBody(ByteString.copyFrom(body.flip()))
                .setMetadataOffset(42)
                .build();

        ForwardResponse response = forward(byAnna(create("mine", "other"), VERSION), result);
        assertEquals(List.of(byAnna(create("mine"), VERSION).build()), executed);
        assertEquals(42, response.getMetadataOffset());
        assertEquals(
                List.of("mine NONE", "other TOPIC_AUTHORIZATION_FAILED"),
                CreateTopicsResponse.read(new WireReader(response.getBody().asReadOnlyByteBuffer()), VERSION)
                        .topics()
                        .stream()
                        .map(topic -> topic.name() + " "
                                + ErrorCode.forCode(topic.errorCode()).name())
                        .toList());

        var _ = forward(byAnna(create("mine"), VERSION).setClientHost("192.0.2.1"));
        assertEquals(1, executed.size());
    }

    @Test
    void aNodesOwnRequestIsExecutedButAClientCannotSendItsApis() {
        ForwardRequest.Builder request =
                byAnna(AssignReplicasToDirsRequest.builder().build(), (short) 0);
        assertEquals(
                ErrorCode.CLUSTER_AUTHORIZATION_FAILED.code(), forward(request).getErrorCode());
        assertEquals(
                ErrorCode.NOT_CONTROLLER.code(),
                forward(request.clearClientHost()).getErrorCode());
    }

    @Test
    void aClientNeedsPermissionToCreateAnInternalTopic() {
        var _ = forward(byAnna(create(CoordinatorTopics.GROUPS), VERSION));
        assertEquals(0, executed.size());
    }

    @Test
    void theRetryOfARequestGetsTheDecisionOfASlowPlugin() {
        List<CompletableFuture<List<Boolean>>> calls = new ArrayList<>();
        var plugin = (AuthorizerPlugin) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {AuthorizerPlugin.class}, (_, _, _) -> {
                    calls.add(new CompletableFuture<>());
                    return calls.getLast();
                });
        var shard = new ManualShard();
        var policy = new Authorizer.Policy(Set.of(), false, _ -> false, "");
        var slow = new ControllerAuthorizer(
                shard,
                "CONTROLLER",
                new Authorizer(
                        policy,
                        Authorizer.Mode.ENFORCE,
                        () -> image,
                        new PluginAuthorizer(plugin, Map.of(), false, 10)));
        ForwardRequest request = byAnna(UnregisterBrokerRequest.builder().build(), (short) 0)
                .setRequestId(Uuid.newBuilder())
                .build();
        List<ForwardResponse> retried = new ArrayList<>();
        slow.authorize(request, (allowed, _) -> executed.add(allowed), _ -> {});
        slow.authorize(request.toBuilder().setAgain(true).build(), (allowed, _) -> executed.add(allowed), retried::add);
        assertEquals(1, calls.size());

        calls.getFirst().complete(List.of(false));
        shard.run();
        assertEquals(List.of(), executed);
        assertEquals(
                ErrorCode.CLUSTER_AUTHORIZATION_FAILED.code(),
                UnregisterBrokerResponse.read(
                                new WireReader(retried.getFirst().getBody().asReadOnlyByteBuffer()), (short) 0)
                        .errorCode());
    }

    @Test
    void aMalformedRequestGetsAnError() {
        ForwardRequest.Builder request = byAnna(create("t"), VERSION).setBody(ByteString.copyFrom(new byte[] {9}));
        assertEquals(ErrorCode.INVALID_REQUEST.code(), forward(request).getErrorCode());
    }
}
