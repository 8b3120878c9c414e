/**
 * The controller's part of Iceberg tables: which topic a table belongs to, which cluster writes it, and for the embedded
 * catalog, which metadata file is current. The controller reads no file; the workers decide what a commit contains.
 */
@NullMarked
package io.odradek.controller.state.table;

import org.jspecify.annotations.NullMarked;
