package io.odradek.common.schemas.access;

/** The client ids of the REST proxy's Kafka clients. */
public final class ProxyClientId {
    /**
     * Brokers create no topic automatically for this id. A pooled producer keeps requesting the metadata of the topics
     * that it has written to, and would otherwise re-create a deleted one.
     */
    public static final String DEFAULT = "odradek-rest-proxy";

    /** For the request that creates a topic, after the proxy has checked the caller's permission. */
    public static final String TOPIC_CREATION = DEFAULT + "-topic-creation";

    private ProxyClientId() {}
}
