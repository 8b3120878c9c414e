package io.odradek.log.batch;

import java.nio.ByteBuffer;

/**
 * Iterates over the record batches in a buffer, from its position to its limit. An incomplete last batch ends the
 * iteration silently; an impossible batch size ends it and sets {@link #isMalformed}.
 */
public final class BatchCursor {

    private final RecordBatchView view = new RecordBatchView();
    private final ByteBuffer buffer;
    private final int end;
    private int next;
    private boolean malformed;

    public BatchCursor(ByteBuffer buffer) {
        this.buffer = buffer;
        this.next = buffer.position();
        this.end = buffer.limit();
    }

    /** Moves {@link #view} to the next complete batch. Returns false if there is none. */
    public boolean next() {
        if (malformed || end - next < BatchFormat.PREFIX) {
            return false;
        }
        int length = buffer.getInt(next + BatchFormat.LENGTH);
        if (length < BatchFormat.RECORDS - BatchFormat.PREFIX) {
            malformed = true;
            return false;
        }
        if (length > end - next - BatchFormat.PREFIX) {
            return false;
        }
        view.wrap(buffer, next);
        next += BatchFormat.PREFIX + length;
        return true;
    }

    /** Returns the view of the current batch; the same object is reused for every batch. */
    public RecordBatchView view() {
        return view;
    }

    /** The absolute index after the last batch {@link #next} found. */
    public int position() {
        return next;
    }

    /** Returns the number of bytes after the last complete batch. */
    public int remaining() {
        return end - next;
    }

    public boolean isMalformed() {
        return malformed;
    }
}
