/**
 * Takes a stopped node from Apache Kafka to Odradek, or back. Each node is surveyed; from the inventories of all, each works out
 * the same plan and fills its new directories. The original is only read, until it is committed.
 */
@NullMarked
package io.odradek.tools.transfer;

import org.jspecify.annotations.NullMarked;
