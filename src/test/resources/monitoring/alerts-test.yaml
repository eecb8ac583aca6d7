# Run by scripts/checks/charts with promtool.
rule_files: [../../../../deploy/charts/myriarch/files/alerts.yaml]
evaluation_interval: 1m
tests:
  - interval: 1m
    input_series:
      - {series: 'myriarch_build_info{instance="a"}', values: "1x60"}
      - {series: 'myriarch_leader{instance="a"}', values: "1x20 0x40"}
      - {series: 'myriarch_leader{instance="b"}', values: "0x20 1x10 0x30"}
      - {series: 'myriarch_agents{status="online", kind="collector"}', values: "100x20 70x40"}
      - {series: 'myriarch_agents{status="offline", kind="collector"}', values: "0x20 30x40"}
      - {series: 'myriarch_opamp_connect_rejected_total{reason="unauthorized"}', values: "0+6x60"}
    alert_rule_test:
      - {eval_time: 30m, alertname: MyriarchNoLeader}
      - eval_time: 34m
        alertname: MyriarchNoLeader
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              summary: There is no leader, so rollouts and Git syncs are stalled.
              runbook: docs/operate/alerts.md#myriarchnoleader
      - {eval_time: 34m, alertname: MyriarchAgentsOffline}
      - eval_time: 37m
        alertname: MyriarchAgentsOffline
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: 30% of all collectors are offline.
              runbook: docs/operate/alerts.md#myriarchagentsoffline
      # A health check every ten seconds is refused as well.
      - {eval_time: 60m, alertname: MyriarchUnauthorizedConnects}
      - {eval_time: 60m, alertname: MyriarchDown}
  - interval: 1m
    input_series:
      - {series: 'myriarch_build_info{instance="a"}', values: "1x10"}
      # Whoever tries often is only told to wait.
      - {series: 'myriarch_opamp_connect_rejected_total{reason="unauthorized"}', values: "0+10x40"}
      - {series: 'myriarch_opamp_connect_rejected_total{reason="too_many_failures"}', values: "0+110x40"}
      - {series: 'myriarch_agents{status="online", kind="collector"}', values: "0x40"}
      - {series: 'myriarch_agents{status="offline", kind="collector"}', values: "50x40"}
      - {series: 'myriarch_rollout_transitions_total{to="paused"}', values: "0x20 1x20"}
    alert_rule_test:
      - eval_time: 25m
        alertname: MyriarchDown
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              summary: No myriarch replica is responding. Collectors keep working, but nothing can be changed.
              runbook: docs/operate/alerts.md#myriarchdown
      - eval_time: 25m
        alertname: MyriarchUnauthorizedConnects
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: 2 agents per second are failing authentication.
              runbook: docs/operate/alerts.md#myriarchunauthorizedconnects
      - {eval_time: 15m, alertname: MyriarchRolloutStopped}
      - eval_time: 25m
        alertname: MyriarchRolloutStopped
        exp_alerts:
          - exp_labels: {severity: warning, to: paused}
            exp_annotations:
              summary: A rollout is paused. Its page says why.
              runbook: docs/operate/alerts.md#myriarchrolloutstopped
      - eval_time: 25m
        alertname: MyriarchAgentsOffline
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: 100% of all collectors are offline.
              runbook: docs/operate/alerts.md#myriarchagentsoffline
  # Four minutes of data loss, and later a lasting one.
  - interval: 1m
    input_series:
      - {series: 'myriarch_agent_health_state{state="dropping_data"}', values: "0x4 3x3 0x10 7x20"}
      - {series: 'myriarch_agent_health_state{state="healthy"}', values: "90x40"}
    alert_rule_test:
      - {eval_time: 8m, alertname: MyriarchAgentsDroppingData}
      - eval_time: 27m
        alertname: MyriarchAgentsDroppingData
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              summary: 7 collectors are dropping data.
              runbook: docs/operate/alerts.md#myriarchagentsdroppingdata
  # An hour just short of each limit, then beyond it.
  - interval: 1m
    input_series:
      - {series: 'myriarch_db_waiting{instance="a"}', values: "2x320"}
      - {series: 'myriarch_db_reads_waiting{instance="a"}', values: "2x320"}
      - {series: 'myriarch_db_writes_waiting{instance="a"}', values: "2x320"}
      - {series: 'myriarch_peer_work_waiting{instance="a", peers="agents"}', values: "4x60 5x260"}
      - {series: 'myriarch_gitops_last_success_timestamp_seconds', values: "0+60x40 2400x280"}
      - {series: 'myriarch_config_sync{state="failed"}', values: "0x60 3x260"}
      - {series: 'myriarch_artifact_downloads_total{result="refused"}', values: "0x60 1x260"}
      - {series: 'myriarch_audit_unchained_seconds', values: "300x60 301x260"}
      - {series: 'myriarch_jvm_memory_used_bytes{instance="a", area="heap"}', values: "91x60 95x260"}
      - {series: 'myriarch_jvm_memory_max_bytes{instance="a"}', values: "100x320"}
      - {series: 'myriarch_process_open_fds{instance="a"}', values: "79x60 90x260"}
      - {series: 'myriarch_process_max_fds{instance="a"}', values: "100x320"}
      - {series: 'myriarch_read_only', values: "0x60 1x260"}
    alert_rule_test:
      - {eval_time: 60m, alertname: MyriarchDatabaseBusy}
      - eval_time: 95m
        alertname: MyriarchDatabaseBusy
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: 11 requests and messages are waiting in a, most likely for the database.
              runbook: docs/operate/alerts.md#myriarchdatabasebusy
      - {eval_time: 60m, alertname: MyriarchGitNotRead}
      - eval_time: 95m
        alertname: MyriarchGitNotRead
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: No valid revision has been synced for over 30 minutes. Git changes are not being applied.
              runbook: docs/operate/alerts.md#myriarchgitnotread
      - {eval_time: 60m, alertname: MyriarchConfigurationsFailed}
      - eval_time: 95m
        alertname: MyriarchConfigurationsFailed
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: 3 collectors rejected their configuration and are running the previous one.
              runbook: docs/operate/alerts.md#myriarchconfigurationsfailed
      - {eval_time: 60m, alertname: MyriarchPackageRefused}
      - eval_time: 95m
        alertname: MyriarchPackageRefused
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: A collector release failed verification and was not sent to any host.
              runbook: docs/operate/alerts.md#myriarchpackagerefused
      - {eval_time: 60m, alertname: MyriarchAuditUnchained}
      - eval_time: 95m
        alertname: MyriarchAuditUnchained
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: New audit entries are not being chained, so tampering would go undetected.
              runbook: docs/operate/alerts.md#myriarchauditunchained
      - {eval_time: 60m, alertname: MyriarchMemoryFull}
      - eval_time: 95m
        alertname: MyriarchMemoryFull
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: a uses 95% of its heap.
              runbook: docs/operate/alerts.md#myriarchmemoryfull
      - {eval_time: 60m, alertname: MyriarchFilesRunOut}
      - eval_time: 95m
        alertname: MyriarchFilesRunOut
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: a has 90% of its open file limit in use.
              runbook: docs/operate/alerts.md#myriarchfilesrunout
      - {eval_time: 300m, alertname: MyriarchChangesStopped}
      - eval_time: 302m
        alertname: MyriarchChangesStopped
        exp_alerts:
          - exp_labels: {severity: info}
            exp_annotations:
              summary: An administrator stopped all agent changes hours ago.
              runbook: docs/operate/alerts.md#myriarchchangesstopped
  - interval: 1m
    input_series:
      - {series: 'myriarch_restore_hold{instance="a"}', values: "0x10 1x10"}
    alert_rule_test:
      - {eval_time: 5m, alertname: MyriarchRestoreHold}
      - eval_time: 15m
        alertname: MyriarchRestoreHold
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              summary: The database was restored, and the server serves no host. Run myriarchd review-restore.
              runbook: docs/operate/alerts.md#myriarchrestorehold
  - interval: 1m
    input_series:
      # Seven days and 100 minutes; b is behind a proxy.
      - {series: 'myriarch_tls_certificate_expiry_timestamp_seconds{instance="a"}', values: "610800x1600"}
      - {series: 'myriarch_tls_certificate_expiry_timestamp_seconds{instance="b"}', values: "0x1600"}
      - {series: 'myriarch_config_proof{result="differs"}', values: "0x60 2x1540"}
      - {series: 'myriarch_agents{status="offline", kind="collector"}', values: "3x10 33x1590"}
      - {series: 'myriarch_build_info{instance="a", version="1"}', values: "1x1600"}
      - {series: 'myriarch_build_info{instance="b", version="2"}', values: "_x60 1x1540"}
    alert_rule_test:
      - {eval_time: 90m, alertname: MyriarchCertificateExpiring}
      - eval_time: 26h
        alertname: MyriarchCertificateExpiring
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: The certificate of a has less than a week left.
              runbook: docs/operate/alerts.md#myriarchcertificateexpiring
      - {eval_time: 90m, alertname: MyriarchFleetDrifting}
      - eval_time: 26h
        alertname: MyriarchFleetDrifting
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: Collectors are not running their desired configuration.
              runbook: docs/operate/alerts.md#myriarchfleetdrifting
      - {eval_time: 90m, alertname: MyriarchAgentsLongOffline}
      - eval_time: 26h
        alertname: MyriarchAgentsLongOffline
        exp_alerts:
          - exp_labels: {severity: info}
            exp_annotations:
              summary: Ten or more collectors have been offline all day.
              runbook: docs/operate/alerts.md#myriarchagentslongoffline
      - {eval_time: 90m, alertname: MyriarchUpgradeUnfinished}
      - eval_time: 26h
        alertname: MyriarchUpgradeUnfinished
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: Replicas have been running different versions for an hour.
              runbook: docs/operate/alerts.md#myriarchupgradeunfinished
  - interval: 1m
    input_series:
      # A rotation takes two minutes to reach all replicas; later a file is missing, and then differs.
      - {series: 'myriarch_host_secret_unreadable{instance="a", secret="key"}', values: "0x60 1x60"}
      - {series: 'myriarch_host_secret_unpublished{instance="b", secret="key"}', values: "0x10 1 1 0x48 1x60"}
    alert_rule_test:
      - {eval_time: 50m, alertname: MyriarchHostSecretUnreadable}
      - eval_time: 70m
        alertname: MyriarchHostSecretUnreadable
        exp_alerts:
          - exp_labels: {severity: warning, secret: key}
            exp_annotations:
              summary: A replica cannot use the file of the host secret key.
              runbook: docs/operate/alerts.md#myriarchhostsecretunreadable
      - {eval_time: 12m, alertname: MyriarchHostSecretUnpublished}
      - eval_time: 100m
        alertname: MyriarchHostSecretUnpublished
        exp_alerts:
          - exp_labels: {severity: warning, secret: key}
            exp_annotations:
              summary: A change of the host secret key has not reached all replicas.
              runbook: docs/operate/alerts.md#myriarchhostsecretunpublished
