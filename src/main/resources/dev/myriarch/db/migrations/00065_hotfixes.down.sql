ALTER TABLE replicas DROP COLUMN knew_hotfixes_at;
DROP TABLE hotfix_revisions;
ALTER TABLE fleet_promotions DROP COLUMN hotfixes;
