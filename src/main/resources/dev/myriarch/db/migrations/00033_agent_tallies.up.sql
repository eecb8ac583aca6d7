-- What pages and jobs still read every agent for: how many a token has let in, how many collectors are on a platform
-- or use the same components, examples of each trouble, who is offline, and whose conflict is old.
-- Rolling update: expand only. Triggers count what a replica of the version before writes. While such a replica
-- leads, nobody sums up, and counting takes longer.
-- Compatibility level: unchanged

-- Kept like agent_counts. The key of each subject:
--   credential: the credential of agents that are no updaters
--   platform: fleet, version, operating system and processor of collectors
--   components: fleet, and the components of the assigned configuration
CREATE TABLE agent_tallies (
  subject text NOT NULL,
  key text[] NOT NULL,
  agents bigint NOT NULL
) WITH (autovacuum_vacuum_scale_factor = 0, autovacuum_vacuum_threshold = 5000);

-- Tables of their own: an index on such columns of agent_listing would have each change written to all its others.
CREATE TABLE agent_components (
  agent_id uuid PRIMARY KEY,
  fleet text NOT NULL,
  components text NOT NULL
);
CREATE INDEX agent_components_alike ON agent_components (fleet, hashtext(components), agent_id);

CREATE TABLE troubled_collectors (
  agent_id uuid PRIMARY KEY,
  state text NOT NULL,
  cause text NOT NULL,
  fleet text NOT NULL,
  host_name text NOT NULL
);
CREATE INDEX troubled_collectors_alike ON troubled_collectors (state, hashtext(cause), lower(host_name), agent_id);

CREATE INDEX agents_offline ON agents (fleet_name) WHERE NOT online;
CREATE INDEX agents_conflicts ON agents (conflict_at) WHERE conflict_at IS NOT NULL;

-- An agent goes from one key to another; null is none.
CREATE FUNCTION agent_tallies_move(subject text, was text[], becomes text[]) RETURNS void LANGUAGE plpgsql AS $$
BEGIN
  IF was IS DISTINCT FROM becomes THEN
    INSERT INTO agent_tallies
      SELECT subject, key, agents FROM (VALUES (was, -1), (becomes, 1)) AS change (key, agents)
      WHERE key IS NOT NULL;
  END IF;
END
$$;

CREATE FUNCTION agent_platform(agent agents) RETURNS text[] LANGUAGE sql IMMUTABLE AS $$
  SELECT CASE WHEN agent.kind = 'collector' AND agent.fleet_name IS NOT NULL THEN ARRAY[
    agent.fleet_name, agent.version, agent.os_type,
    COALESCE(agent.identifying ->> 'host.arch', agent.non_identifying ->> 'host.arch', '')] END
$$;

CREATE FUNCTION agent_tallies_note() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT AS $$
BEGIN
  IF (OLD.kind, OLD.credential, OLD.fleet_name, OLD.version, OLD.os_type, OLD.identifying, OLD.non_identifying)
    IS DISTINCT FROM
    (NEW.kind, NEW.credential, NEW.fleet_name, NEW.version, NEW.os_type, NEW.identifying, NEW.non_identifying) THEN
    PERFORM agent_tallies_move('platform', agent_platform(OLD), agent_platform(NEW)),
      agent_tallies_move('credential',
        CASE WHEN OLD.kind <> 'updater' THEN ARRAY[OLD.credential] END,
        CASE WHEN NEW.kind <> 'updater' THEN ARRAY[NEW.credential] END);
  END IF;
  RETURN NULL;
END
$$;
CREATE TRIGGER agent_tallies_note
  AFTER INSERT OR DELETE OR UPDATE OF kind, credential, fleet_name, version, os_type, identifying, non_identifying
  ON agents FOR EACH ROW EXECUTE FUNCTION agent_tallies_note();

CREATE FUNCTION agent_components_note() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT AS $$
DECLARE
  was text[];
  becomes text[];
BEGIN
  IF (OLD.fleet_name, OLD.assigned_config_hash) IS NOT DISTINCT FROM (NEW.fleet_name, NEW.assigned_config_hash) THEN
    RETURN NULL;
  END IF;
  SELECT ARRAY[fleet, components] INTO was FROM agent_components WHERE agent_id = OLD.id;
  SELECT ARRAY[NEW.fleet_name, components] INTO becomes FROM rendered_configs
    WHERE hash = NEW.assigned_config_hash AND components <> '' AND NEW.fleet_name IS NOT NULL;
  IF was IS DISTINCT FROM becomes THEN
    DELETE FROM agent_components WHERE agent_id = OLD.id;
    INSERT INTO agent_components SELECT NEW.id, becomes[1], becomes[2] WHERE becomes IS NOT NULL;
    PERFORM agent_tallies_move('components', was, becomes);
  END IF;
  RETURN NULL;
END
$$;
CREATE TRIGGER agent_components_note AFTER INSERT OR DELETE OR UPDATE OF fleet_name, assigned_config_hash
  ON agents FOR EACH ROW EXECUTE FUNCTION agent_components_note();

-- As AgentState.isTrouble.
CREATE FUNCTION collector_is_troubled(kind text, state text) RETURNS boolean LANGUAGE sql IMMUTABLE AS $$
  SELECT kind = 'collector' AND state NOT IN ('offline', 'waiting', 'applying', 'ok')
$$;

-- The table is nearly empty until a crowd comes, and a plan that is kept from then would read all of it.
CREATE FUNCTION troubled_collectors_note() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT
SET enable_seqscan = off AS $$
BEGIN
  IF (OLD.kind, OLD.state, OLD.cause, OLD.fleet, OLD.host_name)
    IS NOT DISTINCT FROM (NEW.kind, NEW.state, NEW.cause, NEW.fleet, NEW.host_name) THEN
    RETURN NULL;
  END IF;
  IF collector_is_troubled(OLD.kind, OLD.state) THEN
    DELETE FROM troubled_collectors WHERE agent_id = OLD.agent_id;
  END IF;
  IF collector_is_troubled(NEW.kind, NEW.state) THEN
    INSERT INTO troubled_collectors VALUES (NEW.agent_id, NEW.state, NEW.cause, NEW.fleet, NEW.host_name);
  END IF;
  RETURN NULL;
END
$$;
CREATE TRIGGER troubled_collectors_note AFTER INSERT OR DELETE OR UPDATE ON agent_listing
  FOR EACH ROW EXECUTE FUNCTION troubled_collectors_note();

CREATE FUNCTION agent_tallies_clear() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT AS $$
BEGIN
  TRUNCATE agent_tallies, agent_components, troubled_collectors;
  RETURN NULL;
END
$$;
CREATE TRIGGER agent_tallies_clear AFTER TRUNCATE ON agents
  FOR EACH STATEMENT EXECUTE FUNCTION agent_tallies_clear();

-- The triggers keep everybody from writing until the migration is committed.
INSERT INTO troubled_collectors
  SELECT agent_id, state, cause, fleet, host_name FROM agent_listing WHERE collector_is_troubled(kind, state);
INSERT INTO agent_components
  SELECT id, fleet_name, components FROM agents JOIN rendered_configs ON hash = assigned_config_hash
  WHERE fleet_name IS NOT NULL AND components <> '';
INSERT INTO agent_tallies
  SELECT subject, key, count(*) FROM (
    SELECT 'credential', ARRAY[credential] FROM agents WHERE kind <> 'updater'
    UNION ALL SELECT 'platform', agent_platform(agents) FROM agents
    UNION ALL SELECT 'components', ARRAY[fleet, components] FROM agent_components) AS agent (subject, key)
  WHERE key IS NOT NULL GROUP BY subject, key;
