-- The attendee list by zone, day and ticket type. AttendanceIndex derives these tables from tally_certificate and
-- tally_event. They start empty, so every campaign is indexed again after the upgrade.
-- They replace tally_person, tally_conflict and tally_person_cursor. Processes of version 0.1.0 still write those
-- during a rolling upgrade, so they can be dropped only in the next release.

-- certificate: the attendee's current certificate, here and in the tables below.
-- valid_from, valid_until: the validity. The earliest and the latest possible time stand for no limit.
-- inside_until: the latest inside_until of the attendee's rows in tally_stay, or 0 if there are none.
CREATE TABLE tally_attendee (
  certificate  $uuid$  NOT NULL PRIMARY KEY,
  campaign     $key$   NOT NULL,
  name         text    NOT NULL,
  email        text,
  reference    text,
  name_key     $key$   NOT NULL,
  search_key   $key$   NOT NULL,
  ticket_type  $key$,
  valid_from   bigint  NOT NULL,
  valid_until  bigint  NOT NULL,
  revoked      boolean NOT NULL,
  blocked      boolean NOT NULL,
  inside_until bigint  NOT NULL,
  first_entry  bigint,
  gate         text
);

-- Searches, filters and totals read this index alone.
CREATE INDEX tally_attendee_name ON tally_attendee (
  campaign, name_key, certificate, revoked, inside_until, first_entry, ticket_type, valid_from, valid_until, search_key);
CREATE INDEX tally_attendee_arrival ON tally_attendee (campaign, first_entry) WHERE first_entry IS NOT NULL;

-- The export of the attendees who came reads its rows and their order from this index alone.
CREATE INDEX tally_attendee_export ON tally_attendee (
  campaign, name_key, certificate, revoked, inside_until, first_entry, ticket_type, gate) WHERE first_entry IS NOT NULL;

-- The admitted entries that were not undone. A row has a time instead of a day, so that changing the event's time zone
-- or the end of a zone's day needs no new indexing. The last four columns repeat the attendee's, to avoid a join.
CREATE TABLE tally_entry (
  event_id    $uuid$  NOT NULL PRIMARY KEY,
  campaign    $key$   NOT NULL,
  certificate $uuid$  NOT NULL,
  zone        $key$   NOT NULL,
  time        bigint  NOT NULL,
  gate        text,
  ticket_type $key$,
  valid_from  bigint  NOT NULL,
  valid_until bigint  NOT NULL,
  revoked     boolean NOT NULL
);

CREATE INDEX tally_entry_attendee ON tally_entry (certificate, time, event_id, zone);
CREATE INDEX tally_entry_zone ON tally_entry (
  campaign, zone, time, ticket_type, valid_from, valid_until, revoked, certificate);

-- The zones in which an attendee's last passage is an entry. inside_until: the time of the automatic check-out, or the
-- latest possible time. Queries compare it with the current time, so a check-out needs no write.
CREATE TABLE tally_stay (
  certificate  $uuid$ NOT NULL,
  zone         $key$  NOT NULL,
  inside_until bigint NOT NULL,
  PRIMARY KEY (certificate, zone)
);

-- event_id: the entry that should have been refused. reason: the refusal that it should have received (ScanAnswer).
-- first_reader_name, first_time: the earlier entry of a duplicate, as known when the conflict was indexed.
CREATE TABLE tally_open_conflict (
  event_id          $uuid$   NOT NULL PRIMARY KEY,
  campaign          $key$    NOT NULL,
  certificate       $uuid$   NOT NULL,
  zone              $key$    NOT NULL,
  reason            smallint NOT NULL,
  first_reader_name text     NOT NULL,
  first_time        bigint   NOT NULL
);

CREATE INDEX tally_open_conflict_attendee ON tally_open_conflict (campaign, certificate);

-- The last certificate change and the last log position that the tables above reflect.
CREATE TABLE tally_attendee_cursor (
  campaign $key$  NOT NULL PRIMARY KEY,
  change   bigint NOT NULL,
  place    bigint NOT NULL
);
