# Three nodes with metrics.listener=0.0.0.0:9404.
rule_files: [alerts.yml]
scrape_configs:
  - job_name: kafka
    scrape_interval: 15s
    # For nodes with TLS, SASL or an authorizer: a copy of the file in their metrics.token.location.
    # authorization: {credentials_file: /etc/prometheus/kafka-token}
    static_configs:
      - targets: [kafka-1:9404, kafka-2:9404, kafka-3:9404]
