/** The worker of Iceberg tables: its cost beside Iceberg's Connect sink, and its limits in a small heap. */
@NullMarked
package io.odradek.benchmarks.iceberg;

import org.jspecify.annotations.NullMarked;
