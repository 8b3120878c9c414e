package io.odradek.it.differential.security;

import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/**
 * Generates random ACLs on the resources that the {@link Operation}s use. None is on the cluster resource, so that the
 * node keeps its own permissions.
 */
final class AclGenerator {
    private static final List<String> PRINCIPALS =
            List.of("User:anna", "User:CN=Anna,O=Shop", "User:ANONYMOUS", "User:otto@example.com", "User:*");
    private static final List<String> HOSTS =
            List.of("*", "*", "*", "127.0.0.1", Client.SECOND_ADDRESS, "127.0.0.0/8", "127.0.0.2/31");
    private static final List<ResourcePattern> RESOURCES = List.of(
            new ResourcePattern(ResourceType.TOPIC, Operation.TOPIC, PatternType.LITERAL),
            new ResourcePattern(ResourceType.TOPIC, "ord", PatternType.PREFIXED),
            new ResourcePattern(ResourceType.TOPIC, "*", PatternType.LITERAL),
            new ResourcePattern(ResourceType.GROUP, "readers", PatternType.LITERAL));

    /** Without DELETE: for a topic that does not exist, Apache Kafka's response does not show whether that is denied. */
    private static final List<AclOperation> OPERATIONS = List.of(
            AclOperation.READ, AclOperation.WRITE, AclOperation.DESCRIBE, AclOperation.CREATE, AclOperation.ALL);

    private AclGenerator() {}

    static List<AclBinding> generate(RandomGenerator random) {
        List<AclBinding> acls = new ArrayList<>();
        for (int i = 0; i < 16; i++) {
            acls.add(new AclBinding(
                    pick(random, RESOURCES),
                    new AccessControlEntry(
                            pick(random, PRINCIPALS),
                            pick(random, HOSTS),
                            pick(random, OPERATIONS),
                            i < 12 ? AclPermissionType.ALLOW : AclPermissionType.DENY)));
        }
        // Whatever the random ACLs are, an address range decides one operation.
        var topic = new ResourcePattern(ResourceType.TOPIC, Operation.ABSENT_TOPIC, PatternType.LITERAL);
        acls.add(new AclBinding(
                topic, new AccessControlEntry("User:*", "*", AclOperation.DELETE, AclPermissionType.ALLOW)));
        acls.add(new AclBinding(
                topic, new AccessControlEntry("User:*", "127.0.0.2/31", AclOperation.ALL, AclPermissionType.DENY)));
        return acls.stream().distinct().toList();
    }

    private static <T> T pick(RandomGenerator random, List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
