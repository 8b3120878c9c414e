/** Lets a tool recover logs as a broker would, without changing their files. */
@NullMarked
package io.odradek.tools.overlay;

import org.jspecify.annotations.NullMarked;
