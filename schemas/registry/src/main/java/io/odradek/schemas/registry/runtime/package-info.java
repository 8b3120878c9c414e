/**
 * Bounds the heap and the CPU that requests use to parse schemas, because a short request can refer to much stored
 * text.
 */
@NullMarked
package io.odradek.schemas.registry.runtime;

import org.jspecify.annotations.NullMarked;
