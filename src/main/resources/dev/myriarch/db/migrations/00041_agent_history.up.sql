-- What a rollout has to know of an agent in its health wait, and what may have ended before the leader reads the row.
-- Rolling update: expand only. A replica of the version before leaves the columns alone.
-- Compatibility level: unchanged

ALTER TABLE agents
  -- The last unhealthy report that was not about a start or a stop.
  ADD COLUMN fault_at timestamptz,
  ADD COLUMN fault_cause text NOT NULL DEFAULT '',
  -- The last reconnect after more than 30 seconds, and the last one with another collector process.
  ADD COLUMN long_gap_ended_at timestamptz,
  ADD COLUMN process_changed_at timestamptz;
ALTER TABLE agents ALTER fault_at SET STATISTICS 20, ALTER fault_cause SET STATISTICS 20,
  ALTER long_gap_ended_at SET STATISTICS 20, ALTER process_changed_at SET STATISTICS 20;
