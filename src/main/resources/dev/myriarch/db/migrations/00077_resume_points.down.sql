ALTER TABLE agents DROP COLUMN resume_connection, DROP COLUMN resume_sequence,
  DROP COLUMN resume_fingerprint;
