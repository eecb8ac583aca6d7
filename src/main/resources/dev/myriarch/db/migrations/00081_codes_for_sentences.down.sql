ALTER TABLE troubled_collectors DROP COLUMN tied_fleets;
DROP FUNCTION agents_conflict_cause CASCADE;
ALTER TABLE agents DROP COLUMN conflict_cause;
ALTER TABLE fleet_pins DROP COLUMN undone_commit;
