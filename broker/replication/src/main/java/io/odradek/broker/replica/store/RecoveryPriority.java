package io.odradek.broker.replica.store;

import io.odradek.controller.image.PartitionImage;

/** Why a log that was found at startup should be opened before others; the most urgent reason comes first. */
public enum RecoveryPriority {
    /** The metadata has it in the ISR, or other work needs its name. */
    BLOCKING,
    /** A client has asked for its topic. */
    REQUESTED,
    /** Its partition has a leader, but too few in-sync replicas to accept writes. */
    UNDER_MIN_ISR,
    /** Its partition waits for an election. */
    LEADERLESS,
    BACKGROUND;

    /** The priority of a broker's replica, as far as the metadata shows it. */
    public static RecoveryPriority of(PartitionImage image, int brokerId, int minInsyncReplicas) {
        if (image.isr().contains(brokerId)) {
            return BLOCKING;
        }
        if (image.leader() == PartitionImage.NO_LEADER) {
            return LEADERLESS;
        }
        return image.isr().size() < minInsyncReplicas ? UNDER_MIN_ISR : BACKGROUND;
    }
}
