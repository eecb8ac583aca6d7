-- Test data: every key and token in it is a test key.





CREATE FUNCTION public.agent_attribute_hash(name text, value text) RETURNS bigint
    LANGUAGE sql IMMUTABLE PARALLEL SAFE
    AS $$
  SELECT hashtextextended(length(name) || ':' || name || value, 0)
$$;

CREATE FUNCTION public.agent_attribute_hashes(identifying jsonb, non_identifying jsonb) RETURNS bigint[]
    LANGUAGE sql IMMUTABLE PARALLEL SAFE
    AS $$
  SELECT COALESCE(array_agg(DISTINCT hashtextextended(length(key) || ':' || key || value, 0)), '{}')
  FROM (SELECT key, value FROM jsonb_each_text(identifying)
    UNION ALL SELECT key, value FROM jsonb_each_text(non_identifying)) AS attribute
  WHERE value IS NOT NULL
$$;

CREATE FUNCTION public.agent_config_proof(proof text, offer text, report text, desired text, effective text) RETURNS text
    LANGUAGE sql IMMUTABLE PARALLEL SAFE
    AS $$
  SELECT CASE WHEN offer = desired AND report = effective THEN proof ELSE 'unknown' END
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

CREATE FUNCTION public.agent_listing_proof() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO '$user', 'public'
    AS $$
BEGIN
  UPDATE agent_listing SET
    config_proof = agent_config_proof(NEW.config_proof, NEW.config_proof_offer,
      NEW.config_proof_report, NEW.desired_config_hash, NEW.effective_config_hash)
  WHERE agent_id = NEW.id;
  RETURN NULL;
END
$$;

CREATE FUNCTION public.agent_listing_state() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO '$user', 'public'
    AS $$
BEGIN
  UPDATE agent_listing SET
    status = CASE WHEN NEW.online THEN 'online' ELSE 'offline' END,
    health = CASE WHEN NEW.healthy IS NULL THEN 'unknown' WHEN NEW.healthy THEN 'healthy'
      ELSE 'unhealthy' END,
    fleet = COALESCE(NEW.fleet_name, ''),
    config_sync = NEW.config_sync
  WHERE agent_id = NEW.id;
  RETURN NULL;
END
$$;

CREATE FUNCTION public.agent_search_text(id uuid, host_name text, version text, identifying jsonb, non_identifying jsonb) RETURNS text
    LANGUAGE sql IMMUTABLE PARALLEL SAFE
    AS $$
  SELECT lower(concat_ws(chr(1), id, host_name, version,
    (SELECT string_agg(DISTINCT value, chr(1)) FROM jsonb_each_text(identifying || non_identifying))))
$$;

CREATE FUNCTION public.agents_end_links() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO '$user', 'public'
    AS $$
BEGIN
  NEW.linked_collector := NULL;
  UPDATE agents SET linked_collector = NULL WHERE linked_collector = NEW.id;
  RETURN NEW;
END
$$;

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
    config_proof text DEFAULT 'unknown'::text NOT NULL
)
WITH (fillfactor='80');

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
    CONSTRAINT agents_config_proof_check CHECK ((config_proof = ANY (ARRAY['unknown'::text, 'verified'::text, 'left_out'::text, 'differs'::text]))),
    CONSTRAINT agents_disconnect_cause_check CHECK ((disconnect_cause = ANY (ARRAY['agent'::text, 'network'::text, 'replica_stopped'::text, 'replica_lost'::text]))),
    CONSTRAINT agents_kind_check CHECK ((kind = ANY (ARRAY['collector'::text, 'updater'::text, 'bridge'::text, 'unknown'::text]))),
    CONSTRAINT agents_remote_config_status_check CHECK ((remote_config_status = ANY (ARRAY['unset'::text, 'applied'::text, 'applying'::text, 'failed'::text]))),
    CONSTRAINT agents_transport_check CHECK ((transport = ANY (ARRAY['websocket'::text, 'http'::text])))
)
WITH (fillfactor='80', toast_tuple_target='512');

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
    CONSTRAINT artifacts_check CHECK (((status <> 'ready'::text) OR ((sha256 IS NOT NULL) AND (size IS NOT NULL)))),
    CONSTRAINT artifacts_sha256_check CHECK ((sha256 ~ '^[0-9a-f]{64}$'::text)),
    CONSTRAINT artifacts_status_check CHECK ((status = ANY (ARRAY['pending'::text, 'downloading'::text, 'ready'::text, 'failed'::text])))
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
    used_at timestamp with time zone DEFAULT now() NOT NULL
);

CREATE TABLE public.effective_configs (
    hash text NOT NULL,
    body bytea NOT NULL,
    content_type text NOT NULL,
    created_at timestamp with time zone NOT NULL,
    used_at timestamp with time zone NOT NULL,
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
    CONSTRAINT gitops_syncs_result_check CHECK ((result = ANY (ARRAY['applied'::text, 'unchanged'::text, 'invalid'::text, 'failed'::text])))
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
    acknowledged_at timestamp with time zone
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
    CONSTRAINT rendered_configs_hash_check CHECK ((hash ~ '^[0-9a-f]{64}$'::text))
);

CREATE TABLE public.replicas (
    id text NOT NULL,
    version text NOT NULL,
    leader boolean NOT NULL,
    connections integer NOT NULL,
    started_at timestamp with time zone NOT NULL,
    heartbeat_at timestamp with time zone NOT NULL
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
    CONSTRAINT rollout_targets_status_check CHECK ((status = ANY (ARRAY['pending'::text, 'waiting_window'::text, 'in_progress'::text, 'verifying'::text, 'succeeded'::text, 'failed'::text, 'skipped'::text, 'cancelled'::text, 'rolled_back'::text])))
);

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
    updated_at timestamp with time zone NOT NULL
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
    expires_at timestamp with time zone NOT NULL
);

CREATE TABLE public.users (
    id uuid NOT NULL,
    provider text NOT NULL,
    subject text NOT NULL,
    display_name text NOT NULL,
    role text NOT NULL,
    disabled boolean DEFAULT false NOT NULL,
    created_at timestamp with time zone NOT NULL,
    last_login_at timestamp with time zone,
    CONSTRAINT users_role_check CHECK ((role = ANY (ARRAY['viewer'::text, 'operator'::text, 'admin'::text])))
);

INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (1, '01a2b35f-a5f2-70d7-bbec-1e4c3fb41adc', '2026-12-26 17:22:01.868149+00', 'registered', 'info', 'registered as collector', '{}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (2, '01a2b35f-a5f2-70d7-bbec-1e4c3fb41adc', '2026-12-26 17:22:02.02066+00', 'fleet_changed', 'info', 'joined the fleet gateways', '{"to": "gateways", "from": ""}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (3, '01a2b35f-a5f2-70d7-bbec-1e4c3fb41adc', '2026-12-26 17:22:01.868149+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "c49643628a15c8051ca8f868827454c185f702dacec5339d31c1368fcd4fcc1e"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (4, '01a2b35f-a5f2-70d7-bbec-1e4c3fb41adc', '2026-12-26 17:22:03.021403+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "c49643628a15c8051ca8f868827454c185f702dacec5339d31c1368fcd4fcc1e"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (5, '01a2b35f-a5f2-79fc-b217-7a939bf26dbd', '2026-12-26 17:22:03.17977+00', 'registered', 'info', 'registered as collector', '{}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (6, '01a2b35f-a5f2-79fc-b217-7a939bf26dbd', '2026-12-26 17:22:03.206437+00', 'fleet_changed', 'info', 'joined the fleet gateways', '{"to": "gateways", "from": ""}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (7, '01a2b35f-a5f2-79fc-b217-7a939bf26dbd', '2026-12-26 17:22:03.17977+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "b4dd31db8474ff57944a74bc5bb5f088736eb9e0d7369e5dfc3c41fdd3215918"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (8, '01a2b35f-a5f2-79fc-b217-7a939bf26dbd', '2026-12-26 17:22:03.397672+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "b4dd31db8474ff57944a74bc5bb5f088736eb9e0d7369e5dfc3c41fdd3215918"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (9, '01a2b35f-a5f2-7249-9e18-68fe4a44156e', '2026-12-26 17:22:03.74772+00', 'registered', 'info', 'registered as collector', '{}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (10, '01a2b35f-a5f2-7249-9e18-68fe4a44156e', '2026-12-26 17:22:03.805803+00', 'fleet_changed', 'info', 'joined the fleet gateways', '{"to": "gateways", "from": ""}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (11, '01a2b35f-a5f2-7249-9e18-68fe4a44156e', '2026-12-26 17:22:03.74772+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "6d5d6308c650d4b7548f72551ee184b834499b4e76156b460a4ca3d7d1d90912"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (12, '01a2b35f-a5f2-7249-9e18-68fe4a44156e', '2026-12-26 17:22:03.981735+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "6d5d6308c650d4b7548f72551ee184b834499b4e76156b460a4ca3d7d1d90912"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (13, '01a2b35f-a4d0-77b5-b2e3-fbf6a56b17bb', '2026-12-26 17:22:04.136894+00', 'registered', 'info', 'registered as collector', '{}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (14, '01a2b35f-a4d0-77b5-b2e3-fbf6a56b17bb', '2026-12-26 17:22:04.177474+00', 'fleet_changed', 'info', 'joined the fleet stores', '{"to": "stores", "from": ""}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (15, '01a2b35f-a4d0-77b5-b2e3-fbf6a56b17bb', '2026-12-26 17:22:04.136894+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "cd81555694c1a1a1b98dea3f93266a58f9198b5863e2b4a11b2c8ac5d00c1862"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (16, '01a2b35f-a4d0-77b5-b2e3-fbf6a56b17bb', '2026-12-26 17:22:04.334055+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "cd81555694c1a1a1b98dea3f93266a58f9198b5863e2b4a11b2c8ac5d00c1862"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (17, '01a2b35f-a5f1-789d-86b5-c410ec7bee42', '2026-12-26 17:22:04.43163+00', 'registered', 'info', 'registered as collector', '{}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (18, '01a2b35f-a5f1-789d-86b5-c410ec7bee42', '2026-12-26 17:22:04.471544+00', 'fleet_changed', 'info', 'joined the fleet stores', '{"to": "stores", "from": ""}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (19, '01a2b35f-a5f1-789d-86b5-c410ec7bee42', '2026-12-26 17:22:04.43163+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "202bffe6dd507cecd670fe80b66d3cb4fb15005c7a2d4d0d895bd0b028c99da9"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (20, '01a2b35f-a5f1-789d-86b5-c410ec7bee42', '2026-12-26 17:22:04.571342+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "202bffe6dd507cecd670fe80b66d3cb4fb15005c7a2d4d0d895bd0b028c99da9"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (21, '01a2b35f-a5f2-7250-a63a-3ae5a0bd3b93', '2026-12-26 17:22:04.687091+00', 'registered', 'info', 'registered as collector', '{}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (22, '01a2b35f-a5f2-7250-a63a-3ae5a0bd3b93', '2026-12-26 17:22:04.70244+00', 'fleet_changed', 'info', 'joined the fleet stores', '{"to": "stores", "from": ""}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (23, '01a2b35f-a5f2-7250-a63a-3ae5a0bd3b93', '2026-12-26 17:22:04.687091+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "239a6385f466c2e9d559b6b7377ae00f886373f30a0cd178edd2a0d7ae6af2c0"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (24, '01a2b35f-a5f2-7250-a63a-3ae5a0bd3b93', '2026-12-26 17:22:04.756751+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "239a6385f466c2e9d559b6b7377ae00f886373f30a0cd178edd2a0d7ae6af2c0"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (25, '01a2b35f-a4d0-77b5-b2e3-fbf6a56b17bb', '2026-12-26 17:22:05.5291+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "bb00482f4453d6801059dde62def9064966f9819940c79b3325fbf7a6a0420c9"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (26, '01a2b35f-a4d0-77b5-b2e3-fbf6a56b17bb', '2026-12-26 17:22:05.578458+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "bb00482f4453d6801059dde62def9064966f9819940c79b3325fbf7a6a0420c9"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (27, '01a2b35f-a5f1-789d-86b5-c410ec7bee42', '2026-12-26 17:22:05.62879+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "09eb3d6940dff5f52f79951def0c24559ed0cf957b4ccbd2c81072f9a46aaa2a"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (28, '01a2b35f-a5f1-789d-86b5-c410ec7bee42', '2026-12-26 17:22:05.655427+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "09eb3d6940dff5f52f79951def0c24559ed0cf957b4ccbd2c81072f9a46aaa2a"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (29, '01a2b35f-a5f2-7250-a63a-3ae5a0bd3b93', '2026-12-26 17:22:05.700317+00', 'config_offered', 'info', 'offered the configuration', '{"hash": "05e5857947c939ec6964669d0f7c365314d738bfef1f4b308593c6a1c7a214ba"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (30, '01a2b35f-a5f2-7250-a63a-3ae5a0bd3b93', '2026-12-26 17:22:05.722609+00', 'config_applied', 'info', 'applied the configuration', '{"hash": "05e5857947c939ec6964669d0f7c365314d738bfef1f4b308593c6a1c7a214ba"}');
INSERT INTO public.agent_events (id, agent_id, at, type, severity, text, details) OVERRIDING SYSTEM VALUE VALUES (31, '01a2b35f-a5f2-70d7-bbec-1e4c3fb41adc', '2026-12-26 17:22:05.76865+00', 'resync_requested', 'info', 'the full state was asked for', '{"by": "bootstrap admin", "actor": "token:01a2b35f-86fc-7f70-9766-2f69ace81ce5"}');

INSERT INTO public.agent_listing (agent_id, host_name, status, health, kind, version, fleet, config_sync, os_type, site_type, site_country, attribute_hashes, labels, search_text, config_proof) VALUES ('01a2b35f-a5f2-70d7-bbec-1e4c3fb41adc', 'gateways-1', 'offline', 'healthy', 'collector', '0.149.0', 'gateways', 'in_sync', 'linux', 'gateways', '', '{-6789607487475345079,-5094420249881365220,-3464438835854841289,-2381594460259613924,1908694250418169212,4198756750079462474,8314492173180161783}', '{"env": "test"}', '01a2b35f-a5f2-70d7-bbec-1e4c3fb41adcgateways-10.149.00.149.0zürich: "süd"amd64gatewaysgateways-1linuxotelcol-contrib', 'verified');
INSERT INTO public.agent_listing (agent_id, host_name, status, health, kind, version, fleet, config_sync, os_type, site_type, site_country, attribute_hashes, labels, search_text, config_proof) VALUES ('01a2b35f-a4d0-77b5-b2e3-fbf6a56b17bb', 'stores-1', 'offline', 'healthy', 'collector', '0.149.0', 'stores', 'in_sync', 'linux', 'stores', '', '{-6789607487475345079,-3464438835854841289,-3406088341606884033,-2381594460259613924,1908694250418169212,4198756750079462474,5636696246327891193}', '{"env": "test"}', '01a2b35f-a4d0-77b5-b2e3-fbf6a56b17bbstores-10.149.00.149.0zürich: "süd"amd64linuxotelcol-contribstoresstores-1', 'verified');
INSERT INTO public.agent_listing (agent_id, host_name, status, health, kind, version, fleet, config_sync, os_type, site_type, site_country, attribute_hashes, labels, search_text, config_proof) VALUES ('01a2b35f-a5f2-7249-9e18-68fe4a44156e', 'gateways-3', 'offline', 'healthy', 'collector', '0.149.0', 'gateways', 'in_sync', 'linux', 'gateways', '', '{-6789607487475345079,-6468689860119178975,-5094420249881365220,-3464438835854841289,-2381594460259613924,1908694250418169212,4198756750079462474}', '{"env": "test"}', '01a2b35f-a5f2-7249-9e18-68fe4a44156egateways-30.149.00.149.0zürich: "süd"amd64gatewaysgateways-3linuxotelcol-contrib', 'verified');
INSERT INTO public.agent_listing (agent_id, host_name, status, health, kind, version, fleet, config_sync, os_type, site_type, site_country, attribute_hashes, labels, search_text, config_proof) VALUES ('01a2b35f-a5f2-7250-a63a-3ae5a0bd3b93', 'stores-3', 'offline', 'healthy', 'collector', '0.149.0', 'stores', 'in_sync', 'linux', 'stores', '', '{-6789607487475345079,-6248428802602879977,-3464438835854841289,-2381594460259613924,1908694250418169212,4198756750079462474,5636696246327891193}', '{"env": "test"}', '01a2b35f-a5f2-7250-a63a-3ae5a0bd3b93stores-30.149.00.149.0zürich: "süd"amd64linuxotelcol-contribstoresstores-3', 'verified');
INSERT INTO public.agent_listing (agent_id, host_name, status, health, kind, version, fleet, config_sync, os_type, site_type, site_country, attribute_hashes, labels, search_text, config_proof) VALUES ('01a2b35f-a5f1-789d-86b5-c410ec7bee42', 'stores-2', 'offline', 'healthy', 'collector', '0.149.0', 'stores', 'in_sync', 'linux', 'stores', '', '{-6789607487475345079,-3464438835854841289,-2381594460259613924,296342838459052215,1908694250418169212,4198756750079462474,5636696246327891193}', '{"env": "test"}', '01a2b35f-a5f1-789d-86b5-c410ec7bee42stores-20.149.00.149.0zürich: "süd"amd64linuxotelcol-contribstoresstores-2', 'verified');
INSERT INTO public.agent_listing (agent_id, host_name, status, health, kind, version, fleet, config_sync, os_type, site_type, site_country, attribute_hashes, labels, search_text, config_proof) VALUES ('01a2b35f-a5f2-79fc-b217-7a939bf26dbd', 'gateways-2', 'offline', 'healthy', 'collector', '0.149.0', 'gateways', 'in_sync', 'linux', 'gateways', '', '{-6789607487475345079,-5094420249881365220,-3464438835854841289,-2697638381810820268,-2381594460259613924,1908694250418169212,4198756750079462474}', '{"env": "test"}', '01a2b35f-a5f2-79fc-b217-7a939bf26dbdgateways-20.149.00.149.0zürich: "süd"amd64gatewaysgateways-2linuxotelcol-contrib', 'verified');

INSERT INTO public.agents (id, kind, identifying, non_identifying, token_labels, labels, capabilities, host_name, service_name, version, version_major, version_minor, version_patch, os_type, credential, online, replica, transport, remote_address, connected_at, disconnected_at, disconnect_cause, last_seen_at, healthy, health, health_at, effective_config_hash, effective_config_at, components_hash, remote_config_hash, remote_config_status, remote_config_error, remote_config_at, fleet_name, assigned_config_hash, desired_config_hash, failed_config_hash, target_version, assignment_error, assigned_at, created_at, updated_at, components_reported, linked_collector, package_statuses, packages_hash, restart_requested_at, resync_requested_at, conflict_at, conflict_count, conflict_reason, config_proof, config_proof_offer, config_proof_report, config_proof_paths, link_refusal) VALUES ('01a2b35f-a5f2-79fc-b217-7a939bf26dbd', 'collector', '{"service.name": "otelcol-contrib", "service.version": "0.149.0"}', '{"os.type": "linux", "host.arch": "amd64", "host.name": "gateways-2", "site.name": "Zürich: \"Süd\"", "site.type": "gateways"}', '{"env": "test"}', '{"env": "test"}', 6151, 'gateways-2', 'otelcol-contrib', '0.149.0', 0, 149, 0, 'linux', 'token:01a2b35f-9e3e-7379-b177-fde712e95293', false, 'replica-1', 'http', '127.0.0.1', '2026-12-26 17:22:03.17977+00', '2026-12-26 17:22:06.121974+00', 'replica_stopped', '2026-12-26 17:22:05.854728+00', true, '{"status": "StatusOK", "healthy": true, "startTime": "2026-12-26T17:22:03.344590293Z", "statusTime": "2026-12-26T17:22:03.344590293Z"}', '2026-12-26 17:22:03.397672+00', 'b4dd31db8474ff57944a74bc5bb5f088736eb9e0d7369e5dfc3c41fdd3215918', '2026-12-26 17:22:03.397672+00', NULL, 'b4dd31db8474ff57944a74bc5bb5f088736eb9e0d7369e5dfc3c41fdd3215918', 'applied', '', '2026-12-26 17:22:03.397672+00', 'gateways', 'b4dd31db8474ff57944a74bc5bb5f088736eb9e0d7369e5dfc3c41fdd3215918', 'b4dd31db8474ff57944a74bc5bb5f088736eb9e0d7369e5dfc3c41fdd3215918', NULL, NULL, '', '2026-12-26 17:22:03.206437+00', '2026-12-26 17:22:03.17977+00', '2026-12-26 17:22:06.121974+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, '', 'verified', 'b4dd31db8474ff57944a74bc5bb5f088736eb9e0d7369e5dfc3c41fdd3215918', 'b4dd31db8474ff57944a74bc5bb5f088736eb9e0d7369e5dfc3c41fdd3215918', '{"leftOut": [], "differences": []}', '');
INSERT INTO public.agents (id, kind, identifying, non_identifying, token_labels, labels, capabilities, host_name, service_name, version, version_major, version_minor, version_patch, os_type, credential, online, replica, transport, remote_address, connected_at, disconnected_at, disconnect_cause, last_seen_at, healthy, health, health_at, effective_config_hash, effective_config_at, components_hash, remote_config_hash, remote_config_status, remote_config_error, remote_config_at, fleet_name, assigned_config_hash, desired_config_hash, failed_config_hash, target_version, assignment_error, assigned_at, created_at, updated_at, components_reported, linked_collector, package_statuses, packages_hash, restart_requested_at, resync_requested_at, conflict_at, conflict_count, conflict_reason, config_proof, config_proof_offer, config_proof_report, config_proof_paths, link_refusal) VALUES ('01a2b35f-a5f2-70d7-bbec-1e4c3fb41adc', 'collector', '{"service.name": "otelcol-contrib", "service.version": "0.149.0"}', '{"os.type": "linux", "host.arch": "amd64", "host.name": "gateways-1", "site.name": "Zürich: \"Süd\"", "site.type": "gateways"}', '{"env": "test"}', '{"env": "test"}', 6151, 'gateways-1', 'otelcol-contrib', '0.149.0', 0, 149, 0, 'linux', 'token:01a2b35f-9e3e-7379-b177-fde712e95293', false, 'replica-1', 'http', '127.0.0.1', '2026-12-26 17:22:01.868149+00', '2026-12-26 17:22:06.121974+00', 'replica_stopped', '2026-12-26 17:22:05.818133+00', true, '{"status": "StatusOK", "healthy": true, "startTime": "2026-12-26T17:22:02.959115557Z", "statusTime": "2026-12-26T17:22:02.959115557Z"}', '2026-12-26 17:22:03.021403+00', 'c49643628a15c8051ca8f868827454c185f702dacec5339d31c1368fcd4fcc1e', '2026-12-26 17:22:03.021403+00', NULL, 'c49643628a15c8051ca8f868827454c185f702dacec5339d31c1368fcd4fcc1e', 'applied', '', '2026-12-26 17:22:03.021403+00', 'gateways', 'c49643628a15c8051ca8f868827454c185f702dacec5339d31c1368fcd4fcc1e', 'c49643628a15c8051ca8f868827454c185f702dacec5339d31c1368fcd4fcc1e', NULL, NULL, '', '2026-12-26 17:22:02.02066+00', '2026-12-26 17:22:01.868149+00', '2026-12-26 17:22:06.121974+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, '', 'verified', 'c49643628a15c8051ca8f868827454c185f702dacec5339d31c1368fcd4fcc1e', 'c49643628a15c8051ca8f868827454c185f702dacec5339d31c1368fcd4fcc1e', '{"leftOut": [], "differences": []}', '');
INSERT INTO public.agents (id, kind, identifying, non_identifying, token_labels, labels, capabilities, host_name, service_name, version, version_major, version_minor, version_patch, os_type, credential, online, replica, transport, remote_address, connected_at, disconnected_at, disconnect_cause, last_seen_at, healthy, health, health_at, effective_config_hash, effective_config_at, components_hash, remote_config_hash, remote_config_status, remote_config_error, remote_config_at, fleet_name, assigned_config_hash, desired_config_hash, failed_config_hash, target_version, assignment_error, assigned_at, created_at, updated_at, components_reported, linked_collector, package_statuses, packages_hash, restart_requested_at, resync_requested_at, conflict_at, conflict_count, conflict_reason, config_proof, config_proof_offer, config_proof_report, config_proof_paths, link_refusal) VALUES ('01a2b35f-a4d0-77b5-b2e3-fbf6a56b17bb', 'collector', '{"service.name": "otelcol-contrib", "service.version": "0.149.0"}', '{"os.type": "linux", "host.arch": "amd64", "host.name": "stores-1", "site.name": "Zürich: \"Süd\"", "site.type": "stores"}', '{"env": "test"}', '{"env": "test"}', 6151, 'stores-1', 'otelcol-contrib', '0.149.0', 0, 149, 0, 'linux', 'token:01a2b35f-9e3e-7379-b177-fde712e95293', false, 'replica-1', 'http', '127.0.0.1', '2026-12-26 17:22:04.136894+00', '2026-12-26 17:22:06.121974+00', 'replica_stopped', '2026-12-26 17:22:05.918226+00', true, '{"status": "StatusOK", "healthy": true, "startTime": "2026-12-26T17:22:05.606320188Z", "statusTime": "2026-12-26T17:22:05.606320188Z"}', '2026-12-26 17:22:05.578458+00', 'bb00482f4453d6801059dde62def9064966f9819940c79b3325fbf7a6a0420c9', '2026-12-26 17:22:05.578458+00', NULL, 'bb00482f4453d6801059dde62def9064966f9819940c79b3325fbf7a6a0420c9', 'applied', '', '2026-12-26 17:22:05.578458+00', 'stores', 'bb00482f4453d6801059dde62def9064966f9819940c79b3325fbf7a6a0420c9', 'bb00482f4453d6801059dde62def9064966f9819940c79b3325fbf7a6a0420c9', NULL, NULL, '', '2026-12-26 17:22:05.165153+00', '2026-12-26 17:22:04.136894+00', '2026-12-26 17:22:06.121974+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, '', 'verified', 'bb00482f4453d6801059dde62def9064966f9819940c79b3325fbf7a6a0420c9', 'bb00482f4453d6801059dde62def9064966f9819940c79b3325fbf7a6a0420c9', '{"leftOut": [], "differences": []}', '');
INSERT INTO public.agents (id, kind, identifying, non_identifying, token_labels, labels, capabilities, host_name, service_name, version, version_major, version_minor, version_patch, os_type, credential, online, replica, transport, remote_address, connected_at, disconnected_at, disconnect_cause, last_seen_at, healthy, health, health_at, effective_config_hash, effective_config_at, components_hash, remote_config_hash, remote_config_status, remote_config_error, remote_config_at, fleet_name, assigned_config_hash, desired_config_hash, failed_config_hash, target_version, assignment_error, assigned_at, created_at, updated_at, components_reported, linked_collector, package_statuses, packages_hash, restart_requested_at, resync_requested_at, conflict_at, conflict_count, conflict_reason, config_proof, config_proof_offer, config_proof_report, config_proof_paths, link_refusal) VALUES ('01a2b35f-a5f2-7249-9e18-68fe4a44156e', 'collector', '{"service.name": "otelcol-contrib", "service.version": "0.149.0"}', '{"os.type": "linux", "host.arch": "amd64", "host.name": "gateways-3", "site.name": "Zürich: \"Süd\"", "site.type": "gateways"}', '{"env": "test"}', '{"env": "test"}', 6151, 'gateways-3', 'otelcol-contrib', '0.149.0', 0, 149, 0, 'linux', 'token:01a2b35f-9e3e-7379-b177-fde712e95293', false, 'replica-1', 'http', '127.0.0.1', '2026-12-26 17:22:03.74772+00', '2026-12-26 17:22:06.121974+00', 'replica_stopped', '2026-12-26 17:22:05.900102+00', true, '{"status": "StatusOK", "healthy": true, "startTime": "2026-12-26T17:22:03.960304268Z", "statusTime": "2026-12-26T17:22:03.960304268Z"}', '2026-12-26 17:22:03.981735+00', '6d5d6308c650d4b7548f72551ee184b834499b4e76156b460a4ca3d7d1d90912', '2026-12-26 17:22:03.981735+00', NULL, '6d5d6308c650d4b7548f72551ee184b834499b4e76156b460a4ca3d7d1d90912', 'applied', '', '2026-12-26 17:22:03.981735+00', 'gateways', '6d5d6308c650d4b7548f72551ee184b834499b4e76156b460a4ca3d7d1d90912', '6d5d6308c650d4b7548f72551ee184b834499b4e76156b460a4ca3d7d1d90912', NULL, NULL, '', '2026-12-26 17:22:03.805803+00', '2026-12-26 17:22:03.74772+00', '2026-12-26 17:22:06.121974+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, '', 'verified', '6d5d6308c650d4b7548f72551ee184b834499b4e76156b460a4ca3d7d1d90912', '6d5d6308c650d4b7548f72551ee184b834499b4e76156b460a4ca3d7d1d90912', '{"leftOut": [], "differences": []}', '');
INSERT INTO public.agents (id, kind, identifying, non_identifying, token_labels, labels, capabilities, host_name, service_name, version, version_major, version_minor, version_patch, os_type, credential, online, replica, transport, remote_address, connected_at, disconnected_at, disconnect_cause, last_seen_at, healthy, health, health_at, effective_config_hash, effective_config_at, components_hash, remote_config_hash, remote_config_status, remote_config_error, remote_config_at, fleet_name, assigned_config_hash, desired_config_hash, failed_config_hash, target_version, assignment_error, assigned_at, created_at, updated_at, components_reported, linked_collector, package_statuses, packages_hash, restart_requested_at, resync_requested_at, conflict_at, conflict_count, conflict_reason, config_proof, config_proof_offer, config_proof_report, config_proof_paths, link_refusal) VALUES ('01a2b35f-a5f2-7250-a63a-3ae5a0bd3b93', 'collector', '{"service.name": "otelcol-contrib", "service.version": "0.149.0"}', '{"os.type": "linux", "host.arch": "amd64", "host.name": "stores-3", "site.name": "Zürich: \"Süd\"", "site.type": "stores"}', '{"env": "test"}', '{"env": "test"}', 6151, 'stores-3', 'otelcol-contrib', '0.149.0', 0, 149, 0, 'linux', 'token:01a2b35f-9e3e-7379-b177-fde712e95293', false, 'replica-1', 'http', '127.0.0.1', '2026-12-26 17:22:04.687091+00', '2026-12-26 17:22:06.121974+00', 'replica_stopped', '2026-12-26 17:22:05.998499+00', true, '{"status": "StatusOK", "healthy": true, "startTime": "2026-12-26T17:22:05.765770374Z", "statusTime": "2026-12-26T17:22:05.765770374Z"}', '2026-12-26 17:22:05.722609+00', '05e5857947c939ec6964669d0f7c365314d738bfef1f4b308593c6a1c7a214ba', '2026-12-26 17:22:05.722609+00', NULL, '05e5857947c939ec6964669d0f7c365314d738bfef1f4b308593c6a1c7a214ba', 'applied', '', '2026-12-26 17:22:05.722609+00', 'stores', '05e5857947c939ec6964669d0f7c365314d738bfef1f4b308593c6a1c7a214ba', '05e5857947c939ec6964669d0f7c365314d738bfef1f4b308593c6a1c7a214ba', NULL, NULL, '', '2026-12-26 17:22:05.165153+00', '2026-12-26 17:22:04.687091+00', '2026-12-26 17:22:06.121974+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, '', 'verified', '05e5857947c939ec6964669d0f7c365314d738bfef1f4b308593c6a1c7a214ba', '05e5857947c939ec6964669d0f7c365314d738bfef1f4b308593c6a1c7a214ba', '{"leftOut": [], "differences": []}', '');
INSERT INTO public.agents (id, kind, identifying, non_identifying, token_labels, labels, capabilities, host_name, service_name, version, version_major, version_minor, version_patch, os_type, credential, online, replica, transport, remote_address, connected_at, disconnected_at, disconnect_cause, last_seen_at, healthy, health, health_at, effective_config_hash, effective_config_at, components_hash, remote_config_hash, remote_config_status, remote_config_error, remote_config_at, fleet_name, assigned_config_hash, desired_config_hash, failed_config_hash, target_version, assignment_error, assigned_at, created_at, updated_at, components_reported, linked_collector, package_statuses, packages_hash, restart_requested_at, resync_requested_at, conflict_at, conflict_count, conflict_reason, config_proof, config_proof_offer, config_proof_report, config_proof_paths, link_refusal) VALUES ('01a2b35f-a5f1-789d-86b5-c410ec7bee42', 'collector', '{"service.name": "otelcol-contrib", "service.version": "0.149.0"}', '{"os.type": "linux", "host.arch": "amd64", "host.name": "stores-2", "site.name": "Zürich: \"Süd\"", "site.type": "stores"}', '{"env": "test"}', '{"env": "test"}', 6151, 'stores-2', 'otelcol-contrib', '0.149.0', 0, 149, 0, 'linux', 'token:01a2b35f-9e3e-7379-b177-fde712e95293', false, 'replica-1', 'http', '127.0.0.1', '2026-12-26 17:22:04.43163+00', '2026-12-26 17:22:06.121974+00', 'replica_stopped', '2026-12-26 17:22:05.965761+00', true, '{"status": "StatusOK", "healthy": true, "startTime": "2026-12-26T17:22:05.696026839Z", "statusTime": "2026-12-26T17:22:05.696026839Z"}', '2026-12-26 17:22:05.655427+00', '09eb3d6940dff5f52f79951def0c24559ed0cf957b4ccbd2c81072f9a46aaa2a', '2026-12-26 17:22:05.655427+00', NULL, '09eb3d6940dff5f52f79951def0c24559ed0cf957b4ccbd2c81072f9a46aaa2a', 'applied', '', '2026-12-26 17:22:05.655427+00', 'stores', '09eb3d6940dff5f52f79951def0c24559ed0cf957b4ccbd2c81072f9a46aaa2a', '09eb3d6940dff5f52f79951def0c24559ed0cf957b4ccbd2c81072f9a46aaa2a', NULL, NULL, '', '2026-12-26 17:22:05.165153+00', '2026-12-26 17:22:04.43163+00', '2026-12-26 17:22:06.121974+00', NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, '', 'verified', '09eb3d6940dff5f52f79951def0c24559ed0cf957b4ccbd2c81072f9a46aaa2a', '09eb3d6940dff5f52f79951def0c24559ed0cf957b4ccbd2c81072f9a46aaa2a', '{"leftOut": [], "differences": []}', '');

INSERT INTO public.api_tokens (id, token_hash, prefix, name, role, created_by, created_at, expires_at, revoked_at, last_used_at) VALUES ('01a2b35f-86fc-7f70-9766-2f69ace81ce5', 'd2f86f40a49fbb7eff30525cded524ef0d9c056deea00c998df060355a43019f', 'myra_testte', 'bootstrap admin', 'admin', 'system', '2026-12-26 17:21:51.868637+00', NULL, NULL, '2026-12-26 17:22:05.758252+00');

INSERT INTO public.audit_events (id, at, actor, action, target_type, target_id, result, details) OVERRIDING SYSTEM VALUE VALUES (1, '2026-12-26 17:22:05.76865+00', 'token:01a2b35f-86fc-7f70-9766-2f69ace81ce5', 'agent.resync', 'agent', '01a2b35f-a5f2-70d7-bbec-1e4c3fb41adc', 'success', '{}');

INSERT INTO public.effective_configs (hash, body, content_type, created_at, used_at) VALUES ('c49643628a15c8051ca8f868827454c185f702dacec5339d31c1368fcd4fcc1e', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2031730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2038300a202020207370696b655f6c696d69745f70657263656e746167653a2032300a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a202767617465776179732d3120696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'text/yaml', '2026-12-26 17:22:03.021403+00', '2026-12-26 17:22:03.021403+00');
INSERT INTO public.effective_configs (hash, body, content_type, created_at, used_at) VALUES ('b4dd31db8474ff57944a74bc5bb5f088736eb9e0d7369e5dfc3c41fdd3215918', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2031730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2038300a202020207370696b655f6c696d69745f70657263656e746167653a2032300a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a202767617465776179732d3220696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'text/yaml', '2026-12-26 17:22:03.397672+00', '2026-12-26 17:22:03.397672+00');
INSERT INTO public.effective_configs (hash, body, content_type, created_at, used_at) VALUES ('6d5d6308c650d4b7548f72551ee184b834499b4e76156b460a4ca3d7d1d90912', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2031730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2038300a202020207370696b655f6c696d69745f70657263656e746167653a2032300a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a202767617465776179732d3320696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'text/yaml', '2026-12-26 17:22:03.981735+00', '2026-12-26 17:22:03.981735+00');
INSERT INTO public.effective_configs (hash, body, content_type, created_at, used_at) VALUES ('cd81555694c1a1a1b98dea3f93266a58f9198b5863e2b4a11b2c8ac5d00c1862', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2031730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2035300a202020207370696b655f6c696d69745f70657263656e746167653a2031320a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a202773746f7265732d3120696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'text/yaml', '2026-12-26 17:22:04.334055+00', '2026-12-26 17:22:04.334055+00');
INSERT INTO public.effective_configs (hash, body, content_type, created_at, used_at) VALUES ('202bffe6dd507cecd670fe80b66d3cb4fb15005c7a2d4d0d895bd0b028c99da9', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2031730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2035300a202020207370696b655f6c696d69745f70657263656e746167653a2031320a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a202773746f7265732d3220696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'text/yaml', '2026-12-26 17:22:04.571342+00', '2026-12-26 17:22:04.571342+00');
INSERT INTO public.effective_configs (hash, body, content_type, created_at, used_at) VALUES ('239a6385f466c2e9d559b6b7377ae00f886373f30a0cd178edd2a0d7ae6af2c0', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2031730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2035300a202020207370696b655f6c696d69745f70657263656e746167653a2031320a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a202773746f7265732d3320696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'text/yaml', '2026-12-26 17:22:04.756751+00', '2026-12-26 17:22:04.756751+00');
INSERT INTO public.effective_configs (hash, body, content_type, created_at, used_at) VALUES ('bb00482f4453d6801059dde62def9064966f9819940c79b3325fbf7a6a0420c9', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2032730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2035300a202020207370696b655f6c696d69745f70657263656e746167653a2031320a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a202773746f7265732d3120696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'text/yaml', '2026-12-26 17:22:05.578458+00', '2026-12-26 17:22:05.578458+00');
INSERT INTO public.effective_configs (hash, body, content_type, created_at, used_at) VALUES ('09eb3d6940dff5f52f79951def0c24559ed0cf957b4ccbd2c81072f9a46aaa2a', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2032730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2035300a202020207370696b655f6c696d69745f70657263656e746167653a2031320a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a202773746f7265732d3220696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'text/yaml', '2026-12-26 17:22:05.655427+00', '2026-12-26 17:22:05.655427+00');
INSERT INTO public.effective_configs (hash, body, content_type, created_at, used_at) VALUES ('05e5857947c939ec6964669d0f7c365314d738bfef1f4b308593c6a1c7a214ba', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2032730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2035300a202020207370696b655f6c696d69745f70657263656e746167653a2031320a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a202773746f7265732d3320696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'text/yaml', '2026-12-26 17:22:05.722609+00', '2026-12-26 17:22:05.722609+00');

INSERT INTO public.enrollment_tokens (id, token_hash, prefix, name, labels, multiplex, created_by, created_at, expires_at, revoked_at, last_used_at, use_count) VALUES ('01a2b35f-9e3e-7379-b177-fde712e95293', '3190b49cb336341b43aa9e429a9df2480568aa01d33746111f2be6cad87f1798', 'myre_8bPRXj', 'test', '{"env": "test"}', false, 'system', '2026-12-26 17:21:57.822674+00', NULL, NULL, '2026-12-26 17:22:05.995774+00', 27);

INSERT INTO public.gitops_files (path, body) VALUES ('objects.yaml', '\x61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20426c75657072696e740a6d657461646174613a207b6e616d653a20626173657d0a737065633a0a2020706172616d65746572733a0a202020202d207b6e616d653a2074696d656f75742c20747970653a206475726174696f6e2c2064656661756c743a2035737d0a202020202d207b6e616d653a206d656d6f727950657263656e742c20747970653a20696e742c2064656661756c743a2035307d0a202020202d207b6e616d653a20696e7365637572652c20747970653a20626f6f6c2c2064656661756c743a2066616c73657d0a202020202d207b6e616d653a20686f73742c20747970653a20737472696e672c2064656661756c743a20756e6b6e6f776e2c2066726f6d4174747269627574653a20686f73742e6e616d657d0a202020202d207b6e616d653a20736974652c20747970653a20737472696e672c2064656661756c743a20756e6b6e6f776e2c2066726f6d4174747269627574653a20736974652e6e616d657d0a2020636f6e6669673a0a202020207265636569766572733a0a2020202020206f746c703a207b70726f746f636f6c733a207b677270633a207b656e64706f696e743a20223132372e302e302e313a34333137227d7d7d0a2020202070726f636573736f72733a0a2020202020206d656d6f72795f6c696d697465723a0a2020202020202020636865636b5f696e74657276616c3a2031730a20202020202020206c696d69745f70657263656e746167653a20225b5b202e706172616d732e6d656d6f727950657263656e74205d5d220a20202020202020207370696b655f6c696d69745f70657263656e746167653a20225b5b20646976202e706172616d732e6d656d6f727950657263656e742034205d5d220a2020202020207265736f757263653a0a2020202020202020617474726962757465733a0a202020202020202020202d207b6b65793a206f726967696e2c2076616c75653a20225b5b202e706172616d732e686f7374205d5d20696e205b5b202e706172616d732e73697465205d5d222c20616374696f6e3a207570736572747d0a20202020202062617463683a207b74696d656f75743a20225b5b202e706172616d732e74696d656f7574205d5d227d0a202020206578706f72746572733a0a2020202020206f746c705f677270633a0a2020202020202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a2020202020202020746c733a207b696e7365637572653a20225b5b202e706172616d732e696e736563757265205d5d227d0a20202020736572766963653a0a202020202020706970656c696e65733a0a20202020202020206c6f67733a207b7265636569766572733a205b6f746c705d2c2070726f636573736f72733a205b6d656d6f72795f6c696d697465722c207265736f757263652c2062617463685d2c206578706f72746572733a205b6f746c705f677270635d7d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a2073746f7265737d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a2073746f7265737d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b74696d656f75743a2032737d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20466c6565740a6d657461646174613a207b6e616d653a2067617465776179737d0a737065633a0a202073656c6563746f723a207b6d61746368417474726962757465733a207b736974652e747970653a2067617465776179737d7d0a2020626c75657072696e743a20626173650a2020706172616d65746572733a207b74696d656f75743a2031732c206d656d6f727950657263656e743a2038307d0a2d2d2d0a61706956657273696f6e3a206d797269617263682e6465762f7631616c706861310a6b696e643a20526f6c6c6f7574506f6c6963790a6d657461646174613a207b6e616d653a2064656661756c747d0a737065633a0a20206865616c7468576169743a2031730a20206170706c7954696d656f75743a2031680a202077617665733a0a202020202d207b6e616d653a2063616e6172792c2070657263656e743a2033307d0a202020202d207b6e616d653a206d6f72652c2070657263656e743a2036307d0a202020202d207b6e616d653a20726573742c2070657263656e743a203130302c2072657175697265417070726f76616c3a20747275657d0a');

INSERT INTO public.gitops_objects (kind, name, content_hash, content, file, line, revision) VALUES ('Blueprint', 'base', '0f14d995fa926b8a49aea1e4bc4b58771338859102a34da6c0c26a246b0357f0', '{"kind": "Blueprint", "spec": {"config": {"service": {"pipelines": {"logs": {"exporters": ["otlp_grpc"], "receivers": ["otlp"], "processors": ["memory_limiter", "resource", "batch"]}}}, "exporters": {"otlp_grpc": {"tls": {"insecure": "[[ .params.insecure ]]"}, "endpoint": "gateway.example.com:4317"}}, "receivers": {"otlp": {"protocols": {"grpc": {"endpoint": "127.0.0.1:4317"}}}}, "processors": {"batch": {"timeout": "[[ .params.timeout ]]"}, "resource": {"attributes": [{"key": "origin", "value": "[[ .params.host ]] in [[ .params.site ]]", "action": "upsert"}]}, "memory_limiter": {"check_interval": "1s", "limit_percentage": "[[ .params.memoryPercent ]]", "spike_limit_percentage": "[[ div .params.memoryPercent 4 ]]"}}}, "parameters": [{"name": "timeout", "type": "duration", "default": "5s"}, {"name": "memoryPercent", "type": "int", "default": 50}, {"name": "insecure", "type": "bool", "default": false}, {"name": "host", "type": "string", "default": "unknown", "fromAttribute": "host.name"}, {"name": "site", "type": "string", "default": "unknown", "fromAttribute": "site.name"}]}, "metadata": {"name": "base"}, "apiVersion": "myriarch.dev/v1alpha1"}', 'objects.yaml', 1, '8fe25589b50c19819b52cf662300cd939e707ffe3ac0ba58c86a5a0d3b74d42c');
INSERT INTO public.gitops_objects (kind, name, content_hash, content, file, line, revision) VALUES ('Fleet', 'stores', 'fb2b40755ae6388bd979e8b241006c0335192f322860d0b100cfc3892bb3fd58', '{"kind": "Fleet", "spec": {"selector": {"matchAttributes": {"site.type": "stores"}}, "blueprint": "base", "parameters": {"timeout": "2s"}}, "metadata": {"name": "stores"}, "apiVersion": "myriarch.dev/v1alpha1"}', 'objects.yaml', 31, '8fe25589b50c19819b52cf662300cd939e707ffe3ac0ba58c86a5a0d3b74d42c');
INSERT INTO public.gitops_objects (kind, name, content_hash, content, file, line, revision) VALUES ('Fleet', 'gateways', 'f08aa734ad4d857fafa2535be9469ff329efa69f41b204a22cb0da90588f4e4c', '{"kind": "Fleet", "spec": {"selector": {"matchAttributes": {"site.type": "gateways"}}, "blueprint": "base", "parameters": {"timeout": "1s", "memoryPercent": 80}}, "metadata": {"name": "gateways"}, "apiVersion": "myriarch.dev/v1alpha1"}', 'objects.yaml', 39, '8fe25589b50c19819b52cf662300cd939e707ffe3ac0ba58c86a5a0d3b74d42c');
INSERT INTO public.gitops_objects (kind, name, content_hash, content, file, line, revision) VALUES ('RolloutPolicy', 'default', '5d6e03729dd18b8f005cb91ff165ba1f93e315d2c67cb373d1c7b2c2b9c7e4b0', '{"kind": "RolloutPolicy", "spec": {"waves": [{"name": "canary", "percent": 30}, {"name": "more", "percent": 60}, {"name": "rest", "percent": 100, "requireApproval": true}], "healthWait": "1s", "applyTimeout": "1h"}, "metadata": {"name": "default"}, "apiVersion": "myriarch.dev/v1alpha1"}', 'objects.yaml', 47, '8fe25589b50c19819b52cf662300cd939e707ffe3ac0ba58c86a5a0d3b74d42c');

INSERT INTO public.gitops_status (only_row, state, applied_revision, applied_at, latest_revision, checked_at, issues, message) VALUES (true, 'ok', '8fe25589b50c19819b52cf662300cd939e707ffe3ac0ba58c86a5a0d3b74d42c', '2026-12-26 17:22:05.107875+00', '8fe25589b50c19819b52cf662300cd939e707ffe3ac0ba58c86a5a0d3b74d42c', '2026-12-26 17:22:05.107875+00', '[]', '');

INSERT INTO public.gitops_syncs (id, at, revision, result, changed_objects, errors, warnings, message) OVERRIDING SYSTEM VALUE VALUES (1, '2026-12-26 17:21:54.769107+00', 'a595e8f23fd5e4116cda750f5bea5c3176a084c813df75f7122a5678c23710bf', 'applied', '["Blueprint/base", "Fleet/gateways", "Fleet/stores", "RolloutPolicy/default"]', 0, 0, '');
INSERT INTO public.gitops_syncs (id, at, revision, result, changed_objects, errors, warnings, message) OVERRIDING SYSTEM VALUE VALUES (2, '2026-12-26 17:21:55.967015+00', 'a595e8f23fd5e4116cda750f5bea5c3176a084c813df75f7122a5678c23710bf', 'unchanged', '[]', 0, 0, '');
INSERT INTO public.gitops_syncs (id, at, revision, result, changed_objects, errors, warnings, message) OVERRIDING SYSTEM VALUE VALUES (3, '2026-12-26 17:22:05.107875+00', '8fe25589b50c19819b52cf662300cd939e707ffe3ac0ba58c86a5a0d3b74d42c', 'applied', '["Fleet/stores"]', 0, 0, '');

INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('leader/term/7012024', '\x31', '2026-12-26 17:21:51.554101+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('redaction/key', '\x4ec0157ff071a967c65b66bdc87b2bd1e84048bb56630af4738ee7b6f20fc82a', '2026-12-26 17:21:52.14771+00', NULL);
INSERT INTO public.kv (key, value, updated_at, expires_at) VALUES ('artifacts/download-key', '\xc28621d06aba9e659fc532de45bfeffd2cbeca26384dc3161665718ccdf450de', '2026-12-26 17:21:52.200154+00', NULL);

INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at) VALUES ('c49643628a15c8051ca8f868827454c185f702dacec5339d31c1368fcd4fcc1e', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2031730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2038300a202020207370696b655f6c696d69745f70657263656e746167653a2032300a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a202767617465776179732d3120696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'gateways', 'base', 'a595e8f23fd5e4116cda750f5bea5c3176a084c813df75f7122a5678c23710bf', '["base"]', '2026-12-26 17:22:02.02066+00', '2026-12-26 17:22:02.02066+00');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at) VALUES ('b4dd31db8474ff57944a74bc5bb5f088736eb9e0d7369e5dfc3c41fdd3215918', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2031730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2038300a202020207370696b655f6c696d69745f70657263656e746167653a2032300a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a202767617465776179732d3220696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'gateways', 'base', 'a595e8f23fd5e4116cda750f5bea5c3176a084c813df75f7122a5678c23710bf', '["base"]', '2026-12-26 17:22:03.206437+00', '2026-12-26 17:22:03.206437+00');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at) VALUES ('6d5d6308c650d4b7548f72551ee184b834499b4e76156b460a4ca3d7d1d90912', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2031730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2038300a202020207370696b655f6c696d69745f70657263656e746167653a2032300a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a202767617465776179732d3320696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'gateways', 'base', 'a595e8f23fd5e4116cda750f5bea5c3176a084c813df75f7122a5678c23710bf', '["base"]', '2026-12-26 17:22:03.805803+00', '2026-12-26 17:22:03.805803+00');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at) VALUES ('cd81555694c1a1a1b98dea3f93266a58f9198b5863e2b4a11b2c8ac5d00c1862', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2031730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2035300a202020207370696b655f6c696d69745f70657263656e746167653a2031320a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a202773746f7265732d3120696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'stores', 'base', 'a595e8f23fd5e4116cda750f5bea5c3176a084c813df75f7122a5678c23710bf', '["base"]', '2026-12-26 17:22:04.177474+00', '2026-12-26 17:22:04.177474+00');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at) VALUES ('202bffe6dd507cecd670fe80b66d3cb4fb15005c7a2d4d0d895bd0b028c99da9', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2031730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2035300a202020207370696b655f6c696d69745f70657263656e746167653a2031320a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a202773746f7265732d3220696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'stores', 'base', 'a595e8f23fd5e4116cda750f5bea5c3176a084c813df75f7122a5678c23710bf', '["base"]', '2026-12-26 17:22:04.471544+00', '2026-12-26 17:22:04.471544+00');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at) VALUES ('239a6385f466c2e9d559b6b7377ae00f886373f30a0cd178edd2a0d7ae6af2c0', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2031730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2035300a202020207370696b655f6c696d69745f70657263656e746167653a2031320a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a202773746f7265732d3320696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'stores', 'base', 'a595e8f23fd5e4116cda750f5bea5c3176a084c813df75f7122a5678c23710bf', '["base"]', '2026-12-26 17:22:04.70244+00', '2026-12-26 17:22:04.70244+00');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at) VALUES ('bb00482f4453d6801059dde62def9064966f9819940c79b3325fbf7a6a0420c9', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2032730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2035300a202020207370696b655f6c696d69745f70657263656e746167653a2031320a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a202773746f7265732d3120696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'stores', 'base', '8fe25589b50c19819b52cf662300cd939e707ffe3ac0ba58c86a5a0d3b74d42c', '["base"]', '2026-12-26 17:22:05.165153+00', '2026-12-26 17:22:05.165153+00');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at) VALUES ('09eb3d6940dff5f52f79951def0c24559ed0cf957b4ccbd2c81072f9a46aaa2a', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2032730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2035300a202020207370696b655f6c696d69745f70657263656e746167653a2031320a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a202773746f7265732d3220696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'stores', 'base', '8fe25589b50c19819b52cf662300cd939e707ffe3ac0ba58c86a5a0d3b74d42c', '["base"]', '2026-12-26 17:22:05.165153+00', '2026-12-26 17:22:05.165153+00');
INSERT INTO public.rendered_configs (hash, body, fleet, blueprint, revision, layers, created_at, used_at) VALUES ('05e5857947c939ec6964669d0f7c365314d738bfef1f4b308593c6a1c7a214ba', '\x6578706f72746572733a0a20206f746c705f677270633a0a20202020656e64706f696e743a20676174657761792e6578616d706c652e636f6d3a343331370a20202020746c733a0a202020202020696e7365637572653a2066616c73650a70726f636573736f72733a0a202062617463683a0a2020202074696d656f75743a2032730a20206d656d6f72795f6c696d697465723a0a20202020636865636b5f696e74657276616c3a2031730a202020206c696d69745f70657263656e746167653a2035300a202020207370696b655f6c696d69745f70657263656e746167653a2031320a20207265736f757263653a0a20202020617474726962757465733a0a2020202020202d20616374696f6e3a207570736572740a20202020202020206b65793a206f726967696e0a202020202020202076616c75653a202773746f7265732d3320696e205ac3bc726963683a202253c3bc6422270a7265636569766572733a0a20206f746c703a0a2020202070726f746f636f6c733a0a202020202020677270633a0a2020202020202020656e64706f696e743a203132372e302e302e313a343331370a736572766963653a0a2020706970656c696e65733a0a202020206c6f67733a0a2020202020206578706f72746572733a0a20202020202020202d206f746c705f677270630a20202020202070726f636573736f72733a0a20202020202020202d206d656d6f72795f6c696d697465720a20202020202020202d207265736f757263650a20202020202020202d2062617463680a2020202020207265636569766572733a0a20202020202020202d206f746c700a', 'stores', 'base', '8fe25589b50c19819b52cf662300cd939e707ffe3ac0ba58c86a5a0d3b74d42c', '["base"]', '2026-12-26 17:22:05.165153+00', '2026-12-26 17:22:05.165153+00');

INSERT INTO public.schema_compat (only_row, min_binary_schema) VALUES (true, 1);

INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (1, '9e5eab4deec9b7c238d5a92de224936da318bef26666b0b5b9757d75e67ef397', '2026-12-26 17:21:50.490724+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (2, '3d5f8e3d37e69ce0bbe5c41fc83d22aef356cf1e20add5a7e19581316439cd80', '2026-12-26 17:21:50.588015+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (3, 'c47beaf682725c628780e35af33d3487c942c2b5c1c990c5ec50d519f0386281', '2026-12-26 17:21:50.738971+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (4, '82a3a11565d78349e86dda4df8e484ac48e588bc53975ea35fccd3e91347508b', '2026-12-26 17:21:50.772034+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (5, '20349ff2e8ed94b3c0e6413abe902971c3f096b99ab59abf854a8ddea811be43', '2026-12-26 17:21:50.813501+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (6, '980f6a5c0b4c88fe6817afb054364f4c502e9efbf7fe3eb0975dc3f50d62c885', '2026-12-26 17:21:50.829289+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (7, '0161eda3f6239824c5b1a3f47432e57629857dcbfd2cc67858c84815ca50a3c7', '2026-12-26 17:21:50.835016+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (8, 'e44ccfba53106a43d051fe562905b5195e77528f61f82292f927cda8be4a0e34', '2026-12-26 17:21:50.839908+00');
INSERT INTO public.schema_migrations (version, checksum, applied_at) VALUES (9, '6b7e7712a7bfe08397c9b30114cd556ee03f0370748decf381d6e377515bead6', '2026-12-26 17:21:50.847144+00');

SELECT pg_catalog.setval('public.agent_events_id_seq', 31, true);

SELECT pg_catalog.setval('public.audit_events_id_seq', 1, true);

SELECT pg_catalog.setval('public.gitops_syncs_id_seq', 3, true);

SELECT pg_catalog.setval('public.rollout_events_id_seq', 1, false);

ALTER TABLE ONLY public.agent_events
    ADD CONSTRAINT agent_events_pkey PRIMARY KEY (id);

ALTER TABLE ONLY public.agent_listing
    ADD CONSTRAINT agent_listing_pkey PRIMARY KEY (agent_id);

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

ALTER TABLE ONLY public.package_offers
    ADD CONSTRAINT package_offers_pkey PRIMARY KEY (agent_id, name);

ALTER TABLE ONLY public.releases
    ADD CONSTRAINT releases_pkey PRIMARY KEY (distribution, version);

ALTER TABLE ONLY public.rendered_configs
    ADD CONSTRAINT rendered_configs_pkey PRIMARY KEY (hash);

ALTER TABLE ONLY public.replicas
    ADD CONSTRAINT replicas_pkey PRIMARY KEY (id);

ALTER TABLE ONLY public.rollout_events
    ADD CONSTRAINT rollout_events_pkey PRIMARY KEY (id);

ALTER TABLE ONLY public.rollout_targets
    ADD CONSTRAINT rollout_targets_pkey PRIMARY KEY (rollout_id, agent_id);

ALTER TABLE ONLY public.rollout_waves
    ADD CONSTRAINT rollout_waves_pkey PRIMARY KEY (rollout_id, wave);

ALTER TABLE ONLY public.rollouts
    ADD CONSTRAINT rollouts_pkey PRIMARY KEY (id);

ALTER TABLE ONLY public.saved_filters
    ADD CONSTRAINT saved_filters_owner_name_key UNIQUE (owner, name);

ALTER TABLE ONLY public.saved_filters
    ADD CONSTRAINT saved_filters_pkey PRIMARY KEY (id);

ALTER TABLE ONLY public.schema_compat
    ADD CONSTRAINT schema_compat_pkey PRIMARY KEY (only_row);

ALTER TABLE ONLY public.schema_migrations
    ADD CONSTRAINT schema_migrations_pkey PRIMARY KEY (version);

ALTER TABLE ONLY public.sessions
    ADD CONSTRAINT sessions_pkey PRIMARY KEY (token_hash);

ALTER TABLE ONLY public.users
    ADD CONSTRAINT users_pkey PRIMARY KEY (id);

ALTER TABLE ONLY public.users
    ADD CONSTRAINT users_provider_subject_key UNIQUE (provider, subject);

CREATE INDEX agent_events_agent_at ON public.agent_events USING btree (agent_id, at DESC, id DESC);

CREATE INDEX agent_events_at ON public.agent_events USING btree (at);

CREATE INDEX agent_listing_attributes ON public.agent_listing USING gin (attribute_hashes, labels jsonb_path_ops);

CREATE INDEX agent_listing_host_name ON public.agent_listing USING btree (host_name, agent_id);

CREATE INDEX agents_fleet ON public.agents USING btree (fleet_name);

CREATE INDEX agents_host_name ON public.agents USING btree (host_name, id);

CREATE INDEX agents_linked_collector ON public.agents USING btree (linked_collector) WHERE (linked_collector IS NOT NULL);

CREATE INDEX agents_named_collector ON public.agents USING btree (lower("left"(COALESCE((identifying ->> 'dev.myriarch.collector.instance_uid'::text), (non_identifying ->> 'dev.myriarch.collector.instance_uid'::text)), 64))) WHERE (kind = 'updater'::text);

CREATE INDEX agents_replica ON public.agents USING btree (replica) WHERE online;

CREATE INDEX agents_restart_requested ON public.agents USING btree (restart_requested_at) WHERE (restart_requested_at IS NOT NULL);

CREATE INDEX audit_events_action ON public.audit_events USING btree (action text_pattern_ops, id DESC);

CREATE INDEX audit_events_actor ON public.audit_events USING btree (actor, id DESC);

CREATE INDEX audit_events_at ON public.audit_events USING btree (at DESC, id DESC);

CREATE INDEX audit_events_target ON public.audit_events USING btree (target_type, "left"(target_id, 64), id DESC);

CREATE INDEX effective_configs_used ON public.effective_configs USING btree (used_at);

CREATE INDEX gitops_syncs_at ON public.gitops_syncs USING btree (at);

CREATE INDEX kv_expires ON public.kv USING btree (expires_at) WHERE (expires_at IS NOT NULL);

CREATE INDEX package_offers_artifact ON public.package_offers USING btree (artifact_id);

CREATE INDEX releases_order ON public.releases USING btree (distribution, version_major DESC, version_minor DESC, version_patch DESC, prerelease);

CREATE INDEX rendered_configs_used ON public.rendered_configs USING btree (used_at);

CREATE INDEX rollout_events_rollout ON public.rollout_events USING btree (rollout_id, id DESC);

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

CREATE TRIGGER agent_listing_add AFTER INSERT ON public.agents FOR EACH ROW EXECUTE FUNCTION public.agent_listing_add();

CREATE TRIGGER agent_listing_description AFTER UPDATE ON public.agents FOR EACH ROW WHEN (((old.identifying IS DISTINCT FROM new.identifying) OR (old.non_identifying IS DISTINCT FROM new.non_identifying) OR (old.labels IS DISTINCT FROM new.labels) OR (old.host_name IS DISTINCT FROM new.host_name) OR (old.kind IS DISTINCT FROM new.kind) OR (old.version IS DISTINCT FROM new.version) OR (old.os_type IS DISTINCT FROM new.os_type))) EXECUTE FUNCTION public.agent_listing_description();

CREATE TRIGGER agent_listing_proof AFTER UPDATE ON public.agents FOR EACH ROW WHEN ((public.agent_config_proof(old.config_proof, old.config_proof_offer, old.config_proof_report, old.desired_config_hash, old.effective_config_hash) <> public.agent_config_proof(new.config_proof, new.config_proof_offer, new.config_proof_report, new.desired_config_hash, new.effective_config_hash))) EXECUTE FUNCTION public.agent_listing_proof();

CREATE TRIGGER agent_listing_state AFTER UPDATE ON public.agents FOR EACH ROW WHEN (((old.online IS DISTINCT FROM new.online) OR (old.healthy IS DISTINCT FROM new.healthy) OR (old.fleet_name IS DISTINCT FROM new.fleet_name) OR (old.config_sync IS DISTINCT FROM new.config_sync))) EXECUTE FUNCTION public.agent_listing_state();

CREATE TRIGGER agents_end_links BEFORE UPDATE ON public.agents FOR EACH ROW WHEN ((old.credential IS DISTINCT FROM new.credential)) EXECUTE FUNCTION public.agents_end_links();

ALTER TABLE ONLY public.agent_events
    ADD CONSTRAINT agent_events_agent_id_fkey FOREIGN KEY (agent_id) REFERENCES public.agents(id) ON DELETE CASCADE;

ALTER TABLE ONLY public.agent_listing
    ADD CONSTRAINT agent_listing_agent_id_fkey FOREIGN KEY (agent_id) REFERENCES public.agents(id) ON DELETE CASCADE;

ALTER TABLE ONLY public.agents
    ADD CONSTRAINT agents_linked_collector_fkey FOREIGN KEY (linked_collector) REFERENCES public.agents(id) ON DELETE SET NULL;

ALTER TABLE ONLY public.package_offers
    ADD CONSTRAINT package_offers_agent_id_fkey FOREIGN KEY (agent_id) REFERENCES public.agents(id) ON DELETE CASCADE;

ALTER TABLE ONLY public.package_offers
    ADD CONSTRAINT package_offers_artifact_id_fkey FOREIGN KEY (artifact_id) REFERENCES public.artifacts(id);

ALTER TABLE ONLY public.rollout_events
    ADD CONSTRAINT rollout_events_rollout_id_fkey FOREIGN KEY (rollout_id) REFERENCES public.rollouts(id) ON DELETE CASCADE;

ALTER TABLE ONLY public.rollout_targets
    ADD CONSTRAINT rollout_targets_rollout_id_fkey FOREIGN KEY (rollout_id) REFERENCES public.rollouts(id) ON DELETE CASCADE;

ALTER TABLE ONLY public.rollout_waves
    ADD CONSTRAINT rollout_waves_rollout_id_fkey FOREIGN KEY (rollout_id) REFERENCES public.rollouts(id) ON DELETE CASCADE;

ALTER TABLE ONLY public.sessions
    ADD CONSTRAINT sessions_user_id_fkey FOREIGN KEY (user_id) REFERENCES public.users(id) ON DELETE CASCADE;

