UPDATE agents SET last_seen_at = heard_at FROM online_agents
  WHERE agent_id = id AND heard_at > COALESCE(last_seen_at, '-infinity');
DROP TRIGGER online_agents_note ON agents;
DROP FUNCTION online_agents_note, online_agent_heard_at, online_agents_hear;
DROP TABLE online_agents;
ALTER TABLE replicas DROP COLUMN knew_online_agents_at;
