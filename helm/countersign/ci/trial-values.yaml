# Everything in one cluster, to try it out: a hospital with two replicas on PostgreSQL, an office and an insurer each with a
# file on a volume, one validator, and streams from the insurer's notification service. The office's service asks the
# hospital's for citations, in a release called 'records'. Kafka and PostgreSQL are used without TLS.
organizations:
  - id: hospital
    role: medical
    replicas: 2
    keysSecret: hospital-keys
    store:
      postgres:
        url: jdbc:postgresql://postgres:5432/hospital?sslmode=disable
        user: hospital
        password: {secret: hospital-database, key: password}
    validator: {enabled: true}
  - id: office
    role: billing
    keysSecret: office-keys
    store: {volume: {size: 1Gi}}
    outbound:
      services: {hospital: "http://records-hospital:8080"}
      local: {issuer: office-service, key: {secret: office-tokens, key: tokens.key}}
  - id: insurer
    role: insurance
    keysSecret: insurer-keys
    store: {volume: {size: 1Gi}}
    notification:
      enabled: true
      cursorKey: {secret: insurer-notification}

image: {repository: registry.example/countersign/countersign}

consortium:
  configMap: consortium

kafka:
  bootstrapServers: ["kafka:9092"]
  allowPlaintext: true

ledger:
  nodes:
    - {api: "http://bigchaindb:9984", stream: "ws://bigchaindb:9985"}

auth:
  issuers:
    local:
      issuer: countersign-laptop
      jwks: '{"keys": []}'
      organizations: [hospital, office, insurer]
    office:
      issuer: office-service
      jwks: '{"keys": []}'
      organizations: [office]

networkPolicy:
  apiFrom: [default]
  managementFrom: [default]
  services: {ports: [8080]}
