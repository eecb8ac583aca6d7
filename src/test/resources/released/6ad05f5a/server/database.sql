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
  DELETE FROM troubled_collectors
    WHERE agent_id = ANY (ARRAY(SELECT agent_id FROM was WHERE collector_is_unsettled(kind, state)));
  INSERT INTO troubled_collectors
    SELECT agent_id, state, cause, fleet, host_name FROM becomes WHERE collector_is_unsettled(kind, state);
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

CREATE FUNCTION public.agent_listing_updater() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO '$user', 'public'
    AS $$
BEGIN
  UPDATE agent_listing SET updater = latest.state, update_cause = latest.cause
  FROM (
    SELECT collector.id,
      CASE WHEN linked.id IS NULL THEN 'none'
        WHEN linked.update_state IN ('', 'succeeded') THEN 'ready'
        ELSE linked.update_state END AS state,
      CASE WHEN linked.update_state IN ('failed', 'rolled_back') THEN linked.health_cause
        ELSE '' END AS cause
    FROM unnest(ARRAY[OLD.linked_collector, NEW.linked_collector]) AS collector (id)
    LEFT JOIN LATERAL (
      SELECT agents.id, update_state, health_cause FROM agents
      WHERE linked_collector = collector.id
      ORDER BY online DESC, connected_at DESC NULLS LAST, agents.id LIMIT 1) AS linked ON true
  ) AS latest
  WHERE agent_id = latest.id
    AND (updater, update_cause) IS DISTINCT FROM (latest.state, latest.cause);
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
    bridged_versions jsonb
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
    PERFORM agent_tallies_move('platform', agent_platform(OLD), agent_platform(NEW)),
      agent_tallies_move('credential',
        CASE WHEN OLD.kind <> 'updater' THEN ARRAY[OLD.credential] END,
        CASE WHEN NEW.kind <> 'updater' THEN ARRAY[NEW.credential] END);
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
    history bytea DEFAULT '\x'::bytea NOT NULL
)
WITH (fillfactor='50', toast_tuple_target='8160');
ALTER TABLE ONLY public.agent_flows ALTER COLUMN agent_id SET STATISTICS 20;
ALTER TABLE ONLY public.agent_flows ALTER COLUMN version SET STATISTICS 20;
ALTER TABLE ONLY public.agent_flows ALTER COLUMN expires_at SET STATISTICS 20;
ALTER TABLE ONLY public.agent_flows ALTER COLUMN rates SET STATISTICS 0;
ALTER TABLE ONLY public.agent_flows ALTER COLUMN errors SET STATISTICS 0;
ALTER TABLE ONLY public.agent_flows ALTER COLUMN history SET STATISTICS 0;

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
    use_count bigint DEFAULT 0 NOT NULL
);

CREATE TABLE public.fleet_baselines (
    fleet text NOT NULL,
    good_revision text,
    stopped_rollout uuid,
    stopped_revision text,
    failing boolean NOT NULL,
    counted_rollout uuid,
    counted_at timestamp with time zone,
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
    CONSTRAINT fleet_pins_state_check CHECK ((state = ANY (ARRAY['requested'::text, 'active'::text, 'releasing'::text, 'released'::text])))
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
    changelog_problem text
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
    follows_pins boolean DEFAULT false NOT NULL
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
    result jsonb
);

CREATE TABLE public.rollout_news (
    rollout_id uuid NOT NULL,
    agent_id uuid NOT NULL,
    changed_in xid8 NOT NULL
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
    CONSTRAINT rollouts_kind_check CHECK ((kind = ANY (ARRAY['config'::text, 'version'::text]))),
    CONSTRAINT rollouts_origin_check CHECK ((origin = ANY (ARRAY['gitops'::text, 'ui'::text]))),
    CONSTRAINT rollouts_status_check CHECK ((status = ANY (ARRAY['pending'::text, 'running'::text, 'waiting_approval'::text, 'paused'::text, 'completed'::text, 'failed'::text, 'aborted'::text, 'rolling_back'::text, 'rolled_back'::text, 'superseded'::text])))
);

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

INSERT INTO public.agent_components (agent_id, fleet, components) VALUES ('01a2b928-8c21-7b6f-91e6-e2816cb00581', 'branches', 'exporter/otlp_grpc processor/batch processor/memory_limiter processor/resource receiver/otlp');
INSERT INTO public.agent_components (agent_id, fleet, components) VALUES ('01a2b928-8c21-70eb-927e-4aad7f804854', 'branches', 'exporter/otlp_grpc processor/batch processor/memory_limiter processor/resource receiver/otlp');
INSERT INTO public.agent_components (agent_id, fleet, components) VALUES ('01a2b928-8c21-7852-a912-b634bcad255f', 'branches', 'exporter/otlp_grpc processor/batch processor/memory_limiter processor/resource receiver/otlp');
INSERT INTO public.agent_components (agent_id, fleet, components) VALUES ('01a2b928-8c21-7f5f-82a0-cc3567abfdd1', 'edge', 'exporter/otlp_grpc processor/batch processor/probabilistic_sampler receiver/otlp');
INSERT INTO public.agent_components (agent_id, fleet, components) VALUES ('01a2b928-8c21-7afa-b33a-ec452528ccc5', 'edge', 'exporter/otlp_grpc processor/batch processor/probabilistic_sampler receiver/otlp');
INSERT INTO public.agent_components (agent_id, fleet, components) VALUES ('01a2b928-8c21-7b53-94ed-1567c75f443e', 'edge', 'exporter/otlp_grpc processor/batch processor/probabilistic_sampler receiver/otlp');
INSERT INTO public.agent_components (agent_id, fleet, components) VALUES ('01a2b928-8c1e-7c13-9491-49d1bbf754c9', 'gateways', 'exporter/otlp_grpc processor/batch processor/memory_limiter processor/resource receiver/otlp');
INSERT INTO public.agent_components (agent_id, fleet, components) VALUES ('01a2b928-8c1e-75f4-a0bb-35434839f25c', 'gateways', 'exporter/otlp_grpc processor/batch processor/memory_limiter processor/resource receiver/otlp');
INSERT INTO public.agent_components (agent_id, fleet, components) VALUES ('01a2b928-8c1e-7610-9b57-fb6d069ce131', 'gateways', 'exporter/otlp_grpc processor/batch processor/memory_limiter processor/resource receiver/otlp');
INSERT INTO public.agent_components (agent_id, fleet, components) VALUES ('01a2b928-8c1e-7cba-8f3c-44856d84a087', 'kiosks', 'exporter/otlp_grpc processor/batch processor/memory_limiter processor/resource receiver/otlp');
INSERT INTO public.agent_components (agent_id, fleet, components) VALUES ('01a2b928-8c20-706a-a49e-cc92725fa05d', 'kiosks', 'exporter/otlp_grpc processor/batch processor/memory_limiter processor/resource receiver/otlp');
INSERT INTO public.agent_components (agent_id, fleet, components) VALUES ('01a2b928-8c20-753d-9081-7912d51cc42b', 'kiosks', 'exporter/otlp_grpc processor/batch processor/memory_limiter processor/resource receiver/otlp');
INSERT INTO public.agent_components (agent_id, fleet, components) VALUES ('01a2b928-8bd4-740c-a8c2-95564e4b5b32', 'stores', 'exporter/otlp_grpc processor/batch processor/memory_limiter processor/resource receiver/otlp');
INSERT INTO public.agent_components (agent_id, fleet, components) VALUES ('01a2b928-8c1e-77c5-9fa1-d9a73ca9d80b', 'stores', 'exporter/otlp_grpc processor/batch processor/memory_limiter processor/resource receiver/otlp');
INSERT INTO public.agent_components (agent_id, fleet, components) VALUES ('01a2b928-8c1e-7829-83b1-1fbf5d0393a4', 'stores', 'exporter/otlp_grpc processor/batch processor/memory_limiter processor/resource receiver/otlp');

INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('ok', '', 'online', 'healthy', 'collector', '0.149.0', 'stores', 'in_sync', 'verified', 'none', 'linux', 'stores', '', 3);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('ok', '', 'online', 'healthy', 'collector', '0.149.0', 'gateways', 'in_sync', 'verified', 'none', 'linux', 'gateways', '', 1);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('applying', '', 'online', 'healthy', 'collector', '0.149.0', 'gateways', 'pending', 'unknown', 'none', 'linux', 'gateways', '', 1);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('waiting', '', 'online', 'healthy', 'collector', '0.149.0', 'gateways', 'drift', 'verified', 'none', 'linux', 'gateways', '', 1);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('offline', '', 'offline', 'unknown', 'collector', '0.149.0', 'branches', 'drift', 'verified', 'none', 'linux', 'branches', '', 1);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('ok', '', 'online', 'healthy', 'collector', '0.149.0', 'stores', 'in_sync', 'verified', 'none', 'linux', 'stores', '', -3);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('waiting', '', 'online', 'healthy', 'collector', '0.149.0', 'edge', 'drift', 'verified', 'none', 'linux', 'edge', '', -2);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('applying', '', 'online', 'healthy', 'collector', '0.149.0', 'gateways', 'pending', 'unknown', 'none', 'linux', 'gateways', '', -1);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('waiting', '', 'online', 'healthy', 'collector', '0.149.0', 'branches', 'drift', 'verified', 'none', 'linux', 'branches', '', -1);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('ok', '', 'online', 'healthy', 'collector', '0.149.0', 'kiosks', 'in_sync', 'verified', 'none', 'linux', 'kiosks', '', 3);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('ok', '', 'online', 'healthy', 'collector', '0.149.0', 'branches', 'in_sync', 'verified', 'none', 'linux', 'branches', '', 2);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('waiting', '', 'online', 'healthy', 'collector', '0.149.0', 'branches', 'drift', 'verified', 'none', 'linux', 'branches', '', 1);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('ok', '', 'online', 'healthy', 'collector', '0.149.0', 'edge', 'in_sync', 'verified', 'none', 'linux', 'edge', '', 1);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('waiting', '', 'online', 'healthy', 'collector', '0.149.0', 'edge', 'drift', 'verified', 'none', 'linux', 'edge', '', 2);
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

INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (1, '01a2b928-8c21-7b6f-91e6-e2816cb00581', '2026-12-27 20:19:33.011613+00', 'registered', 'info', 'registered as collector', '{}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (2, '01a2b928-8c21-7b6f-91e6-e2816cb00581', '2026-12-27 20:19:33.087603+00', 'fleet_changed', 'info', 'joined the fleet branches', '{"to": "branches", "from": ""}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (3, '01a2b928-8c21-7b6f-91e6-e2816cb00581', '2026-12-27 20:19:33.011613+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "ea21931372624a0706e780cfaa300a03383a77f02b295b4a5190ebe4b2047453"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (4, '01a2b928-8c21-7b6f-91e6-e2816cb00581', '2026-12-27 20:19:33.371871+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "ea21931372624a0706e780cfaa300a03383a77f02b295b4a5190ebe4b2047453"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (5, '01a2b928-8c21-70eb-927e-4aad7f804854', '2026-12-27 20:19:33.44589+00', 'registered', 'info', 'registered as collector', '{}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (6, '01a2b928-8c21-70eb-927e-4aad7f804854', '2026-12-27 20:19:33.459457+00', 'fleet_changed', 'info', 'joined the fleet branches', '{"to": "branches", "from": ""}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (7, '01a2b928-8c21-70eb-927e-4aad7f804854', '2026-12-27 20:19:33.44589+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "c2dec7c94d3bea600060d9c1321d344a91010cb0da0417a432551f56c415c538"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (8, '01a2b928-8c21-70eb-927e-4aad7f804854', '2026-12-27 20:19:33.520322+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "c2dec7c94d3bea600060d9c1321d344a91010cb0da0417a432551f56c415c538"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (9, '01a2b928-8c21-7852-a912-b634bcad255f', '2026-12-27 20:19:33.568471+00', 'registered', 'info', 'registered as collector', '{}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (10, '01a2b928-8c21-7852-a912-b634bcad255f', '2026-12-27 20:19:33.585377+00', 'fleet_changed', 'info', 'joined the fleet branches', '{"to": "branches", "from": ""}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (11, '01a2b928-8c21-7852-a912-b634bcad255f', '2026-12-27 20:19:33.568471+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "49caac899aeb8813b2621333c3adbe1ce265b2b85add4d7bc423992beb5fecdd"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (12, '01a2b928-8c21-7852-a912-b634bcad255f', '2026-12-27 20:19:33.632749+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "49caac899aeb8813b2621333c3adbe1ce265b2b85add4d7bc423992beb5fecdd"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (13, '01a2b928-8c21-7f5f-82a0-cc3567abfdd1', '2026-12-27 20:19:33.672934+00', 'registered', 'info', 'registered as collector', '{}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (14, '01a2b928-8c21-7f5f-82a0-cc3567abfdd1', '2026-12-27 20:19:33.69394+00', 'fleet_changed', 'info', 'joined the fleet edge', '{"to": "edge", "from": ""}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (15, '01a2b928-8c21-7f5f-82a0-cc3567abfdd1', '2026-12-27 20:19:33.672934+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "4859396878bc4d5ca2467257fd84736da78a737fbddbfc76b92b3c3e131dbb1c"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (16, '01a2b928-8c21-7f5f-82a0-cc3567abfdd1', '2026-12-27 20:19:33.770624+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "4859396878bc4d5ca2467257fd84736da78a737fbddbfc76b92b3c3e131dbb1c"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (17, '01a2b928-8c21-7afa-b33a-ec452528ccc5', '2026-12-27 20:19:33.813663+00', 'registered', 'info', 'registered as collector', '{}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (18, '01a2b928-8c21-7afa-b33a-ec452528ccc5', '2026-12-27 20:19:33.822736+00', 'fleet_changed', 'info', 'joined the fleet edge', '{"to": "edge", "from": ""}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (19, '01a2b928-8c21-7afa-b33a-ec452528ccc5', '2026-12-27 20:19:33.813663+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "4859396878bc4d5ca2467257fd84736da78a737fbddbfc76b92b3c3e131dbb1c"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (20, '01a2b928-8c21-7afa-b33a-ec452528ccc5', '2026-12-27 20:19:33.870789+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "4859396878bc4d5ca2467257fd84736da78a737fbddbfc76b92b3c3e131dbb1c"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (21, '01a2b928-8c21-7b53-94ed-1567c75f443e', '2026-12-27 20:19:33.925368+00', 'registered', 'info', 'registered as collector', '{}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (22, '01a2b928-8c21-7b53-94ed-1567c75f443e', '2026-12-27 20:19:33.937402+00', 'fleet_changed', 'info', 'joined the fleet edge', '{"to": "edge", "from": ""}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (23, '01a2b928-8c21-7b53-94ed-1567c75f443e', '2026-12-27 20:19:33.925368+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "4859396878bc4d5ca2467257fd84736da78a737fbddbfc76b92b3c3e131dbb1c"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (24, '01a2b928-8c21-7b53-94ed-1567c75f443e', '2026-12-27 20:19:33.959619+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "4859396878bc4d5ca2467257fd84736da78a737fbddbfc76b92b3c3e131dbb1c"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (25, '01a2b928-8c1e-7c13-9491-49d1bbf754c9', '2026-12-27 20:19:33.993968+00', 'registered', 'info', 'registered as collector', '{}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (26, '01a2b928-8c1e-7c13-9491-49d1bbf754c9', '2026-12-27 20:19:33.999268+00', 'fleet_changed', 'info', 'joined the fleet gateways', '{"to": "gateways", "from": ""}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (27, '01a2b928-8c1e-7c13-9491-49d1bbf754c9', '2026-12-27 20:19:33.993968+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "c49643628a15c8051ca8f868827454c185f702dacec5339d31c1368fcd4fcc1e"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (28, '01a2b928-8c1e-7c13-9491-49d1bbf754c9', '2026-12-27 20:19:34.043733+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "c49643628a15c8051ca8f868827454c185f702dacec5339d31c1368fcd4fcc1e"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (29, '01a2b928-8c1e-75f4-a0bb-35434839f25c', '2026-12-27 20:19:34.092854+00', 'registered', 'info', 'registered as collector', '{}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (30, '01a2b928-8c1e-75f4-a0bb-35434839f25c', '2026-12-27 20:19:34.11784+00', 'fleet_changed', 'info', 'joined the fleet gateways', '{"to": "gateways", "from": ""}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (31, '01a2b928-8c1e-75f4-a0bb-35434839f25c', '2026-12-27 20:19:34.092854+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "b4dd31db8474ff57944a74bc5bb5f088736eb9e0d7369e5dfc3c41fdd3215918"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (32, '01a2b928-8c1e-75f4-a0bb-35434839f25c', '2026-12-27 20:19:34.166332+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "b4dd31db8474ff57944a74bc5bb5f088736eb9e0d7369e5dfc3c41fdd3215918"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (33, '01a2b928-8c1e-7610-9b57-fb6d069ce131', '2026-12-27 20:19:34.215076+00', 'registered', 'info', 'registered as collector', '{}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (34, '01a2b928-8c1e-7610-9b57-fb6d069ce131', '2026-12-27 20:19:34.222065+00', 'fleet_changed', 'info', 'joined the fleet gateways', '{"to": "gateways", "from": ""}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (35, '01a2b928-8c1e-7610-9b57-fb6d069ce131', '2026-12-27 20:19:34.215076+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "6d5d6308c650d4b7548f72551ee184b834499b4e76156b460a4ca3d7d1d90912"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (36, '01a2b928-8c1e-7610-9b57-fb6d069ce131', '2026-12-27 20:19:34.258046+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "6d5d6308c650d4b7548f72551ee184b834499b4e76156b460a4ca3d7d1d90912"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (37, '01a2b928-8c1e-7cba-8f3c-44856d84a087', '2026-12-27 20:19:34.289988+00', 'registered', 'info', 'registered as collector', '{}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (38, '01a2b928-8c1e-7cba-8f3c-44856d84a087', '2026-12-27 20:19:34.300763+00', 'fleet_changed', 'info', 'joined the fleet kiosks', '{"to": "kiosks", "from": ""}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (39, '01a2b928-8c1e-7cba-8f3c-44856d84a087', '2026-12-27 20:19:34.289988+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "748ca6b6fa732d9c76471d12e685960b62d10d0253da2aabdaec393972789435"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (40, '01a2b928-8c1e-7cba-8f3c-44856d84a087', '2026-12-27 20:19:34.347741+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "748ca6b6fa732d9c76471d12e685960b62d10d0253da2aabdaec393972789435"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (41, '01a2b928-8c20-706a-a49e-cc92725fa05d', '2026-12-27 20:19:34.376+00', 'registered', 'info', 'registered as collector', '{}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (42, '01a2b928-8c20-706a-a49e-cc92725fa05d', '2026-12-27 20:19:34.385141+00', 'fleet_changed', 'info', 'joined the fleet kiosks', '{"to": "kiosks", "from": ""}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (43, '01a2b928-8c20-706a-a49e-cc92725fa05d', '2026-12-27 20:19:34.376+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "f45d07b9afc58e4d6902f8aca4c910df66cbd4d6b685e3c6f2f958355106445e"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (44, '01a2b928-8c20-706a-a49e-cc92725fa05d', '2026-12-27 20:19:34.423789+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "f45d07b9afc58e4d6902f8aca4c910df66cbd4d6b685e3c6f2f958355106445e"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (45, '01a2b928-8c20-753d-9081-7912d51cc42b', '2026-12-27 20:19:34.46247+00', 'registered', 'info', 'registered as collector', '{}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (46, '01a2b928-8c20-753d-9081-7912d51cc42b', '2026-12-27 20:19:34.474196+00', 'fleet_changed', 'info', 'joined the fleet kiosks', '{"to": "kiosks", "from": ""}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (47, '01a2b928-8c20-753d-9081-7912d51cc42b', '2026-12-27 20:19:34.46247+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "0475640c39986241b33ac3b24c0826cb84589ffcda06905c0930d9178543cdae"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (48, '01a2b928-8c20-753d-9081-7912d51cc42b', '2026-12-27 20:19:34.51844+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "0475640c39986241b33ac3b24c0826cb84589ffcda06905c0930d9178543cdae"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (49, '01a2b928-8bd4-740c-a8c2-95564e4b5b32', '2026-12-27 20:19:34.556758+00', 'registered', 'info', 'registered as collector', '{}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (50, '01a2b928-8bd4-740c-a8c2-95564e4b5b32', '2026-12-27 20:19:34.570964+00', 'fleet_changed', 'info', 'joined the fleet stores', '{"to": "stores", "from": ""}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (51, '01a2b928-8bd4-740c-a8c2-95564e4b5b32', '2026-12-27 20:19:34.556758+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "cd81555694c1a1a1b98dea3f93266a58f9198b5863e2b4a11b2c8ac5d00c1862"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (52, '01a2b928-8bd4-740c-a8c2-95564e4b5b32', '2026-12-27 20:19:34.604327+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "cd81555694c1a1a1b98dea3f93266a58f9198b5863e2b4a11b2c8ac5d00c1862"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (53, '01a2b928-8c1e-77c5-9fa1-d9a73ca9d80b', '2026-12-27 20:19:34.656852+00', 'registered', 'info', 'registered as collector', '{}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (54, '01a2b928-8c1e-77c5-9fa1-d9a73ca9d80b', '2026-12-27 20:19:34.673985+00', 'fleet_changed', 'info', 'joined the fleet stores', '{"to": "stores", "from": ""}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (55, '01a2b928-8c1e-77c5-9fa1-d9a73ca9d80b', '2026-12-27 20:19:34.656852+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "202bffe6dd507cecd670fe80b66d3cb4fb15005c7a2d4d0d895bd0b028c99da9"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (56, '01a2b928-8c1e-77c5-9fa1-d9a73ca9d80b', '2026-12-27 20:19:34.716003+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "202bffe6dd507cecd670fe80b66d3cb4fb15005c7a2d4d0d895bd0b028c99da9"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (57, '01a2b928-8c1e-7829-83b1-1fbf5d0393a4', '2026-12-27 20:19:34.757636+00', 'registered', 'info', 'registered as collector', '{}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (58, '01a2b928-8c1e-7829-83b1-1fbf5d0393a4', '2026-12-27 20:19:34.76999+00', 'fleet_changed', 'info', 'joined the fleet stores', '{"to": "stores", "from": ""}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (59, '01a2b928-8c1e-7829-83b1-1fbf5d0393a4', '2026-12-27 20:19:34.757636+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "239a6385f466c2e9d559b6b7377ae00f886373f30a0cd178edd2a0d7ae6af2c0"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (60, '01a2b928-8c1e-7829-83b1-1fbf5d0393a4', '2026-12-27 20:19:34.807344+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "239a6385f466c2e9d559b6b7377ae00f886373f30a0cd178edd2a0d7ae6af2c0"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (61, '01a2b928-8bd4-740c-a8c2-95564e4b5b32', '2026-12-27 20:19:36.936688+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "bb00482f4453d6801059dde62def9064966f9819940c79b3325fbf7a6a0420c9"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (62, '01a2b928-8bd4-740c-a8c2-95564e4b5b32', '2026-12-27 20:19:36.96362+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "bb00482f4453d6801059dde62def9064966f9819940c79b3325fbf7a6a0420c9"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (63, '01a2b928-8c1e-7829-83b1-1fbf5d0393a4', '2026-12-27 20:19:39.06698+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "05e5857947c939ec6964669d0f7c365314d738bfef1f4b308593c6a1c7a214ba"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (64, '01a2b928-8c1e-7829-83b1-1fbf5d0393a4', '2026-12-27 20:19:39.089926+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "05e5857947c939ec6964669d0f7c365314d738bfef1f4b308593c6a1c7a214ba"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (65, '01a2b928-8c1e-77c5-9fa1-d9a73ca9d80b', '2026-12-27 20:19:42.192803+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "09eb3d6940dff5f52f79951def0c24559ed0cf957b4ccbd2c81072f9a46aaa2a"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (66, '01a2b928-8c1e-77c5-9fa1-d9a73ca9d80b', '2026-12-27 20:19:42.217265+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "09eb3d6940dff5f52f79951def0c24559ed0cf957b4ccbd2c81072f9a46aaa2a"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (71, '01a2b928-8c21-7b6f-91e6-e2816cb00581', '2026-12-27 20:19:48.056428+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "b0d686b3b45e78a36aca3f9ea9f5ff912aa20669f537c9a0fcbb0c37987b9a96"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (72, '01a2b928-8c21-7b6f-91e6-e2816cb00581', '2026-12-27 20:19:48.073472+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "b0d686b3b45e78a36aca3f9ea9f5ff912aa20669f537c9a0fcbb0c37987b9a96"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (73, '01a2b928-8c20-753d-9081-7912d51cc42b', '2026-12-27 20:19:48.204646+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "c17e691e41b962ec34b972dd12a18fddf803105e7ee38da6c051c0cd4428acb4"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (74, '01a2b928-8c20-753d-9081-7912d51cc42b', '2026-12-27 20:19:48.234786+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "c17e691e41b962ec34b972dd12a18fddf803105e7ee38da6c051c0cd4428acb4"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (75, '01a2b928-8c1e-7cba-8f3c-44856d84a087', '2026-12-27 20:19:51.557134+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "501dd8f629124dd09873543fc73eb340c9071e92c935d78d781305a4ae16e7bb"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (76, '01a2b928-8c1e-7cba-8f3c-44856d84a087', '2026-12-27 20:19:51.567938+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "501dd8f629124dd09873543fc73eb340c9071e92c935d78d781305a4ae16e7bb"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (83, '01a2b928-8c21-70eb-927e-4aad7f804854', '2026-12-27 20:19:58.964022+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "c2dec7c94d3bea600060d9c1321d344a91010cb0da0417a432551f56c415c538"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (84, '01a2b928-8c21-70eb-927e-4aad7f804854', '2026-12-27 20:19:58.971937+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "c2dec7c94d3bea600060d9c1321d344a91010cb0da0417a432551f56c415c538"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (85, '01a2b928-8c21-7852-a912-b634bcad255f', '2026-12-27 20:20:00.316005+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "49caac899aeb8813b2621333c3adbe1ce265b2b85add4d7bc423992beb5fecdd"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (86, '01a2b928-8c21-7852-a912-b634bcad255f', '2026-12-27 20:20:00.329454+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "49caac899aeb8813b2621333c3adbe1ce265b2b85add4d7bc423992beb5fecdd"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (87, '01a2b928-8c1e-7cba-8f3c-44856d84a087', '2026-12-27 20:20:00.406527+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "748ca6b6fa732d9c76471d12e685960b62d10d0253da2aabdaec393972789435"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (88, '01a2b928-8c1e-7cba-8f3c-44856d84a087', '2026-12-27 20:20:00.423884+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "748ca6b6fa732d9c76471d12e685960b62d10d0253da2aabdaec393972789435"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (89, '01a2b928-8c21-7afa-b33a-ec452528ccc5', '2026-12-27 20:20:04.443019+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "44756e60723f10be5cf1391075adadb4ea016e407d43876bce4031f08301e197"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (90, '01a2b928-8c21-7afa-b33a-ec452528ccc5', '2026-12-27 20:20:04.457571+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "44756e60723f10be5cf1391075adadb4ea016e407d43876bce4031f08301e197"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (91, '01a2b928-8c1e-7610-9b57-fb6d069ce131', '2026-12-27 20:20:21.045472+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "6896ca3ba915ef7c9321ca01c5e361b1dcf990580a55b6f182a0b7fe3e51e159"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (92, '01a2b928-8c1e-7610-9b57-fb6d069ce131', '2026-12-27 20:20:21.057361+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "6896ca3ba915ef7c9321ca01c5e361b1dcf990580a55b6f182a0b7fe3e51e159"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (93, '01a2b928-8c1e-75f4-a0bb-35434839f25c', '2026-12-27 20:20:23.108451+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "4630616b21fcdb7fb13d4f8c73c6eb8f62cc6f3d0854449da154634815a9c097"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (67, '01a2b928-8c21-7852-a912-b634bcad255f', '2026-12-27 20:19:46.08264+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "8d642321c0b6d0ee46996820e43685f8d9f437c974d7845250100d631cbe54bf"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (68, '01a2b928-8c21-7852-a912-b634bcad255f', '2026-12-27 20:19:46.1051+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "8d642321c0b6d0ee46996820e43685f8d9f437c974d7845250100d631cbe54bf"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (69, '01a2b928-8c20-706a-a49e-cc92725fa05d', '2026-12-27 20:19:46.227252+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "5308294fe4b9ecfa7d8cea718012a126f30c9f9c7aa511a68ba1589b5d2e9664"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (70, '01a2b928-8c20-706a-a49e-cc92725fa05d', '2026-12-27 20:19:46.243786+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "5308294fe4b9ecfa7d8cea718012a126f30c9f9c7aa511a68ba1589b5d2e9664"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (77, '01a2b928-8c20-753d-9081-7912d51cc42b', '2026-12-27 20:19:54.756829+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "0475640c39986241b33ac3b24c0826cb84589ffcda06905c0930d9178543cdae"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (78, '01a2b928-8c20-753d-9081-7912d51cc42b', '2026-12-27 20:19:54.768496+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "0475640c39986241b33ac3b24c0826cb84589ffcda06905c0930d9178543cdae"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (79, '01a2b928-8c21-70eb-927e-4aad7f804854', '2026-12-27 20:19:56.121654+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "02359c231120ca4a925fe18de94502360ba3d62099fe105fb22d3d298d86b04f"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (80, '01a2b928-8c21-70eb-927e-4aad7f804854', '2026-12-27 20:19:56.13829+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "02359c231120ca4a925fe18de94502360ba3d62099fe105fb22d3d298d86b04f"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (81, '01a2b928-8c20-706a-a49e-cc92725fa05d', '2026-12-27 20:19:57.149587+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "f45d07b9afc58e4d6902f8aca4c910df66cbd4d6b685e3c6f2f958355106445e"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (82, '01a2b928-8c20-706a-a49e-cc92725fa05d', '2026-12-27 20:19:57.163822+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "f45d07b9afc58e4d6902f8aca4c910df66cbd4d6b685e3c6f2f958355106445e"}');

INSERT INTO public.agent_flows (agent_id, version, expires_at, rates, errors, history) VALUES ('01a2b928-8c21-7b53-94ed-1567c75f443e', 9, '2026-12-27 20:20:49.28+00', '\x0100020000096f746c705f67727063000100046f746c7000000200000442c7e71300010142c7e7130000000000000000', '\x01', '\x0100020000096f746c705f67727063000100046f746c700008000001a2b9289306000001a2b9289306000001a2b928a6fb000200000442c7a5ce00010142c7a5ce0000000000000000000001a2b9289306000001a2b928a6fb000001a2b928bbfa000200000442c8270800010142c827080000000000000000000001a2b9289306000001a2b928bbfa000001a2b928d2e6000200000442c80afb00010142c80afb0000000000000000000001a2b9289306000001a2b928d2e6000001a2b928e6c6000200000442c8005b00010142c8005b0000000000000000000001a2b9289306000001a2b928e6c6000001a2b928fb02000200000442c7f59800010142c7f5980000000000000000000001a2b9289306000001a2b928fb02000001a2b9291202000200000442c81b8b00010142c81b8b0000000000000000000001a2b9289306000001a2b9291202000001a2b9292685000200000442c7b5db00010142c7b5db0000000000000000000001a2b9289306000001a2b9292685000001a2b9293a68000200000442c819d800010142c819d8000000000000000018f535cb5e15bc5b18f535d5588951b600000200000440b0bd000000000000010140b0bd000000000000000000000000000000000000000000000001a2b9293a68000001a2b9289306');
INSERT INTO public.agent_flows (agent_id, version, expires_at, rates, errors, history) VALUES ('01a2b928-8c21-7f5f-82a0-cc3567abfdd1', 9, '2026-12-27 20:20:49.28+00', '\x0100020000096f746c705f67727063000100046f746c7000000200000442c817d900010142c817d90000000000000000', '\x01', '\x0100020000096f746c705f67727063000100046f746c700008000001a2b928924c000001a2b928924c000001a2b928a67b000200000442c7baa300010142c7baa30000000000000000000001a2b928924c000001a2b928a67b000001a2b928bbab000200000442c7f3ef00010142c7f3ef0000000000000000000001a2b928924c000001a2b928bbab000001a2b928d2be000200000442c8081800010142c808180000000000000000000001a2b928924c000001a2b928d2be000001a2b928e69e000200000442c81f2a00010142c81f2a0000000000000000000001a2b928924c000001a2b928e69e000001a2b928fae7000200000442c7e92a00010142c7e92a0000000000000000000001a2b928924c000001a2b928fae7000001a2b92911eb000200000442c7fe2900010142c7fe290000000000000000000001a2b928924c000001a2b92911eb000001a2b9292667000200000442c8266200010142c826620000000000000000000001a2b928924c000001a2b9292667000001a2b9293a5c000200000442c808ed00010142c808ed000000000000000018f535cb51b1260d18f535d557d5656500000200000440b0d1000000000000010140b0d1000000000000000000000000000000000000000000000001a2b9293a5c000001a2b928924c');
INSERT INTO public.agent_flows (agent_id, version, expires_at, rates, errors, history) VALUES ('01a2b928-8c21-7afa-b33a-ec452528ccc5', 9, '2026-12-27 20:20:54.208+00', '\x0100020000096f746c705f67727063000100046f746c70000002000004409f5e5e00010142c7ec7d0000000000000000', '\x01', '\x0100020000096f746c705f67727063000100046f746c700008000001a2b92892aa000001a2b92892aa000001a2b928a6d7000200000442c7ce7000010142c7ce700000000000000000000001a2b92892aa000001a2b928a6d7000001a2b928bbc9000200000442c8090600010142c809060000000000000000000001a2b92892aa000001a2b928bbc9000001a2b928d2cf000200000442c821d100010142c821d10000000000000000000001a2b92892aa000001a2b928d2cf000001a2b928e6b8000200000442c7f21800010142c7f2180000000000000000000001a2b92892aa000001a2b928e6b8000001a2b928faf6000200000442c7f60900010142c7f6090000000000000000000001a2b9290aef000001a2b9290aef000001a2b9291fae0002000004409ca7ef00010142c7f65c0000000000000000000001a2b9290aef000001a2b9291fae000001a2b92933e8000200000440a0741e00010142c7cbaa0000000000000000000001a2b9290aef000001a2b92933e8000001a2b9294b980002000004409e713300010142c80883000000000000000018f535d283b2a4c418f535d65e81b0db00000200000440548000000000000001014099dc000000000000000000000000000000000000000000000001a2b9294b98000001a2b9290aef');

INSERT INTO public.agent_listing (agent_id, host_name, status, health, kind, version, fleet, config_sync, os_type, site_type, site_country, attribute_hashes, labels, search_text, config_proof, assignment_error, config_cause, health_cause, updater, update_cause, state, cause, starting_since, flow_cause) VALUES ('01a2b928-8c20-753d-9081-7912d51cc42b', 'kiosks-3', 'offline', 'unknown', 'collector', '0.149.0', 'kiosks', 'in_sync', 'linux', 'kiosks', '', '{-6789607487475345079,-3464438835854841289,-2381594460259613924,130898700296737619,1538346729830762365,1908694250418169212,4198756750079462474}', '{"env": "test"}', '01a2b928-8c20-753d-9081-7912d51cc42bkiosks-30.149.00.149.0zürich: "süd"amd64kioskskiosks-3linuxotelcol-contrib', 'verified', '', '', '', 'none', '', 'offline', '', NULL, '');
INSERT INTO public.agent_listing (agent_id, host_name, status, health, kind, version, fleet, config_sync, os_type, site_type, site_country, attribute_hashes, labels, search_text, config_proof, assignment_error, config_cause, health_cause, updater, update_cause, state, cause, starting_since, flow_cause) VALUES ('01a2b928-8c21-70eb-927e-4aad7f804854', 'branches-2', 'offline', 'unknown', 'collector', '0.149.0', 'branches', 'in_sync', 'linux', 'branches', '', '{-6977720819353745851,-6789607487475345079,-3464438835854841289,-2381594460259613924,-2120957304415736093,1908694250418169212,4198756750079462474}', '{"env": "test"}', '01a2b928-8c21-70eb-927e-4aad7f804854branches-20.149.00.149.0zürich: "süd"amd64branchesbranches-2linuxotelcol-contrib', 'verified', '', '', '', 'none', '', 'offline', '', NULL, '');
INSERT INTO public.agent_listing (agent_id, host_name, status, health, kind, version, fleet, config_sync, os_type, site_type, site_country, attribute_hashes, labels, search_text, config_proof, assignment_error, config_cause, health_cause, updater, update_cause, state, cause, starting_since, flow_cause) VALUES ('01a2b928-8c21-7f5f-82a0-cc3567abfdd1', 'edge-1', 'offline', 'unknown', 'collector', '0.149.0', 'edge', 'drift', 'linux', 'edge', '', '{-6789607487475345079,-5467739001821352440,-3464438835854841289,-2381594460259613924,1908694250418169212,2683991594075160420,4198756750079462474}', '{"env": "test"}', '01a2b928-8c21-7f5f-82a0-cc3567abfdd1edge-10.149.00.149.0zürich: "süd"amd64edgeedge-1linuxotelcol-contrib', 'verified', '', '', '', 'none', '', 'offline', '', NULL, '');
INSERT INTO public.agent_listing (agent_id, host_name, status, health, kind, version, fleet, config_sync, os_type, site_type, site_country, attribute_hashes, labels, search_text, config_proof, assignment_error, config_cause, health_cause, updater, update_cause, state, cause, starting_since, flow_cause) VALUES ('01a2b928-8c21-7afa-b33a-ec452528ccc5', 'edge-2', 'offline', 'unknown', 'collector', '0.149.0', 'edge', 'in_sync', 'linux', 'edge', '', '{-6789607487475345079,-3464438835854841289,-2381594460259613924,1908694250418169212,2683991594075160420,4198756750079462474,7002638910399786889}', '{"env": "test"}', '01a2b928-8c21-7afa-b33a-ec452528ccc5edge-20.149.00.149.0zürich: "süd"amd64edgeedge-2linuxotelcol-contrib', 'verified', '', '', '', 'none', '', 'offline', '', NULL, '');
INSERT INTO public.agent_listing (agent_id, host_name, status, health, kind, version, fleet, config_sync, os_type, site_type, site_country, attribute_hashes, labels, search_text, config_proof, assignment_error, config_cause, health_cause, updater, update_cause, state, cause, starting_since, flow_cause) VALUES ('01a2b928-8c1e-75f4-a0bb-35434839f25c', 'gateways-2', 'offline', 'unknown', 'collector', '0.149.0', 'gateways', 'pending', 'linux', 'gateways', '', '{-6789607487475345079,-5094420249881365220,-3464438835854841289,-2697638381810820268,-2381594460259613924,1908694250418169212,4198756750079462474}', '{"env": "test"}', '01a2b928-8c1e-75f4-a0bb-35434839f25cgateways-20.149.00.149.0zürich: "süd"amd64gatewaysgateways-2linuxotelcol-contrib', 'unknown', '', '', '', 'none', '', 'offline', '', NULL, '');
INSERT INTO public.agent_listing (agent_id, host_name, status, health, kind, version, fleet, config_sync, os_type, site_type, site_country, attribute_hashes, labels, search_text, config_proof, assignment_error, config_cause, health_cause, updater, update_cause, state, cause, starting_since, flow_cause) VALUES ('01a2b928-8c21-7b53-94ed-1567c75f443e', 'edge-3', 'offline', 'unknown', 'collector', '0.149.0', 'edge', 'drift', 'linux', 'edge', '', '{-6789607487475345079,-3464438835854841289,-2381594460259613924,1908694250418169212,2683991594075160420,2711739345481686814,4198756750079462474}', '{"env": "test"}', '01a2b928-8c21-7b53-94ed-1567c75f443eedge-30.149.00.149.0zürich: "süd"amd64edgeedge-3linuxotelcol-contrib', 'verified', '', '', '', 'none', '', 'offline', '', NULL, '');
INSERT INTO public.agent_listing (agent_id, host_name, status, health, kind, version, fleet, config_sync, os_type, site_type, site_country, attribute_hashes, labels, search_text, config_proof, assignment_error, config_cause, health_cause, updater, update_cause, state, cause, starting_since, flow_cause) VALUES ('01a2b928-8c1e-7c13-9491-49d1bbf754c9', 'gateways-1', 'offline', 'unknown', 'collector', '0.149.0', 'gateways', 'drift', 'linux', 'gateways', '', '{-6789607487475345079,-5094420249881365220,-3464438835854841289,-2381594460259613924,1908694250418169212,4198756750079462474,8314492173180161783}', '{"env": "test"}', '01a2b928-8c1e-7c13-9491-49d1bbf754c9gateways-10.149.00.149.0zürich: "süd"amd64gatewaysgateways-1linuxotelcol-contrib', 'verified', '', '', '', 'none', '', 'offline', '', NULL, '');
INSERT INTO public.agent_listing (agent_id, host_name, status, health, kind, version, fleet, config_sync, os_type, site_type, site_country, attribute_hashes, labels, search_text, config_proof, assignment_error, config_cause, health_cause, updater, update_cause, state, cause, starting_since, flow_cause) VALUES ('01a2b928-8c21-7b6f-91e6-e2816cb00581', 'branches-1', 'offline', 'unknown', 'collector', '0.149.0', 'branches', 'drift', 'linux', 'branches', '', '{-6789607487475345079,-5134849320036327702,-3464438835854841289,-2381594460259613924,-2120957304415736093,1908694250418169212,4198756750079462474}', '{"env": "test"}', '01a2b928-8c21-7b6f-91e6-e2816cb00581branches-10.149.00.149.0zürich: "süd"amd64branchesbranches-1linuxotelcol-contrib', 'verified', '', '', '', 'none', '', 'offline', '', NULL, '');
INSERT INTO public.agent_listing (agent_id, host_name, status, health, kind, version, fleet, config_sync, os_type, site_type, site_country, attribute_hashes, labels, search_text, config_proof, assignment_error, config_cause, health_cause, updater, update_cause, state, cause, starting_since, flow_cause) VALUES ('01a2b928-8c21-7852-a912-b634bcad255f', 'branches-3', 'offline', 'unknown', 'collector', '0.149.0', 'branches', 'in_sync', 'linux', 'branches', '', '{-6789607487475345079,-3464438835854841289,-2381594460259613924,-2173371456534533734,-2120957304415736093,1908694250418169212,4198756750079462474}', '{"env": "test"}', '01a2b928-8c21-7852-a912-b634bcad255fbranches-30.149.00.149.0zürich: "süd"amd64branchesbranches-3linuxotelcol-contrib', 'verified', '', '', '', 'none', '', 'offline', '', NULL, '');
INSERT INTO public.agent_listing (agent_id, host_name, status, health, kind, version, fleet, config_sync, os_type, site_type, site_country, attribute_hashes, labels, search_text, config_proof, assignment_error, config_cause, health_cause, updater, update_cause, state, cause, starting_since, flow_cause) VALUES ('01a2b928-8c1e-77c5-9fa1-d9a73ca9d80b', 'stores-2', 'offline', 'unknown', 'collector', '0.149.0', 'stores', 'in_sync', 'linux', 'stores', '', '{-6789607487475345079,-3464438835854841289,-2381594460259613924,296342838459052215,1908694250418169212,4198756750079462474,5636696246327891193}', '{"env": "test"}', '01a2b928-8c1e-77c5-9fa1-d9a73ca9d80bstores-20.149.00.149.0zürich: "süd"amd64linuxotelcol-contribstoresstores-2', 'verified', '', '', '', 'none', '', 'offline', '', NULL, '');
INSERT INTO public.agent_listing (agent_id, host_name, status, health, kind, version, fleet, config_sync, os_type, site_type, site_country, attribute_hashes, labels, search_text, config_proof, assignment_error, config_cause, health_cause, updater, update_cause, state, cause, starting_since, flow_cause) VALUES ('01a2b928-8c1e-7829-83b1-1fbf5d0393a4', 'stores-3', 'offline', 'unknown', 'collector', '0.149.0', 'stores', 'in_sync', 'linux', 'stores', '', '{-6789607487475345079,-6248428802602879977,-3464438835854841289,-2381594460259613924,1908694250418169212,4198756750079462474,5636696246327891193}', '{"env": "test"}', '01a2b928-8c1e-7829-83b1-1fbf5d0393a4stores-30.149.00.149.0zürich: "süd"amd64linuxotelcol-contribstoresstores-3', 'verified', '', '', '', 'none', '', 'offline', '', NULL, '');
INSERT INTO public.agent_listing (agent_id, host_name, status, health, kind, version, fleet, config_sync, os_type, site_type, site_country, attribute_hashes, labels, search_text, config_proof, assignment_error, config_cause, health_cause, updater, update_cause, state, cause, starting_since, flow_cause) VALUES ('01a2b928-8c20-706a-a49e-cc92725fa05d', 'kiosks-2', 'offline', 'unknown', 'collector', '0.149.0', 'kiosks', 'in_sync', 'linux', 'kiosks', '', '{-6789607487475345079,-6787403912580920256,-3464438835854841289,-2381594460259613924,130898700296737619,1908694250418169212,4198756750079462474}', '{"env": "test"}', '01a2b928-8c20-706a-a49e-cc92725fa05dkiosks-20.149.00.149.0zürich: "süd"amd64kioskskiosks-2linuxotelcol-contrib', 'verified', '', '', '', 'none', '', 'offline', '', NULL, '');
INSERT INTO public.agent_listing (agent_id, host_name, status, health, kind, version, fleet, config_sync, os_type, site_type, site_country, attribute_hashes, labels, search_text, config_proof, assignment_error, config_cause, health_cause, updater, update_cause, state, cause, starting_since, flow_cause) VALUES ('01a2b928-8c1e-7cba-8f3c-44856d84a087', 'kiosks-1', 'offline', 'unknown', 'collector', '0.149.0', 'kiosks', 'in_sync', 'linux', 'kiosks', '', '{-6789607487475345079,-3464438835854841289,-2381594460259613924,130898700296737619,1908694250418169212,2096620870175509425,4198756750079462474}', '{"env": "test"}', '01a2b928-8c1e-7cba-8f3c-44856d84a087kiosks-10.149.00.149.0zürich: "süd"amd64kioskskiosks-1linuxotelcol-contrib', 'verified', '', '', '', 'none', '', 'offline', '', NULL, '');
INSERT INTO public.agent_listing (agent_id, host_name, status, health, kind, version, fleet, config_sync, os_type, site_type, site_country, attribute_hashes, labels, search_text, config_proof, assignment_error, config_cause, health_cause, updater, update_cause, state, cause, starting_since, flow_cause) VALUES ('01a2b928-8c1e-7610-9b57-fb6d069ce131', 'gateways-3', 'offline', 'unknown', 'collector', '0.149.0', 'gateways', 'in_sync', 'linux', 'gateways', '', '{-6789607487475345079,-6468689860119178975,-5094420249881365220,-3464438835854841289,-2381594460259613924,1908694250418169212,4198756750079462474}', '{"env": "test"}', '01a2b928-8c1e-7610-9b57-fb6d069ce131gateways-30.149.00.149.0zürich: "süd"amd64gatewaysgateways-3linuxotelcol-contrib', 'verified', '', '', '', 'none', '', 'offline', '', NULL, '');
INSERT INTO public.agent_listing (agent_id, host_name, status, health, kind, version, fleet, config_sync, os_type, site_type, site_country, attribute_hashes, labels, search_text, config_proof, assignment_error, config_cause, health_cause, updater, update_cause, state, cause, starting_since, flow_cause) VALUES ('01a2b928-8bd4-740c-a8c2-95564e4b5b32', 'stores-1', 'offline', 'unknown', 'collector', '0.149.0', 'stores', 'in_sync', 'linux', 'stores', '', '{-6789607487475345079,-3464438835854841289,-3406088341606884033,-2381594460259613924,1908694250418169212,4198756750079462474,5636696246327891193}', '{"env": "test"}', '01a2b928-8bd4-740c-a8c2-95564e4b5b32stores-10.149.00.149.0zürich: "süd"amd64linuxotelcol-contribstoresstores-1', 'verified', '', '', '', 'none', '', 'offline', '', NULL, '');

INSERT INTO public.agent_logs (agent_id, fingerprint, first_at, last_at, repeats, is_error, component_kind, component_id, message) VALUES ('01a2b928-8c21-7afa-b33a-ec452528ccc5', 'ff5b05bc-5b6a-3861-b50d-ab6af74e6ed8', '2026-12-27 20:20:03.103771+00', '2026-12-27 20:20:03.103771+00', 1, false, NULL, NULL, 'the test collector is low on memory');
INSERT INTO public.agent_logs (agent_id, fingerprint, first_at, last_at, repeats, is_error, component_kind, component_id, message) VALUES ('01a2b928-8c21-7b53-94ed-1567c75f443e', 'ff5b05bc-5b6a-3861-b50d-ab6af74e6ed8', '2026-12-27 20:20:03.110543+00', '2026-12-27 20:20:03.110543+00', 1, false, NULL, NULL, 'the test collector is low on memory');
INSERT INTO public.agent_logs (agent_id, fingerprint, first_at, last_at, repeats, is_error, component_kind, component_id, message) VALUES ('01a2b928-8c21-7f5f-82a0-cc3567abfdd1', 'ff5b05bc-5b6a-3861-b50d-ab6af74e6ed8', '2026-12-27 20:20:03.073944+00', '2026-12-27 20:20:03.073944+00', 1, false, NULL, NULL, 'the test collector is low on memory');

INSERT INTO public.agent_tallies (subject, key, agents) VALUES ('platform', '{edge,0.149.0,linux,amd64}', 3);
INSERT INTO public.agent_tallies (subject, key, agents) VALUES ('components', '{branches,"exporter/otlp_grpc processor/batch processor/memory_limiter processor/resource receiver/otlp"}', 3);
INSERT INTO public.agent_tallies (subject, key, agents) VALUES ('platform', '{kiosks,0.149.0,linux,amd64}', 3);
INSERT INTO public.agent_tallies (subject, key, agents) VALUES ('components', '{gateways,"exporter/otlp_grpc processor/batch processor/memory_limiter processor/resource receiver/otlp"}', 3);
INSERT INTO public.agent_tallies (subject, key, agents) VALUES ('platform', '{branches,0.149.0,linux,amd64}', 3);
INSERT INTO public.agent_tallies (subject, key, agents) VALUES ('components', '{edge,"exporter/otlp_grpc processor/batch processor/probabilistic_sampler receiver/otlp"}', 3);
INSERT INTO public.agent_tallies (subject, key, agents) VALUES ('platform', '{gateways,0.149.0,linux,amd64}', 3);
INSERT INTO public.agent_tallies (subject, key, agents) VALUES ('components', '{kiosks,"exporter/otlp_grpc processor/batch processor/memory_limiter processor/resource receiver/otlp"}', 3);
INSERT INTO public.agent_tallies (subject, key, agents) VALUES ('credential', '{token:01a2b928-8925-77e3-bf2d-c5ae12bfc9e5}', 15);
INSERT INTO public.agent_tallies (subject, key, agents) VALUES ('components', '{stores,"exporter/otlp_grpc processor/batch processor/memory_limiter processor/resource receiver/otlp"}', 3);
INSERT INTO public.agent_tallies (subject, key, agents) VALUES ('platform', '{stores,0.149.0,linux,amd64}', 3);

INSERT INTO public.agents (id, kind, identifying, non_identifying, token_labels, labels, capabilities, host_name, service_name, version, version_major, version_minor, version_patch, os_type, credential, online, replica, transport, remote_address, connected_at, disconnected_at, disconnect_cause, last_seen_at, healthy, health, health_at, effective_config_hash, effective_config_at, components_hash, remote_config_hash, remote_config_status, remote_config_error, remote_config_at, fleet_name, assigned_config_hash, desired_config_hash, failed_config_hash, target_version, assignment_error, assigned_at, created_at, updated_at, components_reported, linked_collector, package_statuses, packages_hash, restart_requested_at, resync_requested_at, conflict_at, conflict_count, conflict_reason, config_proof, config_proof_offer, config_proof_report, config_proof_paths, link_refusal, failures_count_from, desired_fleet, connection_id, disconnect_reason, packages_at, config_cause, health_cause, update_state, failed_config_error, failed_config_at, fault_at, fault_cause, long_gap_ended_at, process_changed_at, restarted_at, short_runs, bridged_versions) VALUES ('01a2b928-8c21-70eb-927e-4aad7f804854', 'collector', '{"service.name": "otelcol-contrib", "service.version": "0.149.0"}', '{"os.type": "linux", "host.arch": "amd64", "host.name": "branches-2", "site.name": "Zürich: \"Süd\"", "site.type": "branches"}', '{"env": "test"}', '{"env": "test"}', 6151, 'branches-2', 'otelcol-contrib', '0.149.0', 0, 149, 0, 'linux', 'token:01a2b928-8925-77e3-bf2d-c5ae12bfc9e5', false, 'replica-1', 'http', '127.0.0.1', '2026-12-27 20:19:33.44589+00', '2026-12-27 20:20:23.445563+00', 'replica_stopped', '2026-12-27 20:20:23.059711+00', true, '{"status": "StatusOK", "healthy": true, "startTime": "2026-12-27T20:19:58.986439262Z", "statusTime": "2026-12-27T20:19:58.986439262Z"}', '2026-12-27 20:19:58.971937+00', 'c2dec7c94d3bea600060d9c1321d344a91010cb0da0417a432551f56c415c538', '2026-12-27 20:19:58.971937+00', NULL, 'c2dec7c94d3bea600060d9c1321d344a91010cb0da0417a432551f56c415c538', 'applied', '', '2026-12-27 20:19:58.971937+00', 'branches', 'c2dec7c94d3bea600060d9c1321d344a91010cb0da0417a432551f56c415c538', 'c2dec7c94d3bea600060d9c1321d344a91010cb0da0417a432551f56c415c538', NULL, NULL, '', '2026-12-27 20:19:58.578365+00', '2026-12-27 20:19:33.44589+00', '2026-12-27 20:20:23.445563+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, '', 'verified', 'c2dec7c94d3bea600060d9c1321d344a91010cb0da0417a432551f56c415c538', 'c2dec7c94d3bea600060d9c1321d344a91010cb0da0417a432551f56c415c538', '{"rules": 1, "reason": "", "leftOut": [], "differences": []}', '', '2026-12-27 20:19:58.827222+00', 'branches', NULL, '', NULL, '', '', '', '', NULL, NULL, '', NULL, NULL, NULL, 0, NULL);
INSERT INTO public.agents (id, kind, identifying, non_identifying, token_labels, labels, capabilities, host_name, service_name, version, version_major, version_minor, version_patch, os_type, credential, online, replica, transport, remote_address, connected_at, disconnected_at, disconnect_cause, last_seen_at, healthy, health, health_at, effective_config_hash, effective_config_at, components_hash, remote_config_hash, remote_config_status, remote_config_error, remote_config_at, fleet_name, assigned_config_hash, desired_config_hash, failed_config_hash, target_version, assignment_error, assigned_at, created_at, updated_at, components_reported, linked_collector, package_statuses, packages_hash, restart_requested_at, resync_requested_at, conflict_at, conflict_count, conflict_reason, config_proof, config_proof_offer, config_proof_report, config_proof_paths, link_refusal, failures_count_from, desired_fleet, connection_id, disconnect_reason, packages_at, config_cause, health_cause, update_state, failed_config_error, failed_config_at, fault_at, fault_cause, long_gap_ended_at, process_changed_at, restarted_at, short_runs, bridged_versions) VALUES ('01a2b928-8c21-7852-a912-b634bcad255f', 'collector', '{"service.name": "otelcol-contrib", "service.version": "0.149.0"}', '{"os.type": "linux", "host.arch": "amd64", "host.name": "branches-3", "site.name": "Zürich: \"Süd\"", "site.type": "branches"}', '{"env": "test"}', '{"env": "test"}', 6151, 'branches-3', 'otelcol-contrib', '0.149.0', 0, 149, 0, 'linux', 'token:01a2b928-8925-77e3-bf2d-c5ae12bfc9e5', false, 'replica-1', 'http', '127.0.0.1', '2026-12-27 20:19:33.568471+00', '2026-12-27 20:20:23.445563+00', 'replica_stopped', '2026-12-27 20:20:23.0676+00', true, '{"status": "StatusOK", "healthy": true, "startTime": "2026-12-27T20:20:00.340676576Z", "statusTime": "2026-12-27T20:20:00.340676576Z"}', '2026-12-27 20:20:00.329454+00', '49caac899aeb8813b2621333c3adbe1ce265b2b85add4d7bc423992beb5fecdd', '2026-12-27 20:20:00.329454+00', NULL, '49caac899aeb8813b2621333c3adbe1ce265b2b85add4d7bc423992beb5fecdd', 'applied', '', '2026-12-27 20:20:00.329454+00', 'branches', '49caac899aeb8813b2621333c3adbe1ce265b2b85add4d7bc423992beb5fecdd', '49caac899aeb8813b2621333c3adbe1ce265b2b85add4d7bc423992beb5fecdd', NULL, NULL, '', '2026-12-27 20:19:58.578365+00', '2026-12-27 20:19:33.568471+00', '2026-12-27 20:20:23.445563+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, '', 'verified', '49caac899aeb8813b2621333c3adbe1ce265b2b85add4d7bc423992beb5fecdd', '49caac899aeb8813b2621333c3adbe1ce265b2b85add4d7bc423992beb5fecdd', '{"rules": 1, "reason": "", "leftOut": [], "differences": []}', '', '2026-12-27 20:20:00.02904+00', 'branches', NULL, '', NULL, '', '', '', '', NULL, NULL, '', NULL, NULL, NULL, 0, NULL);
INSERT INTO public.agents (id, kind, identifying, non_identifying, token_labels, labels, capabilities, host_name, service_name, version, version_major, version_minor, version_patch, os_type, credential, online, replica, transport, remote_address, connected_at, disconnected_at, disconnect_cause, last_seen_at, healthy, health, health_at, effective_config_hash, effective_config_at, components_hash, remote_config_hash, remote_config_status, remote_config_error, remote_config_at, fleet_name, assigned_config_hash, desired_config_hash, failed_config_hash, target_version, assignment_error, assigned_at, created_at, updated_at, components_reported, linked_collector, package_statuses, packages_hash, restart_requested_at, resync_requested_at, conflict_at, conflict_count, conflict_reason, config_proof, config_proof_offer, config_proof_report, config_proof_paths, link_refusal, failures_count_from, desired_fleet, connection_id, disconnect_reason, packages_at, config_cause, health_cause, update_state, failed_config_error, failed_config_at, fault_at, fault_cause, long_gap_ended_at, process_changed_at, restarted_at, short_runs, bridged_versions) VALUES ('01a2b928-8c21-7f5f-82a0-cc3567abfdd1', 'collector', '{"service.name": "otelcol-contrib", "service.version": "0.149.0"}', '{"os.type": "linux", "host.arch": "amd64", "host.name": "edge-1", "site.name": "Zürich: \"Süd\"", "site.type": "edge"}', '{"env": "test"}', '{"env": "test"}', 6151, 'edge-1', 'otelcol-contrib', '0.149.0', 0, 149, 0, 'linux', 'token:01a2b928-8925-77e3-bf2d-c5ae12bfc9e5', false, 'replica-1', 'http', '127.0.0.1', '2026-12-27 20:19:33.672934+00', '2026-12-27 20:20:23.445563+00', 'replica_stopped', '2026-12-27 20:20:23.074635+00', true, '{"status": "StatusOK", "healthy": true, "startTime": "2026-12-27T20:19:33.569578509Z", "statusTime": "2026-12-27T20:19:33.569578509Z"}', '2026-12-27 20:19:33.770624+00', '4859396878bc4d5ca2467257fd84736da78a737fbddbfc76b92b3c3e131dbb1c', '2026-12-27 20:19:33.770624+00', NULL, '4859396878bc4d5ca2467257fd84736da78a737fbddbfc76b92b3c3e131dbb1c', 'applied', '', '2026-12-27 20:19:33.770624+00', 'edge', '44756e60723f10be5cf1391075adadb4ea016e407d43876bce4031f08301e197', '4859396878bc4d5ca2467257fd84736da78a737fbddbfc76b92b3c3e131dbb1c', NULL, NULL, '', '2026-12-27 20:20:03.722448+00', '2026-12-27 20:19:33.672934+00', '2026-12-27 20:20:23.445563+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, '', 'verified', '4859396878bc4d5ca2467257fd84736da78a737fbddbfc76b92b3c3e131dbb1c', '4859396878bc4d5ca2467257fd84736da78a737fbddbfc76b92b3c3e131dbb1c', '{"rules": 1, "reason": "", "leftOut": [], "differences": []}', '', '2026-12-27 20:19:33.69394+00', 'edge', NULL, '', NULL, '', '', '', '', NULL, NULL, '', NULL, NULL, NULL, 0, NULL);
INSERT INTO public.agents (id, kind, identifying, non_identifying, token_labels, labels, capabilities, host_name, service_name, version, version_major, version_minor, version_patch, os_type, credential, online, replica, transport, remote_address, connected_at, disconnected_at, disconnect_cause, last_seen_at, healthy, health, health_at, effective_config_hash, effective_config_at, components_hash, remote_config_hash, remote_config_status, remote_config_error, remote_config_at, fleet_name, assigned_config_hash, desired_config_hash, failed_config_hash, target_version, assignment_error, assigned_at, created_at, updated_at, components_reported, linked_collector, package_statuses, packages_hash, restart_requested_at, resync_requested_at, conflict_at, conflict_count, conflict_reason, config_proof, config_proof_offer, config_proof_report, config_proof_paths, link_refusal, failures_count_from, desired_fleet, connection_id, disconnect_reason, packages_at, config_cause, health_cause, update_state, failed_config_error, failed_config_at, fault_at, fault_cause, long_gap_ended_at, process_changed_at, restarted_at, short_runs, bridged_versions) VALUES ('01a2b928-8c21-7afa-b33a-ec452528ccc5', 'collector', '{"service.name": "otelcol-contrib", "service.version": "0.149.0"}', '{"os.type": "linux", "host.arch": "amd64", "host.name": "edge-2", "site.name": "Zürich: \"Süd\"", "site.type": "edge"}', '{"env": "test"}', '{"env": "test"}', 6151, 'edge-2', 'otelcol-contrib', '0.149.0', 0, 149, 0, 'linux', 'token:01a2b928-8925-77e3-bf2d-c5ae12bfc9e5', false, 'replica-1', 'http', '127.0.0.1', '2026-12-27 20:19:33.813663+00', '2026-12-27 20:20:23.445563+00', 'replica_stopped', '2026-12-27 20:20:23.083145+00', true, '{"status": "StatusOK", "healthy": true, "startTime": "2026-12-27T20:20:04.473308356Z", "statusTime": "2026-12-27T20:20:04.473308356Z"}', '2026-12-27 20:20:04.457571+00', '44756e60723f10be5cf1391075adadb4ea016e407d43876bce4031f08301e197', '2026-12-27 20:20:04.457571+00', NULL, '44756e60723f10be5cf1391075adadb4ea016e407d43876bce4031f08301e197', 'applied', '', '2026-12-27 20:20:04.457571+00', 'edge', '44756e60723f10be5cf1391075adadb4ea016e407d43876bce4031f08301e197', '44756e60723f10be5cf1391075adadb4ea016e407d43876bce4031f08301e197', NULL, NULL, '', '2026-12-27 20:20:03.722448+00', '2026-12-27 20:19:33.813663+00', '2026-12-27 20:20:23.445563+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, '', 'verified', '44756e60723f10be5cf1391075adadb4ea016e407d43876bce4031f08301e197', '44756e60723f10be5cf1391075adadb4ea016e407d43876bce4031f08301e197', '{"rules": 1, "reason": "", "leftOut": [], "differences": []}', '', '2026-12-27 20:20:04.08732+00', 'edge', NULL, '', NULL, '', '', '', '', NULL, NULL, '', NULL, NULL, NULL, 0, NULL);
INSERT INTO public.agents (id, kind, identifying, non_identifying, token_labels, labels, capabilities, host_name, service_name, version, version_major, version_minor, version_patch, os_type, credential, online, replica, transport, remote_address, connected_at, disconnected_at, disconnect_cause, last_seen_at, healthy, health, health_at, effective_config_hash, effective_config_at, components_hash, remote_config_hash, remote_config_status, remote_config_error, remote_config_at, fleet_name, assigned_config_hash, desired_config_hash, failed_config_hash, target_version, assignment_error, assigned_at, created_at, updated_at, components_reported, linked_collector, package_statuses, packages_hash, restart_requested_at, resync_requested_at, conflict_at, conflict_count, conflict_reason, config_proof, config_proof_offer, config_proof_report, config_proof_paths, link_refusal, failures_count_from, desired_fleet, connection_id, disconnect_reason, packages_at, config_cause, health_cause, update_state, failed_config_error, failed_config_at, fault_at, fault_cause, long_gap_ended_at, process_changed_at, restarted_at, short_runs, bridged_versions) VALUES ('01a2b928-8c20-706a-a49e-cc92725fa05d', 'collector', '{"service.name": "otelcol-contrib", "service.version": "0.149.0"}', '{"os.type": "linux", "host.arch": "amd64", "host.name": "kiosks-2", "site.name": "Zürich: \"Süd\"", "site.type": "kiosks"}', '{"env": "test"}', '{"env": "test"}', 6151, 'kiosks-2', 'otelcol-contrib', '0.149.0', 0, 149, 0, 'linux', 'token:01a2b928-8925-77e3-bf2d-c5ae12bfc9e5', false, 'replica-1', 'http', '127.0.0.1', '2026-12-27 20:19:34.376+00', '2026-12-27 20:20:23.445563+00', 'replica_stopped', '2026-12-27 20:20:22.268147+00', true, '{"status": "StatusOK", "healthy": true, "startTime": "2026-12-27T20:19:57.174247565Z", "statusTime": "2026-12-27T20:19:57.174247565Z"}', '2026-12-27 20:19:57.163822+00', 'f45d07b9afc58e4d6902f8aca4c910df66cbd4d6b685e3c6f2f958355106445e', '2026-12-27 20:19:57.163822+00', NULL, 'f45d07b9afc58e4d6902f8aca4c910df66cbd4d6b685e3c6f2f958355106445e', 'applied', '', '2026-12-27 20:19:57.163822+00', 'kiosks', 'f45d07b9afc58e4d6902f8aca4c910df66cbd4d6b685e3c6f2f958355106445e', 'f45d07b9afc58e4d6902f8aca4c910df66cbd4d6b685e3c6f2f958355106445e', NULL, NULL, '', '2026-12-27 20:19:54.145553+00', '2026-12-27 20:19:34.376+00', '2026-12-27 20:20:23.445563+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, '', 'verified', 'f45d07b9afc58e4d6902f8aca4c910df66cbd4d6b685e3c6f2f958355106445e', 'f45d07b9afc58e4d6902f8aca4c910df66cbd4d6b685e3c6f2f958355106445e', '{"rules": 1, "reason": "", "leftOut": [], "differences": []}', '', '2026-12-27 20:19:56.449699+00', 'kiosks', NULL, '', NULL, '', '', '', '', NULL, NULL, '', NULL, NULL, NULL, 0, NULL);
INSERT INTO public.agents (id, kind, identifying, non_identifying, token_labels, labels, capabilities, host_name, service_name, version, version_major, version_minor, version_patch, os_type, credential, online, replica, transport, remote_address, connected_at, disconnected_at, disconnect_cause, last_seen_at, healthy, health, health_at, effective_config_hash, effective_config_at, components_hash, remote_config_hash, remote_config_status, remote_config_error, remote_config_at, fleet_name, assigned_config_hash, desired_config_hash, failed_config_hash, target_version, assignment_error, assigned_at, created_at, updated_at, components_reported, linked_collector, package_statuses, packages_hash, restart_requested_at, resync_requested_at, conflict_at, conflict_count, conflict_reason, config_proof, config_proof_offer, config_proof_report, config_proof_paths, link_refusal, failures_count_from, desired_fleet, connection_id, disconnect_reason, packages_at, config_cause, health_cause, update_state, failed_config_error, failed_config_at, fault_at, fault_cause, long_gap_ended_at, process_changed_at, restarted_at, short_runs, bridged_versions) VALUES ('01a2b928-8c1e-7cba-8f3c-44856d84a087', 'collector', '{"service.name": "otelcol-contrib", "service.version": "0.149.0"}', '{"os.type": "linux", "host.arch": "amd64", "host.name": "kiosks-1", "site.name": "Zürich: \"Süd\"", "site.type": "kiosks"}', '{"env": "test"}', '{"env": "test"}', 6151, 'kiosks-1', 'otelcol-contrib', '0.149.0', 0, 149, 0, 'linux', 'token:01a2b928-8925-77e3-bf2d-c5ae12bfc9e5', false, 'replica-1', 'http', '127.0.0.1', '2026-12-27 20:19:34.289988+00', '2026-12-27 20:20:23.445563+00', 'replica_stopped', '2026-12-27 20:20:22.258055+00', true, '{"status": "StatusOK", "healthy": true, "startTime": "2026-12-27T20:20:00.433887148Z", "statusTime": "2026-12-27T20:20:00.433887148Z"}', '2026-12-27 20:20:00.423884+00', '748ca6b6fa732d9c76471d12e685960b62d10d0253da2aabdaec393972789435', '2026-12-27 20:20:00.423884+00', NULL, '748ca6b6fa732d9c76471d12e685960b62d10d0253da2aabdaec393972789435', 'applied', '', '2026-12-27 20:20:00.423884+00', 'kiosks', '748ca6b6fa732d9c76471d12e685960b62d10d0253da2aabdaec393972789435', '748ca6b6fa732d9c76471d12e685960b62d10d0253da2aabdaec393972789435', NULL, NULL, '', '2026-12-27 20:19:54.145553+00', '2026-12-27 20:19:34.289988+00', '2026-12-27 20:20:23.445563+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, '', 'verified', '748ca6b6fa732d9c76471d12e685960b62d10d0253da2aabdaec393972789435', '748ca6b6fa732d9c76471d12e685960b62d10d0253da2aabdaec393972789435', '{"rules": 1, "reason": "", "leftOut": [], "differences": []}', '', '2026-12-27 20:19:59.958776+00', 'kiosks', NULL, '', NULL, '', '', '', '', NULL, NULL, '', NULL, NULL, NULL, 0, NULL);
INSERT INTO public.agents (id, kind, identifying, non_identifying, token_labels, labels, capabilities, host_name, service_name, version, version_major, version_minor, version_patch, os_type, credential, online, replica, transport, remote_address, connected_at, disconnected_at, disconnect_cause, last_seen_at, healthy, health, health_at, effective_config_hash, effective_config_at, components_hash, remote_config_hash, remote_config_status, remote_config_error, remote_config_at, fleet_name, assigned_config_hash, desired_config_hash, failed_config_hash, target_version, assignment_error, assigned_at, created_at, updated_at, components_reported, linked_collector, package_statuses, packages_hash, restart_requested_at, resync_requested_at, conflict_at, conflict_count, conflict_reason, config_proof, config_proof_offer, config_proof_report, config_proof_paths, link_refusal, failures_count_from, desired_fleet, connection_id, disconnect_reason, packages_at, config_cause, health_cause, update_state, failed_config_error, failed_config_at, fault_at, fault_cause, long_gap_ended_at, process_changed_at, restarted_at, short_runs, bridged_versions) VALUES ('01a2b928-8c1e-7610-9b57-fb6d069ce131', 'collector', '{"service.name": "otelcol-contrib", "service.version": "0.149.0"}', '{"os.type": "linux", "host.arch": "amd64", "host.name": "gateways-3", "site.name": "Zürich: \"Süd\"", "site.type": "gateways"}', '{"env": "test"}', '{"env": "test"}', 6151, 'gateways-3', 'otelcol-contrib', '0.149.0', 0, 149, 0, 'linux', 'token:01a2b928-8925-77e3-bf2d-c5ae12bfc9e5', false, 'replica-1', 'http', '127.0.0.1', '2026-12-27 20:19:34.215076+00', '2026-12-27 20:20:23.445563+00', 'replica_stopped', '2026-12-27 20:20:22.25243+00', true, '{"status": "StatusOK", "healthy": true, "startTime": "2026-12-27T20:20:21.067824175Z", "statusTime": "2026-12-27T20:20:21.067824175Z"}', '2026-12-27 20:20:21.057361+00', '6896ca3ba915ef7c9321ca01c5e361b1dcf990580a55b6f182a0b7fe3e51e159', '2026-12-27 20:20:21.057361+00', NULL, '6896ca3ba915ef7c9321ca01c5e361b1dcf990580a55b6f182a0b7fe3e51e159', 'applied', '', '2026-12-27 20:20:21.057361+00', 'gateways', '6896ca3ba915ef7c9321ca01c5e361b1dcf990580a55b6f182a0b7fe3e51e159', '6896ca3ba915ef7c9321ca01c5e361b1dcf990580a55b6f182a0b7fe3e51e159', NULL, NULL, '', '2026-12-27 20:20:20.043838+00', '2026-12-27 20:19:34.215076+00', '2026-12-27 20:20:23.445563+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, '', 'verified', '6896ca3ba915ef7c9321ca01c5e361b1dcf990580a55b6f182a0b7fe3e51e159', '6896ca3ba915ef7c9321ca01c5e361b1dcf990580a55b6f182a0b7fe3e51e159', '{"rules": 1, "reason": "", "leftOut": [], "differences": []}', '', '2026-12-27 20:20:20.422939+00', 'gateways', NULL, '', NULL, '', '', '', '', NULL, NULL, '', NULL, NULL, NULL, 0, NULL);
INSERT INTO public.agents (id, kind, identifying, non_identifying, token_labels, labels, capabilities, host_name, service_name, version, version_major, version_minor, version_patch, os_type, credential, online, replica, transport, remote_address, connected_at, disconnected_at, disconnect_cause, last_seen_at, healthy, health, health_at, effective_config_hash, effective_config_at, components_hash, remote_config_hash, remote_config_status, remote_config_error, remote_config_at, fleet_name, assigned_config_hash, desired_config_hash, failed_config_hash, target_version, assignment_error, assigned_at, created_at, updated_at, components_reported, linked_collector, package_statuses, packages_hash, restart_requested_at, resync_requested_at, conflict_at, conflict_count, conflict_reason, config_proof, config_proof_offer, config_proof_report, config_proof_paths, link_refusal, failures_count_from, desired_fleet, connection_id, disconnect_reason, packages_at, config_cause, health_cause, update_state, failed_config_error, failed_config_at, fault_at, fault_cause, long_gap_ended_at, process_changed_at, restarted_at, short_runs, bridged_versions) VALUES ('01a2b928-8bd4-740c-a8c2-95564e4b5b32', 'collector', '{"service.name": "otelcol-contrib", "service.version": "0.149.0"}', '{"os.type": "linux", "host.arch": "amd64", "host.name": "stores-1", "site.name": "Zürich: \"Süd\"", "site.type": "stores"}', '{"env": "test"}', '{"env": "test"}', 6151, 'stores-1', 'otelcol-contrib', '0.149.0', 0, 149, 0, 'linux', 'token:01a2b928-8925-77e3-bf2d-c5ae12bfc9e5', false, 'replica-1', 'http', '127.0.0.1', '2026-12-27 20:19:34.556758+00', '2026-12-27 20:20:23.445563+00', 'replica_stopped', '2026-12-27 20:20:22.27193+00', true, '{"status": "StatusOK", "healthy": true, "startTime": "2026-12-27T20:19:36.780853812Z", "statusTime": "2026-12-27T20:19:36.780853812Z"}', '2026-12-27 20:19:36.96362+00', 'bb00482f4453d6801059dde62def9064966f9819940c79b3325fbf7a6a0420c9', '2026-12-27 20:19:36.96362+00', NULL, 'bb00482f4453d6801059dde62def9064966f9819940c79b3325fbf7a6a0420c9', 'applied', '', '2026-12-27 20:19:36.96362+00', 'stores', 'bb00482f4453d6801059dde62def9064966f9819940c79b3325fbf7a6a0420c9', 'bb00482f4453d6801059dde62def9064966f9819940c79b3325fbf7a6a0420c9', NULL, NULL, '', '2026-12-27 20:19:35.000818+00', '2026-12-27 20:19:34.556758+00', '2026-12-27 20:20:23.445563+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, '', 'verified', 'bb00482f4453d6801059dde62def9064966f9819940c79b3325fbf7a6a0420c9', 'bb00482f4453d6801059dde62def9064966f9819940c79b3325fbf7a6a0420c9', '{"rules": 1, "reason": "", "leftOut": [], "differences": []}', '', '2026-12-27 20:19:35.68156+00', 'stores', NULL, '', NULL, '', '', '', '', NULL, NULL, '', NULL, NULL, NULL, 0, NULL);
INSERT INTO public.agents (id, kind, identifying, non_identifying, token_labels, labels, capabilities, host_name, service_name, version, version_major, version_minor, version_patch, os_type, credential, online, replica, transport, remote_address, connected_at, disconnected_at, disconnect_cause, last_seen_at, healthy, health, health_at, effective_config_hash, effective_config_at, components_hash, remote_config_hash, remote_config_status, remote_config_error, remote_config_at, fleet_name, assigned_config_hash, desired_config_hash, failed_config_hash, target_version, assignment_error, assigned_at, created_at, updated_at, components_reported, linked_collector, package_statuses, packages_hash, restart_requested_at, resync_requested_at, conflict_at, conflict_count, conflict_reason, config_proof, config_proof_offer, config_proof_report, config_proof_paths, link_refusal, failures_count_from, desired_fleet, connection_id, disconnect_reason, packages_at, config_cause, health_cause, update_state, failed_config_error, failed_config_at, fault_at, fault_cause, long_gap_ended_at, process_changed_at, restarted_at, short_runs, bridged_versions) VALUES ('01a2b928-8c1e-77c5-9fa1-d9a73ca9d80b', 'collector', '{"service.name": "otelcol-contrib", "service.version": "0.149.0"}', '{"os.type": "linux", "host.arch": "amd64", "host.name": "stores-2", "site.name": "Zürich: \"Süd\"", "site.type": "stores"}', '{"env": "test"}', '{"env": "test"}', 6151, 'stores-2', 'otelcol-contrib', '0.149.0', 0, 149, 0, 'linux', 'token:01a2b928-8925-77e3-bf2d-c5ae12bfc9e5', false, 'replica-1', 'http', '127.0.0.1', '2026-12-27 20:19:34.656852+00', '2026-12-27 20:20:23.445563+00', 'replica_stopped', '2026-12-27 20:20:22.288504+00', true, '{"status": "StatusOK", "healthy": true, "startTime": "2026-12-27T20:19:42.228930332Z", "statusTime": "2026-12-27T20:19:42.228930332Z"}', '2026-12-27 20:19:42.217265+00', '09eb3d6940dff5f52f79951def0c24559ed0cf957b4ccbd2c81072f9a46aaa2a', '2026-12-27 20:19:42.217265+00', NULL, '09eb3d6940dff5f52f79951def0c24559ed0cf957b4ccbd2c81072f9a46aaa2a', 'applied', '', '2026-12-27 20:19:42.217265+00', 'stores', '09eb3d6940dff5f52f79951def0c24559ed0cf957b4ccbd2c81072f9a46aaa2a', '09eb3d6940dff5f52f79951def0c24559ed0cf957b4ccbd2c81072f9a46aaa2a', NULL, NULL, '', '2026-12-27 20:19:35.000818+00', '2026-12-27 20:19:34.656852+00', '2026-12-27 20:20:23.445563+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, '', 'verified', '09eb3d6940dff5f52f79951def0c24559ed0cf957b4ccbd2c81072f9a46aaa2a', '09eb3d6940dff5f52f79951def0c24559ed0cf957b4ccbd2c81072f9a46aaa2a', '{"rules": 1, "reason": "", "leftOut": [], "differences": []}', '', '2026-12-27 20:19:41.37123+00', 'stores', NULL, '', NULL, '', '', '', '', NULL, NULL, '', NULL, NULL, NULL, 0, NULL);
INSERT INTO public.agents (id, kind, identifying, non_identifying, token_labels, labels, capabilities, host_name, service_name, version, version_major, version_minor, version_patch, os_type, credential, online, replica, transport, remote_address, connected_at, disconnected_at, disconnect_cause, last_seen_at, healthy, health, health_at, effective_config_hash, effective_config_at, components_hash, remote_config_hash, remote_config_status, remote_config_error, remote_config_at, fleet_name, assigned_config_hash, desired_config_hash, failed_config_hash, target_version, assignment_error, assigned_at, created_at, updated_at, components_reported, linked_collector, package_statuses, packages_hash, restart_requested_at, resync_requested_at, conflict_at, conflict_count, conflict_reason, config_proof, config_proof_offer, config_proof_report, config_proof_paths, link_refusal, failures_count_from, desired_fleet, connection_id, disconnect_reason, packages_at, config_cause, health_cause, update_state, failed_config_error, failed_config_at, fault_at, fault_cause, long_gap_ended_at, process_changed_at, restarted_at, short_runs, bridged_versions) VALUES ('01a2b928-8c1e-75f4-a0bb-35434839f25c', 'collector', '{"service.name": "otelcol-contrib", "service.version": "0.149.0"}', '{"os.type": "linux", "host.arch": "amd64", "host.name": "gateways-2", "site.name": "Zürich: \"Süd\"", "site.type": "gateways"}', '{"env": "test"}', '{"env": "test"}', 6151, 'gateways-2', 'otelcol-contrib', '0.149.0', 0, 149, 0, 'linux', 'token:01a2b928-8925-77e3-bf2d-c5ae12bfc9e5', false, 'replica-1', 'http', '127.0.0.1', '2026-12-27 20:19:34.092854+00', '2026-12-27 20:20:23.445563+00', 'replica_stopped', '2026-12-27 20:20:23.108451+00', true, '{"status": "StatusOK", "healthy": true, "startTime": "2026-12-27T20:19:33.984750544Z", "statusTime": "2026-12-27T20:19:33.984750544Z"}', '2026-12-27 20:19:34.166332+00', 'b4dd31db8474ff57944a74bc5bb5f088736eb9e0d7369e5dfc3c41fdd3215918', '2026-12-27 20:19:34.166332+00', NULL, 'b4dd31db8474ff57944a74bc5bb5f088736eb9e0d7369e5dfc3c41fdd3215918', 'applied', '', '2026-12-27 20:19:34.166332+00', 'gateways', '4630616b21fcdb7fb13d4f8c73c6eb8f62cc6f3d0854449da154634815a9c097', '4630616b21fcdb7fb13d4f8c73c6eb8f62cc6f3d0854449da154634815a9c097', NULL, NULL, '', '2026-12-27 20:20:20.043838+00', '2026-12-27 20:19:34.092854+00', '2026-12-27 20:20:23.445563+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, '', 'verified', 'b4dd31db8474ff57944a74bc5bb5f088736eb9e0d7369e5dfc3c41fdd3215918', 'b4dd31db8474ff57944a74bc5bb5f088736eb9e0d7369e5dfc3c41fdd3215918', '{"rules": 1, "reason": "", "leftOut": [], "differences": []}', '', '2026-12-27 20:20:22.584195+00', 'gateways', NULL, '', NULL, '', '', '', '', NULL, NULL, '', NULL, NULL, NULL, 0, NULL);
INSERT INTO public.agents (id, kind, identifying, non_identifying, token_labels, labels, capabilities, host_name, service_name, version, version_major, version_minor, version_patch, os_type, credential, online, replica, transport, remote_address, connected_at, disconnected_at, disconnect_cause, last_seen_at, healthy, health, health_at, effective_config_hash, effective_config_at, components_hash, remote_config_hash, remote_config_status, remote_config_error, remote_config_at, fleet_name, assigned_config_hash, desired_config_hash, failed_config_hash, target_version, assignment_error, assigned_at, created_at, updated_at, components_reported, linked_collector, package_statuses, packages_hash, restart_requested_at, resync_requested_at, conflict_at, conflict_count, conflict_reason, config_proof, config_proof_offer, config_proof_report, config_proof_paths, link_refusal, failures_count_from, desired_fleet, connection_id, disconnect_reason, packages_at, config_cause, health_cause, update_state, failed_config_error, failed_config_at, fault_at, fault_cause, long_gap_ended_at, process_changed_at, restarted_at, short_runs, bridged_versions) VALUES ('01a2b928-8c1e-7829-83b1-1fbf5d0393a4', 'collector', '{"service.name": "otelcol-contrib", "service.version": "0.149.0"}', '{"os.type": "linux", "host.arch": "amd64", "host.name": "stores-3", "site.name": "Zürich: \"Süd\"", "site.type": "stores"}', '{"env": "test"}', '{"env": "test"}', 6151, 'stores-3', 'otelcol-contrib', '0.149.0', 0, 149, 0, 'linux', 'token:01a2b928-8925-77e3-bf2d-c5ae12bfc9e5', false, 'replica-1', 'http', '127.0.0.1', '2026-12-27 20:19:34.757636+00', '2026-12-27 20:20:23.445563+00', 'replica_stopped', '2026-12-27 20:20:22.292797+00', true, '{"status": "StatusOK", "healthy": true, "startTime": "2026-12-27T20:19:39.093987303Z", "statusTime": "2026-12-27T20:19:39.093987303Z"}', '2026-12-27 20:19:39.089926+00', '05e5857947c939ec6964669d0f7c365314d738bfef1f4b308593c6a1c7a214ba', '2026-12-27 20:19:39.089926+00', NULL, '05e5857947c939ec6964669d0f7c365314d738bfef1f4b308593c6a1c7a214ba', 'applied', '', '2026-12-27 20:19:39.089926+00', 'stores', '05e5857947c939ec6964669d0f7c365314d738bfef1f4b308593c6a1c7a214ba', '05e5857947c939ec6964669d0f7c365314d738bfef1f4b308593c6a1c7a214ba', NULL, NULL, '', '2026-12-27 20:19:35.000818+00', '2026-12-27 20:19:34.757636+00', '2026-12-27 20:20:23.445563+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, '', 'verified', '05e5857947c939ec6964669d0f7c365314d738bfef1f4b308593c6a1c7a214ba', '05e5857947c939ec6964669d0f7c365314d738bfef1f4b308593c6a1c7a214ba', '{"rules": 1, "reason": "", "leftOut": [], "differences": []}', '', '2026-12-27 20:19:38.964524+00', 'stores', NULL, '', NULL, '', '', '', '', NULL, NULL, '', NULL, NULL, NULL, 0, NULL);
INSERT INTO public.agents (id, kind, identifying, non_identifying, token_labels, labels, capabilities, host_name, service_name, version, version_major, version_minor, version_patch, os_type, credential, online, replica, transport, remote_address, connected_at, disconnected_at, disconnect_cause, last_seen_at, healthy, health, health_at, effective_config_hash, effective_config_at, components_hash, remote_config_hash, remote_config_status, remote_config_error, remote_config_at, fleet_name, assigned_config_hash, desired_config_hash, failed_config_hash, target_version, assignment_error, assigned_at, created_at, updated_at, components_reported, linked_collector, package_statuses, packages_hash, restart_requested_at, resync_requested_at, conflict_at, conflict_count, conflict_reason, config_proof, config_proof_offer, config_proof_report, config_proof_paths, link_refusal, failures_count_from, desired_fleet, connection_id, disconnect_reason, packages_at, config_cause, health_cause, update_state, failed_config_error, failed_config_at, fault_at, fault_cause, long_gap_ended_at, process_changed_at, restarted_at, short_runs, bridged_versions) VALUES ('01a2b928-8c21-7b6f-91e6-e2816cb00581', 'collector', '{"service.name": "otelcol-contrib", "service.version": "0.149.0"}', '{"os.type": "linux", "host.arch": "amd64", "host.name": "branches-1", "site.name": "Zürich: \"Süd\"", "site.type": "branches"}', '{"env": "test"}', '{"env": "test"}', 6151, 'branches-1', 'otelcol-contrib', '0.149.0', 0, 149, 0, 'linux', 'token:01a2b928-8925-77e3-bf2d-c5ae12bfc9e5', false, 'replica-1', 'http', '127.0.0.1', '2026-12-27 20:19:33.011613+00', '2026-12-27 20:20:23.445563+00', 'replica_stopped', '2026-12-27 20:20:23.057795+00', true, '{"status": "StatusOK", "healthy": true, "startTime": "2026-12-27T20:19:48.080776334Z", "statusTime": "2026-12-27T20:19:48.080776334Z"}', '2026-12-27 20:19:48.073472+00', 'b0d686b3b45e78a36aca3f9ea9f5ff912aa20669f537c9a0fcbb0c37987b9a96', '2026-12-27 20:19:48.073472+00', NULL, 'b0d686b3b45e78a36aca3f9ea9f5ff912aa20669f537c9a0fcbb0c37987b9a96', 'applied', '', '2026-12-27 20:19:48.073472+00', 'branches', 'ea21931372624a0706e780cfaa300a03383a77f02b295b4a5190ebe4b2047453', 'b0d686b3b45e78a36aca3f9ea9f5ff912aa20669f537c9a0fcbb0c37987b9a96', NULL, NULL, '', '2026-12-27 20:19:58.578365+00', '2026-12-27 20:19:33.011613+00', '2026-12-27 20:20:23.445563+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, '', 'verified', 'b0d686b3b45e78a36aca3f9ea9f5ff912aa20669f537c9a0fcbb0c37987b9a96', 'b0d686b3b45e78a36aca3f9ea9f5ff912aa20669f537c9a0fcbb0c37987b9a96', '{"rules": 1, "reason": "", "leftOut": [], "differences": []}', '', '2026-12-27 20:19:47.804376+00', 'branches', NULL, '', NULL, '', '', '', '', NULL, NULL, '', NULL, NULL, NULL, 0, NULL);
INSERT INTO public.agents (id, kind, identifying, non_identifying, token_labels, labels, capabilities, host_name, service_name, version, version_major, version_minor, version_patch, os_type, credential, online, replica, transport, remote_address, connected_at, disconnected_at, disconnect_cause, last_seen_at, healthy, health, health_at, effective_config_hash, effective_config_at, components_hash, remote_config_hash, remote_config_status, remote_config_error, remote_config_at, fleet_name, assigned_config_hash, desired_config_hash, failed_config_hash, target_version, assignment_error, assigned_at, created_at, updated_at, components_reported, linked_collector, package_statuses, packages_hash, restart_requested_at, resync_requested_at, conflict_at, conflict_count, conflict_reason, config_proof, config_proof_offer, config_proof_report, config_proof_paths, link_refusal, failures_count_from, desired_fleet, connection_id, disconnect_reason, packages_at, config_cause, health_cause, update_state, failed_config_error, failed_config_at, fault_at, fault_cause, long_gap_ended_at, process_changed_at, restarted_at, short_runs, bridged_versions) VALUES ('01a2b928-8c21-7b53-94ed-1567c75f443e', 'collector', '{"service.name": "otelcol-contrib", "service.version": "0.149.0"}', '{"os.type": "linux", "host.arch": "amd64", "host.name": "edge-3", "site.name": "Zürich: \"Süd\"", "site.type": "edge"}', '{"env": "test"}', '{"env": "test"}', 6151, 'edge-3', 'otelcol-contrib', '0.149.0', 0, 149, 0, 'linux', 'token:01a2b928-8925-77e3-bf2d-c5ae12bfc9e5', false, 'replica-1', 'http', '127.0.0.1', '2026-12-27 20:19:33.925368+00', '2026-12-27 20:20:23.445563+00', 'replica_stopped', '2026-12-27 20:20:23.090619+00', true, '{"status": "StatusOK", "healthy": true, "startTime": "2026-12-27T20:19:33.777497179Z", "statusTime": "2026-12-27T20:19:33.777497179Z"}', '2026-12-27 20:19:33.959619+00', '4859396878bc4d5ca2467257fd84736da78a737fbddbfc76b92b3c3e131dbb1c', '2026-12-27 20:19:33.959619+00', NULL, '4859396878bc4d5ca2467257fd84736da78a737fbddbfc76b92b3c3e131dbb1c', 'applied', '', '2026-12-27 20:19:33.959619+00', 'edge', '44756e60723f10be5cf1391075adadb4ea016e407d43876bce4031f08301e197', '4859396878bc4d5ca2467257fd84736da78a737fbddbfc76b92b3c3e131dbb1c', NULL, NULL, '', '2026-12-27 20:20:03.722448+00', '2026-12-27 20:19:33.925368+00', '2026-12-27 20:20:23.445563+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, '', 'verified', '4859396878bc4d5ca2467257fd84736da78a737fbddbfc76b92b3c3e131dbb1c', '4859396878bc4d5ca2467257fd84736da78a737fbddbfc76b92b3c3e131dbb1c', '{"rules": 1, "reason": "", "leftOut": [], "differences": []}', '', '2026-12-27 20:19:33.937402+00', 'edge', NULL, '', NULL, '', '', '', '', NULL, NULL, '', NULL, NULL, NULL, 0, NULL);
INSERT INTO public.agents (id, kind, identifying, non_identifying, token_labels, labels, capabilities, host_name, service_name, version, version_major, version_minor, version_patch, os_type, credential, online, replica, transport, remote_address, connected_at, disconnected_at, disconnect_cause, last_seen_at, healthy, health, health_at, effective_config_hash, effective_config_at, components_hash, remote_config_hash, remote_config_status, remote_config_error, remote_config_at, fleet_name, assigned_config_hash, desired_config_hash, failed_config_hash, target_version, assignment_error, assigned_at, created_at, updated_at, components_reported, linked_collector, package_statuses, packages_hash, restart_requested_at, resync_requested_at, conflict_at, conflict_count, conflict_reason, config_proof, config_proof_offer, config_proof_report, config_proof_paths, link_refusal, failures_count_from, desired_fleet, connection_id, disconnect_reason, packages_at, config_cause, health_cause, update_state, failed_config_error, failed_config_at, fault_at, fault_cause, long_gap_ended_at, process_changed_at, restarted_at, short_runs, bridged_versions) VALUES ('01a2b928-8c1e-7c13-9491-49d1bbf754c9', 'collector', '{"service.name": "otelcol-contrib", "service.version": "0.149.0"}', '{"os.type": "linux", "host.arch": "amd64", "host.name": "gateways-1", "site.name": "Zürich: \"Süd\"", "site.type": "gateways"}', '{"env": "test"}', '{"env": "test"}', 6151, 'gateways-1', 'otelcol-contrib', '0.149.0', 0, 149, 0, 'linux', 'token:01a2b928-8925-77e3-bf2d-c5ae12bfc9e5', false, 'replica-1', 'http', '127.0.0.1', '2026-12-27 20:19:33.993968+00', '2026-12-27 20:20:23.445563+00', 'replica_stopped', '2026-12-27 20:20:23.100603+00', true, '{"status": "StatusOK", "healthy": true, "startTime": "2026-12-27T20:19:33.862319122Z", "statusTime": "2026-12-27T20:19:33.862319122Z"}', '2026-12-27 20:19:34.043733+00', 'c49643628a15c8051ca8f868827454c185f702dacec5339d31c1368fcd4fcc1e', '2026-12-27 20:19:34.043733+00', NULL, 'c49643628a15c8051ca8f868827454c185f702dacec5339d31c1368fcd4fcc1e', 'applied', '', '2026-12-27 20:19:34.043733+00', 'gateways', 'f0256bef30fe41f140b495661a0b64e056c2e373dab9e498bbf98899f9adfac4', 'c49643628a15c8051ca8f868827454c185f702dacec5339d31c1368fcd4fcc1e', NULL, NULL, '', '2026-12-27 20:20:20.043838+00', '2026-12-27 20:19:33.993968+00', '2026-12-27 20:20:23.445563+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, '', 'verified', 'c49643628a15c8051ca8f868827454c185f702dacec5339d31c1368fcd4fcc1e', 'c49643628a15c8051ca8f868827454c185f702dacec5339d31c1368fcd4fcc1e', '{"rules": 1, "reason": "", "leftOut": [], "differences": []}', '', '2026-12-27 20:19:33.999268+00', 'gateways', NULL, '', NULL, '', '', '', '', NULL, NULL, '', NULL, NULL, NULL, 0, NULL);
INSERT INTO public.agents (id, kind, identifying, non_identifying, token_labels, labels, capabilities, host_name, service_name, version, version_major, version_minor, version_patch, os_type, credential, online, replica, transport, remote_address, connected_at, disconnected_at, disconnect_cause, last_seen_at, healthy, health, health_at, effective_config_hash, effective_config_at, components_hash, remote_config_hash, remote_config_status, remote_config_error, remote_config_at, fleet_name, assigned_config_hash, desired_config_hash, failed_config_hash, target_version, assignment_error, assigned_at, created_at, updated_at, components_reported, linked_collector, package_statuses, packages_hash, restart_requested_at, resync_requested_at, conflict_at, conflict_count, conflict_reason, config_proof, config_proof_offer, config_proof_report, config_proof_paths, link_refusal, failures_count_from, desired_fleet, connection_id, disconnect_reason, packages_at, config_cause, health_cause, update_state, failed_config_error, failed_config_at, fault_at, fault_cause, long_gap_ended_at, process_changed_at, restarted_at, short_runs, bridged_versions) VALUES ('01a2b928-8c20-753d-9081-7912d51cc42b', 'collector', '{"service.name": "otelcol-contrib", "service.version": "0.149.0"}', '{"os.type": "linux", "host.arch": "amd64", "host.name": "kiosks-3", "site.name": "Zürich: \"Süd\"", "site.type": "kiosks"}', '{"env": "test"}', '{"env": "test"}', 6151, 'kiosks-3', 'otelcol-contrib', '0.149.0', 0, 149, 0, 'linux', 'token:01a2b928-8925-77e3-bf2d-c5ae12bfc9e5', false, 'replica-1', 'http', '127.0.0.1', '2026-12-27 20:19:34.46247+00', '2026-12-27 20:20:23.445563+00', 'replica_stopped', '2026-12-27 20:20:22.270383+00', true, '{"status": "StatusOK", "healthy": true, "startTime": "2026-12-27T20:19:54.781924860Z", "statusTime": "2026-12-27T20:19:54.781924860Z"}', '2026-12-27 20:19:54.768496+00', '0475640c39986241b33ac3b24c0826cb84589ffcda06905c0930d9178543cdae', '2026-12-27 20:19:54.768496+00', NULL, '0475640c39986241b33ac3b24c0826cb84589ffcda06905c0930d9178543cdae', 'applied', '', '2026-12-27 20:19:54.768496+00', 'kiosks', '0475640c39986241b33ac3b24c0826cb84589ffcda06905c0930d9178543cdae', '0475640c39986241b33ac3b24c0826cb84589ffcda06905c0930d9178543cdae', NULL, NULL, '', '2026-12-27 20:19:54.145553+00', '2026-12-27 20:19:34.46247+00', '2026-12-27 20:20:23.445563+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, '', 'verified', '0475640c39986241b33ac3b24c0826cb84589ffcda06905c0930d9178543cdae', '0475640c39986241b33ac3b24c0826cb84589ffcda06905c0930d9178543cdae', '{"rules": 1, "reason": "", "leftOut": [], "differences": []}', '', '2026-12-27 20:19:54.274793+00', 'kiosks', NULL, '', NULL, '', '', '', '', NULL, NULL, '', NULL, NULL, NULL, 0, NULL);

INSERT INTO public.api_tokens (id, token_hash, prefix, name, role, created_by, created_at, expires_at, revoked_at, last_used_at, fleets) VALUES ('01a2b928-bd0c-7857-b2aa-b8cc3c33549b', '220e328c220a8de7d47b9607224a10c57f079ad15fd52a94e8f443b10132b7ea', 'myra_OUbFVP', 'test operator', 'operator', 'token:01a2b928-7777-7175-9e90-7afbd59d10f0', '2026-12-27 20:19:44.52438+00', '2026-12-28 20:19:44.528934+00', NULL, NULL, NULL);
INSERT INTO public.api_tokens (id, token_hash, prefix, name, role, created_by, created_at, expires_at, revoked_at, last_used_at, fleets) VALUES ('01a2b928-bd3d-7c93-b47b-7fe98a5134ee', '809a491fff30a385e3dcd006d1cbf820678ab809ca56417de9657febc59aceed', 'myra_2PqP6x', 'test revoked', 'operator', 'token:01a2b928-7777-7175-9e90-7afbd59d10f0', '2026-12-27 20:19:44.573307+00', '2026-12-28 20:19:44.528934+00', '2026-12-27 20:19:44.613306+00', NULL, NULL);
INSERT INTO public.api_tokens (id, token_hash, prefix, name, role, created_by, created_at, expires_at, revoked_at, last_used_at, fleets) VALUES ('01a2b928-7777-7175-9e90-7afbd59d10f0', 'd2f86f40a49fbb7eff30525cded524ef0d9c056deea00c998df060355a43019f', 'myra_testte', 'bootstrap admin', 'admin', 'system', '2026-12-27 20:19:26.711543+00', NULL, NULL, '2026-12-27 20:20:23.302424+00', NULL);

INSERT INTO public.audit_chain (only_row, head_position, head_hash, anchor_position, anchor_hash, written_by, timeline) VALUES (true, 22, '\x86138647fd8ed11e3a992f054fc99b315498a16655393a6437828846bf265b65', 0, '\x', '1411', '00000001');

INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (1, '2026-12-27 20:19:29.577+00', 'system', 'gitops.apply', 'revision', 'c4d38bfe6d48bf408d32103424f75af115304b3655dda056a9a31e2c5317e1b5', 'success', '{"changedObjects": 8}', '', '', 1, '\x1b6423fc44f91c81ff240dd8087c9398ec6240850e91af0e357b0b4541f196f3');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (2, '2026-12-27 20:19:31.237+00', 'system', 'enrollment_token.create', 'enrollment_token', '01a2b928-8925-77e3-bf2d-c5ae12bfc9e5', 'success', '{"name": "test", "prefix": "myre_O28NbA"}', '', '', 2, '\xa75ab7961783df1b5e8a5cbb0c42da0df20d4147b6910fa14e71359bb009df44');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (3, '2026-12-27 20:19:34.913+00', 'system', 'gitops.apply', 'revision', 'd09503278c0640ee51c6bc649ac4f6b3b81dddaf70def0cdd6e758585b04ac9c', 'success', '{"changedObjects": 1}', '', '', 3, '\x57a9f7326eabb97eb47dd3aefe11ebad09924ced4c56b4c6ee9b8126b787baea');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (4, '2026-12-27 20:19:35.356+00', 'gitops', 'rollout.create', 'rollout', '01a2b928-98fd-7cca-afe0-f90783a8c8eb', 'success', '{"kind": "config", "fleet": "stores", "toRef": "d09503278c0640ee51c6bc649ac4f6b3b81dddaf70def0cdd6e758585b04ac9c", "origin": "gitops", "targets": 3}', '', '', 4, '\xf5beb905f7416465fabe8a46791bb9ec31a8bb3febd178d6da05a986b5d8b116');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (5, '2026-12-27 20:19:40.368+00', 'token:01a2b928-7777-7175-9e90-7afbd59d10f0', 'rollout.approve', 'rollout', '01a2b928-98fd-7cca-afe0-f90783a8c8eb', 'success', '{"wave": "rest", "fleet": "stores", "before": "waiting_approval", "waveNumber": 3}', '01a2b928-acb6-77ff-bb3e-8c9e2407a9d8', '127.0.0.1', 5, '\xfcc6f2081a1d27144aeab6546fc5f99de71c06e116bb73ade0033e2fcb2bc4c7');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (6, '2026-12-27 20:19:44.524+00', 'token:01a2b928-7777-7175-9e90-7afbd59d10f0', 'api_token.create', 'api_token', '01a2b928-bd0c-7857-b2aa-b8cc3c33549b', 'success', '{"name": "test operator", "role": "operator", "fleets": "all", "prefix": "myra_OUbFVP"}', '01a2b928-bd09-728c-b1c0-9a771a3bc097', '127.0.0.1', 6, '\x832b0ccd8c3dd6d1580eebde10e2388bbb7319ccdebc83b98af5b8b2d49e9782');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (7, '2026-12-27 20:19:44.573+00', 'token:01a2b928-7777-7175-9e90-7afbd59d10f0', 'api_token.create', 'api_token', '01a2b928-bd3d-7c93-b47b-7fe98a5134ee', 'success', '{"name": "test revoked", "role": "operator", "fleets": "all", "prefix": "myra_2PqP6x"}', '01a2b928-bd3c-7de0-b002-ca1ab31b1337', '127.0.0.1', 7, '\xf83a8460bd0cba63f9cb7eb46f7717b5ddd43f388f50127df9be4724540fc524');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (8, '2026-12-27 20:19:44.613+00', 'token:01a2b928-7777-7175-9e90-7afbd59d10f0', 'api_token.revoke', 'api_token', '01a2b928-bd3d-7c93-b47b-7fe98a5134ee', 'success', '{"name": "test revoked", "role": "operator", "fleets": "all", "prefix": "myra_2PqP6x"}', '01a2b928-bd64-703c-8359-5a843857f23a', '127.0.0.1', 8, '\x87d6f651ba65e3546bd735f7c089fddba350bc731af4064bd29ff7ca4fe8331d');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (9, '2026-12-27 20:19:45.24+00', 'system', 'gitops.apply', 'revision', 'ef4d00702266322165b851ffd18a8b8b4003ab89ce47c5b6487f7c1e75910cbb', 'success', '{"changedObjects": 2}', '', '', 9, '\x14f5dc019eb42fc6f39f72824dbfb52db10187f592f9d0390d0c03409297d0e9');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (10, '2026-12-27 20:19:45.506+00', 'gitops', 'rollout.create', 'rollout', '01a2b928-c0dd-735c-8725-790cd1020bab', 'success', '{"kind": "config", "fleet": "branches", "toRef": "ef4d00702266322165b851ffd18a8b8b4003ab89ce47c5b6487f7c1e75910cbb", "origin": "gitops", "targets": 3}', '', '', 10, '\x9ccaf4935f0d7d32ac29ee45a5389c494e1c23e36d700ba0c50107a993dc7577');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (11, '2026-12-27 20:19:45.559+00', 'gitops', 'rollout.create', 'rollout', '01a2b928-c112-79d3-bd6f-e40b31fd35dc', 'success', '{"kind": "config", "fleet": "kiosks", "toRef": "ef4d00702266322165b851ffd18a8b8b4003ab89ce47c5b6487f7c1e75910cbb", "origin": "gitops", "targets": 3}', '', '', 11, '\x0284854000fb478493a0bbe2c71acf58b5c77184a755398b80fba116c128ebc7');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (12, '2026-12-27 20:19:50.264+00', 'token:01a2b928-7777-7175-9e90-7afbd59d10f0', 'rollout.approve', 'rollout', '01a2b928-c112-79d3-bd6f-e40b31fd35dc', 'success', '{"wave": "rest", "fleet": "kiosks", "before": "waiting_approval", "waveNumber": 3}', '01a2b928-d372-730d-b52a-66f026c20341', '127.0.0.1', 12, '\x7dd5e72d273255e04c3133e6d6e3a370069fd0fcfff3bb3af635e02a527f993f');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (13, '2026-12-27 20:19:53.448+00', 'token:01a2b928-7777-7175-9e90-7afbd59d10f0', 'fleet.revert', 'fleet', 'kiosks', 'success', '{"to": "d09503278c0640ee51c6bc649ac4f6b3b81dddaf70def0cdd6e758585b04ac9c", "from": "ef4d00702266322165b851ffd18a8b8b4003ab89ce47c5b6487f7c1e75910cbb", "reason": "test", "expedited": false}', '01a2b928-dfe0-729a-a484-df9b6d6eeb75', '127.0.0.1', 13, '\x4adfb31588da659fe2a6aa7c1d0d5fefa148289b5981aca80b0106ef2bd32067');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (14, '2026-12-27 20:19:54.185+00', 'token:01a2b928-7777-7175-9e90-7afbd59d10f0', 'rollout.create', 'rollout', '01a2b928-dfe8-7c26-b024-0d493fa92ee0', 'success', '{"kind": "config", "fleet": "kiosks", "toRef": "d09503278c0640ee51c6bc649ac4f6b3b81dddaf70def0cdd6e758585b04ac9c", "origin": "ui", "targets": 3}', '', '', 14, '\xf3f73e7920b364f79e3b059ee9c981f453d0c9d6bc3546cac6953516f5418adc');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (15, '2026-12-27 20:19:54.855+00', 'token:01a2b928-7777-7175-9e90-7afbd59d10f0', 'rollout.approve', 'rollout', '01a2b928-c0dd-735c-8725-790cd1020bab', 'success', '{"wave": "rest", "fleet": "branches", "before": "waiting_approval", "waveNumber": 3}', '01a2b928-e560-7274-988d-f76c660865c4', '127.0.0.1', 15, '\x9b36c1b8a6dbe28e6cf34cd4b65e1266230124edfae48273457e58992d23b7de');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (16, '2026-12-27 20:19:58.234+00', 'token:01a2b928-7777-7175-9e90-7afbd59d10f0', 'fleet.revert', 'fleet', 'branches', 'success', '{"to": "d09503278c0640ee51c6bc649ac4f6b3b81dddaf70def0cdd6e758585b04ac9c", "from": "ef4d00702266322165b851ffd18a8b8b4003ab89ce47c5b6487f7c1e75910cbb", "reason": "test", "expedited": false}', '01a2b928-f28f-7907-be11-59edf253d066', '127.0.0.1', 16, '\x74cb0587f06e127798ea103aa935bb8e33ac67dfeb080d988c0302908cad06c3');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (17, '2026-12-27 20:19:58.608+00', 'token:01a2b928-7777-7175-9e90-7afbd59d10f0', 'rollout.create', 'rollout', '01a2b928-f29a-713f-987d-25174ad06e49', 'success', '{"kind": "config", "fleet": "branches", "toRef": "d09503278c0640ee51c6bc649ac4f6b3b81dddaf70def0cdd6e758585b04ac9c", "origin": "ui", "targets": 3}', '', '', 17, '\xcec1cc8faca6b9252fa4076a53c0fcfd37fb190ba8e8c6654e81bd22bfee793a');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (18, '2026-12-27 20:19:59.13+00', 'token:01a2b928-7777-7175-9e90-7afbd59d10f0', 'rollout.approve', 'rollout', '01a2b928-dfe8-7c26-b024-0d493fa92ee0', 'success', '{"wave": "rest", "fleet": "kiosks", "before": "waiting_approval", "waveNumber": 3}', '01a2b928-f60f-788b-b449-7414290ed8fe', '127.0.0.1', 18, '\xeaf322711e993bb7d7f6bbeeb9933ad6f00fccac89afd22bc743e4b633cdc108');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (19, '2026-12-27 20:20:03.658+00', 'system', 'gitops.apply', 'revision', 'f2f907b541c56d6203e1e3446e7cee55d8c99e31fbaa133d54c82e2d359e614b', 'success', '{"changedObjects": 1}', '', '', 19, '\xaf69e542ad57497187fe3e80ca8e348fb8e768d8118643ea8f270dda52a824ef');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (20, '2026-12-27 20:20:04.034+00', 'gitops', 'rollout.create', 'rollout', '01a2b929-0940-78ab-9da6-f0a0b6f95a3d', 'success', '{"kind": "config", "fleet": "edge", "toRef": "f2f907b541c56d6203e1e3446e7cee55d8c99e31fbaa133d54c82e2d359e614b", "origin": "gitops", "targets": 3}', '', '', 20, '\x725d020ba0a0ebece64c6055575cc62d4e500bd9764e6a9ecb240b4b97e8cd82');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (21, '2026-12-27 20:20:19.943+00', 'system', 'gitops.apply', 'revision', 'b42cab2b6d0e03934c5136353842becb3ebba4195b3e4ba580cc4c3387e94939', 'success', '{"changedObjects": 1}', '', '', 21, '\x180d30e3cddac76fdd980491087624e3f399e591b27ad58bfe82f74070da50cd');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (22, '2026-12-27 20:20:20.32+00', 'gitops', 'rollout.create', 'rollout', '01a2b929-48d6-709d-9bac-16618a800d45', 'success', '{"kind": "config", "fleet": "gateways", "toRef": "b42cab2b6d0e03934c5136353842becb3ebba4195b3e4ba580cc4c3387e94939", "origin": "gitops", "targets": 3}', '', '', 22, '\x86138647fd8ed11e3a992f054fc99b315498a16655393a6437828846bf265b65');

INSERT INTO public.effective_configs (hash, body, content_type, created_at, used_at, times_stored) VALUES ('4859396878bc4d5ca2467257fd84736da78a737fbddbfc76b92b3c3e131dbb1c', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2031730a202070726f626162696c69737469635f73616d706c65723a0a2020202073616d706c696e675f70657263656e746167653a203130300a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d2070726f626162696c69737469635f73616d706c65720a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a202074656c656d657472793a0a202020206c6f67733a0a20202020202070726f636573736f72733a0a20202020202020202d2062617463683a0a2020202020202020202020206578706f72745f74696d656f75743a20323030300a2020202020202020202020206578706f727465723a0a20202020202020202020202020206f746c703a0a2020202020202020202020202020202063657274696669636174653a20247b656e763a4d595249415243485f43415f46494c453a2d6e756c6c7d0a20202020202020202020202020202020636f6d7072657373696f6e3a20677a69700a20202020202020202020202020202020656e64706f696e743a2068747470733a2f2f6d797269617263682e6578616d706c652f6f746c702f76312f6c6f67730a20202020202020202020202020202020686561646572733a0a2020202020202020202020202020202020202d206e616d653a20417574686f72697a6174696f6e0a202020202020202020202020202020202020202076616c75653a2042656172657220247b656e763a4d595249415243485f454e524f4c4c4d454e545f544f4b454e7d0a2020202020202020202020202020202070726f746f636f6c3a20687474702f70726f746f6275660a2020202020202020202020202020202074696d656f75743a20323030300a2020202020202020202020206d61785f6578706f72745f62617463685f73697a653a203235360a2020202020202020202020206d61785f71756575655f73697a653a203235360a2020202020202020202020207363686564756c655f64656c61793a20353030300a202020206d6574726963733a0a202020202020726561646572733a0a20202020202020202d2070756c6c3a0a2020202020202020202020206578706f727465723a0a202020202020202020202020202070726f6d6574686575733a0a20202020202020202020202020202020686f73743a206c6f63616c686f73740a20202020202020202020202020202020706f72743a20383838380a20202020202020202020202020202020776974686f75745f73636f70655f696e666f3a20747275650a20202020202020202020202020202020776974686f75745f747970655f7375666669783a20747275650a20202020202020202020202020202020776974686f75745f756e6974733a20747275650a20202020202020202d20706572696f6469633a0a2020202020202020202020206578706f727465723a0a20202020202020202020202020206f746c703a0a2020202020202020202020202020202063657274696669636174653a20247b656e763a4d595249415243485f43415f46494c453a2d6e756c6c7d0a20202020202020202020202020202020636f6d7072657373696f6e3a20677a69700a20202020202020202020202020202020656e64706f696e743a2068747470733a2f2f6d797269617263682e6578616d706c652f6f746c702f76312f6d6574726963730a20202020202020202020202020202020686561646572733a0a2020202020202020202020202020202020202d206e616d653a20417574686f72697a6174696f6e0a202020202020202020202020202020202020202076616c75653a2042656172657220247b656e763a4d595249415243485f454e524f4c4c4d454e545f544f4b454e7d0a2020202020202020202020202020202070726f746f636f6c3a20687474702f70726f746f6275660a2020202020202020202020202020202074696d656f75743a20333030300a202020202020202020202020696e74657276616c3a20353030300a20202020202020202020202074696d656f75743a20333030300a', 'text/yaml', '2026-12-27 20:19:33.770624+00', '2026-12-27 20:19:33.959619+00', 3);
INSERT INTO public.effective_configs (hash, body, content_type, created_at, used_at, times_stored) VALUES ('c49643628a15c8051ca8f868827454c185f702dacec5339d31c1368fcd4fcc1e', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2031730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2038300a202020207370696b655f6c696d69745f70657263656e746167653a2032300a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a202767617465776179732d3120696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'text/yaml', '2026-12-27 20:19:34.043733+00', '2026-12-27 20:19:34.043733+00', 1);
INSERT INTO public.effective_configs (hash, body, content_type, created_at, used_at, times_stored) VALUES ('b4dd31db8474ff57944a74bc5bb5f088736eb9e0d7369e5dfc3c41fdd3215918', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2031730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2038300a202020207370696b655f6c696d69745f70657263656e746167653a2032300a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a202767617465776179732d3220696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'text/yaml', '2026-12-27 20:19:34.166332+00', '2026-12-27 20:19:34.166332+00', 1);
INSERT INTO public.effective_configs (hash, body, content_type, created_at, used_at, times_stored) VALUES ('05e5857947c939ec6964669d0f7c365314d738bfef1f4b308593c6a1c7a214ba', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2032730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2035300a202020207370696b655f6c696d69745f70657263656e746167653a2031320a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a202773746f7265732d3320696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'text/yaml', '2026-12-27 20:19:39.089926+00', '2026-12-27 20:19:39.089926+00', 1);
INSERT INTO public.effective_configs (hash, body, content_type, created_at, used_at, times_stored) VALUES ('09eb3d6940dff5f52f79951def0c24559ed0cf957b4ccbd2c81072f9a46aaa2a', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2032730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2035300a202020207370696b655f6c696d69745f70657263656e746167653a2031320a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a202773746f7265732d3220696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'text/yaml', '2026-12-27 20:19:42.217265+00', '2026-12-27 20:19:42.217265+00', 1);
INSERT INTO public.effective_configs (hash, body, content_type, created_at, used_at, times_stored) VALUES ('b0d686b3b45e78a36aca3f9ea9f5ff912aa20669f537c9a0fcbb0c37987b9a96', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2031730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2032300a202020207370696b655f6c696d69745f70657263656e746167653a20350a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a20276272616e636865732d3120696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'text/yaml', '2026-12-27 20:19:48.073472+00', '2026-12-27 20:19:48.073472+00', 1);
INSERT INTO public.effective_configs (hash, body, content_type, created_at, used_at, times_stored) VALUES ('c2dec7c94d3bea600060d9c1321d344a91010cb0da0417a432551f56c415c538', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2031730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2034300a202020207370696b655f6c696d69745f70657263656e746167653a2031300a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a20276272616e636865732d3220696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'text/yaml', '2026-12-27 20:19:58.971937+00', '2026-12-27 20:19:58.971937+00', 1);
INSERT INTO public.effective_configs (hash, body, content_type, created_at, used_at, times_stored) VALUES ('49caac899aeb8813b2621333c3adbe1ce265b2b85add4d7bc423992beb5fecdd', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2031730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2034300a202020207370696b655f6c696d69745f70657263656e746167653a2031300a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a20276272616e636865732d3320696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'text/yaml', '2026-12-27 20:20:00.329454+00', '2026-12-27 20:20:00.329454+00', 1);
INSERT INTO public.effective_configs (hash, body, content_type, created_at, used_at, times_stored) VALUES ('748ca6b6fa732d9c76471d12e685960b62d10d0253da2aabdaec393972789435', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2031730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2034300a202020207370696b655f6c696d69745f70657263656e746167653a2031300a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a20276b696f736b732d3120696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'text/yaml', '2026-12-27 20:20:00.423884+00', '2026-12-27 20:20:00.423884+00', 1);
INSERT INTO public.effective_configs (hash, body, content_type, created_at, used_at, times_stored) VALUES ('6896ca3ba915ef7c9321ca01c5e361b1dcf990580a55b6f182a0b7fe3e51e159', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2033730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2038300a202020207370696b655f6c696d69745f70657263656e746167653a2032300a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a202767617465776179732d3320696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'text/yaml', '2026-12-27 20:20:21.057361+00', '2026-12-27 20:20:21.057361+00', 1);
INSERT INTO public.effective_configs (hash, body, content_type, created_at, used_at, times_stored) VALUES ('bb00482f4453d6801059dde62def9064966f9819940c79b3325fbf7a6a0420c9', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2032730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2035300a202020207370696b655f6c696d69745f70657263656e746167653a2031320a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a202773746f7265732d3120696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'text/yaml', '2026-12-27 20:19:36.96362+00', '2026-12-27 20:19:36.96362+00', 1);
INSERT INTO public.effective_configs (hash, body, content_type, created_at, used_at, times_stored) VALUES ('0475640c39986241b33ac3b24c0826cb84589ffcda06905c0930d9178543cdae', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2031730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2034300a202020207370696b655f6c696d69745f70657263656e746167653a2031300a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a20276b696f736b732d3320696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'text/yaml', '2026-12-27 20:19:54.768496+00', '2026-12-27 20:19:54.768496+00', 1);
INSERT INTO public.effective_configs (hash, body, content_type, created_at, used_at, times_stored) VALUES ('f45d07b9afc58e4d6902f8aca4c910df66cbd4d6b685e3c6f2f958355106445e', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2031730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2034300a202020207370696b655f6c696d69745f70657263656e746167653a2031300a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a20276b696f736b732d3220696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'text/yaml', '2026-12-27 20:19:57.163822+00', '2026-12-27 20:19:57.163822+00', 1);
INSERT INTO public.effective_configs (hash, body, content_type, created_at, used_at, times_stored) VALUES ('44756e60723f10be5cf1391075adadb4ea016e407d43876bce4031f08301e197', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2031730a202070726f626162696c69737469635f73616d706c65723a0a2020202073616d706c696e675f70657263656e746167653a20350a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d2070726f626162696c69737469635f73616d706c65720a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a202074656c656d657472793a0a202020206c6f67733a0a20202020202070726f636573736f72733a0a20202020202020202d2062617463683a0a2020202020202020202020206578706f72745f74696d656f75743a20323030300a2020202020202020202020206578706f727465723a0a20202020202020202020202020206f746c703a0a2020202020202020202020202020202063657274696669636174653a20247b656e763a4d595249415243485f43415f46494c453a2d6e756c6c7d0a20202020202020202020202020202020636f6d7072657373696f6e3a20677a69700a20202020202020202020202020202020656e64706f696e743a2068747470733a2f2f6d797269617263682e6578616d706c652f6f746c702f76312f6c6f67730a20202020202020202020202020202020686561646572733a0a2020202020202020202020202020202020202d206e616d653a20417574686f72697a6174696f6e0a202020202020202020202020202020202020202076616c75653a2042656172657220247b656e763a4d595249415243485f454e524f4c4c4d454e545f544f4b454e7d0a2020202020202020202020202020202070726f746f636f6c3a20687474702f70726f746f6275660a2020202020202020202020202020202074696d656f75743a20323030300a2020202020202020202020206d61785f6578706f72745f62617463685f73697a653a203235360a2020202020202020202020206d61785f71756575655f73697a653a203235360a2020202020202020202020207363686564756c655f64656c61793a20353030300a202020206d6574726963733a0a202020202020726561646572733a0a20202020202020202d2070756c6c3a0a2020202020202020202020206578706f727465723a0a202020202020202020202020202070726f6d6574686575733a0a20202020202020202020202020202020686f73743a206c6f63616c686f73740a20202020202020202020202020202020706f72743a20383838380a20202020202020202020202020202020776974686f75745f73636f70655f696e666f3a20747275650a20202020202020202020202020202020776974686f75745f747970655f7375666669783a20747275650a20202020202020202020202020202020776974686f75745f756e6974733a20747275650a20202020202020202d20706572696f6469633a0a2020202020202020202020206578706f727465723a0a20202020202020202020202020206f746c703a0a2020202020202020202020202020202063657274696669636174653a20247b656e763a4d595249415243485f43415f46494c453a2d6e756c6c7d0a20202020202020202020202020202020636f6d7072657373696f6e3a20677a69700a20202020202020202020202020202020656e64706f696e743a2068747470733a2f2f6d797269617263682e6578616d706c652f6f746c702f76312f6d6574726963730a20202020202020202020202020202020686561646572733a0a2020202020202020202020202020202020202d206e616d653a20417574686f72697a6174696f6e0a202020202020202020202020202020202020202076616c75653a2042656172657220247b656e763a4d595249415243485f454e524f4c4c4d454e545f544f4b454e7d0a2020202020202020202020202020202070726f746f636f6c3a20687474702f70726f746f6275660a2020202020202020202020202020202074696d656f75743a20333030300a202020202020202020202020696e74657276616c3a20353030300a20202020202020202020202074696d656f75743a20333030300a', 'text/yaml', '2026-12-27 20:20:04.457571+00', '2026-12-27 20:20:04.457571+00', 1);

INSERT INTO public.enrollment_tokens (id, token_hash, prefix, name, labels, multiplex, created_by, created_at, expires_at, revoked_at, last_used_at, use_count) VALUES ('01a2b928-8925-77e3-bf2d-c5ae12bfc9e5', '6f13eb24adcf09de06f16ef48ece9e3471b4926abe2095d846b652da5856206d', 'myre_O28NbA', 'test', '{"env": "test"}', false, 'system', '2026-12-27 20:19:31.237725+00', NULL, NULL, '2026-12-27 20:20:23.108012+00', 825);

INSERT INTO public.fleet_baselines (fleet, good_revision, stopped_rollout, stopped_revision, failing, counted_rollout, counted_at) VALUES ('edge', 'ef4d00702266322165b851ffd18a8b8b4003ab89ce47c5b6487f7c1e75910cbb', NULL, NULL, false, NULL, NULL);
INSERT INTO public.fleet_baselines (fleet, good_revision, stopped_rollout, stopped_revision, failing, counted_rollout, counted_at) VALUES ('branches', 'ef4d00702266322165b851ffd18a8b8b4003ab89ce47c5b6487f7c1e75910cbb', NULL, NULL, false, '01a2b928-c0dd-735c-8725-790cd1020bab', '2026-12-27 20:19:45.502021+00');
INSERT INTO public.fleet_baselines (fleet, good_revision, stopped_rollout, stopped_revision, failing, counted_rollout, counted_at) VALUES ('gateways', 'f2f907b541c56d6203e1e3446e7cee55d8c99e31fbaa133d54c82e2d359e614b', NULL, NULL, false, NULL, NULL);
INSERT INTO public.fleet_baselines (fleet, good_revision, stopped_rollout, stopped_revision, failing, counted_rollout, counted_at) VALUES ('kiosks', 'd09503278c0640ee51c6bc649ac4f6b3b81dddaf70def0cdd6e758585b04ac9c', NULL, NULL, false, '01a2b928-dfe8-7c26-b024-0d493fa92ee0', '2026-12-27 20:19:54.184147+00');
INSERT INTO public.fleet_baselines (fleet, good_revision, stopped_rollout, stopped_revision, failing, counted_rollout, counted_at) VALUES ('stores', 'b42cab2b6d0e03934c5136353842becb3ebba4195b3e4ba580cc4c3387e94939', NULL, NULL, false, '01a2b928-98fd-7cca-afe0-f90783a8c8eb', '2026-12-27 20:19:35.294036+00');

INSERT INTO public.fleet_flow_series (step_seconds, fleet, at, weight, rates) VALUES (60, '*', '2026-12-27 20:19:00+00', 2, '\x010002000000000100000000020000044395fa1a0001014395fa1a0000000000000000');
INSERT INTO public.fleet_flow_series (step_seconds, fleet, at, weight, rates) VALUES (60, 'edge', '2026-12-27 20:19:00+00', 2, '\x0100020000096f746c705f67727063000100046f746c700000020000044395fa1a0001014395fa1a0000000000000000');
INSERT INTO public.fleet_flow_series (step_seconds, fleet, at, weight, rates) VALUES (60, '*', '2026-12-27 20:20:00+00', 2, '\x01000200000000010000000002000004437c76660001014395fa4c0000000000000000');
INSERT INTO public.fleet_flow_series (step_seconds, fleet, at, weight, rates) VALUES (60, 'edge', '2026-12-27 20:20:00+00', 2, '\x0100020000096f746c705f67727063000100046f746c70000002000004437c76660001014395fa4c0000000000000000');
INSERT INTO public.fleet_flow_series (step_seconds, fleet, at, weight, rates) VALUES (900, '*', '2026-12-27 20:15:00+00', 4, '\x01000200000000010000000002000004438a1aa70001014395fa340000000000000000');
INSERT INTO public.fleet_flow_series (step_seconds, fleet, at, weight, rates) VALUES (900, 'edge', '2026-12-27 20:15:00+00', 4, '\x0100020000096f746c705f67727063000100046f746c70000002000004438a1aa70001014395fa340000000000000000');

INSERT INTO public.fleet_flows (fleet, at, agents_reporting, agents_dropping, rates, errors, top_agents) VALUES ('edge', '2026-12-27 20:20:18.720721+00', 3, 0, '\x0100020000096f746c705f67727063000100046f746c70000002000004434cf3b50001014395f80d0000000000000000', '\x01', '\x0101a2b9288c217f5f82a0cc3567abfdd101a2b9288c217b5394ed1567c75f443e01a2b9288c217afab33aec452528ccc5');

INSERT INTO public.fleet_pins (fleet, id, state, revision, reverted_revision, git_range, requested_by, reason, expedited, requested_at, checked_revision, remaining, pinned_since, updated_at) VALUES ('kiosks', '01a2b928-dfe8-7c26-b024-0d493fa92ee0', 'active', 'd09503278c0640ee51c6bc649ac4f6b3b81dddaf70def0cdd6e758585b04ac9c', 'ef4d00702266322165b851ffd18a8b8b4003ab89ce47c5b6487f7c1e75910cbb', '', 'token:01a2b928-7777-7175-9e90-7afbd59d10f0', 'test', false, '2026-12-27 20:19:53.448967+00', 'b42cab2b6d0e03934c5136353842becb3ebba4195b3e4ba580cc4c3387e94939', '["processors::memory_limiter::limit_percentage", "processors::memory_limiter::spike_limit_percentage"]', '2026-12-27 20:19:53.448967+00', '2026-12-27 20:20:20.191384+00');
INSERT INTO public.fleet_pins (fleet, id, state, revision, reverted_revision, git_range, requested_by, reason, expedited, requested_at, checked_revision, remaining, pinned_since, updated_at) VALUES ('branches', '01a2b928-f29a-713f-987d-25174ad06e49', 'active', 'd09503278c0640ee51c6bc649ac4f6b3b81dddaf70def0cdd6e758585b04ac9c', 'ef4d00702266322165b851ffd18a8b8b4003ab89ce47c5b6487f7c1e75910cbb', '', 'token:01a2b928-7777-7175-9e90-7afbd59d10f0', 'test', false, '2026-12-27 20:19:58.2349+00', 'b42cab2b6d0e03934c5136353842becb3ebba4195b3e4ba580cc4c3387e94939', '["processors::memory_limiter::limit_percentage", "processors::memory_limiter::spike_limit_percentage"]', '2026-12-27 20:19:58.2349+00', '2026-12-27 20:20:20.24478+00');

INSERT INTO public.gitops_commits (revision, author, message, committed_at, author_email) VALUES ('c4d38bfe6d48bf408d32103424f75af115304b3655dda056a9a31e2c5317e1b5', '', '', '2026-12-27 20:19:28.923424+00', '');
INSERT INTO public.gitops_commits (revision, author, message, committed_at, author_email) VALUES ('d09503278c0640ee51c6bc649ac4f6b3b81dddaf70def0cdd6e758585b04ac9c', '', '', '2026-12-27 20:19:34.877383+00', '');
INSERT INTO public.gitops_commits (revision, author, message, committed_at, author_email) VALUES ('ef4d00702266322165b851ffd18a8b8b4003ab89ce47c5b6487f7c1e75910cbb', '', '', '2026-12-27 20:19:45.162819+00', '');
INSERT INTO public.gitops_commits (revision, author, message, committed_at, author_email) VALUES ('f2f907b541c56d6203e1e3446e7cee55d8c99e31fbaa133d54c82e2d359e614b', '', '', '2026-12-27 20:20:03.626541+00', '');
INSERT INTO public.gitops_commits (revision, author, message, committed_at, author_email) VALUES ('b42cab2b6d0e03934c5136353842becb3ebba4195b3e4ba580cc4c3387e94939', '', '', '2026-12-27 20:20:19.918273+00', '');

INSERT INTO public.gitops_files (path, body) VALUES ('objects.yaml', '\x61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20426c75657072696e740a6d657461646174613a207b6e616d653a20626173657d0a737065633a0a2020706172616d65746572733a0a202020202d207b6e616d653a2074696d656f75742c20747970653a206475726174696f6e2c2064656661756c743a2035737d0a202020202d207b6e616d653a206d656d6f727950657263656e742c20747970653a20696e742c2064656661756c743a2035307d0a202020202d207b6e616d653a20696e7365637572652c20747970653a20626f6f6c2c2064656661756c743a2066616c73657d0a202020202d207b6e616d653a20686f73742c20747970653a20737472696e672c2064656661756c743a20756e6b6e6f776e2c2066726f6d4174747269627574653a20686f73742e6e616d657d0a202020202d207b6e616d653a20736974652c20747970653a20737472696e672c2064656661756c743a20756e6b6e6f776e2c2066726f6d4174747269627574653a20736974652e6e616d657d0a2020636f6e6669673a0a202020207265636569766572733a0a2020202020206f746c703a207b70726f746f636f6c733a207b677270633a207b656e64706f696e743a20223132372e302e302e313a34333137227d7d7d0a2020202070726f636573736f72733a0a2020202020206d656d6f72795f6c696d697465723a0a2020202020202020636865636b5f696e74657276616c3a2031730a20202020202020206c696d69745f70657263656e746167653a20225b5b202e706172616d732e6d656d6f727950657263656e74205d5d220a20202020202020207370696b655f6c696d69745f70657263656e746167653a20225b5b20646976202e706172616d732e6d656d6f727950657263656e742034205d5d220a2020202020207265736f757263653a0a2020202020202020617474726962757465733a0a202020202020202020202d207b6b65793a206f726967696e2c2076616c75653a20225b5b202e706172616d732e686f7374205d5d20696e205b5b202e706172616d732e73697465205d5d222c20616374696f6e3a207570736572747d0a20202020202062617463683a207b74696d656f75743a20225b5b202e706172616d732e74696d656f7574205d5d227d0a202020206578706f72746572733a0a2020202020206f746c705f677270633a0a2020202020202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a2020202020202020746c733a207b696e7365637572653a20225b5b202e706172616d732e696e736563757265205d5d227d0a20202020736572766963653a0a202020202020706970656c696e65733a0a20202020202020206c6f67733a207b7265636569766572733a205b6f746c705d2c2070726f636573736f72733a205b6d656d6f72795f6c696d697465722c207265736f757263652c2062617463685d2c206578706f72746572733a205b6f746c705f677270635d7d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a2073746f7265737d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a2073746f7265737d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b74696d656f75743a2032737d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a2067617465776179737d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a2067617465776179737d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b74696d656f75743a2033732c206d656d6f727950657263656e743a2038307d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20526f6c6c6f7574506f6c6963790a6d657461646174613a207b6e616d653a2064656661756c747d0a737065633a0a20206865616c7468576169743a2031730a20206170706c7954696d656f75743a2031680a202077617665733a0a202020202d207b6e616d653a2063616e6172792c2070657263656e743a2033307d0a202020202d207b6e616d653a206d6f72652c2070657263656e743a2036307d0a202020202d207b6e616d653a20726573742c2070657263656e743a203130302c2072657175697265417070726f76616c3a20747275657d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a206b696f736b737d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a206b696f736b737d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b6d656d6f727950657263656e743a2032302c2074696d656f75743a2031737d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a206272616e636865737d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a206272616e636865737d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b6d656d6f727950657263656e743a2032302c2074696d656f75743a2031737d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20426c75657072696e740a6d657461646174613a207b6e616d653a2073616d706c65647d0a737065633a0a2020636f6e6669673a0a202020207265636569766572733a0a2020202020206f746c703a207b70726f746f636f6c733a207b677270633a207b656e64706f696e743a20223132372e302e302e313a34333137227d7d7d0a2020202070726f636573736f72733a0a20202020202070726f626162696c69737469635f73616d706c65723a207b73616d706c696e675f70657263656e746167653a20357d0a20202020202062617463683a207b74696d656f75743a2031737d0a202020206578706f72746572733a0a2020202020206f746c705f677270633a207b656e64706f696e743a2022676174657761792e6578616d706c652e636f6d3a34333137227d0a20202020736572766963653a0a202020202020706970656c696e65733a0a20202020202020206c6f67733a207b7265636569766572733a205b6f746c705d2c2070726f636573736f72733a205b70726f626162696c69737469635f73616d706c65722c2062617463685d2c206578706f72746572733a205b6f746c705f677270635d7d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a20656467657d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a20656467657d7d0a2020626c75657072696e743a2073616d706c65640a202073656c6654656c656d657472793a207b656e61626c65643a20747275652c20696e74657276616c3a2035737d0a');

INSERT INTO public.gitops_objects (kind, name, content_hash, content, file, line, revision) VALUES ('Blueprint', 'base', '0f14d995fa926b8a49aea1e4bc4b58771338859102a34da6c0c26a246b0357f0', '{"kind": "Blueprint", "spec": {"config": {"service": {"pipelines": {"logs": {"exporters": ["otlp_grpc"], "receivers": ["otlp"], "processors": ["memory_limiter", "resource", "batch"]}}}, "exporters": {"otlp_grpc": {"tls": {"insecure": "[[ .params.insecure ]]"}, "endpoint": "gateway.example.com:4317"}}, "receivers": {"otlp": {"protocols": {"grpc": {"endpoint": "127.0.0.1:4317"}}}}, "processors": {"batch": {"timeout": "[[ .params.timeout ]]"}, "resource": {"attributes": [{"key": "origin", "value": "[[ .params.host ]] in [[ .params.site ]]", "action": "upsert"}]}, "memory_limiter": {"check_interval": "1s", "limit_percentage": "[[ .params.memoryPercent ]]", "spike_limit_percentage": "[[ div .params.memoryPercent 4 ]]"}}}, "parameters": [{"name": "timeout", "type": "duration", "default": "5s"}, {"name": "memoryPercent", "type": "int", "default": 50}, {"name": "insecure", "type": "bool", "default": false}, {"name": "host", "type": "string", "default": "unknown", "fromAttribute": "host.name"}, {"name": "site", "type": "string", "default": "unknown", "fromAttribute": "site.name"}]}, "metadata": {"name": "base"}, "apiVersion": "myriarch.dev/v1alpha1"}', 'objects.yaml', 1, 'c4d38bfe6d48bf408d32103424f75af115304b3655dda056a9a31e2c5317e1b5');
INSERT INTO public.gitops_objects (kind, name, content_hash, content, file, line, revision) VALUES ('RolloutPolicy', 'default', '5d6e03729dd18b8f005cb91ff165ba1f93e315d2c67cb373d1c7b2c2b9c7e4b0', '{"kind": "RolloutPolicy", "spec": {"waves": [{"name": "canary", "percent": 30}, {"name": "more", "percent": 60}, {"name": "rest", "percent": 100, "requireApproval": true}], "healthWait": "1s", "applyTimeout": "1h"}, "metadata": {"name": "default"}, "apiVersion": "myriarch.dev/v1alpha1"}', 'objects.yaml', 47, 'c4d38bfe6d48bf408d32103424f75af115304b3655dda056a9a31e2c5317e1b5');
INSERT INTO public.gitops_objects (kind, name, content_hash, content, file, line, revision) VALUES ('Fleet', 'edge', '7d7eb47511bb4e7470fc24a322bdf4badfed598e0c92a5e78f78101776aaa7e2', '{"kind": "Fleet", "spec": {"selector": {"matchAttributes": {"site.type": "edge"}}, "blueprint": "sampled", "selfTelemetry": {"enabled": true, "interval": "5s"}}, "metadata": {"name": "edge"}, "apiVersion": "myriarch.dev/v1alpha1"}', 'objects.yaml', 90, 'c4d38bfe6d48bf408d32103424f75af115304b3655dda056a9a31e2c5317e1b5');
INSERT INTO public.gitops_objects (kind, name, content_hash, content, file, line, revision) VALUES ('Fleet', 'stores', 'fb2b40755ae6388bd979e8b241006c0335192f322860d0b100cfc3892bb3fd58', '{"kind": "Fleet", "spec": {"selector": {"matchAttributes": {"site.type": "stores"}}, "blueprint": "base", "parameters": {"timeout": "2s"}}, "metadata": {"name": "stores"}, "apiVersion": "myriarch.dev/v1alpha1"}', 'objects.yaml', 31, 'd09503278c0640ee51c6bc649ac4f6b3b81dddaf70def0cdd6e758585b04ac9c');
INSERT INTO public.gitops_objects (kind, name, content_hash, content, file, line, revision) VALUES ('Fleet', 'kiosks', 'dbc9aa3cd4cf83160bcf3ca49061bc1a5321ce3e4ad34ebf0a3f16bb8d61de15', '{"kind": "Fleet", "spec": {"selector": {"matchAttributes": {"site.type": "kiosks"}}, "blueprint": "base", "parameters": {"timeout": "1s", "memoryPercent": 20}}, "metadata": {"name": "kiosks"}, "apiVersion": "myriarch.dev/v1alpha1"}', 'objects.yaml', 58, 'ef4d00702266322165b851ffd18a8b8b4003ab89ce47c5b6487f7c1e75910cbb');
INSERT INTO public.gitops_objects (kind, name, content_hash, content, file, line, revision) VALUES ('Fleet', 'branches', '8551a34b8a44238acc8f1c57715b81532cf010c8ef9cd7f2520ea39f2fb9b23a', '{"kind": "Fleet", "spec": {"selector": {"matchAttributes": {"site.type": "branches"}}, "blueprint": "base", "parameters": {"timeout": "1s", "memoryPercent": 20}}, "metadata": {"name": "branches"}, "apiVersion": "myriarch.dev/v1alpha1"}', 'objects.yaml', 66, 'ef4d00702266322165b851ffd18a8b8b4003ab89ce47c5b6487f7c1e75910cbb');
INSERT INTO public.gitops_objects (kind, name, content_hash, content, file, line, revision) VALUES ('Blueprint', 'sampled', '08d6d5fee3621e60ecf0badaabaa196d67107bf021a3c51c536de687a1cd3d72', '{"kind": "Blueprint", "spec": {"config": {"service": {"pipelines": {"logs": {"exporters": ["otlp_grpc"], "receivers": ["otlp"], "processors": ["probabilistic_sampler", "batch"]}}}, "exporters": {"otlp_grpc": {"endpoint": "gateway.example.com:4317"}}, "receivers": {"otlp": {"protocols": {"grpc": {"endpoint": "127.0.0.1:4317"}}}}, "processors": {"batch": {"timeout": "1s"}, "probabilistic_sampler": {"sampling_percentage": 5}}}}, "metadata": {"name": "sampled"}, "apiVersion": "myriarch.dev/v1alpha1"}', 'objects.yaml', 74, 'f2f907b541c56d6203e1e3446e7cee55d8c99e31fbaa133d54c82e2d359e614b');
INSERT INTO public.gitops_objects (kind, name, content_hash, content, file, line, revision) VALUES ('Fleet', 'gateways', '730385c1e8d71c745470caff8353483cd37ee7f564439a1c3320e71d04e54a8f', '{"kind": "Fleet", "spec": {"selector": {"matchAttributes": {"site.type": "gateways"}}, "blueprint": "base", "parameters": {"timeout": "3s", "memoryPercent": 80}}, "metadata": {"name": "gateways"}, "apiVersion": "myriarch.dev/v1alpha1"}', 'objects.yaml', 39, 'b42cab2b6d0e03934c5136353842becb3ebba4195b3e4ba580cc4c3387e94939');

INSERT INTO public.gitops_status (only_row, state, applied_revision, applied_at, latest_revision, checked_at, issues, message, succeeded_at, syncing_since) VALUES (true, 'ok', 'b42cab2b6d0e03934c5136353842becb3ebba4195b3e4ba580cc4c3387e94939', '2026-12-27 20:20:19.943898+00', 'b42cab2b6d0e03934c5136353842becb3ebba4195b3e4ba580cc4c3387e94939', '2026-12-27 20:20:22.126465+00', '[]', '', '2026-12-27 20:20:22.126465+00', NULL);

INSERT INTO public.gitops_syncs (id, at, revision, result, changed_objects, errors, warnings, message, issues, affected_objects) OVERRIDING SYSTEM VALUE VALUES (1, '2026-12-27 20:19:29.577101+00', 'c4d38bfe6d48bf408d32103424f75af115304b3655dda056a9a31e2c5317e1b5', 'applied', '["Blueprint/base", "Blueprint/sampled", "Fleet/branches", "Fleet/edge", "Fleet/gateways", "Fleet/kiosks", "Fleet/stores", "RolloutPolicy/default"]', 0, 0, '', '[]', '{Blueprint/base,Blueprint/sampled,Fleet/branches,Fleet/edge,Fleet/gateways,Fleet/kiosks,Fleet/stores}');
INSERT INTO public.gitops_syncs (id, at, revision, result, changed_objects, errors, warnings, message, issues, affected_objects) OVERRIDING SYSTEM VALUE VALUES (2, '2026-12-27 20:19:30.788055+00', 'c4d38bfe6d48bf408d32103424f75af115304b3655dda056a9a31e2c5317e1b5', 'unchanged', '[]', 0, 0, '', '[]', NULL);
INSERT INTO public.gitops_syncs (id, at, revision, result, changed_objects, errors, warnings, message, issues, affected_objects) OVERRIDING SYSTEM VALUE VALUES (3, '2026-12-27 20:19:34.913354+00', 'd09503278c0640ee51c6bc649ac4f6b3b81dddaf70def0cdd6e758585b04ac9c', 'applied', '["Fleet/stores"]', 0, 0, '', '[]', '{Fleet/stores}');
INSERT INTO public.gitops_syncs (id, at, revision, result, changed_objects, errors, warnings, message, issues, affected_objects) OVERRIDING SYSTEM VALUE VALUES (4, '2026-12-27 20:19:45.240401+00', 'ef4d00702266322165b851ffd18a8b8b4003ab89ce47c5b6487f7c1e75910cbb', 'applied', '["Fleet/branches", "Fleet/kiosks"]', 0, 0, '', '[]', '{Fleet/branches,Fleet/kiosks}');
INSERT INTO public.gitops_syncs (id, at, revision, result, changed_objects, errors, warnings, message, issues, affected_objects) OVERRIDING SYSTEM VALUE VALUES (5, '2026-12-27 20:20:03.658749+00', 'f2f907b541c56d6203e1e3446e7cee55d8c99e31fbaa133d54c82e2d359e614b', 'applied', '["Blueprint/sampled"]', 0, 0, '', '[]', '{Blueprint/sampled,Fleet/edge}');
INSERT INTO public.gitops_syncs (id, at, revision, result, changed_objects, errors, warnings, message, issues, affected_objects) OVERRIDING SYSTEM VALUE VALUES (6, '2026-12-27 20:20:19.943898+00', 'b42cab2b6d0e03934c5136353842becb3ebba4195b3e4ba580cc4c3387e94939', 'applied', '["Fleet/gateways"]', 0, 0, '', '[]', '{Fleet/gateways}');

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

INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('leader/term/7012024', '\x31', '2026-12-27 20:19:26.63585+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('artifacts/download-key', '\x568c642ed7270cb07c8cbb597d46a910f5faada23e6acd030ca6a77d05cf019e', '2026-12-27 20:19:26.901176+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('redaction/key', '\xfe87ca90e7739ef34a0175c1002b60514f81d7402872a03265e465fe4c4e1a76', '2026-12-27 20:19:26.909908+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('fleet-distributions/branches', '\x6f74656c636f6c2d636f6e74726962', '2026-12-27 20:19:29.822827+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('fleet-distributions/edge', '\x6f74656c636f6c2d636f6e74726962', '2026-12-27 20:19:29.85909+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('fleet-distributions/gateways', '\x6f74656c636f6c2d636f6e74726962', '2026-12-27 20:19:29.8814+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('fleet-distributions/kiosks', '\x6f74656c636f6c2d636f6e74726962', '2026-12-27 20:19:29.888938+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('fleet-distributions/stores', '\x6f74656c636f6c2d636f6e74726962', '2026-12-27 20:19:29.901284+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('rollout/planned-target/branches', '\x', '2026-12-27 20:19:29.942549+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('rollout/planned-target/edge', '\x', '2026-12-27 20:19:29.961794+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('rollout/planned-target/gateways', '\x', '2026-12-27 20:19:29.966826+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('rollout/planned-target/kiosks', '\x', '2026-12-27 20:19:29.972843+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('rollout/planned-target/stores', '\x', '2026-12-27 20:19:29.980333+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('gitops/reconciled-revision', '\x6234326361623262366430653033393334633531333633353338343262656362336562626134313935623365346261353830636334633333383765393439333920302e312e302d534e415053484f542068747470733a2f2f6d797269617263682e6578616d706c65', '2026-12-27 20:20:20.103935+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('evidence/signing-keys', '\x7b22736563726574223a224d43344341514177425159444b325677424349454949422b746f4c51616a69352f7558594a62383936617763626e313568622f2f5034596f714b686446342f55222c227075626c6973686564223a5b7b2273696e6365223a22323032362d31322d32375432303a32303a32332e3232383430333433375a222c226b6579223a222d2d2d2d2d424547494e205055424c4943204b45592d2d2d2d2d5c6e4d436f77425159444b325677417945416a67546d594154742b41655773576e4b314d63636a51665a44304b44714b7551574b56704868464a556f303d5c6e2d2d2d2d2d454e44205055424c4943204b45592d2d2d2d2d5c6e227d5d7d', '2026-12-27 20:20:23.229883+00', NULL);

INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components, host_references) VALUES ('ea21931372624a0706e780cfaa300a03383a77f02b295b4a5190ebe4b2047453', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2031730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2034300a202020207370696b655f6c696d69745f70657263656e746167653a2031300a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a20276272616e636865732d3120696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'branches', 'base', 'c4d38bfe6d48bf408d32103424f75af115304b3655dda056a9a31e2c5317e1b5', '["base"]', '2026-12-27 20:19:33.087603+00', '2026-12-27 20:19:33.087603+00', 'exporter/otlp_grpc processor/batch processor/memory_limiter processor/resource receiver/otlp', '{}');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components, host_references) VALUES ('c2dec7c94d3bea600060d9c1321d344a91010cb0da0417a432551f56c415c538', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2031730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2034300a202020207370696b655f6c696d69745f70657263656e746167653a2031300a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a20276272616e636865732d3220696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'branches', 'base', 'c4d38bfe6d48bf408d32103424f75af115304b3655dda056a9a31e2c5317e1b5', '["base"]', '2026-12-27 20:19:33.459457+00', '2026-12-27 20:19:33.459457+00', 'exporter/otlp_grpc processor/batch processor/memory_limiter processor/resource receiver/otlp', '{}');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components, host_references) VALUES ('49caac899aeb8813b2621333c3adbe1ce265b2b85add4d7bc423992beb5fecdd', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2031730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2034300a202020207370696b655f6c696d69745f70657263656e746167653a2031300a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a20276272616e636865732d3320696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'branches', 'base', 'c4d38bfe6d48bf408d32103424f75af115304b3655dda056a9a31e2c5317e1b5', '["base"]', '2026-12-27 20:19:33.585377+00', '2026-12-27 20:19:33.585377+00', 'exporter/otlp_grpc processor/batch processor/memory_limiter processor/resource receiver/otlp', '{}');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components, host_references) VALUES ('4859396878bc4d5ca2467257fd84736da78a737fbddbfc76b92b3c3e131dbb1c', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2031730a202070726f626162696c69737469635f73616d706c65723a0a2020202073616d706c696e675f70657263656e746167653a203130300a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d2070726f626162696c69737469635f73616d706c65720a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a202074656c656d657472793a0a202020206c6f67733a0a20202020202070726f636573736f72733a0a20202020202020202d2062617463683a0a2020202020202020202020206578706f72745f74696d656f75743a20323030300a2020202020202020202020206578706f727465723a0a20202020202020202020202020206f746c703a0a2020202020202020202020202020202063657274696669636174653a20247b656e763a4d595249415243485f43415f46494c453a2d6e756c6c7d0a20202020202020202020202020202020636f6d7072657373696f6e3a20677a69700a20202020202020202020202020202020656e64706f696e743a2068747470733a2f2f6d797269617263682e6578616d706c652f6f746c702f76312f6c6f67730a20202020202020202020202020202020686561646572733a0a2020202020202020202020202020202020202d206e616d653a20417574686f72697a6174696f6e0a202020202020202020202020202020202020202076616c75653a2042656172657220247b656e763a4d595249415243485f454e524f4c4c4d454e545f544f4b454e7d0a2020202020202020202020202020202070726f746f636f6c3a20687474702f70726f746f6275660a2020202020202020202020202020202074696d656f75743a20323030300a2020202020202020202020206d61785f6578706f72745f62617463685f73697a653a203235360a2020202020202020202020206d61785f71756575655f73697a653a203235360a2020202020202020202020207363686564756c655f64656c61793a20353030300a202020206d6574726963733a0a202020202020726561646572733a0a20202020202020202d2070756c6c3a0a2020202020202020202020206578706f727465723a0a202020202020202020202020202070726f6d6574686575733a0a20202020202020202020202020202020686f73743a206c6f63616c686f73740a20202020202020202020202020202020706f72743a20383838380a20202020202020202020202020202020776974686f75745f73636f70655f696e666f3a20747275650a20202020202020202020202020202020776974686f75745f747970655f7375666669783a20747275650a20202020202020202020202020202020776974686f75745f756e6974733a20747275650a20202020202020202d20706572696f6469633a0a2020202020202020202020206578706f727465723a0a20202020202020202020202020206f746c703a0a2020202020202020202020202020202063657274696669636174653a20247b656e763a4d595249415243485f43415f46494c453a2d6e756c6c7d0a20202020202020202020202020202020636f6d7072657373696f6e3a20677a69700a20202020202020202020202020202020656e64706f696e743a2068747470733a2f2f6d797269617263682e6578616d706c652f6f746c702f76312f6d6574726963730a20202020202020202020202020202020686561646572733a0a2020202020202020202020202020202020202d206e616d653a20417574686f72697a6174696f6e0a202020202020202020202020202020202020202076616c75653a2042656172657220247b656e763a4d595249415243485f454e524f4c4c4d454e545f544f4b454e7d0a2020202020202020202020202020202070726f746f636f6c3a20687474702f70726f746f6275660a2020202020202020202020202020202074696d656f75743a20333030300a202020202020202020202020696e74657276616c3a20353030300a20202020202020202020202074696d656f75743a20333030300a', 'edge', 'sampled', 'c4d38bfe6d48bf408d32103424f75af115304b3655dda056a9a31e2c5317e1b5', '["sampled"]', '2026-12-27 20:19:33.69394+00', '2026-12-27 20:19:33.69394+00', 'exporter/otlp_grpc processor/batch processor/probabilistic_sampler receiver/otlp', '{"${env:MYRIARCH_ENROLLMENT_TOKEN}"}');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components, host_references) VALUES ('c49643628a15c8051ca8f868827454c185f702dacec5339d31c1368fcd4fcc1e', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2031730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2038300a202020207370696b655f6c696d69745f70657263656e746167653a2032300a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a202767617465776179732d3120696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'gateways', 'base', 'c4d38bfe6d48bf408d32103424f75af115304b3655dda056a9a31e2c5317e1b5', '["base"]', '2026-12-27 20:19:33.999268+00', '2026-12-27 20:19:33.999268+00', 'exporter/otlp_grpc processor/batch processor/memory_limiter processor/resource receiver/otlp', '{}');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components, host_references) VALUES ('b4dd31db8474ff57944a74bc5bb5f088736eb9e0d7369e5dfc3c41fdd3215918', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2031730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2038300a202020207370696b655f6c696d69745f70657263656e746167653a2032300a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a202767617465776179732d3220696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'gateways', 'base', 'c4d38bfe6d48bf408d32103424f75af115304b3655dda056a9a31e2c5317e1b5', '["base"]', '2026-12-27 20:19:34.11784+00', '2026-12-27 20:19:34.11784+00', 'exporter/otlp_grpc processor/batch processor/memory_limiter processor/resource receiver/otlp', '{}');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components, host_references) VALUES ('6d5d6308c650d4b7548f72551ee184b834499b4e76156b460a4ca3d7d1d90912', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2031730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2038300a202020207370696b655f6c696d69745f70657263656e746167653a2032300a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a202767617465776179732d3320696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'gateways', 'base', 'c4d38bfe6d48bf408d32103424f75af115304b3655dda056a9a31e2c5317e1b5', '["base"]', '2026-12-27 20:19:34.222065+00', '2026-12-27 20:19:34.222065+00', 'exporter/otlp_grpc processor/batch processor/memory_limiter processor/resource receiver/otlp', '{}');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components, host_references) VALUES ('748ca6b6fa732d9c76471d12e685960b62d10d0253da2aabdaec393972789435', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2031730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2034300a202020207370696b655f6c696d69745f70657263656e746167653a2031300a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a20276b696f736b732d3120696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'kiosks', 'base', 'c4d38bfe6d48bf408d32103424f75af115304b3655dda056a9a31e2c5317e1b5', '["base"]', '2026-12-27 20:19:34.300763+00', '2026-12-27 20:19:34.300763+00', 'exporter/otlp_grpc processor/batch processor/memory_limiter processor/resource receiver/otlp', '{}');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components, host_references) VALUES ('f45d07b9afc58e4d6902f8aca4c910df66cbd4d6b685e3c6f2f958355106445e', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2031730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2034300a202020207370696b655f6c696d69745f70657263656e746167653a2031300a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a20276b696f736b732d3220696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'kiosks', 'base', 'c4d38bfe6d48bf408d32103424f75af115304b3655dda056a9a31e2c5317e1b5', '["base"]', '2026-12-27 20:19:34.385141+00', '2026-12-27 20:19:34.385141+00', 'exporter/otlp_grpc processor/batch processor/memory_limiter processor/resource receiver/otlp', '{}');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components, host_references) VALUES ('0475640c39986241b33ac3b24c0826cb84589ffcda06905c0930d9178543cdae', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2031730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2034300a202020207370696b655f6c696d69745f70657263656e746167653a2031300a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a20276b696f736b732d3320696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'kiosks', 'base', 'c4d38bfe6d48bf408d32103424f75af115304b3655dda056a9a31e2c5317e1b5', '["base"]', '2026-12-27 20:19:34.474196+00', '2026-12-27 20:19:34.474196+00', 'exporter/otlp_grpc processor/batch processor/memory_limiter processor/resource receiver/otlp', '{}');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components, host_references) VALUES ('44756e60723f10be5cf1391075adadb4ea016e407d43876bce4031f08301e197', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2031730a202070726f626162696c69737469635f73616d706c65723a0a2020202073616d706c696e675f70657263656e746167653a20350a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d2070726f626162696c69737469635f73616d706c65720a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a202074656c656d657472793a0a202020206c6f67733a0a20202020202070726f636573736f72733a0a20202020202020202d2062617463683a0a2020202020202020202020206578706f72745f74696d656f75743a20323030300a2020202020202020202020206578706f727465723a0a20202020202020202020202020206f746c703a0a2020202020202020202020202020202063657274696669636174653a20247b656e763a4d595249415243485f43415f46494c453a2d6e756c6c7d0a20202020202020202020202020202020636f6d7072657373696f6e3a20677a69700a20202020202020202020202020202020656e64706f696e743a2068747470733a2f2f6d797269617263682e6578616d706c652f6f746c702f76312f6c6f67730a20202020202020202020202020202020686561646572733a0a2020202020202020202020202020202020202d206e616d653a20417574686f72697a6174696f6e0a202020202020202020202020202020202020202076616c75653a2042656172657220247b656e763a4d595249415243485f454e524f4c4c4d454e545f544f4b454e7d0a2020202020202020202020202020202070726f746f636f6c3a20687474702f70726f746f6275660a2020202020202020202020202020202074696d656f75743a20323030300a2020202020202020202020206d61785f6578706f72745f62617463685f73697a653a203235360a2020202020202020202020206d61785f71756575655f73697a653a203235360a2020202020202020202020207363686564756c655f64656c61793a20353030300a202020206d6574726963733a0a202020202020726561646572733a0a20202020202020202d2070756c6c3a0a2020202020202020202020206578706f727465723a0a202020202020202020202020202070726f6d6574686575733a0a20202020202020202020202020202020686f73743a206c6f63616c686f73740a20202020202020202020202020202020706f72743a20383838380a20202020202020202020202020202020776974686f75745f73636f70655f696e666f3a20747275650a20202020202020202020202020202020776974686f75745f747970655f7375666669783a20747275650a20202020202020202020202020202020776974686f75745f756e6974733a20747275650a20202020202020202d20706572696f6469633a0a2020202020202020202020206578706f727465723a0a20202020202020202020202020206f746c703a0a2020202020202020202020202020202063657274696669636174653a20247b656e763a4d595249415243485f43415f46494c453a2d6e756c6c7d0a20202020202020202020202020202020636f6d7072657373696f6e3a20677a69700a20202020202020202020202020202020656e64706f696e743a2068747470733a2f2f6d797269617263682e6578616d706c652f6f746c702f76312f6d6574726963730a20202020202020202020202020202020686561646572733a0a2020202020202020202020202020202020202d206e616d653a20417574686f72697a6174696f6e0a202020202020202020202020202020202020202076616c75653a2042656172657220247b656e763a4d595249415243485f454e524f4c4c4d454e545f544f4b454e7d0a2020202020202020202020202020202070726f746f636f6c3a20687474702f70726f746f6275660a2020202020202020202020202020202074696d656f75743a20333030300a202020202020202020202020696e74657276616c3a20353030300a20202020202020202020202074696d656f75743a20333030300a', 'edge', 'sampled', 'f2f907b541c56d6203e1e3446e7cee55d8c99e31fbaa133d54c82e2d359e614b', '["sampled"]', '2026-12-27 20:20:03.722448+00', '2026-12-27 20:20:03.722448+00', 'exporter/otlp_grpc processor/batch processor/probabilistic_sampler receiver/otlp', '{"${env:MYRIARCH_ENROLLMENT_TOKEN}"}');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components, host_references) VALUES ('cd81555694c1a1a1b98dea3f93266a58f9198b5863e2b4a11b2c8ac5d00c1862', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2031730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2035300a202020207370696b655f6c696d69745f70657263656e746167653a2031320a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a202773746f7265732d3120696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'stores', 'base', 'c4d38bfe6d48bf408d32103424f75af115304b3655dda056a9a31e2c5317e1b5', '["base"]', '2026-12-27 20:19:34.570964+00', '2026-12-27 20:19:34.570964+00', 'exporter/otlp_grpc processor/batch processor/memory_limiter processor/resource receiver/otlp', '{}');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components, host_references) VALUES ('202bffe6dd507cecd670fe80b66d3cb4fb15005c7a2d4d0d895bd0b028c99da9', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2031730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2035300a202020207370696b655f6c696d69745f70657263656e746167653a2031320a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a202773746f7265732d3220696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'stores', 'base', 'c4d38bfe6d48bf408d32103424f75af115304b3655dda056a9a31e2c5317e1b5', '["base"]', '2026-12-27 20:19:34.673985+00', '2026-12-27 20:19:34.673985+00', 'exporter/otlp_grpc processor/batch processor/memory_limiter processor/resource receiver/otlp', '{}');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components, host_references) VALUES ('239a6385f466c2e9d559b6b7377ae00f886373f30a0cd178edd2a0d7ae6af2c0', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2031730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2035300a202020207370696b655f6c696d69745f70657263656e746167653a2031320a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a202773746f7265732d3320696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'stores', 'base', 'c4d38bfe6d48bf408d32103424f75af115304b3655dda056a9a31e2c5317e1b5', '["base"]', '2026-12-27 20:19:34.76999+00', '2026-12-27 20:19:34.76999+00', 'exporter/otlp_grpc processor/batch processor/memory_limiter processor/resource receiver/otlp', '{}');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components, host_references) VALUES ('bb00482f4453d6801059dde62def9064966f9819940c79b3325fbf7a6a0420c9', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2032730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2035300a202020207370696b655f6c696d69745f70657263656e746167653a2031320a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a202773746f7265732d3120696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'stores', 'base', 'd09503278c0640ee51c6bc649ac4f6b3b81dddaf70def0cdd6e758585b04ac9c', '["base"]', '2026-12-27 20:19:35.000818+00', '2026-12-27 20:19:35.000818+00', 'exporter/otlp_grpc processor/batch processor/memory_limiter processor/resource receiver/otlp', '{}');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components, host_references) VALUES ('09eb3d6940dff5f52f79951def0c24559ed0cf957b4ccbd2c81072f9a46aaa2a', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2032730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2035300a202020207370696b655f6c696d69745f70657263656e746167653a2031320a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a202773746f7265732d3220696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'stores', 'base', 'd09503278c0640ee51c6bc649ac4f6b3b81dddaf70def0cdd6e758585b04ac9c', '["base"]', '2026-12-27 20:19:35.000818+00', '2026-12-27 20:19:35.000818+00', 'exporter/otlp_grpc processor/batch processor/memory_limiter processor/resource receiver/otlp', '{}');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components, host_references) VALUES ('05e5857947c939ec6964669d0f7c365314d738bfef1f4b308593c6a1c7a214ba', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2032730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2035300a202020207370696b655f6c696d69745f70657263656e746167653a2031320a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a202773746f7265732d3320696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'stores', 'base', 'd09503278c0640ee51c6bc649ac4f6b3b81dddaf70def0cdd6e758585b04ac9c', '["base"]', '2026-12-27 20:19:35.000818+00', '2026-12-27 20:19:35.000818+00', 'exporter/otlp_grpc processor/batch processor/memory_limiter processor/resource receiver/otlp', '{}');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components, host_references) VALUES ('501dd8f629124dd09873543fc73eb340c9071e92c935d78d781305a4ae16e7bb', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2031730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2032300a202020207370696b655f6c696d69745f70657263656e746167653a20350a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a20276b696f736b732d3120696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'kiosks', 'base', 'ef4d00702266322165b851ffd18a8b8b4003ab89ce47c5b6487f7c1e75910cbb', '["base"]', '2026-12-27 20:19:45.294249+00', '2026-12-27 20:19:45.294249+00', 'exporter/otlp_grpc processor/batch processor/memory_limiter processor/resource receiver/otlp', '{}');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components, host_references) VALUES ('5308294fe4b9ecfa7d8cea718012a126f30c9f9c7aa511a68ba1589b5d2e9664', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2031730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2032300a202020207370696b655f6c696d69745f70657263656e746167653a20350a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a20276b696f736b732d3220696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'kiosks', 'base', 'ef4d00702266322165b851ffd18a8b8b4003ab89ce47c5b6487f7c1e75910cbb', '["base"]', '2026-12-27 20:19:45.294249+00', '2026-12-27 20:19:45.294249+00', 'exporter/otlp_grpc processor/batch processor/memory_limiter processor/resource receiver/otlp', '{}');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components, host_references) VALUES ('c17e691e41b962ec34b972dd12a18fddf803105e7ee38da6c051c0cd4428acb4', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2031730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2032300a202020207370696b655f6c696d69745f70657263656e746167653a20350a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a20276b696f736b732d3320696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'kiosks', 'base', 'ef4d00702266322165b851ffd18a8b8b4003ab89ce47c5b6487f7c1e75910cbb', '["base"]', '2026-12-27 20:19:45.294249+00', '2026-12-27 20:19:45.294249+00', 'exporter/otlp_grpc processor/batch processor/memory_limiter processor/resource receiver/otlp', '{}');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components, host_references) VALUES ('02359c231120ca4a925fe18de94502360ba3d62099fe105fb22d3d298d86b04f', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2031730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2032300a202020207370696b655f6c696d69745f70657263656e746167653a20350a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a20276272616e636865732d3220696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'branches', 'base', 'ef4d00702266322165b851ffd18a8b8b4003ab89ce47c5b6487f7c1e75910cbb', '["base"]', '2026-12-27 20:19:45.294249+00', '2026-12-27 20:19:45.294249+00', 'exporter/otlp_grpc processor/batch processor/memory_limiter processor/resource receiver/otlp', '{}');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components, host_references) VALUES ('8d642321c0b6d0ee46996820e43685f8d9f437c974d7845250100d631cbe54bf', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2031730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2032300a202020207370696b655f6c696d69745f70657263656e746167653a20350a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a20276272616e636865732d3320696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'branches', 'base', 'ef4d00702266322165b851ffd18a8b8b4003ab89ce47c5b6487f7c1e75910cbb', '["base"]', '2026-12-27 20:19:45.294249+00', '2026-12-27 20:19:45.294249+00', 'exporter/otlp_grpc processor/batch processor/memory_limiter processor/resource receiver/otlp', '{}');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components, host_references) VALUES ('b0d686b3b45e78a36aca3f9ea9f5ff912aa20669f537c9a0fcbb0c37987b9a96', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2031730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2032300a202020207370696b655f6c696d69745f70657263656e746167653a20350a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a20276272616e636865732d3120696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'branches', 'base', 'ef4d00702266322165b851ffd18a8b8b4003ab89ce47c5b6487f7c1e75910cbb', '["base"]', '2026-12-27 20:19:45.294249+00', '2026-12-27 20:19:45.294249+00', 'exporter/otlp_grpc processor/batch processor/memory_limiter processor/resource receiver/otlp', '{}');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components, host_references) VALUES ('4630616b21fcdb7fb13d4f8c73c6eb8f62cc6f3d0854449da154634815a9c097', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2033730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2038300a202020207370696b655f6c696d69745f70657263656e746167653a2032300a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a202767617465776179732d3220696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'gateways', 'base', 'b42cab2b6d0e03934c5136353842becb3ebba4195b3e4ba580cc4c3387e94939', '["base"]', '2026-12-27 20:20:20.043838+00', '2026-12-27 20:20:20.043838+00', 'exporter/otlp_grpc processor/batch processor/memory_limiter processor/resource receiver/otlp', '{}');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components, host_references) VALUES ('6896ca3ba915ef7c9321ca01c5e361b1dcf990580a55b6f182a0b7fe3e51e159', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2033730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2038300a202020207370696b655f6c696d69745f70657263656e746167653a2032300a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a202767617465776179732d3320696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'gateways', 'base', 'b42cab2b6d0e03934c5136353842becb3ebba4195b3e4ba580cc4c3387e94939', '["base"]', '2026-12-27 20:20:20.043838+00', '2026-12-27 20:20:20.043838+00', 'exporter/otlp_grpc processor/batch processor/memory_limiter processor/resource receiver/otlp', '{}');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components, host_references) VALUES ('f0256bef30fe41f140b495661a0b64e056c2e373dab9e498bbf98899f9adfac4', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2033730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2038300a202020207370696b655f6c696d69745f70657263656e746167653a2032300a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a202767617465776179732d3120696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'gateways', 'base', 'b42cab2b6d0e03934c5136353842becb3ebba4195b3e4ba580cc4c3387e94939', '["base"]', '2026-12-27 20:20:20.043838+00', '2026-12-27 20:20:20.043838+00', 'exporter/otlp_grpc processor/batch processor/memory_limiter processor/resource receiver/otlp', '{}');

INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('05e5857947c939ec6964669d0f7c365314d738bfef1f4b308593c6a1c7a214ba', '01a2b928-98fd-7cca-afe0-f90783a8c8eb');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('09eb3d6940dff5f52f79951def0c24559ed0cf957b4ccbd2c81072f9a46aaa2a', '01a2b928-98fd-7cca-afe0-f90783a8c8eb');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('202bffe6dd507cecd670fe80b66d3cb4fb15005c7a2d4d0d895bd0b028c99da9', '01a2b928-98fd-7cca-afe0-f90783a8c8eb');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('239a6385f466c2e9d559b6b7377ae00f886373f30a0cd178edd2a0d7ae6af2c0', '01a2b928-98fd-7cca-afe0-f90783a8c8eb');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('bb00482f4453d6801059dde62def9064966f9819940c79b3325fbf7a6a0420c9', '01a2b928-98fd-7cca-afe0-f90783a8c8eb');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('cd81555694c1a1a1b98dea3f93266a58f9198b5863e2b4a11b2c8ac5d00c1862', '01a2b928-98fd-7cca-afe0-f90783a8c8eb');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('02359c231120ca4a925fe18de94502360ba3d62099fe105fb22d3d298d86b04f', '01a2b928-c0dd-735c-8725-790cd1020bab');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('49caac899aeb8813b2621333c3adbe1ce265b2b85add4d7bc423992beb5fecdd', '01a2b928-c0dd-735c-8725-790cd1020bab');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('8d642321c0b6d0ee46996820e43685f8d9f437c974d7845250100d631cbe54bf', '01a2b928-c0dd-735c-8725-790cd1020bab');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('b0d686b3b45e78a36aca3f9ea9f5ff912aa20669f537c9a0fcbb0c37987b9a96', '01a2b928-c0dd-735c-8725-790cd1020bab');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('c2dec7c94d3bea600060d9c1321d344a91010cb0da0417a432551f56c415c538', '01a2b928-c0dd-735c-8725-790cd1020bab');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('ea21931372624a0706e780cfaa300a03383a77f02b295b4a5190ebe4b2047453', '01a2b928-c0dd-735c-8725-790cd1020bab');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('0475640c39986241b33ac3b24c0826cb84589ffcda06905c0930d9178543cdae', '01a2b928-c112-79d3-bd6f-e40b31fd35dc');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('501dd8f629124dd09873543fc73eb340c9071e92c935d78d781305a4ae16e7bb', '01a2b928-c112-79d3-bd6f-e40b31fd35dc');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('5308294fe4b9ecfa7d8cea718012a126f30c9f9c7aa511a68ba1589b5d2e9664', '01a2b928-c112-79d3-bd6f-e40b31fd35dc');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('748ca6b6fa732d9c76471d12e685960b62d10d0253da2aabdaec393972789435', '01a2b928-c112-79d3-bd6f-e40b31fd35dc');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('c17e691e41b962ec34b972dd12a18fddf803105e7ee38da6c051c0cd4428acb4', '01a2b928-c112-79d3-bd6f-e40b31fd35dc');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('f45d07b9afc58e4d6902f8aca4c910df66cbd4d6b685e3c6f2f958355106445e', '01a2b928-c112-79d3-bd6f-e40b31fd35dc');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('0475640c39986241b33ac3b24c0826cb84589ffcda06905c0930d9178543cdae', '01a2b928-dfe8-7c26-b024-0d493fa92ee0');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('501dd8f629124dd09873543fc73eb340c9071e92c935d78d781305a4ae16e7bb', '01a2b928-dfe8-7c26-b024-0d493fa92ee0');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('5308294fe4b9ecfa7d8cea718012a126f30c9f9c7aa511a68ba1589b5d2e9664', '01a2b928-dfe8-7c26-b024-0d493fa92ee0');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('748ca6b6fa732d9c76471d12e685960b62d10d0253da2aabdaec393972789435', '01a2b928-dfe8-7c26-b024-0d493fa92ee0');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('c17e691e41b962ec34b972dd12a18fddf803105e7ee38da6c051c0cd4428acb4', '01a2b928-dfe8-7c26-b024-0d493fa92ee0');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('f45d07b9afc58e4d6902f8aca4c910df66cbd4d6b685e3c6f2f958355106445e', '01a2b928-dfe8-7c26-b024-0d493fa92ee0');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('02359c231120ca4a925fe18de94502360ba3d62099fe105fb22d3d298d86b04f', '01a2b928-f29a-713f-987d-25174ad06e49');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('49caac899aeb8813b2621333c3adbe1ce265b2b85add4d7bc423992beb5fecdd', '01a2b928-f29a-713f-987d-25174ad06e49');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('8d642321c0b6d0ee46996820e43685f8d9f437c974d7845250100d631cbe54bf', '01a2b928-f29a-713f-987d-25174ad06e49');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('b0d686b3b45e78a36aca3f9ea9f5ff912aa20669f537c9a0fcbb0c37987b9a96', '01a2b928-f29a-713f-987d-25174ad06e49');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('c2dec7c94d3bea600060d9c1321d344a91010cb0da0417a432551f56c415c538', '01a2b928-f29a-713f-987d-25174ad06e49');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('ea21931372624a0706e780cfaa300a03383a77f02b295b4a5190ebe4b2047453', '01a2b928-f29a-713f-987d-25174ad06e49');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('44756e60723f10be5cf1391075adadb4ea016e407d43876bce4031f08301e197', '01a2b929-0940-78ab-9da6-f0a0b6f95a3d');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('4859396878bc4d5ca2467257fd84736da78a737fbddbfc76b92b3c3e131dbb1c', '01a2b929-0940-78ab-9da6-f0a0b6f95a3d');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('4630616b21fcdb7fb13d4f8c73c6eb8f62cc6f3d0854449da154634815a9c097', '01a2b929-48d6-709d-9bac-16618a800d45');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('6896ca3ba915ef7c9321ca01c5e361b1dcf990580a55b6f182a0b7fe3e51e159', '01a2b929-48d6-709d-9bac-16618a800d45');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('6d5d6308c650d4b7548f72551ee184b834499b4e76156b460a4ca3d7d1d90912', '01a2b929-48d6-709d-9bac-16618a800d45');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('b4dd31db8474ff57944a74bc5bb5f088736eb9e0d7369e5dfc3c41fdd3215918', '01a2b929-48d6-709d-9bac-16618a800d45');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('c49643628a15c8051ca8f868827454c185f702dacec5339d31c1368fcd4fcc1e', '01a2b929-48d6-709d-9bac-16618a800d45');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('f0256bef30fe41f140b495661a0b64e056c2e373dab9e498bbf98899f9adfac4', '01a2b929-48d6-709d-9bac-16618a800d45');

INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2b928-98fd-7cca-afe0-f90783a8c8eb', 0, 'pending', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2b928-98fd-7cca-afe0-f90783a8c8eb', 0, 'in_progress', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2b928-98fd-7cca-afe0-f90783a8c8eb', 0, 'succeeded', 1, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2b928-98fd-7cca-afe0-f90783a8c8eb', 0, 'verifying', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2b928-98fd-7cca-afe0-f90783a8c8eb', 1, 'pending', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2b928-98fd-7cca-afe0-f90783a8c8eb', 1, 'succeeded', 1, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2b928-98fd-7cca-afe0-f90783a8c8eb', 1, 'in_progress', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2b928-98fd-7cca-afe0-f90783a8c8eb', 2, 'pending', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2b928-98fd-7cca-afe0-f90783a8c8eb', 2, 'in_progress', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2b928-98fd-7cca-afe0-f90783a8c8eb', 2, 'succeeded', 1, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2b928-98fd-7cca-afe0-f90783a8c8eb', 2, 'verifying', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2b928-c0dd-735c-8725-790cd1020bab', 0, 'pending', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2b928-c112-79d3-bd6f-e40b31fd35dc', 0, 'pending', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2b928-c0dd-735c-8725-790cd1020bab', 0, 'in_progress', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2b928-c112-79d3-bd6f-e40b31fd35dc', 0, 'in_progress', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2b928-c0dd-735c-8725-790cd1020bab', 0, 'succeeded', 1, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2b928-c0dd-735c-8725-790cd1020bab', 0, 'verifying', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2b928-c0dd-735c-8725-790cd1020bab', 1, 'pending', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2b928-c112-79d3-bd6f-e40b31fd35dc', 0, 'succeeded', 1, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2b928-c112-79d3-bd6f-e40b31fd35dc', 0, 'verifying', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2b928-c112-79d3-bd6f-e40b31fd35dc', 1, 'pending', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2b928-c0dd-735c-8725-790cd1020bab', 1, 'in_progress', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2b928-c112-79d3-bd6f-e40b31fd35dc', 1, 'in_progress', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2b928-c0dd-735c-8725-790cd1020bab', 1, 'succeeded', 1, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2b928-c0dd-735c-8725-790cd1020bab', 1, 'verifying', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2b928-c112-79d3-bd6f-e40b31fd35dc', 1, 'succeeded', 1, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2b928-c112-79d3-bd6f-e40b31fd35dc', 1, 'verifying', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2b928-c112-79d3-bd6f-e40b31fd35dc', 2, 'pending', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2b928-c112-79d3-bd6f-e40b31fd35dc', 2, 'in_progress', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2b928-c112-79d3-bd6f-e40b31fd35dc', 2, 'succeeded', 1, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2b928-c112-79d3-bd6f-e40b31fd35dc', 2, 'verifying', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2b928-dfe8-7c26-b024-0d493fa92ee0', 0, 'pending', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2b928-c0dd-735c-8725-790cd1020bab', 2, 'pending', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2b928-dfe8-7c26-b024-0d493fa92ee0', 0, 'in_progress', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2b928-c0dd-735c-8725-790cd1020bab', 2, 'in_progress', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2b928-dfe8-7c26-b024-0d493fa92ee0', 0, 'succeeded', 1, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2b928-dfe8-7c26-b024-0d493fa92ee0', 0, 'verifying', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2b928-dfe8-7c26-b024-0d493fa92ee0', 1, 'pending', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2b928-c0dd-735c-8725-790cd1020bab', 2, 'succeeded', 1, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2b928-c0dd-735c-8725-790cd1020bab', 2, 'verifying', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2b928-dfe8-7c26-b024-0d493fa92ee0', 1, 'in_progress', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2b928-f29a-713f-987d-25174ad06e49', 2, 'pending', 1, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2b928-dfe8-7c26-b024-0d493fa92ee0', 1, 'succeeded', 1, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2b928-dfe8-7c26-b024-0d493fa92ee0', 1, 'verifying', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2b928-f29a-713f-987d-25174ad06e49', 0, 'pending', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2b928-dfe8-7c26-b024-0d493fa92ee0', 2, 'pending', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2b928-f29a-713f-987d-25174ad06e49', 0, 'succeeded', 1, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2b928-f29a-713f-987d-25174ad06e49', 0, 'in_progress', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2b928-f29a-713f-987d-25174ad06e49', 1, 'pending', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2b928-dfe8-7c26-b024-0d493fa92ee0', 2, 'in_progress', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2b928-f29a-713f-987d-25174ad06e49', 1, 'in_progress', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2b928-dfe8-7c26-b024-0d493fa92ee0', 2, 'succeeded', 1, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2b928-dfe8-7c26-b024-0d493fa92ee0', 2, 'verifying', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2b928-f29a-713f-987d-25174ad06e49', 1, 'succeeded', 1, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2b928-f29a-713f-987d-25174ad06e49', 1, 'verifying', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2b929-0940-78ab-9da6-f0a0b6f95a3d', 1, 'pending', 1, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2b929-0940-78ab-9da6-f0a0b6f95a3d', 2, 'pending', 1, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2b929-0940-78ab-9da6-f0a0b6f95a3d', 0, 'pending', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2b929-0940-78ab-9da6-f0a0b6f95a3d', 0, 'in_progress', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2b929-0940-78ab-9da6-f0a0b6f95a3d', 0, 'succeeded', 1, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2b929-0940-78ab-9da6-f0a0b6f95a3d', 0, 'verifying', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2b929-48d6-709d-9bac-16618a800d45', 2, 'pending', 1, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2b929-48d6-709d-9bac-16618a800d45', 0, 'pending', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2b929-48d6-709d-9bac-16618a800d45', 0, 'in_progress', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2b929-48d6-709d-9bac-16618a800d45', 0, 'succeeded', 1, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2b929-48d6-709d-9bac-16618a800d45', 0, 'verifying', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2b929-48d6-709d-9bac-16618a800d45', 1, 'in_progress', 1, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2b929-48d6-709d-9bac-16618a800d45', 1, 'pending', 0, 0);

INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (1, '01a2b928-98fd-7cca-afe0-f90783a8c8eb', '2026-12-27 20:19:35.356498+00', 'created', 'info', NULL, NULL, 'gitops', 'created for 3 agents', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (2, '01a2b928-98fd-7cca-afe0-f90783a8c8eb', '2026-12-27 20:19:35.593541+00', 'started', 'info', NULL, NULL, 'system', 'rollout started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (3, '01a2b928-98fd-7cca-afe0-f90783a8c8eb', '2026-12-27 20:19:35.593541+00', 'wave_started', 'info', 0, NULL, 'system', 'wave 1 ("canary") started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (4, '01a2b928-98fd-7cca-afe0-f90783a8c8eb', '2026-12-27 20:19:38.830717+00', 'wave_completed', 'info', 0, NULL, 'system', 'wave 1 ("canary") finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (5, '01a2b928-98fd-7cca-afe0-f90783a8c8eb', '2026-12-27 20:19:38.830717+00', 'wave_started', 'info', 1, NULL, 'system', 'wave 2 ("more") started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (6, '01a2b928-98fd-7cca-afe0-f90783a8c8eb', '2026-12-27 20:19:40.13934+00', 'wave_completed', 'info', 1, NULL, 'system', 'wave 2 ("more") finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (7, '01a2b928-98fd-7cca-afe0-f90783a8c8eb', '2026-12-27 20:19:40.13934+00', 'waiting_approval', 'info', NULL, NULL, 'system', 'wave 3 ("rest") is awaiting approval', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (8, '01a2b928-98fd-7cca-afe0-f90783a8c8eb', '2026-12-27 20:19:40.36846+00', 'approved', 'info', NULL, NULL, 'token:01a2b928-7777-7175-9e90-7afbd59d10f0', 'wave 3 ("rest") was approved', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (9, '01a2b928-98fd-7cca-afe0-f90783a8c8eb', '2026-12-27 20:19:43.470227+00', 'wave_completed', 'info', 2, NULL, 'system', 'wave 3 ("rest") finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (10, '01a2b928-98fd-7cca-afe0-f90783a8c8eb', '2026-12-27 20:19:43.470227+00', 'completed', 'info', NULL, NULL, 'system', 'all waves finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (11, '01a2b928-c0dd-735c-8725-790cd1020bab', '2026-12-27 20:19:45.506958+00', 'created', 'info', NULL, NULL, 'gitops', 'created for 3 agents', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (12, '01a2b928-c112-79d3-bd6f-e40b31fd35dc', '2026-12-27 20:19:45.559773+00', 'created', 'info', NULL, NULL, 'gitops', 'created for 3 agents', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (13, '01a2b928-c0dd-735c-8725-790cd1020bab', '2026-12-27 20:19:45.614652+00', 'started', 'info', NULL, NULL, 'system', 'rollout started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (14, '01a2b928-c0dd-735c-8725-790cd1020bab', '2026-12-27 20:19:45.614652+00', 'wave_started', 'info', 0, NULL, 'system', 'wave 1 ("canary") started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (15, '01a2b928-c112-79d3-bd6f-e40b31fd35dc', '2026-12-27 20:19:45.650652+00', 'started', 'info', NULL, NULL, 'system', 'rollout started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (16, '01a2b928-c112-79d3-bd6f-e40b31fd35dc', '2026-12-27 20:19:45.650652+00', 'wave_started', 'info', 0, NULL, 'system', 'wave 1 ("canary") started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (17, '01a2b928-c0dd-735c-8725-790cd1020bab', '2026-12-27 20:19:47.746617+00', 'wave_completed', 'info', 0, NULL, 'system', 'wave 1 ("canary") finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (18, '01a2b928-c0dd-735c-8725-790cd1020bab', '2026-12-27 20:19:47.746617+00', 'wave_started', 'info', 1, NULL, 'system', 'wave 2 ("more") started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (19, '01a2b928-c112-79d3-bd6f-e40b31fd35dc', '2026-12-27 20:19:47.835655+00', 'wave_completed', 'info', 0, NULL, 'system', 'wave 1 ("canary") finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (20, '01a2b928-c112-79d3-bd6f-e40b31fd35dc', '2026-12-27 20:19:47.835655+00', 'wave_started', 'info', 1, NULL, 'system', 'wave 2 ("more") started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (21, '01a2b928-c0dd-735c-8725-790cd1020bab', '2026-12-27 20:19:49.963527+00', 'wave_completed', 'info', 1, NULL, 'system', 'wave 2 ("more") finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (22, '01a2b928-c0dd-735c-8725-790cd1020bab', '2026-12-27 20:19:49.963527+00', 'waiting_approval', 'info', NULL, NULL, 'system', 'wave 3 ("rest") is awaiting approval', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (23, '01a2b928-c112-79d3-bd6f-e40b31fd35dc', '2026-12-27 20:19:50.006701+00', 'wave_completed', 'info', 1, NULL, 'system', 'wave 2 ("more") finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (24, '01a2b928-c112-79d3-bd6f-e40b31fd35dc', '2026-12-27 20:19:50.006701+00', 'waiting_approval', 'info', NULL, NULL, 'system', 'wave 3 ("rest") is awaiting approval', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (25, '01a2b928-c112-79d3-bd6f-e40b31fd35dc', '2026-12-27 20:19:50.264089+00', 'approved', 'info', NULL, NULL, 'token:01a2b928-7777-7175-9e90-7afbd59d10f0', 'wave 3 ("rest") was approved', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (26, '01a2b928-c112-79d3-bd6f-e40b31fd35dc', '2026-12-27 20:19:53.107394+00', 'wave_completed', 'info', 2, NULL, 'system', 'wave 3 ("rest") finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (27, '01a2b928-c112-79d3-bd6f-e40b31fd35dc', '2026-12-27 20:19:53.107394+00', 'completed', 'info', NULL, NULL, 'system', 'all waves finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (28, '01a2b928-dfe8-7c26-b024-0d493fa92ee0', '2026-12-27 20:19:54.185481+00', 'created', 'info', NULL, NULL, 'token:01a2b928-7777-7175-9e90-7afbd59d10f0', 'created for 3 agents', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (29, '01a2b928-dfe8-7c26-b024-0d493fa92ee0', '2026-12-27 20:19:54.274326+00', 'started', 'info', NULL, NULL, 'system', 'rollout started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (30, '01a2b928-dfe8-7c26-b024-0d493fa92ee0', '2026-12-27 20:19:54.274326+00', 'wave_started', 'info', 0, NULL, 'system', 'wave 1 ("canary") started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (31, '01a2b928-c0dd-735c-8725-790cd1020bab', '2026-12-27 20:19:54.855517+00', 'approved', 'info', NULL, NULL, 'token:01a2b928-7777-7175-9e90-7afbd59d10f0', 'wave 3 ("rest") was approved', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (32, '01a2b928-dfe8-7c26-b024-0d493fa92ee0', '2026-12-27 20:19:56.434773+00', 'wave_completed', 'info', 0, NULL, 'system', 'wave 1 ("canary") finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (33, '01a2b928-dfe8-7c26-b024-0d493fa92ee0', '2026-12-27 20:19:56.434773+00', 'wave_started', 'info', 1, NULL, 'system', 'wave 2 ("more") started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (34, '01a2b928-c0dd-735c-8725-790cd1020bab', '2026-12-27 20:19:57.463218+00', 'wave_completed', 'info', 2, NULL, 'system', 'wave 3 ("rest") finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (35, '01a2b928-c0dd-735c-8725-790cd1020bab', '2026-12-27 20:19:57.463218+00', 'completed', 'info', NULL, NULL, 'system', 'all waves finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (36, '01a2b928-f29a-713f-987d-25174ad06e49', '2026-12-27 20:19:58.608666+00', 'created', 'info', NULL, NULL, 'token:01a2b928-7777-7175-9e90-7afbd59d10f0', 'created for 3 agents', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (37, '01a2b928-dfe8-7c26-b024-0d493fa92ee0', '2026-12-27 20:19:58.75797+00', 'wave_completed', 'info', 1, NULL, 'system', 'wave 2 ("more") finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (38, '01a2b928-dfe8-7c26-b024-0d493fa92ee0', '2026-12-27 20:19:58.75797+00', 'waiting_approval', 'info', NULL, NULL, 'system', 'wave 3 ("rest") is awaiting approval', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (39, '01a2b928-f29a-713f-987d-25174ad06e49', '2026-12-27 20:19:58.826372+00', 'started', 'info', NULL, NULL, 'system', 'rollout started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (40, '01a2b928-f29a-713f-987d-25174ad06e49', '2026-12-27 20:19:58.826372+00', 'wave_started', 'info', 0, NULL, 'system', 'wave 1 ("canary") started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (41, '01a2b928-dfe8-7c26-b024-0d493fa92ee0', '2026-12-27 20:19:59.130213+00', 'approved', 'info', NULL, NULL, 'token:01a2b928-7777-7175-9e90-7afbd59d10f0', 'wave 3 ("rest") was approved', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (42, '01a2b928-f29a-713f-987d-25174ad06e49', '2026-12-27 20:19:59.985867+00', 'wave_completed', 'info', 0, NULL, 'system', 'wave 1 ("canary") finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (43, '01a2b928-f29a-713f-987d-25174ad06e49', '2026-12-27 20:19:59.985867+00', 'wave_started', 'info', 1, NULL, 'system', 'wave 2 ("more") started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (44, '01a2b928-dfe8-7c26-b024-0d493fa92ee0', '2026-12-27 20:20:02.184544+00', 'wave_completed', 'info', 2, NULL, 'system', 'wave 3 ("rest") finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (45, '01a2b928-dfe8-7c26-b024-0d493fa92ee0', '2026-12-27 20:20:02.184544+00', 'completed', 'info', NULL, NULL, 'system', 'all waves finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (46, '01a2b928-f29a-713f-987d-25174ad06e49', '2026-12-27 20:20:02.270517+00', 'wave_completed', 'info', 1, NULL, 'system', 'wave 2 ("more") finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (47, '01a2b928-f29a-713f-987d-25174ad06e49', '2026-12-27 20:20:02.270517+00', 'waiting_approval', 'info', NULL, NULL, 'system', 'wave 3 ("rest") is awaiting approval', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (48, '01a2b929-0940-78ab-9da6-f0a0b6f95a3d', '2026-12-27 20:20:04.034641+00', 'created', 'info', NULL, NULL, 'gitops', 'created for 3 agents', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (49, '01a2b929-0940-78ab-9da6-f0a0b6f95a3d', '2026-12-27 20:20:04.086116+00', 'started', 'info', NULL, NULL, 'system', 'rollout started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (50, '01a2b929-0940-78ab-9da6-f0a0b6f95a3d', '2026-12-27 20:20:04.086116+00', 'wave_started', 'info', 0, NULL, 'system', 'wave 1 ("canary") started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (51, '01a2b929-0940-78ab-9da6-f0a0b6f95a3d', '2026-12-27 20:20:17.558278+00', 'paused', 'error', NULL, NULL, 'system', 'in wave 1 ("canary"), logs fell by 95 %, from 100 to 5.01 a second; accept the volume drop if it is intended', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (52, '01a2b929-48d6-709d-9bac-16618a800d45', '2026-12-27 20:20:20.320662+00', 'created', 'info', NULL, NULL, 'gitops', 'created for 3 agents', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (53, '01a2b929-48d6-709d-9bac-16618a800d45', '2026-12-27 20:20:20.422414+00', 'started', 'info', NULL, NULL, 'system', 'rollout started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (54, '01a2b929-48d6-709d-9bac-16618a800d45', '2026-12-27 20:20:20.422414+00', 'wave_started', 'info', 0, NULL, 'system', 'wave 1 ("canary") started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (55, '01a2b929-48d6-709d-9bac-16618a800d45', '2026-12-27 20:20:22.568821+00', 'wave_completed', 'info', 0, NULL, 'system', 'wave 1 ("canary") finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (56, '01a2b929-48d6-709d-9bac-16618a800d45', '2026-12-27 20:20:22.568821+00', 'wave_started', 'info', 1, NULL, 'system', 'wave 2 ("more") started', '{}');

INSERT INTO public.rollout_flows (rollout_id, agent_id, before, attempt, outcome, result) VALUES ('01a2b929-0940-78ab-9da6-f0a0b6f95a3d', '01a2b928-8c21-7afa-b33a-ec452528ccc5', '{"components": [{"id": "otlp_grpc", "kind": "exporter", "lost": 0.0, "items": 99.99043109793789, "queue": 0, "signal": "logs", "stalled": false}, {"id": "otlp", "kind": "receiver", "lost": 0.0, "items": 99.99043109793789, "queue": 0, "signal": "logs", "stalled": false}]}', 1, 'lower_volume', '{"volumes": [{"after": 5.014, "before": 99.99, "signal": "logs", "exporter": ""}, {"after": 5.014, "before": 99.99, "signal": "logs", "exporter": "otlp_grpc"}], "findings": [{"text": "logs fell by 95 %, from 100 to 5.01 a second", "hosts": ["edge-2"], "agents": 1, "finding": "lower_volume"}], "components": [{"id": "otlp", "kind": "receiver", "after": {"lost": 0.0, "items": 99.94, "queue": 0, "agents": 1}, "before": {"lost": 0.0, "items": 99.99, "queue": 0, "agents": 1}, "signal": "logs"}, {"id": "otlp_grpc", "kind": "exporter", "after": {"lost": 0.0, "items": 5.014, "queue": 0, "agents": 1}, "before": {"lost": 0.0, "items": 99.99, "queue": 0, "agents": 1}, "signal": "logs"}]}');

INSERT INTO public.rollout_news (rollout_id, agent_id, changed_in) VALUES ('01a2b928-f29a-713f-987d-25174ad06e49', '01a2b928-8c21-70eb-927e-4aad7f804854', '1242');
INSERT INTO public.rollout_news (rollout_id, agent_id, changed_in) VALUES ('01a2b928-f29a-713f-987d-25174ad06e49', '01a2b928-8c21-7852-a912-b634bcad255f', '1259');
INSERT INTO public.rollout_news (rollout_id, agent_id, changed_in) VALUES ('01a2b929-0940-78ab-9da6-f0a0b6f95a3d', '01a2b928-8c21-7afa-b33a-ec452528ccc5', '1306');
INSERT INTO public.rollout_news (rollout_id, agent_id, changed_in) VALUES ('01a2b929-48d6-709d-9bac-16618a800d45', '01a2b928-8c1e-7610-9b57-fb6d069ce131', '1408');
INSERT INTO public.rollout_news (rollout_id, agent_id, changed_in) VALUES ('01a2b929-0940-78ab-9da6-f0a0b6f95a3d', '01a2b928-8c21-7f5f-82a0-cc3567abfdd1', '1429');
INSERT INTO public.rollout_news (rollout_id, agent_id, changed_in) VALUES ('01a2b929-48d6-709d-9bac-16618a800d45', '01a2b928-8c1e-75f4-a0bb-35434839f25c', '1429');
INSERT INTO public.rollout_news (rollout_id, agent_id, changed_in) VALUES ('01a2b929-0940-78ab-9da6-f0a0b6f95a3d', '01a2b928-8c21-7b53-94ed-1567c75f443e', '1429');
INSERT INTO public.rollout_news (rollout_id, agent_id, changed_in) VALUES ('01a2b929-48d6-709d-9bac-16618a800d45', '01a2b928-8c1e-7c13-9491-49d1bbf754c9', '1429');
INSERT INTO public.rollout_news (rollout_id, agent_id, changed_in) VALUES ('01a2b928-f29a-713f-987d-25174ad06e49', '01a2b928-8c21-7b6f-91e6-e2816cb00581', '1429');

INSERT INTO public.rollout_targets (rollout_id, agent_id, wave, host_name, from_ref, to_ref, status, reason, message, attempt, executor_ref, progress, observations, created_at, started_at, verified_at, finished_at, updated_at, errors_before) VALUES ('01a2b928-c112-79d3-bd6f-e40b31fd35dc', '01a2b928-8c20-706a-a49e-cc92725fa05d', 0, 'kiosks-2', 'f45d07b9afc58e4d6902f8aca4c910df66cbd4d6b685e3c6f2f958355106445e', '5308294fe4b9ecfa7d8cea718012a126f30c9f9c7aa511a68ba1589b5d2e9664', 'succeeded', '', '', 1, NULL, '{"phase": "succeeded", "steps": [{"name": "offered", "status": "done", "startedAt": "2026-12-27T20:19:45.650652Z"}, {"name": "applying", "status": "done"}, {"name": "health_wait", "status": "done", "startedAt": "2026-12-27T20:19:46.243786Z", "finishedAt": "2026-12-27T20:19:47.835655Z"}], "source": "agent", "attempt": 1, "updatedAt": "2026-12-27T20:19:47.835655Z"}', '{"wasHealthy": true}', '2026-12-27 20:19:45.554338+00', '2026-12-27 20:19:45.650652+00', '2026-12-27 20:19:46.243786+00', '2026-12-27 20:19:47.835655+00', '2026-12-27 20:19:47.836647+00', NULL);
INSERT INTO public.rollout_targets (rollout_id, agent_id, wave, host_name, from_ref, to_ref, status, reason, message, attempt, executor_ref, progress, observations, created_at, started_at, verified_at, finished_at, updated_at, errors_before) VALUES ('01a2b928-c0dd-735c-8725-790cd1020bab', '01a2b928-8c21-7b6f-91e6-e2816cb00581', 1, 'branches-1', 'ea21931372624a0706e780cfaa300a03383a77f02b295b4a5190ebe4b2047453', 'b0d686b3b45e78a36aca3f9ea9f5ff912aa20669f537c9a0fcbb0c37987b9a96', 'succeeded', '', '', 1, NULL, '{"phase": "succeeded", "steps": [{"name": "offered", "status": "done", "startedAt": "2026-12-27T20:19:47.803895Z"}, {"name": "applying", "status": "done"}, {"name": "health_wait", "status": "done", "startedAt": "2026-12-27T20:19:48.073472Z", "finishedAt": "2026-12-27T20:19:49.963527Z"}], "source": "agent", "attempt": 1, "updatedAt": "2026-12-27T20:19:49.963527Z"}', '{"wasHealthy": true}', '2026-12-27 20:19:45.502021+00', '2026-12-27 20:19:47.803895+00', '2026-12-27 20:19:48.073472+00', '2026-12-27 20:19:49.963527+00', '2026-12-27 20:19:49.964044+00', NULL);
INSERT INTO public.rollout_targets (rollout_id, agent_id, wave, host_name, from_ref, to_ref, status, reason, message, attempt, executor_ref, progress, observations, created_at, started_at, verified_at, finished_at, updated_at, errors_before) VALUES ('01a2b928-98fd-7cca-afe0-f90783a8c8eb', '01a2b928-8bd4-740c-a8c2-95564e4b5b32', 0, 'stores-1', 'cd81555694c1a1a1b98dea3f93266a58f9198b5863e2b4a11b2c8ac5d00c1862', 'bb00482f4453d6801059dde62def9064966f9819940c79b3325fbf7a6a0420c9', 'succeeded', '', '', 1, NULL, '{"phase": "succeeded", "steps": [{"name": "offered", "status": "done", "startedAt": "2026-12-27T20:19:35.593541Z"}, {"name": "applying", "status": "done"}, {"name": "health_wait", "status": "done", "startedAt": "2026-12-27T20:19:36.963620Z", "finishedAt": "2026-12-27T20:19:38.830717Z"}], "source": "agent", "attempt": 1, "updatedAt": "2026-12-27T20:19:38.830717Z"}', '{"wasHealthy": true}', '2026-12-27 20:19:35.294036+00', '2026-12-27 20:19:35.593541+00', '2026-12-27 20:19:36.96362+00', '2026-12-27 20:19:38.830717+00', '2026-12-27 20:19:38.832081+00', NULL);
INSERT INTO public.rollout_targets (rollout_id, agent_id, wave, host_name, from_ref, to_ref, status, reason, message, attempt, executor_ref, progress, observations, created_at, started_at, verified_at, finished_at, updated_at, errors_before) VALUES ('01a2b928-98fd-7cca-afe0-f90783a8c8eb', '01a2b928-8c1e-7829-83b1-1fbf5d0393a4', 1, 'stores-3', '239a6385f466c2e9d559b6b7377ae00f886373f30a0cd178edd2a0d7ae6af2c0', '05e5857947c939ec6964669d0f7c365314d738bfef1f4b308593c6a1c7a214ba', 'succeeded', '', '', 1, NULL, '{"phase": "succeeded", "steps": [{"name": "offered", "status": "done", "startedAt": "2026-12-27T20:19:38.964128Z"}, {"name": "applying", "status": "done"}, {"name": "health_wait", "status": "done", "startedAt": "2026-12-27T20:19:39.089926Z", "finishedAt": "2026-12-27T20:19:40.139340Z"}], "source": "agent", "attempt": 1, "updatedAt": "2026-12-27T20:19:40.139340Z"}', '{"wasHealthy": true}', '2026-12-27 20:19:35.294036+00', '2026-12-27 20:19:38.964128+00', '2026-12-27 20:19:39.089926+00', '2026-12-27 20:19:40.13934+00', '2026-12-27 20:19:40.140917+00', NULL);
INSERT INTO public.rollout_targets (rollout_id, agent_id, wave, host_name, from_ref, to_ref, status, reason, message, attempt, executor_ref, progress, observations, created_at, started_at, verified_at, finished_at, updated_at, errors_before) VALUES ('01a2b928-c112-79d3-bd6f-e40b31fd35dc', '01a2b928-8c20-753d-9081-7912d51cc42b', 1, 'kiosks-3', '0475640c39986241b33ac3b24c0826cb84589ffcda06905c0930d9178543cdae', 'c17e691e41b962ec34b972dd12a18fddf803105e7ee38da6c051c0cd4428acb4', 'succeeded', '', '', 1, NULL, '{"phase": "succeeded", "steps": [{"name": "offered", "status": "done", "startedAt": "2026-12-27T20:19:47.870201Z"}, {"name": "applying", "status": "done"}, {"name": "health_wait", "status": "done", "startedAt": "2026-12-27T20:19:48.234786Z", "finishedAt": "2026-12-27T20:19:50.006701Z"}], "source": "agent", "attempt": 1, "updatedAt": "2026-12-27T20:19:50.006701Z"}', '{"wasHealthy": true}', '2026-12-27 20:19:45.554338+00', '2026-12-27 20:19:47.870201+00', '2026-12-27 20:19:48.234786+00', '2026-12-27 20:19:50.006701+00', '2026-12-27 20:19:50.007216+00', NULL);
INSERT INTO public.rollout_targets (rollout_id, agent_id, wave, host_name, from_ref, to_ref, status, reason, message, attempt, executor_ref, progress, observations, created_at, started_at, verified_at, finished_at, updated_at, errors_before) VALUES ('01a2b928-c0dd-735c-8725-790cd1020bab', '01a2b928-8c21-7852-a912-b634bcad255f', 0, 'branches-3', '49caac899aeb8813b2621333c3adbe1ce265b2b85add4d7bc423992beb5fecdd', '8d642321c0b6d0ee46996820e43685f8d9f437c974d7845250100d631cbe54bf', 'succeeded', '', '', 1, NULL, '{"phase": "succeeded", "steps": [{"name": "offered", "status": "done", "startedAt": "2026-12-27T20:19:45.614652Z"}, {"name": "applying", "status": "done"}, {"name": "health_wait", "status": "done", "startedAt": "2026-12-27T20:19:46.105100Z", "finishedAt": "2026-12-27T20:19:47.746617Z"}], "source": "agent", "attempt": 1, "updatedAt": "2026-12-27T20:19:47.746617Z"}', '{"wasHealthy": true}', '2026-12-27 20:19:45.502021+00', '2026-12-27 20:19:45.614652+00', '2026-12-27 20:19:46.1051+00', '2026-12-27 20:19:47.746617+00', '2026-12-27 20:19:47.747181+00', NULL);
INSERT INTO public.rollout_targets (rollout_id, agent_id, wave, host_name, from_ref, to_ref, status, reason, message, attempt, executor_ref, progress, observations, created_at, started_at, verified_at, finished_at, updated_at, errors_before) VALUES ('01a2b928-98fd-7cca-afe0-f90783a8c8eb', '01a2b928-8c1e-77c5-9fa1-d9a73ca9d80b', 2, 'stores-2', '202bffe6dd507cecd670fe80b66d3cb4fb15005c7a2d4d0d895bd0b028c99da9', '09eb3d6940dff5f52f79951def0c24559ed0cf957b4ccbd2c81072f9a46aaa2a', 'succeeded', '', '', 1, NULL, '{"phase": "succeeded", "steps": [{"name": "offered", "status": "done", "startedAt": "2026-12-27T20:19:41.370683Z"}, {"name": "applying", "status": "done"}, {"name": "health_wait", "status": "done", "startedAt": "2026-12-27T20:19:42.217265Z", "finishedAt": "2026-12-27T20:19:43.470227Z"}], "source": "agent", "attempt": 1, "updatedAt": "2026-12-27T20:19:43.470227Z"}', '{"wasHealthy": true}', '2026-12-27 20:19:35.294036+00', '2026-12-27 20:19:41.370683+00', '2026-12-27 20:19:42.217265+00', '2026-12-27 20:19:43.470227+00', '2026-12-27 20:19:43.470789+00', NULL);
INSERT INTO public.rollout_targets (rollout_id, agent_id, wave, host_name, from_ref, to_ref, status, reason, message, attempt, executor_ref, progress, observations, created_at, started_at, verified_at, finished_at, updated_at, errors_before) VALUES ('01a2b928-c112-79d3-bd6f-e40b31fd35dc', '01a2b928-8c1e-7cba-8f3c-44856d84a087', 2, 'kiosks-1', '748ca6b6fa732d9c76471d12e685960b62d10d0253da2aabdaec393972789435', '501dd8f629124dd09873543fc73eb340c9071e92c935d78d781305a4ae16e7bb', 'succeeded', '', '', 1, NULL, '{"phase": "succeeded", "steps": [{"name": "offered", "status": "done", "startedAt": "2026-12-27T20:19:51.043450Z"}, {"name": "applying", "status": "done"}, {"name": "health_wait", "status": "done", "startedAt": "2026-12-27T20:19:51.567938Z", "finishedAt": "2026-12-27T20:19:53.107394Z"}], "source": "agent", "attempt": 1, "updatedAt": "2026-12-27T20:19:53.107394Z"}', '{"wasHealthy": true}', '2026-12-27 20:19:45.554338+00', '2026-12-27 20:19:51.04345+00', '2026-12-27 20:19:51.567938+00', '2026-12-27 20:19:53.107394+00', '2026-12-27 20:19:53.107785+00', NULL);
INSERT INTO public.rollout_targets (rollout_id, agent_id, wave, host_name, from_ref, to_ref, status, reason, message, attempt, executor_ref, progress, observations, created_at, started_at, verified_at, finished_at, updated_at, errors_before) VALUES ('01a2b928-dfe8-7c26-b024-0d493fa92ee0', '01a2b928-8c20-706a-a49e-cc92725fa05d', 1, 'kiosks-2', '5308294fe4b9ecfa7d8cea718012a126f30c9f9c7aa511a68ba1589b5d2e9664', 'f45d07b9afc58e4d6902f8aca4c910df66cbd4d6b685e3c6f2f958355106445e', 'succeeded', '', '', 1, NULL, '{"phase": "succeeded", "steps": [{"name": "offered", "status": "done", "startedAt": "2026-12-27T20:19:56.449312Z"}, {"name": "applying", "status": "done"}, {"name": "health_wait", "status": "done", "startedAt": "2026-12-27T20:19:57.163822Z", "finishedAt": "2026-12-27T20:19:58.757970Z"}], "source": "agent", "attempt": 1, "updatedAt": "2026-12-27T20:19:58.757970Z"}', '{"wasHealthy": true}', '2026-12-27 20:19:54.184147+00', '2026-12-27 20:19:56.449312+00', '2026-12-27 20:19:57.163822+00', '2026-12-27 20:19:58.75797+00', '2026-12-27 20:19:58.761999+00', NULL);
INSERT INTO public.rollout_targets (rollout_id, agent_id, wave, host_name, from_ref, to_ref, status, reason, message, attempt, executor_ref, progress, observations, created_at, started_at, verified_at, finished_at, updated_at, errors_before) VALUES ('01a2b928-c0dd-735c-8725-790cd1020bab', '01a2b928-8c21-70eb-927e-4aad7f804854', 2, 'branches-2', 'c2dec7c94d3bea600060d9c1321d344a91010cb0da0417a432551f56c415c538', '02359c231120ca4a925fe18de94502360ba3d62099fe105fb22d3d298d86b04f', 'succeeded', '', '', 1, NULL, '{"phase": "succeeded", "steps": [{"name": "offered", "status": "done", "startedAt": "2026-12-27T20:19:55.366407Z"}, {"name": "applying", "status": "done"}, {"name": "health_wait", "status": "done", "startedAt": "2026-12-27T20:19:56.138290Z", "finishedAt": "2026-12-27T20:19:57.463218Z"}], "source": "agent", "attempt": 1, "updatedAt": "2026-12-27T20:19:57.463218Z"}', '{"wasHealthy": true}', '2026-12-27 20:19:45.502021+00', '2026-12-27 20:19:55.366407+00', '2026-12-27 20:19:56.13829+00', '2026-12-27 20:19:57.463218+00', '2026-12-27 20:19:57.463566+00', NULL);
INSERT INTO public.rollout_targets (rollout_id, agent_id, wave, host_name, from_ref, to_ref, status, reason, message, attempt, executor_ref, progress, observations, created_at, started_at, verified_at, finished_at, updated_at, errors_before) VALUES ('01a2b929-0940-78ab-9da6-f0a0b6f95a3d', '01a2b928-8c21-7f5f-82a0-cc3567abfdd1', 1, 'edge-1', '4859396878bc4d5ca2467257fd84736da78a737fbddbfc76b92b3c3e131dbb1c', '44756e60723f10be5cf1391075adadb4ea016e407d43876bce4031f08301e197', 'pending', '', '', 0, NULL, '{}', '{}', '2026-12-27 20:20:04.032242+00', NULL, NULL, NULL, '2026-12-27 20:20:04.032242+00', NULL);
INSERT INTO public.rollout_targets (rollout_id, agent_id, wave, host_name, from_ref, to_ref, status, reason, message, attempt, executor_ref, progress, observations, created_at, started_at, verified_at, finished_at, updated_at, errors_before) VALUES ('01a2b929-0940-78ab-9da6-f0a0b6f95a3d', '01a2b928-8c21-7b53-94ed-1567c75f443e', 2, 'edge-3', '4859396878bc4d5ca2467257fd84736da78a737fbddbfc76b92b3c3e131dbb1c', '44756e60723f10be5cf1391075adadb4ea016e407d43876bce4031f08301e197', 'pending', '', '', 0, NULL, '{}', '{}', '2026-12-27 20:20:04.032242+00', NULL, NULL, NULL, '2026-12-27 20:20:04.032242+00', NULL);
INSERT INTO public.rollout_targets (rollout_id, agent_id, wave, host_name, from_ref, to_ref, status, reason, message, attempt, executor_ref, progress, observations, created_at, started_at, verified_at, finished_at, updated_at, errors_before) VALUES ('01a2b928-dfe8-7c26-b024-0d493fa92ee0', '01a2b928-8c20-753d-9081-7912d51cc42b', 0, 'kiosks-3', 'c17e691e41b962ec34b972dd12a18fddf803105e7ee38da6c051c0cd4428acb4', '0475640c39986241b33ac3b24c0826cb84589ffcda06905c0930d9178543cdae', 'succeeded', '', '', 1, NULL, '{"phase": "succeeded", "steps": [{"name": "offered", "status": "done", "startedAt": "2026-12-27T20:19:54.274326Z"}, {"name": "applying", "status": "done"}, {"name": "health_wait", "status": "done", "startedAt": "2026-12-27T20:19:54.768496Z", "finishedAt": "2026-12-27T20:19:56.434773Z"}], "source": "agent", "attempt": 1, "updatedAt": "2026-12-27T20:19:56.434773Z"}', '{"wasHealthy": true}', '2026-12-27 20:19:54.184147+00', '2026-12-27 20:19:54.274326+00', '2026-12-27 20:19:54.768496+00', '2026-12-27 20:19:56.434773+00', '2026-12-27 20:19:56.435237+00', NULL);
INSERT INTO public.rollout_targets (rollout_id, agent_id, wave, host_name, from_ref, to_ref, status, reason, message, attempt, executor_ref, progress, observations, created_at, started_at, verified_at, finished_at, updated_at, errors_before) VALUES ('01a2b928-f29a-713f-987d-25174ad06e49', '01a2b928-8c21-7b6f-91e6-e2816cb00581', 2, 'branches-1', 'b0d686b3b45e78a36aca3f9ea9f5ff912aa20669f537c9a0fcbb0c37987b9a96', 'ea21931372624a0706e780cfaa300a03383a77f02b295b4a5190ebe4b2047453', 'pending', '', '', 0, NULL, '{}', '{}', '2026-12-27 20:19:58.608223+00', NULL, NULL, NULL, '2026-12-27 20:19:58.608223+00', NULL);
INSERT INTO public.rollout_targets (rollout_id, agent_id, wave, host_name, from_ref, to_ref, status, reason, message, attempt, executor_ref, progress, observations, created_at, started_at, verified_at, finished_at, updated_at, errors_before) VALUES ('01a2b928-f29a-713f-987d-25174ad06e49', '01a2b928-8c21-70eb-927e-4aad7f804854', 0, 'branches-2', '02359c231120ca4a925fe18de94502360ba3d62099fe105fb22d3d298d86b04f', 'c2dec7c94d3bea600060d9c1321d344a91010cb0da0417a432551f56c415c538', 'succeeded', '', '', 1, NULL, '{"phase": "succeeded", "steps": [{"name": "offered", "status": "done", "startedAt": "2026-12-27T20:19:58.826372Z"}, {"name": "applying", "status": "done"}, {"name": "health_wait", "status": "done", "startedAt": "2026-12-27T20:19:58.971937Z", "finishedAt": "2026-12-27T20:19:59.985867Z"}], "source": "agent", "attempt": 1, "updatedAt": "2026-12-27T20:19:59.985867Z"}', '{"wasHealthy": true}', '2026-12-27 20:19:58.608223+00', '2026-12-27 20:19:58.826372+00', '2026-12-27 20:19:58.971937+00', '2026-12-27 20:19:59.985867+00', '2026-12-27 20:19:59.986582+00', NULL);
INSERT INTO public.rollout_targets (rollout_id, agent_id, wave, host_name, from_ref, to_ref, status, reason, message, attempt, executor_ref, progress, observations, created_at, started_at, verified_at, finished_at, updated_at, errors_before) VALUES ('01a2b928-dfe8-7c26-b024-0d493fa92ee0', '01a2b928-8c1e-7cba-8f3c-44856d84a087', 2, 'kiosks-1', '501dd8f629124dd09873543fc73eb340c9071e92c935d78d781305a4ae16e7bb', '748ca6b6fa732d9c76471d12e685960b62d10d0253da2aabdaec393972789435', 'succeeded', '', '', 1, NULL, '{"phase": "succeeded", "steps": [{"name": "offered", "status": "done", "startedAt": "2026-12-27T20:19:59.958352Z"}, {"name": "applying", "status": "done"}, {"name": "health_wait", "status": "done", "startedAt": "2026-12-27T20:20:00.423884Z", "finishedAt": "2026-12-27T20:20:02.184544Z"}], "source": "agent", "attempt": 1, "updatedAt": "2026-12-27T20:20:02.184544Z"}', '{"wasHealthy": true}', '2026-12-27 20:19:54.184147+00', '2026-12-27 20:19:59.958352+00', '2026-12-27 20:20:00.423884+00', '2026-12-27 20:20:02.184544+00', '2026-12-27 20:20:02.184999+00', NULL);
INSERT INTO public.rollout_targets (rollout_id, agent_id, wave, host_name, from_ref, to_ref, status, reason, message, attempt, executor_ref, progress, observations, created_at, started_at, verified_at, finished_at, updated_at, errors_before) VALUES ('01a2b928-f29a-713f-987d-25174ad06e49', '01a2b928-8c21-7852-a912-b634bcad255f', 1, 'branches-3', '8d642321c0b6d0ee46996820e43685f8d9f437c974d7845250100d631cbe54bf', '49caac899aeb8813b2621333c3adbe1ce265b2b85add4d7bc423992beb5fecdd', 'succeeded', '', '', 1, NULL, '{"phase": "succeeded", "steps": [{"name": "offered", "status": "done", "startedAt": "2026-12-27T20:20:00.028589Z"}, {"name": "applying", "status": "done"}, {"name": "health_wait", "status": "done", "startedAt": "2026-12-27T20:20:00.329454Z", "finishedAt": "2026-12-27T20:20:02.270517Z"}], "source": "agent", "attempt": 1, "updatedAt": "2026-12-27T20:20:02.270517Z"}', '{"wasHealthy": true}', '2026-12-27 20:19:58.608223+00', '2026-12-27 20:20:00.028589+00', '2026-12-27 20:20:00.329454+00', '2026-12-27 20:20:02.270517+00', '2026-12-27 20:20:02.271012+00', NULL);
INSERT INTO public.rollout_targets (rollout_id, agent_id, wave, host_name, from_ref, to_ref, status, reason, message, attempt, executor_ref, progress, observations, created_at, started_at, verified_at, finished_at, updated_at, errors_before) VALUES ('01a2b929-0940-78ab-9da6-f0a0b6f95a3d', '01a2b928-8c21-7afa-b33a-ec452528ccc5', 0, 'edge-2', '4859396878bc4d5ca2467257fd84736da78a737fbddbfc76b92b3c3e131dbb1c', '44756e60723f10be5cf1391075adadb4ea016e407d43876bce4031f08301e197', 'succeeded', '', '', 1, NULL, '{"phase": "succeeded", "steps": [{"name": "offered", "status": "done", "startedAt": "2026-12-27T20:20:04.086116Z"}, {"name": "applying", "status": "done"}, {"name": "health_wait", "status": "done", "startedAt": "2026-12-27T20:20:04.457571Z", "finishedAt": "2026-12-27T20:20:06.334920Z"}], "source": "agent", "attempt": 1, "updatedAt": "2026-12-27T20:20:06.334920Z"}', '{"wasHealthy": true}', '2026-12-27 20:20:04.032242+00', '2026-12-27 20:20:04.086116+00', '2026-12-27 20:20:04.457571+00', '2026-12-27 20:20:06.33492+00', '2026-12-27 20:20:06.336192+00', NULL);
INSERT INTO public.rollout_targets (rollout_id, agent_id, wave, host_name, from_ref, to_ref, status, reason, message, attempt, executor_ref, progress, observations, created_at, started_at, verified_at, finished_at, updated_at, errors_before) VALUES ('01a2b929-48d6-709d-9bac-16618a800d45', '01a2b928-8c1e-7c13-9491-49d1bbf754c9', 2, 'gateways-1', 'c49643628a15c8051ca8f868827454c185f702dacec5339d31c1368fcd4fcc1e', 'f0256bef30fe41f140b495661a0b64e056c2e373dab9e498bbf98899f9adfac4', 'pending', '', '', 0, NULL, '{}', '{}', '2026-12-27 20:20:20.310272+00', NULL, NULL, NULL, '2026-12-27 20:20:20.310272+00', NULL);
INSERT INTO public.rollout_targets (rollout_id, agent_id, wave, host_name, from_ref, to_ref, status, reason, message, attempt, executor_ref, progress, observations, created_at, started_at, verified_at, finished_at, updated_at, errors_before) VALUES ('01a2b929-48d6-709d-9bac-16618a800d45', '01a2b928-8c1e-7610-9b57-fb6d069ce131', 0, 'gateways-3', '6d5d6308c650d4b7548f72551ee184b834499b4e76156b460a4ca3d7d1d90912', '6896ca3ba915ef7c9321ca01c5e361b1dcf990580a55b6f182a0b7fe3e51e159', 'succeeded', '', '', 1, NULL, '{"phase": "succeeded", "steps": [{"name": "offered", "status": "done", "startedAt": "2026-12-27T20:20:20.422414Z"}, {"name": "applying", "status": "done"}, {"name": "health_wait", "status": "done", "startedAt": "2026-12-27T20:20:21.057361Z", "finishedAt": "2026-12-27T20:20:22.568821Z"}], "source": "agent", "attempt": 1, "updatedAt": "2026-12-27T20:20:22.568821Z"}', '{"wasHealthy": true}', '2026-12-27 20:20:20.310272+00', '2026-12-27 20:20:20.422414+00', '2026-12-27 20:20:21.057361+00', '2026-12-27 20:20:22.568821+00', '2026-12-27 20:20:22.569368+00', NULL);
INSERT INTO public.rollout_targets (rollout_id, agent_id, wave, host_name, from_ref, to_ref, status, reason, message, attempt, executor_ref, progress, observations, created_at, started_at, verified_at, finished_at, updated_at, errors_before) VALUES ('01a2b929-48d6-709d-9bac-16618a800d45', '01a2b928-8c1e-75f4-a0bb-35434839f25c', 1, 'gateways-2', 'b4dd31db8474ff57944a74bc5bb5f088736eb9e0d7369e5dfc3c41fdd3215918', '4630616b21fcdb7fb13d4f8c73c6eb8f62cc6f3d0854449da154634815a9c097', 'in_progress', '', '', 1, NULL, '{"phase": "offered", "steps": [{"name": "offered", "status": "running", "startedAt": "2026-12-27T20:20:22.583796Z"}, {"name": "applying", "status": "pending"}, {"name": "health_wait", "status": "pending"}], "source": "agent", "attempt": 1, "updatedAt": "2026-12-27T20:20:22.583796Z"}', '{}', '2026-12-27 20:20:20.310272+00', '2026-12-27 20:20:22.583796+00', NULL, NULL, '2026-12-27 20:20:22.584195+00', NULL);

INSERT INTO public.rollout_waves (rollout_id, wave, name, require_approval, status, approved_by, approved_at, acknowledged_failures, started_at, finished_at, checks, check_hosts, data_flow) VALUES ('01a2b928-98fd-7cca-afe0-f90783a8c8eb', 0, 'canary', false, 'completed', NULL, NULL, 0, '2026-12-27 20:19:35.68156+00', '2026-12-27 20:19:38.832081+00', '{}', NULL, NULL);
INSERT INTO public.rollout_waves (rollout_id, wave, name, require_approval, status, approved_by, approved_at, acknowledged_failures, started_at, finished_at, checks, check_hosts, data_flow) VALUES ('01a2b928-98fd-7cca-afe0-f90783a8c8eb', 1, 'more', false, 'completed', NULL, NULL, 0, '2026-12-27 20:19:38.832081+00', '2026-12-27 20:19:40.140917+00', '{}', NULL, NULL);
INSERT INTO public.rollout_waves (rollout_id, wave, name, require_approval, status, approved_by, approved_at, acknowledged_failures, started_at, finished_at, checks, check_hosts, data_flow) VALUES ('01a2b929-0940-78ab-9da6-f0a0b6f95a3d', 0, 'canary', false, 'running', NULL, NULL, 0, '2026-12-27 20:20:04.08732+00', NULL, '{}', NULL, '{"nextAt": "2026-12-27T20:20:17.540088622Z", "settled": 1, "summary": {"volumes": [{"after": 5.014, "before": 99.99, "signal": "logs", "exporter": ""}, {"after": 5.014, "before": 99.99, "signal": "logs", "exporter": "otlp_grpc"}], "findings": [{"text": "logs fell by 95 %, from 100 to 5.01 a second", "hosts": ["edge-2"], "agents": 1, "finding": "lower_volume"}], "components": [{"id": "otlp", "kind": "receiver", "after": {"lost": 0.0, "items": 99.94, "queue": 0, "agents": 1}, "before": {"lost": 0.0, "items": 99.99, "queue": 0, "agents": 1}, "signal": "logs"}, {"id": "otlp_grpc", "kind": "exporter", "after": {"lost": 0.0, "items": 5.014, "queue": 0, "agents": 1}, "before": {"lost": 0.0, "items": 99.99, "queue": 0, "agents": 1}, "signal": "logs"}]}, "volumeDrop": "logs fell by 95 %, from 100 to 5.01 a second", "observedSince": "2026-12-27T20:20:06.334920Z"}');
INSERT INTO public.rollout_waves (rollout_id, wave, name, require_approval, status, approved_by, approved_at, acknowledged_failures, started_at, finished_at, checks, check_hosts, data_flow) VALUES ('01a2b928-98fd-7cca-afe0-f90783a8c8eb', 2, 'rest', true, 'completed', 'token:01a2b928-7777-7175-9e90-7afbd59d10f0', '2026-12-27 20:19:40.36846+00', 0, '2026-12-27 20:19:40.36846+00', '2026-12-27 20:19:43.470789+00', '{}', NULL, NULL);
INSERT INTO public.rollout_waves (rollout_id, wave, name, require_approval, status, approved_by, approved_at, acknowledged_failures, started_at, finished_at, checks, check_hosts, data_flow) VALUES ('01a2b929-48d6-709d-9bac-16618a800d45', 2, 'rest', true, 'pending', NULL, NULL, 0, NULL, NULL, '{}', NULL, NULL);
INSERT INTO public.rollout_waves (rollout_id, wave, name, require_approval, status, approved_by, approved_at, acknowledged_failures, started_at, finished_at, checks, check_hosts, data_flow) VALUES ('01a2b928-c0dd-735c-8725-790cd1020bab', 0, 'canary', false, 'completed', NULL, NULL, 0, '2026-12-27 20:19:45.615314+00', '2026-12-27 20:19:47.747181+00', '{}', NULL, NULL);
INSERT INTO public.rollout_waves (rollout_id, wave, name, require_approval, status, approved_by, approved_at, acknowledged_failures, started_at, finished_at, checks, check_hosts, data_flow) VALUES ('01a2b928-c112-79d3-bd6f-e40b31fd35dc', 0, 'canary', false, 'completed', NULL, NULL, 0, '2026-12-27 20:19:45.651363+00', '2026-12-27 20:19:47.836647+00', '{}', NULL, NULL);
INSERT INTO public.rollout_waves (rollout_id, wave, name, require_approval, status, approved_by, approved_at, acknowledged_failures, started_at, finished_at, checks, check_hosts, data_flow) VALUES ('01a2b929-48d6-709d-9bac-16618a800d45', 0, 'canary', false, 'completed', NULL, NULL, 0, '2026-12-27 20:20:20.422939+00', '2026-12-27 20:20:22.569368+00', '{}', NULL, NULL);
INSERT INTO public.rollout_waves (rollout_id, wave, name, require_approval, status, approved_by, approved_at, acknowledged_failures, started_at, finished_at, checks, check_hosts, data_flow) VALUES ('01a2b928-c0dd-735c-8725-790cd1020bab', 1, 'more', false, 'completed', NULL, NULL, 0, '2026-12-27 20:19:47.747181+00', '2026-12-27 20:19:49.964044+00', '{}', NULL, NULL);
INSERT INTO public.rollout_waves (rollout_id, wave, name, require_approval, status, approved_by, approved_at, acknowledged_failures, started_at, finished_at, checks, check_hosts, data_flow) VALUES ('01a2b929-48d6-709d-9bac-16618a800d45', 1, 'more', false, 'running', NULL, NULL, 0, '2026-12-27 20:20:22.569368+00', NULL, '{}', NULL, NULL);
INSERT INTO public.rollout_waves (rollout_id, wave, name, require_approval, status, approved_by, approved_at, acknowledged_failures, started_at, finished_at, checks, check_hosts, data_flow) VALUES ('01a2b928-c112-79d3-bd6f-e40b31fd35dc', 1, 'more', false, 'completed', NULL, NULL, 0, '2026-12-27 20:19:47.836647+00', '2026-12-27 20:19:50.007216+00', '{}', NULL, NULL);
INSERT INTO public.rollout_waves (rollout_id, wave, name, require_approval, status, approved_by, approved_at, acknowledged_failures, started_at, finished_at, checks, check_hosts, data_flow) VALUES ('01a2b928-c112-79d3-bd6f-e40b31fd35dc', 2, 'rest', true, 'completed', 'token:01a2b928-7777-7175-9e90-7afbd59d10f0', '2026-12-27 20:19:50.26409+00', 0, '2026-12-27 20:19:50.26409+00', '2026-12-27 20:19:53.107785+00', '{}', NULL, NULL);
INSERT INTO public.rollout_waves (rollout_id, wave, name, require_approval, status, approved_by, approved_at, acknowledged_failures, started_at, finished_at, checks, check_hosts, data_flow) VALUES ('01a2b928-dfe8-7c26-b024-0d493fa92ee0', 0, 'canary', false, 'completed', NULL, NULL, 0, '2026-12-27 20:19:54.274793+00', '2026-12-27 20:19:56.435237+00', '{}', NULL, NULL);
INSERT INTO public.rollout_waves (rollout_id, wave, name, require_approval, status, approved_by, approved_at, acknowledged_failures, started_at, finished_at, checks, check_hosts, data_flow) VALUES ('01a2b928-c0dd-735c-8725-790cd1020bab', 2, 'rest', true, 'completed', 'token:01a2b928-7777-7175-9e90-7afbd59d10f0', '2026-12-27 20:19:54.855518+00', 0, '2026-12-27 20:19:54.855518+00', '2026-12-27 20:19:57.463566+00', '{}', NULL, NULL);
INSERT INTO public.rollout_waves (rollout_id, wave, name, require_approval, status, approved_by, approved_at, acknowledged_failures, started_at, finished_at, checks, check_hosts, data_flow) VALUES ('01a2b928-dfe8-7c26-b024-0d493fa92ee0', 1, 'more', false, 'completed', NULL, NULL, 0, '2026-12-27 20:19:56.435237+00', '2026-12-27 20:19:58.761999+00', '{}', NULL, NULL);
INSERT INTO public.rollout_waves (rollout_id, wave, name, require_approval, status, approved_by, approved_at, acknowledged_failures, started_at, finished_at, checks, check_hosts, data_flow) VALUES ('01a2b928-f29a-713f-987d-25174ad06e49', 0, 'canary', false, 'completed', NULL, NULL, 0, '2026-12-27 20:19:58.827222+00', '2026-12-27 20:19:59.986582+00', '{}', NULL, NULL);
INSERT INTO public.rollout_waves (rollout_id, wave, name, require_approval, status, approved_by, approved_at, acknowledged_failures, started_at, finished_at, checks, check_hosts, data_flow) VALUES ('01a2b928-dfe8-7c26-b024-0d493fa92ee0', 2, 'rest', true, 'completed', 'token:01a2b928-7777-7175-9e90-7afbd59d10f0', '2026-12-27 20:19:59.130214+00', 0, '2026-12-27 20:19:59.130214+00', '2026-12-27 20:20:02.184999+00', '{}', NULL, NULL);
INSERT INTO public.rollout_waves (rollout_id, wave, name, require_approval, status, approved_by, approved_at, acknowledged_failures, started_at, finished_at, checks, check_hosts, data_flow) VALUES ('01a2b928-f29a-713f-987d-25174ad06e49', 1, 'more', false, 'completed', NULL, NULL, 0, '2026-12-27 20:19:59.986582+00', '2026-12-27 20:20:02.271012+00', '{}', NULL, NULL);
INSERT INTO public.rollout_waves (rollout_id, wave, name, require_approval, status, approved_by, approved_at, acknowledged_failures, started_at, finished_at, checks, check_hosts, data_flow) VALUES ('01a2b928-f29a-713f-987d-25174ad06e49', 2, 'rest', true, 'waiting_approval', NULL, NULL, 0, NULL, NULL, '{}', NULL, NULL);
INSERT INTO public.rollout_waves (rollout_id, wave, name, require_approval, status, approved_by, approved_at, acknowledged_failures, started_at, finished_at, checks, check_hosts, data_flow) VALUES ('01a2b929-0940-78ab-9da6-f0a0b6f95a3d', 1, 'more', false, 'pending', NULL, NULL, 0, NULL, NULL, '{}', NULL, NULL);
INSERT INTO public.rollout_waves (rollout_id, wave, name, require_approval, status, approved_by, approved_at, acknowledged_failures, started_at, finished_at, checks, check_hosts, data_flow) VALUES ('01a2b929-0940-78ab-9da6-f0a0b6f95a3d', 2, 'rest', true, 'pending', NULL, NULL, 0, NULL, NULL, '{}', NULL, NULL);

INSERT INTO public.rollouts (id, kind, fleet, from_ref, to_ref, origin, created_by, request_reason, policy, annotations, status, status_reason, current_wave, wake_at, created_at, started_at, finished_at, updated_at) VALUES ('01a2b928-98fd-7cca-afe0-f90783a8c8eb', 'config', 'stores', '', 'd09503278c0640ee51c6bc649ac4f6b3b81dddaf70def0cdd6e758585b04ac9c', 'gitops', 'gitops', '', '{"name": "default", "path": "objects.yaml", "waves": [{"name": "canary", "percent": 30, "requireApproval": false}, {"name": "more", "percent": 60, "requireApproval": false}, {"name": "rest", "percent": 100, "requireApproval": true}], "commit": "d09503278c0640ee51c6bc649ac4f6b3b81dddaf70def0cdd6e758585b04ac9c", "freezes": [], "onFailure": "pause", "healthWait": "1s", "applyTimeout": "1h0m0s", "maxConcurrent": 0, "defaultTimezone": "UTC", "failureThreshold": {"maxFailed": 1, "maxFailedPercent": 0}, "timezoneAttribute": "site.timezone", "maintenanceWindows": [], "offlineGracePeriod": "15m0s", "requireRunningProof": true}', '{"previousRevision": "c4d38bfe6d48bf408d32103424f75af115304b3655dda056a9a31e2c5317e1b5"}', 'completed', '', 2, NULL, '2026-12-27 20:19:35.294036+00', '2026-12-27 20:19:35.68156+00', '2026-12-27 20:19:43.470789+00', '2026-12-27 20:19:43.47079+00');
INSERT INTO public.rollouts (id, kind, fleet, from_ref, to_ref, origin, created_by, request_reason, policy, annotations, status, status_reason, current_wave, wake_at, created_at, started_at, finished_at, updated_at) VALUES ('01a2b928-c112-79d3-bd6f-e40b31fd35dc', 'config', 'kiosks', '', 'ef4d00702266322165b851ffd18a8b8b4003ab89ce47c5b6487f7c1e75910cbb', 'gitops', 'gitops', '', '{"name": "default", "path": "objects.yaml", "waves": [{"name": "canary", "percent": 30, "requireApproval": false}, {"name": "more", "percent": 60, "requireApproval": false}, {"name": "rest", "percent": 100, "requireApproval": true}], "commit": "ef4d00702266322165b851ffd18a8b8b4003ab89ce47c5b6487f7c1e75910cbb", "freezes": [], "onFailure": "pause", "healthWait": "1s", "applyTimeout": "1h0m0s", "maxConcurrent": 0, "defaultTimezone": "UTC", "failureThreshold": {"maxFailed": 1, "maxFailedPercent": 0}, "timezoneAttribute": "site.timezone", "maintenanceWindows": [], "offlineGracePeriod": "15m0s", "requireRunningProof": true}', '{"previousRevision": "d09503278c0640ee51c6bc649ac4f6b3b81dddaf70def0cdd6e758585b04ac9c"}', 'completed', '', 2, NULL, '2026-12-27 20:19:45.554338+00', '2026-12-27 20:19:45.651363+00', '2026-12-27 20:19:53.107785+00', '2026-12-27 20:19:53.107786+00');
INSERT INTO public.rollouts (id, kind, fleet, from_ref, to_ref, origin, created_by, request_reason, policy, annotations, status, status_reason, current_wave, wake_at, created_at, started_at, finished_at, updated_at) VALUES ('01a2b928-c0dd-735c-8725-790cd1020bab', 'config', 'branches', '', 'ef4d00702266322165b851ffd18a8b8b4003ab89ce47c5b6487f7c1e75910cbb', 'gitops', 'gitops', '', '{"name": "default", "path": "objects.yaml", "waves": [{"name": "canary", "percent": 30, "requireApproval": false}, {"name": "more", "percent": 60, "requireApproval": false}, {"name": "rest", "percent": 100, "requireApproval": true}], "commit": "ef4d00702266322165b851ffd18a8b8b4003ab89ce47c5b6487f7c1e75910cbb", "freezes": [], "onFailure": "pause", "healthWait": "1s", "applyTimeout": "1h0m0s", "maxConcurrent": 0, "defaultTimezone": "UTC", "failureThreshold": {"maxFailed": 1, "maxFailedPercent": 0}, "timezoneAttribute": "site.timezone", "maintenanceWindows": [], "offlineGracePeriod": "15m0s", "requireRunningProof": true}', '{"previousRevision": "d09503278c0640ee51c6bc649ac4f6b3b81dddaf70def0cdd6e758585b04ac9c"}', 'completed', '', 2, NULL, '2026-12-27 20:19:45.502021+00', '2026-12-27 20:19:45.615314+00', '2026-12-27 20:19:57.463566+00', '2026-12-27 20:19:57.463567+00');
INSERT INTO public.rollouts (id, kind, fleet, from_ref, to_ref, origin, created_by, request_reason, policy, annotations, status, status_reason, current_wave, wake_at, created_at, started_at, finished_at, updated_at) VALUES ('01a2b929-0940-78ab-9da6-f0a0b6f95a3d', 'config', 'edge', '', 'f2f907b541c56d6203e1e3446e7cee55d8c99e31fbaa133d54c82e2d359e614b', 'gitops', 'gitops', '', '{"name": "default", "path": "objects.yaml", "waves": [{"name": "canary", "percent": 30, "requireApproval": false}, {"name": "more", "percent": 60, "requireApproval": false}, {"name": "rest", "percent": 100, "requireApproval": true}], "commit": "f2f907b541c56d6203e1e3446e7cee55d8c99e31fbaa133d54c82e2d359e614b", "freezes": [], "onFailure": "pause", "healthWait": "1s", "applyTimeout": "1h0m0s", "maxConcurrent": 0, "defaultTimezone": "UTC", "failureThreshold": {"maxFailed": 1, "maxFailedPercent": 0}, "timezoneAttribute": "site.timezone", "maintenanceWindows": [], "offlineGracePeriod": "15m0s", "requireRunningProof": true}', '{"previousRevision": "ef4d00702266322165b851ffd18a8b8b4003ab89ce47c5b6487f7c1e75910cbb", "selfTelemetryInterval": "PT5S"}', 'paused', 'in wave 1 ("canary"), logs fell by 95 %, from 100 to 5.01 a second; accept the volume drop if it is intended', 0, NULL, '2026-12-27 20:20:04.032242+00', '2026-12-27 20:20:04.08732+00', NULL, '2026-12-27 20:20:17.558988+00');
INSERT INTO public.rollouts (id, kind, fleet, from_ref, to_ref, origin, created_by, request_reason, policy, annotations, status, status_reason, current_wave, wake_at, created_at, started_at, finished_at, updated_at) VALUES ('01a2b928-dfe8-7c26-b024-0d493fa92ee0', 'config', 'kiosks', '', 'd09503278c0640ee51c6bc649ac4f6b3b81dddaf70def0cdd6e758585b04ac9c', 'ui', 'token:01a2b928-7777-7175-9e90-7afbd59d10f0', 'test', '{"name": "default", "path": "objects.yaml", "waves": [{"name": "canary", "percent": 30, "requireApproval": false}, {"name": "more", "percent": 60, "requireApproval": false}, {"name": "rest", "percent": 100, "requireApproval": true}], "commit": "ef4d00702266322165b851ffd18a8b8b4003ab89ce47c5b6487f7c1e75910cbb", "freezes": [], "dataFlow": {"enabled": true, "maxFailedPercent": 1, "maxRefusedPercent": 1, "failOnStalledQueue": true, "failOnMissingReports": true, "maxVolumeDropPercent": 100}, "onFailure": "pause", "healthWait": "1s", "applyTimeout": "1h0m0s", "maxConcurrent": 0, "defaultTimezone": "UTC", "failureThreshold": {"maxFailed": 1, "maxFailedPercent": 0}, "timezoneAttribute": "site.timezone", "maintenanceWindows": [], "offlineGracePeriod": "15m0s", "requireRunningProof": true}', '{"purpose": "revert", "previousRevision": "ef4d00702266322165b851ffd18a8b8b4003ab89ce47c5b6487f7c1e75910cbb"}', 'completed', '', 2, NULL, '2026-12-27 20:19:54.184147+00', '2026-12-27 20:19:54.274793+00', '2026-12-27 20:20:02.184999+00', '2026-12-27 20:20:02.185+00');
INSERT INTO public.rollouts (id, kind, fleet, from_ref, to_ref, origin, created_by, request_reason, policy, annotations, status, status_reason, current_wave, wake_at, created_at, started_at, finished_at, updated_at) VALUES ('01a2b929-48d6-709d-9bac-16618a800d45', 'config', 'gateways', '', 'b42cab2b6d0e03934c5136353842becb3ebba4195b3e4ba580cc4c3387e94939', 'gitops', 'gitops', '', '{"name": "default", "path": "objects.yaml", "waves": [{"name": "canary", "percent": 30, "requireApproval": false}, {"name": "more", "percent": 60, "requireApproval": false}, {"name": "rest", "percent": 100, "requireApproval": true}], "commit": "b42cab2b6d0e03934c5136353842becb3ebba4195b3e4ba580cc4c3387e94939", "freezes": [], "onFailure": "pause", "healthWait": "1s", "applyTimeout": "1h0m0s", "maxConcurrent": 0, "defaultTimezone": "UTC", "failureThreshold": {"maxFailed": 1, "maxFailedPercent": 0}, "timezoneAttribute": "site.timezone", "maintenanceWindows": [], "offlineGracePeriod": "15m0s", "requireRunningProof": true}', '{"previousRevision": "f2f907b541c56d6203e1e3446e7cee55d8c99e31fbaa133d54c82e2d359e614b"}', 'running', '', 1, '2026-12-27 21:20:22.583796+00', '2026-12-27 20:20:20.310272+00', '2026-12-27 20:20:20.422939+00', NULL, '2026-12-27 20:20:22.584196+00');
INSERT INTO public.rollouts (id, kind, fleet, from_ref, to_ref, origin, created_by, request_reason, policy, annotations, status, status_reason, current_wave, wake_at, created_at, started_at, finished_at, updated_at) VALUES ('01a2b928-f29a-713f-987d-25174ad06e49', 'config', 'branches', '', 'd09503278c0640ee51c6bc649ac4f6b3b81dddaf70def0cdd6e758585b04ac9c', 'ui', 'token:01a2b928-7777-7175-9e90-7afbd59d10f0', 'test', '{"name": "default", "path": "objects.yaml", "waves": [{"name": "canary", "percent": 30, "requireApproval": false}, {"name": "more", "percent": 60, "requireApproval": false}, {"name": "rest", "percent": 100, "requireApproval": true}], "commit": "ef4d00702266322165b851ffd18a8b8b4003ab89ce47c5b6487f7c1e75910cbb", "freezes": [], "dataFlow": {"enabled": true, "maxFailedPercent": 1, "maxRefusedPercent": 1, "failOnStalledQueue": true, "failOnMissingReports": true, "maxVolumeDropPercent": 100}, "onFailure": "pause", "healthWait": "1s", "applyTimeout": "1h0m0s", "maxConcurrent": 0, "defaultTimezone": "UTC", "failureThreshold": {"maxFailed": 1, "maxFailedPercent": 0}, "timezoneAttribute": "site.timezone", "maintenanceWindows": [], "offlineGracePeriod": "15m0s", "requireRunningProof": true}', '{"purpose": "revert", "previousRevision": "ef4d00702266322165b851ffd18a8b8b4003ab89ce47c5b6487f7c1e75910cbb"}', 'waiting_approval', '', 2, NULL, '2026-12-27 20:19:58.608223+00', '2026-12-27 20:19:58.827222+00', NULL, '2026-12-27 20:20:02.271014+00');

INSERT INTO public.schema_compat (only_row, min_binary_schema) VALUES (true, 1);

INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (1, '9e5eab4deec9b7c238d5a92de224936da318bef26666b0b5b9757d75e67ef397', '2026-12-27 20:19:25.846488+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (2, '3d5f8e3d37e69ce0bbe5c41fc83d22aef356cf1e20add5a7e19581316439cd80', '2026-12-27 20:19:25.859895+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (3, 'c47beaf682725c628780e35af33d3487c942c2b5c1c990c5ec50d519f0386281', '2026-12-27 20:19:25.908702+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (4, '82a3a11565d78349e86dda4df8e484ac48e588bc53975ea35fccd3e91347508b', '2026-12-27 20:19:25.915628+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (5, '20349ff2e8ed94b3c0e6413abe902971c3f096b99ab59abf854a8ddea811be43', '2026-12-27 20:19:25.936046+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (6, '980f6a5c0b4c88fe6817afb054364f4c502e9efbf7fe3eb0975dc3f50d62c885', '2026-12-27 20:19:25.94086+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (7, '0161eda3f6239824c5b1a3f47432e57629857dcbfd2cc67858c84815ca50a3c7', '2026-12-27 20:19:25.945195+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (8, 'e44ccfba53106a43d051fe562905b5195e77528f61f82292f927cda8be4a0e34', '2026-12-27 20:19:25.950311+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (9, '6b7e7712a7bfe08397c9b30114cd556ee03f0370748decf381d6e377515bead6', '2026-12-27 20:19:25.954427+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (10, 'fdc431e52a5d7ae98e93db43ca7b8d71e2900706459c229d5ebbff6dde976bd7', '2026-12-27 20:19:25.956998+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (11, '32b520234df9ce60fe31a55d6196dae4c6cdfa629cec7d0f8bded9018e1301a0', '2026-12-27 20:19:25.9616+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (12, '59e1a691117112d9a11a9b38a594d68ff01ea5e626394001da4f126c469c27ee', '2026-12-27 20:19:25.965285+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (13, '91f37faa8e37cd2ee33fa6d83c1ad519cbf54ba6d2b52ae52c3317ba6aefb549', '2026-12-27 20:19:25.971294+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (14, '2f2c95afb5ceeab22137e8e92c6b3f8ce86f6b9b9788131a85fda9a1846bc7f7', '2026-12-27 20:19:25.976502+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (15, '04899ecd4f965fef243dfa3a15451774bc5a929bac901516b8ad25eeeccc46f6', '2026-12-27 20:19:25.981868+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (16, '78aecd213f6637b6763fa85cff4e273acabe0f26fce88922db9979614285053f', '2026-12-27 20:19:25.989595+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (17, 'e6c86fac25f34f35bf86e02e0ea3d484ec1f7e2f5ef36620b36b3d079a8e0581', '2026-12-27 20:19:25.998096+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (18, '744f0a21375093d78a45b5438a647053b701f855661bddf4517e138fb8e22fd1', '2026-12-27 20:19:26.001065+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (19, '18afcc4eb7428c20b400c98f1832f0b8a66cb805bc598b9ed0ff481e0eeb2377', '2026-12-27 20:19:26.003997+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (20, 'f5439a0a5dd1c6ea646514ee5d0a918030b3d9dfc3da83202216fb07317ff98f', '2026-12-27 20:19:26.017475+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (21, '5e0b39e68b7155d474d1b6e8a2b17033c31a7a195af3bfed64f907dd946aee28', '2026-12-27 20:19:26.020826+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (22, 'c93b548589de33a64f59c9c6dd7008671af8ec7fa657e241e97c73f79d0673ce', '2026-12-27 20:19:26.026357+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (23, '23887a6ea47ed6ee420583fc15ceaf6db08638087fe52a866cfdc95192318ab4', '2026-12-27 20:19:26.028654+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (24, '8b19b4057de7a134c8c1bd45ea77d599973d1e3aceca8f292fe50a5fcb13fbba', '2026-12-27 20:19:26.030754+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (25, 'cd47f42fe8063c74cae018a1070a8d58427f4e4a05ee8a27f0c04492a7415a2b', '2026-12-27 20:19:26.033957+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (26, '5ff01e659258e39d9404b673fa29c6662ef1dcd8ded6dacef7d6dcb83c293dcc', '2026-12-27 20:19:26.040588+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (27, '08a6903f6c40a754098008722c0d4fbf62eeff36a853efb8194d4d869524aa0c', '2026-12-27 20:19:26.047843+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (28, 'aebae61a06c90b05fa22d87ade6003864a030fd22f918a90d410546744370637', '2026-12-27 20:19:26.056043+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (29, '6b2f214f0c36dcef123853d2148c7e5a4a7c4efc9e04d63a47efdd03c5f1a889', '2026-12-27 20:19:26.061863+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (30, '6ed45e04b2a7cc5692d1dea55c1dc41fe856986124e56816dd56285b0da71fe1', '2026-12-27 20:19:26.066473+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (31, '404da1dbdc0a89d4f69ef8f9744239ceea51a7f73a5e70722acc17ac0ea3a9f6', '2026-12-27 20:19:26.069316+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (32, '3451d115fb827b9034411e292c430a82fca627bcb24b0a06acc2cb13250ac9b1', '2026-12-27 20:19:26.080494+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (33, 'e6996500bd8a15f15aeb5615aeb427483383880207121a9501c52fdd142fc4eb', '2026-12-27 20:19:26.096863+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (34, 'e377fa3a892ad2b4f17e027bff6c0986c39d3e755a54c5879dccdd0d41b37b77', '2026-12-27 20:19:26.108353+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (35, 'a71301af94f4f667522ea39f3cf9636cd1f2c8ec451bfc25f2eafcc22621481a', '2026-12-27 20:19:26.120607+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (36, 'd9a92ed8d3537954ea6fc6a1b51c25dc285c05b33afd375f9ba195fcf60d0067', '2026-12-27 20:19:26.128093+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (37, 'cac8953042e1c86b715145292d11c70d36ee54da7e8cb771cf367ffe72d3bcc7', '2026-12-27 20:19:26.132792+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (38, '64fa636cfdd84f64aeff5402753b223448833d5783c38e700fa51ed53506355d', '2026-12-27 20:19:26.156682+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (39, 'd051933b7caf7c0535ca280b5fcc9f6608880b874a03b513a12b74f1bf3769bb', '2026-12-27 20:19:26.168741+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (40, '21802e96de2f9ba68f020f93d300f982d70797c36d33083bb8c6b8a766131281', '2026-12-27 20:19:26.175395+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (41, 'e85ae846de0b6e32750948d455176a81655168ce6abd95bdef1d5c5421b9b69d', '2026-12-27 20:19:26.190215+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (42, 'a5a2d6ca294cd9d90a0f0daad9aa7d0825ff714b32e1c9f16fa82e3c20bd0487', '2026-12-27 20:19:26.199537+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (43, 'fa8a901f3fa9dec4112f7f0c487c396375336e7fb36ff85472a6f8fcd52b4909', '2026-12-27 20:19:26.206932+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (44, '2ea81d57663a3c672959f1584f903fcb59f1e8846de80ca1e4d19db1e4249483', '2026-12-27 20:19:26.218173+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (45, 'd45df6e18649966884b69418087e0a720907db569181d5915f2d8cb7e88a90fe', '2026-12-27 20:19:26.235483+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (46, '4c814a647dbbdf9290dc83bd410b660cbb031fc8e7dae63b79fcab547dbb6100', '2026-12-27 20:19:26.240955+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (47, 'cf47fb92cbd19f17b7510add048d5497bfffec2bbaa8bd056d2ad48d2c9b19e9', '2026-12-27 20:19:26.247826+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (48, '96339be2daa78f77e0714324d952584ea84481ad651eb2318ea43db1b84c4612', '2026-12-27 20:19:26.250096+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (49, '434cd9360cdff16dbd16a81e1965a25516908a2afbee27aa95b8cac84d9144d0', '2026-12-27 20:19:26.251572+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (50, '6d42e983380164f24b583e53d4697056605ff90a16af69b1df14eb781a6ced26', '2026-12-27 20:19:26.26263+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (51, '0f412fe269bde06c757bd56104c9b5b3c550d5c78282b05b80bc36196e49dbe4', '2026-12-27 20:19:26.272591+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (52, 'eb9c9c9b37e6f14d8640b1ef8697ede52d8dbbe19dbfb844ec6091978ec7c755', '2026-12-27 20:19:26.287045+00');

INSERT INTO public.troubled_collectors (agent_id, state, cause, fleet, host_name) VALUES ('01a2b928-8c21-70eb-927e-4aad7f804854', 'offline', '', 'branches', 'branches-2');
INSERT INTO public.troubled_collectors (agent_id, state, cause, fleet, host_name) VALUES ('01a2b928-8c21-7852-a912-b634bcad255f', 'offline', '', 'branches', 'branches-3');
INSERT INTO public.troubled_collectors (agent_id, state, cause, fleet, host_name) VALUES ('01a2b928-8c21-7f5f-82a0-cc3567abfdd1', 'offline', '', 'edge', 'edge-1');
INSERT INTO public.troubled_collectors (agent_id, state, cause, fleet, host_name) VALUES ('01a2b928-8c21-7afa-b33a-ec452528ccc5', 'offline', '', 'edge', 'edge-2');
INSERT INTO public.troubled_collectors (agent_id, state, cause, fleet, host_name) VALUES ('01a2b928-8c1e-75f4-a0bb-35434839f25c', 'offline', '', 'gateways', 'gateways-2');
INSERT INTO public.troubled_collectors (agent_id, state, cause, fleet, host_name) VALUES ('01a2b928-8c21-7b53-94ed-1567c75f443e', 'offline', '', 'edge', 'edge-3');
INSERT INTO public.troubled_collectors (agent_id, state, cause, fleet, host_name) VALUES ('01a2b928-8c1e-7c13-9491-49d1bbf754c9', 'offline', '', 'gateways', 'gateways-1');
INSERT INTO public.troubled_collectors (agent_id, state, cause, fleet, host_name) VALUES ('01a2b928-8c20-706a-a49e-cc92725fa05d', 'offline', '', 'kiosks', 'kiosks-2');
INSERT INTO public.troubled_collectors (agent_id, state, cause, fleet, host_name) VALUES ('01a2b928-8c1e-7cba-8f3c-44856d84a087', 'offline', '', 'kiosks', 'kiosks-1');
INSERT INTO public.troubled_collectors (agent_id, state, cause, fleet, host_name) VALUES ('01a2b928-8c1e-7610-9b57-fb6d069ce131', 'offline', '', 'gateways', 'gateways-3');
INSERT INTO public.troubled_collectors (agent_id, state, cause, fleet, host_name) VALUES ('01a2b928-8bd4-740c-a8c2-95564e4b5b32', 'offline', '', 'stores', 'stores-1');
INSERT INTO public.troubled_collectors (agent_id, state, cause, fleet, host_name) VALUES ('01a2b928-8c1e-77c5-9fa1-d9a73ca9d80b', 'offline', '', 'stores', 'stores-2');
INSERT INTO public.troubled_collectors (agent_id, state, cause, fleet, host_name) VALUES ('01a2b928-8c1e-7829-83b1-1fbf5d0393a4', 'offline', '', 'stores', 'stores-3');
INSERT INTO public.troubled_collectors (agent_id, state, cause, fleet, host_name) VALUES ('01a2b928-8c20-753d-9081-7912d51cc42b', 'offline', '', 'kiosks', 'kiosks-3');
INSERT INTO public.troubled_collectors (agent_id, state, cause, fleet, host_name) VALUES ('01a2b928-8c21-7b6f-91e6-e2816cb00581', 'offline', '', 'branches', 'branches-1');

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

ALTER TABLE ONLY public.effective_configs
    ADD CONSTRAINT effective_configs_pkey PRIMARY KEY (hash);

ALTER TABLE ONLY public.enrollment_tokens
    ADD CONSTRAINT enrollment_tokens_pkey PRIMARY KEY (id);

ALTER TABLE ONLY public.enrollment_tokens
    ADD CONSTRAINT enrollment_tokens_token_hash_key UNIQUE (token_hash);

ALTER TABLE ONLY public.fleet_baselines
    ADD CONSTRAINT fleet_baselines_pkey PRIMARY KEY (fleet);

ALTER TABLE ONLY public.fleet_flow_series
    ADD CONSTRAINT fleet_flow_series_pkey PRIMARY KEY (step_seconds, fleet, at);

ALTER TABLE ONLY public.fleet_flows
    ADD CONSTRAINT fleet_flows_pkey PRIMARY KEY (fleet);

ALTER TABLE ONLY public.fleet_pins
    ADD CONSTRAINT fleet_pins_pkey PRIMARY KEY (fleet);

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

CREATE INDEX fleet_flow_series_at ON public.fleet_flow_series USING btree (step_seconds, at);

CREATE INDEX gitops_syncs_at ON public.gitops_syncs USING btree (at);

CREATE INDEX gitops_syncs_revision ON public.gitops_syncs USING btree (revision, id);

CREATE INDEX kv_expires ON public.kv USING btree (expires_at) WHERE (expires_at IS NOT NULL);

CREATE INDEX package_offers_artifact ON public.package_offers USING btree (artifact_id);

CREATE INDEX releases_order ON public.releases USING btree (distribution, version_major DESC, version_minor DESC, version_patch DESC, prerelease);

CREATE INDEX rendered_configs_used ON public.rendered_configs USING btree (used_at);

CREATE INDEX rollout_configs_rollout ON public.rollout_configs USING btree (rollout_id);

CREATE INDEX rollout_events_rollout ON public.rollout_events USING btree (rollout_id, id DESC);

CREATE INDEX rollout_news_since ON public.rollout_news USING btree (changed_in);

CREATE INDEX rollout_targets_agent ON public.rollout_targets USING btree (agent_id, created_at DESC);

CREATE INDEX rollout_targets_order ON public.rollout_targets USING btree (rollout_id, wave, host_name, agent_id);

CREATE INDEX rollouts_created ON public.rollouts USING btree (created_at DESC, id DESC);

CREATE INDEX rollouts_finished ON public.rollouts USING btree (finished_at) WHERE (finished_at IS NOT NULL);

CREATE INDEX rollouts_fleet ON public.rollouts USING btree (fleet, created_at DESC, id DESC);

CREATE UNIQUE INDEX rollouts_live ON public.rollouts USING btree (fleet, kind) WHERE (status = ANY (ARRAY['pending'::text, 'running'::text, 'waiting_approval'::text, 'paused'::text, 'failed'::text, 'rolling_back'::text]));

CREATE UNIQUE INDEX saved_filters_preferred ON public.saved_filters USING btree (owner) WHERE preferred;

CREATE INDEX saved_filters_shared ON public.saved_filters USING btree (name) WHERE shared;

CREATE INDEX sessions_expires ON public.sessions USING btree (expires_at);

CREATE INDEX sessions_user ON public.sessions USING btree (user_id);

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

CREATE TRIGGER agent_listing_updater AFTER UPDATE OF linked_collector, update_state, health_cause ON public.agents FOR EACH ROW WHEN (((old.linked_collector IS DISTINCT FROM new.linked_collector) OR ((new.linked_collector IS NOT NULL) AND ((old.update_state <> new.update_state) OR (old.health_cause <> new.health_cause))))) EXECUTE FUNCTION public.agent_listing_updater();

CREATE TRIGGER agent_listing_updater_gone AFTER DELETE ON public.agents FOR EACH ROW WHEN ((old.linked_collector IS NOT NULL)) EXECUTE FUNCTION public.agent_listing_updater();

CREATE TRIGGER agent_tallies_clear AFTER TRUNCATE ON public.agents FOR EACH STATEMENT EXECUTE FUNCTION public.agent_tallies_clear();

CREATE TRIGGER agent_tallies_note AFTER INSERT OR DELETE OR UPDATE OF kind, credential, fleet_name, version, os_type, identifying, non_identifying ON public.agents FOR EACH ROW EXECUTE FUNCTION public.agent_tallies_note();

CREATE TRIGGER agents_changed AFTER UPDATE OF fleet_name, online, connected_at, disconnected_at, disconnect_cause, assigned_config_hash, desired_config_hash, failed_config_hash, assignment_error, version, remote_config_hash, remote_config_status, remote_config_error, remote_config_at, healthy, health, health_at, config_proof, config_proof_offer, config_proof_report, config_proof_paths, effective_config_hash, identifying, non_identifying, labels, config_cause, health_cause ON public.agents FOR EACH ROW EXECUTE FUNCTION public.agents_changed();

CREATE TRIGGER agents_end_links AFTER UPDATE OF credential ON public.agents FOR EACH ROW WHEN ((old.credential <> new.credential)) EXECUTE FUNCTION public.agents_end_links();

CREATE TRIGGER agents_follow AFTER UPDATE ON public.agents REFERENCING NEW TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION public.agents_follow();

CREATE TRIGGER audit_chain_writer BEFORE UPDATE ON public.audit_chain FOR EACH ROW EXECUTE FUNCTION public.note_audit_chain_writer();

CREATE TRIGGER online_agents_note AFTER INSERT OR UPDATE OF online ON public.agents FOR EACH ROW EXECUTE FUNCTION public.online_agents_note();

CREATE TRIGGER rollout_configs_add AFTER INSERT ON public.rollout_targets REFERENCING NEW TABLE AS added FOR EACH STATEMENT EXECUTE FUNCTION public.rollout_configs_add();

CREATE TRIGGER rollout_configs_change AFTER UPDATE OF from_ref, to_ref ON public.rollout_targets FOR EACH ROW WHEN (((new.from_ref <> old.from_ref) OR (new.to_ref <> old.to_ref))) EXECUTE FUNCTION public.rollout_configs_change();

CREATE TRIGGER rollout_counts_added AFTER INSERT ON public.rollout_targets REFERENCING NEW TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION public.rollout_counts_note('1');

CREATE TRIGGER rollout_counts_after AFTER UPDATE ON public.rollout_targets REFERENCING NEW TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION public.rollout_counts_note('1');

CREATE TRIGGER rollout_counts_before AFTER UPDATE ON public.rollout_targets REFERENCING OLD TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION public.rollout_counts_note('-1');

CREATE TRIGGER rollout_counts_removed AFTER DELETE ON public.rollout_targets REFERENCING OLD TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION public.rollout_counts_note('-1');

CREATE TRIGGER rollout_news_forget AFTER UPDATE OF finished_at ON public.rollouts FOR EACH ROW WHEN ((new.finished_at IS NOT NULL)) EXECUTE FUNCTION public.rollout_news_forget();

CREATE TRIGGER rollout_news_note AFTER DELETE ON public.agents FOR EACH ROW EXECUTE FUNCTION public.rollout_news_note();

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

