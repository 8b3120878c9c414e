/**
 * Lets an event loop change a log without waiting for the disk. The loop changes the log in memory, and puts each change of a
 * file into the log's {@link WriteQueue}; I/O threads apply them. Appended bytes wait in the {@link Tail} of their
 * {@link LogFile}, where the journal, the sockets and the segment writer read them. Read the classes in that order.
 *
 * <h2>Invariants</h2>
 *
 * <ol>
 *   <li>Only the log's owner appends to a tail, and only at its end. Bytes in a tail never change; a repair writes to the file.
 *   <li>A byte leaves the tail only once the file has it, or when its segment is deleted or its log closed.
 *   <li>Changes reach the files in the order of their submission, and one that fails holds up the rest. The files are
 *       therefore always as they would be if a log that writes at once had been killed a little earlier.
 *   <li>A task that fsyncs a log's files, or uses them by name, first drains the queue.
 *   <li>A flush completes through the journal only if the journal has copied its whole range, the log was not truncated
 *       meanwhile, and no queued change needs an fsync of the log's own files.
 *   <li>The journal overwrites an entry only after its bytes were written to the segment and fsynced.
 * </ol>
 *
 * <h2>Crashes</h2>
 *
 * <ul>
 *   <li><b>The process is killed.</b> The queue is lost. By 3, recovery finds no index, snapshot or segment ahead of the batches.
 *       By 5 and 6, the journal has every flushed byte that the segment lacks.
 *   <li><b>The power fails.</b> Writes that were not fsynced may be lost too, in any order. By 4, a completed flush covers all
 *       changes before it, and the journal restores the rest as after a kill.
 *   <li><b>Either happens during a truncation.</b> The queue deletes the log's journal ticket, and fsyncs that, before it writes
 *       to a position again. By 5, no entry of the old ticket has the new bytes.
 *   <li><b>A log is closed with changes that cannot be applied.</b> They are dropped, as by a kill. The journal keeps its entries
 *       until that log is recovered or deleted.
 *   <li><b>The disk is full at recovery.</b> The journal's bytes go into the tail, and the ticket stays until they are fsynced.
 * </ul>
 */
@NullMarked
package io.odradek.log.tail;

import org.jspecify.annotations.NullMarked;
