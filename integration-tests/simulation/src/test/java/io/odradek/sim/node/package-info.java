@NullMarked
package io.odradek.sim.node;

import org.jspecify.annotations.NullMarked;
