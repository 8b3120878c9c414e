/**
 * Builds the settings of the coordinators' state machines and runtime from the broker configuration. The code that all
 * coordinators share is in {@code runtime}; each coordinator's logic has its own package.
 */
@NullMarked
package io.odradek.broker.coordinator;

import org.jspecify.annotations.NullMarked;
