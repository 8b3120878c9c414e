package io.odradek.tools.transfer.kraft;

import io.odradek.tools.transfer.plan.MetadataRecordFactory;
import io.odradek.wire.codec.Message;
import io.odradek.wire.codec.WireWriter;
import io.odradek.wire.control.metadata.AclRecord;
import io.odradek.wire.control.metadata.BrokerRegistrationRecord;
import io.odradek.wire.control.metadata.ClientQuotaRecord;
import io.odradek.wire.control.metadata.ConfigRecord;
import io.odradek.wire.control.metadata.DelegationTokenRecord;
import io.odradek.wire.control.metadata.PartitionRecord;
import io.odradek.wire.control.metadata.ScramRecord;
import io.odradek.wire.control.metadata.Uuid;
import io.odradek.wire.control.metadatalog.DelegationTokenEntry;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import io.odradek.wire.kraft.KraftAccessControlEntry;
import io.odradek.wire.kraft.KraftClientQuota;
import io.odradek.wire.kraft.KraftConfig;
import io.odradek.wire.kraft.KraftDelegationToken;
import io.odradek.wire.kraft.KraftFeatureLevel;
import io.odradek.wire.kraft.KraftPartition;
import io.odradek.wire.kraft.KraftProducerIds;
import io.odradek.wire.kraft.KraftRegisterBroker;
import io.odradek.wire.kraft.KraftTopic;
import io.odradek.wire.kraft.KraftUserScramCredential;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.UUID;

/** Serializes an Odradek metadata record of an export plan as a KRaft metadata record. Stateless. */
final class KraftRecordEncoder {

    private static final int WITH_LOG_DIRS = 3;
    private static final int WITH_ELIGIBLE_LEADERS = 2;

    /** Frame version, record type and record version, each a one-byte varint. */
    private static final int HEADER_BYTES = 3;

    private KraftRecordEncoder() {}

    /**
     * @param eligibleLeaders whether the cluster has eligible leader replicas (KIP-966) enabled
     */
    static ByteBuffer write(MetadataRecord record, boolean eligibleLeaders) {
        return switch (record.getRecordCase()) {
            case FEATURE ->
                framed(
                        KraftFeatureLevel.TYPE,
                        0,
                        new KraftFeatureLevel(record.getFeature().getName(), (short)
                                record.getFeature().getLevel()));
            case BROKER_REGISTRATION -> broker(record.getBrokerRegistration());
            case TOPIC ->
                framed(
                        KraftTopic.TYPE,
                        0,
                        new KraftTopic(
                                record.getTopic().getName(),
                                MetadataRecordFactory.id(record.getTopic().getTopicId())));
            case PARTITION -> partition(record.getPartition(), eligibleLeaders);
            case CONFIG -> config(record.getConfig());
            case DELEGATION_TOKEN -> token(record.getDelegationToken());
            case PRODUCER_IDS ->
                framed(
                        KraftProducerIds.TYPE,
                        0,
                        new KraftProducerIds(-1, -1, record.getProducerIds().getNextProducerId()));
            case CLIENT_QUOTA -> quota(record.getClientQuota());
            case SCRAM -> scram(record.getScram());
            case ACL -> acl(record.getAcl());
            case CLUSTER,
                    REQUIRED_FEATURE,
                    BROKER_CHANGE,
                    UNREGISTER_BROKER,
                    REMOVE_TOPIC,
                    PARTITION_CHANGE,
                    REMOVE_ACL,
                    DELETED_TOPIC,
                    DELETED_TOPIC_DEFAULT,
                    TIERING,
                    MIRROR,
                    TABLE,
                    HISTORY_ID,
                    SCHEMA_LOSSES,
                    RECORD_NOT_SET ->
                throw new IllegalArgumentException(
                        "unexpected record type in an export plan: " + record.getRecordCase());
        };
    }

    private static ByteBuffer broker(BrokerRegistrationRecord broker) {
        return framed(
                KraftRegisterBroker.TYPE,
                WITH_LOG_DIRS,
                KraftRegisterBroker.builder()
                        .brokerId(broker.getBrokerId())
                        .brokerEpoch(broker.getBrokerEpoch())
                        .rack(null)
                        .fenced(true)
                        .logDirs(ids(broker.getLogDirsList()))
                        .build());
    }

    private static ByteBuffer partition(PartitionRecord source, boolean eligibleLeaders) {
        List<Integer> complete = source.getEligibleLeaderReplicasList();
        return framed(
                KraftPartition.TYPE,
                WITH_ELIGIBLE_LEADERS,
                KraftPartition.builder()
                        .topicId(MetadataRecordFactory.id(source.getTopicId()))
                        .partitionId(source.getPartition())
                        .replicas(source.getReplicasList())
                        .addingReplicas(source.getAddingReplicasList())
                        .removingReplicas(source.getRemovingReplicasList())
                        .isr(eligibleLeaders ? List.of() : complete)
                        .eligibleLeaderReplicas(eligibleLeaders ? complete : null)
                        .leader(source.getLeader())
                        .leaderEpoch(source.getLeaderEpoch())
                        .partitionEpoch(source.getPartitionEpoch())
                        .directories(ids(source.getDirectoriesList()))
                        .build());
    }

    private static List<UUID> ids(List<Uuid> ids) {
        return ids.stream().map(MetadataRecordFactory::id).toList();
    }

    private static ByteBuffer token(DelegationTokenEntry entry) {
        DelegationTokenRecord token = entry.getValue();
        return framed(
                KraftDelegationToken.TYPE,
                0,
                new KraftDelegationToken(
                        token.getOwner(),
                        token.getRequester(),
                        token.getRenewersList(),
                        token.getIssuedMs(),
                        token.getMaxMs(),
                        token.getExpiryMs(),
                        entry.getId()));
    }

    private static ByteBuffer config(ConfigRecord config) {
        return framed(
                KraftConfig.TYPE,
                0,
                new KraftConfig(
                        (byte) config.getResourceType(), config.getResourceName(), config.getKey(), config.getValue()));
    }

    private static ByteBuffer quota(ClientQuotaRecord quota) {
        var entity = quota.getEntityList().stream()
                .map(part -> new KraftClientQuota.EntityData(part.getType(), part.hasName() ? part.getName() : null))
                .toList();
        return framed(KraftClientQuota.TYPE, 0, new KraftClientQuota(entity, quota.getKey(), quota.getValue(), false));
    }

    private static ByteBuffer scram(ScramRecord user) {
        return framed(
                KraftUserScramCredential.TYPE,
                0,
                new KraftUserScramCredential(
                        user.getUser(),
                        (byte) user.getMechanism(),
                        user.getSalt().asReadOnlyByteBuffer(),
                        user.getStoredKey().asReadOnlyByteBuffer(),
                        user.getServerKey().asReadOnlyByteBuffer(),
                        user.getIterations()));
    }

    private static ByteBuffer acl(AclRecord acl) {
        return framed(
                KraftAccessControlEntry.TYPE,
                0,
                new KraftAccessControlEntry(
                        MetadataRecordFactory.id(acl.getId()),
                        (byte) acl.getResourceType(),
                        acl.getResourceName(),
                        (byte) acl.getPatternType(),
                        acl.getPrincipal(),
                        acl.getHost(),
                        (byte) acl.getOperation(),
                        (byte) acl.getPermission()));
    }

    private static ByteBuffer framed(short type, int version, Message message) {
        ByteBuffer bytes = ByteBuffer.allocate(HEADER_BYTES + message.size((short) version));
        bytes.put((byte) KraftReplay.FRAME_VERSION).put((byte) type).put((byte) version);
        message.write(new WireWriter(bytes), (short) version);
        return bytes.flip();
    }
}
