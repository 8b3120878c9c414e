package io.odradek.log.journal;

import io.odradek.log.io.Disk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The appenders of a journal, one for each write in flight. Writes that overlap in time use disjoint blocks. Each
 * appender has its own file descriptor, because the kernel reports a write error once per descriptor. Guarded by the
 * journal's lock.
 */
final class JournalAppenders {
    private final JournalFile journal;
    private final List<JournalAppender> all = new ArrayList<>();

    /** The appender that has the end of the journal. */
    private @Nullable JournalAppender last;

    JournalAppenders(JournalFile journal) {
        this.journal = journal;
    }

    /** Returns an appender that continues the journal. The caller must {@link JournalAppender#release} it. */
    JournalAppender acquire(int partBytes) throws IOException {
        JournalAppender previous = last;
        if (previous != null && previous.tryAcquire()) {
            previous.resume();
            return previous;
        }
        JournalAppender next = acquireAny(partBytes);
        if (previous != null) {
            next.continueAfter(previous);
        }
        last = next;
        return next;
    }

    /** Like {@link #acquire}, but null instead of an appender that would have to be opened or awaited. */
    @Nullable
    JournalAppender tryAcquire() {
        if (last == null || !last.tryAcquire()) {
            return null;
        }
        last.resume();
        return last;
    }

    private JournalAppender acquireAny(int partBytes) throws IOException {
        for (JournalAppender appender : all) {
            if (appender.tryAcquire()) {
                return appender;
            }
        }
        if (all.size() < JournalOverlap.MAX_WRITES) {
            all.add(new JournalAppender(journal.open(Disk.Mode.BLOCKS), partBytes));
        }
        all.getLast().acquire();
        return all.getLast();
    }

    /** Waits for the writes of all appenders but {@code own}. */
    @SuppressWarnings("ReferenceEquality") // Appenders are compared by identity.
    void awaitOthers(@Nullable JournalAppender own) {
        for (JournalAppender appender : all) {
            if (appender != own) {
                appender.acquire();
                appender.release();
            }
        }
    }

    boolean areIdle() {
        return all.stream().allMatch(JournalAppender::isIdle);
    }

    /** Waits for all writes. The next one begins a new part. */
    void leavePart() {
        awaitOthers(null);
        if (last != null) {
            last.leavePart();
        }
    }

    /** Waits for all writes and closes the files. The next write begins a new part. */
    void close() throws IOException {
        awaitOthers(null);
        last = null;
        while (!all.isEmpty()) {
            all.removeLast().close();
        }
    }
}
