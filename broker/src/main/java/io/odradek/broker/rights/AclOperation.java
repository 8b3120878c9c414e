package io.odradek.broker.rights;

import org.jspecify.annotations.Nullable;

/** What can be done to a {@link AclResourceType}, with Kafka's codes and names. */
enum AclOperation {
    READ(3, "Read"),
    WRITE(4, "Write"),
    CREATE(5, "Create"),
    DELETE(6, "Delete"),
    ALTER(7, "Alter"),
    DESCRIBE(8, "Describe"),
    CLUSTER_ACTION(9, "ClusterAction"),
    DESCRIBE_CONFIGS(10, "DescribeConfigs"),
    ALTER_CONFIGS(11, "AlterConfigs"),
    IDEMPOTENT_WRITE(12, "IdempotentWrite"),
    CREATE_TOKENS(13, "CreateTokens"),
    DESCRIBE_TOKENS(14, "DescribeTokens");

    /** Stands for every operation in an ACL. */
    static final int ALL = 2;

    private final int code;

    /** As {@code kafka-acls.sh --operation} takes it. */
    private final String displayName;

    AclOperation(int code, String displayName) {
        this.code = code;
        this.displayName = displayName;
    }

    int code() {
        return code;
    }

    AclAction topic(String name) {
        return new AclAction(this, AclResourceType.TOPIC, name);
    }

    /** Nothing is needed for a topic that nobody knows the name of. */
    @Nullable
    AclAction topicIfKnown(@Nullable String name) {
        return name == null ? null : topic(name);
    }

    /** For one topic, whichever that is. */
    AclAction anyTopic() {
        return new AclAction(this, AclResourceType.TOPIC, null);
    }

    AclAction group(String id) {
        return new AclAction(this, AclResourceType.GROUP, id);
    }

    AclAction transaction(String id) {
        return new AclAction(this, AclResourceType.TRANSACTIONAL_ID, id);
    }

    AclAction token(String id) {
        return new AclAction(this, AclResourceType.DELEGATION_TOKEN, id);
    }

    /**
     * @param principal such as {@code User:anna}
     */
    AclAction user(String principal) {
        return new AclAction(this, AclResourceType.USER, principal);
    }

    AclAction cluster() {
        return new AclAction(this, AclResourceType.CLUSTER, AclResourceType.CLUSTER_NAME);
    }

    /** Whether an ACL that names {@code code} forbids this. */
    boolean isMatchedBy(int code) {
        return code == this.code || code == ALL;
    }

    /** Whether an ACL that names {@code code} allows this: who may read a topic may describe it. */
    boolean isAllowedBy(int code) {
        return isMatchedBy(code)
                || switch (this) {
                    case DESCRIBE ->
                        code == READ.code || code == WRITE.code || code == DELETE.code || code == ALTER.code;
                    case DESCRIBE_CONFIGS -> code == ALTER_CONFIGS.code;
                    default -> false;
                };
    }

    @Override
    public String toString() {
        return displayName;
    }
}
