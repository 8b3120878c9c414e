/** The topic configs of Iceberg tables, which controllers validate and the table worker follows. */
@NullMarked
package io.odradek.config.table;

import org.jspecify.annotations.NullMarked;
