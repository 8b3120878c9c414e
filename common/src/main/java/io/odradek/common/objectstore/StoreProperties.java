package io.odradek.common.objectstore;

import io.odradek.common.objectstore.ObjectStoreException.Kind;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Looks up the object store's settings in a node's properties, under Odradek's keys or those of Aiven's plug-in and
 * Apache Kafka's {@code LocalTieredStorage}. Values are trimmed, and an empty one counts as absent. Immutable.
 */
public final class StoreProperties {
    public static final String MANAGER_CLASS = "remote.log.storage.manager.class.name";
    public static final String MANAGER_PREFIX = "remote.log.storage.manager.impl.prefix";
    public static final String DEFAULT_MANAGER_PREFIX = "rsm.config.";

    static final String BACKEND = "storage.backend.class";
    static final String BUCKET = "storage.s3.bucket.name";
    static final String CONTAINER = "storage.azure.container.name";
    static final String KEY_PREFIX = "key.prefix";
    static final String ROOT = "storage.root";
    static final String DIR = "dir";

    private static final Set<String> MANAGERS = Set.of(
            "io.aiven.kafka.tieredstorage.RemoteStorageManager",
            "org.apache.kafka.server.log.remote.storage.LocalTieredStorage");

    /** The only value that is accepted for each of these plug-in settings, and what to do about another. */
    private static final Map<String, List<String>> FIXED = Map.of(
            "encryption.enabled",
            List.of("false", "brokers do not encrypt objects; use " + StoreSetting.ENCRYPTION.key()),
            "storage.aws.certificate.check.enabled",
            List.of("true", "certificates are always checked; name the CA in " + StoreSetting.TRUSTSTORE.key()),
            "key.prefix.mask",
            List.of("false", "error messages show the prefix"),
            "segment.format",
            List.of("kafka", "objects hold only Kafka's record batches"));

    private static final Pattern SECURITY = Pattern.compile(
            "crypt|\\bsse|kms|ssl|tls|credential|secret|auth|\\brole|token|cert|truststore|keystore|password|\\bacl|proxy"
                    + "|(access|account).?key|connection.?string|secur");

    private final NavigableMap<String, String> values = new TreeMap<>();
    private final String pluginPrefix;

    public StoreProperties(Map<String, String> properties) {
        properties.forEach((key, text) -> {
            String value = trim(text);
            if (!value.isEmpty()) {
                values.put(key, value);
            }
        });
        pluginPrefix = values.getOrDefault(MANAGER_PREFIX, DEFAULT_MANAGER_PREFIX);
    }

    public static boolean isTieredStorageEnabled(Map<String, String> properties) {
        return Boolean.parseBoolean(trim(properties.getOrDefault("remote.log.storage.system.enable", "")));
    }

    /** Returns whether {@code key} is a plug-in's setting that the object store reads. */
    public boolean isPluginSetting(String key) {
        if (!key.startsWith(pluginPrefix)) {
            return false;
        }
        String name = key.substring(pluginPrefix.length());
        return Set.of(BACKEND, BUCKET, CONTAINER, KEY_PREFIX, ROOT, DIR).contains(name)
                || FIXED.containsKey(name)
                || Arrays.stream(StoreSetting.values())
                        .anyMatch(setting -> setting.pluginNames().contains(name));
    }

    /** Returns the key under which {@code setting} is given; Odradek's own if both or neither are. */
    String keyOf(StoreSetting setting) {
        return setting.pluginNames().stream()
                .map(this::pluginKey)
                .filter(key -> has(key) && !has(setting.key()))
                .findFirst()
                .orElse(setting.key());
    }

    String pluginKey(String name) {
        return pluginPrefix + name;
    }

    boolean has(String key) {
        return values.containsKey(key);
    }

    /** Returns the value of {@code key}, or an empty string. */
    String get(String key) {
        return values.getOrDefault(key, "");
    }

    /** Refuses settings that, if ignored, would put records in another place or protect them less than intended. */
    void refuseUnsupported() {
        if (has(MANAGER_CLASS) && !MANAGERS.contains(get(MANAGER_CLASS))) {
            throw invalid(
                    MANAGER_CLASS,
                    "tiered storage is built in and loads no plug-in; remove the key, and set "
                            + StoreSetting.URL.key());
        }
        FIXED.forEach((name, rule) -> {
            if (has(pluginKey(name)) && !get(pluginKey(name)).equalsIgnoreCase(rule.getFirst())) {
                throw invalid(pluginKey(name), rule.getLast() + ", and remove the key");
            }
        });
        for (String key : values.keySet()) {
            if (key.startsWith(StoreSetting.S3_PREFIX) || key.startsWith(StoreSetting.AZURE_PREFIX)) {
                if (Arrays.stream(StoreSetting.values())
                        .noneMatch(setting -> setting.key().equals(key))) {
                    throw refusal(key + " is not a setting of the object store: correct its name. The bucket is set by "
                            + StoreSetting.URL.key() + "=s3://BUCKET/PREFIX or azure://CONTAINER/PREFIX.");
                }
            } else if (key.startsWith(pluginPrefix)) {
                checkPluginKey(key, key.substring(pluginPrefix.length()).toLowerCase(Locale.ROOT));
            } else if (key.startsWith(DEFAULT_MANAGER_PREFIX)) {
                throw refusal("%s is not read, because %s is '%s': rename or remove it."
                        .formatted(key, MANAGER_PREFIX, pluginPrefix));
            }
        }
    }

    private void checkPluginKey(String key, String name) {
        // encryption.* describes keys that only encryption.enabled=true would use, which was refused above.
        if (isPluginSetting(key) || (name.startsWith("encryption.") && has(pluginKey("encryption.enabled")))) {
            return;
        }
        if (name.startsWith("storage.gcs.")) {
            throw refusal(key + " configures an unsupported backend: use Google Cloud Storage through its S3 API.");
        }
        if (SECURITY.matcher(name).find()) {
            throw refusal(key + " cannot be enforced: the built-in object store does not implement it; remove it.");
        }
    }

    /** Returns the URL of a server, without a final slash. */
    String endpoint(String key, String bucket) {
        String rule = "it must be https://HOST[:PORT] or http://HOST[:PORT], with no credentials and no '_' in HOST";
        try {
            URI uri = new URI(get(key).contains("://") ? get(key) : "https://" + get(key));
            String scheme = String.valueOf(uri.getScheme()).toLowerCase(Locale.ROOT);
            if (!scheme.matches("https?")
                    || uri.getHost() == null
                    || uri.getPort() > 65_535
                    || uri.getUserInfo() != null
                    || uri.getQuery() != null
                    || uri.getFragment() != null) {
                throw invalid(key, rule);
            }
            // Some providers display the endpoint with the bucket appended.
            String path = uri.getRawPath().replaceFirst("/+$", "");
            return scheme + "://" + uri.getRawAuthority() + (path.equals("/" + bucket) ? "" : path);
        } catch (URISyntaxException e) {
            throw invalid(key, rule);
        }
    }

    void checkSecret(String key) {
        if (get(key).matches("\\$\\{.*:.*}")) {
            throw refusal(key + " refers to a config provider that config.providers does not list.");
        }
        if (get(key).chars().anyMatch(Character::isISOControl)) {
            throw refusal(key + " contains a line break or another control character.");
        }
    }

    /** Returns an error that shows the key's value, so it must not be used for secrets. */
    ObjectStoreException invalid(String key, String reason) {
        String value = get(key).matches("(?si).*(@|sig=|key=).*") ? "[hidden]" : get(key);
        return refusal(
                "%s is '%s': %s.".formatted(key, value.length() > 100 ? value.substring(0, 100) + "…" : value, reason));
    }

    static ObjectStoreException refusal(String message) {
        return new ObjectStoreException(Kind.MISCONFIGURED, message.replaceAll("\\p{Cntrl}", "?"));
    }

    /** Removes whitespace, control characters and invisible characters from both ends. */
    public static String trim(String text) {
        int from = 0;
        int to = text.length();
        while (from < to && isBlank(text.charAt(from))) {
            from++;
        }
        while (to > from && isBlank(text.charAt(to - 1))) {
            to--;
        }
        return text.substring(from, to);
    }

    private static boolean isBlank(char c) {
        return Character.isSpaceChar(c) || Character.isISOControl(c) || Character.getType(c) == Character.FORMAT;
    }
}
