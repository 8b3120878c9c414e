/**
 * Record conversion before records are stored or sent: between message formats for clients older than 0.11, and to a
 * topic's own compression codec. At most two conversions run at a time, on I/O threads, and their output is charged to
 * a memory budget. Begin with {@link ConversionExecutor}.
 */
@NullMarked
package io.odradek.broker.convert;

import org.jspecify.annotations.NullMarked;
