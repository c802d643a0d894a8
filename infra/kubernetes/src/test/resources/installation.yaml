# What InstallationIT adds to the chart's trial-values.yaml. Here, 'organizations' is a map from the id to the additions.
organizations:
  hospital:
    tlsSecret: hospital-tls
    gateway:
      enabled: true
      journalKey: {secret: hospital-gateway}
      tokens:
        local: {issuer: hospital-gateway, key: {secret: hospital-gateway, key: tokens.key}}
      settings:
        mllp:
          ward: {port: 2575, time-zone: UTC}
      senders: [{podSelector: {matchLabels: {app: gate}}}]
      volume: {size: 1Gi}
  office:
    outbound:
      services: {hospital: "https://records-hospital:8080"}
  insurer:
    ledgerNode:
      enabled: true
      image: {repository: countersign/bigchaindb, tag: 2.2.2}
      filesSecret: insurer-ledger-node
      database: {secret: insurer-mongodb}
      peerService: {type: ClusterIP}
      volume: {size: 2Gi}

ledger:
  nodes: [{api: "http://records-insurer-ledger:9984", stream: "ws://records-insurer-ledger:9985"}]
network:
  trust: {secret: hospital-tls}
auth:
  issuers:
    gateway: {issuer: hospital-gateway, jwks: '{"keys": []}', organization: hospital}

# The test starts the backup jobs itself.
backup:
  enabled: true
  schedule: "0 12 29 2 *"
  claim: backups
  recipient: {secret: backup}
  resources: {requests: {cpu: 20m}}

# All pods share two processors. The C2 compiler would cost more time than it saves, and the default CPU requests
# would not fit on one node.
javaOptions: -XX:MaxRAMPercentage=50 -XX:TieredStopAtLevel=1
member: {resources: {requests: {cpu: 20m}}}
validator: {resources: {requests: {cpu: 20m}}}
notification: {resources: {requests: {cpu: 20m}}}
gateway: {resources: {requests: {cpu: 20m}}}
ledgerNode: {resources: {requests: {cpu: 20m}}}
