/**
 * The checks behind the {@code /health} routes, computed from the metadata and the state of the controller quorum. Also
 * the disk and peer probes from which the controller detects gray failures. Read {@link HealthMonitor}, then
 * {@link LogDirHealth}.
 */
@NullMarked
package io.odradek.broker.health;

import org.jspecify.annotations.NullMarked;
