package io.odradek.it.differential;

import java.util.List;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** The client-side membership state of a member of any group type. */
final class GroupMember {
    final String clientId;
    final @Nullable String instanceId;
    String id;
    long epoch;
    long previousEpoch;
    boolean joined;
    List<String> subscription = List.of();
    List<Struct> owned = List.of();

    GroupMember(String clientId, String id, @Nullable String instanceId) {
        this.clientId = clientId;
        this.id = id;
        this.instanceId = instanceId;
    }

    long anyEpoch(Dice dice) {
        return dice.mostly(epoch, previousEpoch, epoch + 100);
    }

    void advanceTo(long next) {
        joined = next > 0;
        if (joined && next != epoch) {
            previousEpoch = epoch;
            epoch = next;
        }
    }

    /** Applies a heartbeat response of a consumer, share or streams group. */
    void onHeartbeat(Struct response) {
        if (response.succeeded()) {
            advanceTo(response.number("memberEpoch"));
        } else if (response.hasError(Errors.UNKNOWN_MEMBER_ID) || response.hasError(Errors.FENCED_MEMBER_EPOCH)) {
            joined = false;
        }
    }
}
