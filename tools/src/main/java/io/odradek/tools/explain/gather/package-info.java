/**
 * The shell that asks a cluster for facts. It changes nothing, every wait has a deadline, and every question without an
 * answer leaves a gap in the facts.
 */
@NullMarked
package io.odradek.tools.explain.gather;

import org.jspecify.annotations.NullMarked;
