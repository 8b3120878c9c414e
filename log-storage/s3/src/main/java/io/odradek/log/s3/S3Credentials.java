package io.odradek.log.s3;

import static io.odradek.common.objectstore.StoreSetting.ACCESS_KEY_ID;
import static io.odradek.common.objectstore.StoreSetting.CREDENTIALS_FILE;
import static io.odradek.common.objectstore.StoreSetting.CREDENTIALS_PROVIDER;
import static io.odradek.common.objectstore.StoreSetting.SECRET_ACCESS_KEY;
import static io.odradek.common.objectstore.StoreSetting.SESSION_TOKEN;

import io.odradek.common.objectstore.ObjectStoreConfig;
import io.odradek.common.objectstore.ObjectStoreException;
import io.odradek.common.objectstore.ObjectStoreException.Kind;
import io.odradek.common.objectstore.StoreProperties;
import io.odradek.common.objectstore.StoreSetting;
import io.odradek.common.text.PropertiesFile;
import io.odradek.log.io.NioDisk;
import io.odradek.log.io.WholeFile;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Objects;
import java.util.Properties;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.DefaultCredentialsProvider;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;

/** Chooses the source of credentials: static keys, a file, a named provider, or the SDK's default chain. */
final class S3Credentials {
    private static final int MAX_FILE_BYTES = 64 << 10;
    private static final int MAX_CAUSE_CHARS = 600;

    /** How the SDK's providers say that they have no settings. */
    private static final Pattern UNCONFIGURED = Pattern.compile(
            "must be specified|must be set|contained no credentials|variables are set|have been disabled");

    private S3Credentials() {}

    static AwsCredentialsProvider of(ObjectStoreConfig config) {
        if (config.has(ACCESS_KEY_ID)) {
            return StaticCredentialsProvider.create(credentials(config::get));
        }
        if (config.has(CREDENTIALS_FILE)) {
            // Read for each request, so that a rotated file takes effect at once.
            return () -> fromFile(config);
        }
        AwsCredentialsProvider provider = config.has(CREDENTIALS_PROVIDER)
                ? named(config)
                : DefaultCredentialsProvider.builder().build();
        return () -> {
            try {
                return provider.resolveCredentials();
            } catch (RuntimeException e) {
                throw new ObjectStoreException(
                        Kind.MISCONFIGURED,
                        "Found no credentials for %s%s: set %s and %s, or give the node an IAM role"
                                .formatted(
                                        config.location(),
                                        causes(e),
                                        config.keyOf(ACCESS_KEY_ID),
                                        config.keyOf(SECRET_ACCESS_KEY)),
                        e);
            }
        };
    }

    /** Why the sources that are configured have failed, in parentheses. A lasting cause always gives the same text. */
    private static String causes(RuntimeException failure) {
        String text = Objects.requireNonNullElse(failure.getMessage(), failure.toString());
        // The default chain has only the messages of its providers, as a list.
        String list = text.replaceFirst("(?s)^Unable to load credentials from any .*? : \\[(.*)]$", "$1");
        String causes = Arrays.stream(list.split(", (?=\\w+Provider\\()"))
                .filter(cause -> !UNCONFIGURED.matcher(cause).find())
                .map(cause -> cause.replaceFirst("(?s)^(\\w+Provider)\\(.*?\\): ", "$1: ")
                        .replaceAll(", Request ID: [^)]*| \\(SDK Attempt Count: \\d+\\)", "")
                        .replaceAll("\\p{Cntrl}+", " "))
                .collect(Collectors.joining("; "));
        return causes.isEmpty() ? "" : " (" + causes.substring(0, Math.min(causes.length(), MAX_CAUSE_CHARS)) + ")";
    }

    /** Names the source for an error message. */
    static String describe(ObjectStoreConfig config) {
        if (config.has(ACCESS_KEY_ID)) {
            return config.keyOf(ACCESS_KEY_ID) + " and " + config.keyOf(SECRET_ACCESS_KEY);
        }
        if (config.has(CREDENTIALS_FILE) || config.has(CREDENTIALS_PROVIDER)) {
            return "the credentials from "
                    + config.keyOf(config.has(CREDENTIALS_FILE) ? CREDENTIALS_FILE : CREDENTIALS_PROVIDER);
        }
        return "the credentials of the node's environment or IAM role (%s is not set)"
                .formatted(config.keyOf(ACCESS_KEY_ID));
    }

    private static AwsCredentials credentials(Function<StoreSetting, String> values) {
        String id = values.apply(ACCESS_KEY_ID);
        String secret = values.apply(SECRET_ACCESS_KEY);
        String token = values.apply(SESSION_TOKEN);
        return token.isEmpty()
                ? AwsBasicCredentials.create(id, secret)
                : AwsSessionCredentials.create(id, secret, token);
    }

    private static AwsCredentials fromFile(ObjectStoreConfig config) {
        String name = config.get(CREDENTIALS_FILE);
        try {
            Properties file = PropertiesFile.parse(WholeFile.read(new NioDisk(), Path.of(name), MAX_FILE_BYTES)
                    .orElseThrow(() -> new NoSuchFileException(name)));
            if (find(file, ACCESS_KEY_ID).isEmpty()
                    || find(file, SECRET_ACCESS_KEY).isEmpty()) {
                throw new IOException("it must set " + ACCESS_KEY_ID.key() + " and " + SECRET_ACCESS_KEY.key());
            }
            return credentials(setting -> find(file, setting));
        } catch (IOException | InvalidPathException e) {
            throw new ObjectStoreException(
                    Kind.MISCONFIGURED,
                    "Failed to read the file that %s names: %s".formatted(config.keyOf(CREDENTIALS_FILE), e),
                    e);
        }
    }

    /** Accepts Odradek's key, and the plug-in's with any prefix. */
    private static String find(Properties file, StoreSetting setting) {
        String suffix = setting.pluginNames().getFirst().substring("storage.".length());
        return file.stringPropertyNames().stream()
                .filter(key -> key.equals(setting.key()) || key.endsWith(suffix))
                .sorted()
                .map(key -> StoreProperties.trim(file.getProperty(key)))
                .findFirst()
                .orElse("");
    }

    private static AwsCredentialsProvider named(ObjectStoreConfig config) {
        try {
            return (AwsCredentialsProvider) Class.forName(config.get(CREDENTIALS_PROVIDER))
                    .asSubclass(AwsCredentialsProvider.class)
                    .getMethod("create")
                    .invoke(null);
        } catch (ReflectiveOperationException | ClassCastException e) {
            throw new ObjectStoreException(
                    Kind.MISCONFIGURED,
                    "%s does not name a credentials provider of the AWS SDK with a create() method: %s"
                            .formatted(config.keyOf(CREDENTIALS_PROVIDER), e),
                    e);
        }
    }
}
