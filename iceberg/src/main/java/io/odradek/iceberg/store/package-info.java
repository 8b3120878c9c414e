/**
 * Where a table's files are. The embedded catalog's tables use the object store of tiered storage through {@link StoreFileIO},
 * so they have its backends, credentials and encryption. That store has no streams, so a file is in memory until it is
 * complete, and no modification times, so {@link TableFiles} puts the day into each path.
 */
@NullMarked
package io.odradek.iceberg.store;

import org.jspecify.annotations.NullMarked;
