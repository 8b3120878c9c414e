package io.odradek.config;

import io.odradek.common.objectstore.ObjectStoreConfig;
import io.odradek.common.objectstore.StoreProperties;
import io.odradek.common.objectstore.StoreSetting;
import io.odradek.config.key.ConfigKey;
import io.odradek.config.key.ConfigType;
import io.odradek.config.key.ValueRule;
import java.util.List;

/**
 * The config keys of tiered storage's object store. {@link ObjectStoreConfig} reads and validates them, for nodes and
 * commands alike, and only if the store is used.
 */
public final class ObjectStoreKeys {
    private static final String OWN = "Odradek's own. ";

    private ObjectStoreKeys() {}

    public static final List<ConfigKey<?>> ALL = List.of(
            text(
                    StoreSetting.URL,
                    "The object store: s3://BUCKET/PREFIX, azure://CONTAINER/PREFIX, or the absolute path of a directory that all brokers share."
                            + " If it is empty, the store is .tiered-storage in the first log directory, which suits"
                            + " only a cluster with one broker."),
            number(
                    StoreSetting.REQUEST_TIMEOUT_MS,
                    ObjectStoreConfig.DEFAULT_REQUEST_TIMEOUT_MS,
                    Integer.MAX_VALUE,
                    "The time after which a request to the object store fails."),
            number(
                    StoreSetting.MAX_CONCURRENT_READS,
                    ObjectStoreConfig.DEFAULT_CONCURRENT_READS,
                    ObjectStoreConfig.CONCURRENT_READS_LIMIT,
                    "The maximum number of concurrent reads from the object store. Each takes a thread."),
            text(
                    StoreSetting.ENDPOINT,
                    "The URL of an S3 server other than Amazon S3. Without a scheme, https:// is assumed."),
            text(
                    StoreSetting.REGION,
                    "The bucket's region. If it is empty, the AWS SDK looks it up; with an endpoint it is AWS_REGION or"
                            + " us-east-1."),
            text(
                    StoreSetting.PATH_STYLE,
                    "true puts the bucket into the URL's path, and false into its host name. If it is empty, it is true"
                            + " with an endpoint."),
            secret(
                    StoreSetting.ACCESS_KEY_ID,
                    "The id of a static access key. Without one, the AWS SDK's default chain applies: environment"
                            + " variables, a service account's role, a profile, or the instance's role."),
            secret(StoreSetting.SECRET_ACCESS_KEY, "The secret of the static access key."),
            secret(StoreSetting.SESSION_TOKEN, "The session token, if the static access key is temporary."),
            text(
                    StoreSetting.CREDENTIALS_FILE,
                    "A properties file with the keys for the access key's id, secret and session token. Changes to the"
                            + " file take effect without a restart."),
            text(
                    StoreSetting.CREDENTIALS_PROVIDER,
                    "One credentials provider of the AWS SDK, to use instead of its default chain."),
            text(
                    StoreSetting.TRUSTSTORE,
                    "A PEM file with the CA certificates of the S3 server; empty for those of the JVM."),
            text(
                    StoreSetting.STORAGE_CLASS,
                    "The storage class of new objects, such as INTELLIGENT_TIERING; empty for the bucket's default. A class with a"
                            + " minimum charge, such as STANDARD_IA, applies only to objects with at least 128 KiB of records."),
            text(
                    StoreSetting.ENCRYPTION,
                    "The server-side encryption of new objects: AES256, aws:kms or aws:kms:dsse; empty for the bucket's"
                            + " default. An upload fails unless the server confirms it."),
            text(StoreSetting.KMS_KEY_ID, "The KMS key for server-side encryption. It implies aws:kms."),
            text(StoreSetting.AZURE_ACCOUNT_NAME, "The Azure storage account."),
            secret(StoreSetting.AZURE_ACCOUNT_KEY, "An access key of the Azure storage account."),
            secret(
                    StoreSetting.AZURE_SAS_TOKEN,
                    "Instead of an access key, a shared access signature that permits reading, writing, deleting and listing in the container."),
            secret(StoreSetting.AZURE_CONNECTION_STRING, "A connection string, instead of all other Azure settings."),
            text(
                    StoreSetting.AZURE_ENDPOINT,
                    "The URL of the Blob service; empty for https://ACCOUNT.blob.core.windows.net."),
            ConfigKey.ofString(
                    StoreProperties.MANAGER_CLASS,
                    null,
                    "Not needed, because no plug-in is loaded. Aiven's RemoteStorageManager and Apache Kafka's"
                            + " LocalTieredStorage are accepted; with another class, a broker with tiered storage does"
                            + " not start."),
            ConfigKey.ofString(
                    StoreProperties.MANAGER_PREFIX,
                    StoreProperties.DEFAULT_MANAGER_PREFIX,
                    "The prefix under which the settings of those two plug-ins are read. Odradek's own keys take"
                            + " precedence."));

    private static ConfigKey<String> text(StoreSetting setting, String doc) {
        return ConfigKey.ofString(setting.key(), "", OWN + doc).with(ConfigKey.Trait.ODRADEK_ONLY);
    }

    private static ConfigKey<String> secret(StoreSetting setting, String doc) {
        return ConfigKey.key(setting.key(), ConfigType.PASSWORD, "", ValueRule.text(), OWN + doc)
                .with(ConfigKey.Trait.ODRADEK_ONLY);
    }

    private static ConfigKey<Integer> number(StoreSetting setting, int byDefault, int max, String doc) {
        return ConfigKey.ofInt(setting.key(), byDefault, 1, max, OWN + doc).with(ConfigKey.Trait.ODRADEK_ONLY);
    }
}
