-- Test data: every key and token in it is a test key.





CREATE FUNCTION public.agent_attribute_hash(name text, value text) RETURNS bigint
    LANGUAGE sql IMMUTABLE PARALLEL SAFE
    AS $$
  SELECT hashtextextended(length(name) || ':' || name || value, 0)
$$;

CREATE FUNCTION public.agent_attribute_hashes(identifying jsonb, non_identifying jsonb) RETURNS bigint[]
    LANGUAGE plpgsql IMMUTABLE PARALLEL SAFE
    AS $$
BEGIN
  RETURN (
    SELECT COALESCE(array_agg(DISTINCT hashtextextended(length(key) || ':' || key || value, 0)), '{}')
    FROM (SELECT key, value FROM jsonb_each_text(identifying)
      UNION ALL SELECT key, value FROM jsonb_each_text(non_identifying)) AS attribute
    WHERE value IS NOT NULL);
END
$$;

CREATE FUNCTION public.agent_components_note() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO '$user', 'public'
    AS $$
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

CREATE FUNCTION public.agent_config_proof(proof text, offer text, report text, desired text, effective text) RETURNS text
    LANGUAGE sql IMMUTABLE PARALLEL SAFE
    AS $$
  SELECT CASE WHEN offer = desired AND report = effective THEN proof ELSE 'unknown' END
$$;

CREATE FUNCTION public.agent_counts_clear() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO '$user', 'public'
    AS $$
BEGIN
  TRUNCATE agent_counts;
  RETURN NULL;
END
$$;

CREATE FUNCTION public.agent_counts_note() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO '$user', 'public'
    AS $$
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

CREATE TABLE public.agent_dropping (
    agent_id uuid NOT NULL,
    since timestamp with time zone NOT NULL,
    component_kind text NOT NULL,
    component_id text NOT NULL,
    signal text NOT NULL,
    reason text NOT NULL
);

CREATE FUNCTION public.agent_flow_cause(dropping public.agent_dropping) RETURNS text
    LANGUAGE sql IMMUTABLE
    AS $$
  SELECT dropping.component_id || ': ' || CASE dropping.reason
    WHEN 'export_failed' THEN 'exports of ' || dropping.signal || ' are failing'
    WHEN 'queue_stalled' THEN dropping.signal || ' are queued and nothing is sent'
    ELSE dropping.signal || ' are being refused' END
$$;

CREATE FUNCTION public.agent_health_state(status text, health text) RETURNS text
    LANGUAGE sql IMMUTABLE PARALLEL SAFE
    AS $$
  SELECT CASE status WHEN 'offline' THEN 'offline' ELSE health END
$$;

CREATE FUNCTION public.agent_listing_add() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO '$user', 'public'
    AS $$
BEGIN
  INSERT INTO agent_listing VALUES (
    NEW.id, NEW.host_name,
    CASE WHEN NEW.online THEN 'online' ELSE 'offline' END,
    CASE WHEN NEW.healthy IS NULL THEN 'unknown' WHEN NEW.healthy THEN 'healthy' ELSE 'unhealthy' END,
    NEW.kind, NEW.version, COALESCE(NEW.fleet_name, ''), NEW.config_sync, NEW.os_type,
    NEW.site_type, NEW.site_country,
    agent_attribute_hashes(NEW.identifying, NEW.non_identifying), NEW.labels,
    agent_search_text(
      NEW.id, NEW.host_name, NEW.version, NEW.identifying, NEW.non_identifying));
  RETURN NULL;
END
$$;

CREATE FUNCTION public.agent_listing_description() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO '$user', 'public'
    AS $$
BEGIN
  UPDATE agent_listing SET
    host_name = NEW.host_name,
    kind = NEW.kind,
    version = NEW.version,
    os_type = NEW.os_type,
    site_type = NEW.site_type,
    site_country = NEW.site_country,
    attribute_hashes = agent_attribute_hashes(NEW.identifying, NEW.non_identifying),
    labels = NEW.labels,
    search_text = agent_search_text(
      NEW.id, NEW.host_name, NEW.version, NEW.identifying, NEW.non_identifying)
  WHERE agent_id = NEW.id;
  RETURN NULL;
END
$$;

CREATE FUNCTION public.agent_listing_flow() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO '$user', 'public'
    SET enable_seqscan TO 'off'
    AS $$
BEGIN
  UPDATE agent_listing SET flow_cause = COALESCE(agent_flow_cause(NEW), '')
  WHERE agent_id = COALESCE(NEW.agent_id, OLD.agent_id);
  RETURN NULL;
END
$$;

CREATE FUNCTION public.agent_listing_follow() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO '$user', 'public'
    SET enable_seqscan TO 'off'
    AS $$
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

CREATE FUNCTION public.agent_listing_offline_health() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
BEGIN
  NEW.health := 'unknown';
  RETURN NEW;
END
$$;

CREATE FUNCTION public.agent_listing_read_updaters(collectors uuid[]) RETURNS void
    LANGUAGE plpgsql
    SET search_path TO '$user', 'public'
    AS $$
BEGIN
  UPDATE agent_listing SET updater = latest.state, update_cause = latest.cause
  FROM (
    SELECT collector.id,
      CASE WHEN linked.id IS NULL THEN 'none'
        WHEN linked.update_state IN ('', 'succeeded') OR linked.abandoned THEN 'ready'
        ELSE linked.update_state END AS state,
      CASE WHEN linked.update_state IN ('failed', 'rolled_back') AND NOT linked.abandoned THEN linked.health_cause
        ELSE '' END AS cause
    FROM unnest(collectors) AS collector (id)
    LEFT JOIN LATERAL (
      SELECT updater.id, update_state, health_cause,
        -- Not if the rollback failed too, or if the attempt was for this version of another distribution.
        CASE WHEN update_state IN ('failed', 'rolled_back') AND healthy THEN EXISTS (
          SELECT FROM agents own WHERE own.id = collector.id AND own.version = own.target_version
            AND 'v' || own.version <> updater.health #>> '{components,dev.myriarch.update,components,version,status}')
          ELSE false END AS abandoned
      FROM agents updater
      WHERE linked_collector = collector.id
      ORDER BY online DESC, connected_at DESC NULLS LAST, updater.id LIMIT 1) AS linked ON true
  ) AS latest
  WHERE agent_id = latest.id
    AND (updater, update_cause) IS DISTINCT FROM (latest.state, latest.cause);
END
$$;

CREATE FUNCTION public.agent_listing_standing() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
BEGIN
  -- A collector that crashed keeps its error as health_cause while it starts again.
  IF NEW.kind = 'collector' AND NEW.health IN ('unhealthy', 'starting') AND NEW.health_cause = 'starting' THEN
    NEW.starting_since := COALESCE(NEW.starting_since, now());
    NEW.health := CASE WHEN isfinite(NEW.starting_since) THEN 'starting' ELSE 'unhealthy' END;
  ELSE
    NEW.starting_since := NULL;
    NEW.health := CASE
      WHEN NEW.health = 'starting' THEN 'unhealthy'
      WHEN NEW.health NOT IN ('healthy', 'dropping_data') THEN NEW.health
      WHEN NEW.flow_cause <> '' THEN 'dropping_data'
      ELSE 'healthy' END;
  END IF;
  -- The same order as AgentState: of all that is true, what matters most.
  NEW.state := CASE
    WHEN NEW.config_sync = 'failed' THEN 'config_failed'
    WHEN NEW.kind = 'collector' AND NEW.assignment_error <> '' THEN
      CASE WHEN NEW.fleet = '' THEN 'several_fleets' ELSE 'config_error' END
    WHEN NEW.status = 'offline' THEN 'offline'
    WHEN NEW.kind = 'collector' AND NEW.fleet = '' THEN 'no_fleet'
    WHEN NEW.health IN ('unhealthy', 'dropping_data') THEN 'unhealthy'
    WHEN NEW.updater IN ('failed', 'rolled_back') THEN 'update_failed'
    WHEN NEW.config_proof = 'differs' THEN 'config_differs'
    WHEN NEW.config_sync = 'drift' THEN 'waiting'
    WHEN NEW.config_sync = 'pending' OR NEW.health = 'starting' THEN 'applying'
    ELSE 'ok' END;
  NEW.cause := CASE NEW.state
    WHEN 'config_failed' THEN NEW.config_cause
    WHEN 'several_fleets' THEN NEW.assignment_error
    WHEN 'config_error' THEN NEW.assignment_error
    WHEN 'unhealthy' THEN CASE
      WHEN NEW.health = 'dropping_data' THEN NEW.flow_cause
      WHEN NEW.starting_since IS NOT NULL THEN 'did not start (no error reported)'
      ELSE NEW.health_cause END
    WHEN 'update_failed' THEN NEW.update_cause
    ELSE '' END;
  RETURN NEW;
END
$$;

CREATE FUNCTION public.agent_listing_target() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO '$user', 'public'
    SET enable_seqscan TO 'off'
    AS $$
BEGIN
  IF EXISTS (SELECT FROM agents WHERE linked_collector = NEW.id AND update_state IN ('failed', 'rolled_back')) THEN
    PERFORM agent_listing_read_updaters(ARRAY[NEW.id]);
  END IF;
  RETURN NULL;
END
$$;

CREATE FUNCTION public.agent_listing_updater() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO '$user', 'public'
    AS $$
BEGIN
  PERFORM agent_listing_read_updaters(ARRAY[OLD.linked_collector, NEW.linked_collector]);
  RETURN NULL;
END
$$;

CREATE TABLE public.agents (
    id uuid NOT NULL,
    kind text NOT NULL,
    identifying jsonb DEFAULT '{}'::jsonb NOT NULL,
    non_identifying jsonb DEFAULT '{}'::jsonb NOT NULL,
    token_labels jsonb DEFAULT '{}'::jsonb NOT NULL,
    labels jsonb DEFAULT '{}'::jsonb NOT NULL,
    capabilities bigint DEFAULT 0 NOT NULL,
    host_name text DEFAULT ''::text NOT NULL,
    service_name text DEFAULT ''::text NOT NULL,
    version text DEFAULT ''::text NOT NULL,
    version_major integer,
    version_minor integer,
    version_patch integer,
    os_type text DEFAULT ''::text NOT NULL,
    credential text DEFAULT ''::text NOT NULL,
    online boolean DEFAULT false NOT NULL,
    replica text,
    transport text,
    remote_address text,
    connected_at timestamp with time zone,
    disconnected_at timestamp with time zone,
    disconnect_cause text,
    last_seen_at timestamp with time zone,
    healthy boolean,
    health jsonb,
    health_at timestamp with time zone,
    effective_config_hash text,
    effective_config_at timestamp with time zone,
    components_hash text,
    remote_config_hash text,
    remote_config_status text DEFAULT 'unset'::text NOT NULL,
    remote_config_error text DEFAULT ''::text NOT NULL,
    remote_config_at timestamp with time zone,
    fleet_name text,
    assigned_config_hash text,
    desired_config_hash text,
    failed_config_hash text,
    target_version text,
    assignment_error text DEFAULT ''::text NOT NULL,
    assigned_at timestamp with time zone,
    config_sync text GENERATED ALWAYS AS (
CASE
    WHEN ((assigned_config_hash IS NULL) AND (desired_config_hash IS NULL)) THEN 'none'::text
    WHEN ((desired_config_hash IS NOT NULL) AND (failed_config_hash = desired_config_hash)) THEN 'failed'::text
    WHEN (assigned_config_hash IS DISTINCT FROM desired_config_hash) THEN 'drift'::text
    WHEN ((remote_config_hash = desired_config_hash) AND (remote_config_status = 'applied'::text)) THEN 'in_sync'::text
    ELSE 'pending'::text
END) STORED NOT NULL,
    created_at timestamp with time zone NOT NULL,
    updated_at timestamp with time zone NOT NULL,
    components_reported text,
    site_type text GENERATED ALWAYS AS ("left"(COALESCE((identifying ->> 'site.type'::text), (non_identifying ->> 'site.type'::text), ''::text), 255)) STORED NOT NULL,
    site_country text GENERATED ALWAYS AS ("left"(COALESCE((identifying ->> 'site.country'::text), (non_identifying ->> 'site.country'::text), ''::text), 255)) STORED NOT NULL,
    linked_collector uuid,
    package_statuses jsonb,
    packages_hash text,
    restart_requested_at timestamp with time zone,
    resync_requested_at timestamp with time zone,
    conflict_at timestamp with time zone,
    conflict_count integer DEFAULT 0 NOT NULL,
    conflict_reason text DEFAULT ''::text NOT NULL,
    config_proof text DEFAULT 'unknown'::text NOT NULL,
    config_proof_offer text,
    config_proof_report text,
    config_proof_paths jsonb DEFAULT '{}'::jsonb NOT NULL,
    link_refusal text DEFAULT ''::text NOT NULL,
    failures_count_from timestamp with time zone,
    desired_fleet text,
    connection_id uuid,
    disconnect_reason text DEFAULT ''::text NOT NULL,
    packages_at timestamp with time zone,
    config_cause text DEFAULT ''::text NOT NULL,
    health_cause text DEFAULT ''::text NOT NULL,
    update_state text DEFAULT ''::text NOT NULL,
    failed_config_error text DEFAULT ''::text NOT NULL,
    failed_config_at timestamp with time zone,
    fault_at timestamp with time zone,
    fault_cause text DEFAULT ''::text NOT NULL,
    long_gap_ended_at timestamp with time zone,
    process_changed_at timestamp with time zone,
    restarted_at timestamp with time zone,
    short_runs integer DEFAULT 0 NOT NULL,
    bridged_versions jsonb,
    temporary_change uuid
)
WITH (fillfactor='80', toast_tuple_target='512');
ALTER TABLE ONLY public.agents ALTER COLUMN id SET STATISTICS 20;
ALTER TABLE ONLY public.agents ALTER COLUMN kind SET STATISTICS 20;
ALTER TABLE ONLY public.agents ALTER COLUMN identifying SET STATISTICS 0;
ALTER TABLE ONLY public.agents ALTER COLUMN identifying SET STORAGE MAIN;
ALTER TABLE ONLY public.agents ALTER COLUMN non_identifying SET STATISTICS 0;
ALTER TABLE ONLY public.agents ALTER COLUMN token_labels SET STATISTICS 0;
ALTER TABLE ONLY public.agents ALTER COLUMN token_labels SET STORAGE MAIN;
ALTER TABLE ONLY public.agents ALTER COLUMN labels SET STATISTICS 0;
ALTER TABLE ONLY public.agents ALTER COLUMN labels SET STORAGE MAIN;
ALTER TABLE ONLY public.agents ALTER COLUMN capabilities SET STATISTICS 20;
ALTER TABLE ONLY public.agents ALTER COLUMN host_name SET STATISTICS 20;
ALTER TABLE ONLY public.agents ALTER COLUMN host_name SET STORAGE MAIN;
ALTER TABLE ONLY public.agents ALTER COLUMN service_name SET STATISTICS 20;
ALTER TABLE ONLY public.agents ALTER COLUMN version SET STATISTICS 20;
ALTER TABLE ONLY public.agents ALTER COLUMN version_major SET STATISTICS 20;
ALTER TABLE ONLY public.agents ALTER COLUMN version_minor SET STATISTICS 20;
ALTER TABLE ONLY public.agents ALTER COLUMN version_patch SET STATISTICS 20;
ALTER TABLE ONLY public.agents ALTER COLUMN os_type SET STATISTICS 20;
ALTER TABLE ONLY public.agents ALTER COLUMN credential SET STATISTICS 20;
ALTER TABLE ONLY public.agents ALTER COLUMN credential SET STORAGE MAIN;
ALTER TABLE ONLY public.agents ALTER COLUMN online SET STATISTICS 20;
ALTER TABLE ONLY public.agents ALTER COLUMN replica SET STATISTICS 20;
ALTER TABLE ONLY public.agents ALTER COLUMN replica SET STORAGE MAIN;
ALTER TABLE ONLY public.agents ALTER COLUMN transport SET STATISTICS 20;
ALTER TABLE ONLY public.agents ALTER COLUMN remote_address SET STATISTICS 20;
ALTER TABLE ONLY public.agents ALTER COLUMN connected_at SET STATISTICS 20;
ALTER TABLE ONLY public.agents ALTER COLUMN disconnected_at SET STATISTICS 20;
ALTER TABLE ONLY public.agents ALTER COLUMN disconnect_cause SET STATISTICS 20;
ALTER TABLE ONLY public.agents ALTER COLUMN last_seen_at SET STATISTICS 20;
ALTER TABLE ONLY public.agents ALTER COLUMN healthy SET STATISTICS 20;
ALTER TABLE ONLY public.agents ALTER COLUMN health SET STATISTICS 0;
ALTER TABLE ONLY public.agents ALTER COLUMN health_at SET STATISTICS 20;
ALTER TABLE ONLY public.agents ALTER COLUMN effective_config_hash SET STATISTICS 20;
ALTER TABLE ONLY public.agents ALTER COLUMN effective_config_hash SET STORAGE MAIN;
ALTER TABLE ONLY public.agents ALTER COLUMN effective_config_at SET STATISTICS 20;
ALTER TABLE ONLY public.agents ALTER COLUMN components_hash SET STATISTICS 20;
ALTER TABLE ONLY public.agents ALTER COLUMN components_hash SET STORAGE MAIN;
ALTER TABLE ONLY public.agents ALTER COLUMN remote_config_hash SET STATISTICS 20;
ALTER TABLE ONLY public.agents ALTER COLUMN remote_config_hash SET STORAGE MAIN;
ALTER TABLE ONLY public.agents ALTER COLUMN remote_config_status SET STATISTICS 20;
ALTER TABLE ONLY public.agents ALTER COLUMN remote_config_error SET STATISTICS 20;
ALTER TABLE ONLY public.agents ALTER COLUMN remote_config_at SET STATISTICS 20;
ALTER TABLE ONLY public.agents ALTER COLUMN fleet_name SET STATISTICS 20;
ALTER TABLE ONLY public.agents ALTER COLUMN fleet_name SET STORAGE MAIN;
ALTER TABLE ONLY public.agents ALTER COLUMN assigned_config_hash SET STATISTICS 20;
ALTER TABLE ONLY public.agents ALTER COLUMN assigned_config_hash SET STORAGE MAIN;
ALTER TABLE ONLY public.agents ALTER COLUMN desired_config_hash SET STATISTICS 20;
ALTER TABLE ONLY public.agents ALTER COLUMN desired_config_hash SET STORAGE MAIN;
ALTER TABLE ONLY public.agents ALTER COLUMN failed_config_hash SET STATISTICS 20;
ALTER TABLE ONLY public.agents ALTER COLUMN failed_config_hash SET STORAGE MAIN;
ALTER TABLE ONLY public.agents ALTER COLUMN target_version SET STATISTICS 20;
ALTER TABLE ONLY public.agents ALTER COLUMN assignment_error SET STATISTICS 20;
ALTER TABLE ONLY public.agents ALTER COLUMN assigned_at SET STATISTICS 20;
ALTER TABLE ONLY public.agents ALTER COLUMN config_sync SET STATISTICS 20;
ALTER TABLE ONLY public.agents ALTER COLUMN created_at SET STATISTICS 20;
ALTER TABLE ONLY public.agents ALTER COLUMN updated_at SET STATISTICS 20;
ALTER TABLE ONLY public.agents ALTER COLUMN components_reported SET STATISTICS 20;
ALTER TABLE ONLY public.agents ALTER COLUMN components_reported SET STORAGE MAIN;
ALTER TABLE ONLY public.agents ALTER COLUMN site_type SET STATISTICS 20;
ALTER TABLE ONLY public.agents ALTER COLUMN site_country SET STATISTICS 20;
ALTER TABLE ONLY public.agents ALTER COLUMN linked_collector SET STATISTICS 20;
ALTER TABLE ONLY public.agents ALTER COLUMN package_statuses SET STATISTICS 0;
ALTER TABLE ONLY public.agents ALTER COLUMN packages_hash SET STATISTICS 20;
ALTER TABLE ONLY public.agents ALTER COLUMN packages_hash SET STORAGE MAIN;
ALTER TABLE ONLY public.agents ALTER COLUMN restart_requested_at SET STATISTICS 20;
ALTER TABLE ONLY public.agents ALTER COLUMN resync_requested_at SET STATISTICS 20;
ALTER TABLE ONLY public.agents ALTER COLUMN conflict_at SET STATISTICS 20;
ALTER TABLE ONLY public.agents ALTER COLUMN conflict_count SET STATISTICS 20;
ALTER TABLE ONLY public.agents ALTER COLUMN conflict_reason SET STATISTICS 20;
ALTER TABLE ONLY public.agents ALTER COLUMN config_proof SET STATISTICS 20;
ALTER TABLE ONLY public.agents ALTER COLUMN config_proof_offer SET STATISTICS 20;
ALTER TABLE ONLY public.agents ALTER COLUMN config_proof_offer SET STORAGE MAIN;
ALTER TABLE ONLY public.agents ALTER COLUMN config_proof_report SET STATISTICS 20;
ALTER TABLE ONLY public.agents ALTER COLUMN config_proof_report SET STORAGE MAIN;
ALTER TABLE ONLY public.agents ALTER COLUMN config_proof_paths SET STATISTICS 0;
ALTER TABLE ONLY public.agents ALTER COLUMN config_proof_paths SET STORAGE MAIN;
ALTER TABLE ONLY public.agents ALTER COLUMN link_refusal SET STATISTICS 20;
ALTER TABLE ONLY public.agents ALTER COLUMN failures_count_from SET STATISTICS 20;
ALTER TABLE ONLY public.agents ALTER COLUMN desired_fleet SET STATISTICS 20;
ALTER TABLE ONLY public.agents ALTER COLUMN desired_fleet SET STORAGE MAIN;
ALTER TABLE ONLY public.agents ALTER COLUMN connection_id SET STATISTICS 20;
ALTER TABLE ONLY public.agents ALTER COLUMN disconnect_reason SET STATISTICS 20;
ALTER TABLE ONLY public.agents ALTER COLUMN packages_at SET STATISTICS 20;
ALTER TABLE ONLY public.agents ALTER COLUMN config_cause SET STATISTICS 20;
ALTER TABLE ONLY public.agents ALTER COLUMN health_cause SET STATISTICS 20;
ALTER TABLE ONLY public.agents ALTER COLUMN health_cause SET STORAGE MAIN;
ALTER TABLE ONLY public.agents ALTER COLUMN update_state SET STATISTICS 20;
ALTER TABLE ONLY public.agents ALTER COLUMN failed_config_error SET STATISTICS 20;
ALTER TABLE ONLY public.agents ALTER COLUMN failed_config_at SET STATISTICS 20;
ALTER TABLE ONLY public.agents ALTER COLUMN fault_at SET STATISTICS 20;
ALTER TABLE ONLY public.agents ALTER COLUMN fault_cause SET STATISTICS 20;
ALTER TABLE ONLY public.agents ALTER COLUMN long_gap_ended_at SET STATISTICS 20;
ALTER TABLE ONLY public.agents ALTER COLUMN process_changed_at SET STATISTICS 20;
ALTER TABLE ONLY public.agents ALTER COLUMN restarted_at SET STATISTICS 20;
ALTER TABLE ONLY public.agents ALTER COLUMN short_runs SET STATISTICS 20;
ALTER TABLE ONLY public.agents ALTER COLUMN bridged_versions SET STATISTICS 20;
ALTER TABLE ONLY public.agents ALTER COLUMN temporary_change SET STATISTICS 20;

CREATE FUNCTION public.agent_platform(agent public.agents) RETURNS text[]
    LANGUAGE sql IMMUTABLE
    AS $$
  SELECT CASE WHEN agent.kind = 'collector' AND agent.fleet_name IS NOT NULL THEN ARRAY[
    agent.fleet_name, agent.version, agent.os_type,
    COALESCE(agent.identifying ->> 'host.arch', agent.non_identifying ->> 'host.arch', '')] END
$$;

CREATE FUNCTION public.agent_reported_health(health text) RETURNS text
    LANGUAGE sql IMMUTABLE PARALLEL SAFE
    AS $$
  SELECT CASE health WHEN 'starting' THEN 'unhealthy' WHEN 'dropping_data' THEN 'healthy' ELSE health END
$$;

CREATE FUNCTION public.agent_search_text(id uuid, host_name text, version text, identifying jsonb, non_identifying jsonb) RETURNS text
    LANGUAGE plpgsql IMMUTABLE PARALLEL SAFE
    AS $$
BEGIN
  RETURN (
    SELECT lower(concat_ws(chr(1), id, host_name, version, string_agg(DISTINCT value, chr(1))))
    FROM (SELECT value FROM jsonb_each_text(identifying)
      UNION ALL SELECT value FROM jsonb_each_text(non_identifying)) AS attribute);
END
$$;

CREATE FUNCTION public.agent_sync_state(state text, status text, kind text, fleet text, config_sync text, config_proof text) RETURNS text
    LANGUAGE sql IMMUTABLE PARALLEL SAFE
    AS $$
  SELECT CASE
    WHEN state IN ('config_failed', 'several_fleets', 'config_error') THEN state
    WHEN kind = 'collector' AND fleet = '' THEN 'no_fleet'
    WHEN config_proof = 'differs' THEN 'config_differs'
    WHEN config_sync = 'drift' THEN 'waiting'
    WHEN config_sync = 'pending' THEN CASE status WHEN 'offline' THEN 'pending' ELSE 'applying' END
    WHEN config_sync = 'none' THEN 'unmanaged'
    ELSE 'in_sync' END
$$;

CREATE FUNCTION public.agent_tallies_clear() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO '$user', 'public'
    AS $$
BEGIN
  TRUNCATE agent_tallies, agent_components, troubled_collectors;
  RETURN NULL;
END
$$;

CREATE FUNCTION public.agent_tallies_move(subject text, was text[], becomes text[]) RETURNS void
    LANGUAGE plpgsql
    AS $$
BEGIN
  IF was IS DISTINCT FROM becomes THEN
    INSERT INTO agent_tallies
      SELECT subject, key, agents FROM (VALUES (was, -1), (becomes, 1)) AS change (key, agents)
      WHERE key IS NOT NULL;
  END IF;
END
$$;

CREATE FUNCTION public.agent_tallies_note() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO '$user', 'public'
    AS $$
BEGIN
  IF (OLD.kind, OLD.credential, OLD.fleet_name, OLD.version, OLD.os_type, OLD.identifying, OLD.non_identifying)
    IS DISTINCT FROM
    (NEW.kind, NEW.credential, NEW.fleet_name, NEW.version, NEW.os_type, NEW.identifying, NEW.non_identifying) THEN
    PERFORM agent_tallies_move('platform', agent_platform(OLD), agent_platform(NEW));
  END IF;
  IF (OLD.kind, OLD.credential) IS DISTINCT FROM (NEW.kind, NEW.credential) THEN
    PERFORM agent_tallies_move('credential',
        CASE WHEN OLD.kind <> 'updater' THEN credential_tally_key(OLD.credential) END,
        CASE WHEN NEW.kind <> 'updater' THEN credential_tally_key(NEW.credential) END);
  END IF;
  RETURN NULL;
END
$$;

CREATE FUNCTION public.agent_words_are_known(kind text, transport text, disconnect_cause text, remote_config_status text, config_proof text) RETURNS boolean
    LANGUAGE plpgsql IMMUTABLE PARALLEL SAFE
    AS $$
BEGIN
  RETURN kind IN ('collector', 'read_only_collector', 'updater', 'bridge', 'sdk', 'unknown')
    AND transport IN ('websocket', 'http')
    AND disconnect_cause IN ('agent', 'network', 'replica_stopped', 'replica_lost')
    AND remote_config_status IN ('unset', 'applied', 'applying', 'failed')
    AND config_proof IN ('unknown', 'verified', 'left_out', 'differs');
END
$$;

CREATE FUNCTION public.agents_changed() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
DECLARE
  noted text := set_config('myriarch.agents_changed', 'yes', true);
BEGIN
  RETURN NULL;
END
$$;

CREATE FUNCTION public.agents_end_links() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO '$user', 'public'
    AS $$
BEGIN
  IF NEW.credential = 'revoked' OR credential_follows(OLD.credential, NEW.credential)
    OR credential_follows(NEW.credential, OLD.credential) THEN
    RETURN NULL;
  END IF;
  UPDATE agents SET linked_collector = NULL WHERE id = NEW.id AND linked_collector IS NOT NULL;
  UPDATE agents SET linked_collector = NULL WHERE linked_collector = NEW.id;
  RETURN NULL;
END
$$;

CREATE FUNCTION public.agents_follow() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO '$user', 'public'
    SET enable_seqscan TO 'off'
    SET enable_hashjoin TO 'off'
    SET enable_mergejoin TO 'off'
    SET enable_material TO 'off'
    AS $$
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
      agent_config_proof(config_proof, config_proof_offer, config_proof_report, desired_config_hash,
        effective_config_hash) AS config_proof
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

CREATE FUNCTION public.collector_is_troubled(kind text, state text) RETURNS boolean
    LANGUAGE sql IMMUTABLE
    AS $$
  SELECT kind = 'collector' AND state NOT IN ('offline', 'waiting', 'applying', 'ok')
$$;

CREATE FUNCTION public.collector_is_unsettled(kind text, state text) RETURNS boolean
    LANGUAGE sql IMMUTABLE
    AS $$
  SELECT kind = 'collector' AND state <> 'ok'
$$;

CREATE FUNCTION public.credential_follows(earlier text, later text) RETURNS boolean
    LANGUAGE sql STABLE
    SET search_path TO '$user', 'public'
    AS $$
  WITH RECURSIVE chain (token) AS (
    SELECT COALESCE(parent_id, id) FROM enrollment_tokens WHERE id = credential_id(earlier)
    UNION SELECT successor_id FROM chain JOIN enrollment_tokens ON id = token)
  SELECT EXISTS (SELECT FROM chain JOIN enrollment_tokens ON token = COALESCE(parent_id, id) WHERE id = credential_id(later))
$$;

CREATE FUNCTION public.credential_id(credential text) RETURNS uuid
    LANGUAGE sql IMMUTABLE
    AS $$
  SELECT CASE WHEN length(credential) = 42 AND credential LIKE 'token:________-____-____-____-____________'
    THEN substr(credential, 7)::uuid END
$$;

CREATE FUNCTION public.credential_tally_key(credential text) RETURNS text[]
    LANGUAGE plpgsql STABLE
    SET search_path TO '$user', 'public'
    AS $$
BEGIN
  RETURN ARRAY[COALESCE((SELECT 'token:' || parent_id FROM enrollment_tokens WHERE id = credential_id(credential)), credential)];
END
$$;

CREATE FUNCTION public.enrollment_version_next() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO '$user', 'public'
    AS $$
BEGIN
  INSERT INTO enrollment_version (version) VALUES (1) ON CONFLICT (id) DO UPDATE SET version = enrollment_version.version + 1;
  RETURN NULL;
END
$$;

CREATE FUNCTION public.enrollment_version_stamp() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO '$user', 'public'
    AS $$
BEGIN
  NEW.version := (SELECT version FROM enrollment_version);
  RETURN NEW;
END
$$;

CREATE FUNCTION public.host_credentials_revoke() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO '$user', 'public'
    AS $$
BEGIN
  UPDATE enrollment_tokens SET revoked_at = NEW.revoked_at WHERE parent_id = NEW.id AND revoked_at IS NULL;
  RETURN NULL;
END
$$;

CREATE FUNCTION public.note_audit_chain_writer() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
BEGIN
  NEW.written_by := pg_current_xact_id();
  RETURN NEW;
END $$;

CREATE FUNCTION public.online_agent_heard_at(id uuid) RETURNS timestamp with time zone
    LANGUAGE plpgsql STABLE
    SET search_path TO '$user', 'public'
    SET enable_seqscan TO 'off'
    AS $$
BEGIN
  RETURN (SELECT heard_at FROM online_agents WHERE agent_id = id);
END
$$;

CREATE FUNCTION public.online_agents_hear(ids uuid[], times timestamp with time zone[]) RETURNS SETOF uuid
    LANGUAGE plpgsql
    SET search_path TO '$user', 'public'
    SET enable_seqscan TO 'off'
    SET enable_hashjoin TO 'off'
    SET enable_mergejoin TO 'off'
    SET enable_material TO 'off'
    AS $$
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

CREATE FUNCTION public.online_agents_note() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO '$user', 'public'
    SET enable_seqscan TO 'off'
    AS $$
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

CREATE FUNCTION public.rollout_configs_add() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO '$user', 'public'
    AS $$
BEGIN
  INSERT INTO rollout_configs
    SELECT DISTINCT hash, rollout_id
    FROM added JOIN rollouts r ON r.id = added.rollout_id, unnest(ARRAY[added.from_ref, added.to_ref]) AS hash
    WHERE r.kind = 'config'
  ON CONFLICT DO NOTHING;
  RETURN NULL;
END
$$;

CREATE FUNCTION public.rollout_configs_change() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO '$user', 'public'
    AS $$
BEGIN
  INSERT INTO rollout_configs
    SELECT unnest(ARRAY[NEW.from_ref, NEW.to_ref]), id FROM rollouts WHERE id = NEW.rollout_id AND kind = 'config'
  ON CONFLICT DO NOTHING;
  RETURN NULL;
END
$$;

CREATE FUNCTION public.rollout_counts_note() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO '$user', 'public'
    AS $$
DECLARE
  direction integer := TG_ARGV[0];
BEGIN
  INSERT INTO rollout_counts AS known
    SELECT rollout_id, wave, status, direction * count(*), direction * count(*) FILTER (WHERE reason = 'unhealthy_before')
    FROM changed GROUP BY rollout_id, wave, status HAVING EXISTS (SELECT FROM rollouts WHERE id = changed.rollout_id)
  ON CONFLICT (rollout_id, wave, status) DO UPDATE
    SET targets = known.targets + excluded.targets, unhealthy_before = known.unhealthy_before + excluded.unhealthy_before;
  RETURN NULL;
END
$$;

CREATE FUNCTION public.rollout_news_forget() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO '$user', 'public'
    AS $$
BEGIN
  DELETE FROM rollout_news WHERE ctid = ANY (ARRAY(
    SELECT ctid FROM rollout_news WHERE rollout_id NOT IN (SELECT id FROM rollouts WHERE finished_at IS NULL)
    FOR UPDATE SKIP LOCKED));
  RETURN NULL;
END
$$;

CREATE FUNCTION public.rollout_news_note() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO '$user', 'public'
    SET enable_seqscan TO 'off'
    AS $$
BEGIN
  INSERT INTO rollout_news
    SELECT rollout_id, agent_id, pg_current_xact_id() FROM rollout_targets
    WHERE agent_id = OLD.id AND status IN ('pending', 'waiting_window', 'in_progress', 'verifying')
  ON CONFLICT (agent_id, rollout_id) DO UPDATE SET changed_in = excluded.changed_in
    WHERE rollout_news.changed_in <> excluded.changed_in;
  RETURN NULL;
END
$$;

CREATE FUNCTION public.rollout_news_of_updater() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO '$user', 'public'
    SET enable_seqscan TO 'off'
    AS $$
BEGIN
  INSERT INTO rollout_news
    SELECT rollout_id, encode(substr(sha256(uuid_send(OLD.id) || uuid_send(agent_id)), 1, 16), 'hex')::uuid,
      pg_current_xact_id(), agent_id
    FROM rollout_targets
    WHERE agent_id IN (OLD.linked_collector, NEW.linked_collector)
      AND status IN ('pending', 'waiting_window', 'in_progress', 'verifying', 'failed')
      AND (SELECT kind = 'version' AND finished_at IS NULL FROM rollouts WHERE id = rollout_id)
  ON CONFLICT (agent_id, rollout_id) DO UPDATE SET changed_in = excluded.changed_in;
  RETURN NULL;
END
$$;

CREATE FUNCTION public.troubled_collectors_note() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO '$user', 'public'
    SET enable_seqscan TO 'off'
    AS $$
BEGIN
  IF collector_is_unsettled(OLD.kind, OLD.state) THEN
    DELETE FROM troubled_collectors WHERE agent_id = OLD.agent_id;
  ELSIF collector_is_unsettled(NEW.kind, NEW.state) THEN
    INSERT INTO troubled_collectors VALUES (NEW.agent_id, NEW.state, NEW.cause, NEW.fleet, NEW.host_name);
  END IF;
  RETURN NULL;
END
$$;

CREATE TABLE public.agent_components (
    agent_id uuid NOT NULL,
    fleet text NOT NULL,
    components text NOT NULL
);
ALTER TABLE ONLY public.agent_components ALTER COLUMN agent_id SET STATISTICS 20;
ALTER TABLE ONLY public.agent_components ALTER COLUMN fleet SET STATISTICS 20;
ALTER TABLE ONLY public.agent_components ALTER COLUMN components SET STATISTICS 20;

CREATE TABLE public.agent_counts (
    state text NOT NULL,
    cause text NOT NULL,
    status text NOT NULL,
    health text NOT NULL,
    kind text NOT NULL,
    version text NOT NULL,
    fleet text NOT NULL,
    config_sync text NOT NULL,
    config_proof text NOT NULL,
    updater text NOT NULL,
    os_type text NOT NULL,
    site_type text NOT NULL,
    site_country text NOT NULL,
    agents bigint NOT NULL
)
WITH (autovacuum_vacuum_scale_factor='0', autovacuum_vacuum_threshold='5000');

ALTER TABLE ONLY public.agent_counts REPLICA IDENTITY FULL;

CREATE TABLE public.agent_events (
    id bigint NOT NULL,
    agent_id uuid NOT NULL,
    at timestamp with time zone NOT NULL,
    type text NOT NULL,
    severity text NOT NULL,
    text text NOT NULL,
    details jsonb DEFAULT '{}'::jsonb NOT NULL,
    CONSTRAINT agent_events_severity_check CHECK ((severity = ANY (ARRAY['info'::text, 'warning'::text, 'error'::text])))
);
ALTER TABLE ONLY public.agent_events ALTER COLUMN id SET STATISTICS 20;
ALTER TABLE ONLY public.agent_events ALTER COLUMN agent_id SET STATISTICS 20;
ALTER TABLE ONLY public.agent_events ALTER COLUMN at SET STATISTICS 20;
ALTER TABLE ONLY public.agent_events ALTER COLUMN type SET STATISTICS 20;
ALTER TABLE ONLY public.agent_events ALTER COLUMN severity SET STATISTICS 20;
ALTER TABLE ONLY public.agent_events ALTER COLUMN text SET STATISTICS 20;
ALTER TABLE ONLY public.agent_events ALTER COLUMN details SET STATISTICS 20;

ALTER TABLE public.agent_events ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.agent_events_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);

CREATE TABLE public.agent_flows (
    agent_id uuid NOT NULL,
    version bigint DEFAULT 0 NOT NULL,
    expires_at timestamp with time zone,
    rates bytea DEFAULT '\x'::bytea NOT NULL,
    errors bytea DEFAULT '\x'::bytea NOT NULL,
    history bytea DEFAULT '\x'::bytea NOT NULL,
    volume bytea DEFAULT '\x'::bytea NOT NULL
)
WITH (fillfactor='50', toast_tuple_target='8160');
ALTER TABLE ONLY public.agent_flows ALTER COLUMN agent_id SET STATISTICS 20;
ALTER TABLE ONLY public.agent_flows ALTER COLUMN version SET STATISTICS 20;
ALTER TABLE ONLY public.agent_flows ALTER COLUMN expires_at SET STATISTICS 20;
ALTER TABLE ONLY public.agent_flows ALTER COLUMN rates SET STATISTICS 0;
ALTER TABLE ONLY public.agent_flows ALTER COLUMN errors SET STATISTICS 0;
ALTER TABLE ONLY public.agent_flows ALTER COLUMN history SET STATISTICS 0;
ALTER TABLE ONLY public.agent_flows ALTER COLUMN volume SET STATISTICS 0;

CREATE TABLE public.agent_listing (
    agent_id uuid NOT NULL,
    host_name text NOT NULL,
    status text NOT NULL,
    health text NOT NULL,
    kind text NOT NULL,
    version text NOT NULL,
    fleet text NOT NULL,
    config_sync text NOT NULL,
    os_type text NOT NULL,
    site_type text NOT NULL,
    site_country text NOT NULL,
    attribute_hashes bigint[] NOT NULL,
    labels jsonb NOT NULL,
    search_text text NOT NULL,
    config_proof text DEFAULT 'unknown'::text NOT NULL,
    assignment_error text DEFAULT ''::text NOT NULL,
    config_cause text DEFAULT ''::text NOT NULL,
    health_cause text DEFAULT ''::text NOT NULL,
    updater text DEFAULT 'none'::text NOT NULL,
    update_cause text DEFAULT ''::text NOT NULL,
    state text DEFAULT 'ok'::text NOT NULL,
    cause text DEFAULT ''::text NOT NULL,
    starting_since timestamp with time zone,
    flow_cause text DEFAULT ''::text NOT NULL
)
WITH (fillfactor='80');
ALTER TABLE ONLY public.agent_listing ALTER COLUMN agent_id SET STATISTICS 20;
ALTER TABLE ONLY public.agent_listing ALTER COLUMN host_name SET STATISTICS 20;
ALTER TABLE ONLY public.agent_listing ALTER COLUMN status SET STATISTICS 20;
ALTER TABLE ONLY public.agent_listing ALTER COLUMN health SET STATISTICS 20;
ALTER TABLE ONLY public.agent_listing ALTER COLUMN kind SET STATISTICS 20;
ALTER TABLE ONLY public.agent_listing ALTER COLUMN version SET STATISTICS 20;
ALTER TABLE ONLY public.agent_listing ALTER COLUMN fleet SET STATISTICS 20;
ALTER TABLE ONLY public.agent_listing ALTER COLUMN config_sync SET STATISTICS 20;
ALTER TABLE ONLY public.agent_listing ALTER COLUMN os_type SET STATISTICS 20;
ALTER TABLE ONLY public.agent_listing ALTER COLUMN site_type SET STATISTICS 20;
ALTER TABLE ONLY public.agent_listing ALTER COLUMN site_country SET STATISTICS 20;
ALTER TABLE ONLY public.agent_listing ALTER COLUMN attribute_hashes SET STATISTICS 20;
ALTER TABLE ONLY public.agent_listing ALTER COLUMN labels SET STATISTICS 20;
ALTER TABLE ONLY public.agent_listing ALTER COLUMN search_text SET STATISTICS 20;
ALTER TABLE ONLY public.agent_listing ALTER COLUMN config_proof SET STATISTICS 20;
ALTER TABLE ONLY public.agent_listing ALTER COLUMN assignment_error SET STATISTICS 20;
ALTER TABLE ONLY public.agent_listing ALTER COLUMN config_cause SET STATISTICS 20;
ALTER TABLE ONLY public.agent_listing ALTER COLUMN health_cause SET STATISTICS 20;
ALTER TABLE ONLY public.agent_listing ALTER COLUMN updater SET STATISTICS 20;
ALTER TABLE ONLY public.agent_listing ALTER COLUMN update_cause SET STATISTICS 20;
ALTER TABLE ONLY public.agent_listing ALTER COLUMN state SET STATISTICS 20;
ALTER TABLE ONLY public.agent_listing ALTER COLUMN cause SET STATISTICS 20;
ALTER TABLE ONLY public.agent_listing ALTER COLUMN starting_since SET STATISTICS 20;
ALTER TABLE ONLY public.agent_listing ALTER COLUMN flow_cause SET STATISTICS 20;

CREATE TABLE public.agent_logs (
    agent_id uuid NOT NULL,
    fingerprint uuid NOT NULL,
    first_at timestamp with time zone NOT NULL,
    last_at timestamp with time zone NOT NULL,
    repeats bigint NOT NULL,
    is_error boolean NOT NULL,
    component_kind text,
    component_id text,
    message text NOT NULL
)
WITH (fillfactor='80');

CREATE TABLE public.agent_tallies (
    subject text NOT NULL,
    key text[] NOT NULL,
    agents bigint NOT NULL
)
WITH (autovacuum_vacuum_scale_factor='0', autovacuum_vacuum_threshold='5000');

ALTER TABLE ONLY public.agent_tallies REPLICA IDENTITY FULL;

CREATE TABLE public.api_tokens (
    id uuid NOT NULL,
    token_hash text NOT NULL,
    prefix text NOT NULL,
    name text NOT NULL,
    role text NOT NULL,
    created_by text NOT NULL,
    created_at timestamp with time zone NOT NULL,
    expires_at timestamp with time zone,
    revoked_at timestamp with time zone,
    last_used_at timestamp with time zone,
    fleets jsonb,
    CONSTRAINT api_tokens_role_check CHECK ((role = ANY (ARRAY['viewer'::text, 'operator'::text, 'admin'::text])))
);

CREATE TABLE public.artifacts (
    id uuid NOT NULL,
    distribution text NOT NULL,
    version text NOT NULL,
    os text NOT NULL,
    arch text NOT NULL,
    file_name text NOT NULL,
    source_url text NOT NULL,
    status text NOT NULL,
    sha256 text,
    size bigint,
    bundle bytea,
    verified boolean DEFAULT false NOT NULL,
    error text DEFAULT ''::text NOT NULL,
    created_at timestamp with time zone NOT NULL,
    updated_at timestamp with time zone NOT NULL,
    used_at timestamp with time zone NOT NULL,
    signer text DEFAULT ''::text NOT NULL,
    refused boolean DEFAULT false NOT NULL,
    CONSTRAINT artifacts_check CHECK (((status <> 'ready'::text) OR ((sha256 IS NOT NULL) AND (size IS NOT NULL)))),
    CONSTRAINT artifacts_sha256_check CHECK ((sha256 ~ '^[0-9a-f]{64}$'::text)),
    CONSTRAINT artifacts_status_check CHECK ((status = ANY (ARRAY['pending'::text, 'downloading'::text, 'ready'::text, 'failed'::text])))
);

CREATE TABLE public.audit_chain (
    only_row boolean DEFAULT true NOT NULL,
    head_position bigint DEFAULT 0 NOT NULL,
    head_hash bytea DEFAULT '\x'::bytea NOT NULL,
    anchor_position bigint DEFAULT 0 NOT NULL,
    anchor_hash bytea DEFAULT '\x'::bytea NOT NULL,
    written_by xid8,
    timeline text DEFAULT ''::text NOT NULL,
    CONSTRAINT audit_chain_only_row_check CHECK (only_row)
);

CREATE TABLE public.audit_events (
    id bigint NOT NULL,
    at timestamp with time zone NOT NULL,
    actor text NOT NULL,
    action text NOT NULL,
    target_type text NOT NULL,
    target_id text NOT NULL,
    result text NOT NULL,
    details jsonb DEFAULT '{}'::jsonb NOT NULL,
    request_id text DEFAULT ''::text NOT NULL,
    source_ip text DEFAULT ''::text NOT NULL,
    "position" bigint,
    hash bytea,
    CONSTRAINT audit_events_result_check CHECK ((result = ANY (ARRAY['success'::text, 'failure'::text])))
);

ALTER TABLE public.audit_events ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.audit_events_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);

CREATE TABLE public.component_sets (
    hash text NOT NULL,
    components jsonb NOT NULL,
    created_at timestamp with time zone NOT NULL,
    used_at timestamp with time zone DEFAULT now() NOT NULL,
    times_stored bigint DEFAULT 1 NOT NULL
);

CREATE TABLE public.effective_configs (
    hash text NOT NULL,
    body bytea NOT NULL,
    content_type text NOT NULL,
    created_at timestamp with time zone NOT NULL,
    used_at timestamp with time zone NOT NULL,
    times_stored bigint DEFAULT 1 NOT NULL,
    CONSTRAINT effective_configs_hash_check CHECK ((hash ~ '^[0-9a-f]{64}$'::text))
);

CREATE TABLE public.enrolled_hosts (
    id uuid NOT NULL,
    shared_token_id uuid,
    collector_id uuid,
    collector_since timestamp with time zone,
    updater_id uuid,
    updater_since timestamp with time zone
);

CREATE TABLE public.enrollment_tokens (
    id uuid NOT NULL,
    token_hash text NOT NULL,
    prefix text NOT NULL,
    name text NOT NULL,
    labels jsonb DEFAULT '{}'::jsonb NOT NULL,
    multiplex boolean DEFAULT false NOT NULL,
    created_by text NOT NULL,
    created_at timestamp with time zone NOT NULL,
    expires_at timestamp with time zone,
    revoked_at timestamp with time zone,
    last_used_at timestamp with time zone,
    use_count bigint DEFAULT 0 NOT NULL,
    successor_id uuid,
    fleet text,
    parent_id uuid,
    host_id uuid,
    issued_at timestamp with time zone,
    own_fleet boolean DEFAULT false NOT NULL,
    renews_id uuid,
    version bigint DEFAULT 0 NOT NULL
);

CREATE TABLE public.enrollment_version (
    id boolean DEFAULT true NOT NULL,
    version bigint NOT NULL,
    CONSTRAINT enrollment_version_id_check CHECK (id)
);

CREATE TABLE public.fleet_baselines (
    fleet text NOT NULL,
    good_revision text,
    stopped_rollout uuid,
    stopped_revision text,
    failing boolean NOT NULL,
    counted_rollout uuid,
    counted_at timestamp with time zone,
    recorded_revision text DEFAULT ''::text NOT NULL,
    CONSTRAINT fleet_baselines_check CHECK (((stopped_rollout IS NULL) = (stopped_revision IS NULL)))
);

CREATE TABLE public.fleet_flow_series (
    step_seconds integer NOT NULL,
    fleet text NOT NULL,
    at timestamp with time zone NOT NULL,
    weight integer NOT NULL,
    rates bytea NOT NULL
);

CREATE TABLE public.fleet_flows (
    fleet text NOT NULL,
    at timestamp with time zone NOT NULL,
    agents_reporting integer NOT NULL,
    agents_dropping integer NOT NULL,
    rates bytea NOT NULL,
    errors bytea NOT NULL,
    top_agents bytea NOT NULL
)
WITH (fillfactor='50');

CREATE TABLE public.fleet_pins (
    fleet text NOT NULL,
    id uuid NOT NULL,
    state text NOT NULL,
    revision text NOT NULL,
    reverted_revision text NOT NULL,
    git_range text NOT NULL,
    requested_by text NOT NULL,
    reason text NOT NULL,
    expedited boolean NOT NULL,
    requested_at timestamp with time zone NOT NULL,
    checked_revision text NOT NULL,
    remaining jsonb NOT NULL,
    pinned_since timestamp with time zone NOT NULL,
    updated_at timestamp with time zone NOT NULL,
    declared_as text,
    reverted_declared_as text,
    released_by text,
    CONSTRAINT fleet_pins_state_check CHECK ((state = ANY (ARRAY['requested'::text, 'active'::text, 'releasing'::text, 'released'::text])))
);

CREATE TABLE public.fleet_promotions (
    fleet text NOT NULL,
    promoted jsonb NOT NULL,
    kept text[] NOT NULL,
    brought text[] NOT NULL,
    state jsonb NOT NULL
);

CREATE TABLE public.fleet_revisions (
    fleet text NOT NULL,
    "position" integer NOT NULL,
    revision text NOT NULL,
    declared_as text NOT NULL,
    state text NOT NULL,
    rollout_id uuid,
    by_revert boolean NOT NULL,
    at timestamp with time zone NOT NULL,
    CONSTRAINT fleet_revisions_state_check CHECK ((state = ANY (ARRAY['candidate'::text, 'good'::text, 'failing'::text, 'stopped'::text, 'reverted'::text])))
);

CREATE TABLE public.fleet_version_selections (
    fleet text NOT NULL,
    version text NOT NULL,
    selected_by text NOT NULL,
    selected_at timestamp with time zone NOT NULL,
    reason text DEFAULT ''::text NOT NULL,
    git_target text,
    revision text NOT NULL,
    planned_at timestamp with time zone,
    rollout_id uuid,
    invalidated_at timestamp with time zone,
    invalid_reason text
);

CREATE TABLE public.gitops_commits (
    revision text NOT NULL,
    author text NOT NULL,
    message text NOT NULL,
    committed_at timestamp with time zone NOT NULL,
    author_email text DEFAULT ''::text NOT NULL
);

CREATE TABLE public.gitops_files (
    path text NOT NULL,
    body bytea NOT NULL
);

CREATE TABLE public.gitops_objects (
    kind text NOT NULL,
    name text NOT NULL,
    content_hash text NOT NULL,
    content jsonb NOT NULL,
    file text NOT NULL,
    line integer NOT NULL,
    revision text NOT NULL
);

CREATE TABLE public.gitops_status (
    only_row boolean DEFAULT true NOT NULL,
    state text NOT NULL,
    applied_revision text,
    applied_at timestamp with time zone,
    latest_revision text,
    checked_at timestamp with time zone,
    issues jsonb DEFAULT '[]'::jsonb NOT NULL,
    message text DEFAULT ''::text NOT NULL,
    succeeded_at timestamp with time zone,
    syncing_since timestamp with time zone,
    CONSTRAINT gitops_status_only_row_check CHECK (only_row),
    CONSTRAINT gitops_status_state_check CHECK ((state = ANY (ARRAY['never'::text, 'ok'::text, 'error'::text])))
);

CREATE TABLE public.gitops_syncs (
    id bigint NOT NULL,
    at timestamp with time zone NOT NULL,
    revision text NOT NULL,
    result text NOT NULL,
    changed_objects jsonb DEFAULT '[]'::jsonb NOT NULL,
    errors integer DEFAULT 0 NOT NULL,
    warnings integer DEFAULT 0 NOT NULL,
    message text DEFAULT ''::text NOT NULL,
    issues jsonb,
    affected_objects text[],
    CONSTRAINT gitops_syncs_result_check CHECK ((result = ANY (ARRAY['applied'::text, 'unchanged'::text, 'invalid'::text, 'held_back'::text, 'error'::text, 'failed'::text])))
);

ALTER TABLE public.gitops_syncs ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.gitops_syncs_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);

CREATE TABLE public.host_package_offers (
    agent_id uuid NOT NULL,
    name text NOT NULL,
    version text NOT NULL,
    artifact_id uuid,
    rollout_id uuid NOT NULL,
    offered_at timestamp with time zone NOT NULL
);

CREATE TABLE public.kept_files (
    hash bytea NOT NULL,
    body bytea NOT NULL
);

CREATE TABLE public.kept_revisions (
    revision text NOT NULL,
    paths text[] NOT NULL,
    hashes bytea[] NOT NULL
);

CREATE TABLE public.kv (
    key text NOT NULL,
    value bytea NOT NULL,
    updated_at timestamp with time zone NOT NULL,
    expires_at timestamp with time zone
);

CREATE TABLE public.online_agents (
    agent_id uuid NOT NULL,
    heard_at timestamp with time zone
)
WITH (fillfactor='50');
ALTER TABLE ONLY public.online_agents ALTER COLUMN agent_id SET STATISTICS 20;
ALTER TABLE ONLY public.online_agents ALTER COLUMN heard_at SET STATISTICS 20;

CREATE TABLE public.package_offers (
    agent_id uuid NOT NULL,
    name text NOT NULL,
    version text NOT NULL,
    artifact_id uuid NOT NULL,
    rollout_id uuid,
    offered_at timestamp with time zone NOT NULL
);

CREATE TABLE public.releases (
    distribution text NOT NULL,
    version text NOT NULL,
    version_major bigint NOT NULL,
    version_minor bigint NOT NULL,
    version_patch bigint NOT NULL,
    prerelease boolean NOT NULL,
    tag text NOT NULL,
    url text NOT NULL,
    published_at timestamp with time zone NOT NULL,
    assets jsonb DEFAULT '[]'::jsonb NOT NULL,
    changes jsonb DEFAULT '[]'::jsonb NOT NULL,
    found_at timestamp with time zone NOT NULL,
    updated_at timestamp with time zone NOT NULL,
    acknowledged_by text,
    acknowledged_at timestamp with time zone,
    changelog_problem text,
    withdrawn_at timestamp with time zone
);

CREATE TABLE public.rendered_configs (
    hash text NOT NULL,
    body bytea NOT NULL,
    fleet text NOT NULL,
    blueprint text NOT NULL,
    revision text NOT NULL,
    layers jsonb DEFAULT '[]'::jsonb NOT NULL,
    created_at timestamp with time zone NOT NULL,
    used_at timestamp with time zone NOT NULL,
    components text DEFAULT ''::text NOT NULL,
    host_references text[],
    CONSTRAINT rendered_configs_hash_check CHECK ((hash ~ '^[0-9a-f]{64}$'::text))
);

CREATE TABLE public.replicas (
    id text NOT NULL,
    version text NOT NULL,
    leader boolean NOT NULL,
    connections integer NOT NULL,
    started_at timestamp with time zone NOT NULL,
    heartbeat_at timestamp with time zone NOT NULL,
    knew_online_agents_at timestamp with time zone,
    follows_pins boolean DEFAULT false NOT NULL,
    knew_temporary_changes_at timestamp with time zone
);

CREATE TABLE public.rollout_configs (
    hash text NOT NULL,
    rollout_id uuid NOT NULL
);

CREATE TABLE public.rollout_counts (
    rollout_id uuid NOT NULL,
    wave integer NOT NULL,
    status text NOT NULL,
    targets bigint NOT NULL,
    unhealthy_before bigint NOT NULL
);

CREATE TABLE public.rollout_events (
    id bigint NOT NULL,
    rollout_id uuid NOT NULL,
    at timestamp with time zone NOT NULL,
    type text NOT NULL,
    severity text NOT NULL,
    wave integer,
    agent_id uuid,
    actor text NOT NULL,
    text text NOT NULL,
    details jsonb DEFAULT '{}'::jsonb NOT NULL,
    CONSTRAINT rollout_events_severity_check CHECK ((severity = ANY (ARRAY['info'::text, 'warning'::text, 'error'::text])))
);

ALTER TABLE public.rollout_events ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME public.rollout_events_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);

CREATE TABLE public.rollout_flows (
    rollout_id uuid NOT NULL,
    agent_id uuid NOT NULL,
    before jsonb,
    attempt integer,
    outcome text,
    result jsonb,
    baseline bytea
);

CREATE TABLE public.rollout_news (
    rollout_id uuid NOT NULL,
    agent_id uuid NOT NULL,
    changed_in xid8 NOT NULL,
    collector_id uuid
);

CREATE TABLE public.rollout_targets (
    rollout_id uuid NOT NULL,
    agent_id uuid NOT NULL,
    wave integer NOT NULL,
    host_name text NOT NULL,
    from_ref text NOT NULL,
    to_ref text NOT NULL,
    status text NOT NULL,
    reason text DEFAULT ''::text NOT NULL,
    message text DEFAULT ''::text NOT NULL,
    attempt integer DEFAULT 0 NOT NULL,
    executor_ref text,
    progress jsonb DEFAULT '{}'::jsonb NOT NULL,
    observations jsonb DEFAULT '{}'::jsonb NOT NULL,
    created_at timestamp with time zone NOT NULL,
    started_at timestamp with time zone,
    verified_at timestamp with time zone,
    finished_at timestamp with time zone,
    updated_at timestamp with time zone NOT NULL,
    errors_before text[],
    CONSTRAINT rollout_targets_status_check CHECK ((status = ANY (ARRAY['pending'::text, 'waiting_window'::text, 'in_progress'::text, 'verifying'::text, 'succeeded'::text, 'failed'::text, 'skipped'::text, 'cancelled'::text, 'rolled_back'::text])))
);
ALTER TABLE ONLY public.rollout_targets ALTER COLUMN rollout_id SET STATISTICS 20;
ALTER TABLE ONLY public.rollout_targets ALTER COLUMN agent_id SET STATISTICS 20;
ALTER TABLE ONLY public.rollout_targets ALTER COLUMN wave SET STATISTICS 20;
ALTER TABLE ONLY public.rollout_targets ALTER COLUMN host_name SET STATISTICS 20;
ALTER TABLE ONLY public.rollout_targets ALTER COLUMN from_ref SET STATISTICS 20;
ALTER TABLE ONLY public.rollout_targets ALTER COLUMN to_ref SET STATISTICS 20;
ALTER TABLE ONLY public.rollout_targets ALTER COLUMN status SET STATISTICS 20;
ALTER TABLE ONLY public.rollout_targets ALTER COLUMN reason SET STATISTICS 20;
ALTER TABLE ONLY public.rollout_targets ALTER COLUMN message SET STATISTICS 20;
ALTER TABLE ONLY public.rollout_targets ALTER COLUMN attempt SET STATISTICS 20;
ALTER TABLE ONLY public.rollout_targets ALTER COLUMN executor_ref SET STATISTICS 20;
ALTER TABLE ONLY public.rollout_targets ALTER COLUMN progress SET STATISTICS 20;
ALTER TABLE ONLY public.rollout_targets ALTER COLUMN observations SET STATISTICS 20;
ALTER TABLE ONLY public.rollout_targets ALTER COLUMN created_at SET STATISTICS 20;
ALTER TABLE ONLY public.rollout_targets ALTER COLUMN started_at SET STATISTICS 20;
ALTER TABLE ONLY public.rollout_targets ALTER COLUMN verified_at SET STATISTICS 20;
ALTER TABLE ONLY public.rollout_targets ALTER COLUMN finished_at SET STATISTICS 20;
ALTER TABLE ONLY public.rollout_targets ALTER COLUMN updated_at SET STATISTICS 20;
ALTER TABLE ONLY public.rollout_targets ALTER COLUMN errors_before SET STATISTICS 20;

CREATE TABLE public.rollout_waves (
    rollout_id uuid NOT NULL,
    wave integer NOT NULL,
    name text NOT NULL,
    require_approval boolean NOT NULL,
    status text NOT NULL,
    approved_by text,
    approved_at timestamp with time zone,
    acknowledged_failures integer DEFAULT 0 NOT NULL,
    started_at timestamp with time zone,
    finished_at timestamp with time zone,
    checks jsonb DEFAULT '{}'::jsonb NOT NULL,
    check_hosts jsonb,
    data_flow jsonb,
    CONSTRAINT rollout_waves_status_check CHECK ((status = ANY (ARRAY['pending'::text, 'waiting_approval'::text, 'running'::text, 'completed'::text, 'failed'::text, 'skipped'::text]))),
    CONSTRAINT rollout_waves_wave_check CHECK ((wave >= 0))
);

CREATE TABLE public.rollouts (
    id uuid NOT NULL,
    kind text NOT NULL,
    fleet text NOT NULL,
    from_ref text NOT NULL,
    to_ref text NOT NULL,
    origin text NOT NULL,
    created_by text NOT NULL,
    request_reason text DEFAULT ''::text NOT NULL,
    policy jsonb NOT NULL,
    annotations jsonb DEFAULT '{}'::jsonb NOT NULL,
    status text NOT NULL,
    status_reason text DEFAULT ''::text NOT NULL,
    current_wave integer DEFAULT 0 NOT NULL,
    wake_at timestamp with time zone,
    created_at timestamp with time zone NOT NULL,
    started_at timestamp with time zone,
    finished_at timestamp with time zone,
    updated_at timestamp with time zone NOT NULL,
    analysis jsonb,
    purpose text GENERATED ALWAYS AS (COALESCE((annotations ->> 'purpose'::text), 'change'::text)) STORED NOT NULL,
    recorded_at timestamp with time zone,
    CONSTRAINT rollouts_kind_check CHECK ((kind = ANY (ARRAY['config'::text, 'version'::text]))),
    CONSTRAINT rollouts_origin_check CHECK ((origin = ANY (ARRAY['gitops'::text, 'ui'::text]))),
    CONSTRAINT rollouts_purpose_check CHECK ((purpose = ANY (ARRAY['change'::text, 'revert'::text, 'restart'::text]))),
    CONSTRAINT rollouts_status_check CHECK ((status = ANY (ARRAY['pending'::text, 'running'::text, 'waiting_approval'::text, 'paused'::text, 'completed'::text, 'failed'::text, 'aborted'::text, 'rolling_back'::text, 'rolled_back'::text, 'superseded'::text])))
);
ALTER TABLE ONLY public.rollouts ALTER COLUMN analysis SET STATISTICS 0;
ALTER TABLE ONLY public.rollouts ALTER COLUMN purpose SET STATISTICS 20;
ALTER TABLE ONLY public.rollouts ALTER COLUMN recorded_at SET STATISTICS 20;

CREATE TABLE public.saved_filters (
    id uuid NOT NULL,
    owner text NOT NULL,
    name text NOT NULL,
    query text NOT NULL,
    shared boolean NOT NULL,
    preferred boolean DEFAULT false NOT NULL,
    created_at timestamp with time zone NOT NULL,
    updated_at timestamp with time zone NOT NULL,
    page text DEFAULT 'agents'::text NOT NULL
);

CREATE TABLE public.schema_compat (
    only_row boolean DEFAULT true NOT NULL,
    min_binary_schema integer NOT NULL,
    CONSTRAINT schema_compat_only_row_check CHECK (only_row)
);

CREATE TABLE public.schema_migrations (
    version integer NOT NULL,
    checksum text NOT NULL,
    applied_at timestamp with time zone NOT NULL
);

CREATE TABLE public.sessions (
    token_hash text NOT NULL,
    user_id uuid NOT NULL,
    csrf_token text NOT NULL,
    created_at timestamp with time zone NOT NULL,
    last_used_at timestamp with time zone NOT NULL,
    expires_at timestamp with time zone NOT NULL,
    id uuid DEFAULT gen_random_uuid() NOT NULL,
    client_address text DEFAULT ''::text NOT NULL,
    user_agent text DEFAULT ''::text NOT NULL,
    id_token bytea
);

CREATE UNLOGGED TABLE public.temporary_change_configs (
    change_id uuid NOT NULL,
    body bytea NOT NULL
);
ALTER TABLE ONLY public.temporary_change_configs ALTER COLUMN body SET STATISTICS 0;

CREATE UNLOGGED TABLE public.temporary_change_records (
    change_id uuid NOT NULL,
    sequence integer NOT NULL,
    body bytea NOT NULL
);
ALTER TABLE ONLY public.temporary_change_records ALTER COLUMN body SET STATISTICS 0;

CREATE TABLE public.temporary_changes (
    id uuid NOT NULL,
    agent_id uuid NOT NULL,
    fleet text NOT NULL,
    kind text NOT NULL,
    pipeline text NOT NULL,
    before_processors boolean NOT NULL,
    max_records integer NOT NULL,
    one_in integer NOT NULL,
    actor text NOT NULL,
    actor_name text NOT NULL,
    base_config_hash text NOT NULL,
    token_hash text NOT NULL,
    created_at timestamp with time zone NOT NULL,
    ends_at timestamp with time zone NOT NULL,
    state text NOT NULL,
    outcome text,
    message text DEFAULT ''::text NOT NULL,
    finished_at timestamp with time zone,
    records integer DEFAULT 0 NOT NULL,
    bytes bigint DEFAULT 0 NOT NULL,
    on_host boolean DEFAULT false NOT NULL,
    removal_forced boolean DEFAULT false NOT NULL,
    removal_waits_for text DEFAULT ''::text NOT NULL,
    removal_started_at timestamp with time zone,
    removed_at timestamp with time zone,
    CONSTRAINT temporary_changes_kind_check CHECK ((kind = ANY (ARRAY['tap'::text, 'debug'::text]))),
    CONSTRAINT temporary_changes_state_check CHECK ((state = ANY (ARRAY['starting'::text, 'active'::text, 'finished'::text, 'ended'::text])))
);

CREATE TABLE public.troubled_collectors (
    agent_id uuid NOT NULL,
    state text NOT NULL,
    cause text NOT NULL,
    fleet text NOT NULL,
    host_name text NOT NULL
);
ALTER TABLE ONLY public.troubled_collectors ALTER COLUMN agent_id SET STATISTICS 20;
ALTER TABLE ONLY public.troubled_collectors ALTER COLUMN state SET STATISTICS 20;
ALTER TABLE ONLY public.troubled_collectors ALTER COLUMN cause SET STATISTICS 20;
ALTER TABLE ONLY public.troubled_collectors ALTER COLUMN fleet SET STATISTICS 20;
ALTER TABLE ONLY public.troubled_collectors ALTER COLUMN host_name SET STATISTICS 20;

CREATE TABLE public.users (
    id uuid NOT NULL,
    provider text NOT NULL,
    subject text NOT NULL,
    display_name text NOT NULL,
    role text NOT NULL,
    disabled boolean DEFAULT false NOT NULL,
    created_at timestamp with time zone NOT NULL,
    last_login_at timestamp with time zone,
    email text,
    role_by_hand boolean DEFAULT false NOT NULL,
    refused boolean DEFAULT false NOT NULL,
    fleets jsonb,
    CONSTRAINT users_role_check CHECK ((role = ANY (ARRAY['viewer'::text, 'operator'::text, 'admin'::text])))
);

INSERT INTO public.agent_components (agent_id, fleet, components) VALUES ('01a2c7aa-76aa-7738-8df0-7b8e7cb87f83', 'lab', 'exporter/otlp_grpc processor/batch processor/resource receiver/otlp');
INSERT INTO public.agent_components (agent_id, fleet, components) VALUES ('01a2c7aa-7923-70a5-ab15-f6e500f929b5', 'offices', 'exporter/otlp_grpc processor/batch processor/resource receiver/otlp');
INSERT INTO public.agent_components (agent_id, fleet, components) VALUES ('01a2c7aa-7bf8-7487-822b-73e1533eb4ca', 'payments', 'exporter/otlp_grpc processor/batch processor/resource receiver/otlp');
INSERT INTO public.agent_components (agent_id, fleet, components) VALUES ('01a2c7aa-7de5-7a1b-bd55-c53ad263a864', 'payments', 'exporter/otlp_grpc processor/batch processor/resource receiver/otlp');
INSERT INTO public.agent_components (agent_id, fleet, components) VALUES ('01a2c7aa-77e7-7c9f-9583-748853907cdc', 'production', 'exporter/otlp_grpc processor/batch processor/resource receiver/otlp');
INSERT INTO public.agent_components (agent_id, fleet, components) VALUES ('01a2c7aa-775e-7276-908f-04c150415d73', 'qa', 'exporter/otlp_grpc processor/batch processor/probabilistic_sampler receiver/otlp');
INSERT INTO public.agent_components (agent_id, fleet, components) VALUES ('01a2c7aa-78a5-7da5-87b0-76b2fbc9b253', 'retail', 'exporter/otlp_grpc processor/batch processor/resource receiver/otlp');
INSERT INTO public.agent_components (agent_id, fleet, components) VALUES ('01a2c7aa-6fbe-7112-b958-cf0fae796c1c', 'staging', 'exporter/otlp_grpc processor/batch processor/resource receiver/otlp');
INSERT INTO public.agent_components (agent_id, fleet, components) VALUES ('01a2c7aa-7a32-7591-8f35-de1e20d7cebb', 'warehouses', 'exporter/otlp_grpc processor/batch processor/resource receiver/otlp');

INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('offline', '', 'offline', 'unknown', 'collector', '0.149.0', '', 'none', 'unknown', 'none', 'linux', 'none', '', 1);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('offline', '', 'offline', 'unknown', 'collector', '0.149.0', 'payments', 'in_sync', 'verified', 'ready', 'linux', 'payments', '', 2);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('offline', '', 'offline', 'unknown', 'collector', '0.149.0', 'warehouses', 'in_sync', 'verified', 'none', 'linux', 'warehouses', '', 1);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('offline', '', 'offline', 'unknown', 'updater', '', '', 'none', 'unknown', 'none', 'linux', '', '', 2);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('offline', '', 'offline', 'unknown', 'collector', '0.149.0', 'offices', 'in_sync', 'verified', 'none', 'linux', 'offices', '', 1);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('offline', '', 'offline', 'unknown', 'collector', '0.149.0', 'production', 'in_sync', 'verified', 'none', 'linux', 'production', '', 1);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('offline', '', 'offline', 'unknown', 'collector', '0.149.0', 'qa', 'in_sync', 'verified', 'none', 'linux', 'qa', '', 1);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('offline', '', 'offline', 'unknown', 'collector', '0.149.0', 'staging', 'in_sync', 'verified', 'none', 'linux', 'staging', '', 1);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('offline', '', 'offline', 'unknown', 'collector', '0.149.0', 'retail', 'in_sync', 'verified', 'none', 'linux', 'retail', '', 1);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('offline', '', 'offline', 'unknown', 'collector', '0.149.0', 'lab', 'in_sync', 'verified', 'none', 'linux', 'lab', '', 1);

INSERT INTO public.agent_dropping (agent_id, since, component_kind, component_id, signal, reason) VALUES ('01a2c7aa-775e-7276-908f-04c150415d73', '2026-12-30 15:59:40.113+00', 'exporter', 'otlp_grpc', 'logs', 'export_failed');

INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (1, '01a2c7aa-7ee1-7de0-9047-775be6fa0070', '2026-12-30 15:56:15.949601+00', 'registered', 'info', 'registered as collector', '{}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (2, '01a2c7aa-7ee1-7de0-9047-775be6fa0070', '2026-12-30 15:56:17.340692+00', 'credential_revoked', 'warning', 'access revoked', '{"by": "bootstrap admin", "actor": "token:01a2c7aa-03f8-7653-849f-11ca2a96d3be", "reason": "test"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (3, '01a2c7aa-76aa-7738-8df0-7b8e7cb87f83', '2026-12-30 15:56:18.03324+00', 'registered', 'info', 'registered as collector', '{}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (4, '01a2c7aa-76aa-7738-8df0-7b8e7cb87f83', '2026-12-30 15:56:18.144058+00', 'fleet_changed', 'info', 'joined the fleet lab', '{"to": "lab", "from": ""}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (5, '01a2c7aa-76aa-7738-8df0-7b8e7cb87f83', '2026-12-30 15:56:18.03324+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "95eb90ff6cefd83e1ed55f89d822f902922b40d9cc7dc4507f31bdbcd0ae2a90"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (6, '01a2c7aa-76aa-7738-8df0-7b8e7cb87f83', '2026-12-30 15:56:19.752769+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "95eb90ff6cefd83e1ed55f89d822f902922b40d9cc7dc4507f31bdbcd0ae2a90"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (7, '01a2c7aa-7923-70a5-ab15-f6e500f929b5', '2026-12-30 15:56:20.477396+00', 'registered', 'info', 'registered as collector', '{}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (8, '01a2c7aa-7923-70a5-ab15-f6e500f929b5', '2026-12-30 15:56:20.557365+00', 'fleet_changed', 'info', 'joined the fleet offices', '{"to": "offices", "from": ""}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (9, '01a2c7aa-7923-70a5-ab15-f6e500f929b5', '2026-12-30 15:56:20.477396+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "95eb90ff6cefd83e1ed55f89d822f902922b40d9cc7dc4507f31bdbcd0ae2a90"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (10, '01a2c7aa-7923-70a5-ab15-f6e500f929b5', '2026-12-30 15:56:20.799675+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "95eb90ff6cefd83e1ed55f89d822f902922b40d9cc7dc4507f31bdbcd0ae2a90"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (11, '01a2c7aa-7bf8-7487-822b-73e1533eb4ca', '2026-12-30 15:56:21.11015+00', 'registered', 'info', 'registered as collector', '{}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (12, '01a2c7aa-7bf8-7487-822b-73e1533eb4ca', '2026-12-30 15:56:21.179171+00', 'fleet_changed', 'info', 'joined the fleet payments', '{"to": "payments", "from": ""}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (13, '01a2c7aa-7bf8-7487-822b-73e1533eb4ca', '2026-12-30 15:56:21.11015+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "8cb885f8425702beb19ab0a890c70a707983b66d8cbc11a0ec2a2997f34c71b4"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (14, '01a2c7aa-7bf8-7487-822b-73e1533eb4ca', '2026-12-30 15:56:21.530574+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "8cb885f8425702beb19ab0a890c70a707983b66d8cbc11a0ec2a2997f34c71b4"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (15, '01a2c7aa-7bf9-7fea-9e6a-8923eddf1fcc', '2026-12-30 15:56:22.090023+00', 'registered', 'info', 'registered as updater', '{}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (16, '01a2c7aa-7bf9-7fea-9e6a-8923eddf1fcc', '2026-12-30 15:56:22.090023+00', 'package_status_changed', 'info', 'package secrets none: installed', '{"status": "installed", "package": "secrets"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (17, '01a2c7aa-7bf9-7fea-9e6a-8923eddf1fcc', '2026-12-30 15:56:22.090023+00', 'updater_linked', 'info', 'linked to the collector 01a2c7aa-7bf8-7487-822b-73e1533eb4ca', '{"collector": "01a2c7aa-7bf8-7487-822b-73e1533eb4ca"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (18, '01a2c7aa-7bf8-7487-822b-73e1533eb4ca', '2026-12-30 15:56:22.090023+00', 'updater_linked', 'info', 'the updater 01a2c7aa-7bf9-7fea-9e6a-8923eddf1fcc is linked', '{"updater": "01a2c7aa-7bf9-7fea-9e6a-8923eddf1fcc"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (19, '01a2c7aa-7de5-7a1b-bd55-c53ad263a864', '2026-12-30 15:56:22.567675+00', 'registered', 'info', 'registered as collector', '{}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (20, '01a2c7aa-7de5-7a1b-bd55-c53ad263a864', '2026-12-30 15:56:22.628744+00', 'fleet_changed', 'info', 'joined the fleet payments', '{"to": "payments", "from": ""}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (21, '01a2c7aa-7de5-7a1b-bd55-c53ad263a864', '2026-12-30 15:56:22.567675+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "8cb885f8425702beb19ab0a890c70a707983b66d8cbc11a0ec2a2997f34c71b4"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (22, '01a2c7aa-7de5-7a1b-bd55-c53ad263a864', '2026-12-30 15:56:22.883654+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "8cb885f8425702beb19ab0a890c70a707983b66d8cbc11a0ec2a2997f34c71b4"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (23, '01a2c7aa-7de5-7465-aef8-956906244f37', '2026-12-30 15:56:23.111801+00', 'registered', 'info', 'registered as updater', '{}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (24, '01a2c7aa-7de5-7465-aef8-956906244f37', '2026-12-30 15:56:23.111801+00', 'package_status_changed', 'info', 'package secrets none: installed', '{"status": "installed", "package": "secrets"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (25, '01a2c7aa-7de5-7465-aef8-956906244f37', '2026-12-30 15:56:23.111801+00', 'updater_linked', 'info', 'linked to the collector 01a2c7aa-7de5-7a1b-bd55-c53ad263a864', '{"collector": "01a2c7aa-7de5-7a1b-bd55-c53ad263a864"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (26, '01a2c7aa-7de5-7a1b-bd55-c53ad263a864', '2026-12-30 15:56:23.111801+00', 'updater_linked', 'info', 'the updater 01a2c7aa-7de5-7465-aef8-956906244f37 is linked', '{"updater": "01a2c7aa-7de5-7465-aef8-956906244f37"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (27, '01a2c7aa-77e7-7c9f-9583-748853907cdc', '2026-12-30 15:56:23.397998+00', 'registered', 'info', 'registered as collector', '{}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (28, '01a2c7aa-77e7-7c9f-9583-748853907cdc', '2026-12-30 15:56:23.562568+00', 'fleet_changed', 'info', 'joined the fleet production', '{"to": "production", "from": ""}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (29, '01a2c7aa-77e7-7c9f-9583-748853907cdc', '2026-12-30 15:56:23.397998+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "e58cf8f961824d3abf01d78bdef636181ba9f92dbe634e9ea9397dbbd2a09bf6"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (30, '01a2c7aa-77e7-7c9f-9583-748853907cdc', '2026-12-30 15:56:24.022954+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "e58cf8f961824d3abf01d78bdef636181ba9f92dbe634e9ea9397dbbd2a09bf6"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (31, '01a2c7aa-775e-7276-908f-04c150415d73', '2026-12-30 15:56:24.337463+00', 'registered', 'info', 'registered as collector', '{}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (32, '01a2c7aa-775e-7276-908f-04c150415d73', '2026-12-30 15:56:24.560523+00', 'fleet_changed', 'info', 'joined the fleet qa', '{"to": "qa", "from": ""}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (33, '01a2c7aa-775e-7276-908f-04c150415d73', '2026-12-30 15:56:24.337463+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "58c5a5b78cfa46f1ea0fbd240056822002ca453c4511cefe3b5a5dfb85745440"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (34, '01a2c7aa-775e-7276-908f-04c150415d73', '2026-12-30 15:56:25.411408+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "58c5a5b78cfa46f1ea0fbd240056822002ca453c4511cefe3b5a5dfb85745440"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (35, '01a2c7aa-78a5-7da5-87b0-76b2fbc9b253', '2026-12-30 15:56:25.868518+00', 'registered', 'info', 'registered as collector', '{}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (36, '01a2c7aa-78a5-7da5-87b0-76b2fbc9b253', '2026-12-30 15:56:25.986176+00', 'fleet_changed', 'info', 'joined the fleet retail', '{"to": "retail", "from": ""}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (37, '01a2c7aa-78a5-7da5-87b0-76b2fbc9b253', '2026-12-30 15:56:25.868518+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "a0581d1e386d22b9273c62e7fdc81593ccfdfe3045d53430b78ac702fbc84181"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (38, '01a2c7aa-78a5-7da5-87b0-76b2fbc9b253', '2026-12-30 15:56:26.372447+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "a0581d1e386d22b9273c62e7fdc81593ccfdfe3045d53430b78ac702fbc84181"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (39, '01a2c7aa-6fbe-7112-b958-cf0fae796c1c', '2026-12-30 15:56:26.708551+00', 'registered', 'info', 'registered as collector', '{}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (40, '01a2c7aa-6fbe-7112-b958-cf0fae796c1c', '2026-12-30 15:56:26.832881+00', 'fleet_changed', 'info', 'joined the fleet staging', '{"to": "staging", "from": ""}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (41, '01a2c7aa-6fbe-7112-b958-cf0fae796c1c', '2026-12-30 15:56:26.708551+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "e58cf8f961824d3abf01d78bdef636181ba9f92dbe634e9ea9397dbbd2a09bf6"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (42, '01a2c7aa-6fbe-7112-b958-cf0fae796c1c', '2026-12-30 15:56:27.130777+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "e58cf8f961824d3abf01d78bdef636181ba9f92dbe634e9ea9397dbbd2a09bf6"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (43, '01a2c7aa-7a32-7591-8f35-de1e20d7cebb', '2026-12-30 15:56:27.529427+00', 'registered', 'info', 'registered as collector', '{}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (44, '01a2c7aa-7a32-7591-8f35-de1e20d7cebb', '2026-12-30 15:56:27.617688+00', 'fleet_changed', 'info', 'joined the fleet warehouses', '{"to": "warehouses", "from": ""}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (45, '01a2c7aa-7a32-7591-8f35-de1e20d7cebb', '2026-12-30 15:56:27.529427+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "718b829b38ff5bd01195c13642a238f925cc0372ef401910d27c1124ba52e000"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (46, '01a2c7aa-7a32-7591-8f35-de1e20d7cebb', '2026-12-30 15:56:27.844238+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "718b829b38ff5bd01195c13642a238f925cc0372ef401910d27c1124ba52e000"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (47, '01a2c7aa-7bf9-7fea-9e6a-8923eddf1fcc', '2026-12-30 15:56:38.265663+00', 'package_offered', 'info', 'offered the version d0b4d09d28cc75e3 of the package secrets', '{"reason": "new", "package": "secrets", "version": "d0b4d09d28cc75e3"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (48, '01a2c7aa-76aa-7738-8df0-7b8e7cb87f83', '2026-12-30 15:56:58.80575+00', 'temporary_change_started', 'info', 'tap of logs after its processors requested for 1m0s', '{"by": "bootstrap admin", "kind": "tap", "actor": "token:01a2c7aa-03f8-7653-849f-11ca2a96d3be", "fleet": "lab", "force": "false", "change": "01a2c7ab-4035-78a9-8819-e01eb6a054ae", "duration": "1m0s", "pipeline": "logs", "position": "after"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (50, '01a2c7aa-7de5-7465-aef8-956906244f37', '2026-12-30 15:57:08.886231+00', 'package_offered', 'info', 'offered the version d0b4d09d28cc75e3 of the package secrets', '{"reason": "new", "package": "secrets", "version": "d0b4d09d28cc75e3"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (49, '01a2c7aa-76aa-7738-8df0-7b8e7cb87f83', '2026-12-30 15:57:00.732621+00', 'temporary_change_finished', 'info', 'the tap of logs after its processors finished: the limit of 2 records was reached', '{"change": "01a2c7ab-4035-78a9-8819-e01eb6a054ae", "outcome": "limit", "records": "2"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (63, '01a2c7aa-76aa-7738-8df0-7b8e7cb87f83', '2026-12-30 15:58:43.653999+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "29a6ed2fff4d22dc7ad0cde972ce47dc67e5c0d53baec674e62999ab4eeeab8f"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (64, '01a2c7aa-76aa-7738-8df0-7b8e7cb87f83', '2026-12-30 15:58:43.771547+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "29a6ed2fff4d22dc7ad0cde972ce47dc67e5c0d53baec674e62999ab4eeeab8f"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (51, '01a2c7aa-7bf9-7fea-9e6a-8923eddf1fcc', '2026-12-30 15:57:29.665352+00', 'package_offered', 'info', 'offered the version c8bbf4fb177d676d of the package secrets', '{"reason": "new", "package": "secrets", "version": "c8bbf4fb177d676d"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (65, '01a2c7aa-76aa-7738-8df0-7b8e7cb87f83', '2026-12-30 15:58:55.858676+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "95eb90ff6cefd83e1ed55f89d822f902922b40d9cc7dc4507f31bdbcd0ae2a90"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (66, '01a2c7aa-76aa-7738-8df0-7b8e7cb87f83', '2026-12-30 15:58:55.934897+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "95eb90ff6cefd83e1ed55f89d822f902922b40d9cc7dc4507f31bdbcd0ae2a90"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (52, '01a2c7aa-6fbe-7112-b958-cf0fae796c1c', '2026-12-30 15:57:42.362927+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "e2b61246e684584ccc8565cdec5e8a87dfe84d78d57de96fa6a7f956c9b2a8b6"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (57, '01a2c7aa-78a5-7da5-87b0-76b2fbc9b253', '2026-12-30 15:58:00.984161+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "dfbc493a4875d8e98da4364b600dbcbf939c47add069f871781ddf2d2100a25e"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (53, '01a2c7aa-6fbe-7112-b958-cf0fae796c1c', '2026-12-30 15:57:42.436371+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "e2b61246e684584ccc8565cdec5e8a87dfe84d78d57de96fa6a7f956c9b2a8b6"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (54, '01a2c7aa-7ee1-7de0-9047-775be6fa0070', '2026-12-30 15:57:55.973707+00', 'disconnected', 'warning', 'nothing was heard for 90 s', '{"cause": "network"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (59, '01a2c7aa-6fbe-7112-b958-cf0fae796c1c', '2026-12-30 15:58:17.038081+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "2c01e3a4460debb582ddb0e00fd6c2649da0316cdca5fd5ade56b096e0cb6068"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (67, '01a2c7aa-775e-7276-908f-04c150415d73', '2026-12-30 15:59:13.732046+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "dda73c3df3fc118ce31c993152be8bf9af0d0e52ed587375fa49205f3499ed48"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (55, '01a2c7aa-77e7-7c9f-9583-748853907cdc', '2026-12-30 15:58:00.753761+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "e2b61246e684584ccc8565cdec5e8a87dfe84d78d57de96fa6a7f956c9b2a8b6"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (56, '01a2c7aa-77e7-7c9f-9583-748853907cdc', '2026-12-30 15:58:00.833277+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "e2b61246e684584ccc8565cdec5e8a87dfe84d78d57de96fa6a7f956c9b2a8b6"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (58, '01a2c7aa-78a5-7da5-87b0-76b2fbc9b253', '2026-12-30 15:58:01.159405+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "dfbc493a4875d8e98da4364b600dbcbf939c47add069f871781ddf2d2100a25e"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (60, '01a2c7aa-6fbe-7112-b958-cf0fae796c1c', '2026-12-30 15:58:17.163603+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "2c01e3a4460debb582ddb0e00fd6c2649da0316cdca5fd5ade56b096e0cb6068"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (68, '01a2c7aa-775e-7276-908f-04c150415d73', '2026-12-30 15:59:13.828317+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "dda73c3df3fc118ce31c993152be8bf9af0d0e52ed587375fa49205f3499ed48"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (61, '01a2c7aa-78a5-7da5-87b0-76b2fbc9b253', '2026-12-30 15:58:32.322211+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "a0581d1e386d22b9273c62e7fdc81593ccfdfe3045d53430b78ac702fbc84181"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (62, '01a2c7aa-78a5-7da5-87b0-76b2fbc9b253', '2026-12-30 15:58:32.437434+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "a0581d1e386d22b9273c62e7fdc81593ccfdfe3045d53430b78ac702fbc84181"}');

INSERT INTO public.agent_flows (agent_id, version, expires_at, rates, errors, history, volume) VALUES ('01a2c7aa-775e-7276-908f-04c150415d73', 37, '2026-12-30 16:00:35.973+00', '\x0100020000096f746c705f67727063000100046f746c7000000200000842c7ee1800010142c7ee180000000000000000', '\x01', '\x0100020000096f746c705f67727063000100046f746c700014000001a2c7aabdeb000001a2c7aabdeb000001a2c7ab4abf000200000442c7f72300010142c7f7230000000000000000000001a2c7aabdeb000001a2c7ab4abf000001a2c7abab91000200000442c8085800010142c808580000000000000000000001a2c7aabdeb000001a2c7abab91000001a2c7ac007b000200000442c7f2a700010142c7f2a70000000000000000000001a2c7aabdeb000001a2c7ac007b000001a2c7ac2e0e000200000442c8220300010142c822030000000000000000000001a2c7aabdeb000001a2c7ac2e0e000001a2c7ac6015000200000442c7e41200010142c7e4120000000000000000000001a2c7aabdeb000001a2c7ac6015000001a2c7ac8b51000200000442c8206300010142c820630000000000000000000001a2c7aabdeb000001a2c7ac8b51000001a2c7acb7ef000200000442c7f45b00010142c7f45b0000000000000000000001a2c7aabdeb000001a2c7acb7ef000001a2c7ace208000200000442c7edfc00010142c7edfc0000000000000000000001a2c7aabdeb000001a2c7ace208000001a2c7ad06ab000200000442c8096700010142c809670000000000000000000001a2c7aabdeb000001a2c7ad06ab000001a2c7ad3159000200000442c7f84100010142c7f8410000000000000000000001a2c7aabdeb000001a2c7ad3159000001a2c7ad477f000200000442c7fe7300010142c7fe730000000000000000000001a2c7ad4f90000001a2c7ad4f90000001a2c7ad6609000200000442c7e54d00010142c7e54d0000000000000000000001a2c7ad4f90000001a2c7ad6609000001a2c7ad7a6e000200000442c7c87d00010142c7c87d0000000000000000000001a2c7ad4f90000001a2c7ad7a6e000001a2c7ad8e22000200000442c8086e00010142c8086e0000000000000000000001a2c7ad4f90000001a2c7ad8e22000001a2c7ada291000200000c42bdea8240a46a9200010142c8312b0000000000000000000001a2c7ad4f90000001a2c7ada291000001a2c7adb651000200000842c7ff3300010142c7ff330000000000000000000001a2c7ad4f90000001a2c7adb651000001a2c7adcdf9000200000842c7f15400010142c7f1540000000000000000000001a2c7ad4f90000001a2c7adcdf9000001a2c7ade464000200000842c8204600010142c820460000000000000000000001a2c7ad4f90000001a2c7ade464000001a2c7adf8f4000200000842c803de00010142c803de0000000000000000000001a2c7ad4f90000001a2c7adf8f4000001a2c7ae0ef5000200000842c7d9bf00010142c7d9bf000000000000000018f6135448c6a9aa18f6135fb125871200000200000c40a064000000000040a5e2000000000000010140b323000000000000000000000000000000000000000000000001a2c7ae0ef5000001a2c7ad4f90', '\x');

INSERT INTO public.agent_listing (agent_id, host_name, status, health, kind, version, fleet, config_sync, os_type, site_type, site_country, attribute_hashes, labels, search_text, config_proof, assignment_error, config_cause, health_cause, updater, update_cause, state, cause, starting_since, flow_cause) VALUES ('01a2c7aa-7923-70a5-ab15-f6e500f929b5', 'offices-1', 'offline', 'unknown', 'collector', '0.149.0', 'offices', 'in_sync', 'linux', 'offices', '', '{-6789607487475345079,-3464438835854841289,-2381594460259613924,86758349340157225,317702539945944375,1908694250418169212,4198756750079462474}', '{}', '01a2c7aa-7923-70a5-ab15-f6e500f929b5offices-10.149.00.149.0zürich: "süd"amd64linuxofficesoffices-1otelcol-contrib', 'verified', '', '', '', 'none', '', 'offline', '', NULL, '');
INSERT INTO public.agent_listing (agent_id, host_name, status, health, kind, version, fleet, config_sync, os_type, site_type, site_country, attribute_hashes, labels, search_text, config_proof, assignment_error, config_cause, health_cause, updater, update_cause, state, cause, starting_since, flow_cause) VALUES ('01a2c7aa-76aa-7738-8df0-7b8e7cb87f83', 'lab-1', 'offline', 'unknown', 'collector', '0.149.0', 'lab', 'in_sync', 'linux', 'lab', '', '{-6789607487475345079,-3464438835854841289,-2381594460259613924,1908694250418169212,3492577992547673755,4198756750079462474,6990565469078969680}', '{}', '01a2c7aa-76aa-7738-8df0-7b8e7cb87f83lab-10.149.00.149.0zürich: "süd"amd64lablab-1linuxotelcol-contrib', 'verified', '', '', '', 'none', '', 'offline', '', NULL, '');
INSERT INTO public.agent_listing (agent_id, host_name, status, health, kind, version, fleet, config_sync, os_type, site_type, site_country, attribute_hashes, labels, search_text, config_proof, assignment_error, config_cause, health_cause, updater, update_cause, state, cause, starting_since, flow_cause) VALUES ('01a2c7aa-7bf8-7487-822b-73e1533eb4ca', 'payments-1', 'offline', 'unknown', 'collector', '0.149.0', 'payments', 'in_sync', 'linux', 'payments', '', '{-6789607487475345079,-3464438835854841289,-2381594460259613924,1908694250418169212,2610151767182435730,3099333572214634110,4198756750079462474}', '{}', '01a2c7aa-7bf8-7487-822b-73e1533eb4capayments-10.149.00.149.0zürich: "süd"amd64linuxotelcol-contribpaymentspayments-1', 'verified', '', '', '', 'ready', '', 'offline', '', NULL, '');
INSERT INTO public.agent_listing (agent_id, host_name, status, health, kind, version, fleet, config_sync, os_type, site_type, site_country, attribute_hashes, labels, search_text, config_proof, assignment_error, config_cause, health_cause, updater, update_cause, state, cause, starting_since, flow_cause) VALUES ('01a2c7aa-7bf9-7fea-9e6a-8923eddf1fcc', 'payments-1', 'offline', 'unknown', 'updater', '', '', 'none', 'linux', '', '', '{-7163558969680519594,-4716098836109301161,-3464438835854841289,-1524373240719893442,2610151767182435730,4198756750079462474}', '{}', '01a2c7aa-7bf9-7fea-9e6a-8923eddf1fccpayments-101a2c7aa-7bf8-7487-822b-73e1533eb4caamd64linuxmyriarch-updaterpayments-1secrets', 'unknown', '', '', '', 'none', '', 'offline', '', NULL, '');
INSERT INTO public.agent_listing (agent_id, host_name, status, health, kind, version, fleet, config_sync, os_type, site_type, site_country, attribute_hashes, labels, search_text, config_proof, assignment_error, config_cause, health_cause, updater, update_cause, state, cause, starting_since, flow_cause) VALUES ('01a2c7aa-7de5-7a1b-bd55-c53ad263a864', 'payments-2', 'offline', 'unknown', 'collector', '0.149.0', 'payments', 'in_sync', 'linux', 'payments', '', '{-6789607487475345079,-3464438835854841289,-2381594460259613924,1908694250418169212,3099333572214634110,4198756750079462474,5033734224384804785}', '{}', '01a2c7aa-7de5-7a1b-bd55-c53ad263a864payments-20.149.00.149.0zürich: "süd"amd64linuxotelcol-contribpaymentspayments-2', 'verified', '', '', '', 'ready', '', 'offline', '', NULL, '');
INSERT INTO public.agent_listing (agent_id, host_name, status, health, kind, version, fleet, config_sync, os_type, site_type, site_country, attribute_hashes, labels, search_text, config_proof, assignment_error, config_cause, health_cause, updater, update_cause, state, cause, starting_since, flow_cause) VALUES ('01a2c7aa-7ee1-7de0-9047-775be6fa0070', 'revoked-1', 'offline', 'unknown', 'collector', '0.149.0', '', 'none', 'linux', 'none', '', '{-6789607487475345079,-3464438835854841289,-2381594460259613924,1049058285945484931,1908694250418169212,4198756750079462474,6021606603277102753}', '{}', '01a2c7aa-7ee1-7de0-9047-775be6fa0070revoked-10.149.00.149.0zürich: "süd"amd64linuxnoneotelcol-contribrevoked-1', 'unknown', '', '', '', 'none', '', 'offline', '', NULL, '');
INSERT INTO public.agent_listing (agent_id, host_name, status, health, kind, version, fleet, config_sync, os_type, site_type, site_country, attribute_hashes, labels, search_text, config_proof, assignment_error, config_cause, health_cause, updater, update_cause, state, cause, starting_since, flow_cause) VALUES ('01a2c7aa-7de5-7465-aef8-956906244f37', 'payments-2', 'offline', 'unknown', 'updater', '', '', 'none', 'linux', '', '', '{-7163558969680519594,-3464438835854841289,-3311410847328922548,-1524373240719893442,4198756750079462474,5033734224384804785}', '{}', '01a2c7aa-7de5-7465-aef8-956906244f37payments-201a2c7aa-7de5-7a1b-bd55-c53ad263a864amd64linuxmyriarch-updaterpayments-2secrets', 'unknown', '', '', '', 'none', '', 'offline', '', NULL, '');
INSERT INTO public.agent_listing (agent_id, host_name, status, health, kind, version, fleet, config_sync, os_type, site_type, site_country, attribute_hashes, labels, search_text, config_proof, assignment_error, config_cause, health_cause, updater, update_cause, state, cause, starting_since, flow_cause) VALUES ('01a2c7aa-775e-7276-908f-04c150415d73', 'qa-1', 'offline', 'unknown', 'collector', '0.149.0', 'qa', 'in_sync', 'linux', 'qa', '', '{-6789607487475345079,-3464438835854841289,-2381594460259613924,1908694250418169212,2980131864265450526,4198756750079462474,4219030721808154650}', '{}', '01a2c7aa-775e-7276-908f-04c150415d73qa-10.149.00.149.0zürich: "süd"amd64linuxotelcol-contribqaqa-1', 'verified', '', '', '', 'none', '', 'offline', '', NULL, 'otlp_grpc: exports of logs are failing');
INSERT INTO public.agent_listing (agent_id, host_name, status, health, kind, version, fleet, config_sync, os_type, site_type, site_country, attribute_hashes, labels, search_text, config_proof, assignment_error, config_cause, health_cause, updater, update_cause, state, cause, starting_since, flow_cause) VALUES ('01a2c7aa-6fbe-7112-b958-cf0fae796c1c', 'staging-1', 'offline', 'unknown', 'collector', '0.149.0', 'staging', 'in_sync', 'linux', 'staging', '', '{-6789607487475345079,-3464438835854841289,-2381594460259613924,-778107125621396064,36343591698880922,1908694250418169212,4198756750079462474}', '{}', '01a2c7aa-6fbe-7112-b958-cf0fae796c1cstaging-10.149.00.149.0zürich: "süd"amd64linuxotelcol-contribstagingstaging-1', 'verified', '', '', '', 'none', '', 'offline', '', NULL, '');
INSERT INTO public.agent_listing (agent_id, host_name, status, health, kind, version, fleet, config_sync, os_type, site_type, site_country, attribute_hashes, labels, search_text, config_proof, assignment_error, config_cause, health_cause, updater, update_cause, state, cause, starting_since, flow_cause) VALUES ('01a2c7aa-77e7-7c9f-9583-748853907cdc', 'production-1', 'offline', 'unknown', 'collector', '0.149.0', 'production', 'in_sync', 'linux', 'production', '', '{-6789607487475345079,-3464438835854841289,-2381594460259613924,1745453430491122728,1908694250418169212,4198756750079462474,8192965542117071183}', '{}', '01a2c7aa-77e7-7c9f-9583-748853907cdcproduction-10.149.00.149.0zürich: "süd"amd64linuxotelcol-contribproductionproduction-1', 'verified', '', '', '', 'none', '', 'offline', '', NULL, '');
INSERT INTO public.agent_listing (agent_id, host_name, status, health, kind, version, fleet, config_sync, os_type, site_type, site_country, attribute_hashes, labels, search_text, config_proof, assignment_error, config_cause, health_cause, updater, update_cause, state, cause, starting_since, flow_cause) VALUES ('01a2c7aa-78a5-7da5-87b0-76b2fbc9b253', 'retail-1', 'offline', 'unknown', 'collector', '0.149.0', 'retail', 'in_sync', 'linux', 'retail', '', '{-6789607487475345079,-4575100776273479482,-3464438835854841289,-2381594460259613924,97632605004474076,1908694250418169212,4198756750079462474}', '{}', '01a2c7aa-78a5-7da5-87b0-76b2fbc9b253retail-10.149.00.149.0zürich: "süd"amd64linuxotelcol-contribretailretail-1', 'verified', '', '', '', 'none', '', 'offline', '', NULL, '');
INSERT INTO public.agent_listing (agent_id, host_name, status, health, kind, version, fleet, config_sync, os_type, site_type, site_country, attribute_hashes, labels, search_text, config_proof, assignment_error, config_cause, health_cause, updater, update_cause, state, cause, starting_since, flow_cause) VALUES ('01a2c7aa-7a32-7591-8f35-de1e20d7cebb', 'warehouses-1', 'offline', 'unknown', 'collector', '0.149.0', 'warehouses', 'in_sync', 'linux', 'warehouses', '', '{-6789607487475345079,-3464438835854841289,-3043982989790932747,-2381594460259613924,1908694250418169212,4198756750079462474,4253444653459996608}', '{}', '01a2c7aa-7a32-7591-8f35-de1e20d7cebbwarehouses-10.149.00.149.0zürich: "süd"amd64linuxotelcol-contribwarehouseswarehouses-1', 'verified', '', '', '', 'none', '', 'offline', '', NULL, '');

INSERT INTO public.agent_tallies (subject, key, agents) VALUES ('credential', '{revoked}', 1);
INSERT INTO public.agent_tallies (subject, key, agents) VALUES ('components', '{lab,"exporter/otlp_grpc processor/batch processor/resource receiver/otlp"}', 1);
INSERT INTO public.agent_tallies (subject, key, agents) VALUES ('platform', '{lab,0.149.0,linux,amd64}', 1);
INSERT INTO public.agent_tallies (subject, key, agents) VALUES ('components', '{offices,"exporter/otlp_grpc processor/batch processor/resource receiver/otlp"}', 1);
INSERT INTO public.agent_tallies (subject, key, agents) VALUES ('platform', '{offices,0.149.0,linux,amd64}', 1);
INSERT INTO public.agent_tallies (subject, key, agents) VALUES ('components', '{payments,"exporter/otlp_grpc processor/batch processor/resource receiver/otlp"}', 2);
INSERT INTO public.agent_tallies (subject, key, agents) VALUES ('credential', '{token:01a2c7aa-7a50-7099-b8d2-5025a8fa3b46}', 2);
INSERT INTO public.agent_tallies (subject, key, agents) VALUES ('platform', '{payments,0.149.0,linux,amd64}', 2);
INSERT INTO public.agent_tallies (subject, key, agents) VALUES ('components', '{production,"exporter/otlp_grpc processor/batch processor/resource receiver/otlp"}', 1);
INSERT INTO public.agent_tallies (subject, key, agents) VALUES ('platform', '{production,0.149.0,linux,amd64}', 1);
INSERT INTO public.agent_tallies (subject, key, agents) VALUES ('components', '{qa,"exporter/otlp_grpc processor/batch processor/probabilistic_sampler receiver/otlp"}', 1);
INSERT INTO public.agent_tallies (subject, key, agents) VALUES ('platform', '{qa,0.149.0,linux,amd64}', 1);
INSERT INTO public.agent_tallies (subject, key, agents) VALUES ('components', '{retail,"exporter/otlp_grpc processor/batch processor/resource receiver/otlp"}', 1);
INSERT INTO public.agent_tallies (subject, key, agents) VALUES ('platform', '{retail,0.149.0,linux,amd64}', 1);
INSERT INTO public.agent_tallies (subject, key, agents) VALUES ('components', '{staging,"exporter/otlp_grpc processor/batch processor/resource receiver/otlp"}', 1);
INSERT INTO public.agent_tallies (subject, key, agents) VALUES ('platform', '{staging,0.149.0,linux,amd64}', 1);
INSERT INTO public.agent_tallies (subject, key, agents) VALUES ('components', '{warehouses,"exporter/otlp_grpc processor/batch processor/resource receiver/otlp"}', 1);
INSERT INTO public.agent_tallies (subject, key, agents) VALUES ('platform', '{warehouses,0.149.0,linux,amd64}', 1);
INSERT INTO public.agent_tallies (subject, key, agents) VALUES ('credential', '{token:01a2c7aa-6402-7580-bb2c-6c6049f9dc1c}', 7);

INSERT INTO public.agents (id, kind, identifying, non_identifying, token_labels, labels, capabilities, host_name, service_name, version, version_major, version_minor, version_patch, os_type, credential, online, replica, transport, remote_address, connected_at, disconnected_at, disconnect_cause, last_seen_at, healthy, health, health_at, effective_config_hash, effective_config_at, components_hash, remote_config_hash, remote_config_status, remote_config_error, remote_config_at, fleet_name, assigned_config_hash, desired_config_hash, failed_config_hash, target_version, assignment_error, assigned_at, created_at, updated_at, components_reported, linked_collector, package_statuses, packages_hash, restart_requested_at, resync_requested_at, conflict_at, conflict_count, conflict_reason, config_proof, config_proof_offer, config_proof_report, config_proof_paths, link_refusal, failures_count_from, desired_fleet, connection_id, disconnect_reason, packages_at, config_cause, health_cause, update_state, failed_config_error, failed_config_at, fault_at, fault_cause, long_gap_ended_at, process_changed_at, restarted_at, short_runs, bridged_versions, temporary_change) VALUES ('01a2c7aa-7ee1-7de0-9047-775be6fa0070', 'collector', '{"service.name": "otelcol-contrib", "service.version": "0.149.0"}', '{"os.type": "linux", "host.arch": "amd64", "host.name": "revoked-1", "site.name": "Zürich: \"Süd\"", "site.type": "none"}', '{}', '{}', 6151, 'revoked-1', 'otelcol-contrib', '0.149.0', 0, 149, 0, 'linux', 'revoked', false, 'replica-1', 'http', '127.0.0.1', '2026-12-30 15:56:15.949601+00', '2026-12-30 15:57:55.973707+00', 'network', '2026-12-30 15:56:15.949601+00', true, '{"status": "StatusOK", "healthy": true, "startTime": "2026-12-30T15:56:09.313870783Z", "statusTime": "2026-12-30T15:56:09.313870783Z"}', '2026-12-30 15:56:15.949601+00', NULL, NULL, NULL, NULL, 'unset', '', NULL, NULL, NULL, NULL, NULL, NULL, '', NULL, '2026-12-30 15:56:15.949601+00', '2026-12-30 15:57:55.973707+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, '', 'unknown', NULL, NULL, '{}', '', NULL, NULL, NULL, '', NULL, '', '', '', '', NULL, NULL, '', NULL, NULL, NULL, 1, NULL, NULL);
INSERT INTO public.agents (id, kind, identifying, non_identifying, token_labels, labels, capabilities, host_name, service_name, version, version_major, version_minor, version_patch, os_type, credential, online, replica, transport, remote_address, connected_at, disconnected_at, disconnect_cause, last_seen_at, healthy, health, health_at, effective_config_hash, effective_config_at, components_hash, remote_config_hash, remote_config_status, remote_config_error, remote_config_at, fleet_name, assigned_config_hash, desired_config_hash, failed_config_hash, target_version, assignment_error, assigned_at, created_at, updated_at, components_reported, linked_collector, package_statuses, packages_hash, restart_requested_at, resync_requested_at, conflict_at, conflict_count, conflict_reason, config_proof, config_proof_offer, config_proof_report, config_proof_paths, link_refusal, failures_count_from, desired_fleet, connection_id, disconnect_reason, packages_at, config_cause, health_cause, update_state, failed_config_error, failed_config_at, fault_at, fault_cause, long_gap_ended_at, process_changed_at, restarted_at, short_runs, bridged_versions, temporary_change) VALUES ('01a2c7aa-7923-70a5-ab15-f6e500f929b5', 'collector', '{"service.name": "otelcol-contrib", "service.version": "0.149.0"}', '{"os.type": "linux", "host.arch": "amd64", "host.name": "offices-1", "site.name": "Zürich: \"Süd\"", "site.type": "offices"}', '{}', '{}', 6151, 'offices-1', 'otelcol-contrib', '0.149.0', 0, 149, 0, 'linux', 'token:01a2c7aa-7860-7d7a-8b3e-c421ddbf9944', false, 'replica-1', 'http', '127.0.0.1', '2026-12-30 15:56:20.477396+00', '2026-12-30 16:00:06.762517+00', 'replica_stopped', '2026-12-30 16:00:03.798968+00', true, '{"status": "StatusOK", "healthy": true, "startTime": "2026-12-30T15:56:20.822241885Z", "statusTime": "2026-12-30T15:56:20.822241885Z"}', '2026-12-30 15:56:20.799675+00', '95eb90ff6cefd83e1ed55f89d822f902922b40d9cc7dc4507f31bdbcd0ae2a90', '2026-12-30 15:56:20.799675+00', NULL, '95eb90ff6cefd83e1ed55f89d822f902922b40d9cc7dc4507f31bdbcd0ae2a90', 'applied', '', '2026-12-30 15:56:20.799675+00', 'offices', '95eb90ff6cefd83e1ed55f89d822f902922b40d9cc7dc4507f31bdbcd0ae2a90', '95eb90ff6cefd83e1ed55f89d822f902922b40d9cc7dc4507f31bdbcd0ae2a90', NULL, NULL, '', '2026-12-30 15:56:20.557365+00', '2026-12-30 15:56:20.477396+00', '2026-12-30 16:00:06.762517+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, '', 'verified', '95eb90ff6cefd83e1ed55f89d822f902922b40d9cc7dc4507f31bdbcd0ae2a90', '95eb90ff6cefd83e1ed55f89d822f902922b40d9cc7dc4507f31bdbcd0ae2a90', '{"rules": 2, "reason": "", "leftOut": [], "differences": []}', '', '2026-12-30 15:56:20.557365+00', 'offices', NULL, '', NULL, '', '', '', '', NULL, NULL, '', NULL, NULL, NULL, 0, NULL, NULL);
INSERT INTO public.agents (id, kind, identifying, non_identifying, token_labels, labels, capabilities, host_name, service_name, version, version_major, version_minor, version_patch, os_type, credential, online, replica, transport, remote_address, connected_at, disconnected_at, disconnect_cause, last_seen_at, healthy, health, health_at, effective_config_hash, effective_config_at, components_hash, remote_config_hash, remote_config_status, remote_config_error, remote_config_at, fleet_name, assigned_config_hash, desired_config_hash, failed_config_hash, target_version, assignment_error, assigned_at, created_at, updated_at, components_reported, linked_collector, package_statuses, packages_hash, restart_requested_at, resync_requested_at, conflict_at, conflict_count, conflict_reason, config_proof, config_proof_offer, config_proof_report, config_proof_paths, link_refusal, failures_count_from, desired_fleet, connection_id, disconnect_reason, packages_at, config_cause, health_cause, update_state, failed_config_error, failed_config_at, fault_at, fault_cause, long_gap_ended_at, process_changed_at, restarted_at, short_runs, bridged_versions, temporary_change) VALUES ('01a2c7aa-76aa-7738-8df0-7b8e7cb87f83', 'collector', '{"service.name": "otelcol-contrib", "service.version": "0.149.0"}', '{"os.type": "linux", "host.arch": "amd64", "host.name": "lab-1", "site.name": "Zürich: \"Süd\"", "site.type": "lab"}', '{}', '{}', 6151, 'lab-1', 'otelcol-contrib', '0.149.0', 0, 149, 0, 'linux', 'token:01a2c7aa-7575-775a-9f25-cac3fb0c922f', false, 'replica-1', 'http', '127.0.0.1', '2026-12-30 15:56:18.03324+00', '2026-12-30 16:00:06.762517+00', 'replica_stopped', '2026-12-30 16:00:03.786906+00', true, '{"status": "StatusOK", "healthy": true, "startTime": "2026-12-30T15:58:56.016902288Z", "statusTime": "2026-12-30T15:58:56.016902288Z"}', '2026-12-30 15:58:55.934897+00', '95eb90ff6cefd83e1ed55f89d822f902922b40d9cc7dc4507f31bdbcd0ae2a90', '2026-12-30 15:58:55.934897+00', 'a7f197062a55deed7e14c34b35f98bbeb0ece1fac71aa1828870baa59528fac0', '95eb90ff6cefd83e1ed55f89d822f902922b40d9cc7dc4507f31bdbcd0ae2a90', 'applied', '', '2026-12-30 15:58:55.934897+00', 'lab', '95eb90ff6cefd83e1ed55f89d822f902922b40d9cc7dc4507f31bdbcd0ae2a90', '95eb90ff6cefd83e1ed55f89d822f902922b40d9cc7dc4507f31bdbcd0ae2a90', NULL, NULL, '', '2026-12-30 15:58:53.751533+00', '2026-12-30 15:56:18.03324+00', '2026-12-30 16:00:06.762517+00', '74657374', NULL, NULL, NULL, NULL, NULL, NULL, 0, '', 'verified', '95eb90ff6cefd83e1ed55f89d822f902922b40d9cc7dc4507f31bdbcd0ae2a90', '95eb90ff6cefd83e1ed55f89d822f902922b40d9cc7dc4507f31bdbcd0ae2a90', '{"rules": 2, "reason": "", "leftOut": [], "differences": []}', '', '2026-12-30 15:58:55.357851+00', 'lab', NULL, '', NULL, '', '', '', '', NULL, NULL, '', NULL, NULL, NULL, 0, NULL, NULL);
INSERT INTO public.agents (id, kind, identifying, non_identifying, token_labels, labels, capabilities, host_name, service_name, version, version_major, version_minor, version_patch, os_type, credential, online, replica, transport, remote_address, connected_at, disconnected_at, disconnect_cause, last_seen_at, healthy, health, health_at, effective_config_hash, effective_config_at, components_hash, remote_config_hash, remote_config_status, remote_config_error, remote_config_at, fleet_name, assigned_config_hash, desired_config_hash, failed_config_hash, target_version, assignment_error, assigned_at, created_at, updated_at, components_reported, linked_collector, package_statuses, packages_hash, restart_requested_at, resync_requested_at, conflict_at, conflict_count, conflict_reason, config_proof, config_proof_offer, config_proof_report, config_proof_paths, link_refusal, failures_count_from, desired_fleet, connection_id, disconnect_reason, packages_at, config_cause, health_cause, update_state, failed_config_error, failed_config_at, fault_at, fault_cause, long_gap_ended_at, process_changed_at, restarted_at, short_runs, bridged_versions, temporary_change) VALUES ('01a2c7aa-7bf8-7487-822b-73e1533eb4ca', 'collector', '{"service.name": "otelcol-contrib", "service.version": "0.149.0"}', '{"os.type": "linux", "host.arch": "amd64", "host.name": "payments-1", "site.name": "Zürich: \"Süd\"", "site.type": "payments"}', '{}', '{}', 6151, 'payments-1', 'otelcol-contrib', '0.149.0', 0, 149, 0, 'linux', 'token:01a2c7aa-7b1e-75a4-99fd-5f405f418b9f', false, 'replica-1', 'http', '127.0.0.1', '2026-12-30 15:56:21.11015+00', '2026-12-30 16:00:06.762517+00', 'replica_stopped', '2026-12-30 16:00:03.808074+00', true, '{"status": "StatusOK", "healthy": true, "startTime": "2026-12-30T15:57:29.881754538Z", "statusTime": "2026-12-30T15:57:29.881754538Z"}', '2026-12-30 15:57:31.074671+00', '8cb885f8425702beb19ab0a890c70a707983b66d8cbc11a0ec2a2997f34c71b4', '2026-12-30 15:56:21.530574+00', NULL, '8cb885f8425702beb19ab0a890c70a707983b66d8cbc11a0ec2a2997f34c71b4', 'applied', '', '2026-12-30 15:56:21.530574+00', 'payments', '8cb885f8425702beb19ab0a890c70a707983b66d8cbc11a0ec2a2997f34c71b4', '8cb885f8425702beb19ab0a890c70a707983b66d8cbc11a0ec2a2997f34c71b4', NULL, NULL, '', '2026-12-30 15:56:21.179171+00', '2026-12-30 15:56:21.11015+00', '2026-12-30 16:00:06.762517+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, '', 'verified', '8cb885f8425702beb19ab0a890c70a707983b66d8cbc11a0ec2a2997f34c71b4', '8cb885f8425702beb19ab0a890c70a707983b66d8cbc11a0ec2a2997f34c71b4', '{"rules": 2, "reason": "", "leftOut": [], "differences": []}', '', '2026-12-30 15:56:21.179171+00', 'payments', NULL, '', NULL, '', '', '', '', NULL, NULL, '', NULL, NULL, NULL, 0, NULL, NULL);
INSERT INTO public.agents (id, kind, identifying, non_identifying, token_labels, labels, capabilities, host_name, service_name, version, version_major, version_minor, version_patch, os_type, credential, online, replica, transport, remote_address, connected_at, disconnected_at, disconnect_cause, last_seen_at, healthy, health, health_at, effective_config_hash, effective_config_at, components_hash, remote_config_hash, remote_config_status, remote_config_error, remote_config_at, fleet_name, assigned_config_hash, desired_config_hash, failed_config_hash, target_version, assignment_error, assigned_at, created_at, updated_at, components_reported, linked_collector, package_statuses, packages_hash, restart_requested_at, resync_requested_at, conflict_at, conflict_count, conflict_reason, config_proof, config_proof_offer, config_proof_report, config_proof_paths, link_refusal, failures_count_from, desired_fleet, connection_id, disconnect_reason, packages_at, config_cause, health_cause, update_state, failed_config_error, failed_config_at, fault_at, fault_cause, long_gap_ended_at, process_changed_at, restarted_at, short_runs, bridged_versions, temporary_change) VALUES ('01a2c7aa-7bf9-7fea-9e6a-8923eddf1fcc', 'updater', '{"service.name": "myriarch-updater"}', '{"os.type": "linux", "host.arch": "amd64", "host.name": "payments-1", "dev.myriarch.collector.instance_uid": "01a2c7aa-7bf8-7487-822b-73e1533eb4ca", "dev.myriarch.updater.accepted_packages": "secrets"}', '{}', '{}', 2073, 'payments-1', 'myriarch-updater', '', NULL, NULL, NULL, 'linux', 'token:01a2c7aa-7b1e-75a4-99fd-5f405f418b9f', false, 'replica-1', 'http', '127.0.0.1', '2026-12-30 15:56:22.090023+00', '2026-12-30 16:00:06.762517+00', 'replica_stopped', '2026-12-30 16:00:03.818659+00', true, '{"status": "StatusOK", "healthy": true, "startTime": "2026-12-30T15:56:08.569077217Z", "statusTime": "2026-12-30T15:56:08.569077217Z"}', '2026-12-30 15:56:22.090023+00', NULL, NULL, NULL, NULL, 'unset', '', NULL, NULL, NULL, NULL, NULL, NULL, '', NULL, '2026-12-30 15:56:22.090023+00', '2026-12-30 16:00:06.762517+00', NULL, '01a2c7aa-7bf8-7487-822b-73e1533eb4ca', '{"error": "", "packages": {"secrets": {"hash": "d27cf56762d8e84c13f32ba086f7f786d86dba603ef3f2e4711e19eb548ccb08", "error": "", "status": "installed", "version": "c8bbf4fb177d676d", "offeredHash": "d27cf56762d8e84c13f32ba086f7f786d86dba603ef3f2e4711e19eb548ccb08", "offeredVersion": "c8bbf4fb177d676d"}}}', '9ae4d54cb34066e1f7756cfdf535a43c705c966e100ae9b831704623d9c615cf', NULL, NULL, NULL, 0, '', 'unknown', NULL, NULL, '{}', '', NULL, NULL, NULL, '', '2026-12-30 15:57:31.148109+00', '', '', '', '', NULL, NULL, '', NULL, NULL, NULL, 0, NULL, NULL);
INSERT INTO public.agents (id, kind, identifying, non_identifying, token_labels, labels, capabilities, host_name, service_name, version, version_major, version_minor, version_patch, os_type, credential, online, replica, transport, remote_address, connected_at, disconnected_at, disconnect_cause, last_seen_at, healthy, health, health_at, effective_config_hash, effective_config_at, components_hash, remote_config_hash, remote_config_status, remote_config_error, remote_config_at, fleet_name, assigned_config_hash, desired_config_hash, failed_config_hash, target_version, assignment_error, assigned_at, created_at, updated_at, components_reported, linked_collector, package_statuses, packages_hash, restart_requested_at, resync_requested_at, conflict_at, conflict_count, conflict_reason, config_proof, config_proof_offer, config_proof_report, config_proof_paths, link_refusal, failures_count_from, desired_fleet, connection_id, disconnect_reason, packages_at, config_cause, health_cause, update_state, failed_config_error, failed_config_at, fault_at, fault_cause, long_gap_ended_at, process_changed_at, restarted_at, short_runs, bridged_versions, temporary_change) VALUES ('01a2c7aa-7de5-7a1b-bd55-c53ad263a864', 'collector', '{"service.name": "otelcol-contrib", "service.version": "0.149.0"}', '{"os.type": "linux", "host.arch": "amd64", "host.name": "payments-2", "site.name": "Zürich: \"Süd\"", "site.type": "payments"}', '{}', '{}', 6151, 'payments-2', 'otelcol-contrib', '0.149.0', 0, 149, 0, 'linux', 'token:01a2c7aa-7d22-7275-ad52-6cb5b4f391b1', false, 'replica-1', 'http', '127.0.0.1', '2026-12-30 15:56:22.567675+00', '2026-12-30 16:00:06.762517+00', 'replica_stopped', '2026-12-30 16:00:03.826582+00', true, '{"status": "StatusOK", "healthy": true, "startTime": "2026-12-30T15:57:09.066406239Z", "statusTime": "2026-12-30T15:57:09.066406239Z"}', '2026-12-30 15:57:09.978374+00', '8cb885f8425702beb19ab0a890c70a707983b66d8cbc11a0ec2a2997f34c71b4', '2026-12-30 15:56:22.883654+00', NULL, '8cb885f8425702beb19ab0a890c70a707983b66d8cbc11a0ec2a2997f34c71b4', 'applied', '', '2026-12-30 15:56:22.883654+00', 'payments', '8cb885f8425702beb19ab0a890c70a707983b66d8cbc11a0ec2a2997f34c71b4', '8cb885f8425702beb19ab0a890c70a707983b66d8cbc11a0ec2a2997f34c71b4', NULL, NULL, '', '2026-12-30 15:56:22.628744+00', '2026-12-30 15:56:22.567675+00', '2026-12-30 16:00:06.762517+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, '', 'verified', '8cb885f8425702beb19ab0a890c70a707983b66d8cbc11a0ec2a2997f34c71b4', '8cb885f8425702beb19ab0a890c70a707983b66d8cbc11a0ec2a2997f34c71b4', '{"rules": 2, "reason": "", "leftOut": [], "differences": []}', '', '2026-12-30 15:56:22.628744+00', 'payments', NULL, '', NULL, '', '', '', '', NULL, NULL, '', NULL, NULL, NULL, 0, NULL, NULL);
INSERT INTO public.agents (id, kind, identifying, non_identifying, token_labels, labels, capabilities, host_name, service_name, version, version_major, version_minor, version_patch, os_type, credential, online, replica, transport, remote_address, connected_at, disconnected_at, disconnect_cause, last_seen_at, healthy, health, health_at, effective_config_hash, effective_config_at, components_hash, remote_config_hash, remote_config_status, remote_config_error, remote_config_at, fleet_name, assigned_config_hash, desired_config_hash, failed_config_hash, target_version, assignment_error, assigned_at, created_at, updated_at, components_reported, linked_collector, package_statuses, packages_hash, restart_requested_at, resync_requested_at, conflict_at, conflict_count, conflict_reason, config_proof, config_proof_offer, config_proof_report, config_proof_paths, link_refusal, failures_count_from, desired_fleet, connection_id, disconnect_reason, packages_at, config_cause, health_cause, update_state, failed_config_error, failed_config_at, fault_at, fault_cause, long_gap_ended_at, process_changed_at, restarted_at, short_runs, bridged_versions, temporary_change) VALUES ('01a2c7aa-7de5-7465-aef8-956906244f37', 'updater', '{"service.name": "myriarch-updater"}', '{"os.type": "linux", "host.arch": "amd64", "host.name": "payments-2", "dev.myriarch.collector.instance_uid": "01a2c7aa-7de5-7a1b-bd55-c53ad263a864", "dev.myriarch.updater.accepted_packages": "secrets"}', '{}', '{}', 2073, 'payments-2', 'myriarch-updater', '', NULL, NULL, NULL, 'linux', 'token:01a2c7aa-7d22-7275-ad52-6cb5b4f391b1', false, 'replica-1', 'http', '127.0.0.1', '2026-12-30 15:56:23.111801+00', '2026-12-30 16:00:06.762517+00', 'replica_stopped', '2026-12-30 16:00:03.847299+00', true, '{"status": "StatusOK", "healthy": true, "startTime": "2026-12-30T15:56:09.061637518Z", "statusTime": "2026-12-30T15:56:09.061637518Z"}', '2026-12-30 15:56:23.111801+00', NULL, NULL, NULL, NULL, 'unset', '', NULL, NULL, NULL, NULL, NULL, NULL, '', NULL, '2026-12-30 15:56:23.111801+00', '2026-12-30 16:00:06.762517+00', NULL, '01a2c7aa-7de5-7a1b-bd55-c53ad263a864', '{"error": "", "packages": {"secrets": {"hash": "534b874403092222aed789a449ad934401815a80062bb11adf89c0a646a2e144", "error": "", "status": "installed", "version": "d0b4d09d28cc75e3", "offeredHash": "534b874403092222aed789a449ad934401815a80062bb11adf89c0a646a2e144", "offeredVersion": "d0b4d09d28cc75e3"}}}', 'cc90e98010d3157111fac94ec0c350b955cf516ad6a62bae51e3e76101a6cd9e', NULL, NULL, NULL, 0, '', 'unknown', NULL, NULL, '{}', '', NULL, NULL, NULL, '', '2026-12-30 15:57:10.110726+00', '', '', '', '', NULL, NULL, '', NULL, NULL, NULL, 0, NULL, NULL);
INSERT INTO public.agents (id, kind, identifying, non_identifying, token_labels, labels, capabilities, host_name, service_name, version, version_major, version_minor, version_patch, os_type, credential, online, replica, transport, remote_address, connected_at, disconnected_at, disconnect_cause, last_seen_at, healthy, health, health_at, effective_config_hash, effective_config_at, components_hash, remote_config_hash, remote_config_status, remote_config_error, remote_config_at, fleet_name, assigned_config_hash, desired_config_hash, failed_config_hash, target_version, assignment_error, assigned_at, created_at, updated_at, components_reported, linked_collector, package_statuses, packages_hash, restart_requested_at, resync_requested_at, conflict_at, conflict_count, conflict_reason, config_proof, config_proof_offer, config_proof_report, config_proof_paths, link_refusal, failures_count_from, desired_fleet, connection_id, disconnect_reason, packages_at, config_cause, health_cause, update_state, failed_config_error, failed_config_at, fault_at, fault_cause, long_gap_ended_at, process_changed_at, restarted_at, short_runs, bridged_versions, temporary_change) VALUES ('01a2c7aa-775e-7276-908f-04c150415d73', 'collector', '{"service.name": "otelcol-contrib", "service.version": "0.149.0"}', '{"os.type": "linux", "host.arch": "amd64", "host.name": "qa-1", "site.name": "Zürich: \"Süd\"", "site.type": "qa"}', '{}', '{}', 6151, 'qa-1', 'otelcol-contrib', '0.149.0', 0, 149, 0, 'linux', 'token:01a2c7aa-7666-7615-b5ee-e4369b6050d9', false, 'replica-1', 'http', '127.0.0.1', '2026-12-30 15:56:24.337463+00', '2026-12-30 16:00:06.762517+00', 'replica_stopped', '2026-12-30 16:00:03.889814+00', true, '{"status": "StatusOK", "healthy": true, "startTime": "2026-12-30T15:59:13.900251562Z", "statusTime": "2026-12-30T15:59:13.900251562Z"}', '2026-12-30 15:59:13.828317+00', 'dda73c3df3fc118ce31c993152be8bf9af0d0e52ed587375fa49205f3499ed48', '2026-12-30 15:59:13.828317+00', NULL, 'dda73c3df3fc118ce31c993152be8bf9af0d0e52ed587375fa49205f3499ed48', 'applied', '', '2026-12-30 15:59:13.828317+00', 'qa', 'dda73c3df3fc118ce31c993152be8bf9af0d0e52ed587375fa49205f3499ed48', 'dda73c3df3fc118ce31c993152be8bf9af0d0e52ed587375fa49205f3499ed48', NULL, NULL, '', '2026-12-30 15:59:02.873124+00', '2026-12-30 15:56:24.337463+00', '2026-12-30 16:00:06.762517+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, '', 'verified', 'dda73c3df3fc118ce31c993152be8bf9af0d0e52ed587375fa49205f3499ed48', 'dda73c3df3fc118ce31c993152be8bf9af0d0e52ed587375fa49205f3499ed48', '{"rules": 2, "reason": "", "leftOut": [], "differences": []}', '', '2026-12-30 15:59:12.567809+00', 'qa', NULL, '', NULL, '', '', '', '', NULL, NULL, '', NULL, NULL, NULL, 0, NULL, NULL);
INSERT INTO public.agents (id, kind, identifying, non_identifying, token_labels, labels, capabilities, host_name, service_name, version, version_major, version_minor, version_patch, os_type, credential, online, replica, transport, remote_address, connected_at, disconnected_at, disconnect_cause, last_seen_at, healthy, health, health_at, effective_config_hash, effective_config_at, components_hash, remote_config_hash, remote_config_status, remote_config_error, remote_config_at, fleet_name, assigned_config_hash, desired_config_hash, failed_config_hash, target_version, assignment_error, assigned_at, created_at, updated_at, components_reported, linked_collector, package_statuses, packages_hash, restart_requested_at, resync_requested_at, conflict_at, conflict_count, conflict_reason, config_proof, config_proof_offer, config_proof_report, config_proof_paths, link_refusal, failures_count_from, desired_fleet, connection_id, disconnect_reason, packages_at, config_cause, health_cause, update_state, failed_config_error, failed_config_at, fault_at, fault_cause, long_gap_ended_at, process_changed_at, restarted_at, short_runs, bridged_versions, temporary_change) VALUES ('01a2c7aa-6fbe-7112-b958-cf0fae796c1c', 'collector', '{"service.name": "otelcol-contrib", "service.version": "0.149.0"}', '{"os.type": "linux", "host.arch": "amd64", "host.name": "staging-1", "site.name": "Zürich: \"Süd\"", "site.type": "staging"}', '{}', '{}', 6151, 'staging-1', 'otelcol-contrib', '0.149.0', 0, 149, 0, 'linux', 'token:01a2c7aa-6710-7936-baa4-c204d86b3489', false, 'replica-1', 'http', '127.0.0.1', '2026-12-30 15:56:26.708551+00', '2026-12-30 16:00:06.762517+00', 'replica_stopped', '2026-12-30 16:00:03.901576+00', true, '{"status": "StatusOK", "healthy": true, "startTime": "2026-12-30T15:58:17.229812553Z", "statusTime": "2026-12-30T15:58:17.229812553Z"}', '2026-12-30 15:58:17.163603+00', '2c01e3a4460debb582ddb0e00fd6c2649da0316cdca5fd5ade56b096e0cb6068', '2026-12-30 15:58:17.163603+00', NULL, '2c01e3a4460debb582ddb0e00fd6c2649da0316cdca5fd5ade56b096e0cb6068', 'applied', '', '2026-12-30 15:58:17.163603+00', 'staging', '2c01e3a4460debb582ddb0e00fd6c2649da0316cdca5fd5ade56b096e0cb6068', '2c01e3a4460debb582ddb0e00fd6c2649da0316cdca5fd5ade56b096e0cb6068', NULL, NULL, '', '2026-12-30 15:58:11.977844+00', '2026-12-30 15:56:26.708551+00', '2026-12-30 16:00:06.762517+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, '', 'verified', '2c01e3a4460debb582ddb0e00fd6c2649da0316cdca5fd5ade56b096e0cb6068', '2c01e3a4460debb582ddb0e00fd6c2649da0316cdca5fd5ade56b096e0cb6068', '{"rules": 2, "reason": "", "leftOut": [], "differences": []}', '', '2026-12-30 15:58:16.761694+00', 'staging', NULL, '', NULL, '', '', '', '', NULL, NULL, '', NULL, NULL, NULL, 0, NULL, NULL);
INSERT INTO public.agents (id, kind, identifying, non_identifying, token_labels, labels, capabilities, host_name, service_name, version, version_major, version_minor, version_patch, os_type, credential, online, replica, transport, remote_address, connected_at, disconnected_at, disconnect_cause, last_seen_at, healthy, health, health_at, effective_config_hash, effective_config_at, components_hash, remote_config_hash, remote_config_status, remote_config_error, remote_config_at, fleet_name, assigned_config_hash, desired_config_hash, failed_config_hash, target_version, assignment_error, assigned_at, created_at, updated_at, components_reported, linked_collector, package_statuses, packages_hash, restart_requested_at, resync_requested_at, conflict_at, conflict_count, conflict_reason, config_proof, config_proof_offer, config_proof_report, config_proof_paths, link_refusal, failures_count_from, desired_fleet, connection_id, disconnect_reason, packages_at, config_cause, health_cause, update_state, failed_config_error, failed_config_at, fault_at, fault_cause, long_gap_ended_at, process_changed_at, restarted_at, short_runs, bridged_versions, temporary_change) VALUES ('01a2c7aa-7a32-7591-8f35-de1e20d7cebb', 'collector', '{"service.name": "otelcol-contrib", "service.version": "0.149.0"}', '{"os.type": "linux", "host.arch": "amd64", "host.name": "warehouses-1", "site.name": "Zürich: \"Süd\"", "site.type": "warehouses"}', '{}', '{}', 6151, 'warehouses-1', 'otelcol-contrib', '0.149.0', 0, 149, 0, 'linux', 'token:01a2c7aa-78f6-7692-a856-ab9d79e31a27', false, 'replica-1', 'http', '127.0.0.1', '2026-12-30 15:56:27.529427+00', '2026-12-30 16:00:06.762517+00', 'replica_stopped', '2026-12-30 16:00:03.903964+00', true, '{"status": "StatusOK", "healthy": true, "startTime": "2026-12-30T15:56:27.922098459Z", "statusTime": "2026-12-30T15:56:27.922098459Z"}', '2026-12-30 15:56:27.844238+00', '718b829b38ff5bd01195c13642a238f925cc0372ef401910d27c1124ba52e000', '2026-12-30 15:56:27.844238+00', NULL, '718b829b38ff5bd01195c13642a238f925cc0372ef401910d27c1124ba52e000', 'applied', '', '2026-12-30 15:56:27.844238+00', 'warehouses', '718b829b38ff5bd01195c13642a238f925cc0372ef401910d27c1124ba52e000', '718b829b38ff5bd01195c13642a238f925cc0372ef401910d27c1124ba52e000', NULL, NULL, '', '2026-12-30 15:56:27.617688+00', '2026-12-30 15:56:27.529427+00', '2026-12-30 16:00:06.762517+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, '', 'verified', '718b829b38ff5bd01195c13642a238f925cc0372ef401910d27c1124ba52e000', '718b829b38ff5bd01195c13642a238f925cc0372ef401910d27c1124ba52e000', '{"rules": 2, "reason": "", "leftOut": [], "differences": []}', '', '2026-12-30 15:56:27.617688+00', 'warehouses', NULL, '', NULL, '', '', '', '', NULL, NULL, '', NULL, NULL, NULL, 0, NULL, NULL);
INSERT INTO public.agents (id, kind, identifying, non_identifying, token_labels, labels, capabilities, host_name, service_name, version, version_major, version_minor, version_patch, os_type, credential, online, replica, transport, remote_address, connected_at, disconnected_at, disconnect_cause, last_seen_at, healthy, health, health_at, effective_config_hash, effective_config_at, components_hash, remote_config_hash, remote_config_status, remote_config_error, remote_config_at, fleet_name, assigned_config_hash, desired_config_hash, failed_config_hash, target_version, assignment_error, assigned_at, created_at, updated_at, components_reported, linked_collector, package_statuses, packages_hash, restart_requested_at, resync_requested_at, conflict_at, conflict_count, conflict_reason, config_proof, config_proof_offer, config_proof_report, config_proof_paths, link_refusal, failures_count_from, desired_fleet, connection_id, disconnect_reason, packages_at, config_cause, health_cause, update_state, failed_config_error, failed_config_at, fault_at, fault_cause, long_gap_ended_at, process_changed_at, restarted_at, short_runs, bridged_versions, temporary_change) VALUES ('01a2c7aa-77e7-7c9f-9583-748853907cdc', 'collector', '{"service.name": "otelcol-contrib", "service.version": "0.149.0"}', '{"os.type": "linux", "host.arch": "amd64", "host.name": "production-1", "site.name": "Zürich: \"Süd\"", "site.type": "production"}', '{}', '{}', 6151, 'production-1', 'otelcol-contrib', '0.149.0', 0, 149, 0, 'linux', 'token:01a2c7aa-770f-7c52-a26a-13b8c3cec25b', false, 'replica-1', 'http', '127.0.0.1', '2026-12-30 15:56:23.397998+00', '2026-12-30 16:00:06.762517+00', 'replica_stopped', '2026-12-30 16:00:03.851847+00', true, '{"status": "StatusOK", "healthy": true, "startTime": "2026-12-30T15:58:00.913957515Z", "statusTime": "2026-12-30T15:58:00.913957515Z"}', '2026-12-30 15:58:00.833277+00', 'e2b61246e684584ccc8565cdec5e8a87dfe84d78d57de96fa6a7f956c9b2a8b6', '2026-12-30 15:58:00.833277+00', NULL, 'e2b61246e684584ccc8565cdec5e8a87dfe84d78d57de96fa6a7f956c9b2a8b6', 'applied', '', '2026-12-30 15:58:00.833277+00', 'production', 'e2b61246e684584ccc8565cdec5e8a87dfe84d78d57de96fa6a7f956c9b2a8b6', 'e2b61246e684584ccc8565cdec5e8a87dfe84d78d57de96fa6a7f956c9b2a8b6', NULL, NULL, '', '2026-12-30 15:57:57.290419+00', '2026-12-30 15:56:23.397998+00', '2026-12-30 16:00:06.762517+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, '', 'verified', 'e2b61246e684584ccc8565cdec5e8a87dfe84d78d57de96fa6a7f956c9b2a8b6', 'e2b61246e684584ccc8565cdec5e8a87dfe84d78d57de96fa6a7f956c9b2a8b6', '{"rules": 2, "reason": "", "leftOut": [], "differences": []}', '', '2026-12-30 15:57:59.622449+00', 'production', NULL, '', NULL, '', '', '', '', NULL, NULL, '', NULL, NULL, NULL, 0, NULL, NULL);
INSERT INTO public.agents (id, kind, identifying, non_identifying, token_labels, labels, capabilities, host_name, service_name, version, version_major, version_minor, version_patch, os_type, credential, online, replica, transport, remote_address, connected_at, disconnected_at, disconnect_cause, last_seen_at, healthy, health, health_at, effective_config_hash, effective_config_at, components_hash, remote_config_hash, remote_config_status, remote_config_error, remote_config_at, fleet_name, assigned_config_hash, desired_config_hash, failed_config_hash, target_version, assignment_error, assigned_at, created_at, updated_at, components_reported, linked_collector, package_statuses, packages_hash, restart_requested_at, resync_requested_at, conflict_at, conflict_count, conflict_reason, config_proof, config_proof_offer, config_proof_report, config_proof_paths, link_refusal, failures_count_from, desired_fleet, connection_id, disconnect_reason, packages_at, config_cause, health_cause, update_state, failed_config_error, failed_config_at, fault_at, fault_cause, long_gap_ended_at, process_changed_at, restarted_at, short_runs, bridged_versions, temporary_change) VALUES ('01a2c7aa-78a5-7da5-87b0-76b2fbc9b253', 'collector', '{"service.name": "otelcol-contrib", "service.version": "0.149.0"}', '{"os.type": "linux", "host.arch": "amd64", "host.name": "retail-1", "site.name": "Zürich: \"Süd\"", "site.type": "retail"}', '{}', '{}', 6151, 'retail-1', 'otelcol-contrib', '0.149.0', 0, 149, 0, 'linux', 'token:01a2c7aa-77b6-79a1-9310-5b2403579857', false, 'replica-1', 'http', '127.0.0.1', '2026-12-30 15:56:25.868518+00', '2026-12-30 16:00:06.762517+00', 'replica_stopped', '2026-12-30 16:00:03.899522+00', true, '{"status": "StatusOK", "healthy": true, "startTime": "2026-12-30T15:58:32.477671547Z", "statusTime": "2026-12-30T15:58:32.477671547Z"}', '2026-12-30 15:58:32.437434+00', 'a0581d1e386d22b9273c62e7fdc81593ccfdfe3045d53430b78ac702fbc84181', '2026-12-30 15:58:32.437434+00', NULL, 'a0581d1e386d22b9273c62e7fdc81593ccfdfe3045d53430b78ac702fbc84181', 'applied', '', '2026-12-30 15:58:32.437434+00', 'retail', 'a0581d1e386d22b9273c62e7fdc81593ccfdfe3045d53430b78ac702fbc84181', 'a0581d1e386d22b9273c62e7fdc81593ccfdfe3045d53430b78ac702fbc84181', NULL, NULL, '', '2026-12-30 15:58:29.893213+00', '2026-12-30 15:56:25.868518+00', '2026-12-30 16:00:06.762517+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, '', 'verified', 'a0581d1e386d22b9273c62e7fdc81593ccfdfe3045d53430b78ac702fbc84181', 'a0581d1e386d22b9273c62e7fdc81593ccfdfe3045d53430b78ac702fbc84181', '{"rules": 2, "reason": "", "leftOut": [], "differences": []}', '', '2026-12-30 15:58:31.487031+00', 'retail', NULL, '', NULL, '', '', '', '', NULL, NULL, '', NULL, NULL, NULL, 0, NULL, NULL);

INSERT INTO public.api_tokens (id, token_hash, prefix, name, role, created_by, created_at, expires_at, revoked_at, last_used_at, fleets) VALUES ('01a2c7aa-03f8-7653-849f-11ca2a96d3be', 'd2f86f40a49fbb7eff30525cded524ef0d9c056deea00c998df060355a43019f', 'myra_testte', 'bootstrap admin', 'admin', 'system', '2026-12-30 15:55:37.848855+00', NULL, NULL, '2026-12-30 16:00:06.601432+00', NULL);

INSERT INTO public.audit_chain (only_row, head_position, head_hash, anchor_position, anchor_hash, written_by, timeline) VALUES (true, 40, '\xe64f15076457b6a1d77048df5488dc3554c3b30a55a8ea046da086f8c0035383', 0, '\x', '1704', '00000001');

INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (1, '2026-12-30 15:55:56.875+00', 'system', 'host_secret.change', 'host_secret', 'backend-key', 'success', '{"change": "added", "fleets": ["payments"], "previousFleets": []}', '', '', 1, '\x6fecc7c45ef05758425b975689c1fe0816663ca225e2b1c13ab11c6506304f05');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (2, '2026-12-30 15:56:00.662+00', 'system', 'gitops.apply', 'revision', 'fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360', 'success', '{"changedObjects": 12}', '', '', 2, '\x8ff505fa1e7cd0d1ad006c8faea51cdb0d84e435ac5394181405334bd8afd520');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (3, '2026-12-30 15:56:02.434+00', 'token:01a2c7aa-03f8-7653-849f-11ca2a96d3be', 'enrollment_token.create', 'enrollment_token', '01a2c7aa-6402-7580-bb2c-6c6049f9dc1c', 'success', '{"name": "test", "prefix": "myre_qrHare"}', '01a2c7aa-6282-744f-bbc1-1cc2d7952ca0', '127.0.0.1', 3, '\x6a2364b093ad4f501fd2233d2d719424a9a062354128212057b4293ca53eaeec');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (4, '2026-12-30 15:56:03.216+00', 'token:01a2c7aa-6402-7580-bb2c-6c6049f9dc1c', 'host_credential.issue', 'host_credential', '01a2c7aa-6710-7936-baa4-c204d86b3489', 'success', '{"hostName": "staging-1", "enrollmentToken": "01a2c7aa-6402-7580-bb2c-6c6049f9dc1c"}', '', '', 4, '\x68d2857e7d345668b148f8f697cdf33ed3921de226bcc984891aa0f60d0b5483');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (5, '2026-12-30 15:56:06.901+00', 'token:01a2c7aa-6402-7580-bb2c-6c6049f9dc1c', 'host_credential.issue', 'host_credential', '01a2c7aa-7575-775a-9f25-cac3fb0c922f', 'success', '{"hostName": "lab-1", "enrollmentToken": "01a2c7aa-6402-7580-bb2c-6c6049f9dc1c"}', '', '', 5, '\x89ea4b0e5a5ff96087c461629a8c17ec747aef9d50cf3786d76a0f4dd7b63cf5');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (6, '2026-12-30 15:56:07.142+00', 'token:01a2c7aa-6402-7580-bb2c-6c6049f9dc1c', 'host_credential.issue', 'host_credential', '01a2c7aa-7666-7615-b5ee-e4369b6050d9', 'success', '{"hostName": "qa-1", "enrollmentToken": "01a2c7aa-6402-7580-bb2c-6c6049f9dc1c"}', '', '', 6, '\x145d47176e10a5da01bfe3c0bf1c547acb90852d160c79cbd5700f96fe078136');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (7, '2026-12-30 15:56:07.311+00', 'token:01a2c7aa-6402-7580-bb2c-6c6049f9dc1c', 'host_credential.issue', 'host_credential', '01a2c7aa-770f-7c52-a26a-13b8c3cec25b', 'success', '{"hostName": "production-1", "enrollmentToken": "01a2c7aa-6402-7580-bb2c-6c6049f9dc1c"}', '', '', 7, '\xf3bb0da5b77ab86c27cbbb38b1632f0d103a59de3fbcb919ae46a8bd1fff2e71');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (8, '2026-12-30 15:56:07.478+00', 'token:01a2c7aa-6402-7580-bb2c-6c6049f9dc1c', 'host_credential.issue', 'host_credential', '01a2c7aa-77b6-79a1-9310-5b2403579857', 'success', '{"hostName": "retail-1", "enrollmentToken": "01a2c7aa-6402-7580-bb2c-6c6049f9dc1c"}', '', '', 8, '\xa2c66d9f06d2d5b0e926691f9e18097b4c4dbc26b89c7c45ff95fdbea350d91c');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (9, '2026-12-30 15:56:07.648+00', 'token:01a2c7aa-6402-7580-bb2c-6c6049f9dc1c', 'host_credential.issue', 'host_credential', '01a2c7aa-7860-7d7a-8b3e-c421ddbf9944', 'success', '{"hostName": "offices-1", "enrollmentToken": "01a2c7aa-6402-7580-bb2c-6c6049f9dc1c"}', '', '', 9, '\x686f89fcdadfd7a84ef9cb8bde7290a72feb1843d70dcb9f859a9d437be7a6f4');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (10, '2026-12-30 15:56:07.798+00', 'token:01a2c7aa-6402-7580-bb2c-6c6049f9dc1c', 'host_credential.issue', 'host_credential', '01a2c7aa-78f6-7692-a856-ab9d79e31a27', 'success', '{"hostName": "warehouses-1", "enrollmentToken": "01a2c7aa-6402-7580-bb2c-6c6049f9dc1c"}', '', '', 10, '\xf72629d33eb6ca925dc652fb98272d78d9b951d1b59162618ce9603d9a6ee92b');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (11, '2026-12-30 15:56:08.144+00', 'token:01a2c7aa-03f8-7653-849f-11ca2a96d3be', 'enrollment_token.create', 'enrollment_token', '01a2c7aa-7a50-7099-b8d2-5025a8fa3b46', 'success', '{"name": "payments", "fleet": "payments", "prefix": "myre_EylKrN"}', '01a2c7aa-7a41-79f5-b9ad-6b458d83daae', '127.0.0.1', 11, '\x54bf5b4a571192cf277db759b84b32052c5ab409c7901cc794e390fb37f114a6');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (12, '2026-12-30 15:56:08.35+00', 'token:01a2c7aa-7a50-7099-b8d2-5025a8fa3b46', 'host_credential.issue', 'host_credential', '01a2c7aa-7b1e-75a4-99fd-5f405f418b9f', 'success', '{"fleet": "payments", "hostName": "payments-1", "enrollmentToken": "01a2c7aa-7a50-7099-b8d2-5025a8fa3b46"}', '', '', 12, '\xed889586abb6479431d0467ca0470369112cdbdd430c23096da7737fd0b247bd');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (13, '2026-12-30 15:56:08.866+00', 'token:01a2c7aa-7a50-7099-b8d2-5025a8fa3b46', 'host_credential.issue', 'host_credential', '01a2c7aa-7d22-7275-ad52-6cb5b4f391b1', 'success', '{"fleet": "payments", "hostName": "payments-2", "enrollmentToken": "01a2c7aa-7a50-7099-b8d2-5025a8fa3b46"}', '', '', 13, '\x94c74a69fc8183b555138197da843af64c24deab3e53913b4385338532478d47');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (14, '2026-12-30 15:56:09.067+00', 'token:01a2c7aa-7a50-7099-b8d2-5025a8fa3b46', 'host_credential.issue', 'host_credential', '01a2c7aa-7deb-78d2-a45e-8bd2bc5b25ff', 'success', '{"fleet": "payments", "hostName": "revoked-1", "enrollmentToken": "01a2c7aa-7a50-7099-b8d2-5025a8fa3b46"}', '', '', 14, '\xe575b45686d9f03a66786841fbf2b5f7780550e09f4cfd68cb3942926a6d7eb7');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (15, '2026-12-30 15:56:17.34+00', 'token:01a2c7aa-03f8-7653-849f-11ca2a96d3be', 'agent.revoke', 'agent', '01a2c7aa-7ee1-7de0-9047-775be6fa0070', 'success', '{"reason": "test", "hostname": "revoked-1"}', '01a2c7aa-9e06-71a1-bd1e-2f2cd07bff09', '127.0.0.1', 15, '\xc89535b4356d0f1e264efbdbac3a558971929504f625422ea7345c178d2c9411');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (16, '2026-12-30 15:56:26.78+00', 'system', 'rollout.create', 'rollout', '01a2c7aa-c0e9-784a-a9b5-db1d0637be62', 'success', '{"kind": "secrets", "fleet": "payments", "toRef": "d0b4d09d28cc75e3", "origin": "gitops", "targets": 2}', '', '', 16, '\xdfbe0e25943ebd09237243e42aff5d246ecfc75a8b1b7d572eb278a3a1757f8b');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (17, '2026-12-30 15:56:58.805+00', 'token:01a2c7aa-03f8-7653-849f-11ca2a96d3be', 'temporary_change.start', 'agent', '01a2c7aa-76aa-7738-8df0-7b8e7cb87f83', 'success', '{"kind": "tap", "fleet": "lab", "force": "false", "change": "01a2c7ab-4035-78a9-8819-e01eb6a054ae", "duration": "1m0s", "pipeline": "logs", "position": "after"}', '01a2c7ab-3fe7-70c0-8b03-0d95eff1bef3', '127.0.0.1', 17, '\xbeb136cac9b6ed69e4aa4005561f90636bc5624359e58d2858370de341ab6343');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (18, '2026-12-30 15:57:00.732+00', 'system', 'temporary_change.finish', 'agent', '01a2c7aa-76aa-7738-8df0-7b8e7cb87f83', 'success', '{"change": "01a2c7ab-4035-78a9-8819-e01eb6a054ae", "outcome": "limit", "records": "2"}', '', '', 18, '\xe3990454f5b9ed02b266c05e54141e63d5126ac7088fcd756a9fc18ca418689c');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (19, '2026-12-30 15:57:02.02+00', 'token:01a2c7aa-03f8-7653-849f-11ca2a96d3be', 'temporary_change.end', 'agent', '01a2c7aa-76aa-7738-8df0-7b8e7cb87f83', 'success', '{"force": "false", "change": "01a2c7ab-4035-78a9-8819-e01eb6a054ae"}', '01a2c7ab-4cb5-7f6e-9ea6-86e9d7cc55a1', '127.0.0.1', 19, '\x4cbd41ccec09ea8c7cf3d4257b7b816e99fbf1aba1aa6a84bc1b10416b365c8e');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (20, '2026-12-30 15:57:06.175+00', 'token:01a2c7aa-03f8-7653-849f-11ca2a96d3be', 'rollout.approve', 'rollout', '01a2c7aa-c0e9-784a-a9b5-db1d0637be62', 'success', '{"wave": "rest", "fleet": "payments", "before": "waiting_approval", "waveNumber": 2}', '01a2c7ab-5c26-759b-a534-c401e3cea55e', '127.0.0.1', 20, '\x062173b60ef21f56bed4988054805f13cf12e7b77368a6214c7196b876cbc13d');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (21, '2026-12-30 15:57:20.524+00', 'system', 'host_secret.change', 'host_secret', 'backend-key', 'success', '{"change": "value", "fleets": ["payments"], "previousFleets": ["payments"]}', '', '', 21, '\x7595c6c06abae84b36d76d1489ce616fa14c55ebb95c2a15a9ddbe9879b46723');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (22, '2026-12-30 15:57:24.813+00', 'system', 'rollout.create', 'rollout', '01a2c7ab-a398-71cc-8d63-4a2c031aa270', 'success', '{"kind": "secrets", "fleet": "payments", "toRef": "c8bbf4fb177d676d", "origin": "gitops", "targets": 2}', '', '', 22, '\xa3b3fd153ebe9f1d539c3e4d81e617df0a1de7b3441dcac4fca1cfa61868e48e');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (23, '2026-12-30 15:57:35.785+00', 'system', 'gitops.apply', 'revision', '93a3d634f35c5fcce0afbb5894b37d3d3164786d4ba9676c00384a0e470c2681', 'success', '{"changedObjects": 2}', '', '', 23, '\x51aa3683b0f7538dea3eabc0290f2965e79436f38a376e9f60e9b5c4301e0ac2');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (24, '2026-12-30 15:57:40.421+00', 'gitops', 'rollout.create', 'rollout', '01a2c7ab-e138-7072-a37c-f3ca80f8f910', 'success', '{"kind": "config", "fleet": "staging", "toRef": "93a3d634f35c5fcce0afbb5894b37d3d3164786d4ba9676c00384a0e470c2681", "origin": "gitops", "targets": 1}', '', '', 24, '\xebb2d6825a2f8777ab09c35a9eff0cbb23b46b5114ef360de69a324cf96a7a0e');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (25, '2026-12-30 15:57:51.378+00', 'token:01a2c7aa-03f8-7653-849f-11ca2a96d3be', 'fleet.skip_soak', 'fleet', 'production', 'success', '{"state": "waiting", "reason": "test", "revision": "93a3d634f35c5fcce0afbb5894b37d3d3164786d4ba9676c00384a0e470c2681"}', '01a2c7ac-0d47-718f-bf91-e1e3c69ab195', '127.0.0.1', 25, '\x7a281600776eeaac65167f49078d8c025dd21c1cfab665bffe2e0c069e90ce0a');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (26, '2026-12-30 15:57:52.801+00', 'system', 'gitops.apply', 'revision', '2b767eee71edde7c25c60ef94027071943f6170cf1153346c7a29c3a746458fa', 'success', '{"changedObjects": 1}', '', '', 26, '\x7f08393ed5de6baf86338b08ac28feac1c63a850dc811c2531a2eb7955626b25');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (27, '2026-12-30 15:57:55.441+00', 'gitops', 'fleet.promote', 'fleet', 'production', 'success', '{"to": "2b767eee71edde7c25c60ef94027071943f6170cf1153346c7a29c3a746458fa", "from": "fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360", "reason": "an operator skipped the wait"}', '', '', 27, '\xbd4153fc479a850a31db6f561a5d6a92bcdb5db0c9c4e2c424d559c7c3ef0766');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (34, '2026-12-30 15:58:30.377+00', 'gitops', 'rollout.create', 'rollout', '01a2c7ac-a586-7e26-beb5-b638848b172e', 'success', '{"kind": "config", "fleet": "retail", "toRef": "93a3d634f35c5fcce0afbb5894b37d3d3164786d4ba9676c00384a0e470c2681", "origin": "gitops", "targets": 1}', '', '', 34, '\x17808874499491f33ed95c163a8034316d6a2671f1277bc9c67aaf0d9842b73c');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (28, '2026-12-30 15:57:58.077+00', 'gitops', 'rollout.create', 'rollout', '01a2c7ac-27a1-77d4-ad34-8d5937b3fa66', 'success', '{"kind": "config", "fleet": "production", "toRef": "2b767eee71edde7c25c60ef94027071943f6170cf1153346c7a29c3a746458fa", "origin": "gitops", "targets": 1}', '', '', 28, '\x751aa9aac9315c90a250cbbfde713908acfe7591bd2eb6dd3b5b208413f22054');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (29, '2026-12-30 15:57:58.766+00', 'gitops', 'rollout.create', 'rollout', '01a2c7ac-2a15-79fe-9938-48c29a70f103', 'success', '{"kind": "config", "fleet": "retail", "toRef": "2b767eee71edde7c25c60ef94027071943f6170cf1153346c7a29c3a746458fa", "origin": "gitops", "targets": 1}', '', '', 29, '\x1ca2746db5d24aa39f73d21cf70ebcaa96341b4d65a74576bad8eaf6ba8621db');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (30, '2026-12-30 15:58:11.049+00', 'system', 'gitops.apply', 'revision', '72f242562b7553998d215d8736b99107f39bb8bcfa90de326977f78ead667251', 'success', '{"changedObjects": 3}', '', '', 30, '\xb5c21060112ddf370d44802664f820f404455829208c2d4a15c68dd518477f7a');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (31, '2026-12-30 15:58:15.568+00', 'gitops', 'rollout.create', 'rollout', '01a2c7ac-6bd0-7002-bebe-253d0c48e475', 'success', '{"kind": "config", "fleet": "staging", "toRef": "72f242562b7553998d215d8736b99107f39bb8bcfa90de326977f78ead667251", "origin": "gitops", "targets": 1}', '', '', 31, '\xf4245ceb75069ce0ca6e74dd4356e0b4ae2eba0ae8999d6434fc502adbe868de');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (35, '2026-12-30 15:58:39.167+00', 'system', 'gitops.apply', 'revision', '62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7', 'success', '{"changedObjects": 2}', '', '', 35, '\x28a942ed5779e3dbeea2b88f38fd2e42e4a9c29fe01424ee24f8e834e56ded86');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (32, '2026-12-30 15:58:26.216+00', 'system', 'gitops.apply', 'revision', '44521f38108063b416f4827f82babb4c65a019dbce966e3606f5ec971989fb88', 'success', '{"changedObjects": 1}', '', '', 32, '\x6fb460d6250a214b5c81348715cd3fb1acf7bb71beffa87d7a5f1538f66096f9');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (38, '2026-12-30 15:58:54.125+00', 'token:01a2c7aa-03f8-7653-849f-11ca2a96d3be', 'rollout.create', 'rollout', '01a2c7ac-f10b-7731-bb34-351077be73f3', 'success', '{"kind": "config", "fleet": "lab", "toRef": "44521f38108063b416f4827f82babb4c65a019dbce966e3606f5ec971989fb88", "origin": "ui", "targets": 1}', '', '', 38, '\xfe9ad9383fa163f5c1b505bd94213863c6b1dcdbe3d7cdeb0d1be2aaf8728cae');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (33, '2026-12-30 15:58:28.834+00', 'gitops', 'fleet.promote', 'fleet', 'retail', 'success', '{"to": "93a3d634f35c5fcce0afbb5894b37d3d3164786d4ba9676c00384a0e470c2681", "from": "2b767eee71edde7c25c60ef94027071943f6170cf1153346c7a29c3a746458fa", "reason": "the promoted change was reverted"}', '', '', 33, '\x952bf95a7ee2ac39615a5afe1b94f34552b5f0f07b90abe010d392a1b5af5a16');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (36, '2026-12-30 15:58:42.47+00', 'gitops', 'rollout.create', 'rollout', '01a2c7ac-d491-7019-aa6a-5c80c33e800b', 'success', '{"kind": "config", "fleet": "lab", "toRef": "62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7", "origin": "gitops", "targets": 1}', '', '', 36, '\x0d3cf0ca63a0659a14d0730a3599505bfb093e0adf5d9464e1211f7aaa361534');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (40, '2026-12-30 15:59:05.883+00', 'gitops', 'rollout.create', 'rollout', '01a2c7ad-2e6b-7c3f-b3a1-fcd2e4f1a639', 'success', '{"kind": "config", "fleet": "qa", "toRef": "6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd", "origin": "gitops", "targets": 1}', '', '', 40, '\xe64f15076457b6a1d77048df5488dc3554c3b30a55a8ea046da086f8c0035383');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (37, '2026-12-30 15:58:49.611+00', 'token:01a2c7aa-03f8-7653-849f-11ca2a96d3be', 'fleet.revert', 'fleet', 'lab', 'success', '{"to": "44521f38108063b416f4827f82babb4c65a019dbce966e3606f5ec971989fb88", "from": "62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7", "reason": "test", "expedited": false}', '01a2c7ac-f0ef-7635-9f65-00f2d83fd039', '127.0.0.1', 37, '\x2a3385ef545e51166129720b069b397727cdcc97a51b20cd80e7282d436abf95');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (39, '2026-12-30 15:59:02.553+00', 'system', 'gitops.apply', 'revision', '6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd', 'success', '{"changedObjects": 2}', '', '', 39, '\xaf9f34b6a1b08161d2c0fa02bb687119f302c784e64b407a9a0742a856e2822e');

INSERT INTO public.component_sets (hash, components, created_at, used_at, times_stored) VALUES ('a7f197062a55deed7e14c34b35f98bbeb0ece1fac71aa1828870baa59528fac0', '{"exporters": ["otlp_grpc", "otlp_http"], "receivers": ["otlp"], "connectors": ["forward"], "processors": ["batch", "filter", "resource"]}', '2026-12-30 15:56:28.206765+00', '2026-12-30 15:56:28.206765+00', 1);

INSERT INTO public.effective_configs (hash, body, content_type, created_at, used_at, times_stored) VALUES ('8cb885f8425702beb19ab0a890c70a707983b66d8cbc11a0ec2a2997f34c71b4', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a70726f636573736f72733a0a202062617463683a0a2020202073656e645f62617463685f73697a653a203430300a2020202074696d656f75743a2035730a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a207465616d0a202020202020202076616c75653a20746573740a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'text/yaml', '2026-12-30 15:56:21.530574+00', '2026-12-30 15:56:22.883654+00', 2);
INSERT INTO public.effective_configs (hash, body, content_type, created_at, used_at, times_stored) VALUES ('718b829b38ff5bd01195c13642a238f925cc0372ef401910d27c1124ba52e000', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a70726f636573736f72733a0a202062617463683a0a2020202073656e645f62617463685f73697a653a203330300a2020202074696d656f75743a2035730a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a207465616d0a202020202020202076616c75653a20746573740a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'text/yaml', '2026-12-30 15:56:27.844238+00', '2026-12-30 15:56:27.844238+00', 1);
INSERT INTO public.effective_configs (hash, body, content_type, created_at, used_at, times_stored) VALUES ('e2b61246e684584ccc8565cdec5e8a87dfe84d78d57de96fa6a7f956c9b2a8b6', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a70726f636573736f72733a0a202062617463683a0a2020202073656e645f62617463685f73697a653a203130300a2020202074696d656f75743a2032730a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a207465616d0a202020202020202076616c75653a20746573740a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'text/yaml', '2026-12-30 15:57:42.436371+00', '2026-12-30 15:58:00.833277+00', 2);
INSERT INTO public.effective_configs (hash, body, content_type, created_at, used_at, times_stored) VALUES ('2c01e3a4460debb582ddb0e00fd6c2649da0316cdca5fd5ade56b096e0cb6068', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a70726f636573736f72733a0a202062617463683a0a2020202073656e645f62617463685f73697a653a203130310a2020202074696d656f75743a2032730a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a207465616d0a202020202020202076616c75653a20746573740a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'text/yaml', '2026-12-30 15:58:17.163603+00', '2026-12-30 15:58:17.163603+00', 1);
INSERT INTO public.effective_configs (hash, body, content_type, created_at, used_at, times_stored) VALUES ('a0581d1e386d22b9273c62e7fdc81593ccfdfe3045d53430b78ac702fbc84181', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a70726f636573736f72733a0a202062617463683a0a2020202073656e645f62617463685f73697a653a203130300a2020202074696d656f75743a2033730a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a207465616d0a202020202020202076616c75653a20746573740a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'text/yaml', '2026-12-30 15:58:32.437434+00', '2026-12-30 15:58:32.437434+00', 1);
INSERT INTO public.effective_configs (hash, body, content_type, created_at, used_at, times_stored) VALUES ('95eb90ff6cefd83e1ed55f89d822f902922b40d9cc7dc4507f31bdbcd0ae2a90', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a70726f636573736f72733a0a202062617463683a0a2020202073656e645f62617463685f73697a653a203230300a2020202074696d656f75743a2035730a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a207465616d0a202020202020202076616c75653a20746573740a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'text/yaml', '2026-12-30 15:56:19.752769+00', '2026-12-30 15:58:55.934897+00', 3);
INSERT INTO public.effective_configs (hash, body, content_type, created_at, used_at, times_stored) VALUES ('dda73c3df3fc118ce31c993152be8bf9af0d0e52ed587375fa49205f3499ed48', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a70726f636573736f72733a0a202062617463683a0a2020202073656e645f62617463685f73697a653a203330310a2020202074696d656f75743a2035730a202070726f626162696c69737469635f73616d706c65723a0a2020202073616d706c696e675f70657263656e746167653a203130300a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d2070726f626162696c69737469635f73616d706c65720a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a202074656c656d657472793a0a202020206c6f67733a0a20202020202070726f636573736f72733a0a20202020202020202d2062617463683a0a2020202020202020202020206578706f72745f74696d656f75743a20323030300a2020202020202020202020206578706f727465723a0a20202020202020202020202020206f746c703a0a2020202020202020202020202020202063657274696669636174653a20247b656e763a4d595249415243485f43415f46494c453a2d6e756c6c7d0a20202020202020202020202020202020636f6d7072657373696f6e3a20677a69700a20202020202020202020202020202020656e64706f696e743a2068747470733a2f2f6d797269617263682e6578616d706c652f6f746c702f76312f6c6f67730a20202020202020202020202020202020686561646572733a0a2020202020202020202020202020202020202d206e616d653a20417574686f72697a6174696f6e0a202020202020202020202020202020202020202076616c75653a2042656172657220247b656e763a4d595249415243485f454e524f4c4c4d454e545f544f4b454e7d0a2020202020202020202020202020202070726f746f636f6c3a20687474702f70726f746f6275660a2020202020202020202020202020202074696d656f75743a20323030300a2020202020202020202020206d61785f6578706f72745f62617463685f73697a653a203235360a2020202020202020202020206d61785f71756575655f73697a653a203235360a2020202020202020202020207363686564756c655f64656c61793a20353030300a202020206d6574726963733a0a202020202020726561646572733a0a20202020202020202d2070756c6c3a0a2020202020202020202020206578706f727465723a0a202020202020202020202020202070726f6d6574686575733a0a20202020202020202020202020202020686f73743a206c6f63616c686f73740a20202020202020202020202020202020706f72743a20383838380a20202020202020202020202020202020776974686f75745f73636f70655f696e666f3a20747275650a20202020202020202020202020202020776974686f75745f747970655f7375666669783a20747275650a20202020202020202020202020202020776974686f75745f756e6974733a20747275650a20202020202020202d20706572696f6469633a0a2020202020202020202020206578706f727465723a0a20202020202020202020202020206f746c703a0a2020202020202020202020202020202063657274696669636174653a20247b656e763a4d595249415243485f43415f46494c453a2d6e756c6c7d0a20202020202020202020202020202020636f6d7072657373696f6e3a20677a69700a20202020202020202020202020202020656e64706f696e743a2068747470733a2f2f6d797269617263682e6578616d706c652f6f746c702f76312f6d6574726963730a20202020202020202020202020202020686561646572733a0a2020202020202020202020202020202020202d206e616d653a20417574686f72697a6174696f6e0a202020202020202020202020202020202020202076616c75653a2042656172657220247b656e763a4d595249415243485f454e524f4c4c4d454e545f544f4b454e7d0a2020202020202020202020202020202070726f746f636f6c3a20687474702f70726f746f6275660a2020202020202020202020202020202074696d656f75743a20333030300a202020202020202020202020696e74657276616c3a20353030300a20202020202020202020202074696d656f75743a20333030300a', 'text/yaml', '2026-12-30 15:59:13.828317+00', '2026-12-30 15:59:13.828317+00', 1);

INSERT INTO public.enrolled_hosts (id, shared_token_id, collector_id, collector_since, updater_id, updater_since) VALUES ('01a2c7aa-7deb-7d53-8c8a-4ee42f7633c5', NULL, '01a2c7aa-7ee1-7de0-9047-775be6fa0070', '2026-12-30 15:56:15.147342+00', NULL, NULL);
INSERT INTO public.enrolled_hosts (id, shared_token_id, collector_id, collector_since, updater_id, updater_since) VALUES ('01a2c7aa-7575-7cd9-a5f7-6b5b51541c07', NULL, '01a2c7aa-76aa-7738-8df0-7b8e7cb87f83', '2026-12-30 15:56:17.919557+00', NULL, NULL);
INSERT INTO public.enrolled_hosts (id, shared_token_id, collector_id, collector_since, updater_id, updater_since) VALUES ('01a2c7aa-7860-7c63-81dc-9f47c129e5f8', NULL, '01a2c7aa-7923-70a5-ab15-f6e500f929b5', '2026-12-30 15:56:20.373562+00', NULL, NULL);
INSERT INTO public.enrolled_hosts (id, shared_token_id, collector_id, collector_since, updater_id, updater_since) VALUES ('01a2c7aa-7b1e-73ba-85e8-328b41d7f8d0', NULL, '01a2c7aa-7bf8-7487-822b-73e1533eb4ca', '2026-12-30 15:56:21.00945+00', '01a2c7aa-7bf9-7fea-9e6a-8923eddf1fcc', '2026-12-30 15:56:22.055233+00');
INSERT INTO public.enrolled_hosts (id, shared_token_id, collector_id, collector_since, updater_id, updater_since) VALUES ('01a2c7aa-7d22-7eb9-ab4c-51e95433a20a', NULL, '01a2c7aa-7de5-7a1b-bd55-c53ad263a864', '2026-12-30 15:56:22.527608+00', '01a2c7aa-7de5-7465-aef8-956906244f37', '2026-12-30 15:56:23.055692+00');
INSERT INTO public.enrolled_hosts (id, shared_token_id, collector_id, collector_since, updater_id, updater_since) VALUES ('01a2c7aa-770f-710a-aefd-9983a48b543d', NULL, '01a2c7aa-77e7-7c9f-9583-748853907cdc', '2026-12-30 15:56:23.346536+00', NULL, NULL);
INSERT INTO public.enrolled_hosts (id, shared_token_id, collector_id, collector_since, updater_id, updater_since) VALUES ('01a2c7aa-7666-7d6f-9e82-5573b9142daa', NULL, '01a2c7aa-775e-7276-908f-04c150415d73', '2026-12-30 15:56:24.262474+00', NULL, NULL);
INSERT INTO public.enrolled_hosts (id, shared_token_id, collector_id, collector_since, updater_id, updater_since) VALUES ('01a2c7aa-77b6-7c32-8500-5bdf4f54ea43', NULL, '01a2c7aa-78a5-7da5-87b0-76b2fbc9b253', '2026-12-30 15:56:25.795334+00', NULL, NULL);
INSERT INTO public.enrolled_hosts (id, shared_token_id, collector_id, collector_since, updater_id, updater_since) VALUES ('01a2c7aa-6710-74a1-a2ce-ba3f600567ed', NULL, '01a2c7aa-6fbe-7112-b958-cf0fae796c1c', '2026-12-30 15:56:26.599495+00', NULL, NULL);
INSERT INTO public.enrolled_hosts (id, shared_token_id, collector_id, collector_since, updater_id, updater_since) VALUES ('01a2c7aa-78f6-7a8b-ba3f-b2698c98d7f9', NULL, '01a2c7aa-7a32-7591-8f35-de1e20d7cebb', '2026-12-30 15:56:27.428218+00', NULL, NULL);

INSERT INTO public.enrollment_tokens (id, token_hash, prefix, name, labels, multiplex, created_by, created_at, expires_at, revoked_at, last_used_at, use_count, successor_id, fleet, parent_id, host_id, issued_at, own_fleet, renews_id, version) VALUES ('01a2c7aa-7deb-78d2-a45e-8bd2bc5b25ff', '1701654ef5858684cba401f88576c3099fa56bbcab01cd40c399fe2fe5c1ef9a', 'myre_4oJtE8', 'host credential myre_4oJtE8', '{}', false, 'token:01a2c7aa-7a50-7099-b8d2-5025a8fa3b46', '1970-01-01 00:00:00+00', NULL, '2026-12-30 15:56:17.340692+00', '2026-12-30 15:56:15.147342+00', 0, NULL, 'payments', '01a2c7aa-7a50-7099-b8d2-5025a8fa3b46', '01a2c7aa-7deb-7d53-8c8a-4ee42f7633c5', '2026-12-30 15:56:09.067036+00', false, NULL, 14);
INSERT INTO public.enrollment_tokens (id, token_hash, prefix, name, labels, multiplex, created_by, created_at, expires_at, revoked_at, last_used_at, use_count, successor_id, fleet, parent_id, host_id, issued_at, own_fleet, renews_id, version) VALUES ('01a2c7aa-7575-775a-9f25-cac3fb0c922f', '5fe43c4147a460df884c4ca4264c76c7e39a8b0017ed050e4157ef22619159d1', 'myre_xgZwAV', 'host credential myre_xgZwAV', '{}', false, 'token:01a2c7aa-6402-7580-bb2c-6c6049f9dc1c', '1970-01-01 00:00:00+00', NULL, NULL, '2026-12-30 15:56:17.919557+00', 0, NULL, NULL, '01a2c7aa-6402-7580-bb2c-6c6049f9dc1c', '01a2c7aa-7575-7cd9-a5f7-6b5b51541c07', '2026-12-30 15:56:06.901699+00', false, NULL, 4);
INSERT INTO public.enrollment_tokens (id, token_hash, prefix, name, labels, multiplex, created_by, created_at, expires_at, revoked_at, last_used_at, use_count, successor_id, fleet, parent_id, host_id, issued_at, own_fleet, renews_id, version) VALUES ('01a2c7aa-7860-7d7a-8b3e-c421ddbf9944', '9c8b836d6aa0bcae5a9cb9b1a081e56de5b4526d62e84442140647351a673d8a', 'myre_8tRPNe', 'host credential myre_8tRPNe', '{}', false, 'token:01a2c7aa-6402-7580-bb2c-6c6049f9dc1c', '1970-01-01 00:00:00+00', NULL, NULL, '2026-12-30 15:56:20.373562+00', 0, NULL, NULL, '01a2c7aa-6402-7580-bb2c-6c6049f9dc1c', '01a2c7aa-7860-7c63-81dc-9f47c129e5f8', '2026-12-30 15:56:07.648141+00', false, NULL, 8);
INSERT INTO public.enrollment_tokens (id, token_hash, prefix, name, labels, multiplex, created_by, created_at, expires_at, revoked_at, last_used_at, use_count, successor_id, fleet, parent_id, host_id, issued_at, own_fleet, renews_id, version) VALUES ('01a2c7aa-7b1e-75a4-99fd-5f405f418b9f', '57821a4f6ea821e29cbae07b431fc995b0f8d618c607a7e053e5bc470e994da2', 'myre_cl83TX', 'host credential myre_cl83TX', '{}', false, 'token:01a2c7aa-7a50-7099-b8d2-5025a8fa3b46', '1970-01-01 00:00:00+00', NULL, NULL, '2026-12-30 15:56:21.00945+00', 0, NULL, 'payments', '01a2c7aa-7a50-7099-b8d2-5025a8fa3b46', '01a2c7aa-7b1e-73ba-85e8-328b41d7f8d0', '2026-12-30 15:56:08.350233+00', false, NULL, 11);
INSERT INTO public.enrollment_tokens (id, token_hash, prefix, name, labels, multiplex, created_by, created_at, expires_at, revoked_at, last_used_at, use_count, successor_id, fleet, parent_id, host_id, issued_at, own_fleet, renews_id, version) VALUES ('01a2c7aa-7d22-7275-ad52-6cb5b4f391b1', '3bba10304ae19d4f2d822b9dbfa511d41877b16e3be7ead67e0060019c1cc8cb', 'myre_FBEORc', 'host credential myre_FBEORc', '{}', false, 'token:01a2c7aa-7a50-7099-b8d2-5025a8fa3b46', '1970-01-01 00:00:00+00', NULL, NULL, '2026-12-30 15:56:22.527608+00', 0, NULL, 'payments', '01a2c7aa-7a50-7099-b8d2-5025a8fa3b46', '01a2c7aa-7d22-7eb9-ab4c-51e95433a20a', '2026-12-30 15:56:08.86651+00', false, NULL, 12);
INSERT INTO public.enrollment_tokens (id, token_hash, prefix, name, labels, multiplex, created_by, created_at, expires_at, revoked_at, last_used_at, use_count, successor_id, fleet, parent_id, host_id, issued_at, own_fleet, renews_id, version) VALUES ('01a2c7aa-770f-7c52-a26a-13b8c3cec25b', 'f7760b9141490ae059af9633f622336959a56ccd79cfbbef6effca875d9523f5', 'myre_HbcYao', 'host credential myre_HbcYao', '{}', false, 'token:01a2c7aa-6402-7580-bb2c-6c6049f9dc1c', '1970-01-01 00:00:00+00', NULL, NULL, '2026-12-30 15:56:23.346536+00', 0, NULL, NULL, '01a2c7aa-6402-7580-bb2c-6c6049f9dc1c', '01a2c7aa-770f-710a-aefd-9983a48b543d', '2026-12-30 15:56:07.311262+00', false, NULL, 6);
INSERT INTO public.enrollment_tokens (id, token_hash, prefix, name, labels, multiplex, created_by, created_at, expires_at, revoked_at, last_used_at, use_count, successor_id, fleet, parent_id, host_id, issued_at, own_fleet, renews_id, version) VALUES ('01a2c7aa-7666-7615-b5ee-e4369b6050d9', '760d75dca77b06149e19a75c6f85602951952f96c8555d00f616f955a33ba72b', 'myre_t9HlRn', 'host credential myre_t9HlRn', '{}', false, 'token:01a2c7aa-6402-7580-bb2c-6c6049f9dc1c', '1970-01-01 00:00:00+00', NULL, NULL, '2026-12-30 15:56:24.262474+00', 0, NULL, NULL, '01a2c7aa-6402-7580-bb2c-6c6049f9dc1c', '01a2c7aa-7666-7d6f-9e82-5573b9142daa', '2026-12-30 15:56:07.142323+00', false, NULL, 5);
INSERT INTO public.enrollment_tokens (id, token_hash, prefix, name, labels, multiplex, created_by, created_at, expires_at, revoked_at, last_used_at, use_count, successor_id, fleet, parent_id, host_id, issued_at, own_fleet, renews_id, version) VALUES ('01a2c7aa-77b6-79a1-9310-5b2403579857', 'ac27342297da2997cf1ddaf86ec8950e360affd715ff158aedb14b24316db3ec', 'myre_DQzFIh', 'host credential myre_DQzFIh', '{}', false, 'token:01a2c7aa-6402-7580-bb2c-6c6049f9dc1c', '1970-01-01 00:00:00+00', NULL, NULL, '2026-12-30 15:56:25.795334+00', 0, NULL, NULL, '01a2c7aa-6402-7580-bb2c-6c6049f9dc1c', '01a2c7aa-77b6-7c32-8500-5bdf4f54ea43', '2026-12-30 15:56:07.478151+00', false, NULL, 7);
INSERT INTO public.enrollment_tokens (id, token_hash, prefix, name, labels, multiplex, created_by, created_at, expires_at, revoked_at, last_used_at, use_count, successor_id, fleet, parent_id, host_id, issued_at, own_fleet, renews_id, version) VALUES ('01a2c7aa-6710-7936-baa4-c204d86b3489', 'aff138659d87891589e024d0d54c36e64214caac6a323baa0b2982c5c637d363', 'myre_Kr66Oa', 'host credential myre_Kr66Oa', '{}', false, 'token:01a2c7aa-6402-7580-bb2c-6c6049f9dc1c', '1970-01-01 00:00:00+00', NULL, NULL, '2026-12-30 15:56:26.599495+00', 0, NULL, NULL, '01a2c7aa-6402-7580-bb2c-6c6049f9dc1c', '01a2c7aa-6710-74a1-a2ce-ba3f600567ed', '2026-12-30 15:56:03.216032+00', false, NULL, 3);
INSERT INTO public.enrollment_tokens (id, token_hash, prefix, name, labels, multiplex, created_by, created_at, expires_at, revoked_at, last_used_at, use_count, successor_id, fleet, parent_id, host_id, issued_at, own_fleet, renews_id, version) VALUES ('01a2c7aa-78f6-7692-a856-ab9d79e31a27', '5f045b12a39cc7d21510ca165d2c9b7a04481cdae9cca5c8987972500a1e85da', 'myre_2mj9c0', 'host credential myre_2mj9c0', '{}', false, 'token:01a2c7aa-6402-7580-bb2c-6c6049f9dc1c', '1970-01-01 00:00:00+00', NULL, NULL, '2026-12-30 15:56:27.428218+00', 0, NULL, NULL, '01a2c7aa-6402-7580-bb2c-6c6049f9dc1c', '01a2c7aa-78f6-7a8b-ba3f-b2698c98d7f9', '2026-12-30 15:56:07.798442+00', false, NULL, 9);
INSERT INTO public.enrollment_tokens (id, token_hash, prefix, name, labels, multiplex, created_by, created_at, expires_at, revoked_at, last_used_at, use_count, successor_id, fleet, parent_id, host_id, issued_at, own_fleet, renews_id, version) VALUES ('01a2c7aa-6402-7580-bb2c-6c6049f9dc1c', 'b7057e7b1c691470b5403c7f49b7f166b211860ba892ecc14ed44da532be22b1', 'myre_qrHare', 'test', '{}', false, 'token:01a2c7aa-03f8-7653-849f-11ca2a96d3be', '2026-12-30 15:56:02.434165+00', NULL, NULL, '2026-12-30 16:00:03.903676+00', 1358, NULL, NULL, NULL, NULL, NULL, false, NULL, 2);
INSERT INTO public.enrollment_tokens (id, token_hash, prefix, name, labels, multiplex, created_by, created_at, expires_at, revoked_at, last_used_at, use_count, successor_id, fleet, parent_id, host_id, issued_at, own_fleet, renews_id, version) VALUES ('01a2c7aa-7a50-7099-b8d2-5025a8fa3b46', '055a4720cb370aef24b88ad3a80652da2894f2c4ac218a0b58688e4c31303c7d', 'myre_EylKrN', 'payments', '{}', false, 'token:01a2c7aa-03f8-7653-849f-11ca2a96d3be', '2026-12-30 15:56:08.144895+00', NULL, NULL, '2026-12-30 16:00:03.846864+00', 750, NULL, 'payments', NULL, NULL, NULL, false, NULL, 10);

INSERT INTO public.enrollment_version (id, version) VALUES (true, 14);

INSERT INTO public.fleet_flow_series (step_seconds, fleet, at, weight, rates) VALUES (60, '*', '2026-12-30 15:59:00+00', 6, '\x0100020000000001000000000200000c428474644207173200010142c7fffe0000000000000000');
INSERT INTO public.fleet_flow_series (step_seconds, fleet, at, weight, rates) VALUES (60, 'qa', '2026-12-30 15:59:00+00', 6, '\x0100020000096f746c705f67727063000100046f746c7000000200000c428474644207173200010142c7fffe0000000000000000');
INSERT INTO public.fleet_flow_series (step_seconds, fleet, at, weight, rates) VALUES (900, '*', '2026-12-30 15:45:00+00', 21, '\x0100020000000001000000000200000c42b4aef7411a63a700010142c7fb6d0000000000000000');
INSERT INTO public.fleet_flow_series (step_seconds, fleet, at, weight, rates) VALUES (900, 'qa', '2026-12-30 15:45:00+00', 21, '\x0100020000096f746c705f67727063000100046f746c7000000200000c42b4aef7411a63a700010142c7fb6d0000000000000000');
INSERT INTO public.fleet_flow_series (step_seconds, fleet, at, weight, rates) VALUES (60, '*', '2026-12-30 15:56:00+00', 3, '\x0100020000000001000000000200000442c7e2ff00010142c7e2ff0000000000000000');
INSERT INTO public.fleet_flow_series (step_seconds, fleet, at, weight, rates) VALUES (60, 'qa', '2026-12-30 15:56:00+00', 3, '\x0100020000096f746c705f67727063000100046f746c7000000200000442c7e2ff00010142c7e2ff0000000000000000');
INSERT INTO public.fleet_flow_series (step_seconds, fleet, at, weight, rates) VALUES (60, '*', '2026-12-30 15:57:00+00', 6, '\x0100020000000001000000000200000442c802cc00010142c802cc0000000000000000');
INSERT INTO public.fleet_flow_series (step_seconds, fleet, at, weight, rates) VALUES (60, 'qa', '2026-12-30 15:57:00+00', 6, '\x0100020000096f746c705f67727063000100046f746c7000000200000442c802cc00010142c802cc0000000000000000');
INSERT INTO public.fleet_flow_series (step_seconds, fleet, at, weight, rates) VALUES (60, '*', '2026-12-30 15:58:00+00', 6, '\x0100020000000001000000000200000442c7fbae00010142c7fbae0000000000000000');
INSERT INTO public.fleet_flow_series (step_seconds, fleet, at, weight, rates) VALUES (60, 'qa', '2026-12-30 15:58:00+00', 6, '\x0100020000096f746c705f67727063000100046f746c7000000200000442c7fbae00010142c7fbae0000000000000000');

INSERT INTO public.fleet_flows (fleet, at, agents_reporting, agents_dropping, rates, errors, top_agents) VALUES ('qa', '2026-12-30 15:59:58.583885+00', 1, 1, '\x0100020000096f746c705f67727063000100046f746c7000000200000842c812af00010142c812af0000000000000000', '\x01', '\x0101a2c7aa775e7276908f04c150415d73');

INSERT INTO public.fleet_pins (fleet, id, state, revision, reverted_revision, git_range, requested_by, reason, expedited, requested_at, checked_revision, remaining, pinned_since, updated_at, declared_as, reverted_declared_as, released_by) VALUES ('lab', '01a2c7ac-f10b-7731-bb34-351077be73f3', 'active', '44521f38108063b416f4827f82babb4c65a019dbce966e3606f5ec971989fb88', '62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7', '', 'token:01a2c7aa-03f8-7653-849f-11ca2a96d3be', 'test', false, '2026-12-30 15:58:49.611291+00', '6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd', '["processors::batch::send_batch_size"]', '2026-12-30 15:58:49.611291+00', '2026-12-30 15:59:05.002453+00', 'lab', 'lab', NULL);

INSERT INTO public.fleet_promotions (fleet, promoted, kept, brought, state) VALUES ('production', '{"revision": "2b767eee71edde7c25c60ef94027071943f6170cf1153346c7a29c3a746458fa", "declaredAs": "production", "distribution": "otelcol-contrib"}', '{2b767eee71edde7c25c60ef94027071943f6170cf1153346c7a29c3a746458fa,fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360,72f242562b7553998d215d8736b99107f39bb8bcfa90de326977f78ead667251,44521f38108063b416f4827f82babb4c65a019dbce966e3606f5ec971989fb88,62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7,6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd}', '{93a3d634f35c5fcce0afbb5894b37d3d3164786d4ba9676c00384a0e470c2681}', '{"soak": "PT20M", "steps": [{"own": {"hashes": "1 2", "versions": {}}, "needs": [], "number": 0, "seenAt": "2026-12-30T15:56:05.813770815Z", "source": {"revision": "fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360", "declaredAs": "production", "distribution": "otelcol-contrib"}, "trials": {}, "passage": "RAN", "replaced": false, "promotedAt": "2026-12-30T15:56:05.813770815Z"}, {"own": {"hashes": "-9w17h746sqps -1wjhwppy25hzn -1qmngaby4zy7y 1kuk6dvjr3e7u j9zm4914tssc", "versions": {}}, "skip": {"at": "2026-12-30T15:57:51.378408375Z", "by": "token:01a2c7aa-03f8-7653-849f-11ca2a96d3be", "reason": "test"}, "needs": ["staging"], "number": 1, "seenAt": "2026-12-30T15:57:38.061161400Z", "source": {"revision": "93a3d634f35c5fcce0afbb5894b37d3d3164786d4ba9676c00384a0e470c2681", "declaredAs": "production", "distribution": "otelcol-contrib"}, "trials": {"staging": {"state": "SOAKING", "change": {"hashes": "-9w17h746sqps -1wjhwppy25hzn -1qmngaby4zy7y 1kuk6dvjr3e7u j9zm4914tssc", "versions": {}}, "soaked": "PT2M10.036963912S", "cutShort": [], "versions": {}, "startedLate": false}}, "passage": "PROVEN", "replaced": false, "promotedAt": "2026-12-30T15:57:55.441043633Z"}, {"own": {"hashes": "0 0", "versions": {}}, "needs": [], "number": 2, "seenAt": "2026-12-30T15:57:55.441043633Z", "source": {"revision": "2b767eee71edde7c25c60ef94027071943f6170cf1153346c7a29c3a746458fa", "declaredAs": "production", "distribution": "otelcol-contrib"}, "trials": {}, "passage": "RAN", "replaced": false, "promotedAt": "2026-12-30T15:57:55.441043633Z"}, {"own": {"hashes": "11ddz0x0hl2hm 1h2xwioaqh51m 11l108jmgpw5i -lxx6axfvec1t -10lo8lvit2zaq", "versions": {}}, "needs": ["staging"], "number": 3, "seenAt": "2026-12-30T15:58:14.001021951Z", "source": {"revision": "72f242562b7553998d215d8736b99107f39bb8bcfa90de326977f78ead667251", "declaredAs": "production", "distribution": "otelcol-contrib"}, "trials": {"staging": {"state": "SOAKING", "change": {"hashes": "11ddz0x0hl2hm 1h2xwioaqh51m 11l108jmgpw5i -lxx6axfvec1t -10lo8lvit2zaq", "versions": {}}, "soaked": "PT1M37.047147179S", "cutShort": [], "versions": {}, "startedLate": false}}, "passage": "PENDING", "replaced": false}, {"own": {"hashes": "0 0", "versions": {}}, "needs": [], "number": 4, "seenAt": "2026-12-30T15:58:28.430860366Z", "source": {"revision": "44521f38108063b416f4827f82babb4c65a019dbce966e3606f5ec971989fb88", "declaredAs": "production", "distribution": "otelcol-contrib"}, "trials": {}, "passage": "PENDING", "replaced": false}, {"own": {"hashes": "0 0", "versions": {}}, "needs": [], "number": 5, "seenAt": "2026-12-30T15:58:40.862847571Z", "source": {"revision": "62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7", "declaredAs": "production", "distribution": "otelcol-contrib"}, "trials": {}, "passage": "PENDING", "replaced": false}, {"own": {"hashes": "0 0", "versions": {}}, "needs": [], "number": 6, "seenAt": "2026-12-30T15:59:03.935194164Z", "source": {"revision": "6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd", "declaredAs": "production", "distribution": "otelcol-contrib"}, "trials": {}, "passage": "PENDING", "replaced": false}], "fleets": ["staging"], "brought": ["93a3d634f35c5fcce0afbb5894b37d3d3164786d4ba9676c00384a0e470c2681"], "evaluated": true, "conditions": {"staging": {"stop": "NONE", "detail": "it has no selfTelemetry, so only its health is checked", "health": "CLEAN"}}, "observedAt": "2026-12-30T16:00:05.478007545Z"}');
INSERT INTO public.fleet_promotions (fleet, promoted, kept, brought, state) VALUES ('retail', '{"revision": "93a3d634f35c5fcce0afbb5894b37d3d3164786d4ba9676c00384a0e470c2681", "declaredAs": "retail", "distribution": "otelcol-contrib"}', '{93a3d634f35c5fcce0afbb5894b37d3d3164786d4ba9676c00384a0e470c2681,2b767eee71edde7c25c60ef94027071943f6170cf1153346c7a29c3a746458fa,72f242562b7553998d215d8736b99107f39bb8bcfa90de326977f78ead667251,44521f38108063b416f4827f82babb4c65a019dbce966e3606f5ec971989fb88,62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7,6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd}', '{2b767eee71edde7c25c60ef94027071943f6170cf1153346c7a29c3a746458fa}', '{"soak": "PT20M", "steps": [{"own": {"hashes": "1 2", "versions": {}}, "needs": [], "number": 0, "seenAt": "2026-12-30T15:56:06.129382266Z", "source": {"revision": "fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360", "declaredAs": "retail", "distribution": "otelcol-contrib"}, "trials": {}, "passage": "RAN", "replaced": false, "promotedAt": "2026-12-30T15:56:06.129382266Z"}, {"own": {"hashes": "0 0", "versions": {}}, "needs": [], "number": 1, "seenAt": "2026-12-30T15:57:38.697077146Z", "source": {"revision": "93a3d634f35c5fcce0afbb5894b37d3d3164786d4ba9676c00384a0e470c2681", "declaredAs": "retail", "distribution": "otelcol-contrib"}, "trials": {"staging": {"state": "SOAKING", "change": {"hashes": "-9w17h746sqps -1wjhwppy25hzn -1qmngaby4zy7y 1kuk6dvjr3e7u j9zm4914tssc", "versions": {}}, "soaked": "PT2M9.464316186S", "cutShort": [], "versions": {}, "startedLate": false}}, "passage": "RAN", "replaced": false, "promotedAt": "2026-12-30T15:57:38.697077146Z"}, {"own": {"hashes": "e3qj6mz7a7g6 s3sncq7p94hg -1qmngaby4zy7y -1blzk4fi7f0xq klxu1jep6fwu", "versions": {}}, "needs": [], "number": 2, "seenAt": "2026-12-30T15:57:56.097212153Z", "source": {"revision": "2b767eee71edde7c25c60ef94027071943f6170cf1153346c7a29c3a746458fa", "declaredAs": "retail", "distribution": "otelcol-contrib"}, "trials": {}, "passage": "PENDING", "replaced": true}, {"own": {"hashes": "11ddz0x0hl2hm 1h2xwioaqh51m 11l108jmgpw5i -lxx6axfvec1t -10lo8lvit2zaq", "versions": {}}, "needs": ["staging"], "number": 3, "seenAt": "2026-12-30T15:58:14.399142884Z", "source": {"revision": "72f242562b7553998d215d8736b99107f39bb8bcfa90de326977f78ead667251", "declaredAs": "retail", "distribution": "otelcol-contrib"}, "trials": {"staging": {"state": "SOAKING", "change": {"hashes": "11ddz0x0hl2hm 1h2xwioaqh51m 11l108jmgpw5i -lxx6axfvec1t -10lo8lvit2zaq", "versions": {}}, "soaked": "PT1M36.727394664S", "cutShort": [], "versions": {}, "startedLate": false}}, "passage": "PENDING", "replaced": true}, {"own": {"hashes": "s3sncq7p94hg e3qj6mz7a7g6 -1qmngaby4zy7y klxu1jep6fwu -1blzk4fi7f0xq", "versions": {}}, "needs": [], "number": 4, "seenAt": "2026-12-30T15:58:28.834133675Z", "source": {"revision": "44521f38108063b416f4827f82babb4c65a019dbce966e3606f5ec971989fb88", "declaredAs": "retail", "distribution": "otelcol-contrib"}, "trials": {}, "passage": "PENDING", "replaced": false}, {"own": {"hashes": "0 0", "versions": {}}, "needs": [], "number": 5, "seenAt": "2026-12-30T15:58:41.393089182Z", "source": {"revision": "62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7", "declaredAs": "retail", "distribution": "otelcol-contrib"}, "trials": {}, "passage": "PENDING", "replaced": false}, {"own": {"hashes": "0 0", "versions": {}}, "needs": [], "number": 6, "seenAt": "2026-12-30T15:59:04.157691385Z", "source": {"revision": "6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd", "declaredAs": "retail", "distribution": "otelcol-contrib"}, "trials": {}, "passage": "PENDING", "replaced": false}], "fleets": ["staging"], "brought": ["2b767eee71edde7c25c60ef94027071943f6170cf1153346c7a29c3a746458fa"], "evaluated": true, "conditions": {"staging": {"stop": "NONE", "detail": "it has no selfTelemetry, so only its health is checked", "health": "CLEAN"}}, "observedAt": "2026-12-30T16:00:05.561528339Z"}');
INSERT INTO public.fleet_promotions (fleet, promoted, kept, brought, state) VALUES ('warehouses', '{"revision": "62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7", "declaredAs": "warehouses", "distribution": "otelcol-contrib"}', '{62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7,6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd}', '{fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360}', '{"soak": "PT20M", "steps": [{"own": {"hashes": "1 2", "versions": {}}, "needs": [], "number": 0, "seenAt": "2026-12-30T15:56:06.346811846Z", "source": {"revision": "fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360", "declaredAs": "warehouses", "distribution": "otelcol-contrib"}, "trials": {}, "passage": "RAN", "replaced": false, "promotedAt": "2026-12-30T15:56:06.346811846Z"}, {"own": {"hashes": "0 0", "versions": {}}, "needs": [], "number": 1, "seenAt": "2026-12-30T15:57:39.127974619Z", "source": {"revision": "93a3d634f35c5fcce0afbb5894b37d3d3164786d4ba9676c00384a0e470c2681", "declaredAs": "warehouses", "distribution": "otelcol-contrib"}, "trials": {}, "passage": "RAN", "replaced": false, "promotedAt": "2026-12-30T15:57:39.127974619Z"}, {"own": {"hashes": "0 0", "versions": {}}, "needs": [], "number": 2, "seenAt": "2026-12-30T15:57:56.861546599Z", "source": {"revision": "2b767eee71edde7c25c60ef94027071943f6170cf1153346c7a29c3a746458fa", "declaredAs": "warehouses", "distribution": "otelcol-contrib"}, "trials": {}, "passage": "RAN", "replaced": false, "promotedAt": "2026-12-30T15:57:56.861546599Z"}, {"own": {"hashes": "0 0", "versions": {}}, "needs": [], "number": 3, "seenAt": "2026-12-30T15:58:14.925946565Z", "source": {"revision": "72f242562b7553998d215d8736b99107f39bb8bcfa90de326977f78ead667251", "declaredAs": "warehouses", "distribution": "otelcol-contrib"}, "trials": {}, "passage": "RAN", "replaced": false, "promotedAt": "2026-12-30T15:58:14.925946565Z"}, {"own": {"hashes": "0 0", "versions": {}}, "needs": [], "number": 4, "seenAt": "2026-12-30T15:58:29.581951994Z", "source": {"revision": "44521f38108063b416f4827f82babb4c65a019dbce966e3606f5ec971989fb88", "declaredAs": "warehouses", "distribution": "otelcol-contrib"}, "trials": {}, "passage": "RAN", "replaced": false, "promotedAt": "2026-12-30T15:58:29.581951994Z"}, {"own": {"hashes": "0 0", "versions": {}}, "needs": [], "number": 5, "seenAt": "2026-12-30T15:58:41.696731327Z", "source": {"revision": "62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7", "declaredAs": "warehouses", "distribution": "otelcol-contrib"}, "trials": {}, "passage": "RAN", "replaced": false, "promotedAt": "2026-12-30T15:58:41.696731327Z"}, {"own": {"hashes": "-2kx87e40rncq -1r0tns0fsocmd 11l108jmgpw5i -6dz4hdm15d86 1ibjawidydw6k", "versions": {}}, "needs": ["qa"], "number": 6, "seenAt": "2026-12-30T15:59:04.550945818Z", "source": {"revision": "6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd", "declaredAs": "warehouses", "distribution": "otelcol-contrib"}, "trials": {"qa": {"state": "WAITING", "change": {"hashes": "-2kx87e40rncq -1r0tns0fsocmd 11l108jmgpw5i -6dz4hdm15d86 1ibjawidydw6k", "versions": {}}, "soaked": "PT0S", "cutShort": [], "versions": {}, "startedLate": false}}, "passage": "PENDING", "replaced": false}], "fleets": ["qa"], "brought": ["fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360"], "evaluated": true, "conditions": {"qa": {"stop": "NONE", "detail": "otlp_grpc: 82 % of logs dropped; no unchanged agent is left to tell an outage from the change", "health": "FAILING"}}, "observedAt": "2026-12-30T16:00:05.620499101Z"}');
INSERT INTO public.fleet_promotions (fleet, promoted, kept, brought, state) VALUES ('offices', '{"revision": "44521f38108063b416f4827f82babb4c65a019dbce966e3606f5ec971989fb88", "declaredAs": "offices", "distribution": "otelcol-contrib"}', '{44521f38108063b416f4827f82babb4c65a019dbce966e3606f5ec971989fb88,62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7,6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd}', '{fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360}', '{"soak": "PT20M", "steps": [{"own": {"hashes": "1 2", "versions": {}}, "needs": [], "number": 0, "seenAt": "2026-12-30T15:56:04.388335730Z", "source": {"revision": "fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360", "declaredAs": "offices", "distribution": "otelcol-contrib"}, "trials": {}, "passage": "RAN", "replaced": false, "promotedAt": "2026-12-30T15:56:04.388335730Z"}, {"own": {"hashes": "0 0", "versions": {}}, "needs": [], "number": 1, "seenAt": "2026-12-30T15:57:37.391880309Z", "source": {"revision": "93a3d634f35c5fcce0afbb5894b37d3d3164786d4ba9676c00384a0e470c2681", "declaredAs": "offices", "distribution": "otelcol-contrib"}, "trials": {}, "passage": "RAN", "replaced": false, "promotedAt": "2026-12-30T15:57:37.391880309Z"}, {"own": {"hashes": "0 0", "versions": {}}, "needs": [], "number": 2, "seenAt": "2026-12-30T15:57:55.069527039Z", "source": {"revision": "2b767eee71edde7c25c60ef94027071943f6170cf1153346c7a29c3a746458fa", "declaredAs": "offices", "distribution": "otelcol-contrib"}, "trials": {}, "passage": "RAN", "replaced": false, "promotedAt": "2026-12-30T15:57:55.069527039Z"}, {"own": {"hashes": "0 0", "versions": {}}, "needs": [], "number": 3, "seenAt": "2026-12-30T15:58:13.488232081Z", "source": {"revision": "72f242562b7553998d215d8736b99107f39bb8bcfa90de326977f78ead667251", "declaredAs": "offices", "distribution": "otelcol-contrib"}, "trials": {}, "passage": "RAN", "replaced": false, "promotedAt": "2026-12-30T15:58:13.488232081Z"}, {"own": {"hashes": "0 0", "versions": {}}, "needs": [], "number": 4, "seenAt": "2026-12-30T15:58:27.919041215Z", "source": {"revision": "44521f38108063b416f4827f82babb4c65a019dbce966e3606f5ec971989fb88", "declaredAs": "offices", "distribution": "otelcol-contrib"}, "trials": {}, "passage": "RAN", "replaced": false, "promotedAt": "2026-12-30T15:58:27.919041215Z"}, {"own": {"hashes": "-ik94ntc5ids0 18x0aysz9ftfv 11l108jmgpw5i 1ctjxa76qliq1 -p1nf3ttd9qo8", "versions": {}}, "needs": ["lab"], "number": 5, "seenAt": "2026-12-30T15:58:40.473094800Z", "source": {"revision": "62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7", "declaredAs": "offices", "distribution": "otelcol-contrib"}, "trials": {"lab": {"state": "WAITING", "change": {"hashes": "-ik94ntc5ids0 18x0aysz9ftfv 11l108jmgpw5i 1ctjxa76qliq1 -p1nf3ttd9qo8", "versions": {}}, "soaked": "PT0S", "cutShort": [], "versions": {}, "startedLate": false}}, "passage": "PENDING", "replaced": false}, {"own": {"hashes": "0 0", "versions": {}}, "needs": [], "number": 6, "seenAt": "2026-12-30T15:59:03.568644729Z", "source": {"revision": "6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd", "declaredAs": "offices", "distribution": "otelcol-contrib"}, "trials": {}, "passage": "PENDING", "replaced": false}], "fleets": ["lab"], "brought": ["fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360"], "evaluated": true, "conditions": {"lab": {"stop": "PINNED", "detail": "", "health": "CLEAN", "stoppedAt": "6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd"}}, "observedAt": "2026-12-30T15:59:11.243100961Z"}');

INSERT INTO public.fleet_revisions (fleet, "position", revision, declared_as, state, rollout_id, by_revert, at) VALUES ('production', 0, 'fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360', 'production', 'good', NULL, false, '2026-12-30 15:56:17.724315+00');
INSERT INTO public.fleet_revisions (fleet, "position", revision, declared_as, state, rollout_id, by_revert, at) VALUES ('production', 1, '2b767eee71edde7c25c60ef94027071943f6170cf1153346c7a29c3a746458fa', 'production', 'good', '01a2c7ac-27a1-77d4-ad34-8d5937b3fa66', false, '2026-12-30 15:57:58.049351+00');
INSERT INTO public.fleet_revisions (fleet, "position", revision, declared_as, state, rollout_id, by_revert, at) VALUES ('offices', 0, '44521f38108063b416f4827f82babb4c65a019dbce966e3606f5ec971989fb88', 'offices', 'good', NULL, false, '2026-12-30 15:58:36.535121+00');
INSERT INTO public.fleet_revisions (fleet, "position", revision, declared_as, state, rollout_id, by_revert, at) VALUES ('retail', 0, '93a3d634f35c5fcce0afbb5894b37d3d3164786d4ba9676c00384a0e470c2681', 'retail', 'good', NULL, false, '2026-12-30 15:57:47.798054+00');
INSERT INTO public.fleet_revisions (fleet, "position", revision, declared_as, state, rollout_id, by_revert, at) VALUES ('retail', 1, '2b767eee71edde7c25c60ef94027071943f6170cf1153346c7a29c3a746458fa', 'retail', 'good', '01a2c7ac-2a15-79fe-9938-48c29a70f103', false, '2026-12-30 15:57:58.677367+00');
INSERT INTO public.fleet_revisions (fleet, "position", revision, declared_as, state, rollout_id, by_revert, at) VALUES ('retail', 2, '93a3d634f35c5fcce0afbb5894b37d3d3164786d4ba9676c00384a0e470c2681', 'retail', 'good', '01a2c7ac-a586-7e26-beb5-b638848b172e', false, '2026-12-30 15:58:30.279017+00');
INSERT INTO public.fleet_revisions (fleet, "position", revision, declared_as, state, rollout_id, by_revert, at) VALUES ('warehouses', 0, '62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7', 'warehouses', 'good', NULL, false, '2026-12-30 15:58:47.992076+00');
INSERT INTO public.fleet_revisions (fleet, "position", revision, declared_as, state, rollout_id, by_revert, at) VALUES ('payments', 0, '6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd', 'payments', 'good', NULL, false, '2026-12-30 15:59:03.482466+00');
INSERT INTO public.fleet_revisions (fleet, "position", revision, declared_as, state, rollout_id, by_revert, at) VALUES ('staging', 1, 'fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360', 'staging', 'good', NULL, false, '2026-12-30 15:56:04.025662+00');
INSERT INTO public.fleet_revisions (fleet, "position", revision, declared_as, state, rollout_id, by_revert, at) VALUES ('staging', 2, '93a3d634f35c5fcce0afbb5894b37d3d3164786d4ba9676c00384a0e470c2681', 'staging', 'good', '01a2c7ab-e138-7072-a37c-f3ca80f8f910', false, '2026-12-30 15:57:40.092642+00');
INSERT INTO public.fleet_revisions (fleet, "position", revision, declared_as, state, rollout_id, by_revert, at) VALUES ('staging', 3, '2b767eee71edde7c25c60ef94027071943f6170cf1153346c7a29c3a746458fa', 'staging', 'good', NULL, false, '2026-12-30 15:57:54.873282+00');
INSERT INTO public.fleet_revisions (fleet, "position", revision, declared_as, state, rollout_id, by_revert, at) VALUES ('staging', 4, '72f242562b7553998d215d8736b99107f39bb8bcfa90de326977f78ead667251', 'staging', 'good', '01a2c7ac-6bd0-7002-bebe-253d0c48e475', false, '2026-12-30 15:58:15.50411+00');
INSERT INTO public.fleet_revisions (fleet, "position", revision, declared_as, state, rollout_id, by_revert, at) VALUES ('staging', 5, '6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd', 'staging', 'good', NULL, false, '2026-12-30 15:59:03.482582+00');
INSERT INTO public.fleet_revisions (fleet, "position", revision, declared_as, state, rollout_id, by_revert, at) VALUES ('lab', 0, '44521f38108063b416f4827f82babb4c65a019dbce966e3606f5ec971989fb88', 'lab', 'good', NULL, false, '2026-12-30 15:58:27.757947+00');
INSERT INTO public.fleet_revisions (fleet, "position", revision, declared_as, state, rollout_id, by_revert, at) VALUES ('lab', 1, '62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7', 'lab', 'reverted', '01a2c7ac-d491-7019-aa6a-5c80c33e800b', false, '2026-12-30 15:58:42.321511+00');
INSERT INTO public.fleet_revisions (fleet, "position", revision, declared_as, state, rollout_id, by_revert, at) VALUES ('lab', 2, '44521f38108063b416f4827f82babb4c65a019dbce966e3606f5ec971989fb88', 'lab', 'good', '01a2c7ac-f10b-7731-bb34-351077be73f3', true, '2026-12-30 15:58:49.611291+00');
INSERT INTO public.fleet_revisions (fleet, "position", revision, declared_as, state, rollout_id, by_revert, at) VALUES ('qa', 0, '62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7', 'qa', 'good', NULL, false, '2026-12-30 15:58:40.404125+00');
INSERT INTO public.fleet_revisions (fleet, "position", revision, declared_as, state, rollout_id, by_revert, at) VALUES ('qa', 1, '6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd', 'qa', 'good', '01a2c7ad-2e6b-7c3f-b3a1-fcd2e4f1a639', false, '2026-12-30 15:59:05.849144+00');

INSERT INTO public.gitops_commits (revision, author, message, committed_at, author_email) VALUES ('fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360', '', '', '2026-12-30 15:55:55.094456+00', '');
INSERT INTO public.gitops_commits (revision, author, message, committed_at, author_email) VALUES ('93a3d634f35c5fcce0afbb5894b37d3d3164786d4ba9676c00384a0e470c2681', '', '', '2026-12-30 15:57:35.534229+00', '');
INSERT INTO public.gitops_commits (revision, author, message, committed_at, author_email) VALUES ('2b767eee71edde7c25c60ef94027071943f6170cf1153346c7a29c3a746458fa', '', '', '2026-12-30 15:57:52.241549+00', '');
INSERT INTO public.gitops_commits (revision, author, message, committed_at, author_email) VALUES ('72f242562b7553998d215d8736b99107f39bb8bcfa90de326977f78ead667251', '', '', '2026-12-30 15:58:10.605412+00', '');
INSERT INTO public.gitops_commits (revision, author, message, committed_at, author_email) VALUES ('44521f38108063b416f4827f82babb4c65a019dbce966e3606f5ec971989fb88', '', '', '2026-12-30 15:58:25.951014+00', '');
INSERT INTO public.gitops_commits (revision, author, message, committed_at, author_email) VALUES ('62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7', '', '', '2026-12-30 15:58:38.99436+00', '');
INSERT INTO public.gitops_commits (revision, author, message, committed_at, author_email) VALUES ('6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd', '', '', '2026-12-30 15:59:02.28185+00', '');

INSERT INTO public.gitops_files (path, body) VALUES ('objects.yaml', '\x2320546865207265706f7369746f7279206f662050726f6d6f74696f6e5265636f726465722e2049747320636f6d6d697473207265706c61636520746578742c20736f20666c65657473207769746820657175616c2076616c756573206368616e676520746f6765746865722e0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20426c75657072696e740a6d657461646174613a207b6e616d653a20626173657d0a737065633a0a2020706172616d65746572733a0a202020202d207b6e616d653a2074696d656f75742c20747970653a206475726174696f6e2c2064656661756c743a2035737d0a202020202d207b6e616d653a2073697a652c20747970653a20696e742c2064656661756c743a203530307d0a2020636f6e6669673a0a202020207265636569766572733a0a2020202020206f746c703a207b70726f746f636f6c733a207b677270633a207b656e64706f696e743a20223132372e302e302e313a34333137227d7d7d0a2020202070726f636573736f72733a0a2020202020207265736f757263653a207b617474726962757465733a205b7b6b65793a207465616d2c2076616c75653a20746573742c20616374696f6e3a207570736572747d5d7d0a20202020202062617463683a207b74696d656f75743a20225b5b202e706172616d732e74696d656f7574205d5d222c2073656e645f62617463685f73697a653a20225b5b202e706172616d732e73697a65205d5d227d0a202020206578706f72746572733a0a2020202020206f746c705f677270633a207b656e64706f696e743a2022676174657761792e6578616d706c652e636f6d3a34333137227d0a20202020736572766963653a0a202020202020706970656c696e65733a0a20202020202020206c6f67733a207b7265636569766572733a205b6f746c705d2c2070726f636573736f72733a205b7265736f757263652c2062617463685d2c206578706f72746572733a205b6f746c705f677270635d7d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20426c75657072696e740a6d657461646174613a207b6e616d653a2073616d706c65647d0a737065633a0a2020706172616d65746572733a0a202020202d207b6e616d653a2074696d656f75742c20747970653a206475726174696f6e2c2064656661756c743a2035737d0a202020202d207b6e616d653a2073697a652c20747970653a20696e742c2064656661756c743a203530307d0a2020636f6e6669673a0a202020207265636569766572733a0a2020202020206f746c703a207b70726f746f636f6c733a207b677270633a207b656e64706f696e743a20223132372e302e302e313a34333137227d7d7d0a2020202070726f636573736f72733a0a20202020202070726f626162696c69737469635f73616d706c65723a207b73616d706c696e675f70657263656e746167653a203130307d0a20202020202062617463683a207b74696d656f75743a20225b5b202e706172616d732e74696d656f7574205d5d222c2073656e645f62617463685f73697a653a20225b5b202e706172616d732e73697a65205d5d227d0a202020206578706f72746572733a0a2020202020206f746c705f677270633a207b656e64706f696e743a2022676174657761792e6578616d706c652e636f6d3a34333137227d0a20202020736572766963653a0a202020202020706970656c696e65733a0a20202020202020206c6f67733a207b7265636569766572733a205b6f746c705d2c2070726f636573736f72733a205b70726f626162696c69737469635f73616d706c65722c2062617463685d2c206578706f72746572733a205b6f746c705f677270635d7d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20526f6c6c6f7574506f6c6963790a6d657461646174613a207b6e616d653a2064656661756c747d0a737065633a0a20206865616c7468576169743a2031730a202077617665733a205b7b6e616d653a20616c6c2c2070657263656e743a203130307d5d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20526f6c6c6f7574506f6c6963790a6d657461646174613a207b6e616d653a20617070726f7665647d0a737065633a0a20206865616c7468576169743a2031730a202077617665733a205b7b6e616d653a2063616e6172792c2070657263656e743a2035307d2c207b6e616d653a20726573742c2070657263656e743a203130302c2072657175697265417070726f76616c3a20747275657d5d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a2073746167696e677d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a2073746167696e677d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b74696d656f75743a2032732c2073697a653a203130317d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a2070726f64756374696f6e7d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a2070726f64756374696f6e7d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b74696d656f75743a2032732c2073697a653a203130317d0a2020726f6c6c6f75743a207b61667465723a207b666c656574733a205b73746167696e675d2c20736f616b3a2032306d7d7d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a2072657461696c7d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a2072657461696c7d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b74696d656f75743a2033732c2073697a653a203130317d0a2020726f6c6c6f75743a207b61667465723a207b666c656574733a205b73746167696e675d2c20736f616b3a2032306d7d7d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a206c61627d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a206c61627d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b73697a653a203230317d0a202074656d706f726172794368616e6765733a207b7461703a20747275657d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a206f6666696365737d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a206f6666696365737d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b73697a653a203230317d0a2020726f6c6c6f75743a207b61667465723a207b666c656574733a205b6c61625d2c20736f616b3a2032306d7d7d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a2071617d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a2071617d7d0a2020626c75657072696e743a2073616d706c65640a2020706172616d65746572733a207b73697a653a203330317d0a202073656c6654656c656d657472793a207b656e61626c65643a20747275652c20696e74657276616c3a2035737d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a2077617265686f757365737d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a2077617265686f757365737d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b73697a653a203330317d0a2020726f6c6c6f75743a207b61667465723a207b666c656574733a205b71615d2c20736f616b3a2032306d7d7d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a207061796d656e74737d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a207061796d656e74737d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b73697a653a203430307d0a2020726f6c6c6f75743a207b636f6e666967506f6c6963793a20617070726f7665647d0a');

INSERT INTO public.gitops_objects (kind, name, content_hash, content, file, line, revision) VALUES ('Blueprint', 'base', 'f98b7fd25a63e46bcb8b8f885588c5374c74bf43d638af26490144bf97d7fa91', '{"kind": "Blueprint", "spec": {"config": {"service": {"pipelines": {"logs": {"exporters": ["otlp_grpc"], "receivers": ["otlp"], "processors": ["resource", "batch"]}}}, "exporters": {"otlp_grpc": {"endpoint": "gateway.example.com:4317"}}, "receivers": {"otlp": {"protocols": {"grpc": {"endpoint": "127.0.0.1:4317"}}}}, "processors": {"batch": {"timeout": "[[ .params.timeout ]]", "send_batch_size": "[[ .params.size ]]"}, "resource": {"attributes": [{"key": "team", "value": "test", "action": "upsert"}]}}}, "parameters": [{"name": "timeout", "type": "duration", "default": "5s"}, {"name": "size", "type": "int", "default": 500}]}, "metadata": {"name": "base"}, "apiVersion": "myriarch.dev/v1alpha1"}', 'objects.yaml', 2, 'fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360');
INSERT INTO public.gitops_objects (kind, name, content_hash, content, file, line, revision) VALUES ('Blueprint', 'sampled', '95e4dec6d463e12370e057ce1b600cbbd53e2c82d87fb4164a2cffb055172b6c', '{"kind": "Blueprint", "spec": {"config": {"service": {"pipelines": {"logs": {"exporters": ["otlp_grpc"], "receivers": ["otlp"], "processors": ["probabilistic_sampler", "batch"]}}}, "exporters": {"otlp_grpc": {"endpoint": "gateway.example.com:4317"}}, "receivers": {"otlp": {"protocols": {"grpc": {"endpoint": "127.0.0.1:4317"}}}}, "processors": {"batch": {"timeout": "[[ .params.timeout ]]", "send_batch_size": "[[ .params.size ]]"}, "probabilistic_sampler": {"sampling_percentage": 100}}}, "parameters": [{"name": "timeout", "type": "duration", "default": "5s"}, {"name": "size", "type": "int", "default": 500}]}, "metadata": {"name": "sampled"}, "apiVersion": "myriarch.dev/v1alpha1"}', 'objects.yaml', 21, 'fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360');
INSERT INTO public.gitops_objects (kind, name, content_hash, content, file, line, revision) VALUES ('RolloutPolicy', 'default', '3315c69b49484716a0b9778fbfc47e6e876068c787993c8380b80f3b2876d5d9', '{"kind": "RolloutPolicy", "spec": {"waves": [{"name": "all", "percent": 100}], "healthWait": "1s"}, "metadata": {"name": "default"}, "apiVersion": "myriarch.dev/v1alpha1"}', 'objects.yaml', 40, 'fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360');
INSERT INTO public.gitops_objects (kind, name, content_hash, content, file, line, revision) VALUES ('RolloutPolicy', 'approved', 'c365613110ea6349a165e5c0cb4999a562a91f224b6e4b26bd98888e188c27d0', '{"kind": "RolloutPolicy", "spec": {"waves": [{"name": "canary", "percent": 50}, {"name": "rest", "percent": 100, "requireApproval": true}], "healthWait": "1s"}, "metadata": {"name": "approved"}, "apiVersion": "myriarch.dev/v1alpha1"}', 'objects.yaml', 47, 'fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360');
INSERT INTO public.gitops_objects (kind, name, content_hash, content, file, line, revision) VALUES ('Fleet', 'payments', '6f9949d0d646858cf66a320d4248e192859e7a68d7ec92189fba4714c9be4551', '{"kind": "Fleet", "spec": {"rollout": {"configPolicy": "approved"}, "selector": {"matchAttributes": {"site.type": "payments"}}, "blueprint": "base", "parameters": {"size": 400}}, "metadata": {"name": "payments"}, "apiVersion": "myriarch.dev/v1alpha1"}', 'objects.yaml', 116, 'fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360');
INSERT INTO public.gitops_objects (kind, name, content_hash, content, file, line, revision) VALUES ('Fleet', 'retail', '0c78537cd7242fc3ca1b78fc4909cc20babf25839e38c9d8a5ec9a8391ac25ab', '{"kind": "Fleet", "spec": {"rollout": {"after": {"soak": "20m", "fleets": ["staging"]}}, "selector": {"matchAttributes": {"site.type": "retail"}}, "blueprint": "base", "parameters": {"size": 101, "timeout": "3s"}}, "metadata": {"name": "retail"}, "apiVersion": "myriarch.dev/v1alpha1"}', 'objects.yaml', 71, '44521f38108063b416f4827f82babb4c65a019dbce966e3606f5ec971989fb88');
INSERT INTO public.gitops_objects (kind, name, content_hash, content, file, line, revision) VALUES ('Fleet', 'lab', '19dbabb72140089174bebe86731644e0bcd4105adfb8658581bf8ba743f6416b', '{"kind": "Fleet", "spec": {"selector": {"matchAttributes": {"site.type": "lab"}}, "blueprint": "base", "parameters": {"size": 201}, "temporaryChanges": {"tap": true}}, "metadata": {"name": "lab"}, "apiVersion": "myriarch.dev/v1alpha1"}', 'objects.yaml', 80, '62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7');
INSERT INTO public.gitops_objects (kind, name, content_hash, content, file, line, revision) VALUES ('Fleet', 'staging', 'c703fe926b4687c3b9d6b145ace05e30981d3d124346bc68749dc846b84de67b', '{"kind": "Fleet", "spec": {"selector": {"matchAttributes": {"site.type": "staging"}}, "blueprint": "base", "parameters": {"size": 101, "timeout": "2s"}}, "metadata": {"name": "staging"}, "apiVersion": "myriarch.dev/v1alpha1"}', 'objects.yaml', 54, '72f242562b7553998d215d8736b99107f39bb8bcfa90de326977f78ead667251');
INSERT INTO public.gitops_objects (kind, name, content_hash, content, file, line, revision) VALUES ('Fleet', 'offices', 'b9f1e9a9c72c1a67521fb4d0cc0959048a84af3ca1811e65f0447be31f7a7822', '{"kind": "Fleet", "spec": {"rollout": {"after": {"soak": "20m", "fleets": ["lab"]}}, "selector": {"matchAttributes": {"site.type": "offices"}}, "blueprint": "base", "parameters": {"size": 201}}, "metadata": {"name": "offices"}, "apiVersion": "myriarch.dev/v1alpha1"}', 'objects.yaml', 89, '62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7');
INSERT INTO public.gitops_objects (kind, name, content_hash, content, file, line, revision) VALUES ('Fleet', 'qa', '6b7d830f412aff0c9c3b9ecaf744589d4e747bafefd27f82dd878c7fec23c623', '{"kind": "Fleet", "spec": {"selector": {"matchAttributes": {"site.type": "qa"}}, "blueprint": "sampled", "parameters": {"size": 301}, "selfTelemetry": {"enabled": true, "interval": "5s"}}, "metadata": {"name": "qa"}, "apiVersion": "myriarch.dev/v1alpha1"}', 'objects.yaml', 98, '6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd');
INSERT INTO public.gitops_objects (kind, name, content_hash, content, file, line, revision) VALUES ('Fleet', 'warehouses', '03f1ffb69f0ebc7e99b931942494ecad558e29a6d202408885283c97303e9875', '{"kind": "Fleet", "spec": {"rollout": {"after": {"soak": "20m", "fleets": ["qa"]}}, "selector": {"matchAttributes": {"site.type": "warehouses"}}, "blueprint": "base", "parameters": {"size": 301}}, "metadata": {"name": "warehouses"}, "apiVersion": "myriarch.dev/v1alpha1"}', 'objects.yaml', 107, '6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd');
INSERT INTO public.gitops_objects (kind, name, content_hash, content, file, line, revision) VALUES ('Fleet', 'production', '2f2f504f23c80c96791b0d1d20205029cdd63339ed26f8c1abdfc3de2f7ab7b1', '{"kind": "Fleet", "spec": {"rollout": {"after": {"soak": "20m", "fleets": ["staging"]}}, "selector": {"matchAttributes": {"site.type": "production"}}, "blueprint": "base", "parameters": {"size": 101, "timeout": "2s"}}, "metadata": {"name": "production"}, "apiVersion": "myriarch.dev/v1alpha1"}', 'objects.yaml', 62, '72f242562b7553998d215d8736b99107f39bb8bcfa90de326977f78ead667251');

INSERT INTO public.gitops_status (only_row, state, applied_revision, applied_at, latest_revision, checked_at, issues, message, succeeded_at, syncing_since) VALUES (true, 'ok', '6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd', '2026-12-30 15:59:02.553772+00', '6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd', '2026-12-30 15:59:59.798278+00', '[]', '', '2026-12-30 15:59:59.798278+00', NULL);

INSERT INTO public.gitops_syncs (id, at, revision, result, changed_objects, errors, warnings, message, issues, affected_objects) OVERRIDING SYSTEM VALUE VALUES (1, '2026-12-30 15:56:00.662025+00', 'fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360', 'applied', '["Blueprint/base", "Blueprint/sampled", "Fleet/lab", "Fleet/offices", "Fleet/payments", "Fleet/production", "Fleet/qa", "Fleet/retail", "Fleet/staging", "Fleet/warehouses", "RolloutPolicy/approved", "RolloutPolicy/default"]', 0, 0, '', '[]', '{Blueprint/base,Blueprint/sampled,Fleet/lab,Fleet/offices,Fleet/payments,Fleet/production,Fleet/qa,Fleet/retail,Fleet/staging,Fleet/warehouses}');
INSERT INTO public.gitops_syncs (id, at, revision, result, changed_objects, errors, warnings, message, issues, affected_objects) OVERRIDING SYSTEM VALUE VALUES (2, '2026-12-30 15:56:04.029951+00', 'fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360', 'unchanged', '[]', 0, 0, '', '[]', NULL);
INSERT INTO public.gitops_syncs (id, at, revision, result, changed_objects, errors, warnings, message, issues, affected_objects) OVERRIDING SYSTEM VALUE VALUES (3, '2026-12-30 15:57:35.785636+00', '93a3d634f35c5fcce0afbb5894b37d3d3164786d4ba9676c00384a0e470c2681', 'applied', '["Fleet/production", "Fleet/staging"]', 0, 0, '', '[]', '{Fleet/production,Fleet/staging}');
INSERT INTO public.gitops_syncs (id, at, revision, result, changed_objects, errors, warnings, message, issues, affected_objects) OVERRIDING SYSTEM VALUE VALUES (4, '2026-12-30 15:57:52.801047+00', '2b767eee71edde7c25c60ef94027071943f6170cf1153346c7a29c3a746458fa', 'applied', '["Fleet/retail"]', 0, 0, '', '[]', '{Fleet/retail}');
INSERT INTO public.gitops_syncs (id, at, revision, result, changed_objects, errors, warnings, message, issues, affected_objects) OVERRIDING SYSTEM VALUE VALUES (5, '2026-12-30 15:58:11.049963+00', '72f242562b7553998d215d8736b99107f39bb8bcfa90de326977f78ead667251', 'applied', '["Fleet/production", "Fleet/retail", "Fleet/staging"]', 0, 0, '', '[]', '{Fleet/production,Fleet/retail,Fleet/staging}');
INSERT INTO public.gitops_syncs (id, at, revision, result, changed_objects, errors, warnings, message, issues, affected_objects) OVERRIDING SYSTEM VALUE VALUES (6, '2026-12-30 15:58:26.216051+00', '44521f38108063b416f4827f82babb4c65a019dbce966e3606f5ec971989fb88', 'applied', '["Fleet/retail"]', 0, 0, '', '[]', '{Fleet/retail}');
INSERT INTO public.gitops_syncs (id, at, revision, result, changed_objects, errors, warnings, message, issues, affected_objects) OVERRIDING SYSTEM VALUE VALUES (7, '2026-12-30 15:58:39.167704+00', '62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7', 'applied', '["Fleet/lab", "Fleet/offices"]', 0, 0, '', '[]', '{Fleet/lab,Fleet/offices}');
INSERT INTO public.gitops_syncs (id, at, revision, result, changed_objects, errors, warnings, message, issues, affected_objects) OVERRIDING SYSTEM VALUE VALUES (8, '2026-12-30 15:59:02.553772+00', '6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd', 'applied', '["Fleet/qa", "Fleet/warehouses"]', 0, 0, '', '[]', '{Fleet/qa,Fleet/warehouses}');

INSERT INTO public.host_package_offers (agent_id, name, version, artifact_id, rollout_id, offered_at) VALUES ('01a2c7aa-7de5-7465-aef8-956906244f37', 'secrets', 'd0b4d09d28cc75e3', NULL, '01a2c7aa-c0e9-784a-a9b5-db1d0637be62', '2026-12-30 15:57:08.308706+00');
INSERT INTO public.host_package_offers (agent_id, name, version, artifact_id, rollout_id, offered_at) VALUES ('01a2c7aa-7bf9-7fea-9e6a-8923eddf1fcc', 'secrets', 'c8bbf4fb177d676d', NULL, '01a2c7ab-a398-71cc-8d63-4a2c031aa270', '2026-12-30 15:57:28.630436+00');

INSERT INTO public.kept_files (hash, body) VALUES ('\xe6cc374722b205d034d52f9e73add98321a8ef5f0fc82075ed3c7a21af304c3f', '\x2320546865207265706f7369746f7279206f662050726f6d6f74696f6e5265636f726465722e2049747320636f6d6d697473207265706c61636520746578742c20736f20666c65657473207769746820657175616c2076616c756573206368616e676520746f6765746865722e0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20426c75657072696e740a6d657461646174613a207b6e616d653a20626173657d0a737065633a0a2020706172616d65746572733a0a202020202d207b6e616d653a2074696d656f75742c20747970653a206475726174696f6e2c2064656661756c743a2035737d0a202020202d207b6e616d653a2073697a652c20747970653a20696e742c2064656661756c743a203530307d0a2020636f6e6669673a0a202020207265636569766572733a0a2020202020206f746c703a207b70726f746f636f6c733a207b677270633a207b656e64706f696e743a20223132372e302e302e313a34333137227d7d7d0a2020202070726f636573736f72733a0a2020202020207265736f757263653a207b617474726962757465733a205b7b6b65793a207465616d2c2076616c75653a20746573742c20616374696f6e3a207570736572747d5d7d0a20202020202062617463683a207b74696d656f75743a20225b5b202e706172616d732e74696d656f7574205d5d222c2073656e645f62617463685f73697a653a20225b5b202e706172616d732e73697a65205d5d227d0a202020206578706f72746572733a0a2020202020206f746c705f677270633a207b656e64706f696e743a2022676174657761792e6578616d706c652e636f6d3a34333137227d0a20202020736572766963653a0a202020202020706970656c696e65733a0a20202020202020206c6f67733a207b7265636569766572733a205b6f746c705d2c2070726f636573736f72733a205b7265736f757263652c2062617463685d2c206578706f72746572733a205b6f746c705f677270635d7d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20426c75657072696e740a6d657461646174613a207b6e616d653a2073616d706c65647d0a737065633a0a2020706172616d65746572733a0a202020202d207b6e616d653a2074696d656f75742c20747970653a206475726174696f6e2c2064656661756c743a2035737d0a202020202d207b6e616d653a2073697a652c20747970653a20696e742c2064656661756c743a203530307d0a2020636f6e6669673a0a202020207265636569766572733a0a2020202020206f746c703a207b70726f746f636f6c733a207b677270633a207b656e64706f696e743a20223132372e302e302e313a34333137227d7d7d0a2020202070726f636573736f72733a0a20202020202070726f626162696c69737469635f73616d706c65723a207b73616d706c696e675f70657263656e746167653a203130307d0a20202020202062617463683a207b74696d656f75743a20225b5b202e706172616d732e74696d656f7574205d5d222c2073656e645f62617463685f73697a653a20225b5b202e706172616d732e73697a65205d5d227d0a202020206578706f72746572733a0a2020202020206f746c705f677270633a207b656e64706f696e743a2022676174657761792e6578616d706c652e636f6d3a34333137227d0a20202020736572766963653a0a202020202020706970656c696e65733a0a20202020202020206c6f67733a207b7265636569766572733a205b6f746c705d2c2070726f636573736f72733a205b70726f626162696c69737469635f73616d706c65722c2062617463685d2c206578706f72746572733a205b6f746c705f677270635d7d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20526f6c6c6f7574506f6c6963790a6d657461646174613a207b6e616d653a2064656661756c747d0a737065633a0a20206865616c7468576169743a2031730a202077617665733a205b7b6e616d653a20616c6c2c2070657263656e743a203130307d5d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20526f6c6c6f7574506f6c6963790a6d657461646174613a207b6e616d653a20617070726f7665647d0a737065633a0a20206865616c7468576169743a2031730a202077617665733a205b7b6e616d653a2063616e6172792c2070657263656e743a2035307d2c207b6e616d653a20726573742c2070657263656e743a203130302c2072657175697265417070726f76616c3a20747275657d5d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a2073746167696e677d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a2073746167696e677d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b74696d656f75743a2031732c2073697a653a203130307d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a2070726f64756374696f6e7d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a2070726f64756374696f6e7d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b74696d656f75743a2031732c2073697a653a203130307d0a2020726f6c6c6f75743a207b61667465723a207b666c656574733a205b73746167696e675d2c20736f616b3a2032306d7d7d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a2072657461696c7d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a2072657461696c7d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b74696d656f75743a2033732c2073697a653a203130307d0a2020726f6c6c6f75743a207b61667465723a207b666c656574733a205b73746167696e675d2c20736f616b3a2032306d7d7d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a206c61627d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a206c61627d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b73697a653a203230307d0a202074656d706f726172794368616e6765733a207b7461703a20747275657d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a206f6666696365737d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a206f6666696365737d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b73697a653a203230307d0a2020726f6c6c6f75743a207b61667465723a207b666c656574733a205b6c61625d2c20736f616b3a2032306d7d7d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a2071617d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a2071617d7d0a2020626c75657072696e743a2073616d706c65640a2020706172616d65746572733a207b73697a653a203330307d0a202073656c6654656c656d657472793a207b656e61626c65643a20747275652c20696e74657276616c3a2035737d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a2077617265686f757365737d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a2077617265686f757365737d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b73697a653a203330307d0a2020726f6c6c6f75743a207b61667465723a207b666c656574733a205b71615d2c20736f616b3a2032306d7d7d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a207061796d656e74737d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a207061796d656e74737d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b73697a653a203430307d0a2020726f6c6c6f75743a207b636f6e666967506f6c6963793a20617070726f7665647d0a');
INSERT INTO public.kept_files (hash, body) VALUES ('\x465473eda0fdb3a46aad30774c69cc674c9ec0fd060ceea335fc7b05aa396b33', '\x2320546865207265706f7369746f7279206f662050726f6d6f74696f6e5265636f726465722e2049747320636f6d6d697473207265706c61636520746578742c20736f20666c65657473207769746820657175616c2076616c756573206368616e676520746f6765746865722e0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20426c75657072696e740a6d657461646174613a207b6e616d653a20626173657d0a737065633a0a2020706172616d65746572733a0a202020202d207b6e616d653a2074696d656f75742c20747970653a206475726174696f6e2c2064656661756c743a2035737d0a202020202d207b6e616d653a2073697a652c20747970653a20696e742c2064656661756c743a203530307d0a2020636f6e6669673a0a202020207265636569766572733a0a2020202020206f746c703a207b70726f746f636f6c733a207b677270633a207b656e64706f696e743a20223132372e302e302e313a34333137227d7d7d0a2020202070726f636573736f72733a0a2020202020207265736f757263653a207b617474726962757465733a205b7b6b65793a207465616d2c2076616c75653a20746573742c20616374696f6e3a207570736572747d5d7d0a20202020202062617463683a207b74696d656f75743a20225b5b202e706172616d732e74696d656f7574205d5d222c2073656e645f62617463685f73697a653a20225b5b202e706172616d732e73697a65205d5d227d0a202020206578706f72746572733a0a2020202020206f746c705f677270633a207b656e64706f696e743a2022676174657761792e6578616d706c652e636f6d3a34333137227d0a20202020736572766963653a0a202020202020706970656c696e65733a0a20202020202020206c6f67733a207b7265636569766572733a205b6f746c705d2c2070726f636573736f72733a205b7265736f757263652c2062617463685d2c206578706f72746572733a205b6f746c705f677270635d7d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20426c75657072696e740a6d657461646174613a207b6e616d653a2073616d706c65647d0a737065633a0a2020706172616d65746572733a0a202020202d207b6e616d653a2074696d656f75742c20747970653a206475726174696f6e2c2064656661756c743a2035737d0a202020202d207b6e616d653a2073697a652c20747970653a20696e742c2064656661756c743a203530307d0a2020636f6e6669673a0a202020207265636569766572733a0a2020202020206f746c703a207b70726f746f636f6c733a207b677270633a207b656e64706f696e743a20223132372e302e302e313a34333137227d7d7d0a2020202070726f636573736f72733a0a20202020202070726f626162696c69737469635f73616d706c65723a207b73616d706c696e675f70657263656e746167653a203130307d0a20202020202062617463683a207b74696d656f75743a20225b5b202e706172616d732e74696d656f7574205d5d222c2073656e645f62617463685f73697a653a20225b5b202e706172616d732e73697a65205d5d227d0a202020206578706f72746572733a0a2020202020206f746c705f677270633a207b656e64706f696e743a2022676174657761792e6578616d706c652e636f6d3a34333137227d0a20202020736572766963653a0a202020202020706970656c696e65733a0a20202020202020206c6f67733a207b7265636569766572733a205b6f746c705d2c2070726f636573736f72733a205b70726f626162696c69737469635f73616d706c65722c2062617463685d2c206578706f72746572733a205b6f746c705f677270635d7d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20526f6c6c6f7574506f6c6963790a6d657461646174613a207b6e616d653a2064656661756c747d0a737065633a0a20206865616c7468576169743a2031730a202077617665733a205b7b6e616d653a20616c6c2c2070657263656e743a203130307d5d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20526f6c6c6f7574506f6c6963790a6d657461646174613a207b6e616d653a20617070726f7665647d0a737065633a0a20206865616c7468576169743a2031730a202077617665733a205b7b6e616d653a2063616e6172792c2070657263656e743a2035307d2c207b6e616d653a20726573742c2070657263656e743a203130302c2072657175697265417070726f76616c3a20747275657d5d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a2073746167696e677d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a2073746167696e677d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b74696d656f75743a2032732c2073697a653a203130307d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a2070726f64756374696f6e7d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a2070726f64756374696f6e7d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b74696d656f75743a2032732c2073697a653a203130307d0a2020726f6c6c6f75743a207b61667465723a207b666c656574733a205b73746167696e675d2c20736f616b3a2032306d7d7d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a2072657461696c7d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a2072657461696c7d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b74696d656f75743a2033732c2073697a653a203130307d0a2020726f6c6c6f75743a207b61667465723a207b666c656574733a205b73746167696e675d2c20736f616b3a2032306d7d7d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a206c61627d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a206c61627d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b73697a653a203230307d0a202074656d706f726172794368616e6765733a207b7461703a20747275657d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a206f6666696365737d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a206f6666696365737d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b73697a653a203230307d0a2020726f6c6c6f75743a207b61667465723a207b666c656574733a205b6c61625d2c20736f616b3a2032306d7d7d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a2071617d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a2071617d7d0a2020626c75657072696e743a2073616d706c65640a2020706172616d65746572733a207b73697a653a203330307d0a202073656c6654656c656d657472793a207b656e61626c65643a20747275652c20696e74657276616c3a2035737d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a2077617265686f757365737d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a2077617265686f757365737d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b73697a653a203330307d0a2020726f6c6c6f75743a207b61667465723a207b666c656574733a205b71615d2c20736f616b3a2032306d7d7d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a207061796d656e74737d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a207061796d656e74737d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b73697a653a203430307d0a2020726f6c6c6f75743a207b636f6e666967506f6c6963793a20617070726f7665647d0a');
INSERT INTO public.kept_files (hash, body) VALUES ('\x6891cfc83a1d20d6fc629d9f5a5a6626adeb97926f0fec9ea801aa8f16ae8411', '\x2320546865207265706f7369746f7279206f662050726f6d6f74696f6e5265636f726465722e2049747320636f6d6d697473207265706c61636520746578742c20736f20666c65657473207769746820657175616c2076616c756573206368616e676520746f6765746865722e0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20426c75657072696e740a6d657461646174613a207b6e616d653a20626173657d0a737065633a0a2020706172616d65746572733a0a202020202d207b6e616d653a2074696d656f75742c20747970653a206475726174696f6e2c2064656661756c743a2035737d0a202020202d207b6e616d653a2073697a652c20747970653a20696e742c2064656661756c743a203530307d0a2020636f6e6669673a0a202020207265636569766572733a0a2020202020206f746c703a207b70726f746f636f6c733a207b677270633a207b656e64706f696e743a20223132372e302e302e313a34333137227d7d7d0a2020202070726f636573736f72733a0a2020202020207265736f757263653a207b617474726962757465733a205b7b6b65793a207465616d2c2076616c75653a20746573742c20616374696f6e3a207570736572747d5d7d0a20202020202062617463683a207b74696d656f75743a20225b5b202e706172616d732e74696d656f7574205d5d222c2073656e645f62617463685f73697a653a20225b5b202e706172616d732e73697a65205d5d227d0a202020206578706f72746572733a0a2020202020206f746c705f677270633a207b656e64706f696e743a2022676174657761792e6578616d706c652e636f6d3a34333137227d0a20202020736572766963653a0a202020202020706970656c696e65733a0a20202020202020206c6f67733a207b7265636569766572733a205b6f746c705d2c2070726f636573736f72733a205b7265736f757263652c2062617463685d2c206578706f72746572733a205b6f746c705f677270635d7d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20426c75657072696e740a6d657461646174613a207b6e616d653a2073616d706c65647d0a737065633a0a2020706172616d65746572733a0a202020202d207b6e616d653a2074696d656f75742c20747970653a206475726174696f6e2c2064656661756c743a2035737d0a202020202d207b6e616d653a2073697a652c20747970653a20696e742c2064656661756c743a203530307d0a2020636f6e6669673a0a202020207265636569766572733a0a2020202020206f746c703a207b70726f746f636f6c733a207b677270633a207b656e64706f696e743a20223132372e302e302e313a34333137227d7d7d0a2020202070726f636573736f72733a0a20202020202070726f626162696c69737469635f73616d706c65723a207b73616d706c696e675f70657263656e746167653a203130307d0a20202020202062617463683a207b74696d656f75743a20225b5b202e706172616d732e74696d656f7574205d5d222c2073656e645f62617463685f73697a653a20225b5b202e706172616d732e73697a65205d5d227d0a202020206578706f72746572733a0a2020202020206f746c705f677270633a207b656e64706f696e743a2022676174657761792e6578616d706c652e636f6d3a34333137227d0a20202020736572766963653a0a202020202020706970656c696e65733a0a20202020202020206c6f67733a207b7265636569766572733a205b6f746c705d2c2070726f636573736f72733a205b70726f626162696c69737469635f73616d706c65722c2062617463685d2c206578706f72746572733a205b6f746c705f677270635d7d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20526f6c6c6f7574506f6c6963790a6d657461646174613a207b6e616d653a2064656661756c747d0a737065633a0a20206865616c7468576169743a2031730a202077617665733a205b7b6e616d653a20616c6c2c2070657263656e743a203130307d5d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20526f6c6c6f7574506f6c6963790a6d657461646174613a207b6e616d653a20617070726f7665647d0a737065633a0a20206865616c7468576169743a2031730a202077617665733a205b7b6e616d653a2063616e6172792c2070657263656e743a2035307d2c207b6e616d653a20726573742c2070657263656e743a203130302c2072657175697265417070726f76616c3a20747275657d5d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a2073746167696e677d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a2073746167696e677d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b74696d656f75743a2032732c2073697a653a203130307d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a2070726f64756374696f6e7d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a2070726f64756374696f6e7d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b74696d656f75743a2032732c2073697a653a203130307d0a2020726f6c6c6f75743a207b61667465723a207b666c656574733a205b73746167696e675d2c20736f616b3a2032306d7d7d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a2072657461696c7d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a2072657461696c7d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b74696d656f75743a2034732c2073697a653a203130307d0a2020726f6c6c6f75743a207b61667465723a207b666c656574733a205b73746167696e675d2c20736f616b3a2032306d7d7d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a206c61627d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a206c61627d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b73697a653a203230307d0a202074656d706f726172794368616e6765733a207b7461703a20747275657d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a206f6666696365737d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a206f6666696365737d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b73697a653a203230307d0a2020726f6c6c6f75743a207b61667465723a207b666c656574733a205b6c61625d2c20736f616b3a2032306d7d7d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a2071617d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a2071617d7d0a2020626c75657072696e743a2073616d706c65640a2020706172616d65746572733a207b73697a653a203330307d0a202073656c6654656c656d657472793a207b656e61626c65643a20747275652c20696e74657276616c3a2035737d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a2077617265686f757365737d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a2077617265686f757365737d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b73697a653a203330307d0a2020726f6c6c6f75743a207b61667465723a207b666c656574733a205b71615d2c20736f616b3a2032306d7d7d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a207061796d656e74737d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a207061796d656e74737d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b73697a653a203430307d0a2020726f6c6c6f75743a207b636f6e666967506f6c6963793a20617070726f7665647d0a');
INSERT INTO public.kept_files (hash, body) VALUES ('\xa74cf8b9143b15fae424b362030f1ce231e59ffe8f9f9a843d49ae900ecdfe28', '\x2320546865207265706f7369746f7279206f662050726f6d6f74696f6e5265636f726465722e2049747320636f6d6d697473207265706c61636520746578742c20736f20666c65657473207769746820657175616c2076616c756573206368616e676520746f6765746865722e0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20426c75657072696e740a6d657461646174613a207b6e616d653a20626173657d0a737065633a0a2020706172616d65746572733a0a202020202d207b6e616d653a2074696d656f75742c20747970653a206475726174696f6e2c2064656661756c743a2035737d0a202020202d207b6e616d653a2073697a652c20747970653a20696e742c2064656661756c743a203530307d0a2020636f6e6669673a0a202020207265636569766572733a0a2020202020206f746c703a207b70726f746f636f6c733a207b677270633a207b656e64706f696e743a20223132372e302e302e313a34333137227d7d7d0a2020202070726f636573736f72733a0a2020202020207265736f757263653a207b617474726962757465733a205b7b6b65793a207465616d2c2076616c75653a20746573742c20616374696f6e3a207570736572747d5d7d0a20202020202062617463683a207b74696d656f75743a20225b5b202e706172616d732e74696d656f7574205d5d222c2073656e645f62617463685f73697a653a20225b5b202e706172616d732e73697a65205d5d227d0a202020206578706f72746572733a0a2020202020206f746c705f677270633a207b656e64706f696e743a2022676174657761792e6578616d706c652e636f6d3a34333137227d0a20202020736572766963653a0a202020202020706970656c696e65733a0a20202020202020206c6f67733a207b7265636569766572733a205b6f746c705d2c2070726f636573736f72733a205b7265736f757263652c2062617463685d2c206578706f72746572733a205b6f746c705f677270635d7d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20426c75657072696e740a6d657461646174613a207b6e616d653a2073616d706c65647d0a737065633a0a2020706172616d65746572733a0a202020202d207b6e616d653a2074696d656f75742c20747970653a206475726174696f6e2c2064656661756c743a2035737d0a202020202d207b6e616d653a2073697a652c20747970653a20696e742c2064656661756c743a203530307d0a2020636f6e6669673a0a202020207265636569766572733a0a2020202020206f746c703a207b70726f746f636f6c733a207b677270633a207b656e64706f696e743a20223132372e302e302e313a34333137227d7d7d0a2020202070726f636573736f72733a0a20202020202070726f626162696c69737469635f73616d706c65723a207b73616d706c696e675f70657263656e746167653a203130307d0a20202020202062617463683a207b74696d656f75743a20225b5b202e706172616d732e74696d656f7574205d5d222c2073656e645f62617463685f73697a653a20225b5b202e706172616d732e73697a65205d5d227d0a202020206578706f72746572733a0a2020202020206f746c705f677270633a207b656e64706f696e743a2022676174657761792e6578616d706c652e636f6d3a34333137227d0a20202020736572766963653a0a202020202020706970656c696e65733a0a20202020202020206c6f67733a207b7265636569766572733a205b6f746c705d2c2070726f636573736f72733a205b70726f626162696c69737469635f73616d706c65722c2062617463685d2c206578706f72746572733a205b6f746c705f677270635d7d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20526f6c6c6f7574506f6c6963790a6d657461646174613a207b6e616d653a2064656661756c747d0a737065633a0a20206865616c7468576169743a2031730a202077617665733a205b7b6e616d653a20616c6c2c2070657263656e743a203130307d5d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20526f6c6c6f7574506f6c6963790a6d657461646174613a207b6e616d653a20617070726f7665647d0a737065633a0a20206865616c7468576169743a2031730a202077617665733a205b7b6e616d653a2063616e6172792c2070657263656e743a2035307d2c207b6e616d653a20726573742c2070657263656e743a203130302c2072657175697265417070726f76616c3a20747275657d5d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a2073746167696e677d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a2073746167696e677d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b74696d656f75743a2032732c2073697a653a203130317d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a2070726f64756374696f6e7d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a2070726f64756374696f6e7d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b74696d656f75743a2032732c2073697a653a203130317d0a2020726f6c6c6f75743a207b61667465723a207b666c656574733a205b73746167696e675d2c20736f616b3a2032306d7d7d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a2072657461696c7d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a2072657461696c7d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b74696d656f75743a2034732c2073697a653a203130317d0a2020726f6c6c6f75743a207b61667465723a207b666c656574733a205b73746167696e675d2c20736f616b3a2032306d7d7d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a206c61627d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a206c61627d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b73697a653a203230307d0a202074656d706f726172794368616e6765733a207b7461703a20747275657d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a206f6666696365737d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a206f6666696365737d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b73697a653a203230307d0a2020726f6c6c6f75743a207b61667465723a207b666c656574733a205b6c61625d2c20736f616b3a2032306d7d7d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a2071617d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a2071617d7d0a2020626c75657072696e743a2073616d706c65640a2020706172616d65746572733a207b73697a653a203330307d0a202073656c6654656c656d657472793a207b656e61626c65643a20747275652c20696e74657276616c3a2035737d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a2077617265686f757365737d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a2077617265686f757365737d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b73697a653a203330307d0a2020726f6c6c6f75743a207b61667465723a207b666c656574733a205b71615d2c20736f616b3a2032306d7d7d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a207061796d656e74737d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a207061796d656e74737d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b73697a653a203430307d0a2020726f6c6c6f75743a207b636f6e666967506f6c6963793a20617070726f7665647d0a');
INSERT INTO public.kept_files (hash, body) VALUES ('\xe1c9bc22d806d295a093359ffef3d06bb3e0c198f3d2d3db6a1f92942e004d96', '\x2320546865207265706f7369746f7279206f662050726f6d6f74696f6e5265636f726465722e2049747320636f6d6d697473207265706c61636520746578742c20736f20666c65657473207769746820657175616c2076616c756573206368616e676520746f6765746865722e0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20426c75657072696e740a6d657461646174613a207b6e616d653a20626173657d0a737065633a0a2020706172616d65746572733a0a202020202d207b6e616d653a2074696d656f75742c20747970653a206475726174696f6e2c2064656661756c743a2035737d0a202020202d207b6e616d653a2073697a652c20747970653a20696e742c2064656661756c743a203530307d0a2020636f6e6669673a0a202020207265636569766572733a0a2020202020206f746c703a207b70726f746f636f6c733a207b677270633a207b656e64706f696e743a20223132372e302e302e313a34333137227d7d7d0a2020202070726f636573736f72733a0a2020202020207265736f757263653a207b617474726962757465733a205b7b6b65793a207465616d2c2076616c75653a20746573742c20616374696f6e3a207570736572747d5d7d0a20202020202062617463683a207b74696d656f75743a20225b5b202e706172616d732e74696d656f7574205d5d222c2073656e645f62617463685f73697a653a20225b5b202e706172616d732e73697a65205d5d227d0a202020206578706f72746572733a0a2020202020206f746c705f677270633a207b656e64706f696e743a2022676174657761792e6578616d706c652e636f6d3a34333137227d0a20202020736572766963653a0a202020202020706970656c696e65733a0a20202020202020206c6f67733a207b7265636569766572733a205b6f746c705d2c2070726f636573736f72733a205b7265736f757263652c2062617463685d2c206578706f72746572733a205b6f746c705f677270635d7d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20426c75657072696e740a6d657461646174613a207b6e616d653a2073616d706c65647d0a737065633a0a2020706172616d65746572733a0a202020202d207b6e616d653a2074696d656f75742c20747970653a206475726174696f6e2c2064656661756c743a2035737d0a202020202d207b6e616d653a2073697a652c20747970653a20696e742c2064656661756c743a203530307d0a2020636f6e6669673a0a202020207265636569766572733a0a2020202020206f746c703a207b70726f746f636f6c733a207b677270633a207b656e64706f696e743a20223132372e302e302e313a34333137227d7d7d0a2020202070726f636573736f72733a0a20202020202070726f626162696c69737469635f73616d706c65723a207b73616d706c696e675f70657263656e746167653a203130307d0a20202020202062617463683a207b74696d656f75743a20225b5b202e706172616d732e74696d656f7574205d5d222c2073656e645f62617463685f73697a653a20225b5b202e706172616d732e73697a65205d5d227d0a202020206578706f72746572733a0a2020202020206f746c705f677270633a207b656e64706f696e743a2022676174657761792e6578616d706c652e636f6d3a34333137227d0a20202020736572766963653a0a202020202020706970656c696e65733a0a20202020202020206c6f67733a207b7265636569766572733a205b6f746c705d2c2070726f636573736f72733a205b70726f626162696c69737469635f73616d706c65722c2062617463685d2c206578706f72746572733a205b6f746c705f677270635d7d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20526f6c6c6f7574506f6c6963790a6d657461646174613a207b6e616d653a2064656661756c747d0a737065633a0a20206865616c7468576169743a2031730a202077617665733a205b7b6e616d653a20616c6c2c2070657263656e743a203130307d5d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20526f6c6c6f7574506f6c6963790a6d657461646174613a207b6e616d653a20617070726f7665647d0a737065633a0a20206865616c7468576169743a2031730a202077617665733a205b7b6e616d653a2063616e6172792c2070657263656e743a2035307d2c207b6e616d653a20726573742c2070657263656e743a203130302c2072657175697265417070726f76616c3a20747275657d5d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a2073746167696e677d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a2073746167696e677d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b74696d656f75743a2032732c2073697a653a203130317d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a2070726f64756374696f6e7d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a2070726f64756374696f6e7d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b74696d656f75743a2032732c2073697a653a203130317d0a2020726f6c6c6f75743a207b61667465723a207b666c656574733a205b73746167696e675d2c20736f616b3a2032306d7d7d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a2072657461696c7d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a2072657461696c7d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b74696d656f75743a2033732c2073697a653a203130317d0a2020726f6c6c6f75743a207b61667465723a207b666c656574733a205b73746167696e675d2c20736f616b3a2032306d7d7d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a206c61627d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a206c61627d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b73697a653a203230307d0a202074656d706f726172794368616e6765733a207b7461703a20747275657d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a206f6666696365737d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a206f6666696365737d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b73697a653a203230307d0a2020726f6c6c6f75743a207b61667465723a207b666c656574733a205b6c61625d2c20736f616b3a2032306d7d7d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a2071617d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a2071617d7d0a2020626c75657072696e743a2073616d706c65640a2020706172616d65746572733a207b73697a653a203330307d0a202073656c6654656c656d657472793a207b656e61626c65643a20747275652c20696e74657276616c3a2035737d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a2077617265686f757365737d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a2077617265686f757365737d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b73697a653a203330307d0a2020726f6c6c6f75743a207b61667465723a207b666c656574733a205b71615d2c20736f616b3a2032306d7d7d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a207061796d656e74737d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a207061796d656e74737d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b73697a653a203430307d0a2020726f6c6c6f75743a207b636f6e666967506f6c6963793a20617070726f7665647d0a');
INSERT INTO public.kept_files (hash, body) VALUES ('\x707cc75b87c34a3218fe40234759030d4bfab03d4ad9d2dd57fdd58e65353467', '\x2320546865207265706f7369746f7279206f662050726f6d6f74696f6e5265636f726465722e2049747320636f6d6d697473207265706c61636520746578742c20736f20666c65657473207769746820657175616c2076616c756573206368616e676520746f6765746865722e0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20426c75657072696e740a6d657461646174613a207b6e616d653a20626173657d0a737065633a0a2020706172616d65746572733a0a202020202d207b6e616d653a2074696d656f75742c20747970653a206475726174696f6e2c2064656661756c743a2035737d0a202020202d207b6e616d653a2073697a652c20747970653a20696e742c2064656661756c743a203530307d0a2020636f6e6669673a0a202020207265636569766572733a0a2020202020206f746c703a207b70726f746f636f6c733a207b677270633a207b656e64706f696e743a20223132372e302e302e313a34333137227d7d7d0a2020202070726f636573736f72733a0a2020202020207265736f757263653a207b617474726962757465733a205b7b6b65793a207465616d2c2076616c75653a20746573742c20616374696f6e3a207570736572747d5d7d0a20202020202062617463683a207b74696d656f75743a20225b5b202e706172616d732e74696d656f7574205d5d222c2073656e645f62617463685f73697a653a20225b5b202e706172616d732e73697a65205d5d227d0a202020206578706f72746572733a0a2020202020206f746c705f677270633a207b656e64706f696e743a2022676174657761792e6578616d706c652e636f6d3a34333137227d0a20202020736572766963653a0a202020202020706970656c696e65733a0a20202020202020206c6f67733a207b7265636569766572733a205b6f746c705d2c2070726f636573736f72733a205b7265736f757263652c2062617463685d2c206578706f72746572733a205b6f746c705f677270635d7d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20426c75657072696e740a6d657461646174613a207b6e616d653a2073616d706c65647d0a737065633a0a2020706172616d65746572733a0a202020202d207b6e616d653a2074696d656f75742c20747970653a206475726174696f6e2c2064656661756c743a2035737d0a202020202d207b6e616d653a2073697a652c20747970653a20696e742c2064656661756c743a203530307d0a2020636f6e6669673a0a202020207265636569766572733a0a2020202020206f746c703a207b70726f746f636f6c733a207b677270633a207b656e64706f696e743a20223132372e302e302e313a34333137227d7d7d0a2020202070726f636573736f72733a0a20202020202070726f626162696c69737469635f73616d706c65723a207b73616d706c696e675f70657263656e746167653a203130307d0a20202020202062617463683a207b74696d656f75743a20225b5b202e706172616d732e74696d656f7574205d5d222c2073656e645f62617463685f73697a653a20225b5b202e706172616d732e73697a65205d5d227d0a202020206578706f72746572733a0a2020202020206f746c705f677270633a207b656e64706f696e743a2022676174657761792e6578616d706c652e636f6d3a34333137227d0a20202020736572766963653a0a202020202020706970656c696e65733a0a20202020202020206c6f67733a207b7265636569766572733a205b6f746c705d2c2070726f636573736f72733a205b70726f626162696c69737469635f73616d706c65722c2062617463685d2c206578706f72746572733a205b6f746c705f677270635d7d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20526f6c6c6f7574506f6c6963790a6d657461646174613a207b6e616d653a2064656661756c747d0a737065633a0a20206865616c7468576169743a2031730a202077617665733a205b7b6e616d653a20616c6c2c2070657263656e743a203130307d5d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20526f6c6c6f7574506f6c6963790a6d657461646174613a207b6e616d653a20617070726f7665647d0a737065633a0a20206865616c7468576169743a2031730a202077617665733a205b7b6e616d653a2063616e6172792c2070657263656e743a2035307d2c207b6e616d653a20726573742c2070657263656e743a203130302c2072657175697265417070726f76616c3a20747275657d5d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a2073746167696e677d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a2073746167696e677d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b74696d656f75743a2032732c2073697a653a203130317d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a2070726f64756374696f6e7d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a2070726f64756374696f6e7d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b74696d656f75743a2032732c2073697a653a203130317d0a2020726f6c6c6f75743a207b61667465723a207b666c656574733a205b73746167696e675d2c20736f616b3a2032306d7d7d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a2072657461696c7d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a2072657461696c7d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b74696d656f75743a2033732c2073697a653a203130317d0a2020726f6c6c6f75743a207b61667465723a207b666c656574733a205b73746167696e675d2c20736f616b3a2032306d7d7d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a206c61627d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a206c61627d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b73697a653a203230317d0a202074656d706f726172794368616e6765733a207b7461703a20747275657d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a206f6666696365737d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a206f6666696365737d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b73697a653a203230317d0a2020726f6c6c6f75743a207b61667465723a207b666c656574733a205b6c61625d2c20736f616b3a2032306d7d7d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a2071617d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a2071617d7d0a2020626c75657072696e743a2073616d706c65640a2020706172616d65746572733a207b73697a653a203330307d0a202073656c6654656c656d657472793a207b656e61626c65643a20747275652c20696e74657276616c3a2035737d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a2077617265686f757365737d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a2077617265686f757365737d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b73697a653a203330307d0a2020726f6c6c6f75743a207b61667465723a207b666c656574733a205b71615d2c20736f616b3a2032306d7d7d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a207061796d656e74737d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a207061796d656e74737d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b73697a653a203430307d0a2020726f6c6c6f75743a207b636f6e666967506f6c6963793a20617070726f7665647d0a');
INSERT INTO public.kept_files (hash, body) VALUES ('\x7fb8f3877135b2a01690447a20d3f9e0492c8c4c6e5828aedbfa647088805f44', '\x2320546865207265706f7369746f7279206f662050726f6d6f74696f6e5265636f726465722e2049747320636f6d6d697473207265706c61636520746578742c20736f20666c65657473207769746820657175616c2076616c756573206368616e676520746f6765746865722e0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20426c75657072696e740a6d657461646174613a207b6e616d653a20626173657d0a737065633a0a2020706172616d65746572733a0a202020202d207b6e616d653a2074696d656f75742c20747970653a206475726174696f6e2c2064656661756c743a2035737d0a202020202d207b6e616d653a2073697a652c20747970653a20696e742c2064656661756c743a203530307d0a2020636f6e6669673a0a202020207265636569766572733a0a2020202020206f746c703a207b70726f746f636f6c733a207b677270633a207b656e64706f696e743a20223132372e302e302e313a34333137227d7d7d0a2020202070726f636573736f72733a0a2020202020207265736f757263653a207b617474726962757465733a205b7b6b65793a207465616d2c2076616c75653a20746573742c20616374696f6e3a207570736572747d5d7d0a20202020202062617463683a207b74696d656f75743a20225b5b202e706172616d732e74696d656f7574205d5d222c2073656e645f62617463685f73697a653a20225b5b202e706172616d732e73697a65205d5d227d0a202020206578706f72746572733a0a2020202020206f746c705f677270633a207b656e64706f696e743a2022676174657761792e6578616d706c652e636f6d3a34333137227d0a20202020736572766963653a0a202020202020706970656c696e65733a0a20202020202020206c6f67733a207b7265636569766572733a205b6f746c705d2c2070726f636573736f72733a205b7265736f757263652c2062617463685d2c206578706f72746572733a205b6f746c705f677270635d7d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20426c75657072696e740a6d657461646174613a207b6e616d653a2073616d706c65647d0a737065633a0a2020706172616d65746572733a0a202020202d207b6e616d653a2074696d656f75742c20747970653a206475726174696f6e2c2064656661756c743a2035737d0a202020202d207b6e616d653a2073697a652c20747970653a20696e742c2064656661756c743a203530307d0a2020636f6e6669673a0a202020207265636569766572733a0a2020202020206f746c703a207b70726f746f636f6c733a207b677270633a207b656e64706f696e743a20223132372e302e302e313a34333137227d7d7d0a2020202070726f636573736f72733a0a20202020202070726f626162696c69737469635f73616d706c65723a207b73616d706c696e675f70657263656e746167653a203130307d0a20202020202062617463683a207b74696d656f75743a20225b5b202e706172616d732e74696d656f7574205d5d222c2073656e645f62617463685f73697a653a20225b5b202e706172616d732e73697a65205d5d227d0a202020206578706f72746572733a0a2020202020206f746c705f677270633a207b656e64706f696e743a2022676174657761792e6578616d706c652e636f6d3a34333137227d0a20202020736572766963653a0a202020202020706970656c696e65733a0a20202020202020206c6f67733a207b7265636569766572733a205b6f746c705d2c2070726f636573736f72733a205b70726f626162696c69737469635f73616d706c65722c2062617463685d2c206578706f72746572733a205b6f746c705f677270635d7d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20526f6c6c6f7574506f6c6963790a6d657461646174613a207b6e616d653a2064656661756c747d0a737065633a0a20206865616c7468576169743a2031730a202077617665733a205b7b6e616d653a20616c6c2c2070657263656e743a203130307d5d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20526f6c6c6f7574506f6c6963790a6d657461646174613a207b6e616d653a20617070726f7665647d0a737065633a0a20206865616c7468576169743a2031730a202077617665733a205b7b6e616d653a2063616e6172792c2070657263656e743a2035307d2c207b6e616d653a20726573742c2070657263656e743a203130302c2072657175697265417070726f76616c3a20747275657d5d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a2073746167696e677d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a2073746167696e677d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b74696d656f75743a2032732c2073697a653a203130317d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a2070726f64756374696f6e7d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a2070726f64756374696f6e7d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b74696d656f75743a2032732c2073697a653a203130317d0a2020726f6c6c6f75743a207b61667465723a207b666c656574733a205b73746167696e675d2c20736f616b3a2032306d7d7d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a2072657461696c7d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a2072657461696c7d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b74696d656f75743a2033732c2073697a653a203130317d0a2020726f6c6c6f75743a207b61667465723a207b666c656574733a205b73746167696e675d2c20736f616b3a2032306d7d7d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a206c61627d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a206c61627d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b73697a653a203230317d0a202074656d706f726172794368616e6765733a207b7461703a20747275657d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a206f6666696365737d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a206f6666696365737d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b73697a653a203230317d0a2020726f6c6c6f75743a207b61667465723a207b666c656574733a205b6c61625d2c20736f616b3a2032306d7d7d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a2071617d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a2071617d7d0a2020626c75657072696e743a2073616d706c65640a2020706172616d65746572733a207b73697a653a203330317d0a202073656c6654656c656d657472793a207b656e61626c65643a20747275652c20696e74657276616c3a2035737d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a2077617265686f757365737d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a2077617265686f757365737d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b73697a653a203330317d0a2020726f6c6c6f75743a207b61667465723a207b666c656574733a205b71615d2c20736f616b3a2032306d7d7d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a207061796d656e74737d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a207061796d656e74737d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b73697a653a203430307d0a2020726f6c6c6f75743a207b636f6e666967506f6c6963793a20617070726f7665647d0a');

INSERT INTO public.kept_revisions (revision, paths, hashes) VALUES ('fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360', '{objects.yaml}', '{"\\xe6cc374722b205d034d52f9e73add98321a8ef5f0fc82075ed3c7a21af304c3f"}');
INSERT INTO public.kept_revisions (revision, paths, hashes) VALUES ('93a3d634f35c5fcce0afbb5894b37d3d3164786d4ba9676c00384a0e470c2681', '{objects.yaml}', '{"\\x465473eda0fdb3a46aad30774c69cc674c9ec0fd060ceea335fc7b05aa396b33"}');
INSERT INTO public.kept_revisions (revision, paths, hashes) VALUES ('2b767eee71edde7c25c60ef94027071943f6170cf1153346c7a29c3a746458fa', '{objects.yaml}', '{"\\x6891cfc83a1d20d6fc629d9f5a5a6626adeb97926f0fec9ea801aa8f16ae8411"}');
INSERT INTO public.kept_revisions (revision, paths, hashes) VALUES ('72f242562b7553998d215d8736b99107f39bb8bcfa90de326977f78ead667251', '{objects.yaml}', '{"\\xa74cf8b9143b15fae424b362030f1ce231e59ffe8f9f9a843d49ae900ecdfe28"}');
INSERT INTO public.kept_revisions (revision, paths, hashes) VALUES ('44521f38108063b416f4827f82babb4c65a019dbce966e3606f5ec971989fb88', '{objects.yaml}', '{"\\xe1c9bc22d806d295a093359ffef3d06bb3e0c198f3d2d3db6a1f92942e004d96"}');
INSERT INTO public.kept_revisions (revision, paths, hashes) VALUES ('62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7', '{objects.yaml}', '{"\\x707cc75b87c34a3218fe40234759030d4bfab03d4ad9d2dd57fdd58e65353467"}');
INSERT INTO public.kept_revisions (revision, paths, hashes) VALUES ('6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd', '{objects.yaml}', '{"\\x7fb8f3877135b2a01690447a20d3f9e0492c8c4c6e5828aedbfa647088805f44"}');

INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('leader/term/7012024', '\x31', '2026-12-30 15:55:36.949823+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('host-connection/urls/myriarch.example', '\x68747470733a2f2f6d797269617263682e6578616d706c65', '2026-12-30 15:55:40.654728+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('artifacts/download-key', '\x8d7fa62f358cb8bc8b5091491a59a7de442f55e1a22077f8f0a188b64d19940f', '2026-12-30 15:55:40.825+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('redaction/key', '\xbfd15885a040ea8cb03addf34956c919bc9a13473092ffa0604303ee8ce53d66', '2026-12-30 15:55:40.91901+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('fleet-distributions/lab', '\x6f74656c636f6c2d636f6e74726962', '2026-12-30 15:56:07.393268+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('fleet-distributions/offices', '\x6f74656c636f6c2d636f6e74726962', '2026-12-30 15:56:07.529328+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('fleet-distributions/payments', '\x6f74656c636f6c2d636f6e74726962', '2026-12-30 15:56:07.574882+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('fleet-distributions/production', '\x6f74656c636f6c2d636f6e74726962', '2026-12-30 15:56:07.738027+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('fleet-distributions/qa', '\x6f74656c636f6c2d636f6e74726962', '2026-12-30 15:56:07.868349+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('fleet-distributions/retail', '\x6f74656c636f6c2d636f6e74726962', '2026-12-30 15:56:08.002616+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('fleet-distributions/staging', '\x6f74656c636f6c2d636f6e74726962', '2026-12-30 15:56:08.205407+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('fleet-distributions/warehouses', '\x6f74656c636f6c2d636f6e74726962', '2026-12-30 15:56:08.310367+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('rollout/planned-target/lab', '\x', '2026-12-30 15:56:08.924747+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('rollout/planned-target/offices', '\x', '2026-12-30 15:56:09.243739+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('rollout/planned-target/payments', '\x', '2026-12-30 15:56:09.349833+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('rollout/planned-target/production', '\x', '2026-12-30 15:56:09.400708+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('rollout/planned-target/qa', '\x', '2026-12-30 15:56:09.43016+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('rollout/planned-target/retail', '\x', '2026-12-30 15:56:09.484565+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('rollout/planned-target/staging', '\x', '2026-12-30 15:56:09.541169+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('rollout/planned-target/warehouses', '\x', '2026-12-30 15:56:09.562582+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('host-secrets/replicas/replica-1', '\x7b226261636b656e642d6b6579223a7b22646967657374223a223733386464343262366333363038376233626632616461396333383438313766222c22666c65657473223a5b227061796d656e7473225d2c2270726f626c656d223a22227d7d', '2026-12-30 15:57:17.085711+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('host-secrets/published', '\x7b226261636b656e642d6b6579223a7b226368616e6765644174223a22323032362d31322d33305431353a35373a32302e3532343636313738375a222c2276657273696f6e73223a5b2263386262663466623137376436373664225d2c22646967657374223a223733386464343262366333363038376233626632616461396333383438313766222c22666c65657473223a5b227061796d656e7473225d7d7d', '2026-12-30 15:57:20.597651+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('host-secrets/fingerprints/backend-key', '\xd7f30fb82dd07660619872bfb0628ed9616ae2e982ebde1f7e96ae0ef6be661a4bfdabec1c575416235b950defa7b628127ddef8a1b662430facacf57780e965065dce6c38cd4c9458643f2abfcfa3fd76e82a099cb7131ac118475e0bd223e8455ffc75d3806a7cbff20a41d8b95fddf8264598a591f6d7fd2de6d5421aa5f1b1cd908a7ca2fb41a159679fdaaf94ba650dd3e95c4937fcc569e2df7bb143121291e9233e24d18a4ef6c57f1cc0e66d0d3dbb9d50d8e44ee4d83233', '2026-12-30 15:57:20.673313+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('gitops/reconciled-revision', '\x3634303365353861356566623865666264336564643036303233333033623066313765373733323531386438623962323734323230386566613361326364626420302e312e302d534e415053484f542068747470733a2f2f6d797269617263682e6578616d706c65', '2026-12-30 15:59:03.017772+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('evidence/signing-keys', '\x7b22736563726574223a224d43344341514177425159444b325677424349454948366d387769387a61676e4145466d726a6464614f392f4a6a7174554f4f636b52542f4c582f5265424446222c227075626c6973686564223a5b7b2273696e6365223a22323032362d31322d33305431363a30303a30342e3039393536373736305a222c226b6579223a222d2d2d2d2d424547494e205055424c4943204b45592d2d2d2d2d5c6e4d436f77425159444b325677417945416e337345434d4e76785750357862413264324f3959636e3761495a7268714255452f38535773526c4256383d5c6e2d2d2d2d2d454e44205055424c4943204b45592d2d2d2d2d5c6e227d5d7d', '2026-12-30 16:00:04.103605+00', NULL);

INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components, host_references) VALUES ('8cb885f8425702beb19ab0a890c70a707983b66d8cbc11a0ec2a2997f34c71b4', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a70726f636573736f72733a0a202062617463683a0a2020202073656e645f62617463685f73697a653a203430300a2020202074696d656f75743a2035730a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a207465616d0a202020202020202076616c75653a20746573740a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'payments', 'base', 'fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360', '["base"]', '2026-12-30 15:56:21.179171+00', '2026-12-30 15:56:21.179171+00', 'exporter/otlp_grpc processor/batch processor/resource receiver/otlp', '{}');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components, host_references) VALUES ('e58cf8f961824d3abf01d78bdef636181ba9f92dbe634e9ea9397dbbd2a09bf6', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a70726f636573736f72733a0a202062617463683a0a2020202073656e645f62617463685f73697a653a203130300a2020202074696d656f75743a2031730a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a207465616d0a202020202020202076616c75653a20746573740a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'production', 'base', 'fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360', '["base"]', '2026-12-30 15:56:23.562568+00', '2026-12-30 15:56:23.562568+00', 'exporter/otlp_grpc processor/batch processor/resource receiver/otlp', '{}');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components, host_references) VALUES ('58c5a5b78cfa46f1ea0fbd240056822002ca453c4511cefe3b5a5dfb85745440', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a70726f636573736f72733a0a202062617463683a0a2020202073656e645f62617463685f73697a653a203330300a2020202074696d656f75743a2035730a202070726f626162696c69737469635f73616d706c65723a0a2020202073616d706c696e675f70657263656e746167653a203130300a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d2070726f626162696c69737469635f73616d706c65720a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a202074656c656d657472793a0a202020206c6f67733a0a20202020202070726f636573736f72733a0a20202020202020202d2062617463683a0a2020202020202020202020206578706f72745f74696d656f75743a20323030300a2020202020202020202020206578706f727465723a0a20202020202020202020202020206f746c703a0a2020202020202020202020202020202063657274696669636174653a20247b656e763a4d595249415243485f43415f46494c453a2d6e756c6c7d0a20202020202020202020202020202020636f6d7072657373696f6e3a20677a69700a20202020202020202020202020202020656e64706f696e743a2068747470733a2f2f6d797269617263682e6578616d706c652f6f746c702f76312f6c6f67730a20202020202020202020202020202020686561646572733a0a2020202020202020202020202020202020202d206e616d653a20417574686f72697a6174696f6e0a202020202020202020202020202020202020202076616c75653a2042656172657220247b656e763a4d595249415243485f454e524f4c4c4d454e545f544f4b454e7d0a2020202020202020202020202020202070726f746f636f6c3a20687474702f70726f746f6275660a2020202020202020202020202020202074696d656f75743a20323030300a2020202020202020202020206d61785f6578706f72745f62617463685f73697a653a203235360a2020202020202020202020206d61785f71756575655f73697a653a203235360a2020202020202020202020207363686564756c655f64656c61793a20353030300a202020206d6574726963733a0a202020202020726561646572733a0a20202020202020202d2070756c6c3a0a2020202020202020202020206578706f727465723a0a202020202020202020202020202070726f6d6574686575733a0a20202020202020202020202020202020686f73743a206c6f63616c686f73740a20202020202020202020202020202020706f72743a20383838380a20202020202020202020202020202020776974686f75745f73636f70655f696e666f3a20747275650a20202020202020202020202020202020776974686f75745f747970655f7375666669783a20747275650a20202020202020202020202020202020776974686f75745f756e6974733a20747275650a20202020202020202d20706572696f6469633a0a2020202020202020202020206578706f727465723a0a20202020202020202020202020206f746c703a0a2020202020202020202020202020202063657274696669636174653a20247b656e763a4d595249415243485f43415f46494c453a2d6e756c6c7d0a20202020202020202020202020202020636f6d7072657373696f6e3a20677a69700a20202020202020202020202020202020656e64706f696e743a2068747470733a2f2f6d797269617263682e6578616d706c652f6f746c702f76312f6d6574726963730a20202020202020202020202020202020686561646572733a0a2020202020202020202020202020202020202d206e616d653a20417574686f72697a6174696f6e0a202020202020202020202020202020202020202076616c75653a2042656172657220247b656e763a4d595249415243485f454e524f4c4c4d454e545f544f4b454e7d0a2020202020202020202020202020202070726f746f636f6c3a20687474702f70726f746f6275660a2020202020202020202020202020202074696d656f75743a20333030300a202020202020202020202020696e74657276616c3a20353030300a20202020202020202020202074696d656f75743a20333030300a', 'qa', 'sampled', 'fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360', '["sampled"]', '2026-12-30 15:56:24.560523+00', '2026-12-30 15:56:24.560523+00', 'exporter/otlp_grpc processor/batch processor/probabilistic_sampler receiver/otlp', '{"${env:MYRIARCH_ENROLLMENT_TOKEN}"}');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components, host_references) VALUES ('718b829b38ff5bd01195c13642a238f925cc0372ef401910d27c1124ba52e000', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a70726f636573736f72733a0a202062617463683a0a2020202073656e645f62617463685f73697a653a203330300a2020202074696d656f75743a2035730a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a207465616d0a202020202020202076616c75653a20746573740a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'warehouses', 'base', 'fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360', '["base"]', '2026-12-30 15:56:27.617688+00', '2026-12-30 15:56:27.617688+00', 'exporter/otlp_grpc processor/batch processor/resource receiver/otlp', '{}');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components, host_references) VALUES ('e2b61246e684584ccc8565cdec5e8a87dfe84d78d57de96fa6a7f956c9b2a8b6', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a70726f636573736f72733a0a202062617463683a0a2020202073656e645f62617463685f73697a653a203130300a2020202074696d656f75743a2032730a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a207465616d0a202020202020202076616c75653a20746573740a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'staging', 'base', '93a3d634f35c5fcce0afbb5894b37d3d3164786d4ba9676c00384a0e470c2681', '["base"]', '2026-12-30 15:57:36.178717+00', '2026-12-30 15:57:36.178717+00', 'exporter/otlp_grpc processor/batch processor/resource receiver/otlp', '{}');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components, host_references) VALUES ('dfbc493a4875d8e98da4364b600dbcbf939c47add069f871781ddf2d2100a25e', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a70726f636573736f72733a0a202062617463683a0a2020202073656e645f62617463685f73697a653a203130300a2020202074696d656f75743a2034730a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a207465616d0a202020202020202076616c75653a20746573740a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'retail', 'base', '2b767eee71edde7c25c60ef94027071943f6170cf1153346c7a29c3a746458fa', '["base"]', '2026-12-30 15:57:57.509936+00', '2026-12-30 15:57:57.509936+00', 'exporter/otlp_grpc processor/batch processor/resource receiver/otlp', '{}');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components, host_references) VALUES ('2c01e3a4460debb582ddb0e00fd6c2649da0316cdca5fd5ade56b096e0cb6068', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a70726f636573736f72733a0a202062617463683a0a2020202073656e645f62617463685f73697a653a203130310a2020202074696d656f75743a2032730a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a207465616d0a202020202020202076616c75653a20746573740a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'staging', 'base', '72f242562b7553998d215d8736b99107f39bb8bcfa90de326977f78ead667251', '["base"]', '2026-12-30 15:58:11.977844+00', '2026-12-30 15:58:11.977844+00', 'exporter/otlp_grpc processor/batch processor/resource receiver/otlp', '{}');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components, host_references) VALUES ('a0581d1e386d22b9273c62e7fdc81593ccfdfe3045d53430b78ac702fbc84181', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a70726f636573736f72733a0a202062617463683a0a2020202073656e645f62617463685f73697a653a203130300a2020202074696d656f75743a2033730a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a207465616d0a202020202020202076616c75653a20746573740a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'retail', 'base', 'fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360', '["base"]', '2026-12-30 15:56:25.986176+00', '2026-12-30 15:58:29.893213+00', 'exporter/otlp_grpc processor/batch processor/resource receiver/otlp', '{}');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components, host_references) VALUES ('29a6ed2fff4d22dc7ad0cde972ce47dc67e5c0d53baec674e62999ab4eeeab8f', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a70726f636573736f72733a0a202062617463683a0a2020202073656e645f62617463685f73697a653a203230310a2020202074696d656f75743a2035730a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a207465616d0a202020202020202076616c75653a20746573740a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'lab', 'base', '62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7', '["base"]', '2026-12-30 15:58:39.561094+00', '2026-12-30 15:58:39.561094+00', 'exporter/otlp_grpc processor/batch processor/resource receiver/otlp', '{}');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components, host_references) VALUES ('95eb90ff6cefd83e1ed55f89d822f902922b40d9cc7dc4507f31bdbcd0ae2a90', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a70726f636573736f72733a0a202062617463683a0a2020202073656e645f62617463685f73697a653a203230300a2020202074696d656f75743a2035730a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a207465616d0a202020202020202076616c75653a20746573740a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'lab', 'base', 'fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360', '["base"]', '2026-12-30 15:56:18.144058+00', '2026-12-30 15:58:53.751533+00', 'exporter/otlp_grpc processor/batch processor/resource receiver/otlp', '{}');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components, host_references) VALUES ('dda73c3df3fc118ce31c993152be8bf9af0d0e52ed587375fa49205f3499ed48', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a70726f636573736f72733a0a202062617463683a0a2020202073656e645f62617463685f73697a653a203330310a2020202074696d656f75743a2035730a202070726f626162696c69737469635f73616d706c65723a0a2020202073616d706c696e675f70657263656e746167653a203130300a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d2070726f626162696c69737469635f73616d706c65720a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a202074656c656d657472793a0a202020206c6f67733a0a20202020202070726f636573736f72733a0a20202020202020202d2062617463683a0a2020202020202020202020206578706f72745f74696d656f75743a20323030300a2020202020202020202020206578706f727465723a0a20202020202020202020202020206f746c703a0a2020202020202020202020202020202063657274696669636174653a20247b656e763a4d595249415243485f43415f46494c453a2d6e756c6c7d0a20202020202020202020202020202020636f6d7072657373696f6e3a20677a69700a20202020202020202020202020202020656e64706f696e743a2068747470733a2f2f6d797269617263682e6578616d706c652f6f746c702f76312f6c6f67730a20202020202020202020202020202020686561646572733a0a2020202020202020202020202020202020202d206e616d653a20417574686f72697a6174696f6e0a202020202020202020202020202020202020202076616c75653a2042656172657220247b656e763a4d595249415243485f454e524f4c4c4d454e545f544f4b454e7d0a2020202020202020202020202020202070726f746f636f6c3a20687474702f70726f746f6275660a2020202020202020202020202020202074696d656f75743a20323030300a2020202020202020202020206d61785f6578706f72745f62617463685f73697a653a203235360a2020202020202020202020206d61785f71756575655f73697a653a203235360a2020202020202020202020207363686564756c655f64656c61793a20353030300a202020206d6574726963733a0a202020202020726561646572733a0a20202020202020202d2070756c6c3a0a2020202020202020202020206578706f727465723a0a202020202020202020202020202070726f6d6574686575733a0a20202020202020202020202020202020686f73743a206c6f63616c686f73740a20202020202020202020202020202020706f72743a20383838380a20202020202020202020202020202020776974686f75745f73636f70655f696e666f3a20747275650a20202020202020202020202020202020776974686f75745f747970655f7375666669783a20747275650a20202020202020202020202020202020776974686f75745f756e6974733a20747275650a20202020202020202d20706572696f6469633a0a2020202020202020202020206578706f727465723a0a20202020202020202020202020206f746c703a0a2020202020202020202020202020202063657274696669636174653a20247b656e763a4d595249415243485f43415f46494c453a2d6e756c6c7d0a20202020202020202020202020202020636f6d7072657373696f6e3a20677a69700a20202020202020202020202020202020656e64706f696e743a2068747470733a2f2f6d797269617263682e6578616d706c652f6f746c702f76312f6d6574726963730a20202020202020202020202020202020686561646572733a0a2020202020202020202020202020202020202d206e616d653a20417574686f72697a6174696f6e0a202020202020202020202020202020202020202076616c75653a2042656172657220247b656e763a4d595249415243485f454e524f4c4c4d454e545f544f4b454e7d0a2020202020202020202020202020202070726f746f636f6c3a20687474702f70726f746f6275660a2020202020202020202020202020202074696d656f75743a20333030300a202020202020202020202020696e74657276616c3a20353030300a20202020202020202020202074696d656f75743a20333030300a', 'qa', 'sampled', '6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd', '["sampled"]', '2026-12-30 15:59:02.873124+00', '2026-12-30 15:59:02.873124+00', 'exporter/otlp_grpc processor/batch processor/probabilistic_sampler receiver/otlp', '{"${env:MYRIARCH_ENROLLMENT_TOKEN}"}');

INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('e2b61246e684584ccc8565cdec5e8a87dfe84d78d57de96fa6a7f956c9b2a8b6', '01a2c7ab-e138-7072-a37c-f3ca80f8f910');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('e58cf8f961824d3abf01d78bdef636181ba9f92dbe634e9ea9397dbbd2a09bf6', '01a2c7ab-e138-7072-a37c-f3ca80f8f910');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('e2b61246e684584ccc8565cdec5e8a87dfe84d78d57de96fa6a7f956c9b2a8b6', '01a2c7ac-27a1-77d4-ad34-8d5937b3fa66');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('e58cf8f961824d3abf01d78bdef636181ba9f92dbe634e9ea9397dbbd2a09bf6', '01a2c7ac-27a1-77d4-ad34-8d5937b3fa66');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('a0581d1e386d22b9273c62e7fdc81593ccfdfe3045d53430b78ac702fbc84181', '01a2c7ac-2a15-79fe-9938-48c29a70f103');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('dfbc493a4875d8e98da4364b600dbcbf939c47add069f871781ddf2d2100a25e', '01a2c7ac-2a15-79fe-9938-48c29a70f103');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('2c01e3a4460debb582ddb0e00fd6c2649da0316cdca5fd5ade56b096e0cb6068', '01a2c7ac-6bd0-7002-bebe-253d0c48e475');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('e2b61246e684584ccc8565cdec5e8a87dfe84d78d57de96fa6a7f956c9b2a8b6', '01a2c7ac-6bd0-7002-bebe-253d0c48e475');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('a0581d1e386d22b9273c62e7fdc81593ccfdfe3045d53430b78ac702fbc84181', '01a2c7ac-a586-7e26-beb5-b638848b172e');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('dfbc493a4875d8e98da4364b600dbcbf939c47add069f871781ddf2d2100a25e', '01a2c7ac-a586-7e26-beb5-b638848b172e');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('29a6ed2fff4d22dc7ad0cde972ce47dc67e5c0d53baec674e62999ab4eeeab8f', '01a2c7ac-d491-7019-aa6a-5c80c33e800b');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('95eb90ff6cefd83e1ed55f89d822f902922b40d9cc7dc4507f31bdbcd0ae2a90', '01a2c7ac-d491-7019-aa6a-5c80c33e800b');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('29a6ed2fff4d22dc7ad0cde972ce47dc67e5c0d53baec674e62999ab4eeeab8f', '01a2c7ac-f10b-7731-bb34-351077be73f3');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('95eb90ff6cefd83e1ed55f89d822f902922b40d9cc7dc4507f31bdbcd0ae2a90', '01a2c7ac-f10b-7731-bb34-351077be73f3');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('58c5a5b78cfa46f1ea0fbd240056822002ca453c4511cefe3b5a5dfb85745440', '01a2c7ad-2e6b-7c3f-b3a1-fcd2e4f1a639');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('dda73c3df3fc118ce31c993152be8bf9af0d0e52ed587375fa49205f3499ed48', '01a2c7ad-2e6b-7c3f-b3a1-fcd2e4f1a639');

INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2c7aa-c0e9-784a-a9b5-db1d0637be62', 0, 'pending', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2c7aa-c0e9-784a-a9b5-db1d0637be62', 0, 'in_progress', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2c7aa-c0e9-784a-a9b5-db1d0637be62', 0, 'succeeded', 1, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2c7aa-c0e9-784a-a9b5-db1d0637be62', 0, 'verifying', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2c7aa-c0e9-784a-a9b5-db1d0637be62', 1, 'pending', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2c7aa-c0e9-784a-a9b5-db1d0637be62', 1, 'in_progress', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2c7aa-c0e9-784a-a9b5-db1d0637be62', 1, 'succeeded', 1, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2c7aa-c0e9-784a-a9b5-db1d0637be62', 1, 'verifying', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2c7ab-a398-71cc-8d63-4a2c031aa270', 1, 'pending', 1, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2c7ab-a398-71cc-8d63-4a2c031aa270', 0, 'pending', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2c7ab-a398-71cc-8d63-4a2c031aa270', 0, 'in_progress', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2c7ab-a398-71cc-8d63-4a2c031aa270', 0, 'succeeded', 1, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2c7ab-a398-71cc-8d63-4a2c031aa270', 0, 'verifying', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2c7ab-e138-7072-a37c-f3ca80f8f910', 0, 'pending', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2c7ab-e138-7072-a37c-f3ca80f8f910', 0, 'succeeded', 1, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2c7ab-e138-7072-a37c-f3ca80f8f910', 0, 'in_progress', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2c7ac-27a1-77d4-ad34-8d5937b3fa66', 0, 'pending', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2c7ac-2a15-79fe-9938-48c29a70f103', 0, 'pending', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2c7ac-27a1-77d4-ad34-8d5937b3fa66', 0, 'succeeded', 1, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2c7ac-27a1-77d4-ad34-8d5937b3fa66', 0, 'in_progress', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2c7ac-2a15-79fe-9938-48c29a70f103', 0, 'succeeded', 1, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2c7ac-2a15-79fe-9938-48c29a70f103', 0, 'in_progress', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2c7ac-6bd0-7002-bebe-253d0c48e475', 0, 'pending', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2c7ac-6bd0-7002-bebe-253d0c48e475', 0, 'succeeded', 1, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2c7ac-6bd0-7002-bebe-253d0c48e475', 0, 'in_progress', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2c7ac-a586-7e26-beb5-b638848b172e', 0, 'pending', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2c7ac-a586-7e26-beb5-b638848b172e', 0, 'succeeded', 1, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2c7ac-a586-7e26-beb5-b638848b172e', 0, 'in_progress', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2c7ac-d491-7019-aa6a-5c80c33e800b', 0, 'pending', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2c7ac-d491-7019-aa6a-5c80c33e800b', 0, 'succeeded', 1, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2c7ac-d491-7019-aa6a-5c80c33e800b', 0, 'in_progress', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2c7ac-f10b-7731-bb34-351077be73f3', 0, 'pending', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2c7ac-f10b-7731-bb34-351077be73f3', 0, 'succeeded', 1, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2c7ac-f10b-7731-bb34-351077be73f3', 0, 'in_progress', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2c7ad-2e6b-7c3f-b3a1-fcd2e4f1a639', 0, 'pending', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2c7ad-2e6b-7c3f-b3a1-fcd2e4f1a639', 0, 'in_progress', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2c7ad-2e6b-7c3f-b3a1-fcd2e4f1a639', 0, 'succeeded', 1, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2c7ad-2e6b-7c3f-b3a1-fcd2e4f1a639', 0, 'verifying', 0, 0);

INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (1, '01a2c7aa-c0e9-784a-a9b5-db1d0637be62', '2026-12-30 15:56:26.780192+00', 'created', 'info', NULL, NULL, 'system', 'created for 2 agents', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (2, '01a2c7aa-c0e9-784a-a9b5-db1d0637be62', '2026-12-30 15:56:33.978787+00', 'started', 'info', NULL, NULL, 'system', 'rollout started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (3, '01a2c7aa-c0e9-784a-a9b5-db1d0637be62', '2026-12-30 15:56:33.978787+00', 'wave_started', 'info', 0, NULL, 'system', 'wave 1 ("canary") started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (4, '01a2c7aa-c0e9-784a-a9b5-db1d0637be62', '2026-12-30 15:56:42.531738+00', 'wave_completed', 'info', 0, NULL, 'system', 'wave 1 ("canary") finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (5, '01a2c7aa-c0e9-784a-a9b5-db1d0637be62', '2026-12-30 15:56:42.531738+00', 'waiting_approval', 'info', NULL, NULL, 'system', 'wave 2 ("rest") is awaiting approval', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (6, '01a2c7aa-c0e9-784a-a9b5-db1d0637be62', '2026-12-30 15:57:06.175185+00', 'approved', 'info', NULL, NULL, 'token:01a2c7aa-03f8-7653-849f-11ca2a96d3be', 'wave 2 ("rest") was approved', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (7, '01a2c7aa-c0e9-784a-a9b5-db1d0637be62', '2026-12-30 15:57:13.969203+00', 'wave_completed', 'info', 1, NULL, 'system', 'wave 2 ("rest") finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (8, '01a2c7aa-c0e9-784a-a9b5-db1d0637be62', '2026-12-30 15:57:13.969203+00', 'completed', 'info', NULL, NULL, 'system', 'all waves finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (9, '01a2c7ab-a398-71cc-8d63-4a2c031aa270', '2026-12-30 15:57:24.813386+00', 'created', 'info', NULL, NULL, 'system', 'created for 2 agents', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (10, '01a2c7ab-a398-71cc-8d63-4a2c031aa270', '2026-12-30 15:57:27.60102+00', 'started', 'info', NULL, NULL, 'system', 'rollout started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (11, '01a2c7ab-a398-71cc-8d63-4a2c031aa270', '2026-12-30 15:57:27.60102+00', 'wave_started', 'info', 0, NULL, 'system', 'wave 1 ("canary") started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (12, '01a2c7ab-a398-71cc-8d63-4a2c031aa270', '2026-12-30 15:57:33.333953+00', 'wave_completed', 'info', 0, NULL, 'system', 'wave 1 ("canary") finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (13, '01a2c7ab-a398-71cc-8d63-4a2c031aa270', '2026-12-30 15:57:33.333953+00', 'waiting_approval', 'info', NULL, NULL, 'system', 'wave 2 ("rest") is awaiting approval', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (14, '01a2c7ab-e138-7072-a37c-f3ca80f8f910', '2026-12-30 15:57:40.421796+00', 'created', 'info', NULL, NULL, 'gitops', 'created for 1 agent', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (15, '01a2c7ab-e138-7072-a37c-f3ca80f8f910', '2026-12-30 15:57:41.43773+00', 'started', 'info', NULL, NULL, 'system', 'rollout started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (16, '01a2c7ab-e138-7072-a37c-f3ca80f8f910', '2026-12-30 15:57:41.43773+00', 'wave_started', 'info', 0, NULL, 'system', 'wave 1 ("all") started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (17, '01a2c7ab-e138-7072-a37c-f3ca80f8f910', '2026-12-30 15:57:49.633311+00', 'wave_completed', 'info', 0, NULL, 'system', 'wave 1 ("all") finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (18, '01a2c7ab-e138-7072-a37c-f3ca80f8f910', '2026-12-30 15:57:49.633311+00', 'completed', 'info', NULL, NULL, 'system', 'all waves finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (19, '01a2c7ac-27a1-77d4-ad34-8d5937b3fa66', '2026-12-30 15:57:58.077278+00', 'created', 'info', NULL, NULL, 'gitops', 'created for 1 agent', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (20, '01a2c7ac-2a15-79fe-9938-48c29a70f103', '2026-12-30 15:57:58.766538+00', 'created', 'info', NULL, NULL, 'gitops', 'created for 1 agent', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (21, '01a2c7ac-27a1-77d4-ad34-8d5937b3fa66', '2026-12-30 15:57:59.621877+00', 'started', 'info', NULL, NULL, 'system', 'rollout started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (22, '01a2c7ac-27a1-77d4-ad34-8d5937b3fa66', '2026-12-30 15:57:59.621877+00', 'wave_started', 'info', 0, NULL, 'system', 'wave 1 ("all") started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (23, '01a2c7ac-2a15-79fe-9938-48c29a70f103', '2026-12-30 15:58:00.062255+00', 'started', 'info', NULL, NULL, 'system', 'rollout started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (24, '01a2c7ac-2a15-79fe-9938-48c29a70f103', '2026-12-30 15:58:00.062255+00', 'wave_started', 'info', 0, NULL, 'system', 'wave 1 ("all") started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (25, '01a2c7ac-27a1-77d4-ad34-8d5937b3fa66', '2026-12-30 15:58:08.303501+00', 'wave_completed', 'info', 0, NULL, 'system', 'wave 1 ("all") finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (26, '01a2c7ac-27a1-77d4-ad34-8d5937b3fa66', '2026-12-30 15:58:08.303501+00', 'completed', 'info', NULL, NULL, 'system', 'all waves finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (27, '01a2c7ac-2a15-79fe-9938-48c29a70f103', '2026-12-30 15:58:08.749139+00', 'wave_completed', 'info', 0, NULL, 'system', 'wave 1 ("all") finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (28, '01a2c7ac-2a15-79fe-9938-48c29a70f103', '2026-12-30 15:58:08.749139+00', 'completed', 'info', NULL, NULL, 'system', 'all waves finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (29, '01a2c7ac-6bd0-7002-bebe-253d0c48e475', '2026-12-30 15:58:15.568971+00', 'created', 'info', NULL, NULL, 'gitops', 'created for 1 agent', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (30, '01a2c7ac-6bd0-7002-bebe-253d0c48e475', '2026-12-30 15:58:16.761118+00', 'started', 'info', NULL, NULL, 'system', 'rollout started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (31, '01a2c7ac-6bd0-7002-bebe-253d0c48e475', '2026-12-30 15:58:16.761118+00', 'wave_started', 'info', 0, NULL, 'system', 'wave 1 ("all") started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (32, '01a2c7ac-6bd0-7002-bebe-253d0c48e475', '2026-12-30 15:58:24.069467+00', 'wave_completed', 'info', 0, NULL, 'system', 'wave 1 ("all") finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (33, '01a2c7ac-6bd0-7002-bebe-253d0c48e475', '2026-12-30 15:58:24.069467+00', 'completed', 'info', NULL, NULL, 'system', 'all waves finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (34, '01a2c7ac-a586-7e26-beb5-b638848b172e', '2026-12-30 15:58:30.377988+00', 'created', 'info', NULL, NULL, 'gitops', 'created for 1 agent', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (35, '01a2c7ac-a586-7e26-beb5-b638848b172e', '2026-12-30 15:58:31.486447+00', 'started', 'info', NULL, NULL, 'system', 'rollout started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (36, '01a2c7ac-a586-7e26-beb5-b638848b172e', '2026-12-30 15:58:31.486447+00', 'wave_started', 'info', 0, NULL, 'system', 'wave 1 ("all") started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (37, '01a2c7ac-a586-7e26-beb5-b638848b172e', '2026-12-30 15:58:37.77086+00', 'wave_completed', 'info', 0, NULL, 'system', 'wave 1 ("all") finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (38, '01a2c7ac-a586-7e26-beb5-b638848b172e', '2026-12-30 15:58:37.77086+00', 'completed', 'info', NULL, NULL, 'system', 'all waves finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (39, '01a2c7ac-d491-7019-aa6a-5c80c33e800b', '2026-12-30 15:58:42.470275+00', 'created', 'info', NULL, NULL, 'gitops', 'created for 1 agent', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (40, '01a2c7ac-d491-7019-aa6a-5c80c33e800b', '2026-12-30 15:58:43.305076+00', 'started', 'info', NULL, NULL, 'system', 'rollout started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (41, '01a2c7ac-d491-7019-aa6a-5c80c33e800b', '2026-12-30 15:58:43.305076+00', 'wave_started', 'info', 0, NULL, 'system', 'wave 1 ("all") started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (42, '01a2c7ac-d491-7019-aa6a-5c80c33e800b', '2026-12-30 15:58:49.217136+00', 'wave_completed', 'info', 0, NULL, 'system', 'wave 1 ("all") finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (43, '01a2c7ac-d491-7019-aa6a-5c80c33e800b', '2026-12-30 15:58:49.217136+00', 'completed', 'info', NULL, NULL, 'system', 'all waves finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (44, '01a2c7ac-f10b-7731-bb34-351077be73f3', '2026-12-30 15:58:54.125143+00', 'created', 'info', NULL, NULL, 'token:01a2c7aa-03f8-7653-849f-11ca2a96d3be', 'created for 1 agent', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (45, '01a2c7ac-f10b-7731-bb34-351077be73f3', '2026-12-30 15:58:55.357268+00', 'started', 'info', NULL, NULL, 'system', 'rollout started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (46, '01a2c7ac-f10b-7731-bb34-351077be73f3', '2026-12-30 15:58:55.357268+00', 'wave_started', 'info', 0, NULL, 'system', 'wave 1 ("all") started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (47, '01a2c7ac-f10b-7731-bb34-351077be73f3', '2026-12-30 15:59:00.325152+00', 'wave_completed', 'info', 0, NULL, 'system', 'wave 1 ("all") finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (48, '01a2c7ac-f10b-7731-bb34-351077be73f3', '2026-12-30 15:59:00.325152+00', 'completed', 'info', NULL, NULL, 'system', 'all waves finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (49, '01a2c7ad-2e6b-7c3f-b3a1-fcd2e4f1a639', '2026-12-30 15:59:05.883388+00', 'created', 'info', NULL, NULL, 'gitops', 'created for 1 agent', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (50, '01a2c7ad-2e6b-7c3f-b3a1-fcd2e4f1a639', '2026-12-30 15:59:06.415066+00', 'started', 'info', NULL, NULL, 'system', 'rollout started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (51, '01a2c7ad-2e6b-7c3f-b3a1-fcd2e4f1a639', '2026-12-30 15:59:06.415066+00', 'wave_started', 'info', 0, NULL, 'system', 'wave 1 ("all") started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (52, '01a2c7ad-2e6b-7c3f-b3a1-fcd2e4f1a639', '2026-12-30 15:59:34.444502+00', 'wave_completed', 'info', 0, NULL, 'system', 'wave 1 ("all") finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (53, '01a2c7ad-2e6b-7c3f-b3a1-fcd2e4f1a639', '2026-12-30 15:59:34.444502+00', 'completed', 'info', NULL, NULL, 'system', 'all waves finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (54, '01a2c7ad-2e6b-7c3f-b3a1-fcd2e4f1a639', '2026-12-30 16:00:02.563933+00', 'regression', 'error', NULL, NULL, 'system', 'regression after the rollout completed: otlp_grpc: 82 % of logs dropped; no unchanged agent is left to tell an outage from the change (on qa-1)', '{}');

INSERT INTO public.rollout_flows (rollout_id, agent_id, before, attempt, outcome, result, baseline) VALUES ('01a2c7ad-2e6b-7c3f-b3a1-fcd2e4f1a639', '01a2c7aa-775e-7276-908f-04c150415d73', NULL, 1, 'passed', '{"volumes": [{"after": 99.951, "before": 100.004, "signal": "logs", "exporter": ""}, {"after": 99.951, "before": 100.004, "signal": "logs", "exporter": "otlp_grpc"}], "findings": [{"text": "data is flowing", "hosts": ["qa-1"], "agents": 1, "finding": "flowing"}], "components": [{"id": "otlp_grpc", "kind": "exporter", "after": {"lost": 0.0, "items": 99.951, "queue": 0, "agents": 1}, "before": {"lost": 0.0, "items": 100.004, "queue": 0, "agents": 1}, "signal": "logs"}, {"id": "otlp", "kind": "receiver", "after": {"lost": 0.0, "items": 99.951, "queue": 0, "agents": 1}, "before": {"lost": 0.0, "items": 100.004, "queue": 0, "agents": 1}, "signal": "logs"}]}', '\x010100000000000100020000096f746c705f67727063000100046f746c700013000001a2c7aabdeb000001a2c7aaf464000001a2c7ab222b000200000442c7df7c00010142c7df7c0000000000000000000001a2c7aabdeb000001a2c7ab222b000001a2c7ab4abf000200000442c8103300010142c810330000000000000000000001a2c7aabdeb000001a2c7ab4abf000001a2c7ab79ed000200000442c809a600010142c809a60000000000000000000001a2c7aabdeb000001a2c7ab79ed000001a2c7abab91000200000442c8071b00010142c8071b0000000000000000000001a2c7aabdeb000001a2c7abab91000001a2c7abd4a1000200000442c802c500010142c802c50000000000000000000001a2c7aabdeb000001a2c7abd4a1000001a2c7ac007b000200000442c7e39000010142c7e3900000000000000000000001a2c7aabdeb000001a2c7ac007b000001a2c7ac2e0e000200000442c8220300010142c822030000000000000000000001a2c7aabdeb000001a2c7ac2e0e000001a2c7ac4375000200000442c7c7af00010142c7c7af0000000000000000000001a2c7aabdeb000001a2c7ac4375000001a2c7ac6015000200000442c7f94c00010142c7f94c0000000000000000000001a2c7aabdeb000001a2c7ac6015000001a2c7ac754c000200000442c7f04f00010142c7f04f0000000000000000000001a2c7aabdeb000001a2c7ac754c000001a2c7ac8b51000200000442c84eb500010142c84eb50000000000000000000001a2c7aabdeb000001a2c7ac8b51000001a2c7aca19a000200000442c7e6eb00010142c7e6eb0000000000000000000001a2c7aabdeb000001a2c7aca19a000001a2c7acb7ef000200000442c801c400010142c801c40000000000000000000001a2c7aabdeb000001a2c7acb7ef000001a2c7accbba000200000442c7b6a400010142c7b6a40000000000000000000001a2c7aabdeb000001a2c7accbba000001a2c7ace208000200000442c81f1800010142c81f180000000000000000000001a2c7aabdeb000001a2c7ace208000001a2c7ad06ab000200000442c8096700010142c809670000000000000000000001a2c7aabdeb000001a2c7ad06ab000001a2c7ad1d56000200000442c7dfe400010142c7dfe40000000000000000000001a2c7aabdeb000001a2c7ad1d56000001a2c7ad3159000200000442c813d900010142c813d90000000000000000000001a2c7aabdeb000001a2c7ad3159000001a2c7ad477f000200000442c7fe7300010142c7fe730000000000000000');

INSERT INTO public.rollout_news (rollout_id, agent_id, changed_in, collector_id) VALUES ('01a2c7ab-a398-71cc-8d63-4a2c031aa270', '01a2c7aa-7bf8-7487-822b-73e1533eb4ca', '1232', NULL);
INSERT INTO public.rollout_news (rollout_id, agent_id, changed_in, collector_id) VALUES ('01a2c7ab-a398-71cc-8d63-4a2c031aa270', '33e91ea5-8fbc-4a26-c412-bd4444244b4e', '1234', '01a2c7aa-7bf8-7487-822b-73e1533eb4ca');
INSERT INTO public.rollout_news (rollout_id, agent_id, changed_in, collector_id) VALUES ('01a2c7ab-a398-71cc-8d63-4a2c031aa270', '26d52653-3560-6a4c-849e-bac2572b0fda', '1906', '01a2c7aa-7de5-7a1b-bd55-c53ad263a864');
INSERT INTO public.rollout_news (rollout_id, agent_id, changed_in, collector_id) VALUES ('01a2c7ab-a398-71cc-8d63-4a2c031aa270', '01a2c7aa-7de5-7a1b-bd55-c53ad263a864', '1906', NULL);

INSERT INTO public.rollout_targets (rollout_id, agent_id, wave, host_name, from_ref, to_ref, status, reason, message, attempt, executor_ref, progress, observations, created_at, started_at, verified_at, finished_at, updated_at, errors_before) VALUES ('01a2c7aa-c0e9-784a-a9b5-db1d0637be62', '01a2c7aa-7bf8-7487-822b-73e1533eb4ca', 0, 'payments-1', 'none', 'd0b4d09d28cc75e3', 'succeeded', '', '', 1, NULL, '{"phase": "succeeded", "steps": [{"name": "offered", "status": "done", "startedAt": "2026-12-30T15:56:35.453889Z"}, {"name": "downloading", "status": "done"}, {"name": "verifying", "status": "done"}, {"name": "installing", "status": "done"}, {"name": "restarting", "status": "done"}, {"name": "health_check", "status": "done"}, {"name": "health_wait", "status": "done", "startedAt": "2026-12-30T15:56:40.977106Z", "finishedAt": "2026-12-30T15:56:42.531738Z"}], "source": "package_status", "attempt": 1, "toVersion": "d0b4d09d28cc75e3", "updatedAt": "2026-12-30T15:56:42.531738Z", "fromVersion": "none"}', '{"wasHealthy": true}', '2026-12-30 15:56:24.137324+00', '2026-12-30 15:56:35.453889+00', '2026-12-30 15:56:40.977106+00', '2026-12-30 15:56:42.531738+00', '2026-12-30 15:56:42.602414+00', NULL);
INSERT INTO public.rollout_targets (rollout_id, agent_id, wave, host_name, from_ref, to_ref, status, reason, message, attempt, executor_ref, progress, observations, created_at, started_at, verified_at, finished_at, updated_at, errors_before) VALUES ('01a2c7aa-c0e9-784a-a9b5-db1d0637be62', '01a2c7aa-7de5-7a1b-bd55-c53ad263a864', 1, 'payments-2', 'none', 'd0b4d09d28cc75e3', 'succeeded', '', '', 1, NULL, '{"phase": "succeeded", "steps": [{"name": "offered", "status": "done", "startedAt": "2026-12-30T15:57:08.061540Z"}, {"name": "downloading", "status": "done"}, {"name": "verifying", "status": "done"}, {"name": "installing", "status": "done"}, {"name": "restarting", "status": "done"}, {"name": "health_check", "status": "done"}, {"name": "health_wait", "status": "done", "startedAt": "2026-12-30T15:57:11.545870Z", "finishedAt": "2026-12-30T15:57:13.969203Z"}], "source": "package_status", "attempt": 1, "toVersion": "d0b4d09d28cc75e3", "updatedAt": "2026-12-30T15:57:13.969203Z", "fromVersion": "none"}', '{"wasHealthy": true}', '2026-12-30 15:56:24.137324+00', '2026-12-30 15:57:08.06154+00', '2026-12-30 15:57:11.54587+00', '2026-12-30 15:57:13.969203+00', '2026-12-30 15:57:14.006709+00', NULL);
INSERT INTO public.rollout_targets (rollout_id, agent_id, wave, host_name, from_ref, to_ref, status, reason, message, attempt, executor_ref, progress, observations, created_at, started_at, verified_at, finished_at, updated_at, errors_before) VALUES ('01a2c7ab-a398-71cc-8d63-4a2c031aa270', '01a2c7aa-7de5-7a1b-bd55-c53ad263a864', 1, 'payments-2', 'd0b4d09d28cc75e3', 'c8bbf4fb177d676d', 'pending', '', '', 0, NULL, '{}', '{}', '2026-12-30 15:57:23.560643+00', NULL, NULL, NULL, '2026-12-30 15:57:23.560643+00', NULL);
INSERT INTO public.rollout_targets (rollout_id, agent_id, wave, host_name, from_ref, to_ref, status, reason, message, attempt, executor_ref, progress, observations, created_at, started_at, verified_at, finished_at, updated_at, errors_before) VALUES ('01a2c7ab-a398-71cc-8d63-4a2c031aa270', '01a2c7aa-7bf8-7487-822b-73e1533eb4ca', 0, 'payments-1', 'd0b4d09d28cc75e3', 'c8bbf4fb177d676d', 'succeeded', '', '', 1, NULL, '{"phase": "succeeded", "steps": [{"name": "offered", "status": "done", "startedAt": "2026-12-30T15:57:28.220811Z"}, {"name": "downloading", "status": "done"}, {"name": "verifying", "status": "done"}, {"name": "installing", "status": "done"}, {"name": "restarting", "status": "done"}, {"name": "health_check", "status": "done"}, {"name": "health_wait", "status": "done", "startedAt": "2026-12-30T15:57:32.025438Z", "finishedAt": "2026-12-30T15:57:33.333953Z"}], "source": "package_status", "attempt": 1, "toVersion": "c8bbf4fb177d676d", "updatedAt": "2026-12-30T15:57:33.333953Z", "fromVersion": "d0b4d09d28cc75e3"}', '{"wasHealthy": true}', '2026-12-30 15:57:23.560643+00', '2026-12-30 15:57:28.220811+00', '2026-12-30 15:57:32.025438+00', '2026-12-30 15:57:33.333953+00', '2026-12-30 15:57:33.334753+00', NULL);
INSERT INTO public.rollout_targets (rollout_id, agent_id, wave, host_name, from_ref, to_ref, status, reason, message, attempt, executor_ref, progress, observations, created_at, started_at, verified_at, finished_at, updated_at, errors_before) VALUES ('01a2c7ab-e138-7072-a37c-f3ca80f8f910', '01a2c7aa-6fbe-7112-b958-cf0fae796c1c', 0, 'staging-1', 'e58cf8f961824d3abf01d78bdef636181ba9f92dbe634e9ea9397dbbd2a09bf6', 'e2b61246e684584ccc8565cdec5e8a87dfe84d78d57de96fa6a7f956c9b2a8b6', 'succeeded', '', '', 1, NULL, '{"phase": "succeeded", "steps": [{"name": "offered", "status": "done", "startedAt": "2026-12-30T15:57:41.437730Z"}, {"name": "applying", "status": "done"}, {"name": "health_wait", "status": "done", "startedAt": "2026-12-30T15:57:42.436371Z", "finishedAt": "2026-12-30T15:57:49.633311Z"}], "source": "agent", "attempt": 1, "updatedAt": "2026-12-30T15:57:49.633311Z"}', '{"wasHealthy": true}', '2026-12-30 15:57:40.092642+00', '2026-12-30 15:57:41.43773+00', '2026-12-30 15:57:42.436371+00', '2026-12-30 15:57:49.633311+00', '2026-12-30 15:57:49.673282+00', NULL);
INSERT INTO public.rollout_targets (rollout_id, agent_id, wave, host_name, from_ref, to_ref, status, reason, message, attempt, executor_ref, progress, observations, created_at, started_at, verified_at, finished_at, updated_at, errors_before) VALUES ('01a2c7ac-27a1-77d4-ad34-8d5937b3fa66', '01a2c7aa-77e7-7c9f-9583-748853907cdc', 0, 'production-1', 'e58cf8f961824d3abf01d78bdef636181ba9f92dbe634e9ea9397dbbd2a09bf6', 'e2b61246e684584ccc8565cdec5e8a87dfe84d78d57de96fa6a7f956c9b2a8b6', 'succeeded', '', '', 1, NULL, '{"phase": "succeeded", "steps": [{"name": "offered", "status": "done", "startedAt": "2026-12-30T15:57:59.621877Z"}, {"name": "applying", "status": "done"}, {"name": "health_wait", "status": "done", "startedAt": "2026-12-30T15:58:00.833277Z", "finishedAt": "2026-12-30T15:58:08.303501Z"}], "source": "agent", "attempt": 1, "updatedAt": "2026-12-30T15:58:08.303501Z"}', '{"wasHealthy": true}', '2026-12-30 15:57:58.049351+00', '2026-12-30 15:57:59.621877+00', '2026-12-30 15:58:00.833277+00', '2026-12-30 15:58:08.303501+00', '2026-12-30 15:58:08.304114+00', NULL);
INSERT INTO public.rollout_targets (rollout_id, agent_id, wave, host_name, from_ref, to_ref, status, reason, message, attempt, executor_ref, progress, observations, created_at, started_at, verified_at, finished_at, updated_at, errors_before) VALUES ('01a2c7ac-2a15-79fe-9938-48c29a70f103', '01a2c7aa-78a5-7da5-87b0-76b2fbc9b253', 0, 'retail-1', 'a0581d1e386d22b9273c62e7fdc81593ccfdfe3045d53430b78ac702fbc84181', 'dfbc493a4875d8e98da4364b600dbcbf939c47add069f871781ddf2d2100a25e', 'succeeded', '', '', 1, NULL, '{"phase": "succeeded", "steps": [{"name": "offered", "status": "done", "startedAt": "2026-12-30T15:58:00.062255Z"}, {"name": "applying", "status": "done"}, {"name": "health_wait", "status": "done", "startedAt": "2026-12-30T15:58:01.159405Z", "finishedAt": "2026-12-30T15:58:08.749139Z"}], "source": "agent", "attempt": 1, "updatedAt": "2026-12-30T15:58:08.749139Z"}', '{"wasHealthy": true}', '2026-12-30 15:57:58.677367+00', '2026-12-30 15:58:00.062255+00', '2026-12-30 15:58:01.159405+00', '2026-12-30 15:58:08.749139+00', '2026-12-30 15:58:08.749967+00', NULL);
INSERT INTO public.rollout_targets (rollout_id, agent_id, wave, host_name, from_ref, to_ref, status, reason, message, attempt, executor_ref, progress, observations, created_at, started_at, verified_at, finished_at, updated_at, errors_before) VALUES ('01a2c7ac-6bd0-7002-bebe-253d0c48e475', '01a2c7aa-6fbe-7112-b958-cf0fae796c1c', 0, 'staging-1', 'e2b61246e684584ccc8565cdec5e8a87dfe84d78d57de96fa6a7f956c9b2a8b6', '2c01e3a4460debb582ddb0e00fd6c2649da0316cdca5fd5ade56b096e0cb6068', 'succeeded', '', '', 1, NULL, '{"phase": "succeeded", "steps": [{"name": "offered", "status": "done", "startedAt": "2026-12-30T15:58:16.761118Z"}, {"name": "applying", "status": "done"}, {"name": "health_wait", "status": "done", "startedAt": "2026-12-30T15:58:17.163603Z", "finishedAt": "2026-12-30T15:58:24.069467Z"}], "source": "agent", "attempt": 1, "updatedAt": "2026-12-30T15:58:24.069467Z"}', '{"wasHealthy": true}', '2026-12-30 15:58:15.50411+00', '2026-12-30 15:58:16.761118+00', '2026-12-30 15:58:17.163603+00', '2026-12-30 15:58:24.069467+00', '2026-12-30 15:58:24.070069+00', NULL);
INSERT INTO public.rollout_targets (rollout_id, agent_id, wave, host_name, from_ref, to_ref, status, reason, message, attempt, executor_ref, progress, observations, created_at, started_at, verified_at, finished_at, updated_at, errors_before) VALUES ('01a2c7ac-a586-7e26-beb5-b638848b172e', '01a2c7aa-78a5-7da5-87b0-76b2fbc9b253', 0, 'retail-1', 'dfbc493a4875d8e98da4364b600dbcbf939c47add069f871781ddf2d2100a25e', 'a0581d1e386d22b9273c62e7fdc81593ccfdfe3045d53430b78ac702fbc84181', 'succeeded', '', '', 1, NULL, '{"phase": "succeeded", "steps": [{"name": "offered", "status": "done", "startedAt": "2026-12-30T15:58:31.486447Z"}, {"name": "applying", "status": "done"}, {"name": "health_wait", "status": "done", "startedAt": "2026-12-30T15:58:32.437434Z", "finishedAt": "2026-12-30T15:58:37.770860Z"}], "source": "agent", "attempt": 1, "updatedAt": "2026-12-30T15:58:37.770860Z"}', '{"wasHealthy": true}', '2026-12-30 15:58:30.279017+00', '2026-12-30 15:58:31.486447+00', '2026-12-30 15:58:32.437434+00', '2026-12-30 15:58:37.77086+00', '2026-12-30 15:58:37.771452+00', NULL);
INSERT INTO public.rollout_targets (rollout_id, agent_id, wave, host_name, from_ref, to_ref, status, reason, message, attempt, executor_ref, progress, observations, created_at, started_at, verified_at, finished_at, updated_at, errors_before) VALUES ('01a2c7ac-d491-7019-aa6a-5c80c33e800b', '01a2c7aa-76aa-7738-8df0-7b8e7cb87f83', 0, 'lab-1', '95eb90ff6cefd83e1ed55f89d822f902922b40d9cc7dc4507f31bdbcd0ae2a90', '29a6ed2fff4d22dc7ad0cde972ce47dc67e5c0d53baec674e62999ab4eeeab8f', 'succeeded', '', '', 1, NULL, '{"phase": "succeeded", "steps": [{"name": "offered", "status": "done", "startedAt": "2026-12-30T15:58:43.305076Z"}, {"name": "applying", "status": "done"}, {"name": "health_wait", "status": "done", "startedAt": "2026-12-30T15:58:43.771547Z", "finishedAt": "2026-12-30T15:58:49.217136Z"}], "source": "agent", "attempt": 1, "updatedAt": "2026-12-30T15:58:49.217136Z"}', '{"wasHealthy": true}', '2026-12-30 15:58:42.321511+00', '2026-12-30 15:58:43.305076+00', '2026-12-30 15:58:43.771547+00', '2026-12-30 15:58:49.217136+00', '2026-12-30 15:58:49.217775+00', NULL);
INSERT INTO public.rollout_targets (rollout_id, agent_id, wave, host_name, from_ref, to_ref, status, reason, message, attempt, executor_ref, progress, observations, created_at, started_at, verified_at, finished_at, updated_at, errors_before) VALUES ('01a2c7ac-f10b-7731-bb34-351077be73f3', '01a2c7aa-76aa-7738-8df0-7b8e7cb87f83', 0, 'lab-1', '29a6ed2fff4d22dc7ad0cde972ce47dc67e5c0d53baec674e62999ab4eeeab8f', '95eb90ff6cefd83e1ed55f89d822f902922b40d9cc7dc4507f31bdbcd0ae2a90', 'succeeded', '', '', 1, NULL, '{"phase": "succeeded", "steps": [{"name": "offered", "status": "done", "startedAt": "2026-12-30T15:58:55.357268Z"}, {"name": "applying", "status": "done"}, {"name": "health_wait", "status": "done", "startedAt": "2026-12-30T15:58:55.934897Z", "finishedAt": "2026-12-30T15:59:00.325152Z"}], "source": "agent", "attempt": 1, "updatedAt": "2026-12-30T15:59:00.325152Z"}', '{"wasHealthy": true}', '2026-12-30 15:58:54.048205+00', '2026-12-30 15:58:55.357268+00', '2026-12-30 15:58:55.934897+00', '2026-12-30 15:59:00.325152+00', '2026-12-30 15:59:00.32586+00', NULL);
INSERT INTO public.rollout_targets (rollout_id, agent_id, wave, host_name, from_ref, to_ref, status, reason, message, attempt, executor_ref, progress, observations, created_at, started_at, verified_at, finished_at, updated_at, errors_before) VALUES ('01a2c7ad-2e6b-7c3f-b3a1-fcd2e4f1a639', '01a2c7aa-775e-7276-908f-04c150415d73', 0, 'qa-1', '58c5a5b78cfa46f1ea0fbd240056822002ca453c4511cefe3b5a5dfb85745440', 'dda73c3df3fc118ce31c993152be8bf9af0d0e52ed587375fa49205f3499ed48', 'succeeded', '', '', 1, NULL, '{"phase": "succeeded", "steps": [{"name": "offered", "status": "done", "startedAt": "2026-12-30T15:59:12.565497Z"}, {"name": "applying", "status": "done"}, {"name": "health_wait", "status": "done", "startedAt": "2026-12-30T15:59:13.828317Z", "finishedAt": "2026-12-30T15:59:32.059768Z"}], "source": "agent", "attempt": 1, "updatedAt": "2026-12-30T15:59:32.059768Z"}', '{"wasHealthy": true}', '2026-12-30 15:59:05.849144+00', '2026-12-30 15:59:12.565497+00', '2026-12-30 15:59:13.828317+00', '2026-12-30 15:59:32.059768+00', '2026-12-30 15:59:32.085449+00', NULL);

INSERT INTO public.rollout_waves (rollout_id, wave, name, require_approval, status, approved_by, approved_at, acknowledged_failures, started_at, finished_at, checks, check_hosts, data_flow) VALUES ('01a2c7aa-c0e9-784a-a9b5-db1d0637be62', 0, 'canary', false, 'completed', NULL, NULL, 0, '2026-12-30 15:56:34.860865+00', '2026-12-30 15:56:42.602414+00', '{}', NULL, NULL);
INSERT INTO public.rollout_waves (rollout_id, wave, name, require_approval, status, approved_by, approved_at, acknowledged_failures, started_at, finished_at, checks, check_hosts, data_flow) VALUES ('01a2c7aa-c0e9-784a-a9b5-db1d0637be62', 1, 'rest', true, 'completed', 'token:01a2c7aa-03f8-7653-849f-11ca2a96d3be', '2026-12-30 15:57:06.175186+00', 0, '2026-12-30 15:57:06.175186+00', '2026-12-30 15:57:14.006709+00', '{}', NULL, NULL);
INSERT INTO public.rollout_waves (rollout_id, wave, name, require_approval, status, approved_by, approved_at, acknowledged_failures, started_at, finished_at, checks, check_hosts, data_flow) VALUES ('01a2c7ab-a398-71cc-8d63-4a2c031aa270', 0, 'canary', false, 'completed', NULL, NULL, 0, '2026-12-30 15:57:27.601756+00', '2026-12-30 15:57:33.334753+00', '{}', NULL, NULL);
INSERT INTO public.rollout_waves (rollout_id, wave, name, require_approval, status, approved_by, approved_at, acknowledged_failures, started_at, finished_at, checks, check_hosts, data_flow) VALUES ('01a2c7ab-a398-71cc-8d63-4a2c031aa270', 1, 'rest', true, 'waiting_approval', NULL, NULL, 0, NULL, NULL, '{}', NULL, NULL);
INSERT INTO public.rollout_waves (rollout_id, wave, name, require_approval, status, approved_by, approved_at, acknowledged_failures, started_at, finished_at, checks, check_hosts, data_flow) VALUES ('01a2c7ab-e138-7072-a37c-f3ca80f8f910', 0, 'all', false, 'completed', NULL, NULL, 0, '2026-12-30 15:57:41.439987+00', '2026-12-30 15:57:49.673282+00', '{}', NULL, NULL);
INSERT INTO public.rollout_waves (rollout_id, wave, name, require_approval, status, approved_by, approved_at, acknowledged_failures, started_at, finished_at, checks, check_hosts, data_flow) VALUES ('01a2c7ac-27a1-77d4-ad34-8d5937b3fa66', 0, 'all', false, 'completed', NULL, NULL, 0, '2026-12-30 15:57:59.622449+00', '2026-12-30 15:58:08.304114+00', '{}', NULL, NULL);
INSERT INTO public.rollout_waves (rollout_id, wave, name, require_approval, status, approved_by, approved_at, acknowledged_failures, started_at, finished_at, checks, check_hosts, data_flow) VALUES ('01a2c7ac-2a15-79fe-9938-48c29a70f103', 0, 'all', false, 'completed', NULL, NULL, 0, '2026-12-30 15:58:00.081383+00', '2026-12-30 15:58:08.749967+00', '{}', NULL, NULL);
INSERT INTO public.rollout_waves (rollout_id, wave, name, require_approval, status, approved_by, approved_at, acknowledged_failures, started_at, finished_at, checks, check_hosts, data_flow) VALUES ('01a2c7ac-6bd0-7002-bebe-253d0c48e475', 0, 'all', false, 'completed', NULL, NULL, 0, '2026-12-30 15:58:16.761694+00', '2026-12-30 15:58:24.070069+00', '{}', NULL, NULL);
INSERT INTO public.rollout_waves (rollout_id, wave, name, require_approval, status, approved_by, approved_at, acknowledged_failures, started_at, finished_at, checks, check_hosts, data_flow) VALUES ('01a2c7ac-a586-7e26-beb5-b638848b172e', 0, 'all', false, 'completed', NULL, NULL, 0, '2026-12-30 15:58:31.487031+00', '2026-12-30 15:58:37.771452+00', '{}', NULL, NULL);
INSERT INTO public.rollout_waves (rollout_id, wave, name, require_approval, status, approved_by, approved_at, acknowledged_failures, started_at, finished_at, checks, check_hosts, data_flow) VALUES ('01a2c7ac-d491-7019-aa6a-5c80c33e800b', 0, 'all', false, 'completed', NULL, NULL, 0, '2026-12-30 15:58:43.305642+00', '2026-12-30 15:58:49.217775+00', '{}', NULL, NULL);
INSERT INTO public.rollout_waves (rollout_id, wave, name, require_approval, status, approved_by, approved_at, acknowledged_failures, started_at, finished_at, checks, check_hosts, data_flow) VALUES ('01a2c7ac-f10b-7731-bb34-351077be73f3', 0, 'all', false, 'completed', NULL, NULL, 0, '2026-12-30 15:58:55.357851+00', '2026-12-30 15:59:00.32586+00', '{}', NULL, NULL);
INSERT INTO public.rollout_waves (rollout_id, wave, name, require_approval, status, approved_by, approved_at, acknowledged_failures, started_at, finished_at, checks, check_hosts, data_flow) VALUES ('01a2c7ad-2e6b-7c3f-b3a1-fcd2e4f1a639', 0, 'all', false, 'completed', NULL, NULL, 0, '2026-12-30 15:59:06.416834+00', '2026-12-30 15:59:34.445434+00', '{}', NULL, '{"failed": 0, "nextAt": "1970-01-01T00:00:00Z", "settled": 0, "summary": {"volumes": [{"after": 99.951, "before": 100.004, "signal": "logs", "exporter": ""}, {"after": 99.951, "before": 100.004, "signal": "logs", "exporter": "otlp_grpc"}], "findings": [{"text": "data is flowing", "hosts": ["qa-1"], "agents": 1, "finding": "flowing"}], "components": [{"id": "otlp", "kind": "receiver", "after": {"lost": 0.0, "items": 99.951, "queue": 0, "agents": 1}, "before": {"lost": 0.0, "items": 100.004, "queue": 0, "agents": 1}, "signal": "logs"}, {"id": "otlp_grpc", "kind": "exporter", "after": {"lost": 0.0, "items": 99.951, "queue": 0, "agents": 1}, "before": {"lost": 0.0, "items": 100.004, "queue": 0, "agents": 1}, "signal": "logs"}]}, "volumeDrop": "", "observedSince": "1970-01-01T00:00:00Z"}');

INSERT INTO public.rollouts (id, kind, fleet, from_ref, to_ref, origin, created_by, request_reason, policy, annotations, status, status_reason, current_wave, wake_at, created_at, started_at, finished_at, updated_at, analysis, recorded_at) VALUES ('01a2c7ac-a586-7e26-beb5-b638848b172e', 'config', 'retail', '', '93a3d634f35c5fcce0afbb5894b37d3d3164786d4ba9676c00384a0e470c2681', 'gitops', 'gitops', '', '{"name": "default", "path": "objects.yaml", "waves": [{"name": "all", "percent": 100, "requireApproval": false}], "commit": "44521f38108063b416f4827f82babb4c65a019dbce966e3606f5ec971989fb88", "freezes": [], "onFailure": "pause", "healthWait": "1s", "applyTimeout": "10m0s", "maxConcurrent": 0, "defaultTimezone": "UTC", "failureThreshold": {"maxFailed": 1, "maxFailedPercent": 0}, "timezoneAttribute": "site.timezone", "maintenanceWindows": [], "offlineGracePeriod": "15m0s", "requireRunningProof": true}', '{"previousRevision": "2b767eee71edde7c25c60ef94027071943f6170cf1153346c7a29c3a746458fa"}', 'completed', '', 0, NULL, '2026-12-30 15:58:30.279017+00', '2026-12-30 15:58:31.487031+00', '2026-12-30 15:58:37.771452+00', '2026-12-30 15:58:37.771453+00', NULL, '2026-12-30 15:58:37.771453+00');
INSERT INTO public.rollouts (id, kind, fleet, from_ref, to_ref, origin, created_by, request_reason, policy, annotations, status, status_reason, current_wave, wake_at, created_at, started_at, finished_at, updated_at, analysis, recorded_at) VALUES ('01a2c7aa-c0e9-784a-a9b5-db1d0637be62', 'version', 'payments/secrets', 'none', 'd0b4d09d28cc75e3', 'gitops', 'system', '', '{"name": "approved", "path": "objects.yaml", "waves": [{"name": "canary", "percent": 50, "requireApproval": false}, {"name": "rest", "percent": 100, "requireApproval": true}], "commit": "fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360", "freezes": [], "onFailure": "pause", "healthWait": "1s", "applyTimeout": "10m0s", "maxConcurrent": 0, "defaultTimezone": "UTC", "failureThreshold": {"maxFailed": 1, "maxFailedPercent": 0}, "timezoneAttribute": "site.timezone", "maintenanceWindows": [], "offlineGracePeriod": "15m0s", "requireRunningProof": true}', '{"executor": "", "authorEmail": "", "description": "backend-key", "executorRef": "secrets"}', 'completed', '', 1, NULL, '2026-12-30 15:56:24.137324+00', '2026-12-30 15:56:34.860865+00', '2026-12-30 15:57:14.006709+00', '2026-12-30 15:57:14.00671+00', NULL, NULL);
INSERT INTO public.rollouts (id, kind, fleet, from_ref, to_ref, origin, created_by, request_reason, policy, annotations, status, status_reason, current_wave, wake_at, created_at, started_at, finished_at, updated_at, analysis, recorded_at) VALUES ('01a2c7ab-a398-71cc-8d63-4a2c031aa270', 'version', 'payments/secrets', 'd0b4d09d28cc75e3', 'c8bbf4fb177d676d', 'gitops', 'system', '', '{"name": "approved", "path": "objects.yaml", "waves": [{"name": "canary", "percent": 50, "requireApproval": false}, {"name": "rest", "percent": 100, "requireApproval": true}], "commit": "fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360", "freezes": [], "onFailure": "pause", "healthWait": "1s", "applyTimeout": "10m0s", "maxConcurrent": 0, "defaultTimezone": "UTC", "failureThreshold": {"maxFailed": 1, "maxFailedPercent": 0}, "timezoneAttribute": "site.timezone", "maintenanceWindows": [], "offlineGracePeriod": "15m0s", "requireRunningProof": true}', '{"executor": "", "authorEmail": "", "description": "backend-key", "executorRef": "secrets"}', 'waiting_approval', '', 1, NULL, '2026-12-30 15:57:23.560643+00', '2026-12-30 15:57:27.601756+00', NULL, '2026-12-30 15:57:33.334755+00', NULL, NULL);
INSERT INTO public.rollouts (id, kind, fleet, from_ref, to_ref, origin, created_by, request_reason, policy, annotations, status, status_reason, current_wave, wake_at, created_at, started_at, finished_at, updated_at, analysis, recorded_at) VALUES ('01a2c7ab-e138-7072-a37c-f3ca80f8f910', 'config', 'staging', '', '93a3d634f35c5fcce0afbb5894b37d3d3164786d4ba9676c00384a0e470c2681', 'gitops', 'gitops', '', '{"name": "default", "path": "objects.yaml", "waves": [{"name": "all", "percent": 100, "requireApproval": false}], "commit": "93a3d634f35c5fcce0afbb5894b37d3d3164786d4ba9676c00384a0e470c2681", "freezes": [], "onFailure": "pause", "healthWait": "1s", "applyTimeout": "10m0s", "maxConcurrent": 0, "defaultTimezone": "UTC", "failureThreshold": {"maxFailed": 1, "maxFailedPercent": 0}, "timezoneAttribute": "site.timezone", "maintenanceWindows": [], "offlineGracePeriod": "15m0s", "requireRunningProof": true}', '{"previousRevision": "fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360"}', 'completed', '', 0, NULL, '2026-12-30 15:57:40.092642+00', '2026-12-30 15:57:41.439987+00', '2026-12-30 15:57:49.673282+00', '2026-12-30 15:57:49.673283+00', NULL, '2026-12-30 15:57:49.673283+00');
INSERT INTO public.rollouts (id, kind, fleet, from_ref, to_ref, origin, created_by, request_reason, policy, annotations, status, status_reason, current_wave, wake_at, created_at, started_at, finished_at, updated_at, analysis, recorded_at) VALUES ('01a2c7ac-27a1-77d4-ad34-8d5937b3fa66', 'config', 'production', '', '2b767eee71edde7c25c60ef94027071943f6170cf1153346c7a29c3a746458fa', 'gitops', 'gitops', '', '{"name": "default", "path": "objects.yaml", "waves": [{"name": "all", "percent": 100, "requireApproval": false}], "commit": "2b767eee71edde7c25c60ef94027071943f6170cf1153346c7a29c3a746458fa", "freezes": [], "onFailure": "pause", "healthWait": "1s", "applyTimeout": "10m0s", "maxConcurrent": 0, "defaultTimezone": "UTC", "failureThreshold": {"maxFailed": 1, "maxFailedPercent": 0}, "timezoneAttribute": "site.timezone", "maintenanceWindows": [], "offlineGracePeriod": "15m0s", "requireRunningProof": true}', '{"previousRevision": "fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360"}', 'completed', '', 0, NULL, '2026-12-30 15:57:58.049351+00', '2026-12-30 15:57:59.622449+00', '2026-12-30 15:58:08.304114+00', '2026-12-30 15:58:08.304115+00', NULL, '2026-12-30 15:58:08.304115+00');
INSERT INTO public.rollouts (id, kind, fleet, from_ref, to_ref, origin, created_by, request_reason, policy, annotations, status, status_reason, current_wave, wake_at, created_at, started_at, finished_at, updated_at, analysis, recorded_at) VALUES ('01a2c7ac-2a15-79fe-9938-48c29a70f103', 'config', 'retail', '', '2b767eee71edde7c25c60ef94027071943f6170cf1153346c7a29c3a746458fa', 'gitops', 'gitops', '', '{"name": "default", "path": "objects.yaml", "waves": [{"name": "all", "percent": 100, "requireApproval": false}], "commit": "2b767eee71edde7c25c60ef94027071943f6170cf1153346c7a29c3a746458fa", "freezes": [], "onFailure": "pause", "healthWait": "1s", "applyTimeout": "10m0s", "maxConcurrent": 0, "defaultTimezone": "UTC", "failureThreshold": {"maxFailed": 1, "maxFailedPercent": 0}, "timezoneAttribute": "site.timezone", "maintenanceWindows": [], "offlineGracePeriod": "15m0s", "requireRunningProof": true}', '{"previousRevision": "93a3d634f35c5fcce0afbb5894b37d3d3164786d4ba9676c00384a0e470c2681"}', 'completed', '', 0, NULL, '2026-12-30 15:57:58.677367+00', '2026-12-30 15:58:00.081383+00', '2026-12-30 15:58:08.749967+00', '2026-12-30 15:58:08.749968+00', NULL, '2026-12-30 15:58:08.749968+00');
INSERT INTO public.rollouts (id, kind, fleet, from_ref, to_ref, origin, created_by, request_reason, policy, annotations, status, status_reason, current_wave, wake_at, created_at, started_at, finished_at, updated_at, analysis, recorded_at) VALUES ('01a2c7ac-6bd0-7002-bebe-253d0c48e475', 'config', 'staging', '', '72f242562b7553998d215d8736b99107f39bb8bcfa90de326977f78ead667251', 'gitops', 'gitops', '', '{"name": "default", "path": "objects.yaml", "waves": [{"name": "all", "percent": 100, "requireApproval": false}], "commit": "72f242562b7553998d215d8736b99107f39bb8bcfa90de326977f78ead667251", "freezes": [], "onFailure": "pause", "healthWait": "1s", "applyTimeout": "10m0s", "maxConcurrent": 0, "defaultTimezone": "UTC", "failureThreshold": {"maxFailed": 1, "maxFailedPercent": 0}, "timezoneAttribute": "site.timezone", "maintenanceWindows": [], "offlineGracePeriod": "15m0s", "requireRunningProof": true}', '{"previousRevision": "2b767eee71edde7c25c60ef94027071943f6170cf1153346c7a29c3a746458fa"}', 'completed', '', 0, NULL, '2026-12-30 15:58:15.50411+00', '2026-12-30 15:58:16.761694+00', '2026-12-30 15:58:24.070069+00', '2026-12-30 15:58:24.07007+00', NULL, '2026-12-30 15:58:24.07007+00');
INSERT INTO public.rollouts (id, kind, fleet, from_ref, to_ref, origin, created_by, request_reason, policy, annotations, status, status_reason, current_wave, wake_at, created_at, started_at, finished_at, updated_at, analysis, recorded_at) VALUES ('01a2c7ac-d491-7019-aa6a-5c80c33e800b', 'config', 'lab', '', '62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7', 'gitops', 'gitops', '', '{"name": "default", "path": "objects.yaml", "waves": [{"name": "all", "percent": 100, "requireApproval": false}], "commit": "62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7", "freezes": [], "onFailure": "pause", "healthWait": "1s", "applyTimeout": "10m0s", "maxConcurrent": 0, "defaultTimezone": "UTC", "failureThreshold": {"maxFailed": 1, "maxFailedPercent": 0}, "timezoneAttribute": "site.timezone", "maintenanceWindows": [], "offlineGracePeriod": "15m0s", "requireRunningProof": true}', '{"previousRevision": "44521f38108063b416f4827f82babb4c65a019dbce966e3606f5ec971989fb88"}', 'completed', '', 0, NULL, '2026-12-30 15:58:42.321511+00', '2026-12-30 15:58:43.305642+00', '2026-12-30 15:58:49.217775+00', '2026-12-30 15:58:49.217776+00', NULL, '2026-12-30 15:58:49.217776+00');
INSERT INTO public.rollouts (id, kind, fleet, from_ref, to_ref, origin, created_by, request_reason, policy, annotations, status, status_reason, current_wave, wake_at, created_at, started_at, finished_at, updated_at, analysis, recorded_at) VALUES ('01a2c7ac-f10b-7731-bb34-351077be73f3', 'config', 'lab', '', '44521f38108063b416f4827f82babb4c65a019dbce966e3606f5ec971989fb88', 'ui', 'token:01a2c7aa-03f8-7653-849f-11ca2a96d3be', 'test', '{"name": "default", "path": "objects.yaml", "waves": [{"name": "all", "percent": 100, "requireApproval": false}], "commit": "62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7", "freezes": [], "dataFlow": {"enabled": true, "maxFailedPercent": 1, "maxIncreaseFactor": 0.0, "maxRefusedPercent": 1, "failOnStalledQueue": true, "pauseOnNewWarnings": false, "failOnMissingReports": true, "maxVolumeDropPercent": 100}, "onFailure": "pause", "healthWait": "1s", "applyTimeout": "10m0s", "maxConcurrent": 0, "defaultTimezone": "UTC", "failureThreshold": {"maxFailed": 1, "maxFailedPercent": 0}, "timezoneAttribute": "site.timezone", "maintenanceWindows": [], "offlineGracePeriod": "15m0s", "requireRunningProof": true}', '{"purpose": "revert", "previousRevision": "62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7"}', 'completed', '', 0, NULL, '2026-12-30 15:58:54.048205+00', '2026-12-30 15:58:55.357851+00', '2026-12-30 15:59:00.32586+00', '2026-12-30 15:59:00.325861+00', NULL, '2026-12-30 15:59:00.325861+00');
INSERT INTO public.rollouts (id, kind, fleet, from_ref, to_ref, origin, created_by, request_reason, policy, annotations, status, status_reason, current_wave, wake_at, created_at, started_at, finished_at, updated_at, analysis, recorded_at) VALUES ('01a2c7ad-2e6b-7c3f-b3a1-fcd2e4f1a639', 'config', 'qa', '', '6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd', 'gitops', 'gitops', '', '{"name": "default", "path": "objects.yaml", "waves": [{"name": "all", "percent": 100, "requireApproval": false}], "commit": "6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd", "freezes": [], "onFailure": "pause", "healthWait": "1s", "applyTimeout": "10m0s", "maxConcurrent": 0, "defaultTimezone": "UTC", "failureThreshold": {"maxFailed": 1, "maxFailedPercent": 0}, "timezoneAttribute": "site.timezone", "maintenanceWindows": [], "offlineGracePeriod": "15m0s", "requireRunningProof": true}', '{"previousRevision": "62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7", "selfTelemetryInterval": "PT5S"}', 'completed', '', 0, NULL, '2026-12-30 15:59:05.849144+00', '2026-12-30 15:59:06.416834+00', '2026-12-30 15:59:34.445434+00', '2026-12-30 16:00:02.582363+00', '{"doubts": [], "judged": 1, "nextAt": "2026-12-30T15:59:33.087258Z", "proven": ["db2cd47f60b6 pipeline logs to otlp_grpc", "db2cd47f60b6 "], "pending": 0, "findings": [{"code": "exports_fail", "kind": "exporter", "text": "otlp_grpc: 82 % of logs dropped; no unchanged agent is left to tell an outage from the change", "wave": 0, "hosts": ["qa-1"], "since": "2026-12-30T15:59:29.826Z", "agents": 1, "detail": "", "signal": "logs", "affected": ["01a2c7aa-775e-7276-908f-04c150415d73"], "severity": "regression", "component": "otlp_grpc", "measurement": {"unit": "percent", "after": 81.84033380122443, "before": 0.0, "factor": 1.0, "series": [{"at": "2026-12-30T15:58:29.274Z", "changed": 0.0}, {"at": "2026-12-30T15:58:34.991Z", "changed": 0.0}, {"at": "2026-12-30T15:58:40.058Z", "changed": 0.0}, {"at": "2026-12-30T15:58:45.768Z", "changed": 0.0}, {"at": "2026-12-30T15:58:55.147Z", "changed": 0.0}, {"at": "2026-12-30T15:59:00.950Z", "changed": 0.0}, {"at": "2026-12-30T15:59:06.073Z", "changed": 0.0}, {"at": "2026-12-30T15:59:11.743Z", "changed": 0.0}, {"at": "2026-12-30T15:59:19.561Z", "changed": 0.0}, {"at": "2026-12-30T15:59:24.782Z", "changed": 0.0}, {"at": "2026-12-30T15:59:29.826Z", "changed": 0.0}, {"at": "2026-12-30T15:59:35.057Z", "changed": 5.133}, {"at": "2026-12-30T15:59:40.113Z", "changed": 100.0}, {"at": "2026-12-30T15:59:46.169Z", "changed": 100.0}, {"at": "2026-12-30T15:59:51.908Z", "changed": 100.0}, {"at": "2026-12-30T15:59:57.172Z", "changed": 100.0}], "changedAt": "2026-12-30T15:59:12.565497Z"}}], "released": [], "releasedAt": "2026-12-30T15:59:13.168753Z", "throughWave": 0, "observedSince": "2026-12-30T15:59:06.770606Z"}', '2026-12-30 16:00:02.582363+00');

INSERT INTO public.schema_compat (only_row, min_binary_schema) VALUES (true, 1);

INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (1, '9e5eab4deec9b7c238d5a92de224936da318bef26666b0b5b9757d75e67ef397', '2026-12-30 15:55:30.771465+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (2, '3d5f8e3d37e69ce0bbe5c41fc83d22aef356cf1e20add5a7e19581316439cd80', '2026-12-30 15:55:30.829549+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (3, 'c47beaf682725c628780e35af33d3487c942c2b5c1c990c5ec50d519f0386281', '2026-12-30 15:55:31.230959+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (4, '82a3a11565d78349e86dda4df8e484ac48e588bc53975ea35fccd3e91347508b', '2026-12-30 15:55:31.30978+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (5, '20349ff2e8ed94b3c0e6413abe902971c3f096b99ab59abf854a8ddea811be43', '2026-12-30 15:55:31.422347+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (6, '980f6a5c0b4c88fe6817afb054364f4c502e9efbf7fe3eb0975dc3f50d62c885', '2026-12-30 15:55:31.484132+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (7, '0161eda3f6239824c5b1a3f47432e57629857dcbfd2cc67858c84815ca50a3c7', '2026-12-30 15:55:31.536304+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (8, 'e44ccfba53106a43d051fe562905b5195e77528f61f82292f927cda8be4a0e34', '2026-12-30 15:55:31.603827+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (9, '6b7e7712a7bfe08397c9b30114cd556ee03f0370748decf381d6e377515bead6', '2026-12-30 15:55:31.655403+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (10, 'fdc431e52a5d7ae98e93db43ca7b8d71e2900706459c229d5ebbff6dde976bd7', '2026-12-30 15:55:31.719519+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (11, '32b520234df9ce60fe31a55d6196dae4c6cdfa629cec7d0f8bded9018e1301a0', '2026-12-30 15:55:31.762632+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (12, '59e1a691117112d9a11a9b38a594d68ff01ea5e626394001da4f126c469c27ee', '2026-12-30 15:55:31.838865+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (13, '91f37faa8e37cd2ee33fa6d83c1ad519cbf54ba6d2b52ae52c3317ba6aefb549', '2026-12-30 15:55:31.906423+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (14, '2f2c95afb5ceeab22137e8e92c6b3f8ce86f6b9b9788131a85fda9a1846bc7f7', '2026-12-30 15:55:32.03411+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (15, '04899ecd4f965fef243dfa3a15451774bc5a929bac901516b8ad25eeeccc46f6', '2026-12-30 15:55:32.082082+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (16, '78aecd213f6637b6763fa85cff4e273acabe0f26fce88922db9979614285053f', '2026-12-30 15:55:32.141096+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (17, 'e6c86fac25f34f35bf86e02e0ea3d484ec1f7e2f5ef36620b36b3d079a8e0581', '2026-12-30 15:55:32.221706+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (18, '744f0a21375093d78a45b5438a647053b701f855661bddf4517e138fb8e22fd1', '2026-12-30 15:55:32.291375+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (19, '18afcc4eb7428c20b400c98f1832f0b8a66cb805bc598b9ed0ff481e0eeb2377', '2026-12-30 15:55:32.321483+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (20, 'f5439a0a5dd1c6ea646514ee5d0a918030b3d9dfc3da83202216fb07317ff98f', '2026-12-30 15:55:32.428447+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (21, '5e0b39e68b7155d474d1b6e8a2b17033c31a7a195af3bfed64f907dd946aee28', '2026-12-30 15:55:32.465855+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (22, 'c93b548589de33a64f59c9c6dd7008671af8ec7fa657e241e97c73f79d0673ce', '2026-12-30 15:55:32.509946+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (23, '23887a6ea47ed6ee420583fc15ceaf6db08638087fe52a866cfdc95192318ab4', '2026-12-30 15:55:32.57091+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (24, '8b19b4057de7a134c8c1bd45ea77d599973d1e3aceca8f292fe50a5fcb13fbba', '2026-12-30 15:55:32.645193+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (25, 'cd47f42fe8063c74cae018a1070a8d58427f4e4a05ee8a27f0c04492a7415a2b', '2026-12-30 15:55:32.69981+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (26, '5ff01e659258e39d9404b673fa29c6662ef1dcd8ded6dacef7d6dcb83c293dcc', '2026-12-30 15:55:32.741558+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (27, '08a6903f6c40a754098008722c0d4fbf62eeff36a853efb8194d4d869524aa0c', '2026-12-30 15:55:32.809288+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (28, 'aebae61a06c90b05fa22d87ade6003864a030fd22f918a90d410546744370637', '2026-12-30 15:55:32.850918+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (29, '6b2f214f0c36dcef123853d2148c7e5a4a7c4efc9e04d63a47efdd03c5f1a889', '2026-12-30 15:55:32.929916+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (30, '6ed45e04b2a7cc5692d1dea55c1dc41fe856986124e56816dd56285b0da71fe1', '2026-12-30 15:55:32.97065+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (31, '404da1dbdc0a89d4f69ef8f9744239ceea51a7f73a5e70722acc17ac0ea3a9f6', '2026-12-30 15:55:33.001099+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (32, '3451d115fb827b9034411e292c430a82fca627bcb24b0a06acc2cb13250ac9b1', '2026-12-30 15:55:33.172292+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (33, 'e6996500bd8a15f15aeb5615aeb427483383880207121a9501c52fdd142fc4eb', '2026-12-30 15:55:33.30551+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (34, 'e377fa3a892ad2b4f17e027bff6c0986c39d3e755a54c5879dccdd0d41b37b77', '2026-12-30 15:55:33.401464+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (35, 'a71301af94f4f667522ea39f3cf9636cd1f2c8ec451bfc25f2eafcc22621481a', '2026-12-30 15:55:33.462692+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (36, 'd9a92ed8d3537954ea6fc6a1b51c25dc285c05b33afd375f9ba195fcf60d0067', '2026-12-30 15:55:33.522685+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (37, 'cac8953042e1c86b715145292d11c70d36ee54da7e8cb771cf367ffe72d3bcc7', '2026-12-30 15:55:33.549203+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (38, '64fa636cfdd84f64aeff5402753b223448833d5783c38e700fa51ed53506355d', '2026-12-30 15:55:33.714417+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (39, 'd051933b7caf7c0535ca280b5fcc9f6608880b874a03b513a12b74f1bf3769bb', '2026-12-30 15:55:33.759709+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (40, '21802e96de2f9ba68f020f93d300f982d70797c36d33083bb8c6b8a766131281', '2026-12-30 15:55:33.772747+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (41, 'e85ae846de0b6e32750948d455176a81655168ce6abd95bdef1d5c5421b9b69d', '2026-12-30 15:55:33.780984+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (42, 'a5a2d6ca294cd9d90a0f0daad9aa7d0825ff714b32e1c9f16fa82e3c20bd0487', '2026-12-30 15:55:33.797007+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (43, 'fa8a901f3fa9dec4112f7f0c487c396375336e7fb36ff85472a6f8fcd52b4909', '2026-12-30 15:55:33.840402+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (44, '2ea81d57663a3c672959f1584f903fcb59f1e8846de80ca1e4d19db1e4249483', '2026-12-30 15:55:33.863045+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (45, 'd45df6e18649966884b69418087e0a720907db569181d5915f2d8cb7e88a90fe', '2026-12-30 15:55:33.961429+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (46, '4c814a647dbbdf9290dc83bd410b660cbb031fc8e7dae63b79fcab547dbb6100', '2026-12-30 15:55:33.997242+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (47, 'cf47fb92cbd19f17b7510add048d5497bfffec2bbaa8bd056d2ad48d2c9b19e9', '2026-12-30 15:55:34.033862+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (48, '96339be2daa78f77e0714324d952584ea84481ad651eb2318ea43db1b84c4612', '2026-12-30 15:55:34.075169+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (49, '434cd9360cdff16dbd16a81e1965a25516908a2afbee27aa95b8cac84d9144d0', '2026-12-30 15:55:34.111724+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (50, '6d42e983380164f24b583e53d4697056605ff90a16af69b1df14eb781a6ced26', '2026-12-30 15:55:34.144999+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (51, '0f412fe269bde06c757bd56104c9b5b3c550d5c78282b05b80bc36196e49dbe4', '2026-12-30 15:55:34.16921+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (52, 'eb9c9c9b37e6f14d8640b1ef8697ede52d8dbbe19dbfb844ec6091978ec7c755', '2026-12-30 15:55:34.1932+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (53, '006de6c50229a575d285f5362c9622167c364cdc42d1ff36075e20cd690ae749', '2026-12-30 15:55:34.215079+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (54, '995ebf6d86e1fc4a3a25058e5b4009b598ae4c9faa888b97734e1faea2935834', '2026-12-30 15:55:34.302478+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (55, '5ff2c77f7f413112025c9d980677ffaa35868d69970fe7d58676d478291104be', '2026-12-30 15:55:34.326574+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (56, 'd494e692079fd5758e5df8f4e88249f246d104407de1edc7c6e5eb5c5a67c0d2', '2026-12-30 15:55:34.398568+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (57, '2faa05c6c43d279e3b469a745ee8d857bf6f96b6dd364f3d0a04e467cf4a4718', '2026-12-30 15:55:34.423909+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (58, 'e61d49343e09184de7de9043cdca72216764b329f97860abde2e2edeaa05774b', '2026-12-30 15:55:34.46228+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (59, 'a890e4beb8618194328a71a9308ae658aa76f4591a027591ff39e9042c62dd62', '2026-12-30 15:55:34.494326+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (60, '86fd9afb3bb4392ebb6b6210b115c3257517c991e44b5804848e20720bb1cd61', '2026-12-30 15:55:34.56713+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (61, '19cfc4ef5200bd08693cd388851d2226272040520f98fbfac29718d60ba7d556', '2026-12-30 15:55:34.599004+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (62, 'b932fb9ee0fb7a8281e4cfd35c35d7ffadaa6ba89ae48d1a46f020b1d45ec6d6', '2026-12-30 15:55:34.629615+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (63, '3d76526a54e071a261f110782dad676c278be3682d2c25aae53c66de82f87485', '2026-12-30 15:55:34.6495+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (64, '78b6d201aa71b8309f5ce50c93250f27141ecb8ee9651a158f29f0c382f46bba', '2026-12-30 15:55:34.658018+00');

INSERT INTO public.temporary_changes (id, agent_id, fleet, kind, pipeline, before_processors, max_records, one_in, actor, actor_name, base_config_hash, token_hash, created_at, ends_at, state, outcome, message, finished_at, records, bytes, on_host, removal_forced, removal_waits_for, removal_started_at, removed_at) VALUES ('01a2c7ab-4035-78a9-8819-e01eb6a054ae', '01a2c7aa-76aa-7738-8df0-7b8e7cb87f83', 'lab', 'tap', 'logs', false, 2, 1, 'token:01a2c7aa-03f8-7653-849f-11ca2a96d3be', 'bootstrap admin', '95eb90ff6cefd83e1ed55f89d822f902922b40d9cc7dc4507f31bdbcd0ae2a90', 'cf0ac3abc69c152b4de0307b6cbfc9ca92f05c3cfd44d03f02e1e40c7adb5d5f', '2026-12-30 15:56:58.80575+00', '2026-12-30 15:57:58.80575+00', 'ended', 'limit', 'the limit of 2 records was reached', '2026-12-30 15:57:00.732621+00', 2, 486, false, false, '', '2026-12-30 15:57:01.034591+00', '2026-12-30 15:57:02.466411+00');

INSERT INTO public.troubled_collectors (agent_id, state, cause, fleet, host_name) VALUES ('01a2c7aa-7ee1-7de0-9047-775be6fa0070', 'offline', '', '', 'revoked-1');
INSERT INTO public.troubled_collectors (agent_id, state, cause, fleet, host_name) VALUES ('01a2c7aa-7bf8-7487-822b-73e1533eb4ca', 'offline', '', 'payments', 'payments-1');
INSERT INTO public.troubled_collectors (agent_id, state, cause, fleet, host_name) VALUES ('01a2c7aa-78a5-7da5-87b0-76b2fbc9b253', 'offline', '', 'retail', 'retail-1');
INSERT INTO public.troubled_collectors (agent_id, state, cause, fleet, host_name) VALUES ('01a2c7aa-77e7-7c9f-9583-748853907cdc', 'offline', '', 'production', 'production-1');
INSERT INTO public.troubled_collectors (agent_id, state, cause, fleet, host_name) VALUES ('01a2c7aa-775e-7276-908f-04c150415d73', 'offline', '', 'qa', 'qa-1');
INSERT INTO public.troubled_collectors (agent_id, state, cause, fleet, host_name) VALUES ('01a2c7aa-7de5-7a1b-bd55-c53ad263a864', 'offline', '', 'payments', 'payments-2');
INSERT INTO public.troubled_collectors (agent_id, state, cause, fleet, host_name) VALUES ('01a2c7aa-6fbe-7112-b958-cf0fae796c1c', 'offline', '', 'staging', 'staging-1');
INSERT INTO public.troubled_collectors (agent_id, state, cause, fleet, host_name) VALUES ('01a2c7aa-76aa-7738-8df0-7b8e7cb87f83', 'offline', '', 'lab', 'lab-1');
INSERT INTO public.troubled_collectors (agent_id, state, cause, fleet, host_name) VALUES ('01a2c7aa-7a32-7591-8f35-de1e20d7cebb', 'offline', '', 'warehouses', 'warehouses-1');
INSERT INTO public.troubled_collectors (agent_id, state, cause, fleet, host_name) VALUES ('01a2c7aa-7923-70a5-ab15-f6e500f929b5', 'offline', '', 'offices', 'offices-1');

SELECT pg_catalog.setval('public.agent_events_id_seq', 68, true);

SELECT pg_catalog.setval('public.audit_events_id_seq', 40, true);

SELECT pg_catalog.setval('public.gitops_syncs_id_seq', 8, true);

SELECT pg_catalog.setval('public.rollout_events_id_seq', 54, true);

ALTER TABLE ONLY public.agent_components
    ADD CONSTRAINT agent_components_pkey PRIMARY KEY (agent_id);

ALTER TABLE ONLY public.agent_dropping
    ADD CONSTRAINT agent_dropping_pkey PRIMARY KEY (agent_id);

ALTER TABLE ONLY public.agent_events
    ADD CONSTRAINT agent_events_pkey PRIMARY KEY (id);

ALTER TABLE ONLY public.agent_flows
    ADD CONSTRAINT agent_flows_pkey PRIMARY KEY (agent_id);

ALTER TABLE ONLY public.agent_listing
    ADD CONSTRAINT agent_listing_pkey PRIMARY KEY (agent_id);

ALTER TABLE ONLY public.agent_logs
    ADD CONSTRAINT agent_logs_pkey PRIMARY KEY (agent_id, fingerprint);

ALTER TABLE public.agents
    ADD CONSTRAINT agents_known_words CHECK (public.agent_words_are_known(kind, transport, disconnect_cause, remote_config_status, config_proof)) NOT VALID;

ALTER TABLE ONLY public.agents
    ADD CONSTRAINT agents_pkey PRIMARY KEY (id);

ALTER TABLE ONLY public.api_tokens
    ADD CONSTRAINT api_tokens_pkey PRIMARY KEY (id);

ALTER TABLE ONLY public.api_tokens
    ADD CONSTRAINT api_tokens_token_hash_key UNIQUE (token_hash);

ALTER TABLE ONLY public.artifacts
    ADD CONSTRAINT artifacts_distribution_version_os_arch_key UNIQUE (distribution, version, os, arch);

ALTER TABLE ONLY public.artifacts
    ADD CONSTRAINT artifacts_pkey PRIMARY KEY (id);

ALTER TABLE ONLY public.audit_chain
    ADD CONSTRAINT audit_chain_pkey PRIMARY KEY (only_row);

ALTER TABLE ONLY public.audit_events
    ADD CONSTRAINT audit_events_pkey PRIMARY KEY (id);

ALTER TABLE ONLY public.component_sets
    ADD CONSTRAINT component_sets_pkey PRIMARY KEY (hash);

ALTER TABLE ONLY public.effective_configs
    ADD CONSTRAINT effective_configs_pkey PRIMARY KEY (hash);

ALTER TABLE ONLY public.enrolled_hosts
    ADD CONSTRAINT enrolled_hosts_pkey PRIMARY KEY (id);

ALTER TABLE ONLY public.enrollment_tokens
    ADD CONSTRAINT enrollment_tokens_pkey PRIMARY KEY (id);

ALTER TABLE ONLY public.enrollment_tokens
    ADD CONSTRAINT enrollment_tokens_token_hash_key UNIQUE (token_hash);

ALTER TABLE ONLY public.enrollment_version
    ADD CONSTRAINT enrollment_version_pkey PRIMARY KEY (id);

ALTER TABLE ONLY public.fleet_baselines
    ADD CONSTRAINT fleet_baselines_pkey PRIMARY KEY (fleet);

ALTER TABLE ONLY public.fleet_flow_series
    ADD CONSTRAINT fleet_flow_series_pkey PRIMARY KEY (step_seconds, fleet, at);

ALTER TABLE ONLY public.fleet_flows
    ADD CONSTRAINT fleet_flows_pkey PRIMARY KEY (fleet);

ALTER TABLE ONLY public.fleet_pins
    ADD CONSTRAINT fleet_pins_pkey PRIMARY KEY (fleet);

ALTER TABLE ONLY public.fleet_promotions
    ADD CONSTRAINT fleet_promotions_pkey PRIMARY KEY (fleet);

ALTER TABLE ONLY public.fleet_revisions
    ADD CONSTRAINT fleet_revisions_pkey PRIMARY KEY (fleet, "position");

ALTER TABLE ONLY public.fleet_version_selections
    ADD CONSTRAINT fleet_version_selections_pkey PRIMARY KEY (fleet);

ALTER TABLE ONLY public.gitops_commits
    ADD CONSTRAINT gitops_commits_pkey PRIMARY KEY (revision);

ALTER TABLE ONLY public.gitops_files
    ADD CONSTRAINT gitops_files_pkey PRIMARY KEY (path);

ALTER TABLE ONLY public.gitops_objects
    ADD CONSTRAINT gitops_objects_pkey PRIMARY KEY (kind, name);

ALTER TABLE ONLY public.gitops_status
    ADD CONSTRAINT gitops_status_pkey PRIMARY KEY (only_row);

ALTER TABLE ONLY public.gitops_syncs
    ADD CONSTRAINT gitops_syncs_pkey PRIMARY KEY (id);

ALTER TABLE ONLY public.host_package_offers
    ADD CONSTRAINT host_package_offers_pkey PRIMARY KEY (agent_id);

ALTER TABLE ONLY public.kept_files
    ADD CONSTRAINT kept_files_pkey PRIMARY KEY (hash);

ALTER TABLE ONLY public.kept_revisions
    ADD CONSTRAINT kept_revisions_pkey PRIMARY KEY (revision);

ALTER TABLE ONLY public.kv
    ADD CONSTRAINT kv_pkey PRIMARY KEY (key);

ALTER TABLE ONLY public.online_agents
    ADD CONSTRAINT online_agents_pkey PRIMARY KEY (agent_id);

ALTER TABLE ONLY public.package_offers
    ADD CONSTRAINT package_offers_pkey PRIMARY KEY (agent_id, name);

ALTER TABLE ONLY public.releases
    ADD CONSTRAINT releases_pkey PRIMARY KEY (distribution, version);

ALTER TABLE ONLY public.rendered_configs
    ADD CONSTRAINT rendered_configs_pkey PRIMARY KEY (hash);

ALTER TABLE ONLY public.replicas
    ADD CONSTRAINT replicas_pkey PRIMARY KEY (id);

ALTER TABLE ONLY public.rollout_configs
    ADD CONSTRAINT rollout_configs_pkey PRIMARY KEY (hash, rollout_id);

ALTER TABLE ONLY public.rollout_counts
    ADD CONSTRAINT rollout_counts_pkey PRIMARY KEY (rollout_id, wave, status);

ALTER TABLE ONLY public.rollout_events
    ADD CONSTRAINT rollout_events_pkey PRIMARY KEY (id);

ALTER TABLE ONLY public.rollout_flows
    ADD CONSTRAINT rollout_flows_pkey PRIMARY KEY (rollout_id, agent_id);

ALTER TABLE ONLY public.rollout_news
    ADD CONSTRAINT rollout_news_pkey PRIMARY KEY (agent_id, rollout_id);

ALTER TABLE ONLY public.rollout_targets
    ADD CONSTRAINT rollout_targets_pkey PRIMARY KEY (rollout_id, agent_id);

ALTER TABLE ONLY public.rollout_waves
    ADD CONSTRAINT rollout_waves_pkey PRIMARY KEY (rollout_id, wave);

ALTER TABLE ONLY public.rollouts
    ADD CONSTRAINT rollouts_pkey PRIMARY KEY (id);

ALTER TABLE ONLY public.saved_filters
    ADD CONSTRAINT saved_filters_owner_page_name_key UNIQUE (owner, page, name);

ALTER TABLE ONLY public.saved_filters
    ADD CONSTRAINT saved_filters_pkey PRIMARY KEY (id);

ALTER TABLE ONLY public.schema_compat
    ADD CONSTRAINT schema_compat_pkey PRIMARY KEY (only_row);

ALTER TABLE ONLY public.schema_migrations
    ADD CONSTRAINT schema_migrations_pkey PRIMARY KEY (version);

ALTER TABLE ONLY public.sessions
    ADD CONSTRAINT sessions_id_key UNIQUE (id);

ALTER TABLE ONLY public.sessions
    ADD CONSTRAINT sessions_pkey PRIMARY KEY (token_hash);

ALTER TABLE ONLY public.temporary_change_configs
    ADD CONSTRAINT temporary_change_configs_pkey PRIMARY KEY (change_id);

ALTER TABLE ONLY public.temporary_change_records
    ADD CONSTRAINT temporary_change_records_pkey PRIMARY KEY (change_id, sequence);

ALTER TABLE ONLY public.temporary_changes
    ADD CONSTRAINT temporary_changes_pkey PRIMARY KEY (id);

ALTER TABLE ONLY public.temporary_changes
    ADD CONSTRAINT temporary_changes_token_hash_key UNIQUE (token_hash);

ALTER TABLE ONLY public.troubled_collectors
    ADD CONSTRAINT troubled_collectors_pkey PRIMARY KEY (agent_id);

ALTER TABLE ONLY public.users
    ADD CONSTRAINT users_pkey PRIMARY KEY (id);

ALTER TABLE ONLY public.users
    ADD CONSTRAINT users_provider_subject_key UNIQUE (provider, subject);

CREATE INDEX agent_components_alike ON public.agent_components USING btree (fleet, hashtext(components), agent_id);
ALTER INDEX public.agent_components_alike ALTER COLUMN 2 SET STATISTICS 20;

CREATE INDEX agent_events_agent_at ON public.agent_events USING btree (agent_id, at DESC, id DESC);

CREATE INDEX agent_events_at ON public.agent_events USING btree (at);

CREATE INDEX agent_listing_attributes ON public.agent_listing USING gin (attribute_hashes, labels jsonb_path_ops);

CREATE INDEX agent_listing_host_name ON public.agent_listing USING btree (lower(host_name), agent_id);
ALTER INDEX public.agent_listing_host_name ALTER COLUMN 1 SET STATISTICS 20;

CREATE INDEX agents_bridges ON public.agents USING btree (fleet_name) WHERE (kind = 'bridge'::text);

CREATE INDEX agents_components ON public.agents USING btree (components_hash);

CREATE INDEX agents_conflicts ON public.agents USING btree (conflict_at) WHERE (conflict_at IS NOT NULL);

CREATE INDEX agents_effective_config ON public.agents USING btree (effective_config_hash);

CREATE INDEX agents_fleet ON public.agents USING btree (fleet_name);

CREATE INDEX agents_fleet_target ON public.agents USING btree (fleet_name, target_version) WHERE (kind = 'collector'::text);

CREATE INDEX agents_host_name ON public.agents USING btree (host_name, id);

CREATE INDEX agents_linked_collector ON public.agents USING btree (linked_collector) WHERE (linked_collector IS NOT NULL);

CREATE INDEX agents_named_collector ON public.agents USING btree (lower("left"(COALESCE((identifying ->> 'dev.myriarch.collector.instance_uid'::text), (non_identifying ->> 'dev.myriarch.collector.instance_uid'::text)), 64))) WHERE (kind = 'updater'::text);
ALTER INDEX public.agents_named_collector ALTER COLUMN 1 SET STATISTICS 20;

CREATE INDEX agents_offline ON public.agents USING btree (fleet_name) WHERE (NOT online);

CREATE INDEX agents_offline_read_only ON public.agents USING btree (host_name) WHERE ((kind = 'read_only_collector'::text) AND (NOT online));

CREATE INDEX agents_open_configs ON public.agents USING btree (fleet_name) WHERE ((assigned_config_hash IS NOT NULL) AND (fleet_name IS NOT NULL) AND (assigned_config_hash IS DISTINCT FROM desired_config_hash));

CREATE INDEX agents_open_versions ON public.agents USING btree (fleet_name) WHERE ((kind = 'collector'::text) AND (target_version IS NOT NULL) AND (version <> target_version));

CREATE INDEX agents_relays ON public.agents USING btree (id) WHERE ((kind = 'updater'::text) AND ((non_identifying ->> 'dev.myriarch.relay.url'::text) <> ''::text));

CREATE INDEX agents_replica ON public.agents USING btree (replica) WHERE online;

CREATE INDEX agents_restart_requested ON public.agents USING btree (restart_requested_at) WHERE (restart_requested_at IS NOT NULL);

CREATE INDEX audit_events_action ON public.audit_events USING btree (action text_pattern_ops, id DESC);

CREATE INDEX audit_events_actor ON public.audit_events USING btree (actor, id DESC);

CREATE INDEX audit_events_at ON public.audit_events USING btree (at DESC, id DESC);

CREATE UNIQUE INDEX audit_events_position ON public.audit_events USING btree ("position");

CREATE INDEX audit_events_target ON public.audit_events USING btree (target_type, "left"(target_id, 64), id DESC);

CREATE INDEX audit_events_unchained ON public.audit_events USING btree (id) WHERE ("position" IS NULL);

CREATE INDEX effective_configs_used ON public.effective_configs USING btree (used_at);

CREATE INDEX enrolled_hosts_collector ON public.enrolled_hosts USING btree (collector_id);

CREATE INDEX enrolled_hosts_updater ON public.enrolled_hosts USING btree (updater_id);

CREATE INDEX enrollment_tokens_host ON public.enrollment_tokens USING btree (host_id);

CREATE INDEX enrollment_tokens_parent ON public.enrollment_tokens USING btree (parent_id, host_id) WHERE ((parent_id IS NOT NULL) AND (revoked_at IS NULL));

CREATE INDEX enrollment_tokens_shared ON public.enrollment_tokens USING btree (created_at) WHERE (parent_id IS NULL);

CREATE INDEX enrollment_tokens_unused ON public.enrollment_tokens USING btree (parent_id) WHERE ((parent_id IS NOT NULL) AND (revoked_at IS NULL) AND (last_used_at IS NULL));

CREATE INDEX enrollment_tokens_version ON public.enrollment_tokens USING btree (version);

CREATE INDEX fleet_flow_series_at ON public.fleet_flow_series USING btree (step_seconds, at);

CREATE INDEX gitops_syncs_at ON public.gitops_syncs USING btree (at);

CREATE INDEX gitops_syncs_revision ON public.gitops_syncs USING btree (revision, id);

CREATE INDEX host_package_offers_artifact ON public.host_package_offers USING btree (artifact_id);

CREATE INDEX kv_expires ON public.kv USING btree (expires_at) WHERE (expires_at IS NOT NULL);

CREATE INDEX package_offers_artifact ON public.package_offers USING btree (artifact_id);

CREATE INDEX releases_order ON public.releases USING btree (distribution, version_major DESC, version_minor DESC, version_patch DESC, prerelease);

CREATE INDEX rendered_configs_used ON public.rendered_configs USING btree (used_at);

CREATE INDEX rollout_configs_rollout ON public.rollout_configs USING btree (rollout_id);

CREATE INDEX rollout_events_rollout ON public.rollout_events USING btree (rollout_id, id DESC);

CREATE INDEX rollout_news_since ON public.rollout_news USING btree (changed_in);

CREATE INDEX rollout_targets_agent ON public.rollout_targets USING btree (agent_id, created_at DESC);

CREATE INDEX rollout_targets_order ON public.rollout_targets USING btree (rollout_id, wave, host_name, agent_id);

CREATE INDEX rollout_targets_under_way ON public.rollout_targets USING btree (rollout_id, status) WHERE ((status = ANY (ARRAY['in_progress'::text, 'verifying'::text])) OR (num_nulls((observations ->> 'asked'::text)) = 0));

CREATE INDEX rollouts_created ON public.rollouts USING btree (created_at DESC, id DESC);

CREATE INDEX rollouts_finished ON public.rollouts USING btree (finished_at) WHERE (finished_at IS NOT NULL);

CREATE INDEX rollouts_fleet ON public.rollouts USING btree (fleet, created_at DESC, id DESC);

CREATE UNIQUE INDEX rollouts_live ON public.rollouts USING btree (fleet, kind) WHERE (status = ANY (ARRAY['pending'::text, 'running'::text, 'waiting_approval'::text, 'paused'::text, 'failed'::text, 'rolling_back'::text]));

CREATE INDEX rollouts_unrecorded ON public.rollouts USING btree (created_at) WHERE ((kind = 'config'::text) AND (purpose <> 'restart'::text) AND (recorded_at IS DISTINCT FROM updated_at));

CREATE INDEX rollouts_watched ON public.rollouts USING btree (finished_at) WHERE (status = 'completed'::text);

CREATE UNIQUE INDEX saved_filters_preferred ON public.saved_filters USING btree (owner) WHERE preferred;

CREATE INDEX saved_filters_shared ON public.saved_filters USING btree (name) WHERE shared;

CREATE INDEX sessions_expires ON public.sessions USING btree (expires_at);

CREATE INDEX sessions_user ON public.sessions USING btree (user_id);

CREATE INDEX temporary_changes_agent ON public.temporary_changes USING btree (agent_id);

CREATE INDEX troubled_collectors_alike ON public.troubled_collectors USING btree (state, hashtext(cause), lower(host_name), agent_id);
ALTER INDEX public.troubled_collectors_alike ALTER COLUMN 2 SET STATISTICS 20;
ALTER INDEX public.troubled_collectors_alike ALTER COLUMN 3 SET STATISTICS 20;

CREATE INDEX troubled_collectors_order ON public.troubled_collectors USING btree (state, lower(host_name), agent_id);
ALTER INDEX public.troubled_collectors_order ALTER COLUMN 2 SET STATISTICS 20;

CREATE TRIGGER agent_components_note AFTER INSERT OR DELETE OR UPDATE OF fleet_name, assigned_config_hash ON public.agents FOR EACH ROW EXECUTE FUNCTION public.agent_components_note();

CREATE TRIGGER agent_counts_clear AFTER TRUNCATE ON public.agent_listing FOR EACH STATEMENT EXECUTE FUNCTION public.agent_counts_clear();

CREATE TRIGGER agent_counts_number AFTER INSERT OR DELETE ON public.agent_listing FOR EACH ROW EXECUTE FUNCTION public.agent_counts_note();

CREATE TRIGGER agent_listing_add AFTER INSERT ON public.agents FOR EACH ROW EXECUTE FUNCTION public.agent_listing_add();

CREATE TRIGGER agent_listing_description AFTER UPDATE OF identifying, non_identifying, labels, host_name, kind, version, os_type ON public.agents FOR EACH ROW WHEN (((old.identifying IS DISTINCT FROM new.identifying) OR (old.non_identifying IS DISTINCT FROM new.non_identifying) OR (old.labels IS DISTINCT FROM new.labels) OR (old.host_name IS DISTINCT FROM new.host_name) OR (old.kind IS DISTINCT FROM new.kind) OR (old.version IS DISTINCT FROM new.version) OR (old.os_type IS DISTINCT FROM new.os_type))) EXECUTE FUNCTION public.agent_listing_description();

CREATE TRIGGER agent_listing_flow AFTER INSERT OR DELETE OR UPDATE ON public.agent_dropping FOR EACH ROW EXECUTE FUNCTION public.agent_listing_flow();

CREATE TRIGGER agent_listing_follow AFTER UPDATE ON public.agent_listing REFERENCING OLD TABLE AS was NEW TABLE AS becomes FOR EACH STATEMENT EXECUTE FUNCTION public.agent_listing_follow();

CREATE TRIGGER agent_listing_offline_health BEFORE INSERT OR UPDATE OF status, health ON public.agent_listing FOR EACH ROW WHEN (((new.status = 'offline'::text) AND (new.health <> 'unknown'::text))) EXECUTE FUNCTION public.agent_listing_offline_health();

CREATE TRIGGER agent_listing_standing BEFORE INSERT OR UPDATE ON public.agent_listing FOR EACH ROW EXECUTE FUNCTION public.agent_listing_standing();

CREATE TRIGGER agent_listing_target AFTER UPDATE OF version, target_version ON public.agents FOR EACH ROW WHEN (((NOT (old.version IS DISTINCT FROM old.target_version)) <> (NOT (new.version IS DISTINCT FROM new.target_version)))) EXECUTE FUNCTION public.agent_listing_target();

CREATE TRIGGER agent_listing_updater AFTER UPDATE OF linked_collector, update_state, health_cause ON public.agents FOR EACH ROW WHEN (((old.linked_collector IS DISTINCT FROM new.linked_collector) OR ((new.linked_collector IS NOT NULL) AND ((old.update_state <> new.update_state) OR (old.health_cause <> new.health_cause))))) EXECUTE FUNCTION public.agent_listing_updater();

CREATE TRIGGER agent_listing_updater_gone AFTER DELETE ON public.agents FOR EACH ROW WHEN ((old.linked_collector IS NOT NULL)) EXECUTE FUNCTION public.agent_listing_updater();

CREATE TRIGGER agent_tallies_clear AFTER TRUNCATE ON public.agents FOR EACH STATEMENT EXECUTE FUNCTION public.agent_tallies_clear();

CREATE TRIGGER agent_tallies_note AFTER INSERT OR DELETE OR UPDATE OF kind, credential, fleet_name, version, os_type, identifying, non_identifying ON public.agents FOR EACH ROW EXECUTE FUNCTION public.agent_tallies_note();

CREATE TRIGGER agents_changed AFTER UPDATE OF fleet_name, online, connected_at, disconnected_at, disconnect_cause, assigned_config_hash, desired_config_hash, failed_config_hash, assignment_error, version, remote_config_hash, remote_config_status, remote_config_error, remote_config_at, healthy, health, health_at, config_proof, config_proof_offer, config_proof_report, config_proof_paths, effective_config_hash, identifying, non_identifying, labels, config_cause, health_cause ON public.agents FOR EACH ROW EXECUTE FUNCTION public.agents_changed();

CREATE TRIGGER agents_end_links AFTER UPDATE OF credential ON public.agents FOR EACH ROW WHEN ((old.credential <> new.credential)) EXECUTE FUNCTION public.agents_end_links();

CREATE TRIGGER agents_follow AFTER UPDATE ON public.agents REFERENCING NEW TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION public.agents_follow();

CREATE TRIGGER audit_chain_writer BEFORE UPDATE ON public.audit_chain FOR EACH ROW EXECUTE FUNCTION public.note_audit_chain_writer();

CREATE TRIGGER enrollment_version_next BEFORE INSERT OR UPDATE OF revoked_at, fleet ON public.enrollment_tokens FOR EACH STATEMENT EXECUTE FUNCTION public.enrollment_version_next();

CREATE TRIGGER enrollment_version_stamp BEFORE INSERT OR UPDATE OF revoked_at, fleet ON public.enrollment_tokens FOR EACH ROW EXECUTE FUNCTION public.enrollment_version_stamp();

CREATE TRIGGER host_credentials_revoke AFTER UPDATE OF revoked_at ON public.enrollment_tokens FOR EACH ROW WHEN (((new.parent_id IS NULL) AND (new.revoked_at IS NOT NULL))) EXECUTE FUNCTION public.host_credentials_revoke();

CREATE TRIGGER online_agents_note AFTER INSERT OR UPDATE OF online ON public.agents FOR EACH ROW EXECUTE FUNCTION public.online_agents_note();

CREATE TRIGGER rollout_configs_add AFTER INSERT ON public.rollout_targets REFERENCING NEW TABLE AS added FOR EACH STATEMENT EXECUTE FUNCTION public.rollout_configs_add();

CREATE TRIGGER rollout_configs_change AFTER UPDATE OF from_ref, to_ref ON public.rollout_targets FOR EACH ROW WHEN (((new.from_ref <> old.from_ref) OR (new.to_ref <> old.to_ref))) EXECUTE FUNCTION public.rollout_configs_change();

CREATE TRIGGER rollout_counts_added AFTER INSERT ON public.rollout_targets REFERENCING NEW TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION public.rollout_counts_note('1');

CREATE TRIGGER rollout_counts_after AFTER UPDATE ON public.rollout_targets REFERENCING NEW TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION public.rollout_counts_note('1');

CREATE TRIGGER rollout_counts_before AFTER UPDATE ON public.rollout_targets REFERENCING OLD TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION public.rollout_counts_note('-1');

CREATE TRIGGER rollout_counts_removed AFTER DELETE ON public.rollout_targets REFERENCING OLD TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION public.rollout_counts_note('-1');

CREATE TRIGGER rollout_news_forget AFTER UPDATE OF finished_at ON public.rollouts FOR EACH ROW WHEN ((new.finished_at IS NOT NULL)) EXECUTE FUNCTION public.rollout_news_forget();

CREATE TRIGGER rollout_news_note AFTER DELETE ON public.agents FOR EACH ROW EXECUTE FUNCTION public.rollout_news_note();

CREATE TRIGGER rollout_news_of_deleted_updater AFTER DELETE ON public.agents FOR EACH ROW WHEN ((old.linked_collector IS NOT NULL)) EXECUTE FUNCTION public.rollout_news_of_updater();

CREATE TRIGGER rollout_news_of_updater AFTER UPDATE OF linked_collector, connected_at, online, health, package_statuses, packages_hash, packages_at, non_identifying ON public.agents FOR EACH ROW WHEN (((old.linked_collector IS NOT NULL) OR (new.linked_collector IS NOT NULL))) EXECUTE FUNCTION public.rollout_news_of_updater();

CREATE TRIGGER troubled_collectors_note AFTER INSERT OR DELETE ON public.agent_listing FOR EACH ROW EXECUTE FUNCTION public.troubled_collectors_note();

ALTER TABLE ONLY public.agent_dropping
    ADD CONSTRAINT agent_dropping_agent_id_fkey FOREIGN KEY (agent_id) REFERENCES public.agent_flows(agent_id) ON DELETE CASCADE;

ALTER TABLE ONLY public.agent_events
    ADD CONSTRAINT agent_events_agent_id_fkey FOREIGN KEY (agent_id) REFERENCES public.agents(id) ON DELETE CASCADE;

ALTER TABLE ONLY public.agent_flows
    ADD CONSTRAINT agent_flows_agent_id_fkey FOREIGN KEY (agent_id) REFERENCES public.agents(id) ON DELETE CASCADE;

ALTER TABLE ONLY public.agent_listing
    ADD CONSTRAINT agent_listing_agent_id_fkey FOREIGN KEY (agent_id) REFERENCES public.agents(id) ON DELETE CASCADE;

ALTER TABLE ONLY public.agent_logs
    ADD CONSTRAINT agent_logs_agent_id_fkey FOREIGN KEY (agent_id) REFERENCES public.agent_flows(agent_id) ON DELETE CASCADE;

ALTER TABLE ONLY public.agents
    ADD CONSTRAINT agents_linked_collector_fkey FOREIGN KEY (linked_collector) REFERENCES public.agents(id) ON DELETE SET NULL;

ALTER TABLE ONLY public.host_package_offers
    ADD CONSTRAINT host_package_offers_agent_id_fkey FOREIGN KEY (agent_id) REFERENCES public.agents(id) ON DELETE CASCADE;

ALTER TABLE ONLY public.host_package_offers
    ADD CONSTRAINT host_package_offers_artifact_id_fkey FOREIGN KEY (artifact_id) REFERENCES public.artifacts(id) ON DELETE CASCADE;

ALTER TABLE ONLY public.online_agents
    ADD CONSTRAINT online_agents_agent_id_fkey FOREIGN KEY (agent_id) REFERENCES public.agents(id) ON DELETE CASCADE;

ALTER TABLE ONLY public.package_offers
    ADD CONSTRAINT package_offers_agent_id_fkey FOREIGN KEY (agent_id) REFERENCES public.agents(id) ON DELETE CASCADE;

ALTER TABLE ONLY public.package_offers
    ADD CONSTRAINT package_offers_artifact_id_fkey FOREIGN KEY (artifact_id) REFERENCES public.artifacts(id);

ALTER TABLE ONLY public.rollout_configs
    ADD CONSTRAINT rollout_configs_rollout_id_fkey FOREIGN KEY (rollout_id) REFERENCES public.rollouts(id) ON DELETE CASCADE;

ALTER TABLE ONLY public.rollout_counts
    ADD CONSTRAINT rollout_counts_rollout_id_fkey FOREIGN KEY (rollout_id) REFERENCES public.rollouts(id) ON DELETE CASCADE;

ALTER TABLE ONLY public.rollout_events
    ADD CONSTRAINT rollout_events_rollout_id_fkey FOREIGN KEY (rollout_id) REFERENCES public.rollouts(id) ON DELETE CASCADE;

ALTER TABLE ONLY public.rollout_flows
    ADD CONSTRAINT rollout_flows_rollout_id_fkey FOREIGN KEY (rollout_id) REFERENCES public.rollouts(id) ON DELETE CASCADE;

ALTER TABLE ONLY public.rollout_targets
    ADD CONSTRAINT rollout_targets_rollout_id_fkey FOREIGN KEY (rollout_id) REFERENCES public.rollouts(id) ON DELETE CASCADE;

ALTER TABLE ONLY public.rollout_waves
    ADD CONSTRAINT rollout_waves_rollout_id_fkey FOREIGN KEY (rollout_id) REFERENCES public.rollouts(id) ON DELETE CASCADE;

ALTER TABLE ONLY public.sessions
    ADD CONSTRAINT sessions_user_id_fkey FOREIGN KEY (user_id) REFERENCES public.users(id) ON DELETE CASCADE;

ALTER TABLE ONLY public.temporary_change_configs
    ADD CONSTRAINT temporary_change_configs_change_id_fkey FOREIGN KEY (change_id) REFERENCES public.temporary_changes(id) ON DELETE CASCADE;

ALTER TABLE ONLY public.temporary_change_records
    ADD CONSTRAINT temporary_change_records_change_id_fkey FOREIGN KEY (change_id) REFERENCES public.temporary_changes(id) ON DELETE CASCADE;

ALTER TABLE ONLY public.temporary_changes
    ADD CONSTRAINT temporary_changes_agent_id_fkey FOREIGN KEY (agent_id) REFERENCES public.agents(id) ON DELETE CASCADE;

