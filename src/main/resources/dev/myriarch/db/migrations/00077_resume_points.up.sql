-- Stores the last sequence number of a connection that a replica closed in order. It counts while resume_connection = connection_id.
-- Rolling update: expand only. The version before replaces connection_id at each connection, which invalidates the number.
-- Compatibility level: unchanged

ALTER TABLE agents ADD COLUMN resume_connection uuid, ADD COLUMN resume_sequence bigint,
  ADD COLUMN resume_fingerprint text;
ALTER TABLE agents ALTER resume_connection SET STATISTICS 0, ALTER resume_sequence SET STATISTICS 0,
  ALTER resume_fingerprint SET STATISTICS 0;
