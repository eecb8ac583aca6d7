-- The error and the time that belong to failed_config_hash. The last status cannot hold them: after its own rollback a
-- supervisor reports the previous configuration as applied. Both count only while failed_config_hash is set.
-- Rolling update: expand only. The version before sets the hash alone, and the error is then read from the last status.
-- Compatibility level: unchanged

ALTER TABLE agents
  ADD COLUMN failed_config_error text NOT NULL DEFAULT '',
  ADD COLUMN failed_config_at timestamptz;
ALTER TABLE agents ALTER failed_config_error SET STATISTICS 20, ALTER failed_config_at SET STATISTICS 20;

UPDATE agents SET failed_config_error = remote_config_error, failed_config_at = remote_config_at
WHERE failed_config_hash = remote_config_hash AND remote_config_status = 'failed';

-- After a rollback only the event has the error.
UPDATE agents SET (failed_config_error, failed_config_at) = (
  SELECT COALESCE(max(error), ''), max(at) FROM (
    SELECT details ->> 'error' AS error, at FROM agent_events
    WHERE agent_id = agents.id AND type = 'config_failed' AND details ->> 'hash' = agents.failed_config_hash
    ORDER BY id DESC LIMIT 1) AS latest)
WHERE failed_config_hash IS NOT NULL AND failed_config_at IS NULL;
