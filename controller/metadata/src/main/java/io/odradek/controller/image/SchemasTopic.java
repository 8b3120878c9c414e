package io.odradek.controller.image;

import io.odradek.common.id.ReservedTopics;
import io.odradek.config.TopicKeys;
import java.util.Map;

/** The topic in which the schema registry stores its state. It is not internal: clients may create and write it. */
public final class SchemasTopic {
    public static final String NAME = ReservedTopics.SCHEMAS;

    private SchemasTopic() {}

    /** Whether the topic's own configs keep retention from deleting schemas. */
    public static boolean isOnlyCompacted(Map<String, String> configs) {
        return !TopicKeys.CLEANUP_POLICY.key().in(configs).contains("delete");
    }

    /** Like {@link #isOnlyCompacted}, but also true for a topic whose retention is switched off, as an import may leave it. */
    public static boolean keepsSchemas(Map<String, String> configs) {
        return isOnlyCompacted(configs)
                || (TopicKeys.RETENTION_MS.key().in(configs) < 0
                        && TopicKeys.RETENTION_BYTES.key().in(configs) < 0);
    }

    /** Whether a deleted topic of this name can still be restored. */
    public static boolean isRestorable(ClusterImage image) {
        return image.deletedTopics().formerlyNamed(NAME).stream().anyMatch(topic -> !topic.isRestored());
    }
}
