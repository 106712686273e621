-- A blocked ticket is not expected, so the indexes that answer the lists and totals on their own need that column.
DROP INDEX tally_attendee_name;
CREATE INDEX tally_attendee_name ON tally_attendee (
  campaign, name_key, certificate, revoked, blocked, inside_until, first_entry, ticket_type, valid_from, valid_until,
  search_key);

DROP INDEX tally_attendee_surname;
CREATE INDEX tally_attendee_surname ON tally_attendee (
  campaign, surname_key, certificate, revoked, blocked, inside_until, first_entry, ticket_type, valid_from, valid_until,
  search_key);

DROP INDEX tally_attendee_export;
CREATE INDEX tally_attendee_export ON tally_attendee (
  campaign, name_key, certificate, revoked, blocked, inside_until, first_entry, ticket_type, gate)
  WHERE first_entry IS NOT NULL;

-- blocked: repeats the attendee's, like revoked.
ALTER TABLE tally_entry ADD COLUMN blocked boolean NOT NULL DEFAULT FALSE;
UPDATE tally_entry SET blocked = TRUE WHERE certificate IN (SELECT certificate FROM tally_attendee WHERE blocked);

DROP INDEX tally_entry_zone;
CREATE INDEX tally_entry_zone ON tally_entry (
  campaign, zone, time, ticket_type, valid_from, valid_until, revoked, blocked, certificate);
