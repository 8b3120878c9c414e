/** Helpers shared by the tests of several packages. */
@NullMarked
package io.odradek.wire;

import org.jspecify.annotations.NullMarked;
