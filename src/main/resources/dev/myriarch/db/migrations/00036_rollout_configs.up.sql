-- Lets the retention ask whether a rollout refers to a configuration without reading the targets of all rollouts.
-- Rolling update: expand only. Triggers note what a replica of the version before writes.
-- Compatibility level: unchanged

-- What targets go from and to, once for each rollout. Indexes on the targets would cost with every step of a target.
CREATE TABLE rollout_configs (
  hash text NOT NULL,
  rollout_id uuid NOT NULL REFERENCES rollouts (id) ON DELETE CASCADE,
  PRIMARY KEY (hash, rollout_id)
);
CREATE INDEX rollout_configs_rollout ON rollout_configs (rollout_id);

CREATE FUNCTION rollout_configs_add() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT AS $$
BEGIN
  INSERT INTO rollout_configs
    SELECT DISTINCT hash, rollout_id
    FROM added JOIN rollouts r ON r.id = added.rollout_id, unnest(ARRAY[added.from_ref, added.to_ref]) AS hash
    WHERE r.kind = 'config'
  ON CONFLICT DO NOTHING;
  RETURN NULL;
END
$$;
CREATE TRIGGER rollout_configs_add AFTER INSERT ON rollout_targets REFERENCING NEW TABLE AS added
  FOR EACH STATEMENT EXECUTE FUNCTION rollout_configs_add();

-- What the target referred to before stays until its rollout goes.
CREATE FUNCTION rollout_configs_change() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT AS $$
BEGIN
  INSERT INTO rollout_configs
    SELECT unnest(ARRAY[NEW.from_ref, NEW.to_ref]), id FROM rollouts WHERE id = NEW.rollout_id AND kind = 'config'
  ON CONFLICT DO NOTHING;
  RETURN NULL;
END
$$;
CREATE TRIGGER rollout_configs_change AFTER UPDATE OF from_ref, to_ref ON rollout_targets
  FOR EACH ROW WHEN (NEW.from_ref <> OLD.from_ref OR NEW.to_ref <> OLD.to_ref)
  EXECUTE FUNCTION rollout_configs_change();

-- The triggers keep everybody from writing until the migration is committed.
INSERT INTO rollout_configs
  SELECT DISTINCT unnest(ARRAY[from_ref, to_ref]), rollout_id FROM (
    SELECT DISTINCT t.rollout_id, t.from_ref, t.to_ref
    FROM rollout_targets t JOIN rollouts r ON r.id = t.rollout_id WHERE r.kind = 'config') AS changes;
