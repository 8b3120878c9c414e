/**
 * The metadata of cluster mirrors. {@link MirrorImage} is the state, and {@code MirrorRecords} its encoding; mirror.proto
 * describes the fields.
 */
@NullMarked
package io.odradek.controller.image.mirror;

import org.jspecify.annotations.NullMarked;
