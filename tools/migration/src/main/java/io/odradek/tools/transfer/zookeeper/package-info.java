/**
 * Reconstructs the metadata of a ZooKeeper-mode cluster, from the saved output of Apache Kafka's tools and from the
 * logs themselves. Begin with {@link ZooKeeperMetadata}.
 */
@NullMarked
package io.odradek.tools.transfer.zookeeper;

import org.jspecify.annotations.NullMarked;
