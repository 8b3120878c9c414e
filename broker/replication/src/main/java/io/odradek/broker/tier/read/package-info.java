/** Clients' reads and lookups in one partition's remote log, through the cache. Confined to the partition's event loop. */
@NullMarked
package io.odradek.broker.tier.read;

import org.jspecify.annotations.NullMarked;
