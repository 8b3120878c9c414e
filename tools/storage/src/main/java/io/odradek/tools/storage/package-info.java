/**
 * {@code kafka-storage.sh}, which generates ids and formats a node's log directories using only local files, and
 * {@code kafka-features.sh}, which shares its table of feature levels and talks to the cluster. {@link StorageCommand}
 * lists the subcommands.
 */
@NullMarked
package io.odradek.tools.storage;

import org.jspecify.annotations.NullMarked;
