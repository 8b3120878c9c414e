package io.odradek.tools.recovery.plan;

import com.google.protobuf.InvalidProtocolBufferException;
import io.odradek.common.id.KafkaUuid;
import io.odradek.tools.transfer.plan.MetadataRecordFactory;
import io.odradek.tools.transfer.plan.TransferFindings;
import io.odradek.wire.control.metadata.ConfigRecord;
import io.odradek.wire.control.metadata.MetadataRecord;
import io.odradek.wire.control.metadata.Uuid;
import io.odradek.wire.control.tiering.RemoteLogHeadRecord;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Carries the metadata of tiered storage, which is stored as configs, into a recovered cluster; see tiered_storage.proto.
 * The metadata offsets and broker epochs in it stay as they are, because the recovered ones are higher.
 */
final class RecoveredRemoteLogs {

    private static final String TOPIC_PREFIX = "tiered-storage/topic/";
    private static final String SUPPORT = "tiered-storage/support";
    private static final long UNKNOWN_END = -1;

    private final Map<Uuid, Integer> partitionCounts;
    private final RetainedTopics retained;
    private final TransferFindings findings;
    private final Set<Uuid> withHeads = new HashSet<>();

    /** @param partitionCounts of the recovered topics */
    RecoveredRemoteLogs(Map<Uuid, Integer> partitionCounts, RetainedTopics retained, TransferFindings findings) {
        this.partitionCounts = partitionCounts;
        this.retained = retained;
        this.findings = findings;
    }

    /**
     * The record as the recovered cluster needs it; empty if it must be left out. The remote log of a partition that is
     * not recovered gets no purge task, because the recovery only infers that its topic was deleted.
     */
    Optional<MetadataRecord> recover(MetadataRecord record) {
        ConfigRecord config = record.getConfig();
        if (config.getResourceType() != MetadataRecordFactory.BROKER
                || !config.getResourceName().startsWith(TOPIC_PREFIX)) {
            // Support belongs to a registration, and all brokers register again.
            return config.getResourceName().equals(SUPPORT) ? Optional.empty() : Optional.of(record);
        }
        Uuid topic = MetadataRecordFactory.id(
                KafkaUuid.parse(config.getResourceName().substring(TOPIC_PREFIX.length())));
        RemoteLogHeadRecord head = parse(config);
        @Nullable Integer count = partitionCounts.get(topic);
        if (count == null ? !retained.isRestorable(topic) : Integer.parseInt(config.getKey()) >= count) {
            findings.skipped()
                    .add("the objects in %s: their partition is not recovered, and they stay in the bucket"
                            .formatted(head.getDirectory()));
            return Optional.empty();
        }
        withHeads.add(topic);
        // The head may be outdated, so a local log that starts after it no longer shows that records were deleted.
        byte[] value = head.toBuilder().setUntieredEnd(UNKNOWN_END).build().toByteArray();
        return Optional.of(record.toBuilder()
                .setConfig(config.toBuilder().setValue(Base64.getEncoder().encodeToString(value)))
                .build());
    }

    /** Keeps topics tiered whose configs are lost; otherwise all their records would be copied to the brokers. */
    List<MetadataRecord> configs(List<RecoveredTopic> topics) {
        return topics.stream()
                .filter(topic -> !topic.hasConfigs() && withHeads.contains(topic.id()))
                .map(topic -> MetadataRecordFactory.config(
                        MetadataRecordFactory.TOPIC, topic.name(), "remote.storage.enable", "true"))
                .toList();
    }

    private static RemoteLogHeadRecord parse(ConfigRecord config) {
        try {
            return RemoteLogHeadRecord.parseFrom(Base64.getDecoder().decode(config.getValue()));
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("A snapshot has the invalid record " + config.getResourceName(), e);
        }
    }
}
