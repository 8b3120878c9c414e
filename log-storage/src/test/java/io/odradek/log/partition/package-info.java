/** Tests of a complete partition log, on the real and the simulated disk, with crashes at every point. */
@NullMarked
package io.odradek.log.partition;

import org.jspecify.annotations.NullMarked;
