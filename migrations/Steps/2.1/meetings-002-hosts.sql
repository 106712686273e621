-- Who meets whom. The grain state can be encrypted, so AppointmentBackfill fills in existing meetings after the start.
-- guest_names: those of the first guests, as one text, or NULL until the meeting's grain has written these columns.
-- guest_links: the number of guests who have a personal link.
ALTER TABLE meeting ADD COLUMN ends bigint;
ALTER TABLE meeting ADD COLUMN guest_names text;
ALTER TABLE meeting ADD COLUMN guest_links integer NOT NULL DEFAULT 0;

CREATE INDEX meeting_ends ON meeting (ends);
CREATE INDEX meeting_backfill ON meeting (number) WHERE guest_names IS NULL;

-- link: the number of the host's personal link, or 0 for the name on the shared link. created: when that link was made.
-- host_key: the ID of a staff account, or a key of an outside host's name.
-- stands_in_for: the ID of the staff account from which the meeting was handed over.
CREATE TABLE meeting_host (
  meeting       $key$   NOT NULL,
  link          integer NOT NULL,
  host_key      $key$   NOT NULL,
  name          text    NOT NULL,
  created       bigint  NOT NULL,
  stands_in_for text,
  PRIMARY KEY (meeting, link)
);
