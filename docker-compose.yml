# Three Odradek nodes, each broker and controller:
#
#   docker compose up
#
# Connect from the host to localhost:9092, :9094 and :9096, and from other containers to broker-1:19092 and so on.
# All ports are published for this host only. The web console is at http://localhost:8080; ODRADEK_CONSOLE_PORT selects another port.
#
# The same cluster with TLS, users and ACLs (docs/operate/security.md):
#
#   docker compose --profile secure up secure-1 secure-2 secure-3
#   docker compose --profile secure exec secure-1 kafka-topics.sh --bootstrap-server secure-1:19092 --command-config /etc/kafka/secrets/client.properties --list
#
# Its console is at https://localhost:8080, with a certificate of the example's own CA. That client.properties has admin's password.
#
# The same cluster with tiered storage in an S3 server of its own (docs/operate/tiered-storage.md):
#
#   docker compose --profile tiered up tiered-1 tiered-2 tiered-3
#
# The same cluster with the schema registry on localhost:8081 and the REST proxy on :8082 (docs/use/schemas.md, docs/use/http.md):
#
#   docker compose --profile schemas up schemas-1 schemas-2 schemas-3
#
# The same cluster with the schema registry, an Iceberg worker, the catalog on localhost:8181 and its S3 server on :9000
# (docs/operate/containers.md):
#
#   docker compose --profile iceberg up iceberg-1 iceberg-2 iceberg-3 iceberg-worker
#
# ODRADEK_TARGET=prebuilt uses the distribution in deploy/target instead of building one in a container.
# ODRADEK_TRAIN_AOT=true trains the AOT caches during the build: it takes 30 s longer, and halves the nodes' startup time.

# Each image is built by exactly one service: with the containerd image store, two builds of one name fail with "already exists".
x-build: &build
  context: .
  dockerfile: deploy/Dockerfile
  target: ${ODRADEK_TARGET:-final}
  args:
    TARGET: ${ODRADEK_TARGET:-final}
    BUILD_IMAGE: ${BUILD_IMAGE:-maven:3.10-eclipse-temurin-25}
    RUNTIME_IMAGE: ${RUNTIME_IMAGE:-eclipse-temurin:25-jre}
    TRAIN_AOT: ${ODRADEK_TRAIN_AOT:-false}

x-odradek: &odradek
  image: odradek
  pull_policy: never
  restart: unless-stopped
  stop_grace_period: 30s
  healthcheck: &healthcheck
    # Ready: the broker is unfenced and in contact with the active controller. The image may have no curl.
    test:
      - CMD
      - bash
      - -c
      - exec 3<> /dev/tcp/127.0.0.1/9404 && printf 'GET /health/ready HTTP/1.0\r\n\r\n' >&3 && head -n 1 <&3 | grep ' 200 '
    interval: 2s
    timeout: 3s
    retries: 5
    start_period: 90s

x-environment: &environment
  CLUSTER_ID: ${CLUSTER_ID:-5L6g3nShT-eMCtK--X86sw}
  KAFKA_PROCESS_ROLES: broker,controller
  KAFKA_CONTROLLER_QUORUM_VOTERS: 1@broker-1:9093,2@broker-2:9093,3@broker-3:9093
  KAFKA_LISTENERS: EXTERNAL://:9092,CONTROLLER://:9093,INTERNAL://:19092
  KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: EXTERNAL:PLAINTEXT,CONTROLLER:PLAINTEXT,INTERNAL:PLAINTEXT
  KAFKA_INTER_BROKER_LISTENER_NAME: INTERNAL
  KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
  KAFKA_DEFAULT_REPLICATION_FACTOR: "3"
  KAFKA_MIN_INSYNC_REPLICAS: "2"
  KAFKA_METRICS_LISTENER: 127.0.0.1:9404

# Docker forwards a published port to the container's own address, so the console cannot bind to loopback there. It has no sign-in:
# keep 127.0.0.1 in its "ports" entries.
x-console: &console
  KAFKA_CONSOLE_LISTENER: 0.0.0.0:8080
  KAFKA_CONSOLE_ALLOW_UNAUTHENTICATED: "true"

x-secure-node: &secure-node
  <<: *odradek
  image: odradek:secure
  profiles: ["secure"]
  command: ["/opt/odradek/docker/secured.sh", "/etc/kafka/secrets"]
  depends_on:
    secure-keys: {condition: service_completed_successfully}

x-secure-environment: &secure-environment
  <<: *environment
  KAFKA_CONTROLLER_QUORUM_VOTERS: 1@secure-1:9093,2@secure-2:9093,3@secure-3:9093
  KAFKA_LISTENERS: EXTERNAL://:9092,CONTROLLER://:9093,SASL_SSL://:19092
  KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: EXTERNAL:SASL_SSL,CONTROLLER:SSL,SASL_SSL:SASL_SSL
  KAFKA_INTER_BROKER_LISTENER_NAME: SASL_SSL

x-tiered-node: &tiered-node
  <<: *odradek
  image: odradek:tiered
  profiles: ["tiered"]
  # A node starts whether or not its object store is reachable.
  depends_on:
    s3: {condition: service_started}
    s3-key: {condition: service_completed_successfully}

x-tiered-environment: &tiered-environment
  <<: *environment
  KAFKA_CONTROLLER_QUORUM_VOTERS: 1@tiered-1:9093,2@tiered-2:9093,3@tiered-3:9093
  KAFKA_REMOTE_LOG_STORAGE_SYSTEM_ENABLE: "true"
  KAFKA_REMOTE_LOG_STORAGE_URL: s3://odradek
  KAFKA_REMOTE_LOG_STORAGE_S3_ENDPOINT: http://s3:9000
  KAFKA_REMOTE_LOG_STORAGE_S3_REGION: us-east-1
  KAFKA_REMOTE_LOG_STORAGE_S3_ACCESS_KEY_ID: &s3-access-key ${S3_ACCESS_KEY:-odradek}
  KAFKA_CFG_REMOTE_LOG_STORAGE_S3_SECRET_ACCESS_KEY_FILE: /run/s3/secret-key

x-schemas-node: &schemas-node
  <<: *odradek
  image: odradek:schemas
  profiles: ["schemas"]

x-schemas-environment: &schemas-environment
  <<: *environment
  KAFKA_CONTROLLER_QUORUM_VOTERS: 1@schemas-1:9093,2@schemas-2:9093,3@schemas-3:9093
  KAFKA_SCHEMA_REGISTRY_LISTENER: 0.0.0.0:8081
  KAFKA_REST_PROXY_LISTENER: 0.0.0.0:8082

x-iceberg-node: &iceberg-node
  <<: *odradek
  image: odradek:iceberg
  profiles: ["iceberg"]
  depends_on:
    iceberg-s3: {condition: service_started}
    s3-key: {condition: service_completed_successfully}

x-iceberg-environment: &iceberg-environment
  <<: *tiered-environment
  KAFKA_CONTROLLER_QUORUM_VOTERS: 1@iceberg-1:9093,2@iceberg-2:9093,3@iceberg-3:9093
  KAFKA_SCHEMA_REGISTRY_LISTENER: 0.0.0.0:8081
  KAFKA_ICEBERG_CATALOG_LISTENER: 0.0.0.0:8181
  # The catalog gives this endpoint to its readers. One on the host overrides it with s3.endpoint=http://localhost:9000.
  KAFKA_REMOTE_LOG_STORAGE_S3_ENDPOINT: http://iceberg-s3:9000

services:
  broker-1:
    <<: *odradek
    build: *build
    hostname: broker-1
    ports: ["127.0.0.1:9092:9092", "127.0.0.1:${ODRADEK_CONSOLE_PORT:-8080}:8080"]
    volumes: ["broker-1:/var/lib/kafka/data"]
    environment:
      <<: [*environment, *console]
      KAFKA_NODE_ID: "1"
      KAFKA_ADVERTISED_LISTENERS: EXTERNAL://localhost:9092,INTERNAL://broker-1:19092
  broker-2:
    <<: *odradek
    hostname: broker-2
    ports: ["127.0.0.1:9094:9092"]
    volumes: ["broker-2:/var/lib/kafka/data"]
    environment:
      <<: *environment
      KAFKA_NODE_ID: "2"
      KAFKA_ADVERTISED_LISTENERS: EXTERNAL://localhost:9094,INTERNAL://broker-2:19092
  broker-3:
    <<: *odradek
    hostname: broker-3
    ports: ["127.0.0.1:9096:9092"]
    volumes: ["broker-3:/var/lib/kafka/data"]
    environment:
      <<: *environment
      KAFKA_NODE_ID: "3"
      KAFKA_ADVERTISED_LISTENERS: EXTERNAL://localhost:9096,INTERNAL://broker-3:19092

  secure-keys:
    <<: *odradek
    image: odradek:secure
    build: *build
    profiles: ["secure"]
    restart: "no"
    healthcheck: {disable: true}
    volumes: ["secure-keys:/etc/kafka/secrets"]
    command:
      - bash
      - -c
      - >-
        [ -e /etc/kafka/secrets/client.properties ] ||
        odradek-keys.sh /etc/kafka/secrets secure-1,localhost,127.0.0.1 secure-2,localhost,127.0.0.1 secure-3,localhost,127.0.0.1
  secure-1:
    <<: *secure-node
    hostname: secure-1
    ports: ["127.0.0.1:9092:9092", "127.0.0.1:${ODRADEK_CONSOLE_PORT:-8080}:8080"]
    volumes: ["secure-1:/var/lib/kafka/data", "secure-keys:/etc/kafka/secrets:ro"]
    environment:
      <<: *secure-environment
      KAFKA_CONSOLE_LISTENER: https://0.0.0.0:8080
      KAFKA_NODE_ID: "1"
      KAFKA_ADVERTISED_LISTENERS: EXTERNAL://localhost:9092,SASL_SSL://secure-1:19092
  secure-2:
    <<: *secure-node
    hostname: secure-2
    ports: ["127.0.0.1:9094:9092"]
    volumes: ["secure-2:/var/lib/kafka/data", "secure-keys:/etc/kafka/secrets:ro"]
    environment:
      <<: *secure-environment
      KAFKA_NODE_ID: "2"
      KAFKA_ADVERTISED_LISTENERS: EXTERNAL://localhost:9094,SASL_SSL://secure-2:19092
  secure-3:
    <<: *secure-node
    hostname: secure-3
    ports: ["127.0.0.1:9096:9092"]
    volumes: ["secure-3:/var/lib/kafka/data", "secure-keys:/etc/kafka/secrets:ro"]
    environment:
      <<: *secure-environment
      KAFKA_NODE_ID: "3"
      KAFKA_ADVERTISED_LISTENERS: EXTERNAL://localhost:9096,SASL_SSL://secure-3:19092

  # Writes the S3 servers' secret key: S3_SECRET_KEY, or a random one.
  s3-key:
    image: ${S3_IMAGE:-quay.io/minio/minio:RELEASE.2025-01-20T14-49-07Z}
    profiles: ["tiered", "iceberg"]
    user: "0"
    volumes: ["s3-key:/run/s3"]
    environment:
      KEY: ${S3_SECRET_KEY:-}
    entrypoint:
      - sh
      - -c
      - >-
        if [ -n "$$KEY" ]; then printf '%s\n' "$$KEY" > /run/s3/secret-key;
        elif ! [ -s /run/s3/secret-key ]; then cat /proc/sys/kernel/random/uuid > /run/s3/secret-key; fi
  # For trying tiered storage out. It publishes no port, so only these containers reach it.
  s3: &s3
    image: ${S3_IMAGE:-quay.io/minio/minio:RELEASE.2025-01-20T14-49-07Z}
    profiles: ["tiered"]
    restart: unless-stopped
    depends_on:
      s3-key: {condition: service_completed_successfully}
    # With one drive, a directory is a bucket.
    entrypoint: ["sh", "-c", "mkdir -p /data/odradek && read -r MINIO_ROOT_PASSWORD < /run/s3/secret-key && export MINIO_ROOT_PASSWORD && exec minio server --address :9000 /data"]
    volumes: ["s3:/data", "s3-key:/run/s3:ro"]
    environment:
      MINIO_ROOT_USER: *s3-access-key
      MINIO_BROWSER: "off"
      MINIO_UPDATE: "off"
  tiered-1:
    <<: *tiered-node
    build: *build
    hostname: tiered-1
    ports: ["127.0.0.1:9092:9092", "127.0.0.1:${ODRADEK_CONSOLE_PORT:-8080}:8080"]
    volumes: ["tiered-1:/var/lib/kafka/data", "s3-key:/run/s3:ro"]
    environment:
      <<: [*tiered-environment, *console]
      KAFKA_NODE_ID: "1"
      KAFKA_ADVERTISED_LISTENERS: EXTERNAL://localhost:9092,INTERNAL://tiered-1:19092
  tiered-2:
    <<: *tiered-node
    hostname: tiered-2
    ports: ["127.0.0.1:9094:9092"]
    volumes: ["tiered-2:/var/lib/kafka/data", "s3-key:/run/s3:ro"]
    environment:
      <<: *tiered-environment
      KAFKA_NODE_ID: "2"
      KAFKA_ADVERTISED_LISTENERS: EXTERNAL://localhost:9094,INTERNAL://tiered-2:19092
  tiered-3:
    <<: *tiered-node
    hostname: tiered-3
    ports: ["127.0.0.1:9096:9092"]
    volumes: ["tiered-3:/var/lib/kafka/data", "s3-key:/run/s3:ro"]
    environment:
      <<: *tiered-environment
      KAFKA_NODE_ID: "3"
      KAFKA_ADVERTISED_LISTENERS: EXTERNAL://localhost:9096,INTERNAL://tiered-3:19092

  schemas-1:
    <<: *schemas-node
    build: *build
    hostname: schemas-1
    ports: ["127.0.0.1:9092:9092", "127.0.0.1:8081:8081", "127.0.0.1:8082:8082", "127.0.0.1:${ODRADEK_CONSOLE_PORT:-8080}:8080"]
    volumes: ["schemas-1:/var/lib/kafka/data"]
    environment:
      <<: [*schemas-environment, *console]
      KAFKA_NODE_ID: "1"
      KAFKA_ADVERTISED_LISTENERS: EXTERNAL://localhost:9092,INTERNAL://schemas-1:19092
  schemas-2:
    <<: *schemas-node
    hostname: schemas-2
    ports: ["127.0.0.1:9094:9092", "127.0.0.1:8085:8081", "127.0.0.1:8086:8082"]
    volumes: ["schemas-2:/var/lib/kafka/data"]
    environment:
      <<: *schemas-environment
      KAFKA_NODE_ID: "2"
      KAFKA_ADVERTISED_LISTENERS: EXTERNAL://localhost:9094,INTERNAL://schemas-2:19092
  schemas-3:
    <<: *schemas-node
    hostname: schemas-3
    ports: ["127.0.0.1:9096:9092", "127.0.0.1:8089:8081", "127.0.0.1:8090:8082"]
    volumes: ["schemas-3:/var/lib/kafka/data"]
    environment:
      <<: *schemas-environment
      KAFKA_NODE_ID: "3"
      KAFKA_ADVERTISED_LISTENERS: EXTERNAL://localhost:9096,INTERNAL://schemas-3:19092

  # A second S3 server, because two clusters cannot share a bucket, and readers on the host need a port.
  iceberg-s3:
    <<: *s3
    profiles: ["iceberg"]
    ports: ["127.0.0.1:9000:9000"]
    volumes: ["iceberg-s3:/data", "s3-key:/run/s3:ro"]
  iceberg-1:
    <<: *iceberg-node
    build: *build
    hostname: iceberg-1
    ports: ["127.0.0.1:9092:9092", "127.0.0.1:8081:8081", "127.0.0.1:8181:8181", "127.0.0.1:${ODRADEK_CONSOLE_PORT:-8080}:8080"]
    volumes: ["iceberg-1:/var/lib/kafka/data", "s3-key:/run/s3:ro"]
    environment:
      <<: [*iceberg-environment, *console]
      KAFKA_NODE_ID: "1"
      KAFKA_ADVERTISED_LISTENERS: EXTERNAL://localhost:9092,INTERNAL://iceberg-1:19092
  iceberg-2:
    <<: *iceberg-node
    hostname: iceberg-2
    ports: ["127.0.0.1:9094:9092"]
    volumes: ["iceberg-2:/var/lib/kafka/data", "s3-key:/run/s3:ro"]
    environment:
      <<: *iceberg-environment
      KAFKA_NODE_ID: "2"
      KAFKA_ADVERTISED_LISTENERS: EXTERNAL://localhost:9094,INTERNAL://iceberg-2:19092
  iceberg-3:
    <<: *iceberg-node
    hostname: iceberg-3
    ports: ["127.0.0.1:9096:9092"]
    volumes: ["iceberg-3:/var/lib/kafka/data", "s3-key:/run/s3:ro"]
    environment:
      <<: *iceberg-environment
      KAFKA_NODE_ID: "3"
      KAFKA_ADVERTISED_LISTENERS: EXTERNAL://localhost:9096,INTERNAL://iceberg-3:19092
  iceberg-worker:
    <<: *iceberg-node
    # Compose therefore stops it before the nodes, which it needs for its last commit.
    depends_on:
      iceberg-1: {condition: service_healthy}
      iceberg-2: {condition: service_healthy}
      iceberg-3: {condition: service_healthy}
    healthcheck:
      <<: *healthcheck
      test:
        - CMD
        - bash
        - -c
        - exec 3<> /dev/tcp/127.0.0.1/9404 && printf 'GET /health/live HTTP/1.0\r\n\r\n' >&3 && head -n 1 <&3 | grep ' 200 '
    # The other actions of kafka-iceberg.sh need this file too.
    command:
      - bash
      - -c
      - >-
        { printenv WORKER_PROPERTIES && sed 's/^/remote.log.storage.s3.secret.access.key=/' /run/s3/secret-key; } > /tmp/worker.properties &&
        exec kafka-iceberg.sh --run --command-config /tmp/worker.properties
    volumes: ["s3-key:/run/s3:ro"]
    environment:
      WORKER_PROPERTIES: |
        bootstrap.servers=iceberg-1:19092,iceberg-2:19092,iceberg-3:19092
        schema.registry.url=http://iceberg-1:8081,http://iceberg-2:8081,http://iceberg-3:8081
        remote.log.storage.s3.endpoint=http://iceberg-s3:9000
        remote.log.storage.s3.region=us-east-1
        remote.log.storage.s3.access.key.id=${S3_ACCESS_KEY:-odradek}
        metrics.listener=127.0.0.1:9404

volumes:
  broker-1:
  broker-2:
  broker-3:
  secure-keys:
  secure-1:
  secure-2:
  secure-3:
  s3-key:
  s3:
  tiered-1:
  tiered-2:
  tiered-3:
  schemas-1:
  schemas-2:
  schemas-3:
  iceberg-s3:
  iceberg-1:
  iceberg-2:
  iceberg-3:
