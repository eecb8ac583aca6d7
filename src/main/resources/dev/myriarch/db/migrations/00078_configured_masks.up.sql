-- Stores the masking steps of a configuration by processor ID, because its generated statements do not show their arguments.
-- Rolling update: expand only. The version before stores configurations without steps, whose edited masks count as altered.
-- Compatibility level: unchanged

ALTER TABLE rendered_configs ADD COLUMN masks jsonb NOT NULL DEFAULT '{}';
