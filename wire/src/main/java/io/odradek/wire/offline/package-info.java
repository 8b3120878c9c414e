/**
 * The service interface through which tools use the controller's code while no controller is running. The tools may not
 * depend on the controller, so they load these with a {@code ServiceLoader}.
 */
@NullMarked
package io.odradek.wire.offline;

import org.jspecify.annotations.NullMarked;
