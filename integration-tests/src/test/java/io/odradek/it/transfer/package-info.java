/** Cluster tests of {@code kafka-storage.sh import} and {@code export}. */
@NullMarked
package io.odradek.it.transfer;

import org.jspecify.annotations.NullMarked;
