/**
 * Cluster-level commands: {@code kafka-cluster}, {@code kafka-metadata-quorum}, {@code kafka-broker-api-versions},
 * {@code kafka-get-offsets} and {@code kafka-delete-records}.
 */
@NullMarked
package io.odradek.tools.cluster;

import org.jspecify.annotations.NullMarked;
