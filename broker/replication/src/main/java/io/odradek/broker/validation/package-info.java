/**
 * Checks produced batches against the schema registry before the leader appends them. {@link
 * io.odradek.broker.validation.ShardValidator} serves one event loop, and {@link
 * io.odradek.broker.validation.SchemaValidation} holds what the event loops share. The knowledge of schemas is behind
 * {@link io.odradek.common.schemas.validation.RecordValidator}.
 */
@NullMarked
package io.odradek.broker.validation;

import org.jspecify.annotations.NullMarked;
