package io.odradek.common.objectstore;

import java.util.List;

/**
 * A setting of the object store: its config key, and the names under which the tiered storage plug-ins of Apache Kafka
 * read it, without their {@code rsm.config.} prefix.
 */
public enum StoreSetting {
    URL("url"),
    REQUEST_TIMEOUT_MS("request.timeout.ms", "storage.s3.api.call.timeout"),
    MAX_CONCURRENT_READS("max.concurrent.reads"),
    ENDPOINT("s3.endpoint", "storage.s3.endpoint.url"),
    REGION("s3.region", "storage.s3.region"),
    PATH_STYLE("s3.path.style.access", "storage.s3.path.style.access.enabled"),
    ACCESS_KEY_ID("s3.access.key.id", "storage.aws.access.key.id"),
    SECRET_ACCESS_KEY("s3.secret.access.key", "storage.aws.secret.access.key"),
    SESSION_TOKEN("s3.session.token", "storage.aws.session.token"),
    CREDENTIALS_FILE("s3.credentials.location", "storage.aws.credentials.file"),
    CREDENTIALS_PROVIDER("s3.credentials.provider.class", "storage.aws.credentials.provider.class"),
    TRUSTSTORE("s3.truststore.location"),
    STORAGE_CLASS("s3.storage.class", "storage.s3.storage.class"),
    ENCRYPTION("s3.server.side.encryption"),
    KMS_KEY_ID("s3.kms.key.id"),
    AZURE_ACCOUNT_NAME("azure.account.name", "storage.azure.account.name"),
    AZURE_ACCOUNT_KEY("azure.account.key", "storage.azure.account.key"),
    AZURE_SAS_TOKEN("azure.sas.token", "storage.azure.sas.token"),
    AZURE_CONNECTION_STRING("azure.connection.string", "storage.azure.connection.string"),
    AZURE_ENDPOINT("azure.endpoint", "storage.azure.endpoint.url");

    static final String PREFIX = "remote.log.storage.";
    static final String S3_PREFIX = PREFIX + "s3.";
    static final String AZURE_PREFIX = PREFIX + "azure.";

    private final String key;

    @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable.
    private final List<String> pluginNames;

    StoreSetting(String suffix, String... pluginNames) {
        this.key = PREFIX + suffix;
        this.pluginNames = List.of(pluginNames);
    }

    public String key() {
        return key;
    }

    public List<String> pluginNames() {
        return pluginNames;
    }
}
