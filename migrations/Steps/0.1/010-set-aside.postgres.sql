-- The first format's tables make room for those of 0.1, which have the same names. The copies have no indexes, whose
-- names would collide too, and have the same columns on both databases.
CREATE TABLE old_state AS
SELECT name, key, payload FROM grain_state WHERE name NOT IN ('certificate', 'certificate-stay');

CREATE TABLE old_certificate AS
SELECT CAST(substr(s.key, 13) AS uuid) AS certificate, s.payload, c.change
FROM grain_state s
LEFT JOIN tally_certificate c ON replace(CAST(c.certificate AS text), '-', '') = substr(s.key, 13)
WHERE s.name = 'certificate';

CREATE TABLE old_stay AS
SELECT CAST(substr(key, 13) AS uuid) AS certificate, payload FROM grain_state WHERE name = 'certificate-stay';

CREATE TABLE old_event AS
SELECT c.slug AS campaign, e.position, e.certificate, e.event, e.type, e.outcome, e.related, e.winner,
  e.reader, e.reader_name, e.gate, e.offline, e.reader_time, e.clock_offset, e.received_at, e.time
FROM tally_event e
JOIN tally_campaign c ON c.id = e.campaign;

CREATE TABLE old_counter AS
SELECT 'log' AS name, coalesce(max(head), 0) AS value FROM tally_campaign
UNION ALL
SELECT 'print_member', CASE WHEN is_called THEN last_value ELSE last_value - 1 END FROM print_member_id_seq;

CREATE TABLE old_push_message_users AS
SELECT message, chunk, convert_from(users, 'UTF8') AS users FROM push_message_users;

CREATE TABLE old_reminder AS SELECT * FROM reminder;
CREATE TABLE old_print_content AS SELECT * FROM print_content;
CREATE TABLE old_print_chunk AS SELECT * FROM print_chunk;

DROP TABLE grain_state, reminder, print_content, print_chunk, tally_event_id, tally_roster,
  storage_generation, storage_migration, storage_version, storage_writer,
  cluster_clock, cluster_lease, cluster_orleans, cluster_silo, cluster_statistics, cluster_suspicion, cluster_view;

DROP FUNCTION actors_activate, actors_add_tally_month, actors_begin_batch, actors_bury, actors_change_view,
  actors_drop_tally_months, actors_end_writers, actors_evict, actors_forget_event_ids, actors_forget_orleans,
  actors_forget_tally, actors_join, actors_leave, actors_lock_view, actors_members, actors_now, actors_put_members,
  actors_put_orleans, actors_renew, actors_retire, actors_seal_writer, actors_suspect, actors_ticks;
