/** The contract between a partition's leader, which reads produced batches, and the validator, which knows schemas. */
@NullMarked
package io.odradek.common.schemas.validation;

import org.jspecify.annotations.NullMarked;
