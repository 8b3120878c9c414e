package io.odradek.tools.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.odradek.common.schemas.client.DecodedPayload;
import io.odradek.common.schemas.client.SchemaClient;
import io.odradek.common.schemas.client.SchemaClientException;
import io.odradek.common.schemas.client.SchemaClientSettings;
import io.odradek.common.schemas.client.SchemaPart;
import io.odradek.tools.schemas.RegistryProperties;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.MessageFormatter;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/**
 * Replaces the keys and values that have a schema id by their JSON, and passes the record to another formatter. A record
 * that cannot be decoded prints nothing.
 */
final class SchemaFormatter implements MessageFormatter {
    private final MessageFormatter printer;
    private final boolean requiresSchema;
    private final Set<SchemaPart> decoded = EnumSet.noneOf(SchemaPart.class);
    private final Set<SchemaPart> withId = EnumSet.noneOf(SchemaPart.class);
    private final String idSeparator;
    private final String nullLiteral;

    /** Null if deserializers handle all printed parts; the registry's properties are then theirs. */
    private final @Nullable SchemaClient client;

    /** @param requiresSchema whether a value without a schema id is an error; such a key is always printed as it is */
    SchemaFormatter(
            MessageFormatter printer,
            boolean requiresSchema,
            Map<String, ?> configs,
            Function<SchemaClientSettings, SchemaClient> clients) {
        Map<String, String> properties = new HashMap<>();
        configs.forEach((key, value) -> properties.put(key, String.valueOf(value)));
        boolean printsIds = RegistryProperties.flag(properties, "print.schema.ids", false);
        for (SchemaPart part : SchemaPart.values()) {
            String print = properties.getOrDefault("print." + part.label(), String.valueOf(part == SchemaPart.VALUE));
            if (Boolean.parseBoolean(print.strip())
                    && properties
                            .getOrDefault(part.label() + ".deserializer", "")
                            .isBlank()) {
                decoded.add(part);
            }
            if (RegistryProperties.flag(properties, "print." + part.label() + ".schema.id", printsIds)) {
                withId.add(part);
            }
        }
        this.printer = printer;
        this.requiresSchema = requiresSchema;
        this.idSeparator = properties.getOrDefault("schema.id.separator", "\t");
        this.nullLiteral = properties.getOrDefault("null.literal", "null");
        printer.configure(configs);
        this.client = decoded.isEmpty() ? null : clients.apply(RegistryProperties.settings(properties));
    }

    /** Whether the failure would hit any record, so that skipping or rejecting this one would lose it for no reason. */
    static boolean isRegistryFailure(RuntimeException failure) {
        return failure instanceof SchemaClientException e && !e.isCausedByData();
    }

    @Override
    public void writeTo(ConsumerRecord<byte[], byte[]> record, PrintStream output) {
        printer.writeTo(
                new ConsumerRecord<>(
                        record.topic(),
                        record.partition(),
                        record.offset(),
                        record.timestamp(),
                        record.timestampType(),
                        record.serializedKeySize(),
                        record.serializedValueSize(),
                        render(record, SchemaPart.KEY, record.key()),
                        render(record, SchemaPart.VALUE, record.value()),
                        record.headers(),
                        record.leaderEpoch(),
                        record.deliveryCount()),
                output);
    }

    private byte @Nullable [] render(ConsumerRecord<byte[], byte[]> record, SchemaPart part, byte @Nullable [] data) {
        if (!decoded.contains(part)) {
            return data;
        }
        Optional<DecodedPayload> payload = data == null ? Optional.empty() : decode(record, part, data);
        byte[] text = payload.isPresent()
                ? payload.get().json().getBytes(UTF_8)
                : data == null ? nullLiteral.getBytes(UTF_8) : data;
        if (!withId.contains(part)) {
            return text;
        }
        byte[] id = (idSeparator + payload.map(DecodedPayload::id).orElse(nullLiteral)).getBytes(UTF_8);
        return ByteBuffer.allocate(text.length + id.length).put(text).put(id).array();
    }

    private Optional<DecodedPayload> decode(ConsumerRecord<byte[], byte[]> record, SchemaPart part, byte[] data) {
        Header header = record.headers().lastHeader(part.idHeader());
        ByteBuffer id = header == null || header.value() == null ? null : ByteBuffer.wrap(header.value());
        try {
            Optional<DecodedPayload> payload =
                    requireNonNull(client).decode(part.subject(record.topic()), ByteBuffer.wrap(data), id, false);
            if (payload.isEmpty() && requiresSchema && part == SchemaPart.VALUE) {
                throw new SchemaClientException(
                        SchemaClientException.Kind.INVALID, "unknown magic byte: it does not start with a schema id");
            }
            return payload;
        } catch (SchemaClientException e) {
            throw e.within("Failed to decode the %s at %s-%d offset %d"
                    .formatted(part.label(), record.topic(), record.partition(), record.offset()));
        }
    }

    @Override
    public void close() {
        if (client != null) {
            client.close();
        }
        printer.close();
    }
}
