/** Tests of {@code io.odradek.tools.perf}. */
@NullMarked
package io.odradek.tools.perf;

import org.jspecify.annotations.NullMarked;
