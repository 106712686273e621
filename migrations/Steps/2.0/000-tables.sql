-- Converts the tables of format 1.0.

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

-- An API key's last request was stored with its path, which can identify a person and which erasures missed.
UPDATE api_token SET used_for = NULL;

-- The scan log stores what an event changed (ScanEffect) instead of an outcome, which mostly repeated the answer.
-- Types: 1 entry, 3 exit, 4 undo, 7 resolution. The answer 1 is "admitted".
DROP INDEX tally_event_unmigrated;
ALTER TABLE tally_event DROP COLUMN visit;
ALTER TABLE tally_event RENAME COLUMN outcome TO effect;
UPDATE tally_event SET effect = CASE
    WHEN type = 1 AND answer = 1 THEN 2                   -- admitted, but not "first": Conflict
    WHEN type = 3 AND effect = 8 THEN 3                   -- left: CheckedOut
    WHEN type NOT IN (4, 7) THEN 0                        -- the answer says it all: None
    WHEN effect = 10 THEN 4                               -- undone: CheckInUndone
    WHEN effect = 11 THEN 5                               -- reinstated: CheckOutUndone
    WHEN effect = 14 THEN 6                               -- resolved: ConflictResolved
    WHEN effect = 3 AND related_event IS NOT NULL THEN 7  -- unknown, with a target: AwaitingTarget
    WHEN effect = 3 THEN 8                                -- unknown: Rejected
    WHEN effect = 4 THEN 9                                -- foreign: WrongCampaign
    ELSE 0 END                                            -- unchanged: None
WHERE effect <> 1;                                        -- first: CheckedIn has the same number

-- On PostgreSQL, every campaign has its own counter from its first scan on.
ALTER TABLE log_head DROP COLUMN final_place;

-- A webhook has only its cursors per campaign.
INSERT INTO webhook_cursor (hook, campaign, place)
SELECT w.id, c.campaign, w.tally_cursor FROM webhook w CROSS JOIN (SELECT DISTINCT campaign FROM tally_event) AS c
WHERE true
ON CONFLICT (hook, campaign) DO UPDATE SET place = excluded.place WHERE webhook_cursor.place < excluded.place;
ALTER TABLE webhook DROP COLUMN tally_cursor;

DROP TABLE tally_person;
DROP TABLE tally_person_cursor;
DROP TABLE tally_conflict;
DROP TABLE tally_exit_reader;
DELETE FROM setting WHERE name = 'tally-lists-migrated';

-- The bookkeeping of the upgrade from version 0.1.0.
DROP TABLE retention_confirmation;
DROP INDEX permit_alert_unfilled;
DELETE FROM setting WHERE name IN (
  'meetings-listed', 'meeting-records-indexed', 'push-users-migration-started', 'push-users-migrated',
  'print-expiry-migration-started', 'print-expiry-migrated');
DELETE FROM job_run WHERE job = 'PrintBackfill';
DELETE FROM console_session WHERE idle_expires_at IS NULL;

-- Only an unfinished message to a group needs the ID of its last recipient.
UPDATE push_message SET last = NULL WHERE last IS NOT NULL AND (done OR group_id IS NULL);
