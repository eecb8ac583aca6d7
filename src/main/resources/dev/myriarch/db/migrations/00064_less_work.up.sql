-- Lets the leader find the targets that are under way without reading all of them, and keeps the row of
-- troubled_collectors when an update of agent_listing changes nothing in it.
-- Rolling update: expand only. The tables hold what they did.
-- Compatibility level: unchanged

-- PostgreSQL expects IS NOT NULL of an expression to hold for nearly all rows, and would not use the index.
CREATE INDEX rollout_targets_under_way ON rollout_targets (rollout_id, status)
  WHERE status IN ('in_progress', 'verifying') OR num_nulls(observations ->> 'asked') = 0;

CREATE OR REPLACE FUNCTION agent_listing_follow() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT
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
  DELETE FROM troubled_collectors WHERE agent_id = ANY (ARRAY(SELECT agent_id FROM (
    SELECT agent_id, state, cause, fleet, host_name FROM was WHERE collector_is_unsettled(kind, state)
    EXCEPT SELECT agent_id, state, cause, fleet, host_name FROM becomes WHERE collector_is_unsettled(kind, state)) AS gone));
  INSERT INTO troubled_collectors
    SELECT agent_id, state, cause, fleet, host_name FROM becomes WHERE collector_is_unsettled(kind, state)
    EXCEPT SELECT agent_id, state, cause, fleet, host_name FROM was WHERE collector_is_unsettled(kind, state);
  RETURN NULL;
END
$$;
