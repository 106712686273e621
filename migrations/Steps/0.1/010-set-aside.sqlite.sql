-- The first format's tables make room for those of 0.1, which have the same names. The copies have no indexes, whose
-- names would collide too, and have the same columns on both databases.
CREATE TABLE old_state AS
SELECT name, key, payload FROM main.grain_state WHERE name NOT IN ('certificate', 'certificate-stay');

CREATE TABLE old_certificate AS
SELECT unhex(substr(s.key, 13)) AS certificate, s.payload, c.change
FROM main.grain_state s
LEFT JOIN tally_certificate c ON c.certificate = unhex(substr(s.key, 13))
WHERE s.name = 'certificate';

CREATE TABLE old_stay AS
SELECT unhex(substr(key, 13)) AS certificate, payload FROM main.grain_state WHERE name = 'certificate-stay';

CREATE TABLE old_event AS
SELECT c.slug AS campaign, e.position, e.certificate, e.event, e.type, e.outcome, e.related, e.winner,
  r.uuid AS reader, e.reader_name, e.gate, e.offline, e.reader_time, e.offset AS clock_offset, e.received_at, e.time
FROM tally_event e
JOIN tally_reader r ON r.id = e.reader
JOIN tally_campaign c ON c.id = e.campaign;

CREATE TABLE old_counter AS
SELECT 'log' AS name, coalesce(max(head), 0) AS value FROM tally_campaign
UNION ALL
SELECT 'print_member', coalesce(max(seq), 0) FROM main.sqlite_sequence WHERE name = 'print_member';

CREATE TABLE old_push_message_users AS SELECT message, chunk, CAST(users AS text) AS users FROM push_message_users;
CREATE TABLE old_reminder AS SELECT * FROM main.reminder;

DROP TABLE main.grain_state;
DROP TABLE main.reminder;
DROP TABLE writer;
DROP TABLE probe;
DROP TABLE permit_count;

PRAGMA main.user_version = 0;
