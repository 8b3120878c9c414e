/**
 * Queries, and the decisions that turn a request into records. They never change the state and perform no I/O. Read
 * {@link RegistryRules}, then {@link Submission} and {@link Registration}.
 */
@NullMarked
package io.odradek.schemas.registry.rules;

import org.jspecify.annotations.NullMarked;
