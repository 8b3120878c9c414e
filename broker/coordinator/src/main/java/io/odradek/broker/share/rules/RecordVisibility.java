package io.odradek.broker.share.rules;

/**
 * The configs that decide which records of a log a share group may see.
 *
 * @param readsCommitted {@code share.isolation.level} of the group
 * @param delayMs {@code delivery.delay.ms} of the topic
 */
public record RecordVisibility(boolean readsCommitted, long delayMs) {
    public static final RecordVisibility ALL = new RecordVisibility(false, 0);
}
