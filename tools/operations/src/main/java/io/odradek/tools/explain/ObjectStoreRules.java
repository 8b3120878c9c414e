package io.odradek.tools.explain;

import io.odradek.common.id.ReservedTopics;
import io.odradek.tools.explain.facts.ClusterFacts;
import io.odradek.tools.explain.facts.NextRecord;
import io.odradek.tools.explain.facts.TieringFacts;
import io.odradek.tools.explain.facts.TieringProblem;
import io.odradek.tools.explain.facts.TieringProblem.Kind;
import io.odradek.tools.explain.facts.TieringStatus;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;

/**
 * Diagnoses the failures of tiered storage: the store, its objects and the backups. A broker that cannot use the store
 * gets one finding, which stands for everything that fails as a result. Pure.
 */
record ObjectStoreRules(ClusterFacts facts, SuggestedCommands commands) {

    /** @param wanted the tiered partitions in question */
    List<Finding> findings(boolean clusterWide, Predicate<TopicPartition> wanted) {
        List<TieringProblem> stores = tiering().brokers().values().stream()
                .flatMap(broker -> broker.storeFailure().filter(one -> isLasting(broker, one)).stream())
                .toList();
        List<TieringProblem> others = tiering()
                .problems()
                .filter(one -> one.partition() == null ? clusterWide : wanted.test(one.partition()))
                .filter(one -> one.isDamage() ? tiering().problems().noneMatch(one::repeats) : isOwnCause(one))
                .toList();
        List<Finding> findings = new ArrayList<>();
        grouped(stores.stream(), this::cause).forEach(same -> findings.add(store(same, wanted)));
        grouped(others.stream().filter(one -> one.kind() != Kind.BACKUP_FAILED), TieringProblem::summary)
                .forEach(same -> findings.add(same.getFirst().isDamage() ? damage(same) : failure(same)));
        unreportedReadFailure(wanted).ifPresent(findings::add);
        if (clusterWide && stores.isEmpty()) {
            backup(others).ifPresent(findings::add);
            untieredState().ifPresent(findings::add);
        }
        return findings;
    }

    private TieringFacts tiering() {
        return facts.tiering();
    }

    /** A single failed request is normal for an object store, and is retried. */
    private boolean isLasting(TieringStatus broker, TieringProblem failure) {
        TieringStatus earlier = facts.before().reports().tiering().brokers().get(broker.broker());
        return failure.kind() == Kind.STORE_MISCONFIGURED
                || (earlier != null && earlier.storeFailure().isPresent())
                || unreadable().anyMatch(one -> ledBy(one, broker.broker()));
    }

    /** Whether the problem has lasted, and does not follow from something that another finding names. */
    private boolean isOwnCause(TieringProblem problem) {
        TopicPartition partition = problem.partition();
        boolean lasts = problem.ageMs() >= facts.windowMs()
                || (problem.failsReads() && unreadable().anyMatch(one -> one.equals(partition)));
        boolean explained = switch (problem.kind()) {
            case REPLICA_UNVERIFIED ->
                tiering().brokers().values().stream()
                        .anyMatch(one -> one.storeFailure().isPresent());
            case UPLOAD_BLOCKED -> partition != null && UploadRules.isHeldByTransaction(facts, partition);
            case RECALL_FAILED ->
                status(problem).storeFailure().isPresent()
                        || facts.where(one -> one.id().equals(partition)).stream()
                                .flatMap(one -> one.replicas().stream())
                                .anyMatch(facts::isUnavailable);
            default -> status(problem).storeFailure().isPresent();
        };
        return lasts && !explained && !problem.isStoreFailure();
    }

    private TieringStatus status(TieringProblem problem) {
        return Objects.requireNonNull(tiering().brokers().get(problem.broker()));
    }

    private boolean ledBy(TopicPartition partition, int broker) {
        return tiering().leader(partition).filter(one -> one.broker() == broker).isPresent();
    }

    private static List<List<TieringProblem>> grouped(
            Stream<TieringProblem> problems, Function<TieringProblem, String> key) {
        return List.copyOf(problems.collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()))
                .values());
    }

    /** The brokers that have found the cluster's marker, and can still use their store. */
    private List<TieringStatus> working() {
        return tiering().brokers().values().stream()
                .filter(one -> one.verified() && one.storeFailure().isEmpty())
                .toList();
    }

    private String cause(TieringProblem failure) {
        if (failure.kind() != Kind.STORE_MISCONFIGURED) {
            return "store-unreachable";
        }
        TieringStatus broker = status(failure);
        return broker.isDirectory() && !broker.verified() && working().stream().anyMatch(TieringStatus::isDirectory)
                ? "store-not-shared"
                : "store-misconfigured";
    }

    private Finding store(List<TieringProblem> same, Predicate<TopicPartition> wanted) {
        TieringProblem first = same.getFirst();
        List<Integer> brokers = same.stream().map(TieringProblem::broker).toList();
        String cause = cause(first);
        String text =
                "The object store %s %s %s: %s%s Uploads and reads of remote records fail there, and local disks keep what is not uploaded. Producers and readers of local records are not affected.%s"
                        .formatted(
                                status(first).location(),
                                switch (cause) {
                                    case "store-unreachable" -> "is unavailable to";
                                    case "store-not-shared" -> "is not the directory that the other brokers share, on";
                                    default -> "is misconfigured on";
                                },
                                FindingFormat.ids("broker", brokers),
                                FindingFormat.withFullStop(first.message()),
                                working().stream()
                                        // An idle broker notices an outage only minutes later.
                                        .filter(one -> !cause.equals("store-unreachable")
                                                || !one.location()
                                                        .equals(status(first).location()))
                                        .findFirst()
                                        .map(one -> " Broker %d can use %s.".formatted(one.broker(), one.location()))
                                        .orElse(""),
                                blockedGroups(one ->
                                        wanted.test(one) && brokers.stream().anyMatch(id -> ledBy(one, id))));
        String advice = switch (cause) {
            case "store-unreachable" ->
                "Check the store, the network path to it, and remote.log.storage.s3.endpoint. Brokers retry by themselves.";
            case "store-not-shared" ->
                "Set remote.log.storage.url on every broker to one bucket, or to one directory on a shared file system, and restart the brokers that you changed. Keep the store that works: it has the uploaded records.";
            default ->
                "Correct the remote.log.storage.* settings in server.properties and restart the broker, or repair the store's permissions or mount, which needs no restart.";
        };
        return Finding.problem(cause, text, advice + " Then:", commands.explain(""));
    }

    private static List<TopicPartition> partitions(List<TieringProblem> same) {
        return same.stream()
                .flatMap(one -> Stream.ofNullable(one.partition()))
                .distinct()
                .toList();
    }

    private static String describe(List<TieringProblem> same) {
        List<TopicPartition> partitions = partitions(same);
        return "%s%s, on %s: %s"
                .formatted(
                        same.getFirst().summary(),
                        partitions.isEmpty() ? "" : " in " + FindingFormat.partitions(partitions),
                        FindingFormat.ids(
                                "broker",
                                same.stream()
                                        .map(TieringProblem::broker)
                                        .distinct()
                                        .toList()),
                        FindingFormat.withFullStop(same.getFirst().message()));
    }

    private Finding damage(List<TieringProblem> same) {
        Kind kind = same.getFirst().kind();
        return Finding.problem(
                switch (kind) {
                    case GAP -> "remote-log-gap";
                    case RECORDS_LOST -> "remote-records-lost";
                    case OBJECT_MISSING -> "object-missing";
                    default -> "object-corrupt";
                },
                describe(same) + " Reads there fail with KAFKA_STORAGE_ERROR; no record is skipped."
                        + blockedGroups(partitions(same)::contains),
                kind == Kind.GAP
                        ? "The leader searches the store for these records. See \"Failures\" in docs/operate/tiered-storage.md."
                        : "Put the object back from the bucket's versions or a copy of the bucket, make any archived or unreadable objects in its directory readable, or start a replica that still has the records; reads then resume by themselves. Check that no lifecycle rule or other program changes the bucket. The backups share these objects. As a last resort, the topic config remote.log.accept.loss=true gives up these records and no others.");
    }

    private Finding failure(List<TieringProblem> same) {
        String text = describe(same)
                + " It has lasted %s."
                        .formatted(FindingFormat.time(same.stream()
                                .mapToLong(TieringProblem::ageMs)
                                .max()
                                .orElse(0)));
        String advice = "The broker retries by itself. If this persists, read its server.log.";
        return switch (same.getFirst().kind()) {
            case READ_FAILED ->
                Finding.problem("remote-read-failed", text + blockedGroups(partitions(same)::contains), advice);
            case UPLOAD_FAILED, UPLOAD_BLOCKED ->
                Finding.warning("upload-blocked", text + " Local disks keep what is not uploaded.", advice);
            case BACKUP_HELD ->
                Finding.warning(
                        "backup-held",
                        describe(same)
                                + " They may have the only copy of what was lost, and their objects are not deleted.",
                        "Restore one into another cluster with kafka-storage.sh restore --copy --backup ID, or delete it with kafka-storage.sh backup --drop --backup ID.");
            case REPLICA_UNVERIFIED ->
                Finding.warning(
                        "store-unverified",
                        text,
                        "Start that broker with the cluster's remote.log.storage.* settings, or move its replicas away.");
            default -> Finding.warning("tiering-failed", text, advice);
        };
    }

    /** The partitions in which the tool's own fetch of a remote offset failed. */
    private Stream<TopicPartition> unreadable() {
        return facts.logs().probes().entrySet().stream()
                .filter(one -> one.getValue() instanceof NextRecord.Unreadable(long offset, String _)
                        && tiering().isRemote(one.getKey().partition(), offset))
                .map(one -> one.getKey().partition())
                .distinct()
                .sorted(Comparator.comparing(TopicPartition::toString));
    }

    private Optional<Finding> unreportedReadFailure(Predicate<TopicPartition> wanted) {
        List<TopicPartition> partitions = unreadable()
                .filter(one -> wanted.test(one) && !tiering().failsReads(one))
                .toList();
        return partitions.isEmpty()
                ? Optional.empty()
                : Optional.of(Finding.problem(
                        "remote-read-failed",
                        "Remote records of %s could not be read.%s"
                                .formatted(FindingFormat.partitions(partitions), blockedGroups(partitions::contains)),
                        "Read the leader's server.log, and run this again:",
                        commands.explain("--topic ?", partitions.getFirst().topic())));
    }

    private String blockedGroups(Predicate<TopicPartition> affected) {
        List<String> groups = facts.after().groups().values().stream()
                .map(group -> new GroupProgress(facts, facts.before().groups().getOrDefault(group.id(), group), group))
                .filter(group -> group.known().stream()
                        .anyMatch(one -> affected.test(one) && group.read(one) == 0 && group.waitsForStore(one)))
                .map(GroupProgress::id)
                .sorted()
                .toList();
        return groups.isEmpty()
                ? ""
                : " Groups that wait for it, through no fault of their consumers: " + FindingFormat.abbreviated(groups)
                        + ".";
    }

    private Optional<Finding> backup(List<TieringProblem> problems) {
        Optional<TieringProblem> failure = problems.stream()
                .filter(one -> one.kind() == Kind.BACKUP_FAILED)
                .findFirst();
        // A broker whose metadata lags knows an older backup.
        return tiering().brokers().values().stream()
                .min(Comparator.comparingLong(one -> one.backupAgeMs() < 0 ? Long.MAX_VALUE : one.backupAgeMs()))
                .filter(one -> failure.isPresent() || one.isBackupStale())
                .map(
                        one -> Finding.warning(
                                "backup-stale",
                                "%s; one is due every %s.%s A restore would lose what came later, and objects that are no longer needed stay in the store until the next backup."
                                        .formatted(
                                                one.backupAgeMs() < 0
                                                        ? "The cluster has no backup"
                                                        : "The last backup is " + FindingFormat.time(one.backupAgeMs())
                                                                + " old",
                                                FindingFormat.time(one.backupIntervalMs()),
                                                failure.map(problem -> " Broker %d reports: %s"
                                                                .formatted(
                                                                        problem.broker(),
                                                                        FindingFormat.withFullStop(problem.message())))
                                                        .orElse("")),
                                "Fix the other findings: a backup waits for the leaders and uploads of the tiered partitions. Otherwise read the server.log of the running broker with the lowest id."));
    }

    private Optional<Finding> untieredState() {
        List<String> topics = facts.topics().entrySet().stream()
                .filter(topic -> topic.getValue().list("cleanup.policy").contains("compact")
                        && !topic.getValue().text("remote.storage.enable").equals("true"))
                .map(Map.Entry::getKey)
                .filter(topic -> !ReservedTopics.isOfCluster(topic))
                .sorted()
                .toList();
        return topics.isEmpty() || tiering().newestBackup().isEmpty()
                ? Optional.empty()
                : Optional.of(
                        Finding.warning(
                                "backup-lacks-state",
                                "The backups lack the compacted topics %s, because they are not tiered. After a restore, source connectors would repeat their records, and Kafka Streams applications would have empty stores."
                                        .formatted(FindingFormat.abbreviated(topics)),
                                "Set remote.storage.enable=true on each. The bucket then has their records, including any passwords in Kafka Connect's configs."));
    }
}
