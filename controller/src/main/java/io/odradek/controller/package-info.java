/**
 * The controller's entry point: {@link ControllerNode} runs one KRaft controller. The metadata image is shared with
 * brokers; all other packages are internal to the controller. It is a shell around {@link ControllerCore}, which the
 * simulator runs too.
 */
@NullMarked
package io.odradek.controller;

import org.jspecify.annotations.NullMarked;
