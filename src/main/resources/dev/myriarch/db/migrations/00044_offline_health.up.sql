-- The health of an offline agent is unknown in lists, filters and counts. Table agents keeps its last report, from which
-- the listing follows again when the agent is online.
-- Rolling update: expand only. The version before reads the same columns with the same values in them.
-- Compatibility level: unchanged

CREATE FUNCTION agent_listing_offline_health() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  NEW.health := 'unknown';
  RETURN NEW;
END
$$;
CREATE TRIGGER agent_listing_offline_health BEFORE INSERT OR UPDATE OF status, health ON agent_listing
  FOR EACH ROW WHEN (NEW.status = 'offline' AND NEW.health <> 'unknown')
  EXECUTE FUNCTION agent_listing_offline_health();

UPDATE agent_listing SET health = 'unknown' WHERE status = 'offline' AND health <> 'unknown';
