# The laptop consortium on a backbone as a consortium runs it: three brokers, four ledger nodes, PostgreSQL, and the
# five organizations, each with its own folder and nothing else.
#
#   infra/images/build all                         builds the images; see infra/images/README.md to use no registry
#   docker compose -f infra/compose.yaml up -d     or docker-compose, 1.29 or newer
#   ./countersign submit --dir infra/consortium    as with a consortium in one process
#   infra/try-compose                              raises it, has a claim committed, takes it down
#
# Folders and keys are made in ./consortium beside this file, or where COUNTERSIGN_CONSORTIUM says; the rest is in
# volumes. Services are at 127.0.0.1:8081 to 8085, notification and dashboard at 127.0.0.1:8181. It takes 4 GiB of memory.
# With --profile gateways, hospital-a and the billing office take HL7 v2 at 127.0.0.1:2575 and 2576. Set
# SENDER_TIME_ZONE to the time zone of your messages, such as America/Chicago.
# For trials only: inside the network, nothing uses TLS, and Kafka and the ledger require no authentication.

x-broker: &broker
  image: ${KAFKA_IMAGE:-apache/kafka:4.4.0}
  restart: unless-stopped
  mem_limit: 1g
  healthcheck:
    test: ["CMD", "bash", "-c", "exec 3<>/dev/tcp/127.0.0.1/9092"]
    interval: 5s
    timeout: 10s
    retries: 60

x-broker-environment: &broker-environment
  CLUSTER_ID: q1Sh-9_ISia_zwGINzRvyQ
  KAFKA_PROCESS_ROLES: broker,controller
  KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka-1:9093,2@kafka-2:9093,3@kafka-3:9093
  KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
  KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
  KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT
  KAFKA_LOG_DIRS: /var/lib/kafka/data
  KAFKA_AUTO_CREATE_TOPICS_ENABLE: "false"
  KAFKA_DEFAULT_REPLICATION_FACTOR: 3
  KAFKA_MIN_INSYNC_REPLICAS: 2
  KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 3
  KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR: 3
  KAFKA_TRANSACTION_STATE_LOG_MIN_ISR: 2
  KAFKA_TRANSACTION_ABORT_TIMED_OUT_TRANSACTION_CLEANUP_INTERVAL_MS: 1000
  KAFKA_HEAP_OPTS: -Xmx512m -XX:TieredStopAtLevel=1

x-ledger: &ledger
  image: ${LEDGER_IMAGE:-countersign/bigchaindb:2.2.2}
  restart: unless-stopped
  mem_limit: 1g
  depends_on:
    network:
      condition: service_completed_successfully

# A broken part is found by its probe and its exit, and started again; it can write to its folder and to /tmp only.
# /tmp is executable for the native halves of the databases' drivers, which unpack themselves there.
x-program: &program
  restart: unless-stopped
  stop_grace_period: 35s  # a program takes up to 30 s to answer what is under way and to end its work
  mem_limit: 512m
  read_only: true
  tmpfs: ["/tmp:exec"]
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  depends_on:
    open:
      condition: service_completed_successfully
    kafka-1:
      condition: service_healthy
    kafka-2:
      condition: service_healthy
    kafka-3:
      condition: service_healthy
    postgres:
      condition: service_healthy

# Many programs share a few processors here: what the JVM's second compiler gains comes later than it costs.
x-program-environment: &program-environment
  JAVA_OPTS: -XX:TieredStopAtLevel=1
  COUNTERSIGN_MANAGEMENT_PORT: 9400

x-ports: &ports
  <<: *program-environment
  COUNTERSIGN_HTTP_HOST: 0.0.0.0
  COUNTERSIGN_HTTP_PORT: 8080

# A container's clock is in UTC, so the senders' zone must come from outside. Without it, a gateway does not start.
x-gateway-environment: &gateway-environment
  <<: *ports
  COUNTERSIGN_MLLP_HL7V2_HOST: 0.0.0.0
  COUNTERSIGN_MLLP_HL7V2_TIME_ZONE: ${SENDER_TIME_ZONE:-unset}
  COUNTERSIGN_CDA_TIME_ZONE: ${SENDER_TIME_ZONE:-unset}
  COUNTERSIGN_X12_ZONE: ${SENDER_TIME_ZONE:-unset}

services:
  # Once: keys, consortium document, settings and PostgreSQL's roles, then each folder to the user that will read it.
  found:
    image: countersign/countersign:${COUNTERSIGN_TAG:-dev}
    user: "0:0"
    entrypoint: ["bash", "-ec"]
    command:
      - |
        countersign consortium init /consortium \
          --kafka kafka-1:9092,kafka-2:9092,kafka-3:9092 --kafka-plaintext \
          --ledger http://ledger-0:9984,http://ledger-1:9984,http://ledger-2:9984,http://ledger-3:9984 \
          --ledger-stream ws://ledger-0:9985,ws://ledger-1:9985,ws://ledger-2:9985,ws://ledger-3:9985 \
          --services 'http://{organization}:8080' \
          --postgres 'jdbc:postgresql://postgres:5432?sslmode=disable'
        for each in hospital-a billing-office; do
          countersign consortium add-gateway "$$each" --dir /consortium --service "http://$$each:8080"
        done
        chown -R 10001:10001 /consortium/organizations
        chown 999:999 /consortium/postgres.sql
    healthcheck: {disable: true}
    volumes: ["${COUNTERSIGN_CONSORTIUM:-./consortium}:/consortium"]

  # Once: keys of four validators and their common genesis.
  network:
    image: ${LEDGER_IMAGE:-countersign/bigchaindb:2.2.2}
    user: "0:0"
    entrypoint: ["bash", "-ec"]
    command: ["node network 4 ledger- /network && chown -R 10002:10002 /network"]
    healthcheck: {disable: true}
    volumes: ["${COUNTERSIGN_CONSORTIUM:-./consortium}/network:/network"]

  # Once: the first transaction of every lane.
  open:
    image: countersign/countersign:${COUNTERSIGN_TAG:-dev}
    command:
      [consortium, open, /genesis.json, --ledger, "http://ledger-0:9984", --ledger-stream, "ws://ledger-0:9985"]
    healthcheck: {disable: true}
    volumes: ["${COUNTERSIGN_CONSORTIUM:-./consortium}/genesis.json:/genesis.json:ro"]
    depends_on:
      found:
        condition: service_completed_successfully
      ledger-0:
        condition: service_healthy
      ledger-1:
        condition: service_healthy
      ledger-2:
        condition: service_healthy
      ledger-3:
        condition: service_healthy

  kafka-1:
    <<: *broker
    environment:
      <<: *broker-environment
      KAFKA_NODE_ID: 1
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka-1:9092
    volumes: ["kafka-1:/var/lib/kafka/data"]
  kafka-2:
    <<: *broker
    environment:
      <<: *broker-environment
      KAFKA_NODE_ID: 2
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka-2:9092
    volumes: ["kafka-2:/var/lib/kafka/data"]
  kafka-3:
    <<: *broker
    environment:
      <<: *broker-environment
      KAFKA_NODE_ID: 3
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka-3:9092
    volumes: ["kafka-3:/var/lib/kafka/data"]

  ledger-0:
    <<: *ledger
    volumes:
      - ledger-0:/var/lib/bigchaindb
      - ${COUNTERSIGN_CONSORTIUM:-./consortium}/network/node0:/var/lib/bigchaindb/tendermint
  ledger-1:
    <<: *ledger
    volumes:
      - ledger-1:/var/lib/bigchaindb
      - ${COUNTERSIGN_CONSORTIUM:-./consortium}/network/node1:/var/lib/bigchaindb/tendermint
  ledger-2:
    <<: *ledger
    volumes:
      - ledger-2:/var/lib/bigchaindb
      - ${COUNTERSIGN_CONSORTIUM:-./consortium}/network/node2:/var/lib/bigchaindb/tendermint
  ledger-3:
    <<: *ledger
    volumes:
      - ledger-3:/var/lib/bigchaindb
      - ${COUNTERSIGN_CONSORTIUM:-./consortium}/network/node3:/var/lib/bigchaindb/tendermint

  postgres:
    image: ${POSTGRES_IMAGE:-postgres:15}
    restart: unless-stopped
    mem_limit: 512m
    environment:
      POSTGRES_PASSWORD: ${POSTGRES_PASSWORD:-trying-out}
    healthcheck:
      test: ["CMD", "pg_isready", "--host=127.0.0.1", "--username=postgres"]
      interval: 5s
      timeout: 10s
      retries: 60
    volumes:
      - postgres:/var/lib/postgresql/data
      - ${COUNTERSIGN_CONSORTIUM:-./consortium}/postgres.sql:/docker-entrypoint-initdb.d/consortium.sql:ro
    depends_on:
      found:
        condition: service_completed_successfully

  billing-office:
    <<: *program
    image: countersign/billing:${COUNTERSIGN_TAG:-dev}
    environment:
      <<: *ports
      COUNTERSIGN_AUTH_GATEWAY_URL: http://gateway-of-billing-office:8080
      COUNTERSIGN_SETTINGS: /var/lib/countersign/billing.yaml
    ports: ["127.0.0.1:8081:8080"]
    volumes: ["${COUNTERSIGN_CONSORTIUM:-./consortium}/organizations/billing-office:/var/lib/countersign"]
  clinic:
    <<: *program
    image: countersign/medical:${COUNTERSIGN_TAG:-dev}
    environment:
      <<: *ports
      COUNTERSIGN_SETTINGS: /var/lib/countersign/medical.yaml
    ports: ["127.0.0.1:8082:8080"]
    volumes: ["${COUNTERSIGN_CONSORTIUM:-./consortium}/organizations/clinic:/var/lib/countersign"]
  hospital-a:
    <<: *program
    image: countersign/medical:${COUNTERSIGN_TAG:-dev}
    environment:
      <<: *ports
      COUNTERSIGN_AUTH_GATEWAY_URL: http://gateway-of-hospital-a:8080
      COUNTERSIGN_SETTINGS: /var/lib/countersign/medical.yaml
    ports: ["127.0.0.1:8083:8080"]
    volumes: ["${COUNTERSIGN_CONSORTIUM:-./consortium}/organizations/hospital-a:/var/lib/countersign"]
  hospital-b:
    <<: *program
    image: countersign/medical:${COUNTERSIGN_TAG:-dev}
    environment:
      <<: *ports
      COUNTERSIGN_SETTINGS: /var/lib/countersign/medical.yaml
    ports: ["127.0.0.1:8084:8080"]
    volumes: ["${COUNTERSIGN_CONSORTIUM:-./consortium}/organizations/hospital-b:/var/lib/countersign"]
  insurer:
    <<: *program
    image: countersign/insurance:${COUNTERSIGN_TAG:-dev}
    environment:
      <<: *ports
      COUNTERSIGN_SETTINGS: /var/lib/countersign/insurance.yaml
    ports: ["127.0.0.1:8085:8080"]
    volumes: ["${COUNTERSIGN_CONSORTIUM:-./consortium}/organizations/insurer:/var/lib/countersign"]

  # Validators of two organizations share the lanes; when one is away the other takes over.
  validator-of-hospital-a:
    <<: *program
    image: countersign/validator:${COUNTERSIGN_TAG:-dev}
    environment:
      <<: *program-environment
      COUNTERSIGN_PACE_MIN_INTERVAL: 500ms
      COUNTERSIGN_SETTINGS: /var/lib/countersign/validator.yaml
    volumes: ["${COUNTERSIGN_CONSORTIUM:-./consortium}/organizations/hospital-a:/var/lib/countersign"]
  validator-of-insurer:
    <<: *program
    image: countersign/validator:${COUNTERSIGN_TAG:-dev}
    environment:
      <<: *program-environment
      COUNTERSIGN_PACE_MIN_INTERVAL: 500ms
      COUNTERSIGN_SETTINGS: /var/lib/countersign/validator.yaml
    volumes: ["${COUNTERSIGN_CONSORTIUM:-./consortium}/organizations/insurer:/var/lib/countersign"]

  notification:
    <<: *program
    image: countersign/notification:${COUNTERSIGN_TAG:-dev}
    environment:
      <<: *ports
      COUNTERSIGN_SETTINGS: /var/lib/countersign/notification.yaml
    ports: ["127.0.0.1:8181:8080"]
    volumes: ["${COUNTERSIGN_CONSORTIUM:-./consortium}/organizations/billing-office:/var/lib/countersign"]

  gateway-of-hospital-a:
    <<: *program
    profiles: [gateways]
    image: countersign/gateway:${COUNTERSIGN_TAG:-dev}
    environment:
      <<: *gateway-environment
      COUNTERSIGN_SETTINGS: /var/lib/countersign/gateway.yaml
    ports: ["127.0.0.1:2575:2575", "127.0.0.1:8575:8080"]
    volumes: ["${COUNTERSIGN_CONSORTIUM:-./consortium}/organizations/hospital-a:/var/lib/countersign"]
  gateway-of-billing-office:
    <<: *program
    profiles: [gateways]
    image: countersign/gateway:${COUNTERSIGN_TAG:-dev}
    environment:
      <<: *gateway-environment
      COUNTERSIGN_SETTINGS: /var/lib/countersign/gateway.yaml
    ports: ["127.0.0.1:2576:2575", "127.0.0.1:8576:8080"]
    volumes: ["${COUNTERSIGN_CONSORTIUM:-./consortium}/organizations/billing-office:/var/lib/countersign"]

volumes:
  kafka-1: {}
  kafka-2: {}
  kafka-3: {}
  ledger-0: {}
  ledger-1: {}
  ledger-2: {}
  ledger-3: {}
  postgres: {}
