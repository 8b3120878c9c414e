/**
 * The {@link Cause} that a controller stores with a change, and the events of the server log and the history that a
 * metadata batch yields. Pure, so that every node derives the same events. Begin with {@link MetadataEvents}.
 */
@NullMarked
package io.odradek.controller.image.event;

import org.jspecify.annotations.NullMarked;
