/**
 * The disk abstraction ({@link Disk}) and the classification of operating system errors. Only this package and the
 * command-line tools open files. Nothing here knows the record format. Read {@link NioDisk} after the interface; the
 * other disks wrap it for one platform or purpose. {@link IoUring} lets an event loop write to a journal without a thread.
 */
@NullMarked
package io.odradek.log.io;

import org.jspecify.annotations.NullMarked;
