/**
 * {@code kafka-dump-log}: prints the contents of a partition's files and of the metadata log. It is read-only, so it is
 * safe on a running node. {@link DumpLogCommand} chooses a class that ends in Dump for each file.
 */
@NullMarked
package io.odradek.tools.log;

import org.jspecify.annotations.NullMarked;
