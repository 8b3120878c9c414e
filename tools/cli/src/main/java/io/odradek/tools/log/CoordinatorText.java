package io.odradek.tools.log;

import io.odradek.log.batch.LogRecord;
import io.odradek.tools.cli.Json;
import io.odradek.tools.console.GroupRecordJson;
import io.odradek.wire.codec.MalformedMessageException;
import io.odradek.wire.codec.WireReader;
import io.odradek.wire.coordinator.CoordinatorRecord;
import io.odradek.wire.coordinator.CoordinatorValue;
import io.odradek.wire.coordinator.GroupMetadataValue;
import io.odradek.wire.message.ConsumerProtocolAssignment;
import io.odradek.wire.message.ConsumerProtocolSubscription;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Formats the keys and values of a coordinator's internal topic as JSON. */
record CoordinatorText(Reader reader) implements PayloadText {
    /** Of {@code __consumer_offsets}. */
    static final CoordinatorText GROUPS = new CoordinatorText(CoordinatorRecord::readGroup);

    /** Of {@code __share_group_state}. */
    static final CoordinatorText SHARES = new CoordinatorText(CoordinatorRecord::readShare);

    interface Reader {
        Optional<CoordinatorRecord> read(ByteBuffer key, @Nullable ByteBuffer value);
    }

    /** The number of subscription fields in each version of the consumer protocol. */
    private static final List<Integer> SUBSCRIPTION_FIELDS = List.of(2, 3, 4, 5);

    @Override
    public String of(LogRecord record) {
        ByteBuffer key = record.key();
        if (key == null) {
            return " (no key: not written by a group coordinator)";
        }
        try {
            Optional<CoordinatorRecord> read = reader.read(key.duplicate(), copy(record.value()));
            return read.map(CoordinatorText::text)
                    .orElseGet(() -> " key: Unknown record type %d at offset %d, skipping."
                            .formatted(key.getShort(key.position()), record.offset()));
        } catch (MalformedMessageException e) {
            return " (not readable: %s)".formatted(e.getMessage());
        }
    }

    private static @Nullable ByteBuffer copy(@Nullable ByteBuffer bytes) {
        return bytes == null ? null : bytes.duplicate();
    }

    private static String text(CoordinatorRecord record) {
        CoordinatorValue value = record.value();
        String key = Json.write(
                Json.object("type", String.valueOf(record.key().type()), "data", GroupRecordJson.key(record.key())));
        String payload = value == null
                ? "<DELETE>"
                : Json.write(Json.object(
                        "version", String.valueOf(record.version()), "data", data(value, record.version())));
        return " key: " + key + " payload: " + payload;
    }

    private static Map<String, @Nullable Object> data(CoordinatorValue value, int version) {
        Map<String, @Nullable Object> data = GroupRecordJson.value(value, version);
        if (value instanceof GroupMetadataValue group && group.protocolType().equals("consumer")) {
            List<Object> members = new ArrayList<>();
            for (GroupMetadataValue.MemberMetadata member : group.members()) {
                Map<String, @Nullable Object> shown = GroupRecordJson.member(member, version);
                shown.put("subscription", subscription(member.subscription()));
                shown.put("assignment", assignment(member.assignment()));
                members.add(shown);
            }
            data.put("members", members);
        }
        return data;
    }

    private static @Nullable Object subscription(ByteBuffer bytes) {
        if (!bytes.hasRemaining()) {
            return null;
        }
        WireReader in = new WireReader(bytes.duplicate());
        short version = known(in.int16("version"), ConsumerProtocolSubscription.MAX_VERSION);
        Map<String, @Nullable Object> all = GroupRecordJson.fields(ConsumerProtocolSubscription.read(in, version));
        Map<String, @Nullable Object> shown = new LinkedHashMap<>();
        all.entrySet().stream()
                .limit(SUBSCRIPTION_FIELDS.get(version))
                .forEach(field -> shown.put(field.getKey(), field.getValue()));
        return shown;
    }

    private static @Nullable Object assignment(ByteBuffer bytes) {
        if (!bytes.hasRemaining()) {
            return null;
        }
        WireReader in = new WireReader(bytes.duplicate());
        short version = known(in.int16("version"), ConsumerProtocolAssignment.MAX_VERSION);
        return GroupRecordJson.fields(ConsumerProtocolAssignment.read(in, version));
    }

    /** Newer versions only add fields at the end. */
    private static short known(short version, short newest) {
        return (short) Math.clamp(version, 0, newest);
    }
}
