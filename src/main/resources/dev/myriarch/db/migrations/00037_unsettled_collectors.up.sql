-- troubled_collectors now has every collector that is not ok, also those that are offline, wait or apply. During a
-- rollout or an outage they are the first page of the list, and finding them read the whole fleet.
-- Rolling update: expand only. A replica of the version before asks the table for troubles by their state.
-- Compatibility level: unchanged

-- Keeps everybody from writing until the migration is committed.
LOCK TABLE agent_listing IN SHARE MODE;

CREATE FUNCTION collector_is_unsettled(kind text, state text) RETURNS boolean LANGUAGE sql IMMUTABLE AS $$
  SELECT kind = 'collector' AND state <> 'ok'
$$;

-- It fires for new and deleted agents only.
CREATE OR REPLACE FUNCTION troubled_collectors_note() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT
SET enable_seqscan = off AS $$
BEGIN
  IF collector_is_unsettled(OLD.kind, OLD.state) THEN
    DELETE FROM troubled_collectors WHERE agent_id = OLD.agent_id;
  ELSIF collector_is_unsettled(NEW.kind, NEW.state) THEN
    INSERT INTO troubled_collectors VALUES (NEW.agent_id, NEW.state, NEW.cause, NEW.fleet, NEW.host_name);
  END IF;
  RETURN NULL;
END
$$;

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

INSERT INTO troubled_collectors
  SELECT agent_id, state, cause, fleet, host_name FROM agent_listing
  WHERE collector_is_unsettled(kind, state) AND NOT collector_is_troubled(kind, state);
CREATE INDEX troubled_collectors_order ON troubled_collectors (state, lower(host_name), agent_id);
