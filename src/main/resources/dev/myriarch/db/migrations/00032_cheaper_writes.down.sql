ALTER TABLE effective_configs DROP COLUMN times_stored;
ALTER TABLE component_sets DROP COLUMN times_stored;

ALTER TABLE agents
  DROP CONSTRAINT agents_known_words,
  ADD CHECK (kind IN ('collector', 'updater', 'bridge', 'unknown')),
  ADD CHECK (transport IN ('websocket', 'http')),
  ADD CHECK (disconnect_cause IN ('agent', 'network', 'replica_stopped', 'replica_lost')),
  ADD CHECK (remote_config_status IN ('unset', 'applied', 'applying', 'failed')),
  ADD CHECK (config_proof IN ('unknown', 'verified', 'left_out', 'differs'));
DROP FUNCTION agent_words_are_known;

CREATE OR REPLACE FUNCTION agent_listing_state() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT AS $$
BEGIN
  UPDATE agent_listing SET
    status = CASE WHEN NEW.online THEN 'online' ELSE 'offline' END,
    health = CASE WHEN NEW.healthy IS NULL THEN 'unknown' WHEN NEW.healthy THEN 'healthy'
      ELSE 'unhealthy' END,
    fleet = COALESCE(NEW.fleet_name, ''),
    config_sync = NEW.config_sync,
    assignment_error = NEW.assignment_error,
    config_cause = NEW.config_cause,
    health_cause = NEW.health_cause
  WHERE agent_id = NEW.id;
  RETURN NULL;
END
$$;

CREATE OR REPLACE FUNCTION agent_listing_proof() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT AS $$
BEGIN
  UPDATE agent_listing SET
    config_proof = agent_config_proof(NEW.config_proof, NEW.config_proof_offer,
      NEW.config_proof_report, NEW.desired_config_hash, NEW.effective_config_hash)
  WHERE agent_id = NEW.id;
  RETURN NULL;
END
$$;

CREATE OR REPLACE FUNCTION agents_end_links() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT AS $$
BEGIN
  NEW.linked_collector := NULL;
  UPDATE agents SET linked_collector = NULL WHERE linked_collector = NEW.id;
  RETURN NEW;
END
$$;

CREATE OR REPLACE FUNCTION agent_counts_note() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT AS $$
BEGIN
  IF TG_OP <> 'INSERT' THEN
    INSERT INTO agent_counts VALUES (
      OLD.state, OLD.cause, OLD.status, OLD.health, OLD.kind, OLD.version, OLD.fleet, OLD.config_sync,
      OLD.config_proof, OLD.updater, OLD.os_type, OLD.site_type, OLD.site_country, -1);
  END IF;
  IF TG_OP <> 'DELETE' THEN
    INSERT INTO agent_counts VALUES (
      NEW.state, NEW.cause, NEW.status, NEW.health, NEW.kind, NEW.version, NEW.fleet, NEW.config_sync,
      NEW.config_proof, NEW.updater, NEW.os_type, NEW.site_type, NEW.site_country, 1);
  END IF;
  RETURN NULL;
END
$$;

CREATE OR REPLACE FUNCTION agent_attribute_hashes(identifying jsonb, non_identifying jsonb) RETURNS bigint[]
LANGUAGE sql IMMUTABLE PARALLEL SAFE AS $$
  SELECT COALESCE(array_agg(DISTINCT hashtextextended(length(key) || ':' || key || value, 0)), '{}')
  FROM (SELECT key, value FROM jsonb_each_text(identifying)
    UNION ALL SELECT key, value FROM jsonb_each_text(non_identifying)) AS attribute
  WHERE value IS NOT NULL
$$;

CREATE OR REPLACE FUNCTION agent_search_text(
  id uuid, host_name text, version text, identifying jsonb, non_identifying jsonb) RETURNS text
LANGUAGE sql IMMUTABLE PARALLEL SAFE AS $$
  SELECT lower(concat_ws(chr(1), id, host_name, version,
    (SELECT string_agg(DISTINCT value, chr(1)) FROM jsonb_each_text(identifying || non_identifying))))
$$;

DROP TRIGGER agent_listing_description ON agents;
CREATE TRIGGER agent_listing_description AFTER UPDATE ON agents
  FOR EACH ROW WHEN (
    OLD.identifying IS DISTINCT FROM NEW.identifying
    OR OLD.non_identifying IS DISTINCT FROM NEW.non_identifying
    OR OLD.labels IS DISTINCT FROM NEW.labels
    OR OLD.host_name IS DISTINCT FROM NEW.host_name
    OR OLD.kind IS DISTINCT FROM NEW.kind
    OR OLD.version IS DISTINCT FROM NEW.version
    OR OLD.os_type IS DISTINCT FROM NEW.os_type)
  EXECUTE FUNCTION agent_listing_description();

DROP TRIGGER agent_listing_updater ON agents;
CREATE TRIGGER agent_listing_updater AFTER UPDATE ON agents
  FOR EACH ROW WHEN (
    OLD.linked_collector IS DISTINCT FROM NEW.linked_collector
    OR NEW.linked_collector IS NOT NULL
      AND (OLD.update_state <> NEW.update_state OR OLD.health_cause <> NEW.health_cause))
  EXECUTE FUNCTION agent_listing_updater();

DROP TRIGGER agent_listing_state ON agents;
CREATE TRIGGER agent_listing_state AFTER UPDATE ON agents
  FOR EACH ROW WHEN (
    OLD.online IS DISTINCT FROM NEW.online
    OR OLD.healthy IS DISTINCT FROM NEW.healthy
    OR OLD.fleet_name IS DISTINCT FROM NEW.fleet_name
    OR OLD.config_sync IS DISTINCT FROM NEW.config_sync
    OR OLD.assignment_error IS DISTINCT FROM NEW.assignment_error
    OR OLD.config_cause IS DISTINCT FROM NEW.config_cause
    OR OLD.health_cause IS DISTINCT FROM NEW.health_cause)
  EXECUTE FUNCTION agent_listing_state();

DROP TRIGGER agent_listing_proof ON agents;
CREATE TRIGGER agent_listing_proof AFTER UPDATE ON agents
  FOR EACH ROW WHEN (
    agent_config_proof(OLD.config_proof, OLD.config_proof_offer, OLD.config_proof_report,
      OLD.desired_config_hash, OLD.effective_config_hash)
    <> agent_config_proof(NEW.config_proof, NEW.config_proof_offer, NEW.config_proof_report,
      NEW.desired_config_hash, NEW.effective_config_hash))
  EXECUTE FUNCTION agent_listing_proof();

DROP TRIGGER agents_end_links ON agents;
CREATE TRIGGER agents_end_links BEFORE UPDATE ON agents
  FOR EACH ROW WHEN (OLD.credential IS DISTINCT FROM NEW.credential)
  EXECUTE FUNCTION agents_end_links();

DROP TRIGGER agent_counts_change ON agent_listing;
CREATE TRIGGER agent_counts_change AFTER UPDATE ON agent_listing
  FOR EACH ROW WHEN (
    (OLD.state, OLD.cause, OLD.status, OLD.health, OLD.kind, OLD.version, OLD.fleet, OLD.config_sync,
      OLD.config_proof, OLD.updater, OLD.os_type, OLD.site_type, OLD.site_country)
    IS DISTINCT FROM
    (NEW.state, NEW.cause, NEW.status, NEW.health, NEW.kind, NEW.version, NEW.fleet, NEW.config_sync,
      NEW.config_proof, NEW.updater, NEW.os_type, NEW.site_type, NEW.site_country))
  EXECUTE FUNCTION agent_counts_note();

ALTER TABLE agents
  ALTER identifying SET STORAGE EXTENDED,
  ALTER labels SET STORAGE EXTENDED,
  ALTER token_labels SET STORAGE EXTENDED,
  ALTER host_name SET STORAGE EXTENDED,
  ALTER credential SET STORAGE EXTENDED,
  ALTER replica SET STORAGE EXTENDED,
  ALTER fleet_name SET STORAGE EXTENDED,
  ALTER desired_fleet SET STORAGE EXTENDED,
  ALTER assigned_config_hash SET STORAGE EXTENDED,
  ALTER desired_config_hash SET STORAGE EXTENDED,
  ALTER failed_config_hash SET STORAGE EXTENDED,
  ALTER remote_config_hash SET STORAGE EXTENDED,
  ALTER effective_config_hash SET STORAGE EXTENDED,
  ALTER components_hash SET STORAGE EXTENDED,
  ALTER components_reported SET STORAGE EXTENDED,
  ALTER packages_hash SET STORAGE EXTENDED,
  ALTER config_proof_offer SET STORAGE EXTENDED,
  ALTER config_proof_report SET STORAGE EXTENDED,
  ALTER config_proof_paths SET STORAGE EXTENDED,
  ALTER health_cause SET STORAGE EXTENDED;
