package io.odradek.fuzz;

import io.odradek.broker.coordinator.group.classic.SubscriptionParser;
import io.odradek.broker.coordinator.group.consumer.EmbeddedParser;
import io.odradek.broker.telemetry.OtlpReader;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.TopicImage;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.codec.MalformedMessageException;
import io.odradek.wire.codec.Message;
import io.odradek.wire.codec.Request;
import io.odradek.wire.codec.Response;
import io.odradek.wire.codec.UnsupportedVersionException;
import io.odradek.wire.codec.WireReader;
import io.odradek.wire.codec.WireWriter;
import io.odradek.wire.coordinator.CoordinatorKey;
import io.odradek.wire.coordinator.CoordinatorRecord;
import io.odradek.wire.coordinator.CoordinatorValue;
import io.odradek.wire.coordinator.GroupRecords;
import io.odradek.wire.coordinator.TransactionRecords;
import io.odradek.wire.frame.Frames;
import io.odradek.wire.frame.OutFrame;
import io.odradek.wire.message.ConsumerProtocolAssignment;
import io.odradek.wire.message.ConsumerProtocolSubscription;
import io.odradek.wire.message.Messages;
import io.odradek.wire.message.RequestHeader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePVector;

/** Fuzzes the Kafka protocol: every API in every version, coordinator records and the embedded consumer protocol. */
final class WireParsers {
    private static final UUID TOPIC = new UUID(1, 2);

    /** Has the topic that {@link PopulatedMessages} refers to. */
    private static final ClusterImage IMAGE = image();

    /** An OpenTelemetry message with one sum: a{k=v} is 12. */
    private static final String SUM = "0a20121e121c0a01613a170a13310c000000000000003a080a016b12030a01761801";

    private WireParsers() {}

    static List<FuzzedParser> all() {
        return List.of(
                FuzzedParser.of(
                        "client-metrics",
                        () -> List.of(HexFormat.of().parseHex(SUM)),
                        input -> OtlpReader.read(ByteBuffer.wrap(input)),
                        IOException.class),
                FuzzedParser.of(
                        "requests",
                        () -> messages("Request"),
                        WireParsers::request,
                        MalformedMessageException.class,
                        UnsupportedVersionException.class),
                FuzzedParser.of(
                        "responses",
                        () -> messages("Response"),
                        WireParsers::response,
                        MalformedMessageException.class,
                        UnsupportedVersionException.class),
                FuzzedParser.of(
                        "group-records",
                        () -> records(GroupRecords::readKey),
                        input -> record(input, CoordinatorRecord::readGroup),
                        MalformedMessageException.class,
                        UnsupportedVersionException.class),
                FuzzedParser.of(
                        "transaction-records",
                        () -> records(TransactionRecords::readKey),
                        input -> record(input, CoordinatorRecord::readTransaction),
                        MalformedMessageException.class,
                        UnsupportedVersionException.class),
                FuzzedParser.of("embedded-subscriptions", WireParsers::embedded, input -> {
                    SubscriptionParser.parse(input);
                    EmbeddedParser.parse(input, IMAGE);
                }));
    }

    // Requests as they appear in a frame; responses prefixed with their API key and version.

    private static List<byte[]> messages(String kind) throws ReflectiveOperationException {
        List<byte[]> all = new ArrayList<>();
        for (ApiKey key : ApiKey.values()) {
            Class<?> type = Class.forName("io.odradek.wire.message." + key.apiName() + kind);
            for (short version = key.minVersion(); version <= key.maxVersion(); version++) {
                Message message = PopulatedMessages.of(type, version);
                if (message instanceof Request request) {
                    boolean named = key.requestHeaderVersion(version) > 0;
                    all.add(frame(OutFrame.request(1, named ? "client" : "", request, version), new byte[0]));
                } else if (message instanceof Response response) {
                    byte[] prefix = {(byte) (key.id() >> 8), (byte) key.id(), 0, (byte) version};
                    all.add(frame(OutFrame.response(1, response, version), prefix));
                }
            }
        }
        return all;
    }

    private static byte[] frame(OutFrame frame, byte[] prefix) {
        ByteBuffer bytes = frame.toBuffer();
        bytes.getInt();
        return ByteBuffer.allocate(prefix.length + bytes.remaining())
                .put(prefix)
                .put(bytes)
                .array();
    }

    private static void request(byte[] input) {
        WireReader in = new WireReader(ByteBuffer.wrap(input));
        RequestHeader header = Frames.readRequestHeader(in);
        Request body = Frames.readRequestBody(in, header);
        short version = header.requestApiVersion();
        byte[] written = frame(OutFrame.request(header.correlationId(), header.clientId(), body, version), new byte[0]);
        WireReader again = new WireReader(ByteBuffer.wrap(written));
        FuzzInvariants.assertRoundTrip(header, Frames.readRequestHeader(again));
        FuzzInvariants.assertRoundTrip(body, Frames.readRequestBody(again, header));
    }

    private static void response(byte[] input) {
        WireReader in = WireReader.copying(ByteBuffer.wrap(input));
        @Nullable ApiKey key = ApiKey.forId(in.int16("api"));
        short version = in.int16("version");
        if (key == null) {
            return;
        }
        int id = Frames.readResponseHeader(in, key, version).correlationId();
        Response body = Frames.readResponseBody(in, key, version);
        WireReader again = new WireReader(ByteBuffer.wrap(frame(OutFrame.response(id, body, version), new byte[0])));
        var _ = Frames.readResponseHeader(again, key, version);
        FuzzInvariants.assertRoundTrip(body, Messages.readResponse(key, again, version));
    }

    // Coordinator records: a key and a value; an empty value is a tombstone.

    private interface Keys {
        @Nullable
        CoordinatorKey read(short type, WireReader in);
    }

    private interface Records {
        Optional<CoordinatorRecord> read(ByteBuffer key, @Nullable ByteBuffer value);
    }

    private static List<byte[]> records(Keys keys) throws ReflectiveOperationException {
        List<byte[]> all = new ArrayList<>();
        ByteBuffer zeros = ByteBuffer.allocate(1000);
        for (short type = 0; type < 30; type++) {
            CoordinatorKey key = keys.read(type, new WireReader(zeros));
            if (key == null) {
                continue;
            }
            Class<?> value = Class.forName(key.getClass().getName().replaceFirst("Key$", "Value"));
            for (short version = 0; version <= value.getField("MAX_VERSION").getShort(null); version++) {
                CoordinatorRecord record = new CoordinatorRecord(
                        (CoordinatorKey) PopulatedMessages.of(key.getClass(), (short) 0),
                        (CoordinatorValue) PopulatedMessages.of(value, version),
                        version);
                all.add(FuzzInputs.pair(record.keyBytes(), Objects.requireNonNull(record.valueBytes())));
            }
        }
        return all;
    }

    private static void record(byte[] input, Records records) {
        ByteBuffer value = FuzzInputs.rest(input);
        Optional<CoordinatorRecord> read = records.read(FuzzInputs.first(input), value.hasRemaining() ? value : null);
        read.ifPresent(
                record -> FuzzInvariants.assertRoundTrip(read, records.read(record.keyBytes(), record.valueBytes())));
    }

    // The subscriptions and assignments that classic consumers embed in JoinGroup and SyncGroup.

    private static List<byte[]> embedded() throws ReflectiveOperationException {
        List<byte[]> all = new ArrayList<>();
        for (Class<?> type : List.of(ConsumerProtocolSubscription.class, ConsumerProtocolAssignment.class)) {
            for (short version = 0; version <= ConsumerProtocolSubscription.MAX_VERSION; version++) {
                Message message = PopulatedMessages.of(type, version);
                ByteBuffer bytes = ByteBuffer.allocate(Short.BYTES + message.size(version));
                message.write(new WireWriter(bytes.putShort(version)), version);
                all.add(bytes.array());
            }
        }
        return all;
    }

    private static ClusterImage image() {
        PartitionImage partition = new PartitionImage(
                0, List.of(1), List.of(1), List.of(), List.of(), List.of(), List.of(), 1, 0, 0, false);
        TopicImage topic = new TopicImage(
                TOPIC, "a", TreePVector.<PartitionImage>singleton(partition).plus(partition));
        ClusterImage none = ClusterImage.EMPTY;
        return new ClusterImage(
                0,
                0,
                "",
                none.brokers(),
                none.topics().plus(TOPIC, topic),
                none.topicIds().plus("a", TOPIC),
                none.configs(),
                none.features(),
                0,
                none.access());
    }
}
