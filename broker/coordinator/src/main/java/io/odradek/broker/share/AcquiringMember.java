package io.odradek.broker.share;

import io.odradek.broker.replica.rules.PartitionKey;

/** A member's share session, as share partitions see it. Thread-safe. */
interface AcquiringMember {
    String member();

    /**
     * Signals that a partition may now have records. A session that will not fetch them immediately must have the next
     * member woken.
     */
    void wake(PartitionKey partition);
}
