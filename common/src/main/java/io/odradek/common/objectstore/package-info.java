/**
 * The object storage abstraction ({@link ObjectStore}), which tiered storage uses for every request to its bucket.
 * Objects are immutable, and the simulator replaces the store. Its settings are in {@link ObjectStoreConfig}.
 */
@NullMarked
package io.odradek.common.objectstore;

import org.jspecify.annotations.NullMarked;
