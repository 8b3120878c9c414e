/** The web console of real nodes, in Chromium and by plain HTTP. */
@NullMarked
package io.odradek.it.console;

import org.jspecify.annotations.NullMarked;
