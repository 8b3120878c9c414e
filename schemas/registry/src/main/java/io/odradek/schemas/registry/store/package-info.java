/**
 * Follows the log and stores decisions by conditional appends. It runs on an event loop that the caller supplies. Every
 * node writes for itself, so there is no leader to elect. Read {@link SchemaStore}, then {@link LogFollower} and
 * {@link PendingWrite}.
 */
@NullMarked
package io.odradek.schemas.registry.store;

import org.jspecify.annotations.NullMarked;
