package io.odradek.common.id;

import java.util.Set;

/** The names of the topics in which a cluster keeps its own state. */
public final class ReservedTopics {
    public static final String GROUPS = "__consumer_offsets";
    public static final String TRANSACTIONS = "__transaction_state";
    public static final String SHARES = "__share_group_state";
    public static final String SCHEMAS = "_schemas";

    /** The coordinators' topics, which Kafka calls internal. */
    public static final Set<String> INTERNAL = Set.of(GROUPS, TRANSACTIONS, SHARES);

    private ReservedTopics() {}
}
