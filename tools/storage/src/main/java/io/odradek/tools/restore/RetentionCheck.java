package io.odradek.tools.restore;

import io.odradek.tools.cli.CommandException;
import io.odradek.tools.transfer.plan.MetadataRecordFactory;
import io.odradek.tools.transfer.plan.RetentionDefaults;
import io.odradek.wire.control.backup.BackupIndex;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** Refuses a broker whose defaults would delete restored records or group offsets that the old cluster kept. */
record RetentionCheck(RestorePlan plan, RestoredGroups groups, Instant now) {

    void check(TargetNode node) {
        if (!node.storage().isBroker()) {
            return;
        }
        var defaults = new RetentionDefaults(List.of(
                plan.configs(MetadataRecordFactory.BROKER, Integer.toString(node.id())),
                plan.configs(MetadataRecordFactory.BROKER, ""),
                node.properties()));
        Map<String, String> recorded = index().getRetentionDefaultsMap();
        if (recorded.isEmpty()) {
            requireConfigured(defaults, node);
        } else {
            new RetentionDefaults(List.of(recorded)).requireKeptBy(defaults, node.config());
        }
        requireTimeToResume(defaults, node);
    }

    private void requireConfigured(RetentionDefaults defaults, TargetNode node) {
        for (RestorePlan.Topic topic : plan.topics().values()) {
            if (topic.logs().isEmpty()) {
                continue;
            }
            Map<String, String> own = plan.configs(MetadataRecordFactory.TOPIC, topic.name());
            String policy = own.getOrDefault("cleanup.policy", defaults.value(RetentionDefaults.CLEANUP_POLICY));
            boolean knowsPolicy = own.containsKey("cleanup.policy")
                    || defaults.configured(RetentionDefaults.CLEANUP_POLICY).isPresent();
            boolean knowsRetention = own.containsKey("retention.ms")
                    || defaults.configured(RetentionDefaults.RETENTION_MS).isPresent();
            if (!knowsPolicy || (policy.contains("delete") && !knowsRetention)) {
                throw new CommandException(
                        "Topic %s uses the brokers' default retention, which this backup does not record, so nothing was changed. Set %s and %s in %s to the old cluster's values; log.retention.ms=-1 and log.cleanup.policy=delete keep all records."
                                .formatted(
                                        topic.name(),
                                        RetentionDefaults.RETENTION_MS,
                                        RetentionDefaults.CLEANUP_POLICY,
                                        node.config()));
            }
        }
    }

    /** The offsets age from the backup on, and a group that has lost them starts at the end by default. */
    private void requireTimeToResume(RetentionDefaults defaults, TargetNode node) {
        String retention = defaults.value(RetentionDefaults.OFFSETS_MINUTES);
        long ageMinutes =
                Duration.between(Instant.ofEpochMilli(index().getTimeMs()), now).toMinutes();
        if (groups.offsetCount() > 0 && retention.matches("\\d{1,10}") && Long.parseLong(retention) < 2 * ageMinutes) {
            throw new CommandException(
                    "The backup is %d minutes old, so its group offsets could expire before the consumers return, and nothing was changed. Set %s=%d or more in %s."
                            .formatted(
                                    ageMinutes,
                                    RetentionDefaults.OFFSETS_MINUTES,
                                    2 * ageMinutes + Long.parseLong(retention),
                                    node.config()));
        }
    }

    private BackupIndex index() {
        return plan.backup().index();
    }
}
