package io.odradek.tools.transfer.kraft;

import com.google.protobuf.ByteString;
import io.odradek.tools.transfer.plan.MetadataRecordFactory;
import io.odradek.wire.codec.WireReader;
import io.odradek.wire.control.metadata.AclRecord;
import io.odradek.wire.control.metadata.ClientQuotaRecord;
import io.odradek.wire.control.metadata.DelegationTokenRecord;
import io.odradek.wire.control.metadata.IntList;
import io.odradek.wire.control.metadata.PartitionChangeRecord;
import io.odradek.wire.control.metadata.PartitionRecord;
import io.odradek.wire.control.metadata.ScramRecord;
import io.odradek.wire.control.metadatalog.DelegationTokenEntry;
import io.odradek.wire.control.metadatalog.MetadataRecord;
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
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Converts a KRaft metadata record of Apache Kafka into an Odradek metadata record. Stateless. */
final class KraftRecordDecoder {

    private static final int SAME_LEADER = -2;

    private KraftRecordDecoder() {}

    /** Returns empty for records that concern only the old cluster's processes, such as registrations. */
    static Optional<MetadataRecord> read(int type, short version, WireReader in) {
        MetadataRecord.Builder converted = MetadataRecord.newBuilder();
        switch (type) {
            case KraftTopic.TYPE -> {
                KraftTopic topic = KraftTopic.read(in, version);
                converted.mergeFrom(
                        MetadataRecordFactory.topic(topic.name(), MetadataRecordFactory.id(topic.topicId())));
            }
            case KraftRemoveTopic.TYPE ->
                converted
                        .getRemoveTopicBuilder()
                        .setTopicId(MetadataRecordFactory.id(
                                KraftRemoveTopic.read(in, version).topicId()));
            case KraftPartition.TYPE -> converted.setPartition(partition(KraftPartition.read(in, version)));
            case KraftPartitionChange.TYPE ->
                converted.setPartitionChange(change(KraftPartitionChange.read(in, version)));
            case KraftConfig.TYPE -> converted.mergeFrom(config(KraftConfig.read(in, version)));
            case KraftProducerIds.TYPE ->
                converted.mergeFrom(MetadataRecordFactory.nextProducerId(
                        KraftProducerIds.read(in, version).nextProducerId()));
            case KraftClientQuota.TYPE -> converted.setClientQuota(quota(KraftClientQuota.read(in, version)));
            case KraftUserScramCredential.TYPE -> converted.setScram(scram(KraftUserScramCredential.read(in, version)));
            case KraftRemoveUserScramCredential.TYPE -> {
                var removed = KraftRemoveUserScramCredential.read(in, version);
                converted.getScramBuilder().setUser(removed.name()).setMechanism(removed.mechanism());
            }
            case KraftAccessControlEntry.TYPE -> converted.setAcl(acl(KraftAccessControlEntry.read(in, version)));
            case KraftRemoveAccessControlEntry.TYPE ->
                converted
                        .getRemoveAclBuilder()
                        .setId(MetadataRecordFactory.id(
                                KraftRemoveAccessControlEntry.read(in, version).id()));
            case KraftDelegationToken.TYPE ->
                converted.setDelegationToken(token(KraftDelegationToken.read(in, version)));
            case KraftRemoveDelegationToken.TYPE ->
                converted.setDelegationToken(DelegationTokenEntry.newBuilder()
                        .setId(KraftRemoveDelegationToken.read(in, version).tokenId()));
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
        return Optional.of(converted.build());
    }

    private static PartitionRecord.Builder partition(KraftPartition partition) {
        return PartitionRecord.newBuilder()
                .setTopicId(MetadataRecordFactory.id(partition.topicId()))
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
        var converted = PartitionChangeRecord.newBuilder()
                .setTopicId(MetadataRecordFactory.id(change.topicId()))
                .setPartition(change.partitionId());
        nodes(change.replicas()).ifPresent(converted::setReplicas);
        nodes(change.isr()).ifPresent(converted::setIsr);
        nodes(change.eligibleLeaderReplicas()).ifPresent(converted::setEligibleLeaderReplicas);
        nodes(change.addingReplicas()).ifPresent(converted::setAddingReplicas);
        nodes(change.removingReplicas()).ifPresent(converted::setRemovingReplicas);
        return change.leader() == SAME_LEADER
                ? converted
                : converted.setLeader(change.leader()).setLeaderEpochBump(true);
    }

    private static Optional<IntList> nodes(@Nullable List<Integer> changed) {
        return Optional.ofNullable(changed)
                .map(ids -> IntList.newBuilder().addAllValues(ids).build());
    }

    private static MetadataRecord config(KraftConfig config) {
        return MetadataRecordFactory.config(
                config.resourceType(), config.resourceName(), config.name(), config.value());
    }

    private static ClientQuotaRecord.Builder quota(KraftClientQuota quota) {
        var converted = ClientQuotaRecord.newBuilder().setKey(quota.key());
        quota.entity()
                .forEach(part ->
                        converted.addEntity(MetadataRecordFactory.entity(part.entityType(), part.entityName())));
        return quota.remove() ? converted : converted.setValue(quota.value());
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
                .setId(MetadataRecordFactory.id(acl.id()))
                .setResourceType(acl.resourceType())
                .setResourceName(acl.resourceName())
                .setPatternType(acl.patternType())
                .setPrincipal(acl.principal())
                .setHost(acl.host())
                .setOperation(acl.operation())
                .setPermission(acl.permissionType());
    }

    private static DelegationTokenEntry.Builder token(KraftDelegationToken token) {
        DelegationTokenRecord converted = DelegationTokenRecord.newBuilder()
                .setOwner(token.owner())
                .setRequester(token.requester())
                .addAllRenewers(token.renewers())
                .setIssuedMs(token.issueTimestamp())
                .setMaxMs(token.maxTimestamp())
                .setExpiryMs(token.expirationTimestamp())
                .build();
        return DelegationTokenEntry.newBuilder().setId(token.tokenId()).setValue(converted);
    }
}
