/**
 * Imports a stopped node from Apache Kafka into Odradek, or exports it back. Each node writes an inventory; from all
 * inventories, every node computes the same plan and fills its new directories. The original data is only read until
 * the transfer is committed. Begin with {@link NodeTransfer}.
 */
@NullMarked
package io.odradek.tools.transfer;

import org.jspecify.annotations.NullMarked;
