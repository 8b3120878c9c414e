package io.odradek.broker.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.testing.Eventually;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.message.DescribeBrokerStatusRequest;
import io.odradek.wire.message.DescribeBrokerStatusResponse;
import io.odradek.wire.message.DescribeConfigsRequest;
import io.odradek.wire.message.DescribeConfigsRequest.DescribeConfigsResource;
import io.odradek.wire.message.DescribeConfigsResponse;
import io.odradek.wire.message.DescribeConfigsResponse.DescribeConfigsResult;
import io.odradek.wire.message.DescribeTieredPartitionsRequest;
import io.odradek.wire.message.DescribeTieredPartitionsResponse;
import io.odradek.wire.message.ListOffsetsRequest;
import io.odradek.wire.message.ListOffsetsRequest.ListOffsetsPartition;
import io.odradek.wire.message.ListOffsetsRequest.ListOffsetsTopic;
import io.odradek.wire.message.ListOffsetsResponse;
import io.odradek.wire.message.ListOffsetsResponse.ListOffsetsPartitionResponse;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The permissions that the offsets and the reports of a tiered topic require. */
final class TieredAclTest {
    private static final String TOPIC = "archive";
    private static final long EARLIEST_LOCAL = -4;
    private static final long LATEST_TIERED = -5;
    private static final long EARLIEST_PENDING_UPLOAD = -6;
    private static final byte TOPIC_RESOURCE = 2;
    private static final byte BROKER = 4;

    /** The status, which lists the tiered topics, and the tiered partitions. */
    private static final ResourcePattern THE_TOPIC =
            new ResourcePattern(ResourceType.TOPIC, TOPIC, PatternType.LITERAL);

    private static final ResourcePattern THE_CLUSTER =
            new ResourcePattern(ResourceType.CLUSTER, Resource.CLUSTER_NAME, PatternType.LITERAL);

    @Test
    void offsetsRequireDescribeOnTheTopicAndReportsDescribeConfigsOnTheCluster(@TempDir Path directory)
            throws Exception {
        try (var node = new RunningNode(
                directory,
                "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "allow.everyone.if.no.acl.found=true",
                "remote.log.storage.system.enable=true",
                "remote.log.storage.default.enable=true",
                "remote.log.storage.url=" + directory.resolve("bucket"),
                "remote.log.manager.task.interval.ms=100",
                "log.remote.copy.max.age.ms=100")) {
            node.createTopic(TOPIC, 3);
            Eventually.await(
                    "the upload", () -> listOffsets(node, LATEST_TIERED).offset() == 2);

            addAcl(node, THE_TOPIC, AclOperation.DESCRIBE, AclPermissionType.ALLOW);
            Eventually.await(
                    "the ACL", () -> describe(node, TOPIC_RESOURCE, TOPIC).errorCode() != 0);
            assertEquals(0, listOffsets(node, EARLIEST_LOCAL).offset());
            assertEquals(2, listOffsets(node, LATEST_TIERED).offset());
            assertEquals(3, listOffsets(node, EARLIEST_PENDING_UPLOAD).offset());

            addAcl(node, THE_TOPIC, AclOperation.DESCRIBE, AclPermissionType.DENY);
            Eventually.await("the ACL", () -> listOffsets(node, -1).errorCode() != 0);
            for (long timestamp : List.of(EARLIEST_LOCAL, LATEST_TIERED, EARLIEST_PENDING_UPLOAD)) {
                ListOffsetsPartitionResponse denied = listOffsets(node, timestamp);
                assertEquals(ErrorCode.TOPIC_AUTHORIZATION_FAILED, ErrorCode.forCode(denied.errorCode()));
                assertEquals(-1, denied.offset());
            }

            addAcl(node, THE_CLUSTER, AclOperation.ALL, AclPermissionType.ALLOW);
            reports(node).forEach(allowed -> assertTrue(allowed.contains(TOPIC), allowed));
            addAcl(node, THE_CLUSTER, AclOperation.DESCRIBE_CONFIGS, AclPermissionType.DENY);
            Eventually.await("the ACL", () -> describe(node, BROKER, "1").errorCode() != 0);
            for (String denied : reports(node)) {
                assertTrue(denied.contains("errorCode=" + ErrorCode.CLUSTER_AUTHORIZATION_FAILED.code()), denied);
                assertFalse(denied.contains(TOPIC), denied);
            }
        }
    }

    private static void addAcl(RunningNode node, ResourcePattern on, AclOperation operation, AclPermissionType type)
            throws Exception {
        var entry = new AccessControlEntry("User:ANONYMOUS", "*", operation, type);
        node.admin.createAcls(List.of(new AclBinding(on, entry))).all().get();
    }

    private static ListOffsetsPartitionResponse listOffsets(RunningNode node, long timestamp) throws IOException {
        var partition = ListOffsetsPartition.builder().timestamp(timestamp).build();
        var request =
                new ListOffsetsRequest(-1, (byte) 0, List.of(new ListOffsetsTopic(TOPIC, List.of(partition))), 5_000);
        return node.call(request, 11, ListOffsetsResponse.class)
                .topics()
                .getFirst()
                .partitions()
                .getFirst();
    }

    private static DescribeConfigsResult describe(RunningNode node, byte type, String name) throws IOException {
        var request = DescribeConfigsRequest.builder()
                .resources(List.of(new DescribeConfigsResource(type, name, null)))
                .build();
        return node.call(request, 4, DescribeConfigsResponse.class).results().getFirst();
    }

    private static List<String> reports(RunningNode node) throws IOException {
        return List.of(
                node.call(new DescribeBrokerStatusRequest(), 0, DescribeBrokerStatusResponse.class)
                        .toString(),
                node.call(
                                new DescribeTieredPartitionsRequest(List.of(), false),
                                0,
                                DescribeTieredPartitionsResponse.class)
                        .toString());
    }
}
