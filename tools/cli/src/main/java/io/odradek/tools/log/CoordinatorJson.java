package io.odradek.tools.log;

import io.odradek.tools.console.GroupRecordJson;
import io.odradek.wire.codec.WireReader;
import io.odradek.wire.coordinator.CoordinatorValue;
import io.odradek.wire.coordinator.GroupMetadataValue;
import io.odradek.wire.message.ConsumerProtocolAssignment;
import io.odradek.wire.message.ConsumerProtocolSubscription;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Converts the values of coordinator records to JSON, for kafka-dump-log.sh and the web console. Pure. */
public final class CoordinatorJson {
    /** The number of subscription fields in each version of the consumer protocol. */
    private static final List<Integer> SUBSCRIPTION_FIELDS = List.of(2, 3, 4, 5);

    private CoordinatorJson() {}

    /** The fields of a value, with the subscriptions and assignments of classic consumer groups decoded. */
    public static Map<String, @Nullable Object> value(CoordinatorValue value, int version) {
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
