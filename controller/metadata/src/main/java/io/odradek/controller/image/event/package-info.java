/**
 * Derives the events of the server log and the history from a metadata batch. Pure, so that every node derives the same
 * events.
 */
@NullMarked
package io.odradek.controller.image.event;

import org.jspecify.annotations.NullMarked;
