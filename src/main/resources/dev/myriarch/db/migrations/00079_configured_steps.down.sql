ALTER TABLE rendered_configs DROP COLUMN steps;
