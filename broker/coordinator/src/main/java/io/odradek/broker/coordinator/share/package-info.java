/**
 * The share coordinator (KIP-932): persists the delivery state of each share partition in {@code __share_group_state}.
 * Pure. It knows nothing of members or acquisition locks, which the partition leaders manage.
 */
@NullMarked
package io.odradek.broker.coordinator.share;

import org.jspecify.annotations.NullMarked;
