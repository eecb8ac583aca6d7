-- Agents are now written many in a statement, so what follows from them is too: the triggers of each row, with their
-- own statements, took two thirds of the time of a report.
-- Rolling update: expand only. The triggers do what they did, also for a statement about one agent.
-- Compatibility level: unchanged

DROP TRIGGER agent_listing_state ON agents;
DROP TRIGGER agent_listing_proof ON agents;
DROP FUNCTION agent_listing_state, agent_listing_proof;

-- A trigger that sees all rows of a statement cannot name columns. This one can, and tells the next whether there is
-- anything to follow; heartbeats pass it by. The columns are those of agent_listing and what AgentViewRow reads.
CREATE FUNCTION agents_changed() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
  noted text := set_config('myriarch.agents_changed', 'yes', true);
BEGIN
  RETURN NULL;
END
$$;
CREATE TRIGGER agents_changed
  AFTER UPDATE OF fleet_name, online, connected_at, disconnected_at, disconnect_cause, assigned_config_hash,
    desired_config_hash, failed_config_hash, assignment_error, version, remote_config_hash, remote_config_status,
    remote_config_error, remote_config_at, healthy, health, health_at, config_proof, config_proof_offer,
    config_proof_report, config_proof_paths, effective_config_hash, identifying, non_identifying, labels,
    config_cause, health_cause
  ON agents FOR EACH ROW EXECUTE FUNCTION agents_changed();

-- Plans are kept from the first call, whatever it changed and however small the tables were. The condition with
-- num_nulls is always true, and makes the planner expect few rows, which it looks up by their keys.
CREATE FUNCTION agents_follow() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT
SET enable_seqscan = off SET enable_hashjoin = off SET enable_mergejoin = off SET enable_material = off AS $$
BEGIN
  IF current_setting('myriarch.agents_changed', true) IS DISTINCT FROM 'yes' THEN
    RETURN NULL;
  END IF;
  UPDATE agent_listing AS listing
  SET status = agent.status, health = agent.health, fleet = agent.fleet, config_sync = agent.config_sync,
    assignment_error = agent.assignment_error, config_cause = agent.config_cause,
    health_cause = agent.health_cause, config_proof = agent.config_proof
  FROM (
    SELECT id, CASE WHEN online THEN 'online' ELSE 'offline' END AS status,
      CASE WHEN healthy IS NULL THEN 'unknown' WHEN healthy THEN 'healthy' ELSE 'unhealthy' END AS health,
      COALESCE(fleet_name, '') AS fleet, config_sync, assignment_error, config_cause, health_cause,
      agent_config_proof(config_proof, config_proof_offer, config_proof_report, desired_config_hash,
        effective_config_hash) AS config_proof
    FROM changed WHERE num_nulls(id) = 0) AS agent
  WHERE listing.agent_id = agent.id
    AND (listing.status, listing.health, listing.fleet, listing.config_sync, listing.assignment_error,
        listing.config_cause, listing.health_cause, listing.config_proof)
      <> (agent.status, agent.health, agent.fleet, agent.config_sync, agent.assignment_error,
        agent.config_cause, agent.health_cause, agent.config_proof);

  INSERT INTO rollout_news
    SELECT rollout_id, id, pg_current_xact_id() FROM changed CROSS JOIN LATERAL (
      SELECT rollout_id FROM rollout_targets
      WHERE agent_id = changed.id AND status IN ('pending', 'waiting_window', 'in_progress', 'verifying')
      OFFSET 0) AS open
  ON CONFLICT (agent_id, rollout_id) DO UPDATE SET changed_in = excluded.changed_in
    WHERE rollout_news.changed_in <> excluded.changed_in;
  RETURN NULL;
END
$$;
CREATE TRIGGER agents_follow AFTER UPDATE ON agents REFERENCING NEW TABLE AS changed
  FOR EACH STATEMENT EXECUTE FUNCTION agents_follow();
DROP TRIGGER rollout_news_note ON agents;
CREATE TRIGGER rollout_news_note AFTER DELETE ON agents FOR EACH ROW EXECUTE FUNCTION rollout_news_note();

CREATE FUNCTION agent_listing_follow() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT
SET enable_seqscan = off AS $$
BEGIN
  IF NOT EXISTS (SELECT FROM becomes) THEN
    RETURN NULL;
  END IF;
  INSERT INTO agent_counts
    SELECT state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type,
        site_type, site_country, sum(agents)
    FROM (SELECT *, -1 AS agents FROM was UNION ALL SELECT *, 1 FROM becomes) AS change
    GROUP BY 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13 HAVING sum(agents) <> 0;
  DELETE FROM troubled_collectors
    WHERE agent_id = ANY (ARRAY(SELECT agent_id FROM was WHERE collector_is_troubled(kind, state)));
  INSERT INTO troubled_collectors
    SELECT agent_id, state, cause, fleet, host_name FROM becomes WHERE collector_is_troubled(kind, state);
  RETURN NULL;
END
$$;
CREATE TRIGGER agent_listing_follow AFTER UPDATE ON agent_listing REFERENCING OLD TABLE AS was NEW TABLE AS becomes
  FOR EACH STATEMENT EXECUTE FUNCTION agent_listing_follow();
DROP TRIGGER agent_counts_change ON agent_listing;
DROP TRIGGER troubled_collectors_note ON agent_listing;
CREATE TRIGGER troubled_collectors_note AFTER INSERT OR DELETE ON agent_listing
  FOR EACH ROW EXECUTE FUNCTION troubled_collectors_note();
