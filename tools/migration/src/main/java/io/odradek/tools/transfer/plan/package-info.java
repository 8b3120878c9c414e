/**
 * Computes the new cluster's metadata from the inventories of all nodes. Pure: every node derives the same plan from
 * the same inventories. Begin with {@link ClusterTransferPlan}.
 */
@NullMarked
package io.odradek.tools.transfer.plan;

import org.jspecify.annotations.NullMarked;
