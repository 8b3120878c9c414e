package io.odradek.common.objectstore;

import static io.odradek.common.objectstore.StoreProperties.BACKEND;
import static io.odradek.common.objectstore.StoreProperties.BUCKET;
import static io.odradek.common.objectstore.StoreProperties.CONTAINER;
import static io.odradek.common.objectstore.StoreProperties.DIR;
import static io.odradek.common.objectstore.StoreProperties.KEY_PREFIX;
import static io.odradek.common.objectstore.StoreProperties.ROOT;
import static io.odradek.common.objectstore.StoreProperties.refusal;

import java.io.File;
import java.net.URI;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Where the objects are stored. */
public sealed interface StoreLocation {
    /** The default store's name in the first log directory, where it is on the node's volume and the scan skips it. */
    String DEFAULT_DIRECTORY = ".tiered-storage";

    /** The config key that names this location, for error messages. */
    String configKey();

    /** @param isDefault whether no store is configured */
    record Directory(Path root, boolean isDefault, String configKey) implements StoreLocation {
        @Override
        public String toString() {
            return root.toString();
        }
    }

    /** @param prefix empty, or ends with {@code /} */
    record S3(String bucket, String prefix, String configKey) implements StoreLocation {
        @Override
        public String toString() {
            return "s3://" + bucket + (prefix.isEmpty() ? "" : "/" + prefix.substring(0, prefix.length() - 1));
        }
    }

    /** @param prefix empty, or ends with {@code /} */
    record Azure(String container, String prefix, String configKey) implements StoreLocation {
        @Override
        public String toString() {
            return ("azure://" + container + "/" + prefix).replaceFirst("/$", "");
        }
    }

    /** @throws ObjectStoreException if the properties name no valid location */
    static StoreLocation of(StoreProperties properties) {
        String url = StoreSetting.URL.key();
        if (properties.has(url)) {
            return ofUrl(properties, url);
        }
        String backendKey = properties.pluginKey(BACKEND);
        List<String> names = switch (properties.get(backendKey)) {
            case "" -> List.of(BUCKET, CONTAINER, ROOT, DIR);
            case "io.aiven.kafka.tieredstorage.storage.s3.S3Storage" -> List.of(BUCKET);
            case "io.aiven.kafka.tieredstorage.storage.azure.AzureBlobStorage" -> List.of(CONTAINER);
            case "io.aiven.kafka.tieredstorage.storage.filesystem.FileSystemStorage" -> List.of(ROOT);
            default ->
                throw properties.invalid(
                        backendKey, "the object store is S3, Azure Blob Storage or a directory; set " + url);
        };
        List<String> given = names.stream()
                .map(properties::pluginKey)
                .filter(properties::has)
                .toList();
        if (given.size() > 1) {
            throw refusal(String.join(" and ", given) + " name different object stores: keep one.");
        }
        if (given.isEmpty() && properties.has(backendKey)) {
            throw refusal("%s needs %s.".formatted(backendKey, properties.pluginKey(names.getFirst())));
        }
        if (given.isEmpty()) {
            return new Directory(firstLogDir(properties).resolve(DEFAULT_DIRECTORY), true, url);
        }
        String key = given.getFirst();
        String prefixKey = properties.pluginKey(KEY_PREFIX);
        String prefix = prefix(properties, prefixKey, properties.get(prefixKey));
        if (key.equals(properties.pluginKey(CONTAINER))) {
            return azure(properties, key, prefix);
        }
        return key.equals(properties.pluginKey(BUCKET))
                ? s3(properties, key, prefix)
                : directory(properties, key, prefix);
    }

    private static StoreLocation ofUrl(StoreProperties properties, String key) {
        String url = properties.get(key).toLowerCase(Locale.ROOT);
        if (url.matches("(?s)s3[an]?://.*")) {
            return s3(properties, key, "");
        }
        if (url.matches("(?s)az(ure)?://.*")) {
            return azure(properties, key, "");
        }
        if (url.matches("(?s)(abfs|wasb)s?://.*|https?://[^/]*\\.core\\.windows\\.net.*")) {
            throw properties.invalid(
                    key,
                    "it must be azure://CONTAINER/PREFIX; the storage account belongs in "
                            + StoreSetting.AZURE_ACCOUNT_NAME.key());
        }
        // A bare name is more likely a bucket than a directory below wherever the node was started.
        String path = url.replace(File.separatorChar, '/');
        boolean hasDrive = File.separatorChar == '\\' && path.matches("(?s)[a-z]:/.*");
        if (hasDrive || Stream.of("file:", "/", "./", "../").anyMatch(path::startsWith)) {
            return directory(properties, key, "");
        }
        throw properties.invalid(
                key,
                "it must be s3://BUCKET/PREFIX, azure://CONTAINER/PREFIX or the absolute path of a directory; the address of an S3 server belongs in "
                        + StoreSetting.ENDPOINT.key());
    }

    private static S3 s3(StoreProperties properties, String key, String morePrefix) {
        String[] parts = properties.get(key).replaceFirst("(?i)^s3[an]?://", "").split("/", 2);
        if (!parts[0].matches("[A-Za-z0-9][A-Za-z0-9._-]{1,253}[A-Za-z0-9]")) {
            throw properties.invalid(
                    key, "a bucket's name has at least 3 letters, digits, dots and dashes, and no port or credentials");
        }
        if (parts[0].matches("(?i).*--xa?-s3")) {
            throw properties.invalid(
                    key,
                    "a directory bucket (S3 Express) does not list its keys in order; use a general purpose bucket");
        }
        return new S3(parts[0], prefix(properties, key, parts.length > 1 ? parts[1] : "") + morePrefix, key);
    }

    private static Azure azure(StoreProperties properties, String key, String morePrefix) {
        String[] parts =
                properties.get(key).replaceFirst("(?i)^az(ure)?://", "").split("/", 2);
        if (!parts[0].matches("(?=.{3,63}$)[a-z0-9]+(-[a-z0-9]+)*")) {
            throw properties.invalid(
                    key,
                    "a container's name has 3 to 63 lower-case letters, digits and single dashes; the storage account belongs in "
                            + StoreSetting.AZURE_ACCOUNT_NAME.key());
        }
        return new Azure(parts[0], prefix(properties, key, parts.length > 1 ? parts[1] : "") + morePrefix, key);
    }

    private static String prefix(StoreProperties properties, String key, String text) {
        List<String> parts = Arrays.stream(text.split("/"))
                .map(StoreProperties::trim)
                .filter(part -> !part.isEmpty())
                .toList();
        if (parts.contains(".") || parts.contains("..") || text.length() > 512 || !text.matches("[^\\p{Cntrl}?#]*")) {
            throw properties.invalid(
                    key, "a prefix has at most 512 characters, and no '..', '?', '#' or control characters");
        }
        return parts.stream().map(part -> part + "/").collect(Collectors.joining());
    }

    private static Directory directory(StoreProperties properties, String key, String prefix) {
        String text = properties.get(key);
        try {
            Path path = text.regionMatches(true, 0, "file:", 0, 5)
                    ? Path.of(URI.create(text.replace(" ", "%20")))
                    : Path.of(text);
            return new Directory(path.resolve(prefix).toAbsolutePath().normalize(), false, key);
        } catch (IllegalArgumentException e) {
            throw properties.invalid(key, "a directory is written as /PATH or file:///PATH");
        }
    }

    private static Path firstLogDir(StoreProperties properties) {
        String first = Stream.of(properties.get("log.dirs"), properties.get("log.dir"))
                .flatMap(list ->
                        Arrays.stream(list.replaceFirst("^\\[(.*)]$", "$1").split(",")))
                .map(StoreProperties::trim)
                .filter(name -> !name.isEmpty())
                .findFirst()
                .orElse("/tmp/kafka-logs");
        try {
            return Path.of(first).toAbsolutePath().normalize();
        } catch (IllegalArgumentException e) {
            throw refusal("The first log directory is not a valid path: correct log.dirs.");
        }
    }
}
