# After examples/secure.yaml: everything optional at once.
dedicatedControllers:
  enabled: true
  heap: 256m
  resources: {requests: {cpu: 100m, memory: 256Mi}, limits: {memory: 768Mi}}
listeners:
  external: {type: NodePort, host: "{nodeIP}", bootstrap: {enabled: true}}
console: {enabled: true}
schemaRegistry: {enabled: true}
extraVolumes:
  - {name: extra, configMap: {name: kube-root-ca.crt}}
extraVolumeMounts:
  - {name: extra, mountPath: /mnt/extra}
