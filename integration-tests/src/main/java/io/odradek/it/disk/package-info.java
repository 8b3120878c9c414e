/**
 * Disk implementations for nodes under test: one loses data that was not fsynced when its process is killed, and one
 * fails on demand.
 */
@NullMarked
package io.odradek.it.disk;

import org.jspecify.annotations.NullMarked;
