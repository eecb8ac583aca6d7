DROP TRIGGER agent_listing_offline_health ON agent_listing;
DROP FUNCTION agent_listing_offline_health;

UPDATE agent_listing SET health = CASE WHEN agents.healthy THEN 'healthy' ELSE 'unhealthy' END
FROM agents WHERE agents.id = agent_id AND NOT agents.online AND agents.healthy IS NOT NULL;
