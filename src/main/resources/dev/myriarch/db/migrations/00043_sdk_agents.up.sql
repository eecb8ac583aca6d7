-- An application whose OpenTelemetry SDK speaks OpAMP is no collector: it gets the kind sdk, and loses the fleet and the
-- configuration that it was given as one. The condition is that of DescriptionSummary.
-- Rolling update: expand only. The version before reads the new kind as unknown, and assigns nothing to it.
-- Compatibility level: unchanged

CREATE OR REPLACE FUNCTION agent_words_are_known(
  kind text, transport text, disconnect_cause text, remote_config_status text, config_proof text) RETURNS boolean
LANGUAGE plpgsql IMMUTABLE PARALLEL SAFE AS $$
BEGIN
  RETURN kind IN ('collector', 'updater', 'bridge', 'sdk', 'unknown')
    AND transport IN ('websocket', 'http')
    AND disconnect_cause IN ('agent', 'network', 'replica_stopped', 'replica_lost')
    AND remote_config_status IN ('unset', 'applied', 'applying', 'failed')
    AND config_proof IN ('unknown', 'verified', 'left_out', 'differs');
END
$$;

-- 16384 is the capability ReportsAvailableComponents.
UPDATE agents SET kind = 'sdk', fleet_name = NULL, desired_fleet = NULL, assigned_config_hash = NULL,
  desired_config_hash = NULL, failed_config_hash = NULL, target_version = NULL, assignment_error = ''
WHERE kind IN ('collector', 'unknown')
  AND EXISTS (
    SELECT FROM jsonb_object_keys(identifying || non_identifying) AS key WHERE starts_with(key, 'telemetry.sdk.'))
  AND NOT (starts_with(service_name, 'otelcol') OR service_name = 'io.opentelemetry.collector')
  AND NOT (capabilities & 16384 <> 0 AND non_identifying -> 'os.description' IS NOT NULL
    AND non_identifying -> 'host.arch' IS NOT NULL);
