# Goes after secure.yaml while a running cluster is being secured. Clients keep their plaintext listener and all permissions, and can move to port 9097.
listeners:
  client: {protocol: PLAINTEXT}
  alternate: {protocol: SASL_SSL}
config:
  authorizer.audit.only: true
