package io.odradek.broker.app;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Generates {@code docs/reference/metrics.md}. Names, types, labels and descriptions come from a scrape of {@code /metrics};
 * units and interpretation come from this class.
 */
final class MetricsReference {
    private static final String HEAD = """
            # Metrics

            A node serves Prometheus metrics at `http://HOST:PORT/metrics` if `metrics.listener=HOST:PORT` is set. Names follow Apache Kafka's MBeans, as its JMX
            exporter writes them, and consumer group metrics follow kafka_exporter. `MetricsReferenceTest` generates this page from a running node.
            A controller-only node has only the four sections from [Quorum](#quorum) on. [Iceberg workers](#iceberg-workers) serve their own metrics.

            Each metric has at most 10,000 series, the first in name order. A topic or group with nothing to report has no series.

            Counters start at 0 with the process and only increase, so query their rate, as in `rate(kafka_network_memory_waits_total[5m])`.
            """;

    /** Each line is a section heading, or: name | unit | how to interpret the value when troubleshooting. */
    private static final String NOTES = """
            ## Network and requests
            kafka_network_connections | connections | Near `max.connections`: new clients are about to be rejected.
            kafka_network_connections_accepted_total | connections | Rising steadily: clients reconnect for each request, or disconnect immediately.
            kafka_network_connections_rejected_total | connections | Rising: clients send invalid requests, or a limit is reached. The log names the client.
            kafka_network_requests_total | requests | Many of one API, such as `Metadata`: clients are looking for something that does not exist.
            kafka_network_requests_time_seconds | s | Its rate divided by that of `kafka_network_requests_total` is the mean latency. Rising for `Produce`: slow disks or followers. `Fetch` includes the wait for new data, which is normal.
            kafka_network_bytes_in_total | bytes | Near the network's capacity: add brokers, or use compression.
            kafka_network_bytes_out_total | bytes | Far above the incoming bytes: many consumers, or replicas are catching up.
            kafka_network_memory_requests_bytes | bytes | Stays near `queued.max.request.bytes`: the disks are slower than the producers.
            kafka_network_memory_answers_bytes | bytes | Stays high: clients request data faster than they read the responses.
            kafka_network_memory_waits_total | times | Rising: producers are blocked waiting for request memory. Raise `queued.max.request.bytes`, or add brokers.
            kafka_network_requestmetrics_totaltime_seconds | s | `histogram_quantile(0.99, rate(…_bucket[5m]))` is the 99th percentile. The next three metrics break the time down.
            kafka_network_requestmetrics_localtime_seconds_total | s | Rising faster than usual: requests are more expensive, or the CPUs are busy.
            kafka_network_requestmetrics_remotetime_seconds_total | s | High for `Produce`: slow disks or followers. High for `Fetch`: there is no new data, which is normal.
            kafka_network_requestmetrics_responsequeuetime_seconds_total | s | Rising: clients are slow to read their responses.
            kafka_network_requestmetrics_errors_total | errors | Brief `NOT_LEADER_OR_FOLLOWER`: leadership moved. `NOT_ENOUGH_REPLICAS`, `KAFKA_STORAGE_ERROR`: produce requests are being rejected.
            kafka_network_socketserver_busy_seconds_total | s | Rate near 1: raise `num.network.threads`, or add CPUs.
            kafka_server_quota_throttle_time_seconds_total | s | Rising: that client exceeds its quota. A label is empty if the quota is not keyed by it. The latest 1,000 series are kept.
            odradek_rack_bytes_total | bytes | A `peer_rack` other than the broker's own is traffic between racks. Much `fetch` traffic of that kind: set `client.rack` on the consumers. Only clusters with racks have series.
            ## Topics
            kafka_server_brokertopicmetrics_messagesin_total | records | The series without `topic` is the total, including deleted topics. The same holds for the next six metrics.
            kafka_server_brokertopicmetrics_bytesin_total | bytes | Near the disks' write throughput: add brokers, or use compression.
            kafka_server_brokertopicmetrics_bytesout_total | bytes | 0 for a topic that is being written: no consumer reads it from this broker.
            kafka_server_brokertopicmetrics_replicationbytesin_total | bytes | Far above the leaders' `bytesin`: replicas are catching up or being rebuilt.
            kafka_server_brokertopicmetrics_replicationbytesout_total | bytes | As above, on the leader's side.
            kafka_server_brokertopicmetrics_totalproducerequests_total | writes | Many writes for few bytes: producers would benefit from a larger `linger.ms`.
            kafka_server_brokertopicmetrics_failedproducerequests_total | writes | Rising: too few in-sync replicas, oversized records, or leader changes. The producers receive the error.
            kafka_log_log_size | bytes | Rising for weeks: check the topic's `retention.ms` and `retention.bytes`. Recomputed at most every 10 s.
            ## Consumer groups
            kafka_consumergroup_lag | records | Rising: the group consumes more slowly than producers write. Reported by the group's coordinator.
            kafka_consumergroup_members | members | Fewer than were started: some consumers have left, or joined another group.
            ## Share groups
            kafka_server_share_sessions | members | At `group.share.max.share.sessions`: further members are rejected.
            kafka_server_share_partitions | partitions | 0 while members wait: they cannot reach this broker, or it leads none of their partitions.
            kafka_server_share_locked_records | records | Stays at `share.partition.max.record.locks`: additional members would receive no records.
            kafka_server_share_delayed_records | records | At `group.share.max.delayed.records`: records that are due wait behind records that are not. Adjacent records with the same delivery time count once.
            kafka_server_share_standby_records | records | Near the leader's delayed records: they stay on time if this broker becomes the leader.
            kafka_server_share_pending_dead_letters | records | Above 0 for a minute: the log explains why they cannot be written.
            kafka_server_share_acquired_records_total | records | Far above the accepted records: records are being redelivered repeatedly.
            kafka_server_share_accepted_records_total | records | The useful throughput of share groups.
            kafka_server_share_released_records_total | records | Rising: members fail to process records.
            kafka_server_share_rejected_records_total | records | Rising: inspect the dead-letter topic.
            kafka_server_share_renewed_locks_total | records | Rising: processing takes longer than `share.record.lock.duration.ms`.
            kafka_server_share_expired_locks_total | records | Rising: members hang, or acquire more records than they process in time.
            kafka_server_share_dead_letters_total | records | Rising: records are rejected, or fail on every delivery attempt.
            ## Cluster and replication
            kafka_server_kafkaserver_brokerstate | state | Not 3: `/health/ready?verbose` gives the reason.
            kafka_server_replicamanager_partitioncount | partitions | Far above the other brokers': reassign some with `kafka-reassign-partitions.sh`.
            kafka_server_replicamanager_leadercount | partitions | Far from an equal share per broker: leadership is unbalanced.
            kafka_server_replicamanager_underreplicatedpartitions | partitions | Above 0 for minutes: a broker is down, or its disk or network is slow.
            kafka_server_replicamanager_underminisrpartitioncount | partitions | Above 0: produce requests with `acks=all` are rejected.
            kafka_server_replicamanager_atminisrpartitioncount | partitions | Above 0: if one more replica fails, produce requests with `acks=all` are rejected.
            odradek_rack_dependent_partitions | partitions | Above 0: `kafka-explain.sh` names them and their racks.
            odradek_rack_fallback_partitions | partitions | Above 0: a rack is out, and the loss of another can lose acknowledged records.
            kafka_server_replicamanager_isrshrinks_total | times | Rising while no broker stops: followers are intermittently slow.
            kafka_server_replicamanager_isrexpands_total | times | Follows the ISR shrinks as followers catch up.
            kafka_controller_controllerstats_uncleanleaderelections_total | elections | Rising: acknowledged records may be lost. The log reports how many.
            kafka_server_replicamanager_reassigningpartitions | partitions | Above 0: `kafka-reassign-partitions.sh --list` lists them.
            kafka_server_replicamanager_offlinereplicacount | replicas | Above 0: a log directory has failed. The log names it.
            kafka_log_logmanager_offlinelogdirectorycount | directories | Above 0: as above.
            odradek_damaged_replicas | replicas | Above 0 for long: no other replica can repair them. The log names the offsets.
            odradek_log_corruptions_total | findings | Rising: log files were corrupted by the disk or modified externally. Check the disk.
            odradek_log_repairs_total | repairs | Rising with the corruptions: they were repaired.
            odradek_replica_rebuilds_total | replicas | Rising: whole replicas are being copied, and are out of the ISR meanwhile.
            odradek_quarantined_offsets_total | offsets | Rising: records that may have been acknowledged are now only in `.quarantine`.
            odradek_deleted_topic_bytes | bytes | Space that the broker frees by itself when a disk fills up; `kafka-topics.sh --purge` frees it now.
            odradek_deleted_topic_replicas | replicas | Those of the topics that `kafka-topics.sh --list-deleted` shows.
            odradek_deleted_topic_pressure_purges_total | replicas | Rising: a disk is below `deleted.topic.min.free.bytes`, and deleted topics may no longer be restorable.
            odradek_fsync_seconds | seconds | With `log.flush.policy=sync`, every acknowledgement waits for an fsync.
            odradek_disk_probe_seconds | seconds | Far above the other brokers': the disk is failing or overloaded. Rising continuously: it hangs.
            odradek_broker_demoted | 0 or 1 | 1: other replicas have taken over. `/health/ready?verbose` and the log give the reason.
            odradek_log_directory_usable_bytes | bytes | Near 0: produce requests will be rejected.
            kafka_controller_active_brokers | brokers | Fewer than were started: some are down, or their heartbeats do not reach the controller.
            kafka_controller_fenced_brokers | brokers | Above 0: these brokers lead no partition and are in no ISR. Start them, or unregister them.
            kafka_controller_global_topics | topics | Rising unexpectedly: clients are auto-creating topics (`auto.create.topics.enable`).
            kafka_server_metadata_offset | offset | Stays behind the other nodes': this node is not receiving metadata from the controller.
            kafka_server_leader_replication_byte_rate | bytes/s | At `leader.replication.throttled.rate`: the throttle is limiting a reassignment.
            kafka_server_follower_replication_byte_rate | bytes/s | At `follower.replication.throttled.rate`: the throttle is limiting a reassignment.
            ## Tiered storage
            odradek_tiered_problems | problems | Above 0: `kafka-explain.sh` and the log give the cause. A kind counts at most 256 partitions. This section's metrics need `remote.log.storage.system.enable=true`.
            odradek_tiered_store_verified | 0 or 1 | 0 while topics are tiered: this broker uploads nothing, and local retention deletes nothing on it.
            odradek_tiered_backup_age_seconds | s | Far above `remote.log.backup.interval.ms`: a restore would lose more, and no object is deleted meanwhile.
            odradek_tiered_repairs_total | repairs | Rising: something other than the brokers changes the bucket, or it loses data.
            odradek_tiered_purge_tasks | directories | Above 0 for longer than `remote.log.delete.grace.ms` and a backup interval: backups or deletions fail.
            kafka_server_brokertopicmetrics_remotecopybytes_total | bytes | Stays below `bytesin` of the tiered topics: uploads fall behind. The series without `topic` is the total; each tiered topic has one too. The same holds for the next 15 metrics.
            kafka_server_brokertopicmetrics_remotecopyrequests_total | objects | Many for few bytes: raise `remote.copy.max.age.ms`, `segment.bytes` or `segment.ms` to pay for fewer requests.
            kafka_server_brokertopicmetrics_remotecopyerrors_total | errors | Rising: the store is unavailable or rejects requests, or a local batch is corrupt.
            kafka_server_brokertopicmetrics_remotefetchbytes_total | bytes | High all the time: consumers lag behind the local retention.
            kafka_server_brokertopicmetrics_remotefetchrequests_total | reads | As above.
            kafka_server_brokertopicmetrics_remotefetcherrors_total | errors | Rising: the store is unavailable, or an object is missing or corrupt. Consumers retry.
            kafka_server_brokertopicmetrics_remotedeleterequests_total | objects | Includes replaced manifests. The objects of deleted topics count only in the total.
            kafka_server_brokertopicmetrics_remotedeleteerrors_total | errors | Rising: the store is unavailable, or the permission to list or delete is missing.
            kafka_server_brokertopicmetrics_buildremotelogauxstaterequests_total | attempts | Rising: replicas are added, moved or rebuilt.
            kafka_server_brokertopicmetrics_buildremotelogauxstateerrors_total | errors | Rising: new replicas cannot read the store, and may stay out of the ISR.
            kafka_server_brokertopicmetrics_remotelogsizebytes | bytes | Counted by each partition's leader, so the sum over all brokers is the cluster's.
            kafka_server_brokertopicmetrics_remotelogmetadatacount | objects | As above.
            kafka_server_brokertopicmetrics_remotecopylagbytes | bytes | Rising: the store is down, the copy quota is too low, or a transaction is open. Local retention cannot delete these bytes.
            kafka_server_brokertopicmetrics_remotecopylagsegments | segments | As above.
            kafka_server_brokertopicmetrics_remotedeletelagbytes | bytes | Above 0 is normal for `remote.log.delete.grace.ms` and a backup interval. Rising beyond that: backups or deletions fail.
            kafka_server_brokertopicmetrics_remotedeletelagsegments | objects | As above.
            kafka_server_remotelogmanager_remote_copy_throttle_time_avg | ms | Above 0: `remote.log.manager.copy.max.bytes.per.second` limits uploads.
            kafka_server_remotelogmanager_remote_copy_throttle_time_max | ms | As above.
            kafka_server_remotelogmanager_remote_fetch_throttle_time_avg | ms | Above 0: `remote.log.manager.fetch.max.bytes.per.second` limits remote reads.
            kafka_server_remotelogmanager_remote_fetch_throttle_time_max | ms | As above.
            kafka_server_delayedremotelistoffsetsmetrics_expires_total | lookups | Rising: the store is slow or unavailable.
            odradek_tiered_cache_used_bytes | bytes | Near the budget is normal.
            odradek_tiered_cache_max_bytes | bytes | `remote.log.cache.bytes`, but at most half the heap.
            odradek_tiered_cache_reads_total | reads | Compare with the misses.
            odradek_tiered_cache_misses_total | reads | Near the reads: raise `remote.log.read.ahead.bytes` and `remote.log.cache.bytes`.
            odradek_tiered_queued_downloads | downloads | Stays high: the store is slow, or the cache or the fetch quota is too small for the readers.
            odradek_tiered_downloads_total | requests | The store bills these.
            odradek_tiered_downloaded_bytes_total | bytes | Far above `remotefetchbytes`: records are evicted before they are read. Raise `remote.log.cache.bytes`.
            odradek_tiered_failed_downloads_total | requests | Rising: the store is unavailable, or objects are missing or corrupt.
            odradek_tiered_revoked_responses_total | responses | Rising: clients request remote records and do not read the responses; their connections are closed.
            ## Cluster mirrors
            odradek_mirror_partitions | partitions | `FAILED`: `kafka-cluster-mirrors.sh --describe --failed` shows the causes.
            odradek_mirror_lag_records | offsets | Rising: the mirror's throttle, the link or a quota of the source limits the copy. Constant while the source is unreachable.
            odradek_mirror_lag_seconds | s | It also rises while the mirror is paused, or the source is unreachable.
            odradek_mirror_recovery_point_seconds | s | What a failover would lose. Far above the lag: a topic that shares transactions with this one holds back its cut.
            odradek_mirror_problems | problems | Above 0: `--describe` lists them. One broker reports each mirror.
            ## Iceberg tables
            odradek_iceberg_tables | tables | `STOPPED` or `FAILING`: `kafka-iceberg.sh --describe` shows the causes. `ACTIVE` does not mean that a worker runs. Every broker reports the same, and nothing without tables.
            ## Schema registry and REST proxy
            odradek_schema_registry_unavailable | 0 or 1 | 1 for long: validated topics reject writes, and new ids cannot be looked up. `/health/schemas-ready` gives the reason.
            odradek_schema_registry_offset | offset | Stays behind the other brokers': this one cannot read `_schemas`. It is 0 until a listener or a validated record needs the registry.
            odradek_schema_registry_subjects | subjects | Rising steadily: a client derives subjects from changing names.
            odradek_schema_registry_versions | versions | Rising steadily: a client generates a new schema for each run or record.
            odradek_schema_registry_memory_bytes | bytes | Near the maximum: registrations are about to be rejected. Delete versions permanently, or raise it.
            odradek_schema_registry_memory_max_bytes | bytes | 1/8 of the heap, unless it is set.
            odradek_schema_registry_skipped_records_total | records | Above 0: something other than a registry wrote to `_schemas`. The log has the offsets.
            odradek_schema_registry_ambiguous_ids | ids | Above 0: two registries wrote to `_schemas`, and consumers may decode with the wrong schema. The log has the ids.
            odradek_schema_validation_checked_records_total | records | 0 while producers write: the topic's validation is off, or this broker leads none of its partitions.
            odradek_schema_validation_invalid_records_total | records | Rising: a producer uses an unregistered schema, or none. Let it reach 0 in audit mode before enforcing.
            odradek_schema_validation_unchecked_records_total | records | Rising: the registry is unavailable, or validation is at a limit; `reason` says which.
            odradek_http_responses_total | responses | `5xx` rising: `_schemas` or a topic has no leader, or a listener is at its limit of requests. Serializers cause some `4xx` in normal operation. The listener `iceberg-catalog` is the [embedded catalog](../operate/iceberg.md#the-embedded-catalog).
            ## Quorum
            kafka_controller_kafkacontroller_activecontrollercount | 0 or 1 | The sum over all controllers should be 1. 0 for more than 1 s: the quorum has no majority.
            kafka_controller_kafkacontroller_activebrokercount | brokers | Fewer than were started: some are down, or cannot reach the controllers.
            kafka_controller_kafkacontroller_fencedbrokercount | brokers | Above 0: as above.
            kafka_controller_kafkacontroller_globaltopiccount | topics | Rising unexpectedly: clients are auto-creating topics.
            kafka_controller_kafkacontroller_globalpartitioncount | partitions | As above.
            kafka_controller_kafkacontroller_offlinepartitionscount | partitions | Above 0: these partitions can be neither written nor read. Start the brokers that host their replicas.
            kafka_controller_kafkacontroller_preferredreplicaimbalancecount | partitions | Above 0 for minutes: brokers are down, or `auto.leader.rebalance.enable` is false.
            odradek_assigned_replicas | replicas | 0: the broker can be removed. The Helm chart checks this before it scales down.
            kafka_server_raftmetrics_current_leader | node | -1: there is no majority.
            kafka_server_raftmetrics_current_epoch | elections | Rising unexpectedly: the controllers keep losing contact. Check their disks and the network.
            kafka_server_raftmetrics_high_watermark | offset | Stays behind the log end offset: a majority of the voters is not responding.
            kafka_server_raftmetrics_log_end_offset | offset | Stays behind the leader's: this controller is not receiving records from it.
            ## Security
            kafka_server_socket_server_metrics_failed_authentication_total | logins | Rising: wrong or expired credentials, or password guessing. The `audit` log has the user, the address and the reason.
            odradek_tls_certificate_expiry_timestamp_seconds | s | Less than a few weeks above `time()`: renew the certificate. Only listeners with TLS have a series.
            ## Event loops
            odradek_loop_long_turns_total | times | Rising: something blocks an event loop, which stalls all its connections and partitions. The log has the stack trace.
            ## Process and machine
            odradek_build_info | always 1 | Different labels on different nodes: an upgrade is unfinished.
            jvm_memory_used_bytes | bytes | `area="heap"` stays near the maximum: raise `-Xmx` in `KAFKA_HEAP_OPTS`.
            jvm_memory_used_after_last_gc_bytes | bytes | Rising from day to day: the node needs a larger heap, or leaks memory.
            jvm_memory_committed_bytes | bytes | Memory that the process has obtained from the operating system.
            jvm_memory_max_bytes | bytes | -1: no limit.
            jvm_buffer_memory_used_bytes | bytes | `id="direct"` near `-Xmx`: the memory for requests and responses is nearly exhausted.
            jvm_buffer_total_capacity_bytes | bytes | As above.
            jvm_buffer_count_buffers | buffers | Rising steadily: a buffer leak; report it.
            jvm_gc_collection_seconds | s | Rate above 0.1: the heap is too small.
            jvm_threads_live_threads | threads | Rising steadily: a thread leak; report it.
            jvm_threads_daemon_threads | threads | As above.
            jvm_threads_peak_threads | threads | Near the process limit (`ulimit -u`): the node exits if it cannot create a thread.
            jvm_threads_started_threads_total | threads | Rising by hundreds per second: thread churn; report it.
            jvm_threads_states_threads | threads | Many in `state="blocked"`: report it with a thread dump.
            process_files_open_files | files | Near `process_files_max_files`: raise `ulimit -n`. Idle logs use at most half of it.
            process_files_max_files | files | Below 10,000: too few for thousands of partitions.
            process_cpu_usage | 0 to 1 | Near `system_cpu_usage`, with both near 1: this node needs more CPUs.
            process_cpu_time_ns_total | ns | Its rate is the node's CPU usage.
            process_start_time_seconds | s since 1970 | Changed: the node was restarted.
            process_uptime_seconds | s | Reset: the node was restarted.
            system_cpu_usage | 0 to 1 | Near 1 while `process_cpu_usage` is not: other processes are using the CPUs.
            system_cpu_count | processors | Fewer than the machine has: the container's CPU limit applies.
            system_load_average_1m | threads | Above `system_cpu_count`: runnable threads are waiting for a CPU.
            """;

    /** A worker is no part of a node, so this section is not checked against a scrape. */
    private static final String WORKERS = """

            ## Iceberg workers

            A [worker](../operate/iceberg.md) serves these, and the JVM's memory metrics, if its own settings have `metrics.listener`. It has the series of a table
            while it has some of its partitions, and the counters restart when those change. The lag in records is `kafka_consumergroup_lag` of the workers' group.

            | metric | type | unit | description | interpretation |
            |---|---|---|---|---|
            | `odradek_iceberg_lag_seconds` | gauge, by `table` | s | Time since the table last had all that its partitions had | Up to about `iceberg.target.lag.ms` is normal. Rising beyond: the worker is catching up, or cannot write. It restarts at 0 with the counters. |
            | `odradek_iceberg_failing` | gauge, by `table` | 0 or 1 | Whether writing or the upkeep fails | 1: the worker's log has the cause. It retries. |
            | `odradek_iceberg_stopped` | gauge, by `table` | 0 or 1 | Whether the table needs an operator's decision | 1: see [stopped tables](../operate/iceberg.md#stopped-tables). |
            | `odradek_iceberg_records_total` | counter, by `table` | records | Committed records, including the invalid ones | Its rate stays below the topic's: add workers. |
            | `odradek_iceberg_invalid_records_total` | counter, by `table` | records | Records that could not become rows | Rising: the column `error` of `TABLE_dlq` and the log have the reason. |
            | `odradek_iceberg_commits_total` | counter, by `table` | commits | Commits of records or positions | Each adds a snapshot, so a high rate shortens the table's history. |
            | `odradek_iceberg_failures_total` | counter, by `table` | attempts | Failed attempts to open or write the table | Rising while the table is not failing: the registry, the catalog or the store fails intermittently. |
            | `odradek_iceberg_key_index_bytes` | gauge | bytes | Heap of the cached keys of tables with upserts | Near 30 % of the heap: commits read the keys that do not fit from the files. Raise `-Xmx`. |
            """;

    private static final Pattern META = Pattern.compile("# (HELP|TYPE) (\\S+) (.*)");
    private static final Pattern SAMPLE = Pattern.compile("([a-z0-9_]+)(?:\\{(.*)})? \\S+");
    private static final Pattern LABEL = Pattern.compile("([a-z_]+)=\"");

    private MetricsReference() {}

    /** One metric family of a scrape. */
    private static final class ScrapedMetric {
        String help = "";
        String type = "";
        final TreeSet<String> labels = new TreeSet<>();
    }

    /**
     * @param scraped the text of {@code /metrics}
     */
    static String page(String scraped) {
        Map<String, ScrapedMetric> metrics = read(scraped);
        StringBuilder page = new StringBuilder(HEAD);
        for (String line : NOTES.lines().toList()) {
            if (line.startsWith("## ")) {
                page.append("\n%s\n\n| metric | type | unit | description | interpretation |\n".formatted(line))
                        .append("|---|---|---|---|---|\n");
                continue;
            }
            List<String> note = List.of(line.split(" \\| ", 3));
            @Nullable ScrapedMetric metric = metrics.remove(note.getFirst());
            if (metric == null) {
                throw new AssertionError("The node no longer exports " + note.getFirst() + ".");
            }
            page.append("| `%s` | %s%s | %s | %s | %s |\n"
                    .formatted(
                            note.getFirst(),
                            metric.type,
                            metric.labels.stream()
                                    .map(label -> ", by `" + label + "`")
                                    .collect(Collectors.joining()),
                            note.get(1),
                            metric.help,
                            note.get(2)));
        }
        if (!metrics.isEmpty()) {
            throw new AssertionError(
                    "Add a line to MetricsReference.NOTES for each of these metrics: " + metrics.keySet());
        }
        return page.append(WORKERS).toString();
    }

    private static Map<String, ScrapedMetric> read(String scraped) {
        Map<String, ScrapedMetric> found = new TreeMap<>();
        for (String line : scraped.lines().toList()) {
            Matcher meta = META.matcher(line);
            Matcher sample = SAMPLE.matcher(line);
            if (meta.matches()) {
                ScrapedMetric metric = found.computeIfAbsent(meta.group(2), _ -> new ScrapedMetric());
                if (meta.group(1).equals("HELP")) {
                    metric.help = meta.group(3);
                } else {
                    metric.type = meta.group(3);
                }
            } else if (sample.matches() && sample.group(2) != null) {
                String family = sample.group(1).replaceFirst("_(bucket|sum|count)$", "");
                ScrapedMetric metric = found.containsKey(family)
                        ? found.get(family)
                        : found.computeIfAbsent(sample.group(1), _ -> new ScrapedMetric());
                LABEL.matcher(sample.group(2)).results().forEach(l -> metric.labels.add(l.group(1)));
            }
        }
        return found;
    }
}
