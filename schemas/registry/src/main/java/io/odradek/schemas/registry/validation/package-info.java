/**
 * Checks produced keys and values against the registry, for the node's partition leaders. Read
 * {@link RegistryValidator}, then {@link FramingResolver}.
 */
@NullMarked
package io.odradek.schemas.registry.validation;

import org.jspecify.annotations.NullMarked;
