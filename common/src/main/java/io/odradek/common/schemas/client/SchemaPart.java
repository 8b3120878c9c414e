package io.odradek.common.schemas.client;

/** A record's key or value. Each has its own schema. */
public enum SchemaPart {
    KEY("key"),
    VALUE("value");

    private final String label;
    private final String idHeader;

    SchemaPart(String label) {
        this.label = label;
        this.idHeader = "__" + label + "_schema_id";
    }

    /** The name in lower case, as in properties and messages. */
    public String label() {
        return label;
    }

    /** The header that holds the schema id instead of a prefix. */
    public String idHeader() {
        return idHeader;
    }

    /** The subject under the default naming strategy. */
    public String subject(String topic) {
        return topic + "-" + label;
    }
}
