-- Marks the desired configurations that come from a restored backup, with the time of the review (ADR 0035).
-- Rolling update: expand only. The version before ignores the mark, and sends these configurations.
-- Compatibility level: unchanged

ALTER TABLE agents ADD COLUMN offer_restored_at timestamptz;
ALTER TABLE agents ALTER offer_restored_at SET STATISTICS 20;
CREATE INDEX agents_restored_offers ON agents (fleet_name, offer_restored_at) WHERE offer_restored_at IS NOT NULL;
