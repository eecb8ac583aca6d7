-- Gives a code, flag or column to each fact that a row has only as a sentence.
-- Rolling update: expand only. The version before writes the codes and flags itself. The database derives the columns
-- from the sentences, which both versions write and the version before reads.
-- Compatibility level: unchanged

-- StatusCause. A rollout that has run can quote a collector's log in its reason, so only a prefix counts there.
-- A paused rollout counts as changed, so that a replica that has already read it cannot overwrite the annotation.
UPDATE rollouts r
SET annotations = annotations || jsonb_build_object('statusCause', old.cause),
  updated_at = updated_at + old.tick, recorded_at = recorded_at + old.tick
FROM (
  SELECT id, CASE status WHEN 'paused' THEN interval '1 microsecond' ELSE interval '0' END AS tick,
    jsonb_build_object('reason', status_reason,
      'code', CASE status WHEN 'paused' THEN 'operatorPause' ELSE 'deletedWhilePaused' END) AS cause
  FROM rollouts, (VALUES (
    'it still has the change of rollout [0-9a-f-]{36}, which an operator (paused|rolled back)($|[:;] )')) AS pause (carried)
  WHERE status = 'superseded' AND status_reason = 'the fleet was deleted or renamed in Git while the rollout was paused'
    OR status = 'paused' AND (status_reason ~ '^paused($|[:;] )'
      OR started_at IS NOT NULL AND status_reason ~ ('^' || carried)
      OR started_at IS NULL AND annotations -> 'pauseCarriedFrom' IS NOT NULL AND status_reason ~ ('(^|; )' || carried))
) AS old
WHERE r.id = old.id AND annotations -> 'statusCause' IS DISTINCT FROM old.cause;

UPDATE rollout_events SET details = details || jsonb_build_object('pause', text)
WHERE type = 'paused' AND details -> 'pause' IS NULL AND (text = 'paused' OR starts_with(text, 'paused: '));

-- Takes and returns JSON as text: marks and kv store it so, and jsonb rejects an escaped NUL in it.
CREATE FUNCTION finding_with_trait(finding text) RETURNS text LANGUAGE sql AS $$
  SELECT CASE
    WHEN finding ~ '"trait":' THEN finding
    WHEN finding ~ '"text": ?"expected from an earlier stage: ' AND finding ~ '"acceptedBy":'
      THEN '{"trait":"IN_ADVANCE",' || substr(finding, 2)
    WHEN finding ~ '"code": ?"exports_fail"' AND finding ~ ' lost: neither sent, failed nor queued'
      THEN '{"trait":"SILENT_LOSS",' || substr(finding, 2)
    ELSE finding END
$$;

UPDATE rollouts SET analysis = jsonb_set(analysis, '{findings}', (
  SELECT jsonb_agg(finding_with_trait(finding::text)::jsonb ORDER BY number)
  FROM jsonb_array_elements(analysis -> 'findings') WITH ORDINALITY AS findings (finding, number)))
WHERE EXISTS (SELECT FROM jsonb_array_elements(analysis -> 'findings') AS finding
  WHERE finding_with_trait(finding::text) <> finding::text);

UPDATE fleet_marks SET mark = mark || jsonb_build_object('finding', finding_with_trait(mark ->> 'finding'))
WHERE finding_with_trait(mark ->> 'finding') <> mark ->> 'finding';

UPDATE kv SET value = convert_to(finding_with_trait(convert_from(value, 'UTF8')), 'UTF8')
WHERE starts_with(key, 'rollout/accepted/');

DROP FUNCTION finding_with_trait;

CREATE FUNCTION doubt_with_flag(doubt jsonb) RETURNS jsonb LANGUAGE sql AS $$
  SELECT CASE WHEN doubt ->> 'text' LIKE ANY (ARRAY['%there are no reports from before the change to compare with',
      '%before the change, so the declared factor cannot be measured'])
    THEN '{"noBaseline": true}' || doubt ELSE doubt END
$$;

UPDATE rollouts SET analysis = jsonb_set(analysis, '{doubts}', (
  SELECT jsonb_agg(doubt_with_flag(doubt) ORDER BY number)
  FROM jsonb_array_elements(analysis -> 'doubts') WITH ORDINALITY AS doubts (doubt, number)))
WHERE EXISTS (SELECT FROM jsonb_array_elements(analysis -> 'doubts') AS doubt WHERE doubt_with_flag(doubt) <> doubt);

DROP FUNCTION doubt_with_flag;

UPDATE fleet_marks SET mark = '{"onlyUptime": true}' || mark
WHERE mark ->> 'waitsFor' LIKE '% to run for longer than the fault took to show';

-- The context of an issue is the end of its message, from the last mention of a sample or derived agent.
CREATE FUNCTION issues_with_fields(issues jsonb) RETURNS jsonb LANGUAGE sql AS $$
  SELECT jsonb_agg(
    CASE WHEN issue ->> 'code' = 'component_field_type' AND message LIKE '%takes a number as nanoseconds%'
      THEN '{"acceptedValue": true}'::jsonb ELSE '{}' END
    || CASE WHEN parts IS NOT NULL AND issue -> 'context' IS NULL
      THEN jsonb_build_object('text', parts[1], 'context', parts[2], 'derived', parts[3] = 'rendered for') ELSE '{}' END
    || issue ORDER BY number)
  FROM jsonb_array_elements(issues) WITH ORDINALITY AS listed (issue, number),
    LATERAL (VALUES (issue ->> 'message')) AS whole (message),
    regexp_match(message, '^(.*)( \((sample agent|rendered for) .*)$') AS parts
$$;

UPDATE gitops_status SET issues = issues_with_fields(issues) WHERE issues <> issues_with_fields(issues);
UPDATE gitops_syncs SET issues = issues_with_fields(issues)
WHERE issues::text ~ '\((sample agent|rendered for) |as nanoseconds';

DROP FUNCTION issues_with_fields;

-- Releases with a schema below 74 have no undo of a commit, so such a reason is an operator's own. It gets the prefix
-- that UndoReason gives it.
UPDATE fleet_pins SET reason = 'revert: ' || reason
WHERE reason ~ '^undo of [0-9a-f]{12}: ' AND requested_at < (SELECT applied_at FROM schema_migrations WHERE version = 74);

-- The first 12 digits of the commit that the pin undoes; null for the pin of a revert.
ALTER TABLE fleet_pins ADD COLUMN undone_commit text
  GENERATED ALWAYS AS (substring(reason FROM '^undo of ([0-9a-f]{12}): ')) STORED;

-- Null without a conflict, and for a copied identity. A trigger sets it, because a generated column would rewrite the table.
ALTER TABLE agents ADD COLUMN conflict_cause text;
ALTER TABLE agents ALTER conflict_cause SET STATISTICS 0;
CREATE FUNCTION agents_conflict_cause() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  NEW.conflict_cause := CASE NEW.conflict_reason
    WHEN 'another credential claims this agent' THEN 'another_credential'
    WHEN 'a second agent uses this host''s credential' THEN 'second_agent' END;
  RETURN NEW;
END
$$;
CREATE TRIGGER agents_conflict_cause BEFORE UPDATE OF conflict_reason ON agents
  FOR EACH ROW EXECUTE FUNCTION agents_conflict_cause();
UPDATE agents SET conflict_reason = conflict_reason WHERE conflict_at IS NOT NULL;

-- The fleets that match the collector with the same priority; null in any other state.
ALTER TABLE troubled_collectors ADD COLUMN tied_fleets text[] GENERATED ALWAYS AS (
  CASE state WHEN 'several_fleets' THEN regexp_split_to_array(
    substring(cause FROM '^fleets (.+) (?:both|all) match, with the same priority -?\d+$'), ', | and ') END) STORED;
ALTER TABLE troubled_collectors ALTER tied_fleets SET STATISTICS 0;
