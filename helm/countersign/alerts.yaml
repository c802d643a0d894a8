# Alerting rules for Prometheus. List this file under 'rule_files', or set 'monitoring.enabled' in the chart.
# docs/monitoring/guide.md has a runbook entry for each alert, and explains the series whose names contain a colon.
groups:
  - name: countersign
    rules:
      # The series 'up' of Countersign's targets only. A target qualifies by its label, or by having served our metrics.
      # The rule reads its own result, so a target that is down stays known for as long as Prometheus scrapes it.
      - record: countersign:up
        expr: >-
          up and ignoring (part) (
          up{countersign_program!=""}
          or last_over_time(countersign_available{part="running"}[1d])
          or last_over_time(countersign:up[1d]))

      # Programs
      - alert: CountersignServiceDown
        expr: countersign:up == 0
        for: 2m
        labels: {severity: critical}
        annotations: {summary: "{{ $labels.instance }} does not respond"}
      # The first half applies to jobs that declare their replicas. The second half applies to all other jobs.
      - alert: CountersignReplicaMissing
        expr: >-
          (countersign:expected_replicas > 0
          unless on (job, countersign_organization, countersign_program)
          count by (job, countersign_organization, countersign_program) (countersign:up)
          >= max by (job, countersign_organization, countersign_program) (countersign:expected_replicas))
          or
          (group by (job) (last_over_time(countersign:up[7d]))
          unless on (job) (countersign:up or last_over_time(countersign:expected_replicas[7d])))
        for: 10m
        labels: {severity: critical}
        annotations:
          summary: >-
            A replica is missing from the job {{ $labels.job }}{{ with $labels.countersign_program }}:
            {{ . }} of {{ $labels.countersign_organization }}{{ end }}
      # The range bridges the gaps that a process leaves if it keeps exiting before it is ready.
      - alert: CountersignNotReady
        expr: max_over_time(countersign_available{part=~"running|view|lanes|reader"}[5m]) == 0
        for: 30m
        labels: {severity: critical}
        annotations: {summary: "{{ $labels.instance }} is not ready: the check {{ $labels.part }} fails"}
      - alert: CountersignKeepsRestarting
        expr: changes(process_start_time_seconds[1h]) > 3 and countersign:up
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} restarted {{ $value }} times in the last hour"}
      - alert: CountersignCannotSign
        expr: countersign_available{part=~"membership|keys"} == 0
        for: 10m
        labels: {severity: critical}
        annotations: {summary: "{{ $labels.instance }} cannot sign for its organization"}

      # Storage and backups
      - alert: CountersignDatabaseAway
        expr: countersign_available{part="store"} == 0
        for: 2m
        labels: {severity: critical}
        annotations: {summary: "The database of {{ $labels.instance }} does not respond"}
      - alert: CountersignWritesFail
        expr: countersign_available{part="writes"} == 0
        for: 2m
        labels: {severity: critical}
        annotations: {summary: "The database of {{ $labels.instance }} accepts no writes"}
      - alert: CountersignDiskFull
        expr: countersign_available{part="disk"} == 0
        for: 1m
        labels: {severity: critical}
        annotations: {summary: "The disk of {{ $labels.instance }} is full"}
      - alert: CountersignDiskAlmostFull
        expr: countersign_disk_free_ratio < 0.1
        for: 10m
        labels: {severity: warning}
        annotations: {summary: "Only {{ $value | humanizePercentage }} of the disk of {{ $labels.instance }} is free"}
      - alert: CountersignDataMissing
        expr: countersign_available{part="data"} == 0
        for: 15m
        labels: {severity: critical}
        annotations: {summary: "{{ $labels.instance }} lacks committed changes or attachment files"}
      - alert: CountersignRecordOfReadsBegan
        expr: time() - countersign_reads_begun_seconds < 86400
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} started a new access audit log"}
      # Both backup rules compare the times that Kubernetes reports, so they work with any schedule.
      - alert: CountersignBackupFailed
        expr: >-
          countersign:scheduled_backup and on (namespace, cronjob) (
          kube_cronjob_status_last_schedule_time
          unless kube_cronjob_status_last_successful_time >= kube_cronjob_status_last_schedule_time)
        for: 2h
        labels: {severity: warning}
        annotations: {summary: "The last run of the backup {{ $labels.cronjob }} failed, or has not finished"}
      - alert: CountersignBackupOverdue
        expr: countersign:scheduled_backup unless on (namespace, cronjob) kube_cronjob_next_schedule_time > time()
        for: 2h
        labels: {severity: warning}
        annotations: {summary: "The backup {{ $labels.cronjob }} is not running on schedule"}

      # Kafka, the ledger and identity providers
      - alert: CountersignKafkaAway
        expr: countersign_available{part="log"} == 0
        for: 2m
        labels: {severity: critical}
        annotations: {summary: "Kafka does not respond to {{ $labels.instance }}, or denies it access"}
      - alert: CountersignLedgerAway
        expr: countersign_available{part="ledger"} == 0
        for: 5m
        labels: {severity: critical}
        annotations: {summary: "The ledger does not respond to {{ $labels.instance }}, or commits nothing"}
      - alert: CountersignIssuerAway
        expr: countersign_available{part="issuers"} == 0
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} cannot fetch the keys of an identity provider"}

      # Certificates and tokens
      - alert: CountersignCertificateExpiresSoon
        expr: countersign_certificate_expiration_seconds - time() < 14 * 86400 >= 2 * 86400
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "The {{ $labels.use }} certificate of {{ $labels.instance }} expires in {{ $value | humanizeDuration }}"
      - alert: CountersignCertificateExpiresNow
        expr: countersign_certificate_expiration_seconds - time() < 2 * 86400
        labels: {severity: critical}
        annotations:
          summary: "The {{ $labels.use }} certificate of {{ $labels.instance }} has expired, or expires within two days"
      # Tokens live for minutes or for weeks, so the thresholds are relative. Only NaN (unknown) differs from itself.
      - alert: CountersignVaultTokenExpiresSoon
        expr: >-
          countersign_vault_token_remaining_seconds < countersign_vault_token_lifetime_seconds / 4
          or countersign_vault_token_remaining_seconds != countersign_vault_token_remaining_seconds
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} cannot renew its token for the key service"}
      - alert: CountersignVaultTokenExpiresNow
        expr: countersign_vault_token_remaining_seconds < clamp_max(countersign_vault_token_lifetime_seconds / 10, 86400)
        labels: {severity: critical}
        annotations:
          summary: "The key service token of {{ $labels.instance }} expires in {{ $value | humanizeDuration }}"

      # Changes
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
        annotations: {summary: "{{ $labels.instance }} detected that an organization violated the protocol"}
      - alert: CountersignRecordsSkipped
        expr: increase(countersign_log_parked_total[15m]) > 0 or increase(countersign_validator_parked_total[15m]) > 0
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} skipped records that cannot be processed"}
      - alert: CountersignRecordsFail
        expr: increase(countersign_log_failures_total[15m]) > 10
        for: 5m
        labels: {severity: critical}
        annotations: {summary: "{{ $labels.instance }} repeatedly fails to process {{ $labels.topic }}"}
      - alert: CountersignFallsBehind
        expr: countersign_log_delay_seconds_max > 60
        for: 15m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} reads {{ $labels.topic }} {{ $value | humanizeDuration }} late"}

      # Gateways and webhooks
      # The check shows the result of the gateway's last request, which can be old if no message is waiting.
      - alert: CountersignGatewayCannotDeliver
        expr: >-
          countersign_available{part="service"} == 0
          and on (job, instance) countersign_gateway_messages{state=~"queued|waiting"} > 0
        for: 5m
        labels: {severity: critical}
        annotations: {summary: "The gateway {{ $labels.instance }} cannot reach its organization's service"}
      - alert: CountersignMessagesStuck
        expr: max without (state) (countersign_gateway_oldest_message_seconds{state=~"queued|waiting"}) > 3600
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "A message has been undelivered in the gateway {{ $labels.instance }} for {{ $value | humanizeDuration }}"
      - alert: CountersignMessagesRefused
        expr: countersign_gateway_messages{state="refused"} > 0
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "The gateway {{ $labels.instance }} has {{ $value }} refused messages"}
      - alert: CountersignFeedStuck
        expr: countersign_available{part=~"feed-.+|x12-folder|erasures|subscriptions"} == 0
        for: 10m
        labels: {severity: critical}
        annotations: {summary: "{{ $labels.part }} of the gateway {{ $labels.instance }} makes no progress"}
      - alert: CountersignSubscriptionFailed
        expr: countersign_gateway_subscriptions{status="error"} > 0
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "The gateway {{ $labels.instance }} has {{ $value }} FHIR subscriptions in error"}
      - alert: CountersignWebhookDisabled
        expr: countersign_notification_webhooks_disabled > 0
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} has {{ $value }} disabled webhook subscriptions"}
      - alert: CountersignWebhooksUnavailable
        expr: countersign_available{part="webhooks"} == 0
        for: 10m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} cannot load its webhook subscriptions"}
