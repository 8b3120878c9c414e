/**
 * The {@code integration-tests/chaos} command: runs a cluster under random faults, checks the result and writes a
 * report.
 */
@NullMarked
package io.odradek.it.chaos;

import org.jspecify.annotations.NullMarked;
