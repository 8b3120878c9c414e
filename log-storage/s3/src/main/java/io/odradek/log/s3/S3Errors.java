package io.odradek.log.s3;

import static io.odradek.common.objectstore.StoreSetting.ENCRYPTION;
import static io.odradek.common.objectstore.StoreSetting.ENDPOINT;
import static io.odradek.common.objectstore.StoreSetting.KMS_KEY_ID;
import static io.odradek.common.objectstore.StoreSetting.REGION;
import static io.odradek.common.objectstore.StoreSetting.STORAGE_CLASS;
import static io.odradek.common.objectstore.StoreSetting.TRUSTSTORE;

import io.odradek.common.objectstore.ObjectStoreConfig;
import io.odradek.common.objectstore.ObjectStoreException;
import io.odradek.common.objectstore.ObjectStoreException.Kind;
import java.io.InterruptedIOException;
import java.net.SocketException;
import java.security.cert.CertificateException;
import java.util.Locale;
import java.util.Set;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;
import software.amazon.awssdk.core.exception.ApiCallTimeoutException;
import software.amazon.awssdk.services.s3.model.S3Exception;

/**
 * Translates the SDK's failures into one line that names the config key to check. A lasting cause gives the same line
 * for every request. Of a server's response it shows only the status and the error code, because the text may quote
 * credentials. Thread-safe.
 */
final class S3Errors {
    /** The codes with status 400 that a retry can resolve. */
    private static final Set<String> TRANSIENT = Set.of(
            "RequestTimeout",
            "IncompleteBody",
            "BadDigest",
            "XAmzContentSHA256Mismatch",
            "SlowDown",
            "Throttling",
            "ThrottlingException",
            "KMS.ThrottlingException",
            "XMinioAdminBucketQuotaExceeded");

    private final ObjectStoreConfig config;

    S3Errors(ObjectStoreConfig config) {
        this.config = config;
    }

    /** @param key the object's key, or empty */
    ObjectStoreException of(String operation, String key, Exception failure) {
        if (failure instanceof S3Exception response) {
            return ofResponse(operation, key, response);
        }
        Throwable root = failure;
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            root = cause;
            if (cause instanceof ObjectStoreException known) {
                return known;
            }
            if (cause instanceof CertificateException || cause instanceof SSLPeerUnverifiedException) {
                return misconfigured(
                        "The TLS certificate of %s is not trusted, has expired or is for another host: check %s and %s",
                        server(), config.keyOf(ENDPOINT), config.keyOf(TRUSTSTORE));
            }
            if (cause instanceof SSLException
                    && String.valueOf(cause.getMessage()).matches("(?i).*unrecognized (ssl message|record).*")) {
                return misconfigured(
                        "%s does not use TLS: if that is intended, begin %s with http://",
                        server(), config.keyOf(ENDPOINT));
            }
        }
        // Other messages can hold addresses that vary, and parts of the response.
        String detail = root instanceof SocketException
                        && String.valueOf(root.getMessage()).matches("[A-Za-z ]{1,60}")
                ? root.getMessage()
                : root.getClass().getSimpleName();
        String message = "%s in %s got no complete response from %s (%s): check the server, and %s"
                .formatted(
                        operation,
                        config.location(),
                        server(),
                        detail,
                        config.keyOf(config.has(ENDPOINT) ? ENDPOINT : REGION));
        return root instanceof InterruptedIOException || failure instanceof ApiCallTimeoutException
                ? ObjectStoreException.timeout(message)
                : new ObjectStoreException(Kind.UNAVAILABLE, message, failure);
    }

    private ObjectStoreException ofResponse(String operation, String key, S3Exception response) {
        String code = codeOf(response);
        int status = response.statusCode();
        if (code.equals("NoSuchKey") && operation.equals("GetObject")) {
            return new ObjectStoreException(Kind.NOT_FOUND, config.location() + "/" + key + " does not exist");
        }
        if (code.equals("InvalidObjectState")) {
            return new ObjectStoreException(
                    Kind.UNREADABLE,
                    "%s/%s is archived (InvalidObjectState): restore it, and check the bucket's lifecycle rules and %s"
                            .formatted(config.location(), key, config.keyOf(STORAGE_CLASS)));
        }
        if (status == 416) {
            return new ObjectStoreException(
                    Kind.CORRUPT, config.location() + "/" + key + " ends before the requested range");
        }
        String event = "%s in %s failed with %s".formatted(operation, config.location(), (status + " " + code).strip());
        if ((status >= 500 && status != 501) || Set.of(408, 409, 429).contains(status) || TRANSIENT.contains(code)) {
            return new ObjectStoreException(Kind.UNAVAILABLE, event);
        }
        return misconfigured("%s: %s", event, advice(operation, code, response));
    }

    private String advice(String operation, String code, S3Exception response) {
        return switch (code) {
            case "NoSuchBucket", "InvalidBucketName" ->
                "create the bucket on %s, or correct %s"
                        .formatted(server(), config.location().configKey());
            case "InvalidAccessKeyId", "SignatureDoesNotMatch", "ExpiredToken", "InvalidToken", "InvalidTokenId" ->
                "check " + S3Credentials.describe(config);
            case "AuthorizationHeaderMalformed",
                    "PermanentRedirect",
                    "TemporaryRedirect",
                    "IllegalLocationConstraintException",
                    "InvalidRegion" -> "check " + config.keyOf(REGION) + bucketRegion(response);
            case "RequestTimeTooSkewed" -> "correct the clock of this node or of the server";
            case "InvalidStorageClass" -> "check " + config.keyOf(STORAGE_CLASS);
            default -> {
                if (response.statusCode() == 403 || response.statusCode() == 401) {
                    yield permissionAdvice();
                }
                boolean encrypting = operation.equals("PutObject") && config.has(ENCRYPTION) && !code.isEmpty();
                yield encrypting || code.toUpperCase(Locale.ROOT).contains("KMS")
                        ? "check that the server supports %s and %s"
                                .formatted(config.keyOf(ENCRYPTION), config.keyOf(KMS_KEY_ID))
                        : endpointAdvice();
            }
        };
    }

    private String permissionAdvice() {
        return "check that %s have s3:GetObject, s3:PutObject, s3:DeleteObject and s3:ListBucket on the bucket of %s"
                .formatted(S3Credentials.describe(config), config.location().configKey());
    }

    private String endpointAdvice() {
        return "check that %s (%s) is the address of an S3 API, with the right scheme and port"
                .formatted(config.keyOf(ENDPOINT), server());
    }

    private static String bucketRegion(S3Exception response) {
        return response.awsErrorDetails()
                .sdkHttpResponse()
                .firstMatchingHeader("x-amz-bucket-region")
                .map(region -> "; the bucket is in " + printable(region))
                .orElse("");
    }

    /** The failure for a successful response that no S3 server would send. */
    ObjectStoreException notS3(String operation) {
        return misconfigured("%s in %s got an invalid response: %s", operation, config.location(), endpointAdvice());
    }

    ObjectStoreException notEncrypted() {
        return misconfigured(
                "%s did not confirm that it encrypts objects with %s: check %s",
                server(), config.get(ENCRYPTION), config.keyOf(ENCRYPTION));
    }

    /** Returns whether an established connection was reset or closed. */
    static boolean isBrokenConnection(Throwable failure) {
        Throwable cause = failure.getCause();
        return failure.getClass() == SocketException.class || (cause != null && isBrokenConnection(cause));
    }

    static String codeOf(S3Exception response) {
        String code = response.awsErrorDetails() == null
                ? null
                : response.awsErrorDetails().errorCode();
        return code == null ? "" : printable(code);
    }

    private static String printable(String word) {
        return word.matches("[\\w.-]{0,60}") ? word : "";
    }

    private String server() {
        return config.has(ENDPOINT) ? config.get(ENDPOINT) : "Amazon S3";
    }

    @SuppressWarnings("AnnotateFormatMethod") // Error Prone's annotations are not a dependency.
    private static ObjectStoreException misconfigured(String format, Object... arguments) {
        return new ObjectStoreException(Kind.MISCONFIGURED, format.formatted(arguments));
    }
}
