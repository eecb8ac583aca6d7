-- Prepends the byte order mark to stored repository files in UTF-16 without one, which are not read as text.
-- Rolling update: expand only. The version before reads the same text, and the trigger marks the files that it applies.
-- Compatibility level: unchanged

-- The version before takes a file of even length for UTF-16 if it starts with two ASCII characters.
CREATE FUNCTION missing_byte_order_mark(body bytea) RETURNS bytea LANGUAGE sql IMMUTABLE
RETURN CASE
  WHEN length(body) % 2 = 1 THEN NULL
  WHEN encode(substr(body, 1, 4), 'hex') ~ '^((?!00)[0-7].00){2}$' THEN '\xfffe'::bytea
  WHEN encode(substr(body, 1, 4), 'hex') ~ '^(00(?!00)[0-7].){2}$' THEN '\xfeff'::bytea
END;

CREATE FUNCTION add_byte_order_mark() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  NEW.body := COALESCE(missing_byte_order_mark(NEW.body) || NEW.body, NEW.body);
  RETURN NEW;
END
$$;

-- Replicas write the three tables under this lock.
SELECT FROM gitops_status FOR UPDATE;

CREATE TRIGGER add_byte_order_mark BEFORE INSERT OR UPDATE ON gitops_files
FOR EACH ROW EXECUTE FUNCTION add_byte_order_mark();

UPDATE gitops_files SET body = missing_byte_order_mark(body) || body
WHERE missing_byte_order_mark(body) IS NOT NULL;

-- The key of a kept file is the hash of its content. The server deletes the rows that no revision uses.
WITH marked AS MATERIALIZED (
  SELECT hash AS old_hash, sha256(mark || body) AS hash, mark || body AS body
  FROM kept_files, missing_byte_order_mark(body) AS mark WHERE mark IS NOT NULL
), added AS (
  INSERT INTO kept_files (hash, body) SELECT hash, body FROM marked ON CONFLICT DO NOTHING
)
UPDATE kept_revisions r SET hashes = ARRAY(
  SELECT COALESCE(m.hash, file.hash)
  FROM unnest(r.hashes) WITH ORDINALITY AS file (hash, position)
  LEFT JOIN marked m ON m.old_hash = file.hash ORDER BY file.position)
WHERE r.hashes && ARRAY(SELECT old_hash FROM marked);
