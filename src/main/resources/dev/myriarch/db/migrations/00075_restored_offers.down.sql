ALTER TABLE agents DROP COLUMN offer_restored_at;
