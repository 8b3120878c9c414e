/**
 * Turns records into rows. {@link ColumnTypes} gives a schema's values their Iceberg types, {@link ColumnSlot} finds their
 * columns in a table, and {@link RowBuilder} fills them; {@link RowFactory} changes the table for them, and {@link RecordConverter} finds a record's schema.
 *
 * <p>Columns are matched by name, because only the catalog may assign field ids. They are only added and widened. A registry
 * accepts changes that Iceberg cannot make, such as from int to double, so a field whose column cannot hold its new type gets
 * another one, {@code NAME__2}, instead of stopping the table.
 */
@NullMarked
package io.odradek.iceberg.row;

import org.jspecify.annotations.NullMarked;
