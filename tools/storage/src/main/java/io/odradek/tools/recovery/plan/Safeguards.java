package io.odradek.tools.recovery.plan;

import io.odradek.common.id.ReservedTopics;
import io.odradek.tools.transfer.plan.MetadataRecordFactory;
import io.odradek.tools.transfer.plan.RetentionDefaults;
import io.odradek.tools.transfer.plan.TransferFindings;
import io.odradek.wire.control.metadata.AclRecord;
import io.odradek.wire.control.metadata.ConfigRecord;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Replaces lost or possibly outdated configs and ACLs by ones that delete no record and grant no access, and reports
 * what the operator has to restore. The directories cannot correct these settings.
 *
 * @param current whether the settings in {@code base} count as the latest
 */
record Safeguards(SurveyedCluster cluster, BaseMetadata base, boolean current, TransferFindings findings) {
    static final String MIN_ISR = "min.insync.replicas";
    static final String ALLOW_EVERYONE = "allow.everyone.if.no.acl.found";

    /** An ACL for this principal makes a resource one that has ACLs, without affecting any real user. */
    private static final String PLACEHOLDER = "User:odradek-recovery";

    private static final String EVERYONE = "User:*";

    private static final Map<String, String> KEEP_EVERYTHING = new TreeMap<>(RetentionDefaults.KEEP_EVERYTHING);

    // Kafka's codes.
    private static final int ACL_TOPIC = 2;
    private static final int ACL_CLUSTER = 4;
    private static final int ACL_LAST_RESOURCE_TYPE = 7;
    private static final int ACL_LITERAL = 3;
    private static final int ACL_ALL = 2;
    private static final int ACL_DENY = 2;

    /** Whether the record is a credential that may have been revoked. */
    boolean withholds(MetadataRecord record) {
        return !current && (record.hasScram() || record.hasDelegationToken());
    }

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
        } else if (!current) {
            findings.skipped()
                    .add(
                            "changes to configs, ACLs, users and quotas after offset %d: no copy of the metadata is known to be current. If you know that there were none, pass --trust-metadata"
                                    .formatted(base.offset()));
        }
        base.records().stream()
                .filter(this::withholds)
                .map(record -> record.hasScram()
                        ? "the SCRAM credentials of user " + record.getScram().getUser()
                        : "the delegation tokens")
                .forEach(what -> findings.skipped().add(what + ": they may have been revoked"));
        topicConfigs(topics, records);
        if (!current && base.records().stream().anyMatch(MetadataRecord::hasAcl)) {
            records.addAll(denyAllResources(EVERYONE));
            findings.skipped()
                    .add(
                            "the latest ACLs: only super.users have access until you have checked them with kafka-acls.sh --list, and have run kafka-acls.sh --remove --deny-principal 'User:*' --operation All --cluster --topic '*' --group '*' --transactional-id '*' --delegation-token '*' --user-principal '*'");
        } else if (cluster.settings(ALLOW_EVERYONE).anyMatch(value -> !value.equalsIgnoreCase("false"))) {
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
            if (topic.hasConfigs()
                    && (current || InternalTopic.named(topic.name()).isPresent())) {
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
        if (current) {
            topics.stream()
                    .filter(topic -> !topic.hasConfigs())
                    .forEach(topic -> records.add(deny(PLACEHOLDER, ACL_TOPIC, topic.name())));
        } else {
            records.addAll(denyAllResources(PLACEHOLDER));
        }
        if (records.size() > before) {
            findings.notes()
                    .add(
                            "%s would open the resources whose ACLs may be lost, so they get an ACL for %s; remove it once you have restored theirs"
                                    .formatted(ALLOW_EVERYONE, PLACEHOLDER));
        }
    }

    private static List<MetadataRecord> denyAllResources(String principal) {
        return IntStream.rangeClosed(ACL_TOPIC, ACL_LAST_RESOURCE_TYPE)
                .mapToObj(type -> deny(principal, type, type == ACL_CLUSTER ? "kafka-cluster" : "*"))
                .toList();
    }

    private static MetadataRecord deny(String principal, int resourceType, String name) {
        return MetadataRecord.newBuilder()
                .setAcl(AclRecord.newBuilder()
                        .setId(MetadataRecordFactory.id(
                                MetadataRecordFactory.derived(principal + "/" + resourceType + "/" + name)))
                        .setResourceType(resourceType)
                        .setResourceName(name)
                        .setPatternType(ACL_LITERAL)
                        .setPrincipal(principal)
                        .setHost("*")
                        .setOperation(ACL_ALL)
                        .setPermission(ACL_DENY))
                .build();
    }
}
