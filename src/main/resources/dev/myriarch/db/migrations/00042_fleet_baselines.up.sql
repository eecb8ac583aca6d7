-- The last good revision of each fleet, which new agents get while a later change has failed or is
-- still rolling out, and the files of such revisions. The leader fills the tables from the rollouts.
-- Rolling update: expand only. A replica of the version before gives a new agent the active revision.
-- Compatibility level: unchanged

-- No foreign keys: a baseline outlasts the retention of its rollouts.
CREATE TABLE fleet_baselines (
  fleet text PRIMARY KEY,
  good_revision text,
  stopped_rollout uuid,
  stopped_revision text,
  failing boolean NOT NULL,
  counted_rollout uuid,
  counted_at timestamptz,
  CHECK ((stopped_rollout IS NULL) = (stopped_revision IS NULL))
);

CREATE TABLE kept_revisions (
  revision text PRIMARY KEY,
  paths text[] NOT NULL,
  hashes bytea[] NOT NULL
);

CREATE TABLE kept_files (
  hash bytea PRIMARY KEY,
  body bytea NOT NULL
);
