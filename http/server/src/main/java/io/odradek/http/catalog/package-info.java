/**
 * The read-only part of Iceberg's REST catalog API, for the tables of the embedded catalog. It wraps a table's metadata file
 * without parsing it, so a broker needs no library of Iceberg. Readers access the table's files with their own credentials.
 */
@NullMarked
package io.odradek.http.catalog;

import org.jspecify.annotations.NullMarked;
