package io.odradek.tools.console;

import io.odradek.tools.cli.Json;
import io.odradek.wire.coordinator.CoordinatorKey;
import io.odradek.wire.coordinator.CoordinatorRecord;
import io.odradek.wire.coordinator.CoordinatorValue;
import io.odradek.wire.coordinator.GroupMetadataKey;
import io.odradek.wire.coordinator.GroupMetadataValue;
import io.odradek.wire.coordinator.GroupMetadataValue.MemberMetadata;
import io.odradek.wire.coordinator.LegacyOffsetCommitKey;
import io.odradek.wire.coordinator.LegacyOffsetCommitValue;
import io.odradek.wire.coordinator.OffsetCommitKey;
import io.odradek.wire.coordinator.OffsetCommitValue;
import java.lang.reflect.RecordComponent;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * Converts records of {@code __consumer_offsets} to JSON. Offset commits and classic groups get only the fields of
 * their version. Pure.
 */
public final class GroupRecordJson {

    private static final UUID NO_TOPIC_ID = new UUID(0, 0);

    /** Fields that are omitted when they have these values. */
    private static final Map<String, Long> OMITTED_DEFAULTS = Map.of(
            "metadataHash", 0L,
            "assignmentTimestamp", 0L,
            "deliveryCompleteCount", -1L,
            "validatedTopologyEpoch", -1L,
            "storedDescriptionTopologyEpoch", -1L,
            "failedDescriptionTopologyEpoch", -1L);

    private GroupRecordJson() {}

    static String text(CoordinatorRecord record) {
        CoordinatorValue value = record.value();
        return Json.write(Json.object(
                "key",
                Json.object("type", record.key().type(), "data", key(record.key())),
                "value",
                value == null
                        ? null
                        : Json.object("version", record.version(), "data", value(value, record.version()))));
    }

    /** The fields of a key. */
    public static Map<String, @Nullable Object> key(CoordinatorKey key) {
        return switch (key) {
            case OffsetCommitKey(String group, String topic, int partition) ->
                Json.object("group", group, "topic", topic, "partition", partition);
            case LegacyOffsetCommitKey(String group, String topic, int partition) ->
                Json.object("group", group, "topic", topic, "partition", partition);
            case GroupMetadataKey(String group) -> Json.object("group", group);
            default -> fields(key);
        };
    }

    /** The fields of a value. */
    public static Map<String, @Nullable Object> value(CoordinatorValue value, int version) {
        return switch (value) {
            case OffsetCommitValue commit -> commit(commit, version);
            case LegacyOffsetCommitValue commit ->
                Json.object(
                        "offset",
                        commit.offset(),
                        "metadata",
                        commit.metadata(),
                        "commitTimestamp",
                        commit.commitTimestamp());
            case GroupMetadataValue group -> group(group, version);
            default -> fields(value);
        };
    }

    /** All components of a Java record, by name. */
    public static Map<String, @Nullable Object> fields(Object message) {
        Map<String, @Nullable Object> json = new LinkedHashMap<>();
        for (RecordComponent component : message.getClass().getRecordComponents()) {
            try {
                Object value = component.getAccessor().invoke(message);
                Long omitted = OMITTED_DEFAULTS.get(component.getName());
                if (omitted == null || !(value instanceof Number number) || number.longValue() != omitted) {
                    json.put(component.getName(), toJson(value));
                }
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException("Failed to read the record component " + component, e);
            }
        }
        return json;
    }

    private static @Nullable Object toJson(@Nullable Object value) {
        return switch (value) {
            case null -> null;
            case Record message -> fields(message);
            case List<?> list -> list.stream().map(GroupRecordJson::toJson).toList();
            case UUID id -> topicId(id);
            case ByteBuffer bytes -> base64(bytes);
            default -> value;
        };
    }

    private static String topicId(UUID id) {
        return new Uuid(id.getMostSignificantBits(), id.getLeastSignificantBits()).toString();
    }

    private static Map<String, @Nullable Object> commit(OffsetCommitValue commit, int version) {
        Map<String, @Nullable Object> json = Json.object("offset", commit.offset());
        if (version >= 3) {
            json.put("leaderEpoch", commit.leaderEpoch());
        }
        json.put("metadata", commit.metadata());
        json.put("commitTimestamp", commit.commitTimestamp());
        if (version == 1) {
            json.put("expireTimestamp", commit.expireTimestamp());
        }
        if (!commit.topicId().equals(NO_TOPIC_ID)) {
            json.put("topicId", topicId(commit.topicId()));
        }
        return json;
    }

    private static Map<String, @Nullable Object> group(GroupMetadataValue group, int version) {
        Map<String, @Nullable Object> json = Json.object(
                "protocolType",
                group.protocolType(),
                "generation",
                group.generation(),
                "protocol",
                group.protocol(),
                "leader",
                group.leader());
        if (version >= 2) {
            json.put("currentStateTimestamp", group.currentStateTimestamp());
        }
        json.put(
                "members", group.members().stream().map(m -> member(m, version)).toList());
        return json;
    }

    /** The fields of a classic group's member. */
    public static Map<String, @Nullable Object> member(MemberMetadata member, int version) {
        Map<String, @Nullable Object> json = Json.object("memberId", member.memberId());
        if (version >= 3) {
            json.put("groupInstanceId", member.groupInstanceId());
        }
        json.put("clientId", member.clientId());
        json.put("clientHost", member.clientHost());
        if (version >= 1) {
            json.put("rebalanceTimeout", member.rebalanceTimeout());
        }
        json.put("sessionTimeout", member.sessionTimeout());
        json.put("subscription", base64(member.subscription()));
        json.put("assignment", base64(member.assignment()));
        return json;
    }

    private static String base64(ByteBuffer bytes) {
        ByteBuffer copy = bytes.duplicate();
        byte[] array = new byte[copy.remaining()];
        copy.get(array);
        return Base64.getEncoder().encodeToString(array);
    }
}
