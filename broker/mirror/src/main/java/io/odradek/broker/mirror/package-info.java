/**
 * Cluster mirrors: read-only copies of another cluster's topics with the same offsets, which a planned switch or a failover
 * makes writable. The names follow KIP-1279.
 *
 * <p>{@code MirrorService} is the entry point. Each partition's leader copies its records ({@code fetch}), and one broker
 * follows everything else ({@code sync}), both with the client in {@code source}. All state is in the metadata
 * ({@code MirrorImage}), and the controller decides every change of it.
 */
@NullMarked
package io.odradek.broker.mirror;

import org.jspecify.annotations.NullMarked;
