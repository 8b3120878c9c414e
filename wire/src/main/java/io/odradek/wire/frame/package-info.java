/**
 * Protocol frames: a length prefix, a header and a body. Selects the header version and the body's type, and lays out a
 * response so that record data need not be copied. {@link Frames} reads them, and {@link OutFrame} writes them.
 */
@NullMarked
package io.odradek.wire.frame;

import org.jspecify.annotations.NullMarked;
