ALTER TABLE fleet_promotions DROP COLUMN details;
