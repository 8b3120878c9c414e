# Tiered storage in Azure Blob Storage, with the key from: kubectl create secret generic kafka-azure --from-literal=key=...
tieredStorage:
  url: azure://example-container/kafka
config:
  remote.log.storage.azure.account.name: exampleaccount
secretConfig:
  remote.log.storage.azure.account.key: {name: kafka-azure, key: key}
