/**
 * Cluster-level commands: {@code kafka-cluster}, {@code kafka-metadata-quorum}, {@code kafka-broker-api-versions},
 * {@code kafka-get-offsets} and {@code kafka-delete-records}. Each begins at its class that ends in Command.
 */
@NullMarked
package io.odradek.tools.cluster;

import org.jspecify.annotations.NullMarked;
