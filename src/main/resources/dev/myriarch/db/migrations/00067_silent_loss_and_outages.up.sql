-- Items that exporters lose without an error, data that waits in queues, and outages of destinations.
-- Rolling update: expand only. The version before leaves the new columns and the table as they are.
-- Compatibility level: unchanged

ALTER TABLE agent_flows
  ADD COLUMN balance bytea NOT NULL DEFAULT '',
  -- These two count only while the agent has a row in agent_dropping.
  ADD COLUMN is_queued boolean NOT NULL DEFAULT false,
  ADD COLUMN queue_full_at timestamptz;
ALTER TABLE agent_flows
  ALTER balance SET STATISTICS 0,
  ALTER is_queued SET STATISTICS 20,
  ALTER queue_full_at SET STATISTICS 0;
ALTER TABLE agent_dropping ADD COLUMN is_silent boolean NOT NULL DEFAULT false;
ALTER TABLE fleet_flows ADD COLUMN agents_queued integer NOT NULL DEFAULT 0;

-- The words are those of Dropping.describe.
CREATE OR REPLACE FUNCTION agent_flow_cause(dropping agent_dropping) RETURNS text LANGUAGE sql IMMUTABLE AS $$
  SELECT dropping.component_id || ': ' || CASE dropping.reason
    WHEN 'export_failed' THEN CASE WHEN dropping.is_silent
      THEN dropping.signal || ' are lost without an error; check the disk of its queue'
      ELSE 'exports of ' || dropping.signal || ' are failing' END
    WHEN 'queue_stalled' THEN dropping.signal || ' are queued and nothing is sent'
    ELSE dropping.signal || ' are being refused' END
$$;

-- One row for each fleet in an outage. The leader replaces all rows with each check.
CREATE TABLE destination_outages (
  destination text NOT NULL,
  fleet text NOT NULL,
  since timestamptz NOT NULL,
  confirmed_at timestamptz NOT NULL,
  checked_at timestamptz NOT NULL,
  exporters text[] NOT NULL,
  agents uuid[] NOT NULL,
  queued integer NOT NULL,
  full_at timestamptz,
  cause text NOT NULL,
  is_control boolean NOT NULL,
  PRIMARY KEY (destination, fleet)
);
