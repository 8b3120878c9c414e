package io.odradek.controller.image.event;

import io.odradek.common.history.EventKind;
import io.odradek.common.history.HistoryEvent;
import io.odradek.common.history.HistorySink;
import io.odradek.common.history.HistorySubject;
import io.odradek.controller.image.ClusterImage;
import io.odradek.wire.control.metadata.BatchCause;
import io.odradek.wire.control.metadata.FeatureRecord;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import java.util.List;

/** Derives the events of one committed metadata batch, in the order of its records. */
public final class MetadataEvents {
    private MetadataEvents() {}

    /**
     * The batch as a sink receives it. This takes constant time, because the sink derives the events on its own thread.
     *
     * @param after the result of applying {@code records} to {@code before}
     */
    public static HistorySink.MetadataChange change(
            ClusterImage before, ClusterImage after, List<MetadataRecord> records, BatchCause cause, long timeMs) {
        return new HistorySink.MetadataChange(
                before.offset(),
                after.offset(),
                timeMs,
                records.size(),
                () -> of(before, after, records, BatchCauses.fromProto(cause), timeMs));
    }

    public static List<HistoryEvent> of(
            ClusterImage before, ClusterImage after, List<MetadataRecord> records, BatchCauses causes, long timeMs) {
        BatchEvents batch = new BatchEvents(before, after, causes, timeMs);
        BrokerEvents brokers = new BrokerEvents(batch);
        TopicEvents topics = new TopicEvents(batch);
        PartitionEvents partitions = new PartitionEvents(batch);
        ConfigEvents configs = new ConfigEvents(batch);
        AccessEvents access = new AccessEvents(batch);
        for (int position = 0; position < records.size(); position++) {
            MetadataRecord record = records.get(position);
            switch (record.getRecordCase()) {
                case FEATURE -> feature(batch, record.getFeature());
                case BROKER_REGISTRATION ->
                    brokers.registered(record.getBrokerRegistration().getBrokerId());
                case BROKER_CHANGE -> brokers.changed(record.getBrokerChange());
                case UNREGISTER_BROKER ->
                    brokers.unregistered(record.getUnregisterBroker().getBrokerId());
                case TOPIC -> topics.created(record.getTopic());
                case REMOVE_TOPIC -> topics.deleted(record.getRemoveTopic());
                case PARTITION -> topics.partitionCreated(record.getPartition());
                case PARTITION_CHANGE -> partitions.changed(record.getPartitionChange(), position);
                case CONFIG -> configs.changed(record.getConfig());
                case DELEGATION_TOKEN ->
                    access.token(record.getDelegationToken().getId());
                case TIERING -> new TieringEvents(batch).changed(record.getTiering());
                case TABLE -> new TableEvents(batch).changed(record.getTable().getName());
                case CLIENT_QUOTA -> access.quota(record.getClientQuota());
                case SCRAM -> access.scram(record.getScram());
                case ACL -> access.aclCreated(record.getAcl());
                case REMOVE_ACL -> access.aclDeleted(record.getRemoveAcl());
                case CLUSTER,
                        PRODUCER_IDS,
                        REQUIRED_FEATURE,
                        DELETED_TOPIC,
                        DELETED_TOPIC_DEFAULT,
                        MIRROR,
                        HISTORY_ID,
                        SCHEMA_LOSSES,
                        RECORD_NOT_SET -> {}
            }
        }
        if (records.stream().anyMatch(record -> record.hasDeletedTopic() || record.hasDeletedTopicDefault())) {
            new DeletedTopicEvents(batch).derive();
        }
        new MirrorEvents(batch).derive(records);
        return batch.events();
    }

    private static void feature(BatchEvents batch, FeatureRecord record) {
        int old = batch.before().features().getOrDefault(record.getName(), 0);
        if (old != record.getLevel()) {
            batch.add(batch.event(EventKind.FEATURE_CHANGED, HistorySubject.CLUSTER)
                    .change(record.getName() + "=" + old, record.getName() + "=" + record.getLevel()));
        }
    }
}
