-- The certificates that readers added for visitors without a ticket. A row is written before its certificate.
-- reader_id: the reader's public ID. state: a WalkInState. has_mail: whether the row counts against the mail limit.
CREATE TABLE tally_walk_in (
  certificate $uuid$   NOT NULL PRIMARY KEY,
  campaign    $key$    NOT NULL,
  reader_id   $uuid$   NOT NULL,
  reader_name text     NOT NULL,
  added_at    bigint   NOT NULL,
  state       smallint NOT NULL,
  has_mail    boolean  NOT NULL
);

CREATE INDEX tally_walk_in_reader ON tally_walk_in (reader_id, certificate);
