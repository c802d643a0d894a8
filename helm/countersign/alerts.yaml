# Alert rules for Prometheus: name this file under 'rule_files', or set 'monitoring.enabled' in the chart. What to do is
# in docs/how-to/operations.md, by the name of each alert.
groups:
  - name: countersign
    rules:
      - alert: CountersignServiceDown
        expr: up == 0 and on (job, instance) last_over_time(countersign_available{part="running"}[1d])
        for: 2m
        labels: {severity: critical}
        annotations: {summary: "{{ $labels.instance }} does not answer"}
      - alert: CountersignNotReady
        expr: countersign_available{part=~"running|view|lanes|reader"} == 0
        for: 30m
        labels: {severity: critical}
        annotations: {summary: "{{ $labels.instance }} does not get ready: {{ $labels.part }}"}
      - alert: CountersignDatabaseAway
        expr: countersign_available{part="store"} == 0
        for: 2m
        labels: {severity: critical}
        annotations: {summary: "The database of {{ $labels.instance }} does not respond"}
      - alert: CountersignWritesFail
        expr: countersign_available{part="writes"} == 0
        for: 2m
        labels: {severity: critical}
        annotations: {summary: "The database of {{ $labels.instance }} takes no changes"}
      - alert: CountersignDiskFull
        expr: countersign_available{part="disk"} == 0
        for: 1m
        labels: {severity: critical}
        annotations: {summary: "The disk of {{ $labels.instance }} is full"}
      - alert: CountersignDiskAlmostFull
        expr: countersign_disk_free_ratio < 0.1
        for: 10m
        labels: {severity: warning}
        annotations: {summary: "{{ $value | humanizePercentage }} of the disk of {{ $labels.instance }} are free"}
      - alert: CountersignKafkaAway
        expr: countersign_available{part="log"} == 0
        for: 2m
        labels: {severity: critical}
        annotations: {summary: "Kafka does not respond to {{ $labels.instance }}, or refuses it"}
      - alert: CountersignLedgerAway
        expr: countersign_available{part="ledger"} == 0
        for: 5m
        labels: {severity: critical}
        annotations: {summary: "The ledger does not respond to {{ $labels.instance }}, or commits nothing"}
      - alert: CountersignIssuerAway
        expr: countersign_available{part="issuers"} == 0
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} cannot read the keys of an identity provider"}
      - alert: CountersignRecordOfReadsBegan
        expr: time() - countersign_reads_begun_seconds < 86400
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} began a new record of who read what"}
      - alert: CountersignNothingCommitted
        expr: min_over_time(countersign_validator_waiting[30m]) > 0 and resets(countersign_validator_waiting[30m]) == 0
        for: 5m
        labels: {severity: critical}
        annotations: {summary: "Approved changes of lane {{ $labels.lane }} have been waiting for half an hour"}
      - alert: CountersignChangeStuck
        expr: countersign_validator_stuck > 0
        labels: {severity: warning}
        annotations: {summary: "{{ $value }} approved changes of lane {{ $labels.lane }} cannot be committed"}
      - alert: CountersignMisconduct
        expr: increase(countersign_validator_alarms_total[15m]) > 0
        labels: {severity: critical}
        annotations: {summary: "{{ $labels.instance }} saw what honest organizations do not do"}
      - alert: CountersignRecordsSkipped
        expr: increase(countersign_log_parked_total[15m]) > 0 or increase(countersign_validator_parked_total[15m]) > 0
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} skipped records that cannot be processed"}
      - alert: CountersignRecordsFail
        expr: increase(countersign_log_failures_total[15m]) > 10
        for: 5m
        labels: {severity: critical}
        annotations: {summary: "{{ $labels.instance }} fails again and again to process {{ $labels.topic }}"}
      - alert: CountersignFallsBehind
        expr: countersign_log_delay_seconds_max > 60
        for: 15m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} reads {{ $labels.topic }} {{ $value | humanizeDuration }} late"}
