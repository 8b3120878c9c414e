/** The {@code benchmarks/schema-validation} command. */
@NullMarked
package io.odradek.benchmarks.validation;

import org.jspecify.annotations.NullMarked;
