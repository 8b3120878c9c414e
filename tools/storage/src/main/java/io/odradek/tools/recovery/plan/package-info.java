/**
 * Computes the metadata of a recovered cluster from the inventories of its nodes. Pure and deterministic, so that every
 * node arrives at the same plan. Read {@link RecoveryPlan}, then {@link MetadataChoice} and {@link TopicChoice}.
 */
@NullMarked
package io.odradek.tools.recovery.plan;

import org.jspecify.annotations.NullMarked;
