-- When an agent that is online was heard last moves to a narrow table. To write it into the agent's row of two
-- kilobytes was most of what a fleet at rest cost, and to find silent agents read all those rows.
-- The time of an agent is the later of this one and agents.last_seen_at, where it goes when the agent goes offline.
-- Rolling update: expand only. While a replica of the version before is listed, times are written where it reads them.
-- Compatibility level: unchanged

-- Half of each page is for the next versions of its rows, so that the index is not written.
CREATE TABLE online_agents (
  agent_id uuid PRIMARY KEY REFERENCES agents ON DELETE CASCADE,
  heard_at timestamptz
) WITH (fillfactor = 50);
ALTER TABLE online_agents ALTER agent_id SET STATISTICS 20, ALTER heard_at SET STATISTICS 20;

-- The same as heartbeat_at where that was written by a version that knows online_agents.
ALTER TABLE replicas ADD COLUMN knew_online_agents_at timestamptz;

-- Here and below: the table is nearly empty until a crowd comes, and a plan that is kept from then would read all of it.
CREATE FUNCTION online_agents_note() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT
SET enable_seqscan = off AS $$
DECLARE
  heard timestamptz;
BEGIN
  IF NEW.online AND OLD.online IS NOT TRUE THEN
    INSERT INTO online_agents VALUES (NEW.id, NEW.last_seen_at);
  ELSIF OLD.online AND NOT NEW.online THEN
    DELETE FROM online_agents WHERE agent_id = NEW.id RETURNING heard_at INTO heard;
    -- A replica of the version before has not taken it over, or it came after the statement had begun.
    IF heard > COALESCE(NEW.last_seen_at, '-infinity') THEN
      UPDATE agents SET last_seen_at = heard WHERE id = NEW.id;
    END IF;
  END IF;
  RETURN NULL;
END
$$;
CREATE TRIGGER online_agents_note AFTER INSERT OR UPDATE OF online ON agents
  FOR EACH ROW EXECUTE FUNCTION online_agents_note();

CREATE FUNCTION online_agent_heard_at(id uuid) RETURNS timestamptz LANGUAGE plpgsql STABLE SET search_path FROM CURRENT
SET enable_seqscan = off AS $$
BEGIN
  RETURN (SELECT heard_at FROM online_agents WHERE agent_id = id);
END
$$;

-- Waits for nobody. Returns the agents whose time it did not store.
CREATE FUNCTION online_agents_hear(ids uuid[], times timestamptz[]) RETURNS SETOF uuid
LANGUAGE plpgsql SET search_path FROM CURRENT
SET enable_seqscan = off SET enable_hashjoin = off SET enable_mergejoin = off SET enable_material = off AS $$
BEGIN
  RETURN QUERY
    WITH heard AS MATERIALIZED (
      SELECT at, (SELECT ctid FROM online_agents WHERE agent_id = pair.id FOR NO KEY UPDATE SKIP LOCKED) AS place
      FROM unnest(ids, times) AS pair (id, at)),
    stored AS (
      UPDATE online_agents SET heard_at = GREATEST(heard_at, heard.at) FROM heard
      WHERE online_agents.ctid = heard.place RETURNING agent_id)
    SELECT unnest(ids) EXCEPT SELECT agent_id FROM stored;
END
$$;

-- The trigger keeps everybody from writing until the migration is committed.
INSERT INTO online_agents SELECT id, last_seen_at FROM agents WHERE online;
