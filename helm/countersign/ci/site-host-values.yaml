# A member that hosts practices as sites. Their staff sign in to the record page at the host's identity provider, which
# adds the claim hosted_site. The consortium's files must have a sharing term.
organizations:
  - id: practice-host
    role: medical
    replicas: 3
    keysSecret: practice-host-keys
    kafkaSecret: practice-host-member-kafka
    host: records.practices.example
    store:
      postgres:
        url: jdbc:postgresql://postgres.databases:5432/practice_host?sslmode=verify-full&sslrootcert=/etc/countersign/postgres/ca.crt
        user: practice_host
        password: {secret: practice-host-database, key: password}
        authority: {secret: postgres-ca, key: ca.crt}
    attachments: {claim: practice-host-attachments}
    # The host asks these members for the record of a patient whom a site registers.
    outbound:
      services:
        lakes-hospital: https://records.lakes-hospital.example
        northern-plan: https://records.northern-plan.example
      local: {issuer: practice-host-service, key: {secret: practice-host-tokens, key: tokens.key}}

image: {repository: registry.example/countersign/countersign}

kafka:
  bootstrapServers: ["broker-1.consortium.example:9093", "broker-2.consortium.example:9093"]
  replication: 3

ledger:
  nodes:
    - {api: "http://bigchaindb.ledger:9984", stream: "ws://bigchaindb.ledger:9985"}

auth:
  issuers:
    login:
      issuer: https://login.practices.example/realms/practices
      jwksUri: https://login.practices.example/realms/practices/protocol/openid-connect/certs
      organization: practice-host
      smart:
        authorizationEndpoint: https://login.practices.example/realms/practices/protocol/openid-connect/auth
        tokenEndpoint: https://login.practices.example/realms/practices/protocol/openid-connect/token
        endSessionEndpoint: https://login.practices.example/realms/practices/protocol/openid-connect/logout
        pageClient: countersign-records
        pageScope: site:read site:write
    # Each member that asks the host for a record needs an entry, with the content of its file jwks-ID-service.json.
    lakes-hospital:
      issuer: lakes-hospital-service
      jwks: '{"keys": []}'
      organization: lakes-hospital

validator:
  enabled: true
  kafkaSecret: practice-host-validator-kafka

preparation:
  topics: false

httpRoute:
  enabled: true
  parentRefs: [{name: public, namespace: gateways, sectionName: https}]

networkPolicy:
  apiFrom: [gateways]
  kafka: {ports: [9093]}
