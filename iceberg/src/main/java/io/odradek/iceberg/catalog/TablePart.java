package io.odradek.iceberg.catalog;

import io.odradek.config.table.TableKeys;

/** The two tables that a topic has in a catalog. */
public enum TablePart {
    ROWS,
    INVALID_ROWS;

    public String nameOf(TableSpec table) {
        return this == ROWS ? table.name() : table.name() + TableKeys.INVALID_SUFFIX;
    }
}
