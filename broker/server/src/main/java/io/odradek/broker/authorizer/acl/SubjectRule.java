package io.odradek.broker.authorizer.acl;

import io.odradek.common.http.Operation;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The Kafka resources whose ACLs decide an operation on a subject, or on the registry as a whole. Immutable.
 *
 * @param own the action on the TOPIC resource {@code subject:NAME}, which no topic can be named
 * @param inherited the action on the subject's topic or on the cluster; null if there is neither
 */
public record SubjectRule(AclAction own, @Nullable AclAction inherited) {
    static final String PREFIX = "subject:";

    private static final Pattern TOPIC_SUBJECT = Pattern.compile("([a-zA-Z0-9._-]{1,249})-(?:key|value)");

    public static SubjectRule ofSubject(AclOperation operation, String subject) {
        Matcher topic = TOPIC_SUBJECT.matcher(subject);
        return new SubjectRule(
                operation.topic(PREFIX + subject), topic.matches() ? operation.topic(topic.group(1)) : null);
    }

    public static SubjectRule ofRegistry(AclOperation operation) {
        AclOperation onCluster = switch (operation) {
            case DESCRIBE, DESCRIBE_CONFIGS, ALTER_CONFIGS -> operation;
            default -> AclOperation.ALTER;
        };
        return new SubjectRule(operation.topic(PREFIX), onCluster.cluster());
    }

    public static AclOperation operation(Operation operation) {
        return switch (operation) {
            case READ -> AclOperation.READ;
            case WRITE -> AclOperation.WRITE;
            case CREATE -> AclOperation.CREATE;
            case DELETE -> AclOperation.DELETE;
            case DESCRIBE -> AclOperation.DESCRIBE;
            case DESCRIBE_CONFIGS -> AclOperation.DESCRIBE_CONFIGS;
            case ALTER_CONFIGS -> AclOperation.ALTER_CONFIGS;
        };
    }

    /** Each of these actions on the subject grants the operation. Clients read a subject's config before they use it. */
    public List<AclAction> ownGrants() {
        return own.operation() == AclOperation.DESCRIBE_CONFIGS
                ? List.of(own, as(AclOperation.READ, own), as(AclOperation.WRITE, own))
                : List.of(own);
    }

    /** The same on its topic or the cluster. A topic's producers also read its subjects, to look up their schemas. */
    public List<AclAction> inheritedGrants() {
        if (inherited == null) {
            return List.of();
        }
        if (inherited.resource() != AclResourceType.TOPIC) {
            return List.of(inherited);
        }
        return switch (inherited.operation()) {
            case READ -> List.of(inherited, as(AclOperation.WRITE, inherited));
            case DESCRIBE_CONFIGS ->
                List.of(inherited, as(AclOperation.READ, inherited), as(AclOperation.WRITE, inherited));
            default -> List.of(inherited);
        };
    }

    private static AclAction as(AclOperation operation, AclAction action) {
        return new AclAction(operation, action.resource(), action.name());
    }
}
