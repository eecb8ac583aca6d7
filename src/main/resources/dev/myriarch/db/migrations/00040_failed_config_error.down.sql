ALTER TABLE agents DROP COLUMN failed_config_at, DROP COLUMN failed_config_error;
