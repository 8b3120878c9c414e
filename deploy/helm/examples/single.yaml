# One small node, for development.
brokers: 1
controllers: 1
heap: 256m
resources:
  requests: {cpu: 100m, memory: 768Mi}
  limits: {memory: 768Mi}
storage: {size: 10Gi}
rack: {from: none}
