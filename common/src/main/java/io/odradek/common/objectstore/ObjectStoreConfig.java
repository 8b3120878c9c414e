package io.odradek.common.objectstore;

import static io.odradek.common.objectstore.StoreProperties.refusal;
import static io.odradek.common.objectstore.StoreSetting.ACCESS_KEY_ID;
import static io.odradek.common.objectstore.StoreSetting.CREDENTIALS_FILE;
import static io.odradek.common.objectstore.StoreSetting.CREDENTIALS_PROVIDER;
import static io.odradek.common.objectstore.StoreSetting.ENCRYPTION;
import static io.odradek.common.objectstore.StoreSetting.ENDPOINT;
import static io.odradek.common.objectstore.StoreSetting.KMS_KEY_ID;
import static io.odradek.common.objectstore.StoreSetting.MAX_CONCURRENT_READS;
import static io.odradek.common.objectstore.StoreSetting.PATH_STYLE;
import static io.odradek.common.objectstore.StoreSetting.REGION;
import static io.odradek.common.objectstore.StoreSetting.REQUEST_TIMEOUT_MS;
import static io.odradek.common.objectstore.StoreSetting.SECRET_ACCESS_KEY;
import static io.odradek.common.objectstore.StoreSetting.SESSION_TOKEN;
import static io.odradek.common.objectstore.StoreSetting.STORAGE_CLASS;

import java.io.File;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** The validated and normalized settings of an object store. Parsing touches no file and no network. Immutable. */
public final class ObjectStoreConfig {
    public static final int DEFAULT_REQUEST_TIMEOUT_MS = 30_000;
    public static final int DEFAULT_CONCURRENT_READS = 64;
    public static final int CONCURRENT_READS_LIMIT = 1_024;
    public static final int CONCURRENT_WRITES = 16;

    /** The limit for listings and deletions together. */
    public static final int CONCURRENT_MAINTENANCE = 8;

    private final StoreProperties properties;
    private final StoreLocation location;
    private final Map<StoreSetting, String> values = new EnumMap<>(StoreSetting.class);
    private final int requestTimeoutMs;
    private final int concurrentReads;

    /**
     * @param nodeProperties with the references to config providers resolved
     * @throws ObjectStoreException if a setting is invalid or cannot be enforced; the message names its key
     */
    public ObjectStoreConfig(Map<String, String> nodeProperties) {
        properties = new StoreProperties(nodeProperties);
        properties.refuseUnsupported();
        location = StoreLocation.of(properties);
        for (StoreSetting setting : StoreSetting.values()) {
            values.put(setting, properties.get(keyOf(setting)));
        }
        requestTimeoutMs = number(REQUEST_TIMEOUT_MS, DEFAULT_REQUEST_TIMEOUT_MS, Integer.MAX_VALUE);
        concurrentReads = number(MAX_CONCURRENT_READS, DEFAULT_CONCURRENT_READS, CONCURRENT_READS_LIMIT);
        if (!(location instanceof StoreLocation.S3)) {
            refuseSettings(StoreSetting.S3_PREFIX, "s3://BUCKET/PREFIX");
        }
        if (!(location instanceof StoreLocation.Azure)) {
            refuseSettings(StoreSetting.AZURE_PREFIX, "azure://CONTAINER/PREFIX");
        }
        switch (location) {
            case StoreLocation.S3 s3 -> {
                normalizeAddress(s3.bucket());
                checkCredentials();
                normalizeObjectSettings();
            }
            case StoreLocation.Azure azure -> values.putAll(AzureSettings.normalize(properties, azure.container()));
            case StoreLocation.Directory _ -> {}
        }
    }

    public StoreLocation location() {
        return location;
    }

    /** The store as query engines address it, so that a key can follow. */
    public String uri() {
        return switch (location) {
            case StoreLocation.Directory directory ->
                "file:///"
                        + (directory.root() + "/")
                                .replace(File.separatorChar, '/')
                                .replaceFirst("^/", "");
            case StoreLocation.S3 s3 -> "s3://" + s3.bucket() + "/" + s3.prefix();
            case StoreLocation.Azure azure ->
                "abfss://%s@%s.dfs.core.windows.net/%s"
                        .formatted(azure.container(), AzureSettings.account(this), azure.prefix());
        };
    }

    public int requestTimeoutMs() {
        return requestTimeoutMs;
    }

    public int concurrentReads() {
        return concurrentReads;
    }

    /** Returns the normalized value, or an empty string. */
    public String get(StoreSetting setting) {
        return values.getOrDefault(setting, "");
    }

    public boolean has(StoreSetting setting) {
        return !get(setting).isEmpty();
    }

    /** Returns the key that an error message about {@code setting} should name. */
    public String keyOf(StoreSetting setting) {
        return properties.keyOf(setting);
    }

    private int number(StoreSetting setting, int byDefault, int max) {
        if (!has(setting)) {
            return byDefault;
        }
        long value = get(setting).matches("\\+?[0-9]{1,10}") ? Long.parseLong(get(setting)) : 0;
        if (value < 1 || value > max) {
            throw invalid(setting, "it must be a whole number from 1 to " + max);
        }
        return (int) value;
    }

    private void refuseSettings(String keyPrefix, String url) {
        for (StoreSetting setting : StoreSetting.values()) {
            if (has(setting) && setting.key().startsWith(keyPrefix)) {
                String directory = location instanceof StoreLocation.Directory ? "the directory " : "";
                throw refusal("%s is set, but the object store is %s: set %s=%s, or remove it."
                        .formatted(keyOf(setting), directory + location, StoreSetting.URL.key(), url));
            }
        }
    }

    private void normalizeAddress(String bucket) {
        if (has(ENDPOINT)) {
            values.put(ENDPOINT, properties.endpoint(keyOf(ENDPOINT), bucket));
        }
        // The region is part of each signature, and other vendors have names such as RegionOne.
        boolean lowerCase = !has(ENDPOINT) || get(REGION).matches("(?i)auto|[a-z]{2}(-[a-z]+)+-\\d");
        String region = lowerCase ? get(REGION).toLowerCase(Locale.ROOT) : get(REGION);
        normalize(REGION, region, "[A-Za-z0-9-]{0,63}", "a region such as eu-west-1");
        String pathStyle = has(PATH_STYLE) ? get(PATH_STYLE) : Boolean.toString(has(ENDPOINT));
        normalize(PATH_STYLE, pathStyle.toLowerCase(Locale.ROOT), "true|false", "true or false");
    }

    private void checkCredentials() {
        if (has(ACCESS_KEY_ID) != has(SECRET_ACCESS_KEY) || (has(SESSION_TOKEN) && !has(ACCESS_KEY_ID))) {
            throw refusal("The object store's credentials are incomplete: set both %s and %s, or no static credentials."
                    .formatted(keyOf(ACCESS_KEY_ID), keyOf(SECRET_ACCESS_KEY)));
        }
        for (StoreSetting secret : List.of(ACCESS_KEY_ID, SECRET_ACCESS_KEY, SESSION_TOKEN)) {
            properties.checkSecret(keyOf(secret));
        }
        List<String> sources = Stream.of(ACCESS_KEY_ID, CREDENTIALS_FILE, CREDENTIALS_PROVIDER)
                .filter(this::has)
                .map(this::keyOf)
                .toList();
        if (sources.size() > 1) {
            throw refusal(String.join(" and ", sources) + " are different sources of credentials: keep one.");
        }
        normalize(
                CREDENTIALS_PROVIDER,
                get(CREDENTIALS_PROVIDER),
                "|software\\.amazon\\.awssdk\\.[\\w.]+CredentialsProvider",
                "a credentials provider of the AWS SDK for Java 2");
    }

    private void normalizeObjectSettings() {
        // Objects of the archive classes cannot be read without a restore request.
        normalize(
                STORAGE_CLASS,
                get(STORAGE_CLASS).toUpperCase(Locale.ROOT).replaceAll("[- ]", "_"),
                "(?!(GLACIER|DEEP_ARCHIVE)$)[A-Z0-9_]{0,63}",
                "a storage class with immediate access, such as STANDARD or INTELLIGENT_TIERING");
        String encryption = switch (get(ENCRYPTION).toLowerCase(Locale.ROOT)) {
            case "" -> has(KMS_KEY_ID) ? "aws:kms" : "";
            case "none" -> "";
            case "aes256", "sse-s3" -> "AES256";
            case "aws:kms", "sse-kms" -> "aws:kms";
            case "aws:kms:dsse", "dsse-kms" -> "aws:kms:dsse";
            default -> throw invalid(ENCRYPTION, "it must be AES256, aws:kms, aws:kms:dsse or none");
        };
        if (has(KMS_KEY_ID) && !encryption.startsWith("aws:kms")) {
            throw invalid(ENCRYPTION, "it must be aws:kms or aws:kms:dsse if " + keyOf(KMS_KEY_ID) + " is set");
        }
        normalize(KMS_KEY_ID, get(KMS_KEY_ID), "\\p{Graph}*", "the id, alias or ARN of a key");
        values.put(ENCRYPTION, encryption);
    }

    private void normalize(StoreSetting setting, String value, String pattern, String expected) {
        if (!value.matches(pattern)) {
            throw invalid(setting, "it must be " + expected);
        }
        values.put(setting, value);
    }

    private ObjectStoreException invalid(StoreSetting setting, String reason) {
        return properties.invalid(keyOf(setting), reason);
    }
}
