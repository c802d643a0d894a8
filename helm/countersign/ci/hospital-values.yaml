# One organization in its own cluster, as in production. It has PostgreSQL, a bucket for attachments, client
# certificates for Kafka, an OIDC provider, a Gateway API controller, narrow network policies, nightly backups, a
# validator and a notification service.
organizations:
  - id: hospital-a
    role: medical
    replicas: 3
    keysSecret: hospital-a-keys
    kafkaSecret: hospital-a-member-kafka
    host: hospital-a.example
    store:
      postgres:
        url: jdbc:postgresql://postgres.databases:5432/hospital_a?sslmode=verify-full&sslrootcert=/etc/countersign/postgres/ca.crt
        user: hospital_a
        password: {secret: hospital-a-database, key: password}
        authority: {secret: postgres-ca, key: ca.crt}
        migrator:
          user: hospital_a_owner
          password: {secret: hospital-a-database-owner, key: password}
    # All replicas need the same attachment files. A ReadWriteMany claim also works: attachments: {claim: NAME}.
    attachments:
      s3:
        bucket: hospital-a-attachments
        endpoint: https://s3.hospital-a.example
        accessKeyId: countersign
        secretAccessKey: {secret: hospital-a-s3, key: secret-access-key}

image:
  repository: registry.example/countersign/countersign
  digest: sha256:0000000000000000000000000000000000000000000000000000000000000000
  pullSecrets: [registry]

kafka:
  bootstrapServers: ["broker-1.consortium.example:9093", "broker-2.consortium.example:9093"]
  replication: 3

ledger:
  nodes:
    - {api: "http://bigchaindb.ledger:9984", stream: "ws://bigchaindb.ledger:9985"}
    - {api: "https://ledger.insurer.example", stream: "wss://ledger.insurer.example"}

auth:
  audience: hospital-a
  issuers:
    login:
      issuer: https://login.hospital-a.example/
      jwksUri: https://login.hospital-a.example/keys
      organizations: [hospital-a]

validator:
  enabled: true
  replicas: 2
  kafkaSecret: hospital-a-validator-kafka

notification:
  enabled: true
  replicas: 2
  kafkaSecret: hospital-a-notification-kafka
  host: stream.hospital-a.example
  cursorKey: {secret: hospital-a-notification, key: cursor.key}
  origins: ["https://portal.hospital-a.example"]

backup:
  enabled: true
  claim: hospital-a-backups
  recipient: {secret: hospital-a-backup}

# Topics and rights are the affair of the consortium's operator.
preparation:
  topics: false

httpRoute:
  enabled: true
  parentRefs: [{name: public, namespace: gateways, sectionName: https}]

networkPolicy:
  apiFrom: [gateways]
  managementFrom: [monitoring]
  kafka:
    ports: [9093]
    to: [{ipBlock: {cidr: 192.0.2.0/24}}]
  ledger:
    ports: [9984, 9985, 443]
    to:
      - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: ledger}}
      - ipBlock: {cidr: 198.51.100.0/24}
  postgres:
    to: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: databases}}}]
  s3:
    to: [{ipBlock: {cidr: 203.0.113.0/28}}]
