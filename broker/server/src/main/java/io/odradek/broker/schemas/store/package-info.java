/**
 * The schema registry's access to {@code _schemas}: {@link io.odradek.broker.schemas.store.TopicSchemaLog} reads and
 * conditionally appends through the partition's leader, over the inter-broker listener.
 */
@NullMarked
package io.odradek.broker.schemas.store;

import org.jspecify.annotations.NullMarked;
