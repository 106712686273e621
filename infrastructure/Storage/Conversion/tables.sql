-- Converts the tables of version 1.0.0 to the baseline. It runs on SQLite and on PostgreSQL, in one transaction with
-- tables-sqlite.sql or tables-postgres.sql.

-- A blocked ticket is not expected, so the covering indexes of the attendee list include that column.
ALTER TABLE tally_entry ADD COLUMN blocked boolean NOT NULL DEFAULT FALSE;
UPDATE tally_entry SET blocked = TRUE WHERE certificate IN (SELECT certificate FROM tally_attendee WHERE blocked);

DROP INDEX tally_entry_zone;
CREATE INDEX tally_entry_zone ON tally_entry (
  campaign, zone, time, ticket_type, valid_from, valid_until, revoked, blocked, certificate);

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

ALTER TABLE tally_reader ADD COLUMN synced_before_epoch bigint;

-- Erasures left addresses in the keys of two kinds of mail rows. A tombstone (state 4) was a hash that included the
-- address. Test tickets and replies to unknown senders were missed, and it is no longer known whose they were, so all
-- finished ones are deleted.
DELETE FROM mail
WHERE state = 4 OR (state <> 1 AND (id LIKE 'ticket-test-%' OR id LIKE 'print-unknown-%'));

-- Record the baseline as applied. Version 1.0.0 refuses a database whose journal lists scripts that it does not know.
DELETE FROM schemaversions;
INSERT INTO schemaversions (scriptname, applied) VALUES
  ('tables/meetings-001-baseline.sql', CURRENT_TIMESTAMP),
  ('tables/notifications-001-baseline.sql', CURRENT_TIMESTAMP),
  ('tables/permits-001-baseline.sql', CURRENT_TIMESTAMP),
  ('tables/platform-001-baseline.sql', CURRENT_TIMESTAMP),
  ('tables/printing-001-baseline.sql', CURRENT_TIMESTAMP),
  ('tables/tallying-001-baseline.sql', CURRENT_TIMESTAMP);
