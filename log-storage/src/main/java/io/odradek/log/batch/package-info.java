/**
 * The record batch format: views, validation, building and compression, and conversion from and to the legacy message
 * formats, which are never stored. Pure: no files, clocks or threads. Nothing here knows which file or partition a
 * batch belongs to. Read {@link RecordBatchView}, then {@link BatchValidator}.
 */
@NullMarked
package io.odradek.log.batch;

import org.jspecify.annotations.NullMarked;
