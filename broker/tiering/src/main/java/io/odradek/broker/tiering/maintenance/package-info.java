/**
 * Assembles a broker's routine work on remote logs, and wakes it when the metadata or the settings change. Begin with
 * {@link TierMaintenance}.
 */
@NullMarked
package io.odradek.broker.tiering.maintenance;

import org.jspecify.annotations.NullMarked;
