DROP FUNCTION agents_changed, agents_follow, agent_listing_follow CASCADE;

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
CREATE TRIGGER agent_listing_proof
  AFTER UPDATE OF config_proof, config_proof_offer, config_proof_report, desired_config_hash,
    effective_config_hash ON agents
  FOR EACH ROW EXECUTE FUNCTION agent_listing_proof();

DROP TRIGGER rollout_news_note ON agents;
CREATE TRIGGER rollout_news_note
  AFTER DELETE OR UPDATE OF fleet_name, online, connected_at, disconnected_at, disconnect_cause, assigned_config_hash,
    desired_config_hash, failed_config_hash, assignment_error, version, remote_config_hash, remote_config_status,
    remote_config_error, remote_config_at, healthy, health, health_at, config_proof, config_proof_offer,
    config_proof_report, config_proof_paths, effective_config_hash, identifying, non_identifying, labels
  ON agents FOR EACH ROW EXECUTE FUNCTION rollout_news_note();

CREATE TRIGGER agent_counts_change AFTER UPDATE ON agent_listing
  FOR EACH ROW EXECUTE FUNCTION agent_counts_note();
DROP TRIGGER troubled_collectors_note ON agent_listing;
CREATE TRIGGER troubled_collectors_note AFTER INSERT OR DELETE OR UPDATE ON agent_listing
  FOR EACH ROW EXECUTE FUNCTION troubled_collectors_note();
