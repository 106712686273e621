ALTER TABLE tally_certificate ADD COLUMN is_replacement_requested boolean NOT NULL DEFAULT FALSE;
