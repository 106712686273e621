-- The dates or time slots of an event. Only ScheduleGrain adds and changes rows.
-- places: NULL for no limit. revision: the number of times that the session was moved or called off.
CREATE TABLE tally_session (
  id            $uuid$  NOT NULL PRIMARY KEY,
  campaign      $key$   NOT NULL,
  starts_at     bigint  NOT NULL,
  ends_at       bigint  NOT NULL,
  places        integer,
  is_called_off boolean NOT NULL DEFAULT FALSE,
  revision      integer NOT NULL DEFAULT 0
);

CREATE INDEX tally_session_start ON tally_session (campaign, starts_at, ends_at, id);
CREATE INDEX tally_session_end ON tally_session (campaign, ends_at);

-- People tell sessions apart by their times. This also makes adding them idempotent.
CREATE UNIQUE INDEX tally_session_times ON tally_session (campaign, starts_at, ends_at) WHERE NOT is_called_off;

ALTER TABLE tally_certificate ADD COLUMN session_id $uuid$;
CREATE INDEX tally_certificate_session ON tally_certificate (session_id, revoked) WHERE session_id IS NOT NULL;

ALTER TABLE tally_attendee ADD COLUMN session_id $uuid$;
CREATE INDEX tally_attendee_session ON tally_attendee (campaign, session_id, name_key, certificate)
  WHERE session_id IS NOT NULL;
