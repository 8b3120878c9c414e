/** Checks that the cluster's event history has every leader change that clients saw, with the right cause. */
@NullMarked
package io.odradek.it.chaos.leaders;

import org.jspecify.annotations.NullMarked;
