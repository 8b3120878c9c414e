# The manual is docs/operate/kubernetes.md.

# Built from deploy/Dockerfile and pushed to your own registry. Repository and tag are required.
image:
  repository: ""
  tag: ""
  pullPolicy: IfNotPresent
  pullSecrets: []

# Every pod is a broker, and its ordinal is its node.id.
brokers: 3
# This many pods, from ordinal 0, are also controllers. Fixed at installation.
controllers: 3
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

listeners:
  # all: every address of the pod. podIP: not localhost, so `kubectl port-forward` does not reach the listeners.
  bind: all
  # CLIENT, port 9092: clients inside Kubernetes.
  client: {protocol: PLAINTEXT}
  # CONTROLLER, port 9093: the quorum.
  controller: {protocol: PLAINTEXT}
  # INTERNAL, port 9094: replication.
  internal: {protocol: PLAINTEXT}
  # EXTERNAL, port 9095: external clients, through one LoadBalancer Service per broker. Disabled while `host` is empty.
  external:
    protocol: SASL_SSL
    # The advertised name, such as kafka-{id}.example.com. Here and in the annotations, {id} is the node.id.
    host: ""
    annotations: {}
    sourceRanges: []

# The schema registry on port 8081 and the REST proxy on port 8082, with the users and TLS of the client listener.
schemaRegistry:
  enabled: false

# Only the cluster's own pods may reach CONTROLLER and INTERNAL.
networkPolicy:
  enabled: true
  # Ports to open to all sources besides CLIENT, EXTERNAL, the metrics port and those of schemaRegistry, such as the web console's.
  extraPorts: []

# Fixed at installation; see the manual for how to expand volumes.
storage:
  size: 100Gi
  # Empty: the default StorageClass.
  className: ""

# Tiered storage in an S3 bucket. Disabled while `url` is empty. Its other keys go into `config`.
tieredStorage:
  # s3://BUCKET or s3://BUCKET/PREFIX.
  url: ""
  region: ""
  # For a server other than Amazon S3, such as https://minio.example.com:9000.
  endpoint: ""
  # A Secret with a static access key. Without a name, the pods use the role of their service account.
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
# OnDelete: an upgrade restarts nothing, and you delete the pods.
updateStrategy: RollingUpdate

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
podLabels: {}
nodeSelector: {}
tolerations: []
affinity: {}
priorityClassName: ""
