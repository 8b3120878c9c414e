/**
 * The model and checkers of the mixed workload: what each reader must and must not see, and which features were
 * exercised together. Nothing here sends a request.
 */
@NullMarked
package io.odradek.sim.mixed.model;

import org.jspecify.annotations.NullMarked;
