-- The part of the conversion that is specific to PostgreSQL. It runs after tables.sql.

ALTER TABLE tally_replacement ADD COLUMN last_held uuid;
ALTER TABLE print_printer DROP COLUMN mail_code;

INSERT INTO schemaversions (scriptname, applied) VALUES
  ('postgres/cluster-001-baseline.sql', CURRENT_TIMESTAMP),
  ('postgres/orleans-001-baseline.sql', CURRENT_TIMESTAMP);
