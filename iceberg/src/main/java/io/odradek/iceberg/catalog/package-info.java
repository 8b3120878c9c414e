/**
 * Finds, creates and deletes tables. The cluster has a record of each ({@link ClusterTables}), whatever catalog it is in; a
 * {@link Warehouse} is the embedded catalog or an external one.
 */
@NullMarked
package io.odradek.iceberg.catalog;

import org.jspecify.annotations.NullMarked;
