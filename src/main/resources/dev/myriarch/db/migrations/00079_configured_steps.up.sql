-- Stores all steps of a configuration, so that a diff can name the changed steps and their arguments. NULL means unknown.
-- Rolling update: expand only. The version before stores configurations without steps, whose diffs name none.
-- Compatibility level: unchanged

ALTER TABLE rendered_configs ADD COLUMN steps jsonb;
