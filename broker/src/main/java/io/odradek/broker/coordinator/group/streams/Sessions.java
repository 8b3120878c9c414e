package io.odradek.broker.coordinator.group.streams;

import io.odradek.broker.coordinator.group.shared.StreamsSettings;
import io.odradek.broker.coordinator.runtime.Timers;
import io.odradek.controller.image.ClusterImage;
import java.util.function.Supplier;

/** Ends memberships: of those who leave, who fall silent, and who do not give their tasks up in time. */
final class Sessions {
    private record Silence(String groupId, String memberId) {}

    private record Revocation(String groupId, String memberId) {}

    private final StreamsSettings settings;
    private final Timers timers;
    private final Targets targets;
    private final Supplier<ClusterImage> image;

    Sessions(StreamsSettings settings, Timers timers, Targets targets, Supplier<ClusterImage> image) {
        this.settings = settings;
        this.timers = timers;
        this.targets = targets;
        this.image = image;
    }

    /** Its session begins anew; the time for a revocation runs from when that began. */
    void heard(StreamsGroup group, Member member, Moment at) {
        String id = member.id();
        Timers.Action expire = (now, out) -> end(group, id, new Moment(image.get(), now, out));
        int timeoutMs = settings.sessionTimeout().of(at.image(), group.groupId());
        timers.set(new Silence(group.groupId(), id), at.inMs(timeoutMs), expire);
        Revocation revocation = new Revocation(group.groupId(), id);
        if (member.holding().revoking().isEmpty()) {
            timers.cancel(revocation);
        } else if (!timers.isSet(revocation)) {
            timers.set(revocation, at.inMs(member.profile().rebalanceTimeoutMs()), expire);
        }
    }

    void hold(StreamsGroup group, Member member, Holding next, Moment at) {
        if (!next.equals(member.holding())) {
            at.append(StreamsRecords.holding(group.groupId(), member.id(), next));
            timers.cancel(new Revocation(group.groupId(), member.id()));
        }
        heard(group, member.with(next), at);
    }

    /** Its tasks go to the others. */
    void end(StreamsGroup group, String memberId, Moment at) {
        erase(group, memberId, at);
        targets.memberLeft(group, at);
    }

    void erase(StreamsGroup group, String memberId, Moment at) {
        StreamsRecords.memberTombstones(group.groupId(), memberId).forEach(at::append);
        timers.cancel(new Silence(group.groupId(), memberId));
        timers.cancel(new Revocation(group.groupId(), memberId));
    }
}
