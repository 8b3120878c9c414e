# Tiered storage in Amazon S3, with the IAM role of the pods' service account.
tieredStorage:
  url: s3://example-bucket/kafka
  region: eu-west-1
  # Or a static key, from: kubectl create secret generic kafka-s3 --from-literal=AWS_ACCESS_KEY_ID=... --from-literal=AWS_SECRET_ACCESS_KEY=...
  # credentials: {secretName: kafka-s3}
serviceAccount:
  annotations:
    eks.amazonaws.com/role-arn: arn:aws:iam::111122223333:role/kafka
config:
  # Topics with remote.storage.enable=true keep 6 hours on the volumes.
  log.local.retention.ms: 21600000
