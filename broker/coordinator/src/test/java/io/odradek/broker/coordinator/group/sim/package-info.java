/**
 * Randomized simulation of groups: members of both protocols join, stall, crash and return over a network that drops
 * and duplicates messages, while coordinators fail over. Each invariant has a checker. A seed determines the whole run,
 * so every run can be replayed.
 */
@NullMarked
package io.odradek.broker.coordinator.group.sim;

import org.jspecify.annotations.NullMarked;
