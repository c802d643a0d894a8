# What runs: README.md has a table of all values. Secrets and the consortium's document are named, never contained.

# One entry for each organization that this release serves: usually one.
organizations: []
#  - id: hospital-a                      # as in the consortium document
#    role: medical                       # or billing, insurance
#    keysSecret: hospital-a-keys         # approval.key, seal.key, wrapping.key
#    store:                              # postgres or volume
#      postgres:
#        url: jdbc:postgresql://postgres.databases:5432/hospital_a
#        user: hospital_a
#        password: {secret: hospital-a-database, key: password}
#    validator: {enabled: true}          # what differs from 'validator' below
#    notification: {enabled: true}       # what differs from 'notification' below
#    gateway: {enabled: true}            # what differs from 'gateway' below

image:
  repository: countersign/countersign
  tag: ""
  digest: ""
  pullPolicy: IfNotPresent
  pullSecrets: []

consortium:
  configMap: countersign-consortium
  # Its key with the answer to GET /v1/consortium/amendments: says who gets rights on a Kafka that has lost them.
  amendments: ""

kafka:
  bootstrapServers: []
  replication: -1
  retention: 30d
  client: {}

ledger:
  nodes: []
  timeout: 10s

auth:
  audience: ""
  issuers: {}

# What every organization's own service has, unless its entry says otherwise.
member:
  replicas: 1
  host: ""
  kafkaSecret: ""
  tlsSecret: ""
  rules: {}
  # For FHIR clients; without a publicUrl it is /fhir at the host, and https if the Ingress has a tlsSecret.
  fhir: {publicUrl: "", writeTimeout: 8s, validation: structure}
  # How a service asks those of others: for the citations of its claims, and for who read its patients' records.
  outbound: {}
  # A day on which a new record of reads may begin although there was one before.
  newRecord: ""
  resources:
    requests: {cpu: 200m, memory: 768Mi}
    limits: {memory: 768Mi}

# What every organization's validator has, unless its entry says otherwise.
validator:
  enabled: false
  replicas: 1
  kafkaSecret: ""
  application: countersign-validator
  threads: 4
  standbys: 1
  minInterval: 500ms
  volume: {}
  resources:
    requests: {cpu: 200m, memory: 1Gi}
    limits: {memory: 1Gi}

# What every organization's notification service has, unless its entry says otherwise.
notification:
  enabled: false
  replicas: 1
  host: ""
  kafkaSecret: ""
  tlsSecret: ""
  cursorKey: {secret: "", key: cursor.key}
  window: 50000
  connections: 1000
  origins: []
  webhooks: {enabled: false, networks: [], trustSecret: ""}
  # Keeps the record of who subscribed to which cards; without one it is in the service's log.
  volume: {}
  resources:
    requests: {cpu: 100m, memory: 1Gi}
    limits: {memory: 1Gi}

# What every organization's gateway for HL7 v2 and X12 has, unless its entry says otherwise.
gateway:
  enabled: false
  host: ""
  tlsSecret: ""
  journalKey: {secret: "", key: journal.key}
  # How it gets tokens for the organization's own service: oauth or local, as in member.outbound.
  tokens: {}
  # As in its settings file: mllp, feeds, x12, delivery, journal.keep.
  settings: {}
  # Peers of a NetworkPolicy: who may connect to the MLLP ports, and where feeds may connect to.
  senders: []
  receivers: []
  volume: {size: 10Gi}
  resources:
    requests: {cpu: 100m, memory: 768Mi}
    limits: {memory: 768Mi}

# Before the first program starts, and before each upgrade.
preparation:
  topics: true
  rights: false
  lanes: true
  kafkaSecret: ""
  deadlineSeconds: 300

ingress:
  enabled: false
  className: ""
  tlsSecret: ""
  # Of nginx's controller: streams stay open, and are not held back until a buffer is full.
  annotations:
    nginx.ingress.kubernetes.io/proxy-body-size: 100m
    nginx.ingress.kubernetes.io/proxy-buffering: "off"
    nginx.ingress.kubernetes.io/proxy-read-timeout: "3600"
    nginx.ingress.kubernetes.io/proxy-send-timeout: "3600"

networkPolicy:
  enabled: true
  apiFrom: []
  managementFrom: []
  dns: {ports: [53], to: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kube-system}}}]}
  kafka: {ports: [9092], to: []}
  ledger: {ports: [9984, 9985], to: []}
  postgres: {ports: [5432], to: []}
  s3: {ports: [443], to: []}
  issuers: {ports: [443], to: []}
  services: {ports: [443], to: []}
  webhooks: {ports: [443], to: []}

# Objects for the Prometheus operator: what to ask, and the alerts of alerts.yaml.
monitoring: {enabled: false, labels: {}}

logLevel: info
javaOptions: -XX:MaxRAMPercentage=50
podAnnotations: {}
nodeSelector: {}
tolerations: []
