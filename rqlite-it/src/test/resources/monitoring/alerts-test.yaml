# SPDX-License-Identifier: Apache-2.0
# Tests for promtool. Each lists all alerts that fire, so a series that is not named there must raise none.
rule_files:
  - ../../../../../packaging/monitoring/alerts.yaml
tests:
  - name: a leader is lost, or all nodes vanish
    interval: 1m
    input_series:
      - {series: 'rqlite_build_info{job="lost", instance="a"}', values: '1x20'}
      - {series: 'rqlite_raft_leader{job="lost", instance="a"}', values: '1 0x19'}
      - {series: 'rqlite_raft_has_leader{job="lost", instance="a"}', values: '1 0x19'}
      - {series: 'rqlite_build_info{job="gone", instance="a"}', values: '1 stale'}
      - {series: 'rqlite_raft_leader{job="gone", instance="a"}', values: '1 stale'}
      - {series: 'rqlite_build_info{job="elects", instance="a"}', values: '1x20'}
      - {series: 'rqlite_raft_leader{job="elects", instance="a"}', values: '1 0x19'}
      - {series: 'rqlite_raft_leader{job="elects", instance="b"}', values: '0 0 1x18'}
    promql_expr_test:
      - expr: &firing sum without (alertstate, severity) (ALERTS{alertstate="firing"})
        eval_time: 1m
        exp_samples: []
      - expr: *firing
        eval_time: 10m
        exp_samples:
          - {labels: '{alertname="RqliteNoLeader", job="lost"}', value: 1}
          - {labels: '{alertname="RqliteNoLeader", job="gone"}', value: 1}
  - name: voters fail
    interval: 1m
    input_series:
      - {series: 'rqlite_raft_voters{job="1of1", instance="a"}', values: '1x9'}
      - {series: 'rqlite_raft_reachable_voters{job="1of1", instance="a"}', values: '1x9'}
      - {series: 'rqlite_raft_voters{job="2of2", instance="a"}', values: '2x9'}
      - {series: 'rqlite_raft_reachable_voters{job="2of2", instance="a"}', values: '2x9'}
      - {series: 'rqlite_raft_voters{job="2of3", instance="a"}', values: '3x9'}
      - {series: 'rqlite_raft_reachable_voters{job="2of3", instance="a"}', values: '2x9'}
      - {series: 'rqlite_raft_voters{job="3of4", instance="a"}', values: '4x9'}
      - {series: 'rqlite_raft_reachable_voters{job="3of4", instance="a"}', values: '3x9'}
      - {series: 'rqlite_raft_voters{job="4of5", instance="a"}', values: '5x9'}
      - {series: 'rqlite_raft_reachable_voters{job="4of5", instance="a"}', values: '4x9'}
      - {series: 'rqlite_raft_voters{job="3of3", instance="a"}', values: '3x9'}
      - {series: 'rqlite_raft_reachable_voters{job="3of3", instance="a"}', values: '3x9'}
      - {series: 'rqlite_raft_voters{job="3of3", instance="b"}', values: '3x9'}
      - {series: 'rqlite_raft_reachable_voters{job="3of3", instance="b"}', values: '0x9'}
    promql_expr_test:
      - expr: *firing
        eval_time: 4m
        exp_samples: []
      - expr: *firing
        eval_time: 5m
        exp_samples:
          - {labels: '{alertname="RqliteNoVoterToSpare", job="2of2"}', value: 1}
          - {labels: '{alertname="RqliteNoVoterToSpare", job="2of3"}', value: 1}
          - {labels: '{alertname="RqliteNoVoterToSpare", job="3of4"}', value: 1}
          - {labels: '{alertname="RqliteVoterUnreachable", job="2of3"}', value: 1}
          - {labels: '{alertname="RqliteVoterUnreachable", job="3of4"}', value: 1}
          - {labels: '{alertname="RqliteVoterUnreachable", job="4of5"}', value: 1}
  - name: one node knows no leader
    interval: 1m
    input_series:
      - {series: 'rqlite_raft_leader{job="db", instance="a"}', values: '1x9'}
      - {series: 'rqlite_raft_has_leader{job="db", instance="a"}', values: '1x9'}
      - {series: 'rqlite_raft_has_leader{job="db", instance="b"}', values: '0x9'}
    promql_expr_test:
      - expr: *firing
        eval_time: 5m
        exp_samples:
          - {labels: '{alertname="RqliteNodeCutOff", job="db", instance="b"}', value: 1}
  - name: one node stands still, and another is only scraped earlier
    interval: 1m
    input_series:
      - {series: 'rqlite_raft_commit_index{job="db", instance="a"}', values: '9000+9000x9'}
      - {series: 'rqlite_raft_applied_index{job="db", instance="b"}', values: '0+9000x9'}
      - {series: 'rqlite_raft_applied_index{job="db", instance="c"}', values: '5x9'}
      - {series: 'rqlite_raft_commit_index{job="idle", instance="a"}', values: '7x9'}
      - {series: 'rqlite_raft_applied_index{job="idle", instance="a"}', values: '7x9'}
    promql_expr_test:
      - expr: *firing
        eval_time: 9m
        exp_samples:
          - {labels: '{alertname="RqliteNodeLags", job="db", instance="c"}', value: 1}
  - name: a write does not end
    interval: 1m
    input_series:
      - {series: 'rqlite_raft_applying_seconds{job="db", instance="a"}', values: '0+60x5'}
      - {series: 'rqlite_raft_applying_seconds{job="db", instance="b"}', values: '30x5'}
    promql_expr_test:
      - expr: *firing
        eval_time: 2m
        exp_samples: []
      - expr: *firing
        eval_time: 3m
        exp_samples:
          - {labels: '{alertname="RqliteApplyStalled", job="db", instance="a"}', value: 1}
  - name: disks fill
    interval: 1m
    input_series:
      - {series: 'rqlite_disk_free_bytes{job="db", instance="small"}', values: '150x80'}
      - {series: 'rqlite_disk_reserve_bytes{job="db", instance="small"}', values: '100x80'}
      - {series: 'rqlite_disk_free_bytes{job="db", instance="fast"}', values: '3000-10x80'}
      - {series: 'rqlite_disk_reserve_bytes{job="db", instance="fast"}', values: '100x80'}
      - {series: 'rqlite_disk_free_bytes{job="db", instance="slow"}', values: '3000-1x80'}
      - {series: 'rqlite_disk_reserve_bytes{job="db", instance="slow"}', values: '100x80'}
    promql_expr_test:
      - expr: *firing
        eval_time: 30m
        exp_samples:
          - {labels: '{alertname="RqliteDiskFilling", job="db", instance="small"}', value: 1}
      - expr: *firing
        eval_time: 80m
        exp_samples:
          - {labels: '{alertname="RqliteDiskFilling", job="db", instance="small"}', value: 1}
          - {labels: '{alertname="RqliteDiskFilling", job="db", instance="fast"}', value: 1}
  - name: a disk is full
    interval: 1m
    input_series:
      - {series: 'rqlite_disk_low{job="db", instance="a"}', values: '0 0 1x3'}
      - {series: 'rqlite_disk_low{job="db", instance="b"}', values: '0x5'}
    promql_expr_test:
      - expr: *firing
        eval_time: 2m
        exp_samples: []
      - expr: *firing
        eval_time: 3m
        exp_samples:
          - {labels: '{alertname="RqliteDiskFull", job="db"}', value: 1}
  - name: backups stop
    interval: 1m
    input_series:
      - {series: 'rqlite_auto_backup_age_seconds{job="old", instance="a"}', values: '901x20'}
      - {series: 'rqlite_auto_backup_interval_seconds{job="old", instance="a"}', values: '300x20'}
      - {series: 'rqlite_auto_backup_age_seconds{job="never", instance="a"}', values: 'Inf _ _ _ Inf _ _ _ Inf _ _ _ Inf _ _ _ Inf _ _ _ Inf'}
      - {series: 'rqlite_auto_backup_interval_seconds{job="never", instance="a"}', values: '300x20'}
      - {series: 'rqlite_auto_backup_age_seconds{job="off", instance="a"}', values: 'Inf _ _ _ Inf _ _ _ Inf _ _ _ Inf _ _ _ Inf _ _ _ Inf'}
      - {series: 'rqlite_auto_backup_interval_seconds{job="off", instance="a"}', values: '0x20'}
      - {series: 'rqlite_auto_backup_age_seconds{job="hourly", instance="a"}', values: '901x20'}
      - {series: 'rqlite_auto_backup_interval_seconds{job="hourly", instance="a"}', values: '3600x20'}
      - {series: 'rqlite_auto_backup_age_seconds{job="hourly", instance="b"}', values: 'Inf _ _ _ Inf _ _ _ Inf _ _ _ Inf _ _ _ Inf _ _ _ Inf'}
    promql_expr_test:
      - expr: *firing
        eval_time: 15m
        exp_samples:
          - {labels: '{alertname="RqliteBackupIsOld", job="old"}', value: 1}
          - {labels: '{alertname="RqliteBackupIsOld", job="never"}', value: 1}
  - name: verifications end
    interval: 1m
    input_series:
      - {series: 'rqlite_verifications_total{job="db", instance="a", outcome="equal"}', values: '0 0 1x3'}
      - {series: 'rqlite_verifications_total{job="db", instance="a", outcome="different"}', values: '0 0 1x3'}
      - {series: 'rqlite_verifications_total{job="db", instance="a", outcome="undecided"}', values: '0 0 1x3'}
      - {series: 'rqlite_verifications_total{job="db", instance="a", outcome="damaged"}', values: '0 0 1x3'}
    promql_expr_test:
      - expr: *firing
        eval_time: 1m
        exp_samples: []
      - expr: *firing
        eval_time: 2m
        exp_samples:
          - {labels: '{alertname="RqliteDatabasesDiverged", job="db", outcome="different"}', value: 1}
          - {labels: '{alertname="RqliteDatabasesDiverged", job="db", outcome="undecided"}', value: 1}
          - {labels: '{alertname="RqliteDatabasesDiverged", job="db", outcome="damaged"}', value: 1}
  - name: certificates have 13 and 15 days left, and a port has none
    interval: 1m
    input_series:
      - {series: 'rqlite_tls_expiry_time_seconds{job="db", instance="a", port="http"}', values: '1123200x5'}
      - {series: 'rqlite_tls_expiry_time_seconds{job="db", instance="a", port="node"}', values: '1296000x5'}
      - {series: 'rqlite_tls_expiry_time_seconds{job="db", instance="b", port="http"}', values: '0x5'}
    promql_expr_test:
      - expr: *firing
        eval_time: 5m
        exp_samples:
          - {labels: '{alertname="RqliteCertificateExpires", job="db", instance="a", port="http"}', value: 1}
  - name: a file is broken
    interval: 1m
    input_series:
      - {series: 'rqlite_security_files_broken{job="db", instance="a"}', values: '1x5'}
      - {series: 'rqlite_security_files_broken{job="db", instance="b"}', values: '0x5'}
    promql_expr_test:
      - expr: *firing
        eval_time: 5m
        exp_samples:
          - {labels: '{alertname="RqliteSecurityFilesBroken", job="db", instance="a"}', value: 1}
