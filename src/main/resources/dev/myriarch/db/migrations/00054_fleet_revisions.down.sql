ALTER TABLE fleet_pins DROP COLUMN declared_as, DROP COLUMN reverted_declared_as, DROP COLUMN released_by;
ALTER TABLE fleet_baselines DROP COLUMN recorded_revision;
ALTER TABLE rollouts DROP COLUMN purpose, DROP COLUMN recorded_at;
DROP TABLE fleet_revisions;
