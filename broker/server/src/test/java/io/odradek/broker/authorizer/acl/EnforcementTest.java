package io.odradek.broker.authorizer.acl;

import static io.odradek.broker.authorizer.AuthorizingTestNode.INTERNAL;
import static io.odradek.broker.authorizer.AuthorizingTestNode.produce;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.broker.authorizer.Authorizer;
import io.odradek.broker.authorizer.AuthorizingTestNode;
import io.odradek.controller.image.AccessImage.Acl;
import io.odradek.controller.image.AclFilter;
import io.odradek.wire.codec.Request;
import io.odradek.wire.message.AddPartitionsToTxnRequest;
import io.odradek.wire.message.DeleteShareGroupStateRequest;
import io.odradek.wire.message.FetchRequest;
import io.odradek.wire.message.InitProducerIdRequest;
import io.odradek.wire.message.JoinGroupRequest;
import io.odradek.wire.message.ListOffsetsRequest;
import io.odradek.wire.message.OffsetCommitRequest;
import io.odradek.wire.message.OffsetForLeaderEpochRequest;
import io.odradek.wire.message.ReadShareGroupStateRequest;
import io.odradek.wire.message.WriteShareGroupStateRequest;
import io.odradek.wire.message.WriteTxnMarkersRequest;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class EnforcementTest {
    private static final String ANONYMOUS = "User:ANONYMOUS";
    private static final String ANNA = "User:anna";
    private static final UUID INCARNATION = new UUID(7, 7);

    /** Every request that brokers send each other without an ACL. */
    private static final List<Request> INTER_BROKER_REQUESTS = List.of(
            produce("dlq"),
            FetchRequest.builder().replicaId(2).build(),
            ListOffsetsRequest.builder()
                    .topics(List.of(ListOffsetsRequest.ListOffsetsTopic.builder()
                            .name("orders")
                            .build()))
                    .build(),
            OffsetForLeaderEpochRequest.builder()
                    .topics(List.of(OffsetForLeaderEpochRequest.OffsetForLeaderTopic.builder()
                            .topic("orders")
                            .build()))
                    .build(),
            WriteTxnMarkersRequest.builder().build(),
            AddPartitionsToTxnRequest.builder().build(),
            ReadShareGroupStateRequest.builder().build(),
            WriteShareGroupStateRequest.builder().build(),
            DeleteShareGroupStateRequest.builder().build());

    private final AuthorizingTestNode node = new AuthorizingTestNode(Authorizer.Mode.ENFORCE, null);

    private static Acl acl(
            AclResourceType resource,
            String name,
            String principal,
            String host,
            AclOperation operation,
            boolean allow) {
        return new Acl(resource.code(), name, AclFilter.LITERAL, principal, host, operation.code(), allow ? 3 : 2);
    }

    @Test
    void theInterBrokerListenerGivesAClientNoPermissions() {
        String broker = node.register(2, INCARNATION);
        node.add(acl(AclResourceType.TOPIC, "dlq", ANONYMOUS, "*", AclOperation.WRITE, false));
        for (Request request : INTER_BROKER_REQUESTS) {
            String api = request.apiKey().toString();
            assertFalse(node.send(ANONYMOUS, INTERNAL, "client", request), api);
            assertFalse(node.send(ANONYMOUS, INTERNAL, "broker-2-fetcher", request), api);
            assertFalse(node.send(ANONYMOUS, "CLIENTS", broker, request), api);
            assertFalse(node.send(ANNA, INTERNAL, broker, request), api);
            assertTrue(node.send(ANONYMOUS, INTERNAL, broker, request), api);
        }
        assertFalse(node.send(ANONYMOUS, INTERNAL, broker, produce("orders")));
    }

    @Test
    void theZeroTopicIdReachesTheHandlerWhichDoesNotKnowIt() {
        var byId = FetchRequest.FetchTopic.builder()
                .partitions(List.of(FetchRequest.FetchPartition.builder().build()));
        var fetch = FetchRequest.builder().topics(List.of(byId.build()));

        assertTrue(node.send(ANNA, "CLIENTS", "client", fetch.build()));
        assertTrue(node.send(ANNA, "CLIENTS", "client", produce("")));
        assertFalse(node.send(ANNA, "CLIENTS", "client", produce("orders")));
    }

    @Test
    void aTokenEndsWithItsIncarnation() {
        String broker = node.register(2, UUID.fromString("00000000-0000-4000-8000-000000000001"));
        assertTrue(node.send(ANONYMOUS, INTERNAL, broker, produce("dlq")));
        var _ = node.register(2, INCARNATION);
        assertFalse(node.send(ANONYMOUS, INTERNAL, broker, produce("dlq")));
    }

    @Test
    void aBrokerWithAPrincipalOfItsOwnNeedsOnlyClusterAction() {
        String broker = node.register(2, INCARNATION);
        node.add(acl(
                AclResourceType.CLUSTER,
                AclResourceType.CLUSTER_NAME,
                "User:host-2",
                "*",
                AclOperation.CLUSTER_ACTION,
                true));
        assertTrue(node.send("User:host-2", INTERNAL, broker, produce("dlq")));
        assertFalse(node.send("User:host-2", INTERNAL, "client", produce("dlq")));
    }

    @Test
    void aBrokerWhoseRegistrationHasNotArrivedIsClosedWithoutAnError() {
        assertFalse(node.send(ANONYMOUS, INTERNAL, AuthorizingTestNode.withToken(INCARNATION), produce("dlq")));
        assertEquals(1, node.outcomes.size());
        assertTrue(node.outcomes.getFirst().toString().startsWith("closed"));
    }

    @Test
    void auditOnlyDeniesNothing() {
        AuthorizingTestNode audited = new AuthorizingTestNode(Authorizer.Mode.AUDIT_ONLY, null);
        assertTrue(audited.send(ANNA, produce("orders")));
        assertTrue(audited.send(ANNA, JoinGroupRequest.builder().groupId("g").build()));
        assertEquals(produce("orders"), audited.handled.getFirst());
        assertTrue(audited.contexts.getFirst().permissions().mayRead("orders"));
        assertEquals(
                List.of("orders"), audited.contexts.getFirst().permissions().describable(List.of("orders")));
        assertEquals(List.of(), audited.outcomes);
    }

    @Test
    void addressRangesAllowAndDeny() {
        node.add(acl(AclResourceType.TOPIC, "orders", ANNA, "10.1.0.0/16", AclOperation.WRITE, true));
        assertFalse(node.send(ANNA, produce("orders")));
        node.add(acl(AclResourceType.TOPIC, "orders", ANNA, "10.0.0.0/16", AclOperation.WRITE, true));
        node.add(acl(AclResourceType.TOPIC, "orders", ANNA, "10.0.0.0/33", AclOperation.WRITE, false));
        assertTrue(node.send(ANNA, produce("orders")));
        assertTrue(node.send(
                ANNA, InitProducerIdRequest.builder().transactionalId(null).build()));
        node.add(acl(AclResourceType.TOPIC, "orders", ANNA, "10.0.0.0/8", AclOperation.WRITE, false));
        assertFalse(node.send(ANNA, produce("orders")));
        assertFalse(node.send(
                ANNA, InitProducerIdRequest.builder().transactionalId(null).build()));
    }

    @Test
    void permissionOnOneGroupDoesNotCoverTheEmptyGroupId() {
        node.add(acl(AclResourceType.GROUP, "g", ANNA, "*", AclOperation.READ, true));
        assertTrue(node.send(ANNA, OffsetCommitRequest.builder().groupId("g").build()));
        assertFalse(node.send(ANNA, OffsetCommitRequest.builder().groupId("").build()));
    }

    @Test
    void aNameCannotForgeAnAuditLine() {
        assertEquals("User:anna", AuditText.word(ANNA));
        assertEquals("'User:x\\' at 1.2.3.4\\" + "u000aRefused'", AuditText.word("User:x' at 1.2.3.4\nRefused"));
    }
}
