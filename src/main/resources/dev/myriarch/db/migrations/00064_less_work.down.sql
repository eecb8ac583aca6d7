DROP INDEX rollout_targets_under_way;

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
  DELETE FROM troubled_collectors
    WHERE agent_id = ANY (ARRAY(SELECT agent_id FROM was WHERE collector_is_unsettled(kind, state)));
  INSERT INTO troubled_collectors
    SELECT agent_id, state, cause, fleet, host_name FROM becomes WHERE collector_is_unsettled(kind, state);
  RETURN NULL;
END
$$;
