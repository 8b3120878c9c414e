/** What each reader of the mixed workload must and must not see, and which features met. Nothing here sends a request. */
@NullMarked
package io.odradek.sim.mixed.model;

import org.jspecify.annotations.NullMarked;
