/** Tests the web console of real nodes, in Chromium and over plain HTTP. */
@NullMarked
package io.odradek.it.console;

import org.jspecify.annotations.NullMarked;
