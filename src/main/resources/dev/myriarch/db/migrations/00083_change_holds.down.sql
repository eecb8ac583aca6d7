ALTER TABLE rollout_events DROP COLUMN is_recorded;
DROP TABLE change_holds;
