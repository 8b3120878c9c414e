/**
 * The server process: {@link io.odradek.broker.app.Main} parses the command line and {@link io.odradek.broker.app.Node}
 * assembles the broker and controller roles. This is the only broker package that depends on more of the controller
 * than the metadata image.
 */
@NullMarked
package io.odradek.broker.app;

import org.jspecify.annotations.NullMarked;
