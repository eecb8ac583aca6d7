DROP FUNCTION rollout_configs_add, rollout_configs_change CASCADE;
DROP TABLE rollout_configs;
