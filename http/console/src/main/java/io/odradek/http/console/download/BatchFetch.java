package io.odradek.http.console.download;

import io.odradek.client.ClientLibrary;
import io.odradek.http.console.http.ConsoleErrors;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.Limits;
import io.odradek.wire.message.FetchRequest;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import org.apache.kafka.common.TopicPartition;

/** A Fetch request for one batch, and a parser of its response that leaves the batch in the stream. Pure. */
final class BatchFetch {
    /** The last version without tagged fields, which keeps the parser short. */
    static final int VERSION = 11;

    private static final int ABORTED_TRANSACTION_BYTES = 2 * Long.BYTES;

    private BatchFetch() {}

    /** A broker sends the first batch even if it exceeds the limit of 1 byte. */
    static FetchRequest request(TopicPartition partition, long offset) {
        var wanted = FetchRequest.FetchPartition.builder()
                .partition(partition.partition())
                .fetchOffset(offset)
                .partitionMaxBytes(1);
        return FetchRequest.builder()
                .maxBytes(1)
                .topics(List.of(
                        new FetchRequest.FetchTopic(partition.topic(), Limits.ZERO_UUID, List.of(wanted.build()))))
                .build();
    }

    /** Reads a response up to its records, and returns those. */
    static InputStream batch(InputStream response, long offset) throws IOException {
        var in = new DataInputStream(response);
        in.skipNBytes(Integer.BYTES); // correlation id
        int throttleMs = in.readInt();
        ClientLibrary.throwIfError(in.readShort(), null);
        in.skipNBytes(Integer.BYTES); // session id
        int size = in.readInt() > 0 ? recordsSize(in, offset) : 0;
        if (size > 0) {
            return new LimitedInputStream(in, size);
        }
        throw throttleMs > 0 ? ConsoleErrors.fetchQuotaExceeded(throttleMs) : ConsoleErrors.noRecord(offset);
    }

    private static int recordsSize(DataInputStream in, long offset) throws IOException {
        in.skipNBytes(in.readShort()); // topic name
        if (in.readInt() <= 0) {
            return 0;
        }
        in.skipNBytes(Integer.BYTES); // partition
        short error = in.readShort();
        if (error == ErrorCode.OFFSET_OUT_OF_RANGE.code()) {
            throw ConsoleErrors.noRecord(offset);
        }
        if (error == ErrorCode.KAFKA_STORAGE_ERROR.code()) {
            throw new IOException("the leader reports a corrupt batch, or a failure of its disk or the object store");
        }
        ClientLibrary.throwIfError(error, null);
        in.skipNBytes(3 * Long.BYTES); // high watermark, last stable offset, log start offset
        in.skipNBytes((long) Math.max(0, in.readInt()) * ABORTED_TRANSACTION_BYTES);
        in.skipNBytes(Integer.BYTES); // preferred read replica
        return in.readInt();
    }
}
