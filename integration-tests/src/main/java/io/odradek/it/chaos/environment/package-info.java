/**
 * The environments in which a chaos run's cluster runs (processes or containers), and the faults that each supports.
 */
@NullMarked
package io.odradek.it.chaos.environment;

import org.jspecify.annotations.NullMarked;
