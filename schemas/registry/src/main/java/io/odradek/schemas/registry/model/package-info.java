/**
 * The registry's requests, results, settings and errors: immutable values, and their JSON form. The REST API and
 * {@code _schemas} share that form, which is in {@link ModelJson}.
 */
@NullMarked
package io.odradek.schemas.registry.model;

import org.jspecify.annotations.NullMarked;
