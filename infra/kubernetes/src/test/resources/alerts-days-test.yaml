# For 'promtool test rules': failures that last hours or days. The rules are evaluated hourly, to keep the test fast.
evaluation_interval: 1h
tests:
  - name: an outage keeps firing after the last metrics of the program are days old
    interval: 1h
    input_series:
      - {series: 'up{job="c",instance="a"}', values: '1 0x72 1'}
      - {series: 'countersign_available{part="running",job="c",instance="a"}', values: '1 stale'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 72h
        exp_samples: [{labels: '{alertname="CountersignServiceDown"}', value: 1}]
      - {expr: ALERTS, eval_time: 74h}

  - name: a declared replica stays missing indefinitely, and an undeclared job for a week
    interval: 1h
    input_series:
      - {series: 'countersign:expected_replicas{job="declared"}', values: '1x200'}
      - {series: 'up{job="undeclared",instance="a",countersign_program="medical"}', values: '1 stale'}
    promql_expr_test:
      - expr: count by (job) (ALERTS{alertname="CountersignReplicaMissing",alertstate="firing"})
        eval_time: 160h
        exp_samples: [{labels: '{job="declared"}', value: 1}, {labels: '{job="undeclared"}', value: 1}]
      - expr: count by (job) (ALERTS{alertname="CountersignReplicaMissing",alertstate="firing"})
        eval_time: 170h
        exp_samples: [{labels: '{job="declared"}', value: 1}]

  # Each backup is due after 10 hours (36000 s) and after 34 hours (122400 s).
  - name: backups that fail, have never succeeded, are suspended or are not started
    interval: 1h
    input_series:
      - {series: 'countersign:scheduled_backup{namespace="n",cronjob="healthy"}', values: '1x40'}
      - {series: 'kube_cronjob_status_last_schedule_time{namespace="n",cronjob="healthy"}', values: '_x10 36000x23 122400x6'}
      - {series: 'kube_cronjob_status_last_successful_time{namespace="n",cronjob="healthy"}', values: '_x11 36600x23 123000x5'}
      - {series: 'kube_cronjob_next_schedule_time{namespace="n",cronjob="healthy"}', values: '36000x9 122400x23 208800x6'}
      - {series: 'countersign:scheduled_backup{namespace="n",cronjob="fails"}', values: '1x40'}
      - {series: 'kube_cronjob_status_last_schedule_time{namespace="n",cronjob="fails"}', values: '_x10 36000x23 122400x6'}
      - {series: 'kube_cronjob_status_last_successful_time{namespace="n",cronjob="fails"}', values: '_x11 36600x29'}
      - {series: 'kube_cronjob_next_schedule_time{namespace="n",cronjob="fails"}', values: '36000x9 122400x23 208800x6'}
      - {series: 'countersign:scheduled_backup{namespace="n",cronjob="never"}', values: '1x40'}
      - {series: 'kube_cronjob_status_last_schedule_time{namespace="n",cronjob="never"}', values: '_x10 36000x23 122400x6'}
      - {series: 'kube_cronjob_next_schedule_time{namespace="n",cronjob="never"}', values: '36000x9 122400x23 208800x6'}
      - {series: 'countersign:scheduled_backup{namespace="n",cronjob="suspended"}', values: '1x40'}
      - {series: 'kube_cronjob_next_schedule_time{namespace="n",cronjob="suspended"}', values: '36000x9 stale'}
      - {series: 'countersign:scheduled_backup{namespace="n",cronjob="late"}', values: '1x40'}
      - {series: 'kube_cronjob_next_schedule_time{namespace="n",cronjob="late"}', values: '36000x40'}
      - {series: 'kube_cronjob_status_last_schedule_time{namespace="other",cronjob="healthy"}', values: '0x40'}
    promql_expr_test:
      - {expr: 'count_over_time(ALERTS{alertstate="firing"}[2d])', eval_time: 11h}
      - {expr: 'count_over_time(ALERTS{alertstate="firing",cronjob="healthy"}[2d])', eval_time: 40h}
      - expr: count by (alertname, cronjob) (ALERTS{alertstate="firing"})
        eval_time: 40h
        exp_samples:
          - {labels: '{alertname="CountersignBackupFailed",cronjob="fails"}', value: 1}
          - {labels: '{alertname="CountersignBackupFailed",cronjob="never"}', value: 1}
          - {labels: '{alertname="CountersignBackupOverdue",cronjob="suspended"}', value: 1}
          - {labels: '{alertname="CountersignBackupOverdue",cronjob="late"}', value: 1}

  - name: a key service token alerts before it expires, unless it is renewed, replaced or does not expire
    interval: 1h
    input_series:
      - {series: 'countersign_vault_token_remaining_seconds{instance="expires"}', values: '259200-3600x72'}
      - {series: 'countersign_vault_token_lifetime_seconds{instance="expires"}', values: '259200x72'}
      - {series: 'countersign_vault_token_remaining_seconds{instance="replaced"}', values: '259200-3600x50 259200-3600x21'}
      - {series: 'countersign_vault_token_lifetime_seconds{instance="replaced"}', values: '259200x72'}
      - {series: 'countersign_vault_token_remaining_seconds{instance="renewed"}', values: '540x72'}
      - {series: 'countersign_vault_token_lifetime_seconds{instance="renewed"}', values: '600x72'}
      - {series: 'countersign_vault_token_remaining_seconds{instance="root"}', values: 'Inf+0x72'}
      - {series: 'countersign_vault_token_lifetime_seconds{instance="root"}', values: '0x72'}
      - {series: 'countersign_vault_token_remaining_seconds{instance="unknown"}', values: '_x60 NaN+0x12'}
      - {series: 'countersign_vault_token_lifetime_seconds{instance="unknown"}', values: '_x60 NaN+0x12'}
    promql_expr_test:
      - {expr: ALERTS, eval_time: 54h}
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 56h
        exp_samples: [{labels: '{alertname="CountersignVaultTokenExpiresSoon",instance="expires"}', value: 1}]
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 65h
        exp_samples:
          - {labels: '{alertname="CountersignVaultTokenExpiresNow",instance="expires"}', value: 1}
          - {labels: '{alertname="CountersignVaultTokenExpiresSoon",instance="expires"}', value: 1}
          - {labels: '{alertname="CountersignVaultTokenExpiresSoon",instance="unknown"}', value: 1}
