-- The valid tickets that a restore found in the replaced database, but not in the backup.
-- email: the attendee's address, or else the buyer's, or an empty string. listed_at: the time of the restore.
-- replaces: the backup's certificate that this one replaced, or NULL. is_transfer: whether that was another person's.
CREATE TABLE tally_lost_ticket (
  certificate $uuid$  NOT NULL PRIMARY KEY,
  campaign    $key$   NOT NULL,
  name        text    NOT NULL,
  name_key    $key$   NOT NULL,
  email       text    NOT NULL,
  ticket_type $key$,
  replaces    $uuid$,
  is_transfer boolean NOT NULL,
  listed_at   bigint  NOT NULL
);
CREATE INDEX tally_lost_ticket_campaign ON tally_lost_ticket (campaign, name_key);
