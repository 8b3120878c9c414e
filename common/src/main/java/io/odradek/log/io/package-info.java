/**
 * The disk abstraction ({@link io.odradek.log.io.Disk}) and the classification of operating system errors. Only this
 * package and the command-line tools open files. Nothing here knows the record format.
 */
@NullMarked
package io.odradek.log.io;

import org.jspecify.annotations.NullMarked;
