package io.odradek.controller.state.mirror;

import io.odradek.controller.image.MirrorRecords;
import io.odradek.controller.image.SchemasTopic;
import io.odradek.controller.image.mirror.MirrorTopic;
import io.odradek.controller.image.owner.TopicOwners;
import io.odradek.wire.control.mirror.Claim;
import io.odradek.wire.control.mirror.ClaimChanges;
import io.odradek.wire.control.mirror.MirrorPartitionRecord;
import io.odradek.wire.control.mirror.MirrorPhase;
import io.odradek.wire.control.mirror.SourceEpochs;
import io.odradek.wire.control.mirror.StopOptions;

/** Decides what a mirror demands of its source. Each demand has a higher epoch than the last, so a late one has no effect. */
record ClaimRules(MirrorDraft draft) {
    private static boolean holds(Claim claim) {
        return claim.getState() == Claim.State.FENCING || claim.getState() == Claim.State.FENCED;
    }

    private long nextEpoch(MirrorTopic topic) {
        long known = Math.max(
                new TopicOwners(draft.image()).of(topic.id()).getEpoch(),
                topic.record().getSourceOwnerEpoch());
        return Math.max(known, topic.record().getClaim().getEpoch()) + 1;
    }

    private Claim next(MirrorTopic topic, Claim.State state, boolean byAcl) {
        return Claim.newBuilder()
                .setState(state)
                .setEpoch(nextEpoch(topic))
                .setByAcl(byAcl)
                .build();
    }

    long ownerEpochAfterStop(MirrorTopic topic) {
        return holds(topic.record().getClaim()) ? topic.record().getClaim().getEpoch() : nextEpoch(topic);
    }

    /** For a topic that is no longer part of a switch. */
    Claim withdrawn(MirrorTopic topic) {
        Claim claim = topic.record().getClaim();
        if (holds(claim)) {
            return next(topic, Claim.State.RELEASING, claim.getByAcl());
        }
        return claim.getState() == Claim.State.RELEASING
                ? claim
                : claim.toBuilder().clearState().clearByAcl().clearReason().build();
    }

    /** A planned switch claims its topics once nothing holds it up. A repeated command retries a claim that has failed. */
    Claim onSwitch(MirrorTopic topic, StopOptions options) {
        StopOptions old = topic.record().getStop();
        boolean same = old.getFence() == options.getFence() && old.getMoveClients() == options.getMoveClients();
        return same && holds(topic.record().getClaim()) ? topic.record().getClaim() : withdrawn(topic);
    }

    Claim onFailover(MirrorTopic topic, StopOptions options) {
        // The remedy for a failed copy is to stop it, and the source must not suffer from that.
        boolean failed = topic.partitions().values().stream().anyMatch(MirrorPartitionRecord::hasFailure);
        boolean byDefault = options.getFence() == StopOptions.Fence.OWNER && !options.getMoveClients();
        if (options.getFence() == StopOptions.Fence.NONE || (failed && byDefault)) {
            return withdrawn(topic);
        }
        return mayClaim(topic)
                ? next(topic, Claim.State.FENCING, options.getFence() == StopOptions.Fence.ACL)
                : topic.record().getClaim();
    }

    /** The source's registry also serves the applications that stay. */
    private boolean mayClaim(MirrorTopic topic) {
        return !draft.hosted(topic).name().equals(SchemasTopic.NAME);
    }

    void apply(ClaimChanges changes) {
        for (ClaimChanges.Item item : changes.getTopicsList()) {
            boolean begins = item.getNext().getState() == Claim.State.FENCING;
            draft.topic(item.getTopic())
                    .filter(topic -> topic.record().getClaim().equals(item.getExpected()))
                    .filter(topic -> !begins || (topic.phase() == MirrorPhase.DRAINING && mayClaim(topic)))
                    .ifPresent(topic -> draft.add(MirrorRecords.topic(
                            topic.id(),
                            topic.record().toBuilder()
                                    .setClaim(begins ? begun(topic, item.getNext()) : item.getNext())
                                    .build())));
        }
    }

    /** @param wanted its epoch is above the source's */
    private Claim begun(MirrorTopic topic, Claim wanted) {
        return wanted.toBuilder()
                .setEpoch(Math.max(wanted.getEpoch(), nextEpoch(topic)))
                .setByAcl(topic.record().getStop().getFence() == StopOptions.Fence.ACL)
                .build();
    }

    void noteSourceEpochs(SourceEpochs epochs) {
        for (SourceEpochs.Item item : epochs.getTopicsList()) {
            draft.topic(item.getTopic())
                    .filter(MirrorTopic::isRunning)
                    .ifPresent(topic -> draft.add(MirrorRecords.topic(
                            topic.id(),
                            topic.record().toBuilder()
                                    .setSourceOwnerEpoch(Math.max(
                                            item.getOwnerEpoch(), topic.record().getSourceOwnerEpoch()))
                                    .setSourceLeaderEpoch(Math.max(
                                            item.getLeaderEpoch(),
                                            topic.record().getSourceLeaderEpoch()))
                                    .build())));
        }
    }
}
