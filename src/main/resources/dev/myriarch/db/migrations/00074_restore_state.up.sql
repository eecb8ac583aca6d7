-- What replicas need to detect that the database was restored from a backup, and the hold that follows (ADR 0035).
-- Rolling update: expand only. The version before neither reads nor writes the table, so it ignores a hold.
-- Compatibility level: unchanged

CREATE TABLE restore_state (
  -- Set by the first replica. A position of another installation is no evidence.
  installation uuid,
  reviewed_at timestamptz NOT NULL DEFAULT 'epoch',
  -- Counts up while a replica runs and there is no hold.
  ticks bigint NOT NULL DEFAULT 0,
  ticked_at timestamptz NOT NULL DEFAULT 'epoch',
  -- Of the database server at the last tick; empty and 0 if unknown.
  server_hosts text NOT NULL DEFAULT '',
  timeline bigint NOT NULL DEFAULT 0,
  -- The row's tableoid and xmin. Loading a dump changes them; VACUUM FULL, physical replication and pg_upgrade do not.
  row_identity text,
  held_at timestamptz,
  evidence text,
  CHECK ((held_at IS NULL) = (evidence IS NULL))
);
-- No primary key: pg_repack, which would change xmin, skips a table without one.
CREATE UNIQUE INDEX restore_state_one_row ON restore_state ((true));
ALTER TABLE restore_state REPLICA IDENTITY FULL;

-- A second update, because after a savepoint xmin is an ID that no function returns.
CREATE FUNCTION restore_state_identify() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT AS $$
BEGIN
  UPDATE restore_state SET row_identity = tableoid::text || '/' || xmin::text;
  RETURN NULL;
END
$$;
CREATE TRIGGER restore_state_identify AFTER UPDATE OF ticks ON restore_state
  FOR EACH ROW EXECUTE FUNCTION restore_state_identify();

INSERT INTO restore_state DEFAULT VALUES;
-- A database that no server has used has nothing to protect yet.
UPDATE restore_state SET ticks = 1 FROM audit_chain WHERE written_by IS NOT NULL;
-- In the dump of an earlier release, the end of the audit log shows the restore.
UPDATE restore_state SET held_at = now(), evidence = 'DUMP' FROM audit_chain
WHERE audit_chain.xmin::text::bigint <> written_by::text::numeric % 4294967296;
