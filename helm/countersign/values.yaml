# Default values of the Countersign chart. README.md lists every value.
# Values never contain secrets or the consortium document. They name the Secrets and the ConfigMap that hold them.

# The organizations that this release serves, with one entry each. A release usually serves one organization.
organizations: []
#  - id: hospital-a                      # the organization's id in the consortium document
#    role: medical                       # medical, billing or insurance
#    keysSecret: hospital-a-keys         # Secret with approval.key, seal.key and wrapping.key
#    vault:                              # optional: the key service, Vault or OpenBao
#      url: https://vault.vault.svc:8200
#      kubernetes: {role: hospital-a}    # or token: {secret: hospital-a-vault, key: token}
#    store:                              # where the read model is stored: postgres or volume
#      postgres:
#        url: jdbc:postgresql://postgres.databases:5432/hospital_a?sslmode=verify-full
#        user: hospital_a
#        password: {secret: hospital-a-database, key: password}
#    validator: {enabled: true}          # overrides the 'validator' defaults below
#    notification: {enabled: true}       # overrides the 'notification' defaults below
#    gateway: {enabled: true}            # overrides the 'gateway' defaults below
#    ledgerNode: {enabled: true}         # overrides the 'ledgerNode' defaults below
#    backup: {enabled: true}             # overrides the 'backup' defaults below

image:
  # Required: the image countersign/countersign in your registry.
  repository: ""
  tag: ""
  digest: ""
  pullPolicy: IfNotPresent
  pullSecrets: []

consortium:
  configMap: countersign-consortium
  # The key in that ConfigMap that holds a saved response of GET /v1/consortium/amendments. If Kafka has lost its data,
  # the preparation job reads this key to determine which organizations get ACLs.
  amendments: ""

kafka:
  bootstrapServers: []
  replication: -1
  retention: 30d
  client: {}
  # Lets programs without a kafkaSecret connect without TLS. Set it only on a network that you trust.
  allowPlaintext: false

ledger:
  nodes: []
  timeout: 10s

auth:
  audience: ""
  issuers: {}

# Defaults for each organization's member service. An entry in 'organizations' can override them.
member:
  replicas: 1
  host: ""
  kafkaSecret: ""
  tlsSecret: ""
  # The URL by which the gateway calls this service, if the certificate in tlsSecret does not name the Service.
  internalUrl: ""
  rules: {}
  # FHIR API settings. If publicUrl is empty, the base URL is /fhir on 'host'.
  fhir: {publicUrl: "", writeTimeout: 8s, validation: structure, bulkExport: false, usCore: false, rxnormClaim: ""}
  # The EHRs that may call the CDS Hooks service. If publicUrl is empty, the base URL is 'host'.
  cdsHooks: {publicUrl: "", clients: {}}
  # Addresses and credentials for calls to other organizations' services, for example to fetch the citations for a
  # claim or to list who read a patient's record there.
  outbound: {}
  # The date (YYYY-MM-DD) on which the service may start a new audit log. Set it only if the previous audit log is lost:
  # a service that had an audit log does not otherwise start without it.
  newRecord: ""
  resources:
    requests: {cpu: 200m, memory: 768Mi}
    limits: {memory: 768Mi}

# Defaults for each organization's validator. An entry in 'organizations' can override them.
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

# Defaults for each organization's notification service. An entry in 'organizations' can override them.
notification:
  enabled: false
  replicas: 1
  host: ""
  kafkaSecret: ""
  tlsSecret: ""
  internalUrl: ""
  cursorKey: {secret: "", key: cursor.key}
  window: 50000
  connections: 1000
  origins: []
  webhooks: {enabled: false, networks: [], trustSecret: ""}
  # Volume for the audit log of who subscribed to which cards. Without a volume, these entries go to the service's log.
  # Webhooks need the volume for a copy of their subscriptions.
  volume: {}
  resources:
    requests: {cpu: 100m, memory: 1Gi}
    limits: {memory: 1Gi}

# Defaults for each organization's HL7 v2, C-CDA and X12 gateway. An entry in 'organizations' can override them.
gateway:
  enabled: false
  host: ""
  tlsSecret: ""
  internalUrl: ""
  journalKey: {secret: "", key: journal.key}
  # How the gateway obtains tokens for its organization's member service: oauth or local, as in member.outbound.
  tokens: {}
  # Settings in the format of the gateway's settings file: service, mllp, feeds, x12, cda, delivery, subscriptions,
  # journal.keep. Each MLLP endpoint needs a time-zone, and x12 needs a zone.
  settings: {}
  # FHIR Subscriptions. They need a notification service, and use the egress rule networkPolicy.webhooks.
  subscriptions: {enabled: false, networks: [], trustSecret: ""}
  # NetworkPolicy peers. 'senders' may connect to the MLLP ports, and the gateway may connect to 'receivers'.
  senders: []
  receivers: []
  volume: {size: 10Gi}
  resources:
    requests: {cpu: 100m, memory: 768Mi}
    limits: {memory: 768Mi}

# Defaults for each organization's own BigchainDB node. An entry in 'organizations' can override them.
ledgerNode:
  enabled: false
  # The image countersign/bigchaindb in your registry. An empty tag stands for the chart's appVersion.
  image: {repository: "", tag: "", digest: ""}
  # The Secret with the files of the directory ledger-node, which founding creates.
  filesSecret: ""
  # The Secret and its entry with the URI of the node's MongoDB database.
  database: {secret: "", key: uri}
  # The lowest block height at which the node signs. Set it when you replace the node's volume.
  signFrom: 0
  # The Service through which the other members' nodes reach this node.
  peerService:
    type: LoadBalancer
    port: 26656
    nodePort: 0
    annotations: {}
    # The address blocks from which the load balancer accepts connections.
    sourceRanges: []
    # Confirms that a firewall or a private network restricts the port.
    restrictedExternally: false
  # NetworkPolicy peers outside this release that may use the node's API.
  clients: []
  volume: {size: 50Gi}
  resources:
    requests: {cpu: 200m, memory: 512Mi}
    limits: {memory: 1Gi}

# Scheduled, encrypted backups of each program except the validator. An entry in 'organizations' can override them.
backup:
  enabled: false
  # A cron schedule, in UTC.
  schedule: "0 2 * * *"
  # The PersistentVolumeClaim to which the backups are written.
  claim: ""
  # The Secret and its entry with the recipient file, to which the backups are encrypted.
  recipient: {secret: "", key: backup.recipient}
  # Older backups are deleted after a successful backup. If this value is empty, none are deleted.
  keep: 30d
  # The hashes of attachment files that are permanently lost.
  acceptMissing: []
  deadlineSeconds: 21600
  resources:
    requests: {cpu: 100m, memory: 512Mi}
    limits: {memory: 512Mi}

# Jobs that run before installation and before each upgrade. They create missing Kafka topics ('topics'), set the Kafka
# ACLs ('rights') and open the lanes on the ledger ('lanes').
preparation:
  topics: true
  rights: false
  lanes: true
  kafkaSecret: ""
  deadlineSeconds: 300

# Two ways to publish each program that has a 'host': an HTTPRoute of the Gateway API, or an Ingress. README.md lists
# what the controller must allow.
httpRoute:
  enabled: false
  parentRefs: []
  # The scheme of the listeners that parentRefs names. The programs use it in links.
  scheme: https
  # A timeout of zero keeps event streams open.
  timeouts: {request: 0s}
  annotations: {}

ingress:
  enabled: false
  className: ""
  tlsSecret: ""
  annotations: {}
  # Whether to add the annotations that the retired ingress-nginx needs: ingress-nginx or other.
  controller: other

network:
  # Private certificate authorities that every program trusts in addition to the public ones. Name the ConfigMap or the
  # Secret, and its entry with the PEM certificates.
  trust: {configMap: "", secret: "", key: ca.crt}
  # An HTTP proxy for outgoing HTTP requests. 'except' lists the hosts that are reached directly.
  proxy: {url: "", user: "", password: {}, except: []}

# OpenTelemetry tracing, which is off unless 'endpoint' names an OTLP/HTTP collector.
tracing:
  endpoint: ""
  samplePercent: 100
  authorization: {}

networkPolicy:
  enabled: true
  apiFrom: []
  managementFrom: []
  dns: {ports: [53], to: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kube-system}}}]}
  kafka: {ports: [9092], to: []}
  ledger: {ports: [9984, 9985], to: []}
  # The other members' nodes. A ledger node accepts connections from the same addresses.
  ledgerPeers: {ports: [26656], to: []}
  mongodb: {ports: [27017], to: []}
  postgres: {ports: [5432], to: []}
  s3: {ports: [443], to: []}
  issuers: {ports: [443], to: []}
  services: {ports: [443], to: []}
  webhooks: {ports: [443], to: []}
  # Without 'ports', these rules use the port in network.proxy.url, tracing.endpoint and an organization's vault.url.
  proxy: {to: []}
  tracing: {to: []}
  vault: {to: []}

# Resources for the Prometheus Operator: a PodMonitor, and a PrometheusRule with the alerts from alerts.yaml.
monitoring:
  enabled: false
  labels: {}
  # A ConfigMap with the Grafana dashboard, and the labels by which Grafana's sidecar finds it.
  dashboard: {enabled: false, labels: {grafana_dashboard: "1"}}

logLevel: info
javaOptions: -XX:MaxRAMPercentage=50
podAnnotations: {}
nodeSelector: {}
tolerations: []
