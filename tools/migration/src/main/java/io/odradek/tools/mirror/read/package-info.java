/**
 * Queries the source and target clusters and reads their logs. This code also runs on kafka-clients 3.9
 * ({@code LegacyClientLauncher}), so it checks the library version before using any newer API. Begin with
 * {@link ClusterComparison}.
 */
@NullMarked
package io.odradek.tools.mirror.read;

import org.jspecify.annotations.NullMarked;
