/** The simulated disk, which every module's tests use, and the tests of both disk implementations. */
@NullMarked
package io.odradek.log.io;

import org.jspecify.annotations.NullMarked;
