/** The records of Iceberg tables, which include the embedded catalog: one pointer to a metadata file for each table. */
@NullMarked
package io.odradek.controller.image.table;

import org.jspecify.annotations.NullMarked;
