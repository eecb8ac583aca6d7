-- PostgreSQL reads and plans the conditions of triggers, checks and functions in SQL anew for each statement, and
-- agents are written one a statement: that took longer than the writing. Now triggers name their columns, so that
-- other statements pass them by, and what is left is in PL/pgSQL, whose plans are kept.
-- Content counts how often it was stored, so that a crowd need not lock the one row that all of them report.
-- Rolling update: expand only. The triggers do what they did.
-- Compatibility level: unchanged

DROP TRIGGER agent_listing_description ON agents;
CREATE TRIGGER agent_listing_description
  AFTER UPDATE OF identifying, non_identifying, labels, host_name, kind, version, os_type ON agents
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
CREATE TRIGGER agent_listing_updater
  AFTER UPDATE OF linked_collector, update_state, health_cause ON agents
  FOR EACH ROW WHEN (
    OLD.linked_collector IS DISTINCT FROM NEW.linked_collector
    OR NEW.linked_collector IS NOT NULL
      AND (OLD.update_state <> NEW.update_state OR OLD.health_cause <> NEW.health_cause))
  EXECUTE FUNCTION agent_listing_updater();

CREATE OR REPLACE FUNCTION agent_listing_state() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT AS $$
BEGIN
  IF (OLD.online, OLD.healthy, OLD.fleet_name, OLD.config_sync, OLD.assignment_error, OLD.config_cause,
      OLD.health_cause)
    IS NOT DISTINCT FROM
    (NEW.online, NEW.healthy, NEW.fleet_name, NEW.config_sync, NEW.assignment_error, NEW.config_cause,
      NEW.health_cause) THEN
    RETURN NULL;
  END IF;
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
DROP TRIGGER agent_listing_state ON agents;
CREATE TRIGGER agent_listing_state
  AFTER UPDATE OF online, healthy, fleet_name, assigned_config_hash, desired_config_hash, failed_config_hash,
    remote_config_hash, remote_config_status, assignment_error, config_cause, health_cause ON agents
  FOR EACH ROW EXECUTE FUNCTION agent_listing_state();

CREATE OR REPLACE FUNCTION agent_listing_proof() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT AS $$
BEGIN
  IF agent_config_proof(OLD.config_proof, OLD.config_proof_offer, OLD.config_proof_report,
      OLD.desired_config_hash, OLD.effective_config_hash)
    = agent_config_proof(NEW.config_proof, NEW.config_proof_offer, NEW.config_proof_report,
      NEW.desired_config_hash, NEW.effective_config_hash) THEN
    RETURN NULL;
  END IF;
  UPDATE agent_listing SET
    config_proof = agent_config_proof(NEW.config_proof, NEW.config_proof_offer,
      NEW.config_proof_report, NEW.desired_config_hash, NEW.effective_config_hash)
  WHERE agent_id = NEW.id;
  RETURN NULL;
END
$$;
DROP TRIGGER agent_listing_proof ON agents;
CREATE TRIGGER agent_listing_proof
  AFTER UPDATE OF config_proof, config_proof_offer, config_proof_report, desired_config_hash,
    effective_config_hash ON agents
  FOR EACH ROW EXECUTE FUNCTION agent_listing_proof();

-- With any trigger before updates, each of them locks its row first and computes all generated columns again.
CREATE OR REPLACE FUNCTION agents_end_links() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT AS $$
BEGIN
  UPDATE agents SET linked_collector = NULL WHERE id = NEW.id AND linked_collector IS NOT NULL;
  UPDATE agents SET linked_collector = NULL WHERE linked_collector = NEW.id;
  RETURN NULL;
END
$$;
DROP TRIGGER agents_end_links ON agents;
CREATE TRIGGER agents_end_links AFTER UPDATE OF credential ON agents
  FOR EACH ROW WHEN (OLD.credential <> NEW.credential) EXECUTE FUNCTION agents_end_links();

CREATE OR REPLACE FUNCTION agent_counts_note() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT AS $$
BEGIN
  IF (OLD.state, OLD.cause, OLD.status, OLD.health, OLD.kind, OLD.version, OLD.fleet, OLD.config_sync,
      OLD.config_proof, OLD.updater, OLD.os_type, OLD.site_type, OLD.site_country)
    IS NOT DISTINCT FROM
    (NEW.state, NEW.cause, NEW.status, NEW.health, NEW.kind, NEW.version, NEW.fleet, NEW.config_sync,
      NEW.config_proof, NEW.updater, NEW.os_type, NEW.site_type, NEW.site_country) THEN
    RETURN NULL;
  END IF;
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
DROP TRIGGER agent_counts_change ON agent_listing;
CREATE TRIGGER agent_counts_change AFTER UPDATE ON agent_listing
  FOR EACH ROW EXECUTE FUNCTION agent_counts_note();

CREATE OR REPLACE FUNCTION agent_attribute_hashes(identifying jsonb, non_identifying jsonb) RETURNS bigint[]
LANGUAGE plpgsql IMMUTABLE PARALLEL SAFE AS $$
BEGIN
  RETURN (
    SELECT COALESCE(array_agg(DISTINCT hashtextextended(length(key) || ':' || key || value, 0)), '{}')
    FROM (SELECT key, value FROM jsonb_each_text(identifying)
      UNION ALL SELECT key, value FROM jsonb_each_text(non_identifying)) AS attribute
    WHERE value IS NOT NULL);
END
$$;

-- Of a name that is in both lists both values, because filters confirm by this text what a hash has found.
CREATE OR REPLACE FUNCTION agent_search_text(
  id uuid, host_name text, version text, identifying jsonb, non_identifying jsonb) RETURNS text
LANGUAGE plpgsql IMMUTABLE PARALLEL SAFE AS $$
BEGIN
  RETURN (
    SELECT lower(concat_ws(chr(1), id, host_name, version, string_agg(DISTINCT value, chr(1))))
    FROM (SELECT value FROM jsonb_each_text(identifying)
      UNION ALL SELECT value FROM jsonb_each_text(non_identifying)) AS attribute);
END
$$;
UPDATE agent_listing
SET search_text = agent_search_text(id, agents.host_name, agents.version, identifying, non_identifying)
FROM agents WHERE id = agent_id AND NOT (identifying || non_identifying) @> identifying;

CREATE FUNCTION agent_words_are_known(
  kind text, transport text, disconnect_cause text, remote_config_status text, config_proof text) RETURNS boolean
LANGUAGE plpgsql IMMUTABLE PARALLEL SAFE AS $$
BEGIN
  RETURN kind IN ('collector', 'updater', 'bridge', 'unknown')
    AND transport IN ('websocket', 'http')
    AND disconnect_cause IN ('agent', 'network', 'replica_stopped', 'replica_lost')
    AND remote_config_status IN ('unset', 'applied', 'applying', 'failed')
    AND config_proof IN ('unknown', 'verified', 'left_out', 'differs');
END
$$;
-- The rows that are there have passed the checks that go.
ALTER TABLE agents
  DROP CONSTRAINT agents_kind_check,
  DROP CONSTRAINT agents_transport_check,
  DROP CONSTRAINT agents_disconnect_cause_check,
  DROP CONSTRAINT agents_remote_config_status_check,
  DROP CONSTRAINT agents_config_proof_check,
  ADD CONSTRAINT agents_known_words
    CHECK (agent_words_are_known(kind, transport, disconnect_cause, remote_config_status, config_proof)) NOT VALID;

ALTER TABLE effective_configs ADD COLUMN times_stored bigint NOT NULL DEFAULT 1;
ALTER TABLE component_sets ADD COLUMN times_stored bigint NOT NULL DEFAULT 1;

-- No row gets as small as its target, so even hashes were moved out of it, and each was a look-up of its own.
ALTER TABLE agents
  ALTER identifying SET STORAGE MAIN,
  ALTER labels SET STORAGE MAIN,
  ALTER token_labels SET STORAGE MAIN,
  ALTER host_name SET STORAGE MAIN,
  ALTER credential SET STORAGE MAIN,
  ALTER replica SET STORAGE MAIN,
  ALTER fleet_name SET STORAGE MAIN,
  ALTER desired_fleet SET STORAGE MAIN,
  ALTER assigned_config_hash SET STORAGE MAIN,
  ALTER desired_config_hash SET STORAGE MAIN,
  ALTER failed_config_hash SET STORAGE MAIN,
  ALTER remote_config_hash SET STORAGE MAIN,
  ALTER effective_config_hash SET STORAGE MAIN,
  ALTER components_hash SET STORAGE MAIN,
  ALTER components_reported SET STORAGE MAIN,
  ALTER packages_hash SET STORAGE MAIN,
  ALTER config_proof_offer SET STORAGE MAIN,
  ALTER config_proof_report SET STORAGE MAIN,
  ALTER config_proof_paths SET STORAGE MAIN,
  ALTER health_cause SET STORAGE MAIN;
