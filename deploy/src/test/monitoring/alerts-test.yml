# For promtool; `check`, beside this file, runs it.
rule_files: [../../config/monitoring/alerts.yml]
evaluation_interval: 15s
tests:
  # 30 minutes without alerts: a broker that is restarted, a group that lags behind a burst and catches up.
  - interval: 15s
    input_series:
      - {series: 'up{job="kafka", instance="a"}', values: '1x40 0 0 1x80'}
      - {series: 'kafka_controller_kafkacontroller_activecontrollercount{job="kafka", instance="a"}', values: '1x40 _ _ 0x80'}
      - {series: 'kafka_controller_kafkacontroller_activecontrollercount{job="kafka", instance="b"}', values: '0x40 1x82'}
      - {series: 'kafka_controller_kafkacontroller_offlinepartitionscount{instance="b"}', values: '0x120'}
      - {series: 'kafka_server_replicamanager_underreplicatedpartitions{instance="b"}', values: '0x40 9 9 9 0x80'}
      - {series: 'kafka_server_replicamanager_underminisrpartitioncount{instance="b"}', values: '0x120'}
      - {series: 'kafka_log_logmanager_offlinelogdirectorycount{instance="b"}', values: '0x120'}
      - {series: 'odradek_log_directory_usable_bytes{instance="b", directory="/data"}', values: '9e11x120'}
      - {series: 'kafka_consumergroup_lag{consumergroup="g", topic="t"}', values: '0+500x20 10000-500x20 0x80'}
      - {series: 'odradek_loop_long_turns_total{instance="b"}', values: '0x60 1x60'}
    alert_rule_test:
      - {eval_time: 11m, alertname: KafkaNodeDown}
      - {eval_time: 11m, alertname: KafkaNoActiveController}
      - {eval_time: 11m, alertname: KafkaUnderReplicated}
      - {eval_time: 25m, alertname: KafkaOfflinePartitions}
      - {eval_time: 25m, alertname: KafkaUnderMinIsr}
      - {eval_time: 25m, alertname: KafkaLogDirectoryFailed}
      - {eval_time: 25m, alertname: KafkaDiskNearlyFull}
      - {eval_time: 25m, alertname: KafkaConsumerGroupFallsBehind}
      - {eval_time: 25m, alertname: KafkaEventLoopBlocked}

  # Two of three nodes are gone.
  - interval: 15s
    input_series:
      - {series: 'up{job="kafka", instance="a"}', values: '0x40'}
      - {series: 'kafka_controller_kafkacontroller_activecontrollercount{job="kafka", instance="c"}', values: '0x40'}
      - {series: 'kafka_server_replicamanager_underminisrpartitioncount{instance="c"}', values: '7x40'}
    alert_rule_test:
      - eval_time: 5m
        alertname: KafkaNodeDown
        exp_alerts:
          - exp_labels: {severity: warning, job: kafka, instance: a}
            exp_annotations:
              summary: "a is not responding."
              action: "Check its server.log, and restart it. The other nodes keep working while a majority of the controllers is up."
      - eval_time: 5m
        alertname: KafkaNoActiveController
        exp_alerts:
          - exp_labels: {severity: critical, job: kafka}
            exp_annotations:
              summary: "No controller is active: metadata cannot be changed, and no partition can get a new leader."
              action: "Start the controllers that are down; a majority of them must be able to reach each other."
      - eval_time: 5m
        alertname: KafkaUnderMinIsr
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              summary: "7 partitions have an ISR below min.insync.replicas: writes with acks=all are rejected."
              action: "kafka-topics.sh --describe --under-min-isr-partitions lists them: start the missing brokers."

  # No node responds.
  - interval: 15s
    input_series:
      - {series: 'up{job="kafka", instance="a"}', values: '0x40'}
    alert_rule_test:
      - eval_time: 5m
        alertname: KafkaNoActiveController
        exp_alerts:
          - exp_labels: {severity: critical, job: kafka}
            exp_annotations: &no-controller
              summary: "No controller is active: metadata cannot be changed, and no partition can get a new leader."
              action: "Start the controllers that are down; a majority of them must be able to reach each other."

  # Service discovery finds no node.
  - interval: 15s
    alert_rule_test:
      - eval_time: 5m
        alertname: KafkaNoActiveController
        exp_alerts:
          - {exp_labels: {severity: critical}, exp_annotations: *no-controller}

  # A healthy cluster hides neither one without a majority nor one whose controllers are all down.
  - interval: 15s
    input_series:
      - {series: 'up{job="kafka/shop/a", instance="a"}', values: '1x40'}
      - {series: 'kafka_controller_kafkacontroller_activecontrollercount{job="kafka/shop/a", instance="a"}', values: '1x40'}
      - {series: 'up{job="kafka/shop/b", instance="b"}', values: '1x40'}
      - {series: 'kafka_controller_kafkacontroller_activecontrollercount{job="kafka/shop/b", instance="b"}', values: '0x40'}
      - {series: 'up{job="kafka/shop/c", instance="c"}', values: '0x40'}
      - {series: 'up{job="kafka-exporter", instance="d"}', values: '0x40'}
    alert_rule_test:
      - eval_time: 5m
        alertname: KafkaNoActiveController
        exp_alerts:
          - {exp_labels: {severity: critical, job: kafka/shop/b}, exp_annotations: *no-controller}
          - {exp_labels: {severity: critical, job: kafka/shop/c}, exp_annotations: *no-controller}

  # A disk that fills up within hours, and a group that never catches up.
  - interval: 1m
    input_series:
      - {series: 'odradek_log_directory_usable_bytes{instance="b", directory="/data"}', values: '9e10-1e8x400'}
      - {series: 'kafka_consumergroup_lag{consumergroup="g", topic="t"}', values: '0+100x400'}
    alert_rule_test:
      - eval_time: 6h
        alertname: KafkaDiskNearlyFull
        exp_alerts:
          - exp_labels: {severity: warning, instance: b, directory: /data}
            exp_annotations:
              summary: "/data of b is full, or will be within a day."
              action: "Lower retention.ms of the largest topics (kafka_log_log_size), or add a disk or a broker."
      - eval_time: 1h
        alertname: KafkaConsumerGroupFallsBehind
        exp_alerts:
          - exp_labels: {severity: warning, consumergroup: g, topic: t}
            exp_annotations:
              summary: "g is 6000 records behind in t, and the lag is growing."
              action: "kafka-consumer-groups.sh --describe --group g shows the partitions: add consumers, or find out what blocks them."

  # A new disk receives its replicas in 10 minutes, and then stops growing.
  - interval: 1m
    input_series:
      - {series: 'odradek_log_directory_usable_bytes{instance="b", directory="/data"}', values: '9e11-3e9x10 8.7e11x120'}
    alert_rule_test:
      - {eval_time: 15m, alertname: KafkaDiskNearlyFull}
      - {eval_time: 90m, alertname: KafkaDiskNearlyFull}

  # Faults that last: each alert fires after its own time, and not before.
  - interval: 15s
    input_series:
      - {series: 'kafka_log_logmanager_offlinelogdirectorycount{instance="b"}', values: '1x80'}
      - {series: 'kafka_controller_kafkacontroller_offlinepartitionscount{instance="b"}', values: '2x80'}
      - {series: 'kafka_controller_kafkacontroller_fencedbrokercount{instance="b"}', values: '1x80'}
      - {series: 'kafka_server_replicamanager_underreplicatedpartitions{instance="b"}', values: '9x80'}
      - {series: 'odradek_loop_long_turns_total{instance="b"}', values: '0+1x80'}
    promql_expr_test:
      - eval_time: 0s
        expr: 'sum by (severity, instance) (ALERTS{alertname="KafkaLogDirectoryFailed", alertstate="firing"})'
        exp_samples: [{labels: '{severity="warning", instance="b"}', value: 1}]
      - {eval_time: 15s, expr: 'sum by (severity, instance) (ALERTS{alertname="KafkaOfflinePartitions", alertstate="firing"})'}
      - eval_time: 30s
        expr: 'sum by (severity, instance) (ALERTS{alertname="KafkaOfflinePartitions", alertstate="firing"})'
        exp_samples: [{labels: '{severity="critical"}', value: 1}]
      - {eval_time: 4m, expr: 'sum by (severity, instance) (ALERTS{alertname="KafkaBrokerFenced", alertstate="firing"})'}
      - eval_time: 5m
        expr: 'sum by (severity, instance) (ALERTS{alertname="KafkaBrokerFenced", alertstate="firing"})'
        exp_samples: [{labels: '{severity="warning"}', value: 1}]
      - {eval_time: 9m, expr: 'sum by (severity, instance) (ALERTS{alertname="KafkaUnderReplicated", alertstate="firing"})'}
      - eval_time: 10m
        expr: 'sum by (severity, instance) (ALERTS{alertname="KafkaUnderReplicated", alertstate="firing"})'
        exp_samples: [{labels: '{severity="warning"}', value: 1}]
      - {eval_time: 10m, expr: 'sum by (severity, instance) (ALERTS{alertname="KafkaEventLoopBlocked", alertstate="firing"})'}
      - eval_time: 13m
        expr: 'sum by (severity, instance) (ALERTS{alertname="KafkaEventLoopBlocked", alertstate="firing"})'
        exp_samples: [{labels: '{severity="warning", instance="b"}', value: 1}]

  - name: gray failures and damage
    interval: 15s
    input_series:
      - {series: 'odradek_broker_demoted{instance="a"}', values: '0x80'}
      - {series: 'odradek_broker_demoted{instance="b"}', values: '1x80'}
      - {series: 'odradek_disk_probe_seconds{instance="a"}', values: '0x80'}
      - {series: 'odradek_disk_probe_seconds{instance="b"}', values: '2x80'}
      - {series: 'odradek_damaged_replicas{instance="a"}', values: '0x80'}
      - {series: 'odradek_damaged_replicas{instance="b"}', values: '1x80'}
      - {series: 'odradek_log_corruptions_total{instance="a"}', values: '0x80'}
      - {series: 'odradek_log_corruptions_total{instance="b"}', values: '1x300'}
    promql_expr_test:
      - {eval_time: 45s, expr: 'sum by (severity, instance) (ALERTS{alertname="KafkaBrokerDemoted", alertstate="firing"})'}
      - eval_time: 1m
        expr: 'sum by (severity, instance) (ALERTS{alertname="KafkaBrokerDemoted", alertstate="firing"})'
        exp_samples: [{labels: '{severity="warning", instance="b"}', value: 1}]
      - {eval_time: 45s, expr: 'sum by (severity, instance) (ALERTS{alertname="KafkaSlowDisk", alertstate="firing"})'}
      - eval_time: 2m
        expr: 'sum by (severity, instance) (ALERTS{alertname="KafkaSlowDisk", alertstate="firing"})'
        exp_samples: [{labels: '{severity="warning", instance="b"}', value: 1}]
      - {eval_time: 45s, expr: 'sum by (severity, instance) (ALERTS{alertname="KafkaDamagedReplicas", alertstate="firing"})'}
      - eval_time: 10m
        expr: 'sum by (severity, instance) (ALERTS{alertname="KafkaDamagedReplicas", alertstate="firing"})'
        exp_samples: [{labels: '{severity="critical", instance="b"}', value: 1}]
      - {eval_time: 61m, expr: 'sum by (severity, instance) (ALERTS{alertname="KafkaLogCorruption", alertstate="firing"})'}
      - eval_time: 0s
        expr: 'sum by (severity, instance) (ALERTS{alertname="KafkaLogCorruption", alertstate="firing"})'
        exp_samples: [{labels: '{severity="warning", instance="b"}', value: 1}]

  - name: security
    interval: 15s
    input_series:
      - {series: 'kafka_server_socket_server_metrics_failed_authentication_total{instance="a", listener="CLIENTS"}', values: '0x4 100x76'}
      - {series: 'kafka_server_socket_server_metrics_failed_authentication_total{instance="b", listener="CLIENTS"}', values: '0+5x80'}
      - {series: 'odradek_tls_certificate_expiry_timestamp_seconds{instance="a", listener="CLIENTS"}', values: '2000000x80'}
      - {series: 'odradek_tls_certificate_expiry_timestamp_seconds{instance="b", listener="CLIENTS"}', values: '1000000x80'}
    promql_expr_test:
      - eval_time: 15m
        expr: 'sum by (severity, instance) (ALERTS{alertname="KafkaFailedLogins", alertstate="firing"})'
        exp_samples: [{labels: '{severity="warning", instance="b"}', value: 1}]
      - eval_time: 15m
        expr: 'sum by (severity, instance) (ALERTS{alertname="KafkaCertificateExpiresSoon", alertstate="firing"})'
        exp_samples: [{labels: '{severity="warning", instance="b"}', value: 1}]

  - name: tiered storage with a short outage, and a burst that is uploaded
    interval: 1m
    input_series:
      - {series: 'kafka_controller_kafkacontroller_activecontrollercount{job="kafka", instance="a"}', values: '1x90'}
      - {series: 'odradek_tiered_problems{instance="a", kind="store-unavailable"}', values: '0x10 1 1 1 0x77'}
      - {series: 'odradek_tiered_problems{instance="a", kind="upload-failed"}', values: '0x10 9 9 9 9 0x76'}
      - {series: 'odradek_tiered_backup_age_seconds{instance="a"}', values: '600x90'}
      - {series: 'odradek_tiered_backup_age_seconds{instance="b"}', values: '-1x90'}
      - {series: 'kafka_server_brokertopicmetrics_remotecopylagbytes{instance="a"}', values: '90000000000-1000000000x90'}
    promql_expr_test:
      - {eval_time: 90m, expr: 'count_over_time(ALERTS{alertstate="firing"}[90m])'}

  - name: tiered storage with a long outage, and then other failures
    interval: 1m
    input_series:
      - {series: 'kafka_controller_kafkacontroller_activecontrollercount{job="kafka", instance="a"}', values: '1x90'}
      - {series: 'odradek_tiered_problems{instance="a", kind="store-unavailable"}', values: '1x25 0x65'}
      - {series: 'odradek_tiered_problems{instance="b", kind="store-unavailable"}', values: '1x25 0x65'}
      - {series: 'odradek_tiered_problems{instance="a", kind="upload-failed"}', values: '200x90'}
      - {series: 'odradek_tiered_problems{instance="b", kind="object-corrupt"}', values: '0x50 1x40'}
      - {series: 'odradek_tiered_backup_age_seconds{instance="a"}', values: '3000+60x90'}
      - {series: 'kafka_server_brokertopicmetrics_remotecopylagbytes{instance="a"}', values: '0+1000000000x90'}
      - {series: 'kafka_server_brokertopicmetrics_remotecopylagbytes{instance="a", topic="t"}', values: '0+1000000000x90'}
    promql_expr_test:
      - eval_time: 20m
        expr: 'sum by (alertname) (ALERTS{alertstate="firing"})'
        exp_samples: [{labels: '{alertname="KafkaObjectStoreFailing"}', value: 1}]
      - eval_time: 60m
        expr: 'sum by (alertname) (ALERTS{alertstate="firing"})'
        exp_samples:
          - {labels: '{alertname="KafkaTieringStalled"}', value: 1}
          - {labels: '{alertname="KafkaRemoteDataDamaged"}', value: 1}
          - {labels: '{alertname="KafkaUploadsFallBehind"}', value: 1}
          - {labels: '{alertname="KafkaBackupStale"}', value: 1}

  - name: a mirror that catches up, one that fails, one whose ACLs do not follow, and one whose cut is held back
    interval: 1m
    input_series:
      - {series: 'kafka_controller_kafkacontroller_activecontrollercount{job="kafka", instance="a"}', values: '1x30'}
      - {series: 'odradek_mirror_lag_seconds{instance="a", mirror="brief", topic="t"}', values: '0+60x8 0x21'}
      - {series: 'odradek_mirror_partitions{instance="a", mirror="brief", state="MIRRORING"}', values: '3x30'}
      - {series: 'odradek_mirror_problems{instance="a", mirror="brief"}', values: '1x8 0x21'}
      - {series: 'odradek_mirror_lag_seconds{instance="a", mirror="broken", topic="t"}', values: '0+60x30'}
      - {series: 'odradek_mirror_partitions{instance="a", mirror="broken", state="FAILED"}', values: '1x30'}
      - {series: 'odradek_mirror_problems{instance="a", mirror="acls"}', values: '1x30'}
      - {series: 'odradek_mirror_recovery_point_seconds{instance="a", mirror="broken", topic="t"}', values: '0+60x30'}
      - {series: 'odradek_mirror_lag_seconds{instance="a", mirror="held", topic="t"}', values: '0x30'}
      - {series: 'odradek_mirror_recovery_point_seconds{instance="a", mirror="held", topic="t"}', values: '0+60x30'}
    promql_expr_test:
      - eval_time: 30m
        expr: 'group by (alertname, mirror) (count_over_time(ALERTS{alertstate="firing"}[30m]))'
        exp_samples:
          - {labels: '{alertname="KafkaMirrorBehind", mirror="broken"}', value: 1}
          - {labels: '{alertname="KafkaMirrorFailed", mirror="broken"}', value: 1}
          - {labels: '{alertname="KafkaMirrorFailed", mirror="acls"}', value: 1}
          - {labels: '{alertname="KafkaMirrorRecoveryPointOld", mirror="held"}', value: 1}

  - name: Iceberg tables that recover or are retained, and others that are stopped, fail, are never begun or lose their workers
    interval: 1m
    input_series:
      - {series: 'odradek_iceberg_tables{job="brief", instance="a", state="STOPPED"}', values: '1 0x29'}
      - {series: 'odradek_iceberg_tables{job="brief", instance="a", state="FAILING"}', values: '1x8 0x21'}
      - {series: 'odradek_iceberg_tables{job="brief", instance="a", state="ACTIVE"}', values: '3x30'}
      - {series: 'kafka_consumergroup_members{job="brief", instance="a", consumergroup="odradek-iceberg"}', values: '0x8 1x21'}
      - {series: 'kafka_consumergroup_members{job="brief", instance="a", consumergroup="other"}', values: '0x30'}
      - {series: 'odradek_iceberg_tables{job="retired", instance="a", state="ACTIVE"}', values: '0x30'}
      - {series: 'odradek_iceberg_tables{job="retired", instance="a", state="RETAINED"}', values: '1x30'}
      - {series: 'kafka_consumergroup_members{job="retired", instance="a", consumergroup="odradek-iceberg"}', values: '0x30'}
      - {series: 'odradek_iceberg_tables{job="broken", instance="a", state="STOPPED"}', values: '2x30'}
      - {series: 'odradek_iceberg_tables{job="broken", instance="b", state="STOPPED"}', values: '2x30'}
      - {series: 'odradek_iceberg_tables{job="broken", instance="a", state="FAILING"}', values: '1x30'}
      - {series: 'odradek_iceberg_tables{job="broken", instance="a", state="PENDING"}', values: '1x30'}
      - {series: 'odradek_iceberg_tables{job="broken", instance="a", state="ACTIVE"}', values: '1x30'}
      - {series: 'kafka_consumergroup_members{job="broken", instance="b", consumergroup="odradek-iceberg"}', values: '0x30'}
    promql_expr_test:
      - eval_time: 30m
        expr: 'group by (alertname, job, state) (count_over_time(ALERTS{alertname=~"KafkaTable.*", alertstate="firing"}[30m]))'
        exp_samples:
          - {labels: '{alertname="KafkaTableStopped", job="broken"}', value: 1}
          - {labels: '{alertname="KafkaTableNotWritten", job="broken", state="FAILING"}', value: 1}
          - {labels: '{alertname="KafkaTableNotWritten", job="broken", state="PENDING"}', value: 1}
          - {labels: '{alertname="KafkaTableWorkersDown", job="broken"}', value: 1}
    alert_rule_test:
      - eval_time: 30m
        alertname: KafkaTableStopped
        exp_alerts:
          - exp_labels: {severity: warning, job: broken}
            exp_annotations:
              summary: "2 Iceberg tables are stopped until an operator decides how they continue. Retention does not wait for them."
              action: "kafka-iceberg.sh --describe shows the causes, and docs/operate/iceberg.md has the decision for each."

  - name: a rack is excused
    interval: 15s
    input_series:
      - {series: 'odradek_rack_fallback_partitions{instance="a"}', values: '0x20 2x20'}
    promql_expr_test:
      - {eval_time: 6m, expr: 'sum by (severity) (ALERTS{alertname="KafkaRackFallback", alertstate="firing"})'}
      - eval_time: 8m
        expr: 'sum by (severity) (ALERTS{alertname="KafkaRackFallback", alertstate="firing"})'
        exp_samples: [{labels: '{severity="critical"}', value: 1}]

  - name: a partition's replicas share a rack
    interval: 15s
    input_series:
      - {series: 'odradek_rack_dependent_partitions{instance="a"}', values: '0x80 2x80'}
    promql_expr_test:
      - {eval_time: 34m, expr: 'sum by (severity) (ALERTS{alertname="KafkaPartitionsDependOnOneRack", alertstate="firing"})'}
      - eval_time: 37m
        expr: 'sum by (severity) (ALERTS{alertname="KafkaPartitionsDependOnOneRack", alertstate="firing"})'
        exp_samples: [{labels: '{severity="warning"}', value: 1}]
