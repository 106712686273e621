-- Only PostgreSQL kept uploads in tables. The files of a folder stay where they are.
INSERT INTO print_content (name, length, chunks, saved_at)
SELECT name, length, chunks, saved_at FROM old_print_content;

INSERT INTO print_chunk (name, ordinal, content, saved_at)
SELECT name, ordinal, content, saved_at FROM old_print_chunk;

DROP TABLE old_print_content, old_print_chunk;

-- Prints refer to members by ID, so the ID of a deleted member must not be given out again.
SELECT setval(pg_get_serial_sequence('print_member', 'id'), value + 1, false)
FROM old_counter WHERE name = 'print_member';

SELECT setval(pg_get_serial_sequence('print_fact', 'place'), max(place)) FROM print_fact;
SELECT setval(pg_get_serial_sequence('notification', 'place'), max(place)) FROM notification;
SELECT setval(pg_get_serial_sequence('push_delivery', 'place'), max(place)) FROM push_delivery;
SELECT setval(pg_get_serial_sequence('permit_lookup', 'place'), max(place)) FROM permit_lookup;
