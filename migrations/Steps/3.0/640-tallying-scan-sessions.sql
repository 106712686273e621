-- The session that a visit counts for, even after its ticket or the sessions have changed.
ALTER TABLE tally_event ADD COLUMN session_id $uuid$;
ALTER TABLE tally_entry ADD COLUMN session_id $uuid$;
ALTER TABLE tally_entry ADD COLUMN is_irregular boolean NOT NULL DEFAULT FALSE;
CREATE INDEX tally_entry_irregular ON tally_entry (campaign, time) WHERE is_irregular;

CREATE TABLE tally_session_run (
  campaign   $key$  NOT NULL,
  session_id $uuid$ NOT NULL,
  starts_at  bigint NOT NULL,
  ends_at    bigint NOT NULL,
  PRIMARY KEY (campaign, ends_at)
);
