package io.odradek.common.schemas.validation;

import java.util.concurrent.CompletableFuture;

/** Checks keys and values against this node's copy of the schema registry. Thread-safe. */
public interface RecordValidator {
    /**
     * Completes once this node has every schema that was registered before the call, or fails if the registry cannot be
     * read. Never blocks. It must have succeeded once before {@link #newCheck} is used.
     */
    CompletableFuture<Void> catchUp();

    /** A check for the records of one batch. It remembers the schemas that it has accepted, so it must be short-lived. */
    SchemaCheck newCheck(String topic, SchemaRule rule);
}
