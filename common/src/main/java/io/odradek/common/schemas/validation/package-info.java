/**
 * The contract between a partition's leader, which reads produced batches, and the validator, which knows schemas. A
 * {@link RecordValidator} makes a {@link SchemaCheck} for a {@link SchemaRule}.
 */
@NullMarked
package io.odradek.common.schemas.validation;

import org.jspecify.annotations.NullMarked;
