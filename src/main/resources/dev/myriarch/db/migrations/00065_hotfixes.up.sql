-- Hotfixes: the files of one sync on top of a fleet's promoted revision.
-- Rolling update: expand only. No hotfix is accepted while a replica of an earlier version runs.
-- Compatibility level: unchanged

-- Not in the column state: an earlier version compares that with what it has understood of it.
ALTER TABLE fleet_promotions ADD COLUMN hotfixes jsonb NOT NULL DEFAULT '{}';

-- Signed reports list the sources, so a row outlasts the files of its revision.
CREATE TABLE hotfix_revisions (
  revision text PRIMARY KEY,
  -- The promoted revision, then each hotfix.
  sources text[] NOT NULL,
  -- For each hotfix, the earlier revision that its files were compared with.
  parents text[] NOT NULL
);

-- Equal to heartbeat_at while the replica runs a version with hotfixes.
ALTER TABLE replicas ADD COLUMN knew_hotfixes_at timestamptz;
