# Every value set, and to something else than in values.yaml: what only exists in a corner must be right, too.
organizations:
  - id: clinic
    role: medical
    replicas: 2
    keysSecret: clinic-keys
    kafkaSecret: clinic-member-kafka
    tlsSecret: clinic-tls
    internalUrl: https://demo-clinic.records.svc:8080
    host: clinic.example
    rules: {cents: "0.05", encounter-slack: P1D}
    fhir: {publicUrl: "https://records.clinic.example/r4", writeTimeout: 5s, validation: base, bulkExport: true, usCore: true, rxnormClaim: rxnorm}
    cdsHooks:
      publicUrl: https://records.clinic.example
      clients:
        ehr: {issuer: "https://ehr.example/", jwksUri: "https://ehr.example/keys", scopes: ["cards:read"], tenants: [clinic], maxLifetime: 5m}
        pharmacy: {issuer: pharmacy, jwks: '{"keys": []}', scopes: [user/Patient.rs, user/AllergyIntolerance.rs]}
    outbound:
      services: {insurer: "https://records.insurer.example", hospital: "https://records.hospital.example"}
      audience: valley
      timeout: 5s
      oauth:
        tokenUri: https://login.example/oauth2/token
        tokenUris: {insurer: "https://login.example/oauth2/for-insurer/token"}
        clientId: clinic
        scope: "api://tenant/{audience}/.default"
        clientSecret: {secret: clinic-client, key: secret}
    resources:
      requests: {cpu: 500m, memory: 1Gi}
      limits: {cpu: "2", memory: 1Gi}
    ledgerNodes:
      - {api: "http://clinic-ledger:9984", stream: "ws://clinic-ledger:9985"}
    store:
      postgres:
        url: jdbc:postgresql://postgres:5432/countersign?sslmode=verify-full&sslrootcert=/etc/countersign/postgres/ca.crt
        user: clinic
        password: {secret: clinic-database, key: password}
        authority: {secret: postgres-ca, key: ca.crt}
        schema: clinic
        readers: 8
        migrator: {user: clinic_owner, password: {secret: clinic-database-owner, key: password}}
        timeouts: {connection: 6s, statement: 31s, lock: 32s, idleInTransaction: 2m, socket: 2m, start: 3m}
    serviceAccountAnnotations: {example.com/team: records}
    vault:
      url: https://vault.vault.svc:8200
      kubernetes: {role: clinic, mount: cluster, audience: keys}
    attachments:
      s3: {bucket: clinic, region: eu-central-1, endpoint: "https://s3.clinic.example", defaultCredentials: false, accessKeyId: clinic, secretAccessKey: {secret: clinic-s3, key: secret}}
    validator:
      enabled: true
      replicas: 2
      kafkaSecret: clinic-validator-kafka
      application: other-validator
      threads: 2
      standbys: 0
      minInterval: 1s
      volume: {size: 2Gi, storageClass: fast}
      resources: {limits: {memory: 2Gi}}
    notification:
      enabled: true
      replicas: 2
      host: stream.clinic.example
      kafkaSecret: clinic-notification-kafka
      tlsSecret: clinic-stream-tls
      cursorKey: {secret: clinic-notification, key: cursor}
      window: 10000
      connections: 50
      origins: ["https://portal.clinic.example"]
      webhooks: {enabled: true, networks: [10.20.0.0/16], trustSecret: clinic-authority}
      volume: {size: 1Gi}
      resources: {limits: {memory: 2Gi}}
  - id: insurer
    role: insurance
    keysSecret: insurer-keys
    vault:
      url: https://vault.vault.svc:8200
      token: {secret: insurer-vault, key: token}
      mount: insurer/transit
      namespace: records
      timeout: 2s
    store: {volume: {size: 5Gi, storageClass: fast}}
    attachments: {claim: insurer-attachments}
    backup: {claim: insurer-backups, keep: ""}
    restore:
      identity: {secret: insurer-restore, key: backup.identity}
      service: {file: demo-insurer-20310504T020000Z.age}
    ledgerNode:
      enabled: true
      image: {repository: registry.example/bigchaindb, tag: "7"}
      filesSecret: insurer-ledger-node
      database: {secret: insurer-mongodb, key: url}
      signFrom: 12000000
      peerService: {type: NodePort, port: 26000, nodePort: 30656, restrictedExternally: true, annotations: {example.com/team: records}}
      clients: [{ipBlock: {cidr: 10.30.0.0/16}}]
      volume: {size: 10Gi, storageClass: fast}
      resources: {limits: {memory: 2Gi}}
    outbound:
      services: {clinic: "https://records.clinic.example"}
      local: {issuer: insurer-service, key: {secret: insurer-tokens, key: tokens.key}}

image: {repository: registry.example/countersign, tag: "7", digest: "", pullPolicy: Always, pullSecrets: [registry]}
consortium: {configMap: valley, amendments: amended.json}
kafka:
  bootstrapServers: ["kafka:9092"]
  allowPlaintext: true
  replication: 1
  retention: 7d
  client: {ssl.endpoint.identification.algorithm: https}
ledger:
  nodes: [{api: "http://bigchaindb:9984", stream: "ws://bigchaindb:9985"}]
  timeout: 20s
auth:
  audience: valley
  issuers:
    local: {issuer: valley-local, jwks: '{"keys": []}', organizations: [clinic, insurer]}
    login:
      issuer: "https://login.example/"
      jwksUri: "https://login.example/keys"
      organization: clinic
      organizationClaim: org
      audience: 00001111-aaaa-2222-bbbb-3333cccc4444
      maxLifetime: 1h
      scopeClaim: roles
      subjectClaim: oid
      smart:
        tokenEndpoint: "https://login.example/token"
        authorizationEndpoint: "https://login.example/authorize"
        capabilities: [launch-standalone, client-public]
        endSessionEndpoint: "https://login.example/logout"
        pageIdleTimeout: 5m
        pageClient: records
        pageScope: "cards:read"
member: {host: "", newRecord: "2031-05-04"}
preparation: {topics: true, rights: true, lanes: true, kafkaSecret: operator-kafka, deadlineSeconds: 60}
ingress:
  enabled: true
  className: other
  tlsSecret: wildcard
  annotations: {example.com/backend-protocol: https}
  controller: ingress-nginx
httpRoute:
  enabled: true
  parentRefs: [{name: public, namespace: gateways, port: 443}]
  timeouts: {request: 12h}
  annotations: {example.com/team: records}
backup:
  enabled: true
  schedule: "30 */6 * * *"
  claim: backups
  recipient: {secret: backup, key: recipient}
  keep: 12h
  acceptMissing: [abababababababababababababababababababababababababababababababab]
  deadlineSeconds: 3600
  resources: {limits: {memory: 1Gi}}
network:
  trust: {configMap: authorities}
  proxy:
    url: http://proxy.example:3128
    user: countersign
    password: {secret: proxy, key: password}
    except: [clinic-ledger, 10.0.0.0/8]
tracing:
  endpoint: https://collector.example
  samplePercent: 10
  authorization: {secret: collector, key: authorization}
networkPolicy:
  proxy: {to: [{ipBlock: {cidr: 10.9.0.1/32}}]}
  tracing: {ports: [4318], to: [{ipBlock: {cidr: 10.9.0.2/32}}]}
  enabled: true
  apiFrom: [ingress]
  managementFrom: [monitoring]
  dns: {ports: [53], to: [{podSelector: {matchExpressions: [{key: k8s-app, operator: In, values: [kube-dns]}]}}]}
  issuers: {ports: [8443], to: [{ipBlock: {cidr: 203.0.113.0/24, except: [203.0.113.7/32]}}]}
  services: {ports: [443], to: [{ipBlock: {cidr: 198.51.100.0/24}}]}
  webhooks: {ports: [9443], to: [{ipBlock: {cidr: 10.20.0.0/16}}]}
monitoring: {dashboard: {enabled: true, labels: {example.com/dashboard: records}}}
logLevel: debug
javaOptions: -XX:MaxRAMPercentage=60
podAnnotations: {example.com/scrape: "true"}
nodeSelector: {kubernetes.io/arch: amd64}
tolerations: [{key: dedicated, operator: Equal, value: records, effect: NoSchedule}]
