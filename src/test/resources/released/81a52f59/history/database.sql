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
    masks jsonb DEFAULT '{}'::jsonb NOT NULL,
    steps jsonb,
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

INSERT INTO public.agent_components (agent_id, fleet, components) VALUES ('01a2fd12-7708-7ffe-b02e-4c331c9b1af2', 'edge', 'exporter/otlp_grpc processor/probabilistic_sampler receiver/otlp');
INSERT INTO public.agent_components (agent_id, fleet, components) VALUES ('01a2fd12-7727-7dd4-a60d-21c9554401fc', 'edge', 'exporter/otlp_grpc processor/probabilistic_sampler receiver/otlp');
INSERT INTO public.agent_components (agent_id, fleet, components) VALUES ('01a2fd12-76db-71b2-a948-1c1906e52ffb', 'lab', 'exporter/otlp_grpc processor/batch receiver/otlp');
INSERT INTO public.agent_components (agent_id, fleet, components) VALUES ('01a2fd12-76ed-7f92-acae-4e7aa576d143', 'offices', 'exporter/otlp_grpc processor/batch receiver/otlp');
INSERT INTO public.agent_components (agent_id, fleet, components) VALUES ('01a2fd12-76cb-7fa3-a4a1-6452d195b768', 'production', 'exporter/otlp_grpc processor/batch receiver/otlp');
INSERT INTO public.agent_components (agent_id, fleet, components) VALUES ('01a2fd12-7758-72dd-8de3-9e55104367cb', 'staging', 'exporter/otlp_grpc processor/batch receiver/otlp');
INSERT INTO public.agent_components (agent_id, fleet, components) VALUES ('01a2fd12-769e-7e26-a785-238a6fba961a', 'staging', 'exporter/otlp_grpc processor/batch receiver/otlp');
INSERT INTO public.agent_components (agent_id, fleet, components) VALUES ('01a2fd12-774b-7052-b0ee-86bdb2de24c9', 'staging', 'exporter/otlp_grpc processor/batch receiver/otlp');
INSERT INTO public.agent_components (agent_id, fleet, components) VALUES ('01a2fd12-7716-7e77-94a2-18b8bbc86429', 'stores', 'exporter/otlp_grpc processor/probabilistic_sampler receiver/otlp');

INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('ok', '', 'online', 'healthy', 'collector', '0.149.0', 'stores', 'in_sync', 'verified', 'none', 'linux', 'stores', '', 1);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('ok', '', 'online', 'healthy', 'collector', '0.149.0', 'offices', 'in_sync', 'verified', 'none', 'linux', 'offices', '', 1);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('ok', '', 'online', 'healthy', 'collector', '0.149.0', 'staging', 'in_sync', 'verified', 'none', 'linux', 'staging', '', 3);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('ok', '', 'online', 'healthy', 'collector', '0.149.0', 'edge', 'in_sync', 'verified', 'none', 'linux', 'edge', '', 1);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('ok', '', 'online', 'healthy', 'collector', '0.149.0', 'stores', 'in_sync', 'verified', 'none', 'linux', 'stores', '', -1);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('waiting', '', 'online', 'healthy', 'collector', '0.149.0', 'edge', 'drift', 'verified', 'none', 'linux', 'edge', '', -1);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('ok', '', 'online', 'healthy', 'collector', '0.149.0', 'offices', 'in_sync', 'verified', 'none', 'linux', 'offices', '', -1);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('offline', '', 'offline', 'unknown', 'collector', '0.149.0', 'stores', 'in_sync', 'verified', 'none', 'linux', 'stores', '', 1);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('offline', '', 'offline', 'unknown', 'collector', '0.149.0', 'offices', 'in_sync', 'verified', 'none', 'linux', 'offices', '', 1);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('config_failed', 'the test collector rejects this configuration', 'online', 'healthy', 'collector', '0.149.0', 'lab', 'failed', 'unknown', 'none', 'linux', 'lab', '', -1);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('offline', '', 'offline', 'unknown', 'collector', '0.149.0', 'edge', 'in_sync', 'verified', 'none', 'linux', 'edge', '', 1);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('ok', '', 'online', 'healthy', 'collector', '0.149.0', 'production', 'in_sync', 'verified', 'none', 'linux', 'production', '', -1);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('offline', '', 'offline', 'unknown', 'collector', '0.149.0', 'production', 'in_sync', 'verified', 'none', 'linux', 'production', '', 1);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('config_failed', 'the test collector rejects this configuration', 'offline', 'unknown', 'collector', '0.149.0', 'lab', 'failed', 'unknown', 'none', 'linux', 'lab', '', 1);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('offline', '', 'offline', 'unknown', 'collector', '0.149.0', 'edge', 'drift', 'verified', 'none', 'linux', 'edge', '', 1);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('ok', '', 'online', 'healthy', 'collector', '0.149.0', 'staging', 'in_sync', 'verified', 'none', 'linux', 'staging', '', -3);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('ok', '', 'online', 'healthy', 'collector', '0.149.0', 'edge', 'in_sync', 'verified', 'none', 'linux', 'edge', '', -1);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('offline', '', 'offline', 'unknown', 'collector', '0.149.0', 'staging', 'in_sync', 'verified', 'none', 'linux', 'staging', '', 3);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('config_failed', 'the test collector rejects this configuration', 'online', 'healthy', 'collector', '0.149.0', 'lab', 'failed', 'unknown', 'none', 'linux', 'lab', '', 1);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('ok', '', 'online', 'healthy', 'collector', '0.149.0', 'production', 'in_sync', 'verified', 'none', 'linux', 'production', '', 1);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('waiting', '', 'online', 'healthy', 'collector', '0.149.0', 'edge', 'drift', 'verified', 'none', 'linux', 'edge', '', 1);

INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (1, '01a2fd12-7708-7ffe-b02e-4c331c9b1af2', '2027-01-10 00:49:36.029337+00', 'registered', 'info', 'registered as collector', '{}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (2, '01a2fd12-7708-7ffe-b02e-4c331c9b1af2', '2027-01-10 00:49:36.261656+00', 'fleet_changed', 'info', 'joined the fleet edge', '{"to": "edge", "from": ""}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (3, '01a2fd12-7708-7ffe-b02e-4c331c9b1af2', '2027-01-10 00:49:36.029337+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "dfa1ef2db3d53739e366c85853eb244d31e2e9a33dc53128782358e0fc705003"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (4, '01a2fd12-7708-7ffe-b02e-4c331c9b1af2', '2027-01-10 00:49:36.449317+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "dfa1ef2db3d53739e366c85853eb244d31e2e9a33dc53128782358e0fc705003"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (5, '01a2fd12-7727-7dd4-a60d-21c9554401fc', '2027-01-10 00:49:36.527968+00', 'registered', 'info', 'registered as collector', '{}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (6, '01a2fd12-7727-7dd4-a60d-21c9554401fc', '2027-01-10 00:49:36.541201+00', 'fleet_changed', 'info', 'joined the fleet edge', '{"to": "edge", "from": ""}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (7, '01a2fd12-7727-7dd4-a60d-21c9554401fc', '2027-01-10 00:49:36.527968+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "dfa1ef2db3d53739e366c85853eb244d31e2e9a33dc53128782358e0fc705003"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (8, '01a2fd12-7727-7dd4-a60d-21c9554401fc', '2027-01-10 00:49:36.569519+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "dfa1ef2db3d53739e366c85853eb244d31e2e9a33dc53128782358e0fc705003"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (9, '01a2fd12-76db-71b2-a948-1c1906e52ffb', '2027-01-10 00:49:36.605416+00', 'registered', 'info', 'registered as collector', '{}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (10, '01a2fd12-76db-71b2-a948-1c1906e52ffb', '2027-01-10 00:49:36.615202+00', 'fleet_changed', 'info', 'joined the fleet lab', '{"to": "lab", "from": ""}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (11, '01a2fd12-76db-71b2-a948-1c1906e52ffb', '2027-01-10 00:49:36.605416+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "f17dc64bfde2431fa48efcc02415b6ec7e38816dd471cb2a6724c58ad89f7bdf"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (12, '01a2fd12-76db-71b2-a948-1c1906e52ffb', '2027-01-10 00:49:36.639968+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "f17dc64bfde2431fa48efcc02415b6ec7e38816dd471cb2a6724c58ad89f7bdf"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (13, '01a2fd12-76ed-7f92-acae-4e7aa576d143', '2027-01-10 00:49:36.670683+00', 'registered', 'info', 'registered as collector', '{}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (14, '01a2fd12-76ed-7f92-acae-4e7aa576d143', '2027-01-10 00:49:36.68433+00', 'fleet_changed', 'info', 'joined the fleet offices', '{"to": "offices", "from": ""}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (15, '01a2fd12-76ed-7f92-acae-4e7aa576d143', '2027-01-10 00:49:36.670683+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "f17dc64bfde2431fa48efcc02415b6ec7e38816dd471cb2a6724c58ad89f7bdf"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (16, '01a2fd12-76ed-7f92-acae-4e7aa576d143', '2027-01-10 00:49:36.714252+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "f17dc64bfde2431fa48efcc02415b6ec7e38816dd471cb2a6724c58ad89f7bdf"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (17, '01a2fd12-76cb-7fa3-a4a1-6452d195b768', '2027-01-10 00:49:36.737716+00', 'registered', 'info', 'registered as collector', '{}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (18, '01a2fd12-76cb-7fa3-a4a1-6452d195b768', '2027-01-10 00:49:36.746842+00', 'fleet_changed', 'info', 'joined the fleet production', '{"to": "production", "from": ""}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (19, '01a2fd12-76cb-7fa3-a4a1-6452d195b768', '2027-01-10 00:49:36.737716+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "487d5b7af9588f54434e465e9d2f7b5ed8f7365eb5aa2e8c79bba805e0581542"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (20, '01a2fd12-76cb-7fa3-a4a1-6452d195b768', '2027-01-10 00:49:36.781259+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "487d5b7af9588f54434e465e9d2f7b5ed8f7365eb5aa2e8c79bba805e0581542"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (25, '01a2fd12-7758-72dd-8de3-9e55104367cb', '2027-01-10 00:49:36.865099+00', 'registered', 'info', 'registered as collector', '{}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (26, '01a2fd12-7758-72dd-8de3-9e55104367cb', '2027-01-10 00:49:36.874124+00', 'fleet_changed', 'info', 'joined the fleet staging', '{"to": "staging", "from": ""}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (27, '01a2fd12-7758-72dd-8de3-9e55104367cb', '2027-01-10 00:49:36.865099+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "87e31f02e4e3204f360779c0cc9905acc98f52d53faba39a03fbbb5507d54878"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (28, '01a2fd12-7758-72dd-8de3-9e55104367cb', '2027-01-10 00:49:36.889551+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "87e31f02e4e3204f360779c0cc9905acc98f52d53faba39a03fbbb5507d54878"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (29, '01a2fd12-769e-7e26-a785-238a6fba961a', '2027-01-10 00:49:36.908361+00', 'registered', 'info', 'registered as collector', '{}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (30, '01a2fd12-769e-7e26-a785-238a6fba961a', '2027-01-10 00:49:36.92002+00', 'fleet_changed', 'info', 'joined the fleet staging', '{"to": "staging", "from": ""}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (31, '01a2fd12-769e-7e26-a785-238a6fba961a', '2027-01-10 00:49:36.908361+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "87e31f02e4e3204f360779c0cc9905acc98f52d53faba39a03fbbb5507d54878"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (32, '01a2fd12-769e-7e26-a785-238a6fba961a', '2027-01-10 00:49:36.934376+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "87e31f02e4e3204f360779c0cc9905acc98f52d53faba39a03fbbb5507d54878"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (33, '01a2fd12-774b-7052-b0ee-86bdb2de24c9', '2027-01-10 00:49:36.952815+00', 'registered', 'info', 'registered as collector', '{}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (34, '01a2fd12-774b-7052-b0ee-86bdb2de24c9', '2027-01-10 00:49:36.961264+00', 'fleet_changed', 'info', 'joined the fleet staging', '{"to": "staging", "from": ""}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (35, '01a2fd12-774b-7052-b0ee-86bdb2de24c9', '2027-01-10 00:49:36.952815+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "87e31f02e4e3204f360779c0cc9905acc98f52d53faba39a03fbbb5507d54878"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (36, '01a2fd12-774b-7052-b0ee-86bdb2de24c9', '2027-01-10 00:49:36.974575+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "87e31f02e4e3204f360779c0cc9905acc98f52d53faba39a03fbbb5507d54878"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (37, '01a2fd12-7716-7e77-94a2-18b8bbc86429', '2027-01-10 00:49:36.987089+00', 'registered', 'info', 'registered as collector', '{}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (38, '01a2fd12-7716-7e77-94a2-18b8bbc86429', '2027-01-10 00:49:36.997379+00', 'fleet_changed', 'info', 'joined the fleet stores', '{"to": "stores", "from": ""}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (39, '01a2fd12-7716-7e77-94a2-18b8bbc86429', '2027-01-10 00:49:36.987089+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "dfa1ef2db3d53739e366c85853eb244d31e2e9a33dc53128782358e0fc705003"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (40, '01a2fd12-7716-7e77-94a2-18b8bbc86429', '2027-01-10 00:49:37.021376+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "dfa1ef2db3d53739e366c85853eb244d31e2e9a33dc53128782358e0fc705003"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (41, '01a2fd12-76db-71b2-a948-1c1906e52ffb', '2027-01-10 00:49:38.336589+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "de67b52455e471f3bd07ef70aee8e1b522e2ed10807e0215bd926165fdc8865d"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (42, '01a2fd12-76db-71b2-a948-1c1906e52ffb', '2027-01-10 00:49:38.354888+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "de67b52455e471f3bd07ef70aee8e1b522e2ed10807e0215bd926165fdc8865d"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (43, '01a2fd12-76ed-7f92-acae-4e7aa576d143', '2027-01-10 00:49:47.343475+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "de67b52455e471f3bd07ef70aee8e1b522e2ed10807e0215bd926165fdc8865d"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (44, '01a2fd12-76ed-7f92-acae-4e7aa576d143', '2027-01-10 00:49:47.349141+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "de67b52455e471f3bd07ef70aee8e1b522e2ed10807e0215bd926165fdc8865d"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (45, '01a2fd12-76db-71b2-a948-1c1906e52ffb', '2027-01-10 00:49:50.056808+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "db2b53f96ba9b201986efa8dbc753dfe6c050c09a045ff186932100867572661"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (46, '01a2fd12-76db-71b2-a948-1c1906e52ffb', '2027-01-10 00:49:50.06215+00', 'config_failed', 'error', 'the configuration failed: the test collector rejects this configuration', '{"hash": "db2b53f96ba9b201986efa8dbc753dfe6c050c09a045ff186932100867572661", "error": "the test collector rejects this configuration"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (47, '01a2fd12-7758-72dd-8de3-9e55104367cb', '2027-01-10 00:49:52.2015+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "57c7348c016f4fce4b9a8eac11029ea7823007f5033f26236cbfcdfe914a6f6d"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (48, '01a2fd12-7758-72dd-8de3-9e55104367cb', '2027-01-10 00:49:52.207287+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "57c7348c016f4fce4b9a8eac11029ea7823007f5033f26236cbfcdfe914a6f6d"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (49, '01a2fd12-769e-7e26-a785-238a6fba961a', '2027-01-10 00:49:52.218697+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "57c7348c016f4fce4b9a8eac11029ea7823007f5033f26236cbfcdfe914a6f6d"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (50, '01a2fd12-769e-7e26-a785-238a6fba961a', '2027-01-10 00:49:52.223704+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "57c7348c016f4fce4b9a8eac11029ea7823007f5033f26236cbfcdfe914a6f6d"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (51, '01a2fd12-774b-7052-b0ee-86bdb2de24c9', '2027-01-10 00:49:52.232367+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "57c7348c016f4fce4b9a8eac11029ea7823007f5033f26236cbfcdfe914a6f6d"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (52, '01a2fd12-774b-7052-b0ee-86bdb2de24c9', '2027-01-10 00:49:52.237806+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "57c7348c016f4fce4b9a8eac11029ea7823007f5033f26236cbfcdfe914a6f6d"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (53, '01a2fd12-76cb-7fa3-a4a1-6452d195b768', '2027-01-10 00:49:56.57988+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "4ba45470c0af367a4533fba1483b201b72968af061288084ccafa860cce3004c"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (54, '01a2fd12-76cb-7fa3-a4a1-6452d195b768', '2027-01-10 00:49:56.585265+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "4ba45470c0af367a4533fba1483b201b72968af061288084ccafa860cce3004c"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (55, '01a2fd12-7727-7dd4-a60d-21c9554401fc', '2027-01-10 00:50:00.872356+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "18af029f5c48ab9e605e76a25a5b0b0e21426155e85456486f84bf67837bf4ea"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (56, '01a2fd12-7727-7dd4-a60d-21c9554401fc', '2027-01-10 00:50:00.881459+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "18af029f5c48ab9e605e76a25a5b0b0e21426155e85456486f84bf67837bf4ea"}');

INSERT INTO public.agent_flows (agent_id, version, expires_at, rates, errors, history, volume, balance, is_queued, queue_full_at) VALUES ('01a2fd12-7727-7dd4-a60d-21c9554401fc', 8, '2027-01-10 00:50:52.541+00', '\x0100020000096f746c705f67727063000100046f746c700000020000044120b27500010142c81b370000000000000000', '\x01', '\x0100020000096f746c705f67727063000100046f746c700008000001a2fd127b30000001a2fd127b30000001a2fd129086000200000442c7ed4100010142c7ed410000000000000000000001a2fd127b30000001a2fd129086000001a2fd12a54c000200000442c7fa9100010142c7fa910000000000000000000001a2fd127b30000001a2fd12a54c000001a2fd12ba98000200000442c7ea1200010142c7ea120000000000000000000001a2fd127b30000001a2fd12ba98000001a2fd12cfa5000200000442c8023400010142c802340000000000000000000001a2fd12da2e000001a2fd12da2e000001a2fd12eead0002000004411e911a00010142c7bbb20000000000000000000001a2fd12da2e000001a2fd12eead000001a2fd1303110002000004411f582100010142c7f2470000000000000000000001a2fd12da2e000001a2fd130311000001a2fd1317750002000004411f69bb00010142c8085d0000000000000000000001a2fd12da2e000001a2fd131775000001a2fd132be800020000044121fa3e00010142c82e04000000000000000018f94218ea660b0f18f9421dc9815f06000002000004406a20000000000000010140a058000000000000000000000000000000000000000000000001a2fd132be8000001a2fd12da2e', '\x', '\x', false, NULL);
INSERT INTO public.agent_flows (agent_id, version, expires_at, rates, errors, history, volume, balance, is_queued, queue_full_at) VALUES ('01a2fd12-7708-7ffe-b02e-4c331c9b1af2', 9, '2027-01-10 00:50:54.596+00', '\x0100020000096f746c705f67727063000100046f746c7000000200000442c7e34000010142c7e3400000000000000000', '\x01', '\x0100020000096f746c705f67727063000100046f746c700009000001a2fd127a91000001a2fd127a91000001a2fd128e32000200000442c7cd0e00010142c7cd0e0000000000000000000001a2fd127a91000001a2fd128e32000001a2fd12a341000200000442c82ffe00010142c82ffe0000000000000000000001a2fd127a91000001a2fd12a341000001a2fd12b841000200000442c7b2d500010142c7b2d50000000000000000000001a2fd127a91000001a2fd12b841000001a2fd12cd94000200000442c8035300010142c803530000000000000000000001a2fd127a91000001a2fd12cd94000001a2fd12e263000200000442c8210a00010142c8210a0000000000000000000001a2fd127a91000001a2fd12e263000001a2fd12f6dc000200000442c7f56d00010142c7f56d0000000000000000000001a2fd127a91000001a2fd12f6dc000001a2fd130b3d000200000442c8196600010142c819660000000000000000000001a2fd127a91000001a2fd130b3d000001a2fd131f94000200000442c7c2c100010142c7c2c10000000000000000000001a2fd127a91000001a2fd131f94000001a2fd133401000200000442c8039c00010142c8039c000000000000000018f942133682724d18f9421e451553c600000200000440b28c000000000000010140b28c000000000000000000000000000000000000000000000001a2fd133401000001a2fd127a91', '\x', '\x', false, NULL);
INSERT INTO public.agent_flows (agent_id, version, expires_at, rates, errors, history, volume, balance, is_queued, queue_full_at) VALUES ('01a2fd12-7716-7e77-94a2-18b8bbc86429', 9, '2027-01-10 00:50:55.109+00', '\x0100020000096f746c705f67727063000100046f746c7000000200000442c80d6d00010142c80d6d0000000000000000', '\x01', '\x0100020000096f746c705f67727063000100046f746c700009000001a2fd127cf6000001a2fd127cf6000001a2fd1290a3000200000442c7b8d900010142c7b8d90000000000000000000001a2fd127cf6000001a2fd1290a3000001a2fd12a567000200000442c8058700010142c805870000000000000000000001a2fd127cf6000001a2fd12a567000001a2fd12baa4000200000442c81d4200010142c81d420000000000000000000001a2fd127cf6000001a2fd12baa4000001a2fd12cfb5000200000442c7e26100010142c7e2610000000000000000000001a2fd127cf6000001a2fd12cfb5000001a2fd12e47e000200000442c7f72200010142c7f7220000000000000000000001a2fd127cf6000001a2fd12e47e000001a2fd12f8f1000200000442c8302e00010142c8302e0000000000000000000001a2fd127cf6000001a2fd12f8f1000001a2fd130d4f000200000442c7d40700010142c7d4070000000000000000000001a2fd127cf6000001a2fd130d4f000001a2fd1321b0000200000442c81cf400010142c81cf40000000000000000000001a2fd127cf6000001a2fd1321b0000001a2fd133614000200000442c7fde800010142c7fde8000000000000000018f942135b370eb018f9421e64bfb10500000200000440b284000000000000010140b284000000000000000000000000000000000000000000000001a2fd133614000001a2fd127cf6', '\x', '\x', false, NULL);

INSERT INTO public.agent_listing (agent_id, host_name, status, health, kind, version, fleet, config_sync, os_type, site_type, site_country, attribute_hashes, labels, search_text, config_proof, assignment_error, config_cause, health_cause, updater, update_cause, state, cause, starting_since, flow_cause, revoked) VALUES ('01a2fd12-7727-7dd4-a60d-21c9554401fc', 'edge-2', 'offline', 'unknown', 'collector', '0.149.0', 'edge', 'in_sync', 'linux', 'edge', '', '{-6789607487475345079,-3464438835854841289,-2381594460259613924,1908694250418169212,2683991594075160420,4198756750079462474,7002638910399786889}', '{}', '01a2fd12-7727-7dd4-a60d-21c9554401fcedge-20.149.00.149.0zürich: "süd"amd64edgeedge-2linuxotelcol-contrib', 'verified', '', '', '', 'none', '', 'offline', '', NULL, '', false);
INSERT INTO public.agent_listing (agent_id, host_name, status, health, kind, version, fleet, config_sync, os_type, site_type, site_country, attribute_hashes, labels, search_text, config_proof, assignment_error, config_cause, health_cause, updater, update_cause, state, cause, starting_since, flow_cause, revoked) VALUES ('01a2fd12-76ed-7f92-acae-4e7aa576d143', 'offices-1', 'offline', 'unknown', 'collector', '0.149.0', 'offices', 'in_sync', 'linux', 'offices', '', '{-6789607487475345079,-3464438835854841289,-2381594460259613924,86758349340157225,317702539945944375,1908694250418169212,4198756750079462474}', '{}', '01a2fd12-76ed-7f92-acae-4e7aa576d143offices-10.149.00.149.0zürich: "süd"amd64linuxofficesoffices-1otelcol-contrib', 'verified', '', '', '', 'none', '', 'offline', '', NULL, '', false);
INSERT INTO public.agent_listing (agent_id, host_name, status, health, kind, version, fleet, config_sync, os_type, site_type, site_country, attribute_hashes, labels, search_text, config_proof, assignment_error, config_cause, health_cause, updater, update_cause, state, cause, starting_since, flow_cause, revoked) VALUES ('01a2fd12-7708-7ffe-b02e-4c331c9b1af2', 'edge-1', 'offline', 'unknown', 'collector', '0.149.0', 'edge', 'drift', 'linux', 'edge', '', '{-6789607487475345079,-5467739001821352440,-3464438835854841289,-2381594460259613924,1908694250418169212,2683991594075160420,4198756750079462474}', '{}', '01a2fd12-7708-7ffe-b02e-4c331c9b1af2edge-10.149.00.149.0zürich: "süd"amd64edgeedge-1linuxotelcol-contrib', 'verified', '', '', '', 'none', '', 'offline', '', NULL, '', false);
INSERT INTO public.agent_listing (agent_id, host_name, status, health, kind, version, fleet, config_sync, os_type, site_type, site_country, attribute_hashes, labels, search_text, config_proof, assignment_error, config_cause, health_cause, updater, update_cause, state, cause, starting_since, flow_cause, revoked) VALUES ('01a2fd12-76db-71b2-a948-1c1906e52ffb', 'lab-1', 'offline', 'unknown', 'collector', '0.149.0', 'lab', 'failed', 'linux', 'lab', '', '{-6789607487475345079,-3464438835854841289,-2381594460259613924,1908694250418169212,3492577992547673755,4198756750079462474,6990565469078969680}', '{}', '01a2fd12-76db-71b2-a948-1c1906e52ffblab-10.149.00.149.0zürich: "süd"amd64lablab-1linuxotelcol-contrib', 'unknown', '', 'the test collector rejects this configuration', '', 'none', '', 'config_failed', 'the test collector rejects this configuration', NULL, '', false);
INSERT INTO public.agent_listing (agent_id, host_name, status, health, kind, version, fleet, config_sync, os_type, site_type, site_country, attribute_hashes, labels, search_text, config_proof, assignment_error, config_cause, health_cause, updater, update_cause, state, cause, starting_since, flow_cause, revoked) VALUES ('01a2fd12-76cb-7fa3-a4a1-6452d195b768', 'production-1', 'offline', 'unknown', 'collector', '0.149.0', 'production', 'in_sync', 'linux', 'production', '', '{-6789607487475345079,-3464438835854841289,-2381594460259613924,1745453430491122728,1908694250418169212,4198756750079462474,8192965542117071183}', '{}', '01a2fd12-76cb-7fa3-a4a1-6452d195b768production-10.149.00.149.0zürich: "süd"amd64linuxotelcol-contribproductionproduction-1', 'verified', '', '', '', 'none', '', 'offline', '', NULL, '', false);
INSERT INTO public.agent_listing (agent_id, host_name, status, health, kind, version, fleet, config_sync, os_type, site_type, site_country, attribute_hashes, labels, search_text, config_proof, assignment_error, config_cause, health_cause, updater, update_cause, state, cause, starting_since, flow_cause, revoked) VALUES ('01a2fd12-7758-72dd-8de3-9e55104367cb', 'returned-1', 'offline', 'unknown', 'collector', '0.149.0', 'staging', 'in_sync', 'linux', 'staging', '', '{-6789607487475345079,-3464438835854841289,-2381594460259613924,-778107125621396064,1908694250418169212,2540931027720809337,4198756750079462474}', '{}', '01a2fd12-7758-72dd-8de3-9e55104367cbreturned-10.149.00.149.0zürich: "süd"amd64linuxotelcol-contribreturned-1staging', 'verified', '', '', '', 'none', '', 'offline', '', NULL, '', false);
INSERT INTO public.agent_listing (agent_id, host_name, status, health, kind, version, fleet, config_sync, os_type, site_type, site_country, attribute_hashes, labels, search_text, config_proof, assignment_error, config_cause, health_cause, updater, update_cause, state, cause, starting_since, flow_cause, revoked) VALUES ('01a2fd12-774b-7052-b0ee-86bdb2de24c9', 'stolen-1', 'offline', 'unknown', 'collector', '0.149.0', 'staging', 'in_sync', 'linux', 'staging', '', '{-6789607487475345079,-5290144107996086480,-3464438835854841289,-2381594460259613924,-778107125621396064,1908694250418169212,4198756750079462474}', '{}', '01a2fd12-774b-7052-b0ee-86bdb2de24c9stolen-10.149.00.149.0zürich: "süd"amd64linuxotelcol-contribstagingstolen-1', 'verified', '', '', '', 'none', '', 'offline', '', NULL, '', false);
INSERT INTO public.agent_listing (agent_id, host_name, status, health, kind, version, fleet, config_sync, os_type, site_type, site_country, attribute_hashes, labels, search_text, config_proof, assignment_error, config_cause, health_cause, updater, update_cause, state, cause, starting_since, flow_cause, revoked) VALUES ('01a2fd12-7716-7e77-94a2-18b8bbc86429', 'stores-1', 'offline', 'unknown', 'collector', '0.149.0', 'stores', 'in_sync', 'linux', 'stores', '', '{-6789607487475345079,-3464438835854841289,-3406088341606884033,-2381594460259613924,1908694250418169212,4198756750079462474,5636696246327891193}', '{}', '01a2fd12-7716-7e77-94a2-18b8bbc86429stores-10.149.00.149.0zürich: "süd"amd64linuxotelcol-contribstoresstores-1', 'verified', '', '', '', 'none', '', 'offline', '', NULL, '', false);
INSERT INTO public.agent_listing (agent_id, host_name, status, health, kind, version, fleet, config_sync, os_type, site_type, site_country, attribute_hashes, labels, search_text, config_proof, assignment_error, config_cause, health_cause, updater, update_cause, state, cause, starting_since, flow_cause, revoked) VALUES ('01a2fd12-769e-7e26-a785-238a6fba961a', 'staging-1', 'offline', 'unknown', 'collector', '0.149.0', 'staging', 'in_sync', 'linux', 'staging', '', '{-6789607487475345079,-3464438835854841289,-2381594460259613924,-778107125621396064,36343591698880922,1908694250418169212,4198756750079462474}', '{}', '01a2fd12-769e-7e26-a785-238a6fba961astaging-10.149.00.149.0zürich: "süd"amd64linuxotelcol-contribstagingstaging-1', 'verified', '', '', '', 'none', '', 'offline', '', NULL, '', false);

INSERT INTO public.agent_tallies (subject, key, agents) VALUES ('components', '{lab,"exporter/otlp_grpc processor/batch receiver/otlp"}', 1);
INSERT INTO public.agent_tallies (subject, key, agents) VALUES ('platform', '{lab,0.149.0,linux,amd64}', 1);
INSERT INTO public.agent_tallies (subject, key, agents) VALUES ('components', '{offices,"exporter/otlp_grpc processor/batch receiver/otlp"}', 1);
INSERT INTO public.agent_tallies (subject, key, agents) VALUES ('platform', '{offices,0.149.0,linux,amd64}', 1);
INSERT INTO public.agent_tallies (subject, key, agents) VALUES ('components', '{production,"exporter/otlp_grpc processor/batch receiver/otlp"}', 1);
INSERT INTO public.agent_tallies (subject, key, agents) VALUES ('platform', '{production,0.149.0,linux,amd64}', 1);
INSERT INTO public.agent_tallies (subject, key, agents) VALUES ('components', '{stores,"exporter/otlp_grpc processor/probabilistic_sampler receiver/otlp"}', 1);
INSERT INTO public.agent_tallies (subject, key, agents) VALUES ('platform', '{stores,0.149.0,linux,amd64}', 1);
INSERT INTO public.agent_tallies (subject, key, agents) VALUES ('credential', '{token:01a2fd12-7645-758a-84bb-a3c31366d940}', 9);
INSERT INTO public.agent_tallies (subject, key, agents) VALUES ('components', '{staging,"exporter/otlp_grpc processor/batch receiver/otlp"}', 3);
INSERT INTO public.agent_tallies (subject, key, agents) VALUES ('platform', '{staging,0.149.0,linux,amd64}', 3);
INSERT INTO public.agent_tallies (subject, key, agents) VALUES ('components', '{edge,"exporter/otlp_grpc processor/probabilistic_sampler receiver/otlp"}', 2);
INSERT INTO public.agent_tallies (subject, key, agents) VALUES ('platform', '{edge,0.149.0,linux,amd64}', 2);

INSERT INTO public.agents (id, kind, identifying, non_identifying, token_labels, labels, capabilities, host_name, service_name, version, version_major, version_minor, version_patch, os_type, credential, online, replica, transport, remote_address, connected_at, disconnected_at, disconnect_cause, last_seen_at, healthy, health, health_at, effective_config_hash, effective_config_at, components_hash, remote_config_hash, remote_config_status, remote_config_error, remote_config_at, fleet_name, assigned_config_hash, desired_config_hash, failed_config_hash, target_version, assignment_error, assigned_at, created_at, updated_at, components_reported, linked_collector, package_statuses, packages_hash, restart_requested_at, resync_requested_at, conflict_at, conflict_count, conflict_reason, config_proof, config_proof_offer, config_proof_report, config_proof_paths, link_refusal, failures_count_from, desired_fleet, connection_id, disconnect_reason, packages_at, config_cause, health_cause, update_state, failed_config_error, failed_config_at, fault_at, fault_cause, long_gap_ended_at, process_changed_at, restarted_at, short_runs, bridged_versions, temporary_change, offer_restored_at, resume_connection, resume_sequence, resume_fingerprint) VALUES ('01a2fd12-7727-7dd4-a60d-21c9554401fc', 'collector', '{"service.name": "otelcol-contrib", "service.version": "0.149.0"}', '{"os.type": "linux", "host.arch": "amd64", "host.name": "edge-2", "site.name": "Zürich: \"Süd\"", "site.type": "edge"}', '{}', '{}', 6151, 'edge-2', 'otelcol-contrib', '0.149.0', 0, 149, 0, 'linux', 'token:01a2fd12-771c-7107-92ac-be40687dedc4', false, 'replica-1', 'http', '127.0.0.1', '2027-01-10 00:49:36.527968+00', '2027-01-10 00:50:25.022979+00', 'replica_stopped', '2027-01-10 00:50:24.430699+00', true, '{"status": "StatusOK", "healthy": true, "startTime": "2027-01-10T00:50:00.890428175Z", "statusTime": "2027-01-10T00:50:00.890428175Z"}', '2027-01-10 00:50:00.881459+00', '18af029f5c48ab9e605e76a25a5b0b0e21426155e85456486f84bf67837bf4ea', '2027-01-10 00:50:00.881459+00', NULL, '18af029f5c48ab9e605e76a25a5b0b0e21426155e85456486f84bf67837bf4ea', 'applied', '', '2027-01-10 00:50:00.881459+00', 'edge', '18af029f5c48ab9e605e76a25a5b0b0e21426155e85456486f84bf67837bf4ea', '18af029f5c48ab9e605e76a25a5b0b0e21426155e85456486f84bf67837bf4ea', NULL, NULL, '', '2027-01-10 00:49:58.996015+00', '2027-01-10 00:49:36.527968+00', '2027-01-10 00:50:25.022979+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, '', 'verified', '18af029f5c48ab9e605e76a25a5b0b0e21426155e85456486f84bf67837bf4ea', '18af029f5c48ab9e605e76a25a5b0b0e21426155e85456486f84bf67837bf4ea', '{"rules": 2, "reason": "", "leftOut": [], "differences": []}', '', '2027-01-10 00:50:00.43203+00', 'edge', NULL, '', NULL, '', '', '', '', NULL, NULL, '', NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.agents (id, kind, identifying, non_identifying, token_labels, labels, capabilities, host_name, service_name, version, version_major, version_minor, version_patch, os_type, credential, online, replica, transport, remote_address, connected_at, disconnected_at, disconnect_cause, last_seen_at, healthy, health, health_at, effective_config_hash, effective_config_at, components_hash, remote_config_hash, remote_config_status, remote_config_error, remote_config_at, fleet_name, assigned_config_hash, desired_config_hash, failed_config_hash, target_version, assignment_error, assigned_at, created_at, updated_at, components_reported, linked_collector, package_statuses, packages_hash, restart_requested_at, resync_requested_at, conflict_at, conflict_count, conflict_reason, config_proof, config_proof_offer, config_proof_report, config_proof_paths, link_refusal, failures_count_from, desired_fleet, connection_id, disconnect_reason, packages_at, config_cause, health_cause, update_state, failed_config_error, failed_config_at, fault_at, fault_cause, long_gap_ended_at, process_changed_at, restarted_at, short_runs, bridged_versions, temporary_change, offer_restored_at, resume_connection, resume_sequence, resume_fingerprint) VALUES ('01a2fd12-76ed-7f92-acae-4e7aa576d143', 'collector', '{"service.name": "otelcol-contrib", "service.version": "0.149.0"}', '{"os.type": "linux", "host.arch": "amd64", "host.name": "offices-1", "site.name": "Zürich: \"Süd\"", "site.type": "offices"}', '{}', '{}', 6151, 'offices-1', 'otelcol-contrib', '0.149.0', 0, 149, 0, 'linux', 'token:01a2fd12-76de-7f9e-b666-e6905a62dfe8', false, 'replica-1', 'http', '127.0.0.1', '2027-01-10 00:49:36.670683+00', '2027-01-10 00:50:25.022979+00', 'replica_stopped', '2027-01-10 00:50:24.433048+00', true, '{"status": "StatusOK", "healthy": true, "startTime": "2027-01-10T00:49:47.360681504Z", "statusTime": "2027-01-10T00:49:47.360681504Z"}', '2027-01-10 00:49:47.349141+00', 'de67b52455e471f3bd07ef70aee8e1b522e2ed10807e0215bd926165fdc8865d', '2027-01-10 00:49:47.349141+00', NULL, 'de67b52455e471f3bd07ef70aee8e1b522e2ed10807e0215bd926165fdc8865d', 'applied', '', '2027-01-10 00:49:47.349141+00', 'offices', 'de67b52455e471f3bd07ef70aee8e1b522e2ed10807e0215bd926165fdc8865d', 'de67b52455e471f3bd07ef70aee8e1b522e2ed10807e0215bd926165fdc8865d', NULL, NULL, '', '2027-01-10 00:49:47.052194+00', '2027-01-10 00:49:36.670683+00', '2027-01-10 00:50:25.022979+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, '', 'verified', 'de67b52455e471f3bd07ef70aee8e1b522e2ed10807e0215bd926165fdc8865d', 'de67b52455e471f3bd07ef70aee8e1b522e2ed10807e0215bd926165fdc8865d', '{"rules": 2, "reason": "", "leftOut": [], "differences": []}', '', '2027-01-10 00:49:47.112492+00', 'offices', NULL, '', NULL, '', '', '', '', NULL, NULL, '', NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.agents (id, kind, identifying, non_identifying, token_labels, labels, capabilities, host_name, service_name, version, version_major, version_minor, version_patch, os_type, credential, online, replica, transport, remote_address, connected_at, disconnected_at, disconnect_cause, last_seen_at, healthy, health, health_at, effective_config_hash, effective_config_at, components_hash, remote_config_hash, remote_config_status, remote_config_error, remote_config_at, fleet_name, assigned_config_hash, desired_config_hash, failed_config_hash, target_version, assignment_error, assigned_at, created_at, updated_at, components_reported, linked_collector, package_statuses, packages_hash, restart_requested_at, resync_requested_at, conflict_at, conflict_count, conflict_reason, config_proof, config_proof_offer, config_proof_report, config_proof_paths, link_refusal, failures_count_from, desired_fleet, connection_id, disconnect_reason, packages_at, config_cause, health_cause, update_state, failed_config_error, failed_config_at, fault_at, fault_cause, long_gap_ended_at, process_changed_at, restarted_at, short_runs, bridged_versions, temporary_change, offer_restored_at, resume_connection, resume_sequence, resume_fingerprint) VALUES ('01a2fd12-76cb-7fa3-a4a1-6452d195b768', 'collector', '{"service.name": "otelcol-contrib", "service.version": "0.149.0"}', '{"os.type": "linux", "host.arch": "amd64", "host.name": "production-1", "site.name": "Zürich: \"Süd\"", "site.type": "production"}', '{}', '{}', 6151, 'production-1', 'otelcol-contrib', '0.149.0', 0, 149, 0, 'linux', 'token:01a2fd12-76b0-7178-ae79-afae406cf3c8', false, 'replica-1', 'http', '127.0.0.1', '2027-01-10 00:49:36.737716+00', '2027-01-10 00:50:25.022979+00', 'replica_stopped', '2027-01-10 00:50:24.434337+00', true, '{"status": "StatusOK", "healthy": true, "startTime": "2027-01-10T00:49:56.596828701Z", "statusTime": "2027-01-10T00:49:56.596828701Z"}', '2027-01-10 00:49:56.585265+00', '4ba45470c0af367a4533fba1483b201b72968af061288084ccafa860cce3004c', '2027-01-10 00:49:56.585265+00', NULL, '4ba45470c0af367a4533fba1483b201b72968af061288084ccafa860cce3004c', 'applied', '', '2027-01-10 00:49:56.585265+00', 'production', '4ba45470c0af367a4533fba1483b201b72968af061288084ccafa860cce3004c', '4ba45470c0af367a4533fba1483b201b72968af061288084ccafa860cce3004c', NULL, NULL, '', '2027-01-10 00:49:56.134069+00', '2027-01-10 00:49:36.737716+00', '2027-01-10 00:50:25.022979+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, '', 'verified', '4ba45470c0af367a4533fba1483b201b72968af061288084ccafa860cce3004c', '4ba45470c0af367a4533fba1483b201b72968af061288084ccafa860cce3004c', '{"rules": 2, "reason": "", "leftOut": [], "differences": []}', '', '2027-01-10 00:49:56.20163+00', 'production', NULL, '', NULL, '', '', '', '', NULL, NULL, '', NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.agents (id, kind, identifying, non_identifying, token_labels, labels, capabilities, host_name, service_name, version, version_major, version_minor, version_patch, os_type, credential, online, replica, transport, remote_address, connected_at, disconnected_at, disconnect_cause, last_seen_at, healthy, health, health_at, effective_config_hash, effective_config_at, components_hash, remote_config_hash, remote_config_status, remote_config_error, remote_config_at, fleet_name, assigned_config_hash, desired_config_hash, failed_config_hash, target_version, assignment_error, assigned_at, created_at, updated_at, components_reported, linked_collector, package_statuses, packages_hash, restart_requested_at, resync_requested_at, conflict_at, conflict_count, conflict_reason, config_proof, config_proof_offer, config_proof_report, config_proof_paths, link_refusal, failures_count_from, desired_fleet, connection_id, disconnect_reason, packages_at, config_cause, health_cause, update_state, failed_config_error, failed_config_at, fault_at, fault_cause, long_gap_ended_at, process_changed_at, restarted_at, short_runs, bridged_versions, temporary_change, offer_restored_at, resume_connection, resume_sequence, resume_fingerprint) VALUES ('01a2fd12-7758-72dd-8de3-9e55104367cb', 'collector', '{"service.name": "otelcol-contrib", "service.version": "0.149.0"}', '{"os.type": "linux", "host.arch": "amd64", "host.name": "returned-1", "site.name": "Zürich: \"Süd\"", "site.type": "staging"}', '{}', '{}', 6151, 'returned-1', 'otelcol-contrib', '0.149.0', 0, 149, 0, 'linux', 'token:01a2fd12-7751-7eed-a37c-7a3004bc2d47', false, 'replica-1', 'http', '127.0.0.1', '2027-01-10 00:49:36.865099+00', '2027-01-10 00:50:25.022979+00', 'replica_stopped', '2027-01-10 00:50:24.436202+00', true, '{"status": "StatusOK", "healthy": true, "startTime": "2027-01-10T00:49:52.219110662Z", "statusTime": "2027-01-10T00:49:52.219110662Z"}', '2027-01-10 00:49:52.207287+00', '57c7348c016f4fce4b9a8eac11029ea7823007f5033f26236cbfcdfe914a6f6d', '2027-01-10 00:49:52.207287+00', NULL, '57c7348c016f4fce4b9a8eac11029ea7823007f5033f26236cbfcdfe914a6f6d', 'applied', '', '2027-01-10 00:49:52.207287+00', 'staging', '57c7348c016f4fce4b9a8eac11029ea7823007f5033f26236cbfcdfe914a6f6d', '57c7348c016f4fce4b9a8eac11029ea7823007f5033f26236cbfcdfe914a6f6d', NULL, NULL, '', '2027-01-10 00:49:51.82857+00', '2027-01-10 00:49:36.865099+00', '2027-01-10 00:50:25.022979+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, '', 'verified', '57c7348c016f4fce4b9a8eac11029ea7823007f5033f26236cbfcdfe914a6f6d', '57c7348c016f4fce4b9a8eac11029ea7823007f5033f26236cbfcdfe914a6f6d', '{"rules": 2, "reason": "", "leftOut": [], "differences": []}', '', '2027-01-10 00:49:52.028204+00', 'staging', NULL, '', NULL, '', '', '', '', NULL, NULL, '', NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.agents (id, kind, identifying, non_identifying, token_labels, labels, capabilities, host_name, service_name, version, version_major, version_minor, version_patch, os_type, credential, online, replica, transport, remote_address, connected_at, disconnected_at, disconnect_cause, last_seen_at, healthy, health, health_at, effective_config_hash, effective_config_at, components_hash, remote_config_hash, remote_config_status, remote_config_error, remote_config_at, fleet_name, assigned_config_hash, desired_config_hash, failed_config_hash, target_version, assignment_error, assigned_at, created_at, updated_at, components_reported, linked_collector, package_statuses, packages_hash, restart_requested_at, resync_requested_at, conflict_at, conflict_count, conflict_reason, config_proof, config_proof_offer, config_proof_report, config_proof_paths, link_refusal, failures_count_from, desired_fleet, connection_id, disconnect_reason, packages_at, config_cause, health_cause, update_state, failed_config_error, failed_config_at, fault_at, fault_cause, long_gap_ended_at, process_changed_at, restarted_at, short_runs, bridged_versions, temporary_change, offer_restored_at, resume_connection, resume_sequence, resume_fingerprint) VALUES ('01a2fd12-774b-7052-b0ee-86bdb2de24c9', 'collector', '{"service.name": "otelcol-contrib", "service.version": "0.149.0"}', '{"os.type": "linux", "host.arch": "amd64", "host.name": "stolen-1", "site.name": "Zürich: \"Süd\"", "site.type": "staging"}', '{}', '{}', 6151, 'stolen-1', 'otelcol-contrib', '0.149.0', 0, 149, 0, 'linux', 'token:01a2fd12-7743-73ef-9688-ba1dbd5aa3f6', false, 'replica-1', 'http', '127.0.0.1', '2027-01-10 00:49:36.952815+00', '2027-01-10 00:50:25.022979+00', 'replica_stopped', '2027-01-10 00:50:24.438222+00', true, '{"status": "StatusOK", "healthy": true, "startTime": "2027-01-10T00:49:52.249398729Z", "statusTime": "2027-01-10T00:49:52.249398729Z"}', '2027-01-10 00:49:52.237806+00', '57c7348c016f4fce4b9a8eac11029ea7823007f5033f26236cbfcdfe914a6f6d', '2027-01-10 00:49:52.237806+00', NULL, '57c7348c016f4fce4b9a8eac11029ea7823007f5033f26236cbfcdfe914a6f6d', 'applied', '', '2027-01-10 00:49:52.237806+00', 'staging', '57c7348c016f4fce4b9a8eac11029ea7823007f5033f26236cbfcdfe914a6f6d', '57c7348c016f4fce4b9a8eac11029ea7823007f5033f26236cbfcdfe914a6f6d', NULL, NULL, '', '2027-01-10 00:49:51.82857+00', '2027-01-10 00:49:36.952815+00', '2027-01-10 00:50:25.022979+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, '', 'verified', '57c7348c016f4fce4b9a8eac11029ea7823007f5033f26236cbfcdfe914a6f6d', '57c7348c016f4fce4b9a8eac11029ea7823007f5033f26236cbfcdfe914a6f6d', '{"rules": 2, "reason": "", "leftOut": [], "differences": []}', '', '2027-01-10 00:49:52.028204+00', 'staging', NULL, '', NULL, '', '', '', '', NULL, NULL, '', NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.agents (id, kind, identifying, non_identifying, token_labels, labels, capabilities, host_name, service_name, version, version_major, version_minor, version_patch, os_type, credential, online, replica, transport, remote_address, connected_at, disconnected_at, disconnect_cause, last_seen_at, healthy, health, health_at, effective_config_hash, effective_config_at, components_hash, remote_config_hash, remote_config_status, remote_config_error, remote_config_at, fleet_name, assigned_config_hash, desired_config_hash, failed_config_hash, target_version, assignment_error, assigned_at, created_at, updated_at, components_reported, linked_collector, package_statuses, packages_hash, restart_requested_at, resync_requested_at, conflict_at, conflict_count, conflict_reason, config_proof, config_proof_offer, config_proof_report, config_proof_paths, link_refusal, failures_count_from, desired_fleet, connection_id, disconnect_reason, packages_at, config_cause, health_cause, update_state, failed_config_error, failed_config_at, fault_at, fault_cause, long_gap_ended_at, process_changed_at, restarted_at, short_runs, bridged_versions, temporary_change, offer_restored_at, resume_connection, resume_sequence, resume_fingerprint) VALUES ('01a2fd12-7716-7e77-94a2-18b8bbc86429', 'collector', '{"service.name": "otelcol-contrib", "service.version": "0.149.0"}', '{"os.type": "linux", "host.arch": "amd64", "host.name": "stores-1", "site.name": "Zürich: \"Süd\"", "site.type": "stores"}', '{}', '{}', 6151, 'stores-1', 'otelcol-contrib', '0.149.0', 0, 149, 0, 'linux', 'token:01a2fd12-770b-70a3-a67b-3391c969c841', false, 'replica-1', 'http', '127.0.0.1', '2027-01-10 00:49:36.987089+00', '2027-01-10 00:50:25.022979+00', 'replica_stopped', '2027-01-10 00:50:24.439201+00', true, '{"status": "StatusOK", "healthy": true, "startTime": "2027-01-10T00:49:37.013370544Z", "statusTime": "2027-01-10T00:49:37.013370544Z"}', '2027-01-10 00:49:37.021376+00', 'dfa1ef2db3d53739e366c85853eb244d31e2e9a33dc53128782358e0fc705003', '2027-01-10 00:49:37.021376+00', NULL, 'dfa1ef2db3d53739e366c85853eb244d31e2e9a33dc53128782358e0fc705003', 'applied', '', '2027-01-10 00:49:37.021376+00', 'stores', 'dfa1ef2db3d53739e366c85853eb244d31e2e9a33dc53128782358e0fc705003', 'dfa1ef2db3d53739e366c85853eb244d31e2e9a33dc53128782358e0fc705003', NULL, NULL, '', '2027-01-10 00:49:36.997379+00', '2027-01-10 00:49:36.987089+00', '2027-01-10 00:50:25.022979+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, '', 'verified', 'dfa1ef2db3d53739e366c85853eb244d31e2e9a33dc53128782358e0fc705003', 'dfa1ef2db3d53739e366c85853eb244d31e2e9a33dc53128782358e0fc705003', '{"rules": 2, "reason": "", "leftOut": [], "differences": []}', '', '2027-01-10 00:49:36.997379+00', 'stores', NULL, '', NULL, '', '', '', '', NULL, NULL, '', NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.agents (id, kind, identifying, non_identifying, token_labels, labels, capabilities, host_name, service_name, version, version_major, version_minor, version_patch, os_type, credential, online, replica, transport, remote_address, connected_at, disconnected_at, disconnect_cause, last_seen_at, healthy, health, health_at, effective_config_hash, effective_config_at, components_hash, remote_config_hash, remote_config_status, remote_config_error, remote_config_at, fleet_name, assigned_config_hash, desired_config_hash, failed_config_hash, target_version, assignment_error, assigned_at, created_at, updated_at, components_reported, linked_collector, package_statuses, packages_hash, restart_requested_at, resync_requested_at, conflict_at, conflict_count, conflict_reason, config_proof, config_proof_offer, config_proof_report, config_proof_paths, link_refusal, failures_count_from, desired_fleet, connection_id, disconnect_reason, packages_at, config_cause, health_cause, update_state, failed_config_error, failed_config_at, fault_at, fault_cause, long_gap_ended_at, process_changed_at, restarted_at, short_runs, bridged_versions, temporary_change, offer_restored_at, resume_connection, resume_sequence, resume_fingerprint) VALUES ('01a2fd12-7708-7ffe-b02e-4c331c9b1af2', 'collector', '{"service.name": "otelcol-contrib", "service.version": "0.149.0"}', '{"os.type": "linux", "host.arch": "amd64", "host.name": "edge-1", "site.name": "Zürich: \"Süd\"", "site.type": "edge"}', '{}', '{}', 6151, 'edge-1', 'otelcol-contrib', '0.149.0', 0, 149, 0, 'linux', 'token:01a2fd12-76f7-7db4-b2b4-a3d24032b82b', false, 'replica-1', 'http', '127.0.0.1', '2027-01-10 00:49:36.029337+00', '2027-01-10 00:50:25.022979+00', 'replica_stopped', '2027-01-10 00:50:24.429239+00', true, '{"status": "StatusOK", "healthy": true, "startTime": "2027-01-10T00:49:36.397554253Z", "statusTime": "2027-01-10T00:49:36.397554253Z"}', '2027-01-10 00:49:36.449317+00', 'dfa1ef2db3d53739e366c85853eb244d31e2e9a33dc53128782358e0fc705003', '2027-01-10 00:49:36.449317+00', NULL, 'dfa1ef2db3d53739e366c85853eb244d31e2e9a33dc53128782358e0fc705003', 'applied', '', '2027-01-10 00:49:36.449317+00', 'edge', '18af029f5c48ab9e605e76a25a5b0b0e21426155e85456486f84bf67837bf4ea', 'dfa1ef2db3d53739e366c85853eb244d31e2e9a33dc53128782358e0fc705003', NULL, NULL, '', '2027-01-10 00:49:58.996015+00', '2027-01-10 00:49:36.029337+00', '2027-01-10 00:50:25.022979+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, '', 'verified', 'dfa1ef2db3d53739e366c85853eb244d31e2e9a33dc53128782358e0fc705003', 'dfa1ef2db3d53739e366c85853eb244d31e2e9a33dc53128782358e0fc705003', '{"rules": 2, "reason": "", "leftOut": [], "differences": []}', '', '2027-01-10 00:49:36.261656+00', 'edge', NULL, '', NULL, '', '', '', '', NULL, NULL, '', NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.agents (id, kind, identifying, non_identifying, token_labels, labels, capabilities, host_name, service_name, version, version_major, version_minor, version_patch, os_type, credential, online, replica, transport, remote_address, connected_at, disconnected_at, disconnect_cause, last_seen_at, healthy, health, health_at, effective_config_hash, effective_config_at, components_hash, remote_config_hash, remote_config_status, remote_config_error, remote_config_at, fleet_name, assigned_config_hash, desired_config_hash, failed_config_hash, target_version, assignment_error, assigned_at, created_at, updated_at, components_reported, linked_collector, package_statuses, packages_hash, restart_requested_at, resync_requested_at, conflict_at, conflict_count, conflict_reason, config_proof, config_proof_offer, config_proof_report, config_proof_paths, link_refusal, failures_count_from, desired_fleet, connection_id, disconnect_reason, packages_at, config_cause, health_cause, update_state, failed_config_error, failed_config_at, fault_at, fault_cause, long_gap_ended_at, process_changed_at, restarted_at, short_runs, bridged_versions, temporary_change, offer_restored_at, resume_connection, resume_sequence, resume_fingerprint) VALUES ('01a2fd12-76db-71b2-a948-1c1906e52ffb', 'collector', '{"service.name": "otelcol-contrib", "service.version": "0.149.0"}', '{"os.type": "linux", "host.arch": "amd64", "host.name": "lab-1", "site.name": "Zürich: \"Süd\"", "site.type": "lab"}', '{}', '{}', 6151, 'lab-1', 'otelcol-contrib', '0.149.0', 0, 149, 0, 'linux', 'token:01a2fd12-76d3-78b9-86a5-d5e1bf2ea097', false, 'replica-1', 'http', '127.0.0.1', '2027-01-10 00:49:36.605416+00', '2027-01-10 00:50:25.022979+00', 'replica_stopped', '2027-01-10 00:50:24.432049+00', true, '{"status": "StatusOK", "healthy": true, "startTime": "2027-01-10T00:49:38.350960779Z", "statusTime": "2027-01-10T00:49:38.350960779Z"}', '2027-01-10 00:49:38.354888+00', 'de67b52455e471f3bd07ef70aee8e1b522e2ed10807e0215bd926165fdc8865d', '2027-01-10 00:49:38.354888+00', NULL, 'db2b53f96ba9b201986efa8dbc753dfe6c050c09a045ff186932100867572661', 'failed', 'the test collector rejects this configuration', '2027-01-10 00:49:50.06215+00', 'lab', 'db2b53f96ba9b201986efa8dbc753dfe6c050c09a045ff186932100867572661', 'db2b53f96ba9b201986efa8dbc753dfe6c050c09a045ff186932100867572661', 'db2b53f96ba9b201986efa8dbc753dfe6c050c09a045ff186932100867572661', NULL, '', '2027-01-10 00:49:49.724721+00', '2027-01-10 00:49:36.605416+00', '2027-01-10 00:50:25.022979+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, '', 'verified', 'de67b52455e471f3bd07ef70aee8e1b522e2ed10807e0215bd926165fdc8865d', 'de67b52455e471f3bd07ef70aee8e1b522e2ed10807e0215bd926165fdc8865d', '{"rules": 2, "reason": "", "leftOut": [], "differences": []}', '', '2027-01-10 00:49:49.889521+00', 'lab', NULL, '', NULL, 'the test collector rejects this configuration', '', '', 'the test collector rejects this configuration', '2027-01-10 00:49:50.06215+00', NULL, '', NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.agents (id, kind, identifying, non_identifying, token_labels, labels, capabilities, host_name, service_name, version, version_major, version_minor, version_patch, os_type, credential, online, replica, transport, remote_address, connected_at, disconnected_at, disconnect_cause, last_seen_at, healthy, health, health_at, effective_config_hash, effective_config_at, components_hash, remote_config_hash, remote_config_status, remote_config_error, remote_config_at, fleet_name, assigned_config_hash, desired_config_hash, failed_config_hash, target_version, assignment_error, assigned_at, created_at, updated_at, components_reported, linked_collector, package_statuses, packages_hash, restart_requested_at, resync_requested_at, conflict_at, conflict_count, conflict_reason, config_proof, config_proof_offer, config_proof_report, config_proof_paths, link_refusal, failures_count_from, desired_fleet, connection_id, disconnect_reason, packages_at, config_cause, health_cause, update_state, failed_config_error, failed_config_at, fault_at, fault_cause, long_gap_ended_at, process_changed_at, restarted_at, short_runs, bridged_versions, temporary_change, offer_restored_at, resume_connection, resume_sequence, resume_fingerprint) VALUES ('01a2fd12-769e-7e26-a785-238a6fba961a', 'collector', '{"service.name": "otelcol-contrib", "service.version": "0.149.0"}', '{"os.type": "linux", "host.arch": "amd64", "host.name": "staging-1", "site.name": "Zürich: \"Süd\"", "site.type": "staging"}', '{}', '{}', 6151, 'staging-1', 'otelcol-contrib', '0.149.0', 0, 149, 0, 'linux', 'token:01a2fd12-768c-7d43-888b-f36d9ade8312', false, 'replica-1', 'http', '127.0.0.1', '2027-01-10 00:49:36.908361+00', '2027-01-10 00:50:25.022979+00', 'replica_stopped', '2027-01-10 00:50:24.4374+00', true, '{"status": "StatusOK", "healthy": true, "startTime": "2027-01-10T00:49:52.235280415Z", "statusTime": "2027-01-10T00:49:52.235280415Z"}', '2027-01-10 00:49:52.223704+00', '57c7348c016f4fce4b9a8eac11029ea7823007f5033f26236cbfcdfe914a6f6d', '2027-01-10 00:49:52.223704+00', NULL, '57c7348c016f4fce4b9a8eac11029ea7823007f5033f26236cbfcdfe914a6f6d', 'applied', '', '2027-01-10 00:49:52.223704+00', 'staging', '57c7348c016f4fce4b9a8eac11029ea7823007f5033f26236cbfcdfe914a6f6d', '57c7348c016f4fce4b9a8eac11029ea7823007f5033f26236cbfcdfe914a6f6d', NULL, NULL, '', '2027-01-10 00:49:51.82857+00', '2027-01-10 00:49:36.908361+00', '2027-01-10 00:50:25.022979+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, '', 'verified', '57c7348c016f4fce4b9a8eac11029ea7823007f5033f26236cbfcdfe914a6f6d', '57c7348c016f4fce4b9a8eac11029ea7823007f5033f26236cbfcdfe914a6f6d', '{"rules": 2, "reason": "", "leftOut": [], "differences": []}', '', '2027-01-10 00:49:52.028204+00', 'staging', NULL, '', NULL, '', '', '', '', NULL, NULL, '', NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL);

INSERT INTO public.api_tokens (id, token_hash, prefix, name, role, created_by, created_at, expires_at, revoked_at, last_used_at, fleets) VALUES ('01a2fd12-6cdd-7966-a2a2-f333bc8af905', 'd2f86f40a49fbb7eff30525cded524ef0d9c056deea00c998df060355a43019f', 'myra_testte', 'bootstrap admin', 'admin', 'system', '2027-01-10 00:49:32.893212+00', NULL, NULL, '2027-01-10 00:50:24.99661+00', NULL);

INSERT INTO public.audit_chain (only_row, head_position, head_hash, anchor_position, anchor_hash, written_by, timeline) VALUES (true, 27, '\x5067238ee9e2a234dbeff0ba13f57e5485fca5b7c9fda243accb6fd0364474f6', 0, '\x', '3472', '00000001');

INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (1, '2027-01-10 00:49:35.188+00', 'system', 'gitops.apply', 'revision', 'e94b410ade6e7542d309ed1139307e5f19cefe1e035bcd62e87d6fe366b8b02e', 'success', '{"changedObjects": 10}', '', '', 1, '\x4f7d5ea97b9111c64fc3cbe413af7e213bb3170f757b7e32880d5a985107c7b2');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (2, '2027-01-10 00:49:35.301+00', 'token:01a2fd12-6cdd-7966-a2a2-f333bc8af905', 'enrollment_token.create', 'enrollment_token', '01a2fd12-7645-758a-84bb-a3c31366d940', 'success', '{"name": "test", "prefix": "myre_JxDmgT"}', '01a2fd12-7638-73a7-adb8-c243fff8b504', '127.0.0.1', 2, '\x8e9a3a62b3151d2b28d32199865cf45839f5fd03068a0412540cad3764d57d8a');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (3, '2027-01-10 00:49:35.372+00', 'token:01a2fd12-7645-758a-84bb-a3c31366d940', 'host_credential.issue', 'host_credential', '01a2fd12-768c-7d43-888b-f36d9ade8312', 'success', '{"hostName": "staging-1", "enrollmentToken": "01a2fd12-7645-758a-84bb-a3c31366d940"}', '01a2fd12-766f-7a8f-b086-e485c557e1bf', '127.0.0.1', 3, '\xa53446ec1335ab7d136d5089a31317cb91904c14ea42f972e87c1c6376151c21');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (4, '2027-01-10 00:49:35.408+00', 'token:01a2fd12-7645-758a-84bb-a3c31366d940', 'host_credential.issue', 'host_credential', '01a2fd12-76b0-7178-ae79-afae406cf3c8', 'success', '{"hostName": "production-1", "enrollmentToken": "01a2fd12-7645-758a-84bb-a3c31366d940"}', '01a2fd12-76a8-71a4-817e-832859108f97', '127.0.0.1', 4, '\x2b4ead97e782eca6bdb0b570918333b541a318739d05f06926f0d482ffa029a5');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (5, '2027-01-10 00:49:35.443+00', 'token:01a2fd12-7645-758a-84bb-a3c31366d940', 'host_credential.issue', 'host_credential', '01a2fd12-76d3-78b9-86a5-d5e1bf2ea097', 'success', '{"hostName": "lab-1", "enrollmentToken": "01a2fd12-7645-758a-84bb-a3c31366d940"}', '01a2fd12-76cc-74fe-a894-c00b07d34a1b', '127.0.0.1', 5, '\x1d8130e1980be036a6090bcb8198b2543d0fdf33d3413e73a6eccb60d9f29131');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (6, '2027-01-10 00:49:35.454+00', 'token:01a2fd12-7645-758a-84bb-a3c31366d940', 'host_credential.issue', 'host_credential', '01a2fd12-76de-7f9e-b666-e6905a62dfe8', 'success', '{"hostName": "offices-1", "enrollmentToken": "01a2fd12-7645-758a-84bb-a3c31366d940"}', '01a2fd12-76dd-76d3-aace-3a03126296f6', '127.0.0.1', 6, '\x484a6859aba31fd1b26c5d1bf2e633fc0318313592a41dab0437c26bab5b4a0e');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (7, '2027-01-10 00:49:35.479+00', 'token:01a2fd12-7645-758a-84bb-a3c31366d940', 'host_credential.issue', 'host_credential', '01a2fd12-76f7-7db4-b2b4-a3d24032b82b', 'success', '{"hostName": "edge-1", "enrollmentToken": "01a2fd12-7645-758a-84bb-a3c31366d940"}', '01a2fd12-76f3-75dd-9492-3cb3c801f0d4', '127.0.0.1', 7, '\xf02ce04c9db8d1b0edd4198a271cddb40f44b3f44ca2a240645282a7a88a0f58');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (8, '2027-01-10 00:49:35.499+00', 'token:01a2fd12-7645-758a-84bb-a3c31366d940', 'host_credential.issue', 'host_credential', '01a2fd12-770b-70a3-a67b-3391c969c841', 'success', '{"hostName": "stores-1", "enrollmentToken": "01a2fd12-7645-758a-84bb-a3c31366d940"}', '01a2fd12-7709-7c24-b82d-c604acad660e', '127.0.0.1', 8, '\xff4bd055d1363d3e4da2eb77f4cc718ffa9f0478bba3815cb3d842ca79668e86');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (9, '2027-01-10 00:49:35.516+00', 'token:01a2fd12-7645-758a-84bb-a3c31366d940', 'host_credential.issue', 'host_credential', '01a2fd12-771c-7107-92ac-be40687dedc4', 'success', '{"hostName": "edge-2", "enrollmentToken": "01a2fd12-7645-758a-84bb-a3c31366d940"}', '01a2fd12-771a-7336-8a59-6d4effa5160e', '127.0.0.1', 9, '\xb419c62461f1719d9e02d83e45029d5c9ffd92aea76911fff9f6196ea684938f');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (10, '2027-01-10 00:49:35.536+00', 'token:01a2fd12-7645-758a-84bb-a3c31366d940', 'host_credential.issue', 'host_credential', '01a2fd12-7730-7bed-a13f-ebaf50abe3e3', 'success', '{"hostName": "retired-1", "enrollmentToken": "01a2fd12-7645-758a-84bb-a3c31366d940"}', '01a2fd12-772b-7e0f-9114-984ea0c60fba', '127.0.0.1', 10, '\xda580c592ffa1f355fe47c4ece89b16efd40b36f7f2ed38fad4b218199c08f9f');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (11, '2027-01-10 00:49:35.555+00', 'token:01a2fd12-7645-758a-84bb-a3c31366d940', 'host_credential.issue', 'host_credential', '01a2fd12-7743-73ef-9688-ba1dbd5aa3f6', 'success', '{"hostName": "stolen-1", "enrollmentToken": "01a2fd12-7645-758a-84bb-a3c31366d940"}', '01a2fd12-773f-79c7-8e94-71d7aa681617', '127.0.0.1', 11, '\x2d5ed42eb6df768fd74b7d982e6bb7371f24f016175708aaf2cd8177ec7ed415');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (12, '2027-01-10 00:49:35.569+00', 'token:01a2fd12-7645-758a-84bb-a3c31366d940', 'host_credential.issue', 'host_credential', '01a2fd12-7751-7eed-a37c-7a3004bc2d47', 'success', '{"hostName": "returned-1", "enrollmentToken": "01a2fd12-7645-758a-84bb-a3c31366d940"}', '01a2fd12-774d-7d9d-977a-2aa00a4bae6d', '127.0.0.1', 12, '\x777ce44c8ce33b17a8c6de5f6f4f93229370c778655b6b47fdffa11d3b8ec390');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (13, '2027-01-10 00:49:37.041+00', 'token:01a2fd12-6cdd-7966-a2a2-f333bc8af905', 'enrollment_token.create', 'enrollment_token', '01a2fd12-7d11-7ec5-a8df-3865120d62d0', 'success', '{"name": "spare", "prefix": "myre_IjQNHm"}', '01a2fd12-7d0f-788d-8ed1-2824d61d6939', '127.0.0.1', 13, '\x72238cf61c2beab239560bb9a9b3103c97350a22dc510aa37f1952b11e696ea9');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (14, '2027-01-10 00:49:37.056+00', 'token:01a2fd12-6cdd-7966-a2a2-f333bc8af905', 'agent.decommission', 'agent', '01a2fd12-773e-7cab-9d75-2e5b33be5dff', 'success', '{"fleet": "staging", "reason": "test", "hostname": "retired-1"}', '01a2fd12-7d1a-736c-8761-01c8bdf5c300', '127.0.0.1', 14, '\xafc105f2f41254e80337c7e613bb2be175ea71cbbeb47be5e658f21e699c0e34');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (15, '2027-01-10 00:49:37.434+00', 'system', 'gitops.apply', 'revision', 'ef3590a271a2e7995da72b1365317f43a8f35b38e9354284f2f0c26c9909915d', 'success', '{"changedObjects": 2}', '', '', 15, '\xad3b53c6ff7be61349cd7907fce8801f49c8611f0745db6c31bd337ae757d100');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (16, '2027-01-10 00:49:38.085+00', 'gitops', 'rollout.create', 'rollout', '01a2fd12-80cd-72bf-866c-3b175487abaf', 'success', '{"kind": "config", "fleet": "lab", "toRef": "ef3590a271a2e7995da72b1365317f43a8f35b38e9354284f2f0c26c9909915d", "origin": "gitops", "targets": 1}', '', '', 16, '\x13f1792f561fff8ce34f3899e473d0cb41a8a8c9020dbabdd65799c1f0adbda5');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (17, '2027-01-10 00:49:47.014+00', 'gitops', 'fleet.promote', 'fleet', 'offices', 'success', '{"to": "ef3590a271a2e7995da72b1365317f43a8f35b38e9354284f2f0c26c9909915d", "from": "e94b410ade6e7542d309ed1139307e5f19cefe1e035bcd62e87d6fe366b8b02e", "reason": "soaked for 5s in lab"}', '', '', 17, '\x320152dfae6f19862ef149fb9f83516d6109e5f82528133593ea98357ec9f79b');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (18, '2027-01-10 00:49:47.086+00', 'gitops', 'rollout.create', 'rollout', '01a2fd12-a443-743e-9511-c6940133a359', 'success', '{"kind": "config", "fleet": "offices", "toRef": "ef3590a271a2e7995da72b1365317f43a8f35b38e9354284f2f0c26c9909915d", "origin": "gitops", "targets": 1}', '', '', 18, '\xf7e2f4b15c435f4ca9ff388224e89646713230a2f4aa8fe17d70a17b186fa228');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (19, '2027-01-10 00:49:49.69+00', 'system', 'gitops.apply', 'revision', '5dca619f3aac6b247a62d87c6bf3bb801c43815eaca5e89fecf2099348a0ef27', 'success', '{"changedObjects": 2}', '', '', 19, '\xa003aa213755b0ca09265924e265e8339d5952ed4e9435bbb345b73ddf143b99');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (20, '2027-01-10 00:49:49.858+00', 'gitops', 'rollout.create', 'rollout', '01a2fd12-af17-7de0-a09a-fe741938d163', 'success', '{"kind": "config", "fleet": "lab", "toRef": "5dca619f3aac6b247a62d87c6bf3bb801c43815eaca5e89fecf2099348a0ef27", "origin": "gitops", "targets": 1}', '', '', 20, '\x1ff42f736a96448765347fa8837166521858a59f2f3d7bc5df59ea3475c3db98');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (21, '2027-01-10 00:49:51.791+00', 'system', 'gitops.apply', 'revision', '6c920dca415f0a349aa1c9b45dedb7439c368fa723e82f24f345e0e4e81ead72', 'success', '{"changedObjects": 1}', '', '', 21, '\xdcb8988953edcdd59b128544384832c628cab3822c47f68fc98a4cc17e0aeda2');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (22, '2027-01-10 00:49:51.997+00', 'gitops', 'rollout.create', 'rollout', '01a2fd12-b776-76e5-9724-d7adda6ea97c', 'success', '{"kind": "config", "fleet": "staging", "toRef": "6c920dca415f0a349aa1c9b45dedb7439c368fa723e82f24f345e0e4e81ead72", "origin": "gitops", "targets": 3}', '', '', 22, '\x0d59c6e886694c53d4005974f77876f405c74d121a865bd512c8a536a82f265d');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (23, '2027-01-10 00:49:54.88+00', 'system', 'gitops.apply', 'revision', '29b4159edf7cd6885d978877996346c2430b90ab3ef31a5a2c80b39dedf6d363', 'success', '{"changedObjects": 1}', '', '', 23, '\x3e0dbe32c5bd93cd0c42669f2ddc14e831a881aec0644bdf5ec3c5383aaef0ef');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (25, '2027-01-10 00:49:56.179+00', 'gitops', 'rollout.create', 'rollout', '01a2fd12-c7cc-7820-9aba-d0f2a757bfb6', 'success', '{"kind": "config", "fleet": "production", "toRef": "f500a74ad45e816a0694c669e6e01aff0b0470de-5dca619-29b4159", "origin": "gitops", "targets": 1}', '', '', 25, '\xfb21a5549db789f018659bbab0598f823998be68633a3732d740bcf20bb57005');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (24, '2027-01-10 00:49:55.519+00', 'token:01a2fd12-6cdd-7966-a2a2-f333bc8af905', 'fleet.skip_soak', 'fleet', 'production', 'success', '{"state": "soaking", "hotfix": "f500a74ad45e816a0694c669e6e01aff0b0470de-5dca619-29b4159", "reason": "test", "revision": "29b4159edf7cd6885d978877996346c2430b90ab3ef31a5a2c80b39dedf6d363"}', '01a2fd12-c506-7132-a5dc-0831cac2ea62', '127.0.0.1', 24, '\xccb513a1eb6cf4f9072a54a32d58d873df664b7d4b9f96bb43f307895cad5d9c');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (26, '2027-01-10 00:49:58.967+00', 'system', 'gitops.apply', 'revision', '2dc32650b624e80e8e3aac5f0a2ca4aabbec74222fa23f9a9c8aefa494b0eeac', 'success', '{"changedObjects": 2}', '', '', 26, '\xccb165a76efcca393311fa266d61cee85268428a4061d4f0c67ec66b9727000d');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (27, '2027-01-10 00:49:59.218+00', 'gitops', 'rollout.create', 'rollout', '01a2fd12-d360-795c-9aab-82112f7ea490', 'success', '{"kind": "config", "fleet": "edge", "toRef": "2dc32650b624e80e8e3aac5f0a2ca4aabbec74222fa23f9a9c8aefa494b0eeac", "origin": "gitops", "targets": 2}', '', '', 27, '\x5067238ee9e2a234dbeff0ba13f57e5485fca5b7c9fda243accb6fd0364474f6');

INSERT INTO public.effective_configs (hash, body, content_type, created_at, used_at, times_stored) VALUES ('de67b52455e471f3bd07ef70aee8e1b522e2ed10807e0215bd926165fdc8865d', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a70726f636573736f72733a0a202062617463683a0a2020202073656e645f62617463685f73697a653a203230310a2020202074696d656f75743a2035730a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'text/yaml', '2027-01-10 00:49:38.354888+00', '2027-01-10 00:49:47.349141+00', 2);
INSERT INTO public.effective_configs (hash, body, content_type, created_at, used_at, times_stored) VALUES ('4ba45470c0af367a4533fba1483b201b72968af061288084ccafa860cce3004c', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a70726f636573736f72733a0a202062617463683a0a2020202073656e645f62617463685f73697a653a203130300a2020202074696d656f75743a2037730a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'text/yaml', '2027-01-10 00:49:56.585265+00', '2027-01-10 00:49:56.585265+00', 1);
INSERT INTO public.effective_configs (hash, body, content_type, created_at, used_at, times_stored) VALUES ('18af029f5c48ab9e605e76a25a5b0b0e21426155e85456486f84bf67837bf4ea', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a70726f636573736f72733a0a202070726f626162696c69737469635f73616d706c65723a0a2020202073616d706c696e675f70657263656e746167653a2031300a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d2070726f626162696c69737469635f73616d706c65720a2020202020207265636569766572733a0a20202020202020202d206f746c700a202074656c656d657472793a0a202020206c6f67733a0a20202020202070726f636573736f72733a0a20202020202020202d2062617463683a0a2020202020202020202020206578706f72745f74696d656f75743a20323030300a2020202020202020202020206578706f727465723a0a20202020202020202020202020206f746c703a0a2020202020202020202020202020202063657274696669636174653a20247b656e763a4d595249415243485f43415f46494c453a2d6e756c6c7d0a20202020202020202020202020202020636f6d7072657373696f6e3a20677a69700a20202020202020202020202020202020656e64706f696e743a2068747470733a2f2f6d797269617263682e6578616d706c652f6f746c702f76312f6c6f67730a20202020202020202020202020202020686561646572733a0a2020202020202020202020202020202020202d206e616d653a20417574686f72697a6174696f6e0a202020202020202020202020202020202020202076616c75653a2042656172657220247b656e763a4d595249415243485f454e524f4c4c4d454e545f544f4b454e7d0a2020202020202020202020202020202070726f746f636f6c3a20687474702f70726f746f6275660a2020202020202020202020202020202074696d656f75743a20323030300a2020202020202020202020206d61785f6578706f72745f62617463685f73697a653a203235360a2020202020202020202020206d61785f71756575655f73697a653a203235360a2020202020202020202020207363686564756c655f64656c61793a20353030300a202020206d6574726963733a0a202020202020726561646572733a0a20202020202020202d2070756c6c3a0a2020202020202020202020206578706f727465723a0a202020202020202020202020202070726f6d6574686575733a0a20202020202020202020202020202020686f73743a206c6f63616c686f73740a20202020202020202020202020202020706f72743a20383838380a20202020202020202020202020202020776974686f75745f73636f70655f696e666f3a20747275650a20202020202020202020202020202020776974686f75745f747970655f7375666669783a20747275650a20202020202020202020202020202020776974686f75745f756e6974733a20747275650a20202020202020202d20706572696f6469633a0a2020202020202020202020206578706f727465723a0a20202020202020202020202020206f746c703a0a2020202020202020202020202020202063657274696669636174653a20247b656e763a4d595249415243485f43415f46494c453a2d6e756c6c7d0a20202020202020202020202020202020636f6d7072657373696f6e3a20677a69700a20202020202020202020202020202020656e64706f696e743a2068747470733a2f2f6d797269617263682e6578616d706c652f6f746c702f76312f6d6574726963730a20202020202020202020202020202020686561646572733a0a2020202020202020202020202020202020202d206e616d653a20417574686f72697a6174696f6e0a202020202020202020202020202020202020202076616c75653a2042656172657220247b656e763a4d595249415243485f454e524f4c4c4d454e545f544f4b454e7d0a2020202020202020202020202020202070726f746f636f6c3a20687474702f70726f746f6275660a2020202020202020202020202020202074696d656f75743a20333030300a202020202020202020202020696e74657276616c3a20353030300a20202020202020202020202074696d656f75743a20333030300a', 'text/yaml', '2027-01-10 00:50:00.881459+00', '2027-01-10 00:50:00.881459+00', 1);
INSERT INTO public.effective_configs (hash, body, content_type, created_at, used_at, times_stored) VALUES ('dfa1ef2db3d53739e366c85853eb244d31e2e9a33dc53128782358e0fc705003', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a70726f636573736f72733a0a202070726f626162696c69737469635f73616d706c65723a0a2020202073616d706c696e675f70657263656e746167653a203130300a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d2070726f626162696c69737469635f73616d706c65720a2020202020207265636569766572733a0a20202020202020202d206f746c700a202074656c656d657472793a0a202020206c6f67733a0a20202020202070726f636573736f72733a0a20202020202020202d2062617463683a0a2020202020202020202020206578706f72745f74696d656f75743a20323030300a2020202020202020202020206578706f727465723a0a20202020202020202020202020206f746c703a0a2020202020202020202020202020202063657274696669636174653a20247b656e763a4d595249415243485f43415f46494c453a2d6e756c6c7d0a20202020202020202020202020202020636f6d7072657373696f6e3a20677a69700a20202020202020202020202020202020656e64706f696e743a2068747470733a2f2f6d797269617263682e6578616d706c652f6f746c702f76312f6c6f67730a20202020202020202020202020202020686561646572733a0a2020202020202020202020202020202020202d206e616d653a20417574686f72697a6174696f6e0a202020202020202020202020202020202020202076616c75653a2042656172657220247b656e763a4d595249415243485f454e524f4c4c4d454e545f544f4b454e7d0a2020202020202020202020202020202070726f746f636f6c3a20687474702f70726f746f6275660a2020202020202020202020202020202074696d656f75743a20323030300a2020202020202020202020206d61785f6578706f72745f62617463685f73697a653a203235360a2020202020202020202020206d61785f71756575655f73697a653a203235360a2020202020202020202020207363686564756c655f64656c61793a20353030300a202020206d6574726963733a0a202020202020726561646572733a0a20202020202020202d2070756c6c3a0a2020202020202020202020206578706f727465723a0a202020202020202020202020202070726f6d6574686575733a0a20202020202020202020202020202020686f73743a206c6f63616c686f73740a20202020202020202020202020202020706f72743a20383838380a20202020202020202020202020202020776974686f75745f73636f70655f696e666f3a20747275650a20202020202020202020202020202020776974686f75745f747970655f7375666669783a20747275650a20202020202020202020202020202020776974686f75745f756e6974733a20747275650a20202020202020202d20706572696f6469633a0a2020202020202020202020206578706f727465723a0a20202020202020202020202020206f746c703a0a2020202020202020202020202020202063657274696669636174653a20247b656e763a4d595249415243485f43415f46494c453a2d6e756c6c7d0a20202020202020202020202020202020636f6d7072657373696f6e3a20677a69700a20202020202020202020202020202020656e64706f696e743a2068747470733a2f2f6d797269617263682e6578616d706c652f6f746c702f76312f6d6574726963730a20202020202020202020202020202020686561646572733a0a2020202020202020202020202020202020202d206e616d653a20417574686f72697a6174696f6e0a202020202020202020202020202020202020202076616c75653a2042656172657220247b656e763a4d595249415243485f454e524f4c4c4d454e545f544f4b454e7d0a2020202020202020202020202020202070726f746f636f6c3a20687474702f70726f746f6275660a2020202020202020202020202020202074696d656f75743a20333030300a202020202020202020202020696e74657276616c3a20353030300a20202020202020202020202074696d656f75743a20333030300a', 'text/yaml', '2027-01-10 00:49:36.449317+00', '2027-01-10 00:49:37.021376+00', 3);
INSERT INTO public.effective_configs (hash, body, content_type, created_at, used_at, times_stored) VALUES ('57c7348c016f4fce4b9a8eac11029ea7823007f5033f26236cbfcdfe914a6f6d', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a70726f636573736f72733a0a202062617463683a0a2020202073656e645f62617463685f73697a653a203130310a2020202074696d656f75743a2035730a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'text/yaml', '2027-01-10 00:49:52.207287+00', '2027-01-10 00:49:52.237806+00', 3);

INSERT INTO public.enrolled_hosts (id, shared_token_id, collector_id, collector_since, updater_id, updater_since, host_name, deleted_agent_seen_at, idle_seconds) VALUES ('01a2fd12-76f7-72e2-a6aa-3a39a1bc6e79', NULL, '01a2fd12-7708-7ffe-b02e-4c331c9b1af2', '2027-01-10 00:49:35.94477+00', NULL, NULL, 'edge-1', NULL, 0);
INSERT INTO public.enrolled_hosts (id, shared_token_id, collector_id, collector_since, updater_id, updater_since, host_name, deleted_agent_seen_at, idle_seconds) VALUES ('01a2fd12-771c-7a71-aed4-e0de123cfaa5', NULL, '01a2fd12-7727-7dd4-a60d-21c9554401fc', '2027-01-10 00:49:36.522969+00', NULL, NULL, 'edge-2', NULL, 0);
INSERT INTO public.enrolled_hosts (id, shared_token_id, collector_id, collector_since, updater_id, updater_since, host_name, deleted_agent_seen_at, idle_seconds) VALUES ('01a2fd12-76d3-799b-9304-7b9183722637', NULL, '01a2fd12-76db-71b2-a948-1c1906e52ffb', '2027-01-10 00:49:36.597557+00', NULL, NULL, 'lab-1', NULL, 0);
INSERT INTO public.enrolled_hosts (id, shared_token_id, collector_id, collector_since, updater_id, updater_since, host_name, deleted_agent_seen_at, idle_seconds) VALUES ('01a2fd12-76de-76a5-948c-0a23aedbd3fc', NULL, '01a2fd12-76ed-7f92-acae-4e7aa576d143', '2027-01-10 00:49:36.664421+00', NULL, NULL, 'offices-1', NULL, 0);
INSERT INTO public.enrolled_hosts (id, shared_token_id, collector_id, collector_since, updater_id, updater_since, host_name, deleted_agent_seen_at, idle_seconds) VALUES ('01a2fd12-76b0-72b4-962f-614988652b71', NULL, '01a2fd12-76cb-7fa3-a4a1-6452d195b768', '2027-01-10 00:49:36.729279+00', NULL, NULL, 'production-1', NULL, 0);
INSERT INTO public.enrolled_hosts (id, shared_token_id, collector_id, collector_since, updater_id, updater_since, host_name, deleted_agent_seen_at, idle_seconds) VALUES ('01a2fd12-7751-7ab7-a386-1f4b39346e8c', NULL, '01a2fd12-7758-72dd-8de3-9e55104367cb', '2027-01-10 00:49:36.862404+00', NULL, NULL, 'returned-1', NULL, 0);
INSERT INTO public.enrolled_hosts (id, shared_token_id, collector_id, collector_since, updater_id, updater_since, host_name, deleted_agent_seen_at, idle_seconds) VALUES ('01a2fd12-768c-7630-9d55-3168a8d1d3ad', NULL, '01a2fd12-769e-7e26-a785-238a6fba961a', '2027-01-10 00:49:36.901857+00', NULL, NULL, 'staging-1', NULL, 0);
INSERT INTO public.enrolled_hosts (id, shared_token_id, collector_id, collector_since, updater_id, updater_since, host_name, deleted_agent_seen_at, idle_seconds) VALUES ('01a2fd12-7743-7e0b-9e09-cd401ae182e6', NULL, '01a2fd12-774b-7052-b0ee-86bdb2de24c9', '2027-01-10 00:49:36.947604+00', NULL, NULL, 'stolen-1', NULL, 0);
INSERT INTO public.enrolled_hosts (id, shared_token_id, collector_id, collector_since, updater_id, updater_since, host_name, deleted_agent_seen_at, idle_seconds) VALUES ('01a2fd12-770b-7665-9939-f8828517bc14', NULL, '01a2fd12-7716-7e77-94a2-18b8bbc86429', '2027-01-10 00:49:36.985217+00', NULL, NULL, 'stores-1', NULL, 0);
INSERT INTO public.enrolled_hosts (id, shared_token_id, collector_id, collector_since, updater_id, updater_since, host_name, deleted_agent_seen_at, idle_seconds) VALUES ('01a2fd12-7730-7a7d-a6f5-0c6fa5f862d0', NULL, '01a2fd12-773e-7cab-9d75-2e5b33be5dff', '2027-01-10 00:49:36.805933+00', NULL, NULL, 'retired-1', '2027-01-10 00:49:36.848515+00', 0);

INSERT INTO public.enrollment_tokens (id, token_hash, prefix, name, labels, multiplex, created_by, created_at, expires_at, revoked_at, last_used_at, use_count, successor_id, fleet, parent_id, host_id, issued_at, own_fleet, renews_id, version, revoked_cause, held_at) VALUES ('01a2fd12-76f7-7db4-b2b4-a3d24032b82b', 'bf2064cd017d1c9170253f7f295c0c06cbb1ea8e238a70de46a6cf5823f39e85', 'myre_W5BfsV', 'host credential myre_W5BfsV', '{}', false, 'token:01a2fd12-7645-758a-84bb-a3c31366d940', '1970-01-01 00:00:00+00', NULL, NULL, '2027-01-10 00:49:35.94477+00', 0, NULL, NULL, '01a2fd12-7645-758a-84bb-a3c31366d940', '01a2fd12-76f7-72e2-a6aa-3a39a1bc6e79', '2027-01-10 00:49:35.479002+00', false, NULL, 7, NULL, NULL);
INSERT INTO public.enrollment_tokens (id, token_hash, prefix, name, labels, multiplex, created_by, created_at, expires_at, revoked_at, last_used_at, use_count, successor_id, fleet, parent_id, host_id, issued_at, own_fleet, renews_id, version, revoked_cause, held_at) VALUES ('01a2fd12-771c-7107-92ac-be40687dedc4', '0ce07123e57abbb9352bc77c8b5b0f0a8836665534b8217242cc37b76be30191', 'myre_H0yJ5p', 'host credential myre_H0yJ5p', '{}', false, 'token:01a2fd12-7645-758a-84bb-a3c31366d940', '1970-01-01 00:00:00+00', NULL, NULL, '2027-01-10 00:49:36.522969+00', 0, NULL, NULL, '01a2fd12-7645-758a-84bb-a3c31366d940', '01a2fd12-771c-7a71-aed4-e0de123cfaa5', '2027-01-10 00:49:35.516792+00', false, NULL, 9, NULL, NULL);
INSERT INTO public.enrollment_tokens (id, token_hash, prefix, name, labels, multiplex, created_by, created_at, expires_at, revoked_at, last_used_at, use_count, successor_id, fleet, parent_id, host_id, issued_at, own_fleet, renews_id, version, revoked_cause, held_at) VALUES ('01a2fd12-76d3-78b9-86a5-d5e1bf2ea097', 'af1d7d0d30b323759f6b80f4652330aaba23bbf7f9e662ed84e061104fc3ea22', 'myre_WN1zzg', 'host credential myre_WN1zzg', '{}', false, 'token:01a2fd12-7645-758a-84bb-a3c31366d940', '1970-01-01 00:00:00+00', NULL, NULL, '2027-01-10 00:49:36.597557+00', 0, NULL, NULL, '01a2fd12-7645-758a-84bb-a3c31366d940', '01a2fd12-76d3-799b-9304-7b9183722637', '2027-01-10 00:49:35.44316+00', false, NULL, 5, NULL, NULL);
INSERT INTO public.enrollment_tokens (id, token_hash, prefix, name, labels, multiplex, created_by, created_at, expires_at, revoked_at, last_used_at, use_count, successor_id, fleet, parent_id, host_id, issued_at, own_fleet, renews_id, version, revoked_cause, held_at) VALUES ('01a2fd12-76de-7f9e-b666-e6905a62dfe8', 'ec6c2e84dca99dda2dcf1bb70a0dc828242b0376839820c79ec1edd09a502ec4', 'myre_rxNNHS', 'host credential myre_rxNNHS', '{}', false, 'token:01a2fd12-7645-758a-84bb-a3c31366d940', '1970-01-01 00:00:00+00', NULL, NULL, '2027-01-10 00:49:36.664421+00', 0, NULL, NULL, '01a2fd12-7645-758a-84bb-a3c31366d940', '01a2fd12-76de-76a5-948c-0a23aedbd3fc', '2027-01-10 00:49:35.454457+00', false, NULL, 6, NULL, NULL);
INSERT INTO public.enrollment_tokens (id, token_hash, prefix, name, labels, multiplex, created_by, created_at, expires_at, revoked_at, last_used_at, use_count, successor_id, fleet, parent_id, host_id, issued_at, own_fleet, renews_id, version, revoked_cause, held_at) VALUES ('01a2fd12-76b0-7178-ae79-afae406cf3c8', '698a17f5776bce0a4fd5980e3941a68d1d2ff9bcac8a5082e1b33d4200bc6902', 'myre_d3i7W5', 'host credential myre_d3i7W5', '{}', false, 'token:01a2fd12-7645-758a-84bb-a3c31366d940', '1970-01-01 00:00:00+00', NULL, NULL, '2027-01-10 00:49:36.729279+00', 0, NULL, NULL, '01a2fd12-7645-758a-84bb-a3c31366d940', '01a2fd12-76b0-72b4-962f-614988652b71', '2027-01-10 00:49:35.408311+00', false, NULL, 4, NULL, NULL);
INSERT INTO public.enrollment_tokens (id, token_hash, prefix, name, labels, multiplex, created_by, created_at, expires_at, revoked_at, last_used_at, use_count, successor_id, fleet, parent_id, host_id, issued_at, own_fleet, renews_id, version, revoked_cause, held_at) VALUES ('01a2fd12-7751-7eed-a37c-7a3004bc2d47', '5ffeb4f3fc73439a86f2b7852e65592452ba0d67be8bbf773229eef3480f2d87', 'myre_H3a08i', 'host credential myre_H3a08i', '{}', false, 'token:01a2fd12-7645-758a-84bb-a3c31366d940', '1970-01-01 00:00:00+00', NULL, NULL, '2027-01-10 00:49:36.862404+00', 0, NULL, NULL, '01a2fd12-7645-758a-84bb-a3c31366d940', '01a2fd12-7751-7ab7-a386-1f4b39346e8c', '2027-01-10 00:49:35.569543+00', false, NULL, 12, NULL, NULL);
INSERT INTO public.enrollment_tokens (id, token_hash, prefix, name, labels, multiplex, created_by, created_at, expires_at, revoked_at, last_used_at, use_count, successor_id, fleet, parent_id, host_id, issued_at, own_fleet, renews_id, version, revoked_cause, held_at) VALUES ('01a2fd12-768c-7d43-888b-f36d9ade8312', '7d129112aa5b9121c0643a615fb5032628493a1a82db12b58e9222e358437b60', 'myre_pL4hWo', 'host credential myre_pL4hWo', '{}', false, 'token:01a2fd12-7645-758a-84bb-a3c31366d940', '1970-01-01 00:00:00+00', NULL, NULL, '2027-01-10 00:49:36.901857+00', 0, NULL, NULL, '01a2fd12-7645-758a-84bb-a3c31366d940', '01a2fd12-768c-7630-9d55-3168a8d1d3ad', '2027-01-10 00:49:35.372073+00', false, NULL, 3, NULL, NULL);
INSERT INTO public.enrollment_tokens (id, token_hash, prefix, name, labels, multiplex, created_by, created_at, expires_at, revoked_at, last_used_at, use_count, successor_id, fleet, parent_id, host_id, issued_at, own_fleet, renews_id, version, revoked_cause, held_at) VALUES ('01a2fd12-7743-73ef-9688-ba1dbd5aa3f6', 'fdf6a10dd7ffcf334bed4924b8bc6ff233178b4ae49f4d0fe3986891ef5b5bd7', 'myre_hwsh7L', 'host credential myre_hwsh7L', '{}', false, 'token:01a2fd12-7645-758a-84bb-a3c31366d940', '1970-01-01 00:00:00+00', NULL, NULL, '2027-01-10 00:49:36.947604+00', 0, NULL, NULL, '01a2fd12-7645-758a-84bb-a3c31366d940', '01a2fd12-7743-7e0b-9e09-cd401ae182e6', '2027-01-10 00:49:35.555878+00', false, NULL, 11, NULL, NULL);
INSERT INTO public.enrollment_tokens (id, token_hash, prefix, name, labels, multiplex, created_by, created_at, expires_at, revoked_at, last_used_at, use_count, successor_id, fleet, parent_id, host_id, issued_at, own_fleet, renews_id, version, revoked_cause, held_at) VALUES ('01a2fd12-770b-70a3-a67b-3391c969c841', 'bb9c4c892c4a977c5f5e021eeaebd9c67c90d76535e274a707062e146d14f336', 'myre_Plbyj3', 'host credential myre_Plbyj3', '{}', false, 'token:01a2fd12-7645-758a-84bb-a3c31366d940', '1970-01-01 00:00:00+00', NULL, NULL, '2027-01-10 00:49:36.985217+00', 0, NULL, NULL, '01a2fd12-7645-758a-84bb-a3c31366d940', '01a2fd12-770b-7665-9939-f8828517bc14', '2027-01-10 00:49:35.499219+00', false, NULL, 8, NULL, NULL);
INSERT INTO public.enrollment_tokens (id, token_hash, prefix, name, labels, multiplex, created_by, created_at, expires_at, revoked_at, last_used_at, use_count, successor_id, fleet, parent_id, host_id, issued_at, own_fleet, renews_id, version, revoked_cause, held_at) VALUES ('01a2fd12-7d11-7ec5-a8df-3865120d62d0', '777ce7f231162ef56e95b2cc7585815c6c9d0cf3e98a88fdd9c38e8f2a269f76', 'myre_IjQNHm', 'spare', '{}', false, 'token:01a2fd12-6cdd-7966-a2a2-f333bc8af905', '2027-01-10 00:49:37.041256+00', NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, false, NULL, 13, NULL, NULL);
INSERT INTO public.enrollment_tokens (id, token_hash, prefix, name, labels, multiplex, created_by, created_at, expires_at, revoked_at, last_used_at, use_count, successor_id, fleet, parent_id, host_id, issued_at, own_fleet, renews_id, version, revoked_cause, held_at) VALUES ('01a2fd12-7730-7bed-a13f-ebaf50abe3e3', '1132ed1e6f993ef7545f4f215f329141b25c3754ddc97b2b5ec29fa1a1cbe099', 'myre_XucUCC', 'host credential myre_XucUCC', '{}', false, 'token:01a2fd12-7645-758a-84bb-a3c31366d940', '1970-01-01 00:00:00+00', NULL, '2027-01-10 00:49:37.056741+00', '2027-01-10 00:49:36.805933+00', 0, NULL, NULL, '01a2fd12-7645-758a-84bb-a3c31366d940', '01a2fd12-7730-7a7d-a6f5-0c6fa5f862d0', '2027-01-10 00:49:35.536714+00', false, NULL, 14, 'decommissioned', NULL);
INSERT INTO public.enrollment_tokens (id, token_hash, prefix, name, labels, multiplex, created_by, created_at, expires_at, revoked_at, last_used_at, use_count, successor_id, fleet, parent_id, host_id, issued_at, own_fleet, renews_id, version, revoked_cause, held_at) VALUES ('01a2fd12-7645-758a-84bb-a3c31366d940', '995b2d929debe68e820bb594705da37e36500668c492a9395a4308632846038e', 'myre_JxDmgT', 'test', '{}', false, 'token:01a2fd12-6cdd-7966-a2a2-f333bc8af905', '2027-01-10 00:49:35.301556+00', NULL, NULL, '2027-01-10 00:50:24.438884+00', 921, NULL, NULL, NULL, NULL, NULL, false, NULL, 2, NULL, NULL);

INSERT INTO public.enrollment_version (id, version) VALUES (true, 14);

INSERT INTO public.fleet_flow_series (step_seconds, fleet, at, weight, rates) VALUES (60, '*', '2027-01-10 00:49:00+00', 2, '\x010002000000000100000000020000044395ed0d0001014395ed0d0000000000000000');
INSERT INTO public.fleet_flow_series (step_seconds, fleet, at, weight, rates) VALUES (60, 'edge', '2027-01-10 00:49:00+00', 2, '\x0100020000096f746c705f67727063000100046f746c700000020000044347e7820001014347e7820000000000000000');
INSERT INTO public.fleet_flow_series (step_seconds, fleet, at, weight, rates) VALUES (60, 'stores', '2027-01-10 00:49:00+00', 2, '\x0100020000096f746c705f67727063000100046f746c7000000200000442c7e53000010142c7e5300000000000000000');
INSERT INTO public.fleet_flow_series (step_seconds, fleet, at, weight, rates) VALUES (60, '*', '2027-01-10 00:50:00+00', 3, '\x01000200000000010000000002000004436ff7d20001014395fbaf0000000000000000');
INSERT INTO public.fleet_flow_series (step_seconds, fleet, at, weight, rates) VALUES (60, 'edge', '2027-01-10 00:50:00+00', 3, '\x0100020000096f746c705f67727063000100046f746c70000002000004430bfbec0001014347fb780000000000000000');
INSERT INTO public.fleet_flow_series (step_seconds, fleet, at, weight, rates) VALUES (60, 'stores', '2027-01-10 00:50:00+00', 3, '\x0100020000096f746c705f67727063000100046f746c7000000200000442c7f7cb00010142c7f7cb0000000000000000');
INSERT INTO public.fleet_flow_series (step_seconds, fleet, at, weight, rates) VALUES (900, '*', '2027-01-10 00:45:00+00', 5, '\x010002000000000100000000020000044383f5f70001014395f5d40000000000000000');
INSERT INTO public.fleet_flow_series (step_seconds, fleet, at, weight, rates) VALUES (900, 'edge', '2027-01-10 00:45:00+00', 5, '\x0100020000096f746c705f67727063000100046f746c700000020000044323f3c10001014347f37c0000000000000000');
INSERT INTO public.fleet_flow_series (step_seconds, fleet, at, weight, rates) VALUES (900, 'stores', '2027-01-10 00:45:00+00', 5, '\x0100020000096f746c705f67727063000100046f746c7000000200000442c7f05a00010142c7f05a0000000000000000');

INSERT INTO public.fleet_flows (fleet, at, agents_reporting, agents_dropping, rates, errors, top_agents, agents_queued) VALUES ('edge', '2027-01-10 00:50:24.649044+00', 2, 0, '\x0100020000096f746c705f67727063000100046f746c7000000200000442dbf98f0001014347ff3c0000000000000000', '\x01', '\x0101a2fd1277277dd4a60d21c9554401fc01a2fd1277087ffeb02e4c331c9b1af2', 0);
INSERT INTO public.fleet_flows (fleet, at, agents_reporting, agents_dropping, rates, errors, top_agents, agents_queued) VALUES ('stores', '2027-01-10 00:50:24.649044+00', 1, 0, '\x0100020000096f746c705f67727063000100046f746c7000000200000442c7f88000010142c7f8800000000000000000', '\x01', '\x0101a2fd1277167e7794a218b8bbc86429', 0);

INSERT INTO public.fleet_histories (fleet, version, revision, state) VALUES ('stores', 'e6892c3c-5644-418d-b572-cf67f1b7e144', '2dc32650b624e80e8e3aac5f0a2ca4aabbec74222fa23f9a9c8aefa494b0eeac', '{"revision":"2dc32650b624e80e8e3aac5f0a2ca4aabbec74222fa23f9a9c8aefa494b0eeac","position":7,"entries":[{"number":1,"revision":"e94b410ade6e7542d309ed1139307e5f19cefe1e035bcd62e87d6fe366b8b02e","label":"e94b410","through":"29b4159edf7cd6885d978877996346c2430b90ab3ef31a5a2c80b39dedf6d363","after":0,"position":1,"syncedAt":"2027-01-10T00:49:35.188242Z","commits":[{"sha":"e94b410ade6e7542d309ed1139307e5f19cefe1e035bcd62e87d6fe366b8b02e","subject":"","author":"","undone":false}],"commitCount":1,"kinds":["CONFIG"],"fixes":[],"added":[],"removed":[],"undoneBy":0,"state":"RUNNING","reason":{"code":"RUNNING","text":"the fleet runs it","outlook":"COMING","detailCode":"","revision":"","fleet":"","hosts":[],"details":[],"upstreamDetails":[],"facts":[],"partialUndos":[],"actions":[]},"ran":true,"rollouts":[]},{"number":2,"revision":"2dc32650b624e80e8e3aac5f0a2ca4aabbec74222fa23f9a9c8aefa494b0eeac","label":"2dc3265","through":"2dc32650b624e80e8e3aac5f0a2ca4aabbec74222fa23f9a9c8aefa494b0eeac","after":6,"position":7,"syncedAt":"2027-01-10T00:49:58.967232Z","commits":[{"sha":"2dc32650b624e80e8e3aac5f0a2ca4aabbec74222fa23f9a9c8aefa494b0eeac","subject":"","author":"","undone":false}],"commitCount":1,"kinds":["CONFIG"],"fixes":[],"agent":"01a2fd12-7716-7e77-94a2-18b8bbc86429","added":["bc97b72a744a44dc1536"],"removed":[],"undoneBy":0,"state":"WAITING","reason":{"code":"PROMOTION","text":"it is waiting for the change to complete in fleet edge","outlook":"COMING","detailCode":"rolling_out","revision":"2dc32650b624e80e8e3aac5f0a2ca4aabbec74222fa23f9a9c8aefa494b0eeac","fleet":"edge","hosts":[],"details":[],"upstreamDetails":[],"facts":[],"partialUndos":[],"actions":[{"kind":"PROMOTE","text":"promote 2dc3265 and all earlier commits to fleet stores, also those that failed or have not soaked","command":"myrctl fleet promote stores --revision 2dc32650b624 --reason REASON","fleets":["stores"],"fleet":"stores","revision":"2dc32650b624e80e8e3aac5f0a2ca4aabbec74222fa23f9a9c8aefa494b0eeac"}]},"ran":false,"rollouts":[]}],"completed":[{"kind":"CONFIG","entry":1},{"kind":"VERSION","entry":1},{"kind":"SUPERVISOR","entry":1},{"kind":"UPDATER","entry":1}],"running":1,"assigned":1,"knownGood":["1"],"brought":[]}');
INSERT INTO public.fleet_histories (fleet, version, revision, state) VALUES ('edge', 'aaff9eaf-06b8-40f3-86f2-dc7cfdb15dbd', '2dc32650b624e80e8e3aac5f0a2ca4aabbec74222fa23f9a9c8aefa494b0eeac', '{"revision":"2dc32650b624e80e8e3aac5f0a2ca4aabbec74222fa23f9a9c8aefa494b0eeac","position":7,"entries":[{"number":1,"revision":"e94b410ade6e7542d309ed1139307e5f19cefe1e035bcd62e87d6fe366b8b02e","label":"e94b410","through":"29b4159edf7cd6885d978877996346c2430b90ab3ef31a5a2c80b39dedf6d363","after":0,"position":1,"syncedAt":"2027-01-10T00:49:35.188242Z","commits":[{"sha":"e94b410ade6e7542d309ed1139307e5f19cefe1e035bcd62e87d6fe366b8b02e","subject":"","author":"","undone":false}],"commitCount":1,"kinds":["CONFIG"],"fixes":[],"added":[],"removed":[],"undoneBy":0,"state":"RUNNING","reason":{"code":"RUNNING","text":"the fleet runs it","outlook":"COMING","detailCode":"","revision":"","fleet":"","hosts":[],"details":[],"upstreamDetails":[],"facts":[],"partialUndos":[],"actions":[]},"ran":true,"rollouts":[]},{"number":2,"revision":"2dc32650b624e80e8e3aac5f0a2ca4aabbec74222fa23f9a9c8aefa494b0eeac","label":"2dc3265","through":"2dc32650b624e80e8e3aac5f0a2ca4aabbec74222fa23f9a9c8aefa494b0eeac","after":6,"position":7,"syncedAt":"2027-01-10T00:49:58.967232Z","commits":[{"sha":"2dc32650b624e80e8e3aac5f0a2ca4aabbec74222fa23f9a9c8aefa494b0eeac","subject":"","author":"","undone":false}],"commitCount":1,"kinds":["CONFIG"],"fixes":[],"agent":"01a2fd12-7708-7ffe-b02e-4c331c9b1af2","added":["bc97b72a744a44dc1536"],"removed":[],"undoneBy":0,"state":"ROLLING_OUT","reason":{"code":"APPROVAL","text":"the rollout awaits approval","outlook":"COMING","detailCode":"waiting_approval","revision":"2dc32650b624e80e8e3aac5f0a2ca4aabbec74222fa23f9a9c8aefa494b0eeac","fleet":"","hosts":[],"rollout":"01a2fd12-d360-795c-9aab-82112f7ea490","details":[],"upstreamDetails":[],"facts":["CONFIGURATION"],"partialUndos":[],"actions":[{"kind":"APPROVE","text":"approve the next wave in fleet edge","command":"myrctl rollout approve 01a2fd12-d360-795c-9aab-82112f7ea490","fleets":["edge"],"fleet":"edge","revision":"","rollout":"01a2fd12-d360-795c-9aab-82112f7ea490"}]},"ran":false,"rollouts":["01a2fd12-d360-795c-9aab-82112f7ea490"]}],"completed":[{"kind":"CONFIG","entry":1},{"kind":"VERSION","entry":2},{"kind":"SUPERVISOR","entry":2},{"kind":"UPDATER","entry":2}],"running":1,"assigned":2,"knownGood":["1"],"brought":[]}');
INSERT INTO public.fleet_histories (fleet, version, revision, state) VALUES ('lab', '7646e5af-48c5-4f71-ae8a-cc44e5a311ca', '2dc32650b624e80e8e3aac5f0a2ca4aabbec74222fa23f9a9c8aefa494b0eeac', '{"revision":"2dc32650b624e80e8e3aac5f0a2ca4aabbec74222fa23f9a9c8aefa494b0eeac","position":7,"entries":[{"number":1,"revision":"e94b410ade6e7542d309ed1139307e5f19cefe1e035bcd62e87d6fe366b8b02e","label":"e94b410","through":"e94b410ade6e7542d309ed1139307e5f19cefe1e035bcd62e87d6fe366b8b02e","after":0,"position":1,"syncedAt":"2027-01-10T00:49:35.188242Z","commits":[{"sha":"e94b410ade6e7542d309ed1139307e5f19cefe1e035bcd62e87d6fe366b8b02e","subject":"","author":"","undone":false}],"commitCount":1,"kinds":["CONFIG"],"fixes":[],"added":[],"removed":[],"undoneBy":0,"state":"REPLACED","reason":{"code":"LATER_COMMIT","text":"the fleet has moved on to ef3590a","outlook":"NEVER","detailCode":"","revision":"ef3590a271a2e7995da72b1365317f43a8f35b38e9354284f2f0c26c9909915d","fleet":"","hosts":[],"details":[],"upstreamDetails":[],"facts":[],"partialUndos":[],"actions":[]},"ran":true,"rollouts":["01a2fd12-80cd-72bf-866c-3b175487abaf"]},{"number":2,"revision":"ef3590a271a2e7995da72b1365317f43a8f35b38e9354284f2f0c26c9909915d","label":"ef3590a","through":"ef3590a271a2e7995da72b1365317f43a8f35b38e9354284f2f0c26c9909915d","after":1,"position":3,"syncedAt":"2027-01-10T00:49:37.434850Z","commits":[{"sha":"ef3590a271a2e7995da72b1365317f43a8f35b38e9354284f2f0c26c9909915d","subject":"","author":"","undone":false}],"commitCount":1,"kinds":["CONFIG"],"fixes":[],"added":[],"removed":[],"undoneBy":0,"state":"RUNNING","reason":{"code":"RUNNING","text":"the fleet runs it","outlook":"COMING","detailCode":"","revision":"","fleet":"","hosts":[],"details":[],"upstreamDetails":[],"facts":[],"partialUndos":[],"actions":[]},"ran":true,"rollouts":["01a2fd12-80cd-72bf-866c-3b175487abaf"]},{"number":3,"revision":"5dca619f3aac6b247a62d87c6bf3bb801c43815eaca5e89fecf2099348a0ef27","label":"5dca619","through":"2dc32650b624e80e8e3aac5f0a2ca4aabbec74222fa23f9a9c8aefa494b0eeac","after":3,"position":4,"syncedAt":"2027-01-10T00:49:49.690716Z","commits":[{"sha":"5dca619f3aac6b247a62d87c6bf3bb801c43815eaca5e89fecf2099348a0ef27","subject":"","author":"","undone":false}],"commitCount":1,"kinds":["CONFIG"],"fixes":[],"agent":"01a2fd12-76db-71b2-a948-1c1906e52ffb","added":["6ba0047496c17edaae86"],"removed":[],"undoneBy":0,"state":"STOPPED","reason":{"code":"ROLLOUT_PAUSED","text":"the rollout is paused","outlook":"COMING","detailCode":"paused","revision":"5dca619f3aac6b247a62d87c6bf3bb801c43815eaca5e89fecf2099348a0ef27","fleet":"","hosts":[],"rollout":"01a2fd12-af17-7de0-a09a-fe741938d163","details":["1 of 1 agents in wave 1 (\"all\") failed; the policy stops at 1","it failed on lab-1: 1 agent failed in wave 1 (\"all\"): config failed"],"upstreamDetails":[],"facts":["CONFIGURATION","FAILED_HOSTS","ONLY_FAILED_HOSTS"],"fault":{"error":"the test collector rejects this configuration","hosts":["lab-1"],"hostCount":1,"evidence":"NONE"},"partialUndos":[],"actions":[{"kind":"ROLLBACK","text":"undo the change on every host in fleet lab","command":"myrctl rollout rollback 01a2fd12-af17-7de0-a09a-fe741938d163","fleets":["lab"],"fleet":"lab","revision":"","rollout":"01a2fd12-af17-7de0-a09a-fe741938d163"},{"kind":"RETRY","text":"after a repair, try the failed hosts again in fleet lab","command":"myrctl rollout retry 01a2fd12-af17-7de0-a09a-fe741938d163 --reason REASON","fleets":["lab"],"fleet":"lab","revision":"","rollout":"01a2fd12-af17-7de0-a09a-fe741938d163"},{"kind":"RESUME","text":"continue with the remaining hosts in fleet lab","command":"myrctl rollout resume 01a2fd12-af17-7de0-a09a-fe741938d163 --reason REASON","fleets":["lab"],"fleet":"lab","revision":"","rollout":"01a2fd12-af17-7de0-a09a-fe741938d163"}]},"ran":false,"failure":{"code":"REGRESSION","text":"a failed check is unresolved since 5dca619","outlook":"COMING","detailCode":"","revision":"5dca619f3aac6b247a62d87c6bf3bb801c43815eaca5e89fecf2099348a0ef27","fleet":"","hosts":["lab-1"],"rollout":"01a2fd12-af17-7de0-a09a-fe741938d163","details":["1 agent failed in wave 1 (\"all\"): config failed","it waits for a fix or a retry to complete its rollout"],"upstreamDetails":[],"facts":["CONFIGURATION"],"fault":{"error":"1 agent failed in wave 1 (\"all\"): config failed","hosts":["lab-1"],"hostCount":1,"evidence":"NONE"},"partialUndos":[],"actions":[{"kind":"REVERT","text":"revert fleet lab to its last revision without a failure","command":"myrctl fleet revert lab --to ef3590a271a2 --reason REASON","fleets":["lab"],"fleet":"lab","revision":"ef3590a271a2e7995da72b1365317f43a8f35b38e9354284f2f0c26c9909915d"},{"kind":"ACCEPT","text":"accept the failure in fleet lab as harmless","command":"myrctl fleet accept lab --failure 4170815f --reason REASON","fleets":["lab","offices"],"fleet":"lab","revision":""}]},"rollouts":["01a2fd12-af17-7de0-a09a-fe741938d163"]}],"completed":[{"kind":"CONFIG","entry":2,"rollout":"01a2fd12-80cd-72bf-866c-3b175487abaf"},{"kind":"VERSION","entry":3},{"kind":"SUPERVISOR","entry":3},{"kind":"UPDATER","entry":3}],"running":2,"assigned":3,"knownGood":["1","2"],"brought":[]}');
INSERT INTO public.fleet_histories (fleet, version, revision, state) VALUES ('offices', '6ca163a0-60a3-4f8e-be59-32c47e9224ad', '2dc32650b624e80e8e3aac5f0a2ca4aabbec74222fa23f9a9c8aefa494b0eeac', '{"revision":"2dc32650b624e80e8e3aac5f0a2ca4aabbec74222fa23f9a9c8aefa494b0eeac","position":7,"entries":[{"number":1,"revision":"e94b410ade6e7542d309ed1139307e5f19cefe1e035bcd62e87d6fe366b8b02e","label":"e94b410","through":"e94b410ade6e7542d309ed1139307e5f19cefe1e035bcd62e87d6fe366b8b02e","after":0,"position":1,"syncedAt":"2027-01-10T00:49:35.188242Z","commits":[{"sha":"e94b410ade6e7542d309ed1139307e5f19cefe1e035bcd62e87d6fe366b8b02e","subject":"","author":"","undone":false}],"commitCount":1,"kinds":["CONFIG"],"fixes":[],"added":[],"removed":[],"undoneBy":0,"state":"REPLACED","reason":{"code":"LATER_COMMIT","text":"the fleet has moved on to ef3590a","outlook":"NEVER","detailCode":"","revision":"ef3590a271a2e7995da72b1365317f43a8f35b38e9354284f2f0c26c9909915d","fleet":"","hosts":[],"details":[],"upstreamDetails":[],"facts":[],"partialUndos":[],"actions":[]},"ran":true,"rollouts":["01a2fd12-a443-743e-9511-c6940133a359"]},{"number":2,"revision":"ef3590a271a2e7995da72b1365317f43a8f35b38e9354284f2f0c26c9909915d","label":"ef3590a","through":"ef3590a271a2e7995da72b1365317f43a8f35b38e9354284f2f0c26c9909915d","after":1,"position":3,"syncedAt":"2027-01-10T00:49:37.434850Z","commits":[{"sha":"ef3590a271a2e7995da72b1365317f43a8f35b38e9354284f2f0c26c9909915d","subject":"","author":"","undone":false}],"commitCount":1,"kinds":["CONFIG"],"fixes":[],"added":[],"removed":[],"undoneBy":0,"state":"RUNNING","reason":{"code":"RUNNING","text":"the fleet runs it","outlook":"COMING","detailCode":"","revision":"","fleet":"","hosts":[],"details":[],"upstreamDetails":[],"facts":[],"partialUndos":[],"actions":[]},"ran":true,"rollouts":["01a2fd12-a443-743e-9511-c6940133a359"]},{"number":3,"revision":"5dca619f3aac6b247a62d87c6bf3bb801c43815eaca5e89fecf2099348a0ef27","label":"5dca619","through":"5dca619f3aac6b247a62d87c6bf3bb801c43815eaca5e89fecf2099348a0ef27","after":3,"position":4,"syncedAt":"2027-01-10T00:49:49.690716Z","commits":[{"sha":"5dca619f3aac6b247a62d87c6bf3bb801c43815eaca5e89fecf2099348a0ef27","subject":"","author":"","undone":false}],"commitCount":1,"kinds":["CONFIG"],"fixes":[],"agent":"01a2fd12-76ed-7f92-acae-4e7aa576d143","added":["6ba0047496c17edaae86"],"removed":[],"undoneBy":0,"state":"WAITING","reason":{"code":"PROMOTION","text":"fleet lab has an open failure or finding, and nothing soaks there until that ends","outlook":"HELD","detailCode":"failing","revision":"5dca619f3aac6b247a62d87c6bf3bb801c43815eaca5e89fecf2099348a0ef27","fleet":"lab","hosts":[],"details":[],"upstreamDetails":["the rollout in fleet lab has stopped on a failure: 1 agent failed in wave 1 (\"all\"): config failed"],"facts":[],"partialUndos":[],"actions":[{"kind":"COMMIT","text":"commit an edit that undoes what changed in fleet offices with revision 5dca619; if it added masking, correct that masking instead of removing it","command":"","fleets":[],"fleet":"","revision":"5dca619f3aac6b247a62d87c6bf3bb801c43815eaca5e89fecf2099348a0ef27"},{"kind":"ACCEPT","text":"accept the failure in fleet lab as harmless","command":"myrctl fleet accept lab --failure 4170815f --reason REASON","fleets":["lab","offices"],"fleet":"lab","revision":""},{"kind":"PROMOTE","text":"promote 5dca619 and all earlier commits to fleet offices, also those that failed or have not soaked","command":"myrctl fleet promote offices --revision 5dca619f3aac --reason REASON","fleets":["offices"],"fleet":"offices","revision":"5dca619f3aac6b247a62d87c6bf3bb801c43815eaca5e89fecf2099348a0ef27"}]},"ran":false,"rollouts":[]},{"number":4,"revision":"6c920dca415f0a349aa1c9b45dedb7439c368fa723e82f24f345e0e4e81ead72","label":"6c920dc","through":"2dc32650b624e80e8e3aac5f0a2ca4aabbec74222fa23f9a9c8aefa494b0eeac","after":4,"position":5,"syncedAt":"2027-01-10T00:49:51.791656Z","commits":[],"commitCount":1,"kinds":["CONFIG"],"fixes":[],"added":["e6a0d799d21a5e5eaf43"],"removed":[],"undoneBy":0,"state":"WAITING","reason":{"code":"PROMOTION","text":"it is blocked by revision 5dca619f3aac, which has an open failure or finding in fleet lab","outlook":"HELD","detailCode":"failing","revision":"5dca619f3aac6b247a62d87c6bf3bb801c43815eaca5e89fecf2099348a0ef27","fleet":"lab","hosts":[],"details":[],"upstreamDetails":["the rollout in fleet lab has stopped on a failure: 1 agent failed in wave 1 (\"all\"): config failed"],"facts":["CARRIES_FAILURE"],"partialUndos":[],"actions":[{"kind":"COMMIT","text":"commit an edit that undoes what changed in fleet offices with revision 5dca619; if it added masking, correct that masking instead of removing it","command":"","fleets":[],"fleet":"","revision":"5dca619f3aac6b247a62d87c6bf3bb801c43815eaca5e89fecf2099348a0ef27"},{"kind":"ACCEPT","text":"accept the failure in fleet lab as harmless","command":"myrctl fleet accept lab --failure 4170815f --reason REASON","fleets":["lab","offices"],"fleet":"lab","revision":""},{"kind":"PROMOTE","text":"promote 6c920dc and all earlier commits to fleet offices, also those that failed or have not soaked","command":"myrctl fleet promote offices --revision 6c920dca415f --reason REASON","fleets":["offices"],"fleet":"offices","revision":"6c920dca415f0a349aa1c9b45dedb7439c368fa723e82f24f345e0e4e81ead72"}]},"ran":false,"rollouts":[]}],"completed":[{"kind":"CONFIG","entry":2,"rollout":"01a2fd12-a443-743e-9511-c6940133a359"},{"kind":"VERSION","entry":2},{"kind":"SUPERVISOR","entry":2},{"kind":"UPDATER","entry":2}],"running":2,"assigned":2,"knownGood":["1","2"],"brought":[]}');
INSERT INTO public.fleet_histories (fleet, version, revision, state) VALUES ('production', '5f17bfd7-3336-48ea-a355-e78b0e6e13b3', '2dc32650b624e80e8e3aac5f0a2ca4aabbec74222fa23f9a9c8aefa494b0eeac', '{"revision":"2dc32650b624e80e8e3aac5f0a2ca4aabbec74222fa23f9a9c8aefa494b0eeac","position":7,"entries":[{"number":1,"revision":"e94b410ade6e7542d309ed1139307e5f19cefe1e035bcd62e87d6fe366b8b02e","label":"e94b410","through":"5dca619f3aac6b247a62d87c6bf3bb801c43815eaca5e89fecf2099348a0ef27","after":0,"position":1,"syncedAt":"2027-01-10T00:49:35.188242Z","commits":[{"sha":"e94b410ade6e7542d309ed1139307e5f19cefe1e035bcd62e87d6fe366b8b02e","subject":"","author":"","undone":false}],"commitCount":1,"kinds":["CONFIG"],"fixes":[],"added":[],"removed":[],"undoneBy":0,"state":"REPLACED","reason":{"code":"LATER_COMMIT","text":"the fleet has moved on to e94b410 + 29b4159","outlook":"NEVER","detailCode":"","revision":"f500a74ad45e816a0694c669e6e01aff0b0470de-5dca619-29b4159","fleet":"","hosts":[],"details":[],"upstreamDetails":[],"facts":[],"partialUndos":[],"actions":[]},"ran":true,"rollouts":["01a2fd12-c7cc-7820-9aba-d0f2a757bfb6"]},{"number":4,"revision":"f500a74ad45e816a0694c669e6e01aff0b0470de-5dca619-29b4159","label":"e94b410 + 29b4159","through":"f500a74ad45e816a0694c669e6e01aff0b0470de-5dca619-29b4159","after":4,"position":4,"syncedAt":"2027-01-10T00:49:56.212497031Z","commits":[{"sha":"29b4159edf7cd6885d978877996346c2430b90ab3ef31a5a2c80b39dedf6d363","subject":"","author":"","undone":false}],"commitCount":1,"kinds":["CONFIG"],"fixes":["3"],"added":[],"removed":[],"undoneBy":0,"state":"RUNNING","reason":{"code":"RUNNING","text":"the fleet runs it","outlook":"COMING","detailCode":"","revision":"","fleet":"","hosts":[],"details":[],"upstreamDetails":[],"facts":[],"partialUndos":[],"actions":[]},"ran":true,"rollouts":["01a2fd12-c7cc-7820-9aba-d0f2a757bfb6"]},{"number":2,"revision":"6c920dca415f0a349aa1c9b45dedb7439c368fa723e82f24f345e0e4e81ead72","label":"6c920dc","through":"6c920dca415f0a349aa1c9b45dedb7439c368fa723e82f24f345e0e4e81ead72","after":4,"position":5,"syncedAt":"2027-01-10T00:49:51.791656Z","commits":[{"sha":"6c920dca415f0a349aa1c9b45dedb7439c368fa723e82f24f345e0e4e81ead72","subject":"","author":"","undone":false}],"commitCount":1,"kinds":["CONFIG"],"fixes":[],"agent":"01a2fd12-76cb-7fa3-a4a1-6452d195b768","added":["6ba004749616dc368a89"],"removed":[],"undoneBy":0,"state":"WAITING","reason":{"code":"PROMOTION","text":"it is soaking in fleet staging","outlook":"COMING","detailCode":"soaking","revision":"6c920dca415f0a349aa1c9b45dedb7439c368fa723e82f24f345e0e4e81ead72","fleet":"staging","hosts":[],"until":"2027-01-10T01:09:54Z","details":[],"upstreamDetails":["it has no selfTelemetry, so only its health is checked"],"facts":[],"partialUndos":[],"actions":[{"kind":"PROMOTE","text":"promote 29b4159 and all earlier commits to fleet production, also those that failed or have not soaked","command":"myrctl fleet promote production --revision 29b4159edf7c --reason REASON","fleets":["production"],"fleet":"production","revision":"29b4159edf7cd6885d978877996346c2430b90ab3ef31a5a2c80b39dedf6d363"}]},"ran":false,"rollouts":[]},{"number":3,"revision":"29b4159edf7cd6885d978877996346c2430b90ab3ef31a5a2c80b39dedf6d363","label":"29b4159","through":"2dc32650b624e80e8e3aac5f0a2ca4aabbec74222fa23f9a9c8aefa494b0eeac","after":5,"position":6,"syncedAt":"2027-01-10T00:49:54.880122Z","commits":[{"sha":"29b4159edf7cd6885d978877996346c2430b90ab3ef31a5a2c80b39dedf6d363","subject":"","author":"","undone":false}],"commitCount":1,"kinds":["CONFIG"],"fixes":[],"added":[],"removed":[],"undoneBy":0,"state":"RUNNING","reason":{"code":"RUNNING","text":"the fleet runs it","outlook":"COMING","detailCode":"","revision":"","fleet":"","hosts":[],"details":[],"upstreamDetails":[],"facts":[],"partialUndos":[],"actions":[]},"ran":true,"rollouts":["01a2fd12-c7cc-7820-9aba-d0f2a757bfb6"]}],"completed":[{"kind":"CONFIG","entry":4,"rollout":"01a2fd12-c7cc-7820-9aba-d0f2a757bfb6"},{"kind":"VERSION","entry":4},{"kind":"SUPERVISOR","entry":4},{"kind":"UPDATER","entry":4}],"running":4,"assigned":4,"knownGood":["1","4"],"brought":[]}');
INSERT INTO public.fleet_histories (fleet, version, revision, state) VALUES ('staging', '9fc96bcb-07bd-43d8-ae2a-3968b97b5a26', '2dc32650b624e80e8e3aac5f0a2ca4aabbec74222fa23f9a9c8aefa494b0eeac', '{"revision":"2dc32650b624e80e8e3aac5f0a2ca4aabbec74222fa23f9a9c8aefa494b0eeac","position":7,"entries":[{"number":1,"revision":"e94b410ade6e7542d309ed1139307e5f19cefe1e035bcd62e87d6fe366b8b02e","label":"e94b410","through":"5dca619f3aac6b247a62d87c6bf3bb801c43815eaca5e89fecf2099348a0ef27","after":0,"position":1,"syncedAt":"2027-01-10T00:49:35.188242Z","commits":[{"sha":"e94b410ade6e7542d309ed1139307e5f19cefe1e035bcd62e87d6fe366b8b02e","subject":"","author":"","undone":false}],"commitCount":1,"kinds":["CONFIG"],"fixes":[],"added":[],"removed":[],"undoneBy":0,"state":"REPLACED","reason":{"code":"LATER_COMMIT","text":"the fleet has moved on to 6c920dc","outlook":"NEVER","detailCode":"","revision":"6c920dca415f0a349aa1c9b45dedb7439c368fa723e82f24f345e0e4e81ead72","fleet":"","hosts":[],"details":[],"upstreamDetails":[],"facts":[],"partialUndos":[],"actions":[]},"ran":true,"rollouts":["01a2fd12-b776-76e5-9724-d7adda6ea97c"]},{"number":2,"revision":"6c920dca415f0a349aa1c9b45dedb7439c368fa723e82f24f345e0e4e81ead72","label":"6c920dc","through":"2dc32650b624e80e8e3aac5f0a2ca4aabbec74222fa23f9a9c8aefa494b0eeac","after":4,"position":5,"syncedAt":"2027-01-10T00:49:51.791656Z","commits":[{"sha":"6c920dca415f0a349aa1c9b45dedb7439c368fa723e82f24f345e0e4e81ead72","subject":"","author":"","undone":false}],"commitCount":1,"kinds":["CONFIG"],"fixes":[],"added":[],"removed":[],"undoneBy":0,"state":"RUNNING","reason":{"code":"RUNNING","text":"the fleet runs it","outlook":"COMING","detailCode":"","revision":"","fleet":"","hosts":[],"details":[],"upstreamDetails":[],"facts":[],"partialUndos":[],"actions":[]},"ran":true,"rollouts":["01a2fd12-b776-76e5-9724-d7adda6ea97c"]}],"completed":[{"kind":"CONFIG","entry":2,"rollout":"01a2fd12-b776-76e5-9724-d7adda6ea97c"},{"kind":"VERSION","entry":2},{"kind":"SUPERVISOR","entry":2},{"kind":"UPDATER","entry":2}],"running":2,"assigned":2,"knownGood":["1","2"],"brought":[]}');

INSERT INTO public.fleet_marks (fleet, "position", rollout_id, ended_at, mark) VALUES ('lab', 0, '01a2fd12-af17-7de0-a09a-fe741938d163', NULL, '{"id": "4170815f", "kind": "HEALTH", "text": "1 agent failed in wave 1 (\"all\"): config failed", "check": "", "hosts": ["lab-1"], "agents": ["01a2fd12-76db-71b2-a948-1c1906e52ffb"], "earlier": ["e94b410ade6e7542d309ed1139307e5f19cefe1e035bcd62e87d6fe366b8b02e", "ef3590a271a2e7995da72b1365317f43a8f35b38e9354284f2f0c26c9909915d"], "finding": "", "foundAt": "2027-01-10T00:49:51.021822895Z", "revision": "5dca619f3aac6b247a62d87c6bf3bb801c43815eaca5e89fecf2099348a0ef27", "waitsFor": "a fix or a retry to complete its rollout", "ofRestart": false, "rolledOutAt": "2027-01-10T00:49:49.847800Z", "ofConfiguration": true}');

INSERT INTO public.fleet_promotions (fleet, promoted, kept, brought, state, hotfixes, details) VALUES ('stores', '{"revision": "29b4159edf7cd6885d978877996346c2430b90ab3ef31a5a2c80b39dedf6d363", "declaredAs": "stores", "distribution": "otelcol-contrib"}', '{29b4159edf7cd6885d978877996346c2430b90ab3ef31a5a2c80b39dedf6d363,2dc32650b624e80e8e3aac5f0a2ca4aabbec74222fa23f9a9c8aefa494b0eeac}', '{e94b410ade6e7542d309ed1139307e5f19cefe1e035bcd62e87d6fe366b8b02e}', '{"soak": "PT20M", "steps": [{"own": {"hashes": "1 2", "versions": {}}, "needs": [], "number": 0, "seenAt": "2027-01-10T00:49:35.687047752Z", "source": {"revision": "e94b410ade6e7542d309ed1139307e5f19cefe1e035bcd62e87d6fe366b8b02e", "declaredAs": "stores", "distribution": "otelcol-contrib"}, "trials": {}, "passage": "RAN", "replaced": false, "promotedAt": "2027-01-10T00:49:35.687047752Z"}, {"own": {"hashes": "0 0", "versions": {}}, "needs": [], "number": 1, "seenAt": "2027-01-10T00:49:37.902256855Z", "source": {"revision": "ef3590a271a2e7995da72b1365317f43a8f35b38e9354284f2f0c26c9909915d", "declaredAs": "stores", "distribution": "otelcol-contrib"}, "trials": {}, "passage": "RAN", "replaced": false, "promotedAt": "2027-01-10T00:49:37.902256855Z"}, {"own": {"hashes": "0 0", "versions": {}}, "needs": [], "number": 2, "seenAt": "2027-01-10T00:49:49.813310561Z", "source": {"revision": "5dca619f3aac6b247a62d87c6bf3bb801c43815eaca5e89fecf2099348a0ef27", "declaredAs": "stores", "distribution": "otelcol-contrib"}, "trials": {}, "passage": "RAN", "replaced": false, "promotedAt": "2027-01-10T00:49:49.813310561Z"}, {"own": {"hashes": "0 0", "versions": {}}, "needs": [], "number": 3, "seenAt": "2027-01-10T00:49:51.964371057Z", "source": {"revision": "6c920dca415f0a349aa1c9b45dedb7439c368fa723e82f24f345e0e4e81ead72", "declaredAs": "stores", "distribution": "otelcol-contrib"}, "trials": {}, "passage": "RAN", "replaced": false, "promotedAt": "2027-01-10T00:49:51.964371057Z"}, {"own": {"hashes": "0 0", "versions": {}}, "needs": [], "number": 4, "seenAt": "2027-01-10T00:49:54.957019819Z", "source": {"revision": "29b4159edf7cd6885d978877996346c2430b90ab3ef31a5a2c80b39dedf6d363", "declaredAs": "stores", "distribution": "otelcol-contrib"}, "trials": {}, "passage": "RAN", "replaced": false, "promotedAt": "2027-01-10T00:49:54.957019819Z"}, {"own": {"hashes": "-npqm8flsia23 -1a5ennfozfpkj -j2x6sl7cgo1g -b2r09c9l6tk3 jh2uc66tnn0q", "versions": {}}, "needs": ["edge"], "number": 5, "seenAt": "2027-01-10T00:49:59.089463835Z", "source": {"revision": "2dc32650b624e80e8e3aac5f0a2ca4aabbec74222fa23f9a9c8aefa494b0eeac", "declaredAs": "stores", "distribution": "otelcol-contrib"}, "trials": {"edge": {"state": "WAITING", "change": {"hashes": "-npqm8flsia23 -1a5ennfozfpkj -j2x6sl7cgo1g -b2r09c9l6tk3 jh2uc66tnn0q", "versions": {}}, "soaked": "PT0S", "cutShort": [], "versions": {}, "startedLate": false}}, "passage": "PENDING", "replaced": false}], "fleets": ["edge"], "brought": ["e94b410ade6e7542d309ed1139307e5f19cefe1e035bcd62e87d6fe366b8b02e"], "evaluated": true, "conditions": {"edge": {"stop": "NONE", "detail": "", "health": "CLEAN"}}, "observedAt": "2027-01-10T00:49:59.089463835Z"}', '{}', '{"notes": {}, "stages": [{"state": "PROMOTED", "waits": [], "remarks": [], "remedies": [], "revision": "e94b410ade6e7542d309ed1139307e5f19cefe1e035bcd62e87d6fe366b8b02e", "promotedAt": "2027-01-10T00:49:35.687047752Z", "changesFleet": true}, {"state": "PROMOTED", "waits": [], "remarks": [], "remedies": [], "revision": "ef3590a271a2e7995da72b1365317f43a8f35b38e9354284f2f0c26c9909915d", "promotedAt": "2027-01-10T00:49:37.902256855Z", "changesFleet": false}, {"state": "PROMOTED", "waits": [], "remarks": [], "remedies": [], "revision": "5dca619f3aac6b247a62d87c6bf3bb801c43815eaca5e89fecf2099348a0ef27", "promotedAt": "2027-01-10T00:49:49.813310561Z", "changesFleet": false}, {"state": "PROMOTED", "waits": [], "remarks": [], "remedies": [], "revision": "6c920dca415f0a349aa1c9b45dedb7439c368fa723e82f24f345e0e4e81ead72", "promotedAt": "2027-01-10T00:49:51.964371057Z", "changesFleet": false}, {"state": "PROMOTED", "waits": [], "remarks": [], "remedies": [], "revision": "29b4159edf7cd6885d978877996346c2430b90ab3ef31a5a2c80b39dedf6d363", "promotedAt": "2027-01-10T00:49:54.957019819Z", "changesFleet": false}, {"state": "WAITING", "waits": [{"hosts": [], "detail": "", "reason": "ROLLING_OUT", "commands": [], "revision": "2dc32650b624e80e8e3aac5f0a2ca4aabbec74222fa23f9a9c8aefa494b0eeac", "upstream": "edge", "qualifier": "NONE"}], "remarks": [], "remedies": [{"kind": "PROMOTE", "fleet": "stores", "revision": "2dc32650b624e80e8e3aac5f0a2ca4aabbec74222fa23f9a9c8aefa494b0eeac"}], "revision": "2dc32650b624e80e8e3aac5f0a2ca4aabbec74222fa23f9a9c8aefa494b0eeac", "changesFleet": true}], "masking": {"0 e94b410ade6e7542d309ed1139307e5f19cefe1e035bcd62e87d6fe366b8b02e": {"editsReceiver": true}}, "partial": {}, "retained": {}, "stagesOf": "5 2dc32650b624e80e8e3aac5f0a2ca4aabbec74222fa23f9a9c8aefa494b0eeac 2027-01-10T00:49:59.089463835Z 1 0", "conditions": {"edge": {"hosts": [], "detail": "", "outage": false, "commands": [], "revertedAt": ""}}}');
INSERT INTO public.fleet_promotions (fleet, promoted, kept, brought, state, hotfixes, details) VALUES ('production', '{"revision": "f500a74ad45e816a0694c669e6e01aff0b0470de-5dca619-29b4159", "declaredAs": "production", "distribution": "otelcol-contrib"}', '{f500a74ad45e816a0694c669e6e01aff0b0470de-5dca619-29b4159,5dca619f3aac6b247a62d87c6bf3bb801c43815eaca5e89fecf2099348a0ef27,6c920dca415f0a349aa1c9b45dedb7439c368fa723e82f24f345e0e4e81ead72,29b4159edf7cd6885d978877996346c2430b90ab3ef31a5a2c80b39dedf6d363,2dc32650b624e80e8e3aac5f0a2ca4aabbec74222fa23f9a9c8aefa494b0eeac}', '{e94b410ade6e7542d309ed1139307e5f19cefe1e035bcd62e87d6fe366b8b02e}', '{"soak": "PT20M", "steps": [{"own": {"hashes": "1 2", "versions": {}}, "needs": [], "number": 0, "seenAt": "2027-01-10T00:49:35.659347505Z", "source": {"revision": "e94b410ade6e7542d309ed1139307e5f19cefe1e035bcd62e87d6fe366b8b02e", "declaredAs": "production", "distribution": "otelcol-contrib"}, "trials": {}, "passage": "RAN", "replaced": false, "promotedAt": "2027-01-10T00:49:35.659347505Z"}, {"own": {"hashes": "0 0", "versions": {}}, "needs": [], "number": 1, "seenAt": "2027-01-10T00:49:37.861458424Z", "source": {"revision": "ef3590a271a2e7995da72b1365317f43a8f35b38e9354284f2f0c26c9909915d", "declaredAs": "production", "distribution": "otelcol-contrib"}, "trials": {}, "passage": "RAN", "replaced": false, "promotedAt": "2027-01-10T00:49:37.861458424Z"}, {"own": {"hashes": "0 0", "versions": {}}, "needs": [], "number": 2, "seenAt": "2027-01-10T00:49:49.800882548Z", "source": {"revision": "5dca619f3aac6b247a62d87c6bf3bb801c43815eaca5e89fecf2099348a0ef27", "declaredAs": "production", "distribution": "otelcol-contrib"}, "trials": {}, "passage": "RAN", "replaced": false, "promotedAt": "2027-01-10T00:49:49.800882548Z"}, {"own": {"hashes": "11ddz0x0hl2hm 1h2xwioaqh51m 11l108jmgpw5i -lxx6axfvec1t -10lo8lvit2zaq", "versions": {}}, "needs": ["staging"], "number": 3, "seenAt": "2027-01-10T00:49:51.942930278Z", "source": {"revision": "6c920dca415f0a349aa1c9b45dedb7439c368fa723e82f24f345e0e4e81ead72", "declaredAs": "production", "distribution": "otelcol-contrib"}, "trials": {"staging": {"state": "SOAKING", "change": {"hashes": "11ddz0x0hl2hm 1h2xwioaqh51m 11l108jmgpw5i -lxx6axfvec1t -10lo8lvit2zaq", "versions": {}}, "soaked": "PT28.23357201S", "cutShort": [], "versions": {}, "startedLate": false}}, "passage": "PENDING", "replaced": false}, {"own": {"hashes": "-jurpsy9y7b7r -11iemjcu5kn2a -1qmngaby4zy7y 1kuk6dvjr3e7u f164bikhseey", "versions": {}}, "needs": [], "number": 4, "seenAt": "2027-01-10T00:49:54.940343447Z", "source": {"revision": "29b4159edf7cd6885d978877996346c2430b90ab3ef31a5a2c80b39dedf6d363", "declaredAs": "production", "distribution": "otelcol-contrib"}, "trials": {}, "passage": "PENDING", "replaced": false}, {"own": {"hashes": "0 0", "versions": {}}, "needs": [], "number": 5, "seenAt": "2027-01-10T00:49:59.052296483Z", "source": {"revision": "2dc32650b624e80e8e3aac5f0a2ca4aabbec74222fa23f9a9c8aefa494b0eeac", "declaredAs": "production", "distribution": "otelcol-contrib"}, "trials": {}, "passage": "PENDING", "replaced": false}], "fleets": ["staging"], "brought": ["e94b410ade6e7542d309ed1139307e5f19cefe1e035bcd62e87d6fe366b8b02e"], "evaluated": true, "conditions": {"staging": {"stop": "NONE", "detail": "it has no selfTelemetry, so only its health is checked", "health": "CLEAN"}}, "observedAt": "2027-01-10T00:50:23.173915457Z"}', '{"wanted": [{"at": "2027-01-10T00:49:55.519866863Z", "by": "token:01a2fd12-6cdd-7966-a2a2-f333bc8af905", "step": 4, "parent": "6c920dca415f0a349aa1c9b45dedb7439c368fa723e82f24f345e0e4e81ead72", "reason": "test", "revision": "29b4159edf7cd6885d978877996346c2430b90ab3ef31a5a2c80b39dedf6d363", "lastRevert": "1970-01-01T00:00:00Z"}], "composed": {"revision": "f500a74ad45e816a0694c669e6e01aff0b0470de-5dca619-29b4159", "declaredAs": "production", "distribution": "otelcol-contrib"}, "reverted": []}', '{"notes": {}, "stages": [{"state": "PROMOTED", "waits": [], "remarks": [], "remedies": [], "revision": "e94b410ade6e7542d309ed1139307e5f19cefe1e035bcd62e87d6fe366b8b02e", "promotedAt": "2027-01-10T00:49:35.659347505Z", "changesFleet": true}, {"state": "PROMOTED", "waits": [], "remarks": [], "remedies": [], "revision": "ef3590a271a2e7995da72b1365317f43a8f35b38e9354284f2f0c26c9909915d", "promotedAt": "2027-01-10T00:49:37.861458424Z", "changesFleet": false}, {"state": "PROMOTED", "waits": [], "remarks": [], "remedies": [], "revision": "5dca619f3aac6b247a62d87c6bf3bb801c43815eaca5e89fecf2099348a0ef27", "promotedAt": "2027-01-10T00:49:49.800882548Z", "changesFleet": false}, {"state": "SOAKING", "waits": [{"hosts": [], "until": "2027-01-10T01:09:54.940343447Z", "detail": "it has no selfTelemetry, so only its health is checked", "reason": "SOAKING", "commands": [], "revision": "6c920dca415f0a349aa1c9b45dedb7439c368fa723e82f24f345e0e4e81ead72", "upstream": "staging", "qualifier": "NONE"}], "remarks": [], "remedies": [{"kind": "PROMOTE", "fleet": "production", "revision": "29b4159edf7cd6885d978877996346c2430b90ab3ef31a5a2c80b39dedf6d363"}], "revision": "6c920dca415f0a349aa1c9b45dedb7439c368fa723e82f24f345e0e4e81ead72", "changesFleet": true}, {"skip": {"at": "2027-01-10T00:49:55.519866863Z", "by": "token:01a2fd12-6cdd-7966-a2a2-f333bc8af905", "reason": "test"}, "state": "PROMOTED", "waits": [], "remarks": [], "remedies": [], "revision": "29b4159edf7cd6885d978877996346c2430b90ab3ef31a5a2c80b39dedf6d363", "promotedAt": "2027-01-10T00:49:55.519866863Z", "changesFleet": true}, {"state": "SOAKING", "waits": [{"hosts": [], "until": "2027-01-10T01:09:54.940343447Z", "detail": "it has no selfTelemetry, so only its health is checked", "reason": "SOAKING", "commands": [], "revision": "6c920dca415f0a349aa1c9b45dedb7439c368fa723e82f24f345e0e4e81ead72", "upstream": "staging", "qualifier": "NONE"}], "remarks": [], "remedies": [{"kind": "PROMOTE", "fleet": "production", "revision": "2dc32650b624e80e8e3aac5f0a2ca4aabbec74222fa23f9a9c8aefa494b0eeac"}], "revision": "2dc32650b624e80e8e3aac5f0a2ca4aabbec74222fa23f9a9c8aefa494b0eeac", "changesFleet": false}], "masking": {"0 e94b410ade6e7542d309ed1139307e5f19cefe1e035bcd62e87d6fe366b8b02e": {"editsReceiver": true}}, "partial": {}, "retained": {}, "stagesOf": "5 2dc32650b624e80e8e3aac5f0a2ca4aabbec74222fa23f9a9c8aefa494b0eeac 2027-01-10T00:50:23.173915457Z 3 0", "conditions": {"staging": {"hosts": [], "detail": "it has no selfTelemetry, so only its health is checked", "outage": false, "commands": [], "revertedAt": ""}}}');
INSERT INTO public.fleet_promotions (fleet, promoted, kept, brought, state, hotfixes, details) VALUES ('offices', '{"revision": "ef3590a271a2e7995da72b1365317f43a8f35b38e9354284f2f0c26c9909915d", "declaredAs": "offices", "distribution": "otelcol-contrib"}', '{ef3590a271a2e7995da72b1365317f43a8f35b38e9354284f2f0c26c9909915d,e94b410ade6e7542d309ed1139307e5f19cefe1e035bcd62e87d6fe366b8b02e,5dca619f3aac6b247a62d87c6bf3bb801c43815eaca5e89fecf2099348a0ef27,6c920dca415f0a349aa1c9b45dedb7439c368fa723e82f24f345e0e4e81ead72,29b4159edf7cd6885d978877996346c2430b90ab3ef31a5a2c80b39dedf6d363,2dc32650b624e80e8e3aac5f0a2ca4aabbec74222fa23f9a9c8aefa494b0eeac}', '{ef3590a271a2e7995da72b1365317f43a8f35b38e9354284f2f0c26c9909915d}', '{"soak": "PT5S", "steps": [{"own": {"hashes": "1 2", "versions": {}}, "needs": [], "number": 0, "seenAt": "2027-01-10T00:49:35.491626698Z", "source": {"revision": "e94b410ade6e7542d309ed1139307e5f19cefe1e035bcd62e87d6fe366b8b02e", "declaredAs": "offices", "distribution": "otelcol-contrib"}, "trials": {}, "passage": "RAN", "replaced": false, "promotedAt": "2027-01-10T00:49:35.491626698Z"}, {"own": {"hashes": "-ik94ntc5ids0 18x0aysz9ftfv 11l108jmgpw5i 1ctjxa76qliq1 -p1nf3ttd9qo8", "versions": {}}, "needs": ["lab"], "number": 1, "seenAt": "2027-01-10T00:49:37.643639039Z", "source": {"revision": "ef3590a271a2e7995da72b1365317f43a8f35b38e9354284f2f0c26c9909915d", "declaredAs": "offices", "distribution": "otelcol-contrib"}, "trials": {"lab": {"state": "SOAKED", "change": {"hashes": "-ik94ntc5ids0 18x0aysz9ftfv 11l108jmgpw5i 1ctjxa76qliq1 -p1nf3ttd9qo8", "versions": {}}, "soaked": "PT5.207355964S", "cutShort": [], "versions": {}, "startedLate": false}}, "passage": "RAN", "replaced": false, "promotedAt": "2027-01-10T00:49:47.014386309Z"}, {"own": {"hashes": "z8uf6fnfp5r9 yyj17y4g992c 11l108jmgpw5i -p1nf3ttd9qo8 116c4zsu0396c", "versions": {}}, "needs": ["lab"], "number": 2, "seenAt": "2027-01-10T00:49:49.773004031Z", "source": {"revision": "5dca619f3aac6b247a62d87c6bf3bb801c43815eaca5e89fecf2099348a0ef27", "declaredAs": "offices", "distribution": "otelcol-contrib"}, "trials": {"lab": {"state": "FAILED", "change": {"hashes": "z8uf6fnfp5r9 yyj17y4g992c 11l108jmgpw5i -p1nf3ttd9qo8 116c4zsu0396c", "versions": {}}, "soaked": "PT0S", "cutShort": [], "versions": {}, "startedLate": false}}, "passage": "PENDING", "replaced": false}, {"own": {"hashes": "-hndeadu2sk9 -50452l4s1phu -etcik4xdxgt8 -18rfzk4dhqoiu 1556ogdw5s494 -1bmrg7s2wdd1 -z0xhp6j278l -1nhpptv98txl7", "versions": {}}, "needs": [], "number": 3, "seenAt": "2027-01-10T00:49:51.887798716Z", "source": {"revision": "6c920dca415f0a349aa1c9b45dedb7439c368fa723e82f24f345e0e4e81ead72", "declaredAs": "offices", "distribution": "otelcol-contrib"}, "trials": {}, "passage": "PENDING", "replaced": false}, {"own": {"hashes": "0 0", "versions": {}}, "needs": [], "number": 4, "seenAt": "2027-01-10T00:49:54.928686489Z", "source": {"revision": "29b4159edf7cd6885d978877996346c2430b90ab3ef31a5a2c80b39dedf6d363", "declaredAs": "offices", "distribution": "otelcol-contrib"}, "trials": {}, "passage": "PENDING", "replaced": false}, {"own": {"hashes": "0 0", "versions": {}}, "needs": [], "number": 5, "seenAt": "2027-01-10T00:49:59.037772587Z", "source": {"revision": "2dc32650b624e80e8e3aac5f0a2ca4aabbec74222fa23f9a9c8aefa494b0eeac", "declaredAs": "offices", "distribution": "otelcol-contrib"}, "trials": {}, "passage": "PENDING", "replaced": false}], "fleets": ["lab"], "brought": ["ef3590a271a2e7995da72b1365317f43a8f35b38e9354284f2f0c26c9909915d"], "evaluated": true, "conditions": {"lab": {"stop": "NONE", "detail": "the rollout in fleet lab has stopped on a failure: 1 agent failed in wave 1 (\"all\"): config failed", "health": "FAILING"}}, "observedAt": "2027-01-10T00:49:51.887798716Z"}', '{}', '{"notes": {"2 5dca619f3aac6b247a62d87c6bf3bb801c43815eaca5e89fecf2099348a0ef27 lab": {"fixed": false, "failure": {"detail": "1 agent failed in wave 1 (\"all\"): config failed", "revision": "5dca619f3aac6b247a62d87c6bf3bb801c43815eaca5e89fecf2099348a0ef27"}, "separate": false, "ofRestart": false}}, "stages": [{"state": "PROMOTED", "waits": [], "remarks": [], "remedies": [], "revision": "e94b410ade6e7542d309ed1139307e5f19cefe1e035bcd62e87d6fe366b8b02e", "promotedAt": "2027-01-10T00:49:35.491626698Z", "changesFleet": true}, {"state": "PROMOTED", "waits": [], "remarks": [], "remedies": [], "revision": "ef3590a271a2e7995da72b1365317f43a8f35b38e9354284f2f0c26c9909915d", "promotedAt": "2027-01-10T00:49:47.014386309Z", "changesFleet": true}, {"state": "HELD", "waits": [{"hosts": [], "detail": "the rollout in fleet lab has stopped on a failure: 1 agent failed in wave 1 (\"all\"): config failed", "reason": "FAILING", "commands": [], "revision": "5dca619f3aac6b247a62d87c6bf3bb801c43815eaca5e89fecf2099348a0ef27", "upstream": "lab", "qualifier": "NONE"}], "remarks": [], "remedies": [{"kind": "UNDO", "fleet": "offices", "revision": "5dca619f3aac6b247a62d87c6bf3bb801c43815eaca5e89fecf2099348a0ef27"}, {"kind": "ACCEPT", "fleet": "lab", "revision": "5dca619f3aac6b247a62d87c6bf3bb801c43815eaca5e89fecf2099348a0ef27"}, {"kind": "PROMOTE", "fleet": "offices", "revision": "5dca619f3aac6b247a62d87c6bf3bb801c43815eaca5e89fecf2099348a0ef27"}], "revision": "5dca619f3aac6b247a62d87c6bf3bb801c43815eaca5e89fecf2099348a0ef27", "changesFleet": true}, {"state": "HELD", "waits": [{"hosts": [], "detail": "the rollout in fleet lab has stopped on a failure: 1 agent failed in wave 1 (\"all\"): config failed", "reason": "FAILING", "commands": [], "revision": "5dca619f3aac6b247a62d87c6bf3bb801c43815eaca5e89fecf2099348a0ef27", "upstream": "lab", "qualifier": "NONE"}], "remarks": [], "remedies": [{"kind": "UNDO", "fleet": "offices", "revision": "5dca619f3aac6b247a62d87c6bf3bb801c43815eaca5e89fecf2099348a0ef27"}, {"kind": "ACCEPT", "fleet": "lab", "revision": "5dca619f3aac6b247a62d87c6bf3bb801c43815eaca5e89fecf2099348a0ef27"}, {"kind": "HOTFIX", "fleet": "offices", "revision": "6c920dca415f0a349aa1c9b45dedb7439c368fa723e82f24f345e0e4e81ead72"}, {"kind": "PROMOTE", "fleet": "offices", "revision": "6c920dca415f0a349aa1c9b45dedb7439c368fa723e82f24f345e0e4e81ead72"}], "revision": "6c920dca415f0a349aa1c9b45dedb7439c368fa723e82f24f345e0e4e81ead72", "changesFleet": true}, {"state": "HELD", "waits": [{"hosts": [], "detail": "the rollout in fleet lab has stopped on a failure: 1 agent failed in wave 1 (\"all\"): config failed", "reason": "FAILING", "commands": [], "revision": "5dca619f3aac6b247a62d87c6bf3bb801c43815eaca5e89fecf2099348a0ef27", "upstream": "lab", "qualifier": "NONE"}], "remarks": [], "remedies": [{"kind": "UNDO", "fleet": "offices", "revision": "5dca619f3aac6b247a62d87c6bf3bb801c43815eaca5e89fecf2099348a0ef27"}, {"kind": "ACCEPT", "fleet": "lab", "revision": "5dca619f3aac6b247a62d87c6bf3bb801c43815eaca5e89fecf2099348a0ef27"}, {"kind": "PROMOTE", "fleet": "offices", "revision": "29b4159edf7cd6885d978877996346c2430b90ab3ef31a5a2c80b39dedf6d363"}], "revision": "29b4159edf7cd6885d978877996346c2430b90ab3ef31a5a2c80b39dedf6d363", "changesFleet": false}, {"state": "HELD", "waits": [{"hosts": [], "detail": "the rollout in fleet lab has stopped on a failure: 1 agent failed in wave 1 (\"all\"): config failed", "reason": "FAILING", "commands": [], "revision": "5dca619f3aac6b247a62d87c6bf3bb801c43815eaca5e89fecf2099348a0ef27", "upstream": "lab", "qualifier": "NONE"}], "remarks": [], "remedies": [{"kind": "UNDO", "fleet": "offices", "revision": "5dca619f3aac6b247a62d87c6bf3bb801c43815eaca5e89fecf2099348a0ef27"}, {"kind": "ACCEPT", "fleet": "lab", "revision": "5dca619f3aac6b247a62d87c6bf3bb801c43815eaca5e89fecf2099348a0ef27"}, {"kind": "PROMOTE", "fleet": "offices", "revision": "2dc32650b624e80e8e3aac5f0a2ca4aabbec74222fa23f9a9c8aefa494b0eeac"}], "revision": "2dc32650b624e80e8e3aac5f0a2ca4aabbec74222fa23f9a9c8aefa494b0eeac", "changesFleet": false}], "masking": {"0 e94b410ade6e7542d309ed1139307e5f19cefe1e035bcd62e87d6fe366b8b02e": {"editsReceiver": true}}, "partial": {"3 6c920dca415f0a349aa1c9b45dedb7439c368fa723e82f24f345e0e4e81ead72": ["-1950003526021112924", "-174151206459190693"]}, "retained": {}, "stagesOf": "5 2dc32650b624e80e8e3aac5f0a2ca4aabbec74222fa23f9a9c8aefa494b0eeac 2027-01-10T00:49:51.887798716Z 4 0", "conditions": {"lab": {"hosts": [], "detail": "the rollout in fleet lab has stopped on a failure: 1 agent failed in wave 1 (\"all\"): config failed", "outage": false, "commands": [], "revertedAt": ""}}}');

INSERT INTO public.fleet_revisions (fleet, "position", revision, declared_as, state, rollout_id, by_revert, at) VALUES ('offices', 0, 'e94b410ade6e7542d309ed1139307e5f19cefe1e035bcd62e87d6fe366b8b02e', 'offices', 'good', NULL, false, '2027-01-10 00:49:37.341726+00');
INSERT INTO public.fleet_revisions (fleet, "position", revision, declared_as, state, rollout_id, by_revert, at) VALUES ('offices', 1, 'ef3590a271a2e7995da72b1365317f43a8f35b38e9354284f2f0c26c9909915d', 'offices', 'good', '01a2fd12-a443-743e-9511-c6940133a359', false, '2027-01-10 00:49:47.07589+00');
INSERT INTO public.fleet_revisions (fleet, "position", revision, declared_as, state, rollout_id, by_revert, at) VALUES ('lab', 0, 'e94b410ade6e7542d309ed1139307e5f19cefe1e035bcd62e87d6fe366b8b02e', 'lab', 'good', NULL, false, '2027-01-10 00:49:35.42136+00');
INSERT INTO public.fleet_revisions (fleet, "position", revision, declared_as, state, rollout_id, by_revert, at) VALUES ('lab', 1, 'ef3590a271a2e7995da72b1365317f43a8f35b38e9354284f2f0c26c9909915d', 'lab', 'good', '01a2fd12-80cd-72bf-866c-3b175487abaf', false, '2027-01-10 00:49:37.999958+00');
INSERT INTO public.fleet_revisions (fleet, "position", revision, declared_as, state, rollout_id, by_revert, at) VALUES ('lab', 2, '5dca619f3aac6b247a62d87c6bf3bb801c43815eaca5e89fecf2099348a0ef27', 'lab', 'failing', '01a2fd12-af17-7de0-a09a-fe741938d163', false, '2027-01-10 00:49:49.8478+00');
INSERT INTO public.fleet_revisions (fleet, "position", revision, declared_as, state, rollout_id, by_revert, at) VALUES ('stores', 0, '29b4159edf7cd6885d978877996346c2430b90ab3ef31a5a2c80b39dedf6d363', 'stores', 'good', NULL, false, '2027-01-10 00:49:56.071492+00');
INSERT INTO public.fleet_revisions (fleet, "position", revision, declared_as, state, rollout_id, by_revert, at) VALUES ('production', 0, '5dca619f3aac6b247a62d87c6bf3bb801c43815eaca5e89fecf2099348a0ef27', 'production', 'good', NULL, false, '2027-01-10 00:49:50.967181+00');
INSERT INTO public.fleet_revisions (fleet, "position", revision, declared_as, state, rollout_id, by_revert, at) VALUES ('production', 1, 'f500a74ad45e816a0694c669e6e01aff0b0470de-5dca619-29b4159', 'production', 'good', '01a2fd12-c7cc-7820-9aba-d0f2a757bfb6', false, '2027-01-10 00:49:56.172864+00');
INSERT INTO public.fleet_revisions (fleet, "position", revision, declared_as, state, rollout_id, by_revert, at) VALUES ('staging', 0, '5dca619f3aac6b247a62d87c6bf3bb801c43815eaca5e89fecf2099348a0ef27', 'staging', 'good', NULL, false, '2027-01-10 00:49:49.762591+00');
INSERT INTO public.fleet_revisions (fleet, "position", revision, declared_as, state, rollout_id, by_revert, at) VALUES ('staging', 1, '6c920dca415f0a349aa1c9b45dedb7439c368fa723e82f24f345e0e4e81ead72', 'staging', 'good', '01a2fd12-b776-76e5-9724-d7adda6ea97c', false, '2027-01-10 00:49:51.990962+00');
INSERT INTO public.fleet_revisions (fleet, "position", revision, declared_as, state, rollout_id, by_revert, at) VALUES ('staging', 2, '2dc32650b624e80e8e3aac5f0a2ca4aabbec74222fa23f9a9c8aefa494b0eeac', 'staging', 'good', NULL, false, '2027-01-10 00:49:59.027613+00');
INSERT INTO public.fleet_revisions (fleet, "position", revision, declared_as, state, rollout_id, by_revert, at) VALUES ('edge', 0, '29b4159edf7cd6885d978877996346c2430b90ab3ef31a5a2c80b39dedf6d363', 'edge', 'good', NULL, false, '2027-01-10 00:49:54.923114+00');
INSERT INTO public.fleet_revisions (fleet, "position", revision, declared_as, state, rollout_id, by_revert, at) VALUES ('edge', 1, '2dc32650b624e80e8e3aac5f0a2ca4aabbec74222fa23f9a9c8aefa494b0eeac', 'edge', 'candidate', '01a2fd12-d360-795c-9aab-82112f7ea490', false, '2027-01-10 00:49:59.210922+00');

INSERT INTO public.gitops_commits (revision, author, message, committed_at, author_email) VALUES ('e94b410ade6e7542d309ed1139307e5f19cefe1e035bcd62e87d6fe366b8b02e', '', '', '2027-01-10 00:49:34.509915+00', '');
INSERT INTO public.gitops_commits (revision, author, message, committed_at, author_email) VALUES ('ef3590a271a2e7995da72b1365317f43a8f35b38e9354284f2f0c26c9909915d', '', '', '2027-01-10 00:49:37.396885+00', '');
INSERT INTO public.gitops_commits (revision, author, message, committed_at, author_email) VALUES ('5dca619f3aac6b247a62d87c6bf3bb801c43815eaca5e89fecf2099348a0ef27', '', '', '2027-01-10 00:49:49.656859+00', '');
INSERT INTO public.gitops_commits (revision, author, message, committed_at, author_email) VALUES ('6c920dca415f0a349aa1c9b45dedb7439c368fa723e82f24f345e0e4e81ead72', '', '', '2027-01-10 00:49:51.7641+00', '');
INSERT INTO public.gitops_commits (revision, author, message, committed_at, author_email) VALUES ('29b4159edf7cd6885d978877996346c2430b90ab3ef31a5a2c80b39dedf6d363', '', '', '2027-01-10 00:49:54.862892+00', '');
INSERT INTO public.gitops_commits (revision, author, message, committed_at, author_email) VALUES ('2dc32650b624e80e8e3aac5f0a2ca4aabbec74222fa23f9a9c8aefa494b0eeac', '', '', '2027-01-10 00:49:58.933559+00', '');

INSERT INTO public.gitops_files (path, body) VALUES ('production.yaml', '\x23204120686f746669782074616b65732077686f6c652066696c65732c20736f207468697320666c6565742068617320697473206f776e2e0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a2070726f64756374696f6e7d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a2070726f64756374696f6e7d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b74696d656f75743a2037737d0a2020726f6c6c6f75743a207b61667465723a207b666c656574733a205b73746167696e675d2c20736f616b3a2032306d7d7d0a');
INSERT INTO public.gitops_files (path, body) VALUES ('objects.yaml', '\x2320546865207265706f7369746f7279206f6620486973746f72795265636f726465722e2049747320636f6d6d697473207265706c61636520746578742c20736f20666c65657473207769746820657175616c2076616c756573206368616e676520746f6765746865722e0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20526f6c6c6f7574506f6c6963790a6d657461646174613a207b6e616d653a2064656661756c747d0a737065633a0a20206865616c7468576169743a2031730a202077617665733a205b7b6e616d653a20616c6c2c2070657263656e743a203130307d5d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20526f6c6c6f7574506f6c6963790a6d657461646174613a207b6e616d653a206465636c617265647d0a737065633a0a20206865616c7468576169743a2031730a202064617461466c6f773a207b6f6e556e6465636c617265644566666563743a2070617573657d0a202077617665733a205b7b6e616d653a2063616e6172792c2070657263656e743a2035307d2c207b6e616d653a20726573742c2070657263656e743a203130302c2072657175697265417070726f76616c3a20747275657d5d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a2073746167696e677d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a2073746167696e677d7d0a2020626c75657072696e743a20626173650a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a206c61627d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a206c61627d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b73697a653a203230327d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a206f6666696365737d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a206f6666696365737d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b73697a653a203230327d0a2020726f6c6c6f75743a207b61667465723a207b666c656574733a205b6c61625d2c20736f616b3a2035737d7d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a20656467657d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a20656467657d7d0a2020626c75657072696e743a2073616d706c65640a202073656c6654656c656d657472793a207b656e61626c65643a20747275652c20696e74657276616c3a2035737d0a2020726f6c6c6f75743a207b636f6e666967506f6c6963793a206465636c617265647d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a2073746f7265737d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a2073746f7265737d7d0a2020626c75657072696e743a2073616d706c65640a202073656c6654656c656d657472793a207b656e61626c65643a20747275652c20696e74657276616c3a2035737d0a2020726f6c6c6f75743a207b61667465723a207b666c656574733a205b656467655d2c20736f616b3a2032306d7d7d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20426c75657072696e740a6d657461646174613a207b6e616d653a20626173657d0a737065633a0a2020706172616d65746572733a0a202020202d207b6e616d653a2074696d656f75742c20747970653a206475726174696f6e2c2064656661756c743a2035737d0a202020202d207b6e616d653a2073697a652c20747970653a20696e742c2064656661756c743a203130317d0a2020636f6e6669673a0a202020207265636569766572733a0a2020202020206f746c703a207b70726f746f636f6c733a207b677270633a207b656e64706f696e743a20223132372e302e302e313a34333137227d7d7d0a2020202070726f636573736f72733a0a20202020202062617463683a207b74696d656f75743a20225b5b202e706172616d732e74696d656f7574205d5d222c2073656e645f62617463685f73697a653a20225b5b202e706172616d732e73697a65205d5d227d0a202020206578706f72746572733a0a2020202020206f746c705f677270633a207b656e64706f696e743a2022676174657761792e6578616d706c652e636f6d3a34333137227d0a20202020736572766963653a0a202020202020706970656c696e65733a0a20202020202020206c6f67733a207b7265636569766572733a205b6f746c705d2c2070726f636573736f72733a205b62617463685d2c206578706f72746572733a205b6f746c705f677270635d7d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20426c75657072696e740a6d657461646174613a207b6e616d653a2073616d706c65647d0a737065633a0a2020636f6e6669673a0a202020207265636569766572733a0a2020202020206f746c703a207b70726f746f636f6c733a207b677270633a207b656e64706f696e743a20223132372e302e302e313a34333137227d7d7d0a202020206578706f72746572733a0a2020202020206f746c705f677270633a207b656e64706f696e743a2022676174657761792e6578616d706c652e636f6d3a34333137227d0a20202020736572766963653a0a202020202020706970656c696e65733a0a20202020202020206c6f67733a207b7265636569766572733a205b6f746c705d2c2070726f636573736f72733a205b70726f626162696c69737469635f73616d706c65725d2c206578706f72746572733a205b6f746c705f677270635d7d0a2020202023204c6173742c20736f2074686174206f6e65207265706c6163656d656e74206368616e67657320697420616e6420617070656e647320746865206465636c61726174696f6e2e0a2020202070726f636573736f72733a0a20202020202070726f626162696c69737469635f73616d706c65723a207b73616d706c696e675f70657263656e746167653a2031307d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a204368616e67650a6d657461646174613a207b6e616d653a2073616d706c652d6c6f67737d0a737065633a0a2020666c656574733a205b656467652c2073746f7265735d0a20206578706563743a205b7b6578706f727465723a206f746c705f677270632c207369676e616c3a206c6f67732c20666163746f723a20302e317d5d0a');

INSERT INTO public.gitops_objects (kind, name, content_hash, content, file, line, revision) VALUES ('RolloutPolicy', 'default', '3315c69b49484716a0b9778fbfc47e6e876068c787993c8380b80f3b2876d5d9', '{"kind": "RolloutPolicy", "spec": {"waves": [{"name": "all", "percent": 100}], "healthWait": "1s"}, "metadata": {"name": "default"}, "apiVersion": "myriarch.dev/v1alpha1"}', 'objects.yaml', 2, 'e94b410ade6e7542d309ed1139307e5f19cefe1e035bcd62e87d6fe366b8b02e');
INSERT INTO public.gitops_objects (kind, name, content_hash, content, file, line, revision) VALUES ('RolloutPolicy', 'declared', '8f9ff689d527eba1cae0f76c1ed6e2d045b22e5ff2f0384a7d94920dcdf8340d', '{"kind": "RolloutPolicy", "spec": {"waves": [{"name": "canary", "percent": 50}, {"name": "rest", "percent": 100, "requireApproval": true}], "dataFlow": {"onUndeclaredEffect": "pause"}, "healthWait": "1s"}, "metadata": {"name": "declared"}, "apiVersion": "myriarch.dev/v1alpha1"}', 'objects.yaml', 9, 'e94b410ade6e7542d309ed1139307e5f19cefe1e035bcd62e87d6fe366b8b02e');
INSERT INTO public.gitops_objects (kind, name, content_hash, content, file, line, revision) VALUES ('Fleet', 'staging', 'c2c615a1d06cce75dcba459fd49b7f25ee49b3173ee4fa083a5cd783a32cd8d0', '{"kind": "Fleet", "spec": {"selector": {"matchAttributes": {"site.type": "staging"}}, "blueprint": "base"}, "metadata": {"name": "staging"}, "apiVersion": "myriarch.dev/v1alpha1"}', 'objects.yaml', 17, 'e94b410ade6e7542d309ed1139307e5f19cefe1e035bcd62e87d6fe366b8b02e');
INSERT INTO public.gitops_objects (kind, name, content_hash, content, file, line, revision) VALUES ('Fleet', 'edge', '261a407bc10094595a8aded64d473ed95c2a607fb0770e6f4584c55f0c5bf391', '{"kind": "Fleet", "spec": {"rollout": {"configPolicy": "declared"}, "selector": {"matchAttributes": {"site.type": "edge"}}, "blueprint": "sampled", "selfTelemetry": {"enabled": true, "interval": "5s"}}, "metadata": {"name": "edge"}, "apiVersion": "myriarch.dev/v1alpha1"}', 'objects.yaml', 41, 'e94b410ade6e7542d309ed1139307e5f19cefe1e035bcd62e87d6fe366b8b02e');
INSERT INTO public.gitops_objects (kind, name, content_hash, content, file, line, revision) VALUES ('Fleet', 'stores', '75e4f4094d9c1437b4822625d97c555b49a8b7bc59ef981a707847e192faa41c', '{"kind": "Fleet", "spec": {"rollout": {"after": {"soak": "20m", "fleets": ["edge"]}}, "selector": {"matchAttributes": {"site.type": "stores"}}, "blueprint": "sampled", "selfTelemetry": {"enabled": true, "interval": "5s"}}, "metadata": {"name": "stores"}, "apiVersion": "myriarch.dev/v1alpha1"}', 'objects.yaml', 50, 'e94b410ade6e7542d309ed1139307e5f19cefe1e035bcd62e87d6fe366b8b02e');
INSERT INTO public.gitops_objects (kind, name, content_hash, content, file, line, revision) VALUES ('Blueprint', 'base', 'a7089bb21fc96216dcbe33dd62a6b1aeca3d18c1ec4afd67b38aa329b235e377', '{"kind": "Blueprint", "spec": {"config": {"service": {"pipelines": {"logs": {"exporters": ["otlp_grpc"], "receivers": ["otlp"], "processors": ["batch"]}}}, "exporters": {"otlp_grpc": {"endpoint": "gateway.example.com:4317"}}, "receivers": {"otlp": {"protocols": {"grpc": {"endpoint": "127.0.0.1:4317"}}}}, "processors": {"batch": {"timeout": "[[ .params.timeout ]]", "send_batch_size": "[[ .params.size ]]"}}}, "parameters": [{"name": "timeout", "type": "duration", "default": "5s"}, {"name": "size", "type": "int", "default": 101}]}, "metadata": {"name": "base"}, "apiVersion": "myriarch.dev/v1alpha1"}', 'objects.yaml', 59, '6c920dca415f0a349aa1c9b45dedb7439c368fa723e82f24f345e0e4e81ead72');
INSERT INTO public.gitops_objects (kind, name, content_hash, content, file, line, revision) VALUES ('Fleet', 'production', '9bde4f838c01590dd122576f8a85bba348d664c655f5015a383a3b35d4542988', '{"kind": "Fleet", "spec": {"rollout": {"after": {"soak": "20m", "fleets": ["staging"]}}, "selector": {"matchAttributes": {"site.type": "production"}}, "blueprint": "base", "parameters": {"timeout": "7s"}}, "metadata": {"name": "production"}, "apiVersion": "myriarch.dev/v1alpha1"}', 'production.yaml', 2, '29b4159edf7cd6885d978877996346c2430b90ab3ef31a5a2c80b39dedf6d363');
INSERT INTO public.gitops_objects (kind, name, content_hash, content, file, line, revision) VALUES ('Fleet', 'lab', '22b132b0e37eec47fb1b2a74c53526fbcdc24c390af13ca480dfa8d015b90cdd', '{"kind": "Fleet", "spec": {"selector": {"matchAttributes": {"site.type": "lab"}}, "blueprint": "base", "parameters": {"size": 202}}, "metadata": {"name": "lab"}, "apiVersion": "myriarch.dev/v1alpha1"}', 'objects.yaml', 24, '5dca619f3aac6b247a62d87c6bf3bb801c43815eaca5e89fecf2099348a0ef27');
INSERT INTO public.gitops_objects (kind, name, content_hash, content, file, line, revision) VALUES ('Fleet', 'offices', 'f1f78eaed4a3ce553ed795ea01eb134e64d9fcd1db9e1a4c3f5f1901ba791c06', '{"kind": "Fleet", "spec": {"rollout": {"after": {"soak": "5s", "fleets": ["lab"]}}, "selector": {"matchAttributes": {"site.type": "offices"}}, "blueprint": "base", "parameters": {"size": 202}}, "metadata": {"name": "offices"}, "apiVersion": "myriarch.dev/v1alpha1"}', 'objects.yaml', 32, '5dca619f3aac6b247a62d87c6bf3bb801c43815eaca5e89fecf2099348a0ef27');
INSERT INTO public.gitops_objects (kind, name, content_hash, content, file, line, revision) VALUES ('Blueprint', 'sampled', '5873f73bd2f62e58d3623618be19ea48909fd6ff5dee49edde35b6f7f1d8e9b6', '{"kind": "Blueprint", "spec": {"config": {"service": {"pipelines": {"logs": {"exporters": ["otlp_grpc"], "receivers": ["otlp"], "processors": ["probabilistic_sampler"]}}}, "exporters": {"otlp_grpc": {"endpoint": "gateway.example.com:4317"}}, "receivers": {"otlp": {"protocols": {"grpc": {"endpoint": "127.0.0.1:4317"}}}}, "processors": {"probabilistic_sampler": {"sampling_percentage": 10}}}}, "metadata": {"name": "sampled"}, "apiVersion": "myriarch.dev/v1alpha1"}', 'objects.yaml', 77, '2dc32650b624e80e8e3aac5f0a2ca4aabbec74222fa23f9a9c8aefa494b0eeac');
INSERT INTO public.gitops_objects (kind, name, content_hash, content, file, line, revision) VALUES ('Change', 'sample-logs', 'e59364ba2fb4f8271fddbf0236bb8f126c775e2bff3c079531e609ba1a439cce', '{"kind": "Change", "spec": {"expect": [{"factor": 0.1, "signal": "logs", "exporter": "otlp_grpc"}], "fleets": ["edge", "stores"]}, "metadata": {"name": "sample-logs"}, "apiVersion": "myriarch.dev/v1alpha1"}', 'objects.yaml', 93, '2dc32650b624e80e8e3aac5f0a2ca4aabbec74222fa23f9a9c8aefa494b0eeac');

INSERT INTO public.gitops_status (only_row, state, applied_revision, applied_at, latest_revision, checked_at, issues, message, succeeded_at, syncing_since) VALUES (true, 'ok', '2dc32650b624e80e8e3aac5f0a2ca4aabbec74222fa23f9a9c8aefa494b0eeac', '2027-01-10 00:49:58.967232+00', '2dc32650b624e80e8e3aac5f0a2ca4aabbec74222fa23f9a9c8aefa494b0eeac', '2027-01-10 00:50:17.073317+00', '[]', '', '2027-01-10 00:50:17.073317+00', NULL);

INSERT INTO public.gitops_syncs (id, at, revision, result, changed_objects, errors, warnings, message, issues, affected_objects) OVERRIDING SYSTEM VALUE VALUES (1, '2027-01-10 00:49:35.188242+00', 'e94b410ade6e7542d309ed1139307e5f19cefe1e035bcd62e87d6fe366b8b02e', 'applied', '["Blueprint/base", "Blueprint/sampled", "Fleet/edge", "Fleet/lab", "Fleet/offices", "Fleet/production", "Fleet/staging", "Fleet/stores", "RolloutPolicy/declared", "RolloutPolicy/default"]', 0, 0, '', '[]', '{Blueprint/base,Blueprint/sampled,Fleet/edge,Fleet/lab,Fleet/offices,Fleet/production,Fleet/staging,Fleet/stores}');
INSERT INTO public.gitops_syncs (id, at, revision, result, changed_objects, errors, warnings, message, issues, affected_objects) OVERRIDING SYSTEM VALUE VALUES (2, '2027-01-10 00:49:36.373979+00', 'e94b410ade6e7542d309ed1139307e5f19cefe1e035bcd62e87d6fe366b8b02e', 'unchanged', '[]', 0, 0, '', '[]', NULL);
INSERT INTO public.gitops_syncs (id, at, revision, result, changed_objects, errors, warnings, message, issues, affected_objects) OVERRIDING SYSTEM VALUE VALUES (3, '2027-01-10 00:49:37.43485+00', 'ef3590a271a2e7995da72b1365317f43a8f35b38e9354284f2f0c26c9909915d', 'applied', '["Fleet/lab", "Fleet/offices"]', 0, 0, '', '[]', '{Fleet/lab,Fleet/offices}');
INSERT INTO public.gitops_syncs (id, at, revision, result, changed_objects, errors, warnings, message, issues, affected_objects) OVERRIDING SYSTEM VALUE VALUES (4, '2027-01-10 00:49:49.690716+00', '5dca619f3aac6b247a62d87c6bf3bb801c43815eaca5e89fecf2099348a0ef27', 'applied', '["Fleet/lab", "Fleet/offices"]', 0, 0, '', '[]', '{Fleet/lab,Fleet/offices}');
INSERT INTO public.gitops_syncs (id, at, revision, result, changed_objects, errors, warnings, message, issues, affected_objects) OVERRIDING SYSTEM VALUE VALUES (5, '2027-01-10 00:49:51.791656+00', '6c920dca415f0a349aa1c9b45dedb7439c368fa723e82f24f345e0e4e81ead72', 'applied', '["Blueprint/base"]', 0, 0, '', '[]', '{Blueprint/base,Fleet/lab,Fleet/offices,Fleet/production,Fleet/staging}');
INSERT INTO public.gitops_syncs (id, at, revision, result, changed_objects, errors, warnings, message, issues, affected_objects) OVERRIDING SYSTEM VALUE VALUES (6, '2027-01-10 00:49:54.880122+00', '29b4159edf7cd6885d978877996346c2430b90ab3ef31a5a2c80b39dedf6d363', 'applied', '["Fleet/production"]', 0, 0, '', '[]', '{Fleet/production}');
INSERT INTO public.gitops_syncs (id, at, revision, result, changed_objects, errors, warnings, message, issues, affected_objects) OVERRIDING SYSTEM VALUE VALUES (7, '2027-01-10 00:49:58.967232+00', '2dc32650b624e80e8e3aac5f0a2ca4aabbec74222fa23f9a9c8aefa494b0eeac', 'applied', '["Blueprint/sampled", "Change/sample-logs"]', 0, 0, '', '[]', '{Blueprint/sampled,Fleet/edge,Fleet/stores}');

INSERT INTO public.hotfix_revisions (revision, sources, parents) VALUES ('f500a74ad45e816a0694c669e6e01aff0b0470de-5dca619-29b4159', '{5dca619f3aac6b247a62d87c6bf3bb801c43815eaca5e89fecf2099348a0ef27,29b4159edf7cd6885d978877996346c2430b90ab3ef31a5a2c80b39dedf6d363}', '{6c920dca415f0a349aa1c9b45dedb7439c368fa723e82f24f345e0e4e81ead72}');

INSERT INTO public.kept_files (hash, body) VALUES ('\xad4d29d43e6d465f5c5c8bcce8bc18c566ec19e255d85c26bf254b87fdc5bbc3', '\x2320546865207265706f7369746f7279206f6620486973746f72795265636f726465722e2049747320636f6d6d697473207265706c61636520746578742c20736f20666c65657473207769746820657175616c2076616c756573206368616e676520746f6765746865722e0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20526f6c6c6f7574506f6c6963790a6d657461646174613a207b6e616d653a2064656661756c747d0a737065633a0a20206865616c7468576169743a2031730a202077617665733a205b7b6e616d653a20616c6c2c2070657263656e743a203130307d5d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20526f6c6c6f7574506f6c6963790a6d657461646174613a207b6e616d653a206465636c617265647d0a737065633a0a20206865616c7468576169743a2031730a202064617461466c6f773a207b6f6e556e6465636c617265644566666563743a2070617573657d0a202077617665733a205b7b6e616d653a2063616e6172792c2070657263656e743a2035307d2c207b6e616d653a20726573742c2070657263656e743a203130302c2072657175697265417070726f76616c3a20747275657d5d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a2073746167696e677d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a2073746167696e677d7d0a2020626c75657072696e743a20626173650a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a206c61627d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a206c61627d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b73697a653a203230307d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a206f6666696365737d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a206f6666696365737d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b73697a653a203230307d0a2020726f6c6c6f75743a207b61667465723a207b666c656574733a205b6c61625d2c20736f616b3a2035737d7d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a20656467657d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a20656467657d7d0a2020626c75657072696e743a2073616d706c65640a202073656c6654656c656d657472793a207b656e61626c65643a20747275652c20696e74657276616c3a2035737d0a2020726f6c6c6f75743a207b636f6e666967506f6c6963793a206465636c617265647d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a2073746f7265737d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a2073746f7265737d7d0a2020626c75657072696e743a2073616d706c65640a202073656c6654656c656d657472793a207b656e61626c65643a20747275652c20696e74657276616c3a2035737d0a2020726f6c6c6f75743a207b61667465723a207b666c656574733a205b656467655d2c20736f616b3a2032306d7d7d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20426c75657072696e740a6d657461646174613a207b6e616d653a20626173657d0a737065633a0a2020706172616d65746572733a0a202020202d207b6e616d653a2074696d656f75742c20747970653a206475726174696f6e2c2064656661756c743a2035737d0a202020202d207b6e616d653a2073697a652c20747970653a20696e742c2064656661756c743a203130307d0a2020636f6e6669673a0a202020207265636569766572733a0a2020202020206f746c703a207b70726f746f636f6c733a207b677270633a207b656e64706f696e743a20223132372e302e302e313a34333137227d7d7d0a2020202070726f636573736f72733a0a20202020202062617463683a207b74696d656f75743a20225b5b202e706172616d732e74696d656f7574205d5d222c2073656e645f62617463685f73697a653a20225b5b202e706172616d732e73697a65205d5d227d0a202020206578706f72746572733a0a2020202020206f746c705f677270633a207b656e64706f696e743a2022676174657761792e6578616d706c652e636f6d3a34333137227d0a20202020736572766963653a0a202020202020706970656c696e65733a0a20202020202020206c6f67733a207b7265636569766572733a205b6f746c705d2c2070726f636573736f72733a205b62617463685d2c206578706f72746572733a205b6f746c705f677270635d7d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20426c75657072696e740a6d657461646174613a207b6e616d653a2073616d706c65647d0a737065633a0a2020636f6e6669673a0a202020207265636569766572733a0a2020202020206f746c703a207b70726f746f636f6c733a207b677270633a207b656e64706f696e743a20223132372e302e302e313a34333137227d7d7d0a202020206578706f72746572733a0a2020202020206f746c705f677270633a207b656e64706f696e743a2022676174657761792e6578616d706c652e636f6d3a34333137227d0a20202020736572766963653a0a202020202020706970656c696e65733a0a20202020202020206c6f67733a207b7265636569766572733a205b6f746c705d2c2070726f636573736f72733a205b70726f626162696c69737469635f73616d706c65725d2c206578706f72746572733a205b6f746c705f677270635d7d0a2020202023204c6173742c20736f2074686174206f6e65207265706c6163656d656e74206368616e67657320697420616e6420617070656e647320746865206465636c61726174696f6e2e0a2020202070726f636573736f72733a0a20202020202070726f626162696c69737469635f73616d706c65723a207b73616d706c696e675f70657263656e746167653a203130307d0a');
INSERT INTO public.kept_files (hash, body) VALUES ('\x6e7e30484fa4ee4eabf67cb48fe5e15055ad284a25611dcc31e2256682a25133', '\x23204120686f746669782074616b65732077686f6c652066696c65732c20736f207468697320666c6565742068617320697473206f776e2e0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a2070726f64756374696f6e7d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a2070726f64756374696f6e7d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b74696d656f75743a2031737d0a2020726f6c6c6f75743a207b61667465723a207b666c656574733a205b73746167696e675d2c20736f616b3a2032306d7d7d0a');
INSERT INTO public.kept_files (hash, body) VALUES ('\xbbfcf9f52d1d55d8809463d9c9d16985b3b6500773718928cf12f81934705378', '\x2320546865207265706f7369746f7279206f6620486973746f72795265636f726465722e2049747320636f6d6d697473207265706c61636520746578742c20736f20666c65657473207769746820657175616c2076616c756573206368616e676520746f6765746865722e0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20526f6c6c6f7574506f6c6963790a6d657461646174613a207b6e616d653a2064656661756c747d0a737065633a0a20206865616c7468576169743a2031730a202077617665733a205b7b6e616d653a20616c6c2c2070657263656e743a203130307d5d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20526f6c6c6f7574506f6c6963790a6d657461646174613a207b6e616d653a206465636c617265647d0a737065633a0a20206865616c7468576169743a2031730a202064617461466c6f773a207b6f6e556e6465636c617265644566666563743a2070617573657d0a202077617665733a205b7b6e616d653a2063616e6172792c2070657263656e743a2035307d2c207b6e616d653a20726573742c2070657263656e743a203130302c2072657175697265417070726f76616c3a20747275657d5d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a2073746167696e677d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a2073746167696e677d7d0a2020626c75657072696e743a20626173650a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a206c61627d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a206c61627d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b73697a653a203230317d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a206f6666696365737d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a206f6666696365737d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b73697a653a203230317d0a2020726f6c6c6f75743a207b61667465723a207b666c656574733a205b6c61625d2c20736f616b3a2035737d7d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a20656467657d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a20656467657d7d0a2020626c75657072696e743a2073616d706c65640a202073656c6654656c656d657472793a207b656e61626c65643a20747275652c20696e74657276616c3a2035737d0a2020726f6c6c6f75743a207b636f6e666967506f6c6963793a206465636c617265647d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a2073746f7265737d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a2073746f7265737d7d0a2020626c75657072696e743a2073616d706c65640a202073656c6654656c656d657472793a207b656e61626c65643a20747275652c20696e74657276616c3a2035737d0a2020726f6c6c6f75743a207b61667465723a207b666c656574733a205b656467655d2c20736f616b3a2032306d7d7d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20426c75657072696e740a6d657461646174613a207b6e616d653a20626173657d0a737065633a0a2020706172616d65746572733a0a202020202d207b6e616d653a2074696d656f75742c20747970653a206475726174696f6e2c2064656661756c743a2035737d0a202020202d207b6e616d653a2073697a652c20747970653a20696e742c2064656661756c743a203130307d0a2020636f6e6669673a0a202020207265636569766572733a0a2020202020206f746c703a207b70726f746f636f6c733a207b677270633a207b656e64706f696e743a20223132372e302e302e313a34333137227d7d7d0a2020202070726f636573736f72733a0a20202020202062617463683a207b74696d656f75743a20225b5b202e706172616d732e74696d656f7574205d5d222c2073656e645f62617463685f73697a653a20225b5b202e706172616d732e73697a65205d5d227d0a202020206578706f72746572733a0a2020202020206f746c705f677270633a207b656e64706f696e743a2022676174657761792e6578616d706c652e636f6d3a34333137227d0a20202020736572766963653a0a202020202020706970656c696e65733a0a20202020202020206c6f67733a207b7265636569766572733a205b6f746c705d2c2070726f636573736f72733a205b62617463685d2c206578706f72746572733a205b6f746c705f677270635d7d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20426c75657072696e740a6d657461646174613a207b6e616d653a2073616d706c65647d0a737065633a0a2020636f6e6669673a0a202020207265636569766572733a0a2020202020206f746c703a207b70726f746f636f6c733a207b677270633a207b656e64706f696e743a20223132372e302e302e313a34333137227d7d7d0a202020206578706f72746572733a0a2020202020206f746c705f677270633a207b656e64706f696e743a2022676174657761792e6578616d706c652e636f6d3a34333137227d0a20202020736572766963653a0a202020202020706970656c696e65733a0a20202020202020206c6f67733a207b7265636569766572733a205b6f746c705d2c2070726f636573736f72733a205b70726f626162696c69737469635f73616d706c65725d2c206578706f72746572733a205b6f746c705f677270635d7d0a2020202023204c6173742c20736f2074686174206f6e65207265706c6163656d656e74206368616e67657320697420616e6420617070656e647320746865206465636c61726174696f6e2e0a2020202070726f636573736f72733a0a20202020202070726f626162696c69737469635f73616d706c65723a207b73616d706c696e675f70657263656e746167653a203130307d0a');
INSERT INTO public.kept_files (hash, body) VALUES ('\x31d14006540b0212e796caa0cfec636b2c36d4a5927bea2ad5343c2b31c1e684', '\x2320546865207265706f7369746f7279206f6620486973746f72795265636f726465722e2049747320636f6d6d697473207265706c61636520746578742c20736f20666c65657473207769746820657175616c2076616c756573206368616e676520746f6765746865722e0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20526f6c6c6f7574506f6c6963790a6d657461646174613a207b6e616d653a2064656661756c747d0a737065633a0a20206865616c7468576169743a2031730a202077617665733a205b7b6e616d653a20616c6c2c2070657263656e743a203130307d5d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20526f6c6c6f7574506f6c6963790a6d657461646174613a207b6e616d653a206465636c617265647d0a737065633a0a20206865616c7468576169743a2031730a202064617461466c6f773a207b6f6e556e6465636c617265644566666563743a2070617573657d0a202077617665733a205b7b6e616d653a2063616e6172792c2070657263656e743a2035307d2c207b6e616d653a20726573742c2070657263656e743a203130302c2072657175697265417070726f76616c3a20747275657d5d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a2073746167696e677d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a2073746167696e677d7d0a2020626c75657072696e743a20626173650a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a206c61627d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a206c61627d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b73697a653a203230327d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a206f6666696365737d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a206f6666696365737d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b73697a653a203230327d0a2020726f6c6c6f75743a207b61667465723a207b666c656574733a205b6c61625d2c20736f616b3a2035737d7d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a20656467657d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a20656467657d7d0a2020626c75657072696e743a2073616d706c65640a202073656c6654656c656d657472793a207b656e61626c65643a20747275652c20696e74657276616c3a2035737d0a2020726f6c6c6f75743a207b636f6e666967506f6c6963793a206465636c617265647d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a2073746f7265737d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a2073746f7265737d7d0a2020626c75657072696e743a2073616d706c65640a202073656c6654656c656d657472793a207b656e61626c65643a20747275652c20696e74657276616c3a2035737d0a2020726f6c6c6f75743a207b61667465723a207b666c656574733a205b656467655d2c20736f616b3a2032306d7d7d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20426c75657072696e740a6d657461646174613a207b6e616d653a20626173657d0a737065633a0a2020706172616d65746572733a0a202020202d207b6e616d653a2074696d656f75742c20747970653a206475726174696f6e2c2064656661756c743a2035737d0a202020202d207b6e616d653a2073697a652c20747970653a20696e742c2064656661756c743a203130307d0a2020636f6e6669673a0a202020207265636569766572733a0a2020202020206f746c703a207b70726f746f636f6c733a207b677270633a207b656e64706f696e743a20223132372e302e302e313a34333137227d7d7d0a2020202070726f636573736f72733a0a20202020202062617463683a207b74696d656f75743a20225b5b202e706172616d732e74696d656f7574205d5d222c2073656e645f62617463685f73697a653a20225b5b202e706172616d732e73697a65205d5d227d0a202020206578706f72746572733a0a2020202020206f746c705f677270633a207b656e64706f696e743a2022676174657761792e6578616d706c652e636f6d3a34333137227d0a20202020736572766963653a0a202020202020706970656c696e65733a0a20202020202020206c6f67733a207b7265636569766572733a205b6f746c705d2c2070726f636573736f72733a205b62617463685d2c206578706f72746572733a205b6f746c705f677270635d7d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20426c75657072696e740a6d657461646174613a207b6e616d653a2073616d706c65647d0a737065633a0a2020636f6e6669673a0a202020207265636569766572733a0a2020202020206f746c703a207b70726f746f636f6c733a207b677270633a207b656e64706f696e743a20223132372e302e302e313a34333137227d7d7d0a202020206578706f72746572733a0a2020202020206f746c705f677270633a207b656e64706f696e743a2022676174657761792e6578616d706c652e636f6d3a34333137227d0a20202020736572766963653a0a202020202020706970656c696e65733a0a20202020202020206c6f67733a207b7265636569766572733a205b6f746c705d2c2070726f636573736f72733a205b70726f626162696c69737469635f73616d706c65725d2c206578706f72746572733a205b6f746c705f677270635d7d0a2020202023204c6173742c20736f2074686174206f6e65207265706c6163656d656e74206368616e67657320697420616e6420617070656e647320746865206465636c61726174696f6e2e0a2020202070726f636573736f72733a0a20202020202070726f626162696c69737469635f73616d706c65723a207b73616d706c696e675f70657263656e746167653a203130307d0a');
INSERT INTO public.kept_files (hash, body) VALUES ('\x44aab87b3268b8975ec5e00338965c8de83ef2338a218dfcf1bd23455adf75a7', '\x2320546865207265706f7369746f7279206f6620486973746f72795265636f726465722e2049747320636f6d6d697473207265706c61636520746578742c20736f20666c65657473207769746820657175616c2076616c756573206368616e676520746f6765746865722e0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20526f6c6c6f7574506f6c6963790a6d657461646174613a207b6e616d653a2064656661756c747d0a737065633a0a20206865616c7468576169743a2031730a202077617665733a205b7b6e616d653a20616c6c2c2070657263656e743a203130307d5d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20526f6c6c6f7574506f6c6963790a6d657461646174613a207b6e616d653a206465636c617265647d0a737065633a0a20206865616c7468576169743a2031730a202064617461466c6f773a207b6f6e556e6465636c617265644566666563743a2070617573657d0a202077617665733a205b7b6e616d653a2063616e6172792c2070657263656e743a2035307d2c207b6e616d653a20726573742c2070657263656e743a203130302c2072657175697265417070726f76616c3a20747275657d5d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a2073746167696e677d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a2073746167696e677d7d0a2020626c75657072696e743a20626173650a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a206c61627d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a206c61627d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b73697a653a203230327d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a206f6666696365737d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a206f6666696365737d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b73697a653a203230327d0a2020726f6c6c6f75743a207b61667465723a207b666c656574733a205b6c61625d2c20736f616b3a2035737d7d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a20656467657d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a20656467657d7d0a2020626c75657072696e743a2073616d706c65640a202073656c6654656c656d657472793a207b656e61626c65643a20747275652c20696e74657276616c3a2035737d0a2020726f6c6c6f75743a207b636f6e666967506f6c6963793a206465636c617265647d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a2073746f7265737d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a2073746f7265737d7d0a2020626c75657072696e743a2073616d706c65640a202073656c6654656c656d657472793a207b656e61626c65643a20747275652c20696e74657276616c3a2035737d0a2020726f6c6c6f75743a207b61667465723a207b666c656574733a205b656467655d2c20736f616b3a2032306d7d7d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20426c75657072696e740a6d657461646174613a207b6e616d653a20626173657d0a737065633a0a2020706172616d65746572733a0a202020202d207b6e616d653a2074696d656f75742c20747970653a206475726174696f6e2c2064656661756c743a2035737d0a202020202d207b6e616d653a2073697a652c20747970653a20696e742c2064656661756c743a203130317d0a2020636f6e6669673a0a202020207265636569766572733a0a2020202020206f746c703a207b70726f746f636f6c733a207b677270633a207b656e64706f696e743a20223132372e302e302e313a34333137227d7d7d0a2020202070726f636573736f72733a0a20202020202062617463683a207b74696d656f75743a20225b5b202e706172616d732e74696d656f7574205d5d222c2073656e645f62617463685f73697a653a20225b5b202e706172616d732e73697a65205d5d227d0a202020206578706f72746572733a0a2020202020206f746c705f677270633a207b656e64706f696e743a2022676174657761792e6578616d706c652e636f6d3a34333137227d0a20202020736572766963653a0a202020202020706970656c696e65733a0a20202020202020206c6f67733a207b7265636569766572733a205b6f746c705d2c2070726f636573736f72733a205b62617463685d2c206578706f72746572733a205b6f746c705f677270635d7d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20426c75657072696e740a6d657461646174613a207b6e616d653a2073616d706c65647d0a737065633a0a2020636f6e6669673a0a202020207265636569766572733a0a2020202020206f746c703a207b70726f746f636f6c733a207b677270633a207b656e64706f696e743a20223132372e302e302e313a34333137227d7d7d0a202020206578706f72746572733a0a2020202020206f746c705f677270633a207b656e64706f696e743a2022676174657761792e6578616d706c652e636f6d3a34333137227d0a20202020736572766963653a0a202020202020706970656c696e65733a0a20202020202020206c6f67733a207b7265636569766572733a205b6f746c705d2c2070726f636573736f72733a205b70726f626162696c69737469635f73616d706c65725d2c206578706f72746572733a205b6f746c705f677270635d7d0a2020202023204c6173742c20736f2074686174206f6e65207265706c6163656d656e74206368616e67657320697420616e6420617070656e647320746865206465636c61726174696f6e2e0a2020202070726f636573736f72733a0a20202020202070726f626162696c69737469635f73616d706c65723a207b73616d706c696e675f70657263656e746167653a203130307d0a');
INSERT INTO public.kept_files (hash, body) VALUES ('\xae75058aec793220d007b3fda794bdb84b4f7b60de6f4ecc89c12d853c90122c', '\x23204120686f746669782074616b65732077686f6c652066696c65732c20736f207468697320666c6565742068617320697473206f776e2e0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a2070726f64756374696f6e7d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a2070726f64756374696f6e7d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b74696d656f75743a2037737d0a2020726f6c6c6f75743a207b61667465723a207b666c656574733a205b73746167696e675d2c20736f616b3a2032306d7d7d0a');
INSERT INTO public.kept_files (hash, body) VALUES ('\xd9b058050140c07dc7aa61cada702dd5900a3df1e7a27e39860f3bed1a6e108f', '\x2320546865207265706f7369746f7279206f6620486973746f72795265636f726465722e2049747320636f6d6d697473207265706c61636520746578742c20736f20666c65657473207769746820657175616c2076616c756573206368616e676520746f6765746865722e0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20526f6c6c6f7574506f6c6963790a6d657461646174613a207b6e616d653a2064656661756c747d0a737065633a0a20206865616c7468576169743a2031730a202077617665733a205b7b6e616d653a20616c6c2c2070657263656e743a203130307d5d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20526f6c6c6f7574506f6c6963790a6d657461646174613a207b6e616d653a206465636c617265647d0a737065633a0a20206865616c7468576169743a2031730a202064617461466c6f773a207b6f6e556e6465636c617265644566666563743a2070617573657d0a202077617665733a205b7b6e616d653a2063616e6172792c2070657263656e743a2035307d2c207b6e616d653a20726573742c2070657263656e743a203130302c2072657175697265417070726f76616c3a20747275657d5d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a2073746167696e677d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a2073746167696e677d7d0a2020626c75657072696e743a20626173650a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a206c61627d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a206c61627d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b73697a653a203230327d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a206f6666696365737d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a206f6666696365737d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b73697a653a203230327d0a2020726f6c6c6f75743a207b61667465723a207b666c656574733a205b6c61625d2c20736f616b3a2035737d7d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a20656467657d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a20656467657d7d0a2020626c75657072696e743a2073616d706c65640a202073656c6654656c656d657472793a207b656e61626c65643a20747275652c20696e74657276616c3a2035737d0a2020726f6c6c6f75743a207b636f6e666967506f6c6963793a206465636c617265647d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a2073746f7265737d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a2073746f7265737d7d0a2020626c75657072696e743a2073616d706c65640a202073656c6654656c656d657472793a207b656e61626c65643a20747275652c20696e74657276616c3a2035737d0a2020726f6c6c6f75743a207b61667465723a207b666c656574733a205b656467655d2c20736f616b3a2032306d7d7d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20426c75657072696e740a6d657461646174613a207b6e616d653a20626173657d0a737065633a0a2020706172616d65746572733a0a202020202d207b6e616d653a2074696d656f75742c20747970653a206475726174696f6e2c2064656661756c743a2035737d0a202020202d207b6e616d653a2073697a652c20747970653a20696e742c2064656661756c743a203130317d0a2020636f6e6669673a0a202020207265636569766572733a0a2020202020206f746c703a207b70726f746f636f6c733a207b677270633a207b656e64706f696e743a20223132372e302e302e313a34333137227d7d7d0a2020202070726f636573736f72733a0a20202020202062617463683a207b74696d656f75743a20225b5b202e706172616d732e74696d656f7574205d5d222c2073656e645f62617463685f73697a653a20225b5b202e706172616d732e73697a65205d5d227d0a202020206578706f72746572733a0a2020202020206f746c705f677270633a207b656e64706f696e743a2022676174657761792e6578616d706c652e636f6d3a34333137227d0a20202020736572766963653a0a202020202020706970656c696e65733a0a20202020202020206c6f67733a207b7265636569766572733a205b6f746c705d2c2070726f636573736f72733a205b62617463685d2c206578706f72746572733a205b6f746c705f677270635d7d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20426c75657072696e740a6d657461646174613a207b6e616d653a2073616d706c65647d0a737065633a0a2020636f6e6669673a0a202020207265636569766572733a0a2020202020206f746c703a207b70726f746f636f6c733a207b677270633a207b656e64706f696e743a20223132372e302e302e313a34333137227d7d7d0a202020206578706f72746572733a0a2020202020206f746c705f677270633a207b656e64706f696e743a2022676174657761792e6578616d706c652e636f6d3a34333137227d0a20202020736572766963653a0a202020202020706970656c696e65733a0a20202020202020206c6f67733a207b7265636569766572733a205b6f746c705d2c2070726f636573736f72733a205b70726f626162696c69737469635f73616d706c65725d2c206578706f72746572733a205b6f746c705f677270635d7d0a2020202023204c6173742c20736f2074686174206f6e65207265706c6163656d656e74206368616e67657320697420616e6420617070656e647320746865206465636c61726174696f6e2e0a2020202070726f636573736f72733a0a20202020202070726f626162696c69737469635f73616d706c65723a207b73616d706c696e675f70657263656e746167653a2031307d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a204368616e67650a6d657461646174613a207b6e616d653a2073616d706c652d6c6f67737d0a737065633a0a2020666c656574733a205b656467652c2073746f7265735d0a20206578706563743a205b7b6578706f727465723a206f746c705f677270632c207369676e616c3a206c6f67732c20666163746f723a20302e317d5d0a');

INSERT INTO public.kept_revisions (revision, paths, hashes) VALUES ('e94b410ade6e7542d309ed1139307e5f19cefe1e035bcd62e87d6fe366b8b02e', '{objects.yaml,production.yaml}', '{"\\xad4d29d43e6d465f5c5c8bcce8bc18c566ec19e255d85c26bf254b87fdc5bbc3","\\x6e7e30484fa4ee4eabf67cb48fe5e15055ad284a25611dcc31e2256682a25133"}');
INSERT INTO public.kept_revisions (revision, paths, hashes) VALUES ('ef3590a271a2e7995da72b1365317f43a8f35b38e9354284f2f0c26c9909915d', '{objects.yaml,production.yaml}', '{"\\xbbfcf9f52d1d55d8809463d9c9d16985b3b6500773718928cf12f81934705378","\\x6e7e30484fa4ee4eabf67cb48fe5e15055ad284a25611dcc31e2256682a25133"}');
INSERT INTO public.kept_revisions (revision, paths, hashes) VALUES ('5dca619f3aac6b247a62d87c6bf3bb801c43815eaca5e89fecf2099348a0ef27', '{objects.yaml,production.yaml}', '{"\\x31d14006540b0212e796caa0cfec636b2c36d4a5927bea2ad5343c2b31c1e684","\\x6e7e30484fa4ee4eabf67cb48fe5e15055ad284a25611dcc31e2256682a25133"}');
INSERT INTO public.kept_revisions (revision, paths, hashes) VALUES ('6c920dca415f0a349aa1c9b45dedb7439c368fa723e82f24f345e0e4e81ead72', '{objects.yaml,production.yaml}', '{"\\x44aab87b3268b8975ec5e00338965c8de83ef2338a218dfcf1bd23455adf75a7","\\x6e7e30484fa4ee4eabf67cb48fe5e15055ad284a25611dcc31e2256682a25133"}');
INSERT INTO public.kept_revisions (revision, paths, hashes) VALUES ('29b4159edf7cd6885d978877996346c2430b90ab3ef31a5a2c80b39dedf6d363', '{objects.yaml,production.yaml}', '{"\\x44aab87b3268b8975ec5e00338965c8de83ef2338a218dfcf1bd23455adf75a7","\\xae75058aec793220d007b3fda794bdb84b4f7b60de6f4ecc89c12d853c90122c"}');
INSERT INTO public.kept_revisions (revision, paths, hashes) VALUES ('f500a74ad45e816a0694c669e6e01aff0b0470de-5dca619-29b4159', '{objects.yaml,production.yaml}', '{"\\x31d14006540b0212e796caa0cfec636b2c36d4a5927bea2ad5343c2b31c1e684","\\xae75058aec793220d007b3fda794bdb84b4f7b60de6f4ecc89c12d853c90122c"}');
INSERT INTO public.kept_revisions (revision, paths, hashes) VALUES ('2dc32650b624e80e8e3aac5f0a2ca4aabbec74222fa23f9a9c8aefa494b0eeac', '{objects.yaml,production.yaml}', '{"\\xd9b058050140c07dc7aa61cada702dd5900a3df1e7a27e39860f3bed1a6e108f","\\xae75058aec793220d007b3fda794bdb84b4f7b60de6f4ecc89c12d853c90122c"}');

INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('leader/term/7012024', '\x31', '2027-01-10 00:49:32.850091+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('host-connection/urls/myriarch.example', '\x68747470733a2f2f6d797269617263682e6578616d706c65', '2027-01-10 00:49:33.075442+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('artifacts/download-key', '\xa44c914b1fbed353c39f8368b696e8eea766742c5857790e75e748b2f93b6e5f', '2027-01-10 00:49:33.090485+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('redaction/key', '\xe53f13005a2039ec731cdd6b94309f5d98db46eb309b79e1b3b55b526e67e809', '2027-01-10 00:49:33.099161+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('gitops/changes/e94b410ade6e7542d309ed1139307e5f19cefe1e035bcd62e87d6fe366b8b02e', '\x7b22636f6d6d697473223a5b7b22617574686f72223a22222c22666c65657473223a7b2265646765223a5b2255504441544552222c224352454154494f4e222c22434f4e464947222c2253555045525649534f52222c22434f4c4c4543544f52225d2c226c6162223a5b2255504441544552222c224352454154494f4e222c22434f4e464947222c2253555045525649534f52222c22434f4c4c4543544f52225d2c226f666669636573223a5b2255504441544552222c224352454154494f4e222c22434f4e464947222c2253555045525649534f52222c22434f4c4c4543544f52225d2c2270726f64756374696f6e223a5b2255504441544552222c224352454154494f4e222c22434f4e464947222c2253555045525649534f52222c22434f4c4c4543544f52225d2c2273746167696e67223a5b2255504441544552222c224352454154494f4e222c22434f4e464947222c2253555045525649534f52222c22434f4c4c4543544f52225d2c2273746f726573223a5b2255504441544552222c224352454154494f4e222c22434f4e464947222c2253555045525649534f52222c22434f4c4c4543544f52225d7d2c22666f726d65724e616d6573223a7b7d2c226f626a65637473223a5b22466c6565742f6c6162222c22526f6c6c6f7574506f6c6963792f64656661756c74222c22466c6565742f70726f64756374696f6e222c22526f6c6c6f7574506f6c6963792f6465636c61726564222c22466c6565742f73746167696e67222c22426c75657072696e742f62617365222c22426c75657072696e742f73616d706c6564222c22466c6565742f65646765222c22466c6565742f73746f726573222c22466c6565742f6f666669636573225d2c226f7665727772697474656e496e223a5b5d2c22736861223a2265393462343130616465366537353432643330396564313133393330376535663139636566653165303335626364363265383764366665333636623862303265222c227375626a656374223a22227d5d2c2262617365223a22227d', '2027-01-10 00:49:35.188242+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('fleet-distributions/edge', '\x6f74656c636f6c2d636f6e74726962', '2027-01-10 00:49:35.802786+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('fleet-distributions/lab', '\x6f74656c636f6c2d636f6e74726962', '2027-01-10 00:49:35.819083+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('fleet-distributions/offices', '\x6f74656c636f6c2d636f6e74726962', '2027-01-10 00:49:35.821839+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('fleet-distributions/production', '\x6f74656c636f6c2d636f6e74726962', '2027-01-10 00:49:35.826773+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('fleet-distributions/staging', '\x6f74656c636f6c2d636f6e74726962', '2027-01-10 00:49:35.830262+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('fleet-distributions/stores', '\x6f74656c636f6c2d636f6e74726962', '2027-01-10 00:49:35.835295+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('rollout/planned-target/edge', '\x', '2027-01-10 00:49:35.883188+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('rollout/planned-target/lab', '\x', '2027-01-10 00:49:35.91143+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('rollout/planned-target/offices', '\x', '2027-01-10 00:49:35.916861+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('rollout/planned-target/production', '\x', '2027-01-10 00:49:35.92616+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('rollout/planned-target/staging', '\x', '2027-01-10 00:49:35.932676+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('rollout/planned-target/stores', '\x', '2027-01-10 00:49:35.945336+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('gitops/changes/ef3590a271a2e7995da72b1365317f43a8f35b38e9354284f2f0c26c9909915d', '\x7b22636f6d6d697473223a5b7b22617574686f72223a22222c22666c65657473223a7b226c6162223a5b22434f4e464947225d2c226f666669636573223a5b22434f4e464947225d7d2c22666f726d65724e616d6573223a7b7d2c226f626a65637473223a5b22466c6565742f6f666669636573222c22466c6565742f6c6162225d2c226f7665727772697474656e496e223a5b5d2c22736861223a2265663335393061323731613265373939356461373262313336353331376634336138663335623338653933353432383466326630633236633939303939313564222c227375626a656374223a22227d5d2c2262617365223a2265393462343130616465366537353432643330396564313133393330376535663139636566653165303335626364363265383764366665333636623862303265227d', '2027-01-10 00:49:37.43485+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('gitops/changes/5dca619f3aac6b247a62d87c6bf3bb801c43815eaca5e89fecf2099348a0ef27', '\x7b22636f6d6d697473223a5b7b22617574686f72223a22222c22666c65657473223a7b226c6162223a5b22434f4e464947225d2c226f666669636573223a5b22434f4e464947225d7d2c22666f726d65724e616d6573223a7b7d2c226f626a65637473223a5b22466c6565742f6f666669636573222c22466c6565742f6c6162225d2c226f7665727772697474656e496e223a5b5d2c22736861223a2235646361363139663361616336623234376136326438376336626633626238303163343338313565616361356538396665636632303939333438613065663237222c227375626a656374223a22227d5d2c2262617365223a2265663335393061323731613265373939356461373262313336353331376634336138663335623338653933353432383466326630633236633939303939313564227d', '2027-01-10 00:49:49.690716+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('gitops/changes/6c920dca415f0a349aa1c9b45dedb7439c368fa723e82f24f345e0e4e81ead72', '\x7b22636f6d6d697473223a5b7b22617574686f72223a22222c22666c65657473223a7b2270726f64756374696f6e223a5b22434f4e464947225d2c2273746167696e67223a5b22434f4e464947225d7d2c22666f726d65724e616d6573223a7b7d2c226f626a65637473223a5b22466c6565742f73746167696e67222c22466c6565742f6f666669636573222c22426c75657072696e742f62617365222c22466c6565742f6c6162222c22466c6565742f70726f64756374696f6e225d2c226f7665727772697474656e496e223a5b5d2c22736861223a2236633932306463613431356630613334396161316339623435646564623734333963333638666137323365383266323466333435653065346538316561643732222c227375626a656374223a22227d5d2c2262617365223a2235646361363139663361616336623234376136326438376336626633626238303163343338313565616361356538396665636632303939333438613065663237227d', '2027-01-10 00:49:51.791656+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('gitops/changes/29b4159edf7cd6885d978877996346c2430b90ab3ef31a5a2c80b39dedf6d363', '\x7b22636f6d6d697473223a5b7b22617574686f72223a22222c22666c65657473223a7b2270726f64756374696f6e223a5b22434f4e464947225d7d2c22666f726d65724e616d6573223a7b7d2c226f626a65637473223a5b22466c6565742f70726f64756374696f6e225d2c226f7665727772697474656e496e223a5b5d2c22736861223a2232396234313539656466376364363838356439373838373739393633343663323433306239306162336566333161356132633830623339646564663664333633222c227375626a656374223a22227d5d2c2262617365223a2236633932306463613431356630613334396161316339623435646564623734333963333638666137323365383266323466333435653065346538316561643732227d', '2027-01-10 00:49:54.880122+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('gitops/changes/2dc32650b624e80e8e3aac5f0a2ca4aabbec74222fa23f9a9c8aefa494b0eeac', '\x7b22636f6d6d697473223a5b7b22617574686f72223a22222c22666c65657473223a7b2265646765223a5b22434f4e464947225d2c2273746f726573223a5b22434f4e464947225d7d2c22666f726d65724e616d6573223a7b7d2c226f626a65637473223a5b22426c75657072696e742f73616d706c6564222c22466c6565742f65646765222c224368616e67652f73616d706c652d6c6f6773222c22466c6565742f73746f726573225d2c226f7665727772697474656e496e223a5b5d2c22736861223a2232646333323635306236323465383065386533616163356630613263613461616262656337343232326661323366396139633861656661343934623065656163222c227375626a656374223a22227d5d2c2262617365223a2232396234313539656466376364363838356439373838373739393633343663323433306239306162336566333161356132633830623339646564663664333633227d', '2027-01-10 00:49:58.967232+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('gitops/reconciled-revision', '\x3264633332363530623632346538306538653361616335663061326361346161626265633734323232666132336639613963386165666134393462306565616320302e372e302d534e415053484f542068747470733a2f2f6d797269617263682e6578616d706c65', '2027-01-10 00:49:59.015207+00', NULL);

INSERT INTO public.refused_credentials (id, token_hash, known, client, several_peers, first_at, last_at, claims, claimed_collector, claimed_name) VALUES ('5b92322c-2fda-4d2f-9aca-3c693e6d6638', '1132ed1e6f993ef7545f4f215f329141b25c3754ddc97b2b5ec29fa1a1cbe099', true, '127.0.0.1', false, '2027-01-10 00:49:39.938775+00', '2027-01-10 00:49:39.938775+00', 0, NULL, '');

INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components, host_references, masks, steps) VALUES ('dfa1ef2db3d53739e366c85853eb244d31e2e9a33dc53128782358e0fc705003', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a70726f636573736f72733a0a202070726f626162696c69737469635f73616d706c65723a0a2020202073616d706c696e675f70657263656e746167653a203130300a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d2070726f626162696c69737469635f73616d706c65720a2020202020207265636569766572733a0a20202020202020202d206f746c700a202074656c656d657472793a0a202020206c6f67733a0a20202020202070726f636573736f72733a0a20202020202020202d2062617463683a0a2020202020202020202020206578706f72745f74696d656f75743a20323030300a2020202020202020202020206578706f727465723a0a20202020202020202020202020206f746c703a0a2020202020202020202020202020202063657274696669636174653a20247b656e763a4d595249415243485f43415f46494c453a2d6e756c6c7d0a20202020202020202020202020202020636f6d7072657373696f6e3a20677a69700a20202020202020202020202020202020656e64706f696e743a2068747470733a2f2f6d797269617263682e6578616d706c652f6f746c702f76312f6c6f67730a20202020202020202020202020202020686561646572733a0a2020202020202020202020202020202020202d206e616d653a20417574686f72697a6174696f6e0a202020202020202020202020202020202020202076616c75653a2042656172657220247b656e763a4d595249415243485f454e524f4c4c4d454e545f544f4b454e7d0a2020202020202020202020202020202070726f746f636f6c3a20687474702f70726f746f6275660a2020202020202020202020202020202074696d656f75743a20323030300a2020202020202020202020206d61785f6578706f72745f62617463685f73697a653a203235360a2020202020202020202020206d61785f71756575655f73697a653a203235360a2020202020202020202020207363686564756c655f64656c61793a20353030300a202020206d6574726963733a0a202020202020726561646572733a0a20202020202020202d2070756c6c3a0a2020202020202020202020206578706f727465723a0a202020202020202020202020202070726f6d6574686575733a0a20202020202020202020202020202020686f73743a206c6f63616c686f73740a20202020202020202020202020202020706f72743a20383838380a20202020202020202020202020202020776974686f75745f73636f70655f696e666f3a20747275650a20202020202020202020202020202020776974686f75745f747970655f7375666669783a20747275650a20202020202020202020202020202020776974686f75745f756e6974733a20747275650a20202020202020202d20706572696f6469633a0a2020202020202020202020206578706f727465723a0a20202020202020202020202020206f746c703a0a2020202020202020202020202020202063657274696669636174653a20247b656e763a4d595249415243485f43415f46494c453a2d6e756c6c7d0a20202020202020202020202020202020636f6d7072657373696f6e3a20677a69700a20202020202020202020202020202020656e64706f696e743a2068747470733a2f2f6d797269617263682e6578616d706c652f6f746c702f76312f6d6574726963730a20202020202020202020202020202020686561646572733a0a2020202020202020202020202020202020202d206e616d653a20417574686f72697a6174696f6e0a202020202020202020202020202020202020202076616c75653a2042656172657220247b656e763a4d595249415243485f454e524f4c4c4d454e545f544f4b454e7d0a2020202020202020202020202020202070726f746f636f6c3a20687474702f70726f746f6275660a2020202020202020202020202020202074696d656f75743a20333030300a202020202020202020202020696e74657276616c3a20353030300a20202020202020202020202074696d656f75743a20333030300a', 'edge', 'sampled', 'e94b410ade6e7542d309ed1139307e5f19cefe1e035bcd62e87d6fe366b8b02e', '["sampled"]', '2027-01-10 00:49:36.261656+00', '2027-01-10 00:49:36.261656+00', 'exporter/otlp_grpc processor/probabilistic_sampler receiver/otlp', '{"${env:MYRIARCH_ENROLLMENT_TOKEN}"}', '{}', '[]');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components, host_references, masks, steps) VALUES ('f17dc64bfde2431fa48efcc02415b6ec7e38816dd471cb2a6724c58ad89f7bdf', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a70726f636573736f72733a0a202062617463683a0a2020202073656e645f62617463685f73697a653a203230300a2020202074696d656f75743a2035730a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'lab', 'base', 'e94b410ade6e7542d309ed1139307e5f19cefe1e035bcd62e87d6fe366b8b02e', '["base"]', '2027-01-10 00:49:36.615202+00', '2027-01-10 00:49:36.615202+00', 'exporter/otlp_grpc processor/batch receiver/otlp', '{}', '{}', '[]');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components, host_references, masks, steps) VALUES ('487d5b7af9588f54434e465e9d2f7b5ed8f7365eb5aa2e8c79bba805e0581542', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a70726f636573736f72733a0a202062617463683a0a2020202073656e645f62617463685f73697a653a203130300a2020202074696d656f75743a2031730a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'production', 'base', 'e94b410ade6e7542d309ed1139307e5f19cefe1e035bcd62e87d6fe366b8b02e', '["base"]', '2027-01-10 00:49:36.746842+00', '2027-01-10 00:49:36.746842+00', 'exporter/otlp_grpc processor/batch receiver/otlp', '{}', '{}', '[]');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components, host_references, masks, steps) VALUES ('87e31f02e4e3204f360779c0cc9905acc98f52d53faba39a03fbbb5507d54878', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a70726f636573736f72733a0a202062617463683a0a2020202073656e645f62617463685f73697a653a203130300a2020202074696d656f75743a2035730a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'staging', 'base', 'e94b410ade6e7542d309ed1139307e5f19cefe1e035bcd62e87d6fe366b8b02e', '["base"]', '2027-01-10 00:49:36.817849+00', '2027-01-10 00:49:36.817849+00', 'exporter/otlp_grpc processor/batch receiver/otlp', '{}', '{}', '[]');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components, host_references, masks, steps) VALUES ('de67b52455e471f3bd07ef70aee8e1b522e2ed10807e0215bd926165fdc8865d', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a70726f636573736f72733a0a202062617463683a0a2020202073656e645f62617463685f73697a653a203230310a2020202074696d656f75743a2035730a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'lab', 'base', 'ef3590a271a2e7995da72b1365317f43a8f35b38e9354284f2f0c26c9909915d', '["base"]', '2027-01-10 00:49:37.512873+00', '2027-01-10 00:49:37.512873+00', 'exporter/otlp_grpc processor/batch receiver/otlp', '{}', '{}', '[]');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components, host_references, masks, steps) VALUES ('db2b53f96ba9b201986efa8dbc753dfe6c050c09a045ff186932100867572661', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a70726f636573736f72733a0a202062617463683a0a2020202073656e645f62617463685f73697a653a203230320a2020202074696d656f75743a2035730a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'lab', 'base', '5dca619f3aac6b247a62d87c6bf3bb801c43815eaca5e89fecf2099348a0ef27', '["base"]', '2027-01-10 00:49:49.724721+00', '2027-01-10 00:49:49.724721+00', 'exporter/otlp_grpc processor/batch receiver/otlp', '{}', '{}', '[]');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components, host_references, masks, steps) VALUES ('57c7348c016f4fce4b9a8eac11029ea7823007f5033f26236cbfcdfe914a6f6d', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a70726f636573736f72733a0a202062617463683a0a2020202073656e645f62617463685f73697a653a203130310a2020202074696d656f75743a2035730a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'staging', 'base', '6c920dca415f0a349aa1c9b45dedb7439c368fa723e82f24f345e0e4e81ead72', '["base"]', '2027-01-10 00:49:51.82857+00', '2027-01-10 00:49:51.82857+00', 'exporter/otlp_grpc processor/batch receiver/otlp', '{}', '{}', '[]');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components, host_references, masks, steps) VALUES ('4ba45470c0af367a4533fba1483b201b72968af061288084ccafa860cce3004c', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a70726f636573736f72733a0a202062617463683a0a2020202073656e645f62617463685f73697a653a203130300a2020202074696d656f75743a2037730a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'production', 'base', 'f500a74ad45e816a0694c669e6e01aff0b0470de-5dca619-29b4159', '["base"]', '2027-01-10 00:49:56.134069+00', '2027-01-10 00:49:56.134069+00', 'exporter/otlp_grpc processor/batch receiver/otlp', '{}', '{}', '[]');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components, host_references, masks, steps) VALUES ('18af029f5c48ab9e605e76a25a5b0b0e21426155e85456486f84bf67837bf4ea', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a70726f636573736f72733a0a202070726f626162696c69737469635f73616d706c65723a0a2020202073616d706c696e675f70657263656e746167653a2031300a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d2070726f626162696c69737469635f73616d706c65720a2020202020207265636569766572733a0a20202020202020202d206f746c700a202074656c656d657472793a0a202020206c6f67733a0a20202020202070726f636573736f72733a0a20202020202020202d2062617463683a0a2020202020202020202020206578706f72745f74696d656f75743a20323030300a2020202020202020202020206578706f727465723a0a20202020202020202020202020206f746c703a0a2020202020202020202020202020202063657274696669636174653a20247b656e763a4d595249415243485f43415f46494c453a2d6e756c6c7d0a20202020202020202020202020202020636f6d7072657373696f6e3a20677a69700a20202020202020202020202020202020656e64706f696e743a2068747470733a2f2f6d797269617263682e6578616d706c652f6f746c702f76312f6c6f67730a20202020202020202020202020202020686561646572733a0a2020202020202020202020202020202020202d206e616d653a20417574686f72697a6174696f6e0a202020202020202020202020202020202020202076616c75653a2042656172657220247b656e763a4d595249415243485f454e524f4c4c4d454e545f544f4b454e7d0a2020202020202020202020202020202070726f746f636f6c3a20687474702f70726f746f6275660a2020202020202020202020202020202074696d656f75743a20323030300a2020202020202020202020206d61785f6578706f72745f62617463685f73697a653a203235360a2020202020202020202020206d61785f71756575655f73697a653a203235360a2020202020202020202020207363686564756c655f64656c61793a20353030300a202020206d6574726963733a0a202020202020726561646572733a0a20202020202020202d2070756c6c3a0a2020202020202020202020206578706f727465723a0a202020202020202020202020202070726f6d6574686575733a0a20202020202020202020202020202020686f73743a206c6f63616c686f73740a20202020202020202020202020202020706f72743a20383838380a20202020202020202020202020202020776974686f75745f73636f70655f696e666f3a20747275650a20202020202020202020202020202020776974686f75745f747970655f7375666669783a20747275650a20202020202020202020202020202020776974686f75745f756e6974733a20747275650a20202020202020202d20706572696f6469633a0a2020202020202020202020206578706f727465723a0a20202020202020202020202020206f746c703a0a2020202020202020202020202020202063657274696669636174653a20247b656e763a4d595249415243485f43415f46494c453a2d6e756c6c7d0a20202020202020202020202020202020636f6d7072657373696f6e3a20677a69700a20202020202020202020202020202020656e64706f696e743a2068747470733a2f2f6d797269617263682e6578616d706c652f6f746c702f76312f6d6574726963730a20202020202020202020202020202020686561646572733a0a2020202020202020202020202020202020202d206e616d653a20417574686f72697a6174696f6e0a202020202020202020202020202020202020202076616c75653a2042656172657220247b656e763a4d595249415243485f454e524f4c4c4d454e545f544f4b454e7d0a2020202020202020202020202020202070726f746f636f6c3a20687474702f70726f746f6275660a2020202020202020202020202020202074696d656f75743a20333030300a202020202020202020202020696e74657276616c3a20353030300a20202020202020202020202074696d656f75743a20333030300a', 'edge', 'sampled', '2dc32650b624e80e8e3aac5f0a2ca4aabbec74222fa23f9a9c8aefa494b0eeac', '["sampled"]', '2027-01-10 00:49:58.996015+00', '2027-01-10 00:49:58.996015+00', 'exporter/otlp_grpc processor/probabilistic_sampler receiver/otlp', '{"${env:MYRIARCH_ENROLLMENT_TOKEN}"}', '{}', '[]');

INSERT INTO public.restore_state (installation, reviewed_at, ticks, ticked_at, server_hosts, timeline, row_identity, held_at, evidence) VALUES ('c804380c-83b8-482d-87f4-dd5033757e28', '1970-01-01 00:00:00+00', 6, '2027-01-10 00:50:23.893106+00', '127.0.0.1', 1, '20356/3554', NULL, NULL);

INSERT INTO public.revoked_agents (id, credential, fleet) VALUES ('01a2fd12-773e-7cab-9d75-2e5b33be5dff', 'token:01a2fd12-7730-7bed-a13f-ebaf50abe3e3', 'staging');

INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('de67b52455e471f3bd07ef70aee8e1b522e2ed10807e0215bd926165fdc8865d', '01a2fd12-80cd-72bf-866c-3b175487abaf');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('f17dc64bfde2431fa48efcc02415b6ec7e38816dd471cb2a6724c58ad89f7bdf', '01a2fd12-80cd-72bf-866c-3b175487abaf');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('de67b52455e471f3bd07ef70aee8e1b522e2ed10807e0215bd926165fdc8865d', '01a2fd12-a443-743e-9511-c6940133a359');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('f17dc64bfde2431fa48efcc02415b6ec7e38816dd471cb2a6724c58ad89f7bdf', '01a2fd12-a443-743e-9511-c6940133a359');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('db2b53f96ba9b201986efa8dbc753dfe6c050c09a045ff186932100867572661', '01a2fd12-af17-7de0-a09a-fe741938d163');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('de67b52455e471f3bd07ef70aee8e1b522e2ed10807e0215bd926165fdc8865d', '01a2fd12-af17-7de0-a09a-fe741938d163');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('57c7348c016f4fce4b9a8eac11029ea7823007f5033f26236cbfcdfe914a6f6d', '01a2fd12-b776-76e5-9724-d7adda6ea97c');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('87e31f02e4e3204f360779c0cc9905acc98f52d53faba39a03fbbb5507d54878', '01a2fd12-b776-76e5-9724-d7adda6ea97c');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('487d5b7af9588f54434e465e9d2f7b5ed8f7365eb5aa2e8c79bba805e0581542', '01a2fd12-c7cc-7820-9aba-d0f2a757bfb6');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('4ba45470c0af367a4533fba1483b201b72968af061288084ccafa860cce3004c', '01a2fd12-c7cc-7820-9aba-d0f2a757bfb6');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('18af029f5c48ab9e605e76a25a5b0b0e21426155e85456486f84bf67837bf4ea', '01a2fd12-d360-795c-9aab-82112f7ea490');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('dfa1ef2db3d53739e366c85853eb244d31e2e9a33dc53128782358e0fc705003', '01a2fd12-d360-795c-9aab-82112f7ea490');

INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd12-80cd-72bf-866c-3b175487abaf', 0, 'pending', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd12-80cd-72bf-866c-3b175487abaf', 0, 'succeeded', 1, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd12-80cd-72bf-866c-3b175487abaf', 0, 'in_progress', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd12-a443-743e-9511-c6940133a359', 0, 'pending', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd12-a443-743e-9511-c6940133a359', 0, 'in_progress', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd12-a443-743e-9511-c6940133a359', 0, 'succeeded', 1, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd12-a443-743e-9511-c6940133a359', 0, 'verifying', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd12-af17-7de0-a09a-fe741938d163', 0, 'pending', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd12-af17-7de0-a09a-fe741938d163', 0, 'failed', 1, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd12-af17-7de0-a09a-fe741938d163', 0, 'in_progress', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd12-b776-76e5-9724-d7adda6ea97c', 0, 'pending', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd12-b776-76e5-9724-d7adda6ea97c', 0, 'in_progress', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd12-b776-76e5-9724-d7adda6ea97c', 0, 'succeeded', 3, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd12-b776-76e5-9724-d7adda6ea97c', 0, 'verifying', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd12-c7cc-7820-9aba-d0f2a757bfb6', 0, 'pending', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd12-c7cc-7820-9aba-d0f2a757bfb6', 0, 'in_progress', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd12-c7cc-7820-9aba-d0f2a757bfb6', 0, 'succeeded', 1, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd12-c7cc-7820-9aba-d0f2a757bfb6', 0, 'verifying', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd12-d360-795c-9aab-82112f7ea490', 1, 'pending', 1, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd12-d360-795c-9aab-82112f7ea490', 0, 'pending', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd12-d360-795c-9aab-82112f7ea490', 0, 'in_progress', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd12-d360-795c-9aab-82112f7ea490', 0, 'succeeded', 1, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd12-d360-795c-9aab-82112f7ea490', 0, 'verifying', 0, 0);

INSERT INTO public.rollout_declarations (rollout_id, declarations) VALUES ('01a2fd12-d360-795c-9aab-82112f7ea490', '{"all": [{"id": "otlp_grpc", "file": "objects.yaml", "kind": "exporter", "line": 98, "type": "factor", "change": "sample-logs", "factor": 0.1, "signal": "logs"}], "holding": [{"id": "otlp_grpc", "file": "objects.yaml", "kind": "exporter", "line": 98, "type": "factor", "change": "sample-logs", "factor": 0.1, "signal": "logs"}]}');

INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (1, '01a2fd12-80cd-72bf-866c-3b175487abaf', '2027-01-10 00:49:38.085019+00', 'created', 'info', NULL, NULL, 'gitops', 'created for 1 agent', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (2, '01a2fd12-80cd-72bf-866c-3b175487abaf', '2027-01-10 00:49:38.185551+00', 'started', 'info', NULL, NULL, 'system', 'rollout started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (3, '01a2fd12-80cd-72bf-866c-3b175487abaf', '2027-01-10 00:49:38.185551+00', 'wave_started', 'info', 0, NULL, 'system', 'wave 1 ("all") started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (4, '01a2fd12-80cd-72bf-866c-3b175487abaf', '2027-01-10 00:49:39.613318+00', 'wave_completed', 'info', 0, NULL, 'system', 'wave 1 ("all") finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (5, '01a2fd12-80cd-72bf-866c-3b175487abaf', '2027-01-10 00:49:39.613318+00', 'completed', 'info', NULL, NULL, 'system', 'all waves finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (6, '01a2fd12-a443-743e-9511-c6940133a359', '2027-01-10 00:49:47.086443+00', 'created', 'info', NULL, NULL, 'gitops', 'created for 1 agent', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (7, '01a2fd12-a443-743e-9511-c6940133a359', '2027-01-10 00:49:47.11184+00', 'started', 'info', NULL, NULL, 'system', 'rollout started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (8, '01a2fd12-a443-743e-9511-c6940133a359', '2027-01-10 00:49:47.11184+00', 'wave_started', 'info', 0, NULL, 'system', 'wave 1 ("all") started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (9, '01a2fd12-a443-743e-9511-c6940133a359', '2027-01-10 00:49:49.218994+00', 'wave_completed', 'info', 0, NULL, 'system', 'wave 1 ("all") finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (10, '01a2fd12-a443-743e-9511-c6940133a359', '2027-01-10 00:49:49.218994+00', 'completed', 'info', NULL, NULL, 'system', 'all waves finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (11, '01a2fd12-af17-7de0-a09a-fe741938d163', '2027-01-10 00:49:49.85823+00', 'created', 'info', NULL, NULL, 'gitops', 'created for 1 agent', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (12, '01a2fd12-af17-7de0-a09a-fe741938d163', '2027-01-10 00:49:49.888898+00', 'started', 'info', NULL, NULL, 'system', 'rollout started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (13, '01a2fd12-af17-7de0-a09a-fe741938d163', '2027-01-10 00:49:49.888898+00', 'wave_started', 'info', 0, NULL, 'system', 'wave 1 ("all") started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (14, '01a2fd12-af17-7de0-a09a-fe741938d163', '2027-01-10 00:49:51.017576+00', 'target_failed', 'warning', 0, '01a2fd12-76db-71b2-a948-1c1906e52ffb', 'system', 'lab-1: the agent rejected the configuration: the test collector rejects this configuration', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (15, '01a2fd12-af17-7de0-a09a-fe741938d163', '2027-01-10 00:49:51.017576+00', 'paused', 'error', NULL, NULL, 'system', '1 of 1 agents in wave 1 ("all") failed; the policy stops at 1', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (16, '01a2fd12-b776-76e5-9724-d7adda6ea97c', '2027-01-10 00:49:51.997948+00', 'created', 'info', NULL, NULL, 'gitops', 'created for 3 agents', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (17, '01a2fd12-b776-76e5-9724-d7adda6ea97c', '2027-01-10 00:49:52.027387+00', 'started', 'info', NULL, NULL, 'system', 'rollout started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (18, '01a2fd12-b776-76e5-9724-d7adda6ea97c', '2027-01-10 00:49:52.027387+00', 'wave_started', 'info', 0, NULL, 'system', 'wave 1 ("all") started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (19, '01a2fd12-b776-76e5-9724-d7adda6ea97c', '2027-01-10 00:49:54.226678+00', 'wave_completed', 'info', 0, NULL, 'system', 'wave 1 ("all") finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (20, '01a2fd12-b776-76e5-9724-d7adda6ea97c', '2027-01-10 00:49:54.226678+00', 'completed', 'info', NULL, NULL, 'system', 'all waves finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (21, '01a2fd12-c7cc-7820-9aba-d0f2a757bfb6', '2027-01-10 00:49:56.179984+00', 'created', 'info', NULL, NULL, 'gitops', 'created for 1 agent', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (22, '01a2fd12-c7cc-7820-9aba-d0f2a757bfb6', '2027-01-10 00:49:56.200912+00', 'started', 'info', NULL, NULL, 'system', 'rollout started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (23, '01a2fd12-c7cc-7820-9aba-d0f2a757bfb6', '2027-01-10 00:49:56.200912+00', 'wave_started', 'info', 0, NULL, 'system', 'wave 1 ("all") started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (24, '01a2fd12-c7cc-7820-9aba-d0f2a757bfb6', '2027-01-10 00:49:58.308247+00', 'wave_completed', 'info', 0, NULL, 'system', 'wave 1 ("all") finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (25, '01a2fd12-c7cc-7820-9aba-d0f2a757bfb6', '2027-01-10 00:49:58.308247+00', 'completed', 'info', NULL, NULL, 'system', 'all waves finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (26, '01a2fd12-d360-795c-9aab-82112f7ea490', '2027-01-10 00:49:59.218563+00', 'created', 'info', NULL, NULL, 'gitops', 'created for 2 agents', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (27, '01a2fd12-d360-795c-9aab-82112f7ea490', '2027-01-10 00:49:59.2627+00', 'started', 'info', NULL, NULL, 'system', 'rollout started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (28, '01a2fd12-d360-795c-9aab-82112f7ea490', '2027-01-10 00:49:59.2627+00', 'wave_started', 'info', 0, NULL, 'system', 'wave 1 ("canary") started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (29, '01a2fd12-d360-795c-9aab-82112f7ea490', '2027-01-10 00:50:24.202805+00', 'wave_completed', 'info', 0, NULL, 'system', 'wave 1 ("canary") finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (30, '01a2fd12-d360-795c-9aab-82112f7ea490', '2027-01-10 00:50:24.202805+00', 'waiting_approval', 'info', NULL, NULL, 'system', 'wave 2 ("rest") is awaiting approval', '{}');

INSERT INTO public.rollout_flows (rollout_id, agent_id, before, attempt, outcome, result, baseline) VALUES ('01a2fd12-d360-795c-9aab-82112f7ea490', '01a2fd12-7727-7dd4-a60d-21c9554401fc', NULL, 1, 'passed', '{"volumes": [{"after": 9.989, "before": 99.978, "signal": "logs", "exporter": ""}, {"after": 9.989, "before": 99.978, "signal": "logs", "exporter": "otlp_grpc"}], "findings": [{"text": "data is flowing", "hosts": ["edge-2"], "agents": 1, "finding": "flowing"}], "components": [{"id": "otlp_grpc", "kind": "exporter", "after": {"lost": 0.0, "items": 9.989, "queue": 0, "agents": 1}, "before": {"lost": 0.0, "items": 99.978, "queue": 0, "agents": 1}, "signal": "logs"}, {"id": "otlp", "kind": "receiver", "after": {"lost": 0.0, "items": 99.986, "queue": 0, "agents": 1}, "before": {"lost": 0.0, "items": 99.978, "queue": 0, "agents": 1}, "signal": "logs"}]}', '\x010100000000000100020000096f746c705f67727063000100046f746c700004000001a2fd127b30000001a2fd127b30000001a2fd129086000200000442c7ed4100010142c7ed410000000000000000000001a2fd127b30000001a2fd129086000001a2fd12a54c000200000442c7fa9100010142c7fa910000000000000000000001a2fd127b30000001a2fd12a54c000001a2fd12ba98000200000442c7ea1200010142c7ea120000000000000000000001a2fd127b30000001a2fd12ba98000001a2fd12cfa5000200000442c8023400010142c802340000000000000000');

INSERT INTO public.rollout_news (rollout_id, agent_id, changed_in, collector_id) VALUES ('01a2fd12-af17-7de0-a09a-fe741938d163', '01a2fd12-76db-71b2-a948-1c1906e52ffb', '3313', NULL);
INSERT INTO public.rollout_news (rollout_id, agent_id, changed_in, collector_id) VALUES ('01a2fd12-d360-795c-9aab-82112f7ea490', '01a2fd12-7727-7dd4-a60d-21c9554401fc', '3482', NULL);
INSERT INTO public.rollout_news (rollout_id, agent_id, changed_in, collector_id) VALUES ('01a2fd12-d360-795c-9aab-82112f7ea490', '01a2fd12-7708-7ffe-b02e-4c331c9b1af2', '3564', NULL);

INSERT INTO public.rollout_targets (rollout_id, agent_id, wave, host_name, from_ref, to_ref, status, reason, message, attempt, executor_ref, progress, observations, created_at, started_at, verified_at, finished_at, updated_at, errors_before) VALUES ('01a2fd12-80cd-72bf-866c-3b175487abaf', '01a2fd12-76db-71b2-a948-1c1906e52ffb', 0, 'lab-1', 'f17dc64bfde2431fa48efcc02415b6ec7e38816dd471cb2a6724c58ad89f7bdf', 'de67b52455e471f3bd07ef70aee8e1b522e2ed10807e0215bd926165fdc8865d', 'succeeded', '', '', 1, NULL, '{"phase": "succeeded", "steps": [{"name": "offered", "status": "done", "startedAt": "2027-01-10T00:49:38.185551Z"}, {"name": "applying", "status": "done"}, {"name": "health_wait", "status": "done", "startedAt": "2027-01-10T00:49:38.354888Z", "finishedAt": "2027-01-10T00:49:39.613318Z"}], "source": "agent", "attempt": 1, "updatedAt": "2027-01-10T00:49:39.613318Z"}', '{"wasHealthy": true}', '2027-01-10 00:49:37.999958+00', '2027-01-10 00:49:38.185551+00', '2027-01-10 00:49:38.354888+00', '2027-01-10 00:49:39.613318+00', '2027-01-10 00:49:39.626326+00', NULL);
INSERT INTO public.rollout_targets (rollout_id, agent_id, wave, host_name, from_ref, to_ref, status, reason, message, attempt, executor_ref, progress, observations, created_at, started_at, verified_at, finished_at, updated_at, errors_before) VALUES ('01a2fd12-a443-743e-9511-c6940133a359', '01a2fd12-76ed-7f92-acae-4e7aa576d143', 0, 'offices-1', 'f17dc64bfde2431fa48efcc02415b6ec7e38816dd471cb2a6724c58ad89f7bdf', 'de67b52455e471f3bd07ef70aee8e1b522e2ed10807e0215bd926165fdc8865d', 'succeeded', '', '', 1, NULL, '{"phase": "succeeded", "steps": [{"name": "offered", "status": "done", "startedAt": "2027-01-10T00:49:47.111840Z"}, {"name": "applying", "status": "done"}, {"name": "health_wait", "status": "done", "startedAt": "2027-01-10T00:49:47.349141Z", "finishedAt": "2027-01-10T00:49:49.218994Z"}], "source": "agent", "attempt": 1, "updatedAt": "2027-01-10T00:49:49.218994Z"}', '{"wasHealthy": true}', '2027-01-10 00:49:47.07589+00', '2027-01-10 00:49:47.11184+00', '2027-01-10 00:49:47.349141+00', '2027-01-10 00:49:49.218994+00', '2027-01-10 00:49:49.2199+00', NULL);
INSERT INTO public.rollout_targets (rollout_id, agent_id, wave, host_name, from_ref, to_ref, status, reason, message, attempt, executor_ref, progress, observations, created_at, started_at, verified_at, finished_at, updated_at, errors_before) VALUES ('01a2fd12-af17-7de0-a09a-fe741938d163', '01a2fd12-76db-71b2-a948-1c1906e52ffb', 0, 'lab-1', 'de67b52455e471f3bd07ef70aee8e1b522e2ed10807e0215bd926165fdc8865d', 'db2b53f96ba9b201986efa8dbc753dfe6c050c09a045ff186932100867572661', 'failed', 'config_failed', 'the agent rejected the configuration: the test collector rejects this configuration', 1, NULL, '{"error": "the agent rejected the configuration: the test collector rejects this configuration", "phase": "failed", "steps": [{"name": "offered", "status": "done", "startedAt": "2027-01-10T00:49:49.888898Z"}, {"name": "applying", "status": "failed", "finishedAt": "2027-01-10T00:49:51.017576Z"}, {"name": "health_wait", "status": "skipped"}], "source": "agent", "attempt": 1, "updatedAt": "2027-01-10T00:49:51.017576Z"}', '{}', '2027-01-10 00:49:49.8478+00', '2027-01-10 00:49:49.888898+00', NULL, '2027-01-10 00:49:51.017576+00', '2027-01-10 00:49:51.021823+00', NULL);
INSERT INTO public.rollout_targets (rollout_id, agent_id, wave, host_name, from_ref, to_ref, status, reason, message, attempt, executor_ref, progress, observations, created_at, started_at, verified_at, finished_at, updated_at, errors_before) VALUES ('01a2fd12-b776-76e5-9724-d7adda6ea97c', '01a2fd12-774b-7052-b0ee-86bdb2de24c9', 0, 'stolen-1', '87e31f02e4e3204f360779c0cc9905acc98f52d53faba39a03fbbb5507d54878', '57c7348c016f4fce4b9a8eac11029ea7823007f5033f26236cbfcdfe914a6f6d', 'succeeded', '', '', 1, NULL, '{"phase": "succeeded", "steps": [{"name": "offered", "status": "done", "startedAt": "2027-01-10T00:49:52.027387Z"}, {"name": "applying", "status": "done"}, {"name": "health_wait", "status": "done", "startedAt": "2027-01-10T00:49:52.237806Z", "finishedAt": "2027-01-10T00:49:54.226678Z"}], "source": "agent", "attempt": 1, "updatedAt": "2027-01-10T00:49:54.226678Z"}', '{"wasHealthy": true}', '2027-01-10 00:49:51.990962+00', '2027-01-10 00:49:52.027387+00', '2027-01-10 00:49:52.237806+00', '2027-01-10 00:49:54.226678+00', '2027-01-10 00:49:54.227467+00', NULL);
INSERT INTO public.rollout_targets (rollout_id, agent_id, wave, host_name, from_ref, to_ref, status, reason, message, attempt, executor_ref, progress, observations, created_at, started_at, verified_at, finished_at, updated_at, errors_before) VALUES ('01a2fd12-d360-795c-9aab-82112f7ea490', '01a2fd12-7708-7ffe-b02e-4c331c9b1af2', 1, 'edge-1', 'dfa1ef2db3d53739e366c85853eb244d31e2e9a33dc53128782358e0fc705003', '18af029f5c48ab9e605e76a25a5b0b0e21426155e85456486f84bf67837bf4ea', 'pending', '', '', 0, NULL, '{}', '{}', '2027-01-10 00:49:59.210922+00', NULL, NULL, NULL, '2027-01-10 00:49:59.210922+00', NULL);
INSERT INTO public.rollout_targets (rollout_id, agent_id, wave, host_name, from_ref, to_ref, status, reason, message, attempt, executor_ref, progress, observations, created_at, started_at, verified_at, finished_at, updated_at, errors_before) VALUES ('01a2fd12-d360-795c-9aab-82112f7ea490', '01a2fd12-7727-7dd4-a60d-21c9554401fc', 0, 'edge-2', 'dfa1ef2db3d53739e366c85853eb244d31e2e9a33dc53128782358e0fc705003', '18af029f5c48ab9e605e76a25a5b0b0e21426155e85456486f84bf67837bf4ea', 'succeeded', '', '', 1, NULL, '{"phase": "succeeded", "steps": [{"name": "offered", "status": "done", "startedAt": "2027-01-10T00:50:00.430700Z"}, {"name": "applying", "status": "done"}, {"name": "health_wait", "status": "done", "startedAt": "2027-01-10T00:50:00.881459Z", "finishedAt": "2027-01-10T00:50:23.216895Z"}], "source": "agent", "attempt": 1, "updatedAt": "2027-01-10T00:50:23.216895Z"}', '{"wasHealthy": true}', '2027-01-10 00:49:59.210922+00', '2027-01-10 00:50:00.4307+00', '2027-01-10 00:50:00.881459+00', '2027-01-10 00:50:23.216895+00', '2027-01-10 00:50:23.218483+00', NULL);
INSERT INTO public.rollout_targets (rollout_id, agent_id, wave, host_name, from_ref, to_ref, status, reason, message, attempt, executor_ref, progress, observations, created_at, started_at, verified_at, finished_at, updated_at, errors_before) VALUES ('01a2fd12-b776-76e5-9724-d7adda6ea97c', '01a2fd12-769e-7e26-a785-238a6fba961a', 0, 'staging-1', '87e31f02e4e3204f360779c0cc9905acc98f52d53faba39a03fbbb5507d54878', '57c7348c016f4fce4b9a8eac11029ea7823007f5033f26236cbfcdfe914a6f6d', 'succeeded', '', '', 1, NULL, '{"phase": "succeeded", "steps": [{"name": "offered", "status": "done", "startedAt": "2027-01-10T00:49:52.027387Z"}, {"name": "applying", "status": "done"}, {"name": "health_wait", "status": "done", "startedAt": "2027-01-10T00:49:52.223704Z", "finishedAt": "2027-01-10T00:49:54.226678Z"}], "source": "agent", "attempt": 1, "updatedAt": "2027-01-10T00:49:54.226678Z"}', '{"wasHealthy": true}', '2027-01-10 00:49:51.990962+00', '2027-01-10 00:49:52.027387+00', '2027-01-10 00:49:52.223704+00', '2027-01-10 00:49:54.226678+00', '2027-01-10 00:49:54.227467+00', NULL);
INSERT INTO public.rollout_targets (rollout_id, agent_id, wave, host_name, from_ref, to_ref, status, reason, message, attempt, executor_ref, progress, observations, created_at, started_at, verified_at, finished_at, updated_at, errors_before) VALUES ('01a2fd12-b776-76e5-9724-d7adda6ea97c', '01a2fd12-7758-72dd-8de3-9e55104367cb', 0, 'returned-1', '87e31f02e4e3204f360779c0cc9905acc98f52d53faba39a03fbbb5507d54878', '57c7348c016f4fce4b9a8eac11029ea7823007f5033f26236cbfcdfe914a6f6d', 'succeeded', '', '', 1, NULL, '{"phase": "succeeded", "steps": [{"name": "offered", "status": "done", "startedAt": "2027-01-10T00:49:52.027387Z"}, {"name": "applying", "status": "done"}, {"name": "health_wait", "status": "done", "startedAt": "2027-01-10T00:49:52.207287Z", "finishedAt": "2027-01-10T00:49:54.226678Z"}], "source": "agent", "attempt": 1, "updatedAt": "2027-01-10T00:49:54.226678Z"}', '{"wasHealthy": true}', '2027-01-10 00:49:51.990962+00', '2027-01-10 00:49:52.027387+00', '2027-01-10 00:49:52.207287+00', '2027-01-10 00:49:54.226678+00', '2027-01-10 00:49:54.227467+00', NULL);
INSERT INTO public.rollout_targets (rollout_id, agent_id, wave, host_name, from_ref, to_ref, status, reason, message, attempt, executor_ref, progress, observations, created_at, started_at, verified_at, finished_at, updated_at, errors_before) VALUES ('01a2fd12-c7cc-7820-9aba-d0f2a757bfb6', '01a2fd12-76cb-7fa3-a4a1-6452d195b768', 0, 'production-1', '487d5b7af9588f54434e465e9d2f7b5ed8f7365eb5aa2e8c79bba805e0581542', '4ba45470c0af367a4533fba1483b201b72968af061288084ccafa860cce3004c', 'succeeded', '', '', 1, NULL, '{"phase": "succeeded", "steps": [{"name": "offered", "status": "done", "startedAt": "2027-01-10T00:49:56.200912Z"}, {"name": "applying", "status": "done"}, {"name": "health_wait", "status": "done", "startedAt": "2027-01-10T00:49:56.585265Z", "finishedAt": "2027-01-10T00:49:58.308247Z"}], "source": "agent", "attempt": 1, "updatedAt": "2027-01-10T00:49:58.308247Z"}', '{"wasHealthy": true}', '2027-01-10 00:49:56.172864+00', '2027-01-10 00:49:56.200912+00', '2027-01-10 00:49:56.585265+00', '2027-01-10 00:49:58.308247+00', '2027-01-10 00:49:58.308884+00', NULL);

INSERT INTO public.rollout_waves (rollout_id, wave, name, require_approval, status, approved_by, approved_at, acknowledged_failures, started_at, finished_at, checks, check_hosts, data_flow) VALUES ('01a2fd12-80cd-72bf-866c-3b175487abaf', 0, 'all', false, 'completed', NULL, NULL, 0, '2027-01-10 00:49:38.243639+00', '2027-01-10 00:49:39.626326+00', '{}', NULL, NULL);
INSERT INTO public.rollout_waves (rollout_id, wave, name, require_approval, status, approved_by, approved_at, acknowledged_failures, started_at, finished_at, checks, check_hosts, data_flow) VALUES ('01a2fd12-a443-743e-9511-c6940133a359', 0, 'all', false, 'completed', NULL, NULL, 0, '2027-01-10 00:49:47.112492+00', '2027-01-10 00:49:49.2199+00', '{}', NULL, NULL);
INSERT INTO public.rollout_waves (rollout_id, wave, name, require_approval, status, approved_by, approved_at, acknowledged_failures, started_at, finished_at, checks, check_hosts, data_flow) VALUES ('01a2fd12-af17-7de0-a09a-fe741938d163', 0, 'all', false, 'failed', NULL, NULL, 0, '2027-01-10 00:49:49.889521+00', '2027-01-10 00:49:51.021823+00', '{}', NULL, NULL);
INSERT INTO public.rollout_waves (rollout_id, wave, name, require_approval, status, approved_by, approved_at, acknowledged_failures, started_at, finished_at, checks, check_hosts, data_flow) VALUES ('01a2fd12-b776-76e5-9724-d7adda6ea97c', 0, 'all', false, 'completed', NULL, NULL, 0, '2027-01-10 00:49:52.028204+00', '2027-01-10 00:49:54.227467+00', '{}', NULL, NULL);
INSERT INTO public.rollout_waves (rollout_id, wave, name, require_approval, status, approved_by, approved_at, acknowledged_failures, started_at, finished_at, checks, check_hosts, data_flow) VALUES ('01a2fd12-c7cc-7820-9aba-d0f2a757bfb6', 0, 'all', false, 'completed', NULL, NULL, 0, '2027-01-10 00:49:56.20163+00', '2027-01-10 00:49:58.308884+00', '{}', NULL, NULL);
INSERT INTO public.rollout_waves (rollout_id, wave, name, require_approval, status, approved_by, approved_at, acknowledged_failures, started_at, finished_at, checks, check_hosts, data_flow) VALUES ('01a2fd12-d360-795c-9aab-82112f7ea490', 0, 'canary', false, 'completed', NULL, NULL, 0, '2027-01-10 00:49:59.264503+00', '2027-01-10 00:50:24.204759+00', '{}', NULL, '{"failed": 0, "nextAt": "1970-01-01T00:00:00Z", "settled": 0, "summary": {"volumes": [{"after": 9.989, "before": 99.978, "signal": "logs", "exporter": ""}, {"after": 9.989, "before": 99.978, "signal": "logs", "exporter": "otlp_grpc"}], "findings": [{"text": "data is flowing", "hosts": ["edge-2"], "agents": 1, "finding": "flowing"}], "components": [{"id": "otlp", "kind": "receiver", "after": {"lost": 0.0, "items": 99.986, "queue": 0, "agents": 1}, "before": {"lost": 0.0, "items": 99.978, "queue": 0, "agents": 1}, "signal": "logs"}, {"id": "otlp_grpc", "kind": "exporter", "after": {"lost": 0.0, "items": 9.989, "queue": 0, "agents": 1}, "before": {"lost": 0.0, "items": 99.978, "queue": 0, "agents": 1}, "signal": "logs"}]}, "volumeDrop": "", "observedSince": "1970-01-01T00:00:00Z"}');
INSERT INTO public.rollout_waves (rollout_id, wave, name, require_approval, status, approved_by, approved_at, acknowledged_failures, started_at, finished_at, checks, check_hosts, data_flow) VALUES ('01a2fd12-d360-795c-9aab-82112f7ea490', 1, 'rest', true, 'waiting_approval', NULL, NULL, 0, NULL, NULL, '{}', NULL, NULL);

INSERT INTO public.rollouts (id, kind, fleet, from_ref, to_ref, origin, created_by, request_reason, policy, annotations, status, status_reason, current_wave, wake_at, created_at, started_at, finished_at, updated_at, analysis, recorded_at) VALUES ('01a2fd12-80cd-72bf-866c-3b175487abaf', 'config', 'lab', '', 'ef3590a271a2e7995da72b1365317f43a8f35b38e9354284f2f0c26c9909915d', 'gitops', 'gitops', '', '{"name": "default", "path": "objects.yaml", "waves": [{"name": "all", "percent": 100, "requireApproval": false}], "commit": "ef3590a271a2e7995da72b1365317f43a8f35b38e9354284f2f0c26c9909915d", "freezes": [], "onFailure": "pause", "healthWait": "1s", "applyTimeout": "10m0s", "maxConcurrent": 0, "defaultTimezone": "UTC", "failureThreshold": {"maxFailed": 1, "maxFailedPercent": 0}, "timezoneAttribute": "site.timezone", "maintenanceWindows": [], "offlineGracePeriod": "15m0s", "requireRunningProof": true}', '{"previousRevision": "e94b410ade6e7542d309ed1139307e5f19cefe1e035bcd62e87d6fe366b8b02e"}', 'completed', '', 0, NULL, '2027-01-10 00:49:37.999958+00', '2027-01-10 00:49:38.243639+00', '2027-01-10 00:49:39.626326+00', '2027-01-10 00:49:39.626327+00', NULL, '2027-01-10 00:49:39.626327+00');
INSERT INTO public.rollouts (id, kind, fleet, from_ref, to_ref, origin, created_by, request_reason, policy, annotations, status, status_reason, current_wave, wake_at, created_at, started_at, finished_at, updated_at, analysis, recorded_at) VALUES ('01a2fd12-a443-743e-9511-c6940133a359', 'config', 'offices', '', 'ef3590a271a2e7995da72b1365317f43a8f35b38e9354284f2f0c26c9909915d', 'gitops', 'gitops', '', '{"name": "default", "path": "objects.yaml", "waves": [{"name": "all", "percent": 100, "requireApproval": false}], "commit": "ef3590a271a2e7995da72b1365317f43a8f35b38e9354284f2f0c26c9909915d", "freezes": [], "onFailure": "pause", "healthWait": "1s", "applyTimeout": "10m0s", "maxConcurrent": 0, "defaultTimezone": "UTC", "failureThreshold": {"maxFailed": 1, "maxFailedPercent": 0}, "timezoneAttribute": "site.timezone", "maintenanceWindows": [], "offlineGracePeriod": "15m0s", "requireRunningProof": true}', '{"previousRevision": "e94b410ade6e7542d309ed1139307e5f19cefe1e035bcd62e87d6fe366b8b02e"}', 'completed', '', 0, NULL, '2027-01-10 00:49:47.07589+00', '2027-01-10 00:49:47.112492+00', '2027-01-10 00:49:49.2199+00', '2027-01-10 00:49:49.219901+00', NULL, '2027-01-10 00:49:49.219901+00');
INSERT INTO public.rollouts (id, kind, fleet, from_ref, to_ref, origin, created_by, request_reason, policy, annotations, status, status_reason, current_wave, wake_at, created_at, started_at, finished_at, updated_at, analysis, recorded_at) VALUES ('01a2fd12-af17-7de0-a09a-fe741938d163', 'config', 'lab', '', '5dca619f3aac6b247a62d87c6bf3bb801c43815eaca5e89fecf2099348a0ef27', 'gitops', 'gitops', '', '{"name": "default", "path": "objects.yaml", "waves": [{"name": "all", "percent": 100, "requireApproval": false}], "commit": "5dca619f3aac6b247a62d87c6bf3bb801c43815eaca5e89fecf2099348a0ef27", "freezes": [], "onFailure": "pause", "healthWait": "1s", "applyTimeout": "10m0s", "maxConcurrent": 0, "defaultTimezone": "UTC", "failureThreshold": {"maxFailed": 1, "maxFailedPercent": 0}, "timezoneAttribute": "site.timezone", "maintenanceWindows": [], "offlineGracePeriod": "15m0s", "requireRunningProof": true}', '{"previousRevision": "ef3590a271a2e7995da72b1365317f43a8f35b38e9354284f2f0c26c9909915d"}', 'paused', '1 of 1 agents in wave 1 ("all") failed; the policy stops at 1', 0, NULL, '2027-01-10 00:49:49.8478+00', '2027-01-10 00:49:49.889521+00', NULL, '2027-01-10 00:49:51.021825+00', NULL, '2027-01-10 00:49:51.021825+00');
INSERT INTO public.rollouts (id, kind, fleet, from_ref, to_ref, origin, created_by, request_reason, policy, annotations, status, status_reason, current_wave, wake_at, created_at, started_at, finished_at, updated_at, analysis, recorded_at) VALUES ('01a2fd12-b776-76e5-9724-d7adda6ea97c', 'config', 'staging', '', '6c920dca415f0a349aa1c9b45dedb7439c368fa723e82f24f345e0e4e81ead72', 'gitops', 'gitops', '', '{"name": "default", "path": "objects.yaml", "waves": [{"name": "all", "percent": 100, "requireApproval": false}], "commit": "6c920dca415f0a349aa1c9b45dedb7439c368fa723e82f24f345e0e4e81ead72", "freezes": [], "onFailure": "pause", "healthWait": "1s", "applyTimeout": "10m0s", "maxConcurrent": 0, "defaultTimezone": "UTC", "failureThreshold": {"maxFailed": 1, "maxFailedPercent": 0}, "timezoneAttribute": "site.timezone", "maintenanceWindows": [], "offlineGracePeriod": "15m0s", "requireRunningProof": true}', '{"previousRevision": "5dca619f3aac6b247a62d87c6bf3bb801c43815eaca5e89fecf2099348a0ef27"}', 'completed', '', 0, NULL, '2027-01-10 00:49:51.990962+00', '2027-01-10 00:49:52.028204+00', '2027-01-10 00:49:54.227467+00', '2027-01-10 00:49:54.227468+00', NULL, '2027-01-10 00:49:54.227468+00');
INSERT INTO public.rollouts (id, kind, fleet, from_ref, to_ref, origin, created_by, request_reason, policy, annotations, status, status_reason, current_wave, wake_at, created_at, started_at, finished_at, updated_at, analysis, recorded_at) VALUES ('01a2fd12-c7cc-7820-9aba-d0f2a757bfb6', 'config', 'production', '', 'f500a74ad45e816a0694c669e6e01aff0b0470de-5dca619-29b4159', 'gitops', 'gitops', '', '{"name": "default", "path": "objects.yaml", "waves": [{"name": "all", "percent": 100, "requireApproval": false}], "commit": "29b4159edf7cd6885d978877996346c2430b90ab3ef31a5a2c80b39dedf6d363", "freezes": [], "onFailure": "pause", "healthWait": "1s", "applyTimeout": "10m0s", "maxConcurrent": 0, "defaultTimezone": "UTC", "failureThreshold": {"maxFailed": 1, "maxFailedPercent": 0}, "timezoneAttribute": "site.timezone", "maintenanceWindows": [], "offlineGracePeriod": "15m0s", "requireRunningProof": true}', '{"hotfixBy": "token:01a2fd12-6cdd-7966-a2a2-f333bc8af905", "previousRevision": "5dca619f3aac6b247a62d87c6bf3bb801c43815eaca5e89fecf2099348a0ef27"}', 'completed', '', 0, NULL, '2027-01-10 00:49:56.172864+00', '2027-01-10 00:49:56.20163+00', '2027-01-10 00:49:58.308884+00', '2027-01-10 00:49:58.308885+00', NULL, '2027-01-10 00:49:58.308885+00');
INSERT INTO public.rollouts (id, kind, fleet, from_ref, to_ref, origin, created_by, request_reason, policy, annotations, status, status_reason, current_wave, wake_at, created_at, started_at, finished_at, updated_at, analysis, recorded_at) VALUES ('01a2fd12-d360-795c-9aab-82112f7ea490', 'config', 'edge', '', '2dc32650b624e80e8e3aac5f0a2ca4aabbec74222fa23f9a9c8aefa494b0eeac', 'gitops', 'gitops', '', '{"name": "declared", "path": "objects.yaml", "waves": [{"name": "canary", "percent": 50, "requireApproval": false}, {"name": "rest", "percent": 100, "requireApproval": true}], "commit": "2dc32650b624e80e8e3aac5f0a2ca4aabbec74222fa23f9a9c8aefa494b0eeac", "freezes": [], "dataFlow": {"enabled": true, "maxFailedPercent": 1, "maxRefusedPercent": 1, "failOnStalledQueue": true, "onUndeclaredEffect": "pause", "failOnMissingReports": true, "maxVolumeDropPercent": 50}, "onFailure": "pause", "healthWait": "1s", "applyTimeout": "10m0s", "maxConcurrent": 0, "defaultTimezone": "UTC", "failureThreshold": {"maxFailed": 1, "maxFailedPercent": 0}, "timezoneAttribute": "site.timezone", "maintenanceWindows": [], "offlineGracePeriod": "15m0s", "requireRunningProof": true}', '{"previousRevision": "29b4159edf7cd6885d978877996346c2430b90ab3ef31a5a2c80b39dedf6d363", "selfTelemetryInterval": "PT5S"}', 'waiting_approval', '', 1, '2027-01-10 00:50:24.439172+00', '2027-01-10 00:49:59.210922+00', '2027-01-10 00:49:59.264503+00', NULL, '2027-01-10 00:50:24.204761+00', '{"doubts": [], "judged": 1, "nextAt": "2027-01-10T00:50:24.439172Z", "proven": ["5b8483d247cf pipeline logs to otlp_grpc", "5b8483d247cf "], "pending": 0, "findings": [], "released": [], "notChecked": ["the contents of records, after the change to processor probabilistic_sampler"], "releasedAt": "2027-01-10T00:50:06.725146Z", "throughWave": 0, "observedSince": "2027-01-10T00:49:59.262700Z"}', '2027-01-10 00:50:24.204761+00');

INSERT INTO public.schema_compat (only_row, min_binary_schema) VALUES (true, 1);

INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (1, '9e5eab4deec9b7c238d5a92de224936da318bef26666b0b5b9757d75e67ef397', '2027-01-10 00:49:32.21456+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (2, '3d5f8e3d37e69ce0bbe5c41fc83d22aef356cf1e20add5a7e19581316439cd80', '2027-01-10 00:49:32.221678+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (3, 'c47beaf682725c628780e35af33d3487c942c2b5c1c990c5ec50d519f0386281', '2027-01-10 00:49:32.257954+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (4, '82a3a11565d78349e86dda4df8e484ac48e588bc53975ea35fccd3e91347508b', '2027-01-10 00:49:32.265054+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (5, '20349ff2e8ed94b3c0e6413abe902971c3f096b99ab59abf854a8ddea811be43', '2027-01-10 00:49:32.281598+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (6, '980f6a5c0b4c88fe6817afb054364f4c502e9efbf7fe3eb0975dc3f50d62c885', '2027-01-10 00:49:32.286304+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (7, '0161eda3f6239824c5b1a3f47432e57629857dcbfd2cc67858c84815ca50a3c7', '2027-01-10 00:49:32.293011+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (8, 'e44ccfba53106a43d051fe562905b5195e77528f61f82292f927cda8be4a0e34', '2027-01-10 00:49:32.295552+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (9, '6b7e7712a7bfe08397c9b30114cd556ee03f0370748decf381d6e377515bead6', '2027-01-10 00:49:32.298229+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (10, 'fdc431e52a5d7ae98e93db43ca7b8d71e2900706459c229d5ebbff6dde976bd7', '2027-01-10 00:49:32.300022+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (11, '32b520234df9ce60fe31a55d6196dae4c6cdfa629cec7d0f8bded9018e1301a0', '2027-01-10 00:49:32.304971+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (12, '59e1a691117112d9a11a9b38a594d68ff01ea5e626394001da4f126c469c27ee', '2027-01-10 00:49:32.309221+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (13, '91f37faa8e37cd2ee33fa6d83c1ad519cbf54ba6d2b52ae52c3317ba6aefb549', '2027-01-10 00:49:32.313761+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (14, '2f2c95afb5ceeab22137e8e92c6b3f8ce86f6b9b9788131a85fda9a1846bc7f7', '2027-01-10 00:49:32.317263+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (15, '04899ecd4f965fef243dfa3a15451774bc5a929bac901516b8ad25eeeccc46f6', '2027-01-10 00:49:32.323424+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (16, '78aecd213f6637b6763fa85cff4e273acabe0f26fce88922db9979614285053f', '2027-01-10 00:49:32.326938+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (17, 'e6c86fac25f34f35bf86e02e0ea3d484ec1f7e2f5ef36620b36b3d079a8e0581', '2027-01-10 00:49:32.333907+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (18, '744f0a21375093d78a45b5438a647053b701f855661bddf4517e138fb8e22fd1', '2027-01-10 00:49:32.335812+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (19, '18afcc4eb7428c20b400c98f1832f0b8a66cb805bc598b9ed0ff481e0eeb2377', '2027-01-10 00:49:32.337843+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (20, 'f5439a0a5dd1c6ea646514ee5d0a918030b3d9dfc3da83202216fb07317ff98f', '2027-01-10 00:49:32.343842+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (21, '5e0b39e68b7155d474d1b6e8a2b17033c31a7a195af3bfed64f907dd946aee28', '2027-01-10 00:49:32.35154+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (22, 'c93b548589de33a64f59c9c6dd7008671af8ec7fa657e241e97c73f79d0673ce', '2027-01-10 00:49:32.35301+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (23, '23887a6ea47ed6ee420583fc15ceaf6db08638087fe52a866cfdc95192318ab4', '2027-01-10 00:49:32.355004+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (24, '8b19b4057de7a134c8c1bd45ea77d599973d1e3aceca8f292fe50a5fcb13fbba', '2027-01-10 00:49:32.35725+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (25, 'cd47f42fe8063c74cae018a1070a8d58427f4e4a05ee8a27f0c04492a7415a2b', '2027-01-10 00:49:32.359354+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (26, '5ff01e659258e39d9404b673fa29c6662ef1dcd8ded6dacef7d6dcb83c293dcc', '2027-01-10 00:49:32.362116+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (27, '08a6903f6c40a754098008722c0d4fbf62eeff36a853efb8194d4d869524aa0c', '2027-01-10 00:49:32.368011+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (28, 'aebae61a06c90b05fa22d87ade6003864a030fd22f918a90d410546744370637', '2027-01-10 00:49:32.370863+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (29, '6b2f214f0c36dcef123853d2148c7e5a4a7c4efc9e04d63a47efdd03c5f1a889', '2027-01-10 00:49:32.377171+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (30, '6ed45e04b2a7cc5692d1dea55c1dc41fe856986124e56816dd56285b0da71fe1', '2027-01-10 00:49:32.382664+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (31, '404da1dbdc0a89d4f69ef8f9744239ceea51a7f73a5e70722acc17ac0ea3a9f6', '2027-01-10 00:49:32.389541+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (32, '3451d115fb827b9034411e292c430a82fca627bcb24b0a06acc2cb13250ac9b1', '2027-01-10 00:49:32.400522+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (33, 'e6996500bd8a15f15aeb5615aeb427483383880207121a9501c52fdd142fc4eb', '2027-01-10 00:49:32.415559+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (34, 'e377fa3a892ad2b4f17e027bff6c0986c39d3e755a54c5879dccdd0d41b37b77', '2027-01-10 00:49:32.426354+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (35, 'a71301af94f4f667522ea39f3cf9636cd1f2c8ec451bfc25f2eafcc22621481a', '2027-01-10 00:49:32.432833+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (36, 'd9a92ed8d3537954ea6fc6a1b51c25dc285c05b33afd375f9ba195fcf60d0067', '2027-01-10 00:49:32.441582+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (37, 'cac8953042e1c86b715145292d11c70d36ee54da7e8cb771cf367ffe72d3bcc7', '2027-01-10 00:49:32.449039+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (38, '64fa636cfdd84f64aeff5402753b223448833d5783c38e700fa51ed53506355d', '2027-01-10 00:49:32.468242+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (39, 'd051933b7caf7c0535ca280b5fcc9f6608880b874a03b513a12b74f1bf3769bb', '2027-01-10 00:49:32.474693+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (40, '21802e96de2f9ba68f020f93d300f982d70797c36d33083bb8c6b8a766131281', '2027-01-10 00:49:32.479331+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (41, 'e85ae846de0b6e32750948d455176a81655168ce6abd95bdef1d5c5421b9b69d', '2027-01-10 00:49:32.484966+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (42, 'a5a2d6ca294cd9d90a0f0daad9aa7d0825ff714b32e1c9f16fa82e3c20bd0487', '2027-01-10 00:49:32.492821+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (43, 'fa8a901f3fa9dec4112f7f0c487c396375336e7fb36ff85472a6f8fcd52b4909', '2027-01-10 00:49:32.49524+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (44, '2ea81d57663a3c672959f1584f903fcb59f1e8846de80ca1e4d19db1e4249483', '2027-01-10 00:49:32.500954+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (45, 'd45df6e18649966884b69418087e0a720907db569181d5915f2d8cb7e88a90fe', '2027-01-10 00:49:32.511282+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (46, '4c814a647dbbdf9290dc83bd410b660cbb031fc8e7dae63b79fcab547dbb6100', '2027-01-10 00:49:32.516428+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (47, 'cf47fb92cbd19f17b7510add048d5497bfffec2bbaa8bd056d2ad48d2c9b19e9', '2027-01-10 00:49:32.523666+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (48, '96339be2daa78f77e0714324d952584ea84481ad651eb2318ea43db1b84c4612', '2027-01-10 00:49:32.525506+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (49, '434cd9360cdff16dbd16a81e1965a25516908a2afbee27aa95b8cac84d9144d0', '2027-01-10 00:49:32.529779+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (50, '6d42e983380164f24b583e53d4697056605ff90a16af69b1df14eb781a6ced26', '2027-01-10 00:49:32.533682+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (51, '0f412fe269bde06c757bd56104c9b5b3c550d5c78282b05b80bc36196e49dbe4', '2027-01-10 00:49:32.540974+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (52, 'eb9c9c9b37e6f14d8640b1ef8697ede52d8dbbe19dbfb844ec6091978ec7c755', '2027-01-10 00:49:32.547679+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (53, '006de6c50229a575d285f5362c9622167c364cdc42d1ff36075e20cd690ae749', '2027-01-10 00:49:32.553003+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (54, '995ebf6d86e1fc4a3a25058e5b4009b598ae4c9faa888b97734e1faea2935834', '2027-01-10 00:49:32.565064+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (55, '5ff2c77f7f413112025c9d980677ffaa35868d69970fe7d58676d478291104be', '2027-01-10 00:49:32.567376+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (56, 'd494e692079fd5758e5df8f4e88249f246d104407de1edc7c6e5eb5c5a67c0d2', '2027-01-10 00:49:32.581052+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (57, '2faa05c6c43d279e3b469a745ee8d857bf6f96b6dd364f3d0a04e467cf4a4718', '2027-01-10 00:49:32.584166+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (58, 'e61d49343e09184de7de9043cdca72216764b329f97860abde2e2edeaa05774b', '2027-01-10 00:49:32.590557+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (59, 'a890e4beb8618194328a71a9308ae658aa76f4591a027591ff39e9042c62dd62', '2027-01-10 00:49:32.591708+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (60, '86fd9afb3bb4392ebb6b6210b115c3257517c991e44b5804848e20720bb1cd61', '2027-01-10 00:49:32.602151+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (61, '19cfc4ef5200bd08693cd388851d2226272040520f98fbfac29718d60ba7d556', '2027-01-10 00:49:32.603474+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (62, 'b932fb9ee0fb7a8281e4cfd35c35d7ffadaa6ba89ae48d1a46f020b1d45ec6d6', '2027-01-10 00:49:32.605125+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (63, '3d76526a54e071a261f110782dad676c278be3682d2c25aae53c66de82f87485', '2027-01-10 00:49:32.606686+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (64, '78b6d201aa71b8309f5ce50c93250f27141ecb8ee9651a158f29f0c382f46bba', '2027-01-10 00:49:32.608327+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (65, '9785da99be6f919136881bf72eae94d4fd7b5dcdf06712f2a88d05f20046fcba', '2027-01-10 00:49:32.614597+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (66, 'eecf22978cce8ba0eecced4d05d47442bb49ac833e28396110c2c1033e88b272', '2027-01-10 00:49:32.616452+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (67, '0be7126076c0c0978c05bdfd1cf8c81825547b0e9665dcb78084a3743209a906', '2027-01-10 00:49:32.619231+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (68, '7f0a32a8afa7ce11f0938cf658ca09ef79cab4ecd36ca998b3d175b2808ac69b', '2027-01-10 00:49:32.62099+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (69, '13ba11286f18d658595d0d8fccd2d4bc502b14a58c1c750269d602b673398259', '2027-01-10 00:49:32.621968+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (70, '3e00c60eb88731e49d780933088ef129be2f376c7893c3f508c1a2238f2ff6e3', '2027-01-10 00:49:32.623732+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (71, 'dc21f7a4a5512003d0d6aca3a0c237f48f7f70e5c29e51b4719ef6b5015382aa', '2027-01-10 00:49:32.635573+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (72, 'c977a6b38160f4c7568df45a8375df7ef6b6001eb541277b2d57be4b3a4151e4', '2027-01-10 00:49:32.638991+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (73, '4b2559f255d2b85191d7c32d678cdbfe72e3d0ff7298d5286949ae4908e4fb72', '2027-01-10 00:49:32.640543+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (74, 'cd56af365bd99c1244c03797174c50a736cd263e1e55fcef6270d7b261e7ea46', '2027-01-10 00:49:32.643783+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (75, '38c97f2a462cf1ebc9c1042a4a20eff0f68a83b9959395d69ff868fc1c7e870d', '2027-01-10 00:49:32.646147+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (76, '60ef1f608412f30406d52ca822dda127435af828375448ab5a118c07406e93b0', '2027-01-10 00:49:32.648248+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (77, '4a4b5215ce0b05cd57324bb6ec1300aa077ef00d48b129dffd2e1a9953489c64', '2027-01-10 00:49:32.649882+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (78, 'e65ad2e201ab1b2b237d3c483a6962bd4a5cf0f3d59a3f083da019a3b01e474d', '2027-01-10 00:49:32.650984+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (79, '24799ebe0a1f198a81bd8402d9c0d02b96f3a7cf205fea1cf05fb5074256039c', '2027-01-10 00:49:32.651765+00');

INSERT INTO public.troubled_collectors (agent_id, state, cause, fleet, host_name) VALUES ('01a2fd12-76db-71b2-a948-1c1906e52ffb', 'config_failed', 'the test collector rejects this configuration', 'lab', 'lab-1');
INSERT INTO public.troubled_collectors (agent_id, state, cause, fleet, host_name) VALUES ('01a2fd12-769e-7e26-a785-238a6fba961a', 'offline', '', 'staging', 'staging-1');
INSERT INTO public.troubled_collectors (agent_id, state, cause, fleet, host_name) VALUES ('01a2fd12-76ed-7f92-acae-4e7aa576d143', 'offline', '', 'offices', 'offices-1');
INSERT INTO public.troubled_collectors (agent_id, state, cause, fleet, host_name) VALUES ('01a2fd12-7716-7e77-94a2-18b8bbc86429', 'offline', '', 'stores', 'stores-1');
INSERT INTO public.troubled_collectors (agent_id, state, cause, fleet, host_name) VALUES ('01a2fd12-774b-7052-b0ee-86bdb2de24c9', 'offline', '', 'staging', 'stolen-1');
INSERT INTO public.troubled_collectors (agent_id, state, cause, fleet, host_name) VALUES ('01a2fd12-7758-72dd-8de3-9e55104367cb', 'offline', '', 'staging', 'returned-1');
INSERT INTO public.troubled_collectors (agent_id, state, cause, fleet, host_name) VALUES ('01a2fd12-76cb-7fa3-a4a1-6452d195b768', 'offline', '', 'production', 'production-1');
INSERT INTO public.troubled_collectors (agent_id, state, cause, fleet, host_name) VALUES ('01a2fd12-7708-7ffe-b02e-4c331c9b1af2', 'offline', '', 'edge', 'edge-1');
INSERT INTO public.troubled_collectors (agent_id, state, cause, fleet, host_name) VALUES ('01a2fd12-7727-7dd4-a60d-21c9554401fc', 'offline', '', 'edge', 'edge-2');

SELECT pg_catalog.setval('public.agent_events_id_seq', 56, true);

SELECT pg_catalog.setval('public.audit_events_id_seq', 27, true);

SELECT pg_catalog.setval('public.gitops_syncs_id_seq', 7, true);

SELECT pg_catalog.setval('public.rollout_events_id_seq', 30, true);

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

