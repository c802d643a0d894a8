# What the chart only has addresses of, as small as it can be. Only the backups outlive their pod.
apiVersion: v1
kind: Service
metadata: {name: kafka}
spec:
  selector: {app: kafka}
  ports: [{port: 9092}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: kafka}
spec:
  selector: {matchLabels: {app: kafka}}
  strategy: {type: Recreate}
  template:
    metadata: {labels: {app: kafka}}
    spec:
      enableServiceLinks: false # the broker takes every variable KAFKA_… for a setting
      containers:
        - name: kafka
          image: countersign/kafka:4.4.0
          imagePullPolicy: IfNotPresent
          env:
            - {name: KAFKA_HEAP_OPTS, value: "-Xmx512m -XX:TieredStopAtLevel=1"}
            - {name: KAFKA_NODE_ID, value: "1"}
            - {name: KAFKA_PROCESS_ROLES, value: "broker,controller"}
            - {name: KAFKA_LISTENERS, value: "PLAINTEXT://:9092,CONTROLLER://:9093"}
            - {name: KAFKA_ADVERTISED_LISTENERS, value: "PLAINTEXT://kafka:9092"}
            - {name: KAFKA_CONTROLLER_LISTENER_NAMES, value: CONTROLLER}
            - {name: KAFKA_LISTENER_SECURITY_PROTOCOL_MAP, value: "CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT"}
            - {name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: "1@localhost:9093"}
            - {name: KAFKA_AUTO_CREATE_TOPICS_ENABLE, value: "false"}
            - {name: KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR, value: "1"}
            - {name: KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR, value: "1"}
            - {name: KAFKA_TRANSACTION_STATE_LOG_MIN_ISR, value: "1"}
            - {name: KAFKA_TRANSACTION_ABORT_TIMED_OUT_TRANSACTION_CLEANUP_INTERVAL_MS, value: "1000"}
            - {name: KAFKA_GROUP_INITIAL_REBALANCE_DELAY_MS, value: "0"}
          readinessProbe: {tcpSocket: {port: 9092}, periodSeconds: 2}
          resources: {requests: {cpu: 100m, memory: 768Mi}, limits: {memory: 1Gi}}
---
apiVersion: v1
kind: Service
metadata: {name: mongodb}
spec:
  selector: {app: mongodb}
  ports: [{port: 27017}]
---
# The stand-in for MongoDB from the ledger node's image. It listens only on the loopback address.
apiVersion: apps/v1
kind: Deployment
metadata: {name: mongodb}
spec:
  selector: {matchLabels: {app: mongodb}}
  strategy: {type: Recreate}
  template:
    metadata: {labels: {app: mongodb}}
    spec:
      enableServiceLinks: false
      containers:
        - name: database
          image: countersign/bigchaindb:2.2.2
          imagePullPolicy: IfNotPresent
          command: [java, -Xmx256m, -XX:+UseSerialGC, -XX:TieredStopAtLevel=1, -cp, "/opt/bigchaindb/libs/*"]
          args: [health.countersign.bigchaindb.StandInDatabaseMain, "27018", /tmp/database.mv]
          readinessProbe: {exec: {command: [bash, -c, "exec 3<>/dev/tcp/127.0.0.1/27018"]}, periodSeconds: 2}
          resources: {requests: {cpu: 20m, memory: 256Mi}, limits: {memory: 512Mi}}
        - name: forwarder
          image: countersign/bigchaindb:2.2.2
          imagePullPolicy: IfNotPresent
          command: [python3, /opt/forwarder/forward.py]
          env: [{name: TARGETS, value: "27017=127.0.0.1:27018"}]
          volumeMounts: [{name: forwarder, mountPath: /opt/forwarder}]
          resources: {requests: {cpu: 20m, memory: 32Mi}, limits: {memory: 128Mi}}
      volumes:
        - {name: forwarder, configMap: {name: forwarder}}
---
apiVersion: v1
kind: Service
metadata: {name: postgres}
spec:
  selector: {app: postgres}
  ports: [{port: 5432}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: postgres}
spec:
  selector: {matchLabels: {app: postgres}}
  strategy: {type: Recreate}
  template:
    metadata: {labels: {app: postgres}}
    spec:
      enableServiceLinks: false
      containers:
        - name: postgres
          image: countersign/postgres:15
          imagePullPolicy: IfNotPresent
          env:
            - {name: POSTGRES_USER, value: hospital}
            - {name: POSTGRES_DB, value: hospital}
            - name: POSTGRES_PASSWORD
              valueFrom: {secretKeyRef: {name: hospital-database, key: password}}
          readinessProbe: {exec: {command: [pg_isready, -h, "127.0.0.1", -U, hospital]}, periodSeconds: 2}
          resources: {requests: {cpu: 100m, memory: 256Mi}, limits: {memory: 512Mi}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: gate}
spec:
  selector: {matchLabels: {app: gate}}
  strategy: {type: Recreate}
  template:
    metadata: {labels: {app: gate}}
    spec:
      enableServiceLinks: false
      containers:
        - name: gate
          image: countersign/bigchaindb:2.2.2 # for its Python
          imagePullPolicy: IfNotPresent
          command: [python3, /opt/forwarder/forward.py]
          env: [{name: TLS_HOST, value: records-hospital}]
          volumeMounts: [{name: forwarder, mountPath: /opt/forwarder}, {name: tls, mountPath: /etc/tls}]
          resources: {requests: {cpu: 20m, memory: 32Mi}, limits: {memory: 128Mi}}
      volumes:
        - {name: forwarder, configMap: {name: forwarder}}
        - {name: tls, secret: {secretName: hospital-tls, items: [{key: ca.crt, path: ca.crt}]}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: backups}
spec:
  accessModes: [ReadWriteOnce]
  resources: {requests: {storage: 1Gi}}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: forwarder}
data:
  forward.py: |
    # TARGETS: "8001=service:port 8002=service:port"; each connection goes where the name leads at that moment.
    # Connections to TLS_HOST use TLS, and trust the authority in /etc/tls/ca.crt.
    import asyncio, os, ssl

    async def carry(reader, writer):
        try:
            while data := await reader.read(65536):
                writer.write(data)
                await writer.drain()
        except OSError:
            pass
        writer.close()

    def visitors_of(host, port):
        tls = ssl.create_default_context(cafile="/etc/tls/ca.crt") if host == os.environ.get("TLS_HOST") else None

        async def visit(reader, writer):
            try:
                inner_reader, inner_writer = await asyncio.open_connection(host, port, ssl=tls)
            except OSError:
                writer.close()
                return
            await asyncio.gather(carry(reader, inner_writer), carry(inner_reader, writer))
        return visit

    async def main():
        for target in os.environ.get("TARGETS", "").split():
            door, service = target.split("=")
            host, port = service.split(":")
            await asyncio.start_server(visitors_of(host, int(port)), port=int(door))
        await asyncio.Event().wait()

    asyncio.run(main())
