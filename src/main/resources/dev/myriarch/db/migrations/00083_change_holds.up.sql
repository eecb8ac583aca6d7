-- The holds of stopped changes. The server derives them from the timelines of rollouts.
-- Rolling update: expand only. The version before ignores holds, and the stops that it writes are recorded afterwards.
-- Compatibility level: unchanged

-- No foreign keys: retention keeps the rollout and the revisions of an open hold, but the version before does not.
CREATE TABLE change_holds (
  id uuid PRIMARY KEY,
  fleet text NOT NULL,
  kind text NOT NULL CHECK (kind IN ('pause', 'abort', 'rollback', 'undo', 'automatic_rollback', 'failure', 'restore')),
  stopped_by text NOT NULL,
  reason text NOT NULL,
  stopped_at timestamptz NOT NULL,
  rollout_id uuid,
  undone_commit text,
  -- What is held: the change between two revisions, a rendering, or a version. All are null after a restore.
  good_revision text,
  good_declared_as text,
  stopped_revision text,
  stopped_declared_as text,
  server_release text,
  version text,
  is_matching boolean NOT NULL,
  last_matched_at timestamptz NOT NULL,
  -- The applied revision at the last comparison; empty before the first.
  checked_revision text NOT NULL,
  settings text[] NOT NULL,
  released_by text,
  released_at timestamptz,
  CHECK ((released_by IS NULL) = (released_at IS NULL))
);

-- Whether change_holds includes the event. Existing rows get true, and new ones false.
ALTER TABLE rollout_events ADD COLUMN is_recorded boolean NOT NULL DEFAULT true;
ALTER TABLE rollout_events ALTER is_recorded SET DEFAULT false;

CREATE INDEX rollout_events_unrecorded ON rollout_events (id)
  WHERE NOT is_recorded AND type IN ('created', 'paused', 'aborted', 'rolling_back', 'superseded', 'resumed', 'retried');

-- The stops that still count: no revision of Git has become good since, or no other version was rolled out.
UPDATE rollout_events SET is_recorded = false
WHERE type IN ('paused', 'aborted', 'rolling_back', 'superseded', 'resumed', 'retried') AND rollout_id IN (
  SELECT id FROM rollouts r WHERE purpose = 'change' AND fleet NOT LIKE '%/%' AND CASE
    WHEN status = 'paused' THEN true
    WHEN kind = 'version' THEN NOT EXISTS (SELECT FROM rollouts n WHERE n.fleet = r.fleet AND n.kind = r.kind
      AND n.created_at > r.created_at AND n.to_ref <> r.to_ref)
    WHEN recorded_at IS NULL THEN NOT EXISTS (SELECT FROM rollouts n WHERE n.fleet = r.fleet AND n.kind = r.kind
      AND n.created_at > r.created_at AND n.purpose = 'change' AND n.status = 'completed')
    ELSE EXISTS (SELECT FROM fleet_revisions own WHERE own.rollout_id = r.id AND NOT EXISTS (
      SELECT FROM fleet_revisions good
      WHERE good.fleet = own.fleet AND good.position >= own.position AND good.state = 'good' AND NOT good.by_revert)) END);
