/** Tests of {@code io.odradek.tools.schemas}. */
@NullMarked
package io.odradek.tools.schemas;

import org.jspecify.annotations.NullMarked;
