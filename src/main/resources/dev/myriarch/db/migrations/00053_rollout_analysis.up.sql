-- The state of a rollout's canary analysis, and each target's reports from before the change.
-- Rolling update: expand only. A replica of the version before judges each target once, without a baseline, while it leads.
-- Compatibility level: unchanged

ALTER TABLE rollouts ADD COLUMN analysis jsonb;
ALTER TABLE rollouts ALTER analysis SET STATISTICS 0;

-- The leader polls the rollouts that completed within the last hour.
CREATE INDEX rollouts_watched ON rollouts (finished_at) WHERE status = 'completed';

-- BaselineCodec has the format. Column before keeps the baselines of the version before.
ALTER TABLE rollout_flows ADD COLUMN baseline bytea;
