-- Why each revision of a promotion waits, as the leader has decided it.
-- Rolling update: expand only. The version before compares the whole column state, so new fields need their own column.
-- Compatibility level: unchanged

ALTER TABLE fleet_promotions ADD COLUMN details jsonb NOT NULL DEFAULT '{}';
