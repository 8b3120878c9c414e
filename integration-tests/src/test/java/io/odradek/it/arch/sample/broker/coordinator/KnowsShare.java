package io.odradek.it.arch.sample.broker.coordinator;

import io.odradek.it.arch.sample.broker.share.SharePartition;

/** Violation: the coordinators may not depend on the share partitions. */
public final class KnowsShare {
    public void use(SharePartition sharePartition) {
        sharePartition.acquire();
    }
}
