/** Tests of the chaos command. Only the container test needs a cluster. */
@NullMarked
package io.odradek.it.chaos;

import org.jspecify.annotations.NullMarked;
