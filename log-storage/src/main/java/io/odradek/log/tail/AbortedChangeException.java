package io.odradek.log.tail;

import java.io.IOException;

/** An unchecked exception has ended a queued change. Its log needs recovery, but the disk is not at fault. */
public final class AbortedChangeException extends IOException {
    AbortedChangeException(Throwable cause) {
        super(cause);
    }
}
