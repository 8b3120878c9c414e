package io.odradek.http.console.download;

import io.odradek.http.console.client.BoundedKafkaClient;
import io.odradek.http.console.client.ClusterLayout;
import io.odradek.http.console.client.UserContext;
import io.odradek.http.console.http.RequestParams;
import io.odradek.http.server.Exchange;
import io.odradek.http.server.HttpError;
import io.odradek.log.batch.MalformedRecordException;
import io.odradek.log.batch.RejectReason;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Locale;
import org.apache.kafka.common.TopicPartition;

/** Sends a record's key or value to the browser as a file. */
public final class RecordDownload {
    private RecordDownload() {}

    private record Request(TopicPartition partition, long offset, RecordFieldStream.Field field) {
        String fileName() {
            return "%.100s-%d-%d-%s.bin"
                    .formatted(
                            partition.topic(),
                            partition.partition(),
                            offset,
                            field.name().toLowerCase(Locale.ROOT))
                    .replaceAll("^[.-]|[^\\w.-]", "_");
        }
    }

    public static void send(UserContext context, RequestParams params, Exchange exchange, OutputStream out) {
        var request = new Request(
                new TopicPartition(params.name("topic"), params.index("partition")),
                params.number("offset", 0, Long.MAX_VALUE),
                params.choice("part", RecordFieldStream.Field.class));
        long _ = context.clientPool().use(kafka -> send(kafka, request, exchange, out));
    }

    /** Returns the number of bytes sent. */
    private static long send(BoundedKafkaClient kafka, Request request, Exchange exchange, OutputStream out) {
        var leader = ClusterLayout.topic(kafka, request.partition.topic())
                .partition(request.partition.partition())
                .requireLeader();
        try (var response = kafka.stream(
                        leader, BatchFetch.request(request.partition, request.offset), BatchFetch.VERSION);
                var field = new RecordFieldStream(BatchFetch.batch(response, request.offset))) {
            int size = field.seek(request.offset, request.field);
            exchange.setHeader("Content-Disposition", "attachment; filename=\"%s\"".formatted(request.fileName()));
            exchange.setHeader("Content-Length", String.valueOf(size));
            field.copyTo(out, size);
            return size;
        } catch (MalformedRecordException e) {
            throw e.reason() == RejectReason.TOO_LARGE
                    ? new HttpError(
                            413,
                            "This batch has a Snappy block of more than %d MiB: use kafka-console-consumer.sh."
                                    .formatted(RecordFieldStream.BLOCK_BYTES_MAX >> 20))
                    : new HttpError(502, "The batch is corrupt: " + e.getMessage() + ".");
        } catch (IOException e) {
            throw new HttpError(
                    502,
                    "Failed to read offset %d of %s (%s): see Explain, or try again."
                            .formatted(request.offset, request.partition, e.getMessage()));
        }
    }
}
