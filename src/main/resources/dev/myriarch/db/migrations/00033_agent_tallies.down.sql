DROP FUNCTION agent_tallies_clear, troubled_collectors_note, agent_components_note, agent_tallies_note CASCADE;
DROP FUNCTION collector_is_troubled, agent_platform, agent_tallies_move;
DROP INDEX agents_offline, agents_conflicts;
DROP TABLE troubled_collectors, agent_components, agent_tallies;
