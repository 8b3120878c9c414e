/**
 * Simulated hosts: a disk that outlives its processes, and the real broker and controller code on virtual time. This
 * package implements the product's I/O interfaces for the simulation; it contains no node logic.
 */
@NullMarked
package io.odradek.sim.node;

import org.jspecify.annotations.NullMarked;
