/** Topics as Iceberg tables, with real workers and independent readers. Those are in {@code integration-tests/iceberg}. */
@NullMarked
package io.odradek.it.iceberg;

import org.jspecify.annotations.NullMarked;
