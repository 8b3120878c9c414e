import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.server.log.remote.storage.LogSegmentData;
import org.apache.kafka.server.log.remote.storage.RemoteLogSegmentMetadata;
import org.apache.kafka.server.log.remote.storage.RemoteResourceNotFoundException;
import org.apache.kafka.server.log.remote.storage.RemoteStorageException;
import org.apache.kafka.server.log.remote.storage.RemoteStorageManager;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.apache5.Apache5HttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;

/**
 * The smallest plug-in with which Apache Kafka tiers to S3, for the benchmark only: one object per file, and ranged GETs.
 * It has no cache and no read-ahead. The benchmark compiles it against Apache Kafka's jars.
 */
public final class S3RemoteStorageManager implements RemoteStorageManager {
    /** Enough for one fetch of the default 1 MiB, and for the batches that the broker skips before it. */
    private static final int RANGE_BYTES = 3 << 19;

    private S3Client s3;
    private String bucket;

    /** Called by the broker. */
    public S3RemoteStorageManager() {}

    @Override
    public void configure(Map<String, ?> configs) {
        bucket = (String) configs.get("bucket");
        s3 = S3Client.builder()
                .httpClientBuilder(Apache5HttpClient.builder())
                .endpointOverride(URI.create((String) configs.get("endpoint")))
                .region(Region.of((String) configs.get("region")))
                .credentialsProvider(StaticCredentialsProvider.create(AwsBasicCredentials.create(
                        (String) configs.get("access.key"), (String) configs.get("secret.key"))))
                .serviceConfiguration(c -> c.pathStyleAccessEnabled(true).chunkedEncodingEnabled(false))
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                .build();
    }

    private static String key(RemoteLogSegmentMetadata segment, Object kind) {
        return "apache/%020d-%s.%s"
                .formatted(segment.startOffset(), segment.remoteLogSegmentId().id(), kind);
    }

    private void put(String key, RequestBody body) {
        s3.putObject(request -> request.bucket(bucket).key(key), body);
    }

    private InputStream get(String key, String range) {
        return s3.getObjectAsBytes(request -> request.bucket(bucket).key(key).range(range))
                .asInputStream();
    }

    @Override
    public Optional<RemoteLogSegmentMetadata.CustomMetadata> copyLogSegmentData(
            RemoteLogSegmentMetadata segment, LogSegmentData data) throws RemoteStorageException {
        try {
            put(key(segment, "log"), RequestBody.fromFile(data.logSegment()));
            put(key(segment, IndexType.OFFSET), RequestBody.fromFile(data.offsetIndex()));
            put(key(segment, IndexType.TIMESTAMP), RequestBody.fromFile(data.timeIndex()));
            put(key(segment, IndexType.PRODUCER_SNAPSHOT), RequestBody.fromFile(data.producerSnapshotIndex()));
            put(key(segment, IndexType.LEADER_EPOCH), RequestBody.fromByteBuffer(data.leaderEpochIndex()));
            data.transactionIndex()
                    .ifPresent(file -> put(key(segment, IndexType.TRANSACTION), RequestBody.fromFile(file)));
            return Optional.empty();
        } catch (SdkException e) {
            throw new RemoteStorageException(e);
        }
    }

    @Override
    public InputStream fetchLogSegment(RemoteLogSegmentMetadata segment, int from) {
        return fetchLogSegment(segment, from, segment.segmentSizeInBytes() - 1);
    }

    /** The broker asks for the rest of the segment and reads little of it, so ranges are requested as it goes. */
    @Override
    public InputStream fetchLogSegment(RemoteLogSegmentMetadata segment, int from, int last) {
        return new InputStream() {
            private InputStream range = InputStream.nullInputStream();
            private long next = from;

            private InputStream current() throws IOException {
                if (range.available() == 0 && next <= last) {
                    long end = Math.min(next + RANGE_BYTES - 1, last);
                    range = get(key(segment, "log"), "bytes=" + next + "-" + end);
                    next = end + 1;
                }
                return range;
            }

            @Override
            public int read() throws IOException {
                return current().read();
            }

            @Override
            public int read(byte[] target, int offset, int length) throws IOException {
                return length == 0 ? 0 : current().read(target, offset, length);
            }
        };
    }

    @Override
    public InputStream fetchIndex(RemoteLogSegmentMetadata segment, IndexType type) throws RemoteStorageException {
        try {
            return get(key(segment, type), null);
        } catch (NoSuchKeyException e) {
            throw new RemoteResourceNotFoundException(e);
        } catch (SdkException e) {
            throw new RemoteStorageException(e);
        }
    }

    @Override
    public void deleteLogSegmentData(RemoteLogSegmentMetadata segment) {
        s3.deleteObject(request -> request.bucket(bucket).key(key(segment, "log")));
        for (IndexType type : IndexType.values()) {
            s3.deleteObject(request -> request.bucket(bucket).key(key(segment, type)));
        }
    }

    @Override
    public void close() {
        s3.close();
    }
}
