package io.odradek.tools.recovery.plan;

import com.google.protobuf.InvalidProtocolBufferException;
import io.odradek.tools.cli.CommandException;
import io.odradek.tools.recovery.plan.BaseMetadata.Freshness;
import io.odradek.tools.transfer.plan.TransferFindings;
import io.odradek.wire.control.metadata.BrokerRegistrationRecord;
import io.odradek.wire.control.metadata.Uuid;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import io.odradek.wire.control.recovery.MetadataCopy;
import io.odradek.wire.control.recovery.MetadataSource;
import io.odradek.wire.control.recovery.OmittedSecret;
import io.odradek.wire.control.recovery.RecoveryInventory;
import io.odradek.wire.offline.OfflineQuorum;
import io.odradek.wire.offline.RecoveryGeneration;
import io.odradek.wire.upgrade.StoredRecords;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Chooses among the controllers' logs and the brokers' copies. Blank controllers may have begun another history, with
 * any term and offset, so the history is chosen first: the one that describes most of the brokers' data.
 */
final class MetadataChoice {
    private static final Comparator<Source> BY_POSITION = Comparator.<Source>comparingInt(
                    source -> source.metadata.getTerm())
            .thenComparingLong(source -> source.metadata.getOffset())
            .thenComparing(Source::isLog);

    private record Source(int node, MetadataSource metadata) {
        boolean isLog() {
            return !metadata.getCopy();
        }

        String history() {
            return metadata.getHistoryId();
        }

        boolean isLegacy() {
            return history().equals(SurveyedCluster.LEGACY_HISTORY);
        }

        MetadataCopy content() {
            try {
                MetadataCopy stored = MetadataCopy.parseFrom(metadata.getContent());
                return stored.toBuilder()
                        .clearRecords()
                        .addAllRecords(StoredRecords.read(stored.getRecordsList()))
                        .build();
            } catch (InvalidProtocolBufferException e) {
                throw new CommandException(
                        "The inventory of node %d cannot be read: run --survey there again.".formatted(node), e);
            }
        }

        String describe() {
            return (isLog() ? "the log of controller " : "the copy on broker ") + node;
        }
    }

    private final SurveyedCluster cluster;
    private final TransferFindings findings;
    private final Map<Uuid, Long> topicWeights = new HashMap<>();
    private final Set<String> dataHistories = new HashSet<>();

    MetadataChoice(SurveyedCluster cluster, TransferFindings findings) {
        this.cluster = cluster;
        this.findings = findings;
        for (FoundReplica replica : cluster.replicas()) {
            if (replica.log().hasTopicId()) {
                topicWeights.merge(replica.log().getTopicId(), replica.log().getBytes() + 1, Long::sum);
                dataHistories.add(SurveyedCluster.history(replica.logDir()));
            }
        }
    }

    BaseMetadata choose(OfflineQuorum quorum) {
        List<Source> sources = ofBrokersHistory();
        if (sources.isEmpty()) {
            return BaseMetadata.NONE;
        }
        Source newest = Collections.max(sources, BY_POSITION);
        Optional<Source> log = sources.stream().filter(Source::isLog).max(BY_POSITION);
        List<Integer> voters =
                log.map(source -> source.metadata.getVotersList()).orElse(List.of());
        MetadataCopy content = newest.content();
        List<MetadataRecord> records = new ArrayList<>(content.getRecordsList());
        records.addAll(secrets(content.getOmittedList(), log, quorum));
        return new BaseMetadata(
                "%s, as of offset %d".formatted(newest.describe(), newest.metadata.getOffset()),
                newest.history(),
                newest.metadata.getOffset(),
                freshness(sources, newest, records, voters),
                voters,
                sources.stream()
                        .flatMap(source -> source.metadata.getTopicIdsList().stream())
                        .collect(Collectors.toSet()),
                records);
    }

    private List<Source> ofBrokersHistory() {
        List<Source> all = cluster.nodes().stream()
                .flatMap(node -> node.getSourcesList().stream().map(source -> new Source(node.getNodeId(), source)))
                .toList();
        Optional<Source> reference = all.stream()
                .filter(source -> topicWeights.isEmpty()
                        || weight(source) > 0
                        || (!source.isLegacy() && dataHistories.contains(source.history())))
                .max(Comparator.<Source>comparingInt(source -> RecoveryGeneration.ofHistory(source.history()))
                        .thenComparingLong(this::weight)
                        .thenComparing(BY_POSITION));
        List<Source> chosen = new ArrayList<>();
        for (Source source : all) {
            if (reference.filter(best -> isSameHistory(source, best)).isPresent()) {
                chosen.add(source);
            } else {
                findings.notes()
                        .add("%s is not used: its metadata history %s is not that of the brokers' partitions"
                                .formatted(source.describe(), source.history()));
            }
        }
        return chosen;
    }

    private long weight(Source source) {
        return source.metadata.getTopicIdsList().stream()
                .mapToLong(id -> topicWeights.getOrDefault(id, 0L))
                .sum();
    }

    /** All logs of releases 1 and 2 have the same history id, so only a common topic relates two of them. */
    private static boolean isSameHistory(Source source, Source reference) {
        return source.equals(reference)
                || (source.history().equals(reference.history())
                        && (!source.isLegacy()
                                || !Collections.disjoint(
                                        new HashSet<>(source.metadata.getTopicIdsList()),
                                        reference.metadata.getTopicIdsList())));
    }

    /** Takes the secrets that a copy omits from an older log, unless the copy shows that they have changed since. */
    private List<MetadataRecord> secrets(List<OmittedSecret> omitted, Optional<Source> log, OfflineQuorum quorum) {
        if (omitted.isEmpty()) {
            return List.of();
        }
        Set<OmittedSecret> missing = new LinkedHashSet<>(omitted);
        List<MetadataRecord> found = new ArrayList<>();
        for (MetadataRecord record :
                log.map(source -> source.content().getRecordsList()).orElse(List.of())) {
            if (quorum.secret(record).filter(missing::remove).isPresent()) {
                found.add(record);
            }
        }
        missing.forEach(secret -> findings.skipped().add(secret.getDescription() + ": brokers do not store secrets"));
        return Collections.unmodifiableList(found);
    }

    private Freshness freshness(
            List<Source> sources, Source newest, List<MetadataRecord> records, List<Integer> dynamicVoters) {
        int generation = RecoveryGeneration.ofHistory(newest.history());
        if (dataHistories.stream()
                .anyMatch(history -> !history.equals(newest.history())
                        && !history.equals(SurveyedCluster.LEGACY_HISTORY)
                        && RecoveryGeneration.ofHistory(history) >= generation)) {
            return Freshness.UNKNOWN;
        }
        List<Source> copies = sources.stream()
                .filter(source -> !source.isLog() && !source.metadata.getOutdated())
                .toList();
        List<Source> logs = sources.stream().filter(Source::isLog).toList();
        List<Source> ofVoters = Stream.concat(logs.stream(), copies.stream()).toList();
        Freshness ofCopies = hasMajority(ofVoters, newest.node(), dynamicVoters) || lastedToTheEnd(copies, records)
                ? Freshness.RECENT
                : Freshness.UNCONFIRMED;
        List<Integer> servedLater = cluster.nodes().stream()
                .filter(node -> node.getDirectoriesList().stream()
                        .anyMatch(directory -> directory.getServedOffset() > newest.metadata.getOffset()))
                .map(RecoveryInventory::getNodeId)
                .toList();
        if (!servedLater.isEmpty()) {
            return copies.stream().map(Source::node).noneMatch(servedLater::contains) ? Freshness.UNKNOWN : ofCopies;
        }
        if (newest.isLog() && hasMajority(logs, newest.node(), dynamicVoters)) {
            return Freshness.COMPLETE;
        }
        return copies.isEmpty() ? Freshness.UNKNOWN : ofCopies;
    }

    /**
     * Whether the cluster cannot have gone on without these copies' brokers: they are most of those that last ran, or one was shut down
     * when no controller could record that any more.
     */
    private static boolean lastedToTheEnd(List<Source> copies, List<MetadataRecord> records) {
        Collection<BrokerRegistrationRecord> brokers =
                BaseMetadata.brokersIn(records).values();
        Set<Integer> running = brokers.stream()
                .filter(broker -> !broker.getFenced() && !broker.getInControlledShutdown())
                .map(BrokerRegistrationRecord::getBrokerId)
                .collect(Collectors.toSet());
        if (running.isEmpty()) {
            return 2 * copies.stream().map(Source::node).distinct().count() > brokers.size();
        }
        List<Source> witnesses =
                copies.stream().filter(copy -> running.contains(copy.node())).toList();
        return 2 * witnesses.stream().map(Source::node).distinct().count() > running.size()
                || witnesses.stream().anyMatch(copy -> copy.metadata.getShutDown());
    }

    /** A static quorum's list may have been shortened for this recovery, so a single node proves nothing. */
    private boolean hasMajority(List<Source> sources, int node, List<Integer> dynamicVoters) {
        List<Integer> voters = dynamicVoters.isEmpty() ? cluster.node(node).getStaticVotersList() : dynamicVoters;
        long nodes = sources.stream()
                .map(Source::node)
                .filter(voters::contains)
                .distinct()
                .count();
        return 2 * nodes > voters.size() && (nodes > 1 || !dynamicVoters.isEmpty());
    }
}
