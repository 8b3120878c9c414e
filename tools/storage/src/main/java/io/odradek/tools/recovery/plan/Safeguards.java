package io.odradek.tools.recovery.plan;

import io.odradek.common.id.ReservedTopics;
import io.odradek.tools.transfer.plan.MetadataRecordFactory;
import io.odradek.tools.transfer.plan.RetentionDefaults;
import io.odradek.tools.transfer.plan.TransferFindings;
import io.odradek.wire.control.metadata.AclRecord;
import io.odradek.wire.control.metadata.ConfigRecord;
import io.odradek.wire.control.metadata.MetadataRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Replaces lost or possibly outdated configs and ACLs by ones that delete no record and grant no access, and reports
 * what the operator has to restore.
 */
record Safeguards(SurveyedCluster cluster, BaseMetadata base, TransferFindings findings) {
    static final String MIN_ISR = "min.insync.replicas";
    static final String ALLOW_EVERYONE = "allow.everyone.if.no.acl.found";

    /** An ACL for this principal makes a resource one that has ACLs, without affecting any real user. */
    private static final String PLACEHOLDER = "User:odradek-recovery";

    private static final Map<String, String> KEEP_EVERYTHING = new TreeMap<>(RetentionDefaults.KEEP_EVERYTHING);

    // Kafka's codes.
    private static final int ACL_TOPIC = 2;
    private static final int ACL_CLUSTER = 4;
    private static final int ACL_LAST_RESOURCE_TYPE = 7;
    private static final int ACL_LITERAL = 3;
    private static final int ACL_ALL = 2;
    private static final int ACL_DENY = 2;

    /** To be replayed after the surviving configs and ACLs. */
    List<MetadataRecord> records(List<RecoveredTopic> topics) {
        List<MetadataRecord> records = new ArrayList<>();
        if (!base.exists()) {
            findings.skipped()
                    .add("ACLs, SCRAM users, delegation tokens, quotas, and the dynamic configs of brokers and groups");
            findings.skipped()
                    .add("partition counts and replication factors: they are inferred from the directories, and are"
                            + " too low if a disk is missing");
            findings.skipped().add("feature levels: the cluster gets those of a new one");
            records.add(MetadataRecordFactory.config(
                    MetadataRecordFactory.BROKER,
                    "",
                    MIN_ISR,
                    Integer.toString(cluster.highestSetting(MIN_ISR).orElse(1))));
        } else if (!base.hasCurrentSettings()) {
            findings.skipped()
                    .add(
                            "changes to configs, ACLs, users and quotas after offset %d: no copy of the metadata is known to be current"
                                    .formatted(base.offset()));
        }
        topicConfigs(topics, records);
        if (cluster.settings(ALLOW_EVERYONE).anyMatch(value -> !value.equalsIgnoreCase("false"))) {
            placeholderAcls(topics, records);
        }
        return records;
    }

    private void topicConfigs(List<RecoveredTopic> topics, List<MetadataRecord> records) {
        Map<String, String> overridden = base.records().stream()
                .map(MetadataRecord::getConfig)
                .filter(config -> config.getResourceType() == MetadataRecordFactory.TOPIC
                        && KEEP_EVERYTHING.containsKey(config.getKey()))
                .collect(Collectors.groupingBy(
                        ConfigRecord::getResourceName,
                        Collectors.mapping(
                                config -> config.getKey() + "=" + config.getValue(), Collectors.joining(" "))));
        for (RecoveredTopic topic : topics) {
            Optional<Map<String, String>> known = topic.name().equals(ReservedTopics.SCHEMAS)
                    ? Optional.of(Map.of("cleanup.policy", "compact"))
                    : InternalTopic.named(topic.name()).map(kind -> kind.configs(cluster));
            if (topic.hasConfigs() && (base.hasCurrentSettings() || known.isPresent())) {
                continue;
            }
            known.orElse(KEEP_EVERYTHING)
                    .forEach((key, value) -> records.add(
                            MetadataRecordFactory.config(MetadataRecordFactory.TOPIC, topic.name(), key, value)));
            if (known.isEmpty()) {
                String hint = topic.hasConfigs()
                        ? "; the metadata had " + overridden.getOrDefault(topic.name(), "the defaults")
                        : wasCompacted(topic) ? "; it has been compacted before" : "";
                findings.skipped()
                        .add("the %sconfigs of topic %s: retention and compaction are suspended%s"
                                .formatted(topic.hasConfigs() ? "latest " : "", topic.name(), hint));
            }
        }
    }

    private static boolean wasCompacted(RecoveredTopic topic) {
        return topic.replicas().stream()
                .anyMatch(
                        replica -> replica.log().getCleanedTo() > replica.log().getStartOffset());
    }

    private void placeholderAcls(List<RecoveredTopic> topics, List<MetadataRecord> records) {
        int before = records.size();
        if (base.hasCurrentSettings()) {
            topics.stream()
                    .filter(topic -> !topic.hasConfigs())
                    .forEach(topic -> records.add(placeholder(ACL_TOPIC, topic.name())));
        } else {
            for (int type = ACL_TOPIC; type <= ACL_LAST_RESOURCE_TYPE; type++) {
                records.add(placeholder(type, type == ACL_CLUSTER ? "kafka-cluster" : "*"));
            }
        }
        if (records.size() > before) {
            findings.notes()
                    .add(
                            "%s would open the resources whose ACLs may be lost, so they get an ACL for %s; remove it once you have restored theirs"
                                    .formatted(ALLOW_EVERYONE, PLACEHOLDER));
        }
    }

    private static MetadataRecord placeholder(int resourceType, String name) {
        return MetadataRecord.newBuilder()
                .setAcl(AclRecord.newBuilder()
                        .setId(MetadataRecordFactory.id(
                                MetadataRecordFactory.derived(PLACEHOLDER + "/" + resourceType + "/" + name)))
                        .setResourceType(resourceType)
                        .setResourceName(name)
                        .setPatternType(ACL_LITERAL)
                        .setPrincipal(PLACEHOLDER)
                        .setHost("*")
                        .setOperation(ACL_ALL)
                        .setPermission(ACL_DENY))
                .build();
    }
}
