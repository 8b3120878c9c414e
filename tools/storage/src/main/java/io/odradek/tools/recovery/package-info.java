/**
 * Replaces a lost controller quorum. Each stopped node is surveyed; from all inventories, every node computes the same
 * plan and applies its part in place. Whatever that replaces is kept. Read {@link QuorumRecovery}, then
 * {@link NodeSurvey} and {@link NodeRecovery}.
 */
@NullMarked
package io.odradek.tools.recovery;

import org.jspecify.annotations.NullMarked;
