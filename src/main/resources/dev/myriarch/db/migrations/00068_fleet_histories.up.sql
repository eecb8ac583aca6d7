-- What each fleet runs, what waits, and why. The leader fills it for existing fleets.
-- Rolling update: expand only. The version before does not read the table, and an outdated row is shown as such.
-- Compatibility level: unchanged

CREATE TABLE fleet_histories (
  fleet text PRIMARY KEY,
  -- New with each write.
  version uuid NOT NULL,
  -- The active revision at that write. Its files stay in kept_revisions, to be compared with the next one.
  revision text NOT NULL,
  -- JSON that only the server parses.
  state text NOT NULL
);
