/** Faults of a chaos run: planned from a seed, injected into the test environment, and recorded for the report. */
@NullMarked
package io.odradek.it.chaos.fault;

import org.jspecify.annotations.NullMarked;
