# Alerts about myriarch itself. What to do about each is in docs/operate/alerts.md.
groups:
  - name: myriarch
    rules:
      - alert: MyriarchDown
        expr: absent(myriarch_build_info)
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: No myriarch replica is responding. Collectors keep working, but nothing can be changed.
          runbook: docs/operate/alerts.md#myriarchdown
      - alert: MyriarchNoLeader
        expr: max(myriarch_leader) == 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: There is no leader, so rollouts and Git syncs are stalled.
          runbook: docs/operate/alerts.md#myriarchnoleader
      - alert: MyriarchDatabaseReadOnly
        expr: max(myriarch_db_read_only) == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: The database is read-only, so agent states are stale and rollouts are stalled.
          runbook: docs/operate/alerts.md#myriarchdatabasereadonly
      - alert: MyriarchDatabaseBusy
        expr: >-
          myriarch_db_waiting + myriarch_db_reads_waiting + myriarch_db_writes_waiting
          + on (instance) sum by (instance) (myriarch_peer_work_waiting)
          > 10
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} requests and messages are waiting in {{ $labels.instance }}, most likely for the database."
          runbook: docs/operate/alerts.md#myriarchdatabasebusy
      - alert: MyriarchGitNotRead
        expr: time() - max(myriarch_gitops_last_success_timestamp_seconds) > 1800
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: No valid revision has been synced for over 30 minutes. Git changes are not being applied.
          runbook: docs/operate/alerts.md#myriarchgitnotread
      - alert: MyriarchRolloutStopped
        expr: sum by (to) (increase(myriarch_rollout_transitions_total{to=~"paused|failed"}[10m])) > 0
        labels: {severity: warning}
        annotations:
          summary: A rollout is {{ $labels.to }}. Its page says why.
          runbook: docs/operate/alerts.md#myriarchrolloutstopped
      - alert: MyriarchAgentsOffline
        expr: >-
          max(myriarch_agents{status="offline", kind="collector"})
          / (max(myriarch_agents{status="offline", kind="collector"}) + max(myriarch_agents{status="online", kind="collector"}))
          > 0.2
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value | humanizePercentage }} of all collectors are offline."
          runbook: docs/operate/alerts.md#myriarchagentsoffline
      - alert: MyriarchAgentsDroppingData
        expr: max(myriarch_agent_health_state{state="dropping_data"}) > 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $value }} collectors are dropping data."
          runbook: docs/operate/alerts.md#myriarchagentsdroppingdata
      - alert: MyriarchConfigurationsFailed
        expr: max(myriarch_config_sync{state="failed"}) > 0
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} collectors rejected their configuration and are running the previous one."
          runbook: docs/operate/alerts.md#myriarchconfigurationsfailed
      - alert: MyriarchUnauthorizedConnects
        expr: sum(rate(myriarch_opamp_connect_rejected_total{reason=~"unauthorized|too_many_failures"}[10m])) > 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value | humanize }} agents per second are failing authentication."
          runbook: docs/operate/alerts.md#myriarchunauthorizedconnects
      - alert: MyriarchPackageRefused
        expr: sum(increase(myriarch_artifact_downloads_total{result="refused"}[1h])) > 0
        labels: {severity: warning}
        annotations:
          summary: A collector release failed verification and was not sent to any host.
          runbook: docs/operate/alerts.md#myriarchpackagerefused
      - alert: MyriarchAuditUnchained
        expr: max(myriarch_audit_unchained_seconds) > 300
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: New audit entries are not being chained, so tampering would go undetected.
          runbook: docs/operate/alerts.md#myriarchauditunchained
      - alert: MyriarchMemoryFull
        expr: myriarch_jvm_memory_used_bytes{area="heap"} / on (instance) myriarch_jvm_memory_max_bytes > 0.92
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} uses {{ $value | humanizePercentage }} of its heap."
          runbook: docs/operate/alerts.md#myriarchmemoryfull
      - alert: MyriarchFilesRunOut
        expr: myriarch_process_open_fds / myriarch_process_max_fds > 0.8
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has {{ $value | humanizePercentage }} of its open file limit in use."
          runbook: docs/operate/alerts.md#myriarchfilesrunout
      - alert: MyriarchRestoreHold
        expr: max(myriarch_restore_hold) == 1
        labels: {severity: critical}
        annotations:
          summary: The database was restored, and the server serves no host. Run myriarchd review-restore.
          runbook: docs/operate/alerts.md#myriarchrestorehold
      - alert: MyriarchChangesStopped
        expr: max(myriarch_read_only) == 1
        for: 4h
        labels: {severity: info}
        annotations:
          summary: An administrator stopped all agent changes hours ago.
          runbook: docs/operate/alerts.md#myriarchchangesstopped
      - alert: MyriarchCertificateExpiring
        expr: (myriarch_tls_certificate_expiry_timestamp_seconds > 0) - time() < 7 * 86400
        labels: {severity: warning}
        annotations:
          summary: The certificate of {{ $labels.instance }} has less than a week left.
          runbook: docs/operate/alerts.md#myriarchcertificateexpiring
      - alert: MyriarchHostSecretUnreadable
        expr: max by (secret) (myriarch_host_secret_unreadable) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: A replica cannot use the file of the host secret {{ $labels.secret }}.
          runbook: docs/operate/alerts.md#myriarchhostsecretunreadable
      - alert: MyriarchHostSecretUnpublished
        expr: max by (secret) (myriarch_host_secret_unpublished) > 0
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: A change of the host secret {{ $labels.secret }} has not reached all replicas.
          runbook: docs/operate/alerts.md#myriarchhostsecretunpublished
      - alert: MyriarchFleetDrifting
        expr: max(myriarch_config_proof{result="differs"}) > 0
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: Collectors are not running their desired configuration.
          runbook: docs/operate/alerts.md#myriarchfleetdrifting
      - alert: MyriarchAgentsLongOffline
        expr: min(min_over_time(myriarch_agents{status="offline", kind="collector"}[1d])) >= 10
        for: 1h
        labels: {severity: info}
        annotations:
          summary: Ten or more collectors have been offline all day.
          runbook: docs/operate/alerts.md#myriarchagentslongoffline
      - alert: MyriarchUpgradeUnfinished
        expr: count(count by (version) (myriarch_build_info)) > 1
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: Replicas have been running different versions for an hour.
          runbook: docs/operate/alerts.md#myriarchupgradeunfinished
