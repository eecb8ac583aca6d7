-- The revisions of each fleet, pins that follow a renamed fleet, and the purpose of a rollout. The first replica that
-- reads fleet_revisions fills it from rollouts and fleet_baselines.
-- Rolling update: expand only. Both versions share fleet_pins, and what the version before decides is recorded afterwards.
-- Compatibility level: unchanged

-- No foreign keys: a row outlasts the retention of its rollout.
CREATE TABLE fleet_revisions (
  fleet text NOT NULL,
  position integer NOT NULL,
  revision text NOT NULL,
  -- The fleet's name in that revision.
  declared_as text NOT NULL,
  state text NOT NULL CHECK (state IN ('candidate', 'good', 'failing', 'stopped', 'reverted')),
  rollout_id uuid,
  by_revert boolean NOT NULL,
  at timestamptz NOT NULL,
  PRIMARY KEY (fleet, position)
);

ALTER TABLE rollouts
  -- Generated, because the version before reads and writes only the annotation.
  ADD COLUMN purpose text NOT NULL GENERATED ALWAYS AS (COALESCE(annotations ->> 'purpose', 'change')) STORED
    CHECK (purpose IN ('change', 'revert', 'restart')),
  -- The updated_at that fleet_revisions includes.
  ADD COLUMN recorded_at timestamptz;
ALTER TABLE rollouts ALTER purpose SET STATISTICS 20, ALTER recorded_at SET STATISTICS 20;

-- Rollouts of forgotten fleets, and all but the last 30 of the others, decide nothing any more.
UPDATE rollouts SET recorded_at = updated_at WHERE id IN (
  SELECT id FROM (SELECT id, fleet, row_number() OVER (PARTITION BY fleet ORDER BY created_at DESC, id DESC) AS age
    FROM rollouts WHERE kind = 'config' AND purpose <> 'restart') r
  WHERE age > 30 OR fleet NOT IN (SELECT name FROM gitops_objects WHERE kind = 'Fleet' UNION SELECT fleet FROM fleet_baselines)
  EXCEPT SELECT stopped_rollout FROM fleet_baselines);

CREATE INDEX rollouts_unrecorded ON rollouts (created_at)
  WHERE kind = 'config' AND purpose <> 'restart' AND recorded_at IS DISTINCT FROM updated_at;

-- The good_revision that fleet_revisions includes.
ALTER TABLE fleet_baselines ADD COLUMN recorded_revision text NOT NULL DEFAULT '';

-- Null where the version before wrote the pin.
ALTER TABLE fleet_pins
  ADD COLUMN declared_as text,
  ADD COLUMN reverted_declared_as text,
  ADD COLUMN released_by text;
