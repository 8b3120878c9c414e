package io.odradek.tools.transfer.kraft;

import com.google.protobuf.ByteString;
import io.odradek.tools.transfer.plan.Records;
import io.odradek.wire.codec.WireReader;
import io.odradek.wire.control.metadata.AclRecord;
import io.odradek.wire.control.metadata.ClientQuotaRecord;
import io.odradek.wire.control.metadata.DelegationTokenRecord;
import io.odradek.wire.control.metadata.IntList;
import io.odradek.wire.control.metadata.MetadataRecord;
import io.odradek.wire.control.metadata.PartitionChangeRecord;
import io.odradek.wire.control.metadata.PartitionRecord;
import io.odradek.wire.control.metadata.ScramRecord;
import io.odradek.wire.kraft.KraftAccessControlEntry;
import io.odradek.wire.kraft.KraftBrokerRegistrationChange;
import io.odradek.wire.kraft.KraftClearElr;
import io.odradek.wire.kraft.KraftClientQuota;
import io.odradek.wire.kraft.KraftConfig;
import io.odradek.wire.kraft.KraftDelegationToken;
import io.odradek.wire.kraft.KraftFeatureLevel;
import io.odradek.wire.kraft.KraftFenceBroker;
import io.odradek.wire.kraft.KraftNoOp;
import io.odradek.wire.kraft.KraftPartition;
import io.odradek.wire.kraft.KraftPartitionChange;
import io.odradek.wire.kraft.KraftProducerIds;
import io.odradek.wire.kraft.KraftRegisterBroker;
import io.odradek.wire.kraft.KraftRegisterController;
import io.odradek.wire.kraft.KraftRemoveAccessControlEntry;
import io.odradek.wire.kraft.KraftRemoveDelegationToken;
import io.odradek.wire.kraft.KraftRemoveTopic;
import io.odradek.wire.kraft.KraftRemoveUserScramCredential;
import io.odradek.wire.kraft.KraftTopic;
import io.odradek.wire.kraft.KraftUnfenceBroker;
import io.odradek.wire.kraft.KraftUnregisterBroker;
import io.odradek.wire.kraft.KraftUnregisterController;
import io.odradek.wire.kraft.KraftUserScramCredential;
import io.odradek.wire.kraft.KraftZkMigrationState;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** One record of Apache Kafka's metadata as one of ours. Stateless. */
final class FromKraft {

    /** See {@link DelegationTokenRecord}. */
    static final String TOKEN = "delegation-token/";

    private static final int SAME_LEADER = -2;

    private FromKraft() {}

    /** Empty for what concerns only the old cluster's processes. */
    static Optional<MetadataRecord> read(int type, short version, WireReader in) {
        MetadataRecord.Builder ours = MetadataRecord.newBuilder();
        switch (type) {
            case KraftTopic.TYPE -> {
                KraftTopic topic = KraftTopic.read(in, version);
                ours.mergeFrom(Records.topic(topic.name(), Records.id(topic.topicId())));
            }
            case KraftRemoveTopic.TYPE ->
                ours.getRemoveTopicBuilder()
                        .setTopicId(
                                Records.id(KraftRemoveTopic.read(in, version).topicId()));
            case KraftPartition.TYPE -> ours.setPartition(partition(KraftPartition.read(in, version)));
            case KraftPartitionChange.TYPE -> ours.setPartitionChange(change(KraftPartitionChange.read(in, version)));
            case KraftConfig.TYPE -> ours.mergeFrom(config(KraftConfig.read(in, version)));
            case KraftProducerIds.TYPE ->
                ours.mergeFrom(Records.nextProducerId(
                        KraftProducerIds.read(in, version).nextProducerId()));
            case KraftClientQuota.TYPE -> ours.setClientQuota(quota(KraftClientQuota.read(in, version)));
            case KraftUserScramCredential.TYPE -> ours.setScram(scram(KraftUserScramCredential.read(in, version)));
            case KraftRemoveUserScramCredential.TYPE -> {
                var gone = KraftRemoveUserScramCredential.read(in, version);
                ours.getScramBuilder().setUser(gone.name()).setMechanism(gone.mechanism());
            }
            case KraftAccessControlEntry.TYPE -> ours.setAcl(acl(KraftAccessControlEntry.read(in, version)));
            case KraftRemoveAccessControlEntry.TYPE ->
                ours.getRemoveAclBuilder()
                        .setId(Records.id(
                                KraftRemoveAccessControlEntry.read(in, version).id()));
            case KraftDelegationToken.TYPE -> ours.mergeFrom(token(KraftDelegationToken.read(in, version)));
            case KraftRemoveDelegationToken.TYPE ->
                ours.mergeFrom(
                        token(KraftRemoveDelegationToken.read(in, version).tokenId(), null));
            case KraftRegisterBroker.TYPE,
                    KraftUnregisterBroker.TYPE,
                    KraftBrokerRegistrationChange.TYPE,
                    KraftFenceBroker.TYPE,
                    KraftUnfenceBroker.TYPE,
                    KraftRegisterController.TYPE,
                    KraftUnregisterController.TYPE,
                    KraftFeatureLevel.TYPE,
                    KraftZkMigrationState.TYPE,
                    KraftClearElr.TYPE,
                    KraftNoOp.TYPE -> {
                return Optional.empty();
            }
            default -> throw new IllegalStateException("it has a record of the unknown type " + type);
        }
        return Optional.of(ours.build());
    }

    private static PartitionRecord.Builder partition(KraftPartition partition) {
        return PartitionRecord.newBuilder()
                .setTopicId(Records.id(partition.topicId()))
                .setPartition(partition.partitionId())
                .addAllReplicas(partition.replicas())
                .addAllIsr(partition.isr())
                .addAllEligibleLeaderReplicas(Objects.requireNonNullElse(partition.eligibleLeaderReplicas(), List.of()))
                .addAllAddingReplicas(partition.addingReplicas())
                .addAllRemovingReplicas(partition.removingReplicas())
                .setLeader(partition.leader())
                .setLeaderEpoch(partition.leaderEpoch());
    }

    private static PartitionChangeRecord.Builder change(KraftPartitionChange change) {
        var ours = PartitionChangeRecord.newBuilder()
                .setTopicId(Records.id(change.topicId()))
                .setPartition(change.partitionId());
        nodes(change.replicas()).ifPresent(ours::setReplicas);
        nodes(change.isr()).ifPresent(ours::setIsr);
        nodes(change.eligibleLeaderReplicas()).ifPresent(ours::setEligibleLeaderReplicas);
        nodes(change.addingReplicas()).ifPresent(ours::setAddingReplicas);
        nodes(change.removingReplicas()).ifPresent(ours::setRemovingReplicas);
        return change.leader() == SAME_LEADER
                ? ours
                : ours.setLeader(change.leader()).setLeaderEpochBump(true);
    }

    private static Optional<IntList> nodes(@Nullable List<Integer> changed) {
        return Optional.ofNullable(changed)
                .map(ids -> IntList.newBuilder().addAllValues(ids).build());
    }

    private static MetadataRecord config(KraftConfig config) {
        int type = config.resourceType();
        return type == Records.TOPIC || type == Records.BROKER
                ? Records.config(type, config.resourceName(), config.name(), config.value())
                : Records.config(Records.BROKER, type + "/" + config.resourceName(), config.name(), config.value());
    }

    private static ClientQuotaRecord.Builder quota(KraftClientQuota quota) {
        var ours = ClientQuotaRecord.newBuilder().setKey(quota.key());
        quota.entity().forEach(part -> ours.addEntity(Records.entity(part.entityType(), part.entityName())));
        return quota.remove() ? ours : ours.setValue(quota.value());
    }

    private static ScramRecord.Builder scram(KraftUserScramCredential user) {
        return ScramRecord.newBuilder()
                .setUser(user.name())
                .setMechanism(user.mechanism())
                .setSalt(ByteString.copyFrom(user.salt()))
                .setStoredKey(ByteString.copyFrom(user.storedKey()))
                .setServerKey(ByteString.copyFrom(user.serverKey()))
                .setIterations(user.iterations());
    }

    private static AclRecord.Builder acl(KraftAccessControlEntry acl) {
        return AclRecord.newBuilder()
                .setId(Records.id(acl.id()))
                .setResourceType(acl.resourceType())
                .setResourceName(acl.resourceName())
                .setPatternType(acl.patternType())
                .setPrincipal(acl.principal())
                .setHost(acl.host())
                .setOperation(acl.operation())
                .setPermission(acl.permissionType());
    }

    private static MetadataRecord token(KraftDelegationToken token) {
        DelegationTokenRecord ours = DelegationTokenRecord.newBuilder()
                .setOwner(token.owner())
                .setRequester(token.requester())
                .addAllRenewers(token.renewers())
                .setIssuedMs(token.issueTimestamp())
                .setMaxMs(token.maxTimestamp())
                .setExpiryMs(token.expirationTimestamp())
                .build();
        return token(token.tokenId(), Base64.getEncoder().encodeToString(ours.toByteArray()));
    }

    private static MetadataRecord token(String id, @Nullable String value) {
        return Records.config(Records.BROKER, TOKEN + id, "token", value);
    }
}
