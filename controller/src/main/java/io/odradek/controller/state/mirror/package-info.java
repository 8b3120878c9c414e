/**
 * The controller's rules for cluster mirrors. {@code MirrorCommands} dispatches a command. The controller never contacts a
 * source: brokers report what they find there, and these rules fence the reports that are out of date.
 *
 * <p>A topic moves from MIRRORING through DRAINING, for a planned switch, and SEALING to STOPPED. It becomes writable only in
 * the last step, once every leader has sealed its partition and the final group offsets are stored.
 */
@NullMarked
package io.odradek.controller.state.mirror;

import org.jspecify.annotations.NullMarked;
