-- Lets the leader find the targets whose agents have changed, and everybody count targets, without reading all of them.
-- Rolling update: expand only. Triggers note what a replica of the version before writes.
-- Compatibility level: unchanged

-- The last transaction that changed the agent of an open target. Unlike a time, it tells exactly whether an earlier
-- snapshot saw the change. No foreign key: agents that report would all lock the same rollout.
CREATE TABLE rollout_news (
  rollout_id uuid NOT NULL,
  agent_id uuid NOT NULL,
  changed_in xid8 NOT NULL,
  PRIMARY KEY (agent_id, rollout_id)
);
CREATE INDEX rollout_news_since ON rollout_news (changed_in);

CREATE FUNCTION rollout_news_note() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT
SET enable_seqscan = off AS $$
BEGIN
  INSERT INTO rollout_news
    SELECT rollout_id, agent_id, pg_current_xact_id() FROM rollout_targets
    WHERE agent_id = OLD.id AND status IN ('pending', 'waiting_window', 'in_progress', 'verifying')
  ON CONFLICT (agent_id, rollout_id) DO UPDATE SET changed_in = excluded.changed_in
    WHERE rollout_news.changed_in <> excluded.changed_in;
  RETURN NULL;
END
$$;
-- What AgentViewRow reads.
CREATE TRIGGER rollout_news_note
  AFTER DELETE OR UPDATE OF fleet_name, online, connected_at, disconnected_at, disconnect_cause, assigned_config_hash,
    desired_config_hash, failed_config_hash, assignment_error, version, remote_config_hash, remote_config_status,
    remote_config_error, remote_config_at, healthy, health, health_at, config_proof, config_proof_offer,
    config_proof_report, config_proof_paths, effective_config_hash, identifying, non_identifying, labels
  ON agents FOR EACH ROW EXECUTE FUNCTION rollout_news_note();

-- It never waits for an agent; what is left goes with the next rollout that ends.
CREATE FUNCTION rollout_news_forget() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT AS $$
BEGIN
  DELETE FROM rollout_news WHERE ctid = ANY (ARRAY(
    SELECT ctid FROM rollout_news WHERE rollout_id NOT IN (SELECT id FROM rollouts WHERE finished_at IS NULL)
    FOR UPDATE SKIP LOCKED));
  RETURN NULL;
END
$$;
CREATE TRIGGER rollout_news_forget AFTER UPDATE OF finished_at ON rollouts
  FOR EACH ROW WHEN (NEW.finished_at IS NOT NULL) EXECUTE FUNCTION rollout_news_forget();

-- Whoever writes targets has locked their rollout, so nobody waits for these rows.
CREATE TABLE rollout_counts (
  rollout_id uuid NOT NULL REFERENCES rollouts (id) ON DELETE CASCADE,
  wave integer NOT NULL,
  status text NOT NULL,
  targets bigint NOT NULL,
  unhealthy_before bigint NOT NULL,
  PRIMARY KEY (rollout_id, wave, status)
);

-- The argument is 1 for rows that come and -1 for rows that go.
CREATE FUNCTION rollout_counts_note() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT AS $$
DECLARE
  direction integer := TG_ARGV[0];
BEGIN
  INSERT INTO rollout_counts AS known
    SELECT rollout_id, wave, status, direction * count(*), direction * count(*) FILTER (WHERE reason = 'unhealthy_before')
    FROM changed GROUP BY rollout_id, wave, status HAVING EXISTS (SELECT FROM rollouts WHERE id = changed.rollout_id)
  ON CONFLICT (rollout_id, wave, status) DO UPDATE
    SET targets = known.targets + excluded.targets, unhealthy_before = known.unhealthy_before + excluded.unhealthy_before;
  RETURN NULL;
END
$$;
CREATE TRIGGER rollout_counts_added AFTER INSERT ON rollout_targets REFERENCING NEW TABLE AS changed
  FOR EACH STATEMENT EXECUTE FUNCTION rollout_counts_note('1');
CREATE TRIGGER rollout_counts_after AFTER UPDATE ON rollout_targets REFERENCING NEW TABLE AS changed
  FOR EACH STATEMENT EXECUTE FUNCTION rollout_counts_note('1');
CREATE TRIGGER rollout_counts_before AFTER UPDATE ON rollout_targets REFERENCING OLD TABLE AS changed
  FOR EACH STATEMENT EXECUTE FUNCTION rollout_counts_note('-1');
CREATE TRIGGER rollout_counts_removed AFTER DELETE ON rollout_targets REFERENCING OLD TABLE AS changed
  FOR EACH STATEMENT EXECUTE FUNCTION rollout_counts_note('-1');

-- The triggers keep everybody from writing until the migration is committed.
INSERT INTO rollout_counts
  SELECT rollout_id, wave, status, count(*), count(*) FILTER (WHERE reason = 'unhealthy_before')
  FROM rollout_targets GROUP BY rollout_id, wave, status;
