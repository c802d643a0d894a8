# One organization in its own cluster, as in production: PostgreSQL, certificates towards Kafka, an OIDC provider, an ingress
# controller, network policies that name who may be reached, and a validator and a notification service of its own.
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
  privacy: strict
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

# Topics and rights are the affair of the consortium's operator.
preparation:
  topics: false

ingress:
  enabled: true
  className: nginx
  tlsSecret: hospital-a-tls

networkPolicy:
  apiFrom: [ingress-nginx]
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
