package io.odradek.controller.image.event;

import io.odradek.common.history.EventKind;
import io.odradek.common.history.HistorySubject;
import io.odradek.common.id.KafkaUuid;
import io.odradek.controller.image.DeletedTopic;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Derives the events of topics that were deleted and retained: the purge of the topic, or of one broker's replicas. */
record DeletedTopicEvents(BatchEvents batch) {

    /** Compares the images, because one purge takes several records. */
    void derive() {
        for (DeletedTopic old : batch.before().deletedTopics().allRetained()) {
            @Nullable DeletedTopic now = batch.after().deletedTopics().byId().get(old.id());
            if (now == null) {
                batch.add(batch.event(EventKind.TOPIC_PURGED, HistorySubject.topic(old.name()))
                        .change("id " + KafkaUuid.print(old.id()), ""));
            } else {
                new TreeSet<>(now.replicas().keySet()).forEach(broker -> replicas(old, now, broker));
            }
        }
    }

    private void replicas(DeletedTopic old, DeletedTopic now, int broker) {
        Set<Integer> lost = new TreeSet<>(now.replicasOf(broker).missing());
        lost.removeAll(old.replicasOf(broker).missing());
        if (!lost.isEmpty()) {
            batch.add(batch.event(EventKind.RETAINED_REPLICAS_LOST, HistorySubject.topic(old.name()))
                    .change("partitions " + lost + " on broker " + broker, "")
                    .brokers(List.of(broker)));
        }
    }
}
