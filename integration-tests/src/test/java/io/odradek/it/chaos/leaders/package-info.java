/** Tests of the check of leader changes. */
@NullMarked
package io.odradek.it.chaos.leaders;

import org.jspecify.annotations.NullMarked;
