package io.odradek.log.s3;

import io.odradek.common.objectstore.BlockingStore;
import io.odradek.common.objectstore.ObjectKeys;
import io.odradek.common.objectstore.ObjectStore;
import io.odradek.common.objectstore.ObjectStoreConfig;
import io.odradek.common.objectstore.ObjectStoreException;
import io.odradek.common.objectstore.ObjectStoreException.Kind;
import io.odradek.common.objectstore.StoreLocation;
import io.odradek.common.objectstore.StoreSetting;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.ResponseInputStream;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Request;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;
import software.amazon.awssdk.services.s3.model.PutObjectResponse;

/**
 * Stores objects in an S3 bucket, each with one PUT. Uploads stream from the caller's buffers, and downloads go
 * directly into the returned one. Thread-safe.
 */
public final class S3Store implements BlockingStore {
    /** Amazon and Google bill an object of these classes for at least 30 days, and Amazon for at least 128 KiB. */
    private static final Set<String> CLASSES_WITH_MINIMUM_CHARGE =
            Set.of("STANDARD_IA", "ONEZONE_IA", "GLACIER_IR", "NEARLINE", "COLDLINE", "ARCHIVE");

    private static final long BILLED_BYTES_MIN = 128 << 10;
    private static final String RECORDS_SUFFIX = ".data";

    private final ObjectStoreConfig config;
    private final StoreLocation.S3 location;
    private final S3Errors errors;
    private final S3Client client;
    private final S3Deleter deleter;

    public S3Store(ObjectStoreConfig config) {
        this.config = config;
        location = (StoreLocation.S3) config.location();
        errors = new S3Errors(config);
        client = S3Clients.create(config);
        deleter = new S3Deleter(client, location.bucket(), errors, config.requestTimeoutMs());
    }

    @Override
    public void put(String key, List<ByteBuffer> content) {
        var body = new UploadBody(content);
        PutObjectRequest.Builder request = PutObjectRequest.builder()
                .bucket(location.bucket())
                .key(location.prefix() + key)
                .storageClass(storageClassOf(key, content))
                .serverSideEncryption(optional(StoreSetting.ENCRYPTION))
                .ssekmsKeyId(optional(StoreSetting.KMS_KEY_ID));
        // One checksum per upload. Not every server knows CRC32C, and without TLS the signature covers the body.
        if (!config.has(StoreSetting.ENDPOINT)) {
            request.checksumCRC32C(body.crc32c());
        } else if (config.get(StoreSetting.ENDPOINT).startsWith("https:")) {
            request.contentMD5(body.md5());
        }
        PutObjectResponse response;
        try {
            response = client.putObject(request.build(), body.requestBody());
        } catch (SdkException e) {
            throw S3Errors.isBrokenConnection(e) ? diagnoseUpload(key, e) : errors.of("PutObject", key, e);
        }
        if (response.eTag() == null) {
            throw errors.notS3("PutObject");
        }
        if (config.has(StoreSetting.ENCRYPTION)
                && !config.get(StoreSetting.ENCRYPTION).equals(response.serverSideEncryptionAsString())) {
            deleter.delete(List.of(location.prefix() + key));
            throw errors.notEncrypted();
        }
    }

    /** A server that refuses an upload may reset the connection before its error is read; a listing has no body. */
    private ObjectStoreException diagnoseUpload(String key, SdkException failure) {
        try {
            client.listObjectsV2(request(key, null).build());
        } catch (SdkException e) {
            ObjectStoreException cause = errors.of("PutObject", key, e);
            if (cause.kind() == Kind.MISCONFIGURED) {
                return cause;
            }
        }
        return errors.of("PutObject", key, failure);
    }

    /** Manifests and backups are replaced within minutes, and are usually tiny. */
    private @Nullable String storageClassOf(String key, List<ByteBuffer> content) {
        boolean paysOff = key.endsWith(RECORDS_SUFFIX)
                && content.stream().mapToLong(ByteBuffer::remaining).sum() >= BILLED_BYTES_MIN;
        return paysOff || !CLASSES_WITH_MINIMUM_CHARGE.contains(config.get(StoreSetting.STORAGE_CLASS))
                ? optional(StoreSetting.STORAGE_CLASS)
                : null;
    }

    private @Nullable String optional(StoreSetting setting) {
        return config.has(setting) ? config.get(setting) : null;
    }

    @Override
    public ByteBuffer get(String key, long position, int length, byte @Nullable [] target) {
        // HTTP has no empty ranges.
        String range = length == 0 ? null : "bytes=" + position + "-" + (position + length - 1);
        return download(key, range, target, (response, size) -> {
            boolean ranged = response.contentRange() != null;
            if (length == 0 ? size < position : size < length) {
                throw corrupt(key, "ends before byte " + (position + length));
            }
            if (length > 0
                    && (ranged ? !response.contentRange().startsWith("bytes " + position + "-") : position > 0)) {
                throw errors.notS3("GetObject");
            }
            return length;
        });
    }

    @Override
    public ByteBuffer getAll(String key, int maxLength) {
        return download(key, null, null, (_, size) -> {
            if (size > maxLength) {
                throw corrupt(key, "has %d bytes; expected at most %d".formatted(size, maxLength));
            }
            return (int) size;
        });
    }

    /** Validates a response's headers, and returns how many bytes to read. */
    private interface LengthRule {
        int apply(GetObjectResponse response, long contentLength);
    }

    private ByteBuffer download(String key, @Nullable String range, byte @Nullable [] target, LengthRule rule) {
        long deadline = System.nanoTime() + config.requestTimeoutMs() * 1_000_000L;
        try (ResponseInputStream<GetObjectResponse> body = client.getObject(request ->
                request.bucket(location.bucket()).key(location.prefix() + key).range(range))) {
            boolean drained = false;
            try {
                Long size = body.response().contentLength();
                if (size == null || body.response().eTag() == null) {
                    throw errors.notS3("GetObject");
                }
                int length = rule.apply(body.response(), size);
                byte[] bytes = target == null ? new byte[length] : target;
                for (int filled = 0; filled < length; ) {
                    int count = body.read(bytes, filled, length - filled);
                    if (count < 0) {
                        throw new IOException("the response ended early");
                    } else if (System.nanoTime() - deadline > 0) {
                        throw new InterruptedIOException("the response is too slow");
                    }
                    filled += count;
                }
                drained = size == length;
                return ByteBuffer.wrap(bytes, 0, length);
            } finally {
                if (!drained) {
                    // Otherwise, closing would download the rest in order to reuse the connection.
                    body.abort();
                }
            }
        } catch (SdkException | IOException e) {
            throw errors.of("GetObject", key, e);
        }
    }

    private ObjectStoreException corrupt(String key, String problem) {
        return new ObjectStoreException(Kind.CORRUPT, location + "/" + key + " " + problem);
    }

    @Override
    public ObjectStore.Page list(String prefix, String startAfter) {
        List<ObjectStore.Entry> entries = new ArrayList<>();
        String token = null;
        // A page can be empty, or have only the keys of other applications, although more follow.
        do {
            token = listPage(
                    request(prefix, token).startAfter(startAfter.isEmpty() ? null : location.prefix() + startAfter),
                    response -> response.contents().forEach(object -> {
                        String key = relative(object.key());
                        if (ObjectKeys.isKey(key) && key.startsWith(prefix) && key.compareTo(startAfter) > 0) {
                            entries.add(new ObjectStore.Entry(key, object.size()));
                        }
                    }));
        } while (entries.isEmpty() && token != null);
        entries.sort(Comparator.comparing(ObjectStore.Entry::key));
        return new ObjectStore.Page(List.copyOf(entries), token != null);
    }

    @Override
    public List<String> listDirectories(String directory) {
        var names = new TreeSet<String>();
        String token = null;
        do {
            token = listPage(
                    request(directory, token).delimiter("/"),
                    response -> response.commonPrefixes().stream()
                            .map(common -> relative(common.prefix()))
                            .filter(child -> ObjectKeys.isDirectory(child)
                                    && child.startsWith(directory)
                                    && !child.equals(directory))
                            .forEach(child -> names.add(child.substring(directory.length(), child.length() - 1))));
        } while (token != null);
        return List.copyOf(names);
    }

    private ListObjectsV2Request.Builder request(String prefix, @Nullable String token) {
        return ListObjectsV2Request.builder()
                .bucket(location.bucket())
                .prefix(location.prefix() + prefix)
                .maxKeys(ObjectStore.MAX_KEYS)
                .continuationToken(token);
    }

    /** Returns the token of the next page, or null after the last. */
    private @Nullable String listPage(ListObjectsV2Request.Builder builder, Consumer<ListObjectsV2Response> reader) {
        ListObjectsV2Request request = builder.build();
        ListObjectsV2Response response;
        try {
            response = client.listObjectsV2(request);
        } catch (SdkException e) {
            throw errors.of("ListObjectsV2", "", e);
        }
        String token = response.nextContinuationToken();
        boolean more = token != null && !token.isEmpty();
        if (response.isTruncated() == null
                || (response.isTruncated() && !more)
                || (token != null && more && token.equals(request.continuationToken()))) {
            throw errors.notS3("ListObjectsV2");
        }
        reader.accept(response);
        return more ? token : null;
    }

    /** Returns an empty string for a key outside the configured prefix. */
    private String relative(String key) {
        return key.startsWith(location.prefix())
                ? key.substring(location.prefix().length())
                : "";
    }

    @Override
    public void delete(List<String> keys) {
        deleter.delete(keys.stream().map(key -> location.prefix() + key).toList());
    }

    @Override
    public void close() {
        client.close();
    }
}
