package io.odradek.broker.queue;

import io.odradek.broker.replica.rules.PartitionKey;

/** A member's session, as share partitions see it. Thread-safe. */
interface AcquiringMember {
    String member();

    /** The partition that had nothing may have something now. Who will not come at once has the next one woken. */
    void wake(PartitionKey partition);
}
