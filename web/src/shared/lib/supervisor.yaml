# For supervisor 0.161.0 or newer.
server:
  endpoint: '@@ENDPOINT@@'
  headers:
    Authorization: 'Bearer ${env:MYRIARCH_ENROLLMENT_TOKEN}'
capabilities:
  accepts_remote_config: true
  accepts_restart_command: true
  reports_effective_config: true
  reports_health: true
  reports_available_components: true
  reports_heartbeat: true
agent:
  executable: /usr/local/bin/otelcol-contrib
  config_apply_timeout: 30s
  bootstrap_timeout: 15s
  validate_config: true
  automatic_config_rollback: true
  collector_crash_log_snippet_kib: 3
  description:
    non_identifying_attributes:
      env: test
storage:
  directory: /var/lib/otelcol/supervisor
