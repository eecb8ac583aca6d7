ALTER TABLE agents DROP COLUMN fault_at, DROP COLUMN fault_cause, DROP COLUMN long_gap_ended_at,
  DROP COLUMN process_changed_at;
