-- Keeps releases up to 0.6.0 from starting, because they misread what later replicas store.
-- Rolling update: not compatible, but only for releases up to 0.6.0. Release 0.7.0 has schema level 79 and still runs.
-- Compatibility level: raised to 00079

-- A replica checks the level only at its start. A running one sends a heartbeat at least every ten seconds.
DO $$
DECLARE
  running text := (
    SELECT string_agg(id, ', ' ORDER BY id) FROM replicas
    WHERE version ~ '^0[.][1-6][.]' AND heartbeat_at > clock_timestamp() - interval '1 minute');
BEGIN
  IF running IS NOT NULL THEN
    RAISE 'these replicas run release 0.6.0 or earlier: %; stop them, or upgrade them to 0.7.0 first (a killed replica counts for one minute)', running;
  END IF;
END $$;

UPDATE schema_compat SET min_binary_schema = 79;
