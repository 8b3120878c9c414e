package io.odradek.broker.authorizer;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.broker.authorizer.acl.AclOperation;
import io.odradek.common.undelete.DeletedTopicAddress;
import io.odradek.common.undelete.UndeleteProtocol;
import io.odradek.controller.image.AccessImage.Acl;
import io.odradek.wire.codec.Request;
import io.odradek.wire.message.CreateTopicsRequest;
import io.odradek.wire.message.CreateTopicsRequest.CreatableTopic;
import io.odradek.wire.message.CreateTopicsRequest.CreatableTopicConfig;
import io.odradek.wire.message.DeleteTopicsRequest;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The new owner of a name has no rights on the deleted topic that had it. */
final class DeletedTopicGuardsTest {
    private static final String ANNA = "User:anna";
    private static final String ADDRESS = new DeletedTopicAddress("payroll", new UUID(5, 5)).toString();
    private static final byte TOPIC = 2;
    private static final byte CLUSTER = 4;
    private static final byte LITERAL = 3;
    private static final byte ALLOW = 3;

    private final AuthorizingTestNode node = new AuthorizingTestNode(Authorizer.Mode.ENFORCE, null);

    @BeforeEach
    void giveAnnaTheName() {
        node.add(new Acl(TOPIC, "payroll", LITERAL, ANNA, "*", AclOperation.ALL, ALLOW));
    }

    private void grantOnCluster(AclOperation operation) {
        node.add(new Acl(CLUSTER, "kafka-cluster", LITERAL, ANNA, "*", operation.code(), ALLOW));
    }

    private boolean isAllowed(Request request) {
        return node.send(ANNA, request) && node.handled.getLast().equals(request);
    }

    @Test
    void onlyAnAdministratorRestores() {
        var topic = CreatableTopic.builder()
                .name("payroll")
                .configs(List.of(new CreatableTopicConfig(UndeleteProtocol.RESTORE_FROM, ADDRESS)));
        var restore = new CreateTopicsRequest(List.of(topic.build()), 1_000, false);

        assertFalse(isAllowed(restore));
        grantOnCluster(AclOperation.CREATE);
        assertFalse(isAllowed(restore));
        grantOnCluster(AclOperation.ALTER);
        assertTrue(isAllowed(restore));
    }

    @Test
    void onlyAnAdministratorPurges() {
        var byName = new DeleteTopicsRequest(List.of(), List.of(ADDRESS), 1_000);
        var byState = new DeleteTopicsRequest(
                List.of(new DeleteTopicsRequest.DeleteTopicState(ADDRESS, new UUID(0, 0))), List.of(), 1_000);

        assertFalse(isAllowed(byName));
        assertFalse(isAllowed(byState));
        assertTrue(isAllowed(new DeleteTopicsRequest(List.of(), List.of("payroll"), 1_000)));
        grantOnCluster(AclOperation.ALTER);
        assertTrue(isAllowed(byName));
        assertTrue(isAllowed(byState));
    }
}
