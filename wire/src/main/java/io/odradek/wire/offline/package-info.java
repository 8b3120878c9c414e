/** The service interface through which tools use the controller's code while no controller is running. */
@NullMarked
package io.odradek.wire.offline;

import org.jspecify.annotations.NullMarked;
