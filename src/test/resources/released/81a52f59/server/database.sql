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

INSERT INTO public.agent_components (agent_id, fleet, components) VALUES ('01a2fd0d-b6fb-76cc-9e84-34f287ae6c09', 'branches', 'exporter/otlp_grpc processor/batch processor/memory_limiter processor/resource receiver/otlp');
INSERT INTO public.agent_components (agent_id, fleet, components) VALUES ('01a2fd0d-b6fc-78d1-9b6a-675d686b3985', 'branches', 'exporter/otlp_grpc processor/batch processor/memory_limiter processor/resource receiver/otlp');
INSERT INTO public.agent_components (agent_id, fleet, components) VALUES ('01a2fd0d-b6fc-706e-98d2-4d1db432945f', 'branches', 'exporter/otlp_grpc processor/batch processor/memory_limiter processor/resource receiver/otlp');
INSERT INTO public.agent_components (agent_id, fleet, components) VALUES ('01a2fd0d-b6fc-7347-a59f-854f1860832f', 'edge', 'exporter/otlp_grpc processor/batch processor/probabilistic_sampler receiver/otlp');
INSERT INTO public.agent_components (agent_id, fleet, components) VALUES ('01a2fd0d-b6fc-7766-bf82-a20fe184e131', 'edge', 'exporter/otlp_grpc processor/batch processor/probabilistic_sampler receiver/otlp');
INSERT INTO public.agent_components (agent_id, fleet, components) VALUES ('01a2fd0d-b6fc-75e1-8676-9c4a1426a6ca', 'edge', 'exporter/otlp_grpc processor/batch processor/probabilistic_sampler receiver/otlp');
INSERT INTO public.agent_components (agent_id, fleet, components) VALUES ('01a2fd0d-b6fb-7617-8044-7e63dfb1f20f', 'gateways', 'exporter/otlp_grpc processor/batch processor/memory_limiter processor/resource receiver/otlp');
INSERT INTO public.agent_components (agent_id, fleet, components) VALUES ('01a2fd0d-b6fb-758c-af88-28db8382a83e', 'gateways', 'exporter/otlp_grpc processor/batch processor/memory_limiter processor/resource receiver/otlp');
INSERT INTO public.agent_components (agent_id, fleet, components) VALUES ('01a2fd0d-b6fb-74b8-af22-6e7f752ab990', 'gateways', 'exporter/otlp_grpc processor/batch processor/memory_limiter processor/resource receiver/otlp');
INSERT INTO public.agent_components (agent_id, fleet, components) VALUES ('01a2fd0d-b6fb-7454-a504-7b968ceaae12', 'kiosks', 'exporter/otlp_grpc processor/batch processor/memory_limiter processor/resource receiver/otlp');
INSERT INTO public.agent_components (agent_id, fleet, components) VALUES ('01a2fd0d-b6fb-752b-9045-fa0e95bfcf3c', 'kiosks', 'exporter/otlp_grpc processor/batch processor/memory_limiter processor/resource receiver/otlp');
INSERT INTO public.agent_components (agent_id, fleet, components) VALUES ('01a2fd0d-b6fb-79b1-bba0-cc5dddb6673b', 'kiosks', 'exporter/otlp_grpc processor/batch processor/memory_limiter processor/resource receiver/otlp');
INSERT INTO public.agent_components (agent_id, fleet, components) VALUES ('01a2fd0d-b66c-7510-b82b-f7f1636a9d39', 'stores', 'exporter/otlp_grpc processor/batch processor/memory_limiter processor/resource receiver/otlp');
INSERT INTO public.agent_components (agent_id, fleet, components) VALUES ('01a2fd0d-b6fb-70ce-bf6d-1e7ae3b5dbb2', 'stores', 'exporter/otlp_grpc processor/batch processor/memory_limiter processor/resource receiver/otlp');
INSERT INTO public.agent_components (agent_id, fleet, components) VALUES ('01a2fd0d-b6fb-7ade-bbb4-e5dec243471e', 'stores', 'exporter/otlp_grpc processor/batch processor/memory_limiter processor/resource receiver/otlp');

INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('ok', '', 'online', 'healthy', 'collector', '0.149.0', 'gateways', 'in_sync', 'verified', 'none', 'linux', 'gateways', '', 1);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('waiting', '', 'online', 'healthy', 'collector', '0.149.0', 'gateways', 'drift', 'verified', 'none', 'linux', 'gateways', '', 2);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('applying', '', 'online', 'healthy', 'collector', '0.149.0', 'gateways', 'pending', 'unknown', 'none', 'linux', 'gateways', '', 1);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('waiting', '', 'online', 'healthy', 'collector', '0.149.0', 'gateways', 'drift', 'verified', 'none', 'linux', 'gateways', '', -1);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('offline', '', 'offline', 'unknown', 'collector', '0.149.0', 'branches', 'drift', 'verified', 'none', 'linux', 'branches', '', 1);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('ok', '', 'online', 'healthy', 'collector', '0.149.0', 'stores', 'in_sync', 'verified', 'none', 'linux', 'stores', '', -3);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('waiting', '', 'online', 'healthy', 'collector', '0.149.0', 'edge', 'drift', 'verified', 'none', 'linux', 'edge', '', -2);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('applying', '', 'online', 'healthy', 'collector', '0.149.0', 'gateways', 'pending', 'unknown', 'none', 'linux', 'gateways', '', -1);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('waiting', '', 'online', 'healthy', 'collector', '0.149.0', 'branches', 'drift', 'verified', 'none', 'linux', 'branches', '', -1);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('offline', '', 'offline', 'unknown', 'collector', '0.149.0', 'stores', 'in_sync', 'verified', 'none', 'linux', 'stores', '', 3);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('offline', '', 'offline', 'unknown', 'collector', '0.149.0', 'gateways', 'pending', 'unknown', 'none', 'linux', 'gateways', '', 1);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('offline', '', 'offline', 'unknown', 'collector', '0.149.0', 'gateways', 'drift', 'verified', 'none', 'linux', 'gateways', '', 1);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('offline', '', 'offline', 'unknown', 'collector', '0.149.0', 'edge', 'in_sync', 'verified', 'none', 'linux', 'edge', '', 1);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('offline', '', 'offline', 'unknown', 'collector', '0.149.0', 'gateways', 'in_sync', 'verified', 'none', 'linux', 'gateways', '', 1);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('ok', '', 'online', 'healthy', 'collector', '0.149.0', 'gateways', 'in_sync', 'verified', 'none', 'linux', 'gateways', '', -1);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('offline', '', 'offline', 'unknown', 'collector', '0.149.0', 'edge', 'drift', 'verified', 'none', 'linux', 'edge', '', 2);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('ok', '', 'online', 'healthy', 'collector', '0.149.0', 'kiosks', 'in_sync', 'verified', 'none', 'linux', 'kiosks', '', -3);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('ok', '', 'online', 'healthy', 'collector', '0.149.0', 'branches', 'in_sync', 'verified', 'none', 'linux', 'branches', '', -2);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('ok', '', 'online', 'healthy', 'collector', '0.149.0', 'edge', 'in_sync', 'verified', 'none', 'linux', 'edge', '', -1);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('offline', '', 'offline', 'unknown', 'collector', '0.149.0', 'branches', 'in_sync', 'verified', 'none', 'linux', 'branches', '', 2);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('waiting', '', 'online', 'healthy', 'collector', '0.149.0', 'gateways', 'drift', 'verified', 'none', 'linux', 'gateways', '', -1);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('offline', '', 'offline', 'unknown', 'collector', '0.149.0', 'kiosks', 'in_sync', 'verified', 'none', 'linux', 'kiosks', '', 3);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('ok', '', 'online', 'healthy', 'collector', '0.149.0', 'stores', 'in_sync', 'verified', 'none', 'linux', 'stores', '', 3);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('ok', '', 'online', 'healthy', 'collector', '0.149.0', 'kiosks', 'in_sync', 'verified', 'none', 'linux', 'kiosks', '', 3);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('ok', '', 'online', 'healthy', 'collector', '0.149.0', 'branches', 'in_sync', 'verified', 'none', 'linux', 'branches', '', 2);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('waiting', '', 'online', 'healthy', 'collector', '0.149.0', 'branches', 'drift', 'verified', 'none', 'linux', 'branches', '', 1);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('ok', '', 'online', 'healthy', 'collector', '0.149.0', 'edge', 'in_sync', 'verified', 'none', 'linux', 'edge', '', 1);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('waiting', '', 'online', 'healthy', 'collector', '0.149.0', 'edge', 'drift', 'verified', 'none', 'linux', 'edge', '', 2);

INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (1, '01a2fd0d-b6fb-76cc-9e84-34f287ae6c09', '2027-01-10 00:44:24.538653+00', 'registered', 'info', 'registered as collector', '{}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (2, '01a2fd0d-b6fb-76cc-9e84-34f287ae6c09', '2027-01-10 00:44:24.637448+00', 'fleet_changed', 'info', 'joined the fleet branches', '{"to": "branches", "from": ""}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (3, '01a2fd0d-b6fb-76cc-9e84-34f287ae6c09', '2027-01-10 00:44:24.538653+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "ea21931372624a0706e780cfaa300a03383a77f02b295b4a5190ebe4b2047453"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (4, '01a2fd0d-b6fb-76cc-9e84-34f287ae6c09', '2027-01-10 00:44:25.153562+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "ea21931372624a0706e780cfaa300a03383a77f02b295b4a5190ebe4b2047453"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (5, '01a2fd0d-b6fc-78d1-9b6a-675d686b3985', '2027-01-10 00:44:25.419718+00', 'registered', 'info', 'registered as collector', '{}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (6, '01a2fd0d-b6fc-78d1-9b6a-675d686b3985', '2027-01-10 00:44:25.4641+00', 'fleet_changed', 'info', 'joined the fleet branches', '{"to": "branches", "from": ""}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (7, '01a2fd0d-b6fc-78d1-9b6a-675d686b3985', '2027-01-10 00:44:25.419718+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "c2dec7c94d3bea600060d9c1321d344a91010cb0da0417a432551f56c415c538"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (8, '01a2fd0d-b6fc-78d1-9b6a-675d686b3985', '2027-01-10 00:44:25.536715+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "c2dec7c94d3bea600060d9c1321d344a91010cb0da0417a432551f56c415c538"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (9, '01a2fd0d-b6fc-706e-98d2-4d1db432945f', '2027-01-10 00:44:25.596786+00', 'registered', 'info', 'registered as collector', '{}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (10, '01a2fd0d-b6fc-706e-98d2-4d1db432945f', '2027-01-10 00:44:25.618622+00', 'fleet_changed', 'info', 'joined the fleet branches', '{"to": "branches", "from": ""}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (11, '01a2fd0d-b6fc-706e-98d2-4d1db432945f', '2027-01-10 00:44:25.596786+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "49caac899aeb8813b2621333c3adbe1ce265b2b85add4d7bc423992beb5fecdd"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (12, '01a2fd0d-b6fc-706e-98d2-4d1db432945f', '2027-01-10 00:44:25.688308+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "49caac899aeb8813b2621333c3adbe1ce265b2b85add4d7bc423992beb5fecdd"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (13, '01a2fd0d-b6fc-7347-a59f-854f1860832f', '2027-01-10 00:44:25.755848+00', 'registered', 'info', 'registered as collector', '{}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (14, '01a2fd0d-b6fc-7347-a59f-854f1860832f', '2027-01-10 00:44:25.776072+00', 'fleet_changed', 'info', 'joined the fleet edge', '{"to": "edge", "from": ""}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (15, '01a2fd0d-b6fc-7347-a59f-854f1860832f', '2027-01-10 00:44:25.755848+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "4859396878bc4d5ca2467257fd84736da78a737fbddbfc76b92b3c3e131dbb1c"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (16, '01a2fd0d-b6fc-7347-a59f-854f1860832f', '2027-01-10 00:44:25.866382+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "4859396878bc4d5ca2467257fd84736da78a737fbddbfc76b92b3c3e131dbb1c"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (17, '01a2fd0d-b6fc-7766-bf82-a20fe184e131', '2027-01-10 00:44:25.953753+00', 'registered', 'info', 'registered as collector', '{}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (18, '01a2fd0d-b6fc-7766-bf82-a20fe184e131', '2027-01-10 00:44:25.989686+00', 'fleet_changed', 'info', 'joined the fleet edge', '{"to": "edge", "from": ""}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (19, '01a2fd0d-b6fc-7766-bf82-a20fe184e131', '2027-01-10 00:44:25.953753+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "4859396878bc4d5ca2467257fd84736da78a737fbddbfc76b92b3c3e131dbb1c"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (20, '01a2fd0d-b6fc-7766-bf82-a20fe184e131', '2027-01-10 00:44:26.067871+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "4859396878bc4d5ca2467257fd84736da78a737fbddbfc76b92b3c3e131dbb1c"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (21, '01a2fd0d-b6fc-75e1-8676-9c4a1426a6ca', '2027-01-10 00:44:26.113093+00', 'registered', 'info', 'registered as collector', '{}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (22, '01a2fd0d-b6fc-75e1-8676-9c4a1426a6ca', '2027-01-10 00:44:26.124823+00', 'fleet_changed', 'info', 'joined the fleet edge', '{"to": "edge", "from": ""}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (23, '01a2fd0d-b6fc-75e1-8676-9c4a1426a6ca', '2027-01-10 00:44:26.113093+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "4859396878bc4d5ca2467257fd84736da78a737fbddbfc76b92b3c3e131dbb1c"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (24, '01a2fd0d-b6fc-75e1-8676-9c4a1426a6ca', '2027-01-10 00:44:26.166143+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "4859396878bc4d5ca2467257fd84736da78a737fbddbfc76b92b3c3e131dbb1c"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (25, '01a2fd0d-b6fb-7617-8044-7e63dfb1f20f', '2027-01-10 00:44:26.20341+00', 'registered', 'info', 'registered as collector', '{}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (26, '01a2fd0d-b6fb-7617-8044-7e63dfb1f20f', '2027-01-10 00:44:26.21196+00', 'fleet_changed', 'info', 'joined the fleet gateways', '{"to": "gateways", "from": ""}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (27, '01a2fd0d-b6fb-7617-8044-7e63dfb1f20f', '2027-01-10 00:44:26.20341+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "c49643628a15c8051ca8f868827454c185f702dacec5339d31c1368fcd4fcc1e"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (28, '01a2fd0d-b6fb-7617-8044-7e63dfb1f20f', '2027-01-10 00:44:26.261349+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "c49643628a15c8051ca8f868827454c185f702dacec5339d31c1368fcd4fcc1e"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (29, '01a2fd0d-b6fb-758c-af88-28db8382a83e', '2027-01-10 00:44:26.292343+00', 'registered', 'info', 'registered as collector', '{}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (30, '01a2fd0d-b6fb-758c-af88-28db8382a83e', '2027-01-10 00:44:26.300643+00', 'fleet_changed', 'info', 'joined the fleet gateways', '{"to": "gateways", "from": ""}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (31, '01a2fd0d-b6fb-758c-af88-28db8382a83e', '2027-01-10 00:44:26.292343+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "b4dd31db8474ff57944a74bc5bb5f088736eb9e0d7369e5dfc3c41fdd3215918"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (32, '01a2fd0d-b6fb-758c-af88-28db8382a83e', '2027-01-10 00:44:26.342911+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "b4dd31db8474ff57944a74bc5bb5f088736eb9e0d7369e5dfc3c41fdd3215918"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (33, '01a2fd0d-b6fb-74b8-af22-6e7f752ab990', '2027-01-10 00:44:26.393402+00', 'registered', 'info', 'registered as collector', '{}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (34, '01a2fd0d-b6fb-74b8-af22-6e7f752ab990', '2027-01-10 00:44:26.405138+00', 'fleet_changed', 'info', 'joined the fleet gateways', '{"to": "gateways", "from": ""}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (35, '01a2fd0d-b6fb-74b8-af22-6e7f752ab990', '2027-01-10 00:44:26.393402+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "6d5d6308c650d4b7548f72551ee184b834499b4e76156b460a4ca3d7d1d90912"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (36, '01a2fd0d-b6fb-74b8-af22-6e7f752ab990', '2027-01-10 00:44:26.464986+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "6d5d6308c650d4b7548f72551ee184b834499b4e76156b460a4ca3d7d1d90912"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (37, '01a2fd0d-b6fb-7454-a504-7b968ceaae12', '2027-01-10 00:44:26.505253+00', 'registered', 'info', 'registered as collector', '{}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (38, '01a2fd0d-b6fb-7454-a504-7b968ceaae12', '2027-01-10 00:44:26.527623+00', 'fleet_changed', 'info', 'joined the fleet kiosks', '{"to": "kiosks", "from": ""}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (39, '01a2fd0d-b6fb-7454-a504-7b968ceaae12', '2027-01-10 00:44:26.505253+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "748ca6b6fa732d9c76471d12e685960b62d10d0253da2aabdaec393972789435"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (40, '01a2fd0d-b6fb-7454-a504-7b968ceaae12', '2027-01-10 00:44:26.600256+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "748ca6b6fa732d9c76471d12e685960b62d10d0253da2aabdaec393972789435"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (41, '01a2fd0d-b6fb-752b-9045-fa0e95bfcf3c', '2027-01-10 00:44:26.636214+00', 'registered', 'info', 'registered as collector', '{}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (42, '01a2fd0d-b6fb-752b-9045-fa0e95bfcf3c', '2027-01-10 00:44:26.642732+00', 'fleet_changed', 'info', 'joined the fleet kiosks', '{"to": "kiosks", "from": ""}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (43, '01a2fd0d-b6fb-752b-9045-fa0e95bfcf3c', '2027-01-10 00:44:26.636214+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "f45d07b9afc58e4d6902f8aca4c910df66cbd4d6b685e3c6f2f958355106445e"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (44, '01a2fd0d-b6fb-752b-9045-fa0e95bfcf3c', '2027-01-10 00:44:26.701319+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "f45d07b9afc58e4d6902f8aca4c910df66cbd4d6b685e3c6f2f958355106445e"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (45, '01a2fd0d-b6fb-79b1-bba0-cc5dddb6673b', '2027-01-10 00:44:26.748215+00', 'registered', 'info', 'registered as collector', '{}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (46, '01a2fd0d-b6fb-79b1-bba0-cc5dddb6673b', '2027-01-10 00:44:26.769606+00', 'fleet_changed', 'info', 'joined the fleet kiosks', '{"to": "kiosks", "from": ""}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (47, '01a2fd0d-b6fb-79b1-bba0-cc5dddb6673b', '2027-01-10 00:44:26.748215+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "0475640c39986241b33ac3b24c0826cb84589ffcda06905c0930d9178543cdae"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (48, '01a2fd0d-b6fb-79b1-bba0-cc5dddb6673b', '2027-01-10 00:44:26.829079+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "0475640c39986241b33ac3b24c0826cb84589ffcda06905c0930d9178543cdae"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (49, '01a2fd0d-b66c-7510-b82b-f7f1636a9d39', '2027-01-10 00:44:26.865739+00', 'registered', 'info', 'registered as collector', '{}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (50, '01a2fd0d-b66c-7510-b82b-f7f1636a9d39', '2027-01-10 00:44:26.879043+00', 'fleet_changed', 'info', 'joined the fleet stores', '{"to": "stores", "from": ""}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (51, '01a2fd0d-b66c-7510-b82b-f7f1636a9d39', '2027-01-10 00:44:26.865739+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "cd81555694c1a1a1b98dea3f93266a58f9198b5863e2b4a11b2c8ac5d00c1862"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (52, '01a2fd0d-b66c-7510-b82b-f7f1636a9d39', '2027-01-10 00:44:26.929505+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "cd81555694c1a1a1b98dea3f93266a58f9198b5863e2b4a11b2c8ac5d00c1862"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (53, '01a2fd0d-b6fb-70ce-bf6d-1e7ae3b5dbb2', '2027-01-10 00:44:26.97815+00', 'registered', 'info', 'registered as collector', '{}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (57, '01a2fd0d-b6fb-7ade-bbb4-e5dec243471e', '2027-01-10 00:44:27.123514+00', 'registered', 'info', 'registered as collector', '{}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (58, '01a2fd0d-b6fb-7ade-bbb4-e5dec243471e', '2027-01-10 00:44:27.134422+00', 'fleet_changed', 'info', 'joined the fleet stores', '{"to": "stores", "from": ""}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (59, '01a2fd0d-b6fb-7ade-bbb4-e5dec243471e', '2027-01-10 00:44:27.123514+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "239a6385f466c2e9d559b6b7377ae00f886373f30a0cd178edd2a0d7ae6af2c0"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (60, '01a2fd0d-b6fb-7ade-bbb4-e5dec243471e', '2027-01-10 00:44:27.178495+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "239a6385f466c2e9d559b6b7377ae00f886373f30a0cd178edd2a0d7ae6af2c0"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (67, '01a2fd0d-b6fb-76cc-9e84-34f287ae6c09', '2027-01-10 00:44:38.888876+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "b0d686b3b45e78a36aca3f9ea9f5ff912aa20669f537c9a0fcbb0c37987b9a96"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (68, '01a2fd0d-b6fb-76cc-9e84-34f287ae6c09', '2027-01-10 00:44:38.913162+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "b0d686b3b45e78a36aca3f9ea9f5ff912aa20669f537c9a0fcbb0c37987b9a96"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (69, '01a2fd0d-b6fb-752b-9045-fa0e95bfcf3c', '2027-01-10 00:44:39.062659+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "5308294fe4b9ecfa7d8cea718012a126f30c9f9c7aa511a68ba1589b5d2e9664"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (70, '01a2fd0d-b6fb-752b-9045-fa0e95bfcf3c', '2027-01-10 00:44:39.083537+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "5308294fe4b9ecfa7d8cea718012a126f30c9f9c7aa511a68ba1589b5d2e9664"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (74, '01a2fd0d-b6fb-79b1-bba0-cc5dddb6673b', '2027-01-10 00:44:41.144746+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "c17e691e41b962ec34b972dd12a18fddf803105e7ee38da6c051c0cd4428acb4"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (54, '01a2fd0d-b6fb-70ce-bf6d-1e7ae3b5dbb2', '2027-01-10 00:44:26.986981+00', 'fleet_changed', 'info', 'joined the fleet stores', '{"to": "stores", "from": ""}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (55, '01a2fd0d-b6fb-70ce-bf6d-1e7ae3b5dbb2', '2027-01-10 00:44:26.97815+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "202bffe6dd507cecd670fe80b66d3cb4fb15005c7a2d4d0d895bd0b028c99da9"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (56, '01a2fd0d-b6fb-70ce-bf6d-1e7ae3b5dbb2', '2027-01-10 00:44:27.058206+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "202bffe6dd507cecd670fe80b66d3cb4fb15005c7a2d4d0d895bd0b028c99da9"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (61, '01a2fd0d-b66c-7510-b82b-f7f1636a9d39', '2027-01-10 00:44:28.872346+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "bb00482f4453d6801059dde62def9064966f9819940c79b3325fbf7a6a0420c9"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (62, '01a2fd0d-b66c-7510-b82b-f7f1636a9d39', '2027-01-10 00:44:28.881868+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "bb00482f4453d6801059dde62def9064966f9819940c79b3325fbf7a6a0420c9"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (63, '01a2fd0d-b6fb-70ce-bf6d-1e7ae3b5dbb2', '2027-01-10 00:44:31.343758+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "09eb3d6940dff5f52f79951def0c24559ed0cf957b4ccbd2c81072f9a46aaa2a"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (64, '01a2fd0d-b6fb-70ce-bf6d-1e7ae3b5dbb2', '2027-01-10 00:44:31.371998+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "09eb3d6940dff5f52f79951def0c24559ed0cf957b4ccbd2c81072f9a46aaa2a"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (65, '01a2fd0d-b6fb-7ade-bbb4-e5dec243471e', '2027-01-10 00:44:34.858655+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "05e5857947c939ec6964669d0f7c365314d738bfef1f4b308593c6a1c7a214ba"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (66, '01a2fd0d-b6fb-7ade-bbb4-e5dec243471e', '2027-01-10 00:44:34.905959+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "05e5857947c939ec6964669d0f7c365314d738bfef1f4b308593c6a1c7a214ba"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (71, '01a2fd0d-b6fc-78d1-9b6a-675d686b3985', '2027-01-10 00:44:41.008198+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "02359c231120ca4a925fe18de94502360ba3d62099fe105fb22d3d298d86b04f"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (72, '01a2fd0d-b6fc-78d1-9b6a-675d686b3985', '2027-01-10 00:44:41.019945+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "02359c231120ca4a925fe18de94502360ba3d62099fe105fb22d3d298d86b04f"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (73, '01a2fd0d-b6fb-79b1-bba0-cc5dddb6673b', '2027-01-10 00:44:41.129009+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "c17e691e41b962ec34b972dd12a18fddf803105e7ee38da6c051c0cd4428acb4"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (77, '01a2fd0d-b6fb-7454-a504-7b968ceaae12', '2027-01-10 00:44:47.196656+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "748ca6b6fa732d9c76471d12e685960b62d10d0253da2aabdaec393972789435"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (78, '01a2fd0d-b6fb-7454-a504-7b968ceaae12', '2027-01-10 00:44:47.233542+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "748ca6b6fa732d9c76471d12e685960b62d10d0253da2aabdaec393972789435"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (83, '01a2fd0d-b6fc-78d1-9b6a-675d686b3985', '2027-01-10 00:44:51.544264+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "c2dec7c94d3bea600060d9c1321d344a91010cb0da0417a432551f56c415c538"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (84, '01a2fd0d-b6fc-78d1-9b6a-675d686b3985', '2027-01-10 00:44:51.551835+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "c2dec7c94d3bea600060d9c1321d344a91010cb0da0417a432551f56c415c538"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (85, '01a2fd0d-b6fb-752b-9045-fa0e95bfcf3c', '2027-01-10 00:44:52.80668+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "f45d07b9afc58e4d6902f8aca4c910df66cbd4d6b685e3c6f2f958355106445e"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (86, '01a2fd0d-b6fb-752b-9045-fa0e95bfcf3c', '2027-01-10 00:44:52.816303+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "f45d07b9afc58e4d6902f8aca4c910df66cbd4d6b685e3c6f2f958355106445e"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (87, '01a2fd0d-b6fc-706e-98d2-4d1db432945f', '2027-01-10 00:44:53.933735+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "49caac899aeb8813b2621333c3adbe1ce265b2b85add4d7bc423992beb5fecdd"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (88, '01a2fd0d-b6fc-706e-98d2-4d1db432945f', '2027-01-10 00:44:53.951176+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "49caac899aeb8813b2621333c3adbe1ce265b2b85add4d7bc423992beb5fecdd"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (89, '01a2fd0d-b6fc-7766-bf82-a20fe184e131', '2027-01-10 00:44:57.790164+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "44756e60723f10be5cf1391075adadb4ea016e407d43876bce4031f08301e197"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (90, '01a2fd0d-b6fc-7766-bf82-a20fe184e131', '2027-01-10 00:44:57.805282+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "44756e60723f10be5cf1391075adadb4ea016e407d43876bce4031f08301e197"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (91, '01a2fd0d-b6fb-758c-af88-28db8382a83e', '2027-01-10 00:45:17.879984+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "4630616b21fcdb7fb13d4f8c73c6eb8f62cc6f3d0854449da154634815a9c097"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (92, '01a2fd0d-b6fb-758c-af88-28db8382a83e', '2027-01-10 00:45:17.885278+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "4630616b21fcdb7fb13d4f8c73c6eb8f62cc6f3d0854449da154634815a9c097"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (75, '01a2fd0d-b6fb-7454-a504-7b968ceaae12', '2027-01-10 00:44:44.057246+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "501dd8f629124dd09873543fc73eb340c9071e92c935d78d781305a4ae16e7bb"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (76, '01a2fd0d-b6fb-7454-a504-7b968ceaae12', '2027-01-10 00:44:44.082454+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "501dd8f629124dd09873543fc73eb340c9071e92c935d78d781305a4ae16e7bb"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (79, '01a2fd0d-b6fc-706e-98d2-4d1db432945f', '2027-01-10 00:44:48.798639+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "8d642321c0b6d0ee46996820e43685f8d9f437c974d7845250100d631cbe54bf"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (80, '01a2fd0d-b6fc-706e-98d2-4d1db432945f', '2027-01-10 00:44:48.811216+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "8d642321c0b6d0ee46996820e43685f8d9f437c974d7845250100d631cbe54bf"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (81, '01a2fd0d-b6fb-79b1-bba0-cc5dddb6673b', '2027-01-10 00:44:49.446635+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "0475640c39986241b33ac3b24c0826cb84589ffcda06905c0930d9178543cdae"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (82, '01a2fd0d-b6fb-79b1-bba0-cc5dddb6673b', '2027-01-10 00:44:49.4542+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "0475640c39986241b33ac3b24c0826cb84589ffcda06905c0930d9178543cdae"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (93, '01a2fd0d-b6fb-7617-8044-7e63dfb1f20f', '2027-01-10 00:45:20.010507+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "f0256bef30fe41f140b495661a0b64e056c2e373dab9e498bbf98899f9adfac4"}');

INSERT INTO public.agent_flows (agent_id, version, expires_at, rates, errors, history, volume, balance, is_queued, queue_full_at) VALUES ('01a2fd0d-b6fc-7347-a59f-854f1860832f', 10, '2027-01-10 00:45:43.784+00', '\x0100020000096f746c705f67727063000100046f746c7000000200000442c808b100010142c808b10000000000000000', '\x01', '\x0100020000096f746c705f67727063000100046f746c700009000001a2fd0dbd87000001a2fd0dbd87000001a2fd0dd24f000200000442c8000000010142c800000000000000000000000001a2fd0dbd87000001a2fd0dd24f000001a2fd0de85b000200000442c7fedd00010142c7fedd0000000000000000000001a2fd0dbd87000001a2fd0de85b000001a2fd0dfe3a000200000442c7bab800010142c7bab80000000000000000000001a2fd0dbd87000001a2fd0dfe3a000001a2fd0e11f0000200000442c822bb00010142c822bb0000000000000000000001a2fd0dbd87000001a2fd0e11f0000001a2fd0e2693000200000442c7e4d000010142c7e4d00000000000000000000001a2fd0dbd87000001a2fd0e2693000001a2fd0e3a37000200000442c80cd000010142c80cd00000000000000000000001a2fd0dbd87000001a2fd0e3a37000001a2fd0e4e99000200000442c80c2200010142c80c220000000000000000000001a2fd0dbd87000001a2fd0e4e99000001a2fd0e6261000200000442c7e0a000010142c7e0a00000000000000000000001a2fd0dbd87000001a2fd0e6261000001a2fd0e762a000200000442c830c000010142c830c0000000000000000018f941cae9a9dc6a18f941d5ed28900100000200000440b27a000000000000010140b27a000000000000000000000000000000000000000000000001a2fd0e762a000001a2fd0dbd87', '\x', '\x', false, NULL);
INSERT INTO public.agent_flows (agent_id, version, expires_at, rates, errors, history, volume, balance, is_queued, queue_full_at) VALUES ('01a2fd0d-b6fc-75e1-8676-9c4a1426a6ca', 10, '2027-01-10 00:45:43.702+00', '\x0100020000096f746c705f67727063000100046f746c7000000200000442c806fb00010142c806fb0000000000000000', '\x01', '\x0100020000096f746c705f67727063000100046f746c700009000001a2fd0dbeb2000001a2fd0dbeb2000001a2fd0dd2a8000200000442c8000000010142c800000000000000000000000001a2fd0dbeb2000001a2fd0dd2a8000001a2fd0de871000200000442c7bc9700010142c7bc970000000000000000000001a2fd0dbeb2000001a2fd0de871000001a2fd0dfe58000200000442c82b4300010142c82b430000000000000000000001a2fd0dbeb2000001a2fd0dfe58000001a2fd0e1215000200000442c8018500010142c801850000000000000000000001a2fd0dbeb2000001a2fd0e1215000001a2fd0e26a7000200000442c8130400010142c813040000000000000000000001a2fd0dbeb2000001a2fd0e26a7000001a2fd0e3a60000200000442c7eb0500010142c7eb050000000000000000000001a2fd0dbeb2000001a2fd0e3a60000001a2fd0e4ea3000200000442c7b9a000010142c7b9a00000000000000000000001a2fd0dbeb2000001a2fd0e4ea3000001a2fd0e626c000200000442c834c600010142c834c60000000000000000000001a2fd0dbeb2000001a2fd0e626c000001a2fd0e7635000200000442c7d93000010142c7d930000000000000000018f941cafbda53fe18f941d5edc7a38d00000200000440b25c000000000000010140b25c000000000000000000000000000000000000000000000001a2fd0e7635000001a2fd0dbeb2', '\x', '\x', false, NULL);
INSERT INTO public.agent_flows (agent_id, version, expires_at, rates, errors, history, volume, balance, is_queued, queue_full_at) VALUES ('01a2fd0d-b6fc-7766-bf82-a20fe184e131', 9, '2027-01-10 00:45:43.96+00', '\x0100020000096f746c705f67727063000100046f746c70000002000004409deeaa00010142c7fb550000000000000000', '\x01', '\x0100020000096f746c705f67727063000100046f746c700008000001a2fd0dbe36000001a2fd0dbe36000001a2fd0dd290000200000442c8000000010142c800000000000000000000000001a2fd0dbe36000001a2fd0dd290000001a2fd0de864000200000442c7f35900010142c7f3590000000000000000000001a2fd0dbe36000001a2fd0de864000001a2fd0dfe4b000200000442c7f12500010142c7f1250000000000000000000001a2fd0dbe36000001a2fd0dfe4b000001a2fd0e1201000200000442c80b8100010142c80b810000000000000000000001a2fd0dbe36000001a2fd0e1201000001a2fd0e269c000200000442c7bdf500010142c7bdf50000000000000000000001a2fd0e3a45000001a2fd0e3a45000001a2fd0e4e9c0002000004409fc8f000010142c7bb2b0000000000000000000001a2fd0e3a45000001a2fd0e4e9c000001a2fd0e62660002000004409def7f00010142c82eec0000000000000000000001a2fd0e3a45000001a2fd0e6266000001a2fd0e762f0002000004409dedd400010142c7c7bc000000000000000018f941d25b49c1ef18f941d5ed82f57500000200000440530000000000000001014097f4000000000000000000000000000000000000000000000001a2fd0e762f000001a2fd0e3a45', '\x', '\x', false, NULL);

INSERT INTO public.agent_listing (agent_id, host_name, status, health, kind, version, fleet, config_sync, os_type, site_type, site_country, attribute_hashes, labels, search_text, config_proof, assignment_error, config_cause, health_cause, updater, update_cause, state, cause, starting_since, flow_cause, revoked) VALUES ('01a2fd0d-b6fb-76cc-9e84-34f287ae6c09', 'branches-1', 'offline', 'unknown', 'collector', '0.149.0', 'branches', 'drift', 'linux', 'branches', '', '{-6789607487475345079,-5134849320036327702,-3464438835854841289,-2381594460259613924,-2120957304415736093,1908694250418169212,4198756750079462474}', '{"env": "test"}', '01a2fd0d-b6fb-76cc-9e84-34f287ae6c09branches-10.149.00.149.0zürich: "süd"amd64branchesbranches-1linuxotelcol-contrib', 'verified', '', '', '', 'none', '', 'offline', '', NULL, '', false);
INSERT INTO public.agent_listing (agent_id, host_name, status, health, kind, version, fleet, config_sync, os_type, site_type, site_country, attribute_hashes, labels, search_text, config_proof, assignment_error, config_cause, health_cause, updater, update_cause, state, cause, starting_since, flow_cause, revoked) VALUES ('01a2fd0d-b6fc-7347-a59f-854f1860832f', 'edge-1', 'offline', 'unknown', 'collector', '0.149.0', 'edge', 'drift', 'linux', 'edge', '', '{-6789607487475345079,-5467739001821352440,-3464438835854841289,-2381594460259613924,1908694250418169212,2683991594075160420,4198756750079462474}', '{"env": "test"}', '01a2fd0d-b6fc-7347-a59f-854f1860832fedge-10.149.00.149.0zürich: "süd"amd64edgeedge-1linuxotelcol-contrib', 'verified', '', '', '', 'none', '', 'offline', '', NULL, '', false);
INSERT INTO public.agent_listing (agent_id, host_name, status, health, kind, version, fleet, config_sync, os_type, site_type, site_country, attribute_hashes, labels, search_text, config_proof, assignment_error, config_cause, health_cause, updater, update_cause, state, cause, starting_since, flow_cause, revoked) VALUES ('01a2fd0d-b6fc-7766-bf82-a20fe184e131', 'edge-2', 'offline', 'unknown', 'collector', '0.149.0', 'edge', 'in_sync', 'linux', 'edge', '', '{-6789607487475345079,-3464438835854841289,-2381594460259613924,1908694250418169212,2683991594075160420,4198756750079462474,7002638910399786889}', '{"env": "test"}', '01a2fd0d-b6fc-7766-bf82-a20fe184e131edge-20.149.00.149.0zürich: "süd"amd64edgeedge-2linuxotelcol-contrib', 'verified', '', '', '', 'none', '', 'offline', '', NULL, '', false);
INSERT INTO public.agent_listing (agent_id, host_name, status, health, kind, version, fleet, config_sync, os_type, site_type, site_country, attribute_hashes, labels, search_text, config_proof, assignment_error, config_cause, health_cause, updater, update_cause, state, cause, starting_since, flow_cause, revoked) VALUES ('01a2fd0d-b6fb-79b1-bba0-cc5dddb6673b', 'kiosks-3', 'offline', 'unknown', 'collector', '0.149.0', 'kiosks', 'in_sync', 'linux', 'kiosks', '', '{-6789607487475345079,-3464438835854841289,-2381594460259613924,130898700296737619,1538346729830762365,1908694250418169212,4198756750079462474}', '{"env": "test"}', '01a2fd0d-b6fb-79b1-bba0-cc5dddb6673bkiosks-30.149.00.149.0zürich: "süd"amd64kioskskiosks-3linuxotelcol-contrib', 'verified', '', '', '', 'none', '', 'offline', '', NULL, '', false);
INSERT INTO public.agent_listing (agent_id, host_name, status, health, kind, version, fleet, config_sync, os_type, site_type, site_country, attribute_hashes, labels, search_text, config_proof, assignment_error, config_cause, health_cause, updater, update_cause, state, cause, starting_since, flow_cause, revoked) VALUES ('01a2fd0d-b6fc-75e1-8676-9c4a1426a6ca', 'edge-3', 'offline', 'unknown', 'collector', '0.149.0', 'edge', 'drift', 'linux', 'edge', '', '{-6789607487475345079,-3464438835854841289,-2381594460259613924,1908694250418169212,2683991594075160420,2711739345481686814,4198756750079462474}', '{"env": "test"}', '01a2fd0d-b6fc-75e1-8676-9c4a1426a6caedge-30.149.00.149.0zürich: "süd"amd64edgeedge-3linuxotelcol-contrib', 'verified', '', '', '', 'none', '', 'offline', '', NULL, '', false);
INSERT INTO public.agent_listing (agent_id, host_name, status, health, kind, version, fleet, config_sync, os_type, site_type, site_country, attribute_hashes, labels, search_text, config_proof, assignment_error, config_cause, health_cause, updater, update_cause, state, cause, starting_since, flow_cause, revoked) VALUES ('01a2fd0d-b6fb-752b-9045-fa0e95bfcf3c', 'kiosks-2', 'offline', 'unknown', 'collector', '0.149.0', 'kiosks', 'in_sync', 'linux', 'kiosks', '', '{-6789607487475345079,-6787403912580920256,-3464438835854841289,-2381594460259613924,130898700296737619,1908694250418169212,4198756750079462474}', '{"env": "test"}', '01a2fd0d-b6fb-752b-9045-fa0e95bfcf3ckiosks-20.149.00.149.0zürich: "süd"amd64kioskskiosks-2linuxotelcol-contrib', 'verified', '', '', '', 'none', '', 'offline', '', NULL, '', false);
INSERT INTO public.agent_listing (agent_id, host_name, status, health, kind, version, fleet, config_sync, os_type, site_type, site_country, attribute_hashes, labels, search_text, config_proof, assignment_error, config_cause, health_cause, updater, update_cause, state, cause, starting_since, flow_cause, revoked) VALUES ('01a2fd0d-b6fb-758c-af88-28db8382a83e', 'gateways-2', 'offline', 'unknown', 'collector', '0.149.0', 'gateways', 'in_sync', 'linux', 'gateways', '', '{-6789607487475345079,-5094420249881365220,-3464438835854841289,-2697638381810820268,-2381594460259613924,1908694250418169212,4198756750079462474}', '{"env": "test"}', '01a2fd0d-b6fb-758c-af88-28db8382a83egateways-20.149.00.149.0zürich: "süd"amd64gatewaysgateways-2linuxotelcol-contrib', 'verified', '', '', '', 'none', '', 'offline', '', NULL, '', false);
INSERT INTO public.agent_listing (agent_id, host_name, status, health, kind, version, fleet, config_sync, os_type, site_type, site_country, attribute_hashes, labels, search_text, config_proof, assignment_error, config_cause, health_cause, updater, update_cause, state, cause, starting_since, flow_cause, revoked) VALUES ('01a2fd0d-b6fb-7454-a504-7b968ceaae12', 'kiosks-1', 'offline', 'unknown', 'collector', '0.149.0', 'kiosks', 'in_sync', 'linux', 'kiosks', '', '{-6789607487475345079,-3464438835854841289,-2381594460259613924,130898700296737619,1908694250418169212,2096620870175509425,4198756750079462474}', '{"env": "test"}', '01a2fd0d-b6fb-7454-a504-7b968ceaae12kiosks-10.149.00.149.0zürich: "süd"amd64kioskskiosks-1linuxotelcol-contrib', 'verified', '', '', '', 'none', '', 'offline', '', NULL, '', false);
INSERT INTO public.agent_listing (agent_id, host_name, status, health, kind, version, fleet, config_sync, os_type, site_type, site_country, attribute_hashes, labels, search_text, config_proof, assignment_error, config_cause, health_cause, updater, update_cause, state, cause, starting_since, flow_cause, revoked) VALUES ('01a2fd0d-b6fb-74b8-af22-6e7f752ab990', 'gateways-3', 'offline', 'unknown', 'collector', '0.149.0', 'gateways', 'drift', 'linux', 'gateways', '', '{-6789607487475345079,-6468689860119178975,-5094420249881365220,-3464438835854841289,-2381594460259613924,1908694250418169212,4198756750079462474}', '{"env": "test"}', '01a2fd0d-b6fb-74b8-af22-6e7f752ab990gateways-30.149.00.149.0zürich: "süd"amd64gatewaysgateways-3linuxotelcol-contrib', 'verified', '', '', '', 'none', '', 'offline', '', NULL, '', false);
INSERT INTO public.agent_listing (agent_id, host_name, status, health, kind, version, fleet, config_sync, os_type, site_type, site_country, attribute_hashes, labels, search_text, config_proof, assignment_error, config_cause, health_cause, updater, update_cause, state, cause, starting_since, flow_cause, revoked) VALUES ('01a2fd0d-b66c-7510-b82b-f7f1636a9d39', 'stores-1', 'offline', 'unknown', 'collector', '0.149.0', 'stores', 'in_sync', 'linux', 'stores', '', '{-6789607487475345079,-3464438835854841289,-3406088341606884033,-2381594460259613924,1908694250418169212,4198756750079462474,5636696246327891193}', '{"env": "test"}', '01a2fd0d-b66c-7510-b82b-f7f1636a9d39stores-10.149.00.149.0zürich: "süd"amd64linuxotelcol-contribstoresstores-1', 'verified', '', '', '', 'none', '', 'offline', '', NULL, '', false);
INSERT INTO public.agent_listing (agent_id, host_name, status, health, kind, version, fleet, config_sync, os_type, site_type, site_country, attribute_hashes, labels, search_text, config_proof, assignment_error, config_cause, health_cause, updater, update_cause, state, cause, starting_since, flow_cause, revoked) VALUES ('01a2fd0d-b6fc-706e-98d2-4d1db432945f', 'branches-3', 'offline', 'unknown', 'collector', '0.149.0', 'branches', 'in_sync', 'linux', 'branches', '', '{-6789607487475345079,-3464438835854841289,-2381594460259613924,-2173371456534533734,-2120957304415736093,1908694250418169212,4198756750079462474}', '{"env": "test"}', '01a2fd0d-b6fc-706e-98d2-4d1db432945fbranches-30.149.00.149.0zürich: "süd"amd64branchesbranches-3linuxotelcol-contrib', 'verified', '', '', '', 'none', '', 'offline', '', NULL, '', false);
INSERT INTO public.agent_listing (agent_id, host_name, status, health, kind, version, fleet, config_sync, os_type, site_type, site_country, attribute_hashes, labels, search_text, config_proof, assignment_error, config_cause, health_cause, updater, update_cause, state, cause, starting_since, flow_cause, revoked) VALUES ('01a2fd0d-b6fb-70ce-bf6d-1e7ae3b5dbb2', 'stores-2', 'offline', 'unknown', 'collector', '0.149.0', 'stores', 'in_sync', 'linux', 'stores', '', '{-6789607487475345079,-3464438835854841289,-2381594460259613924,296342838459052215,1908694250418169212,4198756750079462474,5636696246327891193}', '{"env": "test"}', '01a2fd0d-b6fb-70ce-bf6d-1e7ae3b5dbb2stores-20.149.00.149.0zürich: "süd"amd64linuxotelcol-contribstoresstores-2', 'verified', '', '', '', 'none', '', 'offline', '', NULL, '', false);
INSERT INTO public.agent_listing (agent_id, host_name, status, health, kind, version, fleet, config_sync, os_type, site_type, site_country, attribute_hashes, labels, search_text, config_proof, assignment_error, config_cause, health_cause, updater, update_cause, state, cause, starting_since, flow_cause, revoked) VALUES ('01a2fd0d-b6fb-7ade-bbb4-e5dec243471e', 'stores-3', 'offline', 'unknown', 'collector', '0.149.0', 'stores', 'in_sync', 'linux', 'stores', '', '{-6789607487475345079,-6248428802602879977,-3464438835854841289,-2381594460259613924,1908694250418169212,4198756750079462474,5636696246327891193}', '{"env": "test"}', '01a2fd0d-b6fb-7ade-bbb4-e5dec243471estores-30.149.00.149.0zürich: "süd"amd64linuxotelcol-contribstoresstores-3', 'verified', '', '', '', 'none', '', 'offline', '', NULL, '', false);
INSERT INTO public.agent_listing (agent_id, host_name, status, health, kind, version, fleet, config_sync, os_type, site_type, site_country, attribute_hashes, labels, search_text, config_proof, assignment_error, config_cause, health_cause, updater, update_cause, state, cause, starting_since, flow_cause, revoked) VALUES ('01a2fd0d-b6fc-78d1-9b6a-675d686b3985', 'branches-2', 'offline', 'unknown', 'collector', '0.149.0', 'branches', 'in_sync', 'linux', 'branches', '', '{-6977720819353745851,-6789607487475345079,-3464438835854841289,-2381594460259613924,-2120957304415736093,1908694250418169212,4198756750079462474}', '{"env": "test"}', '01a2fd0d-b6fc-78d1-9b6a-675d686b3985branches-20.149.00.149.0zürich: "süd"amd64branchesbranches-2linuxotelcol-contrib', 'verified', '', '', '', 'none', '', 'offline', '', NULL, '', false);
INSERT INTO public.agent_listing (agent_id, host_name, status, health, kind, version, fleet, config_sync, os_type, site_type, site_country, attribute_hashes, labels, search_text, config_proof, assignment_error, config_cause, health_cause, updater, update_cause, state, cause, starting_since, flow_cause, revoked) VALUES ('01a2fd0d-b6fb-7617-8044-7e63dfb1f20f', 'gateways-1', 'offline', 'unknown', 'collector', '0.149.0', 'gateways', 'pending', 'linux', 'gateways', '', '{-6789607487475345079,-5094420249881365220,-3464438835854841289,-2381594460259613924,1908694250418169212,4198756750079462474,8314492173180161783}', '{"env": "test"}', '01a2fd0d-b6fb-7617-8044-7e63dfb1f20fgateways-10.149.00.149.0zürich: "süd"amd64gatewaysgateways-1linuxotelcol-contrib', 'unknown', '', '', '', 'none', '', 'offline', '', NULL, '', false);

INSERT INTO public.agent_logs (agent_id, fingerprint, first_at, last_at, repeats, is_error, component_kind, component_id, message) VALUES ('01a2fd0d-b6fc-7347-a59f-854f1860832f', 'ff5b05bc-5b6a-3861-b50d-ab6af74e6ed8', '2027-01-10 00:44:55.974049+00', '2027-01-10 00:44:55.974049+00', 1, false, NULL, NULL, 'the test collector is low on memory');
INSERT INTO public.agent_logs (agent_id, fingerprint, first_at, last_at, repeats, is_error, component_kind, component_id, message) VALUES ('01a2fd0d-b6fc-75e1-8676-9c4a1426a6ca', 'ff5b05bc-5b6a-3861-b50d-ab6af74e6ed8', '2027-01-10 00:44:56.001839+00', '2027-01-10 00:44:56.001839+00', 1, false, NULL, NULL, 'the test collector is low on memory');
INSERT INTO public.agent_logs (agent_id, fingerprint, first_at, last_at, repeats, is_error, component_kind, component_id, message) VALUES ('01a2fd0d-b6fc-7766-bf82-a20fe184e131', 'ff5b05bc-5b6a-3861-b50d-ab6af74e6ed8', '2027-01-10 00:44:55.996914+00', '2027-01-10 00:44:55.996914+00', 1, false, NULL, NULL, 'the test collector is low on memory');

INSERT INTO public.agent_tallies (subject, key, agents) VALUES ('platform', '{kiosks,0.149.0,linux,amd64}', 3);
INSERT INTO public.agent_tallies (subject, key, agents) VALUES ('components', '{gateways,"exporter/otlp_grpc processor/batch processor/memory_limiter processor/resource receiver/otlp"}', 3);
INSERT INTO public.agent_tallies (subject, key, agents) VALUES ('platform', '{branches,0.149.0,linux,amd64}', 3);
INSERT INTO public.agent_tallies (subject, key, agents) VALUES ('components', '{edge,"exporter/otlp_grpc processor/batch processor/probabilistic_sampler receiver/otlp"}', 3);
INSERT INTO public.agent_tallies (subject, key, agents) VALUES ('platform', '{gateways,0.149.0,linux,amd64}', 3);
INSERT INTO public.agent_tallies (subject, key, agents) VALUES ('components', '{kiosks,"exporter/otlp_grpc processor/batch processor/memory_limiter processor/resource receiver/otlp"}', 3);
INSERT INTO public.agent_tallies (subject, key, agents) VALUES ('platform', '{edge,0.149.0,linux,amd64}', 3);
INSERT INTO public.agent_tallies (subject, key, agents) VALUES ('components', '{branches,"exporter/otlp_grpc processor/batch processor/memory_limiter processor/resource receiver/otlp"}', 3);
INSERT INTO public.agent_tallies (subject, key, agents) VALUES ('credential', '{token:01a2fd0d-b48e-7ef7-95e7-4acd90f642f7}', 15);
INSERT INTO public.agent_tallies (subject, key, agents) VALUES ('components', '{stores,"exporter/otlp_grpc processor/batch processor/memory_limiter processor/resource receiver/otlp"}', 3);
INSERT INTO public.agent_tallies (subject, key, agents) VALUES ('platform', '{stores,0.149.0,linux,amd64}', 3);

INSERT INTO public.agents (id, kind, identifying, non_identifying, token_labels, labels, capabilities, host_name, service_name, version, version_major, version_minor, version_patch, os_type, credential, online, replica, transport, remote_address, connected_at, disconnected_at, disconnect_cause, last_seen_at, healthy, health, health_at, effective_config_hash, effective_config_at, components_hash, remote_config_hash, remote_config_status, remote_config_error, remote_config_at, fleet_name, assigned_config_hash, desired_config_hash, failed_config_hash, target_version, assignment_error, assigned_at, created_at, updated_at, components_reported, linked_collector, package_statuses, packages_hash, restart_requested_at, resync_requested_at, conflict_at, conflict_count, conflict_reason, config_proof, config_proof_offer, config_proof_report, config_proof_paths, link_refusal, failures_count_from, desired_fleet, connection_id, disconnect_reason, packages_at, config_cause, health_cause, update_state, failed_config_error, failed_config_at, fault_at, fault_cause, long_gap_ended_at, process_changed_at, restarted_at, short_runs, bridged_versions, temporary_change, offer_restored_at, resume_connection, resume_sequence, resume_fingerprint) VALUES ('01a2fd0d-b6fc-706e-98d2-4d1db432945f', 'collector', '{"service.name": "otelcol-contrib", "service.version": "0.149.0"}', '{"os.type": "linux", "host.arch": "amd64", "host.name": "branches-3", "site.name": "Zürich: \"Süd\"", "site.type": "branches"}', '{"env": "test"}', '{"env": "test"}', 6151, 'branches-3', 'otelcol-contrib', '0.149.0', 0, 149, 0, 'linux', 'token:01a2fd0d-b48e-7ef7-95e7-4acd90f642f7', false, 'replica-1', 'http', '127.0.0.1', '2027-01-10 00:44:25.596786+00', '2027-01-10 00:45:20.151796+00', 'replica_stopped', '2027-01-10 00:45:20.005127+00', true, '{"status": "StatusOK", "healthy": true, "startTime": "2027-01-10T00:44:53.991257423Z", "statusTime": "2027-01-10T00:44:53.991257423Z"}', '2027-01-10 00:44:53.951176+00', '49caac899aeb8813b2621333c3adbe1ce265b2b85add4d7bc423992beb5fecdd', '2027-01-10 00:44:53.951176+00', NULL, '49caac899aeb8813b2621333c3adbe1ce265b2b85add4d7bc423992beb5fecdd', 'applied', '', '2027-01-10 00:44:53.951176+00', 'branches', '49caac899aeb8813b2621333c3adbe1ce265b2b85add4d7bc423992beb5fecdd', '49caac899aeb8813b2621333c3adbe1ce265b2b85add4d7bc423992beb5fecdd', NULL, NULL, '', '2027-01-10 00:44:51.40962+00', '2027-01-10 00:44:25.596786+00', '2027-01-10 00:45:20.151796+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, '', 'verified', '49caac899aeb8813b2621333c3adbe1ce265b2b85add4d7bc423992beb5fecdd', '49caac899aeb8813b2621333c3adbe1ce265b2b85add4d7bc423992beb5fecdd', '{"rules": 2, "reason": "", "leftOut": [], "differences": []}', '', '2027-01-10 00:44:53.612164+00', 'branches', NULL, '', NULL, '', '', '', '', NULL, NULL, '', NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.agents (id, kind, identifying, non_identifying, token_labels, labels, capabilities, host_name, service_name, version, version_major, version_minor, version_patch, os_type, credential, online, replica, transport, remote_address, connected_at, disconnected_at, disconnect_cause, last_seen_at, healthy, health, health_at, effective_config_hash, effective_config_at, components_hash, remote_config_hash, remote_config_status, remote_config_error, remote_config_at, fleet_name, assigned_config_hash, desired_config_hash, failed_config_hash, target_version, assignment_error, assigned_at, created_at, updated_at, components_reported, linked_collector, package_statuses, packages_hash, restart_requested_at, resync_requested_at, conflict_at, conflict_count, conflict_reason, config_proof, config_proof_offer, config_proof_report, config_proof_paths, link_refusal, failures_count_from, desired_fleet, connection_id, disconnect_reason, packages_at, config_cause, health_cause, update_state, failed_config_error, failed_config_at, fault_at, fault_cause, long_gap_ended_at, process_changed_at, restarted_at, short_runs, bridged_versions, temporary_change, offer_restored_at, resume_connection, resume_sequence, resume_fingerprint) VALUES ('01a2fd0d-b6fb-76cc-9e84-34f287ae6c09', 'collector', '{"service.name": "otelcol-contrib", "service.version": "0.149.0"}', '{"os.type": "linux", "host.arch": "amd64", "host.name": "branches-1", "site.name": "Zürich: \"Süd\"", "site.type": "branches"}', '{"env": "test"}', '{"env": "test"}', 6151, 'branches-1', 'otelcol-contrib', '0.149.0', 0, 149, 0, 'linux', 'token:01a2fd0d-b48e-7ef7-95e7-4acd90f642f7', false, 'replica-1', 'http', '127.0.0.1', '2027-01-10 00:44:24.538653+00', '2027-01-10 00:45:20.151796+00', 'replica_stopped', '2027-01-10 00:45:20.000417+00', true, '{"status": "StatusOK", "healthy": true, "startTime": "2027-01-10T00:44:38.945253017Z", "statusTime": "2027-01-10T00:44:38.945253017Z"}', '2027-01-10 00:44:38.913162+00', 'b0d686b3b45e78a36aca3f9ea9f5ff912aa20669f537c9a0fcbb0c37987b9a96', '2027-01-10 00:44:38.913162+00', NULL, 'b0d686b3b45e78a36aca3f9ea9f5ff912aa20669f537c9a0fcbb0c37987b9a96', 'applied', '', '2027-01-10 00:44:38.913162+00', 'branches', 'ea21931372624a0706e780cfaa300a03383a77f02b295b4a5190ebe4b2047453', 'b0d686b3b45e78a36aca3f9ea9f5ff912aa20669f537c9a0fcbb0c37987b9a96', NULL, NULL, '', '2027-01-10 00:44:51.40962+00', '2027-01-10 00:44:24.538653+00', '2027-01-10 00:45:20.151796+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, '', 'verified', 'b0d686b3b45e78a36aca3f9ea9f5ff912aa20669f537c9a0fcbb0c37987b9a96', 'b0d686b3b45e78a36aca3f9ea9f5ff912aa20669f537c9a0fcbb0c37987b9a96', '{"rules": 2, "reason": "", "leftOut": [], "differences": []}', '', '2027-01-10 00:44:38.274561+00', 'branches', NULL, '', NULL, '', '', '', '', NULL, NULL, '', NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.agents (id, kind, identifying, non_identifying, token_labels, labels, capabilities, host_name, service_name, version, version_major, version_minor, version_patch, os_type, credential, online, replica, transport, remote_address, connected_at, disconnected_at, disconnect_cause, last_seen_at, healthy, health, health_at, effective_config_hash, effective_config_at, components_hash, remote_config_hash, remote_config_status, remote_config_error, remote_config_at, fleet_name, assigned_config_hash, desired_config_hash, failed_config_hash, target_version, assignment_error, assigned_at, created_at, updated_at, components_reported, linked_collector, package_statuses, packages_hash, restart_requested_at, resync_requested_at, conflict_at, conflict_count, conflict_reason, config_proof, config_proof_offer, config_proof_report, config_proof_paths, link_refusal, failures_count_from, desired_fleet, connection_id, disconnect_reason, packages_at, config_cause, health_cause, update_state, failed_config_error, failed_config_at, fault_at, fault_cause, long_gap_ended_at, process_changed_at, restarted_at, short_runs, bridged_versions, temporary_change, offer_restored_at, resume_connection, resume_sequence, resume_fingerprint) VALUES ('01a2fd0d-b6fc-7347-a59f-854f1860832f', 'collector', '{"service.name": "otelcol-contrib", "service.version": "0.149.0"}', '{"os.type": "linux", "host.arch": "amd64", "host.name": "edge-1", "site.name": "Zürich: \"Süd\"", "site.type": "edge"}', '{"env": "test"}', '{"env": "test"}', 6151, 'edge-1', 'otelcol-contrib', '0.149.0', 0, 149, 0, 'linux', 'token:01a2fd0d-b48e-7ef7-95e7-4acd90f642f7', false, 'replica-1', 'http', '127.0.0.1', '2027-01-10 00:44:25.755848+00', '2027-01-10 00:45:20.151796+00', 'replica_stopped', '2027-01-10 00:45:20.006663+00', true, '{"status": "StatusOK", "healthy": true, "startTime": "2027-01-10T00:44:25.870646378Z", "statusTime": "2027-01-10T00:44:25.870646378Z"}', '2027-01-10 00:44:25.866382+00', '4859396878bc4d5ca2467257fd84736da78a737fbddbfc76b92b3c3e131dbb1c', '2027-01-10 00:44:25.866382+00', NULL, '4859396878bc4d5ca2467257fd84736da78a737fbddbfc76b92b3c3e131dbb1c', 'applied', '', '2027-01-10 00:44:25.866382+00', 'edge', '44756e60723f10be5cf1391075adadb4ea016e407d43876bce4031f08301e197', '4859396878bc4d5ca2467257fd84736da78a737fbddbfc76b92b3c3e131dbb1c', NULL, NULL, '', '2027-01-10 00:44:56.316401+00', '2027-01-10 00:44:25.755848+00', '2027-01-10 00:45:20.151796+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, '', 'verified', '4859396878bc4d5ca2467257fd84736da78a737fbddbfc76b92b3c3e131dbb1c', '4859396878bc4d5ca2467257fd84736da78a737fbddbfc76b92b3c3e131dbb1c', '{"rules": 2, "reason": "", "leftOut": [], "differences": []}', '', '2027-01-10 00:44:25.776072+00', 'edge', NULL, '', NULL, '', '', '', '', NULL, NULL, '', NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.agents (id, kind, identifying, non_identifying, token_labels, labels, capabilities, host_name, service_name, version, version_major, version_minor, version_patch, os_type, credential, online, replica, transport, remote_address, connected_at, disconnected_at, disconnect_cause, last_seen_at, healthy, health, health_at, effective_config_hash, effective_config_at, components_hash, remote_config_hash, remote_config_status, remote_config_error, remote_config_at, fleet_name, assigned_config_hash, desired_config_hash, failed_config_hash, target_version, assignment_error, assigned_at, created_at, updated_at, components_reported, linked_collector, package_statuses, packages_hash, restart_requested_at, resync_requested_at, conflict_at, conflict_count, conflict_reason, config_proof, config_proof_offer, config_proof_report, config_proof_paths, link_refusal, failures_count_from, desired_fleet, connection_id, disconnect_reason, packages_at, config_cause, health_cause, update_state, failed_config_error, failed_config_at, fault_at, fault_cause, long_gap_ended_at, process_changed_at, restarted_at, short_runs, bridged_versions, temporary_change, offer_restored_at, resume_connection, resume_sequence, resume_fingerprint) VALUES ('01a2fd0d-b6fc-7766-bf82-a20fe184e131', 'collector', '{"service.name": "otelcol-contrib", "service.version": "0.149.0"}', '{"os.type": "linux", "host.arch": "amd64", "host.name": "edge-2", "site.name": "Zürich: \"Süd\"", "site.type": "edge"}', '{"env": "test"}', '{"env": "test"}', 6151, 'edge-2', 'otelcol-contrib', '0.149.0', 0, 149, 0, 'linux', 'token:01a2fd0d-b48e-7ef7-95e7-4acd90f642f7', false, 'replica-1', 'http', '127.0.0.1', '2027-01-10 00:44:25.953753+00', '2027-01-10 00:45:20.151796+00', 'replica_stopped', '2027-01-10 00:45:20.008006+00', true, '{"status": "StatusOK", "healthy": true, "startTime": "2027-01-10T00:44:57.841721839Z", "statusTime": "2027-01-10T00:44:57.841721839Z"}', '2027-01-10 00:44:57.805282+00', '44756e60723f10be5cf1391075adadb4ea016e407d43876bce4031f08301e197', '2027-01-10 00:44:57.805282+00', NULL, '44756e60723f10be5cf1391075adadb4ea016e407d43876bce4031f08301e197', 'applied', '', '2027-01-10 00:44:57.805282+00', 'edge', '44756e60723f10be5cf1391075adadb4ea016e407d43876bce4031f08301e197', '44756e60723f10be5cf1391075adadb4ea016e407d43876bce4031f08301e197', NULL, NULL, '', '2027-01-10 00:44:56.316401+00', '2027-01-10 00:44:25.953753+00', '2027-01-10 00:45:20.151796+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, '', 'verified', '44756e60723f10be5cf1391075adadb4ea016e407d43876bce4031f08301e197', '44756e60723f10be5cf1391075adadb4ea016e407d43876bce4031f08301e197', '{"rules": 2, "reason": "", "leftOut": [], "differences": []}', '', '2027-01-10 00:44:57.74025+00', 'edge', NULL, '', NULL, '', '', '', '', NULL, NULL, '', NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.agents (id, kind, identifying, non_identifying, token_labels, labels, capabilities, host_name, service_name, version, version_major, version_minor, version_patch, os_type, credential, online, replica, transport, remote_address, connected_at, disconnected_at, disconnect_cause, last_seen_at, healthy, health, health_at, effective_config_hash, effective_config_at, components_hash, remote_config_hash, remote_config_status, remote_config_error, remote_config_at, fleet_name, assigned_config_hash, desired_config_hash, failed_config_hash, target_version, assignment_error, assigned_at, created_at, updated_at, components_reported, linked_collector, package_statuses, packages_hash, restart_requested_at, resync_requested_at, conflict_at, conflict_count, conflict_reason, config_proof, config_proof_offer, config_proof_report, config_proof_paths, link_refusal, failures_count_from, desired_fleet, connection_id, disconnect_reason, packages_at, config_cause, health_cause, update_state, failed_config_error, failed_config_at, fault_at, fault_cause, long_gap_ended_at, process_changed_at, restarted_at, short_runs, bridged_versions, temporary_change, offer_restored_at, resume_connection, resume_sequence, resume_fingerprint) VALUES ('01a2fd0d-b6fb-758c-af88-28db8382a83e', 'collector', '{"service.name": "otelcol-contrib", "service.version": "0.149.0"}', '{"os.type": "linux", "host.arch": "amd64", "host.name": "gateways-2", "site.name": "Zürich: \"Süd\"", "site.type": "gateways"}', '{"env": "test"}', '{"env": "test"}', 6151, 'gateways-2', 'otelcol-contrib', '0.149.0', 0, 149, 0, 'linux', 'token:01a2fd0d-b48e-7ef7-95e7-4acd90f642f7', false, 'replica-1', 'http', '127.0.0.1', '2027-01-10 00:44:26.292343+00', '2027-01-10 00:45:20.151796+00', 'replica_stopped', '2027-01-10 00:45:19.485269+00', true, '{"status": "StatusOK", "healthy": true, "startTime": "2027-01-10T00:45:17.928172320Z", "statusTime": "2027-01-10T00:45:17.928172320Z"}', '2027-01-10 00:45:17.885278+00', '4630616b21fcdb7fb13d4f8c73c6eb8f62cc6f3d0854449da154634815a9c097', '2027-01-10 00:45:17.885278+00', NULL, '4630616b21fcdb7fb13d4f8c73c6eb8f62cc6f3d0854449da154634815a9c097', 'applied', '', '2027-01-10 00:45:17.885278+00', 'gateways', '4630616b21fcdb7fb13d4f8c73c6eb8f62cc6f3d0854449da154634815a9c097', '4630616b21fcdb7fb13d4f8c73c6eb8f62cc6f3d0854449da154634815a9c097', NULL, NULL, '', '2027-01-10 00:45:17.530839+00', '2027-01-10 00:44:26.292343+00', '2027-01-10 00:45:20.151796+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, '', 'verified', '4630616b21fcdb7fb13d4f8c73c6eb8f62cc6f3d0854449da154634815a9c097', '4630616b21fcdb7fb13d4f8c73c6eb8f62cc6f3d0854449da154634815a9c097', '{"rules": 2, "reason": "", "leftOut": [], "differences": []}', '', '2027-01-10 00:45:17.661069+00', 'gateways', NULL, '', NULL, '', '', '', '', NULL, NULL, '', NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.agents (id, kind, identifying, non_identifying, token_labels, labels, capabilities, host_name, service_name, version, version_major, version_minor, version_patch, os_type, credential, online, replica, transport, remote_address, connected_at, disconnected_at, disconnect_cause, last_seen_at, healthy, health, health_at, effective_config_hash, effective_config_at, components_hash, remote_config_hash, remote_config_status, remote_config_error, remote_config_at, fleet_name, assigned_config_hash, desired_config_hash, failed_config_hash, target_version, assignment_error, assigned_at, created_at, updated_at, components_reported, linked_collector, package_statuses, packages_hash, restart_requested_at, resync_requested_at, conflict_at, conflict_count, conflict_reason, config_proof, config_proof_offer, config_proof_report, config_proof_paths, link_refusal, failures_count_from, desired_fleet, connection_id, disconnect_reason, packages_at, config_cause, health_cause, update_state, failed_config_error, failed_config_at, fault_at, fault_cause, long_gap_ended_at, process_changed_at, restarted_at, short_runs, bridged_versions, temporary_change, offer_restored_at, resume_connection, resume_sequence, resume_fingerprint) VALUES ('01a2fd0d-b6fb-7454-a504-7b968ceaae12', 'collector', '{"service.name": "otelcol-contrib", "service.version": "0.149.0"}', '{"os.type": "linux", "host.arch": "amd64", "host.name": "kiosks-1", "site.name": "Zürich: \"Süd\"", "site.type": "kiosks"}', '{"env": "test"}', '{"env": "test"}', 6151, 'kiosks-1', 'otelcol-contrib', '0.149.0', 0, 149, 0, 'linux', 'token:01a2fd0d-b48e-7ef7-95e7-4acd90f642f7', false, 'replica-1', 'http', '127.0.0.1', '2027-01-10 00:44:26.505253+00', '2027-01-10 00:45:20.151796+00', 'replica_stopped', '2027-01-10 00:45:19.488221+00', true, '{"status": "StatusOK", "healthy": true, "startTime": "2027-01-10T00:44:47.255271625Z", "statusTime": "2027-01-10T00:44:47.255271625Z"}', '2027-01-10 00:44:47.233542+00', '748ca6b6fa732d9c76471d12e685960b62d10d0253da2aabdaec393972789435', '2027-01-10 00:44:47.233542+00', NULL, '748ca6b6fa732d9c76471d12e685960b62d10d0253da2aabdaec393972789435', 'applied', '', '2027-01-10 00:44:47.233542+00', 'kiosks', '748ca6b6fa732d9c76471d12e685960b62d10d0253da2aabdaec393972789435', '748ca6b6fa732d9c76471d12e685960b62d10d0253da2aabdaec393972789435', NULL, NULL, '', '2027-01-10 00:44:46.982334+00', '2027-01-10 00:44:26.505253+00', '2027-01-10 00:45:20.151796+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, '', 'verified', '748ca6b6fa732d9c76471d12e685960b62d10d0253da2aabdaec393972789435', '748ca6b6fa732d9c76471d12e685960b62d10d0253da2aabdaec393972789435', '{"rules": 2, "reason": "", "leftOut": [], "differences": []}', '', '2027-01-10 00:44:47.054146+00', 'kiosks', NULL, '', NULL, '', '', '', '', NULL, NULL, '', NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.agents (id, kind, identifying, non_identifying, token_labels, labels, capabilities, host_name, service_name, version, version_major, version_minor, version_patch, os_type, credential, online, replica, transport, remote_address, connected_at, disconnected_at, disconnect_cause, last_seen_at, healthy, health, health_at, effective_config_hash, effective_config_at, components_hash, remote_config_hash, remote_config_status, remote_config_error, remote_config_at, fleet_name, assigned_config_hash, desired_config_hash, failed_config_hash, target_version, assignment_error, assigned_at, created_at, updated_at, components_reported, linked_collector, package_statuses, packages_hash, restart_requested_at, resync_requested_at, conflict_at, conflict_count, conflict_reason, config_proof, config_proof_offer, config_proof_report, config_proof_paths, link_refusal, failures_count_from, desired_fleet, connection_id, disconnect_reason, packages_at, config_cause, health_cause, update_state, failed_config_error, failed_config_at, fault_at, fault_cause, long_gap_ended_at, process_changed_at, restarted_at, short_runs, bridged_versions, temporary_change, offer_restored_at, resume_connection, resume_sequence, resume_fingerprint) VALUES ('01a2fd0d-b6fb-74b8-af22-6e7f752ab990', 'collector', '{"service.name": "otelcol-contrib", "service.version": "0.149.0"}', '{"os.type": "linux", "host.arch": "amd64", "host.name": "gateways-3", "site.name": "Zürich: \"Süd\"", "site.type": "gateways"}', '{"env": "test"}', '{"env": "test"}', 6151, 'gateways-3', 'otelcol-contrib', '0.149.0', 0, 149, 0, 'linux', 'token:01a2fd0d-b48e-7ef7-95e7-4acd90f642f7', false, 'replica-1', 'http', '127.0.0.1', '2027-01-10 00:44:26.393402+00', '2027-01-10 00:45:20.151796+00', 'replica_stopped', '2027-01-10 00:45:19.486673+00', true, '{"status": "StatusOK", "healthy": true, "startTime": "2027-01-10T00:44:26.477294276Z", "statusTime": "2027-01-10T00:44:26.477294276Z"}', '2027-01-10 00:44:26.464986+00', '6d5d6308c650d4b7548f72551ee184b834499b4e76156b460a4ca3d7d1d90912', '2027-01-10 00:44:26.464986+00', NULL, '6d5d6308c650d4b7548f72551ee184b834499b4e76156b460a4ca3d7d1d90912', 'applied', '', '2027-01-10 00:44:26.464986+00', 'gateways', '6896ca3ba915ef7c9321ca01c5e361b1dcf990580a55b6f182a0b7fe3e51e159', '6d5d6308c650d4b7548f72551ee184b834499b4e76156b460a4ca3d7d1d90912', NULL, NULL, '', '2027-01-10 00:45:17.530839+00', '2027-01-10 00:44:26.393402+00', '2027-01-10 00:45:20.151796+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, '', 'verified', '6d5d6308c650d4b7548f72551ee184b834499b4e76156b460a4ca3d7d1d90912', '6d5d6308c650d4b7548f72551ee184b834499b4e76156b460a4ca3d7d1d90912', '{"rules": 2, "reason": "", "leftOut": [], "differences": []}', '', '2027-01-10 00:44:26.405138+00', 'gateways', NULL, '', NULL, '', '', '', '', NULL, NULL, '', NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.agents (id, kind, identifying, non_identifying, token_labels, labels, capabilities, host_name, service_name, version, version_major, version_minor, version_patch, os_type, credential, online, replica, transport, remote_address, connected_at, disconnected_at, disconnect_cause, last_seen_at, healthy, health, health_at, effective_config_hash, effective_config_at, components_hash, remote_config_hash, remote_config_status, remote_config_error, remote_config_at, fleet_name, assigned_config_hash, desired_config_hash, failed_config_hash, target_version, assignment_error, assigned_at, created_at, updated_at, components_reported, linked_collector, package_statuses, packages_hash, restart_requested_at, resync_requested_at, conflict_at, conflict_count, conflict_reason, config_proof, config_proof_offer, config_proof_report, config_proof_paths, link_refusal, failures_count_from, desired_fleet, connection_id, disconnect_reason, packages_at, config_cause, health_cause, update_state, failed_config_error, failed_config_at, fault_at, fault_cause, long_gap_ended_at, process_changed_at, restarted_at, short_runs, bridged_versions, temporary_change, offer_restored_at, resume_connection, resume_sequence, resume_fingerprint) VALUES ('01a2fd0d-b66c-7510-b82b-f7f1636a9d39', 'collector', '{"service.name": "otelcol-contrib", "service.version": "0.149.0"}', '{"os.type": "linux", "host.arch": "amd64", "host.name": "stores-1", "site.name": "Zürich: \"Süd\"", "site.type": "stores"}', '{"env": "test"}', '{"env": "test"}', 6151, 'stores-1', 'otelcol-contrib', '0.149.0', 0, 149, 0, 'linux', 'token:01a2fd0d-b48e-7ef7-95e7-4acd90f642f7', false, 'replica-1', 'http', '127.0.0.1', '2027-01-10 00:44:26.865739+00', '2027-01-10 00:45:20.151796+00', 'replica_stopped', '2027-01-10 00:45:19.493106+00', true, '{"status": "StatusOK", "healthy": true, "startTime": "2027-01-10T00:44:28.904737508Z", "statusTime": "2027-01-10T00:44:28.904737508Z"}', '2027-01-10 00:44:28.881868+00', 'bb00482f4453d6801059dde62def9064966f9819940c79b3325fbf7a6a0420c9', '2027-01-10 00:44:28.881868+00', NULL, 'bb00482f4453d6801059dde62def9064966f9819940c79b3325fbf7a6a0420c9', 'applied', '', '2027-01-10 00:44:28.881868+00', 'stores', 'bb00482f4453d6801059dde62def9064966f9819940c79b3325fbf7a6a0420c9', 'bb00482f4453d6801059dde62def9064966f9819940c79b3325fbf7a6a0420c9', NULL, NULL, '', '2027-01-10 00:44:27.728132+00', '2027-01-10 00:44:26.865739+00', '2027-01-10 00:45:20.151796+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, '', 'verified', 'bb00482f4453d6801059dde62def9064966f9819940c79b3325fbf7a6a0420c9', 'bb00482f4453d6801059dde62def9064966f9819940c79b3325fbf7a6a0420c9', '{"rules": 2, "reason": "", "leftOut": [], "differences": []}', '', '2027-01-10 00:44:28.468752+00', 'stores', NULL, '', NULL, '', '', '', '', NULL, NULL, '', NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.agents (id, kind, identifying, non_identifying, token_labels, labels, capabilities, host_name, service_name, version, version_major, version_minor, version_patch, os_type, credential, online, replica, transport, remote_address, connected_at, disconnected_at, disconnect_cause, last_seen_at, healthy, health, health_at, effective_config_hash, effective_config_at, components_hash, remote_config_hash, remote_config_status, remote_config_error, remote_config_at, fleet_name, assigned_config_hash, desired_config_hash, failed_config_hash, target_version, assignment_error, assigned_at, created_at, updated_at, components_reported, linked_collector, package_statuses, packages_hash, restart_requested_at, resync_requested_at, conflict_at, conflict_count, conflict_reason, config_proof, config_proof_offer, config_proof_report, config_proof_paths, link_refusal, failures_count_from, desired_fleet, connection_id, disconnect_reason, packages_at, config_cause, health_cause, update_state, failed_config_error, failed_config_at, fault_at, fault_cause, long_gap_ended_at, process_changed_at, restarted_at, short_runs, bridged_versions, temporary_change, offer_restored_at, resume_connection, resume_sequence, resume_fingerprint) VALUES ('01a2fd0d-b6fb-70ce-bf6d-1e7ae3b5dbb2', 'collector', '{"service.name": "otelcol-contrib", "service.version": "0.149.0"}', '{"os.type": "linux", "host.arch": "amd64", "host.name": "stores-2", "site.name": "Zürich: \"Süd\"", "site.type": "stores"}', '{"env": "test"}', '{"env": "test"}', 6151, 'stores-2', 'otelcol-contrib', '0.149.0', 0, 149, 0, 'linux', 'token:01a2fd0d-b48e-7ef7-95e7-4acd90f642f7', false, 'replica-1', 'http', '127.0.0.1', '2027-01-10 00:44:26.97815+00', '2027-01-10 00:45:20.151796+00', 'replica_stopped', '2027-01-10 00:45:19.494776+00', true, '{"status": "StatusOK", "healthy": true, "startTime": "2027-01-10T00:44:31.407565601Z", "statusTime": "2027-01-10T00:44:31.407565601Z"}', '2027-01-10 00:44:31.371998+00', '09eb3d6940dff5f52f79951def0c24559ed0cf957b4ccbd2c81072f9a46aaa2a', '2027-01-10 00:44:31.371998+00', NULL, '09eb3d6940dff5f52f79951def0c24559ed0cf957b4ccbd2c81072f9a46aaa2a', 'applied', '', '2027-01-10 00:44:31.371998+00', 'stores', '09eb3d6940dff5f52f79951def0c24559ed0cf957b4ccbd2c81072f9a46aaa2a', '09eb3d6940dff5f52f79951def0c24559ed0cf957b4ccbd2c81072f9a46aaa2a', NULL, NULL, '', '2027-01-10 00:44:27.728132+00', '2027-01-10 00:44:26.97815+00', '2027-01-10 00:45:20.151796+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, '', 'verified', '09eb3d6940dff5f52f79951def0c24559ed0cf957b4ccbd2c81072f9a46aaa2a', '09eb3d6940dff5f52f79951def0c24559ed0cf957b4ccbd2c81072f9a46aaa2a', '{"rules": 2, "reason": "", "leftOut": [], "differences": []}', '', '2027-01-10 00:44:30.961691+00', 'stores', NULL, '', NULL, '', '', '', '', NULL, NULL, '', NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.agents (id, kind, identifying, non_identifying, token_labels, labels, capabilities, host_name, service_name, version, version_major, version_minor, version_patch, os_type, credential, online, replica, transport, remote_address, connected_at, disconnected_at, disconnect_cause, last_seen_at, healthy, health, health_at, effective_config_hash, effective_config_at, components_hash, remote_config_hash, remote_config_status, remote_config_error, remote_config_at, fleet_name, assigned_config_hash, desired_config_hash, failed_config_hash, target_version, assignment_error, assigned_at, created_at, updated_at, components_reported, linked_collector, package_statuses, packages_hash, restart_requested_at, resync_requested_at, conflict_at, conflict_count, conflict_reason, config_proof, config_proof_offer, config_proof_report, config_proof_paths, link_refusal, failures_count_from, desired_fleet, connection_id, disconnect_reason, packages_at, config_cause, health_cause, update_state, failed_config_error, failed_config_at, fault_at, fault_cause, long_gap_ended_at, process_changed_at, restarted_at, short_runs, bridged_versions, temporary_change, offer_restored_at, resume_connection, resume_sequence, resume_fingerprint) VALUES ('01a2fd0d-b6fb-7ade-bbb4-e5dec243471e', 'collector', '{"service.name": "otelcol-contrib", "service.version": "0.149.0"}', '{"os.type": "linux", "host.arch": "amd64", "host.name": "stores-3", "site.name": "Zürich: \"Süd\"", "site.type": "stores"}', '{"env": "test"}', '{"env": "test"}', 6151, 'stores-3', 'otelcol-contrib', '0.149.0', 0, 149, 0, 'linux', 'token:01a2fd0d-b48e-7ef7-95e7-4acd90f642f7', false, 'replica-1', 'http', '127.0.0.1', '2027-01-10 00:44:27.123514+00', '2027-01-10 00:45:20.151796+00', 'replica_stopped', '2027-01-10 00:45:19.496589+00', true, '{"status": "StatusOK", "healthy": true, "startTime": "2027-01-10T00:44:34.934856238Z", "statusTime": "2027-01-10T00:44:34.934856238Z"}', '2027-01-10 00:44:34.905959+00', '05e5857947c939ec6964669d0f7c365314d738bfef1f4b308593c6a1c7a214ba', '2027-01-10 00:44:34.905959+00', NULL, '05e5857947c939ec6964669d0f7c365314d738bfef1f4b308593c6a1c7a214ba', 'applied', '', '2027-01-10 00:44:34.905959+00', 'stores', '05e5857947c939ec6964669d0f7c365314d738bfef1f4b308593c6a1c7a214ba', '05e5857947c939ec6964669d0f7c365314d738bfef1f4b308593c6a1c7a214ba', NULL, NULL, '', '2027-01-10 00:44:27.728132+00', '2027-01-10 00:44:27.123514+00', '2027-01-10 00:45:20.151796+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, '', 'verified', '05e5857947c939ec6964669d0f7c365314d738bfef1f4b308593c6a1c7a214ba', '05e5857947c939ec6964669d0f7c365314d738bfef1f4b308593c6a1c7a214ba', '{"rules": 2, "reason": "", "leftOut": [], "differences": []}', '', '2027-01-10 00:44:34.149504+00', 'stores', NULL, '', NULL, '', '', '', '', NULL, NULL, '', NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.agents (id, kind, identifying, non_identifying, token_labels, labels, capabilities, host_name, service_name, version, version_major, version_minor, version_patch, os_type, credential, online, replica, transport, remote_address, connected_at, disconnected_at, disconnect_cause, last_seen_at, healthy, health, health_at, effective_config_hash, effective_config_at, components_hash, remote_config_hash, remote_config_status, remote_config_error, remote_config_at, fleet_name, assigned_config_hash, desired_config_hash, failed_config_hash, target_version, assignment_error, assigned_at, created_at, updated_at, components_reported, linked_collector, package_statuses, packages_hash, restart_requested_at, resync_requested_at, conflict_at, conflict_count, conflict_reason, config_proof, config_proof_offer, config_proof_report, config_proof_paths, link_refusal, failures_count_from, desired_fleet, connection_id, disconnect_reason, packages_at, config_cause, health_cause, update_state, failed_config_error, failed_config_at, fault_at, fault_cause, long_gap_ended_at, process_changed_at, restarted_at, short_runs, bridged_versions, temporary_change, offer_restored_at, resume_connection, resume_sequence, resume_fingerprint) VALUES ('01a2fd0d-b6fc-78d1-9b6a-675d686b3985', 'collector', '{"service.name": "otelcol-contrib", "service.version": "0.149.0"}', '{"os.type": "linux", "host.arch": "amd64", "host.name": "branches-2", "site.name": "Zürich: \"Süd\"", "site.type": "branches"}', '{"env": "test"}', '{"env": "test"}', 6151, 'branches-2', 'otelcol-contrib', '0.149.0', 0, 149, 0, 'linux', 'token:01a2fd0d-b48e-7ef7-95e7-4acd90f642f7', false, 'replica-1', 'http', '127.0.0.1', '2027-01-10 00:44:25.419718+00', '2027-01-10 00:45:20.151796+00', 'replica_stopped', '2027-01-10 00:45:20.003325+00', true, '{"status": "StatusOK", "healthy": true, "startTime": "2027-01-10T00:44:51.593839171Z", "statusTime": "2027-01-10T00:44:51.593839171Z"}', '2027-01-10 00:44:51.551835+00', 'c2dec7c94d3bea600060d9c1321d344a91010cb0da0417a432551f56c415c538', '2027-01-10 00:44:51.551835+00', NULL, 'c2dec7c94d3bea600060d9c1321d344a91010cb0da0417a432551f56c415c538', 'applied', '', '2027-01-10 00:44:51.551835+00', 'branches', 'c2dec7c94d3bea600060d9c1321d344a91010cb0da0417a432551f56c415c538', 'c2dec7c94d3bea600060d9c1321d344a91010cb0da0417a432551f56c415c538', NULL, NULL, '', '2027-01-10 00:44:51.40962+00', '2027-01-10 00:44:25.419718+00', '2027-01-10 00:45:20.151796+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, '', 'verified', 'c2dec7c94d3bea600060d9c1321d344a91010cb0da0417a432551f56c415c538', 'c2dec7c94d3bea600060d9c1321d344a91010cb0da0417a432551f56c415c538', '{"rules": 2, "reason": "", "leftOut": [], "differences": []}', '', '2027-01-10 00:44:51.488637+00', 'branches', NULL, '', NULL, '', '', '', '', NULL, NULL, '', NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.agents (id, kind, identifying, non_identifying, token_labels, labels, capabilities, host_name, service_name, version, version_major, version_minor, version_patch, os_type, credential, online, replica, transport, remote_address, connected_at, disconnected_at, disconnect_cause, last_seen_at, healthy, health, health_at, effective_config_hash, effective_config_at, components_hash, remote_config_hash, remote_config_status, remote_config_error, remote_config_at, fleet_name, assigned_config_hash, desired_config_hash, failed_config_hash, target_version, assignment_error, assigned_at, created_at, updated_at, components_reported, linked_collector, package_statuses, packages_hash, restart_requested_at, resync_requested_at, conflict_at, conflict_count, conflict_reason, config_proof, config_proof_offer, config_proof_report, config_proof_paths, link_refusal, failures_count_from, desired_fleet, connection_id, disconnect_reason, packages_at, config_cause, health_cause, update_state, failed_config_error, failed_config_at, fault_at, fault_cause, long_gap_ended_at, process_changed_at, restarted_at, short_runs, bridged_versions, temporary_change, offer_restored_at, resume_connection, resume_sequence, resume_fingerprint) VALUES ('01a2fd0d-b6fb-7617-8044-7e63dfb1f20f', 'collector', '{"service.name": "otelcol-contrib", "service.version": "0.149.0"}', '{"os.type": "linux", "host.arch": "amd64", "host.name": "gateways-1", "site.name": "Zürich: \"Süd\"", "site.type": "gateways"}', '{"env": "test"}', '{"env": "test"}', 6151, 'gateways-1', 'otelcol-contrib', '0.149.0', 0, 149, 0, 'linux', 'token:01a2fd0d-b48e-7ef7-95e7-4acd90f642f7', false, 'replica-1', 'http', '127.0.0.1', '2027-01-10 00:44:26.20341+00', '2027-01-10 00:45:20.151796+00', 'replica_stopped', '2027-01-10 00:45:20.010507+00', true, '{"status": "StatusOK", "healthy": true, "startTime": "2027-01-10T00:44:26.278926008Z", "statusTime": "2027-01-10T00:44:26.278926008Z"}', '2027-01-10 00:44:26.261349+00', 'c49643628a15c8051ca8f868827454c185f702dacec5339d31c1368fcd4fcc1e', '2027-01-10 00:44:26.261349+00', NULL, 'c49643628a15c8051ca8f868827454c185f702dacec5339d31c1368fcd4fcc1e', 'applied', '', '2027-01-10 00:44:26.261349+00', 'gateways', 'f0256bef30fe41f140b495661a0b64e056c2e373dab9e498bbf98899f9adfac4', 'f0256bef30fe41f140b495661a0b64e056c2e373dab9e498bbf98899f9adfac4', NULL, NULL, '', '2027-01-10 00:45:17.530839+00', '2027-01-10 00:44:26.20341+00', '2027-01-10 00:45:20.151796+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, '', 'verified', 'c49643628a15c8051ca8f868827454c185f702dacec5339d31c1368fcd4fcc1e', 'c49643628a15c8051ca8f868827454c185f702dacec5339d31c1368fcd4fcc1e', '{"rules": 2, "reason": "", "leftOut": [], "differences": []}', '', '2027-01-10 00:45:19.780198+00', 'gateways', NULL, '', NULL, '', '', '', '', NULL, NULL, '', NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.agents (id, kind, identifying, non_identifying, token_labels, labels, capabilities, host_name, service_name, version, version_major, version_minor, version_patch, os_type, credential, online, replica, transport, remote_address, connected_at, disconnected_at, disconnect_cause, last_seen_at, healthy, health, health_at, effective_config_hash, effective_config_at, components_hash, remote_config_hash, remote_config_status, remote_config_error, remote_config_at, fleet_name, assigned_config_hash, desired_config_hash, failed_config_hash, target_version, assignment_error, assigned_at, created_at, updated_at, components_reported, linked_collector, package_statuses, packages_hash, restart_requested_at, resync_requested_at, conflict_at, conflict_count, conflict_reason, config_proof, config_proof_offer, config_proof_report, config_proof_paths, link_refusal, failures_count_from, desired_fleet, connection_id, disconnect_reason, packages_at, config_cause, health_cause, update_state, failed_config_error, failed_config_at, fault_at, fault_cause, long_gap_ended_at, process_changed_at, restarted_at, short_runs, bridged_versions, temporary_change, offer_restored_at, resume_connection, resume_sequence, resume_fingerprint) VALUES ('01a2fd0d-b6fc-75e1-8676-9c4a1426a6ca', 'collector', '{"service.name": "otelcol-contrib", "service.version": "0.149.0"}', '{"os.type": "linux", "host.arch": "amd64", "host.name": "edge-3", "site.name": "Zürich: \"Süd\"", "site.type": "edge"}', '{"env": "test"}', '{"env": "test"}', 6151, 'edge-3', 'otelcol-contrib', '0.149.0', 0, 149, 0, 'linux', 'token:01a2fd0d-b48e-7ef7-95e7-4acd90f642f7', false, 'replica-1', 'http', '127.0.0.1', '2027-01-10 00:44:26.113093+00', '2027-01-10 00:45:20.151796+00', 'replica_stopped', '2027-01-10 00:45:20.009331+00', true, '{"status": "StatusOK", "healthy": true, "startTime": "2027-01-10T00:44:26.175812606Z", "statusTime": "2027-01-10T00:44:26.175812606Z"}', '2027-01-10 00:44:26.166143+00', '4859396878bc4d5ca2467257fd84736da78a737fbddbfc76b92b3c3e131dbb1c', '2027-01-10 00:44:26.166143+00', NULL, '4859396878bc4d5ca2467257fd84736da78a737fbddbfc76b92b3c3e131dbb1c', 'applied', '', '2027-01-10 00:44:26.166143+00', 'edge', '44756e60723f10be5cf1391075adadb4ea016e407d43876bce4031f08301e197', '4859396878bc4d5ca2467257fd84736da78a737fbddbfc76b92b3c3e131dbb1c', NULL, NULL, '', '2027-01-10 00:44:56.316401+00', '2027-01-10 00:44:26.113093+00', '2027-01-10 00:45:20.151796+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, '', 'verified', '4859396878bc4d5ca2467257fd84736da78a737fbddbfc76b92b3c3e131dbb1c', '4859396878bc4d5ca2467257fd84736da78a737fbddbfc76b92b3c3e131dbb1c', '{"rules": 2, "reason": "", "leftOut": [], "differences": []}', '', '2027-01-10 00:44:26.124823+00', 'edge', NULL, '', NULL, '', '', '', '', NULL, NULL, '', NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.agents (id, kind, identifying, non_identifying, token_labels, labels, capabilities, host_name, service_name, version, version_major, version_minor, version_patch, os_type, credential, online, replica, transport, remote_address, connected_at, disconnected_at, disconnect_cause, last_seen_at, healthy, health, health_at, effective_config_hash, effective_config_at, components_hash, remote_config_hash, remote_config_status, remote_config_error, remote_config_at, fleet_name, assigned_config_hash, desired_config_hash, failed_config_hash, target_version, assignment_error, assigned_at, created_at, updated_at, components_reported, linked_collector, package_statuses, packages_hash, restart_requested_at, resync_requested_at, conflict_at, conflict_count, conflict_reason, config_proof, config_proof_offer, config_proof_report, config_proof_paths, link_refusal, failures_count_from, desired_fleet, connection_id, disconnect_reason, packages_at, config_cause, health_cause, update_state, failed_config_error, failed_config_at, fault_at, fault_cause, long_gap_ended_at, process_changed_at, restarted_at, short_runs, bridged_versions, temporary_change, offer_restored_at, resume_connection, resume_sequence, resume_fingerprint) VALUES ('01a2fd0d-b6fb-79b1-bba0-cc5dddb6673b', 'collector', '{"service.name": "otelcol-contrib", "service.version": "0.149.0"}', '{"os.type": "linux", "host.arch": "amd64", "host.name": "kiosks-3", "site.name": "Zürich: \"Süd\"", "site.type": "kiosks"}', '{"env": "test"}', '{"env": "test"}', 6151, 'kiosks-3', 'otelcol-contrib', '0.149.0', 0, 149, 0, 'linux', 'token:01a2fd0d-b48e-7ef7-95e7-4acd90f642f7', false, 'replica-1', 'http', '127.0.0.1', '2027-01-10 00:44:26.748215+00', '2027-01-10 00:45:20.151796+00', 'replica_stopped', '2027-01-10 00:45:19.491585+00', true, '{"status": "StatusOK", "healthy": true, "startTime": "2027-01-10T00:44:49.496806014Z", "statusTime": "2027-01-10T00:44:49.496806014Z"}', '2027-01-10 00:44:49.4542+00', '0475640c39986241b33ac3b24c0826cb84589ffcda06905c0930d9178543cdae', '2027-01-10 00:44:49.4542+00', NULL, '0475640c39986241b33ac3b24c0826cb84589ffcda06905c0930d9178543cdae', 'applied', '', '2027-01-10 00:44:49.4542+00', 'kiosks', '0475640c39986241b33ac3b24c0826cb84589ffcda06905c0930d9178543cdae', '0475640c39986241b33ac3b24c0826cb84589ffcda06905c0930d9178543cdae', NULL, NULL, '', '2027-01-10 00:44:46.982334+00', '2027-01-10 00:44:26.748215+00', '2027-01-10 00:45:20.151796+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, '', 'verified', '0475640c39986241b33ac3b24c0826cb84589ffcda06905c0930d9178543cdae', '0475640c39986241b33ac3b24c0826cb84589ffcda06905c0930d9178543cdae', '{"rules": 2, "reason": "", "leftOut": [], "differences": []}', '', '2027-01-10 00:44:49.309525+00', 'kiosks', NULL, '', NULL, '', '', '', '', NULL, NULL, '', NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO public.agents (id, kind, identifying, non_identifying, token_labels, labels, capabilities, host_name, service_name, version, version_major, version_minor, version_patch, os_type, credential, online, replica, transport, remote_address, connected_at, disconnected_at, disconnect_cause, last_seen_at, healthy, health, health_at, effective_config_hash, effective_config_at, components_hash, remote_config_hash, remote_config_status, remote_config_error, remote_config_at, fleet_name, assigned_config_hash, desired_config_hash, failed_config_hash, target_version, assignment_error, assigned_at, created_at, updated_at, components_reported, linked_collector, package_statuses, packages_hash, restart_requested_at, resync_requested_at, conflict_at, conflict_count, conflict_reason, config_proof, config_proof_offer, config_proof_report, config_proof_paths, link_refusal, failures_count_from, desired_fleet, connection_id, disconnect_reason, packages_at, config_cause, health_cause, update_state, failed_config_error, failed_config_at, fault_at, fault_cause, long_gap_ended_at, process_changed_at, restarted_at, short_runs, bridged_versions, temporary_change, offer_restored_at, resume_connection, resume_sequence, resume_fingerprint) VALUES ('01a2fd0d-b6fb-752b-9045-fa0e95bfcf3c', 'collector', '{"service.name": "otelcol-contrib", "service.version": "0.149.0"}', '{"os.type": "linux", "host.arch": "amd64", "host.name": "kiosks-2", "site.name": "Zürich: \"Süd\"", "site.type": "kiosks"}', '{"env": "test"}', '{"env": "test"}', 6151, 'kiosks-2', 'otelcol-contrib', '0.149.0', 0, 149, 0, 'linux', 'token:01a2fd0d-b48e-7ef7-95e7-4acd90f642f7', false, 'replica-1', 'http', '127.0.0.1', '2027-01-10 00:44:26.636214+00', '2027-01-10 00:45:20.151796+00', 'replica_stopped', '2027-01-10 00:45:19.489988+00', true, '{"status": "StatusOK", "healthy": true, "startTime": "2027-01-10T00:44:52.857429467Z", "statusTime": "2027-01-10T00:44:52.857429467Z"}', '2027-01-10 00:44:52.816303+00', 'f45d07b9afc58e4d6902f8aca4c910df66cbd4d6b685e3c6f2f958355106445e', '2027-01-10 00:44:52.816303+00', NULL, 'f45d07b9afc58e4d6902f8aca4c910df66cbd4d6b685e3c6f2f958355106445e', 'applied', '', '2027-01-10 00:44:52.816303+00', 'kiosks', 'f45d07b9afc58e4d6902f8aca4c910df66cbd4d6b685e3c6f2f958355106445e', 'f45d07b9afc58e4d6902f8aca4c910df66cbd4d6b685e3c6f2f958355106445e', NULL, NULL, '', '2027-01-10 00:44:46.982334+00', '2027-01-10 00:44:26.636214+00', '2027-01-10 00:45:20.151796+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, '', 'verified', 'f45d07b9afc58e4d6902f8aca4c910df66cbd4d6b685e3c6f2f958355106445e', 'f45d07b9afc58e4d6902f8aca4c910df66cbd4d6b685e3c6f2f958355106445e', '{"rules": 2, "reason": "", "leftOut": [], "differences": []}', '', '2027-01-10 00:44:52.535582+00', 'kiosks', NULL, '', NULL, '', '', '', '', NULL, NULL, '', NULL, NULL, NULL, 0, NULL, NULL, NULL, NULL, NULL, NULL);

INSERT INTO public.api_tokens (id, token_hash, prefix, name, role, created_by, created_at, expires_at, revoked_at, last_used_at, fleets) VALUES ('01a2fd0d-e92a-79af-9a60-498f58985430', '0d896da2acbd6dd7f091fb0c508a50fa781c286e3f1d05998d0bcae40730f640', 'myra_dusSl9', 'test operator', 'operator', 'token:01a2fd0d-a578-7ece-a171-acef719131ba', '2027-01-10 00:44:37.034716+00', '2027-01-11 00:44:37.053018+00', NULL, NULL, NULL);
INSERT INTO public.api_tokens (id, token_hash, prefix, name, role, created_by, created_at, expires_at, revoked_at, last_used_at, fleets) VALUES ('01a2fd0d-e940-77b0-b66a-d779ea1ff859', '39816e9ebb21fd9fd877310a531377cae7f83190772fe9518e78e07f620cfb30', 'myra_PaKsSn', 'test revoked', 'operator', 'token:01a2fd0d-a578-7ece-a171-acef719131ba', '2027-01-10 00:44:37.056872+00', '2027-01-11 00:44:37.053018+00', '2027-01-10 00:44:37.068755+00', NULL, NULL);
INSERT INTO public.api_tokens (id, token_hash, prefix, name, role, created_by, created_at, expires_at, revoked_at, last_used_at, fleets) VALUES ('01a2fd0d-a578-7ece-a171-acef719131ba', 'd2f86f40a49fbb7eff30525cded524ef0d9c056deea00c998df060355a43019f', 'myra_testte', 'bootstrap admin', 'admin', 'system', '2027-01-10 00:44:19.704976+00', NULL, NULL, '2027-01-10 00:45:20.100229+00', NULL);

INSERT INTO public.audit_chain (only_row, head_position, head_hash, anchor_position, anchor_hash, written_by, timeline) VALUES (true, 22, '\x71b78deaff14c1e8e5fd3b895ac058440048ae89a6c10590a528d9deb192c030', 0, '\x', '1490', '00000001');

INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (1, '2027-01-10 00:44:22.307+00', 'system', 'gitops.apply', 'revision', 'c4d38bfe6d48bf408d32103424f75af115304b3655dda056a9a31e2c5317e1b5', 'success', '{"changedObjects": 8}', '', '', 1, '\xf3e85fb1c74fbdb1e3d5e4934fb8461cc931edccf07eacd95873ef6dedbf317f');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (2, '2027-01-10 00:44:23.566+00', 'system', 'enrollment_token.create', 'enrollment_token', '01a2fd0d-b48e-7ef7-95e7-4acd90f642f7', 'success', '{"name": "test", "prefix": "myre_1Hu1CX"}', '', '', 2, '\x5a2761bd08b750d9fc2e8e1e707099b7cd97352cd4a8c1f832b49e7452c41a82');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (3, '2027-01-10 00:44:27.645+00', 'system', 'gitops.apply', 'revision', 'd09503278c0640ee51c6bc649ac4f6b3b81dddaf70def0cdd6e758585b04ac9c', 'success', '{"changedObjects": 1}', '', '', 3, '\x2d34b7630e08f9f0c7fad382ea2daea68c70c16be5a82fc5d371ff9f80bc2d8a');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (4, '2027-01-10 00:44:28.255+00', 'gitops', 'rollout.create', 'rollout', '01a2fd0d-c61b-7220-9253-7448522e2635', 'success', '{"kind": "config", "fleet": "stores", "toRef": "d09503278c0640ee51c6bc649ac4f6b3b81dddaf70def0cdd6e758585b04ac9c", "origin": "gitops", "targets": 3}', '', '', 4, '\xe1a22b011c41df8f4429586c3ace32758a235e7677e726fb3c05bb0af825a6c4');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (5, '2027-01-10 00:44:33.711+00', 'token:01a2fd0d-a578-7ece-a171-acef719131ba', 'rollout.approve', 'rollout', '01a2fd0d-c61b-7220-9253-7448522e2635', 'success', '{"wave": "rest", "fleet": "stores", "before": "waiting_approval", "waveNumber": 3}', '01a2fd0d-dc20-7e24-adc4-b21eb333f561', '127.0.0.1', 5, '\xeadd8a00c64f044d831246dd96d9963225fc76c627aabe77c4113f0828cadfd2');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (6, '2027-01-10 00:44:37.034+00', 'token:01a2fd0d-a578-7ece-a171-acef719131ba', 'api_token.create', 'api_token', '01a2fd0d-e92a-79af-9a60-498f58985430', 'success', '{"name": "test operator", "role": "operator", "fleets": "all", "prefix": "myra_dusSl9"}', '01a2fd0d-e921-72f5-91d1-145e2eb37219', '127.0.0.1', 6, '\x2857a0e5f72c74855f7c5a873fc5ddaa8ccd392d1b5d7ae213a7195f5904e3d5');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (7, '2027-01-10 00:44:37.056+00', 'token:01a2fd0d-a578-7ece-a171-acef719131ba', 'api_token.create', 'api_token', '01a2fd0d-e940-77b0-b66a-d779ea1ff859', 'success', '{"name": "test revoked", "role": "operator", "fleets": "all", "prefix": "myra_PaKsSn"}', '01a2fd0d-e93e-7cab-90b2-0735d6680e5a', '127.0.0.1', 7, '\x6b4255983d61708309da9fa77e43955e655d9a26f4da75ed986eec695279a297');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (8, '2027-01-10 00:44:37.068+00', 'token:01a2fd0d-a578-7ece-a171-acef719131ba', 'api_token.revoke', 'api_token', '01a2fd0d-e940-77b0-b66a-d779ea1ff859', 'success', '{"name": "test revoked", "role": "operator", "fleets": "all", "prefix": "myra_PaKsSn"}', '01a2fd0d-e94a-76ac-bbd3-15abf364052f', '127.0.0.1', 8, '\xcaa623b6515ebd11b3cf2c4404294970f22a4753b4d9c9eb2a89f70c37aad336');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (9, '2027-01-10 00:44:37.927+00', 'system', 'gitops.apply', 'revision', 'ef4d00702266322165b851ffd18a8b8b4003ab89ce47c5b6487f7c1e75910cbb', 'success', '{"changedObjects": 2}', '', '', 9, '\x01ce872ee8cfb792e56aa78ebddab2628c79acbf1f827114ae788703899a7c07');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (10, '2027-01-10 00:44:38.169+00', 'gitops', 'rollout.create', 'rollout', '01a2fd0d-ed7c-7af0-a12e-9b2e171db782', 'success', '{"kind": "config", "fleet": "branches", "toRef": "ef4d00702266322165b851ffd18a8b8b4003ab89ce47c5b6487f7c1e75910cbb", "origin": "gitops", "targets": 3}', '', '', 10, '\xb6e739ac31bbc2279d2bb748f7fdda436785ea5cb190c703ab982c370d08f706');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (11, '2027-01-10 00:44:38.228+00', 'gitops', 'rollout.create', 'rollout', '01a2fd0d-edca-7fff-90ed-21514dce3325', 'success', '{"kind": "config", "fleet": "kiosks", "toRef": "ef4d00702266322165b851ffd18a8b8b4003ab89ce47c5b6487f7c1e75910cbb", "origin": "gitops", "targets": 3}', '', '', 11, '\x3ee4f39db6d5526d97829fcc631a9af00cfb89197384e191f0105fa5db5b1b9d');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (12, '2027-01-10 00:44:43.265+00', 'token:01a2fd0d-a578-7ece-a171-acef719131ba', 'rollout.approve', 'rollout', '01a2fd0d-edca-7fff-90ed-21514dce3325', 'success', '{"wave": "rest", "fleet": "kiosks", "before": "waiting_approval", "waveNumber": 3}', '01a2fd0e-0179-7bdf-82a5-d4907c900906', '127.0.0.1', 12, '\x7dbc1cb069f3f241c9a8fefc3210adfb2c34e6d464edb7b5f3bea16547b4245f');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (13, '2027-01-10 00:44:46.242+00', 'token:01a2fd0d-a578-7ece-a171-acef719131ba', 'fleet.revert', 'fleet', 'kiosks', 'success', '{"to": "d09503278c0640ee51c6bc649ac4f6b3b81dddaf70def0cdd6e758585b04ac9c", "from": "ef4d00702266322165b851ffd18a8b8b4003ab89ce47c5b6487f7c1e75910cbb", "reason": "test", "expedited": false}', '01a2fd0e-0c55-7839-a495-c1a7dd7bae65', '127.0.0.1', 13, '\x8336badbe555d75d29e0b746caf7d36aca7089e38269036d3df4a8df037c3b34');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (14, '2027-01-10 00:44:47.009+00', 'token:01a2fd0d-a578-7ece-a171-acef719131ba', 'rollout.create', 'rollout', '01a2fd0e-0d22-71cb-a97b-25955e1e8428', 'success', '{"kind": "config", "fleet": "kiosks", "toRef": "d09503278c0640ee51c6bc649ac4f6b3b81dddaf70def0cdd6e758585b04ac9c", "origin": "ui", "targets": 3}', '', '', 14, '\x123a37ecab3bfdd6be671e928b2c098b990fb654e4a1cbe36a0af54abd98a7b3');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (15, '2027-01-10 00:44:47.363+00', 'token:01a2fd0d-a578-7ece-a171-acef719131ba', 'rollout.approve', 'rollout', '01a2fd0d-ed7c-7af0-a12e-9b2e171db782', 'success', '{"wave": "rest", "fleet": "branches", "before": "waiting_approval", "waveNumber": 3}', '01a2fd0e-117e-7264-8c09-25b0faab0db6', '127.0.0.1', 15, '\x85fe368503a32be88d4918053ac54aa4cecdb60406f57cf387880d749320551c');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (16, '2027-01-10 00:44:50.705+00', 'token:01a2fd0d-a578-7ece-a171-acef719131ba', 'fleet.revert', 'fleet', 'branches', 'success', '{"to": "d09503278c0640ee51c6bc649ac4f6b3b81dddaf70def0cdd6e758585b04ac9c", "from": "ef4d00702266322165b851ffd18a8b8b4003ab89ce47c5b6487f7c1e75910cbb", "reason": "test", "expedited": false}', '01a2fd0e-1e61-73f8-aa43-6ed5b53e48e2', '127.0.0.1', 16, '\x177b4fa6a6788625bee960a3e5007f3a3ff57b3636e0922f726d45b5e8d5b17d');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (17, '2027-01-10 00:44:51.431+00', 'token:01a2fd0d-a578-7ece-a171-acef719131ba', 'rollout.create', 'rollout', '01a2fd0e-1e91-78e6-b0d7-9db3ed4ef520', 'success', '{"kind": "config", "fleet": "branches", "toRef": "d09503278c0640ee51c6bc649ac4f6b3b81dddaf70def0cdd6e758585b04ac9c", "origin": "ui", "targets": 3}', '', '', 17, '\x90985c6e4fbe698b833927f0841a96e950255451bc04e9e3b8aa0de724dd2f4c');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (18, '2027-01-10 00:44:51.599+00', 'token:01a2fd0d-a578-7ece-a171-acef719131ba', 'rollout.approve', 'rollout', '01a2fd0e-0d22-71cb-a97b-25955e1e8428', 'success', '{"wave": "rest", "fleet": "kiosks", "before": "waiting_approval", "waveNumber": 3}', '01a2fd0e-220e-79ba-92af-fd7c47824085', '127.0.0.1', 18, '\xd86bc3a747cd711ea3e6fac9bfa7d405084d3628ba6db04c63c2e7c123ea75ae');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (19, '2027-01-10 00:44:56.274+00', 'system', 'gitops.apply', 'revision', 'f2f907b541c56d6203e1e3446e7cee55d8c99e31fbaa133d54c82e2d359e614b', 'success', '{"changedObjects": 1}', '', '', 19, '\x9262259115ba3b145fef425809958cac854aadbfcda589b7bf5976e1cd3a8d7d');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (20, '2027-01-10 00:44:56.576+00', 'gitops', 'rollout.create', 'rollout', '01a2fd0e-3518-78da-8be3-febe52bdfd3b', 'success', '{"kind": "config", "fleet": "edge", "toRef": "f2f907b541c56d6203e1e3446e7cee55d8c99e31fbaa133d54c82e2d359e614b", "origin": "gitops", "targets": 3}', '', '', 20, '\x74c5400383fd722ac1a6e0e0a870a5ed8e863a7c6fc9b410d028c753fb52d691');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (21, '2027-01-10 00:45:17.501+00', 'system', 'gitops.apply', 'revision', 'b42cab2b6d0e03934c5136353842becb3ebba4195b3e4ba580cc4c3387e94939', 'success', '{"changedObjects": 1}', '', '', 21, '\x9e368bbe5aff1cfcc84aa3fc9ae4428d36c25c84b7d3f150f49c24af9bd97de2');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (22, '2027-01-10 00:45:17.629+00', 'gitops', 'rollout.create', 'rollout', '01a2fd0e-87b4-77ce-a95f-7fc288b821dd', 'success', '{"kind": "config", "fleet": "gateways", "toRef": "b42cab2b6d0e03934c5136353842becb3ebba4195b3e4ba580cc4c3387e94939", "origin": "gitops", "targets": 3}', '', '', 22, '\x71b78deaff14c1e8e5fd3b895ac058440048ae89a6c10590a528d9deb192c030');

INSERT INTO public.effective_configs (hash, body, content_type, created_at, used_at, times_stored) VALUES ('4859396878bc4d5ca2467257fd84736da78a737fbddbfc76b92b3c3e131dbb1c', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2031730a202070726f626162696c69737469635f73616d706c65723a0a2020202073616d706c696e675f70657263656e746167653a203130300a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d2070726f626162696c69737469635f73616d706c65720a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a202074656c656d657472793a0a202020206c6f67733a0a20202020202070726f636573736f72733a0a20202020202020202d2062617463683a0a2020202020202020202020206578706f72745f74696d656f75743a20323030300a2020202020202020202020206578706f727465723a0a20202020202020202020202020206f746c703a0a2020202020202020202020202020202063657274696669636174653a20247b656e763a4d595249415243485f43415f46494c453a2d6e756c6c7d0a20202020202020202020202020202020636f6d7072657373696f6e3a20677a69700a20202020202020202020202020202020656e64706f696e743a2068747470733a2f2f6d797269617263682e6578616d706c652f6f746c702f76312f6c6f67730a20202020202020202020202020202020686561646572733a0a2020202020202020202020202020202020202d206e616d653a20417574686f72697a6174696f6e0a202020202020202020202020202020202020202076616c75653a2042656172657220247b656e763a4d595249415243485f454e524f4c4c4d454e545f544f4b454e7d0a2020202020202020202020202020202070726f746f636f6c3a20687474702f70726f746f6275660a2020202020202020202020202020202074696d656f75743a20323030300a2020202020202020202020206d61785f6578706f72745f62617463685f73697a653a203235360a2020202020202020202020206d61785f71756575655f73697a653a203235360a2020202020202020202020207363686564756c655f64656c61793a20353030300a202020206d6574726963733a0a202020202020726561646572733a0a20202020202020202d2070756c6c3a0a2020202020202020202020206578706f727465723a0a202020202020202020202020202070726f6d6574686575733a0a20202020202020202020202020202020686f73743a206c6f63616c686f73740a20202020202020202020202020202020706f72743a20383838380a20202020202020202020202020202020776974686f75745f73636f70655f696e666f3a20747275650a20202020202020202020202020202020776974686f75745f747970655f7375666669783a20747275650a20202020202020202020202020202020776974686f75745f756e6974733a20747275650a20202020202020202d20706572696f6469633a0a2020202020202020202020206578706f727465723a0a20202020202020202020202020206f746c703a0a2020202020202020202020202020202063657274696669636174653a20247b656e763a4d595249415243485f43415f46494c453a2d6e756c6c7d0a20202020202020202020202020202020636f6d7072657373696f6e3a20677a69700a20202020202020202020202020202020656e64706f696e743a2068747470733a2f2f6d797269617263682e6578616d706c652f6f746c702f76312f6d6574726963730a20202020202020202020202020202020686561646572733a0a2020202020202020202020202020202020202d206e616d653a20417574686f72697a6174696f6e0a202020202020202020202020202020202020202076616c75653a2042656172657220247b656e763a4d595249415243485f454e524f4c4c4d454e545f544f4b454e7d0a2020202020202020202020202020202070726f746f636f6c3a20687474702f70726f746f6275660a2020202020202020202020202020202074696d656f75743a20333030300a202020202020202020202020696e74657276616c3a20353030300a20202020202020202020202074696d656f75743a20333030300a', 'text/yaml', '2027-01-10 00:44:25.866382+00', '2027-01-10 00:44:26.166143+00', 3);
INSERT INTO public.effective_configs (hash, body, content_type, created_at, used_at, times_stored) VALUES ('0475640c39986241b33ac3b24c0826cb84589ffcda06905c0930d9178543cdae', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2031730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2034300a202020207370696b655f6c696d69745f70657263656e746167653a2031300a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a20276b696f736b732d3320696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'text/yaml', '2027-01-10 00:44:49.4542+00', '2027-01-10 00:44:49.4542+00', 1);
INSERT INTO public.effective_configs (hash, body, content_type, created_at, used_at, times_stored) VALUES ('c49643628a15c8051ca8f868827454c185f702dacec5339d31c1368fcd4fcc1e', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2031730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2038300a202020207370696b655f6c696d69745f70657263656e746167653a2032300a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a202767617465776179732d3120696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'text/yaml', '2027-01-10 00:44:26.261349+00', '2027-01-10 00:44:26.261349+00', 1);
INSERT INTO public.effective_configs (hash, body, content_type, created_at, used_at, times_stored) VALUES ('6d5d6308c650d4b7548f72551ee184b834499b4e76156b460a4ca3d7d1d90912', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2031730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2038300a202020207370696b655f6c696d69745f70657263656e746167653a2032300a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a202767617465776179732d3320696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'text/yaml', '2027-01-10 00:44:26.464986+00', '2027-01-10 00:44:26.464986+00', 1);
INSERT INTO public.effective_configs (hash, body, content_type, created_at, used_at, times_stored) VALUES ('b0d686b3b45e78a36aca3f9ea9f5ff912aa20669f537c9a0fcbb0c37987b9a96', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2031730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2032300a202020207370696b655f6c696d69745f70657263656e746167653a20350a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a20276272616e636865732d3120696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'text/yaml', '2027-01-10 00:44:38.913162+00', '2027-01-10 00:44:38.913162+00', 1);
INSERT INTO public.effective_configs (hash, body, content_type, created_at, used_at, times_stored) VALUES ('bb00482f4453d6801059dde62def9064966f9819940c79b3325fbf7a6a0420c9', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2032730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2035300a202020207370696b655f6c696d69745f70657263656e746167653a2031320a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a202773746f7265732d3120696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'text/yaml', '2027-01-10 00:44:28.881868+00', '2027-01-10 00:44:28.881868+00', 1);
INSERT INTO public.effective_configs (hash, body, content_type, created_at, used_at, times_stored) VALUES ('09eb3d6940dff5f52f79951def0c24559ed0cf957b4ccbd2c81072f9a46aaa2a', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2032730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2035300a202020207370696b655f6c696d69745f70657263656e746167653a2031320a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a202773746f7265732d3220696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'text/yaml', '2027-01-10 00:44:31.371998+00', '2027-01-10 00:44:31.371998+00', 1);
INSERT INTO public.effective_configs (hash, body, content_type, created_at, used_at, times_stored) VALUES ('05e5857947c939ec6964669d0f7c365314d738bfef1f4b308593c6a1c7a214ba', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2032730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2035300a202020207370696b655f6c696d69745f70657263656e746167653a2031320a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a202773746f7265732d3320696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'text/yaml', '2027-01-10 00:44:34.905959+00', '2027-01-10 00:44:34.905959+00', 1);
INSERT INTO public.effective_configs (hash, body, content_type, created_at, used_at, times_stored) VALUES ('748ca6b6fa732d9c76471d12e685960b62d10d0253da2aabdaec393972789435', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2031730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2034300a202020207370696b655f6c696d69745f70657263656e746167653a2031300a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a20276b696f736b732d3120696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'text/yaml', '2027-01-10 00:44:47.233542+00', '2027-01-10 00:44:47.233542+00', 1);
INSERT INTO public.effective_configs (hash, body, content_type, created_at, used_at, times_stored) VALUES ('c2dec7c94d3bea600060d9c1321d344a91010cb0da0417a432551f56c415c538', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2031730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2034300a202020207370696b655f6c696d69745f70657263656e746167653a2031300a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a20276272616e636865732d3220696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'text/yaml', '2027-01-10 00:44:51.551835+00', '2027-01-10 00:44:51.551835+00', 1);
INSERT INTO public.effective_configs (hash, body, content_type, created_at, used_at, times_stored) VALUES ('f45d07b9afc58e4d6902f8aca4c910df66cbd4d6b685e3c6f2f958355106445e', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2031730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2034300a202020207370696b655f6c696d69745f70657263656e746167653a2031300a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a20276b696f736b732d3220696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'text/yaml', '2027-01-10 00:44:52.816303+00', '2027-01-10 00:44:52.816303+00', 1);
INSERT INTO public.effective_configs (hash, body, content_type, created_at, used_at, times_stored) VALUES ('49caac899aeb8813b2621333c3adbe1ce265b2b85add4d7bc423992beb5fecdd', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2031730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2034300a202020207370696b655f6c696d69745f70657263656e746167653a2031300a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a20276272616e636865732d3320696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'text/yaml', '2027-01-10 00:44:53.951176+00', '2027-01-10 00:44:53.951176+00', 1);
INSERT INTO public.effective_configs (hash, body, content_type, created_at, used_at, times_stored) VALUES ('44756e60723f10be5cf1391075adadb4ea016e407d43876bce4031f08301e197', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2031730a202070726f626162696c69737469635f73616d706c65723a0a2020202073616d706c696e675f70657263656e746167653a20350a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d2070726f626162696c69737469635f73616d706c65720a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a202074656c656d657472793a0a202020206c6f67733a0a20202020202070726f636573736f72733a0a20202020202020202d2062617463683a0a2020202020202020202020206578706f72745f74696d656f75743a20323030300a2020202020202020202020206578706f727465723a0a20202020202020202020202020206f746c703a0a2020202020202020202020202020202063657274696669636174653a20247b656e763a4d595249415243485f43415f46494c453a2d6e756c6c7d0a20202020202020202020202020202020636f6d7072657373696f6e3a20677a69700a20202020202020202020202020202020656e64706f696e743a2068747470733a2f2f6d797269617263682e6578616d706c652f6f746c702f76312f6c6f67730a20202020202020202020202020202020686561646572733a0a2020202020202020202020202020202020202d206e616d653a20417574686f72697a6174696f6e0a202020202020202020202020202020202020202076616c75653a2042656172657220247b656e763a4d595249415243485f454e524f4c4c4d454e545f544f4b454e7d0a2020202020202020202020202020202070726f746f636f6c3a20687474702f70726f746f6275660a2020202020202020202020202020202074696d656f75743a20323030300a2020202020202020202020206d61785f6578706f72745f62617463685f73697a653a203235360a2020202020202020202020206d61785f71756575655f73697a653a203235360a2020202020202020202020207363686564756c655f64656c61793a20353030300a202020206d6574726963733a0a202020202020726561646572733a0a20202020202020202d2070756c6c3a0a2020202020202020202020206578706f727465723a0a202020202020202020202020202070726f6d6574686575733a0a20202020202020202020202020202020686f73743a206c6f63616c686f73740a20202020202020202020202020202020706f72743a20383838380a20202020202020202020202020202020776974686f75745f73636f70655f696e666f3a20747275650a20202020202020202020202020202020776974686f75745f747970655f7375666669783a20747275650a20202020202020202020202020202020776974686f75745f756e6974733a20747275650a20202020202020202d20706572696f6469633a0a2020202020202020202020206578706f727465723a0a20202020202020202020202020206f746c703a0a2020202020202020202020202020202063657274696669636174653a20247b656e763a4d595249415243485f43415f46494c453a2d6e756c6c7d0a20202020202020202020202020202020636f6d7072657373696f6e3a20677a69700a20202020202020202020202020202020656e64706f696e743a2068747470733a2f2f6d797269617263682e6578616d706c652f6f746c702f76312f6d6574726963730a20202020202020202020202020202020686561646572733a0a2020202020202020202020202020202020202d206e616d653a20417574686f72697a6174696f6e0a202020202020202020202020202020202020202076616c75653a2042656172657220247b656e763a4d595249415243485f454e524f4c4c4d454e545f544f4b454e7d0a2020202020202020202020202020202070726f746f636f6c3a20687474702f70726f746f6275660a2020202020202020202020202020202074696d656f75743a20333030300a202020202020202020202020696e74657276616c3a20353030300a20202020202020202020202074696d656f75743a20333030300a', 'text/yaml', '2027-01-10 00:44:57.805282+00', '2027-01-10 00:44:57.805282+00', 1);
INSERT INTO public.effective_configs (hash, body, content_type, created_at, used_at, times_stored) VALUES ('4630616b21fcdb7fb13d4f8c73c6eb8f62cc6f3d0854449da154634815a9c097', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2033730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2038300a202020207370696b655f6c696d69745f70657263656e746167653a2032300a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a202767617465776179732d3220696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'text/yaml', '2027-01-10 00:45:17.885278+00', '2027-01-10 00:45:17.885278+00', 1);

INSERT INTO public.enrollment_tokens (id, token_hash, prefix, name, labels, multiplex, created_by, created_at, expires_at, revoked_at, last_used_at, use_count, successor_id, fleet, parent_id, host_id, issued_at, own_fleet, renews_id, version, revoked_cause, held_at) VALUES ('01a2fd0d-b48e-7ef7-95e7-4acd90f642f7', '75ec8d074c690e0bb3512c3d0b7f90acc630597181c0d117928a3d6b29a87565', 'myre_1Hu1CX', 'test', '{"env": "test"}', false, 'system', '2027-01-10 00:44:23.566451+00', NULL, NULL, '2027-01-10 00:45:20.01031+00', 1335, NULL, NULL, NULL, NULL, NULL, false, NULL, 2, NULL, NULL);

INSERT INTO public.enrollment_version (id, version) VALUES (true, 2);

INSERT INTO public.fleet_flow_series (step_seconds, fleet, at, weight, rates) VALUES (60, '*', '2027-01-10 00:44:00+00', 2, '\x010002000000000100000000020000044395fada0001014395fada0000000000000000');
INSERT INTO public.fleet_flow_series (step_seconds, fleet, at, weight, rates) VALUES (60, 'edge', '2027-01-10 00:44:00+00', 2, '\x0100020000096f746c705f67727063000100046f746c700000020000044395fada0001014395fada0000000000000000');
INSERT INTO public.fleet_flow_series (step_seconds, fleet, at, weight, rates) VALUES (900, '*', '2027-01-10 00:30:00+00', 2, '\x010002000000000100000000020000044395fada0001014395fada0000000000000000');
INSERT INTO public.fleet_flow_series (step_seconds, fleet, at, weight, rates) VALUES (900, 'edge', '2027-01-10 00:30:00+00', 2, '\x0100020000096f746c705f67727063000100046f746c700000020000044395fada0001014395fada0000000000000000');
INSERT INTO public.fleet_flow_series (step_seconds, fleet, at, weight, rates) VALUES (60, '*', '2027-01-10 00:45:00+00', 2, '\x01000200000000010000000002000004437c6db10001014395f7a20000000000000000');
INSERT INTO public.fleet_flow_series (step_seconds, fleet, at, weight, rates) VALUES (60, 'edge', '2027-01-10 00:45:00+00', 2, '\x0100020000096f746c705f67727063000100046f746c70000002000004437c6db10001014395f7a20000000000000000');
INSERT INTO public.fleet_flow_series (step_seconds, fleet, at, weight, rates) VALUES (900, '*', '2027-01-10 00:45:00+00', 2, '\x01000200000000010000000002000004437c6db10001014395f7a20000000000000000');
INSERT INTO public.fleet_flow_series (step_seconds, fleet, at, weight, rates) VALUES (900, 'edge', '2027-01-10 00:45:00+00', 2, '\x0100020000096f746c705f67727063000100046f746c70000002000004437c6db10001014395f7a20000000000000000');

INSERT INTO public.fleet_flows (fleet, at, agents_reporting, agents_dropping, rates, errors, top_agents, agents_queued) VALUES ('edge', '2027-01-10 00:45:11.778806+00', 3, 0, '\x0100020000096f746c705f67727063000100046f746c70000002000004434ced920001014395f85b0000000000000000', '\x01', '\x0101a2fd0db6fc7347a59f854f1860832f01a2fd0db6fc75e186769c4a1426a6ca01a2fd0db6fc7766bf82a20fe184e131', 0);

INSERT INTO public.fleet_histories (fleet, version, revision, state) VALUES ('edge', '70d2eb34-3347-4b8e-82c0-d08f63d1695c', 'b42cab2b6d0e03934c5136353842becb3ebba4195b3e4ba580cc4c3387e94939', '{"revision":"b42cab2b6d0e03934c5136353842becb3ebba4195b3e4ba580cc4c3387e94939","position":6,"entries":[{"number":1,"revision":"c4d38bfe6d48bf408d32103424f75af115304b3655dda056a9a31e2c5317e1b5","label":"c4d38bf","through":"ef4d00702266322165b851ffd18a8b8b4003ab89ce47c5b6487f7c1e75910cbb","after":0,"position":1,"syncedAt":"2027-01-10T00:44:22.307886Z","commits":[{"sha":"c4d38bfe6d48bf408d32103424f75af115304b3655dda056a9a31e2c5317e1b5","subject":"","author":"","undone":false}],"commitCount":1,"kinds":["CONFIG"],"fixes":[],"added":[],"removed":[],"undoneBy":0,"state":"RUNNING","reason":{"code":"RUNNING","text":"the fleet runs it","outlook":"COMING","detailCode":"","revision":"","fleet":"","hosts":[],"details":[],"upstreamDetails":[],"facts":[],"partialUndos":[],"actions":[]},"ran":true,"rollouts":[]},{"number":2,"revision":"f2f907b541c56d6203e1e3446e7cee55d8c99e31fbaa133d54c82e2d359e614b","label":"f2f907b","through":"b42cab2b6d0e03934c5136353842becb3ebba4195b3e4ba580cc4c3387e94939","after":4,"position":5,"syncedAt":"2027-01-10T00:44:56.274703Z","commits":[{"sha":"f2f907b541c56d6203e1e3446e7cee55d8c99e31fbaa133d54c82e2d359e614b","subject":"","author":"","undone":false}],"commitCount":1,"kinds":["CONFIG"],"fixes":[],"agent":"01a2fd0d-b6fc-7347-a59f-854f1860832f","added":["bc97b72a74ef2d127de3"],"removed":[],"undoneBy":0,"state":"STOPPED","reason":{"code":"ROLLOUT_PAUSED","text":"the rollout is paused","outlook":"COMING","detailCode":"paused","revision":"f2f907b541c56d6203e1e3446e7cee55d8c99e31fbaa133d54c82e2d359e614b","fleet":"","hosts":[],"rollout":"01a2fd0e-3518-78da-8be3-febe52bdfd3b","details":["in wave 1 (\"canary\"), otlp_grpc: logs fell by 95 %, from 100 to 4.96 a second, while its input went from 100 to 99.9 a second (on edge-2)","it failed on edge-2: otlp_grpc: logs fell by 95 %, from 100 to 4.96 a second, while its input went from 100 to 99.9 a second"],"upstreamDetails":[],"facts":["CONFIGURATION","PAUSING_FINDING"],"fault":{"error":"otlp_grpc: logs fell by 95 %, from 100 to 4.96 a second, while its input went from 100 to 99.9 a second","hosts":["edge-2"],"hostCount":1,"evidence":"NONE"},"partialUndos":[],"actions":[{"kind":"ROLLBACK","text":"undo the change on every host in fleet edge","command":"myrctl rollout rollback 01a2fd0e-3518-78da-8be3-febe52bdfd3b","fleets":["edge"],"fleet":"edge","revision":"","rollout":"01a2fd0e-3518-78da-8be3-febe52bdfd3b"},{"kind":"OTHER","text":"accept each finding of the rollout","command":"myrctl rollout accept-finding 01a2fd0e-3518-78da-8be3-febe52bdfd3b output_fell:exporter:otlp_grpc:logs --reason REASON","fleets":["edge"],"fleet":"edge","revision":"","rollout":"01a2fd0e-3518-78da-8be3-febe52bdfd3b"}]},"ran":false,"failure":{"code":"REGRESSION","text":"a failed check is unresolved since f2f907b","outlook":"COMING","detailCode":"","revision":"f2f907b541c56d6203e1e3446e7cee55d8c99e31fbaa133d54c82e2d359e614b","fleet":"","hosts":["edge-2"],"rollout":"01a2fd0e-3518-78da-8be3-febe52bdfd3b","details":["otlp_grpc: logs fell by 95 %, from 100 to 4.96 a second, while its input went from 100 to 99.9 a second","it waits for a fix or a retry to complete its rollout"],"upstreamDetails":[],"facts":["CONFIGURATION"],"fault":{"error":"otlp_grpc: logs fell by 95 %, from 100 to 4.96 a second, while its input went from 100 to 99.9 a second","hosts":["edge-2"],"hostCount":1,"evidence":"NONE"},"partialUndos":[],"actions":[{"kind":"REVERT","text":"revert fleet edge to its last revision without a failure","command":"myrctl fleet revert edge --to ef4d00702266 --reason REASON","fleets":["edge"],"fleet":"edge","revision":"ef4d00702266322165b851ffd18a8b8b4003ab89ce47c5b6487f7c1e75910cbb"},{"kind":"ACCEPT","text":"accept the failure in fleet edge as harmless","command":"myrctl fleet accept edge --failure bb3c829e --reason REASON","fleets":["edge"],"fleet":"edge","revision":""}]},"rollouts":["01a2fd0e-3518-78da-8be3-febe52bdfd3b"]}],"completed":[{"kind":"CONFIG","entry":1},{"kind":"VERSION","entry":2},{"kind":"SUPERVISOR","entry":2},{"kind":"UPDATER","entry":2}],"running":1,"assigned":2,"knownGood":["1"],"brought":[]}');
INSERT INTO public.fleet_histories (fleet, version, revision, state) VALUES ('gateways', '965ed001-5dc9-41e3-87a7-276c12568bc5', 'b42cab2b6d0e03934c5136353842becb3ebba4195b3e4ba580cc4c3387e94939', '{"revision":"b42cab2b6d0e03934c5136353842becb3ebba4195b3e4ba580cc4c3387e94939","position":6,"entries":[{"number":1,"revision":"c4d38bfe6d48bf408d32103424f75af115304b3655dda056a9a31e2c5317e1b5","label":"c4d38bf","through":"f2f907b541c56d6203e1e3446e7cee55d8c99e31fbaa133d54c82e2d359e614b","after":0,"position":1,"syncedAt":"2027-01-10T00:44:22.307886Z","commits":[{"sha":"c4d38bfe6d48bf408d32103424f75af115304b3655dda056a9a31e2c5317e1b5","subject":"","author":"","undone":false}],"commitCount":1,"kinds":["CONFIG"],"fixes":[],"added":[],"removed":[],"undoneBy":0,"state":"RUNNING","reason":{"code":"RUNNING","text":"the fleet runs it","outlook":"COMING","detailCode":"","revision":"","fleet":"","hosts":[],"details":[],"upstreamDetails":[],"facts":[],"partialUndos":[],"actions":[]},"ran":true,"rollouts":[]},{"number":2,"revision":"b42cab2b6d0e03934c5136353842becb3ebba4195b3e4ba580cc4c3387e94939","label":"b42cab2","through":"b42cab2b6d0e03934c5136353842becb3ebba4195b3e4ba580cc4c3387e94939","after":5,"position":6,"syncedAt":"2027-01-10T00:45:17.501477Z","commits":[{"sha":"b42cab2b6d0e03934c5136353842becb3ebba4195b3e4ba580cc4c3387e94939","subject":"","author":"","undone":false}],"commitCount":1,"kinds":["CONFIG"],"fixes":[],"agent":"01a2fd0d-b6fb-74b8-af22-6e7f752ab990","added":["3e36c4494979bb261e57"],"removed":[],"undoneBy":0,"state":"ROLLING_OUT","reason":{"code":"ROLLOUT","text":"the rollout is in progress","outlook":"COMING","detailCode":"running","revision":"b42cab2b6d0e03934c5136353842becb3ebba4195b3e4ba580cc4c3387e94939","fleet":"","hosts":[],"rollout":"01a2fd0e-87b4-77ce-a95f-7fc288b821dd","details":[],"upstreamDetails":[],"facts":["CONFIGURATION"],"partialUndos":[],"actions":[]},"ran":false,"rollouts":["01a2fd0e-87b4-77ce-a95f-7fc288b821dd"]}],"completed":[{"kind":"CONFIG","entry":1},{"kind":"VERSION","entry":2},{"kind":"SUPERVISOR","entry":2},{"kind":"UPDATER","entry":2}],"running":1,"assigned":2,"knownGood":["1"],"brought":[]}');
INSERT INTO public.fleet_histories (fleet, version, revision, state) VALUES ('stores', 'b41b7b78-0834-44ef-b0ff-eaf891184c10', 'b42cab2b6d0e03934c5136353842becb3ebba4195b3e4ba580cc4c3387e94939', '{"revision":"b42cab2b6d0e03934c5136353842becb3ebba4195b3e4ba580cc4c3387e94939","position":6,"entries":[{"number":1,"revision":"c4d38bfe6d48bf408d32103424f75af115304b3655dda056a9a31e2c5317e1b5","label":"c4d38bf","through":"c4d38bfe6d48bf408d32103424f75af115304b3655dda056a9a31e2c5317e1b5","after":0,"position":1,"syncedAt":"2027-01-10T00:44:22.307886Z","commits":[{"sha":"c4d38bfe6d48bf408d32103424f75af115304b3655dda056a9a31e2c5317e1b5","subject":"","author":"","undone":false}],"commitCount":1,"kinds":["CONFIG"],"fixes":[],"added":[],"removed":[],"undoneBy":0,"state":"REPLACED","reason":{"code":"LATER_COMMIT","text":"the fleet has moved on to d095032","outlook":"NEVER","detailCode":"","revision":"d09503278c0640ee51c6bc649ac4f6b3b81dddaf70def0cdd6e758585b04ac9c","fleet":"","hosts":[],"details":[],"upstreamDetails":[],"facts":[],"partialUndos":[],"actions":[]},"ran":true,"rollouts":["01a2fd0d-c61b-7220-9253-7448522e2635"]},{"number":2,"revision":"d09503278c0640ee51c6bc649ac4f6b3b81dddaf70def0cdd6e758585b04ac9c","label":"d095032","through":"b42cab2b6d0e03934c5136353842becb3ebba4195b3e4ba580cc4c3387e94939","after":1,"position":3,"syncedAt":"2027-01-10T00:44:27.645087Z","commits":[{"sha":"d09503278c0640ee51c6bc649ac4f6b3b81dddaf70def0cdd6e758585b04ac9c","subject":"","author":"","undone":false}],"commitCount":1,"kinds":["CONFIG"],"fixes":[],"added":[],"removed":[],"undoneBy":0,"state":"RUNNING","reason":{"code":"RUNNING","text":"the fleet runs it","outlook":"COMING","detailCode":"","revision":"","fleet":"","hosts":[],"details":[],"upstreamDetails":[],"facts":[],"partialUndos":[],"actions":[]},"ran":true,"rollouts":["01a2fd0d-c61b-7220-9253-7448522e2635"]}],"completed":[{"kind":"CONFIG","entry":2,"rollout":"01a2fd0d-c61b-7220-9253-7448522e2635"},{"kind":"VERSION","entry":2},{"kind":"SUPERVISOR","entry":2},{"kind":"UPDATER","entry":2}],"running":2,"assigned":2,"knownGood":["1","2"],"brought":[]}');
INSERT INTO public.fleet_histories (fleet, version, revision, state) VALUES ('branches', '513b6f04-771e-4cc5-9344-ae79dbc92633', 'b42cab2b6d0e03934c5136353842becb3ebba4195b3e4ba580cc4c3387e94939', '{"revision":"b42cab2b6d0e03934c5136353842becb3ebba4195b3e4ba580cc4c3387e94939","position":6,"entries":[{"number":1,"revision":"c4d38bfe6d48bf408d32103424f75af115304b3655dda056a9a31e2c5317e1b5","label":"c4d38bf","through":"d09503278c0640ee51c6bc649ac4f6b3b81dddaf70def0cdd6e758585b04ac9c","after":0,"position":1,"syncedAt":"2027-01-10T00:44:22.307886Z","commits":[{"sha":"c4d38bfe6d48bf408d32103424f75af115304b3655dda056a9a31e2c5317e1b5","subject":"","author":"","undone":false}],"commitCount":1,"kinds":["CONFIG"],"fixes":[],"added":[],"removed":[],"undoneBy":0,"state":"ROLLING_OUT","reason":{"code":"APPROVAL","text":"the undo awaits approval","outlook":"COMING","detailCode":"waiting_approval","revision":"d09503278c0640ee51c6bc649ac4f6b3b81dddaf70def0cdd6e758585b04ac9c","fleet":"","hosts":[],"rollout":"01a2fd0e-1e91-78e6-b0d7-9db3ed4ef520","details":[],"upstreamDetails":[],"facts":["REVERT"],"partialUndos":[],"actions":[{"kind":"APPROVE","text":"approve the next wave in fleet branches","command":"myrctl rollout approve 01a2fd0e-1e91-78e6-b0d7-9db3ed4ef520","fleets":["branches"],"fleet":"branches","revision":"","rollout":"01a2fd0e-1e91-78e6-b0d7-9db3ed4ef520"}]},"ran":true,"rollouts":["01a2fd0e-1e91-78e6-b0d7-9db3ed4ef520"]},{"number":2,"revision":"ef4d00702266322165b851ffd18a8b8b4003ab89ce47c5b6487f7c1e75910cbb","label":"ef4d007","through":"b42cab2b6d0e03934c5136353842becb3ebba4195b3e4ba580cc4c3387e94939","after":3,"position":4,"syncedAt":"2027-01-10T00:44:37.927273Z","commits":[{"sha":"ef4d00702266322165b851ffd18a8b8b4003ab89ce47c5b6487f7c1e75910cbb","subject":"","author":"","undone":false}],"commitCount":1,"kinds":["CONFIG"],"fixes":[],"added":[],"removed":[],"undoneBy":0,"state":"STOPPED","reason":{"code":"REVERTED","text":"an operator undid the change, and Git still has the change","outlook":"BLOCKED","detailCode":"","revision":"ef4d00702266322165b851ffd18a8b8b4003ab89ce47c5b6487f7c1e75910cbb","fleet":"","hosts":[],"details":["reason of the revert: test"],"upstreamDetails":[],"facts":[],"partialUndos":[],"actions":[{"kind":"COMMIT","text":"commit an edit that undoes what changed in fleet branches with revision ef4d007; if it added masking, correct that masking instead of removing it","command":"","fleets":[],"fleet":"","revision":"ef4d00702266322165b851ffd18a8b8b4003ab89ce47c5b6487f7c1e75910cbb"},{"kind":"UNPIN","text":"let fleet branches follow Git again, including the undone change","command":"myrctl fleet unpin branches --reason REASON","fleets":["branches"],"fleet":"branches","revision":""}]},"ran":true,"rollouts":["01a2fd0d-ed7c-7af0-a12e-9b2e171db782"]}],"completed":[{"kind":"CONFIG","entry":2,"rollout":"01a2fd0d-ed7c-7af0-a12e-9b2e171db782"},{"kind":"VERSION","entry":2},{"kind":"SUPERVISOR","entry":2},{"kind":"UPDATER","entry":2}],"running":2,"assigned":1,"knownGood":["1"],"brought":[]}');
INSERT INTO public.fleet_histories (fleet, version, revision, state) VALUES ('kiosks', '68601774-bb53-4d11-a981-20acc9124d0e', 'b42cab2b6d0e03934c5136353842becb3ebba4195b3e4ba580cc4c3387e94939', '{"revision":"b42cab2b6d0e03934c5136353842becb3ebba4195b3e4ba580cc4c3387e94939","position":6,"entries":[{"number":1,"revision":"c4d38bfe6d48bf408d32103424f75af115304b3655dda056a9a31e2c5317e1b5","label":"c4d38bf","through":"d09503278c0640ee51c6bc649ac4f6b3b81dddaf70def0cdd6e758585b04ac9c","after":0,"position":1,"syncedAt":"2027-01-10T00:44:22.307886Z","commits":[{"sha":"c4d38bfe6d48bf408d32103424f75af115304b3655dda056a9a31e2c5317e1b5","subject":"","author":"","undone":false}],"commitCount":1,"kinds":["CONFIG"],"fixes":[],"added":[],"removed":[],"undoneBy":0,"state":"RUNNING","reason":{"code":"RUNNING","text":"the fleet runs it","outlook":"COMING","detailCode":"","revision":"","fleet":"","hosts":[],"details":[],"upstreamDetails":[],"facts":[],"partialUndos":[],"actions":[]},"ran":true,"rollouts":["01a2fd0d-edca-7fff-90ed-21514dce3325"]},{"number":2,"revision":"ef4d00702266322165b851ffd18a8b8b4003ab89ce47c5b6487f7c1e75910cbb","label":"ef4d007","through":"b42cab2b6d0e03934c5136353842becb3ebba4195b3e4ba580cc4c3387e94939","after":3,"position":4,"syncedAt":"2027-01-10T00:44:37.927273Z","commits":[{"sha":"ef4d00702266322165b851ffd18a8b8b4003ab89ce47c5b6487f7c1e75910cbb","subject":"","author":"","undone":false}],"commitCount":1,"kinds":["CONFIG"],"fixes":[],"added":[],"removed":[],"undoneBy":0,"state":"STOPPED","reason":{"code":"REVERTED","text":"an operator undid the change, and Git still has the change","outlook":"BLOCKED","detailCode":"","revision":"ef4d00702266322165b851ffd18a8b8b4003ab89ce47c5b6487f7c1e75910cbb","fleet":"","hosts":[],"details":["reason of the revert: test"],"upstreamDetails":[],"facts":[],"partialUndos":[],"actions":[{"kind":"COMMIT","text":"commit an edit that undoes what changed in fleet kiosks with revision ef4d007; if it added masking, correct that masking instead of removing it","command":"","fleets":[],"fleet":"","revision":"ef4d00702266322165b851ffd18a8b8b4003ab89ce47c5b6487f7c1e75910cbb"},{"kind":"UNPIN","text":"let fleet kiosks follow Git again, including the undone change","command":"myrctl fleet unpin kiosks --reason REASON","fleets":["kiosks"],"fleet":"kiosks","revision":""}]},"ran":true,"rollouts":["01a2fd0d-edca-7fff-90ed-21514dce3325"]}],"completed":[{"kind":"CONFIG","entry":1,"rollout":"01a2fd0e-0d22-71cb-a97b-25955e1e8428"},{"kind":"VERSION","entry":2},{"kind":"SUPERVISOR","entry":2},{"kind":"UPDATER","entry":2}],"running":1,"assigned":1,"knownGood":["1"],"brought":[]}');

INSERT INTO public.fleet_marks (fleet, "position", rollout_id, ended_at, mark) VALUES ('edge', 0, '01a2fd0e-3518-78da-8be3-febe52bdfd3b', NULL, '{"id": "bb3c829e", "kind": "DATA_FLOW", "text": "otlp_grpc: logs fell by 95 %, from 100 to 4.96 a second, while its input went from 100 to 99.9 a second", "check": "output_fell:exporter:otlp_grpc:logs", "hosts": ["edge-2"], "agents": ["01a2fd0d-b6fc-7766-bf82-a20fe184e131"], "earlier": ["ef4d00702266322165b851ffd18a8b8b4003ab89ce47c5b6487f7c1e75910cbb"], "finding": "{\"severity\":\"pause\",\"code\":\"output_fell\",\"kind\":\"exporter\",\"hosts\":[\"edge-2\"],\"affected\":[\"01a2fd0d-b6fc-7766-bf82-a20fe184e131\"],\"wave\":0,\"measurement\":{\"unit\":\"items_per_second\",\"changedAt\":\"2027-01-10T00:44:57.738707Z\",\"after\":4.9550379513606115,\"factor\":0.049575990387264825,\"before\":99.95966629309157,\"series\":[]},\"agents\":1,\"component\":\"otlp_grpc\",\"detail\":\"\",\"text\":\"otlp_grpc: logs fell by 95 %, from 100 to 4.96 a second, while its input went from 100 to 99.9 a second\",\"signal\":\"logs\",\"since\":\"2027-01-10T00:44:57.797Z\"}", "foundAt": "2027-01-10T00:45:15.255888238Z", "revision": "f2f907b541c56d6203e1e3446e7cee55d8c99e31fbaa133d54c82e2d359e614b", "waitsFor": "a fix or a retry to complete its rollout", "ofRestart": false, "rolledOutAt": "2027-01-10T00:44:56.564627Z", "ofConfiguration": true}');

INSERT INTO public.fleet_pins (fleet, id, state, revision, reverted_revision, git_range, requested_by, reason, expedited, requested_at, checked_revision, remaining, pinned_since, updated_at, declared_as, reverted_declared_as, released_by) VALUES ('branches', '01a2fd0e-1e91-78e6-b0d7-9db3ed4ef520', 'active', 'd09503278c0640ee51c6bc649ac4f6b3b81dddaf70def0cdd6e758585b04ac9c', 'ef4d00702266322165b851ffd18a8b8b4003ab89ce47c5b6487f7c1e75910cbb', '', 'token:01a2fd0d-a578-7ece-a171-acef719131ba', 'test', false, '2027-01-10 00:44:50.705298+00', 'b42cab2b6d0e03934c5136353842becb3ebba4195b3e4ba580cc4c3387e94939', '["processors::memory_limiter::limit_percentage", "processors::memory_limiter::spike_limit_percentage"]', '2027-01-10 00:44:50.705298+00', '2027-01-10 00:45:17.585066+00', 'branches', 'branches', NULL);
INSERT INTO public.fleet_pins (fleet, id, state, revision, reverted_revision, git_range, requested_by, reason, expedited, requested_at, checked_revision, remaining, pinned_since, updated_at, declared_as, reverted_declared_as, released_by) VALUES ('kiosks', '01a2fd0e-0d22-71cb-a97b-25955e1e8428', 'active', 'd09503278c0640ee51c6bc649ac4f6b3b81dddaf70def0cdd6e758585b04ac9c', 'ef4d00702266322165b851ffd18a8b8b4003ab89ce47c5b6487f7c1e75910cbb', '', 'token:01a2fd0d-a578-7ece-a171-acef719131ba', 'test', false, '2027-01-10 00:44:46.242575+00', 'b42cab2b6d0e03934c5136353842becb3ebba4195b3e4ba580cc4c3387e94939', '["processors::memory_limiter::limit_percentage", "processors::memory_limiter::spike_limit_percentage"]', '2027-01-10 00:44:46.242575+00', '2027-01-10 00:45:17.595644+00', 'kiosks', 'kiosks', NULL);

INSERT INTO public.fleet_revisions (fleet, "position", revision, declared_as, state, rollout_id, by_revert, at) VALUES ('stores', 0, 'c4d38bfe6d48bf408d32103424f75af115304b3655dda056a9a31e2c5317e1b5', 'stores', 'good', NULL, false, '2027-01-10 00:44:22.568521+00');
INSERT INTO public.fleet_revisions (fleet, "position", revision, declared_as, state, rollout_id, by_revert, at) VALUES ('stores', 1, 'd09503278c0640ee51c6bc649ac4f6b3b81dddaf70def0cdd6e758585b04ac9c', 'stores', 'good', '01a2fd0d-c61b-7220-9253-7448522e2635', false, '2027-01-10 00:44:28.073211+00');
INSERT INTO public.fleet_revisions (fleet, "position", revision, declared_as, state, rollout_id, by_revert, at) VALUES ('stores', 2, 'b42cab2b6d0e03934c5136353842becb3ebba4195b3e4ba580cc4c3387e94939', 'stores', 'good', NULL, false, '2027-01-10 00:45:17.566771+00');
INSERT INTO public.fleet_revisions (fleet, "position", revision, declared_as, state, rollout_id, by_revert, at) VALUES ('edge', 0, 'ef4d00702266322165b851ffd18a8b8b4003ab89ce47c5b6487f7c1e75910cbb', 'edge', 'good', NULL, false, '2027-01-10 00:44:38.10194+00');
INSERT INTO public.fleet_revisions (fleet, "position", revision, declared_as, state, rollout_id, by_revert, at) VALUES ('edge', 1, 'f2f907b541c56d6203e1e3446e7cee55d8c99e31fbaa133d54c82e2d359e614b', 'edge', 'failing', '01a2fd0e-3518-78da-8be3-febe52bdfd3b', false, '2027-01-10 00:44:56.564627+00');
INSERT INTO public.fleet_revisions (fleet, "position", revision, declared_as, state, rollout_id, by_revert, at) VALUES ('branches', 0, 'd09503278c0640ee51c6bc649ac4f6b3b81dddaf70def0cdd6e758585b04ac9c', 'branches', 'good', NULL, false, '2027-01-10 00:44:27.831199+00');
INSERT INTO public.fleet_revisions (fleet, "position", revision, declared_as, state, rollout_id, by_revert, at) VALUES ('branches', 1, 'ef4d00702266322165b851ffd18a8b8b4003ab89ce47c5b6487f7c1e75910cbb', 'branches', 'reverted', '01a2fd0d-ed7c-7af0-a12e-9b2e171db782', false, '2027-01-10 00:44:38.140944+00');
INSERT INTO public.fleet_revisions (fleet, "position", revision, declared_as, state, rollout_id, by_revert, at) VALUES ('branches', 2, 'd09503278c0640ee51c6bc649ac4f6b3b81dddaf70def0cdd6e758585b04ac9c', 'branches', 'good', '01a2fd0e-1e91-78e6-b0d7-9db3ed4ef520', true, '2027-01-10 00:44:50.705298+00');
INSERT INTO public.fleet_revisions (fleet, "position", revision, declared_as, state, rollout_id, by_revert, at) VALUES ('kiosks', 0, 'd09503278c0640ee51c6bc649ac4f6b3b81dddaf70def0cdd6e758585b04ac9c', 'kiosks', 'good', NULL, false, '2027-01-10 00:44:27.831428+00');
INSERT INTO public.fleet_revisions (fleet, "position", revision, declared_as, state, rollout_id, by_revert, at) VALUES ('kiosks', 1, 'ef4d00702266322165b851ffd18a8b8b4003ab89ce47c5b6487f7c1e75910cbb', 'kiosks', 'reverted', '01a2fd0d-edca-7fff-90ed-21514dce3325', false, '2027-01-10 00:44:38.218157+00');
INSERT INTO public.fleet_revisions (fleet, "position", revision, declared_as, state, rollout_id, by_revert, at) VALUES ('kiosks', 2, 'd09503278c0640ee51c6bc649ac4f6b3b81dddaf70def0cdd6e758585b04ac9c', 'kiosks', 'good', '01a2fd0e-0d22-71cb-a97b-25955e1e8428', true, '2027-01-10 00:44:46.242575+00');
INSERT INTO public.fleet_revisions (fleet, "position", revision, declared_as, state, rollout_id, by_revert, at) VALUES ('gateways', 0, 'f2f907b541c56d6203e1e3446e7cee55d8c99e31fbaa133d54c82e2d359e614b', 'gateways', 'good', NULL, false, '2027-01-10 00:44:56.383451+00');
INSERT INTO public.fleet_revisions (fleet, "position", revision, declared_as, state, rollout_id, by_revert, at) VALUES ('gateways', 1, 'b42cab2b6d0e03934c5136353842becb3ebba4195b3e4ba580cc4c3387e94939', 'gateways', 'candidate', '01a2fd0e-87b4-77ce-a95f-7fc288b821dd', false, '2027-01-10 00:45:17.620941+00');

INSERT INTO public.gitops_commits (revision, author, message, committed_at, author_email) VALUES ('c4d38bfe6d48bf408d32103424f75af115304b3655dda056a9a31e2c5317e1b5', '', '', '2027-01-10 00:44:21.734945+00', '');
INSERT INTO public.gitops_commits (revision, author, message, committed_at, author_email) VALUES ('d09503278c0640ee51c6bc649ac4f6b3b81dddaf70def0cdd6e758585b04ac9c', '', '', '2027-01-10 00:44:27.576431+00', '');
INSERT INTO public.gitops_commits (revision, author, message, committed_at, author_email) VALUES ('ef4d00702266322165b851ffd18a8b8b4003ab89ce47c5b6487f7c1e75910cbb', '', '', '2027-01-10 00:44:37.894158+00', '');
INSERT INTO public.gitops_commits (revision, author, message, committed_at, author_email) VALUES ('f2f907b541c56d6203e1e3446e7cee55d8c99e31fbaa133d54c82e2d359e614b', '', '', '2027-01-10 00:44:56.255601+00', '');
INSERT INTO public.gitops_commits (revision, author, message, committed_at, author_email) VALUES ('b42cab2b6d0e03934c5136353842becb3ebba4195b3e4ba580cc4c3387e94939', '', '', '2027-01-10 00:45:17.479013+00', '');

INSERT INTO public.gitops_files (path, body) VALUES ('objects.yaml', '\x61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20426c75657072696e740a6d657461646174613a207b6e616d653a20626173657d0a737065633a0a2020706172616d65746572733a0a202020202d207b6e616d653a2074696d656f75742c20747970653a206475726174696f6e2c2064656661756c743a2035737d0a202020202d207b6e616d653a206d656d6f727950657263656e742c20747970653a20696e742c2064656661756c743a2035307d0a202020202d207b6e616d653a20696e7365637572652c20747970653a20626f6f6c2c2064656661756c743a2066616c73657d0a202020202d207b6e616d653a20686f73742c20747970653a20737472696e672c2064656661756c743a20756e6b6e6f776e2c2066726f6d4174747269627574653a20686f73742e6e616d657d0a202020202d207b6e616d653a20736974652c20747970653a20737472696e672c2064656661756c743a20756e6b6e6f776e2c2066726f6d4174747269627574653a20736974652e6e616d657d0a2020636f6e6669673a0a202020207265636569766572733a0a2020202020206f746c703a207b70726f746f636f6c733a207b677270633a207b656e64706f696e743a20223132372e302e302e313a34333137227d7d7d0a2020202070726f636573736f72733a0a2020202020206d656d6f72795f6c696d697465723a0a2020202020202020636865636b5f696e74657276616c3a2031730a20202020202020206c696d69745f70657263656e746167653a20225b5b202e706172616d732e6d656d6f727950657263656e74205d5d220a20202020202020207370696b655f6c696d69745f70657263656e746167653a20225b5b20646976202e706172616d732e6d656d6f727950657263656e742034205d5d220a2020202020207265736f757263653a0a2020202020202020617474726962757465733a0a202020202020202020202d207b6b65793a206f726967696e2c2076616c75653a20225b5b202e706172616d732e686f7374205d5d20696e205b5b202e706172616d732e73697465205d5d222c20616374696f6e3a207570736572747d0a20202020202062617463683a207b74696d656f75743a20225b5b202e706172616d732e74696d656f7574205d5d227d0a202020206578706f72746572733a0a2020202020206f746c705f677270633a0a2020202020202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a2020202020202020746c733a207b696e7365637572653a20225b5b202e706172616d732e696e736563757265205d5d227d0a20202020736572766963653a0a202020202020706970656c696e65733a0a20202020202020206c6f67733a207b7265636569766572733a205b6f746c705d2c2070726f636573736f72733a205b6d656d6f72795f6c696d697465722c207265736f757263652c2062617463685d2c206578706f72746572733a205b6f746c705f677270635d7d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a2073746f7265737d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a2073746f7265737d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b74696d656f75743a2032737d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a2067617465776179737d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a2067617465776179737d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b74696d656f75743a2033732c206d656d6f727950657263656e743a2038307d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20526f6c6c6f7574506f6c6963790a6d657461646174613a207b6e616d653a2064656661756c747d0a737065633a0a20206865616c7468576169743a2031730a20206170706c7954696d656f75743a2031680a202077617665733a0a202020202d207b6e616d653a2063616e6172792c2070657263656e743a2033307d0a202020202d207b6e616d653a206d6f72652c2070657263656e743a2036307d0a202020202d207b6e616d653a20726573742c2070657263656e743a203130302c2072657175697265417070726f76616c3a20747275657d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a206b696f736b737d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a206b696f736b737d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b6d656d6f727950657263656e743a2032302c2074696d656f75743a2031737d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a206272616e636865737d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a206272616e636865737d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b6d656d6f727950657263656e743a2032302c2074696d656f75743a2031737d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20426c75657072696e740a6d657461646174613a207b6e616d653a2073616d706c65647d0a737065633a0a2020636f6e6669673a0a202020207265636569766572733a0a2020202020206f746c703a207b70726f746f636f6c733a207b677270633a207b656e64706f696e743a20223132372e302e302e313a34333137227d7d7d0a2020202070726f636573736f72733a0a20202020202070726f626162696c69737469635f73616d706c65723a207b73616d706c696e675f70657263656e746167653a20357d0a20202020202062617463683a207b74696d656f75743a2031737d0a202020206578706f72746572733a0a2020202020206f746c705f677270633a207b656e64706f696e743a2022676174657761792e6578616d706c652e636f6d3a34333137227d0a20202020736572766963653a0a202020202020706970656c696e65733a0a20202020202020206c6f67733a207b7265636569766572733a205b6f746c705d2c2070726f636573736f72733a205b70726f626162696c69737469635f73616d706c65722c2062617463685d2c206578706f72746572733a205b6f746c705f677270635d7d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a20656467657d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a20656467657d7d0a2020626c75657072696e743a2073616d706c65640a202073656c6654656c656d657472793a207b656e61626c65643a20747275652c20696e74657276616c3a2035737d0a');

INSERT INTO public.gitops_objects (kind, name, content_hash, content, file, line, revision) VALUES ('Blueprint', 'base', '0f14d995fa926b8a49aea1e4bc4b58771338859102a34da6c0c26a246b0357f0', '{"kind": "Blueprint", "spec": {"config": {"service": {"pipelines": {"logs": {"exporters": ["otlp_grpc"], "receivers": ["otlp"], "processors": ["memory_limiter", "resource", "batch"]}}}, "exporters": {"otlp_grpc": {"tls": {"insecure": "[[ .params.insecure ]]"}, "endpoint": "gateway.example.com:4317"}}, "receivers": {"otlp": {"protocols": {"grpc": {"endpoint": "127.0.0.1:4317"}}}}, "processors": {"batch": {"timeout": "[[ .params.timeout ]]"}, "resource": {"attributes": [{"key": "origin", "value": "[[ .params.host ]] in [[ .params.site ]]", "action": "upsert"}]}, "memory_limiter": {"check_interval": "1s", "limit_percentage": "[[ .params.memoryPercent ]]", "spike_limit_percentage": "[[ div .params.memoryPercent 4 ]]"}}}, "parameters": [{"name": "timeout", "type": "duration", "default": "5s"}, {"name": "memoryPercent", "type": "int", "default": 50}, {"name": "insecure", "type": "bool", "default": false}, {"name": "host", "type": "string", "default": "unknown", "fromAttribute": "host.name"}, {"name": "site", "type": "string", "default": "unknown", "fromAttribute": "site.name"}]}, "metadata": {"name": "base"}, "apiVersion": "myriarch.dev/v1alpha1"}', 'objects.yaml', 1, 'c4d38bfe6d48bf408d32103424f75af115304b3655dda056a9a31e2c5317e1b5');
INSERT INTO public.gitops_objects (kind, name, content_hash, content, file, line, revision) VALUES ('RolloutPolicy', 'default', '5d6e03729dd18b8f005cb91ff165ba1f93e315d2c67cb373d1c7b2c2b9c7e4b0', '{"kind": "RolloutPolicy", "spec": {"waves": [{"name": "canary", "percent": 30}, {"name": "more", "percent": 60}, {"name": "rest", "percent": 100, "requireApproval": true}], "healthWait": "1s", "applyTimeout": "1h"}, "metadata": {"name": "default"}, "apiVersion": "myriarch.dev/v1alpha1"}', 'objects.yaml', 47, 'c4d38bfe6d48bf408d32103424f75af115304b3655dda056a9a31e2c5317e1b5');
INSERT INTO public.gitops_objects (kind, name, content_hash, content, file, line, revision) VALUES ('Fleet', 'edge', '7d7eb47511bb4e7470fc24a322bdf4badfed598e0c92a5e78f78101776aaa7e2', '{"kind": "Fleet", "spec": {"selector": {"matchAttributes": {"site.type": "edge"}}, "blueprint": "sampled", "selfTelemetry": {"enabled": true, "interval": "5s"}}, "metadata": {"name": "edge"}, "apiVersion": "myriarch.dev/v1alpha1"}', 'objects.yaml', 90, 'c4d38bfe6d48bf408d32103424f75af115304b3655dda056a9a31e2c5317e1b5');
INSERT INTO public.gitops_objects (kind, name, content_hash, content, file, line, revision) VALUES ('Fleet', 'stores', 'fb2b40755ae6388bd979e8b241006c0335192f322860d0b100cfc3892bb3fd58', '{"kind": "Fleet", "spec": {"selector": {"matchAttributes": {"site.type": "stores"}}, "blueprint": "base", "parameters": {"timeout": "2s"}}, "metadata": {"name": "stores"}, "apiVersion": "myriarch.dev/v1alpha1"}', 'objects.yaml', 31, 'd09503278c0640ee51c6bc649ac4f6b3b81dddaf70def0cdd6e758585b04ac9c');
INSERT INTO public.gitops_objects (kind, name, content_hash, content, file, line, revision) VALUES ('Fleet', 'kiosks', 'dbc9aa3cd4cf83160bcf3ca49061bc1a5321ce3e4ad34ebf0a3f16bb8d61de15', '{"kind": "Fleet", "spec": {"selector": {"matchAttributes": {"site.type": "kiosks"}}, "blueprint": "base", "parameters": {"timeout": "1s", "memoryPercent": 20}}, "metadata": {"name": "kiosks"}, "apiVersion": "myriarch.dev/v1alpha1"}', 'objects.yaml', 58, 'ef4d00702266322165b851ffd18a8b8b4003ab89ce47c5b6487f7c1e75910cbb');
INSERT INTO public.gitops_objects (kind, name, content_hash, content, file, line, revision) VALUES ('Fleet', 'branches', '8551a34b8a44238acc8f1c57715b81532cf010c8ef9cd7f2520ea39f2fb9b23a', '{"kind": "Fleet", "spec": {"selector": {"matchAttributes": {"site.type": "branches"}}, "blueprint": "base", "parameters": {"timeout": "1s", "memoryPercent": 20}}, "metadata": {"name": "branches"}, "apiVersion": "myriarch.dev/v1alpha1"}', 'objects.yaml', 66, 'ef4d00702266322165b851ffd18a8b8b4003ab89ce47c5b6487f7c1e75910cbb');
INSERT INTO public.gitops_objects (kind, name, content_hash, content, file, line, revision) VALUES ('Blueprint', 'sampled', '08d6d5fee3621e60ecf0badaabaa196d67107bf021a3c51c536de687a1cd3d72', '{"kind": "Blueprint", "spec": {"config": {"service": {"pipelines": {"logs": {"exporters": ["otlp_grpc"], "receivers": ["otlp"], "processors": ["probabilistic_sampler", "batch"]}}}, "exporters": {"otlp_grpc": {"endpoint": "gateway.example.com:4317"}}, "receivers": {"otlp": {"protocols": {"grpc": {"endpoint": "127.0.0.1:4317"}}}}, "processors": {"batch": {"timeout": "1s"}, "probabilistic_sampler": {"sampling_percentage": 5}}}}, "metadata": {"name": "sampled"}, "apiVersion": "myriarch.dev/v1alpha1"}', 'objects.yaml', 74, 'f2f907b541c56d6203e1e3446e7cee55d8c99e31fbaa133d54c82e2d359e614b');
INSERT INTO public.gitops_objects (kind, name, content_hash, content, file, line, revision) VALUES ('Fleet', 'gateways', '730385c1e8d71c745470caff8353483cd37ee7f564439a1c3320e71d04e54a8f', '{"kind": "Fleet", "spec": {"selector": {"matchAttributes": {"site.type": "gateways"}}, "blueprint": "base", "parameters": {"timeout": "3s", "memoryPercent": 80}}, "metadata": {"name": "gateways"}, "apiVersion": "myriarch.dev/v1alpha1"}', 'objects.yaml', 39, 'b42cab2b6d0e03934c5136353842becb3ebba4195b3e4ba580cc4c3387e94939');

INSERT INTO public.gitops_status (only_row, state, applied_revision, applied_at, latest_revision, checked_at, issues, message, succeeded_at, syncing_since) VALUES (true, 'ok', 'b42cab2b6d0e03934c5136353842becb3ebba4195b3e4ba580cc4c3387e94939', '2027-01-10 00:45:17.501477+00', 'b42cab2b6d0e03934c5136353842becb3ebba4195b3e4ba580cc4c3387e94939', '2027-01-10 00:45:17.501477+00', '[]', '', '2027-01-10 00:45:17.501477+00', NULL);

INSERT INTO public.gitops_syncs (id, at, revision, result, changed_objects, errors, warnings, message, issues, affected_objects) OVERRIDING SYSTEM VALUE VALUES (1, '2027-01-10 00:44:22.307886+00', 'c4d38bfe6d48bf408d32103424f75af115304b3655dda056a9a31e2c5317e1b5', 'applied', '["Blueprint/base", "Blueprint/sampled", "Fleet/branches", "Fleet/edge", "Fleet/gateways", "Fleet/kiosks", "Fleet/stores", "RolloutPolicy/default"]', 0, 0, '', '[]', '{Blueprint/base,Blueprint/sampled,Fleet/branches,Fleet/edge,Fleet/gateways,Fleet/kiosks,Fleet/stores}');
INSERT INTO public.gitops_syncs (id, at, revision, result, changed_objects, errors, warnings, message, issues, affected_objects) OVERRIDING SYSTEM VALUE VALUES (2, '2027-01-10 00:44:23.512316+00', 'c4d38bfe6d48bf408d32103424f75af115304b3655dda056a9a31e2c5317e1b5', 'unchanged', '[]', 0, 0, '', '[]', NULL);
INSERT INTO public.gitops_syncs (id, at, revision, result, changed_objects, errors, warnings, message, issues, affected_objects) OVERRIDING SYSTEM VALUE VALUES (3, '2027-01-10 00:44:27.645087+00', 'd09503278c0640ee51c6bc649ac4f6b3b81dddaf70def0cdd6e758585b04ac9c', 'applied', '["Fleet/stores"]', 0, 0, '', '[]', '{Fleet/stores}');
INSERT INTO public.gitops_syncs (id, at, revision, result, changed_objects, errors, warnings, message, issues, affected_objects) OVERRIDING SYSTEM VALUE VALUES (4, '2027-01-10 00:44:37.927273+00', 'ef4d00702266322165b851ffd18a8b8b4003ab89ce47c5b6487f7c1e75910cbb', 'applied', '["Fleet/branches", "Fleet/kiosks"]', 0, 0, '', '[]', '{Fleet/branches,Fleet/kiosks}');
INSERT INTO public.gitops_syncs (id, at, revision, result, changed_objects, errors, warnings, message, issues, affected_objects) OVERRIDING SYSTEM VALUE VALUES (5, '2027-01-10 00:44:56.274703+00', 'f2f907b541c56d6203e1e3446e7cee55d8c99e31fbaa133d54c82e2d359e614b', 'applied', '["Blueprint/sampled"]', 0, 0, '', '[]', '{Blueprint/sampled,Fleet/edge}');
INSERT INTO public.gitops_syncs (id, at, revision, result, changed_objects, errors, warnings, message, issues, affected_objects) OVERRIDING SYSTEM VALUE VALUES (6, '2027-01-10 00:45:17.501477+00', 'b42cab2b6d0e03934c5136353842becb3ebba4195b3e4ba580cc4c3387e94939', 'applied', '["Fleet/gateways"]', 0, 0, '', '[]', '{Fleet/gateways}');

INSERT INTO public.kept_files (hash, body) VALUES ('\x5b49a5c74b30d97460daf245e67490273b1c7fd37478d86d09c386095fc490d6', '\x61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20426c75657072696e740a6d657461646174613a207b6e616d653a20626173657d0a737065633a0a2020706172616d65746572733a0a202020202d207b6e616d653a2074696d656f75742c20747970653a206475726174696f6e2c2064656661756c743a2035737d0a202020202d207b6e616d653a206d656d6f727950657263656e742c20747970653a20696e742c2064656661756c743a2035307d0a202020202d207b6e616d653a20696e7365637572652c20747970653a20626f6f6c2c2064656661756c743a2066616c73657d0a202020202d207b6e616d653a20686f73742c20747970653a20737472696e672c2064656661756c743a20756e6b6e6f776e2c2066726f6d4174747269627574653a20686f73742e6e616d657d0a202020202d207b6e616d653a20736974652c20747970653a20737472696e672c2064656661756c743a20756e6b6e6f776e2c2066726f6d4174747269627574653a20736974652e6e616d657d0a2020636f6e6669673a0a202020207265636569766572733a0a2020202020206f746c703a207b70726f746f636f6c733a207b677270633a207b656e64706f696e743a20223132372e302e302e313a34333137227d7d7d0a2020202070726f636573736f72733a0a2020202020206d656d6f72795f6c696d697465723a0a2020202020202020636865636b5f696e74657276616c3a2031730a20202020202020206c696d69745f70657263656e746167653a20225b5b202e706172616d732e6d656d6f727950657263656e74205d5d220a20202020202020207370696b655f6c696d69745f70657263656e746167653a20225b5b20646976202e706172616d732e6d656d6f727950657263656e742034205d5d220a2020202020207265736f757263653a0a2020202020202020617474726962757465733a0a202020202020202020202d207b6b65793a206f726967696e2c2076616c75653a20225b5b202e706172616d732e686f7374205d5d20696e205b5b202e706172616d732e73697465205d5d222c20616374696f6e3a207570736572747d0a20202020202062617463683a207b74696d656f75743a20225b5b202e706172616d732e74696d656f7574205d5d227d0a202020206578706f72746572733a0a2020202020206f746c705f677270633a0a2020202020202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a2020202020202020746c733a207b696e7365637572653a20225b5b202e706172616d732e696e736563757265205d5d227d0a20202020736572766963653a0a202020202020706970656c696e65733a0a20202020202020206c6f67733a207b7265636569766572733a205b6f746c705d2c2070726f636573736f72733a205b6d656d6f72795f6c696d697465722c207265736f757263652c2062617463685d2c206578706f72746572733a205b6f746c705f677270635d7d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a2073746f7265737d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a2073746f7265737d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b74696d656f75743a2031737d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a2067617465776179737d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a2067617465776179737d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b74696d656f75743a2031732c206d656d6f727950657263656e743a2038307d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20526f6c6c6f7574506f6c6963790a6d657461646174613a207b6e616d653a2064656661756c747d0a737065633a0a20206865616c7468576169743a2031730a20206170706c7954696d656f75743a2031680a202077617665733a0a202020202d207b6e616d653a2063616e6172792c2070657263656e743a2033307d0a202020202d207b6e616d653a206d6f72652c2070657263656e743a2036307d0a202020202d207b6e616d653a20726573742c2070657263656e743a203130302c2072657175697265417070726f76616c3a20747275657d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a206b696f736b737d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a206b696f736b737d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b6d656d6f727950657263656e743a2034302c2074696d656f75743a2031737d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a206272616e636865737d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a206272616e636865737d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b6d656d6f727950657263656e743a2034302c2074696d656f75743a2031737d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20426c75657072696e740a6d657461646174613a207b6e616d653a2073616d706c65647d0a737065633a0a2020636f6e6669673a0a202020207265636569766572733a0a2020202020206f746c703a207b70726f746f636f6c733a207b677270633a207b656e64706f696e743a20223132372e302e302e313a34333137227d7d7d0a2020202070726f636573736f72733a0a20202020202070726f626162696c69737469635f73616d706c65723a207b73616d706c696e675f70657263656e746167653a203130307d0a20202020202062617463683a207b74696d656f75743a2031737d0a202020206578706f72746572733a0a2020202020206f746c705f677270633a207b656e64706f696e743a2022676174657761792e6578616d706c652e636f6d3a34333137227d0a20202020736572766963653a0a202020202020706970656c696e65733a0a20202020202020206c6f67733a207b7265636569766572733a205b6f746c705d2c2070726f636573736f72733a205b70726f626162696c69737469635f73616d706c65722c2062617463685d2c206578706f72746572733a205b6f746c705f677270635d7d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a20656467657d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a20656467657d7d0a2020626c75657072696e743a2073616d706c65640a202073656c6654656c656d657472793a207b656e61626c65643a20747275652c20696e74657276616c3a2035737d0a');
INSERT INTO public.kept_files (hash, body) VALUES ('\xd0c21ddbb8c04ccfaf0dc6b0bd26f76d77f462a4cf84cdd552e78ee73d32d90a', '\x61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20426c75657072696e740a6d657461646174613a207b6e616d653a20626173657d0a737065633a0a2020706172616d65746572733a0a202020202d207b6e616d653a2074696d656f75742c20747970653a206475726174696f6e2c2064656661756c743a2035737d0a202020202d207b6e616d653a206d656d6f727950657263656e742c20747970653a20696e742c2064656661756c743a2035307d0a202020202d207b6e616d653a20696e7365637572652c20747970653a20626f6f6c2c2064656661756c743a2066616c73657d0a202020202d207b6e616d653a20686f73742c20747970653a20737472696e672c2064656661756c743a20756e6b6e6f776e2c2066726f6d4174747269627574653a20686f73742e6e616d657d0a202020202d207b6e616d653a20736974652c20747970653a20737472696e672c2064656661756c743a20756e6b6e6f776e2c2066726f6d4174747269627574653a20736974652e6e616d657d0a2020636f6e6669673a0a202020207265636569766572733a0a2020202020206f746c703a207b70726f746f636f6c733a207b677270633a207b656e64706f696e743a20223132372e302e302e313a34333137227d7d7d0a2020202070726f636573736f72733a0a2020202020206d656d6f72795f6c696d697465723a0a2020202020202020636865636b5f696e74657276616c3a2031730a20202020202020206c696d69745f70657263656e746167653a20225b5b202e706172616d732e6d656d6f727950657263656e74205d5d220a20202020202020207370696b655f6c696d69745f70657263656e746167653a20225b5b20646976202e706172616d732e6d656d6f727950657263656e742034205d5d220a2020202020207265736f757263653a0a2020202020202020617474726962757465733a0a202020202020202020202d207b6b65793a206f726967696e2c2076616c75653a20225b5b202e706172616d732e686f7374205d5d20696e205b5b202e706172616d732e73697465205d5d222c20616374696f6e3a207570736572747d0a20202020202062617463683a207b74696d656f75743a20225b5b202e706172616d732e74696d656f7574205d5d227d0a202020206578706f72746572733a0a2020202020206f746c705f677270633a0a2020202020202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a2020202020202020746c733a207b696e7365637572653a20225b5b202e706172616d732e696e736563757265205d5d227d0a20202020736572766963653a0a202020202020706970656c696e65733a0a20202020202020206c6f67733a207b7265636569766572733a205b6f746c705d2c2070726f636573736f72733a205b6d656d6f72795f6c696d697465722c207265736f757263652c2062617463685d2c206578706f72746572733a205b6f746c705f677270635d7d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a2073746f7265737d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a2073746f7265737d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b74696d656f75743a2032737d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a2067617465776179737d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a2067617465776179737d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b74696d656f75743a2031732c206d656d6f727950657263656e743a2038307d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20526f6c6c6f7574506f6c6963790a6d657461646174613a207b6e616d653a2064656661756c747d0a737065633a0a20206865616c7468576169743a2031730a20206170706c7954696d656f75743a2031680a202077617665733a0a202020202d207b6e616d653a2063616e6172792c2070657263656e743a2033307d0a202020202d207b6e616d653a206d6f72652c2070657263656e743a2036307d0a202020202d207b6e616d653a20726573742c2070657263656e743a203130302c2072657175697265417070726f76616c3a20747275657d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a206b696f736b737d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a206b696f736b737d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b6d656d6f727950657263656e743a2034302c2074696d656f75743a2031737d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a206272616e636865737d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a206272616e636865737d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b6d656d6f727950657263656e743a2034302c2074696d656f75743a2031737d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20426c75657072696e740a6d657461646174613a207b6e616d653a2073616d706c65647d0a737065633a0a2020636f6e6669673a0a202020207265636569766572733a0a2020202020206f746c703a207b70726f746f636f6c733a207b677270633a207b656e64706f696e743a20223132372e302e302e313a34333137227d7d7d0a2020202070726f636573736f72733a0a20202020202070726f626162696c69737469635f73616d706c65723a207b73616d706c696e675f70657263656e746167653a203130307d0a20202020202062617463683a207b74696d656f75743a2031737d0a202020206578706f72746572733a0a2020202020206f746c705f677270633a207b656e64706f696e743a2022676174657761792e6578616d706c652e636f6d3a34333137227d0a20202020736572766963653a0a202020202020706970656c696e65733a0a20202020202020206c6f67733a207b7265636569766572733a205b6f746c705d2c2070726f636573736f72733a205b70726f626162696c69737469635f73616d706c65722c2062617463685d2c206578706f72746572733a205b6f746c705f677270635d7d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a20656467657d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a20656467657d7d0a2020626c75657072696e743a2073616d706c65640a202073656c6654656c656d657472793a207b656e61626c65643a20747275652c20696e74657276616c3a2035737d0a');
INSERT INTO public.kept_files (hash, body) VALUES ('\xfb5005301fba10315f3c84a25ae9bc71f7a71c9447f4835da17d0f34bdcb692b', '\x61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20426c75657072696e740a6d657461646174613a207b6e616d653a20626173657d0a737065633a0a2020706172616d65746572733a0a202020202d207b6e616d653a2074696d656f75742c20747970653a206475726174696f6e2c2064656661756c743a2035737d0a202020202d207b6e616d653a206d656d6f727950657263656e742c20747970653a20696e742c2064656661756c743a2035307d0a202020202d207b6e616d653a20696e7365637572652c20747970653a20626f6f6c2c2064656661756c743a2066616c73657d0a202020202d207b6e616d653a20686f73742c20747970653a20737472696e672c2064656661756c743a20756e6b6e6f776e2c2066726f6d4174747269627574653a20686f73742e6e616d657d0a202020202d207b6e616d653a20736974652c20747970653a20737472696e672c2064656661756c743a20756e6b6e6f776e2c2066726f6d4174747269627574653a20736974652e6e616d657d0a2020636f6e6669673a0a202020207265636569766572733a0a2020202020206f746c703a207b70726f746f636f6c733a207b677270633a207b656e64706f696e743a20223132372e302e302e313a34333137227d7d7d0a2020202070726f636573736f72733a0a2020202020206d656d6f72795f6c696d697465723a0a2020202020202020636865636b5f696e74657276616c3a2031730a20202020202020206c696d69745f70657263656e746167653a20225b5b202e706172616d732e6d656d6f727950657263656e74205d5d220a20202020202020207370696b655f6c696d69745f70657263656e746167653a20225b5b20646976202e706172616d732e6d656d6f727950657263656e742034205d5d220a2020202020207265736f757263653a0a2020202020202020617474726962757465733a0a202020202020202020202d207b6b65793a206f726967696e2c2076616c75653a20225b5b202e706172616d732e686f7374205d5d20696e205b5b202e706172616d732e73697465205d5d222c20616374696f6e3a207570736572747d0a20202020202062617463683a207b74696d656f75743a20225b5b202e706172616d732e74696d656f7574205d5d227d0a202020206578706f72746572733a0a2020202020206f746c705f677270633a0a2020202020202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a2020202020202020746c733a207b696e7365637572653a20225b5b202e706172616d732e696e736563757265205d5d227d0a20202020736572766963653a0a202020202020706970656c696e65733a0a20202020202020206c6f67733a207b7265636569766572733a205b6f746c705d2c2070726f636573736f72733a205b6d656d6f72795f6c696d697465722c207265736f757263652c2062617463685d2c206578706f72746572733a205b6f746c705f677270635d7d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a2073746f7265737d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a2073746f7265737d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b74696d656f75743a2032737d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a2067617465776179737d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a2067617465776179737d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b74696d656f75743a2031732c206d656d6f727950657263656e743a2038307d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20526f6c6c6f7574506f6c6963790a6d657461646174613a207b6e616d653a2064656661756c747d0a737065633a0a20206865616c7468576169743a2031730a20206170706c7954696d656f75743a2031680a202077617665733a0a202020202d207b6e616d653a2063616e6172792c2070657263656e743a2033307d0a202020202d207b6e616d653a206d6f72652c2070657263656e743a2036307d0a202020202d207b6e616d653a20726573742c2070657263656e743a203130302c2072657175697265417070726f76616c3a20747275657d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a206b696f736b737d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a206b696f736b737d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b6d656d6f727950657263656e743a2032302c2074696d656f75743a2031737d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a206272616e636865737d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a206272616e636865737d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b6d656d6f727950657263656e743a2032302c2074696d656f75743a2031737d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20426c75657072696e740a6d657461646174613a207b6e616d653a2073616d706c65647d0a737065633a0a2020636f6e6669673a0a202020207265636569766572733a0a2020202020206f746c703a207b70726f746f636f6c733a207b677270633a207b656e64706f696e743a20223132372e302e302e313a34333137227d7d7d0a2020202070726f636573736f72733a0a20202020202070726f626162696c69737469635f73616d706c65723a207b73616d706c696e675f70657263656e746167653a203130307d0a20202020202062617463683a207b74696d656f75743a2031737d0a202020206578706f72746572733a0a2020202020206f746c705f677270633a207b656e64706f696e743a2022676174657761792e6578616d706c652e636f6d3a34333137227d0a20202020736572766963653a0a202020202020706970656c696e65733a0a20202020202020206c6f67733a207b7265636569766572733a205b6f746c705d2c2070726f636573736f72733a205b70726f626162696c69737469635f73616d706c65722c2062617463685d2c206578706f72746572733a205b6f746c705f677270635d7d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a20656467657d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a20656467657d7d0a2020626c75657072696e743a2073616d706c65640a202073656c6654656c656d657472793a207b656e61626c65643a20747275652c20696e74657276616c3a2035737d0a');
INSERT INTO public.kept_files (hash, body) VALUES ('\x9946d581c418814812981d5c0c602dd8be5e0017c62ff9cb3e94a92c958bae2f', '\x61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20426c75657072696e740a6d657461646174613a207b6e616d653a20626173657d0a737065633a0a2020706172616d65746572733a0a202020202d207b6e616d653a2074696d656f75742c20747970653a206475726174696f6e2c2064656661756c743a2035737d0a202020202d207b6e616d653a206d656d6f727950657263656e742c20747970653a20696e742c2064656661756c743a2035307d0a202020202d207b6e616d653a20696e7365637572652c20747970653a20626f6f6c2c2064656661756c743a2066616c73657d0a202020202d207b6e616d653a20686f73742c20747970653a20737472696e672c2064656661756c743a20756e6b6e6f776e2c2066726f6d4174747269627574653a20686f73742e6e616d657d0a202020202d207b6e616d653a20736974652c20747970653a20737472696e672c2064656661756c743a20756e6b6e6f776e2c2066726f6d4174747269627574653a20736974652e6e616d657d0a2020636f6e6669673a0a202020207265636569766572733a0a2020202020206f746c703a207b70726f746f636f6c733a207b677270633a207b656e64706f696e743a20223132372e302e302e313a34333137227d7d7d0a2020202070726f636573736f72733a0a2020202020206d656d6f72795f6c696d697465723a0a2020202020202020636865636b5f696e74657276616c3a2031730a20202020202020206c696d69745f70657263656e746167653a20225b5b202e706172616d732e6d656d6f727950657263656e74205d5d220a20202020202020207370696b655f6c696d69745f70657263656e746167653a20225b5b20646976202e706172616d732e6d656d6f727950657263656e742034205d5d220a2020202020207265736f757263653a0a2020202020202020617474726962757465733a0a202020202020202020202d207b6b65793a206f726967696e2c2076616c75653a20225b5b202e706172616d732e686f7374205d5d20696e205b5b202e706172616d732e73697465205d5d222c20616374696f6e3a207570736572747d0a20202020202062617463683a207b74696d656f75743a20225b5b202e706172616d732e74696d656f7574205d5d227d0a202020206578706f72746572733a0a2020202020206f746c705f677270633a0a2020202020202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a2020202020202020746c733a207b696e7365637572653a20225b5b202e706172616d732e696e736563757265205d5d227d0a20202020736572766963653a0a202020202020706970656c696e65733a0a20202020202020206c6f67733a207b7265636569766572733a205b6f746c705d2c2070726f636573736f72733a205b6d656d6f72795f6c696d697465722c207265736f757263652c2062617463685d2c206578706f72746572733a205b6f746c705f677270635d7d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a2073746f7265737d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a2073746f7265737d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b74696d656f75743a2032737d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a2067617465776179737d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a2067617465776179737d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b74696d656f75743a2031732c206d656d6f727950657263656e743a2038307d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20526f6c6c6f7574506f6c6963790a6d657461646174613a207b6e616d653a2064656661756c747d0a737065633a0a20206865616c7468576169743a2031730a20206170706c7954696d656f75743a2031680a202077617665733a0a202020202d207b6e616d653a2063616e6172792c2070657263656e743a2033307d0a202020202d207b6e616d653a206d6f72652c2070657263656e743a2036307d0a202020202d207b6e616d653a20726573742c2070657263656e743a203130302c2072657175697265417070726f76616c3a20747275657d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a206b696f736b737d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a206b696f736b737d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b6d656d6f727950657263656e743a2032302c2074696d656f75743a2031737d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a206272616e636865737d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a206272616e636865737d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b6d656d6f727950657263656e743a2032302c2074696d656f75743a2031737d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20426c75657072696e740a6d657461646174613a207b6e616d653a2073616d706c65647d0a737065633a0a2020636f6e6669673a0a202020207265636569766572733a0a2020202020206f746c703a207b70726f746f636f6c733a207b677270633a207b656e64706f696e743a20223132372e302e302e313a34333137227d7d7d0a2020202070726f636573736f72733a0a20202020202070726f626162696c69737469635f73616d706c65723a207b73616d706c696e675f70657263656e746167653a20357d0a20202020202062617463683a207b74696d656f75743a2031737d0a202020206578706f72746572733a0a2020202020206f746c705f677270633a207b656e64706f696e743a2022676174657761792e6578616d706c652e636f6d3a34333137227d0a20202020736572766963653a0a202020202020706970656c696e65733a0a20202020202020206c6f67733a207b7265636569766572733a205b6f746c705d2c2070726f636573736f72733a205b70726f626162696c69737469635f73616d706c65722c2062617463685d2c206578706f72746572733a205b6f746c705f677270635d7d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a20656467657d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a20656467657d7d0a2020626c75657072696e743a2073616d706c65640a202073656c6654656c656d657472793a207b656e61626c65643a20747275652c20696e74657276616c3a2035737d0a');
INSERT INTO public.kept_files (hash, body) VALUES ('\x95cfb6093817ab793e884785af62ed8c870a2b5ca2135371890688a5afae06a2', '\x61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20426c75657072696e740a6d657461646174613a207b6e616d653a20626173657d0a737065633a0a2020706172616d65746572733a0a202020202d207b6e616d653a2074696d656f75742c20747970653a206475726174696f6e2c2064656661756c743a2035737d0a202020202d207b6e616d653a206d656d6f727950657263656e742c20747970653a20696e742c2064656661756c743a2035307d0a202020202d207b6e616d653a20696e7365637572652c20747970653a20626f6f6c2c2064656661756c743a2066616c73657d0a202020202d207b6e616d653a20686f73742c20747970653a20737472696e672c2064656661756c743a20756e6b6e6f776e2c2066726f6d4174747269627574653a20686f73742e6e616d657d0a202020202d207b6e616d653a20736974652c20747970653a20737472696e672c2064656661756c743a20756e6b6e6f776e2c2066726f6d4174747269627574653a20736974652e6e616d657d0a2020636f6e6669673a0a202020207265636569766572733a0a2020202020206f746c703a207b70726f746f636f6c733a207b677270633a207b656e64706f696e743a20223132372e302e302e313a34333137227d7d7d0a2020202070726f636573736f72733a0a2020202020206d656d6f72795f6c696d697465723a0a2020202020202020636865636b5f696e74657276616c3a2031730a20202020202020206c696d69745f70657263656e746167653a20225b5b202e706172616d732e6d656d6f727950657263656e74205d5d220a20202020202020207370696b655f6c696d69745f70657263656e746167653a20225b5b20646976202e706172616d732e6d656d6f727950657263656e742034205d5d220a2020202020207265736f757263653a0a2020202020202020617474726962757465733a0a202020202020202020202d207b6b65793a206f726967696e2c2076616c75653a20225b5b202e706172616d732e686f7374205d5d20696e205b5b202e706172616d732e73697465205d5d222c20616374696f6e3a207570736572747d0a20202020202062617463683a207b74696d656f75743a20225b5b202e706172616d732e74696d656f7574205d5d227d0a202020206578706f72746572733a0a2020202020206f746c705f677270633a0a2020202020202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a2020202020202020746c733a207b696e7365637572653a20225b5b202e706172616d732e696e736563757265205d5d227d0a20202020736572766963653a0a202020202020706970656c696e65733a0a20202020202020206c6f67733a207b7265636569766572733a205b6f746c705d2c2070726f636573736f72733a205b6d656d6f72795f6c696d697465722c207265736f757263652c2062617463685d2c206578706f72746572733a205b6f746c705f677270635d7d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a2073746f7265737d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a2073746f7265737d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b74696d656f75743a2032737d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a2067617465776179737d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a2067617465776179737d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b74696d656f75743a2033732c206d656d6f727950657263656e743a2038307d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20526f6c6c6f7574506f6c6963790a6d657461646174613a207b6e616d653a2064656661756c747d0a737065633a0a20206865616c7468576169743a2031730a20206170706c7954696d656f75743a2031680a202077617665733a0a202020202d207b6e616d653a2063616e6172792c2070657263656e743a2033307d0a202020202d207b6e616d653a206d6f72652c2070657263656e743a2036307d0a202020202d207b6e616d653a20726573742c2070657263656e743a203130302c2072657175697265417070726f76616c3a20747275657d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a206b696f736b737d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a206b696f736b737d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b6d656d6f727950657263656e743a2032302c2074696d656f75743a2031737d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a206272616e636865737d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a206272616e636865737d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b6d656d6f727950657263656e743a2032302c2074696d656f75743a2031737d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20426c75657072696e740a6d657461646174613a207b6e616d653a2073616d706c65647d0a737065633a0a2020636f6e6669673a0a202020207265636569766572733a0a2020202020206f746c703a207b70726f746f636f6c733a207b677270633a207b656e64706f696e743a20223132372e302e302e313a34333137227d7d7d0a2020202070726f636573736f72733a0a20202020202070726f626162696c69737469635f73616d706c65723a207b73616d706c696e675f70657263656e746167653a20357d0a20202020202062617463683a207b74696d656f75743a2031737d0a202020206578706f72746572733a0a2020202020206f746c705f677270633a207b656e64706f696e743a2022676174657761792e6578616d706c652e636f6d3a34333137227d0a20202020736572766963653a0a202020202020706970656c696e65733a0a20202020202020206c6f67733a207b7265636569766572733a205b6f746c705d2c2070726f636573736f72733a205b70726f626162696c69737469635f73616d706c65722c2062617463685d2c206578706f72746572733a205b6f746c705f677270635d7d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a20656467657d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a20656467657d7d0a2020626c75657072696e743a2073616d706c65640a202073656c6654656c656d657472793a207b656e61626c65643a20747275652c20696e74657276616c3a2035737d0a');

INSERT INTO public.kept_revisions (revision, paths, hashes) VALUES ('c4d38bfe6d48bf408d32103424f75af115304b3655dda056a9a31e2c5317e1b5', '{objects.yaml}', '{"\\x5b49a5c74b30d97460daf245e67490273b1c7fd37478d86d09c386095fc490d6"}');
INSERT INTO public.kept_revisions (revision, paths, hashes) VALUES ('d09503278c0640ee51c6bc649ac4f6b3b81dddaf70def0cdd6e758585b04ac9c', '{objects.yaml}', '{"\\xd0c21ddbb8c04ccfaf0dc6b0bd26f76d77f462a4cf84cdd552e78ee73d32d90a"}');
INSERT INTO public.kept_revisions (revision, paths, hashes) VALUES ('ef4d00702266322165b851ffd18a8b8b4003ab89ce47c5b6487f7c1e75910cbb', '{objects.yaml}', '{"\\xfb5005301fba10315f3c84a25ae9bc71f7a71c9447f4835da17d0f34bdcb692b"}');
INSERT INTO public.kept_revisions (revision, paths, hashes) VALUES ('f2f907b541c56d6203e1e3446e7cee55d8c99e31fbaa133d54c82e2d359e614b', '{objects.yaml}', '{"\\x9946d581c418814812981d5c0c602dd8be5e0017c62ff9cb3e94a92c958bae2f"}');
INSERT INTO public.kept_revisions (revision, paths, hashes) VALUES ('b42cab2b6d0e03934c5136353842becb3ebba4195b3e4ba580cc4c3387e94939', '{objects.yaml}', '{"\\x95cfb6093817ab793e884785af62ed8c870a2b5ca2135371890688a5afae06a2"}');

INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('leader/term/7012024', '\x31', '2027-01-10 00:44:19.621004+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('host-connection/urls/myriarch.example', '\x68747470733a2f2f6d797269617263682e6578616d706c65', '2027-01-10 00:44:19.939661+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('artifacts/download-key', '\x831096d0fc2857275daf30826dce7330a8e5e3c92c532293abe99c71d7c626c9', '2027-01-10 00:44:19.953048+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('redaction/key', '\xaa65a6ca4dd3316fb5d18c23c53e850f18c331e294319d6d7486dab2bd98f095', '2027-01-10 00:44:19.965227+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('gitops/changes/c4d38bfe6d48bf408d32103424f75af115304b3655dda056a9a31e2c5317e1b5', '\x7b22636f6d6d697473223a5b7b22617574686f72223a22222c22666c65657473223a7b226272616e63686573223a5b22434f4e464947222c224352454154494f4e222c2255504441544552222c2253555045525649534f52222c22434f4c4c4543544f52225d2c2265646765223a5b22434f4e464947222c224352454154494f4e222c2255504441544552222c2253555045525649534f52222c22434f4c4c4543544f52225d2c226761746577617973223a5b22434f4e464947222c224352454154494f4e222c2255504441544552222c2253555045525649534f52222c22434f4c4c4543544f52225d2c226b696f736b73223a5b22434f4e464947222c224352454154494f4e222c2255504441544552222c2253555045525649534f52222c22434f4c4c4543544f52225d2c2273746f726573223a5b22434f4e464947222c224352454154494f4e222c2255504441544552222c2253555045525649534f52222c22434f4c4c4543544f52225d7d2c22666f726d65724e616d6573223a7b7d2c226f626a65637473223a5b22466c6565742f6b696f736b73222c22426c75657072696e742f62617365222c22426c75657072696e742f73616d706c6564222c22466c6565742f65646765222c22466c6565742f6761746577617973222c22466c6565742f6272616e63686573222c22466c6565742f73746f726573222c22526f6c6c6f7574506f6c6963792f64656661756c74225d2c226f7665727772697474656e496e223a5b5d2c22736861223a2263346433386266653664343862663430386433323130333432346637356166313135333034623336353564646130353661396133316532633533313765316235222c227375626a656374223a22227d5d2c2262617365223a22227d', '2027-01-10 00:44:22.307886+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('fleet-distributions/branches', '\x6f74656c636f6c2d636f6e74726962', '2027-01-10 00:44:22.671947+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('fleet-distributions/edge', '\x6f74656c636f6c2d636f6e74726962', '2027-01-10 00:44:22.687038+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('fleet-distributions/gateways', '\x6f74656c636f6c2d636f6e74726962', '2027-01-10 00:44:22.68897+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('fleet-distributions/kiosks', '\x6f74656c636f6c2d636f6e74726962', '2027-01-10 00:44:22.689979+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('fleet-distributions/stores', '\x6f74656c636f6c2d636f6e74726962', '2027-01-10 00:44:22.690691+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('rollout/planned-target/branches', '\x', '2027-01-10 00:44:22.74898+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('rollout/planned-target/edge', '\x', '2027-01-10 00:44:22.786009+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('rollout/planned-target/gateways', '\x', '2027-01-10 00:44:22.78956+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('rollout/planned-target/kiosks', '\x', '2027-01-10 00:44:22.79948+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('rollout/planned-target/stores', '\x', '2027-01-10 00:44:22.816253+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('gitops/changes/d09503278c0640ee51c6bc649ac4f6b3b81dddaf70def0cdd6e758585b04ac9c', '\x7b22636f6d6d697473223a5b7b22617574686f72223a22222c22666c65657473223a7b2273746f726573223a5b22434f4e464947225d7d2c22666f726d65724e616d6573223a7b7d2c226f626a65637473223a5b22466c6565742f73746f726573225d2c226f7665727772697474656e496e223a5b5d2c22736861223a2264303935303332373863303634306565353163366263363439616334663662336238316464646166373064656630636464366537353835383562303461633963222c227375626a656374223a22227d5d2c2262617365223a2263346433386266653664343862663430386433323130333432346637356166313135333034623336353564646130353661396133316532633533313765316235227d', '2027-01-10 00:44:27.645087+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('gitops/changes/ef4d00702266322165b851ffd18a8b8b4003ab89ce47c5b6487f7c1e75910cbb', '\x7b22636f6d6d697473223a5b7b22617574686f72223a22222c22666c65657473223a7b226272616e63686573223a5b22434f4e464947225d2c226b696f736b73223a5b22434f4e464947225d7d2c22666f726d65724e616d6573223a7b7d2c226f626a65637473223a5b22466c6565742f6b696f736b73222c22466c6565742f6272616e63686573225d2c226f7665727772697474656e496e223a5b5d2c22736861223a2265663464303037303232363633323231363562383531666664313861386238623430303361623839636534376335623634383766376331653735393130636262222c227375626a656374223a22227d5d2c2262617365223a2264303935303332373863303634306565353163366263363439616334663662336238316464646166373064656630636464366537353835383562303461633963227d', '2027-01-10 00:44:37.927273+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('gitops/changes/f2f907b541c56d6203e1e3446e7cee55d8c99e31fbaa133d54c82e2d359e614b', '\x7b22636f6d6d697473223a5b7b22617574686f72223a22222c22666c65657473223a7b2265646765223a5b22434f4e464947225d7d2c22666f726d65724e616d6573223a7b7d2c226f626a65637473223a5b22466c6565742f65646765222c22426c75657072696e742f73616d706c6564225d2c226f7665727772697474656e496e223a5b5d2c22736861223a2266326639303762353431633536643632303365316533343436653763656535356438633939653331666261613133336435346338326532643335396536313462222c227375626a656374223a22227d5d2c2262617365223a2265663464303037303232363633323231363562383531666664313861386238623430303361623839636534376335623634383766376331653735393130636262227d', '2027-01-10 00:44:56.274703+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('gitops/changes/b42cab2b6d0e03934c5136353842becb3ebba4195b3e4ba580cc4c3387e94939', '\x7b22636f6d6d697473223a5b7b22617574686f72223a22222c22666c65657473223a7b226761746577617973223a5b22434f4e464947225d7d2c22666f726d65724e616d6573223a7b7d2c226f626a65637473223a5b22466c6565742f6761746577617973225d2c226f7665727772697474656e496e223a5b5d2c22736861223a2262343263616232623664306530333933346335313336333533383432626563623365626261343139356233653462613538306363346333333837653934393339222c227375626a656374223a22227d5d2c2262617365223a2266326639303762353431633536643632303365316533343436653763656535356438633939653331666261613133336435346338326532643335396536313462227d', '2027-01-10 00:45:17.501477+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('gitops/reconciled-revision', '\x6234326361623262366430653033393334633531333633353338343262656362336562626134313935623365346261353830636334633333383765393439333920302e372e302d534e415053484f542068747470733a2f2f6d797269617263682e6578616d706c65', '2027-01-10 00:45:17.550438+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('evidence/signing-keys', '\x7b22736563726574223a224d43344341514177425159444b3256774243494549424f4e794358634e4854706d32674c394e5077527654456e667a57664b38623441786576777146664a6556222c227075626c6973686564223a5b7b226b6579223a222d2d2d2d2d424547494e205055424c4943204b45592d2d2d2d2d5c6e4d436f77425159444b32567741794541336248695173425471457a304545443830334c572b333444752f586654613945306571366b744a2f6f32343d5c6e2d2d2d2d2d454e44205055424c4943204b45592d2d2d2d2d5c6e222c2273696e6365223a22323032372d30312d31305430303a34353a32302e3037333532313035395a227d5d7d', '2027-01-10 00:45:20.076347+00', NULL);

INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components, host_references, masks, steps) VALUES ('ea21931372624a0706e780cfaa300a03383a77f02b295b4a5190ebe4b2047453', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2031730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2034300a202020207370696b655f6c696d69745f70657263656e746167653a2031300a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a20276272616e636865732d3120696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'branches', 'base', 'c4d38bfe6d48bf408d32103424f75af115304b3655dda056a9a31e2c5317e1b5', '["base"]', '2027-01-10 00:44:24.637448+00', '2027-01-10 00:44:24.637448+00', 'exporter/otlp_grpc processor/batch processor/memory_limiter processor/resource receiver/otlp', '{}', '{}', '[]');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components, host_references, masks, steps) VALUES ('c2dec7c94d3bea600060d9c1321d344a91010cb0da0417a432551f56c415c538', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2031730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2034300a202020207370696b655f6c696d69745f70657263656e746167653a2031300a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a20276272616e636865732d3220696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'branches', 'base', 'c4d38bfe6d48bf408d32103424f75af115304b3655dda056a9a31e2c5317e1b5', '["base"]', '2027-01-10 00:44:25.4641+00', '2027-01-10 00:44:25.4641+00', 'exporter/otlp_grpc processor/batch processor/memory_limiter processor/resource receiver/otlp', '{}', '{}', '[]');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components, host_references, masks, steps) VALUES ('49caac899aeb8813b2621333c3adbe1ce265b2b85add4d7bc423992beb5fecdd', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2031730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2034300a202020207370696b655f6c696d69745f70657263656e746167653a2031300a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a20276272616e636865732d3320696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'branches', 'base', 'c4d38bfe6d48bf408d32103424f75af115304b3655dda056a9a31e2c5317e1b5', '["base"]', '2027-01-10 00:44:25.618622+00', '2027-01-10 00:44:25.618622+00', 'exporter/otlp_grpc processor/batch processor/memory_limiter processor/resource receiver/otlp', '{}', '{}', '[]');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components, host_references, masks, steps) VALUES ('4859396878bc4d5ca2467257fd84736da78a737fbddbfc76b92b3c3e131dbb1c', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2031730a202070726f626162696c69737469635f73616d706c65723a0a2020202073616d706c696e675f70657263656e746167653a203130300a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d2070726f626162696c69737469635f73616d706c65720a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a202074656c656d657472793a0a202020206c6f67733a0a20202020202070726f636573736f72733a0a20202020202020202d2062617463683a0a2020202020202020202020206578706f72745f74696d656f75743a20323030300a2020202020202020202020206578706f727465723a0a20202020202020202020202020206f746c703a0a2020202020202020202020202020202063657274696669636174653a20247b656e763a4d595249415243485f43415f46494c453a2d6e756c6c7d0a20202020202020202020202020202020636f6d7072657373696f6e3a20677a69700a20202020202020202020202020202020656e64706f696e743a2068747470733a2f2f6d797269617263682e6578616d706c652f6f746c702f76312f6c6f67730a20202020202020202020202020202020686561646572733a0a2020202020202020202020202020202020202d206e616d653a20417574686f72697a6174696f6e0a202020202020202020202020202020202020202076616c75653a2042656172657220247b656e763a4d595249415243485f454e524f4c4c4d454e545f544f4b454e7d0a2020202020202020202020202020202070726f746f636f6c3a20687474702f70726f746f6275660a2020202020202020202020202020202074696d656f75743a20323030300a2020202020202020202020206d61785f6578706f72745f62617463685f73697a653a203235360a2020202020202020202020206d61785f71756575655f73697a653a203235360a2020202020202020202020207363686564756c655f64656c61793a20353030300a202020206d6574726963733a0a202020202020726561646572733a0a20202020202020202d2070756c6c3a0a2020202020202020202020206578706f727465723a0a202020202020202020202020202070726f6d6574686575733a0a20202020202020202020202020202020686f73743a206c6f63616c686f73740a20202020202020202020202020202020706f72743a20383838380a20202020202020202020202020202020776974686f75745f73636f70655f696e666f3a20747275650a20202020202020202020202020202020776974686f75745f747970655f7375666669783a20747275650a20202020202020202020202020202020776974686f75745f756e6974733a20747275650a20202020202020202d20706572696f6469633a0a2020202020202020202020206578706f727465723a0a20202020202020202020202020206f746c703a0a2020202020202020202020202020202063657274696669636174653a20247b656e763a4d595249415243485f43415f46494c453a2d6e756c6c7d0a20202020202020202020202020202020636f6d7072657373696f6e3a20677a69700a20202020202020202020202020202020656e64706f696e743a2068747470733a2f2f6d797269617263682e6578616d706c652f6f746c702f76312f6d6574726963730a20202020202020202020202020202020686561646572733a0a2020202020202020202020202020202020202d206e616d653a20417574686f72697a6174696f6e0a202020202020202020202020202020202020202076616c75653a2042656172657220247b656e763a4d595249415243485f454e524f4c4c4d454e545f544f4b454e7d0a2020202020202020202020202020202070726f746f636f6c3a20687474702f70726f746f6275660a2020202020202020202020202020202074696d656f75743a20333030300a202020202020202020202020696e74657276616c3a20353030300a20202020202020202020202074696d656f75743a20333030300a', 'edge', 'sampled', 'c4d38bfe6d48bf408d32103424f75af115304b3655dda056a9a31e2c5317e1b5', '["sampled"]', '2027-01-10 00:44:25.776072+00', '2027-01-10 00:44:25.776072+00', 'exporter/otlp_grpc processor/batch processor/probabilistic_sampler receiver/otlp', '{"${env:MYRIARCH_ENROLLMENT_TOKEN}"}', '{}', '[]');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components, host_references, masks, steps) VALUES ('c49643628a15c8051ca8f868827454c185f702dacec5339d31c1368fcd4fcc1e', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2031730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2038300a202020207370696b655f6c696d69745f70657263656e746167653a2032300a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a202767617465776179732d3120696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'gateways', 'base', 'c4d38bfe6d48bf408d32103424f75af115304b3655dda056a9a31e2c5317e1b5', '["base"]', '2027-01-10 00:44:26.21196+00', '2027-01-10 00:44:26.21196+00', 'exporter/otlp_grpc processor/batch processor/memory_limiter processor/resource receiver/otlp', '{}', '{}', '[]');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components, host_references, masks, steps) VALUES ('b4dd31db8474ff57944a74bc5bb5f088736eb9e0d7369e5dfc3c41fdd3215918', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2031730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2038300a202020207370696b655f6c696d69745f70657263656e746167653a2032300a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a202767617465776179732d3220696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'gateways', 'base', 'c4d38bfe6d48bf408d32103424f75af115304b3655dda056a9a31e2c5317e1b5', '["base"]', '2027-01-10 00:44:26.300643+00', '2027-01-10 00:44:26.300643+00', 'exporter/otlp_grpc processor/batch processor/memory_limiter processor/resource receiver/otlp', '{}', '{}', '[]');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components, host_references, masks, steps) VALUES ('6d5d6308c650d4b7548f72551ee184b834499b4e76156b460a4ca3d7d1d90912', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2031730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2038300a202020207370696b655f6c696d69745f70657263656e746167653a2032300a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a202767617465776179732d3320696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'gateways', 'base', 'c4d38bfe6d48bf408d32103424f75af115304b3655dda056a9a31e2c5317e1b5', '["base"]', '2027-01-10 00:44:26.405138+00', '2027-01-10 00:44:26.405138+00', 'exporter/otlp_grpc processor/batch processor/memory_limiter processor/resource receiver/otlp', '{}', '{}', '[]');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components, host_references, masks, steps) VALUES ('748ca6b6fa732d9c76471d12e685960b62d10d0253da2aabdaec393972789435', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2031730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2034300a202020207370696b655f6c696d69745f70657263656e746167653a2031300a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a20276b696f736b732d3120696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'kiosks', 'base', 'c4d38bfe6d48bf408d32103424f75af115304b3655dda056a9a31e2c5317e1b5', '["base"]', '2027-01-10 00:44:26.527623+00', '2027-01-10 00:44:26.527623+00', 'exporter/otlp_grpc processor/batch processor/memory_limiter processor/resource receiver/otlp', '{}', '{}', '[]');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components, host_references, masks, steps) VALUES ('f45d07b9afc58e4d6902f8aca4c910df66cbd4d6b685e3c6f2f958355106445e', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2031730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2034300a202020207370696b655f6c696d69745f70657263656e746167653a2031300a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a20276b696f736b732d3220696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'kiosks', 'base', 'c4d38bfe6d48bf408d32103424f75af115304b3655dda056a9a31e2c5317e1b5', '["base"]', '2027-01-10 00:44:26.642732+00', '2027-01-10 00:44:26.642732+00', 'exporter/otlp_grpc processor/batch processor/memory_limiter processor/resource receiver/otlp', '{}', '{}', '[]');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components, host_references, masks, steps) VALUES ('0475640c39986241b33ac3b24c0826cb84589ffcda06905c0930d9178543cdae', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2031730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2034300a202020207370696b655f6c696d69745f70657263656e746167653a2031300a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a20276b696f736b732d3320696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'kiosks', 'base', 'c4d38bfe6d48bf408d32103424f75af115304b3655dda056a9a31e2c5317e1b5', '["base"]', '2027-01-10 00:44:26.769606+00', '2027-01-10 00:44:26.769606+00', 'exporter/otlp_grpc processor/batch processor/memory_limiter processor/resource receiver/otlp', '{}', '{}', '[]');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components, host_references, masks, steps) VALUES ('cd81555694c1a1a1b98dea3f93266a58f9198b5863e2b4a11b2c8ac5d00c1862', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2031730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2035300a202020207370696b655f6c696d69745f70657263656e746167653a2031320a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a202773746f7265732d3120696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'stores', 'base', 'c4d38bfe6d48bf408d32103424f75af115304b3655dda056a9a31e2c5317e1b5', '["base"]', '2027-01-10 00:44:26.879043+00', '2027-01-10 00:44:26.879043+00', 'exporter/otlp_grpc processor/batch processor/memory_limiter processor/resource receiver/otlp', '{}', '{}', '[]');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components, host_references, masks, steps) VALUES ('239a6385f466c2e9d559b6b7377ae00f886373f30a0cd178edd2a0d7ae6af2c0', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2031730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2035300a202020207370696b655f6c696d69745f70657263656e746167653a2031320a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a202773746f7265732d3320696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'stores', 'base', 'c4d38bfe6d48bf408d32103424f75af115304b3655dda056a9a31e2c5317e1b5', '["base"]', '2027-01-10 00:44:27.134422+00', '2027-01-10 00:44:27.134422+00', 'exporter/otlp_grpc processor/batch processor/memory_limiter processor/resource receiver/otlp', '{}', '{}', '[]');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components, host_references, masks, steps) VALUES ('202bffe6dd507cecd670fe80b66d3cb4fb15005c7a2d4d0d895bd0b028c99da9', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2031730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2035300a202020207370696b655f6c696d69745f70657263656e746167653a2031320a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a202773746f7265732d3220696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'stores', 'base', 'c4d38bfe6d48bf408d32103424f75af115304b3655dda056a9a31e2c5317e1b5', '["base"]', '2027-01-10 00:44:26.986981+00', '2027-01-10 00:44:26.986981+00', 'exporter/otlp_grpc processor/batch processor/memory_limiter processor/resource receiver/otlp', '{}', '{}', '[]');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components, host_references, masks, steps) VALUES ('bb00482f4453d6801059dde62def9064966f9819940c79b3325fbf7a6a0420c9', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2032730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2035300a202020207370696b655f6c696d69745f70657263656e746167653a2031320a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a202773746f7265732d3120696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'stores', 'base', 'd09503278c0640ee51c6bc649ac4f6b3b81dddaf70def0cdd6e758585b04ac9c', '["base"]', '2027-01-10 00:44:27.728132+00', '2027-01-10 00:44:27.728132+00', 'exporter/otlp_grpc processor/batch processor/memory_limiter processor/resource receiver/otlp', '{}', '{}', '[]');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components, host_references, masks, steps) VALUES ('09eb3d6940dff5f52f79951def0c24559ed0cf957b4ccbd2c81072f9a46aaa2a', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2032730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2035300a202020207370696b655f6c696d69745f70657263656e746167653a2031320a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a202773746f7265732d3220696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'stores', 'base', 'd09503278c0640ee51c6bc649ac4f6b3b81dddaf70def0cdd6e758585b04ac9c', '["base"]', '2027-01-10 00:44:27.728132+00', '2027-01-10 00:44:27.728132+00', 'exporter/otlp_grpc processor/batch processor/memory_limiter processor/resource receiver/otlp', '{}', '{}', '[]');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components, host_references, masks, steps) VALUES ('05e5857947c939ec6964669d0f7c365314d738bfef1f4b308593c6a1c7a214ba', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2032730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2035300a202020207370696b655f6c696d69745f70657263656e746167653a2031320a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a202773746f7265732d3320696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'stores', 'base', 'd09503278c0640ee51c6bc649ac4f6b3b81dddaf70def0cdd6e758585b04ac9c', '["base"]', '2027-01-10 00:44:27.728132+00', '2027-01-10 00:44:27.728132+00', 'exporter/otlp_grpc processor/batch processor/memory_limiter processor/resource receiver/otlp', '{}', '{}', '[]');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components, host_references, masks, steps) VALUES ('501dd8f629124dd09873543fc73eb340c9071e92c935d78d781305a4ae16e7bb', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2031730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2032300a202020207370696b655f6c696d69745f70657263656e746167653a20350a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a20276b696f736b732d3120696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'kiosks', 'base', 'ef4d00702266322165b851ffd18a8b8b4003ab89ce47c5b6487f7c1e75910cbb', '["base"]', '2027-01-10 00:44:38.004091+00', '2027-01-10 00:44:38.004091+00', 'exporter/otlp_grpc processor/batch processor/memory_limiter processor/resource receiver/otlp', '{}', '{}', '[]');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components, host_references, masks, steps) VALUES ('5308294fe4b9ecfa7d8cea718012a126f30c9f9c7aa511a68ba1589b5d2e9664', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2031730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2032300a202020207370696b655f6c696d69745f70657263656e746167653a20350a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a20276b696f736b732d3220696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'kiosks', 'base', 'ef4d00702266322165b851ffd18a8b8b4003ab89ce47c5b6487f7c1e75910cbb', '["base"]', '2027-01-10 00:44:38.004091+00', '2027-01-10 00:44:38.004091+00', 'exporter/otlp_grpc processor/batch processor/memory_limiter processor/resource receiver/otlp', '{}', '{}', '[]');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components, host_references, masks, steps) VALUES ('b0d686b3b45e78a36aca3f9ea9f5ff912aa20669f537c9a0fcbb0c37987b9a96', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2031730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2032300a202020207370696b655f6c696d69745f70657263656e746167653a20350a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a20276272616e636865732d3120696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'branches', 'base', 'ef4d00702266322165b851ffd18a8b8b4003ab89ce47c5b6487f7c1e75910cbb', '["base"]', '2027-01-10 00:44:38.004091+00', '2027-01-10 00:44:38.004091+00', 'exporter/otlp_grpc processor/batch processor/memory_limiter processor/resource receiver/otlp', '{}', '{}', '[]');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components, host_references, masks, steps) VALUES ('c17e691e41b962ec34b972dd12a18fddf803105e7ee38da6c051c0cd4428acb4', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2031730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2032300a202020207370696b655f6c696d69745f70657263656e746167653a20350a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a20276b696f736b732d3320696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'kiosks', 'base', 'ef4d00702266322165b851ffd18a8b8b4003ab89ce47c5b6487f7c1e75910cbb', '["base"]', '2027-01-10 00:44:38.004091+00', '2027-01-10 00:44:38.004091+00', 'exporter/otlp_grpc processor/batch processor/memory_limiter processor/resource receiver/otlp', '{}', '{}', '[]');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components, host_references, masks, steps) VALUES ('8d642321c0b6d0ee46996820e43685f8d9f437c974d7845250100d631cbe54bf', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2031730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2032300a202020207370696b655f6c696d69745f70657263656e746167653a20350a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a20276272616e636865732d3320696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'branches', 'base', 'ef4d00702266322165b851ffd18a8b8b4003ab89ce47c5b6487f7c1e75910cbb', '["base"]', '2027-01-10 00:44:38.004091+00', '2027-01-10 00:44:38.004091+00', 'exporter/otlp_grpc processor/batch processor/memory_limiter processor/resource receiver/otlp', '{}', '{}', '[]');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components, host_references, masks, steps) VALUES ('02359c231120ca4a925fe18de94502360ba3d62099fe105fb22d3d298d86b04f', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2031730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2032300a202020207370696b655f6c696d69745f70657263656e746167653a20350a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a20276272616e636865732d3220696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'branches', 'base', 'ef4d00702266322165b851ffd18a8b8b4003ab89ce47c5b6487f7c1e75910cbb', '["base"]', '2027-01-10 00:44:38.004091+00', '2027-01-10 00:44:38.004091+00', 'exporter/otlp_grpc processor/batch processor/memory_limiter processor/resource receiver/otlp', '{}', '{}', '[]');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components, host_references, masks, steps) VALUES ('6896ca3ba915ef7c9321ca01c5e361b1dcf990580a55b6f182a0b7fe3e51e159', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2033730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2038300a202020207370696b655f6c696d69745f70657263656e746167653a2032300a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a202767617465776179732d3320696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'gateways', 'base', 'b42cab2b6d0e03934c5136353842becb3ebba4195b3e4ba580cc4c3387e94939', '["base"]', '2027-01-10 00:45:17.530839+00', '2027-01-10 00:45:17.530839+00', 'exporter/otlp_grpc processor/batch processor/memory_limiter processor/resource receiver/otlp', '{}', '{}', '[]');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components, host_references, masks, steps) VALUES ('4630616b21fcdb7fb13d4f8c73c6eb8f62cc6f3d0854449da154634815a9c097', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2033730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2038300a202020207370696b655f6c696d69745f70657263656e746167653a2032300a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a202767617465776179732d3220696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'gateways', 'base', 'b42cab2b6d0e03934c5136353842becb3ebba4195b3e4ba580cc4c3387e94939', '["base"]', '2027-01-10 00:45:17.530839+00', '2027-01-10 00:45:17.530839+00', 'exporter/otlp_grpc processor/batch processor/memory_limiter processor/resource receiver/otlp', '{}', '{}', '[]');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components, host_references, masks, steps) VALUES ('f0256bef30fe41f140b495661a0b64e056c2e373dab9e498bbf98899f9adfac4', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2033730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2038300a202020207370696b655f6c696d69745f70657263656e746167653a2032300a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a202767617465776179732d3120696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'gateways', 'base', 'b42cab2b6d0e03934c5136353842becb3ebba4195b3e4ba580cc4c3387e94939', '["base"]', '2027-01-10 00:45:17.530839+00', '2027-01-10 00:45:17.530839+00', 'exporter/otlp_grpc processor/batch processor/memory_limiter processor/resource receiver/otlp', '{}', '{}', '[]');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components, host_references, masks, steps) VALUES ('44756e60723f10be5cf1391075adadb4ea016e407d43876bce4031f08301e197', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2031730a202070726f626162696c69737469635f73616d706c65723a0a2020202073616d706c696e675f70657263656e746167653a20350a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d2070726f626162696c69737469635f73616d706c65720a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a202074656c656d657472793a0a202020206c6f67733a0a20202020202070726f636573736f72733a0a20202020202020202d2062617463683a0a2020202020202020202020206578706f72745f74696d656f75743a20323030300a2020202020202020202020206578706f727465723a0a20202020202020202020202020206f746c703a0a2020202020202020202020202020202063657274696669636174653a20247b656e763a4d595249415243485f43415f46494c453a2d6e756c6c7d0a20202020202020202020202020202020636f6d7072657373696f6e3a20677a69700a20202020202020202020202020202020656e64706f696e743a2068747470733a2f2f6d797269617263682e6578616d706c652f6f746c702f76312f6c6f67730a20202020202020202020202020202020686561646572733a0a2020202020202020202020202020202020202d206e616d653a20417574686f72697a6174696f6e0a202020202020202020202020202020202020202076616c75653a2042656172657220247b656e763a4d595249415243485f454e524f4c4c4d454e545f544f4b454e7d0a2020202020202020202020202020202070726f746f636f6c3a20687474702f70726f746f6275660a2020202020202020202020202020202074696d656f75743a20323030300a2020202020202020202020206d61785f6578706f72745f62617463685f73697a653a203235360a2020202020202020202020206d61785f71756575655f73697a653a203235360a2020202020202020202020207363686564756c655f64656c61793a20353030300a202020206d6574726963733a0a202020202020726561646572733a0a20202020202020202d2070756c6c3a0a2020202020202020202020206578706f727465723a0a202020202020202020202020202070726f6d6574686575733a0a20202020202020202020202020202020686f73743a206c6f63616c686f73740a20202020202020202020202020202020706f72743a20383838380a20202020202020202020202020202020776974686f75745f73636f70655f696e666f3a20747275650a20202020202020202020202020202020776974686f75745f747970655f7375666669783a20747275650a20202020202020202020202020202020776974686f75745f756e6974733a20747275650a20202020202020202d20706572696f6469633a0a2020202020202020202020206578706f727465723a0a20202020202020202020202020206f746c703a0a2020202020202020202020202020202063657274696669636174653a20247b656e763a4d595249415243485f43415f46494c453a2d6e756c6c7d0a20202020202020202020202020202020636f6d7072657373696f6e3a20677a69700a20202020202020202020202020202020656e64706f696e743a2068747470733a2f2f6d797269617263682e6578616d706c652f6f746c702f76312f6d6574726963730a20202020202020202020202020202020686561646572733a0a2020202020202020202020202020202020202d206e616d653a20417574686f72697a6174696f6e0a202020202020202020202020202020202020202076616c75653a2042656172657220247b656e763a4d595249415243485f454e524f4c4c4d454e545f544f4b454e7d0a2020202020202020202020202020202070726f746f636f6c3a20687474702f70726f746f6275660a2020202020202020202020202020202074696d656f75743a20333030300a202020202020202020202020696e74657276616c3a20353030300a20202020202020202020202074696d656f75743a20333030300a', 'edge', 'sampled', 'f2f907b541c56d6203e1e3446e7cee55d8c99e31fbaa133d54c82e2d359e614b', '["sampled"]', '2027-01-10 00:44:56.316401+00', '2027-01-10 00:44:56.316401+00', 'exporter/otlp_grpc processor/batch processor/probabilistic_sampler receiver/otlp', '{"${env:MYRIARCH_ENROLLMENT_TOKEN}"}', '{}', '[]');

INSERT INTO public.restore_state (installation, reviewed_at, ticks, ticked_at, server_hosts, timeline, row_identity, held_at, evidence) VALUES ('06ae8549-c1e4-4e23-b51e-c4f251efecd5', '1970-01-01 00:00:00+00', 7, '2027-01-10 00:45:20.111995+00', '127.0.0.1', 1, '18278/1502', NULL, NULL);

INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('05e5857947c939ec6964669d0f7c365314d738bfef1f4b308593c6a1c7a214ba', '01a2fd0d-c61b-7220-9253-7448522e2635');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('09eb3d6940dff5f52f79951def0c24559ed0cf957b4ccbd2c81072f9a46aaa2a', '01a2fd0d-c61b-7220-9253-7448522e2635');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('202bffe6dd507cecd670fe80b66d3cb4fb15005c7a2d4d0d895bd0b028c99da9', '01a2fd0d-c61b-7220-9253-7448522e2635');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('239a6385f466c2e9d559b6b7377ae00f886373f30a0cd178edd2a0d7ae6af2c0', '01a2fd0d-c61b-7220-9253-7448522e2635');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('bb00482f4453d6801059dde62def9064966f9819940c79b3325fbf7a6a0420c9', '01a2fd0d-c61b-7220-9253-7448522e2635');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('cd81555694c1a1a1b98dea3f93266a58f9198b5863e2b4a11b2c8ac5d00c1862', '01a2fd0d-c61b-7220-9253-7448522e2635');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('02359c231120ca4a925fe18de94502360ba3d62099fe105fb22d3d298d86b04f', '01a2fd0d-ed7c-7af0-a12e-9b2e171db782');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('49caac899aeb8813b2621333c3adbe1ce265b2b85add4d7bc423992beb5fecdd', '01a2fd0d-ed7c-7af0-a12e-9b2e171db782');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('8d642321c0b6d0ee46996820e43685f8d9f437c974d7845250100d631cbe54bf', '01a2fd0d-ed7c-7af0-a12e-9b2e171db782');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('b0d686b3b45e78a36aca3f9ea9f5ff912aa20669f537c9a0fcbb0c37987b9a96', '01a2fd0d-ed7c-7af0-a12e-9b2e171db782');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('c2dec7c94d3bea600060d9c1321d344a91010cb0da0417a432551f56c415c538', '01a2fd0d-ed7c-7af0-a12e-9b2e171db782');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('ea21931372624a0706e780cfaa300a03383a77f02b295b4a5190ebe4b2047453', '01a2fd0d-ed7c-7af0-a12e-9b2e171db782');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('0475640c39986241b33ac3b24c0826cb84589ffcda06905c0930d9178543cdae', '01a2fd0d-edca-7fff-90ed-21514dce3325');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('501dd8f629124dd09873543fc73eb340c9071e92c935d78d781305a4ae16e7bb', '01a2fd0d-edca-7fff-90ed-21514dce3325');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('5308294fe4b9ecfa7d8cea718012a126f30c9f9c7aa511a68ba1589b5d2e9664', '01a2fd0d-edca-7fff-90ed-21514dce3325');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('748ca6b6fa732d9c76471d12e685960b62d10d0253da2aabdaec393972789435', '01a2fd0d-edca-7fff-90ed-21514dce3325');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('c17e691e41b962ec34b972dd12a18fddf803105e7ee38da6c051c0cd4428acb4', '01a2fd0d-edca-7fff-90ed-21514dce3325');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('f45d07b9afc58e4d6902f8aca4c910df66cbd4d6b685e3c6f2f958355106445e', '01a2fd0d-edca-7fff-90ed-21514dce3325');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('0475640c39986241b33ac3b24c0826cb84589ffcda06905c0930d9178543cdae', '01a2fd0e-0d22-71cb-a97b-25955e1e8428');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('501dd8f629124dd09873543fc73eb340c9071e92c935d78d781305a4ae16e7bb', '01a2fd0e-0d22-71cb-a97b-25955e1e8428');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('5308294fe4b9ecfa7d8cea718012a126f30c9f9c7aa511a68ba1589b5d2e9664', '01a2fd0e-0d22-71cb-a97b-25955e1e8428');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('748ca6b6fa732d9c76471d12e685960b62d10d0253da2aabdaec393972789435', '01a2fd0e-0d22-71cb-a97b-25955e1e8428');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('c17e691e41b962ec34b972dd12a18fddf803105e7ee38da6c051c0cd4428acb4', '01a2fd0e-0d22-71cb-a97b-25955e1e8428');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('f45d07b9afc58e4d6902f8aca4c910df66cbd4d6b685e3c6f2f958355106445e', '01a2fd0e-0d22-71cb-a97b-25955e1e8428');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('02359c231120ca4a925fe18de94502360ba3d62099fe105fb22d3d298d86b04f', '01a2fd0e-1e91-78e6-b0d7-9db3ed4ef520');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('49caac899aeb8813b2621333c3adbe1ce265b2b85add4d7bc423992beb5fecdd', '01a2fd0e-1e91-78e6-b0d7-9db3ed4ef520');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('8d642321c0b6d0ee46996820e43685f8d9f437c974d7845250100d631cbe54bf', '01a2fd0e-1e91-78e6-b0d7-9db3ed4ef520');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('b0d686b3b45e78a36aca3f9ea9f5ff912aa20669f537c9a0fcbb0c37987b9a96', '01a2fd0e-1e91-78e6-b0d7-9db3ed4ef520');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('c2dec7c94d3bea600060d9c1321d344a91010cb0da0417a432551f56c415c538', '01a2fd0e-1e91-78e6-b0d7-9db3ed4ef520');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('ea21931372624a0706e780cfaa300a03383a77f02b295b4a5190ebe4b2047453', '01a2fd0e-1e91-78e6-b0d7-9db3ed4ef520');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('44756e60723f10be5cf1391075adadb4ea016e407d43876bce4031f08301e197', '01a2fd0e-3518-78da-8be3-febe52bdfd3b');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('4859396878bc4d5ca2467257fd84736da78a737fbddbfc76b92b3c3e131dbb1c', '01a2fd0e-3518-78da-8be3-febe52bdfd3b');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('4630616b21fcdb7fb13d4f8c73c6eb8f62cc6f3d0854449da154634815a9c097', '01a2fd0e-87b4-77ce-a95f-7fc288b821dd');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('6896ca3ba915ef7c9321ca01c5e361b1dcf990580a55b6f182a0b7fe3e51e159', '01a2fd0e-87b4-77ce-a95f-7fc288b821dd');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('6d5d6308c650d4b7548f72551ee184b834499b4e76156b460a4ca3d7d1d90912', '01a2fd0e-87b4-77ce-a95f-7fc288b821dd');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('b4dd31db8474ff57944a74bc5bb5f088736eb9e0d7369e5dfc3c41fdd3215918', '01a2fd0e-87b4-77ce-a95f-7fc288b821dd');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('c49643628a15c8051ca8f868827454c185f702dacec5339d31c1368fcd4fcc1e', '01a2fd0e-87b4-77ce-a95f-7fc288b821dd');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('f0256bef30fe41f140b495661a0b64e056c2e373dab9e498bbf98899f9adfac4', '01a2fd0e-87b4-77ce-a95f-7fc288b821dd');

INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd0d-c61b-7220-9253-7448522e2635', 0, 'pending', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd0d-c61b-7220-9253-7448522e2635', 0, 'in_progress', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd0d-c61b-7220-9253-7448522e2635', 0, 'succeeded', 1, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd0d-c61b-7220-9253-7448522e2635', 0, 'verifying', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd0d-c61b-7220-9253-7448522e2635', 1, 'pending', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd0d-c61b-7220-9253-7448522e2635', 1, 'in_progress', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd0d-c61b-7220-9253-7448522e2635', 1, 'succeeded', 1, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd0d-c61b-7220-9253-7448522e2635', 1, 'verifying', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd0d-c61b-7220-9253-7448522e2635', 2, 'pending', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd0d-c61b-7220-9253-7448522e2635', 2, 'in_progress', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd0d-c61b-7220-9253-7448522e2635', 2, 'succeeded', 1, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd0d-c61b-7220-9253-7448522e2635', 2, 'verifying', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd0d-ed7c-7af0-a12e-9b2e171db782', 0, 'pending', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd0d-edca-7fff-90ed-21514dce3325', 0, 'pending', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd0d-ed7c-7af0-a12e-9b2e171db782', 0, 'in_progress', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd0d-edca-7fff-90ed-21514dce3325', 0, 'in_progress', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd0d-ed7c-7af0-a12e-9b2e171db782', 0, 'succeeded', 1, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd0d-ed7c-7af0-a12e-9b2e171db782', 0, 'verifying', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd0d-ed7c-7af0-a12e-9b2e171db782', 1, 'pending', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd0d-edca-7fff-90ed-21514dce3325', 0, 'succeeded', 1, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd0d-edca-7fff-90ed-21514dce3325', 0, 'verifying', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd0d-edca-7fff-90ed-21514dce3325', 1, 'pending', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd0d-ed7c-7af0-a12e-9b2e171db782', 1, 'in_progress', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd0d-edca-7fff-90ed-21514dce3325', 1, 'in_progress', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd0d-ed7c-7af0-a12e-9b2e171db782', 1, 'succeeded', 1, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd0d-ed7c-7af0-a12e-9b2e171db782', 1, 'verifying', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd0d-edca-7fff-90ed-21514dce3325', 1, 'succeeded', 1, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd0d-edca-7fff-90ed-21514dce3325', 1, 'verifying', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd0d-edca-7fff-90ed-21514dce3325', 2, 'pending', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd0d-edca-7fff-90ed-21514dce3325', 2, 'in_progress', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd0d-edca-7fff-90ed-21514dce3325', 2, 'succeeded', 1, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd0d-edca-7fff-90ed-21514dce3325', 2, 'verifying', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd0e-0d22-71cb-a97b-25955e1e8428', 0, 'pending', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd0d-ed7c-7af0-a12e-9b2e171db782', 2, 'pending', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd0e-0d22-71cb-a97b-25955e1e8428', 0, 'in_progress', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd0d-ed7c-7af0-a12e-9b2e171db782', 2, 'in_progress', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd0e-0d22-71cb-a97b-25955e1e8428', 0, 'succeeded', 1, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd0e-0d22-71cb-a97b-25955e1e8428', 0, 'verifying', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd0e-0d22-71cb-a97b-25955e1e8428', 1, 'pending', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd0d-ed7c-7af0-a12e-9b2e171db782', 2, 'succeeded', 1, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd0d-ed7c-7af0-a12e-9b2e171db782', 2, 'verifying', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd0e-0d22-71cb-a97b-25955e1e8428', 1, 'in_progress', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd0e-1e91-78e6-b0d7-9db3ed4ef520', 2, 'pending', 1, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd0e-0d22-71cb-a97b-25955e1e8428', 1, 'succeeded', 1, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd0e-0d22-71cb-a97b-25955e1e8428', 1, 'verifying', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd0e-1e91-78e6-b0d7-9db3ed4ef520', 0, 'pending', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd0e-0d22-71cb-a97b-25955e1e8428', 2, 'pending', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd0e-1e91-78e6-b0d7-9db3ed4ef520', 0, 'in_progress', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd0e-0d22-71cb-a97b-25955e1e8428', 2, 'in_progress', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd0e-1e91-78e6-b0d7-9db3ed4ef520', 0, 'succeeded', 1, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd0e-1e91-78e6-b0d7-9db3ed4ef520', 0, 'verifying', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd0e-1e91-78e6-b0d7-9db3ed4ef520', 1, 'pending', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd0e-0d22-71cb-a97b-25955e1e8428', 2, 'succeeded', 1, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd0e-0d22-71cb-a97b-25955e1e8428', 2, 'verifying', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd0e-1e91-78e6-b0d7-9db3ed4ef520', 1, 'in_progress', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd0e-1e91-78e6-b0d7-9db3ed4ef520', 1, 'succeeded', 1, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd0e-1e91-78e6-b0d7-9db3ed4ef520', 1, 'verifying', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd0e-3518-78da-8be3-febe52bdfd3b', 1, 'pending', 1, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd0e-3518-78da-8be3-febe52bdfd3b', 2, 'pending', 1, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd0e-3518-78da-8be3-febe52bdfd3b', 0, 'pending', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd0e-3518-78da-8be3-febe52bdfd3b', 0, 'in_progress', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd0e-3518-78da-8be3-febe52bdfd3b', 0, 'verifying', 1, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd0e-87b4-77ce-a95f-7fc288b821dd', 2, 'pending', 1, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd0e-87b4-77ce-a95f-7fc288b821dd', 0, 'pending', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd0e-87b4-77ce-a95f-7fc288b821dd', 0, 'in_progress', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd0e-87b4-77ce-a95f-7fc288b821dd', 0, 'succeeded', 1, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd0e-87b4-77ce-a95f-7fc288b821dd', 0, 'verifying', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd0e-87b4-77ce-a95f-7fc288b821dd', 1, 'in_progress', 1, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2fd0e-87b4-77ce-a95f-7fc288b821dd', 1, 'pending', 0, 0);

INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (1, '01a2fd0d-c61b-7220-9253-7448522e2635', '2027-01-10 00:44:28.255172+00', 'created', 'info', NULL, NULL, 'gitops', 'created for 3 agents', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (2, '01a2fd0d-c61b-7220-9253-7448522e2635', '2027-01-10 00:44:28.409336+00', 'started', 'info', NULL, NULL, 'system', 'rollout started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (3, '01a2fd0d-c61b-7220-9253-7448522e2635', '2027-01-10 00:44:28.409336+00', 'wave_started', 'info', 0, NULL, 'system', 'wave 1 ("canary") started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (4, '01a2fd0d-c61b-7220-9253-7448522e2635', '2027-01-10 00:44:30.922028+00', 'wave_completed', 'info', 0, NULL, 'system', 'wave 1 ("canary") finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (5, '01a2fd0d-c61b-7220-9253-7448522e2635', '2027-01-10 00:44:30.922028+00', 'wave_started', 'info', 1, NULL, 'system', 'wave 2 ("more") started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (6, '01a2fd0d-c61b-7220-9253-7448522e2635', '2027-01-10 00:44:33.089945+00', 'wave_completed', 'info', 1, NULL, 'system', 'wave 2 ("more") finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (7, '01a2fd0d-c61b-7220-9253-7448522e2635', '2027-01-10 00:44:33.089945+00', 'waiting_approval', 'info', NULL, NULL, 'system', 'wave 3 ("rest") is awaiting approval', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (8, '01a2fd0d-c61b-7220-9253-7448522e2635', '2027-01-10 00:44:33.711614+00', 'approved', 'info', NULL, NULL, 'token:01a2fd0d-a578-7ece-a171-acef719131ba', 'wave 3 ("rest") was approved', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (9, '01a2fd0d-c61b-7220-9253-7448522e2635', '2027-01-10 00:44:36.266766+00', 'wave_completed', 'info', 2, NULL, 'system', 'wave 3 ("rest") finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (10, '01a2fd0d-c61b-7220-9253-7448522e2635', '2027-01-10 00:44:36.266766+00', 'completed', 'info', NULL, NULL, 'system', 'all waves finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (11, '01a2fd0d-ed7c-7af0-a12e-9b2e171db782', '2027-01-10 00:44:38.169302+00', 'created', 'info', NULL, NULL, 'gitops', 'created for 3 agents', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (12, '01a2fd0d-edca-7fff-90ed-21514dce3325', '2027-01-10 00:44:38.228802+00', 'created', 'info', NULL, NULL, 'gitops', 'created for 3 agents', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (13, '01a2fd0d-ed7c-7af0-a12e-9b2e171db782', '2027-01-10 00:44:38.273995+00', 'started', 'info', NULL, NULL, 'system', 'rollout started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (14, '01a2fd0d-ed7c-7af0-a12e-9b2e171db782', '2027-01-10 00:44:38.273995+00', 'wave_started', 'info', 0, NULL, 'system', 'wave 1 ("canary") started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (15, '01a2fd0d-edca-7fff-90ed-21514dce3325', '2027-01-10 00:44:38.317203+00', 'started', 'info', NULL, NULL, 'system', 'rollout started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (16, '01a2fd0d-edca-7fff-90ed-21514dce3325', '2027-01-10 00:44:38.317203+00', 'wave_started', 'info', 0, NULL, 'system', 'wave 1 ("canary") started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (17, '01a2fd0d-ed7c-7af0-a12e-9b2e171db782', '2027-01-10 00:44:40.516331+00', 'wave_completed', 'info', 0, NULL, 'system', 'wave 1 ("canary") finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (18, '01a2fd0d-ed7c-7af0-a12e-9b2e171db782', '2027-01-10 00:44:40.516331+00', 'wave_started', 'info', 1, NULL, 'system', 'wave 2 ("more") started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (19, '01a2fd0d-edca-7fff-90ed-21514dce3325', '2027-01-10 00:44:40.58975+00', 'wave_completed', 'info', 0, NULL, 'system', 'wave 1 ("canary") finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (20, '01a2fd0d-edca-7fff-90ed-21514dce3325', '2027-01-10 00:44:40.58975+00', 'wave_started', 'info', 1, NULL, 'system', 'wave 2 ("more") started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (21, '01a2fd0d-ed7c-7af0-a12e-9b2e171db782', '2027-01-10 00:44:42.683642+00', 'wave_completed', 'info', 1, NULL, 'system', 'wave 2 ("more") finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (22, '01a2fd0d-ed7c-7af0-a12e-9b2e171db782', '2027-01-10 00:44:42.683642+00', 'waiting_approval', 'info', NULL, NULL, 'system', 'wave 3 ("rest") is awaiting approval', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (23, '01a2fd0d-edca-7fff-90ed-21514dce3325', '2027-01-10 00:44:42.717606+00', 'wave_completed', 'info', 1, NULL, 'system', 'wave 2 ("more") finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (24, '01a2fd0d-edca-7fff-90ed-21514dce3325', '2027-01-10 00:44:42.717606+00', 'waiting_approval', 'info', NULL, NULL, 'system', 'wave 3 ("rest") is awaiting approval', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (25, '01a2fd0d-edca-7fff-90ed-21514dce3325', '2027-01-10 00:44:43.265822+00', 'approved', 'info', NULL, NULL, 'token:01a2fd0d-a578-7ece-a171-acef719131ba', 'wave 3 ("rest") was approved', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (26, '01a2fd0d-edca-7fff-90ed-21514dce3325', '2027-01-10 00:44:45.901644+00', 'wave_completed', 'info', 2, NULL, 'system', 'wave 3 ("rest") finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (27, '01a2fd0d-edca-7fff-90ed-21514dce3325', '2027-01-10 00:44:45.901644+00', 'completed', 'info', NULL, NULL, 'system', 'all waves finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (28, '01a2fd0e-0d22-71cb-a97b-25955e1e8428', '2027-01-10 00:44:47.009525+00', 'created', 'info', NULL, NULL, 'token:01a2fd0d-a578-7ece-a171-acef719131ba', 'created for 3 agents', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (29, '01a2fd0e-0d22-71cb-a97b-25955e1e8428', '2027-01-10 00:44:47.053595+00', 'started', 'info', NULL, NULL, 'system', 'rollout started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (30, '01a2fd0e-0d22-71cb-a97b-25955e1e8428', '2027-01-10 00:44:47.053595+00', 'wave_started', 'info', 0, NULL, 'system', 'wave 1 ("canary") started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (31, '01a2fd0d-ed7c-7af0-a12e-9b2e171db782', '2027-01-10 00:44:47.363059+00', 'approved', 'info', NULL, NULL, 'token:01a2fd0d-a578-7ece-a171-acef719131ba', 'wave 3 ("rest") was approved', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (32, '01a2fd0e-0d22-71cb-a97b-25955e1e8428', '2027-01-10 00:44:49.294017+00', 'wave_completed', 'info', 0, NULL, 'system', 'wave 1 ("canary") finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (33, '01a2fd0e-0d22-71cb-a97b-25955e1e8428', '2027-01-10 00:44:49.294017+00', 'wave_started', 'info', 1, NULL, 'system', 'wave 2 ("more") started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (34, '01a2fd0d-ed7c-7af0-a12e-9b2e171db782', '2027-01-10 00:44:50.350975+00', 'wave_completed', 'info', 2, NULL, 'system', 'wave 3 ("rest") finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (35, '01a2fd0d-ed7c-7af0-a12e-9b2e171db782', '2027-01-10 00:44:50.350975+00', 'completed', 'info', NULL, NULL, 'system', 'all waves finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (36, '01a2fd0e-1e91-78e6-b0d7-9db3ed4ef520', '2027-01-10 00:44:51.431434+00', 'created', 'info', NULL, NULL, 'token:01a2fd0d-a578-7ece-a171-acef719131ba', 'created for 3 agents', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (37, '01a2fd0e-0d22-71cb-a97b-25955e1e8428', '2027-01-10 00:44:51.474334+00', 'wave_completed', 'info', 1, NULL, 'system', 'wave 2 ("more") finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (38, '01a2fd0e-0d22-71cb-a97b-25955e1e8428', '2027-01-10 00:44:51.474334+00', 'waiting_approval', 'info', NULL, NULL, 'system', 'wave 3 ("rest") is awaiting approval', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (39, '01a2fd0e-1e91-78e6-b0d7-9db3ed4ef520', '2027-01-10 00:44:51.487266+00', 'started', 'info', NULL, NULL, 'system', 'rollout started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (40, '01a2fd0e-1e91-78e6-b0d7-9db3ed4ef520', '2027-01-10 00:44:51.487266+00', 'wave_started', 'info', 0, NULL, 'system', 'wave 1 ("canary") started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (41, '01a2fd0e-0d22-71cb-a97b-25955e1e8428', '2027-01-10 00:44:51.599443+00', 'approved', 'info', NULL, NULL, 'token:01a2fd0d-a578-7ece-a171-acef719131ba', 'wave 3 ("rest") was approved', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (42, '01a2fd0e-1e91-78e6-b0d7-9db3ed4ef520', '2027-01-10 00:44:53.599632+00', 'wave_completed', 'info', 0, NULL, 'system', 'wave 1 ("canary") finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (43, '01a2fd0e-1e91-78e6-b0d7-9db3ed4ef520', '2027-01-10 00:44:53.599632+00', 'wave_started', 'info', 1, NULL, 'system', 'wave 2 ("more") started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (44, '01a2fd0e-0d22-71cb-a97b-25955e1e8428', '2027-01-10 00:44:54.645788+00', 'wave_completed', 'info', 2, NULL, 'system', 'wave 3 ("rest") finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (45, '01a2fd0e-0d22-71cb-a97b-25955e1e8428', '2027-01-10 00:44:54.645788+00', 'completed', 'info', NULL, NULL, 'system', 'all waves finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (46, '01a2fd0e-1e91-78e6-b0d7-9db3ed4ef520', '2027-01-10 00:44:55.699038+00', 'wave_completed', 'info', 1, NULL, 'system', 'wave 2 ("more") finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (47, '01a2fd0e-1e91-78e6-b0d7-9db3ed4ef520', '2027-01-10 00:44:55.699038+00', 'waiting_approval', 'info', NULL, NULL, 'system', 'wave 3 ("rest") is awaiting approval', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (48, '01a2fd0e-3518-78da-8be3-febe52bdfd3b', '2027-01-10 00:44:56.576947+00', 'created', 'info', NULL, NULL, 'gitops', 'created for 3 agents', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (49, '01a2fd0e-3518-78da-8be3-febe52bdfd3b', '2027-01-10 00:44:56.612191+00', 'started', 'info', NULL, NULL, 'system', 'rollout started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (50, '01a2fd0e-3518-78da-8be3-febe52bdfd3b', '2027-01-10 00:44:56.612191+00', 'wave_started', 'info', 0, NULL, 'system', 'wave 1 ("canary") started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (51, '01a2fd0e-3518-78da-8be3-febe52bdfd3b', '2027-01-10 00:45:16.114903+00', 'paused', 'error', NULL, NULL, 'system', 'in wave 1 ("canary"), otlp_grpc: logs fell by 95 %, from 100 to 4.96 a second, while its input went from 100 to 99.9 a second (on edge-2)', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (52, '01a2fd0e-87b4-77ce-a95f-7fc288b821dd', '2027-01-10 00:45:17.629698+00', 'created', 'info', NULL, NULL, 'gitops', 'created for 3 agents', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (53, '01a2fd0e-87b4-77ce-a95f-7fc288b821dd', '2027-01-10 00:45:17.660453+00', 'started', 'info', NULL, NULL, 'system', 'rollout started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (54, '01a2fd0e-87b4-77ce-a95f-7fc288b821dd', '2027-01-10 00:45:17.660453+00', 'wave_started', 'info', 0, NULL, 'system', 'wave 1 ("canary") started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (55, '01a2fd0e-87b4-77ce-a95f-7fc288b821dd', '2027-01-10 00:45:19.766375+00', 'wave_completed', 'info', 0, NULL, 'system', 'wave 1 ("canary") finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (56, '01a2fd0e-87b4-77ce-a95f-7fc288b821dd', '2027-01-10 00:45:19.766375+00', 'wave_started', 'info', 1, NULL, 'system', 'wave 2 ("more") started', '{}');

INSERT INTO public.rollout_flows (rollout_id, agent_id, before, attempt, outcome, result, baseline) VALUES ('01a2fd0e-3518-78da-8be3-febe52bdfd3b', '01a2fd0d-b6fc-7766-bf82-a20fe184e131', NULL, 1, 'lower_volume', '{"volumes": [{"after": 4.955, "before": 99.96, "signal": "logs", "exporter": ""}, {"after": 4.955, "before": 99.96, "signal": "logs", "exporter": "otlp_grpc"}], "findings": [{"text": "otlp_grpc: logs fell by 95 %, from 100 to 4.96 a second, while its input went from 100 to 99.9 a second", "hosts": ["edge-2"], "agents": 1, "finding": "lower_volume"}], "components": [{"id": "otlp_grpc", "kind": "exporter", "after": {"lost": 0.0, "items": 4.955, "queue": 0, "agents": 1}, "before": {"lost": 0.0, "items": 99.96, "queue": 0, "agents": 1}, "signal": "logs"}, {"id": "otlp", "kind": "receiver", "after": {"lost": 0.0, "items": 99.948, "queue": 0, "agents": 1}, "before": {"lost": 0.0, "items": 99.96, "queue": 0, "agents": 1}, "signal": "logs"}]}', '\x010100000000000100020000096f746c705f67727063000100046f746c700004000001a2fd0dbe36000001a2fd0dd290000001a2fd0de864000200000442c7f35900010142c7f3590000000000000000000001a2fd0dbe36000001a2fd0de864000001a2fd0dfe4b000200000442c7f12500010142c7f1250000000000000000000001a2fd0dbe36000001a2fd0dfe4b000001a2fd0e1201000200000442c80b8100010142c80b810000000000000000000001a2fd0dbe36000001a2fd0e1201000001a2fd0e269c000200000442c7bdf500010142c7bdf50000000000000000');

INSERT INTO public.rollout_news (rollout_id, agent_id, changed_in, collector_id) VALUES ('01a2fd0e-1e91-78e6-b0d7-9db3ed4ef520', '01a2fd0d-b6fc-78d1-9b6a-675d686b3985', '1332', NULL);
INSERT INTO public.rollout_news (rollout_id, agent_id, changed_in, collector_id) VALUES ('01a2fd0e-1e91-78e6-b0d7-9db3ed4ef520', '01a2fd0d-b6fc-706e-98d2-4d1db432945f', '1357', NULL);
INSERT INTO public.rollout_news (rollout_id, agent_id, changed_in, collector_id) VALUES ('01a2fd0e-87b4-77ce-a95f-7fc288b821dd', '01a2fd0d-b6fb-758c-af88-28db8382a83e', '1488', NULL);
INSERT INTO public.rollout_news (rollout_id, agent_id, changed_in, collector_id) VALUES ('01a2fd0e-1e91-78e6-b0d7-9db3ed4ef520', '01a2fd0d-b6fb-76cc-9e84-34f287ae6c09', '1504', NULL);
INSERT INTO public.rollout_news (rollout_id, agent_id, changed_in, collector_id) VALUES ('01a2fd0e-3518-78da-8be3-febe52bdfd3b', '01a2fd0d-b6fc-7347-a59f-854f1860832f', '1504', NULL);
INSERT INTO public.rollout_news (rollout_id, agent_id, changed_in, collector_id) VALUES ('01a2fd0e-3518-78da-8be3-febe52bdfd3b', '01a2fd0d-b6fc-7766-bf82-a20fe184e131', '1504', NULL);
INSERT INTO public.rollout_news (rollout_id, agent_id, changed_in, collector_id) VALUES ('01a2fd0e-3518-78da-8be3-febe52bdfd3b', '01a2fd0d-b6fc-75e1-8676-9c4a1426a6ca', '1504', NULL);
INSERT INTO public.rollout_news (rollout_id, agent_id, changed_in, collector_id) VALUES ('01a2fd0e-87b4-77ce-a95f-7fc288b821dd', '01a2fd0d-b6fb-74b8-af22-6e7f752ab990', '1504', NULL);
INSERT INTO public.rollout_news (rollout_id, agent_id, changed_in, collector_id) VALUES ('01a2fd0e-87b4-77ce-a95f-7fc288b821dd', '01a2fd0d-b6fb-7617-8044-7e63dfb1f20f', '1504', NULL);

INSERT INTO public.rollout_targets (rollout_id, agent_id, wave, host_name, from_ref, to_ref, status, reason, message, attempt, executor_ref, progress, observations, created_at, started_at, verified_at, finished_at, updated_at, errors_before) VALUES ('01a2fd0d-c61b-7220-9253-7448522e2635', '01a2fd0d-b66c-7510-b82b-f7f1636a9d39', 0, 'stores-1', 'cd81555694c1a1a1b98dea3f93266a58f9198b5863e2b4a11b2c8ac5d00c1862', 'bb00482f4453d6801059dde62def9064966f9819940c79b3325fbf7a6a0420c9', 'succeeded', '', '', 1, NULL, '{"phase": "succeeded", "steps": [{"name": "offered", "status": "done", "startedAt": "2027-01-10T00:44:28.409336Z"}, {"name": "applying", "status": "done"}, {"name": "health_wait", "status": "done", "startedAt": "2027-01-10T00:44:28.881868Z", "finishedAt": "2027-01-10T00:44:30.922028Z"}], "source": "agent", "attempt": 1, "updatedAt": "2027-01-10T00:44:30.922028Z"}', '{"wasHealthy": true}', '2027-01-10 00:44:28.073211+00', '2027-01-10 00:44:28.409336+00', '2027-01-10 00:44:28.881868+00', '2027-01-10 00:44:30.922028+00', '2027-01-10 00:44:30.925736+00', NULL);
INSERT INTO public.rollout_targets (rollout_id, agent_id, wave, host_name, from_ref, to_ref, status, reason, message, attempt, executor_ref, progress, observations, created_at, started_at, verified_at, finished_at, updated_at, errors_before) VALUES ('01a2fd0d-c61b-7220-9253-7448522e2635', '01a2fd0d-b6fb-70ce-bf6d-1e7ae3b5dbb2', 1, 'stores-2', '202bffe6dd507cecd670fe80b66d3cb4fb15005c7a2d4d0d895bd0b028c99da9', '09eb3d6940dff5f52f79951def0c24559ed0cf957b4ccbd2c81072f9a46aaa2a', 'succeeded', '', '', 1, NULL, '{"phase": "succeeded", "steps": [{"name": "offered", "status": "done", "startedAt": "2027-01-10T00:44:30.959684Z"}, {"name": "applying", "status": "done"}, {"name": "health_wait", "status": "done", "startedAt": "2027-01-10T00:44:31.371998Z", "finishedAt": "2027-01-10T00:44:33.089945Z"}], "source": "agent", "attempt": 1, "updatedAt": "2027-01-10T00:44:33.089945Z"}', '{"wasHealthy": true}', '2027-01-10 00:44:28.073211+00', '2027-01-10 00:44:30.959684+00', '2027-01-10 00:44:31.371998+00', '2027-01-10 00:44:33.089945+00', '2027-01-10 00:44:33.092763+00', NULL);
INSERT INTO public.rollout_targets (rollout_id, agent_id, wave, host_name, from_ref, to_ref, status, reason, message, attempt, executor_ref, progress, observations, created_at, started_at, verified_at, finished_at, updated_at, errors_before) VALUES ('01a2fd0d-c61b-7220-9253-7448522e2635', '01a2fd0d-b6fb-7ade-bbb4-e5dec243471e', 2, 'stores-3', '239a6385f466c2e9d559b6b7377ae00f886373f30a0cd178edd2a0d7ae6af2c0', '05e5857947c939ec6964669d0f7c365314d738bfef1f4b308593c6a1c7a214ba', 'succeeded', '', '', 1, NULL, '{"phase": "succeeded", "steps": [{"name": "offered", "status": "done", "startedAt": "2027-01-10T00:44:34.148854Z"}, {"name": "applying", "status": "done"}, {"name": "health_wait", "status": "done", "startedAt": "2027-01-10T00:44:34.905959Z", "finishedAt": "2027-01-10T00:44:36.266766Z"}], "source": "agent", "attempt": 1, "updatedAt": "2027-01-10T00:44:36.266766Z"}', '{"wasHealthy": true}', '2027-01-10 00:44:28.073211+00', '2027-01-10 00:44:34.148854+00', '2027-01-10 00:44:34.905959+00', '2027-01-10 00:44:36.266766+00', '2027-01-10 00:44:36.270857+00', NULL);
INSERT INTO public.rollout_targets (rollout_id, agent_id, wave, host_name, from_ref, to_ref, status, reason, message, attempt, executor_ref, progress, observations, created_at, started_at, verified_at, finished_at, updated_at, errors_before) VALUES ('01a2fd0d-ed7c-7af0-a12e-9b2e171db782', '01a2fd0d-b6fb-76cc-9e84-34f287ae6c09', 0, 'branches-1', 'ea21931372624a0706e780cfaa300a03383a77f02b295b4a5190ebe4b2047453', 'b0d686b3b45e78a36aca3f9ea9f5ff912aa20669f537c9a0fcbb0c37987b9a96', 'succeeded', '', '', 1, NULL, '{"phase": "succeeded", "steps": [{"name": "offered", "status": "done", "startedAt": "2027-01-10T00:44:38.273995Z"}, {"name": "applying", "status": "done"}, {"name": "health_wait", "status": "done", "startedAt": "2027-01-10T00:44:38.913162Z", "finishedAt": "2027-01-10T00:44:40.516331Z"}], "source": "agent", "attempt": 1, "updatedAt": "2027-01-10T00:44:40.516331Z"}', '{"wasHealthy": true}', '2027-01-10 00:44:38.140944+00', '2027-01-10 00:44:38.273995+00', '2027-01-10 00:44:38.913162+00', '2027-01-10 00:44:40.516331+00', '2027-01-10 00:44:40.517003+00', NULL);
INSERT INTO public.rollout_targets (rollout_id, agent_id, wave, host_name, from_ref, to_ref, status, reason, message, attempt, executor_ref, progress, observations, created_at, started_at, verified_at, finished_at, updated_at, errors_before) VALUES ('01a2fd0d-edca-7fff-90ed-21514dce3325', '01a2fd0d-b6fb-752b-9045-fa0e95bfcf3c', 0, 'kiosks-2', 'f45d07b9afc58e4d6902f8aca4c910df66cbd4d6b685e3c6f2f958355106445e', '5308294fe4b9ecfa7d8cea718012a126f30c9f9c7aa511a68ba1589b5d2e9664', 'succeeded', '', '', 1, NULL, '{"phase": "succeeded", "steps": [{"name": "offered", "status": "done", "startedAt": "2027-01-10T00:44:38.317203Z"}, {"name": "applying", "status": "done"}, {"name": "health_wait", "status": "done", "startedAt": "2027-01-10T00:44:39.083537Z", "finishedAt": "2027-01-10T00:44:40.589750Z"}], "source": "agent", "attempt": 1, "updatedAt": "2027-01-10T00:44:40.589750Z"}', '{"wasHealthy": true}', '2027-01-10 00:44:38.218157+00', '2027-01-10 00:44:38.317203+00', '2027-01-10 00:44:39.083537+00', '2027-01-10 00:44:40.58975+00', '2027-01-10 00:44:40.590405+00', NULL);
INSERT INTO public.rollout_targets (rollout_id, agent_id, wave, host_name, from_ref, to_ref, status, reason, message, attempt, executor_ref, progress, observations, created_at, started_at, verified_at, finished_at, updated_at, errors_before) VALUES ('01a2fd0d-ed7c-7af0-a12e-9b2e171db782', '01a2fd0d-b6fc-78d1-9b6a-675d686b3985', 1, 'branches-2', 'c2dec7c94d3bea600060d9c1321d344a91010cb0da0417a432551f56c415c538', '02359c231120ca4a925fe18de94502360ba3d62099fe105fb22d3d298d86b04f', 'succeeded', '', '', 1, NULL, '{"phase": "succeeded", "steps": [{"name": "offered", "status": "done", "startedAt": "2027-01-10T00:44:40.569379Z"}, {"name": "applying", "status": "done"}, {"name": "health_wait", "status": "done", "startedAt": "2027-01-10T00:44:41.019945Z", "finishedAt": "2027-01-10T00:44:42.683642Z"}], "source": "agent", "attempt": 1, "updatedAt": "2027-01-10T00:44:42.683642Z"}', '{"wasHealthy": true}', '2027-01-10 00:44:38.140944+00', '2027-01-10 00:44:40.569379+00', '2027-01-10 00:44:41.019945+00', '2027-01-10 00:44:42.683642+00', '2027-01-10 00:44:42.684299+00', NULL);
INSERT INTO public.rollout_targets (rollout_id, agent_id, wave, host_name, from_ref, to_ref, status, reason, message, attempt, executor_ref, progress, observations, created_at, started_at, verified_at, finished_at, updated_at, errors_before) VALUES ('01a2fd0d-edca-7fff-90ed-21514dce3325', '01a2fd0d-b6fb-79b1-bba0-cc5dddb6673b', 1, 'kiosks-3', '0475640c39986241b33ac3b24c0826cb84589ffcda06905c0930d9178543cdae', 'c17e691e41b962ec34b972dd12a18fddf803105e7ee38da6c051c0cd4428acb4', 'succeeded', '', '', 1, NULL, '{"phase": "succeeded", "steps": [{"name": "offered", "status": "done", "startedAt": "2027-01-10T00:44:40.605554Z"}, {"name": "applying", "status": "done"}, {"name": "health_wait", "status": "done", "startedAt": "2027-01-10T00:44:41.144746Z", "finishedAt": "2027-01-10T00:44:42.717606Z"}], "source": "agent", "attempt": 1, "updatedAt": "2027-01-10T00:44:42.717606Z"}', '{"wasHealthy": true}', '2027-01-10 00:44:38.218157+00', '2027-01-10 00:44:40.605554+00', '2027-01-10 00:44:41.144746+00', '2027-01-10 00:44:42.717606+00', '2027-01-10 00:44:42.718215+00', NULL);
INSERT INTO public.rollout_targets (rollout_id, agent_id, wave, host_name, from_ref, to_ref, status, reason, message, attempt, executor_ref, progress, observations, created_at, started_at, verified_at, finished_at, updated_at, errors_before) VALUES ('01a2fd0d-edca-7fff-90ed-21514dce3325', '01a2fd0d-b6fb-7454-a504-7b968ceaae12', 2, 'kiosks-1', '748ca6b6fa732d9c76471d12e685960b62d10d0253da2aabdaec393972789435', '501dd8f629124dd09873543fc73eb340c9071e92c935d78d781305a4ae16e7bb', 'succeeded', '', '', 1, NULL, '{"phase": "succeeded", "steps": [{"name": "offered", "status": "done", "startedAt": "2027-01-10T00:44:43.805907Z"}, {"name": "applying", "status": "done"}, {"name": "health_wait", "status": "done", "startedAt": "2027-01-10T00:44:44.082454Z", "finishedAt": "2027-01-10T00:44:45.901644Z"}], "source": "agent", "attempt": 1, "updatedAt": "2027-01-10T00:44:45.901644Z"}', '{"wasHealthy": true}', '2027-01-10 00:44:38.218157+00', '2027-01-10 00:44:43.805907+00', '2027-01-10 00:44:44.082454+00', '2027-01-10 00:44:45.901644+00', '2027-01-10 00:44:45.902784+00', NULL);
INSERT INTO public.rollout_targets (rollout_id, agent_id, wave, host_name, from_ref, to_ref, status, reason, message, attempt, executor_ref, progress, observations, created_at, started_at, verified_at, finished_at, updated_at, errors_before) VALUES ('01a2fd0e-0d22-71cb-a97b-25955e1e8428', '01a2fd0d-b6fb-7454-a504-7b968ceaae12', 0, 'kiosks-1', '501dd8f629124dd09873543fc73eb340c9071e92c935d78d781305a4ae16e7bb', '748ca6b6fa732d9c76471d12e685960b62d10d0253da2aabdaec393972789435', 'succeeded', '', '', 1, NULL, '{"phase": "succeeded", "steps": [{"name": "offered", "status": "done", "startedAt": "2027-01-10T00:44:47.053595Z"}, {"name": "applying", "status": "done"}, {"name": "health_wait", "status": "done", "startedAt": "2027-01-10T00:44:47.233542Z", "finishedAt": "2027-01-10T00:44:49.294017Z"}], "source": "agent", "attempt": 1, "updatedAt": "2027-01-10T00:44:49.294017Z"}', '{"wasHealthy": true}', '2027-01-10 00:44:47.00539+00', '2027-01-10 00:44:47.053595+00', '2027-01-10 00:44:47.233542+00', '2027-01-10 00:44:49.294017+00', '2027-01-10 00:44:49.294642+00', NULL);
INSERT INTO public.rollout_targets (rollout_id, agent_id, wave, host_name, from_ref, to_ref, status, reason, message, attempt, executor_ref, progress, observations, created_at, started_at, verified_at, finished_at, updated_at, errors_before) VALUES ('01a2fd0e-0d22-71cb-a97b-25955e1e8428', '01a2fd0d-b6fb-79b1-bba0-cc5dddb6673b', 1, 'kiosks-3', 'c17e691e41b962ec34b972dd12a18fddf803105e7ee38da6c051c0cd4428acb4', '0475640c39986241b33ac3b24c0826cb84589ffcda06905c0930d9178543cdae', 'succeeded', '', '', 1, NULL, '{"phase": "succeeded", "steps": [{"name": "offered", "status": "done", "startedAt": "2027-01-10T00:44:49.308999Z"}, {"name": "applying", "status": "done"}, {"name": "health_wait", "status": "done", "startedAt": "2027-01-10T00:44:49.454200Z", "finishedAt": "2027-01-10T00:44:51.474334Z"}], "source": "agent", "attempt": 1, "updatedAt": "2027-01-10T00:44:51.474334Z"}', '{"wasHealthy": true}', '2027-01-10 00:44:47.00539+00', '2027-01-10 00:44:49.308999+00', '2027-01-10 00:44:49.4542+00', '2027-01-10 00:44:51.474334+00', '2027-01-10 00:44:51.474876+00', NULL);
INSERT INTO public.rollout_targets (rollout_id, agent_id, wave, host_name, from_ref, to_ref, status, reason, message, attempt, executor_ref, progress, observations, created_at, started_at, verified_at, finished_at, updated_at, errors_before) VALUES ('01a2fd0d-ed7c-7af0-a12e-9b2e171db782', '01a2fd0d-b6fc-706e-98d2-4d1db432945f', 2, 'branches-3', '49caac899aeb8813b2621333c3adbe1ce265b2b85add4d7bc423992beb5fecdd', '8d642321c0b6d0ee46996820e43685f8d9f437c974d7845250100d631cbe54bf', 'succeeded', '', '', 1, NULL, '{"phase": "succeeded", "steps": [{"name": "offered", "status": "done", "startedAt": "2027-01-10T00:44:48.169495Z"}, {"name": "applying", "status": "done"}, {"name": "health_wait", "status": "done", "startedAt": "2027-01-10T00:44:48.811216Z", "finishedAt": "2027-01-10T00:44:50.350975Z"}], "source": "agent", "attempt": 1, "updatedAt": "2027-01-10T00:44:50.350975Z"}', '{"wasHealthy": true}', '2027-01-10 00:44:38.140944+00', '2027-01-10 00:44:48.169495+00', '2027-01-10 00:44:48.811216+00', '2027-01-10 00:44:50.350975+00', '2027-01-10 00:44:50.351669+00', NULL);
INSERT INTO public.rollout_targets (rollout_id, agent_id, wave, host_name, from_ref, to_ref, status, reason, message, attempt, executor_ref, progress, observations, created_at, started_at, verified_at, finished_at, updated_at, errors_before) VALUES ('01a2fd0e-1e91-78e6-b0d7-9db3ed4ef520', '01a2fd0d-b6fb-76cc-9e84-34f287ae6c09', 2, 'branches-1', 'b0d686b3b45e78a36aca3f9ea9f5ff912aa20669f537c9a0fcbb0c37987b9a96', 'ea21931372624a0706e780cfaa300a03383a77f02b295b4a5190ebe4b2047453', 'pending', '', '', 0, NULL, '{}', '{}', '2027-01-10 00:44:51.424639+00', NULL, NULL, NULL, '2027-01-10 00:44:51.424639+00', NULL);
INSERT INTO public.rollout_targets (rollout_id, agent_id, wave, host_name, from_ref, to_ref, status, reason, message, attempt, executor_ref, progress, observations, created_at, started_at, verified_at, finished_at, updated_at, errors_before) VALUES ('01a2fd0e-1e91-78e6-b0d7-9db3ed4ef520', '01a2fd0d-b6fc-78d1-9b6a-675d686b3985', 0, 'branches-2', '02359c231120ca4a925fe18de94502360ba3d62099fe105fb22d3d298d86b04f', 'c2dec7c94d3bea600060d9c1321d344a91010cb0da0417a432551f56c415c538', 'succeeded', '', '', 1, NULL, '{"phase": "succeeded", "steps": [{"name": "offered", "status": "done", "startedAt": "2027-01-10T00:44:51.487266Z"}, {"name": "applying", "status": "done"}, {"name": "health_wait", "status": "done", "startedAt": "2027-01-10T00:44:51.551835Z", "finishedAt": "2027-01-10T00:44:53.599632Z"}], "source": "agent", "attempt": 1, "updatedAt": "2027-01-10T00:44:53.599632Z"}', '{"wasHealthy": true}', '2027-01-10 00:44:51.424639+00', '2027-01-10 00:44:51.487266+00', '2027-01-10 00:44:51.551835+00', '2027-01-10 00:44:53.599632+00', '2027-01-10 00:44:53.600179+00', NULL);
INSERT INTO public.rollout_targets (rollout_id, agent_id, wave, host_name, from_ref, to_ref, status, reason, message, attempt, executor_ref, progress, observations, created_at, started_at, verified_at, finished_at, updated_at, errors_before) VALUES ('01a2fd0e-1e91-78e6-b0d7-9db3ed4ef520', '01a2fd0d-b6fc-706e-98d2-4d1db432945f', 1, 'branches-3', '8d642321c0b6d0ee46996820e43685f8d9f437c974d7845250100d631cbe54bf', '49caac899aeb8813b2621333c3adbe1ce265b2b85add4d7bc423992beb5fecdd', 'succeeded', '', '', 1, NULL, '{"phase": "succeeded", "steps": [{"name": "offered", "status": "done", "startedAt": "2027-01-10T00:44:53.611710Z"}, {"name": "applying", "status": "done"}, {"name": "health_wait", "status": "done", "startedAt": "2027-01-10T00:44:53.951176Z", "finishedAt": "2027-01-10T00:44:55.699038Z"}], "source": "agent", "attempt": 1, "updatedAt": "2027-01-10T00:44:55.699038Z"}', '{"wasHealthy": true}', '2027-01-10 00:44:51.424639+00', '2027-01-10 00:44:53.61171+00', '2027-01-10 00:44:53.951176+00', '2027-01-10 00:44:55.699038+00', '2027-01-10 00:44:55.699652+00', NULL);
INSERT INTO public.rollout_targets (rollout_id, agent_id, wave, host_name, from_ref, to_ref, status, reason, message, attempt, executor_ref, progress, observations, created_at, started_at, verified_at, finished_at, updated_at, errors_before) VALUES ('01a2fd0e-87b4-77ce-a95f-7fc288b821dd', '01a2fd0d-b6fb-74b8-af22-6e7f752ab990', 2, 'gateways-3', '6d5d6308c650d4b7548f72551ee184b834499b4e76156b460a4ca3d7d1d90912', '6896ca3ba915ef7c9321ca01c5e361b1dcf990580a55b6f182a0b7fe3e51e159', 'pending', '', '', 0, NULL, '{}', '{}', '2027-01-10 00:45:17.620941+00', NULL, NULL, NULL, '2027-01-10 00:45:17.620941+00', NULL);
INSERT INTO public.rollout_targets (rollout_id, agent_id, wave, host_name, from_ref, to_ref, status, reason, message, attempt, executor_ref, progress, observations, created_at, started_at, verified_at, finished_at, updated_at, errors_before) VALUES ('01a2fd0e-87b4-77ce-a95f-7fc288b821dd', '01a2fd0d-b6fb-758c-af88-28db8382a83e', 0, 'gateways-2', 'b4dd31db8474ff57944a74bc5bb5f088736eb9e0d7369e5dfc3c41fdd3215918', '4630616b21fcdb7fb13d4f8c73c6eb8f62cc6f3d0854449da154634815a9c097', 'succeeded', '', '', 1, NULL, '{"phase": "succeeded", "steps": [{"name": "offered", "status": "done", "startedAt": "2027-01-10T00:45:17.660453Z"}, {"name": "applying", "status": "done"}, {"name": "health_wait", "status": "done", "startedAt": "2027-01-10T00:45:17.885278Z", "finishedAt": "2027-01-10T00:45:19.766375Z"}], "source": "agent", "attempt": 1, "updatedAt": "2027-01-10T00:45:19.766375Z"}', '{"wasHealthy": true}', '2027-01-10 00:45:17.620941+00', '2027-01-10 00:45:17.660453+00', '2027-01-10 00:45:17.885278+00', '2027-01-10 00:45:19.766375+00', '2027-01-10 00:45:19.767023+00', NULL);
INSERT INTO public.rollout_targets (rollout_id, agent_id, wave, host_name, from_ref, to_ref, status, reason, message, attempt, executor_ref, progress, observations, created_at, started_at, verified_at, finished_at, updated_at, errors_before) VALUES ('01a2fd0e-87b4-77ce-a95f-7fc288b821dd', '01a2fd0d-b6fb-7617-8044-7e63dfb1f20f', 1, 'gateways-1', 'c49643628a15c8051ca8f868827454c185f702dacec5339d31c1368fcd4fcc1e', 'f0256bef30fe41f140b495661a0b64e056c2e373dab9e498bbf98899f9adfac4', 'in_progress', '', '', 1, NULL, '{"phase": "offered", "steps": [{"name": "offered", "status": "running", "startedAt": "2027-01-10T00:45:19.779722Z"}, {"name": "applying", "status": "pending"}, {"name": "health_wait", "status": "pending"}], "source": "agent", "attempt": 1, "updatedAt": "2027-01-10T00:45:19.779722Z"}', '{}', '2027-01-10 00:45:17.620941+00', '2027-01-10 00:45:19.779722+00', NULL, NULL, '2027-01-10 00:45:19.780198+00', NULL);
INSERT INTO public.rollout_targets (rollout_id, agent_id, wave, host_name, from_ref, to_ref, status, reason, message, attempt, executor_ref, progress, observations, created_at, started_at, verified_at, finished_at, updated_at, errors_before) VALUES ('01a2fd0e-0d22-71cb-a97b-25955e1e8428', '01a2fd0d-b6fb-752b-9045-fa0e95bfcf3c', 2, 'kiosks-2', '5308294fe4b9ecfa7d8cea718012a126f30c9f9c7aa511a68ba1589b5d2e9664', 'f45d07b9afc58e4d6902f8aca4c910df66cbd4d6b685e3c6f2f958355106445e', 'succeeded', '', '', 1, NULL, '{"phase": "succeeded", "steps": [{"name": "offered", "status": "done", "startedAt": "2027-01-10T00:44:52.535105Z"}, {"name": "applying", "status": "done"}, {"name": "health_wait", "status": "done", "startedAt": "2027-01-10T00:44:52.816303Z", "finishedAt": "2027-01-10T00:44:54.645788Z"}], "source": "agent", "attempt": 1, "updatedAt": "2027-01-10T00:44:54.645788Z"}', '{"wasHealthy": true}', '2027-01-10 00:44:47.00539+00', '2027-01-10 00:44:52.535105+00', '2027-01-10 00:44:52.816303+00', '2027-01-10 00:44:54.645788+00', '2027-01-10 00:44:54.648949+00', NULL);
INSERT INTO public.rollout_targets (rollout_id, agent_id, wave, host_name, from_ref, to_ref, status, reason, message, attempt, executor_ref, progress, observations, created_at, started_at, verified_at, finished_at, updated_at, errors_before) VALUES ('01a2fd0e-3518-78da-8be3-febe52bdfd3b', '01a2fd0d-b6fc-75e1-8676-9c4a1426a6ca', 1, 'edge-3', '4859396878bc4d5ca2467257fd84736da78a737fbddbfc76b92b3c3e131dbb1c', '44756e60723f10be5cf1391075adadb4ea016e407d43876bce4031f08301e197', 'pending', '', '', 0, NULL, '{}', '{}', '2027-01-10 00:44:56.564627+00', NULL, NULL, NULL, '2027-01-10 00:44:56.564627+00', NULL);
INSERT INTO public.rollout_targets (rollout_id, agent_id, wave, host_name, from_ref, to_ref, status, reason, message, attempt, executor_ref, progress, observations, created_at, started_at, verified_at, finished_at, updated_at, errors_before) VALUES ('01a2fd0e-3518-78da-8be3-febe52bdfd3b', '01a2fd0d-b6fc-7347-a59f-854f1860832f', 2, 'edge-1', '4859396878bc4d5ca2467257fd84736da78a737fbddbfc76b92b3c3e131dbb1c', '44756e60723f10be5cf1391075adadb4ea016e407d43876bce4031f08301e197', 'pending', '', '', 0, NULL, '{}', '{}', '2027-01-10 00:44:56.564627+00', NULL, NULL, NULL, '2027-01-10 00:44:56.564627+00', NULL);
INSERT INTO public.rollout_targets (rollout_id, agent_id, wave, host_name, from_ref, to_ref, status, reason, message, attempt, executor_ref, progress, observations, created_at, started_at, verified_at, finished_at, updated_at, errors_before) VALUES ('01a2fd0e-3518-78da-8be3-febe52bdfd3b', '01a2fd0d-b6fc-7766-bf82-a20fe184e131', 0, 'edge-2', '4859396878bc4d5ca2467257fd84736da78a737fbddbfc76b92b3c3e131dbb1c', '44756e60723f10be5cf1391075adadb4ea016e407d43876bce4031f08301e197', 'verifying', '', '', 1, NULL, '{"phase": "health_wait", "steps": [{"name": "offered", "status": "done", "startedAt": "2027-01-10T00:44:57.738707Z"}, {"name": "applying", "status": "done"}, {"name": "health_wait", "status": "running", "startedAt": "2027-01-10T00:44:57.805282Z"}], "source": "agent", "attempt": 1, "updatedAt": "2027-01-10T00:44:58.807432Z"}', '{"isBaked": true, "isSuspect": true, "wasHealthy": true}', '2027-01-10 00:44:56.564627+00', '2027-01-10 00:44:57.738707+00', '2027-01-10 00:44:57.805282+00', NULL, '2027-01-10 00:45:16.117009+00', NULL);

INSERT INTO public.rollout_waves (rollout_id, wave, name, require_approval, status, approved_by, approved_at, acknowledged_failures, started_at, finished_at, checks, check_hosts, data_flow) VALUES ('01a2fd0d-c61b-7220-9253-7448522e2635', 0, 'canary', false, 'completed', NULL, NULL, 0, '2027-01-10 00:44:28.468752+00', '2027-01-10 00:44:30.925736+00', '{}', NULL, NULL);
INSERT INTO public.rollout_waves (rollout_id, wave, name, require_approval, status, approved_by, approved_at, acknowledged_failures, started_at, finished_at, checks, check_hosts, data_flow) VALUES ('01a2fd0d-c61b-7220-9253-7448522e2635', 1, 'more', false, 'completed', NULL, NULL, 0, '2027-01-10 00:44:30.925736+00', '2027-01-10 00:44:33.092763+00', '{}', NULL, NULL);
INSERT INTO public.rollout_waves (rollout_id, wave, name, require_approval, status, approved_by, approved_at, acknowledged_failures, started_at, finished_at, checks, check_hosts, data_flow) VALUES ('01a2fd0d-c61b-7220-9253-7448522e2635', 2, 'rest', true, 'completed', 'token:01a2fd0d-a578-7ece-a171-acef719131ba', '2027-01-10 00:44:33.711615+00', 0, '2027-01-10 00:44:33.711615+00', '2027-01-10 00:44:36.270857+00', '{}', NULL, NULL);
INSERT INTO public.rollout_waves (rollout_id, wave, name, require_approval, status, approved_by, approved_at, acknowledged_failures, started_at, finished_at, checks, check_hosts, data_flow) VALUES ('01a2fd0d-ed7c-7af0-a12e-9b2e171db782', 0, 'canary', false, 'completed', NULL, NULL, 0, '2027-01-10 00:44:38.274561+00', '2027-01-10 00:44:40.517003+00', '{}', NULL, NULL);
INSERT INTO public.rollout_waves (rollout_id, wave, name, require_approval, status, approved_by, approved_at, acknowledged_failures, started_at, finished_at, checks, check_hosts, data_flow) VALUES ('01a2fd0d-edca-7fff-90ed-21514dce3325', 0, 'canary', false, 'completed', NULL, NULL, 0, '2027-01-10 00:44:38.322455+00', '2027-01-10 00:44:40.590405+00', '{}', NULL, NULL);
INSERT INTO public.rollout_waves (rollout_id, wave, name, require_approval, status, approved_by, approved_at, acknowledged_failures, started_at, finished_at, checks, check_hosts, data_flow) VALUES ('01a2fd0d-ed7c-7af0-a12e-9b2e171db782', 1, 'more', false, 'completed', NULL, NULL, 0, '2027-01-10 00:44:40.517003+00', '2027-01-10 00:44:42.684299+00', '{}', NULL, NULL);
INSERT INTO public.rollout_waves (rollout_id, wave, name, require_approval, status, approved_by, approved_at, acknowledged_failures, started_at, finished_at, checks, check_hosts, data_flow) VALUES ('01a2fd0d-edca-7fff-90ed-21514dce3325', 1, 'more', false, 'completed', NULL, NULL, 0, '2027-01-10 00:44:40.590405+00', '2027-01-10 00:44:42.718215+00', '{}', NULL, NULL);
INSERT INTO public.rollout_waves (rollout_id, wave, name, require_approval, status, approved_by, approved_at, acknowledged_failures, started_at, finished_at, checks, check_hosts, data_flow) VALUES ('01a2fd0d-edca-7fff-90ed-21514dce3325', 2, 'rest', true, 'completed', 'token:01a2fd0d-a578-7ece-a171-acef719131ba', '2027-01-10 00:44:43.265823+00', 0, '2027-01-10 00:44:43.265823+00', '2027-01-10 00:44:45.902784+00', '{}', NULL, NULL);
INSERT INTO public.rollout_waves (rollout_id, wave, name, require_approval, status, approved_by, approved_at, acknowledged_failures, started_at, finished_at, checks, check_hosts, data_flow) VALUES ('01a2fd0e-0d22-71cb-a97b-25955e1e8428', 0, 'canary', false, 'completed', NULL, NULL, 0, '2027-01-10 00:44:47.054146+00', '2027-01-10 00:44:49.294642+00', '{}', NULL, NULL);
INSERT INTO public.rollout_waves (rollout_id, wave, name, require_approval, status, approved_by, approved_at, acknowledged_failures, started_at, finished_at, checks, check_hosts, data_flow) VALUES ('01a2fd0d-ed7c-7af0-a12e-9b2e171db782', 2, 'rest', true, 'completed', 'token:01a2fd0d-a578-7ece-a171-acef719131ba', '2027-01-10 00:44:47.363059+00', 0, '2027-01-10 00:44:47.363059+00', '2027-01-10 00:44:50.351669+00', '{}', NULL, NULL);
INSERT INTO public.rollout_waves (rollout_id, wave, name, require_approval, status, approved_by, approved_at, acknowledged_failures, started_at, finished_at, checks, check_hosts, data_flow) VALUES ('01a2fd0e-0d22-71cb-a97b-25955e1e8428', 1, 'more', false, 'completed', NULL, NULL, 0, '2027-01-10 00:44:49.294642+00', '2027-01-10 00:44:51.474876+00', '{}', NULL, NULL);
INSERT INTO public.rollout_waves (rollout_id, wave, name, require_approval, status, approved_by, approved_at, acknowledged_failures, started_at, finished_at, checks, check_hosts, data_flow) VALUES ('01a2fd0e-1e91-78e6-b0d7-9db3ed4ef520', 0, 'canary', false, 'completed', NULL, NULL, 0, '2027-01-10 00:44:51.488637+00', '2027-01-10 00:44:53.600179+00', '{}', NULL, NULL);
INSERT INTO public.rollout_waves (rollout_id, wave, name, require_approval, status, approved_by, approved_at, acknowledged_failures, started_at, finished_at, checks, check_hosts, data_flow) VALUES ('01a2fd0e-0d22-71cb-a97b-25955e1e8428', 2, 'rest', true, 'completed', 'token:01a2fd0d-a578-7ece-a171-acef719131ba', '2027-01-10 00:44:51.599443+00', 0, '2027-01-10 00:44:51.599443+00', '2027-01-10 00:44:54.648949+00', '{}', NULL, NULL);
INSERT INTO public.rollout_waves (rollout_id, wave, name, require_approval, status, approved_by, approved_at, acknowledged_failures, started_at, finished_at, checks, check_hosts, data_flow) VALUES ('01a2fd0e-1e91-78e6-b0d7-9db3ed4ef520', 1, 'more', false, 'completed', NULL, NULL, 0, '2027-01-10 00:44:53.600179+00', '2027-01-10 00:44:55.699652+00', '{}', NULL, NULL);
INSERT INTO public.rollout_waves (rollout_id, wave, name, require_approval, status, approved_by, approved_at, acknowledged_failures, started_at, finished_at, checks, check_hosts, data_flow) VALUES ('01a2fd0e-1e91-78e6-b0d7-9db3ed4ef520', 2, 'rest', true, 'waiting_approval', NULL, NULL, 0, NULL, NULL, '{}', NULL, NULL);
INSERT INTO public.rollout_waves (rollout_id, wave, name, require_approval, status, approved_by, approved_at, acknowledged_failures, started_at, finished_at, checks, check_hosts, data_flow) VALUES ('01a2fd0e-3518-78da-8be3-febe52bdfd3b', 1, 'more', false, 'pending', NULL, NULL, 0, NULL, NULL, '{}', NULL, NULL);
INSERT INTO public.rollout_waves (rollout_id, wave, name, require_approval, status, approved_by, approved_at, acknowledged_failures, started_at, finished_at, checks, check_hosts, data_flow) VALUES ('01a2fd0e-3518-78da-8be3-febe52bdfd3b', 2, 'rest', true, 'pending', NULL, NULL, 0, NULL, NULL, '{}', NULL, NULL);
INSERT INTO public.rollout_waves (rollout_id, wave, name, require_approval, status, approved_by, approved_at, acknowledged_failures, started_at, finished_at, checks, check_hosts, data_flow) VALUES ('01a2fd0e-3518-78da-8be3-febe52bdfd3b', 0, 'canary', false, 'running', NULL, NULL, 0, '2027-01-10 00:44:56.614337+00', NULL, '{}', NULL, '{"failed": 0, "nextAt": "1970-01-01T00:00:00Z", "settled": 0, "summary": {"volumes": [{"after": 4.955, "before": 99.96, "signal": "logs", "exporter": ""}, {"after": 4.955, "before": 99.96, "signal": "logs", "exporter": "otlp_grpc"}], "findings": [{"text": "otlp_grpc: logs fell by 95 %, from 100 to 4.96 a second, while its input went from 100 to 99.9 a second", "hosts": ["edge-2"], "agents": 1, "finding": "lower_volume"}], "components": [{"id": "otlp", "kind": "receiver", "after": {"lost": 0.0, "items": 99.948, "queue": 0, "agents": 1}, "before": {"lost": 0.0, "items": 99.96, "queue": 0, "agents": 1}, "signal": "logs"}, {"id": "otlp_grpc", "kind": "exporter", "after": {"lost": 0.0, "items": 4.955, "queue": 0, "agents": 1}, "before": {"lost": 0.0, "items": 99.96, "queue": 0, "agents": 1}, "signal": "logs"}]}, "volumeDrop": "otlp_grpc: logs fell by 95 %, from 100 to 4.96 a second, while its input went from 100 to 99.9 a second", "observedSince": "1970-01-01T00:00:00Z"}');
INSERT INTO public.rollout_waves (rollout_id, wave, name, require_approval, status, approved_by, approved_at, acknowledged_failures, started_at, finished_at, checks, check_hosts, data_flow) VALUES ('01a2fd0e-87b4-77ce-a95f-7fc288b821dd', 2, 'rest', true, 'pending', NULL, NULL, 0, NULL, NULL, '{}', NULL, NULL);
INSERT INTO public.rollout_waves (rollout_id, wave, name, require_approval, status, approved_by, approved_at, acknowledged_failures, started_at, finished_at, checks, check_hosts, data_flow) VALUES ('01a2fd0e-87b4-77ce-a95f-7fc288b821dd', 0, 'canary', false, 'completed', NULL, NULL, 0, '2027-01-10 00:45:17.661069+00', '2027-01-10 00:45:19.767023+00', '{}', NULL, NULL);
INSERT INTO public.rollout_waves (rollout_id, wave, name, require_approval, status, approved_by, approved_at, acknowledged_failures, started_at, finished_at, checks, check_hosts, data_flow) VALUES ('01a2fd0e-87b4-77ce-a95f-7fc288b821dd', 1, 'more', false, 'running', NULL, NULL, 0, '2027-01-10 00:45:19.767023+00', NULL, '{}', NULL, NULL);

INSERT INTO public.rollouts (id, kind, fleet, from_ref, to_ref, origin, created_by, request_reason, policy, annotations, status, status_reason, current_wave, wake_at, created_at, started_at, finished_at, updated_at, analysis, recorded_at) VALUES ('01a2fd0d-c61b-7220-9253-7448522e2635', 'config', 'stores', '', 'd09503278c0640ee51c6bc649ac4f6b3b81dddaf70def0cdd6e758585b04ac9c', 'gitops', 'gitops', '', '{"name": "default", "path": "objects.yaml", "waves": [{"name": "canary", "percent": 30, "requireApproval": false}, {"name": "more", "percent": 60, "requireApproval": false}, {"name": "rest", "percent": 100, "requireApproval": true}], "commit": "d09503278c0640ee51c6bc649ac4f6b3b81dddaf70def0cdd6e758585b04ac9c", "freezes": [], "onFailure": "pause", "healthWait": "1s", "applyTimeout": "1h0m0s", "maxConcurrent": 0, "defaultTimezone": "UTC", "failureThreshold": {"maxFailed": 1, "maxFailedPercent": 0}, "timezoneAttribute": "site.timezone", "maintenanceWindows": [], "offlineGracePeriod": "15m0s", "requireRunningProof": true}', '{"previousRevision": "c4d38bfe6d48bf408d32103424f75af115304b3655dda056a9a31e2c5317e1b5"}', 'completed', '', 2, NULL, '2027-01-10 00:44:28.073211+00', '2027-01-10 00:44:28.468752+00', '2027-01-10 00:44:36.270857+00', '2027-01-10 00:44:36.270858+00', NULL, '2027-01-10 00:44:36.270858+00');
INSERT INTO public.rollouts (id, kind, fleet, from_ref, to_ref, origin, created_by, request_reason, policy, annotations, status, status_reason, current_wave, wake_at, created_at, started_at, finished_at, updated_at, analysis, recorded_at) VALUES ('01a2fd0e-1e91-78e6-b0d7-9db3ed4ef520', 'config', 'branches', '', 'd09503278c0640ee51c6bc649ac4f6b3b81dddaf70def0cdd6e758585b04ac9c', 'ui', 'token:01a2fd0d-a578-7ece-a171-acef719131ba', 'test', '{"name": "default", "path": "objects.yaml", "waves": [{"name": "canary", "percent": 30, "requireApproval": false}, {"name": "more", "percent": 60, "requireApproval": false}, {"name": "rest", "percent": 100, "requireApproval": true}], "commit": "ef4d00702266322165b851ffd18a8b8b4003ab89ce47c5b6487f7c1e75910cbb", "freezes": [], "dataFlow": {"enabled": true, "maxFailedPercent": 1, "maxIncreaseFactor": 0.0, "maxRefusedPercent": 1, "failOnStalledQueue": true, "pauseOnNewWarnings": false, "failOnMissingReports": true, "maxVolumeDropPercent": 100}, "onFailure": "pause", "healthWait": "1s", "applyTimeout": "1h0m0s", "maxConcurrent": 0, "defaultTimezone": "UTC", "failureThreshold": {"maxFailed": 1, "maxFailedPercent": 0}, "timezoneAttribute": "site.timezone", "maintenanceWindows": [], "offlineGracePeriod": "15m0s", "requireRunningProof": true}', '{"purpose": "revert", "previousRevision": "ef4d00702266322165b851ffd18a8b8b4003ab89ce47c5b6487f7c1e75910cbb"}', 'waiting_approval', '', 2, NULL, '2027-01-10 00:44:51.424639+00', '2027-01-10 00:44:51.488637+00', NULL, '2027-01-10 00:44:55.699654+00', NULL, '2027-01-10 00:44:55.699654+00');
INSERT INTO public.rollouts (id, kind, fleet, from_ref, to_ref, origin, created_by, request_reason, policy, annotations, status, status_reason, current_wave, wake_at, created_at, started_at, finished_at, updated_at, analysis, recorded_at) VALUES ('01a2fd0d-ed7c-7af0-a12e-9b2e171db782', 'config', 'branches', '', 'ef4d00702266322165b851ffd18a8b8b4003ab89ce47c5b6487f7c1e75910cbb', 'gitops', 'gitops', '', '{"name": "default", "path": "objects.yaml", "waves": [{"name": "canary", "percent": 30, "requireApproval": false}, {"name": "more", "percent": 60, "requireApproval": false}, {"name": "rest", "percent": 100, "requireApproval": true}], "commit": "ef4d00702266322165b851ffd18a8b8b4003ab89ce47c5b6487f7c1e75910cbb", "freezes": [], "onFailure": "pause", "healthWait": "1s", "applyTimeout": "1h0m0s", "maxConcurrent": 0, "defaultTimezone": "UTC", "failureThreshold": {"maxFailed": 1, "maxFailedPercent": 0}, "timezoneAttribute": "site.timezone", "maintenanceWindows": [], "offlineGracePeriod": "15m0s", "requireRunningProof": true}', '{"previousRevision": "d09503278c0640ee51c6bc649ac4f6b3b81dddaf70def0cdd6e758585b04ac9c"}', 'completed', '', 2, NULL, '2027-01-10 00:44:38.140944+00', '2027-01-10 00:44:38.274561+00', '2027-01-10 00:44:50.351669+00', '2027-01-10 00:44:50.35167+00', NULL, '2027-01-10 00:44:50.35167+00');
INSERT INTO public.rollouts (id, kind, fleet, from_ref, to_ref, origin, created_by, request_reason, policy, annotations, status, status_reason, current_wave, wake_at, created_at, started_at, finished_at, updated_at, analysis, recorded_at) VALUES ('01a2fd0d-edca-7fff-90ed-21514dce3325', 'config', 'kiosks', '', 'ef4d00702266322165b851ffd18a8b8b4003ab89ce47c5b6487f7c1e75910cbb', 'gitops', 'gitops', '', '{"name": "default", "path": "objects.yaml", "waves": [{"name": "canary", "percent": 30, "requireApproval": false}, {"name": "more", "percent": 60, "requireApproval": false}, {"name": "rest", "percent": 100, "requireApproval": true}], "commit": "ef4d00702266322165b851ffd18a8b8b4003ab89ce47c5b6487f7c1e75910cbb", "freezes": [], "onFailure": "pause", "healthWait": "1s", "applyTimeout": "1h0m0s", "maxConcurrent": 0, "defaultTimezone": "UTC", "failureThreshold": {"maxFailed": 1, "maxFailedPercent": 0}, "timezoneAttribute": "site.timezone", "maintenanceWindows": [], "offlineGracePeriod": "15m0s", "requireRunningProof": true}', '{"previousRevision": "d09503278c0640ee51c6bc649ac4f6b3b81dddaf70def0cdd6e758585b04ac9c"}', 'completed', '', 2, NULL, '2027-01-10 00:44:38.218157+00', '2027-01-10 00:44:38.322455+00', '2027-01-10 00:44:45.902784+00', '2027-01-10 00:44:45.902785+00', NULL, '2027-01-10 00:44:45.902785+00');
INSERT INTO public.rollouts (id, kind, fleet, from_ref, to_ref, origin, created_by, request_reason, policy, annotations, status, status_reason, current_wave, wake_at, created_at, started_at, finished_at, updated_at, analysis, recorded_at) VALUES ('01a2fd0e-0d22-71cb-a97b-25955e1e8428', 'config', 'kiosks', '', 'd09503278c0640ee51c6bc649ac4f6b3b81dddaf70def0cdd6e758585b04ac9c', 'ui', 'token:01a2fd0d-a578-7ece-a171-acef719131ba', 'test', '{"name": "default", "path": "objects.yaml", "waves": [{"name": "canary", "percent": 30, "requireApproval": false}, {"name": "more", "percent": 60, "requireApproval": false}, {"name": "rest", "percent": 100, "requireApproval": true}], "commit": "ef4d00702266322165b851ffd18a8b8b4003ab89ce47c5b6487f7c1e75910cbb", "freezes": [], "dataFlow": {"enabled": true, "maxFailedPercent": 1, "maxIncreaseFactor": 0.0, "maxRefusedPercent": 1, "failOnStalledQueue": true, "pauseOnNewWarnings": false, "failOnMissingReports": true, "maxVolumeDropPercent": 100}, "onFailure": "pause", "healthWait": "1s", "applyTimeout": "1h0m0s", "maxConcurrent": 0, "defaultTimezone": "UTC", "failureThreshold": {"maxFailed": 1, "maxFailedPercent": 0}, "timezoneAttribute": "site.timezone", "maintenanceWindows": [], "offlineGracePeriod": "15m0s", "requireRunningProof": true}', '{"purpose": "revert", "previousRevision": "ef4d00702266322165b851ffd18a8b8b4003ab89ce47c5b6487f7c1e75910cbb"}', 'completed', '', 2, NULL, '2027-01-10 00:44:47.00539+00', '2027-01-10 00:44:47.054146+00', '2027-01-10 00:44:54.648949+00', '2027-01-10 00:44:54.64895+00', NULL, '2027-01-10 00:44:54.64895+00');
INSERT INTO public.rollouts (id, kind, fleet, from_ref, to_ref, origin, created_by, request_reason, policy, annotations, status, status_reason, current_wave, wake_at, created_at, started_at, finished_at, updated_at, analysis, recorded_at) VALUES ('01a2fd0e-3518-78da-8be3-febe52bdfd3b', 'config', 'edge', '', 'f2f907b541c56d6203e1e3446e7cee55d8c99e31fbaa133d54c82e2d359e614b', 'gitops', 'gitops', '', '{"name": "default", "path": "objects.yaml", "waves": [{"name": "canary", "percent": 30, "requireApproval": false}, {"name": "more", "percent": 60, "requireApproval": false}, {"name": "rest", "percent": 100, "requireApproval": true}], "commit": "f2f907b541c56d6203e1e3446e7cee55d8c99e31fbaa133d54c82e2d359e614b", "freezes": [], "onFailure": "pause", "healthWait": "1s", "applyTimeout": "1h0m0s", "maxConcurrent": 0, "defaultTimezone": "UTC", "failureThreshold": {"maxFailed": 1, "maxFailedPercent": 0}, "timezoneAttribute": "site.timezone", "maintenanceWindows": [], "offlineGracePeriod": "15m0s", "requireRunningProof": true}', '{"previousRevision": "ef4d00702266322165b851ffd18a8b8b4003ab89ce47c5b6487f7c1e75910cbb", "pausedForFindings": ["output_fell:exporter:otlp_grpc:logs"], "selfTelemetryInterval": "PT5S"}', 'paused', 'in wave 1 ("canary"), otlp_grpc: logs fell by 95 %, from 100 to 4.96 a second, while its input went from 100 to 99.9 a second (on edge-2)', 0, '2027-01-10 00:45:18.764668+00', '2027-01-10 00:44:56.564627+00', '2027-01-10 00:44:56.614337+00', NULL, '2027-01-10 00:45:16.117013+00', '{"doubts": [], "judged": 1, "nextAt": "2027-01-10T00:45:19.989521Z", "proven": [], "pending": 0, "findings": [{"code": "output_fell", "kind": "exporter", "text": "otlp_grpc: logs fell by 95 %, from 100 to 4.96 a second, while its input went from 100 to 99.9 a second", "wave": 0, "hosts": ["edge-2"], "since": "2027-01-10T00:44:57.797Z", "agents": 1, "detail": "", "signal": "logs", "affected": ["01a2fd0d-b6fc-7766-bf82-a20fe184e131"], "severity": "pause", "component": "otlp_grpc", "measurement": {"unit": "items_per_second", "after": 4.9550379513606115, "before": 99.95966629309157, "factor": 0.049575990387264825, "series": [{"at": "2027-01-10T00:44:36.836Z", "changed": 99.975, "control": 99.965}, {"at": "2027-01-10T00:44:42.443Z", "changed": 99.971, "control": 99.969}, {"at": "2027-01-10T00:44:47.489Z", "changed": 100.022, "control": 99.983}, {"at": "2027-01-10T00:44:52.764Z", "changed": 99.871, "control": 99.986}, {"at": "2027-01-10T00:45:03.004Z", "changed": 4.993, "control": 99.989}, {"at": "2027-01-10T00:45:08.070Z", "changed": 4.935, "control": 99.987}, {"at": "2027-01-10T00:45:13.135Z", "changed": 4.935, "control": 99.991}], "changedAt": "2027-01-10T00:44:57.738707Z"}}], "released": ["01a2fd0d-b6fc-7766-bf82-a20fe184e131"], "notChecked": ["the contents of records, after the change to processor probabilistic_sampler"], "releasedAt": "2027-01-10T00:44:56.626266Z", "throughWave": -1, "observedSince": "2027-01-10T00:44:56.612191Z"}', '2027-01-10 00:45:16.117013+00');
INSERT INTO public.rollouts (id, kind, fleet, from_ref, to_ref, origin, created_by, request_reason, policy, annotations, status, status_reason, current_wave, wake_at, created_at, started_at, finished_at, updated_at, analysis, recorded_at) VALUES ('01a2fd0e-87b4-77ce-a95f-7fc288b821dd', 'config', 'gateways', '', 'b42cab2b6d0e03934c5136353842becb3ebba4195b3e4ba580cc4c3387e94939', 'gitops', 'gitops', '', '{"name": "default", "path": "objects.yaml", "waves": [{"name": "canary", "percent": 30, "requireApproval": false}, {"name": "more", "percent": 60, "requireApproval": false}, {"name": "rest", "percent": 100, "requireApproval": true}], "commit": "b42cab2b6d0e03934c5136353842becb3ebba4195b3e4ba580cc4c3387e94939", "freezes": [], "onFailure": "pause", "healthWait": "1s", "applyTimeout": "1h0m0s", "maxConcurrent": 0, "defaultTimezone": "UTC", "failureThreshold": {"maxFailed": 1, "maxFailedPercent": 0}, "timezoneAttribute": "site.timezone", "maintenanceWindows": [], "offlineGracePeriod": "15m0s", "requireRunningProof": true}', '{"previousRevision": "f2f907b541c56d6203e1e3446e7cee55d8c99e31fbaa133d54c82e2d359e614b"}', 'running', '', 1, '2027-01-10 01:45:19.779722+00', '2027-01-10 00:45:17.620941+00', '2027-01-10 00:45:17.661069+00', NULL, '2027-01-10 00:45:19.780198+00', NULL, '2027-01-10 00:45:19.780198+00');

INSERT INTO public.schema_compat (only_row, min_binary_schema) VALUES (true, 1);

INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (1, '9e5eab4deec9b7c238d5a92de224936da318bef26666b0b5b9757d75e67ef397', '2027-01-10 00:44:18.935174+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (2, '3d5f8e3d37e69ce0bbe5c41fc83d22aef356cf1e20add5a7e19581316439cd80', '2027-01-10 00:44:18.943183+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (3, 'c47beaf682725c628780e35af33d3487c942c2b5c1c990c5ec50d519f0386281', '2027-01-10 00:44:18.981019+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (4, '82a3a11565d78349e86dda4df8e484ac48e588bc53975ea35fccd3e91347508b', '2027-01-10 00:44:18.986622+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (5, '20349ff2e8ed94b3c0e6413abe902971c3f096b99ab59abf854a8ddea811be43', '2027-01-10 00:44:18.998559+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (6, '980f6a5c0b4c88fe6817afb054364f4c502e9efbf7fe3eb0975dc3f50d62c885', '2027-01-10 00:44:19.006009+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (7, '0161eda3f6239824c5b1a3f47432e57629857dcbfd2cc67858c84815ca50a3c7', '2027-01-10 00:44:19.010308+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (8, 'e44ccfba53106a43d051fe562905b5195e77528f61f82292f927cda8be4a0e34', '2027-01-10 00:44:19.021855+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (9, '6b7e7712a7bfe08397c9b30114cd556ee03f0370748decf381d6e377515bead6', '2027-01-10 00:44:19.02435+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (10, 'fdc431e52a5d7ae98e93db43ca7b8d71e2900706459c229d5ebbff6dde976bd7', '2027-01-10 00:44:19.027433+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (11, '32b520234df9ce60fe31a55d6196dae4c6cdfa629cec7d0f8bded9018e1301a0', '2027-01-10 00:44:19.030152+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (12, '59e1a691117112d9a11a9b38a594d68ff01ea5e626394001da4f126c469c27ee', '2027-01-10 00:44:19.033096+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (13, '91f37faa8e37cd2ee33fa6d83c1ad519cbf54ba6d2b52ae52c3317ba6aefb549', '2027-01-10 00:44:19.034961+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (14, '2f2c95afb5ceeab22137e8e92c6b3f8ce86f6b9b9788131a85fda9a1846bc7f7', '2027-01-10 00:44:19.03867+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (15, '04899ecd4f965fef243dfa3a15451774bc5a929bac901516b8ad25eeeccc46f6', '2027-01-10 00:44:19.046289+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (16, '78aecd213f6637b6763fa85cff4e273acabe0f26fce88922db9979614285053f', '2027-01-10 00:44:19.049875+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (17, 'e6c86fac25f34f35bf86e02e0ea3d484ec1f7e2f5ef36620b36b3d079a8e0581', '2027-01-10 00:44:19.05346+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (18, '744f0a21375093d78a45b5438a647053b701f855661bddf4517e138fb8e22fd1', '2027-01-10 00:44:19.05507+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (19, '18afcc4eb7428c20b400c98f1832f0b8a66cb805bc598b9ed0ff481e0eeb2377', '2027-01-10 00:44:19.056634+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (20, 'f5439a0a5dd1c6ea646514ee5d0a918030b3d9dfc3da83202216fb07317ff98f', '2027-01-10 00:44:19.064202+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (21, '5e0b39e68b7155d474d1b6e8a2b17033c31a7a195af3bfed64f907dd946aee28', '2027-01-10 00:44:19.070613+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (22, 'c93b548589de33a64f59c9c6dd7008671af8ec7fa657e241e97c73f79d0673ce', '2027-01-10 00:44:19.072736+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (23, '23887a6ea47ed6ee420583fc15ceaf6db08638087fe52a866cfdc95192318ab4', '2027-01-10 00:44:19.074624+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (24, '8b19b4057de7a134c8c1bd45ea77d599973d1e3aceca8f292fe50a5fcb13fbba', '2027-01-10 00:44:19.07635+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (25, 'cd47f42fe8063c74cae018a1070a8d58427f4e4a05ee8a27f0c04492a7415a2b', '2027-01-10 00:44:19.079457+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (26, '5ff01e659258e39d9404b673fa29c6662ef1dcd8ded6dacef7d6dcb83c293dcc', '2027-01-10 00:44:19.082513+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (27, '08a6903f6c40a754098008722c0d4fbf62eeff36a853efb8194d4d869524aa0c', '2027-01-10 00:44:19.090146+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (28, 'aebae61a06c90b05fa22d87ade6003864a030fd22f918a90d410546744370637', '2027-01-10 00:44:19.094372+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (29, '6b2f214f0c36dcef123853d2148c7e5a4a7c4efc9e04d63a47efdd03c5f1a889', '2027-01-10 00:44:19.09756+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (30, '6ed45e04b2a7cc5692d1dea55c1dc41fe856986124e56816dd56285b0da71fe1', '2027-01-10 00:44:19.104029+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (31, '404da1dbdc0a89d4f69ef8f9744239ceea51a7f73a5e70722acc17ac0ea3a9f6', '2027-01-10 00:44:19.111085+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (32, '3451d115fb827b9034411e292c430a82fca627bcb24b0a06acc2cb13250ac9b1', '2027-01-10 00:44:19.120671+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (33, 'e6996500bd8a15f15aeb5615aeb427483383880207121a9501c52fdd142fc4eb', '2027-01-10 00:44:19.133828+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (34, 'e377fa3a892ad2b4f17e027bff6c0986c39d3e755a54c5879dccdd0d41b37b77', '2027-01-10 00:44:19.146448+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (35, 'a71301af94f4f667522ea39f3cf9636cd1f2c8ec451bfc25f2eafcc22621481a', '2027-01-10 00:44:19.150777+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (36, 'd9a92ed8d3537954ea6fc6a1b51c25dc285c05b33afd375f9ba195fcf60d0067', '2027-01-10 00:44:19.15547+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (37, 'cac8953042e1c86b715145292d11c70d36ee54da7e8cb771cf367ffe72d3bcc7', '2027-01-10 00:44:19.157789+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (38, '64fa636cfdd84f64aeff5402753b223448833d5783c38e700fa51ed53506355d', '2027-01-10 00:44:19.176199+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (39, 'd051933b7caf7c0535ca280b5fcc9f6608880b874a03b513a12b74f1bf3769bb', '2027-01-10 00:44:19.180182+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (40, '21802e96de2f9ba68f020f93d300f982d70797c36d33083bb8c6b8a766131281', '2027-01-10 00:44:19.183691+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (41, 'e85ae846de0b6e32750948d455176a81655168ce6abd95bdef1d5c5421b9b69d', '2027-01-10 00:44:19.186759+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (42, 'a5a2d6ca294cd9d90a0f0daad9aa7d0825ff714b32e1c9f16fa82e3c20bd0487', '2027-01-10 00:44:19.19444+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (43, 'fa8a901f3fa9dec4112f7f0c487c396375336e7fb36ff85472a6f8fcd52b4909', '2027-01-10 00:44:19.197444+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (44, '2ea81d57663a3c672959f1584f903fcb59f1e8846de80ca1e4d19db1e4249483', '2027-01-10 00:44:19.209023+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (45, 'd45df6e18649966884b69418087e0a720907db569181d5915f2d8cb7e88a90fe', '2027-01-10 00:44:19.221104+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (46, '4c814a647dbbdf9290dc83bd410b660cbb031fc8e7dae63b79fcab547dbb6100', '2027-01-10 00:44:19.229349+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (47, 'cf47fb92cbd19f17b7510add048d5497bfffec2bbaa8bd056d2ad48d2c9b19e9', '2027-01-10 00:44:19.235515+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (48, '96339be2daa78f77e0714324d952584ea84481ad651eb2318ea43db1b84c4612', '2027-01-10 00:44:19.237459+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (49, '434cd9360cdff16dbd16a81e1965a25516908a2afbee27aa95b8cac84d9144d0', '2027-01-10 00:44:19.238851+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (50, '6d42e983380164f24b583e53d4697056605ff90a16af69b1df14eb781a6ced26', '2027-01-10 00:44:19.243093+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (51, '0f412fe269bde06c757bd56104c9b5b3c550d5c78282b05b80bc36196e49dbe4', '2027-01-10 00:44:19.256371+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (52, 'eb9c9c9b37e6f14d8640b1ef8697ede52d8dbbe19dbfb844ec6091978ec7c755', '2027-01-10 00:44:19.270464+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (53, '006de6c50229a575d285f5362c9622167c364cdc42d1ff36075e20cd690ae749', '2027-01-10 00:44:19.275262+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (54, '995ebf6d86e1fc4a3a25058e5b4009b598ae4c9faa888b97734e1faea2935834', '2027-01-10 00:44:19.285749+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (55, '5ff2c77f7f413112025c9d980677ffaa35868d69970fe7d58676d478291104be', '2027-01-10 00:44:19.289341+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (56, 'd494e692079fd5758e5df8f4e88249f246d104407de1edc7c6e5eb5c5a67c0d2', '2027-01-10 00:44:19.301972+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (57, '2faa05c6c43d279e3b469a745ee8d857bf6f96b6dd364f3d0a04e467cf4a4718', '2027-01-10 00:44:19.305363+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (58, 'e61d49343e09184de7de9043cdca72216764b329f97860abde2e2edeaa05774b', '2027-01-10 00:44:19.308842+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (59, 'a890e4beb8618194328a71a9308ae658aa76f4591a027591ff39e9042c62dd62', '2027-01-10 00:44:19.310081+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (60, '86fd9afb3bb4392ebb6b6210b115c3257517c991e44b5804848e20720bb1cd61', '2027-01-10 00:44:19.318534+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (61, '19cfc4ef5200bd08693cd388851d2226272040520f98fbfac29718d60ba7d556', '2027-01-10 00:44:19.319927+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (62, 'b932fb9ee0fb7a8281e4cfd35c35d7ffadaa6ba89ae48d1a46f020b1d45ec6d6', '2027-01-10 00:44:19.325192+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (63, '3d76526a54e071a261f110782dad676c278be3682d2c25aae53c66de82f87485', '2027-01-10 00:44:19.327737+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (64, '78b6d201aa71b8309f5ce50c93250f27141ecb8ee9651a158f29f0c382f46bba', '2027-01-10 00:44:19.33048+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (65, '9785da99be6f919136881bf72eae94d4fd7b5dcdf06712f2a88d05f20046fcba', '2027-01-10 00:44:19.335297+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (66, 'eecf22978cce8ba0eecced4d05d47442bb49ac833e28396110c2c1033e88b272', '2027-01-10 00:44:19.338565+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (67, '0be7126076c0c0978c05bdfd1cf8c81825547b0e9665dcb78084a3743209a906', '2027-01-10 00:44:19.344997+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (68, '7f0a32a8afa7ce11f0938cf658ca09ef79cab4ecd36ca998b3d175b2808ac69b', '2027-01-10 00:44:19.34757+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (69, '13ba11286f18d658595d0d8fccd2d4bc502b14a58c1c750269d602b673398259', '2027-01-10 00:44:19.349482+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (70, '3e00c60eb88731e49d780933088ef129be2f376c7893c3f508c1a2238f2ff6e3', '2027-01-10 00:44:19.351339+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (71, 'dc21f7a4a5512003d0d6aca3a0c237f48f7f70e5c29e51b4719ef6b5015382aa', '2027-01-10 00:44:19.36097+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (72, 'c977a6b38160f4c7568df45a8375df7ef6b6001eb541277b2d57be4b3a4151e4', '2027-01-10 00:44:19.368163+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (73, '4b2559f255d2b85191d7c32d678cdbfe72e3d0ff7298d5286949ae4908e4fb72', '2027-01-10 00:44:19.370326+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (74, 'cd56af365bd99c1244c03797174c50a736cd263e1e55fcef6270d7b261e7ea46', '2027-01-10 00:44:19.377126+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (75, '38c97f2a462cf1ebc9c1042a4a20eff0f68a83b9959395d69ff868fc1c7e870d', '2027-01-10 00:44:19.38114+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (76, '60ef1f608412f30406d52ca822dda127435af828375448ab5a118c07406e93b0', '2027-01-10 00:44:19.38444+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (77, '4a4b5215ce0b05cd57324bb6ec1300aa077ef00d48b129dffd2e1a9953489c64', '2027-01-10 00:44:19.390508+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (78, 'e65ad2e201ab1b2b237d3c483a6962bd4a5cf0f3d59a3f083da019a3b01e474d', '2027-01-10 00:44:19.391531+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (79, '24799ebe0a1f198a81bd8402d9c0d02b96f3a7cf205fea1cf05fb5074256039c', '2027-01-10 00:44:19.392488+00');

INSERT INTO public.troubled_collectors (agent_id, state, cause, fleet, host_name) VALUES ('01a2fd0d-b6fb-7617-8044-7e63dfb1f20f', 'offline', '', 'gateways', 'gateways-1');
INSERT INTO public.troubled_collectors (agent_id, state, cause, fleet, host_name) VALUES ('01a2fd0d-b6fb-76cc-9e84-34f287ae6c09', 'offline', '', 'branches', 'branches-1');
INSERT INTO public.troubled_collectors (agent_id, state, cause, fleet, host_name) VALUES ('01a2fd0d-b6fc-7766-bf82-a20fe184e131', 'offline', '', 'edge', 'edge-2');
INSERT INTO public.troubled_collectors (agent_id, state, cause, fleet, host_name) VALUES ('01a2fd0d-b6fc-78d1-9b6a-675d686b3985', 'offline', '', 'branches', 'branches-2');
INSERT INTO public.troubled_collectors (agent_id, state, cause, fleet, host_name) VALUES ('01a2fd0d-b6fc-7347-a59f-854f1860832f', 'offline', '', 'edge', 'edge-1');
INSERT INTO public.troubled_collectors (agent_id, state, cause, fleet, host_name) VALUES ('01a2fd0d-b6fb-70ce-bf6d-1e7ae3b5dbb2', 'offline', '', 'stores', 'stores-2');
INSERT INTO public.troubled_collectors (agent_id, state, cause, fleet, host_name) VALUES ('01a2fd0d-b6fb-74b8-af22-6e7f752ab990', 'offline', '', 'gateways', 'gateways-3');
INSERT INTO public.troubled_collectors (agent_id, state, cause, fleet, host_name) VALUES ('01a2fd0d-b6fb-79b1-bba0-cc5dddb6673b', 'offline', '', 'kiosks', 'kiosks-3');
INSERT INTO public.troubled_collectors (agent_id, state, cause, fleet, host_name) VALUES ('01a2fd0d-b6fb-758c-af88-28db8382a83e', 'offline', '', 'gateways', 'gateways-2');
INSERT INTO public.troubled_collectors (agent_id, state, cause, fleet, host_name) VALUES ('01a2fd0d-b6fb-752b-9045-fa0e95bfcf3c', 'offline', '', 'kiosks', 'kiosks-2');
INSERT INTO public.troubled_collectors (agent_id, state, cause, fleet, host_name) VALUES ('01a2fd0d-b6fc-706e-98d2-4d1db432945f', 'offline', '', 'branches', 'branches-3');
INSERT INTO public.troubled_collectors (agent_id, state, cause, fleet, host_name) VALUES ('01a2fd0d-b6fc-75e1-8676-9c4a1426a6ca', 'offline', '', 'edge', 'edge-3');
INSERT INTO public.troubled_collectors (agent_id, state, cause, fleet, host_name) VALUES ('01a2fd0d-b66c-7510-b82b-f7f1636a9d39', 'offline', '', 'stores', 'stores-1');
INSERT INTO public.troubled_collectors (agent_id, state, cause, fleet, host_name) VALUES ('01a2fd0d-b6fb-7454-a504-7b968ceaae12', 'offline', '', 'kiosks', 'kiosks-1');
INSERT INTO public.troubled_collectors (agent_id, state, cause, fleet, host_name) VALUES ('01a2fd0d-b6fb-7ade-bbb4-e5dec243471e', 'offline', '', 'stores', 'stores-3');

SELECT pg_catalog.setval('public.agent_events_id_seq', 93, true);

SELECT pg_catalog.setval('public.audit_events_id_seq', 22, true);

SELECT pg_catalog.setval('public.gitops_syncs_id_seq', 6, true);

SELECT pg_catalog.setval('public.rollout_events_id_seq', 56, true);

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

