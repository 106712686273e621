-- The tables whose rows mean the same in both formats.
INSERT INTO api_token (id, name, scopes, hash, created_at, revoked_at)
SELECT id, name, scopes, hash, created_at, revoked_at FROM old_api_token;

INSERT INTO mail (id, state, tries, next_attempt_at, last_error, payload)
SELECT id, state, tries, next_attempt_at, last_error, payload FROM old_mail;

-- These two belonged to the built-in engine, and to its copy of a data folder into PostgreSQL.
INSERT INTO setting (name, value)
SELECT name, value FROM old_setting WHERE name NOT IN ('cluster-secret', 'storage-id');

INSERT INTO tally_reader (reader, synced_at)
SELECT uuid, received_at FROM old_tally_reader WHERE received_at IS NOT NULL;

-- Contacts were kept in memory. A reader's last scan is the last contact that is known.
INSERT INTO tally_contact (campaign, reader, seen_at)
SELECT campaign, reader, max(received_at) FROM old_event GROUP BY campaign, reader;

INSERT INTO print_member (id, surname, union_number, student_number)
SELECT id, surname, union_number, student_number FROM old_print_member;

INSERT INTO print_fact (place, id, file, member, terminal, at, sheets)
SELECT place, id, file, member, terminal, at, sheets FROM old_print_fact;

INSERT INTO push_message (id, fingerprint, content, created, due, group_id, user_id, total, told, last, done)
SELECT id, fingerprint, content, created, due, group_id, user_id, total, told, last, done FROM old_push_message;

INSERT INTO push_message_users (message, chunk, users)
SELECT message, chunk, users FROM old_push_message_users;

INSERT INTO notification (place, user_id, id, message, created, valid_to, mark, marked_at)
SELECT place, user_id, id, message, created, valid_to, mark, marked_at FROM old_notification;

INSERT INTO push_delivery (place, notification, device, kind, user_id, message, priority, origin, part, endpoint,
  p256dh, auth, queued, due, expires, state, attempts, last_status, last_attempt, shown_at)
SELECT place, notification, device, kind, user_id, message, lane, origin, part, endpoint,
  p256dh, auth, queued, due, expires, state, attempts, last_status, last_attempt, shown_at
FROM old_push_delivery;

INSERT INTO push_group_member (group_id, user_id, added)
SELECT group_id, user_id, added FROM old_push_group_member;

INSERT INTO permit_case (key, version, saved_at, next_look, source_id, group_id, group_label, state,
  initiated_at, received_at, processed_at, starts, ends, nationality, faults, record)
SELECT key, version, saved_at, next_look, source_id, group_id, group_label, state,
  initiated_at, received_at, processed_at, starts, ends, nationality, faults, record
FROM old_permit_case;

INSERT INTO permit_alert (key, code, group_id, opened_at, closed, mail, record)
SELECT key, code, group_id, opened_at, closed, mail, record FROM old_permit_alert;

INSERT INTO permit (key, number, ends, record)
SELECT key, number, ends, record FROM old_permit;

INSERT INTO permit_lookup (place, at, number, valid, client)
SELECT place, at, number, valid, client FROM old_permit_lookup;

INSERT INTO permit_report (month, group_id, revision, computed_at, mailed_at, report)
SELECT month, group_id, revision, computed_at, mailed_at, report FROM old_permit_report;

INSERT INTO permit_run (id, schedule, started, ended, done, error)
SELECT id, schedule, started, ended, done, error FROM old_permit_run;
