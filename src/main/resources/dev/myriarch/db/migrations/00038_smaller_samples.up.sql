-- Every agent's row changes twice a minute, so autovacuum analyzes the table whenever it comes. With the default
-- sample of 30,000 rows that took a core for seconds each time. The column that wants most decides how large the
-- sample is, also that of an index; 20 is 6,000 rows. No condition uses statistics of the agents' documents.
-- Rolling update: expand only. Only the planner sees it.
-- Compatibility level: unchanged

DO $$
DECLARE
  busy regclass[] := '{agents, agent_listing, agent_events, agent_components, troubled_collectors, rollout_targets}';
  field record;
BEGIN
  FOR field IN SELECT * FROM pg_attribute WHERE attrelid = ANY (busy) AND attnum > 0 AND NOT attisdropped LOOP
    EXECUTE format('ALTER TABLE %s ALTER %I SET STATISTICS %s', field.attrelid::regclass, field.attname,
      CASE WHEN field.attrelid = 'agents'::regclass AND field.atttypid = 'jsonb'::regtype THEN 0 ELSE 20 END);
  END LOOP;
  FOR field IN
    SELECT attrelid, attnum FROM pg_index JOIN pg_attribute ON attrelid = indexrelid
    WHERE indrelid = ANY (busy) AND indkey[attnum - 1] = 0
  LOOP
    EXECUTE format('ALTER INDEX %s ALTER %s SET STATISTICS 20', field.attrelid::regclass, field.attnum);
  END LOOP;
END
$$;
