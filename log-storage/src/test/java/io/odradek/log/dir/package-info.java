/** Tests of the files that identify a log directory, on a real disk and on a simulated one that crashes. */
@NullMarked
package io.odradek.log.dir;

import org.jspecify.annotations.NullMarked;
