# The manual begins with docs/operate/kubernetes.md.

# Built from deploy/Dockerfile and pushed to your own registry. Repository and tag are required.
image:
  repository: ""
  tag: ""
  pullPolicy: IfNotPresent
  pullSecrets: []

# A broker's node.id is the ordinal of its pod.
brokers: 3
# This many pods, from ordinal 0, are also controllers, unless those are dedicated. Fixed at installation.
controllers: 3
# The controllers run in the StatefulSet RELEASE-controller, with node ids from 1000. `enabled` and `storage` are fixed at installation.
dedicatedControllers:
  enabled: false
  heap: 1g
  resources:
    requests: {cpu: 500m, memory: 2560Mi}
    limits: {memory: 2560Mi}
  storage: {size: 10Gi, className: ""}
# Fixed at installation. If empty, it is derived from the namespace and release name, so that every rendering gives the same id.
clusterId: ""
clusterDomain: cluster.local

# Keys of server.properties, such as `log.retention.hours: 72`. A change restarts the pods one by one.
config: {}
# Keys whose values are in Secrets, such as `ssl.keystore.password: {name: kafka-keys, key: password}`.
secretConfig: {}
# Names of Secrets, each mounted at /etc/kafka/secrets/NAME.
secretMounts: []
# text, or json for one JSON object per line.
logFormat: text
# Additional environment variables, as in a container's `env`.
env: []
# Additional volumes, as in a pod's `volumes` and a container's `volumeMounts`. The Job for `users` and `topics` mounts them too.
extraVolumes: []
extraVolumeMounts: []

# A Secret with tls.crt, tls.key and ca.crt, as cert-manager writes it. It becomes the keystore and the truststore of every listener.
tls:
  secretName: ""
# 1 to 4: the steps that turn on TLS between the nodes of a running cluster. See docs/operate/kubernetes-security.md.
tlsMigration: 0

# Set after every installation and upgrade, such as
#   - name: shop
#     password: {name: kafka-passwords, key: shop}
#     acls: [{resource: topic, name: orders, operations: [Read, Write]}, {resource: group, name: shop-, prefix: true, operations: [Read]}]
users: []
# Created or updated after every installation and upgrade, and never deleted, such as
#   - {name: orders, partitions: 12, replicas: 3, config: {retention.ms: 604800000}}
topics: []

listeners:
  # all: every address of the pod. podIP: not localhost, so `kubectl port-forward` does not reach the listeners.
  bind: all
  # CLIENT, port 9092: clients inside Kubernetes.
  client: {protocol: PLAINTEXT}
  # CONTROLLER, port 9093: the quorum.
  controller: {protocol: PLAINTEXT}
  # INTERNAL, port 9094: replication.
  internal: {protocol: PLAINTEXT}
  # ALTERNATE, port 9097: a second listener for clients inside Kubernetes, on which they can move to another protocol. Disabled while empty.
  alternate: {protocol: ""}
  # EXTERNAL, port 9095: external clients, through one Service per broker. Disabled while `host` is empty.
  external:
    protocol: SASL_SSL
    # LoadBalancer or NodePort.
    type: LoadBalancer
    # The advertised name, such as kafka-{id}.example.com. Here and in the annotations, {id} is the node.id. With NodePort, {nodeIP} is the address
    # of the pod's Kubernetes node.
    host: ""
    # The Services' externalTrafficPolicy. Empty means Local, which keeps the clients' addresses. With Cluster, ACLs and limits see those of Kubernetes nodes.
    trafficPolicy: ""
    # With NodePort, a broker's port is this plus its node.id.
    firstNodePort: 30100
    annotations: {}
    # Only for LoadBalancer.
    sourceRanges: []
    # One more Service, RELEASE-external, which leads to any ready broker.
    bootstrap: {enabled: false, nodePort: 30099, annotations: {}}

# The web console on port 8080 of the Service RELEASE-console.
console:
  enabled: false

# For the Prometheus Operator. `labels` are those by which your Prometheus selects ServiceMonitors.
serviceMonitor: {enabled: false, interval: 15s, labels: {}}

# The schema registry on port 8081 and the REST proxy on port 8082, with the users and TLS of the client listener.
schemaRegistry:
  enabled: false

# The embedded Iceberg catalog on port 8181, with the users and TLS of the client listener. It needs `tieredStorage`.
icebergCatalog:
  enabled: false

# The Deployment RELEASE-iceberg, which writes topics to Iceberg tables: in the bucket of `tieredStorage`, with the nodes' settings and credentials for it,
# or in the external catalog that iceberg.catalog.uri names. It shares the nodes' image, security contexts, pod labels and annotations, node selector,
# tolerations and priority class.
icebergWorkers:
  enabled: false
  replicas: 1
  # With SASL: the name of an entry of `users`, with a password and the ACLs of examples/iceberg.yaml.
  user: ""
  # The settings of docs/operate/iceberg.md, such as `iceberg.catalog.uri: https://catalog.example.com`. null removes one that comes from the nodes.
  config: {}
  # Settings whose values are in Secrets, such as `iceberg.catalog.credential: {name: catalog, key: credential}`.
  secretConfig: {}
  # Names of Secrets, each mounted at /etc/kafka/secrets/NAME.
  secretMounts: []
  env: []
  # An existing service account. Empty: that of the nodes, and so their IAM role.
  serviceAccountName: ""
  heap: 1g
  resources:
    requests: {cpu: 500m, memory: 2Gi}
    limits: {memory: 2Gi}

# Only the cluster's own pods may reach CONTROLLER and INTERNAL.
networkPolicy:
  enabled: true
  # The scrapers that may reach the metrics port, as in a NetworkPolicy's `from`. If empty, the Prometheus Operator's pods with `serviceMonitor`, and
  # otherwise none. A scraper also needs the token in the Secret RELEASE-metrics.
  metricsFrom: []
  # Ports to open to all sources besides CLIENT, EXTERNAL and those that other values turn on, such as a JMX port.
  extraPorts: []

# Fixed at installation; see the manual for how to expand volumes.
storage:
  size: 100Gi
  # Empty: the default StorageClass.
  className: ""

# Tiered storage in an S3 bucket or an Azure container. Disabled while `url` is empty. Its other keys go into `config`.
tieredStorage:
  # s3://BUCKET/PREFIX or azure://CONTAINER/PREFIX. The prefix is optional.
  url: ""
  # Only for S3.
  region: ""
  # For a server other than Amazon's or Microsoft's, such as https://minio.example.com:9000.
  endpoint: ""
  # A Secret with a static S3 access key. Without a name, the pods use the role of their service account. Azure's credential goes into `secretConfig`.
  credentials: {secretName: "", accessKeyIdKey: AWS_ACCESS_KEY_ID, secretAccessKeyKey: AWS_SECRET_ACCESS_KEY}

# New volumes are restored from a backup in the bucket instead of being formatted. Remove it once all pods are ready.
restore:
  # The backup's id. With `options: [--list]` and no id, the pods print the ids and exit.
  backup: ""
  # Further options of kafka-storage.sh restore, such as [--take-over].
  options: []

serviceAccount:
  # Such as `eks.amazonaws.com/role-arn`, which gives the pods an IAM role.
  annotations: {}

# -Xmx. Off-heap network buffers may use the same amount in addition. If empty, the memory limit decides: 1g, 2g from 5Gi on, 4g from 30Gi on.
heap: 1g
resources:
  requests: {cpu: "1", memory: 4Gi}
  limits: {memory: 4Gi}

# broker.rack is the label topology.kubernetes.io/zone of the Kubernetes node.
rack:
  # pod: from the pod, to which Kubernetes 1.35 and later copy it. node: an init container queries the API server, with a ClusterRole.
  # auto: one of these, depending on the Kubernetes version. none: no rack.
  from: auto
  # For `node`: an image with sh and curl.
  image: curlimages/curl:8.11.1

# required: a pod stays pending rather than be placed unevenly. preferred: it runs anyway.
spread:
  zones: preferred
  hosts: preferred

# How long a deleted pod keeps serving while it is not safe to stop. After that it stops regardless.
safeToStopSeconds: 600
# How long a node may take to respond to /health/live after startup.
startupSeconds: 1800
# How long the cluster's DNS caches a pod's address. A replaced pod waits that long before its node starts, so that the others can reach it.
dnsCacheSeconds: 30
# OnDelete: an upgrade restarts nothing, and you delete the pods.
updateStrategy: RollingUpdate

# The number of the one Helm revision whose risky changes you accept. A refused upgrade lists them, and names the number.
confirm: 0
# A Job refuses an upgrade that would remove a broker with replicas. If false, each scale-down needs `confirm` instead. Rollbacks are always checked.
scaleDownCheck: true
# Ids of nodes whose containers start without the node, so that you can repair their volumes.
idle: []
# Removes all pods and keeps the volumes, for snapshots and for changes that running nodes cannot make one by one.
stopped: false

# On OpenShift, which assigns these ids, set runAsUser and fsGroup to null.
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 1000
  fsGroup: 1000
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: {type: RuntimeDefault}
securityContext:
  readOnlyRootFilesystem: true
  allowPrivilegeEscalation: false
  capabilities: {drop: [ALL]}

podAnnotations: {}
# For the pods of the chart's Jobs, which do not get `podAnnotations`. A Job never ends while an injected sidecar runs, so turn those off here.
jobPodAnnotations: {}
podLabels: {}
nodeSelector: {}
tolerations: []
affinity: {}
priorityClassName: ""
