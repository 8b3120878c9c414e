package io.odradek.http.proxy.compat;

/** The differences between the produce routes of Confluent's proxy and those of release 0.3.0. */
public enum ProduceDialect {
    CONFLUENT(true, 42207, 400),
    RELEASE_0_3_0(false, 40801, 42203);

    private final boolean normalizesKeys;
    private final int unusableSchemaCode;
    private final int schemaMismatchCode;

    ProduceDialect(boolean normalizesKeys, int unusableSchemaCode, int schemaMismatchCode) {
        this.normalizesKeys = normalizesKeys;
        this.unusableSchemaCode = unusableSchemaCode;
        this.schemaMismatchCode = schemaMismatchCode;
    }

    /** @param setting a valid value of {@code rest.proxy.produce.compatibility} */
    public static ProduceDialect of(String setting) {
        return setting.equals("0.3.0") ? RELEASE_0_3_0 : CONFLUENT;
    }

    /** Whether a JSON key is rewritten and gets its schema's defaults. A key's bytes choose its partition. */
    public boolean normalizesKeys() {
        return normalizesKeys;
    }

    /** The v2 error code for a schema that is not registered, or incompatible. */
    public int unusableSchemaCode() {
        return unusableSchemaCode;
    }

    /** The v2 error code for data that does not match its schema. */
    public int schemaMismatchCode() {
        return schemaMismatchCode;
    }
}
