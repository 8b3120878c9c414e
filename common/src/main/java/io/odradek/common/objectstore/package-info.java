/**
 * The object storage abstraction ({@link io.odradek.common.objectstore.ObjectStore}), which tiered storage uses for
 * every request to its bucket.
 */
@NullMarked
package io.odradek.common.objectstore;

import org.jspecify.annotations.NullMarked;
