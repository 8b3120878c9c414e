package io.odradek.common.id;

import java.util.Set;

/** The names of the topics in which a cluster keeps its own state. */
public final class ReservedTopics {
    public static final String GROUPS = "__consumer_offsets";
    public static final String TRANSACTIONS = "__transaction_state";
    public static final String SHARES = "__share_group_state";
    public static final String SCHEMAS = "_schemas";

    public static final String BALANCE_JOURNAL = "__balance_journal";

    /** The coordinators' topics, which Kafka calls internal. */
    public static final Set<String> INTERNAL = Set.of(GROUPS, TRANSACTIONS, SHARES);

    private ReservedTopics() {}

    /** Whether the cluster or its tools use the topic, and no application. */
    public static boolean isOfCluster(String topic) {
        return contains(topic) || topic.equals(BALANCE_JOURNAL);
    }

    /** Whether the brokers themselves write the topic. */
    public static boolean contains(String topic) {
        return INTERNAL.contains(topic) || topic.equals(SCHEMAS);
    }
}
