/** What tools may ask of the controller's code while no controller runs. */
@NullMarked
package io.odradek.wire.offline;

import org.jspecify.annotations.NullMarked;
