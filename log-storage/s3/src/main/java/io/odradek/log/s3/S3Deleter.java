package io.odradek.log.s3;

import io.odradek.common.objectstore.ObjectStoreException;
import io.odradek.common.objectstore.ObjectStoreException.Kind;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.DeleteObjectsResponse;
import software.amazon.awssdk.services.s3.model.ObjectIdentifier;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** Deletes objects in bulk, or one by one on a server without DeleteObjects. Thread-safe. */
final class S3Deleter {
    private static final Set<Integer> UNSUPPORTED = Set.of(400, 405, 501);

    private final S3Client client;
    private final String bucket;
    private final S3Errors errors;
    private final long timeoutNanos;

    S3Deleter(S3Client client, String bucket, S3Errors errors, int timeoutMs) {
        this.client = client;
        this.bucket = bucket;
        this.errors = errors;
        this.timeoutNanos = timeoutMs * 1_000_000L;
    }

    /** @param keys including the configured prefix */
    void delete(List<String> keys) {
        Optional<List<String>> bulk = keys.size() > 1 ? deleteInBulk(keys) : Optional.empty();
        // A caller that times out lists again, and so continues with the objects that are left.
        long deadline = System.nanoTime() + timeoutNanos;
        @Nullable ObjectStoreException refusal = null;
        for (String key : bulk.orElse(keys)) {
            if (System.nanoTime() - deadline > 0) {
                throw new ObjectStoreException(Kind.UNAVAILABLE, "Timed out deleting objects from " + bucket);
            }
            try {
                client.deleteObject(request -> request.bucket(bucket).key(key));
            } catch (SdkException e) {
                if (!isMissing(e)) {
                    refusal = errors.of("DeleteObject", "", e);
                    // A hold on one object must not keep those that no bulk request has tried.
                    if (refusal.kind() != Kind.MISCONFIGURED || bulk.isPresent()) {
                        break;
                    }
                }
            }
        }
        if (refusal != null) {
            throw refusal;
        }
    }

    private static boolean isMissing(SdkException failure) {
        return failure instanceof S3Exception s3 && S3Errors.codeOf(s3).equals("NoSuchKey");
    }

    /** Returns the keys to delete one by one, which also yields a complete error response; empty if the server has no bulk request. */
    private Optional<List<String>> deleteInBulk(List<String> keys) {
        List<ObjectIdentifier> objects = keys.stream()
                .map(key -> ObjectIdentifier.builder().key(key).build())
                .toList();
        DeleteObjectsResponse response;
        try {
            response = client.deleteObjects(request -> request.bucket(bucket)
                    .delete(delete -> delete.objects(objects).quiet(true)));
        } catch (SdkException e) {
            if (e instanceof S3Exception s3 && UNSUPPORTED.contains(s3.statusCode())) {
                return Optional.empty();
            }
            throw errors.of("DeleteObjects", "", e);
        }
        // The status is 200 even if no object was deleted.
        return Optional.of(response.errors().stream()
                .filter(error -> !"NoSuchKey".equals(error.code()))
                .flatMap(error -> keys.contains(String.valueOf(error.key())) ? Stream.of(error.key()) : keys.stream())
                .distinct()
                .toList());
    }
}
