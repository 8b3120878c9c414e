@NullMarked
package io.odradek.sim.mixed.model;

import org.jspecify.annotations.NullMarked;
