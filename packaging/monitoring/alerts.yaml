# SPDX-License-Identifier: Apache-2.0
# Alert rules for Prometheus. Each cluster needs a job of its own; see docs/operating/monitoring.md.
groups:
  - name: rqlite
    rules:
      - alert: RqliteNoLeader
        expr: group by (job) (last_over_time(rqlite_build_info[1d])) unless on (job) rqlite_raft_leader == 1
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "The cluster {{ $labels.job }} has no leader and accepts no writes."
          description: Start the voters that are down, or repair the network. See docs/operating/recovery.md.

      - alert: RqliteNoVoterToSpare
        expr: |
          max by (job) (
            (rqlite_raft_reachable_voters > 0) <= floor((rqlite_raft_voters > 1) / 2) + 1
          )
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: "The cluster {{ $labels.job }} stops if one more voter fails."
          description: Start or replace the voters that /nodes shows as unreachable. A cluster needs three to spare one.

      - alert: RqliteVoterUnreachable
        expr: max by (job) (rqlite_raft_voters - (rqlite_raft_reachable_voters > 0)) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The leader of {{ $labels.job }} cannot reach every voter."
          description: Start or replace the voters that /nodes shows as unreachable.

      - alert: RqliteNodeCutOff
        expr: rqlite_raft_has_leader == 0 and on (job) rqlite_raft_leader == 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} does not know the leader of its cluster."
          description: Read its /readyz, and run rqlited doctor. See docs/operating/troubleshooting.md.

      - alert: RqliteNodeLags
        expr: rqlite_raft_applied_index < on (job) group_left max by (job) (rqlite_raft_commit_index offset 2m)
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} lacks writes that were committed two minutes ago."
          description: Check its disk, its processor and its network.

      - alert: RqliteApplyStalled
        expr: rqlite_raft_applying_seconds > 60
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} has been applying one write for over a minute."
          description: Its /readyz names the statement. See docs/operating/long-statements.md.

      - alert: RqliteDiskFilling
        expr: |
          rqlite_disk_free_bytes < 2 * rqlite_disk_reserve_bytes
          or (
            predict_linear(rqlite_disk_free_bytes[1h], 4 * 3600) < rqlite_disk_reserve_bytes
            and rqlite_disk_free_bytes offset 1h
          )
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "The disk of {{ $labels.instance }} will soon be full."
          description: Free some space, or enlarge the disk. See docs/operating/disk.md.

      - alert: RqliteDiskFull
        expr: max by (job) (rqlite_disk_low) == 1
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "A full disk keeps the database of {{ $labels.job }} from growing."
          description: The leader's /status names the voter in store.disk_low. See docs/operating/disk.md.

      - alert: RqliteBackupIsOld
        expr: |
          min by (job) (rqlite_auto_backup_age_seconds)
            > 3 * max by (job) (rqlite_auto_backup_interval_seconds > 0)
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "The cluster {{ $labels.job }} has no recent backup."
          description: Read auto_backups.last_error in the leader's /status. See docs/operating/backup.md.

      - alert: RqliteDatabasesDiverged
        expr: |
          max by (job, outcome) (
            increase(rqlite_verifications_total{outcome=~"different|undecided|damaged"}[1d])
          ) > 0
        labels:
          severity: critical
        annotations:
          summary: "A verification of {{ $labels.job }} ended as {{ $labels.outcome }}."
          description: Read /debug/verify. See docs/operating/verification.md.

      - alert: RqliteCertificateExpires
        expr: (rqlite_tls_expiry_time_seconds > 0) - time() < 14 * 86400
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The {{ $labels.port }} certificate of {{ $labels.instance }} has less than 14 days left."
          description: Replace its files. The node reads them without a restart.

      - alert: RqliteSecurityFilesBroken
        expr: rqlite_security_files_broken > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} cannot use its changed users or certificates."
          description: Repair the file that its log names before the node restarts.
