-- The failures that mark the revisions of each fleet.
-- Rolling update: expand only. The leader adds the failures that the version before has found.
-- Compatibility level: unchanged

CREATE TABLE fleet_marks (
  fleet text NOT NULL,
  position integer NOT NULL,
  -- No foreign key: a mark outlasts its rollout.
  rollout_id uuid NOT NULL,
  ended_at timestamptz,
  mark jsonb NOT NULL,
  PRIMARY KEY (fleet, position)
);
