package io.odradek.log.azure;

import com.azure.core.http.HttpHeaderName;
import com.azure.core.http.rest.PagedIterable;
import com.azure.core.http.rest.PagedResponse;
import com.azure.core.util.BinaryData;
import com.azure.core.util.Context;
import com.azure.storage.blob.BlobClient;
import com.azure.storage.blob.BlobContainerClient;
import com.azure.storage.blob.models.BlobDownloadHeaders;
import com.azure.storage.blob.models.BlobItem;
import com.azure.storage.blob.models.BlobRange;
import com.azure.storage.blob.models.DownloadRetryOptions;
import com.azure.storage.blob.models.ListBlobsOptions;
import com.azure.storage.blob.options.BlockBlobSimpleUploadOptions;
import io.odradek.common.objectstore.BlockingStore;
import io.odradek.common.objectstore.ObjectKeys;
import io.odradek.common.objectstore.ObjectStore;
import io.odradek.common.objectstore.ObjectStoreConfig;
import io.odradek.common.objectstore.ObjectStoreException;
import io.odradek.common.objectstore.ObjectStoreException.Kind;
import io.odradek.common.objectstore.StoreLocation;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;

/** Stores objects as block blobs in an Azure container, each with one request. Thread-safe. */
public final class AzureStore implements BlockingStore {
    /** Each blob is deleted by a request of its own. */
    private static final int PARALLEL_DELETIONS = 16;

    private static final HttpHeaderName HIERARCHICAL = HttpHeaderName.fromString("x-ms-is-hns-enabled");

    private final StoreLocation.Azure location;
    private final Duration timeout;
    private final AzureErrors errors;
    private final ExecutorService callbacks = Executors.newCachedThreadPool(
            Thread.ofPlatform().name("odradek-store-http-", 0).daemon().factory());
    private final BlobContainerClient container;
    private volatile boolean accountChecked;

    public AzureStore(ObjectStoreConfig config) {
        location = (StoreLocation.Azure) config.location();
        timeout = Duration.ofMillis(config.requestTimeoutMs());
        errors = new AzureErrors(config);
        container = AzureClients.create(config, location.container(), callbacks);
    }

    private <T> T call(String operation, String key, Supplier<T> request) {
        try {
            requireFlatNamespace();
            return request.get();
        } catch (RuntimeException e) {
            throw errors.of(operation, key, e);
        }
    }

    /** Data Lake Storage lists directories among the blobs, and in another order. */
    private void requireFlatNamespace() {
        if (!accountChecked
                && Boolean.parseBoolean(container
                        .getAccountInfoWithResponse(null, Context.NONE)
                        .getHeaders()
                        .getValue(HIERARCHICAL))) {
            throw new ObjectStoreException(
                    Kind.MISCONFIGURED,
                    "The storage account of %s has a hierarchical namespace (Data Lake Storage), which does not list its keys in order: use an account without one"
                            .formatted(location));
        }
        accountChecked = true;
    }

    private BlobClient blob(String key) {
        return container.getBlobClient(location.prefix() + key);
    }

    @Override
    public void put(String key, List<ByteBuffer> content) {
        var upload = new BlockBlobSimpleUploadOptions(BinaryData.fromListByteBuffer(
                        content.stream().map(ByteBuffer::duplicate).toList()))
                .setContentMd5(md5(content));
        var _ = call(
                "Put Blob", key, () -> blob(key).getBlockBlobClient().uploadWithResponse(upload, null, Context.NONE));
    }

    private static byte[] md5(List<ByteBuffer> content) {
        try {
            MessageDigest digest = MessageDigest.getInstance("MD5");
            content.forEach(buffer -> digest.update(buffer.duplicate()));
            return digest.digest();
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("This JVM has no MD5", e);
        }
    }

    @Override
    public ByteBuffer get(String key, long position, int length, byte @Nullable [] target) {
        var body = new DownloadBuffer(target == null ? new byte[length] : target, length);
        boolean complete;
        if (length == 0) {
            // HTTP has no empty ranges.
            complete = call(
                            "Get Blob Properties",
                            key,
                            () -> blob(key).getProperties().getBlobSize())
                    >= position;
        } else {
            String range =
                    download(key, new BlobRange(position, (long) length), body).getContentRange();
            if (body.hasOverflowed() || (range == null ? position > 0 : !range.startsWith("bytes " + position + "-"))) {
                throw errors.notAzure("Get Blob");
            }
            complete = body.content().remaining() == length;
        }
        if (!complete) {
            throw corrupt(key, "ends before byte " + (position + length));
        }
        return body.content();
    }

    @Override
    public ByteBuffer getAll(String key, int maxLength) {
        var body = new DownloadBuffer(new byte[0], maxLength);
        try {
            var _ = download(key, new BlobRange(0, maxLength + 1L), body);
        } catch (ObjectStoreException e) {
            // Only an empty blob ends before this range.
            if (e.kind() != Kind.CORRUPT) {
                throw e;
            }
        }
        if (body.hasOverflowed()) {
            throw corrupt(key, "has more than " + maxLength + " bytes");
        }
        return body.content();
    }

    private BlobDownloadHeaders download(String key, BlobRange range, DownloadBuffer body) {
        var once = new DownloadRetryOptions().setMaxRetryRequests(0);
        return call(
                "Get Blob",
                key,
                () -> blob(key)
                        .downloadStreamWithResponse(body, range, once, null, false, timeout, Context.NONE)
                        .getDeserializedHeaders());
    }

    private ObjectStoreException corrupt(String key, String problem) {
        return new ObjectStoreException(Kind.CORRUPT, location + "/" + key + " " + problem);
    }

    /** The service's start includes the named blob, and Azurite ignores it. A page can also be empty although more follow. */
    @Override
    public ObjectStore.Page list(String prefix, String startAfter) {
        ListBlobsOptions options =
                options(prefix).setStartFrom(startAfter.compareTo(prefix) > 0 ? location.prefix() + startAfter : null);
        return call("List Blobs", "", () -> {
            @Nullable String token = null;
            List<ObjectStore.Entry> entries;
            do {
                PagedResponse<BlobItem> page = page(container.listBlobs(options, null), token);
                token = nextToken(page, token);
                entries = page.getValue().stream()
                        .map(blob -> new ObjectStore.Entry(
                                relative(blob), blob.getProperties().getContentLength()))
                        .filter(entry ->
                                ObjectKeys.isKey(entry.key()) && entry.key().compareTo(startAfter) > 0)
                        .sorted(Comparator.comparing(ObjectStore.Entry::key))
                        .toList();
            } while (entries.isEmpty() && token != null);
            return new ObjectStore.Page(entries, token != null);
        });
    }

    @Override
    public List<String> listDirectories(String directory) {
        return call("List Blobs", "", () -> {
            var names = new TreeSet<String>();
            @Nullable String token = null;
            do {
                PagedResponse<BlobItem> page =
                        page(container.listBlobsByHierarchy("/", options(directory), null), token);
                token = nextToken(page, token);
                page.getValue().stream()
                        .filter(BlobItem::isPrefix)
                        .map(this::relative)
                        .filter(child -> ObjectKeys.isDirectory(child) && child.length() > directory.length())
                        .forEach(child -> names.add(child.substring(directory.length(), child.length() - 1)));
            } while (token != null);
            return List.copyOf(names);
        });
    }

    private ListBlobsOptions options(String prefix) {
        return new ListBlobsOptions().setPrefix(location.prefix() + prefix).setMaxResultsPerPage(ObjectStore.MAX_KEYS);
    }

    /** @param token null for the first page */
    private static PagedResponse<BlobItem> page(PagedIterable<BlobItem> listing, @Nullable String token) {
        return (token == null ? listing.iterableByPage() : listing.iterableByPage(token))
                .iterator()
                .next();
    }

    /** Returns null after the last page. */
    private @Nullable String nextToken(PagedResponse<BlobItem> page, @Nullable String previous) {
        String token = Objects.requireNonNullElse(page.getContinuationToken(), "");
        if (token.equals(previous)) {
            throw errors.notAzure("List Blobs");
        }
        return token.isEmpty() ? null : token;
    }

    private String relative(BlobItem blob) {
        return blob.getName().substring(location.prefix().length());
    }

    @Override
    public void delete(List<String> keys) {
        // A caller that times out lists again, and so continues with the objects that are left.
        long deadline = System.nanoTime() + timeout.toNanos();
        List<ObjectStoreException> refusals = keys.stream()
                .gather(Gatherers.mapConcurrent(PARALLEL_DELETIONS, key -> delete(key, deadline)))
                .flatMap(Optional::stream)
                .toList();
        if (!refusals.isEmpty()) {
            throw refusals.getFirst();
        }
    }

    /** Returns a refusal, which must not keep the other blobs, and throws any other failure. */
    private Optional<ObjectStoreException> delete(String key, long deadline) {
        if (System.nanoTime() - deadline > 0) {
            throw ObjectStoreException.timeout("Timed out deleting blobs from " + location);
        }
        try {
            var _ = call("Delete Blob", key, () -> blob(key).deleteWithResponse(null, null, null, Context.NONE));
            return Optional.empty();
        } catch (ObjectStoreException e) {
            return switch (e.kind()) {
                case NOT_FOUND -> Optional.empty();
                case MISCONFIGURED -> Optional.of(e);
                default -> throw e;
            };
        }
    }

    /** The JDK's client closes its connections once it is unreachable. */
    @Override
    public void close() {
        callbacks.shutdown();
    }
}
