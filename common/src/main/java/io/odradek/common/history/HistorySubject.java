package io.odradek.common.history;

/**
 * The object that an event is about. Its type decides which ACL a client needs to see the event.
 *
 * @param name the topic name, group id, transactional id or node id; empty for the cluster
 */
public record HistorySubject(Type type, String name) {
    /** The subject of changes to ACLs, quotas, credentials, features, cluster-wide configs and the quorum. */
    public static final HistorySubject CLUSTER = new HistorySubject(Type.CLUSTER, "");

    /** The ordinals are stored and sent: add new types at the end. */
    public enum Type {
        CLUSTER("cluster"),
        BROKER("broker"),
        TOPIC("topic"),
        GROUP("group"),
        TRANSACTIONAL_ID("transactional-id");

        private final String label;

        Type(String label) {
            this.label = label;
        }

        /** The type's name in text and JSON output. */
        public String label() {
            return label;
        }
    }

    public static HistorySubject broker(int id) {
        return new HistorySubject(Type.BROKER, Integer.toString(id));
    }

    public static HistorySubject topic(String name) {
        return new HistorySubject(Type.TOPIC, name);
    }

    public static HistorySubject group(String id) {
        return new HistorySubject(Type.GROUP, id);
    }

    public static HistorySubject transactionalId(String id) {
        return new HistorySubject(Type.TRANSACTIONAL_ID, id);
    }
}
