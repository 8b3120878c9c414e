package io.odradek.broker.api;

import io.odradek.broker.metadata.MetadataView;
import io.odradek.broker.net.handler.RequestContext;

/**
 * Creates {@code _schemas} for the schema registry. Thread-safe.
 *
 * @param context the broker's own request context
 */
public record SchemasTopicCreator(
        RequestContext context,
        MetadataView metadata,
        InternalTopicCreator topics,
        InternalTopicCreator.TopicSpec spec) {
    /** Starts creating the topic. Returns why the previous attempt failed, or an empty string. */
    public String create() {
        topics.create(context, spec, metadata.current().brokers().size());
        String failure = topics.lastFailure(spec);
        return failure.isEmpty() ? "" : failure + " (" + spec.replicasKey() + "=" + spec.replicas() + ")";
    }
}
