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

    /** Whether a deleted topic of this name can still be restored. */
    public static boolean isRestorable(ClusterImage image) {
        return image.deletedTopics().formerlyNamed(NAME).stream().anyMatch(topic -> !topic.isRestored());
    }
}
