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
 * Writes down what a node shows at {@code /metrics}: names, kinds, labels and meanings as they are
 * there, units and what a value tells from here.
 */
final class MetricsReference {
    private static final String HEAD = """
            # Metrics

            What a node shows for Prometheus at `http://HOST:PORT/metrics`, where `metrics.listener=HOST:PORT` is set. Names follow Apache Kafka's MBeans, as its JMX
            exporter writes them, and those of consumer groups follow kafka_exporter. This page is made of what a node shows; `MetricsReferenceTest` tells how.
            A node that is only a controller has the last four parts.

            Of each metric there are 10,000 series at most, the first by name. A topic or group that nothing is to be said of has none.

            Counters only rise, and begin at 0 with the process: look at their rate, as in `rate(kafka_network_memory_waits_total[5m])`.
            """;

    /** A chapter, or: name | unit | what a value tells who looks for trouble. */
    private static final String NOTES = """
            ## The Kafka port
            kafka_network_connections | connections | Near `max.connections`: clients are about to be turned away.
            kafka_network_connections_accepted_total | connections | Rises all the time: clients that connect anew for each request, or give up at once.
            kafka_network_connections_rejected_total | connections | Rises: what comes is no request, or a limit is reached; the log names the client.
            kafka_network_requests_total | requests | Many of one kind, such as `Metadata`: clients that look for something that is not there.
            kafka_network_requests_time_seconds | s | Its rate, divided by that of `kafka_network_requests_total`, is the mean time. `Produce` rises: slow disks or followers. `Fetch` waits for news, which is no fault.
            kafka_network_bytes_in_total | bytes | Near what the network can carry: add brokers, or compress.
            kafka_network_bytes_out_total | bytes | Far above what comes in: many readers, or replicas that are copied.
            kafka_network_memory_requests_bytes | bytes | Stays near `queued.max.request.bytes`: the disks are slower than the producers.
            kafka_network_memory_answers_bytes | bytes | Stays high: clients ask for more than they read.
            kafka_network_memory_waits_total | times | Rises: producers are held up for memory. Raise `queued.max.request.bytes`, or add brokers.
            kafka_network_requestmetrics_totaltime_seconds | s | `histogram_quantile(0.99, rate(…_bucket[5m]))` is the 99th percentile. The next three tell what the time went into.
            kafka_network_requestmetrics_localtime_seconds_total | s | Rises faster than before: requests cost more work, or the processors are busy.
            kafka_network_requestmetrics_remotetime_seconds_total | s | High for `Produce`: slow disks or followers. High for `Fetch`: there is no news, which is no fault.
            kafka_network_requestmetrics_responsequeuetime_seconds_total | s | Rises: clients that do not take their answers.
            kafka_network_requestmetrics_errors_total | errors | `NOT_LEADER_OR_FOLLOWER` for a moment: leaderships moved. `NOT_ENOUGH_REPLICAS`, `KAFKA_STORAGE_ERROR`: producers are refused.
            kafka_network_socketserver_busy_seconds_total | s | Its rate near 1: raise `num.network.threads`, or add processors.
            kafka_server_quota_throttle_time_seconds_total | s | Rises: that client takes more than its quota. A label is empty where the quota is not by it; the last 1,000 are kept.
            ## Topics
            kafka_server_brokertopicmetrics_messagesin_total | records | Without `topic` it counts all, those of deleted topics, too; so do the next six.
            kafka_server_brokertopicmetrics_bytesin_total | bytes | Near what the disks write: add brokers, or compress.
            kafka_server_brokertopicmetrics_bytesout_total | bytes | 0 for a topic that is written to: nobody reads it here.
            kafka_server_brokertopicmetrics_replicationbytesin_total | bytes | Far above `bytesin` of the leaders: replicas are copied anew.
            kafka_server_brokertopicmetrics_replicationbytesout_total | bytes | As above, where it comes from.
            kafka_server_brokertopicmetrics_totalproducerequests_total | writes | Many for few bytes: producers that would gain from a larger `linger.ms`.
            kafka_server_brokertopicmetrics_failedproducerequests_total | writes | Rises: too few replicas in sync, records that are too large, or leaderships that move. Producers know why.
            kafka_log_log_size | bytes | Rises for weeks: see the topic's `retention.ms` and `retention.bytes`. Counted anew every ten seconds at most.
            ## Consumer groups
            kafka_consumergroup_lag | records | Rises: the group reads more slowly than others write. Shown by the broker that coordinates the group.
            kafka_consumergroup_members | members | Fewer than were started: some are gone, or belong to another group.
            ## Share groups
            kafka_server_share_sessions | members | At `group.share.max.share.sessions`: more members are refused.
            kafka_server_share_partitions | partitions | 0 while members wait: they do not reach this broker, or it leads none of their partitions.
            kafka_server_share_locked_records | records | Stays at `share.partition.max.record.locks`: more members would get nothing.
            kafka_server_share_delayed_records | records | At `group.share.max.delayed.records`: records wait behind later ones. Neighbours with one time count once.
            kafka_server_share_standby_records | records | Near the leader's delayed records: they stay on time when this broker takes over.
            kafka_server_share_pending_dead_letters | records | Above 0 for a minute: the log says why they cannot be written.
            kafka_server_share_acquired_records_total | records | Far above the accepted ones: records are delivered again and again.
            kafka_server_share_accepted_records_total | records | What share groups get done.
            kafka_server_share_released_records_total | records | Rises: members fail at their work.
            kafka_server_share_rejected_records_total | records | Rises: look at the dead letters.
            kafka_server_share_renewed_locks_total | records | Rises: work takes longer than `share.record.lock.duration.ms`.
            kafka_server_share_expired_locks_total | records | Rises: members hang, or take more records than they finish in time.
            kafka_server_share_dead_letters_total | records | Rises: records are rejected, or fail at every delivery.
            ## Cluster and replication
            kafka_server_kafkaserver_brokerstate | state | Not 3: `/health/ready?verbose` says why.
            kafka_server_replicamanager_partitioncount | partitions | Far above that of other brokers: `kafka-reassign-partitions.sh` moves some.
            kafka_server_replicamanager_leadercount | partitions | Far from a third of all with three brokers: leaderships are not balanced.
            kafka_server_replicamanager_underreplicatedpartitions | partitions | Above 0 for minutes: a broker is down, or its disk or network is slow.
            kafka_server_replicamanager_underminisrpartitioncount | partitions | Above 0: producers with `acks=all` are refused.
            kafka_server_replicamanager_atminisrpartitioncount | partitions | Above 0: with one broker less, they will be.
            kafka_server_replicamanager_isrshrinks_total | times | Rises while no broker stops: followers are slow now and then.
            kafka_server_replicamanager_isrexpands_total | times | Follows the shrinks when the followers are back.
            kafka_controller_controllerstats_uncleanleaderelections_total | elections | Rises: acknowledged records may be lost; the log says how many.
            kafka_server_replicamanager_reassigningpartitions | partitions | Above 0: `kafka-reassign-partitions.sh --list` tells which.
            kafka_server_replicamanager_offlinereplicacount | replicas | Above 0: a log directory failed; the log names it.
            kafka_log_logmanager_offlinelogdirectorycount | directories | Above 0: as above.
            odradek_damaged_replicas | replicas | Above 0 for long: no other replica can repair them. The log names the offsets.
            odradek_log_corruptions_total | findings | Rises: a disk or a person has changed log files. Check the disk.
            odradek_log_repairs_total | repairs | Rises with the findings: the damage was repaired.
            odradek_replica_rebuilds_total | replicas | Rises: whole replicas are being copied, and are out of the ISR meanwhile.
            odradek_quarantined_offsets_total | offsets | Rises: records that may have been acknowledged are now only in `.quarantine`.
            odradek_fsync_seconds | seconds | With `log.flush.policy=sync`, every acknowledgement waits for one.
            odradek_disk_probe_seconds | seconds | Far above the other brokers': the disk is failing or overloaded. Keeps rising: it hangs.
            odradek_broker_demoted | 0 or 1 | 1: other replicas have taken over. `/health/ready?verbose` and the log give the reason.
            odradek_log_directory_usable_bytes | bytes | Near 0: producers will be refused.
            kafka_controller_active_brokers | brokers | Fewer than were started: some are down, or no controller hears them.
            kafka_controller_fenced_brokers | brokers | Above 0: these lead nothing and are in no ISR. Start them, or have the cluster forget them.
            kafka_controller_global_topics | topics | Rises by itself: clients create topics by asking for them (`auto.create.topics.enable`).
            kafka_server_metadata_offset | offset | Stays behind that of other nodes: this one does not hear the controllers.
            kafka_server_leader_replication_byte_rate | bytes/s | At `leader.replication.throttled.rate`: the limit is what a reassignment waits for.
            kafka_server_follower_replication_byte_rate | bytes/s | At `follower.replication.throttled.rate`: the limit is what a reassignment waits for.
            ## Quorum
            kafka_controller_kafkacontroller_activecontrollercount | 0 or 1 | The sum over all controllers is 1. 0 for longer than a second: they have no majority.
            kafka_controller_kafkacontroller_activebrokercount | brokers | Fewer than were started: some are down, or cannot reach the controllers.
            kafka_controller_kafkacontroller_fencedbrokercount | brokers | Above 0: as above.
            kafka_controller_kafkacontroller_globaltopiccount | topics | Rises by itself: clients create topics by asking for them.
            kafka_controller_kafkacontroller_globalpartitioncount | partitions | As above.
            kafka_controller_kafkacontroller_offlinepartitionscount | partitions | Above 0: nobody can write to them or read them. Start the brokers that have their replicas.
            kafka_controller_kafkacontroller_preferredreplicaimbalancecount | partitions | Above 0 for minutes: brokers are down, or `auto.leader.rebalance.enable` is false.
            kafka_server_raftmetrics_current_leader | node | -1: there is no majority.
            kafka_server_raftmetrics_current_epoch | elections | Rises by itself: the controllers lose each other; look at disks and network.
            kafka_server_raftmetrics_high_watermark | offset | Stays behind the next: a majority does not answer.
            kafka_server_raftmetrics_log_end_offset | offset | Stays behind that of the leader: this controller does not hear it.
            ## Security
            kafka_server_socket_server_metrics_failed_authentication_total | logins | Rises: wrong or expired credentials, or guessing. The `audit` log has the user, the address and the reason.
            odradek_tls_certificate_expiry_timestamp_seconds | s | Less than a few weeks above `time()`: renew the certificate. Only listeners with TLS have a series.
            ## Event loops
            odradek_loop_long_turns_total | times | Rises: something blocks a loop, and all its connections and partitions wait. The log has the stack.
            ## Process and machine
            jvm_memory_used_bytes | bytes | `area="heap"` stays near the maximum: raise `-Xmx` in `KAFKA_HEAP_OPTS`.
            jvm_memory_used_after_last_gc_bytes | bytes | Rises from day to day: the node needs a larger heap, or loses memory.
            jvm_memory_committed_bytes | bytes | What the process has taken from the system.
            jvm_memory_max_bytes | bytes | -1: no limit.
            jvm_buffer_memory_used_bytes | bytes | `id="direct"` near `-Xmx`: the memory for requests and answers is nearly used up.
            jvm_buffer_total_capacity_bytes | bytes | As above.
            jvm_buffer_count_buffers | buffers | Rises all the time: buffers are lost; report it.
            jvm_gc_collection_seconds | s | Its rate above 0.1: the heap is too small.
            jvm_threads_live_threads | threads | Rises all the time: threads are lost; report it.
            jvm_threads_daemon_threads | threads | As above.
            jvm_threads_peak_threads | threads | Near the limit of processes (`ulimit -u`): the node will end for want of threads.
            jvm_threads_started_threads_total | threads | Rises by hundreds a second: threads come and go; report it.
            jvm_threads_states_threads | threads | Many in `state="blocked"`: report it with a thread dump.
            process_files_open_files | files | Near `process_files_max_files`: raise `ulimit -n`. Logs at rest take half of it at most.
            process_files_max_files | files | Below 10,000: too few for thousands of partitions.
            process_cpu_usage | 0 to 1 | Near `system_cpu_usage`, and that near 1: this node needs more processors.
            process_cpu_time_ns_total | ns | Its rate is the CPU time that the node takes.
            process_start_time_seconds | s since 1970 | Changes: the node was started again.
            process_uptime_seconds | s | Small again: the node was started again.
            system_cpu_usage | 0 to 1 | Near 1 while `process_cpu_usage` is not: others take the machine's time.
            system_cpu_count | processors | Fewer than the machine has: the container's limit.
            system_load_average_1m | threads | Above `system_cpu_count`: work waits for processors.
            """;

    private static final Pattern META = Pattern.compile("# (HELP|TYPE) (\\S+) (.*)");
    private static final Pattern SAMPLE = Pattern.compile("([a-z0-9_]+)(?:\\{(.*)})? \\S+");
    private static final Pattern LABEL = Pattern.compile("([a-z_]+)=\"");

    private MetricsReference() {}

    /** One metric as a node shows it. */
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
                page.append("\n%s\n\n| metric | kind | unit | meaning | what a value tells |\n".formatted(line))
                        .append("|---|---|---|---|---|\n");
                continue;
            }
            List<String> note = List.of(line.split(" \\| ", 3));
            @Nullable ScrapedMetric metric = metrics.remove(note.getFirst());
            if (metric == null) {
                throw new AssertionError("No node shows " + note.getFirst() + " any more.");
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
            throw new AssertionError("Say in MetricsReference what their values tell: " + metrics.keySet());
        }
        return page.toString();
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
