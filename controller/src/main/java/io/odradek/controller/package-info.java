/**
 * The controller's entry point: {@link io.odradek.controller.ControllerNode} runs one KRaft controller. The metadata
 * image is shared with brokers; all other packages are internal to the controller.
 */
@NullMarked
package io.odradek.controller;

import org.jspecify.annotations.NullMarked;
