/**
 * A broker's part of Iceberg tables: it describes them to workers and tools, forwards their changes to the controller, and
 * supplies the embedded catalog's REST API with their metadata files. It has no state, and uses no library of Iceberg.
 */
@NullMarked
package io.odradek.broker.tables;

import org.jspecify.annotations.NullMarked;
