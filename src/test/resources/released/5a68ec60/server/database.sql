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

CREATE FUNCTION public.agent_listing_standing() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
BEGIN
  -- The same order as AgentState: of all that is true, what matters most.
  NEW.state := CASE
    WHEN NEW.config_sync = 'failed' THEN 'config_failed'
    WHEN NEW.kind = 'collector' AND NEW.assignment_error <> '' THEN
      CASE WHEN NEW.fleet = '' THEN 'several_fleets' ELSE 'config_error' END
    WHEN NEW.status = 'offline' THEN 'offline'
    WHEN NEW.kind = 'collector' AND NEW.fleet = '' THEN 'no_fleet'
    WHEN NEW.health = 'unhealthy' THEN 'unhealthy'
    WHEN NEW.updater IN ('failed', 'rolled_back') THEN 'update_failed'
    WHEN NEW.config_proof = 'differs' THEN 'config_differs'
    WHEN NEW.config_sync = 'drift' THEN 'waiting'
    WHEN NEW.config_sync = 'pending' THEN 'applying'
    ELSE 'ok' END;
  NEW.cause := CASE NEW.state
    WHEN 'config_failed' THEN NEW.config_cause
    WHEN 'several_fleets' THEN NEW.assignment_error
    WHEN 'config_error' THEN NEW.assignment_error
    WHEN 'unhealthy' THEN NEW.health_cause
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
    update_state text DEFAULT ''::text NOT NULL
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

CREATE FUNCTION public.agent_platform(agent public.agents) RETURNS text[]
    LANGUAGE sql IMMUTABLE
    AS $$
  SELECT CASE WHEN agent.kind = 'collector' AND agent.fleet_name IS NOT NULL THEN ARRAY[
    agent.fleet_name, agent.version, agent.os_type,
    COALESCE(agent.identifying ->> 'host.arch', agent.non_identifying ->> 'host.arch', '')] END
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
  RETURN kind IN ('collector', 'updater', 'bridge', 'unknown')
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
    cause text DEFAULT ''::text NOT NULL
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

CREATE TABLE public.agent_tallies (
    subject text NOT NULL,
    key text[] NOT NULL,
    agents bigint NOT NULL
)
WITH (autovacuum_vacuum_scale_factor='0', autovacuum_vacuum_threshold='5000');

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
    CONSTRAINT rendered_configs_hash_check CHECK ((hash ~ '^[0-9a-f]{64}$'::text))
);

CREATE TABLE public.replicas (
    id text NOT NULL,
    version text NOT NULL,
    leader boolean NOT NULL,
    connections integer NOT NULL,
    started_at timestamp with time zone NOT NULL,
    heartbeat_at timestamp with time zone NOT NULL,
    knew_online_agents_at timestamp with time zone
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

INSERT INTO public.agent_components (agent_id, fleet, components) VALUES ('01a2b35f-c32c-798b-9dba-e14444ec1e73', 'gateways', 'exporter/otlp_grpc processor/batch processor/memory_limiter processor/resource receiver/otlp');
INSERT INTO public.agent_components (agent_id, fleet, components) VALUES ('01a2b35f-c32c-7192-adb5-da7ad265a534', 'gateways', 'exporter/otlp_grpc processor/batch processor/memory_limiter processor/resource receiver/otlp');
INSERT INTO public.agent_components (agent_id, fleet, components) VALUES ('01a2b35f-c32c-71a1-95ef-c32d9a0da9e2', 'gateways', 'exporter/otlp_grpc processor/batch processor/memory_limiter processor/resource receiver/otlp');
INSERT INTO public.agent_components (agent_id, fleet, components) VALUES ('01a2b35f-c2b2-7dbe-a229-2cae7ce087b0', 'stores', 'exporter/otlp_grpc processor/batch processor/memory_limiter processor/resource receiver/otlp');
INSERT INTO public.agent_components (agent_id, fleet, components) VALUES ('01a2b35f-c32b-76a7-9cff-eed0aec97a62', 'stores', 'exporter/otlp_grpc processor/batch processor/memory_limiter processor/resource receiver/otlp');
INSERT INTO public.agent_components (agent_id, fleet, components) VALUES ('01a2b35f-c32c-7ffb-939c-e2f8071b079e', 'stores', 'exporter/otlp_grpc processor/batch processor/memory_limiter processor/resource receiver/otlp');

INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('ok', '', 'online', 'healthy', 'collector', '0.149.0', 'stores', 'in_sync', 'verified', 'none', 'linux', 'stores', '', 3);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('ok', '', 'online', 'healthy', 'collector', '0.149.0', 'gateways', 'in_sync', 'verified', 'none', 'linux', 'gateways', '', 1);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('waiting', '', 'online', 'healthy', 'collector', '0.149.0', 'gateways', 'drift', 'verified', 'none', 'linux', 'gateways', '', 2);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('applying', '', 'online', 'healthy', 'collector', '0.149.0', 'gateways', 'pending', 'unknown', 'none', 'linux', 'gateways', '', 1);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('waiting', '', 'online', 'healthy', 'collector', '0.149.0', 'gateways', 'drift', 'verified', 'none', 'linux', 'gateways', '', -1);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('offline', '', 'offline', 'healthy', 'collector', '0.149.0', 'gateways', 'in_sync', 'verified', 'none', 'linux', 'gateways', '', 1);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('ok', '', 'online', 'healthy', 'collector', '0.149.0', 'stores', 'in_sync', 'verified', 'none', 'linux', 'stores', '', -3);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('ok', '', 'online', 'healthy', 'collector', '0.149.0', 'gateways', 'in_sync', 'verified', 'none', 'linux', 'gateways', '', -1);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('offline', '', 'offline', 'healthy', 'collector', '0.149.0', 'stores', 'in_sync', 'verified', 'none', 'linux', 'stores', '', 3);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('applying', '', 'online', 'healthy', 'collector', '0.149.0', 'gateways', 'pending', 'unknown', 'none', 'linux', 'gateways', '', -1);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('offline', '', 'offline', 'healthy', 'collector', '0.149.0', 'gateways', 'pending', 'unknown', 'none', 'linux', 'gateways', '', 1);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('offline', '', 'offline', 'healthy', 'collector', '0.149.0', 'gateways', 'drift', 'verified', 'none', 'linux', 'gateways', '', 1);
INSERT INTO public.agent_counts (state, cause, status, health, kind, version, fleet, config_sync, config_proof, updater, os_type, site_type, site_country, agents) VALUES ('waiting', '', 'online', 'healthy', 'collector', '0.149.0', 'gateways', 'drift', 'verified', 'none', 'linux', 'gateways', '', -1);

INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (1, '01a2b35f-c32c-798b-9dba-e14444ec1e73', '2026-12-26 17:22:08.435162+00', 'registered', 'info', 'registered as collector', '{}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (2, '01a2b35f-c32c-798b-9dba-e14444ec1e73', '2026-12-26 17:22:08.55226+00', 'fleet_changed', 'info', 'joined the fleet gateways', '{"to": "gateways", "from": ""}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (3, '01a2b35f-c32c-798b-9dba-e14444ec1e73', '2026-12-26 17:22:08.435162+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "c49643628a15c8051ca8f868827454c185f702dacec5339d31c1368fcd4fcc1e"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (4, '01a2b35f-c32c-798b-9dba-e14444ec1e73', '2026-12-26 17:22:08.899819+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "c49643628a15c8051ca8f868827454c185f702dacec5339d31c1368fcd4fcc1e"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (5, '01a2b35f-c32c-7192-adb5-da7ad265a534', '2026-12-26 17:22:09.012359+00', 'registered', 'info', 'registered as collector', '{}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (6, '01a2b35f-c32c-7192-adb5-da7ad265a534', '2026-12-26 17:22:09.054702+00', 'fleet_changed', 'info', 'joined the fleet gateways', '{"to": "gateways", "from": ""}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (7, '01a2b35f-c32c-7192-adb5-da7ad265a534', '2026-12-26 17:22:09.012359+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "b4dd31db8474ff57944a74bc5bb5f088736eb9e0d7369e5dfc3c41fdd3215918"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (8, '01a2b35f-c32c-7192-adb5-da7ad265a534', '2026-12-26 17:22:09.139113+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "b4dd31db8474ff57944a74bc5bb5f088736eb9e0d7369e5dfc3c41fdd3215918"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (9, '01a2b35f-c32c-71a1-95ef-c32d9a0da9e2', '2026-12-26 17:22:09.214066+00', 'registered', 'info', 'registered as collector', '{}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (10, '01a2b35f-c32c-71a1-95ef-c32d9a0da9e2', '2026-12-26 17:22:09.235166+00', 'fleet_changed', 'info', 'joined the fleet gateways', '{"to": "gateways", "from": ""}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (11, '01a2b35f-c32c-71a1-95ef-c32d9a0da9e2', '2026-12-26 17:22:09.214066+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "6d5d6308c650d4b7548f72551ee184b834499b4e76156b460a4ca3d7d1d90912"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (12, '01a2b35f-c32c-71a1-95ef-c32d9a0da9e2', '2026-12-26 17:22:09.275756+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "6d5d6308c650d4b7548f72551ee184b834499b4e76156b460a4ca3d7d1d90912"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (13, '01a2b35f-c2b2-7dbe-a229-2cae7ce087b0', '2026-12-26 17:22:09.32799+00', 'registered', 'info', 'registered as collector', '{}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (14, '01a2b35f-c2b2-7dbe-a229-2cae7ce087b0', '2026-12-26 17:22:09.34894+00', 'fleet_changed', 'info', 'joined the fleet stores', '{"to": "stores", "from": ""}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (15, '01a2b35f-c2b2-7dbe-a229-2cae7ce087b0', '2026-12-26 17:22:09.32799+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "cd81555694c1a1a1b98dea3f93266a58f9198b5863e2b4a11b2c8ac5d00c1862"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (16, '01a2b35f-c2b2-7dbe-a229-2cae7ce087b0', '2026-12-26 17:22:09.381083+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "cd81555694c1a1a1b98dea3f93266a58f9198b5863e2b4a11b2c8ac5d00c1862"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (17, '01a2b35f-c32b-76a7-9cff-eed0aec97a62', '2026-12-26 17:22:09.430334+00', 'registered', 'info', 'registered as collector', '{}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (18, '01a2b35f-c32b-76a7-9cff-eed0aec97a62', '2026-12-26 17:22:09.451946+00', 'fleet_changed', 'info', 'joined the fleet stores', '{"to": "stores", "from": ""}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (19, '01a2b35f-c32b-76a7-9cff-eed0aec97a62', '2026-12-26 17:22:09.430334+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "202bffe6dd507cecd670fe80b66d3cb4fb15005c7a2d4d0d895bd0b028c99da9"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (20, '01a2b35f-c32b-76a7-9cff-eed0aec97a62', '2026-12-26 17:22:09.50456+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "202bffe6dd507cecd670fe80b66d3cb4fb15005c7a2d4d0d895bd0b028c99da9"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (21, '01a2b35f-c32c-7ffb-939c-e2f8071b079e', '2026-12-26 17:22:09.537581+00', 'registered', 'info', 'registered as collector', '{}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (22, '01a2b35f-c32c-7ffb-939c-e2f8071b079e', '2026-12-26 17:22:09.546113+00', 'fleet_changed', 'info', 'joined the fleet stores', '{"to": "stores", "from": ""}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (23, '01a2b35f-c32c-7ffb-939c-e2f8071b079e', '2026-12-26 17:22:09.537581+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "239a6385f466c2e9d559b6b7377ae00f886373f30a0cd178edd2a0d7ae6af2c0"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (24, '01a2b35f-c32c-7ffb-939c-e2f8071b079e', '2026-12-26 17:22:09.5848+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "239a6385f466c2e9d559b6b7377ae00f886373f30a0cd178edd2a0d7ae6af2c0"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (25, '01a2b35f-c32c-7ffb-939c-e2f8071b079e', '2026-12-26 17:22:11.175674+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "05e5857947c939ec6964669d0f7c365314d738bfef1f4b308593c6a1c7a214ba"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (26, '01a2b35f-c32c-7ffb-939c-e2f8071b079e', '2026-12-26 17:22:11.201914+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "05e5857947c939ec6964669d0f7c365314d738bfef1f4b308593c6a1c7a214ba"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (27, '01a2b35f-c32b-76a7-9cff-eed0aec97a62', '2026-12-26 17:22:13.134575+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "09eb3d6940dff5f52f79951def0c24559ed0cf957b4ccbd2c81072f9a46aaa2a"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (28, '01a2b35f-c32b-76a7-9cff-eed0aec97a62', '2026-12-26 17:22:13.188373+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "09eb3d6940dff5f52f79951def0c24559ed0cf957b4ccbd2c81072f9a46aaa2a"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (29, '01a2b35f-c2b2-7dbe-a229-2cae7ce087b0', '2026-12-26 17:22:17.697566+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "bb00482f4453d6801059dde62def9064966f9819940c79b3325fbf7a6a0420c9"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (30, '01a2b35f-c2b2-7dbe-a229-2cae7ce087b0', '2026-12-26 17:22:17.745508+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "bb00482f4453d6801059dde62def9064966f9819940c79b3325fbf7a6a0420c9"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (31, '01a2b35f-c32c-7192-adb5-da7ad265a534', '2026-12-26 17:22:21.236661+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "4630616b21fcdb7fb13d4f8c73c6eb8f62cc6f3d0854449da154634815a9c097"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (32, '01a2b35f-c32c-7192-adb5-da7ad265a534', '2026-12-26 17:22:21.25979+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "4630616b21fcdb7fb13d4f8c73c6eb8f62cc6f3d0854449da154634815a9c097"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (33, '01a2b35f-c32c-798b-9dba-e14444ec1e73', '2026-12-26 17:22:23.321083+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "f0256bef30fe41f140b495661a0b64e056c2e373dab9e498bbf98899f9adfac4"}');

INSERT INTO public.agent_listing (agent_id, host_name, status, health, kind, version, fleet, config_sync, os_type, site_type, site_country, attribute_hashes, labels, search_text, config_proof, assignment_error, config_cause, health_cause, updater, update_cause, state, cause) VALUES ('01a2b35f-c32c-7192-adb5-da7ad265a534', 'gateways-2', 'offline', 'healthy', 'collector', '0.149.0', 'gateways', 'in_sync', 'linux', 'gateways', '', '{-6789607487475345079,-5094420249881365220,-3464438835854841289,-2697638381810820268,-2381594460259613924,1908694250418169212,4198756750079462474}', '{"env": "test"}', '01a2b35f-c32c-7192-adb5-da7ad265a534gateways-20.149.00.149.0zürich: "süd"amd64gatewaysgateways-2linuxotelcol-contrib', 'verified', '', '', '', 'none', '', 'offline', '');
INSERT INTO public.agent_listing (agent_id, host_name, status, health, kind, version, fleet, config_sync, os_type, site_type, site_country, attribute_hashes, labels, search_text, config_proof, assignment_error, config_cause, health_cause, updater, update_cause, state, cause) VALUES ('01a2b35f-c2b2-7dbe-a229-2cae7ce087b0', 'stores-1', 'offline', 'healthy', 'collector', '0.149.0', 'stores', 'in_sync', 'linux', 'stores', '', '{-6789607487475345079,-3464438835854841289,-3406088341606884033,-2381594460259613924,1908694250418169212,4198756750079462474,5636696246327891193}', '{"env": "test"}', '01a2b35f-c2b2-7dbe-a229-2cae7ce087b0stores-10.149.00.149.0zürich: "süd"amd64linuxotelcol-contribstoresstores-1', 'verified', '', '', '', 'none', '', 'offline', '');
INSERT INTO public.agent_listing (agent_id, host_name, status, health, kind, version, fleet, config_sync, os_type, site_type, site_country, attribute_hashes, labels, search_text, config_proof, assignment_error, config_cause, health_cause, updater, update_cause, state, cause) VALUES ('01a2b35f-c32c-71a1-95ef-c32d9a0da9e2', 'gateways-3', 'offline', 'healthy', 'collector', '0.149.0', 'gateways', 'drift', 'linux', 'gateways', '', '{-6789607487475345079,-6468689860119178975,-5094420249881365220,-3464438835854841289,-2381594460259613924,1908694250418169212,4198756750079462474}', '{"env": "test"}', '01a2b35f-c32c-71a1-95ef-c32d9a0da9e2gateways-30.149.00.149.0zürich: "süd"amd64gatewaysgateways-3linuxotelcol-contrib', 'verified', '', '', '', 'none', '', 'offline', '');
INSERT INTO public.agent_listing (agent_id, host_name, status, health, kind, version, fleet, config_sync, os_type, site_type, site_country, attribute_hashes, labels, search_text, config_proof, assignment_error, config_cause, health_cause, updater, update_cause, state, cause) VALUES ('01a2b35f-c32c-7ffb-939c-e2f8071b079e', 'stores-3', 'offline', 'healthy', 'collector', '0.149.0', 'stores', 'in_sync', 'linux', 'stores', '', '{-6789607487475345079,-6248428802602879977,-3464438835854841289,-2381594460259613924,1908694250418169212,4198756750079462474,5636696246327891193}', '{"env": "test"}', '01a2b35f-c32c-7ffb-939c-e2f8071b079estores-30.149.00.149.0zürich: "süd"amd64linuxotelcol-contribstoresstores-3', 'verified', '', '', '', 'none', '', 'offline', '');
INSERT INTO public.agent_listing (agent_id, host_name, status, health, kind, version, fleet, config_sync, os_type, site_type, site_country, attribute_hashes, labels, search_text, config_proof, assignment_error, config_cause, health_cause, updater, update_cause, state, cause) VALUES ('01a2b35f-c32b-76a7-9cff-eed0aec97a62', 'stores-2', 'offline', 'healthy', 'collector', '0.149.0', 'stores', 'in_sync', 'linux', 'stores', '', '{-6789607487475345079,-3464438835854841289,-2381594460259613924,296342838459052215,1908694250418169212,4198756750079462474,5636696246327891193}', '{"env": "test"}', '01a2b35f-c32b-76a7-9cff-eed0aec97a62stores-20.149.00.149.0zürich: "süd"amd64linuxotelcol-contribstoresstores-2', 'verified', '', '', '', 'none', '', 'offline', '');
INSERT INTO public.agent_listing (agent_id, host_name, status, health, kind, version, fleet, config_sync, os_type, site_type, site_country, attribute_hashes, labels, search_text, config_proof, assignment_error, config_cause, health_cause, updater, update_cause, state, cause) VALUES ('01a2b35f-c32c-798b-9dba-e14444ec1e73', 'gateways-1', 'offline', 'healthy', 'collector', '0.149.0', 'gateways', 'pending', 'linux', 'gateways', '', '{-6789607487475345079,-5094420249881365220,-3464438835854841289,-2381594460259613924,1908694250418169212,4198756750079462474,8314492173180161783}', '{"env": "test"}', '01a2b35f-c32c-798b-9dba-e14444ec1e73gateways-10.149.00.149.0zürich: "süd"amd64gatewaysgateways-1linuxotelcol-contrib', 'unknown', '', '', '', 'none', '', 'offline', '');

INSERT INTO public.agent_tallies (subject, key, agents) VALUES ('components', '{gateways,"exporter/otlp_grpc processor/batch processor/memory_limiter processor/resource receiver/otlp"}', 3);
INSERT INTO public.agent_tallies (subject, key, agents) VALUES ('platform', '{gateways,0.149.0,linux,amd64}', 3);
INSERT INTO public.agent_tallies (subject, key, agents) VALUES ('components', '{stores,"exporter/otlp_grpc processor/batch processor/memory_limiter processor/resource receiver/otlp"}', 3);
INSERT INTO public.agent_tallies (subject, key, agents) VALUES ('platform', '{stores,0.149.0,linux,amd64}', 3);
INSERT INTO public.agent_tallies (subject, key, agents) VALUES ('credential', '{token:01a2b35f-c048-71c5-8aae-e5ca9d8aeb7e}', 6);

INSERT INTO public.agents (id, kind, identifying, non_identifying, token_labels, labels, capabilities, host_name, service_name, version, version_major, version_minor, version_patch, os_type, credential, online, replica, transport, remote_address, connected_at, disconnected_at, disconnect_cause, last_seen_at, healthy, health, health_at, effective_config_hash, effective_config_at, components_hash, remote_config_hash, remote_config_status, remote_config_error, remote_config_at, fleet_name, assigned_config_hash, desired_config_hash, failed_config_hash, target_version, assignment_error, assigned_at, created_at, updated_at, components_reported, linked_collector, package_statuses, packages_hash, restart_requested_at, resync_requested_at, conflict_at, conflict_count, conflict_reason, config_proof, config_proof_offer, config_proof_report, config_proof_paths, link_refusal, failures_count_from, desired_fleet, connection_id, disconnect_reason, packages_at, config_cause, health_cause, update_state) VALUES ('01a2b35f-c32c-7192-adb5-da7ad265a534', 'collector', '{"service.name": "otelcol-contrib", "service.version": "0.149.0"}', '{"os.type": "linux", "host.arch": "amd64", "host.name": "gateways-2", "site.name": "Zürich: \"Süd\"", "site.type": "gateways"}', '{"env": "test"}', '{"env": "test"}', 6151, 'gateways-2', 'otelcol-contrib', '0.149.0', 0, 149, 0, 'linux', 'token:01a2b35f-c048-71c5-8aae-e5ca9d8aeb7e', false, 'replica-1', 'http', '127.0.0.1', '2026-12-26 17:22:09.012359+00', '2026-12-26 17:22:23.892502+00', 'replica_stopped', '2026-12-26 17:22:22.438326+00', true, '{"status": "StatusOK", "healthy": true, "startTime": "2026-12-26T17:22:21.313156856Z", "statusTime": "2026-12-26T17:22:21.313156856Z"}', '2026-12-26 17:22:21.25979+00', '4630616b21fcdb7fb13d4f8c73c6eb8f62cc6f3d0854449da154634815a9c097', '2026-12-26 17:22:21.25979+00', NULL, '4630616b21fcdb7fb13d4f8c73c6eb8f62cc6f3d0854449da154634815a9c097', 'applied', '', '2026-12-26 17:22:21.25979+00', 'gateways', '4630616b21fcdb7fb13d4f8c73c6eb8f62cc6f3d0854449da154634815a9c097', '4630616b21fcdb7fb13d4f8c73c6eb8f62cc6f3d0854449da154634815a9c097', NULL, NULL, '', '2026-12-26 17:22:20.460075+00', '2026-12-26 17:22:09.012359+00', '2026-12-26 17:22:23.892502+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, '', 'verified', '4630616b21fcdb7fb13d4f8c73c6eb8f62cc6f3d0854449da154634815a9c097', '4630616b21fcdb7fb13d4f8c73c6eb8f62cc6f3d0854449da154634815a9c097', '{"leftOut": [], "differences": []}', '', '2026-12-26 17:22:20.776832+00', 'gateways', NULL, '', NULL, '', '', '');
INSERT INTO public.agents (id, kind, identifying, non_identifying, token_labels, labels, capabilities, host_name, service_name, version, version_major, version_minor, version_patch, os_type, credential, online, replica, transport, remote_address, connected_at, disconnected_at, disconnect_cause, last_seen_at, healthy, health, health_at, effective_config_hash, effective_config_at, components_hash, remote_config_hash, remote_config_status, remote_config_error, remote_config_at, fleet_name, assigned_config_hash, desired_config_hash, failed_config_hash, target_version, assignment_error, assigned_at, created_at, updated_at, components_reported, linked_collector, package_statuses, packages_hash, restart_requested_at, resync_requested_at, conflict_at, conflict_count, conflict_reason, config_proof, config_proof_offer, config_proof_report, config_proof_paths, link_refusal, failures_count_from, desired_fleet, connection_id, disconnect_reason, packages_at, config_cause, health_cause, update_state) VALUES ('01a2b35f-c2b2-7dbe-a229-2cae7ce087b0', 'collector', '{"service.name": "otelcol-contrib", "service.version": "0.149.0"}', '{"os.type": "linux", "host.arch": "amd64", "host.name": "stores-1", "site.name": "Zürich: \"Süd\"", "site.type": "stores"}', '{"env": "test"}', '{"env": "test"}', 6151, 'stores-1', 'otelcol-contrib', '0.149.0', 0, 149, 0, 'linux', 'token:01a2b35f-c048-71c5-8aae-e5ca9d8aeb7e', false, 'replica-1', 'http', '127.0.0.1', '2026-12-26 17:22:09.32799+00', '2026-12-26 17:22:23.892502+00', 'replica_stopped', '2026-12-26 17:22:22.493544+00', true, '{"status": "StatusOK", "healthy": true, "startTime": "2026-12-26T17:22:17.782583368Z", "statusTime": "2026-12-26T17:22:17.782583368Z"}', '2026-12-26 17:22:17.745508+00', 'bb00482f4453d6801059dde62def9064966f9819940c79b3325fbf7a6a0420c9', '2026-12-26 17:22:17.745508+00', NULL, 'bb00482f4453d6801059dde62def9064966f9819940c79b3325fbf7a6a0420c9', 'applied', '', '2026-12-26 17:22:17.745508+00', 'stores', 'bb00482f4453d6801059dde62def9064966f9819940c79b3325fbf7a6a0420c9', 'bb00482f4453d6801059dde62def9064966f9819940c79b3325fbf7a6a0420c9', NULL, NULL, '', '2026-12-26 17:22:10.413911+00', '2026-12-26 17:22:09.32799+00', '2026-12-26 17:22:23.892502+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, '', 'verified', 'bb00482f4453d6801059dde62def9064966f9819940c79b3325fbf7a6a0420c9', 'bb00482f4453d6801059dde62def9064966f9819940c79b3325fbf7a6a0420c9', '{"leftOut": [], "differences": []}', '', '2026-12-26 17:22:17.164289+00', 'stores', NULL, '', NULL, '', '', '');
INSERT INTO public.agents (id, kind, identifying, non_identifying, token_labels, labels, capabilities, host_name, service_name, version, version_major, version_minor, version_patch, os_type, credential, online, replica, transport, remote_address, connected_at, disconnected_at, disconnect_cause, last_seen_at, healthy, health, health_at, effective_config_hash, effective_config_at, components_hash, remote_config_hash, remote_config_status, remote_config_error, remote_config_at, fleet_name, assigned_config_hash, desired_config_hash, failed_config_hash, target_version, assignment_error, assigned_at, created_at, updated_at, components_reported, linked_collector, package_statuses, packages_hash, restart_requested_at, resync_requested_at, conflict_at, conflict_count, conflict_reason, config_proof, config_proof_offer, config_proof_report, config_proof_paths, link_refusal, failures_count_from, desired_fleet, connection_id, disconnect_reason, packages_at, config_cause, health_cause, update_state) VALUES ('01a2b35f-c32c-71a1-95ef-c32d9a0da9e2', 'collector', '{"service.name": "otelcol-contrib", "service.version": "0.149.0"}', '{"os.type": "linux", "host.arch": "amd64", "host.name": "gateways-3", "site.name": "Zürich: \"Süd\"", "site.type": "gateways"}', '{"env": "test"}', '{"env": "test"}', 6151, 'gateways-3', 'otelcol-contrib', '0.149.0', 0, 149, 0, 'linux', 'token:01a2b35f-c048-71c5-8aae-e5ca9d8aeb7e', false, 'replica-1', 'http', '127.0.0.1', '2026-12-26 17:22:09.214066+00', '2026-12-26 17:22:23.892502+00', 'replica_stopped', '2026-12-26 17:22:22.477668+00', true, '{"status": "StatusOK", "healthy": true, "startTime": "2026-12-26T17:22:09.089855351Z", "statusTime": "2026-12-26T17:22:09.089855351Z"}', '2026-12-26 17:22:09.275756+00', '6d5d6308c650d4b7548f72551ee184b834499b4e76156b460a4ca3d7d1d90912', '2026-12-26 17:22:09.275756+00', NULL, '6d5d6308c650d4b7548f72551ee184b834499b4e76156b460a4ca3d7d1d90912', 'applied', '', '2026-12-26 17:22:09.275756+00', 'gateways', '6896ca3ba915ef7c9321ca01c5e361b1dcf990580a55b6f182a0b7fe3e51e159', '6d5d6308c650d4b7548f72551ee184b834499b4e76156b460a4ca3d7d1d90912', NULL, NULL, '', '2026-12-26 17:22:20.460075+00', '2026-12-26 17:22:09.214066+00', '2026-12-26 17:22:23.892502+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, '', 'verified', '6d5d6308c650d4b7548f72551ee184b834499b4e76156b460a4ca3d7d1d90912', '6d5d6308c650d4b7548f72551ee184b834499b4e76156b460a4ca3d7d1d90912', '{"leftOut": [], "differences": []}', '', '2026-12-26 17:22:09.235166+00', 'gateways', NULL, '', NULL, '', '', '');
INSERT INTO public.agents (id, kind, identifying, non_identifying, token_labels, labels, capabilities, host_name, service_name, version, version_major, version_minor, version_patch, os_type, credential, online, replica, transport, remote_address, connected_at, disconnected_at, disconnect_cause, last_seen_at, healthy, health, health_at, effective_config_hash, effective_config_at, components_hash, remote_config_hash, remote_config_status, remote_config_error, remote_config_at, fleet_name, assigned_config_hash, desired_config_hash, failed_config_hash, target_version, assignment_error, assigned_at, created_at, updated_at, components_reported, linked_collector, package_statuses, packages_hash, restart_requested_at, resync_requested_at, conflict_at, conflict_count, conflict_reason, config_proof, config_proof_offer, config_proof_report, config_proof_paths, link_refusal, failures_count_from, desired_fleet, connection_id, disconnect_reason, packages_at, config_cause, health_cause, update_state) VALUES ('01a2b35f-c32c-7ffb-939c-e2f8071b079e', 'collector', '{"service.name": "otelcol-contrib", "service.version": "0.149.0"}', '{"os.type": "linux", "host.arch": "amd64", "host.name": "stores-3", "site.name": "Zürich: \"Süd\"", "site.type": "stores"}', '{"env": "test"}', '{"env": "test"}', 6151, 'stores-3', 'otelcol-contrib', '0.149.0', 0, 149, 0, 'linux', 'token:01a2b35f-c048-71c5-8aae-e5ca9d8aeb7e', false, 'replica-1', 'http', '127.0.0.1', '2026-12-26 17:22:09.537581+00', '2026-12-26 17:22:23.892502+00', 'replica_stopped', '2026-12-26 17:22:22.540043+00', true, '{"status": "StatusOK", "healthy": true, "startTime": "2026-12-26T17:22:11.017088018Z", "statusTime": "2026-12-26T17:22:11.017088018Z"}', '2026-12-26 17:22:11.201914+00', '05e5857947c939ec6964669d0f7c365314d738bfef1f4b308593c6a1c7a214ba', '2026-12-26 17:22:11.201914+00', NULL, '05e5857947c939ec6964669d0f7c365314d738bfef1f4b308593c6a1c7a214ba', 'applied', '', '2026-12-26 17:22:11.201914+00', 'stores', '05e5857947c939ec6964669d0f7c365314d738bfef1f4b308593c6a1c7a214ba', '05e5857947c939ec6964669d0f7c365314d738bfef1f4b308593c6a1c7a214ba', NULL, NULL, '', '2026-12-26 17:22:10.413911+00', '2026-12-26 17:22:09.537581+00', '2026-12-26 17:22:23.892502+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, '', 'verified', '05e5857947c939ec6964669d0f7c365314d738bfef1f4b308593c6a1c7a214ba', '05e5857947c939ec6964669d0f7c365314d738bfef1f4b308593c6a1c7a214ba', '{"leftOut": [], "differences": []}', '', '2026-12-26 17:22:10.740306+00', 'stores', NULL, '', NULL, '', '', '');
INSERT INTO public.agents (id, kind, identifying, non_identifying, token_labels, labels, capabilities, host_name, service_name, version, version_major, version_minor, version_patch, os_type, credential, online, replica, transport, remote_address, connected_at, disconnected_at, disconnect_cause, last_seen_at, healthy, health, health_at, effective_config_hash, effective_config_at, components_hash, remote_config_hash, remote_config_status, remote_config_error, remote_config_at, fleet_name, assigned_config_hash, desired_config_hash, failed_config_hash, target_version, assignment_error, assigned_at, created_at, updated_at, components_reported, linked_collector, package_statuses, packages_hash, restart_requested_at, resync_requested_at, conflict_at, conflict_count, conflict_reason, config_proof, config_proof_offer, config_proof_report, config_proof_paths, link_refusal, failures_count_from, desired_fleet, connection_id, disconnect_reason, packages_at, config_cause, health_cause, update_state) VALUES ('01a2b35f-c32b-76a7-9cff-eed0aec97a62', 'collector', '{"service.name": "otelcol-contrib", "service.version": "0.149.0"}', '{"os.type": "linux", "host.arch": "amd64", "host.name": "stores-2", "site.name": "Zürich: \"Süd\"", "site.type": "stores"}', '{"env": "test"}', '{"env": "test"}', 6151, 'stores-2', 'otelcol-contrib', '0.149.0', 0, 149, 0, 'linux', 'token:01a2b35f-c048-71c5-8aae-e5ca9d8aeb7e', false, 'replica-1', 'http', '127.0.0.1', '2026-12-26 17:22:09.430334+00', '2026-12-26 17:22:23.892502+00', 'replica_stopped', '2026-12-26 17:22:22.511913+00', true, '{"status": "StatusOK", "healthy": true, "startTime": "2026-12-26T17:22:12.978926520Z", "statusTime": "2026-12-26T17:22:12.978926520Z"}', '2026-12-26 17:22:13.188373+00', '09eb3d6940dff5f52f79951def0c24559ed0cf957b4ccbd2c81072f9a46aaa2a', '2026-12-26 17:22:13.188373+00', NULL, '09eb3d6940dff5f52f79951def0c24559ed0cf957b4ccbd2c81072f9a46aaa2a', 'applied', '', '2026-12-26 17:22:13.188373+00', 'stores', '09eb3d6940dff5f52f79951def0c24559ed0cf957b4ccbd2c81072f9a46aaa2a', '09eb3d6940dff5f52f79951def0c24559ed0cf957b4ccbd2c81072f9a46aaa2a', NULL, NULL, '', '2026-12-26 17:22:10.413911+00', '2026-12-26 17:22:09.430334+00', '2026-12-26 17:22:23.892502+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, '', 'verified', '09eb3d6940dff5f52f79951def0c24559ed0cf957b4ccbd2c81072f9a46aaa2a', '09eb3d6940dff5f52f79951def0c24559ed0cf957b4ccbd2c81072f9a46aaa2a', '{"leftOut": [], "differences": []}', '', '2026-12-26 17:22:12.994865+00', 'stores', NULL, '', NULL, '', '', '');
INSERT INTO public.agents (id, kind, identifying, non_identifying, token_labels, labels, capabilities, host_name, service_name, version, version_major, version_minor, version_patch, os_type, credential, online, replica, transport, remote_address, connected_at, disconnected_at, disconnect_cause, last_seen_at, healthy, health, health_at, effective_config_hash, effective_config_at, components_hash, remote_config_hash, remote_config_status, remote_config_error, remote_config_at, fleet_name, assigned_config_hash, desired_config_hash, failed_config_hash, target_version, assignment_error, assigned_at, created_at, updated_at, components_reported, linked_collector, package_statuses, packages_hash, restart_requested_at, resync_requested_at, conflict_at, conflict_count, conflict_reason, config_proof, config_proof_offer, config_proof_report, config_proof_paths, link_refusal, failures_count_from, desired_fleet, connection_id, disconnect_reason, packages_at, config_cause, health_cause, update_state) VALUES ('01a2b35f-c32c-798b-9dba-e14444ec1e73', 'collector', '{"service.name": "otelcol-contrib", "service.version": "0.149.0"}', '{"os.type": "linux", "host.arch": "amd64", "host.name": "gateways-1", "site.name": "Zürich: \"Süd\"", "site.type": "gateways"}', '{"env": "test"}', '{"env": "test"}', 6151, 'gateways-1', 'otelcol-contrib', '0.149.0', 0, 149, 0, 'linux', 'token:01a2b35f-c048-71c5-8aae-e5ca9d8aeb7e', false, 'replica-1', 'http', '127.0.0.1', '2026-12-26 17:22:08.435162+00', '2026-12-26 17:22:23.892502+00', 'replica_stopped', '2026-12-26 17:22:23.321083+00', true, '{"status": "StatusOK", "healthy": true, "startTime": "2026-12-26T17:22:08.627870273Z", "statusTime": "2026-12-26T17:22:08.627870273Z"}', '2026-12-26 17:22:08.899819+00', 'c49643628a15c8051ca8f868827454c185f702dacec5339d31c1368fcd4fcc1e', '2026-12-26 17:22:08.899819+00', NULL, 'c49643628a15c8051ca8f868827454c185f702dacec5339d31c1368fcd4fcc1e', 'applied', '', '2026-12-26 17:22:08.899819+00', 'gateways', 'f0256bef30fe41f140b495661a0b64e056c2e373dab9e498bbf98899f9adfac4', 'f0256bef30fe41f140b495661a0b64e056c2e373dab9e498bbf98899f9adfac4', NULL, NULL, '', '2026-12-26 17:22:20.460075+00', '2026-12-26 17:22:08.435162+00', '2026-12-26 17:22:23.892502+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, '', 'verified', 'c49643628a15c8051ca8f868827454c185f702dacec5339d31c1368fcd4fcc1e', 'c49643628a15c8051ca8f868827454c185f702dacec5339d31c1368fcd4fcc1e', '{"leftOut": [], "differences": []}', '', '2026-12-26 17:22:22.922925+00', 'gateways', NULL, '', NULL, '', '', '');

INSERT INTO public.api_tokens (id, token_hash, prefix, name, role, created_by, created_at, expires_at, revoked_at, last_used_at, fleets) VALUES ('01a2b35f-f3f4-7e26-9b0d-4e5fc14efdc3', '81db15e7bdeaeb4316208f2a120f190e14e0e16e031a667afa4278be8866633b', 'myra_EMDGFt', 'test operator', 'operator', 'token:01a2b35f-ab05-749f-aa57-caeb0caa83c3', '2026-12-26 17:22:19.764737+00', '2026-12-27 17:22:19.808226+00', NULL, NULL, NULL);
INSERT INTO public.api_tokens (id, token_hash, prefix, name, role, created_by, created_at, expires_at, revoked_at, last_used_at, fleets) VALUES ('01a2b35f-f428-74eb-b28e-e3767fbffbb8', '463c1851bb9b4c2190200b71450e833ab40021e3c3e5315d4b3416a3bff44577', 'myra_HZsGa0', 'test revoked', 'operator', 'token:01a2b35f-ab05-749f-aa57-caeb0caa83c3', '2026-12-26 17:22:19.816278+00', '2026-12-27 17:22:19.808226+00', '2026-12-26 17:22:19.841611+00', NULL, NULL);
INSERT INTO public.api_tokens (id, token_hash, prefix, name, role, created_by, created_at, expires_at, revoked_at, last_used_at, fleets) VALUES ('01a2b35f-ab05-749f-aa57-caeb0caa83c3', 'd2f86f40a49fbb7eff30525cded524ef0d9c056deea00c998df060355a43019f', 'myra_testte', 'bootstrap admin', 'admin', 'system', '2026-12-26 17:22:01.093173+00', NULL, NULL, '2026-12-26 17:22:23.603667+00', NULL);

INSERT INTO public.audit_chain (only_row, head_position, head_hash, anchor_position, anchor_hash, written_by, timeline) VALUES (true, 10, '\x17dcbcb0b629ca60b19e03f4344c1d089c57d7959e7249d7daea603ca4518958', 0, '\x', '993', '00000001');

INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (1, '2026-12-26 17:22:04.866+00', 'system', 'gitops.apply', 'revision', 'a595e8f23fd5e4116cda750f5bea5c3176a084c813df75f7122a5678c23710bf', 'success', '{"changedObjects": 4}', '', '', 1, '\x2ad7c75e04e54d5290b8d08f97e9a17a79bb337adc4559c7757544e5ff8a7647');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (2, '2026-12-26 17:22:06.536+00', 'system', 'enrollment_token.create', 'enrollment_token', '01a2b35f-c048-71c5-8aae-e5ca9d8aeb7e', 'success', '{"name": "test", "prefix": "myre_u4y7Ks"}', '', '', 2, '\x55e35253231bc8324e9dcee3f76d2ec1288643920f4a308ce030b17ef7db40ea');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (3, '2026-12-26 17:22:10.356+00', 'system', 'gitops.apply', 'revision', '8fe25589b50c19819b52cf662300cd939e707ffe3ac0ba58c86a5a0d3b74d42c', 'success', '{"changedObjects": 1}', '', '', 3, '\x9231856a785a60c2a7c98b98472013a6a6b4bab1d56bdd991c43ddaa6391fabc');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (4, '2026-12-26 17:22:10.564+00', 'gitops', 'rollout.create', 'rollout', '01a2b35f-cfef-72c5-b4ca-16415dede7ad', 'success', '{"kind": "config", "fleet": "stores", "toRef": "8fe25589b50c19819b52cf662300cd939e707ffe3ac0ba58c86a5a0d3b74d42c", "origin": "gitops", "targets": 3}', '', '', 4, '\xb5ab69b56a0c490a679ee3d1f3108767f75dc2f8612426514c6106ec26eccec7');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (5, '2026-12-26 17:22:16.041+00', 'token:01a2b35f-ab05-749f-aa57-caeb0caa83c3', 'rollout.approve', 'rollout', '01a2b35f-cfef-72c5-b4ca-16415dede7ad', 'success', '{"wave": "rest", "fleet": "stores", "before": "waiting_approval"}', '01a2b35f-e52f-74b2-9905-8800ba50ab42', '127.0.0.1', 5, '\x3b8090a0ef41cec6f27faf4730b40d373cb986e9ecebb85a29edea2415849c6f');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (6, '2026-12-26 17:22:19.764+00', 'token:01a2b35f-ab05-749f-aa57-caeb0caa83c3', 'api_token.create', 'api_token', '01a2b35f-f3f4-7e26-9b0d-4e5fc14efdc3', 'success', '{"name": "test operator", "role": "operator", "fleets": "all", "prefix": "myra_EMDGFt"}', '01a2b35f-f3ec-70df-8c4e-864ef2c85ee3', '127.0.0.1', 6, '\xd635b73c53294336523f49e8a4b94498c0f5e6de9fa3576d39a07357cc086c08');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (7, '2026-12-26 17:22:19.816+00', 'token:01a2b35f-ab05-749f-aa57-caeb0caa83c3', 'api_token.create', 'api_token', '01a2b35f-f428-74eb-b28e-e3767fbffbb8', 'success', '{"name": "test revoked", "role": "operator", "fleets": "all", "prefix": "myra_HZsGa0"}', '01a2b35f-f423-71c8-be08-afc0e0f3d396', '127.0.0.1', 7, '\xae3e9cded35d3bb4216e5d73c1981a27cd33babaa61ff82b76f43df0acbc3e55');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (8, '2026-12-26 17:22:19.841+00', 'token:01a2b35f-ab05-749f-aa57-caeb0caa83c3', 'api_token.revoke', 'api_token', '01a2b35f-f428-74eb-b28e-e3767fbffbb8', 'success', '{"name": "test revoked", "role": "operator", "fleets": "all", "prefix": "myra_HZsGa0"}', '01a2b35f-f440-7868-a1dc-fa6d07b2e4c9', '127.0.0.1', 8, '\xcf372d034e075cfbbff46c97880a8adfbd54cafbf7f1df1becb60fc89d8c8bf3');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (9, '2026-12-26 17:22:20.403+00', 'system', 'gitops.apply', 'revision', '65d8e30d8679a175b58a968852386be9ef8a4ff652b67680d9bae7e9f8c8b6cb', 'success', '{"changedObjects": 1}', '', '', 9, '\x900e4f23a2489ad9c892a9682610621c0920b1f4faa8b8a79962ae5e2ff01ebc');
INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details, request_id, source_ip, "position", hash) OVERRIDING SYSTEM VALUE VALUES (10, '2026-12-26 17:22:20.63+00', 'gitops', 'rollout.create', 'rollout', '01a2b35f-f756-72eb-bfaa-c5f4462cd943', 'success', '{"kind": "config", "fleet": "gateways", "toRef": "65d8e30d8679a175b58a968852386be9ef8a4ff652b67680d9bae7e9f8c8b6cb", "origin": "gitops", "targets": 3}', '', '', 10, '\x17dcbcb0b629ca60b19e03f4344c1d089c57d7959e7249d7daea603ca4518958');

INSERT INTO public.effective_configs (hash, body, content_type, created_at, used_at, times_stored) VALUES ('c49643628a15c8051ca8f868827454c185f702dacec5339d31c1368fcd4fcc1e', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2031730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2038300a202020207370696b655f6c696d69745f70657263656e746167653a2032300a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a202767617465776179732d3120696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'text/yaml', '2026-12-26 17:22:08.899819+00', '2026-12-26 17:22:08.899819+00', 1);
INSERT INTO public.effective_configs (hash, body, content_type, created_at, used_at, times_stored) VALUES ('6d5d6308c650d4b7548f72551ee184b834499b4e76156b460a4ca3d7d1d90912', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2031730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2038300a202020207370696b655f6c696d69745f70657263656e746167653a2032300a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a202767617465776179732d3320696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'text/yaml', '2026-12-26 17:22:09.275756+00', '2026-12-26 17:22:09.275756+00', 1);
INSERT INTO public.effective_configs (hash, body, content_type, created_at, used_at, times_stored) VALUES ('05e5857947c939ec6964669d0f7c365314d738bfef1f4b308593c6a1c7a214ba', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2032730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2035300a202020207370696b655f6c696d69745f70657263656e746167653a2031320a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a202773746f7265732d3320696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'text/yaml', '2026-12-26 17:22:11.201914+00', '2026-12-26 17:22:11.201914+00', 1);
INSERT INTO public.effective_configs (hash, body, content_type, created_at, used_at, times_stored) VALUES ('09eb3d6940dff5f52f79951def0c24559ed0cf957b4ccbd2c81072f9a46aaa2a', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2032730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2035300a202020207370696b655f6c696d69745f70657263656e746167653a2031320a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a202773746f7265732d3220696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'text/yaml', '2026-12-26 17:22:13.188373+00', '2026-12-26 17:22:13.188373+00', 1);
INSERT INTO public.effective_configs (hash, body, content_type, created_at, used_at, times_stored) VALUES ('bb00482f4453d6801059dde62def9064966f9819940c79b3325fbf7a6a0420c9', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2032730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2035300a202020207370696b655f6c696d69745f70657263656e746167653a2031320a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a202773746f7265732d3120696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'text/yaml', '2026-12-26 17:22:17.745508+00', '2026-12-26 17:22:17.745508+00', 1);
INSERT INTO public.effective_configs (hash, body, content_type, created_at, used_at, times_stored) VALUES ('4630616b21fcdb7fb13d4f8c73c6eb8f62cc6f3d0854449da154634815a9c097', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2033730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2038300a202020207370696b655f6c696d69745f70657263656e746167653a2032300a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a202767617465776179732d3220696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'text/yaml', '2026-12-26 17:22:21.25979+00', '2026-12-26 17:22:21.25979+00', 1);

INSERT INTO public.enrollment_tokens (id, token_hash, prefix, name, labels, multiplex, created_by, created_at, expires_at, revoked_at, last_used_at, use_count) VALUES ('01a2b35f-c048-71c5-8aae-e5ca9d8aeb7e', '04aeb77e17b985bb8eadcd180951d7327c1a820f9e670202e3cf3b7a1b5701b7', 'myre_u4y7Ks', 'test', '{"env": "test"}', false, 'system', '2026-12-26 17:22:06.536856+00', NULL, NULL, '2026-12-26 17:22:23.315068+00', 91);

INSERT INTO public.gitops_commits (revision, author, message, committed_at, author_email) VALUES ('a595e8f23fd5e4116cda750f5bea5c3176a084c813df75f7122a5678c23710bf', '', '', '2026-12-26 17:22:04.275788+00', '');
INSERT INTO public.gitops_commits (revision, author, message, committed_at, author_email) VALUES ('8fe25589b50c19819b52cf662300cd939e707ffe3ac0ba58c86a5a0d3b74d42c', '', '', '2026-12-26 17:22:10.325046+00', '');
INSERT INTO public.gitops_commits (revision, author, message, committed_at, author_email) VALUES ('65d8e30d8679a175b58a968852386be9ef8a4ff652b67680d9bae7e9f8c8b6cb', '', '', '2026-12-26 17:22:20.367419+00', '');

INSERT INTO public.gitops_files (path, body) VALUES ('objects.yaml', '\x61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20426c75657072696e740a6d657461646174613a207b6e616d653a20626173657d0a737065633a0a2020706172616d65746572733a0a202020202d207b6e616d653a2074696d656f75742c20747970653a206475726174696f6e2c2064656661756c743a2035737d0a202020202d207b6e616d653a206d656d6f727950657263656e742c20747970653a20696e742c2064656661756c743a2035307d0a202020202d207b6e616d653a20696e7365637572652c20747970653a20626f6f6c2c2064656661756c743a2066616c73657d0a202020202d207b6e616d653a20686f73742c20747970653a20737472696e672c2064656661756c743a20756e6b6e6f776e2c2066726f6d4174747269627574653a20686f73742e6e616d657d0a202020202d207b6e616d653a20736974652c20747970653a20737472696e672c2064656661756c743a20756e6b6e6f776e2c2066726f6d4174747269627574653a20736974652e6e616d657d0a2020636f6e6669673a0a202020207265636569766572733a0a2020202020206f746c703a207b70726f746f636f6c733a207b677270633a207b656e64706f696e743a20223132372e302e302e313a34333137227d7d7d0a2020202070726f636573736f72733a0a2020202020206d656d6f72795f6c696d697465723a0a2020202020202020636865636b5f696e74657276616c3a2031730a20202020202020206c696d69745f70657263656e746167653a20225b5b202e706172616d732e6d656d6f727950657263656e74205d5d220a20202020202020207370696b655f6c696d69745f70657263656e746167653a20225b5b20646976202e706172616d732e6d656d6f727950657263656e742034205d5d220a2020202020207265736f757263653a0a2020202020202020617474726962757465733a0a202020202020202020202d207b6b65793a206f726967696e2c2076616c75653a20225b5b202e706172616d732e686f7374205d5d20696e205b5b202e706172616d732e73697465205d5d222c20616374696f6e3a207570736572747d0a20202020202062617463683a207b74696d656f75743a20225b5b202e706172616d732e74696d656f7574205d5d227d0a202020206578706f72746572733a0a2020202020206f746c705f677270633a0a2020202020202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a2020202020202020746c733a207b696e7365637572653a20225b5b202e706172616d732e696e736563757265205d5d227d0a20202020736572766963653a0a202020202020706970656c696e65733a0a20202020202020206c6f67733a207b7265636569766572733a205b6f746c705d2c2070726f636573736f72733a205b6d656d6f72795f6c696d697465722c207265736f757263652c2062617463685d2c206578706f72746572733a205b6f746c705f677270635d7d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a2073746f7265737d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a2073746f7265737d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b74696d656f75743a2032737d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a2067617465776179737d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a2067617465776179737d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b74696d656f75743a2033732c206d656d6f727950657263656e743a2038307d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20526f6c6c6f7574506f6c6963790a6d657461646174613a207b6e616d653a2064656661756c747d0a737065633a0a20206865616c7468576169743a2031730a20206170706c7954696d656f75743a2031680a202077617665733a0a202020202d207b6e616d653a2063616e6172792c2070657263656e743a2033307d0a202020202d207b6e616d653a206d6f72652c2070657263656e743a2036307d0a202020202d207b6e616d653a20726573742c2070657263656e743a203130302c2072657175697265417070726f76616c3a20747275657d0a');

INSERT INTO public.gitops_objects (kind, name, content_hash, content, file, line, revision) VALUES ('Blueprint', 'base', '0f14d995fa926b8a49aea1e4bc4b58771338859102a34da6c0c26a246b0357f0', '{"kind": "Blueprint", "spec": {"config": {"service": {"pipelines": {"logs": {"exporters": ["otlp_grpc"], "receivers": ["otlp"], "processors": ["memory_limiter", "resource", "batch"]}}}, "exporters": {"otlp_grpc": {"tls": {"insecure": "[[ .params.insecure ]]"}, "endpoint": "gateway.example.com:4317"}}, "receivers": {"otlp": {"protocols": {"grpc": {"endpoint": "127.0.0.1:4317"}}}}, "processors": {"batch": {"timeout": "[[ .params.timeout ]]"}, "resource": {"attributes": [{"key": "origin", "value": "[[ .params.host ]] in [[ .params.site ]]", "action": "upsert"}]}, "memory_limiter": {"check_interval": "1s", "limit_percentage": "[[ .params.memoryPercent ]]", "spike_limit_percentage": "[[ div .params.memoryPercent 4 ]]"}}}, "parameters": [{"name": "timeout", "type": "duration", "default": "5s"}, {"name": "memoryPercent", "type": "int", "default": 50}, {"name": "insecure", "type": "bool", "default": false}, {"name": "host", "type": "string", "default": "unknown", "fromAttribute": "host.name"}, {"name": "site", "type": "string", "default": "unknown", "fromAttribute": "site.name"}]}, "metadata": {"name": "base"}, "apiVersion": "myriarch.dev/v1alpha1"}', 'objects.yaml', 1, 'a595e8f23fd5e4116cda750f5bea5c3176a084c813df75f7122a5678c23710bf');
INSERT INTO public.gitops_objects (kind, name, content_hash, content, file, line, revision) VALUES ('RolloutPolicy', 'default', '5d6e03729dd18b8f005cb91ff165ba1f93e315d2c67cb373d1c7b2c2b9c7e4b0', '{"kind": "RolloutPolicy", "spec": {"waves": [{"name": "canary", "percent": 30}, {"name": "more", "percent": 60}, {"name": "rest", "percent": 100, "requireApproval": true}], "healthWait": "1s", "applyTimeout": "1h"}, "metadata": {"name": "default"}, "apiVersion": "myriarch.dev/v1alpha1"}', 'objects.yaml', 47, 'a595e8f23fd5e4116cda750f5bea5c3176a084c813df75f7122a5678c23710bf');
INSERT INTO public.gitops_objects (kind, name, content_hash, content, file, line, revision) VALUES ('Fleet', 'stores', 'fb2b40755ae6388bd979e8b241006c0335192f322860d0b100cfc3892bb3fd58', '{"kind": "Fleet", "spec": {"selector": {"matchAttributes": {"site.type": "stores"}}, "blueprint": "base", "parameters": {"timeout": "2s"}}, "metadata": {"name": "stores"}, "apiVersion": "myriarch.dev/v1alpha1"}', 'objects.yaml', 31, '8fe25589b50c19819b52cf662300cd939e707ffe3ac0ba58c86a5a0d3b74d42c');
INSERT INTO public.gitops_objects (kind, name, content_hash, content, file, line, revision) VALUES ('Fleet', 'gateways', '730385c1e8d71c745470caff8353483cd37ee7f564439a1c3320e71d04e54a8f', '{"kind": "Fleet", "spec": {"selector": {"matchAttributes": {"site.type": "gateways"}}, "blueprint": "base", "parameters": {"timeout": "3s", "memoryPercent": 80}}, "metadata": {"name": "gateways"}, "apiVersion": "myriarch.dev/v1alpha1"}', 'objects.yaml', 39, '65d8e30d8679a175b58a968852386be9ef8a4ff652b67680d9bae7e9f8c8b6cb');

INSERT INTO public.gitops_status (only_row, state, applied_revision, applied_at, latest_revision, checked_at, issues, message, succeeded_at, syncing_since) VALUES (true, 'ok', '65d8e30d8679a175b58a968852386be9ef8a4ff652b67680d9bae7e9f8c8b6cb', '2026-12-26 17:22:20.403462+00', '65d8e30d8679a175b58a968852386be9ef8a4ff652b67680d9bae7e9f8c8b6cb', '2026-12-26 17:22:20.403462+00', '[]', '', '2026-12-26 17:22:20.403462+00', NULL);

INSERT INTO public.gitops_syncs (id, at, revision, result, changed_objects, errors, warnings, message) OVERRIDING SYSTEM VALUE VALUES (1, '2026-12-26 17:22:04.866021+00', 'a595e8f23fd5e4116cda750f5bea5c3176a084c813df75f7122a5678c23710bf', 'applied', '["Blueprint/base", "Fleet/gateways", "Fleet/stores", "RolloutPolicy/default"]', 0, 0, '');
INSERT INTO public.gitops_syncs (id, at, revision, result, changed_objects, errors, warnings, message) OVERRIDING SYSTEM VALUE VALUES (2, '2026-12-26 17:22:06.215559+00', 'a595e8f23fd5e4116cda750f5bea5c3176a084c813df75f7122a5678c23710bf', 'unchanged', '[]', 0, 0, '');
INSERT INTO public.gitops_syncs (id, at, revision, result, changed_objects, errors, warnings, message) OVERRIDING SYSTEM VALUE VALUES (3, '2026-12-26 17:22:10.356408+00', '8fe25589b50c19819b52cf662300cd939e707ffe3ac0ba58c86a5a0d3b74d42c', 'applied', '["Fleet/stores"]', 0, 0, '');
INSERT INTO public.gitops_syncs (id, at, revision, result, changed_objects, errors, warnings, message) OVERRIDING SYSTEM VALUE VALUES (4, '2026-12-26 17:22:20.403462+00', '65d8e30d8679a175b58a968852386be9ef8a4ff652b67680d9bae7e9f8c8b6cb', 'applied', '["Fleet/gateways"]', 0, 0, '');

INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('leader/term/7012024', '\x31', '2026-12-26 17:22:00.855978+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('artifacts/download-key', '\x3bc6a6c007b7a1e13c4f731661f0101f710c776e429104797eba7b1ec4773f18', '2026-12-26 17:22:01.621543+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('redaction/key', '\xb5b8a3b8ee687e26f5cbafb453cb9e25538fa63be1c5acdce34bbe69280e5f48', '2026-12-26 17:22:01.649751+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('rollout/planned-target/gateways', '\x', '2026-12-26 17:22:05.271219+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('rollout/planned-target/stores', '\x', '2026-12-26 17:22:05.308602+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('gitops/reconciled-revision', '\x3635643865333064383637396131373562353861393638383532333836626539656638613466663635326236373638306439626165376539663863386236636220646576', '2026-12-26 17:22:20.580003+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('evidence/signing-keys', '\x7b22736563726574223a224d43344341514177425159444b32567742434945494d422b5643396c3171746a76716c6a34735473396d35664178335a3967524977792b636f766646646d486e222c227075626c6973686564223a5b7b226b6579223a222d2d2d2d2d424547494e205055424c4943204b45592d2d2d2d2d5c6e4d436f77425159444b3256774179454147575a5a553942544447496e624a626d79495157504b467a395a62767179766a694d6c5673766e5449414d3d5c6e2d2d2d2d2d454e44205055424c4943204b45592d2d2d2d2d5c6e222c2273696e6365223a22323032362d31322d32365431373a32323a32332e3438393534353633345a227d5d7d', '2026-12-26 17:22:23.493992+00', NULL);

INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components) VALUES ('c49643628a15c8051ca8f868827454c185f702dacec5339d31c1368fcd4fcc1e', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2031730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2038300a202020207370696b655f6c696d69745f70657263656e746167653a2032300a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a202767617465776179732d3120696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'gateways', 'base', 'a595e8f23fd5e4116cda750f5bea5c3176a084c813df75f7122a5678c23710bf', '["base"]', '2026-12-26 17:22:08.55226+00', '2026-12-26 17:22:08.55226+00', 'exporter/otlp_grpc processor/batch processor/memory_limiter processor/resource receiver/otlp');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components) VALUES ('b4dd31db8474ff57944a74bc5bb5f088736eb9e0d7369e5dfc3c41fdd3215918', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2031730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2038300a202020207370696b655f6c696d69745f70657263656e746167653a2032300a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a202767617465776179732d3220696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'gateways', 'base', 'a595e8f23fd5e4116cda750f5bea5c3176a084c813df75f7122a5678c23710bf', '["base"]', '2026-12-26 17:22:09.054702+00', '2026-12-26 17:22:09.054702+00', 'exporter/otlp_grpc processor/batch processor/memory_limiter processor/resource receiver/otlp');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components) VALUES ('6d5d6308c650d4b7548f72551ee184b834499b4e76156b460a4ca3d7d1d90912', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2031730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2038300a202020207370696b655f6c696d69745f70657263656e746167653a2032300a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a202767617465776179732d3320696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'gateways', 'base', 'a595e8f23fd5e4116cda750f5bea5c3176a084c813df75f7122a5678c23710bf', '["base"]', '2026-12-26 17:22:09.235166+00', '2026-12-26 17:22:09.235166+00', 'exporter/otlp_grpc processor/batch processor/memory_limiter processor/resource receiver/otlp');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components) VALUES ('cd81555694c1a1a1b98dea3f93266a58f9198b5863e2b4a11b2c8ac5d00c1862', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2031730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2035300a202020207370696b655f6c696d69745f70657263656e746167653a2031320a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a202773746f7265732d3120696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'stores', 'base', 'a595e8f23fd5e4116cda750f5bea5c3176a084c813df75f7122a5678c23710bf', '["base"]', '2026-12-26 17:22:09.34894+00', '2026-12-26 17:22:09.34894+00', 'exporter/otlp_grpc processor/batch processor/memory_limiter processor/resource receiver/otlp');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components) VALUES ('202bffe6dd507cecd670fe80b66d3cb4fb15005c7a2d4d0d895bd0b028c99da9', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2031730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2035300a202020207370696b655f6c696d69745f70657263656e746167653a2031320a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a202773746f7265732d3220696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'stores', 'base', 'a595e8f23fd5e4116cda750f5bea5c3176a084c813df75f7122a5678c23710bf', '["base"]', '2026-12-26 17:22:09.451946+00', '2026-12-26 17:22:09.451946+00', 'exporter/otlp_grpc processor/batch processor/memory_limiter processor/resource receiver/otlp');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components) VALUES ('239a6385f466c2e9d559b6b7377ae00f886373f30a0cd178edd2a0d7ae6af2c0', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2031730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2035300a202020207370696b655f6c696d69745f70657263656e746167653a2031320a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a202773746f7265732d3320696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'stores', 'base', 'a595e8f23fd5e4116cda750f5bea5c3176a084c813df75f7122a5678c23710bf', '["base"]', '2026-12-26 17:22:09.546113+00', '2026-12-26 17:22:09.546113+00', 'exporter/otlp_grpc processor/batch processor/memory_limiter processor/resource receiver/otlp');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components) VALUES ('bb00482f4453d6801059dde62def9064966f9819940c79b3325fbf7a6a0420c9', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2032730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2035300a202020207370696b655f6c696d69745f70657263656e746167653a2031320a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a202773746f7265732d3120696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'stores', 'base', '8fe25589b50c19819b52cf662300cd939e707ffe3ac0ba58c86a5a0d3b74d42c', '["base"]', '2026-12-26 17:22:10.413911+00', '2026-12-26 17:22:10.413911+00', 'exporter/otlp_grpc processor/batch processor/memory_limiter processor/resource receiver/otlp');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components) VALUES ('09eb3d6940dff5f52f79951def0c24559ed0cf957b4ccbd2c81072f9a46aaa2a', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2032730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2035300a202020207370696b655f6c696d69745f70657263656e746167653a2031320a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a202773746f7265732d3220696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'stores', 'base', '8fe25589b50c19819b52cf662300cd939e707ffe3ac0ba58c86a5a0d3b74d42c', '["base"]', '2026-12-26 17:22:10.413911+00', '2026-12-26 17:22:10.413911+00', 'exporter/otlp_grpc processor/batch processor/memory_limiter processor/resource receiver/otlp');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components) VALUES ('05e5857947c939ec6964669d0f7c365314d738bfef1f4b308593c6a1c7a214ba', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2032730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2035300a202020207370696b655f6c696d69745f70657263656e746167653a2031320a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a202773746f7265732d3320696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'stores', 'base', '8fe25589b50c19819b52cf662300cd939e707ffe3ac0ba58c86a5a0d3b74d42c', '["base"]', '2026-12-26 17:22:10.413911+00', '2026-12-26 17:22:10.413911+00', 'exporter/otlp_grpc processor/batch processor/memory_limiter processor/resource receiver/otlp');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components) VALUES ('4630616b21fcdb7fb13d4f8c73c6eb8f62cc6f3d0854449da154634815a9c097', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2033730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2038300a202020207370696b655f6c696d69745f70657263656e746167653a2032300a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a202767617465776179732d3220696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'gateways', 'base', '65d8e30d8679a175b58a968852386be9ef8a4ff652b67680d9bae7e9f8c8b6cb', '["base"]', '2026-12-26 17:22:20.460075+00', '2026-12-26 17:22:20.460075+00', 'exporter/otlp_grpc processor/batch processor/memory_limiter processor/resource receiver/otlp');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components) VALUES ('6896ca3ba915ef7c9321ca01c5e361b1dcf990580a55b6f182a0b7fe3e51e159', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2033730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2038300a202020207370696b655f6c696d69745f70657263656e746167653a2032300a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a202767617465776179732d3320696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'gateways', 'base', '65d8e30d8679a175b58a968852386be9ef8a4ff652b67680d9bae7e9f8c8b6cb', '["base"]', '2026-12-26 17:22:20.460075+00', '2026-12-26 17:22:20.460075+00', 'exporter/otlp_grpc processor/batch processor/memory_limiter processor/resource receiver/otlp');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at, components) VALUES ('f0256bef30fe41f140b495661a0b64e056c2e373dab9e498bbf98899f9adfac4', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2033730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2038300a202020207370696b655f6c696d69745f70657263656e746167653a2032300a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a202767617465776179732d3120696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'gateways', 'base', '65d8e30d8679a175b58a968852386be9ef8a4ff652b67680d9bae7e9f8c8b6cb', '["base"]', '2026-12-26 17:22:20.460075+00', '2026-12-26 17:22:20.460075+00', 'exporter/otlp_grpc processor/batch processor/memory_limiter processor/resource receiver/otlp');

INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('05e5857947c939ec6964669d0f7c365314d738bfef1f4b308593c6a1c7a214ba', '01a2b35f-cfef-72c5-b4ca-16415dede7ad');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('09eb3d6940dff5f52f79951def0c24559ed0cf957b4ccbd2c81072f9a46aaa2a', '01a2b35f-cfef-72c5-b4ca-16415dede7ad');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('202bffe6dd507cecd670fe80b66d3cb4fb15005c7a2d4d0d895bd0b028c99da9', '01a2b35f-cfef-72c5-b4ca-16415dede7ad');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('239a6385f466c2e9d559b6b7377ae00f886373f30a0cd178edd2a0d7ae6af2c0', '01a2b35f-cfef-72c5-b4ca-16415dede7ad');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('bb00482f4453d6801059dde62def9064966f9819940c79b3325fbf7a6a0420c9', '01a2b35f-cfef-72c5-b4ca-16415dede7ad');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('cd81555694c1a1a1b98dea3f93266a58f9198b5863e2b4a11b2c8ac5d00c1862', '01a2b35f-cfef-72c5-b4ca-16415dede7ad');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('4630616b21fcdb7fb13d4f8c73c6eb8f62cc6f3d0854449da154634815a9c097', '01a2b35f-f756-72eb-bfaa-c5f4462cd943');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('6896ca3ba915ef7c9321ca01c5e361b1dcf990580a55b6f182a0b7fe3e51e159', '01a2b35f-f756-72eb-bfaa-c5f4462cd943');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('6d5d6308c650d4b7548f72551ee184b834499b4e76156b460a4ca3d7d1d90912', '01a2b35f-f756-72eb-bfaa-c5f4462cd943');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('b4dd31db8474ff57944a74bc5bb5f088736eb9e0d7369e5dfc3c41fdd3215918', '01a2b35f-f756-72eb-bfaa-c5f4462cd943');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('c49643628a15c8051ca8f868827454c185f702dacec5339d31c1368fcd4fcc1e', '01a2b35f-f756-72eb-bfaa-c5f4462cd943');
INSERT INTO public.rollout_configs (hash, rollout_id) VALUES ('f0256bef30fe41f140b495661a0b64e056c2e373dab9e498bbf98899f9adfac4', '01a2b35f-f756-72eb-bfaa-c5f4462cd943');

INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2b35f-cfef-72c5-b4ca-16415dede7ad', 0, 'pending', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2b35f-cfef-72c5-b4ca-16415dede7ad', 0, 'in_progress', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2b35f-cfef-72c5-b4ca-16415dede7ad', 0, 'succeeded', 1, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2b35f-cfef-72c5-b4ca-16415dede7ad', 0, 'verifying', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2b35f-cfef-72c5-b4ca-16415dede7ad', 1, 'pending', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2b35f-cfef-72c5-b4ca-16415dede7ad', 1, 'in_progress', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2b35f-cfef-72c5-b4ca-16415dede7ad', 1, 'succeeded', 1, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2b35f-cfef-72c5-b4ca-16415dede7ad', 1, 'verifying', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2b35f-cfef-72c5-b4ca-16415dede7ad', 2, 'pending', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2b35f-cfef-72c5-b4ca-16415dede7ad', 2, 'in_progress', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2b35f-cfef-72c5-b4ca-16415dede7ad', 2, 'succeeded', 1, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2b35f-cfef-72c5-b4ca-16415dede7ad', 2, 'verifying', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2b35f-f756-72eb-bfaa-c5f4462cd943', 2, 'pending', 1, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2b35f-f756-72eb-bfaa-c5f4462cd943', 0, 'pending', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2b35f-f756-72eb-bfaa-c5f4462cd943', 0, 'in_progress', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2b35f-f756-72eb-bfaa-c5f4462cd943', 0, 'succeeded', 1, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2b35f-f756-72eb-bfaa-c5f4462cd943', 0, 'verifying', 0, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2b35f-f756-72eb-bfaa-c5f4462cd943', 1, 'in_progress', 1, 0);
INSERT INTO public.rollout_counts (rollout_id, wave, status, targets, unhealthy_before) VALUES ('01a2b35f-f756-72eb-bfaa-c5f4462cd943', 1, 'pending', 0, 0);

INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (1, '01a2b35f-cfef-72c5-b4ca-16415dede7ad', '2026-12-26 17:22:10.564611+00', 'created', 'info', NULL, NULL, 'gitops', 'created for 3 agents', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (2, '01a2b35f-cfef-72c5-b4ca-16415dede7ad', '2026-12-26 17:22:10.705951+00', 'started', 'info', NULL, NULL, 'system', 'rollout started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (3, '01a2b35f-cfef-72c5-b4ca-16415dede7ad', '2026-12-26 17:22:10.705951+00', 'wave_started', 'info', 0, NULL, 'system', 'wave canary started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (4, '01a2b35f-cfef-72c5-b4ca-16415dede7ad', '2026-12-26 17:22:12.925379+00', 'wave_completed', 'info', 0, NULL, 'system', 'wave canary finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (5, '01a2b35f-cfef-72c5-b4ca-16415dede7ad', '2026-12-26 17:22:12.925379+00', 'wave_started', 'info', 1, NULL, 'system', 'wave more started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (6, '01a2b35f-cfef-72c5-b4ca-16415dede7ad', '2026-12-26 17:22:14.955546+00', 'wave_completed', 'info', 1, NULL, 'system', 'wave more finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (7, '01a2b35f-cfef-72c5-b4ca-16415dede7ad', '2026-12-26 17:22:14.955546+00', 'waiting_approval', 'info', NULL, NULL, 'system', 'wave rest needs approval', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (8, '01a2b35f-cfef-72c5-b4ca-16415dede7ad', '2026-12-26 17:22:16.041703+00', 'approved', 'info', NULL, NULL, 'token:01a2b35f-ab05-749f-aa57-caeb0caa83c3', 'wave rest was approved', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (9, '01a2b35f-cfef-72c5-b4ca-16415dede7ad', '2026-12-26 17:22:19.256665+00', 'wave_completed', 'info', 2, NULL, 'system', 'wave rest finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (10, '01a2b35f-cfef-72c5-b4ca-16415dede7ad', '2026-12-26 17:22:19.256665+00', 'completed', 'info', NULL, NULL, 'system', 'all waves finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (11, '01a2b35f-f756-72eb-bfaa-c5f4462cd943', '2026-12-26 17:22:20.63097+00', 'created', 'info', NULL, NULL, 'gitops', 'created for 3 agents', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (12, '01a2b35f-f756-72eb-bfaa-c5f4462cd943', '2026-12-26 17:22:20.776078+00', 'started', 'info', NULL, NULL, 'system', 'rollout started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (13, '01a2b35f-f756-72eb-bfaa-c5f4462cd943', '2026-12-26 17:22:20.776078+00', 'wave_started', 'info', 0, NULL, 'system', 'wave canary started', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (14, '01a2b35f-f756-72eb-bfaa-c5f4462cd943', '2026-12-26 17:22:22.853012+00', 'wave_completed', 'info', 0, NULL, 'system', 'wave canary finished', '{}');
INSERT INTO public.rollout_events (id, rollout_id, at, type, severity, wave, agent_id, actor, text, details) OVERRIDING SYSTEM VALUE VALUES (15, '01a2b35f-f756-72eb-bfaa-c5f4462cd943', '2026-12-26 17:22:22.853012+00', 'wave_started', 'info', 1, NULL, 'system', 'wave more started', '{}');

INSERT INTO public.rollout_news (rollout_id, agent_id, changed_in) VALUES ('01a2b35f-f756-72eb-bfaa-c5f4462cd943', '01a2b35f-c32c-7192-adb5-da7ad265a534', '991');
INSERT INTO public.rollout_news (rollout_id, agent_id, changed_in) VALUES ('01a2b35f-f756-72eb-bfaa-c5f4462cd943', '01a2b35f-c32c-71a1-95ef-c32d9a0da9e2', '1011');
INSERT INTO public.rollout_news (rollout_id, agent_id, changed_in) VALUES ('01a2b35f-f756-72eb-bfaa-c5f4462cd943', '01a2b35f-c32c-798b-9dba-e14444ec1e73', '1011');

INSERT INTO public.rollout_targets (rollout_id, agent_id, wave, host_name, from_ref, to_ref, status, reason, message, attempt, executor_ref, progress, observations, created_at, started_at, verified_at, finished_at, updated_at, errors_before) VALUES ('01a2b35f-cfef-72c5-b4ca-16415dede7ad', '01a2b35f-c32c-7ffb-939c-e2f8071b079e', 0, 'stores-3', '239a6385f466c2e9d559b6b7377ae00f886373f30a0cd178edd2a0d7ae6af2c0', '05e5857947c939ec6964669d0f7c365314d738bfef1f4b308593c6a1c7a214ba', 'succeeded', '', '', 1, NULL, '{"phase": "succeeded", "steps": [{"name": "offered", "status": "done", "startedAt": "2026-12-26T17:22:10.705951Z"}, {"name": "applying", "status": "done"}, {"name": "health_wait", "status": "done", "startedAt": "2026-12-26T17:22:11.201914Z", "finishedAt": "2026-12-26T17:22:12.925379Z"}], "source": "agent", "attempt": 1, "updatedAt": "2026-12-26T17:22:12.925379Z"}', '{"wasHealthy": true}', '2026-12-26 17:22:10.543827+00', '2026-12-26 17:22:10.705951+00', '2026-12-26 17:22:11.201914+00', '2026-12-26 17:22:12.925379+00', '2026-12-26 17:22:12.926918+00', NULL);
INSERT INTO public.rollout_targets (rollout_id, agent_id, wave, host_name, from_ref, to_ref, status, reason, message, attempt, executor_ref, progress, observations, created_at, started_at, verified_at, finished_at, updated_at, errors_before) VALUES ('01a2b35f-f756-72eb-bfaa-c5f4462cd943', '01a2b35f-c32c-7192-adb5-da7ad265a534', 0, 'gateways-2', 'b4dd31db8474ff57944a74bc5bb5f088736eb9e0d7369e5dfc3c41fdd3215918', '4630616b21fcdb7fb13d4f8c73c6eb8f62cc6f3d0854449da154634815a9c097', 'succeeded', '', '', 1, NULL, '{"phase": "succeeded", "steps": [{"name": "offered", "status": "done", "startedAt": "2026-12-26T17:22:20.776078Z"}, {"name": "applying", "status": "done"}, {"name": "health_wait", "status": "done", "startedAt": "2026-12-26T17:22:21.259790Z", "finishedAt": "2026-12-26T17:22:22.853012Z"}], "source": "agent", "attempt": 1, "updatedAt": "2026-12-26T17:22:22.853012Z"}', '{"wasHealthy": true}', '2026-12-26 17:22:20.630226+00', '2026-12-26 17:22:20.776078+00', '2026-12-26 17:22:21.25979+00', '2026-12-26 17:22:22.853012+00', '2026-12-26 17:22:22.856102+00', NULL);
INSERT INTO public.rollout_targets (rollout_id, agent_id, wave, host_name, from_ref, to_ref, status, reason, message, attempt, executor_ref, progress, observations, created_at, started_at, verified_at, finished_at, updated_at, errors_before) VALUES ('01a2b35f-f756-72eb-bfaa-c5f4462cd943', '01a2b35f-c32c-798b-9dba-e14444ec1e73', 1, 'gateways-1', 'c49643628a15c8051ca8f868827454c185f702dacec5339d31c1368fcd4fcc1e', 'f0256bef30fe41f140b495661a0b64e056c2e373dab9e498bbf98899f9adfac4', 'in_progress', '', '', 1, NULL, '{"phase": "offered", "steps": [{"name": "offered", "status": "running", "startedAt": "2026-12-26T17:22:22.921657Z"}, {"name": "applying", "status": "pending"}, {"name": "health_wait", "status": "pending"}], "source": "agent", "attempt": 1, "updatedAt": "2026-12-26T17:22:22.921657Z"}', '{}', '2026-12-26 17:22:20.630226+00', '2026-12-26 17:22:22.921657+00', NULL, NULL, '2026-12-26 17:22:22.922925+00', NULL);
INSERT INTO public.rollout_targets (rollout_id, agent_id, wave, host_name, from_ref, to_ref, status, reason, message, attempt, executor_ref, progress, observations, created_at, started_at, verified_at, finished_at, updated_at, errors_before) VALUES ('01a2b35f-cfef-72c5-b4ca-16415dede7ad', '01a2b35f-c32b-76a7-9cff-eed0aec97a62', 1, 'stores-2', '202bffe6dd507cecd670fe80b66d3cb4fb15005c7a2d4d0d895bd0b028c99da9', '09eb3d6940dff5f52f79951def0c24559ed0cf957b4ccbd2c81072f9a46aaa2a', 'succeeded', '', '', 1, NULL, '{"phase": "succeeded", "steps": [{"name": "offered", "status": "done", "startedAt": "2026-12-26T17:22:12.994299Z"}, {"name": "applying", "status": "done"}, {"name": "health_wait", "status": "done", "startedAt": "2026-12-26T17:22:13.188373Z", "finishedAt": "2026-12-26T17:22:14.955546Z"}], "source": "agent", "attempt": 1, "updatedAt": "2026-12-26T17:22:14.955546Z"}', '{"wasHealthy": true}', '2026-12-26 17:22:10.543827+00', '2026-12-26 17:22:12.994299+00', '2026-12-26 17:22:13.188373+00', '2026-12-26 17:22:14.955546+00', '2026-12-26 17:22:14.959714+00', NULL);
INSERT INTO public.rollout_targets (rollout_id, agent_id, wave, host_name, from_ref, to_ref, status, reason, message, attempt, executor_ref, progress, observations, created_at, started_at, verified_at, finished_at, updated_at, errors_before) VALUES ('01a2b35f-cfef-72c5-b4ca-16415dede7ad', '01a2b35f-c2b2-7dbe-a229-2cae7ce087b0', 2, 'stores-1', 'cd81555694c1a1a1b98dea3f93266a58f9198b5863e2b4a11b2c8ac5d00c1862', 'bb00482f4453d6801059dde62def9064966f9819940c79b3325fbf7a6a0420c9', 'succeeded', '', '', 1, NULL, '{"phase": "succeeded", "steps": [{"name": "offered", "status": "done", "startedAt": "2026-12-26T17:22:17.163706Z"}, {"name": "applying", "status": "done"}, {"name": "health_wait", "status": "done", "startedAt": "2026-12-26T17:22:17.745508Z", "finishedAt": "2026-12-26T17:22:19.256665Z"}], "source": "agent", "attempt": 1, "updatedAt": "2026-12-26T17:22:19.256665Z"}', '{"wasHealthy": true}', '2026-12-26 17:22:10.543827+00', '2026-12-26 17:22:17.163706+00', '2026-12-26 17:22:17.745508+00', '2026-12-26 17:22:19.256665+00', '2026-12-26 17:22:19.257382+00', NULL);
INSERT INTO public.rollout_targets (rollout_id, agent_id, wave, host_name, from_ref, to_ref, status, reason, message, attempt, executor_ref, progress, observations, created_at, started_at, verified_at, finished_at, updated_at, errors_before) VALUES ('01a2b35f-f756-72eb-bfaa-c5f4462cd943', '01a2b35f-c32c-71a1-95ef-c32d9a0da9e2', 2, 'gateways-3', '6d5d6308c650d4b7548f72551ee184b834499b4e76156b460a4ca3d7d1d90912', '6896ca3ba915ef7c9321ca01c5e361b1dcf990580a55b6f182a0b7fe3e51e159', 'pending', '', '', 0, NULL, '{}', '{}', '2026-12-26 17:22:20.630226+00', NULL, NULL, NULL, '2026-12-26 17:22:20.630226+00', NULL);

INSERT INTO public.rollout_waves (rollout_id, wave, name, require_approval, status, approved_by, approved_at, acknowledged_failures, started_at, finished_at, checks, check_hosts) VALUES ('01a2b35f-cfef-72c5-b4ca-16415dede7ad', 0, 'canary', false, 'completed', NULL, NULL, 0, '2026-12-26 17:22:10.740306+00', '2026-12-26 17:22:12.926918+00', '{}', NULL);
INSERT INTO public.rollout_waves (rollout_id, wave, name, require_approval, status, approved_by, approved_at, acknowledged_failures, started_at, finished_at, checks, check_hosts) VALUES ('01a2b35f-cfef-72c5-b4ca-16415dede7ad', 1, 'more', false, 'completed', NULL, NULL, 0, '2026-12-26 17:22:12.926918+00', '2026-12-26 17:22:14.959714+00', '{}', NULL);
INSERT INTO public.rollout_waves (rollout_id, wave, name, require_approval, status, approved_by, approved_at, acknowledged_failures, started_at, finished_at, checks, check_hosts) VALUES ('01a2b35f-cfef-72c5-b4ca-16415dede7ad', 2, 'rest', true, 'completed', 'token:01a2b35f-ab05-749f-aa57-caeb0caa83c3', '2026-12-26 17:22:16.041703+00', 0, '2026-12-26 17:22:16.041703+00', '2026-12-26 17:22:19.257382+00', '{}', NULL);
INSERT INTO public.rollout_waves (rollout_id, wave, name, require_approval, status, approved_by, approved_at, acknowledged_failures, started_at, finished_at, checks, check_hosts) VALUES ('01a2b35f-f756-72eb-bfaa-c5f4462cd943', 2, 'rest', true, 'pending', NULL, NULL, 0, NULL, NULL, '{}', NULL);
INSERT INTO public.rollout_waves (rollout_id, wave, name, require_approval, status, approved_by, approved_at, acknowledged_failures, started_at, finished_at, checks, check_hosts) VALUES ('01a2b35f-f756-72eb-bfaa-c5f4462cd943', 0, 'canary', false, 'completed', NULL, NULL, 0, '2026-12-26 17:22:20.776832+00', '2026-12-26 17:22:22.856102+00', '{}', NULL);
INSERT INTO public.rollout_waves (rollout_id, wave, name, require_approval, status, approved_by, approved_at, acknowledged_failures, started_at, finished_at, checks, check_hosts) VALUES ('01a2b35f-f756-72eb-bfaa-c5f4462cd943', 1, 'more', false, 'running', NULL, NULL, 0, '2026-12-26 17:22:22.856102+00', NULL, '{}', NULL);

INSERT INTO public.rollouts (id, kind, fleet, from_ref, to_ref, origin, created_by, request_reason, policy, annotations, status, status_reason, current_wave, wake_at, created_at, started_at, finished_at, updated_at) VALUES ('01a2b35f-cfef-72c5-b4ca-16415dede7ad', 'config', 'stores', '', '8fe25589b50c19819b52cf662300cd939e707ffe3ac0ba58c86a5a0d3b74d42c', 'gitops', 'gitops', '', '{"name": "default", "path": "objects.yaml", "waves": [{"name": "canary", "percent": 30, "requireApproval": false}, {"name": "more", "percent": 60, "requireApproval": false}, {"name": "rest", "percent": 100, "requireApproval": true}], "commit": "8fe25589b50c19819b52cf662300cd939e707ffe3ac0ba58c86a5a0d3b74d42c", "freezes": [], "onFailure": "pause", "healthWait": "1s", "applyTimeout": "1h0m0s", "maxConcurrent": 0, "defaultTimezone": "UTC", "failureThreshold": {"maxFailed": 1, "maxFailedPercent": 0}, "timezoneAttribute": "site.timezone", "maintenanceWindows": [], "offlineGracePeriod": "15m0s", "requireRunningProof": true}', '{}', 'completed', '', 2, NULL, '2026-12-26 17:22:10.543827+00', '2026-12-26 17:22:10.740306+00', '2026-12-26 17:22:19.257382+00', '2026-12-26 17:22:19.257383+00');
INSERT INTO public.rollouts (id, kind, fleet, from_ref, to_ref, origin, created_by, request_reason, policy, annotations, status, status_reason, current_wave, wake_at, created_at, started_at, finished_at, updated_at) VALUES ('01a2b35f-f756-72eb-bfaa-c5f4462cd943', 'config', 'gateways', '', '65d8e30d8679a175b58a968852386be9ef8a4ff652b67680d9bae7e9f8c8b6cb', 'gitops', 'gitops', '', '{"name": "default", "path": "objects.yaml", "waves": [{"name": "canary", "percent": 30, "requireApproval": false}, {"name": "more", "percent": 60, "requireApproval": false}, {"name": "rest", "percent": 100, "requireApproval": true}], "commit": "65d8e30d8679a175b58a968852386be9ef8a4ff652b67680d9bae7e9f8c8b6cb", "freezes": [], "onFailure": "pause", "healthWait": "1s", "applyTimeout": "1h0m0s", "maxConcurrent": 0, "defaultTimezone": "UTC", "failureThreshold": {"maxFailed": 1, "maxFailedPercent": 0}, "timezoneAttribute": "site.timezone", "maintenanceWindows": [], "offlineGracePeriod": "15m0s", "requireRunningProof": true}', '{}', 'running', '', 1, '2026-12-26 18:22:22.921657+00', '2026-12-26 17:22:20.630226+00', '2026-12-26 17:22:20.776832+00', NULL, '2026-12-26 17:22:22.922926+00');

INSERT INTO public.schema_compat (only_row, min_binary_schema) VALUES (true, 1);

INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (1, '9e5eab4deec9b7c238d5a92de224936da318bef26666b0b5b9757d75e67ef397', '2026-12-26 17:21:59.205783+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (2, '3d5f8e3d37e69ce0bbe5c41fc83d22aef356cf1e20add5a7e19581316439cd80', '2026-12-26 17:21:59.226424+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (3, 'c47beaf682725c628780e35af33d3487c942c2b5c1c990c5ec50d519f0386281', '2026-12-26 17:21:59.32582+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (4, '82a3a11565d78349e86dda4df8e484ac48e588bc53975ea35fccd3e91347508b', '2026-12-26 17:21:59.345677+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (5, '20349ff2e8ed94b3c0e6413abe902971c3f096b99ab59abf854a8ddea811be43', '2026-12-26 17:21:59.374923+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (6, '980f6a5c0b4c88fe6817afb054364f4c502e9efbf7fe3eb0975dc3f50d62c885', '2026-12-26 17:21:59.392262+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (7, '0161eda3f6239824c5b1a3f47432e57629857dcbfd2cc67858c84815ca50a3c7', '2026-12-26 17:21:59.403877+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (8, 'e44ccfba53106a43d051fe562905b5195e77528f61f82292f927cda8be4a0e34', '2026-12-26 17:21:59.412038+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (9, '6b7e7712a7bfe08397c9b30114cd556ee03f0370748decf381d6e377515bead6', '2026-12-26 17:21:59.420263+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (10, 'fdc431e52a5d7ae98e93db43ca7b8d71e2900706459c229d5ebbff6dde976bd7', '2026-12-26 17:21:59.430024+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (11, '32b520234df9ce60fe31a55d6196dae4c6cdfa629cec7d0f8bded9018e1301a0', '2026-12-26 17:21:59.448462+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (12, '59e1a691117112d9a11a9b38a594d68ff01ea5e626394001da4f126c469c27ee', '2026-12-26 17:21:59.474241+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (13, '91f37faa8e37cd2ee33fa6d83c1ad519cbf54ba6d2b52ae52c3317ba6aefb549', '2026-12-26 17:21:59.493545+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (14, '2f2c95afb5ceeab22137e8e92c6b3f8ce86f6b9b9788131a85fda9a1846bc7f7', '2026-12-26 17:21:59.519905+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (15, '04899ecd4f965fef243dfa3a15451774bc5a929bac901516b8ad25eeeccc46f6', '2026-12-26 17:21:59.544906+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (16, '78aecd213f6637b6763fa85cff4e273acabe0f26fce88922db9979614285053f', '2026-12-26 17:21:59.589704+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (17, 'e6c86fac25f34f35bf86e02e0ea3d484ec1f7e2f5ef36620b36b3d079a8e0581', '2026-12-26 17:21:59.608274+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (18, '744f0a21375093d78a45b5438a647053b701f855661bddf4517e138fb8e22fd1', '2026-12-26 17:21:59.627499+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (19, '18afcc4eb7428c20b400c98f1832f0b8a66cb805bc598b9ed0ff481e0eeb2377', '2026-12-26 17:21:59.645313+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (20, 'f5439a0a5dd1c6ea646514ee5d0a918030b3d9dfc3da83202216fb07317ff98f', '2026-12-26 17:21:59.673002+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (21, '5e0b39e68b7155d474d1b6e8a2b17033c31a7a195af3bfed64f907dd946aee28', '2026-12-26 17:21:59.683623+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (22, 'c93b548589de33a64f59c9c6dd7008671af8ec7fa657e241e97c73f79d0673ce', '2026-12-26 17:21:59.700999+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (23, '23887a6ea47ed6ee420583fc15ceaf6db08638087fe52a866cfdc95192318ab4', '2026-12-26 17:21:59.718984+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (24, '8b19b4057de7a134c8c1bd45ea77d599973d1e3aceca8f292fe50a5fcb13fbba', '2026-12-26 17:21:59.725967+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (25, 'cd47f42fe8063c74cae018a1070a8d58427f4e4a05ee8a27f0c04492a7415a2b', '2026-12-26 17:21:59.741679+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (26, '5ff01e659258e39d9404b673fa29c6662ef1dcd8ded6dacef7d6dcb83c293dcc', '2026-12-26 17:21:59.755817+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (27, '08a6903f6c40a754098008722c0d4fbf62eeff36a853efb8194d4d869524aa0c', '2026-12-26 17:21:59.776759+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (28, 'aebae61a06c90b05fa22d87ade6003864a030fd22f918a90d410546744370637', '2026-12-26 17:21:59.786107+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (29, '6b2f214f0c36dcef123853d2148c7e5a4a7c4efc9e04d63a47efdd03c5f1a889', '2026-12-26 17:21:59.803082+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (30, '6ed45e04b2a7cc5692d1dea55c1dc41fe856986124e56816dd56285b0da71fe1', '2026-12-26 17:21:59.816067+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (31, '404da1dbdc0a89d4f69ef8f9744239ceea51a7f73a5e70722acc17ac0ea3a9f6', '2026-12-26 17:21:59.823883+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (32, '3451d115fb827b9034411e292c430a82fca627bcb24b0a06acc2cb13250ac9b1', '2026-12-26 17:21:59.869557+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (33, 'e6996500bd8a15f15aeb5615aeb427483383880207121a9501c52fdd142fc4eb', '2026-12-26 17:21:59.918516+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (34, 'e377fa3a892ad2b4f17e027bff6c0986c39d3e755a54c5879dccdd0d41b37b77', '2026-12-26 17:21:59.938197+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (35, 'a71301af94f4f667522ea39f3cf9636cd1f2c8ec451bfc25f2eafcc22621481a', '2026-12-26 17:21:59.960018+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (36, 'd9a92ed8d3537954ea6fc6a1b51c25dc285c05b33afd375f9ba195fcf60d0067', '2026-12-26 17:21:59.971162+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (37, 'cac8953042e1c86b715145292d11c70d36ee54da7e8cb771cf367ffe72d3bcc7', '2026-12-26 17:21:59.983407+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (38, '64fa636cfdd84f64aeff5402753b223448833d5783c38e700fa51ed53506355d', '2026-12-26 17:22:00.03733+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (39, 'd051933b7caf7c0535ca280b5fcc9f6608880b874a03b513a12b74f1bf3769bb', '2026-12-26 17:22:00.058225+00');

INSERT INTO public.troubled_collectors (agent_id, state, cause, fleet, host_name) VALUES ('01a2b35f-c32c-7192-adb5-da7ad265a534', 'offline', '', 'gateways', 'gateways-2');
INSERT INTO public.troubled_collectors (agent_id, state, cause, fleet, host_name) VALUES ('01a2b35f-c2b2-7dbe-a229-2cae7ce087b0', 'offline', '', 'stores', 'stores-1');
INSERT INTO public.troubled_collectors (agent_id, state, cause, fleet, host_name) VALUES ('01a2b35f-c32c-71a1-95ef-c32d9a0da9e2', 'offline', '', 'gateways', 'gateways-3');
INSERT INTO public.troubled_collectors (agent_id, state, cause, fleet, host_name) VALUES ('01a2b35f-c32c-7ffb-939c-e2f8071b079e', 'offline', '', 'stores', 'stores-3');
INSERT INTO public.troubled_collectors (agent_id, state, cause, fleet, host_name) VALUES ('01a2b35f-c32b-76a7-9cff-eed0aec97a62', 'offline', '', 'stores', 'stores-2');
INSERT INTO public.troubled_collectors (agent_id, state, cause, fleet, host_name) VALUES ('01a2b35f-c32c-798b-9dba-e14444ec1e73', 'offline', '', 'gateways', 'gateways-1');

SELECT pg_catalog.setval('public.agent_events_id_seq', 33, true);

SELECT pg_catalog.setval('public.audit_events_id_seq', 10, true);

SELECT pg_catalog.setval('public.gitops_syncs_id_seq', 4, true);

SELECT pg_catalog.setval('public.rollout_events_id_seq', 15, true);

ALTER TABLE ONLY public.agent_components
    ADD CONSTRAINT agent_components_pkey PRIMARY KEY (agent_id);

ALTER TABLE ONLY public.agent_events
    ADD CONSTRAINT agent_events_pkey PRIMARY KEY (id);

ALTER TABLE ONLY public.agent_listing
    ADD CONSTRAINT agent_listing_pkey PRIMARY KEY (agent_id);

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

CREATE INDEX gitops_syncs_at ON public.gitops_syncs USING btree (at);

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

CREATE TRIGGER agent_listing_follow AFTER UPDATE ON public.agent_listing REFERENCING OLD TABLE AS was NEW TABLE AS becomes FOR EACH STATEMENT EXECUTE FUNCTION public.agent_listing_follow();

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

ALTER TABLE ONLY public.agent_events
    ADD CONSTRAINT agent_events_agent_id_fkey FOREIGN KEY (agent_id) REFERENCES public.agents(id) ON DELETE CASCADE;

ALTER TABLE ONLY public.agent_listing
    ADD CONSTRAINT agent_listing_agent_id_fkey FOREIGN KEY (agent_id) REFERENCES public.agents(id) ON DELETE CASCADE;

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

ALTER TABLE ONLY public.rollout_targets
    ADD CONSTRAINT rollout_targets_rollout_id_fkey FOREIGN KEY (rollout_id) REFERENCES public.rollouts(id) ON DELETE CASCADE;

ALTER TABLE ONLY public.rollout_waves
    ADD CONSTRAINT rollout_waves_rollout_id_fkey FOREIGN KEY (rollout_id) REFERENCES public.rollouts(id) ON DELETE CASCADE;

ALTER TABLE ONLY public.sessions
    ADD CONSTRAINT sessions_user_id_fkey FOREIGN KEY (user_id) REFERENCES public.users(id) ON DELETE CASCADE;

