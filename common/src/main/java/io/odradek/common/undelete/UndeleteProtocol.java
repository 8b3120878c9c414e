package io.odradek.common.undelete;

/**
 * The names by which Kafka's admin APIs reach deleted topics, so that any admin client can. None is a legal topic name
 * or config, so Apache Kafka and earlier releases reject such a request without effect.
 *
 * <ul>
 *   <li>List: DescribeConfigs of the topic {@link #LISTING}. Each deleted topic is a config that is named by its
 *       {@link DeletedTopicAddress}, with a {@link DeletedTopicSummary} as its value.
 *   <li>Restore: CreateTopics with the config {@link #RESTORE_FROM}.
 *   <li>Purge: DeleteTopics with the address as the topic name.
 * </ul>
 */
public final class UndeleteProtocol {
    public static final String LISTING = "deleted:*";

    /** In the listing: how long a topic that is deleted now is retained; 0 if it is not. */
    public static final String RETENTION_MS = "retention.ms";

    /** In the listing, if present: why deleted topics are not retained although that is configured. */
    public static final String WARNING = "warning";

    /** In the listing, if present: the cluster was restored or recovered, so the bucket may have a predecessor's directory. */
    public static final String HAS_PREDECESSOR = "has.predecessor";

    /** The address of the deleted topic to restore. Other configs of the request override those that it had. */
    public static final String RESTORE_FROM = "undelete.from";

    /** {@code true} to restore a topic although some partitions have no complete replica. */
    public static final String ACCEPT_DATA_LOSS = "undelete.accept.data.loss";

    private UndeleteProtocol() {}
}
