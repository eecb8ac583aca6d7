ALTER TABLE rendered_configs DROP COLUMN masks;
