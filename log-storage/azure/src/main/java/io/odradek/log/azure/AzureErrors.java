package io.odradek.log.azure;

import static io.odradek.common.objectstore.StoreSetting.AZURE_ACCOUNT_KEY;
import static io.odradek.common.objectstore.StoreSetting.AZURE_ACCOUNT_NAME;
import static io.odradek.common.objectstore.StoreSetting.AZURE_CONNECTION_STRING;
import static io.odradek.common.objectstore.StoreSetting.AZURE_ENDPOINT;
import static io.odradek.common.objectstore.StoreSetting.AZURE_SAS_TOKEN;

import com.azure.core.exception.HttpResponseException;
import io.odradek.common.objectstore.ObjectStoreConfig;
import io.odradek.common.objectstore.ObjectStoreException;
import io.odradek.common.objectstore.ObjectStoreException.Kind;
import java.net.http.HttpTimeoutException;
import java.security.GeneralSecurityException;
import java.util.Set;
import java.util.concurrent.TimeoutException;

/**
 * Translates the SDK's failures into one line that names the config key to check. It keeps neither the text of a response
 * nor the SDK's exception, because both may quote a signature. Thread-safe.
 */
final class AzureErrors {
    private final ObjectStoreConfig config;

    AzureErrors(ObjectStoreConfig config) {
        this.config = config;
    }

    /** @param key the blob's key, or empty */
    ObjectStoreException of(String operation, String key, RuntimeException failure) {
        Throwable root = failure;
        boolean timedOut = false;
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            root = cause;
            timedOut |= cause instanceof TimeoutException || cause instanceof HttpTimeoutException;
            if (cause instanceof ObjectStoreException known) {
                return known;
            } else if (cause instanceof ResponseCheck.Rejection response) {
                return ofResponse(operation, key, response.status, response.code);
            } else if (cause instanceof HttpResponseException) {
                return notAzure(operation);
            } else if (cause instanceof GeneralSecurityException) {
                return new ObjectStoreException(
                        Kind.MISCONFIGURED,
                        "The TLS certificate of the Blob service is not trusted, has expired or is for another host: check "
                                + address() + " and the JVM's truststore");
            }
        }
        String message = "%s in %s got no complete response (%s): check the server, and %s"
                .formatted(operation, config.location(), root.getClass().getSimpleName(), address());
        return timedOut ? ObjectStoreException.timeout(message) : new ObjectStoreException(Kind.UNAVAILABLE, message);
    }

    private ObjectStoreException ofResponse(String operation, String key, int status, String code) {
        String blob = config.location() + "/" + key;
        String event = "%s in %s failed with %s".formatted(operation, config.location(), (status + " " + code).strip());
        if (status < 300) {
            return notAzure(operation);
        } else if (code.equals("BlobNotFound")) {
            return new ObjectStoreException(Kind.NOT_FOUND, blob + " does not exist");
        } else if (status == 416) {
            return new ObjectStoreException(Kind.CORRUPT, blob + " ends before the requested range");
        } else if (code.equals("BlobArchived") || code.equals("BlobBeingRehydrated")) {
            return new ObjectStoreException(
                    Kind.UNREADABLE,
                    "%s is archived (%s): rehydrate it, and check the account's lifecycle rules".formatted(blob, code));
        } else if ((status >= 500 && status != 501)
                || Set.of(408, 429).contains(status)
                || code.equals("Md5Mismatch")) {
            return new ObjectStoreException(Kind.UNAVAILABLE, event);
        }
        return new ObjectStoreException(Kind.MISCONFIGURED, event + ": " + advice(status, code));
    }

    private String advice(int status, String code) {
        if (code.startsWith("Container")) {
            return "create the container, or correct " + config.location().configKey();
        } else if (status == 401 || status == 403) {
            return "check %s, its expiry and permissions (read, write, delete and list), the account's firewall, and this node's clock"
                    .formatted(credentials(config));
        } else if (status == 409 || status == 412) {
            return "remove the blob's lease, snapshots, legal hold or immutability policy";
        }
        return addressAdvice();
    }

    /** The failure for a successful response that the Blob service would not send. */
    ObjectStoreException notAzure(String operation) {
        return new ObjectStoreException(
                Kind.MISCONFIGURED,
                "%s in %s got an invalid response: %s".formatted(operation, config.location(), addressAdvice()));
    }

    private String addressAdvice() {
        return "check that " + address() + " leads to a Blob service";
    }

    private String address() {
        return config.has(AZURE_CONNECTION_STRING)
                ? config.keyOf(AZURE_CONNECTION_STRING)
                : "%s or %s (%s)"
                        .formatted(
                                config.keyOf(AZURE_ACCOUNT_NAME),
                                config.keyOf(AZURE_ENDPOINT),
                                config.get(AZURE_ENDPOINT));
    }

    static String credentials(ObjectStoreConfig config) {
        return config.has(AZURE_ACCOUNT_KEY)
                ? config.keyOf(AZURE_ACCOUNT_NAME) + " and " + config.keyOf(AZURE_ACCOUNT_KEY)
                : config.keyOf(config.has(AZURE_SAS_TOKEN) ? AZURE_SAS_TOKEN : AZURE_CONNECTION_STRING);
    }
}
