package io.odradek.tools.transfer.plan;

import io.odradek.wire.control.metadata.ConfigRecord;
import io.odradek.wire.control.metadata.PartitionRecord;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;

/**
 * Warns about partitions that could lose records after an export: with unclean leader election enabled, Apache Kafka
 * elects whichever broker starts first, even if its replica is incomplete. Stateless.
 */
public final class UncleanElectionCheck {

    private static final String KEY = "unclean.leader.election.enable";

    private UncleanElectionCheck() {}

    /** @param staticConfig the new node's {@code server.properties} */
    public static void check(List<MetadataRecord> plan, Properties staticConfig, TransferFindings findings) {
        boolean enabledByDefault =
                Boolean.parseBoolean(staticConfig.getProperty(KEY, "").strip());
        Map<String, Boolean> byTopic = new HashMap<>();
        for (MetadataRecord record : plan) {
            ConfigRecord config = record.getConfig();
            if (config.getKey().equals(KEY) && config.getResourceType() == MetadataRecordFactory.TOPIC) {
                byTopic.put(config.getResourceName(), Boolean.parseBoolean(config.getValue()));
            } else if (config.getKey().equals(KEY)) {
                enabledByDefault |= Boolean.parseBoolean(config.getValue());
            }
        }
        String topic = "";
        for (MetadataRecord record : plan) {
            topic = record.hasTopic() ? record.getTopic().getName() : topic;
            PartitionRecord partition = record.getPartition();
            if (partition.getEligibleLeaderReplicasCount() < partition.getReplicasCount()
                    && byTopic.getOrDefault(topic, enabledByDefault)) {
                findings.losses()
                        .add("%s-%d: only %s have all its records, and %s lets Apache Kafka elect another"
                                .formatted(
                                        topic,
                                        partition.getPartition(),
                                        partition.getEligibleLeaderReplicasList(),
                                        KEY));
            }
        }
    }
}
