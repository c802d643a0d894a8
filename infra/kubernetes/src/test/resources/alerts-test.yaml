# For 'promtool test rules': failures that last minutes. alerts-days-test.yaml has those that last hours or days.
evaluation_interval: 1m
tests:
  - name: every series is healthy for an hour, and then fails
    interval: 1m
    input_series:
      - {series: 'up{job="c",instance="down"}', values: '1x60 0x60'}
      - {series: 'up{job="other",instance="x"}', values: '0x120'}
      - {series: 'countersign_available{part="running",job="c",instance="down"}', values: '1x60 stale'}
      - {series: 'countersign_available{part="view"}', values: '0x10 1x50 0x60'}
      - {series: 'countersign_available{part="store"}', values: '1x60 0x60'}
      - {series: 'countersign_available{part="writes"}', values: '1x60 0x60'}
      - {series: 'countersign_available{part="disk"}', values: '1x60 0x60'}
      - {series: 'countersign_available{part="log"}', values: '1x60 0x60'}
      - {series: 'countersign_available{part="ledger"}', values: '1x60 0x60'}
      - {series: 'countersign_available{part="issuers"}', values: '1x60 0x60'}
      - {series: 'countersign_disk_free_ratio', values: '0.5x60 0.05x60'}
      - {series: 'countersign_validator_waiting{lane="0"}', values: '0 3 1 4 2 5 0x54 2+1x60'}
      - {series: 'countersign_validator_waiting{lane="1"}', values: '1 3 2 4 1 5 3 1 3 2 4 1 5 3 1 3 2 4 1 5 3 0x100'}
      - {series: 'countersign_validator_stuck{lane="0"}', values: '0x60 1x60'}
      - {series: 'countersign_validator_alarms_total', values: '0x110 1x10'}
      - {series: 'countersign_log_parked_total{topic="t"}', values: '0x110 1x10'}
      - {series: 'countersign_log_failures_total{topic="t"}', values: '0x60 0+2x60'}
      - {series: 'countersign_log_delay_seconds_max{topic="t"}', values: '2x60 300x60'}
      - {series: 'countersign_available{part="membership"}', values: '1x60 0x60'}
      - {series: 'countersign_available{part="webhooks"}', values: '1x60 0x60'}
      - {series: 'countersign_available{part="feed-ward"}', values: '1x60 0x60'}
      - {series: 'countersign_available{part="x12-folder"}', values: '1x60 0x60'}
      - {series: 'countersign_available{part="service"}', values: '1x60 0x60'}
      - {series: 'countersign_gateway_messages{state="waiting"}', values: '5x120'}
      - {series: 'countersign_gateway_messages{state="refused"}', values: '0x60 1x60'}
      - {series: 'countersign_gateway_oldest_message_seconds{state="waiting"}', values: '0+60x120'}
      - {series: 'countersign_gateway_oldest_message_seconds{state="queued"}', values: '0+60x120'}
      - {series: 'countersign_available{part="subscriptions"}', values: '1x60 0x60'}
      - {series: 'countersign_gateway_subscriptions{status="active"}', values: '5x120'}
      - {series: 'countersign_gateway_subscriptions{status="error"}', values: '0x60 1x60'}
      - {series: 'countersign_notification_webhooks_disabled', values: '0x60 1x60'}
      - {series: 'up{job="c",instance="restarts",countersign_program="medical"}', values: '1x120'}
      - {series: 'process_start_time_seconds{job="c",instance="restarts",countersign_program="medical"}', values: '0x20 1x40 2+1x60'}
      - {series: 'process_start_time_seconds{job="other",instance="x"}', values: '0+1x120'}
      - {series: 'countersign:expected_replicas{job="c",countersign_program="medical"}', values: '1x60 2x60'}
      # The test's clock starts at the Unix time 0.
      - {series: 'countersign_certificate_expiration_seconds{use="http"}', values: '2000000x60 1000000x60'}
      - {series: 'countersign_certificate_expiration_seconds{use="kafka"}', values: '2000000x60 100000x60'}
      - {series: 'countersign_certificate_expiration_seconds{use="mllp-ward"}', values: '2000000x60 0x60'}
      - {series: 'countersign_available{part="keys"}', values: '1x60 0x60'}
      - {series: 'countersign_available{part="data"}', values: '1x50 0x70'}
      - {series: 'countersign_reads_begun_seconds', values: '-100000x60 3600x60'}
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 59m
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 119m
        exp_samples:
          - {labels: '{alertname="CountersignCannotSign"}', value: 2}
          - {labels: '{alertname="CountersignCertificateExpiresNow"}', value: 2}
          - {labels: '{alertname="CountersignCertificateExpiresSoon"}', value: 1}
          - {labels: '{alertname="CountersignChangeStuck"}', value: 1}
          - {labels: '{alertname="CountersignDataMissing"}', value: 1}
          - {labels: '{alertname="CountersignDatabaseAway"}', value: 1}
          - {labels: '{alertname="CountersignDiskAlmostFull"}', value: 1}
          - {labels: '{alertname="CountersignDiskFull"}', value: 1}
          - {labels: '{alertname="CountersignFallsBehind"}', value: 1}
          - {labels: '{alertname="CountersignFeedStuck"}', value: 3}
          - {labels: '{alertname="CountersignGatewayCannotDeliver"}', value: 1}
          - {labels: '{alertname="CountersignIssuerAway"}', value: 1}
          - {labels: '{alertname="CountersignKafkaAway"}', value: 1}
          - {labels: '{alertname="CountersignKeepsRestarting"}', value: 1}
          - {labels: '{alertname="CountersignLedgerAway"}', value: 1}
          - {labels: '{alertname="CountersignMessagesRefused"}', value: 1}
          - {labels: '{alertname="CountersignMessagesStuck"}', value: 1}
          - {labels: '{alertname="CountersignMisconduct"}', value: 1}
          - {labels: '{alertname="CountersignNotReady"}', value: 1}
          - {labels: '{alertname="CountersignNothingCommitted"}', value: 1}
          - {labels: '{alertname="CountersignRecordOfReadsBegan"}', value: 1}
          - {labels: '{alertname="CountersignRecordsFail"}', value: 1}
          - {labels: '{alertname="CountersignRecordsSkipped"}', value: 1}
          - {labels: '{alertname="CountersignReplicaMissing"}', value: 1}
          - {labels: '{alertname="CountersignServiceDown"}', value: 1}
          - {labels: '{alertname="CountersignSubscriptionFailed"}', value: 1}
          - {labels: '{alertname="CountersignWebhookDisabled"}', value: 1}
          - {labels: '{alertname="CountersignWebhooksUnavailable"}', value: 1}
          - {labels: '{alertname="CountersignWritesFail"}', value: 1}

  - name: a program that has never started is down, but an unrelated target of the same job is ignored
    interval: 1m
    input_series:
      - {series: 'up{job="c",instance="new",countersign_program="gateway"}', values: '0x20'}
      - {series: 'up{job="c",instance="unrelated"}', values: '0x20'}
    promql_expr_test:
      - expr: count by (alertname, instance) (ALERTS)
        eval_time: 20m
        exp_samples: [{labels: '{alertname="CountersignServiceDown",instance="new"}', value: 1}]

  - name: without labels or declared replicas, a job is missing if its pod is replaced by one that never starts
    interval: 1m
    input_series:
      - {series: 'up{job="c",instance="old"}', values: '1x3 stale'}
      - {series: 'countersign_available{part="running",job="c",instance="old"}', values: '1x3 stale'}
      - {series: 'up{job="c",instance="new"}', values: '_x4 0x16'}
    alert_rule_test:
      - alertname: CountersignReplicaMissing
        eval_time: 20m
        exp_alerts:
          - exp_labels: {job: c, severity: critical}
            exp_annotations: {summary: A replica is missing from the job c}

  - name: a program that keeps exiting before it is ready is not ready
    interval: 1m
    input_series:
      - series: 'countersign_available{part="running"}'
        values: 0 stale _ 0 stale _ 0 stale _ 0 stale _ 0 stale _ 0 stale _ 0 stale _ 0 stale _ 0 stale _ 0 stale _ 0 stale
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 31m
        exp_samples: [{labels: '{alertname="CountersignNotReady"}', value: 1}]

  - name: nothing fires during a rolling update, a scale-down, the removal of a program, or on an idle gateway
    interval: 1m
    input_series:
      - {series: 'countersign:expected_replicas{job="c",countersign_program="medical"}', values: '2x20 1x20'}
      - {series: 'up{job="c",instance="old",countersign_program="medical"}', values: '1x9 stale'}
      - {series: 'up{job="c",instance="new",countersign_program="medical"}', values: '_x5 0 1x35'}
      - {series: 'countersign_available{part="view",job="c",instance="new"}', values: '_x6 0x3 1x30'}
      - {series: 'up{job="c",instance="second",countersign_program="medical"}', values: '1x20 0 stale'}
      - {series: 'countersign:expected_replicas{job="scaled",countersign_program="gateway"}', values: '1x10 0x30'}
      - {series: 'up{job="scaled",instance="g",countersign_program="gateway"}', values: '1x10 stale'}
      - {series: 'countersign:expected_replicas{job="removed",countersign_program="validator"}', values: '1x10 stale'}
      - {series: 'up{job="removed",instance="v",countersign_program="validator"}', values: '1x10 stale'}
      - {series: 'countersign_available{part="service",job="c",instance="idle"}', values: '0x40'}
      - {series: 'countersign_gateway_messages{state="waiting",job="c",instance="idle"}', values: '0x40'}
    promql_expr_test:
      - {expr: 'count_over_time(ALERTS{alertstate="firing"}[1h])', eval_time: 40m}
