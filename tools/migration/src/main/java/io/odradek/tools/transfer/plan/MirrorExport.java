package io.odradek.tools.transfer.plan;

import com.google.protobuf.InvalidProtocolBufferException;
import io.odradek.common.id.KafkaUuid;
import io.odradek.tools.cli.CommandException;
import io.odradek.wire.control.metadata.ConfigRecord;
import io.odradek.wire.control.metadata.MetadataRecord;
import io.odradek.wire.control.mirror.MirrorPhase;
import io.odradek.wire.control.mirror.MirrorTopicRecord;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** What an export does about cluster mirrors, which Apache Kafka does not have. Stateless. */
final class MirrorExport {
    /** The metadata of mirrors is stored as configs of brokers with such names; see mirror.proto. */
    private static final String METADATA = "mirror/";

    private static final String BY_NAME = METADATA + "name/";
    private static final String BY_TOPIC = METADATA + "topic/";
    private static final int NAMES_MAX = 20;

    private MirrorExport() {}

    /** Until its stop, a mirror topic has the source's open transactions, and producer ids that may be assigned again. */
    static void requireStoppedTopics(List<MetadataRecord> metadata) {
        Set<String> unstopped = metadata.stream()
                .map(MetadataRecord::getConfig)
                .filter(setting ->
                        isMetadata(setting, BY_TOPIC) && setting.getKey().equals("topic"))
                .filter(setting -> phase(setting) != MirrorPhase.STOPPED)
                .map(ConfigRecord::getResourceName)
                .collect(Collectors.toSet());
        List<String> names = metadata.stream()
                .filter(MetadataRecord::hasTopic)
                .map(MetadataRecord::getTopic)
                .filter(topic ->
                        unstopped.contains(BY_TOPIC + KafkaUuid.print(MetadataRecordFactory.id(topic.getTopicId()))))
                .map(topic -> topic.getName())
                .sorted()
                .toList();
        if (!names.isEmpty()) {
            throw new CommandException(
                    "These topics are still mirrored from another cluster, so nothing was written: %s%s. Start Odradek, stop them with kafka-cluster-mirrors.sh --stop, and export again."
                            .formatted(
                                    String.join(", ", names.subList(0, Math.min(names.size(), NAMES_MAX))),
                                    names.size() > NAMES_MAX ? " and " + (names.size() - NAMES_MAX) + " more" : ""));
        }
    }

    private static MirrorPhase phase(ConfigRecord setting) {
        try {
            return MirrorTopicRecord.parseFrom(Base64.getDecoder().decode(setting.getValue()))
                    .getPhase();
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException(
                    "The metadata log has a malformed record for " + setting.getResourceName(), e);
        }
    }

    /** Returns the dynamic configs without the metadata of mirrors, which includes the sources' passwords. */
    static List<ConfigRecord> without(List<ConfigRecord> settings, TransferFindings findings) {
        settings.stream()
                .filter(setting -> isMetadata(setting, BY_NAME))
                .map(setting -> setting.getResourceName().substring(BY_NAME.length()))
                .distinct()
                .forEach(name -> findings.skipped()
                        .add("the mirror " + name + ": Apache Kafka has no cluster mirrors; its topics stay"));
        return settings.stream()
                .filter(setting -> !isMetadata(setting, METADATA))
                .toList();
    }

    private static boolean isMetadata(ConfigRecord setting, String prefix) {
        return setting.getResourceType() == MetadataRecordFactory.BROKER
                && setting.getResourceName().startsWith(prefix);
    }
}
