ALTER TABLE rollout_flows DROP COLUMN baseline;
DROP INDEX rollouts_watched;
ALTER TABLE rollouts DROP COLUMN analysis;
