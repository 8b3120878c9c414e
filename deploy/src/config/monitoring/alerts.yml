# Rules for Prometheus. Each names the problem and the first step; docs/reference/metrics.md explains the metrics.
# Each job is one cluster, and is named kafka or kafka/NAME.
groups:
  - name: odradek
    rules:
      - alert: KafkaNodeDown
        expr: up{job=~"kafka(/.+)?"} == 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is not responding."
          action: "Check its server.log, and restart it. The other nodes keep working while a majority of the controllers is up."

      # Also covers a broker that responds to Prometheus but cannot reach the controllers, or that service discovery has dropped.
      - alert: KafkaBrokerFenced
        expr: max by (job) (kafka_controller_kafkacontroller_fencedbrokercount) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} brokers are fenced: they are down, or cannot reach the controllers."
          action: "Start them, or check their network. Remove a permanently lost broker with kafka-cluster.sh unregister."

      - alert: KafkaNoActiveController
        expr: >-
          sum by (job) (kafka_controller_kafkacontroller_activecontrollercount) < 1
          or (count by (job) (up{job=~"kafka(/.+)?"}) unless count by (job) (kafka_controller_kafkacontroller_activecontrollercount))
          or absent(kafka_controller_kafkacontroller_activecontrollercount or up{job=~"kafka(/.+)?"})
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "No controller is active: metadata cannot be changed, and no partition can get a new leader."
          action: "Start the controllers that are down; a majority of them must be able to reach each other."

      - alert: KafkaOfflinePartitions
        expr: max by (job) (kafka_controller_kafkacontroller_offlinepartitionscount) > 0
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "{{ $value }} partitions have no leader, so they are unavailable for reads and writes."
          action: "kafka-topics.sh --describe --unavailable-partitions lists them and their replicas: start those brokers."

      - alert: KafkaUnderMinIsr
        expr: sum by (job) (kafka_server_replicamanager_underminisrpartitioncount) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $value }} partitions have an ISR below min.insync.replicas: writes with acks=all are rejected."
          action: "kafka-topics.sh --describe --under-min-isr-partitions lists them: start the missing brokers."

      - alert: KafkaUnderReplicated
        expr: sum by (job) (kafka_server_replicamanager_underreplicatedpartitions) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} partitions have been under-replicated for 10 minutes."
          action: "A broker is down, or slower than the others: compare their disks and networks."

      - alert: KafkaPartitionsDependOnOneRack
        expr: sum by (job) (odradek_rack_dependent_partitions) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "The loss of one rack would stop or lose {{ $value }} partitions."
          action: "kafka-explain.sh names them, and kafka-balance.sh spreads their replicas."

      - alert: KafkaRackFallback
        expr: sum by (job) (odradek_rack_fallback_partitions) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $value }} partitions acknowledge writes in fewer racks than min.insync.racks."
          action: "A rack is down or cut off: bring it back. kafka-explain.sh names its brokers."

      - alert: KafkaLogDirectoryFailed
        expr: kafka_log_logmanager_offlinelogdirectorycount > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} log directories of {{ $labels.instance }} failed."
          action: "Its server.log names them and the cause. Replace the disk, and restart the broker."

      - alert: KafkaBrokerDemoted
        expr: odradek_broker_demoted > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is demoted: its disk is slow or full, or its links to other brokers fail."
          action: "Its /health/ready?verbose gives the reason. Other replicas have taken over where they can; leadership returns after the repair."

      - alert: KafkaSlowDisk
        expr: odradek_disk_probe_seconds > 0.5
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "An fsync takes {{ $value }} s on {{ $labels.instance }}."
          action: "Check the disks of log.dirs. If all brokers are affected, none is demoted: check the shared storage."

      - alert: KafkaDamagedReplicas
        expr: odradek_damaged_replicas > 0
        for: 10m
        labels: {severity: critical}
        annotations:
          summary: "{{ $value }} replicas on {{ $labels.instance }} are corrupt and have not been repaired."
          action: "Its server.log names the partitions and offsets. Start the brokers that hold their other replicas."

      # Not increase(): most corruption is found at startup, before the first scrape.
      - alert: KafkaLogCorruption
        expr: odradek_log_corruptions_total > 0 unless odradek_log_corruptions_total == odradek_log_corruptions_total offset 1h
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} found missing or corrupt records within the last hour."
          action: "Its server.log names the files. Repair from other replicas is automatic; check the disk, and what else writes to it."

      # No forecast in a disk's first hour, in which replicas are copied to it.
      - alert: KafkaDiskNearlyFull
        expr: >-
          odradek_log_directory_usable_bytes < 5e9
          or (predict_linear(odradek_log_directory_usable_bytes[6h], 86400) < 0 and count_over_time(odradek_log_directory_usable_bytes[5h] offset 1h))
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.directory }} of {{ $labels.instance }} is full, or will be within a day."
          action: "Lower retention.ms of the largest topics (kafka_log_log_size), or add a disk or a broker."

      - alert: KafkaConsumerGroupFallsBehind
        expr: sum by (job, consumergroup, topic) (kafka_consumergroup_lag) > 1000 and sum by (job, consumergroup, topic) (deriv(kafka_consumergroup_lag[10m])) > 0
        for: 20m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.consumergroup }} is {{ $value }} records behind in {{ $labels.topic }}, and the lag is growing."
          action: "kafka-consumer-groups.sh --describe --group {{ $labels.consumergroup }} shows the partitions: add consumers, or find out what blocks them."

      - alert: KafkaFailedLogins
        expr: increase(kafka_server_socket_server_metrics_failed_authentication_total[5m]) > 30
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Logins keep failing at the listener {{ $labels.listener }} of {{ $labels.instance }}."
          action: "The 'Failed login' lines in its server.log have the user, the address and the reason."

      - alert: KafkaCertificateExpiresSoon
        expr: odradek_tls_certificate_expiry_timestamp_seconds < time() + 14 * 86400
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "The certificate of the listener {{ $labels.listener }} of {{ $labels.instance }} expires within 14 days."
          action: "Replace its keystore file; the node reloads it without a restart."

      - alert: KafkaEventLoopBlocked
        expr: increase(odradek_loop_long_turns_total[5m]) > 6
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "The event loops of {{ $labels.instance }} are blocked repeatedly."
          action: "Its server.log has the stack trace. Report it, unless the cause is a slow disk or DNS server."

      # One alert for the cluster, because an outage of the store affects all brokers alike.
      - alert: KafkaObjectStoreFailing
        expr: count by (job) (sum by (job, instance) (odradek_tiered_problems{kind=~"store-misconfigured|store-unavailable|store-unverified|read-failed"}) > 0)
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $value }} brokers cannot use the object store: remote records are unreadable, and local disks keep what is not uploaded."
          action: "kafka-explain.sh names the brokers and the cause. Nothing is lost, and brokers retry by themselves."

      - alert: KafkaRemoteDataDamaged
        expr: odradek_tiered_problems{kind=~"object-missing|object-corrupt|gap|records-lost"} > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $value }} partitions on {{ $labels.instance }} have unreadable remote records ({{ $labels.kind }})."
          action: "kafka-explain.sh names the partitions and objects. Put them back, and check what else changes the bucket."

      # Silent while the store fails, which causes all of these.
      - alert: KafkaTieringStalled
        expr: >-
          sum by (job, instance) (odradek_tiered_problems{kind=~"upload-failed|upload-blocked|replica-unverified|commit-failed|delete-failed|compaction-failed|replica-start-failed|recall-failed|audit-failed|local-deletion-blocked"}) > 0
          unless sum by (job, instance) (odradek_tiered_problems{kind=~"store-misconfigured|store-unavailable|store-unverified"}) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "Uploads or other work of tiered storage on {{ $labels.instance }} have been failing or blocked for 15 minutes."
          action: "kafka-explain.sh names the partitions and the cause. Watch the free space of the local disks."

      - alert: KafkaUploadsFallBehind
        expr: kafka_server_brokertopicmetrics_remotecopylagbytes{topic=""} > 5e9 and deriv(kafka_server_brokertopicmetrics_remotecopylagbytes{topic=""}[15m]) > 0
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has {{ $value | humanize1024 }}B to upload, and the backlog is growing."
          action: "Raise remote.log.manager.copy.max.bytes.per.second or remote.log.upload.concurrency, or find the cause with kafka-explain.sh."

      # Raise the age if remote.log.backup.interval.ms is above 20 minutes.
      - alert: KafkaBackupStale
        expr: count by (job) (odradek_tiered_backup_age_seconds > 3600 or odradek_tiered_problems{kind="backup-failed"} > 0)
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "The cluster has no recent complete backup in the object store."
          action: "kafka-explain.sh shows what the backup waits for. Until the next one, expired objects are not deleted."

      - alert: KafkaMirrorFailed
        expr: sum by (job, mirror) (odradek_mirror_partitions{state="FAILED"}) > 0 or sum by (job, mirror) (odradek_mirror_problems) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Mirror {{ $labels.mirror }} cannot follow its source in some partitions, configs, group offsets or ACLs."
          action: "kafka-cluster-mirrors.sh --describe shows the causes."

      - alert: KafkaMirrorBehind
        expr: max by (job, mirror) (odradek_mirror_lag_seconds) > 60
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Mirror {{ $labels.mirror }} is {{ $value | humanizeDuration }} behind its source, which a failover would lose."
          action: "kafka-explain.sh shows whether it is paused, has failed, or cannot reach the source. Otherwise check its throttle and the link."

      - alert: KafkaMirrorRecoveryPointOld
        expr: max by (job, mirror) (odradek_mirror_recovery_point_seconds - odradek_mirror_lag_seconds) > 60
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "A failover of mirror {{ $labels.mirror }} would give up {{ $value | humanizeDuration }} of copied records to keep transactions whole."
          action: "kafka-cluster-mirrors.sh --describe shows which topic holds back the cut. A failover with --keep records keeps them."

      # Every broker reports all tables.
      - alert: KafkaTableStopped
        expr: max by (job) (odradek_iceberg_tables{state="STOPPED"}) > 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} Iceberg tables are stopped until an operator decides how they continue. Retention does not wait for them."
          action: "kafka-iceberg.sh --describe shows the causes, and docs/operate/iceberg.md has the decision for each."

      - alert: KafkaTableNotWritten
        expr: max by (job, state) (odradek_iceberg_tables{state=~"FAILING|PENDING"}) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} Iceberg tables are {{ $labels.state }}."
          action: "kafka-explain.sh shows the causes, and the workers' log has the details."

      # A table stays ACTIVE when its workers are gone.
      - alert: KafkaTableWorkersDown
        expr: max by (job) (odradek_iceberg_tables{state="ACTIVE"}) > 0 and max by (job) (kafka_consumergroup_members{consumergroup="odradek-iceberg"}) == 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "No worker writes {{ $value }} Iceberg tables. Retention does not wait for them."
          action: "Start a worker with kafka-iceberg.sh --run. If workers exit on their own, their log shows why."
