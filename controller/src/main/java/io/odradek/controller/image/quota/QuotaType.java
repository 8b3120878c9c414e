package io.odradek.controller.image.quota;

/** What is limited. */
public enum QuotaType {
    /** Bytes of requests that bring records. */
    PRODUCED("producer_byte_rate"),
    /** Bytes of answers that take some. */
    CONSUMED("consumer_byte_rate"),
    /** Hundredths of the time of one of the threads that serve connections. */
    WORK("request_percentage"),
    /** Partitions that topics gain and lose. */
    MUTATIONS("controller_mutation_rate"),
    /** New ones, of one address. */
    CONNECTIONS("connection_creation_rate");

    private final String key;

    QuotaType(String key) {
        this.key = key;
    }

    /** As administrators call it. */
    public String key() {
        return key;
    }
}
