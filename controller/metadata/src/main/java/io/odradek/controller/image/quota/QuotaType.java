package io.odradek.controller.image.quota;

/** The types of client quota. */
public enum QuotaType {
    /** Bytes of Produce requests. */
    PRODUCED("producer_byte_rate"),
    /** Bytes of fetch responses. */
    CONSUMED("consumer_byte_rate"),
    /** Percent of one event loop's time. */
    WORK("request_percentage"),
    /** Partitions created or deleted. */
    MUTATIONS("controller_mutation_rate"),
    /** New connections from one IP address. */
    CONNECTIONS("connection_creation_rate");

    private final String key;

    QuotaType(String key) {
        this.key = key;
    }

    /** The quota's config key. */
    public String key() {
        return key;
    }
}
