-- The rules from which sessions were added. A row is deleted with the last of its sessions.
-- rule: the RepeatRule as JSON. places: those of a new session, or NULL for no limit.
-- last_original: the local time in ISO 8601 that the rule gave its last date. An extension begins after it.
-- Owner: grains/Tallying/Events
CREATE TABLE tally_series (
  campaign      $key$  NOT NULL,
  id            $uuid$ NOT NULL,
  rule          text   NOT NULL,
  last_original $key$  NOT NULL,
  places        integer,
  PRIMARY KEY (campaign, id)
);

-- series_id: NULL for a single session, and for those of version 2.1 until staff confirm a rule for them.
-- original_starts_at: the start that the series gave the session. is_edited: its times or places were changed since.
ALTER TABLE tally_session ADD COLUMN series_id $uuid$;
ALTER TABLE tally_session ADD COLUMN original_starts_at bigint;
ALTER TABLE tally_session ADD COLUMN is_edited boolean NOT NULL DEFAULT FALSE;

CREATE INDEX tally_session_series ON tally_session (campaign, series_id) WHERE series_id IS NOT NULL;
