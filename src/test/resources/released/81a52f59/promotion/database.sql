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

INSERT INTO public.agent_components (agent_id, fleet, components) VALUES ('01a2fd0f-c353-73f4-ae0a-d229806965d5', 'lab', 'exporter/otlp_grpc processor/batch processor/resource receiver/otlp');
INSERT INTO public.agent_components (agent_id, fleet, components) VALUES ('01a2fd0f-c3c3-7801-a8f0-a31f2c7eb1cc', 'offices', 'exporter/otlp_grpc processor/batch processor/resource receiver/otlp');
INSERT INTO public.agent_components (agent_id, fleet, components) VALUES ('01a2fd0f-c436-7f4d-ac39-ef01082eb222', 'payments', 'exporter/otlp_grpc processor/batch processor/resource receiver/otlp');
INSERT INTO public.agent_components (agent_id, fleet, components) VALUES ('01a2fd0f-c463-71a4-9b3a-443c7f197fa3', 'payments', 'exporter/otlp_grpc processor/batch processor/resource receiver/otlp');
INSERT INTO public.agent_components (agent_id, fleet, components) VALUES ('01a2fd0f-c395-7972-803d-07100eef60e8', 'production', 'exporter/otlp_grpc processor/batch processor/resource receiver/otlp');
INSERT INTO public.agent_components (agent_id, fleet, components) VALUES ('01a2fd0f-c375-733f-8591-c5948c35905e', 'qa', 'exporter/otlp_grpc processor/batch processor/probabilistic_sampler receiver/otlp');
INSERT INTO public.agent_components (agent_id, fleet, components) VALUES ('01a2fd0f-c3ac-7591-b528-726d29be2c7a', 'retail', 'exporter/otlp_grpc processor/batch processor/resource receiver/otlp');
INSERT INTO public.agent_components (agent_id, fleet, components) VALUES ('01a2fd0f-c334-7da3-b2db-fea8571651b1', 'staging', 'exporter/otlp_grpc processor/batch processor/resource receiver/otlp');
INSERT INTO public.agent_components (agent_id, fleet, components) VALUES ('01a2fd0f-c3eb-7bf5-93eb-dd7a6187faf8', 'warehouses', 'exporter/otlp_grpc processor/batch processor/resource receiver/otlp');

INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('ok', '', 'online', 'healthy', 'collector', '0.149.0', 'offices', 'in_sync', 'verified', 'none', 'linux', 'offices', '', 1);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('ok', '', 'online', 'healthy', 'collector', '0.149.0', 'staging', 'in_sync', 'verified', 'none', 'linux', 'staging', '', 1);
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
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('ok', '', 'online', 'healthy', 'collector', '0.149.0', 'retail', 'in_sync', 'verified', 'none', 'linux', 'retail', '', 1);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('ok', '', 'online', 'healthy', 'collector', '0.149.0', 'lab', 'in_sync', 'verified', 'none', 'linux', 'lab', '', 1);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('unhealthy', 'otlp_grpc: exports of logs are failing', 'online', 'dropping_data', 'collector', '0.149.0', 'qa', 'in_sync', 'verified', 'none', 'linux', 'qa', '', 1);

INSERT INTO public.agent_dropping (agent_id, since, component_kind, component_id, signal, reason, is_silent) VALUES ('01a2fd0f-c375-733f-8591-c5948c35905e', '2027-01-10 00:47:50.41+00', 'exporter', 'otlp_grpc', 'logs', 'export_failed', false);

INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (1, '01a2fd0f-c48e-719a-88dc-ad987e4d0c22', '2027-01-10 00:46:39.128744+00', 'registered', 'info', 'registered as collector', '{}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (2, '01a2fd0f-c48e-719a-88dc-ad987e4d0c22', '2027-01-10 00:46:39.402848+00', 'credential_revoked', 'warning', 'access revoked', '{"by": "bootstrap admin", "actor": "token:01a2fd0f-b72a-7af8-be90-4226aae7e25d", "reason": "test"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (3, '01a2fd0f-c353-73f4-ae0a-d229806965d5', '2027-01-10 00:46:39.479852+00', 'registered', 'info', 'registered as collector', '{}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (4, '01a2fd0f-c353-73f4-ae0a-d229806965d5', '2027-01-10 00:46:39.503889+00', 'fleet_changed', 'info', 'joined the fleet lab', '{"to": "lab", "from": ""}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (5, '01a2fd0f-c353-73f4-ae0a-d229806965d5', '2027-01-10 00:46:39.479852+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "95eb90ff6cefd83e1ed55f89d822f902922b40d9cc7dc4507f31bdbcd0ae2a90"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (6, '01a2fd0f-c353-73f4-ae0a-d229806965d5', '2027-01-10 00:46:39.656517+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "95eb90ff6cefd83e1ed55f89d822f902922b40d9cc7dc4507f31bdbcd0ae2a90"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (7, '01a2fd0f-c3c3-7801-a8f0-a31f2c7eb1cc', '2027-01-10 00:46:39.734591+00', 'registered', 'info', 'registered as collector', '{}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (8, '01a2fd0f-c3c3-7801-a8f0-a31f2c7eb1cc', '2027-01-10 00:46:39.745659+00', 'fleet_changed', 'info', 'joined the fleet offices', '{"to": "offices", "from": ""}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (9, '01a2fd0f-c3c3-7801-a8f0-a31f2c7eb1cc', '2027-01-10 00:46:39.734591+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "95eb90ff6cefd83e1ed55f89d822f902922b40d9cc7dc4507f31bdbcd0ae2a90"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (10, '01a2fd0f-c3c3-7801-a8f0-a31f2c7eb1cc', '2027-01-10 00:46:39.78615+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "95eb90ff6cefd83e1ed55f89d822f902922b40d9cc7dc4507f31bdbcd0ae2a90"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (11, '01a2fd0f-c436-7f4d-ac39-ef01082eb222', '2027-01-10 00:46:39.885025+00', 'registered', 'info', 'registered as collector', '{}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (12, '01a2fd0f-c436-7f4d-ac39-ef01082eb222', '2027-01-10 00:46:39.897659+00', 'fleet_changed', 'info', 'joined the fleet payments', '{"to": "payments", "from": ""}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (13, '01a2fd0f-c436-7f4d-ac39-ef01082eb222', '2027-01-10 00:46:39.885025+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "8cb885f8425702beb19ab0a890c70a707983b66d8cbc11a0ec2a2997f34c71b4"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (14, '01a2fd0f-c436-7f4d-ac39-ef01082eb222', '2027-01-10 00:46:39.967669+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "8cb885f8425702beb19ab0a890c70a707983b66d8cbc11a0ec2a2997f34c71b4"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (15, '01a2fd0f-c43a-7a1a-8e8b-f5ee585ea49a', '2027-01-10 00:46:40.053822+00', 'registered', 'info', 'registered as updater', '{}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (16, '01a2fd0f-c43a-7a1a-8e8b-f5ee585ea49a', '2027-01-10 00:46:40.053822+00', 'package_status_changed', 'info', 'package secrets none: installed', '{"status": "installed", "package": "secrets"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (17, '01a2fd0f-c43a-7a1a-8e8b-f5ee585ea49a', '2027-01-10 00:46:40.053822+00', 'updater_linked', 'info', 'linked to the collector 01a2fd0f-c436-7f4d-ac39-ef01082eb222', '{"collector": "01a2fd0f-c436-7f4d-ac39-ef01082eb222"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (18, '01a2fd0f-c436-7f4d-ac39-ef01082eb222', '2027-01-10 00:46:40.053822+00', 'updater_linked', 'info', 'the updater 01a2fd0f-c43a-7a1a-8e8b-f5ee585ea49a is linked', '{"updater": "01a2fd0f-c43a-7a1a-8e8b-f5ee585ea49a"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (19, '01a2fd0f-c463-71a4-9b3a-443c7f197fa3', '2027-01-10 00:46:40.158767+00', 'registered', 'info', 'registered as collector', '{}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (20, '01a2fd0f-c463-71a4-9b3a-443c7f197fa3', '2027-01-10 00:46:40.190414+00', 'fleet_changed', 'info', 'joined the fleet payments', '{"to": "payments", "from": ""}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (21, '01a2fd0f-c463-71a4-9b3a-443c7f197fa3', '2027-01-10 00:46:40.158767+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "8cb885f8425702beb19ab0a890c70a707983b66d8cbc11a0ec2a2997f34c71b4"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (22, '01a2fd0f-c463-71a4-9b3a-443c7f197fa3', '2027-01-10 00:46:40.236052+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "8cb885f8425702beb19ab0a890c70a707983b66d8cbc11a0ec2a2997f34c71b4"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (23, '01a2fd0f-c463-7690-b169-a93b0745ab18', '2027-01-10 00:46:40.275192+00', 'registered', 'info', 'registered as updater', '{}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (24, '01a2fd0f-c463-7690-b169-a93b0745ab18', '2027-01-10 00:46:40.275192+00', 'package_status_changed', 'info', 'package secrets none: installed', '{"status": "installed", "package": "secrets"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (25, '01a2fd0f-c463-7690-b169-a93b0745ab18', '2027-01-10 00:46:40.275192+00', 'updater_linked', 'info', 'linked to the collector 01a2fd0f-c463-71a4-9b3a-443c7f197fa3', '{"collector": "01a2fd0f-c463-71a4-9b3a-443c7f197fa3"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (26, '01a2fd0f-c463-71a4-9b3a-443c7f197fa3', '2027-01-10 00:46:40.275192+00', 'updater_linked', 'info', 'the updater 01a2fd0f-c463-7690-b169-a93b0745ab18 is linked', '{"updater": "01a2fd0f-c463-7690-b169-a93b0745ab18"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (27, '01a2fd0f-c395-7972-803d-07100eef60e8', '2027-01-10 00:46:40.332806+00', 'registered', 'info', 'registered as collector', '{}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (28, '01a2fd0f-c395-7972-803d-07100eef60e8', '2027-01-10 00:46:40.346183+00', 'fleet_changed', 'info', 'joined the fleet production', '{"to": "production", "from": ""}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (29, '01a2fd0f-c395-7972-803d-07100eef60e8', '2027-01-10 00:46:40.332806+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "e58cf8f961824d3abf01d78bdef636181ba9f92dbe634e9ea9397dbbd2a09bf6"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (30, '01a2fd0f-c395-7972-803d-07100eef60e8', '2027-01-10 00:46:40.384682+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "e58cf8f961824d3abf01d78bdef636181ba9f92dbe634e9ea9397dbbd2a09bf6"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (31, '01a2fd0f-c375-733f-8591-c5948c35905e', '2027-01-10 00:46:40.411588+00', 'registered', 'info', 'registered as collector', '{}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (32, '01a2fd0f-c375-733f-8591-c5948c35905e', '2027-01-10 00:46:40.418401+00', 'fleet_changed', 'info', 'joined the fleet qa', '{"to": "qa", "from": ""}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (33, '01a2fd0f-c375-733f-8591-c5948c35905e', '2027-01-10 00:46:40.411588+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "58c5a5b78cfa46f1ea0fbd240056822002ca453c4511cefe3b5a5dfb85745440"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (34, '01a2fd0f-c375-733f-8591-c5948c35905e', '2027-01-10 00:46:40.491919+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "58c5a5b78cfa46f1ea0fbd240056822002ca453c4511cefe3b5a5dfb85745440"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (35, '01a2fd0f-c3ac-7591-b528-726d29be2c7a', '2027-01-10 00:46:40.540263+00', 'registered', 'info', 'registered as collector', '{}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (36, '01a2fd0f-c3ac-7591-b528-726d29be2c7a', '2027-01-10 00:46:40.555448+00', 'fleet_changed', 'info', 'joined the fleet retail', '{"to": "retail", "from": ""}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (37, '01a2fd0f-c3ac-7591-b528-726d29be2c7a', '2027-01-10 00:46:40.540263+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "a0581d1e386d22b9273c62e7fdc81593ccfdfe3045d53430b78ac702fbc84181"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (38, '01a2fd0f-c3ac-7591-b528-726d29be2c7a', '2027-01-10 00:46:40.636273+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "a0581d1e386d22b9273c62e7fdc81593ccfdfe3045d53430b78ac702fbc84181"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (39, '01a2fd0f-c334-7da3-b2db-fea8571651b1', '2027-01-10 00:46:40.683099+00', 'registered', 'info', 'registered as collector', '{}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (40, '01a2fd0f-c334-7da3-b2db-fea8571651b1', '2027-01-10 00:46:40.71134+00', 'fleet_changed', 'info', 'joined the fleet staging', '{"to": "staging", "from": ""}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (41, '01a2fd0f-c334-7da3-b2db-fea8571651b1', '2027-01-10 00:46:40.683099+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "e58cf8f961824d3abf01d78bdef636181ba9f92dbe634e9ea9397dbbd2a09bf6"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (42, '01a2fd0f-c334-7da3-b2db-fea8571651b1', '2027-01-10 00:46:40.765657+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "e58cf8f961824d3abf01d78bdef636181ba9f92dbe634e9ea9397dbbd2a09bf6"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (43, '01a2fd0f-c3eb-7bf5-93eb-dd7a6187faf8', '2027-01-10 00:46:40.811448+00', 'registered', 'info', 'registered as collector', '{}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (44, '01a2fd0f-c3eb-7bf5-93eb-dd7a6187faf8', '2027-01-10 00:46:40.823587+00', 'fleet_changed', 'info', 'joined the fleet warehouses', '{"to": "warehouses", "from": ""}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (45, '01a2fd0f-c3eb-7bf5-93eb-dd7a6187faf8', '2027-01-10 00:46:40.811448+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "718b829b38ff5bd01195c13642a238f925cc0372ef401910d27c1124ba52e000"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (46, '01a2fd0f-c3eb-7bf5-93eb-dd7a6187faf8', '2027-01-10 00:46:40.862464+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "718b829b38ff5bd01195c13642a238f925cc0372ef401910d27c1124ba52e000"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (47, '01a2fd0f-c353-73f4-ae0a-d229806965d5', '2027-01-10 00:46:44.169036+00', 'temporary_change_started', 'info', 'tap of logs after its processors requested for 1m0s', '{"by": "bootstrap admin", "kind": "tap", "actor": "token:01a2fd0f-b72a-7af8-be90-4226aae7e25d", "fleet": "lab", "force": "false", "change": "01a2fd0f-d9c9-7532-868d-3fa890ab596c", "duration": "1m0s", "pipeline": "logs", "position": "after"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (48, '01a2fd0f-c43a-7a1a-8e8b-f5ee585ea49a', '2027-01-10 00:46:44.185583+00', 'package_offered', 'info', 'offered the version d0b4d09d28cc75e3 of the package secrets', '{"reason": "new", "package": "secrets", "version": "d0b4d09d28cc75e3"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (51, '01a2fd0f-c463-7690-b169-a93b0745ab18', '2027-01-10 00:46:59.271471+00', 'package_offered', 'info', 'offered the version c8bbf4fb177d676d of the package secrets', '{"reason": "new", "package": "secrets", "version": "c8bbf4fb177d676d"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (49, '01a2fd0f-c353-73f4-ae0a-d229806965d5', '2027-01-10 00:46:44.909069+00', 'temporary_change_finished', 'info', 'the tap of logs after its processors finished: the limit of 2 records was reached', '{"change": "01a2fd0f-d9c9-7532-868d-3fa890ab596c", "outcome": "limit", "records": "2"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (50, '01a2fd0f-c463-7690-b169-a93b0745ab18', '2027-01-10 00:46:48.289017+00', 'package_offered', 'info', 'offered the version d0b4d09d28cc75e3 of the package secrets', '{"reason": "new", "package": "secrets", "version": "d0b4d09d28cc75e3"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (52, '01a2fd0f-c334-7da3-b2db-fea8571651b1', '2027-01-10 00:47:03.267064+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "e2b61246e684584ccc8565cdec5e8a87dfe84d78d57de96fa6a7f956c9b2a8b6"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (53, '01a2fd0f-c334-7da3-b2db-fea8571651b1', '2027-01-10 00:47:03.273808+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "e2b61246e684584ccc8565cdec5e8a87dfe84d78d57de96fa6a7f956c9b2a8b6"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (54, '01a2fd0f-c395-7972-803d-07100eef60e8', '2027-01-10 00:47:05.71581+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "e2b61246e684584ccc8565cdec5e8a87dfe84d78d57de96fa6a7f956c9b2a8b6"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (55, '01a2fd0f-c395-7972-803d-07100eef60e8', '2027-01-10 00:47:05.724584+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "e2b61246e684584ccc8565cdec5e8a87dfe84d78d57de96fa6a7f956c9b2a8b6"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (56, '01a2fd0f-c3ac-7591-b528-726d29be2c7a', '2027-01-10 00:47:05.744286+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "dfbc493a4875d8e98da4364b600dbcbf939c47add069f871781ddf2d2100a25e"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (57, '01a2fd0f-c3ac-7591-b528-726d29be2c7a', '2027-01-10 00:47:05.758019+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "dfbc493a4875d8e98da4364b600dbcbf939c47add069f871781ddf2d2100a25e"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (60, '01a2fd0f-c3ac-7591-b528-726d29be2c7a', '2027-01-10 00:47:12.530889+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "a0581d1e386d22b9273c62e7fdc81593ccfdfe3045d53430b78ac702fbc84181"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (61, '01a2fd0f-c3ac-7591-b528-726d29be2c7a', '2027-01-10 00:47:12.542273+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "a0581d1e386d22b9273c62e7fdc81593ccfdfe3045d53430b78ac702fbc84181"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (64, '01a2fd0f-c353-73f4-ae0a-d229806965d5', '2027-01-10 00:47:19.359471+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "95eb90ff6cefd83e1ed55f89d822f902922b40d9cc7dc4507f31bdbcd0ae2a90"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (65, '01a2fd0f-c353-73f4-ae0a-d229806965d5', '2027-01-10 00:47:19.370494+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "95eb90ff6cefd83e1ed55f89d822f902922b40d9cc7dc4507f31bdbcd0ae2a90"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (58, '01a2fd0f-c334-7da3-b2db-fea8571651b1', '2027-01-10 00:47:09.198001+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "2c01e3a4460debb582ddb0e00fd6c2649da0316cdca5fd5ade56b096e0cb6068"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (59, '01a2fd0f-c334-7da3-b2db-fea8571651b1', '2027-01-10 00:47:09.214076+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "2c01e3a4460debb582ddb0e00fd6c2649da0316cdca5fd5ade56b096e0cb6068"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (66, '01a2fd0f-c375-733f-8591-c5948c35905e', '2027-01-10 00:47:23.214666+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "dda73c3df3fc118ce31c993152be8bf9af0d0e52ed587375fa49205f3499ed48"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (67, '01a2fd0f-c375-733f-8591-c5948c35905e', '2027-01-10 00:47:23.222873+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "dda73c3df3fc118ce31c993152be8bf9af0d0e52ed587375fa49205f3499ed48"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (68, '01a2fd0f-c48e-719a-88dc-ad987e4d0c22', '2027-01-10 00:48:22.544038+00', 'disconnected', 'warning', 'nothing was heard for 90 s', '{"cause": "network"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (62, '01a2fd0f-c353-73f4-ae0a-d229806965d5', '2027-01-10 00:47:15.89227+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "29a6ed2fff4d22dc7ad0cde972ce47dc67e5c0d53baec674e62999ab4eeeab8f"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (63, '01a2fd0f-c353-73f4-ae0a-d229806965d5', '2027-01-10 00:47:15.910581+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "29a6ed2fff4d22dc7ad0cde972ce47dc67e5c0d53baec674e62999ab4eeeab8f"}');

INSERT INTO public.agent_flows (agent_id, version, expires_at, rates, errors, history, volume, balance, is_queued, queue_full_at) VALUES ('01a2fd0f-c375-733f-8591-c5948c35905e', 22, '2027-01-10 00:49:08.321+00', '\x0100020000096f746c705f67727063000100046f746c7000000200000842c8190a00010142c8190a0000000000000000', '\x01', '\x0100020000096f746c705f67727063000100046f746c700014000001a2fd0fcb5c000001a2fd0fcb5c000001a2fd0ff36a000200000442c7dfec00010142c7dfec0000000000000000000001a2fd0fcb5c000001a2fd0ff36a000001a2fd101b75000200000442c80df700010142c80df70000000000000000000001a2fd0fcb5c000001a2fd101b75000001a2fd103072000200000442c7ccbc00010142c7ccbc0000000000000000000001a2fd0fcb5c000001a2fd103072000001a2fd104890000200000442c8456c00010142c8456c0000000000000000000001a2fd0fcb5c000001a2fd104890000001a2fd105ca6000200000442c7d22100010142c7d2210000000000000000000001a2fd0fcb5c000001a2fd105ca6000001a2fd107047000200000442c7e28500010142c7e2850000000000000000000001a2fd107255000001a2fd107255000001a2fd1087ee000200000442c7aca800010142c7aca80000000000000000000001a2fd107255000001a2fd1087ee000001a2fd109d5d000200000442c82d8200010142c82d820000000000000000000001a2fd107255000001a2fd109d5d000001a2fd10b287000200000442c7faa300010142c7faa30000000000000000000001a2fd107255000001a2fd10b287000001a2fd10c7b8000200000c41f358ad428b009e00010142c7d6c90000000000000000000001a2fd107255000001a2fd10c7b8000001a2fd10dc8a000200000842c85f1300010142c85f130000000000000000000001a2fd107255000001a2fd10dc8a000001a2fd10f121000200000842c7f0b300010142c7f0b30000000000000000000001a2fd107255000001a2fd10f121000001a2fd1105b9000200000842c7efe900010142c7efe90000000000000000000001a2fd107255000001a2fd1105b9000001a2fd111a34000200000842c7dc8c00010142c7dc8c0000000000000000000001a2fd107255000001a2fd111a34000001a2fd112dfc000200000842c8413900010142c841390000000000000000000001a2fd107255000001a2fd112dfc000001a2fd114396000200000842c7fcce00010142c7fcce0000000000000000000001a2fd107255000001a2fd114396000001a2fd115764000200000842c7ac2e00010142c7ac2e0000000000000000000001a2fd107255000001a2fd115764000001a2fd116b43000200000842c80e7c00010142c80e7c0000000000000000000001a2fd107255000001a2fd116b43000001a2fd117ecd000200000842c7e9d500010142c7e9d50000000000000000000001a2fd107255000001a2fd117ecd000001a2fd1193ac000200000842c8453c00010142c8453c000000000000000018f941f43608ce8e18f94205751b225200000200000c409c40000000000040b5df000000000000010140bcef000000000000000000000000000000000000000000000001a2fd1193ac000001a2fd107255', '\x', '\x', false, NULL);

INSERT INTO public.agent_listing (agent_id, host_name, status, health, kind, version, fleet, config_sync, os_type, site_type, site_country, attribute_hashes, labels, search_text, config_proof, assignment_error, config_cause, health_cause, updater, update_cause, state, cause, starting_since, flow_cause, revoked) VALUES ('01a2fd0f-c48e-719a-88dc-ad987e4d0c22', 'revoked-1', 'offline', 'unknown', 'collector', '0.149.0', '', 'none', 'linux', 'none', '', '{-6789607487475345079,-3464438835854841289,-2381594460259613924,1049058285945484931,1908694250418169212,4198756750079462474,6021606603277102753}', '{}', '01a2fd0f-c48e-719a-88dc-ad987e4d0c22revoked-10.149.00.149.0zürich: "süd"amd64linuxnoneotelcol-contribrevoked-1', 'unknown', '', '', '', 'none', '', 'offline', 'revoked', NULL, '', true);
INSERT INTO public.agent_listing (agent_id, host_name, status, health, kind, version, fleet, config_sync, os_type, site_type, site_country, attribute_hashes, labels, search_text, config_proof, assignment_error, config_cause, health_cause, updater, update_cause, state, cause, starting_since, flow_cause, revoked) VALUES ('01a2fd0f-c3c3-7801-a8f0-a31f2c7eb1cc', 'offices-1', 'offline', 'unknown', 'collector', '0.149.0', 'offices', 'in_sync', 'linux', 'offices', '', '{-6789607487475345079,-3464438835854841289,-2381594460259613924,86758349340157225,317702539945944375,1908694250418169212,4198756750079462474}', '{}', '01a2fd0f-c3c3-7801-a8f0-a31f2c7eb1ccoffices-10.149.00.149.0zürich: "süd"amd64linuxofficesoffices-1otelcol-contrib', 'verified', '', '', '', 'none', '', 'offline', '', NULL, '', false);
INSERT INTO public.agent_listing (agent_id, host_name, status, health, kind, version, fleet, config_sync, os_type, site_type, site_country, attribute_hashes, labels, search_text, config_proof, assignment_error, config_cause, health_cause, updater, update_cause, state, cause, starting_since, flow_cause, revoked) VALUES ('01a2fd0f-c353-73f4-ae0a-d229806965d5', 'lab-1', 'offline', 'unknown', 'collector', '0.149.0', 'lab', 'in_sync', 'linux', 'lab', '', '{-6789607487475345079,-3464438835854841289,-2381594460259613924,1908694250418169212,3492577992547673755,4198756750079462474,6990565469078969680}', '{}', '01a2fd0f-c353-73f4-ae0a-d229806965d5lab-10.149.00.149.0zürich: "süd"amd64lablab-1linuxotelcol-contrib', 'verified', '', '', '', 'none', '', 'offline', '', NULL, '', false);
INSERT INTO public.agent_listing (agent_id, host_name, status, health, kind, version, fleet, config_sync, os_type, site_type, site_country, attribute_hashes, labels, search_text, config_proof, assignment_error, config_cause, health_cause, updater, update_cause, state, cause, starting_since, flow_cause, revoked) VALUES ('01a2fd0f-c436-7f4d-ac39-ef01082eb222', 'payments-1', 'offline', 'unknown', 'collector', '0.149.0', 'payments', 'in_sync', 'linux', 'payments', '', '{-6789607487475345079,-3464438835854841289,-2381594460259613924,1908694250418169212,2610151767182435730,3099333572214634110,4198756750079462474}', '{}', '01a2fd0f-c436-7f4d-ac39-ef01082eb222payments-10.149.00.149.0zürich: "süd"amd64linuxotelcol-contribpaymentspayments-1', 'verified', '', '', '', 'ready', '', 'offline', '', NULL, '', false);
INSERT INTO public.agent_listing (agent_id, host_name, status, health, kind, version, fleet, config_sync, os_type, site_type, site_country, attribute_hashes, labels, search_text, config_proof, assignment_error, config_cause, health_cause, updater, update_cause, state, cause, starting_since, flow_cause, revoked) VALUES ('01a2fd0f-c43a-7a1a-8e8b-f5ee585ea49a', 'payments-1', 'offline', 'unknown', 'updater', '', '', 'none', 'linux', '', '', '{-7163558969680519594,-3464438835854841289,-2668385844322974705,-1524373240719893442,2610151767182435730,4198756750079462474}', '{}', '01a2fd0f-c43a-7a1a-8e8b-f5ee585ea49apayments-101a2fd0f-c436-7f4d-ac39-ef01082eb222amd64linuxmyriarch-updaterpayments-1secrets', 'unknown', '', '', '', 'none', '', 'offline', '', NULL, '', false);
INSERT INTO public.agent_listing (agent_id, host_name, status, health, kind, version, fleet, config_sync, os_type, site_type, site_country, attribute_hashes, labels, search_text, config_proof, assignment_error, config_cause, health_cause, updater, update_cause, state, cause, starting_since, flow_cause, revoked) VALUES ('01a2fd0f-c463-71a4-9b3a-443c7f197fa3', 'payments-2', 'offline', 'unknown', 'collector', '0.149.0', 'payments', 'in_sync', 'linux', 'payments', '', '{-6789607487475345079,-3464438835854841289,-2381594460259613924,1908694250418169212,3099333572214634110,4198756750079462474,5033734224384804785}', '{}', '01a2fd0f-c463-71a4-9b3a-443c7f197fa3payments-20.149.00.149.0zürich: "süd"amd64linuxotelcol-contribpaymentspayments-2', 'verified', '', '', '', 'ready', '', 'offline', '', NULL, '', false);
INSERT INTO public.agent_listing (agent_id, host_name, status, health, kind, version, fleet, config_sync, os_type, site_type, site_country, attribute_hashes, labels, search_text, config_proof, assignment_error, config_cause, health_cause, updater, update_cause, state, cause, starting_since, flow_cause, revoked) VALUES ('01a2fd0f-c463-7690-b169-a93b0745ab18', 'payments-2', 'offline', 'unknown', 'updater', '', '', 'none', 'linux', '', '', '{-7163558969680519594,-3464438835854841289,-1524373240719893442,2727930131911037737,4198756750079462474,5033734224384804785}', '{}', '01a2fd0f-c463-7690-b169-a93b0745ab18payments-201a2fd0f-c463-71a4-9b3a-443c7f197fa3amd64linuxmyriarch-updaterpayments-2secrets', 'unknown', '', '', '', 'none', '', 'offline', '', NULL, '', false);
INSERT INTO public.agent_listing (agent_id, host_name, status, health, kind, version, fleet, config_sync, os_type, site_type, site_country, attribute_hashes, labels, search_text, config_proof, assignment_error, config_cause, health_cause, updater, update_cause, state, cause, starting_since, flow_cause, revoked) VALUES ('01a2fd0f-c3eb-7bf5-93eb-dd7a6187faf8', 'warehouses-1', 'offline', 'unknown', 'collector', '0.149.0', 'warehouses', 'in_sync', 'linux', 'warehouses', '', '{-6789607487475345079,-3464438835854841289,-3043982989790932747,-2381594460259613924,1908694250418169212,4198756750079462474,4253444653459996608}', '{}', '01a2fd0f-c3eb-7bf5-93eb-dd7a6187faf8warehouses-10.149.00.149.0zürich: "süd"amd64linuxotelcol-contribwarehouseswarehouses-1', 'verified', '', '', '', 'none', '', 'offline', '', NULL, '', false);
INSERT INTO public.agent_listing (agent_id, host_name, status, health, kind, version, fleet, config_sync, os_type, site_type, site_country, attribute_hashes, labels, search_text, config_proof, assignment_error, config_cause, health_cause, updater, update_cause, state, cause, starting_since, flow_cause, revoked) VALUES ('01a2fd0f-c395-7972-803d-07100eef60e8', 'production-1', 'offline', 'unknown', 'collector', '0.149.0', 'production', 'in_sync', 'linux', 'production', '', '{-6789607487475345079,-3464438835854841289,-2381594460259613924,1745453430491122728,1908694250418169212,4198756750079462474,8192965542117071183}', '{}', '01a2fd0f-c395-7972-803d-07100eef60e8production-10.149.00.149.0zürich: "süd"amd64linuxotelcol-contribproductionproduction-1', 'verified', '', '', '', 'none', '', 'offline', '', NULL, '', false);
INSERT INTO public.agent_listing (agent_id, host_name, status, health, kind, version, fleet, config_sync, os_type, site_type, site_country, attribute_hashes, labels, search_text, config_proof, assignment_error, config_cause, health_cause, updater, update_cause, state, cause, starting_since, flow_cause, revoked) VALUES ('01a2fd0f-c375-733f-8591-c5948c35905e', 'qa-1', 'offline', 'unknown', 'collector', '0.149.0', 'qa', 'in_sync', 'linux', 'qa', '', '{-6789607487475345079,-3464438835854841289,-2381594460259613924,1908694250418169212,2980131864265450526,4198756750079462474,4219030721808154650}', '{}', '01a2fd0f-c375-733f-8591-c5948c35905eqa-10.149.00.149.0zürich: "süd"amd64linuxotelcol-contribqaqa-1', 'verified', '', '', '', 'none', '', 'offline', '', NULL, 'otlp_grpc: exports of logs are failing', false);
INSERT INTO public.agent_listing (agent_id, host_name, status, health, kind, version, fleet, config_sync, os_type, site_type, site_country, attribute_hashes, labels, search_text, config_proof, assignment_error, config_cause, health_cause, updater, update_cause, state, cause, starting_since, flow_cause, revoked) VALUES ('01a2fd0f-c334-7da3-b2db-fea8571651b1', 'staging-1', 'offline', 'unknown', 'collector', '0.149.0', 'staging', 'in_sync', 'linux', 'staging', '', '{-6789607487475345079,-3464438835854841289,-2381594460259613924,-778107125621396064,36343591698880922,1908694250418169212,4198756750079462474}', '{}', '01a2fd0f-c334-7da3-b2db-fea8571651b1staging-10.149.00.149.0zürich: "süd"amd64linuxotelcol-contribstagingstaging-1', 'verified', '', '', '', 'none', '', 'offline', '', NULL, '', false);
INSERT INTO public.agent_listing (agent_id, host_name, status, health, kind, version, fleet, config_sync, os_type, site_type, site_country, attribute_hashes, labels, search_text, config_proof, assignment_error, config_cause, health_cause, updater, update_cause, state, cause, starting_since, flow_cause, revoked) VALUES ('01a2fd0f-c3ac-7591-b528-726d29be2c7a', 'retail-1', 'offline', 'unknown', 'collector', '0.149.0', 'retail', 'in_sync', 'linux', 'retail', '', '{-6789607487475345079,-4575100776273479482,-3464438835854841289,-2381594460259613924,97632605004474076,1908694250418169212,4198756750079462474}', '{}', '01a2fd0f-c3ac-7591-b528-726d29be2c7aretail-10.149.00.149.0zürich: "süd"amd64linuxotelcol-contribretailretail-1', 'verified', '', '', '', 'none', '', 'offline', '', NULL, '', false);

INSERT INTO public.agent_tallies (subject, key, agents) VALUES ('credential', '{revoked}', 1);
INSERT INTO public.agent_tallies (subject, key, agents) VALUES ('components', '{lab,"exporter/otlp_grpc processor/batch processor/resource receiver/otlp"}', 1);
INSERT INTO public.agent_tallies (subject, key, agents) VALUES ('platform', '{lab,0.149.0,linux,amd64}', 1);
INSERT INTO public.agent_tallies (subject, key, agents) VALUES ('components', '{offices,"exporter/otlp_grpc processor/batch processor/resource receiver/otlp"}', 1);
INSERT INTO public.agent_tallies (subject, key, agents) VALUES ('platform', '{offices,0.149.0,linux,amd64}', 1);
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
INSERT INTO public.agent_tallies (subject, key, agents) VALUES ('components', '{payments,"exporter/otlp_grpc processor/batch processor/resource receiver/otlp"}', 2);
INSERT INTO public.agent_tallies (subject, key, agents) VALUES ('credential', '{token:01a2fd0f-c2c6-7a83-a292-375e90d1bfe3}', 7);
INSERT INTO public.agent_tallies (subject, key, agents) VALUES ('credential', '{token:01a2fd0f-c3e4-772d-a5e3-0f13377f769b}', 2);
INSERT INTO public.agent_tallies (subject, key, agents) VALUES ('platform', '{payments,0.149.0,linux,amd64}', 2);

INSERT INTO public.agents (id, kind, identifying, non_identifying, token_labels, labels, capabilities, host_name, service_name, version, version_major, version_minor, version_patch, os_type, credential, online, replica, transport, remote_address, connected_at, disconnected_at, disconnect_cause, last_seen_at, healthy, health, health_at, effective_config_hash, effective_config_at, components_hash, remote_config_hash, remote_config_status, remote_config_error, remote_config_at, fleet_name, assigned_config_hash, desired_config_hash, failed_config_hash, target_version, assignment_error, assigned_at, created_at, updated_at, components_reported, linked_collector, package_statuses, packages_hash, restart_requested_at, resync_requested_at, conflict_at, conflict_count, conflict_reason, config_proof, config_proof_offer, config_proof_report, config_proof_paths, link_refusal, failures_count_from, desired_fleet, connection_id, disconnect_reason, packages_at, config_cause, health_cause, update_state, failed_config_error, failed_config_at, fault_at, fault_cause, long_gap_ended_at, process_changed_at, restarted_at, short_runs, bridged_versions, temporary_change, offer_restored_at, resume_connection, resume_sequence, resume_fingerprint) VALUES ('01a2fd0f-c48e-719a-88dc-ad987e4d0c22', 'collector', '{"service.name": "otelcol-contrib", "service.version": "0.149.0"}', '{"os.type": "linux", "host.arch": "amd64", "host.name": "revoked-1", "site.name": "Zürich: \"Süd\"", "site.type": "none"}', '{}', '{}', 6151, 'revoked-1', 'otelcol-contrib', '0.149.0', 0, 149, 0, 'linux', 'revoked', false, 'replica-1', 'http', '127.0.0.1', '2027-01-10 00:46:39.128744+00', '2027-01-10 00:48:22.544038+00', 'network', '2027-01-10 00:46:39.128744+00', true, '{"status": "StatusOK", "healthy": true, "startTime": "2027-01-10T00:46:38.734662438Z", "statusTime": "2027-01-10T00:46:38.734662438Z"}', '2027-01-10 00:46:39.128744+00', NULL, NULL, NULL, NULL, 'unset', '', NULL, NULL, NULL, NULL, NULL, NULL, '', NULL, '2027-01-10 00:46:39.128744+00', '2027-01-10 00:48:22.544038+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, '', 'unknown', NULL, NULL, '{}', '', NULL, NULL, NULL, '', NULL, '', '', '', '', NULL, NULL, '', NULL, NULL, NULL, 1, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.agents (id, kind, identifying, non_identifying, token_labels, labels, capabilities, host_name, service_name, version, version_major, version_minor, version_patch, os_type, credential, online, replica, transport, remote_address, connected_at, disconnected_at, disconnect_cause, last_seen_at, healthy, health, health_at, effective_config_hash, effective_config_at, components_hash, remote_config_hash, remote_config_status, remote_config_error, remote_config_at, fleet_name, assigned_config_hash, desired_config_hash, failed_config_hash, target_version, assignment_error, assigned_at, created_at, updated_at, components_reported, linked_collector, package_statuses, packages_hash, restart_requested_at, resync_requested_at, conflict_at, conflict_count, conflict_reason, config_proof, config_proof_offer, config_proof_report, config_proof_paths, link_refusal, failures_count_from, desired_fleet, connection_id, disconnect_reason, packages_at, config_cause, health_cause, update_state, failed_config_error, failed_config_at, fault_at, fault_cause, long_gap_ended_at, process_changed_at, restarted_at, short_runs, bridged_versions, temporary_change, offer_restored_at, resume_connection, resume_sequence, resume_fingerprint) VALUES ('01a2fd0f-c3c3-7801-a8f0-a31f2c7eb1cc', 'collector', '{"service.name": "otelcol-contrib", "service.version": "0.149.0"}', '{"os.type": "linux", "host.arch": "amd64", "host.name": "offices-1", "site.name": "Zürich: \"Süd\"", "site.type": "offices"}', '{}', '{}', 6151, 'offices-1', 'otelcol-contrib', '0.149.0', 0, 149, 0, 'linux', 'token:01a2fd0f-c3a6-7d64-a0da-1154896f5877', false, 'replica-1', 'http', '127.0.0.1', '2027-01-10 00:46:39.734591+00', '2027-01-10 00:48:42.937611+00', 'replica_stopped', '2027-01-10 00:48:42.198474+00', true, '{"status": "StatusOK", "healthy": true, "startTime": "2027-01-10T00:46:39.787382609Z", "statusTime": "2027-01-10T00:46:39.787382609Z"}', '2027-01-10 00:46:39.78615+00', '95eb90ff6cefd83e1ed55f89d822f902922b40d9cc7dc4507f31bdbcd0ae2a90', '2027-01-10 00:46:39.78615+00', NULL, '95eb90ff6cefd83e1ed55f89d822f902922b40d9cc7dc4507f31bdbcd0ae2a90', 'applied', '', '2027-01-10 00:46:39.78615+00', 'offices', '95eb90ff6cefd83e1ed55f89d822f902922b40d9cc7dc4507f31bdbcd0ae2a90', '95eb90ff6cefd83e1ed55f89d822f902922b40d9cc7dc4507f31bdbcd0ae2a90', NULL, NULL, '', '2027-01-10 00:46:39.745659+00', '2027-01-10 00:46:39.734591+00', '2027-01-10 00:48:42.937611+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, '', 'verified', '95eb90ff6cefd83e1ed55f89d822f902922b40d9cc7dc4507f31bdbcd0ae2a90', '95eb90ff6cefd83e1ed55f89d822f902922b40d9cc7dc4507f31bdbcd0ae2a90', '{"rules": 2, "reason": "", "leftOut": [], "differences": []}', '', '2027-01-10 00:46:39.745659+00', 'offices', NULL, '', NULL, '', '', '', '', NULL, NULL, '', NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.agents (id, kind, identifying, non_identifying, token_labels, labels, capabilities, host_name, service_name, version, version_major, version_minor, version_patch, os_type, credential, online, replica, transport, remote_address, connected_at, disconnected_at, disconnect_cause, last_seen_at, healthy, health, health_at, effective_config_hash, effective_config_at, components_hash, remote_config_hash, remote_config_status, remote_config_error, remote_config_at, fleet_name, assigned_config_hash, desired_config_hash, failed_config_hash, target_version, assignment_error, assigned_at, created_at, updated_at, components_reported, linked_collector, package_statuses, packages_hash, restart_requested_at, resync_requested_at, conflict_at, conflict_count, conflict_reason, config_proof, config_proof_offer, config_proof_report, config_proof_paths, link_refusal, failures_count_from, desired_fleet, connection_id, disconnect_reason, packages_at, config_cause, health_cause, update_state, failed_config_error, failed_config_at, fault_at, fault_cause, long_gap_ended_at, process_changed_at, restarted_at, short_runs, bridged_versions, temporary_change, offer_restored_at, resume_connection, resume_sequence, resume_fingerprint) VALUES ('01a2fd0f-c353-73f4-ae0a-d229806965d5', 'collector', '{"service.name": "otelcol-contrib", "service.version": "0.149.0"}', '{"os.type": "linux", "host.arch": "amd64", "host.name": "lab-1", "site.name": "Zürich: \"Süd\"", "site.type": "lab"}', '{}', '{}', 6151, 'lab-1', 'otelcol-contrib', '0.149.0', 0, 149, 0, 'linux', 'token:01a2fd0f-c334-7b9a-b7be-157d0b667784', false, 'replica-1', 'http', '127.0.0.1', '2027-01-10 00:46:39.479852+00', '2027-01-10 00:48:42.937611+00', 'replica_stopped', '2027-01-10 00:48:42.196758+00', true, '{"status": "StatusOK", "healthy": true, "startTime": "2027-01-10T00:47:19.390334539Z", "statusTime": "2027-01-10T00:47:19.390334539Z"}', '2027-01-10 00:47:19.370494+00', '95eb90ff6cefd83e1ed55f89d822f902922b40d9cc7dc4507f31bdbcd0ae2a90', '2027-01-10 00:47:19.370494+00', 'a7f197062a55deed7e14c34b35f98bbeb0ece1fac71aa1828870baa59528fac0', '95eb90ff6cefd83e1ed55f89d822f902922b40d9cc7dc4507f31bdbcd0ae2a90', 'applied', '', '2027-01-10 00:47:19.370494+00', 'lab', '95eb90ff6cefd83e1ed55f89d822f902922b40d9cc7dc4507f31bdbcd0ae2a90', '95eb90ff6cefd83e1ed55f89d822f902922b40d9cc7dc4507f31bdbcd0ae2a90', NULL, NULL, '', '2027-01-10 00:47:19.07941+00', '2027-01-10 00:46:39.479852+00', '2027-01-10 00:48:42.937611+00', '74657374', NULL, NULL, NULL, NULL, NULL, NULL, 0, '', 'verified', '95eb90ff6cefd83e1ed55f89d822f902922b40d9cc7dc4507f31bdbcd0ae2a90', '95eb90ff6cefd83e1ed55f89d822f902922b40d9cc7dc4507f31bdbcd0ae2a90', '{"rules": 2, "reason": "", "leftOut": [], "differences": []}', '', '2027-01-10 00:47:19.199398+00', 'lab', NULL, '', NULL, '', '', '', '', NULL, NULL, '', NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.agents (id, kind, identifying, non_identifying, token_labels, labels, capabilities, host_name, service_name, version, version_major, version_minor, version_patch, os_type, credential, online, replica, transport, remote_address, connected_at, disconnected_at, disconnect_cause, last_seen_at, healthy, health, health_at, effective_config_hash, effective_config_at, components_hash, remote_config_hash, remote_config_status, remote_config_error, remote_config_at, fleet_name, assigned_config_hash, desired_config_hash, failed_config_hash, target_version, assignment_error, assigned_at, created_at, updated_at, components_reported, linked_collector, package_statuses, packages_hash, restart_requested_at, resync_requested_at, conflict_at, conflict_count, conflict_reason, config_proof, config_proof_offer, config_proof_report, config_proof_paths, link_refusal, failures_count_from, desired_fleet, connection_id, disconnect_reason, packages_at, config_cause, health_cause, update_state, failed_config_error, failed_config_at, fault_at, fault_cause, long_gap_ended_at, process_changed_at, restarted_at, short_runs, bridged_versions, temporary_change, offer_restored_at, resume_connection, resume_sequence, resume_fingerprint) VALUES ('01a2fd0f-c436-7f4d-ac39-ef01082eb222', 'collector', '{"service.name": "otelcol-contrib", "service.version": "0.149.0"}', '{"os.type": "linux", "host.arch": "amd64", "host.name": "payments-1", "site.name": "Zürich: \"Süd\"", "site.type": "payments"}', '{}', '{}', 6151, 'payments-1', 'otelcol-contrib', '0.149.0', 0, 149, 0, 'linux', 'token:01a2fd0f-c40e-7329-94d5-f1dd0bb43254', false, 'replica-1', 'http', '127.0.0.1', '2027-01-10 00:46:39.885025+00', '2027-01-10 00:48:42.937611+00', 'replica_stopped', '2027-01-10 00:48:42.199843+00', true, '{"status": "StatusOK", "healthy": true, "startTime": "2027-01-10T00:46:44.244983185Z", "statusTime": "2027-01-10T00:46:44.244983185Z"}', '2027-01-10 00:46:44.852322+00', '8cb885f8425702beb19ab0a890c70a707983b66d8cbc11a0ec2a2997f34c71b4', '2027-01-10 00:46:39.967669+00', NULL, '8cb885f8425702beb19ab0a890c70a707983b66d8cbc11a0ec2a2997f34c71b4', 'applied', '', '2027-01-10 00:46:39.967669+00', 'payments', '8cb885f8425702beb19ab0a890c70a707983b66d8cbc11a0ec2a2997f34c71b4', '8cb885f8425702beb19ab0a890c70a707983b66d8cbc11a0ec2a2997f34c71b4', NULL, NULL, '', '2027-01-10 00:46:39.897659+00', '2027-01-10 00:46:39.885025+00', '2027-01-10 00:48:42.937611+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, '', 'verified', '8cb885f8425702beb19ab0a890c70a707983b66d8cbc11a0ec2a2997f34c71b4', '8cb885f8425702beb19ab0a890c70a707983b66d8cbc11a0ec2a2997f34c71b4', '{"rules": 2, "reason": "", "leftOut": [], "differences": []}', '', '2027-01-10 00:46:39.897659+00', 'payments', NULL, '', NULL, '', '', '', '', NULL, NULL, '', NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.agents (id, kind, identifying, non_identifying, token_labels, labels, capabilities, host_name, service_name, version, version_major, version_minor, version_patch, os_type, credential, online, replica, transport, remote_address, connected_at, disconnected_at, disconnect_cause, last_seen_at, healthy, health, health_at, effective_config_hash, effective_config_at, components_hash, remote_config_hash, remote_config_status, remote_config_error, remote_config_at, fleet_name, assigned_config_hash, desired_config_hash, failed_config_hash, target_version, assignment_error, assigned_at, created_at, updated_at, components_reported, linked_collector, package_statuses, packages_hash, restart_requested_at, resync_requested_at, conflict_at, conflict_count, conflict_reason, config_proof, config_proof_offer, config_proof_report, config_proof_paths, link_refusal, failures_count_from, desired_fleet, connection_id, disconnect_reason, packages_at, config_cause, health_cause, update_state, failed_config_error, failed_config_at, fault_at, fault_cause, long_gap_ended_at, process_changed_at, restarted_at, short_runs, bridged_versions, temporary_change, offer_restored_at, resume_connection, resume_sequence, resume_fingerprint) VALUES ('01a2fd0f-c43a-7a1a-8e8b-f5ee585ea49a', 'updater', '{"service.name": "myriarch-updater"}', '{"os.type": "linux", "host.arch": "amd64", "host.name": "payments-1", "dev.myriarch.collector.instance_uid": "01a2fd0f-c436-7f4d-ac39-ef01082eb222", "dev.myriarch.updater.accepted_packages": "secrets"}', '{}', '{}', 2073, 'payments-1', 'myriarch-updater', '', NULL, NULL, NULL, 'linux', 'token:01a2fd0f-c40e-7329-94d5-f1dd0bb43254', false, 'replica-1', 'http', '127.0.0.1', '2027-01-10 00:46:40.053822+00', '2027-01-10 00:48:42.937611+00', 'replica_stopped', '2027-01-10 00:48:42.2014+00', true, '{"status": "StatusOK", "healthy": true, "startTime": "2027-01-10T00:46:38.650974894Z", "statusTime": "2027-01-10T00:46:38.650974894Z"}', '2027-01-10 00:46:40.053822+00', NULL, NULL, NULL, NULL, 'unset', '', NULL, NULL, NULL, NULL, NULL, NULL, '', NULL, '2027-01-10 00:46:40.053822+00', '2027-01-10 00:48:42.937611+00', NULL, '01a2fd0f-c436-7f4d-ac39-ef01082eb222', '{"error": "", "packages": {"secrets": {"hash": "2e2fa6a63b309313cb001418d8f582014f1feac9a199f96da7f5491f1df7ab51", "error": "", "status": "installed", "version": "d0b4d09d28cc75e3", "offeredHash": "2e2fa6a63b309313cb001418d8f582014f1feac9a199f96da7f5491f1df7ab51", "offeredVersion": "d0b4d09d28cc75e3"}}}', 'dd9a4e7e414e0e58fa2378be00ec6ea0b044af83580d7da95188e2c2df5d7500', NULL, NULL, NULL, 0, '', 'unknown', NULL, NULL, '{}', '', NULL, NULL, NULL, '', '2027-01-10 00:46:44.860789+00', '', '', '', '', NULL, NULL, '', NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.agents (id, kind, identifying, non_identifying, token_labels, labels, capabilities, host_name, service_name, version, version_major, version_minor, version_patch, os_type, credential, online, replica, transport, remote_address, connected_at, disconnected_at, disconnect_cause, last_seen_at, healthy, health, health_at, effective_config_hash, effective_config_at, components_hash, remote_config_hash, remote_config_status, remote_config_error, remote_config_at, fleet_name, assigned_config_hash, desired_config_hash, failed_config_hash, target_version, assignment_error, assigned_at, created_at, updated_at, components_reported, linked_collector, package_statuses, packages_hash, restart_requested_at, resync_requested_at, conflict_at, conflict_count, conflict_reason, config_proof, config_proof_offer, config_proof_report, config_proof_paths, link_refusal, failures_count_from, desired_fleet, connection_id, disconnect_reason, packages_at, config_cause, health_cause, update_state, failed_config_error, failed_config_at, fault_at, fault_cause, long_gap_ended_at, process_changed_at, restarted_at, short_runs, bridged_versions, temporary_change, offer_restored_at, resume_connection, resume_sequence, resume_fingerprint) VALUES ('01a2fd0f-c463-71a4-9b3a-443c7f197fa3', 'collector', '{"service.name": "otelcol-contrib", "service.version": "0.149.0"}', '{"os.type": "linux", "host.arch": "amd64", "host.name": "payments-2", "site.name": "Zürich: \"Süd\"", "site.type": "payments"}', '{}', '{}', 6151, 'payments-2', 'otelcol-contrib', '0.149.0', 0, 149, 0, 'linux', 'token:01a2fd0f-c438-7502-9c77-e39e6d08c6f9', false, 'replica-1', 'http', '127.0.0.1', '2027-01-10 00:46:40.158767+00', '2027-01-10 00:48:42.937611+00', 'replica_stopped', '2027-01-10 00:48:42.202991+00', true, '{"status": "StatusOK", "healthy": true, "startTime": "2027-01-10T00:46:59.312088903Z", "statusTime": "2027-01-10T00:46:59.312088903Z"}', '2027-01-10 00:46:59.83873+00', '8cb885f8425702beb19ab0a890c70a707983b66d8cbc11a0ec2a2997f34c71b4', '2027-01-10 00:46:40.236052+00', NULL, '8cb885f8425702beb19ab0a890c70a707983b66d8cbc11a0ec2a2997f34c71b4', 'applied', '', '2027-01-10 00:46:40.236052+00', 'payments', '8cb885f8425702beb19ab0a890c70a707983b66d8cbc11a0ec2a2997f34c71b4', '8cb885f8425702beb19ab0a890c70a707983b66d8cbc11a0ec2a2997f34c71b4', NULL, NULL, '', '2027-01-10 00:46:40.190414+00', '2027-01-10 00:46:40.158767+00', '2027-01-10 00:48:42.937611+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, '', 'verified', '8cb885f8425702beb19ab0a890c70a707983b66d8cbc11a0ec2a2997f34c71b4', '8cb885f8425702beb19ab0a890c70a707983b66d8cbc11a0ec2a2997f34c71b4', '{"rules": 2, "reason": "", "leftOut": [], "differences": []}', '', '2027-01-10 00:46:40.190414+00', 'payments', NULL, '', NULL, '', '', '', '', NULL, NULL, '', NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.agents (id, kind, identifying, non_identifying, token_labels, labels, capabilities, host_name, service_name, version, version_major, version_minor, version_patch, os_type, credential, online, replica, transport, remote_address, connected_at, disconnected_at, disconnect_cause, last_seen_at, healthy, health, health_at, effective_config_hash, effective_config_at, components_hash, remote_config_hash, remote_config_status, remote_config_error, remote_config_at, fleet_name, assigned_config_hash, desired_config_hash, failed_config_hash, target_version, assignment_error, assigned_at, created_at, updated_at, components_reported, linked_collector, package_statuses, packages_hash, restart_requested_at, resync_requested_at, conflict_at, conflict_count, conflict_reason, config_proof, config_proof_offer, config_proof_report, config_proof_paths, link_refusal, failures_count_from, desired_fleet, connection_id, disconnect_reason, packages_at, config_cause, health_cause, update_state, failed_config_error, failed_config_at, fault_at, fault_cause, long_gap_ended_at, process_changed_at, restarted_at, short_runs, bridged_versions, temporary_change, offer_restored_at, resume_connection, resume_sequence, resume_fingerprint) VALUES ('01a2fd0f-c463-7690-b169-a93b0745ab18', 'updater', '{"service.name": "myriarch-updater"}', '{"os.type": "linux", "host.arch": "amd64", "host.name": "payments-2", "dev.myriarch.collector.instance_uid": "01a2fd0f-c463-71a4-9b3a-443c7f197fa3", "dev.myriarch.updater.accepted_packages": "secrets"}', '{}', '{}', 2073, 'payments-2', 'myriarch-updater', '', NULL, NULL, NULL, 'linux', 'token:01a2fd0f-c438-7502-9c77-e39e6d08c6f9', false, 'replica-1', 'http', '127.0.0.1', '2027-01-10 00:46:40.275192+00', '2027-01-10 00:48:42.937611+00', 'replica_stopped', '2027-01-10 00:48:42.204122+00', true, '{"status": "StatusOK", "healthy": true, "startTime": "2027-01-10T00:46:38.691803559Z", "statusTime": "2027-01-10T00:46:38.691803559Z"}', '2027-01-10 00:46:40.275192+00', NULL, NULL, NULL, NULL, 'unset', '', NULL, NULL, NULL, NULL, NULL, NULL, '', NULL, '2027-01-10 00:46:40.275192+00', '2027-01-10 00:48:42.937611+00', NULL, '01a2fd0f-c463-71a4-9b3a-443c7f197fa3', '{"error": "", "packages": {"secrets": {"hash": "885a4f53498acdc51871d428466afb0212912313c9ae0f17f9e918a9007d90fe", "error": "", "status": "installed", "version": "c8bbf4fb177d676d", "offeredHash": "885a4f53498acdc51871d428466afb0212912313c9ae0f17f9e918a9007d90fe", "offeredVersion": "c8bbf4fb177d676d"}}}', '24b8e884de14878ae3d4e77e9ec5c1691db22cd35fb2d57ee9c73845c8a414b5', NULL, NULL, NULL, 0, '', 'unknown', NULL, NULL, '{}', '', NULL, NULL, NULL, '', '2027-01-10 00:46:59.84525+00', '', '', '', '', NULL, NULL, '', NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.agents (id, kind, identifying, non_identifying, token_labels, labels, capabilities, host_name, service_name, version, version_major, version_minor, version_patch, os_type, credential, online, replica, transport, remote_address, connected_at, disconnected_at, disconnect_cause, last_seen_at, healthy, health, health_at, effective_config_hash, effective_config_at, components_hash, remote_config_hash, remote_config_status, remote_config_error, remote_config_at, fleet_name, assigned_config_hash, desired_config_hash, failed_config_hash, target_version, assignment_error, assigned_at, created_at, updated_at, components_reported, linked_collector, package_statuses, packages_hash, restart_requested_at, resync_requested_at, conflict_at, conflict_count, conflict_reason, config_proof, config_proof_offer, config_proof_report, config_proof_paths, link_refusal, failures_count_from, desired_fleet, connection_id, disconnect_reason, packages_at, config_cause, health_cause, update_state, failed_config_error, failed_config_at, fault_at, fault_cause, long_gap_ended_at, process_changed_at, restarted_at, short_runs, bridged_versions, temporary_change, offer_restored_at, resume_connection, resume_sequence, resume_fingerprint) VALUES ('01a2fd0f-c3eb-7bf5-93eb-dd7a6187faf8', 'collector', '{"service.name": "otelcol-contrib", "service.version": "0.149.0"}', '{"os.type": "linux", "host.arch": "amd64", "host.name": "warehouses-1", "site.name": "Zürich: \"Süd\"", "site.type": "warehouses"}', '{}', '{}', 6151, 'warehouses-1', 'otelcol-contrib', '0.149.0', 0, 149, 0, 'linux', 'token:01a2fd0f-c3cf-7705-b809-78a53fc0d7fd', false, 'replica-1', 'http', '127.0.0.1', '2027-01-10 00:46:40.811448+00', '2027-01-10 00:48:42.937611+00', 'replica_stopped', '2027-01-10 00:48:42.208505+00', true, '{"status": "StatusOK", "healthy": true, "startTime": "2027-01-10T00:46:40.866272618Z", "statusTime": "2027-01-10T00:46:40.866272618Z"}', '2027-01-10 00:46:40.862464+00', '718b829b38ff5bd01195c13642a238f925cc0372ef401910d27c1124ba52e000', '2027-01-10 00:46:40.862464+00', NULL, '718b829b38ff5bd01195c13642a238f925cc0372ef401910d27c1124ba52e000', 'applied', '', '2027-01-10 00:46:40.862464+00', 'warehouses', '718b829b38ff5bd01195c13642a238f925cc0372ef401910d27c1124ba52e000', '718b829b38ff5bd01195c13642a238f925cc0372ef401910d27c1124ba52e000', NULL, NULL, '', '2027-01-10 00:46:40.823587+00', '2027-01-10 00:46:40.811448+00', '2027-01-10 00:48:42.937611+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, '', 'verified', '718b829b38ff5bd01195c13642a238f925cc0372ef401910d27c1124ba52e000', '718b829b38ff5bd01195c13642a238f925cc0372ef401910d27c1124ba52e000', '{"rules": 2, "reason": "", "leftOut": [], "differences": []}', '', '2027-01-10 00:46:40.823587+00', 'warehouses', NULL, '', NULL, '', '', '', '', NULL, NULL, '', NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.agents (id, kind, identifying, non_identifying, token_labels, labels, capabilities, host_name, service_name, version, version_major, version_minor, version_patch, os_type, credential, online, replica, transport, remote_address, connected_at, disconnected_at, disconnect_cause, last_seen_at, healthy, health, health_at, effective_config_hash, effective_config_at, components_hash, remote_config_hash, remote_config_status, remote_config_error, remote_config_at, fleet_name, assigned_config_hash, desired_config_hash, failed_config_hash, target_version, assignment_error, assigned_at, created_at, updated_at, components_reported, linked_collector, package_statuses, packages_hash, restart_requested_at, resync_requested_at, conflict_at, conflict_count, conflict_reason, config_proof, config_proof_offer, config_proof_report, config_proof_paths, link_refusal, failures_count_from, desired_fleet, connection_id, disconnect_reason, packages_at, config_cause, health_cause, update_state, failed_config_error, failed_config_at, fault_at, fault_cause, long_gap_ended_at, process_changed_at, restarted_at, short_runs, bridged_versions, temporary_change, offer_restored_at, resume_connection, resume_sequence, resume_fingerprint) VALUES ('01a2fd0f-c395-7972-803d-07100eef60e8', 'collector', '{"service.name": "otelcol-contrib", "service.version": "0.149.0"}', '{"os.type": "linux", "host.arch": "amd64", "host.name": "production-1", "site.name": "Zürich: \"Süd\"", "site.type": "production"}', '{}', '{}', 6151, 'production-1', 'otelcol-contrib', '0.149.0', 0, 149, 0, 'linux', 'token:01a2fd0f-c36d-7207-91e5-cf665ad22abe', false, 'replica-1', 'http', '127.0.0.1', '2027-01-10 00:46:40.332806+00', '2027-01-10 00:48:42.937611+00', 'replica_stopped', '2027-01-10 00:48:42.205094+00', true, '{"status": "StatusOK", "healthy": true, "startTime": "2027-01-10T00:47:05.749109717Z", "statusTime": "2027-01-10T00:47:05.749109717Z"}', '2027-01-10 00:47:05.724584+00', 'e2b61246e684584ccc8565cdec5e8a87dfe84d78d57de96fa6a7f956c9b2a8b6', '2027-01-10 00:47:05.724584+00', NULL, 'e2b61246e684584ccc8565cdec5e8a87dfe84d78d57de96fa6a7f956c9b2a8b6', 'applied', '', '2027-01-10 00:47:05.724584+00', 'production', 'e2b61246e684584ccc8565cdec5e8a87dfe84d78d57de96fa6a7f956c9b2a8b6', 'e2b61246e684584ccc8565cdec5e8a87dfe84d78d57de96fa6a7f956c9b2a8b6', NULL, NULL, '', '2027-01-10 00:47:05.038794+00', '2027-01-10 00:46:40.332806+00', '2027-01-10 00:48:42.937611+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, '', 'verified', 'e2b61246e684584ccc8565cdec5e8a87dfe84d78d57de96fa6a7f956c9b2a8b6', 'e2b61246e684584ccc8565cdec5e8a87dfe84d78d57de96fa6a7f956c9b2a8b6', '{"rules": 2, "reason": "", "leftOut": [], "differences": []}', '', '2027-01-10 00:47:05.261859+00', 'production', NULL, '', NULL, '', '', '', '', NULL, NULL, '', NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.agents (id, kind, identifying, non_identifying, token_labels, labels, capabilities, host_name, service_name, version, version_major, version_minor, version_patch, os_type, credential, online, replica, transport, remote_address, connected_at, disconnected_at, disconnect_cause, last_seen_at, healthy, health, health_at, effective_config_hash, effective_config_at, components_hash, remote_config_hash, remote_config_status, remote_config_error, remote_config_at, fleet_name, assigned_config_hash, desired_config_hash, failed_config_hash, target_version, assignment_error, assigned_at, created_at, updated_at, components_reported, linked_collector, package_statuses, packages_hash, restart_requested_at, resync_requested_at, conflict_at, conflict_count, conflict_reason, config_proof, config_proof_offer, config_proof_report, config_proof_paths, link_refusal, failures_count_from, desired_fleet, connection_id, disconnect_reason, packages_at, config_cause, health_cause, update_state, failed_config_error, failed_config_at, fault_at, fault_cause, long_gap_ended_at, process_changed_at, restarted_at, short_runs, bridged_versions, temporary_change, offer_restored_at, resume_connection, resume_sequence, resume_fingerprint) VALUES ('01a2fd0f-c334-7da3-b2db-fea8571651b1', 'collector', '{"service.name": "otelcol-contrib", "service.version": "0.149.0"}', '{"os.type": "linux", "host.arch": "amd64", "host.name": "staging-1", "site.name": "Zürich: \"Süd\"", "site.type": "staging"}', '{}', '{}', 6151, 'staging-1', 'otelcol-contrib', '0.149.0', 0, 149, 0, 'linux', 'token:01a2fd0f-c30c-735a-8ab8-4ac4bb7ec571', false, 'replica-1', 'http', '127.0.0.1', '2027-01-10 00:46:40.683099+00', '2027-01-10 00:48:42.937611+00', 'replica_stopped', '2027-01-10 00:48:42.207653+00', true, '{"status": "StatusOK", "healthy": true, "startTime": "2027-01-10T00:47:09.238129059Z", "statusTime": "2027-01-10T00:47:09.238129059Z"}', '2027-01-10 00:47:09.214076+00', '2c01e3a4460debb582ddb0e00fd6c2649da0316cdca5fd5ade56b096e0cb6068', '2027-01-10 00:47:09.214076+00', NULL, '2c01e3a4460debb582ddb0e00fd6c2649da0316cdca5fd5ade56b096e0cb6068', 'applied', '', '2027-01-10 00:47:09.214076+00', 'staging', '2c01e3a4460debb582ddb0e00fd6c2649da0316cdca5fd5ade56b096e0cb6068', '2c01e3a4460debb582ddb0e00fd6c2649da0316cdca5fd5ade56b096e0cb6068', NULL, NULL, '', '2027-01-10 00:47:08.888638+00', '2027-01-10 00:46:40.683099+00', '2027-01-10 00:48:42.937611+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, '', 'verified', '2c01e3a4460debb582ddb0e00fd6c2649da0316cdca5fd5ade56b096e0cb6068', '2c01e3a4460debb582ddb0e00fd6c2649da0316cdca5fd5ade56b096e0cb6068', '{"rules": 2, "reason": "", "leftOut": [], "differences": []}', '', '2027-01-10 00:47:09.1239+00', 'staging', NULL, '', NULL, '', '', '', '', NULL, NULL, '', NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.agents (id, kind, identifying, non_identifying, token_labels, labels, capabilities, host_name, service_name, version, version_major, version_minor, version_patch, os_type, credential, online, replica, transport, remote_address, connected_at, disconnected_at, disconnect_cause, last_seen_at, healthy, health, health_at, effective_config_hash, effective_config_at, components_hash, remote_config_hash, remote_config_status, remote_config_error, remote_config_at, fleet_name, assigned_config_hash, desired_config_hash, failed_config_hash, target_version, assignment_error, assigned_at, created_at, updated_at, components_reported, linked_collector, package_statuses, packages_hash, restart_requested_at, resync_requested_at, conflict_at, conflict_count, conflict_reason, config_proof, config_proof_offer, config_proof_report, config_proof_paths, link_refusal, failures_count_from, desired_fleet, connection_id, disconnect_reason, packages_at, config_cause, health_cause, update_state, failed_config_error, failed_config_at, fault_at, fault_cause, long_gap_ended_at, process_changed_at, restarted_at, short_runs, bridged_versions, temporary_change, offer_restored_at, resume_connection, resume_sequence, resume_fingerprint) VALUES ('01a2fd0f-c375-733f-8591-c5948c35905e', 'collector', '{"service.name": "otelcol-contrib", "service.version": "0.149.0"}', '{"os.type": "linux", "host.arch": "amd64", "host.name": "qa-1", "site.name": "Zürich: \"Süd\"", "site.type": "qa"}', '{}', '{}', 6151, 'qa-1', 'otelcol-contrib', '0.149.0', 0, 149, 0, 'linux', 'token:01a2fd0f-c34f-74a9-ad16-e9bfdd8ddd34', false, 'replica-1', 'http', '127.0.0.1', '2027-01-10 00:46:40.411588+00', '2027-01-10 00:48:42.937611+00', 'replica_stopped', '2027-01-10 00:48:42.205931+00', true, '{"status": "StatusOK", "healthy": true, "startTime": "2027-01-10T00:47:23.245596302Z", "statusTime": "2027-01-10T00:47:23.245596302Z"}', '2027-01-10 00:47:23.222873+00', 'dda73c3df3fc118ce31c993152be8bf9af0d0e52ed587375fa49205f3499ed48', '2027-01-10 00:47:23.222873+00', NULL, 'dda73c3df3fc118ce31c993152be8bf9af0d0e52ed587375fa49205f3499ed48', 'applied', '', '2027-01-10 00:47:23.222873+00', 'qa', 'dda73c3df3fc118ce31c993152be8bf9af0d0e52ed587375fa49205f3499ed48', 'dda73c3df3fc118ce31c993152be8bf9af0d0e52ed587375fa49205f3499ed48', NULL, NULL, '', '2027-01-10 00:47:21.411899+00', '2027-01-10 00:46:40.411588+00', '2027-01-10 00:48:42.937611+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, '', 'verified', 'dda73c3df3fc118ce31c993152be8bf9af0d0e52ed587375fa49205f3499ed48', 'dda73c3df3fc118ce31c993152be8bf9af0d0e52ed587375fa49205f3499ed48', '{"rules": 2, "reason": "", "leftOut": [], "differences": []}', '', '2027-01-10 00:47:23.098192+00', 'qa', NULL, '', NULL, '', '', '', '', NULL, NULL, '', NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.agents (id, kind, identifying, non_identifying, token_labels, labels, capabilities, host_name, service_name, version, version_major, version_minor, version_patch, os_type, credential, online, replica, transport, remote_address, connected_at, disconnected_at, disconnect_cause, last_seen_at, healthy, health, health_at, effective_config_hash, effective_config_at, components_hash, remote_config_hash, remote_config_status, remote_config_error, remote_config_at, fleet_name, assigned_config_hash, desired_config_hash, failed_config_hash, target_version, assignment_error, assigned_at, created_at, updated_at, components_reported, linked_collector, package_statuses, packages_hash, restart_requested_at, resync_requested_at, conflict_at, conflict_count, conflict_reason, config_proof, config_proof_offer, config_proof_report, config_proof_paths, link_refusal, failures_count_from, desired_fleet, connection_id, disconnect_reason, packages_at, config_cause, health_cause, update_state, failed_config_error, failed_config_at, fault_at, fault_cause, long_gap_ended_at, process_changed_at, restarted_at, short_runs, bridged_versions, temporary_change, offer_restored_at, resume_connection, resume_sequence, resume_fingerprint) VALUES ('01a2fd0f-c3ac-7591-b528-726d29be2c7a', 'collector', '{"service.name": "otelcol-contrib", "service.version": "0.149.0"}', '{"os.type": "linux", "host.arch": "amd64", "host.name": "retail-1", "site.name": "Zürich: \"Süd\"", "site.type": "retail"}', '{}', '{}', 6151, 'retail-1', 'otelcol-contrib', '0.149.0', 0, 149, 0, 'linux', 'token:01a2fd0f-c38c-7a71-aef8-fe329d95a53c', false, 'replica-1', 'http', '127.0.0.1', '2027-01-10 00:46:40.540263+00', '2027-01-10 00:48:42.937611+00', 'replica_stopped', '2027-01-10 00:48:42.206806+00', true, '{"status": "StatusOK", "healthy": true, "startTime": "2027-01-10T00:47:12.565750262Z", "statusTime": "2027-01-10T00:47:12.565750262Z"}', '2027-01-10 00:47:12.542273+00', 'a0581d1e386d22b9273c62e7fdc81593ccfdfe3045d53430b78ac702fbc84181', '2027-01-10 00:47:12.542273+00', NULL, 'a0581d1e386d22b9273c62e7fdc81593ccfdfe3045d53430b78ac702fbc84181', 'applied', '', '2027-01-10 00:47:12.542273+00', 'retail', 'a0581d1e386d22b9273c62e7fdc81593ccfdfe3045d53430b78ac702fbc84181', 'a0581d1e386d22b9273c62e7fdc81593ccfdfe3045d53430b78ac702fbc84181', NULL, NULL, '', '2027-01-10 00:47:12.137787+00', '2027-01-10 00:46:40.540263+00', '2027-01-10 00:48:42.937611+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, '', 'verified', 'a0581d1e386d22b9273c62e7fdc81593ccfdfe3045d53430b78ac702fbc84181', 'a0581d1e386d22b9273c62e7fdc81593ccfdfe3045d53430b78ac702fbc84181', '{"rules": 2, "reason": "", "leftOut": [], "differences": []}', '', '2027-01-10 00:47:12.180095+00', 'retail', NULL, '', NULL, '', '', '', '', NULL, NULL, '', NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL);

INSERT INTO public.api_tokens (id, token_hash, prefix, name, role, created_by, created_at, expires_at, revoked_at, last_used_at, fleets) VALUES ('01a2fd0f-b72a-7af8-be90-4226aae7e25d', 'd2f86f40a49fbb7eff30525cded524ef0d9c056deea00c998df060355a43019f', 'myra_testte', 'bootstrap admin', 'admin', 'system', '2027-01-10 00:46:35.306507+00', NULL, NULL, '2027-01-10 00:48:42.910081+00', NULL);

INSERT INTO public.audit_chain (only_row, head_position, head_hash, anchor_position, anchor_hash, written_by, timeline) VALUES (true, 43, '\xa3251600801665bcf1769885d31aaa305088109976f58404e182a3080af057df', 0, '\x', '2485', '00000001');

INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (1, '2027-01-10 00:46:38.127+00', 'system', 'gitops.apply', 'revision', 'fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360', 'success', '{"changedObjects": 12}', '', '', 1, '\x7473433687f86f6eb0e2c9141a1a25f75a1c35db5a2768303acc1f428b5a2b7c');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (2, '2027-01-10 00:46:38.278+00', 'token:01a2fd0f-b72a-7af8-be90-4226aae7e25d', 'enrollment_token.create', 'enrollment_token', '01a2fd0f-c2c6-7a83-a292-375e90d1bfe3', 'success', '{"name": "test", "prefix": "myre_3VCteW"}', '01a2fd0f-c2bd-7ee1-b957-04e9bf1ecfcd', '127.0.0.1', 2, '\x23bbab483fa764e6b9986220d47f9563d063a690422edcb018297c640ae2e36d');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (3, '2027-01-10 00:46:38.348+00', 'token:01a2fd0f-c2c6-7a83-a292-375e90d1bfe3', 'host_credential.issue', 'host_credential', '01a2fd0f-c30c-735a-8ab8-4ac4bb7ec571', 'success', '{"hostName": "staging-1", "enrollmentToken": "01a2fd0f-c2c6-7a83-a292-375e90d1bfe3"}', '01a2fd0f-c2f6-7cd7-9b54-290247bb66d9', '127.0.0.1', 3, '\x2b77aca6fb08f255b72126f9747c63f8c96ab6855ebaf000ee9d54fd31efed8e');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (4, '2027-01-10 00:46:38.388+00', 'token:01a2fd0f-c2c6-7a83-a292-375e90d1bfe3', 'host_credential.issue', 'host_credential', '01a2fd0f-c334-7b9a-b7be-157d0b667784', 'success', '{"hostName": "lab-1", "enrollmentToken": "01a2fd0f-c2c6-7a83-a292-375e90d1bfe3"}', '01a2fd0f-c32b-7446-879a-11bb81f69e2b', '127.0.0.1', 4, '\x6d9316cf875edceb457853b3a6849266d2a45e9a20562785cafaaab5fb0b45ee');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (5, '2027-01-10 00:46:38.415+00', 'token:01a2fd0f-c2c6-7a83-a292-375e90d1bfe3', 'host_credential.issue', 'host_credential', '01a2fd0f-c34f-74a9-ad16-e9bfdd8ddd34', 'success', '{"hostName": "qa-1", "enrollmentToken": "01a2fd0f-c2c6-7a83-a292-375e90d1bfe3"}', '01a2fd0f-c34b-7edb-830a-9e8f60f5d32e', '127.0.0.1', 5, '\x0c032b9a7743e243b3e0dfc953cc822fc9f3a9109d58e7b92f7bf9b76e555104');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (6, '2027-01-10 00:46:38.445+00', 'token:01a2fd0f-c2c6-7a83-a292-375e90d1bfe3', 'host_credential.issue', 'host_credential', '01a2fd0f-c36d-7207-91e5-cf665ad22abe', 'success', '{"hostName": "production-1", "enrollmentToken": "01a2fd0f-c2c6-7a83-a292-375e90d1bfe3"}', '01a2fd0f-c36b-7c9f-ac19-25459358a915', '127.0.0.1', 6, '\xe5a3979e2a1afae7218f1e64ba1cf6c6ce083b7cfc851783a19a789686f4d99b');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (7, '2027-01-10 00:46:38.476+00', 'token:01a2fd0f-c2c6-7a83-a292-375e90d1bfe3', 'host_credential.issue', 'host_credential', '01a2fd0f-c38c-7a71-aef8-fe329d95a53c', 'success', '{"hostName": "retail-1", "enrollmentToken": "01a2fd0f-c2c6-7a83-a292-375e90d1bfe3"}', '01a2fd0f-c389-7bcd-b632-cfbe6ee18b91', '127.0.0.1', 7, '\x2cfc3acb69cc97147d17ae084f2af94e196c7a003cf927639903233f12cf7a3c');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (8, '2027-01-10 00:46:38.502+00', 'token:01a2fd0f-c2c6-7a83-a292-375e90d1bfe3', 'host_credential.issue', 'host_credential', '01a2fd0f-c3a6-7d64-a0da-1154896f5877', 'success', '{"hostName": "offices-1", "enrollmentToken": "01a2fd0f-c2c6-7a83-a292-375e90d1bfe3"}', '01a2fd0f-c3a2-73df-802a-8ed0f05d3e96', '127.0.0.1', 8, '\x86fd4d7656ab1b12329cbf4945d023e96a00a5f1c6eb85baba60987626b0e0fe');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (9, '2027-01-10 00:46:38.543+00', 'token:01a2fd0f-c2c6-7a83-a292-375e90d1bfe3', 'host_credential.issue', 'host_credential', '01a2fd0f-c3cf-7705-b809-78a53fc0d7fd', 'success', '{"hostName": "warehouses-1", "enrollmentToken": "01a2fd0f-c2c6-7a83-a292-375e90d1bfe3"}', '01a2fd0f-c3cb-7317-8fad-0f4a59504403', '127.0.0.1', 9, '\xf13a78699f65d30a7db0da85da6204480605a7501503654491889cdc03fe938e');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (10, '2027-01-10 00:46:38.564+00', 'token:01a2fd0f-b72a-7af8-be90-4226aae7e25d', 'enrollment_token.create', 'enrollment_token', '01a2fd0f-c3e4-772d-a5e3-0f13377f769b', 'success', '{"name": "payments", "fleet": "payments", "prefix": "myre_haYa4D"}', '01a2fd0f-c3e2-7157-aba6-2bbcd1bd1849', '127.0.0.1', 10, '\x2315006e14e4588aa3fea226e1732f22c7c7ee27db401a4b915cff1ea73bdafe');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (11, '2027-01-10 00:46:38.606+00', 'token:01a2fd0f-c3e4-772d-a5e3-0f13377f769b', 'host_credential.issue', 'host_credential', '01a2fd0f-c40e-7329-94d5-f1dd0bb43254', 'success', '{"fleet": "payments", "hostName": "payments-1", "enrollmentToken": "01a2fd0f-c3e4-772d-a5e3-0f13377f769b"}', '01a2fd0f-c403-7266-a408-fbb001e400dd', '127.0.0.1', 11, '\x7163e57b52bd973d63335158da32f7740df4a95cc9984f085b387808fd1f46b6');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (12, '2027-01-10 00:46:38.648+00', 'token:01a2fd0f-c3e4-772d-a5e3-0f13377f769b', 'host_credential.issue', 'host_credential', '01a2fd0f-c438-7502-9c77-e39e6d08c6f9', 'success', '{"fleet": "payments", "hostName": "payments-2", "enrollmentToken": "01a2fd0f-c3e4-772d-a5e3-0f13377f769b"}', '01a2fd0f-c435-7c94-9916-f9ec5530c142', '127.0.0.1', 12, '\xd5f159f92a3682f7287e8490885b7fd531b73f9a7d4ae4fbb1f5c7cbad8bf1e1');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (13, '2027-01-10 00:46:38.689+00', 'token:01a2fd0f-c3e4-772d-a5e3-0f13377f769b', 'host_credential.issue', 'host_credential', '01a2fd0f-c461-761e-a20c-255efc2e55b8', 'success', '{"fleet": "payments", "hostName": "revoked-1", "enrollmentToken": "01a2fd0f-c3e4-772d-a5e3-0f13377f769b"}', '01a2fd0f-c45c-798e-8e42-dfa29e30aaf5', '127.0.0.1', 13, '\x1c511bcc4e3aaee16b44b4fb3af72ad08e43d32c8dda371f385f1035d31690a9');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (14, '2027-01-10 00:46:39.402+00', 'token:01a2fd0f-b72a-7af8-be90-4226aae7e25d', 'agent.revoke', 'agent', '01a2fd0f-c48e-719a-88dc-ad987e4d0c22', 'success', '{"reason": "test", "hostname": "revoked-1"}', '01a2fd0f-c722-76b0-91b9-67e49e446d6c', '127.0.0.1', 14, '\x70401f39257551a8dd4175d124f82bd9ba8f2c5af298aa75436e531f4230b475');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (15, '2027-01-10 00:46:39.517+00', 'system', 'host_secret.change', 'host_secret', 'backend-key', 'success', '{"change": "added", "fleets": ["payments"], "previousFleets": []}', '', '', 15, '\xc56c778fd2d4e07988b7166cbdddfad72a3efff51a6caa0dc691e82986e47c17');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (16, '2027-01-10 00:46:41.988+00', 'system', 'rollout.create', 'rollout', '01a2fd0f-d102-7d46-9462-d91ad1f72371', 'success', '{"kind": "secrets", "fleet": "payments", "toRef": "d0b4d09d28cc75e3", "origin": "gitops", "targets": 2}', '', '', 16, '\x7c8ac2ce7870cbbd4e3b5df078407af1a214109cffece72c6495d5f1e3acc111');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (17, '2027-01-10 00:46:44.169+00', 'token:01a2fd0f-b72a-7af8-be90-4226aae7e25d', 'temporary_change.start', 'agent', '01a2fd0f-c353-73f4-ae0a-d229806965d5', 'success', '{"kind": "tap", "fleet": "lab", "force": "false", "change": "01a2fd0f-d9c9-7532-868d-3fa890ab596c", "duration": "1m0s", "pipeline": "logs", "position": "after"}', '01a2fd0f-d9c0-7f50-a2be-4bbc23b622fc', '127.0.0.1', 17, '\x62834be7f057b8a5c656956e8cce37f633482b536fe7b21f3c147cd333213e56');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (18, '2027-01-10 00:46:44.909+00', 'system', 'temporary_change.finish', 'agent', '01a2fd0f-c353-73f4-ae0a-d229806965d5', 'success', '{"change": "01a2fd0f-d9c9-7532-868d-3fa890ab596c", "outcome": "limit", "records": "2"}', '', '', 18, '\xeb9197437a7ddc0dbd3f9e19e9c7b80516735a936cf94647f37e8a9cbb83e3ed');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (19, '2027-01-10 00:46:45.364+00', 'token:01a2fd0f-b72a-7af8-be90-4226aae7e25d', 'temporary_change.end', 'agent', '01a2fd0f-c353-73f4-ae0a-d229806965d5', 'success', '{"force": "false", "change": "01a2fd0f-d9c9-7532-868d-3fa890ab596c"}', '01a2fd0f-de6d-73ca-9fe4-52ae751b9247', '127.0.0.1', 19, '\x334a8040d8cc7a2443885a1945304c9e624ba27615661da085b33a8e40a29aa0');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (20, '2027-01-10 00:46:46.957+00', 'token:01a2fd0f-b72a-7af8-be90-4226aae7e25d', 'rollout.approve', 'rollout', '01a2fd0f-d102-7d46-9462-d91ad1f72371', 'success', '{"wave": "rest", "fleet": "payments", "before": "waiting_approval", "waveNumber": 2}', '01a2fd0f-e4a3-72f8-be86-3c1c0d394ded', '127.0.0.1', 20, '\x115da40f4f5d54370df03bf12cda302156d37825317971df12a81df1b4c231c2');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (23, '2027-01-10 00:46:53.586+00', 'system', 'host_secret.change', 'host_secret', 'backend-key', 'success', '{"change": "value", "fleets": ["payments"], "previousFleets": ["payments"]}', '', '', 23, '\x89ee3a82025ba60711db48dbf2a3a8e09b8a02c36d452e3a59db9444ae77d2d7');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (25, '2027-01-10 00:47:01.595+00', 'token:01a2fd0f-c40e-7329-94d5-f1dd0bb43254', 'host_secret.download', 'host_credential', '01a2fd0f-c40e-7329-94d5-f1dd0bb43254', 'success', '{"with": "host credential", "fleet": "payments", "names": "backend-key", "version": "c8bbf4fb177d676d", "enrollmentToken": "01a2fd0f-c3e4-772d-a5e3-0f13377f769b"}', '01a2fd10-1dd5-7cd4-b0ec-3ba93678a3cd', '127.0.0.1', 25, '\xc091b8c3e5eb8055a32f762d67e8ba82cc7d4320e321c9e9184d81470377ed69');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (26, '2027-01-10 00:47:02.503+00', 'system', 'gitops.apply', 'revision', '93a3d634f35c5fcce0afbb5894b37d3d3164786d4ba9676c00384a0e470c2681', 'success', '{"changedObjects": 2}', '', '', 26, '\x1344b6a3626e472da2102dc308051865743e57c9bf69cb2487f2ff98a243a73b');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (21, '2027-01-10 00:46:51.394+00', 'token:01a2fd0f-c40e-7329-94d5-f1dd0bb43254', 'host_secret.download', 'host_credential', '01a2fd0f-c40e-7329-94d5-f1dd0bb43254', 'success', '{"with": "host credential", "fleet": "payments", "names": "backend-key", "version": "d0b4d09d28cc75e3", "hostName": "payments-1", "collector": "01a2fd0f-c436-7f4d-ac39-ef01082eb222", "enrollmentToken": "01a2fd0f-c3e4-772d-a5e3-0f13377f769b"}', '01a2fd0f-f5f2-724b-bbd5-228a0e4f71ad', '127.0.0.1', 21, '\xd0ebea7f7b65af74f5af5a1ad5c2d97cae0b0da49e88f37e058d1b6ceb30d1d3');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (22, '2027-01-10 00:46:51.41+00', 'token:01a2fd0f-c438-7502-9c77-e39e6d08c6f9', 'host_secret.download', 'host_credential', '01a2fd0f-c438-7502-9c77-e39e6d08c6f9', 'success', '{"with": "host credential", "fleet": "payments", "names": "backend-key", "version": "d0b4d09d28cc75e3", "hostName": "payments-2", "collector": "01a2fd0f-c463-71a4-9b3a-443c7f197fa3", "enrollmentToken": "01a2fd0f-c3e4-772d-a5e3-0f13377f769b"}', '01a2fd0f-f60e-7695-b1a7-b6c47a14e92c', '127.0.0.1', 22, '\x9f8d56f9b477bc3de9bc8def14e8460097cbaf114ef00fe9f50d9e9fa2c59b8d');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (24, '2027-01-10 00:46:58.129+00', 'system', 'rollout.create', 'rollout', '01a2fd10-1044-70b3-b473-ad61a1fd5c4a', 'success', '{"kind": "secrets", "fleet": "payments", "toRef": "c8bbf4fb177d676d", "origin": "gitops", "targets": 2}', '', '', 24, '\xdc0c42e903ecccaf6a906bbe6826809069546e9e909699848931ec4b481a3778');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (28, '2027-01-10 00:47:04.546+00', 'token:01a2fd0f-b72a-7af8-be90-4226aae7e25d', 'fleet.skip_soak', 'fleet', 'production', 'success', '{"state": "waiting", "reason": "test", "revision": "93a3d634f35c5fcce0afbb5894b37d3d3164786d4ba9676c00384a0e470c2681"}', '01a2fd10-2913-72e2-91a1-fdb2d3c4612d', '127.0.0.1', 28, '\x4e89eae24d9a9cecaf4bae1144ed8ae66adbdc21e159e738b89f267aca5b4749');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (34, '2027-01-10 00:47:09.082+00', 'gitops', 'rollout.create', 'rollout', '01a2fd10-3b11-7e07-a123-8a83c88eb4ca', 'success', '{"kind": "config", "fleet": "staging", "toRef": "72f242562b7553998d215d8736b99107f39bb8bcfa90de326977f78ead667251", "origin": "gitops", "targets": 1}', '', '', 34, '\x7a3def43873ae3789051017d22baf80874cb052255fdad47f9f266906a67db10');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (35, '2027-01-10 00:47:11.998+00', 'system', 'gitops.apply', 'revision', '44521f38108063b416f4827f82babb4c65a019dbce966e3606f5ec971989fb88', 'success', '{"changedObjects": 1}', '', '', 35, '\x460e2f6dcec200f475d503e572dad14e897d14eec5cf904ea0f023c80951fec5');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (36, '2027-01-10 00:47:12.107+00', 'gitops', 'fleet.promote', 'fleet', 'retail', 'success', '{"to": "93a3d634f35c5fcce0afbb5894b37d3d3164786d4ba9676c00384a0e470c2681", "from": "2b767eee71edde7c25c60ef94027071943f6170cf1153346c7a29c3a746458fa", "reason": "the promoted change was reverted"}', '', '', 36, '\x7971b98c15c978bad00777ee559393f8283eed455879f63a445bf8256f6cfe46');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (27, '2027-01-10 00:47:03.009+00', 'gitops', 'rollout.create', 'rollout', '01a2fd10-2331-7d9d-b7a8-91e9f4265068', 'success', '{"kind": "config", "fleet": "staging", "toRef": "93a3d634f35c5fcce0afbb5894b37d3d3164786d4ba9676c00384a0e470c2681", "origin": "gitops", "targets": 1}', '', '', 27, '\x0238a5a945ac31447dff99c4f17b59398fda84a18653b1c1de7639152897289c');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (29, '2027-01-10 00:47:04.678+00', 'system', 'gitops.apply', 'revision', '2b767eee71edde7c25c60ef94027071943f6170cf1153346c7a29c3a746458fa', 'success', '{"changedObjects": 1}', '', '', 29, '\x9c222a078ca7ea2f9fd95898b7e8988dbfb4ed05d63c2a370656b5323c439d74');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (30, '2027-01-10 00:47:04.857+00', 'gitops', 'fleet.promote', 'fleet', 'production', 'success', '{"to": "2b767eee71edde7c25c60ef94027071943f6170cf1153346c7a29c3a746458fa", "from": "fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360", "reason": "an operator skipped the wait"}', '', '', 30, '\x56b83da8bbe0f589bad400e31fb804cba6e9015ad8299586bf31947009c3b1bd');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (31, '2027-01-10 00:47:05.125+00', 'gitops', 'rollout.create', 'rollout', '01a2fd10-2b8a-7004-aba3-0606d5c508d0', 'success', '{"kind": "config", "fleet": "production", "toRef": "2b767eee71edde7c25c60ef94027071943f6170cf1153346c7a29c3a746458fa", "origin": "gitops", "targets": 1}', '', '', 31, '\x17fbc6b684b0e212dc277f6e0ea3dfde512226cfd577f19891415878f55b17b4');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (32, '2027-01-10 00:47:05.205+00', 'gitops', 'rollout.create', 'rollout', '01a2fd10-2bea-7bdf-a7e6-fb0050fc3d3f', 'success', '{"kind": "config", "fleet": "retail", "toRef": "2b767eee71edde7c25c60ef94027071943f6170cf1153346c7a29c3a746458fa", "origin": "gitops", "targets": 1}', '', '', 32, '\x5d7df7b52675aa74cb42f58dab6390820351ba5149edf4c8d21fbbc75d3421b4');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (33, '2027-01-10 00:47:08.848+00', 'system', 'gitops.apply', 'revision', '72f242562b7553998d215d8736b99107f39bb8bcfa90de326977f78ead667251', 'success', '{"changedObjects": 3}', '', '', 33, '\xc21f240468b224129f45d41d736c68c9fd705c36d8157b4225fbec673f84299c');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (37, '2027-01-10 00:47:12.16+00', 'gitops', 'rollout.create', 'rollout', '01a2fd10-471b-7ab1-b517-b83aef85ce44', 'success', '{"kind": "config", "fleet": "retail", "toRef": "93a3d634f35c5fcce0afbb5894b37d3d3164786d4ba9676c00384a0e470c2681", "origin": "gitops", "targets": 1}', '', '', 37, '\xdee5a7e496bd15ec78f3bc58c69c2a8eb0b0b3edcc64d96a648b9c0cc59f50f9');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (38, '2027-01-10 00:47:15.145+00', 'system', 'gitops.apply', 'revision', '62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7', 'success', '{"changedObjects": 2}', '', '', 38, '\x634d191a51bb1ca79244eb9e4c239ec37a7242999674d5e964be01005e5d9a5c');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (39, '2027-01-10 00:47:15.512+00', 'gitops', 'rollout.create', 'rollout', '01a2fd10-5426-7797-abab-cb1012f97404', 'success', '{"kind": "config", "fleet": "lab", "toRef": "62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7", "origin": "gitops", "targets": 1}', '', '', 39, '\xfb82c21863a90d3446f41eec1452312be0e19ae827f7641832bd3ba451efdf23');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (41, '2027-01-10 00:47:19.109+00', 'token:01a2fd0f-b72a-7af8-be90-4226aae7e25d', 'rollout.create', 'rollout', '01a2fd10-5f17-7255-9e89-a3b34e788fb4', 'success', '{"kind": "config", "fleet": "lab", "toRef": "44521f38108063b416f4827f82babb4c65a019dbce966e3606f5ec971989fb88", "origin": "ui", "targets": 1}', '', '', 41, '\x5fbc902018a24f79d3d1d1a1f08e2638dad1f6cb8bb6641720f185c1ad9abf6a');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (42, '2027-01-10 00:47:21.368+00', 'system', 'gitops.apply', 'revision', '6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd', 'success', '{"changedObjects": 2}', '', '', 42, '\x94f281704397533de18650c9b54602874ef6c2bd3a484d0fd6449073aafa1d2e');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (43, '2027-01-10 00:47:21.827+00', 'gitops', 'rollout.create', 'rollout', '01a2fd10-6c40-7d9c-b4bf-9a09e36b8935', 'success', '{"kind": "config", "fleet": "qa", "toRef": "6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd", "origin": "gitops", "targets": 1}', '', '', 43, '\xa3251600801665bcf1769885d31aaa305088109976f58404e182a3080af057df');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (40, '2027-01-10 00:47:18.295+00', 'token:01a2fd0f-b72a-7af8-be90-4226aae7e25d', 'fleet.revert', 'fleet', 'lab', 'success', '{"to": "44521f38108063b416f4827f82babb4c65a019dbce966e3606f5ec971989fb88", "from": "62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7", "reason": "test", "expedited": false}', '01a2fd10-5ede-7f42-9a96-7f0ba278cfa3', '127.0.0.1', 40, '\x32df325024f9a92b883969ed93f86064a6fd27a14bfb3959299ef1a5df085add');

INSERT INTO public.component_sets (hash, components, created_at, used_at, times_stored) VALUES ('a7f197062a55deed7e14c34b35f98bbeb0ece1fac71aa1828870baa59528fac0', '{"exporters": ["otlp_grpc", "otlp_http"], "receivers": ["otlp"], "connectors": ["forward"], "processors": ["batch", "filter", "resource"]}', '2027-01-10 00:46:40.904618+00', '2027-01-10 00:46:40.904618+00', 1);

INSERT INTO public.effective_configs (hash, body, content_type, created_at, used_at, times_stored) VALUES ('8cb885f8425702beb19ab0a890c70a707983b66d8cbc11a0ec2a2997f34c71b4', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a70726f636573736f72733a0a202062617463683a0a2020202073656e645f62617463685f73697a653a203430300a2020202074696d656f75743a2035730a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a207465616d0a202020202020202076616c75653a20746573740a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'text/yaml', '2027-01-10 00:46:39.967669+00', '2027-01-10 00:46:40.236052+00', 2);
INSERT INTO public.effective_configs (hash, body, content_type, created_at, used_at, times_stored) VALUES ('718b829b38ff5bd01195c13642a238f925cc0372ef401910d27c1124ba52e000', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a70726f636573736f72733a0a202062617463683a0a2020202073656e645f62617463685f73697a653a203330300a2020202074696d656f75743a2035730a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a207465616d0a202020202020202076616c75653a20746573740a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'text/yaml', '2027-01-10 00:46:40.862464+00', '2027-01-10 00:46:40.862464+00', 1);
INSERT INTO public.effective_configs (hash, body, content_type, created_at, used_at, times_stored) VALUES ('e2b61246e684584ccc8565cdec5e8a87dfe84d78d57de96fa6a7f956c9b2a8b6', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a70726f636573736f72733a0a202062617463683a0a2020202073656e645f62617463685f73697a653a203130300a2020202074696d656f75743a2032730a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a207465616d0a202020202020202076616c75653a20746573740a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'text/yaml', '2027-01-10 00:47:03.273808+00', '2027-01-10 00:47:05.724584+00', 2);
INSERT INTO public.effective_configs (hash, body, content_type, created_at, used_at, times_stored) VALUES ('2c01e3a4460debb582ddb0e00fd6c2649da0316cdca5fd5ade56b096e0cb6068', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a70726f636573736f72733a0a202062617463683a0a2020202073656e645f62617463685f73697a653a203130310a2020202074696d656f75743a2032730a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a207465616d0a202020202020202076616c75653a20746573740a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'text/yaml', '2027-01-10 00:47:09.214076+00', '2027-01-10 00:47:09.214076+00', 1);
INSERT INTO public.effective_configs (hash, body, content_type, created_at, used_at, times_stored) VALUES ('a0581d1e386d22b9273c62e7fdc81593ccfdfe3045d53430b78ac702fbc84181', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a70726f636573736f72733a0a202062617463683a0a2020202073656e645f62617463685f73697a653a203130300a2020202074696d656f75743a2033730a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a207465616d0a202020202020202076616c75653a20746573740a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'text/yaml', '2027-01-10 00:47:12.542273+00', '2027-01-10 00:47:12.542273+00', 1);
INSERT INTO public.effective_configs (hash, body, content_type, created_at, used_at, times_stored) VALUES ('95eb90ff6cefd83e1ed55f89d822f902922b40d9cc7dc4507f31bdbcd0ae2a90', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a70726f636573736f72733a0a202062617463683a0a2020202073656e645f62617463685f73697a653a203230300a2020202074696d656f75743a2035730a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a207465616d0a202020202020202076616c75653a20746573740a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'text/yaml', '2027-01-10 00:46:39.656517+00', '2027-01-10 00:47:19.370494+00', 3);
INSERT INTO public.effective_configs (hash, body, content_type, created_at, used_at, times_stored) VALUES ('dda73c3df3fc118ce31c993152be8bf9af0d0e52ed587375fa49205f3499ed48', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a70726f636573736f72733a0a202062617463683a0a2020202073656e645f62617463685f73697a653a203330310a2020202074696d656f75743a2035730a202070726f626162696c69737469635f73616d706c65723a0a2020202073616d706c696e675f70657263656e746167653a203130300a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d2070726f626162696c69737469635f73616d706c65720a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a202074656c656d657472793a0a202020206c6f67733a0a20202020202070726f636573736f72733a0a20202020202020202d2062617463683a0a2020202020202020202020206578706f72745f74696d656f75743a20323030300a2020202020202020202020206578706f727465723a0a20202020202020202020202020206f746c703a0a2020202020202020202020202020202063657274696669636174653a20247b656e763a4d595249415243485f43415f46494c453a2d6e756c6c7d0a20202020202020202020202020202020636f6d7072657373696f6e3a20677a69700a20202020202020202020202020202020656e64706f696e743a2068747470733a2f2f6d797269617263682e6578616d706c652f6f746c702f76312f6c6f67730a20202020202020202020202020202020686561646572733a0a2020202020202020202020202020202020202d206e616d653a20417574686f72697a6174696f6e0a202020202020202020202020202020202020202076616c75653a2042656172657220247b656e763a4d595249415243485f454e524f4c4c4d454e545f544f4b454e7d0a2020202020202020202020202020202070726f746f636f6c3a20687474702f70726f746f6275660a2020202020202020202020202020202074696d656f75743a20323030300a2020202020202020202020206d61785f6578706f72745f62617463685f73697a653a203235360a2020202020202020202020206d61785f71756575655f73697a653a203235360a2020202020202020202020207363686564756c655f64656c61793a20353030300a202020206d6574726963733a0a202020202020726561646572733a0a20202020202020202d2070756c6c3a0a2020202020202020202020206578706f727465723a0a202020202020202020202020202070726f6d6574686575733a0a20202020202020202020202020202020686f73743a206c6f63616c686f73740a20202020202020202020202020202020706f72743a20383838380a20202020202020202020202020202020776974686f75745f73636f70655f696e666f3a20747275650a20202020202020202020202020202020776974686f75745f747970655f7375666669783a20747275650a20202020202020202020202020202020776974686f75745f756e6974733a20747275650a20202020202020202d20706572696f6469633a0a2020202020202020202020206578706f727465723a0a20202020202020202020202020206f746c703a0a2020202020202020202020202020202063657274696669636174653a20247b656e763a4d595249415243485f43415f46494c453a2d6e756c6c7d0a20202020202020202020202020202020636f6d7072657373696f6e3a20677a69700a20202020202020202020202020202020656e64706f696e743a2068747470733a2f2f6d797269617263682e6578616d706c652f6f746c702f76312f6d6574726963730a20202020202020202020202020202020686561646572733a0a2020202020202020202020202020202020202d206e616d653a20417574686f72697a6174696f6e0a202020202020202020202020202020202020202076616c75653a2042656172657220247b656e763a4d595249415243485f454e524f4c4c4d454e545f544f4b454e7d0a2020202020202020202020202020202070726f746f636f6c3a20687474702f70726f746f6275660a2020202020202020202020202020202074696d656f75743a20333030300a202020202020202020202020696e74657276616c3a20353030300a20202020202020202020202074696d656f75743a20333030300a', 'text/yaml', '2027-01-10 00:47:23.222873+00', '2027-01-10 00:47:23.222873+00', 1);

INSERT INTO public.enrolled_hosts (id, shared_token_id, collector_id, collector_since, updater_id, updater_since, host_name, deleted_agent_seen_at, idle_seconds) VALUES ('01a2fd0f-c461-750b-b62a-128dd5274b22', NULL, '01a2fd0f-c48e-719a-88dc-ad987e4d0c22', '2027-01-10 00:46:39.05848+00', NULL, NULL, 'revoked-1', NULL, 0);
INSERT INTO public.enrolled_hosts (id, shared_token_id, collector_id, collector_since, updater_id, updater_since, host_name, deleted_agent_seen_at, idle_seconds) VALUES ('01a2fd0f-c334-7ac1-b7d7-eb6cb18200f2', NULL, '01a2fd0f-c353-73f4-ae0a-d229806965d5', '2027-01-10 00:46:39.468726+00', NULL, NULL, 'lab-1', NULL, 0);
INSERT INTO public.enrolled_hosts (id, shared_token_id, collector_id, collector_since, updater_id, updater_since, host_name, deleted_agent_seen_at, idle_seconds) VALUES ('01a2fd0f-c3a6-7323-879a-fe33e4ee852a', NULL, '01a2fd0f-c3c3-7801-a8f0-a31f2c7eb1cc', '2027-01-10 00:46:39.721506+00', NULL, NULL, 'offices-1', NULL, 0);
INSERT INTO public.enrolled_hosts (id, shared_token_id, collector_id, collector_since, updater_id, updater_since, host_name, deleted_agent_seen_at, idle_seconds) VALUES ('01a2fd0f-c40e-700e-a794-2a4b73844a29', NULL, '01a2fd0f-c436-7f4d-ac39-ef01082eb222', '2027-01-10 00:46:39.857821+00', '01a2fd0f-c43a-7a1a-8e8b-f5ee585ea49a', '2027-01-10 00:46:40.03343+00', 'payments-1', NULL, 0);
INSERT INTO public.enrolled_hosts (id, shared_token_id, collector_id, collector_since, updater_id, updater_since, host_name, deleted_agent_seen_at, idle_seconds) VALUES ('01a2fd0f-c438-7cec-ba2c-3e4b2c1f2922', NULL, '01a2fd0f-c463-71a4-9b3a-443c7f197fa3', '2027-01-10 00:46:40.147178+00', '01a2fd0f-c463-7690-b169-a93b0745ab18', '2027-01-10 00:46:40.269441+00', 'payments-2', NULL, 0);
INSERT INTO public.enrolled_hosts (id, shared_token_id, collector_id, collector_since, updater_id, updater_since, host_name, deleted_agent_seen_at, idle_seconds) VALUES ('01a2fd0f-c36d-7a95-be6c-606e45f93c5d', NULL, '01a2fd0f-c395-7972-803d-07100eef60e8', '2027-01-10 00:46:40.323965+00', NULL, NULL, 'production-1', NULL, 0);
INSERT INTO public.enrolled_hosts (id, shared_token_id, collector_id, collector_since, updater_id, updater_since, host_name, deleted_agent_seen_at, idle_seconds) VALUES ('01a2fd0f-c34f-7ac1-a142-8b5c64567b6f', NULL, '01a2fd0f-c375-733f-8591-c5948c35905e', '2027-01-10 00:46:40.405841+00', NULL, NULL, 'qa-1', NULL, 0);
INSERT INTO public.enrolled_hosts (id, shared_token_id, collector_id, collector_since, updater_id, updater_since, host_name, deleted_agent_seen_at, idle_seconds) VALUES ('01a2fd0f-c38c-7c03-927f-523bcb001060', NULL, '01a2fd0f-c3ac-7591-b528-726d29be2c7a', '2027-01-10 00:46:40.528336+00', NULL, NULL, 'retail-1', NULL, 0);
INSERT INTO public.enrolled_hosts (id, shared_token_id, collector_id, collector_since, updater_id, updater_since, host_name, deleted_agent_seen_at, idle_seconds) VALUES ('01a2fd0f-c30c-796d-9aa5-68ca72671261', NULL, '01a2fd0f-c334-7da3-b2db-fea8571651b1', '2027-01-10 00:46:40.66828+00', NULL, NULL, 'staging-1', NULL, 0);
INSERT INTO public.enrolled_hosts (id, shared_token_id, collector_id, collector_since, updater_id, updater_since, host_name, deleted_agent_seen_at, idle_seconds) VALUES ('01a2fd0f-c3cf-7004-b7a2-cd004138efc8', NULL, '01a2fd0f-c3eb-7bf5-93eb-dd7a6187faf8', '2027-01-10 00:46:40.800645+00', NULL, NULL, 'warehouses-1', NULL, 0);

INSERT INTO public.enrollment_tokens (id, token_hash, prefix, name, labels, multiplex, created_by, created_at, expires_at, revoked_at, last_used_at, use_count, successor_id, fleet, parent_id, host_id, issued_at, own_fleet, renews_id, version, revoked_cause, held_at) VALUES ('01a2fd0f-c461-761e-a20c-255efc2e55b8', '19d3a38fa827b11c61465c338daf101074a20caaca0911e8e6bd1664e7abfdef', 'myre_3j3W9S', 'host credential myre_3j3W9S', '{}', false, 'token:01a2fd0f-c3e4-772d-a5e3-0f13377f769b', '1970-01-01 00:00:00+00', NULL, '2027-01-10 00:46:39.402848+00', '2027-01-10 00:46:39.05848+00', 0, NULL, 'payments', '01a2fd0f-c3e4-772d-a5e3-0f13377f769b', '01a2fd0f-c461-750b-b62a-128dd5274b22', '2027-01-10 00:46:38.689571+00', false, NULL, 14, 'revoked', NULL);
INSERT INTO public.enrollment_tokens (id, token_hash, prefix, name, labels, multiplex, created_by, created_at, expires_at, revoked_at, last_used_at, use_count, successor_id, fleet, parent_id, host_id, issued_at, own_fleet, renews_id, version, revoked_cause, held_at) VALUES ('01a2fd0f-c334-7b9a-b7be-157d0b667784', 'c1fb88a54dfa75b01c6bb70d9d98bd04e8aba449d7c4a28c96b7ef251ca896ee', 'myre_pLGGbt', 'host credential myre_pLGGbt', '{}', false, 'token:01a2fd0f-c2c6-7a83-a292-375e90d1bfe3', '1970-01-01 00:00:00+00', NULL, NULL, '2027-01-10 00:46:39.468726+00', 0, NULL, NULL, '01a2fd0f-c2c6-7a83-a292-375e90d1bfe3', '01a2fd0f-c334-7ac1-b7d7-eb6cb18200f2', '2027-01-10 00:46:38.388288+00', false, NULL, 4, NULL, NULL);
INSERT INTO public.enrollment_tokens (id, token_hash, prefix, name, labels, multiplex, created_by, created_at, expires_at, revoked_at, last_used_at, use_count, successor_id, fleet, parent_id, host_id, issued_at, own_fleet, renews_id, version, revoked_cause, held_at) VALUES ('01a2fd0f-c3a6-7d64-a0da-1154896f5877', 'b5c83f9805d089494b1623079fcd72857d876bc3c30b184ee51bd5c5eaf86bbe', 'myre_GZEp2x', 'host credential myre_GZEp2x', '{}', false, 'token:01a2fd0f-c2c6-7a83-a292-375e90d1bfe3', '1970-01-01 00:00:00+00', NULL, NULL, '2027-01-10 00:46:39.721506+00', 0, NULL, NULL, '01a2fd0f-c2c6-7a83-a292-375e90d1bfe3', '01a2fd0f-c3a6-7323-879a-fe33e4ee852a', '2027-01-10 00:46:38.502971+00', false, NULL, 8, NULL, NULL);
INSERT INTO public.enrollment_tokens (id, token_hash, prefix, name, labels, multiplex, created_by, created_at, expires_at, revoked_at, last_used_at, use_count, successor_id, fleet, parent_id, host_id, issued_at, own_fleet, renews_id, version, revoked_cause, held_at) VALUES ('01a2fd0f-c40e-7329-94d5-f1dd0bb43254', 'e3b4abc3ab6dd36b186e3ab2f6fa35bb531cb521428c4ba612564b555a579833', 'myre_xujiPe', 'host credential myre_xujiPe', '{}', false, 'token:01a2fd0f-c3e4-772d-a5e3-0f13377f769b', '1970-01-01 00:00:00+00', NULL, NULL, '2027-01-10 00:46:39.857821+00', 0, NULL, 'payments', '01a2fd0f-c3e4-772d-a5e3-0f13377f769b', '01a2fd0f-c40e-700e-a794-2a4b73844a29', '2027-01-10 00:46:38.606794+00', false, NULL, 11, NULL, NULL);
INSERT INTO public.enrollment_tokens (id, token_hash, prefix, name, labels, multiplex, created_by, created_at, expires_at, revoked_at, last_used_at, use_count, successor_id, fleet, parent_id, host_id, issued_at, own_fleet, renews_id, version, revoked_cause, held_at) VALUES ('01a2fd0f-c438-7502-9c77-e39e6d08c6f9', '0b48ced40518a6d6fde62a7908b96afc9208d91b1fdfa673ab26f501af71bf8e', 'myre_NMbXVQ', 'host credential myre_NMbXVQ', '{}', false, 'token:01a2fd0f-c3e4-772d-a5e3-0f13377f769b', '1970-01-01 00:00:00+00', NULL, NULL, '2027-01-10 00:46:40.147178+00', 0, NULL, 'payments', '01a2fd0f-c3e4-772d-a5e3-0f13377f769b', '01a2fd0f-c438-7cec-ba2c-3e4b2c1f2922', '2027-01-10 00:46:38.64855+00', false, NULL, 12, NULL, NULL);
INSERT INTO public.enrollment_tokens (id, token_hash, prefix, name, labels, multiplex, created_by, created_at, expires_at, revoked_at, last_used_at, use_count, successor_id, fleet, parent_id, host_id, issued_at, own_fleet, renews_id, version, revoked_cause, held_at) VALUES ('01a2fd0f-c36d-7207-91e5-cf665ad22abe', '024a95761347dcc52ab4b977e17a765528b272c08eb5058753c5b81a6ebea3f0', 'myre_EeYaLC', 'host credential myre_EeYaLC', '{}', false, 'token:01a2fd0f-c2c6-7a83-a292-375e90d1bfe3', '1970-01-01 00:00:00+00', NULL, NULL, '2027-01-10 00:46:40.323965+00', 0, NULL, NULL, '01a2fd0f-c2c6-7a83-a292-375e90d1bfe3', '01a2fd0f-c36d-7a95-be6c-606e45f93c5d', '2027-01-10 00:46:38.445356+00', false, NULL, 6, NULL, NULL);
INSERT INTO public.enrollment_tokens (id, token_hash, prefix, name, labels, multiplex, created_by, created_at, expires_at, revoked_at, last_used_at, use_count, successor_id, fleet, parent_id, host_id, issued_at, own_fleet, renews_id, version, revoked_cause, held_at) VALUES ('01a2fd0f-c34f-74a9-ad16-e9bfdd8ddd34', '5a82353c75c045b910fd8ab750097647a0a750fcc48e27ac2f5f1dfe62627079', 'myre_5BaS42', 'host credential myre_5BaS42', '{}', false, 'token:01a2fd0f-c2c6-7a83-a292-375e90d1bfe3', '1970-01-01 00:00:00+00', NULL, NULL, '2027-01-10 00:46:40.405841+00', 0, NULL, NULL, '01a2fd0f-c2c6-7a83-a292-375e90d1bfe3', '01a2fd0f-c34f-7ac1-a142-8b5c64567b6f', '2027-01-10 00:46:38.415827+00', false, NULL, 5, NULL, NULL);
INSERT INTO public.enrollment_tokens (id, token_hash, prefix, name, labels, multiplex, created_by, created_at, expires_at, revoked_at, last_used_at, use_count, successor_id, fleet, parent_id, host_id, issued_at, own_fleet, renews_id, version, revoked_cause, held_at) VALUES ('01a2fd0f-c38c-7a71-aef8-fe329d95a53c', 'aafc68aef0a9cea5baaa42996fa04e2805461d00c53165514b468f8cb588b955', 'myre_cEqoYW', 'host credential myre_cEqoYW', '{}', false, 'token:01a2fd0f-c2c6-7a83-a292-375e90d1bfe3', '1970-01-01 00:00:00+00', NULL, NULL, '2027-01-10 00:46:40.528336+00', 0, NULL, NULL, '01a2fd0f-c2c6-7a83-a292-375e90d1bfe3', '01a2fd0f-c38c-7c03-927f-523bcb001060', '2027-01-10 00:46:38.476176+00', false, NULL, 7, NULL, NULL);
INSERT INTO public.enrollment_tokens (id, token_hash, prefix, name, labels, multiplex, created_by, created_at, expires_at, revoked_at, last_used_at, use_count, successor_id, fleet, parent_id, host_id, issued_at, own_fleet, renews_id, version, revoked_cause, held_at) VALUES ('01a2fd0f-c30c-735a-8ab8-4ac4bb7ec571', '32365c348afb114862c8297ccaaeba6803a33bacdb627a639e0d25ecef3c3b67', 'myre_MUvKoi', 'host credential myre_MUvKoi', '{}', false, 'token:01a2fd0f-c2c6-7a83-a292-375e90d1bfe3', '1970-01-01 00:00:00+00', NULL, NULL, '2027-01-10 00:46:40.66828+00', 0, NULL, NULL, '01a2fd0f-c2c6-7a83-a292-375e90d1bfe3', '01a2fd0f-c30c-796d-9aa5-68ca72671261', '2027-01-10 00:46:38.348539+00', false, NULL, 3, NULL, NULL);
INSERT INTO public.enrollment_tokens (id, token_hash, prefix, name, labels, multiplex, created_by, created_at, expires_at, revoked_at, last_used_at, use_count, successor_id, fleet, parent_id, host_id, issued_at, own_fleet, renews_id, version, revoked_cause, held_at) VALUES ('01a2fd0f-c3cf-7705-b809-78a53fc0d7fd', 'fc273676abe1bbed776fbebe008cbceac065534cfcdf34d58425a874c33a4c3a', 'myre_fm4Go3', 'host credential myre_fm4Go3', '{}', false, 'token:01a2fd0f-c2c6-7a83-a292-375e90d1bfe3', '1970-01-01 00:00:00+00', NULL, NULL, '2027-01-10 00:46:40.800645+00', 0, NULL, NULL, '01a2fd0f-c2c6-7a83-a292-375e90d1bfe3', '01a2fd0f-c3cf-7004-b7a2-cd004138efc8', '2027-01-10 00:46:38.543618+00', false, NULL, 9, NULL, NULL);
INSERT INTO public.enrollment_tokens (id, token_hash, prefix, name, labels, multiplex, created_by, created_at, expires_at, revoked_at, last_used_at, use_count, successor_id, fleet, parent_id, host_id, issued_at, own_fleet, renews_id, version, revoked_cause, held_at) VALUES ('01a2fd0f-c2c6-7a83-a292-375e90d1bfe3', '58d8d1dabefdb3c369713a4ee6e7bb85b891cd58369a45cf38259ee2f77b3e79', 'myre_3VCteW', 'test', '{}', false, 'token:01a2fd0f-b72a-7af8-be90-4226aae7e25d', '2027-01-10 00:46:38.278189+00', NULL, NULL, '2027-01-10 00:48:42.208234+00', 2120, NULL, NULL, NULL, NULL, NULL, false, NULL, 2, NULL, NULL);
INSERT INTO public.enrollment_tokens (id, token_hash, prefix, name, labels, multiplex, created_by, created_at, expires_at, revoked_at, last_used_at, use_count, successor_id, fleet, parent_id, host_id, issued_at, own_fleet, renews_id, version, revoked_cause, held_at) VALUES ('01a2fd0f-c3e4-772d-a5e3-0f13377f769b', '1e4012608a71f83f751c1514b3efc64fd99e58237b395e73c82015c9e5bce364', 'myre_haYa4D', 'payments', '{}', false, 'token:01a2fd0f-b72a-7af8-be90-4226aae7e25d', '2027-01-10 00:46:38.564587+00', NULL, NULL, '2027-01-10 00:48:42.203862+00', 1194, NULL, 'payments', NULL, NULL, NULL, false, NULL, 10, NULL, NULL);

INSERT INTO public.enrollment_version (id, version) VALUES (true, 14);

INSERT INTO public.fleet_flow_series (step_seconds, fleet, at, weight, rates) VALUES (60, '*', '2027-01-10 00:46:00+00', 2, '\x0100020000000001000000000200000442c7e62c00010142c7e62c0000000000000000');
INSERT INTO public.fleet_flow_series (step_seconds, fleet, at, weight, rates) VALUES (60, 'qa', '2027-01-10 00:46:00+00', 2, '\x0100020000096f746c705f67727063000100046f746c7000000200000442c7e62c00010142c7e62c0000000000000000');
INSERT INTO public.fleet_flow_series (step_seconds, fleet, at, weight, rates) VALUES (60, '*', '2027-01-10 00:47:00+00', 6, '\x0100020000000001000000000200000c429b01c841b3cd5400010142c7f51c0000000000000000');
INSERT INTO public.fleet_flow_series (step_seconds, fleet, at, weight, rates) VALUES (60, 'qa', '2027-01-10 00:47:00+00', 6, '\x0100020000096f746c705f67727063000100046f746c7000000200000c429b01c841b3cd5400010142c7f51c0000000000000000');
INSERT INTO public.fleet_flow_series (step_seconds, fleet, at, weight, rates) VALUES (60, '*', '2027-01-10 00:48:00+00', 4, '\x0100020000000001000000000200000842c7fe8e00010142c7fe8e0000000000000000');
INSERT INTO public.fleet_flow_series (step_seconds, fleet, at, weight, rates) VALUES (60, 'qa', '2027-01-10 00:48:00+00', 4, '\x0100020000096f746c705f67727063000100046f746c7000000200000842c7fe8e00010142c7fe8e0000000000000000');
INSERT INTO public.fleet_flow_series (step_seconds, fleet, at, weight, rates) VALUES (900, '*', '2027-01-10 00:45:00+00', 12, '\x0100020000000001000000000200000c425da3d6423247b300010142c7f5c60000000000000000');
INSERT INTO public.fleet_flow_series (step_seconds, fleet, at, weight, rates) VALUES (900, 'qa', '2027-01-10 00:45:00+00', 12, '\x0100020000096f746c705f67727063000100046f746c7000000200000c425da3d6423247b300010142c7f5c60000000000000000');

INSERT INTO public.fleet_flows (fleet, at, agents_reporting, agents_dropping, rates, errors, top_agents, agents_queued) VALUES ('qa', '2027-01-10 00:48:37.69018+00', 1, 1, '\x0100020000096f746c705f67727063000100046f746c7000000200000842c8190a00010142c8190a0000000000000000', '\x01', '\x0101a2fd0fc375733f8591c5948c35905e', 0);

INSERT INTO public.fleet_histories (fleet, version, revision, state) VALUES ('offices', '6ca848ce-f6a3-4e2a-91a4-4a743609e269', '6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd', '{"revision":"6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd","position":8,"entries":[{"number":1,"revision":"fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360","label":"fa4e9e9","through":"44521f38108063b416f4827f82babb4c65a019dbce966e3606f5ec971989fb88","after":0,"position":1,"syncedAt":"2027-01-10T00:46:38.127966Z","commits":[{"sha":"fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360","subject":"","author":"","undone":false}],"commitCount":1,"kinds":["CONFIG"],"fixes":[],"added":[],"removed":[],"undoneBy":0,"state":"RUNNING","reason":{"code":"RUNNING","text":"the fleet runs it","outlook":"COMING","detailCode":"","revision":"","fleet":"","hosts":[],"details":[],"upstreamDetails":[],"facts":[],"partialUndos":[],"actions":[]},"ran":true,"rollouts":[]},{"number":2,"revision":"62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7","label":"62a4504","through":"6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd","after":6,"position":7,"syncedAt":"2027-01-10T00:47:15.145492Z","commits":[{"sha":"62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7","subject":"","author":"","undone":false}],"commitCount":1,"kinds":["CONFIG"],"fixes":[],"agent":"01a2fd0f-c3c3-7801-a8f0-a31f2c7eb1cc","added":["6ba004749643974ed740"],"removed":[],"undoneBy":0,"state":"WAITING","reason":{"code":"PROMOTION","text":"the change was undone in fleet lab","outlook":"BLOCKED","detailCode":"reverted","revision":"62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7","fleet":"lab","hosts":[],"details":[],"upstreamDetails":[],"facts":[],"partialUndos":[],"actions":[{"kind":"COMMIT","text":"commit an edit that undoes what changed in fleet offices with revision 62a4504; if it added masking, correct that masking instead of removing it","command":"","fleets":[],"fleet":"","revision":"62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7"},{"kind":"PROMOTE","text":"promote 62a4504 and all earlier commits to fleet offices, also those that failed or have not soaked","command":"myrctl fleet promote offices --revision 62a450403217 --reason REASON","fleets":["offices"],"fleet":"offices","revision":"62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7"}]},"ran":false,"rollouts":[]}],"completed":[{"kind":"CONFIG","entry":1},{"kind":"VERSION","entry":1},{"kind":"SUPERVISOR","entry":1},{"kind":"UPDATER","entry":1}],"running":1,"assigned":1,"knownGood":["1"],"brought":[]}');
INSERT INTO public.fleet_histories (fleet, version, revision, state) VALUES ('payments', 'bf4638d0-65e9-4a21-a60c-5fe980757707', '6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd', '{"revision":"6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd","position":8,"entries":[{"number":1,"revision":"fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360","label":"fa4e9e9","through":"6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd","after":0,"position":1,"syncedAt":"2027-01-10T00:46:38.127966Z","commits":[{"sha":"fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360","subject":"","author":"","undone":false}],"commitCount":1,"kinds":["CONFIG"],"fixes":[],"added":[],"removed":[],"undoneBy":0,"state":"RUNNING","reason":{"code":"RUNNING","text":"the fleet runs it","outlook":"COMING","detailCode":"","revision":"","fleet":"","hosts":[],"details":[],"upstreamDetails":[],"facts":[],"partialUndos":[],"actions":[]},"ran":true,"rollouts":[]}],"completed":[{"kind":"CONFIG","entry":1},{"kind":"VERSION","entry":1},{"kind":"SUPERVISOR","entry":1},{"kind":"UPDATER","entry":1}],"running":1,"assigned":1,"knownGood":["1"],"brought":[]}');
INSERT INTO public.fleet_histories (fleet, version, revision, state) VALUES ('warehouses', '3c5ad5d1-dcd5-459f-9c28-19a507d28775', '6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd', '{"revision":"6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd","position":8,"entries":[{"number":1,"revision":"fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360","label":"fa4e9e9","through":"62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7","after":0,"position":1,"syncedAt":"2027-01-10T00:46:38.127966Z","commits":[{"sha":"fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360","subject":"","author":"","undone":false}],"commitCount":1,"kinds":["CONFIG"],"fixes":[],"added":[],"removed":[],"undoneBy":0,"state":"RUNNING","reason":{"code":"RUNNING","text":"the fleet runs it","outlook":"COMING","detailCode":"","revision":"","fleet":"","hosts":[],"details":[],"upstreamDetails":[],"facts":[],"partialUndos":[],"actions":[]},"ran":true,"rollouts":[]},{"number":2,"revision":"6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd","label":"6403e58","through":"6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd","after":7,"position":8,"syncedAt":"2027-01-10T00:47:21.368839Z","commits":[{"sha":"6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd","subject":"","author":"","undone":false}],"commitCount":1,"kinds":["CONFIG"],"fixes":[],"agent":"01a2fd0f-c3eb-7bf5-93eb-dd7a6187faf8","added":["6ba0047496c3ea99f86b"],"removed":[],"undoneBy":0,"state":"WAITING","reason":{"code":"PROMOTION","text":"fleet qa has an open failure or finding, and nothing soaks there until that ends","outlook":"HELD","detailCode":"failing","revision":"6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd","fleet":"qa","hosts":["qa-1"],"details":[],"upstreamDetails":["otlp_grpc: 94 % of logs dropped; the fleet has no unchanged agent to compare with"],"facts":[],"partialUndos":[],"actions":[{"kind":"COMMIT","text":"commit an edit that undoes what changed in fleet warehouses with revision 6403e58; if it added masking, correct that masking instead of removing it","command":"","fleets":[],"fleet":"","revision":"6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd"},{"kind":"ACCEPT","text":"accept the failure in fleet qa as harmless","command":"myrctl fleet accept qa --failure 46793c72 --reason REASON","fleets":["qa","warehouses"],"fleet":"qa","revision":""},{"kind":"PROMOTE","text":"promote 6403e58 and all earlier commits to fleet warehouses, also those that failed or have not soaked","command":"myrctl fleet promote warehouses --revision 6403e58a5efb --reason REASON","fleets":["warehouses"],"fleet":"warehouses","revision":"6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd"}]},"ran":false,"rollouts":[]}],"completed":[{"kind":"CONFIG","entry":1},{"kind":"VERSION","entry":1},{"kind":"SUPERVISOR","entry":1},{"kind":"UPDATER","entry":1}],"running":1,"assigned":1,"knownGood":["1"],"brought":[]}');
INSERT INTO public.fleet_histories (fleet, version, revision, state) VALUES ('retail', 'e1f29ab8-a169-4ce2-9ee4-0f63af9d4808', '6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd', '{"revision":"6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd","position":8,"entries":[{"number":1,"revision":"fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360","label":"fa4e9e9","through":"93a3d634f35c5fcce0afbb5894b37d3d3164786d4ba9676c00384a0e470c2681","after":0,"position":1,"syncedAt":"2027-01-10T00:46:38.127966Z","commits":[{"sha":"fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360","subject":"","author":"","undone":false}],"commitCount":1,"kinds":["CONFIG"],"fixes":[],"added":[],"removed":[],"undoneBy":0,"state":"RUNNING","reason":{"code":"RUNNING","text":"the fleet runs it","outlook":"COMING","detailCode":"","revision":"","fleet":"","hosts":[],"details":[],"upstreamDetails":[],"facts":[],"partialUndos":[],"actions":[]},"ran":true,"rollouts":["01a2fd10-2bea-7bdf-a7e6-fb0050fc3d3f"]},{"number":2,"revision":"2b767eee71edde7c25c60ef94027071943f6170cf1153346c7a29c3a746458fa","label":"2b767ee","through":"2b767eee71edde7c25c60ef94027071943f6170cf1153346c7a29c3a746458fa","after":3,"position":4,"syncedAt":"2027-01-10T00:47:04.678436Z","commits":[{"sha":"2b767eee71edde7c25c60ef94027071943f6170cf1153346c7a29c3a746458fa","subject":"","author":"","undone":false}],"commitCount":1,"kinds":["CONFIG"],"fixes":[],"added":[],"removed":[],"undoneBy":0,"state":"WAITING","reason":{"code":"PROMOTION","text":"it is blocked by revision 72f242562b75, which is soaking in fleet staging","outlook":"COMING","detailCode":"soaking","revision":"72f242562b7553998d215d8736b99107f39bb8bcfa90de326977f78ead667251","fleet":"staging","hosts":[],"until":"2027-01-10T01:07:12Z","details":["the revert does not wait for that: until then the fleet follows an earlier revision, without the reverted commit"],"upstreamDetails":["it has no selfTelemetry, so only its health is checked","the revert does not wait for that: until then the fleet follows an earlier revision, without the reverted commit"],"facts":[],"partialUndos":[],"actions":[{"kind":"PROMOTE","text":"promote 44521f3 and all earlier commits to fleet retail, also those that failed or have not soaked","command":"myrctl fleet promote retail --revision 44521f381080 --reason REASON","fleets":["retail"],"fleet":"retail","revision":"44521f38108063b416f4827f82babb4c65a019dbce966e3606f5ec971989fb88"}]},"ran":true,"rollouts":[]},{"number":3,"revision":"72f242562b7553998d215d8736b99107f39bb8bcfa90de326977f78ead667251","label":"72f2425","through":"72f242562b7553998d215d8736b99107f39bb8bcfa90de326977f78ead667251","after":4,"position":5,"syncedAt":"2027-01-10T00:47:08.848187Z","commits":[{"sha":"72f242562b7553998d215d8736b99107f39bb8bcfa90de326977f78ead667251","subject":"","author":"","undone":false}],"commitCount":1,"kinds":["CONFIG"],"fixes":[],"agent":"01a2fd0f-c3ac-7591-b528-726d29be2c7a","added":["6ba004749616dc368a89"],"removed":[],"undoneBy":0,"state":"WAITING","reason":{"code":"PROMOTION","text":"it is blocked by revision 72f242562b75, which is soaking in fleet staging","outlook":"COMING","detailCode":"soaking","revision":"72f242562b7553998d215d8736b99107f39bb8bcfa90de326977f78ead667251","fleet":"staging","hosts":[],"until":"2027-01-10T01:07:12Z","details":["the revert does not wait for that: until then the fleet follows an earlier revision, without the reverted commit"],"upstreamDetails":["it has no selfTelemetry, so only its health is checked","the revert does not wait for that: until then the fleet follows an earlier revision, without the reverted commit"],"facts":[],"partialUndos":[],"actions":[{"kind":"PROMOTE","text":"promote 44521f3 and all earlier commits to fleet retail, also those that failed or have not soaked","command":"myrctl fleet promote retail --revision 44521f381080 --reason REASON","fleets":["retail"],"fleet":"retail","revision":"44521f38108063b416f4827f82babb4c65a019dbce966e3606f5ec971989fb88"}]},"ran":false,"rollouts":[]},{"number":4,"revision":"44521f38108063b416f4827f82babb4c65a019dbce966e3606f5ec971989fb88","label":"44521f3","through":"6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd","after":5,"position":6,"syncedAt":"2027-01-10T00:47:11.998497Z","commits":[{"sha":"44521f38108063b416f4827f82babb4c65a019dbce966e3606f5ec971989fb88","subject":"","author":"","undone":false}],"commitCount":1,"kinds":["CONFIG"],"fixes":[],"agent":"01a2fd0f-c3ac-7591-b528-726d29be2c7a","added":["3e36c4494979bb261e57"],"removed":[],"undoneBy":0,"state":"WAITING","reason":{"code":"PROMOTION","text":"it is blocked by revision 72f242562b75, which is soaking in fleet staging","outlook":"COMING","detailCode":"soaking","revision":"72f242562b7553998d215d8736b99107f39bb8bcfa90de326977f78ead667251","fleet":"staging","hosts":[],"until":"2027-01-10T01:07:12Z","details":["the revert does not wait for that: until then the fleet follows an earlier revision, without the reverted commit"],"upstreamDetails":["it has no selfTelemetry, so only its health is checked","the revert does not wait for that: until then the fleet follows an earlier revision, without the reverted commit"],"facts":[],"partialUndos":[],"actions":[{"kind":"PROMOTE","text":"promote 44521f3 and all earlier commits to fleet retail, also those that failed or have not soaked","command":"myrctl fleet promote retail --revision 44521f381080 --reason REASON","fleets":["retail"],"fleet":"retail","revision":"44521f38108063b416f4827f82babb4c65a019dbce966e3606f5ec971989fb88"}]},"ran":false,"rollouts":[]}],"completed":[{"kind":"CONFIG","entry":1,"rollout":"01a2fd10-471b-7ab1-b517-b83aef85ce44"},{"kind":"VERSION","entry":1},{"kind":"SUPERVISOR","entry":1},{"kind":"UPDATER","entry":1}],"running":1,"assigned":1,"knownGood":["1","2"],"brought":[]}');
INSERT INTO public.fleet_histories (fleet, version, revision, state) VALUES ('qa', 'fad56fb8-cf9b-4991-aadc-2876466c3912', '6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd', '{"revision":"6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd","position":8,"entries":[{"number":1,"revision":"fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360","label":"fa4e9e9","through":"62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7","after":0,"position":1,"syncedAt":"2027-01-10T00:46:38.127966Z","commits":[{"sha":"fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360","subject":"","author":"","undone":false}],"commitCount":1,"kinds":["CONFIG"],"fixes":[],"added":[],"removed":[],"undoneBy":0,"state":"REPLACED","reason":{"code":"LATER_COMMIT","text":"the fleet has moved on to 6403e58","outlook":"NEVER","detailCode":"","revision":"6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd","fleet":"","hosts":[],"details":[],"upstreamDetails":[],"facts":[],"partialUndos":[],"actions":[]},"ran":true,"rollouts":["01a2fd10-6c40-7d9c-b4bf-9a09e36b8935"]},{"number":2,"revision":"6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd","label":"6403e58","through":"6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd","after":7,"position":8,"syncedAt":"2027-01-10T00:47:21.368839Z","commits":[{"sha":"6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd","subject":"","author":"","undone":false}],"commitCount":1,"kinds":["CONFIG"],"fixes":[],"added":[],"removed":[],"undoneBy":0,"state":"RUNNING","reason":{"code":"REGRESSION","text":"a regression is unresolved since 6403e58","outlook":"COMING","detailCode":"","revision":"6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd","fleet":"","hosts":["qa-1"],"rollout":"01a2fd10-6c40-7d9c-b4bf-9a09e36b8935","details":["otlp_grpc: 94 % of logs dropped; the fleet has no unchanged agent to compare with","it waits for the data flow of qa-1 to be as before the change"],"upstreamDetails":[],"facts":["CONFIGURATION","RETRYABLE_EXPORT"],"fault":{"error":"otlp_grpc: 94 % of logs dropped; the fleet has no unchanged agent to compare with","hosts":["qa-1"],"hostCount":1,"evidence":"NONE"},"partialUndos":[],"actions":[{"kind":"REVERT","text":"revert fleet qa to its last revision without a failure","command":"myrctl fleet revert qa --to 62a450403217 --reason REASON","fleets":["qa"],"fleet":"qa","revision":"62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7"},{"kind":"ACCEPT","text":"accept the failure in fleet qa as harmless","command":"myrctl fleet accept qa --failure 46793c72 --reason REASON","fleets":["qa","warehouses"],"fleet":"qa","revision":""}]},"ran":true,"failure":{"code":"REGRESSION","text":"a regression is unresolved since 6403e58","outlook":"COMING","detailCode":"","revision":"6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd","fleet":"","hosts":["qa-1"],"rollout":"01a2fd10-6c40-7d9c-b4bf-9a09e36b8935","details":["otlp_grpc: 94 % of logs dropped; the fleet has no unchanged agent to compare with","it waits for the data flow of qa-1 to be as before the change"],"upstreamDetails":[],"facts":["CONFIGURATION","RETRYABLE_EXPORT"],"fault":{"error":"otlp_grpc: 94 % of logs dropped; the fleet has no unchanged agent to compare with","hosts":["qa-1"],"hostCount":1,"evidence":"NONE"},"partialUndos":[],"actions":[{"kind":"REVERT","text":"revert fleet qa to its last revision without a failure","command":"myrctl fleet revert qa --to 62a450403217 --reason REASON","fleets":["qa"],"fleet":"qa","revision":"62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7"},{"kind":"ACCEPT","text":"accept the failure in fleet qa as harmless","command":"myrctl fleet accept qa --failure 46793c72 --reason REASON","fleets":["qa","warehouses"],"fleet":"qa","revision":""}]},"rollouts":["01a2fd10-6c40-7d9c-b4bf-9a09e36b8935"]}],"completed":[{"kind":"CONFIG","entry":2,"rollout":"01a2fd10-6c40-7d9c-b4bf-9a09e36b8935"},{"kind":"VERSION","entry":2},{"kind":"SUPERVISOR","entry":2},{"kind":"UPDATER","entry":2}],"running":2,"assigned":2,"knownGood":["1"],"brought":[{"rollout":"01a2fd10-6c40-7d9c-b4bf-9a09e36b8935","commits":[]}]}');
INSERT INTO public.fleet_histories (fleet, version, revision, state) VALUES ('production', '98145a13-53bb-4056-9116-48995a9e76ad', '6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd', '{"revision":"6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd","position":8,"entries":[{"number":1,"revision":"fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360","label":"fa4e9e9","through":"fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360","after":0,"position":1,"syncedAt":"2027-01-10T00:46:38.127966Z","commits":[{"sha":"fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360","subject":"","author":"","undone":false}],"commitCount":1,"kinds":["CONFIG"],"fixes":[],"added":[],"removed":[],"undoneBy":0,"state":"REPLACED","reason":{"code":"LATER_COMMIT","text":"the fleet has moved on to 93a3d63","outlook":"NEVER","detailCode":"","revision":"93a3d634f35c5fcce0afbb5894b37d3d3164786d4ba9676c00384a0e470c2681","fleet":"","hosts":[],"details":[],"upstreamDetails":[],"facts":[],"partialUndos":[],"actions":[]},"ran":true,"rollouts":["01a2fd10-2b8a-7004-aba3-0606d5c508d0"]},{"number":2,"revision":"93a3d634f35c5fcce0afbb5894b37d3d3164786d4ba9676c00384a0e470c2681","label":"93a3d63","through":"2b767eee71edde7c25c60ef94027071943f6170cf1153346c7a29c3a746458fa","after":1,"position":3,"syncedAt":"2027-01-10T00:47:02.503878Z","commits":[{"sha":"93a3d634f35c5fcce0afbb5894b37d3d3164786d4ba9676c00384a0e470c2681","subject":"","author":"","undone":false}],"commitCount":1,"kinds":["CONFIG"],"fixes":[],"added":[],"removed":[],"undoneBy":0,"state":"RUNNING","reason":{"code":"RUNNING","text":"the fleet runs it","outlook":"COMING","detailCode":"","revision":"","fleet":"","hosts":[],"details":[],"upstreamDetails":[],"facts":[],"partialUndos":[],"actions":[]},"ran":true,"rollouts":["01a2fd10-2b8a-7004-aba3-0606d5c508d0"]},{"number":3,"revision":"72f242562b7553998d215d8736b99107f39bb8bcfa90de326977f78ead667251","label":"72f2425","through":"6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd","after":4,"position":5,"syncedAt":"2027-01-10T00:47:08.848187Z","commits":[{"sha":"72f242562b7553998d215d8736b99107f39bb8bcfa90de326977f78ead667251","subject":"","author":"","undone":false}],"commitCount":1,"kinds":["CONFIG"],"fixes":[],"agent":"01a2fd0f-c395-7972-803d-07100eef60e8","added":["6ba004749616dc368a89"],"removed":[],"undoneBy":0,"state":"WAITING","reason":{"code":"PROMOTION","text":"it is soaking in fleet staging","outlook":"COMING","detailCode":"soaking","revision":"72f242562b7553998d215d8736b99107f39bb8bcfa90de326977f78ead667251","fleet":"staging","hosts":[],"until":"2027-01-10T01:07:12Z","details":[],"upstreamDetails":["it has no selfTelemetry, so only its health is checked"],"facts":[],"partialUndos":[],"actions":[{"kind":"PROMOTE","text":"promote 72f2425 and all earlier commits to fleet production, also those that failed or have not soaked","command":"myrctl fleet promote production --revision 72f242562b75 --reason REASON","fleets":["production"],"fleet":"production","revision":"72f242562b7553998d215d8736b99107f39bb8bcfa90de326977f78ead667251"}]},"ran":false,"rollouts":[]}],"completed":[{"kind":"CONFIG","entry":2,"rollout":"01a2fd10-2b8a-7004-aba3-0606d5c508d0"},{"kind":"VERSION","entry":2},{"kind":"SUPERVISOR","entry":2},{"kind":"UPDATER","entry":2}],"running":2,"assigned":2,"knownGood":["1","2"],"brought":[]}');
INSERT INTO public.fleet_histories (fleet, version, revision, state) VALUES ('staging', '69e0acc6-8fc5-4ffe-bddc-fdff5247217d', '6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd', '{"revision":"6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd","position":8,"entries":[{"number":1,"revision":"fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360","label":"fa4e9e9","through":"fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360","after":0,"position":1,"syncedAt":"2027-01-10T00:46:38.127966Z","commits":[{"sha":"fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360","subject":"","author":"","undone":false}],"commitCount":1,"kinds":["CONFIG"],"fixes":[],"added":[],"removed":[],"undoneBy":0,"state":"REPLACED","reason":{"code":"LATER_COMMIT","text":"the fleet has moved on to 72f2425","outlook":"NEVER","detailCode":"","revision":"72f242562b7553998d215d8736b99107f39bb8bcfa90de326977f78ead667251","fleet":"","hosts":[],"details":[],"upstreamDetails":[],"facts":[],"partialUndos":[],"actions":[]},"ran":true,"rollouts":["01a2fd10-2331-7d9d-b7a8-91e9f4265068"]},{"number":2,"revision":"93a3d634f35c5fcce0afbb5894b37d3d3164786d4ba9676c00384a0e470c2681","label":"93a3d63","through":"2b767eee71edde7c25c60ef94027071943f6170cf1153346c7a29c3a746458fa","after":1,"position":3,"syncedAt":"2027-01-10T00:47:02.503878Z","commits":[{"sha":"93a3d634f35c5fcce0afbb5894b37d3d3164786d4ba9676c00384a0e470c2681","subject":"","author":"","undone":false}],"commitCount":1,"kinds":["CONFIG"],"fixes":[],"added":[],"removed":[],"undoneBy":0,"state":"REPLACED","reason":{"code":"LATER_COMMIT","text":"the fleet has moved on to 72f2425","outlook":"NEVER","detailCode":"","revision":"72f242562b7553998d215d8736b99107f39bb8bcfa90de326977f78ead667251","fleet":"","hosts":[],"details":[],"upstreamDetails":[],"facts":[],"partialUndos":[],"actions":[]},"ran":true,"rollouts":["01a2fd10-2331-7d9d-b7a8-91e9f4265068"]},{"number":3,"revision":"72f242562b7553998d215d8736b99107f39bb8bcfa90de326977f78ead667251","label":"72f2425","through":"6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd","after":4,"position":5,"syncedAt":"2027-01-10T00:47:08.848187Z","commits":[{"sha":"72f242562b7553998d215d8736b99107f39bb8bcfa90de326977f78ead667251","subject":"","author":"","undone":false}],"commitCount":1,"kinds":["CONFIG"],"fixes":[],"added":[],"removed":[],"undoneBy":0,"state":"RUNNING","reason":{"code":"RUNNING","text":"the fleet runs it","outlook":"COMING","detailCode":"","revision":"","fleet":"","hosts":[],"details":[],"upstreamDetails":[],"facts":[],"partialUndos":[],"actions":[]},"ran":true,"rollouts":["01a2fd10-3b11-7e07-a123-8a83c88eb4ca"]}],"completed":[{"kind":"CONFIG","entry":3,"rollout":"01a2fd10-3b11-7e07-a123-8a83c88eb4ca"},{"kind":"VERSION","entry":3},{"kind":"SUPERVISOR","entry":3},{"kind":"UPDATER","entry":3}],"running":3,"assigned":3,"knownGood":["1","2","3"],"brought":[]}');
INSERT INTO public.fleet_histories (fleet, version, revision, state) VALUES ('lab', '7c33ecf8-319e-4dc3-9123-7b92f02e907c', '6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd', '{"revision":"6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd","position":8,"entries":[{"number":1,"revision":"fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360","label":"fa4e9e9","through":"44521f38108063b416f4827f82babb4c65a019dbce966e3606f5ec971989fb88","after":0,"position":1,"syncedAt":"2027-01-10T00:46:38.127966Z","commits":[{"sha":"fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360","subject":"","author":"","undone":false}],"commitCount":1,"kinds":["CONFIG"],"fixes":[],"added":[],"removed":[],"undoneBy":0,"state":"RUNNING","reason":{"code":"RUNNING","text":"the fleet runs it","outlook":"COMING","detailCode":"","revision":"","fleet":"","hosts":[],"details":[],"upstreamDetails":[],"facts":[],"partialUndos":[],"actions":[]},"ran":true,"rollouts":["01a2fd10-5426-7797-abab-cb1012f97404"]},{"number":2,"revision":"62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7","label":"62a4504","through":"6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd","after":6,"position":7,"syncedAt":"2027-01-10T00:47:15.145492Z","commits":[{"sha":"62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7","subject":"","author":"","undone":false}],"commitCount":1,"kinds":["CONFIG"],"fixes":[],"added":[],"removed":[],"undoneBy":0,"state":"STOPPED","reason":{"code":"REVERTED","text":"an operator undid the change, and Git still has the change","outlook":"BLOCKED","detailCode":"","revision":"62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7","fleet":"","hosts":[],"details":["reason of the revert: test"],"upstreamDetails":[],"facts":[],"partialUndos":[],"actions":[{"kind":"COMMIT","text":"commit an edit that undoes what changed in fleet lab with revision 62a4504; if it added masking, correct that masking instead of removing it","command":"","fleets":[],"fleet":"","revision":"62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7"},{"kind":"UNPIN","text":"let fleet lab follow Git again, including the undone change","command":"myrctl fleet unpin lab --reason REASON","fleets":["lab"],"fleet":"lab","revision":""}]},"ran":true,"rollouts":["01a2fd10-5426-7797-abab-cb1012f97404"]}],"completed":[{"kind":"CONFIG","entry":1,"rollout":"01a2fd10-5f17-7255-9e89-a3b34e788fb4"},{"kind":"VERSION","entry":2},{"kind":"SUPERVISOR","entry":2},{"kind":"UPDATER","entry":2}],"running":1,"assigned":1,"knownGood":["1"],"brought":[]}');

INSERT INTO public.fleet_marks (fleet, "position", rollout_id, ended_at, mark) VALUES ('qa', 0, '01a2fd10-6c40-7d9c-b4bf-9a09e36b8935', NULL, '{"id": "46793c72", "kind": "REGRESSION", "text": "otlp_grpc: 94 % of logs dropped; the fleet has no unchanged agent to compare with", "check": "exports_fail:exporter:otlp_grpc:logs", "hosts": ["qa-1"], "agents": ["01a2fd0f-c375-733f-8591-c5948c35905e"], "earlier": ["62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7"], "finding": "{\"severity\":\"regression\",\"code\":\"exports_fail\",\"kind\":\"exporter\",\"hosts\":[\"qa-1\"],\"affected\":[\"01a2fd0f-c375-733f-8591-c5948c35905e\"],\"wave\":0,\"measurement\":{\"changedAt\":\"2027-01-10T00:47:23.096672Z\",\"unit\":\"percent\",\"after\":93.78216523557964,\"factor\":1.0,\"before\":0.0,\"series\":[]},\"agents\":1,\"component\":\"otlp_grpc\",\"detail\":\"\",\"text\":\"otlp_grpc: 94 % of logs dropped; the fleet has no unchanged agent to compare with\",\"signal\":\"logs\",\"since\":\"2027-01-10T00:47:39.655Z\"}", "foundAt": "2027-01-10T00:48:07.524435345Z", "revision": "6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd", "waitsFor": "the data flow of qa-1 to be as before the change", "ofRestart": false, "rolledOutAt": "2027-01-10T00:47:21.823920Z", "ofConfiguration": true}');

INSERT INTO public.fleet_pins (fleet, id, state, revision, reverted_revision, git_range, requested_by, reason, expedited, requested_at, checked_revision, remaining, pinned_since, updated_at, declared_as, reverted_declared_as, released_by) VALUES ('lab', '01a2fd10-5f17-7255-9e89-a3b34e788fb4', 'active', '44521f38108063b416f4827f82babb4c65a019dbce966e3606f5ec971989fb88', '62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7', '', 'token:01a2fd0f-b72a-7af8-be90-4226aae7e25d', 'test', false, '2027-01-10 00:47:18.29551+00', '6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd', '["processors::batch::send_batch_size"]', '2027-01-10 00:47:18.29551+00', '2027-01-10 00:47:21.610442+00', 'lab', 'lab', NULL);

INSERT INTO public.fleet_promotions (fleet, promoted, kept, brought, state, hotfixes, details) VALUES ('warehouses', '{"revision": "62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7", "declaredAs": "warehouses", "distribution": "otelcol-contrib"}', '{62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7,6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd}', '{fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360}', '{"soak": "PT20M", "steps": [{"own": {"hashes": "1 2", "versions": {}}, "needs": [], "number": 0, "seenAt": "2027-01-10T00:46:38.697608628Z", "source": {"revision": "fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360", "declaredAs": "warehouses", "distribution": "otelcol-contrib"}, "trials": {}, "passage": "RAN", "replaced": false, "promotedAt": "2027-01-10T00:46:38.697608628Z"}, {"own": {"hashes": "0 0", "versions": {}}, "needs": [], "number": 1, "seenAt": "2027-01-10T00:47:02.897816769Z", "source": {"revision": "93a3d634f35c5fcce0afbb5894b37d3d3164786d4ba9676c00384a0e470c2681", "declaredAs": "warehouses", "distribution": "otelcol-contrib"}, "trials": {}, "passage": "RAN", "replaced": false, "promotedAt": "2027-01-10T00:47:02.897816769Z"}, {"own": {"hashes": "0 0", "versions": {}}, "needs": [], "number": 2, "seenAt": "2027-01-10T00:47:04.978037178Z", "source": {"revision": "2b767eee71edde7c25c60ef94027071943f6170cf1153346c7a29c3a746458fa", "declaredAs": "warehouses", "distribution": "otelcol-contrib"}, "trials": {}, "passage": "RAN", "replaced": false, "promotedAt": "2027-01-10T00:47:04.978037178Z"}, {"own": {"hashes": "0 0", "versions": {}}, "needs": [], "number": 3, "seenAt": "2027-01-10T00:47:09.032956925Z", "source": {"revision": "72f242562b7553998d215d8736b99107f39bb8bcfa90de326977f78ead667251", "declaredAs": "warehouses", "distribution": "otelcol-contrib"}, "trials": {}, "passage": "RAN", "replaced": false, "promotedAt": "2027-01-10T00:47:09.032956925Z"}, {"own": {"hashes": "0 0", "versions": {}}, "needs": [], "number": 4, "seenAt": "2027-01-10T00:47:12.128783966Z", "source": {"revision": "44521f38108063b416f4827f82babb4c65a019dbce966e3606f5ec971989fb88", "declaredAs": "warehouses", "distribution": "otelcol-contrib"}, "trials": {}, "passage": "RAN", "replaced": false, "promotedAt": "2027-01-10T00:47:12.128783966Z"}, {"own": {"hashes": "0 0", "versions": {}}, "needs": [], "number": 5, "seenAt": "2027-01-10T00:47:15.434039333Z", "source": {"revision": "62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7", "declaredAs": "warehouses", "distribution": "otelcol-contrib"}, "trials": {}, "passage": "RAN", "replaced": false, "promotedAt": "2027-01-10T00:47:15.434039333Z"}, {"own": {"hashes": "-2kx87e40rncq -1r0tns0fsocmd 11l108jmgpw5i -6dz4hdm15d86 1ibjawidydw6k", "versions": {}}, "needs": ["qa"], "number": 6, "seenAt": "2027-01-10T00:47:21.545758549Z", "source": {"revision": "6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd", "declaredAs": "warehouses", "distribution": "otelcol-contrib"}, "trials": {"qa": {"state": "FAILED", "change": {"hashes": "-2kx87e40rncq -1r0tns0fsocmd 11l108jmgpw5i -6dz4hdm15d86 1ibjawidydw6k", "versions": {}}, "soaked": "PT0S", "cutShort": [], "versions": {}, "startedLate": false}}, "passage": "PENDING", "replaced": false}], "fleets": ["qa"], "brought": ["fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360"], "evaluated": true, "conditions": {"qa": {"stop": "NONE", "detail": "otlp_grpc: 94 % of logs dropped; the fleet has no unchanged agent to compare with", "health": "FAILING"}}, "observedAt": "2027-01-10T00:48:10.999039262Z"}', '{}', '{"notes": {"6 6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd qa": {"fixed": false, "failure": {"detail": "otlp_grpc: 94 % of logs dropped; the fleet has no unchanged agent to compare with", "revision": "6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd"}, "separate": false, "ofRestart": false}}, "stages": [{"state": "PROMOTED", "waits": [], "remarks": [], "remedies": [], "revision": "fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360", "promotedAt": "2027-01-10T00:46:38.697608628Z", "changesFleet": true}, {"state": "PROMOTED", "waits": [], "remarks": [], "remedies": [], "revision": "93a3d634f35c5fcce0afbb5894b37d3d3164786d4ba9676c00384a0e470c2681", "promotedAt": "2027-01-10T00:47:02.897816769Z", "changesFleet": false}, {"state": "PROMOTED", "waits": [], "remarks": [], "remedies": [], "revision": "2b767eee71edde7c25c60ef94027071943f6170cf1153346c7a29c3a746458fa", "promotedAt": "2027-01-10T00:47:04.978037178Z", "changesFleet": false}, {"state": "PROMOTED", "waits": [], "remarks": [], "remedies": [], "revision": "72f242562b7553998d215d8736b99107f39bb8bcfa90de326977f78ead667251", "promotedAt": "2027-01-10T00:47:09.032956925Z", "changesFleet": false}, {"state": "PROMOTED", "waits": [], "remarks": [], "remedies": [], "revision": "44521f38108063b416f4827f82babb4c65a019dbce966e3606f5ec971989fb88", "promotedAt": "2027-01-10T00:47:12.128783966Z", "changesFleet": false}, {"state": "PROMOTED", "waits": [], "remarks": [], "remedies": [], "revision": "62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7", "promotedAt": "2027-01-10T00:47:15.434039333Z", "changesFleet": false}, {"state": "HELD", "waits": [{"hosts": ["qa-1"], "detail": "otlp_grpc: 94 % of logs dropped; the fleet has no unchanged agent to compare with", "reason": "FAILING", "commands": [], "revision": "6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd", "upstream": "qa", "qualifier": "NONE"}], "remarks": [], "remedies": [{"kind": "UNDO", "fleet": "warehouses", "revision": "6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd"}, {"kind": "ACCEPT", "fleet": "qa", "revision": "6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd"}, {"kind": "PROMOTE", "fleet": "warehouses", "revision": "6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd"}], "revision": "6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd", "changesFleet": true}], "masking": {"0 fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360": {"editsReceiver": true}}, "partial": {}, "retained": {}, "stagesOf": "6 6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd 2027-01-10T00:48:10.999039262Z 1 0", "conditions": {"qa": {"hosts": ["qa-1"], "detail": "otlp_grpc: 94 % of logs dropped; the fleet has no unchanged agent to compare with", "outage": false, "commands": [], "revertedAt": ""}}}');
INSERT INTO public.fleet_promotions (fleet, promoted, kept, brought, state, hotfixes, details) VALUES ('retail', '{"revision": "93a3d634f35c5fcce0afbb5894b37d3d3164786d4ba9676c00384a0e470c2681", "declaredAs": "retail", "distribution": "otelcol-contrib"}', '{93a3d634f35c5fcce0afbb5894b37d3d3164786d4ba9676c00384a0e470c2681,2b767eee71edde7c25c60ef94027071943f6170cf1153346c7a29c3a746458fa,72f242562b7553998d215d8736b99107f39bb8bcfa90de326977f78ead667251,44521f38108063b416f4827f82babb4c65a019dbce966e3606f5ec971989fb88,62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7,6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd}', '{2b767eee71edde7c25c60ef94027071943f6170cf1153346c7a29c3a746458fa}', '{"soak": "PT20M", "steps": [{"own": {"hashes": "1 2", "versions": {}}, "needs": [], "number": 0, "seenAt": "2027-01-10T00:46:38.651632278Z", "source": {"revision": "fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360", "declaredAs": "retail", "distribution": "otelcol-contrib"}, "trials": {}, "passage": "RAN", "replaced": false, "promotedAt": "2027-01-10T00:46:38.651632278Z"}, {"own": {"hashes": "0 0", "versions": {}}, "needs": [], "number": 1, "seenAt": "2027-01-10T00:47:02.881217232Z", "source": {"revision": "93a3d634f35c5fcce0afbb5894b37d3d3164786d4ba9676c00384a0e470c2681", "declaredAs": "retail", "distribution": "otelcol-contrib"}, "trials": {"staging": {"state": "SOAKING", "change": {"hashes": "-9w17h746sqps -1wjhwppy25hzn -1qmngaby4zy7y 1kuk6dvjr3e7u j9zm4914tssc", "versions": {}}, "soaked": "PT1M33.114670178S", "cutShort": [], "versions": {}, "startedLate": false}}, "passage": "RAN", "replaced": false, "promotedAt": "2027-01-10T00:47:02.881217232Z"}, {"own": {"hashes": "e3qj6mz7a7g6 s3sncq7p94hg -1qmngaby4zy7y -1blzk4fi7f0xq klxu1jep6fwu", "versions": {}}, "needs": [], "number": 2, "seenAt": "2027-01-10T00:47:04.939397026Z", "source": {"revision": "2b767eee71edde7c25c60ef94027071943f6170cf1153346c7a29c3a746458fa", "declaredAs": "retail", "distribution": "otelcol-contrib"}, "trials": {}, "passage": "PENDING", "replaced": true}, {"own": {"hashes": "11ddz0x0hl2hm 1h2xwioaqh51m 11l108jmgpw5i -lxx6axfvec1t -10lo8lvit2zaq", "versions": {}}, "needs": ["staging"], "number": 3, "seenAt": "2027-01-10T00:47:09.009589683Z", "source": {"revision": "72f242562b7553998d215d8736b99107f39bb8bcfa90de326977f78ead667251", "declaredAs": "retail", "distribution": "otelcol-contrib"}, "trials": {"staging": {"state": "SOAKING", "change": {"hashes": "11ddz0x0hl2hm 1h2xwioaqh51m 11l108jmgpw5i -lxx6axfvec1t -10lo8lvit2zaq", "versions": {}}, "soaked": "PT1M25.946376676S", "cutShort": [], "versions": {}, "startedLate": false}}, "passage": "PENDING", "replaced": true}, {"own": {"hashes": "s3sncq7p94hg e3qj6mz7a7g6 -1qmngaby4zy7y klxu1jep6fwu -1blzk4fi7f0xq", "versions": {}}, "needs": [], "number": 4, "seenAt": "2027-01-10T00:47:12.107690528Z", "source": {"revision": "44521f38108063b416f4827f82babb4c65a019dbce966e3606f5ec971989fb88", "declaredAs": "retail", "distribution": "otelcol-contrib"}, "trials": {}, "passage": "PENDING", "replaced": false}, {"own": {"hashes": "0 0", "versions": {}}, "needs": [], "number": 5, "seenAt": "2027-01-10T00:47:15.405214954Z", "source": {"revision": "62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7", "declaredAs": "retail", "distribution": "otelcol-contrib"}, "trials": {}, "passage": "PENDING", "replaced": false}, {"own": {"hashes": "0 0", "versions": {}}, "needs": [], "number": 6, "seenAt": "2027-01-10T00:47:21.529188381Z", "source": {"revision": "6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd", "declaredAs": "retail", "distribution": "otelcol-contrib"}, "trials": {}, "passage": "PENDING", "replaced": false}], "fleets": ["staging"], "brought": ["2b767eee71edde7c25c60ef94027071943f6170cf1153346c7a29c3a746458fa"], "evaluated": true, "conditions": {"staging": {"stop": "NONE", "detail": "it has no selfTelemetry, so only its health is checked", "health": "CLEAN"}}, "observedAt": "2027-01-10T00:48:38.054067204Z"}', '{}', '{"notes": {"1 93a3d634f35c5fcce0afbb5894b37d3d3164786d4ba9676c00384a0e470c2681 staging": {"fixed": false, "separate": true, "ofRestart": false}}, "stages": [{"state": "PROMOTED", "waits": [], "remarks": [], "remedies": [], "revision": "fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360", "promotedAt": "2027-01-10T00:46:38.651632278Z", "changesFleet": true}, {"state": "PROMOTED", "waits": [], "remarks": [], "remedies": [], "revision": "93a3d634f35c5fcce0afbb5894b37d3d3164786d4ba9676c00384a0e470c2681", "promotedAt": "2027-01-10T00:47:02.881217232Z", "changesFleet": false}, {"state": "REPLACED", "waits": [], "remarks": [], "remedies": [], "revision": "2b767eee71edde7c25c60ef94027071943f6170cf1153346c7a29c3a746458fa", "changesFleet": true}, {"state": "REPLACED", "waits": [], "remarks": [], "goesWith": "44521f38108063b416f4827f82babb4c65a019dbce966e3606f5ec971989fb88", "remedies": [{"kind": "PROMOTE", "fleet": "retail", "revision": "44521f38108063b416f4827f82babb4c65a019dbce966e3606f5ec971989fb88"}], "revision": "72f242562b7553998d215d8736b99107f39bb8bcfa90de326977f78ead667251", "changesFleet": true}, {"state": "SOAKING", "waits": [{"hosts": [], "until": "2027-01-10T01:07:12.107690528Z", "detail": "it has no selfTelemetry, so only its health is checked", "reason": "SOAKING", "commands": [], "revision": "72f242562b7553998d215d8736b99107f39bb8bcfa90de326977f78ead667251", "upstream": "staging", "qualifier": "NONE"}], "remarks": [{"text": "the revert does not wait for that: until then the fleet follows an earlier revision, without the reverted commit", "detail": "", "upstream": ""}], "remedies": [{"kind": "HOTFIX", "fleet": "retail", "revision": "44521f38108063b416f4827f82babb4c65a019dbce966e3606f5ec971989fb88"}, {"kind": "PROMOTE", "fleet": "retail", "revision": "44521f38108063b416f4827f82babb4c65a019dbce966e3606f5ec971989fb88"}], "revision": "44521f38108063b416f4827f82babb4c65a019dbce966e3606f5ec971989fb88", "changesFleet": true}, {"state": "SOAKING", "waits": [{"hosts": [], "until": "2027-01-10T01:07:12.107690528Z", "detail": "it has no selfTelemetry, so only its health is checked", "reason": "SOAKING", "commands": [], "revision": "72f242562b7553998d215d8736b99107f39bb8bcfa90de326977f78ead667251", "upstream": "staging", "qualifier": "NONE"}], "remarks": [], "remedies": [{"kind": "PROMOTE", "fleet": "retail", "revision": "62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7"}], "revision": "62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7", "changesFleet": false}, {"state": "SOAKING", "waits": [{"hosts": [], "until": "2027-01-10T01:07:12.107690528Z", "detail": "it has no selfTelemetry, so only its health is checked", "reason": "SOAKING", "commands": [], "revision": "72f242562b7553998d215d8736b99107f39bb8bcfa90de326977f78ead667251", "upstream": "staging", "qualifier": "NONE"}], "remarks": [], "remedies": [{"kind": "PROMOTE", "fleet": "retail", "revision": "6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd"}], "revision": "6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd", "changesFleet": false}], "masking": {"0 fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360": {"editsReceiver": true}}, "partial": {}, "retained": {}, "stagesOf": "6 6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd 2027-01-10T00:48:38.054067204Z 5 0", "conditions": {"staging": {"hosts": [], "detail": "it has no selfTelemetry, so only its health is checked", "outage": false, "commands": [], "revertedAt": ""}}}');
INSERT INTO public.fleet_promotions (fleet, promoted, kept, brought, state, hotfixes, details) VALUES ('offices', '{"revision": "44521f38108063b416f4827f82babb4c65a019dbce966e3606f5ec971989fb88", "declaredAs": "offices", "distribution": "otelcol-contrib"}', '{44521f38108063b416f4827f82babb4c65a019dbce966e3606f5ec971989fb88,62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7,6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd}', '{fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360}', '{"soak": "PT20M", "steps": [{"own": {"hashes": "1 2", "versions": {}}, "needs": [], "number": 0, "seenAt": "2027-01-10T00:46:38.355362861Z", "source": {"revision": "fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360", "declaredAs": "offices", "distribution": "otelcol-contrib"}, "trials": {}, "passage": "RAN", "replaced": false, "promotedAt": "2027-01-10T00:46:38.355362861Z"}, {"own": {"hashes": "0 0", "versions": {}}, "needs": [], "number": 1, "seenAt": "2027-01-10T00:47:02.657085418Z", "source": {"revision": "93a3d634f35c5fcce0afbb5894b37d3d3164786d4ba9676c00384a0e470c2681", "declaredAs": "offices", "distribution": "otelcol-contrib"}, "trials": {}, "passage": "RAN", "replaced": false, "promotedAt": "2027-01-10T00:47:02.657085418Z"}, {"own": {"hashes": "0 0", "versions": {}}, "needs": [], "number": 2, "seenAt": "2027-01-10T00:47:04.829052055Z", "source": {"revision": "2b767eee71edde7c25c60ef94027071943f6170cf1153346c7a29c3a746458fa", "declaredAs": "offices", "distribution": "otelcol-contrib"}, "trials": {}, "passage": "RAN", "replaced": false, "promotedAt": "2027-01-10T00:47:04.829052055Z"}, {"own": {"hashes": "0 0", "versions": {}}, "needs": [], "number": 3, "seenAt": "2027-01-10T00:47:08.953567208Z", "source": {"revision": "72f242562b7553998d215d8736b99107f39bb8bcfa90de326977f78ead667251", "declaredAs": "offices", "distribution": "otelcol-contrib"}, "trials": {}, "passage": "RAN", "replaced": false, "promotedAt": "2027-01-10T00:47:08.953567208Z"}, {"own": {"hashes": "0 0", "versions": {}}, "needs": [], "number": 4, "seenAt": "2027-01-10T00:47:12.089249096Z", "source": {"revision": "44521f38108063b416f4827f82babb4c65a019dbce966e3606f5ec971989fb88", "declaredAs": "offices", "distribution": "otelcol-contrib"}, "trials": {}, "passage": "RAN", "replaced": false, "promotedAt": "2027-01-10T00:47:12.089249096Z"}, {"own": {"hashes": "-ik94ntc5ids0 18x0aysz9ftfv 11l108jmgpw5i 1ctjxa76qliq1 -p1nf3ttd9qo8", "versions": {}}, "needs": ["lab"], "number": 5, "seenAt": "2027-01-10T00:47:15.310390676Z", "source": {"revision": "62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7", "declaredAs": "offices", "distribution": "otelcol-contrib"}, "trials": {"lab": {"state": "WAITING", "change": {"hashes": "-ik94ntc5ids0 18x0aysz9ftfv 11l108jmgpw5i 1ctjxa76qliq1 -p1nf3ttd9qo8", "versions": {}}, "soaked": "PT0S", "cutShort": [], "versions": {}, "startedLate": false}}, "passage": "PENDING", "replaced": false}, {"own": {"hashes": "0 0", "versions": {}}, "needs": [], "number": 6, "seenAt": "2027-01-10T00:47:21.489070321Z", "source": {"revision": "6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd", "declaredAs": "offices", "distribution": "otelcol-contrib"}, "trials": {}, "passage": "PENDING", "replaced": false}], "fleets": ["lab"], "brought": ["fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360"], "evaluated": true, "conditions": {"lab": {"stop": "PINNED", "detail": "", "health": "CLEAN", "stoppedAt": "6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd"}}, "observedAt": "2027-01-10T00:47:23.045211439Z"}', '{}', '{"notes": {}, "stages": [{"state": "PROMOTED", "waits": [], "remarks": [], "remedies": [], "revision": "fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360", "promotedAt": "2027-01-10T00:46:38.355362861Z", "changesFleet": true}, {"state": "PROMOTED", "waits": [], "remarks": [], "remedies": [], "revision": "93a3d634f35c5fcce0afbb5894b37d3d3164786d4ba9676c00384a0e470c2681", "promotedAt": "2027-01-10T00:47:02.657085418Z", "changesFleet": false}, {"state": "PROMOTED", "waits": [], "remarks": [], "remedies": [], "revision": "2b767eee71edde7c25c60ef94027071943f6170cf1153346c7a29c3a746458fa", "promotedAt": "2027-01-10T00:47:04.829052055Z", "changesFleet": false}, {"state": "PROMOTED", "waits": [], "remarks": [], "remedies": [], "revision": "72f242562b7553998d215d8736b99107f39bb8bcfa90de326977f78ead667251", "promotedAt": "2027-01-10T00:47:08.953567208Z", "changesFleet": false}, {"state": "PROMOTED", "waits": [], "remarks": [], "remedies": [], "revision": "44521f38108063b416f4827f82babb4c65a019dbce966e3606f5ec971989fb88", "promotedAt": "2027-01-10T00:47:12.089249096Z", "changesFleet": false}, {"state": "HELD", "waits": [{"hosts": [], "detail": "", "reason": "REVERTED", "commands": [], "revision": "62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7", "upstream": "lab", "qualifier": "NONE"}], "remarks": [], "remedies": [{"kind": "UNDO", "fleet": "offices", "revision": "62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7"}, {"kind": "PROMOTE", "fleet": "offices", "revision": "62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7"}], "revision": "62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7", "changesFleet": true}, {"state": "HELD", "waits": [{"hosts": [], "detail": "", "reason": "REVERTED", "commands": [], "revision": "62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7", "upstream": "lab", "qualifier": "NONE"}], "remarks": [], "remedies": [{"kind": "UNDO", "fleet": "offices", "revision": "62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7"}, {"kind": "PROMOTE", "fleet": "offices", "revision": "6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd"}], "revision": "6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd", "changesFleet": false}], "masking": {"0 fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360": {"editsReceiver": true}}, "partial": {}, "retained": {}, "stagesOf": "6 6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd 2027-01-10T00:47:23.045211439Z 2 0", "conditions": {"lab": {"hosts": [], "detail": "", "outage": false, "commands": [], "revertedAt": "62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7"}}}');
INSERT INTO public.fleet_promotions (fleet, promoted, kept, brought, state, hotfixes, details) VALUES ('production', '{"revision": "2b767eee71edde7c25c60ef94027071943f6170cf1153346c7a29c3a746458fa", "declaredAs": "production", "distribution": "otelcol-contrib"}', '{2b767eee71edde7c25c60ef94027071943f6170cf1153346c7a29c3a746458fa,fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360,72f242562b7553998d215d8736b99107f39bb8bcfa90de326977f78ead667251,44521f38108063b416f4827f82babb4c65a019dbce966e3606f5ec971989fb88,62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7,6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd}', '{93a3d634f35c5fcce0afbb5894b37d3d3164786d4ba9676c00384a0e470c2681}', '{"soak": "PT20M", "steps": [{"own": {"hashes": "1 2", "versions": {}}, "needs": [], "number": 0, "seenAt": "2027-01-10T00:46:38.604954462Z", "source": {"revision": "fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360", "declaredAs": "production", "distribution": "otelcol-contrib"}, "trials": {}, "passage": "RAN", "replaced": false, "promotedAt": "2027-01-10T00:46:38.604954462Z"}, {"own": {"hashes": "-9w17h746sqps -1wjhwppy25hzn -1qmngaby4zy7y 1kuk6dvjr3e7u j9zm4914tssc", "versions": {}}, "skip": {"at": "2027-01-10T00:47:04.546929678Z", "by": "token:01a2fd0f-b72a-7af8-be90-4226aae7e25d", "reason": "test"}, "needs": ["staging"], "number": 1, "seenAt": "2027-01-10T00:47:02.761210399Z", "source": {"revision": "93a3d634f35c5fcce0afbb5894b37d3d3164786d4ba9676c00384a0e470c2681", "declaredAs": "production", "distribution": "otelcol-contrib"}, "trials": {"staging": {"state": "SOAKING", "change": {"hashes": "-9w17h746sqps -1wjhwppy25hzn -1qmngaby4zy7y 1kuk6dvjr3e7u j9zm4914tssc", "versions": {}}, "soaked": "PT1M33.189685019S", "cutShort": [], "versions": {}, "startedLate": false}}, "passage": "PROVEN", "replaced": false, "promotedAt": "2027-01-10T00:47:04.857041927Z"}, {"own": {"hashes": "0 0", "versions": {}}, "needs": [], "number": 2, "seenAt": "2027-01-10T00:47:04.857041927Z", "source": {"revision": "2b767eee71edde7c25c60ef94027071943f6170cf1153346c7a29c3a746458fa", "declaredAs": "production", "distribution": "otelcol-contrib"}, "trials": {}, "passage": "RAN", "replaced": false, "promotedAt": "2027-01-10T00:47:04.857041927Z"}, {"own": {"hashes": "11ddz0x0hl2hm 1h2xwioaqh51m 11l108jmgpw5i -lxx6axfvec1t -10lo8lvit2zaq", "versions": {}}, "needs": ["staging"], "number": 3, "seenAt": "2027-01-10T00:47:08.977826460Z", "source": {"revision": "72f242562b7553998d215d8736b99107f39bb8bcfa90de326977f78ead667251", "declaredAs": "production", "distribution": "otelcol-contrib"}, "trials": {"staging": {"state": "SOAKING", "change": {"hashes": "11ddz0x0hl2hm 1h2xwioaqh51m 11l108jmgpw5i -lxx6axfvec1t -10lo8lvit2zaq", "versions": {}}, "soaked": "PT1M25.94952377S", "cutShort": [], "versions": {}, "startedLate": false}}, "passage": "PENDING", "replaced": false}, {"own": {"hashes": "0 0", "versions": {}}, "needs": [], "number": 4, "seenAt": "2027-01-10T00:47:12.097203176Z", "source": {"revision": "44521f38108063b416f4827f82babb4c65a019dbce966e3606f5ec971989fb88", "declaredAs": "production", "distribution": "otelcol-contrib"}, "trials": {}, "passage": "PENDING", "replaced": false}, {"own": {"hashes": "0 0", "versions": {}}, "needs": [], "number": 5, "seenAt": "2027-01-10T00:47:15.362402556Z", "source": {"revision": "62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7", "declaredAs": "production", "distribution": "otelcol-contrib"}, "trials": {}, "passage": "PENDING", "replaced": false}, {"own": {"hashes": "0 0", "versions": {}}, "needs": [], "number": 6, "seenAt": "2027-01-10T00:47:21.512697267Z", "source": {"revision": "6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd", "declaredAs": "production", "distribution": "otelcol-contrib"}, "trials": {}, "passage": "PENDING", "replaced": false}], "fleets": ["staging"], "brought": ["93a3d634f35c5fcce0afbb5894b37d3d3164786d4ba9676c00384a0e470c2681"], "evaluated": true, "conditions": {"staging": {"stop": "NONE", "detail": "it has no selfTelemetry, so only its health is checked", "health": "CLEAN"}}, "observedAt": "2027-01-10T00:48:38.046726946Z"}', '{}', '{"notes": {}, "stages": [{"state": "PROMOTED", "waits": [], "remarks": [], "remedies": [], "revision": "fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360", "promotedAt": "2027-01-10T00:46:38.604954462Z", "changesFleet": true}, {"skip": {"at": "2027-01-10T00:47:04.546929678Z", "by": "token:01a2fd0f-b72a-7af8-be90-4226aae7e25d", "reason": "test"}, "state": "PROMOTED", "waits": [], "remarks": [], "remedies": [], "revision": "93a3d634f35c5fcce0afbb5894b37d3d3164786d4ba9676c00384a0e470c2681", "promotedAt": "2027-01-10T00:47:04.857041927Z", "changesFleet": true}, {"state": "PROMOTED", "waits": [], "remarks": [], "remedies": [], "revision": "2b767eee71edde7c25c60ef94027071943f6170cf1153346c7a29c3a746458fa", "promotedAt": "2027-01-10T00:47:04.857041927Z", "changesFleet": false}, {"state": "SOAKING", "waits": [{"hosts": [], "until": "2027-01-10T01:07:12.097203176Z", "detail": "it has no selfTelemetry, so only its health is checked", "reason": "SOAKING", "commands": [], "revision": "72f242562b7553998d215d8736b99107f39bb8bcfa90de326977f78ead667251", "upstream": "staging", "qualifier": "NONE"}], "remarks": [], "remedies": [{"kind": "PROMOTE", "fleet": "production", "revision": "72f242562b7553998d215d8736b99107f39bb8bcfa90de326977f78ead667251"}], "revision": "72f242562b7553998d215d8736b99107f39bb8bcfa90de326977f78ead667251", "changesFleet": true}, {"state": "SOAKING", "waits": [{"hosts": [], "until": "2027-01-10T01:07:12.097203176Z", "detail": "it has no selfTelemetry, so only its health is checked", "reason": "SOAKING", "commands": [], "revision": "72f242562b7553998d215d8736b99107f39bb8bcfa90de326977f78ead667251", "upstream": "staging", "qualifier": "NONE"}], "remarks": [], "remedies": [{"kind": "PROMOTE", "fleet": "production", "revision": "44521f38108063b416f4827f82babb4c65a019dbce966e3606f5ec971989fb88"}], "revision": "44521f38108063b416f4827f82babb4c65a019dbce966e3606f5ec971989fb88", "changesFleet": false}, {"state": "SOAKING", "waits": [{"hosts": [], "until": "2027-01-10T01:07:12.097203176Z", "detail": "it has no selfTelemetry, so only its health is checked", "reason": "SOAKING", "commands": [], "revision": "72f242562b7553998d215d8736b99107f39bb8bcfa90de326977f78ead667251", "upstream": "staging", "qualifier": "NONE"}], "remarks": [], "remedies": [{"kind": "PROMOTE", "fleet": "production", "revision": "62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7"}], "revision": "62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7", "changesFleet": false}, {"state": "SOAKING", "waits": [{"hosts": [], "until": "2027-01-10T01:07:12.097203176Z", "detail": "it has no selfTelemetry, so only its health is checked", "reason": "SOAKING", "commands": [], "revision": "72f242562b7553998d215d8736b99107f39bb8bcfa90de326977f78ead667251", "upstream": "staging", "qualifier": "NONE"}], "remarks": [], "remedies": [{"kind": "PROMOTE", "fleet": "production", "revision": "6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd"}], "revision": "6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd", "changesFleet": false}], "masking": {"0 fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360": {"editsReceiver": true}}, "partial": {}, "retained": {}, "stagesOf": "6 6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd 2027-01-10T00:48:38.046726946Z 4 1", "conditions": {"staging": {"hosts": [], "detail": "it has no selfTelemetry, so only its health is checked", "outage": false, "commands": [], "revertedAt": ""}}}');

INSERT INTO public.fleet_revisions (fleet, "position", revision, declared_as, state, rollout_id, by_revert, at) VALUES ('production', 0, 'fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360', 'production', 'good', NULL, false, '2027-01-10 00:46:40.545373+00');
INSERT INTO public.fleet_revisions (fleet, "position", revision, declared_as, state, rollout_id, by_revert, at) VALUES ('production', 1, '2b767eee71edde7c25c60ef94027071943f6170cf1153346c7a29c3a746458fa', 'production', 'good', '01a2fd10-2b8a-7004-aba3-0606d5c508d0', false, '2027-01-10 00:47:05.098705+00');
INSERT INTO public.fleet_revisions (fleet, "position", revision, declared_as, state, rollout_id, by_revert, at) VALUES ('offices', 0, '44521f38108063b416f4827f82babb4c65a019dbce966e3606f5ec971989fb88', 'offices', 'good', NULL, false, '2027-01-10 00:47:13.25699+00');
INSERT INTO public.fleet_revisions (fleet, "position", revision, declared_as, state, rollout_id, by_revert, at) VALUES ('retail', 0, '93a3d634f35c5fcce0afbb5894b37d3d3164786d4ba9676c00384a0e470c2681', 'retail', 'good', NULL, false, '2027-01-10 00:47:04.251314+00');
INSERT INTO public.fleet_revisions (fleet, "position", revision, declared_as, state, rollout_id, by_revert, at) VALUES ('retail', 1, '2b767eee71edde7c25c60ef94027071943f6170cf1153346c7a29c3a746458fa', 'retail', 'good', '01a2fd10-2bea-7bdf-a7e6-fb0050fc3d3f', false, '2027-01-10 00:47:05.194958+00');
INSERT INTO public.fleet_revisions (fleet, "position", revision, declared_as, state, rollout_id, by_revert, at) VALUES ('retail', 2, '93a3d634f35c5fcce0afbb5894b37d3d3164786d4ba9676c00384a0e470c2681', 'retail', 'good', '01a2fd10-471b-7ab1-b517-b83aef85ce44', false, '2027-01-10 00:47:12.155698+00');
INSERT INTO public.fleet_revisions (fleet, "position", revision, declared_as, state, rollout_id, by_revert, at) VALUES ('warehouses', 0, '62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7', 'warehouses', 'good', NULL, false, '2027-01-10 00:47:16.746968+00');
INSERT INTO public.fleet_revisions (fleet, "position", revision, declared_as, state, rollout_id, by_revert, at) VALUES ('payments', 0, '6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd', 'payments', 'good', NULL, false, '2027-01-10 00:47:21.481064+00');
INSERT INTO public.fleet_revisions (fleet, "position", revision, declared_as, state, rollout_id, by_revert, at) VALUES ('staging', 1, 'fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360', 'staging', 'good', NULL, false, '2027-01-10 00:46:38.313128+00');
INSERT INTO public.fleet_revisions (fleet, "position", revision, declared_as, state, rollout_id, by_revert, at) VALUES ('staging', 2, '93a3d634f35c5fcce0afbb5894b37d3d3164786d4ba9676c00384a0e470c2681', 'staging', 'good', '01a2fd10-2331-7d9d-b7a8-91e9f4265068', false, '2027-01-10 00:47:02.963434+00');
INSERT INTO public.fleet_revisions (fleet, "position", revision, declared_as, state, rollout_id, by_revert, at) VALUES ('staging', 3, '2b767eee71edde7c25c60ef94027071943f6170cf1153346c7a29c3a746458fa', 'staging', 'good', NULL, false, '2027-01-10 00:47:04.812234+00');
INSERT INTO public.fleet_revisions (fleet, "position", revision, declared_as, state, rollout_id, by_revert, at) VALUES ('staging', 4, '72f242562b7553998d215d8736b99107f39bb8bcfa90de326977f78ead667251', 'staging', 'good', '01a2fd10-3b11-7e07-a123-8a83c88eb4ca', false, '2027-01-10 00:47:09.07411+00');
INSERT INTO public.fleet_revisions (fleet, "position", revision, declared_as, state, rollout_id, by_revert, at) VALUES ('staging', 5, '6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd', 'staging', 'good', NULL, false, '2027-01-10 00:47:21.481181+00');
INSERT INTO public.fleet_revisions (fleet, "position", revision, declared_as, state, rollout_id, by_revert, at) VALUES ('lab', 0, '44521f38108063b416f4827f82babb4c65a019dbce966e3606f5ec971989fb88', 'lab', 'good', NULL, false, '2027-01-10 00:47:12.083416+00');
INSERT INTO public.fleet_revisions (fleet, "position", revision, declared_as, state, rollout_id, by_revert, at) VALUES ('lab', 1, '62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7', 'lab', 'reverted', '01a2fd10-5426-7797-abab-cb1012f97404', false, '2027-01-10 00:47:15.494988+00');
INSERT INTO public.fleet_revisions (fleet, "position", revision, declared_as, state, rollout_id, by_revert, at) VALUES ('lab', 2, '44521f38108063b416f4827f82babb4c65a019dbce966e3606f5ec971989fb88', 'lab', 'good', '01a2fd10-5f17-7255-9e89-a3b34e788fb4', true, '2027-01-10 00:47:18.29551+00');
INSERT INTO public.fleet_revisions (fleet, "position", revision, declared_as, state, rollout_id, by_revert, at) VALUES ('qa', 0, '62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7', 'qa', 'good', NULL, false, '2027-01-10 00:47:15.298677+00');
INSERT INTO public.fleet_revisions (fleet, "position", revision, declared_as, state, rollout_id, by_revert, at) VALUES ('qa', 1, '6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd', 'qa', 'good', '01a2fd10-6c40-7d9c-b4bf-9a09e36b8935', false, '2027-01-10 00:47:21.82392+00');

INSERT INTO public.gitops_commits (revision, author, message, committed_at, author_email) VALUES ('fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360', '', '', '2027-01-10 00:46:37.508736+00', '');
INSERT INTO public.gitops_commits (revision, author, message, committed_at, author_email) VALUES ('93a3d634f35c5fcce0afbb5894b37d3d3164786d4ba9676c00384a0e470c2681', '', '', '2027-01-10 00:47:02.44525+00', '');
INSERT INTO public.gitops_commits (revision, author, message, committed_at, author_email) VALUES ('2b767eee71edde7c25c60ef94027071943f6170cf1153346c7a29c3a746458fa', '', '', '2027-01-10 00:47:04.628528+00', '');
INSERT INTO public.gitops_commits (revision, author, message, committed_at, author_email) VALUES ('72f242562b7553998d215d8736b99107f39bb8bcfa90de326977f78ead667251', '', '', '2027-01-10 00:47:08.821315+00', '');
INSERT INTO public.gitops_commits (revision, author, message, committed_at, author_email) VALUES ('44521f38108063b416f4827f82babb4c65a019dbce966e3606f5ec971989fb88', '', '', '2027-01-10 00:47:11.955262+00', '');
INSERT INTO public.gitops_commits (revision, author, message, committed_at, author_email) VALUES ('62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7', '', '', '2027-01-10 00:47:15.093444+00', '');
INSERT INTO public.gitops_commits (revision, author, message, committed_at, author_email) VALUES ('6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd', '', '', '2027-01-10 00:47:21.326286+00', '');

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

INSERT INTO public.gitops_status (only_row, state, applied_revision, applied_at, latest_revision, checked_at, issues, message, succeeded_at, syncing_since) VALUES (true, 'ok', '6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd', '2027-01-10 00:47:21.368839+00', '6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd', '2027-01-10 00:48:40.823903+00', '[]', '', '2027-01-10 00:48:40.823903+00', NULL);

INSERT INTO public.gitops_syncs (id, at, revision, result, changed_objects, errors, warnings, message, issues, affected_objects) OVERRIDING SYSTEM VALUE VALUES (1, '2027-01-10 00:46:38.127966+00', 'fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360', 'applied', '["Blueprint/base", "Blueprint/sampled", "Fleet/lab", "Fleet/offices", "Fleet/payments", "Fleet/production", "Fleet/qa", "Fleet/retail", "Fleet/staging", "Fleet/warehouses", "RolloutPolicy/approved", "RolloutPolicy/default"]', 0, 0, '', '[]', '{Blueprint/base,Blueprint/sampled,Fleet/lab,Fleet/offices,Fleet/payments,Fleet/production,Fleet/qa,Fleet/retail,Fleet/staging,Fleet/warehouses}');
INSERT INTO public.gitops_syncs (id, at, revision, result, changed_objects, errors, warnings, message, issues, affected_objects) OVERRIDING SYSTEM VALUE VALUES (2, '2027-01-10 00:46:39.284159+00', 'fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360', 'unchanged', '[]', 0, 0, '', '[]', NULL);
INSERT INTO public.gitops_syncs (id, at, revision, result, changed_objects, errors, warnings, message, issues, affected_objects) OVERRIDING SYSTEM VALUE VALUES (3, '2027-01-10 00:47:02.503878+00', '93a3d634f35c5fcce0afbb5894b37d3d3164786d4ba9676c00384a0e470c2681', 'applied', '["Fleet/production", "Fleet/staging"]', 0, 0, '', '[]', '{Fleet/production,Fleet/staging}');
INSERT INTO public.gitops_syncs (id, at, revision, result, changed_objects, errors, warnings, message, issues, affected_objects) OVERRIDING SYSTEM VALUE VALUES (4, '2027-01-10 00:47:04.678436+00', '2b767eee71edde7c25c60ef94027071943f6170cf1153346c7a29c3a746458fa', 'applied', '["Fleet/retail"]', 0, 0, '', '[]', '{Fleet/retail}');
INSERT INTO public.gitops_syncs (id, at, revision, result, changed_objects, errors, warnings, message, issues, affected_objects) OVERRIDING SYSTEM VALUE VALUES (5, '2027-01-10 00:47:08.848187+00', '72f242562b7553998d215d8736b99107f39bb8bcfa90de326977f78ead667251', 'applied', '["Fleet/production", "Fleet/retail", "Fleet/staging"]', 0, 0, '', '[]', '{Fleet/production,Fleet/retail,Fleet/staging}');
INSERT INTO public.gitops_syncs (id, at, revision, result, changed_objects, errors, warnings, message, issues, affected_objects) OVERRIDING SYSTEM VALUE VALUES (6, '2027-01-10 00:47:11.998497+00', '44521f38108063b416f4827f82babb4c65a019dbce966e3606f5ec971989fb88', 'applied', '["Fleet/retail"]', 0, 0, '', '[]', '{Fleet/retail}');
INSERT INTO public.gitops_syncs (id, at, revision, result, changed_objects, errors, warnings, message, issues, affected_objects) OVERRIDING SYSTEM VALUE VALUES (7, '2027-01-10 00:47:15.145492+00', '62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7', 'applied', '["Fleet/lab", "Fleet/offices"]', 0, 0, '', '[]', '{Fleet/lab,Fleet/offices}');
INSERT INTO public.gitops_syncs (id, at, revision, result, changed_objects, errors, warnings, message, issues, affected_objects) OVERRIDING SYSTEM VALUE VALUES (8, '2027-01-10 00:47:21.368839+00', '6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd', 'applied', '["Fleet/qa", "Fleet/warehouses"]', 0, 0, '', '[]', '{Fleet/qa,Fleet/warehouses}');

INSERT INTO public.host_package_offers (agent_id, name, version, artifact_id, rollout_id, offered_at) VALUES ('01a2fd0f-c43a-7a1a-8e8b-f5ee585ea49a', 'secrets', 'd0b4d09d28cc75e3', NULL, '01a2fd0f-d102-7d46-9462-d91ad1f72371', '2027-01-10 00:46:43.595742+00');
INSERT INTO public.host_package_offers (agent_id, name, version, artifact_id, rollout_id, offered_at) VALUES ('01a2fd0f-c463-7690-b169-a93b0745ab18', 'secrets', 'c8bbf4fb177d676d', NULL, '01a2fd10-1044-70b3-b473-ad61a1fd5c4a', '2027-01-10 00:46:59.227948+00');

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

INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('leader/term/7012024', '\x31', '2027-01-10 00:46:35.190477+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('host-connection/urls/myriarch.example', '\x68747470733a2f2f6d797269617263682e6578616d706c65', '2027-01-10 00:46:35.592762+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('artifacts/download-key', '\x7ac9c32dc797f4725993f0e30a3977141dbd9ce1296e8414bb85deef1bf5fef4', '2027-01-10 00:46:35.611427+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('redaction/key', '\x95e0792c274c48ee47e3c77464ddae40c4b154b61b0fc1596bf6178c9ba81952', '2027-01-10 00:46:35.625651+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('gitops/changes/fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360', '\x7b22636f6d6d697473223a5b7b22617574686f72223a22222c22666c65657473223a7b226c6162223a5b2253555045525649534f52222c224352454154494f4e222c2255504441544552222c22434f4e464947222c22434f4c4c4543544f52225d2c226f666669636573223a5b2253555045525649534f52222c224352454154494f4e222c2255504441544552222c22434f4e464947222c22434f4c4c4543544f52225d2c227061796d656e7473223a5b2253555045525649534f52222c224352454154494f4e222c2255504441544552222c22434f4e464947222c22434f4c4c4543544f52225d2c2270726f64756374696f6e223a5b2253555045525649534f52222c224352454154494f4e222c2255504441544552222c22434f4e464947222c22434f4c4c4543544f52225d2c227161223a5b2253555045525649534f52222c224352454154494f4e222c2255504441544552222c22434f4e464947222c22434f4c4c4543544f52225d2c2272657461696c223a5b2253555045525649534f52222c224352454154494f4e222c2255504441544552222c22434f4e464947222c22434f4c4c4543544f52225d2c2273746167696e67223a5b2253555045525649534f52222c224352454154494f4e222c2255504441544552222c22434f4e464947222c22434f4c4c4543544f52225d2c2277617265686f75736573223a5b2253555045525649534f52222c224352454154494f4e222c2255504441544552222c22434f4e464947222c22434f4c4c4543544f52225d7d2c22666f726d65724e616d6573223a7b7d2c226f626a65637473223a5b22466c6565742f7161222c22526f6c6c6f7574506f6c6963792f617070726f766564222c22426c75657072696e742f62617365222c22466c6565742f7061796d656e7473222c22466c6565742f6f666669636573222c22526f6c6c6f7574506f6c6963792f64656661756c74222c22466c6565742f73746167696e67222c22466c6565742f6c6162222c22466c6565742f72657461696c222c22466c6565742f77617265686f75736573222c22466c6565742f70726f64756374696f6e222c22426c75657072696e742f73616d706c6564225d2c226f7665727772697474656e496e223a5b5d2c22736861223a2266613465396539336535666633616332653339656539396238346332393436333061363432376666313566643439316332313261346465366333636230333630222c227375626a656374223a22227d5d2c2262617365223a22227d', '2027-01-10 00:46:38.127966+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('fleet-distributions/lab', '\x6f74656c636f6c2d636f6e74726962', '2027-01-10 00:46:38.819438+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('fleet-distributions/offices', '\x6f74656c636f6c2d636f6e74726962', '2027-01-10 00:46:38.822627+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('fleet-distributions/payments', '\x6f74656c636f6c2d636f6e74726962', '2027-01-10 00:46:38.823754+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('fleet-distributions/production', '\x6f74656c636f6c2d636f6e74726962', '2027-01-10 00:46:38.826822+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('fleet-distributions/qa', '\x6f74656c636f6c2d636f6e74726962', '2027-01-10 00:46:38.83504+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('fleet-distributions/retail', '\x6f74656c636f6c2d636f6e74726962', '2027-01-10 00:46:38.844025+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('fleet-distributions/staging', '\x6f74656c636f6c2d636f6e74726962', '2027-01-10 00:46:38.845532+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('fleet-distributions/warehouses', '\x6f74656c636f6c2d636f6e74726962', '2027-01-10 00:46:38.84689+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('rollout/planned-target/lab', '\x', '2027-01-10 00:46:38.900931+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('rollout/planned-target/offices', '\x', '2027-01-10 00:46:38.912118+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('rollout/planned-target/payments', '\x', '2027-01-10 00:46:38.917218+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('rollout/planned-target/production', '\x', '2027-01-10 00:46:38.924854+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('rollout/planned-target/qa', '\x', '2027-01-10 00:46:38.932322+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('rollout/planned-target/retail', '\x', '2027-01-10 00:46:38.940425+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('rollout/planned-target/staging', '\x', '2027-01-10 00:46:38.943752+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('rollout/planned-target/warehouses', '\x', '2027-01-10 00:46:38.944657+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('host-secrets/replicas/replica-1', '\x7b226261636b656e642d6b6579223a7b22666c65657473223a5b227061796d656e7473225d2c2270726f626c656d223a22222c22646967657374223a223733386464343262366333363038376233626632616461396333383438313766227d7d', '2027-01-10 00:46:51.551734+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('host-secrets/published', '\x7b226261636b656e642d6b6579223a7b22646967657374223a223733386464343262366333363038376233626632616461396333383438313766222c22666c65657473223a5b227061796d656e7473225d2c226561726c696572223a66616c73652c226368616e6765644174223a22323032372d30312d31305430303a34363a35332e3538363739313330355a222c2276657273696f6e73223a5b2263386262663466623137376436373664225d7d7d', '2027-01-10 00:46:53.593836+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('host-secrets/versions/d0b4d09d28cc75e3', '\x6261636b656e642d6b6579', '2027-01-10 00:46:53.595637+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('host-secrets/fingerprints/backend-key', '\xd7f30fb82dd07660619872bfb0628ed9616ae2e982ebde1f7e96ae0ef6be661a4bfdabec1c575416235b950defa7b628127ddef8a1b662430facacf57780e965065dce6c38cd4c9458643f2abfcfa3fd76e82a099cb7131ac118475e0bd223e8455ffc75d3806a7cbff20a41d8b95fddf8264598a591f6d7fd2de6d5421aa5f1b1cd908a7ca2fb41a159679fdaaf94ba650dd3e95c4937fcc569e2df7bb143121291e9233e24d18a4ef6c57f1cc0e66d0d3dbb9d50d8e44ee4d83233', '2027-01-10 00:46:53.597932+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('gitops/changes/93a3d634f35c5fcce0afbb5894b37d3d3164786d4ba9676c00384a0e470c2681', '\x7b22636f6d6d697473223a5b7b22617574686f72223a22222c22666c65657473223a7b2270726f64756374696f6e223a5b22434f4e464947225d2c2273746167696e67223a5b22434f4e464947225d7d2c22666f726d65724e616d6573223a7b7d2c226f626a65637473223a5b22466c6565742f70726f64756374696f6e222c22466c6565742f73746167696e67225d2c226f7665727772697474656e496e223a5b5d2c22736861223a2239336133643633346633356335666363653061666262353839346233376433643331363437383664346261393637366330303338346130653437306332363831222c227375626a656374223a22227d5d2c2262617365223a2266613465396539336535666633616332653339656539396238346332393436333061363432376666313566643439316332313261346465366333636230333630227d', '2027-01-10 00:47:02.503878+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('gitops/changes/2b767eee71edde7c25c60ef94027071943f6170cf1153346c7a29c3a746458fa', '\x7b22636f6d6d697473223a5b7b22617574686f72223a22222c22666c65657473223a7b2272657461696c223a5b22434f4e464947225d7d2c22666f726d65724e616d6573223a7b7d2c226f626a65637473223a5b22466c6565742f72657461696c225d2c226f7665727772697474656e496e223a5b5d2c22736861223a2232623736376565653731656464653763323563363065663934303237303731393433663631373063663131353333343663376132396333613734363435386661222c227375626a656374223a22227d5d2c2262617365223a2239336133643633346633356335666363653061666262353839346233376433643331363437383664346261393637366330303338346130653437306332363831227d', '2027-01-10 00:47:04.678436+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('gitops/changes/72f242562b7553998d215d8736b99107f39bb8bcfa90de326977f78ead667251', '\x7b22636f6d6d697473223a5b7b22617574686f72223a22222c22666c65657473223a7b2270726f64756374696f6e223a5b22434f4e464947225d2c2272657461696c223a5b22434f4e464947225d2c2273746167696e67223a5b22434f4e464947225d7d2c22666f726d65724e616d6573223a7b7d2c226f626a65637473223a5b22466c6565742f72657461696c222c22466c6565742f73746167696e67222c22466c6565742f70726f64756374696f6e225d2c226f7665727772697474656e496e223a5b5d2c22736861223a2237326632343235363262373535333939386432313564383733366239393130376633396262386263666139306465333236393737663738656164363637323531222c227375626a656374223a22227d5d2c2262617365223a2232623736376565653731656464653763323563363065663934303237303731393433663631373063663131353333343663376132396333613734363435386661227d', '2027-01-10 00:47:08.848187+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('gitops/changes/44521f38108063b416f4827f82babb4c65a019dbce966e3606f5ec971989fb88', '\x7b22636f6d6d697473223a5b7b22617574686f72223a22222c22666c65657473223a7b2272657461696c223a5b22434f4e464947225d7d2c22666f726d65724e616d6573223a7b7d2c226f626a65637473223a5b22466c6565742f72657461696c225d2c226f7665727772697474656e496e223a5b5d2c22736861223a2234343532316633383130383036336234313666343832376638326261626234633635613031396462636539363665333630366635656339373139383966623838222c227375626a656374223a22227d5d2c2262617365223a2237326632343235363262373535333939386432313564383733366239393130376633396262386263666139306465333236393737663738656164363637323531227d', '2027-01-10 00:47:11.998497+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('gitops/changes/62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7', '\x7b22636f6d6d697473223a5b7b22617574686f72223a22222c22666c65657473223a7b226c6162223a5b22434f4e464947225d2c226f666669636573223a5b22434f4e464947225d7d2c22666f726d65724e616d6573223a7b7d2c226f626a65637473223a5b22466c6565742f6f666669636573222c22466c6565742f6c6162225d2c226f7665727772697474656e496e223a5b5d2c22736861223a2236326134353034303332313737336166393937663561623732346233326137306137323461656661366637383436386135653864663261633861333238336637222c227375626a656374223a22227d5d2c2262617365223a2234343532316633383130383036336234313666343832376638326261626234633635613031396462636539363665333630366635656339373139383966623838227d', '2027-01-10 00:47:15.145492+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('gitops/changes/6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd', '\x7b22636f6d6d697473223a5b7b22617574686f72223a22222c22666c65657473223a7b227161223a5b22434f4e464947225d2c2277617265686f75736573223a5b22434f4e464947225d7d2c22666f726d65724e616d6573223a7b7d2c226f626a65637473223a5b22466c6565742f77617265686f75736573222c22466c6565742f7161225d2c226f7665727772697474656e496e223a5b5d2c22736861223a2236343033653538613565666238656662643365646430363032333330336230663137653737333235313864386239623237343232303865666133613263646264222c227375626a656374223a22227d5d2c2262617365223a2236326134353034303332313737336166393937663561623732346233326137306137323461656661366637383436386135653864663261633861333238336637227d', '2027-01-10 00:47:21.368839+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('gitops/reconciled-revision', '\x3634303365353861356566623865666264336564643036303233333033623066313765373733323531386438623962323734323230386566613361326364626420302e372e302d534e415053484f542068747470733a2f2f6d797269617263682e6578616d706c65', '2027-01-10 00:47:21.466926+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('evidence/signing-keys', '\x7b22736563726574223a224d43344341514177425159444b325677424349454946306a45742b637076354a4a2b4e327744792b2f6d71416c433043314562585448484a626f54355330756a222c227075626c6973686564223a5b7b2273696e6365223a22323032372d30312d31305430303a34383a34322e3234363531393536325a222c226b6579223a222d2d2d2d2d424547494e205055424c4943204b45592d2d2d2d2d5c6e4d436f77425159444b3256774179454157616d352b415a7a7a7a5133302b384c5078364752436330696a6569412b524a61637734626e6737614f6b3d5c6e2d2d2d2d2d454e44205055424c4943204b45592d2d2d2d2d5c6e227d5d7d', '2027-01-10 00:48:42.248393+00', NULL);

INSERT INTO public.refused_credentials (id, token_hash, known, client, several_peers, first_at, last_at, claims, claimed_collector, claimed_name) VALUES ('d12d3929-18be-416d-9a6e-2ac1a54facf7', '19d3a38fa827b11c61465c338daf101074a20caaca0911e8e6bd1664e7abfdef', true, '127.0.0.1', false, '2027-01-10 00:47:03.917582+00', '2027-01-10 00:47:03.917582+00', 0, NULL, '');

INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components, host_references, masks, steps) VALUES ('95eb90ff6cefd83e1ed55f89d822f902922b40d9cc7dc4507f31bdbcd0ae2a90', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a70726f636573736f72733a0a202062617463683a0a2020202073656e645f62617463685f73697a653a203230300a2020202074696d656f75743a2035730a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a207465616d0a202020202020202076616c75653a20746573740a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'lab', 'base', 'fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360', '["base"]', '2027-01-10 00:46:39.503889+00', '2027-01-10 00:46:39.503889+00', 'exporter/otlp_grpc processor/batch processor/resource receiver/otlp', '{}', '{}', '[]');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components, host_references, masks, steps) VALUES ('8cb885f8425702beb19ab0a890c70a707983b66d8cbc11a0ec2a2997f34c71b4', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a70726f636573736f72733a0a202062617463683a0a2020202073656e645f62617463685f73697a653a203430300a2020202074696d656f75743a2035730a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a207465616d0a202020202020202076616c75653a20746573740a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'payments', 'base', 'fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360', '["base"]', '2027-01-10 00:46:39.897659+00', '2027-01-10 00:46:39.897659+00', 'exporter/otlp_grpc processor/batch processor/resource receiver/otlp', '{}', '{}', '[]');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components, host_references, masks, steps) VALUES ('e58cf8f961824d3abf01d78bdef636181ba9f92dbe634e9ea9397dbbd2a09bf6', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a70726f636573736f72733a0a202062617463683a0a2020202073656e645f62617463685f73697a653a203130300a2020202074696d656f75743a2031730a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a207465616d0a202020202020202076616c75653a20746573740a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'production', 'base', 'fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360', '["base"]', '2027-01-10 00:46:40.346183+00', '2027-01-10 00:46:40.346183+00', 'exporter/otlp_grpc processor/batch processor/resource receiver/otlp', '{}', '{}', '[]');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components, host_references, masks, steps) VALUES ('58c5a5b78cfa46f1ea0fbd240056822002ca453c4511cefe3b5a5dfb85745440', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a70726f636573736f72733a0a202062617463683a0a2020202073656e645f62617463685f73697a653a203330300a2020202074696d656f75743a2035730a202070726f626162696c69737469635f73616d706c65723a0a2020202073616d706c696e675f70657263656e746167653a203130300a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d2070726f626162696c69737469635f73616d706c65720a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a202074656c656d657472793a0a202020206c6f67733a0a20202020202070726f636573736f72733a0a20202020202020202d2062617463683a0a2020202020202020202020206578706f72745f74696d656f75743a20323030300a2020202020202020202020206578706f727465723a0a20202020202020202020202020206f746c703a0a2020202020202020202020202020202063657274696669636174653a20247b656e763a4d595249415243485f43415f46494c453a2d6e756c6c7d0a20202020202020202020202020202020636f6d7072657373696f6e3a20677a69700a20202020202020202020202020202020656e64706f696e743a2068747470733a2f2f6d797269617263682e6578616d706c652f6f746c702f76312f6c6f67730a20202020202020202020202020202020686561646572733a0a2020202020202020202020202020202020202d206e616d653a20417574686f72697a6174696f6e0a202020202020202020202020202020202020202076616c75653a2042656172657220247b656e763a4d595249415243485f454e524f4c4c4d454e545f544f4b454e7d0a2020202020202020202020202020202070726f746f636f6c3a20687474702f70726f746f6275660a2020202020202020202020202020202074696d656f75743a20323030300a2020202020202020202020206d61785f6578706f72745f62617463685f73697a653a203235360a2020202020202020202020206d61785f71756575655f73697a653a203235360a2020202020202020202020207363686564756c655f64656c61793a20353030300a202020206d6574726963733a0a202020202020726561646572733a0a20202020202020202d2070756c6c3a0a2020202020202020202020206578706f727465723a0a202020202020202020202020202070726f6d6574686575733a0a20202020202020202020202020202020686f73743a206c6f63616c686f73740a20202020202020202020202020202020706f72743a20383838380a20202020202020202020202020202020776974686f75745f73636f70655f696e666f3a20747275650a20202020202020202020202020202020776974686f75745f747970655f7375666669783a20747275650a20202020202020202020202020202020776974686f75745f756e6974733a20747275650a20202020202020202d20706572696f6469633a0a2020202020202020202020206578706f727465723a0a20202020202020202020202020206f746c703a0a2020202020202020202020202020202063657274696669636174653a20247b656e763a4d595249415243485f43415f46494c453a2d6e756c6c7d0a20202020202020202020202020202020636f6d7072657373696f6e3a20677a69700a20202020202020202020202020202020656e64706f696e743a2068747470733a2f2f6d797269617263682e6578616d706c652f6f746c702f76312f6d6574726963730a20202020202020202020202020202020686561646572733a0a2020202020202020202020202020202020202d206e616d653a20417574686f72697a6174696f6e0a202020202020202020202020202020202020202076616c75653a2042656172657220247b656e763a4d595249415243485f454e524f4c4c4d454e545f544f4b454e7d0a2020202020202020202020202020202070726f746f636f6c3a20687474702f70726f746f6275660a2020202020202020202020202020202074696d656f75743a20333030300a202020202020202020202020696e74657276616c3a20353030300a20202020202020202020202074696d656f75743a20333030300a', 'qa', 'sampled', 'fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360', '["sampled"]', '2027-01-10 00:46:40.418401+00', '2027-01-10 00:46:40.418401+00', 'exporter/otlp_grpc processor/batch processor/probabilistic_sampler receiver/otlp', '{"${env:MYRIARCH_ENROLLMENT_TOKEN}"}', '{}', '[]');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components, host_references, masks, steps) VALUES ('a0581d1e386d22b9273c62e7fdc81593ccfdfe3045d53430b78ac702fbc84181', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a70726f636573736f72733a0a202062617463683a0a2020202073656e645f62617463685f73697a653a203130300a2020202074696d656f75743a2033730a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a207465616d0a202020202020202076616c75653a20746573740a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'retail', 'base', 'fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360', '["base"]', '2027-01-10 00:46:40.555448+00', '2027-01-10 00:46:40.555448+00', 'exporter/otlp_grpc processor/batch processor/resource receiver/otlp', '{}', '{}', '[]');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components, host_references, masks, steps) VALUES ('718b829b38ff5bd01195c13642a238f925cc0372ef401910d27c1124ba52e000', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a70726f636573736f72733a0a202062617463683a0a2020202073656e645f62617463685f73697a653a203330300a2020202074696d656f75743a2035730a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a207465616d0a202020202020202076616c75653a20746573740a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'warehouses', 'base', 'fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360', '["base"]', '2027-01-10 00:46:40.823587+00', '2027-01-10 00:46:40.823587+00', 'exporter/otlp_grpc processor/batch processor/resource receiver/otlp', '{}', '{}', '[]');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components, host_references, masks, steps) VALUES ('e2b61246e684584ccc8565cdec5e8a87dfe84d78d57de96fa6a7f956c9b2a8b6', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a70726f636573736f72733a0a202062617463683a0a2020202073656e645f62617463685f73697a653a203130300a2020202074696d656f75743a2032730a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a207465616d0a202020202020202076616c75653a20746573740a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'staging', 'base', '93a3d634f35c5fcce0afbb5894b37d3d3164786d4ba9676c00384a0e470c2681', '["base"]', '2027-01-10 00:47:02.546921+00', '2027-01-10 00:47:02.546921+00', 'exporter/otlp_grpc processor/batch processor/resource receiver/otlp', '{}', '{}', '[]');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components, host_references, masks, steps) VALUES ('dfbc493a4875d8e98da4364b600dbcbf939c47add069f871781ddf2d2100a25e', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a70726f636573736f72733a0a202062617463683a0a2020202073656e645f62617463685f73697a653a203130300a2020202074696d656f75743a2034730a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a207465616d0a202020202020202076616c75653a20746573740a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'retail', 'base', '2b767eee71edde7c25c60ef94027071943f6170cf1153346c7a29c3a746458fa', '["base"]', '2027-01-10 00:47:05.049346+00', '2027-01-10 00:47:05.049346+00', 'exporter/otlp_grpc processor/batch processor/resource receiver/otlp', '{}', '{}', '[]');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components, host_references, masks, steps) VALUES ('2c01e3a4460debb582ddb0e00fd6c2649da0316cdca5fd5ade56b096e0cb6068', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a70726f636573736f72733a0a202062617463683a0a2020202073656e645f62617463685f73697a653a203130310a2020202074696d656f75743a2032730a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a207465616d0a202020202020202076616c75653a20746573740a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'staging', 'base', '72f242562b7553998d215d8736b99107f39bb8bcfa90de326977f78ead667251', '["base"]', '2027-01-10 00:47:08.888638+00', '2027-01-10 00:47:08.888638+00', 'exporter/otlp_grpc processor/batch processor/resource receiver/otlp', '{}', '{}', '[]');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components, host_references, masks, steps) VALUES ('29a6ed2fff4d22dc7ad0cde972ce47dc67e5c0d53baec674e62999ab4eeeab8f', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a70726f636573736f72733a0a202062617463683a0a2020202073656e645f62617463685f73697a653a203230310a2020202074696d656f75743a2035730a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a207465616d0a202020202020202076616c75653a20746573740a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'lab', 'base', '62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7', '["base"]', '2027-01-10 00:47:15.201843+00', '2027-01-10 00:47:15.201843+00', 'exporter/otlp_grpc processor/batch processor/resource receiver/otlp', '{}', '{}', '[]');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components, host_references, masks, steps) VALUES ('dda73c3df3fc118ce31c993152be8bf9af0d0e52ed587375fa49205f3499ed48', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a70726f636573736f72733a0a202062617463683a0a2020202073656e645f62617463685f73697a653a203330310a2020202074696d656f75743a2035730a202070726f626162696c69737469635f73616d706c65723a0a2020202073616d706c696e675f70657263656e746167653a203130300a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d2070726f626162696c69737469635f73616d706c65720a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a202074656c656d657472793a0a202020206c6f67733a0a20202020202070726f636573736f72733a0a20202020202020202d2062617463683a0a2020202020202020202020206578706f72745f74696d656f75743a20323030300a2020202020202020202020206578706f727465723a0a20202020202020202020202020206f746c703a0a2020202020202020202020202020202063657274696669636174653a20247b656e763a4d595249415243485f43415f46494c453a2d6e756c6c7d0a20202020202020202020202020202020636f6d7072657373696f6e3a20677a69700a20202020202020202020202020202020656e64706f696e743a2068747470733a2f2f6d797269617263682e6578616d706c652f6f746c702f76312f6c6f67730a20202020202020202020202020202020686561646572733a0a2020202020202020202020202020202020202d206e616d653a20417574686f72697a6174696f6e0a202020202020202020202020202020202020202076616c75653a2042656172657220247b656e763a4d595249415243485f454e524f4c4c4d454e545f544f4b454e7d0a2020202020202020202020202020202070726f746f636f6c3a20687474702f70726f746f6275660a2020202020202020202020202020202074696d656f75743a20323030300a2020202020202020202020206d61785f6578706f72745f62617463685f73697a653a203235360a2020202020202020202020206d61785f71756575655f73697a653a203235360a2020202020202020202020207363686564756c655f64656c61793a20353030300a202020206d6574726963733a0a202020202020726561646572733a0a20202020202020202d2070756c6c3a0a2020202020202020202020206578706f727465723a0a202020202020202020202020202070726f6d6574686575733a0a20202020202020202020202020202020686f73743a206c6f63616c686f73740a20202020202020202020202020202020706f72743a20383838380a20202020202020202020202020202020776974686f75745f73636f70655f696e666f3a20747275650a20202020202020202020202020202020776974686f75745f747970655f7375666669783a20747275650a20202020202020202020202020202020776974686f75745f756e6974733a20747275650a20202020202020202d20706572696f6469633a0a2020202020202020202020206578706f727465723a0a20202020202020202020202020206f746c703a0a2020202020202020202020202020202063657274696669636174653a20247b656e763a4d595249415243485f43415f46494c453a2d6e756c6c7d0a20202020202020202020202020202020636f6d7072657373696f6e3a20677a69700a20202020202020202020202020202020656e64706f696e743a2068747470733a2f2f6d797269617263682e6578616d706c652f6f746c702f76312f6d6574726963730a20202020202020202020202020202020686561646572733a0a2020202020202020202020202020202020202d206e616d653a20417574686f72697a6174696f6e0a202020202020202020202020202020202020202076616c75653a2042656172657220247b656e763a4d595249415243485f454e524f4c4c4d454e545f544f4b454e7d0a2020202020202020202020202020202070726f746f636f6c3a20687474702f70726f746f6275660a2020202020202020202020202020202074696d656f75743a20333030300a202020202020202020202020696e74657276616c3a20353030300a20202020202020202020202074696d656f75743a20333030300a', 'qa', 'sampled', '6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd', '["sampled"]', '2027-01-10 00:47:21.411899+00', '2027-01-10 00:47:21.411899+00', 'exporter/otlp_grpc processor/batch processor/probabilistic_sampler receiver/otlp', '{"${env:MYRIARCH_ENROLLMENT_TOKEN}"}', '{}', '[]');

INSERT INTO public.restore_state (installation, reviewed_at, ticks, ticked_at, server_hosts, timeline, row_identity, held_at, evidence) VALUES ('b4d9ba0e-862c-4620-8edd-2be1377c89e1', '1970-01-01 00:00:00+00', 13, '2027-01-10 00:48:35.948141+00', '127.0.0.1', 1, '19242/2657', NULL, NULL);

INSERT INTO public.revoked_agents (id, credential, fleet) VALUES ('01a2fd0f-c48e-719a-88dc-ad987e4d0c22', 'token:01a2fd0f-c461-761e-a20c-255efc2e55b8', '');

INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('e2b61246e684584ccc8565cdec5e8a87dfe84d78d57de96fa6a7f956c9b2a8b6', '01a2fd10-2331-7d9d-b7a8-91e9f4265068');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('e58cf8f961824d3abf01d78bdef636181ba9f92dbe634e9ea9397dbbd2a09bf6', '01a2fd10-2331-7d9d-b7a8-91e9f4265068');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('e2b61246e684584ccc8565cdec5e8a87dfe84d78d57de96fa6a7f956c9b2a8b6', '01a2fd10-2b8a-7004-aba3-0606d5c508d0');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('e58cf8f961824d3abf01d78bdef636181ba9f92dbe634e9ea9397dbbd2a09bf6', '01a2fd10-2b8a-7004-aba3-0606d5c508d0');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('a0581d1e386d22b9273c62e7fdc81593ccfdfe3045d53430b78ac702fbc84181', '01a2fd10-2bea-7bdf-a7e6-fb0050fc3d3f');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('dfbc493a4875d8e98da4364b600dbcbf939c47add069f871781ddf2d2100a25e', '01a2fd10-2bea-7bdf-a7e6-fb0050fc3d3f');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('2c01e3a4460debb582ddb0e00fd6c2649da0316cdca5fd5ade56b096e0cb6068', '01a2fd10-3b11-7e07-a123-8a83c88eb4ca');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('e2b61246e684584ccc8565cdec5e8a87dfe84d78d57de96fa6a7f956c9b2a8b6', '01a2fd10-3b11-7e07-a123-8a83c88eb4ca');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('a0581d1e386d22b9273c62e7fdc81593ccfdfe3045d53430b78ac702fbc84181', '01a2fd10-471b-7ab1-b517-b83aef85ce44');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('dfbc493a4875d8e98da4364b600dbcbf939c47add069f871781ddf2d2100a25e', '01a2fd10-471b-7ab1-b517-b83aef85ce44');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('29a6ed2fff4d22dc7ad0cde972ce47dc67e5c0d53baec674e62999ab4eeeab8f', '01a2fd10-5426-7797-abab-cb1012f97404');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('95eb90ff6cefd83e1ed55f89d822f902922b40d9cc7dc4507f31bdbcd0ae2a90', '01a2fd10-5426-7797-abab-cb1012f97404');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('29a6ed2fff4d22dc7ad0cde972ce47dc67e5c0d53baec674e62999ab4eeeab8f', '01a2fd10-5f17-7255-9e89-a3b34e788fb4');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('95eb90ff6cefd83e1ed55f89d822f902922b40d9cc7dc4507f31bdbcd0ae2a90', '01a2fd10-5f17-7255-9e89-a3b34e788fb4');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('58c5a5b78cfa46f1ea0fbd240056822002ca453c4511cefe3b5a5dfb85745440', '01a2fd10-6c40-7d9c-b4bf-9a09e36b8935');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('dda73c3df3fc118ce31c993152be8bf9af0d0e52ed587375fa49205f3499ed48', '01a2fd10-6c40-7d9c-b4bf-9a09e36b8935');

INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd0f-d102-7d46-9462-d91ad1f72371', 0, 'pending', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd0f-d102-7d46-9462-d91ad1f72371', 0, 'in_progress', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd0f-d102-7d46-9462-d91ad1f72371', 0, 'succeeded', 1, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd0f-d102-7d46-9462-d91ad1f72371', 0, 'verifying', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd0f-d102-7d46-9462-d91ad1f72371', 1, 'pending', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd0f-d102-7d46-9462-d91ad1f72371', 1, 'in_progress', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd0f-d102-7d46-9462-d91ad1f72371', 1, 'succeeded', 1, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd0f-d102-7d46-9462-d91ad1f72371', 1, 'verifying', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd10-1044-70b3-b473-ad61a1fd5c4a', 1, 'pending', 1, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd10-1044-70b3-b473-ad61a1fd5c4a', 0, 'pending', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd10-1044-70b3-b473-ad61a1fd5c4a', 0, 'in_progress', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd10-1044-70b3-b473-ad61a1fd5c4a', 0, 'succeeded', 1, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd10-1044-70b3-b473-ad61a1fd5c4a', 0, 'verifying', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd10-2331-7d9d-b7a8-91e9f4265068', 0, 'pending', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd10-2331-7d9d-b7a8-91e9f4265068', 0, 'succeeded', 1, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd10-2331-7d9d-b7a8-91e9f4265068', 0, 'in_progress', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd10-2b8a-7004-aba3-0606d5c508d0', 0, 'pending', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd10-2bea-7bdf-a7e6-fb0050fc3d3f', 0, 'pending', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd10-2b8a-7004-aba3-0606d5c508d0', 0, 'in_progress', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd10-2bea-7bdf-a7e6-fb0050fc3d3f', 0, 'in_progress', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd10-2b8a-7004-aba3-0606d5c508d0', 0, 'succeeded', 1, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd10-2b8a-7004-aba3-0606d5c508d0', 0, 'verifying', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd10-2bea-7bdf-a7e6-fb0050fc3d3f', 0, 'succeeded', 1, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd10-2bea-7bdf-a7e6-fb0050fc3d3f', 0, 'verifying', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd10-3b11-7e07-a123-8a83c88eb4ca', 0, 'pending', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd10-3b11-7e07-a123-8a83c88eb4ca', 0, 'succeeded', 1, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd10-3b11-7e07-a123-8a83c88eb4ca', 0, 'in_progress', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd10-471b-7ab1-b517-b83aef85ce44', 0, 'pending', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd10-471b-7ab1-b517-b83aef85ce44', 0, 'in_progress', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd10-471b-7ab1-b517-b83aef85ce44', 0, 'succeeded', 1, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd10-471b-7ab1-b517-b83aef85ce44', 0, 'verifying', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd10-5426-7797-abab-cb1012f97404', 0, 'pending', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd10-5426-7797-abab-cb1012f97404', 0, 'in_progress', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd10-5426-7797-abab-cb1012f97404', 0, 'succeeded', 1, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd10-5426-7797-abab-cb1012f97404', 0, 'verifying', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd10-5f17-7255-9e89-a3b34e788fb4', 0, 'pending', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd10-5f17-7255-9e89-a3b34e788fb4', 0, 'succeeded', 1, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd10-5f17-7255-9e89-a3b34e788fb4', 0, 'in_progress', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd10-6c40-7d9c-b4bf-9a09e36b8935', 0, 'pending', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd10-6c40-7d9c-b4bf-9a09e36b8935', 0, 'in_progress', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd10-6c40-7d9c-b4bf-9a09e36b8935', 0, 'succeeded', 1, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd10-6c40-7d9c-b4bf-9a09e36b8935', 0, 'verifying', 0, 0);

INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (1, '01a2fd0f-d102-7d46-9462-d91ad1f72371', '2027-01-10 00:46:41.988098+00', 'created', 'info', NULL, NULL, 'system', 'created for 2 agents', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (2, '01a2fd0f-d102-7d46-9462-d91ad1f72371', '2027-01-10 00:46:43.249396+00', 'started', 'info', NULL, NULL, 'system', 'rollout started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (3, '01a2fd0f-d102-7d46-9462-d91ad1f72371', '2027-01-10 00:46:43.249396+00', 'wave_started', 'info', 0, NULL, 'system', 'wave 1 ("canary") started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (4, '01a2fd0f-d102-7d46-9462-d91ad1f72371', '2027-01-10 00:46:46.647164+00', 'wave_completed', 'info', 0, NULL, 'system', 'wave 1 ("canary") finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (5, '01a2fd0f-d102-7d46-9462-d91ad1f72371', '2027-01-10 00:46:46.647164+00', 'waiting_approval', 'info', NULL, NULL, 'system', 'wave 2 ("rest") is awaiting approval', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (6, '01a2fd0f-d102-7d46-9462-d91ad1f72371', '2027-01-10 00:46:46.95775+00', 'approved', 'info', NULL, NULL, 'token:01a2fd0f-b72a-7af8-be90-4226aae7e25d', 'wave 2 ("rest") was approved', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (7, '01a2fd0f-d102-7d46-9462-d91ad1f72371', '2027-01-10 00:46:50.849704+00', 'wave_completed', 'info', 1, NULL, 'system', 'wave 2 ("rest") finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (8, '01a2fd0f-d102-7d46-9462-d91ad1f72371', '2027-01-10 00:46:50.849704+00', 'completed', 'info', NULL, NULL, 'system', 'all waves finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (9, '01a2fd10-1044-70b3-b473-ad61a1fd5c4a', '2027-01-10 00:46:58.129135+00', 'created', 'info', NULL, NULL, 'system', 'created for 2 agents', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (10, '01a2fd10-1044-70b3-b473-ad61a1fd5c4a', '2027-01-10 00:46:59.166298+00', 'started', 'info', NULL, NULL, 'system', 'rollout started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (11, '01a2fd10-1044-70b3-b473-ad61a1fd5c4a', '2027-01-10 00:46:59.166298+00', 'wave_started', 'info', 0, NULL, 'system', 'wave 1 ("canary") started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (12, '01a2fd10-1044-70b3-b473-ad61a1fd5c4a', '2027-01-10 00:47:01.268003+00', 'wave_completed', 'info', 0, NULL, 'system', 'wave 1 ("canary") finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (13, '01a2fd10-1044-70b3-b473-ad61a1fd5c4a', '2027-01-10 00:47:01.268003+00', 'waiting_approval', 'info', NULL, NULL, 'system', 'wave 2 ("rest") is awaiting approval', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (14, '01a2fd10-2331-7d9d-b7a8-91e9f4265068', '2027-01-10 00:47:03.009425+00', 'created', 'info', NULL, NULL, 'gitops', 'created for 1 agent', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (15, '01a2fd10-2331-7d9d-b7a8-91e9f4265068', '2027-01-10 00:47:03.062438+00', 'started', 'info', NULL, NULL, 'system', 'rollout started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (16, '01a2fd10-2331-7d9d-b7a8-91e9f4265068', '2027-01-10 00:47:03.062438+00', 'wave_started', 'info', 0, NULL, 'system', 'wave 1 ("all") started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (17, '01a2fd10-2331-7d9d-b7a8-91e9f4265068', '2027-01-10 00:47:04.324592+00', 'wave_completed', 'info', 0, NULL, 'system', 'wave 1 ("all") finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (18, '01a2fd10-2331-7d9d-b7a8-91e9f4265068', '2027-01-10 00:47:04.324592+00', 'completed', 'info', NULL, NULL, 'system', 'all waves finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (19, '01a2fd10-2b8a-7004-aba3-0606d5c508d0', '2027-01-10 00:47:05.12511+00', 'created', 'info', NULL, NULL, 'gitops', 'created for 1 agent', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (20, '01a2fd10-2bea-7bdf-a7e6-fb0050fc3d3f', '2027-01-10 00:47:05.205933+00', 'created', 'info', NULL, NULL, 'gitops', 'created for 1 agent', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (21, '01a2fd10-2b8a-7004-aba3-0606d5c508d0', '2027-01-10 00:47:05.261255+00', 'started', 'info', NULL, NULL, 'system', 'rollout started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (22, '01a2fd10-2b8a-7004-aba3-0606d5c508d0', '2027-01-10 00:47:05.261255+00', 'wave_started', 'info', 0, NULL, 'system', 'wave 1 ("all") started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (23, '01a2fd10-2bea-7bdf-a7e6-fb0050fc3d3f', '2027-01-10 00:47:05.298742+00', 'started', 'info', NULL, NULL, 'system', 'rollout started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (24, '01a2fd10-2bea-7bdf-a7e6-fb0050fc3d3f', '2027-01-10 00:47:05.298742+00', 'wave_started', 'info', 0, NULL, 'system', 'wave 1 ("all") started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (25, '01a2fd10-2b8a-7004-aba3-0606d5c508d0', '2027-01-10 00:47:07.591281+00', 'wave_completed', 'info', 0, NULL, 'system', 'wave 1 ("all") finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (26, '01a2fd10-2b8a-7004-aba3-0606d5c508d0', '2027-01-10 00:47:07.591281+00', 'completed', 'info', NULL, NULL, 'system', 'all waves finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (27, '01a2fd10-2bea-7bdf-a7e6-fb0050fc3d3f', '2027-01-10 00:47:07.620429+00', 'wave_completed', 'info', 0, NULL, 'system', 'wave 1 ("all") finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (28, '01a2fd10-2bea-7bdf-a7e6-fb0050fc3d3f', '2027-01-10 00:47:07.620429+00', 'completed', 'info', NULL, NULL, 'system', 'all waves finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (29, '01a2fd10-3b11-7e07-a123-8a83c88eb4ca', '2027-01-10 00:47:09.082957+00', 'created', 'info', NULL, NULL, 'gitops', 'created for 1 agent', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (30, '01a2fd10-3b11-7e07-a123-8a83c88eb4ca', '2027-01-10 00:47:09.123297+00', 'started', 'info', NULL, NULL, 'system', 'rollout started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (31, '01a2fd10-3b11-7e07-a123-8a83c88eb4ca', '2027-01-10 00:47:09.123297+00', 'wave_started', 'info', 0, NULL, 'system', 'wave 1 ("all") started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (32, '01a2fd10-3b11-7e07-a123-8a83c88eb4ca', '2027-01-10 00:47:10.451505+00', 'wave_completed', 'info', 0, NULL, 'system', 'wave 1 ("all") finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (33, '01a2fd10-3b11-7e07-a123-8a83c88eb4ca', '2027-01-10 00:47:10.451505+00', 'completed', 'info', NULL, NULL, 'system', 'all waves finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (34, '01a2fd10-471b-7ab1-b517-b83aef85ce44', '2027-01-10 00:47:12.160709+00', 'created', 'info', NULL, NULL, 'gitops', 'created for 1 agent', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (35, '01a2fd10-471b-7ab1-b517-b83aef85ce44', '2027-01-10 00:47:12.179563+00', 'started', 'info', NULL, NULL, 'system', 'rollout started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (36, '01a2fd10-471b-7ab1-b517-b83aef85ce44', '2027-01-10 00:47:12.179563+00', 'wave_started', 'info', 0, NULL, 'system', 'wave 1 ("all") started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (37, '01a2fd10-471b-7ab1-b517-b83aef85ce44', '2027-01-10 00:47:14.356377+00', 'wave_completed', 'info', 0, NULL, 'system', 'wave 1 ("all") finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (38, '01a2fd10-471b-7ab1-b517-b83aef85ce44', '2027-01-10 00:47:14.356377+00', 'completed', 'info', NULL, NULL, 'system', 'all waves finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (39, '01a2fd10-5426-7797-abab-cb1012f97404', '2027-01-10 00:47:15.512086+00', 'created', 'info', NULL, NULL, 'gitops', 'created for 1 agent', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (40, '01a2fd10-5426-7797-abab-cb1012f97404', '2027-01-10 00:47:15.553075+00', 'started', 'info', NULL, NULL, 'system', 'rollout started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (41, '01a2fd10-5426-7797-abab-cb1012f97404', '2027-01-10 00:47:15.553075+00', 'wave_started', 'info', 0, NULL, 'system', 'wave 1 ("all") started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (42, '01a2fd10-5426-7797-abab-cb1012f97404', '2027-01-10 00:47:17.931694+00', 'wave_completed', 'info', 0, NULL, 'system', 'wave 1 ("all") finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (43, '01a2fd10-5426-7797-abab-cb1012f97404', '2027-01-10 00:47:17.931694+00', 'completed', 'info', NULL, NULL, 'system', 'all waves finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (44, '01a2fd10-5f17-7255-9e89-a3b34e788fb4', '2027-01-10 00:47:19.109874+00', 'created', 'info', NULL, NULL, 'token:01a2fd0f-b72a-7af8-be90-4226aae7e25d', 'created for 1 agent', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (45, '01a2fd10-5f17-7255-9e89-a3b34e788fb4', '2027-01-10 00:47:19.198739+00', 'started', 'info', NULL, NULL, 'system', 'rollout started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (46, '01a2fd10-5f17-7255-9e89-a3b34e788fb4', '2027-01-10 00:47:19.198739+00', 'wave_started', 'info', 0, NULL, 'system', 'wave 1 ("all") started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (47, '01a2fd10-5f17-7255-9e89-a3b34e788fb4', '2027-01-10 00:47:20.388227+00', 'wave_completed', 'info', 0, NULL, 'system', 'wave 1 ("all") finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (48, '01a2fd10-5f17-7255-9e89-a3b34e788fb4', '2027-01-10 00:47:20.388227+00', 'completed', 'info', NULL, NULL, 'system', 'all waves finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (49, '01a2fd10-6c40-7d9c-b4bf-9a09e36b8935', '2027-01-10 00:47:21.827511+00', 'created', 'info', NULL, NULL, 'gitops', 'created for 1 agent', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (50, '01a2fd10-6c40-7d9c-b4bf-9a09e36b8935', '2027-01-10 00:47:21.849583+00', 'started', 'info', NULL, NULL, 'system', 'rollout started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (51, '01a2fd10-6c40-7d9c-b4bf-9a09e36b8935', '2027-01-10 00:47:21.849583+00', 'wave_started', 'info', 0, NULL, 'system', 'wave 1 ("all") started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (52, '01a2fd10-6c40-7d9c-b4bf-9a09e36b8935', '2027-01-10 00:47:40.853049+00', 'wave_completed', 'info', 0, NULL, 'system', 'wave 1 ("all") finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (53, '01a2fd10-6c40-7d9c-b4bf-9a09e36b8935', '2027-01-10 00:47:40.853049+00', 'completed', 'info', NULL, NULL, 'system', 'all waves finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (54, '01a2fd10-6c40-7d9c-b4bf-9a09e36b8935', '2027-01-10 00:48:07.523416+00', 'regression', 'error', NULL, NULL, 'system', 'regression after the rollout completed: otlp_grpc: 94 % of logs dropped; the fleet has no unchanged agent to compare with (on qa-1)', '{}');

INSERT INTO public.rollout_flows (rollout_id, agent_id, before, attempt, outcome, result, baseline) VALUES ('01a2fd10-6c40-7d9c-b4bf-9a09e36b8935', '01a2fd0f-c375-733f-8591-c5948c35905e', NULL, 1, 'passed', '{"volumes": [{"after": 99.971, "before": 100.012, "signal": "logs", "exporter": ""}, {"after": 99.971, "before": 100.012, "signal": "logs", "exporter": "otlp_grpc"}], "findings": [{"text": "data is flowing", "hosts": ["qa-1"], "agents": 1, "finding": "flowing"}], "components": [{"id": "otlp_grpc", "kind": "exporter", "after": {"lost": 0.0, "items": 99.971, "queue": 0, "agents": 1}, "before": {"lost": 0.0, "items": 100.012, "queue": 0, "agents": 1}, "signal": "logs"}, {"id": "otlp", "kind": "receiver", "after": {"lost": 0.0, "items": 99.971, "queue": 0, "agents": 1}, "before": {"lost": 0.0, "items": 100.012, "queue": 0, "agents": 1}, "signal": "logs"}]}', '\x010100000000000100020000096f746c705f67727063000100046f746c700006000001a2fd0fcb5c000001a2fd0fdf47000001a2fd0ff36a000200000442c8199500010142c819950000000000000000000001a2fd0fcb5c000001a2fd0ff36a000001a2fd1007c0000200000442c833b800010142c833b80000000000000000000001a2fd0fcb5c000001a2fd1007c0000001a2fd101b75000200000442c7e70100010142c7e7010000000000000000000001a2fd0fcb5c000001a2fd101b75000001a2fd103072000200000442c7ccbc00010142c7ccbc0000000000000000000001a2fd0fcb5c000001a2fd103072000001a2fd104890000200000442c8456c00010142c8456c0000000000000000000001a2fd0fcb5c000001a2fd104890000001a2fd105ca6000200000442c7d22100010142c7d2210000000000000000');

INSERT INTO public.rollout_news (rollout_id, agent_id, changed_in, collector_id) VALUES ('01a2fd10-1044-70b3-b473-ad61a1fd5c4a', '01a2fd0f-c463-71a4-9b3a-443c7f197fa3', '2116', NULL);
INSERT INTO public.rollout_news (rollout_id, agent_id, changed_in, collector_id) VALUES ('01a2fd10-1044-70b3-b473-ad61a1fd5c4a', '428534b4-3ce4-aca6-0f6f-89289f792aa8', '2118', '01a2fd0f-c463-71a4-9b3a-443c7f197fa3');
INSERT INTO public.rollout_news (rollout_id, agent_id, changed_in, collector_id) VALUES ('01a2fd10-1044-70b3-b473-ad61a1fd5c4a', 'e4fc4a3e-da8b-8bdc-ddfc-e00e2f8ccc5e', '2671', '01a2fd0f-c436-7f4d-ac39-ef01082eb222');
INSERT INTO public.rollout_news (rollout_id, agent_id, changed_in, collector_id) VALUES ('01a2fd10-1044-70b3-b473-ad61a1fd5c4a', '01a2fd0f-c436-7f4d-ac39-ef01082eb222', '2671', NULL);

INSERT INTO public.rollout_targets (rollout_id, agent_id, wave, host_name, from_ref, to_ref, status, reason, message, attempt, executor_ref, progress, observations, created_at, started_at, verified_at, finished_at, updated_at, errors_before) VALUES ('01a2fd0f-d102-7d46-9462-d91ad1f72371', '01a2fd0f-c436-7f4d-ac39-ef01082eb222', 0, 'payments-1', 'none', 'd0b4d09d28cc75e3', 'succeeded', '', '', 1, NULL, '{"phase": "succeeded", "steps": [{"name": "offered", "status": "done", "startedAt": "2027-01-10T00:46:43.470020Z"}, {"name": "downloading", "status": "done"}, {"name": "verifying", "status": "done"}, {"name": "installing", "status": "done"}, {"name": "restarting", "status": "done"}, {"name": "health_check", "status": "done"}, {"name": "health_wait", "status": "done", "startedAt": "2027-01-10T00:46:45.567450Z", "finishedAt": "2027-01-10T00:46:46.647164Z"}], "source": "package_status", "attempt": 1, "toVersion": "d0b4d09d28cc75e3", "updatedAt": "2027-01-10T00:46:46.647164Z", "fromVersion": "none"}', '{"wasHealthy": true}', '2027-01-10 00:46:41.636381+00', '2027-01-10 00:46:43.47002+00', '2027-01-10 00:46:45.56745+00', '2027-01-10 00:46:46.647164+00', '2027-01-10 00:46:46.652122+00', NULL);
INSERT INTO public.rollout_targets (rollout_id, agent_id, wave, host_name, from_ref, to_ref, status, reason, message, attempt, executor_ref, progress, observations, created_at, started_at, verified_at, finished_at, updated_at, errors_before) VALUES ('01a2fd0f-d102-7d46-9462-d91ad1f72371', '01a2fd0f-c463-71a4-9b3a-443c7f197fa3', 1, 'payments-2', 'none', 'd0b4d09d28cc75e3', 'succeeded', '', '', 1, NULL, '{"phase": "succeeded", "steps": [{"name": "offered", "status": "done", "startedAt": "2027-01-10T00:46:47.734270Z"}, {"name": "downloading", "status": "done"}, {"name": "verifying", "status": "done"}, {"name": "installing", "status": "done"}, {"name": "restarting", "status": "done"}, {"name": "health_check", "status": "done"}, {"name": "health_wait", "status": "done", "startedAt": "2027-01-10T00:46:49.803404Z", "finishedAt": "2027-01-10T00:46:50.849704Z"}], "source": "package_status", "attempt": 1, "toVersion": "d0b4d09d28cc75e3", "updatedAt": "2027-01-10T00:46:50.849704Z", "fromVersion": "none"}', '{"wasHealthy": true}', '2027-01-10 00:46:41.636381+00', '2027-01-10 00:46:47.73427+00', '2027-01-10 00:46:49.803404+00', '2027-01-10 00:46:50.849704+00', '2027-01-10 00:46:50.854094+00', NULL);
INSERT INTO public.rollout_targets (rollout_id, agent_id, wave, host_name, from_ref, to_ref, status, reason, message, attempt, executor_ref, progress, observations, created_at, started_at, verified_at, finished_at, updated_at, errors_before) VALUES ('01a2fd10-1044-70b3-b473-ad61a1fd5c4a', '01a2fd0f-c436-7f4d-ac39-ef01082eb222', 1, 'payments-1', 'd0b4d09d28cc75e3', 'c8bbf4fb177d676d', 'pending', '', '', 0, NULL, '{}', '{}', '2027-01-10 00:46:58.074154+00', NULL, NULL, NULL, '2027-01-10 00:46:58.074154+00', NULL);
INSERT INTO public.rollout_targets (rollout_id, agent_id, wave, host_name, from_ref, to_ref, status, reason, message, attempt, executor_ref, progress, observations, created_at, started_at, verified_at, finished_at, updated_at, errors_before) VALUES ('01a2fd10-1044-70b3-b473-ad61a1fd5c4a', '01a2fd0f-c463-71a4-9b3a-443c7f197fa3', 0, 'payments-2', 'd0b4d09d28cc75e3', 'c8bbf4fb177d676d', 'succeeded', '', '', 1, NULL, '{"phase": "succeeded", "steps": [{"name": "offered", "status": "done", "startedAt": "2027-01-10T00:46:59.193154Z"}, {"name": "downloading", "status": "done"}, {"name": "verifying", "status": "done"}, {"name": "installing", "status": "done"}, {"name": "restarting", "status": "done"}, {"name": "health_check", "status": "done"}, {"name": "health_wait", "status": "done", "startedAt": "2027-01-10T00:47:00.220789Z", "finishedAt": "2027-01-10T00:47:01.268003Z"}], "source": "package_status", "attempt": 1, "toVersion": "c8bbf4fb177d676d", "updatedAt": "2027-01-10T00:47:01.268003Z", "fromVersion": "d0b4d09d28cc75e3"}', '{"wasHealthy": true}', '2027-01-10 00:46:58.074154+00', '2027-01-10 00:46:59.193154+00', '2027-01-10 00:47:00.220789+00', '2027-01-10 00:47:01.268003+00', '2027-01-10 00:47:01.269281+00', NULL);
INSERT INTO public.rollout_targets (rollout_id, agent_id, wave, host_name, from_ref, to_ref, status, reason, message, attempt, executor_ref, progress, observations, created_at, started_at, verified_at, finished_at, updated_at, errors_before) VALUES ('01a2fd10-2331-7d9d-b7a8-91e9f4265068', '01a2fd0f-c334-7da3-b2db-fea8571651b1', 0, 'staging-1', 'e58cf8f961824d3abf01d78bdef636181ba9f92dbe634e9ea9397dbbd2a09bf6', 'e2b61246e684584ccc8565cdec5e8a87dfe84d78d57de96fa6a7f956c9b2a8b6', 'succeeded', '', '', 1, NULL, '{"phase": "succeeded", "steps": [{"name": "offered", "status": "done", "startedAt": "2027-01-10T00:47:03.062438Z"}, {"name": "applying", "status": "done"}, {"name": "health_wait", "status": "done", "startedAt": "2027-01-10T00:47:03.273808Z", "finishedAt": "2027-01-10T00:47:04.324592Z"}], "source": "agent", "attempt": 1, "updatedAt": "2027-01-10T00:47:04.324592Z"}', '{"wasHealthy": true}', '2027-01-10 00:47:02.963434+00', '2027-01-10 00:47:03.062438+00', '2027-01-10 00:47:03.273808+00', '2027-01-10 00:47:04.324592+00', '2027-01-10 00:47:04.329373+00', NULL);
INSERT INTO public.rollout_targets (rollout_id, agent_id, wave, host_name, from_ref, to_ref, status, reason, message, attempt, executor_ref, progress, observations, created_at, started_at, verified_at, finished_at, updated_at, errors_before) VALUES ('01a2fd10-2b8a-7004-aba3-0606d5c508d0', '01a2fd0f-c395-7972-803d-07100eef60e8', 0, 'production-1', 'e58cf8f961824d3abf01d78bdef636181ba9f92dbe634e9ea9397dbbd2a09bf6', 'e2b61246e684584ccc8565cdec5e8a87dfe84d78d57de96fa6a7f956c9b2a8b6', 'succeeded', '', '', 1, NULL, '{"phase": "succeeded", "steps": [{"name": "offered", "status": "done", "startedAt": "2027-01-10T00:47:05.261255Z"}, {"name": "applying", "status": "done"}, {"name": "health_wait", "status": "done", "startedAt": "2027-01-10T00:47:05.724584Z", "finishedAt": "2027-01-10T00:47:07.591281Z"}], "source": "agent", "attempt": 1, "updatedAt": "2027-01-10T00:47:07.591281Z"}', '{"wasHealthy": true}', '2027-01-10 00:47:05.098705+00', '2027-01-10 00:47:05.261255+00', '2027-01-10 00:47:05.724584+00', '2027-01-10 00:47:07.591281+00', '2027-01-10 00:47:07.591974+00', NULL);
INSERT INTO public.rollout_targets (rollout_id, agent_id, wave, host_name, from_ref, to_ref, status, reason, message, attempt, executor_ref, progress, observations, created_at, started_at, verified_at, finished_at, updated_at, errors_before) VALUES ('01a2fd10-2bea-7bdf-a7e6-fb0050fc3d3f', '01a2fd0f-c3ac-7591-b528-726d29be2c7a', 0, 'retail-1', 'a0581d1e386d22b9273c62e7fdc81593ccfdfe3045d53430b78ac702fbc84181', 'dfbc493a4875d8e98da4364b600dbcbf939c47add069f871781ddf2d2100a25e', 'succeeded', '', '', 1, NULL, '{"phase": "succeeded", "steps": [{"name": "offered", "status": "done", "startedAt": "2027-01-10T00:47:05.298742Z"}, {"name": "applying", "status": "done"}, {"name": "health_wait", "status": "done", "startedAt": "2027-01-10T00:47:05.758019Z", "finishedAt": "2027-01-10T00:47:07.620429Z"}], "source": "agent", "attempt": 1, "updatedAt": "2027-01-10T00:47:07.620429Z"}', '{"wasHealthy": true}', '2027-01-10 00:47:05.194958+00', '2027-01-10 00:47:05.298742+00', '2027-01-10 00:47:05.758019+00', '2027-01-10 00:47:07.620429+00', '2027-01-10 00:47:07.626131+00', NULL);
INSERT INTO public.rollout_targets (rollout_id, agent_id, wave, host_name, from_ref, to_ref, status, reason, message, attempt, executor_ref, progress, observations, created_at, started_at, verified_at, finished_at, updated_at, errors_before) VALUES ('01a2fd10-3b11-7e07-a123-8a83c88eb4ca', '01a2fd0f-c334-7da3-b2db-fea8571651b1', 0, 'staging-1', 'e2b61246e684584ccc8565cdec5e8a87dfe84d78d57de96fa6a7f956c9b2a8b6', '2c01e3a4460debb582ddb0e00fd6c2649da0316cdca5fd5ade56b096e0cb6068', 'succeeded', '', '', 1, NULL, '{"phase": "succeeded", "steps": [{"name": "offered", "status": "done", "startedAt": "2027-01-10T00:47:09.123297Z"}, {"name": "applying", "status": "done"}, {"name": "health_wait", "status": "done", "startedAt": "2027-01-10T00:47:09.214076Z", "finishedAt": "2027-01-10T00:47:10.451505Z"}], "source": "agent", "attempt": 1, "updatedAt": "2027-01-10T00:47:10.451505Z"}', '{"wasHealthy": true}', '2027-01-10 00:47:09.07411+00', '2027-01-10 00:47:09.123297+00', '2027-01-10 00:47:09.214076+00', '2027-01-10 00:47:10.451505+00', '2027-01-10 00:47:10.452203+00', NULL);
INSERT INTO public.rollout_targets (rollout_id, agent_id, wave, host_name, from_ref, to_ref, status, reason, message, attempt, executor_ref, progress, observations, created_at, started_at, verified_at, finished_at, updated_at, errors_before) VALUES ('01a2fd10-471b-7ab1-b517-b83aef85ce44', '01a2fd0f-c3ac-7591-b528-726d29be2c7a', 0, 'retail-1', 'dfbc493a4875d8e98da4364b600dbcbf939c47add069f871781ddf2d2100a25e', 'a0581d1e386d22b9273c62e7fdc81593ccfdfe3045d53430b78ac702fbc84181', 'succeeded', '', '', 1, NULL, '{"phase": "succeeded", "steps": [{"name": "offered", "status": "done", "startedAt": "2027-01-10T00:47:12.179563Z"}, {"name": "applying", "status": "done"}, {"name": "health_wait", "status": "done", "startedAt": "2027-01-10T00:47:12.542273Z", "finishedAt": "2027-01-10T00:47:14.356377Z"}], "source": "agent", "attempt": 1, "updatedAt": "2027-01-10T00:47:14.356377Z"}', '{"wasHealthy": true}', '2027-01-10 00:47:12.155698+00', '2027-01-10 00:47:12.179563+00', '2027-01-10 00:47:12.542273+00', '2027-01-10 00:47:14.356377+00', '2027-01-10 00:47:14.361126+00', NULL);
INSERT INTO public.rollout_targets (rollout_id, agent_id, wave, host_name, from_ref, to_ref, status, reason, message, attempt, executor_ref, progress, observations, created_at, started_at, verified_at, finished_at, updated_at, errors_before) VALUES ('01a2fd10-5426-7797-abab-cb1012f97404', '01a2fd0f-c353-73f4-ae0a-d229806965d5', 0, 'lab-1', '95eb90ff6cefd83e1ed55f89d822f902922b40d9cc7dc4507f31bdbcd0ae2a90', '29a6ed2fff4d22dc7ad0cde972ce47dc67e5c0d53baec674e62999ab4eeeab8f', 'succeeded', '', '', 1, NULL, '{"phase": "succeeded", "steps": [{"name": "offered", "status": "done", "startedAt": "2027-01-10T00:47:15.553075Z"}, {"name": "applying", "status": "done"}, {"name": "health_wait", "status": "done", "startedAt": "2027-01-10T00:47:15.910581Z", "finishedAt": "2027-01-10T00:47:17.931694Z"}], "source": "agent", "attempt": 1, "updatedAt": "2027-01-10T00:47:17.931694Z"}', '{"wasHealthy": true}', '2027-01-10 00:47:15.494988+00', '2027-01-10 00:47:15.553075+00', '2027-01-10 00:47:15.910581+00', '2027-01-10 00:47:17.931694+00', '2027-01-10 00:47:17.932236+00', NULL);
INSERT INTO public.rollout_targets (rollout_id, agent_id, wave, host_name, from_ref, to_ref, status, reason, message, attempt, executor_ref, progress, observations, created_at, started_at, verified_at, finished_at, updated_at, errors_before) VALUES ('01a2fd10-5f17-7255-9e89-a3b34e788fb4', '01a2fd0f-c353-73f4-ae0a-d229806965d5', 0, 'lab-1', '29a6ed2fff4d22dc7ad0cde972ce47dc67e5c0d53baec674e62999ab4eeeab8f', '95eb90ff6cefd83e1ed55f89d822f902922b40d9cc7dc4507f31bdbcd0ae2a90', 'succeeded', '', '', 1, NULL, '{"phase": "succeeded", "steps": [{"name": "offered", "status": "done", "startedAt": "2027-01-10T00:47:19.198739Z"}, {"name": "applying", "status": "done"}, {"name": "health_wait", "status": "done", "startedAt": "2027-01-10T00:47:19.370494Z", "finishedAt": "2027-01-10T00:47:20.388227Z"}], "source": "agent", "attempt": 1, "updatedAt": "2027-01-10T00:47:20.388227Z"}', '{"wasHealthy": true}', '2027-01-10 00:47:19.104104+00', '2027-01-10 00:47:19.198739+00', '2027-01-10 00:47:19.370494+00', '2027-01-10 00:47:20.388227+00', '2027-01-10 00:47:20.389053+00', NULL);
INSERT INTO public.rollout_targets (rollout_id, agent_id, wave, host_name, from_ref, to_ref, status, reason, message, attempt, executor_ref, progress, observations, created_at, started_at, verified_at, finished_at, updated_at, errors_before) VALUES ('01a2fd10-6c40-7d9c-b4bf-9a09e36b8935', '01a2fd0f-c375-733f-8591-c5948c35905e', 0, 'qa-1', '58c5a5b78cfa46f1ea0fbd240056822002ca453c4511cefe3b5a5dfb85745440', 'dda73c3df3fc118ce31c993152be8bf9af0d0e52ed587375fa49205f3499ed48', 'succeeded', '', '', 1, NULL, '{"phase": "succeeded", "steps": [{"name": "offered", "status": "done", "startedAt": "2027-01-10T00:47:23.096672Z"}, {"name": "applying", "status": "done"}, {"name": "health_wait", "status": "done", "startedAt": "2027-01-10T00:47:23.222873Z", "finishedAt": "2027-01-10T00:47:39.853511Z"}], "source": "agent", "attempt": 1, "updatedAt": "2027-01-10T00:47:39.853511Z"}', '{"wasHealthy": true}', '2027-01-10 00:47:21.82392+00', '2027-01-10 00:47:23.096672+00', '2027-01-10 00:47:23.222873+00', '2027-01-10 00:47:39.853511+00', '2027-01-10 00:47:39.854858+00', NULL);

INSERT INTO public.rollout_waves (rollout_id, wave, name, require_approval, status, approved_by, approved_at, acknowledged_failures, started_at, finished_at, checks, check_hosts, data_flow) VALUES ('01a2fd0f-d102-7d46-9462-d91ad1f72371', 0, 'canary', false, 'completed', NULL, NULL, 0, '2027-01-10 00:46:43.331527+00', '2027-01-10 00:46:46.652122+00', '{}', NULL, NULL);
INSERT INTO public.rollout_waves (rollout_id, wave, name, require_approval, status, approved_by, approved_at, acknowledged_failures, started_at, finished_at, checks, check_hosts, data_flow) VALUES ('01a2fd0f-d102-7d46-9462-d91ad1f72371', 1, 'rest', true, 'completed', 'token:01a2fd0f-b72a-7af8-be90-4226aae7e25d', '2027-01-10 00:46:46.95775+00', 0, '2027-01-10 00:46:46.95775+00', '2027-01-10 00:46:50.854094+00', '{}', NULL, NULL);
INSERT INTO public.rollout_waves (rollout_id, wave, name, require_approval, status, approved_by, approved_at, acknowledged_failures, started_at, finished_at, checks, check_hosts, data_flow) VALUES ('01a2fd10-1044-70b3-b473-ad61a1fd5c4a', 0, 'canary', false, 'completed', NULL, NULL, 0, '2027-01-10 00:46:59.166877+00', '2027-01-10 00:47:01.269281+00', '{}', NULL, NULL);
INSERT INTO public.rollout_waves (rollout_id, wave, name, require_approval, status, approved_by, approved_at, acknowledged_failures, started_at, finished_at, checks, check_hosts, data_flow) VALUES ('01a2fd10-1044-70b3-b473-ad61a1fd5c4a', 1, 'rest', true, 'waiting_approval', NULL, NULL, 0, NULL, NULL, '{}', NULL, NULL);
INSERT INTO public.rollout_waves (rollout_id, wave, name, require_approval, status, approved_by, approved_at, acknowledged_failures, started_at, finished_at, checks, check_hosts, data_flow) VALUES ('01a2fd10-2331-7d9d-b7a8-91e9f4265068', 0, 'all', false, 'completed', NULL, NULL, 0, '2027-01-10 00:47:03.064026+00', '2027-01-10 00:47:04.329373+00', '{}', NULL, NULL);
INSERT INTO public.rollout_waves (rollout_id, wave, name, require_approval, status, approved_by, approved_at, acknowledged_failures, started_at, finished_at, checks, check_hosts, data_flow) VALUES ('01a2fd10-2b8a-7004-aba3-0606d5c508d0', 0, 'all', false, 'completed', NULL, NULL, 0, '2027-01-10 00:47:05.261859+00', '2027-01-10 00:47:07.591974+00', '{}', NULL, NULL);
INSERT INTO public.rollout_waves (rollout_id, wave, name, require_approval, status, approved_by, approved_at, acknowledged_failures, started_at, finished_at, checks, check_hosts, data_flow) VALUES ('01a2fd10-2bea-7bdf-a7e6-fb0050fc3d3f', 0, 'all', false, 'completed', NULL, NULL, 0, '2027-01-10 00:47:05.299381+00', '2027-01-10 00:47:07.626131+00', '{}', NULL, NULL);
INSERT INTO public.rollout_waves (rollout_id, wave, name, require_approval, status, approved_by, approved_at, acknowledged_failures, started_at, finished_at, checks, check_hosts, data_flow) VALUES ('01a2fd10-3b11-7e07-a123-8a83c88eb4ca', 0, 'all', false, 'completed', NULL, NULL, 0, '2027-01-10 00:47:09.1239+00', '2027-01-10 00:47:10.452203+00', '{}', NULL, NULL);
INSERT INTO public.rollout_waves (rollout_id, wave, name, require_approval, status, approved_by, approved_at, acknowledged_failures, started_at, finished_at, checks, check_hosts, data_flow) VALUES ('01a2fd10-471b-7ab1-b517-b83aef85ce44', 0, 'all', false, 'completed', NULL, NULL, 0, '2027-01-10 00:47:12.180095+00', '2027-01-10 00:47:14.361126+00', '{}', NULL, NULL);
INSERT INTO public.rollout_waves (rollout_id, wave, name, require_approval, status, approved_by, approved_at, acknowledged_failures, started_at, finished_at, checks, check_hosts, data_flow) VALUES ('01a2fd10-5426-7797-abab-cb1012f97404', 0, 'all', false, 'completed', NULL, NULL, 0, '2027-01-10 00:47:15.553727+00', '2027-01-10 00:47:17.932236+00', '{}', NULL, NULL);
INSERT INTO public.rollout_waves (rollout_id, wave, name, require_approval, status, approved_by, approved_at, acknowledged_failures, started_at, finished_at, checks, check_hosts, data_flow) VALUES ('01a2fd10-5f17-7255-9e89-a3b34e788fb4', 0, 'all', false, 'completed', NULL, NULL, 0, '2027-01-10 00:47:19.199398+00', '2027-01-10 00:47:20.389053+00', '{}', NULL, NULL);
INSERT INTO public.rollout_waves (rollout_id, wave, name, require_approval, status, approved_by, approved_at, acknowledged_failures, started_at, finished_at, checks, check_hosts, data_flow) VALUES ('01a2fd10-6c40-7d9c-b4bf-9a09e36b8935', 0, 'all', false, 'completed', NULL, NULL, 0, '2027-01-10 00:47:21.851062+00', '2027-01-10 00:47:40.854345+00', '{}', NULL, '{"failed": 0, "nextAt": "1970-01-01T00:00:00Z", "settled": 0, "summary": {"volumes": [{"after": 99.971, "before": 100.012, "signal": "logs", "exporter": ""}, {"after": 99.971, "before": 100.012, "signal": "logs", "exporter": "otlp_grpc"}], "findings": [{"text": "data is flowing", "hosts": ["qa-1"], "agents": 1, "finding": "flowing"}], "components": [{"id": "otlp", "kind": "receiver", "after": {"lost": 0.0, "items": 99.971, "queue": 0, "agents": 1}, "before": {"lost": 0.0, "items": 100.012, "queue": 0, "agents": 1}, "signal": "logs"}, {"id": "otlp_grpc", "kind": "exporter", "after": {"lost": 0.0, "items": 99.971, "queue": 0, "agents": 1}, "before": {"lost": 0.0, "items": 100.012, "queue": 0, "agents": 1}, "signal": "logs"}]}, "volumeDrop": "", "observedSince": "1970-01-01T00:00:00Z"}');

INSERT INTO public.rollouts (id, kind, fleet, from_ref, to_ref, origin, created_by, request_reason, policy, annotations, status, status_reason, current_wave, wake_at, created_at, started_at, finished_at, updated_at, analysis, recorded_at) VALUES ('01a2fd0f-d102-7d46-9462-d91ad1f72371', 'version', 'payments/secrets', 'none', 'd0b4d09d28cc75e3', 'gitops', 'system', '', '{"name": "approved", "path": "objects.yaml", "waves": [{"name": "canary", "percent": 50, "requireApproval": false}, {"name": "rest", "percent": 100, "requireApproval": true}], "commit": "fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360", "freezes": [], "onFailure": "pause", "healthWait": "1s", "applyTimeout": "10m0s", "maxConcurrent": 0, "defaultTimezone": "UTC", "failureThreshold": {"maxFailed": 1, "maxFailedPercent": 0}, "timezoneAttribute": "site.timezone", "maintenanceWindows": [], "offlineGracePeriod": "15m0s", "requireRunningProof": true}', '{"executor": "", "authorEmail": "", "description": "backend-key", "executorRef": "secrets"}', 'completed', '', 1, NULL, '2027-01-10 00:46:41.636381+00', '2027-01-10 00:46:43.331527+00', '2027-01-10 00:46:50.854094+00', '2027-01-10 00:46:50.854095+00', NULL, NULL);
INSERT INTO public.rollouts (id, kind, fleet, from_ref, to_ref, origin, created_by, request_reason, policy, annotations, status, status_reason, current_wave, wake_at, created_at, started_at, finished_at, updated_at, analysis, recorded_at) VALUES ('01a2fd10-2331-7d9d-b7a8-91e9f4265068', 'config', 'staging', '', '93a3d634f35c5fcce0afbb5894b37d3d3164786d4ba9676c00384a0e470c2681', 'gitops', 'gitops', '', '{"name": "default", "path": "objects.yaml", "waves": [{"name": "all", "percent": 100, "requireApproval": false}], "commit": "93a3d634f35c5fcce0afbb5894b37d3d3164786d4ba9676c00384a0e470c2681", "freezes": [], "onFailure": "pause", "healthWait": "1s", "applyTimeout": "10m0s", "maxConcurrent": 0, "defaultTimezone": "UTC", "failureThreshold": {"maxFailed": 1, "maxFailedPercent": 0}, "timezoneAttribute": "site.timezone", "maintenanceWindows": [], "offlineGracePeriod": "15m0s", "requireRunningProof": true}', '{"previousRevision": "fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360"}', 'completed', '', 0, NULL, '2027-01-10 00:47:02.963434+00', '2027-01-10 00:47:03.064026+00', '2027-01-10 00:47:04.329373+00', '2027-01-10 00:47:04.329374+00', NULL, '2027-01-10 00:47:04.329374+00');
INSERT INTO public.rollouts (id, kind, fleet, from_ref, to_ref, origin, created_by, request_reason, policy, annotations, status, status_reason, current_wave, wake_at, created_at, started_at, finished_at, updated_at, analysis, recorded_at) VALUES ('01a2fd10-2b8a-7004-aba3-0606d5c508d0', 'config', 'production', '', '2b767eee71edde7c25c60ef94027071943f6170cf1153346c7a29c3a746458fa', 'gitops', 'gitops', '', '{"name": "default", "path": "objects.yaml", "waves": [{"name": "all", "percent": 100, "requireApproval": false}], "commit": "2b767eee71edde7c25c60ef94027071943f6170cf1153346c7a29c3a746458fa", "freezes": [], "onFailure": "pause", "healthWait": "1s", "applyTimeout": "10m0s", "maxConcurrent": 0, "defaultTimezone": "UTC", "failureThreshold": {"maxFailed": 1, "maxFailedPercent": 0}, "timezoneAttribute": "site.timezone", "maintenanceWindows": [], "offlineGracePeriod": "15m0s", "requireRunningProof": true}', '{"previousRevision": "fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360"}', 'completed', '', 0, NULL, '2027-01-10 00:47:05.098705+00', '2027-01-10 00:47:05.261859+00', '2027-01-10 00:47:07.591974+00', '2027-01-10 00:47:07.591975+00', NULL, '2027-01-10 00:47:07.591975+00');
INSERT INTO public.rollouts (id, kind, fleet, from_ref, to_ref, origin, created_by, request_reason, policy, annotations, status, status_reason, current_wave, wake_at, created_at, started_at, finished_at, updated_at, analysis, recorded_at) VALUES ('01a2fd10-2bea-7bdf-a7e6-fb0050fc3d3f', 'config', 'retail', '', '2b767eee71edde7c25c60ef94027071943f6170cf1153346c7a29c3a746458fa', 'gitops', 'gitops', '', '{"name": "default", "path": "objects.yaml", "waves": [{"name": "all", "percent": 100, "requireApproval": false}], "commit": "2b767eee71edde7c25c60ef94027071943f6170cf1153346c7a29c3a746458fa", "freezes": [], "onFailure": "pause", "healthWait": "1s", "applyTimeout": "10m0s", "maxConcurrent": 0, "defaultTimezone": "UTC", "failureThreshold": {"maxFailed": 1, "maxFailedPercent": 0}, "timezoneAttribute": "site.timezone", "maintenanceWindows": [], "offlineGracePeriod": "15m0s", "requireRunningProof": true}', '{"previousRevision": "93a3d634f35c5fcce0afbb5894b37d3d3164786d4ba9676c00384a0e470c2681"}', 'completed', '', 0, NULL, '2027-01-10 00:47:05.194958+00', '2027-01-10 00:47:05.299381+00', '2027-01-10 00:47:07.626131+00', '2027-01-10 00:47:07.626132+00', NULL, '2027-01-10 00:47:07.626132+00');
INSERT INTO public.rollouts (id, kind, fleet, from_ref, to_ref, origin, created_by, request_reason, policy, annotations, status, status_reason, current_wave, wake_at, created_at, started_at, finished_at, updated_at, analysis, recorded_at) VALUES ('01a2fd10-3b11-7e07-a123-8a83c88eb4ca', 'config', 'staging', '', '72f242562b7553998d215d8736b99107f39bb8bcfa90de326977f78ead667251', 'gitops', 'gitops', '', '{"name": "default", "path": "objects.yaml", "waves": [{"name": "all", "percent": 100, "requireApproval": false}], "commit": "72f242562b7553998d215d8736b99107f39bb8bcfa90de326977f78ead667251", "freezes": [], "onFailure": "pause", "healthWait": "1s", "applyTimeout": "10m0s", "maxConcurrent": 0, "defaultTimezone": "UTC", "failureThreshold": {"maxFailed": 1, "maxFailedPercent": 0}, "timezoneAttribute": "site.timezone", "maintenanceWindows": [], "offlineGracePeriod": "15m0s", "requireRunningProof": true}', '{"previousRevision": "2b767eee71edde7c25c60ef94027071943f6170cf1153346c7a29c3a746458fa"}', 'completed', '', 0, NULL, '2027-01-10 00:47:09.07411+00', '2027-01-10 00:47:09.1239+00', '2027-01-10 00:47:10.452203+00', '2027-01-10 00:47:10.452204+00', NULL, '2027-01-10 00:47:10.452204+00');
INSERT INTO public.rollouts (id, kind, fleet, from_ref, to_ref, origin, created_by, request_reason, policy, annotations, status, status_reason, current_wave, wake_at, created_at, started_at, finished_at, updated_at, analysis, recorded_at) VALUES ('01a2fd10-6c40-7d9c-b4bf-9a09e36b8935', 'config', 'qa', '', '6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd', 'gitops', 'gitops', '', '{"name": "default", "path": "objects.yaml", "waves": [{"name": "all", "percent": 100, "requireApproval": false}], "commit": "6403e58a5efb8efbd3edd06023303b0f17e7732518d8b9b2742208efa3a2cdbd", "freezes": [], "onFailure": "pause", "healthWait": "1s", "applyTimeout": "10m0s", "maxConcurrent": 0, "defaultTimezone": "UTC", "failureThreshold": {"maxFailed": 1, "maxFailedPercent": 0}, "timezoneAttribute": "site.timezone", "maintenanceWindows": [], "offlineGracePeriod": "15m0s", "requireRunningProof": true}', '{"previousRevision": "62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7", "selfTelemetryInterval": "PT5S"}', 'completed', '', 0, NULL, '2027-01-10 00:47:21.82392+00', '2027-01-10 00:47:21.851062+00', '2027-01-10 00:47:40.854345+00', '2027-01-10 00:48:07.524435+00', '{"doubts": [], "judged": 1, "nextAt": "2027-01-10T00:47:41.075918Z", "proven": ["db2cd47f60b6 pipeline logs to otlp_grpc", "db2cd47f60b6 "], "pending": 0, "findings": [{"code": "exports_fail", "kind": "exporter", "text": "otlp_grpc: 94 % of logs dropped; the fleet has no unchanged agent to compare with", "wave": 0, "hosts": ["qa-1"], "since": "2027-01-10T00:47:39.655Z", "agents": 1, "detail": "", "signal": "logs", "affected": ["01a2fd0f-c375-733f-8591-c5948c35905e"], "severity": "regression", "component": "otlp_grpc", "measurement": {"unit": "percent", "after": 93.78216523557964, "before": 0.0, "factor": 1.0, "series": [{"at": "2027-01-10T00:46:50.730Z", "changed": 0.0}, {"at": "2027-01-10T00:46:55.936Z", "changed": 0.0}, {"at": "2027-01-10T00:47:00.981Z", "changed": 0.0}, {"at": "2027-01-10T00:47:06.354Z", "changed": 0.0}, {"at": "2027-01-10T00:47:12.528Z", "changed": 0.0}, {"at": "2027-01-10T00:47:17.670Z", "changed": 0.0}, {"at": "2027-01-10T00:47:28.750Z", "changed": 0.0}, {"at": "2027-01-10T00:47:34.237Z", "changed": 0.0}, {"at": "2027-01-10T00:47:39.655Z", "changed": 0.0}, {"at": "2027-01-10T00:47:45.080Z", "changed": 69.557}, {"at": "2027-01-10T00:47:50.410Z", "changed": 100.0}, {"at": "2027-01-10T00:47:55.681Z", "changed": 100.0}, {"at": "2027-01-10T00:48:00.953Z", "changed": 100.0}, {"at": "2027-01-10T00:48:06.196Z", "changed": 100.0}], "changedAt": "2027-01-10T00:47:23.096672Z"}}], "released": [], "notChecked": [], "releasedAt": "2027-01-10T00:47:29.402763Z", "throughWave": 0, "observedSince": "2027-01-10T00:47:21.865399Z"}', '2027-01-10 00:48:07.524435+00');
INSERT INTO public.rollouts (id, kind, fleet, from_ref, to_ref, origin, created_by, request_reason, policy, annotations, status, status_reason, current_wave, wake_at, created_at, started_at, finished_at, updated_at, analysis, recorded_at) VALUES ('01a2fd10-1044-70b3-b473-ad61a1fd5c4a', 'version', 'payments/secrets', 'd0b4d09d28cc75e3', 'c8bbf4fb177d676d', 'gitops', 'system', '', '{"name": "approved", "path": "objects.yaml", "waves": [{"name": "canary", "percent": 50, "requireApproval": false}, {"name": "rest", "percent": 100, "requireApproval": true}], "commit": "fa4e9e93e5ff3ac2e39ee99b84c294630a6427ff15fd491c212a4de6c3cb0360", "freezes": [], "onFailure": "pause", "healthWait": "1s", "applyTimeout": "10m0s", "maxConcurrent": 0, "defaultTimezone": "UTC", "failureThreshold": {"maxFailed": 1, "maxFailedPercent": 0}, "timezoneAttribute": "site.timezone", "maintenanceWindows": [], "offlineGracePeriod": "15m0s", "requireRunningProof": true}', '{"executor": "", "authorEmail": "", "description": "backend-key", "executorRef": "secrets"}', 'waiting_approval', '', 1, NULL, '2027-01-10 00:46:58.074154+00', '2027-01-10 00:46:59.166877+00', NULL, '2027-01-10 00:47:01.269283+00', NULL, NULL);
INSERT INTO public.rollouts (id, kind, fleet, from_ref, to_ref, origin, created_by, request_reason, policy, annotations, status, status_reason, current_wave, wake_at, created_at, started_at, finished_at, updated_at, analysis, recorded_at) VALUES ('01a2fd10-471b-7ab1-b517-b83aef85ce44', 'config', 'retail', '', '93a3d634f35c5fcce0afbb5894b37d3d3164786d4ba9676c00384a0e470c2681', 'gitops', 'gitops', '', '{"name": "default", "path": "objects.yaml", "waves": [{"name": "all", "percent": 100, "requireApproval": false}], "commit": "44521f38108063b416f4827f82babb4c65a019dbce966e3606f5ec971989fb88", "freezes": [], "onFailure": "pause", "healthWait": "1s", "applyTimeout": "10m0s", "maxConcurrent": 0, "defaultTimezone": "UTC", "failureThreshold": {"maxFailed": 1, "maxFailedPercent": 0}, "timezoneAttribute": "site.timezone", "maintenanceWindows": [], "offlineGracePeriod": "15m0s", "requireRunningProof": true}', '{"previousRevision": "2b767eee71edde7c25c60ef94027071943f6170cf1153346c7a29c3a746458fa"}', 'completed', '', 0, NULL, '2027-01-10 00:47:12.155698+00', '2027-01-10 00:47:12.180095+00', '2027-01-10 00:47:14.361126+00', '2027-01-10 00:47:14.361127+00', NULL, '2027-01-10 00:47:14.361127+00');
INSERT INTO public.rollouts (id, kind, fleet, from_ref, to_ref, origin, created_by, request_reason, policy, annotations, status, status_reason, current_wave, wake_at, created_at, started_at, finished_at, updated_at, analysis, recorded_at) VALUES ('01a2fd10-5426-7797-abab-cb1012f97404', 'config', 'lab', '', '62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7', 'gitops', 'gitops', '', '{"name": "default", "path": "objects.yaml", "waves": [{"name": "all", "percent": 100, "requireApproval": false}], "commit": "62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7", "freezes": [], "onFailure": "pause", "healthWait": "1s", "applyTimeout": "10m0s", "maxConcurrent": 0, "defaultTimezone": "UTC", "failureThreshold": {"maxFailed": 1, "maxFailedPercent": 0}, "timezoneAttribute": "site.timezone", "maintenanceWindows": [], "offlineGracePeriod": "15m0s", "requireRunningProof": true}', '{"previousRevision": "44521f38108063b416f4827f82babb4c65a019dbce966e3606f5ec971989fb88"}', 'completed', '', 0, NULL, '2027-01-10 00:47:15.494988+00', '2027-01-10 00:47:15.553727+00', '2027-01-10 00:47:17.932236+00', '2027-01-10 00:47:17.932237+00', NULL, '2027-01-10 00:47:17.932237+00');
INSERT INTO public.rollouts (id, kind, fleet, from_ref, to_ref, origin, created_by, request_reason, policy, annotations, status, status_reason, current_wave, wake_at, created_at, started_at, finished_at, updated_at, analysis, recorded_at) VALUES ('01a2fd10-5f17-7255-9e89-a3b34e788fb4', 'config', 'lab', '', '44521f38108063b416f4827f82babb4c65a019dbce966e3606f5ec971989fb88', 'ui', 'token:01a2fd0f-b72a-7af8-be90-4226aae7e25d', 'test', '{"name": "default", "path": "objects.yaml", "waves": [{"name": "all", "percent": 100, "requireApproval": false}], "commit": "62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7", "freezes": [], "dataFlow": {"enabled": true, "maxFailedPercent": 1, "maxIncreaseFactor": 0.0, "maxRefusedPercent": 1, "failOnStalledQueue": true, "pauseOnNewWarnings": false, "failOnMissingReports": true, "maxVolumeDropPercent": 100}, "onFailure": "pause", "healthWait": "1s", "applyTimeout": "10m0s", "maxConcurrent": 0, "defaultTimezone": "UTC", "failureThreshold": {"maxFailed": 1, "maxFailedPercent": 0}, "timezoneAttribute": "site.timezone", "maintenanceWindows": [], "offlineGracePeriod": "15m0s", "requireRunningProof": true}', '{"purpose": "revert", "previousRevision": "62a45040321773af997f5ab724b32a70a724aefa6f78468a5e8df2ac8a3283f7"}', 'completed', '', 0, NULL, '2027-01-10 00:47:19.104104+00', '2027-01-10 00:47:19.199398+00', '2027-01-10 00:47:20.389053+00', '2027-01-10 00:47:20.389054+00', NULL, '2027-01-10 00:47:20.389054+00');

INSERT INTO public.schema_compat (only_row, min_binary_schema) VALUES (true, 1);

INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (1, '9e5eab4deec9b7c238d5a92de224936da318bef26666b0b5b9757d75e67ef397', '2027-01-10 00:46:34.580963+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (2, '3d5f8e3d37e69ce0bbe5c41fc83d22aef356cf1e20add5a7e19581316439cd80', '2027-01-10 00:46:34.586858+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (3, 'c47beaf682725c628780e35af33d3487c942c2b5c1c990c5ec50d519f0386281', '2027-01-10 00:46:34.632254+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (4, '82a3a11565d78349e86dda4df8e484ac48e588bc53975ea35fccd3e91347508b', '2027-01-10 00:46:34.638947+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (5, '20349ff2e8ed94b3c0e6413abe902971c3f096b99ab59abf854a8ddea811be43', '2027-01-10 00:46:34.6513+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (6, '980f6a5c0b4c88fe6817afb054364f4c502e9efbf7fe3eb0975dc3f50d62c885', '2027-01-10 00:46:34.657836+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (7, '0161eda3f6239824c5b1a3f47432e57629857dcbfd2cc67858c84815ca50a3c7', '2027-01-10 00:46:34.662684+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (8, 'e44ccfba53106a43d051fe562905b5195e77528f61f82292f927cda8be4a0e34', '2027-01-10 00:46:34.668534+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (9, '6b7e7712a7bfe08397c9b30114cd556ee03f0370748decf381d6e377515bead6', '2027-01-10 00:46:34.671391+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (10, 'fdc431e52a5d7ae98e93db43ca7b8d71e2900706459c229d5ebbff6dde976bd7', '2027-01-10 00:46:34.675852+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (11, '32b520234df9ce60fe31a55d6196dae4c6cdfa629cec7d0f8bded9018e1301a0', '2027-01-10 00:46:34.677841+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (12, '59e1a691117112d9a11a9b38a594d68ff01ea5e626394001da4f126c469c27ee', '2027-01-10 00:46:34.679824+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (13, '91f37faa8e37cd2ee33fa6d83c1ad519cbf54ba6d2b52ae52c3317ba6aefb549', '2027-01-10 00:46:34.685019+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (14, '2f2c95afb5ceeab22137e8e92c6b3f8ce86f6b9b9788131a85fda9a1846bc7f7', '2027-01-10 00:46:34.688556+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (15, '04899ecd4f965fef243dfa3a15451774bc5a929bac901516b8ad25eeeccc46f6', '2027-01-10 00:46:34.699887+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (16, '78aecd213f6637b6763fa85cff4e273acabe0f26fce88922db9979614285053f', '2027-01-10 00:46:34.705049+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (17, 'e6c86fac25f34f35bf86e02e0ea3d484ec1f7e2f5ef36620b36b3d079a8e0581', '2027-01-10 00:46:34.709465+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (18, '744f0a21375093d78a45b5438a647053b701f855661bddf4517e138fb8e22fd1', '2027-01-10 00:46:34.711842+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (19, '18afcc4eb7428c20b400c98f1832f0b8a66cb805bc598b9ed0ff481e0eeb2377', '2027-01-10 00:46:34.716204+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (20, 'f5439a0a5dd1c6ea646514ee5d0a918030b3d9dfc3da83202216fb07317ff98f', '2027-01-10 00:46:34.725722+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (21, '5e0b39e68b7155d474d1b6e8a2b17033c31a7a195af3bfed64f907dd946aee28', '2027-01-10 00:46:34.730366+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (22, 'c93b548589de33a64f59c9c6dd7008671af8ec7fa657e241e97c73f79d0673ce', '2027-01-10 00:46:34.735479+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (23, '23887a6ea47ed6ee420583fc15ceaf6db08638087fe52a866cfdc95192318ab4', '2027-01-10 00:46:34.741029+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (24, '8b19b4057de7a134c8c1bd45ea77d599973d1e3aceca8f292fe50a5fcb13fbba', '2027-01-10 00:46:34.74343+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (25, 'cd47f42fe8063c74cae018a1070a8d58427f4e4a05ee8a27f0c04492a7415a2b', '2027-01-10 00:46:34.746354+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (26, '5ff01e659258e39d9404b673fa29c6662ef1dcd8ded6dacef7d6dcb83c293dcc', '2027-01-10 00:46:34.750053+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (27, '08a6903f6c40a754098008722c0d4fbf62eeff36a853efb8194d4d869524aa0c', '2027-01-10 00:46:34.757041+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (28, 'aebae61a06c90b05fa22d87ade6003864a030fd22f918a90d410546744370637', '2027-01-10 00:46:34.761739+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (29, '6b2f214f0c36dcef123853d2148c7e5a4a7c4efc9e04d63a47efdd03c5f1a889', '2027-01-10 00:46:34.766381+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (30, '6ed45e04b2a7cc5692d1dea55c1dc41fe856986124e56816dd56285b0da71fe1', '2027-01-10 00:46:34.773764+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (31, '404da1dbdc0a89d4f69ef8f9744239ceea51a7f73a5e70722acc17ac0ea3a9f6', '2027-01-10 00:46:34.777009+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (32, '3451d115fb827b9034411e292c430a82fca627bcb24b0a06acc2cb13250ac9b1', '2027-01-10 00:46:34.792226+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (33, 'e6996500bd8a15f15aeb5615aeb427483383880207121a9501c52fdd142fc4eb', '2027-01-10 00:46:34.811955+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (34, 'e377fa3a892ad2b4f17e027bff6c0986c39d3e755a54c5879dccdd0d41b37b77', '2027-01-10 00:46:34.823924+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (35, 'a71301af94f4f667522ea39f3cf9636cd1f2c8ec451bfc25f2eafcc22621481a', '2027-01-10 00:46:34.82913+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (36, 'd9a92ed8d3537954ea6fc6a1b51c25dc285c05b33afd375f9ba195fcf60d0067', '2027-01-10 00:46:34.838082+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (37, 'cac8953042e1c86b715145292d11c70d36ee54da7e8cb771cf367ffe72d3bcc7', '2027-01-10 00:46:34.843054+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (38, '64fa636cfdd84f64aeff5402753b223448833d5783c38e700fa51ed53506355d', '2027-01-10 00:46:34.859789+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (39, 'd051933b7caf7c0535ca280b5fcc9f6608880b874a03b513a12b74f1bf3769bb', '2027-01-10 00:46:34.866977+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (40, '21802e96de2f9ba68f020f93d300f982d70797c36d33083bb8c6b8a766131281', '2027-01-10 00:46:34.870871+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (41, 'e85ae846de0b6e32750948d455176a81655168ce6abd95bdef1d5c5421b9b69d', '2027-01-10 00:46:34.875133+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (42, 'a5a2d6ca294cd9d90a0f0daad9aa7d0825ff714b32e1c9f16fa82e3c20bd0487', '2027-01-10 00:46:34.879093+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (43, 'fa8a901f3fa9dec4112f7f0c487c396375336e7fb36ff85472a6f8fcd52b4909', '2027-01-10 00:46:34.881662+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (44, '2ea81d57663a3c672959f1584f903fcb59f1e8846de80ca1e4d19db1e4249483', '2027-01-10 00:46:34.885092+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (45, 'd45df6e18649966884b69418087e0a720907db569181d5915f2d8cb7e88a90fe', '2027-01-10 00:46:34.892119+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (46, '4c814a647dbbdf9290dc83bd410b660cbb031fc8e7dae63b79fcab547dbb6100', '2027-01-10 00:46:34.895967+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (47, 'cf47fb92cbd19f17b7510add048d5497bfffec2bbaa8bd056d2ad48d2c9b19e9', '2027-01-10 00:46:34.898603+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (48, '96339be2daa78f77e0714324d952584ea84481ad651eb2318ea43db1b84c4612', '2027-01-10 00:46:34.900272+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (49, '434cd9360cdff16dbd16a81e1965a25516908a2afbee27aa95b8cac84d9144d0', '2027-01-10 00:46:34.901394+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (50, '6d42e983380164f24b583e53d4697056605ff90a16af69b1df14eb781a6ced26', '2027-01-10 00:46:34.903851+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (51, '0f412fe269bde06c757bd56104c9b5b3c550d5c78282b05b80bc36196e49dbe4', '2027-01-10 00:46:34.906819+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (52, 'eb9c9c9b37e6f14d8640b1ef8697ede52d8dbbe19dbfb844ec6091978ec7c755', '2027-01-10 00:46:34.908154+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (53, '006de6c50229a575d285f5362c9622167c364cdc42d1ff36075e20cd690ae749', '2027-01-10 00:46:34.909761+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (54, '995ebf6d86e1fc4a3a25058e5b4009b598ae4c9faa888b97734e1faea2935834', '2027-01-10 00:46:34.915943+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (55, '5ff2c77f7f413112025c9d980677ffaa35868d69970fe7d58676d478291104be', '2027-01-10 00:46:34.917812+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (56, 'd494e692079fd5758e5df8f4e88249f246d104407de1edc7c6e5eb5c5a67c0d2', '2027-01-10 00:46:34.923517+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (57, '2faa05c6c43d279e3b469a745ee8d857bf6f96b6dd364f3d0a04e467cf4a4718', '2027-01-10 00:46:34.927345+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (58, 'e61d49343e09184de7de9043cdca72216764b329f97860abde2e2edeaa05774b', '2027-01-10 00:46:34.935987+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (59, 'a890e4beb8618194328a71a9308ae658aa76f4591a027591ff39e9042c62dd62', '2027-01-10 00:46:34.93985+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (60, '86fd9afb3bb4392ebb6b6210b115c3257517c991e44b5804848e20720bb1cd61', '2027-01-10 00:46:34.947541+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (61, '19cfc4ef5200bd08693cd388851d2226272040520f98fbfac29718d60ba7d556', '2027-01-10 00:46:34.950376+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (62, 'b932fb9ee0fb7a8281e4cfd35c35d7ffadaa6ba89ae48d1a46f020b1d45ec6d6', '2027-01-10 00:46:34.952567+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (63, '3d76526a54e071a261f110782dad676c278be3682d2c25aae53c66de82f87485', '2027-01-10 00:46:34.955095+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (64, '78b6d201aa71b8309f5ce50c93250f27141ecb8ee9651a158f29f0c382f46bba', '2027-01-10 00:46:34.957277+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (65, '9785da99be6f919136881bf72eae94d4fd7b5dcdf06712f2a88d05f20046fcba', '2027-01-10 00:46:34.960066+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (66, 'eecf22978cce8ba0eecced4d05d47442bb49ac833e28396110c2c1033e88b272', '2027-01-10 00:46:34.961858+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (67, '0be7126076c0c0978c05bdfd1cf8c81825547b0e9665dcb78084a3743209a906', '2027-01-10 00:46:34.964563+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (68, '7f0a32a8afa7ce11f0938cf658ca09ef79cab4ecd36ca998b3d175b2808ac69b', '2027-01-10 00:46:34.967537+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (69, '13ba11286f18d658595d0d8fccd2d4bc502b14a58c1c750269d602b673398259', '2027-01-10 00:46:34.969058+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (70, '3e00c60eb88731e49d780933088ef129be2f376c7893c3f508c1a2238f2ff6e3', '2027-01-10 00:46:34.970906+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (71, 'dc21f7a4a5512003d0d6aca3a0c237f48f7f70e5c29e51b4719ef6b5015382aa', '2027-01-10 00:46:34.97809+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (72, 'c977a6b38160f4c7568df45a8375df7ef6b6001eb541277b2d57be4b3a4151e4', '2027-01-10 00:46:34.982905+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (73, '4b2559f255d2b85191d7c32d678cdbfe72e3d0ff7298d5286949ae4908e4fb72', '2027-01-10 00:46:34.984688+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (74, 'cd56af365bd99c1244c03797174c50a736cd263e1e55fcef6270d7b261e7ea46', '2027-01-10 00:46:34.988148+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (75, '38c97f2a462cf1ebc9c1042a4a20eff0f68a83b9959395d69ff868fc1c7e870d', '2027-01-10 00:46:34.993007+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (76, '60ef1f608412f30406d52ca822dda127435af828375448ab5a118c07406e93b0', '2027-01-10 00:46:34.999356+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (77, '4a4b5215ce0b05cd57324bb6ec1300aa077ef00d48b129dffd2e1a9953489c64', '2027-01-10 00:46:35.00134+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (78, 'e65ad2e201ab1b2b237d3c483a6962bd4a5cf0f3d59a3f083da019a3b01e474d', '2027-01-10 00:46:35.005055+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (79, '24799ebe0a1f198a81bd8402d9c0d02b96f3a7cf205fea1cf05fb5074256039c', '2027-01-10 00:46:35.006177+00');

INSERT INTO public.temporary_changes (id, agent_id, fleet, kind, pipeline, before_processors, max_records, one_in, actor, actor_name, base_config_hash, token_hash, created_at, ends_at, state, outcome, message, finished_at, records, bytes, on_host, removal_forced, removal_waits_for, removal_started_at, removed_at, count_state, count_missing, count_sampled, count_gap) VALUES ('01a2fd0f-d9c9-7532-868d-3fa890ab596c', '01a2fd0f-c353-73f4-ae0a-d229806965d5', 'lab', 'tap', 'logs', false, 2, 1, 'token:01a2fd0f-b72a-7af8-be90-4226aae7e25d', 'bootstrap admin', '95eb90ff6cefd83e1ed55f89d822f902922b40d9cc7dc4507f31bdbcd0ae2a90', 'f9e2487fc0216a169b2266476fca9cdc72902083d6d927eaa86cb6870d2bb7b0', '2027-01-10 00:46:44.169036+00', '2027-01-10 00:47:44.169036+00', 'ended', 'limit', 'the limit of 2 records was reached', '2027-01-10 00:46:44.909069+00', 2, 486, false, false, '', '2027-01-10 00:46:45.36426+00', '2027-01-10 00:46:45.51044+00', 'unavailable', 0, 0, 0);

INSERT INTO public.troubled_collectors (agent_id, state, cause, fleet, host_name) VALUES ('01a2fd0f-c48e-719a-88dc-ad987e4d0c22', 'offline', 'revoked', '', 'revoked-1');
INSERT INTO public.troubled_collectors (agent_id, state, cause, fleet, host_name) VALUES ('01a2fd0f-c436-7f4d-ac39-ef01082eb222', 'offline', '', 'payments', 'payments-1');
INSERT INTO public.troubled_collectors (agent_id, state, cause, fleet, host_name) VALUES ('01a2fd0f-c375-733f-8591-c5948c35905e', 'offline', '', 'qa', 'qa-1');
INSERT INTO public.troubled_collectors (agent_id, state, cause, fleet, host_name) VALUES ('01a2fd0f-c334-7da3-b2db-fea8571651b1', 'offline', '', 'staging', 'staging-1');
INSERT INTO public.troubled_collectors (agent_id, state, cause, fleet, host_name) VALUES ('01a2fd0f-c395-7972-803d-07100eef60e8', 'offline', '', 'production', 'production-1');
INSERT INTO public.troubled_collectors (agent_id, state, cause, fleet, host_name) VALUES ('01a2fd0f-c353-73f4-ae0a-d229806965d5', 'offline', '', 'lab', 'lab-1');
INSERT INTO public.troubled_collectors (agent_id, state, cause, fleet, host_name) VALUES ('01a2fd0f-c3eb-7bf5-93eb-dd7a6187faf8', 'offline', '', 'warehouses', 'warehouses-1');
INSERT INTO public.troubled_collectors (agent_id, state, cause, fleet, host_name) VALUES ('01a2fd0f-c463-71a4-9b3a-443c7f197fa3', 'offline', '', 'payments', 'payments-2');
INSERT INTO public.troubled_collectors (agent_id, state, cause, fleet, host_name) VALUES ('01a2fd0f-c3ac-7591-b528-726d29be2c7a', 'offline', '', 'retail', 'retail-1');
INSERT INTO public.troubled_collectors (agent_id, state, cause, fleet, host_name) VALUES ('01a2fd0f-c3c3-7801-a8f0-a31f2c7eb1cc', 'offline', '', 'offices', 'offices-1');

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

