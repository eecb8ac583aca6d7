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
    reason text NOT NULL,
    is_silent boolean DEFAULT false NOT NULL
);

CREATE FUNCTION public.agent_flow_cause(dropping public.agent_dropping) RETURNS text
    LANGUAGE sql IMMUTABLE
    AS $$
  SELECT dropping.component_id || ': ' || CASE dropping.reason
    WHEN 'export_failed' THEN CASE WHEN dropping.is_silent
      THEN dropping.signal || ' are lost without an error; check the disk of its queue'
      ELSE 'exports of ' || dropping.signal || ' are failing' END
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

CREATE FUNCTION public.agent_listing_standing_revoked() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
BEGIN
  NEW.state := 'offline';
  NEW.cause := 'revoked';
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
    temporary_change uuid,
    offer_restored_at timestamp with time zone,
    resume_connection uuid,
    resume_sequence bigint,
    resume_fingerprint text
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
ALTER TABLE ONLY public.agents ALTER COLUMN offer_restored_at SET STATISTICS 20;
ALTER TABLE ONLY public.agents ALTER COLUMN resume_connection SET STATISTICS 0;
ALTER TABLE ONLY public.agents ALTER COLUMN resume_sequence SET STATISTICS 0;
ALTER TABLE ONLY public.agents ALTER COLUMN resume_fingerprint SET STATISTICS 0;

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
      CASE WHEN offer_restored_at IS NOT NULL AND remote_config_hash <> desired_config_hash THEN 'differs'
      ELSE agent_config_proof(config_proof, config_proof_offer, config_proof_report, desired_config_hash,
        effective_config_hash) END AS config_proof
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

CREATE FUNCTION public.enrolled_hosts_note() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO '$user', 'public'
    SET enable_seqscan TO 'off'
    AS $$
BEGIN
  UPDATE enrolled_hosts SET host_name = OLD.host_name, deleted_agent_seen_at = GREATEST(deleted_agent_seen_at, OLD.last_seen_at)
  WHERE id = (SELECT host_id FROM enrollment_tokens
    WHERE id = credential_id(COALESCE((SELECT credential FROM revoked_agents WHERE id = OLD.id), OLD.credential)));
  RETURN NULL;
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

CREATE FUNCTION public.fleet_changed_since(asked text, since timestamp with time zone) RETURNS boolean
    LANGUAGE plpgsql STABLE STRICT
    SET search_path TO '$user', 'public'
    AS $$
BEGIN
  RETURN EXISTS (SELECT FROM fleet_pins WHERE fleet = asked AND requested_at >= since)
    OR EXISTS (SELECT FROM gitops_syncs sync WHERE sync.at >= since AND result = 'applied'
      AND id <= (SELECT max((SELECT min(id) FROM gitops_syncs WHERE revision = good.revision AND result = 'applied'))
        FROM fleet_revisions good WHERE fleet = asked AND state = 'good')
      AND (SELECT convert_from(value, 'UTF8')::jsonb -> 'commits' FROM kv WHERE key = 'gitops/changes/' || sync.revision)
        @> jsonb_build_array(jsonb_build_object('fleets', jsonb_build_object(asked, '["CONFIG"]'::jsonb))));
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

CREATE FUNCTION public.restore_state_identify() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO '$user', 'public'
    AS $$
BEGIN
  UPDATE restore_state SET row_identity = tableoid::text || '/' || xmin::text;
  RETURN NULL;
END
$$;

CREATE FUNCTION public.revoked_agents_note() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO '$user', 'public'
    AS $$
BEGIN
  IF NEW.credential = 'revoked' THEN
    INSERT INTO revoked_agents VALUES (NEW.id, OLD.credential, COALESCE(OLD.fleet_name, '')) ON CONFLICT DO NOTHING;
  ELSE
    DELETE FROM revoked_agents WHERE id = NEW.id;
  END IF;
  UPDATE agent_listing SET revoked = NEW.credential = 'revoked' WHERE agent_id = NEW.id;
  RETURN NULL;
END
$$;

CREATE FUNCTION public.revoked_agents_refuse() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO '$user', 'public'
    SET enable_seqscan TO 'off'
    AS $$
BEGIN
  IF EXISTS (SELECT FROM revoked_agents WHERE id = NEW.id) THEN
    RAISE check_violation USING MESSAGE = format('agent %s is revoked', NEW.id);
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
    volume bytea DEFAULT '\x'::bytea NOT NULL,
    balance bytea DEFAULT '\x'::bytea NOT NULL,
    is_queued boolean DEFAULT false NOT NULL,
    queue_full_at timestamp with time zone
)
WITH (fillfactor='50', toast_tuple_target='8160');
ALTER TABLE ONLY public.agent_flows ALTER COLUMN agent_id SET STATISTICS 20;
ALTER TABLE ONLY public.agent_flows ALTER COLUMN version SET STATISTICS 20;
ALTER TABLE ONLY public.agent_flows ALTER COLUMN expires_at SET STATISTICS 20;
ALTER TABLE ONLY public.agent_flows ALTER COLUMN rates SET STATISTICS 0;
ALTER TABLE ONLY public.agent_flows ALTER COLUMN errors SET STATISTICS 0;
ALTER TABLE ONLY public.agent_flows ALTER COLUMN history SET STATISTICS 0;
ALTER TABLE ONLY public.agent_flows ALTER COLUMN volume SET STATISTICS 0;
ALTER TABLE ONLY public.agent_flows ALTER COLUMN balance SET STATISTICS 0;
ALTER TABLE ONLY public.agent_flows ALTER COLUMN is_queued SET STATISTICS 20;
ALTER TABLE ONLY public.agent_flows ALTER COLUMN queue_full_at SET STATISTICS 0;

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
    flow_cause text DEFAULT ''::text NOT NULL,
    revoked boolean DEFAULT false NOT NULL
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
ALTER TABLE ONLY public.agent_listing ALTER COLUMN revoked SET STATISTICS 20;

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

CREATE TABLE public.destination_outages (
    destination text NOT NULL,
    fleet text NOT NULL,
    since timestamp with time zone NOT NULL,
    confirmed_at timestamp with time zone NOT NULL,
    checked_at timestamp with time zone NOT NULL,
    exporters text[] NOT NULL,
    agents uuid[] NOT NULL,
    queued integer NOT NULL,
    full_at timestamp with time zone,
    cause text NOT NULL,
    is_control boolean NOT NULL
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
    updater_since timestamp with time zone,
    host_name text DEFAULT ''::text NOT NULL,
    deleted_agent_seen_at timestamp with time zone,
    idle_seconds bigint DEFAULT 0 NOT NULL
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
    version bigint DEFAULT 0 NOT NULL,
    revoked_cause text,
    held_at timestamp with time zone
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
    top_agents bytea NOT NULL,
    agents_queued integer DEFAULT 0 NOT NULL
)
WITH (fillfactor='50');

CREATE TABLE public.fleet_histories (
    fleet text NOT NULL,
    version uuid NOT NULL,
    revision text NOT NULL,
    state text NOT NULL
);

CREATE TABLE public.fleet_marks (
    fleet text NOT NULL,
    "position" integer NOT NULL,
    rollout_id uuid NOT NULL,
    ended_at timestamp with time zone,
    mark jsonb NOT NULL
);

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
    state jsonb NOT NULL,
    hotfixes jsonb DEFAULT '{}'::jsonb NOT NULL,
    details jsonb DEFAULT '{}'::jsonb NOT NULL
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

CREATE TABLE public.host_idle_clock (
    id boolean DEFAULT true NOT NULL,
    checked_at timestamp with time zone NOT NULL,
    reachable_since timestamp with time zone NOT NULL,
    CONSTRAINT host_idle_clock_id_check CHECK (id)
);

CREATE TABLE public.host_package_offers (
    agent_id uuid NOT NULL,
    name text NOT NULL,
    version text NOT NULL,
    artifact_id uuid,
    rollout_id uuid NOT NULL,
    offered_at timestamp with time zone NOT NULL
);

CREATE TABLE public.hotfix_revisions (
    revision text NOT NULL,
    sources text[] NOT NULL,
    parents text[] NOT NULL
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

CREATE TABLE public.logged_revocations (
    fingerprint text NOT NULL,
    cause text NOT NULL,
    collector_id uuid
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

CREATE TABLE public.refused_credentials (
    id uuid DEFAULT gen_random_uuid() NOT NULL,
    token_hash text NOT NULL,
    known boolean NOT NULL,
    client text NOT NULL,
    several_peers boolean DEFAULT false NOT NULL,
    first_at timestamp with time zone NOT NULL,
    last_at timestamp with time zone NOT NULL,
    claims integer DEFAULT 0 NOT NULL,
    claimed_collector uuid,
    claimed_name text DEFAULT ''::text NOT NULL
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
    knew_temporary_changes_at timestamp with time zone,
    knew_hotfixes_at timestamp with time zone
);

CREATE TABLE public.restore_state (
    installation uuid,
    reviewed_at timestamp with time zone DEFAULT '1970-01-01 00:00:00+00'::timestamp with time zone NOT NULL,
    ticks bigint DEFAULT 0 NOT NULL,
    ticked_at timestamp with time zone DEFAULT '1970-01-01 00:00:00+00'::timestamp with time zone NOT NULL,
    server_hosts text DEFAULT ''::text NOT NULL,
    timeline bigint DEFAULT 0 NOT NULL,
    row_identity text,
    held_at timestamp with time zone,
    evidence text,
    CONSTRAINT restore_state_check CHECK (((held_at IS NULL) = (evidence IS NULL)))
);

ALTER TABLE ONLY public.restore_state REPLICA IDENTITY FULL;

CREATE TABLE public.revoked_agents (
    id uuid NOT NULL,
    credential text DEFAULT ''::text NOT NULL,
    fleet text DEFAULT ''::text NOT NULL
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

CREATE TABLE public.rollout_declarations (
    rollout_id uuid NOT NULL,
    declarations jsonb NOT NULL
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
    count_state text DEFAULT 'unavailable'::text NOT NULL,
    count_missing bigint DEFAULT 0 NOT NULL,
    count_sampled bigint DEFAULT 0 NOT NULL,
    count_gap bigint DEFAULT 0 NOT NULL,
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

INSERT INTO public.agent_components (agent_id, fleet, components) VALUES ('01a2e162-aa0b-7077-bdd6-947ee07aac18', 'lab', 'exporter/otlp_grpc processor/batch processor/resource receiver/otlp');
INSERT INTO public.agent_components (agent_id, fleet, components) VALUES ('01a2e162-ab0a-7134-bbb9-3d4406ce3403', 'offices', 'exporter/otlp_grpc processor/batch processor/resource receiver/otlp');
INSERT INTO public.agent_components (agent_id, fleet, components) VALUES ('01a2e162-ab6a-7301-935a-0f71ff0daf8f', 'payments', 'exporter/otlp_grpc processor/batch processor/resource receiver/otlp');
INSERT INTO public.agent_components (agent_id, fleet, components) VALUES ('01a2e162-abd4-72f0-8a16-7204bce6f036', 'payments', 'exporter/otlp_grpc processor/batch processor/resource receiver/otlp');
INSERT INTO public.agent_components (agent_id, fleet, components) VALUES ('01a2e162-aab7-7e71-84a7-11853b9fc6b5', 'production', 'exporter/otlp_grpc processor/batch processor/resource receiver/otlp');
INSERT INTO public.agent_components (agent_id, fleet, components) VALUES ('01a2e162-aa48-745c-8581-2fc123c5b87c', 'qa', 'exporter/otlp_grpc processor/batch processor/probabilistic_sampler receiver/otlp');
INSERT INTO public.agent_components (agent_id, fleet, components) VALUES ('01a2e162-aaed-7a73-aac6-57cb2f1f7e32', 'retail', 'exporter/otlp_grpc processor/batch processor/resource receiver/otlp');
INSERT INTO public.agent_components (agent_id, fleet, components) VALUES ('01a2e162-a9e8-702c-9579-646e6bfacdeb', 'staging', 'exporter/otlp_grpc processor/batch processor/resource receiver/otlp');
INSERT INTO public.agent_components (agent_id, fleet, components) VALUES ('01a2e162-ab32-78b8-a690-487417cf6199', 'warehouses', 'exporter/otlp_grpc processor/batch processor/resource receiver/otlp');

INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('ok', '', 'online', 'healthy', 'collector', '0.149.0', 'offices', 'in_sync', 'verified', 'none', 'linux', 'offices', '', 1);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('ok', '', 'online', 'healthy', 'collector', '0.149.0', 'retail', 'in_sync', 'verified', 'none', 'linux', 'retail', '', 1);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('offline', 'revoked', 'offline', 'unknown', 'collector', '0.149.0', '', 'none', 'unknown', 'none', 'linux', 'none', '', 1);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('offline', '', 'offline', 'unknown', 'collector', '0.149.0', 'payments', 'in_sync', 'verified', 'ready', 'linux', 'payments', '', 2);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('unhealthy', 'otlp_grpc: exports of logs are failing', 'online', 'dropping_data', 'collector', '0.149.0', 'qa', 'in_sync', 'verified', 'none', 'linux', 'qa', '', -1);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('offline', '', 'offline', 'unknown', 'collector', '0.149.0', 'warehouses', 'in_sync', 'verified', 'none', 'linux', 'warehouses', '', 1);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('ok', '', 'online', 'healthy', 'collector', '0.149.0', 'offices', 'in_sync', 'verified', 'none', 'linux', 'offices', '', -1);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('ok', '', 'online', 'healthy', 'collector', '0.149.0', 'warehouses', 'in_sync', 'verified', 'none', 'linux', 'warehouses', '', -1);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('offline', '', 'offline', 'unknown', 'updater', '', '', 'none', 'unknown', 'none', 'linux', '', '', 2);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('offline', '', 'offline', 'unknown', 'collector', '0.149.0', 'offices', 'in_sync', 'verified', 'none', 'linux', 'offices', '', 1);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('ok', '', 'online', 'healthy', 'collector', '0.149.0', 'retail', 'in_sync', 'verified', 'none', 'linux', 'retail', '', -1);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('ok', '', 'online', 'healthy', 'collector', '0.149.0', 'production', 'in_sync', 'verified', 'none', 'linux', 'production', '', -1);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('ok', '', 'online', 'healthy', 'collector', '0.149.0', 'lab', 'in_sync', 'verified', 'none', 'linux', 'lab', '', -1);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('ok', '', 'online', 'healthy', 'collector', '0.149.0', 'payments', 'in_sync', 'verified', 'ready', 'linux', 'payments', '', -2);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('ok', '', 'online', 'healthy', 'updater', '', '', 'none', 'unknown', 'none', 'linux', '', '', -2);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('offline', '', 'offline', 'unknown', 'collector', '0.149.0', 'production', 'in_sync', 'verified', 'none', 'linux', 'production', '', 1);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('ok', '', 'online', 'healthy', 'collector', '0.149.0', 'staging', 'in_sync', 'verified', 'none', 'linux', 'staging', '', -1);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('offline', '', 'offline', 'unknown', 'collector', '0.149.0', 'qa', 'in_sync', 'verified', 'none', 'linux', 'qa', '', 1);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('offline', '', 'offline', 'unknown', 'collector', '0.149.0', 'staging', 'in_sync', 'verified', 'none', 'linux', 'staging', '', 1);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('offline', '', 'offline', 'unknown', 'collector', '0.149.0', 'retail', 'in_sync', 'verified', 'none', 'linux', 'retail', '', 1);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('offline', '', 'offline', 'unknown', 'collector', '0.149.0', 'lab', 'in_sync', 'verified', 'none', 'linux', 'lab', '', 1);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('ok', '', 'online', 'healthy', 'collector', '0.149.0', 'warehouses', 'in_sync', 'verified', 'none', 'linux', 'warehouses', '', 1);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('ok', '', 'online', 'healthy', 'collector', '0.149.0', 'payments', 'in_sync', 'verified', 'ready', 'linux', 'payments', '', 2);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('ok', '', 'online', 'healthy', 'updater', '', '', 'none', 'unknown', 'none', 'linux', '', '', 2);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('ok', '', 'online', 'healthy', 'collector', '0.149.0', 'production', 'in_sync', 'verified', 'none', 'linux', 'production', '', 1);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('ok', '', 'online', 'healthy', 'collector', '0.149.0', 'staging', 'in_sync', 'verified', 'none', 'linux', 'staging', '', 1);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('ok', '', 'online', 'healthy', 'collector', '0.149.0', 'lab', 'in_sync', 'verified', 'none', 'linux', 'lab', '', 1);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('unhealthy', 'otlp_grpc: exports of logs are failing', 'online', 'dropping_data', 'collector', '0.149.0', 'qa', 'in_sync', 'verified', 'none', 'linux', 'qa', '', 1);

INSERT INTO public.agent_dropping (agent_id, since, component_kind, component_id, signal, reason, is_silent) VALUES ('01a2e162-aa48-745c-8581-2fc123c5b87c', '2027-01-04 15:49:23.485+00', 'exporter', 'otlp_grpc', 'logs', 'export_failed', false);

INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (1, '01a2e162-ac22-7c77-bd4e-d66ae27a9c36', '2027-01-04 15:47:50.997916+00', 'registered', 'info', 'registered as collector', '{}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (2, '01a2e162-ac22-7c77-bd4e-d66ae27a9c36', '2027-01-04 15:47:51.283177+00', 'credential_revoked', 'warning', 'access revoked', '{"by": "bootstrap admin", "actor": "token:01a2e162-97fe-7bb7-beba-5904b292465c", "reason": "test"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (3, '01a2e162-aa0b-7077-bdd6-947ee07aac18', '2027-01-04 15:47:51.432668+00', 'registered', 'info', 'registered as collector', '{}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (4, '01a2e162-aa0b-7077-bdd6-947ee07aac18', '2027-01-04 15:47:51.468463+00', 'fleet_changed', 'info', 'joined the fleet lab', '{"to": "lab", "from": ""}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (5, '01a2e162-aa0b-7077-bdd6-947ee07aac18', '2027-01-04 15:47:51.432668+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "95eb90ff6cefd83e1ed55f89d822f902922b40d9cc7dc4507f31bdbcd0ae2a90"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (6, '01a2e162-aa0b-7077-bdd6-947ee07aac18', '2027-01-04 15:47:51.910089+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "95eb90ff6cefd83e1ed55f89d822f902922b40d9cc7dc4507f31bdbcd0ae2a90"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (7, '01a2e162-ab0a-7134-bbb9-3d4406ce3403', '2027-01-04 15:47:52.044886+00', 'registered', 'info', 'registered as collector', '{}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (8, '01a2e162-ab0a-7134-bbb9-3d4406ce3403', '2027-01-04 15:47:52.06345+00', 'fleet_changed', 'info', 'joined the fleet offices', '{"to": "offices", "from": ""}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (9, '01a2e162-ab0a-7134-bbb9-3d4406ce3403', '2027-01-04 15:47:52.044886+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "95eb90ff6cefd83e1ed55f89d822f902922b40d9cc7dc4507f31bdbcd0ae2a90"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (10, '01a2e162-ab0a-7134-bbb9-3d4406ce3403', '2027-01-04 15:47:52.133284+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "95eb90ff6cefd83e1ed55f89d822f902922b40d9cc7dc4507f31bdbcd0ae2a90"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (11, '01a2e162-ab6a-7301-935a-0f71ff0daf8f', '2027-01-04 15:47:52.183612+00', 'registered', 'info', 'registered as collector', '{}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (12, '01a2e162-ab6a-7301-935a-0f71ff0daf8f', '2027-01-04 15:47:52.202734+00', 'fleet_changed', 'info', 'joined the fleet payments', '{"to": "payments", "from": ""}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (13, '01a2e162-ab6a-7301-935a-0f71ff0daf8f', '2027-01-04 15:47:52.183612+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "8cb885f8425702beb19ab0a890c70a707983b66d8cbc11a0ec2a2997f34c71b4"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (14, '01a2e162-ab6a-7301-935a-0f71ff0daf8f', '2027-01-04 15:47:52.300452+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "8cb885f8425702beb19ab0a890c70a707983b66d8cbc11a0ec2a2997f34c71b4"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (15, '01a2e162-ab6a-711c-aa1d-691d0932e618', '2027-01-04 15:47:52.39779+00', 'registered', 'info', 'registered as updater', '{}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (16, '01a2e162-ab6a-711c-aa1d-691d0932e618', '2027-01-04 15:47:52.39779+00', 'package_status_changed', 'info', 'package secrets none: installed', '{"status": "installed", "package": "secrets"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (17, '01a2e162-ab6a-711c-aa1d-691d0932e618', '2027-01-04 15:47:52.39779+00', 'updater_linked', 'info', 'linked to the collector 01a2e162-ab6a-7301-935a-0f71ff0daf8f', '{"collector": "01a2e162-ab6a-7301-935a-0f71ff0daf8f"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (18, '01a2e162-ab6a-7301-935a-0f71ff0daf8f', '2027-01-04 15:47:52.39779+00', 'updater_linked', 'info', 'the updater 01a2e162-ab6a-711c-aa1d-691d0932e618 is linked', '{"updater": "01a2e162-ab6a-711c-aa1d-691d0932e618"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (19, '01a2e162-abd4-72f0-8a16-7204bce6f036', '2027-01-04 15:47:52.5257+00', 'registered', 'info', 'registered as collector', '{}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (20, '01a2e162-abd4-72f0-8a16-7204bce6f036', '2027-01-04 15:47:52.5459+00', 'fleet_changed', 'info', 'joined the fleet payments', '{"to": "payments", "from": ""}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (21, '01a2e162-abd4-72f0-8a16-7204bce6f036', '2027-01-04 15:47:52.5257+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "8cb885f8425702beb19ab0a890c70a707983b66d8cbc11a0ec2a2997f34c71b4"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (22, '01a2e162-abd4-72f0-8a16-7204bce6f036', '2027-01-04 15:47:52.614125+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "8cb885f8425702beb19ab0a890c70a707983b66d8cbc11a0ec2a2997f34c71b4"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (23, '01a2e162-abd4-725e-a267-3dc574c05758', '2027-01-04 15:47:52.672922+00', 'registered', 'info', 'registered as updater', '{}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (24, '01a2e162-abd4-725e-a267-3dc574c05758', '2027-01-04 15:47:52.672922+00', 'package_status_changed', 'info', 'package secrets none: installed', '{"status": "installed", "package": "secrets"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (25, '01a2e162-abd4-725e-a267-3dc574c05758', '2027-01-04 15:47:52.672922+00', 'updater_linked', 'info', 'linked to the collector 01a2e162-abd4-72f0-8a16-7204bce6f036', '{"collector": "01a2e162-abd4-72f0-8a16-7204bce6f036"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (26, '01a2e162-abd4-72f0-8a16-7204bce6f036', '2027-01-04 15:47:52.672922+00', 'updater_linked', 'info', 'the updater 01a2e162-abd4-725e-a267-3dc574c05758 is linked', '{"updater": "01a2e162-abd4-725e-a267-3dc574c05758"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (27, '01a2e162-aab7-7e71-84a7-11853b9fc6b5', '2027-01-04 15:47:52.741438+00', 'registered', 'info', 'registered as collector', '{}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (28, '01a2e162-aab7-7e71-84a7-11853b9fc6b5', '2027-01-04 15:47:52.767228+00', 'fleet_changed', 'info', 'joined the fleet production', '{"to": "production", "from": ""}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (29, '01a2e162-aab7-7e71-84a7-11853b9fc6b5', '2027-01-04 15:47:52.741438+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "e58cf8f961824d3abf01d78bdef636181ba9f92dbe634e9ea9397dbbd2a09bf6"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (30, '01a2e162-aab7-7e71-84a7-11853b9fc6b5', '2027-01-04 15:47:52.859377+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "e58cf8f961824d3abf01d78bdef636181ba9f92dbe634e9ea9397dbbd2a09bf6"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (31, '01a2e162-aa48-745c-8581-2fc123c5b87c', '2027-01-04 15:47:52.922373+00', 'registered', 'info', 'registered as collector', '{}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (32, '01a2e162-aa48-745c-8581-2fc123c5b87c', '2027-01-04 15:47:52.948402+00', 'fleet_changed', 'info', 'joined the fleet qa', '{"to": "qa", "from": ""}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (33, '01a2e162-aa48-745c-8581-2fc123c5b87c', '2027-01-04 15:47:52.922373+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "58c5a5b78cfa46f1ea0fbd240056822002ca453c4511cefe3b5a5dfb85745440"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (34, '01a2e162-aa48-745c-8581-2fc123c5b87c', '2027-01-04 15:47:53.030632+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "58c5a5b78cfa46f1ea0fbd240056822002ca453c4511cefe3b5a5dfb85745440"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (35, '01a2e162-aaed-7a73-aac6-57cb2f1f7e32', '2027-01-04 15:47:53.113781+00', 'registered', 'info', 'registered as collector', '{}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (36, '01a2e162-aaed-7a73-aac6-57cb2f1f7e32', '2027-01-04 15:47:53.147191+00', 'fleet_changed', 'info', 'joined the fleet retail', '{"to": "retail", "from": ""}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (37, '01a2e162-aaed-7a73-aac6-57cb2f1f7e32', '2027-01-04 15:47:53.113781+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "a0581d1e386d22b9273c62e7fdc81593ccfdfe3045d53430b78ac702fbc84181"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (38, '01a2e162-aaed-7a73-aac6-57cb2f1f7e32', '2027-01-04 15:47:53.246033+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "a0581d1e386d22b9273c62e7fdc81593ccfdfe3045d53430b78ac702fbc84181"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (39, '01a2e162-a9e8-702c-9579-646e6bfacdeb', '2027-01-04 15:47:53.346033+00', 'registered', 'info', 'registered as collector', '{}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (40, '01a2e162-a9e8-702c-9579-646e6bfacdeb', '2027-01-04 15:47:53.3687+00', 'fleet_changed', 'info', 'joined the fleet staging', '{"to": "staging", "from": ""}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (41, '01a2e162-a9e8-702c-9579-646e6bfacdeb', '2027-01-04 15:47:53.346033+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "e58cf8f961824d3abf01d78bdef636181ba9f92dbe634e9ea9397dbbd2a09bf6"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (42, '01a2e162-a9e8-702c-9579-646e6bfacdeb', '2027-01-04 15:47:53.431539+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "e58cf8f961824d3abf01d78bdef636181ba9f92dbe634e9ea9397dbbd2a09bf6"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (43, '01a2e162-ab32-78b8-a690-487417cf6199', '2027-01-04 15:47:53.519213+00', 'registered', 'info', 'registered as collector', '{}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (44, '01a2e162-ab32-78b8-a690-487417cf6199', '2027-01-04 15:47:53.542898+00', 'fleet_changed', 'info', 'joined the fleet warehouses', '{"to": "warehouses", "from": ""}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (45, '01a2e162-ab32-78b8-a690-487417cf6199', '2027-01-04 15:47:53.519213+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "718b829b38ff5bd01195c13642a238f925cc0372ef401910d27c1124ba52e000"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (46, '01a2e162-ab32-78b8-a690-487417cf6199', '2027-01-04 15:47:53.636972+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "718b829b38ff5bd01195c13642a238f925cc0372ef401910d27c1124ba52e000"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (47, '01a2e162-abd4-725e-a267-3dc574c05758', '2027-01-04 15:47:58.420183+00', 'package_offered', 'info', 'offered the version d0b4d09d28cc75e3 of the package secrets', '{"reason": "new", "package": "secrets", "version": "d0b4d09d28cc75e3"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (48, '01a2e162-aa0b-7077-bdd6-947ee07aac18', '2027-01-04 15:48:04.10221+00', 'temporary_change_started', 'info', 'tap of logs after its processors requested for 1m0s', '{"by": "bootstrap admin", "kind": "tap", "actor": "token:01a2e162-97fe-7bb7-beba-5904b292465c", "fleet": "lab", "force": "false", "change": "01a2e162-e386-70f9-b13e-9d618150f48b", "duration": "1m0s", "pipeline": "logs", "position": "after"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (57, '01a2e162-aaed-7a73-aac6-57cb2f1f7e32', '2027-01-04 15:48:30.233175+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "dfbc493a4875d8e98da4364b600dbcbf939c47add069f871781ddf2d2100a25e"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (49, '01a2e162-aa0b-7077-bdd6-947ee07aac18', '2027-01-04 15:48:05.223614+00', 'temporary_change_finished', 'info', 'the tap of logs after its processors finished: the limit of 2 records was reached', '{"change": "01a2e162-e386-70f9-b13e-9d618150f48b", "outcome": "limit", "records": "2"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (50, '01a2e162-ab6a-711c-aa1d-691d0932e618', '2027-01-04 15:48:07.413508+00', 'package_offered', 'info', 'offered the version d0b4d09d28cc75e3 of the package secrets', '{"reason": "new", "package": "secrets", "version": "d0b4d09d28cc75e3"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (51, '01a2e162-abd4-725e-a267-3dc574c05758', '2027-01-04 15:48:18.933839+00', 'package_offered', 'info', 'offered the version c8bbf4fb177d676d of the package secrets', '{"reason": "new", "package": "secrets", "version": "c8bbf4fb177d676d"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (52, '01a2e162-a9e8-702c-9579-646e6bfacdeb', '2027-01-04 15:48:25.02946+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "e2b61246e684584ccc8565cdec5e8a87dfe84d78d57de96fa6a7f956c9b2a8b6"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (53, '01a2e162-a9e8-702c-9579-646e6bfacdeb', '2027-01-04 15:48:25.055163+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "e2b61246e684584ccc8565cdec5e8a87dfe84d78d57de96fa6a7f956c9b2a8b6"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (54, '01a2e162-aab7-7e71-84a7-11853b9fc6b5', '2027-01-04 15:48:28.991721+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "e2b61246e684584ccc8565cdec5e8a87dfe84d78d57de96fa6a7f956c9b2a8b6"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (55, '01a2e162-aab7-7e71-84a7-11853b9fc6b5', '2027-01-04 15:48:29.040973+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "e2b61246e684584ccc8565cdec5e8a87dfe84d78d57de96fa6a7f956c9b2a8b6"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (56, '01a2e162-aaed-7a73-aac6-57cb2f1f7e32', '2027-01-04 15:48:30.125755+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "dfbc493a4875d8e98da4364b600dbcbf939c47add069f871781ddf2d2100a25e"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (58, '01a2e162-a9e8-702c-9579-646e6bfacdeb', '2027-01-04 15:48:34.267643+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "2c01e3a4460debb582ddb0e00fd6c2649da0316cdca5fd5ade56b096e0cb6068"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (59, '01a2e162-a9e8-702c-9579-646e6bfacdeb', '2027-01-04 15:48:34.341302+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "2c01e3a4460debb582ddb0e00fd6c2649da0316cdca5fd5ade56b096e0cb6068"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (60, '01a2e162-aaed-7a73-aac6-57cb2f1f7e32', '2027-01-04 15:48:39.121981+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "a0581d1e386d22b9273c62e7fdc81593ccfdfe3045d53430b78ac702fbc84181"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (61, '01a2e162-aaed-7a73-aac6-57cb2f1f7e32', '2027-01-04 15:48:39.16354+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "a0581d1e386d22b9273c62e7fdc81593ccfdfe3045d53430b78ac702fbc84181"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (62, '01a2e162-aa0b-7077-bdd6-947ee07aac18', '2027-01-04 15:48:44.774697+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "29a6ed2fff4d22dc7ad0cde972ce47dc67e5c0d53baec674e62999ab4eeeab8f"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (64, '01a2e162-aa0b-7077-bdd6-947ee07aac18', '2027-01-04 15:48:48.287231+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "95eb90ff6cefd83e1ed55f89d822f902922b40d9cc7dc4507f31bdbcd0ae2a90"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (65, '01a2e162-aa0b-7077-bdd6-947ee07aac18', '2027-01-04 15:48:48.348434+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "95eb90ff6cefd83e1ed55f89d822f902922b40d9cc7dc4507f31bdbcd0ae2a90"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (66, '01a2e162-aa48-745c-8581-2fc123c5b87c', '2027-01-04 15:48:57.048182+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "dda73c3df3fc118ce31c993152be8bf9af0d0e52ed587375fa49205f3499ed48"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (67, '01a2e162-aa48-745c-8581-2fc123c5b87c', '2027-01-04 15:48:57.070806+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "dda73c3df3fc118ce31c993152be8bf9af0d0e52ed587375fa49205f3499ed48"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (63, '01a2e162-aa0b-7077-bdd6-947ee07aac18', '2027-01-04 15:48:44.808938+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "29a6ed2fff4d22dc7ad0cde972ce47dc67e5c0d53baec674e62999ab4eeeab8f"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (68, '01a2e162-ac22-7c77-bd4e-d66ae27a9c36', '2027-01-04 15:49:33.005641+00', 'disconnected', 'warning', 'nothing was heard for 90 s', '{"cause": "network"}');

INSERT INTO public.agent_flows (agent_id, version, expires_at, rates, errors, history, volume, balance, is_queued, queue_full_at) VALUES ('01a2e162-aa48-745c-8581-2fc123c5b87c', 24, '2027-01-04 15:50:36.95+00', '\x0100020000096f746c705f67727063000100046f746c7000000200000842c8138400010142c813840000000000000000', '\x01', '\x0100020000096f746c705f67727063000100046f746c700014000001a2e162b820000001a2e162b820000001a2e162e465000200000442c7e29300010142c7e2930000000000000000000001a2e162b820000001a2e162e465000001a2e1630e0a000200000442c81ae600010142c81ae60000000000000000000001a2e162b820000001a2e1630e0a000001a2e16338ba000200000442c7eb4800010142c7eb480000000000000000000001a2e162b820000001a2e16338ba000001a2e16360a6000200000442c7f1c700010142c7f1c70000000000000000000001a2e162b820000001a2e16360a6000001a2e1637550000200000442c8373100010142c837310000000000000000000001a2e162b820000001a2e1637550000001a2e163912d000200000442c7d2e700010142c7d2e70000000000000000000001a2e162b820000001a2e163912d000001a2e163a66d000200000442c83fe500010142c83fe50000000000000000000001a2e163b271000001a2e163b271000001a2e163c603000200000442c8000000010142c800000000000000000000000001a2e163b271000001a2e163c603000001a2e163dbbd000200000442c7b84200010142c7b8420000000000000000000001a2e163b271000001a2e163dbbd000001a2e163f01d000200000442c82bb700010142c82bb70000000000000000000001a2e163b271000001a2e163f01d000001a2e16404ef000200000c42599aa94236565700010142c7f8800000000000000000000001a2e163b271000001a2e16404ef000001a2e164199d000200000842c7d91900010142c7d9190000000000000000000001a2e163b271000001a2e164199d000001a2e1642dcc000200000842c7f7f200010142c7f7f20000000000000000000001a2e163b271000001a2e1642dcc000001a2e1644287000200000842c7f7a300010142c7f7a30000000000000000000001a2e163b271000001a2e1644287000001a2e16456dd000200000842c836b300010142c836b30000000000000000000001a2e163b271000001a2e16456dd000001a2e1646bb9000200000842c7ec2200010142c7ec220000000000000000000001a2e163b271000001a2e1646bb9000001a2e1647fef000200000842c810d800010142c810d80000000000000000000001a2e163b271000001a2e1647fef000001a2e16493ff000200000842c7f1b200010142c7f1b20000000000000000000001a2e163b271000001a2e16493ff000001a2e164a7f6000200000842c7e69b00010142c7e69b0000000000000000000001a2e163b271000001a2e164a7f6000001a2e164bd78000200000842c83d3400010142c83d34000000000000000018f79bab82781cde18f79bbb6d2c14e500000200000c409d34000000000040b367000000000000010140bab4000000000000000000000000000000000000000000000001a2e164bd78000001a2e163b271', '\x', '\x', false, NULL);

INSERT INTO public.agent_listing (agent_id, host_name, status, health, kind, version, fleet, config_sync, os_type, site_type, site_country, attribute_hashes, labels, search_text, config_proof, assignment_error, config_cause, health_cause, updater, update_cause, state, cause, starting_since, flow_cause, revoked) VALUES ('01a2e162-ac22-7c77-bd4e-d66ae27a9c36', 'revoked-1', 'offline', 'unknown', 'collector', '0.149.0', '', 'none', 'linux', 'none', '', '{-6789607487475345079,-3464438835854841289,-2381594460259613924,1049058285945484931,1908694250418169212,4198756750079462474,6021606603277102753}', '{}', '01a2e162-ac22-7c77-bd4e-d66ae27a9c36revoked-10.149.00.149.0zürich: "süd"amd64linuxnoneotelcol-contribrevoked-1', 'unknown', '', '', '', 'none', '', 'offline', 'revoked', NULL, '', true);
INSERT INTO public.agent_listing (agent_id, host_name, status, health, kind, version, fleet, config_sync, os_type, site_type, site_country, attribute_hashes, labels, search_text, config_proof, assignment_error, config_cause, health_cause, updater, update_cause, state, cause, starting_since, flow_cause, revoked) VALUES ('01a2e162-ab0a-7134-bbb9-3d4406ce3403', 'offices-1', 'offline', 'unknown', 'collector', '0.149.0', 'offices', 'in_sync', 'linux', 'offices', '', '{-6789607487475345079,-3464438835854841289,-2381594460259613924,86758349340157225,317702539945944375,1908694250418169212,4198756750079462474}', '{}', '01a2e162-ab0a-7134-bbb9-3d4406ce3403offices-10.149.00.149.0zürich: "süd"amd64linuxofficesoffices-1otelcol-contrib', 'verified', '', '', '', 'none', '', 'offline', '', NULL, '', false);
INSERT INTO public.agent_listing (agent_id, host_name, status, health, kind, version, fleet, config_sync, os_type, site_type, site_country, attribute_hashes, labels, search_text, config_proof, assignment_error, config_cause, health_cause, updater, update_cause, state, cause, starting_since, flow_cause, revoked) VALUES ('01a2e162-aa0b-7077-bdd6-947ee07aac18', 'lab-1', 'offline', 'unknown', 'collector', '0.149.0', 'lab', 'in_sync', 'linux', 'lab', '', '{-6789607487475345079,-3464438835854841289,-2381594460259613924,1908694250418169212,3492577992547673755,4198756750079462474,6990565469078969680}', '{}', '01a2e162-aa0b-7077-bdd6-947ee07aac18lab-10.149.00.149.0zürich: "süd"amd64lablab-1linuxotelcol-contrib', 'verified', '', '', '', 'none', '', 'offline', '', NULL, '', false);
INSERT INTO public.agent_listing (agent_id, host_name, status, health, kind, version, fleet, config_sync, os_type, site_type, site_country, attribute_hashes, labels, search_text, config_proof, assignment_error, config_cause, health_cause, updater, update_cause, state, cause, starting_since, flow_cause, revoked) VALUES ('01a2e162-ab6a-7301-935a-0f71ff0daf8f', 'payments-1', 'offline', 'unknown', 'collector', '0.149.0', 'payments', 'in_sync', 'linux', 'payments', '', '{-6789607487475345079,-3464438835854841289,-2381594460259613924,1908694250418169212,2610151767182435730,3099333572214634110,4198756750079462474}', '{}', '01a2e162-ab6a-7301-935a-0f71ff0daf8fpayments-10.149.00.149.0zürich: "süd"amd64linuxotelcol-contribpaymentspayments-1', 'verified', '', '', '', 'ready', '', 'offline', '', NULL, '', false);
INSERT INTO public.agent_listing (agent_id, host_name, status, health, kind, version, fleet, config_sync, os_type, site_type, site_country, attribute_hashes, labels, search_text, config_proof, assignment_error, config_cause, health_cause, updater, update_cause, state, cause, starting_since, flow_cause, revoked) VALUES ('01a2e162-aa48-745c-8581-2fc123c5b87c', 'qa-1', 'offline', 'unknown', 'collector', '0.149.0', 'qa', 'in_sync', 'linux', 'qa', '', '{-6789607487475345079,-3464438835854841289,-2381594460259613924,1908694250418169212,2980131864265450526,4198756750079462474,4219030721808154650}', '{}', '01a2e162-aa48-745c-8581-2fc123c5b87cqa-10.149.00.149.0zürich: "süd"amd64linuxotelcol-contribqaqa-1', 'verified', '', '', '', 'none', '', 'offline', '', NULL, 'otlp_grpc: exports of logs are failing', false);
INSERT INTO public.agent_listing (agent_id, host_name, status, health, kind, version, fleet, config_sync, os_type, site_type, site_country, attribute_hashes, labels, search_text, config_proof, assignment_error, config_cause, health_cause, updater, update_cause, state, cause, starting_since, flow_cause, revoked) VALUES ('01a2e162-aab7-7e71-84a7-11853b9fc6b5', 'production-1', 'offline', 'unknown', 'collector', '0.149.0', 'production', 'in_sync', 'linux', 'production', '', '{-6789607487475345079,-3464438835854841289,-2381594460259613924,1745453430491122728,1908694250418169212,4198756750079462474,8192965542117071183}', '{}', '01a2e162-aab7-7e71-84a7-11853b9fc6b5production-10.149.00.149.0zürich: "süd"amd64linuxotelcol-contribproductionproduction-1', 'verified', '', '', '', 'none', '', 'offline', '', NULL, '', false);
INSERT INTO public.agent_listing (agent_id, host_name, status, health, kind, version, fleet, config_sync, os_type, site_type, site_country, attribute_hashes, labels, search_text, config_proof, assignment_error, config_cause, health_cause, updater, update_cause, state, cause, starting_since, flow_cause, revoked) VALUES ('01a2e162-aaed-7a73-aac6-57cb2f1f7e32', 'retail-1', 'offline', 'unknown', 'collector', '0.149.0', 'retail', 'in_sync', 'linux', 'retail', '', '{-6789607487475345079,-4575100776273479482,-3464438835854841289,-2381594460259613924,97632605004474076,1908694250418169212,4198756750079462474}', '{}', '01a2e162-aaed-7a73-aac6-57cb2f1f7e32retail-10.149.00.149.0zürich: "süd"amd64linuxotelcol-contribretailretail-1', 'verified', '', '', '', 'none', '', 'offline', '', NULL, '', false);
INSERT INTO public.agent_listing (agent_id, host_name, status, health, kind, version, fleet, config_sync, os_type, site_type, site_country, attribute_hashes, labels, search_text, config_proof, assignment_error, config_cause, health_cause, updater, update_cause, state, cause, starting_since, flow_cause, revoked) VALUES ('01a2e162-ab6a-711c-aa1d-691d0932e618', 'payments-1', 'offline', 'unknown', 'updater', '', '', 'none', 'linux', '', '', '{-7163558969680519594,-3528769768593502952,-3464438835854841289,-1524373240719893442,2610151767182435730,4198756750079462474}', '{}', '01a2e162-ab6a-711c-aa1d-691d0932e618payments-101a2e162-ab6a-7301-935a-0f71ff0daf8famd64linuxmyriarch-updaterpayments-1secrets', 'unknown', '', '', '', 'none', '', 'offline', '', NULL, '', false);
INSERT INTO public.agent_listing (agent_id, host_name, status, health, kind, version, fleet, config_sync, os_type, site_type, site_country, attribute_hashes, labels, search_text, config_proof, assignment_error, config_cause, health_cause, updater, update_cause, state, cause, starting_since, flow_cause, revoked) VALUES ('01a2e162-abd4-72f0-8a16-7204bce6f036', 'payments-2', 'offline', 'unknown', 'collector', '0.149.0', 'payments', 'in_sync', 'linux', 'payments', '', '{-6789607487475345079,-3464438835854841289,-2381594460259613924,1908694250418169212,3099333572214634110,4198756750079462474,5033734224384804785}', '{}', '01a2e162-abd4-72f0-8a16-7204bce6f036payments-20.149.00.149.0zürich: "süd"amd64linuxotelcol-contribpaymentspayments-2', 'verified', '', '', '', 'ready', '', 'offline', '', NULL, '', false);
INSERT INTO public.agent_listing (agent_id, host_name, status, health, kind, version, fleet, config_sync, os_type, site_type, site_country, attribute_hashes, labels, search_text, config_proof, assignment_error, config_cause, health_cause, updater, update_cause, state, cause, starting_since, flow_cause, revoked) VALUES ('01a2e162-abd4-725e-a267-3dc574c05758', 'payments-2', 'offline', 'unknown', 'updater', '', '', 'none', 'linux', '', '', '{-7163558969680519594,-3464438835854841289,-1524373240719893442,4198756750079462474,5033734224384804785,6414942105454909380}', '{}', '01a2e162-abd4-725e-a267-3dc574c05758payments-201a2e162-abd4-72f0-8a16-7204bce6f036amd64linuxmyriarch-updaterpayments-2secrets', 'unknown', '', '', '', 'none', '', 'offline', '', NULL, '', false);
INSERT INTO public.agent_listing (agent_id, host_name, status, health, kind, version, fleet, config_sync, os_type, site_type, site_country, attribute_hashes, labels, search_text, config_proof, assignment_error, config_cause, health_cause, updater, update_cause, state, cause, starting_since, flow_cause, revoked) VALUES ('01a2e162-a9e8-702c-9579-646e6bfacdeb', 'staging-1', 'offline', 'unknown', 'collector', '0.149.0', 'staging', 'in_sync', 'linux', 'staging', '', '{-6789607487475345079,-3464438835854841289,-2381594460259613924,-778107125621396064,36343591698880922,1908694250418169212,4198756750079462474}', '{}', '01a2e162-a9e8-702c-9579-646e6bfacdebstaging-10.149.00.149.0zürich: "süd"amd64linuxotelcol-contribstagingstaging-1', 'verified', '', '', '', 'none', '', 'offline', '', NULL, '', false);
INSERT INTO public.agent_listing (agent_id, host_name, status, health, kind, version, fleet, config_sync, os_type, site_type, site_country, attribute_hashes, labels, search_text, config_proof, assignment_error, config_cause, health_cause, updater, update_cause, state, cause, starting_since, flow_cause, revoked) VALUES ('01a2e162-ab32-78b8-a690-487417cf6199', 'warehouses-1', 'offline', 'unknown', 'collector', '0.149.0', 'warehouses', 'in_sync', 'linux', 'warehouses', '', '{-6789607487475345079,-3464438835854841289,-3043982989790932747,-2381594460259613924,1908694250418169212,4198756750079462474,4253444653459996608}', '{}', '01a2e162-ab32-78b8-a690-487417cf6199warehouses-10.149.00.149.0zürich: "süd"amd64linuxotelcol-contribwarehouseswarehouses-1', 'verified', '', '', '', 'none', '', 'offline', '', NULL, '', false);

INSERT INTO public.agent_tallies (subject, key, agents) VALUES ('credential', '{revoked}', 1);
INSERT INTO public.agent_tallies (subject, key, agents) VALUES ('components', '{lab,"exporter/otlp_grpc processor/batch processor/resource receiver/otlp"}', 1);
INSERT INTO public.agent_tallies (subject, key, agents) VALUES ('platform', '{lab,0.149.0,linux,amd64}', 1);
INSERT INTO public.agent_tallies (subject, key, agents) VALUES ('components', '{offices,"exporter/otlp_grpc processor/batch processor/resource receiver/otlp"}', 1);
INSERT INTO public.agent_tallies (subject, key, agents) VALUES ('platform', '{offices,0.149.0,linux,amd64}', 1);
INSERT INTO public.agent_tallies (subject, key, agents) VALUES ('components', '{payments,"exporter/otlp_grpc processor/batch processor/resource receiver/otlp"}', 2);
INSERT INTO public.agent_tallies (subject, key, agents) VALUES ('credential', '{token:01a2e162-ab43-7ff2-8031-af8b9f0198de}', 2);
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
INSERT INTO public.agent_tallies (subject, key, agents) VALUES ('credential', '{token:01a2e162-a955-72a4-92eb-7ec0568495bd}', 7);

INSERT INTO public.agents (id, kind, identifying, non_identifying, token_labels, labels, capabilities, host_name, service_name, version, version_major, version_minor, version_patch, os_type, credential, online, replica, transport, remote_address, connected_at, disconnected_at, disconnect_cause, last_seen_at, healthy, health, health_at, effective_config_hash, effective_config_at, components_hash, remote_config_hash, remote_config_status, remote_config_error, remote_config_at, fleet_name, assigned_config_hash, desired_config_hash, failed_config_hash, target_version, assignment_error, assigned_at, created_at, updated_at, components_reported, linked_collector, package_statuses, packages_hash, restart_requested_at, resync_requested_at, conflict_at, conflict_count, conflict_reason, config_proof, config_proof_offer, config_proof_report, config_proof_paths, link_refusal, failures_count_from, desired_fleet, connection_id, disconnect_reason, packages_at, config_cause, health_cause, update_state, failed_config_error, failed_config_at, fault_at, fault_cause, long_gap_ended_at, process_changed_at, restarted_at, short_runs, bridged_versions, temporary_change, offer_restored_at, resume_connection, resume_sequence, resume_fingerprint) VALUES ('01a2e162-ac22-7c77-bd4e-d66ae27a9c36', 'collector', '{"service.name": "otelcol-contrib", "service.version": "0.149.0"}', '{"os.type": "linux", "host.arch": "amd64", "host.name": "revoked-1", "site.name": "Zürich: \"Süd\"", "site.type": "none"}', '{}', '{}', 6151, 'revoked-1', 'otelcol-contrib', '0.149.0', 0, 149, 0, 'linux', 'revoked', false, 'replica-1', 'http', '127.0.0.1', '2027-01-04 15:47:50.997916+00', '2027-01-04 15:49:33.005641+00', 'network', '2027-01-04 15:47:50.997916+00', true, '{"status": "StatusOK", "healthy": true, "startTime": "2027-01-04T15:47:49.922322177Z", "statusTime": "2027-01-04T15:47:49.922322177Z"}', '2027-01-04 15:47:50.997916+00', NULL, NULL, NULL, NULL, 'unset', '', NULL, NULL, NULL, NULL, NULL, NULL, '', NULL, '2027-01-04 15:47:50.997916+00', '2027-01-04 15:49:33.005641+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, '', 'unknown', NULL, NULL, '{}', '', NULL, NULL, NULL, '', NULL, '', '', '', '', NULL, NULL, '', NULL, NULL, NULL, 1, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.agents (id, kind, identifying, non_identifying, token_labels, labels, capabilities, host_name, service_name, version, version_major, version_minor, version_patch, os_type, credential, online, replica, transport, remote_address, connected_at, disconnected_at, disconnect_cause, last_seen_at, healthy, health, health_at, effective_config_hash, effective_config_at, components_hash, remote_config_hash, remote_config_status, remote_config_error, remote_config_at, fleet_name, assigned_config_hash, desired_config_hash, failed_config_hash, target_version, assignment_error, assigned_at, created_at, updated_at, components_reported, linked_collector, package_statuses, packages_hash, restart_requested_at, resync_requested_at, conflict_at, conflict_count, conflict_reason, config_proof, config_proof_offer, config_proof_report, config_proof_paths, link_refusal, failures_count_from, desired_fleet, connection_id, disconnect_reason, packages_at, config_cause, health_cause, update_state, failed_config_error, failed_config_at, fault_at, fault_cause, long_gap_ended_at, process_changed_at, restarted_at, short_runs, bridged_versions, temporary_change, offer_restored_at, resume_connection, resume_sequence, resume_fingerprint) VALUES ('01a2e162-ab0a-7134-bbb9-3d4406ce3403', 'collector', '{"service.name": "otelcol-contrib", "service.version": "0.149.0"}', '{"os.type": "linux", "host.arch": "amd64", "host.name": "offices-1", "site.name": "Zürich: \"Süd\"", "site.type": "offices"}', '{}', '{}', 6151, 'offices-1', 'otelcol-contrib', '0.149.0', 0, 149, 0, 'linux', 'token:01a2e162-ab01-7cd6-ba69-afdb80d300e1', false, 'replica-1', 'http', '127.0.0.1', '2027-01-04 15:47:52.044886+00', '2027-01-04 15:50:09.972046+00', 'replica_stopped', '2027-01-04 15:50:08.362169+00', true, '{"status": "StatusOK", "healthy": true, "startTime": "2027-01-04T15:47:52.110846369Z", "statusTime": "2027-01-04T15:47:52.110846369Z"}', '2027-01-04 15:47:52.133284+00', '95eb90ff6cefd83e1ed55f89d822f902922b40d9cc7dc4507f31bdbcd0ae2a90', '2027-01-04 15:47:52.133284+00', NULL, '95eb90ff6cefd83e1ed55f89d822f902922b40d9cc7dc4507f31bdbcd0ae2a90', 'applied', '', '2027-01-04 15:47:52.133284+00', 'offices', '95eb90ff6cefd83e1ed55f89d822f902922b40d9cc7dc4507f31bdbcd0ae2a90', '95eb90ff6cefd83e1ed55f89d822f902922b40d9cc7dc4507f31bdbcd0ae2a90', NULL, NULL, '', '2027-01-04 15:47:52.06345+00', '2027-01-04 15:47:52.044886+00', '2027-01-04 15:50:09.972046+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, '', 'verified', '95eb90ff6cefd83e1ed55f89d822f902922b40d9cc7dc4507f31bdbcd0ae2a90', '95eb90ff6cefd83e1ed55f89d822f902922b40d9cc7dc4507f31bdbcd0ae2a90', '{"rules": 2, "reason": "", "leftOut": [], "differences": []}', '', '2027-01-04 15:47:52.06345+00', 'offices', NULL, '', NULL, '', '', '', '', NULL, NULL, '', NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.agents (id, kind, identifying, non_identifying, token_labels, labels, capabilities, host_name, service_name, version, version_major, version_minor, version_patch, os_type, credential, online, replica, transport, remote_address, connected_at, disconnected_at, disconnect_cause, last_seen_at, healthy, health, health_at, effective_config_hash, effective_config_at, components_hash, remote_config_hash, remote_config_status, remote_config_error, remote_config_at, fleet_name, assigned_config_hash, desired_config_hash, failed_config_hash, target_version, assignment_error, assigned_at, created_at, updated_at, components_reported, linked_collector, package_statuses, packages_hash, restart_requested_at, resync_requested_at, conflict_at, conflict_count, conflict_reason, config_proof, config_proof_offer, config_proof_report, config_proof_paths, link_refusal, failures_count_from, desired_fleet, connection_id, disconnect_reason, packages_at, config_cause, health_cause, update_state, failed_config_error, failed_config_at, fault_at, fault_cause, long_gap_ended_at, process_changed_at, restarted_at, short_runs, bridged_versions, temporary_change, offer_restored_at, resume_connection, resume_sequence, resume_fingerprint) VALUES ('01a2e162-aa0b-7077-bdd6-947ee07aac18', 'collector', '{"service.name": "otelcol-contrib", "service.version": "0.149.0"}', '{"os.type": "linux", "host.arch": "amd64", "host.name": "lab-1", "site.name": "Zürich: \"Süd\"", "site.type": "lab"}', '{}', '{}', 6151, 'lab-1', 'otelcol-contrib', '0.149.0', 0, 149, 0, 'linux', 'token:01a2e162-a9fc-7596-8e8c-194dea932cf2', false, 'replica-1', 'http', '127.0.0.1', '2027-01-04 15:47:51.432668+00', '2027-01-04 15:50:09.972046+00', 'replica_stopped', '2027-01-04 15:50:08.358363+00', true, '{"status": "StatusOK", "healthy": true, "startTime": "2027-01-04T15:48:48.342653353Z", "statusTime": "2027-01-04T15:48:48.342653353Z"}', '2027-01-04 15:48:48.348434+00', '95eb90ff6cefd83e1ed55f89d822f902922b40d9cc7dc4507f31bdbcd0ae2a90', '2027-01-04 15:48:48.348434+00', 'a7f197062a55deed7e14c34b35f98bbeb0ece1fac71aa1828870baa59528fac0', '95eb90ff6cefd83e1ed55f89d822f902922b40d9cc7dc4507f31bdbcd0ae2a90', 'applied', '', '2027-01-04 15:48:48.348434+00', 'lab', '95eb90ff6cefd83e1ed55f89d822f902922b40d9cc7dc4507f31bdbcd0ae2a90', '95eb90ff6cefd83e1ed55f89d822f902922b40d9cc7dc4507f31bdbcd0ae2a90', NULL, NULL, '', '2027-01-04 15:48:47.838276+00', '2027-01-04 15:47:51.432668+00', '2027-01-04 15:50:09.972046+00', '74657374', NULL, NULL, NULL, NULL, NULL, NULL, 0, '', 'verified', '95eb90ff6cefd83e1ed55f89d822f902922b40d9cc7dc4507f31bdbcd0ae2a90', '95eb90ff6cefd83e1ed55f89d822f902922b40d9cc7dc4507f31bdbcd0ae2a90', '{"rules": 2, "reason": "", "leftOut": [], "differences": []}', '', '2027-01-04 15:48:48.134329+00', 'lab', NULL, '', NULL, '', '', '', '', NULL, NULL, '', NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.agents (id, kind, identifying, non_identifying, token_labels, labels, capabilities, host_name, service_name, version, version_major, version_minor, version_patch, os_type, credential, online, replica, transport, remote_address, connected_at, disconnected_at, disconnect_cause, last_seen_at, healthy, health, health_at, effective_config_hash, effective_config_at, components_hash, remote_config_hash, remote_config_status, remote_config_error, remote_config_at, fleet_name, assigned_config_hash, desired_config_hash, failed_config_hash, target_version, assignment_error, assigned_at, created_at, updated_at, components_reported, linked_collector, package_statuses, packages_hash, restart_requested_at, resync_requested_at, conflict_at, conflict_count, conflict_reason, config_proof, config_proof_offer, config_proof_report, config_proof_paths, link_refusal, failures_count_from, desired_fleet, connection_id, disconnect_reason, packages_at, config_cause, health_cause, update_state, failed_config_error, failed_config_at, fault_at, fault_cause, long_gap_ended_at, process_changed_at, restarted_at, short_runs, bridged_versions, temporary_change, offer_restored_at, resume_connection, resume_sequence, resume_fingerprint) VALUES ('01a2e162-ab6a-7301-935a-0f71ff0daf8f', 'collector', '{"service.name": "otelcol-contrib", "service.version": "0.149.0"}', '{"os.type": "linux", "host.arch": "amd64", "host.name": "payments-1", "site.name": "Zürich: \"Süd\"", "site.type": "payments"}', '{}', '{}', 6151, 'payments-1', 'otelcol-contrib', '0.149.0', 0, 149, 0, 'linux', 'token:01a2e162-ab63-7e17-a409-b7e7b725a8b5', false, 'replica-1', 'http', '127.0.0.1', '2027-01-04 15:47:52.183612+00', '2027-01-04 15:50:09.972046+00', 'replica_stopped', '2027-01-04 15:50:08.367424+00', true, '{"status": "StatusOK", "healthy": true, "startTime": "2027-01-04T15:48:07.448456086Z", "statusTime": "2027-01-04T15:48:07.448456086Z"}', '2027-01-04 15:48:08.052845+00', '8cb885f8425702beb19ab0a890c70a707983b66d8cbc11a0ec2a2997f34c71b4', '2027-01-04 15:47:52.300452+00', NULL, '8cb885f8425702beb19ab0a890c70a707983b66d8cbc11a0ec2a2997f34c71b4', 'applied', '', '2027-01-04 15:47:52.300452+00', 'payments', '8cb885f8425702beb19ab0a890c70a707983b66d8cbc11a0ec2a2997f34c71b4', '8cb885f8425702beb19ab0a890c70a707983b66d8cbc11a0ec2a2997f34c71b4', NULL, NULL, '', '2027-01-04 15:47:52.202734+00', '2027-01-04 15:47:52.183612+00', '2027-01-04 15:50:09.972046+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, '', 'verified', '8cb885f8425702beb19ab0a890c70a707983b66d8cbc11a0ec2a2997f34c71b4', '8cb885f8425702beb19ab0a890c70a707983b66d8cbc11a0ec2a2997f34c71b4', '{"rules": 2, "reason": "", "leftOut": [], "differences": []}', '', '2027-01-04 15:47:52.202734+00', 'payments', NULL, '', NULL, '', '', '', '', NULL, NULL, '', NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.agents (id, kind, identifying, non_identifying, token_labels, labels, capabilities, host_name, service_name, version, version_major, version_minor, version_patch, os_type, credential, online, replica, transport, remote_address, connected_at, disconnected_at, disconnect_cause, last_seen_at, healthy, health, health_at, effective_config_hash, effective_config_at, components_hash, remote_config_hash, remote_config_status, remote_config_error, remote_config_at, fleet_name, assigned_config_hash, desired_config_hash, failed_config_hash, target_version, assignment_error, assigned_at, created_at, updated_at, components_reported, linked_collector, package_statuses, packages_hash, restart_requested_at, resync_requested_at, conflict_at, conflict_count, conflict_reason, config_proof, config_proof_offer, config_proof_report, config_proof_paths, link_refusal, failures_count_from, desired_fleet, connection_id, disconnect_reason, packages_at, config_cause, health_cause, update_state, failed_config_error, failed_config_at, fault_at, fault_cause, long_gap_ended_at, process_changed_at, restarted_at, short_runs, bridged_versions, temporary_change, offer_restored_at, resume_connection, resume_sequence, resume_fingerprint) VALUES ('01a2e162-ab6a-711c-aa1d-691d0932e618', 'updater', '{"service.name": "myriarch-updater"}', '{"os.type": "linux", "host.arch": "amd64", "host.name": "payments-1", "dev.myriarch.collector.instance_uid": "01a2e162-ab6a-7301-935a-0f71ff0daf8f", "dev.myriarch.updater.accepted_packages": "secrets"}', '{}', '{}', 2073, 'payments-1', 'myriarch-updater', '', NULL, NULL, NULL, 'linux', 'token:01a2e162-ab63-7e17-a409-b7e7b725a8b5', false, 'replica-1', 'http', '127.0.0.1', '2027-01-04 15:47:52.39779+00', '2027-01-04 15:50:09.972046+00', 'replica_stopped', '2027-01-04 15:50:08.369226+00', true, '{"status": "StatusOK", "healthy": true, "startTime": "2027-01-04T15:47:49.738839533Z", "statusTime": "2027-01-04T15:47:49.738839533Z"}', '2027-01-04 15:47:52.39779+00', NULL, NULL, NULL, NULL, 'unset', '', NULL, NULL, NULL, NULL, NULL, NULL, '', NULL, '2027-01-04 15:47:52.39779+00', '2027-01-04 15:50:09.972046+00', NULL, '01a2e162-ab6a-7301-935a-0f71ff0daf8f', '{"error": "", "packages": {"secrets": {"hash": "7832706b0a87844c9103f948c15c16b9cc520d434b6e7046e610e4e32cc4e454", "error": "", "status": "installed", "version": "d0b4d09d28cc75e3", "offeredHash": "7832706b0a87844c9103f948c15c16b9cc520d434b6e7046e610e4e32cc4e454", "offeredVersion": "d0b4d09d28cc75e3"}}}', 'beeb759613471ccacaaf2e81a4def46a7e2c6c7ac668a65105909cbad21113be', NULL, NULL, NULL, 0, '', 'unknown', NULL, NULL, '{}', '', NULL, NULL, NULL, '', '2027-01-04 15:48:08.084308+00', '', '', '', '', NULL, NULL, '', NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.agents (id, kind, identifying, non_identifying, token_labels, labels, capabilities, host_name, service_name, version, version_major, version_minor, version_patch, os_type, credential, online, replica, transport, remote_address, connected_at, disconnected_at, disconnect_cause, last_seen_at, healthy, health, health_at, effective_config_hash, effective_config_at, components_hash, remote_config_hash, remote_config_status, remote_config_error, remote_config_at, fleet_name, assigned_config_hash, desired_config_hash, failed_config_hash, target_version, assignment_error, assigned_at, created_at, updated_at, components_reported, linked_collector, package_statuses, packages_hash, restart_requested_at, resync_requested_at, conflict_at, conflict_count, conflict_reason, config_proof, config_proof_offer, config_proof_report, config_proof_paths, link_refusal, failures_count_from, desired_fleet, connection_id, disconnect_reason, packages_at, config_cause, health_cause, update_state, failed_config_error, failed_config_at, fault_at, fault_cause, long_gap_ended_at, process_changed_at, restarted_at, short_runs, bridged_versions, temporary_change, offer_restored_at, resume_connection, resume_sequence, resume_fingerprint) VALUES ('01a2e162-abd4-72f0-8a16-7204bce6f036', 'collector', '{"service.name": "otelcol-contrib", "service.version": "0.149.0"}', '{"os.type": "linux", "host.arch": "amd64", "host.name": "payments-2", "site.name": "Zürich: \"Süd\"", "site.type": "payments"}', '{}', '{}', 6151, 'payments-2', 'otelcol-contrib', '0.149.0', 0, 149, 0, 'linux', 'token:01a2e162-ab8d-7b13-b43a-e2cc57783a3c', false, 'replica-1', 'http', '127.0.0.1', '2027-01-04 15:47:52.5257+00', '2027-01-04 15:50:09.972046+00', 'replica_stopped', '2027-01-04 15:50:08.375708+00', true, '{"status": "StatusOK", "healthy": true, "startTime": "2027-01-04T15:48:18.973610805Z", "statusTime": "2027-01-04T15:48:18.973610805Z"}', '2027-01-04 15:48:19.547034+00', '8cb885f8425702beb19ab0a890c70a707983b66d8cbc11a0ec2a2997f34c71b4', '2027-01-04 15:47:52.614125+00', NULL, '8cb885f8425702beb19ab0a890c70a707983b66d8cbc11a0ec2a2997f34c71b4', 'applied', '', '2027-01-04 15:47:52.614125+00', 'payments', '8cb885f8425702beb19ab0a890c70a707983b66d8cbc11a0ec2a2997f34c71b4', '8cb885f8425702beb19ab0a890c70a707983b66d8cbc11a0ec2a2997f34c71b4', NULL, NULL, '', '2027-01-04 15:47:52.5459+00', '2027-01-04 15:47:52.5257+00', '2027-01-04 15:50:09.972046+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, '', 'verified', '8cb885f8425702beb19ab0a890c70a707983b66d8cbc11a0ec2a2997f34c71b4', '8cb885f8425702beb19ab0a890c70a707983b66d8cbc11a0ec2a2997f34c71b4', '{"rules": 2, "reason": "", "leftOut": [], "differences": []}', '', '2027-01-04 15:47:52.5459+00', 'payments', NULL, '', NULL, '', '', '', '', NULL, NULL, '', NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.agents (id, kind, identifying, non_identifying, token_labels, labels, capabilities, host_name, service_name, version, version_major, version_minor, version_patch, os_type, credential, online, replica, transport, remote_address, connected_at, disconnected_at, disconnect_cause, last_seen_at, healthy, health, health_at, effective_config_hash, effective_config_at, components_hash, remote_config_hash, remote_config_status, remote_config_error, remote_config_at, fleet_name, assigned_config_hash, desired_config_hash, failed_config_hash, target_version, assignment_error, assigned_at, created_at, updated_at, components_reported, linked_collector, package_statuses, packages_hash, restart_requested_at, resync_requested_at, conflict_at, conflict_count, conflict_reason, config_proof, config_proof_offer, config_proof_report, config_proof_paths, link_refusal, failures_count_from, desired_fleet, connection_id, disconnect_reason, packages_at, config_cause, health_cause, update_state, failed_config_error, failed_config_at, fault_at, fault_cause, long_gap_ended_at, process_changed_at, restarted_at, short_runs, bridged_versions, temporary_change, offer_restored_at, resume_connection, resume_sequence, resume_fingerprint) VALUES ('01a2e162-abd4-725e-a267-3dc574c05758', 'updater', '{"service.name": "myriarch-updater"}', '{"os.type": "linux", "host.arch": "amd64", "host.name": "payments-2", "dev.myriarch.collector.instance_uid": "01a2e162-abd4-72f0-8a16-7204bce6f036", "dev.myriarch.updater.accepted_packages": "secrets"}', '{}', '{}', 2073, 'payments-2', 'myriarch-updater', '', NULL, NULL, NULL, 'linux', 'token:01a2e162-ab8d-7b13-b43a-e2cc57783a3c', false, 'replica-1', 'http', '127.0.0.1', '2027-01-04 15:47:52.672922+00', '2027-01-04 15:50:09.972046+00', 'replica_stopped', '2027-01-04 15:50:08.38248+00', true, '{"status": "StatusOK", "healthy": true, "startTime": "2027-01-04T15:47:49.844833366Z", "statusTime": "2027-01-04T15:47:49.844833366Z"}', '2027-01-04 15:47:52.672922+00', NULL, NULL, NULL, NULL, 'unset', '', NULL, NULL, NULL, NULL, NULL, NULL, '', NULL, '2027-01-04 15:47:52.672922+00', '2027-01-04 15:50:09.972046+00', NULL, '01a2e162-abd4-72f0-8a16-7204bce6f036', '{"error": "", "packages": {"secrets": {"hash": "fdfe1cf5ab89617502a66f247455d8b7a10923d5510b92e1eff7c476f76af099", "error": "", "status": "installed", "version": "c8bbf4fb177d676d", "offeredHash": "fdfe1cf5ab89617502a66f247455d8b7a10923d5510b92e1eff7c476f76af099", "offeredVersion": "c8bbf4fb177d676d"}}}', 'dbc27877cf91f61ba8afb114e1c55180c32b33c3b822ced2e26a2ce63a44cbd3', NULL, NULL, NULL, 0, '', 'unknown', NULL, NULL, '{}', '', NULL, NULL, NULL, '', '2027-01-04 15:48:19.563633+00', '', '', '', '', NULL, NULL, '', NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.agents (id, kind, identifying, non_identifying, token_labels, labels, capabilities, host_name, service_name, version, version_major, version_minor, version_patch, os_type, credential, online, replica, transport, remote_address, connected_at, disconnected_at, disconnect_cause, last_seen_at, healthy, health, health_at, effective_config_hash, effective_config_at, components_hash, remote_config_hash, remote_config_status, remote_config_error, remote_config_at, fleet_name, assigned_config_hash, desired_config_hash, failed_config_hash, target_version, assignment_error, assigned_at, created_at, updated_at, components_reported, linked_collector, package_statuses, packages_hash, restart_requested_at, resync_requested_at, conflict_at, conflict_count, conflict_reason, config_proof, config_proof_offer, config_proof_report, config_proof_paths, link_refusal, failures_count_from, desired_fleet, connection_id, disconnect_reason, packages_at, config_cause, health_cause, update_state, failed_config_error, failed_config_at, fault_at, fault_cause, long_gap_ended_at, process_changed_at, restarted_at, short_runs, bridged_versions, temporary_change, offer_restored_at, resume_connection, resume_sequence, resume_fingerprint) VALUES ('01a2e162-aa48-745c-8581-2fc123c5b87c', 'collector', '{"service.name": "otelcol-contrib", "service.version": "0.149.0"}', '{"os.type": "linux", "host.arch": "amd64", "host.name": "qa-1", "site.name": "Zürich: \"Süd\"", "site.type": "qa"}', '{}', '{}', 6151, 'qa-1', 'otelcol-contrib', '0.149.0', 0, 149, 0, 'linux', 'token:01a2e162-aa1b-715a-879e-22dc4e7b7711', false, 'replica-1', 'http', '127.0.0.1', '2027-01-04 15:47:52.922373+00', '2027-01-04 15:50:09.972046+00', 'replica_stopped', '2027-01-04 15:50:08.391327+00', true, '{"status": "StatusOK", "healthy": true, "startTime": "2027-01-04T15:48:57.088425182Z", "statusTime": "2027-01-04T15:48:57.088425182Z"}', '2027-01-04 15:48:57.070806+00', 'dda73c3df3fc118ce31c993152be8bf9af0d0e52ed587375fa49205f3499ed48', '2027-01-04 15:48:57.070806+00', NULL, 'dda73c3df3fc118ce31c993152be8bf9af0d0e52ed587375fa49205f3499ed48', 'applied', '', '2027-01-04 15:48:57.070806+00', 'qa', 'dda73c3df3fc118ce31c993152be8bf9af0d0e52ed587375fa49205f3499ed48', 'dda73c3df3fc118ce31c993152be8bf9af0d0e52ed587375fa49205f3499ed48', NULL, NULL, '', '2027-01-04 15:48:51.907817+00', '2027-01-04 15:47:52.922373+00', '2027-01-04 15:50:09.972046+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, '', 'verified', 'dda73c3df3fc118ce31c993152be8bf9af0d0e52ed587375fa49205f3499ed48', 'dda73c3df3fc118ce31c993152be8bf9af0d0e52ed587375fa49205f3499ed48', '{"rules": 2, "reason": "", "leftOut": [], "differences": []}', '', '2027-01-04 15:48:56.471851+00', 'qa', NULL, '', NULL, '', '', '', '', NULL, NULL, '', NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.agents (id, kind, identifying, non_identifying, token_labels, labels, capabilities, host_name, service_name, version, version_major, version_minor, version_patch, os_type, credential, online, replica, transport, remote_address, connected_at, disconnected_at, disconnect_cause, last_seen_at, healthy, health, health_at, effective_config_hash, effective_config_at, components_hash, remote_config_hash, remote_config_status, remote_config_error, remote_config_at, fleet_name, assigned_config_hash, desired_config_hash, failed_config_hash, target_version, assignment_error, assigned_at, created_at, updated_at, components_reported, linked_collector, package_statuses, packages_hash, restart_requested_at, resync_requested_at, conflict_at, conflict_count, conflict_reason, config_proof, config_proof_offer, config_proof_report, config_proof_paths, link_refusal, failures_count_from, desired_fleet, connection_id, disconnect_reason, packages_at, config_cause, health_cause, update_state, failed_config_error, failed_config_at, fault_at, fault_cause, long_gap_ended_at, process_changed_at, restarted_at, short_runs, bridged_versions, temporary_change, offer_restored_at, resume_connection, resume_sequence, resume_fingerprint) VALUES ('01a2e162-aab7-7e71-84a7-11853b9fc6b5', 'collector', '{"service.name": "otelcol-contrib", "service.version": "0.149.0"}', '{"os.type": "linux", "host.arch": "amd64", "host.name": "production-1", "site.name": "Zürich: \"Süd\"", "site.type": "production"}', '{}', '{}', 6151, 'production-1', 'otelcol-contrib', '0.149.0', 0, 149, 0, 'linux', 'token:01a2e162-aa78-7c60-8d76-e0e007a01717', false, 'replica-1', 'http', '127.0.0.1', '2027-01-04 15:47:52.741438+00', '2027-01-04 15:50:09.972046+00', 'replica_stopped', '2027-01-04 15:50:08.385925+00', true, '{"status": "StatusOK", "healthy": true, "startTime": "2027-01-04T15:48:29.060842238Z", "statusTime": "2027-01-04T15:48:29.060842238Z"}', '2027-01-04 15:48:29.040973+00', 'e2b61246e684584ccc8565cdec5e8a87dfe84d78d57de96fa6a7f956c9b2a8b6', '2027-01-04 15:48:29.040973+00', NULL, 'e2b61246e684584ccc8565cdec5e8a87dfe84d78d57de96fa6a7f956c9b2a8b6', 'applied', '', '2027-01-04 15:48:29.040973+00', 'production', 'e2b61246e684584ccc8565cdec5e8a87dfe84d78d57de96fa6a7f956c9b2a8b6', 'e2b61246e684584ccc8565cdec5e8a87dfe84d78d57de96fa6a7f956c9b2a8b6', NULL, NULL, '', '2027-01-04 15:48:28.459959+00', '2027-01-04 15:47:52.741438+00', '2027-01-04 15:50:09.972046+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, '', 'verified', 'e2b61246e684584ccc8565cdec5e8a87dfe84d78d57de96fa6a7f956c9b2a8b6', 'e2b61246e684584ccc8565cdec5e8a87dfe84d78d57de96fa6a7f956c9b2a8b6', '{"rules": 2, "reason": "", "leftOut": [], "differences": []}', '', '2027-01-04 15:48:28.759031+00', 'production', NULL, '', NULL, '', '', '', '', NULL, NULL, '', NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.agents (id, kind, identifying, non_identifying, token_labels, labels, capabilities, host_name, service_name, version, version_major, version_minor, version_patch, os_type, credential, online, replica, transport, remote_address, connected_at, disconnected_at, disconnect_cause, last_seen_at, healthy, health, health_at, effective_config_hash, effective_config_at, components_hash, remote_config_hash, remote_config_status, remote_config_error, remote_config_at, fleet_name, assigned_config_hash, desired_config_hash, failed_config_hash, target_version, assignment_error, assigned_at, created_at, updated_at, components_reported, linked_collector, package_statuses, packages_hash, restart_requested_at, resync_requested_at, conflict_at, conflict_count, conflict_reason, config_proof, config_proof_offer, config_proof_report, config_proof_paths, link_refusal, failures_count_from, desired_fleet, connection_id, disconnect_reason, packages_at, config_cause, health_cause, update_state, failed_config_error, failed_config_at, fault_at, fault_cause, long_gap_ended_at, process_changed_at, restarted_at, short_runs, bridged_versions, temporary_change, offer_restored_at, resume_connection, resume_sequence, resume_fingerprint) VALUES ('01a2e162-a9e8-702c-9579-646e6bfacdeb', 'collector', '{"service.name": "otelcol-contrib", "service.version": "0.149.0"}', '{"os.type": "linux", "host.arch": "amd64", "host.name": "staging-1", "site.name": "Zürich: \"Süd\"", "site.type": "staging"}', '{}', '{}', 6151, 'staging-1', 'otelcol-contrib', '0.149.0', 0, 149, 0, 'linux', 'token:01a2e162-a9bd-734b-9b55-5f71652437c3', false, 'replica-1', 'http', '127.0.0.1', '2027-01-04 15:47:53.346033+00', '2027-01-04 15:50:09.972046+00', 'replica_stopped', '2027-01-04 15:50:08.40287+00', true, '{"status": "StatusOK", "healthy": true, "startTime": "2027-01-04T15:48:34.338377274Z", "statusTime": "2027-01-04T15:48:34.338377274Z"}', '2027-01-04 15:48:34.341302+00', '2c01e3a4460debb582ddb0e00fd6c2649da0316cdca5fd5ade56b096e0cb6068', '2027-01-04 15:48:34.341302+00', NULL, '2c01e3a4460debb582ddb0e00fd6c2649da0316cdca5fd5ade56b096e0cb6068', 'applied', '', '2027-01-04 15:48:34.341302+00', 'staging', '2c01e3a4460debb582ddb0e00fd6c2649da0316cdca5fd5ade56b096e0cb6068', '2c01e3a4460debb582ddb0e00fd6c2649da0316cdca5fd5ade56b096e0cb6068', NULL, NULL, '', '2027-01-04 15:48:33.303258+00', '2027-01-04 15:47:53.346033+00', '2027-01-04 15:50:09.972046+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, '', 'verified', '2c01e3a4460debb582ddb0e00fd6c2649da0316cdca5fd5ade56b096e0cb6068', '2c01e3a4460debb582ddb0e00fd6c2649da0316cdca5fd5ade56b096e0cb6068', '{"rules": 2, "reason": "", "leftOut": [], "differences": []}', '', '2027-01-04 15:48:34.129056+00', 'staging', NULL, '', NULL, '', '', '', '', NULL, NULL, '', NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.agents (id, kind, identifying, non_identifying, token_labels, labels, capabilities, host_name, service_name, version, version_major, version_minor, version_patch, os_type, credential, online, replica, transport, remote_address, connected_at, disconnected_at, disconnect_cause, last_seen_at, healthy, health, health_at, effective_config_hash, effective_config_at, components_hash, remote_config_hash, remote_config_status, remote_config_error, remote_config_at, fleet_name, assigned_config_hash, desired_config_hash, failed_config_hash, target_version, assignment_error, assigned_at, created_at, updated_at, components_reported, linked_collector, package_statuses, packages_hash, restart_requested_at, resync_requested_at, conflict_at, conflict_count, conflict_reason, config_proof, config_proof_offer, config_proof_report, config_proof_paths, link_refusal, failures_count_from, desired_fleet, connection_id, disconnect_reason, packages_at, config_cause, health_cause, update_state, failed_config_error, failed_config_at, fault_at, fault_cause, long_gap_ended_at, process_changed_at, restarted_at, short_runs, bridged_versions, temporary_change, offer_restored_at, resume_connection, resume_sequence, resume_fingerprint) VALUES ('01a2e162-ab32-78b8-a690-487417cf6199', 'collector', '{"service.name": "otelcol-contrib", "service.version": "0.149.0"}', '{"os.type": "linux", "host.arch": "amd64", "host.name": "warehouses-1", "site.name": "Zürich: \"Süd\"", "site.type": "warehouses"}', '{}', '{}', 6151, 'warehouses-1', 'otelcol-contrib', '0.149.0', 0, 149, 0, 'linux', 'token:01a2e162-ab1d-74a0-9016-2403c250b8d9', false, 'replica-1', 'http', '127.0.0.1', '2027-01-04 15:47:53.519213+00', '2027-01-04 15:50:09.972046+00', 'replica_stopped', '2027-01-04 15:50:08.405501+00', true, '{"status": "StatusOK", "healthy": true, "startTime": "2027-01-04T15:47:53.607618545Z", "statusTime": "2027-01-04T15:47:53.607618545Z"}', '2027-01-04 15:47:53.636972+00', '718b829b38ff5bd01195c13642a238f925cc0372ef401910d27c1124ba52e000', '2027-01-04 15:47:53.636972+00', NULL, '718b829b38ff5bd01195c13642a238f925cc0372ef401910d27c1124ba52e000', 'applied', '', '2027-01-04 15:47:53.636972+00', 'warehouses', '718b829b38ff5bd01195c13642a238f925cc0372ef401910d27c1124ba52e000', '718b829b38ff5bd01195c13642a238f925cc0372ef401910d27c1124ba52e000', NULL, NULL, '', '2027-01-04 15:47:53.542898+00', '2027-01-04 15:47:53.519213+00', '2027-01-04 15:50:09.972046+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, '', 'verified', '718b829b38ff5bd01195c13642a238f925cc0372ef401910d27c1124ba52e000', '718b829b38ff5bd01195c13642a238f925cc0372ef401910d27c1124ba52e000', '{"rules": 2, "reason": "", "leftOut": [], "differences": []}', '', '2027-01-04 15:47:53.542898+00', 'warehouses', NULL, '', NULL, '', '', '', '', NULL, NULL, '', NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.agents (id, kind, identifying, non_identifying, token_labels, labels, capabilities, host_name, service_name, version, version_major, version_minor, version_patch, os_type, credential, online, replica, transport, remote_address, connected_at, disconnected_at, disconnect_cause, last_seen_at, healthy, health, health_at, effective_config_hash, effective_config_at, components_hash, remote_config_hash, remote_config_status, remote_config_error, remote_config_at, fleet_name, assigned_config_hash, desired_config_hash, failed_config_hash, target_version, assignment_error, assigned_at, created_at, updated_at, components_reported, linked_collector, package_statuses, packages_hash, restart_requested_at, resync_requested_at, conflict_at, conflict_count, conflict_reason, config_proof, config_proof_offer, config_proof_report, config_proof_paths, link_refusal, failures_count_from, desired_fleet, connection_id, disconnect_reason, packages_at, config_cause, health_cause, update_state, failed_config_error, failed_config_at, fault_at, fault_cause, long_gap_ended_at, process_changed_at, restarted_at, short_runs, bridged_versions, temporary_change, offer_restored_at, resume_connection, resume_sequence, resume_fingerprint) VALUES ('01a2e162-aaed-7a73-aac6-57cb2f1f7e32', 'collector', '{"service.name": "otelcol-contrib", "service.version": "0.149.0"}', '{"os.type": "linux", "host.arch": "amd64", "host.name": "retail-1", "site.name": "Zürich: \"Süd\"", "site.type": "retail"}', '{}', '{}', 6151, 'retail-1', 'otelcol-contrib', '0.149.0', 0, 149, 0, 'linux', 'token:01a2e162-aad3-7b07-ac63-da523cc1377c', false, 'replica-1', 'http', '127.0.0.1', '2027-01-04 15:47:53.113781+00', '2027-01-04 15:50:09.972046+00', 'replica_stopped', '2027-01-04 15:50:08.400726+00', true, '{"status": "StatusOK", "healthy": true, "startTime": "2027-01-04T15:48:39.175279615Z", "statusTime": "2027-01-04T15:48:39.175279615Z"}', '2027-01-04 15:48:39.16354+00', 'a0581d1e386d22b9273c62e7fdc81593ccfdfe3045d53430b78ac702fbc84181', '2027-01-04 15:48:39.16354+00', NULL, 'a0581d1e386d22b9273c62e7fdc81593ccfdfe3045d53430b78ac702fbc84181', 'applied', '', '2027-01-04 15:48:39.16354+00', 'retail', 'a0581d1e386d22b9273c62e7fdc81593ccfdfe3045d53430b78ac702fbc84181', 'a0581d1e386d22b9273c62e7fdc81593ccfdfe3045d53430b78ac702fbc84181', NULL, NULL, '', '2027-01-04 15:48:38.612497+00', '2027-01-04 15:47:53.113781+00', '2027-01-04 15:50:09.972046+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, '', 'verified', 'a0581d1e386d22b9273c62e7fdc81593ccfdfe3045d53430b78ac702fbc84181', 'a0581d1e386d22b9273c62e7fdc81593ccfdfe3045d53430b78ac702fbc84181', '{"rules": 2, "reason": "", "leftOut": [], "differences": []}', '', '2027-01-04 15:48:38.873038+00', 'retail', NULL, '', NULL, '', '', '', '', NULL, NULL, '', NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL);

INSERT INTO public.api_tokens (id, token_hash, prefix, name, role, created_by, created_at, expires_at, revoked_at, last_used_at, fleets) VALUES ('01a2e162-97fe-7bb7-beba-5904b292465c', 'd2f86f40a49fbb7eff30525cded524ef0d9c056deea00c998df060355a43019f', 'myra_testte', 'bootstrap admin', 'admin', 'system', '2027-01-04 15:47:44.76648+00', NULL, NULL, '2027-01-04 15:50:09.942587+00', NULL);

INSERT INTO public.audit_chain (only_row, head_position, head_hash, anchor_position, anchor_hash, written_by, timeline) VALUES (true, 43, '\x1b3c1bb7cd343541e57b71bb05702492bae7a5a2bacd8a892147ce9e60e5a768', 0, '\x', '2647', '00000001');

INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (1, '2027-01-04 15:47:48.896+00', 'system', 'gitops.apply', 'revision', 'fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360', 'success', '{"changedObjects": 12}', '', '', 1, '\x42678190dcd312107aa3406ce2c719b89314c121398a703362ad493f28d900dc');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (2, '2027-01-04 15:47:49.205+00', 'token:01a2e162-97fe-7bb7-beba-5904b292465c', 'enrollment_token.create', 'enrollment_token', '01a2e162-a955-72a4-92eb-7ec0568495bd', 'success', '{"name": "test", "prefix": "myre_ulZUuS"}', '01a2e162-a930-7382-b0be-ec3436eab03e', '127.0.0.1', 2, '\xbc18ccfa01d44a0a799eada8847971913f5759831e3c169bbf118db61710e296');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (3, '2027-01-04 15:47:49.309+00', 'token:01a2e162-a955-72a4-92eb-7ec0568495bd', 'host_credential.issue', 'host_credential', '01a2e162-a9bd-734b-9b55-5f71652437c3', 'success', '{"hostName": "staging-1", "enrollmentToken": "01a2e162-a955-72a4-92eb-7ec0568495bd"}', '01a2e162-a998-7d96-b82e-68a0462c231e', '127.0.0.1', 3, '\x36e1a4bb1960ca67a0733b97f90666150b8d78c6b9185016bc4378705bf96d2b');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (4, '2027-01-04 15:47:49.372+00', 'token:01a2e162-a955-72a4-92eb-7ec0568495bd', 'host_credential.issue', 'host_credential', '01a2e162-a9fc-7596-8e8c-194dea932cf2', 'success', '{"hostName": "lab-1", "enrollmentToken": "01a2e162-a955-72a4-92eb-7ec0568495bd"}', '01a2e162-a9f3-7fbc-b5da-012536818e78', '127.0.0.1', 4, '\x5d855a4e25e329cc32cc9f5982afad81cc8c6a2312954e6732f8e735371c15cb');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (5, '2027-01-04 15:47:49.403+00', 'token:01a2e162-a955-72a4-92eb-7ec0568495bd', 'host_credential.issue', 'host_credential', '01a2e162-aa1b-715a-879e-22dc4e7b7711', 'success', '{"hostName": "qa-1", "enrollmentToken": "01a2e162-a955-72a4-92eb-7ec0568495bd"}', '01a2e162-aa18-7856-b382-f433f97c02cb', '127.0.0.1', 5, '\x0c3382f96835e70f6fa2d69dfb1eafcbabd1e08e52d2ecc78d5e34806afbbeea');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (6, '2027-01-04 15:47:49.496+00', 'token:01a2e162-a955-72a4-92eb-7ec0568495bd', 'host_credential.issue', 'host_credential', '01a2e162-aa78-7c60-8d76-e0e007a01717', 'success', '{"hostName": "production-1", "enrollmentToken": "01a2e162-a955-72a4-92eb-7ec0568495bd"}', '01a2e162-aa5f-7643-bfc9-a47719fea2ac', '127.0.0.1', 6, '\x3cab5e3025a13af06455744913dca381f02492973048617ed454b6892ae7ccdc');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (7, '2027-01-04 15:47:49.587+00', 'token:01a2e162-a955-72a4-92eb-7ec0568495bd', 'host_credential.issue', 'host_credential', '01a2e162-aad3-7b07-ac63-da523cc1377c', 'success', '{"hostName": "retail-1", "enrollmentToken": "01a2e162-a955-72a4-92eb-7ec0568495bd"}', '01a2e162-aac2-75af-b4b6-ef8a57ce27c5', '127.0.0.1', 7, '\x1bb22688f8bb5d743b69e352b100e4991c9277ee1c7bfd9f7795066c1b6bd4ca');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (8, '2027-01-04 15:47:49.633+00', 'token:01a2e162-a955-72a4-92eb-7ec0568495bd', 'host_credential.issue', 'host_credential', '01a2e162-ab01-7cd6-ba69-afdb80d300e1', 'success', '{"hostName": "offices-1", "enrollmentToken": "01a2e162-a955-72a4-92eb-7ec0568495bd"}', '01a2e162-aafb-7c23-ad8e-bd6e7bca4362', '127.0.0.1', 8, '\x2b0a22f5f706ff0153880f884ae6a76feef1155b2ee72b5bf0da9728d319dbce');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (9, '2027-01-04 15:47:49.661+00', 'token:01a2e162-a955-72a4-92eb-7ec0568495bd', 'host_credential.issue', 'host_credential', '01a2e162-ab1d-74a0-9016-2403c250b8d9', 'success', '{"hostName": "warehouses-1", "enrollmentToken": "01a2e162-a955-72a4-92eb-7ec0568495bd"}', '01a2e162-ab18-71d5-8ec7-6856c686d394', '127.0.0.1', 9, '\x846fd65bf0396cb1c9f7fb074c9236bfae2872136c78a8d767346fc6a5206883');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (10, '2027-01-04 15:47:49.699+00', 'token:01a2e162-97fe-7bb7-beba-5904b292465c', 'enrollment_token.create', 'enrollment_token', '01a2e162-ab43-7ff2-8031-af8b9f0198de', 'success', '{"name": "payments", "fleet": "payments", "prefix": "myre_IIdNnO"}', '01a2e162-ab3e-7878-b014-1f6f2fb48e38', '127.0.0.1', 10, '\x793216b6c05c1343fe6d9bc3a37d2cf6d786987bf7cd29d1ac7e07f4b7708d4d');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (11, '2027-01-04 15:47:49.731+00', 'token:01a2e162-ab43-7ff2-8031-af8b9f0198de', 'host_credential.issue', 'host_credential', '01a2e162-ab63-7e17-a409-b7e7b725a8b5', 'success', '{"fleet": "payments", "hostName": "payments-1", "enrollmentToken": "01a2e162-ab43-7ff2-8031-af8b9f0198de"}', '01a2e162-ab5b-734d-9f14-ef79f93fcf05', '127.0.0.1', 11, '\xcd59ac309bcb5d1ab572a198f2726b3ae9a1ab9bb3b675970157f5b65a03e3ee');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (14, '2027-01-04 15:47:49.836+00', 'system', 'host_secret.change', 'host_secret', 'backend-key', 'success', '{"change": "added", "fleets": ["payments"], "previousFleets": []}', '', '', 14, '\xa7e891b6e407e0f691e528dd15f5be70ff599854aefbf52a9d2427b3cb7dde8c');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (15, '2027-01-04 15:47:51.283+00', 'token:01a2e162-97fe-7bb7-beba-5904b292465c', 'agent.revoke', 'agent', '01a2e162-ac22-7c77-bd4e-d66ae27a9c36', 'success', '{"reason": "test", "hostname": "revoked-1"}', '01a2e162-b15b-71f3-9fb8-d414b17b1c0c', '127.0.0.1', 15, '\xa0dad64bbc748ae7957e6abaaf3fd075ad413d79a84f23b9259b70e2aad4cce4');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (16, '2027-01-04 15:47:54.139+00', 'system', 'rollout.create', 'rollout', '01a2e162-bba4-741d-be05-19fec2c9be2a', 'success', '{"kind": "secrets", "fleet": "payments", "toRef": "d0b4d09d28cc75e3", "origin": "gitops", "targets": 2}', '', '', 16, '\x4ed436c5ead83a42ecf9e2fbe3cec2789c183a7c512d881627769ba131eb367f');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (17, '2027-01-04 15:48:04.102+00', 'token:01a2e162-97fe-7bb7-beba-5904b292465c', 'temporary_change.start', 'agent', '01a2e162-aa0b-7077-bdd6-947ee07aac18', 'success', '{"kind": "tap", "fleet": "lab", "force": "false", "change": "01a2e162-e386-70f9-b13e-9d618150f48b", "duration": "1m0s", "pipeline": "logs", "position": "after"}', '01a2e162-e379-7a57-9582-c6d3fdb38983', '127.0.0.1', 17, '\x47515e8ce0c8805983a21c85ad1ff77ff440ad7b555479e702c1f86c20f7fb33');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (19, '2027-01-04 15:48:05.48+00', 'token:01a2e162-97fe-7bb7-beba-5904b292465c', 'temporary_change.end', 'agent', '01a2e162-aa0b-7077-bdd6-947ee07aac18', 'success', '{"force": "false", "change": "01a2e162-e386-70f9-b13e-9d618150f48b"}', '01a2e162-e8d8-7a60-84bd-e74ca80034d1', '127.0.0.1', 19, '\xb784f2c3f76f3b105d2265c2905140d9c4a06c47a525e53a56f99112da7f11c5');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (20, '2027-01-04 15:48:06.428+00', 'token:01a2e162-97fe-7bb7-beba-5904b292465c', 'rollout.approve', 'rollout', '01a2e162-bba4-741d-be05-19fec2c9be2a', 'success', '{"wave": "rest", "fleet": "payments", "before": "waiting_approval", "waveNumber": 2}', '01a2e162-ec8c-7962-9c49-e925f44cd3df', '127.0.0.1', 20, '\x3538074f80ddf31fe2af095b61f890330fb0e0a7b5e9932252e5b4043e691da0');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (28, '2027-01-04 15:48:27.61+00', 'token:01a2e162-97fe-7bb7-beba-5904b292465c', 'fleet.skip_soak', 'fleet', 'production', 'success', '{"state": "waiting", "reason": "test", "revision": "93a3d634f35c5fcce0afbb5894b37d3d3164786d4ba9676c00384a0e470c2681"}', '01a2e163-3e65-7ed4-a6e6-ad6c6ac4fb33', '127.0.0.1', 28, '\x7980bb82431c65fc9ff8bf08ae37f63e70fd4c8bfe7c0cb9cbb02e0fa453b894');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (29, '2027-01-04 15:48:28.294+00', 'gitops', 'fleet.promote', 'fleet', 'production', 'success', '{"to": "93a3d634f35c5fcce0afbb5894b37d3d3164786d4ba9676c00384a0e470c2681", "from": "fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360", "reason": "an operator skipped the wait"}', '', '', 29, '\x0f35033ddb8843a977ed9ae56390347a278c87f40de7f2490d3af342831db94f');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (35, '2027-01-04 15:48:37.67+00', 'system', 'gitops.apply', 'revision', '44521f38108063b416f4827f82babb4c65a019dbce966e3606f5ec971989fb88', 'success', '{"changedObjects": 1}', '', '', 35, '\x5300ec9b47e5d5308244a09275ecbb9ecf01ea575136be45efab526a47fa8a67');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (39, '2027-01-04 15:48:44.122+00', 'gitops', 'rollout.create', 'rollout', '01a2e163-7fad-7f3a-97d6-ac9724813c46', 'success', '{"kind": "config", "fleet": "lab", "toRef": "62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7", "origin": "gitops", "targets": 1}', '', '', 39, '\x12a7443163a86502cf0940236f50e1fe55829725b451fcb4308e6e1b7c6c2e43');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (40, '2027-01-04 15:48:46.717+00', 'token:01a2e162-97fe-7bb7-beba-5904b292465c', 'fleet.revert', 'fleet', 'lab', 'success', '{"to": "44521f38108063b416f4827f82babb4c65a019dbce966e3606f5ec971989fb88", "from": "62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7", "reason": "test", "expedited": false}', '01a2e163-889e-73d5-8f9a-f20398f14be3', '127.0.0.1', 40, '\x7a3aceedb3ca246e77d6c62c691550a7aec80a46355070c63689599c798c1e5e');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (43, '2027-01-04 15:48:52.869+00', 'gitops', 'rollout.create', 'rollout', '01a2e163-a124-7359-a250-c62f7172d18f', 'success', '{"kind": "config", "fleet": "qa", "toRef": "6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd", "origin": "gitops", "targets": 1}', '', '', 43, '\x1b3c1bb7cd343541e57b71bb05702492bae7a5a2bacd8a892147ce9e60e5a768');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (12, '2027-01-04 15:47:49.773+00', 'token:01a2e162-ab43-7ff2-8031-af8b9f0198de', 'host_credential.issue', 'host_credential', '01a2e162-ab8d-7b13-b43a-e2cc57783a3c', 'success', '{"fleet": "payments", "hostName": "payments-2", "enrollmentToken": "01a2e162-ab43-7ff2-8031-af8b9f0198de"}', '01a2e162-ab84-7c05-ba3d-0929c5cc52f1', '127.0.0.1', 12, '\x61f4f68ba8d70f608670c3a8544aa6e760ff15a80afe01aa2a08ba53e66772fa');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (13, '2027-01-04 15:47:49.88+00', 'token:01a2e162-ab43-7ff2-8031-af8b9f0198de', 'host_credential.issue', 'host_credential', '01a2e162-abf8-7809-9dde-36556192b462', 'success', '{"fleet": "payments", "hostName": "revoked-1", "enrollmentToken": "01a2e162-ab43-7ff2-8031-af8b9f0198de"}', '01a2e162-abf0-7f14-8e87-5129721f569d', '127.0.0.1', 13, '\x8163cb86ddae41e2fd43c0ba9c2dd2e0205943eea8651998029198246e157b9c');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (18, '2027-01-04 15:48:05.223+00', 'system', 'temporary_change.finish', 'agent', '01a2e162-aa0b-7077-bdd6-947ee07aac18', 'success', '{"change": "01a2e162-e386-70f9-b13e-9d618150f48b", "outcome": "limit", "records": "2"}', '', '', 18, '\x3b0d257c3631f4f60671c9351b648ca52e72b444636d16053884155bd97099ca');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (21, '2027-01-04 15:48:09.736+00', 'token:01a2e162-ab63-7e17-a409-b7e7b725a8b5', 'host_secret.download', 'host_credential', '01a2e162-ab63-7e17-a409-b7e7b725a8b5', 'success', '{"with": "host credential", "fleet": "payments", "names": "backend-key", "version": "d0b4d09d28cc75e3", "hostName": "payments-1", "collector": "01a2e162-ab6a-7301-935a-0f71ff0daf8f", "enrollmentToken": "01a2e162-ab43-7ff2-8031-af8b9f0198de"}', '01a2e162-f968-7177-8826-268a464fd006', '127.0.0.1', 21, '\x5630b3e0b4d84d365fca53171ff05c1feb3d0785d10692b975a5157f4dd7f1ea');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (22, '2027-01-04 15:48:09.779+00', 'token:01a2e162-ab8d-7b13-b43a-e2cc57783a3c', 'host_secret.download', 'host_credential', '01a2e162-ab8d-7b13-b43a-e2cc57783a3c', 'success', '{"with": "host credential", "fleet": "payments", "names": "backend-key", "version": "d0b4d09d28cc75e3", "hostName": "payments-2", "collector": "01a2e162-abd4-72f0-8a16-7204bce6f036", "enrollmentToken": "01a2e162-ab43-7ff2-8031-af8b9f0198de"}', '01a2e162-f9a1-7190-a88e-5d363eaa2000', '127.0.0.1', 22, '\x31ed25b1e8d806b8b1c96d8e0d4a4ee946ea3a2082d0f04a55dabf0ab9a3f371');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (23, '2027-01-04 15:48:12.203+00', 'system', 'host_secret.change', 'host_secret', 'backend-key', 'success', '{"change": "value", "fleets": ["payments"], "previousFleets": ["payments"]}', '', '', 23, '\x8c2e533ce73eb4ae0850dd47903cb3954e92918e3d63b1da8bb1b542ead6b88c');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (24, '2027-01-04 15:48:16.81+00', 'system', 'rollout.create', 'rollout', '01a2e163-150e-73b9-9751-2a1a910900f1', 'success', '{"kind": "secrets", "fleet": "payments", "toRef": "c8bbf4fb177d676d", "origin": "gitops", "targets": 2}', '', '', 24, '\xcb2d0cff8cfb12350dc98e1a12f81297b9bd33dae0731ec63a9ced0d92bc30fd');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (25, '2027-01-04 15:48:21.795+00', 'token:01a2e162-ab63-7e17-a409-b7e7b725a8b5', 'host_secret.download', 'host_credential', '01a2e162-ab63-7e17-a409-b7e7b725a8b5', 'success', '{"with": "host credential", "fleet": "payments", "names": "backend-key", "version": "c8bbf4fb177d676d", "enrollmentToken": "01a2e162-ab43-7ff2-8031-af8b9f0198de"}', '01a2e163-289c-7738-b5dd-7272f57b4930', '127.0.0.1', 25, '\x571753130db83418f9935edae422c0c7efe045581fbaeb6583caf2f5ad679ca9');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (26, '2027-01-04 15:48:22.942+00', 'system', 'gitops.apply', 'revision', '93a3d634f35c5fcce0afbb5894b37d3d3164786d4ba9676c00384a0e470c2681', 'success', '{"changedObjects": 2}', '', '', 26, '\x41fd6112f3b57c292438d308c38cfb074ff4549a25f28f4156ae97dc34d06bb5');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (27, '2027-01-04 15:48:24.23+00', 'gitops', 'rollout.create', 'rollout', '01a2e163-31ba-7d94-b2bd-c03f9cf01cdf', 'success', '{"kind": "config", "fleet": "staging", "toRef": "93a3d634f35c5fcce0afbb5894b37d3d3164786d4ba9676c00384a0e470c2681", "origin": "gitops", "targets": 1}', '', '', 27, '\x34cd23b522055fcd79110cb5b0e03f6001737edede3f006c5b9ff3d191ac09ba');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (30, '2027-01-04 15:48:28.607+00', 'gitops', 'rollout.create', 'rollout', '01a2e163-4312-717c-80c5-bfbf134748bc', 'success', '{"kind": "config", "fleet": "production", "toRef": "93a3d634f35c5fcce0afbb5894b37d3d3164786d4ba9676c00384a0e470c2681", "origin": "gitops", "targets": 1}', '', '', 30, '\xc3ebb70b1404e9e64921e2276bf5ea2eebbe2e224df22528261ceb7f79530264');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (31, '2027-01-04 15:48:28.586+00', 'system', 'gitops.apply', 'revision', '2b767eee71edde7c25c60ef94027071943f6170cf1153346c7a29c3a746458fa', 'success', '{"changedObjects": 1}', '', '', 31, '\x4153a4cd4775647c89392c9d77c1bb394eb195424e644da8f4bf014cec6d6061');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (32, '2027-01-04 15:48:29.688+00', 'gitops', 'rollout.create', 'rollout', '01a2e163-4762-7e5c-99e1-052e55ec1260', 'success', '{"kind": "config", "fleet": "retail", "toRef": "2b767eee71edde7c25c60ef94027071943f6170cf1153346c7a29c3a746458fa", "origin": "gitops", "targets": 1}', '', '', 32, '\xd0bb63f93f316213d655964aca6f1709fbe090898d72fafbba0e047e28e0c9b1');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (33, '2027-01-04 15:48:33.165+00', 'system', 'gitops.apply', 'revision', '72f242562b7553998d215d8736b99107f39bb8bcfa90de326977f78ead667251', 'success', '{"changedObjects": 3}', '', '', 33, '\x9afab66222ea37c4552d241bca34d8989be2fb0c3a0365772337d869949c1e88');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (34, '2027-01-04 15:48:33.988+00', 'gitops', 'rollout.create', 'rollout', '01a2e163-5822-70e8-80b9-d5e868671883', 'success', '{"kind": "config", "fleet": "staging", "toRef": "72f242562b7553998d215d8736b99107f39bb8bcfa90de326977f78ead667251", "origin": "gitops", "targets": 1}', '', '', 34, '\x704a125f83454bcf4df429524511af94f6955addaa3af6fdfec9ce1e2c8c771f');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (36, '2027-01-04 15:48:38.3+00', 'gitops', 'fleet.promote', 'fleet', 'retail', 'success', '{"to": "93a3d634f35c5fcce0afbb5894b37d3d3164786d4ba9676c00384a0e470c2681", "from": "2b767eee71edde7c25c60ef94027071943f6170cf1153346c7a29c3a746458fa", "reason": "the promoted change was reverted"}', '', '', 36, '\xf8ba89557371264075af36b3014b852ec9989d1452dc0a484bfd97456a905a5d');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (37, '2027-01-04 15:48:38.718+00', 'gitops', 'rollout.create', 'rollout', '01a2e163-6aa7-7919-88e0-6f98f646d6fe', 'success', '{"kind": "config", "fleet": "retail", "toRef": "93a3d634f35c5fcce0afbb5894b37d3d3164786d4ba9676c00384a0e470c2681", "origin": "gitops", "targets": 1}', '', '', 37, '\x42e13699fb62d4d67b63b80b623f218406f4cfb4ac9ab0ee8dd3bc319d5cb3d1');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (38, '2027-01-04 15:48:43.159+00', 'system', 'gitops.apply', 'revision', '62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7', 'success', '{"changedObjects": 2}', '', '', 38, '\xe509055ab943f75f250fa4683b08bf6a69785113c5491fd4ab71bded681351aa');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (42, '2027-01-04 15:48:51.768+00', 'system', 'gitops.apply', 'revision', '6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd', 'success', '{"changedObjects": 2}', '', '', 42, '\xae78df64721711793e83d96729c6664b71404fd416a22a5406ef58def6b5c633');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (41, '2027-01-04 15:48:47.938+00', 'token:01a2e162-97fe-7bb7-beba-5904b292465c', 'rollout.create', 'rollout', '01a2e163-89fd-7524-bf06-7693b1af5bbb', 'success', '{"kind": "config", "fleet": "lab", "toRef": "44521f38108063b416f4827f82babb4c65a019dbce966e3606f5ec971989fb88", "origin": "ui", "targets": 1}', '', '', 41, '\x153a9d4a922071684fb3c0997b2948d475cf4f205eceada092c5a16668190a54');

INSERT INTO public.component_sets (hash, components, created_at, used_at, times_stored) VALUES ('a7f197062a55deed7e14c34b35f98bbeb0ece1fac71aa1828870baa59528fac0', '{"exporters": ["otlp_grpc", "otlp_http"], "receivers": ["otlp"], "connectors": ["forward"], "processors": ["batch", "filter", "resource"]}', '2027-01-04 15:47:53.758457+00', '2027-01-04 15:47:53.758457+00', 1);

INSERT INTO public.effective_configs (hash, body, content_type, created_at, used_at, times_stored) VALUES ('8cb885f8425702beb19ab0a890c70a707983b66d8cbc11a0ec2a2997f34c71b4', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a70726f636573736f72733a0a202062617463683a0a2020202073656e645f62617463685f73697a653a203430300a2020202074696d656f75743a2035730a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a207465616d0a202020202020202076616c75653a20746573740a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'text/yaml', '2027-01-04 15:47:52.300452+00', '2027-01-04 15:47:52.614125+00', 2);
INSERT INTO public.effective_configs (hash, body, content_type, created_at, used_at, times_stored) VALUES ('718b829b38ff5bd01195c13642a238f925cc0372ef401910d27c1124ba52e000', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a70726f636573736f72733a0a202062617463683a0a2020202073656e645f62617463685f73697a653a203330300a2020202074696d656f75743a2035730a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a207465616d0a202020202020202076616c75653a20746573740a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'text/yaml', '2027-01-04 15:47:53.636972+00', '2027-01-04 15:47:53.636972+00', 1);
INSERT INTO public.effective_configs (hash, body, content_type, created_at, used_at, times_stored) VALUES ('e2b61246e684584ccc8565cdec5e8a87dfe84d78d57de96fa6a7f956c9b2a8b6', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a70726f636573736f72733a0a202062617463683a0a2020202073656e645f62617463685f73697a653a203130300a2020202074696d656f75743a2032730a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a207465616d0a202020202020202076616c75653a20746573740a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'text/yaml', '2027-01-04 15:48:25.055163+00', '2027-01-04 15:48:29.040973+00', 2);
INSERT INTO public.effective_configs (hash, body, content_type, created_at, used_at, times_stored) VALUES ('2c01e3a4460debb582ddb0e00fd6c2649da0316cdca5fd5ade56b096e0cb6068', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a70726f636573736f72733a0a202062617463683a0a2020202073656e645f62617463685f73697a653a203130310a2020202074696d656f75743a2032730a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a207465616d0a202020202020202076616c75653a20746573740a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'text/yaml', '2027-01-04 15:48:34.341302+00', '2027-01-04 15:48:34.341302+00', 1);
INSERT INTO public.effective_configs (hash, body, content_type, created_at, used_at, times_stored) VALUES ('a0581d1e386d22b9273c62e7fdc81593ccfdfe3045d53430b78ac702fbc84181', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a70726f636573736f72733a0a202062617463683a0a2020202073656e645f62617463685f73697a653a203130300a2020202074696d656f75743a2033730a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a207465616d0a202020202020202076616c75653a20746573740a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'text/yaml', '2027-01-04 15:48:39.16354+00', '2027-01-04 15:48:39.16354+00', 1);
INSERT INTO public.effective_configs (hash, body, content_type, created_at, used_at, times_stored) VALUES ('95eb90ff6cefd83e1ed55f89d822f902922b40d9cc7dc4507f31bdbcd0ae2a90', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a70726f636573736f72733a0a202062617463683a0a2020202073656e645f62617463685f73697a653a203230300a2020202074696d656f75743a2035730a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a207465616d0a202020202020202076616c75653a20746573740a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'text/yaml', '2027-01-04 15:47:51.910089+00', '2027-01-04 15:48:48.348434+00', 3);
INSERT INTO public.effective_configs (hash, body, content_type, created_at, used_at, times_stored) VALUES ('dda73c3df3fc118ce31c993152be8bf9af0d0e52ed587375fa49205f3499ed48', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a70726f636573736f72733a0a202062617463683a0a2020202073656e645f62617463685f73697a653a203330310a2020202074696d656f75743a2035730a202070726f626162696c69737469635f73616d706c65723a0a2020202073616d706c696e675f70657263656e746167653a203130300a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d2070726f626162696c69737469635f73616d706c65720a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a202074656c656d657472793a0a202020206c6f67733a0a20202020202070726f636573736f72733a0a20202020202020202d2062617463683a0a2020202020202020202020206578706f72745f74696d656f75743a20323030300a2020202020202020202020206578706f727465723a0a20202020202020202020202020206f746c703a0a2020202020202020202020202020202063657274696669636174653a20247b656e763a4d595249415243485f43415f46494c453a2d6e756c6c7d0a20202020202020202020202020202020636f6d7072657373696f6e3a20677a69700a20202020202020202020202020202020656e64706f696e743a2068747470733a2f2f6d797269617263682e6578616d706c652f6f746c702f76312f6c6f67730a20202020202020202020202020202020686561646572733a0a2020202020202020202020202020202020202d206e616d653a20417574686f72697a6174696f6e0a202020202020202020202020202020202020202076616c75653a2042656172657220247b656e763a4d595249415243485f454e524f4c4c4d454e545f544f4b454e7d0a2020202020202020202020202020202070726f746f636f6c3a20687474702f70726f746f6275660a2020202020202020202020202020202074696d656f75743a20323030300a2020202020202020202020206d61785f6578706f72745f62617463685f73697a653a203235360a2020202020202020202020206d61785f71756575655f73697a653a203235360a2020202020202020202020207363686564756c655f64656c61793a20353030300a202020206d6574726963733a0a202020202020726561646572733a0a20202020202020202d2070756c6c3a0a2020202020202020202020206578706f727465723a0a202020202020202020202020202070726f6d6574686575733a0a20202020202020202020202020202020686f73743a206c6f63616c686f73740a20202020202020202020202020202020706f72743a20383838380a20202020202020202020202020202020776974686f75745f73636f70655f696e666f3a20747275650a20202020202020202020202020202020776974686f75745f747970655f7375666669783a20747275650a20202020202020202020202020202020776974686f75745f756e6974733a20747275650a20202020202020202d20706572696f6469633a0a2020202020202020202020206578706f727465723a0a20202020202020202020202020206f746c703a0a2020202020202020202020202020202063657274696669636174653a20247b656e763a4d595249415243485f43415f46494c453a2d6e756c6c7d0a20202020202020202020202020202020636f6d7072657373696f6e3a20677a69700a20202020202020202020202020202020656e64706f696e743a2068747470733a2f2f6d797269617263682e6578616d706c652f6f746c702f76312f6d6574726963730a20202020202020202020202020202020686561646572733a0a2020202020202020202020202020202020202d206e616d653a20417574686f72697a6174696f6e0a202020202020202020202020202020202020202076616c75653a2042656172657220247b656e763a4d595249415243485f454e524f4c4c4d454e545f544f4b454e7d0a2020202020202020202020202020202070726f746f636f6c3a20687474702f70726f746f6275660a2020202020202020202020202020202074696d656f75743a20333030300a202020202020202020202020696e74657276616c3a20353030300a20202020202020202020202074696d656f75743a20333030300a', 'text/yaml', '2027-01-04 15:48:57.070806+00', '2027-01-04 15:48:57.070806+00', 1);

INSERT INTO public.enrolled_hosts (id, shared_token_id, collector_id, collector_since, updater_id, updater_since, host_name, deleted_agent_seen_at, idle_seconds) VALUES ('01a2e162-abf8-79e6-83d6-782ce3e19107', NULL, '01a2e162-ac22-7c77-bd4e-d66ae27a9c36', '2027-01-04 15:47:50.803548+00', NULL, NULL, 'revoked-1', NULL, 0);
INSERT INTO public.enrolled_hosts (id, shared_token_id, collector_id, collector_since, updater_id, updater_since, host_name, deleted_agent_seen_at, idle_seconds) VALUES ('01a2e162-a9fc-7334-b968-25bc0b95cc8b', NULL, '01a2e162-aa0b-7077-bdd6-947ee07aac18', '2027-01-04 15:47:51.423817+00', NULL, NULL, 'lab-1', NULL, 0);
INSERT INTO public.enrolled_hosts (id, shared_token_id, collector_id, collector_since, updater_id, updater_since, host_name, deleted_agent_seen_at, idle_seconds) VALUES ('01a2e162-ab01-7c7d-b406-eb8d7a51172e', NULL, '01a2e162-ab0a-7134-bbb9-3d4406ce3403', '2027-01-04 15:47:52.021524+00', NULL, NULL, 'offices-1', NULL, 0);
INSERT INTO public.enrolled_hosts (id, shared_token_id, collector_id, collector_since, updater_id, updater_since, host_name, deleted_agent_seen_at, idle_seconds) VALUES ('01a2e162-ab63-7f45-8d11-addc94dccdd0', NULL, '01a2e162-ab6a-7301-935a-0f71ff0daf8f', '2027-01-04 15:47:52.172227+00', '01a2e162-ab6a-711c-aa1d-691d0932e618', '2027-01-04 15:47:52.380785+00', 'payments-1', NULL, 0);
INSERT INTO public.enrolled_hosts (id, shared_token_id, collector_id, collector_since, updater_id, updater_since, host_name, deleted_agent_seen_at, idle_seconds) VALUES ('01a2e162-ab8d-79e5-b2bc-326f579c533d', NULL, '01a2e162-abd4-72f0-8a16-7204bce6f036', '2027-01-04 15:47:52.510621+00', '01a2e162-abd4-725e-a267-3dc574c05758', '2027-01-04 15:47:52.661112+00', 'payments-2', NULL, 0);
INSERT INTO public.enrolled_hosts (id, shared_token_id, collector_id, collector_since, updater_id, updater_since, host_name, deleted_agent_seen_at, idle_seconds) VALUES ('01a2e162-aa78-72ed-9518-698e6bcd0b13', NULL, '01a2e162-aab7-7e71-84a7-11853b9fc6b5', '2027-01-04 15:47:52.721061+00', NULL, NULL, 'production-1', NULL, 0);
INSERT INTO public.enrolled_hosts (id, shared_token_id, collector_id, collector_since, updater_id, updater_since, host_name, deleted_agent_seen_at, idle_seconds) VALUES ('01a2e162-aa1b-7a2b-90ad-4dd7d2168c73', NULL, '01a2e162-aa48-745c-8581-2fc123c5b87c', '2027-01-04 15:47:52.912451+00', NULL, NULL, 'qa-1', NULL, 0);
INSERT INTO public.enrolled_hosts (id, shared_token_id, collector_id, collector_since, updater_id, updater_since, host_name, deleted_agent_seen_at, idle_seconds) VALUES ('01a2e162-aad3-779e-bd45-dedafbc2b6a1', NULL, '01a2e162-aaed-7a73-aac6-57cb2f1f7e32', '2027-01-04 15:47:53.099557+00', NULL, NULL, 'retail-1', NULL, 0);
INSERT INTO public.enrolled_hosts (id, shared_token_id, collector_id, collector_since, updater_id, updater_since, host_name, deleted_agent_seen_at, idle_seconds) VALUES ('01a2e162-a9bd-780f-b02b-59406f374ca9', NULL, '01a2e162-a9e8-702c-9579-646e6bfacdeb', '2027-01-04 15:47:53.324711+00', NULL, NULL, 'staging-1', NULL, 0);
INSERT INTO public.enrolled_hosts (id, shared_token_id, collector_id, collector_since, updater_id, updater_since, host_name, deleted_agent_seen_at, idle_seconds) VALUES ('01a2e162-ab1d-7a01-a94d-72a3e796f8fe', NULL, '01a2e162-ab32-78b8-a690-487417cf6199', '2027-01-04 15:47:53.5056+00', NULL, NULL, 'warehouses-1', NULL, 0);

INSERT INTO public.enrollment_tokens (id, token_hash, prefix, name, labels, multiplex, created_by, created_at, expires_at, revoked_at, last_used_at, use_count, successor_id, fleet, parent_id, host_id, issued_at, own_fleet, renews_id, version, revoked_cause, held_at) VALUES ('01a2e162-abf8-7809-9dde-36556192b462', '2f13cb0334fcdb4881d58de9178938ed77030fd1d906b5a2dd5aa8f2d918c427', 'myre_AKTKCd', 'host credential myre_AKTKCd', '{}', false, 'token:01a2e162-ab43-7ff2-8031-af8b9f0198de', '1970-01-01 00:00:00+00', NULL, '2027-01-04 15:47:51.283177+00', '2027-01-04 15:47:50.803548+00', 0, NULL, 'payments', '01a2e162-ab43-7ff2-8031-af8b9f0198de', '01a2e162-abf8-79e6-83d6-782ce3e19107', '2027-01-04 15:47:49.880401+00', false, NULL, 14, 'revoked', NULL);
INSERT INTO public.enrollment_tokens (id, token_hash, prefix, name, labels, multiplex, created_by, created_at, expires_at, revoked_at, last_used_at, use_count, successor_id, fleet, parent_id, host_id, issued_at, own_fleet, renews_id, version, revoked_cause, held_at) VALUES ('01a2e162-a9fc-7596-8e8c-194dea932cf2', '2613dbc9ad165d12523c5551690f63fb709c1ead6e5866ea55a11d52f4c55161', 'myre_KkcwN3', 'host credential myre_KkcwN3', '{}', false, 'token:01a2e162-a955-72a4-92eb-7ec0568495bd', '1970-01-01 00:00:00+00', NULL, NULL, '2027-01-04 15:47:51.423817+00', 0, NULL, NULL, '01a2e162-a955-72a4-92eb-7ec0568495bd', '01a2e162-a9fc-7334-b968-25bc0b95cc8b', '2027-01-04 15:47:49.372522+00', false, NULL, 4, NULL, NULL);
INSERT INTO public.enrollment_tokens (id, token_hash, prefix, name, labels, multiplex, created_by, created_at, expires_at, revoked_at, last_used_at, use_count, successor_id, fleet, parent_id, host_id, issued_at, own_fleet, renews_id, version, revoked_cause, held_at) VALUES ('01a2e162-ab01-7cd6-ba69-afdb80d300e1', '363a98592be2cb47dc821f86ecc25f47e1a2a7a8ce43bdaca7729bcf7c73fc13', 'myre_EWNRM1', 'host credential myre_EWNRM1', '{}', false, 'token:01a2e162-a955-72a4-92eb-7ec0568495bd', '1970-01-01 00:00:00+00', NULL, NULL, '2027-01-04 15:47:52.021524+00', 0, NULL, NULL, '01a2e162-a955-72a4-92eb-7ec0568495bd', '01a2e162-ab01-7c7d-b406-eb8d7a51172e', '2027-01-04 15:47:49.633764+00', false, NULL, 8, NULL, NULL);
INSERT INTO public.enrollment_tokens (id, token_hash, prefix, name, labels, multiplex, created_by, created_at, expires_at, revoked_at, last_used_at, use_count, successor_id, fleet, parent_id, host_id, issued_at, own_fleet, renews_id, version, revoked_cause, held_at) VALUES ('01a2e162-ab63-7e17-a409-b7e7b725a8b5', 'd386dba694b3af9eb5ccea5a881969cd2a2f3c1f92e648191933b78f28d6d6d0', 'myre_mngC49', 'host credential myre_mngC49', '{}', false, 'token:01a2e162-ab43-7ff2-8031-af8b9f0198de', '1970-01-01 00:00:00+00', NULL, NULL, '2027-01-04 15:47:52.172227+00', 0, NULL, 'payments', '01a2e162-ab43-7ff2-8031-af8b9f0198de', '01a2e162-ab63-7f45-8d11-addc94dccdd0', '2027-01-04 15:47:49.731531+00', false, NULL, 11, NULL, NULL);
INSERT INTO public.enrollment_tokens (id, token_hash, prefix, name, labels, multiplex, created_by, created_at, expires_at, revoked_at, last_used_at, use_count, successor_id, fleet, parent_id, host_id, issued_at, own_fleet, renews_id, version, revoked_cause, held_at) VALUES ('01a2e162-ab8d-7b13-b43a-e2cc57783a3c', '285ad196dc38e96653c15f2740f1166ef7d3370478b9503e78091cabfc6008ab', 'myre_PGlfr2', 'host credential myre_PGlfr2', '{}', false, 'token:01a2e162-ab43-7ff2-8031-af8b9f0198de', '1970-01-01 00:00:00+00', NULL, NULL, '2027-01-04 15:47:52.510621+00', 0, NULL, 'payments', '01a2e162-ab43-7ff2-8031-af8b9f0198de', '01a2e162-ab8d-79e5-b2bc-326f579c533d', '2027-01-04 15:47:49.773642+00', false, NULL, 12, NULL, NULL);
INSERT INTO public.enrollment_tokens (id, token_hash, prefix, name, labels, multiplex, created_by, created_at, expires_at, revoked_at, last_used_at, use_count, successor_id, fleet, parent_id, host_id, issued_at, own_fleet, renews_id, version, revoked_cause, held_at) VALUES ('01a2e162-aa78-7c60-8d76-e0e007a01717', 'e761ebd6cbe37f6ce625d19a4e05d11790206a410d96f96950bc9530a6b9761a', 'myre_Is2tEg', 'host credential myre_Is2tEg', '{}', false, 'token:01a2e162-a955-72a4-92eb-7ec0568495bd', '1970-01-01 00:00:00+00', NULL, NULL, '2027-01-04 15:47:52.721061+00', 0, NULL, NULL, '01a2e162-a955-72a4-92eb-7ec0568495bd', '01a2e162-aa78-72ed-9518-698e6bcd0b13', '2027-01-04 15:47:49.496795+00', false, NULL, 6, NULL, NULL);
INSERT INTO public.enrollment_tokens (id, token_hash, prefix, name, labels, multiplex, created_by, created_at, expires_at, revoked_at, last_used_at, use_count, successor_id, fleet, parent_id, host_id, issued_at, own_fleet, renews_id, version, revoked_cause, held_at) VALUES ('01a2e162-aa1b-715a-879e-22dc4e7b7711', '4484023373f5b69c6e7004827bcc19b9d78ad4d1963508dcdc15df43248f1e4b', 'myre_yeOdCk', 'host credential myre_yeOdCk', '{}', false, 'token:01a2e162-a955-72a4-92eb-7ec0568495bd', '1970-01-01 00:00:00+00', NULL, NULL, '2027-01-04 15:47:52.912451+00', 0, NULL, NULL, '01a2e162-a955-72a4-92eb-7ec0568495bd', '01a2e162-aa1b-7a2b-90ad-4dd7d2168c73', '2027-01-04 15:47:49.403819+00', false, NULL, 5, NULL, NULL);
INSERT INTO public.enrollment_tokens (id, token_hash, prefix, name, labels, multiplex, created_by, created_at, expires_at, revoked_at, last_used_at, use_count, successor_id, fleet, parent_id, host_id, issued_at, own_fleet, renews_id, version, revoked_cause, held_at) VALUES ('01a2e162-aad3-7b07-ac63-da523cc1377c', '63ea850f0238eaaddb180ed3b8e07c5c34dfac9fe03678f8517e5679d157c8c1', 'myre_Jl7y7m', 'host credential myre_Jl7y7m', '{}', false, 'token:01a2e162-a955-72a4-92eb-7ec0568495bd', '1970-01-01 00:00:00+00', NULL, NULL, '2027-01-04 15:47:53.099557+00', 0, NULL, NULL, '01a2e162-a955-72a4-92eb-7ec0568495bd', '01a2e162-aad3-779e-bd45-dedafbc2b6a1', '2027-01-04 15:47:49.587003+00', false, NULL, 7, NULL, NULL);
INSERT INTO public.enrollment_tokens (id, token_hash, prefix, name, labels, multiplex, created_by, created_at, expires_at, revoked_at, last_used_at, use_count, successor_id, fleet, parent_id, host_id, issued_at, own_fleet, renews_id, version, revoked_cause, held_at) VALUES ('01a2e162-a9bd-734b-9b55-5f71652437c3', 'cd69f43507cb53e86811ffbfbf87894178203bda2196a8dd425ad72e926efd3f', 'myre_YBjmuF', 'host credential myre_YBjmuF', '{}', false, 'token:01a2e162-a955-72a4-92eb-7ec0568495bd', '1970-01-01 00:00:00+00', NULL, NULL, '2027-01-04 15:47:53.324711+00', 0, NULL, NULL, '01a2e162-a955-72a4-92eb-7ec0568495bd', '01a2e162-a9bd-780f-b02b-59406f374ca9', '2027-01-04 15:47:49.309859+00', false, NULL, 3, NULL, NULL);
INSERT INTO public.enrollment_tokens (id, token_hash, prefix, name, labels, multiplex, created_by, created_at, expires_at, revoked_at, last_used_at, use_count, successor_id, fleet, parent_id, host_id, issued_at, own_fleet, renews_id, version, revoked_cause, held_at) VALUES ('01a2e162-ab1d-74a0-9016-2403c250b8d9', '592ec3daa4e3a18eefc279852575cabda666cef06dd6d6fc23c7a66cdc8e01a4', 'myre_kbRmTY', 'host credential myre_kbRmTY', '{}', false, 'token:01a2e162-a955-72a4-92eb-7ec0568495bd', '1970-01-01 00:00:00+00', NULL, NULL, '2027-01-04 15:47:53.5056+00', 0, NULL, NULL, '01a2e162-a955-72a4-92eb-7ec0568495bd', '01a2e162-ab1d-7a01-a94d-72a3e796f8fe', '2027-01-04 15:47:49.66117+00', false, NULL, 9, NULL, NULL);
INSERT INTO public.enrollment_tokens (id, token_hash, prefix, name, labels, multiplex, created_by, created_at, expires_at, revoked_at, last_used_at, use_count, successor_id, fleet, parent_id, host_id, issued_at, own_fleet, renews_id, version, revoked_cause, held_at) VALUES ('01a2e162-a955-72a4-92eb-7ec0568495bd', 'cb297db62f21ad5c7f138de4bc1490c3f79ef755d18c93a79d018bd1a5d23d6f', 'myre_ulZUuS', 'test', '{}', false, 'token:01a2e162-97fe-7bb7-beba-5904b292465c', '2027-01-04 15:47:49.205417+00', NULL, NULL, '2027-01-04 15:50:08.405295+00', 1562, NULL, NULL, NULL, NULL, NULL, false, NULL, 2, NULL, NULL);
INSERT INTO public.enrollment_tokens (id, token_hash, prefix, name, labels, multiplex, created_by, created_at, expires_at, revoked_at, last_used_at, use_count, successor_id, fleet, parent_id, host_id, issued_at, own_fleet, renews_id, version, revoked_cause, held_at) VALUES ('01a2e162-ab43-7ff2-8031-af8b9f0198de', '21f3eb7cfa4621b3f2f21e2ea388f05645de37605b2b1dd53cce6605ad99d8e0', 'myre_IIdNnO', 'payments', '{}', false, 'token:01a2e162-97fe-7bb7-beba-5904b292465c', '2027-01-04 15:47:49.699724+00', NULL, NULL, '2027-01-04 15:50:08.382132+00', 874, NULL, 'payments', NULL, NULL, NULL, false, NULL, 10, NULL, NULL);

INSERT INTO public.enrollment_version (id, version) VALUES (true, 14);

INSERT INTO public.fleet_flow_series (step_seconds, fleet, at, weight, rates) VALUES (60, '*', '2027-01-04 15:48:00+00', 6, '\x0100020000000001000000000200000442c7fcba00010142c7fcba0000000000000000');
INSERT INTO public.fleet_flow_series (step_seconds, fleet, at, weight, rates) VALUES (60, 'qa', '2027-01-04 15:48:00+00', 6, '\x0100020000096f746c705f67727063000100046f746c7000000200000442c7fcba00010142c7fcba0000000000000000');
INSERT INTO public.fleet_flow_series (step_seconds, fleet, at, weight, rates) VALUES (60, '*', '2027-01-04 15:49:00+00', 6, '\x0100020000000001000000000200000c420824be4283e82200010142c7fa800000000000000000');
INSERT INTO public.fleet_flow_series (step_seconds, fleet, at, weight, rates) VALUES (60, 'qa', '2027-01-04 15:49:00+00', 6, '\x0100020000096f746c705f67727063000100046f746c7000000200000c420824be4283e82200010142c7fa800000000000000000');
INSERT INTO public.fleet_flow_series (step_seconds, fleet, at, weight, rates) VALUES (60, '*', '2027-01-04 15:50:00+00', 1, '\x0100020000000001000000000200000842c8138400010142c813840000000000000000');
INSERT INTO public.fleet_flow_series (step_seconds, fleet, at, weight, rates) VALUES (60, 'qa', '2027-01-04 15:50:00+00', 1, '\x0100020000096f746c705f67727063000100046f746c7000000200000842c8138400010142c813840000000000000000');
INSERT INTO public.fleet_flow_series (step_seconds, fleet, at, weight, rates) VALUES (900, '*', '2027-01-04 15:45:00+00', 13, '\x0100020000000001000000000200000c4277706742188a8200010142c7fd730000000000000000');
INSERT INTO public.fleet_flow_series (step_seconds, fleet, at, weight, rates) VALUES (900, 'qa', '2027-01-04 15:45:00+00', 13, '\x0100020000096f746c705f67727063000100046f746c7000000200000c4277706742188a8200010142c7fd730000000000000000');

INSERT INTO public.fleet_flows (fleet, at, agents_reporting, agents_dropping, rates, errors, top_agents, agents_queued) VALUES ('qa', '2027-01-04 15:50:08.876281+00', 1, 1, '\x0100020000096f746c705f67727063000100046f746c7000000200000842c8138400010142c813840000000000000000', '\x01', '\x0101a2e162aa48745c85812fc123c5b87c', 0);

INSERT INTO public.fleet_histories (fleet, version, revision, state) VALUES ('production', 'eca0a0c0-f62d-4cff-975a-51557cd9ad9a', '6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd', '{"revision":"6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd","position":8,"entries":[{"number":1,"revision":"fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360","label":"fa4e9e9","through":"fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360","after":0,"position":1,"syncedAt":"2027-01-04T15:47:48.896494Z","commits":[{"sha":"fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360","subject":"","author":"","undone":false}],"commitCount":1,"kinds":["CONFIG"],"fixes":[],"added":[],"removed":[],"undoneBy":0,"state":"REPLACED","reason":{"code":"LATER_COMMIT","text":"the fleet has moved on to 93a3d63","outlook":"NEVER","detailCode":"","revision":"93a3d634f35c5fcce0afbb5894b37d3d3164786d4ba9676c00384a0e470c2681","fleet":"","hosts":[],"details":[],"upstreamDetails":[],"facts":[],"partialUndos":[],"actions":[]},"ran":true,"rollouts":["01a2e163-4312-717c-80c5-bfbf134748bc"]},{"number":2,"revision":"93a3d634f35c5fcce0afbb5894b37d3d3164786d4ba9676c00384a0e470c2681","label":"93a3d63","through":"2b767eee71edde7c25c60ef94027071943f6170cf1153346c7a29c3a746458fa","after":1,"position":3,"syncedAt":"2027-01-04T15:48:22.942355Z","commits":[{"sha":"93a3d634f35c5fcce0afbb5894b37d3d3164786d4ba9676c00384a0e470c2681","subject":"","author":"","undone":false}],"commitCount":1,"kinds":["CONFIG"],"fixes":[],"added":[],"removed":[],"undoneBy":0,"state":"RUNNING","reason":{"code":"RUNNING","text":"the fleet runs it","outlook":"COMING","detailCode":"","revision":"","fleet":"","hosts":[],"details":[],"upstreamDetails":[],"facts":[],"partialUndos":[],"actions":[]},"ran":true,"rollouts":["01a2e163-4312-717c-80c5-bfbf134748bc"]},{"number":3,"revision":"72f242562b7553998d215d8736b99107f39bb8bcfa90de326977f78ead667251","label":"72f2425","through":"6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd","after":4,"position":5,"syncedAt":"2027-01-04T15:48:33.165802Z","commits":[{"sha":"72f242562b7553998d215d8736b99107f39bb8bcfa90de326977f78ead667251","subject":"","author":"","undone":false}],"commitCount":1,"kinds":["CONFIG"],"fixes":[],"agent":"01a2e162-aab7-7e71-84a7-11853b9fc6b5","added":["6ba004749616dc368a89"],"removed":[],"undoneBy":0,"state":"WAITING","reason":{"code":"PROMOTION","text":"it is soaking in fleet staging","outlook":"COMING","detailCode":"soaking","revision":"72f242562b7553998d215d8736b99107f39bb8bcfa90de326977f78ead667251","fleet":"staging","hosts":[],"until":"2027-01-04T16:08:38Z","details":[],"upstreamDetails":["it has no selfTelemetry, so only its health is checked"],"facts":[],"partialUndos":[],"actions":[{"kind":"PROMOTE","text":"promote 72f2425 and all earlier commits to fleet production, also those that failed or have not soaked","command":"myrctl fleet promote production --revision 72f242562b75 --reason REASON","fleets":["production"],"fleet":"production","revision":"72f242562b7553998d215d8736b99107f39bb8bcfa90de326977f78ead667251"}]},"ran":false,"rollouts":[]}],"completed":[{"kind":"CONFIG","entry":2,"rollout":"01a2e163-4312-717c-80c5-bfbf134748bc"},{"kind":"VERSION","entry":2},{"kind":"SUPERVISOR","entry":2},{"kind":"UPDATER","entry":2}],"running":2,"assigned":2,"knownGood":["1","2"],"brought":[]}');
INSERT INTO public.fleet_histories (fleet, version, revision, state) VALUES ('offices', '93e4cf37-8de9-4b87-a441-ffbd7ceb50e1', '6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd', '{"revision":"6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd","position":8,"entries":[{"number":1,"revision":"fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360","label":"fa4e9e9","through":"44521f38108063b416f4827f82babb4c65a019dbce966e3606f5ec971989fb88","after":0,"position":1,"syncedAt":"2027-01-04T15:47:48.896494Z","commits":[{"sha":"fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360","subject":"","author":"","undone":false}],"commitCount":1,"kinds":["CONFIG"],"fixes":[],"added":[],"removed":[],"undoneBy":0,"state":"RUNNING","reason":{"code":"RUNNING","text":"the fleet runs it","outlook":"COMING","detailCode":"","revision":"","fleet":"","hosts":[],"details":[],"upstreamDetails":[],"facts":[],"partialUndos":[],"actions":[]},"ran":true,"rollouts":[]},{"number":2,"revision":"62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7","label":"62a4504","through":"6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd","after":6,"position":7,"syncedAt":"2027-01-04T15:48:43.159728Z","commits":[{"sha":"62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7","subject":"","author":"","undone":false}],"commitCount":1,"kinds":["CONFIG"],"fixes":[],"agent":"01a2e162-ab0a-7134-bbb9-3d4406ce3403","added":["6ba004749643974ed740"],"removed":[],"undoneBy":0,"state":"WAITING","reason":{"code":"PROMOTION","text":"the change was reverted in fleet lab","outlook":"BLOCKED","detailCode":"reverted","revision":"62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7","fleet":"lab","hosts":[],"details":[],"upstreamDetails":[],"facts":[],"partialUndos":[],"actions":[{"kind":"COMMIT","text":"commit an edit that undoes what changed in fleet offices with revision 62a4504; if it added masking, correct that masking instead of removing it","command":"","fleets":[],"fleet":"","revision":"62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7"},{"kind":"PROMOTE","text":"promote 62a4504 and all earlier commits to fleet offices, also those that failed or have not soaked","command":"myrctl fleet promote offices --revision 62a450403217 --reason REASON","fleets":["offices"],"fleet":"offices","revision":"62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7"}]},"ran":false,"rollouts":[]}],"completed":[{"kind":"CONFIG","entry":1},{"kind":"VERSION","entry":1},{"kind":"SUPERVISOR","entry":1},{"kind":"UPDATER","entry":1}],"running":1,"assigned":1,"knownGood":["1"],"brought":[]}');
INSERT INTO public.fleet_histories (fleet, version, revision, state) VALUES ('warehouses', 'f23eda76-0489-4ae2-a1cd-1968e2152d83', '6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd', '{"revision":"6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd","position":8,"entries":[{"number":1,"revision":"fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360","label":"fa4e9e9","through":"62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7","after":0,"position":1,"syncedAt":"2027-01-04T15:47:48.896494Z","commits":[{"sha":"fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360","subject":"","author":"","undone":false}],"commitCount":1,"kinds":["CONFIG"],"fixes":[],"added":[],"removed":[],"undoneBy":0,"state":"RUNNING","reason":{"code":"RUNNING","text":"the fleet runs it","outlook":"COMING","detailCode":"","revision":"","fleet":"","hosts":[],"details":[],"upstreamDetails":[],"facts":[],"partialUndos":[],"actions":[]},"ran":true,"rollouts":[]},{"number":2,"revision":"6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd","label":"6403e58","through":"6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd","after":7,"position":8,"syncedAt":"2027-01-04T15:48:51.768538Z","commits":[{"sha":"6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd","subject":"","author":"","undone":false}],"commitCount":1,"kinds":["CONFIG"],"fixes":[],"agent":"01a2e162-ab32-78b8-a690-487417cf6199","added":["6ba0047496c3ea99f86b"],"removed":[],"undoneBy":0,"state":"WAITING","reason":{"code":"PROMOTION","text":"fleet qa is failing, and the soak cannot restart until that is resolved","outlook":"HELD","detailCode":"failing","revision":"6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd","fleet":"qa","hosts":["qa-1"],"details":[],"upstreamDetails":["otlp_grpc: 89 % of logs dropped; the fleet has no unchanged agent to compare with"],"facts":[],"partialUndos":[],"actions":[{"kind":"COMMIT","text":"commit an edit that undoes what changed in fleet warehouses with revision 6403e58; if it added masking, correct that masking instead of removing it","command":"","fleets":[],"fleet":"","revision":"6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd"},{"kind":"ACCEPT","text":"accept the failure in fleet qa as harmless","command":"myrctl fleet accept qa --failure 78e9dc33 --reason REASON","fleets":["qa","warehouses"],"fleet":"qa","revision":""},{"kind":"PROMOTE","text":"promote 6403e58 and all earlier commits to fleet warehouses, also those that failed or have not soaked","command":"myrctl fleet promote warehouses --revision 6403e58a5efb --reason REASON","fleets":["warehouses"],"fleet":"warehouses","revision":"6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd"}]},"ran":false,"rollouts":[]}],"completed":[{"kind":"CONFIG","entry":1},{"kind":"VERSION","entry":1},{"kind":"SUPERVISOR","entry":1},{"kind":"UPDATER","entry":1}],"running":1,"assigned":1,"knownGood":["1"],"brought":[]}');
INSERT INTO public.fleet_histories (fleet, version, revision, state) VALUES ('retail', 'bd358fbc-92a0-4743-91a0-4b118d8a3854', '6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd', '{"revision":"6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd","position":8,"entries":[{"number":1,"revision":"fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360","label":"fa4e9e9","through":"93a3d634f35c5fcce0afbb5894b37d3d3164786d4ba9676c00384a0e470c2681","after":0,"position":1,"syncedAt":"2027-01-04T15:47:48.896494Z","commits":[{"sha":"fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360","subject":"","author":"","undone":false}],"commitCount":1,"kinds":["CONFIG"],"fixes":[],"added":[],"removed":[],"undoneBy":0,"state":"RUNNING","reason":{"code":"RUNNING","text":"the fleet runs it","outlook":"COMING","detailCode":"","revision":"","fleet":"","hosts":[],"details":[],"upstreamDetails":[],"facts":[],"partialUndos":[],"actions":[]},"ran":true,"rollouts":["01a2e163-4762-7e5c-99e1-052e55ec1260"]},{"number":2,"revision":"2b767eee71edde7c25c60ef94027071943f6170cf1153346c7a29c3a746458fa","label":"2b767ee","through":"2b767eee71edde7c25c60ef94027071943f6170cf1153346c7a29c3a746458fa","after":3,"position":4,"syncedAt":"2027-01-04T15:48:28.586965Z","commits":[{"sha":"2b767eee71edde7c25c60ef94027071943f6170cf1153346c7a29c3a746458fa","subject":"","author":"","undone":false}],"commitCount":1,"kinds":["CONFIG"],"fixes":[],"added":[],"removed":[],"undoneBy":0,"state":"WAITING","reason":{"code":"PROMOTION","text":"it is blocked by revision 72f242562b75, which is soaking in fleet staging","outlook":"COMING","detailCode":"soaking","revision":"72f242562b7553998d215d8736b99107f39bb8bcfa90de326977f78ead667251","fleet":"staging","hosts":[],"until":"2027-01-04T16:08:38Z","details":["the revert does not wait for that: until then the fleet follows an earlier revision, without the reverted commit"],"upstreamDetails":["it has no selfTelemetry, so only its health is checked","the revert does not wait for that: until then the fleet follows an earlier revision, without the reverted commit"],"facts":[],"partialUndos":[],"actions":[{"kind":"PROMOTE","text":"promote 44521f3 and all earlier commits to fleet retail, also those that failed or have not soaked","command":"myrctl fleet promote retail --revision 44521f381080 --reason REASON","fleets":["retail"],"fleet":"retail","revision":"44521f38108063b416f4827f82babb4c65a019dbce966e3606f5ec971989fb88"}]},"ran":true,"rollouts":[]},{"number":3,"revision":"72f242562b7553998d215d8736b99107f39bb8bcfa90de326977f78ead667251","label":"72f2425","through":"72f242562b7553998d215d8736b99107f39bb8bcfa90de326977f78ead667251","after":4,"position":5,"syncedAt":"2027-01-04T15:48:33.165802Z","commits":[{"sha":"72f242562b7553998d215d8736b99107f39bb8bcfa90de326977f78ead667251","subject":"","author":"","undone":false}],"commitCount":1,"kinds":["CONFIG"],"fixes":[],"agent":"01a2e162-aaed-7a73-aac6-57cb2f1f7e32","added":["6ba004749616dc368a89"],"removed":[],"undoneBy":0,"state":"WAITING","reason":{"code":"PROMOTION","text":"it is blocked by revision 72f242562b75, which is soaking in fleet staging","outlook":"COMING","detailCode":"soaking","revision":"72f242562b7553998d215d8736b99107f39bb8bcfa90de326977f78ead667251","fleet":"staging","hosts":[],"until":"2027-01-04T16:08:38Z","details":["the revert does not wait for that: until then the fleet follows an earlier revision, without the reverted commit"],"upstreamDetails":["it has no selfTelemetry, so only its health is checked","the revert does not wait for that: until then the fleet follows an earlier revision, without the reverted commit"],"facts":[],"partialUndos":[],"actions":[{"kind":"PROMOTE","text":"promote 44521f3 and all earlier commits to fleet retail, also those that failed or have not soaked","command":"myrctl fleet promote retail --revision 44521f381080 --reason REASON","fleets":["retail"],"fleet":"retail","revision":"44521f38108063b416f4827f82babb4c65a019dbce966e3606f5ec971989fb88"}]},"ran":false,"rollouts":[]},{"number":4,"revision":"44521f38108063b416f4827f82babb4c65a019dbce966e3606f5ec971989fb88","label":"44521f3","through":"6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd","after":5,"position":6,"syncedAt":"2027-01-04T15:48:37.670187Z","commits":[{"sha":"44521f38108063b416f4827f82babb4c65a019dbce966e3606f5ec971989fb88","subject":"","author":"","undone":false}],"commitCount":1,"kinds":["CONFIG"],"fixes":[],"agent":"01a2e162-aaed-7a73-aac6-57cb2f1f7e32","added":["3e36c4494979bb261e57"],"removed":[],"undoneBy":0,"state":"WAITING","reason":{"code":"PROMOTION","text":"it is blocked by revision 72f242562b75, which is soaking in fleet staging","outlook":"COMING","detailCode":"soaking","revision":"72f242562b7553998d215d8736b99107f39bb8bcfa90de326977f78ead667251","fleet":"staging","hosts":[],"until":"2027-01-04T16:08:38Z","details":["the revert does not wait for that: until then the fleet follows an earlier revision, without the reverted commit"],"upstreamDetails":["it has no selfTelemetry, so only its health is checked","the revert does not wait for that: until then the fleet follows an earlier revision, without the reverted commit"],"facts":[],"partialUndos":[],"actions":[{"kind":"PROMOTE","text":"promote 44521f3 and all earlier commits to fleet retail, also those that failed or have not soaked","command":"myrctl fleet promote retail --revision 44521f381080 --reason REASON","fleets":["retail"],"fleet":"retail","revision":"44521f38108063b416f4827f82babb4c65a019dbce966e3606f5ec971989fb88"}]},"ran":false,"rollouts":[]}],"completed":[{"kind":"CONFIG","entry":1,"rollout":"01a2e163-6aa7-7919-88e0-6f98f646d6fe"},{"kind":"VERSION","entry":1},{"kind":"SUPERVISOR","entry":1},{"kind":"UPDATER","entry":1}],"running":1,"assigned":1,"knownGood":["1","2"],"brought":[]}');
INSERT INTO public.fleet_histories (fleet, version, revision, state) VALUES ('qa', '100dabb4-666a-4f76-88b2-074cc803d5a9', '6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd', '{"revision":"6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd","position":8,"entries":[{"number":1,"revision":"fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360","label":"fa4e9e9","through":"62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7","after":0,"position":1,"syncedAt":"2027-01-04T15:47:48.896494Z","commits":[{"sha":"fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360","subject":"","author":"","undone":false}],"commitCount":1,"kinds":["CONFIG"],"fixes":[],"added":[],"removed":[],"undoneBy":0,"state":"REPLACED","reason":{"code":"LATER_COMMIT","text":"the fleet has moved on to 6403e58","outlook":"NEVER","detailCode":"","revision":"6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd","fleet":"","hosts":[],"details":[],"upstreamDetails":[],"facts":[],"partialUndos":[],"actions":[]},"ran":true,"rollouts":["01a2e163-a124-7359-a250-c62f7172d18f"]},{"number":2,"revision":"6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd","label":"6403e58","through":"6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd","after":7,"position":8,"syncedAt":"2027-01-04T15:48:51.768538Z","commits":[{"sha":"6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd","subject":"","author":"","undone":false}],"commitCount":1,"kinds":["CONFIG"],"fixes":[],"added":[],"removed":[],"undoneBy":0,"state":"RUNNING","reason":{"code":"REGRESSION","text":"a regression is unresolved since 6403e58","outlook":"COMING","detailCode":"","revision":"6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd","fleet":"","hosts":["qa-1"],"rollout":"01a2e163-a124-7359-a250-c62f7172d18f","details":["otlp_grpc: 89 % of logs dropped; the fleet has no unchanged agent to compare with","it waits for the data flow of qa-1 to be as before the change"],"upstreamDetails":[],"facts":["CONFIGURATION","RETRYABLE_EXPORT"],"partialUndos":[],"actions":[{"kind":"REVERT","text":"revert fleet qa to its last revision without a failure","command":"myrctl fleet revert qa --to 62a450403217 --reason REASON","fleets":["qa"],"fleet":"qa","revision":"62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7"},{"kind":"ACCEPT","text":"accept the failure in fleet qa as harmless","command":"myrctl fleet accept qa --failure 78e9dc33 --reason REASON","fleets":["qa","warehouses"],"fleet":"qa","revision":""}]},"ran":true,"failure":{"code":"REGRESSION","text":"a regression is unresolved since 6403e58","outlook":"COMING","detailCode":"","revision":"6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd","fleet":"","hosts":["qa-1"],"rollout":"01a2e163-a124-7359-a250-c62f7172d18f","details":["otlp_grpc: 89 % of logs dropped; the fleet has no unchanged agent to compare with","it waits for the data flow of qa-1 to be as before the change"],"upstreamDetails":[],"facts":["CONFIGURATION","RETRYABLE_EXPORT"],"partialUndos":[],"actions":[{"kind":"REVERT","text":"revert fleet qa to its last revision without a failure","command":"myrctl fleet revert qa --to 62a450403217 --reason REASON","fleets":["qa"],"fleet":"qa","revision":"62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7"},{"kind":"ACCEPT","text":"accept the failure in fleet qa as harmless","command":"myrctl fleet accept qa --failure 78e9dc33 --reason REASON","fleets":["qa","warehouses"],"fleet":"qa","revision":""}]},"rollouts":["01a2e163-a124-7359-a250-c62f7172d18f"]}],"completed":[{"kind":"CONFIG","entry":2,"rollout":"01a2e163-a124-7359-a250-c62f7172d18f"},{"kind":"VERSION","entry":2},{"kind":"SUPERVISOR","entry":2},{"kind":"UPDATER","entry":2}],"running":2,"assigned":2,"knownGood":["1"],"brought":[{"rollout":"01a2e163-a124-7359-a250-c62f7172d18f","commits":[]}]}');
INSERT INTO public.fleet_histories (fleet, version, revision, state) VALUES ('lab', '22d3fd75-236e-4a6a-ab01-e088c81cb717', '6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd', '{"revision":"6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd","position":8,"entries":[{"number":1,"revision":"fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360","label":"fa4e9e9","through":"44521f38108063b416f4827f82babb4c65a019dbce966e3606f5ec971989fb88","after":0,"position":1,"syncedAt":"2027-01-04T15:47:48.896494Z","commits":[{"sha":"fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360","subject":"","author":"","undone":false}],"commitCount":1,"kinds":["CONFIG"],"fixes":[],"added":[],"removed":[],"undoneBy":0,"state":"RUNNING","reason":{"code":"RUNNING","text":"the fleet runs it","outlook":"COMING","detailCode":"","revision":"","fleet":"","hosts":[],"details":[],"upstreamDetails":[],"facts":[],"partialUndos":[],"actions":[]},"ran":true,"rollouts":["01a2e163-7fad-7f3a-97d6-ac9724813c46"]},{"number":2,"revision":"62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7","label":"62a4504","through":"6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd","after":6,"position":7,"syncedAt":"2027-01-04T15:48:43.159728Z","commits":[{"sha":"62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7","subject":"","author":"","undone":false}],"commitCount":1,"kinds":["CONFIG"],"fixes":[],"added":[],"removed":[],"undoneBy":0,"state":"STOPPED","reason":{"code":"REVERTED","text":"an operator reverted the fleet, and Git still has the change","outlook":"BLOCKED","detailCode":"","revision":"62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7","fleet":"","hosts":[],"details":["reason of the revert: test"],"upstreamDetails":[],"facts":[],"partialUndos":[],"actions":[{"kind":"COMMIT","text":"commit an edit that undoes what changed in fleet lab with revision 62a4504; if it added masking, correct that masking instead of removing it","command":"","fleets":[],"fleet":"","revision":"62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7"},{"kind":"UNPIN","text":"let fleet lab follow Git again, including the reverted change","command":"myrctl fleet unpin lab --reason REASON","fleets":["lab"],"fleet":"lab","revision":""}]},"ran":true,"rollouts":["01a2e163-7fad-7f3a-97d6-ac9724813c46"]}],"completed":[{"kind":"CONFIG","entry":1,"rollout":"01a2e163-89fd-7524-bf06-7693b1af5bbb"},{"kind":"VERSION","entry":2},{"kind":"SUPERVISOR","entry":2},{"kind":"UPDATER","entry":2}],"running":1,"assigned":1,"knownGood":["1"],"brought":[]}');
INSERT INTO public.fleet_histories (fleet, version, revision, state) VALUES ('payments', '712a2ec3-e4ff-4704-97c2-eaf43117d9f0', '6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd', '{"revision":"6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd","position":8,"entries":[{"number":1,"revision":"fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360","label":"fa4e9e9","through":"6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd","after":0,"position":1,"syncedAt":"2027-01-04T15:47:48.896494Z","commits":[{"sha":"fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360","subject":"","author":"","undone":false}],"commitCount":1,"kinds":["CONFIG"],"fixes":[],"added":[],"removed":[],"undoneBy":0,"state":"RUNNING","reason":{"code":"RUNNING","text":"the fleet runs it","outlook":"COMING","detailCode":"","revision":"","fleet":"","hosts":[],"details":[],"upstreamDetails":[],"facts":[],"partialUndos":[],"actions":[]},"ran":true,"rollouts":[]}],"completed":[{"kind":"CONFIG","entry":1},{"kind":"VERSION","entry":1},{"kind":"SUPERVISOR","entry":1},{"kind":"UPDATER","entry":1}],"running":1,"assigned":1,"knownGood":["1"],"brought":[]}');
INSERT INTO public.fleet_histories (fleet, version, revision, state) VALUES ('staging', '59375ccb-fe82-466f-95b7-c33d6f1d96d0', '6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd', '{"revision":"6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd","position":8,"entries":[{"number":1,"revision":"fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360","label":"fa4e9e9","through":"fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360","after":0,"position":1,"syncedAt":"2027-01-04T15:47:48.896494Z","commits":[{"sha":"fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360","subject":"","author":"","undone":false}],"commitCount":1,"kinds":["CONFIG"],"fixes":[],"added":[],"removed":[],"undoneBy":0,"state":"REPLACED","reason":{"code":"LATER_COMMIT","text":"the fleet has moved on to 72f2425","outlook":"NEVER","detailCode":"","revision":"72f242562b7553998d215d8736b99107f39bb8bcfa90de326977f78ead667251","fleet":"","hosts":[],"details":[],"upstreamDetails":[],"facts":[],"partialUndos":[],"actions":[]},"ran":true,"rollouts":["01a2e163-31ba-7d94-b2bd-c03f9cf01cdf"]},{"number":2,"revision":"93a3d634f35c5fcce0afbb5894b37d3d3164786d4ba9676c00384a0e470c2681","label":"93a3d63","through":"2b767eee71edde7c25c60ef94027071943f6170cf1153346c7a29c3a746458fa","after":1,"position":3,"syncedAt":"2027-01-04T15:48:22.942355Z","commits":[{"sha":"93a3d634f35c5fcce0afbb5894b37d3d3164786d4ba9676c00384a0e470c2681","subject":"","author":"","undone":false}],"commitCount":1,"kinds":["CONFIG"],"fixes":[],"added":[],"removed":[],"undoneBy":0,"state":"REPLACED","reason":{"code":"LATER_COMMIT","text":"the fleet has moved on to 72f2425","outlook":"NEVER","detailCode":"","revision":"72f242562b7553998d215d8736b99107f39bb8bcfa90de326977f78ead667251","fleet":"","hosts":[],"details":[],"upstreamDetails":[],"facts":[],"partialUndos":[],"actions":[]},"ran":true,"rollouts":["01a2e163-31ba-7d94-b2bd-c03f9cf01cdf"]},{"number":3,"revision":"72f242562b7553998d215d8736b99107f39bb8bcfa90de326977f78ead667251","label":"72f2425","through":"6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd","after":4,"position":5,"syncedAt":"2027-01-04T15:48:33.165802Z","commits":[{"sha":"72f242562b7553998d215d8736b99107f39bb8bcfa90de326977f78ead667251","subject":"","author":"","undone":false}],"commitCount":1,"kinds":["CONFIG"],"fixes":[],"added":[],"removed":[],"undoneBy":0,"state":"RUNNING","reason":{"code":"RUNNING","text":"the fleet runs it","outlook":"COMING","detailCode":"","revision":"","fleet":"","hosts":[],"details":[],"upstreamDetails":[],"facts":[],"partialUndos":[],"actions":[]},"ran":true,"rollouts":["01a2e163-5822-70e8-80b9-d5e868671883"]}],"completed":[{"kind":"CONFIG","entry":3,"rollout":"01a2e163-5822-70e8-80b9-d5e868671883"},{"kind":"VERSION","entry":3},{"kind":"SUPERVISOR","entry":3},{"kind":"UPDATER","entry":3}],"running":3,"assigned":3,"knownGood":["1","2","3"],"brought":[]}');

INSERT INTO public.fleet_marks (fleet, "position", rollout_id, ended_at, mark) VALUES ('qa', 0, '01a2e163-a124-7359-a250-c62f7172d18f', NULL, '{"id": "78e9dc33", "kind": "REGRESSION", "text": "otlp_grpc: 89 % of logs dropped; the fleet has no unchanged agent to compare with", "check": "exports_fail:exporter:otlp_grpc:logs", "hosts": ["qa-1"], "agents": ["01a2e162-aa48-745c-8581-2fc123c5b87c"], "earlier": ["62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7"], "finding": "{\"severity\":\"regression\",\"code\":\"exports_fail\",\"kind\":\"exporter\",\"hosts\":[\"qa-1\"],\"affected\":[\"01a2e162-aa48-745c-8581-2fc123c5b87c\"],\"wave\":0,\"measurement\":{\"changedAt\":\"2027-01-04T15:48:56.470293Z\",\"unit\":\"percent\",\"after\":88.97628981984302,\"factor\":1.0,\"before\":0.0,\"series\":[]},\"agents\":1,\"component\":\"otlp_grpc\",\"detail\":\"\",\"text\":\"otlp_grpc: 89 % of logs dropped; the fleet has no unchanged agent to compare with\",\"signal\":\"logs\",\"since\":\"2027-01-04T15:49:12.861Z\"}", "foundAt": "2027-01-04T15:49:42.568169810Z", "revision": "6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd", "waitsFor": "the data flow of qa-1 to be as before the change", "ofRestart": false, "rolledOutAt": "2027-01-04T15:48:52.856265Z", "ofConfiguration": true}');

INSERT INTO public.fleet_pins (fleet, id, state, revision, reverted_revision, git_range, requested_by, reason, expedited, requested_at, checked_revision, remaining, pinned_since, updated_at, declared_as, reverted_declared_as, released_by) VALUES ('lab', '01a2e163-89fd-7524-bf06-7693b1af5bbb', 'active', '44521f38108063b416f4827f82babb4c65a019dbce966e3606f5ec971989fb88', '62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7', '', 'token:01a2e162-97fe-7bb7-beba-5904b292465c', 'test', false, '2027-01-04 15:48:46.717417+00', '6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd', '["processors::batch::send_batch_size"]', '2027-01-04 15:48:46.717417+00', '2027-01-04 15:48:52.497365+00', 'lab', 'lab', NULL);

INSERT INTO public.fleet_promotions (fleet, promoted, kept, brought, state, hotfixes, details) VALUES ('retail', '{"revision": "93a3d634f35c5fcce0afbb5894b37d3d3164786d4ba9676c00384a0e470c2681", "declaredAs": "retail", "distribution": "otelcol-contrib"}', '{93a3d634f35c5fcce0afbb5894b37d3d3164786d4ba9676c00384a0e470c2681,2b767eee71edde7c25c60ef94027071943f6170cf1153346c7a29c3a746458fa,72f242562b7553998d215d8736b99107f39bb8bcfa90de326977f78ead667251,44521f38108063b416f4827f82babb4c65a019dbce966e3606f5ec971989fb88,62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7,6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd}', '{2b767eee71edde7c25c60ef94027071943f6170cf1153346c7a29c3a746458fa}', '{"soak": "PT20M", "steps": [{"own": {"hashes": "1 2", "versions": {}}, "needs": [], "number": 0, "seenAt": "2027-01-04T15:47:49.824475078Z", "source": {"revision": "fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360", "declaredAs": "retail", "distribution": "otelcol-contrib"}, "trials": {}, "passage": "RAN", "replaced": false, "promotedAt": "2027-01-04T15:47:49.824475078Z"}, {"own": {"hashes": "0 0", "versions": {}}, "needs": [], "number": 1, "seenAt": "2027-01-04T15:48:23.864114504Z", "source": {"revision": "93a3d634f35c5fcce0afbb5894b37d3d3164786d4ba9676c00384a0e470c2681", "declaredAs": "retail", "distribution": "otelcol-contrib"}, "trials": {"staging": {"state": "SOAKING", "change": {"hashes": "-9w17h746sqps -1wjhwppy25hzn -1qmngaby4zy7y 1kuk6dvjr3e7u j9zm4914tssc", "versions": {}}, "soaked": "PT1M41.062771646S", "cutShort": [], "versions": {}, "startedLate": false}}, "passage": "RAN", "replaced": false, "promotedAt": "2027-01-04T15:48:23.864114504Z"}, {"own": {"hashes": "e3qj6mz7a7g6 s3sncq7p94hg -1qmngaby4zy7y -1blzk4fi7f0xq klxu1jep6fwu", "versions": {}}, "needs": [], "number": 2, "seenAt": "2027-01-04T15:48:29.368332030Z", "source": {"revision": "2b767eee71edde7c25c60ef94027071943f6170cf1153346c7a29c3a746458fa", "declaredAs": "retail", "distribution": "otelcol-contrib"}, "trials": {}, "passage": "PENDING", "replaced": true}, {"own": {"hashes": "11ddz0x0hl2hm 1h2xwioaqh51m 11l108jmgpw5i -lxx6axfvec1t -10lo8lvit2zaq", "versions": {}}, "needs": ["staging"], "number": 3, "seenAt": "2027-01-04T15:48:33.711234276Z", "source": {"revision": "72f242562b7553998d215d8736b99107f39bb8bcfa90de326977f78ead667251", "declaredAs": "retail", "distribution": "otelcol-contrib"}, "trials": {"staging": {"state": "SOAKING", "change": {"hashes": "11ddz0x0hl2hm 1h2xwioaqh51m 11l108jmgpw5i -lxx6axfvec1t -10lo8lvit2zaq", "versions": {}}, "soaked": "PT1M31.15582478S", "cutShort": [], "versions": {}, "startedLate": false}}, "passage": "PENDING", "replaced": true}, {"own": {"hashes": "s3sncq7p94hg e3qj6mz7a7g6 -1qmngaby4zy7y klxu1jep6fwu -1blzk4fi7f0xq", "versions": {}}, "needs": [], "number": 4, "seenAt": "2027-01-04T15:48:38.300892432Z", "source": {"revision": "44521f38108063b416f4827f82babb4c65a019dbce966e3606f5ec971989fb88", "declaredAs": "retail", "distribution": "otelcol-contrib"}, "trials": {}, "passage": "PENDING", "replaced": false}, {"own": {"hashes": "0 0", "versions": {}}, "needs": [], "number": 5, "seenAt": "2027-01-04T15:48:43.875033353Z", "source": {"revision": "62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7", "declaredAs": "retail", "distribution": "otelcol-contrib"}, "trials": {}, "passage": "PENDING", "replaced": false}, {"own": {"hashes": "0 0", "versions": {}}, "needs": [], "number": 6, "seenAt": "2027-01-04T15:48:52.226939201Z", "source": {"revision": "6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd", "declaredAs": "retail", "distribution": "otelcol-contrib"}, "trials": {}, "passage": "PENDING", "replaced": false}], "fleets": ["staging"], "brought": ["2b767eee71edde7c25c60ef94027071943f6170cf1153346c7a29c3a746458fa"], "evaluated": true, "conditions": {"staging": {"stop": "NONE", "detail": "it has no selfTelemetry, so only its health is checked", "health": "CLEAN"}}, "observedAt": "2027-01-04T15:50:09.456717212Z"}', '{}', '{"notes": {"1 93a3d634f35c5fcce0afbb5894b37d3d3164786d4ba9676c00384a0e470c2681 staging": {"fixed": false, "separate": true, "ofRestart": false}}, "stages": [{"state": "PROMOTED", "waits": [], "remarks": [], "remedies": [], "revision": "fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360", "promotedAt": "2027-01-04T15:47:49.824475078Z", "changesFleet": true}, {"state": "PROMOTED", "waits": [], "remarks": [], "remedies": [], "revision": "93a3d634f35c5fcce0afbb5894b37d3d3164786d4ba9676c00384a0e470c2681", "promotedAt": "2027-01-04T15:48:23.864114504Z", "changesFleet": false}, {"state": "REPLACED", "waits": [], "remarks": [], "remedies": [], "revision": "2b767eee71edde7c25c60ef94027071943f6170cf1153346c7a29c3a746458fa", "changesFleet": true}, {"state": "REPLACED", "waits": [], "remarks": [], "goesWith": "44521f38108063b416f4827f82babb4c65a019dbce966e3606f5ec971989fb88", "remedies": [{"kind": "PROMOTE", "fleet": "retail", "revision": "44521f38108063b416f4827f82babb4c65a019dbce966e3606f5ec971989fb88"}], "revision": "72f242562b7553998d215d8736b99107f39bb8bcfa90de326977f78ead667251", "changesFleet": true}, {"state": "SOAKING", "waits": [{"hosts": [], "until": "2027-01-04T16:08:38.300892432Z", "detail": "it has no selfTelemetry, so only its health is checked", "reason": "SOAKING", "commands": [], "revision": "72f242562b7553998d215d8736b99107f39bb8bcfa90de326977f78ead667251", "upstream": "staging", "qualifier": "NONE"}], "remarks": [{"text": "the revert does not wait for that: until then the fleet follows an earlier revision, without the reverted commit", "detail": "", "upstream": ""}], "remedies": [{"kind": "HOTFIX", "fleet": "retail", "revision": "44521f38108063b416f4827f82babb4c65a019dbce966e3606f5ec971989fb88"}, {"kind": "PROMOTE", "fleet": "retail", "revision": "44521f38108063b416f4827f82babb4c65a019dbce966e3606f5ec971989fb88"}], "revision": "44521f38108063b416f4827f82babb4c65a019dbce966e3606f5ec971989fb88", "changesFleet": true}, {"state": "SOAKING", "waits": [{"hosts": [], "until": "2027-01-04T16:08:38.300892432Z", "detail": "it has no selfTelemetry, so only its health is checked", "reason": "SOAKING", "commands": [], "revision": "72f242562b7553998d215d8736b99107f39bb8bcfa90de326977f78ead667251", "upstream": "staging", "qualifier": "NONE"}], "remarks": [], "remedies": [{"kind": "PROMOTE", "fleet": "retail", "revision": "62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7"}], "revision": "62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7", "changesFleet": false}, {"state": "SOAKING", "waits": [{"hosts": [], "until": "2027-01-04T16:08:38.300892432Z", "detail": "it has no selfTelemetry, so only its health is checked", "reason": "SOAKING", "commands": [], "revision": "72f242562b7553998d215d8736b99107f39bb8bcfa90de326977f78ead667251", "upstream": "staging", "qualifier": "NONE"}], "remarks": [], "remedies": [{"kind": "PROMOTE", "fleet": "retail", "revision": "6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd"}], "revision": "6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd", "changesFleet": false}], "partial": {}, "retained": {}, "stagesOf": "6 6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd 2027-01-04T15:50:09.456717212Z 5 0", "conditions": {"staging": {"hosts": [], "detail": "it has no selfTelemetry, so only its health is checked", "outage": false, "commands": [], "revertedAt": ""}}}');
INSERT INTO public.fleet_promotions (fleet, promoted, kept, brought, state, hotfixes, details) VALUES ('production', '{"revision": "2b767eee71edde7c25c60ef94027071943f6170cf1153346c7a29c3a746458fa", "declaredAs": "production", "distribution": "otelcol-contrib"}', '{2b767eee71edde7c25c60ef94027071943f6170cf1153346c7a29c3a746458fa,fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360,72f242562b7553998d215d8736b99107f39bb8bcfa90de326977f78ead667251,44521f38108063b416f4827f82babb4c65a019dbce966e3606f5ec971989fb88,62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7,6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd}', '{93a3d634f35c5fcce0afbb5894b37d3d3164786d4ba9676c00384a0e470c2681}', '{"soak": "PT20M", "steps": [{"own": {"hashes": "1 2", "versions": {}}, "needs": [], "number": 0, "seenAt": "2027-01-04T15:47:49.775961519Z", "source": {"revision": "fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360", "declaredAs": "production", "distribution": "otelcol-contrib"}, "trials": {}, "passage": "RAN", "replaced": false, "promotedAt": "2027-01-04T15:47:49.775961519Z"}, {"own": {"hashes": "-9w17h746sqps -1wjhwppy25hzn -1qmngaby4zy7y 1kuk6dvjr3e7u j9zm4914tssc", "versions": {}}, "skip": {"at": "2027-01-04T15:48:27.610102246Z", "by": "token:01a2e162-97fe-7bb7-beba-5904b292465c", "reason": "test"}, "needs": ["staging"], "number": 1, "seenAt": "2027-01-04T15:48:23.513000469Z", "source": {"revision": "93a3d634f35c5fcce0afbb5894b37d3d3164786d4ba9676c00384a0e470c2681", "declaredAs": "production", "distribution": "otelcol-contrib"}, "trials": {"staging": {"state": "SOAKING", "change": {"hashes": "-9w17h746sqps -1wjhwppy25hzn -1qmngaby4zy7y 1kuk6dvjr3e7u j9zm4914tssc", "versions": {}}, "soaked": "PT1M41.133084632S", "cutShort": [], "versions": {}, "startedLate": false}}, "passage": "RAN", "replaced": false, "promotedAt": "2027-01-04T15:48:28.294177067Z"}, {"own": {"hashes": "0 0", "versions": {}}, "needs": [], "number": 2, "seenAt": "2027-01-04T15:48:29.279039264Z", "source": {"revision": "2b767eee71edde7c25c60ef94027071943f6170cf1153346c7a29c3a746458fa", "declaredAs": "production", "distribution": "otelcol-contrib"}, "trials": {}, "passage": "RAN", "replaced": false, "promotedAt": "2027-01-04T15:48:29.279039264Z"}, {"own": {"hashes": "11ddz0x0hl2hm 1h2xwioaqh51m 11l108jmgpw5i -lxx6axfvec1t -10lo8lvit2zaq", "versions": {}}, "needs": ["staging"], "number": 3, "seenAt": "2027-01-04T15:48:33.617912044Z", "source": {"revision": "72f242562b7553998d215d8736b99107f39bb8bcfa90de326977f78ead667251", "declaredAs": "production", "distribution": "otelcol-contrib"}, "trials": {"staging": {"state": "SOAKING", "change": {"hashes": "11ddz0x0hl2hm 1h2xwioaqh51m 11l108jmgpw5i -lxx6axfvec1t -10lo8lvit2zaq", "versions": {}}, "soaked": "PT1M31.301349799S", "cutShort": [], "versions": {}, "startedLate": false}}, "passage": "PENDING", "replaced": false}, {"own": {"hashes": "0 0", "versions": {}}, "needs": [], "number": 4, "seenAt": "2027-01-04T15:48:38.125911900Z", "source": {"revision": "44521f38108063b416f4827f82babb4c65a019dbce966e3606f5ec971989fb88", "declaredAs": "production", "distribution": "otelcol-contrib"}, "trials": {}, "passage": "PENDING", "replaced": false}, {"own": {"hashes": "0 0", "versions": {}}, "needs": [], "number": 5, "seenAt": "2027-01-04T15:48:43.783855442Z", "source": {"revision": "62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7", "declaredAs": "production", "distribution": "otelcol-contrib"}, "trials": {}, "passage": "PENDING", "replaced": false}, {"own": {"hashes": "0 0", "versions": {}}, "needs": [], "number": 6, "seenAt": "2027-01-04T15:48:52.186158652Z", "source": {"revision": "6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd", "declaredAs": "production", "distribution": "otelcol-contrib"}, "trials": {}, "passage": "PENDING", "replaced": false}], "fleets": ["staging"], "brought": ["93a3d634f35c5fcce0afbb5894b37d3d3164786d4ba9676c00384a0e470c2681"], "evaluated": true, "conditions": {"staging": {"stop": "NONE", "detail": "it has no selfTelemetry, so only its health is checked", "health": "CLEAN"}}, "observedAt": "2027-01-04T15:50:09.427261699Z"}', '{}', '{"notes": {}, "stages": [{"state": "PROMOTED", "waits": [], "remarks": [], "remedies": [], "revision": "fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360", "promotedAt": "2027-01-04T15:47:49.775961519Z", "changesFleet": true}, {"skip": {"at": "2027-01-04T15:48:27.610102246Z", "by": "token:01a2e162-97fe-7bb7-beba-5904b292465c", "reason": "test"}, "state": "PROMOTED", "waits": [], "remarks": [], "remedies": [], "revision": "93a3d634f35c5fcce0afbb5894b37d3d3164786d4ba9676c00384a0e470c2681", "promotedAt": "2027-01-04T15:48:28.294177067Z", "changesFleet": true}, {"state": "PROMOTED", "waits": [], "remarks": [], "remedies": [], "revision": "2b767eee71edde7c25c60ef94027071943f6170cf1153346c7a29c3a746458fa", "promotedAt": "2027-01-04T15:48:29.279039264Z", "changesFleet": false}, {"state": "SOAKING", "waits": [{"hosts": [], "until": "2027-01-04T16:08:38.125911900Z", "detail": "it has no selfTelemetry, so only its health is checked", "reason": "SOAKING", "commands": [], "revision": "72f242562b7553998d215d8736b99107f39bb8bcfa90de326977f78ead667251", "upstream": "staging", "qualifier": "NONE"}], "remarks": [], "remedies": [{"kind": "PROMOTE", "fleet": "production", "revision": "72f242562b7553998d215d8736b99107f39bb8bcfa90de326977f78ead667251"}], "revision": "72f242562b7553998d215d8736b99107f39bb8bcfa90de326977f78ead667251", "changesFleet": true}, {"state": "SOAKING", "waits": [{"hosts": [], "until": "2027-01-04T16:08:38.125911900Z", "detail": "it has no selfTelemetry, so only its health is checked", "reason": "SOAKING", "commands": [], "revision": "72f242562b7553998d215d8736b99107f39bb8bcfa90de326977f78ead667251", "upstream": "staging", "qualifier": "NONE"}], "remarks": [], "remedies": [{"kind": "PROMOTE", "fleet": "production", "revision": "44521f38108063b416f4827f82babb4c65a019dbce966e3606f5ec971989fb88"}], "revision": "44521f38108063b416f4827f82babb4c65a019dbce966e3606f5ec971989fb88", "changesFleet": false}, {"state": "SOAKING", "waits": [{"hosts": [], "until": "2027-01-04T16:08:38.125911900Z", "detail": "it has no selfTelemetry, so only its health is checked", "reason": "SOAKING", "commands": [], "revision": "72f242562b7553998d215d8736b99107f39bb8bcfa90de326977f78ead667251", "upstream": "staging", "qualifier": "NONE"}], "remarks": [], "remedies": [{"kind": "PROMOTE", "fleet": "production", "revision": "62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7"}], "revision": "62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7", "changesFleet": false}, {"state": "SOAKING", "waits": [{"hosts": [], "until": "2027-01-04T16:08:38.125911900Z", "detail": "it has no selfTelemetry, so only its health is checked", "reason": "SOAKING", "commands": [], "revision": "72f242562b7553998d215d8736b99107f39bb8bcfa90de326977f78ead667251", "upstream": "staging", "qualifier": "NONE"}], "remarks": [], "remedies": [{"kind": "PROMOTE", "fleet": "production", "revision": "6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd"}], "revision": "6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd", "changesFleet": false}], "partial": {}, "retained": {}, "stagesOf": "6 6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd 2027-01-04T15:50:09.427261699Z 4 1", "conditions": {"staging": {"hosts": [], "detail": "it has no selfTelemetry, so only its health is checked", "outage": false, "commands": [], "revertedAt": ""}}}');
INSERT INTO public.fleet_promotions (fleet, promoted, kept, brought, state, hotfixes, details) VALUES ('offices', '{"revision": "44521f38108063b416f4827f82babb4c65a019dbce966e3606f5ec971989fb88", "declaredAs": "offices", "distribution": "otelcol-contrib"}', '{44521f38108063b416f4827f82babb4c65a019dbce966e3606f5ec971989fb88,62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7,6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd}', '{fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360}', '{"soak": "PT20M", "steps": [{"own": {"hashes": "1 2", "versions": {}}, "needs": [], "number": 0, "seenAt": "2027-01-04T15:47:49.346998918Z", "source": {"revision": "fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360", "declaredAs": "offices", "distribution": "otelcol-contrib"}, "trials": {}, "passage": "RAN", "replaced": false, "promotedAt": "2027-01-04T15:47:49.346998918Z"}, {"own": {"hashes": "0 0", "versions": {}}, "needs": [], "number": 1, "seenAt": "2027-01-04T15:48:23.358038124Z", "source": {"revision": "93a3d634f35c5fcce0afbb5894b37d3d3164786d4ba9676c00384a0e470c2681", "declaredAs": "offices", "distribution": "otelcol-contrib"}, "trials": {}, "passage": "RAN", "replaced": false, "promotedAt": "2027-01-04T15:48:23.358038124Z"}, {"own": {"hashes": "0 0", "versions": {}}, "needs": [], "number": 2, "seenAt": "2027-01-04T15:48:29.135089950Z", "source": {"revision": "2b767eee71edde7c25c60ef94027071943f6170cf1153346c7a29c3a746458fa", "declaredAs": "offices", "distribution": "otelcol-contrib"}, "trials": {}, "passage": "RAN", "replaced": false, "promotedAt": "2027-01-04T15:48:29.135089950Z"}, {"own": {"hashes": "0 0", "versions": {}}, "needs": [], "number": 3, "seenAt": "2027-01-04T15:48:33.569069989Z", "source": {"revision": "72f242562b7553998d215d8736b99107f39bb8bcfa90de326977f78ead667251", "declaredAs": "offices", "distribution": "otelcol-contrib"}, "trials": {}, "passage": "RAN", "replaced": false, "promotedAt": "2027-01-04T15:48:33.569069989Z"}, {"own": {"hashes": "0 0", "versions": {}}, "needs": [], "number": 4, "seenAt": "2027-01-04T15:48:38.071787399Z", "source": {"revision": "44521f38108063b416f4827f82babb4c65a019dbce966e3606f5ec971989fb88", "declaredAs": "offices", "distribution": "otelcol-contrib"}, "trials": {}, "passage": "RAN", "replaced": false, "promotedAt": "2027-01-04T15:48:38.071787399Z"}, {"own": {"hashes": "-ik94ntc5ids0 18x0aysz9ftfv 11l108jmgpw5i 1ctjxa76qliq1 -p1nf3ttd9qo8", "versions": {}}, "needs": ["lab"], "number": 5, "seenAt": "2027-01-04T15:48:43.591073441Z", "source": {"revision": "62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7", "declaredAs": "offices", "distribution": "otelcol-contrib"}, "trials": {"lab": {"state": "WAITING", "change": {"hashes": "-ik94ntc5ids0 18x0aysz9ftfv 11l108jmgpw5i 1ctjxa76qliq1 -p1nf3ttd9qo8", "versions": {}}, "soaked": "PT0S", "cutShort": [], "versions": {}, "startedLate": false}}, "passage": "PENDING", "replaced": false}, {"own": {"hashes": "0 0", "versions": {}}, "needs": [], "number": 6, "seenAt": "2027-01-04T15:48:52.119803166Z", "source": {"revision": "6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd", "declaredAs": "offices", "distribution": "otelcol-contrib"}, "trials": {}, "passage": "PENDING", "replaced": false}], "fleets": ["lab"], "brought": ["fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360"], "evaluated": true, "conditions": {"lab": {"stop": "PINNED", "detail": "", "health": "CLEAN", "stoppedAt": "6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd"}}, "observedAt": "2027-01-04T15:48:56.259945661Z"}', '{}', '{"notes": {}, "stages": [{"state": "PROMOTED", "waits": [], "remarks": [], "remedies": [], "revision": "fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360", "promotedAt": "2027-01-04T15:47:49.346998918Z", "changesFleet": true}, {"state": "PROMOTED", "waits": [], "remarks": [], "remedies": [], "revision": "93a3d634f35c5fcce0afbb5894b37d3d3164786d4ba9676c00384a0e470c2681", "promotedAt": "2027-01-04T15:48:23.358038124Z", "changesFleet": false}, {"state": "PROMOTED", "waits": [], "remarks": [], "remedies": [], "revision": "2b767eee71edde7c25c60ef94027071943f6170cf1153346c7a29c3a746458fa", "promotedAt": "2027-01-04T15:48:29.135089950Z", "changesFleet": false}, {"state": "PROMOTED", "waits": [], "remarks": [], "remedies": [], "revision": "72f242562b7553998d215d8736b99107f39bb8bcfa90de326977f78ead667251", "promotedAt": "2027-01-04T15:48:33.569069989Z", "changesFleet": false}, {"state": "PROMOTED", "waits": [], "remarks": [], "remedies": [], "revision": "44521f38108063b416f4827f82babb4c65a019dbce966e3606f5ec971989fb88", "promotedAt": "2027-01-04T15:48:38.071787399Z", "changesFleet": false}, {"state": "HELD", "waits": [{"hosts": [], "detail": "", "reason": "REVERTED", "commands": [], "revision": "62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7", "upstream": "lab", "qualifier": "NONE"}], "remarks": [], "remedies": [{"kind": "UNDO", "fleet": "offices", "revision": "62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7"}, {"kind": "PROMOTE", "fleet": "offices", "revision": "62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7"}], "revision": "62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7", "changesFleet": true}, {"state": "HELD", "waits": [{"hosts": [], "detail": "", "reason": "REVERTED", "commands": [], "revision": "62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7", "upstream": "lab", "qualifier": "NONE"}], "remarks": [], "remedies": [{"kind": "UNDO", "fleet": "offices", "revision": "62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7"}, {"kind": "PROMOTE", "fleet": "offices", "revision": "6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd"}], "revision": "6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd", "changesFleet": false}], "partial": {}, "retained": {}, "stagesOf": "6 6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd 2027-01-04T15:48:56.259945661Z 2 0", "conditions": {"lab": {"hosts": [], "detail": "", "outage": false, "commands": [], "revertedAt": "62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7"}}}');
INSERT INTO public.fleet_promotions (fleet, promoted, kept, brought, state, hotfixes, details) VALUES ('warehouses', '{"revision": "62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7", "declaredAs": "warehouses", "distribution": "otelcol-contrib"}', '{62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7,6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd}', '{fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360}', '{"soak": "PT20M", "steps": [{"own": {"hashes": "1 2", "versions": {}}, "needs": [], "number": 0, "seenAt": "2027-01-04T15:47:49.848148990Z", "source": {"revision": "fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360", "declaredAs": "warehouses", "distribution": "otelcol-contrib"}, "trials": {}, "passage": "RAN", "replaced": false, "promotedAt": "2027-01-04T15:47:49.848148990Z"}, {"own": {"hashes": "0 0", "versions": {}}, "needs": [], "number": 1, "seenAt": "2027-01-04T15:48:23.947775429Z", "source": {"revision": "93a3d634f35c5fcce0afbb5894b37d3d3164786d4ba9676c00384a0e470c2681", "declaredAs": "warehouses", "distribution": "otelcol-contrib"}, "trials": {}, "passage": "RAN", "replaced": false, "promotedAt": "2027-01-04T15:48:23.947775429Z"}, {"own": {"hashes": "0 0", "versions": {}}, "needs": [], "number": 2, "seenAt": "2027-01-04T15:48:29.461728811Z", "source": {"revision": "2b767eee71edde7c25c60ef94027071943f6170cf1153346c7a29c3a746458fa", "declaredAs": "warehouses", "distribution": "otelcol-contrib"}, "trials": {}, "passage": "RAN", "replaced": false, "promotedAt": "2027-01-04T15:48:29.461728811Z"}, {"own": {"hashes": "0 0", "versions": {}}, "needs": [], "number": 3, "seenAt": "2027-01-04T15:48:33.800902445Z", "source": {"revision": "72f242562b7553998d215d8736b99107f39bb8bcfa90de326977f78ead667251", "declaredAs": "warehouses", "distribution": "otelcol-contrib"}, "trials": {}, "passage": "RAN", "replaced": false, "promotedAt": "2027-01-04T15:48:33.800902445Z"}, {"own": {"hashes": "0 0", "versions": {}}, "needs": [], "number": 4, "seenAt": "2027-01-04T15:48:38.505962285Z", "source": {"revision": "44521f38108063b416f4827f82babb4c65a019dbce966e3606f5ec971989fb88", "declaredAs": "warehouses", "distribution": "otelcol-contrib"}, "trials": {}, "passage": "RAN", "replaced": false, "promotedAt": "2027-01-04T15:48:38.505962285Z"}, {"own": {"hashes": "0 0", "versions": {}}, "needs": [], "number": 5, "seenAt": "2027-01-04T15:48:43.965330833Z", "source": {"revision": "62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7", "declaredAs": "warehouses", "distribution": "otelcol-contrib"}, "trials": {}, "passage": "RAN", "replaced": false, "promotedAt": "2027-01-04T15:48:43.965330833Z"}, {"own": {"hashes": "-2kx87e40rncq -1r0tns0fsocmd 11l108jmgpw5i -6dz4hdm15d86 1ibjawidydw6k", "versions": {}}, "needs": ["qa"], "number": 6, "seenAt": "2027-01-04T15:48:52.301006046Z", "source": {"revision": "6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd", "declaredAs": "warehouses", "distribution": "otelcol-contrib"}, "trials": {"qa": {"state": "FAILED", "change": {"hashes": "-2kx87e40rncq -1r0tns0fsocmd 11l108jmgpw5i -6dz4hdm15d86 1ibjawidydw6k", "versions": {}}, "soaked": "PT0S", "cutShort": [], "versions": {}, "startedLate": false}}, "passage": "PENDING", "replaced": false}], "fleets": ["qa"], "brought": ["fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360"], "evaluated": true, "conditions": {"qa": {"stop": "NONE", "detail": "otlp_grpc: 89 % of logs dropped; the fleet has no unchanged agent to compare with", "health": "FAILING"}}, "observedAt": "2027-01-04T15:49:46.857735833Z"}', '{}', '{"notes": {"6 6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd qa": {"fixed": false, "failure": {"detail": "otlp_grpc: 89 % of logs dropped; the fleet has no unchanged agent to compare with", "revision": "6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd"}, "separate": false, "ofRestart": false}}, "stages": [{"state": "PROMOTED", "waits": [], "remarks": [], "remedies": [], "revision": "fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360", "promotedAt": "2027-01-04T15:47:49.848148990Z", "changesFleet": true}, {"state": "PROMOTED", "waits": [], "remarks": [], "remedies": [], "revision": "93a3d634f35c5fcce0afbb5894b37d3d3164786d4ba9676c00384a0e470c2681", "promotedAt": "2027-01-04T15:48:23.947775429Z", "changesFleet": false}, {"state": "PROMOTED", "waits": [], "remarks": [], "remedies": [], "revision": "2b767eee71edde7c25c60ef94027071943f6170cf1153346c7a29c3a746458fa", "promotedAt": "2027-01-04T15:48:29.461728811Z", "changesFleet": false}, {"state": "PROMOTED", "waits": [], "remarks": [], "remedies": [], "revision": "72f242562b7553998d215d8736b99107f39bb8bcfa90de326977f78ead667251", "promotedAt": "2027-01-04T15:48:33.800902445Z", "changesFleet": false}, {"state": "PROMOTED", "waits": [], "remarks": [], "remedies": [], "revision": "44521f38108063b416f4827f82babb4c65a019dbce966e3606f5ec971989fb88", "promotedAt": "2027-01-04T15:48:38.505962285Z", "changesFleet": false}, {"state": "PROMOTED", "waits": [], "remarks": [], "remedies": [], "revision": "62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7", "promotedAt": "2027-01-04T15:48:43.965330833Z", "changesFleet": false}, {"state": "HELD", "waits": [{"hosts": ["qa-1"], "detail": "otlp_grpc: 89 % of logs dropped; the fleet has no unchanged agent to compare with", "reason": "FAILING", "commands": [], "revision": "6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd", "upstream": "qa", "qualifier": "NONE"}], "remarks": [], "remedies": [{"kind": "UNDO", "fleet": "warehouses", "revision": "6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd"}, {"kind": "ACCEPT", "fleet": "qa", "revision": "6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd"}, {"kind": "PROMOTE", "fleet": "warehouses", "revision": "6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd"}], "revision": "6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd", "changesFleet": true}], "partial": {}, "retained": {}, "stagesOf": "6 6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd 2027-01-04T15:49:46.857735833Z 1 0", "conditions": {"qa": {"hosts": ["qa-1"], "detail": "otlp_grpc: 89 % of logs dropped; the fleet has no unchanged agent to compare with", "outage": false, "commands": [], "revertedAt": ""}}}');

INSERT INTO public.fleet_revisions (fleet, "position", revision, declared_as, state, rollout_id, by_revert, at) VALUES ('production', 2, 'fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360', 'production', 'good', NULL, false, '2027-01-04 15:47:53.189432+00');
INSERT INTO public.fleet_revisions (fleet, "position", revision, declared_as, state, rollout_id, by_revert, at) VALUES ('production', 3, '93a3d634f35c5fcce0afbb5894b37d3d3164786d4ba9676c00384a0e470c2681', 'production', 'good', '01a2e163-4312-717c-80c5-bfbf134748bc', false, '2027-01-04 15:48:28.562784+00');
INSERT INTO public.fleet_revisions (fleet, "position", revision, declared_as, state, rollout_id, by_revert, at) VALUES ('production', 4, '2b767eee71edde7c25c60ef94027071943f6170cf1153346c7a29c3a746458fa', 'production', 'good', NULL, false, '2027-01-04 15:48:33.507408+00');
INSERT INTO public.fleet_revisions (fleet, "position", revision, declared_as, state, rollout_id, by_revert, at) VALUES ('offices', 0, '44521f38108063b416f4827f82babb4c65a019dbce966e3606f5ec971989fb88', 'offices', 'good', NULL, false, '2027-01-04 15:48:41.139427+00');
INSERT INTO public.fleet_revisions (fleet, "position", revision, declared_as, state, rollout_id, by_revert, at) VALUES ('retail', 0, '93a3d634f35c5fcce0afbb5894b37d3d3164786d4ba9676c00384a0e470c2681', 'retail', 'good', NULL, false, '2027-01-04 15:48:26.786812+00');
INSERT INTO public.fleet_revisions (fleet, "position", revision, declared_as, state, rollout_id, by_revert, at) VALUES ('retail', 1, '2b767eee71edde7c25c60ef94027071943f6170cf1153346c7a29c3a746458fa', 'retail', 'good', '01a2e163-4762-7e5c-99e1-052e55ec1260', false, '2027-01-04 15:48:29.666546+00');
INSERT INTO public.fleet_revisions (fleet, "position", revision, declared_as, state, rollout_id, by_revert, at) VALUES ('retail', 2, '93a3d634f35c5fcce0afbb5894b37d3d3164786d4ba9676c00384a0e470c2681', 'retail', 'good', '01a2e163-6aa7-7919-88e0-6f98f646d6fe', false, '2027-01-04 15:48:38.695413+00');
INSERT INTO public.fleet_revisions (fleet, "position", revision, declared_as, state, rollout_id, by_revert, at) VALUES ('warehouses', 0, '62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7', 'warehouses', 'good', NULL, false, '2027-01-04 15:48:45.841682+00');
INSERT INTO public.fleet_revisions (fleet, "position", revision, declared_as, state, rollout_id, by_revert, at) VALUES ('payments', 0, '6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd', 'payments', 'good', NULL, false, '2027-01-04 15:48:52.087302+00');
INSERT INTO public.fleet_revisions (fleet, "position", revision, declared_as, state, rollout_id, by_revert, at) VALUES ('staging', 1, 'fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360', 'staging', 'good', NULL, false, '2027-01-04 15:47:49.262438+00');
INSERT INTO public.fleet_revisions (fleet, "position", revision, declared_as, state, rollout_id, by_revert, at) VALUES ('staging', 2, '93a3d634f35c5fcce0afbb5894b37d3d3164786d4ba9676c00384a0e470c2681', 'staging', 'good', '01a2e163-31ba-7d94-b2bd-c03f9cf01cdf', false, '2027-01-04 15:48:24.130298+00');
INSERT INTO public.fleet_revisions (fleet, "position", revision, declared_as, state, rollout_id, by_revert, at) VALUES ('staging', 3, '2b767eee71edde7c25c60ef94027071943f6170cf1153346c7a29c3a746458fa', 'staging', 'good', NULL, false, '2027-01-04 15:48:29.075711+00');
INSERT INTO public.fleet_revisions (fleet, "position", revision, declared_as, state, rollout_id, by_revert, at) VALUES ('staging', 4, '72f242562b7553998d215d8736b99107f39bb8bcfa90de326977f78ead667251', 'staging', 'good', '01a2e163-5822-70e8-80b9-d5e868671883', false, '2027-01-04 15:48:33.954852+00');
INSERT INTO public.fleet_revisions (fleet, "position", revision, declared_as, state, rollout_id, by_revert, at) VALUES ('staging', 5, '6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd', 'staging', 'good', NULL, false, '2027-01-04 15:48:52.087423+00');
INSERT INTO public.fleet_revisions (fleet, "position", revision, declared_as, state, rollout_id, by_revert, at) VALUES ('lab', 0, '44521f38108063b416f4827f82babb4c65a019dbce966e3606f5ec971989fb88', 'lab', 'good', NULL, false, '2027-01-04 15:48:38.029109+00');
INSERT INTO public.fleet_revisions (fleet, "position", revision, declared_as, state, rollout_id, by_revert, at) VALUES ('lab', 1, '62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7', 'lab', 'reverted', '01a2e163-7fad-7f3a-97d6-ac9724813c46', false, '2027-01-04 15:48:44.078125+00');
INSERT INTO public.fleet_revisions (fleet, "position", revision, declared_as, state, rollout_id, by_revert, at) VALUES ('lab', 2, '44521f38108063b416f4827f82babb4c65a019dbce966e3606f5ec971989fb88', 'lab', 'good', '01a2e163-89fd-7524-bf06-7693b1af5bbb', true, '2027-01-04 15:48:46.717417+00');
INSERT INTO public.fleet_revisions (fleet, "position", revision, declared_as, state, rollout_id, by_revert, at) VALUES ('qa', 0, '62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7', 'qa', 'good', NULL, false, '2027-01-04 15:48:43.526351+00');
INSERT INTO public.fleet_revisions (fleet, "position", revision, declared_as, state, rollout_id, by_revert, at) VALUES ('qa', 1, '6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd', 'qa', 'good', '01a2e163-a124-7359-a250-c62f7172d18f', false, '2027-01-04 15:48:52.856265+00');

INSERT INTO public.gitops_commits (revision, author, message, committed_at, author_email) VALUES ('fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360', '', '', '2027-01-04 15:47:47.854441+00', '');
INSERT INTO public.gitops_commits (revision, author, message, committed_at, author_email) VALUES ('93a3d634f35c5fcce0afbb5894b37d3d3164786d4ba9676c00384a0e470c2681', '', '', '2027-01-04 15:48:22.77238+00', '');
INSERT INTO public.gitops_commits (revision, author, message, committed_at, author_email) VALUES ('2b767eee71edde7c25c60ef94027071943f6170cf1153346c7a29c3a746458fa', '', '', '2027-01-04 15:48:28.397487+00', '');
INSERT INTO public.gitops_commits (revision, author, message, committed_at, author_email) VALUES ('72f242562b7553998d215d8736b99107f39bb8bcfa90de326977f78ead667251', '', '', '2027-01-04 15:48:33.070427+00', '');
INSERT INTO public.gitops_commits (revision, author, message, committed_at, author_email) VALUES ('44521f38108063b416f4827f82babb4c65a019dbce966e3606f5ec971989fb88', '', '', '2027-01-04 15:48:37.498095+00', '');
INSERT INTO public.gitops_commits (revision, author, message, committed_at, author_email) VALUES ('62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7', '', '', '2027-01-04 15:48:43.068543+00', '');
INSERT INTO public.gitops_commits (revision, author, message, committed_at, author_email) VALUES ('6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd', '', '', '2027-01-04 15:48:51.615038+00', '');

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

INSERT INTO public.gitops_status (only_row, state, applied_revision, applied_at, latest_revision, checked_at, issues, message, succeeded_at, syncing_since) VALUES (true, 'ok', '6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd', '2027-01-04 15:48:51.768538+00', '6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd', '2027-01-04 15:50:03.601935+00', '[]', '', '2027-01-04 15:50:03.601935+00', NULL);

INSERT INTO public.gitops_syncs (id, at, revision, result, changed_objects, errors, warnings, message, issues, affected_objects) OVERRIDING SYSTEM VALUE VALUES (1, '2027-01-04 15:47:48.896494+00', 'fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360', 'applied', '["Blueprint/base", "Blueprint/sampled", "Fleet/lab", "Fleet/offices", "Fleet/payments", "Fleet/production", "Fleet/qa", "Fleet/retail", "Fleet/staging", "Fleet/warehouses", "RolloutPolicy/approved", "RolloutPolicy/default"]', 0, 0, '', '[]', '{Blueprint/base,Blueprint/sampled,Fleet/lab,Fleet/offices,Fleet/payments,Fleet/production,Fleet/qa,Fleet/retail,Fleet/staging,Fleet/warehouses}');
INSERT INTO public.gitops_syncs (id, at, revision, result, changed_objects, errors, warnings, message, issues, affected_objects) OVERRIDING SYSTEM VALUE VALUES (2, '2027-01-04 15:47:50.187494+00', 'fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360', 'unchanged', '[]', 0, 0, '', '[]', NULL);
INSERT INTO public.gitops_syncs (id, at, revision, result, changed_objects, errors, warnings, message, issues, affected_objects) OVERRIDING SYSTEM VALUE VALUES (3, '2027-01-04 15:48:22.942355+00', '93a3d634f35c5fcce0afbb5894b37d3d3164786d4ba9676c00384a0e470c2681', 'applied', '["Fleet/production", "Fleet/staging"]', 0, 0, '', '[]', '{Fleet/production,Fleet/staging}');
INSERT INTO public.gitops_syncs (id, at, revision, result, changed_objects, errors, warnings, message, issues, affected_objects) OVERRIDING SYSTEM VALUE VALUES (4, '2027-01-04 15:48:28.586965+00', '2b767eee71edde7c25c60ef94027071943f6170cf1153346c7a29c3a746458fa', 'applied', '["Fleet/retail"]', 0, 0, '', '[]', '{Fleet/retail}');
INSERT INTO public.gitops_syncs (id, at, revision, result, changed_objects, errors, warnings, message, issues, affected_objects) OVERRIDING SYSTEM VALUE VALUES (5, '2027-01-04 15:48:33.165802+00', '72f242562b7553998d215d8736b99107f39bb8bcfa90de326977f78ead667251', 'applied', '["Fleet/production", "Fleet/retail", "Fleet/staging"]', 0, 0, '', '[]', '{Fleet/production,Fleet/retail,Fleet/staging}');
INSERT INTO public.gitops_syncs (id, at, revision, result, changed_objects, errors, warnings, message, issues, affected_objects) OVERRIDING SYSTEM VALUE VALUES (6, '2027-01-04 15:48:37.670187+00', '44521f38108063b416f4827f82babb4c65a019dbce966e3606f5ec971989fb88', 'applied', '["Fleet/retail"]', 0, 0, '', '[]', '{Fleet/retail}');
INSERT INTO public.gitops_syncs (id, at, revision, result, changed_objects, errors, warnings, message, issues, affected_objects) OVERRIDING SYSTEM VALUE VALUES (7, '2027-01-04 15:48:43.159728+00', '62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7', 'applied', '["Fleet/lab", "Fleet/offices"]', 0, 0, '', '[]', '{Fleet/lab,Fleet/offices}');
INSERT INTO public.gitops_syncs (id, at, revision, result, changed_objects, errors, warnings, message, issues, affected_objects) OVERRIDING SYSTEM VALUE VALUES (8, '2027-01-04 15:48:51.768538+00', '6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd', 'applied', '["Fleet/qa", "Fleet/warehouses"]', 0, 0, '', '[]', '{Fleet/qa,Fleet/warehouses}');

INSERT INTO public.host_package_offers (agent_id, name, version, artifact_id, rollout_id, offered_at) VALUES ('01a2e162-ab6a-711c-aa1d-691d0932e618', 'secrets', 'd0b4d09d28cc75e3', NULL, '01a2e162-bba4-741d-be05-19fec2c9be2a', '2027-01-04 15:48:07.014205+00');
INSERT INTO public.host_package_offers (agent_id, name, version, artifact_id, rollout_id, offered_at) VALUES ('01a2e162-abd4-725e-a267-3dc574c05758', 'secrets', 'c8bbf4fb177d676d', NULL, '01a2e163-150e-73b9-9751-2a1a910900f1', '2027-01-04 15:48:18.215681+00');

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

INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('leader/term/7012024', '\x31', '2027-01-04 15:47:44.583182+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('host-connection/urls/myriarch.example', '\x68747470733a2f2f6d797269617263682e6578616d706c65', '2027-01-04 15:47:45.190185+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('artifacts/download-key', '\x81dd50837d7a5b3299e197dce81010c612948481d97d142baee8028de29a4cd1', '2027-01-04 15:47:45.224429+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('redaction/key', '\x1733c49222e8e9f8dc20820589a01769e4b98b7871c621092ca6dc788a3e54c9', '2027-01-04 15:47:45.240432+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('gitops/changes/fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360', '\x7b22636f6d6d697473223a5b7b22617574686f72223a22222c22666c65657473223a7b226c6162223a5b22434f4e464947222c2253555045525649534f52222c224352454154494f4e222c2255504441544552222c22434f4c4c4543544f52225d2c226f666669636573223a5b22434f4e464947222c2253555045525649534f52222c224352454154494f4e222c2255504441544552222c22434f4c4c4543544f52225d2c227061796d656e7473223a5b22434f4e464947222c2253555045525649534f52222c224352454154494f4e222c2255504441544552222c22434f4c4c4543544f52225d2c2270726f64756374696f6e223a5b22434f4e464947222c2253555045525649534f52222c224352454154494f4e222c2255504441544552222c22434f4c4c4543544f52225d2c227161223a5b22434f4e464947222c2253555045525649534f52222c224352454154494f4e222c2255504441544552222c22434f4c4c4543544f52225d2c2272657461696c223a5b22434f4e464947222c2253555045525649534f52222c224352454154494f4e222c2255504441544552222c22434f4c4c4543544f52225d2c2273746167696e67223a5b22434f4e464947222c2253555045525649534f52222c224352454154494f4e222c2255504441544552222c22434f4c4c4543544f52225d2c2277617265686f75736573223a5b22434f4e464947222c2253555045525649534f52222c224352454154494f4e222c2255504441544552222c22434f4c4c4543544f52225d7d2c22666f726d65724e616d6573223a7b7d2c226f626a65637473223a5b22426c75657072696e742f62617365222c22466c6565742f7061796d656e7473222c22466c6565742f6f666669636573222c22526f6c6c6f7574506f6c6963792f64656661756c74222c22466c6565742f73746167696e67222c22466c6565742f6c6162222c22466c6565742f72657461696c222c22466c6565742f77617265686f75736573222c22466c6565742f70726f64756374696f6e222c22426c75657072696e742f73616d706c6564222c22466c6565742f7161222c22526f6c6c6f7574506f6c6963792f617070726f766564225d2c226f7665727772697474656e496e223a5b5d2c22736861223a2266613465396539336535666633616332653339656539396238346332393436333061363432376666313566643439316332313261346465366333636230333630222c227375626a656374223a22227d5d2c2262617365223a22227d', '2027-01-04 15:47:48.896494+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('fleet-distributions/lab', '\x6f74656c636f6c2d636f6e74726962', '2027-01-04 15:47:50.159086+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('fleet-distributions/offices', '\x6f74656c636f6c2d636f6e74726962', '2027-01-04 15:47:50.177471+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('fleet-distributions/payments', '\x6f74656c636f6c2d636f6e74726962', '2027-01-04 15:47:50.203828+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('fleet-distributions/production', '\x6f74656c636f6c2d636f6e74726962', '2027-01-04 15:47:50.206386+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('fleet-distributions/qa', '\x6f74656c636f6c2d636f6e74726962', '2027-01-04 15:47:50.216126+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('fleet-distributions/retail', '\x6f74656c636f6c2d636f6e74726962', '2027-01-04 15:47:50.224581+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('fleet-distributions/staging', '\x6f74656c636f6c2d636f6e74726962', '2027-01-04 15:47:50.225482+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('fleet-distributions/warehouses', '\x6f74656c636f6c2d636f6e74726962', '2027-01-04 15:47:50.226236+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('rollout/planned-target/lab', '\x', '2027-01-04 15:47:50.32267+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('rollout/planned-target/offices', '\x', '2027-01-04 15:47:50.356587+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('rollout/planned-target/payments', '\x', '2027-01-04 15:47:50.371947+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('rollout/planned-target/production', '\x', '2027-01-04 15:47:50.387389+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('rollout/planned-target/qa', '\x', '2027-01-04 15:47:50.394905+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('rollout/planned-target/retail', '\x', '2027-01-04 15:47:50.396866+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('rollout/planned-target/staging', '\x', '2027-01-04 15:47:50.407657+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('rollout/planned-target/warehouses', '\x', '2027-01-04 15:47:50.410287+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('host-secrets/replicas/replica-1', '\x7b226261636b656e642d6b6579223a7b22666c65657473223a5b227061796d656e7473225d2c2270726f626c656d223a22222c22646967657374223a223733386464343262366333363038376233626632616461396333383438313766227d7d', '2027-01-04 15:48:10.001734+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('host-secrets/published', '\x7b226261636b656e642d6b6579223a7b22646967657374223a223733386464343262366333363038376233626632616461396333383438313766222c22666c65657473223a5b227061796d656e7473225d2c226368616e6765644174223a22323032372d30312d30345431353a34383a31322e3230333638363034395a222c2276657273696f6e73223a5b2263386262663466623137376436373664225d7d7d', '2027-01-04 15:48:12.216632+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('host-secrets/versions/d0b4d09d28cc75e3', '\x6261636b656e642d6b6579', '2027-01-04 15:48:12.221714+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('host-secrets/fingerprints/backend-key', '\xd7f30fb82dd07660619872bfb0628ed9616ae2e982ebde1f7e96ae0ef6be661a4bfdabec1c575416235b950defa7b628127ddef8a1b662430facacf57780e965065dce6c38cd4c9458643f2abfcfa3fd76e82a099cb7131ac118475e0bd223e8455ffc75d3806a7cbff20a41d8b95fddf8264598a591f6d7fd2de6d5421aa5f1b1cd908a7ca2fb41a159679fdaaf94ba650dd3e95c4937fcc569e2df7bb143121291e9233e24d18a4ef6c57f1cc0e66d0d3dbb9d50d8e44ee4d83233', '2027-01-04 15:48:12.229761+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('gitops/changes/93a3d634f35c5fcce0afbb5894b37d3d3164786d4ba9676c00384a0e470c2681', '\x7b22636f6d6d697473223a5b7b22617574686f72223a22222c22666c65657473223a7b2270726f64756374696f6e223a5b22434f4e464947225d2c2273746167696e67223a5b22434f4e464947225d7d2c22666f726d65724e616d6573223a7b7d2c226f626a65637473223a5b22466c6565742f70726f64756374696f6e222c22466c6565742f73746167696e67225d2c226f7665727772697474656e496e223a5b5d2c22736861223a2239336133643633346633356335666363653061666262353839346233376433643331363437383664346261393637366330303338346130653437306332363831222c227375626a656374223a22227d5d2c2262617365223a2266613465396539336535666633616332653339656539396238346332393436333061363432376666313566643439316332313261346465366333636230333630227d', '2027-01-04 15:48:22.942355+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('gitops/changes/2b767eee71edde7c25c60ef94027071943f6170cf1153346c7a29c3a746458fa', '\x7b22636f6d6d697473223a5b7b22617574686f72223a22222c22666c65657473223a7b2272657461696c223a5b22434f4e464947225d7d2c22666f726d65724e616d6573223a7b7d2c226f626a65637473223a5b22466c6565742f72657461696c225d2c226f7665727772697474656e496e223a5b5d2c22736861223a2232623736376565653731656464653763323563363065663934303237303731393433663631373063663131353333343663376132396333613734363435386661222c227375626a656374223a22227d5d2c2262617365223a2239336133643633346633356335666363653061666262353839346233376433643331363437383664346261393637366330303338346130653437306332363831227d', '2027-01-04 15:48:28.586965+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('gitops/changes/72f242562b7553998d215d8736b99107f39bb8bcfa90de326977f78ead667251', '\x7b22636f6d6d697473223a5b7b22617574686f72223a22222c22666c65657473223a7b2270726f64756374696f6e223a5b22434f4e464947225d2c2272657461696c223a5b22434f4e464947225d2c2273746167696e67223a5b22434f4e464947225d7d2c22666f726d65724e616d6573223a7b7d2c226f626a65637473223a5b22466c6565742f72657461696c222c22466c6565742f73746167696e67222c22466c6565742f70726f64756374696f6e225d2c226f7665727772697474656e496e223a5b5d2c22736861223a2237326632343235363262373535333939386432313564383733366239393130376633396262386263666139306465333236393737663738656164363637323531222c227375626a656374223a22227d5d2c2262617365223a2232623736376565653731656464653763323563363065663934303237303731393433663631373063663131353333343663376132396333613734363435386661227d', '2027-01-04 15:48:33.165802+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('gitops/changes/44521f38108063b416f4827f82babb4c65a019dbce966e3606f5ec971989fb88', '\x7b22636f6d6d697473223a5b7b22617574686f72223a22222c22666c65657473223a7b2272657461696c223a5b22434f4e464947225d7d2c22666f726d65724e616d6573223a7b7d2c226f626a65637473223a5b22466c6565742f72657461696c225d2c226f7665727772697474656e496e223a5b5d2c22736861223a2234343532316633383130383036336234313666343832376638326261626234633635613031396462636539363665333630366635656339373139383966623838222c227375626a656374223a22227d5d2c2262617365223a2237326632343235363262373535333939386432313564383733366239393130376633396262386263666139306465333236393737663738656164363637323531227d', '2027-01-04 15:48:37.670187+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('gitops/changes/62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7', '\x7b22636f6d6d697473223a5b7b22617574686f72223a22222c22666c65657473223a7b226c6162223a5b22434f4e464947225d2c226f666669636573223a5b22434f4e464947225d7d2c22666f726d65724e616d6573223a7b7d2c226f626a65637473223a5b22466c6565742f6f666669636573222c22466c6565742f6c6162225d2c226f7665727772697474656e496e223a5b5d2c22736861223a2236326134353034303332313737336166393937663561623732346233326137306137323461656661366637383436386135653864663261633861333238336637222c227375626a656374223a22227d5d2c2262617365223a2234343532316633383130383036336234313666343832376638326261626234633635613031396462636539363665333630366635656339373139383966623838227d', '2027-01-04 15:48:43.159728+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('gitops/changes/6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd', '\x7b22636f6d6d697473223a5b7b22617574686f72223a22222c22666c65657473223a7b227161223a5b22434f4e464947225d2c2277617265686f75736573223a5b22434f4e464947225d7d2c22666f726d65724e616d6573223a7b7d2c226f626a65637473223a5b22466c6565742f77617265686f75736573222c22466c6565742f7161225d2c226f7665727772697474656e496e223a5b5d2c22736861223a2236343033653538613565666238656662643365646430363032333330336230663137653737333235313864386239623237343232303865666133613263646264222c227375626a656374223a22227d5d2c2262617365223a2236326134353034303332313737336166393937663561623732346233326137306137323461656661366637383436386135653864663261633861333238336637227d', '2027-01-04 15:48:51.768538+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('gitops/reconciled-revision', '\x3634303365353861356566623865666264336564643036303233333033623066313765373733323531386438623962323734323230386566613361326364626420302e312e302d534e415053484f542068747470733a2f2f6d797269617263682e6578616d706c65', '2027-01-04 15:48:52.001956+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('evidence/signing-keys', '\x7b22736563726574223a224d43344341514177425159444b325677424349454945613437777a77412b55343471522b55745847696b794d787a70464c54425a6b6c353563666b3559756a56222c227075626c6973686564223a5b7b2273696e6365223a22323032372d30312d30345431353a35303a30382e3539303934393739335a222c226b6579223a222d2d2d2d2d424547494e205055424c4943204b45592d2d2d2d2d5c6e4d436f77425159444b3256774179454169516a66724c7a544d6e6158372b4652624348316f477639574b69734a327836784a2b38593458595637383d5c6e2d2d2d2d2d454e44205055424c4943204b45592d2d2d2d2d5c6e227d5d7d', '2027-01-04 15:50:08.601467+00', NULL);

INSERT INTO public.refused_credentials (id, token_hash, known, client, several_peers, first_at, last_at, claims, claimed_collector, claimed_name) VALUES ('2586f30b-36c0-4ba3-95a7-c80d32713629', '2f13cb0334fcdb4881d58de9178938ed77030fd1d906b5a2dd5aa8f2d918c427', true, '127.0.0.1', false, '2027-01-04 15:48:23.138832+00', '2027-01-04 15:48:23.138832+00', 0, NULL, '');

INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components, host_references) VALUES ('95eb90ff6cefd83e1ed55f89d822f902922b40d9cc7dc4507f31bdbcd0ae2a90', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a70726f636573736f72733a0a202062617463683a0a2020202073656e645f62617463685f73697a653a203230300a2020202074696d656f75743a2035730a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a207465616d0a202020202020202076616c75653a20746573740a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'lab', 'base', 'fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360', '["base"]', '2027-01-04 15:47:51.468463+00', '2027-01-04 15:47:51.468463+00', 'exporter/otlp_grpc processor/batch processor/resource receiver/otlp', '{}');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components, host_references) VALUES ('8cb885f8425702beb19ab0a890c70a707983b66d8cbc11a0ec2a2997f34c71b4', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a70726f636573736f72733a0a202062617463683a0a2020202073656e645f62617463685f73697a653a203430300a2020202074696d656f75743a2035730a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a207465616d0a202020202020202076616c75653a20746573740a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'payments', 'base', 'fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360', '["base"]', '2027-01-04 15:47:52.202734+00', '2027-01-04 15:47:52.202734+00', 'exporter/otlp_grpc processor/batch processor/resource receiver/otlp', '{}');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components, host_references) VALUES ('e58cf8f961824d3abf01d78bdef636181ba9f92dbe634e9ea9397dbbd2a09bf6', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a70726f636573736f72733a0a202062617463683a0a2020202073656e645f62617463685f73697a653a203130300a2020202074696d656f75743a2031730a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a207465616d0a202020202020202076616c75653a20746573740a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'production', 'base', 'fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360', '["base"]', '2027-01-04 15:47:52.767228+00', '2027-01-04 15:47:52.767228+00', 'exporter/otlp_grpc processor/batch processor/resource receiver/otlp', '{}');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components, host_references) VALUES ('58c5a5b78cfa46f1ea0fbd240056822002ca453c4511cefe3b5a5dfb85745440', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a70726f636573736f72733a0a202062617463683a0a2020202073656e645f62617463685f73697a653a203330300a2020202074696d656f75743a2035730a202070726f626162696c69737469635f73616d706c65723a0a2020202073616d706c696e675f70657263656e746167653a203130300a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d2070726f626162696c69737469635f73616d706c65720a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a202074656c656d657472793a0a202020206c6f67733a0a20202020202070726f636573736f72733a0a20202020202020202d2062617463683a0a2020202020202020202020206578706f72745f74696d656f75743a20323030300a2020202020202020202020206578706f727465723a0a20202020202020202020202020206f746c703a0a2020202020202020202020202020202063657274696669636174653a20247b656e763a4d595249415243485f43415f46494c453a2d6e756c6c7d0a20202020202020202020202020202020636f6d7072657373696f6e3a20677a69700a20202020202020202020202020202020656e64706f696e743a2068747470733a2f2f6d797269617263682e6578616d706c652f6f746c702f76312f6c6f67730a20202020202020202020202020202020686561646572733a0a2020202020202020202020202020202020202d206e616d653a20417574686f72697a6174696f6e0a202020202020202020202020202020202020202076616c75653a2042656172657220247b656e763a4d595249415243485f454e524f4c4c4d454e545f544f4b454e7d0a2020202020202020202020202020202070726f746f636f6c3a20687474702f70726f746f6275660a2020202020202020202020202020202074696d656f75743a20323030300a2020202020202020202020206d61785f6578706f72745f62617463685f73697a653a203235360a2020202020202020202020206d61785f71756575655f73697a653a203235360a2020202020202020202020207363686564756c655f64656c61793a20353030300a202020206d6574726963733a0a202020202020726561646572733a0a20202020202020202d2070756c6c3a0a2020202020202020202020206578706f727465723a0a202020202020202020202020202070726f6d6574686575733a0a20202020202020202020202020202020686f73743a206c6f63616c686f73740a20202020202020202020202020202020706f72743a20383838380a20202020202020202020202020202020776974686f75745f73636f70655f696e666f3a20747275650a20202020202020202020202020202020776974686f75745f747970655f7375666669783a20747275650a20202020202020202020202020202020776974686f75745f756e6974733a20747275650a20202020202020202d20706572696f6469633a0a2020202020202020202020206578706f727465723a0a20202020202020202020202020206f746c703a0a2020202020202020202020202020202063657274696669636174653a20247b656e763a4d595249415243485f43415f46494c453a2d6e756c6c7d0a20202020202020202020202020202020636f6d7072657373696f6e3a20677a69700a20202020202020202020202020202020656e64706f696e743a2068747470733a2f2f6d797269617263682e6578616d706c652f6f746c702f76312f6d6574726963730a20202020202020202020202020202020686561646572733a0a2020202020202020202020202020202020202d206e616d653a20417574686f72697a6174696f6e0a202020202020202020202020202020202020202076616c75653a2042656172657220247b656e763a4d595249415243485f454e524f4c4c4d454e545f544f4b454e7d0a2020202020202020202020202020202070726f746f636f6c3a20687474702f70726f746f6275660a2020202020202020202020202020202074696d656f75743a20333030300a202020202020202020202020696e74657276616c3a20353030300a20202020202020202020202074696d656f75743a20333030300a', 'qa', 'sampled', 'fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360', '["sampled"]', '2027-01-04 15:47:52.948402+00', '2027-01-04 15:47:52.948402+00', 'exporter/otlp_grpc processor/batch processor/probabilistic_sampler receiver/otlp', '{"${env:MYRIARCH_ENROLLMENT_TOKEN}"}');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components, host_references) VALUES ('a0581d1e386d22b9273c62e7fdc81593ccfdfe3045d53430b78ac702fbc84181', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a70726f636573736f72733a0a202062617463683a0a2020202073656e645f62617463685f73697a653a203130300a2020202074696d656f75743a2033730a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a207465616d0a202020202020202076616c75653a20746573740a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'retail', 'base', 'fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360', '["base"]', '2027-01-04 15:47:53.147191+00', '2027-01-04 15:47:53.147191+00', 'exporter/otlp_grpc processor/batch processor/resource receiver/otlp', '{}');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components, host_references) VALUES ('718b829b38ff5bd01195c13642a238f925cc0372ef401910d27c1124ba52e000', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a70726f636573736f72733a0a202062617463683a0a2020202073656e645f62617463685f73697a653a203330300a2020202074696d656f75743a2035730a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a207465616d0a202020202020202076616c75653a20746573740a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'warehouses', 'base', 'fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360', '["base"]', '2027-01-04 15:47:53.542898+00', '2027-01-04 15:47:53.542898+00', 'exporter/otlp_grpc processor/batch processor/resource receiver/otlp', '{}');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components, host_references) VALUES ('e2b61246e684584ccc8565cdec5e8a87dfe84d78d57de96fa6a7f956c9b2a8b6', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a70726f636573736f72733a0a202062617463683a0a2020202073656e645f62617463685f73697a653a203130300a2020202074696d656f75743a2032730a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a207465616d0a202020202020202076616c75653a20746573740a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'staging', 'base', '93a3d634f35c5fcce0afbb5894b37d3d3164786d4ba9676c00384a0e470c2681', '["base"]', '2027-01-04 15:48:23.106042+00', '2027-01-04 15:48:23.106042+00', 'exporter/otlp_grpc processor/batch processor/resource receiver/otlp', '{}');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components, host_references) VALUES ('dfbc493a4875d8e98da4364b600dbcbf939c47add069f871781ddf2d2100a25e', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a70726f636573736f72733a0a202062617463683a0a2020202073656e645f62617463685f73697a653a203130300a2020202074696d656f75743a2034730a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a207465616d0a202020202020202076616c75653a20746573740a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'retail', 'base', '2b767eee71edde7c25c60ef94027071943f6170cf1153346c7a29c3a746458fa', '["base"]', '2027-01-04 15:48:29.561527+00', '2027-01-04 15:48:29.561527+00', 'exporter/otlp_grpc processor/batch processor/resource receiver/otlp', '{}');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components, host_references) VALUES ('2c01e3a4460debb582ddb0e00fd6c2649da0316cdca5fd5ade56b096e0cb6068', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a70726f636573736f72733a0a202062617463683a0a2020202073656e645f62617463685f73697a653a203130310a2020202074696d656f75743a2032730a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a207465616d0a202020202020202076616c75653a20746573740a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'staging', 'base', '72f242562b7553998d215d8736b99107f39bb8bcfa90de326977f78ead667251', '["base"]', '2027-01-04 15:48:33.303258+00', '2027-01-04 15:48:33.303258+00', 'exporter/otlp_grpc processor/batch processor/resource receiver/otlp', '{}');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components, host_references) VALUES ('29a6ed2fff4d22dc7ad0cde972ce47dc67e5c0d53baec674e62999ab4eeeab8f', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a70726f636573736f72733a0a202062617463683a0a2020202073656e645f62617463685f73697a653a203230310a2020202074696d656f75743a2035730a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a207465616d0a202020202020202076616c75653a20746573740a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'lab', 'base', '62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7', '["base"]', '2027-01-04 15:48:43.319372+00', '2027-01-04 15:48:43.319372+00', 'exporter/otlp_grpc processor/batch processor/resource receiver/otlp', '{}');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components, host_references) VALUES ('dda73c3df3fc118ce31c993152be8bf9af0d0e52ed587375fa49205f3499ed48', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a70726f636573736f72733a0a202062617463683a0a2020202073656e645f62617463685f73697a653a203330310a2020202074696d656f75743a2035730a202070726f626162696c69737469635f73616d706c65723a0a2020202073616d706c696e675f70657263656e746167653a203130300a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d2070726f626162696c69737469635f73616d706c65720a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a202074656c656d657472793a0a202020206c6f67733a0a20202020202070726f636573736f72733a0a20202020202020202d2062617463683a0a2020202020202020202020206578706f72745f74696d656f75743a20323030300a2020202020202020202020206578706f727465723a0a20202020202020202020202020206f746c703a0a2020202020202020202020202020202063657274696669636174653a20247b656e763a4d595249415243485f43415f46494c453a2d6e756c6c7d0a20202020202020202020202020202020636f6d7072657373696f6e3a20677a69700a20202020202020202020202020202020656e64706f696e743a2068747470733a2f2f6d797269617263682e6578616d706c652f6f746c702f76312f6c6f67730a20202020202020202020202020202020686561646572733a0a2020202020202020202020202020202020202d206e616d653a20417574686f72697a6174696f6e0a202020202020202020202020202020202020202076616c75653a2042656172657220247b656e763a4d595249415243485f454e524f4c4c4d454e545f544f4b454e7d0a2020202020202020202020202020202070726f746f636f6c3a20687474702f70726f746f6275660a2020202020202020202020202020202074696d656f75743a20323030300a2020202020202020202020206d61785f6578706f72745f62617463685f73697a653a203235360a2020202020202020202020206d61785f71756575655f73697a653a203235360a2020202020202020202020207363686564756c655f64656c61793a20353030300a202020206d6574726963733a0a202020202020726561646572733a0a20202020202020202d2070756c6c3a0a2020202020202020202020206578706f727465723a0a202020202020202020202020202070726f6d6574686575733a0a20202020202020202020202020202020686f73743a206c6f63616c686f73740a20202020202020202020202020202020706f72743a20383838380a20202020202020202020202020202020776974686f75745f73636f70655f696e666f3a20747275650a20202020202020202020202020202020776974686f75745f747970655f7375666669783a20747275650a20202020202020202020202020202020776974686f75745f756e6974733a20747275650a20202020202020202d20706572696f6469633a0a2020202020202020202020206578706f727465723a0a20202020202020202020202020206f746c703a0a2020202020202020202020202020202063657274696669636174653a20247b656e763a4d595249415243485f43415f46494c453a2d6e756c6c7d0a20202020202020202020202020202020636f6d7072657373696f6e3a20677a69700a20202020202020202020202020202020656e64706f696e743a2068747470733a2f2f6d797269617263682e6578616d706c652f6f746c702f76312f6d6574726963730a20202020202020202020202020202020686561646572733a0a2020202020202020202020202020202020202d206e616d653a20417574686f72697a6174696f6e0a202020202020202020202020202020202020202076616c75653a2042656172657220247b656e763a4d595249415243485f454e524f4c4c4d454e545f544f4b454e7d0a2020202020202020202020202020202070726f746f636f6c3a20687474702f70726f746f6275660a2020202020202020202020202020202074696d656f75743a20333030300a202020202020202020202020696e74657276616c3a20353030300a20202020202020202020202074696d656f75743a20333030300a', 'qa', 'sampled', '6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd', '["sampled"]', '2027-01-04 15:48:51.907817+00', '2027-01-04 15:48:51.907817+00', 'exporter/otlp_grpc processor/batch processor/probabilistic_sampler receiver/otlp', '{"${env:MYRIARCH_ENROLLMENT_TOKEN}"}');

INSERT INTO public.restore_state (installation, reviewed_at, ticks, ticked_at, server_hosts, timeline, row_identity, held_at, evidence) VALUES ('42903800-7056-4116-abbd-5109eafda8b6', '1970-01-01 00:00:00+00', 15, '2027-01-04 15:50:06.51429+00', '127.0.0.1', 1, '19243/2833', NULL, NULL);

INSERT INTO public.revoked_agents (id, credential, fleet) VALUES ('01a2e162-ac22-7c77-bd4e-d66ae27a9c36', 'token:01a2e162-abf8-7809-9dde-36556192b462', '');

INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('e2b61246e684584ccc8565cdec5e8a87dfe84d78d57de96fa6a7f956c9b2a8b6', '01a2e163-31ba-7d94-b2bd-c03f9cf01cdf');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('e58cf8f961824d3abf01d78bdef636181ba9f92dbe634e9ea9397dbbd2a09bf6', '01a2e163-31ba-7d94-b2bd-c03f9cf01cdf');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('e2b61246e684584ccc8565cdec5e8a87dfe84d78d57de96fa6a7f956c9b2a8b6', '01a2e163-4312-717c-80c5-bfbf134748bc');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('e58cf8f961824d3abf01d78bdef636181ba9f92dbe634e9ea9397dbbd2a09bf6', '01a2e163-4312-717c-80c5-bfbf134748bc');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('a0581d1e386d22b9273c62e7fdc81593ccfdfe3045d53430b78ac702fbc84181', '01a2e163-4762-7e5c-99e1-052e55ec1260');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('dfbc493a4875d8e98da4364b600dbcbf939c47add069f871781ddf2d2100a25e', '01a2e163-4762-7e5c-99e1-052e55ec1260');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('2c01e3a4460debb582ddb0e00fd6c2649da0316cdca5fd5ade56b096e0cb6068', '01a2e163-5822-70e8-80b9-d5e868671883');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('e2b61246e684584ccc8565cdec5e8a87dfe84d78d57de96fa6a7f956c9b2a8b6', '01a2e163-5822-70e8-80b9-d5e868671883');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('a0581d1e386d22b9273c62e7fdc81593ccfdfe3045d53430b78ac702fbc84181', '01a2e163-6aa7-7919-88e0-6f98f646d6fe');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('dfbc493a4875d8e98da4364b600dbcbf939c47add069f871781ddf2d2100a25e', '01a2e163-6aa7-7919-88e0-6f98f646d6fe');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('29a6ed2fff4d22dc7ad0cde972ce47dc67e5c0d53baec674e62999ab4eeeab8f', '01a2e163-7fad-7f3a-97d6-ac9724813c46');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('95eb90ff6cefd83e1ed55f89d822f902922b40d9cc7dc4507f31bdbcd0ae2a90', '01a2e163-7fad-7f3a-97d6-ac9724813c46');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('29a6ed2fff4d22dc7ad0cde972ce47dc67e5c0d53baec674e62999ab4eeeab8f', '01a2e163-89fd-7524-bf06-7693b1af5bbb');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('95eb90ff6cefd83e1ed55f89d822f902922b40d9cc7dc4507f31bdbcd0ae2a90', '01a2e163-89fd-7524-bf06-7693b1af5bbb');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('58c5a5b78cfa46f1ea0fbd240056822002ca453c4511cefe3b5a5dfb85745440', '01a2e163-a124-7359-a250-c62f7172d18f');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('dda73c3df3fc118ce31c993152be8bf9af0d0e52ed587375fa49205f3499ed48', '01a2e163-a124-7359-a250-c62f7172d18f');

INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2e162-bba4-741d-be05-19fec2c9be2a', 0, 'pending', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2e162-bba4-741d-be05-19fec2c9be2a', 0, 'in_progress', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2e162-bba4-741d-be05-19fec2c9be2a', 0, 'succeeded', 1, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2e162-bba4-741d-be05-19fec2c9be2a', 0, 'verifying', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2e162-bba4-741d-be05-19fec2c9be2a', 1, 'pending', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2e162-bba4-741d-be05-19fec2c9be2a', 1, 'in_progress', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2e162-bba4-741d-be05-19fec2c9be2a', 1, 'succeeded', 1, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2e162-bba4-741d-be05-19fec2c9be2a', 1, 'verifying', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2e163-150e-73b9-9751-2a1a910900f1', 1, 'pending', 1, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2e163-150e-73b9-9751-2a1a910900f1', 0, 'pending', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2e163-150e-73b9-9751-2a1a910900f1', 0, 'in_progress', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2e163-150e-73b9-9751-2a1a910900f1', 0, 'succeeded', 1, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2e163-150e-73b9-9751-2a1a910900f1', 0, 'verifying', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2e163-31ba-7d94-b2bd-c03f9cf01cdf', 0, 'pending', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2e163-31ba-7d94-b2bd-c03f9cf01cdf', 0, 'succeeded', 1, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2e163-31ba-7d94-b2bd-c03f9cf01cdf', 0, 'in_progress', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2e163-4312-717c-80c5-bfbf134748bc', 0, 'pending', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2e163-4312-717c-80c5-bfbf134748bc', 0, 'in_progress', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2e163-4762-7e5c-99e1-052e55ec1260', 0, 'pending', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2e163-4312-717c-80c5-bfbf134748bc', 0, 'succeeded', 1, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2e163-4312-717c-80c5-bfbf134748bc', 0, 'verifying', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2e163-4762-7e5c-99e1-052e55ec1260', 0, 'succeeded', 1, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2e163-4762-7e5c-99e1-052e55ec1260', 0, 'in_progress', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2e163-5822-70e8-80b9-d5e868671883', 0, 'pending', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2e163-5822-70e8-80b9-d5e868671883', 0, 'succeeded', 1, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2e163-5822-70e8-80b9-d5e868671883', 0, 'in_progress', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2e163-6aa7-7919-88e0-6f98f646d6fe', 0, 'pending', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2e163-6aa7-7919-88e0-6f98f646d6fe', 0, 'succeeded', 1, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2e163-6aa7-7919-88e0-6f98f646d6fe', 0, 'in_progress', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2e163-7fad-7f3a-97d6-ac9724813c46', 0, 'pending', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2e163-7fad-7f3a-97d6-ac9724813c46', 0, 'succeeded', 1, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2e163-7fad-7f3a-97d6-ac9724813c46', 0, 'in_progress', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2e163-89fd-7524-bf06-7693b1af5bbb', 0, 'pending', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2e163-89fd-7524-bf06-7693b1af5bbb', 0, 'succeeded', 1, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2e163-89fd-7524-bf06-7693b1af5bbb', 0, 'in_progress', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2e163-a124-7359-a250-c62f7172d18f', 0, 'pending', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2e163-a124-7359-a250-c62f7172d18f', 0, 'in_progress', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2e163-a124-7359-a250-c62f7172d18f', 0, 'succeeded', 1, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2e163-a124-7359-a250-c62f7172d18f', 0, 'verifying', 0, 0);

INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (1, '01a2e162-bba4-741d-be05-19fec2c9be2a', '2027-01-04 15:47:54.139041+00', 'created', 'info', NULL, NULL, 'system', 'created for 2 agents', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (2, '01a2e162-bba4-741d-be05-19fec2c9be2a', '2027-01-04 15:47:57.103465+00', 'started', 'info', NULL, NULL, 'system', 'rollout started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (3, '01a2e162-bba4-741d-be05-19fec2c9be2a', '2027-01-04 15:47:57.103465+00', 'wave_started', 'info', 0, NULL, 'system', 'wave 1 ("canary") started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (4, '01a2e162-bba4-741d-be05-19fec2c9be2a', '2027-01-04 15:48:01.046713+00', 'wave_completed', 'info', 0, NULL, 'system', 'wave 1 ("canary") finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (5, '01a2e162-bba4-741d-be05-19fec2c9be2a', '2027-01-04 15:48:01.046713+00', 'waiting_approval', 'info', NULL, NULL, 'system', 'wave 2 ("rest") is awaiting approval', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (6, '01a2e162-bba4-741d-be05-19fec2c9be2a', '2027-01-04 15:48:06.428704+00', 'approved', 'info', NULL, NULL, 'token:01a2e162-97fe-7bb7-beba-5904b292465c', 'wave 2 ("rest") was approved', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (7, '01a2e162-bba4-741d-be05-19fec2c9be2a', '2027-01-04 15:48:09.33444+00', 'wave_completed', 'info', 1, NULL, 'system', 'wave 2 ("rest") finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (8, '01a2e162-bba4-741d-be05-19fec2c9be2a', '2027-01-04 15:48:09.33444+00', 'completed', 'info', NULL, NULL, 'system', 'all waves finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (9, '01a2e163-150e-73b9-9751-2a1a910900f1', '2027-01-04 15:48:16.810069+00', 'created', 'info', NULL, NULL, 'system', 'created for 2 agents', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (10, '01a2e163-150e-73b9-9751-2a1a910900f1', '2027-01-04 15:48:17.957701+00', 'started', 'info', NULL, NULL, 'system', 'rollout started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (11, '01a2e163-150e-73b9-9751-2a1a910900f1', '2027-01-04 15:48:17.957701+00', 'wave_started', 'info', 0, NULL, 'system', 'wave 1 ("canary") started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (12, '01a2e163-150e-73b9-9751-2a1a910900f1', '2027-01-04 15:48:21.30821+00', 'wave_completed', 'info', 0, NULL, 'system', 'wave 1 ("canary") finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (13, '01a2e163-150e-73b9-9751-2a1a910900f1', '2027-01-04 15:48:21.30821+00', 'waiting_approval', 'info', NULL, NULL, 'system', 'wave 2 ("rest") is awaiting approval', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (14, '01a2e163-31ba-7d94-b2bd-c03f9cf01cdf', '2027-01-04 15:48:24.230665+00', 'created', 'info', NULL, NULL, 'gitops', 'created for 1 agent', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (15, '01a2e163-31ba-7d94-b2bd-c03f9cf01cdf', '2027-01-04 15:48:24.456948+00', 'started', 'info', NULL, NULL, 'system', 'rollout started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (16, '01a2e163-31ba-7d94-b2bd-c03f9cf01cdf', '2027-01-04 15:48:24.456948+00', 'wave_started', 'info', 0, NULL, 'system', 'wave 1 ("all") started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (17, '01a2e163-31ba-7d94-b2bd-c03f9cf01cdf', '2027-01-04 15:48:26.95865+00', 'wave_completed', 'info', 0, NULL, 'system', 'wave 1 ("all") finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (18, '01a2e163-31ba-7d94-b2bd-c03f9cf01cdf', '2027-01-04 15:48:26.95865+00', 'completed', 'info', NULL, NULL, 'system', 'all waves finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (19, '01a2e163-4312-717c-80c5-bfbf134748bc', '2027-01-04 15:48:28.607452+00', 'created', 'info', NULL, NULL, 'gitops', 'created for 1 agent', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (20, '01a2e163-4312-717c-80c5-bfbf134748bc', '2027-01-04 15:48:28.75841+00', 'started', 'info', NULL, NULL, 'system', 'rollout started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (21, '01a2e163-4312-717c-80c5-bfbf134748bc', '2027-01-04 15:48:28.75841+00', 'wave_started', 'info', 0, NULL, 'system', 'wave 1 ("all") started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (22, '01a2e163-4762-7e5c-99e1-052e55ec1260', '2027-01-04 15:48:29.688612+00', 'created', 'info', NULL, NULL, 'gitops', 'created for 1 agent', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (23, '01a2e163-4762-7e5c-99e1-052e55ec1260', '2027-01-04 15:48:29.839832+00', 'started', 'info', NULL, NULL, 'system', 'rollout started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (24, '01a2e163-4762-7e5c-99e1-052e55ec1260', '2027-01-04 15:48:29.839832+00', 'wave_started', 'info', 0, NULL, 'system', 'wave 1 ("all") started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (25, '01a2e163-4312-717c-80c5-bfbf134748bc', '2027-01-04 15:48:31.831892+00', 'wave_completed', 'info', 0, NULL, 'system', 'wave 1 ("all") finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (26, '01a2e163-4312-717c-80c5-bfbf134748bc', '2027-01-04 15:48:31.831892+00', 'completed', 'info', NULL, NULL, 'system', 'all waves finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (27, '01a2e163-4762-7e5c-99e1-052e55ec1260', '2027-01-04 15:48:31.888501+00', 'wave_completed', 'info', 0, NULL, 'system', 'wave 1 ("all") finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (28, '01a2e163-4762-7e5c-99e1-052e55ec1260', '2027-01-04 15:48:31.888501+00', 'completed', 'info', NULL, NULL, 'system', 'all waves finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (29, '01a2e163-5822-70e8-80b9-d5e868671883', '2027-01-04 15:48:33.988936+00', 'created', 'info', NULL, NULL, 'gitops', 'created for 1 agent', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (30, '01a2e163-5822-70e8-80b9-d5e868671883', '2027-01-04 15:48:34.128431+00', 'started', 'info', NULL, NULL, 'system', 'rollout started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (31, '01a2e163-5822-70e8-80b9-d5e868671883', '2027-01-04 15:48:34.128431+00', 'wave_started', 'info', 0, NULL, 'system', 'wave 1 ("all") started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (32, '01a2e163-5822-70e8-80b9-d5e868671883', '2027-01-04 15:48:36.452306+00', 'wave_completed', 'info', 0, NULL, 'system', 'wave 1 ("all") finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (33, '01a2e163-5822-70e8-80b9-d5e868671883', '2027-01-04 15:48:36.452306+00', 'completed', 'info', NULL, NULL, 'system', 'all waves finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (34, '01a2e163-6aa7-7919-88e0-6f98f646d6fe', '2027-01-04 15:48:38.718942+00', 'created', 'info', NULL, NULL, 'gitops', 'created for 1 agent', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (35, '01a2e163-6aa7-7919-88e0-6f98f646d6fe', '2027-01-04 15:48:38.872376+00', 'started', 'info', NULL, NULL, 'system', 'rollout started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (36, '01a2e163-6aa7-7919-88e0-6f98f646d6fe', '2027-01-04 15:48:38.872376+00', 'wave_started', 'info', 0, NULL, 'system', 'wave 1 ("all") started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (37, '01a2e163-6aa7-7919-88e0-6f98f646d6fe', '2027-01-04 15:48:41.497595+00', 'wave_completed', 'info', 0, NULL, 'system', 'wave 1 ("all") finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (38, '01a2e163-6aa7-7919-88e0-6f98f646d6fe', '2027-01-04 15:48:41.497595+00', 'completed', 'info', NULL, NULL, 'system', 'all waves finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (39, '01a2e163-7fad-7f3a-97d6-ac9724813c46', '2027-01-04 15:48:44.122127+00', 'created', 'info', NULL, NULL, 'gitops', 'created for 1 agent', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (40, '01a2e163-7fad-7f3a-97d6-ac9724813c46', '2027-01-04 15:48:44.344862+00', 'started', 'info', NULL, NULL, 'system', 'rollout started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (41, '01a2e163-7fad-7f3a-97d6-ac9724813c46', '2027-01-04 15:48:44.344862+00', 'wave_started', 'info', 0, NULL, 'system', 'wave 1 ("all") started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (42, '01a2e163-7fad-7f3a-97d6-ac9724813c46', '2027-01-04 15:48:46.051571+00', 'wave_completed', 'info', 0, NULL, 'system', 'wave 1 ("all") finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (43, '01a2e163-7fad-7f3a-97d6-ac9724813c46', '2027-01-04 15:48:46.051571+00', 'completed', 'info', NULL, NULL, 'system', 'all waves finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (44, '01a2e163-89fd-7524-bf06-7693b1af5bbb', '2027-01-04 15:48:47.938931+00', 'created', 'info', NULL, NULL, 'token:01a2e162-97fe-7bb7-beba-5904b292465c', 'created for 1 agent', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (45, '01a2e163-89fd-7524-bf06-7693b1af5bbb', '2027-01-04 15:48:48.133801+00', 'started', 'info', NULL, NULL, 'system', 'rollout started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (46, '01a2e163-89fd-7524-bf06-7693b1af5bbb', '2027-01-04 15:48:48.133801+00', 'wave_started', 'info', 0, NULL, 'system', 'wave 1 ("all") started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (47, '01a2e163-89fd-7524-bf06-7693b1af5bbb', '2027-01-04 15:48:50.512339+00', 'wave_completed', 'info', 0, NULL, 'system', 'wave 1 ("all") finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (48, '01a2e163-89fd-7524-bf06-7693b1af5bbb', '2027-01-04 15:48:50.512339+00', 'completed', 'info', NULL, NULL, 'system', 'all waves finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (49, '01a2e163-a124-7359-a250-c62f7172d18f', '2027-01-04 15:48:52.869279+00', 'created', 'info', NULL, NULL, 'gitops', 'created for 1 agent', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (50, '01a2e163-a124-7359-a250-c62f7172d18f', '2027-01-04 15:48:52.988407+00', 'started', 'info', NULL, NULL, 'system', 'rollout started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (51, '01a2e163-a124-7359-a250-c62f7172d18f', '2027-01-04 15:48:52.988407+00', 'wave_started', 'info', 0, NULL, 'system', 'wave 1 ("all") started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (52, '01a2e163-a124-7359-a250-c62f7172d18f', '2027-01-04 15:49:15.284478+00', 'wave_completed', 'info', 0, NULL, 'system', 'wave 1 ("all") finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (53, '01a2e163-a124-7359-a250-c62f7172d18f', '2027-01-04 15:49:15.284478+00', 'completed', 'info', NULL, NULL, 'system', 'all waves finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (54, '01a2e163-a124-7359-a250-c62f7172d18f', '2027-01-04 15:49:42.559895+00', 'regression', 'error', NULL, NULL, 'system', 'regression after the rollout completed: otlp_grpc: 89 % of logs dropped; the fleet has no unchanged agent to compare with (on qa-1)', '{}');

INSERT INTO public.rollout_flows (rollout_id, agent_id, before, attempt, outcome, result, baseline) VALUES ('01a2e163-a124-7359-a250-c62f7172d18f', '01a2e162-aa48-745c-8581-2fc123c5b87c', NULL, 1, 'passed', '{"volumes": [{"after": 99.979, "before": 100.002, "signal": "logs", "exporter": ""}, {"after": 99.979, "before": 100.002, "signal": "logs", "exporter": "otlp_grpc"}], "findings": [{"text": "data is flowing", "hosts": ["qa-1"], "agents": 1, "finding": "flowing"}], "components": [{"id": "otlp_grpc", "kind": "exporter", "after": {"lost": 0.0, "items": 99.979, "queue": 0, "agents": 1}, "before": {"lost": 0.0, "items": 100.002, "queue": 0, "agents": 1}, "signal": "logs"}, {"id": "otlp", "kind": "receiver", "after": {"lost": 0.0, "items": 99.979, "queue": 0, "agents": 1}, "before": {"lost": 0.0, "items": 100.002, "queue": 0, "agents": 1}, "signal": "logs"}]}', '\x010100000000000100020000096f746c705f67727063000100046f746c70000a000001a2e162b820000001a2e162ce17000001a2e162e465000200000442c7e08000010142c7e0800000000000000000000001a2e162b820000001a2e162e465000001a2e162f8e9000200000442c82d9400010142c82d940000000000000000000001a2e162b820000001a2e162f8e9000001a2e1630e0a000200000442c808c300010142c808c30000000000000000000001a2e162b820000001a2e1630e0a000001a2e16322ad000200000442c7b53b00010142c7b53b0000000000000000000001a2e162b820000001a2e16322ad000001a2e16338ba000200000442c81ddd00010142c81ddd0000000000000000000001a2e162b820000001a2e16338ba000001a2e1634c44000200000442c7fc3300010142c7fc330000000000000000000001a2e162b820000001a2e1634c44000001a2e16360a6000200000442c7e7c900010142c7e7c90000000000000000000001a2e162b820000001a2e16360a6000001a2e1637550000200000442c8373100010142c837310000000000000000000001a2e162b820000001a2e1637550000001a2e163912d000200000442c7d2e700010142c7d2e70000000000000000000001a2e162b820000001a2e163912d000001a2e163a66d000200000442c83fe500010142c83fe50000000000000000');

INSERT INTO public.rollout_news (rollout_id, agent_id, changed_in, collector_id) VALUES ('01a2e163-150e-73b9-9751-2a1a910900f1', '01a2e162-abd4-72f0-8a16-7204bce6f036', '2246', NULL);
INSERT INTO public.rollout_news (rollout_id, agent_id, changed_in, collector_id) VALUES ('01a2e163-150e-73b9-9751-2a1a910900f1', '52dbce5f-ffad-a208-fecc-ac08ff4d9934', '2247', '01a2e162-abd4-72f0-8a16-7204bce6f036');
INSERT INTO public.rollout_news (rollout_id, agent_id, changed_in, collector_id) VALUES ('01a2e163-150e-73b9-9751-2a1a910900f1', '2b74d5b6-1a84-abc2-e2a7-bb98f2f2f4ca', '2842', '01a2e162-ab6a-7301-935a-0f71ff0daf8f');
INSERT INTO public.rollout_news (rollout_id, agent_id, changed_in, collector_id) VALUES ('01a2e163-150e-73b9-9751-2a1a910900f1', '01a2e162-ab6a-7301-935a-0f71ff0daf8f', '2842', NULL);

INSERT INTO public.rollout_targets (rollout_id, agent_id, wave, host_name, from_ref, to_ref, status, reason, message, attempt, executor_ref, progress, observations, created_at, started_at, verified_at, finished_at, updated_at, errors_before) VALUES ('01a2e162-bba4-741d-be05-19fec2c9be2a', '01a2e162-abd4-72f0-8a16-7204bce6f036', 0, 'payments-2', 'none', 'd0b4d09d28cc75e3', 'succeeded', '', '', 1, NULL, '{"phase": "succeeded", "steps": [{"name": "offered", "status": "done", "startedAt": "2027-01-04T15:47:57.597679Z"}, {"name": "downloading", "status": "done"}, {"name": "verifying", "status": "done"}, {"name": "installing", "status": "done"}, {"name": "restarting", "status": "done"}, {"name": "health_check", "status": "done"}, {"name": "health_wait", "status": "done", "startedAt": "2027-01-04T15:47:59.935361Z", "finishedAt": "2027-01-04T15:48:01.046713Z"}], "source": "package_status", "attempt": 1, "toVersion": "d0b4d09d28cc75e3", "updatedAt": "2027-01-04T15:48:01.046713Z", "fromVersion": "none"}', '{"wasHealthy": true}', '2027-01-04 15:47:53.365366+00', '2027-01-04 15:47:57.597679+00', '2027-01-04 15:47:59.935361+00', '2027-01-04 15:48:01.046713+00', '2027-01-04 15:48:01.093817+00', NULL);
INSERT INTO public.rollout_targets (rollout_id, agent_id, wave, host_name, from_ref, to_ref, status, reason, message, attempt, executor_ref, progress, observations, created_at, started_at, verified_at, finished_at, updated_at, errors_before) VALUES ('01a2e162-bba4-741d-be05-19fec2c9be2a', '01a2e162-ab6a-7301-935a-0f71ff0daf8f', 1, 'payments-1', 'none', 'd0b4d09d28cc75e3', 'succeeded', '', '', 1, NULL, '{"phase": "succeeded", "steps": [{"name": "offered", "status": "done", "startedAt": "2027-01-04T15:48:06.959527Z"}, {"name": "downloading", "status": "done"}, {"name": "verifying", "status": "done"}, {"name": "installing", "status": "done"}, {"name": "restarting", "status": "done"}, {"name": "health_check", "status": "done"}, {"name": "health_wait", "status": "done", "startedAt": "2027-01-04T15:48:08.148748Z", "finishedAt": "2027-01-04T15:48:09.334440Z"}], "source": "package_status", "attempt": 1, "toVersion": "d0b4d09d28cc75e3", "updatedAt": "2027-01-04T15:48:09.334440Z", "fromVersion": "none"}', '{"wasHealthy": true}', '2027-01-04 15:47:53.365366+00', '2027-01-04 15:48:06.959527+00', '2027-01-04 15:48:08.148748+00', '2027-01-04 15:48:09.33444+00', '2027-01-04 15:48:09.336819+00', NULL);
INSERT INTO public.rollout_targets (rollout_id, agent_id, wave, host_name, from_ref, to_ref, status, reason, message, attempt, executor_ref, progress, observations, created_at, started_at, verified_at, finished_at, updated_at, errors_before) VALUES ('01a2e163-150e-73b9-9751-2a1a910900f1', '01a2e162-ab6a-7301-935a-0f71ff0daf8f', 1, 'payments-1', 'd0b4d09d28cc75e3', 'c8bbf4fb177d676d', 'pending', '', '', 0, NULL, '{}', '{}', '2027-01-04 15:48:16.737987+00', NULL, NULL, NULL, '2027-01-04 15:48:16.737987+00', NULL);
INSERT INTO public.rollout_targets (rollout_id, agent_id, wave, host_name, from_ref, to_ref, status, reason, message, attempt, executor_ref, progress, observations, created_at, started_at, verified_at, finished_at, updated_at, errors_before) VALUES ('01a2e163-150e-73b9-9751-2a1a910900f1', '01a2e162-abd4-72f0-8a16-7204bce6f036', 0, 'payments-2', 'd0b4d09d28cc75e3', 'c8bbf4fb177d676d', 'succeeded', '', '', 1, NULL, '{"phase": "succeeded", "steps": [{"name": "offered", "status": "done", "startedAt": "2027-01-04T15:48:18.118622Z"}, {"name": "downloading", "status": "done"}, {"name": "verifying", "status": "done"}, {"name": "installing", "status": "done"}, {"name": "restarting", "status": "done"}, {"name": "health_check", "status": "done"}, {"name": "health_wait", "status": "done", "startedAt": "2027-01-04T15:48:20.228898Z", "finishedAt": "2027-01-04T15:48:21.308210Z"}], "source": "package_status", "attempt": 1, "toVersion": "c8bbf4fb177d676d", "updatedAt": "2027-01-04T15:48:21.308210Z", "fromVersion": "d0b4d09d28cc75e3"}', '{"wasHealthy": true}', '2027-01-04 15:48:16.737987+00', '2027-01-04 15:48:18.118622+00', '2027-01-04 15:48:20.228898+00', '2027-01-04 15:48:21.30821+00', '2027-01-04 15:48:21.308974+00', NULL);
INSERT INTO public.rollout_targets (rollout_id, agent_id, wave, host_name, from_ref, to_ref, status, reason, message, attempt, executor_ref, progress, observations, created_at, started_at, verified_at, finished_at, updated_at, errors_before) VALUES ('01a2e163-31ba-7d94-b2bd-c03f9cf01cdf', '01a2e162-a9e8-702c-9579-646e6bfacdeb', 0, 'staging-1', 'e58cf8f961824d3abf01d78bdef636181ba9f92dbe634e9ea9397dbbd2a09bf6', 'e2b61246e684584ccc8565cdec5e8a87dfe84d78d57de96fa6a7f956c9b2a8b6', 'succeeded', '', '', 1, NULL, '{"phase": "succeeded", "steps": [{"name": "offered", "status": "done", "startedAt": "2027-01-04T15:48:24.456948Z"}, {"name": "applying", "status": "done"}, {"name": "health_wait", "status": "done", "startedAt": "2027-01-04T15:48:25.055163Z", "finishedAt": "2027-01-04T15:48:26.958650Z"}], "source": "agent", "attempt": 1, "updatedAt": "2027-01-04T15:48:26.958650Z"}', '{"wasHealthy": true}', '2027-01-04 15:48:24.130298+00', '2027-01-04 15:48:24.456948+00', '2027-01-04 15:48:25.055163+00', '2027-01-04 15:48:26.95865+00', '2027-01-04 15:48:26.973181+00', NULL);
INSERT INTO public.rollout_targets (rollout_id, agent_id, wave, host_name, from_ref, to_ref, status, reason, message, attempt, executor_ref, progress, observations, created_at, started_at, verified_at, finished_at, updated_at, errors_before) VALUES ('01a2e163-4312-717c-80c5-bfbf134748bc', '01a2e162-aab7-7e71-84a7-11853b9fc6b5', 0, 'production-1', 'e58cf8f961824d3abf01d78bdef636181ba9f92dbe634e9ea9397dbbd2a09bf6', 'e2b61246e684584ccc8565cdec5e8a87dfe84d78d57de96fa6a7f956c9b2a8b6', 'succeeded', '', '', 1, NULL, '{"phase": "succeeded", "steps": [{"name": "offered", "status": "done", "startedAt": "2027-01-04T15:48:28.758410Z"}, {"name": "applying", "status": "done"}, {"name": "health_wait", "status": "done", "startedAt": "2027-01-04T15:48:29.040973Z", "finishedAt": "2027-01-04T15:48:31.831892Z"}], "source": "agent", "attempt": 1, "updatedAt": "2027-01-04T15:48:31.831892Z"}', '{"wasHealthy": true}', '2027-01-04 15:48:28.562784+00', '2027-01-04 15:48:28.75841+00', '2027-01-04 15:48:29.040973+00', '2027-01-04 15:48:31.831892+00', '2027-01-04 15:48:31.83238+00', NULL);
INSERT INTO public.rollout_targets (rollout_id, agent_id, wave, host_name, from_ref, to_ref, status, reason, message, attempt, executor_ref, progress, observations, created_at, started_at, verified_at, finished_at, updated_at, errors_before) VALUES ('01a2e163-4762-7e5c-99e1-052e55ec1260', '01a2e162-aaed-7a73-aac6-57cb2f1f7e32', 0, 'retail-1', 'a0581d1e386d22b9273c62e7fdc81593ccfdfe3045d53430b78ac702fbc84181', 'dfbc493a4875d8e98da4364b600dbcbf939c47add069f871781ddf2d2100a25e', 'succeeded', '', '', 1, NULL, '{"phase": "succeeded", "steps": [{"name": "offered", "status": "done", "startedAt": "2027-01-04T15:48:29.839832Z"}, {"name": "applying", "status": "done"}, {"name": "health_wait", "status": "done", "startedAt": "2027-01-04T15:48:30.233175Z", "finishedAt": "2027-01-04T15:48:31.888501Z"}], "source": "agent", "attempt": 1, "updatedAt": "2027-01-04T15:48:31.888501Z"}', '{"wasHealthy": true}', '2027-01-04 15:48:29.666546+00', '2027-01-04 15:48:29.839832+00', '2027-01-04 15:48:30.233175+00', '2027-01-04 15:48:31.888501+00', '2027-01-04 15:48:31.88904+00', NULL);
INSERT INTO public.rollout_targets (rollout_id, agent_id, wave, host_name, from_ref, to_ref, status, reason, message, attempt, executor_ref, progress, observations, created_at, started_at, verified_at, finished_at, updated_at, errors_before) VALUES ('01a2e163-5822-70e8-80b9-d5e868671883', '01a2e162-a9e8-702c-9579-646e6bfacdeb', 0, 'staging-1', 'e2b61246e684584ccc8565cdec5e8a87dfe84d78d57de96fa6a7f956c9b2a8b6', '2c01e3a4460debb582ddb0e00fd6c2649da0316cdca5fd5ade56b096e0cb6068', 'succeeded', '', '', 1, NULL, '{"phase": "succeeded", "steps": [{"name": "offered", "status": "done", "startedAt": "2027-01-04T15:48:34.128431Z"}, {"name": "applying", "status": "done"}, {"name": "health_wait", "status": "done", "startedAt": "2027-01-04T15:48:34.341302Z", "finishedAt": "2027-01-04T15:48:36.452306Z"}], "source": "agent", "attempt": 1, "updatedAt": "2027-01-04T15:48:36.452306Z"}', '{"wasHealthy": true}', '2027-01-04 15:48:33.954852+00', '2027-01-04 15:48:34.128431+00', '2027-01-04 15:48:34.341302+00', '2027-01-04 15:48:36.452306+00', '2027-01-04 15:48:36.452912+00', NULL);
INSERT INTO public.rollout_targets (rollout_id, agent_id, wave, host_name, from_ref, to_ref, status, reason, message, attempt, executor_ref, progress, observations, created_at, started_at, verified_at, finished_at, updated_at, errors_before) VALUES ('01a2e163-6aa7-7919-88e0-6f98f646d6fe', '01a2e162-aaed-7a73-aac6-57cb2f1f7e32', 0, 'retail-1', 'dfbc493a4875d8e98da4364b600dbcbf939c47add069f871781ddf2d2100a25e', 'a0581d1e386d22b9273c62e7fdc81593ccfdfe3045d53430b78ac702fbc84181', 'succeeded', '', '', 1, NULL, '{"phase": "succeeded", "steps": [{"name": "offered", "status": "done", "startedAt": "2027-01-04T15:48:38.872376Z"}, {"name": "applying", "status": "done"}, {"name": "health_wait", "status": "done", "startedAt": "2027-01-04T15:48:39.163540Z", "finishedAt": "2027-01-04T15:48:41.497595Z"}], "source": "agent", "attempt": 1, "updatedAt": "2027-01-04T15:48:41.497595Z"}', '{"wasHealthy": true}', '2027-01-04 15:48:38.695413+00', '2027-01-04 15:48:38.872376+00', '2027-01-04 15:48:39.16354+00', '2027-01-04 15:48:41.497595+00', '2027-01-04 15:48:41.510287+00', NULL);
INSERT INTO public.rollout_targets (rollout_id, agent_id, wave, host_name, from_ref, to_ref, status, reason, message, attempt, executor_ref, progress, observations, created_at, started_at, verified_at, finished_at, updated_at, errors_before) VALUES ('01a2e163-7fad-7f3a-97d6-ac9724813c46', '01a2e162-aa0b-7077-bdd6-947ee07aac18', 0, 'lab-1', '95eb90ff6cefd83e1ed55f89d822f902922b40d9cc7dc4507f31bdbcd0ae2a90', '29a6ed2fff4d22dc7ad0cde972ce47dc67e5c0d53baec674e62999ab4eeeab8f', 'succeeded', '', '', 1, NULL, '{"phase": "succeeded", "steps": [{"name": "offered", "status": "done", "startedAt": "2027-01-04T15:48:44.344862Z"}, {"name": "applying", "status": "done"}, {"name": "health_wait", "status": "done", "startedAt": "2027-01-04T15:48:44.808938Z", "finishedAt": "2027-01-04T15:48:46.051571Z"}], "source": "agent", "attempt": 1, "updatedAt": "2027-01-04T15:48:46.051571Z"}', '{"wasHealthy": true}', '2027-01-04 15:48:44.078125+00', '2027-01-04 15:48:44.344862+00', '2027-01-04 15:48:44.808938+00', '2027-01-04 15:48:46.051571+00', '2027-01-04 15:48:46.058555+00', NULL);
INSERT INTO public.rollout_targets (rollout_id, agent_id, wave, host_name, from_ref, to_ref, status, reason, message, attempt, executor_ref, progress, observations, created_at, started_at, verified_at, finished_at, updated_at, errors_before) VALUES ('01a2e163-89fd-7524-bf06-7693b1af5bbb', '01a2e162-aa0b-7077-bdd6-947ee07aac18', 0, 'lab-1', '29a6ed2fff4d22dc7ad0cde972ce47dc67e5c0d53baec674e62999ab4eeeab8f', '95eb90ff6cefd83e1ed55f89d822f902922b40d9cc7dc4507f31bdbcd0ae2a90', 'succeeded', '', '', 1, NULL, '{"phase": "succeeded", "steps": [{"name": "offered", "status": "done", "startedAt": "2027-01-04T15:48:48.133801Z"}, {"name": "applying", "status": "done"}, {"name": "health_wait", "status": "done", "startedAt": "2027-01-04T15:48:48.348434Z", "finishedAt": "2027-01-04T15:48:50.512339Z"}], "source": "agent", "attempt": 1, "updatedAt": "2027-01-04T15:48:50.512339Z"}', '{"wasHealthy": true}', '2027-01-04 15:48:47.926276+00', '2027-01-04 15:48:48.133801+00', '2027-01-04 15:48:48.348434+00', '2027-01-04 15:48:50.512339+00', '2027-01-04 15:48:50.513142+00', NULL);
INSERT INTO public.rollout_targets (rollout_id, agent_id, wave, host_name, from_ref, to_ref, status, reason, message, attempt, executor_ref, progress, observations, created_at, started_at, verified_at, finished_at, updated_at, errors_before) VALUES ('01a2e163-a124-7359-a250-c62f7172d18f', '01a2e162-aa48-745c-8581-2fc123c5b87c', 0, 'qa-1', '58c5a5b78cfa46f1ea0fbd240056822002ca453c4511cefe3b5a5dfb85745440', 'dda73c3df3fc118ce31c993152be8bf9af0d0e52ed587375fa49205f3499ed48', 'succeeded', '', '', 1, NULL, '{"phase": "succeeded", "steps": [{"name": "offered", "status": "done", "startedAt": "2027-01-04T15:48:56.470293Z"}, {"name": "applying", "status": "done"}, {"name": "health_wait", "status": "done", "startedAt": "2027-01-04T15:48:57.070806Z", "finishedAt": "2027-01-04T15:49:14.319331Z"}], "source": "agent", "attempt": 1, "updatedAt": "2027-01-04T15:49:14.319331Z"}', '{"wasHealthy": true}', '2027-01-04 15:48:52.856265+00', '2027-01-04 15:48:56.470293+00', '2027-01-04 15:48:57.070806+00', '2027-01-04 15:49:14.319331+00', '2027-01-04 15:49:14.321893+00', NULL);

INSERT INTO public.rollout_waves (rollout_id, wave, name, require_approval, status, approved_by, approved_at, acknowledged_failures, started_at, finished_at, checks, check_hosts, data_flow) VALUES ('01a2e162-bba4-741d-be05-19fec2c9be2a', 0, 'canary', false, 'completed', NULL, NULL, 0, '2027-01-04 15:47:57.317962+00', '2027-01-04 15:48:01.093817+00', '{}', NULL, NULL);
INSERT INTO public.rollout_waves (rollout_id, wave, name, require_approval, status, approved_by, approved_at, acknowledged_failures, started_at, finished_at, checks, check_hosts, data_flow) VALUES ('01a2e162-bba4-741d-be05-19fec2c9be2a', 1, 'rest', true, 'completed', 'token:01a2e162-97fe-7bb7-beba-5904b292465c', '2027-01-04 15:48:06.428704+00', 0, '2027-01-04 15:48:06.428704+00', '2027-01-04 15:48:09.336819+00', '{}', NULL, NULL);
INSERT INTO public.rollout_waves (rollout_id, wave, name, require_approval, status, approved_by, approved_at, acknowledged_failures, started_at, finished_at, checks, check_hosts, data_flow) VALUES ('01a2e163-150e-73b9-9751-2a1a910900f1', 0, 'canary', false, 'completed', NULL, NULL, 0, '2027-01-04 15:48:17.958228+00', '2027-01-04 15:48:21.308974+00', '{}', NULL, NULL);
INSERT INTO public.rollout_waves (rollout_id, wave, name, require_approval, status, approved_by, approved_at, acknowledged_failures, started_at, finished_at, checks, check_hosts, data_flow) VALUES ('01a2e163-150e-73b9-9751-2a1a910900f1', 1, 'rest', true, 'waiting_approval', NULL, NULL, 0, NULL, NULL, '{}', NULL, NULL);
INSERT INTO public.rollout_waves (rollout_id, wave, name, require_approval, status, approved_by, approved_at, acknowledged_failures, started_at, finished_at, checks, check_hosts, data_flow) VALUES ('01a2e163-31ba-7d94-b2bd-c03f9cf01cdf', 0, 'all', false, 'completed', NULL, NULL, 0, '2027-01-04 15:48:24.468761+00', '2027-01-04 15:48:26.973181+00', '{}', NULL, NULL);
INSERT INTO public.rollout_waves (rollout_id, wave, name, require_approval, status, approved_by, approved_at, acknowledged_failures, started_at, finished_at, checks, check_hosts, data_flow) VALUES ('01a2e163-4312-717c-80c5-bfbf134748bc', 0, 'all', false, 'completed', NULL, NULL, 0, '2027-01-04 15:48:28.759031+00', '2027-01-04 15:48:31.83238+00', '{}', NULL, NULL);
INSERT INTO public.rollout_waves (rollout_id, wave, name, require_approval, status, approved_by, approved_at, acknowledged_failures, started_at, finished_at, checks, check_hosts, data_flow) VALUES ('01a2e163-4762-7e5c-99e1-052e55ec1260', 0, 'all', false, 'completed', NULL, NULL, 0, '2027-01-04 15:48:29.844418+00', '2027-01-04 15:48:31.88904+00', '{}', NULL, NULL);
INSERT INTO public.rollout_waves (rollout_id, wave, name, require_approval, status, approved_by, approved_at, acknowledged_failures, started_at, finished_at, checks, check_hosts, data_flow) VALUES ('01a2e163-5822-70e8-80b9-d5e868671883', 0, 'all', false, 'completed', NULL, NULL, 0, '2027-01-04 15:48:34.129056+00', '2027-01-04 15:48:36.452912+00', '{}', NULL, NULL);
INSERT INTO public.rollout_waves (rollout_id, wave, name, require_approval, status, approved_by, approved_at, acknowledged_failures, started_at, finished_at, checks, check_hosts, data_flow) VALUES ('01a2e163-6aa7-7919-88e0-6f98f646d6fe', 0, 'all', false, 'completed', NULL, NULL, 0, '2027-01-04 15:48:38.873038+00', '2027-01-04 15:48:41.510287+00', '{}', NULL, NULL);
INSERT INTO public.rollout_waves (rollout_id, wave, name, require_approval, status, approved_by, approved_at, acknowledged_failures, started_at, finished_at, checks, check_hosts, data_flow) VALUES ('01a2e163-7fad-7f3a-97d6-ac9724813c46', 0, 'all', false, 'completed', NULL, NULL, 0, '2027-01-04 15:48:44.347409+00', '2027-01-04 15:48:46.058555+00', '{}', NULL, NULL);
INSERT INTO public.rollout_waves (rollout_id, wave, name, require_approval, status, approved_by, approved_at, acknowledged_failures, started_at, finished_at, checks, check_hosts, data_flow) VALUES ('01a2e163-89fd-7524-bf06-7693b1af5bbb', 0, 'all', false, 'completed', NULL, NULL, 0, '2027-01-04 15:48:48.134329+00', '2027-01-04 15:48:50.513142+00', '{}', NULL, NULL);
INSERT INTO public.rollout_waves (rollout_id, wave, name, require_approval, status, approved_by, approved_at, acknowledged_failures, started_at, finished_at, checks, check_hosts, data_flow) VALUES ('01a2e163-a124-7359-a250-c62f7172d18f', 0, 'all', false, 'completed', NULL, NULL, 0, '2027-01-04 15:48:52.993048+00', '2027-01-04 15:49:15.285507+00', '{}', NULL, '{"failed": 0, "nextAt": "1970-01-01T00:00:00Z", "settled": 0, "summary": {"volumes": [{"after": 99.979, "before": 100.002, "signal": "logs", "exporter": ""}, {"after": 99.979, "before": 100.002, "signal": "logs", "exporter": "otlp_grpc"}], "findings": [{"text": "data is flowing", "hosts": ["qa-1"], "agents": 1, "finding": "flowing"}], "components": [{"id": "otlp", "kind": "receiver", "after": {"lost": 0.0, "items": 99.979, "queue": 0, "agents": 1}, "before": {"lost": 0.0, "items": 100.002, "queue": 0, "agents": 1}, "signal": "logs"}, {"id": "otlp_grpc", "kind": "exporter", "after": {"lost": 0.0, "items": 99.979, "queue": 0, "agents": 1}, "before": {"lost": 0.0, "items": 100.002, "queue": 0, "agents": 1}, "signal": "logs"}]}, "volumeDrop": "", "observedSince": "1970-01-01T00:00:00Z"}');

INSERT INTO public.rollouts (id, kind, fleet, from_ref, to_ref, origin, created_by, request_reason, policy, annotations, status, status_reason, current_wave, wake_at, created_at, started_at, finished_at, updated_at, analysis, recorded_at) VALUES ('01a2e162-bba4-741d-be05-19fec2c9be2a', 'version', 'payments/secrets', 'none', 'd0b4d09d28cc75e3', 'gitops', 'system', '', '{"name": "approved", "path": "objects.yaml", "waves": [{"name": "canary", "percent": 50, "requireApproval": false}, {"name": "rest", "percent": 100, "requireApproval": true}], "commit": "fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360", "freezes": [], "onFailure": "pause", "healthWait": "1s", "applyTimeout": "10m0s", "maxConcurrent": 0, "defaultTimezone": "UTC", "failureThreshold": {"maxFailed": 1, "maxFailedPercent": 0}, "timezoneAttribute": "site.timezone", "maintenanceWindows": [], "offlineGracePeriod": "15m0s", "requireRunningProof": true}', '{"executor": "", "authorEmail": "", "description": "backend-key", "executorRef": "secrets"}', 'completed', '', 1, NULL, '2027-01-04 15:47:53.365366+00', '2027-01-04 15:47:57.317962+00', '2027-01-04 15:48:09.336819+00', '2027-01-04 15:48:09.33682+00', NULL, NULL);
INSERT INTO public.rollouts (id, kind, fleet, from_ref, to_ref, origin, created_by, request_reason, policy, annotations, status, status_reason, current_wave, wake_at, created_at, started_at, finished_at, updated_at, analysis, recorded_at) VALUES ('01a2e163-150e-73b9-9751-2a1a910900f1', 'version', 'payments/secrets', 'd0b4d09d28cc75e3', 'c8bbf4fb177d676d', 'gitops', 'system', '', '{"name": "approved", "path": "objects.yaml", "waves": [{"name": "canary", "percent": 50, "requireApproval": false}, {"name": "rest", "percent": 100, "requireApproval": true}], "commit": "fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360", "freezes": [], "onFailure": "pause", "healthWait": "1s", "applyTimeout": "10m0s", "maxConcurrent": 0, "defaultTimezone": "UTC", "failureThreshold": {"maxFailed": 1, "maxFailedPercent": 0}, "timezoneAttribute": "site.timezone", "maintenanceWindows": [], "offlineGracePeriod": "15m0s", "requireRunningProof": true}', '{"executor": "", "authorEmail": "", "description": "backend-key", "executorRef": "secrets"}', 'waiting_approval', '', 1, NULL, '2027-01-04 15:48:16.737987+00', '2027-01-04 15:48:17.958228+00', NULL, '2027-01-04 15:48:21.308976+00', NULL, NULL);
INSERT INTO public.rollouts (id, kind, fleet, from_ref, to_ref, origin, created_by, request_reason, policy, annotations, status, status_reason, current_wave, wake_at, created_at, started_at, finished_at, updated_at, analysis, recorded_at) VALUES ('01a2e163-31ba-7d94-b2bd-c03f9cf01cdf', 'config', 'staging', '', '93a3d634f35c5fcce0afbb5894b37d3d3164786d4ba9676c00384a0e470c2681', 'gitops', 'gitops', '', '{"name": "default", "path": "objects.yaml", "waves": [{"name": "all", "percent": 100, "requireApproval": false}], "commit": "93a3d634f35c5fcce0afbb5894b37d3d3164786d4ba9676c00384a0e470c2681", "freezes": [], "onFailure": "pause", "healthWait": "1s", "applyTimeout": "10m0s", "maxConcurrent": 0, "defaultTimezone": "UTC", "failureThreshold": {"maxFailed": 1, "maxFailedPercent": 0}, "timezoneAttribute": "site.timezone", "maintenanceWindows": [], "offlineGracePeriod": "15m0s", "requireRunningProof": true}', '{"previousRevision": "fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360"}', 'completed', '', 0, NULL, '2027-01-04 15:48:24.130298+00', '2027-01-04 15:48:24.468761+00', '2027-01-04 15:48:26.973181+00', '2027-01-04 15:48:26.973182+00', NULL, '2027-01-04 15:48:26.973182+00');
INSERT INTO public.rollouts (id, kind, fleet, from_ref, to_ref, origin, created_by, request_reason, policy, annotations, status, status_reason, current_wave, wake_at, created_at, started_at, finished_at, updated_at, analysis, recorded_at) VALUES ('01a2e163-4312-717c-80c5-bfbf134748bc', 'config', 'production', '', '93a3d634f35c5fcce0afbb5894b37d3d3164786d4ba9676c00384a0e470c2681', 'gitops', 'gitops', '', '{"name": "default", "path": "objects.yaml", "waves": [{"name": "all", "percent": 100, "requireApproval": false}], "commit": "93a3d634f35c5fcce0afbb5894b37d3d3164786d4ba9676c00384a0e470c2681", "freezes": [], "onFailure": "pause", "healthWait": "1s", "applyTimeout": "10m0s", "maxConcurrent": 0, "defaultTimezone": "UTC", "failureThreshold": {"maxFailed": 1, "maxFailedPercent": 0}, "timezoneAttribute": "site.timezone", "maintenanceWindows": [], "offlineGracePeriod": "15m0s", "requireRunningProof": true}', '{"previousRevision": "fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360"}', 'completed', '', 0, NULL, '2027-01-04 15:48:28.562784+00', '2027-01-04 15:48:28.759031+00', '2027-01-04 15:48:31.83238+00', '2027-01-04 15:48:31.832381+00', NULL, '2027-01-04 15:48:31.832381+00');
INSERT INTO public.rollouts (id, kind, fleet, from_ref, to_ref, origin, created_by, request_reason, policy, annotations, status, status_reason, current_wave, wake_at, created_at, started_at, finished_at, updated_at, analysis, recorded_at) VALUES ('01a2e163-4762-7e5c-99e1-052e55ec1260', 'config', 'retail', '', '2b767eee71edde7c25c60ef94027071943f6170cf1153346c7a29c3a746458fa', 'gitops', 'gitops', '', '{"name": "default", "path": "objects.yaml", "waves": [{"name": "all", "percent": 100, "requireApproval": false}], "commit": "2b767eee71edde7c25c60ef94027071943f6170cf1153346c7a29c3a746458fa", "freezes": [], "onFailure": "pause", "healthWait": "1s", "applyTimeout": "10m0s", "maxConcurrent": 0, "defaultTimezone": "UTC", "failureThreshold": {"maxFailed": 1, "maxFailedPercent": 0}, "timezoneAttribute": "site.timezone", "maintenanceWindows": [], "offlineGracePeriod": "15m0s", "requireRunningProof": true}', '{"previousRevision": "93a3d634f35c5fcce0afbb5894b37d3d3164786d4ba9676c00384a0e470c2681"}', 'completed', '', 0, NULL, '2027-01-04 15:48:29.666546+00', '2027-01-04 15:48:29.844418+00', '2027-01-04 15:48:31.88904+00', '2027-01-04 15:48:31.889041+00', NULL, '2027-01-04 15:48:31.889041+00');
INSERT INTO public.rollouts (id, kind, fleet, from_ref, to_ref, origin, created_by, request_reason, policy, annotations, status, status_reason, current_wave, wake_at, created_at, started_at, finished_at, updated_at, analysis, recorded_at) VALUES ('01a2e163-5822-70e8-80b9-d5e868671883', 'config', 'staging', '', '72f242562b7553998d215d8736b99107f39bb8bcfa90de326977f78ead667251', 'gitops', 'gitops', '', '{"name": "default", "path": "objects.yaml", "waves": [{"name": "all", "percent": 100, "requireApproval": false}], "commit": "72f242562b7553998d215d8736b99107f39bb8bcfa90de326977f78ead667251", "freezes": [], "onFailure": "pause", "healthWait": "1s", "applyTimeout": "10m0s", "maxConcurrent": 0, "defaultTimezone": "UTC", "failureThreshold": {"maxFailed": 1, "maxFailedPercent": 0}, "timezoneAttribute": "site.timezone", "maintenanceWindows": [], "offlineGracePeriod": "15m0s", "requireRunningProof": true}', '{"previousRevision": "2b767eee71edde7c25c60ef94027071943f6170cf1153346c7a29c3a746458fa"}', 'completed', '', 0, NULL, '2027-01-04 15:48:33.954852+00', '2027-01-04 15:48:34.129056+00', '2027-01-04 15:48:36.452912+00', '2027-01-04 15:48:36.452913+00', NULL, '2027-01-04 15:48:36.452913+00');
INSERT INTO public.rollouts (id, kind, fleet, from_ref, to_ref, origin, created_by, request_reason, policy, annotations, status, status_reason, current_wave, wake_at, created_at, started_at, finished_at, updated_at, analysis, recorded_at) VALUES ('01a2e163-6aa7-7919-88e0-6f98f646d6fe', 'config', 'retail', '', '93a3d634f35c5fcce0afbb5894b37d3d3164786d4ba9676c00384a0e470c2681', 'gitops', 'gitops', '', '{"name": "default", "path": "objects.yaml", "waves": [{"name": "all", "percent": 100, "requireApproval": false}], "commit": "44521f38108063b416f4827f82babb4c65a019dbce966e3606f5ec971989fb88", "freezes": [], "onFailure": "pause", "healthWait": "1s", "applyTimeout": "10m0s", "maxConcurrent": 0, "defaultTimezone": "UTC", "failureThreshold": {"maxFailed": 1, "maxFailedPercent": 0}, "timezoneAttribute": "site.timezone", "maintenanceWindows": [], "offlineGracePeriod": "15m0s", "requireRunningProof": true}', '{"previousRevision": "2b767eee71edde7c25c60ef94027071943f6170cf1153346c7a29c3a746458fa"}', 'completed', '', 0, NULL, '2027-01-04 15:48:38.695413+00', '2027-01-04 15:48:38.873038+00', '2027-01-04 15:48:41.510287+00', '2027-01-04 15:48:41.510288+00', NULL, '2027-01-04 15:48:41.510288+00');
INSERT INTO public.rollouts (id, kind, fleet, from_ref, to_ref, origin, created_by, request_reason, policy, annotations, status, status_reason, current_wave, wake_at, created_at, started_at, finished_at, updated_at, analysis, recorded_at) VALUES ('01a2e163-7fad-7f3a-97d6-ac9724813c46', 'config', 'lab', '', '62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7', 'gitops', 'gitops', '', '{"name": "default", "path": "objects.yaml", "waves": [{"name": "all", "percent": 100, "requireApproval": false}], "commit": "62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7", "freezes": [], "onFailure": "pause", "healthWait": "1s", "applyTimeout": "10m0s", "maxConcurrent": 0, "defaultTimezone": "UTC", "failureThreshold": {"maxFailed": 1, "maxFailedPercent": 0}, "timezoneAttribute": "site.timezone", "maintenanceWindows": [], "offlineGracePeriod": "15m0s", "requireRunningProof": true}', '{"previousRevision": "44521f38108063b416f4827f82babb4c65a019dbce966e3606f5ec971989fb88"}', 'completed', '', 0, NULL, '2027-01-04 15:48:44.078125+00', '2027-01-04 15:48:44.347409+00', '2027-01-04 15:48:46.058555+00', '2027-01-04 15:48:46.058556+00', NULL, '2027-01-04 15:48:46.058556+00');
INSERT INTO public.rollouts (id, kind, fleet, from_ref, to_ref, origin, created_by, request_reason, policy, annotations, status, status_reason, current_wave, wake_at, created_at, started_at, finished_at, updated_at, analysis, recorded_at) VALUES ('01a2e163-89fd-7524-bf06-7693b1af5bbb', 'config', 'lab', '', '44521f38108063b416f4827f82babb4c65a019dbce966e3606f5ec971989fb88', 'ui', 'token:01a2e162-97fe-7bb7-beba-5904b292465c', 'test', '{"name": "default", "path": "objects.yaml", "waves": [{"name": "all", "percent": 100, "requireApproval": false}], "commit": "62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7", "freezes": [], "dataFlow": {"enabled": true, "maxFailedPercent": 1, "maxIncreaseFactor": 0.0, "maxRefusedPercent": 1, "failOnStalledQueue": true, "pauseOnNewWarnings": false, "failOnMissingReports": true, "maxVolumeDropPercent": 100}, "onFailure": "pause", "healthWait": "1s", "applyTimeout": "10m0s", "maxConcurrent": 0, "defaultTimezone": "UTC", "failureThreshold": {"maxFailed": 1, "maxFailedPercent": 0}, "timezoneAttribute": "site.timezone", "maintenanceWindows": [], "offlineGracePeriod": "15m0s", "requireRunningProof": true}', '{"purpose": "revert", "previousRevision": "62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7"}', 'completed', '', 0, NULL, '2027-01-04 15:48:47.926276+00', '2027-01-04 15:48:48.134329+00', '2027-01-04 15:48:50.513142+00', '2027-01-04 15:48:50.513143+00', NULL, '2027-01-04 15:48:50.513143+00');
INSERT INTO public.rollouts (id, kind, fleet, from_ref, to_ref, origin, created_by, request_reason, policy, annotations, status, status_reason, current_wave, wake_at, created_at, started_at, finished_at, updated_at, analysis, recorded_at) VALUES ('01a2e163-a124-7359-a250-c62f7172d18f', 'config', 'qa', '', '6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd', 'gitops', 'gitops', '', '{"name": "default", "path": "objects.yaml", "waves": [{"name": "all", "percent": 100, "requireApproval": false}], "commit": "6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd", "freezes": [], "onFailure": "pause", "healthWait": "1s", "applyTimeout": "10m0s", "maxConcurrent": 0, "defaultTimezone": "UTC", "failureThreshold": {"maxFailed": 1, "maxFailedPercent": 0}, "timezoneAttribute": "site.timezone", "maintenanceWindows": [], "offlineGracePeriod": "15m0s", "requireRunningProof": true}', '{"previousRevision": "62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7", "selfTelemetryInterval": "PT5S"}', 'completed', '', 0, NULL, '2027-01-04 15:48:52.856265+00', '2027-01-04 15:48:52.993048+00', '2027-01-04 15:49:15.285507+00', '2027-01-04 15:49:42.56817+00', '{"doubts": [], "judged": 1, "nextAt": "2027-01-04T15:49:15.486466Z", "proven": ["db2cd47f60b6 pipeline logs to otlp_grpc", "db2cd47f60b6 "], "pending": 0, "findings": [{"code": "exports_fail", "kind": "exporter", "text": "otlp_grpc: 89 % of logs dropped; the fleet has no unchanged agent to compare with", "wave": 0, "hosts": ["qa-1"], "since": "2027-01-04T15:49:12.861Z", "agents": 1, "detail": "", "signal": "logs", "affected": ["01a2e162-aa48-745c-8581-2fc123c5b87c"], "severity": "regression", "component": "otlp_grpc", "measurement": {"unit": "percent", "after": 88.97628981984302, "before": 0.0, "factor": 1.0, "series": [{"at": "2027-01-04T15:48:14.986Z", "changed": 0.0}, {"at": "2027-01-04T15:48:20.269Z", "changed": 0.0}, {"at": "2027-01-04T15:48:25.914Z", "changed": 0.0}, {"at": "2027-01-04T15:48:30.916Z", "changed": 0.0}, {"at": "2027-01-04T15:48:36.134Z", "changed": 0.0}, {"at": "2027-01-04T15:48:41.424Z", "changed": 0.0}, {"at": "2027-01-04T15:48:48.557Z", "changed": 0.0}, {"at": "2027-01-04T15:48:53.997Z", "changed": 0.0}, {"at": "2027-01-04T15:49:02.083Z", "changed": 0.0}, {"at": "2027-01-04T15:49:07.645Z", "changed": 0.0}, {"at": "2027-01-04T15:49:12.861Z", "changed": 0.0}, {"at": "2027-01-04T15:49:18.191Z", "changed": 45.591}, {"at": "2027-01-04T15:49:23.485Z", "changed": 100.0}, {"at": "2027-01-04T15:49:28.652Z", "changed": 100.0}, {"at": "2027-01-04T15:49:33.959Z", "changed": 100.0}, {"at": "2027-01-04T15:49:39.165Z", "changed": 100.0}], "changedAt": "2027-01-04T15:48:56.470293Z"}}], "released": [], "notChecked": [], "releasedAt": "2027-01-04T15:48:56.580507Z", "throughWave": 0, "observedSince": "2027-01-04T15:48:53.109994Z"}', '2027-01-04 15:49:42.56817+00');

INSERT INTO public.schema_compat (only_row, min_binary_schema) VALUES (true, 1);

INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (1, '9e5eab4deec9b7c238d5a92de224936da318bef26666b0b5b9757d75e67ef397', '2027-01-04 15:47:43.271674+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (2, '3d5f8e3d37e69ce0bbe5c41fc83d22aef356cf1e20add5a7e19581316439cd80', '2027-01-04 15:47:43.29185+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (3, 'c47beaf682725c628780e35af33d3487c942c2b5c1c990c5ec50d519f0386281', '2027-01-04 15:47:43.362901+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (4, '82a3a11565d78349e86dda4df8e484ac48e588bc53975ea35fccd3e91347508b', '2027-01-04 15:47:43.375+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (5, '20349ff2e8ed94b3c0e6413abe902971c3f096b99ab59abf854a8ddea811be43', '2027-01-04 15:47:43.397504+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (6, '980f6a5c0b4c88fe6817afb054364f4c502e9efbf7fe3eb0975dc3f50d62c885', '2027-01-04 15:47:43.409554+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (7, '0161eda3f6239824c5b1a3f47432e57629857dcbfd2cc67858c84815ca50a3c7', '2027-01-04 15:47:43.417367+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (8, 'e44ccfba53106a43d051fe562905b5195e77528f61f82292f927cda8be4a0e34', '2027-01-04 15:47:43.421494+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (9, '6b7e7712a7bfe08397c9b30114cd556ee03f0370748decf381d6e377515bead6', '2027-01-04 15:47:43.428243+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (10, 'fdc431e52a5d7ae98e93db43ca7b8d71e2900706459c229d5ebbff6dde976bd7', '2027-01-04 15:47:43.431497+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (11, '32b520234df9ce60fe31a55d6196dae4c6cdfa629cec7d0f8bded9018e1301a0', '2027-01-04 15:47:43.433258+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (12, '59e1a691117112d9a11a9b38a594d68ff01ea5e626394001da4f126c469c27ee', '2027-01-04 15:47:43.438932+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (13, '91f37faa8e37cd2ee33fa6d83c1ad519cbf54ba6d2b52ae52c3317ba6aefb549', '2027-01-04 15:47:43.448174+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (14, '2f2c95afb5ceeab22137e8e92c6b3f8ce86f6b9b9788131a85fda9a1846bc7f7', '2027-01-04 15:47:43.456899+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (15, '04899ecd4f965fef243dfa3a15451774bc5a929bac901516b8ad25eeeccc46f6', '2027-01-04 15:47:43.472974+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (16, '78aecd213f6637b6763fa85cff4e273acabe0f26fce88922db9979614285053f', '2027-01-04 15:47:43.480287+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (17, 'e6c86fac25f34f35bf86e02e0ea3d484ec1f7e2f5ef36620b36b3d079a8e0581', '2027-01-04 15:47:43.485939+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (18, '744f0a21375093d78a45b5438a647053b701f855661bddf4517e138fb8e22fd1', '2027-01-04 15:47:43.490828+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (19, '18afcc4eb7428c20b400c98f1832f0b8a66cb805bc598b9ed0ff481e0eeb2377', '2027-01-04 15:47:43.493936+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (20, 'f5439a0a5dd1c6ea646514ee5d0a918030b3d9dfc3da83202216fb07317ff98f', '2027-01-04 15:47:43.509447+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (21, '5e0b39e68b7155d474d1b6e8a2b17033c31a7a195af3bfed64f907dd946aee28', '2027-01-04 15:47:43.514094+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (22, 'c93b548589de33a64f59c9c6dd7008671af8ec7fa657e241e97c73f79d0673ce', '2027-01-04 15:47:43.524601+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (23, '23887a6ea47ed6ee420583fc15ceaf6db08638087fe52a866cfdc95192318ab4', '2027-01-04 15:47:43.529178+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (24, '8b19b4057de7a134c8c1bd45ea77d599973d1e3aceca8f292fe50a5fcb13fbba', '2027-01-04 15:47:43.535021+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (25, 'cd47f42fe8063c74cae018a1070a8d58427f4e4a05ee8a27f0c04492a7415a2b', '2027-01-04 15:47:43.538919+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (26, '5ff01e659258e39d9404b673fa29c6662ef1dcd8ded6dacef7d6dcb83c293dcc', '2027-01-04 15:47:43.545438+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (27, '08a6903f6c40a754098008722c0d4fbf62eeff36a853efb8194d4d869524aa0c', '2027-01-04 15:47:43.561638+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (28, 'aebae61a06c90b05fa22d87ade6003864a030fd22f918a90d410546744370637', '2027-01-04 15:47:43.569616+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (29, '6b2f214f0c36dcef123853d2148c7e5a4a7c4efc9e04d63a47efdd03c5f1a889', '2027-01-04 15:47:43.579445+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (30, '6ed45e04b2a7cc5692d1dea55c1dc41fe856986124e56816dd56285b0da71fe1', '2027-01-04 15:47:43.584975+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (31, '404da1dbdc0a89d4f69ef8f9744239ceea51a7f73a5e70722acc17ac0ea3a9f6', '2027-01-04 15:47:43.587681+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (32, '3451d115fb827b9034411e292c430a82fca627bcb24b0a06acc2cb13250ac9b1', '2027-01-04 15:47:43.615857+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (33, 'e6996500bd8a15f15aeb5615aeb427483383880207121a9501c52fdd142fc4eb', '2027-01-04 15:47:43.640299+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (34, 'e377fa3a892ad2b4f17e027bff6c0986c39d3e755a54c5879dccdd0d41b37b77', '2027-01-04 15:47:43.655463+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (35, 'a71301af94f4f667522ea39f3cf9636cd1f2c8ec451bfc25f2eafcc22621481a', '2027-01-04 15:47:43.665807+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (36, 'd9a92ed8d3537954ea6fc6a1b51c25dc285c05b33afd375f9ba195fcf60d0067', '2027-01-04 15:47:43.672029+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (37, 'cac8953042e1c86b715145292d11c70d36ee54da7e8cb771cf367ffe72d3bcc7', '2027-01-04 15:47:43.681993+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (38, '64fa636cfdd84f64aeff5402753b223448833d5783c38e700fa51ed53506355d', '2027-01-04 15:47:43.715908+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (39, 'd051933b7caf7c0535ca280b5fcc9f6608880b874a03b513a12b74f1bf3769bb', '2027-01-04 15:47:43.724294+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (40, '21802e96de2f9ba68f020f93d300f982d70797c36d33083bb8c6b8a766131281', '2027-01-04 15:47:43.736248+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (41, 'e85ae846de0b6e32750948d455176a81655168ce6abd95bdef1d5c5421b9b69d', '2027-01-04 15:47:43.746906+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (42, 'a5a2d6ca294cd9d90a0f0daad9aa7d0825ff714b32e1c9f16fa82e3c20bd0487', '2027-01-04 15:47:43.754161+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (43, 'fa8a901f3fa9dec4112f7f0c487c396375336e7fb36ff85472a6f8fcd52b4909', '2027-01-04 15:47:43.765927+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (44, '2ea81d57663a3c672959f1584f903fcb59f1e8846de80ca1e4d19db1e4249483', '2027-01-04 15:47:43.773141+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (45, 'd45df6e18649966884b69418087e0a720907db569181d5915f2d8cb7e88a90fe', '2027-01-04 15:47:43.799092+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (46, '4c814a647dbbdf9290dc83bd410b660cbb031fc8e7dae63b79fcab547dbb6100', '2027-01-04 15:47:43.805644+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (47, 'cf47fb92cbd19f17b7510add048d5497bfffec2bbaa8bd056d2ad48d2c9b19e9', '2027-01-04 15:47:43.812705+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (48, '96339be2daa78f77e0714324d952584ea84481ad651eb2318ea43db1b84c4612', '2027-01-04 15:47:43.819555+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (49, '434cd9360cdff16dbd16a81e1965a25516908a2afbee27aa95b8cac84d9144d0', '2027-01-04 15:47:43.824247+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (50, '6d42e983380164f24b583e53d4697056605ff90a16af69b1df14eb781a6ced26', '2027-01-04 15:47:43.83319+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (51, '0f412fe269bde06c757bd56104c9b5b3c550d5c78282b05b80bc36196e49dbe4', '2027-01-04 15:47:43.849354+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (52, 'eb9c9c9b37e6f14d8640b1ef8697ede52d8dbbe19dbfb844ec6091978ec7c755', '2027-01-04 15:47:43.866376+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (53, '006de6c50229a575d285f5362c9622167c364cdc42d1ff36075e20cd690ae749', '2027-01-04 15:47:43.87276+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (54, '995ebf6d86e1fc4a3a25058e5b4009b598ae4c9faa888b97734e1faea2935834', '2027-01-04 15:47:43.897876+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (55, '5ff2c77f7f413112025c9d980677ffaa35868d69970fe7d58676d478291104be', '2027-01-04 15:47:43.904634+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (56, 'd494e692079fd5758e5df8f4e88249f246d104407de1edc7c6e5eb5c5a67c0d2', '2027-01-04 15:47:43.921293+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (57, '2faa05c6c43d279e3b469a745ee8d857bf6f96b6dd364f3d0a04e467cf4a4718', '2027-01-04 15:47:43.935303+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (58, 'e61d49343e09184de7de9043cdca72216764b329f97860abde2e2edeaa05774b', '2027-01-04 15:47:43.944483+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (59, 'a890e4beb8618194328a71a9308ae658aa76f4591a027591ff39e9042c62dd62', '2027-01-04 15:47:43.948344+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (60, '86fd9afb3bb4392ebb6b6210b115c3257517c991e44b5804848e20720bb1cd61', '2027-01-04 15:47:43.963557+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (61, '19cfc4ef5200bd08693cd388851d2226272040520f98fbfac29718d60ba7d556', '2027-01-04 15:47:43.969203+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (62, 'b932fb9ee0fb7a8281e4cfd35c35d7ffadaa6ba89ae48d1a46f020b1d45ec6d6', '2027-01-04 15:47:43.978783+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (63, '3d76526a54e071a261f110782dad676c278be3682d2c25aae53c66de82f87485', '2027-01-04 15:47:43.983785+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (64, '78b6d201aa71b8309f5ce50c93250f27141ecb8ee9651a158f29f0c382f46bba', '2027-01-04 15:47:43.988835+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (65, '9785da99be6f919136881bf72eae94d4fd7b5dcdf06712f2a88d05f20046fcba', '2027-01-04 15:47:43.996419+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (66, 'eecf22978cce8ba0eecced4d05d47442bb49ac833e28396110c2c1033e88b272', '2027-01-04 15:47:44.001472+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (67, '0be7126076c0c0978c05bdfd1cf8c81825547b0e9665dcb78084a3743209a906', '2027-01-04 15:47:44.006531+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (68, '7f0a32a8afa7ce11f0938cf658ca09ef79cab4ecd36ca998b3d175b2808ac69b', '2027-01-04 15:47:44.016573+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (69, '13ba11286f18d658595d0d8fccd2d4bc502b14a58c1c750269d602b673398259', '2027-01-04 15:47:44.021916+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (70, '3e00c60eb88731e49d780933088ef129be2f376c7893c3f508c1a2238f2ff6e3', '2027-01-04 15:47:44.026859+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (71, 'dc21f7a4a5512003d0d6aca3a0c237f48f7f70e5c29e51b4719ef6b5015382aa', '2027-01-04 15:47:44.047445+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (72, 'c977a6b38160f4c7568df45a8375df7ef6b6001eb541277b2d57be4b3a4151e4', '2027-01-04 15:47:44.05947+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (73, '4b2559f255d2b85191d7c32d678cdbfe72e3d0ff7298d5286949ae4908e4fb72', '2027-01-04 15:47:44.063178+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (74, 'cd56af365bd99c1244c03797174c50a736cd263e1e55fcef6270d7b261e7ea46', '2027-01-04 15:47:44.071462+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (75, '38c97f2a462cf1ebc9c1042a4a20eff0f68a83b9959395d69ff868fc1c7e870d', '2027-01-04 15:47:44.080283+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (76, '60ef1f608412f30406d52ca822dda127435af828375448ab5a118c07406e93b0', '2027-01-04 15:47:44.090199+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (77, '4a4b5215ce0b05cd57324bb6ec1300aa077ef00d48b129dffd2e1a9953489c64', '2027-01-04 15:47:44.093402+00');

INSERT INTO public.temporary_changes (id, agent_id, fleet, kind, pipeline, before_processors, max_records, one_in, actor, actor_name, base_config_hash, token_hash, created_at, ends_at, state, outcome, message, finished_at, records, bytes, on_host, removal_forced, removal_waits_for, removal_started_at, removed_at, count_state, count_missing, count_sampled, count_gap) VALUES ('01a2e162-e386-70f9-b13e-9d618150f48b', '01a2e162-aa0b-7077-bdd6-947ee07aac18', 'lab', 'tap', 'logs', false, 2, 1, 'token:01a2e162-97fe-7bb7-beba-5904b292465c', 'bootstrap admin', '95eb90ff6cefd83e1ed55f89d822f902922b40d9cc7dc4507f31bdbcd0ae2a90', '8402e1d155cdb47c9de0c11b4816d431d9b66dee5944a454045c4f1da2a7166e', '2027-01-04 15:48:04.10221+00', '2027-01-04 15:49:04.10221+00', 'ended', 'limit', 'the limit of 2 records was reached', '2027-01-04 15:48:05.223614+00', 2, 486, false, false, '', '2027-01-04 15:48:05.480636+00', '2027-01-04 15:48:05.922923+00', 'unavailable', 0, 0, 0);

INSERT INTO public.troubled_collectors (agent_id, state, cause, fleet, host_name) VALUES ('01a2e162-ac22-7c77-bd4e-d66ae27a9c36', 'offline', 'revoked', '', 'revoked-1');
INSERT INTO public.troubled_collectors (agent_id, state, cause, fleet, host_name) VALUES ('01a2e162-ab6a-7301-935a-0f71ff0daf8f', 'offline', '', 'payments', 'payments-1');
INSERT INTO public.troubled_collectors (agent_id, state, cause, fleet, host_name) VALUES ('01a2e162-aab7-7e71-84a7-11853b9fc6b5', 'offline', '', 'production', 'production-1');
INSERT INTO public.troubled_collectors (agent_id, state, cause, fleet, host_name) VALUES ('01a2e162-aaed-7a73-aac6-57cb2f1f7e32', 'offline', '', 'retail', 'retail-1');
INSERT INTO public.troubled_collectors (agent_id, state, cause, fleet, host_name) VALUES ('01a2e162-abd4-72f0-8a16-7204bce6f036', 'offline', '', 'payments', 'payments-2');
INSERT INTO public.troubled_collectors (agent_id, state, cause, fleet, host_name) VALUES ('01a2e162-ab32-78b8-a690-487417cf6199', 'offline', '', 'warehouses', 'warehouses-1');
INSERT INTO public.troubled_collectors (agent_id, state, cause, fleet, host_name) VALUES ('01a2e162-aa48-745c-8581-2fc123c5b87c', 'offline', '', 'qa', 'qa-1');
INSERT INTO public.troubled_collectors (agent_id, state, cause, fleet, host_name) VALUES ('01a2e162-aa0b-7077-bdd6-947ee07aac18', 'offline', '', 'lab', 'lab-1');
INSERT INTO public.troubled_collectors (agent_id, state, cause, fleet, host_name) VALUES ('01a2e162-ab0a-7134-bbb9-3d4406ce3403', 'offline', '', 'offices', 'offices-1');
INSERT INTO public.troubled_collectors (agent_id, state, cause, fleet, host_name) VALUES ('01a2e162-a9e8-702c-9579-646e6bfacdeb', 'offline', '', 'staging', 'staging-1');

SELECT pg_catalog.setval('public.agent_events_id_seq', 68, true);

SELECT pg_catalog.setval('public.audit_events_id_seq', 43, true);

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

ALTER TABLE ONLY public.destination_outages
    ADD CONSTRAINT destination_outages_pkey PRIMARY KEY (destination, fleet);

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

ALTER TABLE ONLY public.fleet_histories
    ADD CONSTRAINT fleet_histories_pkey PRIMARY KEY (fleet);

ALTER TABLE ONLY public.fleet_marks
    ADD CONSTRAINT fleet_marks_pkey PRIMARY KEY (fleet, "position");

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

ALTER TABLE ONLY public.host_idle_clock
    ADD CONSTRAINT host_idle_clock_pkey PRIMARY KEY (id);

ALTER TABLE ONLY public.host_package_offers
    ADD CONSTRAINT host_package_offers_pkey PRIMARY KEY (agent_id);

ALTER TABLE ONLY public.hotfix_revisions
    ADD CONSTRAINT hotfix_revisions_pkey PRIMARY KEY (revision);

ALTER TABLE ONLY public.kept_files
    ADD CONSTRAINT kept_files_pkey PRIMARY KEY (hash);

ALTER TABLE ONLY public.kept_revisions
    ADD CONSTRAINT kept_revisions_pkey PRIMARY KEY (revision);

ALTER TABLE ONLY public.kv
    ADD CONSTRAINT kv_pkey PRIMARY KEY (key);

ALTER TABLE ONLY public.logged_revocations
    ADD CONSTRAINT logged_revocations_pkey PRIMARY KEY (fingerprint);

ALTER TABLE ONLY public.online_agents
    ADD CONSTRAINT online_agents_pkey PRIMARY KEY (agent_id);

ALTER TABLE ONLY public.package_offers
    ADD CONSTRAINT package_offers_pkey PRIMARY KEY (agent_id, name);

ALTER TABLE ONLY public.refused_credentials
    ADD CONSTRAINT refused_credentials_pkey PRIMARY KEY (id);

ALTER TABLE ONLY public.refused_credentials
    ADD CONSTRAINT refused_credentials_token_hash_key UNIQUE (token_hash);

ALTER TABLE ONLY public.releases
    ADD CONSTRAINT releases_pkey PRIMARY KEY (distribution, version);

ALTER TABLE ONLY public.rendered_configs
    ADD CONSTRAINT rendered_configs_pkey PRIMARY KEY (hash);

ALTER TABLE ONLY public.replicas
    ADD CONSTRAINT replicas_pkey PRIMARY KEY (id);

ALTER TABLE ONLY public.revoked_agents
    ADD CONSTRAINT revoked_agents_pkey PRIMARY KEY (id);

ALTER TABLE ONLY public.rollout_configs
    ADD CONSTRAINT rollout_configs_pkey PRIMARY KEY (hash, rollout_id);

ALTER TABLE ONLY public.rollout_counts
    ADD CONSTRAINT rollout_counts_pkey PRIMARY KEY (rollout_id, wave, status);

ALTER TABLE ONLY public.rollout_declarations
    ADD CONSTRAINT rollout_declarations_pkey PRIMARY KEY (rollout_id);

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

CREATE INDEX agents_restored_offers ON public.agents USING btree (fleet_name, offer_restored_at) WHERE (offer_restored_at IS NOT NULL);

CREATE INDEX audit_events_action ON public.audit_events USING btree (action text_pattern_ops, id DESC);

CREATE INDEX audit_events_actor ON public.audit_events USING btree (actor, id DESC);

CREATE INDEX audit_events_at ON public.audit_events USING btree (at DESC, id DESC);

CREATE UNIQUE INDEX audit_events_position ON public.audit_events USING btree ("position");

CREATE INDEX audit_events_target ON public.audit_events USING btree (target_type, "left"(target_id, 64), id DESC);

CREATE INDEX audit_events_unchained ON public.audit_events USING btree (id) WHERE ("position" IS NULL);

CREATE INDEX effective_configs_used ON public.effective_configs USING btree (used_at);

CREATE INDEX enrolled_hosts_collector ON public.enrolled_hosts USING btree (collector_id);

CREATE INDEX enrolled_hosts_updater ON public.enrolled_hosts USING btree (updater_id);

CREATE INDEX enrollment_tokens_held ON public.enrollment_tokens USING btree (held_at) WHERE (held_at IS NOT NULL);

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

CREATE INDEX logged_revocations_collector ON public.logged_revocations USING btree (collector_id);

CREATE INDEX package_offers_artifact ON public.package_offers USING btree (artifact_id);

CREATE INDEX releases_order ON public.releases USING btree (distribution, version_major DESC, version_minor DESC, version_patch DESC, prerelease);

CREATE INDEX rendered_configs_used ON public.rendered_configs USING btree (used_at);

CREATE UNIQUE INDEX restore_state_one_row ON public.restore_state USING btree ((true));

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

CREATE TRIGGER agent_listing_standing_revoked BEFORE UPDATE ON public.agent_listing FOR EACH ROW WHEN (new.revoked) EXECUTE FUNCTION public.agent_listing_standing_revoked();

CREATE TRIGGER agent_listing_target AFTER UPDATE OF version, target_version ON public.agents FOR EACH ROW WHEN (((NOT (old.version IS DISTINCT FROM old.target_version)) <> (NOT (new.version IS DISTINCT FROM new.target_version)))) EXECUTE FUNCTION public.agent_listing_target();

CREATE TRIGGER agent_listing_updater AFTER UPDATE OF linked_collector, update_state, health_cause ON public.agents FOR EACH ROW WHEN (((old.linked_collector IS DISTINCT FROM new.linked_collector) OR ((new.linked_collector IS NOT NULL) AND ((old.update_state <> new.update_state) OR (old.health_cause <> new.health_cause))))) EXECUTE FUNCTION public.agent_listing_updater();

CREATE TRIGGER agent_listing_updater_gone AFTER DELETE ON public.agents FOR EACH ROW WHEN ((old.linked_collector IS NOT NULL)) EXECUTE FUNCTION public.agent_listing_updater();

CREATE TRIGGER agent_tallies_clear AFTER TRUNCATE ON public.agents FOR EACH STATEMENT EXECUTE FUNCTION public.agent_tallies_clear();

CREATE TRIGGER agent_tallies_note AFTER INSERT OR DELETE OR UPDATE OF kind, credential, fleet_name, version, os_type, identifying, non_identifying ON public.agents FOR EACH ROW EXECUTE FUNCTION public.agent_tallies_note();

CREATE TRIGGER agents_changed AFTER UPDATE OF fleet_name, online, connected_at, disconnected_at, disconnect_cause, assigned_config_hash, desired_config_hash, failed_config_hash, assignment_error, version, remote_config_hash, remote_config_status, remote_config_error, remote_config_at, healthy, health, health_at, config_proof, config_proof_offer, config_proof_report, config_proof_paths, effective_config_hash, identifying, non_identifying, labels, config_cause, health_cause ON public.agents FOR EACH ROW EXECUTE FUNCTION public.agents_changed();

CREATE TRIGGER agents_changed_by_restore AFTER UPDATE OF offer_restored_at ON public.agents FOR EACH ROW WHEN (((old.offer_restored_at IS NOT NULL) OR (new.offer_restored_at IS NOT NULL))) EXECUTE FUNCTION public.agents_changed();

CREATE TRIGGER agents_end_links AFTER UPDATE OF credential ON public.agents FOR EACH ROW WHEN ((old.credential <> new.credential)) EXECUTE FUNCTION public.agents_end_links();

CREATE TRIGGER agents_follow AFTER UPDATE ON public.agents REFERENCING NEW TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION public.agents_follow();

CREATE TRIGGER audit_chain_writer BEFORE UPDATE ON public.audit_chain FOR EACH ROW EXECUTE FUNCTION public.note_audit_chain_writer();

CREATE TRIGGER enrolled_hosts_note AFTER DELETE ON public.agents FOR EACH ROW EXECUTE FUNCTION public.enrolled_hosts_note();

CREATE TRIGGER enrollment_version_next BEFORE INSERT OR UPDATE OF revoked_at, fleet ON public.enrollment_tokens FOR EACH STATEMENT EXECUTE FUNCTION public.enrollment_version_next();

CREATE TRIGGER enrollment_version_stamp BEFORE INSERT OR UPDATE OF revoked_at, fleet ON public.enrollment_tokens FOR EACH ROW EXECUTE FUNCTION public.enrollment_version_stamp();

CREATE TRIGGER host_credentials_revoke AFTER UPDATE OF revoked_at ON public.enrollment_tokens FOR EACH ROW WHEN (((new.parent_id IS NULL) AND (new.revoked_at IS NOT NULL))) EXECUTE FUNCTION public.host_credentials_revoke();

CREATE TRIGGER online_agents_note AFTER INSERT OR UPDATE OF online ON public.agents FOR EACH ROW EXECUTE FUNCTION public.online_agents_note();

CREATE TRIGGER restore_state_identify AFTER UPDATE OF ticks ON public.restore_state FOR EACH ROW EXECUTE FUNCTION public.restore_state_identify();

CREATE TRIGGER revoked_agents_note AFTER UPDATE OF credential ON public.agents FOR EACH ROW WHEN (((old.credential = 'revoked'::text) <> (new.credential = 'revoked'::text))) EXECUTE FUNCTION public.revoked_agents_note();

CREATE TRIGGER revoked_agents_refuse AFTER INSERT ON public.agents FOR EACH ROW EXECUTE FUNCTION public.revoked_agents_refuse();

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

ALTER TABLE ONLY public.rollout_declarations
    ADD CONSTRAINT rollout_declarations_rollout_id_fkey FOREIGN KEY (rollout_id) REFERENCES public.rollouts(id) ON DELETE CASCADE;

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

