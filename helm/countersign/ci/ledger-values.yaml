# An insurer that runs its own BigchainDB node, and falls back on a hospital's node.
organizations:
  - id: insurer
    role: insurance
    keysSecret: insurer-keys
    kafkaSecret: insurer-member-kafka
    store: {volume: {size: 20Gi}}
    validator: {enabled: true, kafkaSecret: insurer-validator-kafka}
    notification: {enabled: true, kafkaSecret: insurer-notification-kafka, cursorKey: {secret: insurer-notification}}
    ledgerNode:
      enabled: true
      image: {repository: registry.example/countersign/bigchaindb}
      peerService: {sourceRanges: [198.51.100.0/24, 192.0.2.0/24]}
      filesSecret: insurer-ledger-node
      database: {secret: insurer-mongodb}
      volume: {size: 100Gi}

image: {repository: registry.example/countersign/countersign}
kafka:
  bootstrapServers: ["kafka:9092"]
preparation: {kafkaSecret: operator-kafka}
ledger:
  nodes: [{api: "https://ledger.hospital-a.example", stream: "wss://ledger.hospital-a.example"}]
auth:
  issuers:
    login:
      issuer: https://login.insurer.example/
      jwksUri: https://login.insurer.example/keys
      organization: insurer

networkPolicy:
  managementFrom: [monitoring]
  ledger: {ports: [443], to: [{ipBlock: {cidr: 198.51.100.0/24}}]}
  ledgerPeers:
    to: [{ipBlock: {cidr: 198.51.100.0/24}}, {ipBlock: {cidr: 192.0.2.0/24}}]
  mongodb:
    to: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: databases}}}]
