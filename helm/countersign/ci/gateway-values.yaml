# A hospital whose laboratory sends HL7 v2, and whose old ward system gets what other hospitals have written.
organizations:
  - id: hospital-a
    role: medical
    keysSecret: hospital-a-keys
    kafkaSecret: hospital-a-member-kafka
    # The certificate must name the Service, RELEASE-hospital-a. The gateway trusts its issuer through network.trust.
    tlsSecret: hospital-a-tls
    store: {volume: {size: 5Gi}}
    notification: {enabled: true, kafkaSecret: hospital-a-notification-kafka, cursorKey: {secret: hospital-a-notification}}
    gateway:
      enabled: true
      journalKey: {secret: hospital-a-gateway}
      tokens:
        oauth:
          tokenUri: https://login.hospital-a.example/token
          clientId: gateway
          clientSecret: {secret: hospital-a-gateway, key: client-secret}
      settings:
        journal: {keep: 7d}
        cda: {time-zone: Europe/Berlin}
        x12: {zone: Europe/Berlin}
        mllp:
          laboratory: {port: 2575, time-zone: Europe/Berlin, systems: {LAB: "urn:oid:2.999.1.9"}}
        feeds:
          ward: {host: ward.hospital-a.example, port: 6661}
      subscriptions: {enabled: true, networks: [192.0.2.0/24], trustSecret: hospital-a-tls}
      senders: [{ipBlock: {cidr: 192.0.2.0/24}}]
      receivers: [{ipBlock: {cidr: 192.0.2.17/32}}]

image: {repository: registry.example/countersign/countersign}
backup: {enabled: true, claim: hospital-a-backups, recipient: {secret: hospital-a-backup}}
network:
  trust: {secret: hospital-a-tls}
kafka:
  bootstrapServers: ["kafka:9092"]
preparation: {kafkaSecret: operator-kafka}
ledger:
  nodes: [{api: "http://bigchaindb:9984", stream: "ws://bigchaindb:9985"}]
auth:
  issuers:
    login:
      issuer: https://login.hospital-a.example/
      jwksUri: https://login.hospital-a.example/keys
      organization: hospital-a
