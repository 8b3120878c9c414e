/**
 * The layout of a log directory: {@code meta.properties}, which binds it to a cluster, a node and a directory id; the
 * files that {@code kafka-storage.sh format} leaves for the first start; and the naming of partition directories as
 * replicas are created, moved and deleted. Files are accessed only through {@link io.odradek.log.io.Disk}. Nothing here
 * looks inside partition directories, except {@link io.odradek.log.dir.ApacheDirectory}, which detects who wrote them.
 */
@NullMarked
package io.odradek.log.dir;

import org.jspecify.annotations.NullMarked;
