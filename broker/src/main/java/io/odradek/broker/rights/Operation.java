package io.odradek.broker.rights;

import org.jspecify.annotations.Nullable;

/** What can be done to a {@link Resource}, with Kafka's codes and names. */
enum Operation {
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
    private final String shown;

    Operation(int code, String shown) {
        this.code = code;
        this.shown = shown;
    }

    int code() {
        return code;
    }

    Right topic(String name) {
        return new Right(this, Resource.TOPIC, name);
    }

    /** Nothing is needed for a topic that nobody knows the name of. */
    @Nullable
    Right topicIfKnown(@Nullable String name) {
        return name == null ? null : topic(name);
    }

    /** For one topic, whichever that is. */
    Right someTopic() {
        return new Right(this, Resource.TOPIC, null);
    }

    Right group(String id) {
        return new Right(this, Resource.GROUP, id);
    }

    Right transaction(String id) {
        return new Right(this, Resource.TRANSACTIONAL_ID, id);
    }

    Right token(String id) {
        return new Right(this, Resource.DELEGATION_TOKEN, id);
    }

    /**
     * @param principal such as {@code User:anna}
     */
    Right user(String principal) {
        return new Right(this, Resource.USER, principal);
    }

    Right cluster() {
        return new Right(this, Resource.CLUSTER, Resource.CLUSTER_NAME);
    }

    /** Whether an ACL that names {@code code} forbids this. */
    boolean isForbiddenBy(int code) {
        return code == this.code || code == ALL;
    }

    /** Whether an ACL that names {@code code} allows this: who may read a topic may describe it. */
    boolean isAllowedBy(int code) {
        return isForbiddenBy(code)
                || switch (this) {
                    case DESCRIBE ->
                        code == READ.code || code == WRITE.code || code == DELETE.code || code == ALTER.code;
                    case DESCRIBE_CONFIGS -> code == ALTER_CONFIGS.code;
                    default -> false;
                };
    }

    @Override
    public String toString() {
        return shown;
    }
}
