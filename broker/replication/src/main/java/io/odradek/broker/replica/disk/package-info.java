/**
 * What each log directory has for itself, so that a full or hung disk affects only its own replicas: its free space and tail
 * memory ({@link LogDirSpace}), and its I/O threads ({@link LogDirThreads}).
 */
@NullMarked
package io.odradek.broker.replica.disk;

import org.jspecify.annotations.NullMarked;
