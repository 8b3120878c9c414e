package io.odradek.controller.image.event;

import io.odradek.common.history.EventKind;
import io.odradek.common.history.HistoryEvent;
import io.odradek.common.history.HistorySubject;
import io.odradek.controller.image.BucketLayout;
import io.odradek.controller.image.TopicImage;
import io.odradek.controller.image.Uuids;
import io.odradek.controller.image.tiering.RemoteLogHead;
import io.odradek.controller.image.tiering.RemoteLogId;
import io.odradek.controller.image.tiering.StoreVerification;
import io.odradek.wire.control.metadatalog.TieringEntry;
import org.jspecify.annotations.Nullable;

/** Derives the events of tiered storage. Uploads and backups are routine, and have none. */
record TieringEvents(BatchEvents batch) {

    void changed(TieringEntry entry) {
        switch (entry.getEntryCase()) {
            case HEAD ->
                head(new RemoteLogId(
                        Uuids.fromProto(entry.getHead().getTopicId()),
                        entry.getHead().getPartition()));
            case PURGE ->
                purge(entry.getPurge().getDirectory(), entry.getPurge().hasValue());
            case VERIFICATION -> verification(entry.getVerification().getBrokerId());
            case STORE_ID -> storeId(entry.getStoreId().getValue());
            default -> {}
        }
    }

    private void storeId(String id) {
        if (!id.isEmpty() && !id.equals(batch.before().tiering().storeId())) {
            batch.add(batch.event(EventKind.STORE_ID_ASSIGNED, HistorySubject.CLUSTER)
                    .change("", BucketLayout.of(batch.after()).root()));
        }
    }

    /** The heads of a deleted topic have no events; its purge task has one. */
    private void head(RemoteLogId log) {
        @Nullable RemoteLogHead old = batch.before().tiering().head(log.topicId(), log.partition());
        @Nullable RemoteLogHead now = batch.after().tiering().head(log.topicId(), log.partition());
        @Nullable TopicImage topic = batch.after().topics().get(log.topicId());
        if (topic == null) {
            return;
        }
        if (old == null && now != null) {
            batch.add(event(EventKind.REMOTE_LOG_ACTIVATED, topic, log)
                    .change("", now.directory() + " at offset " + now.startOffset()));
        } else if (old != null && now == null) {
            batch.add(event(EventKind.REMOTE_LOG_REMOVED, topic, log)
                    .change(
                            "%d objects with %d bytes, up to offset %d"
                                    .formatted(
                                            old.manifest().objectCount(),
                                            old.manifest().bytes(),
                                            old.endOffset()),
                            ""));
        }
    }

    private HistoryEvent.Builder event(EventKind kind, TopicImage topic, RemoteLogId log) {
        return batch.event(kind, HistorySubject.topic(topic.name())).partition(log.partition());
    }

    private void purge(String directory, boolean scheduled) {
        batch.add(
                scheduled
                        ? batch.event(EventKind.REMOTE_PURGE_SCHEDULED, HistorySubject.CLUSTER)
                                .change("", directory)
                        : batch.event(EventKind.REMOTE_PURGE_COMPLETED, HistorySubject.CLUSTER)
                                .change(directory, ""));
    }

    private void verification(int broker) {
        @Nullable
        StoreVerification old = batch.before().tiering().verifications().get(broker);
        @Nullable
        StoreVerification now = batch.after().tiering().verifications().get(broker);
        if (now != null && (old == null || old.verified() != now.verified())) {
            // The reason can name the bucket and the endpoint.
            batch.add(
                    now.verified()
                            ? batch.event(EventKind.STORE_VERIFIED, HistorySubject.broker(broker))
                            : batch.event(EventKind.STORE_UNVERIFIED, HistorySubject.broker(broker))
                                    .change("", now.reason())
                                    .showsConfig());
        }
    }
}
