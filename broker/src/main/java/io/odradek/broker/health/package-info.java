/**
 * What the routes below {@code /health} answer, and why: rules over the metadata and the state of the quorum.
 * Also the probes of disks and peers from which the controller detects gray failures.
 */
@NullMarked
package io.odradek.broker.health;

import org.jspecify.annotations.NullMarked;
