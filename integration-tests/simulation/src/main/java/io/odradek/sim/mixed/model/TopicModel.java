package io.odradek.sim.mixed.model;

/** One topic id. A re-created topic is another instance. */
final class TopicModel {
    final String name;
    final int initialPartitions;

    final BrokerTimeline<TopicPolicy> policies = new BrokerTimeline<>();

    private boolean deleted;
    private boolean everDeleted;

    TopicModel(String name, int initialPartitions) {
        this.name = name;
        this.initialPartitions = initialPartitions;
    }

    void markDeleted() {
        deleted = true;
        everDeleted = true;
    }

    void markRestored() {
        deleted = false;
    }

    boolean wasEverDeleted() {
        return everDeleted;
    }

    /** Whether it is deleted in the newest metadata of any broker. */
    boolean isDeleted() {
        return deleted;
    }

    /** The shortest {@code delivery.delay.ms} that may have applied to a record up to {@code atMs}. */
    long delayMs(SentRecord record, long atMs) {
        return policies.onAnyBroker(record.sentMs(), atMs).stream()
                .mapToLong(TopicPolicy::delayMs)
                .min()
                .orElse(0);
    }
}
