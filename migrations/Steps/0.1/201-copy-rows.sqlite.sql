-- Prints refer to members by ID, so the ID of a deleted member must not be given out again.
DELETE FROM main.sqlite_sequence WHERE name = 'print_member';
INSERT INTO main.sqlite_sequence (name, seq) SELECT name, value FROM old_counter WHERE name = 'print_member';
