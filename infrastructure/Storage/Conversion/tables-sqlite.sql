-- The part of the conversion that is specific to SQLite. It runs after tables.sql.

ALTER TABLE tally_replacement ADD COLUMN last_held blob;
