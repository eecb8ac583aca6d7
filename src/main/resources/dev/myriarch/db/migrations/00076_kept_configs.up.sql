-- An agent that keeps its configuration after a restore is listed as config_differs, and gets a rollout once its
-- fleet has changed (ADR 0035).
-- Rolling update: expand only. The version before plans no rollout for such an agent.
-- Compatibility level: unchanged

-- Whether an operator has reverted the fleet since that time, or the fleet has a good revision with a commit that was
-- synced since then and changes its configuration. StoredChanges writes the commits.
CREATE OR REPLACE FUNCTION fleet_changed_since(asked text, since timestamptz) RETURNS boolean LANGUAGE plpgsql STABLE STRICT
SET search_path FROM CURRENT AS $$
BEGIN
  RETURN EXISTS (SELECT FROM fleet_pins WHERE fleet = asked AND requested_at >= since)
    OR EXISTS (SELECT FROM gitops_syncs sync WHERE sync.at >= since AND result = 'applied'
      AND id <= (SELECT max((SELECT min(id) FROM gitops_syncs WHERE revision = good.revision AND result = 'applied'))
        FROM fleet_revisions good WHERE fleet = asked AND state = 'good')
      AND (SELECT convert_from(value, 'UTF8')::jsonb -> 'commits' FROM kv WHERE key = 'gitops/changes/' || sync.revision)
        @> jsonb_build_array(jsonb_build_object('fleets', jsonb_build_object(asked, '["CONFIG"]'::jsonb))));
END
$$;

CREATE OR REPLACE FUNCTION agents_follow() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT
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
      CASE WHEN offer_restored_at IS NOT NULL AND remote_config_hash <> desired_config_hash THEN 'differs'
      ELSE agent_config_proof(config_proof, config_proof_offer, config_proof_report, desired_config_hash,
        effective_config_hash) END AS config_proof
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

CREATE TRIGGER agents_changed_by_restore AFTER UPDATE OF offer_restored_at ON agents FOR EACH ROW
  WHEN (OLD.offer_restored_at IS NOT NULL OR NEW.offer_restored_at IS NOT NULL) EXECUTE FUNCTION agents_changed();

UPDATE agents SET offer_restored_at = offer_restored_at
WHERE offer_restored_at IS NOT NULL AND remote_config_hash <> desired_config_hash;
