DROP TABLE destination_outages;
CREATE OR REPLACE FUNCTION agent_flow_cause(dropping agent_dropping) RETURNS text LANGUAGE sql IMMUTABLE AS $$
  SELECT dropping.component_id || ': ' || CASE dropping.reason
    WHEN 'export_failed' THEN 'exports of ' || dropping.signal || ' are failing'
    WHEN 'queue_stalled' THEN dropping.signal || ' are queued and nothing is sent'
    ELSE dropping.signal || ' are being refused' END
$$;
ALTER TABLE fleet_flows DROP COLUMN agents_queued;
ALTER TABLE agent_dropping DROP COLUMN is_silent;
ALTER TABLE agent_flows DROP COLUMN balance, DROP COLUMN is_queued, DROP COLUMN queue_full_at;
