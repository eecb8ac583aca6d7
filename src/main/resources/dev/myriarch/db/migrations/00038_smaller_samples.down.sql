DO $$
DECLARE
  busy regclass[] := '{agents, agent_listing, agent_events, agent_components, troubled_collectors, rollout_targets}';
  field record;
BEGIN
  FOR field IN SELECT * FROM pg_attribute WHERE attrelid = ANY (busy) AND attnum > 0 AND NOT attisdropped LOOP
    EXECUTE format('ALTER TABLE %s ALTER %I SET STATISTICS -1', field.attrelid::regclass, field.attname);
  END LOOP;
  FOR field IN
    SELECT attrelid, attnum FROM pg_index JOIN pg_attribute ON attrelid = indexrelid
    WHERE indrelid = ANY (busy) AND indkey[attnum - 1] = 0
  LOOP
    EXECUTE format('ALTER INDEX %s ALTER %s SET STATISTICS -1', field.attrelid::regclass, field.attnum);
  END LOOP;
END
$$;
